/* Requests that wait at the leader (or at the proposers) to be proposed, where `workload.queue` bounds them. Counted
 * from what nodes receive and propose, so that it is the same for all protocols. */
#ifndef LAB_MEASURE_BACKLOG_H
#define LAB_MEASURE_BACKLOG_H

#include "lab.h"

/* Installs its handler in `ops`, before all others for received messages. Does nothing if the queue is unlimited. */
void backlog_start(struct lab *lab, struct host_ops *ops);
/* The reason for a refused request in a trace. */
extern const char backlog_refusal[];
/* Can the node queue requests? A server that only redirects clients to the leader can't. */
bool backlog_may_hold(const struct lab *lab, const struct node *node);
/* Puts a request that has arrived into the queue, which must be limited. False: the queue is full. */
bool backlog_admits(const struct node *node, transaction_id id);
void backlog_free(struct lab *lab);

/* The length of the queue at the end of a window of /series; NaN where it is unlimited. Ask for the windows in their order,
 * with one cursor that begins at 0. */
double backlog_at(const struct lab *lab, sim_time end, size_t *cursor);

#endif
