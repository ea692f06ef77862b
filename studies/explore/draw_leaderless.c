/* Scenes for protocols without leaders, such as reliable broadcast and randomised consensus.
 *
 * Such a protocol has no view to disturb. Each validator acts on the first n - f messages of a step, so an adversary chooses which
 * ones these are. A faulty sender also matters, since it reaches only some validators. */
#include "draw.h"

#include <assert.h>

static const char *usual_kind(struct writer *writer)
{
	return writer->frame->protocol->message_names[draw_bit(&writer->drawing, writer->frame->usual_kinds)];
}

void draw_delay_rule(struct writer *writer, const char *kind, uint64_t from, uint64_t to)
{
	struct drawing *drawing = &writer->drawing;
	draw_fault_named(drawing, "rule");
	if (kind != NULL) {
		put_word(drawing, "message", kind);
	}
	put_nodes(drawing, "from_nodes", from);
	put_nodes(drawing, "to_nodes", to);
	put_word(drawing, "action", "delay");
	put_length(drawing, "delay", round_time((double)(drawing->delay_ns + 1) * (1U << draw_below(drawing, 6))));
	put_moment(drawing, "until", drawing->span_ns);
}

/* Each of two camps hears its own members first, so that the votes stay split. */
static void draw_camps(struct writer *writer)
{
	struct drawing *drawing = &writer->drawing;
	uint64_t one = draw_some_nodes(drawing), other = draw_everyone(drawing) & ~one;
	const char *kind = draw_coin(drawing) ? usual_kind(writer) : NULL;
	if (other != 0) {
		draw_delay_rule(writer, kind, one, other);
		draw_delay_rule(writer, kind, other, one);
	}
}

/* A validator crashes for ever while it sends a message to all, which reaches only some of them. */
static void draw_broken_broadcast(struct writer *writer)
{
	struct drawing *drawing = &writer->drawing;
	uint64_t sender = draw_nodes(drawing, 1);
	const char *kind = usual_kind(writer);
	if (!writer->frame->outlasts || !frame_tolerates(writer->frame, writer->schedule, writer->liars, sender)) {
		return;
	}
	draw_fault_named(drawing, "rule")->blame = BLAME_STAYS_DOWN;
	put_word(drawing, "message", kind);
	put_nodes(drawing, "from_nodes", sender);
	put_word(drawing, "action", "crash");
	draw_fault_named(drawing, "rule");
	put_word(drawing, "message", kind);
	put_nodes(drawing, "from_nodes", sender);
	put_nodes(drawing, "to_nodes", draw_some_nodes(drawing));
	put_word(drawing, "action", "drop");
	put_moment(drawing, "until", drawing->span_ns);
}

/* The liars keep some kinds of their messages from some validators. One validator gets all, and so may get further than
 * the others. */
static void draw_silent_liars(struct writer *writer)
{
	struct drawing *drawing = &writer->drawing;
	uint64_t others = draw_everyone(drawing) & ~draw_nodes(drawing, 1);
	for (uint64_t kinds = writer->frame->usual_kinds; kinds != 0; kinds &= kinds - 1) {
		uint64_t to = draw_coin(drawing) ? others : others & draw_some_nodes(drawing);
		if (to != 0 && draw_fitted(drawing, FITTED_WITHHOLDS_KIND)) {
			draw_fault_named(drawing, "rule");
			put_word(drawing, "message", writer->frame->protocol->message_names[__builtin_ctzll(kinds)]);
			put_nodes(drawing, "from_nodes", writer->liars);
			put_nodes(drawing, "to_nodes", to);
			put_word(drawing, "action", "drop");
			put_moment(drawing, "until", drawing->span_ns);
		}
	}
}

void draw_leaderless_scene(struct writer *writer)
{
	struct drawing *drawing = &writer->drawing;
	struct schedule *schedule = writer->schedule;
	assert(writer->frame->usual_kinds != 0);
	drawing->span_ns = schedule->span_ns = drawing->timeout_ns << (3 + draw_below(drawing, 5));
	if (draw_fitted(drawing, FITTED_BROKEN_BROADCAST)) {
		draw_broken_broadcast(writer);
	}
	if (writer->liars != 0 && draw_coin(drawing)) {
		draw_silent_liars(writer);
	}
	if (draw_fitted(drawing, FITTED_CAMPS)) {
		draw_camps(writer);
	}
	if (draw_fitted(drawing, FITTED_RACES)) {
		draw_chaos(writer, 0);
	}
}
