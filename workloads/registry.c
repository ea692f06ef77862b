#include "sim/registry.h"
#include "workloads/items.h"
#include "workloads/membership_rule.h"
#include "workloads/monitor.h"
#include "workloads/prediction.h"
#include "workloads/rewards.h"
#include "workloads/rules.h"
#include "workloads/workload.h"

/* The plugin is the first member of an application or of a rule. */

static const char *application_lacks(const struct plugin *plugin)
{
	const struct app *app = (const void *)plugin;
	const struct items_app *items = items_of(app);
	bool modelled = items != NULL && items->say == NULL;
	bool handles_timers = true;
	for (const struct app_timer *timer = app->timers; timer != NULL && timer->kind.name != NULL; timer++) {
		handles_timers &= timer->expires != NULL;
	}
	const struct needed members[] = {
		{"timers.expires", handles_timers},
		{"commands", app->commands != NULL},
		{"command_cells", app->command_cells != NULL || app->command_columns == NULL},
		{"series_cells", app->series_cells != NULL || app->series_columns == NULL},
		{"draw", items == NULL || items->draw != NULL || items->happen != NULL},
		{"observe", !modelled || items->observe != NULL},
		{"value", !modelled || items->value != NULL},
		{NULL, true},
	};
	return registry_first_missing(members);
}

static const char *aggregator_lacks(const struct plugin *plugin)
{
	return ((const struct aggregator *)(const void *)plugin)->aggregate_rows == NULL ? "aggregate_rows" : NULL;
}

static const char *scorer_lacks(const struct plugin *plugin)
{
	return ((const struct scorer *)(const void *)plugin)->score == NULL ? "score" : NULL;
}

REGISTRY(workload_registry, .sort = "workload", .plural = "workloads", .settings_min = sizeof(struct workload_common),
	.lacks = application_lacks);
REGISTRY(predictor_registry, .sort = "predictor", .plural = "predictors");
REGISTRY(scorer_registry, .sort = "scorer", .plural = "scorers", .settings_min = sizeof(struct scorer_common),
	.lacks = scorer_lacks);
REGISTRY(aggregator_registry, .sort = "aggregator", .plural = "aggregators",
	.settings_min = sizeof(struct aggregator_common), .lacks = aggregator_lacks);
REGISTRY(monitor_registry, .sort = "monitor", .plural = "monitors");
REGISTRY(reward_registry, .sort = "reward strategy", .plural = "rewards");
REGISTRY(membership_registry, .sort = "membership", .plural = "memberships",
	.settings_min = sizeof(struct membership_common));
