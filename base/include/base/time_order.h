/* The earlier and the later of two times, which are also the shorter and the longer of two durations. */
#ifndef BASE_TIME_ORDER_H
#define BASE_TIME_ORDER_H

#include "sim/types.h"

static inline sim_time earlier(sim_time a, sim_time b)
{
	return a < b ? a : b;
}

static inline sim_time later(sim_time a, sim_time b)
{
	return a > b ? a : b;
}

#endif
