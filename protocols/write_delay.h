/* The parameter `write_delay`, whose value is a distribution of latency_extra_registry. */
#ifndef PROTOCOLS_WRITE_DELAY_H
#define PROTOCOLS_WRITE_DELAY_H

#include "sim/delay.h"

/* False for `none` and for a constant delay of 0. */
static inline bool write_takes_time(const struct plugin_value *delay)
{
	if (delay->plugin == NULL || delay->plugin == latency_extra_registry.plugins[0]) {
		return false;
	}
	const sim_time *constant_ns = delay_constant_ns(delay);
	return constant_ns == NULL || *constant_ns != 0;
}

#endif
