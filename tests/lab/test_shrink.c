/* Shrinking of findings, and the rules that replace chaos. */
#include "study.h"

#include "explore/shrink.h"
#include "explore/unfold.h"

#include <stdlib.h>

#define FRAME "validators: %d\nprotocol: %s\nnetwork: {latency: 10 ms}\nworkload: requests\nstop: {items: 20}\n"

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
