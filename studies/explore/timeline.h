/* When the views of a run begin, and schedules that leave some of these views out. */
#ifndef LAB_EXPLORE_TIMELINE_H
#define LAB_EXPLORE_TIMELINE_H

#include "frame.h"

#include "lab/trace.h"

#define TIMELINE_VIEWS 256 /* later views begin with the last one */

/* The part of a run that leads to its finding: until an invariant breaks, or until the last fault begins or ends. */
struct timeline {
	const struct message_format *formats;
	sim_time until_ns;
	uint32_t n_views;
	sim_time begins_ns[TIMELINE_VIEWS]; /* the first message with this view or a higher one */
};

/* Fills the timeline during a run of the schedule. `of_stall`: the run is expected to stall. */
struct trace_sink timeline_sink(
	struct timeline *timeline, const struct frame *frame, const struct schedule *schedule, bool of_stall);

/* The latest time that the schedule names. */
sim_time schedule_last_moment_ns(const struct schedule *schedule);

/* Removes the parts that concern these `n` views, and their drawn leaders. Later views get lower numbers, and later faults come
 * as much earlier as these views have lasted. */
void timeline_remove_views(
	const struct timeline *timeline, const struct frame *frame, struct schedule *schedule, uint32_t first, uint32_t n);

/* Gives each validator's faults to the validator whose number is lower by `n`, modulo their number. If leaders take turns, the
 * same faults then meet the leaders `n` views earlier. */
void schedule_rotate(struct schedule *schedule, uint32_t n);

#endif
