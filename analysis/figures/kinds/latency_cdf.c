/* latency-cdf: the share of items that are answered within a time, a curve for each group. The latency of an unanswered
 * item is censored at the time that it has waited (Kaplan, Meier, JASA 53, 1958). A curve ends below 100 % if items waited
 * for longer than all answers took; in a stalled run they wait for ever. */
#include "base/memory.h"
#include "figures/layout/curves.h"
#include "statistics/estimates.h"

#include <math.h>
#include <stdlib.h>

#define MAX_POINTS 400

static const struct column latency_column = {.name = "latency", .unit = "s", .sort = SORT_TIME};

struct cdf {
	struct curves
		*curves; /* x of a sample is an item's latency in seconds; values[0] = 1: unanswered after that time */
	double least, largest; /* of the axis: the smallest latency, and the largest 99 % quantile of a group */
	double slowest;        /* of all items */
	bool warmed_up;        /* items of the warm-up were left out */
	size_t n_censored;
};

/* The latencies of some items in ascending order, and the share of the items that are answered by then. */
struct answers {
	double *times, *shares;
	size_t n;
};

/* `times` and `shares` have space for all n > 0 items. An unanswered item passes its weight on to all that took or waited
 * longer. Items that an early end kept from arriving wait for ever. */
static struct answers answers_of(
	const struct frame *frame, const struct sample *samples, size_t n, double *times, double *shares)
{
	struct answers answers = {times, shares, 0};
	double *waits = times + n, weight = 1, n_absent = 0;
	for (size_t i = 0; i < n; i++) {
		const struct run_outcome *run = &frame->outcomes[samples[i].row];
		n_absent += run->items > 0 ? outcome_never_arrived(run) / run->items : 0;
		if (samples[i].values[0] == 0) {
			times[answers.n++] = samples[i].x;
		} else {
			*--waits = samples[i].x;
		}
	}
	stats_sort(times, answers.n);
	stats_sort(waits, n - answers.n);
	const size_t n_planned = n + (size_t)fmin(rint(n_absent), 1e15);
	size_t n_left = n_planned;
	for (size_t i = 0; i < answers.n; i++) {
		for (; waits < times + n && *waits < times[i]; waits++, n_left--) {
			weight *= (double)n_left / (double)(n_left - 1);
		}
		n_left--;
		shares[i] = ((double)n_planned - weight * (double)n_left) / (double)n_planned;
	}
	return answers;
}

static double share_within(const struct answers *answers, double time)
{
	size_t n = answers->n == 0 ? 0 : (size_t)lround(stats_ecdf(answers->times, answers->n, time) * (double)answers->n);
	return n == 0 ? 0 : answers->shares[n - 1];
}

/* The pooled share at x, and the central 95 % of the shares of the n single replications. */
static struct interval share_at(double x, const struct answers *pooled, const struct answers *own, size_t n)
{
	double *shares = memory_zeroed(n, sizeof(*shares));
	for (size_t r = 0; r < n; r++) {
		shares[r] = share_within(&own[r], x);
	}
	stats_sort(shares, n);
	struct interval share = {n, 100 * share_within(pooled, x),
		100 * gsl_stats_quantile_from_sorted_data(shares, 1, n, 0.025),
		100 * gsl_stats_quantile_from_sorted_data(shares, 1, n, 0.975)};
	free(shares);
	return share;
}

/* As for `latency_p50_s`, a curve that is flat at 50 % has its median in the middle of that step. NaN: it ends below. */
static double median_of(const struct answers *answers)
{
	for (size_t i = 0; i < answers->n; i++) {
		if (answers->shares[i] >= .5) {
			const bool is_flat = answers->shares[i] == .5 && i + 1 < answers->n;
			return (answers->times[i] + answers->times[i + is_flat]) / 2;
		}
	}
	return NAN;
}

/* Makes at most MAX_POINTS points, and returns the median. Both are in seconds. */
static double make_points(struct cdf *cdf, struct curve *curve)
{
	const struct sample *samples = curve->samples;
	size_t n = curve->n_samples, n_own = 0, capacity = 0;
	if (n == 0) {
		return NAN;
	}
	double *numbers = memory_zeroed(4 * n, sizeof(*numbers)), *times = numbers + 2 * n, *shares = times + n;
	struct answers pooled = answers_of(cdf->curves->job->frame, samples, n, numbers, numbers + n);
	struct answers *own = NULL; /* by replication */
	for (size_t start = 0, end; start < n; start = end) {
		for (end = start; end < n && samples[end].replication == samples[start].replication; end++) {
		}
		own = memory_grow(own, sizeof(*own), n_own + 1, &capacity);
		own[n_own++] = answers_of(cdf->curves->job->frame, samples + start, end - start, times + start, shares + start);
	}
	if (pooled.n > 0) {
		cdf->least = fmin(cdf->least, pooled.times[0]);
		cdf->largest = fmax(cdf->largest, gsl_stats_quantile_from_sorted_data(pooled.times, 1, pooled.n, 0.99));
		cdf->slowest = fmax(cdf->slowest, pooled.times[pooled.n - 1]);
	}
	const double median = median_of(&pooled);
	curve_add(curve, pooled.n > 0 ? pooled.times[0] : -INFINITY, (struct interval){n_own, 0, 0, 0});
	size_t n_points = pooled.n < MAX_POINTS ? pooled.n : MAX_POINTS;
	for (size_t k = 1; k <= n_points; k++) {
		double x = pooled.times[k * pooled.n / n_points - 1];
		if (k == 1 || x > curve->points[curve->n - 1].x) { /* items with equal latencies are one step */
			curve_add(curve, x, share_at(x, &pooled, own, n_own));
		}
	}
	free(own);
	free(numbers);
	return median;
}

/* Once the axis is known: a curve below 100 % continues to the longest wait, or to the end of the axis. */
static void finish_curve(struct curve *curve, const struct cdf *cdf, double right, double scale)
{
	if (curve->n > 0) {
		struct point last = curve->points[curve->n - 1];
		curve->points[0].x = fmax(curve->points[0].x, cdf->least);
		double longest = 0;
		for (size_t i = 0; i < curve->n_samples; i++) {
			longest = fmax(longest, curve->samples[i].x);
		}
		if (last.y.mean < 100 && last.x < fmin(longest, right)) {
			curve_add(curve, fmin(longest, right), last.y);
		}
	}
	for (size_t i = 0; i < curve->n; i++) {
		curve->points[i].x *= scale;
	}
	curve_make_dense(curve, curve->n / 5 + 1, false);
}

static enum figure_outcome draw_curves(struct cdf *cdf, bool log_x, struct results_error *error)
{
	struct curves *curves = cdf->curves;
	double *medians = memory_zeroed(curves->n_curves, sizeof(*medians));
	for (size_t c = 0; c < curves->n_curves; c++) {
		medians[c] = make_points(cdf, &curves->all[c]);
	}
	const struct quantity quantity = job_describe(curves->job, &latency_column, cdf->largest);
	for (size_t c = 0; c < curves->n_curves; c++) {
		char digits[32];
		if (!isnan(medians[c])) {
			snprintf(curves->all[c].note, sizeof(curves->all[c].note), "%.20s %.12s",
				digits_words(medians[c] * quantity.scale, digits), quantity.unit);
		}
	}
	free(medians);
	for (size_t i = 0; i < curves->n; i++) {
		cdf->n_censored += curves->samples[i].values[0] != 0 && isfinite(curves->samples[i].x);
	}
	if (cdf->least > cdf->slowest) {
		return job_refuse(error, "no item of the compared runs was answered");
	}
	curves_measure(curves);
	double range = cdf->largest - cdf->least;
	range = range > PLOT_EPSILON * cdf->largest ? range : fmax(cdf->largest, 1e-6) * 0.5;
	double left = cdf->least < 0.3 * cdf->largest ? 0 : fmax(0, cdf->least - 0.08 * range);
	left = cdf->least <= 0 ? cdf->least - 0.02 * range : left; /* a curve along the frame would be invisible */
	if (log_x && cdf->least <= 0) {
		return job_refuse(error, "a logarithmic axis cannot show a latency of 0");
	}
	double right = log_x ? cdf->slowest * 1.05 : cdf->largest + 0.08 * range;
	for (size_t i = 0; i < curves->n_curves; i++) {
		finish_curve(&curves->all[i], cdf, right, quantity.scale);
	}
	curves_caption(curves, "Curves pool the items of", "the pointwise central 95 % range of the replications");
	curves_caption_add(curves, " The numbers are the curves' medians.");
	if (cdf->warmed_up) {
		curves_caption_add(curves, " The warm-up is excluded.");
	}
	if (cdf->n_censored > 0) {
		curves_caption_add(curves, " %zu unanswered item%s censored at the end of %s run (Kaplan-Meier).",
			cdf->n_censored, cdf->n_censored == 1 ? " is" : "s are", cdf->n_censored == 1 ? "its" : "their");
	}
	if (cdf->slowest > right) {
		struct quantity slowest = quantity_describe(&latency_column, cdf->slowest);
		curves_caption_add(curves,
			" The axis ends at the slowest group's 99th percentile; the slowest item took %.3g %s.",
			cdf->slowest * slowest.scale, slowest.unit);
	}
	const struct curves_drawing drawing = {.title = "latency of items",
		.style = "steps",
		.panels = {{.x_label = quantity_axis(&quantity),
			.y_label = UNIT_AXIS("items answered", "%"),
			.x_min = (log_x ? cdf->least / 1.05 : left) * quantity.scale,
			.x_max = right * quantity.scale,
			.log_x = log_x,
			.y_max = 104}}};
	return curves_draw(curves, &drawing, NULL, error);
}

/* Leaves out items that the KPIs of latency leave out: those of the warm-up, and of runs without a steady state. */
static void leave_out_warmup(struct cdf *cdf, const struct frame *frame)
{
	struct curves *curves = cdf->curves;
	double *until = memory_zeroed(frame->n_rows, sizeof(*until));
	if (frame_values(frame, "warmup_s", until)) {
		size_t n = 0;
		for (size_t i = 0; i < curves->n; i++) {
			if (curves->samples[i].x >= until[curves->samples[i].row]) {
				curves->samples[n++] = curves->samples[i];
			}
		}
		cdf->warmed_up = n < curves->n;
		curves->n = n;
	}
	free(until);
}

static enum figure_outcome draw(struct figure_job *job, struct results_error *error)
{
	static const char *const columns[] = {"arrived_s", "decided_s"};
	struct cdf cdf = {.curves = job->curves, .least = INFINITY};
	struct curves *curves = cdf.curves;
	curves->pools = true;
	if (!curves_read(curves, "decisions", columns, 1, 2, error)) {
		return job_refuse_table(error, "the file has no decisions (scenario: `record: [decisions]`)");
	}
	leave_out_warmup(&cdf, job->frame);
	bool answered = false;
	double *ends = memory_zeroed(job->frame->n_rows, sizeof(*ends));
	bool timed = frame_values(job->frame, "simulated_s", ends);
	double *stalled = memory_zeroed(job->frame->n_rows, sizeof(*stalled));
	frame_values(job->frame, "stalled", stalled);
	for (size_t i = 0; i < curves->n; i++) {
		struct sample *sample = &curves->samples[i];
		bool open = !isfinite(sample->values[0]);
		double until = !open ? sample->values[0] : timed && stalled[sample->row] != 1 ? ends[sample->row] : INFINITY;
		/* Both are whole nanoseconds. This removes the rounding error of their difference. */
		sample->x = nearbyint(1e9 * (until - sample->x)) / 1e9;
		sample->values[0] = open;
		answered |= !open;
	}
	free(stalled);
	free(ends);
	if (!answered) {
		return job_refuse(
			error, cdf.warmed_up ? "no item that arrived after `warmup` was answered" : "no item was answered");
	}
	return curves_place(curves, 1, error) ? draw_curves(&cdf, (job->request->logarithmic & FIGURE_X) != 0, error)
										  : FIGURE_NOTHING;
}

const struct figure_kind figure_latency_cdf = {
	FIGURE("latency-cdf", false),
	.summary = "share of items answered within a time, a curve for each group, with a 95 % band",
	.needs = "the table of decisions",
	.logarithms = FIGURE_X,
};
