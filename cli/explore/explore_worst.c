/* synod explore --worst: checks the options, and has the attacks ranked. */
#include "explore_worst.h"
#include "modules/needed_modules.h"

#include "run/invoke_run_command.h"
#include "run/progress.h"
#include "shared_search.h"
#include "violation_files.h"

#include "analysis/figures.h"
#include "attack_ranking.h"
#include "attacks/attack.h"
#include "base/cleanup.h"
#include "base/clock.h"
#include "base/for_python.h"
#include "base/list_search.h"
#include "scenarios/plugin_settings.h"

#include <assert.h>
#include <errno.h>
#include <inttypes.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

struct worst {
	const struct worst_options *options;
	struct ranking_request request;
	char folder[PATH_MAX];
	struct scenario_file *file;
	struct run_schemas schemas;
	struct progress *progress;
	double started_s;
};

static void show_progress(void *context, uint64_t n_done, uint64_t n_runs)
{
	struct worst *worst = context;
	struct run_all_progress now = {
		.n_runs = n_runs, .n_done = n_done, .elapsed_s = clock_s(CLOCK_MONOTONIC) - worst->started_s};
	progress_show(worst->progress, &now);
}

static void end_progress(void *context)
{
	progress_destroy(((struct worst *)context)->progress);
}

static bool run_scenario(void *context, const char *scenario, const char *result)
{
	const struct worst_options *options = ((struct worst *)context)->options;
	char jobs[16];
	snprintf(jobs, sizeof(jobs), "%u", options->n_threads);
	int status = run_file(&(struct run_file){
		.scenario = scenario, .output = result, .jobs = jobs, .quiet = options->quiet, .force = true});
	return status == EXIT_DONE || status == EXIT_NO; /* an attack may make some runs fail */
}

/* Is each name of --without that of an attack? */
static bool knows_attacks(const struct option_values *without)
{
	const char *names[PLUGINS_MAX];
	size_t n = 0;
	for (; attack_registry.plugins[n] != NULL; n++) {
		assert(n < PLUGINS_MAX);
		names[n] = attack_registry.plugins[n]->name;
	}
	for (size_t i = 0; i < without->n; i++) {
		const size_t k = texts_find(names, n, without->values[i]);
		if (k == n) {
			const char *nearest = nearest_name(without->values[i], names, n);
			if (nearest != NULL) {
				complain(FOR_CALLER("[[--without]]: there is no attack '%s'; did you mean '%s'?"), without->values[i],
					nearest);
			} else {
				complain(FOR_CALLER("[[--without]]: there is no attack '%s'; `[[synod list attacks]]` lists all"),
					without->values[i]);
			}
			return false;
		}
	}
	return true;
}

/* Reads the options that depend on the scenario. */
static bool prepare(struct worst *worst)
{
	const struct worst_options *options = worst->options;
	const struct scenario *point = scenario_point(worst->file, 0);
	const char *name = kpi_called(options->kpi);
	int kpi = kpi_find(&worst->schemas.kpis, name);
	if (kpi < 0) {
		complain(FOR_CALLER("[[--worst]]: the runs of %s have no KPI `%s`; `[[synod list kpis]]` lists all"),
			scenario_title(options->scenario), name);
		return false;
	}
	worst->request.kpi = worst->schemas.kpis.kpis[kpi];
	worst->request.n_liars = options->n_liars > 0 ? (uint32_t)options->n_liars : (uint32_t)point->n_faulty;
	if (worst->request.n_liars == 0) {
		complain(FOR_CALLER("this protocol tolerates no attackers, so [[--liars]] has no default: set it"));
		return false;
	}
	for (size_t p = 1; p < scenario_n_points(worst->file); p++) {
		const struct scenario *other = scenario_point(worst->file, p);
		if (options->n_liars == 0 && other->n_faulty != point->n_faulty) {
			complain(FOR_CALLER(
				"the points of the sweep tolerate different numbers of attackers: choose one with [[--liars]]"));
			return false;
		}
		point = other->n_validators < point->n_validators ? other : point;
	}
	if (worst->request.n_liars >= point->n_validators) {
		complain(
			FOR_CALLER("[[--liars]] must be less than %" PRId64 ", the number of validators"), point->n_validators);
		return false;
	}
	struct figure_range lies = {0, 0};
	char *end = NULL;
	if (options->lies != NULL && strncmp(options->lies, "+-", 2) == 0) {
		worst->request.within = strtod(options->lies + 2, &end);
	}
	bool offset = end != NULL && *end == '\0' && worst->request.within > 0 && worst->request.within < 1e300;
	if (options->lies != NULL && !offset &&
		(!figure_range_parse(options->lies, &lies) || lies.unit[0] != '\0' || lies.low < 0 || lies.low > 1 ||
			lies.high < 1)) {
		complain(
			FOR_CALLER(
				"[[--lies]] takes the smallest and the largest false prediction as multiples of the honest one, such as "
				"0.5:2, or the largest offset, such as +-5, got '%s'"),
			options->lies);
		return false;
	}
	worst->request.lowest = lies.low;
	worst->request.highest = lies.high;
	if (worst->request.only_searches) {
		return true;
	}
	if (options->directory != NULL) {
		snprintf(worst->folder, sizeof(worst->folder), "%s", options->directory);
	}
	if (options->directory == NULL ? !temporary_create("worst", worst->folder)
								   : mkdir(worst->folder, 0777) != 0 && errno != EEXIST) {
		complain("cannot create the folder %s: %s", worst->folder, strerror(errno));
		return false;
	}
	return copy_inputs(worst->file, worst->folder);
}

static int rank(struct worst *worst)
{
	struct results_error error = {0};
	char *gnuplot_data = data_folder("gnuplot");
	worst->request.file = worst->file;
	worst->request.gnuplot_data = gnuplot_data;
	worst->request.force = worst->options->force;
	worst->progress = progress_create(worst->file, worst->options->quiet);
	const struct ranking_request *request = &worst->request;
	char settings[2000];
	snprintf(settings, sizeof(settings), "%s %u %a %a %a %" PRIu64 " %" PRIu64, request->kpi->name, request->n_liars,
		request->lowest, request->highest, request->within, request->n_runs, request->seed);
	for (size_t i = 0; i < request->n_without; i++) {
		size_t n = strlen(settings);
		snprintf(settings + n, sizeof(settings) - n, " %s", request->without[i]);
	}
	shared_search_begin(
		worst->options->shared, worst->file, settings, request->only_searches ? NULL : worst->options->directory);
	bool good = ranking_print(request, stdout, &error);
	shared_search_end(worst->options->shared, true);
	free(gnuplot_data);
	if (request->only_searches) {
		return EXIT_DONE;
	}
	if (!good && error.text[0] != '\0') {
		complain("%s", error.text);
	}
	if (worst->options->directory == NULL) {
		temporary_remove(worst->folder);
	} else if (good) {
		printf("\nresults: %s\n", worst->options->directory);
	}
	if (good) {
		return EXIT_DONE;
	}
	return error.other ? EXIT_USAGE : EXIT_ENVIRONMENT;
}

int find_worst_cases(const struct worst_options *options)
{
	struct worst worst = {.options = options, .started_s = clock_s(CLOCK_MONOTONIC)};
	worst.request = (struct ranking_request){.title = options->scenario,
		.n_runs = options->n_runs,
		.seed = options->seed,
		.n_threads = options->n_threads,
		.folder = worst.folder,
		.print_comments = print_loaded_modules,
		.keeps_files = options->directory != NULL,
		.progress = show_progress,
		.searched = end_progress,
		.run = run_scenario,
		.context = &worst,
		.sharing = &options->shared->sharing,
		.only_searches = options->shared->sharing.rank > 0,
		.without = options->without->values,
		.n_without = options->without->n};
	worst.file = scenario_given(options->scenario, options->sets, false);
	if (worst.file == NULL) {
		return EXIT_USAGE;
	}
	run_schemas_init(&worst.schemas, worst.file);
	int status = knows_attacks(options->without) && prepare(&worst) ? rank(&worst) : EXIT_USAGE;
	run_schemas_finish(&worst.schemas);
	scenario_close(worst.file);
	return status;
}
