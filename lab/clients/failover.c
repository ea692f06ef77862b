/* Where a client turns if its own validator does not answer (`workload.failover`), and the notes about uneven load.
 *
 * With `next`, all clients of a crashed validator move to its neighbour. With `spread`, a client keeps a set of silent
 * validators in the run's arena. While its own validator is in this set, it asks all others in turn. */
#include "clients.h"
#include "environment.h"
#include "watch/reachable_quorum.h"
#include "membership/membership.h"

#include "protocols/questions.h"

#include <string.h>

#define UNEVEN 1.5 /* times an equal share of the requests */
#define NAMED_MAX 8

void failover_start(struct lab *lab)
{
	const enum client_policy policy = lab->clients->policy;
	const bool may_crash = lab->scenario->faults.n > 0 || lab->scenario->attacks.n > 0;
	const bool has_equal_shares = lab->scenario->membership.plugin == NULL;
	if (may_crash && has_equal_shares && lab->app->has_clients &&
		(policy == CLIENT_OWN_FIRST || policy == CLIENT_OWN_THEN_NEXT)) {
		lab->clients->n_received = arena_array(&lab->world.arena, uint64_t, lab->world.n_validators);
	}
}

static bool is_silent(const struct client *client, uint32_t validator)
{
	return (client->silent[validator / 64] >> validator % 64 & 1) != 0;
}

bool failover_is_out(const struct world *world, uint32_t validator)
{
	uint32_t n_lost = 0;
	for (uint32_t i = 0; world->n_cuts > 0 && i < world->n_validators; i++) {
		n_lost += world_is_cut(world, validator, i) || world_is_cut(world, i, validator);
	}
	return !world->nodes[validator].alive || world_paused(world, validator) || 2 * n_lost > world->n_validators;
}

bool failover_leave(struct lab *lab, uint32_t id, uint32_t validator)
{
	struct client *client = &lab->clients->list[id];
	const uint32_t n = lab->world.n_validators;
	assert(id >= lab->n_fixed_voters);
	if (validator >= n) {
		return false; /* the request went to all */
	}
	if (!lab->clients->any_turned && validator == world_own_validator(&lab->world, id)) {
		lab->clients->any_turned = lab->world.nodes[validator].n_downs > 0 || failover_is_out(&lab->world, validator);
	}
	if (lab->common->failover == FAILOVER_NEXT || id < n) {
		if (validator != client->believed_leader) {
			return false;
		}
		client->believed_leader = (validator + 1) % n;
		return true;
	}
	if (client->silent == NULL) {
		client->silent = arena_array(&lab->world.arena, uint64_t, set_words(lab));
		client->believed_leader = (validator + (id - n) / n) % n; /* a validator's clients begin at different ones */
	}
	const bool is_news = !is_silent(client, validator);
	client->silent[validator / 64] |= UINT64_C(1) << validator % 64;
	return is_news;
}

void failover_served(struct lab *lab, uint32_t id, uint32_t validator)
{
	if (validator < lab->world.n_validators) {
		lab->clients->list[id].silent[validator / 64] &= ~(UINT64_C(1) << validator % 64);
	}
}

uint32_t failover_choose(struct lab *lab, uint32_t id)
{
	struct client *client = &lab->clients->list[id];
	const uint32_t n = lab->world.n_validators;
	const uint32_t own = lab->membership != NULL ? membership_own_member(lab, id)
												 : world_own_validator(&lab->world, id);
	assert(client->silent != NULL);
	if (!is_silent(client, own)) {
		return client->believed_leader = own;
	}
	for (uint32_t step = 1; step <= n; step++) {
		const uint32_t next = (client->believed_leader + step) % n;
		if (!is_silent(client, next) && (lab->membership == NULL || membership_next_known(lab, id, next) == next)) {
			return client->believed_leader = next;
		}
	}
	/* All were silent, as in an outage, so the client begins anew. */
	memset(client->silent, 0, set_words(lab) * sizeof(*client->silent));
	return client->believed_leader = own;
}

/* The numbers of some validators, for a sentence. */
struct named {
	uint32_t n;
	char text[NAMED_MAX * 12 + 16];
};

static void name(struct named *named, uint32_t validator)
{
	const size_t at = strlen(named->text);
	if (named->n < NAMED_MAX) {
		snprintf(named->text + at, sizeof(named->text) - at, "%s%u", at > 0 ? ", " : "", validator);
	} else if (named->n == NAMED_MAX) {
		snprintf(named->text + at, sizeof(named->text) - at, " and others");
	}
	named->n++;
}

static const char *advice(const struct lab *lab)
{
	if (lab->common->failover == FAILOVER_NEXT) {
		return "To divide a failed validator's requests among all others, set `workload.failover: spread`";
	}
	return "Make `workload.clients` a multiple of the number of validators, and set `workload.client_timeout` above the latency";
}

static void remark_on_shares(const struct lab *lab)
{
	const uint64_t *n_received = lab->clients->n_received;
	double n_requests = 0, n_up = 0;
	for (uint32_t i = 0; i < lab->world.n_validators; i++) {
		if (!failover_is_out(&lab->world, i)) {
			n_requests += (double)n_received[i];
			n_up++;
		}
	}
	struct named busy = {0};
	for (uint32_t i = 0; i < lab->world.n_validators; i++) {
		if ((double)n_received[i] * n_up > UNEVEN * n_requests && !failover_is_out(&lab->world, i)) {
			name(&busy, i);
		}
	}
	if (busy.n > 0) {
		outside_add_note(lab->environment,
			NOTE("uneven-failover", PHRASE("validator%s %s", busy.n > 1 ? "s" : "", busy.text), PHRASE("%g", UNEVEN),
				advice(lab)));
	}
}

/* If most proposers have full blocks, the whole system is overloaded, which other notes say. */
static void remark_on_blocks(const struct lab *lab)
{
	const struct protocol_traits traits = protocol_traits_of(&lab->scenario->protocol);
	struct named full = {0};
	for (uint32_t i = 0; traits.has_full_blocks != NULL && i < lab->world.n_validators; i++) {
		const struct node *node = protocol_node(&lab->world.nodes[i]);
		bool is_full = false;
		if (node != NULL && !node->byzantine) {
			FROM_TRAFFIC(&lab->world, i, is_full, traits.has_full_blocks(node));
		}
		if (is_full) {
			name(&full, i);
		}
	}
	if (full.n > 0 && 3 * full.n <= lab->world.n_validators) {
		outside_add_note(
			lab->environment, NOTE("full-blocks", PHRASE("validator%s %s", full.n > 1 ? "s" : "", full.text)));
	}
}

void failover_remark(const struct lab *lab)
{
	if (lab->clients->n_received != NULL && lab->clients->any_turned) {
		remark_on_shares(lab);
	}
	if (lab->app->has_clients && lab->clients->policy == CLIENT_OWN_FIRST) {
		remark_on_blocks(lab);
	}
}
