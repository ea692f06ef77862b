/* Reads, changes and prints message fields by their descriptions. */
#include "sim/message_format.h"

#include <stdio.h>
#include <string.h>

const struct message_field message_no_fields[] = {MESSAGE_FIELDS_END};

static const struct message_field request[] = {
	MESSAGE_FIELD("transaction", FIELD_TRANSACTION, instance), MESSAGE_FIELDS_END};
static const struct message_field reply[] = {MESSAGE_FIELD("transaction", FIELD_TRANSACTION, instance),
	MESSAGE_FIELD("view", FIELD_VIEW, view), MESSAGE_FIELD("result", FIELD_NUMBER, digest),
	MESSAGE_FLAG("tentative", REPLY_TENTATIVE), MESSAGE_FIELDS_END};
static const struct message_field hint[] = {MESSAGE_FIELD("transaction", FIELD_TRANSACTION, instance),
	MESSAGE_FIELD("view", FIELD_VIEW, view), MESSAGE_FIELD("leader", FIELD_VALIDATOR, extra), MESSAGE_FIELDS_END};

const struct message_format client_message_formats[MESSAGE_PROTOCOL] = {
	[MESSAGE_REQUEST] = {request},
	[MESSAGE_REPLY] = {reply},
	[MESSAGE_HINT] = {hint},
	[MESSAGE_READ] = {request},
};

const struct message_format *message_format_of(const struct message_format *formats, unsigned kind)
{
	if (kind < MESSAGE_PROTOCOL) {
		return client_message_formats[kind].fields != NULL ? &client_message_formats[kind] : NULL;
	}
	for (unsigned i = MESSAGE_PROTOCOL; formats != NULL && formats->fields != NULL; i++, formats++) {
		if (i == kind) {
			return formats;
		}
	}
	return NULL;
}

const struct message_format *message_format_for(const struct message_format *formats, const struct message *message)
{
	const struct message_format *format = message_format_of(formats, message->kind);
	return format != NULL && format->describes_itself ? *(const struct message_format *const *)message->body : format;
}

const struct message_field *message_field_find(const struct message_format *format, const char *name)
{
	const struct message_field *field = format->fields;
	while (field->name != NULL && strcmp(field->name, name) != 0) {
		field++;
	}
	return field->name != NULL ? field : NULL;
}

/* The address of a field's value, or NULL. */
static const void *place_of(const struct message *message, const struct message_field *field)
{
	const char *in = field->place == FIELD_IN_MESSAGE ? (const char *)message : message->body;
	if (in != NULL && field->place == FIELD_BEHIND) {
		memcpy(&in, in + field->through, sizeof(in));
	}
	return in != NULL ? in + field->offset : NULL;
}

uint64_t message_get(const struct message *message, const struct message_field *field)
{
	const void *at = place_of(message, field);
	uint64_t stored = 0;
	if (at != NULL && field->bytes == 8) {
		memcpy(&stored, at, 8);
	} else if (at != NULL) {
		stored = field->bytes == 4 ? *(const uint32_t *)at
			: field->bytes == 2    ? *(const uint16_t *)at
								   : *(const uint8_t *)at;
	}
	if (field->type == FIELD_FLAG) {
		return (field->mask == 0 ? stored : stored & field->mask) != 0;
	}
	return field->or_none ? stored - 1 : stored;
}

static void store(void *at, const struct message_field *field, uint64_t value)
{
	uint64_t stored = value + field->or_none;
	if (field->type == FIELD_FLAG && field->mask != 0) {
		uint16_t flags = *(uint16_t *)at;
		stored = value != 0 ? flags | field->mask : flags & ~field->mask;
	}
	if (field->bytes == 8) {
		memcpy(at, &stored, 8);
	} else if (field->bytes == 4) {
		*(uint32_t *)at = (uint32_t)stored;
	} else if (field->bytes == 2) {
		*(uint16_t *)at = (uint16_t)stored;
	} else {
		*(uint8_t *)at = (uint8_t)stored;
	}
}

void *message_own_body(struct node *node, struct message *copy, const struct message_format *format)
{
	if (format->body_bytes == 0 || copy->body == NULL) {
		return NULL;
	}
	size_t size = format->body_bytes;
	if (format->item_bytes > 0) {
		size += (size_t)format->item_bytes * *(const uint32_t *)((const char *)copy->body + format->n_items);
	}
	void *body = arena_alloc(node_arena(node), size);
	memcpy(body, copy->body, size);
	copy->body = body;
	return body;
}

void message_seal(struct node *node, struct message *copy, const struct message_format *format, void *body)
{
	if (format->seal != NULL) {
		format->seal(node, copy, body);
	}
}

static uint32_t batch_bytes(uint64_t batch)
{
	return batch == 0 ? 0 : ((const struct batch *)(uintptr_t)batch)->size_bytes;
}

bool message_set(struct node *node, struct message *copy, const struct message_format *format,
	const struct message_field *field, uint64_t value)
{
	bool in_message = field->place == FIELD_IN_MESSAGE;
	if (field->place == FIELD_BEHIND || field->type == FIELD_COUNT ||
		(!in_message && (format->body_bytes == 0 || copy->body == NULL))) {
		return false;
	}
	if (field->type == FIELD_BATCH) {
		copy->size_bytes += batch_bytes(value) - batch_bytes(message_get(copy, field));
	}
	void *body = !in_message || format->seal != NULL ? message_own_body(node, copy, format) : NULL;
	store((char *)(in_message ? (void *)copy : body) + field->offset, field, value);
	message_seal(node, copy, format, body);
	if (in_message) {
		store((char *)copy + field->offset, field, value); /* sets a digest that no longer matches the other fields */
	}
	return true;
}

void message_print_value(const struct message_field *field, uint64_t value, char out[32])
{
	unsigned long long number = value;
	if ((field->or_none || field->type == FIELD_VALIDATOR) && (value == FIELD_NONE || value == NODE_NONE)) {
		snprintf(out, 32, "none");
	} else if (field->type == FIELD_FLAG || field->type == FIELD_CERTIFICATE) {
		snprintf(out, 32, "%s", value != 0 ? "yes" : "no");
	} else if (field->type == FIELD_VOTE && value == 0) {
		snprintf(out, 32, "nil");
	} else if (field->type == FIELD_DIGEST || field->type == FIELD_VOTE) {
		snprintf(out, 32, "%04x", (unsigned)(value >> 48));
	} else if (field->type == FIELD_BATCH) {
		snprintf(out, 32, "of %u", value == 0 ? 0 : ((const struct batch *)(uintptr_t)value)->n);
	} else if (field->type == FIELD_TIME) {
		snprintf(out, 32, "%llu.%06llu ms", number / SIM_MS, number % SIM_MS);
	} else {
		snprintf(out, 32, "%llu", number);
	}
}

void message_print(const struct message *message, const struct message_format *format, char *out, size_t size)
{
	size_t n = 0;
	out[0] = '\0';
	for (const struct message_field *field = format->fields; field->name != NULL && n < size; field++) {
		char value[32];
		message_print_value(field, message_get(message, field), value);
		n += (size_t)snprintf(out + n, size - n, "%s%s %s", n == 0 ? "" : ", ", field->name, value);
	}
}

const char *field_type_name(const struct message_field *field)
{
	static const char *const names[FIELD_TYPES] = {
		[FIELD_VIEW] = "view",
		[FIELD_ROUND] = "round",
		[FIELD_INDEX] = "index",
		[FIELD_TRANSACTION] = "transaction",
		[FIELD_VALIDATOR] = "validator",
		[FIELD_NUMBER] = "number",
		[FIELD_COUNT] = "count",
		[FIELD_TIME] = "time",
		[FIELD_FLAG] = "yes or no",
		[FIELD_DIGEST] = "digest",
		[FIELD_VOTE] = "digest or nil",
		[FIELD_BATCH] = "batch",
		[FIELD_CERTIFICATE] = "certificate",
	};
	return names[field->type];
}
