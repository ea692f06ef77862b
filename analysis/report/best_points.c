/* Answers a study that asks which value of a key is best. Such a study sweeps one key, and names a KPI in its panels, but has
 * no claims that would answer its question.
 *
 * Values tie with the best of their group if their means are equal, or if the 95 % confidence interval of their
 * difference includes 0. The ranking is omitted if any run was unsafe or left work unfinished, because such a run
 * can look better than it was. */
#include "report_parts.h"

#include "base/sort_order.h"

#define POINTS_MAX 12 /* a longer list would push the figure from the first screen */

struct contender {
	const struct pivot_cell *cell;
	double loss; /* the lowest is the best */
};

static bool asks_for_best(const struct pivot *points, const struct kpi_ranking *kpis)
{
	const struct frame *frame = points->request.frame;
	const bool has_claims = study_setting(frame, "claims.0.that")[0] != '\0';
	const bool has_own_kpi = kpis->n > 0 && kpis->all[0].rank == RANK_STATED;
	return has_own_kpi && !has_claims && frame->n_factors == 1 && points->n > 1 && points->n <= POINTS_MAX;
}

/* A point could otherwise win because its runs were unsafe, or left work undone. */
static bool are_comparable(const struct pivot *points)
{
	for (const struct pivot_cell *cell = points->cells; cell < points->cells + points->n; cell++) {
		if (cell->counts.n_valued < cell->counts.n_runs || !isfinite(cell->estimate.mean) || cell->gaps != 0 ||
			cell_is_troubled(cell) || cell->worst == WORST_AT_LEAST) {
			return false;
		}
	}
	return !points->meaning.neither_is_better && !pivot_has_removals(points);
}

static int by_loss(const void *first, const void *second)
{
	const struct contender *a = first, *b = second;
	return ORDER(a->loss, b->loss);
}

/* Are the means equal, or does the confidence interval of their difference include 0? */
static bool tie(const struct contender *a, const struct contender *b)
{
	const struct interval difference = cell_difference(a->cell, b->cell);
	return a->loss == b->loss || (difference.low <= 0 && difference.high >= 0);
}

/* "mad (75 %) and iqr (75 %) tie" */
static void print_place(
	FILE *out, const struct pivot *points, const struct quantity *quantity, const struct contender *tied, size_t n)
{
	char text[CAVEATS_BYTES] = "";
	for (size_t i = 0; i < n; i++) {
		list_append(text, sizeof(text), "", i, n);
		pivot_name(points, ALL_KEYS, tied[i].cell->row, text, sizeof(text));
		text_append(text, sizeof(text), " (%.5g%s%s)", tied[i].cell->estimate.mean * quantity->scale,
			quantity->unit[0] != '\0' ? " " : "", quantity->unit);
	}
	html_string(out, text);
	fputs(n > 1 ? " tie" : "", out);
}

void report_best_points(FILE *out, struct pivot *points, const struct kpi_ranking *kpis)
{
	if (!asks_for_best(points, kpis) || !pivot_read(points, kpis->all[0].name) || !are_comparable(points)) {
		return;
	}
	struct contender all[POINTS_MAX];
	double largest = 0;
	for (size_t i = 0; i < points->n; i++) {
		const double mean = points->cells[i].estimate.mean;
		all[i] = (struct contender){&points->cells[i], points->column->more_is_better ? -mean : mean};
		largest = fmax(largest, fabs(mean));
	}
	sort_stable(all, points->n, sizeof(*all), by_loss);
	const struct quantity quantity = frame_quantity(points->request.frame, points->column, largest);
	fputs("<p>Ranking by ", out);
	html_string(out, quantity.name);
	fprintf(out, ", best first%s:</p>\n<ol class=\"best\">",
		points->counts.n_runs == points->n ? ", from a single run each" : "");
	for (size_t first = 0, end = 1; first < points->n; first = end++) {
		while (end < points->n && tie(&all[first], &all[end])) {
			end++;
		}
		fprintf(out, "<li value=\"%zu\">", first + 1);
		print_place(out, points, &quantity, &all[first], end - first);
		fputs("</li>", out);
	}
	fputs("</ol>\n", out);
}
