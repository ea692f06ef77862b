/* The errors of the single numbers of decided vectors, which may cancel in the mean that `mae` and `rmse` judge. */
#ifndef WORKLOADS_ROW_ERRORS_H
#define WORKLOADS_ROW_ERRORS_H

#include "sim/real.h"

#include <math.h>
#include <stdint.h>

#pragma GCC visibility push(default)

struct outside;

struct row_errors {
	double distances, squares, n;
};

static inline void row_errors_count(struct row_errors *errors, double error)
{
	errors->distances += fabs(error);
	errors->squares += error * error;
	errors->n++;
}

/* Counts the error of one number of an accepted item, for the run and for its table `series`. */
void row_errors_add(struct outside *outside, struct row_errors *errors, uint64_t item, double error);

/* Both are NaN without any number. */
static inline double row_errors_mae(const struct row_errors *errors)
{
	return errors->n > 0 ? errors->distances / errors->n : real_nan();
}

static inline double row_errors_rmse(const struct row_errors *errors)
{
	return errors->n > 0 ? sqrt(errors->squares / errors->n) : real_nan();
}

#pragma GCC visibility pop

#endif
