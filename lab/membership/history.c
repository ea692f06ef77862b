/* Fetches the batches that a newcomer or a laggard lacks, in parts and from one validator at a time.
 *
 * A message names a range of instances, and its receiver reads them from the sender's log. They are assumed to be genuine. */
#include "evidence.h"

#define INSTANCE_BYTES 16

bool history_is_lacking(const struct node *node)
{
	const struct member_set *wanted = validator_of(node)->wanted;
	return wanted != NULL && applied_by(node) < wanted->base;
}

/* `extra` is the last instance that the sender has. */
static void ask(struct node *node)
{
	const struct member_validator *own = validator_of(node);
	struct message *fetch = handover_message(node, HANDOVER_FETCH, own->wanted);
	fetch->extra = applied_by(node);
	node_log(node, "batches before the next members are missing -> fetch them");
	node_send(node, own->source, fetch);
}

static bool may_have_history(const struct node *node, uint32_t other)
{
	const struct member_set *wanted = validator_of(node)->wanted;
	return other != node->id && other < node->n_validators &&
		(set_has(wanted, other) || set_has(wanted->parent, other));
}

void history_ask_another(struct node *node)
{
	struct member_validator *own = validator_of(node);
	for (uint32_t i = 0; i < node->n_validators; i++) {
		own->source = (own->source + 1) % node->n_validators;
		if (may_have_history(node, own->source)) {
			ask(node);
			return;
		}
	}
}

void history_want(struct node *node, struct member_set *set, uint32_t source)
{
	struct member_validator *own = validator_of(node);
	if (applied_by(node) >= set->base || (own->wanted != NULL && !is_later(set, own->wanted))) {
		return;
	}
	own->wanted = set;
	own->source = source;
	if (may_have_history(node, source)) {
		ask(node);
	} else {
		history_ask_another(node);
	}
	handover_wait(node);
}

/* `extra` is the last instance of the part. */
static void answer(struct node *node, const struct message *fetch)
{
	const struct member_validator *own = validator_of(node);
	const struct member_set *set = fetch->body;
	if (member_set_back_to(own->ruling->set, set->seating.index) != set) {
		return;
	}
	uint64_t last = fetch->extra, n_bytes = 0;
	while (last < set->base && n_bytes < HISTORY_PART_BYTES) {
		const struct batch *batch = log_slot_of(membership_of(node), node->id, last + 1).batch;
		if (batch == NULL) {
			break;
		}
		last++;
		n_bytes += (uint64_t)INSTANCE_BYTES + batch->size_bytes + evidence_bytes_of(membership_of(node), last);
	}
	struct message *part = handover_message(node, HANDOVER_HISTORY, set);
	part->extra = last;
	part->size_bytes = (uint32_t)fmin((double)(part->size_bytes + n_bytes), UINT32_MAX);
	node_send(node, fetch->from, part);
}

void history_receive(struct node *node, const struct message *message)
{
	if (message->kind == HANDOVER_FETCH) {
		answer(node, message);
		return;
	}
	const uint64_t before = applied_by(node);
	while (applied_by(node) < message->extra) {
		const struct log_slot slot = log_slot_of(membership_of(node), message->from, applied_by(node) + 1);
		if (slot.batch == NULL) {
			break;
		}
		common_log_append(node, slot);
	}
	if (applied_by(node) > before && history_is_lacking(node)) {
		validator_of(node)->source = message->from;
		ask(node);
		handover_wait(node);
	}
}
