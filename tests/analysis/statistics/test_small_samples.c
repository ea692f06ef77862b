/* Draws tables with three to five measurements per group, and counts how often `stats --words` calls groups different. */
#include "prose.h"
#include "sweep_file.h"

#include <gsl/gsl_randist.h>
#include <gsl/gsl_statistics_double.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#define GROUPS_MAX 4
#define VALUES_MAX 5
#define ROWS_MAX (GROUPS_MAX * VALUES_MAX)
#define EQUAL_TABLES 2000
#define FALSE_FINDINGS_MAX 120 /* 6 % */
#define APART_TABLES 300
#define APART_SDS 10

enum feature { PAIRED = 1, ROUNDED = 2, MANY_GROUPS = 4, UNEQUAL_SPREADS = 8 };
static const unsigned designs[] = {0, ROUNDED, MANY_GROUPS, UNEQUAL_SPREADS, ROUNDED | MANY_GROUPS | UNEQUAL_SPREADS};
#define N_DESIGNS (sizeof(designs) / sizeof(*designs))

struct drawn {
	size_t n_groups, n[GROUPS_MAX];
	double values[GROUPS_MAX][VALUES_MAX];
	bool is_paired;
};

/* All groups have the same mean. Rounding has steps of up to the smallest standard deviation, so values are often tied. */
static struct drawn draw_table(gsl_rng *random, unsigned features)
{
	struct drawn table = {.n_groups = 2, .is_paired = (features & PAIRED) != 0};
	if ((features & MANY_GROUPS) != 0) {
		table.n_groups = 3 + gsl_rng_uniform_int(random, 2);
	}
	const double mean = gsl_ran_flat(random, 100, 200), sd = gsl_ran_flat(random, 1, 3);
	const double shared_sd = table.is_paired ? gsl_ran_flat(random, 0, 3 * sd) : 0;
	double shared[VALUES_MAX];
	for (size_t i = 0; i < VALUES_MAX; i++) {
		shared[i] = gsl_ran_gaussian(random, shared_sd);
	}
	for (size_t g = 0; g < table.n_groups; g++) {
		const double own_sd = (features & UNEQUAL_SPREADS) != 0 ? sd * pow(10, gsl_rng_uniform(random)) : sd;
		table.n[g] = g > 0 && table.is_paired ? table.n[0] : 3 + gsl_rng_uniform_int(random, 3);
		for (size_t i = 0; i < table.n[g]; i++) {
			const double value = mean + shared[i] + gsl_ran_gaussian(random, own_sd);
			table.values[g][i] = (features & ROUNDED) != 0 ? round(value) : value;
		}
	}
	return table;
}

/* Puts each mean ten of the table's largest standard deviations above the one before. Whole numbers stay whole. */
static void move_apart(struct drawn *table)
{
	double sd = 0;
	for (size_t g = 0; g < table->n_groups; g++) {
		sd = fmax(sd, gsl_stats_sd(table->values[g], 1, table->n[g]));
	}
	for (size_t g = 1; g < table->n_groups; g++) {
		const double gap = gsl_stats_mean(table->values[g], 1, table->n[g]) -
			gsl_stats_mean(table->values[g - 1], 1, table->n[g - 1]);
		const double shift = floor(APART_SDS * sd - gap) + 1;
		for (size_t i = 0; i < table->n[g]; i++) {
			table->values[g][i] += shift;
		}
	}
}

static size_t count_text(const char *text, const char *words)
{
	size_t n = 0;
	for (const char *at = strstr(text, words); at != NULL; at = strstr(at + 1, words)) {
		n++;
	}
	return n;
}

/* The number of sentences that assert a difference. */
static size_t count_findings(const struct drawn *table)
{
	static const char *const columns[] = {"system", "day", "time"}, *const names[] = {"a", "b", "c", "d", "e"};
	const char *cells[3 * ROWS_MAX];
	double values[ROWS_MAX];
	struct sheet sheet = {0, 3, columns, cells, values};
	for (size_t g = 0; g < table->n_groups; g++) {
		for (size_t i = 0; i < table->n[g]; i++) {
			memcpy(cells + 3 * sheet.n_rows, (const char *[]){names[g], names[i], ""}, 3 * sizeof(*cells));
			values[sheet.n_rows++] = table->values[g][i];
		}
	}
	const struct compare_request request = {.sheet = &sheet,
		.pair = table->is_paired ? "day" : NULL,
		.kpi = "time",
		.by = {"system"},
		.n_by = 1,
		.format = COMPARE_WORDS};
	char *text = NULL;
	size_t n_bytes = 0;
	struct results_error error;
	FILE *out = open_memstream(&text, &n_bytes);
	assert_int_equal(compare_print(&request, out, &error), 0);
	fclose(out);
	const size_t n = count_text(text, " was higher with ") + count_text(text, " was lower with ");
	free(text);
	return n;
}

static unsigned features_of(size_t i)
{
	return designs[i % N_DESIGNS] | (i < N_DESIGNS ? 0 : PAIRED);
}

TEST(groups_ten_standard_deviations_apart_are_always_different)
{
	gsl_rng *random = gsl_rng_alloc(gsl_rng_mt19937);
	size_t n_all_missed = 0;
	for (size_t i = 0; i < 2 * N_DESIGNS; i++) {
		size_t n_missed = 0;
		for (size_t k = 0; k < APART_TABLES; k++) {
			struct drawn table = draw_table(random, features_of(i));
			move_apart(&table);
			n_missed += count_findings(&table) < table.n_groups * (table.n_groups - 1) / 2;
		}
		printf("features %2u: a difference is missed in %zu of %d tables\n", features_of(i), n_missed, APART_TABLES);
		n_all_missed += n_missed;
	}
	gsl_rng_free(random);
	assert_int_equal(n_all_missed, 0);
}

TEST(equal_groups_are_rarely_different)
{
	gsl_rng *random = gsl_rng_alloc(gsl_rng_mt19937);
	size_t n_most = 0;
	for (size_t i = 0; i < 2 * N_DESIGNS; i++) {
		size_t n_false = 0;
		for (size_t k = 0; k < EQUAL_TABLES; k++) {
			const struct drawn table = draw_table(random, features_of(i));
			n_false += count_findings(&table) > 0;
		}
		printf("features %2u: %zu of %d tables have a false finding\n", features_of(i), n_false, EQUAL_TABLES);
		n_most = n_false > n_most ? n_false : n_most;
	}
	gsl_rng_free(random);
	assert_true(n_most <= FALSE_FINDINGS_MAX);
}

static char *text_of(const char *const *cells, size_t n_rows, enum compare_format format)
{
	static const char *const columns[] = {"system", "x"};
	const struct sheet sheet = {n_rows, 2, columns, cells};
	const struct compare_request request = {.sheet = &sheet, .kpi = "x", .by = {"system"}, .n_by = 1, .format = format};
	return compared(NULL, request, 0);
}

/* Three values against three have 20 orders, so neither a rank test nor Fisher's test can go below p = 0.1. */
TEST(no_test_is_chosen_or_recommended_that_cannot_become_significant)
{
	static const char *const tied[] = {"a", "7", "a", "7", "a", "8", "b", "31", "b", "33", "b", "36"};
	expect_text(text_of(tied, 6, COMPARE_WORDS), "x was higher with b than with a, by 26", NOT "Mann");
	assert_prose(text_of(tied, 6, COMPARE_TABLES),
		"x by system; rows are independent of each other Confidence intervals: Student's t. Welch: p-value of "
		"Welch's t-test; Holm: the same, adjusted for # comparison. rank p: p-value of the Mann-Whitney test; "
		"rank Holm: the same, adjusted. g: Hedges' g, difference / standard deviation. --full prints more.");
	static const char *const events[] = {"a", "0", "a", "0", "a", "0", "b", "1", "b", "1", "b", "1"};
	assert_prose(text_of(events, 6, COMPARE_WORDS),
		"x with a and b: # values are too few for a test (second minus first: mean difference #, # % CI # to #).");
	static const char *const more[] = {"a", "1", "a", "2", "a", "3", "a", "4", "a", "5", "a", "90", "b", "2", "b", "3",
		"b", "4", "b", "5", "b", "6", "b", "99"};
	expect_text(text_of(more, 12, COMPARE_WORDS), "Mann", "not significantly");
	expect_text(text_of(more, 12, COMPARE_TABLES), "Welch", "Use the rank test");
}

/* The differences have no spread, and Welch's test cannot tell such widely spread groups apart. */
TEST(equal_differences_are_named_as_the_obstacle_to_a_test)
{
	static const char *const columns[] = {"system", "run", "x"};
	static const char *const cells[] = {"a", "1", "20", "a", "2", "50", "a", "3", "30", "a", "4", "70", "b", "1", "22",
		"b", "2", "52", "b", "3", "32", "b", "4", "72"};
	const struct sheet sheet = {8, 3, columns, cells};
	const struct compare_request request = {
		.sheet = &sheet, .kpi = "x", .by = {"system"}, .n_by = 1, .pair = "run", .format = COMPARE_WORDS};
	expect_text(compared(NULL, request, 0), "all 4 pairs have the same difference");
	assert_prose(compared(NULL, request, 0),
		"x with a and b: all # pairs have the same difference, so the t-test does not apply. They are too few for "
		"a rank test, which needs at least # (second minus first: mean difference #).");
}
