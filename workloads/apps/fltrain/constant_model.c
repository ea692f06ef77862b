/* See constant_model.h. */
#include "constant_model.h"

#include "base/facts.h"
#include "base/memory.h"
#include "workloads/adversary.h"
#include "workloads/outside.h"
#include "workloads/training_tables.h"

#include <math.h>
#include <stdlib.h>

#define ROUNDING 1e-6
#define OLD_MEAN 0.5       /* rounds: the mean age from which old gradients are the likely cause */
#define NEAR_CONSTANT 0.05 /* a model that is less accurate by more has another fault than unbalanced classes */

double constant_model_label(const struct data *data)
{
	uint32_t *counts = memory_zeroed(data->n_classes + 1, sizeof(*counts)), commonest = 0;
	double mean = 0;
	for (uint32_t i = 0; i < data->training.n; i++) {
		const double label = data->y[data->training.rows[i]];
		mean += label / data->training.n;
		if (data->n_classes > 0 && ++counts[(size_t)label] > counts[commonest]) {
			commonest = (uint32_t)label;
		}
	}
	free(counts);
	return data->n_classes > 0 ? commonest : mean;
}

static bool has_attackers(const struct outside *outside, const struct fl_nodes *training)
{
	bool found = false;
	for (uint32_t i = 0; i < outside->n_validators; i++) {
		found = found || outside_attacks(outside, i);
	}
	for (int64_t i = 0; training->adversary != NULL && i < training->shared->settings->population; i++) {
		found = found || training->adversary->has_client(training->adversary, (uint32_t)i);
	}
	return found;
}

/* Notes a model that misses most rows of a class, if the classes of the user's data are unbalanced. */
static bool remark_imbalance(struct outside *outside, const struct data *data, const struct evaluation *evaluation)
{
	if (!(evaluation->worst < 0.5) || (data->settings.table->cells == NULL && !data_is_own(&data->settings))) {
		return false;
	}
	uint32_t *counts = memory_zeroed(data->n_classes + 1, sizeof(*counts)), most = 0, fewest = data->n;
	for (uint32_t i = 0; i < data->n && data->n_classes > 0; i++) {
		counts[(size_t)data->y[i]]++;
	}
	for (uint32_t k = 0; k < data->n_classes; k++) {
		most = counts[k] > most ? counts[k] : most;
		fewest = counts[k] > 0 && counts[k] < fewest ? counts[k] : fewest;
	}
	free(counts);
	if (most < (double)UNBALANCED_RATIO * fewest) {
		return false;
	}
	outside_add_note(
		outside, NOTE("unbalanced-classes", PHRASE("%u", most), PHRASE("%u", data->n), PHRASE("%u", fewest)));
	return true;
}

static bool has_old_gradients(const struct fl_nodes *training)
{
	return training->age_sum > OLD_MEAN * training->n_counted;
}

/* A robust aggregator takes the gradients of a rare class for outliers, so the model never learns this class at any rate. */
static bool has_lost_class(const struct fl_nodes *training)
{
	const struct data_settings *data = &training->shared->data.settings;
	const struct spread_kind *spread = (const void *)data->shards.plugin;
	const bool is_skewed = data->shards_by != NULL || spread->how != SPREAD_EQUAL;
	return is_skewed && !training->shared->is_mean && training->evaluation.worst == 0;
}

/* The step that most likely mends a training without attackers. `usual`: that for a training without a special cause. */
static const char *advice_for(const struct fl_nodes *training, const char *usual)
{
	if (has_old_gradients(training) && training->shared->settings->optimiser != OPTIMISER_SGD) {
		return "set `workload.optimiser: sgd`, or a much lower learning rate (`workload.rate`), since the gradients "
			   "were stale (`gradient_age_mean`)";
	}
	if (has_old_gradients(training)) {
		return "lower the learning rate (`workload.rate`), or raise `workload.stale_power` or `workload.quorum`, "
			   "since the gradients were stale (`gradient_age_mean`)";
	}
	if (plugin_declares(&training->shared->aggregator, "clips to a radius")) {
		return "check the learning rate (`workload.rate`), or raise the clipping radius (`aggregator.tau`), since a "
			   "small radius also shrinks honest updates";
	}
	return usual;
}

/* `has_collapsed`: the model has diverged, or is hardly better than a constant one. Too high a rate does this too, and then
 * loses classes under any aggregator. */
static const char *advice_on_risen_loss(const struct fl_nodes *training, bool has_collapsed)
{
	if (has_lost_class(training) && has_collapsed) {
		return "lower the learning rate (`workload.rate`). Also try `aggregator: mean`, since the nodes' data "
			   "differ, and a robust aggregator may discard the gradients of whole classes";
	}
	if (has_lost_class(training)) {
		return "try `aggregator: mean`, since the nodes' data differ, and the aggregator may discard the gradients of "
			   "whole classes";
	}
	return training->n_honest_stale > 0 ? "raise `workload.quorum`, or lower the learning rate (`workload.rate`)"
										: "lower the learning rate (`workload.rate`)";
}

void constant_model_remark(struct outside *outside, const struct fl_nodes *training)
{
	const struct data *data = &training->shared->data;
	if (training->rounds_closed == 0) {
		return;
	}
	const double constant = constant_model_label(data);
	double loss = 0, accuracy = 0;
	for (uint32_t i = 0; i < data->test.n; i++) {
		const double error = data->y[data->test.rows[i]] - constant;
		loss += error * error / 2 / data->test.n;
		accuracy += error == 0 ? 1. / data->test.n : 0;
	}
	const bool looks_good = training->evaluation.accuracy >= accuracy - NEAR_CONSTANT;
	const bool is_unbalanced = looks_good && remark_imbalance(outside, data, &training->evaluation);
	if (has_attackers(outside, training)) {
		return;
	}
	const double first_loss = training->shared->first->version->evaluation.loss;
	if (isfinite(first_loss) && !(training->evaluation.loss <= first_loss + ROUNDING * fabs(first_loss))) {
		const bool has_collapsed = loss_has_diverged(first_loss, training->evaluation.loss) ||
			training->evaluation.accuracy < accuracy + NEAR_CONSTANT;
		const char *usual = advice_on_risen_loss(training, has_collapsed);
		outside_add_note(outside, NOTE("loss-rose", advice_for(training, usual)));
		return;
	}
	if (is_unbalanced) {
		return;
	}
	if (data->n_classes > 0 && training->evaluation.accuracy < accuracy - ROUNDING) {
		outside_add_note(outside,
			NOTE_ON("accuracy", "below-constant", "is less accurate", "the commonest class",
				advice_for(training, "raise `workload.rounds`, or change the learning rate (`workload.rate`)")));
	} else if (data->n_classes > 0 && has_old_gradients(training) &&
		training->evaluation.accuracy < accuracy + NEAR_CONSTANT) {
		/* A network that has collapsed to one class may have a lower loss than its random first weights. */
		outside_add_note(outside,
			NOTE_ON("accuracy", "below-constant", "is hardly more accurate", "the commonest class",
				advice_for(training, "")));
	}
	/* An external model may define its loss in another way. */
	if (training->shared->shape.kind == MODEL_LINEAR && training->evaluation.loss > loss * (1 + ROUNDING)) {
		outside_add_note(outside,
			NOTE_ON("loss", "below-constant", "has a higher `loss`", "the mean label",
				advice_for(training, "check `workload.intercept`, `workload.rounds` and `workload.rate`")));
	}
}
