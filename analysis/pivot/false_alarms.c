/* Any first rejection counts as a detection. A scorer that sometimes rejects honest validators therefore detects every
 * attacker sooner or later, even one that changes nothing. This file marks the cells whose delay may be such a wait. */
#include "cell.h"

#include "base/memory.h"
#include "runs/frame.h"
#include "runs/study_keys.h"

#include <math.h>
#include <stdlib.h>

/* Below this multiple of the honest predictions' rate of rejections, false alarms explain most rejections of false ones. */
#define BEYOND_CHANCE 2

struct sums {
	double n, values, squares;
};

/* Sums another KPI over the runs of each cell. The caller frees the result. */
static struct sums *read_sums(const struct pivot *pivot, const char *kpi)
{
	const struct frame *frame = pivot->request.frame;
	struct sums *of_cells = memory_zeroed(pivot->n, sizeof(*of_cells));
	double *values = frame_values_for_caveat(frame, kpi);
	for (size_t row = 0; row < frame->n_rows; row++) {
		if (pivot->of_row[row] != SIZE_MAX && !isnan(values[row])) {
			struct sums *sums = &of_cells[pivot->of_row[row]];
			sums->n++;
			sums->values += values[row];
			sums->squares += values[row] * values[row];
		}
	}
	free(values);
	return of_cells;
}

/* A few rejections can exceed any multiple by chance, so a share of at most a half loses its standard error. */
static double surely_rejected(const struct sums *accepted)
{
	const double mean = accepted->values / accepted->n;
	if (accepted->n < 2 || mean < .5) {
		return 1 - mean;
	}
	return 1 - mean - sqrt(fmax(accepted->squares / accepted->n - mean * mean, 0) / (accepted->n - 1));
}

void mark_false_alarms(struct pivot *pivot)
{
	if (pivot->n == 0 || pivot->column == NULL || !words_have("detection_s detection_items", pivot_kpi(pivot))) {
		return;
	}
	struct sums *accepted = read_sums(pivot, "false_accept_rate");
	struct sums *alarms = read_sums(pivot, "honest_reject_rate");
	struct sums *old_alarms = read_sums(pivot, "false_reject_rate"); /* for files that lack the other KPI */
	for (size_t i = 0; i < pivot->n; i++) {
		struct pivot_cell *cell = &pivot->cells[i];
		alarms[i] = alarms[i].n > 0 ? alarms[i] : old_alarms[i];
		cell->by_false_alarms = cell->counts.n_valued > 0 && accepted[i].n > 0 && alarms[i].values > 0 &&
			surely_rejected(&accepted[i]) < BEYOND_CHANCE * alarms[i].values / alarms[i].n;
	}
	free(accepted);
	free(alarms);
	free(old_alarms);
}
