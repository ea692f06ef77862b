/* synod verify: repeats the sweep of a result file and compares the numbers.
 *
 * If runs differ and the scenario uses external programs or modules, `verify` simulates the first differing run once
 * more. If the two new runs differ from each other, that code is not deterministic. `verify` always makes this check
 * if a module keeps variables from one run to the next. */
#include "archive_program.h"
#include "claims_of_result.h"
#include "command.h"
#include "run/crash_restart.h"
#include "run/invoke_run_command.h"
#include "modules/module_notes.h"
#include "modules/modules.h"
#include "modules/needed_modules.h"
#include "stored_run.h"
#include "verify_changes.h"
#include "verify_part.h"

#include "base/cleanup.h"
#include "base/for_python.h"
#include "base/quantity.h"
#include "base/text.h"
#include "lab/kept_answers.h"
#include "studies/crash.h"
#include "protocols/external.h"
#include "results/results.h"
#include "results/verdict.h"
#include "version.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static const struct option_spec options[] = {
	{"--sample", NULL, "N", "repeat at most N runs, spread over the points of the sweep"},
	{"--where", "-w", "KEY=VALUE",
		"repeat only the runs that have this value, or that satisfy a comparison such as 'KEY<=2' (repeatable)"},
	TOLERANCE_OPTION,
	CHANGES_JSON_OPTION,
	{"--jobs", "-j", "N", "number of threads (default: one per available core)"},
	{"--quiet", "-q", NULL, "do not show the progress"},
	{"--for", NULL, "TIME",
		"stop verifying an archive after this time, such as 10min (default: 1h if it has Lua scripts, otherwise no limit)"},
	{"--require-claims", NULL, NULL, REQUIRE_CLAIMS_HELP},
	{0},
};

enum {
	OPTION_SAMPLE,
	OPTION_WHERE,
	OPTION_TOLERANCE,
	OPTION_JSON,
	OPTION_JOBS,
	OPTION_QUIET,
	OPTION_FOR,
	OPTION_REQUIRE_CLAIMS,
	OPTIONS
};

#define SAMPLE_MAX 1000000000

/* --- Advice --- */

static bool has_new_failures(const struct diff *diff)
{
	size_t n = 0;
	for (enum verdict stored = 0; stored < VERDICTS; stored++) {
		n += diff->n_verdicts[stored][VERDICT_FAILED];
	}
	return n > diff_n_failed(diff);
}

/* The length of the commit in a header's `source`. */
static size_t commit_length(const char *source)
{
	const char *mark = strstr(source, FUSED_MARK);
	return mark == NULL ? strlen(source) : (size_t)(mark - source);
}

/* Says how the program that wrote the file differs from this one. */
static void name_causes(const char *path, const struct results_header *header)
{
	size_t n = commit_length(header->source), n_own = commit_length(SYNOD_SOURCE);
	bool file_fuses = n != strlen(header->source), this_fuses = n_own != strlen(SYNOD_SOURCE);
	if (strcmp(header->synod_version, SYNOD_VERSION) != 0) {
		puts("A correction between the two versions may explain the difference (see docs/upgrading.md). Run your "
			 "scenario file again to get the defaults and corrections of this version.");
	}
	if (n != n_own || strncmp(header->source, SYNOD_SOURCE, n) != 0) {
		printf(
			"%s was written by synod %s (%s): verify it with a build of that commit to check that the file has not been altered.\n",
			path, header->synod_version, header->source);
	}
	if (file_fuses) {
		printf(
			"%s was written with a build of the GSL library that uses fused multiply-add, which changes the last digits: verify it with the "
			"build that wrote it.\n",
			path);
	} else if (this_fuses) {
		printf(
			"This synod's GSL library uses fused multiply-add, which changes the last digits: verify %s with synod's portable "
			"wheel or archive.\n",
			path);
	}
}

/* Other modules or data explain a difference before any version does. False: the repetition had the same ones. */
static bool name_other_inputs(const char *path, const struct diff *diff)
{
	const struct results_header *header = diff->sides[0].header, *again = diff->sides[1].header;
	int n = 0;
	const char *missing = module_missing(header->modules, again->modules, &n);
	if (missing != NULL) {
		printf("%s was made with the module %.*s: add " MODULE_OPTION " FILE.so to verify it.\n", path, n, missing);
	}
	const char *added = module_missing(again->modules, header->modules, &n);
	if (added != NULL) {
		printf("%s was made without the module %.*s: verify it without this module.\n", path, n, added);
	}
	if (results_other_xgboost(header, again)) {
		printf("%s was made with XGBoost %s: verify it with that version, since others may grow other trees.\n", path,
			excerpt(header->xgboost).text);
	}
	if (diff->inputs.n > 0) {
		fputs("Restore ", stdout);
		print_some(diff->inputs.all, diff->inputs.n);
		printf(", and verify %s again.\n", path);
	}
	return missing != NULL || added != NULL || diff->inputs.n > 0 || results_other_xgboost(header, again);
}

static void explain_difference(const char *path, const struct diff *diff)
{
	printf("%s: not reproduced, since ", path);
	if (has_new_failures(diff)) { /* a program may lack a file */
		puts("runs have failed that did not fail in the file");
	} else if (diff->n_differing > 0) {
		puts("a number differs");
		if (programs_causes_of_difference() != NULL) {
			puts(programs_causes_of_difference());
		}
	} else if (diff->n_pairs > 0 && diff->n_pairs == diff_n_failed(diff)) {
		puts("all compared runs failed both times");
	} else {
		puts("the repetition does not have the same runs as the file");
	}
	if (!name_other_inputs(path, diff)) {
		name_causes(path, diff->sides[0].header);
	}
}

/* With other versions, a difference says nothing about the result. Writes what the result's code lacks, as a line. False:
 * it lacks nothing. */
static bool lacks_versions(const char *needs, const struct diff *diff, char line[1024])
{
	FILE *file = fopen(needs, "r");
	if (file != NULL) {
		const bool lacks = fgets(line, 1024, file) != NULL;
		fclose(file);
		return lacks;
	}
	snprintf(line, 1024,
		"Python with the package synod " SYNOD_VERSION
		": install it, or choose another Python with the variable SYNOD_PYTHON\n");
	return has_new_failures(diff) && strstr(diff->sides[0].header->scenario, "synod.serve") != NULL;
}

/* --- A result file --- */

#define REPETITION_PATH (TEMPORARY_PATH + 16)

struct verification {
	const char *path;
	const struct option_values *values;
	struct diff_rules rules;
	long long sample_size;
	struct results_file *results;
	struct chosen_runs chosen; /* none: all runs are repeated */
	bool has_crashed;          /* a run has ended an earlier process */
	char folder[TEMPORARY_PATH], needs[REPETITION_PATH];
};

/* Repeats runs into a file of the folder. NULL: there is no result, and `*status` says why. */
static struct results_file *repeat(const struct verification *job, struct chosen_runs runs, bool is_second, int *status)
{
	char output[REPETITION_PATH];
	snprintf(output, sizeof(output), "%s/%s.h5", job->folder, is_second ? "second" : "again");
	if (is_second) {
		unlink(output); /* a finished file would not be simulated again */
	}
	*status = run_file(&(struct run_file){.scenario = job->path,
		.output = output,
		.shard = runs.n > 0 ? NULL : results_header(job->results)->shard,
		.runs = runs.numbers,
		.n_runs = runs.n,
		.jobs = option_last(&job->values[OPTION_JOBS]),
		.quiet = job->values[OPTION_QUIET].n > 0,
		.simulates_in_full = true, /* so that the check also covers the replay */
		.without_ranks = is_second});
	if (access(output, R_OK) != 0) { /* the status cannot tell, since failed runs are also part of a result */
		return NULL;
	}
	struct results_error error = {0};
	struct results_file *repeated = results_open(output, &error);
	if (repeated == NULL) {
		complain("%s", error.text);
		*status = EXIT_ENVIRONMENT;
	}
	return repeated;
}

static bool has_started_programs(struct results_file *repeated)
{
	const bool has_asked = results_find_table(repeated, "answers") != TABLE_NONE && !kept_answers_are_used();
	return has_asked || programs_causes_of_difference() != NULL;
}

/* A program or module that is not deterministic explains any difference, so the first differing run is repeated once more.
 * A module that keeps state between runs gives the same wrong numbers in each new process, so all runs are then repeated
 * in this one. Under MPI, that could take very long, and this process has executed no run yet, so it repeats one run twice. */
static enum determinism test_determinism(const struct verification *job, const struct diff *first)
{
	struct results_file *repeated = first->sides[1].file;
	const bool differs = first->n_differing > 0, repeats_all = modules_keep_state();
	const bool runs_other_code = modules_text() != NULL || has_started_programs(repeated);
	const bool repeats_twice = !repeats_all && modules_keep_state_elsewhere();
	if (job->has_crashed || !(repeats_all || repeats_twice || (differs && runs_other_code))) {
		return DETERMINISM_UNTESTED;
	}
	assert(!differs || first->n_tables > 0);
	const int64_t first_chosen = job->chosen.n > 0 ? job->chosen.numbers[0] : 0;
	int64_t run = differs ? first->tables[0].runs[1] : first_chosen;
	int status;
	if (repeats_twice) {
		results_close(repeat(job, (struct chosen_runs){&run, 1}, true, &status));
	}
	programs_end_idle(); /* a process may draw its random numbers only once */
	struct results_file *second = repeat(job, repeats_all ? job->chosen : (struct chosen_runs){&run, 1}, true, &status);
	struct diff_rules rules = job->rules;
	rules.only_common = true;
	struct results_error error = {0};
	struct diff diff = {0};
	enum determinism found = DETERMINISM_UNTESTED;
	if (second != NULL && diff_init(&diff, repeated, second, rules, &error) && diff.n_pairs > 0) {
		found = diff.n_differing == 0 ? DETERMINISM_HOLDS : DETERMINISM_FAILS;
	}
	diff_finish(&diff);
	results_close(second);
	return found;
}

static void tell_determinism(const struct changes *changes)
{
	fputs("Two repetitions of ", stdout);
	if (modules_keep_state() || changes->diff.n_differing == 0) {
		fputs("the runs", stdout);
	} else {
		printf("run %" PRId64, changes->diff.tables[0].runs[1]);
	}
	if (changes->determinism == DETERMINISM_HOLDS) {
		puts(" agree with each other.");
	} else {
		printf(" differ from each other: a %s is not deterministic.\n",
			modules_text() == NULL ? "program" : "module or program");
	}
}

static void tell_difference(const struct verification *job, const struct changes *changes)
{
	const struct diff *diff = &changes->diff;
	char needed[1024];
	changes_print(changes, true);
	if (changes->determinism != DETERMINISM_UNTESTED) {
		tell_determinism(changes);
	}
	if (lacks_versions(job->needs, diff, needed)) {
		printf("%s: not verified, since its code needs %s", job->path, needed);
	} else {
		explain_difference(job->path, diff);
	}
}

/* Begins the next of the limits that follow "reproduced". */
static void begin_limit(size_t *n_limits, const char *words)
{
	printf("%s%s", (*n_limits)++ == 0 ? " " : ", ", words);
}

static void tell_reproduced(const struct verification *job, const struct changes *changes)
{
	const struct diff *diff = &changes->diff;
	const struct diff_side *stored = &diff->sides[0];
	size_t n_limits = 0;
	changes_print(changes, false);
	/* Users' scripts may match these words. */
	printf("%s: reproduced", job->path);
	if (diff->rules.only_common || diff->n_pairs == 0) {
		begin_limit(&n_limits, "in ");
		printf("%zu of %zu runs", diff->n_pairs, stored->runs->n_rows);
	}
	if (diff->n_tolerated > 0) {
		begin_limit(&n_limits, "within the tolerance");
	}
	if (kept_answers_are_used()) {
		begin_limit(&n_limits, "from stored answers");
	}
	if (stored->uncompared.n > 0) {
		begin_limit(&n_limits, "without ");
		print_some(stored->uncompared.all, stored->uncompared.n);
	}
	if (diff_n_failed(diff) > 0) {
		printf(", but %zu run%s failed both times", diff_n_failed(diff), diff_n_failed(diff) == 1 ? "" : "s");
	}
	putchar('\n');
}

static int report(const struct verification *job, const struct changes *changes)
{
	const bool as_json = job->values[OPTION_JSON].n > 0;
	struct collected_output output;
	if (as_json) {
		changes_json_begin(&output);
	}
	int status = EXIT_NO;
	const bool is_equal = diff_passes(&changes->diff) && changes->diff.n_pairs >= job->chosen.n;
	if (is_equal && changes->determinism == DETERMINISM_FAILS) {
		tell_determinism(changes);
		printf("%s: not reproduced, since its numbers depend on the runs before them\n", job->path);
	} else if (is_equal) {
		tell_reproduced(job, changes);
		status = print_claims_of_result(
			job->results, &(struct claims_request){.required = job->values[OPTION_REQUIRE_CLAIMS].n > 0});
	} else {
		tell_difference(job, changes);
	}
	if (as_json) {
		changes_json_end(&output, changes, status == EXIT_DONE);
	}
	return status;
}

static int repeat_and_compare(struct verification *job)
{
	if (!temporary_create("verify", job->folder)) {
		complain("cannot create the folder %s: %s", job->folder, strerror(errno));
		return EXIT_ENVIRONMENT;
	}
	restart_keep_folder(job->folder);
	snprintf(job->needs, sizeof(job->needs), "%s/needs", job->folder);
	setenv(NEEDS_VARIABLE, job->needs, 1);
	int status;
	struct results_file *repeated = repeat(job, job->chosen, false, &status);
	if (repeated != NULL) {
		struct changes changes;
		status = EXIT_ENVIRONMENT;
		if (changes_init(&changes, job->results, repeated, job->rules)) {
			changes.determinism = test_determinism(job, &changes.diff);
			status = report(job, &changes);
		}
		changes_finish(&changes);
	}
	results_close(repeated);
	temporary_remove(job->folder);
	return status;
}

static int verify_result(struct verification *job)
{
	struct results_error error = {0};
	job->results = results_open(job->path, &error);
	if (job->results == NULL) {
		complain("%s", error.text);
		return EXIT_ENVIRONMENT;
	}
	int status = EXIT_DONE;
	const char *shard = results_header(job->results)->shard;
	if (job->rules.only_common) {
		status = choose_runs(job->results, &job->values[OPTION_WHERE], (size_t)job->sample_size, &job->chosen);
	} else if (shard != NULL && shard[strspn(shard, "0123456789/")] != '\0') {
		complain("%s lacks some runs of its sweep: complete it with `synod run` and the same -o", job->path);
		status = EXIT_USAGE;
	}
	if (status == EXIT_DONE) {
		status = repeat_and_compare(job);
	}
	free(job->chosen.numbers);
	results_close(job->results);
	return status;
}

/* --- An archive --- */

/* Another process prints the object for the archive's result, and this one the lines on its figures. */
static int verify_archive_as_json(const struct verify_request *request)
{
	FILE *collected = tmpfile();
	if (collected == NULL) {
		complain("cannot create a temporary file: %s", strerror(errno));
		return EXIT_ENVIRONMENT;
	}
	const int kept = fcntl(STDOUT_FILENO, F_DUPFD_CLOEXEC, 0);
	dup2(fileno(collected), STDOUT_FILENO);
	const int status = (int)archive_verify(&this_program, request);
	fflush(stdout);
	dup2(kept, STDOUT_FILENO);
	close(kept);
	char *output = NULL;
	size_t capacity = 0;
	rewind(collected);
	if (getdelim(&output, &capacity, '\0', collected) > 0) {
		changes_json_extend(output, status == EXIT_DONE);
	}
	free(output);
	fclose(collected);
	return status;
}

static int verify_archive(const struct verification *job, int64_t for_ns)
{
	const char *words[2 * OPTIONS * OPTION_VALUES_MAX];
	struct verify_request request = {.path = job->path,
		.options = words,
		.is_part = job->rules.only_common,
		.may_run_code = protocols_programs_allowed(),
		.limit_s = sim_time_to_s(for_ns)};
	for (size_t i = 0; i < OPTIONS; i++) {
		for (size_t k = 0; k < job->values[i].n && i != OPTION_FOR; k++) {
			words[request.n_options++] = options[i].name;
			if (options[i].value != NULL) {
				words[request.n_options++] = job->values[i].values[k];
			}
		}
	}
	crash_watch(restart_now); /* a damaged result may crash HDF5, and the folder must not outlive the program */
	if (job->values[OPTION_JSON].n > 0) {
		return verify_archive_as_json(&request);
	}
	return (int)archive_verify(&this_program, &request);
}

static int run(const struct option_values *values, const char *const *arguments, int n_arguments)
{
	struct verification job = {.path = arguments[0],
		.values = values,
		.rules = {.is_repetition = true, .only_common = values[OPTION_SAMPLE].n + values[OPTION_WHERE].n > 0},
		.sample_size = SAMPLE_MAX,
		.has_crashed = restart_is_pending()};
	const char *for_text = option_last(&values[OPTION_FOR]);
	int64_t for_ns = 0;
	if (for_text != NULL && (quantity_duration(for_text, &for_ns) != QUANTITY_FINE || for_ns <= 0)) {
		complain(FOR_CALLER("[[--for]] takes a time above 0 and below 292 years, such as 10min, got '%s'"), for_text);
		return EXIT_USAGE;
	}
	if (!tolerance_read(option_last(&values[OPTION_TOLERANCE]), &job.rules) ||
		!option_number("--sample", option_last(&values[OPTION_SAMPLE]), 1, SAMPLE_MAX, &job.sample_size)) {
		return EXIT_USAGE;
	}
	if (is_archive(job.path)) {
		return verify_archive(&job, for_ns);
	}
	if (for_text != NULL) {
		complain(FOR_CALLER("[[--for]] applies only to archives, and %s is not an archive"), job.path);
		return EXIT_USAGE;
	}
	return verify_result(&job);
}

const struct command command_verify = {
	COMMAND("verify", 1, 1),
	.summary = "repeat the runs of a result file, or of an archive, and check that the numbers are equal",
	.usage = "FILE.h5 | ARCHIVE.zip [--sample N] [--where KEY=VALUE]... [--tolerance REL[,ABS]]\n"
			 "          [--json] [-j N] [--for TIME] [--quiet] [--require-claims]",
	.example =
		"  synod verify results/demo.h5\n"
		"      Repeats all runs. Differences are shown as in `synod diff`, where A is the file and B is the repetition.\n"
		"  synod verify demo.zip --sample 10\n"
		"      Repeats ten runs from an archive that `synod pack` has written.\n",
};
