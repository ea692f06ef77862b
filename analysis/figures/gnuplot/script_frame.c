/* The lines before and after the commands of a gnuplot script. Its first comments say how the figure was made. Its last
 * comments have the whole names that the figure wraps, shortens or skips, for Python's `Figure.data`, which also reads
 * the headings of the blocks in the data file. */
#include "figures/layout/factor_layout.h"
#include "gnuplot_script.h"

#include "base/memory.h"
#include "runs/level_names.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#define TABS_VARIABLE "SYNOD_TABBED_HEADINGS"
#define FIELD_BYTES 1024 /* of a name in the heading of a block */

/* Writes a line that names one of the figure's files. */
static void write_file_line(const struct plot *plot, const char *before, const char *suffix, const char *after)
{
	char file[300];
	snprintf(file, sizeof(file), "%.250s%s", plot->name, suffix);
	fputs(before, plot->script);
	gnuplot_text(plot->script, file, before[0] == '#' ? GNUPLOT_COMMENT : GNUPLOT_FILE);
	fprintf(plot->script, "%s\n", after);
}

/* `synod verify` takes the digest and the options from these comments, and draws the figure again. */
static void write_origin(const struct plot *plot)
{
	const struct figures_request *request = plot->request;
	char digest[33];
	results_digest(request->path, digest);
	fprintf(
		plot->script, "# Made by `synod plot` from the result %s with\n#   --kind=%s\n", digest, request->drawn_kind);
	char *options = must(strdup(request->options)), *rest;
	for (char *line = strtok_r(options, "\n", &rest); line != NULL; line = strtok_r(NULL, "\n", &rest)) {
		fputs("#   ", plot->script);
		gnuplot_text(plot->script, line, GNUPLOT_COMMENT);
		fputc('\n', plot->script);
	}
	free(options);
}

void script_write_head(struct plot *plot)
{
	const struct figures_request *request = plot->request;
	write_file_line(plot, "# Draws this figure again: gnuplot ", ".gp", "");
	if (request->options != NULL) {
		write_origin(plot);
	}
	/* A copy under another name must load itself. ARG0 is empty if gnuplot reads its standard input. */
	write_file_line(
		plot, "if (!exists(\"format\")) {\n\tscript = exists(\"ARG0\") && ARG0 ne \"\" ? ARG0 : ", ".gp", "");
	fprintf(plot->script, "\tdo for [format in \"%s%s%s\"] {\n", request->formats & FIGURE_SVG ? "svg " : "",
		request->formats & FIGURE_PNG ? "png " : "", request->formats & FIGURE_PDF ? "pdf " : "");
	fprintf(plot->script, "\t\tload script\n\t}\n\texit\n}\nwidth_pt = %.1f\nheight_pt = %.1f\n", plot->width,
		plot->height);
	if (request->font != NULL) {
		assert(figure_font_is_plain(request->font)); /* style.gp makes it a part of a command */
		fputs("font_family = ", plot->script);
		gnuplot_text(plot->script, request->font, GNUPLOT_LABEL);
		fputc('\n', plot->script);
	}
	fputs("load \"style.gp\"\n", plot->script);
	write_file_line(plot, "data = ", ".dat", "");
	write_file_line(plot, "set output ", ".", ".format.partial");
	fputs("set multiplot\n\n", plot->script);
}

static void write_name(FILE *out, const char *name)
{
	const size_t size = strlen(name) + LABEL_MAX;
	char *clean = memory_zeroed(size, 1);
	text_clean(clean, size, name, size);
	gnuplot_text(out, clean, GNUPLOT_COMMENT);
	free(clean);
	fputc('\n', out);
}

static void write_field(FILE *out, const char *before, const char *text)
{
	char clean[FIELD_BYTES];
	text_clean(clean, sizeof(clean), text == NULL ? "" : text, sizeof(clean));
	fprintf(out, "%s%s", before, clean);
}

/* A label may contain commas and colons, but no tab. The Python package and `synod verify` therefore ask for a tab before each field. */
size_t plot_block(struct plot *plot, const struct block_heading *heading)
{
	const bool has_tabs = getenv(TABS_VARIABLE) != NULL;
	const char *const titles[] = {heading->series, heading->group}, *before = " ";
	fputs(plot->n_blocks > 0 ? "\n\n#" : "#", plot->data);
	for (size_t i = 0; i < 2; i++) {
		if (has_tabs || titles[i] != NULL) {
			write_field(plot->data, has_tabs ? "\t" : before, titles[i]);
			before = ": ";
		}
	}
	for (size_t i = 0; i < BLOCK_COLUMNS_MAX && heading->columns[i] != NULL; i++) {
		write_field(plot->data, has_tabs ? "\t" : before, heading->columns[i]);
		before = ", ";
	}
	fputc('\n', plot->data);
	return plot->n_blocks++;
}

void script_begin_names(struct plot *plot)
{
	fprintf(plot->names, "# panel from block %zu\n", plot->n_blocks);
	script_name_x(plot, plot->page.x);
}

void script_name_place(struct plot *plot, char axis, size_t place, const char *name)
{
	fprintf(plot->names, "#  %c = %zu: ", axis, place);
	write_name(plot->names, name);
}

void script_name_group(struct plot *plot, const char *name)
{
	fputs("#  group: ", plot->names);
	write_name(plot->names, name);
}

void script_name_x(struct plot *plot, const struct axis *x)
{
	for (size_t i = 0; x != NULL && i < x->n; i++) {
		script_name_place(plot, 'x', i, x->names[i]);
	}
}

void script_name_whole(struct plot *plot, const char *shown, const char *whole)
{
	FILE *out = plot->names;
	if (strcmp(shown, whole) != 0) {
		fputs("# shortened: ", out);
		write_name(out, shown);
		fputs("# whole: ", out);
		write_name(out, whole);
	}
}

void script_write_names(struct plot *plot)
{
	const struct frame *frame = plot->request->frame;
	for (size_t f = 0; frame != NULL && f < frame->n_factors; f++) {
		const struct factor *factor = &frame->factors[f];
		for (size_t level = 0; level < factor->n_levels && !factor->ascends; level++) {
			static const size_t widths[] = {LEVEL_SHOWN, TIC_SHOWN, LEVEL_NAMED};
			for (size_t i = 0; i < sizeof(widths) / sizeof(widths[0]); i++) {
				if (factor_name_form(factor, level, widths[i]) != NAME_WHOLE) {
					script_name_whole(
						plot, factor_short_name(factor, level, widths[i]), factor_whole_name(factor, level));
				}
			}
		}
	}
	fclose(plot->names);
	fputs(plot->name_comments, plot->script);
	free(plot->name_comments);
}
