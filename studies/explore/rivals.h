/* How near a run is to two decisions for one instance.
 *
 * A *bid* is one proposal for an instance that most validators have not committed. Its *steps* are the kinds of messages that
 * follow it in the same view, or the votes for its child and grandchild if blocks form a chain. Its strength grows when some
 * validator takes a further step, and again when a quorum has. It is greatest if an honest validator has committed it.
 *
 * Agreement breaks only after a strong bid has got a rival, and the rival has become strong too. The *danger* therefore names
 * the strengths of the strongest bid and of a later one with another value. It also says whether the two values take turns, or
 * else whether something went *backwards*: an honest validator took a step in a view that it had left or after the same step
 * for a rival, a liar sent several versions, or the bid is no ordinary one, such as a change of members. Nothing of this needs
 * more from a protocol than its messages. */
#ifndef LAB_EXPLORE_RIVALS_H
#define LAB_EXPLORE_RIVALS_H

#include "schedule.h"

#include "lab/trace.h"

#define BID_STEPS 3
#define STRENGTHS (2 * BID_STEPS + 1)
#define DANGERS (COURSES * (STRENGTHS + 1) * STRENGTHS)
#define SEEN_KINDS 8
#define SEEN_INSTANCES 4
#define BIDS 16 /* of the lowest instances */
#define LINKS 256
#define CLOSED 64 /* the latest instances */

/* Validators are bits. */
struct bid {
	uint64_t instance, digest, view;
	uint64_t said;   /* the digest in the proposal's message, which may be that of a block */
	uint64_t latest; /* the view of the latest step for a descendant of that block; 0: there is none */
	uint64_t takers[BID_STEPS], committers;
	uint64_t backwards;
	unsigned kinds[BID_STEPS + 1]; /* of the proposal and of the steps; 0: not yet known */
	uint32_t proposer;
	bool comes_back;   /* another value has overtaken this one in between */
	unsigned strength; /* unless it is committed */
};

/* Begins as zeros, with the first six members set. */
struct rivals {
	const struct trace_run *run;
	uint32_t n_validators;
	uint32_t quorum; /* all but f */
	uint64_t liars;
	uint64_t usual_kinds; /* as in the frame */
	bool counts_views;
	struct bid bids[BIDS];
	uint32_t n_bids;
	uint64_t step_kinds; /* a bit for each kind that has been a step */
	bool votes_repeat;   /* the digest of their proposal */
	struct voter {
		/* The first one is for messages without an instance, the others are for the latest instances. */
		struct spoken {
			uint64_t instance, view; /* the highest view */
			uint64_t
				unused_from[SEEN_KINDS]; /* by kind, modulo their number: no message has this view or a higher one */
		} spoken[1 + SEEN_INSTANCES];
		unsigned handling; /* the kind of message; 0: a timer */
	} voters[EXPLORE_VALIDATORS_MAX];
	struct closed {
		uint64_t instance;
		bool is_set;
	} closed[CLOSED];       /* instances that most validators have committed, modulo their number */
	unsigned proposal_kind; /* of the latest bid */
	struct link {
		uint64_t block, parent;
	} links[LINKS]; /* by the block's digest, modulo their number */
};

enum course { COURSE_ORDINARY, COURSE_BACKWARDS, COURSE_TAKING_TURNS, COURSES };

struct danger {
	unsigned strength; /* of the first bid; below STRENGTHS */
	bool has_rival;
	unsigned rival_strength;
	enum course course;
};

/* Who has taken which steps for the two bids with the greatest danger. */
struct standing {
	uint64_t hash;
	struct danger danger;
	unsigned witnesses; /* steps of honest validators for all bids: the fewer, the more can be forgotten */
};

/* Notes an event of a validator. True: it is a turning point, such as a proposal, a commit, or a step backwards. */
bool rivals_note(struct rivals *rivals, const struct trace_event *event);
/* False: nothing is open. */
bool rivals_standing(const struct rivals *rivals, struct standing *standing);
/* Greater for dangers that are nearer to a violation. */
unsigned danger_rank(struct danger danger);
/* Tables have an entry for each danger. These functions convert between a danger and its index, which is below DANGERS. */
unsigned danger_index(struct danger danger);
struct danger danger_at(unsigned index);

static inline uint64_t state_mix(uint64_t hash, uint64_t value)
{
	hash = (hash * 31 + value + 1) * UINT64_C(0x9e3779b97f4a7c15);
	return hash ^ hash >> 29;
}

#endif
