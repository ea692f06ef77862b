/* The facts of plugins in `synod list` (scenarios/parts.h). */
#ifndef CLI_LIST_FACTS_H
#define CLI_LIST_FACTS_H

#include "sim/param.h"

struct json;

/* Prints all things and traits. */
void list_facts(void);

enum fact_lines {
	FACT_LINES_CONDITIONS, /* the plugin's needs, and the workloads that it works with */
	FACT_LINES_PROPERTIES, /* its offers and traits, which mostly concern the authors of other plugins */
};

void list_facts_of(const struct registry *registry, const struct plugin *plugin, enum fact_lines which);
/* Adds all these lines as members of an object. */
void list_facts_json(struct json *json, const struct registry *registry, const struct plugin *plugin);
/* Prints a condition such as "reads = lease" in words, without a newline. */
void list_condition(const char *condition);

#endif
