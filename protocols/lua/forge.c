/* Forged messages of protocols in Lua (struct protocol_forgery).
 *
 * The names of a message's fields say what a liar can change: `transaction`, `transactions`, `block`, `fragment` and `digest`
 * name a batch, and `view` a view. The liar signs the changed message itself. In place of a certificate it can put only one
 * that it has seen, one that it has signed alone, or nothing. The script itself does not run here. */
#include "fragments.h"
#include "message_values.h"

#include <stddef.h>

#define REMEMBERED 64 /* blocks, and certificates */

/* What a liar remembers, in rings. */
struct knowledge {
	struct preimage {
		uint64_t hash;
		const char *block;
	} blocks[REMEMBERED];
	const struct certificate *certificates[REMEMBERED];
	size_t n_blocks, n_certificates;
};

static struct knowledge *knowledge_of(struct node *node)
{
	struct scripted_node *state = node->state;
	if (state->knowledge == NULL) {
		state->knowledge = arena_new(node_arena(node), struct knowledge);
	}
	return state->knowledge;
}

void scripted_liar_hashed(struct node *node, uint64_t hash, const char *values, size_t n)
{
	if (n > 0 && value_entry(values, "transactions") != NULL && value_skip(values) == values + n) {
		struct knowledge *knowledge = knowledge_of(node);
		char *block = memcpy(arena_alloc(node_arena(node), n), values, n);
		knowledge->blocks[knowledge->n_blocks++ % REMEMBERED] = (struct preimage){hash, block};
	}
}

void scripted_liar_saw(struct node *node, const struct certificate *certificate)
{
	struct knowledge *knowledge = knowledge_of(node);
	knowledge->certificates[knowledge->n_certificates++ % REMEMBERED] = certificate;
}

static const struct scripted_kind *kind_of(const struct node *node, const struct message *message)
{
	return &scripted_protocol_of(node)->kinds[message->kind - MESSAGE_PROTOCOL];
}

static const char *content_of(const struct message *message)
{
	return message->body == NULL ? "" : ((const struct body *)message->body)->content;
}

/* The number of bytes in the body before this field. */
static size_t bytes_before(const struct message *message, const struct scripted_kind *kind, unsigned field)
{
	const char *from = content_of(message);
	for (unsigned i = 0; i < field; i++) {
		from = type_of(message, kind, i) == TYPE_IN_BODY ? value_skip(from) : from;
	}
	return (size_t)(from - content_of(message));
}

/* Gives the copy a body of its own, in which `n` bytes replace those from `begin` to `end`, and returns them. */
static char *splice(struct node *node, struct message *copy, size_t begin, size_t end, size_t n)
{
	const struct body *old = copy->body;
	size_t all = old == NULL ? 0 : old->n_bytes, size = all - (end - begin) + n;
	struct body *body = size == 0 ? NULL : node_passing(node, sizeof(*body) + size);
	if (body != NULL) {
		*body = old == NULL ? (struct body){.kind = kind_of(node, copy)} : *old;
		body->n_bytes = (uint32_t)size;
		memcpy(body->content, content_of(copy), begin);
		memcpy(body->content + begin + n, content_of(copy) + end, all - end);
	}
	copy->body = body;
	if (!kind_of(node, copy)->sized && !scripted_protocol_of(node)->signs) {
		copy->size_bytes = copy->size_bytes - (uint32_t)all + (uint32_t)size;
	}
	return body == NULL ? NULL : body->content + begin;
}

/* The same for all bytes of a field. */
static char *make_room(struct node *node, struct message *copy, unsigned field, size_t n)
{
	const struct scripted_kind *kind = kind_of(node, copy);
	return splice(node, copy, bytes_before(copy, kind, field), bytes_before(copy, kind, field + 1), n);
}

/* The copy must have a body of its own if the field has a mirror. */
static void set_place(
	struct message *copy, const struct scripted_kind *kind, unsigned field, enum type type, uint64_t place)
{
	if (field < kind->n_placed) {
		copy->flags = (uint16_t)((copy->flags & ~(3u << (2 * field))) | (unsigned)type << (2 * field));
		memcpy((char *)copy + kind->places[field], &place, sizeof(place));
	} else if (field - kind->n_placed < SCRIPTED_MIRRORS) {
		((struct body *)(uintptr_t)copy->body)->mirrors[field - kind->n_placed] = place;
	}
}

static char *put_integer(char *to, lua_Integer integer)
{
	*to = 'i';
	memcpy(to + 1, &integer, sizeof(integer));
	return to + VALUE_INTEGER_BYTES;
}

/* Sets a field to an integer, or to nil for NULL. */
static void set_integer(struct node *node, struct message *copy, unsigned field, const lua_Integer *integer)
{
	const struct scripted_kind *kind = kind_of(node, copy);
	bool placed = field < kind->n_placed && (integer == NULL || *integer != -1);
	char *to = make_room(node, copy, field, placed ? 0 : integer == NULL ? 1 : VALUE_INTEGER_BYTES);
	if (placed) {
		set_place(
			copy, kind, field, integer == NULL ? TYPE_NIL : TYPE_INTEGER, integer == NULL ? 0 : (uint64_t)*integer + 1);
		return;
	}
	set_place(copy, kind, field, TYPE_IN_BODY, integer == NULL ? 0 : (uint64_t)*integer + 1);
	if (integer == NULL) {
		*to = 'n';
	} else {
		put_integer(to, *integer);
	}
}

static size_t list_bytes(const struct batch *batch)
{
	return 2 + 2 * VALUE_INTEGER_BYTES * batch->n;
}

static char *put_list(char *to, const struct batch *batch)
{
	*to++ = '{';
	for (uint32_t i = 0; i < batch->n; i++) {
		to = put_integer(put_integer(to, (lua_Integer)i + 1), batch->transactions[i]);
	}
	*to = '}';
	return to + 1;
}

static void set_list(struct node *node, struct message *copy, unsigned field, const struct batch *batch)
{
	put_list(make_room(node, copy, field, list_bytes(batch)), batch);
	set_place(copy, kind_of(node, copy), field, TYPE_IN_BODY, 0);
}

/* The integer at `from`; -1: the value is none. */
static lua_Integer integer_at(const char *from)
{
	lua_Integer integer = -1;
	if (*from == 'i') {
		memcpy(&integer, from + 1, sizeof(integer));
	}
	return integer;
}

static bool is_transaction(const struct node *node, lua_Integer number)
{
	return number >= 0 && number < TRANSACTION_NONE && node_submitted(node, (transaction_id)number);
}

static const struct batch *batch_of_one(struct node *node, lua_Integer number)
{
	transaction_id one = (transaction_id)number;
	return is_transaction(node, number) ? node_batch(node, &one, 1) : NULL;
}

/* The keys of a list may come in any order. */
static const struct batch *batch_of_list(struct node *node, const char *list)
{
	struct arena scratch = {0};
	size_t n = (size_t)(value_skip(list) - list - 2) / (2 * VALUE_INTEGER_BYTES), n_good = 0;
	transaction_id *transactions = arena_array(&scratch, transaction_id, n + 1);
	const char *from = list + 1;
	for (; n_good < n; n_good++, from += 2 * VALUE_INTEGER_BYTES) {
		lua_Integer key = integer_at(from);
		if (key < 1 || key > (lua_Integer)n || !is_transaction(node, integer_at(from + VALUE_INTEGER_BYTES))) {
			break;
		}
		transactions[key - 1] = (transaction_id)integer_at(from + VALUE_INTEGER_BYTES);
	}
	const struct batch *batch = *from == '}' ? node_batch(node, transactions, (uint32_t)n) : NULL;
	arena_finish(&scratch);
	return batch;
}

/* The list of transactions in the field `block`; NULL: there is none. */
static const char *list_in_block(const struct message *message, const struct scripted_kind *kind)
{
	if (kind->block == kind->n_fields || type_of(message, kind, kind->block) != TYPE_IN_BODY) {
		return NULL;
	}
	const char *list = value_entry(content_of(message) + bytes_before(message, kind, kind->block), "transactions");
	return list != NULL && *list == '{' ? list : NULL;
}

/* --- Fragments --- */

/* The fragment in the field `fragment`; NULL: there is none. */
static const struct certificate *fragment_in(const struct message *message, const struct scripted_kind *kind)
{
	if (kind->fragment == kind->n_fields || type_of(message, kind, kind->fragment) != TYPE_IN_BODY) {
		return NULL;
	}
	const char *value = content_of(message) + bytes_before(message, kind, kind->fragment);
	return *value == 'c' && value_certificate(value)->code != NULL ? value_certificate(value) : NULL;
}

/* The code whose root is in the field `digest`; NULL: there is none. */
static const struct code *code_named(const struct node *node, const struct message *message)
{
	const struct scripted_kind *kind = kind_of(node, message);
	bool has_digest = kind->digest < kind->n_placed && type_of(message, kind, kind->digest) == TYPE_INTEGER;
	return has_digest ? code_find(node, place_of(message, kind, kind->digest) - 1) : NULL;
}

static const struct batch *batch_of_code(struct node *node, const struct code *code)
{
	const char *transactions = code_transactions(code);
	return *transactions == '{' ? batch_of_list(node, transactions) : batch_of_one(node, integer_at(transactions));
}

/* The code of the same value with another batch. */
static const struct code *code_of_batch(struct node *node, const struct code *code, const struct batch *batch)
{
	const struct batch *honest = batch_of_code(node, code);
	if (honest == NULL || honest->digest == batch->digest) {
		return code;
	}
	char *list = node_passing(node, list_bytes(batch));
	bool is_single = *code_transactions(code) == 'i' && batch->n == 1;
	const char *end = is_single ? put_integer(list, batch->transactions[0]) : put_list(list, batch);
	return code_with(node, code, list, (size_t)(end - list), (int64_t)batch->size_bytes - honest->size_bytes);
}

/* Replaces the fragments of one code, also within tables, and its root in the field `digest`. */
static void recode(struct node *node, struct message *copy, const struct code *old, const struct code *code)
{
	const struct scripted_kind *kind = kind_of(node, copy);
	if (code == old) {
		return;
	}
	if (code_named(node, copy) == old) {
		set_integer(node, copy, kind->digest, &(lua_Integer){(lua_Integer)code->root});
	}
	char *content = splice(node, copy, 0, 0, 0);
	for (unsigned field = 0; content != NULL && field < kind->n_fields; field++) {
		char *begin = content + bytes_before(copy, kind, field), *end = content + bytes_before(copy, kind, field + 1);
		for (char *at = begin; at < end; at += *at == '{' ? 1 : value_skip(at) - at) {
			if (*at != 'c' || value_certificate(at)->code != old) {
				continue;
			}
			const struct certificate *honest = value_certificate(at), *other = code->fragments[honest->index];
			value_set_certificate(at, other);
			if (at == begin) {
				set_place(copy, kind, field, TYPE_IN_BODY, other->id + 1);
			}
			if (!kind->sized) {
				copy->size_bytes += (uint32_t)(fragment_wire_bytes(other) - fragment_wire_bytes(honest));
			}
		}
	}
}

/* The code of the message's first fragment, or else the one that its digest names. NULL: there is none. */
static const struct code *code_in(const struct node *node, const struct message *message)
{
	const struct scripted_kind *kind = kind_of(node, message);
	const char *at = content_of(message), *end = at + bytes_before(message, kind, kind->n_fields);
	for (; at < end; at = *at == '{' ? at + 1 : value_skip(at)) {
		if (*at == 'c' && value_certificate(at)->code != NULL) {
			return value_certificate(at)->code;
		}
	}
	return code_named(node, message);
}

static void miscode(struct node *node, struct message *copy)
{
	if (copy->kind < MESSAGE_PROTOCOL || copy->kind >= MESSAGE_PROTOCOL + scripted_protocol_of(node)->n_kinds) {
		return;
	}
	const struct code *code = code_in(node, copy);
	if (code != NULL && bits_test(code->encoders, node->id)) {
		recode(node, copy, code, code_inconsistent(node, code));
	}
}

/* --- Batches --- */

/* The hash that the block with the vote's digest would have with this batch. If the liar knows no such block, the batch's
 * own digest. */
static uint64_t digest_with(struct node *node, const struct message *vote, const struct batch *batch)
{
	const struct scripted_kind *kind = kind_of(node, vote);
	const struct knowledge *knowledge = ((const struct scripted_node *)node->state)->knowledge;
	const char *block = NULL;
	for (size_t i = 0; knowledge != NULL && kind->digest < kind->n_placed && i < REMEMBERED; i++) {
		block = knowledge->blocks[i].hash + 1 == place_of(vote, kind, kind->digest) ? knowledge->blocks[i].block
																					: block;
	}
	if (block == NULL) {
		return batch->digest;
	}
	const char *list = value_entry(block, "transactions"), *rest = value_skip(list);
	size_t n_before = (size_t)(list - block), n_after = (size_t)(value_skip(block) - rest);
	size_t n = n_before + list_bytes(batch) + n_after;
	char *other = memcpy(node_passing(node, n), block, n_before);
	memcpy(put_list(other + n_before, batch), rest, n_after);
	uint64_t hash = values_hash(other, n) >> 1;
	return batch->n == 0 && batch->digest != 0 ? hash ^ batch->digest : hash; /* a batch that nobody has proposed */
}

/* The batch in the field `transaction` or `transactions`, and whether it is a list. NULL: the message has no such field,
 * or something else in it. */
static const struct batch *batch_in(struct node *node, const struct message *message, bool *is_list)
{
	const struct scripted_kind *kind = kind_of(node, message);
	unsigned field = kind->transactions;
	if (fragment_in(message, kind) != NULL) {
		return batch_of_code(node, fragment_in(message, kind)->code);
	}
	if (field == kind->n_fields) {
		const char *list = list_in_block(message, kind);
		return list == NULL ? NULL : batch_of_list(node, list);
	}
	enum type type = type_of(message, kind, field);
	const char *from = type == TYPE_IN_BODY ? content_of(message) + bytes_before(message, kind, field) : "";
	*is_list = *from == '{';
	if (type == TYPE_NIL || *from == 'n') {
		return node_batch(node, NULL, 0);
	}
	if (type == TYPE_INTEGER) {
		return batch_of_one(node, (lua_Integer)(place_of(message, kind, field) - 1));
	}
	return *is_list ? batch_of_list(node, from) : batch_of_one(node, integer_at(from));
}

/* Makes the message name this batch. `honest` is the batch that it contains, or NULL. A single transaction is replaced by a
 * single one, or by nil. */
static void name_batch(
	struct node *node, struct message *copy, const struct batch *honest, bool is_list, const struct batch *batch)
{
	const struct scripted_kind *kind = kind_of(node, copy);
	const struct code *code = fragment_in(copy, kind) != NULL ? fragment_in(copy, kind)->code : NULL;
	if (code == NULL && honest == NULL) {
		code = code_named(node, copy);
	}
	if (code != NULL) {
		recode(node, copy, code, code_of_batch(node, code, batch));
		return;
	}
	if (honest != NULL && kind->transactions == kind->n_fields) {
		const char *list = list_in_block(copy, kind);
		size_t begin = (size_t)(list - content_of(copy)), end = (size_t)(value_skip(list) - content_of(copy));
		put_list(splice(node, copy, begin, end, list_bytes(batch)), batch);
	} else if (honest != NULL && (is_list || batch->n > 1)) {
		set_list(node, copy, kind->transactions, batch);
	} else if (honest != NULL) {
		lua_Integer one = batch->n == 0 ? 0 : batch->transactions[0];
		set_integer(node, copy, kind->transactions, batch->n == 0 ? NULL : &one);
	}
	if (honest != NULL && !kind->sized) {
		copy->size_bytes = copy->size_bytes - honest->size_bytes + batch->size_bytes;
	}
	if (kind->digest < kind->n_fields) {
		set_integer(node, copy, kind->digest, &(lua_Integer){(lua_Integer)digest_with(node, copy, batch)});
	}
}

static enum message_role role(const struct message *message)
{
	return (enum message_role)(message->flags >> ROLE_SHIFT & 3);
}

/* Versions of batches are kept in an array by instance. */
#define INSTANCE_MAX (1 << 24)

static bool propose(struct node *node, struct message *copy, forgery_choose choose, void *context)
{
	bool is_list = false;
	const struct batch *honest = role(copy) == ROLE_PROPOSAL ? batch_in(node, copy, &is_list) : NULL;
	if (honest != NULL && copy->instance < INSTANCE_MAX) {
		const struct batch *chosen = choose(context, copy->instance, copy->view, honest);
		if (chosen->digest != honest->digest) {
			name_batch(node, copy, honest, is_list, chosen);
		}
	}
	return true;
}

/* Is the member `digest` of the message no field's place? */
static bool digest_is_free(const struct scripted_kind *kind)
{
	unsigned i = 0;
	while (i < kind->n_placed && kind->places[i] != offsetof(struct message, digest)) {
		i++;
	}
	return i == kind->n_placed;
}

/* A vote that names no batch is a vote for every version. */
static void vote(struct node *node, struct message *copy, const struct batch *batch)
{
	bool is_list = false;
	if (role(copy) != ROLE_VOTE) {
		return;
	}
	const struct batch *honest = batch_in(node, copy, &is_list);
	if (honest != NULL && honest->digest == batch->digest) {
		return;
	}
	name_batch(node, copy, honest, is_list, batch);
	if (honest != NULL && digest_is_free(kind_of(node, copy))) {
		copy->digest = ~batch->digest; /* attacks tell two votes apart by it */
	}
}

static void inflate(struct node *node, struct message *copy, uint64_t by)
{
	const struct scripted_kind *kind = copy->kind < MESSAGE_PROTOCOL ? NULL : kind_of(node, copy);
	if (kind != NULL && kind->view < kind->n_placed && type_of(copy, kind, kind->view) == TYPE_INTEGER) {
		copy->view += by;
	}
}

/* --- Certificates --- */

/* The latest certificate that the liar has seen with another statement; NULL: there is none. */
static const struct certificate *another(struct node *node, const struct certificate *honest)
{
	const struct knowledge *knowledge = knowledge_of(node);
	for (size_t i = 1; i <= knowledge->n_certificates && i <= REMEMBERED; i++) {
		const struct certificate *seen = knowledge->certificates[(knowledge->n_certificates - i) % REMEMBERED];
		if (seen->hash != honest->hash) {
			return seen;
		}
	}
	return NULL;
}

void certificate_name(const struct certificate *certificate, char name[SCRIPT_PATH_BYTES])
{
	const char *first = certificate->statement;
	name[0] = '\0';
	if (certificate->n_bytes > 0 && *first == 's') {
		const char *text = first + 1 + sizeof(size_t);
		snprintf(name, SCRIPT_PATH_BYTES, "%.*s", (int)(value_skip(first) - text), text);
	}
}

const struct certificate *scripted_earlier_certificate(struct node *node, const char *statement)
{
	const struct knowledge *knowledge = knowledge_of(node);
	const struct certificate *best = NULL;
	for (size_t i = 1; i <= knowledge->n_certificates && i <= REMEMBERED; i++) {
		const struct certificate *seen = knowledge->certificates[(knowledge->n_certificates - i) % REMEMBERED];
		char name[SCRIPT_PATH_BYTES];
		certificate_name(seen, name);
		if ((statement == NULL || strcmp(name, statement) == 0) &&
			(best == NULL || seen->n_signers > best->n_signers)) {
			best = seen;
		}
	}
	return best;
}

void scripted_fill_field(struct node *node, struct message *copy, unsigned field, const struct certificate *certificate)
{
	const struct scripted_kind *kind = kind_of(node, copy);
	const enum type type = type_of(copy, kind, field);
	if (type == TYPE_NIL || (type == TYPE_IN_BODY && content_of(copy)[bytes_before(copy, kind, field)] == 'n')) {
		value_set_certificate(make_room(node, copy, field, VALUE_CERTIFICATE_BYTES), certificate);
		set_place(copy, kind, field, TYPE_IN_BODY, certificate->id + 1);
	}
}

/* The statement with the liar's signature alone. Its integer number `which` is raised by 1, if it has so many. The false form
 * of a fragment belongs to an inconsistent code. */
static const struct certificate *signed_alone(struct node *node, const struct certificate *honest, uint64_t which)
{
	if (honest->code != NULL) {
		return code_inconsistent(node, honest->code)->fragments[honest->index];
	}
	char *statement = memcpy(arena_alloc(node_arena(node), honest->n_bytes), honest->statement, honest->n_bytes);
	for (char *at = statement; at < statement + honest->n_bytes; at += value_skip(at) - at) {
		if (*at == 'i' && --which == 0) {
			uint64_t raised = (uint64_t)integer_at(at) + 1;
			put_integer(at, (lua_Integer)raised);
		}
	}
	return certificate_of_one(node, node->id, statement, honest->n_bytes, honest->content);
}

/* What a rule's new value means for a certificate. `earlier` gives the id of a certificate that the liar has sent. */
static const struct certificate *replacement(struct node *node, const struct certificate *honest, uint64_t value)
{
	const struct certificate *sent = certificate_find(node, value);
	if (sent != NULL || value == FIELD_NONE) {
		return sent;
	}
	if (value == honest->id - 1 && honest->code != NULL) {
		return honest->code->fragments[(honest->index + honest->code->n - 1) % honest->code->n];
	}
	if (value == honest->id - 1) {
		return another(node, honest);
	}
	return signed_alone(node, honest, value == honest->id + 1 ? 1 : 2 * value);
}

const struct certificate *scripted_false_certificate(
	struct node *node, const struct certificate *honest, enum script_change change)
{
	const struct certificate *seen = change == CHANGE_PREVIOUS ? another(node, honest) : NULL;
	return seen != NULL ? seen : signed_alone(node, honest, change == CHANGE_NEXT);
}

/* Replaces each certificate in these bytes of the body, also within tables: by another one that the liar has seen, if
 * `which` is 0, or else by a statement that only the liar has signed, with this integer raised. */
static void replace_all(struct node *node, struct message *copy, size_t begin, size_t end, uint64_t which)
{
	char *content = splice(node, copy, 0, 0, 0);
	for (char *at = content + begin; at < content + end; at += *at == '{' ? 1 : value_skip(at) - at) {
		if (*at == 'c') {
			const struct certificate *honest = value_certificate(at), *seen = which == 0 ? another(node, honest) : NULL;
			value_set_certificate(at, seen != NULL ? seen : signed_alone(node, honest, which));
		}
	}
}

/* Makes a value in the body follow its place or mirror, which a rule may have changed. */
static void follow_place(struct node *node, struct message *copy, unsigned field)
{
	const struct scripted_kind *kind = kind_of(node, copy);
	const struct body *body = copy->body;
	const char *value = body->content + bytes_before(copy, kind, field);
	uint64_t place = field < kind->n_placed ? place_of(copy, kind, field) : body->mirrors[field - kind->n_placed];
	if (*value == 'c' && place != value_certificate(value)->id + 1) {
		const struct certificate *other = replacement(node, value_certificate(value), place - 1);
		char *to = make_room(node, copy, field, other == NULL ? 1 : VALUE_CERTIFICATE_BYTES);
		*to = 'n';
		if (other != NULL) {
			value_set_certificate(to, other);
		}
		set_place(copy, kind, field, TYPE_IN_BODY, other == NULL ? 0 : other->id + 1);
	} else if (*value == '{' && place != 0) { /* a rule has set a table to 0, or to another number */
		replace_all(node, copy, bytes_before(copy, kind, field), bytes_before(copy, kind, field + 1), place - 1);
		set_place(copy, kind, field, TYPE_IN_BODY, 0);
	} else if (field >= kind->n_placed && *value == 'i' && place != (uint64_t)integer_at(value) + 1) {
		set_integer(node, copy, field, &(lua_Integer){(lua_Integer)(place - 1)});
	} else if (field >= kind->n_placed && (*value == 't' || *value == 'f')) {
		*make_room(node, copy, field, 1) = place > 1 ? 't' : 'f';
	}
}

/* A client signs its transaction, so that receivers refuse an invented one. */
void scripted_seal(struct node *node, struct message *copy, void *body)
{
	const struct scripted_kind *kind = kind_of(node, copy);
	for (unsigned i = 0; i < kind->n_fields && i < kind->n_placed + SCRIPTED_MIRRORS; i++) {
		if (type_of(copy, kind, i) == TYPE_IN_BODY) {
			follow_place(node, copy, i);
		}
	}
	unsigned field = kind->transactions;
	if (field < kind->n_fields && type_of(copy, kind, field) == TYPE_INTEGER &&
		!is_transaction(node, (lua_Integer)(place_of(copy, kind, field) - 1))) {
		copy->flags |= MESSAGE_FORGED;
	}
}

static void claim(struct node *node, struct message *copy)
{
	if (copy->kind >= MESSAGE_PROTOCOL && copy->body != NULL) {
		replace_all(node, copy, 0, ((const struct body *)copy->body)->n_bytes, 1 + copy->number % 2);
	}
}

const struct protocol_forgery *scripted_forgery(struct arena *arena, const struct scripted_protocol *made)
{
	struct protocol_forgery *forgery = arena_new(arena, struct protocol_forgery);
	forgery->role = role;
	forgery->claim = made->signs ? claim : NULL;
	forgery->miscode = made->encodes ? miscode : NULL;
	for (unsigned i = 0; i < made->n_kinds; i++) {
		const struct scripted_kind *kind = &made->kinds[i];
		forgery->propose = kind->role == ROLE_PROPOSAL ? propose : forgery->propose;
		forgery->vote = kind->role == ROLE_VOTE ? vote : forgery->vote;
		forgery->inflate = kind->view < kind->n_placed ? inflate : forgery->inflate;
	}
	return forgery;
}
