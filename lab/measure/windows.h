/* The lengths of the time windows of the tables `series` and `trust`.
 *
 * They follow from the scenario and the simulated time alone, so the replications of a point share them. */
#ifndef LAB_MEASURE_WINDOWS_H
#define LAB_MEASURE_WINDOWS_H

#include "scenarios/scenario.h"

struct windows {
	sim_time first_ns;   /* of a run that lasts no longer than grows_ns */
	sim_time grows_ns;   /* SIM_NEVER: the windows never grow */
	sim_time planned_ns; /* the round length of which the planned run has about 50 */
	int64_t n_grown_max; /* the most windows that a run has once they have grown */
};

/* `has_series`: the run records the table `series`. */
struct windows windows_plan(const struct scenario *scenario, bool has_series);
/* The length of all windows of `series` if the run ends at this time. It is a multiple of the length at each earlier time. */
sim_time windows_length_ns(const struct windows *windows, sim_time end);
/* The first round time after `at`. These times are planned_ns apart, and further once a hundred such steps have passed. */
sim_time windows_round_time(const struct windows *windows, sim_time at);

#endif
