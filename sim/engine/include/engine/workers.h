/* Workers: further machines of each validator, such as those that spread a mempool's batches.
 *
 * Worker w of a validator talks to worker w of the others, and to clients. It has its own connections, a network card like
 * that of its validator, one thread that receives and one that sends. It signs nothing, but it can verify requests on as
 * many cores as its validator has. A worker is in its validator's region, and crashes, pauses and is cut off with it. Its
 * messages ignore the topology and gossip. Shapers and the tracer see them as messages of the validator. All memory comes
 * from the world's arena. */
#ifndef ENGINE_WORKERS_H
#define ENGINE_WORKERS_H

#include "engine/world.h"

/* In a world with workers, the kinds from here to 255 belong to them. */
#define MESSAGE_WORKER 240
#define WORKERS_MAX 256

/* Gives each validator n_workers workers. `receive` gets their messages, with the validator or client that receives them.
 * Call it before world_run. */
void workers_start(struct world *world, uint32_t n_workers, void (*receive)(struct node *, const struct message *));

/* Returns true if a worker must verify a copy before it handles it, and then sets the number of requests that are new to it.
 * It is called once for each copy that reaches a validator's worker, in the order of arrival. */
typedef bool has_requests_in(struct node *node, const struct message *copy, uint64_t *n_new);

/* Makes the workers verify requests. With `by_macs`, each request has a MAC instead of a signature. */
void workers_verify(struct world *world, has_requests_in *has_requests, bool by_macs);

/* Sends a message from node_message to n distinct other nodes, in the given order. It passes the given worker at each end
 * that is a validator. The worker's number replaces the low 8 bits of the message's flags. */
void worker_send(struct node *node, uint32_t worker, const uint32_t *to, uint32_t n, struct message *message);

static inline uint32_t message_worker(const struct message *message)
{
	return message->flags % WORKERS_MAX;
}

/* The share of the time so far for which the busier thread or all cores were busy, and the card in its busier direction.
 * world_busy_share and world_card_busy_share include a validator's workers. */
double worker_busy_share(const struct world *world, uint32_t validator, uint32_t worker);
double worker_card_busy_share(const struct world *world, uint32_t validator, uint32_t worker);

#endif
