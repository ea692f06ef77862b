#include "declared_keys.h"

#include "attacks/attack.h"
#include "base/memory.h"
#include "base/own_keys.h"
#include "normalise_spelling.h"
#include "sweep/sweep.h"
#include "defaults/replaced_defaults.h"
#include "workloads/membership_rule.h"
#include "workloads/rewards.h"
#include "workloads/rule_program.h"
#include "workloads/rules.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

struct entry {
	char type[16], name[64];
};

/* Reads `real(rise)`. */
static bool read_entry(const struct tree *tree, struct entry *entry)
{
	int end = 0;
	return tree->kind == TREE_SCALAR &&
		sscanf(tree->text, "%15[a-z](%63[^). ])%n", entry->type, entry->name, &end) == 2 && end > 0 &&
		tree->text[end] == '\0';
}

struct role {
	const char *key;
	size_t size; /* of the struct that begins with a rule's plugin */
};

static struct role role_of(const struct registry *registry)
{
	if (registry == &scorer_registry) {
		return (struct role){"scorer", sizeof(struct scorer)};
	}
	if (registry == &aggregator_registry) {
		return (struct role){"aggregator", sizeof(struct aggregator)};
	}
	if (registry == &attack_registry) {
		return (struct role){"attacks", sizeof(struct attack)};
	}
	if (registry == &membership_registry) {
		return (struct role){"membership", sizeof(struct membership_rule)};
	}
	return (struct role){"rewards", sizeof(struct reward_strategy)};
}

/* The value of the key follows the plugin's other settings. */
static bool add_key(
	struct reader *reader, struct plugin *plugin, struct param *table, const struct tree *tree, const char *reserved)
{
	struct entry entry;
	if (!read_entry(tree, &entry) || !own_key_has_type(entry.type)) {
		diagnostics_error(reader->diagnostics, tree->place,
			"write each entry of `parameters` as real(NAME), integer(NAME), boolean(NAME) or text(NAME)");
		return false;
	}
	const struct param *namesake = param_find(table, entry.name);
	const bool is_repeated = namesake != NULL && (namesake->flags & PARAM_REQUIRED) != 0;
	if (is_repeated || strcmp(entry.name, "kind") == 0 ||
		!own_key_add(reader->arena, table, entry.name, entry.type, plugin->settings_size, reserved)) {
		diagnostics_error(reader->diagnostics, tree->place,
			"the rule already has a key `%s`: give the parameter another name", entry.name);
		return false;
	}
	plugin->settings_size += sizeof(union own_value);
	return true;
}

struct declaring_plugin {
	struct declaring_plugin *next;
	const struct plugin *from, *plugin;
	const char *list; /* interned */
};

const struct plugin *plugin_with_parameters(
	struct reader *reader, const struct tree *map, const struct registry *registry, const struct plugin *plugin)
{
	const struct tree *list = tree_get(map, "parameters");
	if (plugin == NULL || list == NULL || !rule_program_is_plugin(plugin) || section_is_empty(list)) {
		return plugin;
	}
	list = list->kind == TREE_LIST ? list : tree_list_of(reader->scratch, list);
	struct text text = {0};
	tree_emit_flow(list, &text);
	const char *interned = intern_text(&reader->interned, text.bytes);
	text_free(&text);
	for (const struct declaring_plugin *made = reader->declaring_plugins; made != NULL; made = made->next) {
		if (made->from == plugin && made->list == interned) {
			return made->plugin;
		}
	}
	assert(plugin->settings_size % _Alignof(union own_value) == 0);
	const struct role role = role_of(registry);
	struct plugin *copy = memcpy(arena_alloc(reader->arena, role.size), plugin, role.size);
	size_t n = 0;
	while (plugin->params[n].name != NULL) {
		n++;
	}
	struct param *table = arena_array(reader->arena, struct param, n + list->n + 1);
	copy->params = memcpy(table, defaults_table(reader, plugin), n * sizeof(*table));
	for (size_t i = 0; i < list->n; i++) {
		if (!add_key(reader, copy, table, list->values[i], own_keys_reserved(role.key))) {
			return NULL;
		}
	}
	struct declaring_plugin *made = arena_new(reader->arena, struct declaring_plugin);
	*made = (struct declaring_plugin){reader->declaring_plugins, plugin, copy, interned};
	reader->declaring_plugins = made;
	return copy;
}

void plugin_pass_parameters(struct reader *reader, const struct plugin *base, const struct plugin_value *rule)
{
	char *text;
	size_t n;
	struct json json = {must(open_memstream(&text, &n)), .begun = true};
	own_keys_write(&json, rule->plugin->params, rule->settings, base->settings_size);
	fclose(json.out);
	const ptrdiff_t at = (const char *)rule_program_of(rule) - (const char *)rule->settings;
	struct rule_program_settings *settings = (void *)((char *)rule->settings + at);
	settings->program.parameters = intern_text(&reader->interned, text);
	free(text);
}

/* --- For the speller --- */

#define DECLARATIONS_MAX 1000 /* a longer sweep of rules repeats its declarations */

struct declaration {
	struct declaration *next;
	size_t number;
	const char *path;        /* begins with a key of the top level */
	const struct tree *tree; /* an entry of `parameters`, or the name of a script */
};

static void add_declaration(struct declarations *all, const char *path, const struct tree *tree)
{
	const size_t number = all->first == NULL ? 0 : all->first->number + 1;
	if (number < DECLARATIONS_MAX) {
		struct declaration *added = arena_new(all->arena, struct declaration);
		*added = (struct declaration){all->first, number, path, tree};
		all->first = added;
	}
}

void declarations_collect(struct declarations *all, const char *path, const struct tree *value)
{
	struct entry entry;
	if (value->kind == TREE_SCALAR && path != NULL && (read_entry(value, &entry) || names_script(value->text))) {
		add_declaration(all, path, value);
	}
	const bool has_paths = value->kind == TREE_MAP && (path == NULL || is_one_of(path, "sweep|zip"));
	for (size_t i = 0; i < value->n && (value->kind == TREE_MAP || value->kind == TREE_LIST); i++) {
		declarations_collect(all, has_paths ? value->keys[i]->text : path, value->values[i]);
	}
}

/* The errors of a script are reported when its plugin is read. */
static bool script_declares(
	const struct declarations *all, const struct param *key, const struct tree *script, const char *name)
{
	struct reader reader = {.diagnostics = diagnostics_create(),
		.arena = all->arena,
		.scratch = all->arena,
		.interned = {.arena = all->arena},
		.directory = all->directory};
	const struct tree *map = as_script(&reader, script, key->registry);
	const struct plugin *plugin = map == script ? NULL : plugin_called(key->registry, tree_get(map, "kind")->text);
	plugin = plugin == NULL ? NULL : plugin_of_file(&reader, map, plugin, &(struct key_path){NULL, key->name, 0});
	diagnostics_destroy(reader.diagnostics);
	reader_finish(&reader);
	return plugin != NULL && param_find(plugin->params, name) != NULL;
}

bool declarations_have(
	const struct declarations *all, const struct param *key, const char *name, size_t n, bool with_scripts)
{
	assert(key != NULL);
	assert(key->registry != NULL);
	for (const struct declaration *one = all->first; one != NULL; one = one->next) {
		struct entry entry;
		if (!same_word(one->path, strcspn(one->path, "."), key->name, strcspn(key->name, "."))) {
			continue;
		}
		if (read_entry(one->tree, &entry) && strlen(entry.name) == n && strncmp(entry.name, name, n) == 0) {
			return true;
		}
		if (with_scripts && script_declares(all, key, one->tree, text_part(all->arena, name, n))) {
			return true;
		}
	}
	return false;
}
