/* stakes: the stake of each validator over the time of one run, from the table `membership`. Each point of the sweep has a
 * panel. The table has a list of all validators for each review, and a stake holds until the next list. */
#include "figures/figure_job.h"

#include "base/for_python.h"
#include "base/memory.h"
#include "base/note_list.h"
#include "runs/study_keys.h"

#include <math.h>
#include <stdlib.h>

#define PANELS_MAX 12
#define STYLE_UNSEATED 24 /* of style.gp: a grey ring */
#define HEADROOM 1.05     /* above the largest stake */
#define PANEL_PT 100.0

enum { RUN, TIME, NODE, SEAT, MEMBER, ATTACKER, STAKE, COLUMNS };
enum { COLOUR_HONEST = 0, COLOUR_ATTACKER = 4 }; /* as in the figure `seats` */

/* A run's rows of the table. */
struct staked_run {
	size_t first, n_rows, n_validators;
	double end_s, highest;
	bool has_attackers, has_removals;
};

struct stakes_figure {
	const struct block *block;
	const struct table_schema *schema;
	size_t columns[COLUMNS];
	struct staked_run *runs;  /* by row of the frame */
	size_t shown[PANELS_MAX]; /* rows of the frame */
	struct layout layout;
};

static double entry(const struct stakes_figure *figure, size_t row, size_t column)
{
	return block_number(figure->block, figure->schema, row, figure->columns[column]);
}

/* False: the table has no stakes, as if it is that of a module. */
static bool find_columns(struct stakes_figure *figure)
{
	static const char *const names[COLUMNS] = {"run", "time_s", "node", "seat", "member", "attacker", "stake"};
	for (size_t i = 0; i < COLUMNS; i++) {
		const int column = schema_find(figure->schema, names[i]);
		if (column < 0 || figure->schema->columns[column].type == COLUMN_STRING) {
			return false;
		}
		figure->columns[i] = (size_t)column;
	}
	return true;
}

static bool loses_seat(const struct stakes_figure *figure, size_t row)
{
	return entry(figure, row, MEMBER) != 0 && entry(figure, row, SEAT) < 0;
}

/* The fingerprints of two runs differ if their panels do. */
static void find_runs(struct stakes_figure *figure, const struct figure_job *job, double *fingerprints)
{
	const struct shown_kpi *simulated = job_kpi(job, "simulated_s");
	for (size_t i = 0; i < figure->block->n_rows; i++) {
		const size_t row = frame_row(job->frame, (int64_t)entry(figure, i, RUN));
		if (row == SIZE_MAX) {
			continue;
		}
		struct staked_run *run = &figure->runs[row];
		if (run->n_rows++ == 0) {
			run->first = i;
			run->end_s = fingerprints[row] = simulated != NULL ? simulated->values[row] : 0;
		}
		run->n_validators += run->n_rows == 1 || entry(figure, i, NODE) == (double)run->n_validators;
		run->end_s = fmax(run->end_s, entry(figure, i, TIME));
		run->highest = fmax(run->highest, entry(figure, i, STAKE));
		run->has_attackers |= entry(figure, i, ATTACKER) != 0;
		run->has_removals |= loses_seat(figure, i);
		for (size_t column = TIME; column < COLUMNS; column++) {
			fingerprints[row] += entry(figure, i, column) * sqrt((double)(run->n_rows * COLUMNS + column));
		}
	}
}

/* Writes only the reviews that change something, since a long run has thousands. */
static void write_validator(
	const struct stakes_figure *figure, const struct staked_run *run, size_t validator, FILE *out)
{
	double stake = NAN;
	for (size_t row = run->first + validator; row < run->first + run->n_rows; row += run->n_validators) {
		if (entry(figure, row, STAKE) != stake || loses_seat(figure, row)) {
			stake = entry(figure, row, STAKE);
			fprintf(out, "%.10g %.10g %zu %d\n", entry(figure, row, TIME), stake, validator, loses_seat(figure, row));
		}
	}
	fprintf(out, "%.10g %.10g %zu 0\n", run->end_s, stake, validator);
}

static void draw_role(
	const struct stakes_figure *figure, const struct staked_run *run, bool of_attackers, struct plot *plot)
{
	const size_t block = PLOT_BLOCK(
		plot, of_attackers ? "attackers" : "honest validators", NULL, "time (s)", "stake", "node", "loses its seat");
	size_t n_curves = 0;
	for (size_t i = 0; i < run->n_validators; i++) {
		if ((entry(figure, run->first + i, ATTACKER) != 0) == of_attackers) {
			fputs(n_curves++ > 0 ? "\n" : "", plot->data);
			write_validator(figure, run, i, plot->data);
		}
	}
	fputs(n_curves == 0 ? "0 NaN NaN 0\n" : "", plot->data);
	fprintf(plot->script,
		", \\\n\tdata index %zu using 1:2 with steps ls %zu lw 1, \\\n"
		"\tdata index %zu using 1:($4 == 1 ? $2 : NaN) with points ls %d ps 0.8",
		block, plot_style(of_attackers ? COLOUR_ATTACKER : COLOUR_HONEST), block, STYLE_UNSEATED);
}

/* 0: the run has no floor. */
static double floor_of(const struct stakes_figure *figure, size_t p)
{
	const char *text = frame_setting(figure->layout.frame, figure->shown[p], "membership.floor");
	return text != NULL ? strtod(text, NULL) : 0;
}

static void draw_run(const struct stakes_figure *figure, size_t p, struct plot *plot)
{
	const struct staked_run *run = &figure->runs[figure->shown[p]];
	const double seat_floor = floor_of(figure, p), highest = fmax(run->highest, seat_floor);
	const char *title = plot->page.panels != NULL ? plot->page.panels->names[p] : NULL;
	plot_panel(plot,
		&(struct panel){.column = p % plot->n_side_by_side,
			.row = p / plot->n_side_by_side,
			.title = title,
			.x_label = TIME_AXIS("time"),
			.y_label = PLAIN_AXIS("stake"),
			.x_max = run->end_s > 0 ? run->end_s : 1,
			.y_max = highest > 0 ? highest * HEADROOM : 1});
	script_name_group(plot, title != NULL ? title : "");
	if (seat_floor > 0) {
		fprintf(plot->script, "set arrow from graph 0, first %.10g to graph 1, first %.10g nohead ls %d\n", seat_floor,
			seat_floor, PLOT_BOUND);
	}
	fputs("plot NaN notitle", plot->script);
	draw_role(figure, run, false, plot);
	draw_role(figure, run, true, plot);
	fputs("\n", plot->script);
}

static void write_caption(const struct stakes_figure *figure, char caption[CAPTION_MAX])
{
	const struct layout *layout = &figure->layout;
	const size_t n = layout->axes[AXIS_PANEL].n;
	bool *shown = memory_zeroed(layout->frame->n_rows, sizeof(*shown));
	snprintf(
		caption, CAPTION_MAX, "Each curve is the stake of one validator. The figure shows run%s ", n > 1 ? "s" : "");
	for (size_t p = 0; p < n; p++) {
		list_append(caption, CAPTION_MAX, PHRASE("%zu", frame_ending(layout->frame, figure->shown[p]).run), p, n);
		shown[figure->shown[p]] = true;
	}
	text_append(caption, CAPTION_MAX, ".");
	layout_describe(layout, caption, CAPTION_MAX);
	struct pivot pivot;
	pivot_open(&pivot, &(struct pivot_request){layout->frame, shown, layout->request.keys});
	pivot_caveats(&pivot, CAVEATS_OF_RUNS | CAVEATS_BRIEF, caption, CAPTION_MAX);
	pivot_close(&pivot);
	free(shown);
}

static void fill_legend(const struct stakes_figure *figure, struct page *page)
{
	bool has_attackers = false, has_removals = false, has_floor = false;
	for (size_t p = 0; p < page->n_panels; p++) {
		has_attackers |= figure->runs[figure->shown[p]].has_attackers;
		has_removals |= figure->runs[figure->shown[p]].has_removals;
		has_floor |= floor_of(figure, p) > 0;
	}
	page->legend[page->n_legend++] = (struct legend_item){LEGEND_STROKE, plot_style(COLOUR_HONEST), "honest"};
	if (has_attackers) {
		page->legend[page->n_legend++] = (struct legend_item){LEGEND_STROKE, plot_style(COLOUR_ATTACKER), "attacker"};
	}
	if (has_floor) {
		page->legend[page->n_legend++] = (struct legend_item){LEGEND_STROKE, PLOT_BOUND, "floor"};
	}
	if (has_removals) {
		page->legend[page->n_legend++] = (struct legend_item){LEGEND_POINT, STYLE_UNSEATED, "loses its seat"};
	}
}

static enum figure_outcome draw_page(
	const struct stakes_figure *figure, const struct figure_job *job, struct results_error *error)
{
	const struct axis *panels = &figure->layout.axes[AXIS_PANEL];
	char title[300], caption[CAPTION_MAX];
	write_caption(figure, caption);
	layout_title(&figure->layout, "stakes over time", title, sizeof(title));
	struct page page = {.title = title,
		.caption = caption,
		.wide = panels->n > 1,
		.columns = grid_columns(panels->n),
		.n_panels = panels->n,
		.panels = panels->n > 1 ? panels : NULL,
		.panel_pt = PANEL_PT,
		.inner_x = true};
	fill_legend(figure, &page);
	struct plot plot;
	if (!plot_begin(&plot, job->request, job->name, &page, error)) {
		return FIGURE_FAILED;
	}
	for (size_t p = 0; p < panels->n; p++) {
		draw_run(figure, p, &plot);
	}
	return plot_end(&plot, error) ? FIGURE_DRAWN : FIGURE_FAILED;
}

/* A panel shows the first selected run of its point. */
static enum figure_outcome draw_first_runs(
	struct stakes_figure *figure, const struct figure_job *job, struct results_error *error)
{
	const struct frame *frame = job->frame;
	struct layout *layout = &figure->layout;
	bool has_run = false;
	for (size_t row = 0; row < frame->n_rows; row++) {
		layout->selected[row] &= figure->runs[row].n_rows > 0;
		has_run |= layout->selected[row];
	}
	if (!has_run) {
		return job_refuse(error, "no run has the key `membership`");
	}
	layout_fill(layout, AXIS_PANEL, SIZE_MAX);
	layout_finish(layout);
	if (layout->axes[AXIS_PANEL].n > PANELS_MAX) {
		return job_refuse(
			error, FOR_CALLER("each point needs a panel, and there are more than 12: select some with [[--where]]"));
	}
	for (size_t row = frame->n_rows; row-- > 0;) {
		if (layout->selected[row]) {
			figure->shown[layout->axes[AXIS_PANEL].of_row[row]] = row;
		}
	}
	return draw_page(figure, job, error);
}

static enum figure_outcome draw(struct figure_job *job, struct results_error *error)
{
	struct stakes_figure figure = {0};
	figure.block = job_table(job, "membership", &figure.schema, error);
	if (figure.block == NULL || !find_columns(&figure)) {
		return job_refuse_table(
			error, "the file has no table of stakes (scenario: `record: [membership]`, with the key `membership`)");
	}
	double *fingerprints = job_quantity(job, NULL)->values;
	figure.runs = memory_zeroed(job->frame->n_rows, sizeof(*figure.runs));
	find_runs(&figure, job, fingerprints);
	layout_init(&figure.layout, job->frame, (const double *const[]){fingerprints}, 1, job_kept_keys(job));
	const enum figure_outcome outcome = draw_first_runs(&figure, job, error);
	layout_free(&figure.layout);
	free(figure.runs);
	return outcome;
}

const struct figure_kind figure_stakes = {
	FIGURE("stakes", false),
	.summary = "the stake of each validator over the time of one run, and when it loses its seat",
	.needs = "the table `membership`",
};
