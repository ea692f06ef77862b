/* `synod effect --assumptions` repeats a study under other machines, networks, load and attackers. */
#include "printed_notes.h"
#include "program.h"

#define EFFECT "$SYNOD effect s.yaml --assumptions -q "
/* Runs the scenario with the overrides of the heading that begins with $1. */
#define REPEAT "repeat() { eval \"$SYNOD run s.yaml -q $(sed -n \"/^$1/s/^[^(]*(\\(.*\\)):$/\\1/p\" said) $2\"; }; "

/* PBFT answers after five delays, and Raft after four. */
static const char plain[] =
	"validators: 4\nreplications: 3\nstop: {items: 10}\nnetwork: {latency: 10 ms}\nworkload: requests\n"
	"sweep: {protocol: [raft, pbft]}\n";
static const char weighing[] = "validators: 7\nprotocol: central\nreplications: 6\nstop: {items: 20}\n"
							   "workload: {kind: dimweight, quorum: n}\naggregator: mean\n";

static void write_study(const char *frame, const char *more)
{
	char text[2000];
	snprintf(text, sizeof(text), "%s%s", frame, more);
	write_file("s.yaml", text);
}

TEST(a_failed_claim_comes_with_the_overrides_that_repeat_it)
{
	write_study(plain, "claims: [{says: Free., that: cpu_per_item_s = 0}]\n");
	expect(EFFECT, 0, "On servers (--set node.like=server):\n  contradicted: Free.\n");
	expect(EFFECT "--strict >said", 1, NULL);
	expect("cat said", 0, "No conclusion fails when the study is repeated with distant regions, TCP and more load.\n");
	expect(REPEAT "repeat 'In one data centre'", 0, "contradicted: Free.");
}

TEST(claims_that_hold_get_no_finding_and_each_variation_is_named)
{
	write_study(plain, "claims: [{says: Safe., that: unsafe = 0}, {says: Slow., that: latency_mean_s > 1 s}]\n");
	expect(EFFECT "--strict >said && head -1 said", 0,
		"The study does not support claim 2 even before any assumption is changed.\n");
	expect("tail -n +2 said", 0,
		"No conclusion fails when the study is repeated with the CPU costs of servers, a data centre, distant regions, TCP and more load.\n"
		"Not tested: an attack of size zero and the attack `adaptive`, since these replace an attack on reports, and the scenario has none.\n");
	expect("wc -l <said", 0, "5");
	expect("tail -1 said", 0, "Claim 2: ");
	expect(EFFECT "--set node.like=board --set network.transport=tcp --set 'sweep={network.latency: [1 ms, 2 ms]}' "
				  "--set protocol=raft",
		0,
		"Not tested: the CPU costs of servers, since the scenario already specifies its machines.\nNot tested: a data centre and distant regions, since the "
		"sweep varies the delays.\nNot tested: TCP, since the scenario already specifies its transport.\n");
	expect(EFFECT "--strict --set 'claims=[{says: Slow., that: latency_mean_s > 1 s}]'", 1,
		"since the study has no supported claim or clear ranking.\nNot tested: an attack of size zero, since these replace an attack on "
		"reports, and the scenario has none.\nThe study cannot be called robust, since no conclusion has passed a test.\n");
}

TEST(a_variation_does_not_overwrite_what_a_swept_section_varies)
{
	write_study(plain, "claims: [{says: Safe., that: unsafe = 0}]\n");
	expect(EFFECT
		"--set 'sweep.network=[{latency: 1 ms}, {latency: 50 ms}]' --set 'sweep.node=[{send: 1 us}, {like: board}]'",
		0,
		"Not tested: the CPU costs of servers, since the scenario already specifies its machines.\nNot tested: a data centre and distant regions, since the sweep");
	expect(EFFECT "--set 'sweep.network=[{latency: 9 ms}, {latency: 9 ms, bandwidth: 1 Gbit/s}]'", 0,
		"No conclusion fails when the study is repeated with the CPU costs of servers, a data centre, distant regions");
}

/* Five delays between regions take longer than 51 ms. */
TEST(a_bound_is_not_tested_with_other_delays_or_load)
{
	write_study(plain, "claims: [{says: Quick., that: latency_mean_s < 55 ms}]\n");
	expect(EFFECT "--strict", 0,
		"No conclusion fails when the study is repeated with the CPU costs of servers and TCP.\n"
		"Not tested: claim 1 with a data centre, distant regions and more load, since an absolute bound on a time, rate or count "
		"applies only to the study's own delays and load.\n");
	expect(EFFECT "--strict --set node.like=board --set 'claims.0.that=latency_mean_s < 1 s'", 1,
		"cannot be called robust, since only TCP was tested");
	expect(EFFECT "--strict --set 'claims=[{that: latency_mean_s < 55 ms, says: A.}, {that: unsafe = 0, says: B.}]'", 0,
		"Still supported: claim 2 with a data centre, distant regions and more load.\n");
	expect(EFFECT "--set 'claims=[{that: unsafe = 0, says: A.}, {that: unsafe = 1, says: B.}, "
				  "{that: latency_mean_s < 55 ms, says: C.}, {that: stalled = 0, says: D.}]'",
		0, "Still supported: claims 1 and 4 with a data centre, distant regions and more load.\n");
}

TEST(a_small_lead_that_reverses_is_a_finding)
{
	write_file("s.yaml",
		"validators: 10\nreplications: 10\nstop: {items: 50}\nworkload: {kind: dimweight, quorum: n}\n"
		"network: {latency: {kind: lognormal, median: 20 ms, sigma: 0.25}}\n"
		"protocol: {kind: raft, window: 200}\nsweep: {protocol.kind: [raft, pbft]}\n");
	expect(EFFECT "--strict >said", 1, NULL);
	expect("cat said", 0,
		"With TCP (--set network.transport=tcp):\n  reversed: `latency_mean_s` is lower for raft than for pbft");
	expect("cat said", 0,
		"No conclusion fails when the study is repeated with the CPU costs of servers and distant regions.");
	expect(EFFECT "--kpi latency_mean_s,latency_p50_s | grep -A2 '^With TCP' | grep -c reversed", 0, "2");
}

/* The 20 requests take 2 s, and would be answered in a data centre long before the crash. */
TEST(a_variation_that_silences_a_fault_or_multiplies_the_work_is_skipped)
{
	write_file("s.yaml",
		"validators: 4\nprotocol: pbft\nreplications: 2\nnetwork: {latency: 20 ms}\nworkload: requests\n"
		"claims: [{says: Done., that: completed}]\n");
	expect(EFFECT "--set stop.items=20 --set 'faults=[{kind: crash, nodes: [3], from: 1 s}]'", 0,
		"Not tested: a data centre, since an attack or a fault would not act.");
	expect(EFFECT "--set stop.time=5s", 0, "Not tested: a data centre, since a run needs far more work");
}

/* No vote crosses an ocean within 20 ms. */
TEST(a_stall_is_a_finding)
{
	write_study(plain, "claims: [{says: Safe., that: unsafe = 0}]\n");
	expect(EFFECT "--strict --set network.latency=3ms "
				  "--set 'protocol={kind: raft, election_timeout: [20 ms, 40 ms], heartbeat: 5 ms}'",
		1, "apne1]}'):\n  stalled: 3 of 3 runs");
}

/* Two of four validators are no quorum, and a dead service is safe under any assumption. */
TEST(a_study_that_stalls_is_robust_only_if_it_claims_so)
{
	write_study(plain, "faults: [{kind: crash, nodes: [2, 3]}]\nclaims: [{says: Safe., that: unsafe = 0}]\n");
	expect(EFFECT "--strict", 1, "cannot be called robust, since its own runs stall.");
	expect(EFFECT "--strict --set claims.0.that=stalled", 0,
		"No conclusion fails when the study is repeated with the CPU costs of servers");
}

/* A validator of PBFT verifies about seven messages for each request, so 200 requests a second are too many. */
TEST(an_overload_contradicts_claims)
{
	write_file("s.yaml",
		"validators: 4\nreplications: 6\nstop: {time: 2 s}\nnetwork: {latency: 5 ms}\nnode: {verify: 1 ms}\n"
		"workload: {kind: requests, client_timeout: off, arrivals: {kind: poisson, rate: 50 /s}}\n"
		"sweep: {protocol: [{kind: raft, batch: 1}, {kind: pbft, batch: 1}]}\nclaims:\n"
		"  - {says: Near., that: latency_mean_s equal, margin: 5x, where: [protocol=raft], than: [protocol=pbft]}\n"
		"  - {says: Calm., that: overloaded = 0}\n");
	expect(EFFECT ">said; cat said", 0, "(--set workload.arrivals.rate=200/s):\n  contradicted: Near.");
	expect("cat said", 0, "contradicted: Calm.");
	expect("grep -A1 Near said", 0, "The likely cause is that runs were overloaded at 1 of 2 points (pbft).");
	expect(EFFECT "--set 'stop={items: 200}'", 0, "(--set workload.arrivals.rate=200/s --set stop.items=800)");
}

TEST(a_placebo_explains_only_the_detection_of_a_weak_attack)
{
	write_study(weighing,
		"scorer: mad\nattacks: [{kind: targeted, count: 2, threshold: 0}]\nsweep: {attacks.0.factor: [1.0001, 3]}\n"
		"claims: [{says: Soon., that: detection_items < 1000}]\n");
	expect(EFFECT "--set stop.items=100 --set attacks.0.until=1000s", 0,
		"(--set attacks.0.within=1e-9):\n  False alarms can explain the detection at 1 of 2 points. In the clearest case, "
		"`detection_items` (factor 1.0001) is ");
	expect(EFFECT "--set stop.items=100 --set attacks.0.factor=3 | grep '^No conclusion fails'", 0,
		"an attack of size zero");
	expect(EFFECT "--set stop.items=100 --set 'sweep={attacks: [[], [{kind: targeted, count: 2, factor: 1.0001}]]}'", 0,
		"(--set 'sweep={attacks: [[], [{kind: targeted, count: 2, factor: 1.0001, within: 1e-9}]]}'):\n  False alarms");
}

/* This threshold flags nearly everybody. */
TEST(a_placebo_explains_flagged_attackers_if_all_nodes_are_flagged)
{
	write_study(weighing,
		"scorer: {kind: reputation, threshold: 0.99, initial: 1, half_life: 2}\nattacks: [{kind: targeted, count: 2, factor: 3, threshold: 0}]\n"
		"claims: [{says: Caught., that: attackers_flagged > 0.9, in: every run}]\n");
	expect(EFFECT, 0, "False alarms can explain the detection");
	expect(EFFECT "--set scorer.threshold=0.3 | grep '^No conclusion fails'", 0, "an attack of size zero");
	expect(EFFECT "--set 'sweep={attacks.0.within: [50, 90]}'", 0,
		"an attack of size zero, since the sweep varies `within`");
}

/* The claim holds against a shift of 1 %. `overrides` are those that the heading must have. */
static void expect_replaced(const char *sweep, const char *overrides)
{
	char text[600];
	snprintf(text, sizeof(text), "%s\nclaims: [{says: Small., that: mae < 0.15, in: every run}]\n", sweep);
	write_study(weighing, text);
	snprintf(text, sizeof(text), "in place of the attack (%s):\n  contradicted: Small.", overrides);
	expect(EFFECT ">said; cat said", 0, text);
	expect(REPEAT "repeat 'With .adaptive'", 0, "contradicted: Small.");
}

#define WEAK "attacks: [{kind: targeted, count: 2, factor: 1.01, threshold: 0}]\n"
#define ADAPTIVE "{kind: adaptive, search: quick, count: 2}"

TEST(adaptive_replaces_swept_attacks_and_strengths)
{
	expect_replaced(WEAK, "--set 'attacks=[" ADAPTIVE "]'");
	expect_replaced(WEAK "sweep: {attacks.0.factor: [1.01, 1.02], attacks.0.count: [0, 2]}",
		"--set 'attacks=[" ADAPTIVE "]' --set 'sweep={attacks.0.count: [0, 2]}'");
	expect_replaced(WEAK "zip: {case: [a, b, c], attacks.0.factor: [1.01, 1.02, 1.01], scorer: [none, none, mad]}",
		"--set 'attacks=[" ADAPTIVE "]' --set 'zip={case: [a, c], scorer: [none, mad]}'");
	expect_replaced("attacks: [{kind: alie, count: 2}]\nsweep: {attacks.0.kind: [honest, alie, mimic]}",
		"--set 'attacks=[{kind: alie, count: 2}]' --set 'sweep={attacks.0: [{kind: honest, count: 2}, " ADAPTIVE "]}'");
	expect_replaced("sweep: {attacks: [[], [{kind: alie, count: 2}], [{kind: mimic, count: 2}]]}",
		"--set 'sweep={attacks: [[], [" ADAPTIVE "]]}'");
	expect_replaced(WEAK
		"sample: {kind: sobol, points: 2}\nsweep: {network.latency: {from: 1 ms, to: 4 ms}, attacks.0.count: [0, 2]}",
		"--set 'attacks=[" ADAPTIVE
		"]' --set 'sweep={attacks.0.count: [0, 2], network.latency: {from: 1 ms, to: 4 ms}}'");
}

/* An attacker that lies about one item in twenty would leave the mean error small. */
TEST(adaptive_drops_pauses_and_names_the_limits_that_it_keeps)
{
	expect_replaced("attacks: [{kind: alie, count: 2, off_for: 19, on_for: 1}]", "--set 'attacks=[" ADAPTIVE "]'");
	expect_replaced(WEAK "sweep: {attacks.0.off_for: [18, 19]}", "--set 'attacks=[" ADAPTIVE "]' --set 'sweep={}'");
	write_study(weighing, WEAK "claims: [{says: Safe., that: unsafe = 0}]\n");
	expect(EFFECT ">said; grep '^No conclusion fails' said", 0, "`adaptive`");
	expect_words("tail -n +2 said",
		"Not tested: an attack of size zero, since this variation only checks for false alarms, and the study "
		"does not measure detection.");
	expect(EFFECT "--set attacks.0.until=1s --set 'sweep={attacks.0.within: [1, 2]}'", 0,
		"Not tested: a stronger attacker, since the scenario restricts its attackers with `until` and `within`, and `adaptive` obeys these limits too.\n");
	expect(EFFECT "--set 'attacks=[{kind: alie, count: 2}]' "
				  "--set 'sweep={attacks.0.kind: [honest, alie], attacks.0.off_for: [2, 3]}'",
		0, "attackers with `off_for`, and");
}

/* The last point of six must get the runs of the last point of three. */
TEST(merged_points_have_the_numbers_of_their_overrides)
{
	write_study(weighing,
		WEAK "sweep: {attacks.0.factor: [1.01, 1.02], attacks.0.count: [0, 1, 2]}\n"
			 "claims: [{says: Small., that: mae < 0.15, where: [attacks.0.count=2]}]\n");
	expect(EFFECT "--set replications=20 >said; grep -o 'mean absolute error .* CI is [0-9.]* to [0-9.]*' said >first",
		0, NULL);
	expect(REPEAT "repeat 'With .adaptive' '--set replications=20' | grep -c -F -f first", 0, "1");
}

/* Against the plain mean, `adaptive` stops at ten standard deviations, which is far less than three times the weight. */
TEST(adaptive_tests_no_harm_and_names_its_reach)
{
	write_study(weighing,
		"attacks: [{kind: targeted, count: 2, factor: 3, threshold: 0}]\n"
		"sweep: {aggregator: [mean, median], attacks.0.count: [0, 2]}\nclaims:\n"
		"  - {says: Better., that: mae lower, margin: 15x, in: every run, where: [aggregator=median, attacks.0.count=2], than: [aggregator=mean]}\n"
		"  - {says: Harm., that: mae > 1, in: every run, where: [aggregator=mean, attacks.0.count=2]}\n"
		"  - {says: More., that: mae higher, margin: 20x, in: every run, where: [aggregator=mean, attacks.0.count=2], than: [attacks.0.count=0]}\n"
		"  - {says: Honest., that: mae < 1, in: every run, where: [attacks.0.count=0]}\n");
	expect(EFFECT ">said; cat said", 0, "contradicted: Better.");
	expect("cat said", 0, "`reach` can decide this: with mean, 2 attackers, 100 % of the false values are at it.");
	expect("cat said", 0,
		"Not tested: claims 2 and 3 with the attack `adaptive`, since a claim about the harm or size of one attack does not apply to another attack.\n"
		"Not tested: claim 4 with the attack `adaptive`, since no attack takes effect at a point that the claim selects.");
	expect("grep -e Harm. -e More. said | xargs", 0, "Claim 2: Harm. Claim 3: More.\n");
	expect("grep -c -e Harm. -e More. said", 0, "2\n");
	/* neither has a finding */ /* "contradicted" or "not supported" */
}

/* `adaptive` sends only values that the scorer accepts. */
TEST(a_claim_fails_if_its_event_never_happens)
{
	write_study(weighing,
		"scorer: mad\nattacks: [{kind: targeted, count: 2, factor: 3, threshold: 0}]\n"
		"claims: [{says: Soon., that: detection_items < 2, in: every run}]\n");
	expect(
		EFFECT "--strict --set stop.items=5", 1, "only a lower bound, because 6 of 6 runs ended before the detection");
}

/* Nine sources name the true class, and the scorer accepts only the first one. */
TEST(a_blind_scorer_fails_the_placebo_of_classes)
{
	expect("{ echo truth,a,b,c,d,e,f,g,h,i; for c in cat dog cow cat dog cow; do "
		   "echo $c,$c,$c,$c,$c,$c,$c,$c,$c,$c; done; } >c.csv",
		0, NULL);
	write_file("blind.lua", "function score(x) local s = {1} for i = 2, #x do s[i] = 0 end return s end\n");
	write_file("fair.lua",
		"function score(x) local s = {} for i = 1, #x do s[i] = x[i] == x[1] and 1 or 0 end return s end\n");
	write_file("s.yaml",
		"protocol: central\nreplications: 3\nworkload: {kind: readings, data: c.csv, quorum: n}\naggregator: majority\n"
		"scorer: blind.lua\nattacks: [{kind: random, nodes: [7, 8]}]\n"
		"claims: [{says: Caught., that: detection_recall > 0.8, in: every run}]\n");
	expect(EFFECT "--strict", 1, "the scorer rejects 100 % of the false and 86 % of the honest reports.");
	expect(EFFECT "--strict --set 'claims.0.that=false_accept_rate < 0.2'", 1, "rejects 100 % of the false and 86 %");
	/* Two votes of nine change no majority, so `adaptive` stays honest. */
	expect(EFFECT "--strict --set scorer=fair.lua", 0,
		"Not tested: an attack of size zero, since such an attack leaves these reports unchanged.\n"
		"Not tested: claim 1 with the attack `adaptive`, since the attack finds no useful way to falsify a value");
}

static const char walk[] = "validators: 7\nprotocol: central\nreplications: 3\nstop: {items: 20}\n"
						   "workload: {kind: readings, data: {kind: walk, noise: 1, every: 40 ms}, quorum: n}\n"
						   "attacks: [{kind: targeted, count: 2, offset: 0.1}]\n";

TEST(a_placebo_among_equal_readings_is_no_false_alarm)
{
	write_study(walk, "scorer: mad\nclaims: [{says: Caught., that: detection_recall > 0.9, in: every run}]\n");
	expect(EFFECT "--strict --set workload.data.noise=0", 0,
		"Not tested: an attack of size zero, since the scorer tells even this");
}

/* The scorer takes 20 ms for an item, so it can serve 25 items a second, but not 100. */
TEST(more_load_shortens_the_steps_of_a_walk)
{
	write_study(walk,
		"node: {cores: 1}\nsweep: {scorer: [none, {kind: mad, cost: 20 ms}]}\nclaims:\n"
		"  - {says: Cheap., that: latency_mean_s equal, margin: 3x, where: [scorer=mad], than: [scorer=none]}\n");
	expect(EFFECT "--set stop.items=50 --set network.latency=20ms >said; cat said", 0,
		"(--set workload.data.every=0.01s --set stop.items=200):\n  contradicted: Cheap.");
	expect("grep -A2 'the load' said", 0, "The likely cause is that runs were overloaded");
	/* So few items show no growing queue. */
	expect(EFFECT "--set stop.items=14 --set network.latency=20ms | grep -A2 'the load'", 0,
		"The likely cause is an overload: a CPU is");
}

/* `adaptive` moves a mean by reports that are ten standard deviations away. */
TEST(adaptive_meets_own_kpis_and_rules_that_break)
{
	write_file("wide.lua",
		"local spread = kpi('spread')\nfunction aggregate(x)\n"
		"  local range, sum = math.max(table.unpack(x)) - math.min(table.unpack(x)), 0\n"
		"  spread(range) assert(range < 1e9, 'too wide')\n  for i = 1, #x do sum = sum + x[i] end\n  return sum / #x\nend\n");
	write_study(walk, "aggregator: wide.lua\nclaims: [{says: Narrow., that: own_spread < 4, in: every run}]\n");
	expect(EFFECT "--strict", 1, "count: 2}]'):\n  contradicted: Narrow.");
	expect("sed -i s/1e9/8/ wide.lua && " EFFECT "--strict", 1,
		"count: 2}]'):\n  failed: 3 of 3 runs\n    The first one gives this reason: wide.lua:4: too wide.");
}

/* A scorer that accepts nearly all reports finds few attackers, and as many with a placebo. */
TEST(a_faint_detection_that_remains_does_not_pass)
{
	write_study(walk, "scorer: mad\nclaims: [{says: Some., that: detection_recall > 0, in: every run}]\n");
	expect(EFFECT "--set stop.items=100", 0,
		"Not tested: an attack of size zero, since the attack itself is detected in under half");
}

/* Only the longer runs of more load remove attackers. */
TEST(a_removal_of_attackers_is_no_unfinished_work)
{
	write_file("s.yaml",
		"validators: 7\nprotocol: raft\nreplications: 3\nstop: {items: 20}\nattacks: [{kind: random, count: 2}]\n"
		"workload: {kind: dimweight, quorum: n, arrivals: 10 /s}\n"
		"zip: {membership: [suspend, none], scorer: [reputation, mad]}\n");
	expect(EFFECT "--kpi false_accept_rate", 0, "Not tested: more load, since the removal of attackers could explain");
}

TEST(studies_without_a_conclusion_are_refused)
{
	write_study(plain, "");
	expect(EFFECT "--set protocol=raft", 2, "a single point has no rankings to test: add `claims` or a `sweep`");
	expect(EFFECT "--defaults", 2, "--defaults and --assumptions need a command each");
	expect(EFFECT "--point 1", 2, "but --assumptions repeats the whole study");
	write_study(
		weighing, WEAK "search: {largest: attacks.0.count, while: mae < 1}\nsweep: {attacks.0.count: [0, 1, 2]}\n");
	expect(EFFECT, 2, "a search has other points under each assumption: sweep its key instead");
}

ALL_TESTS_WITH(make_folder, remove_folder);
