/* The values of a parameter that programmers forget: `none`, the ends of its range, its special words and each choice. */
#ifndef TESTS_PAIRS_EXTREMES_H
#define TESTS_PAIRS_EXTREMES_H

#include "draft.h"

struct extremes {
	size_t n;
	struct extreme {
		char text[DRAFT_VALUE];
		bool is_large_count; /* such as a million epochs: the work that it asks for may exceed a test's limits */
	} values[32];
};

void extremes_of(const struct param *param, struct extremes *out);

#endif
