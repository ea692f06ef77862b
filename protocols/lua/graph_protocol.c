/* A script that requires the library `graph`, as a struct protocol.
 *
 * The graph's kinds of messages and its timers keep their numbers, and the script's own follow them. Each member of the
 * protocol passes an event to its owner. All memory is the scenario's. */
#include "graph_script.h"
#include "message_values.h"

#include "base/list_search.h"
#include "base/own_keys.h"
#include "base/param_kind.h"
#include "base/param_refuse.h"

#define GRAPH_TIMERS (GRAPH_TIMER_ASK + 1)
#define EXTRA_DELAYS_MAX 100
#define CERTIFIED_EXTRA_DELAYS 7 /* as in Bullshark */

/* --- Events --- */

/* The script's state may now allow a block. */
static void after_script(struct node *node)
{
	if (!((const struct scripted_node *)node->state)->failed) {
		graph_make_block(node);
		graph_watch(node);
	}
}

static void receive(struct node *node, const struct message *message)
{
	const struct scripted_node *state = node->state;
	const struct scripted_protocol *made = scripted_protocol_of(node);
	if (state->failed) {
		return;
	}
	if (message->kind >= MESSAGE_PROTOCOL + made->first_kind) {
		protocol_lua.receive(node, message);
		after_script(node);
		return;
	}
	if (message->kind == MESSAGE_REQUEST) {
		scripted_note_advance(node);
	}
	if (!made->is_certified) {
		graph_receive(node, message);
		return;
	}
	const struct graph_block *forged = state->graph->forged;
	if (forged != NULL && message->kind == NARWHAL_VOTE && message->digest == forged->id &&
		forged->id != graph_of(node)->id) {
		narwhal_adopt(node, forged);
	}
	narwhal_receive(node, message);
}

static void expect_uncertified(const struct node *node, const struct message *message)
{
	if (message->kind == GRAPH_BLOCK) {
		graph_expect(node, message);
	}
}

static void timer(struct node *node, unsigned which)
{
	if (which >= GRAPH_TIMERS) {
		protocol_lua.timer(node, which);
		after_script(node);
	} else if (!((const struct scripted_node *)node->state)->failed) {
		graph_timer(node, which);
	}
}

static void restart(struct node *node)
{
	protocol_lua.restart(node);
	if (!((const struct scripted_node *)node->state)->failed) {
		graph_restart(node);
	}
}

/* --- Lies: those of the built-in protocols for the graph's messages, and those of all scripts for the others --- */

static const struct protocol_forgery *forger_of(const struct node *node, const struct message *message)
{
	const struct scripted_protocol *made = scripted_protocol_of(node);
	if (message->kind >= MESSAGE_PROTOCOL + made->first_kind) {
		return made->own_forgery;
	}
	return made->is_certified ? &certified_forgery : &graph_forgery;
}

static enum message_role own_role(const struct message *message)
{
	return (enum message_role)(message->flags >> ROLE_SHIFT & 3);
}

static enum message_role role_uncertified(const struct message *message)
{
	return message->kind < GRAPH_N ? graph_forgery.role(message) : own_role(message);
}

static enum message_role role_certified(const struct message *message)
{
	return message->kind <= NARWHAL_VOTE ? certified_forgery.role(message) : own_role(message);
}

static bool propose(struct node *node, struct message *copy, forgery_choose choose, void *context)
{
	const struct protocol_forgery *forger = forger_of(node, copy);
	return forger->propose == NULL || forger->propose(node, copy, choose, context);
}

static void vote(struct node *node, struct message *copy, const struct batch *batch)
{
	const struct protocol_forgery *forger = forger_of(node, copy);
	if (forger->vote != NULL) {
		forger->vote(node, copy, batch);
	}
}

static void claim(struct node *node, struct message *copy)
{
	const struct protocol_forgery *forger = forger_of(node, copy);
	if (forger->claim != NULL) {
		forger->claim(node, copy);
	}
}

static void inflate(struct node *node, struct message *copy, uint64_t by)
{
	const struct protocol_forgery *forger = forger_of(node, copy);
	if (forger->inflate != NULL) {
		forger->inflate(node, copy, by);
	}
}

static void miscode(struct node *node, struct message *copy)
{
	const struct protocol_forgery *forger = forger_of(node, copy);
	if (copy->kind >= MESSAGE_PROTOCOL && forger->miscode != NULL) {
		forger->miscode(node, copy);
	}
}

/* A header without the leader's block tests the script's `graph.valid`. The liar collects the votes for it. */
static bool bend_header(struct node *node, struct message *copy, enum certificate_bend how)
{
	if (how != BEND_OMIT || copy->kind != NARWHAL_HEADER || !graph_leave_out(node, copy, false)) {
		return false;
	}
	scripted_graph_of(node)->forged = copy->body;
	return true;
}

/* --- Traces: protocol_tell_block describes the graph's blocks --- */

static bool tell_uncertified(const struct message *message, char *out, size_t size)
{
	return message->kind >= GRAPH_N && scripted_tell(message, out, size);
}

static bool tell_certified(const struct message *message, char *out, size_t size)
{
	return message->kind > NARWHAL_VOTE && scripted_tell(message, out, size);
}

/* --- Settings --- */

static bool one_replies(const void *settings)
{
	return ((const struct graph_settings *)settings)->replies == REPLIES_PROPOSER;
}

static uint32_t reply_quorum(const void *settings, uint32_t n_faulty)
{
	return one_replies(settings) ? 1 : protocol_lua.reply_quorum(settings, n_faulty);
}

static bool enough_replies(const void *settings, uint32_t n_validators, const uint64_t *validators)
{
	return one_replies(settings) || scripted_enough_replies(settings, n_validators, validators);
}

static struct protocol_traits traits(const void *settings)
{
	struct protocol_traits stated = scripted_traits(settings);
	stated.batch = ((const struct graph_settings *)settings)->batch;
	stated.needs_detour = true;
	stated.has_full_blocks = graph_has_full_blocks;
	return stated;
}

static sim_time planned_wait_ns(const void *settings)
{
	const struct scripted_settings *own = settings;
	return own->extra_delays * own->narwhal.graph.delay_ns;
}

/* Validators may disagree about the leader of a round until they have committed the same blocks. */
static bool shares_views(const void *settings)
{
	return true;
}

/* The library's table is on top of the stack. */
static int64_t whole_number(lua_State *lua, const char *name, int64_t fallback, int64_t least, int64_t most)
{
	int is_whole = 1;
	int64_t value = lua_getfield(lua, -1, name) == LUA_TNIL ? fallback : lua_tointegerx(lua, -1, &is_whole);
	if (!is_whole || value < least || value > most) {
		luaL_error(lua, "`graph.%s` must be a whole number from %I to %I, got %s", name, (lua_Integer)least,
			(lua_Integer)most, script_text(lua, lua_gettop(lua), NULL));
	}
	lua_pop(lua, 1);
	return value;
}

/* The argument is the address of the settings. */
static int read_options(lua_State *lua)
{
	struct scripted_settings *own = lua_touserdata(lua, 1);
	bool is_certified = own->self->is_certified;
	bool has_graph = lua_getfield(lua, LUA_REGISTRYINDEX, SCRIPTED_GRAPH) == LUA_TTABLE;
	if (!has_graph || (lua_getfield(lua, 2, "certified") != LUA_TNIL && lua_toboolean(lua, -1)) != is_certified) {
		luaL_error(lua, "`require \"graph\"` and `graph.certified` must not depend on parameters");
	}
	lua_settop(lua, 2);
	/* A validator that is a quorum by itself would make rounds without end, and no time would pass. */
	const struct weights weights = weights_from(&own->power, own->n_validators);
	uint64_t heaviest = 0;
	for (uint32_t i = 0; i < own->n_validators && own->n_validators > 1; i++) {
		heaviest = weight_of(&weights, i) > heaviest ? weight_of(&weights, i) : heaviest;
	}
	own->quorum = whole_number(lua, "quorum", 0, (lua_Integer)heaviest + 1, own->stakes.n - own->stakes.f);
	own->narwhal.graph.leaders = whole_number(lua, "slots", 1, 1, own->n_validators);
	own->extra_delays = whole_number(
		lua, "extra_delays", is_certified ? CERTIFIED_EXTRA_DELAYS : 0, 0, EXTRA_DELAYS_MAX);
	return 0;
}

/* The options may depend on parameters, so that the file runs once more with them. */
static bool run_for_options(struct scripted_settings *own, char why[SCRIPT_WHY])
{
	struct scripted_context context = {.settings = own, .n_validators = own->n_validators, .n_faulty = own->n_faulty};
	const struct script_host host = {.prepare = scripted_add_calls, .context = &context};
	struct script *script = script_open(&host, own->self->file, own, why);
	bool good = script != NULL && script_begin(script, why);
	if (good) {
		lua_pushcfunction(script_lua(script), read_options);
		lua_pushlightuserdata(script_lua(script), own);
		good = script_call(script, 1, 0, why);
	}
	script_close(script);
	return good;
}

static bool finish(void *settings, const struct shape *shape, const char **param, char error[256])
{
	struct scripted_settings *own = settings;
	char why[SCRIPT_WHY] = "a script's graph can have at most 65,536 validators";
	if (!scripted_finish(settings, shape, param, error)) {
		return false;
	}
	if (shape->n_validators > UINT32_C(1) << BLOCK_AUTHOR_BITS || !run_for_options(own, why)) {
		return param_refuse("kind", param, error, "does not fit these settings: %.220s", why);
	}
	own->narwhal.graph.power = own->power;
	own->narwhal.signatures = own->signatures;
	return graph_finish(settings, shape, param, error);
}

/* --- Reading the script --- */

static bool is_hook(const char *name)
{
	return texts_have(graph_hook_names, HOOKS, name);
}

static bool is_option(const char *name)
{
	return strcmp(name, "certified") == 0 || strcmp(name, "quorum") == 0 || strcmp(name, "slots") == 0 ||
		strcmp(name, "extra_delays") == 0;
}

static bool has_entry(lua_State *lua, int table, const char *name)
{
	lua_getfield(lua, table, name);
	bool has = lua_toboolean(lua, -1);
	lua_pop(lua, 1);
	return has;
}

static void check_script(lua_State *lua, const struct scripted_protocol *made, int library)
{
	static const char *const replaced[] = {"commit", "propose", "enter", "stored"};
	for (lua_pushnil(lua); lua_next(lua, library) != 0; lua_pop(lua, 1)) {
		const char *name = lua_type(lua, -2) == LUA_TSTRING ? lua_tostring(lua, -2) : "?";
		if (!is_hook(name) && !is_option(name) && !scripted_is_graph_call(name)) {
			luaL_error(lua,
				"`graph.%s` is unknown: a script can set certified, quorum, slots and extra_delays, and the functions leader, "
				"ready, may_advance, fields, valid, header and added",
				name);
		}
		if (is_hook(name) && !lua_isfunction(lua, -1)) {
			luaL_error(lua, "`graph.%s` must be a function", name);
		}
	}
	if (has_entry(lua, library, "header") && !made->is_certified) {
		luaL_error(lua, "`graph.header` needs `graph.certified = true`, since other blocks have no headers");
	}
	if (!has_entry(lua, library, "added") && !has_entry(lua, library, "header") && made->n_kinds == 0) {
		luaL_error(lua, "a protocol on the DAG needs the function `graph.added(block)`, which calls `graph.commit`");
	}
	for (size_t i = 0; i < sizeof(replaced) / sizeof(replaced[0]); i++) {
		if (scripted_uses(script_file_of(lua), replaced[i]) || made->stores) {
			luaL_error(lua,
				"a script on the DAG can't call `%s`: the DAG proposes, enters rounds and survives crashes by itself, "
				"and `graph.commit` commits",
				made->stores ? "stored" : replaced[i]);
		}
	}
	if (has_entry(lua, 1, "request") || has_entry(lua, 1, "clients")) {
		luaL_error(lua, "a script on the DAG has neither `request` nor `clients`: the DAG takes the clients' requests");
	}
}

/* A new array with `n_first` elements of `first`, or zeros for NULL, then `n_rest` of `rest`, and a last one of zeros. */
static void *joined(
	struct arena *arena, size_t size, const void *first, unsigned n_first, const void *rest, unsigned n_rest)
{
	char *all = arena_alloc(arena, (n_first + n_rest + 1) * size);
	if (first != NULL) {
		memcpy(all, first, n_first * size);
	}
	if (n_rest > 0) {
		memcpy(all + n_first * size, rest, n_rest * size);
	}
	return all;
}

static void add_messages(lua_State *lua, struct scripted_protocol *made)
{
	struct protocol *protocol = &made->protocol;
	const char *const *names = made->is_certified ? narwhal_message_names : mysticeti_message_names;
	const struct message_format *formats = made->is_certified ? narwhal_messages : mysticeti_messages;
	unsigned n = 0, n_own = made->n_kinds;
	for (; names[n] != NULL; n++) {
		for (unsigned i = 0; i < n_own; i++) {
			if (strcmp(made->kinds[i].name, names[n]) == 0) {
				luaL_error(
					lua, "the DAG has a message `%s` of its own: give `message.%s` another name", names[n], names[n]);
			}
		}
	}
	protocol->message_names = joined(made->arena, sizeof(*names), names, n, protocol->message_names, n_own);
	protocol->messages = joined(made->arena, sizeof(*formats), formats, n, protocol->messages, n_own);
	made->kinds = joined(made->arena, sizeof(*made->kinds), NULL, n, made->kinds, n_own);
	for (unsigned i = 0; i < n; i++) {
		made->kinds[i].name = names[i];
	}
	made->first_kind = n;
	made->n_kinds += n;
	struct protocol_forgery *forgery = arena_new(made->arena, struct protocol_forgery);
	*forgery = (struct protocol_forgery){.role = made->is_certified ? role_certified : role_uncertified,
		.propose = propose,
		.vote = vote,
		.claim = claim,
		.inflate = protocol->forgery->inflate != NULL ? inflate : NULL,
		.miscode = protocol->forgery->miscode != NULL ? miscode : NULL,
		.bend = made->is_certified ? bend_header : graph_forgery.bend};
	made->own_forgery = protocol->forgery;
	protocol->forgery = forgery;
}

static void add_timers(struct scripted_protocol *made)
{
	const char *names[GRAPH_TIMERS];
	for (unsigned i = 0; i < GRAPH_TIMERS; i++) {
		names[i] = graph_words.timers[i].name;
	}
	unsigned n_own = made->n_timers;
	made->timer_names = joined(made->arena, sizeof(*names), names, GRAPH_TIMERS, made->timer_names, n_own);
	made->timer_has_arguments = joined(made->arena, sizeof(bool), NULL, GRAPH_TIMERS, made->timer_has_arguments, n_own);
	made->first_timer = GRAPH_TIMERS;
	made->n_timers += GRAPH_TIMERS;
	struct protocol_words *words = arena_new(made->arena, struct protocol_words);
	*words = graph_words;
	words->tell = made->is_certified ? tell_certified : tell_uncertified;
	made->protocol.words = words;
}

void scripted_describe_graph(lua_State *lua, struct scripted_protocol *made)
{
	static const struct kpi no_kpis[1];
	struct protocol *protocol = &made->protocol;
	lua_getfield(lua, LUA_REGISTRYINDEX, SCRIPTED_GRAPH);
	int library = lua_gettop(lua);
	made->is_certified = has_entry(lua, library, "certified");
	made->has_block_fields = has_entry(lua, library, "fields");
	made->holds_blocks_back = has_entry(lua, library, "may_advance");
	check_script(lua, made, library);
	add_messages(lua, made);
	add_timers(made);
	/* The first table is always the script's own. */
	const struct kpi_table own = protocol->kpis != NULL ? *protocol->kpis : (struct kpi_table){.kpis = no_kpis};
	protocol->kpis = joined(made->arena, sizeof(own), &own, 1, graph_kpis, 1);
	if (has_entry(lua, library, "leader") || has_entry(lua, library, "ready")) {
		protocol->patience = graph_patience;
	}
	protocol->client = CLIENT_OWN_FIRST;
	protocol->start = scripted_graph_start;
	protocol->receive = receive;
	protocol->expect = made->is_certified ? narwhal_expect : expect_uncertified;
	protocol->timer = timer;
	protocol->restart = restart;
	protocol->view = graph_view;
	protocol->settled = graph_settled;
	protocol->forgets_batches = true;
	protocol->shares_views = shares_views;
	protocol->reply_quorum = reply_quorum;
	protocol->traits = traits;
	protocol->planned_wait_ns = planned_wait_ns;
}

/* The keys that DAGs had when their scripts came (base/own_keys.h). */
#define RESERVED "planted|power|batch|leader_timeout|ask_after|signatures|replies|leader|leader_wait"

bool scripted_complete_graph(struct scripted_protocol *made, char why[PLUGIN_WHY])
{
	static const struct param offered[] = {
		GRAPH_PARAMS(struct graph_settings, GRAPH_LEADER_TIMEOUT_PARAM(struct graph_settings), ),
		SIGNATURES_PARAM(struct scripted_settings) GRAPH_REPLIES_PARAM,
		GRAPH_LEADER_PARAMS("", ""),
	};
	const size_t n_offered = sizeof(offered) / sizeof(offered[0]);
	struct plugin *plugin = &made->protocol.plugin;
	size_t n = 0;
	while (plugin->params[n].name != NULL) {
		n++;
	}
	struct param *params = arena_array(made->arena, struct param, n + n_offered + 1);
	memcpy(params, plugin->params, n * sizeof(*params));
	for (const struct param *param = offered; param < offered + n_offered; param++) {
		if (param_find(made->file->params, param->name) != NULL && !param_yields(param, RESERVED)) {
			snprintf(why, PLUGIN_WHY, "%s: the DAG has a parameter `%s` of its own: give the script's another name",
				made->file->name, param->name);
			return false;
		}
		bool is_idle = strncmp(param->name, "leader_", strlen("leader_")) == 0
			? made->protocol.patience != graph_patience
			: strcmp(param->name, "signatures") == 0 && !made->is_certified;
		const struct param added = param_renamed(made->arena, param, made->file->params);
		if (!is_idle && param_find(plugin->params, added.name) == NULL) {
			params[n++] = added;
		}
	}
	plugin->params = params;
	plugin->finish = finish;
	made->enters = true;
	made->protocol.enough_replies = enough_replies;
	return true;
}
