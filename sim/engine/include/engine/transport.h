/* `network.transport`: connections between the nodes, as TCP provides them. sim/network/connections.c has the model. */
#ifndef ENGINE_TRANSPORT_H
#define ENGINE_TRANSPORT_H

#include "sim/param.h"

#define TRANSPORT_SEGMENT_BYTES 1448 /* of data in a packet of 1500 bytes */
#define TRANSPORT_FIRST_WINDOW_BYTES (INT64_C(10) * TRANSPORT_SEGMENT_BYTES)

enum slow_start : int { SLOW_START_OFF, SLOW_START_ON, SLOW_START_ONCE };

struct transport_settings {
	bool nagle;
	int64_t window_bytes; /* INT64_MAX: unlimited */
	enum slow_start slow_start;
};

/* How many network delays a small message may take: with Nagle's algorithm, it may first wait for a round trip.
 * `settings` is NULL without connections. */
static inline int transport_n_delays(const struct transport_settings *settings)
{
	return settings != NULL && settings->nagle ? 3 : 1;
}

/* The most round trips for which so many bytes wait for the windows of a connection that has nothing else under way. */
double transport_n_waits(const struct transport_settings *settings, double n_bytes);

extern const struct registry transport_registry;

struct world;

/* Gives the messages of one kind connections of their own, which use Nagle's algorithm. The world must have connections. Call
 * it before world_run, for at most three kinds. */
void transport_set_apart(struct world *world, unsigned kind);

/* The mean share of its window that the busiest connection has had under way so far; 0 without a window. */
double transport_busy_share(const struct world *world);

#endif
