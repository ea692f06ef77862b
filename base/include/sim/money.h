/* Amounts of money: integers in units of 10^-18 ether, with 128 bits.
 *
 * Applications use them for payments, balances and debts. Scenarios write them as `0.1 ether`, `20 gwei` or a
 * plain number of units (PARAM_AMOUNT), up to MONEY_MAX, 10^18 ether. No floating-point numbers are involved,
 * and nothing wraps. If a result does not fit into 128 bits, each function returns false and changes nothing,
 * so that the caller can reject the command with its code. */
#ifndef SIM_MONEY_H
#define SIM_MONEY_H

#include "sim/types.h"

#include <stdckdint.h>

#pragma GCC visibility push(default)

__extension__ typedef __int128 money;

#define MONEY_GWEI ((money)1000000000)
#define MONEY_ETHER (MONEY_GWEI * MONEY_GWEI)
#define MONEY_MAX (MONEY_ETHER * MONEY_ETHER)

/* *sum += by. `by` may be negative. */
static inline bool money_add(money *sum, money by)
{
	money result;
	if (ckd_add(&result, *sum, by)) {
		return false;
	}
	*sum = result;
	return true;
}

/* *product = a * b. */
static inline bool money_times(money a, money b, money *product)
{
	money result;
	if (ckd_mul(&result, a, b)) {
		return false;
	}
	*product = result;
	return true;
}

/* *share = floor(pool * part / whole), for pool >= 0, part >= 0 and whole > 0. */
static inline bool money_share(money pool, money part, money whole, money *share)
{
	money product;
	assert(pool >= 0);
	assert(part >= 0);
	assert(whole > 0);
	if (!money_times(pool, part, &product)) {
		return false;
	}
	*share = product / whole;
	return true;
}

#define MONEY_DIGITS 41 /* the longest amount with its sign and the terminating NUL */

/* Prints a whole number of units. */
void money_print(money amount, char out[MONEY_DIGITS]);

#pragma GCC visibility pop

#endif
