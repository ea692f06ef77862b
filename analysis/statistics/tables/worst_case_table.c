/* The worst mean over a key, for an adversary that chooses its value. */
#include "tables.h"

#include "json_writer.h"
#include "table_parts.h"

#include <math.h>

#define ANY "(any)" /* all values have the same mean */

/* The worst group of a part. Its interval is widened for the choice among all groups. */
struct worst {
	size_t part;
	const struct group *group; /* NULL: undefined at all of them */
	size_t n_defined;
	bool any; /* all groups are equal */
	struct interval interval;
	double attackers; /* their number; NaN: unknown */
};

/* `attackers` has the same cells, with the number of attackers. */
static struct worst find_worst(const struct kpi_data *data, size_t first, size_t n, const struct pivot *attackers)
{
	struct worst worst = {.part = data->grouping.groups[first].part, .attackers = NAN};
	size_t n_alike = 0;
	const struct run_counts *counts = &data->grouping.pivot.counts;
	const bool applies = counts->n_valued + counts->n_lacking[LACK_NEVER] > 0;
	for (const struct group *group = data->grouping.groups + first; group < data->grouping.groups + first + n;
		 group++) {
		if (group->cell->estimate.n == 0 && (group->cell->gaps == 0 || !applies)) {
			continue;
		}
		const int order = worst.n_defined++ == 0 ? 1 : cell_order_harm(&data->column, group->cell, worst.group->cell);
		if (order > 0) {
			worst.group = group;
			n_alike = 0;
		}
		n_alike += order >= 0;
	}
	if (worst.group != NULL) {
		worst.interval = kpi_interval(data, worst.group, 1 - .05 / (double)worst.n_defined);
		worst.any = n_alike == worst.n_defined && worst.n_defined > 1;
		worst.attackers = worst.any ? NAN : attackers->cells[attackers->of_row[worst.group->cell->row]].estimate.mean;
	}
	return worst;
}

static void add_worst(const struct kpi_data *data, const struct worst *worst, bool has_attackers, struct grid *rows)
{
	char buffer[LABEL_MAX];
	grid_part_row(rows, data, worst->part);
	for (size_t f = 0; f < data->frame.n_factors; f++) {
		const char *value = grouping_part_value(&data->grouping, worst->part, f, buffer);
		if (value != NULL) {
			grid_text(rows, CELL_SETTING, NAMED(data->frame.factors[f].name), value);
		}
	}
	if (worst->group == NULL) {
		grid_text(rows, CELL_SETTING, NAMED("worst"), "undefined");
		rows->blank = true;
	} else {
		grid_text(
			rows, CELL_SETTING, NAMED("worst", "worst"), worst->any ? ANY : data->grouping.names[worst->group->level]);
	}
	grid_number(rows, CELL_COUNT, NAMED("of", "of"), (double)worst->n_defined);
	/* Undefined if there is no single worst case. */
	grid_number(rows, CELL_NUMBER, NAMED(has_attackers ? "attackers" : NULL, "attackers"), worst->attackers);
	grid_number(rows, CELL_COUNT, NAMED("runs", "n"), (double)worst->interval.n);
	grid_mean(rows, "mean", &worst->interval, worst->group != NULL ? worst->group->cell->worst : WORST_NONE);
	const unsigned gaps = worst->group != NULL ? cell_troubles(worst->group->cell) : 0;
	if (data->grouping.pivot.counts.n_marked > 0 && data->request->format != COMPARE_JSON) {
		grid_text(rows, CELL_WORDS, NAMED("its runs"), gaps != 0 ? gap_words(gaps) : "");
	}
	if (worst->group != NULL && data->request->format == COMPARE_JSON) {
		grid_troubles(rows, "troubles", worst->group->cell);
	}
}

static void print_notes(const struct kpi_data *data, bool any, bool has_attackers, FILE *out)
{
	fputc('\n', out);
	print_interval_note(data, false, out);
	fprintf(out, "Intervals are widened (Bonferroni), because each mean was selected as the worst of several.\n");
	if (any) {
		fprintf(out, ANY ": the mean is the same, or missing, at all values.\n");
	}
	if (has_attackers) {
		fprintf(out, "attackers: number of attackers in the worst case; it can exceed f.\n");
	}
	print_run_notes(data, out);
}

void worst_case_print(const struct kpi_data *data, FILE *out)
{
	const struct grouping *grouping = &data->grouping;
	bool low_is_worse = frame_column(&data->frame, data->kpi)->more_is_better;
	bool any = false;
	bool is_cut_short = false;
	struct pivot attackers;
	const bool has_attackers = pivot_open(
		&attackers, &(struct pivot_request){&data->frame, .keys = ALL_KEYS, .kpi = "attackers"});
	struct grid rows = {0};
	for (size_t i = 0, n; i < grouping->n; i += n) {
		n = grouping_part_size(grouping, i);
		struct worst worst = find_worst(data, i, n, &attackers);
		is_cut_short |= worst.group != NULL && worst.group->cell->gaps != 0;
		any = any || worst.any;
		add_worst(data, &worst, has_attackers, &rows);
	}
	pivot_close(&attackers);
	if (data->request->format == COMPARE_JSON) {
		json_print_parts(data, &rows, out);
		return;
	}
	print_kpi(out, data->kpi, data->share ? "" : frame_column(&data->frame, data->kpi)->unit);
	fprintf(
		out, ": the worst (%s) mean among the values of %s\n\n", low_is_worse ? "lowest" : "highest", grouping->key);
	grid_print_kpi(&rows, data, "", out);
	print_notes(data, any, has_attackers, out);
	if (is_cut_short) {
		fprintf(out,
			"A value at which runs %sleft work unfinished is ranked as worse than the others, regardless of its mean.\n",
			grouping->pivot.counts.n_over_bound > 0 ? "had too many attackers or " : "");
	}
}
