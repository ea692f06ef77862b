/* Plugins that a file of the user completes (from_file in struct plugin): each file is read once. */
#include "defaults/replaced_defaults.h"

#include "input_digests.h"
#include "protocols/script_fields.h"
#include "sim/script.h"

#include <string.h>
#include <strings.h>

struct made_plugin {
	struct made_plugin *next;
	const struct plugin *from, *plugin;
	const char *path;
	struct inputs libraries; /* the files that its script requires */
};

struct script_place {
	struct inputs *libraries;
	const char *path, *name; /* of the script: where it is, and as the scenario names it */
};

static const char *beside(struct arena *arena, const char *path, const char *name)
{
	const char *slash = strrchr(path, '/');
	size_t n = slash ? (size_t)(slash + 1 - path) : 0;
	char *joined = arena_alloc(arena, n + strlen(name) + 1);
	memcpy(joined, path, n);
	memcpy(joined + n, name, strlen(name) + 1);
	return joined;
}

static void add_library(void *context, const char *name)
{
	const struct script_place *place = context;
	struct arena *arena = place->libraries->arena;
	if (place->path) {
		inputs_add(place->libraries, beside(arena, place->path, name), beside(arena, place->name, name));
	}
}

/* The files that a script requires are inputs of each point that uses the script. */
static const struct plugin *use_plugin(struct reader *reader, const struct made_plugin *made)
{
	for (size_t i = 0; reader->inputs && i < made->libraries.n; i++) {
		inputs_add(reader->inputs, made->libraries.all[i].path, made->libraries.all[i].name);
	}
	return made->plugin;
}

/* Shipped scripts complete their plugins without this parameter. */
static const struct param *file_param(const struct plugin *plugin)
{
	return plugin->from_file ? param_find(plugin->params, "file") : NULL;
}

const struct plugin *plugin_of_file(
	struct reader *reader, const struct tree *value, const struct plugin *plugin, const struct key_path *path)
{
	const struct tree *file = file_param(plugin) ? tree_get(value, "file") : NULL;
	bool required = file_param(plugin) && (file_param(plugin)->flags & PARAM_REQUIRED);
	if (!plugin->from_file || (file ? file->kind != TREE_SCALAR : required)) {
		return plugin; /* read_params reports errors */
	}
	const char *name = file ? file_path(reader, file) : NULL;
	for (const struct made_plugin *made = reader->made_plugins; made; made = made->next) {
		if (made->from == plugin && !strcmp(made->path, name ? name : "")) {
			return use_plugin(reader, made);
		}
	}
	char why[PLUGIN_WHY] = "";
	struct plugin base = *plugin;
	base.params = defaults_table(reader, plugin);
	struct made_plugin *made = arena_new(reader->arena, struct made_plugin);
	struct inputs libraries = {.arena = reader->arena};
	struct script_place place = {&libraries, name, file ? file->text : NULL};
	script_report_libraries(&(struct script_reader){add_library, &place});
	*made = (struct made_plugin){reader->made_plugins, plugin, plugin->from_file(reader->arena, &base, name, why),
		arena_strdup(reader->arena, name ? name : "")};
	script_report_libraries(NULL);
	made->libraries = libraries;
	reader->made_plugins = made; /* also an invalid one, so that its error is reported once */
	if (!made->plugin) {
		diagnostics_error(reader->diagnostics, file ? file->place : value->place, "%s: %s", path_text(path).text, why);
		if (file) {
			note_folders(reader, file);
		}
	}
	return use_plugin(reader, made);
}

bool names_script(const char *text)
{
	const char *ending = strrchr(text, '.');
	return ending != NULL && strcasecmp(ending, ".lua") == 0;
}

const struct tree *as_script(struct reader *reader, const struct tree *value, const struct registry *registry)
{
	const struct tree *kind = value->kind == TREE_MAP ? tree_get(value, "kind") : value;
	const bool is_script = kind && kind->kind == TREE_SCALAR && names_script(kind->text);
	size_t i = 0;
	while (is_script && registry->plugins[i] && !file_param(registry->plugins[i])) {
		i++;
	}
	if (!is_script || !registry->plugins[i]) {
		return value;
	}
	struct arena *arena = reader->scratch;
	struct tree *name = tree_scalar(arena, "kind", kind->place);
	struct tree *lua = tree_scalar(arena, registry->plugins[i]->name, kind->place);
	const struct tree *map = value->kind == TREE_MAP
		? tree_map_put(arena, tree_map_remove(arena, value, "kind"), name, lua)
		: tree_map_of(arena, name, lua);
	return tree_map_put(
		arena, map, tree_scalar(arena, "file", kind->place), tree_scalar(arena, kind->text, kind->place));
}
