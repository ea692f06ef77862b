#include "parts.h"

#include "base/param_kind.h"
#include "sim/script.h"

#include <assert.h>
#include <glob.h>
#include <string.h>
#ifdef __linux__
#include <sys/prctl.h>
#endif

static struct part parts[PARTS_MAX];
static size_t n_parts;
static struct arena arena;

/* Values by a parameter's name, for all plugins of a kind. They make runs short, and let faults and attacks act within
 * them. A required parameter that is not listed gets a value by its type. */
static const struct {
	const char *kind, *param, *value; /* kind NULL: any */
} examples[] = {
	{NULL, "train", "140"},
	{NULL, "epochs", "2"},
	{NULL, "rounds", "3"},
	{NULL, "trees", "3"},
	{NULL, "points", "20"},
	{NULL, "learn", "3"},
	{NULL, "epoch", "100 ms"},
	{NULL, "interval", "200 ms"},
	{NULL, "slots", "4"},
	{"aggregators", "faulty", "1"},
	{"aggregators", "count", "3"},
	{"groupings", "count", "2"},
	{"groupings", "protocol", "raft"},
	{"attacks", "steps", "1"},
	{"attacks", "count", "2"},
	{"attacks", "feature", "ln_density"},
	{"faults", "until", "400 ms"},
	{"topologies", "degree", "4"},
	{"committees", "members", "[1, 2]"},
	{"committees", "attackers", "collude"},
	{"memberships", "every", "2"},
	{"memberships", "size", "4"},
	{"memberships", "members", "[4, 1, 2, 3, 0]"},
	{"placements", "latency", "5 ms"},
	{"faults", "factor", "3"},
	{"faults", "offset", "50 ms"},
	{"faults", "from_nodes", "[0]"},
	{"faults", "to_nodes", "[1, 2]"},
	{"faults", "cache", "20 ms"},
	{"precisions", "kpi", "latency_mean_s"},
	{"arrivals", "file", "times.csv"},
	{"latencies", "file", "delays.csv"},
	{"delays", "file", "delays.csv"},
	{"topologies", "file", "links.csv"},
	{"distributions", "file", "stakes.csv"},
	{"datasets", "file", "sources.csv"},
};

/* The same for single parts, whose parameters mean something else in other parts of their kind. */
static const struct {
	const char *part, *param, *value;
} own_examples[] = {
	{"attack early-block", "count", "5"},
	{"attack false-field", "field", "timeouts"},
	{"attack false-role", "message", "proposal"},
	{"attack pick-reports", "count", "6"},
	{"attack self-rate", "count", "6"},
	{"attack skip-check", "count", "6"},
	{"kind of data walk", "noise", "0.1"},
	{"fault against-coin", "nodes", "[1, 2]"},
	{"fault disk", "stall", "on"},
	{"fault slow-disk", "delay", "20 ms"},
	{"fault churn", "every", "3 ms"},
	{"machine listed", "each", "[server, board, laptop, server, board, laptop, server]"},
	{"machine tiers", "count", "2"},
	{"protocol exchange", "deadline", "200 ms"},
};

static const char *listed_example(const char *kind, const struct param *param)
{
	if (strcmp(kind, "topologies") == 0 && param->columns != NULL && strstr(param->columns, "source") == NULL) {
		return "matrix.csv";
	}
	if (strcmp(kind, "topologies") == 0 && param->columns != NULL && strstr(param->columns, "weight") != NULL) {
		return "weights.csv";
	}
	for (size_t i = 0; i < sizeof(examples) / sizeof(examples[0]); i++) {
		const bool is_of_kind = examples[i].kind == NULL || strcmp(examples[i].kind, kind) == 0;
		const bool is_file = strstr(examples[i].value, ".csv") != NULL;
		const bool wants_file = param->kind == PARAM_TABLE || param->kind == PARAM_PATH;
		if (is_of_kind && is_file == wants_file && strcmp(examples[i].param, param->name) == 0) {
			return examples[i].value;
		}
	}
	return NULL;
}

const char *param_example(const char *kind, const struct param *param)
{
	static char first_choice[DRAFT_VALUE];
	if (listed_example(kind, param) != NULL) {
		return listed_example(kind, param);
	}
	switch (param->kind) {
	case PARAM_INT:
		return "2";
	case PARAM_REAL:
		return param->max == 1 ? "0.2" : "1.5";
	case PARAM_DURATION:
		return "20 ms";
	case PARAM_AMOUNT:
		return "0.001 ether";
	case PARAM_NODES:
		return "[0]";
	case PARAM_GROUPS:
		return "[[0, 1]]";
	case PARAM_STRING:
		return (param->flags & PARAM_COMMAND) != 0 ? "program" : NULL;
	case PARAM_PLUGIN:
		return param->registry == &latency_extra_registry ? "20 ms" : param->registry->plugins[0]->name;
	case PARAM_CHOICE:
		snprintf(first_choice, sizeof(first_choice), "%.*s", (int)strcspn(param->choices, "|"), param->choices);
		return first_choice;
	default:
		return NULL;
	}
}

static void add_part(const struct slot *slot, const struct plugin *plugin, const char *script)
{
	const struct registry *registry = slot->param->registry;
	char name[sizeof(parts->name)];
	snprintf(name, sizeof(name), "%s %s", registry->sort, script != NULL ? strrchr(script, '/') + 1 : plugin->name);
	struct part *part = parts;
	while (part < parts + n_parts &&
		(strcmp(part->kind, registry->plural) != 0 || strcmp(strrchr(part->name, ' '), strrchr(name, ' ')) != 0)) {
		part++;
	}
	if (part == parts + n_parts) {
		assert(n_parts < PARTS_MAX);
		parts[n_parts++] = (struct part){.kind = registry->plural, .plugin = plugin, .script = script};
		memcpy(part->name, name, sizeof(name));
	}
	assert(part->n_slots < PART_SLOTS);
	part->slots[part->n_slots++] = *slot;
}

/* Is the script that of a built-in plugin, as `allora.lua` is? */
static bool is_built_in(const struct registry *registry, const char *script)
{
	const char *name = strrchr(script, '/') + 1;
	const size_t n = strlen(name) - strlen(".lua");
	for (const struct plugin *const *plugin = registry->plugins; *plugin != NULL; plugin++) {
		if (strlen((*plugin)->name) == n && strncmp((*plugin)->name, name, n) == 0) {
			return true;
		}
	}
	return false;
}

static bool can_load(const struct plugin *plugin, const char *script)
{
	struct arena scratch = {0};
	char why[PLUGIN_WHY];
	const bool can = plugin->from_file(&scratch, plugin, script, why) != NULL;
	arena_finish(&scratch);
	return can;
}

static void add_slot(const struct slot *slot, const glob_t *scripts)
{
	const struct registry *registry = slot->param->registry;
	for (size_t i = 0; registry->plugins[i] != NULL; i++) {
		const struct plugin *plugin = registry->plugins[i];
		if (plugin->from_file == NULL) {
			add_part(slot, plugin, NULL);
			continue;
		}
		char why[PLUGIN_WHY];
		if (!script_is_possible(why)) {
			continue;
		}
		const struct param *file = param_find(plugin->params, "file");
		if (file == NULL || (file->flags & PARAM_REQUIRED) == 0) {
			const struct plugin *whole = plugin->from_file(&arena, plugin, NULL, why);
			assert(whole != NULL);
			add_part(slot, whole, NULL);
		}
		for (size_t k = 0; file != NULL && k < scripts->gl_pathc; k++) {
			if (!is_built_in(registry, scripts->gl_pathv[k]) && can_load(plugin, scripts->gl_pathv[k])) {
				const char *script = arena_strdup(&arena, scripts->gl_pathv[k]);
				add_part(slot, plugin->from_file(&arena, plugin, script, why), script);
			}
		}
	}
}

static void add_slots(const struct param *table, const struct part *owner, const glob_t *scripts)
{
	for (const struct param *param = table; param != NULL && param->name != NULL; param++) {
		if (param->registry != NULL) {
			add_slot(&(struct slot){param, owner}, scripts);
		}
	}
}

const struct part *parts_all(size_t *n)
{
	if (n_parts == 0) {
#ifdef __linux__
		prctl(PR_SET_THP_DISABLE, 1, 0, 0, 0); /* clearing huge pages would take half of the time of short cases */
#endif
		glob_t scripts;
		glob(DATA_FOLDER "../../../scenarios/lua/*.lua", 0, NULL, &scripts);
		glob(DATA_FOLDER "*.lua", GLOB_APPEND, NULL, &scripts);
		add_slots(scenario_params, NULL, &scripts);
		for (size_t i = 0; i < n_parts; i++) { /* which adds further parts */
			add_slots(parts[i].plugin->params, &parts[i], &scripts);
		}
		globfree(&scripts);
	}
	*n = n_parts;
	return parts;
}

bool part_needs_program(const struct part *part)
{
	for (const struct param *param = part->plugin->params; param != NULL && param->name != NULL; param++) {
		if ((param->flags & PARAM_COMMAND) != 0 && (param->flags & PARAM_REQUIRED) != 0) {
			return true;
		}
	}
	return false;
}

static bool is_at(struct draft *draft, const struct part *part, const char *path)
{
	const struct draft_entry *kind = draft_find(draft, path, "kind"), *file = draft_find(draft, path, "file");
	if (kind == NULL || strcmp(kind->value, part->plugin->name) != 0) {
		return false;
	}
	return part->script == NULL || (file != NULL && strcmp(file->value, part->script) == 0);
}

/* The path of the part in a slot of the owner at `above`. In a list, it is its own entry or the first free one. */
static void path_in_slot(
	struct draft *draft, const struct part *part, const struct slot *slot, const char *above, char path[DRAFT_PATH])
{
	char list[DRAFT_PATH];
	path_join(list, above, slot->param->name);
	path_join(path, "", list);
	for (char i = '0'; slot->param->kind == PARAM_PLUGINS && i <= '9'; i++) {
		path_join(path, list, (char[]){i, '\0'});
		if (draft_find(draft, path, "kind") == NULL || is_at(draft, part, path)) {
			return;
		}
	}
}

static void put_examples(struct draft *draft, const struct part *part, const char *path)
{
	for (const struct param *param = part->plugin->params; param != NULL && param->name != NULL; param++) {
		const char *value = listed_example(part->kind, param);
		if (part->script != NULL && strcmp(param->name, "file") == 0) {
			value = part->script;
		} else if ((param->flags & PARAM_REQUIRED) != 0) {
			value = param_example(part->kind, param);
		}
		for (size_t i = 0; i < sizeof(own_examples) / sizeof(own_examples[0]); i++) {
			if (strcmp(own_examples[i].part, part->name) == 0 && strcmp(own_examples[i].param, param->name) == 0) {
				value = own_examples[i].value;
			}
		}
		if (value != NULL && draft_find(draft, path, param->name) == NULL) {
			char key[DRAFT_PATH];
			path_join(key, path, param->name);
			draft_put(draft, key, "%s", value);
		}
	}
}

bool part_put_at(struct draft *draft, const struct part *part, size_t slot_i, char path[DRAFT_PATH])
{
	assert(slot_i < part->n_slots);
	const struct slot *slot = &part->slots[slot_i];
	char above[DRAFT_PATH] = "", key[DRAFT_PATH];
	if (slot->owner != NULL && !part_put_at(draft, slot->owner, 0, above)) {
		return false;
	}
	path_in_slot(draft, part, slot, above, path);
	if (!is_at(draft, part, path)) {
		const struct draft_entry *other = draft_find(draft, path, "kind");
		if (other != NULL && other->is_subject) {
			return false;
		}
		draft_remove(draft, path);
	}
	path_join(key, path, "kind");
	draft_put(draft, key, "%s", part->plugin->name)->is_subject = true;
	put_examples(draft, part, path);
	return true;
}

static bool is_in_draft(struct draft *draft, const struct part *part, char path[DRAFT_PATH])
{
	char above[DRAFT_PATH] = "";
	if (part->slots->owner != NULL && !is_in_draft(draft, part->slots->owner, above)) {
		return false;
	}
	path_in_slot(draft, part, part->slots, above, path);
	return is_at(draft, part, path);
}

bool part_put(struct draft *draft, const struct part *part, size_t slot_i, char path[DRAFT_PATH])
{
	for (size_t i = 0; i < part->n_slots; i++) {
		const struct part *owner = part->slots[i].owner;
		if ((owner == NULL || is_in_draft(draft, owner, path)) && part_put_at(draft, part, i, path)) {
			return true;
		}
	}
	for (size_t i = 0; i < part->n_slots; i++) {
		if (part_put_at(draft, part, (slot_i + i) % part->n_slots, path)) {
			return true;
		}
	}
	return false;
}
