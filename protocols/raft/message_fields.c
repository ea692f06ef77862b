/* The fields of Raft's messages, named as in the paper's figure 2, and the names of its timers for traces. */
#include "raft.h"

static const struct timer_kind timers[] = {
	[RAFT_TIMER_ELECTION] = {"election timeout", "protocol.election_timeout", .is_timeout = true},
	[RAFT_TIMER_HEARTBEAT] = {"heartbeat due", "protocol.heartbeat"},
	[RAFT_TIMER_BATCH] = {"batch delay over", "protocol.batch_delay"},
	[RAFT_TIMER_RESEND] = {"check for lagging servers", "protocol.heartbeat"},
	[RAFT_TIMER_TRANSFER] = {"transfer timeout", "protocol.election_timeout", .is_timeout = true},
	[RAFT_TIMER_READ_INDEX] = {"read index overdue", "protocol.retransmit protocol.heartbeat"},
	[RAFT_TIMER_RETRANSMIT] = {"check for overdue answers", "protocol.retransmit"},
	{NULL, NULL},
};

enum {
	PHASE_APPEND,
	PHASE_APPEND_ANSWER,
	PHASE_VOTE,
	PHASE_VOTE_GRANTED,
	PHASE_VOTE_REFUSED,
	PHASE_HEARTBEAT,
	PHASE_APPEND_REFUSED,
	PHASE_HEARTBEAT_ANSWER,
	PHASE_SNAPSHOT,
	PHASE_SNAPSHOT_ANSWER,
	PHASE_TIMEOUT_NOW,
	PHASE_PRE_VOTE,
	PHASE_PRE_VOTE_GRANTED,
	PHASE_PRE_VOTE_REFUSED,
	PHASE_READ_INDEX,
	PHASE_READ_INDEX_ANSWER,
};

static const char *const phase_names[] = {
	[PHASE_APPEND] = "append",
	[PHASE_APPEND_ANSWER] = "append matched",
	[PHASE_VOTE] = "vote requested",
	[PHASE_VOTE_GRANTED] = "vote granted",
	[PHASE_VOTE_REFUSED] = "vote refused",
	[PHASE_HEARTBEAT] = "heartbeat",
	[PHASE_APPEND_REFUSED] = "append refused",
	[PHASE_HEARTBEAT_ANSWER] = "heartbeat answered",
	[PHASE_SNAPSHOT] = "snapshot",
	[PHASE_SNAPSHOT_ANSWER] = "snapshot answered",
	[PHASE_TIMEOUT_NOW] = "timeout now",
	[PHASE_PRE_VOTE] = "pre-vote requested",
	[PHASE_PRE_VOTE_GRANTED] = "pre-vote granted",
	[PHASE_PRE_VOTE_REFUSED] = "pre-vote refused",
	[PHASE_READ_INDEX] = "read index requested",
	[PHASE_READ_INDEX_ANSWER] = "read index",
	NULL,
};

static unsigned phase(const struct message *message)
{
	bool yes = (message->flags & RAFT_FLAG_YES) != 0;
	switch (message->kind) {
	case RAFT_APPEND:
		return message->body == NULL ? PHASE_HEARTBEAT : PHASE_APPEND;
	case RAFT_APPEND_ANSWER:
		return !yes                             ? PHASE_APPEND_REFUSED
			: message->class == CLASS_HEARTBEAT ? PHASE_HEARTBEAT_ANSWER
												: PHASE_APPEND_ANSWER;
	case RAFT_VOTE:
		return PHASE_VOTE;
	case RAFT_VOTE_ANSWER:
		return yes ? PHASE_VOTE_GRANTED : PHASE_VOTE_REFUSED;
	case RAFT_PRE_VOTE:
		return PHASE_PRE_VOTE;
	case RAFT_PRE_VOTE_ANSWER:
		return yes ? PHASE_PRE_VOTE_GRANTED : PHASE_PRE_VOTE_REFUSED;
	case RAFT_SNAPSHOT:
		return PHASE_SNAPSHOT;
	case RAFT_SNAPSHOT_ANSWER:
		return PHASE_SNAPSHOT_ANSWER;
	case RAFT_TIMEOUT_NOW:
		return PHASE_TIMEOUT_NOW;
	case RAFT_READ_INDEX:
		return PHASE_READ_INDEX;
	case RAFT_READ_INDEX_ANSWER:
		return PHASE_READ_INDEX_ANSWER;
	case RAFT_CONFIRM:
		return PHASE_HEARTBEAT;
	default:
		return PHASE_HEARTBEAT_ANSWER; /* in a round that confirms the leadership */
	}
}

#define TERM MESSAGE_FIELD("term", FIELD_VIEW, view)

static const struct message_field append_entries[] = {TERM, MESSAGE_FIELD("prev_log_index", FIELD_INDEX, instance),
	MESSAGE_FIELD("prev_log_term", FIELD_VIEW, digest), MESSAGE_FIELD("leader_commit", FIELD_INDEX, extra),
	BODY_FIELD("entries", FIELD_COUNT, struct raft_entries, n), MESSAGE_FIELDS_END};
static const struct message_field append_answer[] = {TERM, MESSAGE_FLAG("success", RAFT_FLAG_YES),
	MESSAGE_FIELD("match_index", FIELD_INDEX, instance), MESSAGE_FIELD("conflict_term", FIELD_VIEW, digest),
	MESSAGE_FIELDS_END};
static const struct message_field request_vote[] = {TERM, MESSAGE_FIELD("last_log_index", FIELD_INDEX, instance),
	MESSAGE_FIELD("last_log_term", FIELD_VIEW, digest), MESSAGE_FIELDS_END};
static const struct message_field vote_answer[] = {
	TERM, MESSAGE_FLAG("vote_granted", RAFT_FLAG_YES), MESSAGE_FIELDS_END};
static const struct message_field install_snapshot[] = {TERM,
	MESSAGE_FIELD("last_included_index", FIELD_INDEX, instance),
	MESSAGE_FIELD("last_included_term", FIELD_VIEW, digest), MESSAGE_FIELD("offset", FIELD_NUMBER, extra),
	MESSAGE_FLAG("done", RAFT_FLAG_DONE), MESSAGE_FIELDS_END};
static const struct message_field snapshot_answer[] = {TERM,
	MESSAGE_FIELD("last_included_index", FIELD_INDEX, instance), MESSAGE_FIELD("bytes_received", FIELD_NUMBER, extra),
	MESSAGE_FIELDS_END};
static const struct message_field timeout_now[] = {TERM, MESSAGE_FIELDS_END};
static const struct message_field confirm[] = {TERM, MESSAGE_FIELD("round", FIELD_ROUND, instance),
	MESSAGE_FIELD("leader_clock", FIELD_TIME, extra), MESSAGE_FIELDS_END};
static const struct message_field confirm_answer[] = {TERM, MESSAGE_FLAG("success", RAFT_FLAG_YES),
	MESSAGE_FIELD("round", FIELD_ROUND, instance), MESSAGE_FIELD("leader_clock", FIELD_TIME, extra),
	MESSAGE_FIELDS_END};
static const struct message_field pre_vote_answer[] = {TERM, MESSAGE_FIELD("next_term", FIELD_VIEW, instance),
	MESSAGE_FLAG("vote_granted", RAFT_FLAG_YES), MESSAGE_FIELDS_END};
static const struct message_field read_index[] = {MESSAGE_FIELD("request", FIELD_NUMBER, instance), MESSAGE_FIELDS_END};
static const struct message_field read_index_answer[] = {MESSAGE_FIELD("request", FIELD_NUMBER, instance),
	MESSAGE_FIELD("read_index", FIELD_INDEX, extra), MESSAGE_FIELDS_END};

const char *const raft_message_names[] = {"append-entries", "append-answer", "request-vote", "vote-answer",
	"install-snapshot", "timeout-now", "confirm", "confirm-answer", "write", "written", "pre-vote", "pre-vote-answer",
	"snapshot-answer", "read-index", "read-index-answer", NULL};
const struct message_format raft_messages[] = {{append_entries}, {append_answer}, {request_vote}, {vote_answer},
	{install_snapshot}, {timeout_now}, {confirm}, {confirm_answer}, {message_no_fields}, {message_no_fields},
	{request_vote}, {pre_vote_answer}, {snapshot_answer}, {read_index}, {read_index_answer}, {NULL}};

const struct protocol_words raft_words = {
	.view = "term",
	.instance = "index",
	.timers = timers,
	.phase_names = phase_names,
	.phase = phase,
};
