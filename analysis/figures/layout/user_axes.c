#include "user_axes.h"

#include "base/for_python.h"
#include "base/note_list.h"
#include "runs/stated_units.h"

#include <math.h>
#include <string.h>

#define FAR 20 /* times the largest value */

bool range_is_given(const struct figure_range *range)
{
	return range->low < range->high;
}

/* Copies the label's unit; "": none. */
static const char *unit_of(struct axis_label label, char out[24])
{
	snprintf(out, 24, "%s", label.unit != NULL ? label.unit : "");
	return out;
}

/* The size of the user's unit on an axis; NaN: it does not fit. */
static double ratio(const char *written, const char *of_axis)
{
	return written[0] == '\0' ? 1 : stated_ratio(written, of_axis);
}

static struct figure_range in_unit(const struct figure_range *range, const char *unit)
{
	double size = ratio(range->unit, unit);
	return (struct figure_range){range->low * size, range->high * size};
}

struct figure_range range_on_axis(const struct figure_range *range, struct axis_label label)
{
	char unit[24];
	return in_unit(range, unit_of(label, unit));
}

/* Replaces a panel's range by the user's. False: the axis has names, or is logarithmic and cannot show the range. */
static bool set_range(struct figure_range range, bool numbers, bool logarithmic, double *low, double *high)
{
	bool fits = numbers && (!logarithmic || range.low > 0);
	if (range_is_given(&range) && fits) {
		*low = range.low;
		*high = range.high;
	}
	return fits || !range_is_given(&range);
}

/* Extends `all` by another range. */
static void include(struct figure_range *all, struct figure_range range)
{
	bool first = all->low == 0 && all->high == 0;
	*all = (struct figure_range){
		first ? range.low : fmin(all->low, range.low), first ? range.high : fmax(all->high, range.high)};
}

void user_axes_set_ranges(struct plot *plot, struct panel *panel)
{
	const struct figures_request *request = plot->request;
	bool narrower = panel->y_data.low != 0 || panel->y_data.high != 0;
	include(&plot->x_data, (struct figure_range){panel->x_min, panel->x_max});
	include(&plot->y_data, narrower ? panel->y_data : (struct figure_range){panel->y_min, panel->y_max});
	plot->wrong_x_range |= !set_range(in_unit(&request->x_range, unit_of(panel->x_label, plot->x_unit)),
		plot->page.x == NULL, panel->log_x, &panel->x_min, &panel->x_max);
	plot->wrong_y_range |= !set_range(in_unit(&request->y_range, unit_of(panel->y_label, plot->y_unit)),
		panel->y_label.text != NULL, panel->log_y, &panel->y_min, &panel->y_max);
}

static const struct long_time {
	const char *unit;
	double seconds, least; /* an axis of at least so many units has this one */
} long_times[] = {{"days", 86400, 3}, {"h", 3600, 5}};

struct axis_label user_axes_choose_time_unit(const struct plot *plot, struct panel *panel, char text[LABEL_MAX])
{
	const struct figures_request *request = plot->request;
	const bool is_time = panel->x_label.time != NULL;
	const bool has_bare_numbers = (range_is_given(&request->x_range) && request->x_range.unit[0] == '\0') ||
		(request->mark.axis == 'x' && request->mark.unit[0] == '\0');
	for (size_t i = 0; is_time && !has_bare_numbers && !panel->log_x && plot->page.x == NULL && i < 2; i++) {
		const struct long_time *time = &long_times[i];
		const struct stated_unit stated = stated_unit(request->x_label, time->unit);
		const bool is_long = panel->x_max - panel->x_min >= time->least * time->seconds;
		if (stated.fit == UNIT_FITS ? fabs(stated.scale - 1) < PLOT_EPSILON : is_long) {
			panel->x_tic_s = time->seconds;
			snprintf(text, LABEL_MAX, "%s (%s)", panel->x_label.time, time->unit);
			return (struct axis_label){text, time->unit};
		}
	}
	return panel->x_label;
}

void user_axes_write_long_time(FILE *script, const struct panel *panel, double step, bool shown)
{
	if (panel->x_tic_s == 0) {
		return;
	}
	const double step_s = step * panel->x_tic_s, first = ceil(panel->x_min / step_s - PLOT_EPSILON);
	fputs("set xtics (", script);
	for (int i = 0; i == 0 || (first + i) * step_s <= panel->x_max; i++) {
		const double at = fabs(first + i);
		fprintf(script, "%s'%s' %.10g", i > 0 ? ", " : "", shown ? PHRASE("%g", at * step) : "", at * step_s);
	}
	fputs(")\n", script);
}

void user_axes_mark(struct plot *plot, const struct panel *panel)
{
	const struct figure_mark *mark = &plot->request->mark;
	bool x = mark->axis == 'x', numbers = x ? plot->page.x == NULL : panel->y_label.text != NULL;
	const double at = mark->at * ratio(mark->unit, x ? plot->x_unit : plot->y_unit);
	const bool within = x ? at >= panel->x_min && at <= panel->x_max : at >= panel->y_min && at <= panel->y_max;
	if (mark->axis == '\0' || !numbers || !within) {
		return;
	}
	fprintf(plot->script,
		x ? "set arrow from first %.10g, graph 0 to first %.10g, graph 1"
		  : "set arrow from graph 0, first %.10g to graph 1, first %.10g",
		at, at);
	fprintf(plot->script, " nohead ls %d\n", PLOT_BOUND);
	plot->marked = true;
}

static bool is_outside(const struct figure_range *asked, const char *unit, const struct figure_range *data)
{
	const struct figure_range range = in_unit(asked, unit);
	return range_is_given(&range) && (range.high < data->low || range.low > data->high);
}

/* Is there a unit that does not fit its axis? Then fills `why`. */
static bool refuse_unit(const struct plot *plot, char why[WHY_BYTES])
{
	const struct figures_request *request = plot->request;
	const struct {
		const char *option, *unit;
		char axis;
	} asked[] = {{"--xrange", request->x_range.unit, 'x'}, {"--yrange", request->y_range.unit, 'y'},
		{"--mark", request->mark.unit, request->mark.axis}};
	for (size_t i = 0; i < 3; i++) {
		const char *unit = asked[i].axis == 'x' ? plot->x_unit : plot->y_unit;
		if (isnan(ratio(asked[i].unit, unit))) {
			snprintf(why, WHY_BYTES, "%s: `%s` does not fit the %c axis, which %s%s",
				OPTION_FOR_CALLER(asked[i].option), asked[i].unit, asked[i].axis,
				unit[0] == '\0' ? "has no unit: omit it" : "is in ", unit);
			return true;
		}
	}
	return false;
}

/* Does the label state another unit than the axis has? Figures have converted their numbers wherever they can. */
static bool refuse_label(char axis, const char *label, const char *own, const char *unit, char why[WHY_BYTES])
{
	const struct stated_unit stated = stated_unit(label, unit);
	if (stated.fit != UNIT_CONFLICTS && fabs(stated.scale - 1) < PLOT_EPSILON) {
		return false;
	}
	snprintf(why, WHY_BYTES,
		FOR_CALLER("[[--%clabel]] says `%s`, but this axis shows `%.130s`, and cannot be converted: state `%s`"), axis,
		stated.unit, own, unit);
	return true;
}

/* Says what an axis shows if its label may hide it. `is_chosen`: synod has chosen among several keys or KPIs. */
static void note_label(const char *label, const char *own, const char *unit, bool is_chosen, FILE *log)
{
	if (label == NULL || strcmp(label, "none") == 0 || log == NULL) {
		return;
	}
	const struct stated_unit stated = stated_unit(label, unit);
	const bool mistakes_share = !isnan(stated_ratio(unit, "%")) && stated.fit != UNIT_FITS &&
		(strcmp(unit, "%") == 0) != (strchr(label, '%') != NULL);
	if (is_chosen || mistakes_share || stated.fit == UNIT_UNCHECKED) {
		fprintf(log, FOR_CALLER("[[Note: |]]the axis `%s` shows %s.\n"), label, own);
	}
}

void user_axes_note(const struct plot *plot)
{
	const struct figures_request *request = plot->request;
	const struct figure_range *const asked[] = {&request->x_range, &request->y_range};
	const struct figure_range *const data[] = {&plot->x_data, &plot->y_data};
	const char *const units[] = {plot->x_unit, plot->y_unit};
	const bool states_unit = stated_unit(request->y_label, plot->y_unit).fit == UNIT_FITS;
	note_label(
		request->x_label, plot->x_label.text, plot->x_unit, (request->chosen_axes & FIGURE_X) != 0, request->log);
	note_label(request->y_label, plot->y_label.text, plot->y_unit,
		(request->chosen_axes & FIGURE_Y) != 0 && !states_unit, request->log);
	for (size_t i = 0; i < 2 && request->log != NULL; i++) {
		if (asked[i]->unit[0] == '\0' && units[i][0] != '\0' && data[i]->high > 0 &&
			asked[i]->high > FAR * data[i]->high) {
			fprintf(request->log,
				FOR_CALLER(
					"[[Note: |]][[--%crange]] ends at %g %s, but the values end at %.3g %s. Write the unit after the range if you mean "
					"another one.\n"),
				"xy"[i], asked[i] -> high, units[i], data[i] -> high, units[i]);
		}
	}
}

void user_axes_check(const struct plot *plot, char why[WHY_BYTES])
{
	const struct figures_request *request = plot->request;
	bool no_x = request->x_label != NULL && !plot->x_label.exists,
		 no_y = request->y_label != NULL && !plot->y_label.exists;
	const bool has_one_scale = request->drawn_kind != NULL && strcmp(request->drawn_kind, "reputation") == 0;
	const char *same = request->y_label != NULL ? "--ylabel"
		: has_one_scale                         ? NULL
		: range_is_given(&request->y_range)     ? "--yrange"
		: request->mark.axis == 'y'             ? "--mark"
												: NULL;
	why[0] = '\0';
	const bool x_outside = is_outside(&request->x_range, plot->x_unit, &plot->x_data);
	if (!(same != NULL && plot->y_label.varies) && refuse_unit(plot, why)) {
		return;
	}
	if (no_x || no_y) {
		char axis = no_x ? 'x' : 'y';
		snprintf(why, WHY_BYTES, FOR_CALLER("this figure has no label along %c: omit [[--%clabel]]"), axis, axis);
	} else if (plot->wrong_x_range || plot->wrong_y_range) {
		char axis = plot->wrong_x_range ? 'x' : 'y';
		snprintf(why, WHY_BYTES,
			FOR_CALLER(
				"[[--%crange]] needs numbers along %c, and a range above 0 if the axis is logarithmic (`[[--log none]]`)"),
			axis, axis);
	} else if (x_outside || is_outside(&request->y_range, plot->y_unit, &plot->y_data)) {
		const struct figure_range *data = x_outside ? &plot->x_data : &plot->y_data;
		const char *unit = x_outside ? plot->x_unit : plot->y_unit;
		snprintf(why, WHY_BYTES,
			FOR_CALLER("[[--%crange]]: the figure has no values there, but only from %.4g to %.4g%s%s"),
			"yx"[x_outside], data -> low, data -> high, unit[0] != '\0' ? " " : "", unit);
	} else if (request->mark.axis != '\0' && !plot->marked) {
		const struct figure_mark *mark = &request->mark;
		snprintf(why, WHY_BYTES,
			FOR_CALLER("[[--mark]]: the %c axis has no numbers, or does not reach %g%s%s; [[--%crange]] extends it"),
			mark->axis, mark->at, mark->unit[0] != '\0' ? " " : "", mark->unit, mark->axis);
	} else if (same != NULL && plot->y_label.varies) {
		snprintf(why, WHY_BYTES, FOR_CALLER("%s would be the same for several KPIs: select one with [[--kpi]]%s"),
			OPTION_FOR_CALLER(same), request->y_label != NULL ? FOR_CALLER(", or use [[--names]]") : "");
	} else if (request->x_label != NULL && strcmp(request->x_label, "none") != 0 && plot->x_label.varies) {
		snprintf(why, WHY_BYTES, FOR_CALLER("[[--xlabel]] would be the same for several keys: use [[--names]]"));
	} else if (!refuse_label('x', request->x_label, plot->x_label.text, plot->x_label.unit, why)) {
		refuse_label('y', request->y_label, plot->y_label.text, plot->y_unit, why);
	}
}
