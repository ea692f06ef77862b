#include "summary/comparison_notes.h"

#include "summary_runs.h"

#include "analysis/compare.h"
#include "attacks/attack.h"
#include "base/memory.h"
#include "lab/trace.h"
#include "scenarios/population.h"
#include "protocols/questions.h"
#include "results/where.h"
#include "scenarios/scenario.h"
#include "base/param_kind.h"
#include "base/text.h"
#include "workloads/app.h"
#include "workloads/workload.h"

#include <assert.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

static double batch_size(const struct scenario *scenario)
{
	int64_t batch = protocol_traits_of(&scenario->protocol).batch;
	return batch == 0 ? NAN : (double)batch;
}

static double timeout_s(const struct scenario *scenario)
{
	const struct protocol *protocol = (const void *)scenario->protocol.plugin;
	bool replaces_leaders = protocol->leader_based && protocol->patience != NULL;
	return !replaces_leaders ? NAN : sim_time_to_s(protocol->patience(scenario->protocol.settings).least_ns);
}

static double client_timeout_s(const struct scenario *scenario)
{
	sim_time timeout_ns = ((const struct workload_common *)scenario->workload.settings)->client_timeout_ns;
	const struct protocol *protocol = (const void *)scenario->protocol.plugin;
	return protocol->solo || timeout_ns == SIM_NEVER ? NAN : sim_time_to_s(timeout_ns);
}

#define OUTAGE_KPIS "availability served outage recovered recovery"

/* Settings that most protocols have, and the KPIs that they affect. */
static const struct common_setting {
	const char *words, *unit, *affected;
	const char *kpis;                                 /* the first words of their names */
	double (*value)(const struct scenario *scenario); /* NaN: the protocol has no such setting */
	bool after_faults;                                /* affects only runs with faults or attacks */
} common_settings[] = {
	{"the largest batch has", " transactions", "throughput", "throughput latency within", batch_size, false},
	{"a leader without progress is replaced after at least", " s", "outages", OUTAGE_KPIS, timeout_s, true},
	{"clients repeat a request (`workload.client_timeout`) after", " s", "outages", OUTAGE_KPIS, client_timeout_s,
		true},
};

/* Does the setting affect the KPI? */
static bool affects(const struct common_setting *setting, const char *kpi)
{
	char beginning[40];
	snprintf(beginning, sizeof(beginning), "%.*s", (int)strcspn(kpi, "_"), kpi);
	return strstr(setting->kpis, beginning) != NULL;
}

/* The points that the notes are about. */
struct selection {
	const struct scenario_file *file;
	bool *has;        /* by point */
	const char *path; /* of the result file, if it is one of several; otherwise NULL */
};

static void begin_note(const struct selection *points, FILE *out)
{
	fputs("\nnote: ", out);
	if (points->path != NULL) {
		fprintf(out, "%s: ", points->path);
	}
}

struct found {
	const char *protocol; /* its name, or that of its script */
	struct note_range range;
};

static bool is_above(struct note_range a, struct note_range b)
{
	return a.least > b.least || (a.least == b.least && a.most > b.most);
}

/* Finds the range of a value for each protocol that has it, in ascending order. */
static size_t find_values(
	const struct selection *points, double (*value_of)(const struct scenario *), struct found found[PLUGINS_MAX])
{
	size_t n = 0;
	for (size_t p = 0; p < scenario_n_points(points->file); p++) {
		const struct scenario *scenario = scenario_point(points->file, p);
		const double value = points->has[p] ? value_of(scenario) : NAN;
		size_t i = 0;
		while (i < n && strcmp(found[i].protocol, trace_protocol_name(scenario)) != 0) {
			i++;
		}
		if (isnan(value) || i == PLUGINS_MAX) {
			continue;
		}
		if (i == n) {
			found[n++] = (struct found){trace_protocol_name(scenario), NOTE_RANGE_EMPTY};
		}
		note_range_add(&found[i].range, value);
	}
	for (size_t k = 1; k < n; k++) {
		const struct found next = found[k];
		size_t i = k;
		for (; i > 0 && is_above(found[i - 1].range, next.range); i--) {
			found[i] = found[i - 1];
		}
		found[i] = next;
	}
	return n;
}

static void print_values(const struct common_setting *setting, const struct found *found, size_t n, FILE *out)
{
	fprintf(out, "%s ", setting->words);
	for (size_t i = 0; i < n; i++) {
		if (i > 0) {
			fputs(i + 1 < n ? ", " : " and ", out);
		}
		note_range_print(found[i].range, setting->unit, out);
		fprintf(out, " with %s", excerpt(found[i].protocol).text);
	}
	fprintf(out, ", which affects %s\n", setting->affected);
}

/* Can a leader fail? False predictions stop it only if validators vote on values. */
static bool has_trouble(const struct scenario *scenario)
{
	const struct workload_common *workload = scenario->workload.settings;
	bool attacked = false;
	for (size_t i = 0; i < scenario->attacks.n; i++) {
		const struct plugin_value *attack = &scenario->attacks.values[i];
		bool matters = workload->validation != VALIDATION_OFF || !attack_on_predictions((const void *)attack->plugin);
		attacked |= matters && attack_number(attack->settings, attack_n_candidates(scenario, i)) > 0;
	}
	return attacked || scenario->faults.n > 0;
}

/* Protocols whose clients ask a leader keep the same one, validator 0, until it fails. */
static bool has_lasting_leader(const struct protocol *protocol)
{
	return protocol->client == CLIENT_TO_ALL || protocol->client == CLIENT_HINTED ||
		protocol->client == CLIENT_COORDINATOR;
}

/* 1: validators wait only once for a silent leader; 0: they wait in each of its turns. */
static double waits_once(const struct scenario *scenario)
{
	if (isnan(timeout_s(scenario)) || has_lasting_leader((const void *)scenario->protocol.plugin)) {
		return NAN;
	}
	return protocol_waits_once(&scenario->protocol);
}

static void print_names(const struct found *found, size_t n, FILE *out)
{
	for (size_t i = 0; i < n; i++) {
		if (i > 0) {
			fputs(i + 1 < n ? ", " : " and ", out);
		}
		fputs(excerpt(found[i].protocol).text, out);
	}
}

/* A protocol whose points have both ways is on neither side. */
static void note_waits(const struct selection *points, FILE *out)
{
	struct found found[PLUGINS_MAX];
	size_t n = find_values(points, waits_once, found), n_always = 0, n_once = 0;
	for (size_t i = 0; i < n; i++) {
		n_always += found[i].range.most == 0;
		n_once += found[i].range.least == 1;
	}
	if (n_always > 0 && n_once > 0) {
		begin_note(points, out);
		fputs("validators wait for a silent leader only once with ", out);
		print_names(found + n - n_once, n_once, out);
		fputs(", but in each of its turns with ", out);
		print_names(found, n_always, out);
		fputs(", which affects latency and outages: `" PROTOCOL_KEY_LEADER_WAIT ": always` makes this equal\n", out);
	}
}

/* 1: validator 0 lies and leads; 0: only other validators lie; NaN: nobody lies, or leading is no advantage. */
static double liar_leads(const struct scenario *scenario)
{
	const struct workload_common *workload = scenario->workload.settings;
	if (!has_lasting_leader((const void *)scenario->protocol.plugin) ||
		((const struct app *)scenario->workload.plugin)->has_clients || workload->quorum >= scenario->n_validators ||
		workload_population(&scenario->workload) > 0) {
		return NAN;
	}
	double leads = NAN;
	for (size_t i = 0; i < scenario->attacks.n; i++) {
		const struct node_list *nodes = &((const struct attack_common *)scenario->attacks.values[i].settings)->nodes;
		if (nodes->n > 0 && attack_on_predictions((const void *)scenario->attacks.values[i].plugin)) {
			leads = fmax(leads, nodes->nodes[0] == 0);
		}
	}
	return leads;
}

/* Did validator 0 lead from the start to the end of the run? */
static bool keeps_first_leader(const struct summary *summary, const struct run_values *run)
{
	const int changes = kpi_find(&summary->schemas->kpis, "leader_changes");
	const int elections = kpi_find(&summary->schemas->kpis, "elections");
	assert(changes >= 0 && elections >= 0);
	return run->decided > 0 && !(run->values[changes] > 0) && !(run->values[elections] > 0);
}

/* Notes a comparison of liars that lead with others. The leader's own prediction reaches it without delay, and is never too
 * late. Points at which a run has another leader are removed from the selection. */
static void note_lying_leader(const struct summary *summary, const struct selection *points, FILE *out)
{
	bool is_always = true;
	for (size_t r = 0; r < summary->n_points * summary->n_replications; r++) {
		const size_t p = r / summary->n_replications;
		if (summary->runs[r].present && !keeps_first_leader(summary, &summary->runs[r])) {
			points->has[p] = false;
			is_always &= isnan(liar_leads(scenario_point(points->file, p)));
		}
	}
	struct found found[PLUGINS_MAX];
	size_t n = find_values(points, liar_leads, found), n_never = 0;
	while (n_never < n && found[n_never].range.most == 0) {
		n_never++;
	}
	if (n_never < n && found[0].range.least == 0) {
		begin_note(points, out);
		fprintf(out, "%svalidator 0 leads with ", is_always ? "" : "in some of the runs, ");
		print_names(found + n_never, n - n_never, out);
		fputs(
			", and its own prediction is always in time. An attack at validator 0 can therefore have more effect than "
			"the same attack at another validator\n",
			out);
	}
}

static void note_long_windows(const struct selection *points, FILE *out)
{
	struct note_range windows_s = NOTE_RANGE_EMPTY, timeouts_s = NOTE_RANGE_EMPTY;
	for (size_t p = 0; p < scenario_n_points(points->file); p++) {
		const struct scenario *scenario = scenario_point(points->file, p);
		if (points->has[p] && sim_time_to_s(scenario->window_ns) > timeout_s(scenario) / 4) {
			note_range_add(&windows_s, sim_time_to_s(scenario->window_ns));
			note_range_add(&timeouts_s, timeout_s(scenario));
		}
	}
	if (isnan(windows_s.least)) {
		return;
	}
	begin_note(points, out);
	fputs("`availability` counts windows of ", out);
	note_range_print(windows_s, " s", out);
	fputs(" (`series.window`), which are too long to show that a leader is replaced after ", out);
	note_range_print(timeouts_s, " s", out);
	fprintf(
		out, ": use windows below %.3g s, or compare `served_in_time`, which has no windows\n", timeouts_s.least / 4);
}

/* Prints the notes that concern a KPI. NULL: those that concern the table of `synod run`. */
static void print_notes(const struct selection *points, const char *kpi, FILE *out)
{
	struct found found[PLUGINS_MAX];
	bool troubled = false;
	for (size_t p = 0; p < scenario_n_points(points->file) && !troubled; p++) {
		troubled = points->has[p] && has_trouble(scenario_point(points->file, p));
	}
	for (size_t i = 0; i < sizeof(common_settings) / sizeof(common_settings[0]); i++) {
		const struct common_setting *setting = &common_settings[i];
		bool concerned = kpi == NULL ? troubled || !setting->after_faults : affects(setting, kpi);
		size_t n = concerned ? find_values(points, setting->value, found) : 0;
		if (n > 0 && is_above(found[n - 1].range, found[0].range)) {
			begin_note(points, out);
			print_values(setting, found, n, out);
		}
	}
	if (troubled && (kpi == NULL || affects(&(const struct common_setting){.kpis = OUTAGE_KPIS " latency"}, kpi))) {
		note_waits(points, out);
	}
	if (kpi != NULL && strcmp(kpi, "availability") == 0 && scenario_n_points(points->file) > 1) {
		note_long_windows(points, out);
	}
}

void comparison_notes(const struct summary *summary, FILE *out)
{
	const struct selection points = {summary->file, memory_zeroed(summary->n_points, sizeof(bool)), NULL};
	for (size_t p = 0; p < summary->n_points; p++) {
		points.has[p] = summary_first_run(summary, p) != NULL;
	}
	print_notes(&points, NULL, out);
	note_lying_leader(summary, &points, out);
	free(points.has);
}

/* Marks the points of the runs that satisfy the request's conditions. */
static void select_points(
	struct results_file *results, const struct compare_request *request, const struct selection *points)
{
	struct results_error error = {0};
	const struct table_schema *schema;
	const struct block *runs = results_table(results, TABLE_RUNS, &schema, &error);
	const int column = runs == NULL ? -1 : schema_find(schema, "run");
	size_t *rows;
	const int64_t n = column < 0 ? -1 : results_where(results, request->where, request->n_where, &rows, &error);
	if (n < 0) {
		return;
	}
	for (int64_t i = 0; i < n; i++) {
		const int64_t run = block_get(runs, schema, rows[i], (size_t)column).integer;
		const size_t point = (size_t)(run / scenario_point(points->file, 0)->replications);
		if (point < scenario_n_points(points->file)) {
			points->has[point] = true;
		}
	}
	free(rows);
}

void comparison_notes_of_result(const struct compare_request *request, FILE *out)
{
	const char *path = request->paths[0];
	struct results_error error = {0};
	struct results_file *results = results_open(path, &error);
	if (results == NULL) {
		return;
	}
	const char *text = results_header(results)->scenario;
	struct diagnostics *diagnostics = diagnostics_create();
	struct scenario_file *file = scenario_parse(text, strlen(text), path, ".", NULL, 0, diagnostics);
	if (file != NULL) {
		const struct selection points = {
			file, memory_zeroed(scenario_n_points(file), sizeof(bool)), request->n_paths > 1 ? path : NULL};
		select_points(results, request, &points);
		print_notes(&points, request->kpi, out);
		free(points.has);
		scenario_close(file);
	}
	diagnostics_destroy(diagnostics);
	results_close(results);
}
