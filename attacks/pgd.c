/* `pgd`: projected gradient descent against the attacker's own predictor; here ascent.
 *
 * The attack moves the observed features in steps along the gradient of the predicted value, upward, as
 * `gradient` does. After each step it projects them into the ball of radius epsilon around the observation.
 * It sends the largest value found, or the first other class. It starts at the observation, without the paper's random start, so that
 * the result is a function of the item. For a value that is linear within the ball, the result equals that of
 * `gradient`.
 *
 * Source: [madry2018], section 2; from the seen point: Kurakin, Goodfellow, Bengio, Adversarial Examples in the
 * Physical World, ICLR 2017 (workshop). */
#include "common.h"
#include "input_gradient.h"

#include "workloads/items.h"

#include <math.h>
#include <string.h>

/* The sum of all steps, in units of epsilon: enough to cross the ball and return. */
#define STEP_SHARE 2.5

struct attack_pgd {
	struct attack_common common;
	double epsilon, step;
	int64_t iterations;
	int norm;
};

static double pgd_rewrite(const void *settings, const struct attack_view *view)
{
	const struct attack_pgd *attack = settings;
	enum norm norm = (enum norm)attack->norm;
	double slope[FEATURES_MAX], point[FEATURES_MAX];
	bool classes = items_n_classes(view->model->workload) > 0;
	double step = attack->step > 0 ? attack->step : STEP_SHARE * attack->epsilon / (double)attack->iterations;
	double most = prediction_value(view->model, view->seen);
	memcpy(point, view->seen, prediction_seen_n(view->model) * sizeof(*point));
	for (int64_t i = 0; i < attack->iterations; i++) {
		input_gradient(view, point, step, slope);
		gradient_step(view, slope, norm, step, point);
		gradient_project(view, norm, attack->epsilon, point);
		double value = prediction_value(view->model, point);
		if (classes && value != view->honest) {
			return value;
		}
		most = fmax(most, value);
	}
	return most;
}

static const struct param params[] = {
	ATTACK_COMMON_PARAMS(struct attack_pgd),
	{PARAM(REAL, "epsilon", struct attack_pgd, epsilon), .max = 10, .fallback = "0.1",
		.help = "maximum size of the perturbation of the input features. In the `dimweight` workload, features are "
				"natural logarithms. In `readings`, the unit is a feature's standard deviation"},
	{PARAM(INT, "iterations", struct attack_pgd, iterations), RANGE(1, 10000), .fallback = "10",
		.help = "number of gradient steps"},
	{PARAM(REAL, "step", struct attack_pgd, step), .max = 10, .fallback = "0",
		.help = "length of each gradient step. With 0, the length is 2.5 * epsilon / iterations"},
	NORM_PARAM(struct attack_pgd),
	PARAM_END,
};

const struct attack attack_pgd = {
	.plugin = {PLUGIN("pgd", params, struct attack_pgd), .when = "no part knows the truth",
		.summary = "projected gradient descent (PGD): perturbs the input of its own model in several gradient "
				   "steps, by at most `epsilon` in total",
		.facts = "replaces earlier lies, follows the gradient", .finish = attack_finish},
	.knows =
		"the features that it has observed, and how its own model's prediction changes with them (the gradient, which "
		"is estimated by finite differences if necessary). It does not know the predictions of others. The attack overwrites the values of any attacks listed before it",
	.uses_model = true,
	.rewrite = pgd_rewrite,
};
