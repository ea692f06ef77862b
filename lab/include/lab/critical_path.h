/* The critical path of an item explains its latency. It leads from the client's acceptance back to the item's
 * arrival, always through the latest cause: the reply that completed the answer, the vote that completed the
 * quorum, the proposal that this vote answered. The steps follow each other without gaps, so the sum of their
 * lengths is exactly the item's latency. Paths are derived from the messages of the run. They cost nothing in
 * runs without a listener. */
#ifndef LAB_CRITICAL_PATH_H
#define LAB_CRITICAL_PATH_H

#include "sim/timer_kind.h"
#include "sim/types.h"

#include <stddef.h>
#include <stdint.h>

/* How the time of a step was spent. */
enum path_part {
	PATH_CLIENT, /* before the client, or a validator that predicts the item, sends a request, or until it retries */
	PATH_PROPAGATION, /* a request, a proposal or a reply in the network */
	PATH_QUORUM,      /* the vote that completed a quorum, or a certificate, in the network */
	PATH_QUEUE,       /* at processors and network cards; and messages that faults or attacks delay */
	PATH_BATCHING,    /* a leader has the request and proposes it later: batching, a full window */
	PATH_LEADER,      /* a validator has the request and does not lead yet */
	PATH_TIMEOUT,     /* until a validator's timer expires */
	PATH_ORDER,       /* committed, but waiting for earlier instances or other requests */
	PATH_STORAGE,     /* a validator's own writes and computations */
	PATH_SCORING,     /* the item is closed, and a CPU scores and aggregates it, or has yet to */
	PATH_PARTS
};

/* "client", "propagation", ...; and a sentence each. */
extern const char *const path_words[PATH_PARTS];
extern const char *const path_help[PATH_PARTS];

struct path_step {
	sim_time from_ns, until_ns;
	enum path_part part;
	uint32_t node;    /* where the step ends */
	uint32_t peer;    /* the sender; NODE_NONE: no message */
	const char *what; /* a message's or timer's name; or "" */
	/* The timer whose expiry has ended this wait, directly or through messages; NULL: none. It lives as long as the
	 * scenario. */
	const struct timer_kind *timer;
};

struct path {
	uint32_t item;
	sim_time arrived_ns, accepted_ns;
	const struct path_step *steps; /* in order of time; gone when the listener returns */
	size_t n_steps;
};

/* Receives the path of each item as soon as its client accepts it. */
struct path_listener {
	void *context;
	void (*found)(void *context, const struct path *path);
};

#endif
