/* What `check` and `run` say about large loads: bundles, overload, and the memory of training. */
#include "printed_notes.h"
#include "program.h"

#define LOAD \
	"validators: 4\nprotocol: {kind: pbft, batch: 100}\nstop: {time: 1 s}\nworkload: {kind: requests, arrivals: 900 /s}\n"
#define CHECK "$SYNOD check load.yaml "

TEST(bundles_are_refused_where_they_cannot_stand_for_requests)
{
	static const char *const cases[][2] = {
		{"--set workload.kind=kv", "it belongs under workload (requests)"},
		{"--set workload.conflict=0.1", "each request has its own key"},
		{"--set protocol.batch=5", "must fit into a block"},
		{"--set workload.queue=5", "must fit into the queue"},
		{"--set workload.arrivals=none", "be a multiple of `bundle`"},
		{"--set workload.size=200kB", "at most 1 MB"},
	};
	write_file("load.yaml", LOAD);
	for (size_t i = 0; i < sizeof(cases) / sizeof(*cases); i++) {
		char command[200];
		snprintf(command, sizeof(command), CHECK "--set workload.bundle=10 %s", cases[i][0]);
		expect(command, 1, cases[i][1]);
	}
}

TEST(bundles_that_change_the_batching_get_a_note)
{
	write_file("load.yaml", LOAD);
	expect(
		CHECK "--set workload.bundle=40", 0, "with whole bundles, `protocol.batch` allows 120 requests instead of 100");
	expect(
		"$SYNOD check networks/hotstuff --set workload.bundle=4", 0, "`mempool.size` allows 4 requests instead of 1");
	expect("$SYNOD run load.yaml --set workload.bundle=50", 0, "fewer than three bundles");
	expect_prose(CHECK "--set workload.bundle=50 -q", "");
}

TEST(commands_count_the_real_requests_of_bundles)
{
	write_file("load.yaml",
		"validators: 4\nprotocol: pbft\nstop: {items: 120}\nrecord: [decisions]\nsweep: {workload.bundle: [8, 3]}\n"
		"workload: {kind: requests, arrivals: 100 /s}\nfaults: [{kind: crash, nodes: [3]}]\n");
	expect("$SYNOD run load.yaml -q -o load.h5 && $SYNOD stats load.h5 --steady | grep -c '^[01]  *120 '", 0, "2\n");
	expect("$SYNOD why load.yaml", 0, "over 120 items");
	expect("$SYNOD effect load.yaml --without faults.0", 0, "Of 120 items");
}

TEST(long_runs_get_a_size_of_bundles)
{
	expect("$SYNOD check networks/narwhal --set stop.time=1h", 0, "may take minutes; with `workload.bundle: 40`");
	expect_prose("$SYNOD check networks/narwhal -q", "");
}

TEST(a_collapse_gets_a_note_with_its_cause)
{
	expect("$SYNOD run networks/hotstuff-batched --set workload.arrivals.rate=160000/s --set workload.bundle=151", 0,
		"(`mempool.propose`, `mempool.queue`)");
}

/* The model has 1,001,000 weights. */
TEST(check_states_the_memory_of_training)
{
	write_file("load.yaml",
		"validators: 92\nprotocol: central\nstop: {items: 3}\n"
		"workload: {kind: fltrain, data: synthetic, features: 1000, classes: 1000}\n");
	expect(CHECK, 0, "about 1.6 GB");
	expect(CHECK "--set workload.worker_momentum=0.9", 0, "about 3.1 GB");
	expect(CHECK "--set protocol=exchange", 0, "about 5.3 GB");
	expect(CHECK "--set 'attacks=[{kind: alie, count: 9}]'", 0, "about 3.4 GB");
	expect_prose(CHECK "--set validators=20 -q", "");
}

/* The model has 10,010 weights, so a round keeps ten gradients of 4 bytes for each, and 24 bytes of the model. */
TEST(check_states_the_memory_that_a_lagging_validator_costs)
{
	write_file("load.yaml",
		"validators: 10\nprotocol: raft\n"
		"workload: {kind: fltrain, data: synthetic, rows: 100, features: 1000, rounds: 2000}\n");
	expect(CHECK "--set 'faults=[{kind: isolate, nodes: [3]}]'", 0, "up to 1.28 GB of memory");
	expect(CHECK "--set protocol=pbft --set 'attacks=[{kind: silent, nodes: [3]}]'", 0, "which `attacks.0` can cause");
	expect(CHECK "--set protocol=none --set network.loss=0.05", 0, "each round keeps 3.2 MB");
	expect_prose(CHECK "--set 'faults=[{kind: crash, nodes: [3]}]' -q", "");
	expect_prose(CHECK "--set network.loss=0.05 --set workload.rounds=100 -q", "");
}

ALL_TESTS_WITH(make_folder, remove_folder);
