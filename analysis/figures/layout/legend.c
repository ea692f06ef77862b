/* The legend of a figure (gnuplot_script.h), in as few rows as its aligned columns allow. */
#include "figures/gnuplot/gnuplot_script.h"

#include "text_width.h"

#include <math.h>

#define ROW_PT 11.0
#define GAP_PT 8.0 /* between columns */
#define STROKE_PT 18.0
#define BOX_PT 12.0

static bool is_tint(const struct legend_item *item)
{
	return item->kind == LEGEND_FULL_TINT || item->kind == LEGEND_PALE_TINT;
}

/* In a grey print, the two tints would look like colours, so that a word says what they are. */
static void item_text(const struct legend_item *item, char out[512])
{
	char text[512] = "";
	text_append(text, sizeof(text), "%s", item->text);
	if (is_tint(item)) {
		text_append(text, sizeof(text), item->kind == LEGEND_FULL_TINT ? " (dark)" : " (light)");
	}
	text_clean(out, 512, text, JOINED_CHARACTERS);
}

/* The width of the widest symbol, so that all texts of a column begin below each other. */
static double symbol_pt(const struct page *page)
{
	for (size_t i = 0; i < page->n_legend; i++) {
		enum legend_kind kind = page->legend[i].kind;
		if (kind == LEGEND_LINE || kind == LEGEND_ARROW || kind == LEGEND_STROKE || is_tint(&page->legend[i])) {
			return STROKE_PT;
		}
	}
	return BOX_PT;
}

/* Writes the left ends of n columns. Do they fit? */
static bool place_columns(const struct plot *plot, size_t n, double lefts[LEGEND_MAX])
{
	const struct page *page = &plot->page;
	double x = PAD_PT + plot->legend_left;
	for (size_t column = 0; column < n; column++) {
		double widest = 0;
		for (size_t i = column; i < page->n_legend; i += n) {
			char text[512];
			item_text(&page->legend[i], text);
			widest = fmax(widest, text_pt(text, TEXT_PT));
		}
		lefts[column] = x;
		x += symbol_pt(page) + 3 + widest + GAP_PT;
	}
	return x <= plot->width - plot->legend_right + GAP_PT / 2; /* the last gap is the margin */
}

static void draw_box(struct plot *plot, double x, double width, double y, const char *fill)
{
	fprintf(plot->script, "set object rectangle from screen %.5f, %.5f to screen %.5f, %.5f %s\n", x / plot->width,
		(y - 3.5) / plot->height, (x + width) / plot->width, (y + 3.5) / plot->height, fill);
}

static void draw_colour(struct plot *plot, double x, double width, double y, size_t colour, bool pale)
{
	char fill[120];
	snprintf(fill, sizeof(fill), "fc rgb colour(%zu) fs transparent solid %g noborder", plot_style(colour),
		pale ? PLOT_PALE : 1.0);
	draw_box(plot, x, width, y, fill);
}

static void draw_symbol(struct plot *plot, const struct legend_item *item, double x, double y)
{
	const struct page *page = &plot->page;
	const double width = symbol_pt(page), level = y / plot->height;
	const size_t style = item->kind == LEGEND_LINE ? plot_style(item->style) : item->style;
	char fill[120];
	if (item->kind == LEGEND_LINE || item->kind == LEGEND_ARROW || item->kind == LEGEND_STROKE) {
		fprintf(plot->script, "set arrow from screen %.5f, %.5f to screen %.5f, %.5f ls %zu ", x / plot->width, level,
			(x + width) / plot->width, level, style);
		if (item->kind == LEGEND_ARROW) {
			fprintf(plot->script, "head size screen %.5f,17 fixed noborder\n", 5 / plot->width);
		} else {
			fputs("nohead\n", plot->script);
		}
	}
	if (item->kind == LEGEND_LINE || item->kind == LEGEND_POINT) {
		fprintf(plot->script, "set label '' at screen %.5f, %.5f point ls %zu%s\n", (x + width / 2) / plot->width,
			level, style, item->is_too_tall ? " ps 1.4" : "");
	}
	if (item->kind == LEGEND_BAR || item->kind == LEGEND_PALE_BAR || item->kind == LEGEND_AREA) {
		draw_colour(plot, x, width, y, item->style, item->kind == LEGEND_PALE_BAR);
	}
	if (item->kind == LEGEND_BAR && plot_hatching(item->style, false, fill)) {
		draw_box(plot, x, width, y, fill);
	}
	for (size_t i = 0; is_tint(item) && i < page->n_tints; i++) {
		double stripe = width / (double)page->n_tints;
		draw_colour(plot, x + stripe * (double)i, stripe, y, page->tints[i], item->kind == LEGEND_PALE_TINT);
	}
	if (item->kind == LEGEND_SHADE) {
		snprintf(fill, sizeof(fill), "fc rgb grey_dark fs transparent solid %g noborder", PLOT_SHADE);
		draw_box(plot, x, width, y, fill);
	}
}

size_t plot_legend(struct plot *plot, double y, bool draw)
{
	const struct page *page = &plot->page;
	const size_t n = page->n_legend;
	double lefts[LEGEND_MAX];
	size_t n_columns = n, n_rows = 0;
	for (size_t rows = 2; !place_columns(plot, n_columns, lefts) && n_columns > 1; rows++) {
		n_columns = (n + rows - 1) / rows;
	}
	n_rows += n > 0 && page->legend_heading != NULL && page->legend_heading[0] != '\0';
	if (draw && n_rows > 0) {
		plot_label(plot, PAD_PT + plot->legend_left, y, page->legend_heading, "left tc rgb grey_dark font font_text");
	}
	for (size_t i = 0; i < n; i++) {
		const double x = lefts[i % n_columns], text_x = x + symbol_pt(page) + 3;
		char text[512];
		item_text(&page->legend[i], text);
		/* Only a name that is longer than a row takes several. */
		size_t n_lines = n_columns > 1 ? 1
									   : text_break(text, TEXT_PT, plot->width - plot->legend_right - PAD_PT - text_x);
		double line_y = y - ROW_PT * (double)n_rows;
		if (draw) {
			draw_symbol(plot, &page->legend[i], x, line_y);
			plot_lines(plot, text_x, line_y, ROW_PT, text, "left tc rgb grey_dark font font_text");
		}
		n_rows += (i + 1) % n_columns == 0 || i + 1 == n ? n_lines : 0;
	}
	return n_rows;
}
