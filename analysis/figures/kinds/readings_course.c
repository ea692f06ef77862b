/* readings: the course of one run of `readings`, with the truth, the range of honest reports, the false reports and the decisions.
 * Each group has a panel with its first run, since a mean over runs would hide what happened in each. */
#include "base/for_python.h"
#include "base/memory.h"
#include "figures/layout/fault_windows.h"
#include "figures/figure_job.h"
#include "runs/study_keys.h"
#include "figures/layout/user_axes.h"
#include "statistics/estimates.h"

#include <assert.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#define PANELS_MAX 12
#define SHOWN_MAX 600 /* rows of a panel */
#define GAP_STEPS 10  /* a longer time without a row, in usual distances of rows, is a gap */
#define STYLE_TRUTH 44
#define STYLE_LIE 48

enum { COLOUR_HONEST, COLOUR_ATTACK };

enum { RUN, TIME, TRUTH, HONEST_LOW, HONEST_HIGH, DECISION, LIE_LOW, LIE_HIGH, ACCEPTED, ATTACKED, CLASS, N_COLUMNS };

static const char *const column_names[N_COLUMNS] = {"run", "time_s", "truth", "honest_low", "honest_high", "decision",
	"lie_low", "lie_high", "accepted_s", "attacked", "decided_class"};

/* Successive rows of the table. */
struct span {
	size_t first, n;
};

struct course {
	struct figure_job *job;
	const struct block *block;
	const struct table_schema *schema;
	size_t at[N_COLUMNS];
	struct span *spans; /* by row of the frame */
	struct layout layout;
	size_t shown[PANELS_MAX]; /* by panel: the row of the frame */
	struct fault_windows faults;
	struct figure_range honest, all; /* of the shown values, without and with the lies */
	double end_s;
	double usual_s[PANELS_MAX]; /* by panel: the median time between rows */
	bool attacked, thinned, has_gaps, has_truth;
};

static double cell(const struct course *course, size_t row, size_t column)
{
	return block_number(course->block, course->schema, row, course->at[column]);
}

static bool find_table(struct course *course, struct results_error *error)
{
	course->block = job_table(course->job, "readings", &course->schema, error);
	bool known = course->block != NULL && course->block->n_rows > 0;
	for (size_t c = 0; known && c < N_COLUMNS; c++) {
		int at = schema_find(course->schema, column_names[c]);
		course->at[c] = (size_t)at;
		known = at >= 0;
	}
	return known;
}

/* Finds the rows of each run, and a sum of its values by which runs that look the same are known. Runs with classes keep
 * NaN. */
static void find_runs(struct course *course, double *sums)
{
	const struct frame *frame = course->job->frame;
	for (size_t i = 0, first = 0; i < course->block->n_rows; first = i) {
		double run = cell(course, first, RUN), sum = 0;
		bool classes = false;
		for (; i < course->block->n_rows && cell(course, i, RUN) == run; i++) {
			classes = classes || *block_get(course->block, course->schema, i, course->at[CLASS]).string != '\0';
			for (size_t c = TIME; c < CLASS; c++) {
				sum += isfinite(cell(course, i, c)) ? cell(course, i, c) : 0;
			}
		}
		size_t row = frame_row(frame, (int64_t)run);
		if (row != SIZE_MAX && !classes) {
			course->spans[row] = (struct span){first, i - first};
			sums[row] = sum;
		}
	}
}

/* The rows of a run in the user's range of times, and the one before. */
static struct span visible(const struct course *course, struct span span)
{
	const struct figure_range *range = &course->job->request->x_range;
	while (range_is_given(range) && span.n > 1 && cell(course, span.first + 1, TIME) <= range->low) {
		span = (struct span){span.first + 1, span.n - 1};
	}
	while (range_is_given(range) && span.n > 1 && cell(course, span.first + span.n - 2, TIME) >= range->high) {
		span.n--;
	}
	return span;
}

static void widen(struct figure_range *range, double value)
{
	if (isfinite(value)) {
		*range = (struct figure_range){fmin(range->low, value), fmax(range->high, value)};
	}
}

/* The median of the times between rows that are above 0; infinite if there is none. */
static double usual_distance(const struct course *course, struct span span)
{
	double *distances = memory_zeroed(span.n, sizeof(*distances));
	size_t n = 0;
	for (size_t i = span.first + 1; i < span.first + span.n; i++) {
		distances[n] = cell(course, i, TIME) - cell(course, i - 1, TIME);
		n += distances[n] > 0;
	}
	stats_sort(distances, n);
	const double usual_s = n > 0 ? distances[(n - 1) / 2] : INFINITY;
	free(distances);
	return usual_s;
}

/* The distance between rows that are shown. */
static size_t step_of(struct span span)
{
	return (span.n + SHOWN_MAX - 1) / SHOWN_MAX;
}

/* Is there a gap between this row and the next one that is shown? */
static bool gap_follows(const struct course *course, struct span span, size_t row, double usual_s)
{
	const size_t step = step_of(span);
	return row + step < span.first + span.n &&
		cell(course, row + step, TIME) - cell(course, row, TIME) > GAP_STEPS * (double)step * usual_s;
}

static void measure(struct course *course, struct span span, double usual_s)
{
	for (size_t i = span.first; i < span.first + span.n; i += step_of(span)) {
		course->has_gaps = course->has_gaps || gap_follows(course, span, i, usual_s);
	}
	for (size_t i = span.first; i < span.first + span.n; i++) {
		for (size_t c = TRUTH; c <= LIE_HIGH; c++) {
			widen(c < LIE_LOW ? &course->honest : &course->all, cell(course, i, c));
		}
		course->end_s = fmax(course->end_s, fmax(cell(course, i, TIME), cell(course, i, ACCEPTED)));
		course->has_truth = course->has_truth || !isnan(cell(course, i, TRUTH));
		course->attacked = course->attacked || cell(course, i, ATTACKED) > 0;
	}
	widen(&course->all, course->honest.low);
	widen(&course->all, course->honest.high);
	course->thinned = course->thinned || span.n > SHOWN_MAX;
}

static enum figure_outcome choose_runs(struct course *course, struct results_error *error)
{
	struct layout *layout = &course->layout;
	const struct frame *frame = course->job->frame;
	static const char nothing[] = "no run has readings that are numbers; classes cannot be drawn";
	bool any = false;
	for (size_t row = 0; row < frame->n_rows; row++) {
		layout->selected[row] = layout->selected[row] && course->spans[row].n > 0;
		any = any || layout->selected[row];
	}
	if (!any) {
		return job_refuse(error, nothing);
	}
	layout_fill(layout, AXIS_PANEL, SIZE_MAX);
	layout_finish(layout);
	const struct axis *panels = &layout->axes[AXIS_PANEL];
	if (panels->n > PANELS_MAX) {
		return job_refuse(
			error, FOR_CALLER("each point needs a panel, and there are more than 12: select some with [[--where]]"));
	}
	course->honest = course->all = (struct figure_range){INFINITY, -INFINITY};
	for (size_t p = 0; p < panels->n; p++) {
		size_t row = 0;
		while (row < frame->n_rows && !(layout->selected[row] && panels->of_row[row] == p)) {
			row++;
		}
		assert(row < frame->n_rows);
		course->shown[p] = row;
		course->usual_s[p] = usual_distance(course, course->spans[row]);
		measure(course, visible(course, course->spans[row]), course->usual_s[p]);
	}
	return course->honest.low <= course->honest.high ? FIGURE_DRAWN : job_refuse(error, nothing);
}

/* Shades the faults of the run, and the times from a row under attack to the next row without. */
static void shade(const struct course *course, size_t row, struct plot *plot, const struct panel *panel)
{
	for (size_t i = 0; i < course->faults.n; i++) {
		const struct fault_windows one = {&course->faults.windows[i], course->faults.windows[i].row == row};
		fault_windows_draw(&one, plot->script, panel->x_min, panel->x_max);
	}
	const struct span span = course->spans[row];
	for (size_t i = span.first, end = span.first + span.n; i < end; i++) {
		double from_s = fmax(cell(course, i, TIME), panel->x_min);
		size_t first = i;
		while (i < end && cell(course, i, ATTACKED) > 0) {
			i++;
		}
		double until_s = i < end ? fmin(cell(course, i, TIME), panel->x_max) : panel->x_max;
		if (i > first && until_s > from_s) {
			fprintf(plot->script,
				"set object rectangle from first %.10g, graph 0 to first %.10g, graph 1 back "
				"fc rgb colour(%zu) fs transparent solid %g noborder\n",
				from_s, until_s, plot_style(COLOUR_ATTACK), PLOT_BAND);
		}
	}
}

/* Each row holds until the next one that is shown, but not across a gap, where an empty line ends the curves. Lies
 * outside the panel are moved to its edge. */
static void write_rows(
	const struct course *course, struct span span, double usual_s, struct plot *plot, const struct panel *panel)
{
	const size_t step = step_of(span), end = span.first + span.n;
	for (size_t i = span.first; i < end; i += step) {
		fprintf(plot->data, "%.10g", cell(course, i, TIME));
		for (size_t c = TRUTH; c <= HONEST_HIGH; c++) {
			fprintf(plot->data, " %.10g", cell(course, i, c));
		}
		for (size_t c = LIE_LOW; c <= LIE_HIGH; c++) {
			double lie = cell(course, i, c);
			fprintf(plot->data, " %.10g", isnan(lie) ? lie : fmin(fmax(lie, panel->y_min), panel->y_max));
		}
		const bool gap = gap_follows(course, span, i, usual_s);
		const double next_s = i + step < end ? cell(course, i + step, TIME) : course->end_s;
		const double until_s = gap ? cell(course, i, TIME) + (double)step * usual_s : next_s;
		fprintf(plot->data, "\n%.10g %.10g %.10g %.10g nan nan\n%s", until_s, cell(course, i, TRUTH),
			cell(course, i, HONEST_LOW), cell(course, i, HONEST_HIGH), gap ? "\n" : "");
	}
}

/* Writes the decisions that were the latest at some time: those accepted before all of later items. False: none. */
static bool write_decisions(const struct course *course, struct span span, struct plot *plot)
{
	size_t *latest = memory_zeroed(span.n, sizeof(*latest)), n = 0;
	double until_s = INFINITY;
	for (size_t i = span.first + span.n; i-- > span.first;) {
		if (cell(course, i, ACCEPTED) < until_s) {
			until_s = cell(course, i, ACCEPTED);
			latest[n++] = i;
		}
	}
	const size_t step = step_of(span);
	double decision = NAN;
	for (size_t k = n, next = span.first; k-- > 0;) {
		size_t i = latest[k];
		if (i >= next) { /* the first one from each shown row on, so that it can be compared with this row */
			next = i + step - (i - span.first) % step;
			decision = cell(course, i, DECISION);
			fprintf(plot->data, "%.10g %.10g\n", cell(course, i, ACCEPTED), decision);
		}
	}
	fprintf(plot->data, "%.10g %.10g\n", course->end_s, decision);
	free(latest);
	return n > 0;
}

static bool has_value(const struct course *course, struct span span, size_t column)
{
	bool has = false;
	for (size_t i = span.first; i < span.first + span.n && !has; i++) {
		has = !isnan(cell(course, i, column));
	}
	return has;
}

static void draw_panel(const struct course *course, size_t p, struct plot *plot, const struct panel *panel)
{
	const size_t row = course->shown[p];
	const struct span span = visible(course, course->spans[row]);
	shade(course, row, plot, panel);
	size_t rows = PLOT_BLOCK(plot, NULL, NULL, "time (s)", "truth", "lowest honest report", "highest honest report",
		"lowest false report", "highest false report");
	write_rows(course, span, course->usual_s[p], plot, panel);
	size_t decisions = PLOT_BLOCK(plot, NULL, NULL, "time of acceptance (s)", "decision");
	bool decided = write_decisions(course, span, plot);
	fprintf(plot->script,
		"plot data index %zu using 1:3:4 with filledcurves fc rgb colour(%zu) fs transparent solid %g noborder", rows,
		plot_style(COLOUR_HONEST), PLOT_PALE);
	for (int column = 5; column <= 6 && has_value(course, span, LIE_LOW); column++) {
		fprintf(
			plot->script, ", \\\n\tdata index %zu using 1:%d with points ls %d lw 0.8 ps 0.3", rows, column, STYLE_LIE);
	}
	if (decided) {
		fprintf(
			plot->script, ", \\\n\tdata index %zu using 1:2 with steps ls %zu", decisions, plot_style(COLOUR_HONEST));
	}
	if (has_value(course, span, TRUTH)) {
		fprintf(plot->script, ", \\\n\tdata index %zu using 1:2 with lines ls %d", rows, STYLE_TRUTH);
	}
	fputs("\n", plot->script);
}

/* The heading of the user's column, with the unit. */
static void name_values(const struct course *course, char *out, size_t size)
{
	const struct table_schema *schema = NULL;
	struct results_error ignored;
	const struct block *sources = job_table(course->job, "sources", &schema, &ignored);
	int at = sources != NULL && sources->n_rows > 0 ? schema_find(schema, "quantity") : -1;
	const char *name = at >= 0 ? block_get(sources, schema, 0, (size_t)at).string : "value";
	const char *unit = course->schema->columns[course->at[TRUTH]].unit;
	char bracket[LABEL_MAX], square[LABEL_MAX];
	snprintf(bracket, sizeof(bracket), " (%s)", unit);
	snprintf(square, sizeof(square), " [%s]", unit);
	bool bare = *unit == '\0' || strstr(name, bracket) != NULL || strstr(name, square) != NULL;
	snprintf(out, size, "%s%s", name, bare ? "" : bracket);
}

/* Appends a sentence if the simulated time is not that of the data. Returns the label of the axis. */
static struct axis_label describe_time(const struct course *course, char *out, size_t size)
{
	static const struct {
		const char *name;
		double seconds;
	} units[] = {{"years", 365.25 * 86400}, {"days", 86400}, {"hours", 3600}, {"minutes", 60}, {"seconds", 1}};
	const struct frame *frame = course->job->frame;
	const double speed = strtod(frame_setting(frame, course->shown[0], "workload.speed"), NULL),
				 span_s = speed * course->end_s;
	if (frame_factor(frame, "workload.speed") >= 0) {
		text_append(out, size, " The time of the data is the simulated time multiplied by the speed.");
	} else if (speed > 0 && speed != 1) {
		size_t u = 0;
		while (units[u].seconds > 1 && span_s < 2 * units[u].seconds) {
			u++;
		}
		text_append(out, size, " One simulated second covers %g s of the data, so %.0f s are %.3g %s.", speed,
			course->end_s, span_s / units[u].seconds, units[u].name);
	} else {
		return TIME_AXIS("time");
	}
	return TIME_AXIS("simulated time");
}

/* Appends the caveats of the runs that are shown. */
static void describe_runs(const struct course *course, char *out, size_t size)
{
	struct pivot pivot;
	bool *shown = memory_zeroed(course->job->frame->n_rows, sizeof(*shown));
	for (size_t p = 0; p < course->layout.axes[AXIS_PANEL].n; p++) {
		shown[course->shown[p]] = true;
	}
	pivot_open(&pivot, &(struct pivot_request){course->job->frame, shown, course->layout.request.keys});
	pivot_caveats(&pivot, CAVEATS_OF_RUNS, out, size);
	pivot_close(&pivot);
	free(shown);
}

/* The words for the reports in the band and for the others. */
struct report_words {
	const char *good, *bad, *clipped;
};

static struct report_words words_of(const struct course *course)
{
	if (frame_speaks_of_faults(course->job->frame)) {
		return (struct report_words){
			"sound readings", "extreme faulty readings", " Faulty readings are clipped to the axis."};
	}
	if (frame_has_labels(course->job->frame)) {
		return (struct report_words){
			"sound reports", "extreme false or faulty reports", " False or faulty reports are clipped to the axis."};
	}
	return (struct report_words){course->attacked ? "unchanged reports" : "honest reports", "extreme false reports",
		" Falsified reports are clipped to the axis."};
}

static void fill_legend(const struct course *course, struct page *page)
{
	const struct report_words words = words_of(course);
	if (course->has_truth) {
		page->legend[page->n_legend++] = (struct legend_item){LEGEND_STROKE, STYLE_TRUTH, "truth"};
	}
	page->legend[page->n_legend++] = (struct legend_item){LEGEND_STROKE, plot_style(COLOUR_HONEST), "decision"};
	page->legend[page->n_legend++] = (struct legend_item){LEGEND_PALE_BAR, COLOUR_HONEST, words.good};
	if (course->attacked || frame_has_labels(course->job->frame)) {
		page->legend[page->n_legend++] = (struct legend_item){LEGEND_POINT, STYLE_LIE, words.bad};
	}
	if (course->attacked) {
		page->legend[page->n_legend++] = (struct legend_item){LEGEND_PALE_BAR, COLOUR_ATTACK, "attack"};
	}
}

static enum figure_outcome draw_page(const struct course *course, struct results_error *error)
{
	const struct axis *panels = &course->layout.axes[AXIS_PANEL];
	char caption[CAPTION_MAX] = "Each panel shows one run. A decision is drawn until a newer one is accepted.";
	char label[2 * LABEL_MAX], title[300];
	const struct report_words words = words_of(course);
	/* Lies may at most triple the axis. */
	double room = course->honest.high - course->honest.low;
	room = room > 0 ? room : fmax(fabs(course->honest.high), 1);
	double low = fmax(course->all.low, course->honest.low - room),
		   high = fmin(course->all.high, course->honest.high + room);
	text_append(caption, sizeof(caption), "%s%s", low > course->all.low || high < course->all.high ? words.clipped : "",
		course->thinned ? " The data are subsampled evenly; zoom in with --xrange to see more." : "");
	text_append(
		caption, sizeof(caption), "%s", course->has_gaps ? " In gaps of the data only the decision is drawn." : "");
	const struct axis_label x_label = describe_time(course, caption, sizeof(caption));
	char shades[CAPTION_MAX] = "";
	fault_windows_caption(&course->faults, &course->layout, shades, sizeof(shades));
	layout_describe(&course->layout, caption, sizeof(caption));
	text_append(caption, sizeof(caption), "%s", shades);
	describe_runs(course, caption, sizeof(caption));
	name_values(course, label, sizeof(label));
	layout_title(&course->layout, course->has_truth ? "truth, reports and decisions" : "reports and decisions", title,
		sizeof(title));
	const size_t columns = panels->n > 3 ? 2 : 1;
	struct page page = {.title = title,
		.caption = caption,
		.wide = true,
		.columns = columns,
		.n_panels = panels->n,
		.panel_pt = panels->n > 1 ? 100 : 150,
		.panels = panels->n > 1 ? panels : NULL,
		.x_label = x_label.text,
		.y_label = label,
		.inner_x = panels->n % columns != 0,
		.shared_y = true};
	fill_legend(course, &page);
	if (course->faults.n > 0) {
		page.legend[page.n_legend++] = (struct legend_item){LEGEND_SHADE, 0, "fault"};
	}
	struct plot plot;
	if (!plot_begin(&plot, course->job->request, course->job->name, &page, error)) {
		return FIGURE_FAILED;
	}
	for (size_t p = 0; p < panels->n; p++) {
		struct panel panel = {.column = p % columns,
			.row = p / columns,
			.title = panels->names[p],
			.x_label = x_label,
			.y_label = {label, course->schema->columns[course->at[TRUTH]].unit},
			.x_max = course->end_s > 0 ? course->end_s : 1,
			.y_min = low - room / 20,
			.y_max = high + room / 20};
		plot_panel(&plot, &panel);
		script_name_group(&plot, panel.title);
		draw_panel(course, p, &plot, &panel);
	}
	return plot_end(&plot, error) ? FIGURE_DRAWN : FIGURE_FAILED;
}

static enum figure_outcome draw(struct figure_job *job, struct results_error *error)
{
	struct course course = {.job = job};
	if (!find_table(&course, error)) {
		return job_refuse_table(error, "the file has no table of readings (scenario: `record: [readings]`)");
	}
	double *sums = job_quantity(job, NULL)->values;
	course.spans = memory_zeroed(job->frame->n_rows, sizeof(*course.spans));
	find_runs(&course, sums);
	layout_init(&course.layout, job->frame, (const double *const[]){sums}, 1, job_kept_keys(job));
	enum figure_outcome outcome = choose_runs(&course, error);
	if (outcome == FIGURE_DRAWN) {
		outcome = fault_windows_read(&course.faults, job->frame, error) ? draw_page(&course, error) : FIGURE_FAILED;
	}
	fault_windows_finish(&course.faults);
	layout_free(&course.layout);
	free(course.spans);
	return outcome;
}

const struct figure_kind figure_readings = {
	FIGURE("readings", false),
	.summary = "the truth, the range of honest reports, the false reports and the decisions of one run over time",
	.needs = "the table of readings",
};
