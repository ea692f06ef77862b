/* The accuracy of decided values. */

#include "item_arrivals.h"
#include "kpis.h"
#include "workloads/items.h"

bool exceeds_tolerance(const struct workload_common *common, double value, double from)
{
	return fabs(value - from) > fmax(common->tolerance * fabs(from), common->absolute);
}

/* The mean of `of` over all items with a value and a truth. */
static double mean_of(const struct lab *lab, double (*of)(const struct lab *lab, const struct lab_item *item))
{
	double sum = 0;
	uint64_t n = 0;
	for (size_t i = 0; i < lab->items->n && !lab->app->has_clients; i++) {
		if (item_of(lab, i)->decided_value && !isnan(item_of(lab, i)->truth)) {
			sum += of(lab, item_of(lab, i));
			n++;
		}
	}
	return ratio(sum, (double)n);
}

/* Classes have no distance. */
static double error(const struct lab *lab, const struct lab_item *item)
{
	return items_n_classes(items_of(lab->app)) > 0 ? real_nan() : fabs(item->value - item->truth);
}

static double squared(const struct lab *lab, const struct lab_item *item)
{
	return error(lab, item) * error(lab, item);
}

static double is_corrupted(const struct lab *lab, const struct lab_item *item)
{
	return exceeds_tolerance(lab->common, item->value, item->truth);
}

KPI_IS(mae, mean_of(run->lab, error))
KPI_IS(rmse, sqrt(mean_of(run->lab, squared)))
KPI_IS(corruption_rate, mean_of(run->lab, is_corrupted))

const struct kpi_table accuracy_kpis = {
	.kpis = (const struct kpi[]){{KPI(VALUE, "mae", "mean absolute error", mae), .importance = KPI_OUTCOME,
									 .unit = UNIT_OF_VALUES, .shown = {.heading = "mae", .decimals = 4},
									 .help = "mean absolute error of the decided values"},
		{KPI(VALUE, "rmse", "root mean square error", rmse), .unit = UNIT_OF_VALUES,
			.help = "root mean squared error of the decided values"},
		{KPI(SHARE, "corruption_rate", "corrupted decisions", corruption_rate), .importance = KPI_OUTCOME,
			.share_of = "decided", .shown = {.heading = "corrupted", .decimals = 4},
			.help =
				"share of decisions with abs(value - truth) > tolerance * abs(truth); `vector`: the error must also "
				"exceed three standard deviations of a validator's noise, and in `readings` `max_error`. A vector is judged by "
				"the mean of its numbers, in which their errors can cancel"},
		{0}},
	.view = VIEW_CLIENTS,
};
