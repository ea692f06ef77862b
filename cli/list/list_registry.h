/* Prints registries for `synod list`, from the plugins' own tables. */
#ifndef CLI_LIST_REGISTRY_H
#define CLI_LIST_REGISTRY_H

#include "sim/param.h"

/* Prints the registry's name and the plugins' names. Attacks are grouped by their target, with a line for
 * each group. */
void list_names(const struct registry *registry);
/* Prints all information about all plugins. */
void list_registry(const struct registry *registry, bool is_long);
/* Prints all information about one plugin. */
void list_plugin(const struct registry *registry, const struct plugin *plugin);
/* The same for a script in Lua, of the first kind that it fits. If it fits none, `why` tells why it is no protocol. */
bool list_script(const struct registry *const *registries, size_t n, const char *path, char why[PLUGIN_WHY]);
/* The form of a parameter's values, such as "whole number" or "on|off". */
const char *list_kind_name(const struct param *param);
/* Prints parameters with units, ranges and defaults. */
void list_params(const struct param *params);

#endif
