/* Reward strategies. Each is a formula on integers that divides a pool; every term is rounded down. */
#include "treasury_params.h"

#include "base/param_refuse.h"
#include "base/sort_order.h"
#include "scripts/rule_script.h"
#include "workloads/builtin.h"

/* The part of a merit that a term uses. */
enum part { PART_SCORE, PART_QUALITY, PART_RELIABILITY };

static int64_t part_of(const struct merit *merit, enum part part)
{
	return part == PART_SCORE ? merit->score : part == PART_QUALITY ? merit->quality : merit->reliability;
}

static money sum_of(const struct sharing *given, enum part part)
{
	money sum = 0; /* cannot overflow: fewer than 2^32 numbers below 2^63 */
	for (uint32_t i = 0; i < given->n; i++) {
		sum += part_of(&given->merits[i], part);
	}
	return sum;
}

/* amounts[i] += floor(weight * pool * part / (whole * sum)); equal shares where all parts are 0. */
static bool add_share(
	const struct sharing *given, uint32_t i, enum part part, money sum, money weight, money whole, money *amounts)
{
	money own = sum == 0 ? 1 : part_of(&given->merits[i], part), weighted, divisor, share;
	return money_times(weight, own, &weighted) && money_times(whole, sum == 0 ? given->n : sum, &divisor) &&
		money_share(given->pool, weighted, divisor, &share) && money_add(&amounts[i], share);
}

/* floor(P s / S), for the pool P, the participant's score s and the sum of scores S. */
static bool proportional(const struct sharing *given, money *amounts)
{
	money sum = sum_of(given, PART_SCORE);
	bool good = true;
	for (uint32_t i = 0; i < given->n; i++) {
		amounts[i] = 0;
		good = good && add_share(given, i, PART_SCORE, sum, 1, 1, amounts);
	}
	return good;
}

/* The highest first; ties go to the lower index. */
static int by_rank(const void *a, const void *b)
{
	const struct rank *x = a, *y = b;
	return x->by != y->by ? (x->by < y->by ? 1 : -1) : (x->who > y->who) - (x->who < y->who);
}

/* floor(.85 P s / S) + floor(.15 P t s / S), with t = .15 for the first floor(n / 2) by score, .05 up to
 * floor(.8 n), else 0. Participants with equal scores all have the mean of their places' t. */
static bool tiered(const struct sharing *given, money *amounts)
{
	uint32_t n = given->n;
	money sum = sum_of(given, PART_SCORE);
	struct rank *ranks = given->ranks;
	for (uint32_t i = 0; i < n; i++) {
		ranks[i] = (struct rank){given->merits[i].score, i};
	}
	sort_stable(ranks, n, sizeof(*ranks), by_rank);
	bool good = true;
	for (uint32_t first = 0, end = 0; first < n; first = end) {
		money tiers = 0; /* of the places first … end - 1, in hundredths */
		for (; end < n && ranks[end].by == ranks[first].by; end++) {
			tiers += end < n / 2 ? 15 : end < (uint64_t)4 * n / 5 ? 5 : 0;
		}
		for (uint32_t place = first; place < end; place++) {
			uint32_t i = ranks[place].who;
			amounts[i] = 0;
			good = good && add_share(given, i, PART_SCORE, sum, 85, 100, amounts) &&
				add_share(given, i, PART_SCORE, sum, 15 * tiers, (money)10000 * (end - first), amounts);
		}
	}
	return good;
}

/* Takes `owed` in equal parts from participants that are ranked from the highest amount to the lowest. No amount falls
 * below the minimum: a participant with less than its part above the minimum gives only that, and the others' parts
 * grow. The remainder of the division is taken in single units, from the highest amount on. */
static void take_equally(const struct rank *ranks, uint32_t n, money minimum, money owed, money *amounts)
{
	for (; n > 0 && amounts[ranks[n - 1].who] - minimum <= owed / n; n--) {
		owed -= amounts[ranks[n - 1].who] - minimum;
		amounts[ranks[n - 1].who] = minimum;
	}
	money part = n == 0 ? 0 : owed / n;
	for (uint32_t i = 0; i < n; i++) {
		amounts[ranks[i].who] -= part;
		owed -= part;
	}
	for (uint32_t i = 0; owed > 0 && n > 0; i = i + 1 < n ? i + 1 : 0) {
		if (amounts[ranks[i].who] > minimum) {
			amounts[ranks[i].who]--;
			owed--;
		}
	}
}

/* Proportional shares, raised to a minimum of floor(P / (2n)). Rounding loses less than n units, so that the amounts
 * above the minimum can pay for those below it. */
static bool minimum(const struct sharing *given, money *amounts)
{
	money least = given->pool / (2 * (money)given->n), owed = 0;
	struct rank *ranks = given->ranks;
	uint32_t n_above = 0;
	if (!proportional(given, amounts)) {
		return false;
	}
	for (uint32_t i = 0; i < given->n; i++) {
		if (amounts[i] > least) {
			ranks[n_above++] = (struct rank){amounts[i], i};
		} else {
			owed += least - amounts[i];
			amounts[i] = least;
		}
	}
	sort_stable(ranks, n_above, sizeof(*ranks), by_rank);
	take_equally(ranks, n_above, least, owed, amounts);
	return true;
}

/* floor(7 P s / (10 S)) + floor(2 P Q / (10 sum Q)) + floor(P R / (10 sum R)), with quality Q and reliability R. */
static bool hybrid(const struct sharing *given, money *amounts)
{
	static const money weights[] = {[PART_SCORE] = 7, [PART_QUALITY] = 2, [PART_RELIABILITY] = 1};
	bool good = true;
	for (uint32_t i = 0; i < given->n; i++) {
		amounts[i] = 0;
	}
	for (enum part part = PART_SCORE; part <= PART_RELIABILITY; part++) {
		money sum = sum_of(given, part);
		for (uint32_t i = 0; i < given->n; i++) {
			good = good && add_share(given, i, part, sum, weights[part], 10, amounts);
		}
	}
	return good;
}

bool strategy_finish(void *given, const struct shape *shape, const char **param, char error[256])
{
	const struct treasury_settings *settings = given;
	if (settings->pool > settings->funds || settings->stake > settings->funds) {
		return param_refuse(settings->pool > settings->funds ? "pool" : "stake", param, error,
			"must be at most the accounts' initial balance (`funds`): else no rewards can be paid");
	}
	return treasury_finish(given, shape, param, error);
}

#define STRATEGY(function_, uses_quality_, name_, summary_) \
	static const struct reward_strategy strategy_##function_ = { \
		.plugin = {PLUGIN(name_, treasury_params, struct treasury_settings), .summary = summary_, \
			.finish = strategy_finish}, \
		.treasury = &app_treasury, \
		.uses_quality = uses_quality_, \
		.share = function_, \
	}

STRATEGY(proportional, false, "proportional",
	"divides the reward pool in proportion to the validators' contribution scores");
STRATEGY(tiered, false, "tiered",
	"divides the reward pool in proportion to contribution scores, and then scales each reward by rank: "
	"by 0.8725 for the best half of the validators, by 0.8575 for the next 30 %, and by 0.85 for the rest");
STRATEGY(minimum, false, "minimum",
	"divides the reward pool in proportion to contribution scores, but guarantees each participant half "
	"of what an equal split would pay");
STRATEGY(hybrid, true, "hybrid",
	"divides 70 % of the reward pool by contribution score, 20 % by quality and 10 % by reliability");

extern const struct reward_strategy strategy_lua;
extern const struct lua_strategy strategy_yuma, strategy_peer_prediction, strategy_external;

const struct plugin *const builtin_rewards[] = {
	&strategy_proportional.plugin,
	&strategy_tiered.plugin,
	&strategy_minimum.plugin,
	&strategy_hybrid.plugin,
	&strategy_lua.plugin,
	&strategy_yuma.strategy.plugin,
	&strategy_peer_prediction.strategy.plugin,
	&strategy_external.strategy.plugin,
	NULL,
};
