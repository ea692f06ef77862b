/* Checks `kpi.worst`, which repeats the decision of an item thousands of times with other values of the attackers. */
#include "point.h"

#include "base/facts.h"
#include "workloads/items.h"
#include "workloads/readings_outline.h"
#include "workloads/rule_program.h"
#include "workloads/workload.h"

static bool may_learn_from_probes(const struct plugin_value *rule)
{
	const struct rule_program_settings *program = rule_program_of(rule);
	if (program != NULL) {
		return program->begin && !program->trials;
	}
	return scenario_command(&(struct scenario){.scorer = *rule}, 0) != NULL; /* a module's plugin with a command */
}

/* Completes "kpi.worst ..."; NULL: nothing stands against the key. */
static const char *find_obstacle(const struct scenario *scenario)
{
	const struct items_app *items = items_of((const void *)scenario->workload.plugin);
	const struct workload_common *common = scenario->workload.settings;
	if (items == NULL || items_verify_results(items, common)) {
		return "needs items that an aggregator decides as single numbers or class labels, as in the workloads `dimweight` "
			   "and `readings`";
	}
	if (items_dims(items, common) > 1) {
		return "covers only single numbers and class labels, but the reports are vectors or probabilities here";
	}
	if (plugin_declares(&scenario->protocol, "offers an exchange")) {
		return "needs one decision from the reports of an item, but in `exchange` each validator aggregates in several "
			   "rounds: use another protocol";
	}
	if (common->validation != VALIDATION_OFF) {
		return "tries values on the scorer and the aggregator, which `workload.validation` replaces: remove one of the keys";
	}
	if (may_learn_from_probes(&scenario->scorer) || may_learn_from_probes(&scenario->aggregator)) {
		return "calls the scorer and the aggregator thousands of times for each item, which would change the state of a "
			   "program without `trials`: set `trials: on`";
	}
	if (readings_lack_truth(&scenario->workload)) {
		return "measures errors, but the data have no true values: name their column with `workload.truth`";
	}
	return NULL;
}

bool check_worst_case(struct reader *reader, const struct tree *root, const struct scenario *scenario)
{
	const char *obstacle = find_obstacle(scenario);
	return obstacle == NULL || refuse_at(reader, root, "kpi.worst", "kpi.worst %s", obstacle);
}
