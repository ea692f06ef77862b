#include "fixture.h"
#include "results/diff.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

/* Two files of two runs each; the test changes what the second one is made of. */
static const struct column columns[] = {
	{"run", COLUMN_INT, "", "number of the run"},
	{"item", COLUMN_INT, "", "number of the item"},
	{"real", COLUMN_REAL, "s", "a real"},
	{"text", COLUMN_STRING, "", "a text"},
};
#define N_COLUMNS 4

struct content {
	struct results_header header;
	struct column columns[N_COLUMNS];
	enum table_id table;
	const char *brought; /* the table's name, where an application has brought it */
	union cell rows[2][N_COLUMNS];
	uint64_t n_runs;
};

static struct content original(void)
{
	struct content content = {
		.header = fixture_header,
		.table = TABLE_DECISIONS,
		.rows = {{{.integer = 0}, {.integer = 17}, {.real = 0.1}, {.string = "a"}},
			{{.integer = 1}, {.integer = 18}, {.real = 0}, {.string = "b"}}},
		.n_runs = 2,
	};
	memcpy(content.columns, columns, sizeof(columns));
	return content;
}

static void write_content(const char *path, const struct content *content)
{
	struct table_schema schemas[TABLES_MAX] = {0};
	schemas[content->table] = (struct table_schema){N_COLUMNS, content->columns, content->brought};
	struct results_error error;
	struct journal *journal = journal_open(path, &content->header, schemas, content->n_runs, false, &error);
	assert_non_null(journal);
	for (uint64_t run = 0; run < content->n_runs; run++) {
		struct run_blocks blocks = {0};
		block_append(&blocks.tables[content->table], &schemas[content->table], content->rows[run]);
		assert_true(journal_append(journal, run, &blocks, &error));
		run_blocks_finish(&blocks);
	}
	assert_true(journal_complete(journal, &error));
}

static void describe_table(const struct diff_table *table, FILE *out)
{
	fprintf(out, "%s, row %d, %s:", table->name, (int)table->row, table->column == NULL ? "rows" : table->column);
	for (size_t s = 0; s < 2; s++) {
		if (table->types[s] == COLUMN_STRING) {
			fprintf(out, " \"%s\"", table->cells[s].string);
		} else if (table->types[s] == COLUMN_INT) {
			fprintf(out, " %lld", (long long)table->cells[s].integer);
		} else {
			fprintf(out, " %.17g", table->cells[s].real);
		}
	}
	fputc('\n', out);
}

static char findings[600];

/* Returns 0 if the files pass, and otherwise 1. Describes the comparison in `findings`. */
static int compare_by(const char *path_a, const char *path_b, struct diff_rules rules)
{
	struct results_error error;
	struct results_file *a = results_open(path_a, &error), *b = results_open(path_b, &error);
	struct diff diff;
	assert_true(diff_init(&diff, a, b, rules, &error));
	findings[0] = '\0';
	FILE *out = fmemopen(findings, sizeof(findings), "w");
	for (size_t i = 0; i < diff.n_origins; i++) {
		fprintf(out, "%s: %s\n", diff.origins[i].key, diff.origins[i].values[1]);
	}
	for (size_t i = 0; i < diff.n_units; i++) {
		fprintf(out, "%s in %s\n", diff.units[i].columns[1]->name, diff.units[i].columns[1]->unit);
	}
	for (size_t s = 0; s < 2; s++) {
		for (size_t i = 0; i < diff.sides[s].uncompared.n; i++) {
			fprintf(out, "%c has %s\n", "AB"[s], diff.sides[s].uncompared.all[i]);
		}
	}
	for (size_t i = 0; i < diff.n_tables; i++) {
		describe_table(&diff.tables[i], out);
	}
	fclose(out);
	const int status = !diff_passes(&diff);
	diff_finish(&diff);
	results_close(a);
	results_close(b);
	return status;
}

static int compare(const char *a, const char *b)
{
	return compare_by(a, b, (struct diff_rules){0});
}

static void assert_compared(void **state, const struct content *changed, int expected_result, const char *expected)
{
	const char *a = in_folder(state, "a.h5"), *b = in_folder(state, "b.h5");
	struct content content = original();
	write_content(a, &content);
	write_content(b, changed);
	assert_int_equal(compare(a, b), expected_result);
	assert_string_equal(findings, expected);
}

/* The numbers differ, unless nothing is found. */
static void assert_difference(void **state, const struct content *changed, const char *expected)
{
	assert_compared(state, changed, expected[0] != '\0', expected);
}

/* Only other things than numbers differ. */
static void assert_remark(void **state, const struct content *changed, const char *expected)
{
	assert_compared(state, changed, 0, expected);
}

TEST_WITH(equal_files_say_nothing, folder_setup, folder_teardown)
{
	struct content content = original();
	assert_difference(state, &content, "");
	content.rows[1][2].real = (double)NAN;
	const char *a = in_folder(state, "nan-a.h5"), *b = in_folder(state, "nan-b.h5");
	write_content(a, &content);
	content.rows[1][2].real = -(double)NAN;
	write_content(b, &content);
	assert_int_equal(compare(a, b), 0);
}

TEST_WITH(one_bit_of_a_real_is_found, folder_setup, folder_teardown)
{
	struct content content = original();
	content.rows[0][2].real = nextafter(0.1, 1);
	assert_difference(state, &content, "decisions, row 0, real: 0.10000000000000001 0.10000000000000002\n");
}

TEST_WITH(the_sign_of_zero_is_found, folder_setup, folder_teardown)
{
	struct content content = original();
	content.rows[1][2].real = -0.0;
	assert_difference(state, &content, "decisions, row 1, real: 0 -0\n");
}

TEST_WITH(undefined_is_not_zero, folder_setup, folder_teardown)
{
	struct content content = original();
	content.rows[1][2].real = -(double)NAN;
	assert_difference(state, &content, "decisions, row 1, real: 0 nan\n");
}

TEST_WITH(one_bit_of_an_integer_is_found, folder_setup, folder_teardown)
{
	struct content content = original();
	content.rows[1][1].integer ^= INT64_C(1) << 60;
	assert_difference(state, &content, "decisions, row 1, item: 18 1152921504606846994\n");
}

TEST_WITH(one_bit_of_a_string_is_found, folder_setup, folder_teardown)
{
	struct content content = original();
	content.rows[1][3].string = "c";
	assert_difference(state, &content, "decisions, row 1, text: \"b\" \"c\"\n");
}

TEST_WITH(missing_rows_are_counted, folder_setup, folder_teardown)
{
	struct content content = original();
	content.n_runs = 1;
	assert_difference(state, &content, "decisions, row 1, rows: 2 1\n");
}

TEST_WITH(headers_are_compared, folder_setup, folder_teardown)
{
	struct content content = original();
	content.header.source = "v0.1-4-g000000";
	content.header.synod_version = "0.2.0";
	content.header.modules = "majority 0123";
	content.header.xgboost = "3.4.2";
	assert_remark(
		state, &content, "synod_version: 0.2.0\nsource: v0.1-4-g000000\nmodules: majority 0123\nxgboost: 3.4.2\n");
	content = original();
	content.rows[0][0].integer = 5;
	assert_difference(state, &content, "decisions, row 0, run: 0 5\n");
}

/* Other units, columns and tables are reported, and are no differences between numbers. */
TEST_WITH(schemas_are_compared, folder_setup, folder_teardown)
{
	struct content content = original();
	content.columns[2].unit = "ms";
	content.columns[3].help = "another";
	assert_remark(state, &content, "real in ms\n");
	content = original();
	content.columns[2].name = "other";
	assert_remark(state, &content, "A has decisions.real\nB has decisions.other\n");
	content = original();
	content.table = TABLE_SERIES;
	assert_remark(state, &content, "A has decisions\nB has series\n");
	content = original();
	content.columns[2].type = COLUMN_INT;
	content.rows[0][2].integer = 7;
	assert_difference(state, &content, "decisions, row 0, real: 0.10000000000000001 7\n");
}

/* Earlier versions stored some swept values as texts. */
TEST_WITH(numbers_equal_their_texts, folder_setup, folder_teardown)
{
	struct content content = original();
	content.columns[2].type = COLUMN_STRING;
	content.rows[0][2].string = "100 ms";
	content.rows[1][2].string = "0 s";
	assert_difference(state, &content, "");
	content.rows[0][2].string = "100 us";
	assert_difference(state, &content, "decisions, row 0, real: 0.10000000000000001 \"100 us\"\n");
}

/* Another version may give the same reason in other words. */
TEST_WITH(sentences_are_no_numbers, folder_setup, folder_teardown)
{
	struct content content = original();
	content.columns[3].name = "detail";
	const char *a = in_folder(state, "a.h5"), *b = in_folder(state, "b.h5");
	write_content(a, &content);
	content.rows[0][3].string = "another a";
	content.rows[1][3].string = "another b";
	write_content(b, &content);
	assert_int_equal(compare(a, b), 0);
	content.rows[1][2].real = 1;
	write_content(b, &content);
	assert_int_equal(compare(a, b), 1);
}

/* Columns are compared by their names, wherever they stand. */
TEST_WITH(columns_may_change_places, folder_setup, folder_teardown)
{
	struct content content = original();
	struct column column = content.columns[2];
	content.columns[2] = content.columns[3];
	content.columns[3] = column;
	for (size_t row = 0; row < 2; row++) {
		union cell cell = content.rows[row][2];
		content.rows[row][2] = content.rows[row][3];
		content.rows[row][3] = cell;
	}
	assert_difference(state, &content, "");
	content.rows[1][2].string = "c";
	assert_difference(state, &content, "decisions, row 1, text: \"b\" \"c\"\n");
}

/* By name: which number such a table has is each file's own. */
TEST_WITH(brought_tables_are_compared, folder_setup, folder_teardown)
{
	const char *a = in_folder(state, "a.h5"), *b = in_folder(state, "b.h5");
	struct results_error error = {0};
	struct content content = original();
	content.table = TABLE_N;
	content.brought = "accounts";
	write_content(a, &content);
	content.table = TABLES_MAX - 1;
	write_content(b, &content);
	assert_int_equal(compare(a, b), 0);
	struct results_file *file = results_open(b, &error);
	assert_non_null(file);
	enum table_id table = results_find_table(file, "accounts");
	assert_int_equal(table, TABLE_N);
	assert_int_equal(results_n_rows(file, table), 2);
	assert_int_equal(results_find_table(file, "bets"), TABLE_NONE);
	results_close(file);
	content.rows[1][1].integer = 3;
	write_content(b, &content);
	assert_int_equal(compare(a, b), 1);

	struct content changed = original();
	assert_difference(state, &changed, "");
	changed.table = TABLE_N;
	changed.brought = "events";
	assert_remark(state, &changed, "A has decisions\nB has events\n");
}

TEST_WITH(a_tolerance_applies_only_to_finite_reals, folder_setup, folder_teardown)
{
	static const struct {
		double a, b, relative, absolute;
		int status;
	} cases[] = {{3, 4, 0.25, 0, 0}, {4, 3, 0.25, 0, 0}, {3, 4, 0.24, 0.9, 1}, {3, 4, 0, 1, 0}, {0, 1e-15, 0.9, 0, 1},
		{0, -0.0, 0, 0, 0}, {1, INFINITY, 0.9, 1e300, 1}, {1, NAN, 0.9, 1e300, 1}, {INFINITY, INFINITY, 0, 0, 0}};
	const char *a = in_folder(state, "a.h5"), *b = in_folder(state, "b.h5");
	struct content content = original();
	for (size_t i = 0; i < sizeof(cases) / sizeof(*cases); i++) {
		content.rows[1][2].real = cases[i].a;
		write_content(a, &content);
		content.rows[1][2].real = cases[i].b;
		write_content(b, &content);
		assert_int_equal(
			compare_by(a, b, (struct diff_rules){true, cases[i].relative, cases[i].absolute}), cases[i].status);
	}
	content.rows[1][1].integer++;
	write_content(b, &content);
	assert_int_equal(compare_by(a, b, (struct diff_rules){true, 0.9, 100}), 1);
}

TEST_WITH(another_version_may_have_other_notes, folder_setup, folder_teardown)
{
	const char *a = in_folder(state, "a.h5"), *b = in_folder(state, "b.h5");
	struct content content = original();
	content.columns[3].name = "idle_causes";
	write_content(a, &content);
	content.rows[0][3].string = "other";
	write_content(b, &content);
	assert_int_equal(compare(a, b), 1);
	content.header.synod_version = "7.0.0";
	write_content(b, &content);
	assert_int_equal(compare(a, b), 0);
	content.rows[1][2].real = 2;
	write_content(b, &content);
	assert_int_equal(compare(a, b), 1);
}

/* How the repetition of one run differs from it. */
enum planted { SAME, REWORDED, KPI, CELL, MORE_ROWS, FEWER_ROWS, STALLS, FAILS, ONLY_OLD, ONLY_NEW, N_PLANTED };

static struct results_file *write_planted(
	const char *path, const enum planted *plan, size_t n, size_t n_rows, bool is_new)
{
	static const struct column of_runs[] = {{"run", COLUMN_INT, "", "run"},
		{"replication", COLUMN_INT, "", "replication"}, {"verdict", COLUMN_STRING, "", "verdict"},
		{"verdict_reason", COLUMN_STRING, "", "reason"}, {"speed", COLUMN_REAL, "", "a KPI"}};
	const struct table_schema schemas[TABLES_MAX] = {[TABLE_RUNS] = {5, of_runs}, [TABLE_DECISIONS] = {2, columns}};
	struct results_error error;
	struct journal *journal = journal_open(path, &fixture_header, schemas, n, false, &error);
	assert_non_null(journal);
	for (int64_t run = 0; run < (int64_t)n; run++) {
		const enum planted what = is_new ? plan[run] : SAME;
		if (plan[run] == (is_new ? ONLY_OLD : ONLY_NEW)) {
			continue;
		}
		struct run_blocks blocks = {0};
		const char *verdict = what == STALLS ? "stalled" : what == FAILS ? "failed" : "completed";
		block_append(&blocks.tables[TABLE_RUNS], &schemas[TABLE_RUNS],
			(union cell[]){{.integer = run}, {.integer = run}, {.string = verdict},
				{.string = what == REWORDED ? "new" : "old"},
				{.real = what == KPI || what == FAILS ? 101 + (double)run : 100}});
		for (size_t row = 0; what != FAILS && row < n_rows + (what == MORE_ROWS) - (what == FEWER_ROWS); row++) {
			block_append(&blocks.tables[TABLE_DECISIONS], &schemas[TABLE_DECISIONS],
				(union cell[]){{.integer = run}, {.integer = what == CELL && row + 1 == n_rows}});
		}
		assert_true(journal_append(journal, (uint64_t)run, &blocks, &error));
		run_blocks_finish(&blocks);
	}
	assert_true(journal_complete(journal, &error));
	struct results_file *file = results_open(path, &error);
	assert_non_null(file);
	return file;
}

/* The first pair of files has more rows than one portion. */
TEST_WITH(planted_changes_are_counted, folder_setup, folder_teardown)
{
	const char *a = in_folder(state, "a.h5"), *b = in_folder(state, "b.h5");
	unsigned seed = 1;
	for (size_t trial = 0; trial < 30; trial++) {
		enum planted plan[20];
		size_t n[N_PLANTED] = {0}, n_rows = trial == 0 ? 6000 : 1 + trial % 3;
		int64_t last_kpi = 0;
		for (int64_t run = 0; run < 20; run++) {
			plan[run] = (enum planted)(rand_r(&seed) % N_PLANTED);
			n[plan[run]]++;
			last_kpi = plan[run] == KPI ? run : last_kpi;
		}
		struct results_file *old = write_planted(a, plan, 20, n_rows, false);
		struct results_file *new = write_planted(b, plan, 20, n_rows, true);
		struct diff diff;
		struct results_error error;
		assert_true(diff_init(&diff, old, new, (struct diff_rules){0}, &error));
		assert_int_equal(diff.n_pairs, 20 - n[ONLY_OLD] - n[ONLY_NEW]);
		assert_int_equal(diff.n_differing, diff.n_pairs - n[SAME] - n[REWORDED]);
		assert_int_equal(diff.n_verdicts[VERDICT_COMPLETED][VERDICT_STALLED], n[STALLS]);
		assert_int_equal(diff.n_verdicts[VERDICT_COMPLETED][VERDICT_FAILED], n[FAILS]);
		assert_int_equal(diff.n_tables, 2);
		assert_int_equal(diff.tables[1].n_runs, n[CELL] + n[MORE_ROWS] + n[FEWER_ROWS] + n[FAILS]);
		assert_int_equal(diff.n_kpis, n[KPI] > 0);
		if (n[KPI] > 0) {
			assert_int_equal(diff.kpis[0].n_runs, n[KPI]);
			assert_true(diff.kpis[0].largest == (1 + (double)last_kpi) / (101 + (double)last_kpi));
		}
		diff_finish(&diff);
		results_close(old);
		results_close(new);
	}
}
