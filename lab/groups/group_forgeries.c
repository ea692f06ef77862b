/* Lets an attacker forge the messages of both layers. Each forgery goes to the protocol of the message's layer, and changes
 * nothing if that protocol lacks it. */
#include "groups_inner.h"

struct node *groups_seat(const struct node *node, const struct message *message)
{
	return layers_is_inner(groups_of(node)->layers, message->kind) ? member_of(node)->seat : upper_seat(node);
}

enum message_role groups_role(const struct lab *lab, const struct message *message)
{
	const struct protocol_forgery *forgery = layers_protocol_of(groups_in(lab)->layers, message)->forgery;
	const struct message own = layers_unwrap(groups_in(lab)->layers, message);
	return forgery == NULL || own.kind < MESSAGE_PROTOCOL ? ROLE_OTHER : forgery->role(&own);
}

const struct protocol_forgery *groups_forgery(const struct lab *lab, const struct message *message)
{
	return &groups_in(lab)
				->forgeries[layers_is_inner(groups_in(lab)->layers, message->kind) ? LAYER_INNER : LAYER_UPPER];
}

/* Only a representative can invent a decision, and only if its members check no certificate. Other attackers can reorder the
 * entries, as they do with requests, or leave out a single one. */
const struct batch *groups_other_version(struct node *seat, const struct batch *honest, uint32_t version)
{
	if (!is_inner_seat(seat)) {
		return NULL;
	}
	if (groups_of(seat)->n_signatures > 0 || !represents(node_real(seat))) {
		return honest->n == 1 ? node_batch(seat, NULL, 0) : NULL;
	}
	transaction_id *entries = arena_array(&seat->world->arena, transaction_id, honest->n);
	for (uint32_t i = 0; i < honest->n; i++) {
		const transaction_id entry = honest->transactions[i];
		entries[i] = entry % ENTRY_SORTS == ENTRY_DECISION ? entry_of(entry / ENTRY_SORTS, ENTRY_FORGED) : entry;
	}
	return node_batch(seat, entries, honest->n);
}

uint32_t groups_audience(const struct seating *seating, const struct lab *lab, uint32_t to, bool in_halves)
{
	uint32_t n_honest = 0, n_before = 0;
	for (uint32_t i = 0; i < seating->m; i++) {
		const bool is_honest = !lab->world.nodes[seating->members[i]].byzantine;
		n_honest += is_honest;
		n_before += is_honest && i < seating->seat_of[to];
	}
	return in_halves ? n_before >= (n_honest + 1) / 2 : n_before;
}

/* A copy in the hands of its own protocol, which sees the seat as its sender. */
struct forging {
	struct node *seat;
	const struct protocol_forgery *forgery; /* without any function if the node cannot forge the copy */
	struct message own;
};

static struct forging begin(struct node *node, const struct message *copy)
{
	static const struct protocol_forgery none;
	struct node *seat = groups_seat(node, copy);
	struct forging at = {seat, groups_protocol_of(seat)->forgery, layers_unwrap(groups_of(node)->layers, copy)};
	at.own.from = seat->id & (SIM_NODES_MAX - 1);
	if (at.forgery == NULL || at.own.kind < MESSAGE_PROTOCOL || node_real(seat) != node) {
		at.forgery = &none;
	}
	return at;
}

static bool end(const struct forging *at, struct message *copy, bool result)
{
	*copy = at->own;
	copy->kind = seating_kind(at->seat->seating, copy->kind);
	copy->from = node_real(at->seat)->id & (SIM_NODES_MAX - 1);
	return result;
}

static bool propose(struct node *node, struct message *copy, forgery_choose choose, void *context)
{
	struct forging at = begin(node, copy);
	return at.forgery->propose != NULL && end(&at, copy, at.forgery->propose(at.seat, &at.own, choose, context));
}

static bool grant(struct node *node, struct message *copy)
{
	struct forging at = begin(node, copy);
	return at.forgery->grant != NULL && end(&at, copy, at.forgery->grant(at.seat, &at.own));
}

static bool acknowledge(struct node *node, struct message *copy, uint64_t ahead)
{
	struct forging at = begin(node, copy);
	return at.forgery->acknowledge != NULL && end(&at, copy, at.forgery->acknowledge(at.seat, &at.own, ahead));
}

static bool bend(struct node *node, struct message *copy, enum certificate_bend how)
{
	struct forging at = begin(node, copy);
	return at.forgery->bend != NULL && end(&at, copy, at.forgery->bend(at.seat, &at.own, how));
}

static bool campaign(struct node *node, struct message *copy, uint64_t view)
{
	struct forging at = begin(node, copy);
	return at.forgery->campaign != NULL && end(&at, copy, at.forgery->campaign(at.seat, &at.own, view));
}

static void vote(struct node *node, struct message *copy, const struct batch *batch)
{
	struct forging at = begin(node, copy);
	if (at.forgery->vote != NULL) {
		at.forgery->vote(at.seat, &at.own, batch);
		end(&at, copy, true);
	}
}

static void inflate(struct node *node, struct message *copy, uint64_t by)
{
	struct forging at = begin(node, copy);
	if (at.forgery->inflate != NULL) {
		at.forgery->inflate(at.seat, &at.own, by);
		end(&at, copy, true);
	}
}

static void claim(struct node *node, struct message *copy)
{
	struct forging at = begin(node, copy);
	if (at.forgery->claim != NULL) {
		at.forgery->claim(at.seat, &at.own);
		end(&at, copy, true);
	}
}

static void miscode(struct node *node, struct message *copy)
{
	struct forging at = begin(node, copy);
	if (at.forgery->miscode != NULL) {
		at.forgery->miscode(at.seat, &at.own);
		end(&at, copy, true);
	}
}

/* Attacks use `grant` where `vote` is missing. */
static struct protocol_forgery wrap(const struct protocol *protocol)
{
	const bool has_votes = protocol->forgery != NULL && protocol->forgery->vote != NULL;
	return (struct protocol_forgery){.propose = propose,
		.vote = has_votes ? vote : NULL,
		.grant = grant,
		.acknowledge = acknowledge,
		.inflate = inflate,
		.claim = claim,
		.bend = bend,
		.campaign = campaign,
		.miscode = miscode};
}

void group_forgeries_wrap(struct groups *groups)
{
	groups->forgeries[LAYER_UPPER] = wrap(groups->layers->upper);
	groups->forgeries[LAYER_INNER] = wrap(groups->layers->inner);
}
