/* Trains the validators' models, and prints and records their errors. */
#include "agents.h"

#include "base/facts.h"
#include "workloads/external_predictor.h"
#include "workloads/rewards.h"
#include "workloads/rule_context.h"

#include <stdio.h>

static void print_model_error(
	const struct outside *outside, const struct items_app *app, uint32_t node, const struct prediction_model *model)
{
	const struct model_error *held_out = &model->held_out;
	fprintf(stderr,
		"run %llu: validator %u: predictor %s: on held-out data mean absolute error %.4g %s, "
		"root mean squared %.4g, R2 %.5f, bias %+.3g, %.2f %% within the tolerance",
		(unsigned long long)outside_run(outside), node, predictor_name(outside_predictor(outside)), held_out->mae,
		app->app.value_unit, held_out->rmse, held_out->r2, held_out->bias, 100 * held_out->within_tolerance);
	if (model->version > 0) {
		fprintf(stderr, "; version %u", model->version);
	}
	fprintf(stderr, "; increase of the root mean squared error if a feature is shuffled");
	for (uint32_t j = 0; j < app->n_features; j++) {
		fprintf(stderr, "%s %s %+.3g", j == 0 ? ":" : ",", app->feature_names[j], model->importance[j]);
	}
	fprintf(stderr, "; gradient %s\n", prediction_has_gradient(model) ? "analytic" : "by differences");
}

static void record_model(struct outside *outside, const struct items_app *app, uint32_t node,
	const struct prediction_model *model, sim_time at_ns)
{
	const struct model_error *held_out = &model->held_out;
	union cell cells[] = {
		{.integer = node},
		{.integer = model->version},
		{.real = sim_time_to_s(at_ns)},
		{.string = predictor_name(outside_predictor(outside))},
		{.real = held_out->mae},
		{.real = held_out->rmse},
		{.real = held_out->r2},
		{.real = held_out->bias},
		{.real = held_out->within_tolerance},
		{.integer = model->poisoned},
		{.real = held_out->r2_learned},
	};
	outside_row(outside, ITEMS_MODELS, cells);
	for (uint32_t j = 0; j < app->n_features; j++) {
		union cell row[] = {
			{.integer = node},
			{.integer = model->version},
			{.string = app->feature_names[j]},
			{.real = model->importance[j]},
		};
		outside_row(outside, ITEMS_IMPORTANCE, row);
	}
}

/* Each row that a model learns from. */
static void record_sample(void *context, const struct training *training, const struct dataset *sample)
{
	struct outside *outside = context;
	for (size_t i = 0; i < sample->n; i++) {
		union cell cells[6 + FEATURES_MAX] = {
			{.integer = training->node},
			{.integer = training->version},
			{.integer = sample->contributor[i]},
			{.integer = sample->poisoned[i]},
			{.real = sample->truth[i]},
			{.real = sample->target[i]},
		};
		for (uint32_t j = 0; j < sample->n_features; j++) {
			cells[6 + j].real = sample->x[i * sample->n_features + j];
		}
		outside_row(outside, ITEMS_TRAINING, cells);
	}
}

static void model_trained(void *context, uint32_t node, const struct prediction_model *model, sim_time at_ns)
{
	struct outside *outside = context;
	const struct items_app *app = items_of(outside_app(outside));
	if (outside_verbose(outside)) {
		print_model_error(outside, app, node, model);
	}
	if (outside_records(outside, ITEMS_MODELS)) {
		record_model(outside, app, node, model, at_ns);
	}
}

/* The user's scripts find the claims in the context of an item. */
static bool rules_read_claims(const struct application *application)
{
	const struct application_settings *rules = &application->settings;
	const struct reward_strategy *rewards = (const void *)rules->rewards.plugin; /* its first member */
	return (aggregator_uses_context(&rules->aggregator) && rules->aggregator.plugin->from_file != NULL) ||
		(rewards != NULL && rewards->credit != NULL && rewards->plugin.from_file != NULL) ||
		plugin_declares(&rules->scorer, "reads confidence") ||
		plugin_declares(&rules->aggregator, "reads confidence") || plugin_declares(&rules->rewards, "reads confidence");
}

bool training_start(struct outside *outside, struct items_outside *items, char error[256])
{
	bool importance = outside_verbose(outside) || outside_records(outside, ITEMS_MODELS);
	bool reads_claims = outside_records(outside, ITEMS_PREDICTIONS) || rules_read_claims(outside_shared(outside));
	bool claims = reads_claims || closing_heeds_confidence(outside_shared(outside));
	const struct models_settings settings = {
		.workload = items->app,
		.workload_settings = items->common,
		.predictor = outside_predictor(outside),
		.adversary = items->adversary,
		.cache = outside_models(outside),
		.seed = outside_seed(outside),
		.n_validators = items->n_validators,
		.importance = importance,
		.bare = !importance && !claims && !outside_attacked(outside) && !outside_records(outside, ITEMS_TRAINING),
		.learned = model_trained,
		.watch = outside_records(outside, ITEMS_TRAINING) ? record_sample : NULL,
		.context = outside,
		.arena = outside_arena(outside),
		.program = outside_program(outside),
		.reads_claims = reads_claims,
	};
	items->models = models_create(&settings, error);
	return items->models != NULL;
}
