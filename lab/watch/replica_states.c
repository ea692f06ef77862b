/* Invariants of the application's state at a replica, checked after each committed instance.
 *
 * - state: honest replicas that have executed the same batches have states with the same digest. Replicas
 *   with different batches are not compared, since agreement is already violated. For probabilistic finality,
 *   the states at the end of the run are compared.
 * - The application's own invariants (`checks` of struct app), each reported once for each replica. A state
 *   that equals another replica's valid state is only checked occasionally.
 *
 * The costs are one look-up for each instance and the application's checks. Without either, there are no
 * costs. */
#include "replica_states.h"

#include "environment.h"
#include "replicas/replicas.h"
#include "engine/ring.h"
#include "watch.h"

/* The state of the first honest replica. */
struct state_record {
	uint64_t history, state;
	uint32_t node;
	bool known, valid; /* valid: the application's checks hold */
};

/* The maximum number of instances between two checks of a replica's own state. */
#define TURNS 32

struct states {
	struct state_record *records; /* by instance, a ring (ring.h) */
	size_t capacity;
	bool compares;
};

uint64_t replica_digest(const struct lab *lab, const struct replica *replica)
{
	return (lab->app->digest == NULL ? 0 : lab->app->digest(replica->state)) +
		(lab->treasury == NULL ? 0 : lab->treasury->app->digest(replica->treasury));
}

void states_start(struct lab *lab)
{
	const struct app *app = lab->app;
	bool compares = (app->digest != NULL || lab->treasury != NULL) && lab->protocol->ordered;
	if (lab->scenario->checkers && (compares || app->checks != NULL || lab->treasury != NULL)) {
		lab->replicas->states = arena_new(&lab->world.arena, struct states);
		lab->replicas->states->compares = compares;
	}
}

void states_free(struct lab *lab)
{
	if (lab->replicas->states != NULL) {
		const struct states *states = lab->replicas->states;
		ring_free(states->records, sizeof(*states->records), states->capacity);
	}
}

uint64_t states_bytes(const struct lab *lab)
{
	const struct states *states = lab->replicas->states;
	return states == NULL || !states->compares
		? 0
		: (lab->watch->n_instances - lab->watch->first_instance) * sizeof(*states->records);
}

void states_discard(struct lab *lab, uint64_t from, uint64_t to)
{
	struct states *states = lab->replicas->states;
	if (states != NULL) {
		ring_forget(states->records, sizeof(*states->records), from, to, states->capacity, false);
	}
}

/* The node holds `state` after the instance; `history`: digest of the batches up to it. Returns the record if both
 * match. */
static inline struct state_record *compare(
	struct lab *lab, const struct node *node, uint64_t instance, uint64_t history, uint64_t state)
{
	struct states *states = lab->replicas->states;
	states->records = ring_grow(
		states->records, sizeof(*states->records), lab->watch->first_instance, instance + 1, &states->capacity);
	struct state_record *record = &states->records[instance & (states->capacity - 1)];
	if (!record->known) {
		*record = (struct state_record){history, state, node->id, true, false};
	} else if (record->history == history && record->state != state) {
		watch_violated(lab, "state", record->node, node->id, instance, record->state, state,
			"have different states after the same batches");
	}
	return record->history == history && record->state == state ? record : NULL;
}

void states_compare_first(struct lab *lab, uint32_t validator, size_t n)
{
	const struct states *states = lab->replicas->states;
	const struct replica *replica = replica_of(lab, validator);
	const struct tentative_log *past = replica->final_log;
	for (size_t k = 0; k < n && states != NULL && states->compares; k++) {
		const struct tentative *batch = &past->batches[k];
		uint64_t state = k + 1 < past->n ? batch[1].state : replica_digest(lab, replica);
		compare(lab, &lab->world.nodes[validator], batch->instance, batch->history, state);
	}
}

void states_compare_final(struct lab *lab)
{
	for (uint32_t i = 0; i < lab->world.n_validators; i++) {
		const struct tentative_log *past = replica_of(lab, i)->final_log;
		if (past != NULL && !lab->world.nodes[i].byzantine) {
			states_compare_first(lab, i, past->n);
		}
	}
}

/* `state`: the replica's state of that application. `first`: the application's first bit in failed_checks. */
static void check(struct lab *lab, const struct node *node, uint64_t instance, const struct outside *outside,
	const void *state, unsigned first)
{
	struct replica *replica = replica_of(lab, node->id);
	const struct app_check *checks = outside->app->checks;
	for (unsigned i = 0; checks != NULL && checks[i].invariant != NULL; i++) {
		char what[160] = "";
		uint32_t bit = UINT32_C(1) << (first + i);
		if ((replica->failed_checks & bit) == 0 && !checks[i].holds(outside->settings, state, what)) {
			replica->failed_checks |= bit; /* reported once */
			watch_violated(
				lab, checks[i].invariant, node->id, node->id, instance, 0, 0, arena_strdup(&lab->world.arena, what));
		}
	}
}

void states_check(struct lab *lab, const struct node *node, uint64_t instance)
{
	if (node->byzantine) {
		return;
	}
	const struct replica *replica = replica_of(lab, node->id);
	struct state_record *record = NULL;
	if (lab->replicas->states->compares && !lab->replicas->revocable && instance >= lab->watch->first_instance) {
		/* else it has executed the instance before, or may revoke it */
		record = compare(lab, node, instance, replica->history, replica_digest(lab, replica));
	}
	if (record != NULL && record->valid && (instance + node->id) % TURNS != 0) {
		return;
	}
	if (lab->app->checks != NULL) {
		check(lab, node, instance, lab->environment, replica->state, 0);
	}
	if (lab->treasury != NULL) {
		check(lab, node, instance, lab->treasury, replica->treasury, 16);
	}
	if (record != NULL) {
		record->valid = replica->failed_checks == 0;
	}
}
