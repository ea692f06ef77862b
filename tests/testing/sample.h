/* `./dev check` asks a few long tests to try only a sample of their cases. `./dev check --whole` tries all of them, and so
 * does each other way to start a test. */
#ifndef TESTING_SAMPLE_H
#define TESTING_SAMPLE_H

#include <stdlib.h>

/* The test is to try one of so many cases. */
static inline size_t sample_step(size_t step_of_sample)
{
	return getenv("SYNOD_SAMPLE") != nullptr ? step_of_sample : 1;
}

#endif
