#include "influence.h"

#include "base/memory.h"
#include "limit_frame.h"
#include "runs/study_keys.h"
#include "statistics/tables/study_sentences.h"

#include <math.h>
#include <stdlib.h>

#define UNEXPLAINED_MAX .2
#define CORRELATION_MAX .3

static void sort_keys(struct ranking *ranking, size_t n_keys)
{
	const struct sobol_index *indices = ranking->indices.of_input;
	for (size_t key = 0; key < n_keys; key++) {
		size_t at = key;
		for (; at > 0 && indices[ranking->order[at - 1]].total.mean < indices[key].total.mean; at--) {
			ranking->order[at] = ranking->order[at - 1];
		}
		ranking->order[at] = key;
	}
}

static void rank_part(const struct influence *influence, const struct group *points, size_t n)
{
	const struct grouping *grouping = &influence->grouping;
	struct ranking *ranking = &influence->of_part[points->part];
	double *means = memory_zeroed(n, sizeof(*means));
	size_t *rows = memory_zeroed((influence->n_keys + 1) * n, sizeof(*rows)), *levels = rows + n, kept = 0;
	bool varies = false;
	for (size_t i = 0; i < n; i++) {
		means[kept] = isfinite(points[i].cell->estimate.mean) ? points[i].cell->estimate.mean : (double)NAN;
		rows[kept] = points[i].cell->row;
		varies = varies || fabs(means[kept] - means[0]) > 1e-12 * fabs(means[0]);
		kept += !isnan(means[kept]);
	}
	for (size_t i = 0; i < influence->n_keys * kept; i++) {
		levels[i] = grouping->frame->factors[influence->keys[i / kept]].of_row[rows[i % kept]];
	}
	*ranking = (struct ranking){.n_points = kept, .n_missing = n - kept};
	if (kept < SOBOL_POINTS_MIN(influence->n_keys)) {
		ranking->refused = "too few points have a value";
	} else if (!varies) {
		ranking->refused = "the KPI is the same at all points";
	} else {
		ranking->indices = sobol_indices_of(levels, influence->n_keys, means, kept);
		sort_keys(ranking, influence->n_keys);
	}
	free(rows);
	free(means);
}

bool influence_init(
	struct influence *influence, const struct frame *frame, const char *kpi, struct results_error *error)
{
	*influence = (struct influence){.n_keys = 0};
	uint64_t zipped = frame_zipped_keys(frame);
	for (size_t f = 0; f < frame->n_factors; f++) {
		if ((zipped >> f & 1) != 0) {
			influence->keys[influence->n_keys++] = f;
		}
	}
	if (influence->n_keys == 0) {
		return FAILURE(error, "a ranking of keys needs sampled points (`sample`, or a table as `zip`)");
	}
	struct grouping *grouping = &influence->grouping;
	grouping_init(
		grouping, &(struct pivot_request){frame, .options = INFLUENCE_OPTIONS, .kpi = kpi}, influence->keys[0], true);
	influence->of_part = memory_zeroed(grouping->n_parts, sizeof(*influence->of_part));
	bool any = false;
	for (size_t i = 0, n; i < grouping->n; i += n) {
		n = grouping_part_size(grouping, i);
		rank_part(influence, &grouping->groups[i], n);
		any = any || influence->of_part[grouping->groups[i].part].refused == NULL;
	}
	if (!any) {
		const struct ranking *first = influence->of_part;
		snprintf(error->text, sizeof(error->text), "the keys cannot be ranked: %s", first->refused);
		if (first->n_points < SOBOL_POINTS_MIN(influence->n_keys)) {
			text_append(error->text, sizeof(error->text), " (%zu); use at least %zu, and better %zu", first->n_points,
				SOBOL_POINTS_MIN(influence->n_keys), 32 * influence->n_keys);
		}
		influence_finish(influence);
	}
	return any;
}

void influence_finish(struct influence *influence)
{
	grouping_finish(&influence->grouping);
	free(influence->of_part);
}

/* Names the two keys that are most correlated, if chance does not explain it. */
static void add_correlation(const struct influence *influence, char *out, size_t size)
{
	const struct frame *frame = influence->grouping.frame;
	double most = fmax(CORRELATION_MAX, 3.5 / sqrt((double)influence->grouping.n_levels));
	const char *first = NULL, *second = NULL;
	for (size_t a = 0; a < influence->n_keys; a++) {
		for (size_t b = 0; b < a; b++) {
			double correlation = fabs(frame_correlation(frame, influence->keys[a], influence->keys[b]));
			if (correlation > fmin(most, .9)) {
				most = correlation;
				first = frame->factors[influence->keys[b]].name;
				second = frame->factors[influence->keys[a]].name;
			}
		}
	}
	if (first != NULL) {
		text_append(out, size, " The values of %s and %s are correlated (%.2f), so their shares cannot be told apart.",
			first, second, most);
	}
}

void influence_doubts(const struct influence *influence, char *out, size_t size)
{
	size_t n_missing = 0;
	double unexplained = 0;
	for (size_t part = 0; part < influence->grouping.n_parts; part++) {
		n_missing += influence->of_part[part].n_missing;
		unexplained = fmax(unexplained, influence->of_part[part].indices.unexplained);
	}
	if (n_missing > 0) {
		text_append(out, size, " Points without a value are left out: %zu of %zu.", n_missing, influence->grouping.n);
	}
	if (unexplained > UNEXPLAINED_MAX) {
		text_append(out, size,
			" The fit leaves %.0f %% of the variance unexplained, which may belong to any key: use more points or "
			"replications, or ranges without extreme results.",
			100 * unexplained);
	}
	add_correlation(influence, out, size);
}

const char *influence_default_kpi(const struct frame *frame)
{
	if (schema_find(frame->schema, LIMIT_KPI) >= 0) {
		return LIMIT_KPI;
	}
	if (settings_tolerances_differ(frame->settings)) {
		return "mae";
	}
	const bool varies = frame_lowest(frame, "corruption_rate") < frame_highest(frame, "corruption_rate");
	return varies ? "corruption_rate" : "latency_mean_s";
}
