/* What `synod effect --defaults` asks of summaries: which defaults acted, and which conclusions differ between two of them. */
#include "summary/changed_conclusions.h"

#include "summary_runs.h"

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

static size_t print_changed_claims(const struct summary *before, const struct summary *after, FILE *out)
{
	struct claims old = summary_claims(before), changed = summary_claims(after);
	assert(old.n == changed.n);
	size_t n = 0;
	for (size_t i = 0; i < old.n; i++) {
		if (old.list[i].result != changed.list[i].result) {
			n++;
			fprintf(out, "  %s instead of %s: %s\n    %s\n", claim_result_name(changed.list[i].result),
				claim_result_name(old.list[i].result), old.list[i].says, changed.list[i].numbers);
		}
	}
	claims_finish(&old);
	claims_finish(&changed);
	return n;
}

size_t summary_print_changes(const struct summary *before, const struct summary *after, FILE *out)
{
	struct summary_columns columns;
	char text[CHANGED_ORDER_BYTES];
	summary_open_cells(before, 0);
	summary_open_cells(after, 0);
	summary_find_columns(before, &columns);
	size_t n = print_changed_claims(before, after, out);
	const size_t n_failed = after->cells->pivot.counts.n_ended[VERDICT_FAILED];
	if (n_failed > 0) {
		n++;
		fprintf(out, "  %zu of the runs could not be executed.\n", n_failed);
	}
	/* The points of a search differ from one version to the next, but their limits can be compared. */
	for (size_t i = 0; i < (before->is_search ? 1 : columns.n) && !before->is_sampled; i++) {
		const char *kpi = before->is_search ? NULL : before->kpis->kpis[columns.kpis[i]]->name;
		if (changed_orders(before->cells->frame, after->cells->frame, kpi, text)) {
			n++;
			fprintf(out, "  %s.\n", text);
		}
	}
	return n;
}
