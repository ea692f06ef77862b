#include "summary/summary_runs.h"

#include "analysis/limit_table.h"
#include "analysis/setup.h"
#include "base/memory.h"
#include "scenarios/study.h"

#include <stdlib.h>

static void print_swept(const struct summary *summary, size_t point, struct json *json)
{
	for (size_t k = 0; k < summary->n_keys; k++) {
		struct swept_value value = scenario_swept_value(summary->file, point, k);
		const char *key = summary->keys[k].name;
		if (value.is_int || value.is_real) {
			json_number(json, key, value.is_int ? (double)value.integer : value.real);
		} else {
			json_text(json, key, value.text);
		}
	}
}

void summary_exported_columns(const struct summary *summary, struct summary_columns *members)
{
	const struct kpi_list *kpis = summary->kpis;
	*members = summary->chosen;
	for (size_t i = 0; i < kpis->n && summary->chosen.n == 0; i++) {
		if (kpi_is_stored(kpis->kpis[i])) {
			members->kpis[members->n++] = i;
		}
	}
}

void summary_print_json(const struct summary *summary, FILE *out)
{
	struct json json = {out, false};
	struct summary_columns members;
	summary_exported_columns(summary, &members);
	struct interval *estimates = memory_zeroed(summary->n_points * members.n, sizeof(*estimates));
	enum worst_case_kind *kinds = memory_zeroed(summary->n_points * members.n, sizeof(*kinds));
	for (size_t i = 0; i < members.n; i++) {
		summary_measure(summary, members.kpis[i]);
		for (size_t p = 0; p < summary->n_points; p++) {
			estimates[p * members.n + i] = summary_cell(summary, p)->estimate;
			kinds[p * members.n + i] = summary_cell(summary, p)->worst;
		}
	}
	json_begin(&json, NULL, '{');
	json_text(&json, "table", "points");
	json_begin(&json, "rows", '[');
	bool is_search = summary->is_search;
	for (size_t p = 0, n_rows = 0; p < summary->n_points; p++) {
		if (is_search && summary_cell(summary, p)->counts.n_runs == 0) {
			continue;
		}
		fputs(n_rows++ == 0 ? "\n" : ",\n", out);
		json.begun = false;
		json_begin(&json, NULL, '{');
		print_swept(summary, p, &json);
		json_begin(&json, "verdicts", '{');
		for (enum verdict verdict = 0; verdict < VERDICTS; verdict++) {
			size_t n = summary_cell(summary, p)->counts.n_ended[verdict];
			if (n > 0) {
				json_number(&json, verdict_name(verdict), (double)n);
			}
		}
		json_end(&json, '}');
		for (size_t i = 0; i < members.n; i++) {
			const struct interval estimate = estimates[p * members.n + i];
			json_begin(&json, summary->kpis->kpis[members.kpis[i]]->name, '{');
			json_numbers(&json, {"n", (double)estimate.n}, {"mean", estimate.mean}, {"low", estimate.low},
				{"high", estimate.high});
			if (kinds[p * members.n + i] != WORST_NONE) {
				json_text(&json, "worst", worst_case_name(kinds[p * members.n + i]));
			}
			json_end(&json, '}');
		}
		if (summary_cell(summary, p)->counts.n_over_bound > 0) {
			json_number(&json, "runs_over_bound", (double)summary_cell(summary, p)->counts.n_over_bound);
		}
		json_end(&json, '}');
	}
	fputc('\n', out);
	json_end(&json, ']');
	free(kinds);
	free(estimates);
	setup_json(summary->setup, &json);
	if (is_search) {
		limit_table_print(summary->cells->frame, &json, out);
	}
	struct claims claims = summary_claims(summary);
	if (claims.n > 0) {
		claims_json(&claims, &json);
	}
	claims_finish(&claims);
	json_end(&json, '}');
	fputc('\n', out);
}
