#include "analysis/report.h"

#include "analysis/figures.h"
#include "base/cleanup.h"
#include "base/memory.h"
#include "report_css.h"
#include "report_parts.h"
#include "results/output.h"
#include "results/show.h"
#include "runs/study_keys.h"

#include <assert.h>
#include <ctype.h>
#include <errno.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define WRONG_REQUEST 2
#define WRONG_ENVIRONMENT 3

static void print_title(FILE *out, struct results_file *file, const char *otherwise)
{
	const char *title = settings_get(results_settings(file), 0, "title");
	html_string(out, title[0] == '\0' ? otherwise : title);
}

/* The kinds of figures that a section leaves out, as bits by their place in figure_kinds. */
static uint64_t kind_bit(const char *name)
{
	size_t i = 0;
	while (strcmp(figure_kinds[i]->name, name) != 0) {
		i++;
	}
	assert(i < 64);
	return UINT64_C(1) << i;
}

/* Begins a part of a section, and enters it in the contents. The entry stays open for links to its figures. */
static void begin_part(FILE *out, FILE *contents, size_t section, const char *id, const char *heading)
{
	fprintf(out, "<h2 id=\"s%zu-%s\">%s</h2>\n", section, id, heading);
	fprintf(contents, "\n<li><a href=\"#s%zu-%s\">%s</a>", section, id, heading);
}

/* Adds the figures to the page in two versions: for wide screens and paper, and for narrow screens. */
static bool put_figures(
	FILE *out, FILE *contents, size_t section, const char *wide, const char *narrow, struct results_error *error)
{
	bool good = true, begun = false;
	for (size_t i = 0; figure_kinds[i] != NULL && good; i++) {
		char path[2][4200], prefix[64];
		snprintf(path[0], sizeof(path[0]), "%s/%s.svg", wide, figure_kinds[i]->name);
		snprintf(path[1], sizeof(path[1]), "%s/%s.svg", narrow, figure_kinds[i]->name);
		if (access(path[0], R_OK) != 0) {
			continue; /* a figure is not drawn if the file has no data for it */
		}
		if (!begun) {
			begin_part(out, contents, section, "figures", "Further figures");
			fputs("<div class=\"figures\">\n", out);
			fputs(":", contents);
			begun = true;
		}
		const char *name = figure_kinds[i]->name;
		fprintf(contents, " <a href=\"#s%zu-figure-%s\">%s</a>", section, name, name);
		fprintf(out, "<figure id=\"s%zu-figure-%s\">", section, name);
		for (size_t k = 0; k < 2 && good; k++) {
			snprintf(prefix, sizeof(prefix), "f%zu-%zu-%zu-", section, i, k);
			good = html_svg(out, path[k], prefix, k == 0 ? "wide" : "narrow", error);
		}
		fprintf(out, "</figure>\n");
	}
	fputs(begun ? "</div>\n" : "", out);
	return good;
}

#define FLAT_SHARE .02 /* of the axis: a lower box is a line */

/* Do the runs of each point differ so little, compared with the points, that a box plot of latencies has only lines? */
static bool has_flat_boxes(const struct frame *frame)
{
	double *values = memory_zeroed(frame->n_rows, sizeof(*values)), low = INFINITY, high = -INFINITY, within = 0;
	bool known = frame_values(frame, "latency_mean_s", values);
	for (size_t row = 0; known && row < frame->n_rows; row++) {
		low = fmin(low, values[row]);
		high = fmax(high, values[row]);
		within = fmax(within, fabs(values[row] - values[frame->point[row]]));
	}
	free(values);
	return within < FLAT_SHARE * (high - low);
}

static bool draw_figures(FILE *out, FILE *contents, const struct report_request *request, size_t section,
	const struct frame *frame, uint64_t shown, struct results_error *error)
{
	char folders[2][TEMPORARY_PATH];
	size_t n = 0;
	bool good = true;
	for (; n < 2 && good; n++) {
		if (!temporary_create("report", folders[n])) {
			snprintf(
				error->text, sizeof(error->text), "%.300s: the folder can't be made: %s", folders[n], strerror(errno));
			good = false;
			break;
		}
		struct figures_request figures = {
			.path = request->paths[section],
			.directory = folders[n],
			.formats = FIGURE_SVG,
			.width = n == 0 ? FIGURE_SCREEN : FIGURE_COLUMN,
			.names = request->names,
			.gnuplot_data = request->gnuplot_data,
			.left_out = shown | (has_flat_boxes(frame) ? kind_bit("box") : 0),
		};
		good = figures_plot(&figures, error) != WRONG_ENVIRONMENT; /* a file may have no suitable data for any figure */
	}
	good = good && put_figures(out, contents, section, folders[0], folders[1], error);
	while (n > 0) {
		temporary_remove(folders[--n]);
	}
	return good;
}

/* Draws the scenario's own figure, if it has one. */
static bool draw_panels(FILE *out, const struct report_request *request, size_t section, struct results_error *error)
{
	char folder[TEMPORARY_PATH], path[TEMPORARY_PATH + 32], prefix[64];
	if (!temporary_create("report", folder)) {
		snprintf(error->text, sizeof(error->text), "%.300s: the folder can't be made: %s", folder, strerror(errno));
		return false;
	}
	const struct figures_request figure = {.path = request->paths[section],
		.directory = folder,
		.kind = "panels",
		.formats = FIGURE_SVG,
		.names = request->names,
		.gnuplot_data = request->gnuplot_data};
	const int status = figures_plot(&figure, error);
	bool good = status != WRONG_ENVIRONMENT;
	if (status == 0) {
		snprintf(path, sizeof(path), "%s/panels.svg", folder);
		snprintf(prefix, sizeof(prefix), "p%zu-", section);
		fputs("<div class=\"figures\">\n<figure>", out);
		good = html_svg(out, path, prefix, "panels", error);
		fputs("</figure>\n</div>\n", out);
	}
	temporary_remove(folder);
	return good;
}

static const char *name_of(const char *path)
{
	const char *slash = strrchr(path, '/');
	return slash == NULL ? path : slash + 1;
}

static void print_again(FILE *out, const char *path, const struct results_header *header)
{
	char digest[33];
	const char *name = name_of(path);
	results_digest(path, digest);
	fprintf(out,
		"<p>Save the scenario below as <code>again.yaml</code>. These commands repeat and compare its runs, with synod ");
	html_string(out, header->synod_version);
	fprintf(out, " (source ");
	html_string(out, header->source);
	fprintf(out, ")%s", header->modules == NULL ? "" : " with the modules ");
	html_string(out, header->modules == NULL ? "" : header->modules);
	fprintf(out,
		" on Linux with the same versions of GSL and SLEEF:</p>\n<pre>synod run again.yaml -o again.h5\nsynod diff again.h5 ");
	html_shell(out, name);
	fprintf(out, "</pre>\n");
	if (digest[0] != '\0') {
		fprintf(
			out, "<p class=\"note\">XXH3-128 of the file, as stated in its first lines: <code>%s</code></p>\n", digest);
	}
	if (header->inputs != NULL) {
		fprintf(out, "<p>It reads these files, with their XXH3-128:</p>\n<pre>");
		html_string(out, header->inputs);
		fprintf(out, "</pre>\n");
	}
	if (header->tables != NULL) {
		fprintf(out, "<p>The tables were read as follows:</p>\n<pre>");
		html_string(out, header->tables);
		fprintf(out, "</pre>\n");
	}
	fprintf(out, "<details><summary>The text of the scenario</summary><pre>");
	html_string(out, header->scenario);
	fprintf(out, "</pre></details>\n");
}

/* Enters the page's other result files and the user's links in the contents. */
static void print_links(FILE *out, const struct report_request *request, size_t section)
{
	for (size_t i = 0; i < request->n_paths && section == 0; i++) {
		struct results_error error;
		struct results_file *file = i == 0 ? NULL : results_open(request->paths[i], &error);
		if (file != NULL) { /* otherwise, its own section reports the error */
			fprintf(out, "\n<li><a href=\"#s%zu\">Part %zu: ", i, i + 1);
			print_title(out, file, name_of(request->paths[i]));
			fputs("</a>", out);
			results_close(file);
		}
	}
	for (size_t i = 0; i < request->n_links; i++) {
		const char *link = request->links[i], *path = strrchr(link, '=');
		assert(path != NULL);
		fputs("\n<li><a href=\"", out);
		for (const char *at = path + 1; *at != '\0'; at++) { /* encoded, so that it can only name a file */
			bool is_plain = isalnum((unsigned char)*at) || strchr("._-", *at) != NULL || (*at == '/' && at[1] != '/');
			fprintf(out, is_plain ? "%c" : "%%%02X", (unsigned char)*at);
		}
		fputs("\">", out);
		html_text(out, link, (size_t)(path - link));
		fputs("</a>", out);
	}
}

/* Writes the parts that follow the contents. `setting` is the scenario's comment after its first two paragraphs. */
static bool print_parts(FILE *out, FILE *contents, const struct report_request *request, size_t section,
	const struct frame *frame, const char *setting, uint64_t shown, struct results_error *error)
{
	const struct results_header *header = results_header(frame->file);
	char *endings = NULL;
	size_t bytes;
	if (setting[strspn(setting, " \n")] != '\0') {
		begin_part(out, contents, section, "scenario", "More about the scenario");
		html_prose(out, setting, HTML_FLOWING);
	}
	FILE *text = must(open_memstream(&endings, &bytes));
	bool good = results_show_endings(frame->file, text, error) == 0;
	fclose(text);
	if (good) {
		begin_part(out, contents, section, "endings", "How the runs ended");
		html_prose(out, endings, HTML_LINES);
		if (header->shard != NULL) {
			fprintf(
				out, "<p>The file is part %s of its sweep: the other runs are in other files.</p>\n", header->shard);
		}
		begin_part(out, contents, section, "numbers", "Numbers");
		report_table(out, frame, request->kpis, request->n_kpis);
		good = draw_figures(out, contents, request, section, frame, shown, error);
		begin_part(out, contents, section, "again", "Reproduce these results");
		print_again(out, request->paths[section], header);
	}
	free(endings);
	return good;
}

/* Ends the comment after its first paragraph, and returns the rest. */
static char *cut_paragraph(char *comment)
{
	char *end = strstr(comment, "\n\n");
	if (end == NULL) {
		return comment + strlen(comment);
	}
	*end = '\0';
	return end + 2;
}

static bool print_section(FILE *out, const struct report_request *request, size_t section, struct given_names *names,
	struct results_error *error)
{
	struct frame frame;
	const char *path = request->paths[section];
	if (!frame_open(&frame, path, NULL, 0, error)) {
		return false;
	}
	if (!frame_rename(&frame, names, error)) {
		frame_close(&frame);
		return false;
	}
	char *question = memory_copy_text(study_setting(&frame, "comment")), *parts = NULL;
	char *explanation = cut_paragraph(question), *setting = cut_paragraph(explanation);
	uint64_t shown = kind_bit("panels");
	size_t bytes;
	fprintf(out, "<section id=\"s%zu\">\n<h1>", section);
	print_title(out, frame.file, name_of(path));
	fprintf(out, "</h1>\n<div class=\"question\">");
	html_prose(out, question, HTML_FLOWING);
	fprintf(out, "</div>\n");
	html_prose(out, explanation, HTML_FLOWING);
	FILE *body = must(open_memstream(&parts, &bytes)); /* follows the contents, which are written meanwhile */
	bool good = draw_panels(out, request, section, error);
	fputs("<nav><h2>Contents</h2><ul>", out);
	good = good && print_parts(body, out, request, section, &frame, setting, shown, error);
	fclose(body);
	print_links(out, request, section);
	fprintf(out, "</ul></nav>\n%s</section>\n", parts);
	free(parts);
	free(question);
	frame_close(&frame);
	return good;
}

static bool print_page(
	FILE *out, const struct report_request *request, struct given_names *names, struct results_error *error)
{
	fprintf(out,
		"<!DOCTYPE html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n"
		"<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n<title>");
	struct results_file *first = results_open(request->paths[0], error);
	if (first == NULL) {
		return false;
	}
	if (request->title != NULL) {
		html_string(out, request->title);
	} else {
		print_title(out, first, name_of(request->paths[0]));
	}
	results_close(first);
	fprintf(out, "</title>\n<style>\n");
	for (size_t i = 0; report_css[i] != NULL; i++) {
		fprintf(out, "%s\n", report_css[i]);
	}
	fprintf(out, "</style>\n</head>\n<body>\n");
	for (size_t i = 0; i < request->n_paths; i++) {
		if (!print_section(out, request, i, names, error)) {
			return false;
		}
	}
	fprintf(out, "</body>\n</html>\n");
	return true;
}

int report_write(const struct report_request *request, struct results_error *error)
{
	const struct output_kind page = {.endings = "html htm",
		.begins = "<!DOCTYPE html>",
		.inputs = request->paths,
		.n_inputs = request->n_paths,
		.force = request->force};
	struct output output;
	struct given_names names = {0};
	if (request->names != NULL && !given_names_read(&names, request->names, error)) {
		given_names_finish(&names);
		return WRONG_REQUEST;
	}
	bool good = output_open(&output, request->output, &page, error) && print_page(output.file, request, &names, error);
	good = output_close(&output, good, error) && good;
	given_names_finish(&names);
	return good ? 0 : error->other ? WRONG_REQUEST : WRONG_ENVIRONMENT;
}
