/* Tries each plugin in each slot, each key with its extreme values, and each pair of plugins of different kinds.
 *
 * A case must either be refused with a sentence, or run without a signal, a hang or a lost point. A pair has
 * acted only if both parts took effect in one run. The other accepted pairs are listed.
 *
 *     test_pairs                  a sample, as a test
 *     test_pairs SEED [TEXT...]   all cases, or those whose names contain a text; the seed chooses among frames */
#include "extremes.h"
#include "frames.h"
#include "isolated.h"
#include "test.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <xxhash.h>

#define SAMPLE_ONE_IN 700
#define LARGE_COUNT_SECONDS 0.5
#define NAME_BYTES 600

enum group { SLOTS, KEYS, PAIRS, GROUPS };

enum result {
	ACTED,
	DORMANT, /* in all runs, a subject took no effect */
	IDLE,    /* `check` says that a subject cannot act */
	REFUSED,
	APART,
	CHECKED, /* but not run, since it needs a user's program */
	STOPPED, /* a largest count has used up the time or the memory of a case */
	FAULTY,
	RESULTS
};

struct trial {
	enum group group;
	struct subjects subjects;
	bool is_large_count;
	const char *name;
};

/* What the child tells the parent. */
struct progress {
	char text[DRAFT_TEXT]; /* the current scenario */
	size_t counts[GROUPS][RESULTS];
};

/* Which cases are tried. */
struct choice {
	uint64_t seed, one_in;
	const char *const *words; /* a case's name must contain one of them, if there are any */
	size_t n_words;
};

struct trials {
	struct choice choice;
	struct arena arena;
	size_t n, capacity;
	struct trial *all;
	struct progress *progress;
};

/* --- The cases --- */

/* A hash of the name decides whether a case is in the sample, so that a new plugin replaces no other case. */
static void add(struct trials *trials, struct trial trial, const char *name)
{
	const struct choice *choice = &trials->choice;
	const uint64_t hash = XXH3_64bits_withSeed(name, strlen(name), choice->seed);
	bool is_named = choice->n_words == 0;
	for (size_t i = 0; i < choice->n_words; i++) {
		is_named |= strstr(name, choice->words[i]) != NULL;
	}
	if (hash % choice->one_in != 0 || !is_named || (choice->one_in > 1 && trial.is_large_count)) {
		return;
	}
	if (trials->n == trials->capacity) {
		trials->capacity = 2 * trials->capacity + 64;
		trials->all = realloc(trials->all, trials->capacity * sizeof(trial));
		assert(trials->all != NULL);
	}
	trial.name = arena_strdup(&trials->arena, name);
	trial.subjects.variety = hash >> 32;
	trial.subjects.seconds = trial.is_large_count ? LARGE_COUNT_SECONDS : 0;
	if (trial.subjects.value != NULL) {
		trial.subjects.value = arena_strdup(&trials->arena, trial.subjects.value);
	}
	trials->all[trials->n++] = trial;
}

/* Each application submits the versions of a lie with code of its own, and they travel in one way with an order and in
 * another without. */
static void add_audiences(struct trials *trials, const struct part *part, const struct param *param)
{
	static const char *const protocols[] = {"none", "pbft"};
	for (size_t i = 0; i < 2 * frames_n_applications(); i++) {
		char name[NAME_BYTES];
		snprintf(name, sizeof(name), "%s with %s: half in application %zu under %s", part->name, param->name, i / 2,
			protocols[i % 2]);
		const struct subjects subjects = {
			{part}, ANY_SLOT, param, "half", .application = 1 + i / 2, .protocol = protocols[i % 2]};
		add(trials, (struct trial){KEYS, subjects}, name);
	}
}

/* `part` is NULL for the keys of the scenario. */
static void add_keys(struct trials *trials, const struct part *part, const struct param *table)
{
	for (const struct param *param = table; param != NULL && param->name != NULL; param++) {
		struct extremes extremes;
		extremes_of(param, &extremes);
		for (const struct extreme *value = extremes.values; value < extremes.values + extremes.n; value++) {
			char name[NAME_BYTES];
			snprintf(name, sizeof(name), "%s with %s: %.400s", part != NULL ? part->name : "scenario", param->name,
				value->text);
			add(trials, (struct trial){KEYS, {{part}, ANY_SLOT, param, value->text}, value->is_large_count}, name);
		}
		if (part != NULL && (param->flags & PARAM_HALVES) != 0) {
			add_audiences(trials, part, param);
		}
	}
}

static void add_all(struct trials *trials)
{
	size_t n = 0;
	const struct part *parts = parts_all(&n);
	char name[NAME_BYTES];
	add_keys(trials, NULL, scenario_params);
	for (const struct part *part = parts; part < parts + n; part++) {
		for (size_t i = 0; i < part->n_slots; i++) {
			const struct slot *slot = &part->slots[i];
			snprintf(name, sizeof(name), "%s as %s of %s", part->name, slot->param->name,
				slot->owner != NULL ? slot->owner->name : "the scenario");
			add(trials, (struct trial){SLOTS, {{part}, i}}, name);
		}
		add_keys(trials, part, part->plugin->params);
	}
	for (const struct part *a = parts; a < parts + n; a++) {
		for (const struct part *b = a + 1; b < parts + n; b++) {
			if (strcmp(a->kind, b->kind) != 0) {
				snprintf(name, sizeof(name), "%s and %s", a->name, b->name);
				add(trials, (struct trial){PAIRS, {{a, b}, ANY_SLOT}}, name);
			}
		}
	}
}

/* --- One case --- */

static enum result report(const struct trials *trials, const struct trial *trial, const char *what, const char *details)
{
	printf("FAULT: %s: %s%s\n%s\n", trial->name, what, details, trials->progress->text);
	return FAULTY;
}

static enum result judge_refusal(const struct trials *trials, const struct trial *trial, const char *said)
{
	const struct subjects *subjects = &trial->subjects;
	if (strstr(said, "error: ") == NULL) {
		return report(trials, trial, "refused without a sentence", "");
	}
	/* A part that no frame accepts would pass all other cases. It needs an example in parts.c, or a frame. */
	if (trial->group == SLOTS && subjects->slot_i == 0) {
		return report(trials, trial, "refused in all frames: ", said);
	}
	return REFUSED;
}

/* Does a sweep over the key's value and its default have both points, or else an error? */
static bool keeps_points(const struct trial *trial, const struct framed *framed, char text[DRAFT_TEXT])
{
	const struct param *param = trial->subjects.param;
	if (param == NULL || param->fallback == NULL || *param->fallback == '\0') {
		return true;
	}
	struct draft swept = framed->draft;
	draft_put(&swept, "sweep", "{%s: [%s, %s]}", framed->key, trial->subjects.value, param->fallback);
	draft_text(&swept, text);
	char *said = NULL;
	struct scenario_file *file = check_text(text, &said);
	const bool keeps = file != NULL ? scenario_n_points(file) == 2 : strstr(said, "error: ") != NULL;
	scenario_close(file);
	free(said);
	return keeps;
}

static enum result judge(const struct trials *trials, const struct trial *trial)
{
	static struct framed framed;
	char *text = trials->progress->text, *said = NULL;
	frames_search(&trial->subjects, &framed, text);
	if (framed.fit == FIT_APART) {
		return APART;
	}
	if (!keeps_points(trial, &framed, text)) {
		return report(trials, trial, "a sweep loses a point", "");
	}
	draft_text(&framed.draft, text);
	if (framed.fit == FIT_REFUSED) {
		scenario_close(check_text(text, &said));
		const enum result result = judge_refusal(trials, trial, said);
		free(said);
		return result;
	}
	if (framed.fit == FIT_FAILS) {
		return report(trials, trial, "accepted, but the run has no result: ", framed.why);
	}
	if (!framed.was_run) {
		return CHECKED;
	}
	if (framed.fit == FIT_DORMANT && trial->group == SLOTS && trial->subjects.slot_i == 0) {
		return report(trials, trial, "in all frames, ", framed.why); /* and so in all its pairs */
	}
	if (framed.fit != FIT_ACTS && trial->group == PAIRS) {
		printf("never acted together: %s: %s\n", trial->name, framed.why);
	}
	return framed.fit == FIT_ACTS ? ACTED : framed.fit == FIT_IDLE ? IDLE : DORMANT;
}

static void run_trial(void *context, size_t i)
{
	const struct trials *trials = context;
	const struct trial *trial = &trials->all[i];
	if (trial->is_large_count) {
		isolated_allow(LARGE_COUNT_SECONDS);
	}
	const enum result result = judge(trials, trial);
	trials->progress->counts[trial->group][result]++;
}

static void died(void *context, size_t i, const char *how, bool at_limit)
{
	const struct trials *trials = context;
	const struct trial *trial = i < trials->n ? &trials->all[i] : &(const struct trial){.name = "after all cases"};
	enum result result = STOPPED;
	if (at_limit && trial->is_large_count) {
		printf("stopped: %s: %s\n", trial->name, how);
	} else {
		result = report(trials, trial, how, "");
	}
	trials->progress->counts[trial->group][result]++;
}

/* --- All cases --- */

/* Prints a table of the results, and writes their totals. */
static void try_all(const struct choice *choice, size_t totals[RESULTS])
{
	static const char *const groups[] = {"slots", "keys", "pairs"};
	static const char *const results[] = {
		"acted", "never acted", "cannot act", "refused", "never meet", "only checked", "stopped", "faults"};
	static struct trials trials;
	trials = (struct trials){*choice, .progress = isolated_share(sizeof(struct progress))};
	add_all(&trials);
	frames_init();
	isolated_run(&(struct isolated){trials.n, run_trial, died, &trials});
	printf("%zu cases\n%5s", trials.n, "");
	for (size_t r = 0; r < RESULTS; r++) {
		printf(" %12s", results[r]);
	}
	for (size_t g = 0; g < GROUPS; g++) {
		printf("\n%-5s", groups[g]);
		for (size_t r = 0; r < RESULTS; r++) {
			printf(" %12zu", trials.progress->counts[g][r]);
			totals[r] += trials.progress->counts[g][r];
		}
	}
	printf("\n");
	free(trials.all);
	arena_finish(&trials.arena);
}

TEST(a_sample_of_cases_is_refused_or_runs)
{
	size_t totals[RESULTS] = {0};
	try_all(&(struct choice){1, SAMPLE_ONE_IN}, totals);
	assert_int_equal(totals[FAULTY], 0);
	assert_true(
		totals[ACTED] > 2 * (totals[REFUSED] + totals[IDLE] + totals[DORMANT])); /* the frames let most parts act */
}

TEST(cases_that_once_failed_run_or_are_refused)
{
	static const char *const found[] = {"scenario with node.execute: 9", "scenario with network.bandwidth: 2",
		"machine server with send: 9", "protocol streamlet with delta: 11", "protocol sampled with throughput: 2",
		"protocol votor with leader_slots: 1000", "protocol quorum.lua with timeout: 9", "workload jobs with epoch: 4",
		"drift jump with feature: \"", "attack censor with count: 0", "protocol kudzu with p: 1000"};
	size_t totals[RESULTS] = {0};
	try_all(&(struct choice){1, 1, found, sizeof(found) / sizeof(found[0])}, totals);
	assert_int_equal(totals[FAULTY], 0);
	assert_int_equal(totals[ACTED] + totals[IDLE] + totals[REFUSED], sizeof(found) / sizeof(found[0]));
}

/* Churn needs a sparse graph and enough changes, and a crashed validator's peers need a deadline. */
TEST(parts_get_what_they_need_to_act)
{
	static const char *const pairs[] = {"protocol exchange and fault churn", "protocol exchange and fault crash"};
	size_t totals[RESULTS] = {0};
	try_all(&(struct choice){1, 1, pairs, 2}, totals);
	assert_int_equal(totals[ACTED], 2);
}

int main(int argc, char **argv)
{
	if (argc == 1) {
		return tests_run();
	}
	size_t totals[RESULTS] = {0};
	const char *const *words = (const char *const *)argv + 2;
	try_all(&(struct choice){strtoull(argv[1], NULL, 10), 1, words, (size_t)argc - 2}, totals);
	return totals[FAULTY] != 0;
}
