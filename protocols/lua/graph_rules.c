/* The rules of a script's graph (struct graph_rules), which call its functions `graph.leader`, `graph.added` and so on.
 *
 * The graph calls its rules only while it handles a message or a timer of its own, or after a function of the script has
 * returned. The script's functions therefore never run within each other. */
#include "graph_script.h"

#define KEPT_BYTES_MAX (UINT64_C(64) << 20) /* of the fields in all kept blocks, for each validator */
#define FIELDS_BYTES_MAX 100000000

const char *const graph_hook_names[HOOKS] = {"leader", "ready", "may_advance", "fields", "valid", "header", "added"};

/* A call with a result. `take` reads it from the top of the stack, and may raise an error. */
struct question {
	enum graph_hook hook;
	lua_Integer argument;
	uint32_t slot; /* a second argument; 0: none */
	void (*take)(lua_State *lua, struct node *node, struct question *question);
	struct graph_block *block; /* for take_fields */
	uint32_t answer;
};

/* The graph passes some of its rules a constant node, but a script's function may send messages. */
static struct node *caller(const struct node *node)
{
	return ((const struct scripted_node *)node->state)->context.node;
}

static bool can_call(const struct node *node, enum graph_hook hook)
{
	const struct scripted_node *state = node->state;
	return !state->failed && !state->handling && state->graph->hooks[hook] != LUA_REFNIL;
}

static int call_and_take(lua_State *lua)
{
	struct node *node = ((const struct scripted_context *)script_context(lua))->node;
	struct question *question = lua_touserdata(lua, 1);
	lua_rawgeti(lua, LUA_REGISTRYINDEX, scripted_graph_of(node)->hooks[question->hook]);
	lua_pushinteger(lua, question->argument);
	if (question->slot > 0) {
		lua_pushinteger(lua, question->slot);
	}
	lua_call(lua, question->slot > 0 ? 2 : 1, 1);
	question->take(lua, node, question);
	return 0;
}

/* Without the function, or after an error, the answer stays as it is given. */
static uint32_t ask(const struct node *node, struct question question)
{
	struct scripted_node *state = node->state;
	if (can_call(node, question.hook)) {
		lua_pushcfunction(state->lua, call_and_take);
		lua_pushlightuserdata(state->lua, &question);
		state->graph->only_asks = true;
		scripted_call(caller(node), 1);
		state->graph->only_asks = false;
	}
	return question.answer;
}

static void take_truth(lua_State *lua, struct node *node, struct question *question)
{
	question->answer = (uint32_t)lua_toboolean(lua, -1);
}

static void take_leader(lua_State *lua, struct node *node, struct question *question)
{
	lua_Integer leader = lua_isinteger(lua, -1) ? lua_tointeger(lua, -1) : -1;
	if (lua_toboolean(lua, -1) && (leader < 0 || leader >= node->n_validators)) {
		luaL_error(lua, "`graph.leader` must return a validator's number or nil, got %s for round %I",
			script_text(lua, lua_gettop(lua), NULL), question->argument);
	}
	question->answer = leader < 0 ? NODE_NONE : (uint32_t)leader;
}

static bool is_field_name(lua_State *lua, int i)
{
	return lua_type(lua, i) == LUA_TSTRING && strcmp(lua_tostring(lua, i), "round") != 0 &&
		strcmp(lua_tostring(lua, i), "author") != 0;
}

struct graph_fields *scripted_fields_of(const struct node *node, struct graph_block *block)
{
	if (block->fields == NULL) {
		block->fields = arena_new(node_arena(node), struct graph_fields);
	}
	return block->fields;
}

/* The function has returned, so the error names its first line. */
static void refuse_fields(lua_State *lua, const struct node *node, const char *limit)
{
	lua_Debug function;
	lua_rawgeti(lua, LUA_REGISTRYINDEX, scripted_graph_of(node)->hooks[HOOK_FIELDS]);
	lua_getinfo(lua, ">S", &function);
	luaL_error(lua, "%s:%d: the fields from `graph.fields` need more than %s: return smaller ones", function.short_src,
		function.linedefined, limit);
}

static void take_fields(lua_State *lua, struct node *node, struct question *question)
{
	int table = lua_gettop(lua);
	if (!lua_toboolean(lua, table)) {
		return;
	}
	if (!lua_istable(lua, table)) {
		luaL_error(lua, "`graph.fields` must return a table or nil, got a %s", luaL_typename(lua, table));
	}
	/* As in a message, the names of the fields take no bytes. */
	size_t n_unsent = 2, n_fields = 0;
	for (lua_pushnil(lua); lua_next(lua, table) != 0; lua_pop(lua, 1), n_fields++) {
		if (!is_field_name(lua, -2)) {
			luaL_error(lua, "the fields from `graph.fields` need names, other than `round` and `author`");
		}
		n_unsent += 1 + sizeof(size_t) + lua_rawlen(lua, -2);
	}
	struct writer writer = writer_make(lua, node, "a block");
	uint64_t digest = values_put_all(&writer, table) | 1, size_bytes = writer_wire_bytes(&writer) - n_unsent;
	if (size_bytes > FIELDS_BYTES_MAX) {
		refuse_fields(lua, node, "100 MB");
	}
	struct graph_fields *fields = scripted_fields_of(node, question->block);
	scripted_run_of(node)->fields_bytes += writer.n > fields->capacity ? writer.n : 0;
	if (scripted_run_of(node)->fields_bytes > KEPT_BYTES_MAX * node->n_validators) {
		refuse_fields(lua, node, "64 MiB for each validator in the blocks that are kept");
	}
	bool are_listed = ((const struct scripted_settings *)node->settings)->signatures == SIGNATURES_LIST;
	fields->digest = n_fields == 0 ? 0 : digest;
	fields->size_bytes = (uint32_t)size_bytes;
	fields->n_signatures = are_listed ? (uint32_t)writer.load.n_signatures : 0;
	fields->n_aggregates = are_listed ? 0 : (uint32_t)writer.load.n_certificates;
	fields->content = arena_grow(node_arena(node), fields->content, 1, 0, writer.n, &fields->capacity);
	memcpy(fields->content, writer_bytes(&writer), writer.n);
}

/* --- The rules --- */

static uint32_t leader(const struct node *node, uint64_t round, uint32_t k)
{
	struct scripted_graph *scripted = scripted_graph_of(node);
	uint32_t n_slots = graph_of(node)->n_leaders, *leaders = scripted->leaders + round % GRAPH_TURNS * n_slots;
	assert(k < n_slots);
	if (round == 0) {
		return NODE_NONE;
	}
	if (scripted->led_rounds[round % GRAPH_TURNS] != round) {
		if (!can_call(node, HOOK_LEADER)) {
			return NODE_NONE;
		}
		for (uint32_t i = 0; i < n_slots; i++) {
			leaders[i] = ask(
				node, (struct question){HOOK_LEADER, (lua_Integer)round, i + 1, take_leader, .answer = NODE_NONE});
		}
		scripted->led_rounds[round % GRAPH_TURNS] = round;
	}
	return leaders[k];
}

static bool ready(const struct node *node, uint64_t round)
{
	return ask(node, (struct question){HOOK_READY, (lua_Integer)round, .take = take_truth, .answer = true});
}

/* A block_lie_teller. */
static bool advance_early(struct node *node, const struct script_lie *lie, void *memory, void *context)
{
	struct scripted_graph *scripted = scripted_graph_of(node);
	sim_time at = sim_time_add(scripted->refused_at, lie->wait_ns);
	if (lie->field != NULL) {
		return false;
	}
	if (node_now(node) < at) {
		node_timer_set(node, GRAPH_TIMER_BLOCK, at);
		return false;
	}
	scripted->is_early = true;
	return true;
}

static bool may_advance(struct node *node, uint64_t round)
{
	struct scripted_graph *scripted = scripted_graph_of(node);
	scripted->is_early = false;
	if (round == 0 ||
		ask(node, (struct question){HOOK_MAY_ADVANCE, (lua_Integer)round, .take = take_truth, .answer = true})) {
		return true;
	}
	if (node->byzantine && scripted_run_of(node)->block_lies != NULL) {
		scripted->refused_at = scripted->refused_round == round ? scripted->refused_at : node_now(node);
		scripted->refused_round = round;
		scripted_run_of(node)->block_lies(node, advance_early, NULL);
	}
	return scripted->is_early;
}

static void fill(struct node *node, struct graph_block *block)
{
	if (scripted_graph_of(node)->hooks[HOOK_LEADER] != LUA_REFNIL) {
		((struct scripted_node *)node->state)->leader = leader(node, block->round, 0);
	}
	if (block->fields != NULL) { /* the block's memory is reused */
		*block->fields = (struct graph_fields){.content = block->fields->content, .capacity = block->fields->capacity};
	}
	if (scripted_graph_of(node)->is_early) {
		node_log(node, "the attack `early-block` makes a block that `graph.may_advance` forbids");
		scripted_fields_of(node, block)->lie = SCRIPT_LIE_EARLY;
		((struct scripted_node *)node->state)->breaks_own_rules = true;
	}
	ask(node, (struct question){HOOK_FIELDS, (lua_Integer)block->round, .take = take_fields, .block = block});
	if (node->byzantine && scripted_run_of(node)->block_lies != NULL) {
		scripted_run_of(node)->block_lies(node, scripted_falsify_block, block);
	}
}

static void make_current(struct node *node, const struct graph_block *block)
{
	struct scripted_graph *scripted = scripted_graph_of(node);
	scripted->current = block;
	scripted->current_number = block == NULL ? 0 : scripted_block_number(node, block);
}

static bool is_valid(struct node *node, const struct graph_block *block)
{
	make_current(node, block);
	bool answer = ask(node,
		(struct question){HOOK_VALID, scripted_graph_of(node)->current_number, .take = take_truth, .answer = true});
	make_current(node, NULL);
	return answer;
}

/* A block_lie_teller. */
static bool ignore_leader(struct node *node, const struct script_lie *lie, void *memory, void *is_ignored)
{
	*(bool *)is_ignored |= lie->ignores_leader;
	return lie->ignores_leader;
}

/* A liar fetches an ignored block later, as the parent of others. */
static bool is_welcome(struct node *node, const struct graph_block *block)
{
	bool is_ignored = false;
	if (node->byzantine && block->round >= graph_of(node)->round && leader(node, block->round, 0) == block->author &&
		leader(node, block->round + 1, 0) == node->id) {
		scripted_run_of(node)->block_lies(node, ignore_leader, &is_ignored);
	}
	return !is_ignored && (scripted_protocol_of(node)->is_certified || is_valid(node, block));
}

static void tell(struct node *node, enum graph_hook hook, const struct graph_block *block)
{
	struct scripted_node *state = node->state;
	assert(!state->handling);
	make_current(node, block);
	if (can_call(node, hook)) {
		lua_rawgeti(state->lua, LUA_REGISTRYINDEX, state->graph->hooks[hook]);
		lua_pushinteger(state->lua, state->graph->current_number);
		scripted_call(node, 1);
	}
	make_current(node, NULL);
}

static void add_header(struct node *node, const struct graph_block *block)
{
	tell(node, HOOK_HEADER, block);
}

static void add_block(struct node *node, const struct graph_block *block)
{
	tell(node, HOOK_ADDED, block);
}

static const struct graph_rules uncertified = {
	.leader = leader, .ready = ready, .add_block = add_block, .fill = fill, UNCERTIFIED_RULES};
static const struct graph_rules certified = {
	.leader = leader, .ready = ready, .add_block = add_block, .fill = fill, NARWHAL_RULES};

/* --- The start --- */

static int find_hooks(lua_State *lua)
{
	const struct node *node = ((const struct scripted_context *)script_context(lua))->node;
	if (lua_getfield(lua, LUA_REGISTRYINDEX, SCRIPTED_GRAPH) != LUA_TTABLE) {
		luaL_error(lua, "the library `graph` must be required whatever the parameters are");
	}
	for (int hook = 0; hook < HOOKS; hook++) {
		lua_getfield(lua, 1, graph_hook_names[hook]);
		scripted_graph_of(node)->hooks[hook] = luaL_ref(lua, LUA_REGISTRYINDEX);
	}
	return 0;
}

static void start_graph(struct node *node, struct scripted_graph *scripted)
{
	const struct scripted_settings *settings = node->settings;
	struct graph *graph = graph_of(node);
	scripted_run_of(node); /* the first caller of node_common gives the size */
	if (settings->self->is_certified) {
		scripted->rules = certified;
		narwhal_start(node, &scripted->rules);
	} else {
		scripted->rules = uncertified;
		graph_start(node, &scripted->rules);
	}
	scripted->unit = graph->power == NULL ? weight_of(&settings->weights, 0) : 1;
	graph->quorum = ((uint64_t)settings->quorum + scripted->unit - 1) / scripted->unit;
	if (settings->self->is_certified && graph->power == NULL) {
		graph->n_signatures = (uint32_t)graph->quorum;
	}
	graph->n_leaders = (uint32_t)graph_settings_of(node)->leaders;
	scripted->leaders = arena_array(node_arena(node), uint32_t, GRAPH_TURNS * (size_t)graph->n_leaders);
}

void scripted_graph_start(struct node *node)
{
	struct scripted_node *state = node->state;
	struct scripted_graph *scripted = state->graph = arena_new(node_arena(node), struct scripted_graph);
	for (int hook = 0; hook < HOOKS; hook++) {
		scripted->hooks[hook] = LUA_REFNIL;
	}
	start_graph(node, scripted);
	protocol_lua.start(node);
	if (state->failed) {
		return;
	}
	script_collect_often(state->script); /* the graph itself needs little memory */
	lua_pushcfunction(state->lua, find_hooks);
	scripted_call(node, 0);
	bool is_certified = scripted_protocol_of(node)->is_certified;
	if (scripted->hooks[HOOK_VALID] != LUA_REFNIL) {
		*(is_certified ? &scripted->rules.is_valid_header : &scripted->rules.is_valid) = is_valid;
	}
	if (scripted_run_of(node)->block_lies != NULL) {
		scripted->rules.is_valid = is_welcome;
	}
	scripted->rules.add_header = scripted->hooks[HOOK_HEADER] != LUA_REFNIL ? add_header : NULL;
	scripted->rules.may_advance = scripted->hooks[HOOK_MAY_ADVANCE] != LUA_REFNIL ? may_advance : NULL;
	if (graph_of(node)->is_woken) {
		graph_make_block(node);
	}
}
