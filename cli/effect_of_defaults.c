/* Repeats a study with other values for each default that acted in it. Each point gets its own values, since `auto` differs
 * between points. The runs keep their seeds, and are summarised as those of the scenario itself. */
#include "effect_of_defaults.h"

#include "progress.h"

#include "base/clock.h"
#include "base/memory.h"
#include "base/text_wrap.h"
#include "scenarios/as_data.h"
#include "scenarios/default_keys.h"
#include "scenarios/study.h"
#include "summary/changed_conclusions.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#define LINE_BYTES 400

struct study {
	const struct defaults_request *request;
	struct run_schemas schemas;
	struct summary_columns columns;
	struct summary *summary;   /* of the sweep that is running */
	struct progress *progress; /* the same */
	bool has_changed;
	char harmless[DEFAULT_SIDES * ACTED_DEFAULTS_MAX * LINE_BYTES],
		untried[DEFAULT_SIDES * ACTED_DEFAULTS_MAX * LINE_BYTES]; /* lines */
};

/* One default at one of its other values. */
struct trial {
	const char *key;
	enum default_side side;
	struct scenario_file **variants; /* by point; NULL: the point stays as it is */
	size_t n_changed, n_unfit;       /* points */
	struct default_key values;       /* of the first changed point */
	bool is_void;                    /* the key has no value on this side */
	bool varies;                     /* other points have other values */
};

static void finished(void *context, const struct run_summary *run)
{
	const struct study *study = context;
	summary_add(study->summary, run);
	progress_add(study->progress, run);
}

static void tell(void *context, const struct run_all_progress *progress)
{
	progress_show(((struct study *)context)->progress, progress);
}

/* Nothing is stored, so a signal may simply end the program. */
static bool is_interrupted(void *context)
{
	return false;
}

/* The caller destroys the summary. NULL after an error. */
static struct summary *sweep(struct study *study, struct scenario_file *const *variants)
{
	const struct scenario_file *file = study->request->file;
	char why[512];
	struct stopping_rule *until = stopping_rule_create(file, &study->schemas, why);
	study->summary = summary_create(file, &study->schemas);
	study->progress = progress_create(file, study->request->quiet);
	summary_choose(study->summary, &study->columns);
	const struct run_all_request request = {.file = file,
		.schemas = &study->schemas,
		.n_threads = study->request->n_threads,
		.until = until,
		.variants = variants,
		.finished = finished,
		.progress = tell,
		.interrupted = is_interrupted,
		.context = study};
	const bool ran = why[0] == '\0' && run_all(&request, why) == RUN_ALL_DONE;
	progress_destroy(study->progress);
	for (uint64_t run = 0; run < scenario_n_points(file) * (uint64_t)scenario_point(file, 0)->replications; run++) {
		if (!stopping_rule_keeps(until, run)) {
			summary_drop(study->summary, run);
		}
	}
	stopping_rule_destroy(until);
	if (!ran) {
		complain("%s", why);
		summary_destroy(study->summary);
	}
	return ran ? study->summary : NULL;
}

static struct trial prepare(const struct scenario_file *file, const char *key, enum default_side side)
{
	struct trial trial = {key, side, memory_zeroed(scenario_n_points(file), sizeof(struct scenario_file *))};
	for (size_t point = 0; point < scenario_n_points(file); point++) {
		struct default_key values;
		if (scenario_default_key(file, point, key, &values) != DEFAULT_NUMBER) {
			continue;
		}
		if (values.is_choice && side == DEFAULT_LOWER) {
			trial.is_void = true;
			continue;
		}
		trial.variants[point] = scenario_off_default(file, point, key, values.others[side]);
		if (trial.variants[point] == NULL) {
			trial.n_unfit++;
		} else if (trial.n_changed++ == 0) {
			trial.values = values;
		} else {
			trial.varies |= strcmp(values.value, trial.values.value) != 0;
		}
	}
	return trial;
}

/* The key with "at 2 s instead of 500 ms", or with the rule if the points differ. */
static void describe(const struct trial *trial, char out[LINE_BYTES])
{
	static const char *const rules[2][DEFAULT_SIDES] = {
		{"at a quarter of its default", "at up to four times its default"},
		{"one below its default", "one above its default"}};
	if (trial->varies && !trial->values.is_choice) {
		snprintf(out, LINE_BYTES, "`%s` %s", trial->key, rules[trial->values.is_count][trial->side]);
	} else {
		snprintf(out, LINE_BYTES, "`%s` at %s instead of %s", trial->key, trial->values.others[trial->side],
			trial->values.value);
	}
	if (trial->n_unfit > 0) {
		text_append(out, LINE_BYTES, ", except at %zu of the points, which do not allow it", trial->n_unfit);
	}
}

/* Prints the changes, or else adds the trial to the study's harmless ones. False after an error. */
static bool try_one(struct study *study, const struct summary *base, const struct trial *trial)
{
	struct summary *summary = sweep(study, trial->variants);
	if (summary == NULL) {
		return false;
	}
	char heading[LINE_BYTES];
	describe(trial, heading);
	struct text_wrapping wrapping;
	if (summary_print_changes(base, summary, text_wrap_begin(&wrapping, stdout)) > 0) {
		printf("\n%s:\n", heading);
		study->has_changed = true;
	} else {
		text_append(study->harmless, sizeof(study->harmless), "  %s\n", heading);
	}
	text_wrap_end(&wrapping, 0);
	fflush(stdout);
	summary_destroy(summary);
	return true;
}

static int try_all(struct study *study, const struct summary *base, const struct acted_defaults *defaults)
{
	const struct scenario_file *file = study->request->file;
	bool good = true;
	for (size_t i = 0; i < DEFAULT_SIDES * defaults->n && good; i++) {
		const struct trial trial = prepare(file, defaults->list[i / DEFAULT_SIDES].key, i % DEFAULT_SIDES);
		if (trial.n_changed > 0) {
			good = try_one(study, base, &trial);
		} else if (trial.n_unfit > 0) {
			text_append(study->untried, sizeof(study->untried),
				"  `%s`: the scenario does not allow the %s value that synod tries\n", trial.key,
				trial.side == DEFAULT_LOWER ? "lower" : "higher");
		} else if (trial.side == DEFAULT_LOWER && !trial.is_void) {
			text_append(study->untried, sizeof(study->untried),
				"  `%s`: `auto` is a rule and not a number, so sweep values of your own\n", trial.key);
		}
		for (size_t point = 0; point < scenario_n_points(file); point++) {
			scenario_close(trial.variants[point]);
		}
		free((void *)trial.variants);
	}
	if (!good) {
		return EXIT_ENVIRONMENT;
	}
	if (study->harmless[0] != '\0') {
		printf("\nNo claim or ranking changes with:\n%s", study->harmless);
	}
	printf("\nNot tried:\n%s  switches such as `protocol.pre_vote`, most choices, and numbers whose default is 0\n",
		study->untried);
	return study->has_changed && study->request->strict ? EXIT_NO : EXIT_DONE;
}

static int examine(struct study *study)
{
	const struct scenario_file *file = study->request->file;
	if (scenario_n_points(file) == 1 && !scenario_has_claims(file)) {
		complain(
			"the scenario has one point and no claims, so it has no conclusion to test: add `sweep` or `claims`, or "
			"read the notes of `synod run`, which name the defaults that decide its KPIs");
		return EXIT_USAGE;
	}
	if (isinf(scenario_bytes_to_read(file))) {
		complain(
			"the scenario reads its data from a pipe, but the study must read them many times: save them in a file");
		return EXIT_USAGE;
	}
	if (scenario_is_sampled(file) && !scenario_has_claims(file)) {
		complain("the points of a sample differ in all keys at once, so they have no rankings to test: add `claims`");
		return EXIT_USAGE;
	}
	puts("The study runs once to find the defaults that act, and then up to twice for each of them.");
	fflush(stdout);
	const double started_s = clock_s(CLOCK_MONOTONIC);
	struct summary *base = sweep(study, NULL);
	if (base == NULL) {
		return EXIT_ENVIRONMENT;
	}
	struct acted_defaults defaults;
	summary_acted_defaults(base, &defaults);
	const size_t n_sweeps = DEFAULT_SIDES * defaults.n;
	const double needed_s = (double)n_sweeps * (clock_s(CLOCK_MONOTONIC) - started_s);
	if (defaults.n == 0) {
		puts("No default has acted.");
	} else {
		printf("%zu default%s acted, so up to %zu repetitions follow", defaults.n, defaults.n == 1 ? " has" : "s have",
			n_sweeps);
		char words[32];
		progress_format_time(words, needed_s);
		printf(needed_s < 10 ? ".\n" : ", which take about %s.\n", words);
	}
	fflush(stdout);
	const int status = summary_alarm(base, stderr) == SUMMARY_FAILED ? EXIT_NO : try_all(study, base, &defaults);
	summary_destroy(base);
	return status;
}

int effect_of_defaults(const struct defaults_request *request)
{
	struct study study = {request};
	run_schemas_init(&study.schemas, request->file);
	struct summary_request kpis = {.kpis = request->kpis->values, .n_kpis = request->kpis->n};
	int status = EXIT_USAGE;
	if (summary_columns_read(&study.columns, &study.schemas.kpis, &kpis)) {
		status = examine(&study);
	} else {
		complain("%s", kpis.error);
	}
	run_schemas_finish(&study.schemas);
	return status;
}
