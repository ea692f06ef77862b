/* The outputs of `synod stats`, in the format of the request. Functions that return a status return the
 * program's exit status, and fill `error` unless it is 0. */
#ifndef ANALYSIS_TABLES_H
#define ANALYSIS_TABLES_H

#include "base/json.h"
#include "statistics/comparisons.h"

/* One table with a line for each group and each comparison. With request->full, every test, effect size and quantile, with
 * its assumptions. `listed`: as for comparisons_init. */
void comparisons_print_tables(const struct comparisons *comparisons, bool listed, FILE *out);
/* A sentence for each comparison, for a paper. */
void comparisons_print_sentences(const struct comparisons *comparisons, FILE *out);
/* A line for each comparison, with 17 significant digits. */
void comparisons_print_csv(const struct comparisons *comparisons, FILE *out);
/* All numbers, with 17 significant digits; null: undefined. */
void comparisons_print_json(const struct comparisons *comparisons, FILE *out);

/* The mean of the only group, if nothing is swept. */
void single_point_print(const struct kpi_data *data, FILE *out);

/* The growth of the KPI with a numeric key: a line through all means, or through their logarithms. */
int fit_print(const struct kpi_data *data, bool logarithmic, FILE *out, struct results_error *error);

/* The survival curve of each group, and the test whether they differ. */
int survival_print(const struct kpi_data *data, FILE *out, struct results_error *error);

/* The mean at each point, its theoretical value (request->theory), and their difference in standard errors. */
void theory_print(const struct kpi_data *data, FILE *out);

/* The worst mean over the key, for each setting of the others. */
void worst_case_print(const struct kpi_data *data, FILE *out);

/* The mean latency of each run after its warm-up, from batches of items. Needs the table of decisions. */
int steady_state_print(const struct frame *frame, bool json, FILE *latex, FILE *out, struct results_error *error);

/* The limit of a search for each setting of the other keys. */
int limits_print(
	const struct frame *frame, const struct compare_request *request, FILE *out, struct results_error *error);

/* The sampled keys in the order of their influence on the KPI. */
int influence_print(const struct kpi_data *data, struct json *within, FILE *out, struct results_error *error);
/* The same for the limit of a search. `within`: an open object that takes the ranking; NULL: it is the whole output. */
int limit_influence_print(const struct frame *runs, const struct compare_request *request, struct json *within,
	FILE *out, struct results_error *error);

#endif
