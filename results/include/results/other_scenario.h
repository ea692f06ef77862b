/* Says how the scenarios of two results differ. */
#ifndef RESULTS_OTHER_SCENARIO_H
#define RESULTS_OTHER_SCENARIO_H

#include "results/results.h"

#define OTHER_SCENARIO_BYTES 128

/* Names a key that differs, if it finds one: "a scenario with another value of `stop.items`". */
const char *results_other_scenario(
	const struct results_header *a, const struct results_header *b, char out[OTHER_SCENARIO_BYTES]);

#endif
