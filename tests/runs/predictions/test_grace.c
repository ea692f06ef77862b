/* `quorum: auto` waits for all reports, but only for a grace period. All messages take 15 ms, so that period is 60 ms, and
 * the deadline is 2 s. */
#include "study.h"

#define N_ITEMS 12
#define CRASH(nodes) "faults: [{kind: crash, nodes: " nodes ", from: 0 s}]\n"
#define LATE(delay) "faults: [{kind: slow-link, from_nodes: [9], delay: " delay "}]\n"

static const char *const protocols[] = {"none", "raft", "pbft", "tendermint", "central"};
#define N_PROTOCOLS (sizeof(protocols) / sizeof(*protocols))

static struct outcome *run(const char *protocol, const char *workload, const char *more)
{
	return run_text("validators: 10\nprotocol: %s\nnetwork: {latency: 15 ms}\nstop: {items: %d}\nrecord: [decisions]\n"
					"workload: {kind: readings, data: {kind: walk, every: 1 s, noise: 0}%s}\n%s",
		protocol, N_ITEMS, workload, more);
}

/* Each item is decided from n reports. Closes the outcome. */
static void assert_reports(struct outcome *outcome, int64_t n, const char *conditions)
{
	assert_int_equal(n_rows(outcome, TABLE_DECISIONS), N_ITEMS);
	for (size_t i = 0; i < N_ITEMS; i++) {
		assert_int_equal(int_at(outcome, TABLE_DECISIONS, i, "predictions"), n);
	}
	assert_kpis(outcome, "decided = 12");
	assert_run(outcome, "completed", conditions);
}

TEST(a_late_report_counts_and_a_very_late_one_does_not)
{
	for (size_t i = 0; i < N_PROTOCOLS; i++) {
		assert_reports(run(protocols[i], "", LATE("40 ms")), 10, "latency_max_s < 1");
		assert_reports(run(protocols[i], ", reports: sealed", LATE("20 ms")), 10, "latency_max_s < 1.5");
	}
	assert_reports(run("raft", "", LATE("700 ms")), 9, "latency_p50_s < .2");
	assert_reports(run("raft", ", reports: sealed", LATE("700 ms")), 9, "latency_p50_s < .4");
	assert_reports(run("raft", ", quorum: 7", LATE("40 ms")), 7, "latency_max_s < .1");
}

TEST(a_crashed_validator_is_not_awaited)
{
	assert_reports(run("none", "", CRASH("[8]")), 9, "latency_max_s = .015 +- 1e-9");
	assert_reports(run("{kind: pbft, window: 200}", "", CRASH("[7, 8]")), 8, "latency_max_s = .06 +- 1e-9");
	assert_reports(run("raft", "", CRASH("[6, 7, 8, 9]")), 6, "latency_max_s < .07");
	assert_reports(
		run("{kind: pbft, window: 200}", ", reports: sealed", CRASH("[8]")), 9, "latency_max_s = .12 +- 1e-9");
	assert_reports(run("{kind: pbft, window: 200}", "", CRASH("[8]") "voters: 4\n"), 9, "latency_max_s < .1");
}

/* Without the heavy validator, the others hold only 9 / 29 of the stake. */
TEST(missing_stake_is_awaited_until_the_deadline)
{
#define STAKES "aggregator: weighted-median\nstakes: [1, 1, 1, 1, 1, 1, 1, 1, 1, 20]\n"
	assert_reports(run("pbft", "", STAKES CRASH("[8]")), 9, "latency_max_s < .1");
	assert_reports(run("pbft", "", STAKES CRASH("[9]")), 9, "latency_p50_s > 2");
}

TEST(a_silent_validator_is_awaited_only_twice)
{
	struct outcome *outcome = run("pbft", "", "attacks: [{kind: silent, nodes: [5]}]\n");
	for (size_t i = 0; i < N_ITEMS; i++) {
		const double latency_s = real_at(outcome, TABLE_DECISIONS, i, "decided_s") - (double)i;
		assert_int_equal(latency_s > .12, i < 2);
	}
	assert_reports(outcome, 9, "latency_max_s < .3");
}

/* The paper of Krum needs 2f + 3 = 9 of the ten reports. */
TEST(krum_decides_at_once_after_crashes)
{
	assert_reports(run("pbft", "", "aggregator: krum\n"), 10, "latency_max_s < .1");
	assert_reports(run("pbft", "", "aggregator: krum\n" CRASH("[7, 8, 9]")), 7, "latency_max_s < .1");
	assert_run(
		run_text("validators: 10\nprotocol: pbft\naggregator: krum\nworkload: {kind: fltrain, rounds: 20}\n" CRASH(
			"[7, 8, 9]")),
		"completed", "decided = 20, training_s < 5, accuracy > .5");
}

/* Six reports arrive in time, of which three are falsified. With f = 2, the trimmed mean would contain one of them. */
TEST(only_crashes_lower_the_automatic_f_beyond_a_third)
{
	assert_run(run("raft", "",
				   "aggregator: trimmed-mean\n"
				   "attacks: [{kind: targeted, offset: 50, nodes: [0, 1, 2]}]\n"
				   "faults: [{kind: slow-link, from_nodes: [6, 7, 8, 9], delay: 5 s}]\n"),
		"completed", "decided = 0");
	assert_reports(run("raft", "", "aggregator: trimmed-mean\n" CRASH("[6, 7, 8, 9]")), 6, "latency_max_s < .1");
	assert_reports(run("raft", ", quorum: n", "aggregator: krum\n" CRASH("[3, 5, 7, 9]")), 6, "latency_p50_s > 2");
}

/* The honest reports are exact, so a single false one in the decision would give an error. Bulyan's f is 1, the others' 3. */
TEST(the_automatic_f_stays_on_a_majority_of_honest_reports)
{
#define THREE_LIARS "attacks: [{kind: targeted, offset: 50, nodes: [0, 2, 4]}]\n" CRASH("[7, 8, 9]")
	assert_reports(run("pbft", "", "aggregator: krum\n" THREE_LIARS), 7, "mae < 1e-9");
	assert_reports(run("pbft", ", quorum: 7", "aggregator: multi-krum\n" THREE_LIARS), 7, "mae < 1e-9");
	assert_reports(
		run("raft", "",
			"aggregator: bulyan\nattacks: [{kind: targeted, offset: 50, nodes: [4]}]\n" CRASH("[6, 7, 8, 9]")),
		6, "mae < 1e-9");
	assert_run(run("pbft", "", "aggregator: {kind: multi-krum, faulty: 3}\n" THREE_LIARS), "completed", "decided = 0");
}

/* Bulyan needs 4f + 3 reports, so ten allow f = 1. */
TEST(the_automatic_f_of_bulyan_fits_the_validators)
{
	assert_reports(
		run("pbft", "", "aggregator: bulyan\nattacks: [{kind: targeted, offset: 50, nodes: [4]}]\n"), 10, "mae < 1e-9");
}

TEST(the_deadline_does_not_follow_the_client_timeout)
{
	assert_reports(run("pbft", ", quorum: n, client_timeout: 11 s", CRASH("[8]")), 9, "latency_max_s = 2.06 +- .05");
}

/* The leader outwaits the grace period, so the worst error depends on its choice, and is only a lower bound. */
TEST(a_leader_can_still_pick_the_reports)
{
	assert_reports(run("raft", "", "attacks: [{kind: pick-reports, nodes: [0]}]\n"), 7, "latency_max_s < 1");
	assert_reports(run("pbft", "", "attacks: [{kind: pick-reports, nodes: [0]}]\n"), 7, "latency_max_s < 1");
	assert_reports(
		run("pbft", "", "attacks: [{kind: pick-reports, nodes: [0], delay: 30 ms}]\n"), 10, "latency_max_s < 1");
#define WORST "attacks: [{kind: targeted, offset: 5, nodes: [0]}]\nkpi: {worst: on}\n"
	assert_reports(run("pbft", "", WORST), 10, "worst_exact = 0");
	assert_reports(run("pbft", ", quorum: n", WORST), 10, "worst_exact = 1");
}
