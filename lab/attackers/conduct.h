/* What a validator is doing at present. The flag `byzantine` and the lists of attackers hold for the whole run, so only
 * measurements may read them. Clients and workloads ask these functions, which know nothing of a later attack or fault.
 * Each takes O(attacks and faults). */
#ifndef LAB_CONDUCT_H
#define LAB_CONDUCT_H

#include "lab.h"

/* Schedules the beginnings and ends of attacks as events, at which items move. Call it after attackers_start. */
void conduct_start(struct lab *lab);
/* The validator has restarted, or an attack of its own has ended. */
void conduct_returned(struct lab *lab, uint32_t validator);

/* Is the validator attacking the protocol, or has it ever begun to? */
bool conduct_lies(const struct lab *lab, uint32_t validator);
bool conduct_has_lied(const struct lab *lab, uint32_t validator);
/* Is the validator carrying out any attack, on the protocol or on predictions? */
bool conduct_attacks(const struct lab *lab, uint32_t validator);
/* Has an attack begun that gives validators different reports? */
bool conduct_has_equivocated(const struct lab *lab);
/* Does the validator's gateway take new items? It must be a live member that attacks no node. After its return, it must also
 * have executed what the others had executed by then, as the readiness check of a load balancer requires. */
bool conduct_is_ready(const struct lab *lab, uint32_t validator);

#endif
