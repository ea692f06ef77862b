/* A part that changes nothing in any run of a point gets a note, and no other part does. */
#include "printed_notes.h"
#include "program.h"

ALL_TESTS_WITH(make_folder, remove_folder);

#define RUN "$SYNOD run s.yaml -q -o s.h5 --force "
#define COLUMN(name) \
	"$SYNOD show s.h5 --json | grep -o '\"" name "\": *[^,}]*' | cut -d: -f2 | tr -d '\" ' | paste -sd/"
#define IDLE_PARTS COLUMN("idle_parts")

/* `wanted` is a part of the note; NULL: no part is idle. */
static void notes(const char *keys, const char *wanted)
{
	char text[1000];
	snprintf(text, sizeof(text), "validators: 4\n%s%s%s%s\n", strstr(keys, ".csv") == NULL ? "stop: {items: 12}\n" : "",
		strstr(keys, "protocol:") == NULL ? "protocol: pbft\n" : "",
		strstr(keys, "workload:") == NULL ? "workload: dimweight\npredictor: oracle\n" : "", keys);
	write_file("s.yaml", text);
	if (wanted != NULL) {
		expect(RUN, 0, wanted);
	} else {
		expect_not_noted(RUN, "idle-part", "late-part", "late-round", "unheard-attack", "attack-after-arrivals",
			"overwritten-attack", "slow-attackers", "too-few-to-reject", "no-truth", "no-faulty");
	}
}

/* The part is idle with the first settings, and acts with the second. */
static void only_first_is_idle(const char *format, const char *idle, const char *active, const char *wanted)
{
	const char *gap = strchr(format, '@');
	char keys[600];
	snprintf(keys, sizeof(keys), "%.*s%s%s", (int)(gap - format), format, idle, gap + 1);
	notes(keys, wanted);
	snprintf(keys, sizeof(keys), "%.*s%s%s", (int)(gap - format), format, active, gap + 1);
	notes(keys, NULL);
}

/* Raft's followers send each other nothing. The measurements of a training look at all links, but use none. */
TEST(a_cut_of_unused_links_in_a_training)
{
	only_first_is_idle("protocol: raft\nworkload: {kind: fltrain, data: synthetic, rows: 100, rounds: 12}\n"
					   "faults: [{kind: cut, from_nodes: [@], to_nodes: [2], from: 200 ms, lasts: 600 ms}]",
		"1", "0", "faults.0 (cut) had no effect");
}

TEST(attacks_on_predictions)
{
	only_first_is_idle("attacks: [{kind: targeted, count: 1, threshold: @}]", "1e9", "0",
		"attacks.0 (targeted) had no effect: its attackers sent no report that differed from their honest one. These runs");
	write_file("a.lua", "local by = parameter('by', 0)\nfunction lie(honest, own) return {own[1] + by} end\n");
	write_file("t.csv", "a,b,c,d\ncat,cat,cat,cat\ncat,dog,dog,dog\n");
	only_first_is_idle("workload: {kind: readings, data: t.csv}\nattacks: [{kind: a.lua, nodes: [0], by: @}]", "0.2",
		"1", "attacks.0 (lua) had no effect");
	only_first_is_idle("attacks: [{kind: sign-flip, count: 2}, {kind: alie, count: 1, @}]", "until: 1 ns", "from: 0 s",
		"attacks.1 (alie) had no effect: its attackers sent no report that differed from their honest one between 0 s");
}

TEST(attacks_on_nodes)
{
	only_first_is_idle(
		"attacks: [{kind: equivocate, nodes: [@]}]", "2", "0", "sent none of the messages that it changes");
	only_first_is_idle("workload: requests\nattacks: [{kind: censor, nodes: [0], item: @}]", "900", "1",
		"(censor) had no effect: its attackers received none of the requests");
	only_first_is_idle(
		"attacks: [{kind: twins, nodes: [1], from: @}]", "900 s", "0 s", "(from 900 s) never took effect");
}

TEST(faults)
{
	only_first_is_idle("faults: [{kind: loss, probability: @}]", "1e-9", "0.05",
		"(loss) had no effect: no message was randomly selected");
	only_first_is_idle("faults: [{kind: corrupt, probability: @}]", "1e-9", "0.05", "(corrupt) had no effect");
	only_first_is_idle("faults: [{kind: duplicate, probability: @}]", "1e-9", "0.5", "(duplicate) had no effect");
	only_first_is_idle("faults: [{kind: partition, groups: [@]}]", "[0, 1, 2, 3]", "[3]", "from one group to another");
	only_first_is_idle("faults: [{kind: crash, nodes: [1], every: @}]", "1000 h", "10 ms", "no random crash occurred");
	only_first_is_idle("protocol: @\nfaults: [{kind: skew, nodes: [1], drift: 1000}]", "none\nworkload: requests",
		"raft", "set no timer and read no clock");
	only_first_is_idle("protocol: raft\nfaults: [{kind: disk, nodes: [1], wipe: on}@]", "",
		", {kind: crash, nodes: [1], from: 200 ms, lasts: 10 ms}", "none of them crashed");
	only_first_is_idle("protocol: raft\nfaults: [{kind: slow-disk, nodes: [1], @}]", "factor: 2", "delay: 1 ms",
		"its `factor` multiplies `protocol.write_delay`, which is 0 by default, and no disk write was slowed down");
}

TEST(rules)
{
	only_first_is_idle("monitor: {kind: cusum, learn: @}", "50", "5",
		"monitor (cusum) had no effect: the run ended while it was still learning");
	only_first_is_idle("workload: {kind: jobs, verify: @}\nscorer: mad", "challenge", "rating",
		"scorer (mad) had no effect: the workload does not score");
	only_first_is_idle("rewards: {kind: proportional, epoch: 1 s}\nfaults: [{kind: crash, nodes: [@]}]", "1, 2", "1",
		"rewards (proportional) had no effect: the run finished no item");
}

#define TRAINING "workload: {kind: fltrain, staleness: 0, quorum: 3}\naggregator: mean\n"

TEST(attackers_that_are_down)
{
	only_first_is_idle("attacks: [{kind: alie, nodes: [2]}]\nfaults: [{kind: crash, nodes: [@]}]", "2", "1",
		"attacks.0 (alie) had no effect: its attackers were down all the time.");
	notes("protocol: raft\nattacks: [{kind: silent, nodes: [2], from: 1 s, until: 2 s}]\n"
		  "workload: {kind: requests, arrivals: 3 /s}\nfaults: [{kind: crash, nodes: [2], from: 0.5 s, until: 2.5 s}]",
		"its attackers were down all the time between 1 s and 2 s");
	notes("attacks: [{kind: targeted, nodes: [2], threshold: 1e9}]\nfaults: [{kind: crash, nodes: [2], lasts: 1 ms}]",
		"differed from their honest one. These runs");
}

TEST(lies_that_a_later_attack_overwrites)
{
	const char *format = "attacks: [{kind: sign-flip, nodes: [1]}, {kind: @}]";
	only_first_is_idle(format, "alie, nodes: [1, 2]", "alie, nodes: [2]",
		"attacks.0 (sign-flip) had no effect: attacks.1 overwrites all its falsified values");
	expect(COLUMN("idle_causes") " | grep -x ''", 0, NULL);
	only_first_is_idle(format, "random, nodes: [1]", "random, nodes: [1], from: 50 ms", "attacks.1 overwrites");
	only_first_is_idle(format, "random, nodes: [1]", "random, nodes: [1], heard_by: half", "attacks.1 overwrites");
	const char *heard =
		"attacks: [{kind: sign-flip, nodes: [1], heard_by: half}, {kind: random, nodes: [1], heard_by: @}]";
	only_first_is_idle(heard, "all", "other-half", "attacks.1 overwrites");
	only_first_is_idle(heard, "half", "other-half", "attacks.1 overwrites");
	only_first_is_idle(
		"attacks: [{kind: sign-flip, nodes: [1], heard_by: [2, 3]}, {kind: random, nodes: [1], heard_by: @}]",
		"[0, 2, 3]", "[0, 3]", "attacks.1 overwrites");
	notes("attacks: [{kind: random, nodes: [1]}, {kind: sign-flip, nodes: [1]}]", NULL);
	notes("workload: {kind: dimweight, reports: sealed, quorum: n}\n"
		  "attacks: [{kind: sign-flip, nodes: [1]}, {kind: alie, nodes: [1]}]",
		NULL);
}

TEST(lies_that_nobody_hears)
{
	const char *wanted = "had no effect: no honest validator receives its falsified values";
	only_first_is_idle("attacks: [{kind: random, count: 3, heard_by: @}]", "other-half", "half", wanted);
	only_first_is_idle("attacks: [{kind: random, count: @, heard_by: half}]", "4", "1", wanted);
	only_first_is_idle("attacks: [{kind: random, nodes: [1], heard_by: [@]}]", "1", "2", wanted);
}

TEST(lies_that_begin_after_the_last_item)
{
	only_first_is_idle("workload: {kind: dimweight, arrivals: {kind: regular, rate: 1 /s}}\n"
					   "faults: [{kind: slow-node, nodes: [0, 1, 2, 3], delay: 3 s}]\n"
					   "attacks: [{kind: random, count: 2, from: @}]",
		"13 s", "5 s", "all items arrived before it began");
}

#define SLOW "faults: [{kind: slow-node, nodes: [3], delay: 300 ms}]\n"

TEST(lies_that_come_too_late)
{
	only_first_is_idle(SLOW "workload: {kind: dimweight, quorum: @}\nattacks: [{kind: random, nodes: [3]}]", "3", "n",
		"attacks.0 (random) had no effect on the decisions, so the results say nothing about the defence: its attackers' reports always came too late");
	only_first_is_idle(SLOW TRAINING "attacks: [{kind: label-flip, nodes: [@]}]", "3", "2",
		"its attackers' gradients always came too late, or not at all. To wait for all of them, set `workload.quorum: n`");
	/* A refused report is missing from the quorum, which is an effect. */
	notes("attacks: [{kind: not-a-number, nodes: [3]}]", NULL);
	notes(TRAINING "attacks: [{kind: not-a-number, nodes: [3]}]", NULL);
}

TEST(an_attack_after_the_last_round)
{
	only_first_is_idle(TRAINING "attacks: [{kind: backdoor, count: 4, from_round: @}]", "12", "11",
		"attacks.0 (backdoor) never took effect: `from_round` is after the end");
}

#define THREE "workload: {kind: dimweight, quorum: 3}\n"

TEST(scorers_with_too_few_reports)
{
	only_first_is_idle("workload: {kind: dimweight, quorum: @}\nscorer: iqr", "3", "4",
		"scorer (iqr) could not reject any bad value, however extreme. With 3 or fewer reports");
	/* Among three gradients, z is at most 1.155, and the score at least 0.75. */
	only_first_is_idle(TRAINING "scorer: {kind: z-score, threshold: @}", "0.74", "0.76", "With 3 or fewer gradients");
	only_first_is_idle(
		THREE "scorer: {kind: reputation, of: @}", "z-score", "mad", "scorer (reputation) could not reject");
	only_first_is_idle(
		THREE "scorer: {kind: reputation, of: z-score, evidence: @}", "score", "decision", "could not reject");
	only_first_is_idle(THREE "scorer: {kind: combined, of: [z-score, @]}", "iqr", "isolation", "could not reject");
	notes(THREE "scorer: {kind: z-score, threshold: 0}\naggregator: weighted-mean", NULL);
	notes(THREE "replications: 2\nscorer: z-score", "could not reject");
	expect("for i in 0 1; do $SYNOD run s.yaml -q --shard $i/2 -o z$i.h5 >/dev/null; done; "
		   "$SYNOD merge z0.h5 z1.h5 -o z.h5",
		0, "With 3 or fewer reports");
}

TEST(rules_without_true_values)
{
	const char *wanted = "aggregator (allora) learned nothing from audits";
	only_first_is_idle("workload: {kind: dimweight, arrivals: 5 /s}\naggregator: allora\naudit: {@}", "share: 0",
		"share: 1, delay: 10 ms", wanted);
	only_first_is_idle("aggregator: {kind: allora, @}", "p: 2", "regrets: [1, 0, 0, 2]", wanted);
	write_file("first.lua", "function aggregate(predictions, faulty, scores, context) return predictions[1] end\n");
	only_first_is_idle("aggregator: first.lua\naudit: {@}", "share: 1, delay: 1 h", "share: 0", "learned nothing");
}

/* `check` has the note with the first settings. With the second, it has only the notes on `attacks.1`, if any. */
static void only_first_is_noted(const char *format, const char *noted, const char *plain, const char *wanted)
{
	const char *gap = strchr(format, '@');
	char text[600];
	snprintf(text, sizeof(text), "protocol: raft\n%.*s%s%s\n", (int)(gap - format), format, noted, gap + 1);
	write_file("s.yaml", text);
	expect("$SYNOD check s.yaml -q", 0, wanted);
	snprintf(text, sizeof(text), "protocol: raft\n%.*s%s%s\n", (int)(gap - format), format, plain, gap + 1);
	write_file("s.yaml", text);
	expect("$SYNOD check s.yaml -q 2>said && ! grep note: said | grep -vF '`attacks.1`'", 0, NULL);
}

TEST(parts_that_mislead_in_training)
{
	only_first_is_noted("validators: 4\nworkload: fltrain\nattacks: [{kind: label-flip, count: @}, "
						"{kind: targeted, count: 1, factor: 5}]",
		"0", "1", "multiplying gradients by 5 ");
	only_first_is_noted("validators: 4\nworkload: fltrain\nattacks: [{kind: targeted, @}]", "count: 1",
		"count: 1, offset: 2", "attacks.0: `targeted` is weak in training, since multiplying gradients by 1.5");
	only_first_is_noted("validators: 4\nworkload: fltrain\nattacks: [{kind: targeted, count: 1, factor: @}]", "3",
		"100", "multiplying gradients by 3 ");
	only_first_is_noted("validators: 4\nworkload: fltrain\nattacks: [{kind: inflation, count: 1, share: @}]", "0.2",
		"-2", "multiplying gradients by 1.2 ");
	only_first_is_noted("validators: 4\nworkload: fltrain\nmonitor: @", "page-hinkley", "adwin",
		"monitor: `page-hinkley` also accuses honest nodes in training");
}

TEST(parts_that_slow_a_training)
{
#define LARGE "validators: 16\nprotocol: raft\nworkload: {kind: fltrain, model: mlp, hidden: 2000"
	expect(
		"printf '" LARGE
		"}\nattacks: [{kind: adaptive, count: 2}]\naggregator: phocas.lua\nrewards: proportional\n' >s.yaml; cp $SOURCE/scenarios/lua/phocas.lua .; $SYNOD check s.yaml -q 2>out && "
		"grep 'adaptive. is slow.* 39[0-9][0-9] minutes.*search: quick' out && grep 'aggregator.* is slow' out && grep 'proportional. is slow' out && ! grep evaluate_every out",
		0, NULL);
	expect("printf '" LARGE
		   ", test_rows: 1500}\n' >s.yaml; $SYNOD check s.yaml -q 2>&1 | grep 'is slow.*evaluate_every'",
		0, NULL);
	expect_prose("$SYNOD check s.yaml -q --set workload.evaluate_every=10", "");
	expect_prose(
		"printf 'validators: 5\nprotocol: raft\nworkload: {kind: fltrain, rounds: 2}\nattacks: [{kind: adaptive, count: 1}]\n' >s.yaml; $SYNOD check s.yaml -q",
		"");
	expect_prose("$SYNOD check s.yaml -q --set aggregator=geometric-median", "");
	expect("$SYNOD check s.yaml -q --set aggregator=phocas.lua 2>&1 | grep 'adaptive. is slow'", 0, NULL);
}

/* `prose` is all that the command says with the other setting. */
static void only_first_says(const char *command, const char *other_setting, const char *words, const char *prose)
{
	char line[400];
	snprintf(line, sizeof(line), "$SYNOD %s s.yaml -q 2>&1 | grep '%s'", command, words);
	expect(line, 0, NULL);
	snprintf(line, sizeof(line), "$SYNOD %s s.yaml -q --set '%s'", command, other_setting);
	expect_prose(line, prose);
}

TEST(deadlines_and_networks_that_mislead_in_training)
{
	write_file("s.yaml",
		"validators: 1\nprotocol: central\nnetwork: {latency: 30 ms}\nworkload: {kind: fltrain, server: plain, population: 20, rounds: 3, patience: 2, answers: {dropout: 0.3, time: 3 s}}\n");
	only_first_says("check", "workload.population=none", "does not delay", "[note] [note]");
	write_file("s.yaml",
		"validators: 9\nprotocol: exchange\nworkload: {kind: fltrain, rounds: 30}\nattacks: [{kind: adaptive, count: 1, about: model}]\n");
	only_first_says("check", "attacks.0.about=step", "is slow", "");
}

TEST(rules_that_assume_no_liar)
{
	only_first_is_noted("validators: 3\nfaulty: 1\nworkload: dimweight\naggregator: {kind: @}", "multi-krum", "median",
		"`multi-krum` removes nothing and takes the mean, because its f is 0 with so few validators; add");
	only_first_is_noted("validators: @\nworkload: dimweight\naggregator: {kind: median, before: [clipping, nnm]}", "2",
		"3", "`nnm` removes nothing");
	only_first_is_noted(
		"validators: 7\nworkload: dimweight\naggregator: {kind: mda, faulty: 0}\nattacks: [{kind: random, count: @}]",
		"1", "0", "because `aggregator.faulty` is 0");
	write_file("three.csv", "truth,a,b,c\n1,1,1.1,0.9\n2,2.1,2,1.9\n3,3,2.9,3.1\n");
	expect("$SYNOD new three --data three.csv >/dev/null && cat three.yaml", 0, "aggregator: [mean, median]");
	expect("cut -d, -f1-3 three.csv >two.csv && $SYNOD new two --data two.csv >/dev/null && cat two.yaml", 0,
		"aggregator: [mean, median]");
}

TEST(items_with_too_few_sources_for_a_liar)
{
	write_file("few.csv", "truth,a,b,c,d\n5,5,6,,\n5,,,5,9\n");
	write_file("all.csv", "truth,a,b,c,d\n5,5,6,9,\n5,5,4,5,9\n");
	const char *wanted = "aggregator (trimmed-mean) simply took the mean";
	only_first_is_idle("workload: {kind: readings, data: @.csv}\naggregator: trimmed-mean", "few", "all", wanted);
	only_first_is_idle("workload: {kind: readings, data: few.csv}\naggregator: @", "trimmed-mean", "median", wanted);
}

/* Multi-Krum would decide nothing with `faulty: 1`, for which it needs five reports. */
TEST(three_sources_can_be_too_few_for_a_liar)
{
	write_file("gaps.csv", "truth,a,b,c,d,e,f,g\n5,5,6,4,,,,\n5,,,,,5,9,6\n");
	write_file("s.yaml", "protocol: central\nworkload: {kind: readings, data: gaps.csv}\naggregator: multi-krum\n");
	expect("COLUMNS=999 " RUN "2>&1 | grep 'simply took the mean' >said; cat said", 0, "too few sources");
	expect("grep -c 'faulty: 1' said", 1, "0\n");
}

TEST(baselines_get_no_note)
{
	notes("attacks: [{kind: targeted, count: 0, from: 900 s}, {kind: honest, count: 1}]", NULL);
	notes("faults: [{kind: loss, probability: 0}]\nsweep: {faults.0.probability: [0, 0.05]}", NULL);
	notes("faults: [{kind: loss, probability: 0}]", "(loss) had no effect");
}

/* One run in which the part acts is enough for its point. */
TEST(notes_name_points_and_survive_shards)
{
	const char *wanted = "note: faults.0.probability 1e-9: faults.0 (loss) had no effect";
	notes("replications: 4\nfaults: [{kind: loss, probability: 0}]\nsweep: {faults.0.probability: [1e-9, 0.001]}",
		wanted);
	expect(
		IDLE_PARTS " | grep '^\\(faults.0/\\)\\{4\\}.*faults.0' | grep -v '\\(faults.0/\\)\\{7\\}faults.0'", 0, NULL);
	expect(
		"for i in 0 1; do $SYNOD run s.yaml -q --shard $i/2 -o $i.h5 >/dev/null; done; $SYNOD merge 0.h5 1.h5 -o m.h5",
		0, wanted);
}

TEST(asynchrony_at_random_needs_no_leader)
{
	expect("sed '/enter(/d' $SOURCE/scenarios/lua/two-phase-commit.lua >p.lua", 0, NULL);
	notes("protocol: p.lua\nfaults: [{kind: asynchrony}]", "against-leaders needs a leader, but `lua` has none");
	expect(IDLE_PARTS, 0, "faults.0");
	notes("protocol: p.lua\nworkload: requests\nfaults: [{kind: asynchrony, schedule: at-random, delay: 1 s}]", NULL);
	expect(COLUMN("simulated_s") " | awk '{exit $1 < 3}'", 0, NULL);
}

TEST(a_chosen_kpi_without_values_is_explained)
{
	notes("", NULL);
	expect(RUN "--kpi gas", 0,
		"no run has a value of `gas`, so check whether this KPI applies to your scenario. Its definition is: total gas used by the ordered transactions, if `costs.block_gas`");
}
