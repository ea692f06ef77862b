/* When the order of two points counts as reversed, on numbers that are simple enough to judge by hand. */
#include "sweep_file.h"

#include "analysis/changed_orders.h"
#include "runs/frame.h"

#define RUNS 5
#define COLUMNS 7
#define EACH(value) ((const double[RUNS]){value, value, value, value, value})

/* Raft has an error of `raft` in each run. */
static void open_errors(struct frame *frame, const char *path, double raft, const double pbft[RUNS])
{
	static const struct column columns[COLUMNS] = {{"run", COLUMN_INT, "", ""}, {"replication", COLUMN_INT, "", ""},
		{"seed", COLUMN_INT, "", ""}, {"protocol", COLUMN_STRING, "", ""}, {"verdict", COLUMN_STRING, "", ""},
		{"verdict_reason", COLUMN_STRING, "", ""}, {"mae", COLUMN_REAL, "", "", "error", SORT_VALUE}};
	union cell cells[2 * RUNS][COLUMNS];
	const size_t n = sizeof(cells) / sizeof(cells[0]);
	for (size_t i = 0; i < n; i++) {
		const union cell row[COLUMNS] = {{.integer = (int64_t)i}, {.integer = (int64_t)(i % RUNS)},
			{.integer = (int64_t)(i % RUNS)}, {.string = i < RUNS ? "raft" : "pbft"}, {.string = "completed"},
			{.string = ""}, {.real = i < RUNS ? raft : pbft[i - RUNS]}};
		memcpy(cells[i], row, sizeof(row));
	}
	write_table(path, "", columns, COLUMNS, (const union cell *)cells, n);
	struct results_error error;
	assert_true(frame_open(frame, path, NULL, 0, &error));
}

static bool ranks_all(const void *context, size_t a, size_t b)
{
	return true;
}

/* PBFT's errors change from `before` to `after`. The risk is 0.1 %. */
static const char *outcome(void **state, double raft, const double before[RUNS], const double after[RUNS])
{
	struct frame frames[2] = {0};
	open_errors(&frames[0], in_folder(state, "before.h5"), raft, before);
	open_errors(&frames[1], in_folder(state, "after.h5"), raft, after);
	struct reversal reversal = {ranks_all};
	const bool is_reversed = reversed_order(&(struct change_test){&frames[0], &frames[1], "mae", 0.001}, &reversal);
	frame_close(&frames[0]);
	frame_close(&frames[1]);
	assert_true(is_reversed + reversal.n_kept + reversal.n_doubtful <= 1);
	if (is_reversed) {
		return "reversed";
	}
	if (reversal.n_doubtful > 0) {
		return "in doubt";
	}
	return reversal.n_kept > 0 ? "kept" : "unranked";
}

/* 364 against 365 is a lead of 0.3 %, and 357 one of 2.2 %. The noisy errors are 5 % lower, but with t = -0.9. */
TEST(a_reversal_needs_a_sure_lead_on_both_sides)
{
	const double noisy[RUNS] = {290, 400, 320, 380, 345};
	assert_string_equal(outcome(state, 365, EACH(400), EACH(357)), "reversed");
	assert_string_equal(outcome(state, 365, EACH(400), EACH(364)), "in doubt");
	assert_string_equal(outcome(state, 365, EACH(364), EACH(400)), "unranked");
	assert_string_equal(outcome(state, 365, EACH(3000), noisy), "in doubt");
	assert_string_equal(outcome(state, 365, noisy, EACH(3000)), "unranked");
}

/* The lead of `lower` has t = -3.7. Its change has t = -4.8, and the risk of 0.1 % asks for 8.6. */
TEST(an_order_is_kept_only_if_its_lead_remains)
{
	const double lower[RUNS] = {95, 80, 90, 70, 85};
	assert_string_equal(outcome(state, 100, EACH(105), lower), "in doubt");
	assert_string_equal(outcome(state, 100, EACH(150), EACH(100)), "in doubt");
	assert_string_equal(outcome(state, 100, EACH(150), EACH(101)), "kept");
}

ALL_TESTS_WITH(folder_setup, folder_teardown);
