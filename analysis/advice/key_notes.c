/* Notes on swept keys that change nothing. */
#include "rules.h"

#include "base/spelling.h"

#include <string.h>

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
		const struct note_record note = NOTE(
			"idle-key", records ? " (the tables listed in `record` were not compared)" : "");
		if (notes == NULL) {
			scenario_warning(summary->file, k, diagnostics, note.text);
		} else {
			note_list_add(notes, note.words, PHRASE("%s: %s", key_spelled(summary->keys[k].name).text, note.text));
		}
	}
}
