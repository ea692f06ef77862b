/* A part that changes nothing in any run of a point gets a note, and no other part does. */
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
	snprintf(text, sizeof(text), "validators: 4\nstop: {items: 12}\n%s%s%s\n",
		strstr(keys, "protocol:") == NULL ? "protocol: pbft\n" : "",
		strstr(keys, "workload:") == NULL ? "workload: dimweight\npredictor: oracle\n" : "", keys);
	write_file("s.yaml", text);
	if (wanted != NULL) {
		expect(RUN, 0, wanted);
	} else {
		expect(RUN ">out 2>&1 && ! grep 'had no effect\\|never took' out || cat s.yaml out /none", 0, NULL);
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

TEST(attacks_on_predictions)
{
	only_first_is_idle("attacks: [{kind: targeted, count: 1, threshold: @}]", "1e9", "0",
		"attacks.0 (targeted) had no effect: its attackers sent no report that differed from their honest one. Check");
	write_file("a.lua", "local by = parameter('by', 0)\nfunction lie(honest, own) return {own[1] + by} end\n");
	write_file("t.csv", "a,b,c,d\ncat,cat,cat,cat\ncat,dog,dog,dog\n");
	only_first_is_idle("workload: {kind: readings, data: t.csv}\nattacks: [{kind: a.lua, nodes: [0], by: @}]", "0.2",
		"1", "attacks.0 (lua) had no effect");
	only_first_is_idle("attacks: [{kind: sign-flip, count: 1}, {kind: alie, count: 1, @}]", "until: 1 ns", "from: 0 s",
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
	only_first_is_idle("faults: [{kind: loss, probability: @}]", "1e-9", "0.05", "(loss) had no effect: it drew no");
	only_first_is_idle("faults: [{kind: corrupt, probability: @}]", "1e-9", "0.05", "(corrupt) had no effect");
	only_first_is_idle("faults: [{kind: duplicate, probability: @}]", "1e-9", "0.5", "(duplicate) had no effect");
	only_first_is_idle("faults: [{kind: partition, groups: [@]}]", "[0, 1, 2, 3]", "[3]", "from one group to another");
	only_first_is_idle("faults: [{kind: crash, nodes: [1], every: @}]", "1000 h", "10 ms", "no crash was drawn");
	only_first_is_idle("protocol: @\nfaults: [{kind: skew, nodes: [1], drift: 1000}]", "none\nworkload: requests",
		"raft", "set no timer and read no clock");
	only_first_is_idle("protocol: raft\nfaults: [{kind: disk, nodes: [1], wipe: on}@]", "",
		", {kind: crash, nodes: [1], from: 200 ms, lasts: 10 ms}", "none of them crashed");
	only_first_is_idle("protocol: raft\nfaults: [{kind: slow-disk, nodes: [1], @}]", "factor: 2", "delay: 1 ms",
		"no write of its validators took longer");
}

TEST(rules)
{
	only_first_is_idle(
		"monitor: {kind: cusum, learn: @}", "50", "5", "monitor (cusum) had no effect: it was never called");
	only_first_is_idle("workload: {kind: jobs, verify: @}\nscorer: mad", "challenge", "rating",
		"scorer (mad) had no effect: it was never called");
	only_first_is_idle("rewards: {kind: proportional, epoch: 1 s}\nfaults: [{kind: crash, nodes: [@]}]", "1, 2", "1",
		"rewards (proportional) had no effect: it was never called, because no item was closed");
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
		"no run has a value of `gas`, which means: gas used by ordered transactions if `costs.block_gas`");
}
