/* Runs numbered cases in a child process, so that a crash or a hang ends only one of them.
 *
 * One child runs case after case, which saves a fork for each. If it dies, the parent reports the case, and another
 * child continues with the next. */
#ifndef TESTS_PAIRS_ISOLATED_H
#define TESTS_PAIRS_ISOLATED_H

#include <stdbool.h>
#include <stddef.h>

struct isolated {
	size_t n_cases;
	/* Called in the child. Only its changes to memory from isolated_share reach the parent. */
	void (*run)(void *context, size_t i);
	/* Called in the parent. `how` is a phrase such as "Segmentation fault". `i` is `n_cases` if the child has failed
	 * after its last case, as it does if a sanitizer finds a leak. `at_limit`: the case has run out of time, or has
	 * ended with status 3, as synod does if the system refuses memory. */
	void (*died)(void *context, size_t i, const char *how, bool at_limit);
	void *context;
};

void isolated_run(const struct isolated *cases);

/* Ends the current case after this much further processor time. Each case begins with ISOLATED_SECONDS. */
void isolated_allow(double seconds);
#define ISOLATED_SECONDS 10

/* Zeroed memory that the parent and its children share. It lasts until the program ends. */
void *isolated_share(size_t size);

#endif
