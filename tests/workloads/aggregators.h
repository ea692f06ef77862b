/* Rules with settings that tests of all of them can use, and applied. */
#ifndef TESTS_AGGREGATORS_H
#define TESTS_AGGREGATORS_H

#include "settings.h"

#include "base/param_kind.h"

#define DIMS_MAX 4
#define N_MAX 16

/* The r-th of all rules that are no scripts, need no context or trusted row, and contain no others, or NULL. */
static inline const char *rule_name(size_t r)
{
	const struct plugin *const *rule = aggregator_registry.plugins;
	for (; *rule != NULL; rule++) {
		const bool uses_context = ((const struct aggregator *)(const void *)*rule)->uses_context;
		if ((*rule)->self == 0 && !uses_context && param_find((*rule)->params, "trusted") == NULL &&
			param_find((*rule)->params, "within") == NULL && r-- == 0) {
			return (*rule)->name;
		}
	}
	return NULL;
}

static struct arena arena; /* of all tests */

static inline int free_arena(void **state)
{
	arena_finish(&arena);
	return 0;
}

ALL_TESTS_WITH(NULL, free_arena);

static inline struct plugin_value rule_make(const char *name)
{
	return plugin_make(&arena, &aggregator_registry, "%s", name);
}

static inline struct plugin_value mixed_make(const char *name, enum mixing before)
{
	struct plugin_value rule = rule_make(name);
	set_choice(rule, "before", before);
	return rule;
}

static inline void apply(
	struct plugin_value rule, const double *values, uint32_t n, uint32_t dims, uint32_t n_faulty, double *out)
{
	char error[256] = "";
	const struct rows rows = {.n = n, .dims = dims, .values = values};
	if (!aggregator_check(&rule, &rows, n_faulty, error)) {
		fail_msg("%s: %s", rule.plugin->name, error);
	}
	aggregator_apply(&rule, &rows, n_faulty, out, &arena);
}

/* What a rule makes of single numbers. */
static inline double apply_one(struct plugin_value rule, const double *values, uint32_t n, uint32_t n_faulty)
{
	double out;
	apply(rule, values, n, 1, n_faulty, &out);
	return out;
}

static inline double number(const char *name, const double *values, uint32_t n, uint32_t n_faulty)
{
	return apply_one(rule_make(name), values, n, n_faulty);
}

static inline void expect_row(const double *row, double a, double b, double c, double tolerance)
{
	assert_near(row[0], a, tolerance);
	assert_near(row[1], b, tolerance);
	assert_near(row[2], c, tolerance);
}

/* Applies a rule to rows of three and compares. */
static inline void expect_applied(struct plugin_value rule, const double *values, uint32_t n, uint32_t n_faulty,
	double tolerance, double a, double b, double c)
{
	double out[3];
	apply(rule, values, n, 3, n_faulty, out);
	expect_row(out, a, b, c, tolerance);
}

static inline void fill_normal(struct random_stream *stream, double *values, size_t n)
{
	for (size_t i = 0; i < n; i++) {
		values[i] = random_normal(stream);
	}
}

/* Whole numbers, in rows of which about a third repeat an earlier one. */
static inline void fill_rounded(struct random_stream *stream, double *values, size_t n, size_t dims)
{
	for (size_t i = 0; i < n; i++) {
		const size_t from = random_below(stream, 3 * i + 1);
		for (size_t k = 0; k < dims; k++) {
			values[i * dims + k] = from < i ? values[from * dims + k] : floor(1.5 * random_normal(stream) + .5);
		}
	}
}

#endif
