#include "store.h"
#include "isolated.h"

#include <assert.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>

static void copy_name(char name[NAME_BYTES], const char *text, size_t n_bytes)
{
	assert(n_bytes < NAME_BYTES);
	memcpy(name, text, n_bytes);
	name[n_bytes] = '\0';
}

static void read_row(struct store *store, const char *path, char *rest)
{
	const char *name = strsep(&rest, "\t");
	size_t i = 0;
	while (i < store->n_cases && strcmp(store->names[i], name) != 0) {
		i++;
	}
	if (i == store->n_cases) {
		printf("REMOVED: %s has the row `%s`, but there is no such scenario\n", path, name);
		store->n_removed++;
		return;
	}
	assert(!store->has_row[i]);
	store->has_row[i] = true;
	for (size_t k = 0; rest != NULL; k++) {
		const char *cell = strsep(&rest, "\t");
		assert(k < store->n_columns);
		if (*cell != '\0') {
			snprintf(store->cells[i][k], CELL_BYTES, "%s", cell);
		}
	}
}

static void read_headings(struct store *store, char *rest)
{
	strsep(&rest, "\t"); /* the heading of the names */
	while (rest != NULL) {
		const char *heading = strsep(&rest, "\t");
		assert(store->n_columns < COLUMNS_MAX);
		copy_name(store->columns[store->n_columns++], heading, strlen(heading));
	}
}

struct store *store_read(const char *path, const char *folder)
{
	struct store *store = isolated_share(sizeof(*store));
	store->n_cases = folder_enter(folder, store->names);
	FILE *in = fopen(path, "r");
	if (in == NULL) {
		assert(errno == ENOENT);
		return store;
	}
	char *line = NULL;
	size_t capacity = 0;
	while (getline(&line, &capacity, in) > 0) {
		line[strcspn(line, "\n")] = '\0';
		if (store->n_columns == 0) {
			read_headings(store, line);
		} else {
			read_row(store, path, line);
		}
	}
	free(line);
	fclose(in);
	return store;
}

char *store_cell(struct store *store, size_t i, const char *column)
{
	size_t k = 0;
	while (k < store->n_columns && strcmp(store->columns[k], column) != 0) {
		k++;
	}
	if (k == store->n_columns) {
		assert(k < COLUMNS_MAX);
		copy_name(store->columns[store->n_columns++], column, strlen(column));
	}
	return store->cells[i][k];
}

void store_write(const struct store *store, const char *path)
{
	FILE *out = fopen(path, "w");
	assert(out != NULL);
	fputs("scenario", out);
	for (size_t k = 0; k < store->n_columns; k++) {
		fprintf(out, "\t%s", store->columns[k]);
	}
	for (size_t i = 0; i < store->n_cases; i++) {
		size_t n_cells = store->n_columns;
		while (n_cells > 0 && *store->cells[i][n_cells - 1] == '\0') {
			n_cells--;
		}
		if (n_cells > 0) { /* a build without Lua cannot run each new scenario */
			fprintf(out, "\n%s", store->names[i]);
		}
		for (size_t k = 0; k < n_cells; k++) {
			fprintf(out, "\t%s", store->cells[i][k]);
		}
	}
	fputs("\n", out);
	const int status = fclose(out);
	assert(status == 0);
}
