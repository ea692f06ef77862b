/* The fields of Gasper's messages, with the names of the consensus specification, and the names of its timers for
 * traces. */
#include "gasper.h"

static void seal_attestation(struct node *node, struct message *copy, void *body)
{
	struct gasper_vote *vote = body;
	gasper_seal(vote);
	copy->view = vote->slot;
	copy->instance = vote->height;
	copy->digest = vote->id;
}

#define SLOT MESSAGE_FIELD("slot", FIELD_VIEW, view)

static const struct message_field block[] = {SLOT, NAKAMOTO_BLOCK_FIELDS,
	BODY_FIELD("attestations", FIELD_COUNT, struct gasper_block, n_votes), MESSAGE_FIELDS_END};
static const struct message_field attestation[] = {BODY_FIELD("slot", FIELD_VIEW, struct gasper_vote, slot),
	BODY_FIELD("block", FIELD_DIGEST, struct gasper_vote, id),
	BODY_FIELD("height", FIELD_INDEX, struct gasper_vote, height),
	BODY_FIELD("source", FIELD_VIEW, struct gasper_vote, source),
	BODY_FIELD("target", FIELD_VIEW, struct gasper_vote, target), MESSAGE_FIELDS_END};
static const struct message_field aggregate[] = {
	SLOT, MESSAGE_FIELD("attestations", FIELD_COUNT, extra), MESSAGE_FIELDS_END};

const char *const gasper_message_names[] = {
	"block", "transaction", "fetch", "blocks", "attestation", "aggregate", "early", "gossiped", NULL};
const struct message_format gasper_messages[] = {{block}, NAKAMOTO_OTHER_FORMATS,
	{attestation, MESSAGE_BODY(struct gasper_vote), .seal = seal_attestation}, {aggregate}, {nakamoto_blocks_fields},
	{nakamoto_blocks_fields}, {NULL}};

static const struct timer_kind timers[] = {
	[GASPER_TIMER_EPOCH] = {"an epoch begins", "protocol.interval"},
	[GASPER_TIMER_PROPOSE] = {"its slot begins", "protocol.interval protocol.proposal_delay"},
	[GASPER_TIMER_VOTE] = {"a third of the slot", "protocol.interval"},
	[GASPER_TIMER_AGGREGATE] = {"aggregation of votes", "protocol.interval"},
	[GASPER_TIMER_PLOT] = {"next step of an attack", "protocol.interval"},
	{NULL, NULL},
};

const struct protocol_words gasper_words = {.view = "slot", .instance = "height", .timers = timers};
