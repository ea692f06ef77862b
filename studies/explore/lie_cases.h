/* Simple lies, which a search tries in full: each usual change of each field of each kind of message.
 *
 * A *backdrop* is a short schedule without lies, in which some validator may be slow or cut off, so that the messages of recovery
 * are sent too. A lie is told in a backdrop by a validator that sends this field there, and thus has the right role. Further runs
 * combine the lies that have led to rare states with delays, partitions and second lies.
 *
 * An *addition* sends what a script would leave out: another role's message, or an earlier certificate in an empty field. */
#ifndef LAB_EXPLORE_LIE_CASES_H
#define LAB_EXPLORE_LIE_CASES_H

#include "draw.h"
#include "known.h"
#include "targets.h"

struct lie_cases {
	struct lie_case {
		const struct target *target;
		const char *change; /* NULL: an early block, or an imitated message */
		bool by_rule;       /* and not by the attack `false-field` */
	} * all;
	size_t n, capacity;
	size_t n_own; /* the first cases, with which runs begin; the others are only second lies */
	bool are_additions;
};

void backdrop_schedule(const struct frame *frame, uint64_t seed, uint32_t number, struct schedule *schedule);

/* The caller frees `all`. */
struct lie_cases lie_cases_of(const struct targets *targets, bool are_additions);

/* The schedule of the run with this number among the runs for lies. `known` has the states of earlier such runs. Returns the state
 * that the schedule varies, or STATES. */
uint32_t lie_case_schedule(const struct frame *frames, const struct lie_cases *cases, const struct known_states *known,
	uint64_t seed, uint64_t number, struct schedule *schedule);

#endif
