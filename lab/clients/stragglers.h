/* A straggler is a voter that lags behind the common log, or behind its own scoring, although the others go on. A client of
 * `requests` does not wait for it, since it takes the first f + 1 replies. A gateway has no replies, and reads its own
 * validator. These functions let it take the results of the others, as such a client does.
 *
 * They act only for a voter with a weaker machine, or one that a fault has made late. For the other voters, they would hide
 * ordinary waits, so that a straggler would make the run faster. All memory is the world's arena's. */
#ifndef LAB_STRAGGLERS_H
#define LAB_STRAGGLERS_H

#include "lab.h"
#include "workloads/outside.h"

/* Call it after environment_start and replicas_start. */
void stragglers_start(struct lab *lab);

/* These implement `may_straggle`, `gets_replies`, `count_reply` and `avoid_straggler` of struct outside_ops. */
bool stragglers_get_replies(const struct outside *outside, uint32_t validator);
bool stragglers_may_include(const struct outside *outside, uint32_t validator);
bool stragglers_count_reply(struct outside *outside, uint32_t *n_replies, struct reply_order order);
uint32_t stragglers_avoid(const struct outside *outside, uint32_t validator);

/* The validator has not executed an instance that was committed over two delays of its links ago. */
bool stragglers_lags(const struct lab *lab, uint32_t validator);
/* Do the first n validators differ in their machines, or can a fault make one of them late? */
bool stragglers_may_be_among(const struct scenario *scenario, uint32_t n);

#endif
