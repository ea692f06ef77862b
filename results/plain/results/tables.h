/* The tables of a result file. Each is one entry, which defines the words of `record`, the columns, and the
 * output of `synod list tables` and `synod show`. Applications can provide their own tables with the same
 * kind of entry (app->tables, workloads/app.h). */
#ifndef RESULTS_TABLES_H
#define RESULTS_TABLES_H

#include "results/column.h"

#pragma GCC visibility push(default)

/* Tables with a fixed number, in their order in the file. The laboratory's other tables and those of
 * applications follow, and are identified by their names. */
enum table_id {
	TABLE_RUNS,
	TABLE_DECISIONS,
	TABLE_PREDICTIONS,
	TABLE_TRANSACTIONS,
	TABLE_VALIDATORS,
	TABLE_SERIES,
	TABLE_VIOLATIONS,
	TABLE_ROC,
	TABLE_MODELS,
	TABLE_IMPORTANCE,
	TABLE_FAULTS,
	TABLE_OBSERVATIONS,
	TABLE_TRAINING,
	TABLE_EVENTS,
	TABLE_N,
	TABLES_MAX = TABLE_N + 11, /* the maximum in one file */
	TABLE_NONE = TABLES_MAX,
};

struct table {
	const char *name;
	const char *help;             /* description of a row */
	const struct column *columns; /* the first is `run`; ends with a NULL name */
	const char *with;             /* the word in `record` that requests it; NULL: its name */
	const char *too;              /* another such word; NULL: none */
	bool always;                  /* in every file, without a word in `record` */
	bool faults;                  /* only if some point has faults */
	bool features;                /* has additional columns for the features of the workload's items */
	bool predicted;               /* empty in runs without predictions */
	bool answers;                 /* only if some point asks an external program */
	bool exchanges;               /* only if some point's validators exchange values */
};

extern const struct table result_tables[TABLE_N];
/* The laboratory's other tables. A new table only needs an entry. Code that adds rows finds it by name
 * (measure_table). Ends with a NULL name. */
extern const struct table named_tables[];

/* The word in `record` that requests the table. */
const char *table_word(const struct table *table);
/* The number of the table with this name in result_tables; TABLE_N: none. */
enum table_id table_find(const char *name);

#pragma GCC visibility pop

#endif
