/* Lets a member vote on a proposal that its protocol has passed over.
 *
 * A member that gets a proposal after the others' quorum, or after it has left its seat, need not vote, and most protocols then
 * do not. It would look like a member that withholds its votes. Each member therefore owes a vote for every proposal that it
 * receives. If its protocol sends none in time, it sends HANDOVER_LATE_VOTE, which only the records count. This is a real
 * message, so it has its costs, and faults and attacks can stop it.
 *
 * The member waits for the time d + p of the handover (handover.c). The message `late-vote` has 96 bytes and a
 * signature. */
#include "evidence.h"

#include <string.h>

#define LATE_VOTE_BYTES 96 /* besides the signature: the set, the ballot and a digest */

struct owed_vote {
	struct member_set *set;
	struct ballot_name ballot;
	sim_time due_ns;
};

/* Those of one validator, in the order of their times. */
struct owed_votes {
	struct owed_vote *list;
	size_t n, capacity;
	bool is_timer_set;
};

void late_votes_start(struct lab *lab)
{
	struct member_evidence *evidence = lab->membership->evidence;
	evidence->owed = arena_array(&lab->world.arena, struct owed_votes, lab->world.n_validators);
	evidence->collectors = arena_array(&lab->world.arena, uint32_t, lab->world.n_validators);
}

static struct owed_votes *owed_by(const struct node *node)
{
	return &membership_of(node)->evidence->owed[node->id];
}

static void send_late_vote(struct node *node, struct owed_vote vote)
{
	uint32_t *collectors = membership_of(node)->evidence->collectors;
	const uint32_t n = ballots_collectors(node, vote.set, vote.ballot, collectors);
	if (n == 0) {
		return;
	}
	node_log(node, "the protocol has not voted on a proposal -> late vote for the record");
	struct message *message = node_message(
		node, HANDOVER_LATE_VOTE, CLASS_CONTROL, LATE_VOTE_BYTES + node_own_signature_bytes(node));
	message->view = vote.ballot.view;
	message->instance = vote.ballot.instance;
	message->body = vote.set;
	node_send_many(node, collectors, n, message);
	vote.set->is_idle = false; /* it must stay open until this message has arrived too */
}

static struct owed_vote remove_vote(struct owed_votes *owed, size_t i)
{
	const struct owed_vote vote = owed->list[i];
	vote.set->n_kept--;
	memmove(&owed->list[i], &owed->list[i + 1], (--owed->n - i) * sizeof(*owed->list));
	return vote;
}

static void send_due_votes(struct world *world, void *context, uint64_t unused);

static void set_timer(struct node *node)
{
	struct owed_votes *owed = owed_by(node);
	if (owed->n > 0 && !owed->is_timer_set) {
		owed->is_timer_set = true;
		world_call_at(node->world, owed->list[0].due_ns, send_due_votes, node, 0);
	}
}

static void send_due_votes(struct world *world, void *context, uint64_t unused)
{
	struct node *node = context;
	struct owed_votes *owed = owed_by(node);
	if (world_defer(world, node->id, send_due_votes, node, 0)) {
		return;
	}
	while (owed->n > 0 && owed->list[0].due_ns <= world->now) {
		const struct owed_vote vote = remove_vote(owed, 0);
		if (node->alive) {
			send_late_vote(node, vote);
		}
	}
	owed->is_timer_set = false;
	set_timer(node);
}

/* The protocol may take this long, for instance because it still lacks the previous block. The grace period is four times as
 * long, so it also has room for the proposal's delay and for that of the late vote. */
static sim_time patience_ns(const struct lab *lab)
{
	return sim_time_add(lab->scenario->shape.delay_p999_ns, lab->scenario->shape.round_ns);
}

void late_votes_owe(struct node *node, struct member_set *set, struct ballot_name ballot)
{
	const struct lab *lab = lab_of(node);
	struct owed_votes *owed = owed_by(node);
	owed->list = arena_grow(
		&node->world->arena, owed->list, sizeof(*owed->list), owed->n, owed->n + 1, &owed->capacity);
	owed->list[owed->n++] = (struct owed_vote){set, ballot, sim_time_add(lab->world.now, patience_ns(lab))};
	set->n_kept++;
	set_timer(node);
}

void late_votes_see_vote(const struct node *seat, const struct message *vote)
{
	struct owed_votes *owed = owed_by(node_real(seat));
	for (size_t i = owed->n; i-- > 0;) {
		if (owed->list[i].set == set_of(seat) && ballots_is_vote_in(lab_of(seat), vote, owed->list[i].ballot)) {
			remove_vote(owed, i);
		}
	}
}
