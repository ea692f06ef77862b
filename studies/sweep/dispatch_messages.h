/* Messages between the dispatcher and its workers, and the order of runs: studies/dispatch.h. */
#ifndef LAB_SWEEP_DISPATCH_MESSAGES_H
#define LAB_SWEEP_DISPATCH_MESSAGES_H

#include "studies/dispatch.h"

struct sweep_header {
	uint64_t n_folder, n_text; /* bytes of the two texts that follow, without their final 0 */
	uint64_t verbose;
	uint64_t whole; /* all tables are wanted, not only /runs */
	uint64_t simulates_in_full;
};

/* All points of a replication come first, then those of the next, so that points that share trained models stay
 * together. */
static inline uint64_t run_at(uint64_t place, uint64_t n_points, uint64_t n_replications)
{
	return place % n_points * n_replications + place / n_points;
}

static inline uint64_t place_of(uint64_t run, uint64_t n_points, uint64_t n_replications)
{
	return run % n_replications * n_points + run / n_replications;
}

/* run_all.c: leaves out the runs of other shards and those in the journal. `until` may be NULL. */
void stopping_rule_begin(
	struct stopping_rule *until, const struct scenario_file *file, struct shard shard, const struct journal *journal);

#endif
