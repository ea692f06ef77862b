/* The fields of MonadBFT's messages, with the paper's names, and the names of its timers for traces. */
#include "monad.h"

#include <stdio.h>

#define VIEW MESSAGE_FIELD("view", FIELD_VIEW, view)

/* If the tip is of an earlier view, the proposal repeats the high tip. */
static const struct message_field proposal[] = {VIEW, BLOCK_ID, BLOCK_PARENT, BLOCK_BATCH,
	BODY_FIELD_BEHIND("timeout_certificate", FIELD_CERTIFICATE, struct block_said, proof, struct monad_offer, timeouts),
	MESSAGE_FIELDS_END};
static const struct message_field timeout[] = {MESSAGE_FIELD("next_view", FIELD_VIEW, view), BLOCK_ID,
	BODY_FIELD("high_qc", FIELD_CERTIFICATE, struct monad_timeout, high),
	BODY_FIELD("high_tip", FIELD_CERTIFICATE, struct monad_timeout, tip),
	BODY_FIELD("votes", FIELD_FLAG, struct monad_timeout, votes), MESSAGE_FIELDS_END};
static const struct message_field certificate[] = {VIEW, BLOCK_ID,
	BODY_FIELD("qc", FIELD_CERTIFICATE, struct monad_shown, high),
	BODY_FIELD("timeout_certificate", FIELD_CERTIFICATE, struct monad_shown, timeouts), MESSAGE_FIELDS_END};

const char *const monad_message_names[] = {
	"proposal", "vote", "timeout", "fetch", "block", "certificate", "recover", "no-endorsement", NULL};
const struct message_format monad_messages[] = {{proposal}, {chained_vote_fields}, {timeout}, {chained_fetch_fields},
	BLOCK_FORMAT(chained_block_fields), {certificate, MESSAGE_BODY(struct monad_shown)},
	{certificate, MESSAGE_BODY(struct monad_shown)}, {chained_vote_fields}, {NULL}};

static const struct timer_kind timers[] = {
	[CHAINED_TIMER_VIEW] = CHAINED_VIEW_TIMER,
	[CHAINED_TIMER_FIRST] = {"first view", NULL}, /* expires at once */
	[CHAINED_TIMER_PACE] = {"vote pace", "protocol.vote_pace"},
	{NULL, NULL},
};

static bool tell(const struct message *message, char *out, size_t size)
{
	if (message->kind != CHAINED_PROPOSAL) {
		return false;
	}
	const struct tip *tip = ((const struct monad_offer *)((const struct block_said *)message->body)->proof)->tip;
	bool again = tip->view < message->view;
	snprintf(out, size, "%s", again ? "the high tip again" : "replaces a high tip that a quorum does not endorse");
	return again || tip->unendorsed != NULL;
}

const struct protocol_words monad_words = {.view = "view", .timers = timers, .tell = tell};
