#include "conduct.h"

#include "environment.h"
#include "clients/item_arrivals.h"
#include "replicas/viewpoints.h"
#include "watch/members.h"

#include "attacks/choose.h"
#include "attacks/client_ranks.h"
#include "engine/fault.h"
#include "scenarios/population.h"

enum span { AT_PRESENT, SO_FAR };

typedef bool attack_filter(const struct attack *attack);

static bool is_within(const struct lab *lab, sim_time from_ns, sim_time until_ns, enum span span)
{
	return lab->world.now >= from_ns && (span == SO_FAR || lab->world.now < until_ns);
}

/* An attacker that only crashes follows the protocol, and serves clients while it is up. */
static bool misbehaves(const struct attack *attack)
{
	return attack->pauses == NULL;
}

static bool breaks_protocol(const struct attack *attack)
{
	return attack_on_nodes(attack) && misbehaves(attack);
}

/* During a ramp, the attackers begin one after another. */
static bool awaits_turn(const struct lab *lab, size_t a, uint32_t validator)
{
	const struct attack_common *common = lab->scenario->attacks.values[a].settings;
	const uint32_t *ranks = lab->attacks.ranks == NULL ? NULL : lab->attacks.ranks[a];
	return ranks != NULL &&
		ranks[validator] >= attack_number_at(common, attack_n_candidates(lab->scenario, a), lab->world.now);
}

static bool carries_out(const struct lab *lab, uint32_t validator, attack_filter *counts, enum span span)
{
	assert(validator < lab->world.n_validators);
	const struct plugin_list *attacks = &lab->scenario->attacks;
	for (size_t a = 0; a < attacks->n; a++) {
		const struct attack_common *common = attacks->values[a].settings;
		if (lab->attacks.attackers[a][validator] && is_within(lab, common->from_ns, common->until_ns, span) &&
			counts((const void *)attacks->values[a].plugin) && !awaits_turn(lab, a, validator)) {
			return true;
		}
	}
	return false;
}

/* The fault's settings if it forges messages, which makes their senders attackers. Otherwise NULL. */
static const struct fault_rule *forging_rule(const struct plugin_value *fault)
{
	return fault_forges(fault) ? fault->settings : NULL;
}

static bool forges(const struct lab *lab, uint32_t validator, enum span span)
{
	for (size_t i = 0; i < lab->scenario->faults.n; i++) {
		const struct fault_rule *rule = forging_rule(&lab->scenario->faults.values[i]);
		for (size_t k = 0; rule != NULL && k < rule->from.n; k++) {
			if (rule->from.nodes[k] == validator && is_within(lab, rule->common.from_ns, rule->common.until_ns, span)) {
				return true;
			}
		}
	}
	return false;
}

static bool lies(const struct lab *lab, uint32_t validator, enum span span)
{
	return lab->world.nodes[validator].byzantine &&
		(carries_out(lab, validator, breaks_protocol, span) || forges(lab, validator, span));
}

bool conduct_lies(const struct lab *lab, uint32_t validator)
{
	return lies(lab, validator, AT_PRESENT);
}

bool conduct_has_lied(const struct lab *lab, uint32_t validator)
{
	return lies(lab, validator, SO_FAR);
}

bool conduct_attacks(const struct lab *lab, uint32_t validator)
{
	return carries_out(lab, validator, misbehaves, AT_PRESENT) || conduct_lies(lab, validator);
}

bool conduct_has_equivocated(const struct lab *lab)
{
	const struct plugin_list *attacks = &lab->scenario->attacks;
	for (size_t a = 0; a < attacks->n; a++) {
		const struct attack_common *common = attacks->values[a].settings;
		if (lab->world.now >= common->from_ns && attack_tells_apart(&attacks->values[a])) {
			return true;
		}
	}
	return false;
}

/* Workloads submit their first commands before the first event, and so before a crash at time 0. */
static bool is_crashing(const struct lab *lab, uint32_t validator)
{
	return lab->world.now == 0 && lab->world.nodes[validator].crashes && lab->world.nodes[validator].n_downs == 0 &&
		!replicas_may_differ(lab);
}

bool conduct_is_ready(const struct lab *lab, uint32_t validator)
{
	if (!is_live_member(lab, validator) || is_crashing(lab, validator)) {
		return false;
	}
	if (carries_out(lab, validator, breaks_protocol, AT_PRESENT) || conduct_lies(lab, validator)) {
		return false;
	}
	return replica_of(lab, validator)->applied >= lab->items->ready_at[validator];
}

void conduct_returned(struct lab *lab, uint32_t validator)
{
	uint64_t most = 0;
	for (uint32_t i = 0; i < lab->world.n_validators && lab->protocol->ordered; i++) {
		if (replica_of(lab, i)->applied > most && !conduct_has_lied(lab, i)) {
			most = replica_of(lab, i)->applied;
		}
	}
	lab->items->ready_at[validator] = most;
}

static void on_beginning(struct world *world, void *context, uint64_t unused)
{
	struct lab *lab = world->host;
	lab->items->turns.is_current = false;
	viewpoint_leave_attackers(lab);
	environment_node_changed(lab, NODE_NONE);
}

static void on_attack_end(struct world *world, void *context, uint64_t a)
{
	struct lab *lab = world->host;
	const bool is_on_nodes = breaks_protocol((const void *)lab->scenario->attacks.values[a].plugin);
	lab->items->turns.is_current = false;
	for (uint32_t i = 0; i < world->n_validators && is_on_nodes; i++) {
		if (lab->attacks.attackers[a][i]) {
			conduct_returned(lab, i);
		}
	}
}

static void on_rule_end(struct world *world, void *context, uint64_t i)
{
	struct lab *lab = world->host;
	const struct fault_rule *rule = forging_rule(&lab->scenario->faults.values[i]);
	lab->items->turns.is_current = false;
	for (size_t k = 0; k < rule->from.n; k++) {
		conduct_returned(lab, rule->from.nodes[k]);
	}
}

static void schedule(struct lab *lab, sim_time from_ns, sim_time until_ns, world_call on_end, size_t index)
{
	const sim_time end_ns = lab->scenario->stop.time_ns;
	if (from_ns > 0 && from_ns <= end_ns) {
		lab->items->clients_move = true;
		world_call_at(&lab->world, from_ns, on_beginning, NULL, 0);
	}
	if (on_end != NULL && until_ns <= end_ns) {
		world_call_at(&lab->world, until_ns, on_end, NULL, index);
	}
}

/* The first time at which a ramp has so many attackers, or else the end of the ramp or of the attack. */
static sim_time time_of_number(const struct attack_common *common, uint32_t n_validators, uint32_t number)
{
	sim_time early = common->from_ns, late = sim_time_add(common->from_ns, common->ramp_ns);
	late = late < common->until_ns ? late : common->until_ns;
	while (early < late) {
		const sim_time middle = early + (late - early) / 2;
		if (attack_number_at(common, n_validators, middle) >= number) {
			late = middle;
		} else {
			early = middle + 1;
		}
	}
	return late;
}

static void schedule_ramp(struct lab *lab, size_t a)
{
	const struct attack_common *common = lab->scenario->attacks.values[a].settings;
	const uint32_t n = attack_n_candidates(lab->scenario, a);
	if (lab->attacks.ranks == NULL) {
		lab->attacks.ranks = arena_array(&lab->world.arena, const uint32_t *, lab->scenario->attacks.n);
	}
	lab->attacks.ranks[a] = attack_ranks(common, lab->seed, n, &lab->world.arena);
	lab->items->turns.is_current = false;
	for (uint32_t number = 1; number <= attack_number(common, n); number++) {
		schedule(lab, time_of_number(common, n, number), SIM_NEVER, NULL, a);
	}
}

void conduct_start(struct lab *lab)
{
	const struct scenario *scenario = lab->scenario;
	if (lab->app->has_clients) {
		return; /* clients of their own find out by timeouts which validators serve them */
	}
	/* False predictions matter for the choice of a gateway only if honest validators may take turns. */
	const bool may_take_turns = replicas_may_differ(lab) || lab->attacks.versions != NULL;
	/* In a common log, they take turns only beside attackers of the protocol. */
	const bool ramps_matter = replicas_may_differ(lab) || (may_take_turns && lab->node_attacks != NULL);
	for (size_t a = 0; a < scenario->attacks.n; a++) {
		const struct attack_common *common = scenario->attacks.values[a].settings;
		if (may_take_turns || attack_on_nodes((const void *)scenario->attacks.values[a].plugin)) {
			schedule(lab, common->from_ns, common->until_ns, on_attack_end, a);
		}
		if (ramps_matter && common->ramp_ns > 0 && !attack_is_by_clients(scenario, a)) {
			schedule_ramp(lab, a);
		}
	}
	for (size_t i = 0; i < scenario->faults.n; i++) {
		const struct fault_rule *rule = forging_rule(&scenario->faults.values[i]);
		if (rule != NULL) {
			schedule(lab, rule->common.from_ns, rule->common.until_ns, on_rule_end, i);
		}
	}
}
