#include "violation_files.h"
#include "modules/needed_modules.h"

#include "base/file_digest.h"
#include "base/memory.h"
#include "base/notice.h"
#include "base/process.h"
#include "command.h"
#include "modules/modules.h"
#include "trace_figure.h"
#include "trace_story.h"

#include "analysis/graph_figure.h"
#include "lab/graph_record.h"
#include "lab/run.h"
#include "lab/trace.h"
#include "protocols/graph_events.h"
#include "results/output.h"
#include "scenarios/groups.h"

#include <errno.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#define FEW_ARROWS 60   /* a figure with so many shows all messages */
#define MOST_ARROWS 150 /* of those that matter */

/* The run that shows the violation. */
struct shown {
	struct scenario_file *file;
	struct run_schemas schemas;
	sim_time broken_ns;  /* when the invariant broke; SIM_NEVER: the run stalled */
	sim_time changed_ns; /* the last commit or fault, or the first loss if it is later */
	bool any_lost;
};

static void trace_run(const struct shown *shown, const struct trace_sink *sink)
{
	const struct run_request request = {.file = shown->file, .schemas = &shown->schemas, .trace = sink};
	struct run_blocks blocks = {0};
	struct run_summary summary;
	char error[256];
	run_one(&request, &blocks, &summary, error);
	run_blocks_finish(&blocks);
}

static void begin_nothing(void *context, const struct trace_run *run)
{
}

static void note_violation(void *context, const struct trace_event *event)
{
	struct shown *shown = context;
	if (event->what == TRACE_VIOLATED && event->broken_ns < shown->broken_ns) {
		shown->broken_ns = event->broken_ns;
	}
	if (event->what == TRACE_COMMITTED || (event->what == TRACE_FAULT && !trace_is_fault(event, FAULT_OF_RULE)) ||
		(event->what == TRACE_DROP && !shown->any_lost)) {
		shown->changed_ns = event->at_ns;
	}
	shown->any_lost |= event->what == TRACE_DROP;
}

static struct shown show_again(const struct explore_violation *violation, const struct scenario_file *file)
{
	struct diagnostics *silent = diagnostics_create();
	struct shown shown = {.broken_ns = SIM_NEVER};
	shown.file = scenario_parse(violation->scenario, strlen(violation->scenario), violation->invariant,
		scenario_directory(file), NULL, 0, silent);
	diagnostics_destroy(silent);
	assert(shown.file != NULL);
	run_schemas_init(&shown.schemas, shown.file);
	const struct trace_sink sink = {.context = &shown, .begin = begin_nothing, .event = note_violation};
	trace_run(&shown, &sink);
	return shown;
}

static void forget(struct shown *shown)
{
	run_schemas_finish(&shown->schemas);
	scenario_close(shown->file);
}

/* All events until the violation. */
static struct trace_filter until_broken(const struct shown *shown)
{
	return (struct trace_filter){
		.until_ns = shown->broken_ns == SIM_NEVER ? SIM_NEVER : shown->broken_ns + 1,
		.protocol = scenario_shown_protocol(scenario_point(shown->file, 0)),
	};
}

static void tell(const struct shown *shown, const char *prefix, FILE *out)
{
	struct trace_story *story = trace_story_create(until_broken(shown).until_ns);
	const struct trace_sink sink = trace_story_sink(story);
	trace_run(shown, &sink);
	trace_story_print(story, prefix, out);
	trace_story_destroy(story);
}

void violation_tell(
	const struct explore_violation *violation, const struct scenario_file *file, const char *prefix, FILE *out)
{
	struct shown shown = show_again(violation, file);
	tell(&shown, prefix, out);
	forget(&shown);
}

static void write_story(const struct explore_violation *violation, const struct shown *shown, FILE *out)
{
	fprintf(out, "# Found by synod explore: %s.\n", violation->reason);
	if (violation->minimal) {
		fputs("# Each of its faults, attacks and validators is needed for this to happen.\n", out);
	} else {
		fputs("# The shrinking ended early, so some faults may be needless. Another --seed may find fewer.\n", out);
	}
	print_loaded_modules(out);
	fputs("#\n", out);
	tell(shown, "#", out);
	fprintf(out, "\n%s", violation->scenario);
}

static void write_trace(const struct explore_violation *violation, const struct shown *shown, FILE *out)
{
	const struct trace_filter filter = until_broken(shown);
	struct trace_text text = {.out = out, .filter = &filter};
	const struct trace_sink sink = trace_text_sink(&text);
	trace_run(shown, &sink);
}

static void write_page(const struct explore_violation *violation, const struct shown *shown, FILE *out)
{
	const struct trace_filter filter = until_broken(shown);
	struct trace_page *page = trace_page_create(&filter);
	const struct trace_sink sink = trace_page_sink(page);
	trace_run(shown, &sink);
	trace_page_write(page, out);
	trace_page_destroy(page);
}

static struct trace_figure *collect_figure(const struct shown *shown, const struct trace_filter *filter, bool focuses)
{
	struct trace_figure *figure = trace_figure_create(filter);
	if (focuses) {
		trace_figure_focus(figure);
	}
	const struct trace_sink sink = trace_figure_sink(figure);
	trace_run(shown, &sink);
	return figure;
}

/* All messages of a short run, or else those that matter. If these are still too many, `filter` is narrowed: to the time
 * before a violation, or to the beginning of a stall. */
static struct trace_figure *readable_figure(const struct shown *shown, struct trace_filter *filter)
{
	bool stalls = shown->broken_ns == SIM_NEVER;
	if (stalls) {
		filter->until_ns = shown->changed_ns + shown->changed_ns / 2 + SIM_SECOND / 10;
	}
	struct trace_figure *figure = collect_figure(shown, filter, false);
	for (size_t most = FEW_ARROWS; trace_figure_n_arrows(figure) > most; most = MOST_ARROWS) {
		sim_time cut_ns = most == FEW_ARROWS ? 0 : (filter->until_ns - filter->from_ns) / 2;
		if (most == MOST_ARROWS && cut_ns < 1000) {
			break;
		}
		filter->from_ns += stalls ? 0 : cut_ns;
		filter->until_ns -= stalls ? cut_ns : 0;
		trace_figure_destroy(figure);
		figure = collect_figure(shown, filter, true);
	}
	return figure;
}

static bool draw_messages(
	const struct shown *shown, const struct figures_request *drawing, const char *name, struct results_error *error)
{
	struct trace_filter filter = until_broken(shown);
	struct trace_figure *figure = readable_figure(shown, &filter);
	trace_figure_shorten_pauses(figure);
	int status = trace_figure_draw(figure, drawing, name, true, error);
	trace_figure_destroy(figure);
	return status == EXIT_DONE;
}

static bool draw_graphs(
	const struct shown *shown, const struct figures_request *drawing, const char *name, struct results_error *error)
{
	const struct trace_filter filter = until_broken(shown);
	struct graph_record *record = graph_record_create(&filter);
	const struct trace_sink sink = graph_record_sink(record);
	trace_run(shown, &sink);
	const struct graph_picture *picture = graph_record_picture(record);
	if (picture == NULL) {
		snprintf(
			error->text, sizeof(error->text), "the run has no block, or more than %d validators", GRAPH_AUTHORS_MAX);
	}
	bool good = picture != NULL && graph_figure_draw(picture, drawing, name, true, error);
	graph_record_destroy(record);
	return good;
}

static void draw(const struct shown *shown, bool of_graphs, const char *path, bool force, FILE *listing)
{
	char *gnuplot_data = data_folder("gnuplot");
	struct results_error error = {.text = "the gnuplot style is missing from the installation"};
	bool good = false;
	if (gnuplot_data != NULL) {
		struct figures_request drawing = {.gnuplot_data = gnuplot_data, .force = force};
		struct figure_output place;
		(void)figure_output_parse(path, &place, &drawing); /* synod has chosen this path */
		error = (struct results_error){0};
		good = (of_graphs ? draw_graphs : draw_messages)(shown, &drawing, place.name, &error);
	}
	free(gnuplot_data);
	if (good) {
		fprintf(
			listing, "  %s: %s\n", path, of_graphs ? "the validators' DAGs" : "its messages as a space-time diagram");
	} else {
		notice_note("%s is not drawn: %s", path, error.text);
	}
}

int violation_keep(
	const struct explore_violation *violation, const struct scenario_file *file, const char *folder, bool force)
{
	struct results_error error;
	struct output output;
	struct output_kind kind = {.endings = "yaml", .begins = "# Found by synod explore", .force = force};
	char path[4096];
	kind.inputs = scenario_paths(file, &kind.n_inputs);
	snprintf(path, sizeof(path), "%s/%s.yaml", folder, violation->name);
	if (!copy_inputs(file, folder)) {
		return EXIT_ENVIRONMENT;
	}
	if (!output_open(&output, path, &kind, &error)) {
		return output_failed(&error);
	}
	fprintf(output.file, "%s: %s.\n", kind.begins, violation->reason);
	print_loaded_modules(output.file);
	fprintf(output.file, "\n%s", violation->scenario);
	return output_close(&output, true, &error) ? EXIT_DONE : output_failed(&error);
}

int violation_write(const struct explore_violation *violation, const struct scenario_file *file, const char *folder,
	bool force, FILE *listing)
{
	char again[96];
	const char *allowance = protocols_programs_allowed() ? " --allow-external" : "";
	if (programs_allowed_command(0) != NULL) {
		allowance = " --allow-command ...";
	}
	snprintf(again, sizeof(again), "shows it again with `synod run%s%s`", allowance,
		modules_text() != NULL ? " --module ..." : "");
	const struct {
		const char *ending, *begins, *what;
		void (*write)(const struct explore_violation *violation, const struct shown *shown, FILE *out);
		const char *mark;
	} files[] = {
		{"yaml", "# Found by synod explore", again, write_story},
		{"txt", "# ", "its trace", write_trace, TRACE_TEXT_HEADINGS},
		{"html", "<!DOCTYPE html><!-- synod trace -->", "a page that shows the graphs and plays the run", write_page},
	};
	struct shown shown = show_again(violation, file);
	int status = copy_inputs(file, folder) ? EXIT_DONE : EXIT_ENVIRONMENT;
	char path[4096];
	bool has_graph = protocol_has_graph(until_broken(&shown).protocol);
	for (size_t i = 0; i < (has_graph ? 3 : 2) && status == EXIT_DONE; i++) {
		struct results_error error;
		struct output output;
		struct output_kind kind = {
			.endings = files[i].ending, .begins = files[i].begins, .marks = {files[i].mark}, .force = force};
		kind.inputs = scenario_paths(file, &kind.n_inputs);
		snprintf(path, sizeof(path), "%s/%s.%s", folder, violation->name, files[i].ending);
		if (output_open(&output, path, &kind, &error)) {
			files[i].write(violation, &shown, output.file);
			status = output_close(&output, true, &error) ? EXIT_DONE : output_failed(&error);
		} else {
			status = output_failed(&error);
		}
		if (status == EXIT_DONE) {
			fprintf(listing, "  %s: %s\n", path, files[i].what);
		}
	}
	if (status == EXIT_DONE) {
		snprintf(path, sizeof(path), "%s/%s.svg", folder, violation->name);
		draw(&shown, false, path, force, listing);
	}
	if (status == EXIT_DONE && has_graph) {
		snprintf(path, sizeof(path), "%s/%s-graph.svg", folder, violation->name);
		draw(&shown, true, path, force, listing);
	}
	forget(&shown);
	return status;
}

static bool copy_file(const char *from, const char *to)
{
	char bytes[1 << 16];
	struct results_error error;
	struct output output;
	if (!output_open(&output, to, &(struct output_kind){.begins = "", .always_new = true}, &error)) {
		complain("%s", error.text);
		return false;
	}
	FILE *in = fopen(from, "rb");
	for (size_t n; in != NULL && (n = fread(bytes, 1, sizeof(bytes), in)) > 0;) {
		fwrite(bytes, 1, n, output.file);
	}
	bool read = in != NULL && ferror(in) == 0;
	if (!read) {
		complain("cannot read %s: %s", from, strerror(errno));
	}
	if (in != NULL) {
		fclose(in);
	}
	if (!output_close(&output, read, &error)) {
		complain("%s", error.text);
		return false;
	}
	return read;
}

/* Copies a data file or script to where the scenarios in the folder find it. Another file of this name stays as it is. */
static bool copy_input(const char *folder, const char *name, const char *path)
{
	char packed[PATH_MAX], to[2 * PATH_MAX], old[33], new[33];
	scenario_packed_name(name, packed, sizeof(packed));
	snprintf(to, sizeof(to), "%s/%s", folder, packed);
	for (char *slash = to + strlen(folder) + 1; (slash = strchr(slash, '/')) != NULL; slash++) {
		*slash = '\0';
		mkdir(to, 0777);
		*slash = '/';
	}
	if (file_digest(to, old)) {
		bool same = file_digest(path, new) && strcmp(old, new) == 0;
		if (!same) {
			complain("%s exists and differs from the file that the scenario reads: name another folder", to);
		}
		return same;
	}
	return copy_file(path, to);
}

bool copy_inputs(const struct scenario_file *file, const char *folder)
{
	size_t n_paths, i = 1; /* the first path is that of the scenario */
	const char *const *paths = scenario_paths(file, &n_paths), *inputs = scenario_inputs(file);
	char *lines = memory_copy_text(inputs == NULL ? "" : inputs), *rest = NULL;
	bool good = true;
	for (char *line = strtok_r(lines, "\n", &rest); line != NULL && i < n_paths && good;
		 line = strtok_r(NULL, "\n", &rest), i++) {
		const char *name = strstr(line, "  ");
		good = name == NULL || name[2] == '/' || copy_input(folder, name + 2, paths[i]);
	}
	free(lines);
	return good;
}
