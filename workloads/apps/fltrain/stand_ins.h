/* A stand-in answers a round for a validator that lags after a fault. Validators answer in turn and in order, so this validator
 * would hold up all later answers, and the training would seem to halt although its rounds close. These functions only
 * measure: no validator notices them. The training's `nodes` and `rounds` hold their state. */
#ifndef FLTRAIN_STAND_INS_H
#define FLTRAIN_STAND_INS_H

#include "nodes.h"

/* The validator has closed the round. Call it once for each such pair. */
void stand_ins_see(const struct outside *outside, struct fl_nodes *training, uint32_t validator, uint32_t round);

/* The validator that answers the round, which is `client` unless that one is out or overdue. If it may become overdue,
 * round_items_settle is called again at that time. O(validators). */
uint32_t stand_in_for(struct outside *outside, struct fl_nodes *training, uint32_t client, uint32_t round);

#endif
