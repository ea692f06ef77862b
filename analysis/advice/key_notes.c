/* Notes on swept keys that change none of the table's KPIs, or nothing at all. */
#include "rules.h"

#include "base/spelling.h"

#include <string.h>

#define NAMES_LISTED 6

/* Does the KPI differ between two runs that differ only in the key? */
static bool depends_on(const struct summary *summary, size_t kpi, size_t key)
{
	for (size_t p = 0; p < summary->n_points; p++) {
		size_t other = scenario_first_like(summary->file, p, key);
		for (size_t r = 0; other != p && r < summary->n_replications; r++) {
			const struct run_values *a = &summary->runs[p * summary->n_replications + r];
			const struct run_values *b = &summary->runs[other * summary->n_replications + r];
			if (a->present && b->present && a->values[kpi] != b->values[kpi] &&
				!(isnan(a->values[kpi]) && isnan(b->values[kpi]))) {
				return true;
			}
		}
	}
	return false;
}

void advice_on_unseen_keys(
	const struct summary *summary, const struct summary_columns *columns, struct note_list *notes)
{
	const struct kpi_list *kpis = summary->kpis;
	for (size_t k = 0; k < summary->n_keys; k++) {
		size_t n_same = 0, n = 0;
		struct note_phrase names = {""};
		while (n_same < columns->n && !depends_on(summary, columns->kpis[n_same], k)) {
			n_same++;
		}
		for (size_t i = 0; i < kpis->n && n_same == columns->n && n <= NAMES_LISTED; i++) {
			if (depends_on(summary, i, k)) {
				names = note_phrase(
					"%s%s%s", names.text, n > 0 ? ", " : "", n < NAMES_LISTED ? kpis->kpis[i]->name : "...");
				n++;
			}
		}
		if (n > 0) {
			note_list_put(notes, NOTE("unseen-change", key_spelled(summary->keys[k].name).text, names.text));
		}
	}
}

/* Do all values of the key give the same runs? The digest alone does not show this, since `tolerance` changes only KPIs. */
static bool is_idle(const struct summary *summary, size_t key)
{
	bool is = false;
	for (size_t r = 0; r < summary->n_points * summary->n_replications; r++) {
		const size_t other = scenario_first_like(summary->file, r / summary->n_replications, key);
		const struct run_values *a = &summary->runs[r],
								*b = &summary->runs[other * summary->n_replications + r % summary->n_replications];
		if (a != b &&
			!(a->present && b->present && a->digest[0] != '\0' && strcmp(a->digest, b->digest) == 0 &&
				a->verdict == b->verdict &&
				memcmp((const void *)a->values, (const void *)b->values, summary->kpis->n * sizeof(double)) == 0)) {
			return false;
		}
		is |= a != b;
	}
	return is;
}

void advice_on_idle_keys(const struct summary *summary, struct diagnostics *diagnostics, struct note_list *notes)
{
	for (size_t k = 0; k < summary->n_keys; k++) {
		if (!is_idle(summary, k)) {
			continue;
		}
		const bool records = scenario_point(summary->file, 0)->record.n > 0;
		const struct note_record note = records ? NOTE("equal-runs") : NOTE("idle-key");
		if (notes == NULL) {
			scenario_warning(summary->file, k, diagnostics, note.text);
		} else {
			note_list_add(notes, note.words, PHRASE("%s: %s", key_spelled(summary->keys[k].name).text, note.text));
		}
	}
}
