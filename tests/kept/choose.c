/* Prints further scenarios for scenarios.txt.
 *
 *     choose CANDIDATES CHOSEN
 *
 * A candidate is a line of starts.txt or an earlier candidate, with random changes. Its marks are the branches that it
 * reaches, and the comparisons in which it has equal numbers, since only these tell `<` from `<=`. The choice is greedy:
 * a mark is worth less with each stored or chosen scenario that has it, and quick runs are preferred. The marks come
 * from clang's -fsanitize-coverage, with which `./dev kept choose` builds the sources in counted.txt. */
#include "folder.h"
#include "isolated.h"
#include "variation.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#define BUILD_SECONDS 2
#define RUN_SECONDS 0.06
#define CHANGES_OF_START 16
#define COMPARISONS (1 << 16)
#define MARKS_MAX (1 << 17)
#define POOL_MAX 8000
#define RARE 4 /* a candidate is kept if at most so many others have one of its marks */

struct candidate {
	bool is_refused, is_chosen;
	double ms, worth; /* `worth` is an upper bound */
	struct draft draft;
	uint64_t marks[MARKS_MAX / 64];
};

/* The children that run the scenarios share this with their parent. */
struct search {
	size_t n_stored, n_pool;
	char names[CASES_MAX][NAME_BYTES];
	unsigned n_seen[MARKS_MAX], n_chosen[MARKS_MAX]; /* scenarios that have the mark */
	struct candidate pool[POOL_MAX];
};

/* --- Marks --- */

static char *counters;
static size_t n_counters;
static bool was_equal[COMPARISONS]; /* by a hash of the comparison's address */

/* NOLINTBEGIN(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp,readability-identifier-naming): clang's names */
void __sanitizer_cov_8bit_counters_init(char *first, char *end);
void __sanitizer_cov_8bit_counters_init(char *first, char *end)
{
	counters = first;
	n_counters = (size_t)(end - first);
}

#define ON_COMPARISON(name, type) \
	void name(type a, type b); \
	void name(type a, type b) \
	{ \
		if (a == b) { \
			was_equal[(uintptr_t)__builtin_return_address(0) * 0x9E3779B97F4A7C15 >> 32 & (COMPARISONS - 1)] = true; \
		} \
	}
ON_COMPARISON(__sanitizer_cov_trace_cmp1, uint8_t)
ON_COMPARISON(__sanitizer_cov_trace_cmp2, uint16_t)
ON_COMPARISON(__sanitizer_cov_trace_cmp4, uint32_t)
ON_COMPARISON(__sanitizer_cov_trace_cmp8, uint64_t)
ON_COMPARISON(__sanitizer_cov_trace_const_cmp1, uint8_t)
ON_COMPARISON(__sanitizer_cov_trace_const_cmp2, uint16_t)
ON_COMPARISON(__sanitizer_cov_trace_const_cmp4, uint32_t)
ON_COMPARISON(__sanitizer_cov_trace_const_cmp8, uint64_t)

void __sanitizer_cov_trace_switch(uint64_t value, const uint64_t *cases);
void __sanitizer_cov_trace_switch(uint64_t value, const uint64_t *cases)
{
}
/* NOLINTEND(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp,readability-identifier-naming) */

static bool has_mark(size_t k)
{
	return k < COMPARISONS ? was_equal[k] : counters[k - COMPARISONS] != 0;
}

/* Checks and runs the trial's text, and leaves its marks. False: it is accepted, but has no result. */
static bool run_for_marks(struct trial *trial, bool *is_refused)
{
	memset(counters, 0, n_counters);
	memset(was_equal, 0, sizeof(was_equal));
	*is_refused = !trial_check(trial, NULL);
	const bool has_result = *is_refused || outcome_run(&trial->outcome);
	outcome_close(&trial->outcome);
	return has_result;
}

/* --- Candidates --- */

static char *last_text; /* shared with the parent, which prints it after a crash */

static void remove_all(char *text, const char *piece)
{
	for (char *at = strstr(text, piece); at != NULL; at = strstr(at, piece)) {
		memmove(at, at + strlen(piece), strlen(at + strlen(piece)) + 1);
	}
}

/* Writes relative paths. False: the draft has trees, whose digits depend on XGBoost's version. */
static bool write_text(const struct draft *draft, char text[DRAFT_TEXT])
{
	draft_text(draft, text);
	remove_all(text, SOURCE_FOLDER "/tests/pairs/data/../../../scenarios/");
	remove_all(text, SOURCE_FOLDER "/tests/pairs/data/");
	memcpy(last_text, text, strlen(text) + 1);
	return strstr(text, "kind: trees") == NULL && strstr(text, "kind: forest") == NULL;
}

/* Keeps the changes that `check` accepts. The last one is not checked, so that some candidates are refused. */
static bool change(struct draft *draft, struct dice *dice, size_t n_changes)
{
	static struct trial trials[2];
	static struct draft changed;
	struct trial *now = &trials[0], *next = &trials[1];
	if (!write_text(draft, now->side.text) || !trial_check(now, NULL)) {
		return false;
	}
	for (size_t i = 1; i <= n_changes && draft->n < DRAFT_ENTRIES - 16; i++) {
		changed = *draft;
		variation_change(&changed, dice, now->outcome.scenario);
		if (!write_text(&changed, next->side.text)) {
			continue;
		}
		if ((i == n_changes && dice_chance(dice, 0.3)) || trial_check(next, NULL)) {
			struct trial *const last = now;
			*draft = changed;
			outcome_close(&last->outcome);
			now = next;
			next = last;
		}
	}
	outcome_close(&now->outcome);
	return true;
}

static bool draw(struct draft *draft, const struct search *search, struct dice *dice)
{
	const struct candidate *parent = &search->pool[dice_below(dice, search->n_pool + 1)];
	if (parent->ms > 0 && !parent->is_refused && search->n_pool > 500 && dice_chance(dice, 0.6)) {
		*draft = parent->draft;
		draft_remove(draft, "record"); /* which is slow to check */
		return change(draft, dice, 2 + dice_below(dice, 5));
	}
	variation_start(draft, dice);
	return change(draft, dice, 3 + dice_below(dice, CHANGES_OF_START));
}

static void try_candidate(struct search *search, struct dice *dice)
{
	static struct trial trial;
	struct candidate *candidate = &search->pool[search->n_pool];
	isolated_allow(BUILD_SECONDS);
	if (search->n_pool == POOL_MAX - 1 || !draw(&candidate->draft, search, dice)) {
		return;
	}
	if (dice_chance(dice, 0.85)) {
		draft_record_all(&candidate->draft);
	}
	write_text(&candidate->draft, trial.side.text);
	isolated_allow(RUN_SECONDS);
	struct timespec begin, end;
	clock_gettime(CLOCK_THREAD_CPUTIME_ID, &begin);
	if (!run_for_marks(&trial, &candidate->is_refused)) {
		return;
	}
	clock_gettime(CLOCK_THREAD_CPUTIME_ID, &end);
	isolated_allow(BUILD_SECONDS);
	bool is_rare = false;
	memset(candidate->marks, 0, sizeof(candidate->marks));
	for (size_t k = 0; k < COMPARISONS + n_counters; k++) {
		if (has_mark(k)) {
			candidate->marks[k / 64] |= 1ULL << k % 64;
			is_rare |= search->n_seen[k]++ <= (candidate->is_refused ? 0 : RARE);
		}
	}
	if (is_rare) {
		candidate->ms = 1e3 * (double)(end.tv_sec - begin.tv_sec) + 1e-6 * (double)(end.tv_nsec - begin.tv_nsec);
		candidate->worth = MARKS_MAX;
		search->n_pool++;
	}
}

/* A stored scenario counts at most twice, since others with the same marks have other numbers. */
static void try_stored(struct search *search, size_t i)
{
	static struct trial trial;
	bool is_refused = false;
	trial_read(&trial, search->names[i]);
	run_for_marks(&trial, &is_refused);
	for (size_t k = 0; k < COMPARISONS + n_counters; k++) {
		search->n_chosen[k] += has_mark(k) && search->n_chosen[k] < 2;
		search->n_seen[k] = search->n_chosen[k];
	}
}

static void try_case(void *context, size_t i)
{
	struct search *search = context;
	if (i < search->n_stored) {
		try_stored(search, i);
	} else {
		try_candidate(search, &(struct dice){.seed = search->n_stored << 32 | i});
	}
}

static void died(void *context, size_t i, const char *how, bool at_limit)
{
	if (!at_limit) {
		fprintf(stderr, "candidate %zu: %s\n%s", i, how, last_text);
	}
}

/* --- The choice --- */

static double worth_of(const struct candidate *candidate, const unsigned *n_chosen)
{
	static const double worths[] = {1, 0.4, 0.2, 0.1, 0.05, 0.025};
	double sum = 0;
	for (size_t word = 0; word < MARKS_MAX / 64; word++) {
		for (uint64_t rest = candidate->marks[word]; rest != 0; rest &= rest - 1) {
			const size_t k = 64 * word + (size_t)__builtin_ctzll(rest);
			if (n_chosen[k] < (candidate->is_refused ? 1 : sizeof(worths) / sizeof(worths[0]))) {
				sum += worths[n_chosen[k]] * (k < COMPARISONS ? 0.5 : 1);
			}
		}
	}
	return sum / (candidate->ms + 15);
}

/* Worths only fall, so a candidate is counted again only if its last worth exceeds the best one. NULL: none is left. */
static struct candidate *best_candidate(struct search *search)
{
	struct candidate *best = NULL;
	double best_worth = 0;
	for (struct candidate *candidate = search->pool; candidate < search->pool + search->n_pool; candidate++) {
		if (!candidate->is_chosen && candidate->worth > best_worth) {
			candidate->worth = worth_of(candidate, search->n_chosen);
			if (candidate->worth > best_worth) {
				best = candidate;
				best_worth = candidate->worth;
			}
		}
	}
	return best;
}

static void choose(struct search *search, struct candidate *candidate, size_t number)
{
	char text[DRAFT_TEXT];
	if (draft_find(&candidate->draft, "", "record") != NULL) {
		draft_put(&candidate->draft, "record", "all");
	}
	write_text(&candidate->draft, text);
	printf("=== s%zu.yaml\n%s", number, text);
	for (size_t k = 0; k < MARKS_MAX; k++) {
		search->n_chosen[k] += candidate->marks[k / 64] >> k % 64 & 1;
	}
	candidate->is_chosen = true;
}

static size_t n_branches_reached(const struct search *search)
{
	size_t n = 0;
	for (size_t k = 0; k < n_counters; k++) {
		n += search->n_chosen[COMPARISONS + k] > 0;
	}
	return n;
}

int main(int argc, char **argv)
{
	if (argc != 3 || n_counters == 0) {
		fprintf(stderr, "this program needs counters of branches; run it with `./dev kept choose`\n");
		return 2;
	}
	assert(COMPARISONS + n_counters <= MARKS_MAX);
	struct search *search = isolated_share(sizeof(*search));
	const size_t n_candidates = strtoul(argv[1], NULL, 10), n_wanted = strtoul(argv[2], NULL, 10);
	size_t n_parts = 0;
	parts_all(&n_parts); /* once for all children */
	variation_init();
	last_text = isolated_share(DRAFT_TEXT);
	search->n_stored = folder_enter(WORK_FOLDER, search->names);
	isolated_run(&(struct isolated){search->n_stored + n_candidates, try_case, died, search});
	const size_t n_before = n_branches_reached(search);
	struct candidate *best = NULL;
	for (size_t i = 0; i < n_wanted && (best = best_candidate(search)) != NULL; i++) {
		choose(search, best, search->n_stored + i);
	}
	fprintf(stderr, "Of %zu branches, the stored scenarios reach %zu, and with the new ones %zu.\n", n_counters,
		n_before, n_branches_reached(search));
	return 0;
}
