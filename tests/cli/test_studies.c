/* Searches, geometric ranges, samples and tables of points, as a user runs them. */
#include "printed_notes.h"
#include "program.h"

#include <math.h>

#define RUN "$SYNOD run s.yaml -q -j 1 "
#define SMALL "validators: 4\nprotocol: pbft\nworkload: requests\nstop: {items: 2}\n"
/* A request takes five delays, and so the limit is 20 ms. */
#define DELAYS SMALL "sweep: {network.latency: {from: 1 ms, to: 50 ms, step: 1 ms}}\n"
#define BY_DELAY DELAYS "search: {largest: network.latency, while: latency_max_s < 102 ms}\n"

static double number(const char *command)
{
	struct output output = finish(start(command));
	char *end;
	double value = strtod(output.out, &end);
	if (output.status != 0 || end == output.out) {
		fail_msg("`%s` printed no number:\n%s\n%s", command, output.out, output.err);
	}
	output_free(&output);
	return value;
}

static void expect_of(const char *scenario, const char *command, int status, const char *wanted)
{
	write_file("s.yaml", scenario);
	expect(command, status, wanted);
}

/* The leader of 7 validators receives a request, 6 prepares and 6 commits for each request, and a few checkpoints. */
TEST(finds_the_capacity_of_a_processor)
{
	expect_of("validators: 7\nprotocol: {kind: pbft, batch: 1}\nnode: {receive: 2 ms}\nnetwork: {latency: 1 ms}\n"
			  "workload: {kind: requests, arrivals: regular}\nstop: {items: 300}\n"
			  "sweep: {workload.arrivals.rate: {from: 1 /s, to: 1000 /s}}\n"
			  "search: {largest: workload.arrivals.rate, while: latency_p99_s < 1 h}\n",
		RUN "-o capacity.h5", 0, "queue\n");
	double limit = number("$SYNOD stats capacity.h5 --csv | tail -n 1 | cut -d , -f 2");
	assert_true(fabs(limit * 13 * .002 - 1) < .05);
	assert_true(number("$SYNOD show capacity.h5 --csv | wc -l") <= 1 + 12);
	expect("$SYNOD report capacity.h5 -o r.html && cat r.html", 0, "The upper limit of <code>workload.arrivals.rate");
	expect("$SYNOD plot capacity.h5 -o limit.svg && cat limit.svg", 0, "throughput (1/s)");
	expect("cat limit.gp", 0, "'highest arrival rate with latency (99th");
}

/* Requests take 0.25 s, which is 5.2 % of the rest of a run of 5.1 s. */
TEST(says_what_short_runs_can_hide)
{
	expect_of(
		"validators: 4\nprotocol: pbft\nnetwork: {latency: 50 ms}\nworkload: {kind: requests, arrivals: regular}\n"
		"stop: {time: 5.1 s}\nsweep: {workload.arrivals.rate: [1 /s, 2 /s]}\nsearch: {largest: workload.arrivals.rate}\n",
		RUN "-o short.h5 | tr '\\n' ' '", 0, "about 6 % too high");
	expect("$SYNOD stats short.h5 --words", 0, "about 6 % too high");
	expect("$SYNOD plot short.h5 -o short.svg && cat short.gp", 0, "limit: above the range");
	expect_not_noted(RUN "--set stop.time=13s", "hidden-overload");
}

/* The leader sends each request of 10 kB three times, so 1 Mbit/s carries about four in a second. */
TEST(a_heavy_overload_fails_in_a_short_run)
{
	expect_of("validators: 4\nprotocol: pbft\nnetwork: {bandwidth: 1 Mbit/s}\nstop: {time: 5 s}\n"
			  "workload: {kind: requests, size: 10 kB, arrivals: regular}\n"
			  "sweep: {workload.arrivals.rate: [1 /s, 100 /s, 300 /s]}\nsearch: {largest: workload.arrivals.rate}\n",
		RUN "-o overload.h5", 0, NULL);
	assert_true(number("$SYNOD stats overload.h5 --csv | tail -n 1 | cut -d , -f 2") == 1);
}

TEST(finds_exact_limits)
{
	expect_of(BY_DELAY, RUN "--json", 0, "\"limit\": 0.02,");
	expect(RUN "--set 'sweep.network.latency=[40 ms, 10 ms, 1 ms]'", 0, " 0.04  condition");
	expect(RUN "--kpi latency_max_s", 0, "\n20 ms ");
	expect_of(DELAYS "search: {smallest: network.latency, while: latency_max_s > 52 ms}\n", RUN, 0, "1  0.011 ");
	expect_of("validators: 7\nprotocol: none\nworkload: dimweight\naggregator: median\nstop: {items: 5}\n"
			  "attacks: [{kind: targeted, count: 1, offset: 1000}]\nsweep: {attacks.0.count: {from: 0, to: 6}}\n"
			  "search: {largest: attacks.0.count, while: mae < 500}\n",
		RUN "--set workload.quorum=7 --json", 0, "\"limit\": 3,");
}

TEST(each_replication_runs_both_ends)
{
	expect_of(BY_DELAY "replications: 3\n",
		RUN "-o ends.h5 >/dev/null && $SYNOD show ends.h5 --csv | awk -F, '$5 > .0495 {printf $3 \" \"}'", 0, "0 1 2 ");
}

TEST(says_if_there_is_no_limit)
{
	expect_of(BY_DELAY, RUN "--set 'search.while=latency_max_s < 1 s'", 0, "still holds at 50 ms");
	expect(RUN "--set 'search.while=latency_max_s < 1 ms'", 0, "not even at 1 ms");
	expect(RUN "--set 'search.while=latency_max_s > 200 ms'", 0, "contradict each other");
	expect(RUN "--set 'search.while=latency_max_s < 1 s' --json", 0, "\"limit\": null");
}

TEST(a_search_has_the_same_bytes_everywhere)
{
	write_file("s.yaml",
		SMALL "replications: 2\nnetwork: {latency: {kind: lognormal, sigma: 0.3}}\n"
			  "sweep: {network.latency.median: {from: 5 ms, to: 40 ms, factor: 1.2}, protocol: [raft, pbft]}\n"
			  "search: {largest: network.latency.median, while: latency_max_s < 100 ms}\n");
	expect(RUN "-o one.h5 && " RUN "-j 3 -o three.h5 && cmp one.h5 three.h5", 0, NULL);
	expect("for i in 0 1 2; do " RUN "--shard $i/3 -o $i.h5; done; $SYNOD merge -o all.h5 ?.h5 && cmp all.h5 one.h5", 0,
		NULL);
	expect("$SYNOD merge --partial -o some.h5 1.h5 && " RUN "-o some.h5 && cmp some.h5 one.h5", 0, NULL);
	/* The runs of another condition are reused, and those that this search does not need are dropped. */
	expect(RUN "--set 'search.while=latency_max_s < 60 ms' -o a.h5 && " RUN "-o a.h5 && cmp a.h5 one.h5", 0, "reused");
	expect("$SYNOD stats one.h5 --where network.latency.median=5ms", 2, "removes runs");
}

TEST(refuses_wrong_searches)
{
	expect_of(
		BY_DELAY, "$SYNOD check s.yaml --set 'search.while=latency_p99 < 1 s'", 1, "did you mean `latency_p99_s`");
	expect(RUN "--set 'search.while=latency_max_s < 5 /s'", 2, "unit of the bound");
	expect(RUN "--set 'search.while=latency_max_s = 5 s'", 2, "must compare one KPI");
	expect(RUN "--set search.largest=validators", 2, "needs values of `validators`");
	expect(RUN "--set 'sweep={protocol: [raft, pbft]}' --set search.largest=protocol", 2, "needs numbers");
}

#define VALUES(sweep) \
	RUN "--force -o v.h5 --set 'sweep=" sweep "' >&2 && $SYNOD show v.h5 --csv | cut -d , -f 5 | xargs"

TEST(geometric_ranges)
{
	expect_of(SMALL, VALUES("{validators: {from: 4, to: 9, factor: 1.2}}"), 0, "validators 4 5 6 7 8\n");
	expect(VALUES("{workload.size: {from: 16 KiB, to: 4096 B, factor: 0.5}}"), 0, "size 16384 8192 4096\n");
	expect(VALUES("{protocol.timeout_growth: {from: 1, to: 3, factor: 1.5}}"), 0, "growth 1 1.5 2.25\n");
	expect(VALUES("{validators: {from: 0, to: 9, factor: 2}}"), 2, "above 0");
	expect(VALUES("{validators: {from: 4, to: 9, factor: 0.5}}"), 2, "does not lead");
}

TEST(a_latin_hypercube_fills_each_part)
{
	expect_of(SMALL "sample: {kind: latin-hypercube, points: 5}\n",
		VALUES("{validators: {from: 4, to: 8}, network.loss: {from: 0, to: 1e-9}}") " -n 1 | sort -n | xargs", 0,
		"validators 4 5 6 7 8\n");
}

/* The latency is 5 delays plus the batch delay. Their variances are 25 * 10^2 / 12 and 25^2 / 12: 80 and 20 %. */
TEST(ranks_the_keys_of_a_formula)
{
	expect_of("validators: 4\nprotocol: pbft\nworkload: requests\nstop: {items: 1}\nsample: 64\nsweep:\n"
			  "  workload.size: {from: 10 B, to: 1 kB, scale: log}\n  protocol.batch_delay: {from: 0, to: 25 ms}\n"
			  "  network.latency: {from: 10 ms, to: 20 ms}\n",
		RUN "--set sample.points=32 -o sample.h5 && " RUN "-o sample.h5", 0, "32 of 64 runs are reused");
	expect("$SYNOD stats sample.h5 --kpi latency_mean_s --csv > r.csv; cut -d , -f 2 r.csv | xargs", 0,
		"key network.latency protocol.batch_delay workload.size\n");
	assert_true(fabs(number("sed -n 2p r.csv | cut -d , -f 3") - .8) < .01);
	assert_true(fabs(number("sed -n 3p r.csv | cut -d , -f 3") - .2) < .01);
	assert_true(number("sed -n 2p r.csv | cut -d , -f 4") < .8 && number("sed -n 2p r.csv | cut -d , -f 5") > .8);
	expect("$SYNOD stats sample.h5 --kpi latency_mean_s --words", 0, "came from `network.latency` (");
	expect("$SYNOD stats sample.h5 --kpi latency_mean_s --words", 0,
		"correction, `workload.size` had no detectable effect");
	expect("$SYNOD plot sample.h5 --format svg", 0, "figures/influence.svg\nfigures/scatter.svg\n");
	expect_words(CAPTION_OF("figures/influence.gp"),
		"Bars are Sobol indices from # points. Numbers and lines give the total index and its # % CI. Unexplained "
		"variance: # %.");
	expect("$SYNOD plot sample.h5 --kind influence --kpi throughput_per_s -o rate.svg && cat rate.gp", 0, "pale ones");
}

TEST(rankings_and_steady_states_name_omitted_work)
{
	expect_of(SMALL "sample: 12\nrecord: [decisions]\nfaults: [{kind: crash, nodes: [1, 2], from: 1 s}]\n"
					"sweep: {network.latency: {from: 1 ms, to: 50 ms}, workload.size: {from: 10 B, to: 90 B}}\n",
		RUN "--set stop.items=100 --set 'workload.arrivals=10 /s' -o halts.h5", 0, NULL);
	expect("$SYNOD stats halts.h5 --kpi latency_mean_s --csv | grep -c ',.halted.$'", 0, "2\n");
	expect("$SYNOD stats halts.h5 --steady", 0, "The latency describes only the answered items");
	expect(RUN "--set faults.0.from=0s -o dead.h5 && $SYNOD stats dead.h5 --steady --json | "
			   "grep -o '\"items\": 0,[^}]*halted' | wc -l",
		0, "12\n");
}

/* A request takes five delays and the batch's delay, so the limit is (102 ms - batch_delay) / 5. */
TEST(ranks_the_keys_of_a_limit)
{
	expect_of(SMALL
		"sample: 24\nsweep: {network.latency: {from: 1 ms, to: 50 ms}, workload.size: {from: 10 B, to: 90 B}, "
		"protocol.batch_delay: {from: 1 ms, to: 60 ms}}\nsearch: {largest: network.latency, while: latency_max_s < 102 ms}\n",
		RUN "-o limits.h5", 0, NULL);
	assert_true(number("$SYNOD stats limits.h5 --influence --csv | grep batch_delay.*falls | cut -d , -f 3") > .95);
	expect("$SYNOD stats limits.h5", 0, "influence on limit");
	expect("$SYNOD stats limits.h5 --json", 0, "\"influence\": [");
	expect("$SYNOD plot limits.h5 --format svg -o limits && ls limits/*.svg", 0, "limits/influence");
}

#define COLUMN "$SYNOD show drawn.h5 --csv | tail -n +2 | cut -d , -f 5 | sort -g | sed -n "

TEST(keys_are_sampled_from_distributions)
{
	/* A Sobol sample of 63 points has the quantiles i / 64, and 54 / 64 lies 1.00999 standard deviations above the mean. */
	expect_of(SMALL "sample: 63\nsweep: {network.latency: {distribution: normal, mean: 20 ms, sd: 2000 us}}\n",
		RUN "-o drawn.h5", 0, NULL);
	assert_true(fabs(number(COLUMN "54p") - .02202) < 1e-9);
	expect_of(SMALL
		"sample: 63\nsweep: {network.latency: {distribution: lognormal, median: 20 ms, sigma: 0.5, from: 20 ms}}\n",
		RUN "--force -o drawn.h5", 0, NULL);
	assert_true(fabs(number(COLUMN "44p") - .02 * exp(.5 * 1.00999)) < 1e-5);
	expect_of(SMALL "sample: 15\nsweep: {workload.clients: {distribution: lognormal, median: 8, sigma: 0.5}}\n",
		RUN "--force -o drawn.h5", 0, NULL);
	assert_true(number(COLUMN "1p") == 4);
	expect_of(
		SMALL "sweep: {network.latency: {distribution: normal, mean: 20 ms, sd: 2 ms}}\n", RUN, 2, "add `sample: 100`");
	expect_of(SMALL "sample: 9\nsweep: {network.latency: {distribution: normal, mean: 20 ms, sd: 2}}\n", RUN, 2,
		"`sd` must be");
	expect_of(SMALL "sample: 9\nsweep: {network.latency: {distribution: gamma, mean: 20 ms}}\n", RUN, 2,
		"write {distribution");
}

TEST(points_from_a_table)
{
	write_file("p.csv", "validators;network.latency [ms];protocol\n4;10;PBFT\n7;30;pbft\n5;20;pbft\n");
	expect_of(SMALL "sweep: p.csv\n", RUN "-o table.h5", 0, "30 ms");
	expect("$SYNOD stats table.h5 --kpi latency_mean_s --by network.latency --fit line", 0, "slope 5 ");
	expect(
		"$SYNOD stats table.h5 --kpi latency_mean_s --by network.latency --fit line", 0, "validators varies together");
	expect(RUN "--set validators=9", 2, "remove one of the two");
	write_file("p.csv", "validators,protocol\n4,pbft\n4.5,pbft\n5.5,pbft\n");
	expect(RUN, 2, "p.csv:3:1: error: validators must be");
	expect(RUN, 2, "got 4.5 (and 1 more such value)");
	write_file("p.csv", "validators,protocol\n4,pbft\n");
	expect(RUN "-o table.h5", 2, "p.csv");
}

/* Two of the points have the same delay, and the sizes follow no order. */
TEST(zipped_points_have_no_line)
{
	expect_of(SMALL "zip:\n  network.latency: [1ms, 2ms, 3ms, 4ms, 5ms, 6ms, 7ms, 7ms]\n"
					"  workload.size: [5B, 3B, 8B, 1B, 9B, 2B, 7B, 4B]\n",
		RUN "-o zip.h5 && $SYNOD plot zip.h5 --kind line --x network.latency -o z.svg && cat z.gp", 0,
		"one of 8 points");
}

TEST(hints_for_sweeps)
{
	expect_of(SMALL "sweep: {validators: 5..8}\n", RUN, 2, "write {from: 5, to: 8, step: 1}");
	expect_of(SMALL "sweep: {validators: range(4,16,3)}\n", RUN, 2, "write {from: 4, to: 16, step: 3}");
	expect_of(SMALL "sweep: {loss: [0, 0.1]}\n", RUN, 2, "write `network.loss`");
	expect_of(SMALL "sweep: design\n", RUN, 2, "`zip: FILE.csv`");
}

TEST(latex_keeps_text_as_text)
{
	write_file("t.csv", "s,x\n\\input{a}_1 & 5%,1e-7\n\\input{a}_1 & 5%,3e-7\n[b,4\n[b,5\n");
	expect("$SYNOD stats t.csv --kpi x --by s --latex > t.tex; cat t.tex", 0,
		"\\textbackslash{}input\\{a\\}\\_1 \\& 5\\% & 2 & $2 \\times 10^{-7}$");
	expect("grep -v -e '^%' -e ' & ' -e '^$' t.tex | cut -c 1-6 | xargs", 0, "begin topru multi midru botto end{t");
	expect("cat t.tex", 0, "\n{[}b & 2 & 4.5");
}

ALL_TESTS_WITH(make_folder, remove_folder);

TEST(a_search_names_the_empty_items_that_fail_its_lowest_load)
{
	write_file("gaps.csv", "a,b,c,d\n1,2,3,4\n1,,,4\n1,2,3,4\n,2,,4\n");
	expect_of(
		"validators: 4\nprotocol: raft\nworkload: {kind: readings, data: gaps.csv, min_reports: 3, arrivals: poisson}\n"
		"sweep: {workload.arrivals.rate: {from: 1 /s, to: 2 /s}}\nsearch: {largest: workload.arrivals.rate}\n",
		RUN "2>&1 | tr '\\n' ' '", 0, "over 10 % of the items were closed without a value");
}

/* PBFT needs five delays, and Raft four. */
TEST(the_limits_of_a_search_are_drawn_and_compared)
{
	expect_of(SMALL "sweep: {protocol: [raft, pbft], validators: [4, 5, 7],\n"
					"  network.latency: {from: 1 ms, to: 50 ms, step: 1 ms}}\n"
					"search: {largest: network.latency, while: latency_max_s < 102 ms}\n",
		RUN "--force -o s.h5 >&2 && $SYNOD plot s.h5 --x validators -o f.svg >&2 && "
			"grep -A 1 '^# largest' f.dat | grep '^4' | cut -d ' ' -f 2 | xargs",
		0, "25 20\n");
	expect("$SYNOD stats s.h5 --by protocol --csv", 0, "-0.005");
	expect("$SYNOD stats s.h5 --by protocol --kpi limit", 0, "share of runs that were cut off");
}
