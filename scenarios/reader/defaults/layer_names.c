/* With `groups`, builds one table of the messages of both protocols, and one of their timers (`both` in struct layers). Each
 * name begins with its layer. The tables are in the arena of the scenario's file. */
#include "point.h"

#include "protocols/questions.h"
#include "scenarios/groups.h"
#include "scenarios/parts.h"

#include <string.h>

#define KINDS_MAX 56 /* with the clients' kinds, traces and the search have 64 bits or colours for them */
#define NAME_BYTES 200

static const char *joined(struct arena *arena, const char *first, const char *second)
{
	const size_t size = strlen(first) + strlen(second) + 1;
	char *text = arena_alloc(arena, size);
	snprintf(text, size, "%s%s", first, second);
	return text;
}

static uint32_t n_kinds_of(const struct protocol *protocol)
{
	uint32_t n = 0;
	while (protocol->message_names[n] != NULL) {
		n++;
	}
	return n;
}

static void add_messages(struct arena *arena, const char *prefix, const struct protocol *protocol, const char **names,
	struct message_format *formats)
{
	for (uint32_t i = 0; protocol->message_names[i] != NULL; i++) {
		const struct message_format *own = message_format_of(protocol->messages, MESSAGE_PROTOCOL + i);
		names[i] = joined(arena, prefix, protocol->message_names[i]);
		formats[i] = own != NULL ? *own : (struct message_format){.fields = message_no_fields};
	}
}

/* Turns "protocol.a protocol.b" into "groups.protocol.a groups.protocol.b". */
static const char *keys_inside(struct arena *arena, const char *keys)
{
	if (keys == NULL) {
		return NULL;
	}
	const char *made = "";
	for (const char *key = keys; *key != '\0'; key += strspn(key, " ")) {
		const int length = (int)strcspn(key, " ");
		const bool is_own = strncmp(key, "protocol.", strlen("protocol.")) == 0;
		char one[NAME_BYTES];
		snprintf(one, sizeof(one), "%s%s%.*s", key == keys ? "" : " ", is_own ? "groups." : "", length, key);
		made = joined(arena, made, one);
		key += length;
	}
	return made;
}

static struct timer_kind timer_of(struct arena *arena, const char *prefix, const struct protocol *protocol, unsigned i)
{
	const struct timer_kind *own = protocol_timer(protocol, i);
	const char *name = protocol_timer_name(protocol, i);
	if (name == NULL) {
		return (struct timer_kind){.name = ""};
	}
	struct timer_kind kind = own != NULL ? *own : (struct timer_kind){.is_timeout = timer_is_named_timeout(name)};
	kind.name = joined(arena, prefix, name);
	return kind;
}

/* Only a NULL name ends the table, so the timers that nobody has declared have an empty one. */
static const struct protocol_words *words_of(struct arena *arena, const struct layers *layers)
{
	struct timer_kind *timers = arena_array(arena, struct timer_kind, UPPER_TIMERS + NODE_TIMERS + 1);
	for (unsigned i = 0; i < UPPER_TIMERS; i++) {
		timers[i].name = "";
	}
	for (unsigned i = 0; i < NODE_TIMERS; i++) {
		timers[i] = timer_of(arena, "group ", layers->inner, i);
		/* Heartbeats go on in all groups while a request waits for anything else. */
		timers[i].only_ticks |= timers[i].key != NULL && strcmp(timers[i].key, PROTOCOL_KEY_HEARTBEAT) == 0;
		timers[i].key = keys_inside(arena, timers[i].key);
		timers[UPPER_TIMERS + i] = timer_of(arena, "upper ", layers->upper, i);
	}
	struct protocol_words *words = arena_new(arena, struct protocol_words);
	words->timers = timers;
	if (layers->upper->words != NULL) {
		words->view = layers->upper->words->view;
		words->instance = layers->upper->words->instance;
	}
	return words;
}

bool name_layers(struct reader *reader, const struct tree *root, const struct scenario *scenario, struct layers *layers)
{
	const struct groups_settings *groups = scenario->groups.settings;
	struct arena *arena = reader->arena;
	const uint32_t n_upper = n_kinds_of(layers->upper), n = n_upper + 1 + n_kinds_of(layers->inner);
	if (n > KINDS_MAX) {
		return refuse_at(reader, root, "groups.protocol",
			"groups allow at most %d kinds of messages in both protocols together, but these have %u", KINDS_MAX - 1,
			n - 1);
	}
	const char **names = arena_array(arena, const char *, n + 1);
	struct message_format *formats = arena_array(arena, struct message_format, n + 1);
	add_messages(arena, "upper-", layers->upper, names, formats);
	names[n_upper] = "group-entry";
	formats[n_upper] = client_message_formats[MESSAGE_REQUEST];
	add_messages(arena, "group-", layers->inner, names + n_upper + 1, formats + n_upper + 1);
	layers->kind_offset = (uint8_t)(n_upper + 1);

	char name[NAME_BYTES];
	snprintf(name, sizeof(name), "%.80s over groups of %.80s", part_shown_name(&scenario->protocol),
		part_shown_name(&groups->protocol));
	layers->both = *layers->upper;
	layers->both.plugin.name = arena_strdup(arena, name);
	layers->both.plugin.from_file = NULL; /* it is no script, whose struct is larger */
	layers->both.forgery = NULL;
	layers->both.steps = 0;
	layers->both.message_names = names;
	layers->both.messages = formats;
	layers->both.words = words_of(arena, layers);
	return true;
}
