#include "explore_assumptions.h"

#include "violation_files.h"
#include "base/for_python.h"

#include <errno.h>
#include <inttypes.h>
#include <limits.h>
#include <string.h>
#include <sys/stat.h>

enum assumption { RELIABLE_LINKS, ORDERED_LINKS, MAX_DELAY, MAX_AMNESIA, ASSUMPTIONS };

static const char *const keys[ASSUMPTIONS] = {"reliable_links", "ordered_links", "max_delay", "max_amnesia"};

static bool is_stated(const struct assumptions *assumes, enum assumption which)
{
	const bool stated[ASSUMPTIONS] = {assumes->reliable_links == STATED_ON, assumes->ordered_links == STATED_ON,
		assumes->max_delay_ns != SIM_NEVER, assumes->max_amnesia != INT64_MAX};
	return stated[which];
}

static void print_assumption(const struct assumptions *assumes, enum assumption which)
{
	if (which == RELIABLE_LINKS) {
		fputs("no message between correct validators is lost or repeated", stdout);
	} else if (which == ORDERED_LINKS) {
		fputs("messages keep their order", stdout);
	} else if (which == MAX_DELAY) {
		printf(
			"messages take at most %g s, and validators are never late, so the search ignores `node` and the bandwidth",
			sim_time_to_s(assumes->max_delay_ns));
	} else if (assumes->max_amnesia == 0) {
		fputs("no validator restarts", stdout);
	} else {
		printf("restarts leave at most %" PRId64 " validator%s without memory at once", assumes->max_amnesia,
			assumes->max_amnesia == 1 ? "" : "s");
	}
}

void assumptions_print(const struct assumptions *assumes)
{
	const char *before = "The assumptions limit these faults: ";
	for (enum assumption which = 0; which < ASSUMPTIONS; which++) {
		if (is_stated(assumes, which)) {
			fputs(before, stdout);
			print_assumption(assumes, which);
			before = "; ";
		}
	}
	if (assumes_anything(assumes)) {
		puts(".");
	}
}

static bool are_alike(const struct assumptions *a, const struct assumptions *b)
{
	return a->reliable_links == b->reliable_links && a->ordered_links == b->ordered_links &&
		is_stated(a, MAX_DELAY) == is_stated(b, MAX_DELAY) && a->max_amnesia == b->max_amnesia;
}

bool assumptions_can_be_broken(const struct scenario_file *file)
{
	const struct assumptions *first = &scenario_point(file, 0)->assumes;
	for (size_t point = 1; point < scenario_n_points(file); point++) {
		if (!are_alike(first, &scenario_point(file, point)->assumes)) {
			complain(FOR_CALLER(
				"[[--break-assumptions|break_assumptions=True]] needs the same assumptions at all points of the sweep: search them one by one"));
			return false;
		}
	}
	if (!assumes_anything(first)) {
		complain(FOR_CALLER(
			"[[--break-assumptions|break_assumptions=True]] needs assumptions, but neither the protocol nor the scenario's `assumes` states any"));
	}
	return assumes_anything(first);
}

/* The bound on delays is the default of two other assumptions, which must stay as they are. */
static struct scenario_file *scenario_without(const struct broken_assumptions *broken, enum assumption which)
{
	const struct assumptions *assumes = &broken->result->assumes;
	struct option_values sets = *broken->sets;
	if (sets.n + 3 > OPTION_VALUES_MAX) {
		complain(FOR_CALLER("[[--break-assumptions|break_assumptions=True]] allows at most %d uses of [[--set]]"),
			OPTION_VALUES_MAX - 3);
		return NULL;
	}
	char without[48], amnesia[48];
	snprintf(without, sizeof(without), "assumes.%s=off", keys[which]);
	snprintf(amnesia, sizeof(amnesia), "assumes.max_amnesia=%" PRId64, assumes->max_amnesia);
	sets.values[sets.n++] = without;
	if (which == MAX_DELAY && is_stated(assumes, RELIABLE_LINKS)) {
		sets.values[sets.n++] = "assumes.reliable_links=on";
	}
	if (which == MAX_DELAY && is_stated(assumes, MAX_AMNESIA)) {
		sets.values[sets.n++] = amnesia;
	}
	return scenario_given(broken->scenario, &sets, false);
}

/* Does the invariant hold under all assumptions, or break there only for other causes? */
static bool is_new(const struct explore_violation *violation, const struct explore_result *before)
{
	for (size_t i = 0; i < before->n_violations; i++) {
		const struct explore_violation *known = &before->violations[i];
		if (!known->is_note && strcmp(known->invariant, violation->invariant) == 0 &&
			(known->causes & ~violation->causes) == 0) {
			return false;
		}
	}
	return true;
}

static int write_finding(const struct broken_assumptions *broken, enum assumption which,
	const struct explore_violation *violation, const struct scenario_file *file)
{
	char folder[PATH_MAX];
	snprintf(folder, sizeof(folder), "%s/without-%s", broken->folder, keys[which]);
	if (mkdir(folder, 0777) != 0 && errno != EEXIST) {
		complain("%s: %s", folder, strerror(errno));
		return EXIT_ENVIRONMENT;
	}
	return violation_write(violation, file, folder, broken->force, stdout);
}

static int report(const struct broken_assumptions *broken, enum assumption which, const struct explore_result *result,
	const struct scenario_file *file)
{
	int status = EXIT_DONE;
	bool is_needed = false;
	for (size_t i = 0; i < result->n_violations && status == EXIT_DONE; i++) {
		const struct explore_violation *violation = &result->violations[i];
		if (!is_new(violation, broken->result)) {
			continue;
		}
		if (!is_needed) {
			printf("\n`%s` is needed.\n", keys[which]);
		}
		is_needed = true;
		printf("Without it, run %" PRIu64 " breaks %s: %s\n", violation->first_run, violation->invariant,
			violation->reason);
		status = broken->folder == NULL ? EXIT_DONE : write_finding(broken, which, violation, file);
	}
	if (!is_needed) {
		printf("\n`%s` may not be needed: %" PRIu64 " runs without it broke nothing%s.\n", keys[which], result->n_runs,
			explore_n_broken(broken->result) > 0 ? " else" : "");
	}
	fflush(stdout);
	return status;
}

static int search_without(const struct broken_assumptions *broken, enum assumption which)
{
	struct scenario_file *file = scenario_without(broken, which);
	if (file == NULL) {
		return EXIT_USAGE;
	}
	struct explore_request request = *broken->request;
	request.file = file;
	request.notes = false;
	request.first &= explore_n_broken(broken->result) == 0;
	request.progress = NULL;
	request.found = NULL;
	request.sharing = NULL;
	struct explore_result result;
	char error[256];
	int status = EXIT_DONE;
	if (explore(&request, &result, error)) {
		status = report(broken, which, &result, file);
	} else {
		printf("\n`%s` is needed.\nWithout it, the scenario cannot be searched: %s\n", keys[which], error);
	}
	explore_result_free(&result);
	scenario_close(file);
	return status;
}

int assumptions_break(const struct broken_assumptions *broken)
{
	int status = EXIT_DONE;
	fflush(stdout);
	for (enum assumption which = 0; which < ASSUMPTIONS && status == EXIT_DONE; which++) {
		if (is_stated(&broken->result->assumes, which) && !atomic_load(broken->request->interrupted)) {
			status = search_without(broken, which);
		}
	}
	return status;
}
