/* The states that a search has reached, and which of them deserve further runs. */
#ifndef LAB_EXPLORE_KNOWN_H
#define LAB_EXPLORE_KNOWN_H

#include "novelty.h"

#define FAMILY_MAX 4096 /* further states replace the oldest ones */

/* Each state has a schedule that reaches it. Numbers of runs count from the latest beginning (`known_age`). */
struct known_states {
	struct known_state {
		uint32_t n_runs;              /* that have reached it or gone on from it */
		uint32_t schedule, kept_at;   /* the second: the number of its run */
		bool is_counted;              /* in `n` */
		struct reached_state reached; /* by that schedule */
	} by_state[STATES];
	struct known_family {
		uint16_t states[FAMILY_MAX];
		uint32_t n, n_visits; /* the second: about the sum of their runs */
	} families[STATE_FAMILIES];
	uint32_t n, n_runs; /* the first: of the whole search */
	struct schedule *schedules;
	size_t n_schedules, capacity;
};

/* Counts the states of a run, and keeps a copy of its schedule if it suits one of them better. NULL keeps none. */
void known_add(struct known_states *known, const struct reached *reached, const struct schedule *schedule);
/* Begins anew after some thousand runs, and more rarely in long searches. `n_runs` is that of the whole search. */
void known_age(struct known_states *known, uint64_t n_runs);
/* Empties the schedules that no state has any more. */
void known_forget(struct known_states *known);
void known_free(struct known_states *known);

/* Draws a state that is rare or dangerous. Some run must have been added since the latest beginning. */
const struct known_state *known_rare_state(struct drawing *drawing, const struct known_states *known);
/* The rarest of so many drawn states of a family, which must have one. */
const struct known_state *known_rarest(
	struct drawing *drawing, const struct known_states *known, const struct known_family *family, int n_compared);

#endif
