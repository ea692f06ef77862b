/* Groups runs into cells, decides which of them count, and combines the settings of each cell (analysis/pivot.h).
 *
 * The selected rows are sorted once by cell, setting and replication. Each KPI then takes a few passes over them. */
#include "cell.h"

#include "base/memory.h"
#include "base/sort_order.h"
#include "results/saturation.h"
#include "runs/study_keys.h"

#include <stdlib.h>

/* The runs of one cell in one setting. */
struct point {
	size_t cell, setting;
	size_t first, end;                  /* in the sorted runs */
	double unanswered, open, undecided; /* shares of its items, if they are many; otherwise 0 */
	bool identical;
	bool valued; /* for the present KPI */
};

struct sorted_run {
	size_t cell, setting, row;
	int64_t replication;
	size_t place;   /* of its replication in the cell */
	bool duplicate; /* the run before it has the same setting and replication */
	enum lack lack; /* for the present KPI; LACKS: it has a value */
};

struct pivot_runs {
	struct sorted_run *sorted;
	struct point *points;
	size_t n, n_points, n_settings;
	size_t *family;      /* by row: cells are compared if they have the same one */
	size_t *setting_row; /* by setting: its first row; each family has settings of its own */
	size_t *first_point; /* by cell; ends with n_points */
	double *values;
	struct replicate *replications;
};

/* A key that is zipped with one of the cells' keys, and has one value in each cell, is another name for them. */
static uint32_t combined_keys(const struct pivot *pivot)
{
	const struct pivot_request *request = &pivot->request;
	const struct frame *frame = request->frame;
	bool has_zip = false;
	uint32_t combined = 0;
	for (size_t f = 0; f < frame->n_factors; f++) {
		has_zip |= (request->keys >> f & 1) != 0 && frame->factors[f].zipped;
	}
	for (size_t f = 0; f < frame->n_factors; f++) {
		const struct factor *factor = &frame->factors[f];
		for (size_t row = 0; row < frame->n_rows; row++) {
			const size_t cell = pivot->of_row[row], like = has_zip && factor->zipped ? cell : 0;
			if (cell != SIZE_MAX && factor->of_row[row] != factor->of_row[pivot->cells[like].row]) {
				combined |= UINT32_C(1) << f;
			}
		}
	}
	return combined & ~(request->keys | request->implied);
}

static int by_replication(const void *a, const void *b)
{
	const struct sorted_run *x = a, *y = b;
	return x->cell != y->cell ? ORDER(x->cell, y->cell) : ORDER(x->replication, y->replication);
}

static int by_setting(const void *a, const void *b)
{
	const struct sorted_run *x = a, *y = b;
	return x->cell != y->cell ? ORDER(x->cell, y->cell) : ORDER(x->setting, y->setting);
}

static void list_replications(struct pivot *pivot)
{
	struct pivot_runs *runs = pivot->runs;
	sort_stable(runs->sorted, runs->n, sizeof(*runs->sorted), by_replication);
	for (size_t i = 0; i < runs->n; i++) {
		struct sorted_run *run = &runs->sorted[i];
		struct pivot_cell *cell = &pivot->cells[run->cell];
		if (cell->n_replications == 0) {
			cell->replications = runs->replications + i;
			cell->values = runs->values + i;
		}
		if (i == 0 || by_replication(run - 1, run) != 0) {
			cell->replications[cell->n_replications++] = (struct replicate){run->replication, run->row, NAN};
		}
		run->place = cell->n_replications - 1;
	}
}

static struct point point_from(struct pivot *pivot, size_t first)
{
	const struct frame *frame = pivot->request.frame;
	struct sorted_run *sorted = pivot->runs->sorted;
	struct point point = {sorted[first].cell, sorted[first].setting, first, first};
	struct run_outcome sum = {0};
	size_t n = 0, n_repeated = 0;
	for (; point.end < pivot->runs->n && by_setting(&sorted[first], &sorted[point.end]) == 0; point.end++) {
		struct sorted_run *run = &sorted[point.end];
		run->duplicate = point.end > first && run[-1].replication == run->replication;
		if (run->duplicate) {
			pivot->n_duplicates++;
			continue;
		}
		n++;
		n_repeated += frame->repeated[run->row];
		sum.items += frame->outcomes[run->row].items;
		sum.unanswered += frame->outcomes[run->row].unanswered;
		sum.undecided += frame->outcomes[run->row].undecided;
		sum.in_progress += frame->outcomes[run->row].in_progress;
	}
	point.identical = n > 1 && n_repeated + 1 >= n && (pivot->request.options & PIVOT_EACH_IDENTICAL) == 0;
	point.open = sum.items > 0 ? sum.unanswered / sum.items : 0;
	if (leaves_unanswered(sum.unanswered, sum.items, sum.in_progress)) {
		point.unanswered = point.open;
	}
	if (sum.undecided > 0 && sum.undecided >= sum.items / 100) {
		point.undecided = sum.undecided / sum.items;
	}
	return point;
}

static void find_points(struct pivot *pivot)
{
	const struct pivot_request *request = &pivot->request;
	const struct frame *frame = request->frame;
	struct pivot_runs *runs = pivot->runs;
	size_t *setting = memory_zeroed(frame->n_rows, sizeof(*setting));
	frame_number(frame, request->selected, request->apart, runs->family, runs->setting_row);
	runs->n_settings = frame_number(
		frame, request->selected, request->apart | pivot->combined, setting, runs->setting_row);
	for (size_t row = 0; row < frame->n_rows; row++) {
		if (pivot->of_row[row] != SIZE_MAX) {
			runs->sorted[runs->n++] = (struct sorted_run){
				pivot->of_row[row], setting[row], row, frame->replication[row]};
		}
	}
	free(setting);
	list_replications(pivot);
	sort_stable(runs->sorted, runs->n, sizeof(*runs->sorted), by_setting);
	for (size_t first = 0; first < runs->n; first = runs->points[runs->n_points - 1].end) {
		runs->points[runs->n_points++] = point_from(pivot, first);
		runs->first_point[runs->sorted[first].cell + 1] = runs->n_points;
	}
}

static size_t number_cells(const struct pivot_request *request, size_t *of_row, size_t *first_row)
{
	const struct frame *frame = request->frame;
	if ((request->options & PIVOT_EACH_POINT) == 0) {
		return frame_number(frame, request->selected, request->keys, of_row, first_row);
	}
	assert(request->selected == NULL);
	size_t n = 0;
	for (size_t row = 0; row < frame->n_rows; row++) {
		first_row[n] = row;
		of_row[row] = frame->point[row] == row ? n++ : of_row[frame->point[row]];
	}
	return n;
}

bool pivot_open(struct pivot *pivot, const struct pivot_request *request)
{
	assert((request->apart & ~request->keys) == 0);
	const size_t n_rows = request->frame->n_rows;
	struct pivot_runs *runs = memory_zeroed(1, sizeof(*runs));
	*runs = (struct pivot_runs){.sorted = memory_zeroed(n_rows, sizeof(*runs->sorted)),
		.points = memory_zeroed(n_rows, sizeof(*runs->points)),
		.family = memory_zeroed(n_rows, sizeof(size_t)),
		.setting_row = memory_zeroed(n_rows, sizeof(size_t)),
		.first_point = memory_zeroed(n_rows + 1, sizeof(size_t)),
		.values = memory_zeroed(n_rows, sizeof(double)),
		.replications = memory_zeroed(n_rows, sizeof(*runs->replications))};
	*pivot = (struct pivot){.request = *request,
		.of_row = memory_zeroed(n_rows, sizeof(size_t)),
		.counted = memory_zeroed(n_rows, sizeof(bool)),
		.runs = runs};
	size_t *first_row = memory_zeroed(n_rows, sizeof(*first_row));
	pivot->n = number_cells(request, pivot->of_row, first_row);
	pivot->cells = memory_zeroed(pivot->n, sizeof(*pivot->cells));
	for (size_t i = 0; i < pivot->n; i++) {
		pivot->cells[i].row = first_row[i];
	}
	free(first_row);
	pivot->combined = combined_keys(pivot);
	find_points(pivot);
	pivot->omissions = memory_zeroed(runs->n_settings, sizeof(*pivot->omissions));
	if (request->kpi != NULL && pivot_read(pivot, request->kpi)) {
		return true;
	}
	pivot_measure(pivot, NULL, NULL);
	return request->kpi == NULL;
}

void pivot_close(struct pivot *pivot)
{
	struct pivot_runs *runs = pivot->runs;
	if (runs != NULL) {
		void *const owned[] = {runs->sorted, runs->points, runs->family, runs->setting_row, runs->first_point,
			runs->values, runs->replications, runs, pivot->cells, pivot->of_row, pivot->counted, pivot->omissions};
		for (size_t i = 0; i < sizeof(owned) / sizeof(owned[0]); i++) {
			free(owned[i]);
		}
	}
	*pivot = (struct pivot){0};
}

static bool names_kpi(const char *text, const char *kpi)
{
	const char *at = strchr(text, '`');
	while (at != NULL && (strncmp(at + 1, kpi, strlen(kpi)) != 0 || at[1 + strlen(kpi)] != '`')) {
		at = strchr(at + 1, '`');
	}
	return at != NULL;
}

bool note_concerns(const char *note, const char *kpi)
{
	return names_kpi(note, kpi) || strstr(note, "(such as `") != NULL;
}

/* Decides which runs have a value. */
static void find_lacks(struct pivot *pivot, const double *values)
{
	const struct frame *frame = pivot->request.frame;
	const char *kpi = pivot_kpi(pivot);
	const bool hides = (pivot->request.options & PIVOT_HIDE_OVERLOADED) != 0 && is_of_answers(kpi);
	const bool only_safe = (pivot->request.options & PIVOT_WITHOUT_UNSAFE) != 0 && needs_consensus(kpi);
	const bool may_not_apply = (pivot->request.options & PIVOT_UNDEFINED_COUNTS) != 0 && values != NULL &&
		pivot->column->sort == SORT_COUNT;
	double *watched = NULL;
	if (never_reached(kpi) != NULL) {
		watched = memory_zeroed(frame->n_rows, sizeof(*watched));
		frame_watched(frame, kpi, watched);
	}
	for (struct point *point = pivot->runs->points; point < pivot->runs->points + pivot->runs->n_points; point++) {
		const bool undefined = may_not_apply &&
			names_kpi(frame_setting(frame, pivot->runs->sorted[point->first].row, "summary.undefined"), kpi);
		point->valued = false;
		for (size_t i = point->first; i < point->end; i++) {
			struct sorted_run *run = &pivot->runs->sorted[i];
			const enum verdict verdict = frame->outcomes[run->row].verdict;
			if (verdict == VERDICT_FAILED) {
				run->lack = LACK_FAILED;
			} else if (undefined || (values != NULL && isnan(values[run->row]))) {
				run->lack = watched != NULL && !isnan(watched[run->row]) ? LACK_NEVER : LACK_UNDEFINED;
			} else if (hides && point->unanswered > 0) {
				run->lack = LACK_HIDDEN;
			} else if (only_safe && verdict == VERDICT_UNSAFE) {
				run->lack = LACK_UNSAFE;
			} else {
				run->lack = LACKS;
				point->valued |= !run->duplicate;
			}
		}
	}
	free(watched);
}

/* Has the cell a value in this setting? SIZE_MAX: in any setting. */
static bool has_value(const struct pivot_runs *runs, size_t cell, size_t setting)
{
	for (size_t i = runs->first_point[cell]; i < runs->first_point[cell + 1]; i++) {
		if (runs->points[i].valued && (setting == SIZE_MAX || runs->points[i].setting == setting)) {
			return true;
		}
	}
	return false;
}

bool pivot_lacks(const struct pivot *pivot, size_t cell, const struct omission *omission)
{
	const struct pivot_runs *runs = pivot->runs;
	return runs->family[pivot->cells[cell].row] == runs->family[omission->row] && has_value(runs, cell, SIZE_MAX) &&
		!has_value(runs, cell, omission->setting);
}

/* Means over different settings cannot be compared. */
static void omit_unshared(struct pivot *pivot)
{
	struct pivot_runs *runs = pivot->runs;
	size_t *n_compared = memory_zeroed(pivot->n, sizeof(size_t));        /* by family */
	size_t *n_lacking = memory_zeroed(runs->n_settings, sizeof(size_t)); /* cells, by setting */
	for (size_t i = 0; i < pivot->n; i++) {
		n_compared[runs->family[pivot->cells[i].row]] += has_value(runs, i, SIZE_MAX);
	}
	for (size_t i = 0; i < runs->n_settings; i++) {
		n_lacking[i] = n_compared[runs->family[runs->setting_row[i]]];
	}
	for (size_t i = 0; i < runs->n_points; i++) {
		n_lacking[runs->points[i].setting] -= runs->points[i].valued;
	}
	pivot->n_omissions = 0;
	for (size_t i = 0; i < runs->n_settings; i++) {
		if (n_lacking[i] > 0) {
			pivot->omissions[pivot->n_omissions++] = (struct omission){runs->setting_row[i], i, n_lacking[i]};
		}
	}
	for (struct sorted_run *run = runs->sorted; run < runs->sorted + runs->n; run++) {
		if (run->lack == LACKS && n_lacking[run->setting] > 0) {
			run->lack = LACK_UNSHARED;
		}
		pivot->counted[run->row] = run->lack == LACKS && !run->duplicate;
	}
	free(n_lacking);
	free(n_compared);
}

static void count_run(struct run_counts *counts, const struct run_outcome *outcome, enum lack lack, const char *kpi)
{
	counts->n_runs++;
	counts->n_ended[outcome->verdict]++;
	counts->n_overloaded += outcome->overloaded;
	if (lack == LACKS) {
		counts->n_valued++;
		counts->n_unrecovered += outcome->unrecovered && strcmp(kpi, "outage_max_s") == 0;
		counts->n_noted += outcome->notes != NULL && note_concerns(outcome->notes, kpi);
	} else {
		counts->n_lacking[lack]++;
	}
}

/* Is the KPI a time that leaves out what this run never finished? After a stall, even the median of all items lacks those
 * that were never sent. */
static bool omits_waiting(const char *kpi, const struct point *point, const struct run_outcome *outcome)
{
	if (outcome->verdict == VERDICT_STALLED && strcmp(kpi, "latency_p50_all_s") == 0) {
		return true;
	}
	const bool waits = point->unanswered > 0 || outcome->overloaded || outcome->verdict == VERDICT_STALLED;
	return waits && (is_of_answers(kpi) || strstr(kpi, "commit_") == kpi || strcmp(kpi, "proposer_commit_mean_s") == 0);
}

/* Adds a point to its cell, whose mean and replications are sums until `combine` divides them. `n_added` counts the values
 * of each replication. */
static void add_point(struct pivot *pivot, const struct point *point, const double *values, size_t *n_added)
{
	struct pivot_cell *cell = &pivot->cells[point->cell];
	size_t n = 0;
	for (size_t i = point->first; i < point->end; i++) {
		const struct sorted_run *run = &pivot->runs->sorted[i];
		const struct run_outcome *outcome = &pivot->request.frame->outcomes[run->row];
		count_run(&cell->counts, outcome, run->lack, pivot_kpi(pivot));
		count_run(&pivot->counts, outcome, run->lack, pivot_kpi(pivot));
		if (values != NULL && pivot->counted[run->row]) {
			double *sum = &cell->replications[run->place].value;
			*sum = n_added[run->place]++ == 0 ? values[run->row] : *sum + values[run->row];
			cell->values[n++] = values[run->row];
			cell->answered_only |= omits_waiting(pivot_kpi(pivot), point, outcome);
		}
	}
	cell->open = fmax(cell->open, point->open);
	cell->undecided = fmax(cell->undecided, point->undecided);
	cell->unanswered = fmax(cell->unanswered, point->unanswered);
	if (n > 0) {
		const bool is_first = cell->n_settings++ == 0, constant = are_constant(cell->values, n);
		cell->identical = (is_first || cell->identical) && point->identical && constant;
		cell->constant = (is_first || cell->constant) && constant;
		cell->estimate.mean += mean_of(cell->values, n, (pivot->request.options & PIVOT_PLAIN_SUM) != 0);
	} else if (cell->n_settings == 0) {
		cell->identical &= point->identical;
	}
}

/* Each replication with a value in all settings becomes an observation. Resets `n_added`. */
static void combine(struct pivot_cell *cell, size_t *n_added)
{
	const double n_settings = (double)cell->n_settings;
	cell->estimate.mean = cell->n_settings > 0 ? cell->estimate.mean / n_settings : (double)NAN;
	for (size_t i = 0; i < cell->n_replications; i++) {
		if (n_added[i] > 0 && n_added[i] == cell->n_settings) {
			cell->replications[i].value /= n_settings;
			cell->values[cell->estimate.n++] = cell->replications[i].value;
		} else {
			cell->replications[i].value = NAN;
			cell->uneven |= n_added[i] > 0 && !cell->identical;
		}
		n_added[i] = 0;
	}
	if (cell->identical && cell->n_settings > 0) {
		cell->estimate.n = 1;
		cell->values[0] = cell->estimate.mean;
	}
}

void pivot_measure(struct pivot *pivot, const struct column *column, const double *values)
{
	assert((column == NULL) == (values == NULL));
	const struct pivot_runs *runs = pivot->runs;
	size_t *n_added = memory_zeroed(runs->n, sizeof(*n_added));
	pivot->column = column;
	pivot->counts = (struct run_counts){0};
	find_lacks(pivot, values);
	omit_unshared(pivot);
	for (size_t i = 0; i < pivot->n; i++) {
		struct pivot_cell *cell = &pivot->cells[i];
		*cell = (struct pivot_cell){.row = cell->row,
			.values = cell->values,
			.identical = true,
			.n_replications = cell->n_replications,
			.replications = cell->replications};
		for (size_t k = runs->first_point[i]; k < runs->first_point[i + 1]; k++) {
			add_point(pivot, &runs->points[k], values, n_added);
		}
		cell->cut_short = cell->answered_only || cell->counts.n_unrecovered > 0 ||
			cell->counts.n_lacking[LACK_HIDDEN] > 0 ||
			(cell->counts.n_lacking[LACK_NEVER] > 0 && !never_reached(pivot_kpi(pivot))->is_harm);
		combine(cell, n_added);
		cell_estimate(cell, column);
	}
	free(n_added);
}

bool pivot_read(struct pivot *pivot, const char *kpi)
{
	const struct frame *frame = pivot->request.frame;
	double *values = memory_zeroed(frame->n_rows, sizeof(*values));
	const bool known = frame_values(frame, kpi, values);
	if (known) {
		pivot_measure(pivot, frame_column(frame, kpi), values);
	}
	free(values);
	return known;
}

bool pivot_has_values(struct pivot *pivot, const char *kpi, bool not_zero)
{
	const size_t n = pivot_read(pivot, kpi) ? pivot->n : 0;
	for (size_t i = 0; i < n; i++) {
		if (pivot->cells[i].estimate.n > 0 && (pivot->cells[i].estimate.mean != 0 || !not_zero)) {
			return true;
		}
	}
	return false;
}

bool pivot_means_differ(const struct pivot *pivot)
{
	size_t i = 1;
	while (i < pivot->n && pivot->cells[i].estimate.mean == pivot->cells[0].estimate.mean) {
		i++;
	}
	return i < pivot->n && pivot->counts.n_valued > 0;
}

bool pivot_settings_agree(const struct pivot *pivot, const double *values)
{
	const struct pivot_runs *runs = pivot->runs;
	size_t n_replications = 0;
	for (const struct sorted_run *run = runs->sorted; run < runs->sorted + runs->n; run++) {
		const size_t first = pivot->cells[run->cell].replications[run->place].row;
		if (values[run->row] != values[first] && !(isnan(values[run->row]) && isnan(values[first]))) {
			return false;
		}
		n_replications += run->row == first;
	}
	return runs->n_settings > 1 && runs->n - pivot->n_duplicates == n_replications * runs->n_settings;
}

const char *pivot_kpi(const struct pivot *pivot)
{
	const bool named = pivot->column != NULL && pivot->column->name != NULL && !frame_is_sheet(pivot->request.frame);
	return named ? pivot->column->name : "";
}
