#include "small_cases.h"

#include "draw.h"

#include <assert.h>

#define CASES_MAX 1000
#define VALIDATORS_MAX 10 /* more have too many partitions for a single view */

/* For one view: each set of validators that are apart from validator 0 or from the first twin, and silence. */
static uint64_t n_choices(const struct frame *frame)
{
	return (UINT64_C(1) << (frame->sizes[0] - 1)) + 1;
}

uint32_t small_case_views(const struct frame *frame)
{
	uint32_t n_views = 0;
	if (!frame->has_views || frame->sizes[0] < 2 || frame->sizes[0] > VALIDATORS_MAX) {
		return 0;
	}
	for (uint64_t n = n_choices(frame); n <= CASES_MAX; n *= n_choices(frame)) {
		n_views++;
	}
	return n_views;
}

static uint64_t n_without_twins(const struct frame *frame)
{
	uint64_t n = 1;
	for (uint32_t i = small_case_views(frame); i > 0; i--) {
		n *= n_choices(frame);
	}
	return n == 1 ? 0 : n;
}

/* The validators that may be twins, a bit each. */
static uint64_t possible_twins(const struct frame *frame)
{
	const struct schedule empty = {.n_validators = frame->sizes[0]};
	uint64_t twins = 0;
	for (uint32_t i = 0; i < empty.n_validators && frame_n_liars(frame, empty.n_validators) > 0; i++) {
		twins |= (uint64_t)frame_tolerates(frame, &empty, UINT64_C(1) << i, 0) << i;
	}
	return twins_of(frame) == NULL ? 0 : twins;
}

uint64_t small_case_count(const struct frame *frame)
{
	return n_without_twins(frame) * (1 + (uint64_t)__builtin_popcountll(possible_twins(frame)));
}

static void partition(struct drawing *drawing, uint32_t view, uint64_t first, uint64_t second)
{
	draw_fault_named(drawing, "partition");
	put_group(drawing, "groups", first);
	put_group(drawing, "groups", second);
	put_whole(drawing, "view", view);
	put_moment(drawing, "until", drawing->span_ns);
}

static void silence(struct drawing *drawing, uint32_t view)
{
	draw_fault_named(drawing, "rule");
	put_whole(drawing, "view", view);
	put_nodes(drawing, "from_nodes", draw_everyone(drawing));
	put_nodes(drawing, "to_nodes", draw_everyone(drawing));
	put_word(drawing, "action", "drop");
	put_moment(drawing, "until", drawing->span_ns);
}

void small_case_schedule(const struct frame *frame, uint64_t number, struct schedule *schedule)
{
	uint32_t n_views = small_case_views(frame);
	uint64_t n_plain = n_without_twins(frame), twins = possible_twins(frame), choices = n_choices(frame);
	assert(n_plain > 0);
	assert(number < small_case_count(frame));
	for (uint64_t i = number / n_plain; i > 1; i--) {
		twins &= twins - 1;
	}
	uint64_t twin = number < n_plain ? 0 : twins & -twins;
	uint64_t below = twin == 0 ? 0 : twin - 1; /* the bits of a choice leave out the twins, or validator 0 */
	*schedule = (struct schedule){.seed = 1,
		.point = frame->point,
		.n_validators = frame->sizes[0],
		.window = frame_window(frame, 1),
		.n_clients = frame->n_clients < 2 ? frame->n_clients : 2,
		.n_items = frame->items.n < 4 ? frame->items.n : 4,
		.n_events = frame->n_events,
		.span_ns = frame->drawing.timeout_ns * (2 << n_views)};
	struct writer writer = writer_make(frame, schedule, (struct random_stream){0});
	for (uint32_t view = frame->first.view; view < frame->first.view + n_views; view++, number /= choices) {
		uint64_t choice = number % choices, second = (choice & below) | (choice & ~below) << 1;
		uint64_t first = draw_everyone(&writer.drawing) & ~second;
		if (choice == choices - 1) {
			silence(&writer.drawing, view);
			continue;
		}
		if (twin != 0) {
			draw_twins_in_view(&writer, twin, view, second);
		}
		if (second != 0) {
			partition(&writer.drawing, view, first, second | twin);
		}
	}
}
