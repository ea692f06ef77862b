#include "bars.h"

#include "text_width.h"
#include "user_axes.h"

#include "base/note_list.h"

#include <math.h>
#include <string.h>

#define GROUP_WIDTH 0.8
#define NOTE_HEIGHT_PT 6.5
#define ROW_PT 9.0            /* of a lying bar */
#define LYING_MIN_PT 70.0     /* the width of a panel with lying bars */
#define NOTE_CHARACTER_PT 4.2 /* of a digit at 7 pt, the widest common sans font */

static struct estimate bar_at(const struct bars *bars, size_t x, size_t colour, size_t tint)
{
	const size_t place[AXIS_N] = {[AXIS_X] = x, [AXIS_COLOUR] = colour, [AXIS_TINT] = tint, [AXIS_PANEL] = bars->panel};
	return estimate_at(bars->kpi, place);
}

/* The interval of two values would fill the axis, so that a bar shows these values instead. */
static struct interval drawn_ends(struct estimate bar)
{
	return bar.n_runs != 2
		? bar.y
		: (struct interval){2, bar.y.mean, fmin(bar.runs[0], bar.runs[1]), fmax(bar.runs[0], bar.runs[1])};
}

/* The length of a number in the format of `shown` in style.gp. */
static size_t number_length(double number)
{
	char text[64];
	return (size_t)snprintf(text, sizeof(text), fabs(number) >= 100 ? "%.0f" : "%.3g", number);
}

static size_t n_in_group(const struct bars *bars)
{
	return bars->layout->axes[AXIS_COLOUR].n * bars->layout->axes[AXIS_TINT].n;
}

/* The distance between standing bars. */
static double step_pt(const struct bars *bars, const struct plot *plot)
{
	double group_pt = plot->panel_width / (double)bars->layout->axes[AXIS_X].n;
	return n_in_group(bars) > 1 ? group_pt * GROUP_WIDTH / (double)n_in_group(bars) : group_pt;
}

static double number_pt(const struct bars *bars)
{
	return (double)bars->widest * NOTE_CHARACTER_PT;
}

static bool numbers_touch(const struct bars *bars, const struct plot *plot)
{
	return number_pt(bars) + 2 > step_pt(bars, plot);
}

/* Lying bars have a row each. A group of several bars begins with a row for its name. */
static size_t rows_of_group(const struct bars *bars)
{
	return n_in_group(bars) + (n_in_group(bars) > 1);
}

static bool is_heading(const struct bars *bars, size_t row)
{
	return n_in_group(bars) > 1 && row % rows_of_group(bars) == 0;
}

/* Writes "aggregator: mean" for the first row of a group, and "no scorer, 30 % attackers" for the others. */
static void name_row(const struct bars *bars, size_t row, char out[512])
{
	const struct axis *axes = bars->layout->axes, *colours = &axes[AXIS_COLOUR], *tints = &axes[AXIS_TINT];
	const size_t in_group = row % rows_of_group(bars);
	char name[512] = "";
	if (in_group > 0) {
		const char *colour = colours->names[(in_group - 1) / tints->n], *tint = tints->names[(in_group - 1) % tints->n];
		text_append(name, sizeof(name), "%s%s%s%s", colours->heading, colour,
			*colour != '\0' && *tint != '\0' ? ", " : "", tint);
	} else if (axes[AXIS_X].n_factors > 0) {
		text_append(name, sizeof(name), "%s: %s", layout_x_label(bars->layout).text,
			axes[AXIS_X].names[row / rows_of_group(bars)]);
	}
	text_clean(out, 512, name, JOINED_CHARACTERS);
}

static bool has_room(const struct figures_request *request, const struct page *lying)
{
	struct plot plot;
	return plot_measure(&plot, request, lying) && plot.panel_width >= LYING_MIN_PT;
}

void bars_choose_form(struct page *page, const struct figures_request *request, const struct bars *all, size_t n)
{
	struct plot plot;
	struct page lying = *page;
	bool touch = false;
	plot_measure(&plot, request, page);
	lying.x = NULL;
	lying.x_label = page->y_label;
	lying.n_legend = 0;
	lying.panel_pt = 0;
	lying.top_pt = 4;
	lying.inner_x = lying.shared_y = true;
	for (const struct bars *bars = all; bars < all + n; bars++) {
		const size_t n_rows = bars->layout->axes[AXIS_X].n * rows_of_group(bars);
		touch |= numbers_touch(bars, &plot);
		lying.panel_pt = fmax(lying.panel_pt, ROW_PT * (double)n_rows + 2);
		for (size_t row = 0; row < n_rows; row++) {
			char name[512];
			name_row(bars, row, name);
			lying.left_pt = fmax(lying.left_pt, PAD_PT + 5 + text_pt(name, is_heading(bars, row) ? TEXT_PT : NOTE_PT));
		}
	}
	const bool own_axes = request->x_label != NULL || request->y_label != NULL || request->mark.axis != '\0' ||
		range_is_given(&request->x_range) || range_is_given(&request->y_range) || request->height_pt > 0;
	struct page in_row = lying; /* a list of panels needs the names only once */
	in_row.columns = page->n_panels;
	in_row.rows = 1;
	if (touch && !own_axes && plot.page.wide && page->n_panels > 1 && has_room(request, &in_row)) {
		*page = in_row;
	} else if (touch && !own_axes && has_room(request, &lying)) {
		*page = lying;
	}
}

void bars_measure(struct bars *bars)
{
	const struct axis *axes = bars->layout->axes;
	bars->largest = bars->least = 0;
	bars->n_bars = bars->widest = 0;
	for (size_t x = 0; x < axes[AXIS_X].n; x++) {
		for (size_t colour = 0; colour < axes[AXIS_COLOUR].n; colour++) {
			for (size_t tint = 0; tint < axes[AXIS_TINT].n; tint++) {
				const struct estimate bar = bar_at(bars, x, colour, tint);
				const struct interval interval = drawn_ends(bar);
				if (interval.n == 0) {
					continue;
				}
				bars->n_bars++;
				size_t written = number_length(interval.mean) + (troubles_prefix(&bar.troubles)[0] != '\0');
				bars->widest = written > bars->widest ? written : bars->widest;
				bars->largest = fmax(bars->largest, fmax(interval.mean, interval.high));
				/* If no mean is below 0, intervals are cut at 0. */
				bars->least = fmin(bars->least, interval.mean);
			}
		}
	}
}

static double middle_of(const struct bars *bars, size_t x, size_t colour, size_t tint)
{
	const double width = GROUP_WIDTH / (double)n_in_group(bars);
	return (double)x - GROUP_WIDTH / 2 + width * ((double)(colour * bars->layout->axes[AXIS_TINT].n + tint) + 0.5);
}

/* An unbounded error has an arrow in place of its bar. */
static void mark_worst_cases(struct plot *plot, const struct bars *bars, bool lying)
{
	const struct axis *axes = bars->layout->axes;
	for (size_t i = 0; i < axes[AXIS_X].n * n_in_group(bars); i++) {
		const size_t x = i / n_in_group(bars), colour = i % n_in_group(bars) / axes[AXIS_TINT].n,
					 tint = i % axes[AXIS_TINT].n;
		if (bar_at(bars, x, colour, tint).troubles.worst != WORST_UNBOUNDED) {
			continue;
		}
		const double at = middle_of(bars, x, colour, tint),
					 end = 1 - 11 / (lying ? plot->panel_width : plot->page.panel_pt);
		const size_t style = plot_style(
			axes[AXIS_COLOUR].n_factors == 0 ? layout_x_colour(bars->layout, x) : axes[AXIS_COLOUR].styles[colour]);
		fprintf(plot->script,
			lying ? "at = row(%.10g)\nset arrow from graph 0, first at to graph %.4f, first at"
				  : "at = %.10g\nset arrow from first at, graph 0 to first at, graph %.4f",
			at, end);
		fprintf(
			plot->script, " head filled size screen %.5f, 25 fixed lw 2 lc rgb colour(%zu)\n", 5 / plot->width, style);
		fprintf(plot->script,
			lying ? "set label '" UNBOUNDED_MARK "' at graph %.4f, first at center tc rgb grey_dark font font_text\n"
				  : "set label '" UNBOUNDED_MARK "' at first at, graph %.4f center tc rgb grey_dark font font_text\n",
			(end + 1) / 2);
	}
}

/* The mark before the numbers of some bars, or "". A KPI has only one kind. */
static const char *mark_of(const struct bars *bars)
{
	const char *mark = "";
	for (size_t i = 0; i < bars->kpi->pivot.n && mark[0] == '\0'; i++) {
		const struct troubles troubles = estimate_of(&bars->kpi->pivot.cells[i], 1).troubles;
		mark = troubles_prefix(&troubles);
	}
	return mark;
}

/* The part of gnuplot's expression that precedes the number of a bar. */
static const char *number_prefix(const struct bars *bars)
{
	if (strcmp(mark_of(bars), ROUGH_MARK) == 0) {
		return "($12 > 0 ? '" ROUGH_MARK "' : '').";
	}
	return mark_of(bars)[0] != '\0' ? "($12 > 0 ? '" AT_LEAST_MARK "' : '')." : "";
}

/* The heading of the column that says which bars have the mark. */
static const char *last_column(const struct bars *bars)
{
	if (strcmp(mark_of(bars), ROUGH_MARK) == 0) {
		return "rough";
	}
	return mark_of(bars)[0] != '\0' ? "at least" : NULL;
}

static void write_bar(struct plot *plot, const struct bars *bars, size_t x, size_t colour, size_t tint, size_t *n)
{
	const struct estimate bar = bar_at(bars, x, colour, tint);
	if (bar.y.n == 0) {
		return;
	}
	fprintf(plot->data, "%.10g", middle_of(bars, x, colour, tint));
	interval_write(&bar.y, plot->data);
	fprintf(plot->data, " %.10g %.10g", drawn_ends(bar).low, drawn_ends(bar).high);
	if (mark_of(bars)[0] != '\0') {
		const struct troubles *troubles = &bar.troubles;
		fprintf(plot->data, " %zu %zu %zu %zu %d\n", troubles->n_unsafe, troubles->n_stalled, troubles->n_overloaded,
			troubles->n_unfinished, troubles_prefix(troubles)[0] != '\0');
	} else {
		troubles_write(&bar.troubles, plot->data);
	}
	(*n)++;
}

/* One block of the data, with bars of one style. */
struct bar_block {
	size_t block, style;
	double opacity;
	char hatching[120]; /* "": none */
	bool empty;
};

static void draw_standing(struct plot *plot, const struct bars *bars, const struct bar_block *own)
{
	const size_t block = own->block;
	double width = GROUP_WIDTH / (double)n_in_group(bars);
	width *= bars->layout->axes[AXIS_X].n == 1 && width > 0.5 ? 0.4 : width < 0.5 ? 0.86 : 0.7;
	fprintf(plot->script,
		"data index %zu using 1:2:(%.4g) with boxes fc rgb colour(%zu) fs transparent solid %g noborder, \\\n", block,
		width, own->style, own->opacity);
	if (own->hatching[0] != '\0') {
		fprintf(plot->script, "\t'' index %zu using 1:2:(%.4g) with boxes %s, \\\n", block, width, own->hatching);
	}
	/* The line at the end also shows bars of height 0. */
	fprintf(plot->script,
		"\t'' index %zu using ($1-%.4g):2:(%.4g):(0) with vectors nohead lw 1.6 lc rgb colour(%zu), \\\n"
		"\t'' index %zu using 1:3:(0):($5 > 2 ? $4-$3 : NaN) with vectors nohead ls 21",
		block, width / 2, width, own->style, block);
	for (int end = 6; end <= 7; end++) { /* the ends of an error bar, or two runs */
		fprintf(plot->script,
			", \\\n\t'' index %zu using ($1-%.4g):($5 > 2 && $4-$3 > %.4g ? $%d : NaN):(%.4g):(0) with vectors nohead ls 21"
			", \\\n\t'' index %zu using 1:($5 == 2 ? $%d : NaN) with points ls 21 pt 7 ps 0.25",
			block, width / 6, bars->largest * .01, end, width / 3, block, end);
	}
	if (!own->empty) { /* gnuplot 5.4 crashes if no label has a place */
		fprintf(plot->script,
			", \\\n\t'' index %zu using 1:(end = valid(7) ? $7 : $2, end < 0 ? 0 : end):(%s%strouble_sign($8, $9+$10+$11)) with labels %s tc rgb grey_dark font font_note",
			block, number_prefix(bars), step_pt(bars, plot) >= NOTE_HEIGHT_PT ? "shown($2)." : "",
			numbers_touch(bars, plot) ? "left rotate by 90 offset 0, 0.3" : "offset 0, 0.6");
	}
}

/* The names tell the bars apart, so that they need no hatching. */
static void draw_lying(struct plot *plot, const struct bars *bars, const struct bar_block *own)
{
	const size_t block = own->block;
	fprintf(plot->script,
		"data index %zu using 2:(row($1)):(0):2:(row($1)-0.38):(row($1)+0.38) with boxxyerror fc rgb colour(%zu) "
		"fs transparent solid %g noborder, \\\n"
		"\t'' index %zu using 2:(row($1)-0.38):(0):(0.76) with vectors nohead lw 1.6 lc rgb colour(%zu), \\\n"
		"\t'' index %zu using 3:(row($1)):($5 > 2 ? $4-$3 : NaN):(0) with vectors nohead ls 21",
		block, own->style, own->opacity, block, own->style, block);
	for (int end = 6; end <= 7; end++) {
		fprintf(plot->script,
			", \\\n\t'' index %zu using ($5 == 2 ? $%d : NaN):(row($1)) with points ls 21 pt 7 ps 0.25", block, end);
	}
	if (!own->empty) {
		fprintf(plot->script,
			", \\\n\t'' index %zu using (end = valid(7) ? $7 : $2, end < 0 ? 0 : end):(row($1)):(%sshown($2).trouble_sign($8, $9+$10+$11)) "
			"with labels left offset 0.5, 0 tc rgb grey_dark font font_note",
			block, number_prefix(bars));
	}
}

static void begin_standing(struct plot *plot, const struct bars *bars, struct panel *panel)
{
	const double above_pt = numbers_touch(bars, plot) ? number_pt(bars) : NOTE_HEIGHT_PT;
	panel->y_above = step_pt(bars, plot) >= NOTE_HEIGHT_PT;
	const double room = panel->y_above ? 1 / fmax(.5, 1 - (above_pt + 5) / plot->page.panel_pt) : 1.06;
	panel->y_label = quantity_axis(&bars->kpi->quantity);
	panel->y_min = bars->least * 1.06;
	const double top = bars->largest > 0 ? bars->largest * room : -panel->y_min * (room - 1);
	panel->y_max = top > 0 ? top : 1;
	panel->y_whole = bars->kpi->quantity.share;
	plot_panel(plot, panel);
}

/* Also writes the names, and defines row(x), which turns the place of a standing bar into that of a lying one. */
static void begin_lying(struct plot *plot, const struct bars *bars, struct panel *panel)
{
	const size_t n_of_group = rows_of_group(bars), n_rows = bars->layout->axes[AXIS_X].n * n_of_group;
	const double room = 1 / fmax(.5, 1 - (number_pt(bars) + 4) / plot->panel_width);
	panel->x_label = quantity_axis(&bars->kpi->quantity);
	panel->x_min = bars->least * 1.06;
	panel->x_max = bars->largest > panel->x_min ? panel->x_min + (bars->largest - panel->x_min) * room : 1;
	panel->y_min = .4 - (double)n_rows;
	panel->y_max = .6;
	plot_panel(plot, panel);
	script_name_x(plot, &bars->layout->axes[AXIS_X]);
	if (bars->kpi->quantity.share && panel->x_max > 104 && panel->x_min == 0) {
		fputs("set xtics 0, 50, 100\n", plot->script);
	}
	fprintf(plot->script,
		"unset grid\nset grid xtics back ls 22\nunset ytics\n"
		"row(x) = -%zu * floor(x + 0.5) - (x - floor(x + 0.5)) * %.10g - %g\n",
		n_of_group, (double)n_in_group(bars) / GROUP_WIDTH, n_of_group > 1 ? (double)n_of_group / 2 : 0);
	for (size_t row = 0; row < n_rows && (panel->column == 0 || plot->stacked || !plot->page.shared_y); row++) {
		char name[512];
		name_row(bars, row, name);
		const bool heads = is_heading(bars, row);
		fputs("set label ", plot->script);
		gnuplot_text(plot->script, name, GNUPLOT_LABEL);
		fprintf(plot->script, " at graph %.4f, first -%zu %s\n", (heads ? PAD_PT - plot->left : -4) / plot->panel_width,
			row, heads ? "left tc rgb '#000000' font font_text" : "right tc rgb grey_dark font font_note");
	}
}

/* Writes the bars of the c-th colour (or without colours, of the c-th group) and one tint. Returns their number. */
static size_t write_block(struct plot *plot, const struct bars *bars, size_t c, size_t tint)
{
	const struct axis *axes = bars->layout->axes;
	const bool by_x = axes[AXIS_COLOUR].n_factors == 0;
	const struct note_phrase group = note_phrase("%s %s %s", axes[AXIS_PANEL].names[bars->panel],
		axes[by_x ? AXIS_X : AXIS_COLOUR].names[c], axes[AXIS_TINT].names[tint]);
	PLOT_BLOCK(plot, bars->kpi->quantity.axis, group.text, "x", "mean", "low", "high", "replications", "drawn low",
		"drawn high", TROUBLES_COLUMNS, last_column(bars));
	size_t n = 0;
	for (size_t x = by_x ? c : 0; x < (by_x ? c + 1 : axes[AXIS_X].n); x++) {
		write_bar(plot, bars, x, by_x ? 0 : c, tint, &n);
	}
	if (n == 0) {
		fprintf(plot->data, "0 NaN NaN NaN 0 NaN NaN 0 0 0\n");
	}
	return n;
}

/* One block and one style for each colour and tint; without colours, for each group and tint. */
void bars_draw(struct plot *plot, const struct bars *bars, struct panel panel)
{
	const struct axis *axes = bars->layout->axes;
	const bool by_x = axes[AXIS_COLOUR].n_factors == 0, lying = plot->page.x == NULL;
	size_t n_colours = by_x ? axes[AXIS_X].n : axes[AXIS_COLOUR].n;
	(lying ? begin_lying : begin_standing)(plot, bars, &panel);
	mark_worst_cases(plot, bars, lying);
	const char *comma = "plot ";
	for (size_t c = 0; c < n_colours; c++) {
		for (size_t tint = 0; tint < axes[AXIS_TINT].n; tint++) {
			const size_t block = plot->n_blocks, n = write_block(plot, bars, c, tint);
			size_t shown = by_x ? layout_x_colour(bars->layout, c) : axes[AXIS_COLOUR].styles[c];
			bool pale = axes[AXIS_TINT].n == 2 && tint == 0;
			struct bar_block own = {block, plot_style(shown), pale ? PLOT_PALE : 1.0, .empty = n == 0};
			if (by_x || !plot_hatching(shown, pale, own.hatching)) {
				own.hatching[0] = '\0';
			}
			fputs(comma, plot->script);
			comma = ", \\\n\t";
			if (lying) {
				draw_lying(plot, bars, &own);
			} else {
				draw_standing(plot, bars, &own);
			}
		}
	}
	fprintf(plot->script, "\n");
}

void bars_legend(struct page *page, const struct layout *layout)
{
	legend_fill(page, &layout->axes[AXIS_COLOUR]);
	const struct axis *tint = &layout->axes[AXIS_TINT];
	for (size_t i = 0; tint->n == 2 && i < 2 && page->n_legend < LEGEND_MAX; i++) {
		page->legend[page->n_legend++] = (struct legend_item){
			i == 0 ? LEGEND_PALE_TINT : LEGEND_FULL_TINT, 0, tint->names[i]};
	}
	const bool by_x = layout->axes[AXIS_COLOUR].n_factors == 0;
	const struct axis *colours = &layout->axes[by_x ? AXIS_X : AXIS_COLOUR];
	for (size_t i = 0; i < colours->n && i < TINTS_MAX; i++) {
		page->tints[page->n_tints++] = by_x ? layout_x_colour(layout, i) : colours->styles[i];
	}
}

int bars_tint(const struct layout *layout)
{
	for (size_t f = 0; f < layout->frame->n_factors; f++) {
		const struct factor *factor = &layout->frame->factors[f];
		if (layout->unassigned[f] && factor->n_levels == 2 &&
			(strncmp(factor->key, "attacks.", 8) == 0 || strncmp(factor->key, "faults.", 7) == 0)) {
			return (int)f;
		}
	}
	return -1;
}

void bars_caption(const struct layout *layout, char *caption, size_t size)
{
	const struct replications n = layout->replications;
	char count[64], kinds[64];
	if (n.most <= 2) {
		snprintf(caption, size,
			n.most == 2 ? "Bars are means over %s; dots show each run." : "Bars are from %s, so there are no CIs.",
			replications_text(n, count));
		return;
	}
	snprintf(caption, size, "Bars are means over %s, with 95 %% CIs (%s).%s", replications_text(n, count),
		layout_interval_words(layout, kinds), n.least <= 2 ? " A bar with only two runs shows them as dots." : "");
}
