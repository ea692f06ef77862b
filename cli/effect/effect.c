/* synod effect: the effect of one attack or fault, of the defaults, or of other assumptions. */
#include "command.h"

#include "attack_fault_effect.h"
#include "effect_trials.h"
#include "base/for_python.h"
#include "run/mpi_sweep.h"
#include "results/output.h"

#include <stdlib.h>

static const struct option_spec options[] = {
	{"--without", NULL, "NAME",
		"the attack or fault to leave out, by its position in the scenario: attacks.0, faults.1, ..."},
	{"--point", NULL, "P", "index of the sweep point (default: 0)"},
	{"--set", NULL, "KEY=VALUE", "set a key, such as stop.items=100 or attacks.0.count=2 (repeatable)"},
	{"--items", NULL, "FILE.csv",
		"write each item's latency and decision, with and without the attack or fault, to this file"},
	FORCE_OPTION,
	{"--defaults", NULL, NULL,
		"find the default settings that affected the runs, such as a timeout that expired, repeat the study with "
		"other values for them, and print the claims, rankings and means that change"},
	{"--assumptions", NULL, NULL,
		"repeat the study with other machines, networks, load and attackers, and print the claims or rankings that fail"},
	{"--kpi", NULL, "KPI,...",
		"with --defaults or --assumptions: rank the points by these KPIs (default: those of `run --long`)"},
	{"--jobs", "-j", "N", "with --defaults or --assumptions: number of threads (default: one per available core)"},
	{"--strict", NULL, NULL,
		"with --defaults or --assumptions: exit with status 1 if a conclusion changes. With --assumptions, the status is also 1 if runs fail, stall or become unsafe, or if no conclusion could be tested"},
	{"--quiet", "-q", NULL, "with --defaults or --assumptions: show no progress"},
	{0},
};

enum {
	OPTION_WITHOUT,
	OPTION_POINT,
	OPTION_SET,
	OPTION_ITEMS,
	OPTION_FORCE,
	OPTION_DEFAULTS,
	OPTION_ASSUMPTIONS,
	OPTION_KPI,
	OPTION_JOBS,
	OPTION_STRICT,
	OPTION_QUIET
};

/* Reads the scenario with and without the attack or fault. */
static bool open_both(struct effect_request *request, const struct option_values *given, struct scenario_file *files[2])
{
	struct option_values sets = *given;
	struct results_error error;
	if (sets.n + 2 + EFFECT_SETTINGS_MAX > OPTION_VALUES_MAX) {
		complain(FOR_CALLER("too many [[--set]] options"));
		return false;
	}
	sets.values[sets.n++] = "record=[decisions]";
	request->with = files[0] = scenario_given(request->title, &sets, false);
	if (files[0] == NULL) {
		return false;
	}
	if (request->point >= scenario_n_points(files[0])) {
		complain(FOR_CALLER("[[--point]] must be less than %zu, the number of points in the sweep"),
			scenario_n_points(files[0]));
		return false;
	}
	if (!effect_can_leave_out(request, &error)) {
		complain("%s", error.text);
		return false;
	}
	char *settings[EFFECT_SETTINGS_MAX];
	size_t n = effect_settings(request, settings);
	for (size_t i = 0; i < n; i++) {
		sets.values[sets.n++] = settings[i];
	}
	scenario_notes_hidden = true; /* the first reading has printed them */
	request->without = files[1] = scenario_given(request->title, &sets, false);
	for (size_t i = 0; i < n; i++) {
		free(settings[i]);
	}
	if (files[1] == NULL || !effect_needs_repetitions(request)) {
		return files[1] != NULL;
	}
	scenario_close(files[0]);
	scenario_close(files[1]);
	files[1] = NULL;
	sets = *given;
	sets.values[sets.n++] = "network.repetitions=always";
	return open_both(request, &sets, files);
}

static int answer(const struct effect_request *request)
{
	struct results_error error = {0};
	if (!effect_print(request, stdout, &error)) {
		complain("%s", error.text);
		return EXIT_ENVIRONMENT;
	}
	return EXIT_DONE;
}

/* Answers, and writes the file of items. Returns the exit status. */
static int answer_with_items(struct effect_request *request, const char *path, bool force)
{
	struct results_error error;
	struct output items;
	struct output_kind kind = {.endings = "csv txt", .begins = EFFECT_ITEMS_BEGIN, .force = force};
	kind.inputs = scenario_paths(request->with, &kind.n_inputs);
	if (!output_open(&items, path, &kind, &error)) {
		return output_failed(&error);
	}
	request->items = items.file;
	int status = answer(request);
	return output_close(&items, status == EXIT_DONE, &error) ? status : output_failed(&error);
}

/* Prints an error and returns false if one of these options is given. */
static bool lacks_options(const struct option_values *values, const int *which, size_t n, const char *why)
{
	for (size_t i = 0; i < n; i++) {
		if (values[which[i]].n > 0) {
			complain("%s %s", OPTION_FOR_CALLER(options[which[i]].name), why);
			return false;
		}
	}
	return true;
}

static int repeat_study(const struct option_values *values, int option, const char *name)
{
	long long n_threads = processors_allowed();
	if (!lacks_options(values, (const int[]){OPTION_WITHOUT, OPTION_POINT, OPTION_ITEMS}, 3,
			PHRASE("concerns one attack or fault, but %s repeats the whole study: leave out one of them",
				OPTION_FOR_CALLER(options[option].name))) ||
		!lacks_options(values, (const int[]){OPTION_DEFAULTS}, option == OPTION_ASSUMPTIONS,
			FOR_CALLER("and [[--assumptions|assumptions=True]] need a command each")) ||
		!option_number("-j", option_last(&values[OPTION_JOBS]), 1, 1024, &n_threads)) {
		return EXIT_USAGE;
	}
	struct scenario_file *file = scenario_given(name, &values[OPTION_SET], false);
	const struct trials_request request = {
		file, &values[OPTION_KPI], (unsigned)n_threads, values[OPTION_QUIET].n > 0, values[OPTION_STRICT].n > 0};
	int status = EXIT_USAGE;
	if (file != NULL && (option == OPTION_DEFAULTS || assumptions_fit(file))) {
		status = effect_of_trials(&request, option == OPTION_DEFAULTS ? try_defaults : try_assumptions);
	}
	scenario_close(file);
	return status;
}

static int run(const struct option_values *values, const char *const *arguments, int n_arguments)
{
	struct effect_request request = {.title = arguments[0], .name = option_last(&values[OPTION_WITHOUT])};
	struct scenario_file *files[2] = {NULL, NULL};
	long long point = 0;
	if (values[OPTION_DEFAULTS].n + values[OPTION_ASSUMPTIONS].n > 0) {
		return repeat_study(
			values, values[OPTION_ASSUMPTIONS].n > 0 ? OPTION_ASSUMPTIONS : OPTION_DEFAULTS, arguments[0]);
	}
	if (!lacks_options(values, (const int[]){OPTION_KPI, OPTION_JOBS, OPTION_STRICT}, 3,
			FOR_CALLER("needs [[--defaults|defaults=True]] or [[--assumptions|assumptions=True]]"))) {
		return EXIT_USAGE;
	}
	if (request.name == NULL) {
		complain(FOR_CALLER(
			"[[--without]] is missing: name the attack or fault to leave out, such as [[--without attacks.0]], or use [[--defaults|defaults=True]] or [[--assumptions|assumptions=True]]"));
		return EXIT_USAGE;
	}
	if (!option_number("--point", option_last(&values[OPTION_POINT]), 0, INT32_MAX, &point)) {
		return EXIT_USAGE;
	}
	request.point = (size_t)point;
	int status = EXIT_USAGE;
	if (open_both(&request, &values[OPTION_SET], files)) {
		const char *items = option_last(&values[OPTION_ITEMS]);
		status = items == NULL ? answer(&request) : answer_with_items(&request, items, values[OPTION_FORCE].n > 0);
	}
	for (int i = 0; i < 2; i++) {
		if (files[i] != NULL) {
			scenario_close(files[i]);
		}
	}
	return status;
}

const struct command command_effect = {
	COMMAND("effect", 1, 1),
	.summary =
		"measure the effect of one attack or fault from paired runs, or test whether conclusions depend on defaults or other assumptions",
	.usage =
		"SCENARIO --without attacks.N|faults.N [--point P] [--set KEY=VALUE]... [--items FILE.csv] [--force]\n"
		"          | SCENARIO --defaults|--assumptions [--set KEY=VALUE]... [--kpi KPI,...] [-j N] [--strict] [--quiet]",
	.example = "  synod effect crash.yaml --without faults.0 --point 2\n"
			   "  synod effect compare-protocols.yaml --without attacks.0 --point 1 --set replications=20\n"
			   "  synod effect crash.yaml --defaults\n"
			   "      test whether the claims and rankings depend on settings that were left at their defaults\n"
			   "  synod effect three-attacks.yaml --assumptions\n"
			   "      test whether they still hold with other machines, networks, loads and attackers\n",
};
