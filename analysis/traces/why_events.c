#include "why_events.h"

#include "base/memory.h"

#include <inttypes.h>
#include <string.h>

#define SHOWN_MAX 8 /* of each sort, between two steps */

static void end_fault(const struct run_events *events, const struct trace_event *end)
{
	for (size_t i = events->n; i-- > 0;) {
		struct run_event *open = &events->list[i];
		if (open->until_ns == SIM_NEVER && open->node == end->node && strcmp(open->name, end->fault->name) == 0) {
			open->until_ns = end->at_ns;
			return;
		}
	}
}

void run_events_add(struct run_events *events, const struct trace_event *event)
{
	if (event->what != TRACE_FAULT && (event->what != TRACE_LEADS || event->flags.planned)) {
		return;
	}
	struct run_event added = {event->at_ns, event->at_ns, event->node, event->what == TRACE_FAULT};
	if (added.is_fault) {
		snprintf(added.text, sizeof(added.text), "%s", event->text);
		if (fault_opens(event->fault)) {
			added.until_ns = SIM_NEVER;
			snprintf(added.name, sizeof(added.name), "%s", event->fault->name);
		} else if (fault_closes(event->fault)) {
			end_fault(events, event);
		}
	} else {
		snprintf(added.text, sizeof(added.text), "becomes the leader of view or term %" PRIu64, event->view);
	}
	events->list = memory_grow(events->list, sizeof(added), events->n + 1, &events->capacity);
	events->list[events->n++] = added;
}

void run_events_print(struct run_events *events, const struct trace_run *run, sim_time from_ns, sim_time until_ns)
{
	size_t n_seen[2] = {0, 0}, n_hidden = 0;
	for (; events->n_printed < events->n && events->list[events->n_printed].at_ns <= until_ns; events->n_printed++) {
		const struct run_event *event = &events->list[events->n_printed];
		if (event->until_ns < from_ns) {
			continue;
		}
		if (n_seen[event->is_fault]++ >= SHOWN_MAX) {
			n_hidden++;
			continue;
		}
		char node[TRACE_NODE_NAME];
		trace_node_name(run, event->node, node);
		printf("  %14.6f %14s  %-12s %-12s %s\n", (double)event->at_ns / 1e6, "", node,
			event->is_fault ? "fault" : "view change", event->text);
	}
	if (n_hidden > 0) {
		printf("%33s`synod trace` shows %zu more of these events\n", "", n_hidden);
	}
}
