/* The fields of the messages of proof-of-work chains, with the paper's names, and the names of their timers for
 * traces. */
#include "nakamoto.h"

const struct message_field nakamoto_transaction_fields[] = {
	MESSAGE_FIELD("transaction", FIELD_TRANSACTION, instance), MESSAGE_FIELDS_END};
static const struct message_field block[] = {NAKAMOTO_BLOCK_FIELDS, MESSAGE_FIELDS_END};
const struct message_field nakamoto_fetch_fields[] = {NAKAMOTO_ID, NAKAMOTO_HEIGHT, MESSAGE_FIELDS_END};
const struct message_field nakamoto_blocks_fields[] = {
	NAKAMOTO_ID, NAKAMOTO_HEIGHT, MESSAGE_FIELD("blocks", FIELD_COUNT, extra), MESSAGE_FIELDS_END};

const char *const nakamoto_message_names[] = {"block", "transaction", "fetch", "blocks", NULL};
const struct message_format nakamoto_messages[] = {{block}, NAKAMOTO_OTHER_FORMATS, {NULL}};

static const struct timer_kind timers[] = {{"a block is found", "protocol.interval"}, {NULL, NULL}};

const struct protocol_words nakamoto_words = {.instance = "height", .timers = timers};
