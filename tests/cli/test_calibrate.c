/* synod calibrate: finds what a run of our own was told that things cost, and says what is wrong with a log. */
#include "program.h"

#include <math.h>

#define COSTS "node: {send: 5 us, receive: 10 us, sign: 50 us, verify: 80 us}\n"

/* The number behind `key` in what was found. */
static double value_of(const char *text, const char *key)
{
	const char *at = strstr(text, key);
	if (at == NULL) {
		fail_msg("no '%s' in:\n%s", key, text);
		return 0;
	}
	return strtod(at + strlen(key), NULL);
}

static void within(const char *text, const char *key, double wanted, double share)
{
	double found = value_of(text, key);
	if (!(fabs(found - wanted) <= share * wanted)) {
		fail_msg("'%s' is %g, not %g:\n%s", key, found, wanted, text);
	}
}

static struct output calibrated(const char *network, const char *more)
{
	char scenario[1024];
	snprintf(scenario, sizeof(scenario),
		"seed: 7\nvalidators: 5\nprotocol: pbft\ndefaults: {protocol pbft: {window: 200}}\nstop: {items: 500}\n"
		"network: {%s}\nworkload: {kind: kv, clients: 4, size: 4 KiB}\n%s",
		network, more);
	write_file("known.yaml", scenario);
	struct output output = finish(start("$SYNOD trace known.yaml -o known.csv && $SYNOD calibrate known.csv"));
	if (output.status != 0) {
		fail_msg("%s", output.err);
	}
	return output;
}

TEST(known_costs_are_found)
{
	struct output output = calibrated("latency: {kind: constant, value: 5 ms}, bandwidth: 100 Mbit/s", COSTS);
	within(output.out, "constant, value: ", 5, 1e-4);
	within(output.out, "bandwidth: ", 100, 1e-3);
	within(output.out, "{send: ", 5, 1e-4);
	within(output.out, " receive: ", 90, 1e-4); /* with verify */
	within(output.out, "sign: ", 50, 1e-4);
	output_free(&output);
}

TEST(known_laws_are_found)
{
	struct output output = calibrated("latency: {kind: lognormal, median: 2 ms, sigma: 0.3}, loss: 0.02", COSTS);
	within(output.out, "lognormal, median: ", 2, .01);
	within(output.out, " sigma: ", .3, .02);
	within(output.out, "loss: ", .02, .1);
	within(output.out, " receive: ", 90, .001);
	assert_non_null(strstr(output.out, "or only by chance")); /* it replaces the list of disagreements */
	output_free(&output);
	output = calibrated("latency: {kind: exponential, mean: 3 ms, min: 1 ms}", "");
	within(output.out, "exponential, mean: ", 3, .02);
	within(output.out, " min: ", 1, .02);
	assert_null(strstr(output.out, "node:")); /* it costs nothing, and nothing shows */
	assert_null(strstr(output.out, "bandwidth:"));
	output_free(&output);
	output = calibrated("latency: {kind: uniform, min: 3 ms, max: 6 ms}", COSTS);
	within(output.out, "uniform, min: ", 3, .02);
	within(output.out, " max: ", 6, .02);
	output_free(&output);
}

/* Large messages wait for each other at a card, which once was taken for work; and delays may hide it (exponential
 * ones) or vary less than the work that messages wait for. */
TEST(known_cards_are_found)
{
	static const char *const laws[] = {"lognormal, median: 2 ms, sigma: 0.3", "lognormal, median: 2 ms, sigma: 0.05",
		"exponential, mean: 3 ms, min: 1 ms"};
	for (size_t i = 0; i < 3; i++) {
		char network[200];
		snprintf(network, sizeof(network), "latency: {kind: %s}, bandwidth: 100 Mbit/s", laws[i]);
		struct output output = calibrated(network, COSTS);
		within(output.out, "bandwidth: ", 100, .03);
		assert_non_null(strstr(output.out, "the log shows only that `receive_per_mb` is at most"));
		within(output.out, i < 2 ? "median: " : "mean: ", i < 2 ? 2 : 3, i < 2 ? .01 : .02);
		within(output.out, i < 2 ? "sigma: " : "min: ", i == 0 ? .3 : i == 1 ? .05 : 1, .02);
		within(output.out, " receive: ", 90, .001);
		output_free(&output);
	}
}

/* The processor's cost for each byte once passed for a slow card. */
TEST(the_cost_of_a_byte_is_found)
{
	struct output output = calibrated("latency: {kind: lognormal, median: 2 ms, sigma: 0.1}",
		"node: {send: 5 us, receive: 10 us, receive_per_mb: 40 ms}\n");
	within(output.out, "receive_per_mb: ", 40, .001);
	within(output.out, " receive: ", 10, .01);
	assert_null(strstr(output.out, "bandwidth:"));
	output_free(&output);
}

/* A card that is not there: if messages of 100 bytes took a millisecond each, most would seem to have waited for one
 * another, and what is known within bounds only is always likely. 16 of 18 such logs had one. */
TEST(no_card_is_made_up)
{
	static const char *const protocols[] = {"pbft", "tendermint", "none"};
	for (size_t i = 0; i < 3; i++) {
		char scenario[400];
		snprintf(scenario, sizeof(scenario),
			"seed: 6\nvalidators: 4\nprotocol: %s\nstop: {items: 150}\n"
			"network: {latency: {kind: lognormal, median: 2 ms, sigma: 0.3}}\n"
			"workload: {kind: requests, clients: 2}\n" COSTS,
			protocols[i]);
		write_file("small.yaml", scenario);
		expect("$SYNOD trace small.yaml -o small.csv", 0, NULL);
		struct output output = finish(start("$SYNOD calibrate small.csv"));
		assert_null(strstr(output.out, "bandwidth:"));
		within(output.out, "lognormal, median: ", 2, i < 2 ? .02 : .15); /* `none` never shows what work costs */
		output_free(&output);
	}
}

/* Other headings, units, exponents and names of clients give the same estimate. */
TEST(logs_have_any_spelling)
{
	expect("$SYNOD trace small.yaml -o small.csv && $SYNOD calibrate small.csv | tail -n +2 > expected.yaml", 0, NULL);
	expect("awk -F, 'NR == 1 { print \"Source,target_node,type,Message,size_KB,sentMs,received_usec\"; next } "
		   "{ sub(/^c/, \"client-\", $1); sub(/^c/, \"client-\", $2); "
		   "printf(\"%s,%s,%s,%s,%s,%.9e,%.9e\\n\", $1, $2, $3, $4, $5 / 1000, $6 * 1000, $7 * 1000000) }' "
		   "small.csv > spelled.csv && $SYNOD calibrate spelled.csv",
		0, "validators: 4, clients: 2.");
	expect("$SYNOD calibrate spelled.csv | tail -n +2 | cmp - expected.yaml", 0, NULL);
	expect("sed 's/client-/load/g' spelled.csv > load.csv && $SYNOD calibrate load.csv --clients load", 0,
		"validators: 4, clients: 2.");
	expect("$SYNOD calibrate load.csv", 0, "set how their names begin with `--clients`");
}

/* HotStuff shows certificates, which a card seemed to explain: in silence, though it would have had to be five times as
 * slow. */
TEST(certificates_are_told)
{
	expect("$SYNOD trace small.yaml --set protocol=hotstuff --set seed=2 -o shown.csv && $SYNOD calibrate shown.csv", 0,
		"Disagrees: decide takes");
	expect(
		"$SYNOD trace small.yaml --set protocol=pbft --set protocol.window=200 --set stop.items=400 -o own.csv && $SYNOD calibrate own.csv",
		0, "pre-prepare costs its receiver 80 us more. If it contains signatures of others");
}

/* What a protocol does in step piles up like work: not to be taken for it. */
TEST(a_rhythm_is_no_work)
{
	struct output output = calibrated("latency: {kind: lognormal, median: 2 ms, sigma: 0.02}", COSTS);
	within(output.out, "{send: ", 5, .001);
	within(output.out, " receive: ", 90, .001);
	within(output.out, "sign: ", 50, .001);
	output_free(&output);
}

/* Raft's followers send one copy of each answer: the sum of sign and send is known, and is parted. */
TEST(a_sum_is_parted)
{
	expect("$SYNOD trace known.yaml --set protocol=raft --set workload.clients=6 -o raft.csv", 0, NULL);
	struct output output = finish(start("$SYNOD calibrate raft.csv"));
	assert_non_null(strstr(output.out, "only the sum of `sign` and `send` is certain"));
	double sum = value_of(output.out, "{send: ") + value_of(output.out, "sign: ");
	assert_true(fabs(sum - 55) < .1);
	output_free(&output);
}

/* Four regions: the half round trips, from which a scenario makes the same run again. */
TEST(pairs_have_their_own)
{
	expect(
		"$SYNOD trace wan-regions.yaml --run 2 -o wan.csv && $SYNOD calibrate wan.csv --matrix wan-delays.csv > found.yaml",
		0, NULL);
	expect("grep '^v0,' wan-delays.csv", 0, "v0,0,119.17,176.39,140.93\n");
	expect(
		"(echo 'validators: 4'; echo 'protocol: pbft'; echo 'workload: requests'; cat found.yaml) > again.yaml && $SYNOD check again.yaml",
		0, NULL);
}

/* A cluster's clocks count from 1970, its processors take now more, now less: here 100 us, give or take 10. */
TEST(work_that_varies_is_found)
{
	expect("awk 'BEGIN {srand(1); print \"from,to,kind,size_bytes,sent_us,received_us\"; t = 0; free = 0;"
		   "for (i = 0; i < 20000; i++) {t -= 200 * log(1 - rand()); start = t + 500 > free ? t + 500 : free;"
		   "free = start + 100 + 10 * (rand() + rand() + rand() + rand() - 2) * sqrt(3);"
		   "printf(\"n%d,n0,vote,64,17665%011.3f,17665%011.3f\\n\", 1 + i % 3, t, free)}}' > noisy.csv",
		0, NULL);
	struct output output = finish(start("$SYNOD calibrate noisy.csv"));
	within(output.out, " receive: ", 100, .02);
	output_free(&output);
}

/* A double would round the times since 1970 to 256 ns, which is more than these delays differ. */
TEST(nanoseconds_since_1970_are_exact)
{
	expect("log() { awk -v form=$2 'BEGIN {print \"from,to,kind,size_bytes,sent_'$1',received_'$1'\"; "
		   "for (i = 1; i <= 200; i++) printf(\"n%d,n%d,vote,64,\" form \",\" form \"\\n\", i % 2, 1 - i % 2, "
		   "i * 100003, i * 100003 + 300 + i * 37 % 41)}' >exact.csv && $SYNOD calibrate exact.csv; }; "
		   "log ns %d >near && log s 1766500000.%09d | cmp - near && log ms 1.766500000%09de12 | cmp - near && "
		   "log us 1766500000%09dE-3 | cmp - near && cat near",
		0, "latency");
}

/* A proxy logs a leader that sends every 8 ms, and two followers. No processor works. */
TEST(a_regular_load_is_no_work)
{
	expect("awk 'BEGIN {srand(2); print \"from,to,kind,size_bytes,sent_ms,received_ms\"; for (i = 0; i < 400; i++) "
		   "printf(\"n%d,n%d,beat,90,%d,%.4f\\n\", i % 2 * (1 + i % 4 / 2 % 2), (1 - i % 2) * (1 + i % 4 / 2), 4 * i,"
		   "4 * i + 30 - 0.1 * log(1 - rand()))}' > proxy.csv",
		0, NULL);
	struct output output = finish(start("$SYNOD calibrate proxy.csv --matrix beside.csv"));
	assert_null(strstr(output.out, "node:"));
	assert_null(strstr(output.out, "bandwidth:"));
	within(output.out, " min: ", 30, .001);
	output_free(&output);
}

/* With the line that the comments offer, a write takes one round trip instead of two. */
TEST(clients_can_be_placed)
{
	expect("(printf 'validators: 3\\nprotocol: raft\\nworkload: requests\\nstop: {items: 20}\\nnetwork:\\n';"
		   "$SYNOD calibrate proxy.csv --matrix beside.csv | sed -n 's/^#   latency:/  latency:/p') > beside.yaml &&"
		   "$SYNOD run beside.yaml",
		0, " 60.");
}

/* Followers send each other nothing, which does not make their delay 0. */
TEST(silent_pairs_have_a_delay)
{
	expect("awk -F, -v OFS=, '/n2/ {$6 += 20} 1' proxy.csv > far.csv && $SYNOD calibrate far.csv", 0, "\n# n1,60.00");
	expect("$SYNOD calibrate far.csv | grep '^# n1,'", 0, ",0,80.00");
}

TEST(mistakes_are_told)
{
	expect("$SYNOD calibrate missing.csv", 3, "missing.csv can't be read");
	write_file("few.csv", "from,to,kind,size_bytes,sent_s,received_s\nv0,v1,a,8,0.5,0.6\n");
	expect("$SYNOD calibrate few.csv", 2, "few.csv: 1 messages were received, but the estimate needs 100");
	write_file("wide.csv", "from,to,kind,size_bytes,sent_s,received_s\nv0,v1,a,8,0.5,0.6,7\n");
	expect("$SYNOD calibrate wide.csv", 2, "line 2: the row has 7 cells, but the header has 6");
	expect("$SYNOD stats wide.csv --kpi received_s --by kind", 2, "line 2: the row has 7 cells");
	write_file("column.csv", "from,to,kind,size_bytes,sent_s,got\nv0,v1,a,8,0.5,0.6\n");
	expect("$SYNOD calibrate column.csv", 2, "has no column `received` (s); its columns are `from`, `to`,");
	write_file("clock.csv", "from,to,kind,size_bytes,sent_s,received_s\nv0,v1,a,8,0.5,0.6\nv1,v0,a,8,0.5,0.498\n");
	expect(
		"$SYNOD calibrate clock.csv", 2, "line 3: v0 received the message 2 ms before v1 sent it: their clocks differ");
	write_file("time.csv", "from,to,kind,size_bytes,sent_s,received_s\nv0,v1,a,8,noon,0.6\n");
	expect("$SYNOD calibrate time.csv", 2, "line 2: column `sent_s`: `noon` is not a number");
	write_file("lost.csv", "from,to,kind,size_bytes,sent_s,received_s\nv0,v1,a,8,0.5,NA\nv1,v0,a,8,0.5,0.6\n");
	expect("$SYNOD calibrate lost.csv", 2, "lost.csv: 1 messages were received, but the estimate needs 100");
	write_file("unsent.csv", "from,to,kind,size_bytes,sent_s,received_s\nv0,v1,a,8,null,0.6\n");
	expect("$SYNOD calibrate unsent.csv", 2, "line 2: the sending time must be a number of at least 0, got 'null'");
	write_file("self.csv", "from,to,kind,size_bytes,sent_s,received_s\nv0,v0,a,8,0,0.6\n");
	expect("$SYNOD calibrate self.csv", 2, "line 2: from and to must name two nodes");
	write_file("clients.csv", "from,to,kind,size_bytes,sent_s,received_s\nv0,c0,a,8,0,0.6\n");
	expect("$SYNOD calibrate clients.csv", 2, "the log must contain at least two nodes besides clients");
	expect("$SYNOD calibrate wan.csv --matrix missing/x.csv 2> said | wc -c", 0, "0\n");
	expect("$SYNOD calibrate wan.csv --matrix missing/x.csv", 3, "cannot write missing/x.csv: ");
}

ALL_TESTS_WITH(make_folder, remove_folder);
