/* Seats that stand alone, and so can move between validators: see engine/seats.h.
 *
 * Their timers are calls in the queue. As with a node's timers, moving one to a later time leaves its call in the queue, and
 * the call then schedules itself again. */
#include "world_inner.h"

#include <string.h>

#define TIMER_MARK 0xfe00 /* in the digest, beside the marks of the validators' own timers and crashes */

void seating_stand_alone(struct seating *seating, size_t state_size, const struct seat_timing *timing)
{
	struct world *world = seating->seats[0].world;
	seating->timing = *timing;
	seating->timers = arena_array(&world->arena, struct seat_timers, seating->m);
	for (struct node *seat = seating->seats; seat < seating->seats + seating->m; seat++) {
		seat->state = arena_alloc(&world->arena, state_size + 1);
		world_key(world, &seat->stream.key, RANDOM_PROTOCOL, world->n_nodes + seat->id);
		seat_timers_clear(seat);
	}
}

void seat_move(struct node *seat, uint32_t validator)
{
	struct seating *seating = seat->seating;
	assert(seating->timers != NULL);
	assert(seating->is_lasting);
	assert(seating->seat_of[validator] == NODE_NONE);
	seating->seat_of[seating->members[seat->id]] = NODE_NONE;
	seating->seat_of[validator] = seat->id;
	const size_t size = seating->m * sizeof(*seating->members);
	seating->members = memcpy(
		arena_alloc(&seat->world->arena, size), seating->members, size); /* a roster has the old list */
	seating->members[seat->id] = validator;
	seat->holder = &seat->world->nodes[validator];
	seating_make_lasting(seating);
}

void seat_timers_clear(struct node *seat)
{
	struct seat_timers *timers = &seat->seating->timers[seat->id];
	for (unsigned timer = 0; timer < NODE_TIMERS; timer++) {
		timers->at[timer] = timers->queued[timer] = SIM_NEVER;
	}
}

static void timer_due(struct world *world, void *context, uint64_t timer);

static void schedule(struct node *seat, unsigned timer)
{
	struct seat_timers *timers = &seat->seating->timers[seat->id];
	if (timers->at[timer] < timers->queued[timer]) {
		timers->queued[timer] = timers->at[timer];
		world_call_at(seat->world, timers->at[timer], timer_due, seat, timer);
	}
}

static void expire(struct node *seat, unsigned timer)
{
	struct world *world = seat->world;
	const struct node *holder = node_real(seat);
	const struct seat_timing *timing = &seat->seating->timing;
	const unsigned number = timing->first + timer;
	digest_add(&world->digest, (uint64_t)world->now, (uint64_t)holder->id << 44 | TIMER_MARK | timer);
	if (world->tracer != NULL && world->tracer->timer != NULL) {
		world->tracer->timer(world->tracer->context, holder, number);
	}
	world_timer_expires(world, &timing->kinds[number], world->now - seat->seating->timers[seat->id].set_at[timer]);
	timing->handle(seat, timer);
}

static void timer_due(struct world *world, void *context, uint64_t timer)
{
	struct node *seat = context;
	const struct node *holder = node_real(seat);
	struct seat_timers *timers = &seat->seating->timers[seat->id];
	if (timers->queued[timer] > world->now || world_defer(world, holder->id, timer_due, seat, timer)) {
		return;
	}
	timers->queued[timer] = SIM_NEVER;
	if (timers->at[timer] > world->now) {
		schedule(seat, (unsigned)timer);
		return;
	}
	timers->at[timer] = SIM_NEVER;
	if (holder->alive) {
		expire(seat, (unsigned)timer);
	}
}

void seat_timer_set(struct node *seat, unsigned timer, sim_time at_ns)
{
	struct seat_timers *timers = &seat->seating->timers[seat->id];
	const sim_time now = seat->world->now;
	timers->at[timer] = at_ns < now ? now : at_ns;
	timers->set_at[timer] = now;
	schedule(seat, timer);
}
