/* The common coin, which an adversary may learn once an honest validator has drawn it. */
#ifndef SIM_COIN_H
#define SIM_COIN_H

#include "sim/node.h"

/* The coin with this number, in [0, 1). It is the same at all validators. */
double node_coin(struct node *node, uint64_t number);
/* Has an honest validator drawn it? Known only in runs with faults or attacks, and for the latest 1,024 coins. */
bool node_coin_is_revealed(const struct node *node, uint64_t number);

#endif
