#include "advice/advice.h"
#include "analysis/paper_table.h"
#include "base/cleanup.h"
#include "base/facts.h"
#include "base/memory.h"
#include "base/notice.h"
#include "base/text.h"
#include "base/for_python.h"
#include "claims_of_result.h"
#include "command.h"
#include "earlier_runs.h"
#include "invoke_run_command.h"
#include "modules/module_notes.h"
#include "modules/modules.h"
#include "progress.h"
#include "mpi_sweep.h"
#include "crash_restart.h"
#include "sweep_notes.h"

#include "lab/point_settings.h"
#include "studies/crash.h"
#include "studies/run_all.h"
#include "results/output.h"
#include "results/show.h"
#include "scenarios/as_data.h"
#include "scenarios/parts.h"
#include "scenarios/table_statement.h"
#include "scenarios/scenario.h"
#include "version.h"
#include "workloads/xgboost_version.h"

#include <errno.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

static const struct option_spec options[] = {
	{"--set", NULL, "KEY=VALUE", "set a key, such as stop.items=100 or attacks.0.count=2 (repeatable)"},
	{"--jobs", "-j", "N", "number of threads (default: one per available core); results do not depend on it"},
	{"--output", "-o", "FILE.h5", "the result file (default: none, only the summary is printed)"},
	{"--shard", NULL, "I/N",
		"split the runs into N parts, and simulate only part I, counted from 0; `synod merge` joins the results"},
	{"--skip-unfit", NULL, NULL,
		"skip sweep points whose settings are incompatible, and list them, as `skip_unfit: on` does"},
	{"--resume", NULL, NULL, "continue an interrupted run; this is the default if the run's files exist"},
	{"--reuse", NULL, "OLD.h5",
		"copy the runs with matching settings from this earlier result, and simulate only the rest (repeatable). "
		"Runs that start an external program are always simulated again"},
	{"--force", NULL, NULL,
		"overwrite an existing result file, even if it is unfinished or belongs to another scenario"},
	{"--strict", NULL, NULL,
		"exit with status 1 if any run is unsafe or stalled, or if a validator falls behind and never catches up. "
		"Without this option, only the verdict `failed` gives status 1"},
	{"--require-claims", NULL, NULL, REQUIRE_CLAIMS_HELP},
	{"--quiet", "-q", NULL, "show no progress"},
	{"--long", NULL, NULL,
		"print a longer summary with all main KPIs, swept keys and points, in several tables if necessary"},
	{"--no-table", NULL, NULL, "print no table, only notes"},
	{"--json", NULL, NULL, "print all KPIs as JSON, with 17 significant digits; notes go to standard error"},
	{"--latex", NULL, NULL, "print the summary as a LaTeX table with a caption; notes go to standard error"},
	{"--kpi", NULL, "KPI,...", "print only these KPIs, such as latency_p99_s,outage_max_s (`synod list kpis`)"},
	{"--across", NULL, "KEY", "give each value of this swept key its own column, for example --across attacks.0.kind"},
	{"--names", NULL, "FILE",
		"with --latex: a file of display names for swept keys, their values and KPIs, as for `synod plot`"},
	{"--verbose", "-v", NULL,
		"print the error of each validator's model in each run, and the importance of its "
		"features"},
	{"--postpone", NULL, "FILE",
		"used by the Python package: write the runs of a small sweep to this binary file, so that `merge` can write the result file later"},
	{0},
};

enum {
	OPTION_SET,
	OPTION_JOBS,
	OPTION_OUTPUT,
	OPTION_SHARD,
	OPTION_SKIP_UNFIT,
	OPTION_RESUME,
	OPTION_REUSE,
	OPTION_FORCE,
	OPTION_STRICT,
	OPTION_REQUIRE_CLAIMS,
	OPTION_QUIET,
	OPTION_LONG,
	OPTION_NO_TABLE,
	OPTION_JSON,
	OPTION_LATEX,
	OPTION_KPI,
	OPTION_ACROSS,
	OPTION_NAMES,
	OPTION_VERBOSE,
	OPTION_POSTPONE,
};

#define POSTPONED_RUNS_MAX 200 /* writing a result file takes as long as about a hundred tiny runs */

#define LARGE_FILE_BYTES 3000000

#define N_INTERRUPTS 3
static const int interrupting[N_INTERRUPTS] = {SIGINT, SIGTERM, SIGHUP};
static volatile sig_atomic_t interrupts;

static void on_interrupt(int signal)
{
	interrupts++;
}

/* The sweep to run and its output. */
struct job {
	const struct scenario_file *file;
	const char *output; /* NULL: no result file */
	const struct results_header *header;
	const struct run_schemas *schemas;
	uint64_t n_runs;
	uint64_t n_needed; /* the same, but for a search the most that it takes */
	struct shard shard;
	struct ranks *ranks;         /* NULL: a single process */
	struct stopping_rule *until; /* NULL: every point has all its replications */
	enum summary_form form;
	struct summary_columns columns; /* of --kpi */
	const char *across;             /* NULL: none */
	struct given_names *names;      /* NULL: none */
};

/* Where notes go: standard output, if it is for people. */
static FILE *notes_of(const struct job *job)
{
	return job->form >= SUMMARY_JSON ? stderr : stdout;
}

/* The Python package has chosen the path itself, and would turn a line on standard error into a warning. */
static void print_output_path(const struct job *job, const char *path, const char *remark)
{
	fputs(job->form <= SUMMARY_LONG ? "\n" : "", notes_of(job));
	const bool is_known = notes_of(job) == stderr ? is_called_by_python() : is_for_python();
	if (!is_known) {
		fprintf(notes_of(job), "results: %s%s\n", path, remark);
	}
}

struct watcher {
	struct progress *progress;
	struct summary *summary;
};

static void finished(void *context, const struct run_summary *run)
{
	const struct watcher *watcher = context;
	summary_add(watcher->summary, run);
	progress_add(watcher->progress, run);
}

static void tell(void *context, const struct run_all_progress *progress)
{
	progress_show(((struct watcher *)context)->progress, progress);
}

static bool interrupted(void *context)
{
	return interrupts > 0;
}

/* The rows of an earlier, interrupted sweep. */
struct earlier {
	struct summary *summary;
	struct stopping_rule *until;
};

static void read_back(void *context, const struct table_schema *schema, const struct block *row)
{
	const struct earlier *earlier = context;
	summary_read(earlier->summary, schema, row);
	if (earlier->until != NULL) {
		stopping_rule_read(earlier->until, schema, row);
	}
}

/* Returns true if both outputs go to one terminal, pipe or file. */
static bool has_joint_outputs(void)
{
	struct stat out, err;
	return fstat(STDOUT_FILENO, &out) == 0 && fstat(STDERR_FILENO, &err) == 0 && out.st_dev == err.st_dev &&
		out.st_ino == err.st_ino;
}

/* Prints important notes to stderr, after the table. Returns the exit status. */
static int conclude(const struct summary *summary, const char *output, const struct option_values *values)
{
	struct diagnostics *diagnostics = diagnostics_create();
	advice_on_idle_keys(summary, diagnostics, NULL);
	diagnostics_print(diagnostics, stderr);
	diagnostics_destroy(diagnostics);
	if (fflush(stdout) != 0) {
		complain("standard output: %s", strerror(errno));
		return EXIT_ENVIRONMENT;
	}
	/* With --strict, the alarm explains the exit status. */
	const bool follows_table = has_joint_outputs() && values[OPTION_STRICT].n == 0;
	enum summary_alarm alarm = summary_alarm(summary, follows_table, stderr);
	if (alarm != SUMMARY_FINE && output != NULL && !temporary_has(output)) {
		fprintf(stderr, "%s`synod show ", notice_label(NOTICE_REMARK));
		text_print_shell(stderr, output);
		fputs("` describes each run and how to reproduce it\n", stderr);
	}
	if (alarm == SUMMARY_FAILED || (alarm == SUMMARY_BAD && values[OPTION_STRICT].n > 0)) {
		return EXIT_NO;
	}
	return values[OPTION_REQUIRE_CLAIMS].n > 0 ? status_of_claims(summary_claims_hold(summary)) : EXIT_DONE;
}

/* An empty summary. The request gets an error if --across does not fit the sweep. */
static struct summary *summary_of_job(const struct job *job, struct summary_request *request)
{
	struct summary *summary = summary_create(job->file, job->schemas);
	summary_choose(summary, &job->columns);
	request->across = job->across;
	summary_arrange(summary, request);
	return summary;
}

/* Prints the table and its notes. False: the file of --names does not fit the sweep. */
static bool print_summary(const struct job *job, const struct summary *summary)
{
	char error[256];
	if (job->names != NULL && !summary_rename(summary, job->names, error)) {
		complain("%s", error);
		return false;
	}
	summary_print(summary, job->form, stdout);
	print_unmet_note(&(struct sweep_runs){job->file, summary, job->until}, notes_of(job));
	return true;
}

/* Reports a finished result file without running anything. Returns the exit status. */
static int tell_of_finished(const struct job *job, const struct option_values *values)
{
	const char *output = job->output;
	struct results_error error = {0};
	struct results_file *results = results_open(output, &error);
	const struct table_schema *schema;
	const struct block *runs = results == NULL ? NULL : results_table(results, TABLE_RUNS, &schema, &error);
	if (runs != NULL && !are_runs_of(job->file, schema, runs)) {
		snprintf(error.text, sizeof(error.text),
			FOR_CALLER("the table of runs in %.300s is damaged: replace the file with [[--force|force=True]]"), output);
		runs = NULL;
	}
	if (runs == NULL) {
		complain("%s", error.text);
		results_close(results);
		return EXIT_ENVIRONMENT;
	}
	struct summary *summary = summary_of_job(job, &(struct summary_request){0});
	summary_read(summary, schema, runs);
	if (job->until != NULL) {
		stopping_rule_read(job->until, schema, runs);
	}
	module_notes_adopt(results_header(results));
	results_close(results);
	const bool printed = print_summary(job, summary);
	print_output_path(job, output, ", already complete");
	int status = printed ? conclude(summary, output, values) : EXIT_USAGE;
	summary_destroy(summary);
	return status;
}

/* Explains how to continue after an error of the environment. */
static void tell_of_kept(uint64_t n_done, uint64_t n_runs, const char *output, bool force)
{
	if (run_file_request()->force) {
		return; /* the user's command always begins this sweep anew */
	}
	notice_remark("%llu of %llu runs are saved in %s.journal; run the same command %s to continue",
		(unsigned long long)n_done, (unsigned long long)n_runs, output,
		force ? FOR_CALLER("without [[--force|force=True]]") : "again");
}

/* Opens the journal of the sweep, in a file or in memory. Returns the exit status, or -1 to continue. */
static int prepare(
	const struct option_values *values, const struct job *job, const struct restart *restart, struct journal **journal)
{
	const struct earlier_request earlier = {.sweep = {job->file, job->schemas, job->header, job->shard},
		.output = job->output,
		.n_runs = job->n_runs,
		.n_needed = job->n_needed,
		.force = values[OPTION_FORCE].n > 0,
		.reuse = &values[OPTION_REUSE]};
	if (restart == NULL && is_complete(&earlier)) {
		return tell_of_finished(job, values);
	}
	if (restart == NULL) {
		return take_earlier_runs(&earlier, journal);
	}
	struct results_error error = {0};
	*journal = job->output != NULL
		? journal_open(job->output, job->header, job->schemas->tables, job->n_runs, true, &error)
		: journal_open_nameless(restart->descriptor, job->header, job->schemas->tables, job->n_runs, &error);
	if (*journal == NULL) {
		complain("%s", error.text);
		return EXIT_ENVIRONMENT;
	}
	return -1;
}

static enum run_all_outcome run_here(const struct run_all_request *request, const char *output, char why[512])
{
	restart_arm(output == NULL ? journal_descriptor(request->journal) : -1);
	crash_watch(restart_now);
	return run_all(request, why);
}

static enum run_all_outcome dispatch_to_ranks(const struct run_all_request *request, struct ranks *ranks, char why[512])
{
	struct transport post = ranks_post(ranks);
	uint64_t changed_modules;
	const enum run_all_outcome outcome = run_dispatched(request, &post, modules_build(), &changed_modules, why);
	module_notes_hear(changed_modules);
	return outcome;
}

static bool is_wanted(const void *until, uint64_t run)
{
	return stopping_rule_keeps(until, run);
}

/* Removes runs that started before their point had enough replications. */
static bool drop_surplus(
	const struct job *job, struct journal *journal, struct summary *summary, struct results_error *error)
{
	for (uint64_t run = 0; run < job->n_runs; run++) {
		if (!stopping_rule_keeps(job->until, run)) {
			summary_drop(summary, run);
		}
	}
	return journal_keep(journal, is_wanted, job->until, error);
}

static void add_changed_program(const struct job *job, struct note_list *notes)
{
	const char *name = scenario_changed_program(job->file);
	if (name != NULL) {
		note_list_put(notes, NOTE("changed-program", excerpt(name).text));
	}
}

/* Writes the result file or, with `runs_path`, perhaps only the table of runs. Takes ownership of the journal. */
static bool complete(const struct job *job, struct journal *journal, const struct summary *summary,
	const char *runs_path, struct results_error *error)
{
	struct note_list notes = sweep_notes(&(struct sweep_runs){job->file, summary, job->until}, job->header);
	add_changed_program(job, &notes);
	const bool noted = store_notes(journal, &notes, error);
	note_list_finish(&notes);
	if (!noted) {
		journal_close(journal);
		return false;
	}
	bool whole = job->shard.count == 0 && journal_count(journal) == job->n_runs;
	FILE *out = runs_path != NULL && whole && job->n_runs <= POSTPONED_RUNS_MAX ? fopen(runs_path, "wbx") : NULL;
	if (out == NULL) {
		return journal_complete(journal, error);
	}
	bool written = journal_show_binary(journal, &job->schemas->tables[TABLE_RUNS], out, error) && !ferror(out);
	if (fclose(out) != 0 || !written) {
		unlink(runs_path);
		return journal_complete(journal, error);
	}
	journal_close(journal);
	return true;
}

static void tell_of_size(const struct job *job)
{
	struct stat status;
	if (!job->header->compress && !temporary_has(job->output) && stat(job->output, &status) == 0 &&
		status.st_size >= LARGE_FILE_BYTES) {
		notice_remark("%s has %.1f MB: `compress: on` in the scenario makes such a file several times smaller",
			job->output, (double)status.st_size / 1e6);
	}
}

/* Prints the table and the notes of a sweep that has just ended. Returns the exit status. */
static int report(const struct job *job, const struct summary *summary, const struct option_values *values)
{
	const bool printed = print_summary(job, summary);
	struct note_list changes = {0};
	add_changed_program(job, &changes);
	print_wrapped_notes(&changes, notes_of(job));
	if (job->output != NULL) {
		print_output_path(job, job->output, "");
		tell_of_size(job);
	}
	return printed ? conclude(summary, job->output, values) : EXIT_USAGE;
}

static void catch_interrupts(struct sigaction before[N_INTERRUPTS])
{
	const struct sigaction action = {.sa_handler = on_interrupt};
	for (size_t i = 0; i < N_INTERRUPTS; i++) {
		sigaction(interrupting[i], NULL, &before[i]);
		if (interrupting[i] != SIGHUP || before[i].sa_handler != SIG_IGN) { /* ignored under nohup */
			sigaction(interrupting[i], &action, NULL);
		}
	}
}

/* Executes the remaining runs. Takes ownership of the journal. */
static int sweep(const struct option_values *values, const struct job *job, struct journal *journal,
	const struct run_all_crashed *dead, unsigned n_threads)
{
	const char *output = job->output;
	struct results_error error = {0};
	struct summary *summary = summary_of_job(job, &(struct summary_request){0});
	struct progress *progress = progress_create(job->file, values[OPTION_QUIET].n > 0);
	struct watcher watcher = {progress, summary};
	struct run_all_request request = {
		.simulates_in_full = run_file_request()->simulates_in_full,
		.file = job->file,
		.schemas = job->schemas,
		.shard = job->shard,
		.n_threads = n_threads,
		.whole = output != NULL,
		.verbose = values[OPTION_VERBOSE].n > 0,
		.journal = journal,
		.until = job->until,
		.crashed = dead,
		.finished = finished,
		.progress = tell,
		.interrupted = interrupted,
		.context = &watcher,
	};
	char why[512];
	struct sigaction before[N_INTERRUPTS];
	catch_interrupts(before);
	enum run_all_outcome outcome = RUN_ALL_FAILED;
	struct earlier earlier = {summary, job->until};
	if (journal_visit(journal, read_back, &earlier, &error)) {
		outcome = job->ranks != NULL ? dispatch_to_ranks(&request, job->ranks, why) : run_here(&request, output, why);
	} else {
		snprintf(why, sizeof(why), "%s", error.text);
	}
	progress_destroy(progress);
	for (size_t i = 0; i < N_INTERRUPTS; i++) {
		sigaction(interrupting[i], &before[i], NULL); /* the remaining steps may be interrupted: the runs are stored */
	}
	uint64_t n_done = journal_count(journal);
	if (outcome == RUN_ALL_INTERRUPTED) {
		journal_close(journal);
		notice_remark("interrupted");
		if (output != NULL && !temporary_has(output)) {
			tell_of_kept(n_done, job->n_needed, output, values[OPTION_FORCE].n > 0);
		}
		fflush(NULL);
		cleanup_now();
		_exit(130); /* threads may still execute runs */
	}
	int status = EXIT_DONE;
	if (outcome == RUN_ALL_DONE && job->until != NULL && !drop_surplus(job, journal, summary, &error)) {
		snprintf(why, sizeof(why), "%s", error.text);
		outcome = RUN_ALL_FAILED;
	}
	char saved[PATH_MAX] = "";
	const bool spares_earlier = output != NULL && values[OPTION_FORCE].n == 0;
	if (outcome == RUN_ALL_DONE && spares_earlier && !save_earlier_result(job->file, output, saved, &error)) {
		snprintf(why, sizeof(why), "%s", error.text);
		outcome = RUN_ALL_FAILED;
	}
	if (outcome == RUN_ALL_FAILED || output == NULL) {
		journal_close(journal);
	}
	if (outcome == RUN_ALL_FAILED ||
		(output != NULL && !complete(job, journal, summary, option_last(&values[OPTION_POSTPONE]), &error))) {
		complain("%s", outcome == RUN_ALL_FAILED ? why : error.text);
		if (output != NULL) {
			tell_of_kept(n_done, job->n_needed, output, values[OPTION_FORCE].n > 0);
		}
		status = EXIT_ENVIRONMENT;
	}
	settle_earlier_result(output, saved);
	if (status == EXIT_DONE) {
		status = report(job, summary, values);
	}
	summary_destroy(summary);
	return status;
}

/* Parses "1/3". Prints an error and returns false if the text is invalid. */
static bool read_shard(const char *text, struct shard *shard)
{
	char *end = NULL;
	errno = 0;
	*shard = (struct shard){0, 0};
	if (text == NULL) {
		return true;
	}
	if (text[0] >= '0' && text[0] <= '9') {
		shard->index = strtoull(text, &end, 10);
	}
	if (end != NULL && end[0] == '/' && end[1] >= '0' && end[1] <= '9') {
		shard->count = strtoull(end + 1, &end, 10);
	}
	if (errno != 0 || end == NULL || *end != '\0' || shard->index >= shard->count) {
		complain("--shard takes I/N with 0 <= I < N < 2^64, such as 0/3, 1/3 and 2/3, got '%s'", text);
		return false;
	}
	return true;
}

static bool uses_xgboost(const struct scenario_file *file)
{
	for (size_t i = 0; i < scenario_n_points(file); i++) {
		for (struct scenario_part part = {0}; part_next(scenario_point(file, i), &part);) {
			if (xgboost_trains(&part.value)) {
				return true;
			}
		}
	}
	return false;
}

static int execute(const struct option_values *values, const struct scenario_file *file, const char *output,
	struct shard shard, struct ranks *ranks, unsigned n_threads)
{
	char part[48], xgboost[XGBOOST_VERSION_BYTES];
	snprintf(part, sizeof(part), "%llu/%llu", (unsigned long long)shard.index, (unsigned long long)shard.count);
	struct run_schemas schemas;
	run_schemas_init(&schemas, file);
	const bool is_compared = output != NULL || values[OPTION_REUSE].n > 0;
	struct results_header header = {
		.scenario = scenario_text(file),
		.synod_version = SYNOD_VERSION,
		.source = SYNOD_SOURCE,
		.modules = modules_text(),
		.xgboost = is_compared && uses_xgboost(file) ? xgboost_version(xgboost) : NULL,
		.inputs = scenario_inputs(file),
		.tables = scenario_table_accounts(file),
		.seed = scenario_point(file, 0)->seed,
		.compress = scenario_point(file, 0)->compress,
		.shard = shard.count > 0 ? part : NULL,
	};
	if (header.tables != NULL && !scenario_notes_hidden &&
		plugin_declares(&scenario_point(file, 0)->workload, "has guessed roles")) {
		fputs(header.tables, stderr);
	}
	struct job job = {
		.file = file,
		.output = output,
		.header = &header,
		.schemas = &schemas,
		.shard = shard,
		.ranks = ranks,
		.across = option_last(&values[OPTION_ACROSS]),
		.form = values[OPTION_JSON].n > 0   ? SUMMARY_JSON
			: values[OPTION_LATEX].n > 0    ? SUMMARY_LATEX
			: values[OPTION_NO_TABLE].n > 0 ? SUMMARY_NO_TABLE
			: values[OPTION_LONG].n > 0     ? SUMMARY_LONG
											: SUMMARY_TABLE,
		.n_runs = scenario_n_points(file) * (uint64_t)scenario_point(file, 0)->replications,
	};
	struct summary_request request = {.kpis = values[OPTION_KPI].values, .n_kpis = values[OPTION_KPI].n};
	if (summary_columns_read(&job.columns, &schemas.kpis, &request) && shard.listed == NULL) {
		job.until = stopping_rule_create(file, &schemas, request.error);
	}
	if (request.error[0] == '\0' && job.across != NULL) {
		summary_destroy(summary_of_job(&job, &request));
	}
	if (request.error[0] == '\0' && values[OPTION_NAMES].n > 0) {
		job.names = paper_names_open(option_last(&values[OPTION_NAMES]), request.error);
	}
	if (request.error[0] != '\0') {
		complain("%s", request.error);
		stopping_rule_destroy(job.until);
		run_schemas_finish(&schemas);
		return EXIT_USAGE;
	}
	job.n_needed = job.until == NULL ? job.n_runs : stopping_rule_n_runs(job.until);
	struct restart restart;
	struct run_all_crashed dead;
	bool restarted = restart_found(&restart);
	if (restarted) {
		dead = (struct run_all_crashed){restart.run, restart.reason};
		notice_remark("run %llu crashed: %s; the other runs continue", (unsigned long long)dead.run, dead.reason);
	}
	char *settings = is_compared ? settings_write(settings_for_file(file)) : NULL;
	header.settings = settings;
	struct journal *journal = NULL;
	int status = prepare(values, &job, restarted ? &restart : NULL, &journal);
	if (status < 0) {
		status = sweep(values, &job, journal, restarted ? &dead : NULL, n_threads);
	}
	paper_names_close(job.names, status == EXIT_DONE ? stderr : NULL);
	free(settings);
	stopping_rule_destroy(job.until);
	run_schemas_finish(&schemas);
	return status;
}

/* Creates the missing folders of a path. The check of the output reports a failure. */
static void make_folders(const char *path)
{
	char *folder = must(strdup(path));
	for (char *slash = strchr(folder, '/'); slash != NULL && slash[1] != '\0'; slash = strchr(slash + 1, '/')) {
		*slash = '\0';
		mkdir(folder, 0777);
		*slash = '/';
	}
	free(folder);
}

/* Checks the name of the result file. results_find and journal_open check an existing file. The result whose scenario is
 * run again may be extended in place, but not replaced. */
static bool may_write(const char *output, const struct scenario_file *file, const struct option_values *values)
{
	struct results_error error;
	struct output_kind kind = {.endings = "h5 hdf5"};
	kind.inputs = scenario_paths(file, &kind.n_inputs);
	const struct output_kind beside_reused = {
		.inputs = values[OPTION_REUSE].values, .n_inputs = values[OPTION_REUSE].n, .force = true};
	if (values[OPTION_FORCE].n == 0 && is_result(kind.inputs[0])) {
		kind.inputs++;
		kind.n_inputs--;
	}
	if (output != NULL) {
		make_folders(output);
	}
	bool good = output == NULL || (output_check(output, &kind, &error) && output_check(output, &beside_reused, &error));
	if (!good) {
		complain("%s", error.text);
	}
	return good;
}

static int run_ranked(const struct option_values *values, const char *const *arguments, struct ranks *ranks)
{
	long long n_threads = processors_allowed();
	if (!option_number("-j", option_last(&values[OPTION_JOBS]), 1, 1024, &n_threads)) {
		return EXIT_USAGE;
	}
	const struct option_values *output = &values[OPTION_OUTPUT];
	if (values[OPTION_RESUME].n > 0 && output->n == 0) {
		complain("--resume needs the result file of the interrupted run: -o FILE.h5");
		return EXIT_USAGE;
	}
	if (values[OPTION_RESUME].n > 0 && values[OPTION_FORCE].n > 0) {
		complain("--resume continues a run and --force discards it: use only one of them");
		return EXIT_USAGE;
	}
	if (values[OPTION_LATEX].n > 0 && values[OPTION_LONG].n + values[OPTION_NO_TABLE].n + values[OPTION_JSON].n > 0) {
		complain("--latex prints one table, whose columns --kpi selects: leave out --long, --no-table and --json");
		return EXIT_USAGE;
	}
	if (values[OPTION_ACROSS].n > 0 && values[OPTION_NO_TABLE].n + values[OPTION_JSON].n > 0) {
		complain("--across arranges the table for people: leave out --no-table and --json");
		return EXIT_USAGE;
	}
	if (values[OPTION_NAMES].n > 0 && values[OPTION_LATEX].n == 0) {
		complain("--names needs --latex");
		return EXIT_USAGE;
	}
	struct shard shard;
	if (!read_shard(option_last(&values[OPTION_SHARD]), &shard)) {
		return EXIT_USAGE;
	}
	if (shard.count > 0 && output->n == 0) {
		complain("--shard needs a result file for `synod merge`: -o FILE.h5");
		return EXIT_USAGE;
	}
	if (run_file_request()->runs != NULL) {
		shard = (struct shard){0, 1, run_file_request()->runs, run_file_request()->n_runs};
	}
	scenario_starts_runs = run_file_request()->scenario == NULL; /* and does not repeat them for `verify` */
	struct scenario_file *file = scenario_given(arguments[0], &values[OPTION_SET], values[OPTION_SKIP_UNFIT].n > 0);
	int status = EXIT_USAGE;
	if (file != NULL && (!scenario_starts_runs || scenario_may_run(file, arguments[0], NULL)) &&
		may_write(option_last(output), file, values)) {
		uint64_t n_runs = shard_count(shard, file);
		n_runs += n_runs == 0; /* a shard without runs also has a result */
		if ((uint64_t)n_threads > n_runs) {
			n_threads = (long long)n_runs;
		}
		status = execute(values, file, option_last(output), shard, ranks, (unsigned)n_threads);
	}
	scenario_close(file);
	return status;
}

static int run(const struct option_values *values, const char *const *arguments, int n_arguments)
{
	if (run_file_request()->without_ranks) {
		return run_ranked(values, arguments, NULL);
	}
	const char *n_threads = option_last(&values[OPTION_JOBS]);
	struct ranks *ranks = ranks_join(n_threads == NULL ? 0 : (unsigned)strtoul(n_threads, NULL, 10));
	if (ranks == NULL) {
		return run_ranked(values, arguments, NULL);
	}
	ranks_require_one_sweep(ranks, arguments[0], &values[OPTION_SET], option_last(&values[OPTION_OUTPUT]),
		option_last(&values[OPTION_SHARD]));
	if (!ranks_is_dispatcher(ranks)) {
		return ranks_serve(ranks);
	}
	int status = run_ranked(values, arguments, ranks);
	fflush(NULL);
	ranks_leave(ranks);
	return status;
}

const struct command command_run = {
	COMMAND("run", 1, 1),
	.summary = "simulate a scenario, with all its sweep points and replications, and print a summary",
	.usage = "SCENARIO [--set KEY=VALUE]... [-j N] [-o FILE.h5 [--shard I/N]] [--resume | --force]\n"
			 "          [--reuse OLD.h5]... [--skip-unfit] [--strict] [--quiet] [--verbose] [--require-claims]\n"
			 "          [--long | --no-table | --json | --latex [--names FILE]] [--kpi KPI,...] [--across KEY]",
	.example = "  synod run textbook-pbft.yaml\n"
			   "      run the shipped scenario of that name and print a summary\n"
			   "  synod run compare-protocols.yaml -o demo.h5 --set replications=5\n"
			   "      write a result file as well\n"
			   "  synod run - <mine.yaml\n"
			   "      read the scenario from standard input\n",
	.rare = "--shard|--skip-unfit|--resume|--strict|--no-table|--names|--verbose|--postpone",
};
