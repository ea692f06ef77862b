/* Sampled clients: a population of clients has the shards, and a cohort of them is drawn for each round.
 *
 * A round has one seat for each client of its cohort, in ascending order, and all gradients are kept by seat. The draw depends only
 * on the seed and the round, so all validators know it. Clients are no nodes of the network: they upload to the blob store, and
 * their digests enter the log at a *relay*, which is the first honest validator that has the round's model.
 * The memory is the run's arena's. */
#ifndef FLTRAIN_SAMPLED_CLIENTS_H
#define FLTRAIN_SAMPLED_CLIENTS_H

#include "nodes.h"

struct sampled_clients {
	const uint32_t *cohort;  /* of the newest round that has had a relay; NULL: there is none */
	uint32_t round, relay;   /* relay NODE_NONE: the round waits for another one */
	struct worker **workers; /* by client, NULL until it is drawn. NULL: clients keep nothing between rounds */
	int64_t n_lost, n_late;  /* seats of the closed rounds */
};

/* Checks and completes the settings, which have a population. False, with a key and a sentence. */
bool sampling_finish(struct fltrain *settings, const char **param, char error[256]);

/* The replicated half. */

void sampling_start(struct fltrain_shared *shared);
/* The clients of a round, ascending; NULL: the validators train. O(m log m) for m clients. */
const uint32_t *cohort_draw(struct fltrain_shared *shared, uint32_t round);
/* The trainer's seat in the round after this version; NODE_NONE: it has none. O(log m). */
uint32_t seat_of(const struct fltrain_shared *shared, const struct version *version, uint32_t trainer);

/* The validator or client that has computed the gradient of an FL_SUBMIT. */
static inline uint32_t trainer_of_command(const struct command *command)
{
	return command->argument.integer[1] > 0 ? (uint32_t)command->argument.integer[1] - 1 : command->identity;
}

/* Has a client's gradient arrived through two relays? This is no fault of the client. */
static inline bool is_sent_again(const struct command *command, const struct effect *effect)
{
	return command->argument.integer[1] > 0 && effect->reject == FL_DUPLICATE;
}

/* The outside half. All but the two functions about relays also work if the validators train. */

/* Without attacks, `to_send` stays unused, and each seat has its latest gradient in `counted`. */
static inline bool clients_compute_alone(const struct fl_nodes *training)
{
	return training->clients != NULL && training->sent == NULL;
}

struct sampled_clients *sampled_clients_create(const struct fltrain_shared *shared);
/* The state that the trainer in this seat keeps between its rounds. */
struct worker *worker_at(struct fl_nodes *training, const struct version *version, uint32_t seat);
bool trainer_attacks(const struct outside *outside, const struct fl_nodes *training, uint32_t trainer);
/* Makes this live validator the relay of its open round, unless there is one. Returns whether it has done so. */
bool cohort_takes_relay(const struct outside *outside, struct fl_nodes *training, uint32_t validator);
void cohort_loses_relay(struct fl_nodes *training, uint32_t validator);
/* The time that the client in this seat takes besides `compute`, which depends only on the seed, the client and the round.
 * SIM_NEVER: it drops out. */
sim_time client_delay_ns(
	const struct outside *outside, const struct fl_nodes *training, const struct version *version, uint32_t seat);
/* The numbers of this FL_SUBMIT were refused, so its client is not late. */
void cohort_refused(struct fl_nodes *training, const struct command *command);
/* The first validator has closed the round that made this version. */
void cohort_closed(struct outside *outside, const struct fl_nodes *training, const struct version *version);

extern const struct column cohort_columns[];
extern const struct kpi cohort_kpis[];

#endif
