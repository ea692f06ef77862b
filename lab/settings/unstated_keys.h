/* Finds the defaults that belong to the experiment itself: the aggregator, the attacks' strengths, the
 * tolerated error, the timers, the batching of predictions and the clients' regions. */
#ifndef LAB_UNSTATED_KEYS_H
#define LAB_UNSTATED_KEYS_H

#include "results/settings.h"
#include "scenarios/scenario.h"

/* Stores the point's defaults as results/stored_defaults.h describes. */
void unstated_keys_store(struct point_settings *settings, const struct scenario_file *file, size_t point);

#endif
