/* Checks the settings of one part that refer to another part, such as a feature of the workload. needs.c checks the facts. */
#include "needs.h"
#include "point.h"

#include "attacks/choose.h"
#include "attacks/dissensus.h"
#include "base/list_search.h"
#include "base/sums.h"
#include "engine/latency_regions.h"
#include "protocols/questions.h"
#include "scenarios/plugin_types.h"
#include "scenarios/population.h"
#include "workloads/items.h"
#include "workloads/prediction.h"
#include "workloads/quorums.h"
#include "workloads/rewards.h"
#include "workloads/rules.h"
#include "workloads/rule_context.h"
#include "workloads/training_outline.h"
#include "workloads/workload.h"

#include <stdio.h>
#include <string.h>

/* Lets an attack check and complete its settings, which `map` has written. */
static bool fits_workload(const struct plugin_value *value, const struct tree *map, const struct scenario *scenario,
	const char **name, char error[256])
{
	const struct attack *attack = (const void *)value->plugin;
	if (!attack->fits || !scenario->workload.settings) {
		return true;
	}
	struct arena scratch = {0};
	size_t n = map && map->kind == TREE_MAP ? map->n : 0;
	const char **keys = arena_array(&scratch, const char *, n + 1);
	for (size_t i = 0; i < n; i++) {
		keys[i] = map->keys[i]->text;
	}
	bool fits = attack->fits(value->settings, &(struct attack_entry){&scenario->workload, {n, keys}}, name, error);
	arena_finish(&scratch);
	return fits;
}

static bool has_no_round(const struct plugin_value *attack, const struct scenario *scenario)
{
	const struct attack_common *common = attack->settings;
	bool has_rounds = false;
	for (const struct param *param = attack->plugin->params; param != NULL && param->name != NULL; param++) {
		has_rounds |= param->offset == offsetof(struct attack_common, until_round);
	}
	return has_rounds && common->from_round >= common->until_round &&
		part_has(&workload_registry, &scenario->workload, "offers gradients");
}

/* Pauses count a training's rounds, or the items or jobs whose reports the attack changes. `dissensus` changes no report. */
static bool can_pause(const struct plugin_value *value, const struct scenario *scenario)
{
	const struct attack *attack = (const void *)value->plugin;
	if (attack->alter != NULL || attack_on_nodes(attack)) {
		return false;
	}
	if (part_has(&workload_registry, &scenario->workload, "offers gradients")) {
		return true;
	}
	const bool changes_reports = attack->rewrite != NULL || attack->craft != NULL || attack->withholds != NULL;
	return changes_reports && attack->stamp == NULL && dissensus_strength(value) == NULL;
}

/* The attack's needs must be met. */
static bool suits_workload(const struct plugin_value *value, const struct tree *map, const struct scenario *scenario,
	const char **name, char error[256])
{
	const struct app *workload = (const void *)scenario->workload.plugin;
	const struct attack *attack = (const void *)value->plugin;
	if (attack->misconduct && !part_fits_workload(&attack_registry, value, &scenario->workload)) {
		const char *names[PLUGINS_MAX];
		size_t n = 0;
		for (const struct plugin *const *other = workload_registry.plugins; *other; other++) {
			names[n] = (*other)->name;
			n += part_fits_workload(&attack_registry, value, &(struct plugin_value){*other, NULL});
		}
		char fitting[100];
		names_join(fitting, sizeof(fitting), names, n, " or ");
		snprintf(error, 256, "attack `%s` exploits rules that the workload `%s` does not have%s%s", attack->plugin.name,
			workload->plugin.name, n > 0 ? ": use the workload " : "", fitting);
		return false;
	}
	if (has_no_round(value, scenario)) {
		*name = "until_round";
		snprintf(error, 256, "`until_round` must be above `from_round`, since the attack ends before that round");
		return false;
	}
	const struct attack_common *common = value->settings;
	if (attack_probability(common) < 1 && !can_pause(value, scenario)) {
		*name = "probability";
		snprintf(error, 256,
			"`probability` is drawn for each item whose report an attack changes, but `%.60s` acts in another way here: "
			"remove this key",
			attack->plugin.name);
		return false;
	}
	if (attack_pause_length(common) > 0 && !can_pause(value, scenario)) {
		*name = common->off_for > 0 ? "off_for" : "on_for";
		snprintf(error, 256,
			"`%s` counts the items whose reports an attack changes, but `%.60s` acts in another way here: use `from` and "
			"`until`",
			*name, attack->plugin.name);
		return false;
	}
	return (!attack->suits || attack->suits(value->settings, workload, name, error)) &&
		fits_workload(value, map, scenario, name, error);
}

/* Checks the strategies of attack number `a`. Validators learn from one reward session after another. */
static bool can_choose(
	const struct scenario *scenario, size_t a, const struct tree *map, const char **name, char error[256])
{
	const struct attack_choose *choose = scenario->attacks.values[a].settings;
	const struct treasury_settings *rewards = scenario->rewards.settings;
	const struct tree *entries = tree_get(map, "among");
	for (size_t i = 0; i < choose->among.n; i++) {
		if (!suits_workload(&choose->among.values[i], entries ? entries->values[i] : NULL, scenario, name, error)) {
			*name = "among";
			return false;
		}
	}
	*name = NULL;
	for (size_t i = 0; i < a; i++) {
		if (attack_strategies(&scenario->attacks.values[i])) {
			snprintf(error, 256, "only one attack may choose: list all its attackers and strategies in one entry");
			return false;
		}
	}
	if (attack_workers_choose(choose)) {
		return true;
	}
	if (rewards && rewards->plan.begins.n + rewards->plan.epochs.n + rewards->plan.pools.n > 0) {
		snprintf(error, 256, "validators that choose compare equal reward sessions: remove `rewards.plan`");
		return false;
	}
	snprintf(error, 256,
		"validators that choose learn from their pay, and need more reward sessions than strategies: write rewards: "
		"{kind: proportional, sessions: 50, epochs: 1}%s",
		((const struct app *)(const void *)scenario->workload.plugin)->misconducts
			? ". Workers choose with among: [honest, lazy]"
			: "");
	return rewards && (size_t)rewards->sessions > choose->among.n;
}

/* Checks attacks whose settings refer to parts of the workload. */
static bool check_suiting_attacks(struct reader *reader, const struct tree *root, const struct scenario *scenario)
{
	const struct app *workload = (const void *)scenario->workload.plugin;
	bool good = true;
	for (size_t i = 0; i < scenario->attacks.n; i++) {
		const struct plugin_value *value = &scenario->attacks.values[i];
		const struct attack *attack = (const void *)value->plugin;
		const struct tree *map = tree_get(root, "attacks")->values[i];
		const char *name = NULL;
		char error[256];
		if (!attack || !value->settings || !workload ||
			(workload->has_clients && !attack->misconduct && !attack->defers) ||
			(suits_workload(value, map, scenario, &name, error) &&
				(!attack->chooses || can_choose(scenario, i, map, &name, error)))) {
			continue;
		}
		good = refuse_entry(reader, root, "attacks", i, name, "%s", error);
	}
	return good;
}

/* Is there a training in the window? Models are trained at 0 s and then as one of two keys of the predictor sets. */
static bool trains_within(const struct predictor_common *predictor, sim_time from, sim_time until)
{
	sim_time every = predictor->retrain_ns;
	bool within = from == 0;
	if (every > 0 && every < SIM_NEVER) {
		within |= until - from >= every || (until - 1) / every > (from - 1) / every;
	}
	for (size_t i = 0; i < predictor->retrain_at.n; i++) {
		within |= predictor->retrain_at.times[i] >= from && predictor->retrain_at.times[i] < until;
	}
	return within;
}

/* Checks that attacks on training data are active during a training, since they would otherwise have no
 * effect. Attacks that also add items to the run are exempt. */
static bool check_training_attacks(struct reader *reader, const struct tree *root, const struct scenario *scenario)
{
	bool good = true;
	for (size_t i = 0; i < scenario->attacks.n; i++) {
		const struct plugin_value *value = &scenario->attacks.values[i];
		const struct attack *attack = (const void *)value->plugin;
		const struct attack_common *common = value->settings;
		if (!attack || !common || !attack->poison || attack->stamp || !scenario->predictor.settings ||
			trains_within(scenario->predictor.settings, common->from_ns, common->until_ns)) {
			continue;
		}
		good = refuse_entry(reader, root, "attacks", i, "from",
			"the attack has no effect: no model is trained between its `from` and `until`");
		diagnostics_note(reader->diagnostics,
			"models are trained at 0 s, and later only with `retrain`: write from: 0 s, or predictor: {..., retrain: 10 s}");
	}
	return good;
}

/* Checks that a drifting feature belongs to the workload. */
static bool check_drift(struct reader *reader, const struct tree *root, const struct scenario *scenario)
{
	const struct app *workload = (const void *)scenario->workload.plugin;
	const struct predictor_common *common = scenario->predictor.settings;
	const struct items_app *items = items_of(workload);
	if (!items || !common || !common->drift.plugin) {
		return true;
	}
	const char *feature = ((const struct drift_settings *)common->drift.settings)->feature;
	if (!feature || texts_have(items->feature_names, items->n_features, feature)) {
		return true;
	}
	if (items->n_features == 0) {
		return refuse_at(reader, root, "predictor.drift.feature", "predictor.drift.feature: %s has no features here",
			workload->plugin.name);
	}
	return refuse_at(reader, root, "predictor.drift.feature",
		"predictor.drift.feature: %s has no feature `%.60s`; its first feature is `%s`", workload->plugin.name, feature,
		items->feature_names[0]);
}

static bool check_stakes(struct reader *reader, const struct tree *root, const struct scenario *scenario)
{
	const struct number_list *stakes = &scenario->stakes;
	const double total = sum_of_values(stakes->numbers, stakes->n);
	if (stakes->n > 0 && reader->n_validators > 0 && stakes->n != reader->n_validators) {
		return refuse_at(
			reader, root, "stakes", "stakes: has %zu values for %u validators", stakes->n, reader->n_validators);
	}
	return stakes->n == 0 || total > 0 || refuse_at(reader, root, "stakes", "stakes: at least one must be above 0");
}

/* Checks that audits have true values to reveal to the monitor, and to the rules that have a context. */
static bool check_audits(struct reader *reader, const struct tree *root, const struct scenario *scenario)
{
	const struct reward_strategy *rewards = (const void *)scenario->rewards.plugin;
	const bool hears_audits = scenario->monitoring.monitor.plugin != NULL || scorer_uses_context(&scenario->scorer) ||
		aggregator_uses_context(&scenario->aggregator) || (rewards && rewards->credit);
	if (!hears_audits || scenario->monitoring.audit_share == 0 || !scenario->workload.plugin ||
		part_has(&workload_registry, &scenario->workload, "offers true values")) {
		return true;
	}
	return refuse_at(reader, root, "audit.share", "audit.share: `%s` has no true values that audits could reveal",
		scenario->workload.plugin->name);
}

/* Checks that the predictor has enough rows of a table at each validator. */
static bool check_learning(struct reader *reader, const struct tree *root, const struct scenario *scenario)
{
	const struct items_app *items = items_of((const void *)scenario->workload.plugin);
	const struct predictor *predictor = (const void *)scenario->predictor.plugin;
	if (!items || !predictor || !scenario->predictor.settings || !scenario->workload.settings) {
		return true;
	}
	bool classes = items_n_classes(items) > 0;
	const struct training training = {.workload = items,
		.workload_settings = scenario->workload.settings,
		.predictor = &scenario->predictor,
		.n_validators = reader->n_validators};
	const bool is_exact = !classes && plugin_declares(&scenario->predictor, "fits without a penalty");
	const size_t needed = is_exact ? items->n_features + 1 : 2;
	const size_t n_rows = items->n_training ? items_n_training(items, training.workload_settings) : 0;
	if (!items->data && n_rows > 0 && n_rows <= items->n_features) {
		diagnostics_warning(reader->diagnostics, tree_get(root, "workload")->place,
			"workload.data: %zu training row%s too few for a model of %u features: add rows, or raise workload.training",
			n_rows, n_rows == 1 ? " is" : "s are", items->n_features);
	}
	if (!items->data || samples_least(&training) >= needed) {
		return true;
	}
	refuse_at(reader, root, "workload.data",
		"workload.data has too few rows to train: of %zu training rows, some of the %u validators get %zu, but `%s` needs %zu",
		items_n_training(items, training.workload_settings), reader->n_validators, samples_least(&training),
		predictor->plugin.name, needed);
	diagnostics_note(reader->diagnostics, "%sraise workload.training, or lower validators",
		samples_least(&training) >= 2 ? "use `ridge` in place of `linear`, " : "");
	return false;
}

/* The workload's key `sessions`, which modules may have too (workloads/app.h); NULL: it has none. */
static const int64_t *n_sessions_of(const struct plugin_value *workload)
{
	const struct param *param = param_find(workload->plugin->params, "sessions");
	return param && param->kind == PARAM_INT ? (const void *)((const char *)workload->settings + param->offset) : NULL;
}

/* Checks that the trainings exist for which reward sessions pay. A session without members gets those of its training. */
static bool check_paid_trainings(struct reader *reader, const struct tree *root, const struct scenario *scenario)
{
	struct treasury_settings *rewards = scenario->rewards.plugin ? scenario->rewards.settings : NULL;
	if (!rewards || rewards->plan.trainings.n == 0 || !scenario->workload.plugin || !scenario->workload.settings) {
		return true;
	}
	const struct number_list *trainings = &rewards->plan.trainings;
	const int64_t *n = n_sessions_of(&scenario->workload);
	const struct node_groups members = training_outline(&scenario->workload).members;
	if (!n) {
		return refuse_at(reader, root, "rewards.plan.trainings",
			"rewards.plan.trainings needs a workload with sessions, such as `fltrain`, but `%s` has none",
			scenario->workload.plugin->name);
	}
	struct node_list *groups = arena_array(reader->scratch, struct node_list, trainings->n);
	bool inherits = rewards->plan.members.n == 0 && members.n == (size_t)*n;
	for (size_t i = 0; i < trainings->n; i++) {
		double training = trainings->numbers[i];
		if (training >= (double)*n || training != (double)(int64_t)training) {
			return refuse_value_at(reader, root, "rewards.plan.trainings",
				"rewards.plan.trainings must have whole numbers below `workload.sessions` (%lld), got %g",
				(long long)*n, training);
		}
		if (inherits) {
			memcpy(&groups[i], &members.groups[(size_t)training], sizeof(*groups));
		}
	}
	if (inherits) {
		rewards->plan.members = (struct node_groups){
			trainings->n, intern(&reader->interned, groups, trainings->n * sizeof(*groups))};
	}
	return true;
}

bool quorum_follows_members(const struct scenario *scenario)
{
	const struct training_outline training = training_outline(&scenario->workload);
	const struct workload_common *workload = scenario->workload.settings;
	return training.quorum_share > 0 || training.population > 0 || (training.members.n > 0 && workload->auto_quorum);
}

/* Checks that the rounds of each session gather as many gradients as the aggregator needs. */
static bool check_session_quorums(struct reader *reader, const struct tree *root, const struct scenario *scenario)
{
	const struct aggregator *aggregator = aggregator_of(&scenario->aggregator);
	const struct aggregator_common *rule = scenario->aggregator.settings;
	const struct workload_common *workload = scenario->workload.settings;
	if (!aggregator || !aggregator->uses_faulty || !rule || rule->n_faulty < 0 || !scenario->workload.plugin ||
		!workload) {
		return true;
	}
	const struct training_outline training = training_outline(&scenario->workload);
	for (size_t i = 0; i < training.members.n; i++) {
		uint32_t n = (uint32_t)training.members.groups[i].n;
		uint32_t needed = aggregator_n_needed(&scenario->aggregator, (uint32_t)rule->n_faulty, workload->auto_faulty);
		uint32_t quorum = workload->auto_quorum ? n : quorum_of_session(workload, training.quorum_share, n);
		/* Too small a `workload.quorum` has been reported already. */
		if (n > 0 && quorum < needed && (workload->auto_quorum ? scenario->n_validators : workload->quorum) >= needed) {
			refuse_at(reader, root, "workload.plan.members",
				"aggregator %s with faulty: %lld needs at least %u gradients, but session %zu waits for only %u of its %u "
				"members",
				aggregator->plugin.name, (long long)rule->n_faulty, needed, i, quorum, n);
			diagnostics_note(reader->diagnostics,
				"lower aggregator.faulty, whose default counts all validators, or give the session more members");
			return false;
		}
	}
	return true;
}

/* Checks that the network has the regions of the workload. */
static bool check_regions(struct reader *reader, const struct tree *root, const struct scenario *scenario)
{
	const struct plugin_value *latency = &scenario->network.latency;
	if (!scenario->workload.plugin || !scenario->workload.settings || !latency->plugin || !latency->settings) {
		return true;
	}
	const struct name_list *regions = plugin_setting(&scenario->workload, "has regions");
	if (!regions || regions->n == 0) {
		return true;
	}
	const struct latency_regions *network = latency_regions_of(latency);
	if (network == nullptr) {
		return refuse_at(reader, root, "workload.regions",
			"workload.regions needs a latency of kind `regions`, but network.latency is `%s`", latency->plugin->name);
	}
	const struct name_list *places = &network->place;
	for (size_t i = 0; i < regions->n && places->n > 0; i++) {
		if (!texts_have(places->names, places->n, regions->names[i])) {
			return refuse_at(reader, root, "workload.regions",
				"workload.regions: `%.60s` is not listed in network.latency.place", regions->names[i]);
		}
	}
	return true;
}

/* The key of a part that a converging protocol cannot have, and the reason; NULL: there is none. */
static const char *find_unfit_key(const struct scenario *scenario, const char **why)
{
	const struct app *app = (const void *)scenario->workload.plugin;
	const struct workload_common *common = scenario->workload.settings;
	if (scenario->mempool.plugin != NULL) {
		*why = "sends each transaction by itself, and orders no digests: remove `mempool`";
		return "mempool";
	}
	if (app == NULL || common == NULL) {
		return NULL;
	}
	if (common->endorsers.n > 0) {
		*why = "lets each validator answer reads from its own state anyway: remove `endorsers`";
		return "workload.endorsers";
	}
	if (items_of(app) != NULL && items_verify_results(items_of(app), common)) {
		*why = "may change the verdict on a result after the workers have acted on it: use a protocol with consensus";
		return "workload";
	}
	*why = "changes decisions later, and the rounds of a training cannot follow this: use `exchange` or `none`";
	return app->numbers != NULL ? "workload" : NULL;
}

/* Checks the parts beside a protocol that only promises convergence. */
static bool check_convergence(struct reader *reader, const struct tree *root, const struct scenario *scenario)
{
	const char *name = scenario->protocol.plugin->name, *why, *key = find_unfit_key(scenario, &why);
	bool good = key == NULL || refuse_at(reader, root, key, "%s: `%s` %s", key, name, why);
	for (size_t i = 0; i < scenario->attacks.n; i++) {
		const struct attack *attack = (const void *)scenario->attacks.values[i].plugin;
		if (attack_on_nodes(attack)) {
			good = refuse_entry(reader, root, "attacks", i, NULL,
				"attack `%s` violates the protocol, but `%s` trusts all validators to follow it: use a fault, or an attack "
				"on predictions",
				attack->plugin.name, name);
		}
	}
	for (size_t i = 0; i < scenario->faults.n; i++) {
		const struct plugin_value *fault = &scenario->faults.values[i];
		if (fault->settings != NULL && plugin_declares(fault, "makes senders attackers")) {
			good = refuse_entry(reader, root, "faults", i, NULL,
				"this fault forges messages, but `%s` trusts all validators to follow the protocol: drop or delay them",
				name);
		}
	}
	return good;
}

/* Ends a list before its first refused entry, so that the checks between parts meet only known plugins. */
static void end_before_refused(struct plugin_list *list)
{
	size_t n = 0;
	while (n < list->n && list->values[n].plugin) {
		n++;
	}
	list->n = n;
}

bool check_compatibility(
	struct reader *reader, const struct tree *root, const struct scenario *scenario, bool protocol, bool attacks)
{
	struct scenario known = *scenario;
	end_before_refused(&known.attacks);
	end_before_refused(&known.faults);
	scenario = &known;
	bool good = !protocol_converges(&scenario->protocol) || check_convergence(reader, root, scenario);
	good = good && check_needs(reader, root, scenario, protocol, attacks);
	if (good) { /* these checks rely on the needs */
		good = !attacks ||
			(check_suiting_attacks(reader, root, scenario) && check_training_attacks(reader, root, scenario));
		good &= check_learning(reader, root, scenario);
		good &= !attacks || !protocol || !scenario->workload.settings || check_heard_by(reader, root, scenario);
	}
	good &= check_drift(reader, root, scenario);
	good &= check_stakes(reader, root, scenario);
	good &= check_audits(reader, root, scenario);
	good &= check_paid_trainings(reader, root, scenario);
	good &= check_session_quorums(reader, root, scenario);
	good &= check_regions(reader, root, scenario);
	return good;
}
