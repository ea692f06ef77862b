#include "table_parts.h"

#include "base/for_python.h"
#include "runs/study_keys.h"

#include <math.h>
#include <string.h>

const char *p_words(double p, char out[24])
{
	if (isnan(p)) {
		return "no test";
	}
	snprintf(out, 24, p < 1e-4 ? "p < 0.0001" : "p = %.4f", p);
	return out;
}

void grid_group_troubles(struct grid *rows, const char *name, const struct group *groups, size_t n)
{
	unsigned gaps = 0;
	bool has_unsafe = false, has_failed = false;
	for (size_t i = 0; i < n; i++) {
		const struct run_counts *counts = &groups[i].cell->counts;
		gaps |= cell_troubles(groups[i].cell) | (counts->n_doubtful > 0 ? 1U << GAP_OF_WAIT : 0);
		has_unsafe |= counts->n_ended[VERDICT_UNSAFE] > 0;
		has_failed |= counts->n_ended[VERDICT_FAILED] > 0;
	}
	char words[256] = "";
	text_append(words, sizeof(words), "%s%s%s", has_unsafe ? "; were unsafe" : "", has_failed ? "; failed" : "",
		gaps != 0 ? "; " : "");
	gaps_list(gaps, words, sizeof(words));
	rows->blank = false;
	grid_text(rows, CELL_WORDS, NAMED(NULL, name, name), words + strspn(words, "; "));
}

void grid_troubles(struct grid *rows, const char *name, const struct pivot_cell *cell)
{
	grid_group_troubles(rows, name, &(struct group){.cell = cell}, 1);
}

void print_difference(FILE *out, double size, const struct quantity *quantity)
{
	char digits[32];
	digits_words(size * quantity->scale, digits);
	bool rate = strncmp(quantity->unit, "1/", 2) == 0;
	const char *unit = !quantity->share ? quantity->unit + rate
		: strcmp(digits, "1") == 0      ? "percentage point"
										: "percentage points";
	fprintf(out, "%s%s%s", digits, unit[0] == '\0' || rate ? "" : " ", unit);
}

const char *test_words(const struct test *test, double p, int digits, char out[TEST_WORDS_MAX])
{
	char words[24];
	if (isnan(test->p)) {
		snprintf(out, TEST_WORDS_MAX, "no test: too few values, or all are equal");
	} else if (isnan(test->df_error)) {
		snprintf(out, TEST_WORDS_MAX, "chi^2(%.4g) = %.*g, %s", test->df, digits, test->statistic, p_words(p, words));
	} else {
		snprintf(out, TEST_WORDS_MAX, "F(%.4g, %.4g) = %.*g, %s", test->df, test->df_error, digits, test->statistic,
			p_words(p, words));
	}
	return out;
}

void print_kpi(FILE *out, const char *kpi, const char *unit)
{
	fprintf(out, unit[0] != '\0' ? "%s (%s)" : "%s", kpi, unit);
}

void print_title(const struct kpi_data *data, const char *what, FILE *out)
{
	print_kpi(out, data->kpi,
		data->binary      ? (data->request->sheet != NULL ? "share of rows" : "share of runs")
			: data->share ? ""
						  : frame_column(&data->frame, data->kpi)->unit);
	fprintf(out, "%s%s; %s\n", data->frame.n_factors > 0 ? " by " : "", data->grouping.key, what);
}

void grid_print_kpi(struct grid *grid, const struct kpi_data *data, const char *rest, FILE *out)
{
	const struct column *column = frame_column(&data->frame, data->kpi);
	const char *unit = data->share || column->sort == SORT_SHARE ? "share" : column->unit;
	const struct quantity quantity = frame_quantity(&data->frame, column, 1);
	char title[2 * sizeof(struct part_name)];
	snprintf(title, sizeof(title), unit[0] == '\0' || strcmp(unit, "1") == 0 ? "%s" : "%s (%s)", quantity.name, unit);
	text_append(title, sizeof(title), "%s%s", rest[0] != '\0' ? "; " : "", rest);
	grid_print(grid, title, data->request->latex, out);
}

void print_caveats(const struct kpi_data *data, const struct pivot *pivot, unsigned parts, FILE *out)
{
	char text[CAVEATS_BYTES] = "";
	pivot_caveats(pivot, parts, text, sizeof(text));
	grid_print_note(text, data->request->latex, out);
}

void print_part_name(const struct kpi_data *data, size_t part, FILE *out)
{
	const struct part_name name = grouping_part_name(&data->grouping, part);
	if (name.text[0] != '\0') {
		fprintf(out, "\n%s\n", name.text);
	}
}

void print_interval_note(const struct kpi_data *data, bool compared, FILE *out)
{
	bool full = data->request->full;
	if (data->binary) {
		fprintf(out, "Confidence intervals of fractions of runs: Wilson%s. Of differences: Newcombe.\n",
			full ? "; exact: Clopper and Pearson" : "");
	} else if (data->request->bootstrap) {
		fputs(
			"Confidence intervals of means: BCa bootstrap from 10,000 resamples (from all resamples for 7 values or fewer).\n",
			out);
	} else if (!data->share) {
		fprintf(out, "Confidence intervals: Student's t%s.\n", full ? " for means, order statistics for medians" : "");
	} else {
		fprintf(out, "Confidence intervals of mean proportions: Student's t over runs, on the logit scale.%s\n",
			compared ? " Of differences: Student's t." : "");
	}
}

void print_run_notes(const struct kpi_data *data, FILE *out)
{
	struct search_keys search;
	if (frame_searches(&data->frame, &search)) {
		fputs(
			FOR_CALLER(
				"A search runs a value only in the replications that need it, so means near a limit can be biased. Without "
				"[[--kpi]], `synod stats` prints the limits.\n"),
			out);
	}
	size_t n_duplicates = data->grouping.pivot.n_duplicates;
	if (n_duplicates > 0 && data->request->pair != NULL) {
		const char *over = data->averaged_over;
		fprintf(out, "Rows with the same %s and %s are averaged%s%s.\n", data->request->pair, data->grouping.key,
			over[0] != '\0' ? "; they differ in " : "", over);
	} else if (n_duplicates > 0) {
		fprintf(out, "%zu row%s left out, because another row has the same settings and replication.\n", n_duplicates,
			n_duplicates == 1 ? " is" : "s are");
	}
	const struct pivot *pivot = &data->grouping.pivot;
	const enum compare_instead instead = data->request->instead;
	unsigned parts = CAVEATS_OF_RUNS | (data->request->format == COMPARE_WORDS ? CAVEATS_OF_CHANCE : 0);
	if (data->request->format == COMPARE_WORDS || instead != INSTEAD_NOTHING) {
		parts |= CAVEATS_UNMARKED;
	}
	if (instead == INSTEAD_NOTHING) {
		parts |= CAVEATS_ALL;
	} else if (instead != INSTEAD_SURVIVAL) {
		parts |= CAVEATS_OF_VALUES;
	} else {
		parts |= CAVEATS_OF_WORST;
	}
	print_caveats(data, pivot, parts, out);
	if (instead == INSTEAD_NOTHING && data->request->format == COMPARE_TABLES &&
		pivot->counts.n_lacking[LACK_NEVER] > 0) {
		fprintf(out, "Groups with missing values are not tested.%s\n", FOR_CALLER(pivot_instead(pivot)));
	}
}
