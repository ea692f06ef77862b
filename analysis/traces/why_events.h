/* Keeps the faults and view changes of a run, to show them between the steps of an item. */
#ifndef ANALYSIS_WHY_EVENTS_H
#define ANALYSIS_WHY_EVENTS_H

#include "lab/trace.h"

/* Zeroed at first. The caller frees `list`. */
struct run_events {
	struct run_event {
		sim_time at_ns;
		sim_time until_ns; /* the end of a fault that begins here, or SIM_NEVER; for other events, at_ns */
		uint32_t node;
		bool is_fault;
		char text[64];
		char name[40]; /* of a fault that begins here */
	} * list;
	size_t n, capacity;
	size_t n_printed;
};

void run_events_add(struct run_events *events, const struct trace_event *event);
/* Prints the further events up to `until_ns` as rows of the steps, except those that were over before `from_ns`. */
void run_events_print(struct run_events *events, const struct trace_run *run, sim_time from_ns, sim_time until_ns);

#endif
