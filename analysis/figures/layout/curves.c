#include "curves.h"

#include "user_axes.h"

#include "base/for_python.h"
#include "base/memory.h"
#include "base/sort_order.h"

#include <assert.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#define HIDDEN .01  /* of the height of a panel: the width of a line */
#define BANDS_MAX 4 /* in a panel */
#define TICS_MAX 8
#define FLAT .2 /* of the height of a panel */

void curves_finish(struct curves *curves)
{
	for (size_t i = 0; i < CURVES_ROWS * curves->n_curves; i++) {
		free(curves->all[i].points);
	}
	free(curves->all);
	free(curves->samples);
	pivot_close(&curves->heights);
	free(curves->left_out);
	layout_free(&curves->layout);
	theories_finish(&curves->theories);
}

bool curves_read(struct curves *curves, const char *table, const char *const *columns, size_t n_needed,
	size_t n_columns, struct results_error *error)
{
	const struct block *block = job_table(curves->job, table, &curves->schema, error);
	const struct table_schema *schema = curves->schema;
	int run = block != NULL ? schema_find(schema, "run") : -1, at[1 + CURVES_VALUES];
	bool known = run >= 0;
	for (size_t c = 0; known && c < n_columns; c++) {
		at[c] = schema_find(schema, columns[c]);
		known = at[c] >= 0 || c >= n_needed;
	}
	if (!known) {
		return false;
	}
	curves->samples = memory_zeroed(block->n_rows, sizeof(*curves->samples));
	for (size_t i = 0; i < block->n_rows; i++) {
		struct sample *sample = &curves->samples[curves->n];
		sample->row = frame_row(curves->job->frame, block_get(block, schema, i, (size_t)run).integer);
		if (sample->row == SIZE_MAX) {
			continue;
		}
		sample->replication = curves->job->frame->replication[sample->row];
		bool whole = true;
		for (size_t c = 0; c < n_columns; c++) {
			double *value = c == 0 ? &sample->x : &sample->values[c - 1];
			*value = at[c] >= 0 ? block_number(block, schema, i, (size_t)at[c]) : NAN;
			whole = whole && (c >= n_needed || isfinite(*value));
		}
		curves->n += whole;
	}
	return true;
}

/* A digest of a sample's numbers. */
static double digest(const struct sample *sample)
{
	uint64_t digest = 0;
	for (size_t i = 0; i <= CURVES_VALUES; i++) {
		double value = i == 0 ? sample->x : sample->values[i - 1];
		uint64_t bits = 1; /* all undefined values are equal */
		if (!isnan(value)) {
			memcpy(&bits, &value, sizeof(bits));
		}
		digest = (digest ^ bits) * UINT64_C(0x9e3779b97f4a7c15);
		digest ^= digest >> 32;
	}
	return (double)(digest >> 32);
}

static int compare(const void *x, const void *y)
{
	const struct sample *a = x, *b = y;
	return a->cell != b->cell              ? ORDER(a->cell, b->cell)
		: a->replication != b->replication ? ORDER(a->replication, b->replication)
		: a->row != b->row                 ? ORDER(a->row, b->row)
		: a->x != b->x                     ? ORDER(a->x, b->x)
										   : ORDER(a->values[0], b->values[0]);
}

static void assign_keys(struct curves *curves)
{
	static const struct column column = {.name = "this figure", .unit = ""};
	const struct figure_job *job = curves->job;
	struct layout *layout = &curves->layout;
	curves->looks = curves->looks != NULL ? curves->looks : curves->kpis[0];
	if (curves->looks == NULL) {
		curves->looks = job_quantity(job, &column);
		for (size_t i = 0; i < curves->n; i++) {
			double *sum = &curves->looks->values[curves->samples[i].row];
			*sum = fmax(*sum, 0) + digest(&curves->samples[i]);
		}
	}
	const double *sets[CURVES_KPIS] = {curves->looks->values};
	size_t n_sets = 1;
	for (; n_sets < CURVES_KPIS && curves->kpis[n_sets] != NULL; n_sets++) {
		sets[n_sets] = curves->kpis[n_sets]->values;
	}
	layout_init(layout, job->frame, sets, n_sets, job_kept_keys(job) | (curves->x >= 0 ? UINT64_C(1) << curves->x : 0));
	for (size_t row = 0; curves->left_out != NULL && row < job->frame->n_rows; row++) {
		layout->selected[row] &= !curves->left_out[row];
	}
	layout->pools = curves->pools;
	layout->marks_all = curves->samples != NULL;
	for (size_t k = 0; k < CURVES_KPIS && curves->kpis[k] != NULL && curves->samples == NULL; k++) {
		layout_hide_latencies(layout, curves->kpis[k]->column);
	}
	if (curves->x >= 0) {
		layout_assign(layout, AXIS_X, (size_t)curves->x);
		curves->counts_attackers |= factor_counts_nodes(&job->frame->factors[curves->x]);
	}
	if (curves->has_parts) {
		layout_fill(layout, AXIS_PANEL, SIZE_MAX);
	}
	layout_lines(layout, job->by, curves->max_panels);
}

/* Does the run repeat the one at the first level of an inert key? */
static bool is_copy(const struct layout *layout, size_t row)
{
	bool is = false;
	for (size_t f = 0; f < layout->frame->n_factors; f++) {
		is |= (layout->inert_keys >> f & 1) != 0 && layout->frame->factors[f].of_row[row] > 0;
	}
	return is;
}

/* Keeps the samples of the runs that count, and sorts them. Identical runs count once. */
static void select_samples(struct curves *curves)
{
	const struct layout *layout = &curves->layout;
	const struct axis *panels = &layout->axes[AXIS_PANEL], *colours = &layout->axes[AXIS_COLOUR];
	struct pivot *pivot = &curves->heights;
	pivot_open(pivot, &layout->request);
	pivot_measure(pivot, curves->looks->column, curves->looks->values);
	size_t n = 0;
	for (size_t i = 0; i < curves->n; i++) {
		const size_t row = curves->samples[i].row;
		const struct pivot_cell *cell = pivot->counted[row] ? &pivot->cells[pivot->of_row[row]] : NULL;
		if (cell != NULL && !(curves->pools && is_copy(layout, row)) &&
			(!cell->identical || layout->frame->point[row] == row)) {
			curves->samples[n] = curves->samples[i];
			curves->samples[n++].cell = panels->of_row[row] * colours->n + colours->of_row[row];
		}
	}
	curves->n = n;
	sort_stable(curves->samples, n, sizeof(*curves->samples), compare);
}

bool curves_place(struct curves *curves, size_t n_rows, struct results_error *error)
{
	struct layout *layout = &curves->layout;
	assign_keys(curves);
	for (size_t k = 0; k < CURVES_KPIS && curves->kpis[k] != NULL; k++) {
		layout_show(layout, curves->kpis[k]);
	}
	if (curves->samples != NULL) {
		layout_show(layout, curves->looks);
		select_samples(curves);
	}
	if (!job_fits(curves->job, layout, false, error)) {
		return false;
	}
	const size_t n_colours = layout->axes[AXIS_COLOUR].n;
	curves->n_rows = n_rows;
	curves->n_curves = layout->axes[AXIS_PANEL].n * n_colours;
	curves->all = memory_zeroed(CURVES_ROWS * curves->n_curves, sizeof(*curves->all));
	for (size_t cell = 0, end = 0; cell < curves->n_curves; cell++) {
		struct curve curve = {.panel = cell / n_colours, .colour = cell % n_colours};
		if (curves->samples != NULL) {
			curve.samples = curves->samples + end;
			curve.troubles = curve_estimate(&curve, curves->looks, 0).troubles;
			for (; end < curves->n && curves->samples[end].cell == cell; end++) {
				curve.n_samples++;
			}
		}
		for (size_t row = 0; row < n_rows; row++) {
			curves->all[row * curves->n_curves + cell] = curve;
		}
	}
	return true;
}

void curve_add(struct curve *curve, double x, struct interval y)
{
	curve->points = memory_grow(curve->points, sizeof(*curve->points), curve->n + 1, &curve->capacity);
	curve->points[curve->n++] = (struct point){x, y, NAN};
}

static struct point *add_estimate(struct curve *curve, double x, struct estimate estimate)
{
	curve_add(curve, x, estimate.y);
	struct point *point = &curve->points[curve->n - 1];
	memcpy(point->runs, estimate.runs, sizeof(point->runs));
	point->n_runs = estimate.n_runs;
	point->troubles = estimate.troubles;
	point->cut_short = estimate.cut_short;
	return point;
}

void curves_fill(struct curves *curves, const struct shown_kpi *along)
{
	curves->replications.uneven = curves->layout.replications.uneven;
	curves->layout.has_log_x = (curves->job->request->logarithmic & FIGURE_X) != 0 ||
		curves->job->kind == &figure_scaling;
	curves->theory = job_theory(curves->job, &curves->theories, curves->kpis[0]);
	for (size_t c = 0; c < curves->n_rows * curves->n_curves; c++) {
		struct curve *curve = &curves->all[c];
		curve->kpi = curves->kpis[c / curves->n_curves];
		for (size_t i = 0; i < curves->layout.axes[AXIS_X].n; i++) {
			const double x = along != NULL ? curve_estimate(curve, along, i).y.mean
										   : layout_x_number(&curves->layout, i);
			struct point *point = add_estimate(curve, x, curve_estimate(curve, curve->kpi, i));
			point->y.n = isnan(x) ? 0 : point->y.n;
			if (along != NULL) {
				troubles_add_of_x(&point->troubles, curve_estimate(curve, along, i).troubles);
			}
			point->expected = along == NULL ? curve_estimate(curve, curves->theory, i).y.mean : NAN;
		}
	}
}

/* The number of samples of the run that has the first of n. */
static size_t count_of_run(const struct sample *samples, size_t n)
{
	size_t low = 1;
	while (low < n) {
		const size_t middle = low + (n - low) / 2;
		if (samples[middle].row == samples->row) {
			low = middle + 1;
		} else {
			n = middle;
		}
	}
	return low;
}

/* Gives the pivot `heights` each run's height at x. */
static void measure_heights(struct curves *curves, double x, const struct height *height)
{
	static const struct column number = {.name = "height", .unit = ""},
							   share = {.name = "height", .unit = "share", .sort = SORT_SHARE};
	double *values = memory_zeroed(curves->layout.frame->n_rows, sizeof(*values));
	for (size_t i = 0; i < curves->layout.frame->n_rows; i++) {
		values[i] = NAN;
	}
	for (size_t i = 0, n; i < curves->n; i += n) {
		n = count_of_run(&curves->samples[i], curves->n - i);
		values[curves->samples[i].row] = height->at(&curves->samples[i], n, x, height->of);
	}
	pivot_measure(&curves->heights, height->is_share ? &share : &number, values);
	curves->omits_settings |= curves->heights.n_omissions > curves->looks->pivot.n_omissions;
	free(values);
}

void curves_average(struct curves *curves, size_t row, double x, const struct height *height)
{
	measure_heights(curves, x, height);
	for (size_t c = 0; c < curves->n_curves; c++) {
		struct curve *curve = &curves->all[row * curves->n_curves + c];
		const size_t place[AXIS_N] = {[AXIS_COLOUR] = curve->colour, [AXIS_PANEL] = curve->panel};
		add_estimate(curve, x, estimate_of(layout_cell(&curves->layout, &curves->heights, place), height->scale));
	}
}

void curves_split(struct curves *curves, size_t n, const char *const *names, const size_t *styles)
{
	struct axis *colours = &curves->layout.axes[AXIS_COLOUR];
	assert(curves->has_parts);
	assert(colours->n == 1);
	struct curve *whole = curves->all;
	curves->n_curves *= n;
	curves->all = memory_zeroed(CURVES_ROWS * curves->n_curves, sizeof(*curves->all));
	for (size_t c = 0; c < curves->n_curves; c++) {
		curves->all[c] = whole[c / n];
		curves->all[c].colour = c % n;
	}
	free(whole);
	free(colours->names[0]);
	free(colours->names);
	free(colours->styles);
	colours->n = n;
	colours->names = memory_zeroed(n, sizeof(*colours->names));
	colours->styles = memcpy(memory_zeroed(n, sizeof(*styles)), styles, n * sizeof(*styles));
	for (size_t i = 0; i < n; i++) {
		colours->names[i] = memory_copy_text(names[i]);
	}
}

void curves_average_part(struct curves *curves, size_t part, double x, const struct height *height)
{
	measure_heights(curves, x, height);
	const struct axis *axes = curves->layout.axes;
	for (size_t p = 0; p < axes[AXIS_PANEL].n; p++) {
		const struct pivot_cell *cell = &curves->heights.cells[curves->heights.of_row[axes[AXIS_PANEL].rows[p]]];
		add_estimate(&curves->all[p * axes[AXIS_COLOUR].n + part], x, estimate_of(cell, height->scale));
	}
}

void curve_make_dense(struct curve *curve, size_t every, bool trim)
{
	size_t n = 0;
	for (size_t i = 0; i < curve->n; i++) {
		struct interval *y = &curve->points[i].y;
		y->low = isnan(y->low) ? y->mean : y->low; /* the band narrows to the curve */
		y->high = isnan(y->high) ? y->mean : y->high;
		if (y->n > 0 || !trim) {
			curve->points[n++] = curve->points[i];
		}
	}
	curve->n = n;
	curve->every = every;
	curve->first = 1 + every * (curve->colour % 6 + 1) / 7;
}

void curve_make_steps(struct curve *curve, double width)
{
	assert(curve->every > 0);
	curve->points = memory_grow(curve->points, sizeof(*curve->points), 2 * curve->n, &curve->capacity);
	for (size_t i = curve->n; i-- > 0;) {
		curve->points[2 * i + 1] = curve->points[i];
		curve->points[2 * i] = curve->points[2 * i + 1];
		curve->points[2 * i + 1].x += width;
	}
	curve->n *= 2;
	curve->every *= 2;
	curve->first *= 2;
	curve->step = width;
}

/* Extends the range of a row of panels, and that of the numbers of replications. */
static void find_range(struct curves *curves, struct reach *reach, const struct curve *curve)
{
	for (size_t i = 0; i < curve->n; i++) {
		const struct interval *y = &curve->points[i].y;
		if (y->n == 0) {
			if (curve->points[i].troubles.worst == WORST_UNBOUNDED) {
				replications_add(&curves->replications, curves->layout.replications.most);
			}
			continue;
		}
		double expected = curve->points[i].expected;
		double ends[] = {y->mean, y->low, expected};
		for (int e = 0; e < 3; e++) {
			reach->positive = ends[e] > 0 ? fmin(reach->positive, ends[e]) : reach->positive;
		}
		reach->low = fmin(reach->low, fmin(y->mean, expected));
		reach->high = fmax(fmax(reach->high, expected), fmax(y->mean, y->high));
		reach->end = fmax(reach->end, curve->points[i].x);
		replications_add(&curves->replications, y->n);
	}
}

/* Are two replications behind the points, or so few that some interval covers half of its axis? */
static bool intervals_say_nothing(const struct curves *curves, size_t n_rows)
{
	bool useless = false;
	for (size_t row = 0; row < n_rows; row++) {
		double low = 0, high = 0, widest = 0;
		for (size_t c = 0; c < curves->n_curves; c++) {
			const struct curve *curve = &curves->all[row * curves->n_curves + c];
			for (size_t i = 0; i < curve->n; i++) {
				const struct point *point = &curve->points[i];
				low = point->y.n > 0 ? fmin(low, point->y.mean) : low;
				high = point->y.n > 0 ? fmax(high, point->y.mean) : high;
				widest = point->y.n > 1 && point->n_runs > 1 ? fmax(widest, point->y.high - point->y.low) : widest;
			}
		}
		useless |= widest > (curves->replications.most == 2 ? 0 : (high - low) / 2);
	}
	return useless && curves->replications.most <= FEW_RUNS;
}

/* Replaces each interval by the range of its runs. */
static void span_runs(struct curves *curves, size_t row)
{
	curves->reach[row] = (struct reach){INFINITY, -INFINITY, INFINITY, -INFINITY};
	for (size_t c = 0; c < curves->n_curves; c++) {
		struct curve *curve = &curves->all[row * curves->n_curves + c];
		for (size_t i = 0; i < curve->n; i++) {
			struct point *point = &curve->points[i];
			point->undrawn = point->y;
			point->y.low = point->y.high = point->y.mean;
			for (size_t r = 0; r < point->n_runs; r++) {
				point->y.low = fmin(point->y.low, point->runs[r]);
				point->y.high = fmax(point->y.high, point->runs[r]);
			}
		}
		find_range(curves, &curves->reach[row], curve);
	}
}

bool curve_skips(const struct curves *curves, const struct curve *curve, size_t i)
{
	return curves->counts_attackers && curve->kpi != NULL && i > 0 &&
		skips_a_count(curve->kpi, curve->points[i - 1].x, curve->points[i].x);
}

void curves_measure(struct curves *curves)
{
	for (size_t row = 0; row < curves->n_rows; row++) {
		curves->reach[row] = (struct reach){INFINITY, -INFINITY, INFINITY, -INFINITY};
		for (size_t c = row * curves->n_curves; c < (row + 1) * curves->n_curves; c++) {
			find_range(curves, &curves->reach[row], &curves->all[c]);
			for (size_t i = 0; i < curves->all[c].n; i++) {
				curves->skips_counts |= curve_skips(curves, &curves->all[c], i);
			}
		}
	}
	struct marks marks = {0};
	layout_find_marks(&curves->layout, curves->samples == NULL, &marks);
	/* A band would narrow to nothing at a point without an interval, which would then look the most certain. */
	const bool has_bars = curves->skips_counts || marks.omits || curves->layout.axes[AXIS_COLOUR].n > BANDS_MAX;
	curves->spread = has_bars ? SPREAD_BARS : SPREAD_BAND;
	curves->spread = intervals_say_nothing(curves, curves->n_rows) ? SPREAD_RUNS : curves->spread;
	for (size_t row = 0; row < curves->n_rows && curves->spread == SPREAD_RUNS; row++) {
		span_runs(curves, row);
	}
}

void curves_caption_item(struct curves *curves, size_t i, bool first)
{
	const struct axis *colours = &curves->layout.axes[AXIS_COLOUR], *panels = &curves->layout.axes[AXIS_PANEL];
	bool panel = panels->n > 1, colour = colours->n > 1;
	bool commas = (panel && colour) || names_hold_commas(colours->names, colours->n) ||
		names_hold_commas(panels->names, panels->n);
	curves_caption_add(curves, "%s%s%s%s%s",
		first        ? ""
			: commas ? "; "
					 : ", ",
		panel ? panels->names[i / colours->n] : "", panel && colour ? ", " : "",
		colour ? colours->names[i % colours->n] : "",
		!panel && !colour ? ""
			: commas      ? ": "
						  : " ");
}

void curves_caption(struct curves *curves, const char *start, const char *interval)
{
	char count[64], kinds[64], own[100];
	snprintf(own, sizeof(own), "95 %% CIs (%s)", layout_interval_words(&curves->layout, kinds));
	if (curves->replications.most <= 1) {
		curves_caption_add(curves, "Curves are from one replication.");
	} else if (curves->spread == SPREAD_RUNS) {
		curves_caption_add(curves, "%s %s, which %s show.", start, replications_text(curves->replications, count),
			curves->all[0].every > 0 ? "thin lines" : "small dots");
	} else {
		const char *bars = curves->all[0].every > 1 ? "error bars at some points" : "error bars";
		curves_caption_add(curves, "%s %s, and %s are %s.", start, replications_text(curves->replications, count),
			curves->spread == SPREAD_BARS ? bars : "bands", interval != NULL ? interval : own);
	}
	curves_caption_add(curves, "%s", curves->skips_counts ? " " SKIPPED_COUNTS : "");
	theories_describe(&curves->theories, curves->caption, sizeof(curves->caption));
	layout_describe(&curves->layout, curves->caption, sizeof(curves->caption));
	if (curves->omits_settings) {
		curves_caption_add(curves, " A setting with no value in one curve is omitted from all.");
	}
}

void curves_along_y(const struct curves *curves, size_t row, const struct quantity *quantity, struct panel *panel)
{
	const struct reach *reach = &curves->reach[row];
	panel->y_label = quantity_axis(quantity);
	panel->y_min = panel->log_y ? reach->positive : fmin(0, reach->low) * 1.06;
	panel->y_max = reach->high > 0 ? reach->high * 1.06 : 1;
	panel->y_whole = quantity->share;
	panel->y_data = (struct figure_range){reach->low, reach->high};
}

/* The upper end of a panel's curves and bands. */
static double panel_end(const struct curves *curves, size_t row, size_t p)
{
	size_t n_colours = curves->layout.axes[AXIS_COLOUR].n;
	const struct curve *all = &curves->all[row * curves->n_curves + p * n_colours];
	double end = 0;
	for (size_t c = 0; c < n_colours; c++) {
		for (size_t i = 0; i < all[c].n; i++) {
			const struct interval *y = &all[c].points[i].y;
			end = y->n > 0 ? fmax(end, fmax(y->mean, y->high)) : end;
		}
	}
	return end;
}

/* Are two colours less than a line apart in all panels? */
static bool colours_hide(
	const struct curves *curves, const struct curves_drawing *drawing, size_t n_rows, size_t a, size_t b)
{
	const size_t n_colours = curves->layout.axes[AXIS_COLOUR].n;
	bool seen = false, near = true;
	for (size_t i = 0; i < n_rows * curves->n_curves && near; i += n_colours) {
		const size_t row = i / curves->n_curves;
		const struct panel *panel = &drawing->panels[row];
		const struct curve *p = &curves->all[i + a], *q = &curves->all[i + b];
		const struct figure_range asked = range_on_axis(&curves->job->request->y_range, panel->y_label);
		const double low = range_is_given(&asked) ? asked.low : panel->y_min;
		const double high = range_is_given(&asked) ? asked.high : panel_end(curves, row, p->panel);
		near = p->n == q->n;
		for (size_t k = 0; k < p->n && near; k++) {
			const struct point *u = &p->points[k], *v = &q->points[k];
			const double apart = axis_distance(u->y.mean, v->y.mean, low, high, panel->log_y);
			near = (u->y.n > 0) == (v->y.n > 0) &&
				(u->y.n == 0 ||
					(axis_distance(u->x, v->x, panel->x_min, panel->x_max, panel->log_x) <= HIDDEN &&
						(u->y.mean == v->y.mean || apart <= HIDDEN)));
			seen |= u->y.n > 0;
		}
	}
	return near && seen;
}

/* " Some curves coincide: tendermint ≈ qbft ≈ pbft; raft ≈ jolteon." */
static void say_coinciding(struct curves *curves, const struct curves_drawing *drawing, size_t n_rows)
{
	const struct axis *colours = &curves->layout.axes[AXIS_COLOUR];
	bool told[LEGEND_MAX] = {false}, some = false;
	for (size_t a = 0; a < colours->n; a++) {
		for (size_t b = a + 1, n = 0; b < colours->n && !told[a]; b++) {
			if (told[b] || !colours_hide(curves, drawing, n_rows, a, b)) {
				continue;
			}
			if (n++ == 0) {
				curves_caption_add(curves, "%s%s", some ? "; " : " Some curves coincide: ", colours->names[a]);
			}
			curves_caption_add(curves, " ≈ %s", colours->names[b]);
			told[b] = some = true;
		}
	}
	curves_caption_add(curves, "%s", some ? "." : "");
}

/* Does a table have no value for this colour in any panel? */
static bool has_no_curve(const struct curves *curves, size_t colour)
{
	size_t n_points = 0;
	for (size_t i = colour; i < curves->n_rows * curves->n_curves; i += curves->layout.axes[AXIS_COLOUR].n) {
		n_points += curves->all[i].n;
	}
	return curves->samples != NULL && n_points == 0;
}

/* The notes of a single panel follow the names, for which `texts` has room. */
static void fill_legend(
	struct curves *curves, const struct curves_drawing *drawing, char texts[][5 * LABEL_MAX], struct page *page)
{
	const struct axis *colours = &curves->layout.axes[AXIS_COLOUR];
	page->legend_heading = colours->heading;
	for (size_t c = 0; c < colours->n; c++) {
		const struct curve *curve = &curves->all[c];
		const char *note = curves->layout.axes[AXIS_PANEL].n == 1 ? curve->note : "";
		if (colours->n == 1 && note[0] == '\0' && !curves->has_parts) {
			break;
		}
		if (note[0] == '\0' && drawing->instead == NULL && has_no_curve(curves, c)) {
			curves_caption_add(curves, " The group \"%s\" has no values.", colours->names[c]);
			continue;
		}
		const bool has_number = note[0] != '\0' && strcmp(note, troubles_sign(&curve->troubles)) != 0;
		bool both = has_number && colours->names[c][0] != '\0';
		snprintf(texts[c], sizeof(texts[c]), "%s%s%s", colours->names[c], both ? ": " : "", note);
		struct legend_item item = {LEGEND_LINE, colours->styles[c], texts[c]};
		if (curve->every > 0 || drawing->instead != NULL) {
			item = (struct legend_item){LEGEND_STROKE, plot_style(colours->styles[c]), texts[c]};
		}
		page->legend[page->n_legend++] = item;
	}
	if (drawing->diagonal != NULL && page->n_legend < LEGEND_MAX) {
		page->legend[page->n_legend++] = (struct legend_item){LEGEND_STROKE, STYLE_GUIDE, drawing->diagonal};
	}
	for (size_t i = 0; i < 2 && page->n_legend < LEGEND_MAX; i++) {
		page->legend[page->n_legend] = drawing->more[i];
		page->n_legend += drawing->more[i].text != NULL;
	}
}

/* Would the curves of some panel lie flat on a shared y axis? */
static bool some_flat(const struct curves *curves, const struct curves_drawing *drawing, size_t n_rows)
{
	for (size_t row = 0; row < n_rows; row++) {
		const struct panel *panel = &drawing->panels[row];
		for (size_t i = 0; i < curves->layout.axes[AXIS_PANEL].n && !panel->log_y && panel->y_min == 0; i++) {
			double end = panel_end(curves, row, i);
			if (end > 0 && end < FLAT * panel->y_max) {
				return true;
			}
		}
	}
	return false;
}

enum figure_outcome curves_draw(
	struct curves *curves, const struct curves_drawing *drawing, const void *of, struct results_error *error)
{
	const struct axis *panels = &curves->layout.axes[AXIS_PANEL], *colours = &curves->layout.axes[AXIS_COLOUR];
	bool grid = drawing->n_rows == 0;
	char title[400];
	struct layout named = curves->layout;
	named.axes[AXIS_X].n_factors = 0; /* the axis names its key */
	layout_title(&named, drawing->title, title, sizeof(title));
	for (struct curve *curve = curves->all; curve < curves->all + curves->n_rows * curves->n_curves; curve++) {
		text_append(curve->note, sizeof(curve->note), "%s", curve->every > 0 ? troubles_sign(&curve->troubles) : "");
	}
	say_coinciding(curves, drawing, grid ? 1 : drawing->n_rows);
	curves_caption_add(curves, "%s", curves_nest_markers(curves, drawing) ? " " NESTED_MARKERS : "");
	layout_describe_runs(&curves->layout, curves->samples == NULL && curves->spread != SPREAD_RUNS, curves->caption,
		sizeof(curves->caption));
	size_t n_rows = grid ? 1 : drawing->n_rows;
	const bool own_y = some_flat(curves, drawing, n_rows);
	curves_caption_add(curves, "%s", own_y ? " Each panel has its own y axis." : "");
	size_t columns = grid ? grid_columns(panels->n) : panels->n;
	struct page page = {.title = title,
		.caption = curves->caption,
		.wide = panels->n > 1,
		.columns = columns,
		.n_panels = grid ? panels->n : 0,
		.rows = drawing->n_rows,
		.panel_pt = drawing->panel_pt > 0 ? drawing->panel_pt
			: panels->n > columns         ? 100
										  : 130,
		.panels = panels->n > 1 ? panels : NULL,
		.x_label = drawing->panels[0].x_label.text,
		.top_pt = drawing->top_pt,
		.inner_x = panels->n % columns != 0,
		.shared_y = !own_y};
	for (size_t row = 0; row < n_rows; row++) {
		page_fit_label(&page, drawing->panels[row].y_label);
	}
	char texts[LEGEND_MAX][5 * LABEL_MAX];
	double tics[TICS_MAX];
	fill_legend(curves, drawing, texts, &page);
	page.x_tics = tics;
	for (size_t i = 0;
		 drawing->tics_at_points && drawing->panels[0].log_x && curves->all[0].n <= TICS_MAX && i < curves->all[0].n;
		 i++) {
		tics[page.n_x_tics++] = curves->all[0].points[i].x;
	}
	struct plot plot;
	plot_measure(&plot, curves->job->request, &page);
	page.top_pt += curves_notes_pt(curves, &plot);
	if (!plot_begin(&plot, curves->job->request, curves->job->name, &page, error)) {
		return FIGURE_FAILED;
	}
	for (size_t i = 0; i < n_rows * panels->n; i++) {
		size_t row = i / panels->n, column = i % panels->n;
		struct panel panel = drawing->panels[row];
		panel.column = column % columns;
		panel.row = grid ? column / columns : row;
		panel.title = row == 0 ? panels->names[column] : NULL;
		panel.x_min = drawing->panels[0].x_min;
		panel.x_max = drawing->panels[0].x_max;
		double end = own_y && !panel.log_y && panel.y_min == 0 ? panel_end(curves, row, column) : 0;
		panel.y_max = end > 0 ? end * 1.06 : panel.y_max;
		plot_panel(&plot, &panel);
		curves_draw_panel(
			curves, drawing, &curves->all[row * curves->n_curves + column * colours->n], &panel, &plot, of);
	}
	theories_log(&curves->theories, curves->job->request->log);
	return plot_end(&plot, error) ? FIGURE_DRAWN : FIGURE_FAILED;
}

enum figure_outcome draw_with_added_kpis(struct figure_job *job, curves_figure *draw, struct results_error *error)
{
	/* The first attempt has curves of its own, so that the second one starts afresh. */
	struct figure_job attempt = *job;
	struct curves curves = {.job = &attempt, .x = job->curves->x, .max_panels = job->curves->max_panels};
	attempt.curves = &curves;
	const enum figure_outcome outcome = draw(&attempt, true, error);
	curves_finish(&curves);
	return outcome == FIGURE_NOTHING ? draw(job, false, error) : outcome;
}

bool curves_choose_x(struct curves *curves, struct results_error *error)
{
	const struct figure_job *job = curves->job;
	const char *asked = job->request->x;
	size_t most = asked != NULL ? 1 : 2;
	for (size_t f = 0; f < job->frame->n_factors; f++) {
		const struct factor *factor = &job->frame->factors[f];
		if ((asked == NULL || (int)f == frame_factor(job->frame, asked)) && factor->n_levels > most &&
			(int)f != job->by && factor_is_number(factor)) {
			curves->x = (int)f;
			most = factor->n_levels;
		}
	}
	if (asked != NULL && frame_factor(job->frame, asked) < 0) {
		job_refuse_key(job->frame, asked, error);
	} else if (curves->x < 0 && asked != NULL) {
		snprintf(error->text, sizeof(error->text),
			FOR_CALLER(
				"`%.100s` must be swept over at least two numbers, or over lists of different lengths; [[`--kind box --by |kind=\"box\" with by=\"]]%.100s[[`|\"]] "
				"compares other values"),
			asked, asked);
	} else if (curves->x < 0) {
		job_refuse(error, "no swept key has at least three numbers, or lists of different lengths");
	}
	return curves->x >= 0;
}

bool curves_are_spaced(const struct curves *curves)
{
	const size_t n = curves->layout.axes[AXIS_X].n;
	const double whole = log(layout_x_number(&curves->layout, n - 1) / layout_x_number(&curves->layout, 0));
	bool spaced = n <= TICS_MAX;
	for (size_t i = 1; i < n && spaced; i++) {
		char text[32];
		double x = layout_x_number(&curves->layout, i), n_characters = snprintf(text, sizeof(text), "%g", x);
		spaced = log(x / layout_x_number(&curves->layout, i - 1)) >= whole * .04 * (n_characters + .5);
	}
	return spaced;
}

struct estimate curve_estimate(const struct curve *curve, const struct shown_kpi *kpi, size_t x)
{
	return estimate_at(kpi, (size_t[AXIS_N]){[AXIS_X] = x, [AXIS_COLOUR] = curve->colour, [AXIS_PANEL] = curve->panel});
}
