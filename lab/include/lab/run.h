/* Executes one run: the input is a checked scenario and a seed, the output consists of KPIs, a verdict and
 * table rows. */
#ifndef LAB_RUN_H
#define LAB_RUN_H

#include "base/note_list.h"
#include "lab/kpi_list.h"
#include "lab/memory_limit.h"
#include "results/acted_keys.h"
#include "results/results.h"
#include "results/outcome.h"
#include "scenarios/scenario.h"

/* The columns of every table of a scenario's result file; runs' columns include the swept keys. */
struct run_schemas {
	struct table_schema tables[TABLES_MAX];
	/* The columns with which a workload has defined each table; NULL: the table is the laboratory's or the treasury's. */
	const struct column *own_columns[TABLES_MAX];
	size_t n_swept;
	struct kpi_list kpis; /* in the order of their columns in /runs */
};

void run_schemas_init(struct run_schemas *schemas, const struct scenario_file *file);
/* The unit of the items' values: the application's, or the one that the scenario names; "": none. */
const char *scenario_value_unit(const struct scenario *scenario);
void run_schemas_finish(struct run_schemas *schemas);
/* The number of the table with this name; TABLE_NONE: the file has no such table. */
enum table_id run_schemas_find(const struct run_schemas *schemas, const char *name);

/* The schema of a table for documentation, without a scenario. It has no swept keys and a placeholder for the
 * workload's unit. The caller frees its columns. */
struct table_schema table_describe(const struct table *table);

#define MISSING_BYTES 1024

struct run_summary {
	const struct run_schemas *schemas;
	uint64_t run, point, replication, seed;
	uint64_t events;
	uint64_t bytes;        /* memory at the end of the run, as counted by the laboratory (memory_use.c) */
	double kpis[KPIS_MAX]; /* in the order of schemas->kpis; NaN for failed runs */
	enum verdict verdict;
	char verdict_reason[256];
	char broken[32];         /* the first invariant that an unsafe run has broken */
	char behind[160];        /* the part of the reason that says which validator stays behind, or "" */
	uint64_t range_findings; /* how the aggregator's guarantee failed: workloads/honest_range.h */
	char digest[33];
	char notes[NOTE_LIST_BYTES]; /* the column `notes` */
	char idle_parts[256];        /* the keys of the parts that have changed nothing: "attacks.0 faults.2 scorer" */
	char idle_causes[256];       /* lab/idle_causes.h: "attacks.0:late scorer:reports=7" */
	double took_s;               /* seconds on this machine; set by run_all */
	struct unfinished left;
	char missing[MISSING_BYTES];            /* the column `missing_events` */
	char note_records[NOTE_LIST_BYTES / 2]; /* base/note_list.h */
	char acted_keys[ACTED_KEYS_BYTES];
};

/* The value of an existing KPI. */
double kpi_of(const struct run_summary *summary, const char *name);

/* Does this run alone prove that the KPI with this index leaves work out (results/outcome.h)? */
bool kpi_has_sure_gap(const struct kpi_list *list, const struct run_summary *summary, size_t kpi);

struct trace_sink;
struct path_listener;
struct model_cache;
struct kept_links;
struct taping;

/* Learns of a run's first violation of safety when it happens, in the run's thread. */
struct violation_listener {
	void (*tell)(void *context, uint64_t run, const char *reason);
	void *context;
};

/* A run writes this from time to time, for other threads. */
struct run_progress {
	_Atomic double begun, done;         /* parts of the run, from 0 to 1; its work so far lies between them */
	_Atomic uint64_t n_rounds, n_ended; /* of a training; 0 for other runs */
};

struct run_request {
	const struct scenario_file *file;
	const struct run_schemas *schemas;
	uint64_t point, replication;
	bool verbose;                      /* prints information about trained models to stderr */
	const struct trace_sink *trace;    /* gets all events (lab/trace.h); NULL: no trace, at no cost */
	const struct path_listener *paths; /* gets the critical path of each item (lab/critical_path.h); NULL: not wanted */
	struct memory_allowance memory;    /* zeroed: only the scenario's own limit */
	struct model_cache *models;        /* trained models shared by runs; NULL: each run trains its own */
	struct kept_links *links;          /* of this thread's last run (engine/topology.h); NULL: not kept */
	struct run_progress *progress;     /* NULL: not wanted */
	const struct violation_listener *listener; /* NULL: none */
	bool skips_totality; /* a run that ends with a lagging validator is not repeated, and has no `validators_behind` */
	const struct decision_listener *decisions; /* workloads/decision_listener.h; NULL: none */
	const struct scenario *settings; /* replace those of the point, but must give the same columns; NULL: they do not */
	struct taping *taping;           /* lab/replay.h; NULL: the run is neither recorded nor replayed */
};

/* Runs one replication of one point. Fills `blocks`, which must be zeroed, and `summary`. Thread-safe for
 * different blocks. Returns false, with a sentence in `error`, only if the run cannot be set up, for example
 * because a predictor cannot be trained on the given data. */
bool run_one(
	const struct run_request *request, struct run_blocks *blocks, struct run_summary *summary, char error[256]);

/* The run's number in the sweep, and its seed. */
uint64_t run_index(const struct run_request *request);
uint64_t run_seed(const struct run_request *request);

/* Fills the first cells of the run's row in /runs, up to the swept keys, and returns their number. Strings
 * belong to the file. */
size_t run_row_begin(const struct run_request *request, union cell *cells);

/* Fills the run's whole row in /runs. Strings belong to the file and to the summary. */
void run_row(const struct run_request *request, const struct run_summary *summary, union cell *cells);

/* The value of integer columns, which have no NaN, in the row of a failed run. */
#define RUN_FAILED_COUNT -1

/* Makes the row and summary of a run that crashed or could not be executed: verdict `failed`, without KPIs. */
void run_failed(
	const struct run_request *request, const char *reason, struct run_blocks *blocks, struct run_summary *summary);

#endif
