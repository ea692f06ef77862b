/* `synod eval`: rules on the rows of a file. */
#include "program.h"

#include <math.h>

/* Exactly this on stdout, and nothing on stderr but notes about the file. */
static void prints(const char *command, const char *wanted)
{
	struct output output = finish(start(command));
	bool silent = output.err[0] == '\0' || strncmp(output.err, "synod: note: ", 13) == 0;
	if (output.status != 0 || strcmp(output.out, wanted) != 0 || !silent) {
		fail_msg("`%s` gave %d and '%s', not '%s':\n%s", command, output.status, output.out, wanted, output.err);
	}
	output_free(&output);
}

/* One line of n numbers, each this close to what is wanted, and written so that it reads back. */
static void prints_near(const char *command, size_t n, const double *wanted, double tolerance)
{
	struct output output = finish(start(command));
	const char *at = output.out;
	assert_int_equal(output.status, 0);
	for (size_t i = 0; i < n; i++) {
		char *end;
		char again[64];
		double value = strtod(at, &end);
		snprintf(again, sizeof(again), "%.17g", value);
		if (fabs(value - wanted[i]) > tolerance || strncmp(at, again, (size_t)(end - at)) != 0 ||
			*end != (i + 1 < n ? ',' : '\n')) {
			fail_msg("`%s` gave '%s'", command, output.out);
		}
		at = end + 1;
	}
	assert_int_equal(*at, '\0');
	output_free(&output);
}

static void refuses(const char *command, const char *wanted)
{
	struct output output = finish(start(command));
	if (output.status != 2 || output.out[0] != '\0' || strstr(output.err, wanted) == NULL) {
		fail_msg("`%s` gave %d and did not say '%s':\n%s\n%s", command, output.status, wanted, output.out, output.err);
	}
	output_free(&output);
}

TEST(aggregates_numbers)
{
	prints_near("$SYNOD eval mean ten.csv --faulty 3", 1, (double[]){.6265}, 1e-15);
	prints_near("$SYNOD eval median ten.csv --faulty 3", 1, (double[]){.615}, 1e-15);
	prints_near("$SYNOD eval trimmed-mean ten.csv --faulty 3", 1, (double[]){.615}, 1e-15);
	prints("$SYNOD eval krum ten.csv --faulty 3", "0.59999999999999998\n");
	/* floor((n-1)/3) of 10 is 3 */
	prints("$SYNOD eval krum ten.csv", "0.59999999999999998\n");
	prints_near("$SYNOD eval trimmed-mean ten.csv --set faulty=0", 1, (double[]){.6265}, 1e-15);
	prints_near("$SYNOD eval trimmed-mean ten.csv --set faulty=0 -f 3", 1, (double[]){.615}, 1e-15);
}

/* A first row that can't be read is a header only where it is one of names; then it is said. */
TEST(tells_headers_from_numbers)
{
	static const char *const none[] = {"1d3", "NA", "n/a", "5 kg", "$5", "-", "?", "1,5x", "null", "x,2"};
	char command[200];
	for (size_t i = 0; i < sizeof(none) / sizeof(none[0]); i++) {
		const char *rest = strchr(none[i], ',') != NULL ? "2,3" : "2";
		snprintf(command, sizeof(command), "printf '%%s\n%s\n' '%s' | $SYNOD eval mean -", rest, none[i]);
		refuses(command, "standard input: line 1: column ");
	}
	prints("printf 'weight (kg),_x1\n2,3\n' | $SYNOD eval mean - 2> said", "2,3\n");
	prints("cat said", "synod: note: standard input: using columns weight (kg), _x1 (1 row)\n");
	prints("printf '2,3,4\\n' | $SYNOD eval mean - 2>&1",
		"synod: note: standard input: using 3 columns without a header (1 row)\n2,3,4\n");
	prints("printf '0\\n10\\n' | $SYNOD eval mean - 2>&1",
		"synod: note: standard input: the first row, 0, is read as data, and not as a header\n5\n");
	prints("printf '2,1.5\\n' | $SYNOD eval mean - 2>&1",
		"synod: note: standard input: using 2 columns without a header (1 row)\n2,1.5\n");
	prints("printf '0,1\\n1,0\\n' | $SYNOD eval mean - 2>/dev/null", "0.5,0.5\n");
	refuses(
		"printf '0,1,2\\n2.5,3,4\\n' | $SYNOD eval mean -", "the numbers 0 to 2 may be values or the columns' names");
	prints("printf '1,234,567\\n2,345,678\\n' | $SYNOD eval mean -", "1.5,289.5,622.5\n");
	prints("printf '1,5\\n3,7\\n' | $SYNOD eval mean - 2>&1",
		"synod: note: standard input: using 2 columns without a header (2 rows); if the commas are decimal commas, replace them with points\n2,6\n");
	prints(
		"printf 'Node,prediction\\n100,10\\n200,10.1\\n300,9.9\\n400,50\\n500,10\\n' | $SYNOD eval krum - --faulty 1",
		"10\n");
	prints(
		"printf 'Item No.,x\\n1042,10\\n1043,10.1\\n1044,9.9\\n1045,50\\n1050,10\\n' | $SYNOD eval krum - --faulty 1",
		"10\n");
	prints("printf 'item,x\\na,3\\nb,6\\nMedian,4.5\\n' | $SYNOD eval mean - 2>&1",
		"synod: note: standard input: line 4 is read as data; if it is a statistic of the rows above, delete it\n"
		"synod: note: standard input: using column x (3 rows)\n4.5\n");
	prints("printf 'item;x\\na;3\\nb;6\\nc;12\\n;\\nMedian;6\\nMax;12\\n' | $SYNOD eval mean -", "7\n");
	prints("printf 'agent,prediction\\n100,10\\n200,10.1\\n300,9.9\\n400,50\\n500,10\\n' | $SYNOD eval krum - -f 1",
		"10\n");
	prints("printf 'id,x,y\\nv1,1,2\\n' | $SYNOD eval mean - --column Y", "2\n");
	prints("printf '1,20,300\\n3,40,500\\n' | $SYNOD eval mean - --column 2", "30\n");
}

/* A file without an end comes to one. */
TEST(ends_with_what_has_no_end)
{
	refuses("$SYNOD eval mean /dev/zero", "/dev/zero is too large: the limit is 268 MB");
	refuses("yes '' | $SYNOD eval mean -", "standard input is too large");
	refuses(
		"head -c 2000000 /dev/zero | tr '\\0' , | $SYNOD eval mean -", "line 1: the row has more than 1000000 cells");
}

TEST(aggregates_rows)
{
	prints_near("$SYNOD eval median seven.csv --faulty 2", 3, (double[]){1, -1.9, .5}, 0);
	prints_near("$SYNOD eval trimmed-mean seven.csv --faulty 2", 3, (double[]){1.016667, -1.9, .5}, 5e-7);
	prints("$SYNOD eval krum seven.csv --faulty 2", "1,-2,0.5\n");
	prints_near("$SYNOD eval multi-krum seven.csv --faulty 2", 3, (double[]){1.03, -2.01, .51}, 1e-15);
	prints_near("$SYNOD eval multi-krum seven.csv --faulty 2 --set m=5", 3, (double[]){1.03, -2.01, .51}, 1e-15);
	prints("$SYNOD eval geometric-median line.csv --faulty 0", "4,5,6\n");
	prints("$SYNOD eval geometric-median - < line.csv", "4,5,6\n");
	/* the row in the middle, as far from both, goes with the first */
	prints("$SYNOD eval mean line.csv --set before=nnm -f 1", "3.5,4.5,5.5\n");
	prints("$SYNOD eval mda line.csv -f 1", "2.5,3.5,4.5\n");
	prints("$SYNOD eval monna line.csv -f 1 --set trusted=2", "5.5,6.5,7.5\n");
	prints("$SYNOD eval median line.csv --set before=bucketing --set s=2", "4.75,5.75,6.75\n");
	prints("printf 'score,x\\n1,4\\n3,8\\n' | $SYNOD eval weighted-mean -", "7\n");
	prints("printf 'score,x\\n1,4\\n3,8\\n' | $SYNOD eval mean -", "6\n");
	prints("printf 'Weight,x\\n1,4\\n3,8\\n' | $SYNOD eval weighted-mean -", "7\n");
	prints("printf 'std_dev,x\\n1,4\\n1,8\\n' | $SYNOD eval inverse-variance -", "6\n");
	prints("printf 'variance,x\\n1,4\\n4,9\\n' | $SYNOD eval inverse-variance -", "5\n");
	prints("printf 'x,precision\\n4,4\\n9,1\\n' | $SYNOD eval inverse-variance -", "5\n");
	prints("printf 'sd,x\\n1,4\\n1,8\\n' | $SYNOD eval mean -", "1,6\n");
	prints("printf ',0\\n0,10\\n1,20\\n' | $SYNOD eval mean -", "15\n");
	prints("printf 'worker,date,x\\n1,2026-12-24,10\\n2,2026-12-25,20\\n' | $SYNOD eval mean -", "15\n");
	prints("printf 'x,y\n3,4\n-1,0\n6,8\n' | $SYNOD eval fltrust - --set trusted=2", "6,8\n");
	/* weights 1, 4 and, of 10^8, four times the middle one's */
	prints_near("printf 'x,confidence\\n1,1\\n3,0.5\\n9,0.0001\\n' | $SYNOD eval inverse-variance -", 1,
		(double[]){157. / 21}, 1e-14);
	prints("printf 'confidence,score,x\\n1,1,1\\n1,3,5\\n' | $SYNOD eval weighted-mean -", "4\n");
	prints("printf '1\\n3\\n' | $SYNOD eval inverse-variance -", "2\n");
	prints("printf -- '-0.0\\n' | $SYNOD eval mean -", "0\n");
	prints("printf '# a note\\r\\n\\r\\n \"1.5\" , 2e0\\r\\n' | $SYNOD eval mean -", "1.5,2\n");
}

/* The published rules beside the program agree with the same rules in NumPy and R. */
TEST(applies_rules_in_lua)
{
#define SEVEN "printf '1.25\\n0.8\\n1.1\\n7.5\\n0.95\\n1.02\\n1.3\\n' | $SYNOD eval "
	prints_near(SEVEN "$SOURCE/scenarios/lua/phocas.lua - -f 2", 1, (double[]){1.124}, 1e-12);
	prints_near(SEVEN "$SOURCE/scenarios/lua/pseudomedian.lua -", 1, (double[]){1.13}, 1e-12);
	prints_near(SEVEN "$SOURCE/scenarios/lua/biweight.lua -", 1, (double[]){1.0757486822460216}, 1e-12);
	prints_near("printf '1,5\\n2,3\\n9,4\\n1.5,-7\\n1.2,4.5\\n' | $SYNOD eval $SOURCE/scenarios/lua/phocas.lua - -f 1",
		2, (double[]){1.425, 4.125}, 1e-12);
	prints_near(
		"printf '1,5\n2,3\n9,4\n1.5,-7\n1.2,4.5\n' | $SYNOD eval $SOURCE/scenarios/lua/phocas.lua - -f 1 --set fast=on",
		2, (double[]){1.425, 4.125}, 1e-12);
	prints("echo 'function score(p) for i in pairs(p) do p[i] = 1 / i end return p end' > s.lua; "
		   "printf '3\\n4\\n' | $SYNOD eval s.lua -",
		"1\n0.5\n");
	prints("echo 'function lie(honest, own) return {honest[1] * 2, own[2]} end' > l.lua; "
		   "printf '3\\n5\\n' | $SYNOD eval l.lua - -f 2",
		"6\n4\n");
	prints("echo 'function weights(p) for i, q in ipairs(p) do p[i] = q.score ^ 2 end return p end' > w.lua; "
		   "printf 'score,quality,reliability\\n10,1,1\\n20,1,1\\n' | $SYNOD eval w.lua - --set pool=100",
		"20\n80\n");
	refuses("echo 'x = 1' > x.lua; $SYNOD eval x.lua ten.csv",
		"x.lua has no function `aggregate`, `score`, `lie`, `lie_vectors`, `weights`, `credit` or `billed`");
	prints("echo 'function billed(kg, m3) return {math.ceil(kg), 2 * m3} end' > b.lua; "
		   "printf 'volume,weight_g\\n0.25,1200\\n1,3000\\n' | $SYNOD eval b.lua -",
		"2,0.5\n3,2\n");
	refuses("printf 'weight\\n1\\n' | $SYNOD eval b.lua -", "volume");
	refuses("printf 'weight,volume_cm3\\n1,500\\n' | $SYNOD eval b.lua -", "must be in cubic metres");
	refuses("echo 'function aggregate(p) table.sort(p) return p[1] end' > x.lua; "
			"printf '1,2\\n3,4\\n' | $SYNOD eval x.lua -",
		"two table values; the predictions are vectors here: aggregate predictions[i][k] for each k from 1 to 2");
	refuses("echo 'function aggregate(p) return p[1] + p[2] end' > x.lua; "
			"printf '1,2\\n3,4\\n' | $SYNOD eval x.lua -",
		"the predictions are vectors here");
	refuses("echo 'function aggregate(p) return 1 end' > x.lua; printf '1,2\\n3,4\\n' | $SYNOD eval x.lua -",
		"but it returned number; the predictions are vectors here");
	refuses("echo 'function score(p) return p end' > x.lua; printf '1,2\\n3,4\\n' | $SYNOD eval x.lua -",
		"number 1 is table; each prediction is a list of 2 numbers here");
	refuses("echo 'function score(p) error(\"unstable\") end' > x.lua; printf '1,2\\n3,4\\n' | $SYNOD eval x.lua -",
		"x.lua:1: unstable\n");
	refuses(
		"echo 'function aggregate(p) return p.x + 1 end' > x.lua; $SYNOD eval x.lua ten.csv", "x.lua:1: attempt to");
	refuses(
		"echo 'function score(p) for i in pairs(p) do p[i] = 2 end return p end' > x.lua; $SYNOD eval x.lua ten.csv",
		"`score` must return numbers from 0 to 1, but number 1 is 2");
}

TEST(scores)
{
	prints("printf '0\\n300\\n100\\n1e6\\n' | $SYNOD eval latency -",
		"0.98999999999999999\n0.5\n0.75\n0.050000000000000003\n");
	prints("printf 'latency_s\\n0.3\\n' | $SYNOD eval latency -", "0.5\n");
	prints("printf 't\\n300\\n' | $SYNOD eval latency -", "0.5\n");
	expect("printf 'latency_km\\n300\\n' | $SYNOD eval latency - 2>&1 | grep -c 'is in km'", 0, "1\n");
	prints("printf 'x,unit\\n300000,us\\n' | $SYNOD eval latency -", "0.5\n");
	prints("printf 'x\\n0.3 s\\n100 ms\\n' | $SYNOD eval latency -", "0.5\n0.75\n");
	prints("printf 'x\\n50 g\\n75 g\\n' | $SYNOD eval mean - 2>&1", "62.5\n"); /* and not the 75th percentile */
	prints("printf 'unit,x\\ns,3\\nms,2000\\n' | $SYNOD eval mean -", "2.5\n");
	expect("printf 'x,unit\\n3,ms\\n2,ms\\n' | $SYNOD eval mean - 2>/dev/null", 0, "2.5\n");
	prints("printf 'p\\n2\\n2\\n2\\n3\\n' | $SYNOD eval mad -", "1\n1\n1\n0\n");
	prints("printf '1\\n2\\n3\\n4\\n10\\n' | $SYNOD eval iqr -",
		"0.80000000000000004\n1\n1\n1\n"
		"0.10000000000000001\n");
	expect("$SYNOD eval z-score ten.csv | awk '$1 < 1/(1 + 9/4)' | wc -l", 0, "0\n");
	expect("$SYNOD eval mad ten.csv | awk '$1 < 1/(1 + 9/4)' | wc -l", 0, "3\n");
	expect("$SYNOD eval combined ten.csv --set 'of=[mad, iqr]' | awk '$1 < .3' | wc -l", 0, "3\n");
	refuses("$SYNOD eval combined ten.csv --set 'of=[]'", "combined.of must name at least one");
	refuses("$SYNOD eval combined ten.csv --set 'of=[mda]'", "did you mean `mad`?");
	refuses("$SYNOD eval forest seven.csv", "forest scores a single column of numbers, but the file has 3");
}

TEST(scores_of_the_first_item)
{
	/* nobody has a past: all are believed alike */
	prints("printf '1\\n2\\n99\\n' | $SYNOD eval reputation -", "0.5\n0.5\n0.5\n");
	prints("printf '1\\n2\\n' | $SYNOD eval reputation - --set initial=0.75", "0.75\n0.75\n");
	refuses(
		"$SYNOD eval reputation ten.csv --set initial=0.1", "reputation.initial must be at least the threshold, 0.3");
	refuses("$SYNOD eval reputation ten.csv --set of=external", "takes only some of the built-in scorers");
	refuses("$SYNOD eval reputation ten.csv --set of=none", "reputation.of must name a scorer");
	refuses(
		"$SYNOD eval combined ten.csv --set 'of=[{kind: reputation, of: none}]'", "reputation.of must name a scorer");
	expect("$SYNOD eval classifier ten.csv | awk '$1 < .3' | wc -l", 0, "3\n");
	expect("$SYNOD eval classifier ten.csv | wc -l", 0, "10\n");
	expect("$SYNOD eval combined ten.csv --set 'of=[classifier, reputation]' | wc -l", 0, "10\n");
	expect("$SYNOD eval isolation ten.csv --set method=trees | wc -l", 0, "10\n");
	refuses("$SYNOD eval isolation ten.csv --set method=forest", "isolation.method must be");
}

TEST(attacks)
{
	/* each of two liars under three names: the honest mean, six times; and not quite alike */
	prints("printf '1\\n3\\n' | $SYNOD eval sybil - --faulty 2 --set identities=3", "2\n2\n2\n2\n2\n2\n");
	expect("printf '1\\n3\\n' | $SYNOD eval sybil - --faulty 2 --set identities=3 --set jitter=0.1 "
		   "| sort -u | wc -l",
		0, "5\n");
	expect("printf '2\\n4\\n' | $SYNOD eval inflation - --faulty 1", 0, "in a run, it starts from the attacker's own");
	/* against the sign of the mean, from the honest ones alone */
	prints("printf '1\\n2\\n3\\n' | $SYNOD eval sign-flip - --faulty 1", "-2\n");
	refuses("$SYNOD eval gradient ten.csv --faulty 1", "predictor");
	refuses("printf '1e308\\n-1e308\\n1\\n' | $SYNOD eval min-max - --faulty 1",
		"attack min-max gives a value that is not finite: its parameters or the rows are too large");
	refuses("$SYNOD eval alie ten.csv --faulty 0", "at least one attacker");
	refuses("$SYNOD eval adaptive ten.csv --faulty 2", "needs an aggregator to attack: name it with --against");
	expect("$SYNOD eval adaptive ten.csv --faulty 2 --against median", 0, "\n");
	refuses("$SYNOD eval adaptive ten.csv --faulty 2 --against medean", "did you mean 'median'?");
	refuses("$SYNOD eval mean ten.csv --against median", "--against is for attacks");
}

TEST(refuses_wrong_input)
{
	refuses("$SYNOD eval medain ten.csv", "there is no rule 'medain'; did you mean 'median'?");
	refuses("$SYNOD eval krum", "usage: synod eval RULE FILE.csv");
	refuses("$SYNOD eval krum ten.csv --faulty x", "--faulty takes a whole number");
	refuses("$SYNOD eval krum ten.csv --faulty -1", "--faulty takes a whole number");
	refuses("$SYNOD eval krum ten.csv --faulty 5", "krum.faulty must be below half of the 10 participants, got 5");
	refuses("$SYNOD eval krum ten.csv --faulty 4", "krum with faulty: 4 needs at least 11 rows, got 10");
	refuses("$SYNOD eval bulyan seven.csv --faulty 2", "needs at least 11 rows, got 7");
	refuses("$SYNOD eval median ten.csv --set befor=nnm", "did you mean `before`?");
	refuses("$SYNOD eval median ten.csv --set before=nmn", "did you mean `nnm`?");
	refuses("$SYNOD eval median ten.csv --set before", "KEY=VALUE");
	refuses("$SYNOD eval centered-clipping ten.csv --set tau=0", "centered-clipping.tau must be");
	refuses("$SYNOD eval multi-krum ten.csv --set m=11", "at most the number of predictions, 10");
	refuses("$SYNOD eval fltrust seven.csv", "`fltrust.trusted` is missing");
	refuses("$SYNOD eval fltrust seven.csv --set trusted=7", "must be the index (from 0) of one of the 7 rows, got 7");
	refuses("$SYNOD eval weighted-mean ten.csv", "a column called `score`");
	refuses(
		"printf 'a,b\\n1,2\\n3,x\\n' | $SYNOD eval mean -", "standard input: line 3: column `b`: `x` is not a number");
	refuses("printf '1,2\\n3,nan\\n' | $SYNOD eval mean -", "line 2: column 2: `nan` is a missing value");
	refuses("printf '1,2\\n-inf,3\\n' | $SYNOD eval mean -", "line 2: column 1: `-inf` is not a number");
	refuses("printf '1,1e999\\n' | $SYNOD eval mean -", "line 1: column 2: `1e999` is not a number");
	refuses("printf '1,0x10\\n' | $SYNOD eval mean -", "line 1: column 2: `0x10`");
	refuses("printf '1,2\\n3\\n' | $SYNOD eval mean -", "line 2: the row has 1 cell, but the first row has 2");
	refuses("printf 'score,x\\n-1,2\\n' | $SYNOD eval mean -",
		"line 2: column `score`: a score must be a number of at least 0");
	refuses("printf 'Confidence,x\\n0,2\\n' | $SYNOD eval mean -",
		"line 2: column `Confidence`: a confidence, which is a standard deviation, must be a number above 0");
	refuses("printf 'confidence,x,confidence\\n1,2,1\\n' | $SYNOD eval mean -", "two columns are named `confidence`");
	refuses("printf 'confidence,score\\n1,2\\n' | $SYNOD eval mean -", "found no column of values");
	refuses("printf '' | $SYNOD eval mean -", "standard input is empty");
	refuses("printf 'a\\n' | $SYNOD eval mean -", "there are no rows under the header");
	refuses("printf '1\\0002\\n' | $SYNOD eval mean -", "line 1 has the byte 0x00");
	expect("$SYNOD eval mean nothing.csv", 3, "nothing.csv can't be read");
	expect("$SYNOD eval mean .", 3, "it is a folder");
	expect("$SYNOD eval --help", 0, "example:\n  synod eval krum");
}

/* The same rules in a scenario: its keys and what they need of the quorum. */
TEST(scenarios_know_them)
{
	write_file("krum.yaml",
		"validators: 10\n"
		"protocol: none\n"
		"stop: {items: 5}\n"
		"network: {latency: {kind: constant, value: 10 ms}}\n"
		"workload: {kind: dimweight, quorum: n}\n"
		"predictor: linear\n"
		"aggregator: {kind: krum}\n"
		"sweep: {aggregator.kind: [mean, weighted-mean, krum, multi-krum, geometric-median, "
		"centered-clipping, majority], aggregator.before: [none, nnm]}\n");
	expect("$SYNOD run krum.yaml -q -o krum.h5 && $SYNOD show krum.h5", 0, "completed");
	expect("$SYNOD check krum.yaml", 0, "faulty: 3");
	expect("$SYNOD check krum.yaml --set validators=7 --set workload.quorum=6 --set aggregator.faulty=2", 1,
		"aggregator krum with faulty: 2 needs at least 7 predictions, but workload.quorum is 6");
	expect("$SYNOD check krum.yaml --set sweep=none --set aggregator.kind=bulyan", 0, "if all sources report: 1");
	expect("$SYNOD check krum.yaml --set sweep=none --set scorer=latency", 1,
		"`latency` needs claimed latencies, but `dimweight` has none");
	expect("$SYNOD list scorers", 0, "isolation");
	expect("$SYNOD list scorers", 0, "reputation");
	expect("$SYNOD list attacks", 0, "`identities: validators` (the default)");
	expect("$SYNOD check krum.yaml --set sweep=none --set workload.validation=tolerance", 1,
		"`workload.validation: tolerance` needs a protocol whose validators vote");
	expect("$SYNOD check krum.yaml --set sweep=none --set workload.validation=tolerance "
		   "--set protocol=pbft",
		1, "needs protocol.batch: 1");
	expect("$SYNOD check krum.yaml --set sweep=none --set workload.validation=tolerance "
		   "--set 'protocol={kind: pbft, batch: 1}'",
		0, "validation: tolerance");
	expect("$SYNOD run krum.yaml -q -o rep.h5 --set sweep=none --set aggregator=inverse-variance "
		   "--set 'scorer={kind: combined, of: [reputation, {kind: isolation, method: trees}]}' "
		   "--set 'record=[roc, validators]' --set 'attacks=[{kind: sign-flip, fraction: 0.2}]' && "
		   "$SYNOD show rep.h5 --table roc && $SYNOD show rep.h5 --table validators",
		0, "true_positive");
	expect("$SYNOD list aggregators", 0, "geometric-median");
}

static int prepare(void **state)
{
	int status = make_folder(state);
	write_file("ten.csv", "value\n.61\n.58\n.64\n.60\n.585\n.63\n.62\n1\n1\n0\n");
	write_file("seven.csv", "1,-2,.5\n1.2,-1.8,.4\n.9,-2.1,.65\n1.1,-1.9,.55\n.95,-2.25,.45\n50,50,-50\n-30,10,80\n");
	write_file("line.csv", "1,2,3\n4,5,6\n7,8,9\n");
	return status;
}

/* Worked out apart, in integers of any length. */
TEST(rewards)
{
	static const char done[] = "printf 'seconds,accepted,rejected,norm,latency,uptime\n150,27,3,1,-1,-1\n"
							   "185,30,0,2.5,60,.99\n120,20,10,.4,200,.9\n300,45,5,9,480,.5\n90,5,25,15,700,1\n'";
	char command[512];
	snprintf(command, sizeof(command), "%s | $SYNOD eval contributions -", done);
	prints(command, "6600,6700,185\n7750,7913,263\n4786,5800,121\n9000,5633,430\n4166,2500,74\n");
	snprintf(command, sizeof(command), "%s | $SYNOD eval contributions - --set consistency=spread", done);
	refuses(command, "consistency: must be `norm` if `data` is set");
	snprintf(command, sizeof(command), "%s | $SYNOD eval tiered - --set 'pool=0.1 ether'", done);
	prints(command, "14784482758620689\n21385601118359738\n9669850885368126\n34965051258154706\n5862068965517241\n");
	prints("printf 'participants,epochs,batch\n5,3,1\n5,3,10\n100,10,1\n100,10,10\n100,10,50\n' | $SYNOD eval gas -",
		"1750000\n1238800\n66200000\n37184000\n34604800\n");
	prints("printf 'Score;Quality;Reliability\\n5;2;3\\n15;2;3\\n' | $SYNOD eval proportional - --set 'pool=0.1 ether'",
		"25000000000000000\n75000000000000000\n");
	refuses(
		"printf 'participants,epochs,batch\\n5,3.5,1\\n' | $SYNOD eval gas -", "line 2: epochs must be a whole number");
	refuses("printf '5,3,1\\n' | $SYNOD eval gas -", "line 1: `5` is not a name for a column");
	/* The table of a run has missing norms and latencies, and its own names. */
	expect("printf 'validators: 4\nprotocol: pbft\nworkload: dimweight\nstop: {items: 4}\nrewards: proportional\n"
		   "record: [contributions]\n' > paid.yaml && $SYNOD run paid.yaml -q -o paid.h5 && "
		   "$SYNOD show paid.h5 --csv --table contributions > paid.csv && grep -q NaN,NaN,1,1,60 paid.csv && "
		   "$SYNOD eval contributions paid.csv",
		0, "\n0,4000,28\n");
	expect("printf 'seconds,accepted,rejected,norm,latency,uptime\\n1,1,0,1,1,99\\n' | $SYNOD eval contributions -", 2,
		"error: the file must have shares up to 1 under `uptime`, got 99");
	refuses("printf 'seconds\\n1\\n' | $SYNOD eval contributions -", "`seconds`; or give the scores directly");
	refuses("printf 'seconds,accepted,rejected,norm,latency,uptime\\n1,NA,0,1,1,1\\n' | $SYNOD eval contributions -",
		"has no value under `accepted` in line 2");
}

/* What replicas make of a round's gradients is what the rule makes of the same rows, to the last digit. */
TEST(gradients)
{
	static const char *const rules[] = {"mean", "median", "trimmed-mean", "krum", "multi-krum", "geometric-median"};
	prints("printf 'validators: 10\nprotocol: raft\nstop: {items: 2}\nrecord: [gradients]\n"
		   "workload: {kind: fltrain, data: synthetic, rows: 100, features: 4, classes: 3, quorum: n}\n"
		   "attacks: [{kind: sign-flip, count: 2, factor: 3}]\n' > round.yaml",
		"");
	for (size_t i = 0; i < sizeof(rules) / sizeof(rules[0]); i++) {
		char command[1024];
		snprintf(command, sizeof(command),
			"$SYNOD run round.yaml -q --force -o round.h5 --set aggregator=%s > said && "
			"$SYNOD show round.h5 --csv --table gradients | awk -F, '$2 == 1 { row[$3] = row[$3] "
			"(row[$3] == \"\" ? \"\" : \",\") $5 } END { for (i = 0; i in row; i++) print row[i]; print row[-1] > \"is\" }' > rows && "
			"$SYNOD eval %s rows | cmp - is && wc -l < rows",
			rules[i], rules[i]);
		prints(command, "10\n");
	}
}

TEST(the_ending_of_a_script_may_have_capitals)
{
	write_file("FIRST.Lua", "function aggregate(p) return p[1] end\n");
	write_file("capitals.yaml",
		"validators: 4\nprotocol: pbft\nworkload: {kind: vector, dims: 1}\naggregator: FIRST.Lua\nstop: {items: 3}\n");
	expect("$SYNOD run capitals.yaml -q", 0, "completed");
}

ALL_TESTS_WITH(prepare, remove_folder);

/* The honest values have the mean 10 and the standard deviation 2. */
TEST(alie_shifts_by_default_however_few_attack)
{
	prints("printf '8\\n10\\n12\\n' | $SYNOD eval alie - --faulty 1", "13\n");
}

/* The median is 3 and the median absolute deviation 1, in any unit. One step of clipping adds (-1 - 1 + 0 + 1 + 1) / 5. */
TEST(default_radii_follow_the_spread)
{
	prints("printf '1e-3\\n2e-3\\n3e-3\\n4e-3\\n90e-3\\n' | $SYNOD eval centered-clipping - | awk '{print $1 * 1e3}'",
		"3\n");
	prints("printf '1e3\\n2e3\\n3e3\\n3.5e3\\n90e3\\n' | $SYNOD eval clipped-gossip -", "2900\n");
	prints("printf '.015\\n.02\\n.03\\n.035\\n.09\\n' | $SYNOD eval majority - | awk '{print $1 * 1e3}'", "25\n");
	prints("printf '1\\n1\\n2\\n3\\n5\\n' | $SYNOD eval majority -", "1\n"); /* ratings are votes */
}
