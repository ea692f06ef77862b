#include "figure_job.h"

#include "base/memory.h"
#include "runs/grouping.h"
#include "statistics/study_sentences.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#define COMBINATIONS_MAX 10000
#define BARS_MAX 400 /* gnuplot needs minutes for thousands */

uint32_t job_kept_keys(const struct figure_job *job)
{
	return job->by >= 0 ? (uint32_t)1 << job->by : 0;
}

enum figure_outcome job_refuse(struct results_error *error, const char *why)
{
	snprintf(error->text, sizeof(error->text), "%s", why);
	return FIGURE_NOTHING;
}

enum figure_outcome job_refuse_key(const struct frame *frame, const char *key, struct results_error *error)
{
	const char *names[FACTORS_MAX];
	for (size_t i = 0; i < frame->n_factors; i++) {
		names[i] = frame->factors[i].key;
	}
	name_unknown(error->text, sizeof(error->text), "swept key", key, names, frame->n_factors);
	return FIGURE_NOTHING;
}

enum figure_outcome job_refuse_kpi(const char *kpi, struct results_error *error)
{
	snprintf(error->text, sizeof(error->text), "no run has a value of `%.100s`%s", kpi,
		strncmp(kpi, "latency", 7) == 0 ? ", which needs a safe run with an answered item after `warmup`" : "");
	return FIGURE_NOTHING;
}

bool job_fits(const struct layout *layout, bool bars, struct results_error *error)
{
	const struct axis *axes = layout->axes;
	size_t n_colours = axes[AXIS_COLOUR].n, n = n_colours * (bars ? axes[AXIS_X].n * axes[AXIS_TINT].n : 1);
	if (n_colours <= LEGEND_MAX && (!bars || n <= BARS_MAX)) {
		return true;
	}
	snprintf(error->text, sizeof(error->text),
		"the figure would have %zu groups, but %d is the maximum: use only some runs (--where KEY=VALUE), or another "
		"key (--by)",
		n, n_colours > LEGEND_MAX ? LEGEND_MAX : BARS_MAX);
	return false;
}

void replications_text(char *out, size_t size, size_t least, size_t most)
{
	if (most <= 1) {
		snprintf(out, size, "one replication");
	} else if (least == most) {
		snprintf(out, size, "%zu replications", most);
	} else {
		snprintf(out, size, "%zu to %zu replications", least, most);
	}
}

bool job_kpi(const struct figure_job *job, const char *kpi, double **values, struct quantity *quantity)
{
	*values = memory_zeroed(job->frame->n_rows, sizeof(**values));
	double largest = 0;
	bool some = false;
	if (frame_values(job->frame, kpi, *values)) {
		frame_leave_out_unsafe(job->frame, kpi, *values);
		for (size_t row = 0; row < job->frame->n_rows; row++) {
			if (isfinite((*values)[row])) {
				largest = fmax(largest, fabs((*values)[row]));
				some = true;
			}
		}
	}
	if (!some) {
		free(*values);
		*values = NULL;
		return false;
	}
	*quantity = frame_quantity(job->frame, frame_column(job->frame, kpi), largest);
	return true;
}

static bool is_always_zero(const struct figure_job *job, const char *kpi)
{
	struct quantity quantity;
	double *values;
	if (!job_kpi(job, kpi, &values, &quantity)) {
		return false;
	}
	bool is_zero = true;
	for (size_t row = 0; row < job->frame->n_rows; row++) {
		is_zero = is_zero && !(values[row] > 0);
	}
	free(values);
	return is_zero;
}

bool job_is_costless(const struct figure_job *job)
{
	return job->request->kind == NULL && job->request->kpi == NULL && is_always_zero(job, "latency_mean_s") &&
		is_always_zero(job, "messages_per_item");
}

const char *job_sampled_kpi(const struct figure_job *job)
{
	return job->request->kpi != NULL ? job->request->kpi : influence_default_kpi(job->frame);
}

const char *job_key_label(const struct figure_job *job, size_t factor, bool with_unit)
{
	const struct factor *factors = job->frame->factors, *own = &factors[factor];
	for (size_t f = 0; f < job->frame->n_factors; f++) {
		if (f != factor && strcmp(factors[f].bare, own->bare) == 0 && (!with_unit || own->scale == 1)) {
			return own->key;
		}
	}
	return with_unit ? own->label : own->bare;
}

bool job_colour_parts(const struct figure_job *job, const struct grouping *grouping, const double *values,
	struct layout *layout, struct results_error *error)
{
	if (grouping->n_parts > LEGEND_MAX) {
		snprintf(error->text, sizeof(error->text),
			"the figure would have %zu groups, but %d is the maximum: use only some runs (--where KEY=VALUE)",
			grouping->n_parts, LEGEND_MAX);
		return false;
	}
	layout_init(layout, job->frame, &values, 1, UINT32_MAX);
	for (size_t f = 0, n_combinations = 1; f < job->frame->n_factors; f++) {
		/* An axis has room for all combinations of its keys. A few of the sampled keys tell the parts apart. */
		if (layout->unassigned[f] && (grouping->key_bits >> f & 1) == 0 && n_combinations <= COMBINATIONS_MAX) {
			n_combinations *= job->frame->factors[f].n_levels;
			layout_assign(layout, AXIS_COLOUR, f);
		}
		layout->unassigned[f] = false;
	}
	layout_finish(layout);
	return true;
}

void page_fit_label(struct page *page, const char *y_label)
{
	if (page->y_label == NULL || strlen(y_label) > strlen(page->y_label)) {
		page->y_label = y_label;
	}
}

void legend_fill(struct page *page, const struct axis *axis, enum legend_kind kind)
{
	page->legend_heading = axis->heading;
	for (size_t i = 0; axis->n > 1 && i < axis->n && page->n_legend < LEGEND_MAX; i++) {
		page->legend[page->n_legend++] = (struct legend_item){kind, axis->styles[i], axis->names[i]};
	}
}

size_t grid_columns(size_t n_panels)
{
	return n_panels == 4 ? 2 : n_panels < 3 ? n_panels : 3;
}
