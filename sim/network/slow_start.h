/* The congestion window of one TCP connection, as Linux changes it while no segment is lost.
 *
 * - The window begins with ten segments (RFC 6928), and grows by each acknowledged byte (RFC 5681, 3.1). It grows only while
 *   the sender uses at least half of it.
 * - After an idle time, the window is halved for each retransmission timeout that has passed (RFC 2861, 3). Small messages at
 *   shorter intervals preserve the whole window, although the RFC would reduce it.
 *
 * The caller reports departures and acknowledgements in the order of their times. */
#ifndef NETWORK_SLOW_START_H
#define NETWORK_SLOW_START_H

#include "sim/types.h"

#include <stdbool.h>

struct congestion {
	int64_t window_bytes;
	/* The use of the window in the latest round trip: did bytes wait for it, and how many were under way at most? */
	bool is_full;
	int64_t most_bytes;
	sim_time trip_end_ns;
};

/* Bytes that leave together. */
struct departure {
	sim_time at_ns, acknowledged_ns;
	int64_t n_under_way; /* bytes, including these */
	bool has_waited;     /* these bytes, or earlier ones of their message, have waited for the congestion window */
};

void congestion_init(struct congestion *congestion);
void congestion_acknowledge(struct congestion *congestion, int64_t n_bytes);
void congestion_send(struct congestion *congestion, const struct departure *departure);
/* The connection has sent nothing for `idle_ns`, and has no bytes under way. `timeout_ns`: the retransmission timeout. */
void congestion_resume(struct congestion *congestion, sim_time idle_ns, sim_time timeout_ns);

#endif
