#include "tables.h"

#include "base/memory.h"
#include "json_writer.h"
#include "latex_text.h"
#include "statistics/power_law.h"
#include "table_parts.h"
#include "statistics/estimates.h"
#include "results/where.h"

#include <gsl/gsl_cdf.h>
#include <gsl/gsl_sort_double.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#define RANGE_BYTES 500

/* The means of a part by the key's numbers, and the line through at least three of them. */
struct line {
	size_t part, n;
	size_t first, end;  /* of its groups */
	size_t n_cut_short; /* values of the key at which answers or events never came */
	double unanswered;  /* the largest share of items at one of them */
	bool logarithmic;
	struct fit fit;
	enum power_law law;
	double least_x, most_x;
};

/* The test of a slope, with Holm's correction for the lines of all parts. */
struct slope_test {
	double p;
	size_t n_tests;
};

/* The residuals of three means have a shape that follows from the spacing alone, so their tests say nothing. */
static bool has_tested_residuals(const struct fit *fit)
{
	return fit->slope.n > 3 && !isnan(fit->normal_p);
}

/* Diverged runs give means whose squares no double holds. */
static bool is_beyond_doubles(const struct fit *fit)
{
	return !isfinite(fit->slope.low) || !isfinite(fit->slope.high);
}

static bool fits_badly(const struct fit *fit)
{
	return has_tested_residuals(fit) && (fit->normal_p < .05 || fit->runs_p < .05);
}

/* Appends a sentence on the limits of an exponent, unless the data fit a power law. */
static void say_range(const struct kpi_data *data, const struct line *line, char *out, size_t size)
{
	if (line->law == POWER_LAW_FITS) {
		return;
	}
	const struct factor *factor = &data->frame.factors[frame_factor(&data->frame, data->grouping.key)];
	char least[LABEL_MAX], most[LABEL_MAX];
	const char *unit = factor->unit != NULL && strcmp(factor->unit, "nodes") != 0 ? factor->unit : "";
	number_words(least, line->least_x, unit);
	number_words(most, line->most_x, unit);
	text_append(out, size, "%s, so the exponent holds only for %s from %s to %s, and its interval %s curvature.",
		line->law == POWER_LAW_REJECTED ? "The data follow no power law" : "Single runs cannot test the power law",
		data->grouping.key, least, most, line->law == POWER_LAW_REJECTED ? "reflects" : "may reflect");
}

static void print_doubt(FILE *out, const struct fit *fit)
{
	if (!has_tested_residuals(fit)) {
		return;
	}
	char normal[24], runs[24];
	fprintf(out, "    residuals: Shapiro-Wilk test %s, Wald-Wolfowitz test of their signs %s",
		p_words(fit->normal_p, normal), p_words(fit->runs_p, runs));
	fprintf(out, "%s\n", fits_badly(fit) ? ": a straight line does not fit well" : "");
}

static void print_table(const struct kpi_data *data, const struct line *line, FILE *out)
{
	const struct fit *fit = &line->fit;
	print_part_name(data, line->part, out);
	if (line->n < 3) {
		fprintf(out, "  a line needs means at three or more values of %s, but the KPI has only %zu\n",
			data->grouping.key, line->n);
		return;
	}
	if (is_beyond_doubles(fit)) {
		fputs("  the means are too large or too small for a line\n", out);
		return;
	}
	char explained[32];
	snprintf(
		explained, sizeof(explained), isnan(fit->r_squared) ? "all means are equal" : "R^2 = %.6f", fit->r_squared);
	fprintf(out, "  %s %.7g [%.7g, %.7g], %s %.7g, %s, over %zu values of %s\n",
		line->logarithmic ? "exponent" : "slope", fit->slope.mean, fit->slope.low, fit->slope.high,
		line->logarithmic ? "factor" : "intercept", line->logarithmic ? exp(fit->intercept.mean) : fit->intercept.mean,
		explained, line->n, data->grouping.key);
	print_doubt(out, fit);
	char range[RANGE_BYTES] = "";
	say_range(data, line, range, sizeof(range));
	fprintf(out, range[0] == '\0' ? "%s" : "    %s\n", range);
}

static void add_line(const struct kpi_data *data, const struct line *line, struct grid *parts)
{
	const struct fit *fit = &line->fit;
	const struct json_member members[] = {
		{line->logarithmic ? "exponent" : "slope", fit->slope.mean},
		{"low", fit->slope.low},
		{"high", fit->slope.high},
		line->logarithmic ? (struct json_member){"factor", exp(fit->intercept.mean)}
						  : (struct json_member){"intercept", fit->intercept.mean},
		{"r_squared", fit->r_squared},
		{"shapiro_wilk_p", fit->normal_p},
		{"runs_p", fit->runs_p},
	};
	grid_part_row(parts, data, line->part);
	parts->cells[parts->n_cells - 1].names.heading = data->grouping.n_parts > 1 ? "" : NULL;
	grid_number(parts, CELL_COUNT, NAMED("values", "values"), (double)line->n);
	const char *headings[] = {members[0].name, "95 % low", "high", members[3].name, "R squared", NULL, NULL};
	parts->blank = line->n < 3;
	for (size_t i = 0; i < sizeof(members) / sizeof(*members); i++) {
		grid_number(parts, CELL_NUMBER, NAMED(headings[i], members[i].name), members[i].value);
	}
	if (line->logarithmic) {
		static const char *const laws[] = {"fits", "untested", "rejected"};
		grid_text(parts, CELL_WORDS, NAMED("power law", "power_law"), laws[line->law]);
	}
	grid_group_troubles(parts, "troubles", &data->grouping.groups[line->first], line->end - line->first);
}

static void print_words(const struct kpi_data *data, const struct line *line, struct slope_test test, FILE *out)
{
	const struct fit *fit = &line->fit;
	const struct part_name name = grouping_part_name(&data->grouping, line->part);
	struct quantity quantity = frame_quantity(&data->frame, frame_column(&data->frame, data->kpi), 1);
	fprintf(out, "%s%s%s ", name.text, name.text[0] == '\0' ? "" : ": ", quantity.name);
	if (line->n < 3) {
		fprintf(out,
			"has a mean at only %zu of the values of %s, which is too few for a "
			"line.\n",
			line->n, data->grouping.key);
		return;
	}
	if (is_beyond_doubles(fit)) {
		fputs("has means that are too large or too small for a line.\n", out);
		return;
	}
	double scale = line->logarithmic ? 1 : quantity.scale;
	const struct factor *factor = &data->frame.factors[frame_factor(&data->frame, data->grouping.key)];
	char written[VALUE_MAX], per[LABEL_MAX], by[32], low[32], high[32];
	snprintf(per, sizeof(per), "per %s ", value_written(written, 1, factor->unit) ? factor->unit : "unit");
	const char *verb = !line->logarithmic ? "changed by" : fit->slope.mean > 0 ? "grew as" : "fell as";
	if (isnan(fit->r_squared) && line->n_cut_short == 0) {
		fprintf(out, "had the same mean at all %zu values of %s.\n", line->n, data->grouping.key);
		return;
	}
	if (test.p < .05 && line->n_cut_short == 0) {
		fputs(verb, out);
	} else {
		fprintf(out, "has an uncertain %s:", line->logarithmic ? "exponent" : "slope");
	}
	char corrected[100] = "", p[24];
	if (test.n_tests > 1) {
		snprintf(corrected, sizeof(corrected), "; %s after Holm's correction for %zu lines", p_words(test.p, p),
			test.n_tests);
		text_append(corrected, sizeof(corrected), "; the interval is not corrected");
	}
	if (line->logarithmic) {
		fprintf(out, " the power %s", digits_words(fit->slope.mean, by));
	} else {
		fputc(' ', out);
		print_difference(out, fit->slope.mean, &quantity);
	}
	fprintf(out, " (95 %% CI %s to %s) %sof %s (least squares through %s%zu means%s%s).",
		digits_words(fit->slope.low * scale, low), digits_words(fit->slope.high * scale, high),
		line->logarithmic ? "" : per, data->grouping.key, line->logarithmic ? "the logarithms of " : "", line->n,
		corrected, fits_badly(fit) ? "; the residuals show that this line does not fit well" : "");
	char range[RANGE_BYTES] = "";
	say_range(data, line, range, sizeof(range));
	fprintf(out, range[0] == '\0' ? "%s" : " %s", range);
	if (line->n_cut_short > 0) {
		fprintf(out, " At %zu of the values, the mean lacks answers or events that never came", line->n_cut_short);
		if (line->unanswered > 0) {
			fprintf(out, ": up to %.3g %% of the items were unanswered", 100 * line->unanswered);
		}
		fputc('.', out);
	}
	fputc('\n', out);
}

static bool begins_with_number(const char *text)
{
	char *end;
	strtod(text, &end);
	return end != text;
}

/* Reads the key's levels as numbers. Fails with an error if one is not a number, or has no logarithm. */
static bool read_numbers(const struct kpi_data *data, bool logarithmic, double *numbers, struct results_error *error)
{
	const struct grouping *grouping = &data->grouping;
	const char *wrong = NULL; /* beside `{kind: uniform}`, the file has `1 ms` as a text, too */
	for (size_t level = 0; level < grouping->n_levels; level++) {
		bool good = level_number(grouping->levels[level], &numbers[level]) && (!logarithmic || numbers[level] > 0);
		if (!good && (wrong == NULL || (begins_with_number(wrong) && !begins_with_number(grouping->names[level])))) {
			wrong = grouping->names[level];
		}
	}
	if (wrong != NULL) {
		return FAILURE(error, "%.100s = %.100s: a line can only be fitted to numbers%s", grouping->key, wrong,
			logarithmic ? " above 0 for a power law" : "");
	}
	for (size_t i = 0; i < grouping->n && logarithmic; i++) {
		double mean = grouping->groups[i].cell->estimate.mean;
		if (mean <= 0) {
			return FAILURE(error, "%.100s is %g at %.100s = %.100s, but a logarithm needs a value above 0", data->kpi,
				mean, grouping->key, grouping->names[grouping->groups[i].level]);
		}
	}
	return true;
}

/* Prints the line of the part that begins with group *at, and sets *at to the next part. */
static struct line fit_part(const struct kpi_data *data, const double *numbers, bool logarithmic, size_t *at)
{
	const struct grouping *grouping = &data->grouping;
	struct line line = {.part = grouping->groups[*at].part, .first = *at, .logarithmic = logarithmic};
	double *x = memory_zeroed(2 * grouping->n_levels, sizeof(*x)), *y = x + grouping->n_levels;
	struct power_point *points = memory_zeroed(grouping->n_levels, sizeof(*points));
	for (; *at < grouping->n && grouping->groups[*at].part == line.part; ++*at) {
		struct interval mean = grouping->groups[*at].cell->estimate;
		line.n_cut_short += (grouping->groups[*at].cell->gaps & ~(1U << GAP_OF_MEMBERS)) != 0;
		line.unanswered = fmax(line.unanswered, grouping->groups[*at].cell->unanswered);
		if (mean.n > 0) {
			x[line.n] = numbers[grouping->groups[*at].level];
			points[line.n] = (struct power_point){x[line.n], grouping->groups[*at].cell};
			y[line.n++] = mean.mean;
		}
	}
	line.end = *at;
	gsl_sort2(x, 1, y, 1, line.n); /* zipped numbers have any order, and may repeat */
	line.n = line.n > 0 && x[0] == x[line.n - 1] ? 1 : line.n;
	if (line.n >= 3) {
		line.fit = stats_fit(x, y, line.n, logarithmic);
		line.law = logarithmic ? power_law_test(points, line.n) : POWER_LAW_FITS;
		line.least_x = x[0];
		line.most_x = x[line.n - 1];
	}
	free(points);
	free(x);
	return line;
}

/* The p-value of the t-test to which the slope's interval belongs. */
static double slope_p(const struct line *line)
{
	const struct interval *slope = &line->fit.slope;
	const double df = (double)line->n - 2, error = (slope->high - slope->mean) / gsl_cdf_tdist_Qinv(.025, df);
	if (!(error > 0)) {
		return slope->mean == 0 ? 1 : 0;
	}
	return 2 * gsl_cdf_tdist_Q(fabs(slope->mean) / error, df);
}

/* The note below a table for LaTeX. */
static void print_ranges(const struct kpi_data *data, const struct line *lines, size_t n)
{
	char note[CAVEATS_BYTES] = "";
	for (size_t i = 0; i < n && strlen(note) + 2 * (size_t)RANGE_BYTES < sizeof(note); i++) {
		const struct part_name name = grouping_part_name(&data->grouping, lines[i].part);
		if (lines[i].law != POWER_LAW_FITS) {
			text_append(note, sizeof(note), "%s%.400s%s", note[0] != '\0' ? " " : "", name.text,
				name.text[0] != '\0' ? ": " : "");
			say_range(data, &lines[i], note, sizeof(note));
		}
	}
	latex_print_note(note, data->request->latex);
}

static void print_lines(
	const struct kpi_data *data, const double *numbers, bool logarithmic, struct grid *parts, FILE *out)
{
	struct line *lines = memory_zeroed(data->grouping.n_parts, sizeof(*lines));
	double *p = memory_zeroed(data->grouping.n_parts, sizeof(*p));
	size_t n = 0, n_tests = 0;
	for (size_t i = 0; i < data->grouping.n; n++) {
		lines[n] = fit_part(data, numbers, logarithmic, &i);
		p[n] = lines[n].n < 3 || is_beyond_doubles(&lines[n].fit) ? (double)NAN : slope_p(&lines[n]);
		n_tests += !isnan(p[n]);
	}
	holm_adjust(p, n);
	for (size_t i = 0; i < n; i++) {
		if (data->request->format == COMPARE_WORDS) {
			print_words(data, &lines[i], (struct slope_test){p[i], n_tests}, out);
		} else if (data->request->format == COMPARE_JSON || data->request->latex != NULL) {
			add_line(data, &lines[i], parts);
		} else {
			print_table(data, &lines[i], out);
		}
	}
	if (data->request->latex != NULL) {
		grid_print_kpi(parts, data, "", out);
		print_ranges(data, lines, n);
	}
	free(p);
	free(lines);
}

/* Notes the keys that vary together with the fitted one. */
static void print_partners(const struct kpi_data *data, FILE *out)
{
	const char *partners[FACTORS_MAX];
	size_t n = 0;
	for (size_t f = 0; f < data->frame.n_factors; f++) {
		const struct factor *factor = &data->frame.factors[f];
		if ((data->grouping.key_bits >> f & 1) != 0 && factor->n_levels > 1 &&
			strcmp(factor->name, data->grouping.key) != 0) {
			partners[n++] = factor->name;
		}
	}
	char list[1000] = "";
	for (size_t i = 0; i < n; i++) {
		list_append(list, sizeof(list), partners[i], i, n);
	}
	if (n > 0) {
		fprintf(out, "note: %s %s together with %s, so the line includes %s effect\n", list, n == 1 ? "varies" : "vary",
			data->grouping.key, n == 1 ? "its" : "their");
	}
}

int fit_print(const struct kpi_data *data, bool logarithmic, FILE *out, struct results_error *error)
{
	double *numbers = memory_zeroed(data->grouping.n_levels, sizeof(*numbers));
	if (!read_numbers(data, logarithmic, numbers, error)) {
		free(numbers);
		return WRONG_REQUEST;
	}
	enum compare_format format = data->request->format;
	struct grid parts = {0};
	if (format == COMPARE_TABLES) {
		print_title(data, logarithmic ? "mean = factor * value^exponent" : "mean = intercept + slope * value", out);
	}
	print_lines(data, numbers, logarithmic, &parts, out);
	if (format == COMPARE_JSON) {
		json_print_parts(data, &parts, out);
	} else if (format == COMPARE_TABLES) {
		fputs("\nLeast squares through the means over runs. Intervals: 95 %, Student's t with n - 2 degrees of freedom "
			  "for n values.\n",
			out);
	}
	if (format != COMPARE_JSON) {
		print_partners(data, out);
		print_run_notes(data, out);
	}
	free(numbers);
	return 0;
}
