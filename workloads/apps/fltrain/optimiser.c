/* See optimiser.h. This file is compiled for both precisions (base/precision.h). The constants are those of the papers:
 * momentum .9; Adam (Kingma, Ba, ICLR 2015, Algorithm 1) .9, .999 and 1e-8. */
#include "optimiser.h"

#include "base/kernels.h"
#include "base/precision.h"
#include "sim/real.h"

#include <math.h>
#include <string.h>

#define KERNELS PRECISE(kernels)()
#define MOMENTUM .9

static void adam(const struct descent *step, const scalar *gradient, const scalar *old, double rate)
{
	const double first = MOMENTUM, second = .999, tiny = 1e-8;
	const double whole_first = 1 - real_pow(first, step->n_steps), whole_second = 1 - real_pow(second, step->n_steps);
	const scalar *old_weights = step->old_weights;
	scalar *weights = step->weights, *velocity = step->state, *square = velocity + step->n;
	for (size_t k = 0; k < step->n; k++) {
		const double g = gradient[k];
		velocity[k] = (scalar)(first * old[k] + (1 - first) * g);
		square[k] = (scalar)(second * old[step->n + k] + (1 - second) * g * g);
		weights[k] =
			(scalar)(old_weights[k] - rate * (velocity[k] / whole_first) / (sqrt(square[k] / whole_second) + tiny));
	}
}

void PRECISE(descend)(const struct fltrain *settings, const struct descent *step)
{
	const double rate = fltrain_rate(settings, step->round);
	const scalar *direction = step->gradient, *old = step->old_state;
	assert(step->weights != step->old_weights);
	if (old == NULL) {
		old = memset(step->state, 0, optimiser_n_arrays(settings) * step->n * sizeof(scalar));
	}
	if (settings->weight_decay > 0) {
		KERNELS->add_multiple(step->weights, direction, (scalar)settings->weight_decay, step->old_weights, step->n);
		direction = step->weights;
	}
	if (settings->optimiser == OPTIMISER_ADAM) {
		adam(step, direction, old, rate);
		return;
	}
	if (settings->optimiser == OPTIMISER_MOMENTUM) {
		KERNELS->add_multiple(step->state, direction, (scalar)MOMENTUM, old, step->n);
		direction = step->state;
	}
	KERNELS->add_multiple(step->weights, step->old_weights, (scalar)-rate, direction, step->n);
}
