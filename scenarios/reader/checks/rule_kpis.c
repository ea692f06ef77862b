/* Checks the own KPIs of rules, and makes a column of each name that some point has. */
#include "scenarios/rule_kpis.h"

#include "point.h"
#include "scenario_file.h"

#include "base/text.h"
#include "protocols/protocol.h"
#include "workloads/items.h"
#include "workloads/rule_kpis.h"
#include "workloads/workload.h"

#define COLUMNS_MAX 24

bool check_rule_kpis(struct reader *reader, const struct tree *root, const struct scenario *scenario)
{
	struct own_kpis kpis;
	char why[256];
	if (!rule_kpis_list(&kpis, &scenario->scorer, &scenario->aggregator, why)) {
		return refuse_at(reader, root, "aggregator", "the scorer and the aggregator share their KPIs, and %s", why);
	}
	const struct workload_common *common = scenario->workload.settings;
	if (kpis.n > 0 && common->validation != VALIDATION_OFF) {
		return refuse_at(reader, root, "workload.validation",
			"workload.validation replaces the scorer and the aggregator, so the KPI `%s` would get no value: remove the "
			"key or the KPI",
			kpis.all[0].column);
	}
	return true;
}

struct columns {
	struct kpi *kpis;
	enum own_summary summaries[COLUMNS_MAX];
	size_t n;
};

static size_t find_column(const struct columns *columns, const char *name)
{
	size_t i = 0;
	while (i < columns->n && strcmp(columns->kpis[i].name, name) != 0) {
		i++;
	}
	return i;
}

static void add_column(struct columns *columns, const struct own_kpi *own, struct arena *arena)
{
	static const char *const summaries[] = {"mean", "sum", "maximum", "last value"};
	char meaning[200];
	text_make_visible(meaning, sizeof(meaning), own->help != NULL ? own->help : "a value that the rule records");
	if (columns->n == 0) {
		columns->kpis = arena_array(arena, struct kpi, COLUMNS_MAX + 1);
	}
	const char *name = arena_strdup(arena, own->column);
	columns->summaries[columns->n] = own->summary;
	columns->kpis[columns->n++] = (struct kpi){KPI(VALUE, name, name + strlen(OWN_PREFIX), NULL),
		.shown = {.heading = name, .decimals = -4}, .shown_with = name, .neither_is_better = true,
		.help = arena_strdup(arena, PHRASE("%s (%s over the items)", meaning, summaries[own->summary]))};
}

/* The name of a column that the tables have too; NULL: there is none. */
static const char *find_taken(const struct columns *columns, const struct kpi_table *tables)
{
	for (; tables != NULL && tables->kpis != NULL; tables++) {
		for (const struct kpi *kpi = tables->kpis; kpi->name != NULL; kpi++) {
			if (find_column(columns, kpi->name) < columns->n) {
				return kpi->name;
			}
		}
	}
	return NULL;
}

static struct place place_of_rules(const struct tree *root)
{
	const struct tree *key = tree_key(root, "sweep");
	key = key != NULL ? key : tree_key(root, "aggregator");
	key = key != NULL ? key : tree_key(root, "scorer");
	return key != NULL ? key->place : root->place;
}

static bool add_columns(struct columns *columns, const struct scenario *point, struct arena *arena, char why[256])
{
	struct own_kpis own;
	bool good = rule_kpis_list(&own, &point->scorer, &point->aggregator, why);
	for (const struct own_kpi *kpi = own.all; good && kpi < own.all + own.n; kpi++) {
		const size_t at = find_column(columns, kpi->column);
		if (at == COLUMNS_MAX) {
			snprintf(why, 256, "the rules of a sweep can have at most %d KPIs with different names", COLUMNS_MAX);
			good = false;
		} else if (at == columns->n) {
			add_column(columns, kpi, arena);
		} else if (columns->summaries[at] != kpi->summary) {
			snprintf(why, 256,
				"the KPI `%.40s` has the summary `%s` in one rule, and `%s` in another: rename one of them",
				kpi->column, own_summaries[columns->summaries[at]], own_summaries[kpi->summary]);
			good = false;
		}
	}
	return good;
}

void gather_rule_kpis(struct scenario_file *file, struct diagnostics *diagnostics)
{
	struct columns columns = {0};
	char why[256];
	for (size_t i = 0; i < file->n_points; i++) {
		if (!add_columns(&columns, &file->points[i], &file->arena, why)) {
			diagnostics_error(diagnostics, place_of_rules(file->root), "%s", why);
			return;
		}
	}
	for (size_t i = 0; i < file->n_points && columns.n > 0; i++) {
		const struct protocol *protocol = (const void *)file->points[i].protocol.plugin;
		const struct app *app = (const void *)file->points[i].workload.plugin;
		const char *of_protocol = find_taken(&columns, protocol->kpis), *of_workload = find_taken(&columns, app->kpis);
		if (of_protocol != NULL || of_workload != NULL) {
			diagnostics_error(diagnostics, place_of_rules(file->root),
				"a rule and the %s both have the KPI `%s`: rename one of them",
				of_protocol != NULL ? "protocol" : "workload", of_protocol != NULL ? of_protocol : of_workload);
			return;
		}
	}
	file->rule_kpis = columns.kpis;
}

const struct kpi *scenario_rule_kpis(const struct scenario_file *file)
{
	return file->rule_kpis;
}
