/* The plugin of a value, with the type of its kind. Each such type begins with its struct plugin. The results are nullptr for
 * a value without a plugin. The headers of the types are public, where these names could clash with those of a module. */
#ifndef SCENARIOS_PLUGIN_TYPES_H
#define SCENARIOS_PLUGIN_TYPES_H

#include "attacks/attack.h"
#include "protocols/protocol.h"
#include "workloads/app.h"
#include "workloads/rules.h"

static inline const struct aggregator *aggregator_of(const struct plugin_value *value)
{
	return (const void *)value->plugin;
}

static inline const struct app *app_of(const struct plugin_value *value)
{
	return (const void *)value->plugin;
}

static inline const struct attack *attack_of(const struct plugin_value *value)
{
	return (const void *)value->plugin;
}

static inline const struct protocol *protocol_of(const struct plugin_value *value)
{
	return (const void *)value->plugin;
}

static inline const struct scorer *scorer_of(const struct plugin_value *value)
{
	return (const void *)value->plugin;
}

#endif
