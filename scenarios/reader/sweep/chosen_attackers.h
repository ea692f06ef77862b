/* An attack selects its attackers with one of `fraction`, `count` and `nodes`. A set or swept one of these keys replaces the
 * attack's own, and `nodes: same` copies those of the previous attack. All trees are in the arena. */
#ifndef SCENARIOS_CHOSEN_ATTACKERS_H
#define SCENARIOS_CHOSEN_ATTACKERS_H

#include "sweep.h"

/* Removes the keys that overrides have replaced, also in swept attacks. Call it after the last override. */
const struct tree *attackers_after_overrides(struct arena *arena, const struct tree *root);

/* Removes the keys that swept ones have replaced in a point's tree, and resolves `nodes: same`. */
const struct tree *attackers_of_point(
	struct arena *arena, const struct tree *root, const struct sweep *sweep, struct diagnostics *diagnostics);

#endif
