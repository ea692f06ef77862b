/* Reads a table with a value in each row and the names of its groups, which `synod stats` compares. */
#ifndef TABLES_GROUPS_H
#define TABLES_GROUPS_H

#include "tables/input.h"

/* The names of columns. Reading replaces each by its spelling in the file, if the file has it. */
struct groups_request {
	const char **value;
	const char **pair; /* *pair may be NULL */
	const char **by;
	size_t n_by;
};

struct groups {
	size_t n_rows, n_columns;
	const char *const *names;
	const char *const *cells; /* row by row; all rows of a group have the same spelling */
	const double *values;
};

/* Leaves out rows without a value or a group. All memory comes from the arena. False: see input->error. */
[[nodiscard]] bool groups_read(
	struct table_input *input, const struct groups_request *request, struct groups *out, struct arena *arena);

#endif
