/* Rules of earlier releases that no parameter selects. Result files need them to verify. Modules do not see this header. */
#ifndef ATTACKS_OLDER_RULES_H
#define ATTACKS_OLDER_RULES_H

#include "sim/param.h"

/* Lets a built-in attack behave as in release 1.0. Call it before its settings are shared with other points. */
void attack_use_rules_of_1_0(struct plugin_value *attack);

#endif
