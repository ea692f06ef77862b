/* The fields of PBFT's messages, with the paper's names, and the names of its timers for traces. */
#include "pbft.h"

#include <stdio.h>

static const struct timer_kind timers[] = {
	[PBFT_TIMER_VIEW] = {"view timeout", "protocol.view_timeout", .is_timeout = true},
	[PBFT_TIMER_BATCH] = {"batch delay over", "protocol.batch_delay"},
	[PBFT_TIMER_FETCH] = {"fetch the state", "protocol.view_timeout protocol.retransmit"},
	[PBFT_TIMER_STATUS] = {"no progress", "protocol.view_timeout", .only_repeats = true},
	[PBFT_TIMER_FALL_BACK] = {"fall back", "protocol.view_timeout"},
	[PBFT_TIMER_REPAIR] = {"look for overdue messages", "protocol.retransmit"},
	{NULL, NULL},
};

static void seal_pre_prepare(struct node *node, struct message *copy, void *body)
{
	const struct batch *batch = copy->body;
	copy->digest = batch->digest;
	copy->size_bytes = PBFT_HEADER_BYTES + batch->size_bytes;
	if ((copy->flags & MESSAGE_MACS) == 0) {
		copy->size_bytes += node_own_signature_bytes(node);
	}
}

static void seal_view_change(struct node *node, struct message *copy, void *body)
{
	struct pbft_view_change *view_change = body;
	pbft_sign_view_change(node, view_change);
	pbft_put_view_change(node, copy, view_change);
	copy->view = view_change->view;
	copy->instance = view_change->stable;
}

#define VIEW MESSAGE_FIELD("view", FIELD_VIEW, view)
#define SEQUENCE_NUMBER MESSAGE_FIELD("sequence_number", FIELD_INDEX, instance)

static const struct message_field pre_prepare[] = {VIEW, SEQUENCE_NUMBER, MESSAGE_FIELD("digest", FIELD_DIGEST, digest),
	MESSAGE_FIELD("batch", FIELD_BATCH, body), MESSAGE_FIELDS_END};
static const struct message_field prepare[] = {
	VIEW, SEQUENCE_NUMBER, MESSAGE_FIELD("digest", FIELD_DIGEST, digest), MESSAGE_FIELDS_END};
static const struct message_field checkpoint[] = {
	SEQUENCE_NUMBER, MESSAGE_FIELD("state_digest", FIELD_DIGEST, digest), MESSAGE_FIELDS_END};
static const struct message_field view_change[] = {BODY_FIELD("view", FIELD_VIEW, struct pbft_view_change, view),
	BODY_FIELD("stable_checkpoint", FIELD_INDEX, struct pbft_view_change, stable),
	BODY_FIELD("checkpoint_digest", FIELD_DIGEST, struct pbft_view_change, stable_digest),
	BODY_FIELD("checkpoint_proof", FIELD_CERTIFICATE, struct pbft_view_change, stable_proof),
	BODY_FIELD("prepared", FIELD_COUNT, struct pbft_view_change, n_prepared), MESSAGE_FIELDS_END};
static const struct message_field new_view[] = {
	VIEW, BODY_FIELD("view_changes", FIELD_COUNT, struct pbft_new_view, n_view_changes), MESSAGE_FIELDS_END};
static const struct message_field fetch[] = {
	VIEW, MESSAGE_FIELD("first", FIELD_INDEX, instance), MESSAGE_FIELD("last", FIELD_INDEX, extra), MESSAGE_FIELDS_END};
static const struct message_field state[] = {BODY_FIELD("first", FIELD_INDEX, struct pbft_state_transfer, first),
	BODY_FIELD("batches", FIELD_COUNT, struct pbft_state_transfer, n), MESSAGE_FIELDS_END};
static const struct message_field status[] = {VIEW, MESSAGE_FIELD("first_missing", FIELD_INDEX, instance),
	MESSAGE_FIELD("stable_checkpoint", FIELD_INDEX, extra), MESSAGE_FIELD("changes_view", FIELD_FLAG, digest),
	MESSAGE_FIELDS_END};
static const struct message_field state_digests[] = {BODY_FIELD("first", FIELD_INDEX, struct pbft_executed, first),
	BODY_FIELD("digests", FIELD_COUNT, struct pbft_executed, n), MESSAGE_FIELDS_END};
static const struct message_field nack[] = {VIEW, MESSAGE_FIELD("first", FIELD_INDEX, instance), MESSAGE_FIELDS_END};

const char *const pbft_message_names[] = {"pre-prepare", "prepare", "commit", "checkpoint", "view-change", "new-view",
	"fetch", "state", "status", "state-digests", "write", "written", "nack", NULL};
const struct message_format pbft_messages[] = {{pre_prepare, .seal = seal_pre_prepare}, {prepare}, {prepare},
	{checkpoint},
	{view_change, MESSAGE_BODY_WITH_ITEMS(struct pbft_view_change, prepared, n_prepared), .seal = seal_view_change},
	{new_view}, {fetch}, {state}, {status}, {state_digests}, {message_no_fields}, {message_no_fields}, {nack}, {NULL}};

/* For a new view, lists the senders of its view changes. */
static bool tell(const struct message *message, char *out, size_t size)
{
	const struct pbft_new_view *body = message->body;
	if (message->kind != PBFT_NEW_VIEW) {
		return false;
	}
	int n = snprintf(out, size, "from the view changes of");
	for (uint32_t i = 0; i < body->n_view_changes && n > 0 && (size_t)n + 16 < size; i++) {
		n += snprintf(out + n, size - (size_t)n, " %u", body->view_changes[i]->from);
	}
	return true;
}

const struct protocol_words pbft_words = {
	.view = "view",
	.timers = timers,
	.tell = tell,
};
