/* What a recording and a replay have in common: see engine/tape.h and tape_inner.h. */
#include "tape_inner.h"
#include "world_inner.h"

#include <stdlib.h>

void tape_add_input(struct world *world, uint64_t input)
{
	/* A note within the traffic is missing from the replay, which then departs. */
	world->deck->checksum = tape_mix(world->deck->checksum, input);
}

void tape_share_flag(struct world *world, bool *flag)
{
	struct tape_deck *deck = world->deck;
	if (world->side == TAPE_OFF) {
		return;
	}
	if (deck->n_flags < SHARED_FLAGS_MAX) {
		deck->flags[deck->n_flags++] = flag;
	} else {
		tape_abandon(world);
	}
}

void tape_abandon(struct world *world)
{
	if (world->side == TAPE_OFF) {
		return;
	}
	if (world->deck->recorder.tape != NULL) {
		recorder_give_up(world);
	} else {
		world->deck->player.has_departed = true;
		world->deck->player.departure = NULL;
	}
}

uint64_t tape_flags(const struct tape_deck *deck)
{
	uint64_t bits = 0;
	for (unsigned i = 0; i < deck->n_flags; i++) {
		bits |= (uint64_t)*deck->flags[i] << i;
	}
	return bits;
}

/* If the recorded host has set a flag itself, the tape cannot tell whether the traffic would have set it too. */
static void set_flags(struct world *world, uint64_t before, uint64_t after)
{
	const struct tape_deck *deck = world->deck;
	tape_note(world, tape_flags(deck) & before);
	for (unsigned i = 0; i < deck->n_flags; i++) {
		*deck->flags[i] |= (after >> i & 1) != 0;
	}
}

bool tape_tell_host(struct world *world, enum entry_kind kind, struct node *node, const union tape_word *arguments)
{
	const struct host_ops *host = world->ops;
	const union tape_word *a = arguments;
	bool answer = true;
	switch (kind) {
	case ENTRY_RETURN:
		break;
	case ENTRY_CALL:
		a[1].function(world, (void *)(uintptr_t)a[0].object, a[2].number);
		break;
	case ENTRY_FLAGS:
		set_flags(world, a[0].number, a[1].number);
		break;
	case ENTRY_OVERDUE:
		host->overdue(world, (sim_time)a[0].number);
		break;
	case ENTRY_RECEIVE:
		host->receive(node, a[0].object);
		break;
	case ENTRY_CLIENT_RECEIVE:
		host->client_receive(node, a[0].object);
		break;
	case ENTRY_CLIENT_TIMER:
		host->client_timer(node);
		break;
	case ENTRY_PROPOSED:
		host->proposed(node, a[1].number, a[2].number, a[0].object);
		break;
	case ENTRY_COMMITTED:
		host->committed(node, a[1].number, a[2].number, a[0].object);
		break;
	case ENTRY_APPLY:
		host->apply(node, a[1].number, a[2].number, a[0].object, a[3].number != 0);
		break;
	case ENTRY_APPLY_TENTATIVE:
		host->apply_tentative(node, a[1].number, a[2].number, a[0].object);
		break;
	case ENTRY_APPENDED:
		host->appended(node, a[1].number, a[2].number, a[3].number, a[0].object);
		break;
	case ENTRY_CONFIRM:
		host->confirm(node, a[0].number);
		break;
	case ENTRY_ROLLBACK:
		host->rollback(node, a[0].number);
		break;
	case ENTRY_REPLY:
		host->reply(node, (transaction_id)a[0].number, a[1].number);
		break;
	case ENTRY_LEADS:
		host->leads(node, a[0].number, (enum lead_cause)a[1].number);
		break;
	case ENTRY_FOLLOWS:
		host->follows(node, a[0].number, (uint32_t)a[1].number);
		break;
	case ENTRY_CANDIDATE:
		host->candidate(node, a[0].number);
		break;
	case ENTRY_FORGET:
		host->forget(node);
		break;
	case ENTRY_VALID:
		answer = host->valid(node, a[0].object);
		world->deck->checksum = tape_mix(world->deck->checksum, answer);
		break;
	}
	return answer;
}

uint64_t tape_ask_host(struct world *world, const struct host_ops *host, struct tape_question question)
{
	const struct node *node = &world->nodes[question.node];
	uint64_t answer = 0;
	switch ((enum question_kind)question.kind) {
	case QUESTION_EXECUTED:
		answer = host->executed(node, question.transaction);
		break;
	case QUESTION_BYTES:
		answer = host->transaction_bytes(node, question.transaction);
		break;
	case QUESTION_SUBMITTED:
		answer = host->submitted(node, question.transaction);
		break;
	case QUESTION_KEY:
		answer = host->transaction_key(node, question.transaction);
		break;
	case QUESTION_ITEM:
		answer = host->transaction_item(node, question.transaction);
		break;
	}
	world->deck->checksum = tape_mix(world->deck->checksum, answer);
	return answer;
}

bool tape_call(const struct world *of, uint64_t input, void *result, size_t size)
{
	struct world *world = of->nodes->world; /* the place on the tape is no part of the simulated state */
	assert(world->side == TAPE_HOST);
	world->deck->checksum = tape_mix(world->deck->checksum, input);
	if (world->deck->recorder.tape == NULL) {
		player_play(world, result, size);
		return false;
	}
	recorder_leave_host(world);
	return true;
}

/* The traffic only knows the time and the slot of a call that the host has scheduled. */

static void make_call(struct world *world, void *unused, uint64_t slot)
{
	const struct call call = call_pool_take(&world->deck->calls, (uint32_t)slot);
	call.function(world, call.context, call.argument);
}

static void call_is_due(struct world *world, void *unused, uint64_t slot)
{
	recorder_call_host(world, make_call, NULL, slot);
}

void tape_call_at(struct world *world, sim_time at_ns, struct call call)
{
	const uint32_t slot = call_pool_add(&world->deck->calls, call);
	ON_TRAFFIC(world, tape_mix((uint64_t)at_ns, slot), world_call_at(world, at_ns, call_is_due, NULL, slot));
}

bool tape_end(struct world *world)
{
	struct tape_deck *deck = world->deck;
	if (deck->recorder.tape == NULL) {
		return !deck->player.has_departed && deck->player.word == deck->player.end &&
			deck->checksum == deck->player.tape->last_checksum;
	}
	/* The work of models shares the protocol's processors. */
	if (world->side != TAPE_HOST || world->processors != NULL || !recorder_pays(world)) {
		recorder_give_up(world);
		return false;
	}
	deck->recorder.tape->last_checksum = deck->checksum;
	return true;
}

void tape_finish(struct world *world)
{
	if (world->deck != NULL) {
		free(world->deck->calls.slots);
		free(world->deck);
	}
}
