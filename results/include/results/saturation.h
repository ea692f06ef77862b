/* Decides whether too many items are unanswered for a mean latency to describe the service. */
#ifndef RESULTS_SATURATION_H
#define RESULTS_SATURATION_H

#include <math.h>
#include <stdbool.h>

/* The number of items that a service which keeps up has in progress: on average (Little's law), or at least those that
 * were unanswered at the end, but not `overdue`. Each argument may be NaN. */
static inline double items_in_progress(double throughput_per_s, double latency_mean_s, double n_under_way)
{
	return fmax(fmax(throughput_per_s * latency_mean_s, n_under_way), 0);
}

/* Are more items unanswered than those in progress, by 2 % of all items and by two standard deviations of a Poisson
 * number? All three numbers may be sums over runs. Under a heavy overload even the first answers are slow, and all items seem
 * to be in progress, so no more count as such than were answered. */
static inline bool leaves_unanswered(double n_unanswered, double n_items, double n_in_progress)
{
	n_in_progress = fmin(n_in_progress, n_items - n_unanswered);
	return n_unanswered - n_in_progress > fmax(n_items / 50, 2 * sqrt(n_in_progress));
}

#endif
