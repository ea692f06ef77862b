/* `foolsgold`: nodes whose updates have pointed the same way over all rounds are probably one attacker, and lose their
 * weight. The rule assumes that honest nodes have different data, and cannot stop a single attacker.
 *
 * Its memory is the sum of each sender's updates. A call takes O(senders^2 dims).
 *
 * Source: Fung, Yoon and Beschastnikh, RAID 2020, Algorithm 1, as in the authors' foolsgold.py. */
#include "row_kernels.h"
#include "row_span.h"
#include "sender_memory.h"

#include "sim/real.h"
#include "sim/script.h"

/* A smaller difference of a cosine from 1 is a rounding error. */
constexpr double COSINE_ROUNDING = 1e-12;
/* The authors' values: the limit that keeps a logit finite, and the logit's shift. */
constexpr double SHARE_MAX = 0.99;
constexpr double LOGIT_SHIFT = 0.5;

enum { RESULT_SUM, RESULT_MEAN };

struct foolsgold_settings {
	struct aggregator_common common;
	int result;
};

static double larger(double a, double b)
{
	return b > a ? b : a;
}

/* Adds each update to its sender's sum. Returns the sums of these senders, and then those of all others.
 *
 * Departs from the paper, in which all nodes take part in each round: an attacker must not escape because its partners are
 * late. */
static struct rows remember(const struct rows *rows, struct arena *scratch)
{
	const struct sender_memory memory = sender_memory_open(rows, rows->dims, true, scratch);
	for (uint32_t i = 0; i < rows->n; i++) {
		kernels()->add_multiple(memory.numbers[i], memory.numbers[i], 1, row_at(rows, i), rows->dims);
	}
	return (struct rows){.n = memory.n, .dims = memory.width, .starts = (const double *const *)memory.numbers};
}

/* For each sum, 1 minus its largest cosine with another one, after pardoning. */
static const double *dissimilarities_of(const struct rows *sums, struct arena *scratch)
{
	const size_t n = sums->n;
	double *cosines = rows_angles(sums, nullptr, scratch).cosines;
	double *largest = arena_array(scratch, double, n), *dissimilarities = arena_array(scratch, double, n);
	for (size_t i = 0; i < n; i++) {
		cosines[i * n + i] = 0;
		for (size_t j = 0; j < n; j++) {
			largest[i] = larger(largest[i], cosines[i * n + j]);
		}
	}
	for (size_t i = 0; i < n; i++) {
		double similarity = 0;
		for (size_t j = 0; j < n; j++) {
			/* Pardoning: a node that only resembles a more suspect one is less suspect itself. */
			const double cosine = cosines[i * n + j];
			if (cosine > similarity) {
				similarity = larger(similarity, largest[i] < largest[j] ? cosine * largest[i] / largest[j] : cosine);
			}
		}
		dissimilarities[i] = similarity < 1 - COSINE_ROUNDING ? 1 - similarity : 0;
	}
	return dissimilarities;
}

/* The logit of a share of the largest dissimilarity, limited to [0, 1]. */
static double weight_of(double dissimilarity, double most)
{
	if (dissimilarity == 0) {
		return 0;
	}
	const double share = dissimilarity / most < SHARE_MAX ? dissimilarity / most : SHARE_MAX;
	const double logit = real_log(share / (1 - share)) + LOGIT_SHIFT;
	return logit < 1 ? larger(0, logit) : 1;
}

static void foolsgold_aggregate(
	const void *settings, const struct rows *rows, uint32_t n_faulty, double *out, struct arena *scratch)
{
	const struct foolsgold_settings *own = settings;
	if (rows->dims == 1) {
		*out = 0;
		script_fail("FoolsGold needs vectors, but the predictions are single numbers");
		return;
	}
	const struct rows sums = remember(rows, scratch);
	const double *dissimilarities = dissimilarities_of(&sums, scratch);
	double *weights = arena_array(scratch, double, rows->n), most = 0, total = 0;
	for (uint32_t i = 0; i < sums.n; i++) {
		most = larger(most, dissimilarities[i]);
	}
	for (uint32_t i = 0; i < rows->n; i++) {
		weights[i] = weight_of(dissimilarities[i], most);
		total += weights[i];
	}
	rows_weighted(rows, weights, own->result == RESULT_MEAN && total > 0 ? total : 1, out);
	sender_weights_report(rows, weights);
}

static const struct param params[] = {
	AGGREGATOR_PARAMS("before = nnm|arc",
		"assumed number of attackers, which must be less than half of the predictions. The aggregator itself ignores "
		"it, but the pre-aggregation steps `nnm` and `arc` use it (see `before`)"),
	{PARAM(CHOICE, "result", struct foolsgold_settings, result), .choices = "sum|mean", .fallback = "mean",
		.help = "how the weighted updates are combined. mean: their sum is divided by the sum of the weights; sum: "
				"it is not divided, which in effect raises the learning rate"},
	PARAM_END,
};

const struct aggregator aggregator_foolsgold = {
	.plugin = {PLUGIN("foolsgold", params, struct foolsgold_settings),
		.summary = "FoolsGold: a weighted mean of updates that down-weights senders whose accumulated updates point in "
				   "similar directions, as those of Sybils do",
		.facts = "remembers items, needs vectors, depends on the origin", .finish = aggregator_finish_by_sender},
	.uses_faulty = true,
	.n_min = n_min_one,
	.aggregate_rows = foolsgold_aggregate,
	.uses_row_at = true,
	.uses_context = true,
};
