/* One run of a search. */
#ifndef LAB_EXPLORE_ATTEMPT_H
#define LAB_EXPLORE_ATTEMPT_H

#include "frame.h"

#include "lab/trace.h"
#include "results/verdict.h"

struct attempt {
	/* The first invariant that broke; "progress": the run stalled although only tolerated faults were left; "": none. */
	char broken[32];
	enum verdict verdict; /* VERDICTS: no part of the schedule fits the scenario */
	bool at_known_limit;  /* it stalled, and the protocol declares that it may */
	bool is_note;         /* it has left a validator behind, which the search allows; set by the search */
	bool has_changed_members;
	uint32_t failure; /* tells the causes of `execution` apart in modules and programs; otherwise 0 */
	char reason[256];
	double simulated_s;
	uint64_t events;
};

static inline bool attempt_violates(const struct attempt *attempt)
{
	return attempt->broken[0] != '\0' && !attempt->is_note;
}

/* Has the run neither ended nor stalled? */
bool attempt_undecided(const struct attempt *attempt);

/* Has it broken `progress` or `totality`? */
bool attempt_stalls(const struct attempt *attempt);

/* The schedule as a scenario. Parts that do not fit are removed from it first. NULL: nothing fits. */
struct scenario_file *attempt_fit(const struct frame *frame, struct schedule *schedule);

/* Runs the schedule. Parts that do not fit are removed as well. `sink` gets the events of the run; NULL: none. */
void attempt_run(
	struct attempt *attempt, const struct frame *frame, struct schedule *schedule, const struct trace_sink *sink);

/* Most runs need few events and short bounds. If the attempt has stalled or is undecided, this function changes the schedule
 * so that it waits much longer, and runs it again. */
void attempt_confirm(struct attempt *attempt, const struct frame *frame, struct schedule *schedule);

#endif
