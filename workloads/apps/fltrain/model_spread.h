/* How good the final models of the honest nodes are, and how far they are apart. */
#ifndef FLTRAIN_MODEL_SPREAD_H
#define FLTRAIN_MODEL_SPREAD_H

#include "session_state.h"

#include "results/kpi.h"

struct model_spread {
	struct evaluation mean;  /* over the nodes */
	double worst_accuracy;   /* of a node */
	double accuracy_of_mean; /* of the model with the mean weights */
	double distance;         /* from that model: Euclidean, and the root mean square over the nodes */
	double farthest_from_first;
};

/* All numbers are NaN without models. Each model is evaluated, unless it has been, or has the weights of the one before it. */
struct model_spread model_spread_of(const struct fltrain_shared *shared, const struct version *models, uint32_t n);
/* The same for the validators' replicas, after the last round that all of them have closed. Under consensus, one that has
 * fallen behind after a fault counts with its own last model, and does not hold the others back. */
struct model_spread model_spread_of_replicas(const struct outside *outside, const struct fltrain_shared *shared);

struct evaluation evaluation_of(const struct fltrain_shared *shared, struct version version);
void evaluation_add(struct evaluation *sum, struct evaluation part);
struct evaluation evaluation_divided(struct evaluation sum, double n);

extern const struct kpi model_spread_kpis[];

#endif
