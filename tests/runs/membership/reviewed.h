/* Reads the table `membership` of a run, for the tests of this folder. */
#ifndef TESTS_RUNS_MEMBERSHIP_REVIEWED_H
#define TESTS_RUNS_MEMBERSHIP_REVIEWED_H

#include "study.h"

#include <math.h>

#define RECORDED "record: [membership]\n"
#define VARYING_DELAYS "network: {latency: {kind: lognormal, median: 20 ms, sigma: 0.25}}\n"

static inline enum table_id members_table(const struct outcome *outcome)
{
	return run_schemas_find(&outcome->study->schemas, "membership");
}

static inline double member_cell(const struct outcome *outcome, size_t row, const char *column)
{
	const enum table_id table = members_table(outcome);
	const struct table_schema *schema = &outcome->study->schemas.tables[table];
	if (schema->columns[schema_find(schema, column)].type == COLUMN_INT) {
		return (double)int_at(outcome, table, row, column);
	}
	return real_at(outcome, table, row, column);
}

/* The sum of a column over all reviews, for the validators from `first` to `last`. */
static inline double member_sum(const struct outcome *outcome, const char *column, int first, int last)
{
	double sum = 0;
	for (size_t row = 0; row < n_rows(outcome, members_table(outcome)); row++) {
		const double node = member_cell(outcome, row, "node");
		sum += node >= first && node <= last ? member_cell(outcome, row, column) : 0;
	}
	return sum;
}

/* A validator's cell at a review, among n validators. */
static inline double at_review(const struct outcome *outcome, size_t n, size_t review, size_t node, const char *column)
{
	return member_cell(outcome, review * n + node, column);
}

static inline size_t last_review(const struct outcome *outcome, size_t n)
{
	return n_rows(outcome, members_table(outcome)) / n - 1;
}

#endif
