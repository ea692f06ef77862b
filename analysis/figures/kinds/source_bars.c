/* sources: a bar for each source of a table, with its name and the error of its own reports. The bars are those of one run,
 * since replications read the same rows. */
#include "base/memory.h"
#include "base/sort_order.h"
#include "figures/figure_job.h"
#include "runs/study_keys.h"
#include "results/names.h"
#include "figures/layout/text_width.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#define SHOWN_MAX 40
#define NAME_CHARACTERS 30

/* The first of these that the sources have is shown. */
static const struct measure {
	const char *column, *label;
	double factor;
	bool more_is_better;
} measures[] = {
	{"mae", "mean absolute error", 1, false},
	{"accuracy", "accuracy", 100, true},
	{"reports", "reports", 1, true},
};

#define N_MEASURES (sizeof(measures) / sizeof(measures[0]))

struct bar {
	double value, rank;
	size_t row;
	char name[4 * NAME_CHARACTERS + 4];
	const char *whole;
};

struct sources {
	const struct block *block;
	const struct table_schema *schema;
	size_t run_column, name_column, first, n; /* the rows of the run that is shown */
	const struct measure *measure;
	size_t value_column;
	struct bar *bars;
	size_t n_bars, n_valued;
	char numbers[CAPTION_MAX]; /* explains the numbers that stand for long names */
};

static int64_t run_of(const struct sources *sources, size_t row)
{
	return block_get(sources->block, sources->schema, row, sources->run_column).integer;
}

static const char *name_of(const struct sources *sources, size_t row)
{
	return block_get(sources->block, sources->schema, row, sources->name_column).string;
}

static double value_of(const struct sources *sources, size_t row)
{
	return block_number(sources->block, sources->schema, row, sources->value_column);
}

/* Finds the first selected run whose sources have names. */
static bool find_run(struct sources *sources, const struct frame *frame)
{
	const int run = schema_find(sources->schema, "run"), name = schema_find(sources->schema, "source");
	const size_t n_rows = run < 0 || name < 0 ? 0 : sources->block->n_rows;
	sources->run_column = (size_t)run;
	sources->name_column = (size_t)name;
	while (sources->first < n_rows &&
		(frame_row(frame, run_of(sources, sources->first)) == SIZE_MAX || *name_of(sources, sources->first) == '\0')) {
		sources->first++;
	}
	while (sources->first + sources->n < n_rows &&
		run_of(sources, sources->first + sources->n) == run_of(sources, sources->first)) {
		sources->n++;
	}
	return sources->n > 0;
}

static int by_rank(const void *left, const void *right)
{
	const struct bar *a = left, *b = right;
	return a->rank != b->rank ? ORDER(a->rank, b->rank) : ORDER(a->row, b->row);
}

/* Sorts the sources, the best first. Of too many, it keeps the best and the worst. */
static void make_bars(struct sources *sources)
{
	struct bar *bars = sources->bars;
	size_t n = 0;
	for (size_t m = 0; m < N_MEASURES && n == 0; m++) {
		const int column = schema_find(sources->schema, measures[m].column);
		sources->measure = &measures[m];
		sources->value_column = (size_t)column;
		for (size_t row = sources->first; column >= 0 && row < sources->first + sources->n; row++) {
			const double value = measures[m].factor * value_of(sources, row);
			bars[n] = (struct bar){value, measures[m].more_is_better ? -value : value, row};
			n += isfinite(value) != 0;
		}
	}
	sort_stable(bars, n, sizeof(*bars), by_rank);
	sources->n_valued = sources->n_bars = n;
	if (n > SHOWN_MAX) {
		memmove(bars + SHOWN_MAX / 2, bars + n - SHOWN_MAX / 2, SHOWN_MAX / 2 * sizeof(*bars));
		sources->n_bars = SHOWN_MAX;
	}
}

static void name_bars(struct sources *sources, struct given_names *given)
{
	const char *whole[SHOWN_MAX];
	for (size_t i = 0; i < sources->n_bars; i++) {
		const char *own = name_of(sources, sources->bars[i].row);
		sources->bars[i].whole = whole[i] = given_name(given, own) != NULL ? given_name(given, own) : own;
	}
	struct short_names shortened = names_shorten(
		whole, sources->n_bars, (struct name_room){NAME_CHARACTERS, LABEL_MAX});
	for (size_t i = 0; i < sources->n_bars; i++) {
		text_clean(sources->bars[i].name, sizeof(sources->bars[i].name), shortened.texts[i], NAME_CHARACTERS);
		name_explain(&shortened, whole, i, sources->numbers, sizeof(sources->numbers));
	}
	short_names_finish(&shortened);
}

static bool other_runs_differ(const struct sources *sources, const struct frame *frame)
{
	bool differ = false;
	for (size_t row = 0, i = 0; row < sources->block->n_rows && !differ; row++, i++) {
		i = row > 0 && run_of(sources, row) != run_of(sources, row - 1) ? 0 : i;
		if (frame_row(frame, run_of(sources, row)) != SIZE_MAX) {
			const double own = value_of(sources, sources->first + i % sources->n), other = value_of(sources, row);
			differ = i >= sources->n || (own != other && !(isnan(own) && isnan(other)));
		}
	}
	return differ;
}

static void write_caption(const struct sources *sources, const struct frame *frame, char *out, size_t size)
{
	snprintf(out, size, "Bars describe each source's own reports%s.",
		frame_speaks_of_faults(frame) ? ", including the faulty ones" : ", before any attack");
	if (other_runs_differ(sources, frame)) {
		text_append(out, size, " The bars are those of run %lld; other runs differ.",
			(long long)run_of(sources, sources->first));
	}
	if (sources->n_bars < sources->n_valued) {
		text_append(
			out, size, " The first and the last %d of %zu sources are shown.", SHOWN_MAX / 2, sources->n_valued);
	}
	if (sources->n_valued < sources->n) {
		text_append(out, size, " Sources without a report of an item with a truth are left out: %zu.",
			sources->n - sources->n_valued);
	}
}

static void draw_bars(const struct sources *sources, struct plot *plot)
{
	const size_t n = sources->n_bars, block = PLOT_BLOCK(plot, NULL, NULL, "place", "value");
	fputs("unset grid\nset grid xtics back ls 22\nset ytics scale 0 (", plot->script);
	for (size_t i = 0; i < n; i++) {
		fprintf(plot->data, "%zu %.10g\n", n - 1 - i, sources->bars[i].value);
		script_name_place(plot, 'y', n - 1 - i, sources->bars[i].whole);
		fputs(i > 0 ? ", " : "", plot->script);
		gnuplot_text(plot->script, sources->bars[i].name, GNUPLOT_FORMAT);
		fprintf(plot->script, " %zu", n - 1 - i);
	}
	fprintf(plot->script,
		")\nplot data index %zu using 2:1:(0):2:($1-0.36):($1+0.36) with boxxyerror fc rgb colour(%zu) fs solid 1 "
		"noborder, \\\n"
		"\t'' index %zu using 2:1:(sprintf($2 < 999.5 ? '%%.3g' : '%%.0f', $2)) with labels left offset 0.4, 0 tc rgb grey_dark font "
		"font_note\n",
		block, plot_style(0), block);
}

static enum figure_outcome draw_page(const struct sources *sources, struct figure_job *job, struct results_error *error)
{
	const char *unit = sources->measure->factor == 100 ? "%" : sources->schema->columns[sources->value_column].unit;
	char caption[CAPTION_MAX], label[LABEL_MAX], title[LABEL_MAX];
	double longest = 0, largest = 0;
	for (size_t i = 0; i < sources->n_bars; i++) {
		longest = fmax(longest, text_pt(sources->bars[i].name, TEXT_PT));
		largest = fmax(largest, sources->bars[i].value);
	}
	snprintf(label, sizeof(label), "%s", sources->measure->label);
	if (*unit != '\0') {
		text_append(label, sizeof(label), " (%s)", unit);
	}
	write_caption(sources, job->frame, caption, sizeof(caption));
	text_append(caption, sizeof(caption), "%s", sources->numbers);
	snprintf(title, sizeof(title), "%s of each source", sources->measure->label);
	const struct page page = {.title = title,
		.caption = caption,
		.panel_pt = 12 * (double)sources->n_bars + 4,
		.left_pt = 16 + longest,
		.x_label = label};
	struct plot plot;
	if (!plot_begin(&plot, job->request, job->name, &page, error)) {
		return FIGURE_FAILED;
	}
	plot_panel(&plot,
		&(struct panel){.x_label = {label, unit},
			.x_max = largest > 0 ? 1.19 * largest : 1,
			.y_min = -.6,
			.y_max = (double)sources->n_bars - .4});
	draw_bars(sources, &plot);
	return plot_end(&plot, error) ? FIGURE_DRAWN : FIGURE_FAILED;
}

static enum figure_outcome draw(struct figure_job *job, struct results_error *error)
{
	static const char nothing[] =
		"the file has no named sources (scenario: a table of sources, and `record: [readings]`)";
	struct sources sources = {0};
	sources.block = job_table(job, "sources", &sources.schema, error);
	if (sources.block == NULL || !find_run(&sources, job->frame)) {
		return job_refuse_table(error, nothing);
	}
	sources.bars = memory_zeroed(sources.n, sizeof(*sources.bars));
	make_bars(&sources);
	name_bars(&sources, job->frame->given);
	const enum figure_outcome outcome = sources.n_bars > 0 ? draw_page(&sources, job, error)
														   : job_refuse(error, nothing);
	free(sources.bars);
	return outcome;
}

const struct figure_kind figure_sources = {
	FIGURE("sources", false),
	.summary = "the error or accuracy of each source of a table, by its name",
	.needs = "the table of readings, with named sources",
};
