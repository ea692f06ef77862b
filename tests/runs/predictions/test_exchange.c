/* The exchange of values, and approximate agreement. The expected values come from independent programs in Python. */
#include "study.h"

#include "studies/explore.h"
#include "workloads/rules.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static char folder[] = "/tmp/synod-exchange-XXXXXX";
static char paths[3][80];
enum { TABLE, LINKS, SCRIPT };

static const char *write_file(int which, const char *text)
{
	FILE *file = fopen(paths[which], "w");
	assert_non_null(file);
	fputs(text, file);
	fclose(file);
	return paths[which];
}

static int make_folder(void **state)
{
	assert_non_null(mkdtemp(folder));
	for (int i = 0; i < 3; i++) {
		snprintf(paths[i], sizeof(paths[i]), "%s/%d.%s", folder, i, i == SCRIPT ? "lua" : "csv");
		write_file(i, "");
	}
	write_file(LINKS, "a,b\n0,1\n0,2\n1,2\n2,3\n3,4\n3,5\n4,5\n");
	return 0;
}

static int remove_folder(void **state)
{
	return unlink(paths[TABLE]) | unlink(paths[LINKS]) | unlink(paths[SCRIPT]) | rmdir(folder);
}

ALL_TESTS_WITH(make_folder, remove_folder);

/* Runs n items, in each of which validator i has the i-th of these values. Item i has the client i, if that is in no fault. */
static struct outcome *run_on(const char *values, int n, const char *protocol, const char *more)
{
	char text[2000] = "s0";
	for (int i = 1; i < n; i++) {
		snprintf(text + strlen(text), 20, ",s%d", i);
	}
	for (int i = 0; i < n; i++) {
		snprintf(text + strlen(text), 100, "\n%s", values);
	}
	return run_text("validators: %d\nprotocol: %s\nrecord: [decisions]\n%s\n"
					"workload: {kind: readings, data: %s, classes: off, arrivals: {kind: regular, rate: 1 /s}}\n",
		n, protocol, more, write_file(TABLE, text));
}

static double output_of(const struct outcome *outcome, size_t validator)
{
	for (size_t row = 0; row < n_rows(outcome, TABLE_DECISIONS); row++) {
		if (int_at(outcome, TABLE_DECISIONS, row, "client") == (int64_t)validator) {
			return real_at(outcome, TABLE_DECISIONS, row, "value");
		}
	}
	return NAN; /* a liar answers no item */
}

#define SIX "0,12,36,24,60,48"
#define RING "network: {topology: ring, latency: 10 ms}\n"
#define DISSENSUS(epsilon) "\nattacks: [{kind: dissensus, nodes: [2], epsilon: " #epsilon "}]"
#define LIAR NAN

static const char *on_graph(bool is_ring, const char *more, char text[400])
{
	snprintf(text, 400, "network: {topology: {kind: edges, file: %s}}\n%s", paths[LINKS], more);
	if (is_ring) {
		snprintf(text, 400, RING "%s", more);
	}
	return text;
}

TEST(one_step_on_a_ring_and_on_a_dumbbell)
{
	static const struct {
		const char *rule;
		double ring[6], dumbbell[6];
	} rows[] = {
		{"aggregator: mean", {20, 16, 24, 40, 44, 36}, {13, 14, 18, 42, 47, 46}},
		{"aggregator: {kind: clipped-gossip, tau: 18}", {10, 14, 26, 34, 50, 46}, {8.5, 12.5, 24, 36, 51.5, 47.5}},
		{"aggregator: {kind: trimmed-mean, faulty: 1}", {12, 12, 24, 36, 48, 48}, {12, 12, 18, 42, 48, 48}},
		{"aggregator: {kind: monna, faulty: 1}", {6, 6, 30, 30, 54, 54}, {6, 6, 24, 36, 54, 54}},
		{"aggregator: mean" DISSENSUS(1), {20, 12, LIAR, 24, 44, 36}, {0, 12, LIAR, 24, 47, 46}},
		{"aggregator: {kind: clipped-gossip, tau: 18}" DISSENSUS(2), {10, 14, LIAR, 24, 50, 46},
			{-.5, 12.5, LIAR, 28.5, 51.5, 47.5}},
		/* Only validator 3 hears the lie. */
		{"aggregator: mean\nattacks: [{kind: dissensus, nodes: [2], heard_by: [3]}]", {20, 16, LIAR, 24, 44, 36},
			{13, 14, LIAR, 24, 47, 46}},
		/* An automatic f is 1 among three or four values. */
		{"aggregator: trimmed-mean", {12, 12, 24, 36, 48, 48}, {12, 12, 18, 42, 48, 48}},
	};
	for (size_t i = 0; i < 2 * sizeof(rows) / sizeof(rows[0]); i++) {
		char text[400];
		const double *wanted = i % 2 == 0 ? rows[i / 2].ring : rows[i / 2].dumbbell;
		struct outcome *outcome = run_on(SIX, 6, "exchange", on_graph(i % 2 == 0, rows[i / 2].rule, text));
		for (size_t k = 0; k < 6; k++) {
			if (fabs(output_of(outcome, k) - wanted[k]) > 1e-12) {
				fail_msg("%s: validator %zu has %g, not %g", text, k, output_of(outcome, k), wanted[k]);
			}
		}
		assert_run(outcome, "completed", i % 2 == 0 ? "messages_per_item = 12" : "messages_per_item = 14");
	}
}

TEST(equal_weights_ignore_the_peers_of_peers)
{
	char text[400];
	struct outcome *outcome = run_on(
		SIX, 6, "{kind: exchange, weights: equal}", on_graph(false, "aggregator: mean", text));
	assert_near(output_of(outcome, 0), 16, 1e-12);
	outcome_close(outcome);
}

TEST(clipping_shortens_whole_vectors)
{
	struct outcome *outcome = run_text("protocol: exchange\naggregator: {kind: clipped-gossip, tau: 5}\n"
									   "workload: {kind: readings, data: %s, vector: 2, classes: off}\n",
		write_file(TABLE, "a,b,c,truth\n0,6,0,1\n0,8,3,2.3333333333333335\n"));
	assert_run(outcome, "completed", "row_mae = 0 +- 1e-12");
}

/* The share of the distance from the average that ten steps leave, from x_i = i. */
static double distance_left(const char *values, int n, const char *more)
{
	struct outcome *outcome = run_on(values, n, "{kind: exchange, rounds: 10}", more);
	const double mean = (n - 1) / 2.;
	double before = 0, after = 0, sum = 0;
	for (int i = 0; i < n; i++) {
		const double output = output_of(outcome, (size_t)i);
		before += (i - mean) * (i - mean);
		after += (output - mean) * (output - mean);
		sum += output;
	}
	assert_near(sum / n, mean, 1e-12);
	outcome_close(outcome);
	return sqrt(after / before);
}

TEST(the_mean_keeps_the_average_and_shrinks_distances)
{
	char text[400];
	assert_near(distance_left("0,1,2,3,4,5,6,7,8,9", 10, RING "aggregator: mean"), .204089, 1e-6);
	assert_near(distance_left("0,1,2,3,4,5", 6, on_graph(false, "aggregator: mean", text)), .297855, 1e-6);
	assert_near(distance_left("0,1,2,3,4,5", 6, "aggregator: mean"), 0, 1e-12);
}

TEST(churn_keeps_the_average_and_mixes_faster)
{
	struct outcome *outcome = run_text(
		"protocol: {kind: exchange, rounds: 60}\n" RING "aggregator: mean\n"
		"faults: [{kind: churn, every: 3 ms}]\nworkload: {kind: readings, data: %s, classes: off}\n",
		write_file(TABLE, "truth,a,b,c,d,e,f,g,h,i,j\n4.5,0,1,2,3,4,5,6,7,8,9\n"));
	assert_run(outcome, "completed", "mae = 0 +- 1e-7, values_missed = 0");
}

TEST(under_churn_no_value_of_an_isolated_validator_is_mixed)
{
	struct outcome *outcome = run_on("5,5,5,5,5,5,900", 7, "{kind: exchange, rounds: 20, deadline: 30 ms}",
		"network: {topology: ring, latency: {kind: exponential, mean: 20 ms}}\naggregator: mean\n"
		"faults: [{kind: isolate, nodes: [6]}, {kind: churn, every: 5 ms}]");
	for (size_t i = 0; i < 6; i++) {
		assert_near(output_of(outcome, i), 5, 1e-12);
	}
	outcome_close(outcome);
}

TEST(turning_a_ring_with_its_colluder_changes_nothing)
{
	static const char *const turned[] = {"7,1,30,12,90,4", "4,7,1,30,12,90", "90,4,7,1,30,12", "12,90,4,7,1,30"};
	double first = 0;
	for (int i = 0; i < 4; i++) {
		char more[200];
		snprintf(more, sizeof(more), RING "aggregator: mean\nattacks: [{kind: alie, z: 2, nodes: [%d]}]", i);
		struct outcome *outcome = run_on(turned[i], 6, "{kind: exchange, rounds: 4}", more);
		first = i == 0 ? kpi(outcome, "disagreement") : first;
		assert_near(kpi(outcome, "disagreement"), first, 1e-9);
		outcome_close(outcome);
	}
}

static struct outcome *run_script(const char *body, const char *protocol)
{
	char script[400], rule[200], text[400];
	snprintf(script, sizeof(script), "function aggregate(values, faulty, scores, context) %s end", body);
	snprintf(rule, sizeof(rule), "aggregator: {kind: lua, file: %s}", write_file(SCRIPT, script));
	return run_on(SIX, 6, protocol, on_graph(false, rule, text));
}

TEST(a_rule_in_lua_knows_its_validator_round_value_and_weights)
{
	static const double clipped[] = {8.5, 12.5, 24, 36, 51.5, 47.5};
	struct outcome *clipping = run_script(
		"local x = context.own for i, value in ipairs(values) do "
		"x = x + context.reports[i].weight * math.max(-18, math.min(18, value - context.own)) end return x",
		"exchange");
	struct outcome *naming = run_script("return 10 * context.validator + context.round", "{kind: exchange, rounds: 3}");
	for (size_t i = 0; i < 6; i++) {
		assert_near(output_of(clipping, i), clipped[i], 1e-12);
		assert_near(output_of(naming, i), 10. * (double)i + 2, 0);
	}
	outcome_close(clipping);
	outcome_close(naming);
	assert_run(run_script("return context.own + context.reports[1].weight * values[1]",
				   "{kind: exchange, rounds: 2}\nattacks: [{kind: adaptive, nodes: [1], steps: 1}]"),
		"completed", "decided = 6");
}

TEST(a_rule_in_lua_has_a_memory_at_each_validator)
{
	char text[200];
	snprintf(text, sizeof(text), RING "aggregator: %s",
		write_file(SCRIPT,
			"function aggregate(values, f, weights, context)\n"
			"  context.memory.calls = (context.memory.calls or 0) + 1\n"
			"  return context.memory.calls + 100 * #values + 1000 * f + weights[1]\nend\n"));
	struct outcome *outcome = run_on(SIX, 6, "{kind: exchange, rounds: 2}", text);
	assert_near(output_of(outcome, 4), 10 + 300 + 1. / 3, 1e-12);
	outcome_close(outcome);
}

/* --- Waiting --- */

#define CRASH RING "aggregator: mean\nfaults: [{kind: crash, nodes: [5]}]"
#define SLOW(from, to, delay) "{kind: rule, from_nodes: " from ", to_nodes: " to ", action: delay, delay: " delay "}"

TEST(without_a_deadline_a_crash_stalls_its_peers)
{
	struct outcome *outcome = run_on(SIX, 6, "exchange", CRASH);
	assert_non_null(strstr(outcome->summary.notes, "protocol.deadline"));
	assert_run(outcome, "stalled", "decided = 3");
}

TEST(at_the_deadline_the_weight_of_a_missing_value_stays_at_home)
{
	struct outcome *outcome = run_on(SIX, 6, "{kind: exchange, deadline: 50 ms}", CRASH);
	assert_near(output_of(outcome, 0), 4, 1e-12);
	assert_run(outcome, "completed", "latency_max_s = .05 +- 1e-9, values_missed = .2 +- 1e-9");
}

TEST(a_value_that_arrives_at_the_deadline_counts)
{
	assert_run(run_on(SIX, 6, "{kind: exchange, deadline: 10 ms, rounds: 3}", RING), "completed", "values_missed = 0");
}

TEST(a_late_value_counts_in_the_next_round)
{
	struct outcome *outcome = run_on("0,90", 2, "{kind: exchange, deadline: 50 ms, rounds: 2}",
		"aggregator: mean\nnetwork: {latency: 10 ms}\nfaults: [" SLOW("[1]", "[0]", "60 ms") "]");
	assert_near(output_of(outcome, 0), 22.5, 0); /* the newer of two values that come in its second round */
	outcome_close(outcome);
	outcome = run_on(
		"0,90", 2, "{kind: exchange, deadline: 50 ms, rounds: 2}", "aggregator: mean\nnetwork: {latency: 70 ms}");
	assert_near(output_of(outcome, 0), 45, 0);
	assert_run(outcome, "completed", "values_missed = 1");
}

/* The paused validator is far from validator 0, and keeps all rounds in memory. */
TEST(an_older_value_is_dropped_wherever_the_slowest_validator_is)
{
	static const char *const faults[] = {"", "faults: [{kind: pause, nodes: [3], from: 1 ms, until: 500 ms}]"};
	for (size_t i = 0; i < 2; i++) {
		char text[200];
		snprintf(text, sizeof(text), RING "aggregator: mean\n%s", faults[i]);
		struct outcome *outcome = run_on(SIX, 6, "{kind: exchange, deadline: 4 ms, rounds: 20}", text);
		assert_near(output_of(outcome, 0), 0, 0);
		assert_non_null(strstr(outcome->summary.notes, "in time"));
		assert_run(outcome, "completed", i == 0 ? "rounds_unmixed = 1" : "rounds_unmixed > 0.8");
	}
}

/* Each validator sends 20 values to 2 peers, and the one that restarts repeats its first. */
TEST(after_a_restart_a_validator_skips_no_round_of_an_item)
{
	assert_run(run_text("validators: 3\nprotocol: {kind: exchange, deadline: 20 ms, rounds: 20}\n" RING
						"workload: {kind: readings, data: %s, classes: off}\n"
						"faults: [{kind: crash, nodes: [2], from: 5 ms, until: 200 ms}]\n",
				   write_file(TABLE, "a,b,c\n1,2,3\n")),
		"completed", "messages = 122");
}

/* Each validator waits for all peers, and colluders and lone liars get their lies in different ways. */
TEST(lies_with_varying_delays_stay_the_same_on_a_full_topology)
{
	double losses[2];
	for (int i = 0; i < 2; i++) {
		struct outcome *outcome = run_text(
			"validators: 7\nprotocol: %s\naggregator: mean\n"
			"network: {latency: {kind: lognormal, median: 20 ms, sigma: 0.5}}\n"
			"workload: {kind: fltrain, rounds: 6, optimiser: sgd%s}\n"
			"attacks: [{kind: alie, nodes: [1, 4], z: 2}, {kind: sign-flip, nodes: [4, 5]}]\n",
			i == 0 ? "exchange" : "central", i == 0 ? "" : ", quorum: n");
		losses[i] = kpi(outcome, "loss");
		outcome_close(outcome);
	}
	assert_true(fabs(losses[0] - losses[1]) < 1e-5);
}

TEST(notes_name_what_the_exchange_lacked)
{
	struct outcome *outcome = run_on(
		SIX, 6, "{kind: approximate, rule: asynchronous, rounds: 5}", "faults: [{kind: loss, probability: 0.5}]");
	assert_non_null(strstr(outcome->summary.notes, "never retransmits"));
	outcome_close(outcome);
	assert_run(run_text("protocol: {kind: approximate, distance: 0.01, range: 64}\n"
						"workload: {kind: readings, data: %s, classes: off}\n",
				   write_file(TABLE, "a,b,c,d\n4,5,6,7\n,,6,7\n")),
		"unsafe: more than f reports were missing", "safety_violations > 0");
}

#define LIARS(nodes) "\nattacks: [{kind: sign-flip, nodes: [" nodes "]}]"
#define THIRD_DOWN "\nfaults: [{kind: crash, nodes: [3]}]"
#define SOON "{kind: exchange, rounds: 9, deadline: 90 ms}"

TEST(notes_name_what_a_neighbourhood_lacks)
{
	static const struct {
		const char *values, *protocol, *more, *note; /* NULL: there is no note */
	} rows[] = {
		{SIX, "exchange", RING "aggregator: median" LIARS("1, 4"), NULL},
		{SIX, "exchange", RING "aggregator: median" LIARS("1, 3"), "validator 2 had 2 attackers among 2 peers"},
		{SIX, "exchange", RING "aggregator: {kind: trimmed-mean, faulty: 0}" LIARS("1"), "`aggregator.faulty`"},
		{SIX, "exchange", RING "aggregator: {kind: trimmed-mean, faulty: 1}" LIARS("1"), NULL},
		{SIX, "{kind: approximate, rounds: 1}", LIARS("1"), NULL},
		{SIX, "{kind: approximate, rounds: 1}", LIARS("1, 2"), "tolerates (`faulty` = "},
		{"1,2,3,4,5,6\n1,2,3,,5,6", "exchange", RING "aggregator: median" LIARS("1"), "Gaps in the data are the cause"},
		{SIX, SOON, RING "aggregator: median" LIARS("1") THIRD_DOWN, "Crashes are the cause"},
		{SIX, "{kind: exchange, wait: 1}", RING "aggregator: median" LIARS("1"), "lost or late"},
		{"1,2,3,4,5,6\n1,2,3,,5,6", "{kind: exchange, weights: equal}", "aggregator: mean", NULL},
		{SIX, SOON, RING THIRD_DOWN, NULL},
	};
	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		struct outcome *outcome = run_on(rows[i].values, 6, rows[i].protocol, rows[i].more);
		const char *notes = outcome->summary.notes;
		if (!rows[i].note ? *notes != '\0' : !strstr(notes, rows[i].note)) {
			fail_msg("row %zu has the notes: %s", i, notes);
		}
		outcome_close(outcome);
	}
}

TEST(an_exchange_has_no_honest_decision)
{
	static const char *const protocols[] = {"exchange", "{kind: approximate, rounds: 3}", "pbft"};
	for (size_t i = 0; i < 3; i++) {
		struct outcome *outcome = run_on(SIX, 6, protocols[i], "aggregator: median");
		assert_true((isnan(kpi(outcome, "shift")) != 0) == (i < 2));
		outcome_close(outcome);
	}
}

TEST(a_number_of_peers_leaves_out_the_slowest)
{
	struct outcome *outcome = run_on("0,3,6,900", 4, "{kind: exchange, wait: 2, weights: equal}",
		"aggregator: mean\nnetwork: {latency: 10 ms}\nfaults: [" SLOW("[3]", "[0, 1, 2]", "5 ms") "]");
	assert_near(output_of(outcome, 1), 3, 1e-12);
	assert_run(outcome, "completed", "latency_max_s = .01 +- 1e-9");
	assert_run(run_on(SIX, 6, "{kind: exchange, wait: 0}", ""), "completed", "messages = 0, disagreement = 60");
}

TEST(a_stated_f_holds_also_if_the_rule_then_has_too_few_values)
{
	struct outcome *outcome = run_on(SIX, 6, "exchange", RING "aggregator: {kind: trimmed-mean, faulty: 2}");
	assert_non_null(strstr(outcome->summary.notes, "rounds_unmixed"));
	assert_run(outcome, "completed", "rounds_unmixed = 1, disagreement = 60");
}

TEST(a_validator_without_a_report_learns_from_its_peers)
{
	struct outcome *outcome = run_text(
		"protocol: {kind: exchange, rounds: 2}\naggregator: mean\nrecord: [decisions]\n" RING
		"workload: {kind: readings, data: %s, classes: off}\n",
		write_file(TABLE, "a,b,c,d,e,f\n,2,4,,,6\n1,1,1,1,1,1\n"));
	assert_near(output_of(outcome, 0), (4 + 8. / 3 + 6) / 3, 1e-12);
	assert_int_equal(int_at(outcome, TABLE_DECISIONS, 0, "predictions"), 3);
	assert_run(outcome, "completed", "decided = 2");
}

TEST(values_take_bandwidth)
{
	assert_run(run_on("0,1", 2, "{kind: exchange, rounds: 3}", "network: {latency: 10 ms, bandwidth: 1 kbit/s}"),
		"completed", "bytes_per_item = 240, latency_mean_s > 0.96");
}

/* --- Approximate agreement --- */

/* The liars pull the lower half of the honest validators down, and the others up. */
#define SPLIT(liars, low, high) \
	"attacks: [{kind: inflation, nodes: " liars ", share: 0, offset: -1e9, heard_by: " low "}, " \
	"{kind: inflation, nodes: " liars ", share: 0, offset: 1e9, heard_by: " high "}]\n"
#define FOUR "0,16,64,0", 4, SPLIT("[3]", "[0, 1]", "[2]")
#define SEVEN "0,0,0,64,64,0,0", 7, SPLIT("[5, 6]", "[0, 1, 2]", "[3, 4]")
#define OF_SIX "0,8,16,32,64,0", 6, SPLIT("[5]", "[0, 1, 2]", "[3, 4]")
#define LAST(from, to) SLOW(from, to, "1 s")

TEST(the_worst_cases_of_the_rules)
{
	static const struct {
		const char *protocol, *values;
		int n;
		const char *more;
		double ranges[3];
	} rows[] = {
		{"exchange", FOUR "aggregator: midpoint", {32, 8, 1. / 16}},
		{"approximate", OF_SIX, {16, 1, 1. / 16384}},
		{"approximate", SEVEN, {32, 8, 1. / 16}},
		{"exchange", SEVEN "aggregator: select", {32, 8, 1. / 16}},
		{"exchange", SEVEN "aggregator: trimmed-mean", {42.666667, 18.962963, 1.109858}},
		{"exchange", SEVEN "aggregator: median", {64, 64, 64}},
		{"approximate, rule: asynchronous", OF_SIX "faults: [" LAST("[4]", "[0, 1, 2]") ", " LAST("[0]", "[3, 4]") "]",
			{32, 8, 1. / 16}},
		{"approximate, rule: asynchronous", "0,0,64,64,0", 5,
			SPLIT("[4]", "[0, 1]", "[2, 3]") "faulty: 1\nfaults: [" LAST("[3]", "[0, 1]") ", " LAST(
				"[0]", "[2, 3]") "]",
			{64, 64, 64}},
	};
	for (size_t i = 0; i < 3 * sizeof(rows) / sizeof(rows[0]); i++) {
		char protocol[100];
		snprintf(protocol, sizeof(protocol), "{kind: %s, rounds: %d}", rows[i / 3].protocol, (int[]){1, 3, 10}[i % 3]);
		struct outcome *outcome = run_on(rows[i / 3].values, rows[i / 3].n, protocol, rows[i / 3].more);
		if (!(fabs(kpi(outcome, "disagreement") / rows[i / 3].ranges[i % 3] - 1) < 1e-6)) {
			fail_msg("%s, row %zu: the range is %.9g", protocol, i / 3, kpi(outcome, "disagreement"));
		}
		assert_run(outcome, "completed", "outside_honest = 0");
	}
}

static struct outcome *run_split(const char *protocol, const char *values, int n, const char *more)
{
	return run_on(values, n, protocol, more);
}

TEST(rounds_follow_from_the_distance)
{
	assert_run(run_split("{kind: approximate, range: 64, distance: 1}", OF_SIX), "completed", "messages_per_item = 90");
	assert_run(
		run_split("{kind: approximate, range: 64, distance: 0.99}", OF_SIX), "completed", "messages_per_item = 120");
	assert_run(run_split("{kind: approximate, rule: asynchronous, range: 64, distance: 1}", OF_SIX), "completed",
		"messages_per_item = 180");
	assert_run(run_on("1,2,4", 3, "{kind: approximate, range: 64, distance: 1e-9}", ""), "completed",
		"messages_per_item = 6, disagreement = 0");
}

TEST(the_invariants_break)
{
	assert_run(run_split("{kind: approximate, rounds: 2, distance: 1}", OF_SIX), "unsafe: closeness broken",
		"disagreement = 4");
	assert_run(
		run_split("{kind: approximate, range: 16, distance: 1}", OF_SIX), "unsafe: exceed `range`", "disagreement = 4");
	assert_run(run_split("{kind: exchange, distance: 1e300}", OF_SIX), "completed", "safety_violations = 0");
	assert_run(run_split("{kind: exchange, distance: 1e300}", FOUR "aggregator: mean"), "unsafe: honest-range broken",
		"decided = 4");
	assert_run(
		run_split("{kind: approximate, rounds: 1}", SEVEN "faulty: 1"), "unsafe: honest-range broken", "decided = 7");
}

/* Only validator 2 hears the lie of validator 1, and takes the mean of 1, 42, 3 and 6, which is 13. */
TEST(a_later_crash_hides_nothing)
{
	const char *more = "aggregator: mean\nattacks: [{kind: targeted, nodes: [1], offset: 40, heard_by: [2]}]\n"
					   "faults: [{kind: crash, nodes: [2], from: 500 s}]";
	assert_run(run_on("1,2,3,6", 4, "{kind: exchange, distance: 1e300}", more), "unsafe: honest-range broken",
		"divergence = 1");
	struct outcome *outcome = run_on("1,2,3,6", 4, "exchange", more);
	assert_true(output_of(outcome, 2) == 13);
	assert_run(outcome, "completed", "disagreement = 10");
}

/* The liar is silent towards validator 1, which therefore sends its second value later than the others. */
TEST(a_validator_that_has_waited_is_heard_by_those_that_have_not)
{
	assert_run(run_on("0,16,64,0", 4, "{kind: approximate, rounds: 3, deadline: 50 ms}",
				   "network: {latency: 10 ms}\nfaults: [{kind: rule, from_nodes: [3], to_nodes: [1], action: drop}]"),
		"completed", "values_missed = 0.08333333 +- 1e-8");
}

TEST(parts_that_need_a_log_are_refused)
{
	static const char *const unfit[] = {
		"workload: kv",
		"workload: jobs",
		"workload: {kind: dimweight, per_kg: 1 ether}",
		"workload: {kind: dimweight, disputes: on}",
		"workload: {kind: vector, reports: sealed}",
		"workload: {kind: vector, validation: tolerance}",
		"workload: {kind: readings, data: digits, probabilities: on}",
		"workload: {kind: fltrain, compression: top-k}",
		"workload: {kind: fltrain, sessions: 2}",
		"workload: fltrain\naggregator: fltrust",
		"workload: dimweight\nscorer: reputation",
		"workload: vector\nrewards: proportional",
		"workload: vector\nmempool: batches",
		"workload: vector\nnetwork: {gossip: flood}",
		"workload: vector\nattacks: [{kind: sybil, count: 1}]",
		"workload: vector\nattacks: [{kind: twins, count: 1}]",
	};
	for (size_t i = 0; i < sizeof(unfit) / sizeof(unfit[0]); i++) {
		if (study_try("validators: 4\nprotocol: exchange\n%s\n", unfit[i]) != NULL) {
			fail_msg("accepted: %s", unfit[i]);
		}
		study_close(study_open("validators: 4\nprotocol: {kind: pbft, batch: 1}\n%s\n", unfit[i]));
	}
	assert_null(study_try("validators: 4\nprotocol: none\nworkload: vector\naggregator: clipped-gossip\n"));
	assert_null(study_try("validators: 4\nprotocol: none\nworkload: vector\nattacks: [{kind: dissensus, count: 1}]\n"));
	assert_null(study_try("validators: 4\nprotocol: {kind: approximate, rounds: 1}\nworkload: fltrain\n"));
	assert_null(study_try("validators: 5\nprotocol: {kind: approximate, rounds: 1}\nworkload: vector\n" RING));
	assert_null(study_try(
		"validators: 3\nfaulty: 1\nprotocol: {kind: approximate, range: 2, distance: 1}\nworkload: vector\n"));
	assert_null(study_try("validators: 4\nfaulty: 2\nprotocol: {kind: approximate, rounds: 1}\nworkload: vector\n"));
}

/* The search tries only sizes with f above 0. */
static size_t n_violations(const char *rule, int n, uint64_t n_runs)
{
	struct study *study = study_open("validators: %d\nfaulty: 1\nstop: {items: 3}\n"
									 "protocol: {kind: approximate, rule: %s, rounds: 6, distance: 1}\n"
									 "workload: {kind: readings, data: %s, classes: off}\n",
		n, rule, write_file(TABLE, "a,b,c,d,e,f\n0,64,0,64,0,64\n64,0,32,8,64,0\n0,0,64,64,16,9\n"));
	const struct explore_request request = {
		.file = study->file, .seed = 1, .n_runs = n_runs, .n_threads = 1, .first = true, .whole = true};
	struct explore_result result;
	char error[256];
	assert_true(explore(&request, &result, error));
	const size_t n_found = result.n_violations;
	assert_true(n_found == 0 || strcmp(result.violations[0].invariant, "closeness") == 0);
	explore_result_free(&result);
	study_close(study);
	return n_found;
}

/* `./dev approximate` makes 10,000 runs. */
TEST(the_search_breaks_a_rule_only_with_too_few_validators)
{
	assert_int_equal(n_violations("synchronous", 4, 150), 0);
	assert_int_equal(n_violations("synchronous", 3, 150), 1);
	assert_int_equal(n_violations("asynchronous", 6, 150), 0);
	assert_int_equal(n_violations("asynchronous", 5, 150), 1);
}

/* --- Training --- */

#define SMALL "kind: fltrain, data: synthetic, rows: 200, features: 4, classes: 3, shards: sorted, rounds: 12"

static struct outcome *train(const char *protocol, const char *settings, const char *more)
{
	return run_text(
		"validators: 6\naggregator: mean\nprotocol: %s\nworkload: {" SMALL "%s}\n%s\n", protocol, settings, more);
}

TEST(on_a_full_topology_the_mean_trains_as_a_server_does)
{
	static const char *const cases[][2] = {
		{", quorum: n", ""},
		{", quorum: n, local_steps: 3, schedule: cosine, weight_decay: 0.01, worker_momentum: 0.5", ""},
		{", quorum: n", "attacks: [{kind: sign-flip, nodes: [1], factor: 2}]"},
		{", quorum: n", "attacks: [{kind: inner-product, nodes: [1, 4], epsilon: 1.5}]"},
		{", quorum: n", "attacks: [{kind: label-flip, nodes: [0, 5]}]"},
		{", quorum: n, optimiser: sgd", "attacks: [{kind: alie, nodes: [1, 4], z: 2}]"},
		{", quorum: n, optimiser: sgd", "attacks: [{kind: random, nodes: [3]}]"},
	};
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		struct outcome *server = train("central", cases[i][0], cases[i][1]);
		struct outcome *peers = train("exchange", cases[i][0], cases[i][1]);
		assert_near(kpi(peers, "loss"), kpi(server, "loss"), 1e-5);
		assert_near(kpi(server, "accuracy_worst_node"), kpi(server, "accuracy"), 0);
		assert_run(server, "completed", "model_distance = 0");
		assert_run(peers, "completed", "rounds = 12, model_distance = 0, divergence = 0");
	}
}

TEST(every_rule_trains_as_at_a_server_or_declares_why_not)
{
	size_t n_compared = 0;
	for (const struct plugin *const *rule = aggregator_registry.plugins; *rule != NULL; rule++) {
		struct study *study = study_try(
			"validators: 7\naggregator: %s\nsweep: {protocol: [central, exchange]}\n"
			"workload: {kind: fltrain, data: synthetic, rows: 140, features: 3, classes: 3, rounds: 4, quorum: n, optimiser: sgd}\n",
			(*rule)->name);
		if (study == NULL) {
			continue;
		}
		const struct plugin_value *value = &scenario_point(study->file, 0)->aggregator;
		if (!plugin_declares(value, "depends on the origin") && !plugin_declares(value, "has a radius") &&
			!plugin_declares(value, "trusts a validator") && strcmp((*rule)->name, "bulyan") != 0) { /* it has ties */
			struct outcome *server = study_run(study, 0, 0), *peers = study_run(study, 1, 0);
			if (!(fabs(kpi(server, "loss") - kpi(peers, "loss")) < 1e-6)) {
				fail_msg("%s: the losses are %g and %g", (*rule)->name, kpi(server, "loss"), kpi(peers, "loss"));
			}
			n_compared++;
			outcome_destroy(server);
			outcome_destroy(peers);
		}
		study_close(study);
	}
	assert_true(n_compared >= 12);
}

TEST(lies_for_half_of_the_nodes_divide_their_models)
{
	static const char *const attacks[] = {
		"sign-flip", "label-flip", "backdoor, features: [0], trigger: 5", "alie, z: 2"};
	for (size_t i = 0; i < sizeof(attacks) / sizeof(attacks[0]); i++) {
		char text[200];
		snprintf(text, sizeof(text), "attacks: [{nodes: [1, 4], heard_by: half, kind: %s}]", attacks[i]);
		assert_run(train("exchange", "", text), "completed", "model_distance > 0.001");
		assert_run(train("none", ", quorum: n", text), "completed", "model_distance > 0.001");
	}
}

TEST(the_averaged_model_hides_bad_nodes)
{
	struct outcome *outcome = train("{kind: exchange, wait: 0}", "", "");
	assert_true(kpi(outcome, "accuracy_worst_node") < kpi(outcome, "accuracy_mean"));
	assert_true(kpi(outcome, "accuracy_mean") + .1 < kpi(outcome, "accuracy_of_mean"));
	assert_near(kpi(outcome, "accuracy"), kpi(outcome, "accuracy_mean"), 0);
	assert_run(outcome, "completed", "bytes = 0");
}

TEST(delays_do_not_change_the_models)
{
	struct outcome *calm = train("exchange", ", compute: 5 ms", RING);
	struct outcome *jittery = train("exchange", "",
		"network: {topology: ring, latency: {kind: exponential, mean: 50 ms}}\nfaults: [{kind: duplicate, probability: 0.3}]");
	assert_near(kpi(jittery, "loss"), kpi(calm, "loss"), 0);
	assert_run(calm, "completed", "simulated_s = 0.18 +- 1e-9, messages = 144, bytes = 13248");
	outcome_close(jittery);
}

TEST(training_goes_on_through_crashes_and_partitions)
{
	static const char *const faults[] = {"{kind: crash, nodes: [2], from: 25 ms}",
		"{kind: crash, nodes: [2], from: 25 ms, until: 200 ms}", "{kind: crash, nodes: [0, 1, 2, 3, 4, 5], until: 1 s}",
		"{kind: partition, groups: [[0, 1, 2], [3, 4, 5]], from: 25 ms, until: 200 ms}",
		"{kind: loss, probability: 0.3}"};
	for (size_t i = 0; i < sizeof(faults) / sizeof(faults[0]); i++) {
		char text[200];
		snprintf(text, sizeof(text), RING "faults: [%s]", faults[i]);
		assert_run(
			train("{kind: exchange, deadline: 50 ms}", "", text), "completed", "rounds = 12, accuracy_mean > 0.5");
	}
}

TEST(a_node_whose_peers_are_down_rejoins_the_others)
{
	assert_run(
		train("{kind: exchange, deadline: 20 ms}", "",
			RING
			"faults: [{kind: crash, nodes: [1, 3], from: 5 ms}, {kind: crash, nodes: [2], from: 5 ms, until: 150 ms}]"),
		"completed", "rounds = 12, rounds_unmixed > 0, simulated_s < 0.3");
}

TEST(a_limit_of_items_ends_the_training)
{
	assert_run(train("exchange", "", RING "stop: {items: 5}"), "completed", "rounds = 5, messages = 60");
}

/* Statistics count runs with equal digests as one. */
TEST(the_last_model_is_tested_and_enters_the_digest)
{
	struct outcome *one = train("exchange", ", evaluate_every: 100", RING "seed: 1\nrecord: [decisions]");
	struct outcome *other = train("exchange", ", evaluate_every: 100", RING "seed: 2");
	assert_string_not_equal(one->summary.digest, other->summary.digest);
	assert_near(real_at(one, TABLE_DECISIONS, 11, "value"), kpi(one, "loss"), 1e-12);
	outcome_close(one);
	outcome_close(other);
}

/* Such a validator counts as a liar although the scenario has no attack. */
TEST(a_rule_may_change_the_round_of_a_value)
{
	assert_run(
		train("{kind: exchange, deadline: 50 ms}", "",
			RING "faults: [{kind: rule, message: value, from_nodes: [2], action: replace, with: [round = previous]}]"),
		"completed", "rounds = 12, values_missed > 0");
}

/* --- The KPIs and the rule's inputs --- */

/* A table of twelve items at uneven times, with five sources whose values are few, so that votes are tied. */
static const char *random_table(uint64_t seed)
{
	char text[3000] = "item,time,source,value,age,sd,truth";
	for (int i = 0; i < 60; i++) {
		seed = seed * UINT64_C(6364136223846793005) + 1;
		snprintf(text + strlen(text), 50, "\n%d,%d,s%d,%d,%d,0.5,21", i / 5, 100 + i / 5 * (i / 5 + 7), i % 5,
			20 + (int)(seed >> 62), i % 5 < 2 ? (int)(seed >> 40 & 3) * 40 : 0);
	}
	return write_file(TABLE, text);
}

static void assert_same_but_for_costs(const struct outcome *plain, const struct outcome *exchanged, const char *rule)
{
	const char *costs = " bytes bytes_per_item events instances transactions_per_item ";
	const char *absent = " commit_mean_s commit_p50_s proposer_commit_mean_s messages_per_instance block_time_mean_s "
						 "commit_p99_s bytes_per_instance false_reject_rate honest_reject_rate shift reports_left_out "
						 " availability ";
	const struct kpi_list *list = &plain->summary.schemas->kpis;
	for (size_t i = 0; i < list->n; i++) {
		char word[80];
		snprintf(word, sizeof(word), " %s ", list->kpis[i]->name);
		const double wanted = strstr(absent, word) != NULL ? NAN : plain->summary.kpis[i];
		const double got = kpi(exchanged, list->kpis[i]->name);
		if (strstr(costs, word) == NULL && (isnan(got) != isnan(wanted) || fabs(got - wanted) > 1e-9)) {
			fail_msg("%s:%sis %g, not %g", rule, word, got, wanted);
		}
	}
	for (size_t i = 0; i < n_rows(plain, TABLE_DECISIONS); i++) {
		assert_int_equal(
			int_at(exchanged, TABLE_DECISIONS, i, "disputed"), int_at(plain, TABLE_DECISIONS, i, "disputed"));
	}
}

TEST(one_round_among_all_has_the_kpis_of_no_protocol)
{
	char script[200];
	snprintf(script, sizeof(script), "{kind: lua, file: %s}",
		write_file(SCRIPT,
			"function aggregate(p, f, s, context)\n"
			"  local sum = context.time + context.item + context.age\n"
			"  for i, r in ipairs(context.reports) do sum = sum + p[i] * (r.age + r.sd + r.sender) end\n"
			"  sum = math.floor(sum * 1000 + 0.5) / 1000 -- the order of the terms must not count\n"
			"  context.interval = {0, sum}\n"
			"  return sum\n"
			"end\n"));
	const char *rules[] = {"median", "trimmed-mean", "{kind: majority, ties: random}", "pyth", "chainlink", script};
	for (size_t i = 0; i < 3 * sizeof(rules) / sizeof(rules[0]); i++) {
		struct outcome *runs[2];
		for (int k = 0; k < 2; k++) {
			runs[k] = run_text(
				"protocol: %s\naggregator: %s\nrecord: [decisions]\nworkload: {kind: readings, data: %s, "
				"item: item, time: time, source: source, value: value, age: age, sd: sd, speed: 8, "
				"classes: off, quorum: n}\n",
				k == 0 ? "none" : "exchange", rules[i / 3], random_table(i));
		}
		assert_same_but_for_costs(runs[0], runs[1], rules[i / 3]);
		outcome_close(runs[0]);
		outcome_close(runs[1]);
	}
}

/* Without peers, each honest validator keeps its 7, and the liar its lie. */
TEST(the_outputs_of_liars_are_no_decisions)
{
	struct outcome *outcome = run_on(
		"7,7,7,7,7", 5, "{kind: exchange, wait: 0}", "attacks: [{kind: sign-flip, nodes: [3]}]");
	assert_near(real_at(outcome, TABLE_DECISIONS, 3, "value"), 7, 0);
	assert_run(outcome, "completed", "divergence = 0, outside_honest = 0");
}

/* The honest values are 1, 2 and 3. Their validators come to 1 - 9/4, 2 and 3 + 9/4, and the first is a client twice. */
TEST(dissensus_makes_a_liar)
{
	assert_run(
		run_on("1,2,3,90", 4, "exchange", "aggregator: mean\nattacks: [{kind: dissensus, nodes: [3], epsilon: 4}]"),
		"completed", "outside_honest = 0.75, lies_from_s >= 0");
}

/* Validator 1 decides (2.25, -2.25), and the others (3.75, -3.75). Both have the mean 0. */
TEST(vectors_with_equal_means_diverge)
{
	const char *protocols[] = {"none", "exchange"};
	for (size_t i = 0; i < 2; i++) {
		assert_run(run_text("protocol: %s\naggregator: mean\nattacks: [{kind: sign-flip, nodes: [0], heard_by: [1]}]\n"
							"workload: {kind: readings, data: %s, vector: 2, quorum: n, classes: off}\n",
					   protocols[i], write_file(TABLE, "a,b,c,d\n3,4,4,4\n-3,-4,-4,-4\n")),
			"completed", "divergence = 1, disagreement = 1.5");
	}
}

TEST(models_diverge_between_two_tests)
{
	assert_run(
		train("none", ", quorum: n, evaluate_every: 100", "attacks: [{kind: sign-flip, nodes: [0], heard_by: [1]}]"),
		"completed", "divergence = 1");
}
