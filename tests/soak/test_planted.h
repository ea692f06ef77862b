/* Finds planted bugs (protocols/planted.h): each by the check that it breaks, while the same run without it breaks
 * nothing. A bug that needs several rare events in a row has an exact schedule. The others are found by a
 * search (studies/explore.h). */
#ifndef TESTS_SOAK_TEST_PLANTED_H
#define TESTS_SOAK_TEST_PLANTED_H

#include "test.h"

#include <stdbool.h>

/* What breaks where two histories are final. */
#define CHAIN_BROKEN "agreement total-order durability linearizability state"

struct bug {
	const char *name;
	const char *protocol;
	/* The first broken invariant is one of these, separated by spaces. "stalled": none breaks, but the run stalls.
	 * "early", "late": none breaks, but the run ends before or after the one without the bug. */
	const char *shows;
	const char *scenario; /* a text with %s after the protocol's other keys; NULL: a search */
	uint64_t run;         /* search: the number of a run that finds the bug */
	const char *settings; /* further keys of the protocol for searches, ", batch: 1"; NULL: none */
	const char *workload; /* the same for the workload */
	const char *frame;    /* the scenario of a search without its protocol; NULL: clients of `kv` */
};

/* Fails if any of the bugs is not found. `test_planted PROTOCOL [BUG]` leaves out the others; `all` stands for any.
 * `test_planted PROTOCOL BUG RUNS [SEED]` tests nothing, but tells how many runs `synod explore` needs, up to RUNS. */
void find_bugs(const struct bug *bugs, size_t n);

#endif
