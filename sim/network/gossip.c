#include "engine/builtin.h"
#include "gossip_inner.h"

#include <string.h>

static const struct param params[] = {
	{PARAM(INT, "fanout", struct gossip_settings, fanout), .no_limit = {"all|unlimited", INT64_MAX}, RANGE(1, 1e6),
		.fallback = "all", .unit = "validators",
		.help = "number of peers, chosen at random each time, to which a validator forwards a message"},
	{PARAM(CHOICE, "push", struct gossip_settings, push), .choices = "on|lazy|bitcoin", .fallback = "on",
		.help = "how a validator passes a message on to its peers. With `on`, it sends the whole message. With "
				"`lazy`, it announces the message, and sends it only on request. `bitcoin` is like `lazy`, but the "
				"validator first validates the message, announces it only to peers that have not announced it "
				"themselves, and may use compact blocks"},
	{PARAM(DURATION, "validation", struct gossip_settings, validation_ns), RANGE(0, 1e12), .fallback = "0 s",
		.unit = "s", .when = "push = bitcoin",
		.help = "time per MB that a validator needs to validate a message before it uses or announces it. "
				"Point-to-point messages are delayed by this time too"},
	{PARAM(BYTES, "compact", struct gossip_settings, compact_bytes), .flags = PARAM_NONE, RANGE(1, 1e9),
		.fallback = "none", .when = "push = bitcoin",
		.help = "size of a compact block (BIP 152), which is sent in place of any larger block. With `none`, whole "
				"blocks are sent"},
	{PARAM(REAL, "incomplete", struct gossip_settings, incomplete), .flags = PARAM_PERCENT, RANGE(0, 1),
		.fallback = "0", .when = "compact != none",
		.help = "probability that a validator is missing some transactions of a compact block, and needs another "
				"round trip to fetch them"},
	{PARAM(REAL, "missing", struct gossip_settings, missing), .flags = PARAM_PERCENT, RANGE(0, 1), .fallback = "0.1",
		.when = "incomplete > 0",
		.help = "size of the transactions that a validator must fetch when a compact block is incomplete, as a "
				"fraction of the full block"},
	{PARAM(INT, "high_bandwidth", struct gossip_settings, high_bandwidth), RANGE(0, 100), .fallback = "3",
		.unit = "validators", .when = "compact != none",
		.help = "number of peers that push compact blocks to a validator unasked, before validating them (the "
				"high-bandwidth mode of BIP 152, which allows at most three). A validator chooses the peers that "
				"were most recently the first to deliver a block"},
#ifdef SYNOD_PLANTED
	{PARAM(BOOL, "forgets", struct gossip_settings, forgets), .fallback = "off",
		.help = "an intentional bug, for tests"},
#define FORGETS(world) (settings_of(world)->forgets)
#else
#define FORGETS(world) false
#endif
	PARAM_END,
};

static const struct plugin flood_plugin = {PLUGIN("flood", params, struct gossip_settings),
	.summary = "flooding: each validator forwards every message that is new to it"};

const struct plugin *const builtin_gossip[] = {&flood_plugin, NULL};

static const struct gossip_settings *settings_of(const struct world *world)
{
	return world->settings.gossip;
}

void gossip_start(struct world *world)
{
	const struct gossip_settings *settings = settings_of(world);
	uint32_t n = world->n_validators;
	world->gossip = arena_new(&world->arena, struct gossip);
	world->gossip->to = arena_array(&world->arena, uint32_t, n);
	if (settings->fanout < n) {
		world->gossip->streams = arena_array(&world->arena, struct random_stream, n);
		for (uint32_t i = 0; i < n; i++) {
			world_key(world, &world->gossip->streams[i].key, RANDOM_GOSSIP, i);
		}
	}
	if (settings->push == GOSSIP_PUSH_BITCOIN) {
		bitcoin_start(world);
	}
}

static bool has(const uint64_t *bits, uint32_t i)
{
	return (bits[i >> 6] >> (i & 63) & 1) != 0;
}

static void add(uint64_t *bits, uint32_t i)
{
	bits[i >> 6] |= UINT64_C(1) << (i & 63);
}

static struct flood *flood_take(struct world *world)
{
	struct gossip *gossip = world->gossip;
	size_t n_words = (world->n_validators + 63) / 64;
	struct flood *flood = gossip->free;
	if (flood == NULL) {
		flood = arena_new(&world->arena, struct flood);
		flood->have = arena_array(&world->arena, uint64_t, n_words);
		flood->asked = arena_array(&world->arena, uint64_t, n_words);
	} else {
		gossip->free = flood->next_free;
		memset(flood->have, 0, n_words * sizeof(*flood->have));
		memset(flood->asked, 0, n_words * sizeof(*flood->asked));
	}
	gossip->n_open++;
	flood->n_have = 0;
	flood->requests = NULL;
	flood->number = ++gossip->n_floods;
	return flood;
}

struct message *flood_hop(struct node *node, const struct flood *flood, unsigned kind)
{
	const struct message *said = &flood->message;
	bool whole = kind == MESSAGE_GOSSIP;
	struct message *message = node_message(
		node, kind, (enum message_class)said->class, whole ? said->size_bytes : ANNOUNCEMENT_BYTES);
	if (whole) { /* every receiver verifies the same signatures */
		message->flags = said->flags;
		message->shown = said->shown;
		message->shown_shift = said->shown_shift;
	}
	message->view = said->view;
	message->instance = said->instance;
	message->digest = said->digest;
	message->extra = flood->number;
	message->body = flood;
	return message;
}

uint32_t gossip_choose(const struct node *node, uint32_t n)
{
	struct gossip *gossip = node->world->gossip;
	int64_t fanout = settings_of(node->world)->fanout;
	for (uint32_t i = 0; n > fanout && i < fanout; i++) {
		uint32_t other = i + (uint32_t)random_below(&gossip->streams[node->id], n - i), taken = gossip->to[other];
		gossip->to[other] = gossip->to[i];
		gossip->to[i] = taken;
	}
	return n > fanout ? (uint32_t)fanout : n;
}

/* Passes the message on to the node's peers, or to some of them, except those that it has the message from. */
static void pass_on(struct node *node, const struct flood *flood, uint32_t from)
{
	struct world *world = node->world;
	struct gossip *gossip = world->gossip;
	const struct gossip_settings *settings = settings_of(world);
	uint32_t n_peers, n = 0;
	const uint32_t *peers = node_peers(node, &n_peers);
	for (uint32_t i = 0; i < n_peers; i++) {
		if (peers[i] != from && peers[i] != flood->message.from) {
			gossip->to[n++] = peers[i];
		}
	}
	n = gossip_choose(node, n);
	if (n > 0) {
		bool lazy = settings->push == GOSSIP_PUSH_LAZY;
		node_send_many(node, gossip->to, n, flood_hop(node, flood, lazy ? MESSAGE_ANNOUNCED : MESSAGE_GOSSIP));
	}
}

void flood_count(const struct node *node, struct flood *flood)
{
	if (!FORGETS(node->world)) {
		add(flood->have, node->id);
	}
	flood->n_have++;
}

bool flood_awaited(const struct flood *flood, uint32_t validator)
{
	return flood->stages != NULL ? bitcoin_awaited(flood, validator) : !has(flood->have, validator);
}

void flood_give_up(struct flood *flood, uint32_t validator)
{
	if (flood->stages != NULL) {
		bitcoin_give_up(flood, validator);
	} else {
		flood->asked[validator >> 6] &= ~(UINT64_C(1) << (validator & 63));
	}
}

void gossip_say(struct node *node, struct message *message)
{
	struct world *world = node->world;
	struct packet *packet = (struct packet *)message;
	uint32_t index = packet->next_free;
	struct flood *flood = flood_take(world);
	message->number = node->traffic->n_multicasts++ | (uint32_t)node->twin << 31;
	flood->message = *message;
	packet->remaining = 1;
	packet_release(world, index, packet);
	if (settings_of(world)->push == GOSSIP_PUSH_BITCOIN) {
		bitcoin_say(node, flood);
	} else {
		flood_count(node, flood);
		pass_on(node, flood, NODE_NONE);
	}
}

static bool all_have(const struct world *world, const struct flood *flood)
{
	uint32_t n = 0;
	for (uint32_t i = 0; i < (world->n_validators + 63) / 64; i++) {
		n += (uint32_t)__builtin_popcountll(flood->have[i]);
	}
	return n == world->n_validators;
}

void flood_deliver(struct node *node, struct flood *flood)
{
	struct world *world = node->world;
	struct gossip *gossip = world->gossip;
	world->ops->receive(node, &flood->message);
	if (flood->n_have == world->n_validators) {
		if (!all_have(world, flood) && world->ops->told_again != NULL) {
			world->ops->told_again(node);
		}
		gossip->n_open--;
		gossip->n_noted_open -= flood->number <= gossip->noted;
		flood->next_free = gossip->free;
		gossip->free = flood;
		flood->number = 0;
	}
}

void gossip_arrived(struct node *node, const struct message *message)
{
	struct flood *flood = flood_of(message);
	if (flood == NULL) {
		return;
	}
	if (settings_of(node->world)->push == GOSSIP_PUSH_BITCOIN) {
		bitcoin_arrived(node, flood, message);
	} else if (message->kind == MESSAGE_ASKED) {
		request_answer(node, flood, message->from, flood_hop(node, flood, MESSAGE_GOSSIP));
	} else if (has(flood->have, node->id)) {
		return;
	} else if (message->kind == MESSAGE_GOSSIP) {
		flood_count(node, flood);
		pass_on(node, flood, message->from);
		flood_deliver(node, flood);
	} else if (!has(flood->asked, node->id)) {
		add(flood->asked, node->id);
		request_send(node, flood, message->from, GOSSIP_WHOLE);
	} else {
		request_note_announcer(node->world, flood, node->id, message->from);
	}
}

const struct message *gossip_said(const struct message *message)
{
	bool is_hop = message->kind >= MESSAGE_GOSSIP && message->kind <= MESSAGE_ASKED;
	const struct flood *flood = is_hop ? flood_of(message) : NULL;
	return flood != NULL ? &flood->message : message;
}

const struct message *gossip_news(const struct node *node, const struct message *hop)
{
	const struct flood *flood = flood_of(hop);
	return flood == NULL || has(flood->have, node->id) ? NULL : &flood->message;
}

enum gossip_part gossip_part_of(const struct message *hop)
{
	return (enum gossip_part)(hop->extra >> PART_SHIFT);
}

void gossip_note(struct gossip *gossip)
{
	gossip->noted = gossip->n_floods;
	gossip->n_noted_open = gossip->n_open;
}

bool gossip_landed(const struct gossip *gossip)
{
	return gossip->n_noted_open == 0;
}

uint32_t gossip_hops(const struct gossip_settings *settings, uint32_t n_links)
{
	bool completes = settings->push == GOSSIP_PUSH_BITCOIN && settings->compact_bytes > 0 && settings->incomplete > 0;
	return n_links * (settings->push == GOSSIP_PUSH_ON ? 1 : completes ? 5 : 3);
}
