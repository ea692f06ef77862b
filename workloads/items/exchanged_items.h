/* Items under a protocol that exchanges values. Each validator begins with its own prediction, and closes the item at its own
 * replica with the result of its last round. Call these functions only if `outside->exchange` is set. */
#ifndef WORKLOADS_EXCHANGED_ITEMS_H
#define WORKLOADS_EXCHANGED_ITEMS_H

#include "agents.h"
#include "exchange/exchange.h"

void exchanged_items_start(struct outside *outside, struct items_outside *items);
/* Counts those as liars whose attack makes its lies only when a peer mixes (`dissensus`). */
void exchanged_item_mark_liars(
	const struct outside *outside, const struct items_outside *items, struct details *details);
/* The validators have just observed the item. */
void exchanged_item_arrived(struct outside *outside, uint32_t item);
/* Counts the validators that have begun the item with a value, and those of the values that dispute the decision. */
void exchanged_item_count(
	const struct items_outside *items, const struct closing_view *closing, struct item_state *item);

#endif
