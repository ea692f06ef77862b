/* See comparisons.h.
 *
 * If a KPI is constant in both of two compared cells, there is no variance on which to base a test. `synod stats`
 * then prints only the difference, and does not count this comparison in Holm's correction. Proportions of runs need
 * no variance, so they are still tested, unless the runs are identical. */
#include "comparisons.h"

#include "base/memory.h"
#include "base/sort_order.h"
#include "estimates.h"
#include "tests.h"

#include <math.h>
#include <stdlib.h>

/* If all replications of both groups are equal, they are one pair: a difference without a test. */
static void compare_identical(struct comparison *comparison)
{
	const double a = comparison->a->cell->estimate.mean, b = comparison->b->cell->estimate.mean;
	comparison->n = !isnan(a) && !isnan(b);
	comparison->n_undefined = 1 - comparison->n;
	comparison->difference = (struct interval){comparison->n, b - a, NAN, NAN};
}

/* Copies of one number are one observation. Shares of runs are trials, unless nothing is random. */
static bool is_constant(const struct kpi_data *data, const struct group *group)
{
	return group->cell->identical || (group->cell->constant && !data->binary);
}

static size_t count_observed(const struct pivot_cell *cell)
{
	return cell->identical ? 1 : cell->n_replications;
}

static void compare_pairs(struct comparison *comparison, const struct kpi_data *data)
{
	double *a = data->scratch[0], *b = data->scratch[1];
	size_t n = comparison->n = cell_pairs(comparison->a->cell, comparison->b->cell, a, b, &comparison->n_undefined);
	comparison->n_undefined -= n;
	if (n == 0) {
		return;
	}
	struct paired paired = paired_compare(a, b, n);
	comparison->difference = paired_difference(a, b, n, comparison->a->cell->kind);
	comparison->shift = paired.shift;
	comparison->t_test.p = paired.t_p;
	comparison->rank_test.p = paired.signed_rank_p;
	comparison->normal_p = paired.normal_p;
	comparison->effect = paired.dz;
	comparison->rank_effect = paired.rank_biserial;
	if (data->binary) {
		const struct yes_pairs pairs = yes_pairs_of(a, b, n);
		comparison->shift = (struct interval){n, NAN, NAN, NAN};
		comparison->rank_test.p = share_mcnemar_p(pairs.a_alone, pairs.b_alone);
		comparison->t_test.p = comparison->normal_p = comparison->effect = NAN;
	} else if (n > 1 && isnan(paired.t_p) && isfinite(paired.difference.low)) {
		const struct two_groups two = groups_compare_means(&(struct observations){a, n}, &(struct observations){b, n});
		comparison->unpaired_test = two.welch;
		comparison->unpaired_difference = data->share ? difference_within_1(two.difference) : two.difference;
		comparison->difference.low = comparison->difference.high = NAN;
	} else if (data->request->bootstrap) {
		for (size_t i = 0; i < n; i++) {
			a[i] = b[i] - a[i];
		}
		struct interval bca = stats_bca(a, n, .95, data->seed).interval;
		comparison->difference.low = bca.low;
		comparison->difference.high = bca.high;
	}
}

static void compare_independent(struct comparison *comparison, const struct comparisons *all)
{
	const struct group *groups = all->data->grouping.groups;
	const struct observations *a = &all->observations[comparison->a - groups];
	const struct observations *b = &all->observations[comparison->b - groups];
	comparison->n = a->n + b->n;
	comparison->n_undefined = count_observed(comparison->a->cell) + count_observed(comparison->b->cell) - comparison->n;
	if (all->data->binary) {
		struct tally of_a = tally_of(a->values, a->n), of_b = tally_of(b->values, b->n);
		comparison->difference = share_difference(of_a, of_b, .95);
		comparison->rank_test.p = share_fisher_p(of_a, of_b);
		return;
	}
	struct two_groups two = groups_compare(a, b);
	comparison->difference = all->data->share ? difference_within_1(two.difference) : two.difference;
	comparison->shift = two.shift;
	comparison->t_test = two.welch;
	comparison->rank_test = two.mann_whitney;
	comparison->normal_p = fmin(all->normal_p[comparison->a - groups], all->normal_p[comparison->b - groups]);
	comparison->effect = two.hedges_g;
	comparison->rank_effect = two.cliff_delta;
	comparison->cohen_d = two.cohen_d;
}

/* Do both groups have all replications of the smaller one? */
static bool share_replications(const struct kpi_data *data, const struct group *a, const struct group *b)
{
	size_t n;
	cell_pairs(a->cell, b->cell, data->scratch[0], data->scratch[1], &n);
	return n == a->cell->n_replications || n == b->cell->n_replications;
}

static void compare(struct comparisons *all, const struct group *a, const struct group *b)
{
	const struct group *groups = all->data->grouping.groups;
	bool paired = all->paired && (!all->mixed || share_replications(all->data, a, b));
	if (!paired && (all->observations[a - groups].n == 0 || all->observations[b - groups].n == 0)) {
		return;
	}
	struct comparison comparison = {a, b, 0, 0, NO_ESTIMATE, NO_ESTIMATE, NO_TEST, NO_TEST, NAN, NAN, NAN, NAN, NAN,
		NAN, {NO_ESTIMATE, NAN}, SIZE_MAX, paired, is_constant(all->data, a) && is_constant(all->data, b),
		.unpaired_test = NO_TEST};
	if (a->cell->identical && b->cell->identical) {
		compare_identical(&comparison);
	} else if (paired) {
		compare_pairs(&comparison, all->data);
	} else {
		compare_independent(&comparison, all);
	}
	all->list = memory_grow(all->list, sizeof(*all->list), all->n + 1, &all->capacity);
	all->list[all->n++] = comparison;
}

/* A comparison, by the smaller and the larger of its groups. */
struct compared {
	size_t low, high, place;
};

static int compare_compared(const void *a, const void *b)
{
	const struct compared *x = a, *y = b;
	return x->low != y->low ? ORDER(x->low, y->low) : ORDER(x->high, y->high);
}

/* A key without any effect repeats every comparison at each of its values. These identical comparisons count once, and
 * those of identical groups do not count. Groups of binary KPIs are often equal by chance, and always count. */
static void find_repeated(struct comparisons *all)
{
	struct compared *sorted = memory_zeroed(all->n, sizeof(*sorted));
	for (size_t i = 0; i < all->n; i++) {
		size_t a = all->list[i].a->same, b = all->list[i].b->same;
		sorted[i] = (struct compared){a < b ? a : b, a < b ? b : a, i};
	}
	sort_stable(sorted, all->n, sizeof(*sorted), compare_compared);
	for (size_t i = 0; i < all->n; i++) {
		struct comparison *comparison = &all->list[sorted[i].place];
		if (comparison->n == 0) {
			all->n_undefined++;
		} else if (all->data->binary || comparison->constant) {
			continue;
		} else if (sorted[i].low == sorted[i].high) {
			comparison->same = sorted[i].place;
			all->n_equal++;
		} else if (i > 0 && sorted[i - 1].low == sorted[i].low && sorted[i - 1].high == sorted[i].high) {
			size_t earlier = sorted[i - 1].place;
			comparison->same = all->list[earlier].same != SIZE_MAX ? all->list[earlier].same : earlier;
			all->n_repeated++;
		}
	}
	free(sorted);
}

/* Could the rank test give p < .05 after Holm's correction, if the groups did not overlap? */
static bool can_rank(const struct comparisons *all, const struct comparison *comparison)
{
	if (comparison->paired == 1) {
		return comparison->n >= comparisons_pairs_needed(all);
	}
	const size_t m = comparison->a->cell->estimate.n, n = comparison->b->cell->estimate.n;
	if (all->data->binary) {
		return share_fisher_p((struct tally){.k = 0, .n = m}, (struct tally){.k = n, .n = n}) * (double)all->n_tests <
			.05;
	}
	return m >= RANKED_MIN && n >= RANKED_MIN && mann_whitney_least_p(m, n) * (double)all->n_tests < .05;
}

/* The p-value that the column `Holm` corrects. */
static double main_p(const struct comparisons *all, const struct comparison *comparison)
{
	if (all->data->binary || (all->paired && comparison->can_rank)) {
		return comparison->rank_test.p;
	}
	return isnan(comparison->t_test.p) ? comparison->unpaired_test.p : comparison->t_test.p;
}

static void adjust(struct comparisons *all)
{
	double *p = memory_zeroed(2 * all->n, sizeof(*p)), *of_ranks = p + all->n;
	for (size_t i = 0; i < all->n; i++) {
		const struct comparison *comparison = &all->list[i];
		of_ranks[i] = comparison->same != SIZE_MAX ? NAN : comparison->rank_test.p;
		all->n_tests += (!all->paired && !comparison->constant) || !isnan(of_ranks[i]);
		all->n_constant += comparison->constant && comparison->n > 0;
	}
	for (size_t i = 0; i < all->n; i++) {
		struct comparison *comparison = &all->list[i];
		comparison->can_rank = can_rank(all, comparison);
		p[i] = comparison->same != SIZE_MAX ? NAN : main_p(all, comparison);
	}
	holm_adjust(p, all->n);
	holm_adjust(of_ranks, all->n);
	for (size_t i = 0; i < all->n; i++) {
		struct comparison *comparison = &all->list[i];
		bool equal = comparison->a->same == comparison->b->same;
		if (comparison->constant) {
			continue; /* no test */
		}
		comparison->holm_p = comparison->same == SIZE_MAX ? p[i] : equal ? 1 : p[comparison->same];
		comparison->rank_holm_p = comparison->same == SIZE_MAX ? of_ranks[i] : equal ? 1 : of_ranks[comparison->same];
	}
	free(p);
}

/* Tests the groups of a part, over the replications in which all have a value. The difference between two groups whose
 * replications are identical is a single observation. At most one such group is therefore compared with the others. */
static struct overall compare_all_pairs(const struct group *of_part, size_t n_of_part)
{
	struct group *groups = memory_zeroed(n_of_part, sizeof(*groups));
	size_t n = 0, n_repeated = 0;
	for (size_t g = 0; g < n_of_part; g++) {
		n_repeated += of_part[g].cell->identical;
	}
	bool repeated = n_repeated == n_of_part;
	for (size_t g = 0; g < n_of_part; g++) {
		if (repeated || n_repeated < 2 || !of_part[g].cell->identical) {
			groups[n++] = of_part[g];
		}
	}
	struct overall overall = {.n_groups = n, .n_identical = n_of_part - n};
	double *values = memory_zeroed(groups[0].cell->n_replications * n, sizeof(*values));
	size_t *next = memory_zeroed(n, sizeof(*next));
	for (size_t i = 0; i < (repeated ? 1 : groups[0].cell->n_replications); i++) {
		const int64_t wanted = groups[0].cell->replications[i].replication;
		bool complete = true;
		for (size_t g = 0; g < n && complete; g++) {
			const struct replicate *own = groups[g].cell->replications;
			while (next[g] + 1 < groups[g].cell->n_replications && own[next[g]].replication < wanted) {
				next[g]++;
			}
			complete = own[next[g]].replication == wanted && !isnan(own[next[g]].value);
			values[overall.n * n + g] = own[next[g]].value;
		}
		overall.n += complete;
	}
	overall.paired = repeated_compare(values, overall.n, n);
	free(next);
	free(values);
	free(groups);
	return overall;
}

/* The same for n independent groups from `first` on. Also fills in Tukey's test of their comparisons, list[from] and later
 * ones. */
static struct overall compare_all_independent(const struct comparisons *all, size_t first, size_t n, size_t from)
{
	const struct compare_request *request = all->data->request;
	struct observations *groups = memory_zeroed(n, sizeof(*groups));
	size_t *place = memory_zeroed(n, sizeof(*place));
	struct overall overall = {0};
	for (size_t i = 0; i < n; i++) {
		place[i] = overall.n_groups;
		if (all->observations[first + i].n > 0) {
			groups[overall.n_groups++] = all->observations[first + i];
			overall.n += all->observations[first + i].n;
		}
	}
	bool alone = overall.n == overall.n_groups; /* one value in each group */
	overall.kruskal_wallis = alone ? NO_TEST : groups_kruskal_wallis(groups, overall.n_groups);
	overall.anova = overall.welch_anova = overall.brown_forsythe = NO_TEST;
	overall.explained = (struct explained){NAN, NAN};
	if (!all->data->binary) {
		overall.anova = groups_anova(groups, overall.n_groups);
		overall.welch_anova = groups_welch_anova(groups, overall.n_groups);
		overall.brown_forsythe = groups_brown_forsythe(groups, overall.n_groups);
		overall.explained = groups_explained(groups, overall.n_groups);
	}
	bool shown = request->full || request->format == COMPARE_CSV || request->format == COMPARE_JSON;
	if (from < all->n && shown && !all->data->binary) { /* this takes a millisecond for each pair */
		struct tukey_pair *tukey = memory_zeroed(overall.n_groups * (overall.n_groups - 1) / 2, sizeof(*tukey));
		groups_tukey(groups, overall.n_groups, tukey);
		for (size_t i = from; i < all->n; i++) {
			struct comparison *comparison = &all->list[i];
			size_t a = place[comparison->a - &all->data->grouping.groups[first]];
			size_t b = place[comparison->b - &all->data->grouping.groups[first]];
			size_t low = a < b ? a : b, high = a < b ? b : a;
			struct tukey_pair pair = tukey[low * overall.n_groups - low * (low + 1) / 2 + high - low - 1];
			const struct interval *of = &pair.difference;
			comparison->tukey = a < b ? pair : (struct tukey_pair){{of->n, -of->mean, -of->high, -of->low}, pair.p};
		}
		free(tukey);
	}
	free(place);
	free(groups);
	return overall;
}

/* The ANOVA of two keys, if each pair of their values has runs. */
static void compare_two_way(struct comparisons *all)
{
	const struct grouping *grouping = &all->data->grouping;
	const struct frame *frame = grouping->frame;
	size_t n_rows = grouping->n_levels, n_columns = grouping->n_parts;
	if (all->data->binary || frame->n_factors != 2 || n_rows < 2 || n_columns < 2) {
		return;
	}
	all->cell_missing = grouping->n != n_rows * n_columns;
	struct observations *cells = memory_zeroed(n_rows * n_columns, sizeof(*cells));
	for (size_t i = 0; i < grouping->n; i++) {
		cells[grouping->groups[i].level * n_columns + grouping->groups[i].part] = all->observations[i];
		all->cell_missing = all->cell_missing || all->observations[i].n == 0;
	}
	if (!all->cell_missing) {
		const struct factor *second = &frame->factors[grouping->key_bits & 1];
		all->second_key = grouping->as_written ? second->key : second->name;
		all->two_way = groups_two_way(cells, n_rows, n_columns);
	}
	free(cells);
}

static void read_observations(struct comparisons *all)
{
	const struct grouping *grouping = &all->data->grouping;
	all->observations = memory_zeroed(grouping->n, sizeof(*all->observations));
	all->normal_p = memory_zeroed(grouping->n, sizeof(*all->normal_p));
	for (size_t i = 0; i < grouping->n; i++) {
		const struct pivot_cell *cell = grouping->groups[i].cell;
		all->observations[i] = (struct observations){cell->values, cell->estimate.n};
		all->normal_p[i] = all->data->binary ? NAN : group_shapiro_wilk(&all->observations[i]).p;
	}
}

bool group_has_survivors(const struct kpi_data *data, const struct group *group)
{
	const size_t *n_lacking = group->cell->counts.n_lacking;
	return n_lacking[LACK_NEVER] > 0 ||
		(data->grouping.pivot.meaning.event.start_kpi != NULL && n_lacking[LACK_UNDEFINED] > 0);
}

/* Empties a test. With `keeps_df`, JSON still has the members for its degrees of freedom. */
static void drop_test(struct test *test, bool keeps_df)
{
	*test = keeps_df ? (struct test){NAN, test->df, test->df_error, NAN} : NO_TEST;
}

static void drop_comparison(struct comparison *comparison, bool keeps_df)
{
	drop_test(&comparison->t_test, keeps_df);
	drop_test(&comparison->rank_test, keeps_df);
	comparison->holm_p = comparison->rank_holm_p = NAN;
	comparison->unpaired_test = NO_TEST;
	comparison->normal_p = comparison->effect = comparison->rank_effect = comparison->cohen_d = NAN;
	comparison->tukey.p = comparison->tukey.difference.low = comparison->tukey.difference.high = NAN;
	comparison->shift.low = comparison->shift.high = NAN;
	comparison->difference.low = comparison->difference.high = NAN;
}

static bool has_survivors(const struct kpi_data *data, const struct comparison *comparison)
{
	return group_has_survivors(data, comparison->a) || group_has_survivors(data, comparison->b);
}

/* Groups with survivors have no tests, and neither have constant groups among themselves. */
static bool lacks_test(const struct kpi_data *data, const struct comparison *comparison)
{
	return has_survivors(data, comparison) || comparison->constant;
}

static void drop_untestable(struct comparisons *all)
{
	for (size_t i = 0; i < all->n; i++) {
		if (lacks_test(all->data, &all->list[i])) {
			drop_comparison(&all->list[i], !has_survivors(all->data, &all->list[i]));
		}
	}
}

unsigned group_gaps(const struct group *group)
{
	return group->cell->gaps | group->cell->doubts;
}

bool comparison_favours_gaps(const struct pivot *pivot, const struct comparison *comparison)
{
	const double by = comparison->difference.mean;
	return gaps_flatter(pivot, group_gaps(comparison->a), by > 0) ||
		gaps_flatter(pivot, group_gaps(comparison->b), by < 0);
}

/* A share has a worst value, so its pairs get a second test, as those of a claim do. Bonferroni's correction bounds Holm's. */
static bool holds_at_worst(const struct comparisons *all, const struct comparison *comparison)
{
	const struct kpi_data *data = all->data;
	if (!data->share || data->binary || comparison->paired != 1 || comparison->n == 0 || comparison->constant) {
		return false;
	}
	const double by = comparison->difference.mean;
	const struct pivot_cell a = cell_at_worst(&data->grouping.pivot, comparison->a->cell, ~0U, by > 0);
	const struct pivot_cell b = cell_at_worst(&data->grouping.pivot, comparison->b->cell, ~0U, by < 0);
	const size_t n = cell_pairs(&a, &b, data->scratch[0], data->scratch[1], NULL);
	free(a.replications);
	free(b.replications);
	const struct paired again = paired_compare(data->scratch[0], data->scratch[1], n);
	const double p = comparison->can_rank ? again.signed_rank_p : again.t_p;
	return by * again.difference.mean > 0 && by * again.shift.mean > 0 && p * (double)all->n_tests < .05;
}

/* A cell that has left work out can only be called clearly worse than a complete one, unless it is better even at worst. */
static bool flatters(const struct comparisons *all, const struct comparison *comparison)
{
	const struct pivot *pivot = &all->data->grouping.pivot;
	const unsigned a = group_gaps(comparison->a), b = group_gaps(comparison->b);
	const double by = comparison->difference.mean;
	const double p = comparison->can_rank ? fmax(comparison->holm_p, comparison->rank_holm_p) : comparison->holm_p;
	const bool is_clear = fabs(by) > 0 && !(by * comparison->shift.mean <= 0) && (comparison->constant || p < .05);
	if ((a | b) == 0 || !is_clear) {
		return (a | b) != 0;
	}
	return comparison_favours_gaps(pivot, comparison) && !holds_at_worst(all, comparison);
}

/* Follows Holm's correction, since the adjusted tests decide whether a group with gaps is clearly worse. */
static void refuse_misleading(struct comparisons *all)
{
	for (size_t i = 0; i < all->n; i++) {
		struct comparison *comparison = &all->list[i];
		if (flatters(all, comparison)) {
			comparison->refusal = REFUSAL_GAPS;
		} else if (removal_may_explain(&all->data->grouping.pivot, comparison->a->cell, comparison->b->cell)) {
			comparison->refusal = REFUSAL_REMOVAL;
		}
		if (comparison->refusal != REFUSAL_NONE && !lacks_test(all->data, comparison)) {
			drop_comparison(comparison, true);
			all->n_refused += comparison->n > 0;
		}
	}
}

/* A test of all groups has no direction, so it cannot tell whether a group with gaps is the worse one. */
static void drop_overall_tests(struct comparisons *all)
{
	const struct grouping *grouping = &all->data->grouping;
	bool any_varies = false;
	for (size_t first = 0, n; first < grouping->n; first += n) {
		bool is_partial = false, varies = false;
		n = grouping_part_size(grouping, first);
		for (const struct group *group = grouping->groups + first; group < grouping->groups + first + n; group++) {
			is_partial |= group_has_survivors(all->data, group) || group->cell->gaps != 0;
			varies |= group->cell->estimate.n > 0 && !is_constant(all->data, group);
		}
		struct overall *overall = &all->overall[grouping->groups[first].part];
		struct repeated *pairs = &overall->paired;
		struct test *const tests[] = {&pairs->anova, &pairs->friedman, &overall->anova, &overall->welch_anova,
			&overall->brown_forsythe, &overall->kruskal_wallis};
		if (is_partial || !varies) {
			pairs->epsilon = pairs->corrected_p = pairs->normal_p = pairs->partial_eta_squared = NAN;
			for (size_t i = 0; i < sizeof(tests) / sizeof(tests[0]); i++) {
				drop_test(tests[i], !is_partial);
			}
		}
		all->second_key = is_partial ? NULL : all->second_key;
		any_varies |= varies;
	}
	if (!any_varies) {
		drop_test(&all->two_way.rows, true);
		drop_test(&all->two_way.columns, true);
		drop_test(&all->two_way.interaction, true);
	}
}

void comparisons_init(struct comparisons *all, const struct kpi_data *data, size_t reference, bool listed)
{
	const struct compare_request *request = data->request;
	const struct grouping *grouping = &data->grouping;
	bool independent = request->unpaired ||
		(request->n_paths > 1 && !data->frame.same_seeds && !data->frame.some_seeds) ||
		(request->sheet != NULL && request->pair == NULL);
	*all = (struct comparisons){.data = data, .paired = !independent, .reference = reference};
	all->mixed = all->paired && data->frame.some_seeds;
	all->overall = memory_zeroed(grouping->n_parts, sizeof(*all->overall));
	if (independent || all->mixed) {
		read_observations(all);
	}
	for (size_t first = 0, n; first < grouping->n; first += n) {
		const struct group *groups = &grouping->groups[first];
		const struct group *against = grouping_find(grouping, groups->part, reference);
		size_t from = all->n;
		n = grouping_part_size(grouping, first);
		for (size_t i = 0; i < n && listed; i++) {
			for (size_t k = i + 1; k < n && reference == SIZE_MAX; k++) {
				compare(all, &groups[i], &groups[k]);
			}
			if (against != NULL && against != &groups[i]) {
				compare(all, against, &groups[i]);
			}
		}
		if (independent) {
			all->overall[groups->part] = compare_all_independent(all, first, n, from);
		} else if (request->format == COMPARE_TABLES || request->format == COMPARE_JSON) {
			all->overall[groups->part] = compare_all_pairs(groups, n);
		}
	}
	if (independent) {
		compare_two_way(all);
	} else {
		find_repeated(all);
	}
	drop_untestable(all);
	adjust(all);
	refuse_misleading(all);
	drop_overall_tests(all);
}

void comparisons_finish(struct comparisons *all)
{
	free(all->list);
	free(all->overall);
	free(all->observations);
	free(all->normal_p);
	*all = (struct comparisons){0};
}

size_t comparisons_same_part(const struct comparisons *all, size_t part)
{
	const struct grouping *grouping = &all->data->grouping;
	size_t same = SIZE_MAX;
	for (size_t i = 0; i < grouping->n && !all->data->binary; i++) {
		const struct group *group = &grouping->groups[i];
		if (group->part != part) {
			continue;
		}
		same = same == SIZE_MAX ? grouping->groups[group->same].part : same;
		const struct group *other = same < part ? grouping_find(grouping, same, group->level) : NULL;
		if (other == NULL || other->same != group->same) {
			return SIZE_MAX;
		}
	}
	for (size_t i = 0; i < grouping->n && same != SIZE_MAX; i++) {
		const struct group *other = &grouping->groups[i];
		if (other->part == same && grouping_find(grouping, part, other->level) == NULL) {
			return SIZE_MAX; /* the earlier part has further comparisons */
		}
	}
	return same;
}

/* n pairs have 2^n choices of signs, so the smallest two-sided p is 2 / 2^n. */
size_t comparisons_pairs_needed(const struct comparisons *all)
{
	int n = 1;
	while (ldexp(2, -n) * (double)all->n_tests > .05) {
		n++;
	}
	return (size_t)n;
}
