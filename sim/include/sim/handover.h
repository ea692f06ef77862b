/* The messages with which one member set hands over to the next (lab/membership/), for faults and traces. No protocol
 * receives them. */
#ifndef SIM_HANDOVER_H
#define SIM_HANDOVER_H

#include "sim/node.h"

/* `view` is the number of a member set, and `instance` the last one before this set. */
enum handover_kind {
	HANDOVER_DONE = 248, /* the sender has executed that instance */
	HANDOVER_MEMBERS,    /* the set's list, with a quorum of such statements */
	HANDOVER_QUERY,      /* asks whether there is a later set */
	HANDOVER_FETCH,      /* the sender lacks batches before the set */
	HANDOVER_HISTORY,    /* the answer to a fetch */
	HANDOVER_LATE_VOTE,  /* a vote that only the blocks' records count; `view` and `instance` are those of its ballot */
	HANDOVER_KINDS_END
};

static inline bool handover_has_kind(unsigned kind)
{
	return kind >= HANDOVER_DONE && kind < HANDOVER_KINDS_END;
}

static inline enum message_role handover_kind_role(unsigned kind)
{
	return kind == HANDOVER_LATE_VOTE ? ROLE_VOTE : ROLE_OTHER;
}

static inline const char *handover_kind_name(unsigned kind)
{
	static const char *const names[] = {
		"handover", "members", "members-query", "history-fetch", "history", "late-vote"};
	assert(handover_has_kind(kind));
	return names[kind - HANDOVER_DONE];
}

#endif
