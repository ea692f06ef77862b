/* The variations of the attacks on reports, for variations.c. */
#ifndef VARIED_ATTACKS_H
#define VARIED_ATTACKS_H

#include "scenario_file.h"

#include "scenarios/variations.h"

/* Adds an override. */
void variation_set(struct variation *variation, const char *key, const char *value);
/* Adds the overrides of a placebo or of `adaptive`, and returns NULL, or why there are none. `images` has each point's
 * number in the whole sweep, and gets its number in the new one. */
const char *vary_attacks(const struct scenario_file *file, struct variation *variation);

#endif
