/* Effort, profit and the choice of strategies in a run. */
#ifndef LAB_SELFISH_VALIDATORS_H
#define LAB_SELFISH_VALIDATORS_H

#include "lab.h"

/* Gives the applications their economy, if validators can work or earn. Call it before they open. */
void economy_start(struct lab *lab);

#endif
