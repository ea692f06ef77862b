/* synod calibrate --to: finds the values with which the rows were simulated, and says what the rows leave open. */
#include "program.h"

#include <math.h>

#define CLUSTER \
	"validators: 3\nprotocol: raft\nstop: {items: 40}\n" \
	"workload: {kind: requests, size: 50 kB, outstanding: 8}\n" \
	"node: {receive_per_mb: 13 ms}\n" \
	"network: {latency: 1 ms, transport: {kind: tcp, window: 200 kB}, clients: {beside: all, latency: 10 us}}\n"
#define BOTH " --fit node.receive_per_mb,network.transport.window"
#define FIT "$SYNOD calibrate mine.yaml --figure none --to "

/* Writes a row for each delay, with the throughput of a cluster that has other values than the scenario. */
static void measure(const char *delays_ms)
{
	char command[800];
	write_file("mine.yaml", CLUSTER);
	snprintf(command, sizeof(command),
		"(echo 'network.latency (ms),throughput (1/s)'; for ms in %s; do printf $ms,; $SYNOD run mine.yaml -q "
		"--set node.receive_per_mb=30ms --set network.transport.window=80kB --set network.latency=${ms}ms "
		"--kpi throughput_per_s | awk 'NR == 2 { print $2 }'; done) >rows.csv",
		delays_ms);
	expect(command, 0, NULL);
}

/* The first number of this name behind `after` in the output of --json. */
static double number_of(const char *json, const char *after, const char *name)
{
	const char *at = strstr(json, after);
	at = at == NULL ? NULL : strstr(at, name);
	if (at == NULL) {
		fail_msg("no %s behind %s in:\n%s", name, after, json);
		return 0;
	}
	return strtod(strchr(at, ':') + 1, NULL);
}

static void is_found(const char *json, const char *key, double truth)
{
	const double fitted = number_of(json, key, "\"fitted\"");
	if (fabs(fitted / truth - 1) > .05 || number_of(json, key, "\"low\"") > truth ||
		number_of(json, key, "\"high\"") < truth) {
		fail_msg("%s is not %g:\n%s", key, truth, json);
	}
}

TEST(known_values_are_found_by_any_number_of_threads)
{
	measure("0.01 0.05 1 10 40");
	expect("echo 20, >>rows.csv && " FIT "rows.csv" BOTH " --json -j 1 -o one.yaml >one.json", 0, NULL);
	struct output output = finish(start(FIT "rows.csv" BOTH " --json -j 3 | tee three.json"));
	is_found(output.out, "node.receive_per_mb", .030);
	is_found(output.out, "network.transport.window", 80e3);
	assert_non_null(strstr(output.out, "\"advice\": []"));
	assert_true(number_of(output.out, "\"rows\": \"left out\"", "\"median\"") < .05);
	assert_true(number_of(output.out, "\"rows\": \"left out\"", "\"median_before\"") > .5);
	const double predicted = number_of(output.out, "\"predicted\"", "\"simulated\"");
	assert_true(number_of(output.out, "\"predicted\"", "\"low\"") < predicted);
	assert_true(number_of(output.out, "\"predicted\"", "\"high\"") > predicted);
	output_free(&output);
	expect("cmp one.json three.json && cmp one.yaml mine-fitted.yaml", 0, NULL);
	output = finish(start("$SYNOD run mine-fitted.yaml --set network.latency=20ms --json"));
	assert_true(number_of(output.out, "\"throughput_per_s\"", "\"mean\"") == predicted);
	output_free(&output);
}

TEST(more_than_five_rows_are_left_out_in_groups)
{
	measure("1 2 5 10 20 40");
	expect(FIT "rows.csv --fit network.transport.window | tr '\\n' ' '", 0,
		"5 times, each time without one group of rows");
}

/* Only the first row shows the processor. A fit that keeps its value from the whole fit would predict that row well. */
TEST(a_row_that_is_left_out_has_no_part_in_its_prediction)
{
	measure("0.01 200 400");
	struct output output = finish(start(FIT "rows.csv" BOTH " --json"));
	assert_true(fabs(number_of(output.out, "\"row\": 1", "\"error\"")) < .05);
	assert_true(fabs(number_of(output.out, "\"row\": 1", "\"error_left_out\"")) > .2);
	output_free(&output);
}

TEST(open_questions_are_told)
{
	measure("5");
	expect(FIT "rows.csv" BOTH, 0, "cannot tell `node.receive_per_mb` and `network.transport.window` apart");
	expect(FIT "rows.csv" BOTH, 0, "Twice the load or size would not show");
	expect(FIT "rows.csv --fit node.receive_per_mb,workload.client_timeout=10s:100s", 0,
		"say nothing about `workload.client_timeout`");
	expect("grep -c '^ *client_timeout' mine-fitted.yaml", 1, NULL);
	measure("20 40");
	expect(FIT "rows.csv" BOTH, 0, "only an upper limit for `node.receive_per_mb`");
	expect("grep 'receive_per_mb: 13 ms$' mine-fitted.yaml", 0, NULL);
	measure("5");
	expect(FIT "rows.csv --fit network.transport.window=1MB:1200kB", 0, "miss 1 of the 1 fitted measurements");
}

TEST(a_key_without_a_value_is_found)
{
	measure("0.01 0.05");
	struct output output = finish(start(FIT "rows.csv --fit node.receive_per_mb --set node.receive_per_mb=0s "
											"--set network.transport.window=80kB --rows all --json"));
	is_found(output.out, "node.receive_per_mb", .030);
	output_free(&output);
}

/* The search needs numbers for these keys. They would bind in a prediction for a slower network. */
TEST(keys_that_have_not_moved_stay_off_or_auto)
{
	write_file("mine.yaml",
		"validators: 4\nprotocol: pbft\nworkload: {kind: requests, client_timeout: off}\n"
		"stop: {items: 3, events: 5000}\n"); /* tiny timeouts would cause millions of events */
	write_file("rows.csv", "network.latency (ms),latency (ms)\n10,50\n20000,\n");
	expect(FIT
		"rows.csv --fit workload.client_timeout,node.send,protocol.view_timeout | grep -E 'predicted +- +100000'",
		0, NULL);
	expect("grep -E '^ *(send|view_timeout|client_timeout: 1)' mine-fitted.yaml", 1, NULL);
	write_file("mine.yaml", CLUSTER);
	write_file("rows.csv", "throughput (1/s)\n1000\n");
	expect(FIT "rows.csv --fit network.transport.window=10MB:20MB --set network.transport.window=4kB", 0,
		"own value fits worse");
	expect("grep 'window: 10 MB$' mine-fitted.yaml", 0, NULL);
}

TEST(a_fitted_scenario_in_another_folder_finds_its_data)
{
	write_file("mine.yaml",
		"validators: 4\nprotocol: pbft\nworkload: requests\nstop: {items: 3}\n"
		"network: {latency: {kind: regions, matrix: rtt.csv}}\n");
	write_file("rtt.csv", "round trip (ms),a,b\na,20,20\nb,20,20\n");
	write_file("rows.csv", "latency (ms)\n50\n");
	expect(FIT "rows.csv --fit node.send && grep 'matrix: rtt.csv' mine-fitted.yaml", 0, NULL);
	expect(
		"mkdir far && " FIT "rows.csv --fit node.send -o far/it.yaml && cd far && $SYNOD run it.yaml", 0, "completed");
}

TEST(a_column_of_protocols_keeps_the_other_columns)
{
	write_file("mine.yaml",
		"validators: 4\nprotocol: {kind: pbft, batch: 7}\nnetwork: {latency: 10 ms}\nworkload: requests\nstop: {items: 3}\n");
	write_file("rows.csv", "protocol.batch_delay (ms),Protocol,Avg latency (ms)\n100,PBFT,150\n100,Raft,140\n");
	expect(FIT "rows.csv | grep -E '^latency_mean_s +all +2 +0 % +0 %'", 0, NULL);
	expect(FIT "rows.csv", 0, "replaces all settings under `protocol`");
}

TEST(rates_may_be_in_thousands)
{
	write_file(
		"mine.yaml", "validators: 4\nprotocol: pbft\nworkload: {kind: requests, arrivals: 1 /s}\nstop: {items: 3}\n");
	static const char *const tables[] = {"load (ktx/s),throughput (kops/s)\n0.2,0.1\n",
		"load_ktps,Throughput (kTPS)\n0.2,0.1\n", "workload.arrivals.rate (k/s),TPS\n0.2,100\n"};
	for (size_t i = 0; i < sizeof(tables) / sizeof(*tables); i++) {
		write_file("rows.csv", tables[i]);
		struct output output = finish(start(FIT "rows.csv --json"));
		assert_float_equal(number_of(output.out, "\"row\": 1", "\"workload.arrivals.rate\""), 200, 1e-6);
		assert_float_equal(number_of(output.out, "\"row\": 1", "\"measured\""), 100, 1e-6);
		output_free(&output);
	}
}

/* The search begins where runs stall, and reaches a network without losses. */
TEST(runs_that_stall_do_not_end_the_fit)
{
	write_file("mine.yaml",
		"validators: 4\nprotocol: pbft\nnetwork: {latency: 10 ms, loss: 0.5}\nworkload: requests\n"
		"stop: {items: 5}\nliveness_bound: 200 ms\n");
	write_file("rows.csv", "latency (ms)\n50\n");
	expect(FIT "rows.csv", 0, "Row 1: 1 of 1 runs did not complete");
	expect(FIT "rows.csv --fit network.loss | grep -E '^1 .* 50 +50 +0 %'", 0, NULL);
	expect(FIT "rows.csv --fit network.latency --set network.loss=1", 2, "no run has a value of `latency_mean_s`");
}

/* A request of PBFT takes five delays. */
/* Only a growing queue explains this latency. */
TEST(a_fit_that_depends_on_the_length_of_the_runs_is_told)
{
	write_file("mine.yaml",
		"validators: 1\nprotocol: central\nnode: {receive: 1 ms}\nstop: {time: 1 s}\n"
		"workload: {kind: requests, client_timeout: off, arrivals: {kind: regular, rate: 100 /s}}\n");
	write_file("rows.csv", "load (1/s),latency (ms)\n500,100\n");
	expect(FIT "rows.csv --fit node.receive --json | grep -q 'twice as long, the `latency_mean_s` of row 1 is 1[78]'",
		0, NULL);
	expect("cp rows.csv items.csv && " FIT
		   "items.csv --fit node.receive --set 'stop={items: 500}' | grep -q 'twice as long'",
		0, NULL);
}

/* The server handles 1,000 requests a second, and begins after the first second. */
TEST(rows_without_a_steady_state_are_named)
{
	write_file("mine.yaml",
		"validators: 1\nprotocol: central\nnode: {receive: 1 ms}\nstop: {time: 2 s}\n"
		"faults: [{kind: pause, nodes: [0], until: 1 s}]\n"
		"workload: {kind: requests, client_timeout: off, arrivals: {kind: regular, rate: 100 /s}}\n");
	write_file("rows.csv", "load (1/s),warmup (s),latency (ms)\n100,1.5,20\n400,1,20\n2000,1,20\n300,1,20\n");
	struct output output = finish(start(FIT "rows.csv | tr '\\n' ' '"));
	assert_non_null(strstr(output.out, "In row 2, row 4, synod serves more"));
	assert_non_null(strstr(output.out, "In row 3, synod serves fewer"));
	output_free(&output);
}

TEST(tables_have_any_spelling)
{
	write_file("mine.yaml", "validators: 4\nprotocol: pbft\nworkload: requests\nstop: {items: 3}\n");
	static const char *const tables[] = {"network.latency,latency_mean_s\n10 ms,0.04\n20 ms,\n",
		"\xef\xbb\xbfOur cluster;\r\nNetwork.Latency (s);Mean latency (ms)\r\n0,01;40\r\n0,02;n/a\r\n",
		"day,network.latency_us,latency\nMonday,10000,40 ms\nFriday,20000,\n", "way,took_ms\n10 ms,40\n20 ms,\n"};
	for (size_t i = 0; i < sizeof(tables) / sizeof(*tables); i++) {
		write_file("rows.csv", tables[i]);
		struct output output = finish(
			start(i < 3 ? FIT "rows.csv --json"
						: FIT "rows.csv --json --as way=network.latency --as took_ms=latency_mean_s"));
		assert_float_equal(number_of(output.out, "\"row\": 1", "\"error\""), .25, 1e-6);
		assert_float_equal(number_of(output.out, "\"row\": 2", "\"simulated\""), .1, 1e-6);
		assert_true((strstr(output.err, "`day`") != NULL) == (i == 2));
		output_free(&output);
	}
	expect("$SYNOD calibrate mine.yaml --to rows.csv --as way=network.latency --as took_ms=latency_mean_s && "
		   "grep -q 'mean latency (ms)' figures/mine-compared.svg",
		0, NULL);
}

TEST(a_spreadsheet_leads_to_a_prediction)
{
	write_file("mine.yaml", "validators: 3\nprotocol: raft\nworkload: requests\nstop: {items: 20}\n");
	write_file("rows.csv",
		"Replicas,Payload (B),Throughput (1/s),p99 latency (ms)\n3,\"1,024\",\"1,000\",9\n5,512,990,9\n9,512,,\n");
	struct output output = finish(
		start("$SYNOD calibrate mine.yaml --to rows.csv --form '{thousands: \",\"}' --fit network.latency --json"));
	assert_true(number_of(output.out, "\"row\": 1", "\"measured\"") == 1000);
	assert_true(number_of(output.out, "\"row\": 1", "\"workload.size\"") == 1024);
	assert_true(number_of(output.out, "\"row\": 3", "\"validators\"") == 9);
	assert_non_null(strstr(output.out, "The simulated `latency_p99_s` is too low"));
	assert_non_null(strstr(output.out, "have no range"));
	output_free(&output);
	expect("grep -c ' 1$' figures/mine-fitted.dat", 0, "2"); /* one cross in each panel */
	expect("$SYNOD stats rows.csv --kpi throughput --by replicas --form '{thousands: \",\"}'", 0, " 1000");
}

/* The longest delay that fits is met only in the search for the shortest write. */
TEST(a_range_includes_the_values_that_the_advice_names)
{
	write_file("mine.yaml",
		"validators: 3\nprotocol: {kind: raft, heartbeat: 100 ms, election_timeout: [1 s, 2 s]}\nnode: {like: server}\n"
		"network: {latency: 100 us, transport: tcp}\nworkload: {kind: requests, client_timeout: off}\nstop: {items: 30}\n");
	write_file(
		"rows.csv", "nodes,clients,throughput\n3,1,610\n3,16,6900\n3,128,21400\n5,1,570\n5,16,5800\n5,128,15900\n");
	struct output output = finish(
		start(FIT "rows.csv --rows all --fit network.latency,node.receive,protocol.write_delay --json"));
	const char *named = strstr(output.out, "fit about as well as ");
	assert_non_null(named);
	const double delay_us = strtod(named + strlen("fit about as well as "), NULL);
	assert_true(delay_us > 100 && delay_us < 1e6 * number_of(output.out, "network.latency", "\"high\"") + .5);
	output_free(&output);
}

#define PLAIN_PBFT "validators: 4\nprotocol: pbft\nworkload: requests\nstop: {items: 3}\n"

/* A request takes five delays, and the measurements are off by a factor of 1.2 in both directions. Student's t for four
 * values is 2.132. */
TEST(a_range_has_the_errors_of_the_rows_that_were_left_out)
{
	write_file("mine.yaml", PLAIN_PBFT);
	write_file("rows.csv", "network.latency (ms),latency (ms)\n10,60\n12,50\n20,120\n24,100\n16,\n40,\n");
	struct output output = finish(start(FIT "rows.csv --json"));
	assert_float_equal(number_of(output.out, "\"row\": 5", "\"likely_low\""), .08 / pow(1.2, 2.132), 1e-4);
	assert_float_equal(number_of(output.out, "\"row\": 5", "\"likely_high\""), .08 * pow(1.2, 2.132), 1e-4);
	assert_non_null(strstr(output.out, "54 to 120"));
	assert_non_null(strstr(output.out, "130 to 300 (extrapolated)"));
	assert_non_null(strstr(output.out, "In row 6, `network.latency` lies outside"));
	output_free(&output);
}

/* Only the last measured row shows the cost of a byte, so the fit without it is far off. */
TEST(a_row_that_alone_determines_a_key_widens_only_ranges_beyond_it)
{
	write_file("mine.yaml", PLAIN_PBFT);
	write_file("rows.csv", "workload.size (B),latency (ms)\n1,50\n2,51\n3,49\n900000,400\n450000,\n990000,\n");
	struct output output = finish(start(FIT "rows.csv --fit network.latency,node.receive_per_mb --json"));
	assert_true(number_of(output.out, "\"row\": 4", "\"error_left_out\"") < -.5);
	assert_true(number_of(output.out, "\"row\": 5", "\"likely_high\"") < .3);
	assert_true(number_of(output.out, "\"row\": 6", "\"likely_high\"") > 1);
	output_free(&output);
}

/* Repetitions of a measurement show nothing about other settings. */
TEST(too_few_rows_give_no_range)
{
	write_file("mine.yaml", PLAIN_PBFT);
	write_file("rows.csv", "validators,latency (ms)\n4,60\n4,61\n10,70\n10,71\n7,\n");
	struct output output = finish(start(FIT "rows.csv --fit network.latency --json"));
	assert_non_null(strstr(output.out, "have no range"));
	assert_true(number_of(output.out, "\"predicted\"", "\"low\"") > 0);
	output_free(&output);
}

TEST(as_many_keys_as_values_give_no_range)
{
	write_file("mine.yaml", PLAIN_PBFT);
	write_file("rows.csv", "validators,latency (ms)\n4,60\n4,61\n7,66\n10,70\n5,\n");
	expect(
		FIT "rows.csv --fit network.latency,node.receive,node.send >said.txt; cat said.txt", 0, "have no range, since");
	expect("grep '^row ' said.txt | xargs", 0, "row validators use measured synod error if left out\n");
	expect(FIT "rows.csv --fit network.latency", 0, "likely range");
}

TEST(the_caption_names_only_drawn_marks)
{
	write_file("mine.yaml", PLAIN_PBFT);
	write_file("rows.csv", "validators,latency (ms)\n4,60\n7,66\n");
	expect("$SYNOD calibrate mine.yaml --to rows.csv --figure marks.svg && cat marks.gp", 0, "Lines: synod.");
	expect("echo 5, >>rows.csv; $SYNOD calibrate mine.yaml --to rows.csv --figure marks.svg && cat marks.gp", 0,
		"Lines and crosses: synod.");
}

TEST(advice_raises_a_size_and_names_all_keys_that_differ)
{
	write_file("mine.yaml", PLAIN_PBFT);
	write_file("rows.csv", "validators,latency (ms)\n7,100\n");
	struct output output = finish(start(FIT "rows.csv --fit network.latency,node.receive --json"));
	const char *advice = strstr(output.out, "Measure row 1 again with `validators: 14`");
	assert_non_null(advice);
	assert_non_null(strstr(advice, "` and `node.receive: "));
	output_free(&output);
}

/* The option -o needs a fit, so the command ends before its runs. */
TEST(bundles_are_suggested_for_long_runs)
{
	write_file("rows.csv", "load (1/s),latency (ms)\n20000,1700\n100000,1800\n");
	expect("$SYNOD calibrate networks/narwhal --to rows.csv --set stop.time=300s -o it.yaml", 2,
		"`workload.bundle: 40`, one simulated request stands for that many");
}

TEST(mistakes_are_told)
{
	static const struct {
		const char *table, *options, *said;
	} cases[] = {
		{"validators,latency\n4,20\n", "", "has no unit that suits the KPI `latency_mean_s`"},
		{"validators,throughput (1/h)\n4,20\n", "", "has no unit that suits"},
		{"validators,done (1000 tx/s)\n4,20\n", "--as 'done (1000 tx/s)=throughput_per_s'", "has no unit that suits"},
		{"validators,done (tx/min)\n4,20\n", "--as 'done (tx/min)=throughput_per_s'", "has no unit that suits"},
		{"validators,throughput (millions)\n4,20\n", "", "has no unit that suits"},
		{"validators,latency_ms\n3,20\n", "--fit node.send --set 'sweep={node.send: [1 ms]}'", "cannot be fitted"},
		{"validators,workload.size (tons),latency_ms\n4,20,5\n", "", "line 2: the scenario does not accept"},
		{"validators,latency_ms\n4,fast\n5,7\n6,8\n", "", "line 2"},
		{"validators,latency_ms\n4,-1\n", "", "line 2: `latency_ms` cannot be -1"},
		{"validators,rtt (ms)\n4,20\n", "", "no column has a KPI"},
		{"boxes,latency_ms\n3,20\n5,30\n", "", "no column has a key"},
		{"load,latency_ms\n100,20\n", "", "add `arrivals: {kind: poisson"},
		{"validators,latency_ms\n3,20\n0,30\n", "", "line 3: the scenario does not accept"},
		{"network.latnecy,latency_ms\n3 ms,20\n", "", "did you mean"},
		{"validators,latency_ms\n3,20\n", "--fit node.recieve", "did you mean"},
		{"validators,latency_ms\n3,20\n", "--fit protocol", "not a key with one number"},
		{"validators,latency_ms\n3,20\n", "--fit validators", "is a column"},
		{"validators,latency_ms\n3,20\n", "--fit node.send=2ms:1ms", "two rising values"},
		{"validators,latency_ms\n3,20\n", "--fit node.send --rows 2", "rows from 1 to 1"},
		{"validators,latency_ms\n3,20\n", "--fit node.send -o mine.yaml --force", "reads this file"},
		{"validators,latency_ms\n3,20\n", "--set 'sweep={protocol: [raft, pbft]}'", "sweeps `protocol`"},
		{"validators,latency_ms\n3,20\n", "--matrix m.csv", "is for a log"},
	};
	write_file("mine.yaml", CLUSTER);
	for (size_t i = 0; i < sizeof(cases) / sizeof(*cases); i++) {
		char command[300];
		write_file("rows.csv", cases[i].table);
		snprintf(command, sizeof(command), FIT "rows.csv %s", cases[i].options);
		expect(command, 2, cases[i].said);
	}
	expect("$SYNOD calibrate mine.yaml --fit node.send", 2, "--to ROWS.csv");
	expect("$SYNOD calibrate mine.yaml", 2, "--to ROWS.csv");
	expect("$SYNOD trace mine.yaml -o log.csv && mv log.csv log.yaml && $SYNOD calibrate log.yaml", 0, "network:");
}

ALL_TESTS_WITH(make_folder, remove_folder);
