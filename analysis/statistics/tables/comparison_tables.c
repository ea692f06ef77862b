#include "tables.h"

#include "comparison_rows.h"
#include "table_parts.h"

#include "base/for_python.h"
#include "base/memory.h"
#include "base/text_table.h"

#include <math.h>
#include <stdlib.h>

#define SAME_NAMED_MAX 3 /* parts that are identical to others: more are only counted */

struct stats_table {
	const struct comparisons *comparisons;
	const struct kpi_data *data;
	FILE *out;
	bool full, listed;
	char (*names)[TEXT_LABEL_MAX]; /* of the levels; long ones have numbers */
	struct grid rows;              /* of the present part */
	size_t next;                   /* the next comparison */
	bool any_doubt;                /* a test has a mark, because its assumption does not hold */
	size_t n_same;                 /* parts that are identical to an earlier one */
};

static void add_comparison(struct stats_table *table, const struct comparison *comparison)
{
	char text[2 * TEXT_LABEL_MAX + 4];
	snprintf(text, sizeof(text), "%s - %s", table->names[comparison->b->level], table->names[comparison->a->level]);
	grid_row(&table->rows);
	grid_text(&table->rows, CELL_NAME, NAMED("second - first"), text);
	grid_number(&table->rows, CELL_COUNT, NAMED(comparison_counts(table->comparisons)), (double)comparison->n);
	table->any_doubt |= comparison_cells(&table->rows, table->comparisons, comparison, 0);
	text[0] = '\0';
	if (comparison->shift.mean * comparison->difference.mean < 0 && !table->full) {
		text_append(text, sizeof(text), "Hodges-Lehmann difference %.5g", comparison->shift.mean);
	}
	if (comparison->n_undefined > 0) {
		text_append(text, sizeof(text), "%s%zu %s undefined", text[0] == '\0' ? "" : ", ", comparison->n_undefined,
			comparison->paired == 1 ? "pairs" : "values");
	}
	if (table->comparisons->mixed && comparison->paired == 0) {
		text_append(text, sizeof(text), "%sindependent", text[0] == '\0' ? "" : ", ");
	}
	if (((comparison->a->cell->doubts | comparison->b->cell->doubts) & 1U << GAP_OF_SEARCH) != 0) {
		text_append(text, sizeof(text), "%sof the errors found", text[0] == '\0' ? "" : ", ");
	}
	grid_text(&table->rows, CELL_WORDS, NAMED(""), text);
}

/* In a brief table, the comparisons follow in the same columns, and have further ones. */
static void add_group(struct stats_table *table, const struct group *group)
{
	grid_row(&table->rows);
	grid_text(&table->rows, CELL_NAME, NAMED(table->data->grouping.key), table->names[group->level]);
	group_cells(&table->rows, table->data, group);
	if (!table->full && table->listed) {
		comparison_cells(&table->rows, table->comparisons, &(struct comparison){0}, 3);
		grid_text(&table->rows, CELL_WORDS, NAMED(""), "");
	}
}

/* The tests of all groups together, in the brief form. */
static void print_overall_briefly(struct stats_table *table, const struct overall *overall)
{
	bool paired = table->comparisons->paired, binary = table->data->binary;
	bool doubtful = paired && overall->paired.normal_p < .05;
	const struct test *ranks = paired ? &overall->paired.friedman : &overall->kruskal_wallis;
	const struct test *anova = paired ? &overall->paired.anova : &overall->welch_anova;
	const struct grouping *grouping = &table->data->grouping;
	const char *all = overall->n_identical > 0 ? "all with random results" : "all";
	char words[TEST_WORDS_MAX];
	for (size_t i = 0; !paired && i < grouping->n; i++) {
		const struct overall *own = &table->comparisons->overall[grouping->groups[i].part];
		doubtful = doubtful || (own == overall && table->comparisons->normal_p[i] < .05);
	}
	doubtful = doubtful && overall->n >= RANKED_MIN * (paired ? 1 : overall->n_groups);
	if (overall->n_groups < 3 || table->comparisons->reference != SIZE_MAX) {
		return;
	}
	if (!isnan(ranks->p)) {
		fprintf(table->out, "%s: %s %s, over %zu %s\n", all,
			!paired      ? "Kruskal-Wallis"
				: binary ? "Cochran's Q"
						 : "Friedman",
			test_words(ranks, ranks->p, 4, words), overall->n, paired ? "pairs" : "values");
	}
	if (!isnan(anova->p) && !binary) {
		fprintf(table->out, "%s: %s %s%s\n", all, paired ? "repeated-measures ANOVA" : "Welch's ANOVA",
			test_words(anova, paired ? overall->paired.corrected_p : anova->p, 4, words), doubtful ? "*" : "");
		table->any_doubt = table->any_doubt || doubtful;
	}
}

static void print_test(FILE *out, const char *name, const struct test *test, double p, const char *note)
{
	char words[TEST_WORDS_MAX];
	fprintf(out, "  %-23s  %s%s%s\n", name, test_words(test, p, 5, words), isnan(test->p) ? "" : "; ",
		isnan(test->p) ? "" : note);
}

/* "assumes normal errors (Shapiro-Wilk rejects this for A, C)". */
static void normality_words(const struct stats_table *table, size_t part, char *out, size_t size)
{
	const struct grouping *grouping = &table->data->grouping;
	size_t n_doubtful = 0, n_tested = 0;
	snprintf(out, size, "assumes normal errors (Shapiro-Wilk ");
	for (size_t i = 0; i < grouping->n; i++) {
		double p = table->comparisons->normal_p[i];
		if (grouping->groups[i].part == part) {
			n_tested += !isnan(p) && table->comparisons->observations[i].n > 0;
			if (p < .05) {
				text_append(out, size, "%s%.60s", n_doubtful++ == 0 ? "rejects normality for " : ", ",
					table->names[grouping->groups[i].level]);
			}
		}
	}
	text_append(out, size, "%s)",
		n_doubtful > 0     ? ""
			: n_tested > 0 ? "does not reject this"
						   : "needs 3 to 5000 values");
}

/* The same with the assumptions of each test. Two paired groups are left out: their comparison has these tests. */
static void print_overall_fully(const struct stats_table *table, size_t part)
{
	const struct overall *overall = &table->comparisons->overall[part];
	const struct repeated *pairs = &overall->paired;
	bool paired = table->comparisons->paired;
	char note[900], p[24];
	if (overall->n_groups < (paired ? 3 : 2) || (paired && isnan(pairs->anova.p) && isnan(pairs->friedman.p))) {
		return;
	}
	fprintf(
		table->out, "\n  all %zu together, over %zu %s\n", overall->n_groups, overall->n, paired ? "pairs" : "values");
	const char *ranks = "uses only ranks: no assumption about the distribution";
	if (paired) {
		if (!isnan(pairs->anova.p)) {
			snprintf(note, sizeof(note), "partial eta^2 = %.4f", pairs->partial_eta_squared);
			print_test(table->out, "repeated-measures ANOVA", &pairs->anova, pairs->corrected_p, note);
			fprintf(table->out,
				"  %-23s  assumes normal errors (Shapiro-Wilk %s); p is corrected for non-sphericity (epsilon = %.2f)\n",
				"",
				isnan(pairs->normal_p)      ? "needs 3 to 5000 values"
					: pairs->normal_p < .05 ? "rejects this"
											: "does not reject this",
				pairs->epsilon);
		}
		print_test(
			table->out, table->data->binary ? "Cochran's Q" : "Friedman", &pairs->friedman, pairs->friedman.p, ranks);
		return;
	}
	if (!table->data->binary) {
		normality_words(table, part, note, sizeof(note));
		print_test(table->out, "Welch's ANOVA", &overall->welch_anova, overall->welch_anova.p, note);
		const struct test *spread = &overall->brown_forsythe;
		text_append(note, sizeof(note),
			isnan(spread->p) ? " and equal variances" : " and equal variances (Brown-Forsythe F = %.4g, %s%s)",
			spread->statistic, p_words(spread->p, p), spread->p < .05 ? ": not met" : "");
		print_test(table->out, "ANOVA", &overall->anova, overall->anova.p, note);
	}
	print_test(table->out, "Kruskal-Wallis", &overall->kruskal_wallis, overall->kruskal_wallis.p,
		table->data->binary ? "assumes at least 5 runs with and 5 without the event" : ranks);
	if (!table->data->binary && !isnan(overall->explained.omega_squared)) {
		fprintf(table->out, "  %-23s  eta^2 = %.4f, omega^2 = %.4f\n", "explained", overall->explained.eta_squared,
			overall->explained.omega_squared);
	}
}

static void print_same(struct stats_table *table, size_t part, size_t same)
{
	if (table->n_same++ < SAME_NAMED_MAX || table->full) {
		fprintf(table->out, "\n%s: identical to %s\n", grouping_part_name(&table->data->grouping, part).text,
			grouping_part_name(&table->data->grouping, same).text);
	}
}

static void print_part(struct stats_table *table, size_t first, size_t n)
{
	const struct comparisons *all = table->comparisons;
	const struct grouping *grouping = &table->data->grouping;
	size_t part = grouping->groups[first].part, from = table->next;
	size_t same = table->full && !all->paired ? SIZE_MAX : comparisons_same_part(all, part);
	while (table->next < all->n && all->list[table->next].a->part == part) {
		table->next++;
	}
	if (same != SIZE_MAX) {
		print_same(table, part, same);
		return;
	}
	const struct part_name name = grouping_part_name(grouping, part);
	print_part_name(table->data, part, table->out);
	if (table->full) {
		fputc('\n', table->out);
	}
	for (size_t i = first; i < first + n; i++) {
		add_group(table, &grouping->groups[i]);
	}
	if (table->full) {
		grid_print_kpi(&table->rows, table->data, name.text, table->out);
		print_overall_fully(table, part);
		if (from < table->next) {
			fputc('\n', table->out);
		}
	}
	for (size_t i = from; i < table->next; i++) {
		add_comparison(table, &all->list[i]);
	}
	grid_print_kpi(&table->rows, table->data, name.text, table->out);
	if (!table->full) {
		print_overall_briefly(table, &all->overall[part]);
	}
}

static void print_two_way(const struct comparisons *comparisons, FILE *out)
{
	const struct two_way *two = &comparisons->two_way;
	if (comparisons->second_key != NULL) {
		fputs("\ntwo-way ANOVA of both keys; assumes normal errors with equal variances; type II\n", out);
		print_test(out, comparisons->data->grouping.key, &two->rows, two->rows.p, "main effect");
		print_test(out, comparisons->second_key, &two->columns, two->columns.p, "main effect");
		print_test(out, "interaction", &two->interaction, two->interaction.p,
			"whether the effect of one key depends on the other");
	} else if (comparisons->cell_missing) {
		fputs("\nno two-way ANOVA of both keys: some combinations of their values have no rows\n", out);
	}
}

/* Names the p-value that the column `Holm` corrects in a table with pairs. */
static const char *corrected_words(const struct comparisons *all)
{
	bool has_ranks = false, has_t = false;
	for (const struct comparison *comparison = all->list; comparison < all->list + all->n; comparison++) {
		has_ranks |= !isnan(comparison->holm_p) && comparison->can_rank;
		has_t |= !isnan(comparison->holm_p) && !comparison->can_rank;
	}
	if (has_t && has_ranks) {
		return "rank p (or p of the t-test, where the values are too few for a rank test)";
	}
	return has_t ? "p of the t-test (the values are too few for a rank test)" : "rank p";
}

/* Explains the columns. */
static void print_column_notes(const struct stats_table *table)
{
	const struct comparisons *all = table->comparisons;
	size_t n = all->n_tests;
	const char *s = n == 1 ? "" : "s", *more = table->full ? "" : FOR_CALLER(" [[--full|full=True]] prints more.");
	if (all->n == 0) {
		fprintf(table->out, "Nothing to compare: no two groups differ only in `%s`.\n", table->data->grouping.key);
	} else if (all->mixed) {
		fprintf(table->out, "%s for pairs; %s for independent runs. Holm: %s, adjusted for %zu comparison%s.%s\n",
			table->data->binary ? "exact: McNemar's test"
								: "t-test and rank p: paired t-test and Wilcoxon signed-rank test",
			table->data->binary ? "Fisher's" : "Welch's t-test and Mann-Whitney test",
			table->data->binary ? "p of the exact test" : corrected_words(all), n, s, more);
	} else if (table->data->binary) {
		fprintf(table->out, "%s. Holm: p of this test, adjusted for %zu comparison%s.%s\n",
			all->paired ? "McNemar: exact test of the pairs that differ" : "Fisher: exact test", n, s,
			table->full && all->paired ? " r: rank-biserial correlation." : "");
	} else if (all->paired) {
		fprintf(table->out,
			"t-test: p-value of the paired t-test. rank p: p-value of the Wilcoxon signed-rank test. Holm: %s, "
			"adjusted for %zu comparison%s. d_z: effect size (mean difference / its standard deviation).%s%s\n",
			corrected_words(all), n, s, table->full ? " r: rank-biserial correlation." : "", more);
	} else {
		fprintf(table->out,
			"Welch: p-value of Welch's t-test; Holm: the same, adjusted for %zu comparison%s. rank p: p-value of the "
			"Mann-Whitney test; rank Holm: the same, adjusted. g: Hedges' g, difference / standard deviation.%s%s\n",
			n, s,
			table->full ? " Tukey: adjusted for all pairs of a table, assumes equal variances. delta: Cliff's delta."
						: "",
			more);
	}
	if (table->any_doubt) {
		fprintf(table->out,
			"*: the t-test assumes normally distributed %s, but the Shapiro-Wilk test rejects this "
			"(p < .05). Use the rank test.\n",
			all->mixed        ? "values or differences"
				: all->paired ? "differences"
							  : "values");
	}
}

static void print_least_p(const struct comparisons *all, FILE *out)
{
	size_t most = 0;
	for (size_t i = 0; i < all->n; i++) {
		most = all->list[i].n > most && all->list[i].paired == 1 && !all->list[i].constant ? all->list[i].n : most;
	}
	const size_t needed = comparisons_pairs_needed(all);
	if (most == 1) {
		fprintf(out, "Intervals and tests need more than one pair%s.\n",
			all->data->request->sheet == NULL ? " (`replications: 10`)" : "");
	} else if (all->data->binary && most > 0 && all->n_tests > 0 && most < needed) {
		fprintf(out, "%zu pairs are too few for p < .05 in McNemar's test", most);
		if (all->n_tests == 1) {
			fprintf(out, ". Use at least %zu pairs.\n", needed);
		} else {
			fprintf(out,
				FOR_CALLER(" after Holm's correction for %zu comparisons. Use at least %zu pairs, or fewer comparisons "
						   "([[--against VALUE]], "
						   "[[--where KEY=VALUE]]).\n"),
				all->n_tests, needed);
		}
	}
}

/* Notes on comparisons that Holm's correction leaves out, and on numbers of pairs that are too small for it. */
static void print_test_notes(const struct comparisons *all, FILE *out)
{
	if (all->n_repeated > 0) {
		fprintf(out, "%zu comparison%s identical to another one, and count%s only once in Holm's correction.\n",
			all->n_repeated, all->n_repeated == 1 ? " is" : "s are", all->n_repeated == 1 ? "s" : "");
	}
	if (all->n_equal > 0) {
		fprintf(out,
			"%zu comparison%s between identical groups; this needs no test and does not count in Holm's correction.\n",
			all->n_equal, all->n_equal == 1 ? " is" : "s are");
	}
	if (all->n_undefined > 0) {
		fprintf(out, "%zu comparison%s no replication in which %s is defined in both groups.\n", all->n_undefined,
			all->n_undefined == 1 ? " has" : "s have", all->data->kpi);
	}
	print_least_p(all, out);
}

static void print_untested(const struct comparisons *comparisons, FILE *out)
{
	if (comparisons->n_constant > 0) {
		fprintf(out, "%zu comparison%s no test, because the runs within each group are all equal.\n",
			comparisons->n_constant, comparisons->n_constant == 1 ? " has" : "s have");
	}
	if (comparisons->n_refused > 0) {
		fprintf(out,
			FOR_CALLER(
				"%zu comparison%s no test, because a test could mislead. [[--words|words=True]] gives the reason.\n"),
			comparisons->n_refused, comparisons->n_refused == 1 ? " has" : "s have");
	}
}

void comparisons_print_tables(const struct comparisons *comparisons, bool listed, FILE *out)
{
	const struct kpi_data *data = comparisons->data;
	const struct grouping *grouping = &data->grouping;
	const struct compare_request *request = data->request;
	struct stats_table table = {.comparisons = comparisons,
		.data = data,
		.out = out,
		.full = request->full,
		.listed = listed,
		.names = memory_zeroed(grouping->n_levels, sizeof(*table.names))};
	const char *const *names = (const char *const *)grouping->names;
	size_t n_long = 0;
	for (size_t level = 0; level < grouping->n_levels; level++) {
		n_long += text_table_label(table.names[level], names, grouping->n_levels, level, n_long + 1);
	}
	char what[160];
	snprintf(what, sizeof(what),
		!comparisons->paired       ? "%s are independent of each other"
			: comparisons->mixed   ? "runs with the same seed are pairs; files with other seeds are independent"
			: request->n_paths > 1 ? "pairs are runs with the same seed, which share their random numbers"
			: request->pair == NULL
			? "pairs are runs with the same replication number, which share their random numbers"
			: "pairs are rows with the same %.100s",
		!comparisons->paired ? (request->sheet != NULL ? "rows" : "runs") : request->pair);
	print_title(data, what, out);
	fputs(table.full || grouping->n_parts > 1 ? "" : "\n", out);
	for (size_t first = 0, n; first < grouping->n; first += n) {
		n = grouping_part_size(grouping, first);
		print_part(&table, first, n);
	}
	if (!table.full && table.n_same > SAME_NAMED_MAX) {
		fprintf(out,
			FOR_CALLER(
				"\nFurther settings with the same results as a setting above: %zu ([[--full|full=True]] lists them)\n"),
			table.n_same - SAME_NAMED_MAX);
	}
	if (table.full || request->n_by == 2) { /* the request names both keys */
		print_two_way(comparisons, out);
	}
	n_long = 0;
	for (size_t level = 0; level < grouping->n_levels; level++) {
		if (text_table_label(table.names[level], names, grouping->n_levels, level, n_long + 1)) {
			fprintf(out, "%s(%zu)  ", n_long == 0 ? "\n" : "", n_long + 1);
			text_table_explain(out, names, grouping->n_levels, level);
			fputc('\n', out);
			n_long++;
		}
	}
	free(table.names);
	fputc('\n', out);
	if (!listed) {
		fprintf(out,
			FOR_CALLER(
				"%zu values have %zu differences: [[--against VALUE]] prints the differences from one value, [[--full|full=True]] and [[--csv|csv=True]] "
				"print all.\n"),
			grouping->n_levels, grouping->n_levels * (grouping->n_levels - 1) / 2);
	}
	bool has_interval = false;
	for (size_t i = 0; i < grouping->n; i++) {
		has_interval |= !isnan(grouping->groups[i].cell->estimate.low);
	}
	listed = listed && (comparisons->n == 0 || comparisons->n_constant + comparisons->n_refused < comparisons->n);
	if (has_interval) {
		print_interval_note(data, comparisons->paired && comparisons->n > 0, out);
	}
	if (listed) {
		print_column_notes(&table);
	}
	if (listed && comparisons->paired) {
		print_test_notes(comparisons, out);
	}
	print_untested(comparisons, out);
	print_run_notes(data, out);
}

void single_point_print(const struct kpi_data *data, FILE *out)
{
	const struct group *group = data->grouping.groups;
	const struct interval mean = data->grouping.n > 0 ? kpi_interval(data, group, .95) : NO_ESTIMATE;
	print_kpi(out, data->kpi, data->share ? "" : data->column.unit);
	fprintf(out, " over %zu run%s", mean.n, mean.n == 1 ? "" : "s");
	if (mean.n > 0) {
		const struct spread spread = kpi_spread(data, group->cell);
		char words[32];
		snprintf(words, sizeof(words), "%.6g", mean.mean);
		fprintf(out, ": mean %s", worst_marked(group->cell->worst, words, words, sizeof(words)));
		if (group->cell->unbounded) {
			fputs(": the event never happened, so the probability has no upper bound", out);
		} else if (mean.n > 1 && !isnan(mean.low)) {
			fprintf(out, " [%.6g, %.6g] (95 %%), sd %.4g, median %.6g", mean.low, mean.high, spread.sd,
				spread.quartiles[1].mean);
		}
	}
	fputc('\n', out);
	if (data->request->latex != NULL && mean.n > 0) {
		struct grid table = {0};
		grid_row(&table);
		grid_text(&table, CELL_NAME, NAMED("KPI"), data->kpi);
		grid_number(&table, CELL_COUNT, NAMED("n"), (double)mean.n);
		grid_mean(&table, "mean", &mean, group->cell->worst);
		grid_print_kpi(&table, data, "", out);
	}
	print_caveats(data, &data->grouping.pivot, CAVEATS_ALL, out);
	fputs("Nothing is swept, so that there is nothing to compare.\n", out);
}
