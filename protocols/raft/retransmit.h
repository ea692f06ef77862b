/* The time after which a Raft server repeats an unanswered message (`retransmit`), and the state of the repetitions.
 *
 * Raft 5.1: "Servers retry RPCs if they do not receive a response in a timely manner." The paper gives no time. Here a
 * server waits an eighth longer than the longest of its latest round trips, of which it remembers between one and two times
 * RAFT_WAIT_SAMPLES. Whatever the distribution of the delays is, a round trip is longer than all of 128 others with a
 * probability of at most 1/129, so that hardly any repetition is needless. The first value comes from the network's delay.
 * Only an answer that brings news is measured, since a late duplicate says nothing about the time to wait for one.
 * The wait doubles with each repetition. The receiver is left to the heartbeats after RAFT_REPEATS_LEAST of them, if the
 * wait exceeds RAFT_WAIT_MAX_NS. In a local network, a number alone would not outlast a short burst of losses.
 *
 * The memory comes from the run's arena. */
#ifndef RAFT_RETRANSMIT_H
#define RAFT_RETRANSMIT_H

#include "sim/node.h"

#define RAFT_WAIT_SAMPLES 128
#define RAFT_REPEATS_LEAST 6
#define RAFT_WAIT_MAX_NS SIM_SECOND

struct raft_wait {
	sim_time longest_ns; /* among the latest n_samples round trips */
	sim_time first_ns;   /* the first wait: the longest of these and of those before them, with a margin */
	uint32_t n_samples;
};

/* What the leader has sent to one server. Times are those at which a message has left the leader. */
struct raft_link {
	struct raft_wait wait;
	sim_time probed_at; /* the first copy of the latest probe */
	sim_time resent_at; /* the latest probe or repetition */
	uint64_t resent_to; /* its last entry */
	uint32_t n_repeats;
	/* The latest notice of a commit: its commit index, or 0 once it is answered, and the leader's last entry at that time. */
	uint64_t told, told_last;
	sim_time told_at;
	sim_time confirm_at; /* the latest repetition of a round that confirms the leadership */
	uint32_t n_confirm_repeats;
};

struct raft_retransmit {
	sim_time timer_at;       /* of RAFT_TIMER_RETRANSMIT, if it runs */
	struct raft_link *links; /* by validator; NULL: the server has never led */
	sim_time *sent_at;       /* by index: when the leader's first AppendEntries with this entry left */
	size_t sent_capacity;
	uint64_t released_to; /* while a follower handles held appends without answering: the last matching entry; else 0 */
};

void raft_wait_start(struct raft_wait *wait, sim_time round_trip_ns);
/* A round trip counts from the departure of the handler's last message (raft_departure), and so does the wait. It is negative
 * if an earlier copy was answered before that time, and then counts as 0. */
void raft_wait_add(struct raft_wait *wait, sim_time round_trip_ns);
/* The time of the next repetition of a message that left at `since`, after `n_repeats` others. SIM_NEVER: there is none. */
sim_time raft_repeat_at(const struct node *node, const struct raft_wait *wait, sim_time since, uint32_t n_repeats);
/* The time at which the messages that this handler has sent will have left the server. */
sim_time raft_departure(const struct node *node);
/* Lets RAFT_TIMER_RETRANSMIT expire at this time or earlier. */
void raft_wake_at(struct node *node, sim_time at);
/* Returns whether a repetition that is due at `at` is sent now, and otherwise sets the timer for it. An answer may wait
 * for the processor, and a repetition would wait for the network card, so `ahead_ns` (node_ahead_ns) puts it off. */
bool raft_is_overdue(struct node *node, sim_time at, sim_time ahead_ns);

/* The leader's part. All these functions need raft->retransmit. */
void raft_retransmit_lead(struct node *node);
/* The leader has sent its last entry to all servers in step. */
void raft_entry_sent(struct node *node);
/* It has sent a server a new probe, or all entries that the server lacks. */
void raft_lagging_sent(struct node *node, uint32_t to);
/* It has announced the commit index to a server, or would have done so if the server were in step. */
void raft_commit_sent(struct node *node, uint32_t to);
/* It has started a round that confirms its leadership. */
void raft_round_sent(struct node *node);
/* A server has answered the current probe; the leader has not reacted yet. */
void raft_probe_answered(struct node *node, const struct message *answer);
/* The leader has handled a successful answer to an append. `match_before`: the server's matchIndex before it. */
void raft_append_answered(struct node *node, const struct message *answer, uint64_t match_before);
/* A server has answered such a round; the leader has not counted the answer yet. */
void raft_round_answered(struct node *node, const struct message *answer);
/* Repeats all messages whose answers are overdue. O(n). */
void raft_repeat_overdue(struct node *node);

#endif
