/* The settings of `central`, which older_rules.c changes too. */
#ifndef PROTOCOLS_CENTRAL_H
#define PROTOCOLS_CENTRAL_H

#include "protocols/protocol.h"

struct central_settings {
	sim_time fetch_delay_ns;
	bool has_rules_of_1_4;
};

#endif
