/* Any first rejection counts as a detection. A scorer that sometimes rejects honest validators therefore detects every
 * attacker sooner or later, even one that changes nothing. This file marks the cells whose delay may be such a wait. */
#include "cell.h"

#include "base/memory.h"
#include "runs/frame.h"

#include <math.h>
#include <stdlib.h>

/* Below this multiple of the honest predictions' rate of rejections, false alarms explain most rejections of false ones. */
#define BEYOND_CHANCE 2

/* Writes each cell's mean of another KPI; NaN: its runs lack this KPI. */
static void read_means(const struct pivot *pivot, const char *kpi, double *means)
{
	const struct frame *frame = pivot->request.frame;
	double *values = memory_zeroed(frame->n_rows, sizeof(*values)), *counts = memory_zeroed(pivot->n, sizeof(*counts));
	const bool is_known = frame_values(frame, kpi, values);
	for (size_t row = 0; row < frame->n_rows && is_known; row++) {
		if (pivot->of_row[row] != SIZE_MAX && !isnan(values[row])) {
			means[pivot->of_row[row]] += values[row];
			counts[pivot->of_row[row]]++;
		}
	}
	for (size_t i = 0; i < pivot->n; i++) {
		means[i] = counts[i] > 0 ? means[i] / counts[i] : (double)NAN;
	}
	free(counts);
	free(values);
}

void mark_false_alarms(struct pivot *pivot)
{
	if (pivot->n == 0 || pivot->column == NULL || !words_have("detection_s detection_items", pivot_kpi(pivot))) {
		return;
	}
	double *missed = memory_zeroed(2 * pivot->n, sizeof(*missed)), *alarms = missed + pivot->n;
	read_means(pivot, "false_accept_rate", missed);
	const bool is_old = schema_find(pivot->request.frame->schema, "honest_reject_rate") < 0;
	read_means(pivot, is_old ? "false_reject_rate" : "honest_reject_rate", alarms);
	for (size_t i = 0; i < pivot->n; i++) {
		struct pivot_cell *cell = &pivot->cells[i];
		cell->by_false_alarms = cell->counts.n_valued > 0 && 1 - missed[i] < BEYOND_CHANCE * alarms[i];
	}
	free(missed);
}
