/* results_open converts the file of an earlier release to today's form (results/older_files.c), so that its callers need not
 * know which release wrote it. This header is for the few callers that copy, compare or repeat what the file stores. */
#ifndef RESULTS_REPAIRS_H
#define RESULTS_REPAIRS_H

#include "results/results.h"

/* The texts belong to the file. */
struct file_repairs {
	const char *stored_scenario; /* the scenario before anything was renamed */
	const char *defaults;   /* the defaults that the scenario omits, as an argument of `--set`; NULL: it has them */
	bool omits_inputs;      /* the header does not list the data files that the runs have read */
	unsigned renamed_cases; /* a bit for each old name that repairs_rename replaces */
	unsigned retired_headings; /* the same for the headings of KPIs */
};

const struct file_repairs *results_repairs(const struct results_file *file);

/* Copies a text that belongs to the file, such as the condition "case=two lies", with today's names for the file's cases
 * and KPIs. The caller frees the copy. */
char *repairs_rename(const struct file_repairs *repairs, const char *text);

/* Like results_table for the table of runs, but without the columns that results_table estimates if the file does not have
 * them. These rows have the schema of results_schema and results_read. */
const struct block *results_stored_runs(
	struct results_file *file, const struct table_schema **schema, struct results_error *error);

#endif
