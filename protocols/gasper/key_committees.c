/* The keys of each node, the committees of each slot, and the subnets in which they vote (validator.md and
 * p2p-interface.md of the consensus specification). */
#include "keys.h"
#include "base/list_search.h"

/* The meshes of a slot are its subnets, and these two. */
enum { MESH_BLOCKS = 64, MESH_AGGREGATES, N_MESHES };

/* The beacon's round for the subscriptions. Proposers and committees use the rounds from 0 on. */
#define ROUND_SUBSCRIPTIONS UINT64_MAX

static void deal_keys(struct node *node, struct keys *keys)
{
	const struct gasper_settings *settings = gasper_settings_of(node);
	struct random_stream stream = node_beacon(node, ROUND_SUBSCRIPTIONS);
	double power = 0;
	for (uint32_t i = 0; i < node->n_validators; i++) {
		power += gasper_power(settings, NULL, i);
		keys->first_key[i + 1] = keys_within(settings, power);
		for (uint32_t key = keys->first_key[i]; key < keys->first_key[i + 1]; key++) {
			keys->host[key] = i;
		}
		keys->first_subnet[i] = (uint8_t)random_below(&stream, (uint64_t)settings->subnets);
	}
}

void keys_start(struct node *node)
{
	const struct gasper_settings *settings = gasper_settings_of(node);
	struct gasper_common *common = gasper_of(node)->common;
	if (common->keys != NULL) {
		return;
	}
	struct arena *arena = node_arena(node);
	struct keys *keys = common->keys = arena_new(arena, struct keys);
	uint32_t n = node->n_validators, n_keys = (uint32_t)settings->keys;
	/* The specification's heartbeat is 0.7 s, in slots of 12 s. */
	const struct mesh_settings mesh = {
		.degree = (uint32_t)settings->peers, .heartbeat_ns = settings->chain.interval_ns * 7 / 120};
	keys->network = mesh_network_create(node, &mesh);
	keys->places_max = n_keys / (uint32_t)settings->slots + 1;
	keys->committee_words = bits_words(keys->places_max / (uint32_t)settings->subnets + 1) + 1;
	keys->first_key = arena_array(arena, uint32_t, n + 1);
	keys->host = arena_array(arena, uint32_t, n_keys);
	keys->signed_source = arena_array(arena, uint32_t, n_keys);
	keys->order = arena_array(arena, uint32_t, n_keys);
	keys->first_subnet = arena_array(arena, uint8_t, n);
	keys->slots = arena_array(arena, struct keys_slot, 2 * settings->slots);
	keys->members = arena_array(arena, uint32_t, n);
	keys->known = arena_array(arena, uint64_t, bits_words(keys->places_max) + keys->committee_words);
	keys->counted = arena_array(arena, uint64_t, bits_words(n_keys));
	deal_keys(node, keys);
}

uint32_t keys_n_aggregators(const struct node *node, const struct keys_committee *committee)
{
	uint32_t most = (uint32_t)gasper_settings_of(node)->aggregators, n = committee->to - committee->from;
	return n < most ? n : most;
}

struct keys_committee *keys_committee_at(const struct node *node, const struct keys_slot *slot, uint32_t place)
{
	return &slot->committees[((place + 1) * (uint32_t)gasper_settings_of(node)->subnets - 1) / slot->n_places];
}

static void allocate(struct node *node, struct keys_slot *slot)
{
	const struct gasper_settings *settings = gasper_settings_of(node);
	const struct keys *keys = keys_of(node);
	struct arena *arena = node_arena(node);
	slot->keys = arena_array(arena, uint32_t, keys->places_max);
	slot->seats = arena_array(arena, uint32_t, keys->places_max);
	slot->vote_of = arena_array(arena, uint32_t, keys->places_max);
	slot->first_seat = arena_array(arena, uint32_t, node->n_validators + 1);
	slot->marks = arena_array(arena, uint64_t, node->n_validators);
	slot->committees = arena_array(arena, struct keys_committee, settings->subnets);
	int64_t n = keys->places_max / settings->subnets + 1;
	n = n < settings->aggregators ? n : settings->aggregators;
	for (int64_t i = 0; i < settings->subnets; i++) {
		struct keys_committee *committee = &slot->committees[i];
		committee->listeners = arena_array(arena, uint32_t, n);
		committee->heard = arena_array(arena, uint64_t, n * keys->committee_words);
		committee->aggregates = arena_array(arena, struct keys_aggregate, n);
	}
}

/* Sorts the places by node. */
static void seat(const struct node *node, struct keys_slot *slot)
{
	const uint32_t *host = keys_of(node)->host;
	memset(slot->first_seat, 0, (node->n_validators + 1) * sizeof(*slot->first_seat));
	for (uint32_t place = 0; place < slot->n_places; place++) {
		slot->first_seat[host[slot->keys[place]]]++;
	}
	for (uint32_t i = 0; i < node->n_validators; i++) {
		slot->first_seat[i + 1] += slot->first_seat[i];
	}
	for (uint32_t place = slot->n_places; place-- > 0;) {
		slot->seats[--slot->first_seat[host[slot->keys[place]]]] = place;
	}
}

static struct mesh_topic topic_of(const struct node *node, uint64_t slot, uint32_t which)
{
	return (struct mesh_topic){.n_signatures = 1,
		.name = (uint32_t)(slot * N_MESHES + which),
		.round = slot,
		.begin_ns = gasper_begins(gasper_settings_of(node), slot),
		/* ATTESTATION_PROPAGATION_SLOT_RANGE */
		.end_ns = gasper_begins(gasper_settings_of(node), slot + (uint64_t)gasper_settings_of(node)->slots + 1)};
}

/* A subnet consists of its subscribers, and of the nodes with the committee's aggregators, which join for the slot. */
static void form_committee(struct node *node, struct keys_slot *slot, uint32_t subnet)
{
	const struct gasper_settings *settings = gasper_settings_of(node);
	struct keys *keys = keys_of(node);
	struct keys_committee *committee = &slot->committees[subnet];
	uint32_t n_subnets = (uint32_t)settings->subnets, n = 0;
	committee->from = slot->n_places * subnet / n_subnets;
	committee->to = slot->n_places * (subnet + 1) / n_subnets;
	committee->n_aggregates = 0;
	for (uint32_t i = 0; i < keys_n_aggregators(node, committee); i++) {
		uint32_t host = keys->host[slot->keys[committee->from + i]];
		if (!numbers_have(committee->listeners, n, host)) {
			keys->members[n] = host;
			committee->listeners[n++] = host;
		}
	}
	committee->n_listeners = n;
	memset(committee->heard, 0, (size_t)n * keys->committee_words * sizeof(*committee->heard));
	for (uint32_t i = 0; i < node->n_validators; i++) {
		uint32_t first = keys->first_subnet[i], distance = subnet + (subnet < first ? n_subnets : 0) - first;
		if (distance < settings->subscriptions && !numbers_have(committee->listeners, committee->n_listeners, i)) {
			keys->members[n++] = i;
		}
	}
	struct mesh_topic topic = topic_of(node, slot->slot, subnet);
	topic.deliver = keys_on_attestations;
	topic.arrivals = &keys->attestations;
	committee->subnet = mesh_create(keys->network, &topic, keys->members, n, committee->n_listeners);
}

static struct keys_slot *in_ring(const struct node *node, uint64_t slot)
{
	return &keys_of(node)->slots[slot % (2 * (uint64_t)gasper_settings_of(node)->slots)];
}

/* Nodes publish in the present slot only. */
static void release_meshes(const struct node *node, const struct keys_slot *slot)
{
	for (int64_t i = 0; i < gasper_settings_of(node)->subnets; i++) {
		mesh_release(slot->committees[i].subnet);
	}
	mesh_release(slot->aggregates);
}

static void begin_slot(struct node *node, uint64_t number)
{
	const struct gasper_settings *settings = gasper_settings_of(node);
	struct keys *keys = keys_of(node);
	struct keys_slot *slot = in_ring(node, number);
	uint64_t in_epoch = number % (uint64_t)settings->slots;
	if (keys->n_slots > 0) {
		release_meshes(node, in_ring(node, keys->n_slots - 1));
	}
	keys->n_slots = number + 1;
	if (slot->keys == NULL) {
		allocate(node, slot);
	}
	while (slot->inclusions != NULL) {
		struct keys_inclusion *inclusion = slot->inclusions;
		slot->inclusions = inclusion->next;
		inclusion->next = keys->unused;
		keys->unused = inclusion;
	}
	if (in_epoch == 0) {
		gasper_shuffle(node, number / (uint64_t)settings->slots, keys->order, (uint32_t)settings->keys);
	}
	slot->slot = number;
	slot->n_votes = 0;
	slot->n_places = (uint32_t)(keys_due(settings, in_epoch + 1) - keys_due(settings, in_epoch));
	memcpy(slot->keys, keys->order + keys_due(settings, in_epoch), slot->n_places * sizeof(*slot->keys));
	memset(slot->vote_of, 0, slot->n_places * sizeof(*slot->vote_of));
	memset(slot->marks, 0, node->n_validators * sizeof(*slot->marks));
	seat(node, slot);
	for (uint32_t subnet = 0; subnet < settings->subnets; subnet++) {
		form_committee(node, slot, subnet);
	}
	struct mesh_topic topic = topic_of(node, number, MESH_AGGREGATES);
	topic.deliver = keys_on_aggregate;
	topic.arrivals = &keys->aggregates;
	topic.n_signatures = 2; /* the aggregator's, and the proof of its selection */
	topic.n_aggregates = 1;
	slot->aggregates = mesh_create(keys->network, &topic, NULL, node->n_validators, node->n_validators);
}

uint64_t keys_oldest_slot(const struct node *node)
{
	uint64_t slots = (uint64_t)gasper_settings_of(node)->slots, epoch = gasper_slot(node) / slots;
	return epoch == 0 ? 0 : (epoch - 1) * slots;
}

struct keys_slot *keys_slot(struct node *node, uint64_t slot)
{
	const struct keys *keys = keys_of(node);
	while (keys->n_slots <= slot) {
		uint64_t oldest = keys_oldest_slot(node);
		begin_slot(node, keys->n_slots > oldest ? keys->n_slots : oldest);
	}
	struct keys_slot *found = in_ring(node, slot);
	assert(found->slot == slot);
	return found;
}

struct mesh *keys_block_mesh(struct node *node)
{
	struct keys *keys = keys_of(node);
	struct mesh_topic topic = topic_of(node, gasper_slot(node), MESH_BLOCKS);
	topic.deliver = keys_on_block;
	topic.arrivals = &keys->blocks;
	return mesh_create(keys->network, &topic, NULL, node->n_validators, node->n_validators);
}
