/* The scenario's monitor in training. Each node has a series in each session: the distances of its gradients from the
 * aggregates. They are divided by the round's median distance, since all gradients shrink while the model learns.
 *
 * Alarms change no decision, so the series are kept outside the replicas, and follow the rounds that clients have accepted. */
#ifndef FLTRAIN_GRADIENT_ALARMS_H
#define FLTRAIN_GRADIENT_ALARMS_H

#include "nodes.h"

/* For a new version: what the monitor sees of each node. NaN: the node has no gradient in it. NULL: the round made no step. */
const double *alarms_deviations(const struct fltrain_shared *shared, const struct version *version);

/* The alarms of all sessions. NULL: there is no monitor. */
struct gradient_alarms *gradient_alarms_create(struct outside *outside, const struct fltrain_shared *shared);
/* The node has computed a false gradient. */
void gradient_alarms_lied(struct gradient_alarms *alarms, uint32_t node, sim_time now);
/* Shows the monitor the round that made this version, which is that item of the run. */
void gradient_alarms_see(
	struct outside *outside, const struct fl_nodes *training, const struct version *version, uint32_t item);

extern const struct kpi gradient_alarm_kpis[];

#endif
