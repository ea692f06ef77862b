/* The size of the parts in which a lagging validator receives a log, a snapshot or a state.
 *
 * One part is on its way at a time, so that other messages wait for one part at most. Parts of a fixed size would limit the
 * rate to that size in each round trip, whatever the bandwidth is, and a validator could never catch up under a higher load.
 * The size therefore follows the measured time of a part, like a congestion window:
 *
 * 1. A part may keep a link busy for two round trips, and for at most a quarter of the timeout for leaders.
 * 2. The size doubles after a full part that took at most this time and a round trip. It halves after a slower one. This
 *    finds the limits that the sender cannot know: the receiver's interface and processor, and the window of a connection.
 * 3. The sender knows its own interface, and shortens a part that would end after the time of rule 1. */
#ifndef PROTOCOLS_PART_SIZE_H
#define PROTOCOLS_PART_SIZE_H

#include "sim/node.h"

#define PART_BYTES_MIN (1 << 16)
#define PART_BYTES_MAX (1 << 30)

struct part_times {
	sim_time busy_ns;   /* rule 1 */
	sim_time answer_ns; /* rule 2 */
};

/* `timeout_ns` may be SIM_NEVER. */
static inline struct part_times part_times_of(sim_time round_trip_ns, sim_time timeout_ns)
{
	sim_time busy_ns = sim_time_add(round_trip_ns, round_trip_ns);
	if (busy_ns > timeout_ns / 4) {
		busy_ns = timeout_ns / 4;
	}
	return (struct part_times){busy_ns, sim_time_add(busy_ns, round_trip_ns)};
}

/* The size of a part for which automatic timeouts must leave time. By rule 1, `auto` sends larger parts only if they fit. */
static inline int64_t part_bytes_for_timeouts(int64_t setting)
{
	return setting == PARAM_AUTO_VALUE ? PART_BYTES_MIN : setting;
}

/* Rule 2: returns the limit after a part of `bytes` that took `took_ns`. */
static inline uint32_t part_next_limit(const struct part_times *times, uint32_t limit, uint64_t bytes, sim_time took_ns)
{
	assert(limit >= PART_BYTES_MIN);
	assert(limit <= PART_BYTES_MAX);
	if (took_ns > times->answer_ns) {
		return limit > PART_BYTES_MIN ? limit / 2 : limit;
	}
	return bytes > limit / 2 && limit < PART_BYTES_MAX ? 2 * limit : limit;
}

/* Rule 3: the bytes that this node may send in a part now. At least PART_BYTES_MIN, and otherwise at most `limit`. */
static inline uint64_t part_bytes(const struct node *node, const struct part_times *times, uint64_t limit)
{
	double bytes = limit < PART_BYTES_MAX ? (double)limit : PART_BYTES_MAX;
	double ns_per_byte = node_costs(node).ns_per_byte;
	double spare_ns = (double)(times->busy_ns - node_ahead_ns(node));
	if (ns_per_byte > 0 && bytes * ns_per_byte > spare_ns) {
		bytes = spare_ns / ns_per_byte;
	}
	return bytes > PART_BYTES_MIN ? (uint64_t)bytes : PART_BYTES_MIN;
}

#endif
