/* A multicast in a lasting seating, from its sending to the handlers of the seats.
 *
 * Nearly all messages of a run with groups are such multicasts. Their packet has the kind and the sender that the world knows,
 * since faults and traces need them. It is translated once for all receivers, and an undisturbed arrival then takes the
 * seating's `short_way`. All other arrivals are those of arrive.c. */
#include "world_inner.h"

#include <string.h>

/* The prefetch distance in events for a seat, for its state, which is found through the seat, and for the packet of a
 * multicast whose copies arrive together. Chosen. */
#define EXPECT_SEAT 3
#define EXPECT_STATE 1
#define EXPECT_MULTICAST 1

/* Gives a copy of the world's message the kind and the sender that the seats know. */
static inline void translate_for_seats(const struct seating *seating, struct message *copy)
{
	copy->kind = (uint8_t)(copy->kind - seating->kind_offset);
	copy->from = seating->seat_of[copy->from] & (SIM_NODES_MAX - 1);
}

/* --- Sending --- */

static __attribute__((noinline, cold)) void trace_to_members(const struct node *seat, const struct message *message)
{
	for (uint32_t i = 0; i < seat->n_validators; i++) {
		if (i != seat->id) {
			trace_sent(seat->world, seat->holder, seat->seating->members[i], message);
		}
	}
}

/* The packet of an EVENT_ARRIVE_SEAT is a translated copy. It has the index of the original in `next_free`, and releases the
 * original after its own last arrival. Returns the index of the copy. */
static uint32_t packet_for_seats(const struct node *seat, struct packet *original, uint32_t n_arrivals)
{
	struct packet *own = packet_copy(seat->world, &original->message);
	const uint32_t index = own->next_free;
	translate_for_seats(seat->seating, &own->message);
	own->next_free = original->next_free;
	own->remaining = n_arrivals;
	original->remaining = 1;
	return index;
}

/* Would arrivals take the short way at this moment? A seat that stands alone may move before a copy arrives. */
static bool expects_short_way(const struct world *world, const struct seating *seating)
{
	return seating->timers == nullptr && !world->queued && !world->filtered && world->ops->receive == seating->long_way;
}

/* Sends a numbered message to the other members, with an event for each copy. */
static __attribute__((noinline)) void send_to_members(const struct node *seat, struct packet *packet)
{
	const struct seating *seating = seat->seating;
	const uint32_t n = seating->m - 1, own = seat->id;
	memcpy(seating->receivers, seating->members, own * sizeof(*seating->members));
	memcpy(seating->receivers + own, seating->members + own + 1, (n - own) * sizeof(*seating->members));
	packet->remaining = n;
	const uint64_t arrival = expects_short_way(seat->world, seating)
		? handle_make(EVENT_ARRIVE_SEAT, 0, packet_for_seats(seat, packet, n))
		: handle_make(EVENT_ARRIVE, 0, packet->next_free);
	send_together(seat->holder, seating->receivers, n, &packet->message, arrival);
}

void seat_multicast(struct node *seat, struct message *message)
{
	const struct seating *seating = seat->seating;
	struct node *node = seat->holder;
	const uint32_t m = seating->m;
	if (!seating->is_lasting || node->shaped || m == 1 || m == node->n_validators || message->kind < MESSAGE_PROTOCOL) {
		multicast_in_any_seating(seat, message);
		return;
	}
	assert(((struct packet *)message)->remaining == 0 && "a message is given away once");
	assert(node->alive);
	message->from = node->id;
	message->kind = seating_kind(seating, message->kind);
	message->number = node->traffic->n_multicasts++;
	if (seat->world->tracer != nullptr) {
		trace_to_members(seat, message);
	}
	if (copies_arrive_together(seat->world)) {
		send_as_one(node, message, m - 1, EVENT_ARRIVE_MEMBERS, seating->roster);
	} else {
		send_to_members(seat, (struct packet *)message);
	}
}

/* --- Arrivals --- */

/* The handle of the event that follows after n others, if it has this kind. Otherwise 0. */
static inline uint64_t event_ahead(const struct world *world, size_t n, enum event_kind kind)
{
	const struct queue *queue = &world->traffic->queue;
	const uint64_t handle = queue->head + n < queue->n_current ? queue->current[queue->head + n].handle : 0;
	return handle_kind(handle) == kind ? handle : 0;
}

/* Reads the validator only if some node has failed, since the members of a group lie far apart in memory. */
static inline bool is_undisturbed(const struct world *world, const struct node *holder)
{
	return __builtin_expect(world->disturbances == 0, 1) ||
		(!(world->stopped | world->filtered | world->is_unsettled | world->queued) && holder->alive &&
			!holder->byzantine);
}

/* Delivers a multicast to the seats in order, as long as they can take the short way. Returns the first seat that it has not
 * passed. */
static inline struct node *give_to_seats(
	struct world *world, const struct seating *seating, const struct message *message)
{
	const uint64_t mark = mark_of(message);
	struct message own = *message;
	translate_for_seats(seating, &own);
	struct node *sender = &seating->seats[own.from], *end = &seating->seats[seating->m];
	struct node *seat = &seating->seats[own.from == 0], *served = nullptr;
	while (seat < end && is_undisturbed(world, seat->holder)) {
		count_arrival(world, (size_t)(seat->holder - world->nodes), mark);
		seating->short_way(seat, &own);
		served = seat++;
		/* The hint asks for a conditional move, since a branch would be mispredicted in each multicast. */
		seat = __builtin_expect_with_probability(seat == sender, true, .5) ? sender + 1 : seat;
	}
	if (served != nullptr) {
		seat_settle(served);
	}
	return seat;
}

/* Delivers a multicast to the members from the index `first` on, as single copies. */
static __attribute__((noinline)) void give_to_members(
	struct world *world, uint32_t roster, uint32_t index, uint32_t first)
{
	struct packet *packet = packet_at(world, index);
	for (uint32_t i = first; i < world->rosters[roster].seating->m && !world->stopped; i++) {
		const uint32_t member = world->rosters[roster].members[i];
		if (member != packet->message.from) {
			packet->remaining++;
			net_arrive_from(world, packet->message.from, member, index);
		}
	}
}

void net_arrive_members(struct world *world, uint32_t roster, uint32_t index)
{
	struct packet *packet = packet_at(world, index);
	const struct seating *seating = world->rosters[roster].seating;
	const uint64_t later = event_ahead(world, EXPECT_MULTICAST, EVENT_ARRIVE_MEMBERS);
	if (later != 0) {
		__builtin_prefetch(packet_at(world, handle_which(later)));
	}
	const struct node *rest = seating->seats;
	if (__builtin_expect(world->ops->receive == seating->long_way && roster == seating->roster, 1)) {
		rest = give_to_seats(world, seating, &packet->message);
	}
	if (__builtin_expect(rest < seating->seats + seating->m, 0)) {
		give_to_members(world, roster, index, rest->id);
	}
	packet_release(world, index, packet);
}

/* Successive arrivals are at seats that lie far apart in memory. */
static inline void expect_seats(const struct world *world)
{
	const uint64_t far = event_ahead(world, EXPECT_SEAT, EVENT_ARRIVE_SEAT),
				   near = event_ahead(world, EXPECT_STATE, EVENT_ARRIVE_SEAT);
	if (far != 0) {
		__builtin_prefetch(world->seats[handle_whom(far)]);
		__builtin_prefetch(packet_at(world, handle_which(far)));
	}
	if (near != 0) {
		__builtin_prefetch(world->seats[handle_whom(near)]->state);
	}
}

void net_arrive_seat(struct world *world, uint32_t whom, uint32_t index)
{
	struct node *seat = world->seats[whom];
	const struct seating *seating = seat->seating;
	struct packet *own = packet_at(world, index);
	expect_seats(world);
	if (__builtin_expect(is_undisturbed(world, &world->nodes[whom]) && world->ops->receive == seating->long_way, 1)) {
		const struct message *message = &own->message;
		count_arrival(
			world, whom, mark_as(message, seating->members[message->from], message->kind + seating->kind_offset));
		seating->short_way(seat, message);
		seat_settle(seat);
	} else {
		packet_at(world, own->next_free)->remaining++;
		net_arrive(world, whom, own->next_free);
	}
	if (own->remaining == 1) {
		packet_release(world, own->next_free, packet_at(world, own->next_free));
	}
	packet_release(world, index, own);
}
