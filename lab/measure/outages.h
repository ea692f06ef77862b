/* Outages of the service, and the faults that caused them. */
#ifndef LAB_MEASURE_OUTAGES_H
#define LAB_MEASURE_OUTAGES_H

#include "lab.h"

struct outages;

void outages_start(struct lab *lab);
void outages_fault_began(struct world *world);
void outages_fault_ended(struct world *world);
/* The longest time in which items waited and none was accepted, among those that an acceptance has ended. */
sim_time outages_longest(const struct outages *outages);
/* The largest latency of an item that arrived after the last end of a fault; 0: there is none. */
sim_time outages_largest_since_end(const struct outages *outages);
/* The latest arrival of an accepted item. */
sim_time outages_newest_served(const struct outages *outages);
/* The latest start of a fault; 0: none has begun. */
sim_time outages_last_start(const struct outages *outages);
/* The latest end of a fault; 0: none has ended. */
sim_time outages_last_end(const struct outages *outages);
/* Call it before lab->items->waiting_since is updated. */
void outages_accepted(struct lab *lab, const struct lab_item *item);
/* The last acceptance. If the run stalled or items have waited for more than twice as long as usual since then, the end
 * of this outage. */
sim_time outages_served_until(const struct lab *lab);
/* The end of the outage in which the run ended. A stalled run ends early, but its outage would have lasted until the end of the
 * load or, without one, until the limit that declares a stall. */
sim_time outage_end(const struct lab *lab);
/* Has the run ended because it stalled, or in a halt of the service? */
bool has_left_items(const struct lab *lab);
/* Bytes that grow with the run. */
uint64_t outages_bytes(const struct outages *outages);
void outages_finish(struct lab *lab);

/* availability.c. A client or gateway submits a transaction, or has the answer to one that it sent at this time. */
void availability_start(struct lab *lab);
void availability_see_request(struct lab *lab, uint32_t sender);
void availability_see_answer(struct lab *lab, uint32_t sender, sim_time sent_at);

#endif
