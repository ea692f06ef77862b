/* Durations that a plugin draws from a parameter with `latency_extra_registry`. */
#ifndef SIM_DELAY_H
#define SIM_DELAY_H

#include "sim/param.h"
#include "sim/random.h"

#pragma GCC visibility push(default)

/* The duration of (key, number), which is the same in each call. Both functions return 0 for `none`. */
sim_time delay_draw(const struct plugin_value *delay, struct random_key key, uint64_t number);
/* The 99.9 % quantile. */
sim_time delay_p999_ns(const struct plugin_value *delay);
/* The duration of a constant delay. NULL: it is of another kind, or `none`. */
const sim_time *delay_constant_ns(const struct plugin_value *delay);

#pragma GCC visibility pop

#endif
