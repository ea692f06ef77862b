#include "workloads/builtin.h"

#include "scorers.h"
#include "scripts/rule_script.h"

extern const struct scorer scorer_none, scorer_reputation, scorer_combined, scorer_latency, scorer_forest, scorer_lua;
extern const struct scorer scorer_learned;
extern const struct lua_scorer scorer_external;

const struct plugin *const builtin_scorers[] = {
	&scorer_none.plugin,
	PLAIN_SCORERS,
	&scorer_learned.plugin,
	&scorer_reputation.plugin,
	&scorer_combined.plugin,
	&scorer_latency.plugin,
	&scorer_forest.plugin,
	&scorer_lua.plugin,
	&scorer_external.scorer.plugin,
	NULL,
};
