#include "archive_program.h"
#include "argument_errors.h"
#include "command.h"
#include "file_versions.h"

#include "analysis/figures.h"
#include "base/for_python.h"
#include "base/memory.h"
#include "base/notice.h"
#include "lab/kpi_list.h"
#include "results/output.h"
#include "theory_values.h"

#include <stdlib.h>
#include <string.h>

static const struct option_spec options[] = {
	{"--kind", "-k", "KIND",
		"the kind of figure (see --list). By default, a folder gets every kind that the file has data for, and a single file such as x.png gets the one that suits the study best"},
	{"--kpi", NULL, "KPI", "the KPI to show, for kinds that can show several"},
	{"--by", NULL, "KEY", "the swept key to compare by (default: the first)"},
	{"--x", NULL, "KEY",
		"the numeric swept key on the x axis, for kinds such as line (default: the one with the most values)"},
	{"--y", NULL, "KPI", "the same as --kpi"},
	{"--where", "-w", "KEY=VALUE",
		"use only runs with this value, or with a comparison such as 'KEY<=2'; if you give several values for one "
		"key, any of them matches (repeatable)"},
	{"--theory", NULL, NULL,
		"add theoretical predictions to the kinds `box`, `violin`, `line` and `scaling`; in `severity`, mark the "
		"number of attackers that the aggregator tolerates"},
	{"--log", NULL, "AXES",
		"the axes that are logarithmic: `x`, `y`, `x,y` or `none` (with --kind). The kinds `line`, `pareto`, `scatter` and `limit` allow both axes. Only y can be logarithmic in `box`, `series`, `errors` and `rounds`, and only x in `latency-cdf`"},
	{"--width", NULL, "WIDTH",
		"the figure's width: a length such as 8 cm, 3.3 in or 229.5pt, or the word `column` (8.5 cm) or `page` (17.5 "
		"cm); by default, it depends on the content"},
	{"--height", NULL, "LENGTH",
		"the height of the whole figure, such as 4.5 cm (by default, it depends on the "
		"content)"},
	{"--xrange", NULL, "LOW:HIGH", "the part of the x axis to show, such as 0:500 or '0:500 ms' (with --kind)"},
	{"--yrange", NULL, "LOW:HIGH", "the part of the y axis to show, as for --xrange"},
	{"--mark", NULL, "AXIS=VALUE", "draw a dashed reference line, such as x=500 or 'y=500 ms' (with --kind)"},
	{"--title", NULL, "TEXT", "the figure's title; none: no title"},
	{"--note", NULL, "TEXT",
		"the caption below the figure; none: omit the caption, and print the default one to the terminal"},
	{"--xlabel", NULL, "TEXT",
		"the label of the x axis (with --kind); the values are converted to its unit, as in 'Delay (ms)'; none: no label"},
	{"--ylabel", NULL, "TEXT",
		"the label of the y axis (with --kind, and --kpi if the kind shows several KPIs); none: no label"},
	{"--names", NULL, "FILE",
		"a file of display names for swept keys, their values, KPIs, classes and sources, one per line: `pbft = PBFT`, `latency_mean_s = Latency (ms)`, `faults.0.delay=20 ms = slow link`"},
	{"--colours", NULL, "LIST",
		"assign the palette's colours to these values in order, such as raft,pbft, so that figures of different results match"},
	{"--font", NULL, "NAME",
		"the family of an installed font, such as 'Liberation Serif' (`fc-list : family` lists them)"},
	{"--without", NULL, "LIST",
		"with --kind pareto: hide the Pareto front (front), the rings that mark the knees (rings), or both (front,rings)"},
	{"--skipped", NULL, NULL, "for each kind of figure that is not drawn, print the reason"},
	{"--output", "-o", "DIR", "the output folder (default: figures), or one figure: FILE.svg, .png or .pdf"},
	{"--format", "-f", "LIST", "svg, png and pdf, separated by commas (default: svg,png)"},
	{"--list", NULL, NULL, "list the kinds of figures"},
	FORCE_OPTION,
	{0},
};

enum {
	OPTION_KIND,
	OPTION_KPI,
	OPTION_BY,
	OPTION_X,
	OPTION_Y,
	OPTION_WHERE,
	OPTION_THEORY,
	OPTION_LOG,
	OPTION_WIDTH,
	OPTION_HEIGHT,
	OPTION_XRANGE,
	OPTION_YRANGE,
	OPTION_MARK,
	OPTION_TITLE,
	OPTION_NOTE,
	OPTION_XLABEL,
	OPTION_YLABEL,
	OPTION_NAMES,
	OPTION_COLOURS,
	OPTION_FONT,
	OPTION_WITHOUT,
	OPTION_SKIPPED,
	OPTION_OUTPUT,
	OPTION_FORMAT,
	OPTION_LIST,
	OPTION_FORCE,
};

static void list_kinds(void)
{
	for (size_t i = 0; figure_kinds[i] != NULL; i++) {
		printf("  %-12s %s\n  %-12s needs %s\n", figure_kinds[i]->name, figure_kinds[i]->summary, "",
			figure_kinds[i]->needs);
	}
}

/* The options that determine what a figure shows, one a line. The caller frees the text. */
static char *options_text(const struct option_values *values)
{
	char *text = NULL;
	size_t n_bytes;
	FILE *out = must(open_memstream(&text, &n_bytes));
	for (size_t i = 0; options[i].name != NULL; i++) {
		bool shown = i != OPTION_KIND && i != OPTION_OUTPUT && i != OPTION_FORMAT && i != OPTION_FORCE &&
			i != OPTION_SKIPPED;
		for (size_t k = 0; k < values[i].n && shown; k++) {
			fprintf(out, "%s%s", options[i].name, options[i].value == NULL ? "" : "=");
			for (const char *c = values[i].values[k]; *c != '\0'; c++) {
				fputc((unsigned char)*c < ' ' ? ' ' : *c, out); /* one line */
			}
			fputc('\n', out);
		}
	}
	fclose(out);
	return text;
}

/* A set of enum figure_part; 0: invalid. */
static unsigned parts_parse(const char *list)
{
	if (strcmp(list, "front,rings") == 0 || strcmp(list, "rings,front") == 0) {
		return FIGURE_FRONT | FIGURE_RINGS;
	}
	if (strcmp(list, "front") == 0) {
		return FIGURE_FRONT;
	}
	return strcmp(list, "rings") == 0 ? FIGURE_RINGS : 0;
}

/* Checks the options that are not free text, and reads the width and the ranges. */
static bool read_values(const struct option_values *values, unsigned *formats, struct figures_request *request)
{
	const char *list = option_last(&values[OPTION_FORMAT]), *axes = option_last(&values[OPTION_LOG]);
	const char *width = option_last(&values[OPTION_WIDTH]);
	*formats = list == NULL ? 0 : figure_formats_parse(list);
	if (list != NULL && *formats == 0) {
		complain(FOR_CALLER("[[--format]] takes svg, png and pdf, separated by commas, got '%s'"), list);
		return false;
	}
	if (axes != NULL && figure_axes_parse(axes) == 0) {
		complain(FOR_CALLER("[[--log]] takes x, y, x,y or none, got '%s'"), axes);
		return false;
	}
	if (width != NULL && !figure_width_parse(width, request)) {
		complain(
			FOR_CALLER(
				"[[--width]] takes column, page, or a length from 5 to 50 cm such as '8 cm', '3.3 in' or '229.5pt', got '%s'"),
			width);
		return false;
	}
	const char *height = option_last(&values[OPTION_HEIGHT]);
	request->height_pt = height == NULL ? 0 : figure_length_parse(height, 1);
	if (height != NULL && request->height_pt == 0) {
		complain(
			FOR_CALLER("[[--height]] takes a length from 1 to 50 cm such as '4.5 cm' or '120pt', got '%s'"), height);
		return false;
	}
	request->font = option_last(&values[OPTION_FONT]);
	if (request->font != NULL && !figure_font_is_plain(request->font)) {
		complain(
			FOR_CALLER("[[--font]] takes the name of a family, such as 'Liberation Serif', got '%s'"), request->font);
		return false;
	}
	for (size_t i = 0; i < values[OPTION_WITHOUT].n; i++) {
		const char *parts = values[OPTION_WITHOUT].values[i];
		if (parts_parse(parts) == 0) {
			complain(FOR_CALLER("[[--without]] takes front, rings or front,rings, got '%s'"), parts);
			return false;
		}
		request->without |= parts_parse(parts);
	}
	const char *mark = option_last(&values[OPTION_MARK]);
	if (mark != NULL && !figure_mark_parse(mark, &request->mark)) {
		complain(FOR_CALLER("[[--mark]] takes an axis and a number, such as x=500 or 'y=500 ms', got '%s'"), mark);
		return false;
	}
	if (values[OPTION_MARK].n > 1) {
		notice_note(FOR_CALLER("a figure has only one [[--mark]], so it gets the last one, %s"), mark);
	}
	struct figure_range *const ranges[] = {&request->x_range, &request->y_range};
	for (size_t i = 0; i < 2; i++) {
		const char *range = option_last(&values[OPTION_XRANGE + i]);
		if (range != NULL && !figure_range_parse(range, ranges[i])) {
			complain("%s takes two numbers, the lower one first, such as 0:500 or '100 ms:2 s', got '%s'",
				options[OPTION_XRANGE + i].name, range);
			return false;
		}
	}
	return true;
}

/* -o names one figure if its extension is the figure's format, and otherwise a folder. */
static const struct figures_request *with_output(struct figures_request *request, struct figure_output *path)
{
	struct figures_request one = *request;
	if (request->directory == NULL) {
		return request;
	}
	if (figure_output_parse(request->directory, path, &one) &&
		(request->formats == 0 || request->formats == one.formats)) {
		*request = one;
	} else if (output_names_format(request->directory)) {
		notice_note("%s is taken for a folder; the name of one figure ends in its format: .svg, .png or .pdf",
			request->directory);
	}
	return request;
}

/* The files of a figure are named after its kind, so a second study replaces only those kinds that it also has. */
static void warn_of_other_figures(const struct figures_request *request)
{
	if (request->kind != NULL || request->name != NULL) {
		return; /* single figures of several results often share a folder on purpose */
	}
	const char *folder = request->directory != NULL ? request->directory : "figures";
	char *others = figures_of_other_results(&this_program, folder, request->path);
	if (others[0] != '\0') {
		fflush(stdout);
		notice_note(
			"the folder %s also contains figures of another result: %s. Delete them, or give each study its own folder with -o.",
			folder, others);
	}
	free(others);
}

static int plot_and_warn(const struct figures_request *request, struct results_error *error)
{
	const int status = figures_plot(request, error);
	if (status == EXIT_DONE) {
		warn_of_other_figures(request);
	}
	return status;
}

static int run(const struct option_values *values, const char *const *arguments, int n_arguments)
{
	if (values[OPTION_LIST].n > 0) {
		list_kinds();
		return EXIT_DONE;
	}
	if (n_arguments == 0) {
		complain("the result file is missing; `synod run SCENARIO -o FILE.h5` writes one");
		return EXIT_USAGE;
	}
	unsigned formats;
	struct figures_request sizes = {0};
	if (!read_values(values, &formats, &sizes)) {
		return EXIT_USAGE;
	}
	const char *axes = option_last(&values[OPTION_LOG]);
	char *gnuplot_data = data_folder("gnuplot");
	if (gnuplot_data == NULL) {
		complain("the gnuplot style is missing from the installation: install synod again");
		return EXIT_ENVIRONMENT;
	}
	struct theorist theorist = {0};
	if (values[OPTION_THEORY].n > 0 && !theorist_open(&theorist, arguments[0])) {
		free(gnuplot_data);
		return EXIT_USAGE;
	}
	char *text = options_text(values);
	struct kpi_list kpis;
	kpi_list_init(&kpis, NULL);
	struct figures_request request = {
		.path = arguments[0],
		.kpis = kpis.kpis,
		.n_kpis = kpis.n,
		.options = text,
		.kind = option_last(&values[OPTION_KIND]),
		.directory = option_last(&values[OPTION_OUTPUT]),
		.formats = formats,
		.kpi = kpi_called_in(option_last(&values[values[OPTION_Y].n > 0 ? OPTION_Y : OPTION_KPI]), arguments, 1),
		.by = option_last(&values[OPTION_BY]),
		.x = option_last(&values[OPTION_X]),
		.where = values[OPTION_WHERE].values,
		.n_where = values[OPTION_WHERE].n,
		.title = option_last(&values[OPTION_TITLE]),
		.note = option_last(&values[OPTION_NOTE]),
		.x_label = option_last(&values[OPTION_XLABEL]),
		.y_label = option_last(&values[OPTION_YLABEL]),
		.names = option_last(&values[OPTION_NAMES]),
		.theory = values[OPTION_THEORY].n > 0 ? &theorist.expecting : NULL,
		.logarithmic = axes == NULL ? 0 : figure_axes_parse(axes),
		.width = sizes.width,
		.width_pt = sizes.width_pt,
		.height_pt = sizes.height_pt,
		.x_range = sizes.x_range,
		.y_range = sizes.y_range,
		.mark = sizes.mark,
		.font = sizes.font,
		.without = sizes.without,
		.colours = option_last(&values[OPTION_COLOURS]),
		.say_skipped = values[OPTION_SKIPPED].n > 0,
		.gnuplot_data = gnuplot_data,
		.log = stdout,
		.inputs = arguments,
		.n_inputs = 1,
		.force = values[OPTION_FORCE].n > 0,
	};
	struct results_error error = {0};
	struct figure_output path;
	const struct output_kind folder = {.endings = NULL};
	int status = EXIT_USAGE;
	if (request.directory != NULL && !output_check(request.directory, &folder, &error)) {
		complain("%s", error.text);
	} else if ((status = plot_and_warn(with_output(&request, &path), &error)) != 0) {
		explain_missing_kpi(request.kpi, arguments, 1, &error);
		complain("%s", error.text);
	}
	theorist_close(&theorist);
	free(gnuplot_data);
	free(text);
	return status;
}

const struct command command_plot = {
	COMMAND("plot", 0, 1),
	.summary = "draw figures of a result file, with a gnuplot script and data file for each",
	.usage =
		"FILE.h5 [--kind KIND] [--kpi KPI] [--by KEY] [--x KEY] [--theory] [--log AXES] [--width WIDTH] [--height LENGTH] [--xrange LOW:HIGH] [--yrange LOW:HIGH] [--mark AXIS=VALUE] [--where KEY=VALUE]... [--title TEXT] [--note TEXT] [--xlabel TEXT] [--ylabel TEXT] [--names FILE] [--colours LIST] [--font NAME] [--without LIST] [--skipped] [-o DIR|FILE] [--format svg,png,pdf] [--force] | --list",
	.example = "  synod plot results/demo.h5 -o figures\n"
			   "  synod plot results/demo.h5 --kind box --kpi latency_p99_s --by protocol --format pdf\n"
			   "  synod plot mine.h5 --kind scaling --theory\n",
	.rare =
		"--theory|--height|--xrange|--yrange|--mark|--note|--xlabel|--ylabel|--names|--colours|--font|--without|--skipped",
};
