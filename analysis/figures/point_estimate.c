#include "point_estimate.h"

#include "analysis/short_runs.h"
#include "base/memory.h"

#include <assert.h>
#include <math.h>
#include <stdlib.h>

void layout_measure(const struct layout *layout, struct shown_kpi *kpi)
{
	assert(kpi->layout == NULL);
	kpi->layout = layout;
	pivot_open(&kpi->pivot, &layout->request);
	pivot_measure(&kpi->pivot, kpi->column, kpi->values);
}

void layout_show(struct layout *layout, struct shown_kpi *kpi)
{
	assert(layout->n_shown < SETS_MAX);
	layout_measure(layout, kpi);
	layout->shown[layout->n_shown++] = kpi;
	for (size_t f = 0; f < layout->frame->n_factors; f++) { /* a key with one value in each cell is not averaged */
		layout->unassigned[f] &= (kpi->pivot.combined >> f & 1) != 0;
	}
	for (size_t i = 0; i < kpi->pivot.n; i++) {
		const struct pivot_cell *cell = &kpi->pivot.cells[i];
		replications_add(
			&layout->replications, cell->worst == WORST_UNBOUNDED ? cell->estimate.n : estimate_of(cell, 1).y.n);
		layout->replications.uneven |= cell->uneven;
	}
}

static bool is_omitted(const struct pivot *pivot, size_t row)
{
	const struct frame *frame = pivot->request.frame;
	bool omitted = false;
	for (size_t i = 0; i < pivot->n_omissions && !omitted; i++) {
		omitted = true;
		for (size_t f = 0; f < frame->n_factors && omitted; f++) {
			const size_t *levels = frame->factors[f].of_row;
			omitted = (pivot->combined >> f & 1) == 0 || levels[row] == levels[pivot->omissions[i].row];
		}
	}
	return omitted;
}

static void narrow(struct shown_kpi *kpi, const struct pivot *other)
{
	const size_t n_rows = kpi->layout->frame->n_rows;
	if (other->n_omissions == 0) {
		return;
	}
	double *values = memory_zeroed(n_rows, sizeof(*values));
	for (size_t row = 0; row < n_rows; row++) {
		const bool omitted = is_omitted(other, row) || (kpi->narrowed.n > 0 && is_omitted(&kpi->narrowed, row));
		values[row] = omitted ? NAN : kpi->values[row];
	}
	pivot_close(&kpi->narrowed);
	pivot_open(&kpi->narrowed, &kpi->layout->request);
	pivot_measure(&kpi->narrowed, kpi->column, values);
	free(values);
}

void kpis_share_settings(struct shown_kpi *a, struct shown_kpi *b)
{
	narrow(a, &b->pivot);
	narrow(b, &a->pivot);
}

const struct pivot_cell *layout_cell(const struct layout *layout, const struct pivot *pivot, const size_t place[AXIS_N])
{
	static const struct pivot_cell empty = {.estimate = {0, NAN, NAN, NAN}};
	const size_t row = layout_row(layout, place);
	return row == SIZE_MAX ? &empty : &pivot->cells[pivot->of_row[row]];
}

bool cell_is_extreme_share(const struct pivot_cell *cell)
{
	return cell->kind == INTERVAL_LOGIT && cell->estimate.n > 1 &&
		(cell->estimate.mean <= 0 || cell->estimate.mean >= 1);
}

bool cell_is_rough(const struct pivot_cell *cell)
{
	return cell->share_lost > SHARE_LOST_MARKED;
}

struct estimate estimate_of(const struct pivot_cell *cell, double scale)
{
	const struct interval *y = &cell->estimate;
	const struct run_counts *counts = &cell->counts;
	struct estimate estimate = {.y = NO_ESTIMATE,
		.troubles = {counts->n_ended[VERDICT_UNSAFE], counts->n_ended[VERDICT_STALLED], counts->n_overloaded,
			counts->n_marked, cell->worst, cell_is_rough(cell)},
		.cut_short = cell->gaps != 0};
	if (!isfinite(y->mean)) {
		return estimate;
	}
	estimate.y = (struct interval){y->n > 0 ? y->n : 1, y->mean * scale, y->low * scale, y->high * scale};
	for (; y->n <= FEW_RUNS && estimate.n_runs < y->n; estimate.n_runs++) {
		estimate.runs[estimate.n_runs] = cell->values[estimate.n_runs] * scale;
	}
	return estimate;
}

struct estimate estimate_at(const struct shown_kpi *kpi, const size_t place[AXIS_N])
{
	const struct pivot *pivot = kpi->narrowed.n > 0 ? &kpi->narrowed : &kpi->pivot;
	return estimate_of(layout_cell(kpi->layout, pivot, place), kpi->quantity.scale);
}

void interval_write(const struct interval *y, FILE *out)
{
	const double numbers[] = {y->mean, y->low, y->high};
	for (size_t i = 0; i < 3; i++) {
		fprintf(out, y->n == 0 || isnan(numbers[i]) ? " NaN" : " %.10g", numbers[i]);
	}
	fprintf(out, " %zu", y->n);
}

void troubles_write(const struct troubles *troubles, FILE *out)
{
	fprintf(out, " %zu %zu %zu %zu\n", troubles->n_unsafe, troubles->n_stalled, troubles->n_overloaded,
		troubles->n_unfinished);
}

void troubles_add_of_x(struct troubles *troubles, struct troubles of_x)
{
	if (of_x.worst == WORST_AT_LEAST && troubles->worst != WORST_UNBOUNDED) {
		troubles->worst = WORST_AT_LEAST;
	}
	troubles->is_rough |= of_x.is_rough;
}

const char *troubles_prefix(const struct troubles *troubles)
{
	if (troubles->worst == WORST_AT_LEAST) {
		return AT_LEAST_MARK;
	}
	return troubles->is_rough ? ROUGH_MARK : "";
}

const char *troubles_sign(const struct troubles *troubles)
{
	if (troubles->n_unsafe > 0) {
		return UNSAFE_MARK;
	}
	return troubles->n_stalled + troubles->n_overloaded + troubles->n_unfinished > 0 ? TROUBLE_MARK : "";
}

void troubles_mark(
	const struct troubles *troubles, double x, double y, size_t style, struct plot *plot, const struct panel *panel)
{
	const bool has_x = plot->page.x != NULL || (x >= panel->x_min && x <= panel->x_max);
	const bool inside = has_x && y >= panel->y_min && y <= panel->y_max;
	if (has_x && troubles->worst == WORST_UNBOUNDED) {
		/* Along numbers, all curves have the same x. */
		const double lower_pt = plot->page.x != NULL ? 0 : 5 * (double)((style + 3) % 4);
		fprintf(plot->script,
			"set label '" UNBOUNDED_MARK
			"' at first %.10g, graph 1 center offset screen 0, screen %.5f front tc rgb colour(%zu) font font_text\n",
			x, -lower_pt / plot->height, style);
	} else if (inside && troubles_prefix(troubles)[0] != '\0') {
		fprintf(plot->script,
			"set label '%s' at first %.10g, first %.10g center offset screen %.5f, screen %.5f front tc rgb colour(%zu) font font_note\n",
			troubles_prefix(troubles), x, y, -4.5 / plot->width, 4 / plot->height, style);
	}
	if (inside && troubles_sign(troubles)[0] != '\0') {
		fprintf(plot->script,
			"set label '%s' at first %.10g, first %.10g center offset screen %.5f, screen %.5f front tc rgb colour(%zu) font font_note\n",
			troubles_sign(troubles), x, y, 3.5 / plot->width, 4 / plot->height, style);
	}
}
