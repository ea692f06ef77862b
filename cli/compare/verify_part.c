#include "verify_part.h"

#include "base/memory.h"
#include "base/sort_order.h"
#include "results/where.h"
#include "studies/run_all.h"

#include <stdlib.h>

/* The selected rows of a point that are not chosen yet. */
struct span {
	const size_t *next, *end;
};

int choose_runs(struct results_file *file, const struct option_values *where, size_t n_max, struct chosen_runs *chosen)
{
	struct results_error error = {0};
	size_t *rows = NULL;
	const int64_t n_rows = results_where(file, where->values, where->n, &rows, &error);
	if (n_rows < 0 && error.text[0] != '\0') {
		complain("%s", error.text);
		return error.other ? EXIT_USAGE : EXIT_ENVIRONMENT;
	}
	const struct table_schema *schema;
	const struct block *runs = results_table(file, TABLE_RUNS, &schema, &error);
	if (n_rows <= 0 || schema_find(schema, "point") < 0) {
		complain("the selection has no runs to verify");
		free(rows);
		return EXIT_USAGE;
	}
	const size_t point = (size_t)schema_find(schema, "point");
	struct span *points = memory_zeroed((size_t)n_rows, sizeof(*points));
	size_t n_points = 0;
	for (const size_t *row = rows; row < rows + n_rows; row++) {
		if (row == rows ||
			block_get(runs, schema, *row, point).integer != block_get(runs, schema, row[-1], point).integer) {
			points[n_points++].next = row;
		}
		points[n_points - 1].end = row + 1;
	}
	assert(n_points > 0);
	*chosen = (struct chosen_runs){memory_zeroed((size_t)n_rows, sizeof(*chosen->numbers)), 0};
	const size_t step = spread_step(n_points);
	for (size_t at = 0; chosen->n < n_max && chosen->n < (size_t)n_rows; at = (at + step) % n_points) {
		if (points[at].next < points[at].end) {
			/* Late runs may have met another version of a program than early ones. */
			const size_t row = (chosen->n % n_points + chosen->n / n_points) % 2 == 0 ? *points[at].next++
																					  : *--points[at].end;
			chosen->numbers[chosen->n++] = block_get(runs, schema, row, 0).integer;
		}
	}
	sort_stable(chosen->numbers, chosen->n, sizeof(*chosen->numbers), order_integers);
	free(points);
	free(rows);
	return EXIT_DONE;
}
