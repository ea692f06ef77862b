/* Chooses the validator that an aggregator trusts by default. Each run draws its own attackers, so the reader cannot do this. */
#ifndef LAB_TRUSTED_VALIDATOR_H
#define LAB_TRUSTED_VALIDATOR_H

#include "lab.h"

/* The scenario's aggregator, or a copy in the run's arena that trusts the first validator without an attack. */
const struct plugin_value *aggregator_of_run(struct lab *lab);

#endif
