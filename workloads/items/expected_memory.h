/* The memory with which the defence will probably decide an item, for attackers that try values on the defence.
 *
 * An attacker's replica has not learned from the items in flight. The attackers know the reports of these items, so they copy
 * the replica's memory and let the copy learn from them, in the order of the items. The memory is the run's arena's. */
#ifndef WORKLOADS_ITEMS_EXPECTED_MEMORY_H
#define WORKLOADS_ITEMS_EXPECTED_MEMORY_H

#include "agents.h"

/* Returns NULL unless an attack tries values on a defence that can have a memory. Also if reports are sealed, since the copy
 * would reveal them. */
struct expected_memory *expected_memory_create(struct outside *outside, const struct items_outside *items);

/* Keeps the reports that are sent for an item. */
void expected_memory_keep(
	struct expected_memory *self, const struct items_outside *items, uint32_t item, const struct details *details);
/* Makes the next call of expected_memory_scoring copy the replica's memory again. */
void expected_memory_reset(struct expected_memory *self);

/* As application_scoring, with the copy of this replica's memory. A new copy costs a closing for each item in flight, and
 * uses the room of `items`. */
struct scoring expected_memory_scoring(struct expected_memory *self, struct items_outside *items,
	const struct application_replica *replica, uint32_t item);

/* After a decision on `given`, in the room of `items`: marks the reports that a slightly different memory could reject. */
void expected_memory_mark_narrow(
	const struct expected_memory *self, const struct items_outside *items, const struct scoring *given);
/* These marks, by report. */
const bool *expected_memory_narrow(const struct expected_memory *self);

#endif
