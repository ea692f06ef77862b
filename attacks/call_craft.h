/* The one way to call an attack's `craft`, and whether its result must then be limited. */
#ifndef ATTACKS_CALL_CRAFT_H
#define ATTACKS_CALL_CRAFT_H

#include "craft.h"

/* Does the attack limit how far a lie may be from the attacker's own value? */
static inline bool has_limits(const struct attack_common *common)
{
	return common->within > 0 || (common->highest != 0 && (common->lowest >= 0 || common->highest >= 0));
}

/* The colluders send their own values wherever the attack writes none, as after an early return. */
static inline void call_craft(const struct plugin_value *attack, const struct craft_view *view, double *out)
{
	struct craft_view unwatched = *view;
	unwatched.works = NULL; /* only the attack itself says whether it needs these values */
	craft_own(&unwatched, out);
	((const struct attack *)(const void *)attack->plugin)->craft(attack->settings, view, out);
}

#endif
