/* The steps of a comparison, which diff.c takes in order. */
#ifndef RESULTS_COMPARE_STEPS_H
#define RESULTS_COMPARE_STEPS_H

#include "results/diff.h"

#include <xxhash.h>

/* Continues a hash. Different sequences of texts have different hashes. */
static inline uint64_t hash_more(uint64_t hash, const char *text)
{
	return XXH3_64bits_withSeed(text, strlen(text) + 1, hash);
}

/* diff.c. The text must outlive the comparison. */
void diff_add_text(struct diff *diff, struct diff_texts *texts, const char *text);
/* A cell in the table of runs; 0 if this has no such column of integers. */
int64_t diff_integer(const struct diff_side *side, size_t row, const char *name);
/* The column of a swept key, or -1. */
int diff_swept_column(const struct diff_side *side, const char *key);

/* cells.c: the columns that two tables compare. */
struct column_pair {
	size_t at[2];
	const struct column *columns[2];
	bool has_bits;            /* both have the same type of numbers, so equal bits mean equal cells */
	bool follows_last_digits; /* any tolerance accepts a difference */
};
struct column_pairs {
	const struct table_schema *schemas[2];
	struct column_pair *all;
	size_t n;
};
/* `with_places`: also the columns that only say where a run stands in its sweep. */
struct column_pairs diff_pair_columns(
	struct diff *diff, const char *table, const struct table_schema *a, const struct table_schema *b, bool with_places);
enum diff_grade diff_grade_cells(
	const struct diff_rules *rules, const struct column_pair *pair, union cell a, union cell b);
/* The worst grade in two rows. Sets `*first` to the first column that is DIFF_DIFFERENT. */
enum diff_grade diff_grade_rows(const struct diff_rules *rules, const struct column_pairs *pairs,
	const struct block *const blocks[2], const size_t rows[2], const struct column_pair **first);

/* point_keys.c. Sets `keys` and `renamed`, once the sides have their points and settings. */
void diff_list_keys(struct diff *diff);
/* The value of a setting; "": the point lacks it. */
const char *diff_setting(const struct diff_side *side, size_t point, const char *key);
/* Continues a hash with a value, in which renamed inputs count by their content. */
uint64_t diff_hash_value(const struct diff_side *side, uint64_t hash, const char *value);
/* A hash of all that the scenario writes about a key; 0: nothing. */
uint64_t diff_hash_written(const struct diff_side *side, size_t point, const char *key);

/* pairing.c */
bool diff_runs_agree(struct diff *diff);
void diff_pair_runs(struct diff *diff);

/* causes.c */
void diff_find_origins(struct diff *diff);
void diff_find_settings(struct diff *diff);

/* sizes.c */
void diff_measure_kpis(struct diff *diff);

/* table_rows.c. Grades the common runs by their rows in a table of A. Sets `error` if a file cannot be read. */
void diff_compare_table(struct diff *diff, const enum table_id ids[2], struct results_error *error);

#endif
