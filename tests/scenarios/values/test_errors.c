/* What is said about a scenario that YAML takes and we don't. */
#include "fakes.h"

#include <stdio.h>

#define REQUESTS "validators: 4\nprotocol: pbft\nworkload: requests\n"
#define STAKE(list) "validators: 2\nworkload: requests\nprotocol: {kind: raft, stake: " list "}"
#define PARCELS "validators: 4\nprotocol: pbft\nworkload: dimweight\n"

TEST(test_three_at_once)
{
	expect_errors("title: three mistakes\n"
				  "validators: 4\n"
				  "protcol: raft\n"
				  "protocol: {kind: pbft, view_timeout: 500}\n"
				  "network:\n"
				  "  loss: 5\n"
				  "workload: requests\n",
		"t.yaml:3:1: error: unknown key `protcol`: did you mean `protocol`?\n"
		"    3 | protcol: raft\n"
		"      | ^\n"
		"t.yaml:4:38: error: protocol.view_timeout is a duration and needs a unit, got 500\n"
		"    4 | protocol: {kind: pbft, view_timeout: 500}\n"
		"      |                                      ^\n"
		"note: write 500 ms or 500 s\n"
		"t.yaml:6:9: error: network.loss must be a probability in [0, 1], got 5\n"
		"    6 |   loss: 5\n"
		"      |         ^\n"
		"note: 5 % is written 0.05\n");
}

TEST(test_missing)
{
	expect_errors("title: nothing else\n",
		"t.yaml: error: `validators` is missing: number of validators. You must set it, unless the workload `readings` "
		"supplies it: a table of sources then gets one validator per source, and other data get 4 validators\n"
		"t.yaml: error: `protocol` is missing: consensus protocol\n"
		"note: add the line `protocol: NAME`, where NAME is none, raft, pbft, or another name from `synod list protocols`\n"
		"t.yaml: error: `workload` is missing: application that the validators run: the source of the items, and the "
		"replicated state machine that processes them\n"
		"note: add the line `workload: NAME`, where NAME is requests, dimweight, or another name from `synod list workloads`\n");
	/* A misspelt key is named once. */
	expect_errors("validators: 4\nprotocol: pbft\nworklaod: requests\n",
		"t.yaml:3:1: error: unknown key `worklaod`: did you mean `workload`?\n"
		"    3 | worklaod: requests\n"
		"      | ^\n");
}

/* A bound that the kind can't hold is not printed, and what is below or beyond a unit's range is refused. */
TEST(test_negative_and_huge)
{
	static const char *const texts[][2] = {
		{"workload: {kind: requests, client_timeout: -1 s}",
			"workload.client_timeout must be a duration such as 20 ms of at least 0 or `auto` or `off`, got "
			"-1 s"},
		{"workload: {kind: requests, client_timeout: -0.5 ms}", "got -0.5 ms"},
		{"workload: {kind: requests, client_timeout: 1e30 h}", "got 1e30 h"},
		{"workload: {kind: requests, size: -1 B}", "workload.size must be a size such as 64 KiB"},
		{"workload: {kind: requests, size: 1e30 GiB}", "got 1e30 GiB"},
		{"workload: {kind: requests, arrivals: {kind: poisson, rate: -5 /s}}", "got -5 /s"},
		{"workload: {kind: requests, arrivals: {kind: poisson, rate: 1e999 /s}}", "got 1e999 /s"},
		{"workload: requests\nnetwork: {bandwidth: -1 Mbit/s}", "got -1 Mbit/s"},
		{"workload: requests\nnetwork: {latency: -1 ms}", "got -1 ms"},
		{"workload: requests\nstop: {time: -1 s}", "got -1 s"},
		{"workload: requests\nliveness_bound: -1 ns", "got -1 ns"},
	};
	for (size_t i = 0; i < sizeof(texts) / sizeof(texts[0]); i++) {
		char text[200];
		snprintf(text, sizeof(text), "validators: 4\nprotocol: pbft\n%s\n", texts[i][0]);
		char *errors = read_wrong(text);
		if (!strstr(errors, texts[i][1])) {
			fail_msg("%s: %s", text, errors);
		}
		free(errors);
	}
}

TEST(test_units)
{
	expect_errors(REQUESTS "network: {latency: 20}\n",
		"t.yaml:4:20: error: network.latency is a duration and needs a unit, got 20\n"
		"    4 | network: {latency: 20}\n"
		"      |                    ^\n"
		"note: write 20 ms or 20 s\n");
}

TEST(test_choices)
{
	expect_errors("validators: 4\nworkload: requests\nprotocol: {kind: raft, initial_leader: 1}\n",
		"t.yaml:3:40: error: protocol.initial_leader must be one of first, none, got 1\n"
		"    3 | protocol: {kind: raft, initial_leader: 1}\n"
		"      |                                        ^\n"
		"note: first: node 0 leads\n");
}

TEST(test_amounts)
{
	expect_errors("validators: 4\nprotocol: pbft\nworkload: {kind: dimweight, fee: 1.5}\n",
		"t.yaml:3:34: error: workload.fee must be an amount such as 0.1 ether of at least 0, got 1.5\n"
		"    3 | workload: {kind: dimweight, fee: 1.5}\n"
		"      |                                  ^\n"
		"note: the smallest unit is 10^-18 ether\n");
	expect_errors("validators: 4\nprotocol: pbft\nworkload: {kind: dimweight, fee: 2 $}\n",
		"t.yaml:3:34: error: workload.fee is an amount, and `$` is not a unit for it\n"
		"    3 | workload: {kind: dimweight, fee: 2 $}\n"
		"      |                                  ^\n"
		"note: units, which can stand for any currency: ether, gwei\n");
}

TEST(test_plugins)
{
	expect_errors("validators: 4\nprotocol: pbtf\nworkload: requests\n",
		"t.yaml:2:11: error: protocol: there is no protocol `pbtf`: did you mean `pbft`?\n"
		"    2 | protocol: pbtf\n"
		"      |           ^\n");
	expect_errors("validators: 4\nprotocol: zyzzyva\nworkload: requests\n",
		"t.yaml:2:11: error: protocol: there is no protocol `zyzzyva`\n"
		"    2 | protocol: zyzzyva\n"
		"      |           ^\n"
		"note: protocols: none, raft, pbft\n");
	expect_errors("validators: 4\nprotocol: [pbft, raft]\nworkload: requests\n",
		"t.yaml:2:11: error: protocol must be a protocol or {kind: ...}\n"
		"    2 | protocol: [pbft, raft]\n"
		"      |           ^\n"
		"note: to sweep several values, write sweep: {protocol: [pbft, raft]}\n");
	const char *const list[] = {"network.loss=[0, 0.1]"};
	char *errors = read_wrong_n(REQUESTS, strlen(REQUESTS), list, 1);
	assert_string_equal(errors,
		"--set network.loss=[0, 0.1]: error: network.loss must be a probability in [0, 1], got a list\n"
		"note: to sweep several values, write --set 'sweep.network.loss=[0, 0.1]'\n");
	free(errors);
}

TEST(test_attacks_and_faults)
{
	expect_errors(PARCELS "attacks:\n  - {kind: silent, nodes: [1, 7]}\n",
		"t.yaml:5:31: error: attacks.0.nodes: there is no validator 7\n"
		"    5 |   - {kind: silent, nodes: [1, 7]}\n"
		"      |                               ^\n"
		"note: 4 validators are numbered 0 to 3\n");
}

TEST(test_overrides)
{
	const char *const sets[] = {
		"validators=five", "protocl.batch=8", "network.loss", "node.send=[", "attacks.0.fraction=0.5"};
	char *errors = read_wrong_n(REQUESTS, strlen(REQUESTS), sets, 5);
	assert_string_equal(errors,
		"--set validators=five: error: validators must be a whole number from 1 to 100000, got "
		"five\n"
		"--set protocl.batch=8: error: unknown key `protocl`: did you mean `protocol`?\n"
		"--set network.loss: error: write an override as KEY=VALUE, such as protocol.batch=8\n"
		"--set node.send=[: error: not valid YAML: did not find expected node content\n"
		"--set attacks.0.fraction=0.5: error: `attacks.0.fraction` does not exist: `attacks` is "
		"not "
		"a list\n"
		"note: to add an entry, set the whole list, as in --set 'attacks=[{kind: KIND, fraction: 0.5}]'\n");
	free(errors);
}

/* Known keys are listed where no key is suggested, and each list once. */
TEST(test_known_keys)
{
	expect_errors(REQUESTS "node: {xyzzy: 1, frobs: 2, recieve: 1 ms}\n",
		"t.yaml:4:8: error: unknown key `node.xyzzy`\n"
		"    4 | node: {xyzzy: 1, frobs: 2, recieve: 1 ms}\n"
		"      |        ^\n"
		"note: known here: like, cores, send, receive, receive_per_mb, execute, code_per_mb, crypto, signature_size, sign, verify, aggregate, verify_aggregate, mac\n"
		"t.yaml:4:18: error: unknown key `node.frobs`\n"
		"    4 | node: {xyzzy: 1, frobs: 2, recieve: 1 ms}\n"
		"      |                  ^\n"
		"t.yaml:4:28: error: unknown key `node.recieve`: did you mean `receive`?\n"
		"    4 | node: {xyzzy: 1, frobs: 2, recieve: 1 ms}\n"
		"      |                            ^\n");
}

/* The caret stands under its character: in a long line, after tabs and after letters of two bytes.
 */
TEST(test_carets)
{
	expect_errors("title: \xc3\xa4\xc3\xb6\nvalidators: 4\nprotocol: pbft\n"
				  "workload: {kind: \"requests\", \xc3\xa4: 1}\n",
		"t.yaml:4:30: error: unknown key `workload.\xc3\xa4` for requests\n"
		"    4 | workload: {kind: \"requests\", \xc3\xa4: 1}\n"
		"      |                              ^\n"
		"note: known here: kind, clients, size, arrivals, client_timeout\n");
	char text[600] = REQUESTS "network: {";
	memset(text + strlen(text), ' ', 300);
	strcat(text, "loss: 7}\n");
	char *errors = read_wrong(text);
	const char *line = strstr(errors, "    4 | "), *caret = strstr(errors, "      | ");
	assert_non_null(line);
	assert_non_null(caret);
	assert_int_equal(strcspn(line, "7"), strcspn(caret, "^"));
	assert_true(strcspn(line, "\n") < 140);
	free(errors);
}

TEST(test_largest_number)
{
	expect_errors(REQUESTS "seed: 18446744073709551615\n",
		"t.yaml:4:7: error: seed must be at most 9223372036854775806, got 18446744073709551615\n"
		"    4 | seed: 18446744073709551615\n"
		"      |       ^\n");
}

TEST(test_a_range_of_wrong_values)
{
	expect_errors(
		"validators: 4\nprotocol: pbft\nworkload: requests\nsweep: {validators: {from: 2, to: -90, step: -1}}\n",
		"t.yaml:4:21: error: validators must be a whole number from 1 to 100000, got 0 (and 90 more such values)\n"
		"    4 | sweep: {validators: {from: 2, to: -90, step: -1}}\n"
		"      |                     ^\n");
}

/* The message has another number of validators at each point. */
TEST(test_values_that_break_one_rule_get_one_error)
{
	expect_errors("protocol: pbft\nworkload: requests\nvoters: 9\nsweep: {validators: [4, 5, 6]}\n",
		"t.yaml:3:9: error: voters must be at most the number of validators, 4, got 9 (and 2 more such values)\n"
		"    3 | voters: 9\n"
		"      |         ^\n");
}

/* The first error of each. */
static const struct mistake mistakes[] = {
	/* missing */
	{REQUESTS "network: {latency: constant}", "4:20", "`network.latency.value` is missing: the delay"},
	{REQUESTS "seed:", "4:6", "seed has no value"},
	/* numbers */
	{"validators: 0\nprotocol: pbft\nworkload: requests", "1:13",
		"validators must be a whole number from 1 to 100000, got 0"},
	{"validators: four\nprotocol: pbft\nworkload: requests", "1:13",
		"validators must be a whole number from 1 to 100000, got four"},
	{"validators: [4]\nprotocol: pbft\nworkload: requests", "1:13",
		"validators must be a whole number from 1 to 100000, got a list"},
	{REQUESTS "replications: 2.5", "4:15", "replications must be a whole number from 1 to 1000000, got 2.5"},
	{REQUESTS "replications: {until: {kpi: latency_mean_s}, min: 30, max: 20}", "4:51",
		"replications.min is 30, above replications.max, 20"},
	{REQUESTS "replications: {until: {kpi: latency_mean_s, halfwidth: 2}}", "4:56",
		"replications.until.0.halfwidth must be a number in (0, 1], got 2"},
	{REQUESTS "stop: {items: 10 views}", "4:15",
		"stop.items must be a whole number from 1 to 4000000000 or `unlimited`, got 10 views"},
	{REQUESTS "stop: {time: 1 h}\nrecord: [series]\nseries: {window: 1 ms}", "6:18",
		"series.window must be at least 0.0036 s, got 0.001 s: otherwise, /series has more than 1000000 rows per run "
		"with stop.time 3600 s"},
	{REQUESTS "series: {window: 100}", "4:18", "series.window is a duration and needs a unit, got 100"},
	{REQUESTS "network: {loss: 500 %}", "4:17", "network.loss must be a probability in [0, 1], got 500 %"},
	{REQUESTS "node: {send: -1 ms}", "4:14", "node.send must be a duration such as 20 ms of at least 0, got -1 ms"},
	{REQUESTS "checkers: maybe", "4:11", "checkers must be on or off, got maybe"},
	/* units */
	{REQUESTS "network: {latency: 20 milis}", "4:20",
		"network.latency is a duration, and `milis` is not a unit for it"},
	{REQUESTS "node: {send: 20 m}", "4:14",
		"node.send is a duration, and `m` is not a unit for it: did you mean `min`?"},
	{REQUESTS "network: {bandwidth: 1 gb/s}", "4:22",
		"network.bandwidth: `gb/s` can mean bits or bytes: write Gbit/s or GB/s"},
	{"validators: 4\nprotocol: pbft\nworkload: {kind: requests, size: 64 kb}", "3:34",
		"workload.size is a size, and `kb` is not a unit for it: did you mean `KB`?"},
	/* decimal commas */
	{REQUESTS "network: {latency: 2 000 ms}", "4:20",
		"network.latency is a duration: write one number without blanks, got 2 000 ms"},
	{REQUESTS "network: {latency: 2.000,25 ms}", "4:20", "`2.000,25 ms` has a decimal comma: write 2000.25 ms"},
	{REQUESTS "network:\n  latency: 1,5 ms", "5:12", "`1,5 ms` has a decimal comma: write 1.5 ms"},
	{REQUESTS "network: {latency: 1,5 ms}", "4:20", "`1,5 ms` has a decimal comma: write 1.5 ms"},
	{REQUESTS "sweep: {network.latency: [2 ms, 2,5 ms]}", "4:33", "`2,5 ms` has a decimal comma: write 2.5 ms"},
	{REQUESTS "stop: {items: 1,000}", "4:15", "`1,000` can mean 1000 or 1.000: write it without a comma"},
	{REQUESTS "network: {bandwidth: 100}", "4:22", "network.bandwidth is a bandwidth and needs a unit, got 100"},
	{"validators: 4\nprotocol: pbft\nworkload: {kind: requests, size: 64}", "3:34",
		"workload.size is a size and needs a unit, got 64"},
	{"validators: 4\nprotocol: pbft\nworkload: {kind: requests, arrivals: {kind: poisson, rate: 100}}", "3:60",
		"workload.arrivals.rate is a rate and needs a unit, got 100"},
	{"validators: 4\nprotocol: {kind: raft, election_timeout: 5 s}\nworkload: requests", "2:42",
		"protocol.election_timeout must be two durations such as [150 ms, 300 ms] of at least 0 or `auto` or `off`, got 5 s"},
	{"validators: 4\nprotocol: {kind: raft, election_timeout: [2 s, 1 s]}\nworkload: requests", "2:42",
		"protocol.election_timeout: the range ends before it begins"},
	/* amounts */
	{"validators: 4\nprotocol: pbft\nworkload: {kind: dimweight, fee: -1 gwei}", "3:34",
		"workload.fee must be an amount such as 0.1 ether of at least 0, got -1 gwei"},
	{"validators: 4\nprotocol: pbft\nworkload: {kind: dimweight, fee: 1 ethr}", "3:34",
		"workload.fee is an amount, and `ethr` is not a unit for it: did you mean `ether`?"},
	/* plugins */
	{"validators: 4\nprotocol: {batch: 8}\nworkload: requests", "2:11", "protocol needs a `kind`: which protocol?"},
	{"validators: 4\nprotocol: {kind: pbft, quorum: 5}\nworkload: requests", "2:32",
		"protocol.quorum: must be at most 4"},
	{REQUESTS "network: 5", "4:10", "network must be a map of keys"},
	{"validators: 4\nprotocol: {kind: raft, initial_leader: nobody}\nworkload: requests", "2:40",
		"protocol.initial_leader must be one of first, none, got nobody"},
	/* faulty */
	{REQUESTS "faulty: 2", "4:9", "faulty must be at most 1 for pbft with 4 validators (n > 3f), got 2"},
	{"validators: 4\nprotocol: raft\nworkload: requests\nfaulty: 2", "4:9",
		"faulty must be at most 1 for raft with 4 validators (n > 2f), got 2"},
	{"validators: 4\nprotocol: none\nworkload: requests\nfaulty: 4", "4:9",
		"faulty must be at most 3 for none with 4 validators (n > f), got 4"},
	{REQUESTS "faulty: -1", "4:9", "faulty must be a whole number of at least 0 or `auto`, got -1"},
	/* attacks and faults */
	{PARCELS "attacks: [{kind: silent}]", "4:11",
		"attacks.0: the attackers are missing: add `fraction`, `count` or `nodes`"},
	{PARCELS "attacks: [{kind: silent, fraction: 0.5, nodes: [1]}]", "4:41",
		"attacks.0: use only one of `fraction`, `count` and `nodes`"},
	{PARCELS "attacks: [{kind: silent, count: 1, fraction: 0.5}]", "4:26",
		"attacks.0: use only one of `fraction`, `count` and `nodes`"},
	{PARCELS "attacks: [{kind: silent, nodes: [1], from: 5 s, until: 5 s}]", "4:56",
		"attacks.0: the window is empty, from 5 s until 5 s: `until` must be after `from`"},
	{PARCELS "attacks: [{kind: gradient, nodes: [1], epsilon: 0}]", "4:49",
		"attacks.0.epsilon must be a number in (0, 10], got 0"},
	{PARCELS "attacks: {kind: silent, nodes: [7]}", "4:33", "attacks.0.nodes: there is no validator 7"},
	{PARCELS "faults: [{kind: crash, nodes: [0, 0]}]", "4:31", "faults.0.nodes: validator 0 is named twice"},
	{PARCELS "faults: [{kind: crash, nodes: [0], from: 2 s, until: 1 s}]", "4:54",
		"faults.0: the window ends (1 s) before it begins (2 s): `until` must be after `from`"},
	{PARCELS "faults: [{kind: partition, groups: [[0], [4]]}]", "4:43", "faults.0.groups.1: there is no validator 4"},
	{PARCELS "faults: [{kind: partition, groups: [0, 1]}]", "4:37",
		"faults.0.groups must be a list of lists of validators such as [[0, 1], [2, 3]], got 0 (and 1 more such value)"},
	{PARCELS "faults: [{kind: loss, probability: 1.5}]", "4:36",
		"faults.0.probability must be a probability in [0, 1], got 1.5"},
	/* workloads */
	{REQUESTS "scorer: mad", "4:9", "scorer: `mad` needs predictions, but `requests` has none"},
	{REQUESTS "attacks: [{kind: gradient, fraction: 0.3, epsilon: 1}]", "4:11",
		"attacks.0: attack `gradient` needs predictions, but `requests` has none"},
	{"validators: 4\nprotocol: pbft\nworkload: {kind: dimweight, quorum: 5}", "3:37",
		"workload.quorum must be at most the number of validators, 4, got 5"},
	{"validators: 4\nprotocol: {kind: raft, tentative: on}\nworkload: dimweight", "2:35",
		"protocol.tentative: dimweight cannot revert executed transactions"},
	{PARCELS "aggregator: {kind: trimmed-mean, faulty: 2}", "4:42",
		"aggregator trimmed-mean with faulty: 2 needs at least 5 predictions, but workload.quorum is 3"},
	{PARCELS "aggregator: {kind: trimmed-mean, faulty: 1e9}", "4:42",
		"aggregator.faulty must be below the number of validators, 4, got 1000000000"},
	{PARCELS "record: [decisions, seris]", "4:21", "record: there is no table `seris`: did you mean `series`?"},
	/* plugins */
	{"validators: 4\nprotocol: {kind: pbft, bach: 8}\nworkload: requests", "2:24",
		"unknown key `protocol.bach` for pbft: did you mean `batch`?"},
	{"validators: 4\nprotocol: {kind: none, batch: 8}\nworkload: requests", "2:24",
		"unknown key `protocol.batch` for none: it belongs under protocol (raft, pbft), groups.protocol (raft, pbft), submit"},
	{REQUESTS "view_timeout: 1 s", "4:1",
		"unknown key `view_timeout`: it belongs under protocol (pbft), groups.protocol (pbft)"},
	{REQUESTS "protocl: {epsilon: 0.1}", "4:1", "unknown key `protocl`: did you mean `protocol`?"},
	{REQUESTS "epsilon: 0.1", "4:1", "unknown key `epsilon`: it belongs under attacks (gradient)"},
	{REQUESTS "loss: 0.1", "4:1", "unknown key `loss`: it belongs under network"},
	{REQUESTS "node: {seed: 1}", "4:8", "unknown key `node.seed`: it belongs under the top"},
	{REQUESTS "stop: {ite: 1}", "4:8", "unknown key `stop.ite`: did you mean `items`?"},
	{REQUESTS "stop.items: 5", "4:1",
		"unknown key `stop.items`: dotted paths are for `sweep`, `zip` and --set; here write `stop: {items: ...}`"},
	{REQUESTS "attacks.0.kind: alie", "4:1",
		"unknown key `attacks.0.kind`: dotted paths are for `sweep`, `zip` and --set; here keys are nested"},
	{REQUESTS "n: 4", "4:1", "unknown key `n`: it is called `validators` here"},
	{REQUESTS "f: 1", "4:1", "unknown key `f`: it is called `faulty` here"},
	/* slips that change the structure of the text */
	{"validators 4\nprotocol: pbft\nworkload: requests", "1:1",
		"`validators` needs a colon and a blank: write `validators: 4`"},
	{"validators: 4\nprotocol:pbft\nworkload: requests", "2:1",
		"`protocol` needs a colon and a blank: write `protocol: pbft`"},
	{REQUESTS "seed = 5\nfaulty: 1", "4:1", "`seed` needs a colon and a blank: write `seed: 5`"},
	{REQUESTS "network: {loss:0.1}", "4:11", "`network.loss:0.1` needs a colon and a blank: write `loss: 0.1`"},
	{"title: Raft: three nodes\n" REQUESTS, "1:1",
		"a text that contains a colon and a blank needs quotes: write title: \"Raft: three nodes\""},
	{"protocol: pbft, batch: 8\nvalidators: 4\nworkload: requests", "1:1",
		"a line has only one key: write others on their own lines, or in braces: {kind: pbft, batch: 8}"},
	{PARCELS "faults: [{kind: crash, nodes: [0], start: 5 s}]", "4:36",
		"unknown key `faults.0.start`: it is called `from` here"},
	{PARCELS "faults: [{kind: crash, nodes: [0], at: 5 s}]", "4:36",
		"unknown key `faults.0.at`: it is called `from` here"},
	{REQUESTS "network: loss: 0.1", "4:1", "a map after a key needs braces: write network: {loss: 0.1}"},
	{REQUESTS "node:\n  send: 1 ms\n   receive: 1 ms\nfaulty: 1", "6:4",
		"this line is indented more than `send` above it, which has a value: indent both equally"},
	{PARCELS "attacks:\n  - kind: silent\n   nodes: [1]\nfaulty: 1", "6:4",
		"the indentation of this line matches no line above it: indent the keys of a map equally"},
	{REQUESTS "node:\n  send: 1 ms\n\treceive: 1 ms", "6:1", "a tab indents this line: indent it with blanks"},
	{PARCELS "attacks:\n  -kind: silent\n   nodes: [1]", "5:3", "a blank is missing after the dash"},
	{PARCELS "attacks:\n  * {kind: silent, nodes: [1]}", "5:3", "an entry of a list begins with `- `"},
	{"title: 'it's four'\n" REQUESTS, "1:1",
		"the text continues after its closing quote: write it with the other kind of quotes"},
	{PARCELS "attacks:\n  -\n    kind: silent\n    nodes: [1]\nn: 4", "8:1",
		"unknown key `n`: it is called `validators` here"},
	{"// four\n" REQUESTS, "1:1", "a comment begins with `#`"},
	/* lists of numbers */
	{STAKE("[1, -2]"), "3:35", "protocol.stake.1 must be a number of at least 0, got -2"},
	{STAKE("[1, 2 kg]"), "3:35", "protocol.stake.1 must be a number of at least 0, got 2 kg"},
	{STAKE("[nan]"), "3:32", "protocol.stake.0 must be a number of at least 0, got nan"},
	{STAKE("[1e999]"), "3:32", "protocol.stake.0 must be at most 1.7976931348623157e+308, got 1e999"},
	{STAKE("[1, [2]]"), "3:35", "protocol.stake.1 must be a number of at least 0, got a list"},
	{STAKE("[]"), "3:31", "protocol.stake must be a list of numbers such as [1, 2.5], got an empty list"},
	{STAKE("7"), "3:31", "protocol.stake must be a list of numbers such as [1, 2.5], got 7"},
	{STAKE("{a: 1}"), "3:31", "protocol.stake must be a list of numbers such as [1, 2.5], got a map"},
};

TEST(test_mistakes)
{
	expect_mistakes(mistakes, sizeof(mistakes) / sizeof(mistakes[0]));
}

/* The checks go on after an error, so the sanitizers show if a refused value has stayed in the settings. */
TEST(later_checks_do_not_use_a_refused_value)
{
	static const char text[] = "validators: 4\nprotocol: pbft\nworkload: requests\n";
	for (const struct param *param = scenario_params; param->name != NULL; param++) {
		char set[100];
		snprintf(set, sizeof(set), "%s=%s", param->name, param->kind == PARAM_CHOICE ? "rsa" : "[[{x: -1}]]");
		char *said = read_wrong_n(text, strlen(text), (const char *[]){set}, 1);
		assert_non_null(strstr(said, param->name));
		free(said);
	}
}
