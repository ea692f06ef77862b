/* The form in which a message holds the values of its fields, for message_values.c and forge.c. */
#ifndef PROTOCOLS_LUA_MESSAGE_VALUES_H
#define PROTOCOLS_LUA_MESSAGE_VALUES_H

#include "values.h"

/* The type of one of the first fields, in two bits of the message's flags. The message's role follows these types. */
enum type { TYPE_INTEGER, TYPE_BOOLEAN, TYPE_IN_BODY, TYPE_NIL };
#define ROLE_SHIFT (2 * SCRIPTED_PLACES)

struct body {
	const struct scripted_kind *kind;
	uint64_t mirrors[SCRIPTED_MIRRORS]; /* of the fields after those with places: value_place */
	uint32_t n_bytes;
	char content[];
};

static inline enum type type_of(const struct message *message, const struct scripted_kind *kind, unsigned field)
{
	return field < kind->n_placed ? message->flags >> (2 * field) & 3 : TYPE_IN_BODY;
}

/* The value of one of the first fields plus 1, which is not in the body. */
static inline uint64_t place_of(const struct message *message, const struct scripted_kind *kind, unsigned field)
{
	uint64_t place;
	memcpy(&place, (const char *)message + kind->places[field], sizeof(place));
	return place;
}

/* forge.c. A certificate's name is the first value of its statement, or empty if that is no text. */
void certificate_name(const struct certificate *certificate, char name[SCRIPT_PATH_BYTES]);
/* Among the certificates with this name (NULL: any) that the attacker remembers, the latest with the most signers, or NULL. */
const struct certificate *scripted_earlier_certificate(struct node *node, const char *statement);
/* Has no effect unless the field is nil. */
void scripted_fill_field(
	struct node *node, struct message *copy, unsigned field, const struct certificate *certificate);

#endif
