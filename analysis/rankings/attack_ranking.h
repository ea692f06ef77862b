/* Searches the attacks that make a KPI worst, for each point of a sweep and each number of liars, and ranks them.
 *
 * The printed numbers come from new runs of the attacks found: `ranking.yaml` and `damage.yaml` are ordinary scenarios,
 * and their results ordinary result files. */
#ifndef ANALYSIS_ATTACK_RANKING_H
#define ANALYSIS_ATTACK_RANKING_H

#include "studies/worst_case.h"
#include "results/results.h"

struct ranking_request {
	const char *title; /* the scenario's name */
	const struct scenario_file *file;
	const struct kpi *kpi;
	uint32_t n_liars;
	double lowest, highest, within; /* as in struct worst_case_request */
	uint64_t n_runs, seed;
	unsigned n_threads;
	const char *folder;       /* for scenarios and results; it has the files that the scenario reads */
	bool keeps_files;         /* also write the worst scenarios, and draw their damage */
	bool force;               /* also replace files in the folder that no earlier search has written */
	const char *gnuplot_data; /* NULL: no figure */
	void (*progress)(void *context, uint64_t n_done, uint64_t n_runs);
	void (*searched)(void *context); /* the last progress has been reported */
	/* Runs a scenario file into a result file. It reports its own errors. */
	bool (*run)(void *context, const char *scenario, const char *result);
	void *context;
	void (*print_comments)(FILE *out); /* at the top of each written scenario */
	struct sharing *sharing;           /* ranks and a journal (studies/shared_batches.h); may be NULL */
	bool only_searches;                /* another rank prints and writes */
	const char *const *without;        /* as in struct worst_case_request */
	size_t n_without;
};

/* False: `error` has the cause, unless `run` has failed. error->other: the request does not fit the scenario. */
bool ranking_print(const struct ranking_request *request, FILE *out, struct results_error *error);

#endif
