/* The fields of Tendermint's messages, with the paper's names, and the names of its timers for traces. */
#include "tendermint.h"

static const struct timer_kind timers[] = {
	[ROUNDS_TIMER_STATUS] = {"no progress", "protocol.timeout_propose", .only_repeats = true},
	[TENDERMINT_TIMER_PROPOSE] = {"timeoutPropose", "protocol.timeout_propose protocol.timeout_propose_delta",
		.is_timeout = true},
	[TENDERMINT_TIMER_PREVOTE] = {"timeoutPrevote", "protocol.timeout_prevote protocol.timeout_prevote_delta",
		.is_timeout = true},
	[TENDERMINT_TIMER_PRECOMMIT] = {"timeoutPrecommit", "protocol.timeout_precommit protocol.timeout_precommit_delta",
		.is_timeout = true},
	[TENDERMINT_TIMER_HEIGHT] = {"commit delay over", "protocol.commit_delay"},
	{NULL, NULL},
};

/* Votes for nil and votes for a value are different phases. */
static const char *const phase_names[] = {"proposal", "prevote", "precommit", "status", "decided", "round-over",
	"prevotes", "prevote nil", "precommit nil", NULL};

static unsigned phase(const struct message *message)
{
	unsigned kind = message->kind - MESSAGE_PROTOCOL;
	bool is_nil = (message->kind == ROUNDS_FIRST || message->kind == ROUNDS_SECOND) && message->digest == ROUNDS_NIL;
	return is_nil ? kind + 6 : kind;
}

static const struct message_field proposal[] = {ROUNDS_HEIGHT, ROUNDS_ROUND, ROUNDS_VALUE,
	MESSAGE_FIELD_OR_NONE("valid_round", FIELD_ROUND, extra), ROUNDS_BATCH,
	BODY_FIELD("prevotes", FIELD_CERTIFICATE, struct rounds_proposal, justification), MESSAGE_FIELDS_END};
static const struct message_field round_over[] = {ROUNDS_HEIGHT, ROUNDS_ROUND, MESSAGE_FIELDS_END};
static const struct message_field prevotes[] = {
	ROUNDS_HEIGHT, ROUNDS_ROUND, ROUNDS_VALUE, MESSAGE_FIELD("prevotes", FIELD_CERTIFICATE, body), MESSAGE_FIELDS_END};

const char *const tendermint_message_names[] = {
	"proposal", "prevote", "precommit", "status", "decided", "round-over", "prevotes", NULL};
const struct message_format tendermint_messages[] = {
	ROUNDS_PROPOSAL_FORMAT(proposal), ROUNDS_FORMATS, {round_over}, {prevotes}, {NULL}};

const struct protocol_words tendermint_words = {
	.view = "round",
	.instance = "height",
	.timers = timers,
	.phase_names = phase_names,
	.phase = phase,
};
