/* Parameters of workloads in which clients submit transactions, and those that they share with workloads on predicted
 * items. */
#ifndef WORKLOADS_CLIENT_PARAMS_H
#define WORKLOADS_CLIENT_PARAMS_H

#include "workloads/items.h"
#include "workloads/workload.h"

#define QUEUE_PARAM \
	PARAM(INT, "queue", struct workload_common, queue), \
		.no_limit = {"unlimited", INT64_MAX}, RANGE(1, 1e9), .fallback = "unlimited", .unit = "requests", \
		.help = "maximum number of requests waiting to be proposed; further requests are refused, and clients " \
				"repeat them after `client_timeout`; any limit enables KPIs such as `queue_max`"

#define CLIENT_TIMEOUT_PARAM \
	PARAM(DURATION, "client_timeout", struct workload_common, client_timeout_ns), \
		.flags = PARAM_AUTO, .no_limit = {"off|unlimited", SIM_NEVER}, RANGE(SIM_TIMER_MIN, (double)SIM_NEVER), \
		.fallback = "auto", .auto_delays = {10}, .auto_min_ns = {SIM_SECOND / 2}, .unit = "s"

/* Parameters of gateways' transactions: when they are repeated, and when a validator refuses them. */
#define ASKING_PARAMS(help_) \
	{QUEUE_PARAM}, \
	{ \
		CLIENT_TIMEOUT_PARAM, .help = help_ \
	}

/* `conflict_help` describes the shared object. The settings begin with a struct workload_common. */
#define CLIENT_PARAMS(conflict_when, conflict_help) \
	{PARAM(INT, "clients", struct workload_common, clients), RANGE(1, 1e5), .fallback = "1", \
		.help = "number of clients; with regions, client i is in the region of validator i mod n"}, \
		{PARAM(INT, "outstanding", struct workload_common, outstanding), RANGE(1, 1e6), .fallback = "1", \
			.when = "arrivals = none", .help = "closed loop: number of concurrent requests per client"}, \
		{PARAM(BYTES, "size", struct workload_common, size_bytes), RANGE(0, 1e6), \
			/* this keeps the largest batch that the protocols allow below 4 GiB */ .fallback = "0 B", \
			.unit = "bytes", .help = "payload of a request; at most 1 MB"}, \
		{PARAM(REAL, "conflict", struct workload_common, conflict), RANGE(0, 1), .fallback = "0", \
			.when = conflict_when, .help = conflict_help}, \
		{PARAM(PLUGIN, "arrivals", struct workload_common, arrivals), .registry = &arrival_registry, \
			.help = "open loop: arrival process of requests, independent of answers; unset: closed loop"}, \
		{PARAM(INT, "reply_quorum", struct workload_common, reply_quorum), .flags = PARAM_AUTO, RANGE(1, 1e6), \
			.fallback = "auto", .unit = "validators", \
			.help = "number of equal replies that a client needs to accept an answer; auto: set by the protocol"}, \
		{PARAM(CHOICE, "failover", struct workload_common, failover), .flags = PARAM_YIELDS, .choices = "next|spread", \
			.fallback = "next", \
			.help = \
				"where a client turns if it asks only its own validator, as in a graph or with a mempool, and gets no " \
				"answer; next: to the next validator; spread: to all others in turn"}, \
		{QUEUE_PARAM}, \
	{ \
		CLIENT_TIMEOUT_PARAM, \
			.help = \
				"time without an answer after which a client repeats its request, also to other validators; at least " \
				"twice the latency of its earlier requests; auto: " \
				"longer if requests must wait for a slot, a planned pause or earlier requests, or if clients ask " \
				"all validators at once" \
	}

#endif
