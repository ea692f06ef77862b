/* What `synod effect --defaults` asks of summaries: which defaults acted, and which conclusions differ between two of them. */
#include "summary/changed_conclusions.h"

#include "summary/summary_runs.h"

#include "analysis/changed_orders.h"
#include "attacks/attack.h"
#include "scenarios/default_keys.h"

#include <assert.h>

static bool is_listed(const struct acted_defaults *defaults, const char *key)
{
	bool is = defaults->n == ACTED_DEFAULTS_MAX;
	for (size_t i = 0; i < defaults->n && !is; i++) {
		is = strcmp(defaults->list[i].key, key) == 0;
	}
	return is;
}

/* A key that only defines a KPI matters only if this KPI is compared. A quorum and an f also change other KPIs. */
static bool matters(const struct summary *summary, const struct summary_columns *columns, const char *deed)
{
	const int kpi = kpi_find(summary->kpis, deed);
	return kpi < 0 || strcmp(deed, "corruption_rate") == 0 || summary_columns_have(columns, (size_t)kpi);
}

static void add(
	const struct summary *summary, size_t point, const struct acted_key *acted, struct acted_defaults *defaults)
{
	struct default_key values;
	if (!is_listed(defaults, acted->key) &&
		scenario_default_key(summary->file, point, acted->key, &values) != DEFAULT_NONE) {
		defaults->list[defaults->n++] = *acted;
	}
}

/* The strength of an attack acts whenever the attack does, so no run accounts for it. */
static void add_strengths(const struct summary *summary, size_t point, struct acted_defaults *defaults)
{
	const struct plugin_list *attacks = &scenario_point(summary->file, point)->attacks;
	for (size_t i = 0; i < attacks->n; i++) {
		for (const struct param *param = attacks->values[i].plugin->params; param != NULL && param->name != NULL;
			 param++) {
			struct acted_key acted = {.deed = DEED_LIMITED};
			snprintf(acted.key, sizeof(acted.key), "attacks.%zu.%s", i, param->name);
			if (scenario_is_strength(scenario_point(summary->file, point), i, param)) {
				add(summary, point, &acted, defaults);
			}
		}
	}
}

void summary_acted_defaults(const struct summary *summary, struct acted_defaults *defaults)
{
	struct summary_columns columns;
	struct acted_key acted;
	summary_open_cells(summary, 0);
	summary_find_columns(summary, &columns);
	defaults->n = 0;
	for (size_t run = 0; run < summary->n_points * summary->n_replications; run++) {
		for (const char *list = summary->runs[run].acted_keys;
			 summary->runs[run].present && acted_key_next(&list, &acted);) {
			if (matters(summary, &columns, acted.deed)) {
				add(summary, run / summary->n_replications, &acted, defaults);
			}
		}
	}
	for (size_t point = 0; point < summary->n_points; point++) {
		add_strengths(summary, point, defaults);
	}
}

/* A claim near its bound changes with any other draw, so its KPI must have moved. Two searches have no pairs of runs to show this. */
static void print_changed_claims(const struct claims *old, const struct claims *changed, struct change_test test,
	bool is_search, struct changes *changes, FILE *out)
{
	assert(old->n == changed->n);
	for (size_t i = 0; i < old->n; i++) {
		const struct claim *claim = &old->list[i];
		char kpi[64] = "";
		sscanf(claim->that, " %63[^ <>=!]", kpi);
		test.kpi = kpi_called(kpi);
		if (claim->result == changed->list[i].result) {
			continue;
		}
		if (!is_search && !changed_values(&test, claim->is_selected)) {
			changes->n_doubtful++;
			continue;
		}
		changes->n_conclusions++;
		fprintf(out, "  %s instead of %s: %s\n    %s\n", claim_result_name(changed->list[i].result),
			claim_result_name(claim->result), claim->says, changed->list[i].numbers);
	}
}

struct changes summary_print_changes(const struct summary *before, const struct summary *after, double risk, FILE *out)
{
	struct summary_columns columns;
	summary_open_cells(before, 0);
	summary_open_cells(after, 0);
	summary_find_columns(before, &columns);
	if (before->is_search ||
		before->is_sampled) { /* the points of a search differ between the versions, but not its limits */
		columns.n = before->is_sampled ? 0 : 1;
	}
	struct claims old = summary_claims(before), changed = summary_claims(after);
	struct change_test test = {
		before->cells->frame, after->cells->frame, .risk = risk / fmax((double)(old.n + columns.n), 1)};
	struct changes changes = {0};
	print_changed_claims(&old, &changed, test, before->is_search, &changes, out);
	claims_finish(&old);
	claims_finish(&changed);
	const size_t n_failed = after->cells->pivot.counts.n_ended[VERDICT_FAILED];
	if (n_failed > 0) {
		changes.n_conclusions++;
		fprintf(out, "  %zu of the runs could not be executed.\n", n_failed);
	}
	changes.n_lines = changes.n_conclusions;
	const bool has_pairs = before->n_points > 1 || before->is_search;
	for (size_t i = 0; i < columns.n; i++) {
		char text[CHANGED_ORDER_BYTES];
		test.kpi = before->is_search ? NULL : before->kpis->kpis[columns.kpis[i]]->name;
		const enum change change = has_pairs ? changed_orders(&test, text) : changed_mean(&test, text);
		changes.n_doubtful += change == CHANGE_DOUBTFUL;
		if (change == CHANGE_SHOWN) {
			changes.n_lines++;
			changes.n_conclusions += has_pairs;
			fprintf(out, "  %s.\n", text);
		}
	}
	return changes;
}
