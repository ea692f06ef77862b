/* Workloads: the applications that a scenario can name, and their common settings. Each is a struct app
 * (workloads/app.h).
 *
 * In `requests` clients submit opaque transactions, and in `kv` they read and write a store. In others
 * (workloads/items.h) validators predict the values of items, and their predictions are ordered, scored and
 * aggregated. */
#ifndef WORKLOADS_WORKLOAD_H
#define WORKLOADS_WORKLOAD_H

#include "sim/param.h"
#include "sim/random.h"

#pragma GCC visibility push(default)

/* The values that are ordered: with VALIDATION_OFF predictions, which the application aggregates; with
 * VALIDATION_TOLERANCE one proposer's value, for which other validators vote only if it is within the tolerance of
 * their own. */
enum validation : int { VALIDATION_OFF, VALIDATION_TOLERANCE };

/* The identities that may predict: the validators, or also identities without a validator (Sybil attacks). */
enum identities : int { IDENTITIES_VALIDATORS, IDENTITIES_OPEN };

/* REPORTS_SEALED: validators commit to their predictions before they reveal them. */
enum reports : int { REPORTS_OPEN, REPORTS_SEALED };

/* Where a client sends its requests if its own validator does not answer: to the next validator, or to all others in turn. */
enum failover : int { FAILOVER_NEXT, FAILOVER_SPREAD };

/* The first member of every workload's settings. */
struct workload_common {
	struct plugin_value arrivals; /* no plugin: closed loop (requests only) */
	sim_time client_timeout_ns;   /* retransmission; SIM_NEVER: off */
	int64_t queue;                /* requests that wait to be proposed, at most; INT64_MAX: unlimited */
	/* requests, kv */
	int64_t clients, outstanding, size_bytes;
	double conflict;      /* share of transactions that touch the object common to all clients */
	int64_t reply_quorum; /* PARAM_AUTO_VALUE: as the protocol requires */
	/* applications */
	double tolerance;     /* relative */
	int64_t quorum;       /* predictions that close an item; default n - floor((n-1)/3) */
	sim_time deadline_ns; /* after which gateways ask to close an item without its quorum */
	enum validation validation;
	enum identities identities;
	/* Absolute errors up to these are within the tolerance, too, since relative errors have no meaning around zero:
	 * `absolute` for the value that KPIs compare, `absolute_row` for the distance between rows. */
	double absolute, absolute_row;
	/* `quorum` and `aggregator.faulty` are `auto`, and follow the number of an item's reports. */
	bool auto_quorum, auto_faulty;
	bool has_grace;   /* the quorum only begins a grace period for the other reports (workloads/quorums.h) */
	enum reports reports;
	sim_time seal_ns; /* sealed reports: the least time from an item's arrival until they are revealed */
	/* kv: the validators that answer reads from their own state (lab/replicas/endorsers.c), and how many of them must agree. */
	struct node_list endorsers;
	int64_t n_endorsements;
	int64_t bundle;      /* the real requests for which one simulated request stands; at least 1 */
	double memory_bytes; /* a rough estimate of the application's memory, by its `finish`; 0: little */
	enum failover failover;
	/* The scenario leaves these keys to synod, so a run names them if they discard honest work. */
	bool auto_deadline;
	int64_t min_reports; /* an item that closes with fewer predictions has no value */
	/* For items with their own times in place of `arrivals`: their mean distance, and the last one's time. Otherwise 0. */
	double own_gap_s, own_span_s;
};

#define MIN_REPORTS_2F_PLUS_1 (-2)

/* The number that `min_reports` stands for among m members. Its `n` means all of them. */
static inline uint32_t workload_min_reports(int64_t min_reports, uint32_t n_validators, uint32_t m)
{
	if (min_reports == MIN_REPORTS_2F_PLUS_1) {
		return (m - 1) / 3 * 2 + 1;
	}
	return min_reports == n_validators ? m : (uint32_t)min_reports;
}

/* The state of an arrival process; zeroed at the beginning. */
struct arrivals_so_far {
	sim_time now; /* of the latest arrival */
	uint64_t n;   /* the number of arrivals */
	/* mmpp */
	double change_s;
	bool high;
	/* trace: all recorded arrivals have come, so that the run is complete when they are accepted */
	bool over;
};

/* A process that generates the arrival times of items. */
struct arrival_process {
	struct plugin plugin;
	/* The time from the latest arrival to the next, ns, at least 0. SIM_NEVER: there are no further arrivals. */
	sim_time (*gap)(const void *settings, struct arrivals_so_far *so_far, struct random_stream *stream);
	bool memoryless; /* the waiting time does not depend on the past, and may be drawn anew at any time */
	/* The sum of n gaps, in one draw. NULL: `gap` is called n times. */
	sim_time (*gaps)(const void *settings, uint64_t n, struct random_stream *stream);
	/* The expected arrivals per second during the busiest `span_s` seconds, to which the default batch is fitted. NULL: the
	 * rate is not known. */
	double (*peak_rate)(const void *settings, double span_s);
};

extern const struct registry workload_registry;
extern const struct registry arrival_registry;

#pragma GCC visibility pop

#endif
