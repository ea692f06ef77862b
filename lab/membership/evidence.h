/* What the blocks say about the members' conduct: who has led, whose turn has failed, and who has voted.
 *
 * The layer watches the protocol's messages, timers and reports, so a protocol needs no code for this but `awaited_leader`.
 * Each block carries a record by its proposer. The first validator that executes the block counts the record for all, since
 * all would derive the same facts from the log.
 *
 *   block_records.c   the records, their costs, and the facts that a review gets
 *   ballots.c         the votes that each member has received, until a record has them
 *   late_votes.c      the votes on proposals that a member's protocol has passed over
 *   failed_turns.c    the turns that have ended in a timeout
 *
 * The functions need membership->evidence. The indices of records and ballots live in the arena of their set. All else is in
 * the run's, and is used again. */
#ifndef LAB_MEMBERSHIP_EVIDENCE_H
#define LAB_MEMBERSHIP_EVIDENCE_H

#include "membership_inner.h"

/* The ballots that one block records. */
struct recorded_ballots {
	struct recorded_ballot *list;
	size_t capacity;
	uint32_t n, n_votes;
};

/* Within a set. */
struct ballot_name {
	uint64_t view, instance;
};

/* A vote that a member has received. */
struct arrival {
	sim_time at_ns;
	uint32_t digest;
	uint16_t from; /* a seat */
	uint16_t kind;
};

/* The free part of a member's arrivals for one ballot. */
struct vote_inbox {
	struct arrival *next, *end;
};

/* The ballot of the latest vote of a kind. Most votes belong to it. */
struct recent_ballot {
	const struct member_set *set; /* NULL: there is none */
	uint64_t view, instance;
	unsigned kind;
	struct vote_inbox *inboxes; /* by seat */
};

#define VOTE_KINDS 2 /* such as prepare and commit */

/* A leader's turn. `height` is 0 if a view covers all instances. */
struct turn {
	const struct member_set *set;
	uint64_t height, view;
};

struct member_evidence {
	struct recent_ballot recent[VOTE_KINDS]; /* by kind, modulo their number */
	bool is_unrecorded_vote[UINT8_MAX + 1];  /* by kind of message; such messages need no look */
	/* By validator, since the last review. `wait_s` and `lag_s` hold sums. */
	struct member_facts *facts;
	uint64_t *n_waits;
	sim_time *leads_since_ns;
	uint64_t n_counted;     /* instances */
	uint32_t *record_bytes; /* by instance, if blocks record votes */
	size_t bytes_capacity;
	struct ballots *ballots; /* NULL: blocks record no votes */
	struct owed_votes *owed; /* by validator, if blocks record votes */
	uint32_t *collectors;    /* room for the receivers of a late vote */
	struct record *free_records;
	struct suspicion *suspicions, *free_suspicions;
};

/* block_records.c */
void evidence_start(struct lab *lab);
/* A seat is about to send a message. A proposal gets the bytes of its record. */
void evidence_sends(const struct node *seat, struct message *message);
/* The validator has received a message of a set in which it has or had a seat. */
void evidence_hears(struct node *node, struct member_set *set, const struct message *message);
/* The same for the usual vote of another member, which the seat knows as `from`. False: the message needs evidence_hears. */
static inline bool evidence_takes_vote(
	struct member_evidence *evidence, const struct node *seat, uint32_t from, const struct message *message)
{
	if (evidence->ballots == NULL) {
		return evidence->is_unrecorded_vote[message->kind];
	}
	const struct recent_ballot *recent = &evidence->recent[message->kind % VOTE_KINDS];
	if (recent->kind != message->kind || recent->instance != message->instance || recent->view != message->view ||
		recent->set != set_of(seat)) {
		return false;
	}
	struct vote_inbox *inbox = &recent->inboxes[seat->id];
	if (inbox->next == inbox->end) {
		return false;
	}
	*inbox->next++ = (struct arrival){seat->world->now, (uint32_t)message->digest, (uint16_t)from, message->kind};
	return true;
}
/* The recorded signatures that the receiver of this message must verify. O(log blocks). */
uint32_t evidence_n_signatures(const struct member_set *set, const struct message *message);
void evidence_proposed(struct node *seat, uint64_t own_instance, uint64_t view, const struct batch *batch);
void evidence_leads(struct node *seat, uint64_t view, enum lead_cause cause);
/* Counts the block's record, unless another validator has executed this instance. `view` is that of the whole run. */
void evidence_executes(struct node *node, uint64_t instance, uint64_t view, const struct batch *batch);
/* The set's last batch has been executed, so its other proposals are void. */
void evidence_set_ends(struct member_evidence *evidence, struct member_set *set);
/* The size of the record in an executed instance. */
uint32_t evidence_bytes_of(const struct membership *membership, uint64_t instance);
/* Moves the facts since the last review into `facts`, and leaves those about reports as they are. */
void evidence_take(struct lab *lab, struct member_facts *facts);

/* ballots.c */
struct ballots *ballots_create(struct lab *lab);
void ballots_hear_vote(struct node *node, struct member_set *set, const struct message *vote);
void ballots_hear_late_vote(struct node *node, const struct message *vote);
bool ballots_is_vote_in(const struct lab *lab, const struct message *vote, struct ballot_name name);
/* Lists the other validators to which the protocol sends the votes of this ballot, and returns their number. */
uint32_t ballots_collectors(
	const struct node *node, struct member_set *set, struct ballot_name name, uint32_t *collectors);
void ballots_see_proposal(struct node *seat, uint64_t own_instance, uint64_t view);
/* Takes the ballots that are due for the seat's next proposal. `recorded` must be empty, and keeps its memory. */
void ballots_record(struct node *seat, struct recorded_ballots *recorded);
/* The block will never be executed, so its proposer may record these ballots again. */
void ballots_withdraw(struct recorded_ballots recorded);
/* Adds those to the facts that no earlier block has recorded. */
void ballots_count(struct lab *lab, struct recorded_ballots recorded);

/* late_votes.c */
void late_votes_start(struct lab *lab);
/* The validator has received this ballot's proposal. Call it before the protocol handles the message. */
void late_votes_owe(struct node *node, struct member_set *set, struct ballot_name ballot);
/* The seat's protocol is about to send the vote. */
void late_votes_see_vote(const struct node *seat, const struct message *vote);

/* failed_turns.c. These need a protocol with `awaited_leader`. */
/* Call it before the protocol handles the timer. */
void turns_see_timer(struct node *seat, unsigned timer);
void turns_see_leader(struct node *seat, uint64_t view, enum lead_cause cause);
/* Adds the failures to the facts that the proposer of an executed block knew of. */
void turns_count(struct member_evidence *evidence, struct turn of_block, sim_time proposed_ns);
struct turn turn_of(const struct node *seat, uint64_t view);

#endif
