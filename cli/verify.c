/* synod verify: repeats the sweep of a result file and compares the numbers. */
#include "archive_program.h"
#include "claims_of_result.h"
#include "command.h"
#include "file_versions.h"
#include "crash_restart.h"
#include "invoke_run_command.h"
#include "needed_modules.h"
#include "verify_changes.h"

#include "base/cleanup.h"
#include "base/memory.h"
#include "base/quantity.h"
#include "studies/crash.h"
#include "protocols/external.h"
#include "results/results.h"
#include "results/verdict.h"
#include "version.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static const struct option_spec options[] = {
	{"--jobs", "-j", "N", "number of threads (default: one per available core)"},
	{"--quiet", "-q", NULL, "show no progress"},
	{"--for", NULL, "TIME", "give up an archive after this time, such as 10min (default: 1h if it has Lua scripts)"},
	{"--require-claims", NULL, NULL, REQUIRE_CLAIMS_HELP},
	{0},
};

enum { OPTION_JOBS, OPTION_QUIET, OPTION_FOR, OPTION_REQUIRE_CLAIMS };

static size_t count_failed(struct results_file *results)
{
	struct results_error error = {0};
	const struct table_schema *schema;
	const struct block *runs = results == NULL ? NULL : results_table(results, TABLE_RUNS, &schema, &error);
	size_t n = 0;
	for (size_t row = 0; runs != NULL && row < runs->n_rows; row++) {
		n += verdict_of_row(runs, schema, row) == VERDICT_FAILED;
	}
	return n;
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
	if (release_of(header->synod_version) < release_of(SYNOD_VERSION)) {
		const char *version = SYNOD_VERSION;
		printf("A correction may explain the difference: docs/upgrading.md lists those since synod %s. "
			   "`synod run %s --set defaults=%.*s -o NEW.h5` gives this version's numbers, with its defaults.\n",
			header->synod_version, path, (int)(strrchr(version, '.') - version), version);
	}
	if (n != n_own || strncmp(header->source, SYNOD_SOURCE, n) != 0) {
		printf("%s was written by synod %s (%s): verify it with that version to check only that it is unaltered.\n",
			path, header->synod_version, header->source);
	}
	if (file_fuses) {
		printf("%s was written with a GSL that fuses multiplications, which changes last digits: verify it with the "
			   "build that wrote it.\n",
			path);
	} else if (this_fuses) {
		printf("This synod's GSL fuses multiplications, which changes last digits: verify %s with synod's portable "
			   "wheel or archive.\n",
			path);
	}
}

/* Other modules or data explain a difference before any version does. False: the repetition had the same ones. */
static bool name_other_inputs(const char *path, const struct results_header *header, const struct results_header *again)
{
	int n = 0;
	const char *missing = module_missing(header->modules, again->modules, &n);
	if (missing != NULL) {
		printf("%s was made with the module %.*s: add " MODULE_OPTION " FILE.so to verify it.\n", path, n, missing);
	}
	const char *added = module_missing(again->modules, header->modules, &n);
	if (added != NULL) {
		printf("%s was made without the module %.*s: verify it without this module.\n", path, n, added);
	}
	const char *changed = inputs_changed(header->inputs, again->inputs, &n);
	if (changed != NULL) {
		printf("Restore %.*s, and verify %s again.\n", n, changed, path);
	}
	return missing != NULL || added != NULL || changed != NULL;
}

static void explain_difference(const char *path, struct results_file *results, struct results_file *repeated)
{
	if (count_failed(repeated) > count_failed(results)) { /* a program may lack a file */
		printf("%s: not reproduced, since runs have failed that did not fail in the file\n", path);
	} else {
		printf("%s: not reproduced, since a number differs\n", path);
		if (programs_causes_of_difference() != NULL) {
			puts(programs_causes_of_difference());
		}
	}
	if (repeated == NULL || !name_other_inputs(path, results_header(results), results_header(repeated))) {
		name_causes(path, results_header(results));
	}
}

/* A program writes the versions that it needs and lacks into the file that this variable names, as one line. The Python
 * package creates the file in any case. */
#define NEEDS_VARIABLE "SYNOD_NEEDS"

/* With other versions, a difference says nothing about the result. Writes what the result's code lacks, as a line. False:
 * it lacks nothing. */
static bool lacks_versions(
	const char *needs, struct results_file *results, struct results_file *repeated, char line[1024])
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
	return count_failed(repeated) > count_failed(results) &&
		strstr(results_header(results)->scenario, "synod.serve") != NULL;
}

/* `details` are the lines of results_diff. */
static void tell_difference(
	const char *path, const char *again, const char *needs, struct results_file *results, const char *details)
{
	struct results_error error = {0};
	struct results_file *repeated = results_open(again, &error);
	char needed[1024];
	if (lacks_versions(needs, results, repeated, needed)) {
		printf("%s%s: not verified, since its code needs %s", details, path, needed);
	} else {
		if (repeated == NULL || !print_changes(path, results, repeated, &error)) {
			complain("%s", error.text);
		}
		fputs(details, stdout);
		explain_difference(path, results, repeated);
	}
	results_close(repeated);
}

static int compare(const char *path, const char *again, const char *needs, struct results_file *results)
{
	struct results_error error = {0};
	char *details = NULL;
	size_t n_bytes = 0;
	FILE *out = must(open_memstream(&details, &n_bytes));
	const int difference = results_diff(path, again, "the new run", out, &error);
	fclose(out);
	int status = EXIT_DONE;
	if (difference < 0) {
		complain("%s", error.text);
		status = EXIT_ENVIRONMENT;
	} else if (difference == 0) {
		printf("%s%s: reproduced\n", details, path);
		if (release_of(results_header(results)->synod_version) < release_of(SYNOD_VERSION)) {
			fprintf(stderr,
				"synod: note: this repeats the defaults of synod %s, and docs/upgrading.md lists those that were wrong\n",
				results_header(results)->synod_version);
		}
	} else {
		tell_difference(path, again, needs, results, details);
		status = EXIT_NO;
	}
	free(details);
	return status;
}

static int run(const struct option_values *values, const char *const *arguments, int n_arguments)
{
	char folder[TEMPORARY_PATH], output[TEMPORARY_PATH + 16], needs[TEMPORARY_PATH + 16];
	struct results_error error = {0};
	const char *for_text = option_last(&values[OPTION_FOR]);
	const struct claims_request claims = {.required = values[OPTION_REQUIRE_CLAIMS].n > 0};
	int64_t for_ns = 0;
	if (for_text != NULL && (quantity_duration(for_text, &for_ns) != QUANTITY_FINE || for_ns <= 0)) {
		complain("--for takes a time, such as 10min, got '%s'", for_text);
		return EXIT_USAGE;
	}
	if (is_archive(arguments[0])) {
		crash_watch(restart_now); /* a damaged result may crash HDF5, and the folder must not outlive the program */
		return (int)archive_verify(&this_program,
			&(struct verify_request){.path = arguments[0],
				.n_threads = option_last(&values[OPTION_JOBS]),
				.quiet = values[OPTION_QUIET].n > 0,
				.requires_claims = claims.required,
				.may_run_code = protocols_programs_allowed(),
				.limit_s = sim_time_to_s(for_ns)});
	}
	if (for_text != NULL) {
		complain("--for applies only to archives, and %s is none", arguments[0]);
		return EXIT_USAGE;
	}
	struct results_file *results = results_open(arguments[0], &error);
	if (results == NULL) {
		complain("%s", error.text);
		return EXIT_ENVIRONMENT;
	}
	int status = EXIT_ENVIRONMENT;
	const char *shard = results_header(results)->shard;
	if (shard != NULL && shard[strspn(shard, "0123456789/")] != '\0') {
		complain("%s lacks some runs of its sweep: complete it with `synod run` and the same -o", arguments[0]);
		status = EXIT_USAGE;
	} else if (!temporary_create("verify", folder)) {
		complain("cannot create the folder %s: %s", folder, strerror(errno));
	} else {
		snprintf(output, sizeof(output), "%s/again.h5", folder);
		snprintf(needs, sizeof(needs), "%s/needs", folder);
		setenv(NEEDS_VARIABLE, needs, 1);
		status = run_file(&(struct run_file){.scenario = arguments[0],
			.output = output,
			.shard = shard,
			.jobs = option_last(&values[OPTION_JOBS]),
			.quiet = values[OPTION_QUIET].n > 0});
		/* Failed and unsafe runs are also part of the result. */
		status = access(output, R_OK) == 0 ? compare(arguments[0], output, needs, results) : status;
		temporary_remove(folder);
		status = status == EXIT_DONE ? print_claims_of_result(results, &claims) : status;
	}
	results_close(results);
	return status;
}

const struct command command_verify = {
	COMMAND("verify", 1, 1),
	.summary = "repeat the runs of a result file, or of an archive, and check that the numbers are equal",
	.usage = "FILE.h5 | ARCHIVE.zip [-j N] [--for TIME] [--quiet] [--require-claims]",
	.example = "  synod verify results/demo.h5\n"
			   "  synod verify demo.zip\n"
			   "      an archive of `synod pack`\n",
};
