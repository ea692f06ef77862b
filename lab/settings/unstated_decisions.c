/* The defaults that decide the error of a decision or of a trained model. */
#include "unstated_parts.h"

#include "attacks/attack.h"
#include "base/facts.h"
#include "base/text_wrap.h"
#include "sim/exchange.h"
#include "scenarios/as_data.h"
#include "scenarios/number_keys.h"
#include "scenarios/population.h"
#include "workloads/items.h"
#include "workloads/membership.h"
#include "workloads/workload.h"

#include <stdlib.h>

static bool is_exchange(const struct scenario *scenario)
{
	return plugin_declares(&scenario->protocol, "offers an exchange");
}

/* Votes on a proposed value and approximate agreement need no aggregator. */
static bool applies_aggregator(const struct scenario *scenario)
{
	const struct workload_common *common = scenario->workload.settings;
	if (scenario->aggregator.plugin == NULL || common->validation == VALIDATION_TOLERANCE) {
		return false;
	}
	return !is_exchange(scenario) || !((const struct exchange_settings *)scenario->protocol.settings)->is_dolev;
}

static void add_max_error(const struct scenario_file *file, size_t point, struct point_settings *settings)
{
	struct default_key key;
	if (scenario_default_key(file, point, "workload.max_error", &key) == DEFAULT_NUMBER) {
		unstated_add(settings, point, "workload.max_error",
			PHRASE("%.3g, so a larger error counts as corrupted", strtod(key.value, NULL)));
	} else if (scenario_point(file, point)->predictor.plugin != NULL &&
		scenario_default_key(file, point, "workload.tolerance", &key) == DEFAULT_NUMBER) {
		unstated_add(settings, point, "workload.tolerance",
			PHRASE("%s, so a larger relative error counts as corrupted", key.value));
	}
}

/* Has the user chosen a model, or an attack that works through the model? */
static bool tests_models(const struct scenario_file *file, size_t point)
{
	const struct scenario *scenario = scenario_point(file, point);
	bool does = scenario->predictor.plugin != NULL && !scenario_leaves_auto(file, point, "predictor");
	for (size_t i = 0; i < scenario->attacks.n; i++) {
		const struct plugin_value *attack = &scenario->attacks.values[i];
		does |= plugin_declares(attack, "follows the gradient") ||
			((const struct attack *)(const void *)attack->plugin)->poison != NULL;
	}
	return does;
}

/* The formula hides most of what a user does to the model, and the density gives the user's weights away. */
static void add_parcel_assumptions(const struct scenario_file *file, size_t point, struct point_settings *settings)
{
	const struct scenario *scenario = scenario_point(file, point);
	if (plugin_declares(&scenario->predictor, "knows the truth")) {
		return;
	}
	if (plugin_declares(&scenario->workload, "replaces models by a formula") &&
		scenario_leaves_auto(file, point, "workload.volumetric")) {
		unstated_add(
			settings, point, "workload.volumetric", "on, so light parcels are billed by size, which scales all errors");
	}
	struct default_key noise;
	const struct items_app *items = items_of((const void *)scenario->workload.plugin);
	if (items != NULL && items_n_training(items, scenario->workload.settings) > 0 &&
		scenario_default_key(file, point, "workload.density_sd", &noise) == DEFAULT_NUMBER) {
		unstated_add(settings, point, "workload.density_sd",
			PHRASE("%s, so validators can almost measure the weight (unlike in `readings` with `target: weight`)",
				noise.value));
	}
}

/* It decides how long a round or an item waits for slow nodes, and whose gradients or reports it omits. */
static void add_quorum(const struct scenario_file *file, size_t point, struct point_settings *settings)
{
	const struct scenario *scenario = scenario_point(file, point);
	struct default_key key;
	if (!((const struct workload_common *)scenario->workload.settings)->has_grace ||
		scenario_default_key(file, point, "workload.quorum", &key) == DEFAULT_NONE) {
		return;
	}
	if (point_trains(scenario)) {
		unstated_add(settings, point, "workload.quorum", "auto, so a round waits for its slowest running node");
	} else if (point_has_stragglers(scenario)) {
		unstated_add(
			settings, point, "workload.quorum", "auto, so an item waits for late reports during a grace period");
	}
}

/* A reader takes a single server for the baseline of federated averaging, which needs no blob store. */
static void add_server(const struct scenario_file *file, size_t point, struct point_settings *settings)
{
	const struct scenario *scenario = scenario_point(file, point);
	if (point_trains(scenario) && plugin_declares(&scenario->protocol, "offers a single server") &&
		plugin_setting(&scenario->workload, "has its own bandwidth") != NULL &&
		scenario_leaves_auto(file, point, "workload.server")) {
		unstated_add(settings, point, "workload.server", "replicated");
		stored_remark_put(
			settings, point, "workload.server", "time and traffic include a blob store, unlike with FedAvg's `plain`");
	}
}

/* A reader takes the accuracy after these rounds for the final one. */
static void add_rounds(const struct scenario_file *file, size_t point, struct point_settings *settings)
{
	const struct scenario *scenario = scenario_point(file, point);
	struct default_key key;
	if (point_trains(scenario) && scenario->stop.is_default &&
		scenario_default_key(file, point, "workload.rounds", &key) == DEFAULT_NUMBER) {
		unstated_add(settings, point, "workload.rounds",
			PHRASE("%s, and the model was still improving, so more rounds may give a better one", key.value));
	}
}

static bool has_local_steps(const struct scenario *scenario)
{
	struct number_key steps;
	return scenario_number_key(scenario, "workload.local_steps", &steps) && steps.value > 1;
}

static bool has_worker_momentum(const struct scenario_file *file, size_t point)
{
	return point_trains(scenario_point(file, point)) &&
		!scenario_says(file, point, "workload.worker_momentum", "none", true);
}

/* A reader takes local steps for federated averaging, whose server has no momentum, and expects them to take time. */
static void add_local_work(const struct scenario_file *file, size_t point, struct point_settings *settings)
{
	const struct scenario *scenario = scenario_point(file, point);
	const bool has_steps = has_local_steps(scenario), has_momentum = has_worker_momentum(file, point);
	if ((has_steps || has_momentum) && scenario_leaves_auto(file, point, "workload.optimiser")) {
		unstated_add(settings, point, "workload.optimiser",
			has_momentum ? "sgd because worker_momentum is set, so models learn more slowly than by default"
						 : "momentum, whereas FedAvg uses sgd");
	}
	if (has_steps && scenario_leaves_auto(file, point, "workload.compute")) {
		unstated_add(settings, point, "workload.compute", "0 s, so local steps take no time");
	}
}

/* Under the inner-product attack, Krum reaches 66 % with the server's momentum, and 1 % without it. */
static void add_attacked_training(const struct scenario_file *file, size_t point, struct point_settings *settings)
{
	const struct scenario *scenario = scenario_point(file, point);
	if (!point_trains(scenario) || scenario_n_false_reporters(scenario) == 0) {
		return;
	}
	if (!point_has_unequal_shards(file, point) && scenario_leaves_auto(file, point, "workload.shards")) {
		unstated_add(
			settings, point, "workload.shards", "equal, and robust aggregators can do far worse on unequal data");
	}
	if (!has_worker_momentum(file, point) && !has_local_steps(scenario) &&
		scenario_leaves_auto(file, point, "workload.optimiser")) {
		unstated_add(settings, point, "workload.optimiser",
			"momentum, and an attack's harm can depend greatly on it, the rate and the minibatch");
	}
}

/* An aggregator with clean data of its own can resist a majority. */
static void add_trusted_rows(const struct scenario_file *file, size_t point, struct point_settings *settings)
{
	struct default_key key;
	if (plugin_declares(&scenario_point(file, point)->aggregator, "needs trusted data") &&
		scenario_default_key(file, point, "workload.trusted_rows", &key) == DEFAULT_NUMBER) {
		unstated_add(settings, point, "workload.trusted_rows",
			PHRASE("%s, which are clean samples that the aggregator trusts", key.value));
	}
}

/* The legend names these values beside the defaults of the other rules in a sweep. */
static void store_stated(struct point_settings *settings, const struct scenario_file *file, size_t point,
	const char *name, const struct plugin_value *part)
{
	const struct param *param = part->plugin == NULL || scenario_n_points(file) == 1 ? NULL : part->plugin->params;
	for (; param != NULL && param->name != NULL; param++) {
		const struct note_phrase path = note_phrase("%s.%s", name, param->name);
		struct number_key key;
		if ((param->flags & PARAM_IN_LEGEND) != 0 && param->kind != PARAM_DURATION &&
			!scenario_leaves_auto(file, point, path.text) &&
			scenario_number_key(scenario_point(file, point), path.text, &key)) {
			settings_put(settings, point, PHRASE("summary.stated.%s", path.text), PHRASE("%g", key.value));
		}
	}
}

static void add_rules(const struct scenario_file *file, size_t point, struct point_settings *settings)
{
	const struct scenario *scenario = scenario_point(file, point);
	if (applies_aggregator(scenario) && scenario_leaves_auto(file, point, "aggregator")) {
		const bool studies_scorer = scenario->attacks.n > 0 && !scenario_leaves_auto(file, point, "scorer");
		unstated_add(settings, point, "aggregator",
			PHRASE("%s%s", scenario->aggregator.plugin->name,
				studies_scorer && plugin_declares(&scenario->aggregator, "tolerates less than half of the reports")
					? ", which resists attackers even without a scorer"
					: ""));
	}
	const struct scorer *scorer = (const void *)scenario->scorer.plugin;
	if (applies_aggregator(scenario)) {
		unstated_add_flagged(file, point, "aggregator", &scenario->aggregator, settings);
	}
	if (scenario_has_low_faulty(scenario)) {
		stored_remark_put(settings, point, "aggregator.faulty",
			"some runs have more attackers than this, so a good result may not hold against a coordinated attack such as "
			"`adaptive`. With `faulty: attackers`, it is their true number if that is below half");
	}
	if (scorer != NULL && !scorer->accepts_all) {
		if (scenario_leaves_auto(file, point, "scorer")) {
			unstated_add(settings, point, "scorer", scenario->scorer.plugin->name);
		}
		unstated_add_flagged(file, point, "scorer", &scenario->scorer, settings);
		unstated_add_explained(file, point, "scorer", &scenario->scorer, NULL, settings);
	}
}

void unstated_decisions_store(const struct scenario_file *file, size_t point, struct point_settings *settings)
{
	const struct scenario *scenario = scenario_point(file, point);
	add_rules(file, point, settings);
	unstated_add_flagged(file, point, "workload", &scenario->workload, settings);
	unstated_add_flagged(file, point, "predictor", &scenario->predictor, settings);
	unstated_add_flagged(file, point, "membership", &scenario->membership, settings);
	add_max_error(file, point, settings);
	add_parcel_assumptions(file, point, settings);
	add_quorum(file, point, settings);
	add_server(file, point, settings);
	add_rounds(file, point, settings);
	add_local_work(file, point, settings);
	add_attacked_training(file, point, settings);
	add_trusted_rows(file, point, settings);
	settings_put(settings, point, "summary.tests_models", tests_models(file, point) ? "on" : "");
	store_stated(settings, file, point, "aggregator", &scenario->aggregator);
	store_stated(settings, file, point, "scorer", &scenario->scorer);
	store_stated(settings, file, point, "membership", &scenario->membership);
}
