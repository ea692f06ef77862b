#include "prose.h"
#include "sweep_file.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#define expect(path, wanted, request, ...) expect_text(compared(path, request, wanted), __VA_ARGS__)
#define REQUEST(...) ((struct compare_request){__VA_ARGS__})
#define BY(kpi_, key, ...) REQUEST(.kpi = kpi_, .by = {key}, .n_by = 1 __VA_OPT__(, ) __VA_ARGS__)

TEST_WITH(test_tables, folder_setup, folder_teardown)
{
	const char *path = in_folder(state, "r.h5");
	sweep_write(path, &(struct sweep){0});
	expect(path, 0, BY("latency_mean_s", "protocol"), "latency_mean_s (s) by protocol", "raft - none", "pbft - none",
		"pbft - raft");
	expect(
		path, 0, BY("latency_mean_s", "protocol", .against = "raft"), "none - raft", "pbft - raft", NOT "pbft - none");
}

TEST_WITH(test_csv, folder_setup, folder_teardown)
{
	const char *path = in_folder(state, "r.h5");
	sweep_write(path, &(struct sweep){.n_replications = 5});
	char *text = compared(path, BY("latency_mean_s", "protocol", .format = COMPARE_CSV), 0);
	/* The first comparison is raft against none; its mean difference is that of the made-up values. */
	double difference = 0;
	for (unsigned i = 0; i < 5; i++) {
		difference += (sweep_latency_s(1, i) - sweep_latency_s(0, i)) / 5;
	}
	const char *line = strstr(text, "\"none\",\"raft\",5,");
	assert_non_null(line);
	assert_near(strtod(line + strlen("\"none\",\"raft\",5,"), NULL), difference, 1e-12);
	free(text);
}

TEST_WITH(test_refusals, folder_setup, folder_teardown)
{
	const char *path = in_folder(state, "r.h5");
	sweep_write(path, &(struct sweep){0});
	expect(path, 2, BY("latency_mean", "protocol"), "did you mean `latency_mean_s`");
	expect(path, 2, BY("latency_mean_s", "protocl"), "did you mean `protocol`");
	expect(path, 2, BY("latency_mean_s", "protocol", .against = "paxos"), "unknown value `paxos`");
	expect(in_folder(state, "none.h5"), 3, REQUEST(.kpi = "mae"), "none.h5");
}

TEST_WITH(test_undefined, folder_setup, folder_teardown)
{
	const char *path = in_folder(state, "r.h5");
	sweep_write(path, &(struct sweep){.undefined = true});
	/* An undefined value is not equal to another. */
	expect(path, 0, BY("latency_mean_s", "protocol"), "pairs undefined",
		"no replication in which latency_mean_s is defined in both groups.");
}

/* A result of two swept keys and two KPIs; a row is (a, b, replication, mae, corruption_rate). */
struct row {
	const char *a, *b;
	int64_t replication;
	double mae, corruption;
};

/* `real`: a is a number of seconds. */
static void write_keys(const char *path, const char *scenario, bool real, const struct row *rows, size_t n)
{
	const struct column columns[] = {
		{"run", COLUMN_INT, "", ""},
		{"point", COLUMN_INT, "", ""},
		{"replication", COLUMN_INT, "", ""},
		{"seed", COLUMN_INT, "", ""},
		{"a", real ? COLUMN_REAL : COLUMN_STRING, real ? "s" : "", ""},
		{"b", COLUMN_STRING, "", ""},
		{"verdict", COLUMN_STRING, "", ""},
		{"verdict_reason", COLUMN_STRING, "", ""},
		{"decided", COLUMN_INT, "", "", "items decided", SORT_COUNT, NULL, true},
		{"mae", COLUMN_REAL, "kg", "", "mean absolute error", SORT_VALUE},
		{"corruption_rate", COLUMN_REAL, "share", "", "corrupted decisions", SORT_SHARE, "decided"},
		/* As long as mae is large; below 0 it never came. */
		{"recovery_s", COLUMN_REAL, "s", "", "time until service is back", SORT_TIME},
		{"simulated_s", COLUMN_REAL, "s", "", "simulated time", SORT_TIME},
	};
	const size_t n_columns = sizeof(columns) / sizeof(*columns);
	union cell *cells = calloc(n * n_columns, sizeof(*cells));
	for (size_t i = 0; i < n; i++) {
		union cell a = {.string = rows[i].a};
		if (real) {
			a.real = strtod(rows[i].a, NULL);
		}
		const union cell row[] = {{.integer = (int64_t)i}, {.integer = (int64_t)i}, {.integer = rows[i].replication},
			{.integer = 1}, a, {.string = rows[i].b}, {.string = "completed"}, {.string = ""}, {.integer = 400},
			{.real = rows[i].mae}, {.real = rows[i].corruption}, {.real = rows[i].mae < 0 ? (double)NAN : rows[i].mae},
			{.real = fabs(rows[i].mae)}};
		memcpy(&cells[i * n_columns], row, sizeof(row));
	}
	write_table(path, scenario, columns, n_columns, cells, n);
	free(cells);
}

static void write_rows(const char *path, const char *scenario, const struct row *rows, size_t n)
{
	write_keys(path, scenario, false, rows, n);
}

static const struct row side_by_side[] = {
	{"x", "1", 0, 5, 0},
	{"x", "1", 1, 7, 0},
	{"y", "1", 0, 1, 0},
	{"y", "1", 1, 2, 0},
	{"y", "2", 0, 3, .1},
	{"y", "2", 1, 5, .2},
};

/* a: [x, y, y], b: [1, 1, 2] side by side: three groups, of which y occurs in two. */
TEST_WITH(test_zip, folder_setup, folder_teardown)
{
	const char *path = in_folder(state, "z.h5");
	const char *const scenarios[] = {"zip:\n  a: [x, y, y]\n  b: [1, 1, 2]\nprotocol: pbft\n",
		"zip: {\"a\": [x, y, y], b: [1, 1, 2]}\nprotocol: {zip: no}\n"};
	for (size_t i = 0; i < 2; i++) {
		write_rows(path, scenarios[i], side_by_side, 6);
		expect(path, 0, BY("mae", "b", .format = COMPARE_CSV), "\"\",\"x, 1\",\"y, 1\",2,-4.5",
			"\"\",\"x, 1\",\"y, 2\",2,-2,", "\"\",\"y, 1\",\"y, 2\",2,2.5");
		/* The one value that is x's alone names its group; y is in two. */
		expect(path, 0, BY("mae", "a", .against = "x"), "y, 2 - x, 1", NOT "y, 2 - y, 1");
		expect(path, 2, BY("mae", "a", .against = "y"), "unknown value `y`");
		assert_int_equal(remove(path), 0);
	}
	/* As a cross product, one part has the key's one value alone. */
	write_rows(path, "sweep: {a: [x, y], b: [1, 2]}\n", side_by_side, 6);
	expect(path, 0, BY("mae", "b", .format = COMPARE_CSV), NOT "x, 1", "\"a = y\",\"1\",\"2\",2,2.5");
}

TEST_WITH(test_where, folder_setup, folder_teardown)
{
	const char *path = in_folder(state, "w.h5");
	write_rows(path, "", side_by_side, 6);
	struct compare_request request = {.kpi = "mae", .by = {"b"}, .n_by = 1, .format = COMPARE_CSV, .n_where = 1};
	request.where = (const char *const[]){"a=y"};
	expect(path, 0, request, "\"\",\"1\",\"2\",2,2.5");
	/* Of one key any, of several all; other columns serve as well. */
	request.where = (const char *const[]){"a=y", "a=x", "replication=1"};
	request.n_where = 3;
	expect(path, 0, request, "\"a = y\",\"1\",\"2\",1,3");
	const char *const wrong[][2] = {
		{"aa=y", "no `aa`"}, {"y", "KEY=VALUE"}, {"a=z", "no run has a=z"}, {"verdct=completed", "swept: a, b"}};
	for (size_t i = 0; i < sizeof(wrong) / sizeof(wrong[0]); i++) {
		request.where = &wrong[i][0];
		request.n_where = 1;
		expect(path, 2, request, wrong[i][1]);
	}
}

/* Key a changes nothing: its comparisons of b are one finding, and those of its own values no test. */
TEST_WITH(test_family, folder_setup, folder_teardown)
{
	const char *path = in_folder(state, "f.h5");
	struct row rows[2 * 3 * 6];
	size_t n = 0;
	for (int a = 0; a < 2; a++) {
		for (int b = 0; b < 3; b++) {
			for (int64_t r = 0; r < 6; r++) {
				static const char *const as[] = {"x", "y"}, *const bs[] = {"1", "2", "3"};
				rows[n++] = (struct row){as[a], bs[b], r, (double)(r * r + b * (r + 1)), 0};
			}
		}
	}
	write_rows(path, "", rows, n);
	expect(path, 0, BY("mae", "b"), "for 3 comparisons", "3 comparisons are identical to another one",
		"a = y: identical to a = x\n");
	/* Six pairs, all of one sign: p = 2 / 2^6. Three times that exceeds .05, so Holm corrects the t-test: t.test(1:6) */
	char *text = compared(path, BY("mae", "b", .format = COMPARE_CSV), 0);
	unsigned n_adjusted = 0;
	for (const char *at = text; (at = strstr(at, ",0.03125,0.0178")) != NULL; at++) {
		n_adjusted++;
	}
	assert_int_equal(n_adjusted, 6);
	free(text);
	expect(path, 0, BY("mae", "a"), "for 0 comparisons", "3 comparisons are between identical groups");
}

/* Runs at two values of a key, whose digests are given as one letter a run: equal letters are equal runs. */
static void write_seeds(const char *path, const char *const digests[2], const double values[2][6], int64_t seed)
{
	const struct column columns[] = {
		{"run", COLUMN_INT, "", ""},
		{"point", COLUMN_INT, "", ""},
		{"replication", COLUMN_INT, "", ""},
		{"seed", COLUMN_INT, "", ""},
		{"a", COLUMN_STRING, "", ""},
		{"verdict", COLUMN_STRING, "", ""},
		{"verdict_reason", COLUMN_STRING, "", ""},
		{"mae", COLUMN_REAL, "kg", "", "mean absolute error", SORT_VALUE},
		{"recovery_s", COLUMN_REAL, "s", "", "time until service is back", SORT_TIME},
		{"fault_end_s", COLUMN_REAL, "s", "", "end of the first fault", SORT_TIME},
		{"simulated_s", COLUMN_REAL, "s", "", "simulated time", SORT_TIME},
		{"digest", COLUMN_STRING, "", ""},
	};
	enum { N_COLUMNS = sizeof(columns) / sizeof(*columns) };
	union cell cells[12 * N_COLUMNS];
	char texts[12][2];
	for (int64_t i = 0; i < 12; i++) {
		snprintf(texts[i], 2, "%c", digests[i / 6][i % 6]);
		double value = values[i / 6][i % 6];
		const union cell row[] = {{.integer = i}, {.integer = i / 6}, {.integer = i % 6}, {.integer = i % 6 + seed},
			{.string = i < 6 ? "x" : "y"}, {.string = "completed"}, {.string = ""}, {.real = value}, {.real = value},
			{.real = i < 6 ? 95 : 10}, {.real = 100}, {.string = texts[i]}};
		memcpy(&cells[i * N_COLUMNS], row, sizeof(row));
	}
	write_table(path, "", columns, N_COLUMNS, cells, 12);
}

static void write_digests(const char *path, const char *const digests[2], const double values[2][6])
{
	write_seeds(path, digests, values, 7);
}

/* After the fault's end x is watched for 5 s and y for 90: what comes later in y says nothing against x. */
TEST_WITH(test_watched_since_the_fault, folder_setup, folder_teardown)
{
	const char *path = in_folder(state, "w.h5");
	const double values[2][6] = {{1, 2, 3, NAN, NAN, NAN}, {1, 2, 3, 6, 7, 8}};
	write_digests(path, (const char *const[]){"abcdef", "ghijkl"}, values);
	expect(path, 0, BY("recovery_s", "a", .instead = INSTEAD_SURVIVAL), "log-rank test  chi^2(1) = 0, p = 1.0000");
	/* The other three pairs alone are equal. Another KPI says how many pairs it leaves out. */
	expect(path, 0, BY("recovery_s", "a", .format = COMPARE_WORDS),
		"with x and y: not compared, because in 3 of 12 runs the event never happened.");
	assert_prose(compared(path, BY("recovery_s", "a", .format = COMPARE_WORDS), 0),
		"time until service is back with x and y: not compared, because in # of # runs the event never happened. "
		"These runs have no value, and the others alone could mislead. To include all runs, use --survival. # of "
		"# runs are left out, because the event never happened (x: # of #).");
	expect(path, 0, BY("recovery_s", "a"), "Groups with missing values are not tested", NOT "0.25");
	const double later[2][6] = {{1, 2, 3, 4, 5, NAN}, {2, 4, 6, 8, 10, 12}};
	write_digests(path, (const char *const[]){"abcdef", "ghijkl"}, later);
	expect(path, 0, BY("mae", "a"), "0.0625"); /* the ranks' p of 5 pairs */
	expect(path, 0, BY("recovery_s", "a"), "1 of 12 runs is left out, because the event never happened", NOT "0.0625");
	expect(path, 0, BY("recovery_s", "a", .unpaired = true), "y - x", NOT "0.1");
	const double most[2][6] = {{1, 2, 3, 4, 5, NAN}, {2, 4, 6, 8, 10, 12}};
	write_digests(path, (const char *const[]){"abcdef", "ghijkl"}, most);
	struct compare_request request = BY("mae", "a", .format = COMPARE_WORDS, .unpaired = true);
	expect(path, 0, request, "n = 5 and 6 (1 more without a value); ", NOT "stalled");
}

/* Runs of two files are pairs if their seeds are equal. */
TEST_WITH(test_seeds_of_files, folder_setup, folder_teardown)
{
	const char *const paths[] = {in_folder(state, "one.h5"), in_folder(state, "two.h5"), in_folder(state, "three.h5")};
	const double low[2][6] = {{1, 5, 9, 14, 20, 30}, {1, 5, 9, 14, 20, 30}};
	const double high[2][6] = {{2, 6.5, 10, 15.5, 21, 31.5}, {2, 6.5, 10, 15.5, 21, 31.5}};
	write_seeds(paths[0], (const char *const[]){"abcdef", "ghijkl"}, low, 7);
	write_seeds(paths[1], (const char *const[]){"mnopqr", "stuvwx"}, high, 7);
	write_seeds(paths[2], (const char *const[]){"mnopqr", "stuvwx"}, high, 8);
	/* t.test(c(1, 1.5, 1, 1.5, 1, 1.5)) */
	expect(NULL, 0, REQUEST(.paths = paths, .n_paths = 2, .kpi = "mae", .format = COMPARE_CSV),
		"two.h5\",6,1.25,0.962600213");
	expect(NULL, 0, REQUEST(.paths = paths, .n_paths = 2, .kpi = "mae", .unpaired = true), "runs are independent");
	/* A third file with other seeds changes nothing between the first two. */
	write_seeds(paths[2], (const char *const[]){"mnopqr", "stuvwx"}, high, 100);
	struct compare_request three = REQUEST(.paths = paths, .n_paths = 3, .kpi = "mae", .format = COMPARE_CSV);
	expect(NULL, 0, three, "two.h5\",6,1.25,0.962600213", "three.h5\",12,1.2499");
	three.format = COMPARE_WORDS;
	expect(
		NULL, 0, three, "6 pairs, paired t-test, p < .001 after Holm's correction", "n = 6 and 6; Mann-Whitney test");
	const char *const others[] = {paths[0], paths[2]};
	expect(NULL, 0, REQUEST(.paths = others, .n_paths = 2, .kpi = "mae"), "runs are independent of each other");
}

/* Six runs without an event have no interval. No difference exceeds 1. */
TEST_WITH(test_differences_of_shares, folder_setup, folder_teardown)
{
	const char *path = in_folder(state, "d.h5");
	struct row rows[12];
	for (int i = 0; i < 12; i++) {
		rows[i] = (struct row){i < 6 ? "x" : "y", "1", i % 6, 1, 0};
	}
	write_rows(path, "", rows, 12);
	expect(path, 0, BY("corruption_rate", "a"), "y - x  6     0         -     -");
	assert_int_equal(remove(path), 0);
	for (int i = 6; i < 12; i++) {
		rows[i].corruption = i == 6 ? .1 : 1;
	}
	write_rows(path, "", rows, 12);
	expect(path, 0, BY("corruption_rate", "a"), "y - x     6        0.85     0.46441           1");
	expect(path, 0, BY("corruption_rate", "a", .unpaired = true), "y - x    12        0.85     0.46441           1");
	expect(path, 0, BY("corruption_rate", "a", .format = COMPARE_WORDS),
		"corrupted decisions were higher with y than with x, by 100 percentage points (");
}

/* Equal replications are one observation: no interval and no test. */
TEST_WITH(test_equal_replications, folder_setup, folder_teardown)
{
	const char *path = in_folder(state, "e.h5");
	const double values[2][6] = {{3, 3, 3, 3, 3, 3}, {5, 5, 5, 5, 5, 5}},
				 spread[2][6] = {{3, 3, 3, 3, 3, 3}, {5, 6, 7, 8, 9, 4}};
	write_digests(path, (const char *const[]){"kkkkkk", "mmmmmm"}, values);
	expect(path, 0, BY("mae", "a"), "  x         1           3           -           -\n",
		"y - x     1           2           -           -         -",
		"All replications are identical and count as one (n = 1).");
	assert_prose(compared(path, BY("mae", "a"), 0),
		"mae (kg) by a; pairs are runs with the same replication number, which share their random numbers # "
		"comparison has no test, because the runs within each group are all equal. All replications are identical "
		"and count as one (n = #).");
	expect(path, 0, BY("mae", "a", .format = COMPARE_WORDS),
		"mean absolute error was higher with y than with x, by 2 kg (all replications are identical: n = 1, no test).");
	expect(path, 0, BY("recovery_s", "a", .instead = INSTEAD_SURVIVAL), "  x            1       0 ",
		"log-rank test: too few different times");
	expect(path, 0, BY("mae", "a", .unpaired = true),
		"y - x     1           2           -           -         -          -         -         -       -\n");
	expect(
		path, 0, BY("mae", "a", .unpaired = true, .format = COMPARE_WORDS), "by 2 kg (all replications are identical");
	const char *folder = in_folder(state, "figures");
	free(figures_error(FIGURES(path, folder, .kind = "box", .kpi = "mae"), 0));
	char *caption = caption_of(folder, "box-mae.gp");
	assert_non_null(caption);
	expect_text(caption, "All replications are identical and count as one (n = 1).");
	assert_int_equal(remove(path), 0);
	write_digests(
		path, (const char *const[]){"kkkkkk", "kkkkkk"}, (const double[2][6]){{3, 3, 3, 3, 3, 3}, {3, 3, 3, 3, 3, 3}});
	expect(path, 0, BY("mae", "a"),
		"y - x     1           0           -           -         -          -         -       -\n");
	assert_int_equal(remove(path), 0);
	/* One of the two points alone; then equal values of runs that differ. */
	write_digests(path, (const char *const[]){"kkkkkk", "abcdef"}, spread);
	expect(path, 0, BY("mae", "a"), "  x         1           3           -           -\n", "y - x     6         3.5 ",
		"At 1 of 2 points, all replications are identical and count as one (n = 1).");
	assert_int_equal(remove(path), 0);
	write_digests(path, (const char *const[]){"kkkkkl", "abcdef"}, values);
	expect(path, 0, BY("mae", "a"), "  x         6           3           -           -\n");
	assert_prose(compared(path, BY("mae", "a"), 0),
		"mae (kg) by a; pairs are runs with the same replication number, which share their random numbers # "
		"comparison has no test, because the runs within each group are all equal. The value is equal in all "
		"replications, so it is treated as one observation and has no confidence interval.");
}

/* Sentences say what the test behind them has found. */
TEST(test_sentences)
{
	/* Nine of ten pairs are lower by 1 to 9; one is higher by 100. The median of all means of two is -4.5. */
	static const char *const columns[] = {"arm", "seed", "x"};
	char numbers[20][32];
	const char *texts[60];
	for (int i = 0; i < 20; i++) {
		snprintf(numbers[i], sizeof(numbers[i]), "%d",
			i < 10       ? 200 + 10 * i
				: i < 19 ? 200 + 10 * (i - 10) - (i - 9)
						 : 390);
		static const char *const seeds[] = {"0", "1", "2", "3", "4", "5", "6", "7", "8", "9"};
		texts[3 * i] = i < 10 ? "old" : "new";
		texts[3 * i + 1] = seeds[i % 10];
		texts[3 * i + 2] = numbers[i];
	}
	const struct sheet of_pairs = {20, 3, columns, texts};
	/* wilcox.test(c(-(1:9), 100), conf.int = TRUE): the interval contains 0. */
	expect(NULL, 0, BY("x", "arm", .sheet = &of_pairs, .pair = "seed", .format = COMPARE_WORDS),
		"x was not significantly lower with new than with old (Hodges-Lehmann difference -4.5, 95 % CI ",
		"; the mean is 5.5 higher; rank-biserial r = ");
	/* No rank test of five pairs can come below .05. t.test(10:14) */
	static const char *const few[] = {"a", "0", "1", "a", "1", "2", "a", "2", "3", "a", "3", "4", "a", "4", "5", "b",
		"0", "11", "b", "1", "13", "b", "2", "15", "b", "3", "17", "b", "4", "19"};
	const struct sheet of_few = {10, 3, columns, few};
	expect(NULL, 0, BY("x", "arm", .sheet = &of_few, .pair = "seed", .format = COMPARE_WORDS),
		"x was higher with b than with a, by 12 (95 % CI 10 to 14; 5 pairs, paired t-test, p < .001;");
	/* Of 12 pairs 7 agree; b alone is so in 5: the interval is that of pairs. */
	char of_seed[24][32];
	const char *shares[72];
	for (int i = 0; i < 24; i++) {
		snprintf(of_seed[i], sizeof(of_seed[i]), "%d", i % 12);
		shares[3 * i] = i < 12 ? "a" : "b";
		shares[3 * i + 1] = of_seed[i];
		shares[3 * i + 2] = i % 12 < 3 || (i >= 12 && i % 12 < 8) ? "1" : "0";
	}
	const struct sheet of_shares = {24, 3, columns, shares};
	expect(NULL, 0, BY("x", "arm", .sheet = &of_shares, .pair = "seed"),
		"b - a    12     0.41667     0.11291     0.61257");
}

/* Rows with the same pair and group are averaged; the note names what else they differ in. */
TEST(test_rows_of_a_pair)
{
	static const char *const columns[] = {"arm", "seed", "load", "x"};
	static const char *const texts[] = {"a", "1", "low", "1", "a", "1", "high", "5", "a", "2", "low", "2", "a", "2",
		"high", "8", "b", "1", "low", "2", "b", "1", "high", "20", "b", "2", "low", "3", "b", "2", "high", "3"};
	struct sheet of_loads = {8, 4, columns, texts};
	/* a: 3 and 5; b: 11 and 3. */
	expect(NULL, 0, BY("x", "arm", .sheet = &of_loads, .pair = "seed"), "  a         2           4 ",
		"  b         2           7 ", "Rows with the same seed and arm are averaged; they differ in load.");
	/* Without b's last row, its seed 2 has the low load alone. */
	of_loads.n_rows = 7;
	expect(NULL, 2, BY("x", "arm", .sheet = &of_loads, .pair = "seed"),
		"seed 2 has 2 values with a, but 1 with b, and these rows differ in load: add --by");
	expect(NULL, 0, REQUEST(.kpi = "x", .by = {"arm", "load"}, .n_by = 2, .sheet = &of_loads, .pair = "seed"),
		"load = low\n", "load = high\n");
	/* Means of 0 and 1 are shares: a has 0.5 and 1, whose t interval would reach 3.9. */
	static const char *const lost[] = {"a", "1", "low", "1", "a", "1", "high", "0", "a", "2", "low", "1", "a", "2",
		"high", "1", "b", "1", "low", "0", "b", "1", "high", "0", "b", "2", "low", "0", "b", "2", "high", "1"};
	const struct sheet of_lost = {8, 4, columns, lost};
	expect(NULL, 0, BY("x", "arm", .sheet = &of_lost, .pair = "seed"), "Confidence intervals of mean proportions",
		NOT "3.9");
}

/* Holm's correction changes the p-value, but not the interval. */
TEST(test_interval_is_not_corrected)
{
	static const char *const columns[] = {"arm", "seed", "time without faults"};
	static const int over_a[3][8] = {{0}, {-2, 1, 3, 4, 5, 6, 7, 8}, {10, -10, 11, -11, 12, -12, 13, -13}};
	char numbers[24][16], seeds[8][16];
	const char *texts[72];
	for (int i = 0; i < 24; i++) {
		snprintf(numbers[i], sizeof(numbers[i]), "%d", 100 + over_a[i / 8][i % 8]);
		snprintf(seeds[i % 8], sizeof(seeds[i % 8]), "%d", i % 8);
		texts[3 * i] = i < 8 ? "a" : i < 16 ? "b" : "c";
		texts[3 * i + 1] = seeds[i % 8];
		texts[3 * i + 2] = numbers[i];
	}
	const struct sheet of_three = {24, 3, columns, texts};
	/* psignrank(2, 8) * 2 * 3 = 0.070 */
	expect(NULL, 0, BY(columns[2], "arm", .sheet = &of_three, .pair = "seed", .format = COMPARE_WORDS),
		"time without faults was not significantly higher with b than with a (Hodges-Lehmann difference 4.25, 95 % CI 1 to ",
		"p = 0.070 after Holm's correction; the interval is not corrected; ");
}

/* Without normal values the rank test decides, corrected for all comparisons. */
TEST(test_ranks_are_corrected)
{
	static const char *const columns[] = {"g", "x"};
	char numbers[36][32];
	const char *texts[72];
	for (int i = 0; i < 36; i++) {
		static const char *const groups[] = {"a", "b", "c"};
		snprintf(
			numbers[i], sizeof(numbers[i]), "%.10g", exp((double)(i % 12) * .7) + (i / 12 == 2 ? 200 : i / 12 * .1));
		texts[2 * i] = groups[i / 12];
		texts[2 * i + 1] = numbers[i];
	}
	const struct sheet of_skewed = {36, 2, columns, texts};
	char *text = compared(NULL, BY("x", "g", .sheet = &of_skewed, .format = COMPARE_JSON), 0);
	double p[3], holm[3];
	const char *at = text;
	for (int i = 0; i < 3; i++) {
		at = strstr(at, "\"mann_whitney\": {");
		p[i] = strtod(strstr(at, "\"p\": ") + 5, NULL);
		at = strstr(at, "\"mann_whitney_holm_p\": ");
		holm[i] = strtod(at + strlen("\"mann_whitney_holm_p\": "), NULL);
	}
	free(text);
	double least = fmin(p[0], fmin(p[1], p[2]));
	assert_near(fmin(holm[0], fmin(holm[1], holm[2])), 3 * least, 1e-12);
	expect(NULL, 0, BY("x", "g", .sheet = &of_skewed, .format = COMPARE_WORDS),
		"values are not normal: Mann-Whitney test, p = ", " after Holm's correction", NOT "Welch");
}

/* A replication counts once, however often a setting stands in the file. */
TEST_WITH(test_twice, folder_setup, folder_teardown)
{
	const char *path = in_folder(state, "t.h5");
	const struct row rows[] = {{"x", "1", 0, 1, 0}, {"x", "1", 1, 2, 0}, {"x", "1", 0, 1, 0}, {"x", "1", 1, 2, 0},
		{"y", "1", 0, 3, 0}, {"y", "1", 1, 5, 0}};
	write_rows(path, "", rows, 6);
	expect(path, 0, BY("mae", "a", .full = true), "y - x                   2", "2 rows are left out");
}

/* Settings that agree in ten digits are two all the same. */
TEST_WITH(test_near_levels, folder_setup, folder_teardown)
{
	const char *path = in_folder(state, "n.h5");
	const struct row rows[] = {{".1", "1", 0, 1, 0}, {".100000000000001", "1", 0, 3, 0}};
	write_keys(path, "", true, rows, 2);
	expect(path, 0, BY("mae", "a", .format = COMPARE_CSV), "\"\",\"0.1\",\"0.100000000000001\",1,2,");
	expect(path, 0, BY("mae", "a"), "  0.100000000000001 - 0.1 ");
}

/* Values are said as a scenario has them, and taken so; programs get what the file has. */
TEST_WITH(test_units, folder_setup, folder_teardown)
{
	const char *path = in_folder(state, "u.h5");
	const struct row rows[] = {
		{".02", "1", 0, 1, 0}, {".02", "1", 1, 2, 0}, {"1.5", "1", 0, 3, 0}, {"1.5", "1", 1, 5, 0}};
	write_keys(path, "", true, rows, 4);
	struct compare_request request = {.kpi = "mae", .by = {"a"}, .n_by = 1};
	static const char *const spelled[] = {"20 ms", "20ms", "0.02", "2e4 us", "0.02 s"};
	for (size_t i = 0; i < sizeof(spelled) / sizeof(spelled[0]); i++) {
		request.against = spelled[i];
		expect(path, 0, request, "  1.5 s - 20 ms ");
	}
	request.against = "20";
	expect(path, 2, request, "there are 20 ms and 1.5 s");
	request.against = NULL;
	request.format = COMPARE_CSV;
	expect(path, 0, request, "\"\",\"0.02\",\"1.5\",2,");
	request.format = COMPARE_WORDS;
	expect(path, 0, request,
		"mean absolute error was not significantly higher with a 1.5 s than with a 20 ms (difference 2.5 kg, 95 % CI -3.85 to 8.85; 2 pairs,");
	static const char *const where[][2] = {
		{"a=20 ms", "one value in these"}, {"a=20", "no run has a=20 (a number without a unit is in s)"}};
	for (size_t i = 0; i < 2; i++) {
		request.where = &where[i][0];
		request.n_where = 1;
		expect(path, 2, request, where[i][1]);
	}
}

TEST_WITH(test_worst, folder_setup, folder_teardown)
{
	const char *path = in_folder(state, "w.h5");
	write_rows(path, "", side_by_side, 6);
	expect(path, 0, REQUEST(.kpi = "mae", .worst_over = "a"), "the worst (highest) mean among the values of a",
		"\n1    x          2     2           6     -19.452      31.452",
		"\n2    y          1     2           4     -8.7062      16.706");
	expect(path, 0, REQUEST(.kpi = "decided", .worst_over = "a"), "the worst (lowest) mean among the values of a");
	/* In two runs none, so there is no interval. No value is the worst. */
	expect(path, 0, REQUEST(.kpi = "corruption_rate", .worst_over = "a"), "\n1 (any) 2 2 0 - -",
		"(any): the mean is the same, or missing, at all values.");
}

/* All with all up to a hundred values; with one of them, or the worst, any number. */
TEST_WITH(test_many_levels, folder_setup, folder_teardown)
{
	const char *path = in_folder(state, "m.h5");
	enum { N = 20000 };
	struct row *rows = calloc(N, sizeof(*rows));
	char(*names)[12] = calloc(N, sizeof(*names));
	for (int i = 0; i < N; i++) {
		snprintf(names[i], sizeof(names[i]), "%d", i * 7919 % N);
		rows[i] = (struct row){names[i], "1", 0, i, 0};
	}
	write_rows(path, "", rows, 13);
	expect(path, 0, BY("mae", "a"), "13 values have 78 differences: --against VALUE", NOT "7919 - 0");
	assert_int_equal(remove(path), 0);
	write_rows(path, "", rows, N);
	expect(path, 2, BY("mae", "a"), "20000 values", "--against VALUE");
	expect(path, 0, BY("mae", "a", .against = "7", .format = COMPARE_CSV), "\"7\",\"19999\",1,");
	expect(path, 0, REQUEST(.kpi = "mae", .worst_over = "a"), "20000");
	free(names);
	free(rows);
}

/* Three groups of four, row by row: group, place, value. */
static const char *const names[] = {"system", "site", "seconds"};
static const char *const cells[] = {"a", "x", "1", "a", "y", "2", "a", "z", "4", "a", "w", "3", "b", "x", "5", "b", "y",
	"7", "b", "z", "9", "b", "w", "nan", "c", "x", "2", "c", "y", "4", "c", "z", "5", "c", "w", "4"};
static const struct sheet sheet = {12, 3, names, cells};

#define OF_SHEET(key, ...) BY("seconds", key, .sheet = &sheet __VA_OPT__(, ) __VA_ARGS__)

TEST(test_sheet)
{
	/* The undefined value is left out. */
	expect(NULL, 0, OF_SHEET("system", .full = true), "seconds by system; rows are independent of each other",
		"Welch's ANOVA", "b - a                   7         4.5");
	/* Rows of one site belong together; three sites have all systems. */
	expect(NULL, 0, OF_SHEET("system", .pair = "site", .full = true), "pairs are rows with the same site",
		"all 3 together, over 3 pairs", "c - a                   4        1.25");
	expect(NULL, 0, OF_SHEET("system", .format = COMPARE_WORDS),
		"seconds were not significantly higher with b than with a (difference 4.5, 95 % CI ");
	expect(NULL, 0, OF_SHEET("system", .format = COMPARE_JSON),
		"\"first\": \"a\", \"second\": \"b\", \"n\": 7, \"mean\": 4.5,", "\"kruskal_wallis\": {\"statistic\": ");
	expect(NULL, 2, OF_SHEET("sytem"), "did you mean `system`");
}

/* One head, a line a group, a line a comparison; what repeats is counted. */
TEST_WITH(test_brief, folder_setup, folder_teardown)
{
	expect(NULL, 0, OF_SHEET("system"),
		"  system     n        mean   95 % low high Welch rank p Holm rank Holm       g\n  a          4         2.5",
		"  b - a      7         4.5", "all: Kruskal-Wallis chi^2(2) = ");
	const char *path = in_folder(state, "b.h5");
	struct row rows[6 * 2 * 3];
	size_t n = 0;
	for (int a = 0; a < 6; a++) {
		for (int b = 0; b < 2; b++) {
			for (int64_t r = 0; r < 3; r++) {
				static const char *const as[] = {"u", "v", "w", "x", "y", "z"}, *const bs[] = {"1", "2"};
				rows[n++] = (struct row){as[a], bs[b], r, (double)(r * r + b), 0};
			}
		}
	}
	write_rows(path, "", rows, n);
	expect(
		path, 0, BY("mae", "b"), "x: identical to a = u\n", NOT "a = y", "with the same results as a setting above: 2");
}

/* Of 4 runs at each value of the scorer all are stalled, or none. */
TEST_WITH(test_yes_no, folder_setup, folder_teardown)
{
	const char *path = in_folder(state, "r.h5");
	sweep_write(path, &(struct sweep){.verdict = "stalled"});
	expect(path, 0, BY("stalled", "protocol"), "stalled (share of runs) by protocol", "Wilson");
	expect(path, 0, BY("latency_mean_s", "protocol", .format = COMPARE_WORDS), " stalled (protocol none");
	expect(path, 0, BY("unsafe", "protocol", .format = COMPARE_JSON), "\"count\": 0, \"clopper_pearson_low\": 0,");
	/* A table's column of 0 and 1: of a 3 in 4, of b none. */
	static const char *const columns[] = {"system", "lost"};
	static const char *const lost[] = {"a", "1", "a", "1", "a", "0", "a", "1", "b", "0", "b", "0", "b", "0", "b", "0"};
	const struct sheet of_losses = {8, 2, columns, lost};
	/* prop.test(3, 4, correct = FALSE); fisher.test(matrix(c(3, 1, 0, 4), 2)) */
	expect(NULL, 0, BY("lost", "system", .sheet = &of_losses), "lost (share of rows) by system",
		"  a          4        0.75     0.30064     0.95441\n", "0.1429");
}

/* Intervals that a skewed sample gives, and what the other questions say to programs and papers. */
TEST(test_other_forms)
{
	static const char *const columns[] = {"g", "x"};
	static const char *const skewed[] = {
		"a", "1", "a", "2", "a", "4", "a", "7", "a", "11", "a", "16", "a", "29", "b", "1", "b", "2"};
	const struct sheet of_skewed = {9, 2, columns, skewed};
	/* From all 7^7 resamples: test_tests.c. */
	expect(NULL, 0, BY("x", "g", .sheet = &of_skewed, .bootstrap = true),
		"  a         7          10      4.7143          19\n");
	static const char *const sizes[] = {"4", "24", "8", "112", "16", "480", "32", "1984", "64", "8064"};
	const struct sheet of_sizes = {5, 2, columns, sizes};
	struct compare_request request = {
		.sheet = &of_sizes, .kpi = "x", .by = {"g"}, .n_by = 1, .instead = INSTEAD_POWER, .format = COMPARE_JSON};
	expect(NULL, 0, request, "\"exponent\": 2.093147623", "\"low\": 2.02076847");
	request.format = COMPARE_WORDS;
	expect(NULL, 0, request, "x grew as the power 2.09 (95 % CI 2.02 to 2.17) of g");
	/* A slope whose interval contains 0 is no change. */
	static const char *const level[] = {"1", "5", "2", "7", "3", "4", "4", "8", "5", "5"};
	const struct sheet of_level = {5, 2, columns, level};
	request.sheet = &of_level;
	request.instead = INSTEAD_LINE;
	expect(NULL, 0, request, "x has an uncertain slope: 0.1 (95 % CI -");
}

/* Times 1 2 2 3 4 5 6 8, of which the third, the fifth and the last never came: .875 .75 .6 .4 .2 (Kaplan, Meier). */
TEST_WITH(test_survival, folder_setup, folder_teardown)
{
	const char *path = in_folder(state, "s.h5");
	static const double times[] = {1, 2, -2, 3, -4, 5, 6, -8};
	struct row rows[16];
	for (int i = 0; i < 16; i++) {
		rows[i] = (struct row){i < 8 ? "x" : "y", "1", i % 8, i < 8 ? times[i] : 7, 0};
	}
	write_rows(path, "", rows, 16);
	struct compare_request request = {
		.kpi = "recovery_s", .by = {"a"}, .n_by = 1, .instead = INSTEAD_SURVIVAL, .format = COMPARE_JSON};
	char *text = compared(path, request, 0), *at = text;
	static const double shares[] = {.875, .75, .6, .4, .2};
	for (size_t i = 0; i < 5; i++) {
		at = strstr(at, "\"share\": ");
		assert_non_null(at);
		at += strlen("\"share\": ");
		assert_near(strtod(at, NULL), shares[i], 1e-12);
	}
	free(text);
	request.format = COMPARE_WORDS;
	expect(path, 0, request,
		"time until service is back: median 5 s with x (an event is missing in 3 of 8 runs), median 7 s with y (an event is missing in 0 of 8");
	request.format = COMPARE_TABLES;
	expect(path, 0, request, "x            8       3         2.5           5           6   0.2 [");
	expect(path, 0, REQUEST(.kpi = "mae", .worst_over = "a", .format = COMPARE_JSON),
		"\"worst\": \"y\", \"of\": 2, \"attackers\": null, \"n\": 8, \"mean\": 7,");
}

/* A slope or a log-rank test with p below .05 is no finding among several. */
TEST_WITH(test_words_are_corrected_for_all_parts, folder_setup, folder_teardown)
{
	static const char *const columns[] = {"g", "h", "x"};
	static const char *const two_lines[] = {"1", "u", "1", "2", "u", "3", "3", "u", "2", "4", "u", "5", "5", "u", "6",
		"1", "v", "5", "2", "v", "7", "3", "v", "4", "4", "v", "8", "5", "v", "5"};
	struct sheet table = {5, 3, columns, two_lines};
	struct compare_request request = {
		.sheet = &table, .kpi = "x", .by = {"g", "h"}, .n_by = 2, .instead = INSTEAD_LINE, .format = COMPARE_WORDS};
	expect(NULL, 0, request, "x changed by 1.2 ", NOT "Holm"); /* t(3) = 3.93, p = 0.0294 */
	table.n_rows = 10;
	expect(NULL, 0, request, "x has an uncertain slope: 1.2 ", "p = 0.0587 after Holm's correction for 2 lines");
	const char *path = in_folder(state, "s.h5");
	struct row rows[12];
	for (int i = 0; i < 12; i++) { /* with b = 1, x is always first: p = 0.0246 */
		rows[i] = (struct row){i % 6 < 3 ? "x" : "y", i < 6 ? "1" : "2", i % 3, i < 6 ? 1 + i : 1 + i % 3, 0};
	}
	write_rows(path, "", rows, 12);
	expect(path, 0, BY("recovery_s", "a", .instead = INSTEAD_SURVIVAL, .format = COMPARE_WORDS),
		"p = 0.0492 after Holm's correction for 2 tests.", "2 tests, so the curves do not differ significantly.");
}

/* Runs of 5 items are too short to tell. */
TEST_WITH(test_steady, folder_setup, folder_teardown)
{
	const char *path = in_folder(state, "r.h5");
	sweep_write(path, &(struct sweep){0});
	struct compare_request request = {.instead = INSTEAD_STEADY};
	expect(path, 0, request, "no steady state found");
	request.format = COMPARE_JSON;
	expect(path, 0, request,
		"{\"runs\": [{\"run\": 0, \"items\": 4, \"left_out\": null, \"settled_s\": null, \"mean\": null,");
}

TEST_WITH(test_files, folder_setup, folder_teardown)
{
	const char *const paths[] = {in_folder(state, "one.h5"), in_folder(state, "two.h5")};
	sweep_write(paths[0], &(struct sweep){0});
	sweep_write(paths[1], &(struct sweep){0});
	expect(NULL, 0, REQUEST(.paths = paths, .n_paths = 2, .kpi = "latency_mean_s"),
		"latency_mean_s (s) by file; pairs are runs with the same seed", "protocol = raft, scorer = none");
	expect(NULL, 2, REQUEST(.paths = paths, .n_paths = 2, .kpi = "latency"), "one.h5 has no KPI `latency`");
}

TEST_WITH(test_lines, folder_setup, folder_teardown)
{
	const char *path = in_folder(state, "r.h5");
	struct row rows[8];
	for (int i = 0; i < 8; i++) {
		static const char *const sizes[] = {"4", "8", "16", "32"};
		double n = 4 << i / 2;
		rows[i] = (struct row){sizes[i / 2], "x", i % 2, 3 * n * n + (i % 2 == 0 ? n : -n), n / 50};
	}
	write_keys(path, "", true, rows, 8);
	expect(path, 0, REQUEST(.kpi = "mae", .instead = INSTEAD_POWER),
		"exponent 2 [2, 2], factor 3, R^2 = 1.000000, over 4 values of a");
	expect(path, 0, REQUEST(.kpi = "corruption_rate", .instead = INSTEAD_LINE, .format = COMPARE_WORDS),
		"corrupted decisions changed by 2 percentage points (95 % CI 2 to 2) per s of a");
	expect(path, 2, REQUEST(.kpi = "mae", .instead = INSTEAD_SURVIVAL), "recovery_s");
	sweep_write(path, &(struct sweep){0});
	expect(path, 2, BY("latency_mean_s", "protocol", .instead = INSTEAD_LINE), "a line can only be fitted to numbers");
	expect(path, 0, REQUEST(.kpi = "latency_mean_s", .instead = INSTEAD_LINE), "values of attacks.0.fraction");
	/* Beside a word, numbers are texts with their units. */
	const struct row mixed[] = {{"1 ms", "x", 0, 1, 1}, {"10 ms", "x", 0, 2, 1}, {"pareto", "x", 0, 3, 1}};
	write_keys(path, "", false, mixed, 3);
	expect(path, 2, REQUEST(.kpi = "mae", .instead = INSTEAD_LINE), "a = pareto: a line can only be fitted to numbers");
}
