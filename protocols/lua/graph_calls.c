/* The calls of the library `graph`, and the members of a block, such as `block.round`. */
#include "graph_script.h"

#define OPENER "the built-in graph" /* no variable can have this name; scenarios/lua/graph.lua calls it */
#define AUTHOR_SHIFT (1 + BLOCK_VERSION_BITS)
#define ROUND_SHIFT (AUTHOR_SHIFT + BLOCK_AUTHOR_BITS)
#define TAG_SHIFT (ROUND_SHIFT + BLOCK_ROUND_BITS)
#define WALK_STEPS 50 /* of a call that walks through ancestors */

/* A liar's block. A round has a list of them in the run's memory, the latest first. */
struct graph_version {
	struct graph_version *next;
	uint64_t id, version;
};

/* --- The numbers of blocks --- */

static uint64_t bits_at(lua_Integer number, unsigned shift, unsigned n_bits)
{
	return (uint64_t)number >> shift & ((UINT64_C(1) << n_bits) - 1);
}

static uint64_t round_in(lua_Integer number)
{
	return bits_at(number, ROUND_SHIFT, BLOCK_ROUND_BITS);
}

static uint32_t author_in(lua_Integer number)
{
	return (uint32_t)bits_at(number, AUTHOR_SHIFT, BLOCK_AUTHOR_BITS);
}

static bool is_block(const struct node *node, lua_Integer number)
{
	return (uint64_t)number >> TAG_SHIFT == BLOCK_TAG && number % 2 == 0 && author_in(number) < node->n_validators;
}

/* 0: it is the block that its author has made as an honest validator does. */
static uint64_t version_of(const struct node *node, const struct graph_place *place)
{
	const struct scripted_run *run = (const struct scripted_run *)graph_of(node)->common;
	const struct graph_version *known = place->round < run->versions_capacity ? run->versions[place->round] : NULL;
	while (known != NULL && known->id != place->id) {
		known = known->next;
	}
	return known == NULL ? 0 : known->version;
}

/* The block must have been an argument of scripted_block_number, as each one in the DAG has. */
static lua_Integer number_of(const struct node *node, const struct graph_place *place)
{
	return (lua_Integer)(BLOCK_TAG << TAG_SHIFT | place->round << ROUND_SHIFT |
		(uint64_t)place->author << AUTHOR_SHIFT | version_of(node, place) << 1);
}

static void add_version(struct node *node, const struct graph_place *place)
{
	struct scripted_run *run = scripted_run_of(node);
	size_t n = run->versions_capacity;
	if (place->round >= n) {
		run->versions = arena_grow(
			node_arena(node), run->versions, sizeof(void *), n, place->round + 1, &run->versions_capacity);
		memset(run->versions + n, 0, (run->versions_capacity - n) * sizeof(void *));
	}
	struct graph_version *latest = run->versions[place->round],
						 *added = arena_new(node_arena(node), struct graph_version);
	*added = (struct graph_version){latest, place->id, latest == NULL ? 1 : latest->version + 1};
	run->versions[place->round] = added;
	if (added->version >> BLOCK_VERSION_BITS != 0) {
		node_fail(node, "a script's graph can hold at most 65,535 forged blocks in a round");
	}
}

lua_Integer scripted_block_number(struct node *node, const struct graph_block *block)
{
	const struct graph_place place = {block->round, block->id, block->author};
	if (block->round >> BLOCK_ROUND_BITS != 0) {
		node_fail(node, "a script's graph can have at most 268,435,455 rounds");
	}
	if (block->is_further && version_of(node, &place) == 0 &&
		graph_round(node, block->round)->ids[block->author] != block->id) {
		add_version(node, &place);
	}
	return number_of(node, &place);
}

static void push_block(lua_State *lua, const struct node *node, uint64_t round, uint64_t id, uint32_t author)
{
	lua_pushinteger(lua, number_of(node, &(const struct graph_place){round, id, author}));
}

/* --- Arguments --- */

static lua_Integer number_at(lua_State *lua, const struct node *node, int i)
{
	luaL_argexpected(lua, lua_isinteger(lua, i) && is_block(node, lua_tointeger(lua, i)), i, "block");
	return lua_tointeger(lua, i);
}

static void refuse_block(lua_State *lua, lua_Integer number, const char *why)
{
	luaL_error(
		lua, "the block of validator %d in round %I %s", (int)author_in(number), (lua_Integer)round_in(number), why);
}

/* A block in the DAG. Its memory may be in other use if it is ordered. */
struct found {
	struct graph_place place;
	const struct graph_block *block; /* NULL: the block is not in the DAG */
	bool is_ordered;
};

static struct found find(const struct node *node, lua_Integer number)
{
	struct graph_place place = {round_in(number), 0, author_in(number)};
	const struct graph_level *level = graph_level(graph_of(node), place.round);
	if (!graph_has(level, place.author)) {
		return (struct found){0};
	}
	place.id = level->ids[place.author];
	if (number_of(node, &place) == number) {
		return (struct found){place, level->blocks[place.author], bits_test(level->ordered, place.author)};
	}
	const struct graph_second *second = level->seconds == NULL ? NULL : level->seconds_by[place.author];
	for (; second != NULL; second = second->next_by_author) {
		place.id = second->block->id;
		if (number_of(node, &place) == number) {
			return (struct found){place, second->block, second->ordered};
		}
	}
	return (struct found){0};
}

static struct found found_at(lua_State *lua, const struct node *node, int i)
{
	lua_Integer number = number_at(lua, node, i);
	if (round_in(number) < scripted_graph_of(node)->floor) {
		refuse_block(lua, number, "is forgotten, since a block of a later round is committed");
	}
	struct found found = find(node, number);
	if (found.block == NULL) {
		refuse_block(lua, number, "is not in this validator's graph; `graph.has(block)` tells whether it is");
	}
	return found;
}

static const struct graph_block *unordered_at(lua_State *lua, const struct node *node, int i)
{
	struct found found = found_at(lua, node, i);
	if (found.is_ordered) {
		refuse_block(lua, lua_tointeger(lua, i), "is committed, so that its parents and fields are forgotten");
	}
	return found.block;
}

/* A block whose parents and fields can be read. */
static const struct graph_block *content_at(lua_State *lua, const struct node *node, int i)
{
	const struct scripted_graph *scripted = scripted_graph_of(node);
	return number_at(lua, node, i) == scripted->current_number ? scripted->current : unordered_at(lua, node, i);
}

/* NULL: the round has no blocks, or is forgotten. */
static const struct graph_level *level_at(lua_State *lua, const struct node *node, int i)
{
	lua_Integer round = luaL_checkinteger(lua, i);
	return round < (lua_Integer)scripted_graph_of(node)->floor ? NULL : graph_level(graph_of(node), (uint64_t)round);
}

/* NODE_NONE: the argument is nil or missing, as the leader of a round may be. */
static uint32_t author_at(lua_State *lua, const struct node *node, int i)
{
	if (lua_isnoneornil(lua, i)) {
		return NODE_NONE;
	}
	lua_Integer author = luaL_checkinteger(lua, i);
	luaL_argcheck(lua, author >= 0 && author < node->n_validators, i, "there is no validator with this number");
	return (uint32_t)author;
}

static void push_stake(lua_State *lua, const struct node *node, uint64_t power)
{
	lua_pushinteger(lua, (lua_Integer)power * (lua_Integer)scripted_graph_of(node)->unit);
}

/* --- Questions --- */

static int call_block(lua_State *lua)
{
	const struct node *node = scripted_node_of(lua);
	const struct graph_level *level = level_at(lua, node, 1);
	uint32_t author = author_at(lua, node, 2);
	if (author != NODE_NONE && graph_has(level, author)) {
		push_block(lua, node, (uint64_t)lua_tointeger(lua, 1), level->ids[author], author);
	} else {
		lua_pushnil(lua);
	}
	return 1;
}

static void append_block(lua_State *lua, const struct node *node, uint64_t round, uint64_t id, uint32_t author)
{
	script_spend(lua, 1, 0);
	push_block(lua, node, round, id, author);
	lua_rawseti(lua, -2, (lua_Integer)lua_rawlen(lua, -2) + 1);
}

/* The blocks of the authors from `first` to `last` in the round that is the first argument. */
static int list_blocks(lua_State *lua, const struct node *node, uint32_t first, uint32_t last)
{
	const struct graph_level *level = level_at(lua, node, 1);
	uint64_t round = (uint64_t)lua_tointeger(lua, 1);
	lua_newtable(lua);
	for (uint32_t author = first; first != NODE_NONE && author <= last; author++) {
		if (!graph_has(level, author)) {
			continue;
		}
		append_block(lua, node, round, level->ids[author], author);
		const struct graph_second *second = level->seconds == NULL ? NULL : level->seconds_by[author];
		for (; second != NULL; second = second->next_by_author) {
			append_block(lua, node, round, second->block->id, author);
		}
	}
	return 1;
}

static int call_blocks(lua_State *lua)
{
	const struct node *node = scripted_node_of(lua);
	luaL_argcheck(lua, lua_isnone(lua, 2), 2, "`graph.blocks_of(round, author)` gives the blocks of one validator");
	return list_blocks(lua, node, 0, node->n_validators - 1);
}

static int call_blocks_of(lua_State *lua)
{
	const struct node *node = scripted_node_of(lua);
	uint32_t author = author_at(lua, node, 2);
	return list_blocks(lua, node, author, author);
}

/* The argument may be anything that a liar has sent. */
static int call_has(lua_State *lua)
{
	const struct node *node = scripted_node_of(lua);
	lua_Integer number = lua_isinteger(lua, 1) ? lua_tointeger(lua, 1) : 0;
	lua_pushboolean(lua,
		is_block(node, number) && round_in(number) >= scripted_graph_of(node)->floor &&
			find(node, number).block != NULL);
	return 1;
}

static int call_stake(lua_State *lua)
{
	const struct node *node = scripted_node_of(lua);
	const struct graph_level *level = level_at(lua, node, 1);
	push_stake(lua, node, level == NULL ? 0 : level->power);
	return 1;
}

static int call_parent(lua_State *lua)
{
	const struct node *node = scripted_node_of(lua);
	const struct graph_block *block = content_at(lua, node, 1);
	uint32_t author = author_at(lua, node, 2);
	if (author != NODE_NONE && bits_test(block->near, author)) {
		push_block(lua, node, block->round - 1, block->ids[author], author);
	} else {
		lua_pushnil(lua);
	}
	return 1;
}

static int call_parents(lua_State *lua)
{
	const struct node *node = scripted_node_of(lua);
	const struct graph_block *block = content_at(lua, node, 1);
	lua_createtable(lua, (int)(block->n_near + block->n_far), 0);
	for (uint32_t author = 0; author < node->n_validators; author++) {
		if (bits_test(block->near, author)) {
			append_block(lua, node, block->round - 1, block->ids[author], author);
		}
	}
	for (uint32_t i = 0; i < block->n_far; i++) {
		append_block(lua, node, block->far[i].round, block->far[i].id, block->far[i].author);
	}
	return 1;
}

/* The arguments are a block, a round that is at least `distance` later, and an anchor. */
static int count(lua_State *lua, struct node *node, lua_Integer distance, uint64_t threshold)
{
	struct graph_question question = {.target = found_at(lua, node, 1).place, .threshold = threshold};
	lua_Integer first = (lua_Integer)question.target.round, round = luaL_optinteger(lua, 2, first + distance);
	if (round < first + distance || round > first + GRAPH_VOTE_ROUNDS) {
		luaL_error(lua, "the round must be %I to %d after the block's round %I, got %I", distance, GRAPH_VOTE_ROUNDS,
			first, round);
	}
	question.round = (uint64_t)round;
	if (!lua_isnoneornil(lua, 3)) {
		script_spend(lua, WALK_STEPS, 0);
		question.anchor = unordered_at(lua, node, 3);
	}
	struct graph_count counted = graph_count(node, &scripted_graph_of(node)->tallies, &question);
	uint64_t unit = scripted_graph_of(node)->unit;
	struct graph_answer answer = {.round = question.round, .yes = counted.yes * unit, .no = counted.no * unit};
	if (question.anchor != NULL) {
		answer.anchor = graph_place_of(question.anchor);
	}
	graph_tell(node,
		(struct graph_event){threshold == 0 ? GRAPH_VOTES : GRAPH_CERTIFICATES, question.target, .answer = answer});
	push_stake(lua, node, counted.yes);
	push_stake(lua, node, counted.no);
	return 2;
}

static int call_votes(lua_State *lua)
{
	return count(lua, scripted_node_of(lua), 1, 0);
}

static int call_certificates(lua_State *lua)
{
	struct node *node = scripted_node_of(lua);
	uint64_t unit = scripted_graph_of(node)->unit;
	lua_Integer threshold = luaL_optinteger(lua, 4, (lua_Integer)graph_of(node)->quorum * (lua_Integer)unit);
	luaL_argcheck(lua, threshold > 0, 4, "the stake of a certificate's votes must be at least 1");
	return count(lua, node, 2, ((uint64_t)threshold + unit - 1) / unit);
}

static int call_reaches(lua_State *lua)
{
	struct node *node = scripted_node_of(lua);
	struct graph *graph = graph_of(node);
	const struct graph_block *from = unordered_at(lua, node, 1), *to = unordered_at(lua, node, 2);
	script_spend(lua, WALK_STEPS, 0);
	if (to->round >= from->round) {
		lua_pushboolean(lua, to == from);
		return 1;
	}
	uint64_t lowest = graph_mark_ancestors(graph, from, to->round);
	const struct graph_level *level = graph_level(graph, to->round);
	bool is_marked = level->ids[to->author] == to->id && bits_test(level->marked, to->author);
	for (const struct graph_second *second = level->seconds; second != NULL; second = second->next) {
		is_marked |= second->marked && second->block == to;
	}
	graph_clear_marks(graph, lowest, from->round);
	graph_tell(
		node, (struct graph_event){GRAPH_PATH, graph_place_of(to), .answer = {graph_place_of(from), .yes = is_marked}});
	lua_pushboolean(lua, is_marked);
	return 1;
}

static int call_turn(lua_State *lua)
{
	const struct node *node = scripted_node_of(lua);
	lua_Integer turn = luaL_checkinteger(lua, 1), k = luaL_optinteger(lua, 2, 1);
	luaL_argcheck(lua, turn >= 0, 1, "a turn is a number from 0 on");
	luaL_argcheck(lua, k >= 1 && k <= graph_of(node)->n_leaders, 2, "a turn has the leaders 1 to `graph.slots`");
	/* Turn 0 precedes the first round, and is not drawn. */
	lua_pushinteger(lua, turn == 0 ? k - 1 : graph_turn(node, (uint64_t)turn, (uint32_t)k - 1));
	return 1;
}

static int call_round(lua_State *lua)
{
	lua_pushinteger(lua, (lua_Integer)graph_of(scripted_node_of(lua))->view);
	return 1;
}

/* --- Actions --- */

static int call_commit(lua_State *lua)
{
	struct node *node = scripted_node_of(lua);
	struct scripted_node *state = node->state;
	struct scripted_graph *scripted = state->graph;
	struct graph *graph = graph_of(node);
	if (scripted->only_asks) {
		luaL_error(lua, "`graph.commit` can be called from `graph.added`, `graph.header`, messages and timers only");
	}
	struct found found = found_at(lua, node, 1);
	if (found.is_ordered) {
		return 0;
	}
	uint64_t round = found.place.round, instance = graph->instance;
	script_spend(lua, WALK_STEPS, 0);
	/* A leader that nobody knew in advance is reported now. */
	if (scripted->hooks[HOOK_LEADER] == LUA_REFNIL && round > scripted->floor) {
		state->leader = found.place.author;
		if (state->leader == node->id) {
			node_leads(node, round, LEAD_TURN);
		}
	}
	graph_order(node, found.block);
	if (graph->instance > instance) {
		scripted_note_advance(node);
	}
	scripted->floor = round;
	graph->next_round = graph->n_leaders == 1 ? round + 1 : round; /* the round's other slots may be open */
	graph_forget(node);
	graph_forget_tallies(node, &scripted->tallies, round);
	memset(scripted->led_rounds, 0, sizeof(scripted->led_rounds)); /* leaders may depend on what is committed */
	return 0;
}

/* The round and the leader are optional, and serve only traces. */
static int call_skip(lua_State *lua)
{
	const struct node *node = scripted_node_of(lua);
	uint64_t round = (uint64_t)lua_tointeger(lua, 1), leader = (uint64_t)lua_tointeger(lua, 2);
	bool has_leader = lua_isinteger(lua, 2) && leader < node->n_validators;
	graph_skip(node, round >> BLOCK_ROUND_BITS == 0 ? round : 0, has_leader ? (uint32_t)leader : NODE_NONE);
	return 0;
}

static int call_wake(lua_State *lua)
{
	graph_of(scripted_node_of(lua))->is_woken = true;
	return 0;
}

/* `__index` of all numbers. */
static int read_member(lua_State *lua)
{
	const struct node *node = ((const struct scripted_context *)script_context(lua))->node;
	lua_Integer number = lua_isinteger(lua, 1) ? lua_tointeger(lua, 1) : 0;
	if (node == NULL || !is_block(node, number)) {
		return luaL_error(lua, "attempt to index a number that is not a block");
	}
	const char *name = luaL_checkstring(lua, 2);
	if (strcmp(name, "round") == 0) {
		lua_pushinteger(lua, (lua_Integer)round_in(number));
		return 1;
	}
	if (strcmp(name, "author") == 0) {
		lua_pushinteger(lua, author_in(number));
		return 1;
	}
	const struct graph_fields *fields = content_at(lua, node, 1)->fields;
	const char *value = fields == NULL || fields->digest == 0 ? NULL : value_entry(fields->content, name);
	if (value == NULL) {
		lua_pushnil(lua);
	} else {
		script_spend(lua, 0, fields->size_bytes);
		value_push(lua, value);
	}
	return 1;
}

static const luaL_Reg calls[] = {{"block", call_block}, {"blocks", call_blocks}, {"blocks_of", call_blocks_of},
	{"certificates", call_certificates}, {"commit", call_commit}, {"has", call_has}, {"parent", call_parent},
	{"parents", call_parents}, {"reaches", call_reaches}, {"round", call_round}, {"skip", call_skip},
	{"stake", call_stake}, {"turn", call_turn}, {"votes", call_votes}, {"wake", call_wake}, {NULL, NULL}};

bool scripted_is_graph_call(const char *name)
{
	const luaL_Reg *call = calls;
	while (call->name != NULL && strcmp(call->name, name) != 0) {
		call++;
	}
	return call->name != NULL;
}

static int open_graph(lua_State *lua)
{
	const struct scripted_context *context = script_context(lua);
	if (context->made != NULL && context->made->file == NULL) {
		context->made->has_graph = true;
	} else if (context->node != NULL && scripted_graph_of(context->node) == NULL) {
		luaL_error(lua, "the library `graph` must be required whatever the parameters are");
	}
	lua_pushinteger(lua, 0);
	lua_newtable(lua);
	lua_pushcfunction(lua, read_member);
	lua_setfield(lua, -2, "__index");
	lua_pushboolean(lua, false);
	lua_setfield(lua, -2, "__metatable");
	lua_setmetatable(lua, -2);
	lua_newtable(lua);
	luaL_setfuncs(lua, calls, 0);
	lua_pushvalue(lua, -1);
	lua_setfield(lua, LUA_REGISTRYINDEX, SCRIPTED_GRAPH);
	return 1;
}

void scripted_add_graph(lua_State *lua)
{
	lua_pushcfunction(lua, open_graph);
	lua_setfield(lua, -2, OPENER);
}

bool scripted_name_block(const struct node *node, int64_t number, char *out, size_t size)
{
	if (!scripted_protocol_of(node)->has_graph || !is_block(node, number)) {
		return false;
	}
	size_t n = (size_t)snprintf(
		out, size, "<round %llu, author %u", (unsigned long long)round_in(number), author_in(number));
	unsigned version = (unsigned)bits_at(number, 1, BLOCK_VERSION_BITS);
	assert(n < size);
	snprintf(out + n, size - n, version == 0 ? ">" : ", forgery %u>", version);
	return true;
}
