/* What a run may take: its own bound, which ends it at the same event everywhere, and the machine's, which all
 * share. */
#include "study.h"

#include "base/poison.h"
#include "lab/memory_limit.h"

#include <string.h>

#define MIB (UINT64_C(1) << 20)

/* Requests that wait for 100 s on their way: some 250 bytes each, and no answer in time. */
#define HOARDS \
	"validators: 4\nprotocol: %s\nstop: {time: 8 s, memory: %s}\nliveness_bound: off\n" \
	"network: {latency: {kind: constant, value: 100 s}}\n" \
	"workload: {kind: requests, clients: 3, arrivals: {kind: regular, rate: 20000 /s}}\n"

struct ended {
	char verdict[16], reason[160], digest[33];
	double simulated_s;
};

static struct ended run_within(const char *protocol, const char *bound, struct memory_allowance memory)
{
	struct study *study = study_open(HOARDS, protocol, bound);
	struct run_request request = {.file = study->file, .schemas = &study->schemas, .memory = memory};
	struct run_blocks blocks = {0};
	struct run_summary summary;
	char error[256];
	assert_true(run_one(&request, &blocks, &summary, error));
	struct ended ended = {.simulated_s = kpi_of(&summary, "simulated_s")};
	strcpy(ended.verdict, verdict_name(summary.verdict));
	strcpy(ended.reason, summary.verdict_reason);
	strcpy(ended.digest, summary.digest);
	run_blocks_finish(&blocks);
	study_close(study);
	return ended;
}

static const struct memory_allowance none = {0, 0};

/* The bound is the run's own: whatever the machine has, it ends there; and what it has done until then is
 * what it would have done. */
TEST(own_bound)
{
	static const char *const protocols[] = {"none", "raft", "pbft"};
	for (size_t i = 0; i < 3; i++) {
		struct ended ended = run_within(protocols[i], "8 MiB", none);
		assert_string_equal(ended.verdict, "limit");
		assert_string_equal(ended.reason, "memory 8 MiB");
		assert_true(ended.simulated_s > .1 && ended.simulated_s < 7);
		struct ended other = run_within(protocols[i], "8 MiB", (struct memory_allowance){1000000 * MIB, 3});
		assert_string_equal(other.digest, ended.digest);
		struct ended more = run_within(protocols[i], "24 MiB", none);
		assert_string_equal(more.reason, "memory 24 MiB");
		assert_true(more.simulated_s > ended.simulated_s);
	}
}

/* A run that ends within its memory is the same whatever that was. */
TEST(within)
{
	struct ended first = run_within("raft", "unlimited", none);
	assert_string_not_equal(first.reason, "memory 1 GiB");
	static const char *const bounds[] = {"1 GiB", "none", "64 MiB"};
	for (size_t i = 0; i < 3; i++) {
		struct ended other = run_within("raft", bounds[i], (struct memory_allowance){1000000 * MIB, 1 + (unsigned)i});
		assert_string_equal(other.digest, first.digest);
		assert_string_equal(other.reason, first.reason);
		assert_string_equal(other.verdict, first.verdict);
	}
}

/* What all share: who has less than an even share of it goes on, and so does whoever has more while the others
 * leave it; this program occupies more than 1 MiB and less than a million. */
TEST(shared)
{
	struct ended over = run_within("raft", "none", (struct memory_allowance){MIB, 1});
	assert_string_equal(over.verdict, "limit");
	assert_int_equal(strncmp(over.reason, "memory: this run uses ", 21), 0);
	struct ended also = run_within("raft", "1 GiB", (struct memory_allowance){MIB, 1});
	assert_int_equal(strncmp(also.reason, "memory: this run uses ", 21), 0);
	struct ended free = run_within("raft", "unlimited", (struct memory_allowance){MIB, 1});
	const struct ended unbounded = run_within("raft", "unlimited", none);
	assert_string_equal(free.digest, unbounded.digest);
	struct ended alone = run_within("raft", "none", (struct memory_allowance){1000000 * MIB, 1000000});
	assert_string_equal(alone.digest, unbounded.digest);
}

/* Only a leader of Raft keeps something about each other server. */
TEST(many_servers)
{
	assert_run(run_text("validators: 10000\nprotocol: raft\nworkload: requests\nstop: {items: 2, memory: 256 MiB}\n"),
		"completed", "decided = 2");
}

/* With all gradients of these rounds, the run would hold 83 MB. */
TEST(long_gradients_are_discarded_soon)
{
#ifdef SIM_POISONS
	skip(); /* discarded memory is not used again */
#endif
	struct outcome *outcome = run_text(
		"validators: 4\nprotocol: raft\nstop: {items: 60}\n"
		"workload: {kind: fltrain, data: synthetic, rows: 50, features: 200, model: mlp, hidden: 120, minibatch: 1}\n");
	assert_in_range(outcome->summary.bytes, MIB, 24 * MIB);
	assert_run(outcome, "completed", "decided = 60");
}

/* A round's gradients alone have 0.4 MB. The sanitized build uses nothing again, but notices a late access. */
TEST(training_keeps_level_memory_under_faults)
{
	static const char *const cases[] = {"protocol: none",
		"protocol: pbft\nfaults: [{kind: crash, nodes: [3], from: 0.5 s}]",
		"protocol: pbft\nattacks: [{kind: equivocate, nodes: [0]}]",
		"protocol: none\nattacks: [{kind: sign-flip, nodes: [0], heard_by: [1]}]"};
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		struct outcome *outcome = run_text(
			"validators: 4\n%s\nstop: {items: 80}\nnetwork: {latency: {kind: lognormal, median: 20 ms, sigma: 0.25}}\n"
			"workload: {kind: fltrain, data: synthetic, rows: 50, features: 200, model: mlp, hidden: 120, minibatch: 1}\n",
			cases[i]);
		if (!POISONED_FOR_GOOD) {
			assert_in_range(outcome->summary.bytes, MIB, 32 * MIB);
		}
		assert_run(outcome, "completed", "decided = 80");
	}
}

/* Nobody repeats the commands that validator 3 has missed. */
TEST(a_validator_that_cannot_catch_up_keeps_no_later_rounds)
{
	uint64_t bytes[2];
	for (int i = 0; i < 2; i++) {
		struct outcome *outcome = run_text(
			"validators: 4\nprotocol: none\nstop: {items: %d}\nnetwork: {latency: 20 ms}\n"
			"faults: [{kind: crash, nodes: [3], from: 0.2 s, until: 0.5 s}]\n"
			"workload: {kind: fltrain, data: synthetic, rows: 50, features: 200, model: mlp, hidden: 120, minibatch: 1}\n",
			25 + 50 * i);
		bytes[i] = outcome->summary.bytes;
		assert_run(outcome, "completed", "decided >= 25");
	}
	assert_true(POISONED_FOR_GOOD || bytes[1] < bytes[0] * 3 / 2);
}

/* Arrays of 1 MiB and more grow in smaller steps, so that those with small and with large elements differ from here on. */
TEST(long_run_without_an_order)
{
#ifdef SIM_POISONS
	skip(); /* its frequent checks would take long */
#endif
	assert_run(run_text("validators: 1\nprotocol: none\nworkload: requests\nstop: {items: 800000}\n"), "completed",
		"decided = 800000");
}

TEST(machine)
{
	uint64_t bytes = memory_of_machine();
	assert_true(bytes > 64 * MIB && bytes % 3 == 0);
}
