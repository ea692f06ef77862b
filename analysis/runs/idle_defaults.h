/* Decides whether a default has acted in a run, so that the line of defaults can omit the idle ones.
 * docs/reference/default-rules.md states the rules for users. */
#ifndef ANALYSIS_IDLE_DEFAULTS_H
#define ANALYSIS_IDLE_DEFAULTS_H

#include "frame.h"

/* Some defaults act in nearly every run, but shape only the results of a study that is about them. */
struct study_aims {
	bool compares_errors, compares_models, compares_costs;
};

/* O(rows log rows). */
struct study_aims study_aims_of(const struct frame *frame);
/* A key without a rule acts in every run. */
bool default_has_acted(const struct frame *frame, const struct study_aims *aims, size_t row, const char *key);

#endif
