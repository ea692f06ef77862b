/* Finds the turns of leaders that have ended in a timeout.
 *
 * 1. If an honest member's timeout expires, the leader that it awaits is suspected.
 * 2. If the next leader takes over by a change of view, the turn has failed. A planned rotation drops the suspicion.
 * 3. The failure counts with the first executed block that was proposed afterwards, since that block could prove it.
 *
 * Few turns are suspected at a time, so a plain list holds them. Its entries are used again.
 *
 * In Chained HotStuff and Jolteon, the view of an honest leader also times out if its successor is down, since the
 * successor collects its votes. Only the successor is blamed then.
 *
 * A protocol in C reports its turns with its function `awaited_leader`. */
#include "evidence.h"

struct suspicion {
	struct suspicion *next;
	struct turn turn;
	uint32_t leader;      /* a validator */
	sim_time replaced_ns; /* SIM_NEVER: it is only suspected */
};

struct turn turn_of(const struct node *seat, uint64_t view)
{
	const struct protocol *protocol = membership_of(seat)->inner;
	return (struct turn){set_of(seat), protocol->height != NULL ? protocol->height(seat) : 0, view};
}

/* Both turns must belong to the same set. */
static bool is_before(struct turn one, struct turn other)
{
	return one.height < other.height || (one.height == other.height && one.view < other.view);
}

static bool is_suspected(const struct member_evidence *evidence, struct turn turn)
{
	for (const struct suspicion *known = evidence->suspicions; known != NULL; known = known->next) {
		if (known->turn.set == turn.set && known->turn.height == turn.height && known->turn.view == turn.view) {
			return true;
		}
	}
	return false;
}

static void drop(struct member_evidence *evidence, struct suspicion **at)
{
	struct suspicion *suspicion = *at;
	*at = suspicion->next;
	suspicion->next = evidence->free_suspicions;
	evidence->free_suspicions = suspicion;
}

void turns_see_timer(struct node *seat, unsigned timer)
{
	const struct protocol *protocol = membership_of(seat)->inner;
	struct member_evidence *evidence = membership_of(seat)->evidence;
	const struct timer_kind *kind = seat->world->timer_kinds[timer];
	if (kind == NULL || !kind->is_timeout || seat->byzantine) {
		return;
	}
	const struct member_set *set = set_of(seat);
	const struct turn turn = turn_of(seat, protocol->view(seat));
	const uint32_t leader = seating_member(seat->seating, protocol->awaited_leader(seat));
	const bool lags = is_before(turn, (struct turn){set, set->evidence.led_height, set->evidence.led_view});
	if (leader == NODE_NONE || lags || is_suspected(evidence, turn)) {
		return;
	}
	struct suspicion *suspicion = evidence->free_suspicions;
	if (suspicion == NULL) {
		suspicion = arena_new(&seat->world->arena, struct suspicion);
	}
	evidence->free_suspicions = suspicion->next;
	*suspicion = (struct suspicion){evidence->suspicions, turn, leader, SIM_NEVER};
	evidence->suspicions = suspicion;
}

void turns_see_leader(struct node *seat, uint64_t view, enum lead_cause cause)
{
	struct member_evidence *evidence = membership_of(seat)->evidence;
	struct member_set *set = set_of(seat);
	const struct turn turn = turn_of(seat, view);
	if (is_before(turn, (struct turn){set, set->evidence.led_height, set->evidence.led_view})) {
		return;
	}
	set->evidence.led_height = turn.height;
	set->evidence.led_view = turn.view;
	for (struct suspicion **at = &evidence->suspicions; *at != NULL;) {
		struct suspicion *suspicion = *at;
		const bool is_open = suspicion->turn.set == set && suspicion->replaced_ns == SIM_NEVER;
		const bool is_replaced = cause == LEAD_CHANGE && suspicion->turn.height == turn.height &&
			suspicion->turn.view < turn.view;
		if (!is_open || is_before(turn, suspicion->turn)) {
			at = &suspicion->next;
		} else if (is_replaced) {
			suspicion->replaced_ns = seat->world->now;
			at = &suspicion->next;
		} else {
			drop(evidence, at);
		}
	}
}

/* A single validator can enter a later round of an instance, while the others commit the earlier round. */
static bool has_succeeded(struct turn turn, struct turn of_block)
{
	return turn.set == of_block.set && turn.height > 0 && turn.height == of_block.height && turn.view >= of_block.view;
}

void turns_count(struct member_evidence *evidence, struct turn of_block, sim_time proposed_ns)
{
	for (struct suspicion **at = &evidence->suspicions; *at != NULL;) {
		struct suspicion *suspicion = *at;
		const bool is_outdated = suspicion->replaced_ns == SIM_NEVER && is_later(of_block.set, suspicion->turn.set);
		if (is_outdated || has_succeeded(suspicion->turn, of_block)) {
			drop(evidence, at);
		} else if (suspicion->replaced_ns <= proposed_ns) {
			evidence->facts[suspicion->leader].failed++;
			drop(evidence, at);
		} else {
			at = &suspicion->next;
		}
	}
}
