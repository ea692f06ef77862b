#include "usual_series.h"

#include "base/memory.h"
#include "curves.h"

#include <stdlib.h>

/* Draws with curves of its own, so that the next attempt starts afresh. */
static enum figure_outcome attempt(
	struct figure_job job, curves_figure *draw, struct usual_series *usual, struct results_error *error)
{
	struct curves curves = {.job = &job, .x = job.curves->x, .max_panels = job.curves->max_panels, .usual = usual};
	job.curves = &curves;
	const enum figure_outcome outcome = draw(&job, !usual->is_recording, error);
	curves_finish(&curves);
	return outcome;
}

/* Records the usual series, and leaves no trace in the captions and notes of the figure that is drawn. */
static void record(const struct figure_job *job, curves_figure *draw, struct usual_series *usual)
{
	char shown_only[FIXED_BYTES] = "";
	struct frame frame = *job->frame;
	frame.further = NULL;
	frame.shown_only = frame.shown_only != NULL ? shown_only : NULL;
	struct figures_request request = *job->request;
	request.log = NULL;
	struct figure_job quiet = *job;
	quiet.request = &request;
	quiet.frame = &frame;
	usual->is_recording = true;
	attempt(quiet, draw, usual, &(struct results_error){0});
	usual->is_recording = false;
}

enum figure_outcome draw_with_added_kpis(struct figure_job *job, curves_figure *draw, struct results_error *error)
{
	struct usual_series usual = {0};
	record(job, draw, &usual);
	const enum figure_outcome outcome = attempt(*job, draw, &usual, error);
	free(usual.text);
	return outcome == FIGURE_NOTHING ? draw(job, false, error) : outcome;
}

bool curves_begin_plot(
	const struct curves *curves, struct plot *plot, const struct page *page, struct results_error *error)
{
	struct usual_series *usual = curves->usual;
	if (usual != NULL && usual->is_recording) {
		plot_measure(plot, curves->job->request, page);
		plot->data = must(open_memstream(&usual->text, &usual->n_bytes));
		plot->script = plot->names = must(open_memstream(&plot->commands, &plot->n_command_bytes));
		return true;
	}
	if (!plot_begin(plot, curves->job->request, curves->job->name, page, error)) {
		return false;
	}
	if (usual != NULL && usual->text != NULL && usual->inert_keys != curves->layout.inert_keys) {
		fputs(usual->text, plot->data);
		plot->n_blocks = usual->n_blocks;
	}
	return true;
}

bool curves_end_plot(const struct curves *curves, struct plot *plot, struct results_error *error)
{
	struct usual_series *usual = curves->usual;
	if (usual == NULL || !usual->is_recording) {
		return plot_end(plot, error);
	}
	usual->n_blocks = plot->n_blocks;
	usual->inert_keys = curves->layout.inert_keys;
	fclose(plot->data);
	fclose(plot->script);
	free(plot->commands);
	return true;
}
