/* The accuracy of decided values. */

#include "environment.h"
#include "clients/item_arrivals.h"
#include "kpis.h"
#include "workloads/worst_case.h"

static double tolerated_error(const struct workload_common *common, double from)
{
	return fmax(common->tolerance * fabs(from), common->absolute);
}

bool exceeds_tolerance(const struct workload_common *common, double value, double from)
{
	return fabs(value - from) > tolerated_error(common, from);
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
	return item->is_too_far || exceeds_tolerance(lab->common, item->value, item->truth);
}

KPI_IS(mae, mean_of(run->lab, error))
KPI_IS(rmse, sqrt(mean_of(run->lab, squared)))
KPI_IS(corruption_rate, mean_of(run->lab, is_corrupted))

const struct kpi_table accuracy_kpis = {
	.kpis =
		(const struct kpi[]){
			{KPI(VALUE, "mae", "mean absolute error", mae), .importance = KPI_OUTCOME, .unit = UNIT_OF_VALUES,
				.shown = {.heading = "mae", .decimals = 4},
				.help =
					"mean absolute error of the decisions, compared with the true values. A vector is first reduced to "
					"the mean of its components, so errors in different components can cancel; use `row_mae` to measure "
					"each component"},
			{KPI(VALUE, "rmse", "root mean square error", rmse), .repeats = KPI_REDUNDANT, .unit = UNIT_OF_VALUES,
				.help =
					"root mean squared error of the decisions, compared with the true values. A vector is first reduced "
					"to the mean of its components; use `row_rmse` to measure each component"},
			{KPI(SHARE, "corruption_rate", "corrupted decisions", corruption_rate), .importance = KPI_OUTCOME,
				.share_of = "decided", .shown = {.heading = "corrupted", .decimals = 4},
				.help =
					"fraction of decisions too far from the true value, that is, abs(value - truth) > tolerance * "
					"abs(truth). In the `readings` workload the error must also exceed `max_error`, and in the `vector` "
					"workload it must also exceed three standard deviations of a validator's noise. A vector is also "
					"corrupted if the root mean square of its components' errors exceeds these limits, so errors of "
					"opposite signs do not cancel"},
			{0}},
	.view = VIEW_CLIENTS,
};

/* The mean over the same items of their worst errors, or of whether these exceed the tolerance. */
static double mean_worst(const struct lab *lab, bool counts_corrupted)
{
	const struct worst_case *worst = lab->environment->worst;
	double sum = 0, n = 0;
	for (size_t i = 0; worst != NULL && i < lab->items->n; i++) {
		const double error = worst_case_error(worst, i);
		if (!isnan(error)) {
			const struct lab_item *item = item_of(lab, i);
			sum += counts_corrupted ? item->is_too_far || error > tolerated_error(lab->common, item->truth) : error;
			n++;
		}
	}
	return ratio(sum, n);
}

static double mae_worst(const struct measured *run)
{
	return items_n_classes(items_of(run->lab->app)) > 0 ? real_nan() : mean_worst(run->lab, false);
}

static double worst_exact(const struct measured *run)
{
	const struct worst_case *worst = run->lab->environment->worst;
	return worst == NULL ? real_nan() : !worst_case_limits(worst).has_searched && !worst_case_limits(worst).is_partial;
}

static double worst_partial(const struct measured *run)
{
	const struct worst_case *worst = run->lab->environment->worst;
	return worst == NULL ? real_nan() : worst_case_limits(worst).is_partial;
}

static double worst_history(const struct measured *run)
{
	const struct worst_case *worst = run->lab->environment->worst;
	return worst == NULL ? real_nan() : worst_case_limits(worst).has_history;
}

static double worst_unbounded(const struct measured *run)
{
	return run->lab->environment->worst == NULL ? real_nan() : mae_worst(run) == INFINITY;
}

KPI_IS(corruption_rate_worst, mean_worst(run->lab, true))

const struct kpi_table worst_kpis = {
	.kpis = (const struct kpi
			[]){{KPI(VALUE, "mae_worst", "mean worst error", mae_worst), .importance = KPI_OUTCOME,
					.unit = UNIT_OF_VALUES, .shown = {.heading = "mae_worst", .decimals = 4},
					.shown_with = "worst_exact",
					.help =
						"mean worst-case error: for each decided item, the largest error that the attackers could have "
						"caused with any values. It is infinite if any such error is unbounded, and only a lower bound "
						"unless `worst_exact` is 1. Needs `kpi.worst`"},
		{KPI(SHARE, "corruption_rate_worst", "corruptible decisions", corruption_rate_worst), .importance = KPI_OUTCOME,
			.share_of = "decided", .shown = {.heading = "corruptible", .decimals = 4}, .shown_with = "worst_exact",
			.help = "fraction of decisions that attackers could have corrupted, as defined by `corruption_rate`. It is "
					"only a lower bound unless `worst_exact` is 1. Needs `kpi.worst`"},
		{KPI(SHARE, "worst_exact", "runs with exact worst errors", worst_exact), .share_of = SHARE_OF_RUNS,
			.neither_is_better = true, .traits = KPI_OF_SYSTEM,
			.help =
				"1 if the run's worst-case errors are exact, and 0 if they are only lower bounds, because they were "
				"found by a search or an item closed without some report. Needs `kpi.worst`"},
		{KPI(SHARE, "worst_unbounded", "runs with an unbounded error", worst_unbounded), .share_of = SHARE_OF_RUNS,
			.help = "1 if attackers could have caused an unbounded error, so that `mae_worst` is infinite (`null` in "
					"JSON), and 0 otherwise. Needs `kpi.worst`"},
		{KPI(SHARE, "worst_partial", "runs whose worst case lacks reports", worst_partial), .share_of = SHARE_OF_RUNS,
			.neither_is_better = true, .traits = KPI_OF_SYSTEM,
			.help = "1 if the worst-case analysis is incomplete, and 0 otherwise. It is incomplete if an item was "
					"closed while a report was still missing. This includes a report that an attacker did not send, "
					"but could have sent. Needs `kpi.worst`"},
		{KPI(SHARE, "worst_history", "runs whose worst case has a history", worst_history), .share_of = SHARE_OF_RUNS,
			.neither_is_better = true, .traits = KPI_OF_SYSTEM,
			.help = "1 if the worst-case errors depend on the run's history, because the scorer or the aggregator "
					"remembers earlier items, and 0 otherwise. Another history could allow other errors. Needs "
					"`kpi.worst`"},
		{0}},
	.view = VIEW_CLIENTS,
};
