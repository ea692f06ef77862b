/* The gradient of the attacker's own prediction with respect to its inputs, and steps along it: for white-box
 * attacks. With the user's data, all lengths are in standard deviations of the features. */
#ifndef ATTACKS_SLOPE_H
#define ATTACKS_SLOPE_H

#include "attacks/attack.h"

#pragma GCC visibility push(default)

enum norm { NORM_LINF, NORM_L2 };

/* The gradient of prediction_height at x. Models without a gradient (trees) use central differences with steps of
 * `reach`: a step function has no slope at a smaller scale. */
void input_gradient(const struct attack_view *view, const double *x, double reach, double *slope);

/* Moves the point by `length` in this norm in the direction in which a linear function with this slope grows most:
 * along the signs (L-infinity) or the slope itself (L2). A slope of 0 leaves it unchanged. */
void gradient_step(const struct attack_view *view, const double *slope, enum norm norm, double length, double *point);

/* Projects the point into the ball around the attacker's observation, in the given norm. */
void gradient_project(const struct attack_view *view, enum norm norm, double epsilon, double *point);

/* The `norm` parameter of these attacks. */
#define NORM_PARAM(type) \
	{ \
		PARAM(CHOICE, "norm", type, norm), \
			.choices = "linf|l2", .fallback = "linf", \
			.help = "norm in which `epsilon` limits the perturbation. `linf` limits the change of each " \
					"feature, and `l2` limits the Euclidean length of the whole perturbation" \
	}

#pragma GCC visibility pop

#endif
