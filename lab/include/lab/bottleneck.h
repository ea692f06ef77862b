/* The resource that limits a run's throughput: more of it, or a faster one, would let the validators decide more. */
#ifndef LAB_BOTTLENECK_H
#define LAB_BOTTLENECK_H

#include "lab/run.h"

/* A CPU or card that is busy for this share of a run is a limit if requests queue, since the first of them found it idle. */
#define BUSY_QUEUE 0.7

enum bottleneck {
	BOTTLENECK_NONE,             /* the validators keep up with the arrivals, or the run does not tell */
	BOTTLENECK_PROCESSOR,        /* of the busiest validator */
	BOTTLENECK_CARD,             /* its network card */
	BOTTLENECK_DELAYS,           /* full blocks follow one another as fast as messages travel */
	BOTTLENECK_WINDOW,           /* requests wait because the leader has as many open proposals as it may have */
	BOTTLENECK_CLIENTS,          /* each sends its next request when the last one is answered */
	BOTTLENECK_WORKER_PROCESSOR, /* of the busiest worker of a mempool */
	BOTTLENECK_WORKER_CARD,
	BOTTLENECK_CONNECTIONS,     /* a mempool's batches queue up behind the windows of their connections */
	BOTTLENECK_FULL_CONNECTION, /* without a mempool; the quorum may not need this connection */
	BOTTLENECK_CARDS_IN_TURN,   /* of each leader while it leads, although no card is busy for most of the run */
	BOTTLENECKS
};

/* How a run used its resources. */
struct resource_use {
	double processor_busy, card_busy; /* shares of the run, of the busiest validator */
	bool waits;                       /* requests wait before they are proposed */
	bool full;                        /* blocks have no room for more requests */
	bool has_window;                  /* the protocol limits the number of open proposals, and otherwise makes more */
	bool closed;                      /* clients wait for answers */
};

enum bottleneck bottleneck_of(const struct resource_use *use);

/* In the record of a run's note `bottleneck`, this word gives the number of the busiest validator that the quorums need, and
 * the busy shares of its CPU and its card, with commas between them. */
#define NEEDED_LOAD_WORD " needed="
/* If a record has this word, its numbers replace the KPIs of the busiest validator. Call it before the functions below. */
void run_take_needed_load(struct run_summary *run, const char *note_records);

/* The bottleneck of a finished run of the scenario, from its KPIs. BOTTLENECK_NONE for runs that did not complete. */
enum bottleneck run_bottleneck(const struct scenario *scenario, const struct run_summary *run);

/* The reason why an overloaded run may commit far less than its capacity. */
enum congestion {
	CONGESTION_NONE,             /* it serves half of its load, or no cause is known */
	CONGESTION_VOTERS,           /* validators vote only when they have batches that queue up */
	CONGESTION_ACKNOWLEDGEMENTS, /* those of batches wait behind further batches */
	CONGESTION_MESSAGES,         /* the protocol's messages wait behind requests */
	CONGESTION_TIMEOUTS,         /* leaders are replaced, although none has failed */
	CONGESTION_RETRANSMISSIONS,  /* clients retransmit requests that are only waiting in a queue */
	CONGESTIONS
};

/* Also for runs that stall. */
enum congestion run_congestion(const struct scenario *scenario, const struct run_summary *run);

/* Do blocks, or the batches of a mempool, hold so few bundles (`workload.bundle`) that single requests would fill them in
 * another way? */
bool run_has_coarse_bundles(const struct scenario *scenario, const struct run_summary *run);

/* A leader sends each request to all other validators. If the answered requests alone fill its network interface in this way,
 * the throughput is the capacity. In a DAG, the validators share this work. */
bool fills_card_with_payload(const struct scenario *scenario, double served_per_s);

#endif
