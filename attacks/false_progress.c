/* Attacks with exaggerated numbers: `false-ack`, `inflate-term`. They affect protocols that do not verify
 * such numbers. */
#include "on_nodes.h"

struct attack_false_ack {
	struct attack_common common;
	int64_t ahead;
};

static void false_ack_tamper(const void *settings, struct attack_copy *copy)
{
	if (copy->role == ROLE_VOTE) {
		copy->hands->acknowledge(copy, (uint64_t)((const struct attack_false_ack *)settings)->ahead);
	}
}

NEEDS(false_ack_needs, NEEDS_ACKNOWLEDGEMENTS);

static const struct param false_ack_params[] = {
	ATTACK_WHO_PARAMS(struct attack_false_ack),
	{PARAM(INT, "ahead", struct attack_false_ack, ahead), RANGE(1, 1e15), .fallback = "1000", .unit = "entries",
		.help = "number of log entries that the attacker acknowledges beyond the actual end of its log"},
	PARAM_END,
};

const struct attack attack_false_ack = {
	.plugin = {PLUGIN("false-ack", false_ack_params, struct attack_false_ack),
		.summary = "acknowledges log entries that it has not received or has refused", .finish = attack_nodes_finish,
		.facts = "allows replays"},
	.knows = "its own log. The leader counts the false acknowledgements, and may commit entries that few servers have "
			 "stored. If that leader then fails, committed entries can be lost",
	.tamper = false_ack_tamper,
	.needs = false_ack_needs,
};

struct attack_inflate {
	struct attack_common common;
	int64_t by;
};

static void inflate_tamper(const void *settings, struct attack_copy *copy)
{
	if (copy->role != ROLE_CLIENT && copy->to < copy->node->n_validators) {
		copy->hands->inflate(copy, (uint64_t)((const struct attack_inflate *)settings)->by);
	}
}

NEEDS(inflate_needs, NEEDS_TERMS);

static const struct param inflate_params[] = {
	ATTACK_WHO_PARAMS(struct attack_inflate),
	{PARAM(INT, "by", struct attack_inflate, by), RANGE(1, 4294967295.0), .fallback = "1", .unit = "terms",
		.help = "amount that the attacker adds to its real term number in the messages that it sends"},
	PARAM_END,
};

const struct attack attack_inflate_term = {
	.plugin = {PLUGIN("inflate-term", inflate_params, struct attack_inflate),
		.summary = "claims a higher term number than its real one in all its messages to validators",
		.finish = attack_nodes_finish, .facts = "allows replays"},
	.knows = "its own term. Receivers adopt the higher term, and a leader that receives a higher term steps down",
	.tamper = inflate_tamper,
	.needs = inflate_needs,
};
