/* Reads the scenario that a command was given (command.h): a file, a shipped scenario, standard input, or the scenario of a
 * result file. It adds the checks that the reader cannot make, such as those of the KPIs in claims and panels. */
#include "argument_errors.h"
#include "claims_of_result.h"
#include "command.h"
#include "file_versions.h"
#include "modules/modules.h"
#include "shipped_scenarios.h"
#include "modules/needed_modules.h"

#include "analysis/caption_keys.h"
#include "base/for_python.h"
#include "base/list_search.h"
#include "base/memory.h"
#include "base/notice.h"
#include "base/process.h"
#include "lab/kept_answers.h"
#include "lab/kpi_list.h"
#include "lab/point_settings.h"
#include "protocols/protocol.h"
#include "results/repairs.h"
#include "scenarios/as_data.h"
#include "scenarios/plugin_settings.h"
#include "scenarios/run_length.h"
#include "scenarios/scenario.h"
#include "scenarios/stored_settings.h"
#include "scenarios/study.h"
#include "summary/summary.h"
#include "tables/headings.h"
#include "base/param_kind.h"
#include "base/system.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

static bool is_same_file(const char *a, const char *b)
{
	struct stat first, second;
	return stat(a, &first) == 0 && stat(b, &second) == 0 && first.st_dev == second.st_dev &&
		first.st_ino == second.st_ino;
}

/* Finds the scenario file: the path itself, a shipped scenario with this name, or the path with `.yaml`. */
static char *scenario_path(const char *path)
{
	struct stat status;
	if (stat(path, &status) == 0 && !S_ISDIR(status.st_mode)) { /* a copy's folder has the name of its scenario */
		return memory_copy_text(path);
	}
	char *shipped = path[0] != '/' && path[0] != '.' ? shipped_path(path) : NULL;
	char *own;
	if (asprintf(&own, "%s.yaml", path) < 0) {
		own = memory_copy_text(path);
	}
	bool has_own = access(own, F_OK) == 0;
	if (shipped != NULL && has_own && !is_same_file(shipped, own)) {
		fprintf(stderr, "%s`%s` is a scenario that comes with synod; for your own file, write `%s`\n",
			NOTICE_LABEL("note: ", NOTICE_NOTE, NULL), path, own);
	}
	char *found = shipped != NULL ? shipped : memory_copy_text(has_own ? own : path);
	free(own);
	return found;
}

bool is_result(const char *name)
{
	const char *dot = strrchr(name, '.');
	return dot != NULL && strcmp(dot, ".h5") == 0;
}

void tell_of_modules(const char *path, const struct results_header *header)
{
	const char *have = modules_text();
	if (header->modules != NULL && (have == NULL || strcmp(have, header->modules) != 0)) {
		complain("%s was written by synod with the modules %s; this synod runs %s%s: add " MODULE_OPTION " FILE.so",
			path, header->modules, have == NULL ? "without them" : "with ", have == NULL ? "" : have);
	}
}

/* The scenario is valid without a module if a built-in plugin or another module has the same name. */
static void note_other_modules(const char *path, const struct results_header *header)
{
	const char *have = modules_text();
	if (header->modules != NULL && have == NULL) {
		notice_note("%s was made with the modules %s; without " MODULE_OPTION
					" FILE.so, built-in plugins of the same names run in their place",
			path, header->modules);
	} else if (header->modules != NULL && strcmp(have, header->modules) != 0) {
		notice_note(
			"%s was made with the modules %s, and this command uses %s; a module's digest also changes when it is compiled again",
			path, header->modules, have);
	}
}

/* A result file has only the digests of its scripts and data files, so that its scenario reads the present ones. */
static void note_changed_input(const char *path, const struct results_header *header, const struct scenario_file *file)
{
	int n;
	const char *changed = header->inputs == NULL ? NULL : inputs_changed(header->inputs, scenario_inputs(file), &n);
	if (changed != NULL) {
		notice_note("%.*s has changed since %s was made, and this command uses the present file: restore it, or run "
					"the scenario again",
			n, changed, path);
	}
}

/* Lets the reader and Python find the inputs that are kept beside the result. */
static void add_result_folder(const char *path)
{
	const char *known = getenv(RESULT_FOLDERS_VARIABLE), *slash = strrchr(path, '/');
	if (slash != NULL) {
		const size_t size = strlen(path) + (known == NULL ? 0 : strlen(known)) + 2;
		char *folders = memory_zeroed(size, 1);
		snprintf(folders, size, "%.*s\n%s", (int)(slash + 1 - path), path, known == NULL ? "" : known);
		setenv(RESULT_FOLDERS_VARIABLE, folders, 1);
		free(folders);
	}
}

struct scenario_file *scenario_of_result(
	const char *path, const char *const *sets, size_t n_sets, struct diagnostics *diagnostics)
{
	struct results_error error = {0};
	struct results_file *results = results_open(path, &error);
	if (results == NULL) {
		complain("%s", error.text);
		return NULL;
	}
	const struct results_header *header = results_header(results);
	const char *all[OPTION_VALUES_MAX + 3] = {results_repairs(results)->defaults};
	const size_t n_defaults = all[0] != NULL;
	memcpy(all + n_defaults, sets, n_sets * sizeof(*all));
	add_result_folder(path);
	scenario_find_scripts_with(shipped_input);
	struct scenario_file *file = (scenario_starts_runs ? scenario_parse_to_run_again : scenario_parse)(
		header->scenario, strlen(header->scenario), path, ".", all, n_defaults + n_sets, diagnostics);
	if (file == NULL) {
		tell_of_modules(path, header);
		if (n_sets == 0 && strcmp(header->synod_version, SYNOD_VERSION) != 0) {
			notice_note(
				"%s was written by synod %s (%s). This version may refuse input that has no right result (see docs/upgrading.md)",
				path, excerpt(header->synod_version).text, excerpt(header->source).text);
		}
	} else {
		note_other_modules(path, header);
		note_changed_input(path, header, file);
	}
	results_close(results);
	return file;
}

#define COMMANDS_MAX 16 /* that a message lists */

/* Adds the commands with which a point starts programs, unless the user has allowed them. */
static size_t add_commands(const struct scenario *point, const char *commands[COMMANDS_MAX], size_t n)
{
	const char *command;
	for (size_t i = 0; n < COMMANDS_MAX && (command = scenario_command(point, i)) != NULL; i++) {
		const size_t k = texts_find(commands, n, command);
		commands[k] = command;
		n += k == n && !programs_may_start(command);
	}
	return n;
}

/* Does the result file have the answers of all programs? They then take the place of the programs. */
static bool has_answers(const char *name, const struct scenario_file *file)
{
	struct results_error error = {0};
	struct results_file *results = is_result(name) ? results_open(name, &error) : NULL;
	const struct protocol *protocol = (const void *)scenario_point(file, 0)->protocol.plugin;
	bool has = results != NULL && !protocol->external && kept_answers_use(results, &error);
	results_close(results);
	return has;
}

/* Refuses scenarios that start external programs unless the user has allowed this, and lists their commands. */
static bool may_start(const char *name, const struct scenario_file *file)
{
	const char *commands[COMMANDS_MAX];
	size_t n = 0;
	for (size_t i = 0; i < scenario_n_points(file) && n < COMMANDS_MAX; i++) {
		n = add_commands(scenario_point(file, i), commands, n);
	}
	if (n > 0 && has_answers(name, file)) {
		return true;
	}
	if (n > 0) {
		complain(
			FOR_CALLER("%s starts external programs: review each `command`, then allow them with " ALLOW_PLACEHOLDER),
			scenario_title(name));
	}
	for (size_t i = 0; i < n; i++) {
		fprintf(stderr, "  %s\n", commands[i]);
	}
	return n == 0;
}

#define INPUT_PARTS_MAX 1024 /* more than any scenario has */

/* Puts a copy in the place of standard input: a command may read its scenario twice, and so does a program that starts
 * again after a crash. */
static void keep_input(void)
{
	int copy = system_nameless_file();
	char part[4096];
	off_t at = 0;
	for (ssize_t n; copy > STDIN_FILENO && at < INPUT_PARTS_MAX * (off_t)sizeof(part) &&
		 (n = read(STDIN_FILENO, part, sizeof(part))) > 0 && pwrite(copy, part, (size_t)n, at) == n;) {
		at += n;
	}
	if (copy > STDIN_FILENO) {
		dup2(copy, STDIN_FILENO);
		close(copy);
	}
}

/* Prepares that copy for its next reader, if the path names it. */
static void rewind_input(const char *path)
{
	if (scenario_is_input(path)) {
		clearerr(stdin);
		lseek(STDIN_FILENO, 0, SEEK_SET);
	}
}

bool scenario_starts_runs, scenario_notes_hidden, scenario_has_plain_numbers, claims_must_fit;

/* NULL: no KPI has a similar name. */
static const char *kpi_meant(const struct kpi_list *kpis, const char *name)
{
	if (kpi_find(kpis, kpi_called(name)) >= 0) {
		return kpi_called(name);
	}
	const char *names[KPIS_MAX];
	for (size_t i = 0; i < kpis->n; i++) {
		names[i] = kpis->kpis[i]->name;
	}
	return nearest_name(name, names, kpis->n);
}

/* The reader of scenarios knows no KPIs, and a sweep should not have to end before a slip in `panels` shows. */
static void note_unknown_panel_kpis(const struct scenario_file *file, const char *given)
{
	struct kpi_list kpis;
	const char *name;
	uint32_t line;
	for (size_t i = 0; (name = scenario_panel_kpi(file, i, &line)) != NULL; i++) {
		if (i == 0) {
			kpi_list_init(&kpis, file);
		}
		if (kpi_find(&kpis, name) < 0 && !cell_is_one_of(name, "completed|stalled|unsafe")) {
			const char *meant = kpi_meant(&kpis, name);
			fprintf(stderr, "%sa panel cannot be drawn, since `%.100s` is no KPI and no swept key here; ",
				NOTICE_LABEL(PHRASE("%s:%u: note: ", given, line), NOTICE_NOTE, NULL), name);
			fprintf(stderr,
				meant != NULL ? "did you mean `%s`?\n" : FOR_CALLER("`[[synod list kpis]]` describes all\n"), meant);
			return;
		}
	}
}

struct misfits {
	const struct scenario_file *file;
	struct run_schemas schemas;
	struct diagnostics *diagnostics;
	size_t n;
};

static void tell_misfit(void *context, size_t claim, const char *that, const char *misfit)
{
	struct misfits *misfits = context;
	if (misfits->n++ > 0 && !claims_must_fit) { /* the results list the others */
		return;
	}
	char name[64], why[800];
	snprintf(name, sizeof(name), "%.*s", (int)strcspn(that, " <>="), that);
	snprintf(why, sizeof(why), "%s", misfit);
	if (kpi_find(&misfits->schemas.kpis, name) < 0 && !cell_is_one_of(name, "completed|stalled|unsafe|limit")) {
		const char *meant = kpi_meant(&misfits->schemas.kpis, name);
		snprintf(why, sizeof(why),
			meant != NULL ? "`%s` is no KPI here; did you mean `%s`?"
						  : FOR_CALLER("`%s` is no KPI here; `[[synod list kpis]]` describes all"),
			name, meant);
	}
	scenario_tell_misfit(misfits->file, claim, why, claims_must_fit, misfits->diagnostics);
}

static void try_claims(const struct scenario_file *file, struct diagnostics *diagnostics)
{
	struct misfits misfits = {file, .diagnostics = diagnostics};
	run_schemas_init(&misfits.schemas, file);
	summary_try_claims(file, &misfits.schemas, tell_misfit, &misfits);
	run_schemas_finish(&misfits.schemas);
}

static void find_caption(void *has_keys, const char *key, const char *value)
{
	*(bool *)has_keys |= strcmp(key, "caption") == 0 && strchr(value, '{') != NULL;
}

/* A swept key gets no note, since `plot --where` can give it one value. */
static void note_unknown_caption_keys(const struct scenario_file *file, const char *given)
{
	bool has_keys = false;
	scenario_visit_study(file, &(struct setting_visitor){find_caption, &has_keys});
	if (!has_keys) {
		return;
	}
	const struct point_settings *settings = settings_for_file(file);
	char key[SETTING_KEY_BYTES];
	for (const char *at = settings_get(settings, 0, "caption"); (at = caption_next_key(at, key)) != NULL; at++) {
		bool is_known = strcmp(key, "replications") == 0;
		for (size_t i = 0; i < scenario_n_points(file) && !is_known; i++) {
			is_known = settings_get(settings, i, key)[0] != '\0' || settings_below(settings, i, key, "kind")[0] != '\0';
		}
		if (!is_known) {
			fprintf(stderr,
				"%sthe caption will keep `{%s}`, which is no key with a value; `synod check` prints all keys\n",
				NOTICE_LABEL(PHRASE("%s: note: ", given), NOTICE_NOTE, NULL), key);
		}
	}
}

struct scenario_file *scenario_given_with(
	const char *name, const struct option_values *sets, bool skip_unfit, struct diagnostics *diagnostics)
{
	const char *all[OPTION_VALUES_MAX + 2];
	size_t n = sets->n;
	memcpy(all, sets->values, n * sizeof(*all));
	if (skip_unfit) {
		all[n++] = "skip_unfit=on";
	}
	if (scenario_has_plain_numbers) {
		all[n++] = "plain_numbers=on";
	}
	char *path = scenario_path(name);
	bool is_input = scenario_is_input(path);
	if (is_input) {
		keep_input();
	}
	if (!is_result(path)) {
		note_missing_module(path);
		rewind_input(path);
	}
	struct scenario_file *file = is_result(path) ? scenario_of_result(path, all, n, diagnostics)
												 : scenario_read(path, all, n, diagnostics);
	rewind_input(path);
	if (file != NULL && !scenario_notes_hidden && is_result(path)) {
		note_other_version(path);
	}
	if (file != NULL && !scenario_notes_hidden && scenario_has_claims(file)) {
		try_claims(file, diagnostics);
	}
	bool is_script = has_ending(path, ".lua");
	if (file == NULL && is_script) {
		complain("%s is a script, not a scenario. For a protocol, give `textbook-pbft --set protocol=%s` instead, "
				 "or name the script in a scenario of your own",
			name, name);
	} else if (file == NULL || !scenario_notes_hidden) {
		diagnostics_print(diagnostics, stderr);
	}
	if (file != NULL && !scenario_notes_hidden) {
		note_unknown_caption_keys(file, name);
		if (sets->n == 0 ||
			strncmp(option_last(sets), "panels", strlen("panels")) == 0) { /* --set may take `x` out of the sweep */
			note_unknown_panel_kpis(file, name);
		}
	}
	if (file == NULL && diagnostics_count(diagnostics) == 0) {
		diagnostics_add(diagnostics, name, "unreadable", "the result file cannot be read");
	}
	if (file == NULL && access(path, F_OK) != 0 && !is_result(path) && !is_input && !is_script) {
		suggest_scenario(name, true);
	}
	free(path);
	if (file != NULL && !may_start(name, file)) {
		diagnostics_add(diagnostics, name, "external_programs",
			FOR_CALLER("the scenario starts external programs, which need " ALLOW_PLACEHOLDER));
		scenario_close(file);
		file = NULL;
	}
	return file;
}

bool scenario_may_run(const struct scenario_file *file, const char *name, struct diagnostics *diagnostics)
{
	char why[256];
	if (scenario_lengths_are_comparable(file, why)) {
		return true;
	}
	fprintf(stderr, "%s%s\n", NOTICE_LABEL(PHRASE("%s: error: ", name), NOTICE_ERROR, NULL), why);
	if (diagnostics != NULL) {
		diagnostics_add(diagnostics, name, "unequal_lengths", why);
	}
	return false;
}

struct scenario_file *scenario_given(const char *name, const struct option_values *sets, bool skip_unfit)
{
	struct diagnostics *diagnostics = diagnostics_create();
	struct scenario_file *file = scenario_given_with(name, sets, skip_unfit, diagnostics);
	diagnostics_destroy(diagnostics);
	return file;
}
