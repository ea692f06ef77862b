/* Refuses `heard_by` where a lie cannot have two versions, or where these cannot reach different validators. */
#include "point.h"

#include "attacks/choose.h"
#include "base/list_search.h"
#include "protocols/questions.h"
#include "workloads/items.h"

#include <stdio.h>

/* Why the attack cannot make two versions in this application; NULL: it can. */
static const char *attack_obstacle(const struct attack *attack, const struct scenario *scenario)
{
	const struct app *app = (const void *)scenario->workload.plugin;
	if (!app->has_versions) {
		return "the workload cannot submit conflicting reports";
	}
	if (attack->poison != NULL && app->predicted) {
		return "this attack changes the attackers' predictors, and each of them has only one";
	}
	if (attack->false_result != NULL && items_verify_results(items_of(app), scenario->workload.settings)) {
		return "this attack changes the results of jobs here, and each worker submits only one result";
	}
	return NULL;
}

/* Why the versions cannot travel; NULL: they can. */
static const char *route_obstacle(const struct scenario *scenario, char text[160])
{
	const struct protocol *protocol = (const void *)scenario->protocol.plugin;
	const char *key = protocol_traits_of(&scenario->protocol).one_replica_param;
	if (key != NULL) {
		snprintf(text, 160, "all validators share one replica (`protocol.%s`), and so hear the same", key);
		return text;
	}
	if (protocol->ordered || (scenario->mempool.plugin == NULL && scenario->network.gossip.plugin == NULL)) {
		return NULL;
	}
	snprintf(text, 160, "under `%s`, each validator needs a message of its own, but `%s` passes the same one to all",
		protocol->plugin.name, scenario->mempool.plugin != NULL ? "mempool" : "network.gossip");
	return text;
}

/* The audience of an attack that chooses holds for all its strategies. */
static const char *obstacle(const struct plugin_value *value, bool has_audience, const struct scenario *scenario)
{
	const struct plugin_list *among = attack_strategies(value);
	has_audience = has_audience || attack_has_audience(value->settings);
	if (among != NULL && has_audience && attack_workers_choose(value->settings)) {
		return "workers choose here, and they send no predictions";
	}
	const char *why = has_audience ? attack_obstacle((const void *)value->plugin, scenario) : NULL;
	for (size_t i = 0; among != NULL && i < among->n && why == NULL; i++) {
		why = obstacle(&among->values[i], has_audience, scenario);
	}
	return why;
}

static bool has_equivocator(const struct plugin_list *attacks)
{
	bool has = false;
	for (size_t i = 0; i < attacks->n; i++) {
		has = has || attack_equivocates((const void *)attacks->values[i].plugin, attacks->values[i].settings);
	}
	return has;
}

/* Is the validator in an attack whatever the seed is? */
static bool is_named_attacker(const struct plugin_list *attacks, uint32_t validator)
{
	bool is = false;
	for (size_t i = 0; i < attacks->n; i++) {
		const struct node_list *nodes = &((const struct attack_common *)attacks->values[i].settings)->nodes;
		is = is || numbers_have(nodes->nodes, nodes->n, validator);
	}
	return is;
}

static void note_unheard(struct reader *reader, const struct tree *root, const struct plugin_list *attacks, size_t i)
{
	const struct node_list *list = &((const struct attack_common *)attacks->values[i].settings)->heard_by;
	bool is_unheard = list->given && list->word == NODES_LISTED;
	for (size_t k = 0; k < list->n; k++) {
		is_unheard = is_unheard && is_named_attacker(attacks, list->nodes[k]);
	}
	if (is_unheard) {
		diagnostics_warning(reader->diagnostics, tree_get(root, "attacks")->values[i]->place,
			"attacks.%zu.heard_by lists no honest validator, so the attack reaches nobody. Add an honest one", i);
	}
}

bool check_heard_by(struct reader *reader, const struct tree *root, const struct scenario *scenario)
{
	bool good = true;
	for (size_t i = 0; i < scenario->attacks.n; i++) {
		const struct plugin_value *value = &scenario->attacks.values[i];
		if (!attack_tells_apart(value)) {
			continue;
		}
		char text[160];
		const char *why = obstacle(value, false, scenario);
		why = why != NULL ? why : route_obstacle(scenario, text);
		if (why == NULL && scenario->mempool.plugin != NULL && has_equivocator(&scenario->attacks)) {
			why =
				"with a mempool, a leader that equivocates proposes digests, and cannot choose among the conflicting reports";
		}
		if (why != NULL) {
			const char *key = attack_has_audience(value->settings) ? "heard_by" : "among";
			good = refuse_entry(reader, root, "attacks", i, key, "%s: remove `heard_by`", why);
		} else {
			note_unheard(reader, root, &scenario->attacks, i);
		}
	}
	return good;
}
