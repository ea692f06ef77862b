/* See deciding_defaults.h. docs/reference/default-rules.md states the thresholds for users. */
#include "deciding_defaults.h"

#include "summary_runs.h"

#include "base/facts.h"
#include "base/memory.h"
#include "base/notice.h"
#include "base/sort_order.h"
#include "scenarios/parts.h"
#include "scenarios/population.h"
#include "workloads/app.h"
#include "workloads/models.h"
#include "workloads/training_work.h"
#include "workloads/worst_case.h"

#include <assert.h>
#include <stdlib.h>

#define UNCONFIRMED_SHARE 0.5 /* from this share on, it is named even if no run can be repeated */
#define RELATED_SHARE 0.3
#define STRONG_SHARE 0.15
#define ATTEMPTS 4       /* for each suspect */
#define POINTS_TRIED 3   /* for each key */
#define RANGE_RUNS_MIN 4 /* another draw often leaves the range of fewer replications */
#define SUSPECTS_MAX 48
#define LARGE_MOVE 0.125 /* of the larger of a KPI's two values */
#define SMALL_MOVE 0.03  /* suffices for a timer that is listed beside the deciding ones */
#define LARGE_GROWTH 0.5 /* four times the timer adds this much if a sixth of the time has waited for it */
#define SMALL_SHARE 0.02 /* a share that moves by less has not moved, and one that moves by LARGE_SHARE has */
#define LARGE_SHARE 0.08

/* Costs are in events, of which a core executes about ten million in a second. */
#define BUDGET_SHARE 0.125 /* of the sweep's cost */
#define SMALL_BUDGET 1e7   /* up to this cost, a sweep with few replications may cost as much as one with ten */
#define TINY_BUDGET 1e5    /* and it may always spend this, which nobody notices */
#define BUDGET_MAX 1e8
#define WORST_CASE_EVENTS 3e4 /* the search for an item's worst error, for each report */
#define RERUN_GROWTH_MAX 5    /* a rerun ends if it has so many times the events of its run */
#define RERUN_GROWTH_MIN 1.25 /* or already here, if it has used a third of the budget */

struct search {
	const struct summary *summary;
	struct summary_columns kpis;
	struct suspect suspects[SUSPECTS_MAX];
	size_t n_suspects;
	double whole_budget, budget; /* the second is what is left */
	struct model_cache *models;
	struct deciding_defaults *found;
};

static double events_of(const struct summary *summary, size_t run)
{
	return summary->runs[run].values[kpi_find(summary->kpis, "events")];
}

/* What a run of the point computes beside its events, by the rough times of slow_training.c. Infinite: it must not be
 * repeated, since it calls a user's program, or consists of many trajectories. */
static double cost_beside_events(const struct scenario *scenario, double n_items)
{
	const struct training_work *work = plugin_setting(&scenario->workload, "has the work of a training");
	const struct app *app = (const void *)scenario->workload.plugin;
	if (scenario_command(scenario, 0) != NULL || scenario->rare.measure != RARE_NONE) {
		return INFINITY;
	}
	if (scenario->worst && !worst_case_is_monotone(items_of(app), &scenario->scorer, &scenario->aggregator)) {
		return n_items * WORST_CASE_EVENTS * scenario_n_reporters(scenario);
	}
	const double n_numbers = app->numbers == NULL ? 0 : app->numbers(scenario->workload.settings);
	const double n_rows = work == NULL ? 0 : 3 * work->n_trained_rows + work->n_tested_rows;
	return n_items * n_numbers * (0.07 * scenario_n_reporters(scenario) + 8e-4 * n_rows);
}

static double cost_of(const struct summary *summary, size_t run)
{
	const struct scenario *scenario = scenario_point(summary->file, run / summary->n_replications);
	return events_of(summary, run) + cost_beside_events(scenario, summary->runs[run].items);
}

/* A variant of the scenario reads the data files again. */
static double cost_of_reading(const struct scenario_file *file)
{
	return scenario_bytes_to_read(file) / 10;
}

/* Events say little about the time that scripts and searching attacks take. A workload is no script, even if a file
 * completes it. */
static bool has_unknown_cost(const struct scenario *scenario)
{
	bool has = false;
	for (struct scenario_part part = {0}; !has && part_next(scenario, &part);) {
		const bool is_script = part.value.plugin->self != 0 && part.value.settings != scenario->workload.settings;
		has = is_script || plugin_declares(&part.value, "tries hundreds of decisions");
	}
	return has;
}

static bool has_result(const struct summary *summary, size_t run)
{
	return summary->runs[run].present && summary->runs[run].verdict != VERDICT_FAILED;
}

static double budget_of(const struct summary *summary)
{
	double total = 0, n_runs = 0;
	for (size_t run = 0; run < summary->n_points * summary->n_replications; run++) {
		const double cost = has_result(summary, run) ? cost_of(summary, run) : (double)INFINITY;
		total += isfinite(cost) ? cost : 0;
		n_runs += summary->runs[run].present;
	}
	double small = fmin(total * (10 * (double)summary->cells->pivot.n / n_runs - 1), SMALL_BUDGET);
	small = small > 0 ? fmax(small, TINY_BUDGET) : 0;
	for (size_t point = 0; point < summary->n_points && small > total; point++) {
		small = has_unknown_cost(scenario_point(summary->file, point)) ? total : small;
	}
	small = small > 0 ? fmin(small + 2 * cost_of_reading(summary->file), SMALL_BUDGET) : 0;
	return fmin(fmax(BUDGET_SHARE * total, small), BUDGET_MAX);
}

static bool is_timer(const struct suspect *suspect)
{
	return strcmp(suspect->acted.deed, DEED_WAITED) == 0 || strcmp(suspect->acted.deed, DEED_SENT) == 0;
}

static bool concerns_one_kpi(const struct suspect *suspect)
{
	const char *deed = suspect->acted.deed;
	return !is_timer(suspect) && strcmp(deed, DEED_DISCARDED) != 0 && strcmp(deed, DEED_LIMITED) != 0;
}

static bool is_outcome(const struct kpi *kpi)
{
	return kpi->importance == KPI_OUTCOME || kpi->sort == SORT_SHARE || (kpi->traits & KPI_OF_MODEL) != 0;
}

/* Can this deed explain the KPI? Other moves are chance, or a trade-off that belongs to the key's meaning. */
static bool can_explain(const char *deed, const struct kpi *kpi)
{
	if (strcmp(deed, DEED_DISCARDED) == 0) {
		return is_outcome(kpi) || kpi->sort == SORT_COUNT;
	}
	return strcmp(deed, DEED_WAITED) == 0 || strcmp(deed, DEED_SENT) == 0 || strcmp(deed, DEED_LIMITED) == 0 ||
		strcmp(deed, kpi->name) == 0;
}

static bool can_explain_any(const struct search *search, const char *deed)
{
	bool can = false;
	for (size_t i = 0; i < search->kpis.n && !can; i++) {
		can = can_explain(deed, search->summary->kpis->kpis[search->kpis.kpis[i]]);
	}
	return can;
}

/* Keeps the POINTS_TRIED suspects of each key that have the largest shares. */
static void consider(struct search *search, struct suspect *suspect)
{
	struct suspect *weakest = NULL;
	size_t n_of_key = 0;
	for (struct suspect *other = search->suspects; other < search->suspects + search->n_suspects; other++) {
		if (strcmp(other->acted.key, suspect->acted.key) == 0) {
			n_of_key++;
			weakest = weakest == NULL || other->acted.share <= weakest->acted.share ? other : weakest;
		}
	}
	const bool has_room = n_of_key < POINTS_TRIED && search->n_suspects < SUSPECTS_MAX;
	if ((has_room || (weakest != NULL && suspect->acted.share > weakest->acted.share)) &&
		suspect->acted.share >= ACTED_SUSPECT_SHARE &&
		scenario_default_key(search->summary->file, suspect->point, suspect->acted.key, &suspect->values) ==
			DEFAULT_NUMBER) {
		*(has_room ? &search->suspects[search->n_suspects++] : weakest) = *suspect;
	}
}

/* A run with a long latency has a large part in the waits of its point. */
static double weight_of(const struct summary *summary, size_t run, const char *deed)
{
	const double latency_s = summary->runs[run].values[kpi_find(summary->kpis, "latency_mean_s")];
	return strcmp(deed, DEED_WAITED) == 0 && latency_s > 0 ? latency_s : 1;
}

/* Among runs in which a default did the same, the one with the worst outcome can show its harm. */
static bool is_worse(const struct search *search, size_t run, size_t other, const char *deed)
{
	const struct summary *summary = search->summary;
	for (size_t i = 0; i < search->kpis.n; i++) {
		const size_t at = search->kpis.kpis[i];
		const double own = summary->runs[run].values[at], theirs = summary->runs[other].values[at];
		if (can_explain(deed, summary->kpis->kpis[at]) && islessgreater(own, theirs)) {
			return (own < theirs) == summary->kpis->kpis[at]->more_is_better;
		}
	}
	return false;
}

/* Adds up what the key did in the point's runs, and chooses the run to repeat. */
static void weigh(const struct search *search, struct suspect *suspect)
{
	const struct summary *summary = search->summary;
	double sum = 0, most = -1, next = -1, least = INFINITY, weights = 0, n_runs = 0;
	suspect->acts_always = true;
	for (size_t i = 0, run = suspect->point * summary->n_replications; i < summary->n_replications; i++, run++) {
		if (has_result(summary, run)) {
			const double weight = weight_of(summary, run, suspect->acted.deed);
			const double done = weight * acted_key_share(summary->runs[run].acted_keys, &suspect->acted);
			const bool leads = done > most ||
				(done == most && is_worse(search, run, suspect->run, suspect->acted.deed));
			if (leads || done > next) {
				next = leads ? most : done;
				suspect->other_run = leads ? suspect->run : run;
			}
			if (leads) {
				most = done;
				suspect->run = run;
			}
			const bool acts = done >= weight * ACTED_SUSPECT_SHARE;
			if (acts && done < least) {
				least = done;
				suspect->least_run = run;
			}
			suspect->acts_always &= acts;
			sum += done;
			weights += weight;
			n_runs++;
		}
	}
	suspect->acted.share = sum / weights;
	suspect->scale = sum / n_runs / most;
	suspect->other_run = next > 0 ? suspect->other_run : suspect->run;
	suspect->other_scale = next > 0 ? fmin(sum / n_runs / next, 1) : suspect->scale;
}

static void find_suspects(struct search *search, size_t point)
{
	const struct summary *summary = search->summary;
	struct acted_key seen[SUSPECTS_MAX], acted;
	size_t n = 0;
	for (size_t run = point * summary->n_replications; run < (point + 1) * summary->n_replications; run++) {
		for (const char *list = has_result(summary, run) ? summary->runs[run].acted_keys : "";
			 n < SUSPECTS_MAX && acted_key_next(&list, &acted);) {
			size_t i = 0;
			while (i < n && !acted_keys_match(&seen[i], &acted)) {
				i++;
			}
			if (i == n && acted.share >= ACTED_SUSPECT_SHARE) {
				seen[n++] = acted;
			}
		}
	}
	for (size_t i = 0; i < n; i++) {
		struct suspect suspect = {seen[i], .point = point};
		if (can_explain_any(search, suspect.acted.deed)) {
			weigh(search, &suspect);
			consider(search, &suspect);
		}
	}
}

/* Traffic matters less than the waits and the work of the items, and a time that concerns a single KPI matters least. */
static double urgency_of(const struct suspect *suspect)
{
	if (concerns_one_kpi(suspect) && suspect->values.is_time) {
		return suspect->acted.share / 4;
	}
	return strcmp(suspect->acted.deed, DEED_SENT) == 0 ? suspect->acted.share / 2 : suspect->acted.share;
}

static int by_rank_and_share(const void *first, const void *second)
{
	const struct suspect *a = first, *b = second;
	return a->rank != b->rank ? ORDER(a->rank, b->rank) : ORDER(urgency_of(b), urgency_of(a));
}

/* The strongest suspect of each key comes before the second of any. Within a key, a deed that concerns a single KPI comes
 * last, since its confirmation would hide the others. */
static void order_suspects(struct search *search)
{
	sort_stable(search->suspects, search->n_suspects, sizeof(*search->suspects), by_rank_and_share);
	for (size_t i = 0; i < search->n_suspects; i++) {
		struct suspect *own = &search->suspects[i];
		for (const struct suspect *other = search->suspects; other < search->suspects + search->n_suspects; other++) {
			const int order = ORDER(concerns_one_kpi(other), concerns_one_kpi(own));
			own->rank += strcmp(own->acted.key, other->acted.key) == 0 && (order < 0 || (order == 0 && other < own));
		}
	}
	sort_stable(search->suspects, search->n_suspects, sizeof(*search->suspects), by_rank_and_share);
}

static void execute(struct search *search, const struct suspect *suspect, struct rerun *rerun)
{
	const struct summary *summary = search->summary;
	struct scenario_file *variant = scenario_off_default(
		summary->file, suspect->point, rerun->key, suspect->values.others[rerun->side]);
	if (variant == NULL) {
		return;
	}
	const double n_events = events_of(summary, suspect->run);
	const double events_max =
		fmin(RERUN_GROWTH_MAX * n_events, fmax(RERUN_GROWTH_MIN * n_events, search->whole_budget / 3)) + 1000;
	struct scenario settings = *scenario_point(variant, 0);
	settings.stop.events = (int64_t)fmin((double)settings.stop.events, events_max);
	settings.record.n = 0;
	search->models = search->models != NULL ? search->models : model_cache_create(MODEL_CACHE_BYTES);
	const struct run_request request = {summary->file, summary->schemas, suspect->point,
		suspect->run % summary->n_replications, .models = search->models, .settings = &settings};
	struct run_blocks blocks = {0};
	struct run_summary result;
	char ignored[256];
	rerun->cost = cost_of(summary, suspect->run) + cost_of_reading(summary->file);
	if (run_one(&request, &blocks, &result, ignored)) {
		const struct run_values *run = &summary->runs[suspect->run];
		/* A closed loop can become so much faster that its events end it early, which is an answer as well. */
		rerun->is_cut = result.events >= (uint64_t)events_max;
		rerun->has_result = !rerun->is_cut || kpi_of(&result, "decided") > RERUN_GROWTH_MIN * run->decided;
		rerun->cost += (double)result.events - n_events;
		rerun->verdict = result.verdict;
		const bool ends_worse = (result.verdict != VERDICT_COMPLETED && result.verdict != run->verdict) ||
			(result.left.cause != CAUSE_NONE && result.left.cause != run->cause && run->cause != CAUSE_HALTED);
		rerun->is_damaged = (ends_worse && !rerun->is_cut) ||
			kpi_of(&result, "decided") < (1 - LARGE_MOVE) * run->decided;
		memcpy(rerun->kpis, result.kpis, sizeof(rerun->kpis));
	}
	run_blocks_finish(&blocks);
	scenario_close(variant);
}

/* NULL: it would exceed the budget. */
static const struct rerun *rerun_of(struct search *search, const struct suspect *suspect, enum default_side side)
{
	struct summary_cells *cells = search->summary->cells;
	struct rerun *rerun = cells->reruns;
	while (rerun != NULL &&
		(rerun->run != suspect->run || rerun->side != side || strcmp(rerun->key, suspect->acted.key) != 0)) {
		rerun = rerun->next;
	}
	if (rerun != NULL && rerun->is_paid) {
		return rerun;
	}
	if (!(cost_of(search->summary, suspect->run) + cost_of_reading(search->summary->file) <= search->budget)) {
		return NULL;
	}
	if (rerun == NULL) {
		rerun = arena_new(&cells->arena, struct rerun);
		*rerun = (struct rerun){cells->reruns, arena_strdup(&cells->arena, suspect->acted.key), suspect->run, side};
		cells->reruns = rerun;
		execute(search, suspect, rerun);
	}
	rerun->is_paid = true;
	search->budget -= rerun->cost;
	return rerun;
}

static struct note_range range_of(const struct pivot_cell *cell)
{
	struct note_range range = NOTE_RANGE_EMPTY;
	for (size_t i = 0; i < cell->estimate.n; i++) {
		note_range_add(&range, cell->values[i]);
	}
	return range;
}

/* Does the timer's account measure this KPI? */
static bool is_accounted(const struct suspect *suspect, const struct kpi *kpi)
{
	const bool waits = strcmp(suspect->acted.deed, DEED_WAITED) == 0;
	return is_timer(suspect) && (waits ? strcmp(kpi->name, "latency_mean_s") == 0 : kpi->importance == KPI_COST);
}

/* Could chance or the rerun's own value have moved the KPI? */
static bool is_artefact(
	const struct summary *summary, const struct suspect *suspect, const struct rerun *rerun, size_t at)
{
	const struct kpi *kpi = summary->kpis->kpis[at];
	const struct run_values *run = &summary->runs[suspect->run];
	if (rerun->side == DEFAULT_FAR) { /* it serves only to show the saved traffic */
		return kpi->sort == SORT_TIME || is_outcome(kpi);
	}
	/* An outcome that one of the replications clearly beats is only another draw. */
	const struct pivot_cell *cell = summary_cell(summary, suspect->point);
	const struct note_range range = range_of(cell);
	const double width = range.most - range.least;
	const double lag = kpi->more_is_better ? range.most - rerun->kpis[at] : rerun->kpis[at] - range.least;
	if (is_outcome(kpi) && kpi->sort != SORT_TIME && !kpi->neither_is_better && lag > LARGE_MOVE * width) {
		return true;
	}
	/* Another timer reorders events, which changes a run as another seed does. Only the account's own KPIs need no further proof. */
	if (!is_timer(suspect) || is_accounted(suspect, kpi)) {
		return false;
	}
	const bool waits = strcmp(suspect->acted.deed, DEED_WAITED) == 0;
	const double move = fabs(rerun->kpis[at] - run->values[at]);
	if (kpi->sort == SORT_TIME || !is_outcome(kpi)) {
		const bool is_error = kpi->sort == SORT_VALUE && kpi->importance != KPI_COST;
		return move <= width / 2 || (is_error && suspect->acted.share < STRONG_SHARE);
	}
	const bool lacks_spread = cell->estimate.n < RANGE_RUNS_MIN && !cell->identical;
	return run->cause == CAUSE_DIVERGED || move <= width || suspect->acted.share < STRONG_SHARE ||
		(lacks_spread && !(waits && suspect->acted.share >= UNCONFIRMED_SHARE));
}

/* How much the rerun would change the point's mean, relative to the larger value; 0: not much. A worse value mostly shows
 * that the other setting is bad, and not that the default explains the result. But a time that grows much with a timer
 * has waited for it. */
static double move_of(
	const struct summary *summary, const struct suspect *suspect, const struct rerun *rerun, size_t at)
{
	const struct kpi *kpi = summary->kpis->kpis[at];
	const double before = summary->runs[suspect->run].values[at], after = rerun->kpis[at];
	if (rerun->is_damaged || (rerun->is_cut && (kpi->traits & KPI_OF_ANSWERS) == 0)) {
		return 0;
	}
	if (!isfinite(before) || !isfinite(after)) {
		return isfinite(after) && rerun->side != DEFAULT_FAR ? LARGE_MOVE : 0;
	}
	summary_measure(summary, at);
	const bool is_better = kpi->neither_is_better || (after > before) == kpi->more_is_better;
	const bool has_grown = is_timer(suspect) && rerun->side == DEFAULT_HIGHER && kpi->sort == SORT_TIME &&
		(after - before) * suspect->scale > LARGE_GROWTH * summary_cell(summary, suspect->point)->estimate.mean;
	if (!(is_better || has_grown) || is_artefact(summary, suspect, rerun, at)) {
		return 0;
	}
	const double stored = summary_cell(summary, suspect->point)->estimate.mean;
	const double mean = isfinite(stored) ? stored : before;
	double step = (after - before) * suspect->scale;
	/* The worst run may improve by chance, but hardly beyond the mean. */
	if (!is_accounted(suspect, kpi) && (is_timer(suspect) || is_outcome(kpi))) {
		step = step * (after - mean) > 0 ? copysign(fmin(fabs(step), fabs(after - mean)), step) : 0;
	}
	const double move = fabs(step) / fmax(fabs(mean), fabs(mean + step));
	if (kpi->sort == SORT_SHARE && (fabs(step) < SMALL_SHARE || fabs(step) >= LARGE_SHARE)) {
		return fabs(step) < SMALL_SHARE ? 0 : fmax(move, LARGE_MOVE);
	}
	return move >= LARGE_MOVE && (kpi->sort != SORT_COUNT || fabs(step) > 1) ? move : 0;
}

/* With another timer, the worst run usually improves, as it would with another seed. A value near those of the replications
 * therefore needs a second witness: the run in which the timer acted least, which chance would move the other way. Without
 * one, a timer with a small share in all runs must have left their range. */
static bool is_luck(struct search *search, const struct suspect *suspect, const struct rerun *rerun, size_t at)
{
	const struct summary *summary = search->summary;
	summary_measure(summary, at);
	const struct note_range range = range_of(summary_cell(summary, suspect->point));
	const double width = range.most - range.least, after = rerun->kpis[at];
	const double outside = fmax(range.least - after, after - range.most);
	if (!is_timer(suspect) || !(outside < width / 2)) {
		return false;
	}
	struct suspect least = *suspect;
	least.run = suspect->least_run;
	const struct rerun *second = least.run == suspect->run ? NULL : rerun_of(search, &least, rerun->side);
	if (second == NULL || !second->has_result || second->is_cut) {
		return suspect->acts_always && suspect->acted.share < UNCONFIRMED_SHARE && outside <= LARGE_MOVE * width;
	}
	const double before = summary->runs[least.run].values[at];
	const double step = copysign(1, after - summary->runs[suspect->run].values[at]) * (second->kpis[at] - before);
	const bool is_share = summary->kpis->kpis[at]->sort == SORT_SHARE;
	return second->is_damaged || !(step > (is_share ? SMALL_SHARE : LARGE_MOVE * fabs(before)) / 2);
}

static struct deciding_default judge(struct search *search, const struct suspect *suspect, const struct rerun *rerun)
{
	const struct summary *summary = search->summary;
	struct deciding_default result = {*suspect, rerun};
	double moves[KPIS_MAX];
	for (size_t i = 0; i < search->kpis.n; i++) {
		const size_t kpi = search->kpis.kpis[i];
		double move = can_explain(suspect->acted.deed, summary->kpis->kpis[kpi]) ? LARGE_MOVE : 0;
		move = rerun != NULL && move > 0 ? move_of(summary, suspect, rerun, kpi) : move;
		if (move > 0 && (rerun == NULL || !is_luck(search, suspect, rerun, kpi))) {
			size_t at = result.moved.n++;
			for (; at > 0 && moves[at - 1] < move; at--) {
				moves[at] = moves[at - 1];
				result.moved.kpis[at] = result.moved.kpis[at - 1];
			}
			moves[at] = move;
			result.moved.kpis[at] = kpi;
		}
	}
	for (size_t i = result.moved.n; i-- > 0;) { /* what a timer does to an outcome is most likely to be chance */
		const bool is_doubtful = is_timer(suspect) && is_outcome(summary->kpis->kpis[result.moved.kpis[i]]);
		result.move = is_doubtful ? result.move : moves[i];
	}
	/* If replications complete with the default too, so can any other draw. */
	result.moves_verdict = rerun != NULL && !rerun->is_damaged && rerun->verdict == VERDICT_COMPLETED &&
		summary_cell(summary, suspect->point)->counts.n_ended[VERDICT_COMPLETED] == 0;
	return result;
}

struct summary_columns deciding_default_shown(const struct summary *summary, const struct deciding_default *found)
{
	struct summary_columns shown = {0};
	for (size_t i = 0; i < found->moved.n; i++) {
		const bool is_in_verdict = strcmp(summary->kpis->kpis[found->moved.kpis[i]]->name, "decided") == 0 &&
			summary_cell(summary, found->suspect.point)->undecided > 0;
		if (summary->shown == NULL || is_in_verdict || summary_columns_have(summary->shown, found->moved.kpis[i])) {
			shown.kpis[shown.n++] = found->moved.kpis[i];
		}
	}
	return shown;
}

/* Is there nothing more to learn about the key? A move that the table does not show leaves it open. */
static bool is_found(const struct search *search, const char *key)
{
	const struct deciding_defaults *found = search->found;
	bool is = found->n == DECIDING_DEFAULTS_MAX;
	for (const struct deciding_default *one = found->list; one < found->list + found->n && !is; one++) {
		is = strcmp(one->suspect.acted.key, key) == 0 &&
			(one->moves_verdict || deciding_default_shown(search->summary, one).n > 0);
	}
	return is;
}

/* A wait is first tried shorter, and everything else larger, since that removes what the default did. A timeout or a
 * threshold can err both ways, so it is then tried on its other side. A timer that sends much then gets a far value,
 * since it may be so short that it always finds something to send. At last the suspect of a wait moves to its other run, since
 * the first may have had bad luck. NULL: there is no such rerun. */
static const struct rerun *try_suspect(struct search *search, struct suspect *suspect, size_t attempt)
{
	const struct kpi_list *kpis = search->summary->kpis;
	const int own = kpi_find(kpis, suspect->acted.deed);
	const bool waits = own >= 0 ? kpis->kpis[own]->sort == SORT_TIME : strcmp(suspect->acted.deed, DEED_WAITED) == 0;
	if (is_found(search, suspect->acted.key)) {
		return NULL;
	}
	const bool has_two_sides = strcmp(suspect->acted.deed, DEED_WAITED) == 0 ||
		(!suspect->values.is_time && !suspect->values.is_count);
	if (attempt == 0 || (attempt == 1 && has_two_sides)) {
		return rerun_of(search, suspect, waits == (attempt == 0) ? DEFAULT_LOWER : DEFAULT_HIGHER);
	}
	if (attempt == 2 && suspect->acted.share >= STRONG_SHARE && strcmp(suspect->acted.deed, DEED_SENT) == 0) {
		return rerun_of(search, suspect, DEFAULT_FAR);
	}
	if (attempt == 3 && strcmp(suspect->acted.deed, DEED_WAITED) == 0 && suspect->other_run != suspect->run &&
		!summary_cell(search->summary, suspect->point)->identical) {
		suspect->run = suspect->other_run;
		suspect->scale = suspect->other_scale;
		return rerun_of(search, suspect, DEFAULT_LOWER);
	}
	return NULL;
}

static void note_related(const struct search *search, const struct suspect *suspect, const struct rerun *rerun)
{
	const struct summary *summary = search->summary;
	struct deciding_defaults *found = search->found;
	bool moves = false;
	for (size_t i = 0; i < search->kpis.n && is_timer(suspect) && rerun->side != DEFAULT_FAR; i++) {
		const size_t at = search->kpis.kpis[i];
		const struct kpi *kpi = summary->kpis->kpis[at];
		const double before = summary->runs[suspect->run].values[at], after = rerun->kpis[at];
		moves |= (kpi->sort == SORT_TIME || !is_outcome(kpi)) && kpi->sort != SORT_COUNT &&
			fabs(after - before) * suspect->scale > SMALL_MOVE * fmax(fabs(before), fabs(after));
	}
	/* A time with a large share may be hidden behind another one, and matter as soon as that one changes. */
	moves |= suspect->acted.share >= RELATED_SHARE && !concerns_one_kpi(suspect) && suspect->values.is_time;
	for (size_t i = 0; i < found->n_related; i++) {
		moves &= strcmp(found->related[i], rerun->key) != 0;
	}
	if (moves && found->n_related < DECIDING_DEFAULTS_MAX) {
		found->related[found->n_related++] = rerun->key;
	}
}

static void confirm(struct search *search)
{
	struct deciding_defaults *found = search->found;
	bool is_cleared[SUSPECTS_MAX] = {false};
	for (size_t i = 0; i < ATTEMPTS * search->n_suspects; i++) {
		struct suspect *suspect = &search->suspects[i % search->n_suspects];
		const struct rerun *rerun = try_suspect(search, suspect, i / search->n_suspects);
		if (rerun != NULL && rerun->has_result) {
			is_cleared[i % search->n_suspects] = true;
			found->list[found->n] = judge(search, suspect, rerun);
			found->n += found->list[found->n].moved.n > 0 || found->list[found->n].moves_verdict;
			note_related(search, suspect, rerun);
		}
	}
	for (size_t i = 0; i < search->n_suspects; i++) {
		const struct suspect *suspect = &search->suspects[i];
		/* Work that a time limit has discarded is lost for certain, even if four times the limit is still too short. */
		const bool is_certain = strcmp(suspect->acted.deed, DEED_DISCARDED) == 0 && !suspect->values.is_count;
		if (suspect->rank == 0 && (is_certain || !is_cleared[i]) && suspect->acted.share >= UNCONFIRMED_SHARE &&
			(!concerns_one_kpi(suspect) || search->summary->chosen.n > 0) && !is_found(search, suspect->acted.key)) {
			found->list[found->n++] = judge(search, suspect, NULL);
		}
	}
}

/* Confirmed defaults come first, and among them those that change the run rather than one of its measures, by their moves. */
static int by_interest(const void *first, const void *second)
{
	const struct deciding_default *a = first, *b = second;
	if ((a->rerun == NULL) != (b->rerun == NULL)) {
		return a->rerun == NULL ? 1 : -1;
	}
	const int order = ORDER(concerns_one_kpi(&a->suspect), concerns_one_kpi(&b->suspect));
	return order != 0 ? order : ORDER(b->moves_verdict ? 1 : b->move, a->moves_verdict ? 1 : a->move);
}

static bool has_large_share(const struct summary *summary)
{
	struct acted_key acted;
	for (size_t run = 0; run < summary->n_points * summary->n_replications; run++) {
		for (const char *list = has_result(summary, run) ? summary->runs[run].acted_keys : "";
			 acted_key_next(&list, &acted);) {
			if (acted.share >= ACTED_SUSPECT_SHARE) {
				return true;
			}
		}
	}
	return false;
}

void deciding_defaults_find(const struct summary *summary, struct deciding_defaults *found)
{
	assert(summary->file != NULL);
	found->n = found->n_related = 0;
	if (!has_large_share(summary)) {
		return;
	}
	struct search *search = memory_zeroed(1, sizeof(*search));
	search->summary = summary;
	search->found = found;
	summary_find_columns(summary, &search->kpis);
	const size_t decided = (size_t)kpi_find(summary->kpis, "decided");
	if (summary->chosen.n == 0 && !summary_columns_have(&search->kpis, decided)) {
		search->kpis.kpis[search->kpis.n++] = decided; /* the verdict's column tells of items without a value */
	}
	for (size_t point = 0; point < summary->n_points; point++) {
		find_suspects(search, point);
	}
	if (search->n_suspects > 0) {
		for (struct rerun *rerun = summary->cells->reruns; rerun != NULL; rerun = rerun->next) {
			rerun->is_paid = false;
		}
		order_suspects(search);
		search->budget = search->whole_budget = budget_of(summary);
		notice_mute_scripts(true);
		confirm(search);
		notice_mute_scripts(false);
		sort_stable(found->list, found->n, sizeof(*found->list), by_interest);
	}
	if (search->models != NULL) {
		model_cache_destroy(search->models);
	}
	free(search);
}
