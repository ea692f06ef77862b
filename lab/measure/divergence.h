/* Whether honest validators decide the same, and the KPI `divergence`.
 *
 * An item counts once it has diverged, or once every validator that took part in a divergence has decided it. Until then
 * it is open. A validator that has left the others' history often falls behind too, so its open items would otherwise
 * look like agreement. Where clients send requests, the positions of the log take the place of the items. */
#ifndef LAB_MEASURE_DIVERGENCE_H
#define LAB_MEASURE_DIVERGENCE_H

#include "lab.h"

/* Compares a validator's decision of an item with the first honest one. It keeps a bit in the run's arena. */
void divergence_record(struct lab *lab, uint32_t validator, uint32_t index, double value);

/* Returns a flag for each item that says whether it is open. O(items · validators), and O(items) without a divergence. */
const bool *divergence_open_items(const struct lab *lab, struct arena *scratch);

#endif
