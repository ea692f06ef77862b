/* Decides whether a default has acted in a run, so that the line of defaults can omit the idle ones.
 * docs/reference/default-rules.md summarises the rules for users. */
#ifndef ANALYSIS_IDLE_DEFAULTS_H
#define ANALYSIS_IDLE_DEFAULTS_H

#include "frame.h"

/* Some defaults act in nearly every run, but shape only the results of a study that is about them. */
struct study_aims {
	bool compares_errors, compares_models, compares_costs;
	bool shows_corruption; /* if the runs have this KPI */
	bool hides_outage;     /* the latencies of waiting clients hardly show an outage */
};

/* NaN: the file lacks the KPI. */
double run_number(const struct frame *frame, size_t row, const char *kpi);
/* The share of a key's deed (results/acted_keys.h). -1: the run does not list this deed. */
double run_share(const struct frame *frame, size_t row, const char *key, const char *deed);

/* O(rows log rows). */
struct study_aims study_aims_of(const struct frame *frame);
/* The fraction of the busiest validator's time that the run's free messages would take on a server. 0: they are not free. */
double run_server_load(const struct frame *frame, size_t row);
/* Is the default idle in so many studies that even a long list names it only if it has acted? */
bool default_is_mostly_idle(const struct frame *frame, size_t row, const char *key);
/* A key without a rule acts in every run. */
bool default_has_acted(const struct frame *frame, const struct study_aims *aims, size_t row, const char *key);

#endif
