/* The note on a sweep in which nodes repeat messages only at some points. */
#include "rules.h"

#include "base/memory.h"
#include "lab/repetitions.h"
#include "lab/trace.h"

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

void repetition_notes(const struct summary *summary, struct note_list *notes)
{
	bool *repeats_more = repeating_points(summary);
	if (summary_select(summary, is_marked, repeats_more) > 0) {
		note_list_put(notes, NOTE("mixed-repetitions"));
	}
	free(repeats_more);
}
