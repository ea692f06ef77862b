/* Rules: actions on all messages that match a condition. Rules can reproduce any situation from a paper. A
 * rule checks each copy when it is sent, in order of receivers, and counts the matches. */
#include "fault_common.h"
#include "base/list_search.h"
#include "sim/handover.h"
#include "sim/mempool.h"
#include "sim/message_names.h"
#include "message_field_change.h"

#include <stdlib.h>
#include <string.h>

#define ANY (-1)

#define NUMBER(field, key, what) \
	{ \
		PARAM(INT, key, struct fault_rule, field), .flags = PARAM_NONE, RANGE(0, 9e18), .fallback = "none", \
												   .help = what \
	}

static const struct param params[] = {
	{PARAM(NAMES, "message", struct fault_rule, message), .fallback = "all",
		.help =
			"message types to which the rule applies, or `all`. Use the protocol's own types (see `synod list "
			"PROTOCOL`), or the client messages request, reply, hint and read. A mempool adds the types "
			"submission, batch, batch-ack, batch-fetch, batch-copy, primary-header, primary-vote and "
			"primary-certificate. `membership` adds handover, members, members-query, history-fetch, history and late-vote. With `groups`, the protocols' types begin with `upper-` or `group-`. A name that ends with `*`, such as `group-*`, selects all types with that beginning"},
	FAULT_NODES(struct fault_rule, from, "from_nodes", PARAM_CLIENTS,
		"senders whose messages the rule matches. List validators or clients (such as `client 0`), or write "
		"`leader` for the leader at that time. By default, all senders match, including clients"),
	FAULT_NODES(struct fault_rule, to, "to_nodes", PARAM_CLIENTS,
		"receivers whose incoming messages the rule matches. List validators or clients (such as `client "
		"0`), or write `leader` for the leader at that time. By default, all receivers match, including "
		"clients"),
	NUMBER(view, "view",
		"view that a message must belong to for the rule to match. With `none`, messages of any view match"),
	NUMBER(term, "term",
		"term that a message must belong to for the rule to match; a synonym of `view`. With `none`, "
		"messages of any term match"),
	NUMBER(instance, "instance",
		"instance that a message must belong to for the rule to match. In PBFT this is the sequence number, "
		"and in Raft it is the index of the log entry that precedes the appended ones. With `none`, messages "
		"of any instance match"),
	{PARAM(NAMES, "fields", struct fault_rule, fields),
		.help = "values that a message's fields must have for the rule to match, such as [prev_log_index = 7]. "
				"`synod list PROTOCOL` shows the fields, and `synod trace` shows their values in a run"},
	NUMBER(nth, "nth",
		"which of the matching messages the rule acts on, counted from 1. A message to several receivers is "
		"counted once per receiver. With `none`, the rule acts on all of them"),
	{PARAM(CHOICE, "action", struct fault_rule, action), .flags = PARAM_REQUIRED,
		.choices = "drop|hold|delay|duplicate|replace|restart|crash",
		.help = "what happens to a matching message. `drop` loses it, `hold` keeps it back until the time `release`, "
				"`delay` delivers it later, and `duplicate` delivers it more than once. `replace` changes its "
				"content, which makes its sender Byzantine. `restart` restarts the sender once, just after it has "
				"sent the message. `crash` crashes the sender at that moment, and keeps it down until the time "
				"`until`"},
	{PARAM(NAMES, "with", struct fault_rule, with), .when = "action = replace",
		.help = "new field values for `action: replace`, such as [round = next]. A value can be a number, `next`, "
				"`previous`, `none`, or `earlier`, which reuses the value from an earlier message of the same type. "
				"If unset, the message is replaced with a forged proposal, vote or certificate"},
	{PARAM(DURATION, "delay", struct fault_rule, delay_ns), .fallback = "0 s", .unit = "s",
		.help = "extra delay of a matching message, for `action: delay`. For `action: duplicate`, it is the time "
				"between successive copies"},
	{PARAM(DURATION, "release", struct fault_rule, release_ns), .flags = PARAM_AUTO, .fallback = "auto", .unit = "s",
		.help = "time at which held messages are released, for `action: hold`. With `auto`, they are released when "
				"the fault ends (`until`)"},
	{PARAM(INT, "copies", struct fault_rule, copies), RANGE(1, 100), .fallback = "1",
		.means = "[1]|{} additional copies",
		.help = "number of additional copies of a matching message, for `action: duplicate`"},
	FAULT_WINDOW(struct fault_rule),
	PARAM_END,
};

static void add_kind(struct fault_rule *rule, unsigned kind)
{
	rule->kinds[kind / 64] |= UINT64_C(1) << kind % 64;
}

static bool has_kind(const struct fault_rule *rule, unsigned kind)
{
	return (rule->kinds[kind / 64] >> kind % 64 & 1) != 0;
}

/* Messages that describe themselves may have any name and any fields, which are compared when they are sent. */
static void add_open_kinds(struct fault_rule *rule, const struct message_format *formats)
{
	for (unsigned i = 0; formats[i].fields != NULL; i++) {
		if (formats[i].describes_itself) {
			add_kind(rule, MESSAGE_PROTOCOL + i);
		}
	}
}

static bool has_open_kinds(const struct fault_rule *rule)
{
	return messages_are_open(rule->formats) && has_kind(rule, MESSAGE_PROTOCOL);
}

/* "`name` is no message of the protocol", with the nearest name or a list of all names. */
static bool refuse_name(
	const char *name, const char *what, const char *const *names, size_t n, const struct shape *shape, char error[256])
{
	const char *nearest = shape->nearest != NULL ? shape->nearest(name, names, n) : NULL;
	int at = snprintf(error, 256, "\"%.40s\" is not a %s", name, what);
	if (nearest != NULL) {
		snprintf(error + at, 256 - (size_t)at, ": did you mean \"%s\"?", nearest);
		return false;
	}
	at += snprintf(error + at, 256 - (size_t)at, ", which has");
	size_t k = 0;
	/* All names except the last must leave room for "...". */
	for (; k < n && (size_t)at + strlen(names[k]) + (k + 1 < n ? sizeof(", , ...") : sizeof(", ")) <= 256; k++) {
		at += snprintf(error + at, 256 - (size_t)at, "%s %s", k == 0 ? "" : ",", names[k]);
	}
	if (k < n) {
		snprintf(error + at, 256 - (size_t)at, ", ...");
	}
	return false;
}

/* The kind of a message of the mempool or of `membership`; 0: neither has this name. */
static unsigned kind_of_layer(const char *name)
{
	for (unsigned kind = MESSAGE_PROTOCOL; kind <= UINT8_MAX; kind++) {
		if ((mempool_has_kind(kind) && strcmp(name, mempool_kind_name(kind)) == 0) ||
			(handover_has_kind(kind) && strcmp(name, handover_kind_name(kind)) == 0)) {
			return kind;
		}
	}
	return 0;
}

/* Returns whether the pattern matches any of the n names. */
static bool add_matching_kinds(
	struct fault_rule *rule, const char *pattern, const char *const *names, const unsigned *kinds, size_t n)
{
	bool any = false;
	for (size_t i = 0; i < n; i++) {
		if (message_name_matches(pattern, names[i])) {
			add_kind(rule, kinds[i]);
			any = true;
		}
	}
	return any;
}

static bool finish_messages(struct fault_rule *rule, const struct shape *shape, const char **param, char error[256])
{
	static const char *const client_names[] = {"request", "reply", "hint", "read"};
	static const unsigned client_kinds[] = {MESSAGE_REQUEST, MESSAGE_REPLY, MESSAGE_HINT, MESSAGE_READ};
	enum { N_CLIENT = sizeof(client_names) / sizeof(client_names[0]), N_MAX = 256 };
	const char *names[N_MAX];
	unsigned kinds[N_MAX];
	size_t n = 0;
	for (; shape->message_names != NULL && shape->message_names[n] != NULL; n++) {
		names[n] = shape->message_names[n];
		kinds[n] = MESSAGE_PROTOCOL + (unsigned)n;
	}
	for (size_t i = 0; i < N_CLIENT; i++, n++) {
		names[n] = client_names[i];
		kinds[n] = client_kinds[i];
	}
	names[n++] = "all";
	memset(rule->kinds, rule->message.n == 0 ? 0xff : 0, sizeof(rule->kinds));
	for (size_t m = 0; m < rule->message.n; m++) {
		const char *name = rule->message.names[m];
		const size_t i = texts_find(names, n, name);
		if (messages_are_open(shape->messages) &&
			(i == n || (i + 1 < n && message_format_of(shape->messages, kinds[i])->describes_itself))) {
			add_open_kinds(rule, shape->messages);
			continue;
		}
		if (i == n && kind_of_layer(name) != 0) {
			add_kind(rule, kind_of_layer(name));
			continue;
		}
		if (i == n && add_matching_kinds(rule, name, names, kinds, n - 1)) {
			continue;
		}
		if (i == n) {
			*param = "message";
			return refuse_name(name, "message of the protocol", names, n, shape, error);
		}
		if (i + 1 == n) {
			memset(rule->kinds, 0xff, sizeof(rule->kinds));
		} else {
			add_kind(rule, kinds[i]);
		}
	}
	return true;
}

/* Fields: "prev_log_index = 7". */

#define KINDS 256
#define FIELD_NAME_MAX 40

/* A rule's condition on one field. The field's position depends on the kind of message. */
struct condition {
	char name[FIELD_NAME_MAX];
	const char *value; /* as written in the scenario */
};

static struct condition condition_read(const char *text)
{
	struct condition condition = {.value = strchr(text, '=')};
	size_t n = strcspn(text, " =");
	snprintf(condition.name, sizeof(condition.name), "%.*s", (int)(n < FIELD_NAME_MAX ? n : FIELD_NAME_MAX - 1), text);
	if (condition.value != NULL) {
		condition.value += 1 + strspn(condition.value + 1, " ");
	}
	return condition;
}

/* Parses a value in the format of traces. A digest is compared by its first 4 hexadecimal digits, and a batch
 * by its size. */
static bool value_read(const struct message_field *field, const char *text, uint64_t *value)
{
	static const struct {
		const char *word;
		uint64_t value;
	} words[] = {{"yes", 1}, {"no", 0}, {"nil", 0}, {"none", FIELD_NONE}};
	for (size_t i = 0; i < sizeof(words) / sizeof(words[0]); i++) {
		if (strcmp(text, words[i].word) == 0) {
			*value = words[i].value;
			return true;
		}
	}
	char *end;
	*value = strtoull(text, &end, field->type == FIELD_DIGEST || field->type == FIELD_VOTE ? 16 : 10);
	return end != text && *end == '\0';
}

static bool equals(const struct message *message, const struct message_field *field, uint64_t wanted)
{
	uint64_t value = message_get(message, field);
	switch ((enum field_type)field->type) {
	case FIELD_DIGEST:
	case FIELD_VOTE:
		return value >> 48 == wanted;
	case FIELD_BATCH:
		return (value == 0 ? 0 : ((const struct batch *)(uintptr_t)value)->n) == wanted;
	case FIELD_CERTIFICATE:
		return (value != 0) == (wanted != 0);
	default:
		return value == wanted;
	}
}

/* Checks that each field exists in a message that the rule applies to. */
static bool finish_fields(struct fault_rule *rule, const struct shape *shape, const char **param, char error[256])
{
	enum { NAMES_MAX = 128 };
	rule->formats = shape->messages;
	*param = "fields";
	for (size_t i = 0; i < rule->fields.n; i++) {
		struct condition condition = condition_read(rule->fields.names[i]);
		const char *names[NAMES_MAX];
		size_t n = 0;
		const struct message_field *found = NULL;
		for (unsigned kind = 0; kind < KINDS; kind++) {
			const struct message_format *format = has_kind(rule, kind) ? message_format_of(shape->messages, kind)
																	   : NULL;
			found = format != NULL && found == NULL ? message_field_find(format, condition.name) : found;
			for (size_t k = 0; format != NULL && format->fields[k].name != NULL && n < NAMES_MAX; k++) {
				const size_t same = texts_find(names, n, format->fields[k].name);
				names[same] = format->fields[k].name;
				n += same == n;
			}
		}
		static const struct message_field any_number = {.type = FIELD_NUMBER};
		found = found == NULL && has_open_kinds(rule) ? &any_number : found;
		uint64_t value;
		if (found == NULL) {
			return refuse_name(condition.name, "field of this message", names, n, shape, error);
		}
		if (condition.value == NULL || !value_read(found, condition.value, &value)) {
			return param_refuse("fields", param, error,
				"must have the form `%s = VALUE`, with a value as `synod trace` shows it", condition.name);
		}
	}
	return true;
}

/* Checks that `with` names fields of the messages, and values. */
static bool finish_changes(
	const struct fault_rule *rule, const struct shape *shape, const char **param, char error[256])
{
	for (size_t i = 0; i < rule->with.n; i++) {
		struct field_change change;
		if (!field_change_read(rule->with.names[i], &change)) {
			return param_refuse("with", param, error,
				"must have the form `FIELD = VALUE`, where VALUE is a number, `next`, `previous`, `none` or `earlier`");
		}
		bool found = has_open_kinds(rule);
		for (unsigned kind = 0; kind < KINDS && !found; kind++) {
			const struct message_format *format = has_kind(rule, kind) ? message_format_of(shape->messages, kind)
																	   : NULL;
			found = format != NULL && message_field_find(format, change.name) != NULL;
		}
		if (!found) {
			return param_refuse("with", param, error,
				"names the field \"%s\", which these messages do not have; `synod "
				"list PROTOCOL` shows their fields",
				change.name);
		}
	}
	return rule->with.n == 0 || rule->action == RULE_REPLACE ||
		param_refuse("with", param, error, "needs action: replace");
}

/* The list is ascending, so its last number is the highest. */
static bool finish_clients(
	const struct node_list *nodes, const char *name, const struct shape *shape, const char **param, char error[256])
{
	uint32_t last = nodes->n == 0 ? 0 : nodes->nodes[nodes->n - 1];
	if (last < NODE_CLIENT || last - NODE_CLIENT < shape->n_clients) {
		return true;
	}
	return shape->n_clients == 0
		? param_refuse(name, param, error,
			  "names client %u, but this workload's clients run on validators: name the validator instead",
			  last - NODE_CLIENT)
		: param_refuse(name, param, error, "names client %u, but the last is client %u", last - NODE_CLIENT,
			  shape->n_clients - 1);
}

static bool finish(void *settings, const struct shape *shape, const char **param, char error[256])
{
	struct fault_rule *rule = settings;
	if (!finish_messages(rule, shape, param, error) || !finish_fields(rule, shape, param, error) ||
		!finish_changes(rule, shape, param, error) || !fault_finish_nodes(&rule->from, "from_nodes", param, error) ||
		!fault_finish_nodes(&rule->to, "to_nodes", param, error) ||
		!finish_clients(&rule->from, "from_nodes", shape, param, error) ||
		!finish_clients(&rule->to, "to_nodes", shape, param, error) ||
		!fault_finish_window(settings, shape, param, error)) {
		return false;
	}
	if (rule->view != ANY && rule->term != ANY) {
		return param_refuse(
			"term", param, error, "and `view` are two names for the same setting: use only one of them");
	}
	if (rule->nth == 0) {
		return param_refuse("nth", param, error, "must be a whole number of at least 1, got 0");
	}
	if (rule->release_ns != PARAM_AUTO_VALUE && rule->action != RULE_HOLD) {
		return param_refuse("release", param, error, "needs action: hold");
	}
	if (rule->delay_ns != 0 && rule->action != RULE_DELAY && rule->action != RULE_DUPLICATE) {
		return param_refuse("delay", param, error, "needs action: delay or duplicate");
	}
	if (rule->copies != 1 && rule->action != RULE_DUPLICATE) {
		return param_refuse("copies", param, error, "needs action: duplicate");
	}
	switch ((enum rule_action)rule->action) {
	case RULE_HOLD:
		if (rule->release_ns == PARAM_AUTO_VALUE) {
			rule->release_ns = rule->common.until_ns;
		}
		if (rule->release_ns == SIM_NEVER) {
			return param_refuse(
				"release", param, error, "is missing: set the time at which held messages arrive, such as 5 s");
		}
		break;
	case RULE_DELAY:
		if (rule->delay_ns == 0) {
			return param_refuse("delay", param, error, "is 0 s: set a delay, such as 100 ms");
		}
		break;
	case RULE_REPLACE:
		if (rule->from.n == 0) {
			return param_refuse("from_nodes", param, error,
				"must name the senders whose messages are replaced, such as [0]; they will count as Byzantine");
		}
		if (rule->from.nodes[rule->from.n - 1] >= NODE_CLIENT) {
			return param_refuse(
				"from_nodes", param, error, "names a client, but `replace` works only on messages between validators");
		}
		if (!shape->lies && rule->with.n == 0) {
			return param_refuse("action", param, error,
				"is replace, which this protocol does not support: its messages cannot be forged");
		}
		break;
	case RULE_RESTART:
	case RULE_CRASH:
		if (rule->from.n > 0 && rule->from.nodes[rule->from.n - 1] >= NODE_CLIENT) {
			return param_refuse("from_nodes", param, error, "names a client, but only validators can crash");
		}
		break;
	default:
		break;
	}
	return true;
}

/* One condition, for messages of one kind. */
struct wanted_field {
	const struct message_field *field; /* NULL: this kind of message has no such field */
	uint64_t value;
};

struct rule_state {
	struct shaper shaper;
	const struct fault_rule *settings;
	struct wanted_field *fields;  /* by kind, for each condition */
	struct field_change *changes; /* of RULE_REPLACE: one for each entry of `with` */
	bool *crashed;                /* of RULE_RESTART and RULE_CRASH: by validator */
	bool *acted;                  /* the same rules record their effect when the sender crashes */
	int64_t n_matches;
	bool open;
	sim_time closed_at; /* the end of its latest window; 0: none has ended */
	char by[44], name[16];
};

/* Does the list contain the node? Clients only count if the list names them. */
static bool means(const struct world *world, const struct node_list *list, uint32_t node)
{
	if (list->leader) {
		return world->ops->leader(world->nodes[0].world) == node;
	}
	if (node >= world->n_validators) {
		node = NODE_CLIENT + (node - world->n_validators);
	}
	size_t low = 0, high = list->n;
	while (low < high) {
		size_t middle = (low + high) / 2;
		if (list->nodes[middle] < node) {
			low = middle + 1;
		} else {
			high = middle;
		}
	}
	return !list->given || (low < list->n && list->nodes[low] == node);
}

/* Does a message that describes itself have one of the rule's names, and its fields? */
static bool description_matches(const struct fault_rule *rule, const struct message *message)
{
	const struct message_format *own = message_format_for(rule->formats, message), *all = rule->formats;
	bool named = rule->message.n == 0;
	for (size_t i = 0; i < rule->message.n && !named; i++) {
		const char *name = rule->message.names[i];
		named = strcmp(name, own->name) == 0 || strcmp(name, all->name) == 0 || strcmp(name, "all") == 0;
	}
	for (size_t i = 0; i < rule->fields.n && named; i++) {
		struct condition condition = condition_read(rule->fields.names[i]);
		const struct message_field *field = message_field_find(own, condition.name);
		field = field != NULL ? field : message_field_find(all, condition.name);
		uint64_t value;
		if (field == NULL || !value_read(field, condition.value, &value) || !equals(message, field, value)) {
			return false;
		}
	}
	return named;
}

static bool fields_match(const struct rule_state *state, const struct message *message)
{
	const struct message_format *formats = state->settings->formats;
	if (messages_are_open(formats) && message_format_for(formats, message)->name != NULL) {
		return description_matches(state->settings, message);
	}
	size_t n = state->settings->fields.n;
	for (size_t i = 0; i < n; i++) {
		const struct wanted_field *wanted = &state->fields[message->kind * n + i];
		if (wanted->field == NULL || !equals(message, wanted->field, wanted->value)) {
			return false;
		}
	}
	return true;
}

static bool matches(const struct rule_state *state, const struct node *from, uint32_t to, const struct message *copy)
{
	const struct fault_rule *rule = state->settings;
	int64_t view = rule->view != ANY ? rule->view : rule->term;
	const struct message *said = from->world->gossip == NULL ? copy : gossip_said(copy);
	return state->open && has_kind(rule, said->kind) && means(from->world, &rule->from, from->id) &&
		means(from->world, &rule->to, to) && (view == ANY || fault_view_of(rule->formats, said) == (uint64_t)view) &&
		(rule->instance == ANY || fault_instance_of(rule->formats, said) == (uint64_t)rule->instance) &&
		fields_match(state, said);
}

/* Returns whether the copy has changed. */
static bool replace(struct rule_state *state, struct node *from, uint32_t to, struct message *copy)
{
	const struct fault_rule *rule = state->settings;
	const struct host_ops *ops = from->world->ops;
	if (rule->with.n == 0) {
		return ops->forge != NULL && ops->forge(from, to, copy);
	}
	bool changed = false;
	for (size_t i = 0; i < rule->with.n; i++) {
		changed |= field_change_apply(&state->changes[i], from, copy, rule->formats);
	}
	return changed;
}

/* Each validator crashes only once, since it may send the same message again when it restarts. */
static void crash_sender(struct rule_state *state, const struct node *from)
{
	if (from->id >= from->n_validators || state->crashed[from->id]) {
		return;
	}
	state->crashed[from->id] = true;
	if (state->settings->action == RULE_RESTART) {
		fault_restart_soon(from->world, from->id, state->acted);
	} else {
		fault_crash_soon(from->world, from->id, state->settings->common.until_ns, state->acted);
	}
}

static void shape(void *context, struct node *from, uint32_t to, struct message *copy, struct shaping *shaping)
{
	struct rule_state *state = context;
	const struct fault_rule *rule = state->settings;
	if (!matches(state, from, to, copy) || (++state->n_matches != rule->nth && rule->nth != ANY)) {
		return;
	}
	switch ((enum rule_action)rule->action) {
	case RULE_DROP:
		shaping->dropped = state->by;
		break;
	case RULE_HOLD:
		shaping->not_before_ns = later_of(shaping->not_before_ns, rule->release_ns);
		break;
	case RULE_DELAY:
		shaping->delay_ns = sim_time_add(shaping->delay_ns, rule->delay_ns);
		break;
	case RULE_DUPLICATE:
		shaping->n_duplicates += (uint32_t)rule->copies;
		shaping->duplicate_after_ns = later_of(shaping->duplicate_after_ns, rule->delay_ns);
		break;
	case RULE_REPLACE:
		if (!replace(state, from, to, copy)) {
			return;
		}
		break;
	case RULE_RESTART:
	case RULE_CRASH:
		crash_sender(state, from);
		return;
	}
	shaping->by = state->by;
	shaping->by_chaos = false;
}

static bool picks_single_messages(const struct fault_rule *rule)
{
	return rule->nth != ANY || rule->view != ANY || rule->term != ANY || rule->instance != ANY || rule->fields.n > 0;
}

/* A delay of any kind of message makes a link slow, until the last delayed message has arrived. A rule that stops only some kinds still lets replies through. */
static void foresee(const void *context, const struct node *from, uint32_t to, struct shaping *shaping)
{
	const struct rule_state *state = context;
	const struct fault_rule *rule = state->settings;
	if (picks_single_messages(rule) || !means(from->world, &rule->from, from->id) ||
		!means(from->world, &rule->to, to)) {
		return;
	}
	if (!state->open) {
		if (rule->action == RULE_DELAY && state->closed_at > 0) {
			const sim_time last_arrival = sim_time_add(state->closed_at, sim_time_add(shaping->way_ns, rule->delay_ns));
			shaping->not_before_ns = later_of(shaping->not_before_ns, last_arrival);
		}
	} else if (rule->action == RULE_DELAY) {
		shaping->delay_ns = sim_time_add(shaping->delay_ns, rule->delay_ns);
	} else if (rule->action == RULE_HOLD && has_kind(rule, MESSAGE_REPLY)) {
		shaping->not_before_ns = later_of(shaping->not_before_ns, rule->release_ns);
	} else if (rule->action == RULE_DROP && has_kind(rule, MESSAGE_REPLY)) {
		shaping->dropped = state->by;
	}
}

static void change(struct world *world, void *context, bool begins)
{
	struct rule_state *state = context;
	state->open = begins;
	state->closed_at = begins ? 0 : world->now;
	for (uint32_t i = 0; i < world->n_nodes; i++) {
		const struct node_list *from = &state->settings->from;
		/* Any validator may become the leader. */
		bool meant = from->leader ? i < world->n_validators : means(world, from, i);
		if (meant) {
			fault_shape(world, i, begins);
		}
	}
}

static void prepare_fields(struct world *world, struct rule_state *state)
{
	const struct fault_rule *rule = state->settings;
	state->fields = rule->fields.n == 0 ? NULL
										: arena_array(&world->arena, struct wanted_field, KINDS * rule->fields.n);
	for (size_t i = 0; i < KINDS * rule->fields.n; i++) {
		const struct message_format *format = message_format_of(rule->formats, (unsigned)(i / rule->fields.n));
		struct condition condition = condition_read(rule->fields.names[i % rule->fields.n]);
		const struct message_field *field = format != NULL ? message_field_find(format, condition.name) : NULL;
		if (field != NULL && value_read(field, condition.value, &state->fields[i].value)) {
			state->fields[i].field = field;
		}
	}
}

static void schedule(struct world *world, const void *settings, uint32_t index)
{
	const struct fault_rule *rule = settings;
	struct rule_state *state = arena_new(&world->arena, struct rule_state);
	state->settings = rule;
	prepare_fields(world, state);
	state->changes = rule->with.n == 0 ? NULL : arena_array(&world->arena, struct field_change, rule->with.n);
	for (size_t i = 0; i < rule->with.n; i++) {
		(void)field_change_read(rule->with.names[i], &state->changes[i]); /* checked with the scenario */
	}
	if (rule->action == RULE_RESTART || rule->action == RULE_CRASH) {
		world->may_crash = true;
		state->crashed = arena_array(&world->arena, bool, world->n_validators);
		state->acted = &world->faults_acted[index];
	}
	state->shaper = (struct shaper){.shape = shape, .context = state, .foresee = foresee};
	snprintf(state->by, sizeof(state->by), "by rule %u (faults.%u)", index, index);
	snprintf(state->name, sizeof(state->name), "rule %u", index);
	world_add_windowed_shaper(world, &state->shaper);
	for (size_t i = 0; rule->action == RULE_REPLACE && i < rule->from.n; i++) {
		world_make_byzantine(world, rule->from.nodes[i]);
	}
	fault_window_schedule(world,
		&(struct fault_window){.common = &rule->common,
			.name = state->name,
			.kind = FAULT_OF_RULE,
			.change = change,
			.state = state,
			.early = true});
}

/* All messages, one kind of them, or two. */
static void draw_messages(struct drawing *drawing)
{
	const char *const *names = drawing->shape->message_names;
	uint32_t n = 0;
	while (names != NULL && names[n] != NULL) {
		n++;
	}
	uint32_t kind = draw_below(drawing, n + 4);
	if (kind < n) {
		put_word(drawing, "message", names[kind]);
	} else if (kind < n + 2) {
		put_word(drawing, "message", kind == n ? "request" : "reply");
	} else if (kind == n + 2 && n > 1) {
		uint32_t first = draw_below(drawing, n - 1), second = first + 1 + draw_below(drawing, n - 1 - first);
		put_setting(drawing, (struct setting){.name = "message", .type = SETTING_ENTRY, .word = names[first]});
		put_setting(drawing, (struct setting){.name = "message", .type = SETTING_ENTRY, .word = names[second]});
	}
}

static void draw(struct drawing *drawing)
{
	draw_messages(drawing);
	if (draw_chance(drawing, .5)) {
		put_nodes(drawing, "from_nodes", draw_some_nodes(drawing));
	}
	if (draw_chance(drawing, .5)) {
		put_nodes(drawing, "to_nodes", draw_some_nodes(drawing));
	}
	if (draw_chance(drawing, .3)) {
		put_whole(drawing, "view", draw_below(drawing, 4));
	}
	if (draw_chance(drawing, .2)) {
		put_whole(drawing, "instance", draw_below(drawing, 20));
	}
	if (draw_chance(drawing, .2)) {
		put_whole(drawing, "nth", 1 + draw_below(drawing, 5));
	}
	const char *action = DRAW_ONE_OF(
		drawing, const char *, "drop", "drop", "drop", "hold", "delay", "duplicate", "restart", "crash");
	put_word(drawing, "action", action);
	if (strcmp(action, "delay") == 0 || strcmp(action, "duplicate") == 0) {
		put_length(drawing, "delay", draw_paces(drawing, 2));
	}
	if (strcmp(action, "duplicate") == 0) {
		put_whole(drawing, "copies", 1 + draw_below(drawing, 3));
	}
	put_window(drawing);
}

static void explain_idle(const void *settings, char reason[256])
{
	const struct fault_rule *rule = settings;
	bool returns = rule->action == RULE_RESTART || (rule->action == RULE_CRASH && rule->common.until_ns != SIM_NEVER);
	const char *spared = returns ? ", or `assumes.max_amnesia` forbade the crash" : "";
	if (rule->nth > 1) {
		snprintf(reason, 256, "it matched fewer than %lld messages%s", (long long)rule->nth, spared);
	} else {
		snprintf(reason, 256, "it matched no message%s", spared);
	}
}

const struct fault fault_rule = {
	.plugin = {PLUGIN("rule", params, struct fault_rule),
		.summary = "selects individual messages and drops, holds, delays, duplicates or replaces them, or crashes "
				   "their sender",
		.finish = finish,
		.facts = "loses messages if action = drop, repeats messages if action = duplicate, "
				 "delays messages if action = delay, makes senders attackers if action = replace"},
	.schedule = schedule,
	.draw = draw,
	.explain_idle = explain_idle,
	.is_scripted = true,
};
