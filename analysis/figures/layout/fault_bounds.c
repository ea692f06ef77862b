#include "fault_bounds.h"

#include "base/memory.h"
#include "runs/study_keys.h"
#include "text_width.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#define NAMED_MAX 2 /* protocols in a label */

struct curve_f {
	double f;             /* NaN: the runs differ */
	const char *protocol; /* NULL: the curve has no runs */
	bool counts_crashes;
};

bool f_counts_crashes(const struct frame *frame, size_t row)
{
	return frame_has_fact(frame, row, "protocol", FACT_ONLY_CRASHES);
}

/* The paper's name of a run's protocol if it has one, or else its kind. */
static const char *protocol_name(const struct frame *frame, size_t row)
{
	const int f = frame_factor(frame, "protocol");
	char *const *given = f < 0 ? NULL : frame->factors[f].given;
	const char *name = given == NULL ? NULL : given[frame->factors[f].of_row[row]];
	return name != NULL ? name : frame_setting(frame, row, "traits.name");
}

/* Under `membership`, f changes within a run, and bounds only the attackers that have a seat. */
static bool has_fixed_members(const struct frame *frame, size_t row)
{
	const char *rule = frame_setting(frame, row, "membership.kind");
	return rule[0] == '\0' || strcmp(rule, "none") == 0;
}

/* False: some curve has changing members. Readers would apply the line of another curve to it. */
static bool read_curves(const struct layout *layout, size_t panel, struct curve_f *curves)
{
	const struct frame *frame = layout->frame;
	const struct axis *axes = layout->axes;
	bool has_changing_members = false;
	struct pivot points;
	pivot_open(&points, &(struct pivot_request){frame, layout->selected, ALL_KEYS, .kpi = "tolerated"});
	const size_t n = frame_samples_clients(frame) ? 0 : points.n; /* f does not bound clients */
	for (size_t i = 0; i < n; i++) {
		const size_t row = points.cells[i].row;
		const double f = points.cells[i].estimate.mean;
		const size_t own_panel = axes[AXIS_PANEL].of_row[row];
		if ((panel != SIZE_MAX && own_panel != panel) || isnan(f)) {
			continue;
		}
		const size_t group = own_panel * axes[AXIS_COLOUR].n + axes[AXIS_COLOUR].of_row[row];
		struct curve_f *curve = &curves[group * axes[AXIS_TINT].n + axes[AXIS_TINT].of_row[row]];
		if (curve->protocol == NULL) {
			*curve = (struct curve_f){f, protocol_name(frame, row), f_counts_crashes(frame, row)};
		} else if (curve->f != f || strcmp(curve->protocol, protocol_name(frame, row)) != 0) {
			curve->f = NAN;
		}
		has_changing_members |= !has_fixed_members(frame, row);
	}
	pivot_close(&points);
	return !has_changing_members;
}

/* Makes the bound "raft: f = 4 crashes" of the first of n curves, and takes it from all curves that share it. */
static struct bound take_bound(struct curve_f *curves, size_t n)
{
	const struct curve_f own = curves[0];
	const char *names[NAMED_MAX + 1] = {own.protocol};
	size_t n_names = 1;
	for (size_t i = 0; i < n; i++) {
		if (curves[i].f != own.f || curves[i].counts_crashes != own.counts_crashes) {
			continue;
		}
		curves[i].f = NAN;
		if (n_names <= NAMED_MAX && strcmp(curves[i].protocol, names[0]) != 0 &&
			strcmp(curves[i].protocol, names[n_names - 1]) != 0) {
			names[n_names++] = curves[i].protocol;
		}
	}
	struct bound bound = {.at = own.f};
	char list[3 * LABEL_MAX] = "";
	for (size_t i = 0; i < n_names; i++) {
		list_append(list, sizeof(list), i < NAMED_MAX ? names[i] : "others", i, n_names);
	}
	text_clean(bound.label, sizeof(bound.label), list, LEVEL_NAMED);
	const char *crashes = own.f == 1 ? " crash" : " crashes";
	text_append(bound.label, sizeof(bound.label), "%sf = %g%s", list[0] != '\0' ? ": " : "", own.f,
		own.counts_crashes ? crashes : "");
	return bound;
}

void bounds_of_f(struct bounds *bounds, const struct layout *layout, size_t panel, double max, bool of_crashes)
{
	const size_t n = layout->axes[AXIS_PANEL].n * layout->axes[AXIS_COLOUR].n * layout->axes[AXIS_TINT].n;
	struct curve_f *curves = memory_zeroed(n, sizeof(*curves));
	const bool has_bounds = read_curves(layout, panel, curves);
	*bounds = (struct bounds){.n = 0};
	for (size_t i = 0; i < n && has_bounds; i++) {
		if (!(curves[i].f > 0 && curves[i].f <= max) || (curves[i].counts_crashes && !of_crashes)) {
			continue;
		}
		if (bounds->n == BOUNDS_MAX) {
			*bounds = (struct bounds){.n = 0};
			break;
		}
		bounds->counts_crashes |= curves[i].counts_crashes;
		bounds->list[bounds->n++] = take_bound(&curves[i], n - i);
	}
	free(curves);
}

void bounds_draw(const struct bounds *bounds, struct plot *plot, const struct panel *panel)
{
	for (size_t i = 0; i < bounds->n; i++) {
		const struct bound *bound = &bounds->list[i];
		if (bound->along_y) {
			fprintf(plot->script,
				"set arrow from graph 0, first %.10g to graph 1, first %.10g nohead back ls %d\nset label ", bound->at,
				bound->at, STYLE_GUIDE);
			gnuplot_text(plot->script, bound->label, GNUPLOT_LABEL);
			fprintf(plot->script, " at graph 0.02, first %.10g left offset 0, 0.5 tc rgb grey_note font font_note\n",
				bound->at);
			continue;
		}
		const double place = axis_distance(bound->at, panel->x_min, panel->x_min, panel->x_max, panel->log_x);
		if (bound->at < panel->x_min || bound->at > panel->x_max) {
			continue;
		}
		const double half = text_pt(bound->label, NOTE_PT) / 2 / plot->panel_width;
		const double row = BOUND_ROW_PT / plot->page.panel_pt,
					 top = plot->page.top_pt > 0 ? 1 : 1 - row * (double)bounds->n;
		fprintf(plot->script,
			"set arrow from first %.10g, graph 0 to first %.10g, graph %.4g nohead back ls %d\nset label ", bound->at,
			bound->at, top, STYLE_GUIDE);
		gnuplot_text(plot->script, bound->label, GNUPLOT_LABEL);
		fprintf(plot->script, " at graph %.4f, graph %.4f center tc rgb grey_note font font_note\n",
			fmin(fmax(place, half), 1 - half), top + ((double)i + .7) * row);
	}
}
