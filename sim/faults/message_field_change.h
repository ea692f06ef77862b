/* Small changes of a liar's messages, through the protocol's description of their fields: another round, another value, an
 * earlier certificate. The liar signs the changed message with its own key. */
#ifndef MESSAGE_FIELD_CHANGE_H
#define MESSAGE_FIELD_CHANGE_H

#include "sim/message_format.h"

/* "round = next": the name of a field and its new value. */
struct field_change {
	char name[40];
	enum field_source {
		SOURCE_NUMBER,
		SOURCE_NONE,     /* no value, no certificate */
		SOURCE_NEXT,     /* one more */
		SOURCE_PREVIOUS, /* one less */
		SOURCE_EARLIER,  /* the last other value that the field had in a message of this kind under the rule */
	} source;
	uint64_t number;
	/* During a run: the last value of the field, and the last one that differed from it. */
	unsigned kind;
	bool any, other;
	uint64_t last, before;
	const struct seating *seating; /* whose messages had the earlier values */
	uint32_t n_closings;           /* of that seating */
};

/* False: the text has another form. */
[[nodiscard]] bool field_change_read(const char *text, struct field_change *change);
/* Changes a copy that `node` is about to send. False: the message has no such field, or it can't be changed. */
bool field_change_apply(
	struct field_change *change, struct node *node, struct message *copy, const struct message_format *formats);

#endif
