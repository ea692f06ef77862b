/* An estimate of how long the items of a run take, made before the run. */
#ifndef SCENARIOS_RUN_LENGTH_H
#define SCENARIOS_RUN_LENGTH_H

#include <stdbool.h>

struct scenario;
struct scenario_file;

/* The time until `n_items` have arrived, in s, whatever `stop` says. `n_items` may be infinite. For a closed loop, this is a
 * rough guess from the network's delays. NaN: the workload sets its own pace, as a training run does. */
double run_length_s(const struct scenario *scenario, double n_items);

/* `stop.items`, but for a closed loop at most a rough guess of the requests that fit into its time. Infinite: no limit. */
double run_n_items_max(const struct scenario *scenario);

/* A rough guess of the rounds that a training run completes within the limits of `stop`. */
double run_n_rounds(const struct scenario *scenario);

/* The time that the protocol waits on purpose between two instances, in s. */
double run_planned_wait_s(const struct scenario *scenario);

/* False if points with a timed change have different default lengths. Refuse only to start such a sweep, since stored sweeps must
 * still open. */
bool scenario_lengths_are_comparable(const struct scenario_file *file, char why[256]);

#endif
