/* How the chained protocols and Streamlet come back after an outage: one base timeout (1 s here) and a few round trips,
 * whatever its length and shape. */
#include "traced.h"

#include <stdio.h>

static const char *const protocols[] = {"hotstuff", "chained-hotstuff", "jolteon", "monadbft", "streamlet",
	"{kind: hotstuff, synchronizer: timeout}", "{kind: chained-hotstuff, synchronizer: timeout}"};

#define N_PROTOCOLS (sizeof(protocols) / sizeof(protocols[0]))

/* `faults` begin after 10 s. A request comes each second. */
static void assert_recovers(const char *protocol, unsigned n, unsigned end_s, const char *faults)
{
	struct outcome *outcome = run_text(
		"validators: %u\nprotocol: %s\nliveness_bound: off\nstop: {time: %u s}\nnetwork: {latency: 20 ms}\n"
		"workload: {kind: requests, clients: 4, arrivals: {kind: regular, rate: 1 /s}}\nfaults: %s\n",
		n, protocol, end_s + 10, faults);
	if (!(kpi(outcome, "recovery_s") < 1.2)) {
		fprintf(stderr, "%s, %u validators: %s\n", protocol, n, faults);
	}
	assert_run(outcome, "completed", "outage_max_s > 20, recovery_s < 1.2");
}

/* Both sides lack a quorum. Messages across the cut are lost, or held and delivered at its end. */
TEST(partitions_of_any_length)
{
	static const unsigned lengths_s[] = {30, 100, 1000};
	for (size_t i = 0; i < N_PROTOCOLS * 6; i++) {
		unsigned n = 7 + i % 2, end_s = 10 + lengths_s[i / 2 % 3];
		const char *protocol = protocols[i / 6], *small = n == 7 ? "4, 5, 6" : "4, 5, 6, 7";
		char faults[400];
		snprintf(faults, sizeof(faults), "[{kind: partition, groups: [[0, 1, 2, 3], [%s]], from: 10 s, until: %u s}]",
			small, end_s);
		assert_recovers(protocol, n, end_s, faults);
		snprintf(faults, sizeof(faults),
			"[{kind: rule, from_nodes: [0, 1, 2, 3], to_nodes: [%s], action: hold, from: 10 s, until: %u s}, "
			"{kind: rule, from_nodes: [%s], to_nodes: [0, 1, 2, 3], action: hold, from: 10 s, until: %u s}]",
			small, end_s, small, end_s);
		assert_recovers(protocol, n, end_s, faults);
	}
}

/* More than f validators are down, one direction is cut, or each validator is alone. */
TEST(other_long_outages)
{
	static const char *const faults[] = {"{kind: crash, nodes: [0, 1, 2]", "{kind: crash, nodes: [0, 1, 2, 3, 4, 5, 6]",
		"{kind: cut, from_nodes: [4, 5, 6]", "{kind: cut, to_nodes: [4, 5, 6]",
		"{kind: isolate, nodes: [0, 1, 2, 3, 4, 5, 6]"};
	for (size_t i = 0; i < N_PROTOCOLS * 5; i++) {
		char fault[100];
		snprintf(fault, sizeof(fault), "[%s, from: 10 s, until: 210 s}]", faults[i % 5]);
		assert_recovers(protocols[i / 5], 7, 210, fault);
	}
}

/* One of ten messages is lost. The chained protocols repeat it after a quarter of the base timeout, and few views fail.
 * In Streamlet, the next leader asks for votes that it lacks. */
TEST(lossy_links)
{
	for (size_t i = 0; i < 5; i++) {
		struct study *study = study_open(
			"validators: 7\nprotocol: %s\nnetwork: {latency: 20 ms, loss: 0.1}\nreplications: 8\n"
			"workload: {kind: requests, clients: 4, arrivals: {kind: regular, rate: 50 /s}}\nstop: {items: 1500}\n",
			protocols[i]);
		double outage_s = 0;
		for (size_t k = 0; k < study->n_replications; k++) {
			struct outcome *outcome = study_run(study, 0, k);
			assert_verdict(outcome, "completed");
			outage_s += kpi(outcome, "outage_max_s") / (double)study->n_replications;
			outcome_destroy(outcome);
		}
		study_close(study);
		assert_true(outage_s < 1.5);
	}
}

static double sent_bytes(const char *protocol, unsigned end_s, const char *faults, double *instances)
{
	struct outcome *outcome = run_text(
		"validators: 7\nprotocol: %s\nstop: {time: %u s}\nnetwork: {latency: {kind: lognormal, median: 20 ms, sigma: 0.5}}\n"
		"workload: {kind: requests, clients: 4, arrivals: {kind: regular, rate: 20 /s}}\nfaults: %s\n",
		protocol, end_s, faults);
	assert_verdict(outcome, "completed");
	double bytes = kpi(outcome, "bytes");
	*instances = kpi(outcome, "instances");
	outcome_close(outcome);
	return bytes;
}

/* A validator that was cut off for 5 minutes receives each block that it missed once, however messages overtake each
 * other. A block has less than 1000 bytes with its votes. */
TEST(a_returning_validator_costs_what_it_missed)
{
	for (size_t i = 0; i < 5; i++) {
		double sent[2], missed, all;
		for (int isolated = 0; isolated < 2; isolated++) {
			const char *faults = isolated ? "[{kind: isolate, nodes: [6], from: 5 s, until: 305 s}]" : "[]";
			double before = sent_bytes(protocols[i], 305, faults, &missed);
			sent[isolated] = sent_bytes(protocols[i], 335, faults, &all) - before;
		}
		assert_true(all > missed && sent[1] < 1.5 * sent[0] + 1000 * missed);
	}
}

/* Two validators return and lack 30 MB, which take 5 s on one network card. Neither these blocks nor the views that the
 * two lead hold up the others. */
TEST(missing_blocks_do_not_delay_new_ones)
{
	for (size_t i = 0; i < 4; i++) {
		assert_run(
			run_text("validators: 7\nprotocol: %s\nnetwork: {latency: 20 ms, bandwidth: 100 Mbit/s}\n"
					 "workload: {kind: requests, clients: 4, size: 1 KiB, arrivals: {kind: regular, rate: 100 /s}}\n"
					 "faults: [{kind: isolate, nodes: [0, 6], from: 5 s, until: 301.3 s}]\nstop: {time: 320 s}\n",
				protocols[i]),
			"completed", "recovery_s < 2.5");
	}
}

/* The same for Streamlet, whose epochs last 1.05 s here. Finality needs three epochs in a row, so that validators must
 * lead successfully while they fetch. Only an epoch that begins at once after the return may fail. */
TEST(streamlet_leaders_propose_while_they_fetch)
{
	struct study *study = study_open(
		"validators: 7\nprotocol: {kind: streamlet, batch: 20}\nnetwork: {latency: 20 ms, bandwidth: 100 Mbit/s}\n"
		"workload: {kind: requests, size: 20 KiB, arrivals: {kind: regular, rate: 5 /s}}\nreplications: 30\n"
		"faults: [{kind: isolate, nodes: [0, 6], from: 5 s, until: 301.3 s}]\nstop: {time: 315 s}\n");
	for (size_t i = 0; i < study->n_replications; i++) {
		struct outcome *outcome = study_run(study, 0, i);
		assert_kpis(outcome, "recovery_s < 4.3, safety_violations = 0");
		outcome_destroy(outcome);
	}
	study_close(study);
}

/* The clock of one validator is ahead, and garbled messages leave it on a chain of its own. It lacks more blocks than one
 * answer has, and the others do not know its last one. */
TEST(a_validator_returns_from_a_fork)
{
	struct study *study = study_open(
		"validators: 4\nprotocol: streamlet\nnetwork: {latency: 10 ms}\nreplications: 8\nrecord: [validators]\n"
		"workload: {kind: requests, arrivals: {kind: regular, rate: 20 /s}}\nstop: {time: 35 s}\nfaults:\n"
		"  - {kind: skew, nodes: [2], offset: 10 s}\n  - {kind: corrupt, probability: 0.3, from: 1 s, until: 30 s}\n");
	for (size_t i = 0; i < study->n_replications; i++) {
		struct outcome *outcome = study_run(study, 0, i);
		assert_near((double)int_at(outcome, TABLE_VALIDATORS, 2, "committed"),
			(double)int_at(outcome, TABLE_VALIDATORS, 0, "committed"), 20);
		outcome_destroy(outcome);
	}
	study_close(study);
}

/* A Streamlet validator that lacks a block receives the one after it again and again. It requests the missing one all the
 * same. */
TEST(repeated_blocks_do_not_delay_a_request)
{
	struct study *study = study_open(
		"validators: 7\nprotocol: streamlet\nnetwork: {latency: 10 ms, loss: 0.1}\nreplications: 50\n"
		"workload: {kind: requests, clients: 7, outstanding: 2}\nstop: {items: 40}\n");
	for (size_t i = 0; i < study->n_replications; i++) {
		struct outcome *outcome = study_run(study, 0, i);
		assert_verdict(outcome, "completed");
		assert_true(kpi(outcome, "messages") < 2000);
		outcome_destroy(outcome);
	}
	study_close(study);
}

/* Without faults, messages can still overtake each other. A leader that hears late that a validator follows it sends
 * nothing twice, and nobody gives up a view. */
TEST(late_messages_need_no_answer)
{
	static const char *const synchronizers[] = {"certificate", "timeout"};
	for (size_t i = 0; i < 2; i++) {
		char scenario[400];
		snprintf(scenario, sizeof(scenario),
			"validators: 7\nprotocol: {kind: hotstuff, synchronizer: %s}\nstop: {time: 10 s}\n"
			"network: {latency: {kind: exponential, mean: 30 ms}}\n"
			"workload: {kind: requests, clients: 8, arrivals: {kind: regular, rate: 50 /s}}\n",
			synchronizers[i]);
		assert_run(run_text("%s", scenario), "completed", "views_given_up = 0");
		char *text = text_of(scenario, &everything);
		assert_says(text, "prepare to all");
		assert_silent(text, "prepare to v");
		assert_silent(text, "decide to v");
		free(text);
	}
	char *text = text_of(
		"validators: 4\nprotocol: hotstuff\nnetwork: {loss: 0.2}\nworkload: requests\nstop: {items: 20}\n",
		&everything);
	assert_says(text, "prepare to v");
	assert_says(text, "decide to v");
	free(text);
}

/* A Streamlet validator that hears nobody, or too few others, leads epochs all the same. It does not send all waiting
 * transactions in each of them. */
TEST(unheard_leaders_send_little)
{
	static const char *const faults[] = {"", "{kind: cut, to_nodes: [0], from: 5 s, until: 65 s}",
		"{kind: partition, groups: [[0, 1]], from: 5 s, until: 65 s}"};
	double bytes[3];
	for (int i = 0; i < 3; i++) {
		struct outcome *outcome = run_text(
			"validators: 4\nprotocol: streamlet\nnetwork: {latency: 20 ms}\nstop: {time: 70 s}\n"
			"workload: {kind: requests, size: 1 KiB, arrivals: {kind: regular, rate: 5 /s}}\nfaults: [%s]\n",
			faults[i]);
		assert_verdict(outcome, "completed");
		bytes[i] = kpi(outcome, "bytes");
		outcome_close(outcome);
	}
	assert_true(bytes[1] < 2 * bytes[0] && bytes[2] < 2 * bytes[0]);
}
