/* The limits that a search has found, for runs that need not be in a file. */
#ifndef ANALYSIS_LIMIT_TABLE_H
#define ANALYSIS_LIMIT_TABLE_H

#include "base/json.h"
#include "results/settings.h"
#include "results/table.h"

/* `runs` has the rows of /runs. Prints the table of `synod stats` to `out` or, unless `json` is NULL, adds the member
 * "limits" there. */
void limit_table_print(const struct point_settings *settings, const struct table_schema *schema,
	const struct block *runs, struct json *json, FILE *out);

#endif
