/* The memory of an aggregator that keeps some numbers for each sender, and the weights that such a rule reports. */
#ifndef WORKLOADS_SENDER_MEMORY_H
#define WORKLOADS_SENDER_MEMORY_H

#include "rows.h"

struct sender_memory {
	uint32_t n, width;
	double **numbers; /* those of each row's sender, and then those of all other remembered senders */
};

/* Copies the memory of the rows' context, in which new senders get zeros and each sender has at least `width` numbers. If
 * `is_kept`, the copy is the context's `memory_after`, with any changes that the caller makes. O(senders * width). */
[[nodiscard]] struct sender_memory sender_memory_open(
	const struct rows *rows, uint32_t width, bool is_kept, struct arena *scratch);

/* Tells the rows' context that the rule was called, and the weight of each row, unless `weights` is nullptr. */
void sender_weights_report(const struct rows *rows, const double *weights);

#endif
