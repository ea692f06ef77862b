/* The reports that an item or a round of training waits for. */
#ifndef WORKLOADS_QUORUMS_H
#define WORKLOADS_QUORUMS_H

#include "sim/node.h"
#include "workloads/workload.h"

#include <stdint.h>

/* What `quorum: auto` waits for beside two thirds of the reports, as the facts of the rules demand. */
enum quorum_wait {
	/* More than two thirds of the stake. Liars with less than a third then hold less than half of what counts. */
	AWAITS_STAKE = 1,
	AWAITS_ALL = 2,
	AWAITS_2F_PLUS_1 = 4, /* with the aggregator's f, if that many validators report */
	/* A stated quorum of all reports waits for all the stake, so that invented identities take no validator's place. */
	AWAITS_STAKE_OF_ALL = 8,
};

/* The bits of enum quorum_wait; only the last two unless the quorum is `auto`. Rules may be NULL, or have no plugin. */
unsigned quorum_awaits(const struct workload_common *common, const struct plugin_value *scorer,
	const struct plugin_value *aggregator, const struct plugin_value *rewards);

/* With `quorum: auto`, an item or a round waits for all reports, but only for this time after its quorum. The time allows
 * for a report that takes a detour through a leader. Its minimum covers the processors' time in a fast network. */
static inline sim_time quorum_grace_ns(sim_time longest_delay_ns)
{
	enum { GRACE_DELAYS = 4, GRACE_MIN_MS = 20 };
	if (longest_delay_ns > SIM_NEVER / GRACE_DELAYS) {
		return SIM_NEVER;
	}
	const sim_time grace_ns = GRACE_DELAYS * longest_delay_ns;
	return grace_ns > GRACE_MIN_MS * SIM_MS ? grace_ns : GRACE_MIN_MS * SIM_MS;
}

/* The least stake of a quorum, if all who may report hold `total`. It allows for the rounding of sums. */
static inline double quorum_stake(unsigned awaits, double total)
{
	if ((awaits & AWAITS_ALL) != 0) {
		return total * (1 - 1e-12);
	}
	return (awaits & AWAITS_STAKE) != 0 ? total * (2. / 3 + 1e-12) : 0;
}

/* That share of n, rounded up. Computed in millionths, since .28 * 25 is above 7 in floating point. */
static inline uint32_t quorum_of_share(double share, uint32_t n)
{
	return (uint32_t)(((uint64_t)(share * 1e6 + .5) * n + 999999) / 1000000);
}

/* The default quorum in a session with n members, of which fewer than a third may fail. */
static inline uint32_t quorum_of_members(uint32_t quorum, uint32_t n)
{
	uint32_t most = n - (n - 1) / 3;
	return quorum < most ? quorum : most;
}

/* The quorum in a session with n members. `share`: of the members; 0: none is given. */
static inline uint32_t quorum_of_session(const struct workload_common *common, double share, uint32_t n)
{
	if (share > 0) {
		return quorum_of_share(share, n);
	}
	if (common->auto_quorum) {
		return quorum_of_members((uint32_t)common->quorum, n);
	}
	return common->quorum < n ? (uint32_t)common->quorum : n;
}

#endif
