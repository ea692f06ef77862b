/* Commands with a version for each audience of the liars (workloads/app.h). Each different version is a transaction.
 *
 * - Under a protocol that orders commands, the gateway submits all of them in random order.
 * - Under a protocol without an order, the gateway submits only the version of its own validator. Each receiver executes
 *   the version meant for it in that transaction's place. The messages and their delays are thus those of a single lie.
 * - Under a protocol that converges, it submits all of them too, but each reaches only its audience at first (convergence.c).
 * - A leader that equivocates puts one version first in its own log, and exchanges it with the receiver's in each copy
 *   (attackers.c). Every receiver still gets all transactions, so that no request remains pending.
 *
 * All memory comes from the run's arena. */
#ifndef LAB_REPORT_VERSIONS_H
#define LAB_REPORT_VERSIONS_H

#include "lab.h"

/* Sets lab->attacks.versions if there are several audiences. Call it after environment_start. */
void report_versions_start(struct lab *lab);
/* Lets validators execute their own versions, if the protocol has no order. */
void report_versions_route(const struct lab *lab, struct host_ops *ops);

/* The next functions need lab->attacks.versions. */

/* Submits a command with versions, after the attacks that alter commands. */
void report_versions_submit(struct lab *lab, uint32_t item, const struct command *command);
uint32_t report_audience(const struct lab *lab, uint32_t validator);
bool report_has_versions(const struct lab *lab, transaction_id transaction);
/* The version of the same command that is meant for the audience; the transaction itself if there is none. */
transaction_id report_version_for(const struct lab *lab, transaction_id transaction, uint32_t audience);
/* Is the transaction the only version, or the one that is meant for this validator? */
bool report_is_for(const struct lab *lab, transaction_id transaction, uint32_t validator);
/* The batch in which the versions for two audiences have changed places. NULL: no item of the batch has versions. */
const struct batch *report_versions_exchange(
	struct node *node, const struct batch *batch, uint32_t one, uint32_t other);

#endif
