/* The key `voters`: its checks, and the protocol's settings for fixed voters. With `membership`, membership.c completes the
 * protocol instead.
 *
 * Where a source that does not vote sends its reports depends on the protocol:
 *
 * - Under `none`, it sends each report to all voters. However, it claims its rewards through a single voter, and
 *   cannot claim them while that voter is down.
 * - Under `central`, the server forwards each report to every other voter, which can be slower than a consensus
 *   protocol that sends the reports in batches. To model a single server, set `voters: 1`.
 * - Under the DAG protocols, a source sends its reports to one voter, chosen by index rather than by distance, and
 *   tries another voter after `client_timeout`. If the first voter is down, the item's `deadline` is extended once.
 *   The reports can still miss the decision if the deadline is short, or if that voter is silent or cut off. */
#include "cautions.h"
#include "point.h"

#include "attacks/attack.h"
#include "base/facts.h"
#include "base/note_list.h"
#include "engine/fault.h"
#include "engine/topology.h"
#include "protocols/questions.h"
#include "scenarios/population.h"
#include "workloads/items.h"
#include "workloads/membership.h"
#include "workloads/workload.h"

#include <string.h>

struct conflict {
	bool is_used;
	const char *key, *what;
};

/* A parameter of the protocol that is set, and lists validators or their voting power; NULL: none. */
static const char *param_of_all_validators(const struct plugin_value *protocol)
{
	for (const struct param *param = protocol->plugin->params; param != NULL && param->name != NULL; param++) {
		const void *value = (const char *)protocol->settings + param->offset;
		const bool is_power = param->kind == PARAM_NUMBERS && strcmp(param->name, "power") == 0;
		if ((param->kind == PARAM_NODES && ((const struct node_list *)value)->n > 0) ||
			(is_power && ((const struct number_list *)value)->n > 0)) {
			return param->name;
		}
	}
	return NULL;
}

/* Returns whether the scenario's parts work with fixed voters. With a reader, it refuses those that do not. */
static bool check_parts(struct reader *reader, const struct tree *root, const struct scenario *scenario)
{
	const struct protocol *protocol = (const void *)scenario->protocol.plugin;
	const struct workload_common *common = scenario->workload.settings;
	const struct topology *topology = (const void *)scenario->network.topology.plugin;
	const struct conflict conflicts[] = {
		{protocol->external, "protocol",
			"external programs, since synod starts one for each validator: use a built-in protocol, a script or a module"},
		{protocol_converges(&scenario->protocol) || plugin_declares(&scenario->protocol, "offers an exchange"),
			"protocol", "this protocol, in which each validator keeps its own state among its peers: remove `voters`"},
		{scenario->mempool.plugin != NULL, "mempool",
			"a mempool, in which all validators store and confirm batches: remove `mempool`"},
		{scenario->proposals == PROPOSALS_OWN, "proposals",
			"`proposals: own`, since a source without a vote never proposes its reports: remove that key"},
		{topology != NULL && topology->link != NULL, "network.topology",
			"a topology, since each source needs a link to each voter: remove `network.topology`"},
		{scenario->network.gossip.plugin != NULL, "network.gossip",
			"gossip, in which all validators relay the protocol's messages: remove `network.gossip`"},
		{protocol_traits_of(&scenario->protocol).mesh_param != NULL, "protocol",
			"the protocol's meshes, in which all validators relay its messages: turn them off"},
		{scenario->rare.event != NULL && *scenario->rare.event != '\0', "rare",
			"estimates of rare events, whose copies of a run draw the protocol's waits anew at all validators: remove `rare`"},
		{common->reports == REPORTS_SEALED, "workload.reports",
			"sealed reports, since a source holds no log that tells it when to reveal: remove `workload.reports`"},
		{common->validation != VALIDATION_OFF, "workload.validation",
			"validated values, since only the voters' own reports would count: remove `workload.validation`"},
		{plugin_declares(&scenario->workload, "lets all validators measure again"), "workload",
			"disputes, since a source holds no log that tells it to measure again: remove `workload.disputes`"},
	};
	bool good = true;
	for (const struct conflict *at = conflicts; at < conflicts + sizeof(conflicts) / sizeof(conflicts[0]); at++) {
		if (at->is_used) {
			good = reader != NULL && refuse_at(reader, root, at->key, "voters does not work with %s", at->what);
		}
	}
	const char *param = param_of_all_validators(&scenario->protocol);
	if (param != NULL) {
		good = reader != NULL &&
			refuse_at(reader, root, "voters",
				"voters does not work with `protocol.%s`, which also says who has a vote: remove one of these keys",
				param);
	}
	return good;
}

static bool check_attacks(struct reader *reader, const struct tree *root, const struct scenario *scenario)
{
	bool good = true;
	for (size_t i = 0; i < scenario->attacks.n; i++) {
		const struct attack *attack = (const void *)scenario->attacks.values[i].plugin;
		if (attack != NULL && (attack->doubles || attack->plot != NULL || attack->mine != NULL)) {
			good = reader != NULL &&
				refuse_entry(reader, root, "attacks", i, NULL,
					"voters does not work with the attack `%s`, %s: remove one of them", attack->plugin.name,
					attack->doubles ? "since each voter runs one replica of the protocol"
									: "whose plan assumes that all validators make blocks");
		}
	}
	return good;
}

/* Does the step concern only the voters? */
static bool check_step(struct reader *reader, const struct tree *root, const struct scenario *scenario, size_t i)
{
	const struct plugin_value *fault = &scenario->faults.values[i];
	if (fault->plugin == NULL || fault->settings == NULL || !fault_changes_members(fault)) {
		return true;
	}
	if (scenario->membership.plugin == NULL) {
		return refuse_entry(reader, root, "faults", i, NULL,
			"voters are fixed without `membership`, so a step cannot change them: add `membership: steps`");
	}
	return (int64_t)((const struct fault_step *)fault->settings)->members.n <= scenario->n_voters ||
		refuse_entry(
			reader, root, "faults", i, "members", "must list at most %lld `voters`", (long long)scenario->n_voters);
}

static bool check_members(struct reader *reader, const struct tree *root, const struct scenario *scenario)
{
	const struct membership_rule *rule = (const void *)scenario->membership.plugin;
	const struct membership_common *common = scenario->membership.settings;
	const long long n_voters = scenario->n_voters;
	if (common == NULL) {
		return true;
	}
	if ((long long)common->members.n > n_voters) {
		return refuse_value_at(reader, root, "membership.members",
			"membership.members must list at most %lld `voters`, got %zu", n_voters, common->members.n);
	}
	return rule->size == NULL || rule->size(common) == n_voters ||
		refuse_value_at(reader, root, "membership.size",
			"membership.size must equal `voters`, %lld, got %lld: vary both with `zip`", n_voters,
			(long long)rule->size(common));
}

/* `nodes: same` copies the `count` of the attack before, which selects the same attackers only among the same candidates. */
static bool check_same_attackers(
	struct reader *reader, const struct tree *root, const struct scenario *scenario, size_t a)
{
	const struct plugin_value *own = &scenario->attacks.values[a], *before = own - 1;
	const struct tree *attacks = tree_get(root, "attacks"), *count = tree_get(attacks->values[a], "count");
	if (own->plugin == NULL || before->plugin == NULL || count == NULL ||
		count != tree_get(attacks->values[a - 1], "count")) {
		return true;
	}
	return attack_n_candidates(scenario, a) == attack_n_candidates(scenario, a - 1) ||
		refuse_entry(reader, root, "attacks", a, NULL,
			"cannot have the same attackers as the attack before it, since a `count` is drawn among the voters for an "
			"attack on the protocol, and among all validators otherwise: use `fraction`, or list the `nodes`");
}

bool check_voters(struct reader *reader, const struct tree *root, const struct scenario *scenario)
{
	const struct app *app = (const void *)scenario->workload.plugin;
	if (scenario_n_voters(scenario) >= scenario->n_validators) {
		return true;
	}
	if (items_of(app) == NULL) {
		return refuse_at(reader, root, "voters",
			"voters needs a workload whose validators report values, such as `readings`, but got `%s`: %s",
			app->plugin.name,
			scenario_trains(scenario) ? "`workload.population` adds clients that train and run no protocol"
									  : "its clients already run no protocol, so lower `validators`");
	}
	bool good = check_members(reader, root, scenario);
	for (size_t i = 0; i < scenario->faults.n; i++) {
		good &= check_step(reader, root, scenario, i);
	}
	for (size_t a = 1; a < scenario->attacks.n; a++) {
		good &= check_same_attackers(reader, root, scenario, a);
	}
	return good;
}

/* One shared replica runs no protocol. */
static bool runs_protocol(const struct scenario *scenario)
{
	return scenario->protocol.settings != NULL && protocol_traits_of(&scenario->protocol).one_replica_param == NULL;
}

bool voters_would_fit(const struct scenario *scenario)
{
	return scenario->n_voters == 0 && scenario->membership.plugin == NULL && scenario->groups.plugin == NULL &&
		runs_protocol(scenario) && items_of((const void *)scenario->workload.plugin) != NULL &&
		check_parts(NULL, NULL, scenario) && check_attacks(NULL, NULL, scenario);
}

bool finish_protocol(struct reader *reader, const struct tree *root, struct scenario *scenario, bool others_are_good)
{
	if (scenario->groups.plugin != NULL) {
		return finish_groups(reader, root, scenario, others_are_good);
	}
	const uint32_t n = reader->n_validators, m = scenario_n_voters(scenario);
	const bool are_fixed = m < n && scenario->membership.plugin == NULL && runs_protocol(scenario) && others_are_good;
	bool good = !are_fixed || check_parts(reader, root, scenario);
	good &= !are_fixed || check_attacks(reader, root, scenario);
	if (!are_fixed || !good) {
		return finish_key(reader, &scenario->protocol, root, "protocol", &scenario->shape) && good;
	}
	struct member_size *sizes = arena_array(reader->scratch, struct member_size, n + 1);
	good = finish_member_size(reader, root, scenario, m, &sizes[m]);
	if (!good) {
		diagnostics_note(reader->diagnostics, "the protocol's settings count only the %u `voters`", m);
	}
	memcpy(scenario->protocol.settings, sizes[m].settings, scenario->protocol.plugin->settings_size);
	scenario->member_sizes = intern(&reader->interned, sizes, (n + 1) * sizeof(*sizes));
	return good;
}

/* Do the fault's groups list all voters, but no source? */
static bool cuts_off_sources(const struct plugin_value *fault, uint32_t n_voters)
{
	const struct param *param = fault->plugin->params;
	while (param != NULL && param->name != NULL && param->kind != PARAM_GROUPS) {
		param++;
	}
	if (param == NULL || param->name == NULL) {
		return false;
	}
	const struct node_groups *groups = (const void *)((const char *)fault->settings + param->offset);
	struct arena scratch = {0};
	bool *is_listed = arena_array(&scratch, bool, n_voters), lists_source = false;
	uint32_t n_listed = 0;
	for (const struct node_list *group = groups->groups; group < groups->groups + groups->n; group++) {
		for (const uint32_t *node = group->nodes; node < group->nodes + group->n; node++) {
			if (*node >= n_voters) {
				lists_source = true;
			} else if (!is_listed[*node]) {
				is_listed[*node] = true;
				n_listed++;
			}
		}
	}
	arena_finish(&scratch);
	return n_listed == n_voters && !lists_source;
}

void voters_caution(const struct scenario *scenario, const struct tree *root, caution_taker take, const void *context)
{
	const struct items_app *items = items_of((const void *)scenario->workload.plugin);
	const struct items_data *data = items != NULL ? items->data : NULL;
	const uint32_t n = (uint32_t)scenario->n_validators;
	if (data != NULL && data->source_names != NULL && n < data->n_validators && scenario->n_voters == 0) {
		take(context, "validators", tree_place(root, "validators"),
			PHRASE("limits the run to the first %u of the table's %u sources. If you write `voters: %u` instead, all "
				   "sources report, and only the first %u run the protocol",
				n, data->n_validators, n, n));
	}
	for (size_t a = 0; a < scenario->attacks.n; a++) {
		const struct node_list *hearers =
			&((const struct attack_common *)scenario->attacks.values[a].settings)->heard_by;
		if (hearers->n > 0 && hearers->nodes[hearers->n - 1] >= scenario_n_fixed_voters(scenario)) {
			take(context, PHRASE("attacks.%zu.heard_by", a), tree_get(root, "attacks")->values[a]->place,
				PHRASE("lists validator %u, which receives no reports: only the first %u are voters",
					hearers->nodes[hearers->n - 1], scenario_n_fixed_voters(scenario)));
		}
	}
	for (size_t i = 0; i < scenario->faults.n && scenario_has_fixed_voters(scenario); i++) {
		if (cuts_off_sources(&scenario->faults.values[i], scenario_n_voters(scenario))) {
			take(context, PHRASE("faults.%zu.groups", i), tree_get(root, "faults")->values[i]->place,
				"lists only the voters. The other validators therefore form a group of their own, and cannot reach "
				"any voter. List them too, or omit the group that they belong to");
		}
	}
	if (scenario_n_voters(scenario) < n && !runs_protocol(scenario)) {
		take(context, "voters", tree_place(root, "voters"),
			"has no effect, since all validators share one replica: choose a `protocol` such as `pbft`");
	}
}
