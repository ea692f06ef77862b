/* The registry of aggregators, and the parameters common to all of them. */
#include "row_kernels.h"
#include "base/param_refuse.h"

#include <inttypes.h>
#include <math.h>
#include <stdio.h>

bool aggregator_finish(void *settings, const struct shape *shape, const char **param, char error[256])
{
	struct aggregator_common *common = settings;
	int64_t n = shape->n_validators;
	if (common->n_faulty == PARAM_AUTO_VALUE) {
		common->n_faulty = (n - 1) / 3;
	}
	if (common->n_faulty == FAULTY_ATTACKERS) {
		return param_refuse(
			"faulty", param, error, "can be `attackers` only in the `aggregator` of a scenario: write a number");
	}
	if (common->n_faulty < 0 || 2 * common->n_faulty >= n) {
		return param_refuse("faulty", param, error, "must be below half of the %" PRId64 " participants, got %" PRId64,
			n, common->n_faulty);
	}
	return true;
}

bool aggregator_check(
	const struct plugin_value *aggregator, const struct rows *rows, uint32_t n_faulty, char error[256])
{
	const struct aggregator_common *common = aggregator->settings;
	const char *name = aggregator->plugin->name;
	for (uint32_t i = 0; i < rows->n; i++) {
		for (uint32_t k = 0; k < rows->dims; k++) {
			if (!isfinite(row_at(rows, i)[k])) {
				snprintf(error, 256, "row %u, column %u is not a finite number", i + 1, k + 1);
				return false;
			}
		}
	}
	if (rows->n == 0) {
		snprintf(error, 256, "%s needs at least one row", name);
		return false;
	}
	if (n_faulty >= rows->n || 2 * n_faulty >= rows->n) {
		snprintf(error, 256, "faulty must be below half of the %u rows, got %u", rows->n, n_faulty);
		return false;
	}
	uint32_t n_min = aggregator_n_min(aggregator, n_faulty);
	if (rows->n < n_min) {
		char mixing[64] = "";
		for (int chain = common->before; chain != MIXING_NONE; chain = mixing_rest(chain)) {
			if (mixing_first(chain) == MIXING_BUCKETING) {
				snprintf(mixing, sizeof(mixing), " in buckets of %" PRId64, common->bucket);
			}
		}
		snprintf(
			error, 256, "%s with faulty: %u%s needs at least %u rows, got %u", name, n_faulty, mixing, n_min, rows->n);
		return false;
	}
	return true;
}

void aggregator_apply_again(const struct plugin_value *aggregator, const struct rows *rows, uint32_t n_faulty,
	struct kept_order *kept, double *out, struct arena *scratch)
{
	const struct aggregator *rule = (const void *)aggregator->plugin;
	assert(rows->n > 0 && rows->dims > 0);
	assert(rows->n >= aggregator_n_needed(aggregator, n_faulty, true));
	const struct aggregator_common *common = aggregator->settings;
	struct rows mixed = kept != NULL ? rows_ordered_again(rows, kept, scratch) : rows_ordered(rows, scratch);
	if (common->before != MIXING_NONE) {
		mixed = rows_mix_ordered(common, &mixed, n_faulty, scratch);
	}
	if (!rule->uses_row_at) {
		mixed = rows_packed(&mixed, scratch);
	}
	rule->aggregate_rows(aggregator->settings, &mixed, n_faulty, out, scratch);
}

void aggregator_apply(const struct plugin_value *aggregator, const struct rows *rows, uint32_t n_faulty, double *out,
	struct arena *scratch)
{
	aggregator_apply_again(aggregator, rows, n_faulty, NULL, out, scratch);
}

extern const struct aggregator aggregator_median, aggregator_trimmed_mean;

bool aggregator_sorts(const struct plugin_value *aggregator)
{
	const struct aggregator *rule = (const void *)aggregator->plugin;
	return rule == &aggregator_mean || rule == &aggregator_median || rule == &aggregator_trimmed_mean;
}
