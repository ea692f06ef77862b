/* Monitors in runs: who alone begins to lie is found by how far it is from the decisions; what all see wrong, by audits
 * alone. */
#include "study.h"

#include <math.h>

#define RUN(rest) \
	"seed: 5\nstop: {items: 400}\nvalidators: 7\nprotocol: raft\n" \
	"workload: {kind: dimweight, arrivals: {kind: regular, rate: 20 /s}, quorum: n}\naggregator: median\n" rest
#define HONEST "predictor: {kind: linear, train: 300}\n"
#define DRIFTS "predictor: {kind: linear, train: 300, drift: {kind: jump, from: 12 s, size: 0.1}}\n"
#define LIES "attacks: [{kind: targeted, nodes: [3], factor: 1.1, threshold: 0, from: 10 s}]\n"

TEST(test_one_that_begins_to_lie)
{
	struct outcome *without = run_text(RUN(HONEST LIES)), *with = run_text(RUN(HONEST LIES "monitor: cusum\n"));
	assert_kpis(without, "alarm_delay_s = nan, noticed = nan, false_alarms_per_1000 = nan");
	assert_kpis(with, "alarm_delay_s < 1, noticed = 1, false_alarms_per_1000 < 10");
	assert_string_equal(without->summary.digest, with->summary.digest); /* to watch changes nothing */
	outcome_close(without);
	outcome_close(with);
}

TEST(test_what_all_see_wrong)
{
	struct outcome *blind = run_text(RUN(DRIFTS "monitor: cusum\n")),
				   *audited = run_text(
					   RUN(DRIFTS "monitor: {kind: cusum, learn: 20}\naudit: {share: 0.2, delay: 500 ms}\n"));
	assert_kpis(blind, "alarm_delay_s = nan, noticed = 0");
	assert_kpis(audited, "alarm_delay_s > .5, alarm_delay_s < 3");
	assert_run(
		run_text(RUN(
			"predictor: {kind: linear, train: 300, drift: {kind: jump, from: 1000 s, size: 0.1}}\nmonitor: cusum\n")),
		"completed", "noticed = nan");
	outcome_close(blind);
	outcome_close(audited);
}

/* The decisions take several message delays, so these audits come first. An alarm needs about two audited items. */
TEST(an_early_audit_waits_for_its_decision)
{
	assert_run(run_text(RUN(DRIFTS "monitor: cusum\naudit: {share: 1, delay: 0 s}\n")), "completed",
		"noticed = 1, alarm_delay_s < .5");
}

TEST(a_drift_of_size_zero_is_no_change)
{
	assert_run(run_text(RUN("predictor: {kind: linear, drift: {kind: jump, from: 1 s, size: 0}}\nmonitor: cusum\n")),
		"completed", "noticed = nan, change_from_s = nan");
	assert_run(run_text(RUN("predictor: {kind: linear, drift: {kind: linear, from: 1 s, rate: 0}}\nmonitor: cusum\n")),
		"completed", "noticed = nan");
}

/* The drift at 5 s is revealed from 25 s on, whereas the default 1,000 items take 10 s. */
TEST(the_default_length_outlasts_the_audits)
{
#define LATE_AUDITS \
	"validators: 4\nprotocol: none\nworkload: dimweight\nmonitor: cusum\naudit: {share: 1, delay: 20 s}\n"
	assert_run(run_text(LATE_AUDITS "predictor: {kind: linear, drift: {kind: jump, from: 5 s}}\n"), "completed",
		"noticed = 1, alarm_delay_s > 20, alarm_delay_s < 21");
	assert_run(run_text(LATE_AUDITS), "completed", "simulated_s > 30");
}

#define TRAINING(more) \
	"validators: 5\nprotocol: pbft\naggregator: median\nrecord: [alarms]\n" \
	"workload: {kind: fltrain, quorum: n, rounds: 60, data: synthetic, rows: 300, classes: 3, rate: 0.01" more "}\n" \
	"attacks: [{kind: sign-flip, nodes: [3], factor: 10, from: 3 s}]\n"
#define WATCHED "monitor: {kind: cusum, learn: 25, threshold: 30}\n"

TEST(a_node_begins_to_lie_in_training)
{
	struct outcome *without = run_text(TRAINING("")), *with = run_text(TRAINING("") WATCHED);
	assert_kpis(without, "alarm_delay_s = nan, false_alarms_per_1000 = nan");
	assert_kpis(with, "change_from_s > 2.9, alarm_delay_s < .5, noticed = 1, false_alarms_per_1000 = 0");
	assert_string_equal(without->summary.digest, with->summary.digest);
	outcome_close(without);
	outcome_close(with);
	assert_run(run_text(TRAINING(", sessions: 2") WATCHED), "completed", "alarm_delay_s < .5");
}

TEST(statuses_and_ratings_have_monitors)
{
#define LATE_LIAR(workload) \
	"validators: 5\nprotocol: pbft\nstop: {items: 100}\nmonitor: {kind: cusum, learn: 10}\n" \
	"workload: {quorum: n, " workload "}\n" \
	"attacks: [{kind: random, nodes: [3], from: 6 s}]\n"
	assert_run(run_text(LATE_LIAR("kind: uptime, websites: 5, interval: 0.5 s")), "completed", "alarm_delay_s < 3");
	assert_run(
		run_text(LATE_LIAR("kind: jobs, arrivals: {kind: regular, rate: 5 /s}")), "completed", "alarm_delay_s < 3");
}

/* Where replicas execute before they commit, and take back what they did, the alarms are the same ones. */
TEST(test_undone)
{
	assert_run(run_text("seed: 5\nstop: {items: 300}\nvalidators: 4\nprotocol: {kind: pbft, tentative: on}\n"
						"workload: {kind: dimweight, arrivals: {kind: regular, rate: 20 /s}, quorum: n}\n" HONEST
						"faults: [{kind: crash, nodes: leader, from: 5 s, until: 8 s}]\n"
						"monitor: page-hinkley\naudit: {share: 0.5, delay: 1 s}\n"),
		"completed", "");
}

/* The shift of five standard deviations begins only ten items after the monitor has learned the normal level. */
TEST(each_monitor_notices_a_shift_soon_after_its_learning)
{
	static const char *const monitors[] = {"cusum", "page-hinkley", "adwin"};
	for (size_t i = 0; i < 3; i++) {
		assert_run(
			run_text("validators: 7\nprotocol: central\nworkload: {kind: readings, data: {kind: walk, noise: 0.2}}\n"
					 "attacks: [{kind: targeted, count: 2, offset: 1, from: 60 s}]\nstop: {items: 200}\nmonitor: %s\n",
				monitors[i]),
			"completed", "noticed = 1");
	}
}
