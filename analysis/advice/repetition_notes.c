/* The note on a sweep in which nodes repeat messages only at some points. */
#include "rules.h"

#include "base/memory.h"
#include "lab/repetitions.h"
#include "lab/trace.h"
#include "protocols/protocol.h"

#include <stdlib.h>
#include <string.h>

/* The least that a protocol repeats at any of its points. */
struct least {
	const char *protocol;
	enum repeating repeating;
};

static struct least *least_of(struct least *list, const struct scenario *scenario)
{
	const char *protocol = trace_protocol_name(scenario);
	while (list->protocol != NULL && strcmp(list->protocol, protocol) != 0) {
		list++;
	}
	if (list->protocol == NULL) {
		*list = (struct least){protocol, REPEATING_ON};
	}
	return list;
}

bool *repeating_points(const struct summary *summary)
{
	struct least *list = memory_zeroed(summary->n_points, sizeof(*list));
	for (size_t p = 0; p < summary->n_points; p++) {
		const struct scenario *scenario = scenario_point(summary->file, p);
		const enum repeating repeating = scenario_repeating(scenario);
		struct least *least = least_of(list, scenario);
		if (repeating != REPEATING_UNUSED && repeating < least->repeating) {
			least->repeating = repeating;
		}
	}
	bool *repeats_more = memory_zeroed(summary->n_points, sizeof(bool));
	for (size_t p = 0; p < summary->n_points; p++) {
		const struct scenario *scenario = scenario_point(summary->file, p);
		repeats_more[p] = scenario->network.repetitions != REPETITIONS_ALWAYS &&
			scenario_repeating(scenario) > least_of(list, scenario)->repeating;
	}
	free(list);
	return repeats_more;
}

/* Would repetitions change a run that lacks them? They cost time where resources are limited, and are sent at all only if
 * some waits are long. Without a leader's timeout, and below the protocol, they follow other rules. */
static bool would_change(const struct summary *summary, size_t point, const struct run_values *run, const void *context)
{
	const struct scenario *scenario = scenario_point(summary->file, point);
	const enum repeating repeating = scenario_repeating(scenario);
	if (repeating == REPEATING_UNUSED || repeating == REPEATING_ON) {
		return false;
	}
	const sim_time timeout_ns =
		protocol_patience_of((const void *)scenario->protocol.plugin, scenario->protocol.settings).least_ns;
	if (timeout_ns == SIM_NEVER || scenario->mempool.plugin != NULL || scenario->network.gossip.plugin != NULL) {
		return true;
	}
	const double usual_s = fmin(REPEATED_TAIL * value_of(summary, run, "latency_p50_s"), sim_time_to_s(timeout_ns) / 2);
	return value_of(summary, run, "processor_busy") > 0 || value_of(summary, run, "card_busy") > 0 ||
		!(value_of(summary, run, "latency_max_s") < usual_s);
}

void repetition_notes(const struct summary *summary, struct note_list *notes)
{
	bool *repeats_more = repeating_points(summary);
	if (summary_select(summary, is_marked, repeats_more) > 0 && summary_select(summary, would_change, NULL) > 0) {
		note_list_put(notes, NOTE("mixed-repetitions"));
	}
	free(repeats_more);
}
