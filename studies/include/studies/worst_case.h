/* The worst that liars can do: searches the attack that makes a KPI worst.
 *
 * The first round runs each attack with each of its words and list sizes, and then with drawn parameters, attackers and times,
 * as far as its runs allow. The next rounds run the worst attacks, small changes of them and pairs, with ever fewer attacks and
 * more runs. All attacks of a round meet the same random numbers, and each round has new ones, so that no attack stays ahead by
 * luck. The result depends on the settings alone, not on the threads and ranks. */
#ifndef LAB_WORST_CASE_H
#define LAB_WORST_CASE_H

#include "lab/run.h"

#define WORST_ATTACKS_MAX 10

struct worst_case_request {
	const struct scenario_file *file;
	size_t point;           /* the search begins with the attacks of all points that share it */
	const char *kpi;        /* a KPI of this file */
	uint32_t n_liars;       /* at least 1 */
	double lowest, highest; /* limits of false predictions, as multiples of the honest ones; 0: none */
	double within;          /* limit of their distance from the honest ones; 0: none */
	uint64_t n_runs, seed;
	unsigned n_threads;
	const struct worst_case *similar; /* a search with other liars, whose attacks are tried first; NULL: none */
	void (*progress)(void *context, uint64_t n_done);
	void *context;
	struct sharing *sharing;    /* ranks and a journal (studies/shared_batches.h); may be NULL */
	const char *const *without; /* names of attacks that the search leaves out */
	size_t n_without;
};

/* Ways in which an attack can keep a run from completing, so that its KPI says little or has no value. */
enum worst_ending { WORST_STALLED, WORST_UNSAFE, WORST_FAILED, WORST_ENDINGS };

/* What a search has left out, apart from attacks that do not fit the protocol or the application. */
enum worst_left_out {
	WORST_NEED_SETTINGS, /* attacks with settings that only the scenario can give */
	WORST_UNLIMITED,     /* attacks that obey no limit of lies */
	WORST_TOO_MANY,      /* attacks of the scenario, beyond the first ones */
	WORST_NOT_VARIED,    /* parameters */
	WORST_EXCLUDED,      /* attacks of the request's `without` */
	WORST_LISTS
};
#define WORST_LIST_SIZE 1000

struct worst_case {
	char left_out[WORST_LISTS][WORST_LIST_SIZE]; /* names, with commas */
	/* The first attack that ended a run in each way, where honest validators completed all of theirs; NULL: none did. */
	char *endings[WORST_ENDINGS];
	char error[256]; /* of WORST_FAILED */
	size_t n; /* 0: no attack fits the scenario, or the KPI has no value. If no attack changes it, any one is named. */
	char *attacks
		[WORST_ATTACKS_MAX];  /* the scenario's `attacks`; the worst of each kind, beginning with the worst of all */
	char *honest;             /* the same without a lie: "[]", or an attack that changes nothing if the KPI needs one */
	size_t n_kinds;           /* kinds of attacks that fit the scenario */
	uint64_t n_tried, n_runs; /* attacks with different parameters, and their runs */
	struct attack_choice *choices; /* n */
};

/* Is this swept key `attacks` or a key below it? The search replaces their values. */
bool worst_case_replaces(const struct scenario_file *file, size_t key);
/* Do the two points differ only in such keys, so that one search serves both? */
bool worst_case_is_shared(const struct scenario_file *file, size_t point, size_t other);

void worst_case_search(const struct worst_case_request *request, struct worst_case *result);
void worst_case_finish(struct worst_case *result);
/* For the crash handler: the key `attacks` of the calling thread's run. NULL: the thread is not one of a search. */
const char *worst_case_running(void);

#endif
