/* `oracle`: predicts the truth with a random relative error for each item. It stands for a predictor of known quality,
 * in studies without learning.
 *
 * It receives the truth when the item is observed, and ignores the features. Its gradient is therefore 0, and attacks
 * that change features have no effect. */
#include "predictors.h"

#include "sim/real.h"

struct oracle_settings {
	struct predictor_common common;
	double sd, bias;
};

static bool oracle_train(
	const void *settings, void *model, const struct dataset *sample, struct arena *arena, char error[256])
{
	return true;
}

static double oracle_output(const void *model, const double *x)
{
	return real_nan(); /* not used: prediction_value takes the value drawn by `tell` */
}

static double oracle_tell(const void *settings, double truth, struct random_stream *stream)
{
	const struct oracle_settings *own = settings;
	return truth * (1 + own->bias + own->sd * random_normal(stream));
}

static const struct param params[] = {
	PREDICTOR_COMMON_PARAMS(struct oracle_settings),
	{PARAM(REAL, "sd", struct oracle_settings, sd), .max = 1e6, .fallback = "0.05",
		.help = "standard deviation of the relative error"},
	{PARAM(REAL, "bias", struct oracle_settings, bias), RANGE(-1e6, 1e6), .fallback = "0",
		.help = "mean of the relative error"},
	PARAM_END,
};

const struct predictor predictor_oracle = {
	.plugin = {PLUGIN("oracle", params, struct oracle_settings),
		.summary = "predicts the true value with a random relative error. It needs no training, and provides no input "
				   "gradient for attacks",
		.facts = "knows the truth", .idle = "shards|label_noise|drift|retrain|retrain_at", .finish = predictor_finish},
	.train = oracle_train,
	.output = oracle_output,
	.tell = oracle_tell,
};
