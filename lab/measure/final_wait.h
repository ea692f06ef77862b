/* A run may wait in vain at its end, for a validator that never catches up or for a starved client. Only a guard such as
 * `liveness_bound` ends this wait, so it is no part of the simulated system, and counts in no cost and no rate. */
#ifndef LAB_MEASURE_FINAL_WAIT_H
#define LAB_MEASURE_FINAL_WAIT_H

#include "lab.h"

struct block_time {
	uint64_t instance; /* 0: none yet */
	sim_time proposed_ns;
};

/* What the run had spent when the wait may have begun. */
struct spent {
	uint64_t events, n_committed;
	struct traffic_counts traffic;
	struct spent_by {
		uint64_t messages, bytes;
		sim_time busy_ns;
		double processor_share, card_share;
	} * by; /* validator; measure_destroy frees them */
	size_t n_transactions, n_commits;
	struct total proposer_commits;
	struct block_time first_block, last_block;
	uint64_t n_leader_changes, n_elections, n_split_votes;
	bool counts;   /* the wait was in vain */
	bool is_final; /* the run has ended, and `traffic` and `by` are its results */
};

/* Call it after the last arrival, after each later answer, and when the run begins to drain. O(1) for each event. */
void final_wait_may_begin(struct lab *lab);
/* Takes the traffic of a wait in vain out of the results of the next two functions. Call it after measure_unfinished. */
void final_wait_discount(struct lab *lab);
/* What a validator has spent, and the messages of the run, without such a wait. */
struct spent_by spent_by(const struct lab *lab, uint32_t validator);
struct traffic_counts traffic_counts(const struct lab *lab);
/* The end of the offered load if only starved clients waited after it; otherwise SIM_NEVER. */
sim_time final_wait_load_end(const struct lab *lab);
/* Calls `add` with the record and the text of each note on how the run's end affects its KPIs. */
void final_wait_notes(const struct lab *lab);

#endif
