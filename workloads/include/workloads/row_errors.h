/* The errors of the single numbers of decided vectors, which may cancel in the mean that `mae` and `rmse` judge. */
#ifndef WORKLOADS_ROW_ERRORS_H
#define WORKLOADS_ROW_ERRORS_H

#include "base/memory.h"
#include "sim/real.h"
#include "workloads/outside.h"

#include <math.h>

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
static inline void row_errors_add(struct outside *outside, struct row_errors *errors, uint64_t item, double error)
{
	row_errors_count(errors, error);
	if (outside->findings == NULL || !outside->findings->row_errors.are_kept) {
		return;
	}
	struct item_errors *kept = &outside->findings->row_errors;
	kept->of_item = memory_grow(kept->of_item, sizeof(*kept->of_item), item + 1, &kept->capacity);
	while (kept->n <= item) {
		kept->of_item[kept->n++] = (struct row_errors){0};
	}
	row_errors_count(&kept->of_item[item], error);
}

/* Both are NaN without any number. */
static inline double row_errors_mae(const struct row_errors *errors)
{
	return errors->n > 0 ? errors->distances / errors->n : real_nan();
}

static inline double row_errors_rmse(const struct row_errors *errors)
{
	return errors->n > 0 ? sqrt(errors->squares / errors->n) : real_nan();
}

#endif
