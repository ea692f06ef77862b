/* The fields of a protocol's messages, by the names that they have in its paper.
 *
 * All protocols send a struct message (sim/node.h), whose members are general: view, instance, digest, extra, flags and
 * a body. A protocol describes each kind of its messages once, in a table: the name of each field, its type, and the
 * member that holds it. Traces, `synod list`, the rules of a scenario and forged messages all use that table.
 *
 *     static const struct message_field request_vote[] = {
 *         MESSAGE_FIELD("term", FIELD_VIEW, view),
 *         MESSAGE_FIELD("last_log_index", FIELD_INDEX, instance),
 *         MESSAGE_FIELDS_END};
 *
 * Values are 64-bit numbers. The value of a batch or certificate is its address, so that one message's certificate
 * can be put into another message. */
#ifndef SIM_MESSAGE_FORMAT_H
#define SIM_MESSAGE_FORMAT_H

#include "sim/node.h"

#include <stddef.h>

#pragma GCC visibility push(default)

enum field_type {
	FIELD_VIEW,        /* a view, term, epoch or slot */
	FIELD_ROUND,       /* a round of one height, of a read or of a graph */
	FIELD_INDEX,       /* a sequence number, log index or height */
	FIELD_TRANSACTION, /* a transaction's number */
	FIELD_VALIDATOR,   /* a validator's number */
	FIELD_NUMBER,      /* any other number */
	FIELD_COUNT,       /* how many items the body holds; read only */
	FIELD_TIME,        /* on the sender's clock, in ns */
	FIELD_FLAG,        /* 0 or 1 */
	FIELD_DIGEST,      /* the digest of a batch or state, or the id of a block */
	FIELD_VOTE,        /* the same of what a vote is for; 0: nil */
	FIELD_BATCH,       /* const struct batch *, or NULL */
	FIELD_CERTIFICATE, /* a pointer to what other validators have signed, or NULL */
	FIELD_TYPES
};

/* The value of a field that has none: no round, no validator. */
#define FIELD_NONE UINT64_MAX

enum field_place {
	FIELD_IN_MESSAGE, /* a member of struct message */
	FIELD_IN_BODY,    /* a member of the body; 0 in a message without a body */
	FIELD_BEHIND,     /* a member of a struct to which the body points; read only */
};

struct message_field {
	const char *name; /* as in the paper, in lower case: "prev_log_index"; NULL ends a table */
	uint8_t type;     /* enum field_type */
	uint8_t place;    /* enum field_place */
	uint8_t bytes;    /* of the member: 1, 2, 4 or 8 */
	bool or_none;     /* the member holds the value plus 1, or 0 for FIELD_NONE */
	uint16_t offset;  /* of the member in its struct */
	uint16_t through; /* FIELD_BEHIND: the offset of the pointer in the body */
	uint16_t mask;    /* FIELD_FLAG: the bits that are set; 0: the member is the flag */
};

#define MESSAGE_BYTES_OF(type, member) sizeof(((type *)0)->member)
#define MESSAGE_FIELD(name_, type_, member) \
	{ \
		.name = name_, .type = type_, .bytes = MESSAGE_BYTES_OF(struct message, member), \
		.offset = offsetof(struct message, member) \
	}
#define MESSAGE_FIELD_OR_NONE(name_, type_, member) \
	{ \
		.name = name_, .type = type_, .bytes = MESSAGE_BYTES_OF(struct message, member), \
		.offset = offsetof(struct message, member), .or_none = true \
	}
#define MESSAGE_FLAG(name_, bits) \
	{ \
		.name = name_, .type = FIELD_FLAG, .bytes = MESSAGE_BYTES_OF(struct message, flags), \
		.offset = offsetof(struct message, flags), .mask = bits \
	}
#define BODY_FIELD(name_, type_, body, member) \
	{ \
		.name = name_, .type = type_, .place = FIELD_IN_BODY, .bytes = MESSAGE_BYTES_OF(body, member), \
		.offset = offsetof(body, member) \
	}
#define BODY_FIELD_OR_NONE(name_, type_, body, member) \
	{ \
		.name = name_, .type = type_, .place = FIELD_IN_BODY, .bytes = MESSAGE_BYTES_OF(body, member), \
		.offset = offsetof(body, member), .or_none = true \
	}
/* A member of the struct `inner`, to which the body's member `pointer` points. */
#define BODY_FIELD_BEHIND(name_, type_, body, pointer, inner, member) \
	{ \
		.name = name_, .type = type_, .place = FIELD_BEHIND, .bytes = MESSAGE_BYTES_OF(inner, member), \
		.offset = offsetof(inner, member), .through = offsetof(body, pointer) \
	}
#define MESSAGE_FIELDS_END \
	{ \
		.name = NULL \
	}

/* One kind of message. */
struct message_format {
	const struct message_field *fields; /* in the order of the paper's tuple; NULL ends a protocol's table */
	/* The size of the body; 0: there is none, or it can't be copied, and its fields are read only. A body that ends
	 * with an array has `item_bytes` more for each item; their number is a uint32_t at `n_items`. */
	uint32_t body_bytes, item_bytes, n_items;
	/* Called after a change: sets what follows from the other fields, such as digests, sizes and the sender's own
	 * signature. `body` is the copy's own; NULL without a body. A NULL function: nothing follows. */
	void (*seal)(struct node *node, struct message *copy, void *body);
	/* Each message of this kind has a name and fields of its own, as the lines of external programs do. Its body begins
	 * with a pointer to its own format, which outlives the run. */
	bool describes_itself;
	const char *name; /* of such an own format; of the kind: the name that means all such messages */
};

#define MESSAGE_BODY(body) .body_bytes = sizeof(body)
#define MESSAGE_BODY_WITH_ITEMS(body, items, n) \
	.body_bytes = sizeof(body), .item_bytes = sizeof(((body *)0)->items[0]), .n_items = offsetof(body, n)

/* The format of a kind below MESSAGE_PROTOCOL: a client's request, reply, hint or read. */
extern const struct message_format client_message_formats[MESSAGE_PROTOCOL];
/* For messages that have no fields. */
extern const struct message_field message_no_fields[];

/* The format of a message's kind in a protocol's table (`messages` in struct protocol), or NULL. O(kinds). */
const struct message_format *message_format_of(const struct message_format *formats, unsigned kind);
/* The field of that name, or NULL. */
const struct message_field *message_field_find(const struct message_format *format, const char *name);

uint64_t message_get(const struct message *message, const struct message_field *field);
/* Changes one field of a copy that `node` is about to send, and seals the copy. The body is copied first, since it is
 * shared with the other receivers' copies. False: the field is read only, and nothing has changed. */
bool message_set(struct node *node, struct message *copy, const struct message_format *format,
	const struct message_field *field, uint64_t value);
/* Gives the copy a body of its own and returns it; the caller changes it and calls message_seal. NULL: the body can't
 * be copied. */
void *message_own_body(struct node *node, struct message *copy, const struct message_format *format);
void message_seal(struct node *node, struct message *copy, const struct message_format *format, void *body);

/* Writes "term 3, last_log_index 7", in at most `size` bytes. Digests are cut to 4 hexadecimal digits; a batch is
 * shown by its number of transactions. */
void message_print(const struct message *message, const struct message_format *format, char *out, size_t size);
/* One value as it is printed. */
void message_print_value(const struct message_field *field, uint64_t value, char out[32]);
/* "view, round, ...": what type of value a field has, for users. */
const char *field_type_name(const struct message_field *field);

#pragma GCC visibility pop

/* The message's own format if it describes itself, otherwise that of its kind, or NULL. */
const struct message_format *message_format_for(const struct message_format *formats, const struct message *message);
/* Does the protocol have messages whose names are known only when they are sent? */
static inline bool messages_are_open(const struct message_format *formats)
{
	return formats != NULL && formats[0].describes_itself;
}

#endif
