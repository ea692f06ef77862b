/* The stake or mining power of each validator, from a scenario (PARAM_NUMBERS). The default is 1 each.
 *
 * Only ratios matter, so the values may have any unit and decimals. Votes are counted in whole units, which makes sums exact. */
#ifndef PROTOCOLS_POWER_H
#define PROTOCOLS_POWER_H

#include "bits.h"
#include "sim/distribution.h"
#include "sim/node.h"

#define POWER_PARAM(type, member, help_) \
	{ \
		PARAM(NUMBERS, "power", type, member), .registry = &distribution_registry, RANGE(0, 1e30), .help = (help_) \
	}
#define POWER_HELP \
	"voting power (stake) of each validator, in any unit. Validators become leader in " \
	"proportion to their power. If unset, each has a power of 1"

static inline double power_of(const struct number_list *power, uint32_t who)
{
	return who < power->n ? power->numbers[who] : 1;
}

/* The power of the first n_validators together. O(n). */
double power_total(const struct number_list *power, uint32_t n_validators);

/* Whether some validators have more power than others. O(n). */
bool power_differs(const struct number_list *power);

/* Checks that each validator has a value, and that not all are 0. */
bool power_check(const struct number_list *power, uint32_t n_validators, const char **param, char error[256]);

/* Power in whole units. Of a total W, F = floor((W-1)/3) may be faulty, which is less than a third. */
struct weights {
	struct number_list power;
	double units;    /* in a power of 1: a power of ten; 1 for whole numbers up to 10^12 */
	uint64_t total;  /* W */
	uint64_t few;    /* F + 1, which includes an honest validator */
	uint64_t quorum; /* floor((W+F)/2) + 1, which is at least two thirds */
};

/* O(n) for each decimal place. */
struct weights weights_from(const struct number_list *power, uint32_t n_validators);

static inline uint64_t weight_of(const struct weights *weights, uint32_t who)
{
	return who < weights->power.n ? (uint64_t)(int64_t)(weights->power.numbers[who] * weights->units + .5) : 1;
}

/* The weight of a set of validators (a bit each). O(n). */
uint64_t weight_of_all(const struct weights *weights, uint32_t n_validators, const uint64_t *validators);

/* The largest number of validators, beginning with the heaviest, that together weigh less than `limit`. O(n) for each of them. */
uint32_t weights_heaviest(const struct weights *weights, uint32_t n_validators, uint64_t limit);

/* The largest f for which even the heaviest f validators have less than a third of the power. */
uint32_t power_faulty_most(const struct number_list *power, uint32_t n_validators);

#endif
