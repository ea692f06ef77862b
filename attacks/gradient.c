/* `gradient`: the fast gradient sign method against the attacker's own predictor.
 *
 * It moves every observed feature by epsilon along the sign of the predicted value's gradient, upward. The
 * whole predictor then processes the moved features, including its parts that are not learned. For a linear
 * output the shift is epsilon * ||w||_1. Features that do not affect the value stay unchanged. With `norm:
 * l2`, the features move by a total of epsilon along the gradient itself, for a shift of epsilon * ||w||_2.
 *
 * A classifier's features move towards the second most likely class.
 *
 * In training, the attacker moves each of its training rows in the direction in which the loss grows, and learns from these.
 *
 * Source: [goodfellow2015], section 4. */
#include "common.h"
#include "input_gradient.h"

#include <string.h>

#include "workloads/items.h"
#include "workloads/local_attack.h"
#include "workloads/probabilities.h"

struct attack_gradient {
	struct attack_common common;
	double epsilon;
	int norm;
};

static void move_features(const struct attack_gradient *attack, const struct attack_view *view, double *moved)
{
	double slope[FEATURES_MAX];
	input_gradient(view, view->seen, attack->epsilon, slope);
	memcpy(moved, view->seen, prediction_seen_n(view->model) * sizeof(*moved));
	gradient_step(view, slope, (enum norm)attack->norm, attack->epsilon, moved);
}

static double gradient_rewrite(const void *settings, const struct attack_view *view)
{
	double moved[FEATURES_MAX];
	move_features(settings, view, moved);
	return prediction_value(view->model, moved);
}

static void gradient_probabilities(const void *settings, const struct attack_view *view, double *row)
{
	double moved[FEATURES_MAX];
	move_features(settings, view, moved);
	probabilities_predict(view->model, moved, row);
}

static void gradient_trains(const void *settings, struct local_attack *local)
{
	const struct attack_gradient *attack = settings;
	local->epsilon = attack->epsilon;
	local->euclidean = attack->norm == NORM_L2;
}

static const struct param params[] = {
	ATTACK_COMMON_PARAMS(struct attack_gradient),
	{PARAM(REAL, "epsilon", struct attack_gradient, epsilon), .max = 10, .fallback = "0.1",
		.help = "size of the perturbation of the input features. Its unit depends on the workload. In `dimweight`, "
				"features are natural logarithms. In `readings`, the unit is a feature's standard deviation, and "
				"categorical features stay unchanged. In `fltrain`, features are standardised columns, or pixels "
				"from 0 to 1"},
	NORM_PARAM(struct attack_gradient),
	PARAM_END,
};

const struct attack attack_gradient = {
	.plugin = {PLUGIN("gradient", params, struct attack_gradient), .when = "no part knows the truth",
		.summary = "fast gradient sign method (FGSM): perturbs the input of its own model along the gradient, so "
				   "that its prediction rises. In federated training, it perturbs its training samples so that "
				   "their loss rises",
		.facts = "replaces earlier lies, barely moves rows by default, follows the gradient", .finish = attack_finish},
	.knows = "the features that it has observed, and how its own model's prediction changes with them (the "
			 "gradient). It does not know the predictions of others. "
			 "The attack overwrites the values of any attacks listed before it",
	.uses_model = true,
	.rewrite = gradient_rewrite,
	.rewrite_probabilities = gradient_probabilities,
	.trains = gradient_trains,
};
