/* `yuma`: Bittensor's original Yuma consensus. A row has a validator's weights for the servers, and the decision is the
 * servers' incentives. The reward rule, scenarios/lua/yuma.lua, finds the same incentives on its way to the dividends.
 *
 * Source: the documentation of the consensus and run_epoch.rs in github.com/opentensor/subtensor, June 2026. */
#include "row_kernels.h"
#include "sender_memory.h"

#include "workloads/rule_context.h"

/* The stakes 0.1 and 0.7 reach the share 0.8. */
constexpr double SUPPORT_ROUNDING = 1e-12;

struct yuma_settings {
	struct aggregator_common common;
	double kappa;
};

/* Negative numbers and gaps (NaN) count as 0. */
static double positive_sum(const double *numbers, uint32_t n)
{
	double sum = 0;
	for (uint32_t i = 0; i < n; i++) {
		sum += numbers[i] > 0 ? numbers[i] : 0;
	}
	return sum;
}

static double share_of(double number, double sum)
{
	return number > 0 ? number / sum : 0;
}

static void scale_to_1(double *numbers, uint32_t n)
{
	const double sum = positive_sum(numbers, n);
	for (uint32_t i = 0; i < n; i++) {
		numbers[i] = share_of(numbers[i], sum);
	}
}

/* The highest weight that validators with the share `kappa` of the stake give or exceed. `order` is scratch. */
static double consensus_of(
	const double *weights, const double *stakes, uint32_t n, double kappa, struct near_row *order)
{
	uint32_t n_positive = 0;
	for (uint32_t i = 0; i < n; i++) {
		order[n_positive] = (struct near_row){-weights[i], i, i};
		n_positive += weights[i] > 0;
	}
	near_rows_sort(order, n_positive);
	double support = 0;
	for (uint32_t i = 0; i < n_positive; i++) {
		support += stakes[order[i].row];
		if (support >= kappa - SUPPORT_ROUNDING) {
			return weights[order[i].row];
		}
	}
	return 0;
}

static void yuma_aggregate(
	const void *settings, const struct rows *given, uint32_t n_faulty, double *out, struct arena *scratch)
{
	const struct yuma_settings *own = settings;
	const struct rows by_sender = rows_by_sender(given, scratch), *rows = &by_sender; /* gaps have no ascending order */
	const uint32_t n = rows->n;
	if (rows->dims == 1) {
		*out = 0;
		script_fail("Yuma needs vectors, with a weight for each server: see `workload.vector`");
		return;
	}
	double *stakes = arena_array(scratch, double, n), *sums = arena_array(scratch, double, n);
	double *weights = arena_array(scratch, double, n);
	struct near_row *order = arena_array(scratch, struct near_row, n);
	for (uint32_t i = 0; i < n; i++) {
		stakes[i] = stake_of(rows->context != nullptr ? &rows->context->stakes : &rows->stakes, rows->senders[i]);
		sums[i] = positive_sum(row_at(rows, i), rows->dims);
	}
	scale_to_1(stakes, n);
	for (uint32_t server = 0; server < rows->dims; server++) {
		for (uint32_t i = 0; i < n; i++) {
			weights[i] = share_of(row_at(rows, i)[server], sums[i]);
		}
		const double consensus = consensus_of(weights, stakes, n, own->kappa, order);
		out[server] = 0;
		for (uint32_t i = 0; i < n; i++) {
			out[server] += stakes[i] * (weights[i] < consensus ? weights[i] : consensus);
		}
	}
	scale_to_1(out, rows->dims);
	sender_weights_report(rows, nullptr);
}

static const struct param params[] = {
	AGGREGATOR_PARAMS("before = nnm|arc",
		"assumed number of attackers, which must be less than half of the predictions. The aggregator itself ignores "
		"it, but the pre-aggregation steps `nnm` and `arc` use it (see `before`)"),
	{PARAM(REAL, "kappa", struct yuma_settings, kappa), .flags = PARAM_PERCENT | PARAM_EXCLUDE_MIN, .max = 1,
		.fallback = "0.5",
		.help = "fraction of the stake that defines the consensus. A server's consensus level is the highest weight "
				"that validators with this much stake give it or exceed. Higher weights are clipped to this level"},
	PARAM_END,
};

const struct aggregator aggregator_yuma = {
	.plugin = {PLUGIN("yuma", params, struct yuma_settings),
		.summary = "Bittensor's Yuma consensus. Each validator reports a vector of weights, one per server. Weights "
				   "above the consensus level are clipped (see `kappa`). A server's incentive is then the "
				   "stake-weighted sum of its weights, normalised over all servers",
		.facts = "takes gaps in vectors, needs numbers, needs vectors, weighs by stake, waits for all reports, "
				 "depends on units, depends on the origin",
		.finish = aggregator_finish_by_sender},
	.uses_faulty = true,
	.n_min = n_min_one,
	.aggregate_rows = yuma_aggregate,
	.uses_row_at = true,
	.uses_context = true,
};
