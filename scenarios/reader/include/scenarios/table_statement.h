/* What the user states about a table for a command, and what a scenario has made of its tables. */
#ifndef SCENARIOS_TABLE_STATEMENT_H
#define SCENARIOS_TABLE_STATEMENT_H

#include "sim/arena.h"
#include "tables/statement.h"

#include <stdio.h>

/* Reads the YAML of the options --columns and --form, each of which may be NULL. Returns NULL after it has printed errors. */
const struct table_statement *table_statement_parse(
	const char *columns, const char *form, struct arena *arena, FILE *errors);

struct scenario_file;

/* Lines for people about the rows and columns of the scenario's tables; NULL: it has none. */
const char *scenario_table_accounts(const struct scenario_file *file);

#endif
