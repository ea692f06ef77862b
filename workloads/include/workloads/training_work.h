/* The setting of a parameter that declares "has the work of a training". */
#ifndef WORKLOADS_TRAINING_WORK_H
#define WORKLOADS_TRAINING_WORK_H

#include <stdint.h>

struct training_work {
	int64_t minibatch; /* the parameter itself */
	/* The workload's `finish` sets the others. */
	double n_rounds;
	double n_trained_rows, n_tested_rows; /* in an average round: by all nodes, and for one model */
	double saved_bytes; /* of `memory_bytes`, if the gradients go only into a mean; 0: they are always kept */
	/* What a round keeps for a validator that lags behind: all its gradients, and one new model. */
	double gradients_bytes, model_bytes;
	double data_bytes; /* of the features, which `memory_bytes` omits */
	double round_ns;   /* the longest that a round computes and transfers, without scorer and aggregator */
};

#endif
