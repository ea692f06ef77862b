/* Round distances between the tics of an axis. */
#ifndef ANALYSIS_TIC_STEP_H
#define ANALYSIS_TIC_STEP_H

#include <stddef.h>

/* The distance of about n tics in a range: 1, 2, 2.5 or 5 times a power of ten. */
static inline double tic_step(double range, double n)
{
	static const double steps[] = {1, 2, 2.5, 5, 10};
	if (!(range > 0)) {
		return 1;
	}
	double power = 1;
	while (power * 10 <= range / n) {
		power *= 10;
	}
	while (power > range / n) {
		power /= 10;
	}
	for (size_t i = 0; i < 5; i++) {
		if (steps[i] == 2.5 && (power < 0.1 || power >= 1e5)) {
			continue; /* avoids long labels such as 0.025 */
		}
		if (steps[i] * power * (n + 0.5) >= range) {
			return steps[i] * power;
		}
	}
	return 10 * power;
}

#endif
