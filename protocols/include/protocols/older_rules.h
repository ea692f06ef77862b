/* Rules of earlier releases that no parameter selects. Result files need them to verify. Modules do not see this header. */
#ifndef PROTOCOLS_OLDER_RULES_H
#define PROTOCOLS_OLDER_RULES_H

#include "sim/param.h"

/* Lets a built-in protocol behave as in release 0.9. Call it before its settings are shared with other points. */
void protocol_use_rules_of_0_9(struct plugin_value *protocol);
/* The same for later releases. Call them before the settings are finished, so that each set of members inherits them. */
void protocol_use_rules_of_1_0(struct plugin_value *protocol);
void protocol_use_rules_of_1_1(struct plugin_value *protocol);
void protocol_use_rules_of_1_3(struct plugin_value *protocol);
void protocol_use_rules_of_1_4(struct plugin_value *protocol);

#endif
