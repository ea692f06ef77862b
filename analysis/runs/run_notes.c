/* Sentences under tables and figures about the runs: their verdicts, equal replications and unanswered items. */
#include "frame.h"

#include "results/saturation.h"
#include "base/memory.h"
#include "results/verdict.h"
#include "pivot/cell.h"
#include "study_keys.h"

#include <stdlib.h>
#include <string.h>

/* "The file is part 1/3 of its sweep alone." */
static void append_shard(const struct frame *frame, char *out, size_t size)
{
	const char *shard = frame->file == NULL ? NULL : results_header(frame->file)->shard;
	if (shard != NULL) {
		text_append(out, size, "%sThe file contains only part %.40s of its sweep.", out[0] != '\0' ? " " : "", shard);
	}
}

static void count_verdicts(const struct frame *frame, const bool *used, char *out, size_t size)
{
	static const char *const words[VERDICTS] = {"", "stalled", "unsafe", "reached a limit", "failed (left out)"};
	size_t counts[VERDICTS + 1] = {0}, n_used = 0;
	for (size_t row = 0; row < frame->n_rows; row++) {
		if (used == NULL || used[row]) {
			n_used++;
			counts[verdict_of_row(frame->runs, frame->schema, frame->row_at[row])]++;
		}
	}
	out[0] = '\0';
	if (counts[VERDICT_COMPLETED] + counts[VERDICTS] == n_used) {
		return;
	}
	if (n_used == 1) {
		snprintf(out, size, "The run");
	} else {
		snprintf(out, size, "Of %zu runs, ", n_used);
	}
	const char *joint = n_used == 1 ? " " : "";
	for (enum verdict i = VERDICT_STALLED; i < VERDICTS; i++) {
		if (counts[i] > 0) {
			text_append(out, size, "%s", joint);
			if (n_used > 1) {
				text_append(out, size, "%zu ", counts[i]);
			}
			text_append(out, size, "%s%s", i != VERDICT_UNSAFE ? "" : counts[i] == 1 ? "was " : "were ", words[i]);
			joint = ", ";
		}
	}
	text_append(out, size, ".");
}

/* Only if all runs have this caveat. In other files the protocol's label has the same words. */
static void append_caveat(const struct frame *frame, const bool *used, char *out, size_t size)
{
	size_t last = SIZE_MAX;
	for (size_t row = 0; row < frame->n_rows; row++) {
		if (used == NULL || used[row]) {
			if (frame_setting(frame, row, "protocol.caveat")[0] == '\0') {
				return;
			}
			last = row;
		}
	}
	if (last != SIZE_MAX) {
		text_append(out, size, "%sProtocol %s: %s.", out[0] != '\0' ? " " : "",
			frame_setting(frame, last, "traits.name"), frame_setting(frame, last, "protocol.caveat"));
	}
}

bool frame_is_random(const struct frame *frame)
{
	size_t n_first = 0, n_repeated = 0;
	for (size_t row = 0; row < frame->n_rows; row++) {
		n_first += frame->point[row] == row;
		n_repeated += frame->repeated[row];
	}
	return n_repeated == 0 || n_first + n_repeated < frame->n_rows;
}

void frame_repetitions(const struct frame *frame, const bool *used, char *out, size_t size)
{
	size_t n_points = 0, n_equal = 0;
	bool *equal = memory_zeroed(frame->n_rows, sizeof(*equal)); /* by the first row of a point */
	for (size_t row = 0; row < frame->n_rows; row++) {
		equal[frame->point[row]] |= frame->repeated[row];
	}
	for (size_t row = 0; row < frame->n_rows; row++) {
		bool counts = frame->point[row] == row && (used == NULL || used[row]);
		n_points += counts;
		n_equal += counts && equal[row];
	}
	free(equal);
	out[0] = '\0';
	if (n_equal > 0 && n_equal == n_points) {
		snprintf(out, size, "All replications are identical and count as one (n = 1).");
	} else if (n_equal > 0) {
		snprintf(out, size, "At %zu of %zu points, all replications are identical and count as one (n = 1).", n_equal,
			n_points);
	}
}

void frame_verdicts(const struct frame *frame, const bool *used, char *out, size_t size)
{
	count_verdicts(frame, used, out, size);
	append_caveat(frame, used, out, size);
	append_shard(frame, out, size);
}

#define GROUPS_LISTED_MAX 8

/* The items of one group of runs. */
struct answers {
	double unanswered, items, in_progress;
};

/* "none 13.7 %, raft 0.02 %"; the largest share alone if there are many, or if the list does not fit. */
static void list_unanswered(const struct answers *groups, char *const *names, size_t n, char *out, size_t size)
{
	size_t n_listed = 0, worst = 0;
	bool commas = names_hold_commas(names, n);
	char list[600] = "";
	for (size_t i = 0; i < n; i++) {
		double share = 100 * groups[i].unanswered / groups[i].items;
		if (leaves_unanswered(groups[i].unanswered, groups[i].items, groups[i].in_progress)) {
			worst = n_listed == 0 || share > 100 * groups[worst].unanswered / groups[worst].items ? i : worst;
			text_append(list, sizeof(list), "%s%s%s%.3g %%",
				n_listed++ == 0 ? ""
					: commas    ? "; "
								: ", ",
				n > 1 ? names[i] : "",
				n == 1       ? ""
					: commas ? ": "
							 : " ",
				share);
		}
	}
	if (n_listed > GROUPS_LISTED_MAX ||
		(n_listed > 1 && strlen(list) + sizeof("Unanswered at the end:  of the items.") > size)) {
		snprintf(out, size, "Unanswered at the end: up to %.3g %% of a group's items (%s).",
			100 * groups[worst].unanswered / groups[worst].items, names[worst]);
	} else if (n_listed > 0) {
		snprintf(out, size, "Unanswered at the end: %s of the items.", list);
	}
}

/* The sums of n groups, which the caller frees. */
static struct answers *sum_answers(const struct frame *frame, const bool *used, const size_t *of_row, size_t n)
{
	static const char *const kpis[] = {"unanswered", "items", "throughput_per_s", "latency_mean_s"};
	double *values = memory_zeroed(5 * frame->n_rows, sizeof(*values));
	struct answers *groups = memory_zeroed(n, sizeof(*groups));
	for (size_t i = 0; i < 4; i++) {
		frame_values(frame, kpis[i], values + i * frame->n_rows); /* stays 0 if the file has no such column */
	}
	bool knows_overdue = frame_values(frame, "overdue", values + 4 * frame->n_rows);
	for (size_t row = 0; row < frame->n_rows; row++) {
		const double *value = values + row;
		if ((used == NULL || used[row]) && of_row[row] < n && value[0] >= 0 && value[frame->n_rows] > 0) {
			struct answers *group = &groups[of_row[row]];
			group->unanswered += value[0];
			group->items += value[frame->n_rows];
			group->in_progress += items_in_progress(value[2 * frame->n_rows], value[3 * frame->n_rows],
				knows_overdue ? value[0] - value[4 * frame->n_rows] : 0);
		}
	}
	free(values);
	return groups;
}

void frame_unanswered(const struct frame *frame, const bool *used, const size_t *of_row, char *const *names, size_t n,
	char *out, size_t size)
{
	struct answers *groups = sum_answers(frame, used, of_row, n);
	out[0] = '\0';
	list_unanswered(groups, names, n, out, size);
	free(groups);
}

bool frame_leave_out_overloaded(const struct frame *frame, const char *kpi, double *values)
{
	if (strncmp(kpi, "latency_", strlen("latency_")) != 0 || strcmp(kpi, "latency_p50_all_s") == 0) {
		return false;
	}
	struct answers *points = sum_answers(frame, NULL, frame->point, frame->n_rows);
	bool any = false;
	for (size_t row = 0; row < frame->n_rows; row++) {
		const struct answers *point = &points[frame->point[row]];
		if (leaves_unanswered(point->unanswered, point->items, point->in_progress)) {
			values[row] = NAN;
			any = true;
		}
	}
	free(points);
	return any;
}

void frame_leave_out_unsafe(const struct frame *frame, const char *kpi, double *values)
{
	if (!needs_consensus(kpi)) {
		return;
	}
	double *unsafe = memory_zeroed(frame->n_rows, sizeof(*unsafe));
	frame_values(frame, "unsafe", unsafe);
	for (size_t row = 0; row < frame->n_rows; row++) {
		values[row] = unsafe[row] == 1 ? NAN : values[row];
	}
	free(unsafe);
}
