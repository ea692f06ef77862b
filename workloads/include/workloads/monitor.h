/* Monitors detect a change in the distribution of a series of numbers.
 *
 * The replicated application has one series for each participant: the distances of its predictions from the decisions.
 * It shows a single participant that drifts, is poisoned or begins to lie. A further series, the distances of decisions
 * from the truth of audited items, shows changes common to all participants. Replicas cannot detect these without an
 * audit, since predictions and decisions move together.
 *
 * A monitor learns the usual mean and standard deviation from the first `learn` numbers, and judges later numbers in
 * these standard deviations. After an alarm it begins anew, so that each change causes one alarm. Its state is
 * replicated: a function of the log. */
#ifndef WORKLOADS_MONITOR_H
#define WORKLOADS_MONITOR_H

#include "sim/param.h"

/* The first member of every monitor's settings. */
struct monitor_common {
	int64_t learn; /* at least 2 */
};

struct monitor {
	struct plugin plugin;
	size_t size; /* numbers in the state of a series; all 0 at first */
	/* Processes the next number, in standard deviations from the usual mean. True: the distribution has changed. O(1),
	 * adwin O(log n). */
	bool (*see)(const void *settings, double deviation, double *state);
	/* A monitor that compares new numbers with its own record of earlier ones also sees a stand-in for each number that it learns
	 * from. Otherwise, it could not see a change that begins soon after the learning. */
	bool needs_past;
};

/* A scenario's settings for monitors. */
struct monitoring {
	struct plugin_value monitor; /* no plugin: none */
	double audit_share;          /* share of the items whose truth becomes known */
	sim_time audit_delay_ns;     /* after their arrival */
};

/* Numbers in the state of one series. */
size_t monitor_size(const struct plugin_value *monitor);
/* Processes the next number of a series, which must be finite. True: an alarm. */
bool monitor_see(const struct plugin_value *monitor, double value, double *series);

extern const struct registry monitor_registry;

#endif
