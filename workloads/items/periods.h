/* Collects one replica's facts for the reviews of `membership`.
 *
 * Each `every` items, in the order of their closing, form a period. A period is complete once the log has all its reports,
 * or has advanced by the grace since its last closing. The log's clock is the arrival of its newest item, so replicas with
 * the same log complete a period in the same batch. */
#ifndef WORKLOADS_ITEMS_PERIODS_H
#define WORKLOADS_ITEMS_PERIODS_H

#include "held.h"
#include "workloads/membership.h"

/* The periods live in the replica's arena. */
struct periods *periods_create(struct application_replica *replica, uint64_t every, sim_time grace_ns);
/* The log has a command of an item that arrived at this time. */
void periods_see_time(struct periods *periods, sim_time arrived_ns);
/* Adds a report that no scorer sees. A report that follows its review stays absent. */
void periods_see_report(struct periods *periods, const struct command *report);
/* Adds an item that has just closed, and of which `n_sources` validators have a reading. */
void periods_see_closing(
	struct periods *periods, const struct closing_view *closing, uint32_t n_sources, bool at_deadline);
/* As items_take_periods. */
uint64_t periods_take(struct periods *periods, struct member_facts *facts);

#endif
