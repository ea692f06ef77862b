/* The membership rules `reputation` and `staking`, which change the stakes and leave the seats to `order`. */
#include "member_rules.h"

#include "sim/real.h"

#include <math.h>

/* The beginning of both rules' settings. */
struct slashing {
	struct membership_common common;
	double slash;
	sim_time slow_ns;
};

#define SLASHING_PARAMS(slash_, further_offences) \
	{PARAM(REAL, "slash", struct slashing, slash), .flags = PARAM_IN_LEGEND | PARAM_PERCENT, RANGE(0, 1), \
		.fallback = slash_, .means = "an offence costs {%} of the stake", \
		.help = "fraction of its stake that a validator loses for each offence. The offences are a turn as leader " \
				"that ends in a timeout, a period with double votes, and a period in which it leads too slowly " \
				"(`slow`)" further_offences}, \
	{ \
		PARAM(DURATION, "slow", struct slashing, slow_ns), \
			.flags = PARAM_IN_LEGEND, .no_limit = {"off", SIM_NEVER}, .fallback = "off", .unit = "s", \
			.when = "slash != 0", \
			.help = \
				"a leader is too slow if requests wait longer than this for its proposals, on average over a period" \
	}

#define SLASHING_FACTS STAKE_FACTS ", needs turns of leaders if slash > 0"

static uint64_t n_offences(const struct slashing *rule, const struct member_facts *facts)
{
	const bool is_slow = rule->slow_ns != SIM_NEVER && facts->wait_s > sim_time_to_s(rule->slow_ns);
	return facts->failed + (facts->equivocated > 0) + is_slow;
}

static double slashed(const struct slashing *rule, double stake, uint64_t n_times)
{
	return n_times == 0 ? stake : stake * real_pow(1 - rule->slash, (double)n_times);
}

/* --- reputation --- */

struct reputation {
	struct slashing slashing;
	double rate;
};

static void reputation_review(const void *settings, struct review *review)
{
	const struct reputation *rule = settings;
	for (uint32_t i = 0; i < review->n_validators; i++) {
		const struct member_facts *facts = &review->facts[i];
		const uint64_t n_ballots = facts->voted + facts->missed;
		double stake = review->stakes[i];
		if (n_ballots > 0) {
			stake += rule->rate * ((double)facts->voted / (double)n_ballots - stake);
		}
		review->stakes[i] = slashed(&rule->slashing, stake, n_offences(&rule->slashing, facts));
	}
}

static const struct param reputation_params[] = {
	MEMBERSHIP_PARAMS,
	STAKE_PARAMS("on", "rank"),
	{PARAM(REAL, "rate", struct reputation, rate), .flags = PARAM_IN_LEGEND, RANGE(0, 1), .fallback = "0.2",
		.when = "votes = on",
		.help = "how far each review moves a validator's stake towards the fraction of the recorded ballots in which "
				"it has voted: 0 is not at all, and 1 is all the way"},
	SLASHING_PARAMS("0.5", ""),
	PARAM_END,
};

const struct membership_rule membership_reputation = {
	.plugin = {PLUGIN("reputation", reputation_params, struct reputation),
		.summary = "rates each validator by its recorded votes and its turns as leader, and lets the best one lead",
		.facts = SLASHING_FACTS, .finish = membership_finish_common},
	.review = reputation_review,
};

/* --- staking --- */

struct staking {
	struct slashing slashing;
	double reward, exponent;
};

static void staking_review(const void *settings, struct review *review)
{
	const struct staking *rule = settings;
	for (uint32_t i = 0; i < review->n_validators; i++) {
		const struct member_facts *facts = &review->facts[i];
		const double stake = fmin(review->stakes[i] + rule->reward * (double)facts->led, STAKE_MAX);
		review->stakes[i] = slashed(&rule->slashing, stake, n_offences(&rule->slashing, facts) + facts->rejected);
	}
}

static double staking_power(const void *settings, double stake)
{
	const double exponent = ((const struct staking *)settings)->exponent;
	return exponent == 1 ? stake : real_pow(stake, exponent);
}

static const struct param staking_params[] = {
	MEMBERSHIP_PARAMS,
	STAKE_PARAMS("off", "lot"),
	{PARAM(REAL, "reward", struct staking, reward), .flags = PARAM_IN_LEGEND, RANGE(0, STAKE_MAX), .fallback = "1",
		.help = "stake that a validator earns for each committed block that it has proposed"},
	SLASHING_PARAMS("0.1", ". With predictions, each report that the scorer rejects is an offence too"),
	{PARAM(REAL, "exponent", struct staking, exponent), .flags = PARAM_IN_LEGEND, RANGE(0, 10), .fallback = "1",
		.when = "order != keep",
		.help = "`order` uses the stake raised to this power. For example, 0.5 draws by the square root of the stake, "
				"and 0 gives all validators the same chance"},
	PARAM_END,
};

const struct membership_rule membership_staking = {
	.plugin = {PLUGIN("staking", staking_params, struct staking),
		.summary = "rewards each proposed block with stake, slashes offences, and draws the leader by stake",
		.facts = SLASHING_FACTS, .finish = membership_finish_common},
	.review = staking_review,
	.power = staking_power,
};
