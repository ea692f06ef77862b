/* The rules of docs/topics/statistics.md, on tables that are small enough to work out by hand. */
#include "sweep_file.h"

#include "analysis/claims.h"
#include "results/settings.h"
#include "runs/frame.h"

#include <stdlib.h>

#define ROWS_MAX 50
#define COLUMNS 11
#define BY_PROTOCOL 1
#define T_1 12.706204736174698 /* Student's 97.5 % quantile with one degree of freedom */

struct made_run {
	const char *protocol, *attack;
	int replication;
	double latency_s;
	const char *verdict; /* NULL: completed */
	int unanswered;      /* of 100 items */
};

static const char *write_runs(void **state, const struct made_run *runs, size_t n)
{
	static const struct column columns[COLUMNS] = {{"run", COLUMN_INT, "", ""}, {"replication", COLUMN_INT, "", ""},
		{"seed", COLUMN_INT, "", ""}, {"protocol", COLUMN_STRING, "", ""}, {"attack", COLUMN_STRING, "", ""},
		{"verdict", COLUMN_STRING, "", ""}, {"verdict_reason", COLUMN_STRING, "", ""},
		{"latency_mean_s", COLUMN_REAL, "s", "", "mean latency", SORT_TIME}, {"items", COLUMN_INT, "", ""},
		{"unanswered", COLUMN_INT, "", ""}, {"mae", COLUMN_REAL, "", "", "error", SORT_VALUE}};
	union cell cells[ROWS_MAX * COLUMNS];
	assert_true(n <= ROWS_MAX);
	for (size_t i = 0; i < n; i++) {
		const struct made_run *run = &runs[i];
		const union cell row[COLUMNS] = {{.integer = (int64_t)i}, {.integer = run->replication},
			{.integer = run->replication}, {.string = run->protocol}, {.string = run->attack},
			{.string = run->verdict != NULL ? run->verdict : "completed"}, {.string = ""}, {.real = run->latency_s},
			{.integer = 100}, {.integer = run->unanswered}, {.real = run->latency_s}};
		memcpy(cells + i * COLUMNS, row, sizeof(row));
	}
	const char *path = in_folder(state, "made.h5");
	write_table(path, "", columns, COLUMNS, cells, n);
	return path;
}

#define WRITE(runs) write_runs(state, runs, sizeof(runs) / sizeof((runs)[0]))

static struct frame frame;
static struct pivot pivot;

static const struct pivot_cell *open_cells(const char *path, uint64_t keys, unsigned options)
{
	struct results_error error;
	pivot_close(&pivot);
	frame_close(&frame);
	assert_true(frame_open(&frame, path, NULL, 0, &error));
	assert_true(
		pivot_open(&pivot, &(struct pivot_request){&frame, .keys = keys, .options = options, .kpi = "latency_mean_s"}));
	return pivot.cells;
}

static char *caveats(void)
{
	char text[CAVEATS_BYTES] = "";
	pivot_caveats(&pivot, CAVEATS_ALL, text, sizeof(text));
	return strdup(text);
}

TEST(differences_that_cancel_are_exactly_0)
{
	static const struct made_run runs[] = {{"raft", "a", 0, .1}, {"raft", "a", 1, .2}, {"raft", "a", 2, .7},
		{"pbft", "a", 0, .2}, {"pbft", "a", 1, .7}, {"pbft", "a", 2, .1}};
	const struct pivot_cell *cells = open_cells(WRITE(runs), BY_PROTOCOL, 0);
	assert_true(cell_difference(&cells[0], &cells[1]).mean == 0);
}

TEST(an_infinite_value_makes_the_difference_infinite)
{
	static const struct made_run runs[] = {
		{"raft", "a", 0, 1}, {"raft", "a", 1, 2}, {"pbft", "a", 0, INFINITY}, {"pbft", "a", 1, 5}};
	const struct pivot_cell *cells = open_cells(WRITE(runs), BY_PROTOCOL, 0);
	const struct interval difference = cell_difference(&cells[0], &cells[1]);
	assert_true(difference.n == 2 && difference.mean == INFINITY && isnan(difference.low));
	assert_true(cell_difference(&cells[1], &cells[0]).mean == -INFINITY);
	assert_true(isnan(cell_difference(&cells[1], &cells[1]).mean));
}

TEST(settings_agree_only_if_each_run_has_equal_partners)
{
	static const struct made_run runs[] = {{"raft", "a", 0}, {"raft", "a", 1}, {"raft", "b", 0}, {"raft", "b", 1}};
	const double equal[] = {1, NAN, 1, NAN}, swapped[] = {1, 2, 2, 1};
	open_cells(WRITE(runs), BY_PROTOCOL, 0);
	assert_true(pivot_settings_agree(&pivot, equal));
	assert_false(pivot_settings_agree(&pivot, swapped));
	open_cells(write_runs(state, runs, 3), BY_PROTOCOL, 0);
	assert_false(pivot_settings_agree(&pivot, equal));
}

TEST(all_runs_with_a_value_count)
{
	static const struct made_run runs[] = {{"raft", "a", 0, 1}, {"raft", "a", 1, 3, "unsafe"},
		{"raft", "a", 2, NAN, "stalled", 1}, {"raft", "a", 3, 99, "failed"}, {"pbft", "a", 0, 5, NULL, 40}};
	const char *path = WRITE(runs);
	const struct pivot_cell *cells = open_cells(path, ALL_KEYS, 0);
	assert_interval(1e-9, cells[0].estimate, 2 - T_1, 2 + T_1);
	assert_int_equal(cells[0].counts.n_partial, 0);
	assert_true(cells[1].counts.n_partial == 1 && cell_is_troubled(&cells[1]) && cells[1].estimate.mean == 5);
	expect_text(caveats(), "Of 5 runs, 1 stalled (raft: 1 of 4), 1 was unsafe", "1 was overloaded (pbft: 1 of 1)",
		"40 % of the items (pbft)", "1 of 5 runs is left out, because no measured item had an answer");
	cells = open_cells(path, ALL_KEYS, PIVOT_HIDE_OVERLOADED | PIVOT_WITHOUT_UNSAFE);
	assert_true(cells[0].estimate.mean == 1 && isnan(cells[1].estimate.mean));
	const size_t lacking[LACKS] = {[LACK_FAILED] = 1, [LACK_NEVER] = 1, [LACK_HIDDEN] = 1, [LACK_UNSAFE] = 1};
	assert_memory_equal(pivot.counts.n_lacking, lacking, sizeof(lacking));
	assert_true(pivot_read(&pivot, "mae")); /* neither option concerns an error */
	assert_true(cells[0].estimate.mean == 2 && cells[1].estimate.mean == 5 && cells[1].gaps == 1U << GAP_OF_OVERLOAD);
}

TEST(shared_settings_have_equal_weights)
{
	static const struct made_run runs[] = {{"raft", "a", 0, 1}, {"raft", "a", 1, 3}, {"raft", "b", 0, 9},
		{"raft", "b", 1, 11}, {"raft", "b", 2, 40}, {"raft", "c", 0, NAN}, {"raft", "d", 0, 500}, {"pbft", "a", 0, 4},
		{"pbft", "b", 0, 6}, {"pbft", "c", 0, 700}, {"dead", "a", 0, NAN}};
	const struct pivot_cell *cells = open_cells(WRITE(runs), BY_PROTOCOL, 0);
	/* The means are 2 and 20, and the complete replications 5 and 7. */
	assert_interval(1e-9, cells[0].estimate, 11 - T_1, 11 + T_1);
	assert_true(cells[0].uneven && !cells[1].uneven && cells[1].estimate.mean == 5 && isnan(cells[2].estimate.mean));
	assert_int_equal(pivot.counts.n_lacking[LACK_UNSHARED], 2);
	expect_text(caveats(), "The means omit c (no value for raft), d (no value for pbft).");
}

TEST(overload_selects_runs_of_a_file_without_its_column)
{
	static const struct made_run runs[] = {{"raft", "a", 0, 1}, {"raft", "a", 1, 2, NULL, 40},
		{"raft", "a", 2, 3, "stalled", 40}, {"raft", "a", 3, 4, "failed"}, {"pbft", "a", 0, 5}};
	const char *const where[] = {"protocol=raft", "overloaded=0"};
	struct frame selected;
	struct results_error error;
	assert_true(frame_open(&selected, WRITE(runs), where, 2, &error));
	assert_true(selected.n_rows == 2 && selected.row_at[0] == 0 && selected.row_at[1] == 2);
	assert_string_equal(selected.by_results, "overloaded=0");
	frame_close(&selected);
}

TEST(without_a_shared_setting_there_is_no_mean)
{
	static const struct made_run runs[] = {{"raft", "a", 0, 1}, {"pbft", "b", 0, 2}};
	const struct pivot_cell *cells = open_cells(WRITE(runs), BY_PROTOCOL, 0);
	assert_true(isnan(cells[0].estimate.mean) && isnan(cells[1].estimate.mean));
	expect_text(caveats(), "so there is no mean");
	pivot_close(&pivot);
	pivot_open(&pivot, &(struct pivot_request){&frame, .keys = BY_PROTOCOL, .apart = BY_PROTOCOL, .kpi = "mae"});
	assert_true(pivot.cells[1].estimate.mean == 2 && pivot.n_omissions == 0);
}

TEST(people_see_no_interval_of_zero_width)
{
	double sums[] = {.1 + .2, .3, .3}, ones[] = {1, 1};
	const struct column share = {.sort = SORT_SHARE};
	const struct pivot_cell cell = cell_of_values(NULL, sums, 3);
	assert_true(cell.constant && isnan(cell.estimate.low) && isnan(cell_of_values(&share, sums, 3).estimate.low));
	assert_true(isnan(cell_of_values(&share, ones, 2).estimate.low));
}

/* One outlier among n equal values has the skewness sqrt(n). Two among ten have 1.78, below three errors of 0.687. */
TEST(only_clear_skew_is_noted)
{
	double one[10] = {9}, two[10] = {9, 9};
	assert_true(cell_of_values(NULL, one, 10).skewed);
	assert_false(cell_of_values(NULL, one, 7).skewed || cell_of_values(NULL, two, 10).skewed);
}

TEST(unanswered_requests_never_look_fast)
{
	struct made_run runs[32];
	for (int r = 0; r < 8; r++) {
		runs[r] = (struct made_run){"sound", "a", r, 5 + .1 * r};
		runs[8 + r] = (struct made_run){"quick", "a", r, 1 + .2 * r, "stalled", 1};
		runs[16 + r] = (struct made_run){"slow", "a", r, 9 + .3 * r, NULL, 30};
		runs[24 + r] = (struct made_run){r < 4 ? "sound" : "slow", "b", r, r < 4 ? 7 : NAN};
	}
	const char *path = WRITE(runs);
	struct compare_request request = {.kpi = "latency_mean_s", .format = COMPARE_WORDS};
	expect_text(compared(path, request, 0), "with sound and quick: not compared, because runs with quick halted",
		"of the answered items was higher with slow than with sound", "quick and slow: not compared");
	request.format = COMPARE_TABLES;
	expect_text(compared(path, request, 0), "no test, because a test could mislead", NOT "Friedman");
	request.format = COMPARE_CSV; /* neither an interval nor a test follows the difference */
	expect_text(compared(path, request, 0), ",NaN,NaN,NaN,NaN,NaN,NaN,NaN,-3.6");
	request = (struct compare_request){.kpi = "latency_mean_s", .worst_over = "protocol"};
	expect_text(compared(path, request, 0), "\na       quick", "\nb       slow");
	request.kpi = "mae";
	expect_text(compared(path, request, 0), "\na       quick", "\nb       sound");
	for (int r = 8; r < 24; r++) {
		runs[r].verdict = NULL;
		runs[r].unanswered = 0;
	}
	request = (struct compare_request){.kpi = "latency_mean_s"};
	expect_text(compared(write_runs(state, runs, 24), request, 0), "Friedman");
}

TEST(constant_cells_have_no_test)
{
	struct made_run runs[24];
	for (int r = 0; r < 8; r++) {
		runs[r] = (struct made_run){"one", "a", r, 1};
		runs[8 + r] = (struct made_run){"three", "a", r, 3, "unsafe"};
		runs[16 + r] = (struct made_run){"many", "a", r, 4 + r};
	}
	const char *path = WRITE(runs);
	/* Eight equal signs give 2 / 2^8, and Holm's correction is for two tests. */
	expect_text(compared(path, (struct compare_request){.kpi = "mae", .format = COMPARE_CSV}, 0),
		",8,2,NaN,NaN,NaN,NaN,NaN,NaN,NaN,2,NaN,NaN,\"\",\"were unsafe\"\n", ",0.0078125,0.015625,");
	expect_text(compared(path, (struct compare_request){.kpi = "unsafe", .format = COMPARE_WORDS}, 0), "McNemar");
}

TEST(joined_files_keep_their_verdicts)
{
	static const struct made_run runs[] = {{"raft", "a", 0, 1}, {"raft", "a", 1, 3, "unsafe"}};
	const char *first = in_folder(state, "first.h5");
	assert_int_equal(rename(WRITE(runs), first), 0);
	const char *const paths[] = {first, WRITE(runs)};
	expect_text(compared(NULL, (struct compare_request){paths, 2, .kpi = "mae"}, 0), "Of 4 runs, 2 were unsafe");
}

static struct interval last_ratio;

static enum claim_result result_of(const char *const texts[5], int n_claims)
{
	static const char *const names[] = {"that", "where", "than", "margin", "in"};
	struct point_settings *settings = settings_create();
	for (int i = 0; i < 5 * n_claims; i++) {
		char key[40];
		snprintf(key, sizeof(key), "claims.%d.%s", i / 5, names[i % 5]);
		settings_put(settings, ALL_POINTS, key, texts[i % 5] == NULL ? "" : texts[i % 5]);
	}
	struct claims claims;
	claims_check(&claims, &frame, settings);
	const enum claim_result result = claims.list[0].result;
	assert_true(claims.list[0].n_settings > 0);
	last_ratio = claims.list[0].ratio;
	claims_finish(&claims);
	settings_destroy(settings);
	return result;
}

/* Protocol p has the mean 10 with the standard error 1. Student's quantile is 2.262 for one claim, 2.685 for two, and
 * 2.933 for three. Against the assumed tail, the first grows by 2 (2 * 2.262^2 + 1) / (6 sqrt(10)) to 3.446. */
TEST(claims_follow_their_rules)
{
	static const struct {
		enum claim_result result;
		const char *texts[5];
	} cases[] = {
		{CLAIM_SUPPORTED, {"mae > 7.7", "protocol=p"}},
		{CLAIM_UNDECIDED, {"mae > 7.8", "protocol=p"}},
		{CLAIM_SUPPORTED, {"mae < 13.5", "protocol=p"}},
		{CLAIM_UNDECIDED, {"mae < 13.4", "protocol=p"}},
		{CLAIM_CONTRADICTED, {"mae < 7.7", "protocol=p"}},
		{CLAIM_UNDECIDED, {"mae < 7.1", "attack=a"}},
		{CLAIM_CONTRADICTED, {"mae < 7", "attack=a"}},
		{CLAIM_SUPPORTED, {"mae <= 13", "protocol=p", [4] = "every run"}},
		{CLAIM_CONTRADICTED, {"mae < 13", "protocol=p", [4] = "every run"}},
		{CLAIM_UNDECIDED, {"mae < 13", "protocol=gap", [4] = "every run"}},
		{CLAIM_SUPPORTED, {"mae < 2.001", "protocol=two"}},
		{CLAIM_SUPPORTED, {"mae higher", "protocol=p", "protocol=two", "5.7"}},
		{CLAIM_UNDECIDED, {"mae higher", "protocol=p", "protocol=two", "290 %"}},
		{CLAIM_SUPPORTED, {"mae equal", "protocol=two", "protocol=p", "11.5"}},
		{CLAIM_CONTRADICTED, {"mae equal", "protocol=two", "protocol=p", "5"}},
		{CLAIM_UNDECIDED, {"mae lower", "protocol=stuck", "protocol=p"}},
		{CLAIM_UNDECIDED, {"latency_mean_s lower", "protocol=stuck", "protocol=p"}},
		{CLAIM_UNDECIDED, {"latency_mean_s lower", "protocol=p", "protocol=stuck"}},
		{CLAIM_SUPPORTED, {"latency_mean_s > 500 ms", "protocol=stuck"}},
		{CLAIM_UNDECIDED, {"mae lower", "protocol=gap", "protocol=p"}},
		{CLAIM_SUPPORTED, {"stalled < 31 %", "protocol=p"}}, /* 1 - 0.025^0.1 is 30.85 % */
		{CLAIM_UNDECIDED, {"stalled < 30 %", "protocol=p"}},
		{CLAIM_SUPPORTED, {"stalled higher", "protocol=stuck", "protocol=p"}},
		{CLAIM_SUPPORTED, {"mae higher", "protocol=p", "protocol=two", "3.8x"}}, /* (10 - 2.262) / 2 is 3.87 */
		{CLAIM_UNDECIDED, {"mae higher", "protocol=p", "protocol=two", "3.9x"}},
		{CLAIM_SUPPORTED, {"mae lower", "protocol=two", "protocol=p", "3.8 times"}},
		{CLAIM_UNDECIDED, {"mae lower", "protocol=two", "protocol=p", "6.7x"}}, /* (10 + 3.446) / 2 is 6.72 */
		{CLAIM_CONTRADICTED, {"mae lower", "protocol=two", "protocol=p", "6.8x"}},
		{CLAIM_SUPPORTED, {"mae equal", "protocol=two", "protocol=p", "6.8x"}},
		{CLAIM_CONTRADICTED, {"mae equal", "protocol=p", "protocol=two", "3x"}},
		{CLAIM_SUPPORTED, {"mae lower", "protocol=two", "protocol=p", "3.5x", "every run"}},
		{CLAIM_CONTRADICTED, {"stalled lower", "protocol=two", "protocol=p", "2x", "every run"}}, /* 0 against 0 */
		{CLAIM_UNDECIDED, {"mae lower", "protocol=stuck", "protocol=p", "2x"}},
		{CLAIM_UNDECIDED, {"mae higher", "protocol=p", "protocol=stuck", "2x"}},
		/* 0.0125^0.1 is 0.645, and 0.645 / 0.355 is 1.82. */
		{CLAIM_SUPPORTED, {"stalled higher", "protocol=stuck", "protocol=p", "1.8x"}},
		{CLAIM_UNDECIDED, {"stalled higher", "protocol=stuck", "protocol=p", "1.9x"}},
		{CLAIM_CONTRADICTED, {"completed"}},
		{CLAIM_CONTRADICTED, {"unsafe = 0", "protocol=once"}},
		{CLAIM_UNDECIDED, {"mae = 7", "protocol=p", [3] = "0.4"}}, /* each side has half of the level */
		{CLAIM_CONTRADICTED, {"mae = 7", "protocol=p", [3] = "0.3"}},
	};
	struct made_run runs[50];
	for (int r = 0; r < 10; r++) {
		runs[r] = (struct made_run){"p", "a", r, r < 5 ? 7 : 13};
		runs[10 + r] = (struct made_run){"two", "a", r, 2};
		runs[20 + r] = (struct made_run){"stuck", "a", r, 1, "stalled"};
		runs[30 + r] = (struct made_run){"gap", "b", r, r == 0 ? NAN : 1};
		runs[40 + r] = (struct made_run){"once", "b", r, 1, r == 4 ? "unsafe" : NULL};
	}
	open_cells(WRITE(runs), ALL_KEYS, 0);
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		if (result_of(cases[i].texts, 1) != cases[i].result) {
			fail_msg("case %zu is not %s", i, claim_result_name(cases[i].result));
		}
	}
	assert_int_equal(result_of(cases[0].texts, 2), CLAIM_UNDECIDED);
}

/* At each end r of Fieller's interval, the t statistic of x - r y is Student's quantile. */
TEST(a_ratio_has_fiellers_interval)
{
	static const double x[] = {9, 14, 11, 20, 12}, y[] = {4, 5, 6, 8, 3};
	struct made_run runs[20];
	for (int r = 0; r < 5; r++) {
		runs[r] = (struct made_run){"x", "a", r, x[r]};
		runs[5 + r] = (struct made_run){"y", "a", r, y[r]};
		runs[10 + r] = (struct made_run){"stuck", "a", r, y[r] / 9, "stalled"};
		runs[15 + r] = (struct made_run){"rare", "a", r, r == 0};
	}
	open_cells(WRITE(runs), ALL_KEYS, 0);
	result_of((const char *[5]){"mae lower", "protocol=y", "protocol=x", "2x"}, 1);
	assert_true(fabs(last_ratio.mean - 66. / 26) < 1e-12);
	for (int sign = -1; sign <= 1; sign += 2) {
		const double end = sign > 0 ? last_ratio.low : last_ratio.high, mean = (66 - end * 26) / 5;
		double squares = 0;
		for (int r = 0; r < 5; r++) {
			squares += pow(x[r] - end * y[r] - mean, 2);
		}
		assert_true(fabs(mean / sqrt(squares / 20) - sign * 2.7764) < 1e-4);
	}
	result_of((const char *[5]){"mae lower", "protocol=rare", "protocol=x", "2x"}, 1);
	assert_true(last_ratio.low > 2 && isinf(last_ratio.high));
	result_of((const char *[5]){"mae lower", "protocol=stuck", "protocol=x", "2x"}, 1);
	assert_true(isnan(last_ratio.mean));
}

ALL_TESTS_WITH(folder_setup, folder_teardown);
