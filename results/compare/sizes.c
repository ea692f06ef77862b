/* Counts the common runs that differ, and measures by how much their KPIs do. */
#include "steps.h"

#include <math.h>

double diff_relative(double a, double b)
{
	if (a == b || (isnan(a) && isnan(b))) {
		return 0;
	}
	if (!isfinite(a - b)) {
		return 2;
	}
	return fabs(a - b) / fmax(fabs(a), fabs(b));
}

static union cell cell_of(const struct diff *diff, size_t pair, size_t side, size_t column)
{
	assert(pair < diff->n_pairs);
	return block_get(diff->sides[side].runs, diff->sides[side].schema, diff->pairs[pair].rows[side], column);
}

double diff_value(const struct diff *diff, const struct diff_kpi *kpi, size_t pair, size_t side)
{
	if (!diff->pairs[pair].has_kpis) {
		return NAN;
	}
	const union cell cell = cell_of(diff, pair, side, kpi->columns[side]);
	return diff->sides[side].schema->columns[kpi->columns[side]].type == COLUMN_INT ? (double)cell.integer : cell.real;
}

static enum verdict verdict_of(const struct diff *diff, size_t pair, size_t side)
{
	const int column = diff->sides[side].verdict;
	return column < 0 ? VERDICTS : verdict_named(cell_of(diff, pair, side, (size_t)column).string);
}

static void count_runs(struct diff *diff)
{
	diff->has_other_seeds = diff->n_pairs > 0;
	for (size_t i = 0; i < diff->n_pairs; i++) {
		struct diff_pair *pair = &diff->pairs[i];
		const enum verdict a = verdict_of(diff, i, 0), b = verdict_of(diff, i, 1);
		pair->has_kpis = a != VERDICT_FAILED && b != VERDICT_FAILED;
		diff->n_verdicts[a][b]++;
		diff->n_differing += pair->grade == DIFF_DIFFERENT;
		diff->n_tolerated += pair->grade == DIFF_TOLERATED;
		if (diff_integer(&diff->sides[0], pair->rows[0], "seed") ==
			diff_integer(&diff->sides[1], pair->rows[1], "seed")) {
			diff->has_other_seeds = false;
		}
	}
}

/* Runs without a value do not count. */
static double mean_at(const struct diff *diff, const struct diff_kpi *kpi, const struct diff_point *point, size_t side)
{
	double sum = 0, n = 0;
	for (size_t i = point->first_pair; i < point->first_pair + point->n_pairs; i++) {
		const double value = diff_value(diff, kpi, i, side);
		if (!isnan(value)) {
			sum += value;
			n++;
		}
	}
	return n == 0 ? (double)NAN : sum / n;
}

static struct diff_kpi measure(struct diff *diff, const struct column_pair *column)
{
	const struct diff_side *a = &diff->sides[0];
	struct diff_kpi kpi = {column->columns[0]->name, {column->at[0], column->at[1]}};
	kpi.means = arena_array(&diff->arena, struct diff_mean, diff->n_partners);
	for (const struct diff_point *point = a->points; point < a->points + a->n_points; point++) {
		const size_t n_before = kpi.n_runs;
		for (size_t i = point->first_pair; i < point->first_pair + point->n_pairs; i++) {
			const enum diff_grade grade = diff_grade_cells(
				&diff->rules, column, cell_of(diff, i, 0, column->at[0]), cell_of(diff, i, 1, column->at[1]));
			kpi.n_runs += diff->pairs[i].has_kpis && grade == DIFF_DIFFERENT;
			kpi.largest = fmax(kpi.largest, diff_relative(diff_value(diff, &kpi, i, 0), diff_value(diff, &kpi, i, 1)));
		}
		if (kpi.n_runs > n_before) {
			assert(kpi.n_means < diff->n_partners);
			kpi.means[kpi.n_means++] = (struct diff_mean){
				point, {mean_at(diff, &kpi, point, 0), mean_at(diff, &kpi, point, 1)}, NAN, kpi.n_runs - n_before};
		}
	}
	return kpi;
}

static bool is_kpi(const struct diff *diff, const struct column_pair *column, size_t side)
{
	return (int)column->at[side] > diff->sides[side].verdict && column->columns[side]->type != COLUMN_STRING;
}

void diff_measure_kpis(struct diff *diff)
{
	count_runs(diff);
	if (diff->n_differing == 0) {
		return;
	}
	const struct column_pairs columns = diff_pair_columns(
		diff, "runs", diff->sides[0].schema, diff->sides[1].schema, false);
	diff->kpis = arena_array(&diff->arena, struct diff_kpi, columns.n + 1);
	for (const struct column_pair *column = columns.all; column < columns.all + columns.n; column++) {
		if (is_kpi(diff, column, 0) && is_kpi(diff, column, 1)) {
			diff->kpis[diff->n_kpis] = measure(diff, column);
			diff->n_kpis += diff->kpis[diff->n_kpis].n_runs > 0;
		}
	}
}
