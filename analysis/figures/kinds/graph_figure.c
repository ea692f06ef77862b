#include "analysis/graph_figure.h"

#include "figures/gnuplot/gnuplot_script.h"

#include <math.h>

#define FIRST_STYLE 71 /* of style.gp: one for each shape */

static void draw_panel(struct plot *plot, const struct graph_picture *picture, unsigned side)
{
	struct panel panel = {.column = side % plot->page.columns,
		.row = side / plot->page.columns,
		.x_label = PLAIN_AXIS("round"),
		.y_label = PLAIN_AXIS("author"),
		.x_min = (double)picture->first_round - .5,
		.x_max = (double)picture->last_round + .5,
		.y_max = picture->n_authors};
	plot_panel(plot, &panel);
	plot_label(plot, plot->panel_left, plot->panel_top + TEXT_PT, picture->titles[side], "left font font_text");
	fprintf(plot->script, "unset grid\nset xtics %d\nset ytics 1\nset format '%%.0f'\nset yrange [%g:-0.6]\nplot NaN",
		picture->last_round < 100 ? 1 : 3, picture->n_authors - .3);
	for (enum graph_shape shape = 0; shape < SHAPES; shape++) {
		bool any = false;
		for (const struct graph_mark *mark = picture->marks; mark < picture->marks + picture->n_marks; mark++) {
			if (mark->panel != side || mark->shape != shape) {
				continue;
			}
			if (!any) {
				fprintf(plot->script, ", \\\n\tdata index %zu using 1:2%s ls %d",
					PLOT_BLOCK(plot, picture->legend[shape], NULL, NULL),
					shape <= SHAPE_PATH ? ":($3-$1):($4-$2) with vectors nohead" : " with points",
					FIRST_STYLE + (int)shape);
			}
			any = true;
			fprintf(plot->data, shape <= SHAPE_PATH ? "%g %g %g %g\n" : "%g %g\n", mark->x, mark->y, mark->to_x,
				mark->to_y);
		}
	}
	fputc('\n', plot->script);
}

bool graph_figure_draw(const struct graph_picture *picture, const struct figures_request *request, const char *name,
	bool wide, struct results_error *error)
{
	struct page page = {.title = "The DAG",
		.caption = picture->caption,
		.wide = wide,
		.columns = wide ? picture->n_panels : 1,
		.rows = wide ? 1 : picture->n_panels,
		.panel_pt = fmin(30. * picture->n_authors + 10, wide ? 400 : 220),
		.y_label = "author",
		.top_pt = 2 * TEXT_PT};
	for (enum graph_shape shape = 0; shape < SHAPES; shape++) {
		if (picture->legend[shape] != NULL) {
			page.legend[page.n_legend++] = (struct legend_item){shape <= SHAPE_PATH ? LEGEND_STROKE : LEGEND_POINT,
				FIRST_STYLE + shape, picture->legend[shape], shape == SHAPE_ANCHOR};
		}
	}
	struct plot plot = {0};
	if (!plot_begin(&plot, request, name, &page, error)) {
		return false;
	}
	for (unsigned side = 0; side < picture->n_panels; side++) {
		draw_panel(&plot, picture, side);
	}
	return plot_end(&plot, error);
}
