/* Krum for long rows of floats, such as gradients. */
#ifndef WORKLOADS_KRUM_H
#define WORKLOADS_KRUM_H

#include "rows.h"

/* Is it Krum without a step before it? */
bool aggregator_is_plain_krum(const struct plugin_value *aggregator);
/* The row that Krum selects when it computes with doubles; of equal scores the first. All numbers must be finite. */
const float *krum_among_singles(
	const float *const *rows, uint32_t n, size_t dims, uint32_t n_faulty, struct arena *scratch);

#endif
