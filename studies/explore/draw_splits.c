/* Lasting splits: as many twins as the cluster tolerates, and half of the other validators on each of their two sides. If
 * two quorums can share nothing but attackers, both sides decide on their own.
 *
 * A split lasts for 32 timeouts. If the scenario has more than four validators and tolerates attackers, 512 of the
 * first 1,536 runs are such splits, at all sizes. */
#include "draw.h"

#include <math.h>

#define SPLIT_STREAMS (UINT64_C(1) << 38) /* beyond those of the other schedules */
#define ENUMERATED_MAX 4                  /* validators; the small cases cover the few splits of such a cluster */
#define SPLIT_TIMEOUTS 32                 /* so that each side has time to find a leader of its own; chosen */
#define SPLIT_ITEMS 4

bool frame_has_splits(const struct frame *frame)
{
	const uint32_t largest = frame->sizes[frame->n_sizes - 1];
	const bool has_twins = frame->has_views && twins_of(frame) != nullptr && frame_n_liars(frame, largest) > 0;
	return has_twins && largest > ENUMERATED_MAX;
}

/* Moves `n` random validators out of the set `from`, and returns them. */
static uint64_t draw_out_of(struct drawing *drawing, uint64_t *from, uint32_t n)
{
	uint64_t drawn = 0;
	for (uint32_t i = 0; i < n; i++) {
		const uint64_t node = UINT64_C(1) << draw_bit(drawing, *from);
		drawn |= node;
		*from &= ~node;
	}
	return drawn;
}

void draw_split_schedule(const struct frame *frames, uint64_t seed, uint64_t run, struct schedule *schedule)
{
	struct random_stream stream = random_stream_make(seed, RANDOM_FAULT, SPLIT_STREAMS + run);
	const struct frame *frame = &frames[random_below(&stream, scenario_n_points(frames->file))];
	/* Larger clusters have more splits, so they are drawn more often. */
	const uint32_t n = frame->sizes[(uint32_t)(sqrt(random_unit(&stream)) * frame->n_sizes)];
	const uint32_t f = frame_n_liars(frame, n);
	*schedule = (struct schedule){.seed = 1 + run,
		.point = frame->point,
		.n_validators = n,
		.window = frame_window(frame, 1 + run),
		.n_clients = frame->n_clients < CLIENTS_MAX ? frame->n_clients : CLIENTS_MAX,
		.n_items = frame->items.n < SPLIT_ITEMS ? frame->items.n : SPLIT_ITEMS,
		.n_events = frame->n_events,
		.span_ns = frame->drawing.timeout_ns * SPLIT_TIMEOUTS};
	struct writer writer = writer_make(frame, schedule, stream);
	struct drawing *drawing = &writer.drawing;
	uint64_t first = draw_everyone(drawing);
	const uint64_t twins = draw_out_of(drawing, &first, f), second = draw_out_of(drawing, &first, (n - f) / 2);
	if (!frame_has_splits(frame) || f == 0 || second == 0 || !frame_tolerates(frame, schedule, twins, 0)) {
		draw_schedule(frames, seed, SPLIT_STREAMS + run, schedule); /* only other points or sizes have a split */
		return;
	}
	draw_part(drawing, "attacks", twins_of(frame))->blame = BLAME_LIES;
	put_nodes(drawing, "nodes", twins);
	put_group(drawing, "groups", first);
	put_group(drawing, "groups", second);
	put_moment(drawing, "until", drawing->span_ns);
	draw_fault_named(drawing, "partition");
	put_group(drawing, "groups", first | twins);
	put_group(drawing, "groups", second | twins);
	put_moment(drawing, "until", drawing->span_ns);
}
