/* Converts what earlier releases have stored to today's form. Only the code that opens a file calls these functions, and no
 * other code may ask which release has written a file. format_1.h converts the first format of the file itself. */
#ifndef RESULTS_OLDER_FILES_H
#define RESULTS_OLDER_FILES_H

#include "results/repairs.h"
#include "results/settings.h"

/* Finds the repairs that a file needs, and renames the cases and the headings in its header. The caller frees `stored_scenario`. */
struct file_repairs older_header_repair(struct results_file *file, struct results_header *header);

/* Renames the cases in rows of the table of runs. */
void older_rows_repair(const struct file_repairs *repairs, const struct table_schema *schema, struct block *rows);

/* Reads the file's settings, and adds those that its release did not store. The caller destroys the result. */
struct point_settings *older_settings_repair(struct results_file *file);

/* Copies the schema of the runs with the labels that fit their old meaning, and adds the columns that analyses read and the release
 * did not store. `new_runs` stays empty unless there are such columns. The caller finishes the schema and the block. False: the
 * table needs no repair. */
bool older_runs_repair(const struct results_header *header, const struct table_schema *schema, const struct block *runs,
	struct table_schema *new_schema, struct block *new_runs);

/* Copies a table of faults or violations, and adds the columns of codes that the file does not store. The caller finishes the
 * schema and the block. False: the table needs no repair. */
bool older_codes_add(enum table_id table, const struct table_schema *schema, const struct block *rows,
	struct table_schema *new_schema, struct block *new_rows);

/* Journals up to 0.2 store only a hash of their program (journal_hash_build). Returns its release, such as "synod 0.2.0", or
 * NULL for any other program. */
const char *older_journal_release(uint64_t hash_build);

#endif
