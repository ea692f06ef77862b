/* reputation, with `--by role` or `--by node`: the scores of the table `trust` over time or rounds. Each point of the sweep has a
 * panel, and each role a colour. A panel shows the roles' means over its replications, or the nodes of its first run. */
#include "trust.h"

#include "base/for_python.h"
#include "base/list_search.h"
#include "base/memory.h"
#include "base/note_list.h"
#include "base/sort_order.h"
#include "figures/layout/curves.h"
#include "runs/study_keys.h"
#include "tables/headings.h"

#include <assert.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#define PANELS_MAX 12
#define ROLES_MAX 256    /* of a file; a figure has at most PLOT_COLOURS */
#define STYLE_REMOVED 24 /* of style.gp: a grey ring */

enum { ROLE, SCORE, NODE, MEMBER }; /* a sample's values; x is the time or the round */

struct trust {
	struct curves *curves;
	bool by_node, has_rounds, has_removals, omits_points;
	const char *roles[ROLES_MAX]; /* of the whole file, so that they keep their colours under --where */
	size_t n_roles;
	size_t shown[PLOT_COLOURS], n_shown; /* the role of each colour in the figure */
};

/* The table, and the column of its roles. NULL: the file lacks it, or has a module's table of this name. */
static const struct block *find_table(const struct frame *frame, const struct table_schema **schema, size_t *role)
{
	const struct block *block = job_table(
		&(struct figure_job){.frame = frame}, "trust", schema, &(struct results_error){0});
	const int column = block == NULL ? -1 : schema_find_text(*schema, "role");
	*role = (size_t)column;
	return column >= 0 && schema_find(*schema, "member") >= 0 ? block : NULL;
}

bool trust_is_asked(const struct frame *frame, const char *by)
{
	const struct table_schema *schema;
	size_t role;
	return by != NULL && cell_is_one_of(by, "role|node") &&
		(frame_factor(frame, by) < 0 || find_table(frame, &schema, &role) != NULL);
}

bool trust_has_role(const struct frame *frame, const char *name)
{
	const struct table_schema *schema;
	size_t role, i = 0;
	const struct block *block = find_table(frame, &schema, &role);
	while (block != NULL && i < block->n_rows && strcmp(block_get(block, schema, i, role).string, name) != 0) {
		i++;
	}
	return block != NULL && i < block->n_rows;
}

bool trust_replaces_series(const struct frame *frame)
{
	const struct table_schema *schema;
	size_t role, n_points = 0;
	const struct block *block = find_table(frame, &schema, &role);
	for (size_t row = 0; row < frame->n_rows; row++) {
		n_points += frame->point[row] == row;
	}
	return frame_highest(frame, "simulated_s") < FEW_POINTS && n_points <= PANELS_MAX &&
		strcmp(frame_setting(frame, 0, "series.window"), "1 s") == 0 && block != NULL && block->n_rows > 0;
}

/* Gives each sample its role. The samples are the table's rows of the frame's runs. False: there are too many roles. */
static bool read_roles(struct trust *trust, const struct block *block, const struct table_schema *schema, size_t column)
{
	struct curves *curves = trust->curves;
	size_t n = 0;
	for (size_t i = 0; i < block->n_rows; i++) {
		const char *name = block_get(block, schema, i, column).string;
		const size_t role = texts_find(trust->roles, trust->n_roles, name);
		if (role == trust->n_roles && role < ROLES_MAX) {
			trust->roles[trust->n_roles++] = name;
		}
		if (frame_row(curves->job->frame, block_get(block, schema, i, 0).integer) == SIZE_MAX) {
			continue;
		}
		if (role == ROLES_MAX) {
			return false;
		}
		assert(n < curves->n);
		curves->samples[n++].values[ROLE] = (double)role;
	}
	return true;
}

/* Makes the rounds the x of a training's samples, whose ROLE has the column `round` until read_roles. False: only some runs are
 * trainings. */
static bool choose_x(struct trust *trust)
{
	struct curves *curves = trust->curves;
	size_t n_rounds = 0;
	for (struct sample *sample = curves->samples; sample < curves->samples + curves->n; sample++) {
		if (sample->values[ROLE] >= 0) {
			sample->x = sample->values[ROLE];
			n_rounds++;
		}
	}
	trust->has_rounds = n_rounds > 0;
	return n_rounds == 0 || n_rounds == curves->n;
}

/* Selects the runs with scores, or with `--by node` the first one of each point. All look different, since thresholds may. */
static void select_runs(struct trust *trust)
{
	static const struct column column = {.name = "this figure", .unit = ""};
	struct curves *curves = trust->curves;
	const struct frame *frame = curves->job->frame;
	bool *has_run = memory_zeroed(frame->n_rows, sizeof(*has_run)); /* by the first row of a point */
	curves->looks = job_quantity(curves->job, &column);
	curves->left_out = memory_zeroed(frame->n_rows, sizeof(*curves->left_out));
	for (size_t i = 0; i < curves->n; i++) {
		curves->looks->values[curves->samples[i].row] = (double)curves->samples[i].row;
	}
	for (size_t row = 0; row < frame->n_rows; row++) {
		curves->left_out[row] = isnan(curves->looks->values[row]) || (trust->by_node && has_run[frame->point[row]]);
		has_run[frame->point[row]] |= !curves->left_out[row];
	}
	for (size_t row = 0; row < frame->n_rows; row++) {
		trust->omits_points |= !has_run[frame->point[row]];
	}
	free(has_run);
}

/* A role's place in --colours. The other roles follow the list. */
static size_t style_of(const struct trust *trust, size_t role)
{
	size_t n_listed = 0, n_before = role;
	bool lists_roles = false;
	for (const char *at = trust->curves->job->request->colours; at != NULL && *at != '\0'; n_listed++) {
		char name[LABEL_MAX];
		snprintf(name, sizeof(name), "%.*s", (int)strcspn(at, ","), at);
		at += strcspn(at, ",");
		at += strspn(at, ", ");
		const size_t listed = texts_find(trust->roles, trust->n_roles, name);
		if (listed == role) {
			return n_listed % (2 * (size_t)PLOT_COLOURS);
		}
		lists_roles |= listed < trust->n_roles;
		n_before -= listed < role && n_before > 0;
	}
	return (lists_roles ? n_listed + n_before : role) % (2 * (size_t)PLOT_COLOURS);
}

/* Gives the roles of the selected runs their colours and names. False: see `error`. */
static bool name_colours(struct trust *trust, struct results_error *error)
{
	struct curves *curves = trust->curves;
	const char *names[PLOT_COLOURS];
	size_t styles[PLOT_COLOURS];
	bool is_shown[ROLES_MAX] = {false};
	for (size_t i = 0; i < curves->n; i++) {
		is_shown[(size_t)curves->samples[i].values[ROLE]] = true;
	}
	for (size_t role = 0; role < trust->n_roles; role++) {
		if (!is_shown[role]) {
			continue;
		}
		if (trust->n_shown == PLOT_COLOURS) {
			return FAILURE(
				error, FOR_CALLER("the runs have more than %d roles: select some with [[--where]]"), PLOT_COLOURS);
		}
		const char *name = given_name(curves->job->frame->given, note_phrase("role=%s", trust->roles[role]).text);
		name = name != NULL ? name : given_name_of_kind(curves->job->frame->given, trust->roles[role]);
		names[trust->n_shown] = name != NULL ? name : trust->roles[role];
		for (size_t other = 0; other < trust->n_shown; other++) {
			if (strcmp(names[other], names[trust->n_shown]) == 0) {
				return FAILURE(error,
					FOR_CALLER("[[--names]]: two roles get the name `%.80s`: give each a different name"),
					names[other]);
			}
		}
		styles[trust->n_shown] = style_of(trust, role);
		trust->shown[trust->n_shown++] = role;
	}
	curves_split(curves, trust->n_shown, names, styles);
	return true;
}

static int by_x_and_role(const void *x, const void *y)
{
	const struct sample *a = x, *b = y;
	return a->x != b->x ? ORDER(a->x, b->x) : ORDER(a->values[ROLE], b->values[ROLE]);
}

/* The mean score of a role's nodes in one run. NaN: none has a score at this x. */
static double role_mean(const struct sample *samples, size_t n, double x, const void *role)
{
	const struct sample wanted = {.x = x, .values[ROLE] = (double)*(const size_t *)role};
	const struct sample *at = bsearch(&wanted, samples, n, sizeof(*samples), by_x_and_role);
	if (at == NULL) {
		return NAN;
	}
	while (at > samples && by_x_and_role(at - 1, &wanted) == 0) {
		at--;
	}
	double sum = 0, n_nodes = 0;
	for (; at < samples + n && by_x_and_role(at, &wanted) == 0; at++) {
		sum += at->values[SCORE];
		n_nodes++;
	}
	return sum / n_nodes;
}

/* Runs end at different times, so a point needs more than half of the runs that have the role. */
static void keep_majorities(struct curve *curve, size_t role)
{
	size_t n_runs = 0, last_row = SIZE_MAX;
	for (const struct sample *sample = curve->samples; sample < curve->samples + curve->n_samples; sample++) {
		if (sample->values[ROLE] == (double)role && sample->row != last_row) {
			last_row = sample->row;
			n_runs++;
		}
	}
	for (size_t i = 0; i < curve->n; i++) {
		curve->points[i].y.n = 2 * curve->points[i].y.n > n_runs ? curve->points[i].y.n : 0;
	}
	curve_make_dense(curve, 1, true);
	curve_make_dense(curve, 1 + curve->n / 8, false);
}

static void average_roles(struct trust *trust)
{
	struct curves *curves = trust->curves;
	struct sample *sorted = memcpy(
		memory_zeroed(curves->n, sizeof(*sorted)), curves->samples, curves->n * sizeof(*sorted));
	sort_stable(sorted, curves->n, sizeof(*sorted), by_x_and_role);
	for (size_t colour = 0; colour < trust->n_shown; colour++) {
		const struct height height = {role_mean, &trust->shown[colour], false, 1};
		for (size_t i = 0; i < curves->n; i++) {
			const bool is_first = i == 0 || by_x_and_role(&sorted[i - 1], &sorted[i]) != 0;
			if (is_first && sorted[i].values[ROLE] == (double)trust->shown[colour]) {
				curves_average_part(curves, colour, sorted[i].x, &height);
			}
		}
	}
	for (size_t c = 0; c < curves->n_curves; c++) {
		keep_majorities(&curves->all[c], trust->shown[curves->all[c].colour]);
	}
	free(sorted);
}

static void draw_threshold(const void *of, size_t p, struct plot *plot, const struct panel *panel)
{
	const struct layout *layout = &((const struct trust *)of)->curves->layout;
	const double threshold = strtod(
		frame_setting(layout->frame, layout->axes[AXIS_PANEL].rows[p], "scorer.threshold"), NULL);
	if (threshold >= panel->y_min && threshold <= panel->y_max) {
		fprintf(plot->script, "set arrow from graph 0, first %.10g to graph 1, first %.10g nohead ls %d\n", threshold,
			threshold, PLOT_BOUND);
	}
}

static int by_node(const void *a, const void *b)
{
	return ORDER(((const struct sample *)a)->values[NODE], ((const struct sample *)b)->values[NODE]);
}

/* Writes the scores of a role, with an empty line between its nodes, and returns their number. `samples` are in order of nodes. */
static size_t write_nodes(const struct sample *samples, size_t n, size_t role, FILE *out)
{
	size_t n_nodes = 0;
	for (const struct sample *at = samples; at < samples + n; at++) {
		if (at->values[ROLE] != (double)role) {
			continue;
		}
		const bool is_first = at == samples || by_node(at - 1, at) != 0;
		const bool is_alone = is_first && (at + 1 == samples + n || by_node(at, at + 1) != 0);
		const bool is_removed = at->values[MEMBER] == 0 && (is_first || at[-1].values[MEMBER] != 0);
		fprintf(out, "%s%.10g %.10g %.0f %d %d\n", is_first && n_nodes > 0 ? "\n" : "", at->x, at->values[SCORE],
			at->values[NODE], is_removed, is_alone);
		n_nodes += is_first;
	}
	fputs(n_nodes == 0 ? "0 NaN NaN 0 0\n" : "", out);
	return n_nodes;
}

/* The lines of many nodes are thin. A node with a single score is a dot. */
static void draw_nodes(const void *of, size_t p, struct plot *plot, const struct panel *panel)
{
	const struct trust *trust = of;
	const struct axis *axes = trust->curves->layout.axes;
	const struct curve *run = &trust->curves->all[p * trust->n_shown];
	const size_t n = run->n_samples;
	struct sample *samples = memcpy(memory_zeroed(n, sizeof(*samples)), run->samples, n * sizeof(*samples));
	sort_stable(samples, n, sizeof(*samples), by_node);
	for (size_t c = 0; c < trust->n_shown; c++) {
		const size_t block = PLOT_BLOCK(plot, panel->y_label.text,
						 PHRASE("%s %s", axes[AXIS_PANEL].names[p], axes[AXIS_COLOUR].names[c]), panel->x_label.text,
						 panel->y_label.text, "node", "removed", "single"),
					 style = plot_style(axes[AXIS_COLOUR].styles[c]);
		const size_t n_nodes = write_nodes(samples, n, trust->shown[c], plot->data);
		fprintf(plot->script,
			"%sdata index %zu using 1:2 with lines ls %zu lw %.2g, \\\n"
			"\tdata index %zu using 1:($5 == 1 ? $2 : NaN) with points pt 7 ps 0.22 lc rgb colour(%zu), \\\n"
			"\tdata index %zu using 1:($4 == 1 ? $2 : NaN) with points ls %d ps 0.8",
			c == 0 ? "plot " : ", \\\n\t", block, style, fmax(1.6 / sqrt(sqrt((double)n_nodes + 1)), .4), block, style,
			block, STYLE_REMOVED);
	}
	fputc('\n', plot->script);
	free(samples);
}

static bool has_sessions(const struct frame *frame)
{
	bool has = false;
	for (size_t row = 0; row < frame->n_rows && !has; row++) {
		has = strtod(frame_setting(frame, row, "workload.sessions"), NULL) > 1;
	}
	return has;
}

static enum figure_outcome draw_panels(struct trust *trust, struct results_error *error)
{
	struct curves *curves = trust->curves;
	const char *rounds = "round";
	double end = 0;
	size_t n_points = 0;
	for (size_t i = 0, n_of_run = 0; i < curves->n; i++) {
		const struct sample *at = &curves->samples[i];
		n_of_run = i > 0 && at[-1].row == at->row ? n_of_run + (at[-1].x != at->x) : 1;
		n_points = n_of_run > n_points ? n_of_run : n_points;
		end = fmax(end, curves->samples[i].x);
		trust->has_removals |= curves->samples[i].values[MEMBER] == 0;
	}
	if (trust->by_node) {
		curves_caption_add(curves, "Each curve is one node in the first %sreplication.",
			curves->samples->replication > 0 ? "selected " : "");
		layout_describe(&curves->layout, curves->caption, sizeof(curves->caption));
	} else {
		average_roles(trust);
		curves_measure(curves);
		end = curves->reach[0].end;
		if (!isfinite(end)) {
			return job_refuse(error,
				PHRASE("the replications have no scores at a common time; %s gives more times",
					series_window_advice(curves->job->frame)));
		}
		curves->replications.least = curves->replications.most;
		curves_caption(curves, "Curves are means over up to", NULL);
		curves_caption_add(curves, " Within a run, scores are averaged over the scored nodes of each role.");
	}
	curves_caption_add(curves, " A node keeps its latest score%s.",
		trust->has_removals ? ", even after it is removed as a member" : " until it gets a new one");
	curves_caption_add(curves, "%s", trust->omits_points ? " Sweep points without scores are omitted." : "");
	if (!trust->has_rounds) {
		series_note_few_points(curves->job, n_points);
	}
	if (trust->has_rounds && has_sessions(curves->job->frame)) {
		rounds = "rounds of all sessions";
	}
	const struct curves_drawing drawing = {.title = trust->by_node ? "score by node" : "mean score by role",
		.style = "lines",
		.cut = true,
		.more = {{LEGEND_STROKE, PLOT_BOUND, "threshold of the scorer"},
			{LEGEND_POINT, STYLE_REMOVED, trust->by_node && trust->has_removals ? "removed" : NULL}},
		.panels = {{.x_label = trust->has_rounds ? PLAIN_AXIS(rounds) : TIME_AXIS("time"),
			.y_label = PLAIN_AXIS(trust->by_node ? "score" : "mean score"),
			.x_max = end > 0 ? end * 1.04 : 1,
			.y_min = -.03,
			.y_max = 1.03,
			.x_whole = trust->has_rounds}},
		.behind = draw_threshold,
		.instead = trust->by_node ? draw_nodes : NULL};
	return curves_draw(curves, &drawing, trust, error);
}

enum figure_outcome trust_draw(struct figure_job *job, struct results_error *error)
{
	static const char *const columns[] = {"time_s", "round", "score", "node", "member"};
	const bool by_node = job->request->by != NULL && strcmp(job->request->by, "node") == 0;
	struct trust trust = {job->curves, by_node, .roles = {"honest"}, .n_roles = 1};
	struct curves *curves = job->curves;
	const struct table_schema *schema;
	size_t role;
	const struct block *block = find_table(job->frame, &schema, &role);
	if (!curves_read(curves, "trust", columns, 1, 5, error) || block == NULL) {
		return job_refuse_table(
			error, "the file has no scores of nodes (run it again: a scorer with `record: [trust]`)");
	}
	if (curves->n == 0) {
		return job_refuse(error,
			"no scorer has judged a node in these runs. A committee's votes and the reputations that `fltrain` and `jobs` "
			"keep themselves are no scores");
	}
	if (!choose_x(&trust)) {
		return job_refuse(error,
			FOR_CALLER("only some runs are trainings, whose axis counts rounds: select one workload with [[--where]]"));
	}
	if (!read_roles(&trust, block, schema, role)) {
		return job_refuse(error, "the file has more than 256 roles: run fewer attacks in one sweep");
	}
	select_runs(&trust);
	curves->has_parts = true;
	if (!curves_place(curves, 1, error)) {
		return FIGURE_NOTHING;
	}
	if (curves->layout.axes[AXIS_PANEL].n > PANELS_MAX) {
		return job_refuse(
			error, FOR_CALLER("each point needs a panel, and there are more than 12: select some with [[--where]]"));
	}
	return name_colours(&trust, error) ? draw_panels(&trust, error) : FIGURE_NOTHING;
}
