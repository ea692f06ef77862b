/* The warnings of cautions.h: parts that mislead in training, robust rules that assume no liar, quorums that are cut,
 * and large runs. */
#include "cautions.h"
#include "point.h"
#include "protocols/questions.h"
#include "scenarios/run_length.h"
#include "workloads/membership.h"
#include "attacks/choose.h"

#include "attacks/attack.h"
#include "scenarios/plugin_types.h"
#include "scenarios/population.h"
#include "scenarios/parts.h"
#include "base/facts.h"
#include "engine/fault.h"
#include "protocols/protocol.h"
#include "workloads/app.h"
#include "workloads/honest_range.h"
#include "workloads/items.h"
#include "workloads/quorums.h"
#include "workloads/rules.h"
#include "workloads/training_outline.h"
#include "workloads/workload.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

/* An attack that multiplies gradients by a number in this range barely changes the accuracy. */
#define WEAK_FACTOR_MIN .5
#define WEAK_FACTOR_MAX 10

static bool has_attackers(const struct scenario *scenario, size_t i)
{
	return attack_number(scenario->attacks.values[i].settings, attack_n_candidates(scenario, i)) > 0;
}

/* The number by which the attack multiplies all numbers of a gradient; NaN: it does something else. */
static double gradient_factor(const struct plugin_value *value)
{
	static const double numbers[] = {1, -0x1p40, -0x1p-40, 0x1p-40, 0x1p40}; /* products with these are exact */
	const struct attack *attack = (const void *)value->plugin;
	const char *facts = value->plugin->facts; /* not those of the strategies of `choose` */
	struct fact fact;
	if (!fact_next(&facts, "lengthens gradients by default", &fact) || attack->rewrite == NULL || attack->uses_model) {
		return NAN;
	}
	struct random_stream stream = random_stream_make(0, RANDOM_ATTACK, 0);
	double factor = NAN;
	for (size_t i = 0; i < sizeof(numbers) / sizeof(numbers[0]); i++) {
		const struct attack_view view = {
			.honest = numbers[i], .value = numbers[i], .stream = &stream, .common = &stream};
		const double ratio = attack->rewrite(value->settings, &view) / numbers[i];
		if (i > 0 && ratio != factor) {
			return NAN;
		}
		factor = ratio;
	}
	return factor;
}

/* Does another attack falsify gradients or their data? A factor then amplifies this attack. */
static bool has_other_lie(const struct scenario *scenario, size_t i)
{
	for (size_t k = 0; k < scenario->attacks.n; k++) {
		if (k != i && attack_on_predictions((const void *)scenario->attacks.values[k].plugin) &&
			has_attackers(scenario, k)) {
			return true;
		}
	}
	return false;
}

static void warn_of_training(
	const struct scenario *scenario, const struct tree *root, caution_taker take, const void *context)
{
	for (struct scenario_part part = {0}; part_next(scenario, &part);) {
		const struct tree *tree = tree_get(root, part.kind->key);
		if (tree == NULL) {
			continue;
		}
		if (part.kind->is_list) {
			assert(part.index < tree->n);
			tree = tree->values[part.index];
		}
		const bool is_attack = part.kind->registry == &attack_registry;
		if (is_attack && !has_attackers(scenario, part.index)) {
			continue;
		}
		char subject[120], predicate[240];
		snprintf(subject, sizeof(subject), "%s: `%s`", part_key(&part).text, part.value.plugin->name);
		const double factor = is_attack && !has_other_lie(scenario, part.index) ? gradient_factor(&part.value) : NAN;
		if (factor >= WEAK_FACTOR_MIN && factor <= WEAK_FACTOR_MAX && factor != 1) { /* 1 is a baseline */
			snprintf(predicate, sizeof(predicate),
				"is weak in training, since multiplying gradients by %g only changes the learning rate; for a "
				"harmful attack, use `targeted` with `factor: -5`",
				factor);
			take(context, subject, tree->place, predicate);
		}
		if (plugin_declares(&part.value, "assumes a steady level")) {
			take(context, subject, tree->place,
				"also accuses honest nodes in training, because the distance between their gradients and the aggregate drifts over time; "
				"compare `false_alarms_per_1000` with a run without attackers");
		}
	}
}

static bool mixes_neighbours(const struct aggregator_common *common)
{
	int chain = common->before;
	while (chain != MIXING_NONE && mixing_first(chain) != MIXING_NNM) {
		chain = mixing_rest(chain);
	}
	return chain != MIXING_NONE;
}

/* Why the aggregator's f is 0. NULL: this is a baseline without attackers. */
static const char *why_no_faulty(const struct scenario *scenario)
{
	bool is_attacked = false;
	for (size_t i = 0; i < scenario->attacks.n; i++) {
		const struct attack *attack = (const void *)scenario->attacks.values[i].plugin;
		is_attacked |= attack_on_predictions(attack) && has_attackers(scenario, i);
	}
	if (!((const struct workload_common *)scenario->workload.settings)->auto_faulty) {
		return is_attacked ? "`aggregator.faulty` is 0" : NULL;
	}
	if (workload_population(&scenario->workload) > 0) {
		return "its f is 0 with so few clients in a round; raise `workload.cohort`";
	}
	if (scenario_n_kept(scenario) > 0) {
		return "its f is 0 with so few updates; raise `workload.committee.keep`";
	}
	if (aggregator_n_min(&scenario->aggregator, 1) > scenario->n_validators) {
		return "its f is 0 with so few validators; add validators, or choose another aggregator";
	}
	return "its f is 0 with fewer than four validators; set `aggregator.faulty: 1`, since the top-level `faulty` does "
		   "not apply to the aggregator";
}

/* Robust rules that are the mean, because they assume no liar. */
static void warn_of_no_faulty(
	const struct scenario *scenario, const struct tree *root, caution_taker take, const void *context)
{
	const struct tree *tree = tree_get(root, "aggregator");
	const struct aggregator *rule = (const void *)scenario->aggregator.plugin;
	const struct aggregator_common *common = scenario->aggregator.settings;
	if (tree == NULL || rule == NULL || !rule->uses_faulty || common->n_faulty > 0) {
		return;
	}
	const bool mixes = mixes_neighbours(common);
	const char *why = why_no_faulty(scenario);
	if (why != NULL && (mixes || plugin_declares(&scenario->aggregator, "removes nothing"))) {
		char subject[120], predicate[240];
		snprintf(subject, sizeof(subject), "aggregator: `%s`", mixes ? "nnm" : rule->plugin.name);
		snprintf(predicate, sizeof(predicate), "removes nothing and takes the mean, because %s", why);
		take(context, subject, tree->place, predicate);
	}
}

/* A stated quorum that a session has too few members for. `n` asks for all members, and so gets no warning. */
static void warn_of_small_sessions(
	const struct scenario *scenario, const struct tree *root, caution_taker take, const void *context)
{
	const struct training_outline training = training_outline(&scenario->workload);
	const struct node_groups *members = &training.members;
	const struct tree *tree = members->n == 0 ? NULL : tree_at(root, "workload.quorum");
	if (tree == NULL || strcmp(tree->text, "auto") == 0 || strcmp(tree->text, "n") == 0) {
		return;
	}
	const struct workload_common *common = scenario->workload.settings;
	for (size_t i = 0; i < members->n; i++) {
		const uint32_t quorum = quorum_of_session(common, 0, (uint32_t)members->groups[i].n);
		if (quorum < common->quorum) {
			char predicate[240];
			snprintf(predicate, sizeof(predicate),
				"is %lld, but session %zu waits for only %u gradients, one from each of its `plan.members`",
				(long long)common->quorum, i, quorum);
			take(context, "workload.quorum", tree->place, predicate);
			return;
		}
	}
}

/* Besides the application's own memory, attacks keep two copies of each gradient in double precision, and one in single precision.
 * In an exchange, each validator also has its own model, an optimiser's state, and the values of several rounds. */
static double estimate_memory(const struct scenario *scenario)
{
	const struct workload_common *common = scenario->workload.settings;
	const struct app *app = app_of(&scenario->workload);
	if (common->memory_bytes == 0 || app->numbers == NULL) {
		return common->memory_bytes;
	}
	const double saved_bytes = training_outline(&scenario->workload).work.saved_bytes;
	if (saved_bytes > 0 && scenario->attacks.n == 0 && scorer_of(&scenario->scorer)->accepts_all &&
		scenario->rewards.plugin == NULL && plugin_declares(&scenario->aggregator, "is a mean")) {
		return common->memory_bytes - saved_bytes;
	}
	const double for_attacks = scenario->attacks.n > 0 ? 20 : 0;
	const double for_exchange = plugin_declares(&scenario->protocol, "offers an exchange") ? 40 : 0;
	return common->memory_bytes + (for_attacks + for_exchange) * app->numbers(common) * scenario_n_reporters(scenario);
}

/* Runs that take much time or memory, and bundles that change the batching. */
static void warn_of_size(
	const struct scenario *scenario, const struct tree *root, caution_taker take, const void *context)
{
	const double memory_bytes = estimate_memory(scenario);
	const struct tree *tree = tree_get(root, "workload");
	const struct place place = (tree == NULL ? root : tree)->place;
	char predicate[240];
	if (bundle_note(scenario, predicate, sizeof(predicate))) {
		take(context, "workload.bundle:", place, predicate);
	}
	if (memory_bytes > 1e9) {
		snprintf(predicate, sizeof(predicate), "needs about %.1f GB of memory or more, with %u %s", memory_bytes / 1e9,
			scenario_n_reporters(scenario),
			workload_population(&scenario->workload) > 0 ? "clients in a round" : "validators");
		take(context, "workload: each run", place, predicate);
	}
}

static bool is_crash_for_good(const struct plugin_value *fault)
{
	const struct fault_common *window = fault->settings;
	return window->until_ns == SIM_NEVER && plugin_declares(fault, "crashes validators") &&
		plugin_declares(fault, "has a planned outage");
}

/* Writes the first key that can leave a validator behind, or let it return to an old round. False: there is none. */
static bool find_cause_of_lag(const struct scenario *scenario, char key[32])
{
	for (size_t i = 0; i < scenario->attacks.n; i++) {
		const struct attack *attack = (const void *)scenario->attacks.values[i].plugin;
		if ((attack_on_nodes(attack) || attack->alter != NULL) && has_attackers(scenario, i)) {
			snprintf(key, 32, "attacks.%zu", i);
			return true;
		}
	}
	for (size_t i = 0; i < scenario->faults.n; i++) {
		if (!is_crash_for_good(&scenario->faults.values[i])) {
			snprintf(key, 32, "faults.%zu", i);
			return true;
		}
	}
	snprintf(key, 32, "network.loss");
	return scenario->network.loss > 0;
}

#define NOTED_LAG_BYTES 1e8

/* A validator that lags behind may still train on each model that it has missed, so a training keeps these rounds. Without a
 * common log, each validator makes models of its own, and a round without an answer keeps a second copy of its gradients. */
static void warn_of_kept_rounds(
	const struct scenario *scenario, const struct tree *root, caution_taker take, const void *context)
{
	const struct training_outline training = training_outline(&scenario->workload);
	const struct training_work *work = &training.work;
	char key[32];
	if (!training.is_training || scenario->n_validators == 1 ||
		plugin_declares(&scenario->protocol, "offers an exchange") || !find_cause_of_lag(scenario, key)) {
		return;
	}
	double round_bytes = work->gradients_bytes + work->model_bytes;
	if (!protocol_of(&scenario->protocol)->ordered) {
		round_bytes = 2 * work->gradients_bytes + (double)scenario->n_validators * work->model_bytes;
	}
	const double kept_bytes = round_bytes * run_n_rounds(scenario);
	if (kept_bytes > NOTED_LAG_BYTES) {
		char predicate[320];
		snprintf(predicate, sizeof(predicate),
			"needs up to %.2f GB of memory, because each round keeps %.1f MB while a validator lags behind, "
			"which `%s` can cause. Use fewer `workload.rounds`, or set a limit with `stop.memory`",
			(estimate_memory(scenario) + work->data_bytes + kept_bytes) / 1e9, round_bytes / 1e6, key);
		take(context, "workload: each run", tree_get(root, "workload")->place, predicate);
	}
}

static void warn_of_few_clients(
	const struct scenario *scenario, const struct tree *root, caution_taker take, const void *context)
{
	for (size_t i = 0; i < scenario->attacks.n; i++) {
		const double fraction = ((const struct attack_common *)scenario->attacks.values[i].settings)->fraction;
		if (attack_is_by_clients(scenario, i) && fraction > 0 && !has_attackers(scenario, i)) {
			char subject[40], predicate[120];
			snprintf(subject, sizeof(subject), "attacks.%zu:", i);
			snprintf(predicate, sizeof(predicate), "no client attacks: %g of %u rounds to 0", fraction,
				attack_n_candidates(scenario, i));
			take(context, subject, tree_get(root, "attacks")->values[i]->place, predicate);
		}
	}
}

/* Keys of the network that a user may wrongly take to describe the clients of a training, or the transfers of its models. */
static void warn_of_network(
	const struct scenario *scenario, const struct tree *root, caution_taker take, const void *context)
{
	const struct tree *latency = tree_at(root, "network.latency"), *loss = tree_at(root, "network.loss");
	const struct tree *bandwidth = tree_at(root, "network.bandwidth");
	const bool has_clients = workload_population(&scenario->workload) > 0;
	const bool is_plain = plugin_declares(&scenario->workload, "needs a single server");
	if (latency != NULL && has_clients && is_plain) {
		take(context, "network.latency", latency->place,
			"does not delay sampled clients, which are not nodes of the simulated network: put their round trip into `workload.answers.time`");
	}
	if (loss != NULL && scenario->network.loss > 0 && has_clients && is_plain) {
		take(context, "network.loss", loss->place,
			"does not affect sampled clients, which are not nodes of the simulated network: set `workload.answers.dropout`");
	}
	const struct training_outline training = training_outline(&scenario->workload);
	const bool is_limited = bandwidth != NULL &&
		(bandwidth->kind != TREE_SCALAR || !is_one_of(bandwidth->text, "unlimited|off"));
	if (is_limited && !plugin_declares(&scenario->protocol, "offers an exchange") && training.is_training &&
		training.store_bandwidth_bps == 0) {
		take(context, "network.bandwidth", bandwidth->place,
			"does not apply to models and gradients, which are transferred through a separate server or store. To "
			"limit these transfers, set `workload.store.bandwidth`");
	}
}

bool scenario_has_low_faulty(const struct scenario *scenario)
{
	const struct aggregator_common *common = scenario->aggregator.settings;
	if (common == NULL || common->n_faulty == 0 ||
		!((const struct workload_common *)scenario->workload.settings)->auto_faulty) {
		return false;
	}
	if (scenario->membership.plugin != NULL && scenario->n_voters == 0) {
		return false; /* only the run shows how many attackers have a seat, and what f is then */
	}
	if (scenario->attacks.n == 1 && attack_is_honest(scenario->attacks.values[0].plugin)) {
		return false;
	}
	const bool is_script = scenario->aggregator.plugin->self != 0; /* which gets `faulty`, but may ignore it */
	return scenario_n_false_reporters(scenario) > common->n_faulty && scenario_n_kept(scenario) == 0 &&
		(mixes_neighbours(common) || (!is_script && range_rule_reads_faulty(&scenario->aggregator)));
}

/* A workload drops a stated arrival process if its data have times. */
static void warn_of_dropped_arrivals(
	const struct scenario *scenario, const struct tree *root, caution_taker take, const void *context)
{
	const struct tree *tree = tree_at(root, "workload.arrivals");
	const struct workload_common *common = scenario->workload.settings;
	const struct items_app *items = items_of((const void *)scenario->workload.plugin);
	if (tree != NULL && items != NULL && items->data != NULL && common->arrivals.plugin == NULL &&
		(tree->kind != TREE_SCALAR || !is_one_of(tree->text, "none|off"))) {
		take(context, "workload.arrivals", tree->place,
			"is ignored, since the data have their own times. To change the pace, set `workload.data.every` for a "
			"random walk, or `workload.speed` for a table");
	}
}

/* A fault that would heal looks permanent if the default `stop.time` comes first. */
static void warn_of_late_healing(
	const struct scenario *scenario, const struct tree *root, caution_taker take, const void *context)
{
	const struct tree *faults = tree_get(root, "faults");
	if (faults == NULL || tree_at(root, "stop.time") != NULL) {
		return;
	}
	for (size_t i = 0; i < scenario->faults.n; i++) {
		const struct fault_common *fault = scenario->faults.values[i].settings;
		if (fault->until_ns != SIM_NEVER && fault->until_ns >= scenario->stop.time_ns) {
			char subject[40], predicate[200];
			snprintf(subject, sizeof(subject), "faults.%zu", i);
			snprintf(predicate, sizeof(predicate),
				"heals at %g s, but the default `stop.time` ends the run by %g s: set a later one to see the recovery",
				sim_time_to_s(fault->until_ns), sim_time_to_s(scenario->stop.time_ns));
			take(context, subject, faults->place, predicate);
		}
	}
}

static void warn_of_honest_identities(
	const struct scenario *scenario, const struct tree *root, caution_taker take, const void *context)
{
	const struct tree *attacks = tree_get(root, "attacks");
	if (attacks == NULL || scenario->attacks.n != 1) {
		return;
	}
	const struct attack *attack = (const void *)scenario->attacks.values[0].plugin;
	if (attack->echo != NULL && attack->rewrite == NULL && attack->needs == NULL) {
		take(context, "attacks.0", attacks->place,
			"only repeats an honest prediction under its fake identities. To falsify it, put an attack such as `targeted` "
			"before this one, and give this one `nodes: same`");
	}
}

static void warn_of_flat_gradient(
	const struct scenario *scenario, const struct tree *root, caution_taker take, const void *context)
{
	for (size_t i = 0; i < scenario->attacks.n && plugin_declares(&scenario->predictor, "is a step function"); i++) {
		if (has_attackers(scenario, i) && plugin_declares(&scenario->attacks.values[i], "follows the gradient")) {
			take(context, "attacks:", tree_get(root, "attacks")->place,
				"`gradient` and `pgd` cannot measure the robustness of trees, whose gradient is nearly always zero: a stronger attack may change more predictions");
			return;
		}
	}
}

/* Models are trained at time 0, on data with the drift of that time. */
static void warn_of_learned_drift(
	const struct scenario *scenario, const struct tree *root, caution_taker take, const void *context)
{
	const struct tree *tree = tree_at(root, "predictor.drift");
	const struct predictor_common *common = scenario->predictor.settings;
	if (tree == NULL || common == NULL) {
		return;
	}
	const bool is_stated = tree_at(root, "predictor.drift.from") != NULL;
	if (is_stated && plugin_declares(&scenario->workload, "replaces models by a formula")) {
		return; /* the formula learns nothing, so the drift has an effect */
	}
	const struct drift_settings *settings = common->drift.settings;
	const struct drift *drift = (const void *)common->drift.plugin;
	if (drift != NULL && drift->shift != NULL && settings->from_ns == 0 && drift->shift(settings, 0) != 0) {
		take(context, "predictor.drift.from", tree->place,
			"is 0 s, so the training data are shifted too, and the drift has no effect on the models' accuracy. To "
			"shift only the items of the run, set `from: 1 us`");
	}
}

/* A drift of all features also moves the formula's inputs, and no training corrects a formula. */
static void warn_of_drifting_formula(
	const struct scenario *scenario, const struct tree *root, caution_taker take, const void *context)
{
	const struct tree *drift = tree_at(root, "predictor.drift");
	const struct predictor_common *common = scenario->predictor.settings;
	if (drift == NULL || common == NULL || common->drift.plugin == NULL) {
		return;
	}
	const bool retrains = (common->retrain_ns > 0 && common->retrain_ns != SIM_NEVER) || common->retrain_at.n > 0;
	const bool has_default_formula = plugin_declares(&scenario->workload, "replaces models by a formula") &&
		tree_at(root, "workload.volumetric") == NULL;
	if (retrains && has_default_formula && tree_at(root, "predictor.drift.feature") == NULL) {
		take(context, "predictor.drift", drift->place,
			"also shifts the inputs of the volumetric formula, which replaces the model for light parcels. The formula never "
			"learns, so retraining will seem nearly useless. Set `workload.volumetric: off` to measure its effect");
	}
}

/* The length of the shortest list that the scenario plainly asks for. INT64_MAX: it asks for none. */
static int64_t fewest_members_wanted(const struct scenario *scenario)
{
	const struct membership_rule *rule = (const void *)scenario->membership.plugin;
	if (rule->size != NULL) {
		return rule->size(scenario->membership.settings);
	}
	if (membership_follows_stakes(scenario->membership.settings)) {
		return INT64_MAX; /* these keys keep `minimum` members by themselves */
	}
	if (rule->plugin.from_file != NULL) {
		return scenario->n_validators - 1; /* a script may replace each member that it removes */
	}
	if (rule->review != NULL && plugin_declares(&scenario->membership, "judges only reports")) {
		return membership_first_size(&scenario->membership, scenario_n_voters(scenario)) - 1;
	}
	int64_t fewest = INT64_MAX;
	for (size_t i = 0; i < scenario->faults.n; i++) {
		const struct fault_step *step = scenario->faults.values[i].settings;
		if (fault_changes_members(&scenario->faults.values[i]) && (int64_t)step->members.n < fewest) {
			fewest = (int64_t)step->members.n;
		}
	}
	return fewest;
}

static void warn_of_high_minimum(
	const struct scenario *scenario, const struct tree *root, caution_taker take, const void *context)
{
	const struct membership_common *common = scenario->membership.settings;
	const struct tree *tree = tree_get(root, "membership");
	if (tree == NULL || scenario->membership.plugin == NULL) {
		return;
	}
	if (common->minimum > scenario->n_validators) {
		take(context, "membership.minimum", tree->place,
			"exceeds the number of validators, so the members never change. Lower it");
	} else if (tree_at(root, "membership.minimum") == NULL && common->minimum > fewest_members_wanted(scenario)) {
		take(context, "membership.minimum", tree->place,
			PHRASE("is %d by default, so any change that would leave fewer members is cancelled. Lower it to allow "
				   "such changes",
				(int)common->minimum));
	}
}

void cautions_find(const struct scenario *scenario, const struct tree *root, caution_taker take, const void *context)
{
	rule_costs_caution(scenario, root, take, context);
	if (part_has(&workload_registry, &scenario->workload, "offers gradients")) {
		warn_of_training(scenario, root, take, context);
		slow_training_caution(scenario, root, take, context);
		warn_of_network(scenario, root, take, context);
		committee_caution(scenario, root, take, context);
	}
	fewer_faults_caution(scenario, root, take, context);
	warn_of_no_faulty(scenario, root, take, context);
	warn_of_dropped_arrivals(scenario, root, take, context);
	warn_of_late_healing(scenario, root, take, context);
	warn_of_high_minimum(scenario, root, take, context);
	voters_caution(scenario, root, take, context);
	warn_of_honest_identities(scenario, root, take, context);
	warn_of_flat_gradient(scenario, root, take, context);
	warn_of_learned_drift(scenario, root, take, context);
	warn_of_drifting_formula(scenario, root, take, context);
	warn_of_small_sessions(scenario, root, take, context);
	exchange_caution(scenario, root, take, context);
	warn_of_kept_rounds(scenario, root, take, context); /* its sentence replaces the next one's about memory */
	warn_of_size(scenario, root, take, context);
	warn_of_few_clients(scenario, root, take, context);
}

static bool any_chooses(const struct plugin_list *attacks)
{
	bool any = false;
	for (size_t i = 0; i < attacks->n; i++) {
		any = any || ((const struct attack *)(const void *)attacks->values[i].plugin)->chooses;
	}
	return any;
}

bool table_find_need(const struct scenario *scenario, const char *table, struct table_need *need)
{
	const struct protocol *protocol = (const void *)scenario->protocol.plugin;
	const struct scorer *scorer = (const void *)scenario->scorer.plugin;
	const struct table_need needs[] = {
		{"miners", protocol->count_blocks != NULL, note_phrase(", because `%s` has no miners", protocol->plugin.name)},
		{"logs", protocol_converges(&scenario->protocol),
			note_phrase(", because `%s` stamps no transactions", protocol->plugin.name)},
		{"strategies", any_chooses(&scenario->attacks), {" without the attack `choose`"}},
		{"membership", scenario->membership.plugin != NULL, {" without the key `membership`"}},
		{"trust", scorer != NULL && !scorer->accepts_all, {" without a `scorer`"}},
	};
	for (size_t i = 0; i < sizeof(needs) / sizeof(needs[0]); i++) {
		if (strcmp(needs[i].table, table) == 0) {
			*need = needs[i];
			return scenario_own_table(scenario, table) == NULL;
		}
	}
	return false;
}
