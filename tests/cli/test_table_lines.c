/* The lines below the table of `run` must be true, must bear on the study, and must say each thing once. */
#include "program.h"

#define REQUESTS "validators: 4\nworkload: requests\nstop: {items: 30}\n"
#define TRAINING "validators: 10\nprotocol: central\nworkload: {kind: fltrain, rounds: 30}\n"
#define EXACT "no row depends on chance"
#define RANDOM "each row is one random run"

/* Runs s.yaml, and checks that the output has one text and does not have another one. */
static void says(const char *options, const char *wanted, const char *unwanted)
{
	char command[600];
	snprintf(command, sizeof(command), "$SYNOD run s.yaml -q %s >said 2>&1; ! grep -F -e '%s' said && cat said",
		options, unwanted);
	expect(command, 0, wanted);
}

TEST(exact_runs_get_no_warning_about_chance)
{
	write_file("s.yaml", REQUESTS "sweep: {protocol: [raft, pbft]}\n");
	says("-o s.h5 --force", "\nall runs completed; " EXACT "; `--long`", RANDOM);
	expect("$SYNOD show s.h5 --summary", 0, EXACT);
	says("--set replications=3", "all replications are identical", "chance");
}

TEST(each_source_of_chance_gets_the_warning)
{
	static const char *const sources[] = {"--set network.loss=0.01",
		"--set 'network.latency={kind: uniform, min: 5 ms, max: 9 ms}'",
		"--set 'workload.arrivals={kind: poisson, rate: 100 /s}'", "--set 'attacks=[{kind: silent, count: 1}]'",
		"--set workload=kv", "--set workload=dimweight"};
	write_file("s.yaml", REQUESTS "sweep: {protocol: [raft, pbft]}\n");
	for (size_t i = 0; i < sizeof(sources) / sizeof(*sources); i++) {
		says(sources[i], "\n" RANDOM ", so differences may be chance; set `replications", EXACT);
	}
}

TEST(an_election_makes_only_raft_random)
{
	write_file(
		"s.yaml", REQUESTS "faults: [{kind: crash, nodes: [0], from: 0.5 s}]\nsweep: {protocol: [raft, pbft]}\n");
	says("", "\nraft: " RANDOM, EXACT);
	says("--set 'faults.0.nodes=[3]'", EXACT, RANDOM);
}

/* The second run reuses the links of the first, and so draws nothing itself. */
TEST(drawn_links_make_every_run_random)
{
	write_file("s.yaml",
		"validators: 10\nprotocol: pbft\nworkload: requests\nstop: {items: 5}\n"
		"network: {topology: {kind: random-regular, degree: 4}, gossip: flood}\nsweep: {workload.size: [100 B, 200 B]}\n");
	says("-j 1", "\n" RANDOM, EXACT);
}

TEST(a_model_that_misses_classes_is_called_unstable)
{
	write_file("s.yaml", TRAINING "aggregator: krum\nsweep: {workload.shards: [equal, dirichlet]}\n");
	says("--set workload.rounds=100", "\nworkload.shards dirichlet: the model has learned only some classes", EXACT);
}

ALL_TESTS_WITH(make_folder, remove_folder);
