/* Repeats a study with other values for each default that acted in it. Each point gets its own values, since `auto` differs
 * between points. After a crash, the new process continues behind the trial that crashed, and `carried` has the doubtful keys,
 * each after a blank. */
#include "effect_trials.h"

#include "run/progress.h"

#include "base/memory.h"
#include "base/text_wrap.h"
#include "scenarios/as_data.h"
#include "scenarios/default_keys.h"
#include "scenarios/study.h"
#include "summary/changed_conclusions.h"
#include "summary/summary_runs.h"

#include <stdlib.h>
#include <string.h>

#define LINE_BYTES 400

struct outcome {
	bool has_changed, has_printed;
	struct note_phrase untried; /* a list of keys */
	struct key_outcome {        /* of the present key, at either of its other values */
		bool is_tried, is_printed, is_doubtful;
	} key;
};

/* One default at one of its other values. */
struct trial {
	const char *key;
	enum default_side side;
	struct scenario_file **variants; /* by point; NULL: the point stays as it is */
	size_t n_changed, n_unfit;       /* points */
	struct default_key values;       /* of the first changed point */
	bool is_rule;                    /* the default is no number */
	bool varies;                     /* other points have other values */
};

static struct trial prepare(const struct scenario_file *file, const char *key, enum default_side side)
{
	struct trial trial = {key, side, memory_zeroed(scenario_n_points(file), sizeof(struct scenario_file *))};
	for (size_t point = 0; point < scenario_n_points(file); point++) {
		struct default_key values;
		const enum default_kind kind = scenario_default_key(file, point, key, &values);
		if (kind == DEFAULT_NONE) {
			continue;
		}
		trial.variants[point] = scenario_off_default(file, point, key, values.others[side]);
		if (trial.variants[point] == NULL) {
			trial.n_unfit++;
		} else if (trial.n_changed++ == 0) {
			trial.values = values;
			trial.is_rule = kind == DEFAULT_RULE;
		} else {
			trial.varies |= strcmp(values.others[side], trial.values.others[side]) != 0;
			if (strcmp(values.value, trial.values.value) != 0) {
				snprintf(trial.values.value, sizeof(trial.values.value), "its default");
			}
		}
	}
	return trial;
}

/* The key with "at 2 s instead of 500 ms", or with the rule if the points differ. */
static void describe(const struct trial *trial, char out[LINE_BYTES])
{
	static const char *const rules[][DEFAULT_SIDES] = {
		{"at a quarter of its default", "at up to four times its default"},
		{"one below its default", "one above its default"},
		{"set to one round-trip time", "set to four round-trip times"}};
	if (trial->varies && !trial->values.is_choice) {
		snprintf(
			out, LINE_BYTES, "`%s` %s", trial->key, rules[trial->is_rule ? 2 : trial->values.is_count][trial->side]);
	} else {
		snprintf(out, LINE_BYTES, "`%s` at %s instead of %s", trial->key, trial->values.others[trial->side],
			trial->values.value);
	}
	if (trial->n_unfit > 0) {
		text_append(out, LINE_BYTES, ", except at %zu of the points, which do not allow it", trial->n_unfit);
	}
}

static void add_key(struct note_phrase *keys, const char *key)
{
	if (!words_have(keys->text, key)) {
		text_append(keys->text, sizeof(keys->text), " %s", key);
	}
}

static void print_keys(const char *keys, FILE *out)
{
	while (*keys == ' ') {
		const int n = (int)strcspn(++keys, " ");
		fprintf(out, " `%.*s`%s", n, keys, keys[n] == '\0' ? "" : ",");
		keys += n;
	}
}

/* Prints the changes. False after an error. */
static bool try_one(struct study *study, const struct trial *trial, double risk, struct outcome *outcome)
{
	struct summary *summary = study_sweep(study, study->request->file, &study->schemas, trial->variants);
	if (summary == NULL) {
		return false;
	}
	char heading[LINE_BYTES];
	describe(trial, heading);
	struct text_wrapping wrapping;
	const struct changes changes = summary_print_changes(
		study->base, summary, risk, text_wrap_begin(&wrapping, stdout));
	if (changes.n_lines > 0) {
		printf("\n%s:\n", heading);
	}
	text_wrap_end(&wrapping, 0);
	fflush(stdout);
	outcome->has_printed |= changes.n_lines > 0;
	outcome->has_changed |= changes.n_conclusions > 0;
	outcome->key.is_printed |= changes.n_lines > 0;
	outcome->key.is_doubtful |= changes.n_doubtful > 0;
	summary_destroy(summary);
	return true;
}

static void tell_of_crash(struct outcome *outcome, const struct trial *trial, const struct restart *crash)
{
	char heading[LINE_BYTES];
	describe(trial, heading);
	printf("\n%s:\n  run %llu crashed: %s\n", heading, (unsigned long long)crash->run, crash->reason);
	fflush(stdout);
	outcome->has_printed = outcome->has_changed = outcome->key.is_printed = true;
}

/* The results in which summary_print_changes looks for changes. */
static struct note_phrase compared(const struct study *study)
{
	const char *kpis = study->request->kpis->n > 0 ? "the selected KPIs" : "the main KPIs";
	const bool has_claims = settings_get(study->base->settings, 0, "claims.0.that")[0] != '\0';
	if (study->base->is_sampled) {
		return note_phrase("the claims");
	}
	return note_phrase(
		"%s%s", has_claims ? "the claims or " : "", study->base->is_search ? "the limits that the search finds" : kpis);
}

static void conclude(const struct study *study, const struct outcome *outcome)
{
	const struct scenario_file *file = study->request->file;
	struct text_wrapping wrapping;
	FILE *out = text_wrap_begin(&wrapping, stdout);
	if (outcome->has_printed) {
		fputs(
			"\nOnly the main changes are listed for each value above, so other KPIs may change too. The other values that were tried have no clear effect",
			out);
	} else {
		fputs("\nNo value that was tried has a clear effect", out);
	}
	fprintf(out, " on %s.", compared(study).text);
	if (study->carried.text[0] != '\0') {
		fputs(" With more replications, these keys might show an effect:", out);
		print_keys(study->carried.text, out);
		fputc('.', out);
	}
	if (outcome->has_printed && scenario_point(file, 0)->replications == 1) {
		fputs(" With only one replication, the changes above may also be due to chance.", out);
	}
	fputs("\nNot varied:", out);
	print_keys(outcome->untried.text, out);
	fprintf(out,
		"%s on/off settings, most settings with named options, the load, the learning rate, and numbers whose default is 0.\n",
		outcome->untried.text[0] != '\0' ? "," : "");
	text_wrap_end(&wrapping, 0);
}

/* Enters the key in the conclusion after its last trial. An effect at one value leaves no doubt about the key. */
static void finish_key(struct study *study, const char *key, struct outcome *outcome)
{
	if (!outcome->key.is_tried) {
		add_key(&outcome->untried, key);
	} else if (outcome->key.is_doubtful && !outcome->key.is_printed) {
		add_key(&study->carried, key);
	}
	outcome->key = (struct key_outcome){};
}

static int try_all(struct study *study, const struct acted_defaults *defaults, struct outcome *outcome)
{
	const struct scenario_file *file = study->request->file;
	const size_t n_trials = DEFAULT_SIDES * defaults->n, n_earlier = study->n_earlier;
	bool good = true;
	for (size_t i = 0; i < n_trials && good; i++) {
		const struct trial trial = prepare(file, defaults->list[i / DEFAULT_SIDES].key, i % DEFAULT_SIDES);
		study->n_begun = i + 1;
		if (i + 1 == n_earlier) {
			tell_of_crash(outcome, &trial, &study->crash);
		} else if (i >= n_earlier && trial.n_changed > 0) {
			good = try_one(study, &trial, TRIALS_RISK / (double)n_trials, outcome);
		}
		outcome->key.is_tried |= trial.n_changed > 0;
		if (trial.side == DEFAULT_HIGHER) {
			finish_key(study, trial.key, outcome);
		}
		for (size_t point = 0; point < scenario_n_points(file); point++) {
			scenario_close(trial.variants[point]);
		}
		free((void *)trial.variants);
	}
	if (!good) {
		return EXIT_ENVIRONMENT;
	}
	conclude(study, outcome);
	return outcome->has_changed && study->request->strict ? EXIT_NO : EXIT_DONE;
}

/* Leaves out the defaults that are rules without other values. */
static void keep_numbers(const struct scenario_file *file, struct acted_defaults *defaults, struct outcome *outcome)
{
	size_t n = 0;
	for (size_t i = 0; i < defaults->n; i++) {
		bool has_other = false;
		for (size_t point = 0; point < scenario_n_points(file) && !has_other; point++) {
			struct default_key values;
			has_other = scenario_default_key(file, point, defaults->list[i].key, &values) != DEFAULT_NONE &&
				(values.others[DEFAULT_LOWER][0] != '\0' || values.others[DEFAULT_HIGHER][0] != '\0');
		}
		if (has_other) {
			defaults->list[n++] = defaults->list[i];
		} else {
			add_key(&outcome->untried, defaults->list[i].key);
		}
	}
	defaults->n = n;
}

static void announce(const struct acted_defaults *defaults, double sweep_s)
{
	struct text_wrapping wrapping;
	FILE *out = text_wrap_begin(&wrapping, stdout);
	fputs(defaults->n == 0 ? "No timer or limit with a numeric default came into play, so there is nothing to vary"
						   : "The study is repeated with up to two other values of",
		out);
	for (size_t i = 0; i < defaults->n; i++) {
		const char *joint = i + 1 == defaults->n ? " and" : ",";
		fprintf(out, "%s `%s`", i == 0 ? "" : joint, defaults->list[i].key);
	}
	const double needed_s = (double)(DEFAULT_SIDES * defaults->n) * sweep_s;
	char words[32];
	progress_format_time(words, needed_s);
	fprintf(out, needed_s < LONG_WAIT_S ? ".\n" : ", which takes about %s.\n", words);
	text_wrap_end(&wrapping, 0);
	fflush(stdout);
}

int try_defaults(struct study *study)
{
	struct acted_defaults defaults;
	struct outcome outcome = {0};
	summary_acted_defaults(study->base, &defaults);
	keep_numbers(study->request->file, &defaults, &outcome);
	if (study->n_earlier == 0) {
		announce(&defaults, study->base_s);
	}
	return study_has_failed(study) ? EXIT_NO : try_all(study, &defaults, &outcome);
}
