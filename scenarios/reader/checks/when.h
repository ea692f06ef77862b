/* The one reader of the conditions `when`, under which a parameter or a plugin has an effect. A condition is `KEY OP VALUES`, or
 * a sentence on facts such as "the workload offers clients". The word " or " joins several. */
#ifndef SCENARIOS_WHEN_H
#define SCENARIOS_WHEN_H

#include "values/params.h"
#include "scenarios/scenario.h"

/* A parameter with its value and path. */
struct found_param {
	const struct param *param; /* NULL: there is none */
	const void *at;
	char path[200];
};

/* The parameter that a condition names: one of the same table, or else a path from the top of the scenario. */
struct found_param when_find(const struct scenario *scenario, const struct param *table, const void *settings,
	const struct key_path *path, const char *name);
/* `out` says the condition in words: "protocol.reads is lease". */
bool when_holds(const struct scenario *scenario, const struct param *table, const void *settings,
	const struct key_path *path, const char *when, char *out, size_t size);
/* Adds the plugins that a condition on facts means: ". This is the case if `aggregator` is `pyth` or `lua`". */
void when_add_plugins(struct text *out, const char *when);

#endif
