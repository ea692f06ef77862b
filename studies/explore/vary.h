/* Learning: varies the schedules that have reached rare states. */
#ifndef LAB_EXPLORE_VARY_H
#define LAB_EXPLORE_VARY_H

#include "known.h"

/* The schedule of run number `run`: some runs vary a kept schedule, and the others are drawn. It depends only on the
 * arguments. Returns the state whose schedule it varies, or STATES. */
uint32_t vary_schedule(const struct frame *frames, const struct known_states *known, uint64_t seed, uint64_t run,
	struct schedule *schedule);

#endif
