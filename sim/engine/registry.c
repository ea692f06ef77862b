#include "sim/registry.h"

#include "base/facts.h"
#include "base/format_into.h"
#include "base/notice.h"
#include "engine/fault.h"
#include "engine/gossip.h"
#include "engine/latency.h"
#include "engine/topology.h"

#include <stdio.h>
#include <string.h>

REGISTRY(latency_registry, .sort = "latency", .plural = "latencies");
REGISTRY(topology_registry, .sort = "topology", .plural = "topologies");
REGISTRY(gossip_registry, .sort = "gossip", .plural = "gossip");
REGISTRY(fault_registry, .sort = "fault", .plural = "faults");

__attribute__((format(printf, 2, 3))) static bool refuse(char why[REGISTRY_WHY], const char *format, ...)
{
	FORMAT_INTO(why, REGISTRY_WHY, format);
	return false;
}

const char *registry_first_missing(const struct needed *members)
{
	while (members->name != NULL && members->there) {
		members++;
	}
	return members->name;
}

bool is_plugin_name(const char *name)
{
	size_t n = 0;
	while (
		name != NULL && ((name[n] >= 'a' && name[n] <= 'z') || (name[n] >= '0' && name[n] <= '9') || name[n] == '-')) {
		n++;
	}
	return n > 0 && name[n] == '\0' && n < PLUGIN_NAME_MAX;
}

const struct plugin *registry_find(const struct registry *registry, const char *name)
{
	const struct plugin *const *at = registry->plugins;
	while (*at != NULL && strcmp((*at)->name, name) != 0) {
		at++;
	}
	return *at;
}

static bool has_valid_facts(const struct plugin *plugin, char why[PLUGIN_WHY])
{
	bool good = facts_check(plugin->facts, plugin->params, why);
	for (const struct param *param = plugin->params; good && param != NULL && param->name != NULL; param++) {
		good = facts_check(param->facts, plugin->params, why);
	}
	return good;
}

bool registry_add(
	const struct registry *registry, const struct plugin *plugin, const char *from, char why[REGISTRY_WHY])
{
	const char *sort = registry->sort;
	if (!is_plugin_name(plugin->name) || plugin->summary == NULL) {
		return refuse(why,
			"%s has a %s without a summary or without a valid name (lower-case letters, digits and hyphens)", from,
			sort);
	}
	if (plugin->settings_size < registry->settings_min) {
		return refuse(why,
			"%s: the settings of the %s '%s' have %zu bytes, but need at least %zu for the common settings that "
			"they begin with (settings_size)",
			from, sort, plugin->name, plugin->settings_size, registry->settings_min);
	}
	size_t n = 0;
	for (; registry->plugins[n] != NULL; n++) {
		const char *name = registry->plugins[n]->name;
		if (name[0] == plugin->name[0] && strcmp(name, plugin->name) == 0) {
			return refuse(why, "%s adds the %s '%s', but that name is taken", from, sort, plugin->name);
		}
	}
	if (n + 1 >= PLUGINS_MAX) {
		return refuse(why, "%s: no room for the %s '%s': synod can hold at most %zu", from, sort, plugin->name, n);
	}
	const char *lacks = registry->lacks == NULL ? NULL : registry->lacks(plugin);
	if (lacks != NULL) {
		return refuse(why, "%s: the %s '%s' has no `%s`", from, sort, plugin->name, lacks);
	}
	char mistake[PLUGIN_WHY];
	if (!has_valid_facts(plugin, mistake)) {
		return refuse(why, "%s: in the facts of the %s '%s', %s", from, sort, plugin->name, mistake);
	}
	registry->open[n] = plugin;
	return true;
}

void registry_fill(const struct registry *registry, const struct plugin *const *plugins)
{
	char why[REGISTRY_WHY];
	for (; *plugins != NULL; plugins++) {
		if (!registry_add(registry, *plugins, "this program", why)) {
			notice_abort(why);
		}
	}
}
