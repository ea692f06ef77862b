/* The panels of a scenario that states none: its most important KPIs against its swept keys. */
#include "panels.h"

#include "analysis/short_runs.h"
#include "figures/sweep_subjects.h"

#include <math.h>

#define OUTCOMES_MAX 2 /* leaves room for the latency and a cost */
#define CLEAR_SHARE .8 /* the lowest mean of a KPI that changes clearly, as a share of its highest */
#define GROUPS_MAX 12  /* further keys get panels of their own, or are fixed */

static size_t n_combinations(const struct frame *frame, uint64_t keys)
{
	struct pivot pivot;
	pivot_open(&pivot, &(struct pivot_request){.frame = frame, .keys = keys});
	const size_t n = pivot.n;
	pivot_close(&pivot);
	return n;
}

/* A number suits the x axis better than names, and many values better than few. `case` stands for the keys of its zip. */
size_t key_fitness(const struct frame *frame, const struct factor *factor)
{
	const int cases = frame_factor(frame, "case");
	if (factor->n_levels < 2 || (cases >= 0 && factor->zipped && factor != &frame->factors[cases])) {
		return 0;
	}
	return factor_is_number(factor) ? frame->n_rows + factor->n_levels : factor->n_levels;
}

/* Returns the keys that have a place. */
static uint64_t place_keys(const struct frame *frame, struct study_panel *panel)
{
	uint64_t x = 0, by = 0;
	for (size_t f = 0, best = 1; f < frame->n_factors; f++) {
		const size_t fitness = key_fitness(frame, &frame->factors[f]);
		if (fitness > best ||
			(fitness == best && !frame->factors[f].zipped)) { /* the first key of a zip stands for it */
			best = fitness;
			x = UINT64_C(1) << f;
			snprintf(panel->x, PANEL_TEXT, "%s", frame->factors[f].key);
		}
	}
	for (size_t f = 0; f < frame->n_factors && panel->by.n < PANEL_ENTRIES; f++) {
		const uint64_t more = by | UINT64_C(1) << f;
		if (key_fitness(frame, &frame->factors[f]) > 0 && n_combinations(frame, more) <= GROUPS_MAX &&
			n_combinations(frame, x | more) > n_combinations(frame, x | by)) {
			by = more;
			snprintf(panel->by.texts[panel->by.n++], PANEL_TEXT, "%s", frame->factors[f].key);
		}
	}
	return x | by;
}

static bool has_converging_runs(const struct frame *frame)
{
	bool has = false;
	for (size_t row = 0; row < frame->n_rows && !has; row++) {
		has = frame_setting(frame, row, "traits.converges")[0] != '\0';
	}
	return has;
}

static bool is_among(const char *name, const char *const *names, size_t n)
{
	return n > 0 && (strcmp(names[n - 1], name) == 0 || is_among(name, names, n - 1));
}

static bool suits(const struct pivot *points, const char *kpi)
{
	return kpi_suits_figure(points->request.frame, kpi) && !pivot_is_too_short_for(points, kpi);
}

/* Adds the KPIs whose means differ between the points, or else the others. Returns the new number of names. */
static size_t add_kpis(
	struct pivot *points, const struct figures_request *request, bool differing, const char **names, size_t n)
{
	for (enum kpi_importance importance = KPI_OUTCOME; importance > KPI_DETAIL; importance--) {
		const size_t end = importance == KPI_OUTCOME ? n + OUTCOMES_MAX : PLAIN_PANELS;
		for (size_t i = 0; i < request->n_kpis && n < end && n < PLAIN_PANELS; i++) {
			const struct kpi *kpi = request->kpis[i];
			const char *name = kpi_as_in_table(points->request.frame, kpi->name);
			if (kpi->importance == importance && !is_among(name, names, n) && suits(points, name) &&
				pivot_has_values(points, name, true) && pivot_means_differ(points) == differing) {
				names[n++] = name;
			}
		}
	}
	return n;
}

/* The two errors of a scorer take free panels if the sweep changes them. If none is free, the first gets a further one. */
static size_t add_detection(struct pivot *points, const char *names[STUDY_PANELS_MAX], size_t n)
{
	assert(n <= PLAIN_PANELS);
	static const char *const kpis[] = {"false_accept_rate", "honest_reject_rate"};
	const struct frame *frame = points->request.frame;
	if (!(frame_highest(frame, "false_reject_rate") > 0 || frame_lowest(frame, "false_accept_rate") < 1)) {
		return n; /* no scorer has rejected anything */
	}
	if (frame_has_labels(frame)) {
		return n; /* add_labelled has shown them */
	}
	if (frame_highest(frame, "attackers_removed") > 0) {
		return n; /* they leave the denominators, and add_seats takes the panel */
	}
	const size_t end = n < PLAIN_PANELS ? PLAIN_PANELS : n + 1;
	for (size_t i = 0; i < sizeof(kpis) / sizeof(*kpis) && n < end; i++) {
		if (pivot_has_values(points, kpis[i], true) && pivot_means_differ(points)) {
			names[n++] = kpis[i];
		}
	}
	return n;
}

/* Labels of faults serve only to measure the detection, so its panels come first. */
static size_t add_labelled(struct pivot *points, const char *names[STUDY_PANELS_MAX], size_t n)
{
	static const char *const kpis[] = {"detection_recall", "detection_precision"};
	for (size_t i = 0; i < sizeof(kpis) / sizeof(*kpis) && n < PLAIN_PANELS; i++) {
		if (frame_has_labels(points->request.frame) && pivot_has_values(points, kpis[i], true)) {
			names[n++] = kpis[i];
		}
	}
	return n;
}

/* The gain of `membership` is what the attackers lose, so this panel precedes the costs. */
static size_t add_seats(struct pivot *points, const char *names[STUDY_PANELS_MAX], size_t n)
{
	static const char kpi[] = "seats_of_attackers_mean";
	if (n < STUDY_PANELS_MAX && !is_among(kpi, names, n) && pivot_has_values(points, kpi, true) &&
		(pivot_means_differ(points) || frame_highest(points->request.frame, "attackers_removed") > 0)) {
		const size_t at = n < OUTCOMES_MAX ? n : OUTCOMES_MAX;
		memmove(names + at + 1, names + at, (n++ - at) * sizeof(*names));
		names[at] = kpi;
	}
	return n;
}

static bool changes_clearly(struct pivot *points, const char *kpi)
{
	double low = INFINITY, high = 0;
	const size_t n = pivot_has_values(points, kpi, true) ? points->n : 0;
	for (size_t i = 0; i < n; i++) {
		low = fmin(low, points->cells[i].estimate.mean);
		high = fmax(high, points->cells[i].estimate.mean);
	}
	return low < CLEAR_SHARE * high;
}

/* Each of these is the purpose of a part. Those that the sweep changes get further panels. */
static size_t add_purposes(struct pivot *points, const char *names[STUDY_PANELS_MAX], size_t n)
{
	static const char *const kpis[] = {"live_error", "alarm_delay_s", "training_bytes", "reward_of_attackers"};
	for (size_t i = 0; i < sizeof(kpis) / sizeof(*kpis) && n < STUDY_PANELS_MAX; i++) {
		const bool repeats_mae = strcmp(kpis[i], "live_error") == 0 && !frame_has_stale_values(points->request.frame);
		if (!repeats_mae && !is_among(kpis[i], names, n) && changes_clearly(points, kpis[i])) {
			names[n++] = kpis[i];
		}
	}
	return n;
}

static bool differs_by_protocol(const struct frame *frame, const char *kpi)
{
	const int key = frame_factor(frame, "protocol");
	if (key < 0) {
		return false;
	}
	struct pivot protocols;
	pivot_open(&protocols, &(struct pivot_request){frame, .keys = UINT64_C(1) << key});
	const bool differs = pivot_has_values(&protocols, kpi, true) && pivot_means_differ(&protocols);
	pivot_close(&protocols);
	return differs;
}

/* Without this panel, a protocol would win by omitting consensus. It replaces the throughput, or else is a further one. */
static size_t add_disagreement(struct pivot *points, const char *names[STUDY_PANELS_MAX], size_t n)
{
	assert(n < STUDY_PANELS_MAX);
	/* Classes and models have no distance. */
	const char *kpi = pivot_has_values(points, "disagreement", false) ? "disagreement" : "divergence";
	if (is_among(kpi, names, n) || !differs_by_protocol(points->request.frame, kpi)) {
		return n;
	}
	for (size_t i = 0; i < n; i++) {
		if (strcmp(names[i], "throughput_per_s") == 0) {
			names[i] = kpi;
			return n;
		}
	}
	names[n] = kpi;
	return n + 1;
}

/* `recovered_s` lacks the runs whose outage was not recognised, as after a crash at the start. `outage_max_s` has all runs. */
static void show_all_outages(struct pivot *points, const char *names[STUDY_PANELS_MAX], size_t n)
{
	if (!pivot_has_values(points, "outage_from_s", false) || points->counts.n_valued == points->counts.n_runs) {
		return;
	}
	for (size_t i = 0; i < n; i++) {
		names[i] = strcmp(names[i], "recovered_s") == 0 ? "outage_max_s" : names[i];
	}
}

/* The first of the user's own KPIs that the sweep changes gets a further panel. */
static size_t add_own(struct pivot *points, const char *names[STUDY_PANELS_MAX], size_t n)
{
	const struct table_schema *schema = points->request.frame->schema;
	for (size_t i = 0; i < schema->n_columns && n < STUDY_PANELS_MAX; i++) {
		const char *kpi = schema->columns[i].name;
		if (strncmp(kpi, "own_", strlen("own_")) == 0 && pivot_has_values(points, kpi, false) &&
			pivot_means_differ(points)) {
			names[n] = kpi;
			return n + 1;
		}
	}
	return n;
}

/* Gives each KPI that the sweep is about a panel, and sets its bit in `kept`. In a full figure, it takes the place of the last
 * other KPI. */
static size_t add_subjects(const struct frame *frame, const char *names[STUDY_PANELS_MAX], size_t n, unsigned *kept)
{
	static_assert(SUBJECTS_MAX < STUDY_PANELS_MAX, "a full figure has a panel that is not a subject");
	const char *subjects[SUBJECTS_MAX];
	const size_t n_subjects = sweep_subjects(frame, subjects);
	for (size_t i = 0; i < n_subjects; i++) {
		if (is_among(subjects[i], names, n)) {
			continue;
		}
		size_t at = n;
		if (n < STUDY_PANELS_MAX) {
			n++;
		} else {
			do {
				at--;
			} while (is_among(names[at], subjects, n_subjects));
		}
		names[at] = subjects[i];
	}
	for (size_t i = 0; i < n; i++) {
		*kept |= (unsigned)is_among(names[i], subjects, n_subjects) << i;
	}
	return n;
}

size_t default_panels(const struct frame *frame, const struct figures_request *request, struct panels *panels)
{
	struct study_panel *out = panels->stated;
	struct pivot points;
	pivot_open(&points, &(struct pivot_request){frame, .keys = ALL_KEYS, .options = PIVOT_FOR_PEOPLE});
	const char *names[STUDY_PANELS_MAX];
	size_t n = 0;
	if (points.counts.n_ended[VERDICT_UNSAFE] > 0) {
		names[n++] = verdict_name(VERDICT_UNSAFE);
	}
	if (points.counts.n_causes[CAUSE_HALTED] > 0 && pivot_has_values(&points, "halted", true)) {
		names[n++] = "halted"; /* includes the halts that were long enough for a stall */
	} else if (points.counts.n_ended[VERDICT_STALLED] > 0) {
		names[n++] = verdict_name(VERDICT_STALLED);
	}
	if (has_converging_runs(frame) && pivot_has_values(&points, "changed_rate", false)) {
		names[n++] = "changed_rate"; /* the price of their latency */
	}
	if (points.counts.n_overloaded > 0 && pivot_is_too_short_for(&points, "throughput_per_s") &&
		pivot_has_values(&points, "steady_throughput_per_s", false)) {
		names[n++] = "steady_throughput_per_s"; /* shows the saturation, where the latencies are hidden */
	}
	/* The scenario has asked for the worst case, which also matters if it is unbounded at all points. */
	const char *worst = pivot_has_values(&points, "mae_worst", false) ? "mae_worst" : "corruption_rate_worst";
	if (n < PLAIN_PANELS && pivot_has_values(&points, worst, false)) {
		names[n++] = worst;
	}
	n = add_labelled(&points, names, n);
	static const char *const prices[] = {"cpu_per_item_s", "latency_mean_s"};
	for (size_t i = 0; i < 2 && n < PLAIN_PANELS && settings_price_work(frame->settings); i++) {
		if (pivot_has_values(&points, prices[i], true)) {
			names[n++] = prices[i];
		}
	}
	n = add_kpis(&points, request, true, names, n);
	n = add_detection(&points, names, n);
	if (n < 2) {
		n = add_kpis(&points, request, false, names, n);
	}
	n = add_disagreement(&points, names, n);
	show_all_outages(&points, names, n);
	n = add_seats(&points, names, n);
	n = add_purposes(&points, names, n);
	n = add_own(&points, names, n);
	unsigned kept = 0;
	if (request_allows_more_panels(request)) {
		n = add_subjects(frame, names, n, &kept);
	}
	out[0] = (struct study_panel){.kpis.n = 1};
	const uint64_t placed = place_keys(frame, &out[0]);
	for (size_t i = 0; i < n; i++) {
		out[i] = out[0];
		snprintf(out[i].kpis.texts[0], PANEL_TEXT, "%s", names[i]);
	}
	for (size_t i = 0; i < n; i++) {
		if (kpi_is_worst_case(names[i]) && frame_factor(frame, "kpi.worst") >= 0) {
			snprintf(out[i].where.texts[out[i].where.n++], PANEL_TEXT, "kpi.worst=on");
		}
	}
	pivot_close(&points);
	return split_panels(frame, placed, n, kept, panels);
}
