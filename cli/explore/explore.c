/* synod explore: searches for a schedule of faults and lies that breaks a protocol. */
#include "base/for_python.h"
#include "base/notice.h"
#include "base/text.h"
#include "command.h"
#include "violation_files.h"
#include "modules/modules.h"
#include "run/mpi_sweep.h"
#include "explore_assumptions.h"
#include "explore_gaps.h"
#include "modules/module_notes.h"
#include "explore_worst.h"
#include "shared_search.h"
#include "trace_story.h"

#include "protocols/protocol.h"
#include "studies/crash.h"
#include "studies/explore.h"
#include "base/param_kind.h"
#include "base/process.h"
#include "base/quantity.h"
#include "studies/worst_case.h"

#include <errno.h>
#include <inttypes.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

static const struct option_spec options[] = {
	{"--runs", NULL, "N", "number of runs (default: 10000; with --worst: 2000, for each point of the sweep)"},
	{"--for", NULL, "TIME", "instead of --runs: search for this time, such as 10min"},
	{"--jobs", "-j", "N", "number of threads (default: one per available core); results do not depend on it"},
	{"--seed", NULL, "S", "random seed of the search; a different seed tries different schedules (default: 1)"},
	{"--output", "-o", "DIR", "write a scenario, a trace and a figure of each violation into this folder"},
	{"--beyond", NULL, NULL, "also try more attackers than the protocol tolerates"},
	{"--strict", NULL, NULL,
		"report a violation if a validator falls behind and never catches up, even if the protocol does not promise that all catch up (`totality`)"},
	{"--break-assumptions", NULL, NULL,
		"after the search, repeat it with each of the protocol's assumptions dropped in turn, to find out which ones are needed"},
	{"--no-learning", NULL, NULL,
		"generate every schedule at random, instead of mutating schedules that reached new states"},
	{"--first", NULL, NULL, "end the search at the first violation"},
	{"--show", NULL, "RUN", "print the schedule of the run with this index as a scenario, and nothing else"},
	{"--worst", NULL, "KPI", "search for the attack that makes this KPI worst, rather than for violations"},
	{"--liars", NULL, "F", "with --worst: number of attackers (default: as many as the protocol tolerates)"},
	{"--lies", NULL, "LOW:HIGH",
		"with --worst: limits on a falsified prediction. For example, 0.5:2 allows half to twice the honest prediction, and +-5 allows an offset of up to 5"},
	{"--without", NULL, "ATTACK", "with --worst: leave out this attack, such as the slow `adaptive` (repeatable)"},
	{"--set", NULL, "KEY=VALUE", "set a key, such as protocol=raft (repeatable)"},
	FORCE_OPTION,
	{"--quiet", "-q", NULL, "show no progress"},
	{"--json", NULL, NULL, "print the findings and the coverage gaps, such as timers that never fired, as JSON"},
	{0},
};

enum {
	OPTION_RUNS,
	OPTION_FOR,
	OPTION_JOBS,
	OPTION_SEED,
	OPTION_OUTPUT,
	OPTION_BEYOND,
	OPTION_STRICT,
	OPTION_BREAK_ASSUMPTIONS,
	OPTION_NO_LEARNING,
	OPTION_FIRST,
	OPTION_SHOW,
	OPTION_WORST,
	OPTION_LIARS,
	OPTION_LIES,
	OPTION_WITHOUT,
	OPTION_SET,
	OPTION_FORCE,
	OPTION_QUIET,
	OPTION_JSON,
};

static atomic_bool interrupted;

static void on_interrupt(int signal)
{
	atomic_store(&interrupted, true);
}

struct watcher {
	const struct explore_request *request;
	const char *folder; /* NULL: no files are written */
	double shown_s;
	bool quiet, is_terminal, force, json;
	int status; /* of the first file that could not be written */
};

static double time_left(const struct explore_request *request, const struct explore_progress *now)
{
	return request->for_s > 0 ? request->for_s - now->elapsed_s
							  : (double)(request->n_runs - now->n_runs) * now->elapsed_s / (double)now->n_runs;
}

static void show_progress(void *context, const struct explore_progress *now)
{
	struct watcher *watcher = context;
	bool has_ended = watcher->request->first && now->n_violations > 0;
	if (!watcher->quiet && !has_ended && now->elapsed_s - watcher->shown_s >= (watcher->is_terminal ? .5 : 60)) {
		watcher->shown_s = now->elapsed_s;
		double left_s = time_left(watcher->request, now);
		dprintf(STDERR_FILENO,
			"%s%" PRIu64 " runs, %.0f a second, %" PRIu64 " states, %" PRIu64 " violation%s, about %.0f s left%s",
			watcher->is_terminal ? "\r" : notice_label(NOTICE_REMARK), now->n_runs,
			(double)now->n_runs / now->elapsed_s, now->n_states, now->n_violations, now->n_violations == 1 ? "" : "s",
			left_s > 0 ? left_s : 0, watcher->is_terminal ? "\033[K" : "\n");
	}
}

static void clear_progress(const struct watcher *watcher)
{
	if (watcher->is_terminal && !watcher->quiet) {
		dprintf(STDERR_FILENO, "\r\033[K");
	}
}

/* A violation is told and written at once, since the search may take hours, or be killed. */
static void on_found(void *context, const struct explore_violation *violation)
{
	struct watcher *watcher = context;
	clear_progress(watcher);
	if (!violation->shrunk && !violation->is_note && !watcher->json) {
		printf("run %" PRIu64 " breaks %s: %s\n", violation->first_run, violation->invariant, violation->reason);
	}
	fflush(stdout);
	if (!violation->shrunk && watcher->is_terminal && !watcher->quiet) {
		dprintf(STDERR_FILENO, "shrinking the schedule of run %" PRIu64, violation->first_run);
	}
	if (watcher->folder != NULL && watcher->status == EXIT_DONE) {
		watcher->status = violation_keep(violation, watcher->request->file, watcher->folder, watcher->force);
	}
	if (watcher->status != EXIT_DONE) {
		atomic_store(&interrupted, true);
	}
}

static const char *protocol_name(const struct explore_request *request)
{
	const char *name = trace_protocol_name(scenario_point(request->file, 0));
	for (size_t point = 1; point < scenario_n_points(request->file); point++) {
		if (strcmp(name, trace_protocol_name(scenario_point(request->file, point))) != 0) {
			return "several protocols";
		}
	}
	return name;
}

static void print_lengths(const struct explore_result *result)
{
	printf(" The longest schedule has %u item%s", result->lengths.n_items_max,
		result->lengths.n_items_max == 1 ? "" : "s");
	if (result->lengths.n_items_max == EXPLORE_ITEMS_MAX) {
		printf(", which is the maximum for a search");
	}
	if (result->lengths.n_late_tried > 0) {
		printf(". In %" PRIu64 " of the schedules, faults begin only after many of %u items (`stop.items`).",
			result->lengths.n_late_tried, result->lengths.n_late_items);
	} else {
		printf(
			". No schedule has a long fault-free start, so attacks that first build up a reputation were not tested.");
	}
}

static void print_tried(const struct explore_request *request, const struct explore_result *result)
{
	bool has_membership = true, has_groups = true;
	for (size_t i = 0; i < scenario_n_points(request->file); i++) {
		has_membership &= scenario_point(request->file, i)->membership.plugin != NULL;
		has_groups &= scenario_point(request->file, i)->layers != NULL;
	}
	printf("Each schedule has %u", result->n_validators_min);
	if (result->n_validators_max > result->n_validators_min) {
		printf(" to %u", result->n_validators_max);
	}
	printf(
		" validator%s and some of these faults: crashes, pauses, partitions, %sslow CPUs%s, and messages that are lost, delayed, duplicated or reordered.",
		result->n_validators_max == 1 ? "" : "s", has_groups ? "" : "clock skew, ",
		has_membership || has_groups ? "" : " and disks");
	if (has_groups) {
		printf(" A group with an attacker counts as a faulty representative.");
	}
	if (has_membership) {
		printf(" The members may change, so the faulty validators stay within the f of the fewest possible members.");
	}
	if (request->beyond) {
		printf(" Any number of validators may be Byzantine.");
	} else if (result->n_faulty_max == 1) {
		printf(" One validator may be Byzantine, with %u kinds of attack.", result->n_attacks);
	} else if (result->n_faulty_max > 0) {
		printf(" Up to %u validators are Byzantine, with %u kinds of attack.", result->n_faulty_max, result->n_attacks);
	} else {
		printf(" No validator attacks, since the protocol tolerates no Byzantine faults.");
	}
	if (result->n_staying_max == 1) {
		printf(" In some schedules, one validator never recovers.");
	} else if (result->n_staying_max > 0) {
		printf(" In some schedules, up to %u validators never recover.", result->n_staying_max);
	} else if (result->heals) {
		printf(" All faults end: progress with validators that stay faulty is not tested in this scenario.");
	}
	if (result->cases.n > 0) {
		printf(" The search also enumerates small cases systematically, and has tried %" PRIu64 " of the %" PRIu64
			   " cases. Each case specifies how the network is partitioned in each of %u view%s.",
			result->cases.n_tried, result->cases.n, result->cases.n_views, result->cases.n_views == 1 ? "" : "s");
	}
	if (result->n_lies > 0) {
		printf(
			" The search has tried %" PRIu64 " of the %" PRIu64
			" simple forgeries, in which an attacker changes one field of a message, or sends a message that it should not send.",
			result->n_lies_tried, result->n_lies);
	}
	print_lengths(result);
	putchar('\n');
	assumptions_print(&result->assumes);
	if (!result->changes_fields && (request->beyond || result->n_faulty_max > 0)) {
		puts(
			"The protocol does not describe its messages, or uses gossip or groups: attackers have not changed individual fields.");
	}
}

/* "3 runs (17, 20, 95)" */
static void print_runs(const struct explore_runs *runs)
{
	printf("%" PRIu64 " run%s (", runs->n, runs->n == 1 ? "" : "s");
	for (uint64_t i = 0; i < runs->n && i < EXPLORE_NAMED; i++) {
		printf("%s%" PRIu64, i == 0 ? "" : ", ", runs->first[i]);
	}
	printf("%s)", runs->n > EXPLORE_NAMED ? ", ..." : "");
}

/* What was searched, and what was not found. */
static void print_summary(const struct explore_request *request, const struct explore_result *result)
{
	printf("%ssearched %" PRIu64 " schedules of %s in %.1f s, %.0f per second; they reached %" PRIu64
		   " different states of the validators\n\n",
		explore_n_broken(result) > 0 ? "\n" : "", result->n_runs, protocol_name(request), result->elapsed_s,
		(double)result->n_runs / result->elapsed_s, result->n_states);
	print_tried(request, result);
	if (result->at_known_limit.n > 0) {
		printf("\nA known limit of the protocol stalled ");
		print_runs(&result->at_known_limit);
		printf(", which is not reported as a violation: %s.\n", result->known_limit);
	}
	if (result->undecided.n > 0) {
		printf("\nThe limit of events left ");
		print_runs(&result->undecided);
		printf(FOR_CALLER(" undecided: the protocol may have stopped. The same command with `[[--show |show=]]%" PRIu64
						  "` prints the first schedule; run it with a higher `stop.events`.\n"),
			result->undecided.first[0]);
	} else if (explore_n_broken(result) == 0 && result->n_runs > 0) {
		bool goes_on = result->heals && result->at_known_limit.n == 0;
		printf("\nNothing was found: no invariant was violated%s. Other schedules may still break the protocol.\n",
			goes_on ? ", and every run made progress again after its faults ended" : "");
		gaps_print(request, result);
	}
	if ((request->for_s > 0 || atomic_load(&interrupted)) && result->n_runs > 0) {
		printf(FOR_CALLER("\nWith `[[--runs |runs=]]%" PRIu64 " [[--seed |seed=]]%" PRIu64
						  "`, the same search gives the same result.\n"),
			result->n_runs, request->seed);
	}
}

/* Another run would tell another story, so only the schedule is shown. on_found has written its file. */
static void print_unrepeatable(const struct explore_violation *violation, const char *folder)
{
	printf(
		"This run is not reproducible, so its scenario may not show the violation again.\n%s", violation->difference);
	if (folder != NULL) {
		printf("  %s/%s.yaml: its schedule\n", folder, violation->name);
	} else {
		printf("\n%s", violation->scenario);
	}
}

static void print_heading(const struct explore_violation *violation)
{
	if (violation->is_note) {
		printf(
			FOR_CALLER(
				"\nnote: in run %" PRIu64
				", %s. This is not a violation, since the protocol does not declare `promises totality`; `[[--strict|strict=True]]` makes it one.\n"),
			violation->first_run, violation->reason);
		return;
	}
	printf("\n%s broke in %" PRIu64 " run%s, first in run %" PRIu64 ": %s\n", violation->invariant, violation->n_runs,
		violation->n_runs == 1 ? "" : "s", violation->first_run, violation->reason);
	if (violation->causes != 0) {
		printf("  The count includes all such stalls with %s.\n", violation->causes_text);
	}
}

static int report(const struct watcher *watcher, const struct explore_result *result)
{
	const struct explore_request *request = watcher->request;
	int status = watcher->status;
	if (request->shows && result->shown == NULL) {
		complain("the search ended before this run, or no part of its schedule fits the scenario");
		return EXIT_NO;
	}
	if (request->shows) {
		fputs(result->shown, stdout);
		return EXIT_DONE;
	}
	(watcher->json ? gaps_print_json : print_summary)(request, result);
	for (size_t i = 0; i < result->n_violations && status == EXIT_DONE; i++) {
		const struct explore_violation *violation = &result->violations[i];
		if (watcher->json) {
			bool has_files = watcher->folder != NULL && violation->difference[0] == '\0';
			status = has_files ? violation_write(violation, request->file, watcher->folder, watcher->force, stderr)
							   : status;
			continue;
		}
		print_heading(violation);
		if (violation->difference[0] != '\0') {
			print_unrepeatable(violation, watcher->folder);
		} else if (watcher->folder != NULL) {
			status = violation_write(violation, request->file, watcher->folder, watcher->force, stdout);
		} else {
			violation_tell(violation, request->file, " ", stdout);
			printf("\n%s", violation->scenario);
		}
	}
	if (status == EXIT_DONE && explore_n_broken(result) + result->undecided.n > 0) {
		return EXIT_NO;
	}
	return status;
}

static bool read_request(const struct option_values *values, struct explore_request *request)
{
	long long n_runs = 10000, n_threads = processors_allowed(), seed = 1;
	const char *for_text = option_last(&values[OPTION_FOR]);
	sim_time for_ns = 0;
	if (values[OPTION_JSON].n > 0 &&
		values[OPTION_WORST].n + values[OPTION_SHOW].n + values[OPTION_BREAK_ASSUMPTIONS].n > 0) {
		complain(FOR_CALLER(
			"[[--json|json=True]] cannot be combined with [[--worst]], [[--show]] or [[--break-assumptions|break_assumptions=True]]"));
		return false;
	}
	if (for_text != NULL && values[OPTION_RUNS].n > 0) {
		complain(FOR_CALLER("[[--runs]] and [[--for]] exclude each other: use one of them"));
		return false;
	}
	if (for_text != NULL && (quantity_duration(for_text, &for_ns) != QUANTITY_FINE || for_ns <= 0)) {
		complain(FOR_CALLER("[[--for]] takes a time above 0 and below 292 years, such as 10min, got '%s'"), for_text);
		return false;
	}
	if (!option_number("--runs", option_last(&values[OPTION_RUNS]), 1, INT64_MAX, &n_runs) ||
		!option_number("-j", option_last(&values[OPTION_JOBS]), 1, 256, &n_threads) ||
		!option_number("--seed", option_last(&values[OPTION_SEED]), 0, INT64_MAX, &seed)) {
		return false;
	}
	if (values[OPTION_SHOW].n > 0) {
		if (!option_number("--show", option_last(&values[OPTION_SHOW]), 0, INT64_MAX - 1, &n_runs)) {
			return false;
		}
		n_runs++;
		request->shows = request->whole = true;
	}
	request->n_runs = for_ns > 0 && !request->shows ? UINT64_MAX : (uint64_t)n_runs;
	request->for_s = (double)for_ns / 1e9;
	request->n_threads = (unsigned)n_threads;
	request->seed = (uint64_t)seed;
	request->beyond = values[OPTION_BEYOND].n > 0;
	request->strict = values[OPTION_STRICT].n > 0;
	request->counts = request->notes = true;
	bool allows_programs = protocols_programs_allowed() || programs_allowed_command(0) != NULL;
	request->repeats = (modules_text() != NULL || allows_programs) && !request->shows;
	request->learns = values[OPTION_NO_LEARNING].n == 0;
	request->first = values[OPTION_FIRST].n > 0 && !request->shows;
	return true;
}

/* A run has crashed the program. */
static void died(uint64_t run, const char *reason)
{
	char text[300];
	int n = snprintf(text, sizeof(text),
		FOR_CALLER("%srun %" PRIu64 " crashed: %s; the same command with `[[--show |show=]]%" PRIu64
				   "` prints its scenario\n"),
		notice_label(NOTICE_ERROR), run, reason, run);
	if (write(STDERR_FILENO, text, (size_t)n) < 0) {
		_exit(EXIT_ENVIRONMENT);
	}
}

/* The part of a rank other than 0, which decides when the search ends. */
static int help_search(struct explore_request *request)
{
	struct explore_result result;
	char error[256];
	request->for_s = 0;
	request->whole = true;
	crash_watch(died);
	if (explore(request, &result, error)) {
		explore_result_free(&result);
	}
	return EXIT_DONE;
}

static int search(const struct option_values *values, const char *scenario, struct explore_request *request,
	struct shared_search *shared)
{
	bool breaks_assumptions = values[OPTION_BREAK_ASSUMPTIONS].n > 0 && !request->shows;
	if (breaks_assumptions && !assumptions_can_be_broken(request->file)) {
		return EXIT_USAGE;
	}
	const char *folder = shared->sharing.rank == 0 ? option_last(&values[OPTION_OUTPUT]) : NULL;
	if (folder != NULL && mkdir(folder, 0777) != 0 && errno != EEXIST) {
		complain("%s: %s", folder, strerror(errno));
		return EXIT_ENVIRONMENT;
	}
	char settings[100];
	snprintf(settings, sizeof(settings), "%" PRIu64 " %d %d %d %d", request->seed, request->beyond, request->learns,
		request->first, request->strict);
	shared_search_begin(shared, request->file, settings, request->shows ? NULL : folder);
	request->sharing = &shared->sharing;
	if (shared->sharing.rank > 0) {
		return help_search(request);
	}
	struct watcher watcher = {.request = request,
		.folder = folder,
		.quiet = values[OPTION_QUIET].n > 0,
		.is_terminal = isatty(STDERR_FILENO) != 0,
		.json = values[OPTION_JSON].n > 0,
		.force = values[OPTION_FORCE].n > 0};
	request->progress = show_progress;
	request->found = request->shows ? NULL : on_found;
	request->interrupted = &interrupted;
	request->context = &watcher;
	struct explore_result result;
	char error[256];
	signal(SIGINT, on_interrupt);
	crash_watch(died);
	bool good = explore(request, &result, error);
	signal(SIGINT, SIG_DFL);
	clear_progress(&watcher);
	if (!good) {
		shared_search_end(shared, true);
		complain("this scenario cannot be searched: %s", error);
		fputs(result.difference, stderr);
		return EXIT_USAGE;
	}
	int status = report(&watcher, &result);
	shared_search_end(shared, !atomic_load(&interrupted));
	if (breaks_assumptions && (status == EXIT_DONE || status == EXIT_NO)) {
		const struct broken_assumptions again = {
			scenario, &values[OPTION_SET], request, &result, folder, watcher.force};
		signal(SIGINT, on_interrupt);
		int trouble = assumptions_break(&again);
		signal(SIGINT, SIG_DFL);
		status = trouble != EXIT_DONE ? trouble : status;
	}
	explore_result_free(&result);
	return status;
}

static void attack_died(uint64_t run, const char *reason)
{
	char text[1000];
	const char *attacks = worst_case_running();
	int n = attacks == NULL ? snprintf(text, sizeof(text), "%sa run crashed: %s\n", notice_label(NOTICE_ERROR), reason)
							: snprintf(text, sizeof(text), "%sa run with `attacks: %.700s` crashed: %s\n",
								  notice_label(NOTICE_ERROR), attacks, reason);
	if (write(STDERR_FILENO, text, (size_t)n) < 0) {
		_exit(EXIT_ENVIRONMENT);
	}
}

static int search_worst(const struct option_values *values, const char *scenario, const struct explore_request *request,
	struct shared_search *shared)
{
	long long n_liars = 0;
	if (values[OPTION_FOR].n + values[OPTION_BEYOND].n + values[OPTION_FIRST].n + values[OPTION_SHOW].n +
			values[OPTION_STRICT].n + values[OPTION_BREAK_ASSUMPTIONS].n >
		0) {
		complain(FOR_CALLER(
			"[[--worst]] cannot be combined with [[--strict|strict=True]], [[--break-assumptions|break_assumptions=True]], [[--for]], [[--beyond|beyond=True]], [[--first|first=True]] or [[--show]]; it takes [[--runs]], [[--liars]], [[--lies]] and [[--without]]"));
		return EXIT_USAGE;
	}
	if (!option_number("--liars", option_last(&values[OPTION_LIARS]), 1, SIM_NODES_MAX, &n_liars)) {
		return EXIT_USAGE;
	}
	const struct worst_options worst = {.scenario = scenario,
		.sets = &values[OPTION_SET],
		.kpi = option_last(&values[OPTION_WORST]),
		.directory = option_last(&values[OPTION_OUTPUT]),
		.n_liars = n_liars,
		.lies = option_last(&values[OPTION_LIES]),
		.without = &values[OPTION_WITHOUT],
		.n_runs = values[OPTION_RUNS].n > 0 ? request->n_runs : WORST_RUNS,
		.seed = request->seed,
		.n_threads = request->n_threads,
		.quiet = values[OPTION_QUIET].n > 0 || shared->sharing.rank > 0,
		.force = values[OPTION_FORCE].n > 0,
		.shared = shared};
	crash_watch(attack_died);
	return find_worst_cases(&worst);
}

/* A search draws the seed of each run, so `--set seed=S` would be ignored in silence. */
static void note_ignored_seed(const struct option_values *values)
{
	for (size_t i = 0; i < values[OPTION_SET].n && values[OPTION_SEED].n == 0; i++) {
		const char *set = values[OPTION_SET].values[i];
		if (strcspn(set, " =") == strlen("seed") && strncmp(set, "seed", strlen("seed")) == 0) {
			notice_note(FOR_CALLER("the scenario's `seed` does not change the search; use [[--seed]] for another one"));
			return;
		}
	}
}

static int run_shared(const struct option_values *values, const char *const *arguments, struct shared_search *shared)
{
	struct explore_request request = {.is_of_module = module_has_protocol};
	if (!read_request(values, &request)) {
		return EXIT_USAGE;
	}
	request.n_threads = shared->ranks != NULL ? shared->n_threads : request.n_threads;
	if (shared->sharing.rank == 0) {
		note_ignored_seed(values);
	}
	if (option_last(&values[OPTION_WORST]) != NULL) {
		return search_worst(values, arguments[0], &request, shared);
	}
	if (values[OPTION_LIARS].n + values[OPTION_LIES].n + values[OPTION_WITHOUT].n > 0) {
		complain(FOR_CALLER("[[--liars]], [[--lies]] and [[--without]] need [[--worst KPI]]"));
		return EXIT_USAGE;
	}
	struct scenario_file *file = scenario_given(arguments[0], &values[OPTION_SET], false);
	request.file = file;
	int status = file == NULL ? EXIT_USAGE : search(values, arguments[0], &request, shared);
	scenario_close(file);
	return status;
}

static int run(const struct option_values *values, const char *const *arguments, int n_arguments)
{
	struct shared_search shared;
	bool begins = shared_search_join(&shared, option_last(&values[OPTION_JOBS]));
	return shared_search_leave(&shared, begins ? run_shared(values, arguments, &shared) : EXIT_DONE);
}

const struct command command_explore = {
	COMMAND("explore", 1, 1),
	.summary = "fuzz a protocol: search for a schedule of faults and attacks that breaks it",
	.usage =
		"SCENARIO [--runs N | --for TIME] [-j N] [--seed S] [-o DIR] [--beyond] [--first] [--show RUN]\n"
		"             [--strict] [--break-assumptions] [--set KEY=VALUE]... [--force] [--quiet] [--json]\n"
		"       synod explore SCENARIO --worst KPI [--liars F] [--lies LOW:HIGH] [--runs N] [-j N] [--seed S] [-o DIR]\n"
		"             [--without ATTACK]... [--set KEY=VALUE]... [--quiet]",
	.example = "  synod explore textbook-pbft.yaml --for 10min -o found\n"
			   "      search for ten minutes, and write a scenario for each violation to found/\n",
	.rare = "--beyond|--strict|--break-assumptions|--no-learning|--without",
};
