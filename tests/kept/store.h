/* A file of stored results, with a row for each stored scenario and cells that are separated by tabs.
 *
 * A store lives in shared memory, so that the child processes which run the scenarios can update it. */
#ifndef TESTS_KEPT_STORE_H
#define TESTS_KEPT_STORE_H

#include "folder.h"

#define COLUMNS_MAX 1000
#define CELL_BYTES 200

struct store {
	size_t n_cases, n_columns, n_changed, n_failed, n_without_lua, n_new, n_removed, n_replayed;
	char names[CASES_MAX][NAME_BYTES];
	bool has_row[CASES_MAX];
	char columns[COLUMNS_MAX][NAME_BYTES];
	char cells[CASES_MAX][COLUMNS_MAX][CELL_BYTES];
};

/* Unpacks the scenarios with folder_enter, and reads their rows from `path`. A missing file gives a store without rows. */
struct store *store_read(const char *path, const char *folder);
/* Returns the cell of scenario `i`, and adds the column if it is new. */
char *store_cell(struct store *store, size_t i, const char *column);
void store_write(const struct store *store, const char *path);

#endif
