/* Planned schedules: what they reach, and what a run may keep of an earlier one. */
#include "study.h"

#include "explore/attempt.h"
#include "explore/plans.h"
#include "studies/explore.h"

#include <pthread.h>
#include <stdlib.h>
#include <string.h>

#define BATCH 16

struct search {
	struct study *study;
	struct frame *frame;
	struct known_states *known;
};

static struct search search_open(const char *protocol, unsigned n_validators, unsigned n_items)
{
	char error[256];
	struct search search = {.known = calloc(1, sizeof(*search.known))};
	search.study = study_open(
		"validators: %u\nprotocol: %s\nnetwork: {latency: 10 ms}\nworkload: {kind: requests, clients: 2}\n"
		"stop: {items: %u}\n",
		n_validators, protocol, n_items);
	search.frame = frames_create(search.study->file, false, error);
	assert_non_null(search.frame);
	return search;
}

static void search_close(struct search *search)
{
	known_free(search->known);
	free(search->known);
	free(search->frame);
	study_close(search->study);
}

/* Returns true if all parts of the schedule fit, and the run completes. */
static bool run_plans(const struct search *search, struct schedule *schedule, struct reached *reached)
{
	struct attempt attempt;
	const size_t n_parts = schedule->parts.n;
	const struct trace_sink sink = holdings_sink(reached, search->frame, schedule);
	attempt_run(&attempt, search->frame, schedule, &sink);
	free(sink.context);
	return attempt.verdict == VERDICT_COMPLETED && schedule->parts.n == n_parts;
}

static bool has_state(const struct reached *reached, uint16_t state)
{
	bool has = false;
	for (uint32_t i = 0; i < reached->n; i++) {
		has |= reached->all[i].state == state;
	}
	return has;
}

/* Learning relies on this. */
TEST(a_further_turn_keeps_the_states_of_the_earlier_ones)
{
	static struct reached reached[2];
	const char *const protocols[] = {"pbft", "raft"};
	for (unsigned i = 0; i < 2; i++) {
		struct search search = search_open(protocols[i], 4, 12);
		unsigned n_states = 0;
		for (uint64_t run = 0; run < 10; run++) {
			for (uint32_t more = 0; more < 2; more++) {
				const struct plans plans = {run, run, run, {run, run, run + 100}, 2 + more, .has_history = run % 2};
				struct schedule schedule;
				draw_plans(search.frame, 1, plans, &schedule);
				assert_true(run_plans(&search, &schedule, &reached[more]));
				schedule_free(&schedule);
			}
			for (uint32_t k = 0; k < reached[0].n; k++, n_states++) {
				assert_true(has_state(&reached[1], reached[0].all[k].state));
			}
		}
		assert_true(n_states > 10);
		search_close(&search);
	}
}

struct batch_of_runs {
	const struct search *search;
	uint64_t first_run;
	struct schedule schedules[BATCH];
	struct reached reached[BATCH];
};

static void run_one_of(struct batch_of_runs *batch, unsigned i)
{
	const struct search *search = batch->search;
	batch->reached[i].origin = plans_schedule(
		search->frame, search->known, 1, batch->first_run + i, &batch->schedules[i]);
	run_plans(search, &batch->schedules[i], &batch->reached[i]);
}

static void *run_backwards(void *batch)
{
	for (unsigned i = BATCH; i-- > 0;) {
		run_one_of(batch, i);
	}
	return NULL;
}

static void learn(struct search *search, uint64_t first_run)
{
	static struct batch_of_runs batch;
	batch.search = search;
	batch.first_run = first_run;
	run_backwards(&batch);
	for (unsigned i = 0; i < BATCH; i++) {
		known_add(search->known, &batch.reached[i], &batch.schedules[i]);
		schedule_free(&batch.schedules[i]);
	}
}

static bool knows_returning_value(const struct search *search)
{
	bool knows = false;
	for (unsigned i = 0; i < STAGES; i++) {
		const struct stage stage = stage_at(i);
		assert_int_equal(stage_index(stage), i);
		knows |= search->known->families[i].n > 0 && stage.has_history && stage.contest == CONTEST_RETURNS &&
			stage.step == BID_STEPS - 1;
	}
	return knows;
}

/* One leader's value gives way to a second leader's, and comes back under a third one, all after a faulty history. */
TEST(values_take_turns_after_a_history)
{
	const char *const protocols[] = {"pbft", "raft"};
	for (unsigned i = 0; i < 2; i++) {
		struct search search = search_open(protocols[i], 4 - i, 8);
		uint64_t run = 0;
		for (; run < 4000 && !knows_returning_value(&search); run += BATCH) {
			learn(&search, run);
		}
		assert_true(knows_returning_value(&search));
		search_close(&search);
	}
}

TEST(neither_threads_nor_the_order_of_runs_matter)
{
	static struct batch_of_runs batches[2];
	struct search search = search_open("raft", 3, 8);
	learn(&search, 0);
	batches[0].search = batches[1].search = &search;
	batches[0].first_run = batches[1].first_run = BATCH;
	pthread_t thread;
	assert_int_equal(pthread_create(&thread, NULL, run_backwards, &batches[1]), 0);
	for (unsigned i = 0; i < BATCH; i++) {
		run_one_of(&batches[0], i);
	}
	assert_int_equal(pthread_join(thread, NULL), 0);
	unsigned n_kept = 0;
	for (unsigned i = 0; i < BATCH; i++) {
		const struct reached *one = &batches[0].reached[i], *other = &batches[1].reached[i];
		n_kept += one->origin != STATES;
		assert_int_equal(one->origin, other->origin);
		assert_int_equal(one->n, other->n);
		for (uint32_t k = 0; k < one->n; k++) {
			assert_int_equal(one->all[k].state, other->all[k].state);
			assert_int_equal(one->all[k].at_ns, other->all[k].at_ns);
		}
		schedule_free(&batches[0].schedules[i]);
		schedule_free(&batches[1].schedules[i]);
	}
	assert_true(n_kept > 0);
	search_close(&search);
}

TEST(the_fourth_batch_of_a_search_is_planned)
{
	struct search search = search_open("raft", 3, 1);
	const struct explore_request request = {.file = search.study->file,
		.seed = 1,
		.n_runs = 3 * EXPLORE_BATCH + 1,
		.n_threads = 2,
		.learns = true,
		.shows = true};
	struct explore_result result;
	char error[256];
	assert_true(explore(&request, &result, error));
	struct schedule schedule;
	plans_schedule(search.frame, search.known, 1, 0, &schedule);
	char *text = schedule_text(&schedule, search.study->file);
	assert_string_equal(result.shown, text);
	free(text);
	schedule_free(&schedule);
	explore_result_free(&result);
	search_close(&search);
}
