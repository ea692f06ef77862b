/* The rules by which two cells are equal, agree within a tolerance, or differ.
 *
 * The sentences in `verdict_reason`, `detail` and `notes` are never compared. The columns `idle_parts`,
 * `idle_causes`, `note_records` and `acted_keys` are only used to produce notes, and are compared only between files
 * of the same version.
 *
 * Some texts depend on the last digits of numbers, so they are ignored under any tolerance: `digest`, a violation's
 * `value_a` and `value_b`, the texts of the table `answers`, and the columns that are only used for notes. */
#include "steps.h"

#include "results/where.h"

#include <math.h>

static bool is_text(const struct column *column, const char *name)
{
	return schema_find_text(&(struct table_schema){1, column}, name) == 0;
}

/* Another version may word a sentence differently. */
static bool has_sentences(const struct column *column)
{
	return is_text(column, "verdict_reason") || is_text(column, "detail") || is_text(column, "notes");
}

/* Another version may have corrected a note. */
static bool feeds_notes(const struct column *column)
{
	return is_text(column, "idle_parts") || is_text(column, "idle_causes") || is_text(column, "note_records") ||
		is_text(column, "acted_keys");
}

/* Is the column a digest of real numbers, or their text? */
static bool encodes_reals(const char *table, const struct column *column)
{
	if (strcmp(table, "runs") == 0) {
		return is_text(column, "digest");
	}
	if (strcmp(table, "violations") == 0) {
		return is_text(column, "value_a") || is_text(column, "value_b");
	}
	return strcmp(table, "answers") == 0 && column->type == COLUMN_STRING;
}

static bool is_place(const struct diff *diff, const char *table, const char *column)
{
	if (strcmp(column, "run") == 0) {
		return true;
	}
	if (strcmp(table, "runs") != 0) {
		return false;
	}
	return strcmp(column, "point") == 0 || diff_swept_column(&diff->sides[0], column) >= 0 ||
		diff_swept_column(&diff->sides[1], column) >= 0;
}

struct column_pairs diff_pair_columns(
	struct diff *diff, const char *table, const struct table_schema *a, const struct table_schema *b, bool with_places)
{
	const bool versions_differ = strcmp(diff->sides[0].header->synod_version, diff->sides[1].header->synod_version) !=
		0;
	struct column_pairs pairs = {{a, b}, arena_array(&diff->arena, struct column_pair, a->n_columns + 1)};
	for (size_t i = 0; i < a->n_columns; i++) {
		const struct column *column = &a->columns[i];
		const int other = schema_find(b, column->name);
		if (other < 0 || has_sentences(column) || (versions_differ && feeds_notes(column))) {
			continue;
		}
		if (with_places || !is_place(diff, table, column->name)) {
			pairs.all[pairs.n++] = (struct column_pair){{i, (size_t)other}, {column, &b->columns[other]},
				.has_bits = column->type != COLUMN_STRING && column->type == b->columns[other].type,
				.follows_last_digits = feeds_notes(column) || encodes_reals(table, column)};
		}
	}
	return pairs;
}

/* Compares reals by their bits: -0 differs from 0, and reading has replaced all NaNs by the same one. A swept value may
 * be a text with a unit in one file and a number in the other. */
static bool are_equal(const struct column *in_a, union cell a, const struct column *in_b, union cell b)
{
	if (in_a->type == in_b->type) {
		return in_a->type == COLUMN_STRING ? strcmp(a.string, b.string) == 0 : a.integer == b.integer;
	}
	if (in_a->type == COLUMN_STRING && in_b->type == COLUMN_REAL) {
		return value_reads(a.string, in_b->unit, b.real);
	}
	return in_a->type == COLUMN_REAL && in_b->type == COLUMN_STRING && value_reads(b.string, in_a->unit, a.real);
}

bool diff_tolerates(const struct diff_rules *rules, double a, double b)
{
	const double allowed = fmax(rules->relative * fmax(fabs(a), fabs(b)), rules->absolute);
	return rules->has_tolerance && isfinite(a - b) && fabs(a - b) <= allowed;
}

enum diff_grade diff_grade_cells(
	const struct diff_rules *rules, const struct column_pair *pair, union cell a, union cell b)
{
	if (are_equal(pair->columns[0], a, pair->columns[1], b)) {
		return DIFF_EQUAL;
	}
	if (!rules->has_tolerance) {
		return DIFF_DIFFERENT;
	}
	if (pair->columns[0]->type != COLUMN_REAL || pair->columns[1]->type != COLUMN_REAL) {
		return pair->follows_last_digits ? DIFF_TOLERATED : DIFF_DIFFERENT;
	}
	return diff_tolerates(rules, a.real, b.real) ? DIFF_TOLERATED : DIFF_DIFFERENT;
}

enum diff_grade diff_grade_rows(const struct diff_rules *rules, const struct column_pairs *pairs,
	const struct block *const blocks[2], const size_t rows[2], const struct column_pair **first)
{
	assert(rows[0] < blocks[0]->n_rows);
	assert(rows[1] < blocks[1]->n_rows);
	const size_t begin_a = rows[0] * pairs->schemas[0]->n_columns, begin_b = rows[1] * pairs->schemas[1]->n_columns;
	enum diff_grade worst = DIFF_EQUAL;
	for (size_t i = 0; i < pairs->n && worst != DIFF_DIFFERENT; i++) {
		const struct column_pair *pair = &pairs->all[i];
		if (pair->has_bits && blocks[0]->cells[begin_a + pair->at[0]] == blocks[1]->cells[begin_b + pair->at[1]]) {
			continue;
		}
		const union cell a = block_get(blocks[0], pairs->schemas[0], rows[0], pair->at[0]);
		const union cell b = block_get(blocks[1], pairs->schemas[1], rows[1], pair->at[1]);
		const enum diff_grade grade = diff_grade_cells(rules, pair, a, b);
		if (grade > worst) {
			worst = grade;
			*first = pair;
		}
	}
	return worst;
}
