/* See model_spread.h.
 *
 * The protocols `none` and `eventual` have no common log, so a late gradient can join different rounds at different
 * validators, and nothing brings their models together again.
 *
 * Since `none` does not retransmit a lost gradient, each loss makes a round with the default quorum wait for
 * `patience`. */
#include "model_spread.h"

#include "kpi_value.h"
#include "nodes.h"
#include "rows.h"

#include "base/kernels.h"
#include "sim/real.h"
#include "workloads/outside.h"

#include <math.h>

struct evaluation evaluation_of(const struct fltrain_shared *shared, struct version version)
{
	version_evaluate(shared, &version);
	return version.evaluation;
}

void evaluation_add(struct evaluation *sum, struct evaluation part)
{
	sum->loss += part.loss;
	sum->accuracy += part.accuracy;
	sum->worst += part.worst;
	sum->backdoor += part.backdoor;
}

struct evaluation evaluation_divided(struct evaluation sum, double n)
{
	n = n > 0 ? n : real_nan();
	return (struct evaluation){sum.loss / n, sum.accuracy / n, sum.worst / n, sum.backdoor / n};
}

/* The weights as doubles, which may need the room. */
static const double *weights_of(const struct fltrain_shared *shared, const struct version *model, double *room)
{
	if (model->weights != NULL) {
		return model->weights;
	}
	kernels()->from_floats(room, model->singles, shared->n_numbers);
	return room;
}

/* Measures the distances of models that differ, and evaluates their mean. */
static void compare_with_mean(
	const struct fltrain_shared *shared, const struct version *models, uint32_t n, struct model_spread *spread)
{
	struct arena scratch = {0};
	const uint32_t dims = shared->n_numbers;
	double *mean = arena_array(&scratch, double, dims), squares = 0;
	double *room = arena_array(&scratch, double, dims);
	for (uint32_t i = 0; i < n; i++) {
		kernels()->add_multiple(mean, mean, 1, weights_of(shared, &models[i], room), dims);
	}
	kernels()->divide(mean, dims, n);
	for (uint32_t i = 0; i < n; i++) {
		squares += row_distance2(weights_of(shared, &models[i], room), mean, dims);
	}
	spread->distance = sqrt(squares / n);
	spread->accuracy_of_mean = evaluation_of(shared, (struct version){.weights = mean}).accuracy;
	arena_finish(&scratch);
}

struct model_spread model_spread_of(const struct fltrain_shared *shared, const struct version *models, uint32_t n)
{
	const double none = real_nan();
	if (n == 0) {
		return (struct model_spread){{none, none, none, none}, none, none, none, none};
	}
	struct evaluation own = evaluation_of(shared, models[0]), sum = {0};
	struct model_spread spread = {.mean = own, .worst_accuracy = own.accuracy, .accuracy_of_mean = own.accuracy};
	bool differ = false;
	struct arena scratch = {0};
	double *room = arena_array(&scratch, double, 2 * (size_t)shared->n_numbers);
	const double *first = weights_of(shared, &models[0], room + shared->n_numbers);
	for (uint32_t i = 0; i < n; i++) {
		if (i > 0 && (models[i].weights == NULL || models[i].weights != models[i - 1].weights)) {
			const double distance = sqrt(row_distance2(weights_of(shared, &models[i], room), first, shared->n_numbers));
			own = evaluation_of(shared, models[i]);
			spread.farthest_from_first = fmax(spread.farthest_from_first, distance);
			differ = differ || distance != 0;
		}
		evaluation_add(&sum, own);
		spread.worst_accuracy = fmin(spread.worst_accuracy, own.accuracy);
	}
	arena_finish(&scratch);
	if (differ) {
		spread.mean = evaluation_divided(sum, n);
		compare_with_mean(shared, models, n, &spread);
	}
	return spread;
}

/* Validators close a round at different times. One that is more rounds behind another one has fallen behind. */
#define USUAL_LAG_ROUNDS 2

struct model_spread model_spread_of_replicas(const struct outside *outside, const struct fltrain_shared *shared)
{
	struct arena scratch = {0};
	const struct version **versions = arena_array(&scratch, const struct version *, shared->n_validators);
	struct version *models = arena_array(&scratch, struct version, shared->n_validators);
	uint32_t n = 0, newest = 0;
	for (uint32_t i = 0; i < shared->n_validators && shared->settings->sessions == 1; i++) {
		if (outside_honest(outside, i) && outside_alive(outside, i) && !outside_attacks(outside, i)) {
			versions[n] = session_of(outside, i)->version;
			newest = versions[n]->number > newest ? versions[n]->number : newest;
			n++;
		}
	}
	const bool may_fall_behind = !outside->replicas_differ && outside->ops->is_disturbed(outside);
	uint32_t common = newest;
	for (uint32_t i = 0; i < n; i++) {
		const bool has_fallen_behind = may_fall_behind && versions[i]->number + USUAL_LAG_ROUNDS < newest;
		if (versions[i]->number < common && !has_fallen_behind) {
			common = versions[i]->number;
		}
	}
	for (uint32_t i = 0; i < n; i++) {
		while (versions[i]->number > common) {
			versions[i] = versions[i]->before;
		}
		models[i] = *versions[i];
	}
	const struct model_spread spread = model_spread_of(shared, models, n);
	arena_finish(&scratch);
	return spread;
}

#define SPREAD (((const struct fl_nodes *)run->application)->spread)

KPI_VALUE(accuracy_mean, SPREAD.mean.accuracy);
KPI_VALUE(accuracy_worst_node, SPREAD.worst_accuracy);
KPI_VALUE(accuracy_of_mean, SPREAD.accuracy_of_mean);
KPI_VALUE(model_distance, SPREAD.distance);

const struct kpi model_spread_kpis[] = {
	{KPI(SHARE, "accuracy_mean", "mean accuracy", accuracy_mean), .repeats = "accuracy", .traits = KPI_OF_MODEL,
		.more_is_better = true,
		.help = "mean test accuracy of the honest nodes' final models, for nodes that are still running. Only for "
				"`fltrain` with one session"},
	{KPI(SHARE, "accuracy_worst_node", "accuracy of the worst node", accuracy_worst_node), .repeats = "accuracy",
		.traits = KPI_OF_MODEL, .more_is_better = true, .shown = {.heading = "worst node", .decimals = 3},
		.shown_with = "rounds_unmixed",
		.help = "lowest test accuracy among the final models of the honest nodes that are still running. Only for "
				"`fltrain` with one session"},
	{KPI(SHARE, "accuracy_of_mean", "accuracy of the averaged model", accuracy_of_mean), .repeats = KPI_REDUNDANT,
		.traits = KPI_OF_MODEL, .more_is_better = true,
		.help = "test accuracy of the averaged model, whose weights are the mean of the honest nodes' final models "
				"(see `accuracy_mean`)"},
	{KPI(VALUE, "model_distance", "distance from the mean model", model_distance), .traits = KPI_OF_MODEL,
		.shown = {.heading = "distance", .decimals = -3}, .shown_with = "rounds_unmixed",
		.help = "how far the honest nodes' models are apart: the root mean square of their Euclidean distances from "
				"their mean. As in `accuracy_mean`, only nodes that are still running are included"},
	{0},
};
