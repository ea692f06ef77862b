/* stakes: the stake of each validator over the time of one run, from the table `membership`. Each point of the sweep has a
 * panel. */
#include "member_table.h"

#include "runs/study_keys.h"

#include <math.h>
#include <stdlib.h>

#define STYLE_UNSEATED 24 /* of style.gp: a grey ring */
#define HEADROOM 1.05     /* above the largest stake */
#define PANEL_PT 100.0

static bool loses_seat(const struct member_table *table, size_t row)
{
	return member_entry(table, row, MEMBER) != 0 && member_entry(table, row, SEAT) < 0;
}

/* What the axes and the legend must show of a run. */
struct stakes_extent {
	double end_s, highest;
	bool has_attackers, has_removals;
};

static struct stakes_extent extent_of(const struct member_table *table, size_t p)
{
	const struct member_run *run = &table->runs[table->shown[p]];
	struct stakes_extent extent = {.end_s = run->end_s};
	for (size_t row = run->first; row < run->first + run->n_rows; row++) {
		extent.end_s = fmax(extent.end_s, member_entry(table, row, TIME));
		extent.highest = fmax(extent.highest, member_entry(table, row, STAKE));
		extent.has_attackers |= member_entry(table, row, ATTACKER) != 0;
		extent.has_removals |= loses_seat(table, row);
	}
	return extent;
}

/* Writes only the reviews that change something, since a long run has thousands. */
static void write_validator(const struct member_table *table, const struct member_run *run, size_t validator, FILE *out)
{
	double stake = NAN;
	for (size_t row = run->first + validator; row < run->first + run->n_rows; row += run->n_validators) {
		if (member_entry(table, row, STAKE) != stake || loses_seat(table, row)) {
			stake = member_entry(table, row, STAKE);
			fprintf(
				out, "%.10g %.10g %zu %d\n", member_entry(table, row, TIME), stake, validator, loses_seat(table, row));
		}
	}
	fprintf(out, "%.10g %.10g %zu 0\n", run->end_s, stake, validator);
}

static void draw_role(
	const struct member_table *table, const struct member_run *run, bool of_attackers, struct plot *plot)
{
	const size_t block = PLOT_BLOCK(
		plot, of_attackers ? "attackers" : "honest validators", NULL, "time (s)", "stake", "node", "loses its seat");
	size_t n_curves = 0;
	for (size_t i = 0; i < run->n_validators; i++) {
		if ((member_entry(table, run->first + i, ATTACKER) != 0) == of_attackers) {
			fputs(n_curves++ > 0 ? "\n" : "", plot->data);
			write_validator(table, run, i, plot->data);
		}
	}
	fputs(n_curves == 0 ? "0 NaN NaN 0\n" : "", plot->data);
	fprintf(plot->script,
		", \\\n\tdata index %zu using 1:2 with steps ls %zu lw 1, \\\n"
		"\tdata index %zu using 1:($4 == 1 ? $2 : NaN) with points ls %d ps 0.8",
		block, plot_style(of_attackers ? COLOUR_ATTACKER : COLOUR_HONEST), block, STYLE_UNSEATED);
}

/* 0: the run has no floor. */
static double floor_of(const struct member_table *table, size_t p)
{
	const char *text = frame_setting(table->layout.frame, table->shown[p], "membership.floor");
	return text != NULL ? strtod(text, NULL) : 0;
}

static void draw_run(const struct member_table *table, size_t p, struct plot *plot)
{
	const struct stakes_extent extent = extent_of(table, p);
	struct member_run run = table->runs[table->shown[p]];
	run.end_s = extent.end_s;
	const double seat_floor = floor_of(table, p), highest = fmax(extent.highest, seat_floor);
	const char *title = plot->page.panels != NULL ? plot->page.panels->names[p] : NULL;
	plot_panel(plot,
		&(struct panel){.column = p % plot->n_side_by_side,
			.row = p / plot->n_side_by_side,
			.title = title,
			.x_label = TIME_AXIS("time"),
			.y_label = PLAIN_AXIS("stake"),
			.x_max = run.end_s > 0 ? run.end_s : 1,
			.y_max = highest > 0 ? highest * HEADROOM : 1});
	script_name_group(plot, title != NULL ? title : "");
	if (seat_floor > 0) {
		fprintf(plot->script, "set arrow from graph 0, first %.10g to graph 1, first %.10g nohead ls %d\n", seat_floor,
			seat_floor, PLOT_BOUND);
	}
	fputs("plot NaN notitle", plot->script);
	draw_role(table, &run, false, plot);
	draw_role(table, &run, true, plot);
	fputs("\n", plot->script);
}

static void fill_legend(const struct member_table *table, struct page *page)
{
	bool has_attackers = false, has_removals = false, has_floor = false;
	for (size_t p = 0; p < page->n_panels; p++) {
		const struct stakes_extent extent = extent_of(table, p);
		has_attackers |= extent.has_attackers;
		has_removals |= extent.has_removals;
		has_floor |= floor_of(table, p) > 0;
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
	const struct member_table *table, const struct figure_job *job, struct results_error *error)
{
	const struct axis *panels = &table->layout.axes[AXIS_PANEL];
	char title[300], caption[CAPTION_MAX];
	member_table_caption(table, "Each curve is the stake of one validator.", caption);
	layout_title(&table->layout, "stakes over time", title, sizeof(title));
	struct page page = {.title = title,
		.caption = caption,
		.wide = panels->n > 1,
		.columns = grid_columns(panels->n),
		.n_panels = panels->n,
		.panels = panels->n > 1 ? panels : NULL,
		.panel_pt = PANEL_PT,
		.inner_x = true};
	fill_legend(table, &page);
	struct plot plot;
	if (!plot_begin(&plot, job->request, job->name, &page, error)) {
		return FIGURE_FAILED;
	}
	for (size_t p = 0; p < panels->n; p++) {
		draw_run(table, p, &plot);
	}
	return plot_end(&plot, error) ? FIGURE_DRAWN : FIGURE_FAILED;
}

static enum figure_outcome draw(struct figure_job *job, struct results_error *error)
{
	struct member_table table;
	if (!member_table_open(&table, job, 1U << MEMBER | 1U << STAKE, error)) {
		return job_refuse_table(
			error, "the file has no table of stakes (scenario: `record: [membership]`, with the key `membership`)");
	}
	const bool has_runs = member_table_choose_runs(&table, error);
	const enum figure_outcome outcome = has_runs ? draw_page(&table, job, error) : FIGURE_NOTHING;
	member_table_close(&table);
	return outcome;
}

const struct figure_kind figure_stakes = {
	FIGURE("stakes", false),
	.summary = "the stake of each validator over the time of one run, and when it loses its seat",
	.needs = "the table `membership`",
};
