/* Common mistakes get a hint that works, and the demo's sentences follow from its results. */
#include "printed_notes.h"
#include "program.h"

static int prepare(void **state)
{
	int status = make_folder(state);
	write_file(
		"b.yaml", "validators: 4\nprotocol: pbft\nnetwork: {latency: 5 ms}\nworkload: requests\nstop: {items: 40}\n");
	return status;
}

TEST(usual_other_names_lead_to_the_right_one)
{
	write_file("small.yaml", "validators: 4\nprotocol: raft\nworkload: requests\nstop: {items: 5}\n");
	static const char *const cases[][2] = {
		{"export r.h5", "did you mean 'show --csv'?"},
		{"validate small.yaml", "did you mean 'check'?"},
		{"run small.yaml --threads 2", "did you mean '--jobs'?"},
		{"run small.yaml --set 'faults=[{kind: pause, nodes: [0], duration: 1 s}]'", "it is called `lasts` here"},
		{"run small.yaml --set 'workload={kind: fltrain, dataset: mnist}'", "it is called `data` here"},
		{"run small.yaml --set 'protocol={kind: raft, retransmit_timeout: 1 s}'", "did you mean `retransmit`?"},
		{"run small.yaml --set 'protocol={kind: raft, maximum_batch: 9}'", "did you mean `batch`?"},
		{"run small.yaml --set protocol.timeout=200ms", "it is called `election_timeout` here"},
		{"run small.yaml --set protocol=pbft --set protocol.timeout=200ms", "it is called `view_timeout` here"},
		{"run small.yaml --set workload.rate=10/s", "it is called `arrivals` here"},
		{"run small.yaml --set 'attacks=[{kind: delay}]'", "did you mean `slow-primary`?"},
		{"run small.yaml --set 'attacks=[{kind: slow_proposer}]'", "did you mean `slow-primary`?"},
		{"run small.yaml --set 'faults=[{kind: slow-leader}]'", "did you mean the attack `slow-primary`?"},
		{"run small.yaml --set 'faults=[{kind: equivocate}]'", "did you mean the attack `equivocate`?"},
		{"run small.yaml --set 'faults=[{kind: delay}]'", "{kind: rule, action: delay}"},
		{"list slow-leader", "did you mean 'slow-primary'?"},
		{"run small.yaml --set attacks.0.count=2", "as in --set 'attacks=[{kind: KIND, count: 2}]'"},
		{"run small.yaml --set 'faults=[]' --set faults.0.kind=crash", "as in --set 'faults=[{kind: KIND}]'"},
	};
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		char command[200];
		snprintf(command, sizeof(command), "$SYNOD %s", cases[i][0]);
		expect(command, 2, cases[i][1]);
	}
}

TEST(the_refusal_to_replace_a_result_names_the_key)
{
	write_file("small.yaml", "{validators: 4, protocol: raft, workload: kv, stop: {items: 5}}");
	expect("$SYNOD run small.yaml -q -o w.h5", 0, NULL);
	expect("$SYNOD run small.yaml -q -o w.h5 --set 'record=[history]'", 2, "another value of `record`; ");
	expect("$SYNOD run small.yaml -q -o w.h5 --set stop.events=999999", 2, "another value of `stop.events`; ");
	expect("$SYNOD run small.yaml -q -o w.h5 --set validators=7", 2, "another value of `validators`; ");
}

TEST(the_overview_names_the_usual_kpis)
{
	expect("$SYNOD list | grep -A 1 '^kpis .* latency_p99_s' | grep -v latency_sd_s | grep -c .", 0, "2\n");
	expect("$SYNOD list --long", 0, " latency_sd_s, ");
}

TEST(a_large_result_names_the_key_that_compresses_it)
{
	write_file("large.yaml",
		"validators: 1\nprotocol: central\nworkload: requests\nstop: {items: 50000}\nrecord: [decisions]\n");
	expect("$SYNOD run large.yaml -q -o large.h5", 0, " MB: `compress: on`");
	expect_prose("$SYNOD run large.yaml -q -o less.h5 --set stop.items=100", "one run results: less.h5");
}

TEST(scenarios_get_hints)
{
	expect("(cat b.yaml; echo 'malicious: 1') >m.yaml; $SYNOD check m.yaml", 1, "and `faulty` is the number");
	expect("$SYNOD check b.yaml --set 'attacks=[{kind: equivocate, count: 1}]'", 0, NULL);
	expect("$SYNOD check b.yaml --set protocol=raft,qbft", 1, "--set 'sweep.protocol=[raft,qbft]'");
	expect("$SYNOD check b.yaml --set validators=4,7,10", 1, "--set 'sweep.validators=[4,7,10]'");
	expect_words("! $SYNOD check b.yaml --set stop.items=1,5",
		"--set stop.items=#,#: error: stop.items must be a whole number from # to # or `unlimited`, got #,#");
}

TEST(the_fields_words_lead_to_their_names)
{
	static const char *const cases[][2] = {{"attacks=[Fall-of-Empires]", "`inner-product`"},
		{"attacks=[gaussian]", "the attack `noise`"}, {"defences=krum", "`aggregator` or `scorer`"},
		{"aggregator={kind: bulyan, f: 1}", "`faulty`"}, {"num_seeds=5", "`replications`"},
		{"stop.iterations=5", "`items`"}, {"network.latency=azure", "{kind: regions, matrix: azure}"},
		{"faulty=(n-1)/3", "formulas are not"}, {"scorer=mine.py:score", "Python package"}};
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		char command[200];
		snprintf(command, sizeof(command), "$SYNOD check b.yaml --set '%s'", cases[i][0]);
		expect(command, 1, cases[i][1]);
	}
	expect("$SYNOD list 'view changes'", 2, "leader_changes");
	expect("printf 'a;b\\n1;2\\n' >t.txt; $SYNOD check t.txt", 1, "synod new NAME --data");
}

static void expect_refusals(const char *const cases[][2], size_t n)
{
	for (size_t i = 0; i < n; i++) {
		char command[200];
		snprintf(command, sizeof(command), "COLUMNS=999 $SYNOD check b.yaml --set '%s'", cases[i][0]);
		expect(command, 1, cases[i][1]);
	}
}

TEST(regions_and_data_sets_lead_to_what_exists)
{
	static const char *const cases[][2] = {{"regions=[euw1]", "`network.latency.place`"},
		{"network.region=euw1", "`network.latency.place`"},
		{"network.latency={kind: regions, locations: [euw1]}", "it is called `place`"},
		{"workload={kind: fltrain, data: CIFAR-10}", "PyTorch `Dataset`"}, {"workload=fashion_mnist", "data: digits"},
		{"workload={kind: fltrain, data: iris}", "synthetic, or a CSV file"}};
	expect_refusals(cases, sizeof(cases) / sizeof(cases[0]));
	expect("$SYNOD check b.yaml --set 'network={latency: {kind: regions, place: [use1, euw1]}}'", 0, NULL);
}

/* The largest integer that a key can store is 2^63 - 2, and the largest double is about 1.797e308. */
TEST(a_large_number_gets_the_bound_that_it_violates)
{
	static const char *const cases[][2] = {{"seed=1e19", "at most 9223372036854775806"},
		{"stop.time=300000 d", "at most 9223372036.854775806 s"},
		{"network.latency=123456789012345678901 ms", "at most 9223372036.854775806 s"},
		{"network.bandwidth=1e400 bit/s", "at most 1.79"}, {"seed=-1e30", "at least 0"},
		{"network.loss=0.12345678901234567890123", "at most 18 digits"},
		{"sweep.validators={from: 4, to: 44444444444444444444, step: 1}", "at most 18 digits"}};
	expect_refusals(cases, sizeof(cases) / sizeof(cases[0]));
	expect("$SYNOD explore b.yaml --for 200000d", 2, "below 292 years");
}

TEST(the_isolation_forest_has_a_name_of_its_own)
{
	write_file("i.yaml",
		"validators: 9\nprotocol: none\nworkload: vector\nstop: {items: 20}\naggregator: mean\n"
		"attacks: [{kind: random, count: 1}]\n");
#define ERRORS(scorer) \
	"$SYNOD run i.yaml -q --force -o i.h5 --set 'scorer=" scorer \
	"' >said 2>&1 && $SYNOD show i.h5 --summary --csv --kpi mae,auc 2>said"
	expect(ERRORS("{kind: isolation_forest, trees: 9}") " >forest", 0, NULL);
	expect(ERRORS("{kind: isolation, method: trees, trees: 9}") " | cmp - forest", 0, NULL);
	expect(ERRORS("isolation") " | cmp - forest", 1, NULL);
	expect("$SYNOD run i.yaml -q --force -o i.h5 --set 'sweep.scorer=[iqr, {kind: isolation, method: trees}]'", 0,
		"\nisolation, method trees ");
	expect("$SYNOD stats i.h5 --kpi mae", 0, "\nisolation, method trees ");
	expect("$SYNOD show i.h5 --summary --where scorer=isolation", 0, NULL);
}

TEST(the_baseline_and_the_leader_lead_to_their_spellings)
{
	expect("$SYNOD check b.yaml --set 'attacks=[{kind: none, count: 1}]'", 1, "write `honest`");
	expect("$SYNOD check b.yaml --set 'faults=[{kind: crash, nodes: [leader]}]'", 1, "write `nodes: leader`");
}

TEST(one_mistake_gets_one_error)
{
	expect(
		"(cat b.yaml; echo 'caption: With {validators} nodes.') >m.yaml; $SYNOD check m.yaml --set seed=x 2>&1 | grep -c error:",
		0, "1\n");
	expect(
		"$SYNOD check b.yaml --set 'workload={kind: fltrain, population: 50, chort: 40}' --set 'aggregator={kind: krum, faulty: 9}' 2>&1 | grep -c error:",
		0, "1\n");
}

TEST(none_cannot_remove_what_a_run_needs)
{
	expect("$SYNOD run b.yaml --set network.topology=none", 2, "network.topology: a run needs one");
	expect("$SYNOD run b.yaml --set 'sweep.network.latency=[none, 25 ms]'", 2, "network.latency: a run needs one");
	expect("$SYNOD run b.yaml --set 'workload={kind: fltrain, model: none}'", 2, "to get the default, logistic");
	expect("$SYNOD run b.yaml --set workload.arrivals=none", 0, "completed");
}

TEST(wrong_values_do_not_reach_the_code_that_uses_them)
{
	expect("$SYNOD check b.yaml --set node.cores=0", 1, "node.cores must be a whole number from 1 to 1024");
	expect("$SYNOD check b.yaml --set 'workload={kind: uptime, profiles: [good, slow]}'", 1,
		"workload.profiles: must name only good, ok and noisy, but entry 2");
}

TEST(commands_get_hints)
{
	expect("$SYNOD eval rows.csv krum", 2, "reward rule comes first: write `synod eval krum rows.csv`");
	expect_words("! $SYNOD optimize", "synod: error: there is no command 'optimize'; see `synod --help`");
	expect("$SYNOD jolteon", 2, "`synod list jolteon`");
	expect("$SYNOD list aggregators | grep -c '^  krum  \\|^    before '", 0, "1\n");
	expect("$SYNOD list aggregators --long", 0, "\n    before ");
}

TEST(folders_are_made_and_names_respelled)
{
	expect("$SYNOD run b.yaml -q --set 'sweep.protocol=[raft, chained-hotstuff]' -o new/folder/r.h5", 0, NULL);
	expect("$SYNOD stats new/folder/r.h5 --kpi latency_mean_s --where protocol=Chained_HotStuff --where protocol=Raft",
		0, "chained-hotstuff");
	expect("$SYNOD stats new/folder/r.h5 --kpi latency_mean_s --where protocol=PBFT", 2, "no run has protocol=PBFT");
}

#define CRASH "$SYNOD run b.yaml --set 'faults=[{kind: crash, nodes: [0], from: 100 ms}]' "

#define WAITED " -o w.h5 --force >said && $SYNOD show w.h5 --csv | grep 'client_timeout:waited=[1-9]'"

TEST(an_outage_by_the_default_client_timeout_is_measured)
{
	expect(CRASH "--set protocol.view_timeout='1 s' --set network.latency=50ms" WAITED, 0, NULL);
	expect(CRASH "--set protocol=hotstuff" WAITED, 1, NULL); /* its clients ask all validators */
}

TEST(a_decimal_comma_in_a_swept_attack_is_named)
{
	write_file("comma.yaml",
		"validators: 4\nprotocol: pbft\nworkload: dimweight\n"
		"sweep: {attacks: [[silent], [{kind: gradient, epsilon: 0,1}]]}\n");
	expect("$SYNOD check comma.yaml", 1, "`0,1` has a decimal comma");
}

TEST(a_plugin_refuses_the_values_of_a_swept_key_in_one_error)
{
	write_file("degree.yaml",
		"validators: 4\nprotocol: pbft\nworkload: requests\nnetwork: {topology: random-regular}\n"
		"sweep: {network.topology.degree: [4, 6, 8]}\n");
	expect("$SYNOD check degree.yaml", 1, "must be below the number of validators, 4, got 4 (and 2 more such values)");
}

ALL_TESTS_WITH(prepare, NULL);

/* Validator 0 has more stake than the attacker, but gives it twice its own weight. */
TEST(the_weighted_median_is_said_to_use_the_weights_of_links)
{
	write_file("links.csv", "0.3,0.7,0\n0.3,0.4,0.3\n0,0.1,0.9\n");
	write_file("s.yaml",
		"validators: 3\nstakes: [4, 3, 4]\nworkload: dimweight\nstop: {items: 3}\nprotocol: exchange\n"
		"network: {topology: {kind: matrix, file: links.csv}}\naggregator: {kind: weighted-median, faulty: 1}\n"
		"attacks: [{kind: targeted, nodes: [1], offset: 500}]\n");
	expect("COLUMNS=999 $SYNOD run s.yaml -q", 0, "The weights of the links favour the attackers");
	expect_prose("$SYNOD check s.yaml -q", "[note] [note]");
	expect("$SYNOD check s.yaml -q --set aggregator=median", 0, "ignores the weights");
}
