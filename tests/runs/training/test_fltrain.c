/* `fltrain`: the rules of its sessions at their edges, on a replica alone; then whole runs under protocols. */
#include "sim/real.h"
#include "study.h"

#include "apps/fltrain/session_state.h"

#include "scenarios/scenario.h"

#include <math.h>

/* Four validators: one liar is borne with, three gradients make a round, two must hold a blob. */
struct half {
	struct study *study;
	struct arena arena;
	const struct app *app;
	struct fltrain_shared *shared;
	struct fltrain_replica *replica;
	transaction_id n;
};

static void half_open(struct half *half, const char *more)
{
	*half = (struct half){0};
	half->study = study_open("validators: 4\nprotocol: raft\nstop: {items: 100}\n"
							 "workload: {kind: fltrain, data: synthetic, rows: 40, features: 2, classes: 2%s}\n",
		more);
	const struct scenario *scenario = scenario_point(half->study->file, 0);
	half->app = (const struct app *)scenario->workload.plugin;
	half->shared = arena_alloc(&half->arena, half->app->shared_size);
	half->replica = arena_alloc(&half->arena, half->app->replica_size);
	const struct app_start start = {.app = half->app,
		.scorer = &scenario->scorer,
		.aggregator = &scenario->aggregator,
		.n_validators = 4,
		.n_participants = 4,
		.seed = 1,
		.arena = &half->arena};
	half->app->start(scenario->workload.settings, half->shared, &start);
	half->app->begin(half->shared, half->replica, &half->arena);
}

static void half_close(struct half *half)
{
	arena_finish(&half->arena);
	study_close(half->study);
}

static const char *run_command(struct half *half, struct fltrain_replica *replica, const struct command *command)
{
	struct effect effect = {0};
	half->app->execute(replica, command, (struct log_place){1, 0}, &effect, NULL);
	return half->app->rejects[effect.reject];
}

static const char *say(
	struct half *half, enum fltrain_command kind, uint32_t node, uint64_t subject, int64_t argument, const void *body)
{
	const struct command command = {.number = half->n++,
		.kind = (uint16_t)kind,
		.sender = node,
		.identity = node,
		.subject = subject,
		.argument = {.integer = {argument, 0}},
		.body = body};
	return run_command(half, half->replica, &command);
}

#define assert_says(wanted, half, ...) assert_string_equal(say(half, __VA_ARGS__), wanted)

static const struct gradient *gradient_of(struct half *half, float value)
{
	struct gradient *gradient = arena_new(&half->arena, struct gradient);
	float *values = arena_array(&half->arena, float, half->shared->n_numbers);
	for (uint32_t k = 0; k < half->shared->n_numbers; k++) {
		values[k] = value;
	}
	*gradient = (struct gradient){.n = half->shared->n_numbers, .values = values};
	gradient->digest = gradient_digest(values, gradient->n);
	return gradient;
}

static const char *give(struct half *half, uint32_t node, uint64_t version, float value)
{
	const struct gradient *gradient = gradient_of(half, value);
	return say(half, FL_SUBMIT, node, version, (int64_t)gradient->digest, gradient);
}

static const char *hold(struct half *half, uint32_t node, uint64_t version, uint64_t blobs)
{
	uint64_t *bits = arena_new(&half->arena, uint64_t);
	*bits = blobs;
	return say(half, FL_ATTEST, node, version, 0, bits);
}

static void begin_training(struct half *half)
{
	for (uint32_t i = 0; i < 4; i++) {
		assert_says("", half, FL_REGISTER, i, 0, 100, NULL);
	}
	assert_says("", half, FL_START, 2, 0, 0, NULL);
}

static void close_round(struct half *half)
{
	uint64_t version = half->replica->at->version->number;
	for (uint32_t i = 0; i < 3; i++) {
		assert_string_equal(give(half, i, version, 1), "");
	}
	for (uint32_t i = 0; i < 3; i++) {
		assert_string_equal(hold(half, i, version, 15), "");
	}
	assert_int_equal(half->replica->at->version->number, version + 1);
}

/* One epoch more: two validators say so. */
static void tick(struct half *half)
{
	int64_t next = (int64_t)half->replica->epochs.now + 1;
	assert_says("", half, FL_TICK, 0, 0, next, NULL);
	assert_says("", half, FL_TICK, 1, 0, next, NULL);
	assert_int_equal(half->replica->epochs.now, next);
}

TEST(a_session)
{
	struct half half;
	half_open(&half, ", stake: 100, stake_min: 100");
	assert_says("low-stake", &half, FL_REGISTER, 0, 0, 99, NULL);
	assert_says("", &half, FL_REGISTER, 0, 0, 100, NULL);
	assert_says("duplicate", &half, FL_REGISTER, 0, 0, 101, NULL);
	assert_says("stranger", &half, FL_REGISTER, 4, 0, 100, NULL);
	assert_says("", &half, FL_REGISTER, 1, 0, INT64_MAX, NULL);
	assert_says("wrong-state", &half, FL_START, 0, 0, 0, NULL); /* two of three */
	assert_says("", &half, FL_REGISTER, 2, 0, 101, NULL);
	assert_says("stranger", &half, FL_START, 3, 0, 0, NULL);
	assert_says("not-owner", &half, FL_STOP, 0, 0, 0, NULL);
	assert_says("", &half, FL_START, 1, 0, 0, NULL);
	assert_says("wrong-state", &half, FL_START, 1, 0, 0, NULL);
	assert_says("not-owner", &half, FL_PAUSE, 0, 0, 0, NULL);
	assert_says("wrong-state", &half, FL_RESUME, 1, 0, 0, NULL);
	assert_says("", &half, FL_PAUSE, 1, 0, 0, NULL);
	assert_string_equal(give(&half, 0, 0, 1), "paused");
	assert_string_equal(hold(&half, 0, 0, 1), "paused");
	assert_says("", &half, FL_RESUME, 1, 0, 0, NULL);
	assert_string_equal(give(&half, 0, 0, 1), "");
	assert_says("", &half, FL_STOP, 1, 0, 0, NULL);
	assert_int_equal(half.replica->at->phase, PHASE_STOPPED);
	assert_string_equal(give(&half, 2, 0, 1), "wrong-state");
	assert_says("wrong-state", &half, FL_RESUME, 1, 0, 0, NULL);
	half_close(&half);
}

TEST(why_gradients_are_refused)
{
	struct half half;
	half_open(&half, ", quorum: 3");
	begin_training(&half);
	close_round(&half);
	close_round(&half);
	close_round(&half);
	assert_string_equal(give(&half, 3, 0, 1), "stale"); /* three versions old */
	assert_string_equal(give(&half, 3, 1, 1), "");
	assert_string_equal(give(&half, 3, 1, 2), "duplicate");
	assert_string_equal(give(&half, 3, 3, 2), ""); /* takes the older one's place */
	assert_int_equal(half.replica->at->n_rows, 1);
	assert_string_equal(give(&half, 3, 2, 2), "duplicate");
	assert_string_equal(give(&half, 4, 3, 2), "stranger");
	assert_string_equal(give(&half, 0, 3, NAN), "not-finite");
	assert_string_equal(give(&half, 0, 3, INFINITY), "not-finite");
	const struct gradient *gradient = gradient_of(&half, 1);
	struct gradient narrow = *gradient;
	narrow.n--;
	assert_says("digest-mismatch", &half, FL_SUBMIT, 0, 3, (int64_t)gradient->digest ^ 1, gradient);
	assert_says("digest-mismatch", &half, FL_SUBMIT, 0, 3, (int64_t)gradient->digest, &narrow);
	assert_says("digest-mismatch", &half, FL_SUBMIT, 0, 3, 0, NULL);
	assert_string_equal(give(&half, 0, 1000, 1), "early");
	assert_string_equal(give(&half, 0, 3, 3e38f), "");
	assert_string_equal(give(&half, 1, 3, 1), "");
	assert_string_equal(give(&half, 2, 3, 1), ""); /* three are there, so it waits */
	assert_string_equal(hold(&half, 0, 2, 15), "late");
	assert_string_equal(hold(&half, 0, 3, 15), "");
	assert_string_equal(hold(&half, 0, 3, 15), "duplicate");
	half_close(&half);
}

static void attest_all(struct half *half)
{
	const uint64_t version = half->replica->at->version->number;
	for (uint32_t i = 0; i < 4 && half->replica->at->version->number == version; i++) {
		assert_string_equal(hold(half, i, version, 15), "");
	}
	assert_int_equal(half->replica->at->version->number, version + 1);
}

TEST(gradients_wait_in_order_until_they_are_too_old)
{
	struct half half;
	half_open(&half, ", quorum: 1, staleness: 2");
	begin_training(&half);
	for (uint32_t i = 0; i < 3; i++) {
		assert_string_equal(give(&half, 3 - i, 0, 1), "");
	}
	assert_string_equal(give(&half, 0, 0, 1), "");
	attest_all(&half);
	assert_true(half.replica->at->settling && half.replica->at->rows[2] != NULL);
	assert_string_equal(give(&half, 1, 1, 7), ""); /* it stays ahead of node 0 */
	assert_int_equal(half.replica->at->queue.n, 2);
	attest_all(&half);
	assert_true(half.replica->at->rows[1]->values[0] == 7);
	assert_string_equal(give(&half, 3, 1, 1), "");
	attest_all(&half);
	assert_int_equal(half.replica->at->dropped.n, 1);
	assert_int_equal(half.replica->at->dropped.entries[0].node, 0);
	assert_non_null(half.replica->at->rows[3]);
	assert_string_equal(give(&half, 0, 1, 1), "late"); /* the open round could have counted it, but not the next */
	half_close(&half);
}

TEST(a_node_that_joins_the_committee_loses_its_waiting_gradient)
{
	struct half half;
	half_open(&half, ", quorum: 1, staleness: 9, committee: {kind: random, size: 1, keep: 1}");
	begin_training(&half);
	uint32_t n_dropped = 0;
	for (uint32_t round = 0; round < FRUITLESS_MAX - 1; round++) { /* no member sends scores */
		for (uint32_t i = 0; i < 4; i++) {
			assert_string_equal(give(&half, i, round, 1), half.replica->at->version->committee[i] ? "late" : "");
		}
		const struct gradient_queue before = half.replica->at->queue;
		attest_all(&half);
		uint32_t n_joined = 0;
		for (uint32_t i = 0; i < before.n; i++) {
			n_joined += half.replica->at->version->committee[before.entries[i].node];
		}
		assert_int_equal(half.replica->at->dropped.n, n_joined);
		n_dropped += n_joined;
	}
	assert_true(n_dropped > 0);
	half_close(&half);
}

/* One of four validators may be an attacker, so it takes two requests to go on without a node, and neither may be early. */
TEST(attackers_cannot_end_the_collection)
{
	struct half half;
	half_open(&half, "");
	begin_training(&half);
	for (uint32_t i = 0; i < 3; i++) {
		assert_says("wrong-state", &half, FL_CLOSE, i, 0, WAIT_DOWN_TRAINERS, NULL);
		assert_says("wrong-state", &half, FL_CLOSE, i, 0, WAIT_GRADIENTS, NULL);
		assert_string_equal(give(&half, i, 0, 1), "");
	}
	assert_says("", &half, FL_CLOSE, 3, 0, WAIT_DOWN_TRAINERS, NULL);
	assert_says("duplicate", &half, FL_CLOSE, 3, 0, WAIT_DOWN_TRAINERS, NULL);
	assert_false(half.replica->at->settling);
	assert_says("", &half, FL_CLOSE, 1, 0, WAIT_DOWN_TRAINERS, NULL);
	assert_true(half.replica->at->settling);
	half_close(&half);
}

/* Two of four hold it: one of them is honest. One may be lying. */
TEST(what_is_not_there_is_left_out)
{
	struct half half;
	half_open(&half, ", quorum: 3");
	begin_training(&half);
	for (uint32_t i = 0; i < 3; i++) {
		assert_string_equal(give(&half, i, 0, 1), "");
	}
	assert_string_equal(hold(&half, 0, 0, 1 | 2 | 4), "");
	assert_string_equal(hold(&half, 1, 0, 1 | 2), "");
	assert_int_equal(half.replica->at->version->number, 0);
	assert_string_equal(hold(&half, 3, 0, 1), "");
	const struct version *version = half.replica->at->version;
	assert_int_equal(version->number, 1);
	assert_int_equal(version->n_rows, 2);
	assert_int_equal(version->n_withheld, 1);
	assert_true(version->rows[0] != NULL && version->rows[1] != NULL && version->rows[2] == NULL);
	half_close(&half);
}

/* After 30 epochs a round goes on with what it has; three without any fail the session. */
TEST(patience)
{
	struct half half;
	half_open(&half, ", quorum: 3");
	begin_training(&half);
	assert_string_equal(give(&half, 1, 0, 1), "");
	for (int i = 0; i < 29; i++) {
		tick(&half);
	}
	assert_false(half.replica->at->settling);
	tick(&half);
	assert_true(half.replica->at->settling);
	for (uint32_t i = 0; i < 3; i++) {
		assert_string_equal(hold(&half, i, 0, 2), "");
	}
	assert_int_equal(half.replica->at->version->number, 1);
	assert_int_equal(half.replica->at->version->n_rows, 1);
	for (int i = 0; i < 89; i++) {
		tick(&half);
	}
	assert_int_equal(half.replica->at->phase, PHASE_TRAINING);
	tick(&half);
	assert_int_equal(half.replica->at->phase, PHASE_FAILED);
	half_close(&half);
}

/* A session waits no longer for nodes that never register. */
TEST(absent_from_the_start)
{
	struct half half;
	half_open(&half, ", quorum: n, patience: 5");
	for (uint32_t i = 0; i < 3; i++) {
		assert_says("", &half, FL_REGISTER, i, 0, 100, NULL);
	}
	for (int i = 0; i < 5; i++) {
		assert_says("wrong-state", &half, FL_START, 0, 0, 0, NULL);
		tick(&half);
	}
	assert_says("", &half, FL_START, 0, 0, 0, NULL);
	half_close(&half);
	assert_run(run_text("validators: 4\nprotocol: raft\nstop: {items: 3, events: 200000}\n"
						"workload: {kind: fltrain, quorum: n}\nattacks: [{kind: silent, nodes: [2]}]\n"),
		"completed", "unanswered = 0");
}

/* Who executes the same stands at the same state; who heard the same gradients in another order has the same model;
 * and one that hears of a version before it has it is patient. */
TEST(shared_states)
{
	struct half half;
	half_open(&half, ", quorum: 3");
	struct fltrain_replica *other = arena_alloc(&half.arena, half.app->replica_size);
	half.app->begin(half.shared, other, &half.arena);
	begin_training(&half);
	for (uint32_t i = 0; i < 4; i++) {
		const struct command command = {
			.number = i, .kind = FL_REGISTER, .sender = i, .identity = i, .argument = {.integer = {100, 0}}};
		assert_string_equal(run_command(&half, other, &command), "");
	}
	const struct command begun = {.number = 4, .kind = FL_START, .sender = 2, .identity = 2};
	assert_string_equal(run_command(&half, other, &begun), "");
	assert_ptr_equal(other->at, half.replica->at);
	close_round(&half);
	const struct version *version = half.replica->at->version;
	half.replica = other;
	const uint64_t all = 15;
	const struct command early = {.number = 100, .kind = FL_ATTEST, .sender = 3, .identity = 3, .body = &all};
	assert_string_equal(run_command(&half, other, &early), "");
	assert_string_equal(give(&half, 0, 1, 2), ""); /* of the version that the round is to make */
	assert_string_equal(give(&half, 2, 0, 1), "");
	assert_string_equal(give(&half, 1, 0, 1), "");
	assert_string_equal(give(&half, 0, 0, 1), "");
	assert_int_equal(other->at->n_attested, 1);
	assert_string_equal(hold(&half, 1, 0, 15), "");
	assert_string_equal(hold(&half, 0, 0, 15), "");
	assert_ptr_equal(other->at->version, version);
	assert_int_equal(other->at->n_rows, 1);
	half_close(&half);
}

#define RUN \
	"validators: 7\nstop: {items: 12}\nseed: 5\nrecord: [decisions, rounds]\n" \
	"network: {latency: {kind: uniform, min: 5 ms, max: 25 ms}}\n"

/* The same models to the last bit, whoever orders, where all are heard; without an order they are each one's own. */
TEST(protocols_agree)
{
	static const char *const protocols[] = {"central", "raft", "pbft"};
	double losses[12] = {0};
	for (size_t p = 0; p < 3; p++) {
		struct outcome *outcome = run_text(RUN
			"protocol: %s\nworkload: {kind: fltrain, quorum: n, worker_momentum: 0.5}\n"
			"aggregator: {kind: krum, before: nnm}\n",
			protocols[p]);
		assert_verdict(outcome, "completed");
		assert_int_equal(n_rows(outcome, TABLE_DECISIONS), 12);
		assert_kpis(outcome, "weights_apart = 0, rounds = 12");
		for (size_t i = 0; i < 12; i++) {
			double loss = real_at(outcome, TABLE_DECISIONS, i, "value");
			assert_true(p == 0 || loss == losses[i]);
			assert_true(isfinite(loss) && (i == 0 || loss != losses[i - 1]));
			losses[i] = loss;
		}
		outcome_close(outcome);
	}
	assert_run(run_text(RUN "protocol: none\nworkload: {kind: fltrain, quorum: 5}\n"), "completed",
		"weights_apart > 0, divergence > 0");
}

static struct outcome *held_back(const char *settings)
{
	struct outcome *outcome = run_text(RUN "protocol: pbft\nworkload: {kind: fltrain, quorum: n}\naggregator: median\n"
										   "attacks: [{kind: hold-back, nodes: [3]%s}]\n",
		settings);
	assert_verdict(outcome, "completed");
	return outcome;
}

/* A session without members would never end. */
TEST(sessions_without_members)
{
	static const char *const sections[] = {"workload: {kind: fltrain", "workload: fltrain\nrewards: {kind: tiered"};
	for (size_t i = 0; i < 2; i++) {
		assert_null(
			study_try("validators: 4\nprotocol: raft\n%s, sessions: 2, plan: {members: [[0, 1], []]}}\n", sections[i]));
		study_close(study_open(
			"validators: 4\nprotocol: raft\n%s, sessions: 2, plan: {members: [[0, 1], [2]]}}\n", sections[i]));
	}
}

/* Sessions with their own members and beginnings, under protocols that may take back what was executed. The third one
 * begins in epoch 4. A session equals one that runs alone with the same members. */
TEST(several_sessions)
{
	static const char *const protocols[] = {"raft", "{kind: nakamoto, interval: 200 ms}", "pbft"};
	for (size_t i = 0; i < 3; i++) {
		struct outcome *outcome = run_text(
			"validators: 7\nprotocol: %s\nstop: {items: 24}\nnetwork: {latency: 10 ms}\n"
			"workload: {kind: fltrain, data: synthetic, rows: 80, features: 4, classes: 3, rounds: 8, epoch: 500 ms, "
			"sessions: 3, plan: {begins: [0, 0, 4], members: [[0, 1, 2, 3], [3, 4, 5], [1, 2, 4, 5, 6]]}}\n"
			"record: [rounds]\nfaults: [{kind: crash, nodes: [4], from: 1 s, until: 2 s}]\n",
			protocols[i]);
		enum table_id rounds = run_schemas_find(&outcome->study->schemas, "rounds");
		size_t n_by_session[3] = {0};
		for (size_t row = 0; row < n_rows(outcome, rounds); row++) {
			int64_t session = int_at(outcome, rounds, row, "session");
			n_by_session[session]++;
			assert_true(session < 2 || real_at(outcome, rounds, row, "opened_s") >= 2);
			assert_true(int_at(outcome, rounds, row, "gradients") <= 4 + (session == 2));
		}
		for (int k = 0; k < 3; k++) {
			assert_int_equal(n_by_session[k], 8);
		}
		assert_run(outcome, "completed", "rounds = 24");
	}
}

/* Up to two holders may be liars, and five say what they hold: of five holders three do at least. A wrong digest is
 * refused at once, and nobody waits for it but the clock. */
TEST(blobs_held_back)
{
	static const struct {
		const char *settings;
		double n_withheld;
	} cases[] = {{"", 12}, {", given_to: 2", 12}, {", given_to: 5", 0}};
	for (size_t i = 0; i < 3; i++) {
		struct outcome *outcome = held_back(cases[i].settings);
		assert_true(kpi(outcome, "gradients_withheld") == cases[i].n_withheld);
		assert_kpis(outcome, "gradients_refused = 0, simulated_s < 10");
		outcome_close(outcome);
	}
	struct outcome *outcome = held_back(", digest: wrong");
	assert_kpis(outcome, "gradients_refused >= 12, gradients_withheld = 0");
	assert_true(kpi(outcome, "simulated_s") > 12 * 29);
	outcome_close(outcome);
}

/* Paused from 0.5 s to 20 s, stopped at 21 s: rounds close before and after, and none between. */
TEST(paused_and_stopped)
{
	struct outcome *outcome = run_text(
		"validators: 4\nprotocol: raft\nrecord: [rounds]\n"
		"network: {latency: {kind: constant, value: 10 ms}}\n"
		"workload: {kind: fltrain, rounds: 1000, pause_at: 0.5 s, resume_at: 20 s, stop_at: 21 s}\n");
	assert_verdict(outcome, "completed");
	enum table_id rounds = run_schemas_find(&outcome->study->schemas, "rounds");
	size_t n_before = 0, n = n_rows(outcome, rounds);
	for (size_t i = 0; i < n; i++) {
		double closed = real_at(outcome, rounds, i, "closed_s");
		assert_true(closed < .6 || (closed > 20 && closed < 21.1));
		n_before += closed < .6;
	}
	assert_true(n_before >= 3 && n - n_before >= 3);
	outcome_close(outcome);
}

/* Its owner is down when it is to go on, and sees to it later. */
TEST(an_owner_comes_back)
{
	assert_run(run_text(RUN "protocol: raft\nworkload: {kind: fltrain, pause_at: 0.5 s, resume_at: 4 s}\n"
							"faults: [{kind: crash, nodes: leader, from: 3 s, until: 6 s}]\n"),
		"completed", "rounds = 12, simulated_s > 6");
}

/* A clip that no gradient reaches changes nothing, except that the rule gets whole gradients. */
TEST(long_gradients_are_aggregated_in_slices)
{
	static const char *const rules[] = {"median", "trimmed-mean"}, *const clips[] = {"", ", clip: 1e9"};
	for (size_t rule = 0; rule < 2; rule++) {
		struct outcome *outcomes[2];
		for (size_t i = 0; i < 2; i++) {
			outcomes[i] = run_text(
				"validators: 5\nprotocol: raft\nstop: {items: 3}\naggregator: %s\n"
				"workload: {kind: fltrain, data: synthetic, rows: 50, features: 30, model: mlp, hidden: 29%s}\n",
				rules[rule], clips[i]);
		}
		assert_string_equal(outcomes[0]->summary.digest, outcomes[1]->summary.digest);
		assert_true(kpi_of(&outcomes[0]->summary, "loss") == kpi_of(&outcomes[1]->summary, "loss"));
		outcome_close(outcomes[0]);
		outcome_close(outcomes[1]);
	}
}

/* Plain gradient descent at this rate reaches over 90 %, and a moving average of the gradients has the same sum. */
TEST(worker_momentum_alone_does_not_harm_a_training)
{
	assert_run(
		run_text(
			"validators: 4\nprotocol: central\naggregator: mean\nworkload: {kind: fltrain, worker_momentum: 0.9}\n"),
		"completed", "accuracy > .9");
}
