/* Chooses the columns that hold the times of a table, and sorts the rows if these columns need it.
 *
 * Rows for training are sorted by a column of dates that mostly rise or mostly fall. Plain numbers may be durations,
 * so numeric times are used only if they never rise. */
#include "study.h"

#include "base/for_python.h"
#include "base/text.h"
#include "tables/cells.h"
#include "tables/take_columns.h"
#include "tables/times.h"

#include <math.h>

#define REPORTS_PER_ITEM_MIN 1.5 /* below this mean, most items have a single report */

void study_propose_time(struct study *study, const char *columns)
{
	study_propose(study, DATA_TIME, columns);
	/* Until the span is known, any span must fit the simulated clock. */
	draft_propose(&study->draft, "workload.speed", study_has(study, DATA_TIME) ? "1e9" : NULL, NULL);
}

/* Do the column's dates mostly rise, or mostly fall? Dates in no order, such as birthdays, make no series.
 * Plain numbers may be durations, so they must never rise. */
static bool has_series(struct study *study, const char *name)
{
	const size_t column = column_called(study->table, name);
	double *times_s = arena_array(&study->draft.arena, double, study->table->n_rows);
	struct column_times times;
	if (!times_read(study->table, &(struct times_request){&column, 1, .gaps = true}, times_s, &times)) {
		return false;
	}
	size_t rises = 0, falls = 0;
	double before_s = NAN; /* the latest row with a time */
	for (size_t row = 0; row < study->table->n_rows; row++) {
		rises += times_s[row] > before_s;
		falls += times_s[row] < before_s;
		before_s = isnan(times_s[row]) ? before_s : times_s[row];
	}
	return rises != falls && (times.has_dates ? 3 * falls <= rises || 3 * rises <= falls : rises == 0);
}

/* Sorts the rows by the n proposed columns of times, or else by the first of them that has a series. */
static bool read_sorted(struct study *study, const char *const *names, size_t n)
{
	size_t i = 0;
	while (i < n && !has_series(study, names[i])) {
		i++;
	}
	if (i == n) {
		return false;
	}
	draft_propose(&study->draft, "workload.sort", "on", "models learn from the oldest rows");
	if (study_accepted(study, TELL_NOTHING)) {
		return true;
	}
	study_propose_time(study, draft_names(&study->draft, &names[i], 1));
	if (n > 1 && study_accepted(study, TELL_NOTHING)) {
		return true;
	}
	draft_propose(&study->draft, "workload.sort", NULL, NULL);
	return false;
}

/* The user has named the times, or the table cannot be read without them, so rows in another order are sorted. */
static bool read_in_order(struct study *study)
{
	if (study_has(study, DATA_TIME) && !draft_setting(&study->draft, "workload.sort")->by_user) {
		if (study_accepted(study, TELL_NOTHING)) {
			return true;
		}
		draft_propose(&study->draft, "workload.sort", "on", "the rows are not in the order of their times");
		fputs("The rows are not in the order of their times, so they are sorted (`sort`).\n", study->account);
	}
	return study_accepted(study, TELL_ERRORS);
}

/* A scorer compares the reports of an item, so a comparison of scorers is meaningless if most reports are alone. */
static bool has_joint_reports(struct study *study)
{
	const struct readings_outline *outline = &study->outline;
	const bool is_joined = draft_is_set(&study->draft, "workload.window") ||
		draft_is_set(&study->draft, "workload.max_age");
	if (!study_has_labels(study) || is_joined || outline->span_s == 0 || outline->n_sources < 2 ||
		(double)outline->n_reports >= REPORTS_PER_ITEM_MIN * (double)outline->n_items) {
		return true;
	}
	study_refuse(study,
		FOR_CALLER(
			"%s: the %zu reports have %zu different times, so a scorer could rarely compare two of them. To join the reports "
			"of each period, add the time between a source's reports, as in [[--set workload.window=5min]]"),
		study->data, outline->n_reports, outline->n_items);
	return false;
}

/* As names of items, times would neither order the items nor set their pace. */
static void take_item_for_time(struct study *study)
{
	const struct name_list item = study_names(study, study_roles[DATA_ITEM].key);
	const struct name_list time = study_names(study, study_roles[DATA_TIME].key);
	const size_t column = item.n == 0 ? NO_COLUMN : column_called(study->table, item.names[0]);
	if (column == NO_COLUMN || study_has(study, DATA_TARGET) || !column_is_time(study->table, column)) {
		return;
	}
	const bool refuses_times = time.n == 0 && draft_setting(&study->draft, study_roles[DATA_TIME].key)->by_user;
	if (refuses_times || (time.n > 0 && column_called(study->table, time.names[0]) != column)) {
		return;
	}
	draft_setting(&study->draft, study_roles[DATA_ITEM].key)->value = NULL;
	study_propose(study, DATA_TIME, draft_names(&study->draft, item.names, 1));
	draft_setting(&study->draft, study_roles[DATA_TIME].key)->by_user = true;
	fprintf(study->account, FOR_CALLER("`%s` holds times, so it is used as with [[--time]] instead of [[--item]].\n"),
		excerpt(item.names[0]).text);
}

bool study_read_with_times(struct study *study)
{
	take_item_for_time(study);
	const char **names = arena_array(&study->draft.arena, const char *, study->table->n_columns);
	size_t n = 0;
	for (size_t i = 0; i < study->table->n_columns && !study_has(study, DATA_TIME); i++) {
		names[n] = study->table->column_names[i];
		n += !study->used[i] && column_is_time(study->table, i);
	}
	const char *columns = n == 0 ? NULL : draft_names(&study->draft, names, n);
	study_propose_time(study, n == 0 ? draft_setting(&study->draft, study_roles[DATA_TIME].key)->value : columns);
	bool needed = study_has(study, DATA_TIME_FORMAT) || (study_has(study, DATA_SOURCE) && !study_has(study, DATA_ITEM));
	if (n > 2 && needed) {
		study_refuse(study,
			FOR_CALLER(
				"%s: which of the columns %s hold the time? Name one, or a date and a time of day, with [[--time]]"),
			study->data, columns);
		return false;
	}
	if (n == 0 || needed) {
		return read_in_order(study) && has_joint_reports(study);
	}
	if (study_accepted(study, TELL_NOTHING) || (study_has(study, DATA_TARGET) && read_sorted(study, names, n))) {
		return true;
	}
	study_propose_time(study, NULL);
	fprintf(study->account,
		FOR_CALLER(
			"The times in %s are unsorted or unclear, and not used: [[--time]] sorts them, or shows the reason.\n"),
		columns);
	return study_accepted(study, TELL_ERRORS);
}
