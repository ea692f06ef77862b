/* Attacks on a node's own computation in federated training: on the rows from which it learns, and on the length of its
 * update. An attack describes them, and `fltrain` carries them out, since only it knows the rows and the model. */
#ifndef WORKLOADS_LOCAL_ATTACK_H
#define WORKLOADS_LOCAL_ATTACK_H

#include "sim/param.h"
#include "sim/random.h"
#include "workloads/prediction.h"

#pragma GCC visibility push(default)

/* A backdoor as a scenario names it. */
struct backdoor {
	const char *feature;       /* NULL: not given */
	struct name_list features; /* headings, or numbers from 0 */
	double trigger;            /* the value of these features, in their unit */
	const char *target;        /* the label that triggered rows shall get; NULL: the first class, or 0 */
};

/* What all attacks together make one node do in one round. */
struct local_attack {
	uint32_t place, n_attackers; /* the node among the attackers of the attack that is being asked */

	const struct backdoor *backdoor; /* NULL: none */
	double share;                    /* the probability that a row of a minibatch gets the trigger */
	uint32_t part, n_parts;          /* the node sets every n_parts-th feature of the trigger, from this one on */
	double scale;                    /* the factor of the update */

	double epsilon; /* each row moves so far in the direction in which its loss grows most */
	bool euclidean; /* the distance is Euclidean; otherwise it is the largest change of a feature */
};

/* The rows that `fltrain` gives to an attack on labels. */
struct shard_rows {
	struct training_rows rows;
	const double *occurring; /* the classes that occur in the whole data, in ascending order; NULL: all do */
	uint32_t n_occurring;
};

/* Does the backdoor fit the data in these settings of `fltrain`? False, with a parameter of the attack and a sentence. */
bool backdoor_fits_training(const struct backdoor *backdoor, const void *settings, const char **param, char error[256]);
/* Finds a class of the data in these settings of `fltrain`. False: there is none; writes a sentence unless the labels are numbers. */
bool training_class_named(const void *settings, const char *name, uint32_t *class, char error[256]);
/* The number of features of the data in these settings of `fltrain`; 0: only the user's program knows it. */
uint32_t training_n_features(const void *settings);

#pragma GCC visibility pop

#endif
