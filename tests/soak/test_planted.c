/* Runs the schedules. The bugs stand in test_planted_*.c, by protocol family. */
#include "test_planted.h"

#include "study.h"

#include "studies/explore.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

struct found {
	char verdict[16], reason[256];
	double simulated_s, n_violations;
};

/* Runs the text, with the bug or without it. */
static struct found run(const struct bug *bug, const char *text, bool planted)
{
	char extra[64];
	bool in_engine = strcmp(bug->name, "forgets") == 0; /* a parameter of its own */
	const char *value = in_engine ? (planted ? "on" : "off") : planted ? bug->name : "none";
	snprintf(extra, sizeof(extra), ", %s: %s", in_engine ? bug->name : "planted", value);
	struct outcome *outcome = run_text(text, extra);
	struct found found = {
		.simulated_s = kpi(outcome, "simulated_s"), .n_violations = kpi(outcome, "safety_violations")};
	snprintf(found.verdict, sizeof(found.verdict), "%s", verdict_name(outcome->summary.verdict));
	snprintf(found.reason, sizeof(found.reason), "%s", outcome->summary.verdict_reason);
	outcome_close(outcome);
	return found;
}

#define RUNS_MAX 4000

static struct study *open_frame(const struct bug *bug)
{
	if (bug->frame != NULL) {
		return study_open(
			"protocol: {kind: %s%s, planted: %s}\n%s", bug->protocol, bug->settings, bug->name, bug->frame);
	}
	return study_open("validators: 7\nprotocol: {kind: %s%s%s, planted: %s}\nnetwork: {latency: 10 ms}\n"
					  "workload: {kind: kv, clients: 4, conflict: 1%s}\nstop: {items: 60}\n",
		bug->protocol, strcmp(bug->protocol, "gasper") == 0 ? ", interval: 1 s, slots: 4" : "",
		bug->settings != NULL ? bug->settings : "", bug->name, bug->workload != NULL ? bug->workload : "");
}

/* The scenario with %s in the place of the bug. The caller frees it. */
static char *without_bug(const struct bug *bug, const char *scenario)
{
	const char *at = strstr(scenario, ", planted: ");
	size_t n = strlen(", planted: ") + strlen(bug->name);
	char *text;
	assert_non_null(at);
	if (asprintf(&text, "%.*s%%s%s", (int)(at - scenario), scenario, at + n) < 0) {
		abort();
	}
	return text;
}

/* The scenario that the search finds, with %s in the place of the bug; NULL: none. */
static char *search(const struct bug *bug)
{
	struct study *study = open_frame(bug);
	struct explore_request request = {.file = study->file,
		.seed = 1,
		.first_run = bug->run,
		.n_runs = 1,
		.n_threads = 1,
		.first = true,
		.whole = true};
	struct explore_result result;
	char error[256], *text = NULL;
	assert_true(explore(&request, &result, error));
	if (result.n_violations == 0) {
		explore_result_free(&result);
		request.first_run = 0;
		request.n_runs = RUNS_MAX;
		assert_true(explore(&request, &result, error));
		print_message("%s in %s: .run = %d\n", bug->name, bug->protocol,
			result.n_violations > 0 ? (int)result.violations[0].first_run : -1);
	}
	if (result.n_violations > 0) {
		text = without_bug(bug, result.violations[0].scenario);
	}
	explore_result_free(&result);
	study_close(study);
	return text;
}

/* Whether the invariant that the reason names is in the list. */
static bool names(const char *invariants, const char *reason)
{
	size_t length = strcspn(reason, " ");
	for (const char *name = invariants; *name != '\0';) {
		size_t n = strcspn(name, " ");
		if (n == length && strncmp(name, reason, n) == 0) {
			return true;
		}
		name += n + (name[n] == ' ');
	}
	return false;
}

/* Returns why the bug is not found, or NULL. */
static const char *missed(const struct bug *bug, const char *text, struct found *found)
{
	bool stalls = strcmp(bug->shows, "stalled") == 0, early = strcmp(bug->shows, "early") == 0;
	bool late = strcmp(bug->shows, "late") == 0;
	*found = run(bug, text, true);
	stalls |= bug->scenario == NULL && strcmp(found->verdict, "stalled") == 0; /* a search finds both */
	if (strcmp(found->verdict, stalls ? "stalled" : early || late ? "completed" : "unsafe") != 0) {
		return "the run does not show it";
	}
	if (!stalls && !early && !late && !names(bug->shows, found->reason)) {
		return "another invariant breaks";
	}
	struct found sound = run(bug, text, false);
	if (sound.n_violations != 0 || strcmp(sound.verdict, "stalled") == 0) {
		*found = sound;
		return "the run without it fails, too";
	}
	double later_s = found->simulated_s - sound.simulated_s;
	return (early && later_s >= 0) || (late && later_s <= 0) ? "it changes no time" : NULL;
}

static uint64_t first_seed = 1, last_seed = 3;

/* Prints how many runs `synod explore` needs for the bug with each seed. */
static void survey(const struct bug *bug, uint64_t n_runs)
{
	printf("%s in %s:", bug->name, bug->protocol);
	if (strcmp(bug->shows, "early") == 0 || strcmp(bug->shows, "late") == 0 || strcmp(bug->shows, "gossip") == 0) {
		puts(" not searched, because it only changes times, or shows without any fault");
		return;
	}
	struct study *study = open_frame(bug);
	for (uint64_t seed = first_seed; seed <= last_seed; seed++) {
		const struct explore_request request = {.file = study->file,
			.seed = seed,
			.n_runs = n_runs,
			.n_threads = 1,
			.first = true,
			.learns = true,
			.whole = true};
		struct explore_result result;
		char error[256];
		assert_true(explore(&request, &result, error));
		if (result.n_violations == 0) {
			printf(" missed");
		} else {
			char *text = without_bug(bug, result.violations[0].scenario);
			struct found sound = run(bug, text, false);
			const char *broken = result.violations[0].invariant;
			bool stalls = strcmp(broken, "progress") == 0 || strcmp(broken, "totality") == 0;
			bool fails = sound.n_violations != 0 || (stalls && strcmp(sound.verdict, "stalled") == 0);
			printf(" %" PRIu64 " (%s%s)", result.violations[0].first_run + 1, result.violations[0].invariant,
				fails ? "; fails without the bug, too" : "");
			free(text);
		}
		explore_result_free(&result);
	}
	putchar('\n');
	fflush(stdout);
	study_close(study);
}

static const char *only_bug, *only_protocol; /* NULL: all */
static uint64_t n_surveyed;                  /* the most runs of a survey; 0: test the bugs instead */

static bool is_wanted(const struct bug *bug)
{
	return (only_bug == NULL || strcmp(only_bug, bug->name) == 0) &&
		(only_protocol == NULL || strcmp(only_protocol, bug->protocol) == 0);
}

void find_bugs(const struct bug *bugs, size_t n)
{
	unsigned n_missed = 0;
	for (size_t i = 0; i < n; i++) {
		const struct bug *bug = &bugs[i];
		if (!is_wanted(bug)) {
			continue;
		}
		if (n_surveyed > 0) {
			survey(bug, n_surveyed);
			continue;
		}
		struct found found = {0};
		char *searched = bug->scenario == NULL ? search(bug) : NULL;
		const char *text = bug->scenario == NULL ? searched : bug->scenario;
		const char *why = text == NULL ? "the search does not find it" : missed(bug, text, &found);
		free(searched);
		n_missed += why != NULL;
		print_message("%s in %s: %s%s%s\n", bug->name, bug->protocol, why != NULL ? why : "", why != NULL ? ": " : "",
			found.reason);
	}
	assert_int_equal(n_missed, 0);
}

/* Does the scenario still break without the line of its text that begins at `line`? */
static bool breaks_without(const char *scenario, const char *line)
{
	struct outcome *outcome = run_text("%.*s%s", (int)(line - scenario), scenario, strchr(line, '\n') + 1);
	bool unsafe = outcome->summary.verdict == VERDICT_UNSAFE;
	outcome_close(outcome);
	return unsafe;
}

/* Nothing can be left out of what the search returns, which is the same with any number of threads. */
TEST(violations_are_made_minimal)
{
	if (only_protocol != NULL || only_bug != NULL) {
		skip();
	}
	struct study *study = study_open(
		"validators: 7\nprotocol: {kind: pbft, planted: quorum-one-less}\n"
		"network: {latency: 10 ms}\nworkload: {kind: kv, clients: 4}\nstop: {items: 60}\n");
	char *first = NULL;
	for (unsigned n_threads = 1; n_threads <= 3; n_threads += 2) {
		const struct explore_request request = {
			.file = study->file, .seed = 1, .n_runs = EXPLORE_BATCH + 100, .n_threads = n_threads, .learns = true};
		struct explore_result result;
		char error[256];
		assert_true(explore(&request, &result, error));
		assert_true(result.n_violations > 0 && result.violations[0].minimal);
		const char *scenario = result.violations[0].scenario;
		size_t n = 0;
		for (const char *at = scenario; first == NULL && (at = strstr(at, "\n  - {")) != NULL; at++, n++) {
			assert_false(breaks_without(scenario, at + 1));
		}
		assert_in_range(n, 0, 8); /* of the dozens of rules that chaos becomes */
		if (first != NULL) {
			assert_string_equal(scenario, first);
		}
		free(first);
		first = strdup(scenario);
		explore_result_free(&result);
	}
	free(first);
	study_close(study);
}

TEST(the_search_contests_an_election)
{
	if (n_surveyed > 0) {
		skip();
	}
	find_bugs(&(const struct bug){"vote-forgotten", "raft", "election-safety", .run = 221}, 1);
}

int main(int argc, char **argv)
{
	only_protocol = argc > 1 && strcmp(argv[1], "all") != 0 ? argv[1] : NULL;
	only_bug = argc > 2 && strcmp(argv[2], "all") != 0 ? argv[2] : NULL;
	n_surveyed = argc > 3 ? strtoull(argv[3], NULL, 10) : 0;
	if (argc > 4) {
		first_seed = last_seed = strtoull(argv[4], NULL, 10);
	}
	return tests_run();
}
