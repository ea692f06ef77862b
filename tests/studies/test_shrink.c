/* Shrinking of findings, and the rules that replace chaos. */
#include "study.h"

#include "explore/shrink.h"
#include "explore/unfold.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define FRAME \
	"validators: %d\nprotocol: %s\nnetwork: {latency: 10 ms}\nworkload: {kind: requests, client_timeout: 500 ms}\nstop: {items: 20}\n"

static struct frame *frame_of(const struct study *study)
{
	char error[256];
	struct frame *frame = frames_create(study->file, false, error);
	assert_non_null(frame);
	return frame;
}

static struct schedule chaotic(const struct frame *frame, int64_t variant, double late)
{
	struct schedule schedule = {.seed = 1, .n_validators = frame->sizes[0], .n_clients = 1, .n_items = 20};
	struct drawing drawing = {.parts = &schedule.parts};
	draw_fault_named(&drawing, "chaos");
	put_real(&drawing, "late", late);
	put_real(&drawing, "restarts", .4);
	put_word(&drawing, "per", "instance");
	put_whole(&drawing, "variant", variant);
	put_moment(&drawing, "from", 0);
	put_moment(&drawing, "until", 20 * SIM_SECOND);
	return schedule;
}

/* Raft's timeouts are random, so that any restart too many or too few changes the end of the run. Chaos restarts senders of
 * dropped messages, and some receivers of late ones twice at one instant. */
TEST(rules_repeat_the_restarts_of_chaos)
{
	struct study *study = study_open(FRAME, 3, "raft");
	struct frame *frame = frame_of(study);
	for (int i = 0; i < 4; i++) {
		struct schedule folded = chaotic(frame, 1 + i / 2, i % 2), unfolded;
		struct attempt with_chaos, with_rules;
		attempt_run(&with_chaos, frame, &folded, NULL);
		assert_true(unfold_chaos(frame, &folded, true, &unfolded));
		attempt_run(&with_rules, frame, &unfolded, NULL);
		assert_true(with_rules.simulated_s == with_chaos.simulated_s);
		schedule_free(&folded);
		schedule_free(&unfolded);
	}
	free(frame);
	study_close(study);
}

/* The rules for this variant do not break the invariant. */
TEST(another_variant_of_chaos_gives_few_rules)
{
	struct study *study = study_open(FRAME, 4, "{kind: pbft, quorum: 2}");
	struct frame *frame = frame_of(study);
	struct schedule schedule = chaotic(frame, 909, .5);
	struct attempt attempt;
	attempt_run(&attempt, frame, &schedule, NULL);
	assert_string_equal(attempt.broken, "agreement");
	assert_true(shrink(frame, &schedule, &attempt));
	assert_in_range(schedule.parts.n, 1, 6);
	for (size_t i = 0; i < schedule.parts.n; i++) {
		assert_false(part_declares(&schedule.parts.all[i], "disturbs whole views"));
	}
	schedule_free(&schedule);
	free(frame);
	study_close(study);
}

/* Each view lasts a second. Validator 1 commits a wrong batch if it has missed the `first` of this view, but not of the view
 * before. A rule without a view therefore breaks nothing. */
static const char script[] =
	"tolerates = 'f = 0'\n"
	"local corrected = parameter('corrected', false, 'needs `first`')\n"
	"local view, heard, waiting = 0, {}, nil\n"
	"function timer.view()\n"
	"  send(1, 'first', view); send(1, 'second', view, waiting)\n"
	"  view = view + 1; set_timer('view', 1)\n"
	"end\n"
	"function request(t) if self == 0 and not waiting then waiting = t; set_timer('view', 0) end end\n"
	"function message.first(from, view) heard[view] = true end\n"
	"function message.second(from, view, t)\n"
	"  local errs = not heard[view] and heard[view - 1] and not corrected\n"
	"  if heard[view] or errs then commit(1, not errs and t or nil); send(0, 'done', view, t) end\n"
	"end\n"
	"function message.done(from, view, t) commit(1, t) end\n";

#define SCRIPTED \
	"validators: 2\nprotocol: {kind: lua, file: %s, corrected: %s}\nnetwork: {latency: 10 ms}\nworkload: requests\n" \
	"stop: {items: 1}\n"

static void drop(struct drawing *drawing, const char *message, int64_t view)
{
	draw_fault_named(drawing, "rule");
	put_word(drawing, "message", message);
	put_whole(drawing, "view", view);
	put_word(drawing, "action", "drop");
	put_moment(drawing, "until", 1000 * SIM_SECOND);
}

TEST(whole_views_are_removed_and_each_fault_keeps_an_end)
{
	char path[] = "shrink-XXXXXX";
	int file = mkstemp(path);
	assert_int_equal(write(file, script, strlen(script)), strlen(script));
	close(file);
	struct study *flawed = study_open(SCRIPTED, path, "off"), *corrected = study_open(SCRIPTED, path, "on");
	struct frame *frame = frame_of(flawed), *corrected_frame = frame_of(corrected);
	struct schedule schedule = {.seed = 1, .n_validators = 2, .n_clients = 1, .n_items = 1, .span_ns = SIM_SECOND};
	struct drawing drawing = {.parts = &schedule.parts};
	for (int64_t view = 0; view < 9; view++) {
		drop(&drawing, "second", view);
	}
	drop(&drawing, "first", 9);
	struct attempt attempt;
	attempt_run(&attempt, frame, &schedule, NULL);
	assert_non_null(strstr(attempt.reason, "agreement broken at 9.030001 s"));

	assert_true(shrink(frame, &schedule, &attempt));
	assert_non_null(strstr(attempt.reason, "agreement broken at 1.030001 s"));
	assert_int_equal(schedule.parts.n, 2);
	for (size_t i = 0; i < schedule.parts.n; i++) {
		const struct setting *until = part_find(&schedule.parts.all[i], "until");
		assert_non_null(until);
		assert_int_equal(until->whole, 2 * SIM_SECOND);
	}
	attempt_run(&attempt, corrected_frame, &schedule, NULL);
	assert_int_equal(attempt.verdict, VERDICT_COMPLETED);

	unlink(path);
	schedule_free(&schedule);
	free(frame);
	free(corrected_frame);
	study_close(flawed);
	study_close(corrected);
}
