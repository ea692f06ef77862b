#include "message_field_change.h"
#include "engine/seats.h"

#include <stdlib.h>
#include <string.h>

bool field_change_read(const char *text, struct field_change *change)
{
	static const char *const words[] = {
		[SOURCE_NONE] = "none", [SOURCE_NEXT] = "next", [SOURCE_PREVIOUS] = "previous", [SOURCE_EARLIER] = "earlier"};
	const char *equals = strchr(text, '=');
	size_t n = strcspn(text, " =");
	*change = (struct field_change){0};
	if (equals == NULL || n == 0 || n >= sizeof(change->name)) {
		return false;
	}
	memcpy(change->name, text, n);
	const char *value = equals + 1 + strspn(equals + 1, " ");
	for (unsigned source = SOURCE_NONE; source <= SOURCE_EARLIER; source++) {
		if (strcmp(value, words[source]) == 0) {
			change->source = (enum field_source)source;
			return true;
		}
	}
	char *end;
	change->number = strtoull(value, &end, 10);
	return end != value && *end == '\0' && *value >= '0' && *value <= '9';
}

/* Remembers the value, and sets the last one that differs from it. */
static bool use_earlier(struct field_change *change, unsigned kind, uint64_t *value)
{
	if (change->any && change->kind == kind && change->last != *value) {
		change->before = change->last;
		change->other = true;
	}
	change->other &= change->kind == kind;
	change->any = true;
	change->kind = kind;
	change->last = *value;
	*value = change->before;
	return change->other;
}

bool field_change_apply(
	struct field_change *change, struct node *node, struct message *copy, const struct message_format *formats)
{
	if (node->world->seats != NULL && node->id < node->n_validators && node->world->seats[node->id] != NULL) {
		node = node->world->seats[node->id]; /* the seat signs the copy */
	}
	/* A signature holds only within its member set, and a certificate is freed when the set is closed. */
	const uint32_t n_closings = node->seating != NULL ? node->seating->n_closings : 0;
	if (change->seating != node->seating || change->n_closings != n_closings) {
		change->n_closings = n_closings;
		change->any = change->other = false;
		change->seating = node->seating;
	}
	const struct message_format *format = message_format_for(formats, copy);
	const struct message_field *field = format == NULL ? NULL : message_field_find(format, change->name);
	if (field == NULL && format != NULL && format->name != NULL) {
		format = formats; /* the fields that all such messages have */
		field = message_field_find(format, change->name);
	}
	if (field == NULL || field->type == FIELD_COUNT) {
		return false;
	}
	uint64_t value = message_get(copy, field);
	bool is_pointer = field->type == FIELD_BATCH || field->type == FIELD_CERTIFICATE;
	switch (change->source) {
	case SOURCE_NUMBER:
		if (is_pointer) {
			return false;
		}
		value = change->number;
		break;
	case SOURCE_NONE:
		value = field->or_none ? FIELD_NONE : 0;
		break;
	case SOURCE_NEXT:
	case SOURCE_PREVIOUS:
		if (is_pointer || value == FIELD_NONE || (change->source == SOURCE_PREVIOUS && value == 0)) {
			return false;
		}
		value += change->source == SOURCE_NEXT ? 1 : UINT64_MAX;
		break;
	case SOURCE_EARLIER:
		if (!use_earlier(change, copy->kind, &value)) {
			return false;
		}
		break;
	}
	if (is_pointer && value == 0) {
		return false; /* receivers discard a proposal without a batch, as they do any text that is no message */
	}
	const uint32_t sender = copy->from;
	copy->from = node->seating != NULL ? node->id : sender;
	const bool is_changed = message_set(node, copy, format, field, value);
	copy->from = sender;
	return is_changed;
}
