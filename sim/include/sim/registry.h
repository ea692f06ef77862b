/* Registries of plugins, which are initially empty. The program or a test adds its plugins at the start.
 * Modules from the command line then add theirs, with the same function and the same checks. Registries do
 * not change after that. */
#ifndef SIM_REGISTRY_H
#define SIM_REGISTRY_H

#include "sim/param.h"

#define PLUGIN_NAME_MAX 40 /* bytes of a plugin's or module's name, including the terminating NUL */
#define REGISTRY_WHY 600

/* Defines an empty registry: REGISTRY(attack_registry, .sort = "attack", .plural = "attacks"). */
#define REGISTRY(name_, ...) \
	static const struct plugin *name_##_plugins[PLUGINS_MAX]; \
	const struct registry name_ = {.plugins = name_##_plugins, .open = name_##_plugins, __VA_ARGS__}

/* For the function `lacks` of a registry: the name of the first member that is not there; NULL: all are. */
struct needed {
	const char *name; /* NULL: the end of the list */
	bool there;
};
const char *registry_first_missing(const struct needed *members);

/* Does the name consist of lower-case letters, digits and hyphens, with fewer than PLUGIN_NAME_MAX characters? */
bool is_plugin_name(const char *name);

/* The plugin with exactly this name, or NULL. O(plugins). */
const struct plugin *registry_find(const struct registry *registry, const char *name);

/* Adds a plugin at the end of the registry. False if the plugin is invalid: `why` is a sentence for the user
 * that names `from`, the file that contains it. O(plugins). */
bool registry_add(
	const struct registry *registry, const struct plugin *plugin, const char *from, char why[REGISTRY_WHY]);

/* Adds a list of built-in plugins, which ends with NULL. An invalid plugin ends the program. */
void registry_fill(const struct registry *registry, const struct plugin *const *plugins);

#endif
