/* Discards data that a run does not need again: transactions that are answered and executed by all
 * validators, instances that contain only such transactions, and accepted items. Memory then depends on the
 * outstanding work, not on the length of the run.
 *
 * Data is only discarded after the arrival of all messages that were in flight when it became obsolete.
 * Nothing is discarded if a message, a table or a check may need old data at any time: with liars, disks that
 * lose data, twins, traces, tables of items or transactions, or changes of membership. If finality is probabilistic, the
 * protocol must have `settles_for_good`, and no message may be lost (settled_instances.c). Data that violates an
 * invariant is kept for the checks at the end of the run, together with all later data. */
#ifndef LAB_RETENTION_H
#define LAB_RETENTION_H

#include "lab.h"

/* Lets the workload ask what it may reuse by itself. */
void retention_start(struct lab *lab);
/* Discards what can be discarded. Called between two events. O(discarded elements, and packets). */
void discard_old_state(struct lab *lab);
void retention_finish(struct lab *lab);

#endif
