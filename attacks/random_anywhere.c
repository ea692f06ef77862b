/* `random`: random values over the range of plausible answers. A gradient has no such range, and becomes Gaussian noise.
 *
 * Source of the noise: [blanchard2017].
 *
 * `random` draws its values from the range of the training data, so a larger training set (`predictor.train`) makes
 * this attack stronger. */
#include "classes.h"
#include "common.h"

#include <math.h>

struct attack_random {
	struct attack_common common;
	double mean, sd;
	bool shared;
};

static double random_rewrite(const void *settings, const struct attack_view *view)
{
	const struct attack_random *attack = settings;
	const uint32_t n_classes = classes_count(view->workload);
	if (n_classes > 0) {
		return fmod(view->honest + 1 + (double)random_below(view->stream, n_classes - 1), n_classes);
	}
	if (view->data != NULL) {
		return random_uniform(view->stream, view->data->low, view->data->high);
	}
	if (view->model != NULL) {
		return random_uniform(view->stream, view->model->label_min, view->model->label_max);
	}
	if (view->workload != NULL) {
		return random_uniform(view->stream, view->workload->low, view->workload->high);
	}
	return attack->mean + attack->sd * random_normal(attack->shared ? view->common : view->stream);
}

/* Exponential numbers, divided by their sum, are uniform over all distributions. */
static void random_probabilities(const void *settings, const struct attack_view *view, double *row)
{
	double sum = 0;
	for (uint32_t c = 0; c < view->data->n_classes; c++) {
		row[c] = random_exponential(view->stream);
		sum += row[c];
	}
	for (uint32_t c = 0; c < view->data->n_classes; c++) {
		row[c] /= sum;
	}
}

static uint32_t random_result(const void *settings, struct random_stream *stream, uint32_t n_results)
{
	return 1 + (uint32_t)random_below(stream, n_results - 1);
}

#define IN_TRAINING .when = "the workload offers gradients"

static const struct param params[] = {
	ATTACK_COMMON_PARAMS(struct attack_random),
	{PARAM(REAL, "mean", struct attack_random, mean), RANGE(-1e9, 1e9), .fallback = "0", IN_TRAINING,
		.help = "mean of the Gaussian noise that replaces each component of a gradient"},
	{PARAM(REAL, "sd", struct attack_random, sd), .max = 1e9, .fallback = "1", IN_TRAINING,
		.help = "standard deviation of the Gaussian noise that replaces each component of a gradient"},
	{PARAM(BOOL, "shared", struct attack_random, shared), .fallback = "off", IN_TRAINING,
		.help = "whether all attackers send the same noise, instead of drawing it independently"},
	PARAM_END,
};

const struct attack attack_random = {
	.plugin = {PLUGIN("random", params, struct attack_random),
		.summary = "sends a random value. Numbers are drawn uniformly from the range of the training labels or of "
				   "the data (-3 to 3 in the `vector` workload, and 0 to 100 for ratings). A class is replaced by "
				   "another class, class probabilities by random ones, a gradient by Gaussian noise, and the result "
				   "of a verified job by a wrong one",
		.facts = "needs a range of values, depends on chance, depends on the order of classes, replaces earlier lies",
		.finish = attack_finish},
	.knows =
		"the smallest and largest label of its own training sample, or the range of the data; neither the item nor the predictions of "
		"others. The attack replaces the results of attacks listed before it",
	.rewrite = random_rewrite,
	.rewrite_probabilities = random_probabilities,
	.effortless = true,
	.false_result = random_result,
};
