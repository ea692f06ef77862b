#include "search_limits.h"

#include "base/for_python.h"
#include "base/memory.h"
#include "base/sort_order.h"
#include "runs/attacker_counts.h"

#include <math.h>
#include <stdlib.h>

#define OVERLOAD_NEGLIGIBLE .02 /* the distance between the values of a range */
#define OVERLOAD_MANY_TIMES 3   /* a latency near the run's length bounds nothing */
#define QUORUM_SHARE "workload.quorum_share"

/* The number of validators or clients of which the searched key is a share; 0: it is none. */
static double nodes_shared(const struct limits *limits, size_t row)
{
	const struct frame *frame = limits->frame;
	const char *key = limits->search.key, *whole = "validators";
	const size_t n_index = strncmp(key, "attacks.", 8) == 0 ? strspn(key + 8, "0123456789.") : SIZE_MAX;
	if (strcmp(key, QUORUM_SHARE) == 0) {
		const bool has_clients = strtod(frame_setting(frame, row, "workload.population"), NULL) > 0;
		whole = has_clients ? "workload.cohort" : whole;
	} else if (n_index != SIZE_MAX && strcmp(key + 8 + n_index, "fraction") == 0) {
		char part[32];
		snprintf(part, sizeof(part), "attacks.%lu", strtoul(key + 8, NULL, 10)); /* a single attack needs no index */
		whole = frame_has_fact(frame, row, part, FACT_BY_CLIENTS) ? "workload.population" : whole;
	} else {
		return 0;
	}
	return strtod(frame_setting(frame, row, whole), NULL);
}

/* The value of the searched key with which a row ran. Attackers and quorums are rounded to whole nodes. */
static double value_that_ran(const struct limits *limits, size_t row)
{
	const double value = strtod(limits->factor->levels[limits->factor->of_row[row]], NULL);
	const double n = nodes_shared(limits, row);
	if (n == 0) {
		return value;
	}
	if (strcmp(limits->search.key, QUORUM_SHARE) == 0) {
		return ceil(round(value * 1e6) * n / 1e6) / n; /* as in quorum_of_share */
	}
	return frame_rounded_attackers(limits->frame, row, strtoul(limits->search.key + strlen("attacks."), NULL, 10)) / n;
}

static int compare_rows(const void *a, const void *b, void *context)
{
	const struct limits *limits = context;
	size_t x = *(const size_t *)a, y = *(const size_t *)b;
	const int64_t *replication = limits->frame->replication;
	if (replication[x] != replication[y]) {
		return ORDER(replication[x], replication[y]);
	}
	int order = ORDER(limits->values[x], limits->values[y]);
	return limits->search.largest ? order : -order;
}

/* Adds a replication, whose n rows go from the easiest value to the hardest. */
static void add_replication(
	struct limits *limits, const double *hidden, const size_t *rows, size_t n, struct limit *limit)
{
	size_t end = n, first_failed = 0; /* `end`: after the last run that held */
	while (end > 0 && limits->outcomes[rows[end - 1]] != SEARCH_HOLDS) {
		end--;
	}
	while (first_failed < n && limits->outcomes[rows[first_failed]] == SEARCH_HOLDS) {
		first_failed++;
	}
	if (first_failed < end && limit->n_contradicting++ == 0) {
		limit->failed_row = rows[first_failed];
		limit->held_row = rows[end - 1];
	}
	double beyond = limits->search.largest ? INFINITY : -INFINITY, value = end == 0 ? -beyond : beyond;
	if (end > 0 && end < n) {
		value = limits->values[rows[end - 1]];
	}
	if (end < n) {
		limit->fails_at += limits->values[rows[end]];
		limit->ended_by[limits->outcomes[rows[end]]]++;
	}
	const struct run_outcome *easiest = &limits->frame->outcomes[rows[0]];
	limit->n_never += end == 0;
	limit->n_empty += end == 0 && limits->outcomes[rows[0]] == SEARCH_UNFINISHED &&
		sheds_load(easiest->left.n_empty, easiest->items);
	limit->n_always += end == n;
	limits->hidden_overload = fmax(limits->hidden_overload, end > 0 ? hidden[rows[end - 1]] : 0);
	limit->lowest = fmin(limit->lowest, value);
	limit->highest = fmax(limit->highest, value);
	limit->rows[limit->n] = end > 0 ? rows[end - 1] : SIZE_MAX;
	limit->of_replications[limit->n++] = value;
}

/* A run can meet a condition by omitting the hard work. The cell may also have runs that missed the condition. */
static unsigned troubles_while_held(const struct limits *limits, const struct pivot_cell *cell, size_t row)
{
	const struct run_outcome *run = &limits->frame->outcomes[row];
	if (limits->outcomes[row] != SEARCH_HOLDS) {
		return 0;
	}
	const unsigned of_values = run->undecided > 0 ? 1U << GAP_OF_VALUES : 0;
	const bool is_unfinished = run->left.cause != CAUSE_NONE || run->overloaded;
	return cell_troubles(cell) & (is_unfinished ? ~0U : of_values);
}

static struct limit limit_of(struct limits *limits, const double *hidden, const struct group *groups, size_t n_groups)
{
	size_t n = 0;
	for (size_t i = 0; i < n_groups; i++) {
		n += groups[i].cell->n_replications;
	}
	struct limit limit = {.value = {0, NAN, NAN, NAN},
		.lowest = INFINITY,
		.highest = -INFINITY,
		.of_replications = memory_zeroed(n, sizeof(double)),
		.rows = memory_zeroed(n, sizeof(size_t))};
	size_t *rows = memory_zeroed(n, sizeof(*rows));
	for (size_t i = 0, at = 0; i < n_groups; i++) {
		for (size_t r = 0; r < groups[i].cell->n_replications; r++) {
			rows[at] = groups[i].cell->replications[r].row;
			limit.troubles |= troubles_while_held(limits, groups[i].cell, rows[at++]);
		}
	}
	sort_stable_with(rows, n, sizeof(*rows), compare_rows, limits);
	limit.least = INFINITY;
	limit.most = -INFINITY;
	for (size_t i = 0; i < n; i++) {
		limit.least = fmin(limit.least, limits->values[rows[i]]);
		limit.most = fmax(limit.most, limits->values[rows[i]]);
	}
	limit.n_nodes = nodes_shared(limits, groups->cell->row);
	const int64_t *replication = limits->frame->replication;
	for (size_t first = 0, end = 0; first < n; first = end) {
		while (end < n && replication[rows[end]] == replication[rows[first]]) {
			end++;
		}
		add_replication(limits, hidden, rows + first, end - first, &limit);
	}
	free(rows);
	if (limit.n_never + limit.n_always > 0) {
		limit.fails_at = NAN;
		return limit;
	}
	limit.value = cell_of_values(NULL, limit.of_replications, limit.n).estimate;
	if (limit.value.low < 0 && limit.least >= 0) {
		limit.value.low = 0;
	}
	limit.fails_at /= (double)limit.n;
	return limit;
}

/* Reads the outcome of each run, and returns the overload that each may hide. If the load is 1 + x times the capacity, the
 * last requests wait for the share x / (1 + x) of the run, so their latency bounds x. The caller frees the result. */
static double *judge_runs(struct limits *limits)
{
	const struct frame *frame = limits->frame;
	const struct search_keys *search = &limits->search;
	size_t n = frame->n_rows;
	double *growth = memory_zeroed(3 * n, sizeof(*growth)), *latency = growth + n, *length = latency + n;
	double *hidden = memory_zeroed(n, sizeof(*hidden));
	frame_values(frame, SEARCH_GROWTH_KPI, growth);
	frame_values(frame, "latency_p99_s", latency);
	frame_values(frame, "simulated_s", length);
	const char *kpi = search->condition.name;
	const struct kpi_meaning meaning = frame_meaning(frame, kpi);
	const bool more_is_better = frame_column(frame, kpi)->more_is_better;
	limits->watches_queue = search_watches_queue(search->key, &search->condition, meaning.traits);
	for (size_t row = 0; row < n; row++) {
		limits->values[row] = value_that_ran(limits, row);
		const struct run_outcome *run = &frame->outcomes[row];
		const struct search_run found = {run->verdict, limits->kpis[row], growth[row],
			outcome_has_sure_gap(run, kpi, &meaning), sheds_load(run->left.n_empty, run->items)};
		limits->outcomes[row] = search_outcome_of(search->key, &search->condition, more_is_better, &meaning, &found);
		if (limits->watches_queue && !isnan(growth[row]) && latency[row] > OVERLOAD_NEGLIGIBLE * length[row]) {
			const double longest_s = latency[row] / .99; /* the latency rises steadily */
			hidden[row] = longest_s / fmax(length[row] - longest_s, 0);
		}
	}
	free(growth);
	return hidden;
}

static bool selects_whole_bisections(const struct limits *limits, const char *where)
{
	char key[256];
	snprintf(key, sizeof(key), "%.*s", selector_of(where).n_key, where);
	int f = frame_factor(limits->frame, key);
	if (f < 0) {
		return strcmp(key, "replication") == 0;
	}
	const struct factor *factor = &limits->frame->factors[f];
	return factor != limits->factor && !(factor->zipped && limits->factor->zipped);
}

bool limits_init(struct limits *limits, const struct frame *frame, const char *const *where, size_t n_where,
	struct results_error *error)
{
	*limits = (struct limits){.frame = frame};
	int key = frame_searches(frame, &limits->search) ? frame_factor(frame, limits->search.key) : -1;
	if (key < 0 || frame->n_rows == 0) {
		return FAILURE(error, "the file has no runs of a `search`");
	}
	limits->factor = &frame->factors[key];
	for (size_t i = 0; i < n_where; i++) {
		if (!selects_whole_bisections(limits, where[i])) {
			return FAILURE(error,
				FOR_CALLER("[[--where]] %.100s removes runs that the limit depends on: select by the other swept keys"),
				where[i]);
		}
	}
	limits->values = memory_zeroed(2 * frame->n_rows, sizeof(*limits->values));
	limits->kpis = limits->values + frame->n_rows;
	if (!frame_values(frame, limits->search.condition.name, limits->kpis)) {
		snprintf(error->text, sizeof(error->text), "the file lacks the KPI of `search.while`");
		free(limits->values);
		return false;
	}
	limits->outcomes = memory_zeroed(frame->n_rows, sizeof(*limits->outcomes));
	double *hidden = judge_runs(limits);
	struct grouping *grouping = &limits->grouping;
	grouping_init(grouping, &(struct pivot_request){frame, .options = PIVOT_EACH_IDENTICAL}, (size_t)key, true);
	limits->of_part = memory_zeroed(grouping->n_parts, sizeof(*limits->of_part));
	for (size_t i = 0, n; i < grouping->n; i += n) {
		n = grouping_part_size(grouping, i);
		limits->of_part[grouping->groups[i].part] = limit_of(limits, hidden, &grouping->groups[i], n);
	}
	free(hidden);
	return true;
}

struct note_phrase limits_excess_words(const struct limits *limits)
{
	if (limits->hidden_overload > OVERLOAD_MANY_TIMES) {
		return note_phrase("many times too high");
	}
	return note_phrase("up to about %.0f %% too high", ceil(100 * limits->hidden_overload));
}

const char *limits_quorum_caveat(const struct limits *limits)
{
	const bool is_worst = kpi_is_worst_case(limits->search.condition.name);
	for (size_t row = 0; is_worst && row < limits->frame->n_rows; row++) {
		if (limits->frame->outcomes[row].is_worst_partial) {
			return " Some reports did not count, so attackers may do more harm than the limit suggests.";
		}
	}
	return "";
}

const char *limit_nodes_words(const struct limit *limit, double value, char out[LABEL_MAX])
{
	const double n = value * limit->n_nodes;
	out[0] = '\0';
	if (limit->n_nodes > 0 && limit->lowest == limit->highest && fabs(n - round(n)) < 1e-6) {
		text_append(out, LABEL_MAX, " (%.0f of %.0f)", n, limit->n_nodes);
	}
	return out;
}

void limits_finish(struct limits *limits)
{
	for (size_t part = 0; part < limits->grouping.n_parts; part++) {
		free(limits->of_part[part].of_replications);
		free(limits->of_part[part].rows);
	}
	free(limits->of_part);
	free(limits->values);
	free(limits->outcomes);
	grouping_finish(&limits->grouping);
}
