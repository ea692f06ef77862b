/* See workloads/row_errors.h. */
#include "workloads/row_errors.h"

#include "base/memory.h"
#include "workloads/outside.h"

void row_errors_add(struct outside *outside, struct row_errors *errors, uint64_t item, double error)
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
