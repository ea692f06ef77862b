/* The table files of a scenario, and the keys `columns` and `form`, which stand beside the key that names a file. */
#ifndef TABLE_FILES_H
#define TABLE_FILES_H

#include "values/params.h"

#include "tables/statement.h"

/* --- table_statement.c --- */

/* Reads the keys `columns` and `form` of the map. The result is in the reader's arena. NULL: after an error. */
struct table_statement *read_statement(struct reader *reader, const struct tree *map, const struct key_path *path);
/* Copies a list of names, or a single one, into the reader's arena. False: it is something else. */
[[nodiscard]] bool read_words(struct reader *reader, const struct tree *value, struct name_list *out);

/* --- table_files.c --- */

/* The parameter that `columns` and `form` describe: the first file of a table, or the `data` that may be one. NULL: none. */
const struct param *stated_param(const struct param *table);
/* Is the key one of these two, and no parameter of the table? */
bool is_statement_key(const struct param *table, const char *key);

/* Reads any parameter of the map, with the statement that stands beside it. */
[[nodiscard]] bool read_with_statement(struct reader *reader, const struct tree *map, const struct param *table,
	const struct param *param, const struct tree *value, void *at, const struct key_path *path);

/* PARAM_TABLE and PARAM_MATRIX: a name, or {file: NAME, columns: ..., form: ...}. */
[[nodiscard]] bool read_table(struct reader *reader, const struct tree *value, const struct param *param,
	const struct csv_table **at, const struct key_path *path);
/* The name in such a value. */
const struct tree *table_name(const struct tree *value);

/* Keeps the account of the table that this value names, for `synod check` and the result. */
void keep_account(struct reader *reader, const struct tree *value, const struct key_path *path, const char *account);

#endif
