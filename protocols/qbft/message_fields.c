/* The fields of QBFT's messages, with the paper's names, and the names of its timers for traces. */
#include "qbft.h"

static const struct timer_kind timers[] = {
	[ROUNDS_TIMER_STATUS] = {"no progress", "protocol.round_timeout", .only_repeats = true},
	[QBFT_TIMER_ROUND] = {"round timeout", "protocol.round_timeout", .is_timeout = true},
	[QBFT_TIMER_BLOCK] = {"block period over", "protocol.block_period protocol.empty_period"},
	{NULL, NULL},
};

static void seal_round_change(struct node *node, struct message *copy, void *body)
{
	struct qbft_change *change = body;
	change->signature = node_sign(node, qbft_statement(node, change));
	copy->instance = change->height;
	copy->view = change->round;
	copy->extra = change->prepared_round;
}

static const struct message_field pre_prepare[] = {ROUNDS_HEIGHT, ROUNDS_ROUND, ROUNDS_VALUE, ROUNDS_BATCH,
	BODY_FIELD_BEHIND(
		"round_changes", FIELD_COUNT, struct rounds_proposal, justification, struct qbft_justification, n),
	MESSAGE_FIELDS_END};
static const struct message_field round_change[] = {BODY_FIELD("height", FIELD_INDEX, struct qbft_change, height),
	BODY_FIELD("round", FIELD_ROUND, struct qbft_change, round),
	BODY_FIELD_OR_NONE("prepared_round", FIELD_ROUND, struct qbft_change, prepared_round),
	BODY_FIELD("prepared_value", FIELD_BATCH, struct qbft_change, prepared),
	BODY_FIELD("prepares", FIELD_CERTIFICATE, struct qbft_change, proof), MESSAGE_FIELDS_END};

const char *const qbft_message_names[] = {
	"pre-prepare", "prepare", "commit", "status", "decided", "round-change", NULL};
const struct message_format qbft_messages[] = {ROUNDS_PROPOSAL_FORMAT(pre_prepare), ROUNDS_FORMATS,
	{round_change, MESSAGE_BODY(struct qbft_change), .seal = seal_round_change}, {NULL}};

const struct protocol_words qbft_words = {
	.view = "round",
	.instance = "height",
	.timers = timers,
};
