/* The facts of plugins in `synod list` (scenarios/parts.h). */
#ifndef CLI_LIST_FACTS_H
#define CLI_LIST_FACTS_H

#include "sim/param.h"

struct json;

/* Prints all things and traits. */
void list_facts(void);
/* Prints the plugin's needs, offers and traits, and the workloads that it works with. */
void list_facts_of(const struct registry *registry, const struct plugin *plugin);
/* Adds the same as members of an object. */
void list_facts_json(struct json *json, const struct registry *registry, const struct plugin *plugin);

#endif
