/* See straggler_limits.h. */
#include "straggler_limits.h"

#include <math.h>

#define AUTO_AGE_MAX 2 /* rounds, for each round that the slowest node needs for a gradient; a convention */
/* The most rounds that the slowest node needs for a gradient. This number is chosen: with 10, the loss on sorted shards can be
 * twice that of a training that waits for all gradients. */
#define SLOWEST_ROUNDS 4

static sim_time slowest_ns(const struct fltrain *settings)
{
	sim_time slowest = settings->compute_ns;
	for (uint32_t i = 0; i < settings->computes.n; i++) {
		slowest = fltrain_compute_ns(settings, i) > slowest ? fltrain_compute_ns(settings, i) : slowest;
	}
	return slowest;
}

void straggler_limits_finish(struct fltrain *settings, const struct shape *shape)
{
	const sim_time slowest = slowest_ns(settings);
	settings->stragglers_ns = 0;
	settings->age_max = fltrain_awaits_fresh(settings) ? AUTO_AGE_MAX : settings->staleness;
	/* With another quorum, older gradients would destabilise the training (late_gradients.h). */
	if (!fltrain_awaits_fresh(settings) || !settings->common.auto_quorum || slowest == settings->compute_ns) {
		return;
	}
	const sim_time n_rounds_max = shape->lacks_common_log ? 1 : SLOWEST_ROUNDS;
	const sim_time shortest_round_ns = (slowest + n_rounds_max - 1) / n_rounds_max;
	if (shortest_round_ns > settings->compute_ns) {
		settings->stragglers_ns = shortest_round_ns - settings->compute_ns;
	}
	settings->age_max *= (int64_t)ceil((double)slowest / (double)(settings->compute_ns + settings->stragglers_ns));
}
