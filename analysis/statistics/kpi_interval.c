#include "kpi_interval.h"

#define RESAMPLED_MAX 10000 /* the mean of more values is normal, and resampling takes seconds */

static const double *ascending(const struct kpi_data *data, const struct pivot_cell *cell)
{
	memcpy(data->scratch[0], cell->values, cell->estimate.n * sizeof(double));
	stats_sort(data->scratch[0], cell->estimate.n);
	return data->scratch[0];
}

struct interval kpi_interval(const struct kpi_data *data, const struct group *group, double level)
{
	const struct pivot_cell *cell = group->cell;
	if (isnan(cell->estimate.low)) {
		return cell->estimate;
	}
	struct interval interval = cell_interval(cell, level);
	if (data->request->bootstrap && !data->binary && !isnan(interval.high)) {
		const struct interval bca = stats_bca(ascending(data, cell), interval.n, level, data->seed).interval;
		interval.low = bca.low;
		interval.high = bca.high;
	}
	return interval;
}

struct spread kpi_spread(const struct kpi_data *data, const struct pivot_cell *cell)
{
	const bool json = data->request->format == COMPARE_JSON;
	const size_t n = cell->estimate.n;
	const double *values = ascending(data, cell);
	struct spread spread = {.sd = n < 2 ? (double)NAN : stats_sd(values, n), .n_ones = tally_of(values, n).k};
	for (size_t i = 0; i < 3 && n > 0; i++) {
		spread.quartiles[i] = stats_quantile_interval(values, n, .25 * (double)(i + 1), .95);
		if (cell->constant) {
			spread.quartiles[i].low = spread.quartiles[i].high = NAN;
		}
	}
	if (n > 0 && data->binary) {
		spread.exact = share_clopper_pearson(tally_of(values, n), .95);
	} else if (n > 0 && json) {
		spread.bca = n <= RESAMPLED_MAX && !cell->constant ? stats_bca(values, n, .95, data->seed).interval
														   : NO_ESTIMATE;
		spread.normal = group_shapiro_wilk(&(struct observations){values, n});
	}
	return spread;
}
