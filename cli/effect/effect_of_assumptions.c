/* Repeats a study under the variations of scenarios/variations.h. Each variation prints its failures at once, and the
 * closing lines account for all others.
 *
 * After a crash, the new process repeats the earlier variations in silence, for these lines. `carried` has a letter for each
 * variation that has crashed. */
#include "effect_trials.h"

#include "run/progress.h"

#include "base/clock.h"
#include "base/memory.h"
#include "base/notice.h"
#include "base/text.h"
#include "base/text_wrap.h"
#include "scenarios/as_data.h"
#include "scenarios/default_keys.h"
#include "scenarios/study.h"
#include "scenarios/variant.h"
#include "summary/failed_conclusions.h"
#include "summary/summary_runs.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

/* A closed loop in a data centre, or the timeouts of an overload, can multiply the work. A run may take so many times the
 * events of its point, and a few more for timers. */
#define EVENTS_FACTOR 20
#define EVENTS_SPARE 20000
#define SOME_POINTS UINT64_MAX /* in place of claims */

enum line {
	LINE_HELD,
	LINE_DOUBTED,
	LINE_UNDECIDED,
	LINE_UNTESTED,
	LINE_CLAIMS_HELD,
	LINE_RANKINGS_HELD,
	LINE_DETECTION_HELD,
	LINES
};

/* The variations that share a closing line. */
struct remark {
	enum line line;
	uint64_t claims; /* 0: it is about the whole variation */
	struct note_phrase reason;
	size_t n;
	const char *names[VARIATIONS];
};

struct account {
	size_t n;
	struct remark remarks[VARIATIONS * (OPEN_REASONS + 5)];
	struct conclusions conclusions;
	uint64_t supported; /* a bit for each claim that the study itself supports */
	bool has_failed;
	const char *untested; /* why the study would not be robust even without a failure; NULL: it would */
};

static void add_remark(struct account *account, enum line line, uint64_t claims, const char *name, const char *reason)
{
	struct remark *remark = account->remarks;
	while (remark < account->remarks + account->n &&
		(remark->line != line || remark->claims != claims || strcmp(remark->reason.text, reason) != 0)) {
		remark++;
	}
	if (remark == account->remarks + account->n) {
		assert(account->n < sizeof(account->remarks) / sizeof(account->remarks[0]));
		account->remarks[account->n++] = (struct remark){line, claims, note_phrase("%s", reason)};
	}
	remark->names[remark->n++] = name;
}

/* The words before entry `i` of a list of `n`. */
static const char *joint(size_t i, size_t n)
{
	if (i == 0) {
		return "";
	}
	return i + 1 == n ? " and " : ", ";
}

/* "claims 1 and 3". */
static void print_claims(uint64_t claims, FILE *out)
{
	const size_t n = (size_t)__builtin_popcountll(claims);
	fputs(n == 1 ? "claim " : "claims ", out);
	for (size_t i = 0; i < n; i++, claims &= claims - 1) {
		fprintf(out, "%s%d", joint(i, n), __builtin_ctzll(claims) + 1);
	}
}

static void print_remark(const struct remark *remark, FILE *out)
{
	static const char *const starts[LINES] = {"No conclusion fails when the study is repeated with ",
		"A ranking is in doubt with ", "More replications are needed to decide ",
		"Not tested: ", "Still supported: ", "All rankings that could be decided still hold with ",
		"At the points that could be tested, the detection vanishes as it should with "};
	fputs(starts[remark->line], out);
	if (remark->line == LINE_UNTESTED && remark->claims == SOME_POINTS) {
		fputs("some points with ", out);
	} else if (remark->claims != 0) {
		print_claims(remark->claims, out);
		fputs(" with ", out);
	}
	for (size_t i = 0; i < remark->n; i++) {
		fprintf(out, "%s%s", joint(i, remark->n), remark->names[i]);
	}
	if (remark->reason.text[0] != '\0') {
		fprintf(out, "%s%s", remark->line == LINE_DOUBTED ? ". " : ", since ", remark->reason.text);
	}
	fputs(".\n", out);
}

/* Quotes the claims that the closing lines mention by their numbers. */
static void print_cited_claims(const struct study *study, const struct account *account, FILE *out)
{
	uint64_t cited = account->conclusions.unsupported;
	for (const struct remark *remark = account->remarks; remark < account->remarks + account->n; remark++) {
		cited |= remark->line == LINE_UNTESTED && remark->claims == SOME_POINTS ? 0 : remark->claims;
	}
	struct claims claims = summary_claims(study->base);
	const char *gap = "\n";
	for (size_t i = 0; i < claims.n; i++) {
		if ((cited >> i & 1) != 0) {
			fprintf(out, "%sClaim %zu: %s\n", gap, i + 1, claims.list[i].says);
			gap = "";
		}
	}
	claims_finish(&claims);
}

static void conclude(const struct study *study, const struct account *account)
{
	struct text_wrapping wrapping;
	FILE *out = text_wrap_begin(&wrapping, stdout);
	if (account->conclusions.unsupported != 0) {
		fputs("The study does not support ", out);
		print_claims(account->conclusions.unsupported, out);
		fputs(" even before any assumption is changed.\n", out);
	}
	for (enum line line = 0; line < LINES; line++) {
		for (const struct remark *remark = account->remarks; remark < account->remarks + account->n; remark++) {
			if (remark->line == line) {
				print_remark(remark, out);
			}
		}
	}
	if (!account->has_failed && account->untested != NULL) {
		fprintf(out, "The study cannot be called robust, since %s.\n", account->untested);
	}
	if (account->has_failed && scenario_point(study->request->file, 0)->replications == 1) {
		fputs("With only one replication, a failure may be due to chance.\n", out);
	}
	print_cited_claims(study, account, out);
	text_wrap_end(&wrapping, 0);
}

/* It is not wrapped, so that the overrides can be copied. */
static void print_heading(const struct variation *variation)
{
	printf("%s (", variation->heading);
	for (size_t i = 0; i < variation->n_sets; i++) {
		fputs(i == 0 ? "--set " : " --set ", stdout);
		text_print_shell(stdout, variation->sets[i]);
	}
	puts("):");
}

/* Lists what has held under a variation that left other conclusions open. None has failed, so each supported claim is either
 * open or has held. Any further conclusions that have held are rankings. */
static void add_held(struct account *account, const struct variation *variation, const struct failures *failures)
{
	assert(failures->n_failed == 0);
	if (variation->kind == VARIES_PLACEBO) {
		add_remark(account, LINE_DETECTION_HELD, 0, variation->name, "");
		return;
	}
	uint64_t held = account->supported;
	for (enum open_reason i = 0; i < OPEN_REASONS; i++) {
		held &= ~failures->open[i];
	}
	if (held != 0) {
		add_remark(account, LINE_CLAIMS_HELD, held, variation->name, "");
	}
	if (failures->n_held > (size_t)__builtin_popcountll(held)) {
		add_remark(account, LINE_RANKINGS_HELD, 0, variation->name, "");
	}
}

/* A variation passes if a conclusion has held, and no other line names it. */
static void add_failures(struct account *account, const struct variation *variation, const struct failures *failures)
{
	static const char *const reasons[OPEN_REASONS] = {
		[OPEN_BOUND] = "an absolute bound on a time, rate or count applies only to the study's own delays and load",
		[OPEN_HARM] = "a claim about the harm or size of one attack does not apply to another attack",
		[OPEN_NO_ATTACK] = "no attack takes effect at a point that the claim selects",
		[OPEN_NO_LIE] = "the attack finds no useful way to falsify a value, so there is nothing to detect",
		[OPEN_RENAMED] = "this would change a setting by which the claim selects its runs",
		[OPEN_CHANCE] = "one run violates the claim's bound, but the KPI has not changed significantly",
		[OPEN_UNDECIDED] = ""};
	const char *name = variation->name;
	bool is_named = false;
	for (enum open_reason i = 0; i < OPEN_REASONS; i++) {
		if (failures->open[i] != 0) {
			add_remark(account, i == OPEN_UNDECIDED || i == OPEN_CHANCE ? LINE_UNDECIDED : LINE_UNTESTED,
				failures->open[i], name, i == OPEN_TROUBLED ? failures->troubles.text : reasons[i]);
			is_named = true;
		}
	}
	if (failures->doubt.text[0] != '\0') {
		add_remark(account, LINE_DOUBTED, 0, name, failures->doubt.text);
		is_named = true;
	}
	if (failures->n_failed > 0) {
		account->has_failed = true;
		return;
	}
	const bool has_troubles = failures->troubles.text[0] != '\0' && failures->open[OPEN_TROUBLED] == 0;
	if (has_troubles || failures->omission != NULL) {
		add_remark(account, LINE_UNTESTED, failures->n_held > 0 ? SOME_POINTS : 0, name,
			has_troubles ? failures->troubles.text : failures->omission);
		is_named = true;
	}
	if (failures->n_held > 0 && is_named) {
		add_held(account, variation, failures);
	} else if (failures->n_held > 0) {
		add_remark(account, LINE_HELD, 0, name, "");
	} else if (!is_named) {
		add_remark(account, LINE_UNTESTED, 0, name, "no supported claim or clear ranking applies");
	}
	if (failures->n_held > 0 && variation->limits.text[0] != '\0') {
		add_remark(account, LINE_UNTESTED, 0, "a stronger attacker",
			PHRASE("the scenario restricts its attackers with %.300s, and `adaptive` obeys these limits too",
				variation->limits.text));
	}
	if (failures->n_held > 0 && account->untested != NULL && !account->conclusions.is_unfounded) {
		account->untested = variation->is_mild ? "only TCP was tested, which seldom changes a run" : NULL;
	}
}

/* The settings of each point of the study, with their limit of events. The caller closes them. */
static struct scenario_file **limited_points(const struct study *study, const struct variation *variation)
{
	const size_t n = scenario_n_points(study->request->file);
	struct scenario_file **points = memory_zeroed(n, sizeof(struct scenario_file *));
	for (size_t point = 0; point < n; point++) {
		const uint64_t stated = (uint64_t)scenario_point(variation->file, variation->images[point])->stop.events;
		const uint64_t most = EVENTS_FACTOR * study->events[point] + EVENTS_SPARE;
		points[point] = scenario_off_default(variation->file, variation->images[point], "stop.events",
			PHRASE("%llu", (unsigned long long)(most < stated ? most : stated)));
		assert(points[point] != NULL);
	}
	return points;
}

static void judge(const struct study *study, const struct summary *summary, const struct variation *variation,
	struct account *account)
{
	char *text = NULL;
	size_t n_bytes = 0;
	FILE *lines = open_memstream(&text, &n_bytes);
	assert(lines != NULL);
	const size_t n_breakdowns = summary_print_breakdowns(study->base, summary, lines);
	const char *why = summary_why_incomparable(study->base, summary, variation);
	struct failures failures = {.omission = why};
	if (why == NULL) {
		failures = summary_print_failures(study->base, summary, variation, TRIALS_RISK / VARIATIONS, lines);
	}
	failures.n_failed += n_breakdowns;
	fclose(lines);
	if (failures.n_failed > 0 && study->n_begun > study->n_earlier) {
		struct text_wrapping wrapping;
		print_heading(variation);
		fprintf(text_wrap_begin(&wrapping, stdout), "%s\n", text);
		text_wrap_end(&wrapping, 0);
	}
	free(text);
	add_failures(account, variation, &failures);
}

/* Runs only the points that are new. `adaptive` makes swept attacks equal, and points without an attack stay as they are.
 * Under a stopping rule, equal points could need different numbers of runs. */
static struct summary *sweep_new_points(struct study *study, const struct variation *variation,
	const struct run_schemas *schemas, struct scenario_file *const *points)
{
	const struct scenario_file *file = study->request->file;
	const size_t n = scenario_n_points(file);
	bool *omitted = memory_zeroed(2 * n, sizeof(*omitted)), *is_unchanged = omitted + n;
	size_t *twins = memory_zeroed(
		scenario_n_points(variation->file), sizeof(*twins)); /* by image: 1 + the point that runs */
	for (size_t point = 0; point < n && scenario_point(file, 0)->until.n == 0; point++) {
		const size_t image = variation->images[point];
		is_unchanged[point] = scenario_settings_equal(
			scenario_point(file, point), scenario_point(variation->file, image));
		omitted[point] = is_unchanged[point] || twins[image] != 0;
		if (!omitted[point]) {
			twins[image] = point + 1;
		}
	}
	study->omitted = omitted;
	struct summary *summary = study_sweep(study, file, schemas, points);
	study->omitted = NULL;
	for (size_t point = 0; point < n && summary != NULL; point++) {
		if (is_unchanged[point]) {
			summary_share_runs(summary, point, study->base, point);
		} else if (omitted[point]) {
			summary_share_runs(summary, point, summary, twins[variation->images[point]] - 1);
		}
	}
	free(omitted);
	free(twins);
	return summary;
}

/* Claims select attacks by their swept values, so points keep these names if their attack is replaced. False after an error. */
static bool try_variation(struct study *study, const struct variation *variation, struct account *account)
{
	const bool keeps_names = variation->kind == VARIES_PLACEBO || variation->kind == VARIES_ADAPTIVE;
	const struct scenario_file *file = keeps_names ? study->request->file : variation->file;
	struct scenario_file **points = limited_points(study, variation);
	struct run_schemas schemas;
	run_schemas_init(&schemas, file);
	struct summary *summary = keeps_names ? sweep_new_points(study, variation, &schemas, points)
										  : study_sweep(study, file, &schemas, points);
	const bool ran = summary != NULL;
	if (ran) {
		judge(study, summary, variation, account);
		summary_destroy(summary);
	}
	run_schemas_finish(&schemas);
	for (size_t point = 0; point < scenario_n_points(file); point++) {
		scenario_close(points[point]);
	}
	free((void *)points);
	return ran;
}

/* Returns whether the wait is long. */
static bool announce(const struct study *study, const struct variation *variations)
{
	double needed_s = 0;
	for (size_t i = 0; i < VARIATIONS; i++) {
		if (variations[i].skipped.text[0] == '\0') {
			const double share = (double)scenario_n_points(variations[i].file) /
				(double)scenario_n_points(study->request->file);
			needed_s += variations[i].cost * share * study->base_s;
		}
	}
	if (needed_s >= LONG_WAIT_S && study->n_earlier == 0) {
		char words[32];
		progress_format_time(words, needed_s);
		printf("The study is repeated under other assumptions, which takes about %s.\n\n", words);
	}
	return needed_s >= LONG_WAIT_S;
}

/* False after an error. */
static bool try_all(struct study *study, const struct variation *variations, struct account *account)
{
	const bool is_long = announce(study, variations);
	const double started_s = clock_s(CLOCK_MONOTONIC);
	bool good = true;
	for (size_t i = 0; i < VARIATIONS && good; i++) {
		const struct variation *variation = &variations[i];
		study->n_begun = i + 1;
		if (study->n_begun == study->n_earlier) {
			print_heading(variation);
			printf("  run %llu crashed: %s\n\n", (unsigned long long)study->crash.run, study->crash.reason);
			text_append(study->carried.text, sizeof(study->carried.text), "%c", (int)('a' + i));
		}
		fflush(stdout);
		if (strchr(study->carried.text, (int)('a' + i)) != NULL) {
			account->has_failed = true;
		} else if (variation->skipped.text[0] != '\0') {
			add_remark(account, LINE_UNTESTED, 0, variation->name, variation->skipped.text);
		} else {
			if (!study->request->quiet && (is_long || clock_s(CLOCK_MONOTONIC) - started_s >= LONG_WAIT_S)) {
				notice_remark("variation %zu of %d: %s", i + 1, VARIATIONS, variation->name);
			}
			good = try_variation(study, variation, account);
		}
	}
	return good;
}

bool assumptions_fit(const struct scenario_file *file)
{
	if (scenario_search(file) != NULL) {
		complain("a search has other points under each assumption: sweep its key instead");
		return false;
	}
	if (scenario_n_points(file) == 1 && !scenario_has_claims(file)) {
		complain("a single point has no rankings to test: add `claims` or a `sweep`");
		return false;
	}
	return true;
}

/* Returns a bit for each claim that the runs support. */
static uint64_t supported_claims(const struct summary *summary)
{
	struct claims claims = summary_claims(summary);
	uint64_t supported = 0;
	for (size_t i = 0; i < claims.n; i++) {
		supported |= (uint64_t)(claims.list[i].result == CLAIM_SUPPORTED) << i;
	}
	claims_finish(&claims);
	return supported;
}

int try_assumptions(struct study *study)
{
	if (study_has_failed(study)) {
		return EXIT_NO;
	}
	struct account *account = memory_zeroed(1, sizeof(*account));
	account->conclusions = summary_conclusions(study->base);
	account->supported = supported_claims(study->base);
	account->untested = "no conclusion has passed a test";
	struct variation variations[VARIATIONS];
	for (size_t i = 0; i < VARIATIONS; i++) {
		variations[i] = variation_open(study->request->file, i);
		if (variations[i].file != NULL && variations[i].kind == VARIES_PLACEBO &&
			!summary_shows_detection(study->base)) {
			variations[i].skipped = note_phrase(
				"this variation only checks for false alarms, and the study does not measure detection");
		} else if (variations[i].kind != VARIES_PLACEBO && !account->conclusions.can_fail) {
			variations[i].skipped = note_phrase("the study has no supported claim or clear ranking");
		}
	}
	int status = EXIT_ENVIRONMENT;
	if (try_all(study, variations, account)) {
		if (summary_stalls(study->base)) {
			account->untested = "its own runs stall";
		}
		conclude(study, account);
		status = (account->has_failed || account->untested != NULL) && study->request->strict ? EXIT_NO : EXIT_DONE;
	}
	free(account);
	for (size_t i = 0; i < VARIATIONS; i++) {
		variation_close(&variations[i]);
	}
	return status;
}
