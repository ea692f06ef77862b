/* Claims in `run`, `show` and `verify`. tests/analysis/pivot/test_pivot.c has their rules. */
#include "program.h"

static int prepare(void **state)
{
	int status = make_folder(state);
	write_file("s.yaml",
		"validators: 4\n"
		"replications: 6\n"
		"stop: {items: 20}\n"
		"network: {latency: {kind: lognormal, median: 20 ms, sigma: 0.1}}\n"
		"workload: requests\n"
		"sweep: {zip: {case: [small, large], protocol: [raft, pbft]}, workload.clients: [1, 2]}\n"
		"claims:\n"
		"  - {says: 'Raft, \"of course\"', that: latency_mean_s lower, where: case=small, than: [case=large]}\n"
		"  - {says: All end well., that: completed}\n");
	write_file("other.yaml", "claims: [{says: Quick., that: latency_mean_s < 90 ms}]\n");
	return status;
}

TEST(the_worst_setting_of_an_equal_ratio_has_the_largest_one)
{
	write_file("r.yaml",
		"stop: {items: 20}\nworkload: requests\nsweep: {protocol: [raft, pbft], validators: [4, 5]}\n"
		"claims: [{says: Alike., that: messages_per_item equal, margin: 3x, where: [validators=5], than: [validators=4]}]\n");
	expect("COLUMNS=999 $SYNOD run r.yaml -q", 0,
		"40 (pbft, 5 validators) against 24 (pbft, 4 validators), higher by a factor of 1.67, from 1 pair of runs. "
		"The claim covers 2 comparisons, and this one has the weakest evidence.");
}

TEST(all_commands_agree)
{
	expect("$SYNOD run s.yaml -q -o s.h5 --require-claims >out && grep -A2 '^claims' out >told && cat told", 0,
		"claims:\nsupported: Raft, \"of course\"\n");
	expect(
		"for c in show 'show --summary' 'verify -q --require-claims'; do $SYNOD $c s.h5 | grep -A2 '^claims' | cmp - told || exit 1; done",
		0, NULL);
	/* A supported claim takes one line, unless its evidence is asked for. */
	expect("grep -c '^    ' told", 1, "0\n");
	expect("$SYNOD show s.h5 --claims | grep -A4 '^claims' >long && grep -c '^    ' long", 0, "2\n");
	expect("$SYNOD show s.h5 --summary --long | grep -A4 '^claims' | cmp - long", 0, NULL);
	expect("$SYNOD show s.h5 --claims-from other.yaml | grep -c '^    '", 0, "2\n");
	expect("$SYNOD report s.h5 -o s.html && grep supported s.html", 0, ">supported</b> Raft, &quot;of course&quot;");
	expect("$SYNOD run s.yaml -q --json | tail -1", 0, "\"result\": \"supported\"");
	expect("$SYNOD show s.h5 --claims-from other.yaml --require-claims", 1,
		"stated after the runs:\ncontradicted: Quick.");
	expect("$SYNOD show s.h5 --claims-from other.yaml --json", 0, "\"stated\": \"afterwards\", \"setting\": \"");
	expect("$SYNOD show s.h5 --claims-from missing.yaml", 2, "missing.yaml");
}

#define LATER(claim) "echo 'claims: [{says: x, " claim "}]' >c.yaml && $SYNOD show z.h5 --claims-from c.yaml"

TEST(a_claim_says_what_it_compares)
{
	write_file("z.yaml",
		"validators: 4\nprotocol: raft\nreplications: 3\nstop: {items: 4}\nworkload: dimweight\n"
		"zip: {case: [p, q, r, s], aggregator: [mean, median, median, midpoint], scorer: [none, none, mad, iqr]}\n");
	expect("$SYNOD run z.yaml -q -o z.h5 && " LATER("that: mae < 90 kg, where: protocol=raft"), 0, "supported: x");
	expect(LATER("that: latency_max_s < 7, where: case=p"), 0,
		"tested: latency_max_s < 7 s on average at each point with case=p\n");
	expect(LATER("that: mae lower, where: [case=r, case=s], than: scorer=none"), 0,
		"tested: the mean of mae at each point with case=r or s is lower than at the matching point with scorer=none\n");
	expect(LATER("that: mae lower, in: every run, margin: 90, where: case=r, than: scorer=none"), 0,
		"`mae` with case=r was lower by more than 90 kg than with scorer=none in 0 of 3 pairs of runs.");
	expect(LATER("that: mae lower, where: case=r, than: scorer=none") " --json", 0, "\"settings\": 1,");
	expect(LATER("that: mae lower, where: case=s, than: scorer=mad"), 0, "also differ in `aggregator`");
	expect(LATER("that: items > 3"), 0, "agree by chance");
	expect(LATER("that: completed >= 100 %"), 0, "add `in: every run`");
	expect(LATER("that: completed > 20 %, where: case=p"), 0, "supported: x");
	expect(LATER("that: completed > 40 %, where: case=p"), 0,
		"threshold by 10.8 percentage points"); /* 0.025^(1/3) is 29.2 % */
	expect("$SYNOD verify z.h5 -q --require-claims", 1, "reproduced");
	expect("$SYNOD pack z.h5 -o z.zip && $SYNOD verify z.zip -q --require-claims", 1, "--require-claims: a claim");
}

TEST(an_outage_without_an_end_is_not_short)
{
	expect("$SYNOD run s.yaml -q --set 'faults=[{kind: crash, nodes: [0, 1], from: 0.3 s}]' --set stop.time=3s "
		   "--set 'claims=[{says: Short., that: outage_max_s < 1 h}]'",
		0, "undecided: Short.");
}

TEST(run_knows_the_settings_that_are_not_swept)
{
	expect("$SYNOD run s.yaml -q --require-claims --set 'claims=[{says: x, that: completed, where: validators=4}]'", 0,
		"supported: x");
}

static void write_decisions(const char *body)
{
	char script[300];
	snprintf(script, sizeof(script), "local x = parameter('x', 0, 'x')\nfunction aggregate(p, f, s, context) %s end\n",
		body);
	write_file("rule.lua", script);
	write_file("z.yaml",
		"validators: 4\nprotocol: raft\nreplications: 8\nstop: {items: 1}\nworkload: readings\n"
		"aggregator: {kind: lua, file: rule.lua}\nsweep: {aggregator.x: [0, 1, 2]}\n");
}

TEST(unfinished_runs_support_nothing)
{
	write_decisions("assert(math.random() > x / 4) return p[1] + x");
	expect("$SYNOD run z.yaml -q --force -o z.h5", 1, "failed");
	expect(LATER("that: mae < 9, where: aggregator.x=0"), 0, "supported: x");
	expect(LATER("that: mae < 9"), 0, "The failed runs could break it");
	expect(LATER("that: mae lower, where: aggregator.x=0, than: aggregator.x=2"), 0, "undecided: x");
	expect("$SYNOD run s.yaml -q --force -o z.h5 --set stop.events=150", 0, "contradicted: All end well.");
	expect(LATER("that: unsafe = 0"), 0, "A limit has ended runs early");
	expect(LATER("that: limit"), 0, "supported: x");
}

TEST(outputs_take_values_of_any_size)
{
	write_decisions("return ({1, 1e180, 1.7e308})[x + 1] * (1 + math.random() / 20)");
	expect("$SYNOD run z.yaml -q --force -o z.h5", 0, NULL);
	expect(LATER("that: rmse lower, in: every run, where: aggregator.x=2, than: aggregator.x=1"), 0, "contradicted: x");
	expect("$SYNOD stats z.h5 --kpi rmse", 0, " inf ");
	expect("$SYNOD stats z.h5 --kpi rmse --words", 0, "was infinite with x 2 and x 1");
	expect("$SYNOD report z.h5 -o z.html && $SYNOD plot z.h5 --kind line --kpi mae --log y --format svg", 0, NULL);
}

TEST(a_shard_supports_nothing)
{
	expect("$SYNOD run s.yaml -q --shard 0/2 -o half.h5 --require-claims", 1, "undecided: All end well.");
	expect("$SYNOD show half.h5 --claims", 0, "undecided: All end well.");
}

TEST(mistakes_get_a_sentence)
{
	static const struct {
		const char *claim, *words;
		int status;
	} cases[] = {
		{"that: mae lower", "without `than`", 2},
		{"that: mae < 1, than: case=small", "with `than`", 2},
		{"that: mae equal, than: case=small", "add a `margin`", 2},
		{"that: mae = 1, margin: -1", "above 0", 2},
		{"that: completed, in: most runs", "`every run`", 2},
		{"that: completed, where: {case: small}", "KEY=VALUE", 2},
		{"that: stalled < 5", "at most 1", 1},
		{"that: completed, where: leader_changes=0", "no setting of all runs", 1},
		{"that: completed, where: validators=5", "no setting of all runs", 1},
		{"that: completed, where: case=tiny", "no run has case=tiny", 1},
		{"that: mesages < 1", "did you mean `messages`?", 1},
		{"that: completed, where: workload.clients=3", "no run has workload.clients=3", 1},
		{"that: completed, where: [case=small, protocol=pbft]", "no run has", 1},
		{"that: messages < 1 ms", "another unit", 1},
		{"that: completed, where: [case=small, case=huge]", "no run has case=huge", 1},
		{"that: messages lower, than: seed=1", "names no swept key", 1},
		{"that: messages lower, where: case=small, than: case=small", "with themselves", 1},
	};
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		char command[300];
		snprintf(command, sizeof(command), "$SYNOD run s.yaml -q --require-claims --set 'claims=[{says: x, %s}]'",
			cases[i].claim);
		expect(command, cases[i].status, cases[i].words);
		snprintf(command, sizeof(command), "$SYNOD check s.yaml --set 'claims=[{says: x, %s}]'", cases[i].claim);
		expect(command, 1, cases[i].words);
	}
}

TEST(check_refuses_a_claim_only_if_the_runs_are_as_written)
{
	expect("$SYNOD check -q s.yaml 2>&1 | wc -c | grep -x 0", 0, NULL);
	expect("sed 's/that: completed/that: latency_max_s < 5 kB/' s.yaml >u.yaml && $SYNOD check u.yaml", 1, "u.yaml:9:");
	expect("$SYNOD check u.yaml -q --set validators=7", 0, "note: this claim cannot be tested");
	write_file("gap.yaml",
		"validators: 4\nworkload: dimweight\nprotocol: none\nskip_unfit: on\nstop: {items: 1}\n"
		"sweep: {validators: [4, 7], workload.quorum: [3, 6]}\n"
		"claims: [{says: x, that: mae lower, where: validators=7, than: validators=4}]\n");
	expect("$SYNOD check gap.yaml", 1, "no counterpart");
}

ALL_TESTS_WITH(prepare, remove_folder);
