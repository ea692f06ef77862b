#include "calibrate_rows.h"

#include "csv_argument.h"
#include "run/mpi_sweep.h"
#include "explore/shared_search.h"

#include "analysis/measured_curves.h"
#include "base/clock.h"
#include "base/for_python.h"
#include "base/memory.h"
#include "base/notice.h"
#include "base/param_kind.h"
#include "base/text.h"
#include "base/text_wrap.h"
#include "lab/run.h"
#include "results/output.h"
#include "studies/crash.h"
#include "studies/fit.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

struct job {
	const struct option_values *values;
	struct shared_search *shared;
	struct fit fit;
	char name[200];                          /* of the outputs: "mine-fitted" */
	char output[PATH_MAX], folder[PATH_MAX]; /* of the fitted scenario */
	struct output_kind kind;
	double shown_s; /* when the progress was last shown */
	bool has_shown;
};

/* --- Progress. The number of runs that a fit needs is not known in advance. --- */

static void show_progress(void *context, const char *stage, uint64_t n_runs)
{
	struct job *job = context;
	const bool is_terminal = isatty(STDERR_FILENO) != 0;
	const double now_s = clock_s(CLOCK_MONOTONIC);
	if (now_s - job->shown_s < (is_terminal ? .5 : 60)) {
		return;
	}
	job->shown_s = now_s;
	job->has_shown = is_terminal;
	dprintf(STDERR_FILENO, "%s%s: %llu runs so far%s", is_terminal ? "\r" : notice_label(NOTICE_REMARK), stage,
		(unsigned long long)n_runs, is_terminal ? "\033[K" : "\n");
}

static void run_died(uint64_t run, const char *reason)
{
	char text[400];
	const int n = snprintf(text, sizeof(text), "%sa run crashed: %.300s\n", notice_label(NOTICE_ERROR), reason);
	if (write(STDERR_FILENO, text, (size_t)n) < 0) {
		_exit(EXIT_ENVIRONMENT);
	}
}

/* --- The fitted scenario --- */

/* By default it lies beside the user's scenario, where the names of data files still hold. */
static void name_outputs(struct job *job, const char *scenario)
{
	const char *slash = strrchr(scenario, '/'), *file = slash == NULL ? scenario : slash + 1, *dot = strrchr(file, '.');
	file = strcmp(scenario, "-") == 0 ? "scenario" : file;
	const int n = dot == NULL ? (int)strlen(file) : (int)(dot - file);
	snprintf(
		job->name, sizeof(job->name), "%.*s-%s", n < 180 ? n : 180, file, job->fit.n_keys > 0 ? "fitted" : "compared");
	const int n_folder = slash != NULL && access(scenario, F_OK) == 0 ? (int)(slash + 1 - scenario) : 0;
	snprintf(job->output, sizeof(job->output), "%.*s%s.yaml", n_folder, scenario, job->name);
	if (job->values[CALIBRATE_OUTPUT].n > 0) {
		snprintf(job->output, sizeof(job->output), "%s", option_last(&job->values[CALIBRATE_OUTPUT]));
	}
	slash = strrchr(job->output, '/');
	snprintf(job->folder, sizeof(job->folder), "%s", slash == NULL ? "." : job->output);
	if (slash != NULL) {
		job->folder[slash - job->output + (slash == job->output)] = '\0';
	}

	size_t n_paths;
	const char *const *paths = scenario_paths(job->fit.request.file, &n_paths);
	const char **inputs = arena_array(&job->fit.arena, const char *, n_paths + 1);
	memcpy(inputs, paths, n_paths * sizeof(*paths));
	inputs[n_paths] = job->fit.request.table->path;
	job->kind = (struct output_kind){.endings = "yaml yml",
		.begins = FIT_SCENARIO_BEGINS,
		.inputs = inputs,
		.n_inputs = n_paths + 1,
		.force = job->values[CALIBRATE_FORCE].n > 0};
}

/* Can the written scenario be read? Files that a command names may lie in another folder. */
static void check_written(const struct job *job)
{
	if (scenario_inputs(job->fit.request.file) == NULL) {
		return;
	}
	struct diagnostics *silent = diagnostics_create();
	struct scenario_file *file = scenario_read(job->output, NULL, 0, silent);
	if (file == NULL) {
		notice_note("%s does not find its data files: move it beside the scenario", job->output);
	}
	scenario_close(file);
	diagnostics_destroy(silent);
}

static int write_scenario(const struct job *job, FILE *account)
{
	struct results_error error = {0};
	struct output output;
	const bool opened = output_open(&output, job->output, &job->kind, &error);
	if (opened) {
		fit_print_scenario(&job->fit, job->folder, output.file);
	}
	const bool is_file = output.path != NULL;
	if (!output_close(&output, opened, &error) || !opened) {
		return output_failed(&error);
	}
	if (is_file) {
		check_written(job);
	}
	fprintf(account, "scenario: %s\n", job->output);
	return EXIT_DONE;
}

/* --- The figure --- */

static const char *curve_name(struct fit *fit, const struct fit_row *row)
{
	char name[200] = "";
	for (size_t column = 0; column < fit->n_columns; column++) {
		const char *key = fit->columns[column].key, *dot = strrchr(key, '.'), *setting = row->settings[column];
		const size_t n = strlen(name);
		if (fit_column_names_curves(fit, column) && fit_column_varies(fit, column) && setting != NULL &&
			strcmp(setting, "[]") != 0) {
			static const char *const commas[] = {"", ", "};
			snprintf(name + n, sizeof(name) - n, "%s%s %s", commas[n > 0], dot == NULL ? key : dot + 1,
				excerpt(setting).text);
		}
	}
	return arena_strdup(&fit->arena, name[0] == '\0' ? "the scenario" : name);
}

static struct measured_curves curves_of(struct fit *fit)
{
	struct column *kpis = arena_array(&fit->arena, struct column, fit->n_kpis);
	for (size_t kpi = 0; kpi < fit->n_kpis; kpi++) {
		kpis[kpi] = kpi_column(fit->kpis[kpi].kpi, scenario_value_unit(scenario_point(fit->request.file, 0)));
	}
	const char **names = arena_array(&fit->arena, const char *, fit->n_rows);
	size_t *numbers = arena_array(&fit->arena, size_t, fit->n_rows); /* of the curves, by their first rows */
	struct measured_curves figure = {.kpis = kpis,
		.n_kpis = fit->n_kpis,
		.names = names,
		.points = arena_array(&fit->arena, struct curve_point, fit->n_rows),
		.has_fit = fit->n_keys > 0};
	const struct param_kind_info *axis = fit->axis == SIZE_MAX ? NULL
															   : &param_kinds[fit->columns[fit->axis].param->kind];
	if (axis != NULL) {
		figure.x_key = fit->columns[fit->axis].key;
		figure.x_unit = axis->unit == NULL ? "" : axis->unit;
	}
	for (size_t i = 0; i < fit->n_rows; i++) {
		const struct fit_row *row = &fit->rows[i];
		if (row->curve == i) {
			numbers[i] = figure.n_curves;
			names[figure.n_curves++] = curve_name(fit, row);
		}
		if (row->after != NULL) {
			const double x = axis == NULL ? (double)i + 1 : row->numbers[fit->axis] / axis->per_unit;
			figure.points[figure.n_points++] = (struct curve_point){numbers[row->curve], x, row->measured,
				row->after->kpis, row->is_fitted, i < fit->n_table_rows && !row->is_measured};
		}
	}
	return figure;
}

/* A figure that the user has not asked for may fail with a note, as without gnuplot. */
static int draw_figure(struct job *job, FILE *account)
{
	const char *path = option_last(&job->values[CALIBRATE_FIGURE]);
	char *gnuplot_data = data_folder("gnuplot");
	struct figures_request request = {.directory = "figures",
		.name = job->name,
		.formats = FIGURE_SVG | FIGURE_PNG,
		.gnuplot_data = gnuplot_data,
		.inputs = job->kind.inputs,
		.n_inputs = job->kind.n_inputs,
		.force = job->kind.force};
	struct figure_output parts;
	if (path != NULL && !figure_output_parse(path, &parts, &request)) {
		request.directory = path;
		request.formats |= FIGURE_PDF;
	}
	const struct measured_curves figure = curves_of(&job->fit);
	struct results_error error = {.text = "the gnuplot style is missing from the installation: install synod again"};
	const bool drawn = gnuplot_data != NULL && measured_curves_draw(&request, &figure, &error);
	free(gnuplot_data);
	if (drawn && request.name == job->name) {
		fprintf(account, "figure: %s/%s.svg\n", request.directory, request.name);
	} else if (drawn) {
		fprintf(account, "figure: %s\n", path);
	} else if (path == NULL) {
		notice_note("there is no figure: %s", error.text);
	}
	return drawn || path == NULL ? EXIT_DONE : output_failed(&error);
}

/* --- The command --- */

/* The numbers are printed even if a file cannot be written. */
static int report(struct job *job)
{
	const bool as_json = job->values[CALIBRATE_JSON].n > 0;
	char *text = NULL;
	size_t n_bytes;
	FILE *out = as_json ? must(open_memstream(&text, &n_bytes)) : stdout;
	fit_print_account(&job->fit, text_screen_width(200), out);
	FILE *account = as_json ? must(fopen("/dev/null", "w")) : stdout;
	fputs(job->fit.n_keys > 0 || job->fit.request.draws_curves ? "\n" : "", account);
	int status = job->fit.n_keys > 0 ? write_scenario(job, account) : EXIT_DONE;
	if (status == EXIT_DONE && job->fit.request.draws_curves) {
		status = draw_figure(job, account);
	}
	if (as_json) {
		fclose(account);
		fclose(out);
		fit_print_json(&job->fit, must(text), stdout);
		free(text);
	}
	for (size_t row = 0; row < job->fit.n_table_rows && status == EXIT_DONE; row++) {
		const struct fit_outcome *outcome = job->fit.rows[row].after;
		if (outcome->failed) {
			complain("a run of row %zu failed", row + 1);
			status = EXIT_NO;
		}
	}
	return status;
}

static int run_fit(struct job *job, const char *scenario)
{
	const bool leads = job->shared->sharing.rank == 0, writes = leads && job->fit.n_keys > 0;
	struct results_error error = {0};
	name_outputs(job, scenario);
	if (job->fit.n_keys == 0 && job->values[CALIBRATE_OUTPUT].n > 0) {
		complain(FOR_CALLER("-o names the fitted scenario: add [[--fit KEY]], or name the figure with --figure"));
		return EXIT_USAGE;
	}
	if (writes && !output_check(job->output, &job->kind, &error)) {
		return output_failed(&error);
	}
	char *identity = fit_identity(&job->fit);
	const bool has_journal = writes && strncmp(job->output, "/dev/", 5) != 0;
	shared_search_begin(job->shared, job->fit.request.file, identity, has_journal ? job->folder : NULL);
	free(identity);
	crash_watch(run_died);
	const bool good = fit_run(&job->fit);
	shared_search_end(job->shared, true);
	if (job->has_shown) {
		dprintf(STDERR_FILENO, "\r\033[K");
	}
	if (!leads) {
		return EXIT_DONE;
	}
	return good ? report(job) : table_failed(job->fit.request.table);
}

/* The values of a repeated option as one list with commas; NULL: the option is absent. */
static const char *joined(const struct option_values *option, struct arena *arena)
{
	const char *list = option->n == 0 ? NULL : option->values[0];
	for (size_t i = 1; i < option->n; i++) {
		const size_t size = strlen(list) + strlen(option->values[i]) + 2;
		char *longer = arena_alloc(arena, size);
		snprintf(longer, size, "%s,%s", list, option->values[i]);
		list = longer;
	}
	return list;
}

static int run_shared(const struct option_values *values, const char *scenario, struct shared_search *shared)
{
	long long n_threads = processors_allowed();
	if (!option_number("-j", option_last(&values[CALIBRATE_JOBS]), 1, 1024, &n_threads)) {
		return EXIT_USAGE;
	}
	struct scenario_file *file = scenario_given(scenario, &values[CALIBRATE_SET], false);
	if (file == NULL) {
		return EXIT_USAGE;
	}
	const bool leads = shared->sharing.rank == 0;
	const char *figure = option_last(&values[CALIBRATE_FIGURE]);
	struct arena arena = {0};
	struct table_input table = {.path = option_last(&values[CALIBRATE_TO])};
	table.notes = leads ? stderr : must(fopen("/dev/null", "w"));
	struct job job = {.values = values, .shared = shared, .shown_s = clock_s(CLOCK_MONOTONIC)};
	const struct fit_request request = {.file = file,
		.table = &table,
		.names = values[CALIBRATE_AS].values,
		.n_names = values[CALIBRATE_AS].n,
		.keys = joined(&values[CALIBRATE_FIT], &arena),
		.kpis = joined(&values[CALIBRATE_KPI], &arena),
		.rows = joined(&values[CALIBRATE_ROWS], &arena),
		.draws_curves = figure == NULL || strcmp(figure, "none") != 0,
		.n_threads = shared->ranks != NULL ? shared->n_threads : (unsigned)n_threads,
		.sharing = &shared->sharing,
		.context = &job};
	int status = EXIT_USAGE;
	if (table_options_read(values + CALIBRATE_COLUMNS, &table, &arena)) {
		const bool good = fit_init(&job.fit, &request);
		job.fit.request.progress = leads && values[CALIBRATE_QUIET].n == 0 ? show_progress : NULL;
		status = good ? run_fit(&job, scenario) : table_failed(&table);
		fit_finish(&job.fit);
	}
	if (!leads) {
		fclose(table.notes);
	}
	arena_finish(&arena);
	scenario_close(file);
	return status;
}

int calibrate_rows(const struct option_values *values, const char *scenario)
{
	struct shared_search shared;
	const bool begins = shared_search_join(&shared, option_last(&values[CALIBRATE_JOBS]));
	return shared_search_leave(&shared, begins ? run_shared(values, scenario, &shared) : EXIT_DONE);
}
