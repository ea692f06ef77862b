/* The replicas of a protocol that promises convergence instead of a common log (protocol_converges).
 *
 * Such a protocol numbers its instances from 1 as it proposes them, and reports an instance's stamp as the view of
 * node_proposed. Replicas execute the instances in an order of the protocol's own. node_revoked undoes an instance and all that
 * the replica has executed after it. `settled` says up to which number the instances are final at a replica.
 *
 * The promise is the invariant `state`: replicas with the same instances have the same state. It is checked whenever a handler
 * has ended, since a replica is only partly executed in between.
 *
 * These functions stand in front of the usual ones, so that other protocols pay nothing for them. */
#ifndef LAB_CONVERGENCE_H
#define LAB_CONVERGENCE_H

#include "replicas.h"
#include "watch/watch.h"

#define STATES_KEPT 256 /* a later set of instances may take the place of an earlier one */
#define REPAIRS_MAX 8   /* that are timed at once; further ones prolong the last of these */

struct converging_replica {
	uint64_t set;                   /* the digest of its executed instances */
	uint64_t old_sets[REPAIRS_MAX]; /* the same for the instances below each of `marks` */
	uint64_t settled;               /* the undo data of all instances up to this one are released */
	uint64_t n_positions;           /* transactions whose undo data are released */
};

struct known_state {
	uint64_t set, state;
	uint32_t validator;
};

struct convergence {
	struct host_ops inner;
	struct converging_replica *list; /* by validator */
	bool is_changing;                /* the running handler has changed its replica */
	uint64_t marks[REPAIRS_MAX];     /* the number of instances when the repair in this place began */
	struct known_state states[STATES_KEPT];
	enum table_id table; /* `logs` */
	sim_time *stamps;    /* by instance, if the table is recorded */
	size_t stamps_capacity;
};

static inline struct convergence *convergence_of(const struct lab *lab)
{
	assert(lab->replicas->converges);
	return lab->replicas->convergence;
}

/* Do all validators that are up have the same instances? O(validators). */
static inline bool convergence_is_reached(const struct lab *lab)
{
	const struct convergence *convergence = convergence_of(lab);
	const struct converging_replica *first = NULL;
	bool is = !convergence->is_changing;
	for (uint32_t i = 0; i < lab->world.n_validators && is; i++) {
		if (lab->world.nodes[i].alive) {
			first = first == NULL ? &convergence->list[i] : first;
			is = convergence->list[i].set == first->set;
		}
	}
	return is;
}

/* Calls the present instances old, for the repair in this place. */
static inline void convergence_mark_old(struct lab *lab, size_t place)
{
	struct convergence *convergence = convergence_of(lab);
	assert(place < REPAIRS_MAX);
	convergence->marks[place] = lab->watch->n_instances;
	for (uint32_t i = 0; i < lab->world.n_validators; i++) {
		convergence->list[i].old_sets[place] = convergence->list[i].set;
	}
}

/* convergence.c. All these functions need lab->replicas->converges. */

void convergence_start(struct lab *lab, struct host_ops *ops);
/* At the end of the run: compares the replicas, and completes the table `logs`. */
void convergence_conclude(struct lab *lab);

/* measure/convergence_kpis.c. All but the first need lab->replicas->repairs. */

/* Call it after convergence_start. */
void repairs_start(struct lab *lab, struct host_ops *ops);
/* A replica has changed, so that all may have what they lacked when a fault ended. */
void repairs_check(struct lab *lab);
/* Compares the accepted answers to the transactions from .. to - 1 with their present results. Call it once for each. */
void repairs_count_answers(struct lab *lab, uint64_t from, uint64_t to);
/* The workload's checker has found that the first answers break this invariant. */
void repairs_note_weaker(struct lab *lab, const char *invariant);
/* At the end of the run. */
void repairs_conclude(struct lab *lab);

#endif
