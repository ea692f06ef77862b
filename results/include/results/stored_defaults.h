/* The defaults of a point that the line below a table may name. They are stored among the settings, so that a result file gets
 * the line of its run. */
#ifndef RESULTS_STORED_DEFAULTS_H
#define RESULTS_STORED_DEFAULTS_H

#include "base/note_list.h"
#include "results/settings.h"

/* The groups of the settings GROUP.KEY. */
#define DEFAULT_VALUES "summary.default"
#define DEFAULT_OWNERS "summary.default_of"
#define DEFAULT_REMARKS "summary.default_remark" /* what a reader must know about the default at this point */

/* The keys among these defaults that set timers, separated by blanks. */
#define DEFAULT_TIMERS "summary.timers"
/* The main key of the timer with which the protocol waits for a leader, and its least time in seconds. */
#define LEADER_TIMER "summary.leader_timer"
#define LEADER_TIMEOUT "summary.leader_timeout_s"

/* This setting has those of the following words that hold for the point. They help to judge whether a default has acted. */
#define DEFAULT_CONDITIONS "summary.conditions"
#define IS_DISTURBED "disturbed" /* by a fault, an attack or a loss */
#define LOSES_AT_RANDOM "lossy"
#define MAY_LOSE_QUORUM "may-lose-quorum"
#define AIMS_AT_TIMEOUT "aims-at-timeout" /* an attack derives its delay from the leader's timeout */
#define HAS_GRAPH "graph"
#define HAS_QUICK_CLIENTS "quick-clients" /* they reach a new leader without waiting for their timeout */
#define HAS_STRAGGLERS "stragglers"       /* some reports or gradients are much later than the others */
#define HAS_SLOW_STORE "slow-store"       /* the blob store of a training delays transfers even while it is available */
#define HAS_UNEQUAL_DATA "unequal-data"   /* the nodes of a training do not get random shards of one size */

/* If messages take no CPU time by default, these settings have what they would cost on a server (lab/server_costs.h). */
#define DEFAULT_OF_CPUS "node.like"
#define SERVER_MESSAGE "summary.server_message_s"
#define SERVER_CLIENT_MESSAGE "summary.server_client_message_s"
/* If messages would take this fraction of the busiest validator's time, their queues would begin to matter. A chosen number. */
#define FREE_CPU_SHARE 0.25

/* The outages of a training's blob store are treated as a timer. */
#define DEFAULT_OF_STORE "workload.store.availability"

/* A single client is named only below a table that shows the throughput. */
#define DEFAULT_OF_CLIENTS "workload.clients"

/* This key stands for the `count` of any attack that states it as `f`. Its owner is the protocol. */
#define DEFAULT_COUNT_OF_F "count"

struct stored_default {
	const char *key;
	const char *value; /* for people: "auto, so the load decides the batch" */
	const char *owner; /* the kind of the attack that has the key; NULL or "": the key needs none */
};

static inline void stored_default_put(struct point_settings *settings, size_t point, struct stored_default stored)
{
	settings_put(settings, point, PHRASE(DEFAULT_VALUES ".%s", stored.key), stored.value);
	settings_put(settings, point, PHRASE(DEFAULT_OWNERS ".%s", stored.key), stored.owner == NULL ? "" : stored.owner);
}

static inline void stored_remark_put(struct point_settings *settings, size_t point, const char *key, const char *remark)
{
	settings_put(settings, point, PHRASE(DEFAULT_REMARKS ".%s", key), remark);
}

#endif
