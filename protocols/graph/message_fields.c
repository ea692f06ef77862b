/* The fields of Mysticeti's and Narwhal's messages, with the papers' names, and the names of their timers for
 * traces. */
#include "graph.h"

/* A block's id and signature depend on all its other fields. */
static void seal_block(struct node *node, struct message *copy, void *body)
{
	struct graph_block *block = body;
	graph_sign(node, block);
	copy->view = block->round;
	copy->digest = block->id;
}

#define ROUND BODY_FIELD("round", FIELD_ROUND, struct graph_block, round)
#define AUTHOR MESSAGE_FIELD_OR_NONE("author", FIELD_VALIDATOR, instance)
#define BLOCK MESSAGE_FIELD("block", FIELD_DIGEST, digest)
#define PARENTS BODY_FIELD("parents", FIELD_COUNT, struct graph_block, n_near)
#define OLDER_PARENTS BODY_FIELD("older_parents", FIELD_COUNT, struct graph_block, n_far)
#define BATCH BODY_FIELD("batch", FIELD_BATCH, struct graph_block, batch)

static const struct message_field block[] = {ROUND, AUTHOR, BLOCK, PARENTS, OLDER_PARENTS, BATCH, MESSAGE_FIELDS_END};
static const struct message_field certificate[] = {ROUND, AUTHOR, BLOCK, PARENTS, OLDER_PARENTS, BATCH,
	BODY_FIELD("votes", FIELD_COUNT, struct graph_block, n_voters), MESSAGE_FIELDS_END};
/* Requests one block by round, author and id, or, without an author, everything that the sender lacks. */
static const struct message_field fetch[] = {MESSAGE_FIELD("round", FIELD_ROUND, view), AUTHOR, BLOCK,
	BODY_FIELD("wanted", FIELD_COUNT, struct graph_known, n_wanted), MESSAGE_FIELDS_END};
static const struct message_field blocks[] = {MESSAGE_FIELD("blocks", FIELD_COUNT, extra), MESSAGE_FIELDS_END};
static const struct message_field vote[] = {
	MESSAGE_FIELD("round", FIELD_ROUND, view), AUTHOR, BLOCK, MESSAGE_FIELDS_END};

#define BLOCK_FORMAT(fields) \
	{ \
		fields, MESSAGE_BODY(struct graph_block), .seal = seal_block \
	}

const char *const mysticeti_message_names[] = {"block", "fetch", "blocks", NULL};
const struct message_format mysticeti_messages[] = {BLOCK_FORMAT(block), {fetch}, {blocks}, {NULL}};

const char *const narwhal_message_names[] = {"certificate", "fetch", "blocks", "header", "vote", NULL};
const struct message_format narwhal_messages[] = {
	BLOCK_FORMAT(certificate), {fetch}, {blocks}, BLOCK_FORMAT(block), {vote}, {NULL}};

static const struct timer_kind timers[] = {
	[GRAPH_TIMER_BLOCK] = {"its next block", NULL}, /* expires at once */
	[GRAPH_TIMER_LEADER] = {"leader timeout", "protocol.leader_timeout", .is_timeout = true},
	[GRAPH_TIMER_FETCH] = {"check for missing blocks", NULL}, /* periodic, so it also expires during other waits */
	[GRAPH_TIMER_ASK] = {"request for a block", "protocol.ask_after", .only_repeats = true},
	{NULL, NULL},
};

const struct protocol_words graph_words = {.view = "round", .timers = timers};
