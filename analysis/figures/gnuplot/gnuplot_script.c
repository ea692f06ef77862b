#include "gnuplot_script.h"

#include "edited_files.h"
#include "figures/layout/factor_layout.h"
#include "run_gnuplot.h"
#include "runs/level_names.h"
#include "figures/layout/text_width.h"
#include "figures/layout/user_axes.h"

#include "analysis/setup.h"
#include "base/for_python.h"
#include "base/memory.h"
#include "figures/layout/tic_step.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#define TIC_NUMBER_PT 27 /* the room for a number of four digits on an axis */
#define TURNED_PT 14.0   /* distance between names that are rotated by 35 degrees */
#define TITLE_PT 9.5
#define LEADING_PT 9.0         /* between the lines of an axis's label */
#define CAPTION_COLUMN_MAX 370 /* characters: eight lines of one column */
#define NUMBERS_BYTES 16000    /* that explain numbered names; more would not fit on a page */
#define TIC_MIN_PT 6.5
#define TIC_GAP_PT 4.0   /* between names along x */
#define GUTTER_PT 3.0    /* keeps a label along y away from the panel to its left */
#define NAMED_GAP_PT 8.0 /* between panels with names along x and one y axis */
#define PANEL_MIN_PT 55.0
#define PANEL_LEAST_PT 40.0 /* with --height: room for four numbers along y */
#define ROW_LEAST 0.75      /* with --height: the share of their usual height that named rows need */

/* Breaks a name on the x axis into lines, and returns their number. */
static size_t wrap_tic(const struct plot *plot, const char *name, char out[400])
{
	char clean[4 * LABEL_MAX];
	text_clean(clean, sizeof(clean), name, JOINED_CHARACTERS);
	return text_break_name(out, 400, clean, plot->tic_font_pt, plot->tic_pt);
}

void plot_label(struct plot *plot, double x, double y, const char *text, const char *how)
{
	fprintf(plot->script, "set label ");
	gnuplot_text(plot->script, text, GNUPLOT_LABEL);
	fprintf(plot->script, " at screen %.5f, %.5f %s\n", x / plot->width, y / plot->height, how);
}

void plot_lines(struct plot *plot, double x, double y, double leading, char *text, const char *how)
{
	for (char *line = strtok(text, "\n"); line != NULL; line = strtok(NULL, "\n")) {
		plot_label(plot, x, y, line, how);
		y -= leading;
	}
}

/* Space above a panel. Its title must be nearer to it than to the panel above. */
static double head_pt(const struct plot *plot)
{
	const struct page *page = &plot->page;
	double lines = LEADING_PT * (double)(plot->n_title_lines - 1);
	double title = lines + (page->inner_x && page->rows > 1 ? 19 : 13);
	if (page->own_axes) { /* the title is not below the label along x */
		title = lines + 17;
	}
	return page->top_pt + (page->panels == NULL ? 4 : title);
}

/* The height of the panels' own legends in the first n rows. */
static double legends_pt(const struct page *page, size_t n)
{
	double sum = 0;
	for (size_t row = 0; row < n && row < OWN_ROWS_MAX; row++) {
		sum += page->row_legend_pt[row];
	}
	return sum;
}

/* Breaks a panel's title into lines of its width. */
static size_t wrap_title(const struct plot *plot, const char *title, char out[512])
{
	char whole[512] = "";
	text_append(whole, sizeof(whole), "%s%s", plot->page.panels->heading, title);
	text_clean(out, 512, whole, JOINED_CHARACTERS);
	return text_break(out, TEXT_PT, plot->panel_width + (plot->page.own_axes ? OUTDENT_PT : 4));
}

/* Half of the last number on the x axis extends beyond the panel. */
double plot_right_pt(const struct page *page)
{
	return page->right_pt + (page->x == NULL ? 14 : 8);
}

/* Do these names fit side by side in at most three lines? */
static bool tics_fit(const struct plot *plot, char *const *tics, double slot, size_t *n_lines)
{
	bool fit = true;
	double before = 0; /* the width of the name to the left */
	*n_lines = 1;
	for (size_t i = 0; tics != NULL && i < plot->page.x->n; i++) {
		char wrapped[400];
		size_t n = wrap_tic(plot, tics[i], wrapped);
		double width = text_pt(wrapped, plot->tic_font_pt);
		bool outer = i == 0 || i + 1 == plot->page.x->n; /* the next panel may begin with a name */
		fit = fit && n <= 3 && (before + width) / 2 + TIC_GAP_PT <= slot && (!outer || width <= slot + TIC_GAP_PT);
		before = width;
		*n_lines = n > *n_lines ? n : *n_lines;
	}
	return fit;
}

/* Cleans a label along y, and breaks it into lines that are slightly longer than a panel. */
static size_t wrap_y(const struct page *page, const char *text, char out[512])
{
	text_clean(out, 512, text, LABEL_CHARACTERS);
	return text_break(out, TEXT_PT, page->panel_pt + 8);
}

/* The user's text, or the figure's own. */
static const char *chosen(const char *asked, const char *own)
{
	return asked == NULL ? own : strcmp(asked, "none") == 0 ? "" : asked;
}

double axis_distance(double a, double b, double min, double max, bool logarithmic)
{
	return logarithmic ? fabs(log(a / b)) / log(max / min) : fabs(a - b) / (max - min);
}

/* Names that do not fit side by side are broken into lines, made smaller, or else rotated. */
size_t plot_name_x(struct plot *plot, const struct axis *x)
{
	plot->page.x = x;
	size_t n_tics = x == NULL ? 0 : x->n;
	double slot = n_tics > 0 ? plot->panel_width / (double)n_tics : 0;
	plot->tic_pt = slot - TIC_GAP_PT;
	size_t n_lines;
	plot->tic_font_pt = TEXT_PT;
	bool whole = n_tics > 0 && x->whole != NULL && tics_fit(plot, x->whole, slot, &n_lines);
	plot->tics = n_tics == 0 ? NULL : whole ? x->whole : x->names;
	plot->rotate = !tics_fit(plot, plot->tics, slot, &n_lines);
	while (plot->rotate && plot->tic_font_pt > TIC_MIN_PT) {
		plot->tic_font_pt -= .5;
		plot->rotate = !tics_fit(plot, plot->tics, slot, &n_lines);
	}
	plot->tic_font_pt = plot->rotate ? TEXT_PT : plot->tic_font_pt;
	plot->upright = plot->rotate && plot->full_width < TURNED_PT * (double)n_tics && !x->ascends;
	if (plot->upright) {
		plot->tic_font_pt = fmax(1, fmin(TEXT_PT, slot));
	}
	return n_lines;
}

/* The gap between two panels of a row. `first_pt` is the room for the y axis of the first one. */
static double gap_pt(const struct page *page, double first_pt)
{
	if (!page->shared_y) {
		return first_pt + GUTTER_PT;
	}
	if (page->x == NULL) {
		return TIC_NUMBER_PT; /* the numbers at the ends of both x axes reach into the gap by half of their width */
	}
	return NAMED_GAP_PT;
}

static void set_sizes(struct plot *plot, size_t n_legend_rows, size_t n_title_lines, size_t n_caption_lines)
{
	const struct page *page = &plot->page;
	char own[512];
	const char *y_label = plot->request->y_label != NULL ? plot->request->y_label : page->y_label;
	double numbers = 47 + LEADING_PT * (double)(wrap_y(page, y_label == NULL ? "" : y_label, own) - 1);
	double first = page->left_pt > 0 ? page->left_pt : numbers, others = gap_pt(page, first);
	double right = plot_right_pt(page);
	plot->left = first;
	double free_pt = plot->width - first - right - others * (double)(page->columns - 1);
	plot->full_width = plot->panel_width = free_pt / (double)page->columns;
	plot->step = plot->panel_width + others;
	const size_t n_tics = page->x == NULL ? 0 : page->x->n, n_lines = plot_name_x(plot, page->x);
	const double slot = n_tics > 0 ? plot->panel_width / (double)n_tics : 0;
	bool named = n_tics != 1 || plot->tics[0][0] != '\0';
	/* The label of the axis must not look like the second line of a name. In SVG lines are 12 pt apart. */
	double room = n_tics > 0 && n_lines == 1 ? 32 : 26;
	room -= page->own_axes ? 4 : 0; /* the tics are nearer to the axis */
	plot->tic_room = (named ? room : 8) + 12 * (double)(plot->rotate ? 0 : n_lines - 1);
	plot->tic_room -= named && n_tics > 0 && page->x_label == NULL && plot->request->x_label == NULL ? room - 18 : 0;
	plot->label_pt = plot->panel_width + 2 * fmin(others, right);
	for (size_t i = 0; plot->rotate && i < n_tics; i++) {
		plot->tic_room = fmax(
			plot->tic_room, 24 + (plot->upright ? 1 : 0.574) * text_pt(plot->tics[i], plot->tic_font_pt));
	}
	const char *x_label = chosen(plot->request->x_label, page->x_label);
	text_clean(own, sizeof(own), x_label == NULL ? "" : x_label, LABEL_CHARACTERS);
	plot->tic_room += LEADING_PT * (double)(text_break(own, TEXT_PT, plot->label_pt) - 1);
	/* Rotated names extend to the left of their bars. */
	double missing = 0;
	for (size_t i = 0; plot->rotate && !plot->upright && i < n_tics; i++) {
		double at = plot->left + slot * ((double)i + .5);
		missing = fmax(missing, PAD_PT + 0.82 * text_pt(plot->tics[i], TEXT_PT) - at);
	}
	plot->left += missing;
	plot->panel_width -= missing / (double)page->columns;
	plot->step -= missing / (double)page->columns;
	plot->top = PAD_PT + 12 * (double)n_title_lines + 11 * (double)n_legend_rows + page->legend_pt +
		(page->own_axes ? 0 : 6);
	plot->n_title_lines = 1;
	for (size_t i = 0; page->panels != NULL && i < page->panels->n; i++) {
		size_t n = wrap_title(plot, page->panels->names[i], own);
		plot->n_title_lines = n > plot->n_title_lines ? n : plot->n_title_lines;
	}
	double panels = legends_pt(page, page->rows);
	for (size_t row = 0; row < page->rows; row++) {
		bool has_x = page->inner_x || row + 1 == page->rows;
		panels += page->panel_pt + head_pt(plot) + (has_x ? plot->tic_room : 8);
	}
	plot->height = ceil(plot->top + panels + 4 + 9 * (double)n_caption_lines + PAD_PT);
}

/* Adapts the page to the requested width. In one column, panels are below each other, or in pairs. */
static const struct page *set_width(struct plot *plot, const struct page *page)
{
	plot->page = *page;
	plot->page.columns = plot->n_side_by_side = page->columns > 0 ? page->columns : 1;
	const size_t n_needed = page->n_panels > 0 ? (page->n_panels - 1) / plot->page.columns + 1 : 1;
	plot->page.rows = plot->n_below = page->rows > 0 ? page->rows : n_needed;
	const enum figure_width width = plot->request->width;
	const bool pairs = page->own_axes && plot_has_pairs(plot->request, page->n_panels);
	plot->stacked = width == FIGURE_COLUMN && page->columns > 1 && !pairs;
	const char *caption = chosen(plot->request->note, page->caption);
	const bool long_caption = setup_other_columns(plot->request->frame, caption) > CAPTION_COLUMN_MAX;
	plot->page.wide = width == FIGURE_PAGE || (width != FIGURE_COLUMN && page->wide) ||
		(width == FIGURE_FITTING && long_caption);
	if (plot->stacked) {
		plot->page.rows = page->n_panels > 0 ? page->n_panels : page->rows * page->columns;
		plot->page.columns = 1;
	}
	/* Panels below each other have the same names along x. */
	plot->page.inner_x = page->inner_x && (plot->page.columns > 1 || page->x == NULL || page->own_axes);
	return &plot->page;
}

/* The position of a panel on this page. */
static void set_place(const struct plot *plot, const struct panel *panel, size_t *column, size_t *row)
{
	*column = plot->stacked ? 0 : panel->column;
	*row = !plot->stacked         ? panel->row
		: plot->page.n_panels > 0 ? panel->row * plot->n_side_by_side + panel->column
								  : panel->column * plot->n_below + panel->row;
}

bool plot_measure(struct plot *plot, const struct figures_request *request, const struct page *page)
{
	*plot = (struct plot){.request = request};
	page = set_width(plot, page);
	const double usual_pt = page->wide ? PLOT_PAGE_PT : PLOT_COLUMN_PT;
	plot->width = request->width_pt > 0 ? request->width_pt : usual_pt;
	set_sizes(plot, 0, 2, 7);
	return plot->height <= HEIGHT_MAX_PT;
}

/* A caption that fills its buffer ends with its last whole sentence. */
static void end_with_sentence(char *caption)
{
	size_t n = strlen(caption);
	if (n < CAPTION_MAX - 5) {
		return;
	}
	while (n > 0 && strncmp(caption + n - 1, ". ", 2) != 0) {
		n--;
	}
	if (n > 0) {
		caption[n] = '\0';
	}
}

static void explain_numbers(const struct frame *frame, char out[NUMBERS_BYTES])
{
	char *text = frame == NULL ? NULL : frame_explain_numbers(frame);
	text_clean(out, NUMBERS_BYTES, text == NULL ? "" : text, NUMBERS_BYTES);
	free(text);
}

/* Gives the panels the height that the texts leave. False: they would be too low. */
static bool set_height(
	struct plot *plot, size_t n_legend, size_t n_title, size_t n_caption, struct results_error *error)
{
	struct page *page = &plot->page;
	const double asked_pt = plot->request->height_pt, least_pt = page->own_axes ? PANEL_LOW_PT : PANEL_LEAST_PT;
	page->panel_pt = page->left_pt > 0 ? ROW_LEAST * page->panel_pt : least_pt;
	set_sizes(plot, n_legend, n_title, n_caption);
	if (plot->height > asked_pt) {
		error->other = true;
		return FAILURE(error, "this figure of kind `%s` needs a height of at least %.1f cm%s",
			plot->request->drawn_kind, ceil(plot->height / 7.2 * 2.54 + 1e-6) / 10,
			n_title + n_caption > 0 ? FOR_CALLER("; `[[--title none]]` and `[[--note none]]` make it lower") : "");
	}
	for (int i = 0; i < 2;
		 i++) { /* a higher panel may save a line of its label, and with it one of the names along x */
		page->panel_pt += (asked_pt - plot->height) / (double)page->rows;
		set_sizes(plot, n_legend, n_title, n_caption);
	}
	plot->height = asked_pt;
	return true;
}

bool plot_begin(struct plot *plot, const struct figures_request *request, const char *name, const struct page *page,
	struct results_error *error)
{
	plot_measure(plot, request, page);
	plot->name = name;
	page = &plot->page;
	char title[512], caption[CAPTION_MAX + 500 + NUMBERS_BYTES], numbers[NUMBERS_BYTES];
	explain_numbers(request->frame, numbers);
	text_clean(title, sizeof(title), chosen(request->title, page->title), 200);
	const char *only = request->frame != NULL ? request->frame->shown_only : NULL;
	if (request->title == NULL && only != NULL && only[0] != '\0') {
		text_append(title, sizeof(title), "%sonly %s", title[0] != '\0' ? ", " : "", only);
	}
	text_clean(caption, sizeof(caption), chosen(request->note, page->caption), CAPTION_MAX);
	if (request->note == NULL) {
		end_with_sentence(caption);
	}
	for (size_t n = strlen(caption); n > 0 && caption[n - 1] == ' '; n--) {
		caption[n - 1] = '\0';
	}
	const bool has_note = request->note != NULL && caption[0] != '\0';
	text_append(caption, sizeof(caption), "%s", caption[0] != '\0' ? numbers : "");
	double inside = plot->width - 2 * PAD_PT;
	size_t n_title = title[0] == '\0' ? 0 : text_break(title, TITLE_PT, inside);
	size_t n_caption = caption[0] == '\0' ? 0 : text_break(caption, NOTE_PT, inside);
	if (request->mark.axis != '\0' && page->n_legend < LEGEND_MAX) { /* beside the line, curves could cross the text */
		snprintf(plot->mark, sizeof(plot->mark), "%g %s", request->mark.at, request->mark.unit);
		plot->page.legend[plot->page.n_legend++] = (struct legend_item){LEGEND_STROKE, PLOT_BOUND, plot->mark};
	}
	size_t n_legend = plot_legend(plot, 0, false);
	set_sizes(plot, n_legend, n_title, n_caption);
	const double highest = page->height_pt > 0 && !plot->stacked ? page->height_pt : HEIGHT_MAX_PT;
	bool is_printed = n_caption == 0;
	if (request->height_pt > 0) {
		/* Our own sentences grow between releases, so they are printed instead if they do not fit. */
		struct plot tried = *plot;
		if (!set_height(&tried, n_legend, n_title, n_caption, &(struct results_error){0})) {
			text_clean(caption, sizeof(caption), has_note ? request->note : "", CAPTION_MAX);
			n_caption = has_note ? text_break(caption, NOTE_PT, inside) : 0;
			is_printed = true;
		}
		if (!set_height(plot, n_legend, n_title, n_caption, error)) {
			return false;
		}
	} else if (plot->height > highest && page->left_pt == 0) { /* names along y need their height */
		double lower = page->panel_pt - ceil((plot->height - highest) / (double)page->rows);
		plot->page.panel_pt = fmax(lower, fmin(highest < HEIGHT_MAX_PT ? PANEL_LOW_PT : PANEL_MIN_PT, page->panel_pt));
		set_sizes(plot, n_legend, n_title, n_caption);
	}
	bool ready = figure_directory(request->directory, error) &&
		figure_file(&plot->script_file, request, name, ".gp", error) &&
		figure_file(&plot->data_file, request, name, ".dat", error) && plot_check_names(plot, error) &&
		figure_style(request, name, error);
	if (!ready) {
		output_close(&plot->data_file, false, error);
		output_close(&plot->script_file, false, error);
		return false;
	}
	plot->script = plot->script_file.file;
	plot->data = plot->data_file.file;
	script_write_head(plot);
	plot->names = must(open_memstream(&plot->name_comments, &plot->n_name_bytes));
	plot->script = must(open_memstream(&plot->commands, &plot->n_command_bytes));
	plot_lines(plot, PAD_PT, plot->height - PAD_PT - 5, 12, title, "left tc rgb grey_dark font font_title");
	plot_lines(plot, PAD_PT, PAD_PT + 9 * (double)n_caption - 5, 9, caption, "left tc rgb grey_note font font_note");
	plot_legend(plot, plot->height - PAD_PT - 12 * (double)n_title - 6, true);
	if (is_printed && request->log != NULL && page->caption[0] != '\0') { /* for the paper's own caption */
		text_clean(caption, sizeof(caption), page->caption, CAPTION_MAX);
		end_with_sentence(caption);
		fprintf(request->log, "The caption would be: %s%s\n", caption, numbers);
	}
	return true;
}

/* Writes a name on the x axis: quoted lines, joined by line breaks, which need double quotes. gnuplot treats these names as
 * number formats. */
static void write_tic(struct plot *plot, const char *name)
{
	char wrapped[400];
	if (plot->rotate) {
		gnuplot_text(plot->script, name, GNUPLOT_FORMAT);
		return;
	}
	wrap_tic(plot, name, wrapped);
	const char *joint = "";
	for (char *line = wrapped, *end; line != NULL; line = end) {
		end = strchr(line, '\n');
		if (end != NULL) {
			*end++ = '\0';
		}
		fprintf(plot->script, "%s", joint);
		gnuplot_text(plot->script, line, GNUPLOT_FORMAT);
		joint = ".\"\\n\".";
	}
}

/* The largest of 1, 2, 5 times a power of ten up to `value` > 0, or the smallest from it on. */
static double round_number(double value, bool up)
{
	static const double digits[] = {1, 2, 5, 10};
	double power = pow(10, floor(log10(value)));
	double below = power, above = 10 * power;
	for (size_t i = 0; i < 4; i++) {
		double number = digits[i] * power;
		below = number <= value * (1 + 1e-9) ? number : below;
		above = number >= value * (1 - 1e-9) && number < above ? number : above;
	}
	return up ? above : below;
}

/* A logarithmic axis has tics at powers of ten. If these are few, it also has tics at 2 and 5 times them, and if these are
 * fewer than three, at equal steps. A short axis has minor tics instead. */
static void write_logarithmic(FILE *out, char axis, double low, double high, double length_pt)
{
	bool few = high / low <= 300 && length_pt >= 30 * log10(high / low);
	fprintf(out, "set logscale %c\nset %crange [%.10g:%.10g]\nset %ctics norotate (", axis, axis, low, high, axis);
	const char *comma = "";
	if (high / low < 5) {
		double step = tic_step(high - low, 4);
		for (double at = ceil(low / step - 1e-9); at * step <= high * (1 + 1e-9); at++) {
			fprintf(out, "%s%.10g", comma, at * step);
			comma = ", ";
		}
		fprintf(out, ")\n");
		return;
	}
	const double stride = pow(10, fmax(1, ceil((log10(high) - log10(low)) * LEADING_PT / length_pt)));
	for (double power = pow(10, floor(log10(low))); power <= high; power *= stride) {
		for (int digit = 1; digit <= 9; digit++) {
			const double tic = digit * power;
			const bool has_number = digit == 1 || (few && (digit == 2 || digit == 5));
			if (tic >= low * (1 - 1e-9) && tic <= high * (1 + 1e-9) &&
				(has_number || (!few && length_pt >= 20 * log10(high / low)))) {
				if (has_number && high >= 1e5 && tic >= 1e3) {
					fprintf(out, "%s'%de%.0f' %.10g", comma, digit, log10(power), tic);
				} else {
					fprintf(out, has_number ? "%s%.10g" : "%s'' %.10g 1", comma, tic);
				}
				comma = ", ";
			}
		}
	}
	fprintf(out, ")\n");
}

static void write_x(struct plot *plot, const struct panel *panel, bool shown)
{
	const struct page *page = &plot->page;
	FILE *out = plot->script;
	if (page->x == NULL && panel->log_x) {
		write_logarithmic(out, 'x', panel->x_min, panel->x_max, page->own_axes ? plot->panel_width / 2.3 : INFINITY);
	} else if (page->x == NULL) {
		const double unit = fmax(panel->x_tic_s, 1), n_fitting = fmax(1.5, floor(plot->panel_width / TIC_NUMBER_PT));
		double step = tic_step((panel->x_max - panel->x_min) / unit, plot->panel_width > 160 ? 6 : fmin(4, n_fitting));
		step = panel->x_whole ? ceil(step == 2.5 ? 5 : step) : step;
		if (panel->x_whole && panel->x_min > -1 && panel->x_max < 7) { /* single digits need little room */
			step = 1;
		}
		fprintf(out, "set xrange [%.10g:%.10g]\nset xtics autofreq %.10g norotate\n", panel->x_min, panel->x_max, step);
		user_axes_write_long_time(out, panel, step, shown);
	} else {
		/* If too many rotated numbers would overlap, only every n-th is written. */
		double slot = plot->panel_width / (double)page->x->n;
		size_t every = plot->rotate && page->x->ascends ? (size_t)fmax(1, ceil(TURNED_PT / slot)) : 1;
		fprintf(out, "font_tics = sprintf(',%%.4g', %g * text_scale)\nset xtics font font_tics\n", plot->tic_font_pt);
		const char *turned = plot->upright ? "rotate by 90 right offset 0, 0"
										   : "rotate by 35 right offset 0, tic_raise - 0.2";
		fprintf(out, "set xrange [-0.5:%.1f]\nset xtics %s (", (double)page->x->n - 0.5,
			plot->rotate ? turned : "norotate");
		for (size_t i = 0; i < page->x->n; i++) {
			fprintf(out, "%s", i > 0 ? ", " : "");
			write_tic(plot, shown && i % every == 0 ? plot->tics[i] : "");
			fprintf(out, " %zu", i);
		}
		fprintf(out, ")\n");
	}
	for (size_t i = 0; i < page->n_x_tics; i++) {
		fprintf(out, "%s%.10g%s", i == 0 ? "set xtics (" : ", ", page->x_tics[i], i + 1 == page->n_x_tics ? ")\n" : "");
	}
	fprintf(out, shown ? "set format x '%%g'\n" : "set format x ''\n");
}

/* Numbers from 10000 on are written in thousands, and those below 0.01 or from a million on with an exponent, since longer
 * ones would reach the axis's label. */
static void write_y(FILE *out, double low, double high, double step, bool shown)
{
	fprintf(out, "unset logscale y\nset yrange [%.10g:%.10g]\nset ytics ", low, high);
	double largest = fmax(high, -low);
	int exponent = largest >= 1e4 ? 3 : 0;
	char unit[16] = "k";
	if (largest >= 1e6 || (largest > 0 && largest < .01)) {
		exponent = (int)floor(log10(largest < 1 ? largest : fmax(step, largest / 100)));
		snprintf(unit, sizeof(unit), "e%d", exponent);
	}
	if (!shown || exponent == 0) {
		fprintf(out, "autofreq %.10g\n", step);
		return;
	}
	const char *comma = "(";
	for (double at = ceil(low / step - 1e-9) + 0.0; at * step <= high; at++) { /* + 0.0: not "-0" */
		fprintf(out, "%s'%.6g%s' %.10g", comma, at * step / pow(10, exponent), at == 0 ? "" : unit, at * step);
		comma = ", ";
	}
	fprintf(out, ")\n");
}

/* The distance of the label along y from an axis with these numbers. Beside another panel, the label stands close to its own
 * numbers. Otherwise the labels of all rows are aligned. */
static double y_label_pt(const struct page *page, double low, double step, double high)
{
	const double least_pt = 31, most_pt = 39;
	char numbers[100];
	snprintf(numbers, sizeof(numbers), "%g\n%g\n%g\n%g", low, low + step, high - step, high);
	if (page->columns == 1 || page->shared_y) {
		return most_pt;
	}
	return fmin(most_pt, fmax(least_pt, 17 + text_pt(numbers, TEXT_PT)));
}

/* Returns the distance of its label. */
static double write_y_axis(struct plot *plot, struct panel *panel, bool has_y)
{
	const struct page *page = &plot->page;
	FILE *out = plot->script;
	double range = panel->y_max - panel->y_min;
	double y_max = panel->y_whole && !panel->y_above ? fmin(panel->y_max, 104) : panel->y_max;
	double label_pt;
	if (panel->log_y) {
		bool exact = range_is_given(&plot->request->y_range);
		double low = exact ? panel->y_min : round_number(panel->y_min, false);
		double high = exact ? panel->y_max : round_number(panel->y_max, true);
		bool none = high <= low; /* all values are one round number */
		write_logarithmic(out, 'y', none ? low / 2 : low, none ? high * 2 : high, page->panel_pt);
		panel->y_min = none ? low / 2 : low; /* error bars reach down to it */
		label_pt = y_label_pt(page, low, high / low < 5 ? tic_step(high - low, 4) : 0, high);
	} else {
		const double n_usual = page->panel_pt < PANEL_MIN_PT ? 3 : 4 + (page->panel_pt >= 95);
		const double step = tic_step(panel->y_whole ? fmin(range, 104) : range, page->own_axes ? 6 : n_usual);
		write_y(out, panel->y_min, y_max, step, has_y);
		label_pt = y_label_pt(page, step * ceil(panel->y_min / step), step, step * floor(y_max / step));
	}
	if (panel->y_whole && !panel->log_y && y_max > 104 && panel->y_min <= 0) {
		const double whole_pt = page->panel_pt * 100 / y_max;
		fprintf(out, "set ytics 0, %d, 100\n", whole_pt >= 4 * LEADING_PT ? 25 : 50);
	}
	fprintf(out, "set format y '%s'\n", has_y ? "%g" : "");
	return label_pt;
}

/* The loops over tics need an axis of finite length. */
static void bound_axis(double *low, double *high)
{
	const double far = 1e300;
	*low = *low < -far ? -far : *low >= far ? far / 10 : *low;
	*high = *high > far ? far : *high <= -far ? -far / 10 : *high;
}

static void keep_label(struct kept_label *kept, struct axis_label label)
{
	if (label.text == NULL) {
		return;
	}
	kept->varies |= kept->exists && strncmp(kept->text, label.text, sizeof(kept->text) - 1) != 0;
	kept->exists = true;
	snprintf(kept->text, sizeof(kept->text), "%s", label.text);
	snprintf(kept->unit, sizeof(kept->unit), "%s", label.unit != NULL ? label.unit : "");
}

void plot_panel(struct plot *plot, struct panel *panel)
{
	user_axes_set_ranges(plot, panel);
	bound_axis(&panel->x_min, &panel->x_max);
	bound_axis(&panel->y_min, &panel->y_max);
	char long_time[LABEL_MAX];
	const struct axis_label own_x_label = user_axes_choose_time_unit(plot, panel, long_time);
	const struct page *page = &plot->page;
	size_t column, row_at;
	set_place(plot, panel, &column, &row_at);
	double left = plot->left + plot->step * (double)column;
	double head = head_pt(plot);
	double row = page->panel_pt + head + (page->inner_x ? plot->tic_room : 8);
	double top = plot->height - plot->top - row * (double)row_at - head - legends_pt(page, row_at + 1);
	double bottom = top - page->panel_pt;
	plot->panel_left = left;
	plot->panel_top = top;
	bool has_x = page->inner_x || row_at + 1 == page->rows;
	bool has_y = !page->shared_y || column == 0;
	FILE *out = plot->script;
	if (plot->n_panels++ > 0) { /* title, legend and labels are drawn once, with the first panel */
		fprintf(out, "\nunset label\nunset arrow\nunset object\n");
	}
	fprintf(out, "\nset lmargin at screen %.5f\nset rmargin at screen %.5f\n", left / plot->width,
		(left + plot->panel_width) / plot->width);
	fprintf(out, "set bmargin at screen %.5f\nset tmargin at screen %.5f\n", bottom / plot->height, top / plot->height);
	write_x(plot, panel, has_x);
	script_begin_names(plot);
	const double label_pt = write_y_axis(plot, panel, has_y);
	user_axes_mark(plot, panel);
	char label[512];
	const char *x_label = axis_drawn(own_x_label), *y_label = axis_drawn(panel->y_label);
	x_label = x_label == NULL ? NULL : chosen(plot->request->x_label, x_label);
	y_label = y_label == NULL ? NULL : chosen(plot->request->y_label, y_label);
	keep_label(&plot->x_label, own_x_label);
	keep_label(&plot->y_label, panel->y_label);
	if (panel->title != NULL && page->panels != NULL) {
		double y = top + page->top_pt + 7 + LEADING_PT * (double)(wrap_title(plot, panel->title, label) - 1);
		y += row_at < OWN_ROWS_MAX ? page->row_legend_pt[row_at] : 0;
		if (page->own_axes) {
			plot_lines(plot, left - OUTDENT_PT, y + 2, LEADING_PT, label, "left tc rgb '#000000' font font_text");
		} else {
			plot_lines(
				plot, left + plot->panel_width / 2, y, LEADING_PT, label, "center tc rgb grey_dark font font_text");
		}
	}
	if (has_y && y_label != NULL) {
		size_t n = wrap_y(page, y_label, label);
		double x = left - label_pt - LEADING_PT * (double)(n - 1);
		for (char *line = strtok(label, "\n"); line != NULL; line = strtok(NULL, "\n")) {
			plot_label(plot, x, (top + bottom) / 2, line, "center rotate by 90 tc rgb grey_dark font font_text");
			x += LEADING_PT;
		}
	}
	if (has_x && x_label != NULL) {
		text_clean(label, sizeof(label), x_label, LABEL_CHARACTERS);
		double y = bottom - plot->tic_room + panel->spare_pt + 5 +
			LEADING_PT * (double)(text_break(label, TEXT_PT, plot->label_pt) - 1);
		plot_lines(plot, left + plot->panel_width / 2, y, LEADING_PT, label, "center tc rgb grey_dark font font_text");
	}
}
