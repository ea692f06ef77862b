/* Finds the partners among the points of two files, and their common runs. A sample may have very many points, so points
 * are sorted by a hash of what identifies them.
 *
 * Two points match if they have equal settings. Failing that, they match if they have the same values for all swept
 * keys, and no other point has these values. If both sweeps name their `zip` combinations with `case`, these names
 * are compared instead of the zipped values. */
#include "steps.h"

#include "base/memory.h"
#include "base/sort_order.h"
#include "base/spelling.h"
#include "base/text.h"

#include <inttypes.h>
#include <stdlib.h>

bool diff_runs_agree(struct diff *diff)
{
	const struct block *const runs[2] = {diff->sides[0].runs, diff->sides[1].runs};
	const struct column_pairs columns = diff_pair_columns(
		diff, "runs", diff->sides[0].schema, diff->sides[1].schema, true);
	const struct column_pair *first;
	bool agree = runs[0]->n_rows == runs[1]->n_rows;
	for (size_t row = 0; agree && row < runs[0]->n_rows; row++) {
		agree = diff_grade_rows(&diff->rules, &columns, runs, (size_t[]){row, row}, &first) != DIFF_DIFFERENT;
	}
	return agree;
}

/* --- What identifies a point --- */

typedef uint64_t point_identity(const struct diff *diff, const struct diff_side *side, const struct diff_point *point);

static uint64_t by_settings(const struct diff *diff, const struct diff_side *side, const struct diff_point *point)
{
	static const char *const design[] = {"replications", "record", "search", "sample", "case", NULL};
	uint64_t hash = 0;
	for (size_t i = 0; i < diff->keys.n; i++) {
		if (!key_is_in_any(diff->keys.all[i], design)) {
			hash = diff_hash_value(side, hash, diff_setting(side, point->number, diff->keys.all[i]));
		}
	}
	return hash;
}

/* Does the name of a `case` stand for this swept key? */
static bool is_in_case(const struct diff_side *side, const char *key)
{
	if (diff_swept_column(side, "case") < 0 || strcmp(key, "case") == 0) {
		return false;
	}
	const struct point_settings *settings = results_settings(side->file);
	return settings_get(settings, 0, "is_zipped.case")[0] != '\0' &&
		settings_below(settings, 0, "is_zipped", key)[0] != '\0';
}

static uint64_t hash_spelled(const struct diff_side *side, uint64_t hash, const char *key, const char *value)
{
	char *spelled = value_spelled(key, value);
	hash = diff_hash_value(side, hash, spelled);
	free(spelled);
	return hash;
}

static uint64_t hash_swept(const struct diff *diff, const struct diff_side *side, const struct diff_point *point,
	const char *key, uint64_t hash)
{
	const struct diff_side *other = &diff->sides[side == diff->sides];
	const bool have_cases = diff_swept_column(side, "case") >= 0 && diff_swept_column(other, "case") >= 0;
	if (have_cases ? is_in_case(side, key) || is_in_case(other, key) : strcmp(key, "case") == 0) {
		return hash;
	}
	const int own = diff_swept_column(side, key), others = diff_swept_column(other, key);
	if (own < 0 || others < 0 || side->schema->columns[own].type != other->schema->columns[others].type) {
		const struct point_settings *settings = side->stored != NULL ? side->stored : side->stated;
		return hash_spelled(side, hash, key, settings_as_swept(settings, point->number, key));
	}
	const union cell cell = block_get(side->runs, side->schema, point->first_row, (size_t)own);
	if (side->schema->columns[own].type == COLUMN_STRING) {
		return hash_spelled(side, hash, key, cell.string);
	}
	return XXH3_64bits_withSeed(&cell.integer, sizeof(cell.integer), hash);
}

static uint64_t by_swept_keys(const struct diff *diff, const struct diff_side *side, const struct diff_point *point)
{
	uint64_t hash = 0;
	for (const struct diff_side *sweeping = diff->sides; sweeping < diff->sides + 2; sweeping++) {
		for (int i = sweeping->first_swept; i < sweeping->verdict; i++) {
			hash = hash_swept(diff, side, point, sweeping->schema->columns[i].name, hash);
		}
	}
	return hash;
}

void diff_print_point(const struct diff_side *side, const struct diff_point *point, FILE *out)
{
	const char *gap = "";
	for (int i = side->first_swept; i < side->verdict; i++) {
		const struct column *column = &side->schema->columns[i];
		if (is_in_case(side, column->name)) {
			continue;
		}
		const char *label = settings_below(results_settings(side->file), point->number, "label", column->name);
		const union cell cell = block_get(side->runs, side->schema, point->first_row, (size_t)i);
		fprintf(out, "%s%s=", gap, column->name);
		if (label[0] != '\0' || column->type == COLUMN_STRING) {
			fputs(excerpt(label[0] != '\0' ? label : cell.string).text, out);
		} else if (column->type == COLUMN_INT) {
			fprintf(out, "%" PRId64, cell.integer);
		} else {
			fprintf(out, "%g", cell.real);
		}
		gap = ", ";
	}
}

/* --- Partners --- */

struct candidate {
	uint64_t hash;
	size_t side;
	struct diff_point *point;
};

static int compare_candidates(const void *a, const void *b)
{
	return ORDER(((const struct candidate *)a)->hash, ((const struct candidate *)b)->hash);
}

static void make_partners(struct diff *diff, struct diff_point *a, struct diff_point *b)
{
	assert(a->partner == NULL);
	assert(b->partner == NULL);
	a->partner = b;
	b->partner = a;
	diff->n_partners++;
}

/* Pairs the remaining points with equal identities, in order. `only_unique`: no third point may have this identity. */
static void pair_points(struct diff *diff, point_identity *identify, bool only_unique)
{
	/* A repeated part keeps the numbers of its points, which tell points with equal settings apart. */
	const bool keeps_numbers = diff->rules.is_repetition && diff->rules.only_common;
	struct candidate *all = memory_zeroed(diff->sides[0].n_points + diff->sides[1].n_points, sizeof(*all));
	size_t n = 0;
	for (size_t s = 0; s < 2; s++) {
		const struct diff_side *side = &diff->sides[s];
		for (struct diff_point *point = side->points; point < side->points + side->n_points; point++) {
			if (point->partner == NULL) {
				all[n++] = (struct candidate){identify(diff, side, point) + keeps_numbers * point->number, s, point};
			}
		}
	}
	sort_stable(all, n, sizeof(*all), compare_candidates);
	for (size_t first = 0, end = 0; first < n; first = end) {
		size_t n_in[2] = {0, 0};
		for (; end < n && all[end].hash == all[first].hash; end++) {
			n_in[all[end].side]++;
		}
		if (only_unique && end - first > 2) {
			continue;
		}
		for (size_t i = 0; i < n_in[0] && i < n_in[1]; i++) {
			make_partners(diff, all[first + i].point, all[first + n_in[0] + i].point);
		}
	}
	free(all);
}

/* The replications of a point ascend, but a shard or a search may lack some. */
static void pair_replications(struct diff *diff, struct diff_point *point)
{
	const struct diff_point *partner = point->partner;
	size_t a = point->first_row, b = partner->first_row;
	point->first_pair = diff->n_pairs;
	while (a < point->first_row + point->n_rows && b < partner->first_row + partner->n_rows) {
		const int64_t in_a = diff_integer(&diff->sides[0], a, "replication");
		const int64_t in_b = diff_integer(&diff->sides[1], b, "replication");
		if (in_a == in_b) {
			diff->pairs[diff->n_pairs++] = (struct diff_pair){.rows = {a, b}};
		}
		a += in_a <= in_b;
		b += in_b <= in_a;
	}
	point->n_pairs = diff->n_pairs - point->first_pair;
}

void diff_pair_runs(struct diff *diff)
{
	const struct diff_side *a = &diff->sides[0], *b = &diff->sides[1];
	if (diff->is_in_order) {
		for (size_t i = 0; i < a->n_points && i < b->n_points; i++) {
			make_partners(diff, &a->points[i], &b->points[i]);
		}
	} else {
		pair_points(diff, by_settings, false);
		pair_points(diff, by_swept_keys, true);
	}
	diff->pairs = arena_array(&diff->arena, struct diff_pair, a->runs->n_rows + 1);
	for (size_t i = 0; i < a->n_points; i++) {
		if (a->points[i].partner != NULL) {
			pair_replications(diff, &a->points[i]);
		}
	}
	/* A file that lacks the column `point` or `replication` may leave runs without a partner. */
	diff->is_in_order &= diff->n_pairs == a->runs->n_rows;
}
