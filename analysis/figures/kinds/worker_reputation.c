/* reputation: the mean reputation of all workers over time, from the table of its changes. Each group has a curve.
 * Without that table, series.c draws the reputations or scores of a scorer. trust.c draws single roles and nodes. */
#include "base/memory.h"
#include "figures/layout/curves.h"
#include "trust.h"

#include <math.h>
#include <stdlib.h>

#define TIMES 61 /* at which the curves are averaged */

enum { ACCOUNT, AFTER }; /* a sample's values; x is the time */

/* The mean over all accounts with a reputation at this time. `changes` are those of a run in order of time. NaN: none. */
static double mean_reputation(const struct sample *changes, size_t n, double time_s, const void *of)
{
	(void)of;
	size_t n_accounts = 0, n_known = 0;
	double sum = 0;
	for (size_t i = 0; i < n; i++) {
		size_t account = (size_t)changes[i].values[ACCOUNT];
		n_accounts = account < n_accounts ? n_accounts : account + 1;
	}
	const struct sample **last = memory_zeroed(n_accounts, sizeof(struct sample *));
	for (size_t i = 0; i < n && changes[i].x <= time_s; i++) {
		last[(size_t)changes[i].values[ACCOUNT]] = &changes[i];
	}
	for (size_t i = 0; i < n_accounts; i++) {
		sum += last[i] == NULL ? 0 : last[i]->values[AFTER];
		n_known += last[i] != NULL;
	}
	free(last);
	return n_known > 0 ? sum / (double)n_known : (double)NAN;
}

static enum figure_outcome draw_curves(struct curves *curves, double until_s, struct results_error *error)
{
	for (size_t i = 0; i < TIMES; i++) {
		curves_average(curves, 0, until_s * (double)i / (TIMES - 1), &(struct height){mean_reputation, NULL, false, 1});
	}
	for (size_t c = 0; c < curves->n_curves; c++) {
		curve_make_dense(&curves->all[c], TIMES / 5, true);
		curve_make_steps(&curves->all[c], until_s / (TIMES - 1)); /* a line would show a change before its time */
	}
	curves_measure(curves);
	curves_caption(curves, "Curves are means of all workers over", NULL);
	const struct curves_drawing drawing = {.title = "reputation over time",
		.style = "lines",
		.panel_pt = curves->layout.axes[AXIS_PANEL].n > 1 ? 130 : 170,
		.panels = {{.x_label = TIME_AXIS("time"),
			.y_label = PLAIN_AXIS("mean reputation"),
			.x_max = until_s * 1.02,
			.y_min = floor(curves->reach[0].low / 100) * 100,
			.y_max = floor(curves->reach[0].high / 100 + 1) * 100}}};
	return curves_draw(curves, &drawing, NULL, error);
}

static enum figure_outcome draw(struct figure_job *job, struct results_error *error)
{
	static const char *const columns[] = {"time_s", "account", "after"};
	static const char absent[] =
		"the file has no reputations or scores (run it again: a scorer with `record: [series]`, "
		"or `record: [reputation]` in `jobs`)";
	struct curves *curves = job->curves;
	const char *by = job->request->by;
	if (by == NULL ? trust_replaces_series(job->frame) : job->by < 0 && trust_is_asked(job->frame, by)) {
		return trust_draw(job, error);
	}
	if (!curves_read(curves, "reputation", columns, 3, 3, error)) {
		return error->text[0] != '\0' ? FIGURE_FAILED : series_draw_reputations(job, absent, error);
	}
	double until_s = 0;
	for (size_t i = 0; i < curves->n; i++) {
		until_s = fmax(until_s, curves->samples[i].x);
	}
	if (curves->n == 0) {
		return job_refuse(error, "no run has changes of reputation");
	}
	return curves_place(curves, 1, error) ? draw_curves(curves, until_s, error) : FIGURE_NOTHING;
}

const struct figure_kind figure_reputation = {
	FIGURE("reputation", false),
	.summary =
		"mean reputation or score over time, of honest validators and of attackers or of the workers in `jobs`, a curve for each group, with 95 % bands; with `record: [trust]`, `--by role` gives each attack a curve, and `--by node` each node of one run",
	.needs = "the table of series with a scorer, or the table of changes of reputations",
};
