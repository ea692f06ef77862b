/* survival: the share of runs in which an event has not happened yet, by Kaplan and Meier. */
#include "base/for_python.h"
#include "base/memory.h"
#include "figures/layout/curves.h"
#include "runs/study_keys.h"
#include "statistics/survival.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

static const char *const kpis[] = {"detection_s", "recovered_s", "first_violation_s"};

struct waiting {
	const char *kpi;
	struct quantity quantity;
	double longest, last_event;
	size_t n_never;
	bool has_medians;
	bool is_in_data_time;  /* and this differs from the simulated time */
	struct curves *curves; /* a sample is a run: x is its time, and values[0] = 1 if it still awaited an event */
};

/* A staircase: each step's foot and top. */
static void make_points(struct waiting *waiting, struct curve *curve)
{
	const size_t n = curve->n_samples;
	struct lifetime *lifetimes = memory_zeroed(n, sizeof(*lifetimes));
	double last = 0;
	for (size_t i = 0; i < n; i++) {
		lifetimes[i] = (struct lifetime){curve->samples[i].x, curve->samples[i].values[0] != 0};
		waiting->n_never += lifetimes[i].censored;
		last = fmax(last, lifetimes[i].time);
	}
	struct survival_step *steps = memory_zeroed(n, sizeof(*steps));
	size_t n_steps = n > 0 ? survival_curve(lifetimes, n, steps) : 0;
	struct interval now = {n, 100, 100, 100};
	double scale = waiting->quantity.scale;
	if (n > 0) {
		curve_add(curve, 0, now);
	}
	for (size_t i = 0; i < n_steps; i++) {
		curve_add(curve, steps[i].time * scale, now);
		now = (struct interval){n, 100 * steps[i].share, 100 * steps[i].low, 100 * steps[i].high};
		curve_add(curve, steps[i].time * scale, now);
		waiting->last_event = fmax(waiting->last_event, steps[i].time);
	}
	const double median = survival_time(steps, n_steps, .5);
	if (!isnan(median)) {
		char digits[32];
		snprintf(curve->note, sizeof(curve->note), "%.16s %.12s", digits_words(median * scale, digits),
			waiting->quantity.unit);
		waiting->has_medians = true;
	}
	if (n > 0 && now.mean > 0) {
		curve_add(curve, last * scale, now);
	}
	waiting->longest = fmax(waiting->longest, last);
	curve_make_dense(curve, curve->n / 4 + 1, false);
	free(steps);
	free(lifetimes);
}

/* What ends and what starts a time: "12 runs without a detection", "10 runs without an attack". */
static struct kpi_event words_of(const struct frame *frame, const char *kpi)
{
	const struct kpi_event event = frame_meaning(frame, kpi).event;
	return (struct kpi_event){.name = event.name != NULL ? event.name : "the event",
		.start = event.start != NULL ? event.start : "the start of this time"};
}

/* "none: without an outage", for the values of the colours' key that have no curve. NULL: there is none. */
static const char *name_absent(const struct curves *curves, const struct kpi_event *words, char out[LABEL_MAX])
{
	const struct frame *frame = curves->job->frame;
	const struct axis *colours = &curves->layout.axes[AXIS_COLOUR];
	out[0] = '\0';
	for (size_t k = 0; k < colours->n_factors; k++) {
		const struct factor *factor = &frame->factors[colours->factors[k]];
		bool *begun = memory_zeroed(factor->n_levels, sizeof(*begun));
		for (size_t row = 0; row < frame->n_rows; row++) {
			begun[factor->of_row[row]] |= !curves->left_out[row];
		}
		for (size_t level = 0; level < factor->n_levels; level++) {
			char name[LABEL_MAX];
			factor_level_label(name, factor, level);
			if (!begun[level]) {
				text_append(out, LABEL_MAX, "%s%s", out[0] == '\0' ? "" : ", ", name);
			}
		}
		free(begun);
	}
	if (out[0] == '\0') {
		return NULL;
	}
	text_append(out, LABEL_MAX, ": without %s", words->start);
	return out;
}

/* Any rejection counts as a detection, so a scorer that rejects at random detects attackers too. Adds the false alarms to the
 * notes, and names the curves whose interval of rejected false predictions is not above that of honest ones. */
static void show_false_alarms(struct curves *curves)
{
	struct shown_kpi *missed = job_kpi(curves->job, "false_accept_rate");
	struct shown_kpi *alarms = job_kpi(curves->job, "honest_reject_rate");
	if (missed == NULL || alarms == NULL) {
		return;
	}
	layout_measure(&curves->layout, missed);
	layout_measure(&curves->layout, alarms);
	const bool of_faults = frame_speaks_of_faults(curves->job->frame);
	curves_caption_add(curves, " A detection is any rejected %s; a false alarm is a rejected %s one.",
		of_faults ? "faulty reading" : "falsified prediction", of_faults ? "sound" : "honest");
	size_t n_by_chance = 0;
	for (size_t c = 0; c < curves->n_curves; c++) {
		struct curve *curve = &curves->all[c];
		const struct interval miss = curve_estimate(curve, missed, 0).y, alarm = curve_estimate(curve, alarms, 0).y;
		if (miss.n == 0 || alarm.n == 0 || miss.mean == 100) {
			continue;
		}
		text_append(curve->note, sizeof(curve->note), "%s%.*f %% false alarms", curve->note[0] != '\0' ? ", " : "",
			alarm.mean > 0 && alarm.mean < 10, alarm.mean);
		if (100 - fmax(miss.mean, miss.high) <= fmax(alarm.mean, alarm.high)) {
			curves_caption_add(curves, "%s", n_by_chance == 0 ? " The scorer is not clearly better than chance: " : "");
			curves_caption_item(curves, c, n_by_chance++ == 0);
			curves_caption_add(
				curves, "%.3g %% of %s ones rejected", 100 - miss.mean, of_faults ? "faulty" : "falsified");
		}
	}
	curves_caption_add(curves, "%s", n_by_chance > 0 ? "." : "");
}

/* The runs that are left out although they have the settings that the figure shows. */
static size_t count_left_out(const struct curves *curves)
{
	const struct frame *frame = curves->job->frame;
	size_t shown = 0, n = 0;
	while (shown + 1 < frame->n_rows && !curves->layout.selected[shown]) {
		shown++;
	}
	for (size_t row = 0; row < frame->n_rows; row++) {
		bool counts = curves->left_out[row];
		for (size_t f = 0; f < frame->n_factors; f++) {
			const struct factor *factor = &frame->factors[f];
			counts &= (curves->layout.fixed_keys >> f & 1) == 0 || factor->of_row[row] == factor->of_row[shown];
		}
		n += counts;
	}
	return n;
}

/* A run can have attackers and yet no time to detect them, such as a training run without a scorer. */
static bool leaves_out_attackers(const struct curves *curves)
{
	const struct shown_kpi *attackers = job_kpi(curves->job, "attackers");
	bool does = false;
	for (size_t row = 0; attackers != NULL && row < curves->job->frame->n_rows; row++) {
		does |= curves->left_out[row] && attackers->values[row] > 0;
	}
	return does;
}

static enum figure_outcome draw_curves(struct waiting *waiting, struct results_error *error)
{
	struct curves *curves = waiting->curves;
	struct kpi_event event = words_of(curves->job->frame, waiting->kpi);
	const struct kpi_event *words = &event;
	for (size_t c = 0; c < curves->n_curves; c++) {
		make_points(waiting, &curves->all[c]);
	}
	curves_measure(curves);
	char y_label[64], absent[LABEL_MAX];
	snprintf(y_label, sizeof(y_label), "runs without %s (%%)", words->name);
	curves_caption(curves, "Curves are Kaplan-Meier estimates over", "95 % CIs (Greenwood, log-log)");
	const bool is_detection = strcmp(waiting->kpi, "detection_s") == 0 || strcmp(waiting->kpi, "detection_items") == 0;
	if (waiting->has_medians) {
		curves_caption_add(curves, " The %snumbers are the medians.", is_detection ? "first " : "");
	}
	if (is_detection) {
		snprintf(y_label, sizeof(y_label), "runs with a higher mean (%%)");
		curves_caption_add(curves, " A run's time is the mean over its %s.",
			frame_speaks_of_faults(curves->job->frame) ? "faulty sources" : "attackers");
		show_false_alarms(curves);
		if (leaves_out_attackers(curves)) {
			event.start = "a scored attack";
		}
	}
	if (waiting->is_in_data_time) {
		curves_caption_add(curves, " Times are those of the data, which the runs replay at another speed.");
	}
	if (waiting->n_never > 0) {
		curves_caption_add(curves, " %zu run%s %s %s censored at %s end.", waiting->n_never,
			waiting->n_never == 1 ? " still without" : "s still without", words->name,
			waiting->n_never == 1 ? "is" : "are", waiting->n_never == 1 ? "its" : "their");
	}
	const size_t n = count_left_out(curves);
	if (n > 0) {
		curves_caption_add(
			curves, " %zu run%s without %s %s left out.", n, n == 1 ? "" : "s", words->start, n == 1 ? "is" : "are");
	}
	/* A long wait after the last event would compress all events to a line. */
	bool cut = waiting->last_event > 0 && waiting->longest > 2 * waiting->last_event;
	double end = cut ? 1.2 * waiting->last_event : waiting->longest;
	curves_caption_add(curves, "%s", cut ? " The axis ends after the last event." : "");
	const struct curves_drawing drawing = {.title = waiting->quantity.name,
		.more = {{LEGEND_TEXT, 0, name_absent(curves, words, absent)}},
		.style = "lines",
		.panels = {{.x_label = quantity_axis(&waiting->quantity),
			.y_label = {y_label, "%"},
			.x_max = fmax(end * waiting->quantity.scale, 1e-9) * 1.02,
			.y_max = 104}}};
	return curves_draw(curves, &drawing, NULL, error);
}

/* The factor from a run's simulated times to those that are drawn. A table of data can be replayed faster than it was recorded,
 * and its readers want to know how long a bad source went unnoticed in their data. */
static double speed_of(const struct waiting *waiting, size_t row)
{
	const double speed = strtod(frame_setting(waiting->curves->job->frame, row, "workload.speed"), NULL);
	return strcmp(waiting->kpi, "detection_s") == 0 && speed > 0 ? speed : 1;
}

/* Leaves out runs in which the time never began, such as runs without an outage. The axis includes the ends of runs without
 * the event. */
static void read_times(struct waiting *waiting, const struct shown_kpi *times, const double *ends)
{
	struct curves *curves = waiting->curves;
	const struct frame *frame = curves->job->frame;
	double longest = 0;
	curves->samples = memory_zeroed(frame->n_rows, sizeof(*curves->samples));
	curves->left_out = memory_zeroed(frame->n_rows, sizeof(*curves->left_out));
	for (size_t row = 0; row < frame->n_rows; row++) {
		const bool censored = isnan(times->values[row]) || frame_awaits_event(frame, waiting->kpi, row);
		const double speed = speed_of(waiting, row);
		const double time = speed * (censored ? ends[row] : times->values[row]);
		waiting->is_in_data_time |= speed != 1;
		curves->left_out[row] = isnan(time);
		curves->samples[curves->n] = (struct sample){.row = row, .x = time, .values = {censored}};
		curves->n += !isnan(time);
		longest = fmax(longest, time);
	}
	waiting->quantity = job_describe(waiting->curves->job, times->column, longest);
}

static enum figure_outcome draw(struct figure_job *job, struct results_error *error)
{
	struct waiting waiting = {.kpi = job->request->kpi, .curves = job->curves};
	const char *asked = job->request->kpi;
	if (asked != NULL && kpi_is_worst_case(asked)) {
		return job_refuse(error, FOR_CALLER("a worst error is no time until an event; [[--kpi]] chooses another KPI"));
	}
	waiting.curves->pools = true;
	const struct shown_kpi *times = asked != NULL ? job_kpi(job, asked) : NULL, *ends = job_kpi(job, "simulated_s");
	for (size_t i = 0; asked == NULL && i < sizeof(kpis) / sizeof(kpis[0]) && times == NULL; i++) {
		waiting.kpi = kpis[i];
		times = job_kpi(job, kpis[i]);
	}
	if (times == NULL) {
		return job_refuse(error,
			FOR_CALLER(
				"no run has a value of detection_s, recovered_s or first_violation_s; [[--kpi]] chooses another time"));
	}
	if (ends == NULL) {
		return job_refuse(error, "the file has no simulated times");
	}
	frame_watched(job->frame, waiting.kpi, ends->values);
	const struct shown_kpi *items = strcmp(waiting.kpi, "detection_items") == 0 ? job_kpi(job, "items") : NULL;
	for (size_t row = 0; items != NULL && row < job->frame->n_rows; row++) { /* this time counts reports, not seconds */
		ends->values[row] = isnan(ends->values[row]) ? (double)NAN : items->values[row];
	}
	read_times(&waiting, times, ends->values);
	return curves_place(job->curves, 1, error) ? draw_curves(&waiting, error) : FIGURE_NOTHING;
}

const struct figure_kind figure_survival = {
	FIGURE("survival", true),
	.summary = "share of runs without an event (detection, recovery, violation), over time",
	.needs = "detection_s, recovered_s or first_violation_s, or another such time with --kpi",
};
