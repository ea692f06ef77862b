/* synod stats --theory: the mean at each point, beside its theoretical value. */
#include "tables.h"

#include "json_writer.h"
#include "table_parts.h"
#include "base/list_search.h"
#include "runs/theories.h"

#include <math.h>

#define SOURCES_MAX 8
#define FAR 3 /* standard errors; chance alone puts one mean in 370 further off */

struct beside {
	const struct frame *frame;
	struct grid rows;
	const char *sources[SOURCES_MAX]; /* of the theoretical values */
	size_t n_sources, n_far, n_known;
};

/* The mean over a point's runs. `errors` is its difference from theory in standard errors; 0: they are equal; infinite:
 * all runs are equal, and differ from theory. */
struct off {
	size_t n;
	double mean, difference, errors;
};

static struct off off_by(const struct pivot_cell *cell, const struct expected *expected)
{
	const size_t n = cell->estimate.n;
	if (n == 0) {
		return (struct off){0, NAN, NAN, NAN};
	}
	struct off off = {.n = n, .mean = cell->estimate.mean};
	double sd = n > 1 ? gsl_stats_sd(cell->values, 1, n) : 0, least = 1e-12 * fabs(off.mean);
	double error = hypot(sd > least ? sd / sqrt((double)n) : 0, expected->error);
	off.difference = off.mean - expected->value;
	off.errors = fabs(off.difference) <= least ? 0 : n == 1 && error <= 0 ? NAN : off.difference / error;
	return off;
}

static void add_source(struct beside *beside, const char *words)
{
	if (beside->n_sources < SOURCES_MAX && !texts_have(beside->sources, beside->n_sources, words)) {
		beside->sources[beside->n_sources++] = words;
	}
}

static void add_row(struct beside *beside, size_t row, const struct off *off, const struct expected *expected)
{
	struct grid *rows = &beside->rows;
	char buffer[LABEL_MAX];
	bool known = !isnan(expected->value), far = known && fabs(off->errors) > FAR;
	grid_row(rows);
	for (size_t f = 0; f < beside->frame->n_factors; f++) {
		const struct factor *factor = &beside->frame->factors[f];
		cell_show(grid_text(rows, CELL_SETTING, NAMED(factor->name, factor->key), factor->levels[factor->of_row[row]]),
			factor_written(factor, factor->of_row[row], buffer) == buffer ? buffer
																		  : factor->shown[factor->of_row[row]]);
	}
	grid_number(rows, CELL_COUNT, NAMED("n", "n"), (double)off->n);
	grid_number(rows, CELL_NUMBER, NAMED("mean", "mean"), off->mean);
	grid_number(rows, CELL_NUMBER, NAMED("theory", "theory"), expected->value);
	grid_number(rows, CELL_NUMBER, NAMED(.json = "theory_error"), expected->error);
	struct grid_cell *cell = grid_number(rows, CELL_NUMBER, NAMED("off by", "difference"), off->difference);
	if (!known || off->errors == 0) {
		cell_show(cell, known ? "equal" : "");
	}
	cell = grid_number(rows, CELL_EFFECT, NAMED("errors", "standard_errors"), off->errors);
	if (!known || off->errors == 0 || isinf(off->errors)) {
		cell_show(cell, known && isinf(off->errors) ? "all runs" : "");
	}
	cell = grid_text(rows, CELL_WORDS, NAMED("", known ? "source" : "why_not"), expected->words);
	if (known) {
		cell_show(cell, far ? "differs" : "");
		add_source(beside, expected->words);
		beside->n_known += off->n > 0;
		beside->n_far += far;
	}
}

static void print_end(const struct beside *beside, FILE *out)
{
	for (size_t i = 0; i < beside->n_sources; i++) {
		fprintf(
			out, "%s%s%s", i == 0 ? "\nTheory: " : "; ", beside->sources[i], i + 1 == beside->n_sources ? ".\n" : "");
	}
	if (beside->n_known > 0) {
		fprintf(out,
			"n includes identical runs. errors: the difference from theory in standard errors; it is above %d at %zu of %zu points.\n",
			FAR, beside->n_far, beside->n_known);
	}
}

void theory_print(const struct kpi_data *data, FILE *out)
{
	const struct compare_request *request = data->request;
	const struct frame *frame = &data->frame;
	struct theories theories;
	theories_init(&theories, frame, request->theory, request->kpi);
	struct beside beside = {.frame = frame};
	const struct pivot *pivot = &data->grouping.pivot;
	for (const struct pivot_cell *cell = pivot->cells; cell < pivot->cells + pivot->n && theories.of_row != NULL;
		 cell++) {
		const struct off off = off_by(cell, theories.of_row[cell->row]);
		add_row(&beside, cell->row, &off, theories.of_row[cell->row]);
		grid_troubles(&beside.rows, "troubles", cell);
	}
	if (request->format == COMPARE_JSON) {
		struct json json = {out, false};
		json_begin(&json, NULL, '{');
		json_text(&json, "kpi", request->kpi);
		grid_print_json(&beside.rows, &json, "points");
		json_output_end(&json);
	} else {
		const struct column *column = frame_column(frame, request->kpi);
		print_kpi(out, request->kpi, column->sort == SORT_SHARE ? "share" : column->unit);
		fputs(" compared with theory\n\n", out);
		grid_print_kpi(&beside.rows, data, "", out);
		print_end(&beside, out);
		print_caveats(data, pivot, CAVEATS_OF_RUNS | CAVEATS_OF_VALUES, out);
	}
	theories_finish(&theories);
}
