#include "list_json.h"

#include "list_facts.h"
#include "list_notes.h"
#include "list_registry.h"
#include "shipped_scenarios.h"

#include "base/json.h"
#include "base/list_search.h"
#include "lab/run.h"
#include "scenarios/scenario.h"
#include "base/param_kind.h"
#include "results/kpi_meaning.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

struct lister {
	struct json json;
	const char *const *wanted;
	size_t n_wanted;
	const char *list; /* the open list; NULL: none */
	bool begun;       /* the outermost object is open */
};

static bool is_wanted(const struct lister *lister, const char *name)
{
	return texts_have(lister->wanted, lister->n_wanted, name);
}

static void end_list(struct lister *lister)
{
	if (lister->list != NULL) {
		json_end(&lister->json, ']');
	}
	lister->list = NULL;
}

/* Begins an entry of a list. Returns true if its description is wanted, which ends with '}'. */
static bool begin_entry(struct lister *lister, const char *list, const char *name, const char *help)
{
	struct json *json = &lister->json;
	bool all = lister->n_wanted == 0;
	if (!all && !is_wanted(lister, list) && !is_wanted(lister, name)) {
		return false;
	}
	if (!lister->begun) {
		json_begin(json, NULL, '{');
		lister->begun = true;
	}
	if (lister->list == NULL || strcmp(lister->list, list) != 0) {
		end_list(lister);
		json_begin(json, list, '[');
		lister->list = list;
	}
	if (all) {
		json_text(json, NULL, name);
		return false;
	}
	json_begin(json, NULL, '{');
	json_text(json, "name", name);
	json_text(json, "help", help);
	return true;
}

/* Bounds are in the unit: those of durations in s. */
static void add_param(struct json *json, const struct param *param)
{
	const struct param_kind_info *kind = &param_kinds[param->kind];
	kind = kind->storage >= STORED_PAIR ? &param_kinds[kind->element] : kind;
	double scale = kind->unit == NULL ? 1 : kind->per_unit;
	const char *unit = kind->unit != NULL ? kind->unit : param->unit;
	json_text(json, "type", list_kind_name(param));
	json_text(json, "unit", unit == NULL ? "" : unit);
	if (param->max > param->min || param->min != 0) {
		json_number(json, "min", param->min / scale);
		json_number(json, "max", param->max > param->min && param->max < 9e18 ? param->max / scale : NAN);
	}
	if (param->fallback != NULL && param->fallback[0] != '\0') {
		json_text(json, "default", param->fallback);
	}
	if (param->when != NULL) {
		json_text(json, "only_where", param->when);
	}
}

static void add_plugins(struct lister *lister, const struct registry *registry)
{
	struct json *json = &lister->json;
	for (size_t i = 0; registry->plugins[i] != NULL; i++) {
		const struct plugin *plugin = registry->plugins[i];
		if (!begin_entry(lister, registry->plural, plugin->name, plugin->summary)) {
			continue;
		}
		json_begin(json, "parameters", '[');
		for (const struct param *param = plugin->params; param != NULL && param->name != NULL; param++) {
			json_begin(json, NULL, '{');
			json_text(json, "name", param->name);
			json_text(json, "help", param->help);
			add_param(json, param);
			json_end(json, '}');
		}
		json_end(json, ']');
		list_facts_json(json, registry, plugin);
		json_end(json, '}');
	}
}

static void add_kpis(struct lister *lister)
{
	struct kpi_list kpis;
	kpi_list_init(&kpis, NULL);
	for (size_t i = 0; i < kpis.n; i++) {
		const struct column column = kpi_column(kpis.kpis[i], "");
		if (begin_entry(lister, "kpis", column.name, column.help)) {
			const char *only[REGISTRIES_MAX];
			size_t n = kpi_bringers(&kpis, i, only, REGISTRIES_MAX);
			json_text(&lister->json, "unit", column.unit);
			json_texts(&lister->json, "only_with", only, n);
			const char *better = column.more_is_better ? "more" : "less";
			json_text(&lister->json, "better", kpis.kpis[i]->neither_is_better ? "neither" : better);
			json_text(&lister->json, "covers", kpi_covers_name(kpis.kpis[i]->covers));
			json_end(&lister->json, '}');
		}
	}
}

static void add_tables(struct lister *lister)
{
	struct json *json = &lister->json;
	const struct table *tables[SCENARIO_TABLES_MAX];
	size_t n = scenario_tables(tables, SCENARIO_TABLES_MAX);
	for (size_t t = 0; t < n; t++) {
		if (!begin_entry(lister, "tables", tables[t]->name, tables[t]->help)) {
			continue;
		}
		struct table_schema schema = table_describe(tables[t]);
		json_begin(json, "columns", '[');
		for (size_t i = 0; i < schema.n_columns; i++) {
			json_begin(json, NULL, '{');
			json_text(json, "name", schema.columns[i].name);
			json_text(json, "help", schema.columns[i].help);
			json_text(json, "unit", schema.columns[i].unit);
			json_end(json, '}');
		}
		json_end(json, ']');
		json_end(json, '}');
		free((void *)(uintptr_t)schema.columns);
	}
}

static void add_scenarios(struct lister *lister)
{
	struct arena arena = {0};
	const char *names[SHIPPED_MAX];
	size_t n = shipped_scenarios(names, &arena);
	for (size_t i = 0; i < n; i++) {
		bool described = lister->n_wanted > 0 && (is_wanted(lister, "scenarios") || is_wanted(lister, names[i]));
		struct shipped shipped = described ? shipped_describe(names[i], &arena) : (struct shipped){0};
		if (begin_entry(lister, "scenarios", names[i], shipped.question)) {
			json_texts(&lister->json, "protocols", shipped.protocols, shipped.n_protocols);
			json_number(&lister->json, "seconds", shipped.seconds);
			json_end(&lister->json, '}');
		}
	}
	arena_finish(&arena);
}

static void add_notes(struct lister *lister)
{
	for (const struct note_declaration *note = declared_notes; note->code != NULL; note++) {
		if (begin_entry(lister, "notes", note->code, note->text)) {
			json_text(&lister->json, "on", note->is_on_sweep ? "sweep" : "run");
			note_json_members(&lister->json, note->code, note->kpis == NULL ? "" : note->kpis);
			json_end(&lister->json, '}');
		}
	}
}

bool list_json(const char *const *wanted, size_t n_wanted)
{
	struct lister lister = {.json = {.out = stdout}, .wanted = wanted, .n_wanted = n_wanted};
	const struct registry *registries[REGISTRIES_MAX];
	size_t n = scenario_registries(registries, REGISTRIES_MAX);
	for (size_t i = 0; i < n; i++) {
		add_plugins(&lister, registries[i]);
	}
	for (const struct param *param = scenario_params; param->name != NULL; param++) {
		if (begin_entry(&lister, "keys", param->name, param->help)) {
			add_param(&lister.json, param);
			json_end(&lister.json, '}');
		}
	}
	add_kpis(&lister);
	add_tables(&lister);
	add_scenarios(&lister);
	if (n_wanted == 0 || is_wanted(&lister, "notes") ||
		!lister.begun) { /* a KPI or a key takes precedence over a code */
		add_notes(&lister);
	}
	end_list(&lister);
	if (lister.begun) {
		json_end(&lister.json, '}');
		putchar('\n');
	}
	return lister.begun;
}
