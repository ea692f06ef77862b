/* The settings of the workload `fltrain` that code outside it needs, such as the checks of a scenario. */
#ifndef WORKLOADS_TRAINING_OUTLINE_H
#define WORKLOADS_TRAINING_OUTLINE_H

#include "sim/param.h"

#define TRAINING_ROUNDS_MAX 1000000 /* of the key `rounds` */

/* An estimate of the computation and the memory that a training needs. */
struct training_work {
	double n_rounds;                      /* of all sessions */
	double n_trained_rows, n_tested_rows; /* in an average round: by all nodes, and for one model */
	double saved_bytes; /* of `memory_bytes`, if the gradients go only into a mean; 0: they are always kept */
	/* What a round keeps for a validator that lags behind: all its gradients, and one new model. */
	double gradients_bytes, model_bytes;
	double data_bytes; /* of the features, which `memory_bytes` omits */
	double round_ns;   /* the longest that a round computes and transfers, without scorer and aggregator */
};

struct training_inputs {
	struct name_list columns; /* empty: the features are the file's columns of numbers */
	struct name_list missing; /* further values that mark a missing cell */
};

/* The pointers are valid as long as the scenario. */
struct training_outline {
	bool is_training; /* false: the workload is another one, or has no settings, and all other members are 0 */

	int64_t n_sessions, n_rounds; /* the rounds are those of one session */
	bool has_default_rounds;      /* their number equals the default */
	sim_time compute_ns;          /* for one gradient */
	double store_bandwidth_bps;   /* of the transfers that bypass the network; 0: unlimited */

	uint32_t population, cohort;   /* of sampled clients; both 0: the validators train */
	struct node_groups members;    /* by session; empty: all validators train in each */
	struct plugin_value committee; /* workloads/committee.h; no plugin: there is none */

	struct training_inputs inputs;
	const char *owner_column; /* its cells name the client of each row; NULL: none */
	bool standardises;        /* the features of a file are scaled to mean 0 and standard deviation 1 */

	/* These are known only after the workload's `finish`. */
	double quorum_share; /* of a session's members; not above 0: the quorum is no fraction */
	struct training_work work;
};

/* Accepts any plugin, and a value without one. O(1). */
struct training_outline training_outline(const struct plugin_value *workload);

/* The reader of scenarios raises two defaults of a training with these functions, which never lower a setting. */

/* Sets the rounds of each session, unless they exceed TRAINING_ROUNDS_MAX. Call it before the workload's `finish`. */
void training_raise_rounds(const struct plugin_value *workload, double n_rounds);
/* Lets a round wait so long for its gradients, as far as the range of `patience` allows. */
void training_raise_patience(const struct plugin_value *workload, double timeout_ns);

#endif
