/* Two defaults are resolved once for a whole sweep, because its points would otherwise differ in more than the swept keys: the
 * length of a run, and `network.repetitions`. */
#ifndef SHARED_DEFAULTS_H
#define SHARED_DEFAULTS_H

#include "default_length.h"

#include "scenarios/repetitions.h"

/* Of one point, or of all points together. */
struct needs {
	struct length_need length;
	/* The range of scenario_repeating_cause. REPEATING_UNUSED: `network.repetitions` is explicit, or has no effect. */
	enum repeating least, most;
};

/* Returns the needs of a finished point, and meets them as if it were the only one. */
struct needs needs_of_point(struct scenario *scenario, bool has_default_repetitions);
void needs_add(struct needs *all, const struct needs *own);
/* Returns true if this changes a setting. */
bool needs_meet(const struct needs *all, const struct needs *own, struct scenario *scenario);

#endif
