/* Refusals and warnings for protocols under which validators only exchange values (sim/exchange.h). needs.c checks the plugins
 * by their facts, and this file the other keys. */
#include "cautions.h"
#include "point.h"

#include "attacks/attack.h"
#include "base/facts.h"
#include "engine/topology.h"
#include "protocols/protocol.h"
#include "sim/exchange.h"
#include "workloads/app.h"
#include "workloads/items.h"
#include "workloads/rules.h"
#include "workloads/workload.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

/* NULL: the protocol is no exchange. */
static const struct exchange_settings *exchange_of(const struct scenario *scenario)
{
	return plugin_declares(&scenario->protocol, "offers an exchange") ? scenario->protocol.settings : NULL;
}

bool mixes_models(const struct scenario *scenario)
{
	const struct app *app = (const void *)scenario->workload.plugin;
	return app != NULL && app->numbers != NULL && exchange_of(scenario) != NULL;
}

bool faulty_follows_peers(const struct scenario *scenario)
{
	const struct exchange_settings *settings = exchange_of(scenario);
	const struct workload_common *common = scenario->workload.settings;
	return settings != NULL && !settings->is_dolev && common->auto_faulty;
}

/* The first key that the exchange cannot obey; NULL: there is none. */
static const char *unfit_key(const struct scenario *scenario)
{
	const struct workload_common *common = scenario->workload.settings;
	if (scenario->mempool.plugin != NULL) {
		return "mempool";
	}
	if (scenario->monitoring.audit_share > 0) {
		return "audit.share";
	}
	if (rule_cost_key(scenario) != NULL) {
		return rule_cost_key(scenario);
	}
	if (common->validation != VALIDATION_OFF) {
		return "workload.validation";
	}
	if (common->reports == REPORTS_SEALED) {
		return "workload.reports";
	}
	return common->identities == IDENTITIES_OPEN ? "workload.identities" : NULL;
}

/* What the topology prescribes beyond links in both directions. */
struct graph_traits {
	bool has_weights, is_directed, changes_mean;
};

static struct graph_traits graph_traits_of(const struct scenario *scenario)
{
	const struct topology *topology = (const void *)scenario->network.topology.plugin;
	const uint32_t n = (uint32_t)scenario->n_validators;
	if (topology->arcs == NULL) {
		return (struct graph_traits){0};
	}
	if (topology->varies) {
		const bool is_directed = plugin_declares(&scenario->network.topology, "has one-way links");
		return (struct graph_traits){.is_directed = is_directed, .changes_mean = is_directed};
	}
	struct arena scratch = {0};
	const struct arcs arcs = topology->arcs(scenario->network.topology.settings, &scratch, 0, 0, n);
	struct graph_traits traits = {arcs.own_weights != NULL, arcs.is_directed};
	double *n_senders = arena_array(&scratch, double, n), *given = arena_array(&scratch, double, n);
	for (size_t i = 0; i < arcs.n; i++) {
		n_senders[arcs.all[i].to]++;
	}
	for (size_t i = 0; i < arcs.n; i++) {
		given[arcs.all[i].from] += traits.has_weights ? arcs.all[i].weight : 1 / (1 + n_senders[arcs.all[i].to]);
	}
	for (uint32_t i = 0; i < n; i++) {
		traits.changes_mean |=
			fabs(given[i] + (traits.has_weights ? arcs.own_weights[i] : 1 / (1 + n_senders[i])) - 1) > 1e-6;
	}
	arena_finish(&scratch);
	return traits;
}

bool check_exchange_graph(struct reader *reader, const struct tree *root, const struct scenario *scenario)
{
	const struct plugin_value *topology = &scenario->network.topology;
	const struct protocol *protocol = (const void *)scenario->protocol.plugin;
	if (protocol == NULL || scenario->protocol.settings == NULL || !plugin_declares(topology, "needs an exchange")) {
		return true;
	}
	if (exchange_of(scenario) == NULL || !protocol->relays) {
		return refuse_at(reader, root, "network.topology",
			"network.topology: only `protocol: exchange` uses a matrix, or links that are directed, weighted or new in each round, "
			"but the protocol is `%s`",
			protocol->plugin.name);
	}
	for (size_t i = 0; i < scenario->faults.n && !((const struct topology *)(const void *)topology->plugin)->varies;
		 i++) {
		const struct plugin_value *fault = &scenario->faults.values[i];
		const struct graph_traits traits = plugin_declares(fault, "replaces links") ? graph_traits_of(scenario)
																					: (struct graph_traits){0};
		if (traits.has_weights || traits.is_directed) {
			return refuse_at(reader, root, "network.topology",
				"network.topology has no weights or directions for the new links of the fault `%s`: remove the fault, or use "
				"the topology `time-varying`",
				fault->plugin->name);
		}
	}
	return true;
}

static bool check_lies_about_models(struct reader *reader, const struct tree *root, const struct plugin_list *attacks)
{
	bool good = true;
	for (size_t i = 0; i < attacks->n; i++) {
		const struct attack *attack = (const void *)attacks->values[i].plugin;
		const struct attack_common *common = attacks->values[i].settings;
		if (attack != NULL && common != NULL && common->about == LIE_ABOUT_MODEL &&
			(attack->trains != NULL || (attack->rewrite == NULL && attack->craft == NULL))) {
			refuse_entry(reader, root, "attacks", i, "about",
				"`about: model` needs an attack that changes the numbers which a validator sends, such as `sign-flip` or `alie`, and `%s` is none: remove `about`",
				attack->plugin.name);
			good = false;
		}
	}
	return good;
}

static bool has_vectors_of_classes(const struct scenario *scenario)
{
	const struct items_app *items = items_of((const void *)scenario->workload.plugin);
	return items_n_classes(items) > 0 && !items_have_probabilities(items) &&
		items_dims(items, scenario->workload.settings) > 1;
}

bool check_exchange(struct reader *reader, const struct tree *root, const struct scenario *scenario)
{
	if (scenario->workload.settings == NULL || exchange_of(scenario) == NULL) {
		return true;
	}
	const char *name = scenario->protocol.plugin->name, *key = unfit_key(scenario);
	if (key != NULL) {
		return refuse_at(reader, root, key,
			"%s needs transactions, but under `%s` validators only exchange their values: remove it", key, name);
	}
	if (has_vectors_of_classes(scenario)) {
		return refuse_at(reader, root, "workload.vector",
			"under `%s`, validators vote on one class for each item, but `workload.vector` joins several: remove it",
			name);
	}
	return check_lies_about_models(reader, root, &scenario->attacks);
}

void exchange_find_ignored(
	const struct scenario *scenario, const struct tree *root, ignored_taker take, const void *context)
{
	static const char *const ignored[] = {"quorum", "quorum_share", "deadline", "client_timeout", "queue", "patience",
		"staleness", "stale_power", "lookahead", "epoch", "store", "stake", "stake_min", "trusted_rows", "plan",
		"pause_at", "resume_at", "stop_at", "min_reports"};
	const struct exchange_settings *settings = exchange_of(scenario);
	const struct key_path workload = {NULL, "workload", 0};
	for (size_t i = 0; i < sizeof(ignored) / sizeof(ignored[0]); i++) {
		const struct tree *tree = tree_get(tree_get(root, "workload"), ignored[i]);
		if (tree != NULL) {
			take(context, &(struct key_path){&workload, ignored[i], 0}, tree->place,
				settings == NULL ? NULL
								 : "the protocol itself determines how long validators wait for their peers, "
								   "and it does not order reports");
		}
	}
	const struct tree *weights = settings != NULL ? tree_at(root, "protocol.weights") : NULL;
	if (weights != NULL) {
		const struct graph_traits traits = graph_traits_of(scenario);
		const char *why = traits.is_directed && settings->weights != LINKS_EQUAL
			? "all values weigh the same on a directed graph"
			: NULL;
		take(context, &(struct key_path){&(struct key_path){NULL, "protocol", 0}, "weights", 0}, weights->place,
			traits.has_weights ? "the topology supplies its own weights" : why);
	}
	const struct tree *rule = tree_get(root, "aggregator");
	if (rule != NULL) {
		const bool has_own_rule = settings != NULL && settings->is_dolev;
		take(context, &(struct key_path){NULL, "aggregator", 0}, rule->place,
			has_own_rule ? "the protocol has its own way to combine values. To use the aggregator, set `protocol: "
						   "exchange`"
						 : NULL);
	}
}

static void warn_of_no_tolerance(
	const struct scenario *scenario, const struct tree *root, caution_taker take, const void *context)
{
	const struct exchange_settings *settings = exchange_of(scenario);
	const struct tree *faulty = tree_get(root, "faulty");
	if (settings == NULL || !settings->is_dolev || scenario->n_faulty > 0 ||
		(faulty != NULL && strcmp(faulty->text, "auto") != 0)) {
		return;
	}
	char predicate[200];
	snprintf(predicate, sizeof(predicate),
		"the automatic `faulty` is 0, so the aggregator drops no value and tolerates no attacker: f = 1 needs %llu validators, but "
		"the scenario has %lld",
		(unsigned long long)dolev_n_min(settings, 1), (long long)scenario->n_validators);
	take(context, "protocol:", tree_get(root, "protocol")->place, predicate);
}

/* Names the first fact for which a rule mixes otherwise than it aggregates at a server. */
static void warn_of_rule(
	const struct scenario *scenario, const struct tree *root, caution_taker take, const void *context)
{
	static const struct {
		const char *fact, *predicate;
		bool only_in_training;
	} cases[] = {
		{"depends on the origin",
			"under `exchange`, the aggregator gets whole models, but it uses lengths or directions as if they were gradients. "
			"`clipped-gossip` clips the differences between models instead",
			true},
		{"has a radius",
			"under `exchange`, the aggregator's distances are those between whole models, and not between gradients as at a server",
			true},
		{"trusts a validator",
			"under `exchange`, each validator trusts itself, so the results differ from those of a server", false},
		{"depends on the order of reports",
			"under `exchange`, each validator's own value comes first, so ties may be broken differently than "
			"at a central server",
			false},
		{"breaks ties by value",
			"under `exchange`, the aggregator compares models and not gradients, so ties may be broken "
			"differently than at a central server",
			true},
		{"depends on chance", "under `exchange`, the aggregator's random choices differ from those of a server", false},
		{"remembers items",
			"under `exchange`, the aggregator keeps a separate history at each validator. It uses the validator's "
			"own value in place of its previous result",
			false},
	};
	const struct exchange_settings *settings = exchange_of(scenario);
	const struct tree *rule = tree_get(root, "aggregator");
	if (settings == NULL || settings->is_dolev || rule == NULL) {
		return;
	}
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		if ((!cases[i].only_in_training || mixes_models(scenario)) &&
			plugin_declares(&scenario->aggregator, cases[i].fact)) {
			char subject[80];
			const bool has_before = ((const struct aggregator_common *)scenario->aggregator.settings)->before !=
				MIXING_NONE;
			snprintf(subject, sizeof(subject), "aggregator `%.40s`%s:", scenario->aggregator.plugin->name,
				has_before ? " with its `before` step" : "");
			take(context, subject, rule->place, cases[i].predicate);
			return;
		}
	}
}

static void warn_of_graph(
	const struct scenario *scenario, const struct tree *root, caution_taker take, const void *context)
{
	const struct graph_traits traits = graph_traits_of(scenario);
	const struct plugin_value *rule = &scenario->aggregator;
	if (traits.has_weights && !plugin_declares(rule, "is a mean") && !plugin_declares(rule, "reads scores") &&
		!plugin_declares(rule, "weighs by stake") && !plugin_declares(rule, "needs an exchange") &&
		param_find(rule->plugin->params, "file") == NULL) {
		take(context, "network.topology:", tree_place(root, "network.topology"),
			"the aggregator ignores the weights of the links; `mean` and `clipped-gossip` use them");
	} else if (traits.changes_mean) {
		take(context, "network.topology:", tree_place(root, "network.topology"),
			"averaging with peers does not preserve the mean of all values, because some validators' values get more "
			"total weight than others");
	}
}

void exchange_caution(const struct scenario *scenario, const struct tree *root, caution_taker take, const void *context)
{
	const struct exchange_settings *settings = exchange_of(scenario);
	for (size_t i = 0; i < scenario->record.n; i++) {
		const char *table = scenario->record.names[i];
		const struct table *own = scenario_own_table(scenario, table);
		const bool needs_exchange = is_one_of(table, "outputs|nodes") && (own == NULL || own->exchanges);
		if (settings != NULL ? is_one_of(table, "gradients|reports") : needs_exchange) {
			char subject[60];
			snprintf(subject, sizeof(subject), "record: the table `%s`", table);
			take(context, subject, tree_place(root, "record"),
				settings != NULL ? "stays empty, since validators only exchange their values"
								 : "has rows only under a protocol such as `exchange`");
		}
	}
	warn_of_no_tolerance(scenario, root, take, context);
	warn_of_rule(scenario, root, take, context);
	warn_of_graph(scenario, root, take, context);
	const uint64_t n_min = settings != NULL && settings->is_dolev ? dolev_n_min(settings, (uint64_t)scenario->n_faulty)
																  : 0;
	if ((uint64_t)scenario->n_validators < n_min) {
		char predicate[200];
		snprintf(predicate, sizeof(predicate),
			"with f = %lld, the algorithm needs %llu validators, but there are %lld: attackers can keep the others apart in any number "
			"of rounds",
			(long long)scenario->n_faulty, (unsigned long long)n_min, (long long)scenario->n_validators);
		take(context, "protocol:", tree_get(root, "protocol")->place, predicate);
	}
}
