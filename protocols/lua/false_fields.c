/* Finds and changes the values within a script's tables (protocols/script_fields.h).
 *
 * Both work on the bytes of values.h. No lie makes a value longer, so it is changed in place. Transactions are left to the
 * attacks on batches, since a liar cannot invent a client's signature. */
#include "graph_script.h"
#include "message_values.h"

#define BIT(change) (1U << (change))

/* The path of a table's entry. Returns false if it is too long, or names transactions. */
static bool extend(const char *path, const char *key, char longer[SCRIPT_PATH_BYTES])
{
	if (*key != 's') {
		snprintf(longer, SCRIPT_PATH_BYTES, "%s", path);
		return true;
	}
	const char *name = key + 1 + sizeof(size_t);
	int n_name = (int)(value_skip(key) - name);
	int n = snprintf(longer, SCRIPT_PATH_BYTES, "%s%s%.*s", path, *path == '\0' ? "" : ".", n_name, name);
	return n < SCRIPT_PATH_BYTES && n >= n_name && !scripted_names_transactions(longer + n - n_name);
}

static unsigned changes_of(const char *value)
{
	const unsigned of_number = BIT(CHANGE_PREVIOUS) | BIT(CHANGE_NEXT) | BIT(CHANGE_EARLIER) | BIT(CHANGE_ZERO);
	switch (*value) {
	case 'i':
		return of_number;
	case 'c':
		return of_number | BIT(CHANGE_NONE);
	case 't':
	case 'f':
		return BIT(CHANGE_NEXT);
	case '{':
		return value[1] == 'i' ? BIT(CHANGE_NONE) | BIT(CHANGE_PREVIOUS) : 0;
	default:
		return 0;
	}
}

/* --- Visits --- */

struct visitor {
	void (*visit)(void *context, const struct script_field *field);
	void *context;
};

static struct script_field field_at(const char *path, const char *value)
{
	static const char zero[VALUE_INTEGER_BYTES] = "i";
	size_t n = (size_t)(value_skip(value) - value);
	bool is_empty = *value == 'n' || (*value == '{' && n == 2) || (*value == 'i' && memcmp(value, zero, n) == 0);
	uint64_t digest = node_digest(value, n); /* it depends on addresses, and serves only for comparisons */
	return (struct script_field){path, digest, is_empty, true, changes_of(value)};
}

static void visit_entries(const struct visitor *visitor, const char *path, const char *table)
{
	for (const char *key = table + 1; *table == '{' && *key != '}'; key = value_skip(value_skip(key))) {
		char longer[SCRIPT_PATH_BYTES];
		if (!extend(path, key, longer)) {
			continue;
		}
		if (*key == 's') {
			struct script_field field = field_at(longer, value_skip(key));
			field.changes |= *path == '\0' ? BIT(CHANGE_NONE) : 0; /* a block may lack any field */
			visitor->visit(visitor->context, &field);
		}
		visit_entries(visitor, longer, value_skip(key));
	}
}

/* NULL: the message is not one of the script's own. */
static const struct scripted_kind *own_kind(const struct scripted_protocol *made, const struct message *message)
{
	unsigned kind = message->kind - (unsigned)MESSAGE_PROTOCOL;
	return kind >= made->first_kind && kind < made->n_kinds ? &made->kinds[kind] : NULL;
}

void protocol_visit_fields(const struct protocol *protocol, const struct message *message,
	void (*visit)(void *context, const struct script_field *field), void *context)
{
	assert(protocol_is_script(protocol));
	const struct visitor visitor = {visit, context};
	const struct graph_block *block = graph_block_in(protocol, message);
	if (block != NULL && block->fields != NULL && block->fields->digest != 0) {
		visit_entries(&visitor, "", block->fields->content);
	}
	const struct scripted_kind *kind = own_kind((const struct scripted_protocol *)protocol, message);
	const char *value = kind == NULL || message->body == NULL ? "n" : ((const struct body *)message->body)->content;
	for (unsigned i = 0; kind != NULL && i < kind->n_fields; i++) {
		enum type type = type_of(message, kind, i);
		if (type != TYPE_IN_BODY) {
			uint64_t place = type == TYPE_NIL ? 0 : place_of(message, kind, i);
			visit(
				context, &(struct script_field){kind->fields[i], type == TYPE_BOOLEAN ? place > 1 : place, place <= 1});
			continue;
		}
		struct script_field field = field_at(kind->fields[i], value);
		field.is_in_table = *value == '{' || i >= kind->n_placed + SCRIPTED_MIRRORS;
		field.changes = scripted_names_transactions(field.path) ? 0 : field.changes;
		visit(context, &field);
		visit_entries(&visitor, field.path, value);
		value = value_skip(value);
	}
}

struct script_outline protocol_outline(const struct protocol *protocol)
{
	if (!protocol_is_script(protocol)) {
		return (struct script_outline){0};
	}
	const struct scripted_protocol *made = (const struct scripted_protocol *)protocol;
	return (struct script_outline){made->file, made->first_kind, made->first_timer, made->n_kinds,
		made->has_block_fields, made->holds_blocks_back};
}

/* --- Lies --- */

struct liar {
	struct node *node;
	const struct script_lie *lie;
	struct script_lie_memory *memory;
	char *end; /* of all values */
	bool has_lied;
};

static void cut(struct liar *liar, char *from, const char *until)
{
	memmove(from, until, (size_t)(liar->end - until));
	liar->end -= until - from;
	liar->has_lied = true;
}

static void shorten_list(struct liar *liar, char *list)
{
	const char *end = value_skip(list) - 1;
	char *first = list + 1;
	while (liar->lie->change == CHANGE_PREVIOUS && value_skip(value_skip(first)) != end) {
		first += value_skip(value_skip(first)) - first;
	}
	cut(liar, first, end);
}

static void use_earlier(struct script_lie_memory *memory, char *value, size_t n)
{
	if (memcmp(memory->last, value, n) != 0) {
		memcpy(memory->before, memory->last, sizeof(memory->last));
		memcpy(memory->last, value, n);
	}
	if (memory->before[0] == *value) {
		memcpy(value, memory->before, n);
	}
}

static void change_scalar(struct liar *liar, char *value)
{
	enum script_change change = (enum script_change)liar->lie->change;
	size_t n = (size_t)(value_skip(value) - value);
	char honest[sizeof(liar->memory->last)];
	assert(n <= sizeof(honest));
	memcpy(honest, value, n);
	if (change == CHANGE_EARLIER) {
		use_earlier(liar->memory, value, n);
	} else if (*value == 'c') {
		value_set_certificate(value, scripted_false_certificate(liar->node, value_certificate(value), change));
	} else if (*value == 'i') {
		uint64_t number = 0;
		if (change != CHANGE_ZERO) {
			memcpy(&number, value + 1, sizeof(number));
			number = change == CHANGE_NEXT ? number + 1 : number - (number != 0);
		}
		memcpy(value + 1, &number, sizeof(number));
	} else {
		*value = *value == 't' ? 'f' : 't';
	}
	liar->has_lied |= memcmp(honest, value, n) != 0;
}

static void falsify(struct liar *liar, const char *path, char *value, bool is_optional)
{
	if (strcmp(path, liar->lie->field) != 0 || *path == '\0') {
		for (char *key = value + 1; *value == '{' && *key != '}'; key += value_skip(value_skip(key)) - key) {
			char longer[SCRIPT_PATH_BYTES];
			if (extend(path, key, longer)) {
				falsify(liar, longer, key + (value_skip(key) - key), *path == '\0');
			}
		}
	} else if (liar->lie->change == CHANGE_NONE && (is_optional || *value == 'c')) {
		cut(liar, value + 1, value_skip(value));
		*value = 'n';
	} else if ((changes_of(value) & BIT(liar->lie->change)) != 0) {
		(*value == '{' ? shorten_list : change_scalar)(liar, value);
	}
}

/* The message keeps its size on the wire. */
void protocol_falsify(
	struct node *node, struct message *copy, const struct script_lie *lie, struct script_lie_memory *memory)
{
	const struct scripted_kind *kind = own_kind(scripted_protocol_of(node), copy);
	if (kind == NULL || copy->body == NULL || strcmp(kind->name, lie->message) != 0) {
		return;
	}
	size_t size = sizeof(struct body) + ((const struct body *)copy->body)->n_bytes;
	struct body *body = memcpy(node_passing(node, size), copy->body, size);
	struct liar liar = {node, lie, memory, body->content + body->n_bytes};
	char *value = body->content;
	for (unsigned i = 0; i < kind->n_fields; i++) {
		if (type_of(copy, kind, i) != TYPE_IN_BODY) {
			continue;
		}
		if ((*value == '{' || i >= kind->n_placed + SCRIPTED_MIRRORS) &&
			!scripted_names_transactions(kind->fields[i])) {
			falsify(&liar, kind->fields[i], value, false);
		}
		value += value_skip(value) - value;
	}
	body->n_bytes = (uint32_t)(liar.end - body->content);
	copy->body = liar.has_lied ? body : copy->body;
}

void protocol_use_block_lies(const struct node *node, block_lies lies)
{
	scripted_run_of(node)->block_lies = lies;
}

bool scripted_falsify_block(struct node *node, const struct script_lie *lie, void *memory, void *block)
{
	struct graph_fields *fields = ((struct graph_block *)block)->fields;
	if (lie->field == NULL || fields == NULL || fields->digest == 0) {
		return false;
	}
	struct liar liar = {node, lie, memory, fields->content + (value_skip(fields->content) - fields->content)};
	falsify(&liar, "", fields->content, false);
	if (liar.has_lied) {
		node_log(node, "the attack `false-field` changes a field of this validator's block");
		fields->digest = values_hash(fields->content, (size_t)(liar.end - fields->content)) | 1;
		fields->lie = lie->field;
		((struct scripted_node *)node->state)->breaks_own_rules = true;
	}
	return liar.has_lied;
}
