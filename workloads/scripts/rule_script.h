/* What aggregators, scorers and reward rules in Lua share: their scripts, the context, and the functions that they may call. */
#ifndef WORKLOADS_RULE_SCRIPT_H
#define WORKLOADS_RULE_SCRIPT_H

#include "workloads/rewards.h"
#include "workloads/rule_context.h"

/* The script of a plugin. A shipped one is read at its first use, since most runs need none. */
struct rule_script {
	const struct script_file *_Atomic file;
	const char *shipped; /* its name for script_shipped; NULL: it is the user's */
};

struct lua_aggregator {
	struct aggregator aggregator;
	struct rule_script *script;
};

struct lua_scorer {
	struct scorer scorer;
	const struct script_file *file;
};

struct lua_strategy {
	struct reward_strategy strategy;
	struct rule_script *script;
	bool has_weights; /* the script has this function */
};

/* The file of a script; `plugin` has the parameters of a shipped one. Safe in any thread. */
const struct script_file *rule_script_file(struct rule_script *script, const struct plugin *plugin);

/* Each kind of call has random numbers of its own. */
enum rule_role { ROLE_SCORER, ROLE_AGGREGATOR, ROLE_CREDIT, ROLE_WEIGHTS };

/* The data of the further argument that rule_call passes. */
struct rule_call {
	const struct script_file *file;
	struct rule_context *context;
	const struct rows *reports;
	enum rule_role role;
};

/* An entry of `context.reports`. */
struct rule_report {
	uint32_t sender;
	double stake, age_s;
	double sd;     /* NaN: none is claimed */
	double weight; /* in an exchange */
	bool is_accepted;
};
struct rule_report rule_report_of(const struct rule_call *call, uint32_t i);

/* Calls a function like script_run, with the context as its further argument. `reports` describes the entries of
 * `context.reports`; with dims 0, they have no value. Without a context, the rule gets an empty one. */
bool rule_call(const struct script_file *file, const void *settings, const struct script_request *request,
	enum rule_role role, const struct rows *reports, char why[SCRIPT_WHY]);

/* Is this one of Lua's own errors about a table in the place of a number? */
bool rule_has_met_table(const char *why);

/* The predictions as an argument: a list of numbers, or a list of rows. */
static inline struct script_value rule_predictions(const struct rows *rows)
{
	if (rows->dims == 1) {
		return (struct script_value){.numbers = rows->values, .n = rows->n};
	}
	return (struct script_value){.numbers = rows->values, .n = rows->dims, .n_rows = rows->n};
}

#define LOSS_NEEDS_MODEL \
	"`context.loss` needs the shared model of the workload `fltrain`, which the protocol `exchange` lacks"
#define LOSS_NEEDS_NODE "the node for `context.loss` must be a whole number from 0 to %d"

#endif
