#include "tables.h"

#include "base/for_python.h"
#include "base/memory.h"
#include "json_writer.h"
#include "table_parts.h"
#include "statistics/survival.h"

#include <assert.h>
#include <math.h>
#include <stdlib.h>

/* A run that lacks one of its events is censored at the end of its observation. The caller frees the lifetimes. */
static struct lifetimes read_lifetimes(const struct kpi_data *data, const struct pivot_cell *cell)
{
	struct lifetimes read = {memory_zeroed(cell->n_replications, sizeof(struct lifetime)), 0};
	for (size_t i = 0; i < (cell->identical ? 1 : cell->n_replications); i++) {
		const size_t row = cell->replications[i].row;
		const double end = data->watched[row];
		const double value = frame_awaits_event(&data->frame, data->kpi, row) ? (double)NAN
																			  : cell->replications[i].value;
		if (!isnan(value) || !isnan(end)) { /* else the run failed, or the event was impossible */
			read.lifetimes[read.n++] = (struct lifetime){isnan(value) ? end : value, isnan(value)};
		}
	}
	return read;
}

/* Kaplan and Meier's curve of a group. */
struct curve {
	char name[LEVEL_WORDS_MAX];
	size_t n, n_never, n_steps;
	struct survival_step *steps;
	const struct pivot_cell *cell;
};

/* The curves of a part's groups, and the test whether they are equal. */
struct curves {
	struct curve *curves;
	size_t n;
	struct test log_rank;
};

static struct curve curve_of(struct lifetimes *group)
{
	struct curve curve = {
		.n = group->n, .n_never = group->n, .steps = memory_zeroed(group->n + 1, sizeof(*curve.steps))};
	curve.n_steps = survival_curve(group->lifetimes, group->n, curve.steps);
	for (size_t i = 0; i < curve.n_steps; i++) {
		curve.n_never -= curve.steps[i].n_events;
	}
	return curve;
}

static double time_at(const struct curve *curve, double share)
{
	return survival_time(curve->steps, curve->n_steps, share);
}

static void add_step(const struct survival_step *step, struct grid *steps)
{
	grid_row(steps);
	grid_number(steps, CELL_NUMBER, NAMED(.json = "time"), step->time);
	grid_number(steps, CELL_COUNT, NAMED(.json = "at_risk"), (double)step->n_at_risk);
	grid_number(steps, CELL_COUNT, NAMED(.json = "events"), (double)step->n_events);
	grid_number(steps, CELL_NUMBER, NAMED(.json = "share"), step->share);
	grid_number(steps, CELL_NUMBER, NAMED(.json = "low"), step->low);
	grid_number(steps, CELL_NUMBER, NAMED(.json = "high"), step->high);
}

/* Adds the times at which a quarter, half and three quarters of the runs have had the event. */
static void add_curve(const char *key, const struct curve *curve, struct grid *rows)
{
	static const double shares[] = {.75, .5, .25};
	static const struct cell_names names[] = {{"a quarter"}, {"half", "median"}, {"3 quarters"}};
	grid_row(rows);
	grid_text(rows, CELL_SETTING, NAMED(key, "value"), curve->name);
	grid_number(rows, CELL_COUNT, NAMED("runs", "n"), (double)curve->n);
	grid_number(rows, CELL_COUNT, NAMED("never", "never"), (double)curve->n_never);
	for (size_t i = 0; i < 3; i++) {
		struct grid_cell *cell = grid_number(rows, CELL_NUMBER, names[i], time_at(curve, shares[i]));
		if (isnan(cell->number)) {
			cell_show(cell, "beyond");
		}
	}
	const struct survival_step *last = curve->n_steps == 0 ? NULL : &curve->steps[curve->n_steps - 1];
	char left[100];
	snprintf(left, sizeof(left), "%s", curve->n == 0 ? "-" : last != NULL ? "none" : "all");
	if (last != NULL && last->share == 0 && curve->n_never > 0) {
		snprintf(left, sizeof(left), "none still observed");
	} else if (last != NULL && last->share > 0) {
		snprintf(left, sizeof(left), "%.3g [%.3g, %.3g] after %.5g s", last->share, last->low, last->high, last->time);
	}
	grid_text(rows, CELL_WORDS, NAMED("left at the end"), left);
	struct grid *steps = grid_inner(rows, "steps");
	for (size_t i = 0; i < curve->n_steps; i++) {
		add_step(&curve->steps[i], steps);
	}
}

static void print_table(const struct kpi_data *data, size_t part, const struct curves *all, FILE *out)
{
	char words[TEST_WORDS_MAX];
	print_part_name(data, part, out);
	struct grid rows = {0};
	for (size_t i = 0; i < all->n; i++) {
		add_curve(data->grouping.key, &all->curves[i], &rows);
	}
	fputc('\n', out);
	grid_print_kpi(&rows, data, grouping_part_name(&data->grouping, part).text, out);
	if (all->n == 1) {
		return;
	}
	fprintf(out, "\nlog-rank test%s%s\n", isnan(all->log_rank.p) ? ": " : "  ",
		isnan(all->log_rank.p) ? "too few different times to compare"
							   : test_words(&all->log_rank, all->log_rank.p, 5, words));
}

/* The log-rank tests of all parts, after Holm's correction. */
struct corrected {
	double *p; /* by part */
	size_t n_tests;
};

static void print_words(
	const struct kpi_data *data, size_t part, const struct curves *all, const struct corrected *corrected, FILE *out)
{
	const struct test *test = &all->log_rank;
	char p[24], median[32];
	const struct part_name name = grouping_part_name(&data->grouping, part);
	struct quantity quantity = frame_quantity(&data->frame, frame_column(&data->frame, data->kpi), 1);
	fprintf(out, "%s%s%s: ", name.text, name.text[0] == '\0' ? "" : ": ", quantity.name);
	for (size_t i = 0; i < all->n; i++) {
		const struct curve *curve = &all->curves[i];
		double half = time_at(curve, .5);
		if (isnan(half)) {
			fprintf(out, "%sno median with %s", i == 0 ? "" : ", ", curve->name);
		} else {
			fprintf(out, "%smedian %s s with %s", i == 0 ? "" : ", ", digits_words(half, median), curve->name);
		}
		fprintf(out, " (an event is missing in %zu of %zu runs)", curve->n_never, curve->n);
	}
	fprintf(out, "; Kaplan-Meier, log-rank test: ");
	if (isnan(test->p)) {
		fputs("too few different times to compare.\n", out);
	} else {
		fprintf(out, "chi^2(%g) = %.2f, %s", test->df, test->statistic, p_words(corrected->p[part], p));
		if (corrected->n_tests > 1) {
			fprintf(out, " after Holm's correction for %zu tests", corrected->n_tests);
		}
		fprintf(out, "%s.\n", corrected->p[part] < .05 ? "" : ", so the curves do not differ significantly");
	}
}

static void add_part(const struct kpi_data *data, size_t part, const struct curves *all, struct grid *parts)
{
	grid_part_row(parts, data, part);
	struct grid *groups = grid_inner(parts, "groups");
	for (size_t i = 0; i < all->n; i++) {
		add_curve(data->grouping.key, &all->curves[i], groups);
		grid_troubles(groups, "troubles", all->curves[i].cell);
	}
	grid_test(parts, "log_rank", &all->log_rank);
}

/* Reads and tests the n groups from `first` on. Of one run or one value each there is nothing to test. */
static struct curves read_part(const struct kpi_data *data, size_t first, size_t n)
{
	struct curves all = {.curves = memory_zeroed(n, sizeof(*all.curves)), .n = n};
	struct lifetimes *groups = memory_zeroed(n, sizeof(*groups));
	size_t most = 0;
	bool varies = false;
	for (size_t i = 0; i < n; i++) {
		const struct group *group = &data->grouping.groups[first + i];
		groups[i] = read_lifetimes(data, group->cell);
		all.curves[i] = curve_of(&groups[i]);
		all.curves[i].cell = group->cell;
		if (data->request->format == COMPARE_WORDS) {
			grouping_level_words(&data->grouping, group->level, all.curves[i].name);
		} else {
			snprintf(all.curves[i].name, LEVEL_WORDS_MAX, "%s",
				data->frame.n_factors > 0 ? data->grouping.names[group->level] : "all");
		}
		most = groups[i].n > most ? groups[i].n : most;
		varies |= groups[i].n > 0 && (!group->cell->constant || groups[i].n > group->cell->estimate.n);
	}
	all.log_rank = most > 1 ? survival_log_rank(groups, n) : NO_TEST;
	if (!varies) {
		all.log_rank.statistic = all.log_rank.p = NAN;
	}
	for (size_t i = 0; i < n; i++) {
		free(groups[i].lifetimes);
	}
	free(groups);
	return all;
}

/* For JSON, the parts are added to `parts`. */
static void print_parts(const struct kpi_data *data, struct grid *parts, FILE *out)
{
	const struct grouping *grouping = &data->grouping;
	struct curves *all = memory_zeroed(grouping->n_parts, sizeof(*all));
	struct corrected corrected = {memory_zeroed(grouping->n_parts, sizeof(double)), 0};
	for (size_t part = 0, first = 0; part < grouping->n_parts; first += all[part++].n) {
		assert(grouping->groups[first].part == part);
		all[part] = read_part(data, first, grouping_part_size(grouping, first));
		corrected.p[part] = all[part].log_rank.p;
		corrected.n_tests += !isnan(corrected.p[part]);
	}
	holm_adjust(corrected.p, grouping->n_parts);
	for (size_t part = 0; part < grouping->n_parts; part++) {
		if (data->request->format == COMPARE_JSON) {
			add_part(data, part, &all[part], parts);
		} else if (data->request->format == COMPARE_WORDS) {
			print_words(data, part, &all[part], &corrected, out);
		} else {
			print_table(data, part, &all[part], out);
		}
		for (size_t i = 0; i < all[part].n; i++) {
			free(all[part].curves[i].steps);
		}
		free(all[part].curves);
	}
	free(corrected.p);
	free(all);
}

int survival_print(const struct kpi_data *data, FILE *out, struct results_error *error)
{
	const struct grouping *grouping = &data->grouping;
	if (data->column.sort != SORT_TIME || data->watched == NULL) {
		return REFUSAL(error,
			FOR_CALLER(
				"[[--survival|survival=True]] needs the time of an event that some runs never reach, such as recovery_s, detection_s or "
				"first_violation_s; %.100s is not such a time"),
			data->kpi);
	}
	struct grid parts = {0};
	enum compare_format format = data->request->format;
	if (format == COMPARE_TABLES) {
		print_title(data, "runs that still await an event are censored at their end", out);
	}
	print_parts(data, &parts, out);
	if (format == COMPARE_JSON) {
		json_print_parts(data, &parts, out);
		return 0;
	}
	const char *unstarted = grouping->pivot.meaning.event.unstarted;
	const size_t n = grouping->pivot.counts.n_lacking[LACK_UNDEFINED];
	if (n > 0 && unstarted != NULL) {
		fprintf(out, "\nLeft out: %zu run%s in which %s.\n", n, n == 1 ? "" : "s", unstarted);
	}
	if (format == COMPARE_TABLES) {
		fputs(
			"\nKaplan-Meier: time after which the event had happened in a quarter, half and three quarters of the runs. "
			"A run with several events has the mean of their times.",
			out);
		fputs(grouping->n_levels < 2
				? "\n"
				: " The log-rank test assumes independent runs. Runs with the same replication number share random numbers, "
				  "so the test may miss differences.\n",
			out);
	}
	print_run_notes(data, out);
	return 0;
}
