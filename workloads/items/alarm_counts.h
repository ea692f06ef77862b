/* Counts and records the monitors' alarms, in applications on items and in training. */
#ifndef WORKLOADS_ITEMS_ALARM_COUNTS_H
#define WORKLOADS_ITEMS_ALARM_COUNTS_H

#include "results/kpi.h"
#include "workloads/app.h"

struct alarm_counts {
	unsigned table;    /* the number of `alarms` among the application's tables */
	sim_time delay_ns; /* from a change to its first alarm; SIM_NEVER: no alarm yet */
	uint64_t n_false;
};

/* Counts an alarm about a change at that time. A later time, or SIM_NEVER, makes it a false alarm. It is about the decisions
 * if the sender is NODE_NONE. */
void alarm_count(struct outside *outside, struct alarm_counts *counts, uint64_t item, uint32_t sender,
	const char *source, sim_time changed_at);

extern const struct kpi_event first_alarm;

/* The KPIs of alarms, with the application's functions for their values. */
#define ALARM_KPIS(delay, change_from, false_alarms, noticed) \
	{KPI(TIME, "alarm_delay_s", "time to the alarm", delay), .covers = COVERS_EVENTS, .event = &first_alarm, \
		.importance = KPI_OUTCOME, .shown = {.heading = "alarm s", .decimals = 3}, \
		.shown_with = "false_alarms_per_1000", \
		.help = "delay until the monitor's first correct alarm. It is measured from the first falsified report " \
				"of the validator that the alarm flags, or from the start of the drift. Undefined if there was " \
				"no correct alarm"}, \
		{KPI(SHARE, "noticed", "runs with a noticed change", noticed), .share_of = SHARE_OF_RUNS, \
			.importance = KPI_SERVICE, .more_is_better = true, .traits = KPI_OF_SYSTEM, \
			.shown = {.heading = "noticed", .decimals = 2}, .shown_with = "false_alarms_per_1000", \
			.help = "1 if the monitor detected the attack or drift, and 0 if it had raised no correct alarm by the " \
					"end of the run; undefined if there was nothing to detect"}, \
		{KPI(TIME, "change_from_s", "beginning of the change", change_from), .repeats = KPI_REDUNDANT, \
			.covers = COVERS_ALL, .neither_is_better = true, \
			.help = "start time of the change that a monitor should detect, which is the first falsified report or " \
					"the start of a drift"}, \
	{ \
		KPI(VALUE, "false_alarms_per_1000", "false alarms in 1000 items", false_alarms), \
			.importance = KPI_OUTCOME, .traits = KPI_OF_SYSTEM, \
			.shown = {.heading = "false alarms/1000 items", .decimals = 2}, .shown_with = "false_alarms_per_1000", \
			.help = "false alarms of the monitor per 1000 items. An alarm is false if it flags a validator that had " \
					"not attacked, or flags the decisions although the scenario injected no drift. An alarm about a " \
					"real change in your own data is therefore also counted as false. `record: [alarms]` lists all " \
					"alarms" \
	}

#endif
