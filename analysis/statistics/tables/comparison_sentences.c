#include "table_parts.h"
#include "tables.h"

#include "analysis/short_runs.h"
#include "base/for_python.h"
#include "runs/study_keys.h"

#include <math.h>
#include <string.h>

static void print_probability(FILE *out, double p)
{
	fprintf(out, p < .001 ? "p < .001" : "p = %.3f", p);
}

static bool lacks_answers(const struct pivot_cell *cell)
{
	return cell->counts.n_partial > 0 && !cell_has_drained(cell);
}

/* "validators = 7: mean latency". */
static struct quantity print_kpi_name(
	const struct kpi_data *data, const struct comparison *comparison, double largest, FILE *out)
{
	const struct part_name name = grouping_part_name(&data->grouping, comparison->a->part);
	struct quantity quantity = frame_quantity(&data->frame, frame_column(&data->frame, data->kpi), largest);
	const bool is_partial = (data->grouping.pivot.meaning.traits & KPI_OF_ANSWERS) != 0 &&
		(lacks_answers(comparison->a->cell) || lacks_answers(comparison->b->cell));
	fprintf(out, "%s%s%s%s", name.text, name.text[0] == '\0' ? "" : ": ", quantity.name,
		is_partial ? " of the answered items" : "");
	return quantity;
}

/* Is the noun before the first preposition in the plural? "messages per instance were", "mean latency of items was". */
static bool is_plural(const char *label)
{
	static const char *const small[] = {
		"of", "in", "on", "to", "per", "at", "with", "for", "until", "under", "without", "that"};
	for (size_t n; *label != '\0'; label += n + (label[n] != '\0')) {
		n = strcspn(label, " ,");
		for (size_t i = 0; i < sizeof(small) / sizeof(small[0]); i++) {
			if (strlen(small[i]) == n && strncmp(label, small[i], n) == 0) {
				return false;
			}
		}
		if (n > 2 && label[n - 1] == 's' && strchr("asui'", label[n - 2]) == NULL) {
			return true;
		}
		if (label[n] == ',') {
			return false;
		}
	}
	return false;
}

/* The content of a sentence about a comparison: an estimate and the p-value of one test. */
struct finding {
	const struct interval *difference;
	bool median;        /* the difference is that of Hodges and Lehmann; else that of the means */
	const char *test;   /* with its statistic */
	double raw_p, p;    /* p is adjusted for all comparisons */
	const char *effect; /* its name; NULL: none */
	double size;
};

/* The time that a run has not waited to its end is longer than measured. */
static const char *by_words(const struct kpi_data *data, const struct comparison *comparison)
{
	const bool is_bound = data->column.sort == SORT_TIME &&
		((comparison->a->cell->gaps | comparison->b->cell->gaps) & ~(1U << GAP_OF_MEMBERS)) != 0;
	if (comparison->a->cell->worst == WORST_AT_LEAST || comparison->b->cell->worst == WORST_AT_LEAST) {
		return ", by at least ";
	}
	return is_bound && (data->grouping.pivot.meaning.traits & KPI_OF_ANSWERS) == 0 ? ", by at least " : ", by ";
}

/* Ends the line of a comparison with what its values leave out. */
static void end_line(
	const struct kpi_data *data, const struct comparison *comparison, const char *first, const char *second, FILE *out)
{
	const struct pivot_cell *a = comparison->a->cell, *b = comparison->b->cell;
	char shares[200] = "";
	if ((a->gaps | b->gaps) != 0) {
		fprintf(out, " Runs with %s %s.", a->gaps != 0 ? first : second, gap_words(a->gaps != 0 ? a->gaps : b->gaps));
	}
	cells_say_shares(&data->grouping.pivot, b, a, false, shares, sizeof(shares));
	fprintf(out, "%s\n", shares);
}

/* A difference says little without its baseline. Both means have three digits, or as many as tell them apart. */
static void print_means(const struct kpi_data *data, const struct comparison *comparison, FILE *out)
{
	const double means[] = {comparison->b->cell->estimate.mean, comparison->a->cell->estimate.mean};
	const double largest = fmax(fabs(means[0]), fabs(means[1])), gap = fabs(means[0] - means[1]);
	if (!isfinite(gap)) {
		return;
	}
	const struct quantity quantity = frame_quantity(&data->frame, frame_column(&data->frame, data->kpi), largest);
	const double first = floor(log10(largest * quantity.scale));
	const double apart = gap > 1e-9 * largest ? first - floor(log10(gap * quantity.scale)) + 1 : 0;
	const int digits = (int)fmax(fmax(3, apart), first < 15 ? first + 1 : 0);
	const bool is_rate = strncmp(quantity.unit, "1/", 2) == 0;
	for (size_t i = 0; i < 2; i++) {
		const bool is_found = (i == 0 ? comparison->b : comparison->a)->cell->worst == WORST_AT_LEAST;
		fprintf(out, "%s%s%.*g%s%s", i == 0 ? " The means were " : " and ", is_found ? "at least " : "", digits,
			means[i] * quantity.scale, quantity.unit[0] == '\0' || is_rate ? "" : " ", quantity.unit + is_rate);
	}
	fputs(", respectively.", out);
}

static bool excludes_0(const struct interval *interval)
{
	return interval->low > 0 || interval->high < 0;
}

/* A difference is stated as a fact only if both the test and the interval support it. `n` is "12 pairs". */
static void print_finding(const struct comparisons *all, const struct comparison *comparison,
	const struct finding *finding, const char *n, const char *first, const char *second, FILE *out)
{
	const struct interval *difference = finding->difference;
	struct quantity quantity = print_kpi_name(all->data, comparison, fabs(difference->mean), out);
	bool supported = finding->p < .05 && excludes_0(difference), lower = difference->mean < 0;
	const char *what = finding->median ? "Hodges-Lehmann difference" : supported ? "" : "difference";
	fprintf(out, " %s %s", is_plural(quantity.name) ? "were" : "was", supported ? "" : "not significantly ");
	if (difference->mean == 0) {
		fprintf(out, "different with %s and with %s", second, first);
	} else {
		fprintf(out, "%s with %s than with %s", lower ? "lower" : "higher", second, first);
	}
	if (supported) {
		fputs(by_words(all->data, comparison), out);
		print_difference(out, fabs(difference->mean), &quantity);
		fprintf(out, " (%s%s", what, what[0] == '\0' ? "" : ", ");
	} else {
		fprintf(out, " (%s ", what);
		print_difference(out, difference->mean, &quantity);
		fputs(isnan(difference->low) ? "" : ", ", out);
	}
	if (!isnan(difference->low)) {
		char low[32], high[32];
		bool turned = supported && lower; /* "lower by 3", but "not significantly lower (difference -3)" */
		fprintf(out, "95 %% CI %s to %s",
			digits_words((turned ? -difference->high : difference->low) * quantity.scale, low),
			digits_words((turned ? -difference->low : difference->high) * quantity.scale, high));
	}
	fprintf(out, "; %s%s, ", n, finding->test);
	print_probability(out, finding->p);
	fputs(all->n_tests > 1 ? " after Holm's correction" : "", out);
	if (finding->p < .05 && !supported) {
		fputs(", but the interval contains 0", out);
	} else if (finding->raw_p < .05 && finding->p >= .05 && excludes_0(difference)) {
		fputs("; the interval is not corrected", out);
	}
	if (finding->median && difference->mean * comparison->difference.mean < 0) {
		fputs("; the mean is ", out);
		print_difference(out, fabs(comparison->difference.mean), &quantity);
		fputs(lower ? " higher" : " lower", out);
	}
	if (finding->effect != NULL && !isnan(finding->size)) {
		fprintf(out, "; %s = %.2f", finding->effect, finding->size);
	}
	fputs(").", out);
	print_means(all->data, comparison, out);
	if (comparison_favours_gaps(&all->data->grouping.pivot, comparison)) {
		fputs(" The order holds even with the least favourable values for unfinished runs.", out);
	}
	end_line(all->data, comparison, first, second, out);
}

/* Equal replications are one observation: a difference, and no test. */
static void print_constant(
	const struct kpi_data *data, const struct comparison *comparison, const char *first, const char *second, FILE *out)
{
	double by = comparison->difference.mean;
	struct quantity quantity = print_kpi_name(data, comparison, fabs(by), out);
	fprintf(out, " %s ", is_plural(quantity.name) ? "were" : "was");
	if (by == 0 || isnan(by)) {
		fprintf(out, "%s with %s and %s", by == 0 ? "equal" : "infinite", second, first);
	} else {
		fprintf(
			out, "%s with %s than with %s%s", by < 0 ? "lower" : "higher", second, first, by_words(data, comparison));
		print_difference(out, fabs(by), &quantity);
	}
	const bool identical = comparison->a->cell->identical && comparison->b->cell->identical;
	fprintf(out, " (%s: n = 1, no test).",
		identical ? "all replications are identical" : "each has the same value in all replications");
	print_means(data, comparison, out);
	end_line(data, comparison, first, second, out);
}

/* No t-test applies, and the rank test or the exact test would leave a p above .05 even if all values agreed. */
static void print_too_few(const struct comparisons *all, const struct comparison *comparison, const char *first,
	const char *second, FILE *out)
{
	const struct interval *by = &comparison->difference;
	struct quantity quantity = print_kpi_name(all->data, comparison, fabs(by->mean), out);
	fprintf(out, " with %s and %s: ", first, second);
	if (!all->data->binary && isfinite(by->mean)) {
		fprintf(out,
			"all %zu pairs have the same difference, so the t-test does not apply. They are too few for a rank test",
			comparison->n);
	} else {
		fprintf(out, "%zu %s are too few for a test", comparison->n, comparison->paired == 1 ? "pairs" : "values");
	}
	if (all->n_tests > 1) {
		fprintf(out, " among %zu comparisons", all->n_tests);
	}
	if (comparison->paired == 1) {
		fprintf(out, ", which needs at least %zu", comparisons_pairs_needed(all));
	}
	fputs(" (second minus first: mean difference ", out);
	print_difference(out, by->mean, &quantity);
	if (by->high - by->low > 1e-10 * fabs(by->mean)) {
		char low[32], high[32];
		fprintf(out, ", 95 %% CI %s to %s", digits_words(by->low * quantity.scale, low),
			digits_words(by->high * quantity.scale, high));
	}
	fputs(").", out);
	end_line(all->data, comparison, first, second, out);
}

/* The runs without a value would have the largest ones: without them, a comparison can have the wrong sign. */
static void print_never_reached(
	const struct kpi_data *data, const struct comparison *comparison, const char *first, const char *second, FILE *out)
{
	const struct pivot *pivot = &data->grouping.pivot;
	const struct run_counts *a = &comparison->a->cell->counts, *b = &comparison->b->cell->counts;
	const enum lack lack = a->n_lacking[LACK_NEVER] + b->n_lacking[LACK_NEVER] > 0 ? LACK_NEVER : LACK_UNDEFINED;
	print_kpi_name(data, comparison, 0, out);
	fprintf(out,
		" with %s and %s: not compared, because in %zu of %zu runs %s. These runs have no value, and the others alone "
		"could mislead.%s\n",
		first, second, a->n_lacking[lack] + b->n_lacking[lack], a->n_runs + b->n_runs, pivot_lack_words(pivot, lack),
		FOR_CALLER(pivot_instead(pivot)));
}

/* Could a sentence assert a difference that the start and the end of the runs explain? */
static bool rests_on_ends(const struct pivot *pivot, const struct comparison *comparison)
{
	const struct pivot_cell *a = comparison->a->cell, *b = comparison->b->cell;
	const double by = fabs(comparison->difference.mean);
	const bool is_significant = comparison->constant || fmin(comparison->holm_p, comparison->rank_holm_p) < .05;
	return is_significant && by > 0 && by < cells_end_shift(pivot, a, b) * fmax(a->estimate.mean, b->estimate.mean);
}

static void print_too_short(
	const struct kpi_data *data, const struct comparison *comparison, const char *first, const char *second, FILE *out)
{
	print_kpi_name(data, comparison, 0, out);
	fprintf(out,
		" with %s and %s: the start and the end of runs this short could explain the difference; "
		"longer runs may decide it.",
		second, first);
	print_means(data, comparison, out);
	end_line(data, comparison, first, second, out);
}

static void print_cut_short(
	const struct kpi_data *data, const struct comparison *comparison, const char *first, const char *second, FILE *out)
{
	const unsigned a = group_gaps(comparison->a), b = group_gaps(comparison->b);
	print_kpi_name(data, comparison, 0, out);
	fprintf(out, " with %s and %s: not compared, because runs with ", first, second);
	if (a == 0 || b == 0) {
		fprintf(out, "%s %s.\n", a != 0 ? first : second, gap_words(a | b));
	} else if (gap_words(a) == gap_words(b)) {
		fprintf(out, "both %s.\n", gap_words(a));
	} else {
		fprintf(out, "%s %s, and runs with %s %s.\n", first, gap_words(a), second, gap_words(b));
	}
}

/* No test suits an infinite mean. A search cannot show that the other one is finite. */
static void print_unbounded(
	const struct kpi_data *data, const struct comparison *comparison, const char *first, const char *second, FILE *out)
{
	const struct pivot_cell *a = comparison->a->cell, *b = comparison->b->cell, *other = a->worst < b->worst ? a : b;
	const struct quantity quantity = print_kpi_name(
		data, comparison, isinf(other->estimate.mean) ? 0 : other->estimate.mean, out);
	fprintf(out, " was unbounded with %s and ", other == b ? first : second);
	if (other->worst != WORST_UNBOUNDED) {
		fputs(other->worst == WORST_AT_LEAST ? "at least " : "", out);
		print_difference(out, other->estimate.mean, &quantity);
		fputc(' ', out);
	}
	fprintf(out, "with %s.", other == b ? second : first);
	end_line(data, comparison, first, second, out);
}

/* " (3 more without a value)", or "". */
static const char *left_out(const struct comparison *comparison, char out[48])
{
	out[0] = '\0';
	if (comparison->n_undefined > 0) {
		snprintf(out, 48, " (%zu more without a value)", comparison->n_undefined);
	}
	return out;
}

static void print_pair(const struct comparisons *all, const struct comparison *comparison, const char *first,
	const char *second, FILE *out)
{
	size_t n = comparison->n;
	if (n < 2 || comparison->a->same == comparison->b->same) {
		print_kpi_name(all->data, comparison, 0, out);
		fprintf(out, " with %s and %s: %s.\n", first, second,
			n < 2 ? "too few pairs to compare" : "equal to the last digit in all replications");
		return;
	}
	/* Without the pairing, Welch's test cannot show that a difference which all pairs have is insignificant. */
	const bool has_t_test = !isnan(comparison->t_test.p);
	if (!comparison->can_rank && (all->data->binary || (!has_t_test && !(comparison->holm_p < .05)))) {
		print_too_few(all, comparison, first, second, out);
		return;
	}
	char pairs[100], undefined[48];
	snprintf(pairs, sizeof(pairs), "%zu pairs%s, ", n, left_out(comparison, undefined));
	struct finding finding = {.difference = &comparison->shift,
		.median = true,
		.test = "Wilcoxon signed-rank test",
		.raw_p = comparison->rank_test.p,
		.p = comparison->holm_p,
		.effect = "rank-biserial r",
		.size = comparison->rank_effect};
	if (all->data->binary) {
		finding = (struct finding){&comparison->difference, false, "McNemar's exact test", comparison->rank_test.p,
			comparison->holm_p, NULL, NAN};
	} else if (!comparison->can_rank && has_t_test) {
		finding = (struct finding){&comparison->difference, false, "paired t-test", comparison->t_test.p,
			comparison->holm_p, "Cohen's d_z", comparison->effect};
	} else if (!comparison->can_rank) {
		finding = (struct finding){&comparison->unpaired_difference, false,
			"all with the same difference: Welch's t-test", comparison->unpaired_test.p, comparison->holm_p, NULL, NAN};
	}
	print_finding(all, comparison, &finding, pairs, first, second, out);
}

static void print_independent(const struct comparisons *all, const struct comparison *comparison, const char *first,
	const char *second, FILE *out)
{
	const struct group *groups = all->data->grouping.groups;
	if (isnan(comparison->holm_p)) {
		print_kpi_name(all->data, comparison, 0, out);
		fprintf(out, " with %s and %s: too few values for a t-test, or all are equal.\n", first, second);
		return;
	}
	if (all->data->binary && !comparison->can_rank) {
		print_too_few(all, comparison, first, second, out);
		return;
	}
	char n[140], welch[80], undefined[48];
	snprintf(n, sizeof(n), "n = %zu and %zu%s; ", all->observations[comparison->a - groups].n,
		all->observations[comparison->b - groups].n, left_out(comparison, undefined));
	snprintf(welch, sizeof(welch), "Welch's t(%.1f) = %.2f", comparison->t_test.df, comparison->t_test.statistic);
	struct finding finding = {&comparison->difference, false, welch, comparison->t_test.p, comparison->holm_p,
		"Hedges' g", comparison->effect};
	if (all->data->binary) {
		finding = (struct finding){&comparison->difference, false, "Fisher's exact test", comparison->rank_test.p,
			comparison->holm_p, NULL, NAN};
	} else if (comparison->can_rank && (comparison->normal_p < .05 || all->mixed)) { /* pairs prefer ranks too */
		finding = (struct finding){&comparison->shift, true,
			all->mixed ? "Mann-Whitney test" : "values are not normal: Mann-Whitney test", comparison->rank_test.p,
			all->mixed ? comparison->holm_p : comparison->rank_holm_p, "Cliff's delta", comparison->rank_effect};
	}
	print_finding(all, comparison, &finding, n, first, second, out);
}

void comparisons_print_sentences(const struct comparisons *all, FILE *out)
{
	if (all->n == 0) {
		fprintf(out, "Nothing to compare: no two groups differ only in `%s`.\n", all->data->grouping.key);
	}
	for (size_t i = 0; i < all->n; i++) {
		const struct comparison *comparison = &all->list[i];
		char first[LEVEL_WORDS_MAX], second[LEVEL_WORDS_MAX];
		grouping_level_words(&all->data->grouping, comparison->a->level, first);
		grouping_level_words(&all->data->grouping, comparison->b->level, second);
		if (group_has_survivors(all->data, comparison->a) || group_has_survivors(all->data, comparison->b)) {
			print_never_reached(all->data, comparison, first, second, out);
		} else if (comparison->a->cell->worst == WORST_UNBOUNDED || comparison->b->cell->worst == WORST_UNBOUNDED) {
			print_unbounded(all->data, comparison, first, second, out);
		} else if (comparison->refusal == REFUSAL_GAPS) {
			print_cut_short(all->data, comparison, first, second, out);
		} else if (comparison->refusal == REFUSAL_REMOVAL) {
			print_kpi_name(all->data, comparison, 0, out);
			fprintf(out,
				" with %s and %s: not compared, because the removal of attackers could explain the difference.\n",
				first, second);
		} else if (rests_on_ends(&all->data->grouping.pivot, comparison)) {
			print_too_short(all->data, comparison, first, second, out);
		} else if (comparison->n > 0 && comparison->constant) {
			print_constant(all->data, comparison, first, second, out);
		} else {
			(comparison->paired == 1 ? print_pair : print_independent)(all, comparison, first, second, out);
		}
	}
	char rounded[400];
	frame_rounded_shares(&all->data->frame, NULL, rounded, sizeof(rounded));
	fprintf(out, rounded[0] == '\0' ? "%s" : "%s\n", rounded);
	print_run_notes(all->data, out);
}
