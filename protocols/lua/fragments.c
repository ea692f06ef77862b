/* Erasure codes: the calls `encode`, `decode` and `is_fragment`.
 *
 * No code is computed. All fragments point to one copy of the value, which a script gets only from `decode`. The root depends
 * on the value, n and k alone, as the root of a Merkle tree over real fragments does. A receiver can therefore encode a value
 * again and compare the roots. All memory is the run's.
 *
 * If a message has a field called `fragment`, attacks other than `miscode` treat this field like a list of
 * transactions. They assume that a field `digest` in the same message is the fragment's root. */
#include "fragments.h"
#include "tallies.h"

#define FRAGMENTS_MAX 65536 /* of a Reed-Solomon code with symbols of 16 bits */
#define HASH_BYTES 32
#define CODES_REMEMBERED 256

static uint64_t data_bytes(const struct code *code)
{
	return (code->wire_bytes + code->k - 1) / code->k;
}

uint64_t fragment_wire_bytes(const struct certificate *fragment)
{
	uint64_t depth = 0;
	while ((UINT64_C(1) << depth) < fragment->code->n) {
		depth++;
	}
	return data_bytes(fragment->code) + HASH_BYTES * depth;
}

static uint64_t mix(uint64_t first, uint64_t second)
{
	const uint64_t both[] = {first, second};
	return node_digest(both, sizeof(both)) >> 1;
}

static uint64_t root_of(const struct code *code)
{
	return mix(values_hash(code->value, code->n_bytes), (uint64_t)code->n << 32 | code->k);
}

const struct code *code_find(const struct node *node, uint64_t root)
{
	const struct code *code = scripted_run_of(node)->latest_code;
	for (unsigned i = 0; code != NULL && i < CODES_REMEMBERED; i++, code = code->earlier) {
		if (code->root == root) {
			return code;
		}
	}
	return NULL;
}

/* Returns the run's copy of a code that has no fragments yet. */
static const struct code *keep(struct node *node, struct code draft)
{
	assert(draft.k >= 1);
	assert(draft.k <= draft.n);
	const struct code *known = code_find(node, draft.root);
	if (known != NULL) {
		return known;
	}
	struct scripted_run *run = scripted_run_of(node);
	struct arena *arena = node_arena(node);
	struct code *code = arena_new(arena, struct code);
	*code = draft;
	code->value = memcpy(arena_alloc(arena, draft.n_bytes), draft.value, draft.n_bytes);
	if (code->encoders == NULL) {
		code->encoders = arena_alloc(arena, signers_bytes(node));
	}
	code->earlier = run->latest_code;
	run->latest_code = code;
	code->fragments = arena_array(arena, struct certificate *, code->n);
	for (uint32_t i = 0; i < code->n; i++) {
		struct certificate *fragment = arena_new(arena, struct certificate);
		*fragment = (struct certificate){.hash = mix(code->root, i), .statement = "", .code = code, .index = i};
		certificate_register(node, fragment);
		code->fragments[i] = fragment;
	}
	return code;
}

/* --- Liars --- */

const char *code_transactions(const struct code *code)
{
	const char *entry = value_entry(code->value, "transactions");
	return entry != NULL ? entry : code->value;
}

const struct code *code_with(
	struct node *node, const struct code *code, const char *transactions, size_t n_bytes, int64_t more_bytes)
{
	const char *old = code_transactions(code), *rest = value_skip(old);
	size_t n_before = (size_t)(old - code->value), n_after = code->n_bytes - (size_t)(rest - code->value);
	struct arena scratch = {0};
	struct code other = *code;
	other.mixed = NULL;
	other.n_bytes = n_before + n_bytes + n_after;
	char *value = arena_alloc(&scratch, other.n_bytes);
	memcpy(value, code->value, n_before);
	memcpy(value + n_before, transactions, n_bytes);
	memcpy(value + n_before + n_bytes, rest, n_after);
	other.value = value;
	other.wire_bytes = (int64_t)code->wire_bytes + more_bytes > 0 ? code->wire_bytes + (uint64_t)more_bytes : 0;
	other.root = root_of(&other);
	const struct code *kept = keep(node, other);
	arena_finish(&scratch);
	return kept;
}

/* The second value has no transactions. */
const struct code *code_inconsistent(struct node *node, const struct code *code)
{
	if (code->mixed != NULL) {
		return code;
	}
	struct code draft = *code;
	draft.root = mix(code->root, UINT64_MAX);
	draft.mixed = code_with(node, code, "{}", 2, 0);
	return keep(node, draft);
}

/* --- The script's calls --- */

static const struct certificate *fragment_at(lua_State *lua, int i)
{
	const struct certificate *value = lua_islightuserdata(lua, i) ? lua_touserdata(lua, i) : NULL;
	return value != NULL && value->code != NULL ? value : NULL;
}

static bool has_root(lua_State *lua, const struct certificate *fragment, int root)
{
	return fragment != NULL && lua_isinteger(lua, root) && (uint64_t)lua_tointeger(lua, root) == fragment->code->root;
}

static void push_fragments(lua_State *lua, const struct code *code)
{
	script_spend(lua, code->n, 0);
	lua_createtable(lua, (int)code->n - 1, 1);
	for (uint32_t i = 0; i < code->n; i++) {
		lua_pushlightuserdata(lua, code->fragments[i]);
		lua_rawseti(lua, -2, i);
	}
}

/* Transactions alone have the size of their payload, like a batch of a built-in protocol. */
static uint64_t value_bytes(const struct writer *writer)
{
	const char *value = writer_bytes(writer), *at = value + 1;
	while (*value == '{' && *at == 'i' && at[VALUE_INTEGER_BYTES] == 'i') {
		at += 2 * VALUE_INTEGER_BYTES;
	}
	bool is_batch = writer->load.bytes > 0 && (*value == 'i' || (*value == '{' && *at == '}'));
	return is_batch ? writer->load.bytes : writer_wire_bytes(writer);
}

/* `encode(value, k, count)` returns the fragments, from 0 on, and their root. */
static int encode(lua_State *lua)
{
	struct node *node = scripted_node_of(lua);
	lua_Integer k = luaL_checkinteger(lua, 2), n = luaL_optinteger(lua, 3, node->n_validators);
	luaL_argcheck(lua, lua_toboolean(lua, 1), 1, "the value must not be nil or false");
	luaL_argcheck(lua, n >= 1 && n <= FRAGMENTS_MAX, 3, "a code has 1 to 65536 fragments");
	luaL_argcheck(lua, k >= 1 && k <= n, 2, "k must be from 1 to the number of fragments");
	scripted_charge(lua, node, 0);
	struct writer writer = writer_make(lua, node, "an encoded value");
	value_put(&writer, 1, true);
	struct code draft = {.n = (uint32_t)n,
		.k = (uint32_t)k,
		.maker = node->id,
		.value = writer_bytes(&writer),
		.n_bytes = writer.n,
		.wire_bytes = value_bytes(&writer)};
	draft.root = root_of(&draft);
	size_t *bytes = &((struct scripted_node *)node->state)->encoded_bytes;
	if (code_find(node, draft.root) == NULL) {
		*bytes += sizeof(draft) + draft.n_bytes + draft.n * (sizeof(struct certificate) + 2 * sizeof(void *));
	}
	if (*bytes > SCRIPT_BYTES_MAX) {
		luaL_error(
			lua, "the fragments of one step need more than %d MiB: encode fewer values", (int)(SCRIPT_BYTES_MAX >> 20));
	}
	const struct code *code = keep(node, draft);
	bits_add(code->encoders, node->id);
	node_code(node, code->wire_bytes);
	push_fragments(lua, code);
	lua_pushinteger(lua, (lua_Integer)code->root);
	return 2;
}

/* The k-th lowest of the different fragments with the root at 1 in the table at 2; NULL: there are fewer. */
static const struct certificate *last_needed(lua_State *lua)
{
	const struct code *code = NULL;
	uint64_t present[FRAGMENTS_MAX / 64];
	for (lua_pushnil(lua); lua_next(lua, 2) != 0; lua_pop(lua, 1)) {
		const struct certificate *fragment = fragment_at(lua, -1);
		script_spend(lua, 1, 0);
		if (!has_root(lua, fragment, 1)) {
			continue;
		}
		if (code == NULL) {
			code = fragment->code;
			memset(present, 0, (code->n + 63) / 64 * sizeof(*present));
		}
		assert(fragment->index < code->n);
		bits_add(present, fragment->index);
	}
	for (uint32_t i = 0, n_present = 0; code != NULL && i < code->n; i++) {
		if (bits_test(present, i) && ++n_present == code->k) {
			return code->fragments[i];
		}
	}
	return NULL;
}

/* `decode(root, fragments, how)` returns the value and all its fragments, nil for too few, or false if they are inconsistent.
 * The check encodes the value again. Without it, inconsistent fragments give a value that depends on their choice. */
static int decode(lua_State *lua)
{
	static const char *const ways[] = {"checked", "unchecked", NULL};
	struct node *node = scripted_node_of(lua);
	luaL_checktype(lua, 2, LUA_TTABLE);
	const bool checks = luaL_checkoption(lua, 3, ways[0], ways) == 0;
	const struct certificate *last = last_needed(lua);
	if (last == NULL) {
		lua_pushnil(lua);
		return 1;
	}
	const struct code *code = last->code;
	node_code(node, checks ? 2 * code->wire_bytes : code->wire_bytes);
	if (checks && code->mixed != NULL) {
		lua_pushboolean(lua, false);
		return 1;
	}
	const struct code *restored = code->mixed != NULL && last->index % 2 == 1 ? code->mixed : code;
	script_spend(lua, 0, restored->n_bytes);
	value_push(lua, restored->value);
	if (!checks) {
		return 1;
	}
	push_fragments(lua, code);
	return 2;
}

/* `is_fragment(value, root, index)` stands for the check of a Merkle path. */
static int is_fragment(lua_State *lua)
{
	const struct certificate *fragment = fragment_at(lua, 1);
	const int n_arguments = lua_gettop(lua);
	bool is = n_arguments < 2 ? fragment != NULL : has_root(lua, fragment, 2);
	if (is && n_arguments >= 3) {
		is = lua_type(lua, 3) == LUA_TNUMBER && lua_tonumber(lua, 3) == fragment->index;
	}
	lua_pushboolean(lua, is);
	return 1;
}

int fragment_read_member(lua_State *lua)
{
	const struct certificate *fragment = lua_touserdata(lua, 1);
	const char *name = lua_type(lua, 2) == LUA_TSTRING ? lua_tostring(lua, 2) : "";
	if (strcmp(name, "root") == 0) {
		lua_pushinteger(lua, (lua_Integer)fragment->code->root);
	} else if (strcmp(name, "index") == 0) {
		lua_pushinteger(lua, fragment->index);
	} else if (strcmp(name, "n") == 0) {
		lua_pushinteger(lua, fragment->code->n);
	} else if (strcmp(name, "k") == 0) {
		lua_pushinteger(lua, fragment->code->k);
	} else if (strcmp(name, "bytes") == 0) {
		lua_pushinteger(lua, (lua_Integer)fragment_wire_bytes(fragment));
	} else {
		lua_pushnil(lua);
	}
	return 1;
}

void scripted_add_fragments(lua_State *lua)
{
	static const luaL_Reg calls[] = {
		{"decode", decode}, {"encode", encode}, {"is_fragment", is_fragment}, {NULL, NULL}};
	luaL_setfuncs(lua, calls, 0);
}
