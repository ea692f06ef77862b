/* The fields of HotStuff's and Jolteon's messages, with the papers' names, and the names of their timers for traces. */
#include "chained.h"

#define VIEW MESSAGE_FIELD("view", FIELD_VIEW, view)

/* A proposal contains the certificate of its parent. Traces show the certificate's view instead of its signatures. */
static const struct message_field proposal[] = {VIEW, BLOCK_ID, BLOCK_PARENT,
	BODY_FIELD_OR_NONE("justify_view", FIELD_VIEW, struct block_said, justified), BLOCK_BATCH,
	BODY_FIELD_BEHIND(
		"timeout_certificate", FIELD_CERTIFICATE, struct block_said, proof, struct justification, timeouts),
	MESSAGE_FIELDS_END};
const struct message_field chained_vote_fields[] = {VIEW, BLOCK_ID, MESSAGE_FIELDS_END};
static const struct message_field phase_vote[] = {
	VIEW, BLOCK_ID, MESSAGE_FIELD("phase", FIELD_NUMBER, extra), MESSAGE_FIELDS_END};
static const struct message_field new_view[] = {VIEW, MESSAGE_FIELD("high_qc_block", FIELD_DIGEST, digest),
	BODY_FIELD("high_qc", FIELD_CERTIFICATE, struct new_view, high), MESSAGE_FIELDS_END};
const struct message_field chained_fetch_fields[] = {
	BLOCK_ID, MESSAGE_FIELD("final_height", FIELD_INDEX, instance), MESSAGE_FIELDS_END};
const struct message_field chained_block_fields[] = {VIEW, BLOCK_ID, BLOCK_PARENT,
	BODY_FIELD_OR_NONE("justify_view", FIELD_VIEW, struct block_said, justified), BLOCK_BATCH, BLOCK_VOTES,
	MESSAGE_FIELDS_END};
static const struct message_field phase_certificate[] = {
	VIEW, BLOCK_ID, MESSAGE_FIELD("qc", FIELD_CERTIFICATE, body), MESSAGE_FIELDS_END};

/* The sender signs the view of its highest certificate. */
void chained_seal_new_view(struct node *node, struct message *copy, void *body)
{
	struct new_view *said = body;
	said->signature = node_sign(node, chained_new_view_statement(copy->view, said->high->next));
	copy->digest = said->high->id;
}

#define NEW_VIEW_FORMAT \
	{ \
		new_view, MESSAGE_BODY(struct new_view), .seal = chained_seal_new_view \
	}

const char *const chained_message_names[] = {"proposal", "vote", "new-view", "fetch", "block", NULL};
const struct message_format chained_messages[] = {BLOCK_FORMAT(proposal), {chained_vote_fields}, NEW_VIEW_FORMAT,
	{chained_fetch_fields}, BLOCK_FORMAT(chained_block_fields), {NULL}};

const char *const hotstuff_message_names[] = {
	"prepare", "vote", "new-view", "fetch", "block", "pre-commit", "commit", "decide", NULL};
const struct message_format hotstuff_messages[] = {BLOCK_FORMAT(proposal), {phase_vote}, NEW_VIEW_FORMAT,
	{chained_fetch_fields}, BLOCK_FORMAT(chained_block_fields), {phase_certificate}, {phase_certificate},
	{phase_certificate}, {NULL}};

static const struct timer_kind timers[] = {CHAINED_VIEW_TIMER, {NULL, NULL}};
const struct protocol_words chained_words = {.view = "view", .timers = timers};
