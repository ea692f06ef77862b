/* A scorer misses most false predictions before it has learned who sends them. If `membership` then removes the attackers,
 * their later predictions, which it would reject, are never scored. Its rates thus look worse although it has accepted no
 * more false predictions. This file finds the cells and the comparisons that have this bias. */
#include "cell.h"

#include "runs/study_keys.h"

#include <stdlib.h>

void mark_removals(struct pivot *pivot)
{
	if (!words_have("false_accept_rate detection_recall detection_precision detection_f1 auc", pivot_kpi(pivot))) {
		return;
	}
	const struct frame *frame = pivot->request.frame;
	double *removed = frame_values_for_caveat(frame, "attackers_removed");
	double *peak = frame_values_for_caveat(frame, "seats_of_attackers");
	double *mean = frame_values_for_caveat(frame, "seats_of_attackers_mean");
	for (size_t row = 0; row < frame->n_rows; row++) {
		if (pivot->of_row[row] != SIZE_MAX && pivot->counted[row] && removed[row] > 0) {
			struct pivot_cell *cell = &pivot->cells[pivot->of_row[row]];
			const double lost = mean[row] < peak[row] ? 1 - mean[row] / peak[row]
													  : 1; /* all, unless the mean shows less */
			cell->seats_lost += lost / (double)cell->counts.n_runs;
		}
	}
	free(removed);
	free(peak);
	free(mean);
}

bool pivot_has_removals(const struct pivot *pivot)
{
	bool has = false;
	for (size_t i = 0; i < pivot->n; i++) {
		has |= pivot->cells[i].seats_lost > 0;
	}
	return has;
}

bool removal_may_explain(const struct pivot *pivot, const struct pivot_cell *a, const struct pivot_cell *b)
{
	assert(pivot->column != NULL);
	const double harm = (a->estimate.mean - b->estimate.mean) * (pivot->column->more_is_better ? -1 : 1);
	return harm * (a->seats_lost - b->seats_lost) > 0;
}
