/* Watches one run for the targets that it hits, and for the states that it reaches.
 *
 * A lie *arrives* when an honest validator gets a copy whose field differs from the true one. It is *accepted* if this validator
 * answers with a message, a commit or another view, or adds the false block to its graph. */
#ifndef LAB_EXPLORE_COVERAGE_H
#define LAB_EXPLORE_COVERAGE_H

#include "attempt.h"
#include "novelty.h"
#include "targets.h"

struct coverage_request {
	const struct frame *frames;
	const struct targets *targets;
	const struct hits *known; /* these targets need not be watched */
	bool follows_lies;        /* states count only after a lie has arrived, and each accepted lie is a state */
};

/* Like attempt_run, and sets `hits` and `reached`. */
void coverage_run(const struct coverage_request *request, struct schedule *schedule, struct attempt *attempt,
	struct hits *hits, struct reached *reached);

#endif
