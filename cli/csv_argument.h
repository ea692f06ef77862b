/* The table file that a command was given. */
#ifndef CSV_ARGUMENT_H
#define CSV_ARGUMENT_H

#include "analysis/compare.h"
#include "command.h"
#include "tables/input.h"

#define TABLE_OPTIONS \
	{"--columns", NULL, "YAML", \
		"the types of a table's columns, such as '{day: time, price: {unit: $}}' (docs/topics/tables.md)"}, \
	{ \
		"--form", NULL, "YAML", "the layout of the CSV file, such as '{separator: \";\", header: 2}'" \
	}

/* Reads the values of these two options into the input. Returns false after an error message. */
[[nodiscard]] bool table_options_read(
	const struct option_values values[2], struct table_input *input, struct arena *arena);

/* Prints the error, and returns the exit status. */
int table_failed(const struct table_input *input);

/* Reads the table that request->paths[0] names (tables/groups.h). Returns the exit status. */
int stats_table_read(const struct option_values table_options[2], struct compare_request *request, struct sheet *sheet,
	struct arena *arena);

#endif
