/* The struct protocol that the laboratory sees with `groups`. Its nodes are the validators, and it passes each event on to
 * one of their seats. After that handler, the representative submits new decisions, and the upper seat may move. */
#include "groups_inner.h"

#include "replicas/replicas.h"

#include <stdlib.h>

/* --- Submitting entries --- */

static void give_entry(struct node *seat, transaction_id entry)
{
	const struct message request = {.kind = MESSAGE_REQUEST,
		.class = CLASS_CLIENT,
		.from = seat->id & (SIM_NODES_MAX - 1),
		.size_bytes = entry_bytes(seat, entry),
		.instance = entry};
	groups_of(seat)->layers->inner->receive(ready_seat(seat), &request);
}

/* The representative is its group's client, so it sends an entry where a client of that protocol would send a request. */
static void submit(struct node *seat, transaction_id entry, bool is_repeated)
{
	const enum client_policy policy = groups_of(seat)->layers->inner->client;
	if (policy == CLIENT_BROADCAST || (policy == CLIENT_TO_ALL && is_repeated)) {
		struct message *request = node_message(
			seat, MESSAGE_REQUEST, is_repeated ? CLASS_CONTROL : CLASS_AGREEMENT, entry_bytes(seat, entry));
		request->instance = entry;
		node_multicast(seat, request);
	}
	give_entry(seat, entry);
}

static uint64_t n_executed(const struct node *node)
{
	return replica_of(lab_of(node), node->id)->applied;
}

/* Many clients time out together, so the representative waits as long as they do before it repeats its entries again. */
static void repeat_entries(struct node *node)
{
	const struct group_member *member = member_of(node);
	struct mandate *mandate = &member->group->mandate;
	if (node->world->now < mandate->quiet_until_ns) {
		return;
	}
	mandate->quiet_until_ns = sim_time_add(node->world->now, lab_of(node)->common->client_timeout_ns);
	for (uint64_t k = n_executed(node) + 1; k <= mandate->n_submitted; k++) {
		if (!has_ordered(member, k, ENTRY_DECISION)) {
			submit(member->seat, entry_of(k, ENTRY_DECISION), true);
		}
	}
}

/* --- The upper seat --- */

static uint64_t view(const struct node *node)
{
	return groups_of(node)->layers->upper->view(upper_seat(node));
}

static uint64_t height(const struct node *node)
{
	return groups_of(node)->layers->upper->height(upper_seat(node));
}

static void restart_upper(struct node *node)
{
	seat_timers_clear(upper_seat(node));
	groups_of(node)->layers->upper->restart(ready_seat(upper_seat(node)));
}

static void take_upper_seat(struct node *node)
{
	struct groups *groups = groups_of(node);
	node_log(node, "new leader of its group -> represent the group");
	seat_move(upper_seat(node), node->id);
	groups_weigh(lab_of(node), member_of(node)->group);
	member_of(node)->has_represented = true;
	restart_upper(node);
	if (upper_leader(node) == node->id) {
		groups->below.leads(node, view(node), LEAD_CHANGE);
	}
}

/* Each handler ends here, so that neither protocol is entered in the middle of a step. */
static void settle(struct node *node)
{
	struct group_member *member = member_of(node);
	struct group *group = member->group;
	struct mandate *mandate = &group->mandate;
	while (node->alive) {
		if (group->successor == node->id) {
			group->successor = NODE_NONE;
			mandate->n_submitted = n_executed(node);
			if (!represents(node)) {
				take_upper_seat(node);
			}
		} else if (mandate->n_submitted < mandate->n_decisions && represents(node)) {
			submit(member->seat, entry_of(++mandate->n_submitted, ENTRY_DECISION), false);
		} else if (member->owes_probe) {
			member->owes_probe = false;
			give_entry(member->seat, entry_of(member->n_probes, ENTRY_PROBE));
		} else {
			break;
		}
	}
	node->world->is_unsettled = false;
}

/* --- Messages --- */

/* Writes the message as the receiver's seat knows it, and returns this seat. NULL: the message is for no seat of the node. */
static struct node *unwrap(struct node *node, const struct message *message, struct message *own)
{
	const struct groups *groups = groups_of(node);
	struct node *seat = NULL;
	uint32_t from = NODE_NONE;
	if (layers_is_inner(groups->layers, message->kind)) {
		seat = groups->members[node->id].seat;
		from = seat->seating->seat_of[message->from];
	} else if (represents(node) && message->kind < MESSAGE_PROTOCOL) {
		seat = upper_seat(node);
		from = seating_number(seat->seating, node->world, message->from);
	} else if (represents(node) && groups->members[message->from].has_represented) {
		seat = upper_seat(node);
		from = group_index(groups, message->from); /* the sender may have lost its seat since */
	}
	*own = layers_unwrap(groups->layers, message);
	own->from = from & (SIM_NODES_MAX - 1);
	return from != NODE_NONE ? seat : NULL;
}

static void receive_overdue(struct node *node)
{
	node_log(node, "a client waits -> test the group's leader");
	member_of(node)->owes_probe = true;
	if (represents(node)) {
		repeat_entries(node);
	}
}

static __attribute__((noinline)) void receive_other(struct node *node, const struct message *message)
{
	const bool is_request = message->kind == MESSAGE_REQUEST;
	struct message own;
	if (is_request && replica_executed(node, (transaction_id)message->instance)) {
		node_log(node, "request already executed -> reply again");
		groups_of(node)->below.reply(node, (transaction_id)message->instance, view(node));
	} else if (is_request && (message->flags & REQUEST_OVERDUE) != 0) {
		receive_overdue(node);
	} else {
		struct node *seat = unwrap(node, message, &own);
		if (seat != NULL) {
			groups_protocol_of(seat)->receive(ready_seat(seat), &own);
		} else {
			node_log(node, "no seat in the layer of this message -> ignore it");
		}
	}
	settle(node);
}

/* Nearly all messages are of the group's protocol, and go to an honest validator. */
static void receive(struct node *node, const struct message *message)
{
	const struct groups *groups = groups_of(node);
	const unsigned offset = groups->layers->kind_offset;
	if (message->kind < MESSAGE_PROTOCOL + offset || node->byzantine) {
		receive_other(node, message);
		return;
	}
	const struct group_place sender = groups->places[message->from];
	if (sender.group_i == group_index(groups, node->id)) {
		struct node *seat = node->world->seats[node->id];
		struct message own = *message;
		own.kind = (uint8_t)(message->kind - offset);
		own.from = sender.seat_i & (SIM_NODES_MAX - 1);
		groups->layers->inner->receive(seat, &own);
		seat_settle(seat);
	}
}

/* Members check the certificate of a decision instead of the signatures of its requests. */
static struct unverified unverified(struct node *node, const struct message *message)
{
	struct message own;
	struct node *seat = node->id < node->n_validators ? unwrap(node, message, &own) : NULL;
	if (seat == NULL || own.kind < MESSAGE_PROTOCOL) {
		return message_unverified(message);
	}
	const unverified_in of_layer = groups_of(node)->unverified[is_inner_seat(seat) ? LAYER_INNER : LAYER_UPPER];
	struct unverified shown = of_layer != NULL ? of_layer(seat, &own) : message_unverified(message);
	if (is_inner_seat(seat)) {
		shown.n_transactions = 0;
	}
	return shown;
}

/* --- Other events --- */

/* Adds the offset to each kind in a set of MESSAGE_KIND_BIT. */
static uint64_t kinds_shifted(uint64_t kinds, unsigned offset)
{
	return kinds << offset % 64 | kinds >> -offset % 64;
}

static void start_seats(const struct seating *seating, enum layer layer)
{
	for (struct node *seat = seating->seats; seat < seating->seats + seating->m; seat++) {
		struct world *world = seat->world;
		if (world->stopped) {
			return;
		}
		groups_protocol_of(seat)->start(ready_seat(seat));
		if (world->unverified != NULL && world->unverified != unverified) {
			struct groups *groups = groups_of(seat);
			groups->unverified[layer] = world->unverified;
			groups->inspected_kinds |= kinds_shifted(world->inspected_kinds, seating->kind_offset);
			node_verify_only(seat, groups->inspected_kinds, unverified);
		}
	}
}

/* A protocol starts in the order of its seats, which need not be that of the validators. */
static void start(struct node *node)
{
	const struct groups *groups = groups_of(node);
	if (node->id > 0) {
		return;
	}
	start_seats(&groups->representatives, LAYER_UPPER);
	for (uint32_t g = 0; g < groups->representatives.m; g++) {
		start_seats(&groups->list[g].seating, LAYER_INNER);
	}
}

static void timer(struct node *node, unsigned which)
{
	groups_of(node)->layers->inner->timer(ready_seat(member_of(node)->seat), which);
	settle(node);
}

void handlers_upper_timer(struct node *seat, unsigned timer)
{
	groups_of(seat)->layers->upper->timer(ready_seat(seat), timer);
	settle(node_real(seat));
}

static void restart(struct node *node)
{
	groups_of(node)->layers->inner->restart(ready_seat(member_of(node)->seat));
	if (represents(node)) {
		member_of(node)->group->mandate.n_submitted = n_executed(node);
		restart_upper(node);
	}
	settle(node);
}

static void finish(struct node *node)
{
	const struct layers *layers = groups_of(node)->layers;
	if (node->id == 0) {
		free(groups_of(node)->flights.list);
	}
	if (layers->inner->finish != NULL) {
		layers->inner->finish(member_of(node)->seat);
	}
	if (layers->upper->finish != NULL && represents(node)) {
		layers->upper->finish(upper_seat(node));
	}
}

static uint64_t bytes(const struct node *node)
{
	const struct layers *layers = groups_of(node)->layers;
	uint64_t sum = layers->inner->bytes != NULL ? layers->inner->bytes(member_of(node)->seat) : 0;
	if (layers->upper->bytes != NULL && represents(node)) {
		sum += layers->upper->bytes(upper_seat(node));
	}
	return sum;
}

/* The upper seat can move within a view, so two validators may lead the same one. */
static bool shares_views(const void *settings)
{
	return true;
}

static void set_short_way(struct seating *seating, const struct protocol *protocol)
{
	seating->short_way = protocol->receive;
	seating->settle = settle;
	seating->long_way = receive;
}

void groups_bypass(struct lab *lab, void (*below)(struct node *, const struct message *),
	void (*layer)(struct node *, const struct message *))
{
	if (!has_groups(lab) || below != groups_in(lab)->representatives.long_way) {
		return;
	}
	struct groups *groups = groups_in(lab);
	groups->representatives.long_way = layer;
	for (uint32_t g = 0; g < groups->layers->n_groups; g++) {
		groups->list[g].seating.long_way = layer;
	}
}

void handlers_wrap(struct groups *groups)
{
	const struct layers *layers = groups->layers;
	const struct protocol *both = &layers->both;
	set_short_way(&groups->representatives, layers->upper);
	for (uint32_t g = 0; g < layers->n_groups; g++) {
		set_short_way(&groups->list[g].seating, layers->inner);
	}
	groups->of_validators = (struct protocol){.plugin = both->plugin,
		.byzantine = both->byzantine,
		.ordered = true,
		.leader_based = both->leader_based,
		.caveat = both->caveat != NULL ? both->caveat : groups->layers->inner->caveat,
		.client = both->client,
		.message_names = both->message_names,
		.messages = both->messages,
		.words = both->words,
		.kpis = both->kpis,
		.quorum = both->quorum,
		.reply_quorum = both->reply_quorum,
		.faulty_most = both->faulty_most,
		.patience = both->patience,
		.planned_wait_ns = both->planned_wait_ns,
		.slotted = both->slotted,
		.signing = both->signing,
		.shares_views = shares_views,
		.start = start,
		.receive = receive,
		.timer = timer,
		.restart = restart,
		.finish = finish,
		.bytes = layers->inner->bytes != NULL || layers->upper->bytes != NULL ? bytes : NULL,
		.view = view,
		.height = both->height != NULL ? height : NULL,
		.leader = upper_leader};
}
