#include "modules.h"

#include "base/abort_guard.h"
#include "base/file_digest.h"
#include "base/library.h"
#include "base/notice.h"
#include "base/own_keys.h"
#include "base/param_kind.h"
#include "base/system.h"
#include "module_notes.h"
#include "sim/registry.h"
#include "synod/module.h"
#include "version.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static const char *paths[MODULES_MAX];
static const struct synod_module *loaded[MODULES_MAX];
static size_t n_paths;
static char text[MODULES_MAX * (PLUGIN_NAME_MAX + 36)];
static char build[sizeof(text) + 200];

const char *modules_text(void)
{
	return n_paths == 0 ? NULL : text;
}

size_t modules_paths(const char *out[MODULES_MAX])
{
	memcpy(out, paths, sizeof(paths));
	return n_paths;
}

void modules_print_references(void)
{
	for (size_t i = 0; i < n_paths; i++) {
		if (loaded[i]->references != NULL) {
			printf("\n%s\n", loaded[i]->references);
		}
	}
}

bool modules_copy(const char *what)
{
	for (size_t i = 0; i < n_paths; i++) {
		if (loaded[i]->copy_of != NULL && strcmp(loaded[i]->copy_of, what) == 0) {
			return true;
		}
	}
	return false;
}

const char *modules_build(void)
{
	snprintf(build, sizeof(build), SYNOD_VERSION " (" SYNOD_SOURCE ")%s%s", n_paths == 0 ? "" : " with ", text);
	return build;
}

/* Were the module and the program built from the same headers? Compares versions and sizes. */
static bool fits(const char *path, const struct synod_module *module, char why[MODULE_WHY])
{
	static const struct synod_size sizes[] = SYNOD_SIZES;
	if (module->abi != SYNOD_ABI) {
		snprintf(why, MODULE_WHY,
			"%s was built for ABI %u of modules, but this synod has ABI %u: rebuild the module with the "
			"headers of this synod",
			path, module->abi, SYNOD_ABI);
		return false;
	}
	for (size_t i = 0; i < sizeof(sizes) / sizeof(*sizes); i++) {
		if (i >= module->n_sizes || strcmp(module->sizes[i].type, sizes[i].type) != 0) {
			snprintf(why, MODULE_WHY,
				"%s does not state the size of its struct %s, which is %zu bytes here: rebuild the module with "
				"the headers of this synod",
				path, sizes[i].type, sizes[i].bytes);
			return false;
		}
		if (module->sizes[i].bytes != sizes[i].bytes) {
			snprintf(why, MODULE_WHY,
				"%s was built with a struct %s of %zu bytes, but this synod has one of %zu: rebuild the module "
				"with the headers of this synod",
				path, sizes[i].type, module->sizes[i].bytes, sizes[i].bytes);
			return false;
		}
	}
	return true;
}

static bool is_named(const char *path, const struct synod_module *module, char why[MODULE_WHY])
{
	if (!is_plugin_name(module->name)) {
		snprintf(why, MODULE_WHY,
			"%s: the .name of SYNOD_MODULE must consist of lower-case letters, digits and hyphens, %d at most", path,
			PLUGIN_NAME_MAX - 1);
	}
	return is_plugin_name(module->name);
}

static bool has_member_at(const struct param *table, size_t offset)
{
	bool has = false;
	for (; table != NULL && table->name != NULL && !has; table++) {
		has = table->offset == offset;
	}
	return has;
}

/* The rule with the keys for its costs, unless its own table has them. It begins a struct of `size` bytes, and a copy lives
 * as long as the program. */
static const struct plugin *with_costs(const struct plugin *plugin, size_t size, const struct param *costs)
{
	static struct arena arena;
	if (has_member_at(plugin->params, costs->offset)) {
		return plugin;
	}
	size_t n = 0, n_costs = 0;
	while (plugin->params != NULL && plugin->params[n].name != NULL) {
		n++;
	}
	while (costs[n_costs].name != NULL) {
		n_costs++;
	}
	struct param *params = arena_array(&arena, struct param, n + n_costs + 1);
	for (size_t i = 0; i < n + n_costs; i++) {
		params[i] = i < n ? plugin->params[i] : costs[i - n];
	}
	struct plugin *copy = memcpy(arena_alloc(&arena, size), plugin, size);
	copy->params = params;
	return copy;
}

/* The plugin with other names for the common parameters whose names its own table has too. It begins a struct of `size`
 * bytes, and a copy lives as long as the program. */
static const struct plugin *with_own_names(const struct plugin *plugin, size_t size)
{
	static struct arena arena;
	const struct param *table = plugin->params;
	size_t n = 0, n_renamed = 0;
	while (table != NULL && table[n].name != NULL) {
		n++;
	}
	struct param *own = arena_array(&arena, struct param, n + 1);
	for (size_t i = 0; i < n; i++) {
		const bool is_taken = param_find(table, table[i].name) != &table[i] || param_find(&table[i + 1], table[i].name);
		const bool yields = is_taken && (table[i].flags & PARAM_YIELDS) != 0;
		own[i] = yields ? param_renamed(&arena, &table[i], table) : table[i];
		n_renamed += yields;
	}
	if (n_renamed == 0) {
		return plugin;
	}
	struct plugin *copy = memcpy(arena_alloc(&arena, size), plugin, size);
	copy->params = own;
	return copy;
}

/* The protocol with `is_timeout` set for each timer that is named as a timeout. A copy lives as long as the program. */
static const struct protocol *with_timeouts(const struct protocol *protocol)
{
	static struct arena arena;
	unsigned n = 0;
	while (protocol_timer(protocol, n) != NULL) {
		n++;
	}
	struct timer_kind *timers = arena_array(&arena, struct timer_kind, n + 1);
	bool differs = false;
	for (unsigned i = 0; i < n; i++) {
		timers[i] = protocol->words->timers[i];
		if (!timers[i].is_timeout && timer_is_named_timeout(timers[i].name)) {
			timers[i].is_timeout = differs = true;
		}
	}
	if (!differs) {
		return protocol;
	}
	struct protocol_words *words = arena_new(&arena, struct protocol_words);
	*words = *protocol->words;
	words->timers = timers;
	struct protocol *copy = arena_new(&arena, struct protocol);
	*copy = *protocol;
	copy->words = words;
	return copy;
}

/* The plugins that modules have added. */
static struct {
	char what[2 * PLUGIN_NAME_MAX]; /* its sort and its name: "aggregator midpoint" */
	size_t module_i;
} added[MODULES_MAX * 6 * SYNOD_MODULE_MAX];
static size_t n_added;

const struct synod_module *module_with(const char *what)
{
	for (size_t i = 0; i < n_added; i++) {
		if (strcmp(added[i].what, what) == 0) {
			return loaded[added[i].module_i];
		}
	}
	return NULL;
}

/* Removes the plugin of this name. False: there is none. */
static bool remove_named(const struct registry *registry, const char *name)
{
	bool found = false;
	for (const struct plugin **at = registry->open; *at != NULL; at++) {
		found = found || strcmp((*at)->name, name) == 0;
		if (found) {
			at[0] = at[1];
		}
	}
	return found;
}

/* A module may be older than a built-in plugin of the same name, so the module's plugin takes its place. */
static bool add(
	const struct registry *registry, const struct plugin *plugin, size_t size, const char *path, char why[MODULE_WHY])
{
	if (is_plugin_name(plugin->name)) {
		assert(n_added < sizeof(added) / sizeof(*added));
		snprintf(added[n_added].what, sizeof(added->what), "%s %s", registry->sort, plugin->name);
		added[n_added].module_i = n_paths;
		if (module_with(added[n_added].what) == NULL && remove_named(registry, plugin->name)) {
			notice_note("the %s `%s` of %s takes the place of the built-in one", registry->sort, plugin->name, path);
		}
		n_added++;
	}
	return registry_add(registry, with_own_names(plugin, size), path, why);
}

static bool add_all(const char *path, const struct synod_module *module, char why[MODULE_WHY])
{
	bool good = true;
	size_t n = 0;
	for (size_t i = 0; i < SYNOD_MODULE_MAX && good && module->protocols[i] != NULL; i++, n++) {
		good = add(
			&protocol_registry, &with_timeouts(module->protocols[i])->plugin, sizeof(struct protocol), path, why);
	}
	for (size_t i = 0; i < SYNOD_MODULE_MAX && good && module->attacks[i] != NULL; i++, n++) {
		good = add(&attack_registry, &module->attacks[i]->plugin, sizeof(struct attack), path, why);
	}
	for (size_t i = 0; i < SYNOD_MODULE_MAX && good && module->aggregators[i] != NULL; i++, n++) {
		static const struct param costs[] = {AGGREGATOR_COST_PARAM, PARAM_END};
		const size_t size = sizeof(struct aggregator);
		good = add(&aggregator_registry, with_costs(&module->aggregators[i]->plugin, size, costs), size, path, why);
	}
	for (size_t i = 0; i < SYNOD_MODULE_MAX && good && module->workloads[i] != NULL; i++, n++) {
		good = add(&workload_registry, &module->workloads[i]->plugin, sizeof(struct app), path, why);
	}
	for (size_t i = 0; i < SYNOD_MODULE_MAX && good && module->scorers[i] != NULL; i++, n++) {
		static const struct param costs[] = {SCORER_COST_PARAMS, PARAM_END};
		const size_t size = sizeof(struct scorer);
		good = add(&scorer_registry, with_costs(&module->scorers[i]->plugin, size, costs), size, path, why);
	}
	for (size_t i = 0; i < SYNOD_MODULE_MAX && good && module->memberships[i] != NULL; i++, n++) {
		good = add(&membership_registry, &module->memberships[i]->plugin, sizeof(struct membership_rule), path, why);
	}
	if (good && n == 0) {
		snprintf(why, MODULE_WHY,
			"%s adds nothing: its SYNOD_MODULE lists no protocol, attack, aggregator, scorer, membership rule or workload",
			path);
	}
	return good && n > 0;
}

/* Loads the module by its full path, since dlopen searches other folders for bare names. */
static const struct synod_module *open_module(const char *path, const char *whole, char why[MODULE_WHY])
{
	const struct synod_module *module = NULL;
	const char *cause;
	if (library_load(whole, false, (struct library_symbol[]){{"synod_module", &module}, {0}}, &cause) ==
		LIBRARY_ABSENT) {
		snprintf(why, MODULE_WHY, "--module %s: %s", path, cause);
	} else if (module == NULL) {
		snprintf(why, MODULE_WHY, "--module %s: this is not a module for synod: it has no symbol SYNOD_MODULE", path);
	}
	return module;
}

bool module_load(const char *path, char why[MODULE_WHY])
{
	char digest[33];
	char *whole = realpath(path, NULL);
	bool readable = whole != NULL && file_digest(whole, digest);
	if (!readable || system_library_is_cut(whole)) {
		snprintf(why, MODULE_WHY, "--module %s: %s", path,
			readable ? "the file is truncated: build it again" : strerror(errno));
		free(whole);
		return false;
	}
	if (n_paths == MODULES_MAX) {
		snprintf(why, MODULE_WHY, "--module is given more than %d times", MODULES_MAX);
		free(whole);
		return false;
	}
	const struct synod_module *module = open_module(path, whole, why);
	loaded[n_paths] = module;
	if (module == NULL || !fits(path, module, why) || !is_named(path, module, why) || !add_all(path, module, why)) {
		free(whole);
		return false;
	}
	size_t length = strlen(text);
	snprintf(text + length, sizeof(text) - length, "%s%s %s", n_paths == 0 ? "" : ", ", module->name, digest);
	paths[n_paths++] = whole;
	module_notes_watch(module, path);
	abort_guards_enable();
	return true;
}
