/* Compares the rankings of two versions of one sweep. docs/reference/default-rules.md states the rule. */
#ifndef ANALYSIS_CHANGED_ORDERS_H
#define ANALYSIS_CHANGED_ORDERS_H

#include <stdbool.h>
#include <stddef.h>

struct frame;

#define CHANGED_ORDER_BYTES 1200

/* Looks at all pairs of points that differ in one key. Describes the pair whose order by the KPI changes most, and counts
 * the others. `kpi` NULL: the limits of a search. False: no order changes. */
bool changed_orders(
	const struct frame *before, const struct frame *after, const char *kpi, char out[CHANGED_ORDER_BYTES]);

#endif
