/* Counter-based random numbers: Philox4x32-10 (Salmon, Moraes, Dror, Shaw: Parallel random numbers: as easy
 * as 1, 2, 3; SC 2011).
 *
 * A stream is named by (seed, purpose, entity), so that draws never shift those of other streams. For
 * example, an additional number for a predictor's noise changes no message's delay. There are two ways to
 * draw:
 *
 * - from a `struct random_stream`, in sequence;
 * - from a `struct random_key` with a counter of the caller, in any order. The network uses the message's
 *   number and its receiver.
 *
 * Random numbers are computed only with + - * / and sqrt, tables and sim/real.h, so that the bits are equal
 * on all machines. */
#ifndef SIM_RANDOM_H
#define SIM_RANDOM_H

#include "sim/types.h"

#pragma GCC visibility push(default)

enum random_purpose {
	RANDOM_LATENCY = 1, /* entity: sending node */
	RANDOM_LOSS,        /* sending node */
	RANDOM_ARRIVALS,
	RANDOM_ITEM,        /* item */
	RANDOM_OBSERVATION, /* (node << 40) + item */
	RANDOM_TRAINING,    /* node */
	RANDOM_PROTOCOL,    /* node: election timeouts and similar */
	RANDOM_ADVERSARY,   /* the choice of attacking nodes */
	RANDOM_ATTACK,      /* false predictions; (attack << 56) + (node << 36) + item */
	RANDOM_FAULT,
	RANDOM_REPLICATION, /* the seeds of the runs */
	RANDOM_ANALYSIS,    /* bootstrap and permutation */
	RANDOM_MODEL,       /* randomness of training: initial weights, omitted rows; by model */
	RANDOM_LABELS,      /* noise of training labels; as RANDOM_TRAINING */
	RANDOM_SHARDS,      /* the distribution of rows over nodes; as RANDOM_TRAINING */
	RANDOM_POISON,      /* (attack << 56) + (version << 32) + node, or, at items, 1 << 55 + item */
	RANDOM_DISK,        /* node: duration of writes; (node + 1) << 32 + crash: the remains of an incomplete write */
	RANDOM_TOPOLOGY,    /* the links between validators */
	RANDOM_GOSSIP,      /* node: the peers that it passes a message on to */
	RANDOM_AUDIT,       /* item: whether its truth is revealed */
	RANDOM_SPLITTING,   /* the runs that continue as copies of others (lab/rare_events.c) */
	RANDOM_BEACON,      /* numbers common to all nodes: the `round` of node_beacon */
	RANDOM_REVIEW,      /* the number of a review of the members */
	RANDOM_SCORER = 64, /* the item; UINT64_MAX: the training data of a classifier */
	RANDOM_PURPOSES
};

struct random_key {
	uint32_t k[2];
};

struct random_stream {
	struct random_key key;
	uint64_t counter;
	uint64_t spare[2];
	int n_spare;
};

struct random_key random_key_make(uint64_t seed, enum random_purpose purpose, uint64_t entity);
struct random_stream random_stream_make(uint64_t seed, enum random_purpose purpose, uint64_t entity);

/* The seed of replication `replication` of a scenario. */
uint64_t random_replication_seed(uint64_t scenario_seed, uint64_t replication);

/* 128 random bits for (counter, index, domain), as two 64-bit words. Domains prevent collisions: 0 is for
 * ordinary draws, and rejection sampling continues in higher ones. */
void random_block(struct random_key key, uint64_t counter, uint32_t index, uint32_t domain, uint64_t out[2]);

uint64_t random_u64(struct random_stream *stream);
/* Uniform in [0, 1), 53 bits. */
double random_unit(struct random_stream *stream);
/* Uniform in (0, 1), never either end. */
double random_unit_open(struct random_stream *stream);
double random_uniform(struct random_stream *stream, double min, double max);
/* Uniform in [0, n), without bias; n > 0. */
uint64_t random_below(struct random_stream *stream, uint64_t n);
/* Standard normal by the ziggurat method: Marsaglia and Tsang, Journal of Statistical Software 5(8), 2000,
 * with 256 layers and 64-bit words. The layer comes from bits that the abscissa does not use (Doornik 2005). */
double random_normal(struct random_stream *stream);
/* Exponential with mean 1, by inversion. */
double random_exponential(struct random_stream *stream);
/* ln of a Gamma(alpha, 1) variate, alpha > 0: Marsaglia, Tsang, A Simple Method for Generating Gamma
 * Variables, ACM TOMS 26(3), 2000. For alpha < 1, as in the paper, the function uses alpha + 1 and the root
 * of a uniform number. The shares of several variates in their sum have a Dirichlet distribution. */
double random_ln_gamma(struct random_stream *stream, double alpha);

/* The same at a counter: the draws of (counter, index), in any order and repeatable. */
double random_unit_at(struct random_key key, uint64_t counter, uint32_t index);
double random_normal_at(struct random_key key, uint64_t counter, uint32_t index);

/* Fills out[0..n) with random_unit_at(key, counter, 0 .. n-1). */
void random_units_at(struct random_key key, uint64_t counter, double *out, uint32_t n);
/* The same, or normals, from index `first` on; first + n <= 2^32. Half the cost of n single draws. */
void random_units_from(struct random_key key, uint64_t counter, uint32_t first, double *out, uint32_t n);
void random_normals_from(struct random_key key, uint64_t counter, uint32_t first, double *out, uint32_t n);
/* The normals of the indices 0 .. 3 at `counter` and, from out[4] on, at counter + 1. Costs little more than
 * one of the two. */
void random_normals_two(struct random_key key, uint64_t counter, double out[8]);

/* Writes a random permutation of 0 .. n-1 to `out` (Fisher-Yates). */
void random_permutation(struct random_stream *stream, uint32_t *out, uint32_t n);

#pragma GCC visibility pop

#endif
