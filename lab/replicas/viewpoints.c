#include "viewpoints.h"
#include "membership/membership.h"

#include "attackers/conduct.h"
#include "environment.h"
#include "clients/item_arrivals.h"
#include "watch/members.h"
#include "watch/replica_states.h"
#include "watch/watch.h"

#include "workloads/adversary.h"
#include "workloads/application.h"
#include "workloads/items.h"

#define NAMED_KPIS_MAX 3
#define FIRST_TURN_ENTITY 2 /* of RANDOM_ARRIVALS */

/* How well a validator stands for the honest ones, from the worst to the best. */
enum standing { UNFIT, RESTARTED, CORRECT };

/* For measurements, which leave out attackers at all times. */
static enum standing standing_of(const struct lab *lab, uint32_t validator)
{
	const struct node *node = &lab->world.nodes[validator];
	if (!is_live_member(lab, validator) || node->byzantine || is_attacker(lab, validator)) {
		return UNFIT;
	}
	return is_correct(node) ? CORRECT : RESTARTED;
}

static bool has_audiences(const struct lab *lab)
{
	return lab->environment->adversary != NULL && lab->environment->adversary->n_audiences > 1;
}

/* Lists the validators anew if one has changed. They are listed at each call if no event tells of a change: in a
 * changing cluster, and with clients of their own. */
static const struct turns *turns_of(const struct lab *lab)
{
	struct turns *turns = &lab->items->turns;
	if (turns->is_current) {
		return turns;
	}
	*turns = (struct turns){.honest = turns->honest, .correct = turns->correct};
	turns->is_current = !lab->members && !lab->app->has_clients;
	int64_t n_byzantine = 0;
	for (uint32_t i = 0; i < lab->world.n_validators; i++) {
		const bool attacks = conduct_attacks(lab, i), serves = is_live_member(lab, i) && !attacks;
		if (serves) {
			turns->honest[turns->n_honest++] = i;
		}
		if (serves && (lab->world.nodes[i].n_downs == 0 || lab->replicas->converges)) { /* it gets what it has missed */
			turns->correct[turns->n_correct++] = i;
		}
		n_byzantine += conduct_has_lied(lab, i) && has_seat(lab, i);
		turns->has_attackers |= attacks && is_attacker(lab, i);
	}
	turns->is_beyond_bound = n_byzantine > (lab->protocol->byzantine ? current_faulty(lab) : 0);
	if (turns->has_attackers) {
		const struct random_key key = random_key_make(lab->seed, RANDOM_ARRIVALS, FIRST_TURN_ENTITY);
		turns->first = random_unit_at(key, 0, 0);
	}
	return turns;
}

/* More liars than the protocol tolerates can give each audience a log of its own. */
static bool honest_take_turns(const struct lab *lab)
{
	return replicas_may_differ(lab) ||
		(has_audiences(lab) && turns_of(lab)->is_beyond_bound && conduct_has_equivocated(lab));
}

/* In a common log, a validator that lies only in its reports still has the replica of the honest ones. */
static bool may_mislead(const struct lab *lab, uint32_t validator)
{
	return conduct_lies(lab, validator) || (honest_take_turns(lab) && conduct_attacks(lab, validator));
}

static bool is_honest_member(const struct lab *lab, uint32_t validator)
{
	return !may_mislead(lab, validator) && (!lab->members || is_member(lab, validator));
}

/* Each choice passes here: a liar is chosen only if all members lie. */
static uint32_t checked(const struct lab *lab, uint32_t chosen)
{
	for (uint32_t i = 0; i < lab->world.n_validators && may_mislead(lab, chosen); i++) {
		assert(!is_honest_member(lab, i));
	}
	return chosen;
}

/* An honest validator that is down comes before a liar that is up, so that the items wait. */
static uint32_t honest_gateway(const struct lab *lab, uint32_t turn)
{
	const uint32_t n = lab->world.n_validators, first = items_gateway(lab, turn % n);
	uint32_t down = first;
	for (uint32_t i = 0; i < n; i++) {
		const uint32_t next = (first + i) % n;
		if (is_honest_member(lab, next) && lab->world.nodes[next].alive) {
			return next;
		}
		if (is_honest_member(lab, next) && may_mislead(lab, down)) {
			down = next;
		}
	}
	return down;
}

/* The validators with the best standing take turns. */
static uint32_t best_in_turn(const struct lab *lab, uint32_t turn)
{
	const struct turns *turns = turns_of(lab);
	if (turns->n_correct > 0) {
		return turns->correct[turn % turns->n_correct];
	}
	return turns->n_honest > 0 ? turns->honest[turn % turns->n_honest] : honest_gateway(lab, turn);
}

uint32_t viewpoint_answerer(const struct lab *lab, uint32_t item)
{
	return checked(lab, honest_take_turns(lab) ? best_in_turn(lab, item) : honest_gateway(lab, item));
}

/* Only members take turns, since the next member after a row of non-members would get all their items. */
static uint32_t turn_of(const struct lab *lab, size_t item)
{
	if (lab->membership == NULL) {
		return (uint32_t)item;
	}
	const struct seating *seating = membership_latest(lab);
	return seating->members[item % seating->m];
}

uint32_t viewpoint_next_client(const struct lab *lab)
{
	const size_t item = lab->items->n;
	if (!honest_take_turns(lab) || turns_of(lab)->n_honest == 0) {
		return viewpoint_answerer(lab, turn_of(lab, item));
	}
	const struct turns *turns = turns_of(lab);
	const bool avoids_restarted = (items_of(lab->app) == NULL || lab->items->has_contract) && turns->n_correct > 0;
	const uint32_t *takers = avoids_restarted ? turns->correct : turns->honest;
	const uint32_t n = avoids_restarted ? turns->n_correct : turns->n_honest;
	return checked(lab, takers[((size_t)(turns->first * n) + item) % n]);
}

void viewpoint_leave_attackers(struct lab *lab)
{
	const bool can_move = lab->app->changed != NULL;
	for (uint64_t index = lab->items->first; can_move && index < lab->items->n; index++) {
		struct lab_item *item = item_of(lab, index);
		if (!item->accepted && may_mislead(lab, item->client)) {
			item->client = viewpoint_answerer(lab, item->client);
		}
	}
}

uint32_t viewpoint_witness(const struct lab *lab)
{
	for (enum standing wanted = CORRECT; wanted != UNFIT; wanted--) {
		for (uint32_t i = 0; i < lab->world.n_validators; i++) { /* callers ask for each account, so this ends early */
			if (standing_of(lab, i) == wanted) {
				return checked(lab, i);
			}
		}
	}
	return checked(lab, best_in_turn(lab, 0));
}

/* A replica that is only behind the witness in a common log does not differ from it. */
static bool others_differ(const struct lab *lab, uint32_t witness)
{
	if (lab->app->digest == NULL && lab->watch->positions.n_diverged > 0) {
		return true;
	}
	const struct replica *own = replica_of(lab, witness);
	const uint64_t digest = replica_digest(lab, own);
	for (uint32_t i = 0; i < lab->replicas->n; i++) {
		const struct replica *other = replica_of(lab, i);
		const bool is_behind = lab->protocol->ordered && other->applied < own->applied;
		if (standing_of(lab, i) != UNFIT && !is_behind && replica_digest(lab, other) != digest) {
			return true;
		}
	}
	return false;
}

void viewpoint_remark(const struct lab *lab, const struct kpi_list *list, const double *values)
{
	const uint32_t witness = viewpoint_witness(lab);
	const bool is_honest = standing_of(lab, witness) != UNFIT;
	if (is_honest ? !others_differ(lab, witness) : !replicas_may_differ(lab)) {
		return;
	}
	/* A KPI of a feature that is off is 0, but so are all KPIs of a replica that has been cut off from the log. */
	const bool is_cut_off = lab->protocol->ordered && replica_of(lab, witness)->n_applied == 0;
	char names[NAMED_KPIS_MAX * 48] = "", kpis[NOTE_BYTES] = "";
	size_t n = 0;
	for (size_t i = 0; i < list->n; i++) {
		if (isnan(values[i]) || (values[i] == 0 && !is_cut_off) || !kpi_describes_replica(lab, list, i)) {
			continue;
		}
		const size_t at = strlen(names), end = strlen(kpis);
		snprintf(kpis + end, sizeof(kpis) - end, "%s%s", end > 0 ? " " : "", list->kpis[i]->name);
		if (n < NAMED_KPIS_MAX) {
			snprintf(names + at, sizeof(names) - at, "%s`%.40s`", n++ > 0 ? ", " : "", list->kpis[i]->name);
		}
	}
	if (n > 0) {
		const char *state = is_honest ? "honest replicas differ" : "no honest validator is up";
		outside_add_note(lab->environment,
			NOTE_ON(kpis, "one-replica", state, PHRASE("%u", witness),
				PHRASE("%s%s", n == NAMED_KPIS_MAX ? "such as " : "", names)));
	}
}
