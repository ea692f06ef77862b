/* seats: the members of one run over time, from the table `membership`. Each validator has a row, and each point a panel. */
#include "member_table.h"

#include "runs/study_keys.h"

#include <math.h>

#define SPACED_ROWS_MAX 40 /* more rows have no room for gaps between them */
#define BAND_SHARE 0.08    /* the height of the band above the rows, relative to theirs */

enum { COLOUR_FAULTY = 2, COLOUR_BEYOND = 1 };
enum member_kind { MEMBER_HONEST, MEMBER_ATTACKER, MEMBER_FAULTY };

struct seats {
	struct member_table table;
	int faulty; /* the column; -1: the study has no labels of faults */
};

static double entry(const struct seats *seats, size_t row, enum member_column column)
{
	return member_entry(&seats->table, row, column);
}

/* Has the validator a seat in the list that begins at this row? For n_validators: is the list beyond its bound? */
static bool is_marked(const struct seats *seats, const struct member_run *run, size_t list, size_t validator)
{
	if (validator < run->n_validators) {
		return entry(seats, list + validator, SEAT) >= 0;
	}
	double n_attackers = 0;
	for (size_t i = list; i < list + run->n_validators; i++) {
		n_attackers += entry(seats, i, SEAT) >= 0 && entry(seats, i, ATTACKER) != 0;
	}
	return n_attackers > entry(seats, list, TOLERATED);
}

/* The KPI omits the time that a run waits for answers that never come, so the band of the last members ends where it has that length. */
static void fit_end(const struct seats *seats, struct member_run *run, double beyond_s)
{
	const size_t n = run->n_validators, last = run->first + run->n_rows - n;
	for (size_t list = run->first; list < last; list += n) {
		beyond_s -= is_marked(seats, run, list, n) ? entry(seats, list + n, TIME) - entry(seats, list, TIME) : 0;
	}
	if (beyond_s > 0 && is_marked(seats, run, last, n)) {
		run->end_s = entry(seats, last, TIME) + beyond_s;
	}
}

/* Writes a line for each period in which is_marked holds, and returns their number. */
static size_t write_periods(const struct seats *seats, const struct member_run *run, size_t validator, FILE *out)
{
	const size_t n_lists = run->n_rows / run->n_validators;
	size_t n_periods = 0;
	double from_s = NAN;
	for (size_t i = 0; i <= n_lists; i++) {
		const size_t list = run->first + i * run->n_validators;
		const double time_s = i < n_lists ? entry(seats, list, TIME) : run->end_s;
		if (i < n_lists && is_marked(seats, run, list, validator)) {
			from_s = fmin(from_s, time_s);
		} else if (!isnan(from_s)) {
			fprintf(out, "%.10g %.10g %zu\n", from_s, time_s, validator);
			from_s = NAN;
			n_periods++;
		}
	}
	return n_periods;
}

/* Ends a block without periods. gnuplot would not count an empty one. */
static void fill_block(struct plot *plot)
{
	fputs("NaN NaN NaN\n", plot->data);
}

/* `low` and `high` are relative to the row of each period. */
static void draw_boxes(struct plot *plot, size_t block, double low, double high, const char *fill)
{
	fprintf(plot->script, ", \\\n\tdata index %zu using 1:3:1:2:($3 + %g):($3 + %g) with boxxyerror %s", block, low,
		high, fill);
}

static enum member_kind kind_of(const struct seats *seats, size_t row)
{
	if (entry(seats, row, ATTACKER) != 0) {
		return MEMBER_ATTACKER;
	}
	const bool is_faulty = seats->faulty >= 0 &&
		block_number(seats->table.block, seats->table.schema, row, (size_t)seats->faulty) != 0;
	return is_faulty ? MEMBER_FAULTY : MEMBER_HONEST;
}

static void draw_members(
	const struct seats *seats, const struct member_run *run, enum member_kind kind, struct plot *plot)
{
	static const char *const titles[] = {"honest members", "attacking members", "faulty members"};
	static const size_t colours[] = {COLOUR_HONEST, COLOUR_ATTACKER, COLOUR_FAULTY};
	const size_t block = PLOT_BLOCK(plot, titles[kind], NULL, "from (s)", "to (s)", "node");
	size_t n_periods = 0;
	for (size_t i = 0; i < run->n_validators; i++) {
		if (kind_of(seats, run->first + i) == kind) {
			n_periods += write_periods(seats, run, i, plot->data);
		}
	}
	if (n_periods == 0) {
		fill_block(plot);
		return;
	}
	const double half = run->n_validators > SPACED_ROWS_MAX ? .5 : .35;
	char fill[120];
	snprintf(fill, sizeof(fill), "fc rgb colour(%zu) fs solid %g noborder", plot_style(colours[kind]),
		kind == MEMBER_HONEST ? PLOT_PALE : 1);
	draw_boxes(plot, block, -half, half, fill);
}

static void draw_run(const struct seats *seats, size_t p, struct plot *plot)
{
	const struct member_run *run = &seats->table.runs[seats->table.shown[p]];
	const double n = (double)run->n_validators, band = n * BAND_SHARE;
	plot_panel(plot,
		&(struct panel){.column = p % plot->n_side_by_side,
			.row = p / plot->n_side_by_side,
			.title = plot->page.panels != NULL ? plot->page.panels->names[p] : NULL,
			.x_label = TIME_AXIS("time"),
			.y_label = PLAIN_AXIS("validator"),
			.x_max = run->end_s > 0 ? run->end_s : 1,
			.y_min = -.5,
			.y_max = n - .5 + band});
	script_name_group(plot, plot->page.panels != NULL ? plot->page.panels->names[p] : "");
	fprintf(plot->script, "unset grid\nset ytics 0, %g, %g\nplot NaN notitle", ceil(n / 10), n - 1);
	draw_members(seats, run, MEMBER_HONEST, plot);
	draw_members(seats, run, MEMBER_ATTACKER, plot);
	if (seats->faulty >= 0) {
		draw_members(seats, run, MEMBER_FAULTY, plot);
	}
	const size_t block = PLOT_BLOCK(plot, "beyond the bound", NULL, "from (s)", "to (s)", "number of validators");
	if (write_periods(seats, run, run->n_validators, plot->data) > 0) {
		char fill[120];
		snprintf(fill, sizeof(fill), "fc rgb colour(%zu) fs solid 1 noborder", plot_style(COLOUR_BEYOND));
		draw_boxes(plot, block, band / 4 - .5, band - .5, fill);
		plot_hatching(COLOUR_BEYOND, false, fill);
		draw_boxes(plot, block, band / 4 - .5, band - .5, fill);
	} else {
		fill_block(plot);
	}
	fputs("\n", plot->script);
}

static enum figure_outcome draw_page(
	const struct seats *seats, const struct figure_job *job, struct results_error *error)
{
	const struct axis *panels = &seats->table.layout.axes[AXIS_PANEL];
	char title[300], caption[CAPTION_MAX];
	double n_most = 0;
	for (size_t p = 0; p < panels->n; p++) {
		n_most = fmax(n_most, (double)seats->table.runs[seats->table.shown[p]].n_validators);
	}
	member_table_caption(&seats->table, "Bars show when each validator was a member.", caption);
	layout_title(&seats->table.layout, "seats over time", title, sizeof(title));
	struct page page = {.title = title,
		.caption = caption,
		.wide = panels->n > 1,
		.columns = grid_columns(panels->n),
		.n_panels = panels->n,
		.panels = panels->n > 1 ? panels : NULL,
		.panel_pt = fmin(fmax(11 * n_most, PANEL_LOW_PT), 200),
		.inner_x = true,
		.n_legend = 1,
		.legend = {{LEGEND_PALE_BAR, COLOUR_HONEST, seats->faulty >= 0 ? "sound member" : "honest member"}}};
	if (seats->faulty >= 0) {
		page.legend[page.n_legend++] = (struct legend_item){LEGEND_AREA, COLOUR_FAULTY, "faulty member"};
	}
	if (!frame_speaks_of_faults(job->frame)) {
		page.legend[page.n_legend++] = (struct legend_item){LEGEND_AREA, COLOUR_ATTACKER, "attacking member"};
		page.legend[page.n_legend++] = (struct legend_item){LEGEND_BAR, COLOUR_BEYOND, "more attackers than f"};
	}
	struct plot plot;
	if (!plot_begin(&plot, job->request, job->name, &page, error)) {
		return FIGURE_FAILED;
	}
	for (size_t p = 0; p < panels->n; p++) {
		draw_run(seats, p, &plot);
	}
	return plot_end(&plot, error) ? FIGURE_DRAWN : FIGURE_FAILED;
}

/* A panel shows its first run beyond the bound, or else its first run. */
static enum figure_outcome draw_runs(struct seats *seats, const struct figure_job *job, struct results_error *error)
{
	struct member_table *table = &seats->table;
	const struct shown_kpi *beyond = job_kpi(job, "time_over_bound_s");
	if (beyond == NULL) {
		return job_refuse(error, MEMBER_TABLE_EMPTY);
	}
	if (!member_table_choose_runs(table, error)) {
		return FIGURE_NOTHING;
	}
	for (size_t row = job->frame->n_rows; row-- > 0;) {
		if (table->layout.selected[row] && beyond->values[row] > 0) {
			table->shown[table->layout.axes[AXIS_PANEL].of_row[row]] = row;
			fit_end(seats, &table->runs[row], beyond->values[row]);
		}
	}
	return draw_page(seats, job, error);
}

static enum figure_outcome draw(struct figure_job *job, struct results_error *error)
{
	struct seats seats;
	if (!member_table_open(&seats.table, job, 1U << TOLERATED, error)) {
		return job_refuse_table(
			error, "the file has no table of members (scenario: `record: [membership]`, with the key `membership`)");
	}
	seats.faulty = frame_has_labels(job->frame) ? schema_find(seats.table.schema, "faulty") : -1;
	const enum figure_outcome outcome = draw_runs(&seats, job, error);
	member_table_close(&seats.table);
	return outcome;
}

const struct figure_kind figure_seats = {
	FIGURE("seats", false),
	.summary = "the members of one run over time, with the attackers and the time in which they exceed f",
	.needs = "the table `membership`",
};
