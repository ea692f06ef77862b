/* Chooses the runs of a search. Each line of points (scenarios/study.h) is bisected once in each replication.
 *
 * A bisection assumes that the condition holds up to some value and fails beyond it. Both ends of the line are run as well,
 * as a test of this assumption. A line of n values takes at most ceil(log2(n + 1)) + 2 runs. The choice depends only on the
 * outcomes of the bisection's own runs, not on when or where they ran.
 *
 * The functions are those of studies/stopping_rule.h. */
#ifndef LAB_SWEEP_BISECTION_H
#define LAB_SWEEP_BISECTION_H

#include "lab/run.h"

struct bisection;

/* NULL: the scenario has no search, or its condition does not fit the KPIs, which `error` then states. */
struct bisection *bisection_create(
	const struct scenario_file *file, const struct run_schemas *schemas, char error[256]);
void bisection_destroy(struct bisection *bisection);

void bisection_add(struct bisection *bisection, const struct run_summary *run);
void bisection_read(struct bisection *bisection, const struct table_schema *schema, const struct block *runs);

/* Is the run needed, as far as the finished runs tell? O(log n). */
bool bisection_needs(const struct bisection *bisection, uint64_t run);
/* An upper bound, which is exact at the end. */
uint64_t bisection_n_runs(const struct bisection *bisection);
bool bisection_is_over(const struct bisection *bisection);

void bisection_leave_out(struct bisection *bisection, uint64_t run);
uint64_t bisection_next_run(struct bisection *bisection);
void bisection_return(struct bisection *bisection, uint64_t run);

#endif
