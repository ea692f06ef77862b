#include "same_points.h"

#include "base/memory.h"
#include "base/sort_order.h"
#include "results/diff.h"
#include "results/same_runs.h"

#include <stdlib.h>
#include <string.h>

struct identified {
	const char *identity;
	bool is_new;
	uint64_t point;
};

static int compare_identities(const void *a, const void *b)
{
	return strcmp(((const struct identified *)a)->identity, ((const struct identified *)b)->identity);
}

/* False: no run of the result can fit, for this cause. */
static bool has_same_program(
	const struct results_header *old, const struct results_header *new, char cause[MISFIT_BYTES])
{
	char program[PROGRAM_WORDS_BYTES];
	if (results_other_program(old, new, program) != NULL) {
		snprintf(cause, MISFIT_BYTES, "it is a result of %s", program);
		return false;
	}
	snprintf(cause, MISFIT_BYTES, "a program changed during its sweep");
	return !results_mix_programs(old);
}

uint64_t *same_points(struct results_file *old, size_t n_old, const struct wanted_sweep *sweep)
{
	uint64_t *points = memory_zeroed(n_old, sizeof(*points));
	for (size_t i = 0; i < n_old; i++) {
		points[i] = NO_POINT;
	}
	char cause[MISFIT_BYTES];
	if (!has_same_program(results_header(old), sweep->header, cause)) {
		return points;
	}
	struct point_settings *new = settings_read(sweep->header->settings);
	const size_t n = n_old + scenario_n_points(sweep->file);
	struct identified *all = memory_zeroed(n, sizeof(*all));
	for (size_t i = 0; i < n; i++) {
		const bool is_new = i >= n_old;
		const size_t point = is_new ? i - n_old : i;
		all[i] = (struct identified){
			settings_get(is_new ? new : results_settings(old), point, IDENTITY_KEY), is_new, point};
	}
	sort_stable(all, n, sizeof(*all), compare_identities);
	/* If two points of one sweep have one identity, it has missed their difference, and neither can be trusted. */
	for (size_t first = 0, end = 0; first < n; first = end) {
		while (end < n && compare_identities(&all[first], &all[end]) == 0) {
			end++;
		}
		if (end - first == 2 && !all[first].is_new && all[first + 1].is_new && all[first].identity[0] != '\0') {
			points[all[first].point] = all[first + 1].point;
		}
	}
	free(all);
	settings_destroy(new);
	return points;
}

void explain_other_point(
	struct results_file *old, size_t point, const struct wanted_sweep *sweep, char cause[MISFIT_BYTES])
{
	struct results_header then = *results_header(old), now = *sweep->header;
	if (!has_same_program(&then, &now, cause)) {
		return;
	}
	const char *identity = settings_get(results_settings(old), point, IDENTITY_KEY);
	if (identity[0] == '\0') {
		snprintf(cause, MISFIT_BYTES, "its runs have read a pipe, whose content is unknown");
		return;
	}
	if (strstr(now.settings, identity) != NULL) {
		snprintf(cause, MISFIT_BYTES, "two points of one sweep cannot be told apart");
		return;
	}
	int n;
	const char *changed = inputs_changed(then.inputs, now.inputs, &n);
	char scenario[OTHER_SCENARIO_BYTES];
	then.inputs = now.inputs = NULL; /* so that a renamed file counts as another value */
	if (!diff_other_runs(&then, &now, scenario) && changed == NULL) {
		changed = inputs_differ(results_header(old)->inputs, sweep->header->inputs, true, &n);
	}
	if (changed != NULL) {
		snprintf(cause, MISFIT_BYTES, "%.*s has changed since it was made", n, changed);
	} else {
		snprintf(cause, MISFIT_BYTES, "it is a result of %s", scenario);
	}
}
