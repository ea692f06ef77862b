/* Decides which tables a study records unasked: see scenarios/course.h.
 *
 * A study is small if it has at most 6 points and 120 runs. A series comes with the table `faults`. This series has
 * the windows of `series.window: auto`, unless the scenario sets a length other than 1 s. These windows become
 * longer if a run would otherwise have more than 1,000 of them.
 *
 * Recording changes no KPI, and a small sweep can be extended or reused in a large one. However, a large sweep has
 * no series to give, so a small study can reuse its runs only with `record: []`. */
#include "scenarios/course.h"

#include "results/tables.h"
#include "scenario_file.h"
#include "scenarios/parts.h"
#include "workloads/workload.h"

#include <string.h>

#define SMALL_POINTS_MAX 6 /* more curves are hard to tell apart */
#define SMALL_RUNS_MAX 120 /* a run's series has about 10 kB, so the file stays near 1 MB */

/* A variant is never stored, so nobody could draw its course. */
static bool records_course(const struct scenario_file *file)
{
	const bool is_variant = file->readings == NULL;
	if (is_variant || tree_get(file->root, "record") != NULL) {
		return false;
	}
	return file->n_points <= SMALL_POINTS_MAX &&
		file->points[0].replications <= SMALL_RUNS_MAX / (int64_t)file->n_points;
}

static const char *table_of_course(const struct scenario *point)
{
	return part_has(&workload_registry, &point->workload, "offers gradients") ? "rounds" : "series";
}

bool course_has_table(const struct scenario_file *file, const struct table *table)
{
	if (!records_course(file)) {
		return false;
	}
	for (size_t i = 0; i < file->n_points; i++) {
		const char *own = table_of_course(&file->points[i]);
		if (strcmp(table->name, own) == 0 || (table->too != NULL && strcmp(table->too, own) == 0)) {
			return true;
		}
	}
	return false;
}

bool course_fills_table(const struct scenario *point, const char *table)
{
	return strcmp(table, "series") == 0 || strcmp(table, table_of_course(point)) == 0;
}
