/* confusion: a matrix for each group of runs. A cell is the share of a true class that got a decided class, so the diagonal has
 * the recalls. Each cell is averaged like a KPI. The arena owns the names. */
#include "figures/figure_job.h"
#include "figures/layout/text_width.h"

#include "base/for_python.h"
#include "base/sort_order.h"
#include "results/names.h"
#include "tables/classes.h"

#include <math.h>

#define CLASSES_SHOWN 30
#define PANELS_SHOWN 12
#define NAME_CHARACTERS 20
#define NUMBER_PT 13.0 /* the width of a cell that has room for its number */

enum { RUN, TRUTH, DECIDED, SHARE, COLUMNS };

struct matrices {
	struct arena arena;
	const struct block *block;
	const struct table_schema *schema;
	size_t columns[COLUMNS];
	struct name_index classes;
	struct axis names;  /* of the classes, for both axes */
	const char **whole; /* the same without an ellipsis */
	struct short_names shortened;
	struct layout layout;
	struct shown_kpi *cells[CLASSES_SHOWN][CLASSES_SHOWN], *macro_f1;
	double *fingerprints; /* by run: they differ if the matrices do */
};

static union cell entry(const struct matrices *all, size_t row, size_t column)
{
	return block_get(all->block, all->schema, row, all->columns[column]);
}

/* Lists the classes of the selected runs in their order. A module's table of this name has none. */
static void find_classes(struct matrices *all, const struct frame *frame)
{
	static const struct column wanted[COLUMNS] = {
		{"run", COLUMN_INT}, {"true_class", COLUMN_STRING}, {"decided_class", COLUMN_STRING}, {"share", COLUMN_REAL}};
	struct name_index seen = {0};
	for (size_t i = 0; i < COLUMNS; i++) {
		const int column = schema_find(all->schema, wanted[i].name);
		if (column < 0 || all->schema->columns[column].type != wanted[i].type) {
			return;
		}
		all->columns[i] = (size_t)column;
	}
	for (size_t row = 0; row < all->block->n_rows; row++) {
		if (frame_row(frame, entry(all, row, RUN).integer) != SIZE_MAX) {
			name_index_add(&seen, entry(all, row, TRUTH).string, &all->arena);
			name_index_add(&seen, entry(all, row, DECIDED).string, &all->arena);
		}
	}
	sort_stable(seen.names, seen.n, sizeof(*seen.names), classes_order);
	const char **whole = all->whole = arena_array(&all->arena, const char *, seen.n);
	for (size_t c = 0; c < seen.n; c++) {
		const char *given = given_name(frame->given, seen.names[c]);
		name_index_add(&all->classes, seen.names[c], &all->arena);
		whole[c] = given != NULL ? given : seen.names[c];
	}
	if (seen.n <= CLASSES_SHOWN) {
		all->shortened = names_shorten(whole, seen.n, (struct name_room){NAME_CHARACTERS, LABEL_MAX});
	}
	all->names = (struct axis){.n = seen.n, .names = all->shortened.texts};
}

/* A run has no values for a true class that it lacks. */
static void read_cells(struct matrices *all, const struct figure_job *job)
{
	const size_t n = all->classes.n;
	all->fingerprints = job_quantity(job, all->macro_f1->column)->values;
	for (size_t i = 0; i < n * n; i++) {
		all->cells[i / n][i % n] = job_quantity(job, all->macro_f1->column);
	}
	for (size_t row = 0; row < all->block->n_rows; row++) {
		const size_t run = frame_row(job->frame, entry(all, row, RUN).integer);
		if (run == SIZE_MAX) {
			continue;
		}
		const size_t truth = name_index_find(&all->classes, entry(all, row, TRUTH).string);
		const size_t decided = name_index_find(&all->classes, entry(all, row, DECIDED).string);
		const double share = entry(all, row, SHARE).real;
		for (size_t c = 0; c < n; c++) {
			double *value = &all->cells[truth][c]->values[run];
			*value = c == decided ? share : fmax(*value, 0);
		}
		all->fingerprints[run] = fmax(all->fingerprints[run], 0) + share * sqrt(.3 + (double)(truth * n + decided));
	}
}

static void draw_matrix(const struct matrices *all, struct plot *plot, size_t group)
{
	const size_t n = all->classes.n, place[AXIS_N] = {[AXIS_PANEL] = group}, columns = plot->page.columns;
	const struct estimate estimate = estimate_at(all->macro_f1, place);
	char title[2 * LABEL_MAX];
	snprintf(
		title, sizeof(title), "%s%s", all->layout.axes[AXIS_PANEL].names[group], troubles_sign(&estimate.troubles));
	plot_panel(plot,
		&(struct panel){.column = group % columns,
			.row = group / columns,
			.title = plot->page.panels != NULL ? title : NULL,
			.x_label = PLAIN_AXIS(plot->page.x_label),
			.y_min = -.5,
			.y_max = (double)n - .5});
	plot_label(plot, plot->panel_left - plot->page.left_pt + 2 * PAD_PT, plot->panel_top - plot->page.panel_pt / 2,
		plot->request->y_label != NULL ? plot->request->y_label : "true class",
		"center rotate by 90 tc rgb grey_dark font font_text");
	script_name_group(plot, all->layout.axes[AXIS_PANEL].names[group]);
	const size_t block = PLOT_BLOCK(
		plot, NULL, NULL, "decided class", "true class from the last", "mean share (%) or -1 for none");
	fputs("unset grid\nunset colorbox\nset border 0\nset cbrange [0:100]\n"
		  "set palette defined (0 '#f7fafd', 15 '#c6dbef', 55 '#3577b5', 100 '#0b2f66')\n"
		  "set xtics scale 0\nset ytics scale 0 (",
		plot->script);
	for (size_t truth = 0; truth < n; truth++) {
		gnuplot_text(plot->script, all->names.names[truth], GNUPLOT_FORMAT);
		script_name_place(plot, 'y', n - 1 - truth, all->names.names[truth]);
		fprintf(plot->script, " %zu%s", n - 1 - truth, truth + 1 < n ? ", " : ")\n");
		for (size_t c = 0; c < n; c++) {
			const double mean = layout_cell(&all->layout, &all->cells[truth][c]->pivot, place)->estimate.mean;
			fprintf(plot->data, "%zu %zu %.10g\n", c, n - 1 - truth, isnan(mean) ? -1 : 100 * mean);
		}
	}
	for (size_t c = 0; c < n; c++) {
		script_name_whole(plot, all->names.names[c], all->whole[c]);
	}
	fprintf(plot->script,
		"plot data index %zu using 1:2:($3 > 0 ? 0.48 : 0):(0.48):3 with boxxyerror lc palette fs solid 1 noborder",
		block);
	if (plot->panel_width >= NUMBER_PT * (double)n) {
		fprintf(plot->script,
			", \\\n\t'' index %zu using 1:2:($3 < 0 ? '' : $3 > 0 && $3 < 1 ? '<1' : sprintf('%%.0f', $3)):"
			"($3 > 45 ? 0xffffff : $3 > 0 ? 0x202020 : 0xa0a0a0) with labels tc rgb variable font font_note",
			block);
	}
	fputs("\n", plot->script);
}

static enum figure_outcome draw_page(struct matrices *all, const struct figure_job *job, struct results_error *error)
{
	struct layout *layout = &all->layout;
	const struct axis *panels = &layout->axes[AXIS_PANEL];
	const size_t n = all->classes.n;
	char title[400], caption[CAPTION_MAX], count[64];
	double longest_pt = 0;
	layout_init(layout, job->frame, (const double *[]){all->fingerprints}, 1, job_kept_keys(job));
	layout_offer(layout, AXIS_PANEL, job->by);
	layout_fill(layout, AXIS_PANEL, SIZE_MAX);
	layout_finish(layout);
	if (panels->n > PANELS_SHOWN) {
		return job_refuse(
			error, FOR_CALLER("the figure would have more than 12 matrices: use fewer runs ([[--where KEY=VALUE]])"));
	}
	layout_show(layout, all->macro_f1);
	for (size_t i = 0; i < n * n; i++) {
		layout_measure(layout, all->cells[i / n][i % n]);
		longest_pt = fmax(longest_pt, text_pt(all->names.names[i / n], TEXT_PT));
	}
	layout_title(layout, "confusion matrix", title, sizeof(title));
	snprintf(caption, sizeof(caption),
		"Cells are percentages of each true class, so the diagonal is the recall. They are %s %s.",
		layout->replications.most > 1 ? "means over" : "from", replications_text(layout->replications, count));
	for (size_t c = 0; c < all->shortened.n; c++) {
		name_explain(&all->shortened, all->whole, c, caption, sizeof(caption));
	}
	layout_describe(layout, caption, sizeof(caption));
	layout_describe_runs(layout, false, caption, sizeof(caption));
	const struct page page = {.title = title,
		.caption = caption,
		.wide = panels->n > 1 || n > 12,
		.columns = n > 12 || panels->n == 1 ? 1 : 2,
		.n_panels = panels->n,
		.panels = panels->n > 1 ? panels : NULL,
		.panel_pt = fmax(PANEL_LOW_PT, 12 * (double)n),
		.left_pt = 28 + longest_pt,
		.x_label = "decided class",
		.x = &all->names};
	struct plot plot;
	if (!plot_begin(&plot, job->request, job->name, &page, error)) {
		return FIGURE_FAILED;
	}
	for (size_t group = 0; group < panels->n; group++) {
		draw_matrix(all, &plot, group);
	}
	return plot_end(&plot, error) ? FIGURE_DRAWN : FIGURE_FAILED;
}

static enum figure_outcome draw(struct figure_job *job, struct results_error *error)
{
	struct matrices all = {0};
	enum figure_outcome outcome;
	all.block = job_table(job, "confusion", &all.schema, error);
	if (all.block == NULL) {
		return job_refuse_table(error, "the file has no confusion matrix (scenario: `record: [confusion]`)");
	}
	find_classes(&all, job->frame);
	all.macro_f1 = job_kpi(job, "macro_f1");
	if (all.classes.n == 0 || all.macro_f1 == NULL) {
		outcome = job_refuse(error, "no run has decided an item with a true class");
	} else if (all.classes.n > CLASSES_SHOWN) {
		outcome = job_refuse(error, "the matrix has more than 30 classes: read the table `confusion` instead");
	} else {
		read_cells(&all, job);
		outcome = draw_page(&all, job, error);
	}
	layout_free(&all.layout);
	short_names_finish(&all.shortened);
	arena_finish(&all.arena);
	return outcome;
}

const struct figure_kind figure_confusion = {
	FIGURE("confusion", false),
	.summary = "the confusion matrix of each group of runs, with the recall of each class on its diagonal",
	.needs = "the table `confusion`",
};
