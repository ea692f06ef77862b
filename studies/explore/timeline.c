#include "timeline.h"

#include "engine/fault.h"

#include <assert.h>

static void begin(void *context, const struct trace_run *run)
{
}

static void note(void *context, const struct trace_event *event)
{
	struct timeline *timeline = context;
	if (event->what == TRACE_VIOLATED && event->broken_ns < timeline->until_ns) {
		timeline->until_ns = event->broken_ns;
	}
	if (event->what != TRACE_SEND || event->message->kind < MESSAGE_PROTOCOL || event->at_ns > timeline->until_ns) {
		return;
	}
	uint64_t view = fault_view_of(timeline->formats, event->message);
	while (view != UINT64_MAX && timeline->n_views <= view && timeline->n_views < TIMELINE_VIEWS) {
		timeline->begins_ns[timeline->n_views++] = event->at_ns;
	}
}

struct trace_sink timeline_sink(
	struct timeline *timeline, const struct frame *frame, const struct schedule *schedule, bool of_stall)
{
	timeline->formats = frame->protocol->messages;
	timeline->until_ns = of_stall ? schedule_last_moment_ns(schedule) : SIM_NEVER;
	timeline->n_views = 0;
	return (struct trace_sink){.context = timeline, .begin = begin, .event = note};
}

sim_time schedule_last_moment_ns(const struct schedule *schedule)
{
	sim_time last_ns = 0;
	for (size_t nth = 0; nth < schedule->parts.n; nth++) {
		const struct part *part = &schedule->parts.all[nth];
		for (const struct setting *setting = part->settings; setting < part->settings + part->n; setting++) {
			if (setting->type == SETTING_MOMENT && setting->whole > last_ns) {
				last_ns = setting->whole;
			}
		}
	}
	return last_ns;
}

/* Moments between the two times move to the first one. False: nothing is left of the part's window. */
static bool remove_time(struct part *part, sim_time from_ns, sim_time until_ns)
{
	for (struct setting *setting = part->settings; setting < part->settings + part->n; setting++) {
		if (setting->type == SETTING_MOMENT && setting->whole > from_ns) {
			setting->whole = setting->whole < until_ns ? from_ns : setting->whole - (until_ns - from_ns);
		}
	}
	const struct setting *from = part_find(part, "from"), *until = part_find(part, "until");
	return until == NULL || until->whole > (from == NULL ? 0 : from->whole);
}

/* False: the part concerns one of the removed views. */
static bool renumber_view(struct part *part, uint32_t first, uint32_t n)
{
	struct setting *view = part_find(part, "view");
	if (view == NULL || view->type != SETTING_WHOLE || view->whole < first) {
		return true;
	}
	view->whole -= n;
	return view->whole >= first;
}

/* False: no leader is left. */
static bool remove_leaders(struct part *leaders, uint32_t first, uint32_t n)
{
	for (uint32_t i = 0; i < n && first < leaders->n; i++) {
		part_remove(leaders, first);
	}
	return leaders->n > 0;
}

void timeline_remove_views(
	const struct timeline *timeline, const struct frame *frame, struct schedule *schedule, uint32_t first, uint32_t n)
{
	assert(first + n < timeline->n_views);
	for (size_t i = schedule->parts.n; i-- > 0;) {
		struct part *part = &schedule->parts.all[i];
		bool stays = renumber_view(part, first, n) &&
			remove_time(part, timeline->begins_ns[first], timeline->begins_ns[first + n]);
		if (part->key == frame->traits.leaders_key) {
			stays = remove_leaders(part, first, n);
		}
		if (!stays) {
			parts_remove(&schedule->parts, i);
		}
	}
}

void schedule_rotate(struct schedule *schedule, uint32_t n)
{
	uint32_t size = schedule->n_validators;
	for (size_t nth = 0; nth < schedule->parts.n; nth++) {
		struct part *part = &schedule->parts.all[nth];
		for (struct setting *setting = part->settings; setting < part->settings + part->n; setting++) {
			if (setting->type != SETTING_NODES && setting->type != SETTING_GROUP) {
				continue;
			}
			uint64_t rotated = 0;
			for (uint32_t node = 0; node < size; node++) {
				rotated |= (setting->nodes >> (node + n) % size & 1) << node;
			}
			setting->nodes = rotated;
		}
	}
}
