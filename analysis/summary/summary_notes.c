#include "summary/comparison_notes.h"
#include "summary_runs.h"

#include "analysis/limit_table.h"
#include "attacks/attack.h"
#include "scenarios/population.h"
#include "base/memory.h"
#include "protocols/protocol.h"
#include "base/param_kind.h"
#include "base/text.h"
#include "base/facts.h"
#include "lab/run.h"
#include "lab/trace.h"
#include "scenarios/study.h"

#include <assert.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

/* The time in which an attack acted, and the end of the run. */
struct span {
	double from_s, until_s, end_s;
};

static struct span span_of(const struct scenario *scenario, size_t attack, const struct run_values *run)
{
	const struct attack_common *common = scenario->attacks.values[attack].settings;
	const double end_s = run->simulated_s;
	return (struct span){
		fmin(sim_time_to_s(common->from_ns), end_s), fmin(sim_time_to_s(common->until_ns), end_s), end_s};
}

/* Is attack i one on predictions that acts in much less than the whole run? */
static bool is_short(const struct scenario *scenario, size_t i, const struct run_values *run)
{
	const struct attack *attack = (const void *)scenario->attacks.values[i].plugin;
	const struct span span = span_of(scenario, i, run);
	char key[32];
	snprintf(key, sizeof(key), "attacks.%zu", i);
	return attack_on_predictions(attack) && attack->poison == NULL && span.from_s < span.until_s &&
		span.until_s - span.from_s <= .9 * span.end_s && !lists_part(run->idle_parts, key) &&
		attack_number(scenario->attacks.values[i].settings, attack_n_candidates(scenario, i)) > 0;
}

/* The first attack that is short in some run of the point; SIZE_MAX: there is none. */
static size_t first_short(const struct summary *summary, size_t point)
{
	const struct scenario *scenario = scenario_point(summary->file, point);
	const struct run_values *runs = &summary->runs[point * summary->n_replications];
	for (size_t i = 0; i < scenario->attacks.n; i++) {
		for (size_t r = 0; r < summary->n_replications; r++) {
			if (runs[r].present && is_short(scenario, i, &runs[r])) {
				return i;
			}
		}
	}
	return SIZE_MAX;
}

static bool has_short_attack(
	const struct summary *summary, size_t point, const struct run_values *run, const void *context)
{
	return run->simulated_s > 0 && ((const size_t *)context)[point] != SIZE_MAX;
}

/* The errors and the corruption in the table are smaller than those under attack. */
static void write_short_attack(
	const struct summary *summary, size_t point, const struct note_group *group, const void *context, FILE *out)
{
	const size_t attack = ((const size_t *)context)[point];
	struct span span = {0};
	struct note_range percent = NOTE_RANGE_EMPTY;
	bool is_shared = group->n_points > 0;
	fprintf(out, "attacks.%zu acted in ", attack);
	for (size_t i = 0; i < group->n_runs; i++) {
		const size_t r = summary->cells->noted[i];
		const struct span own = span_of(
			scenario_point(summary->file, r / summary->n_replications), attack, &summary->runs[r]);
		span = span.end_s > 0 ? span : own;
		note_range_add(&percent, rint(100 * (own.until_s - own.from_s) / own.end_s));
		is_shared &= own.from_s == span.from_s && own.until_s == span.until_s && own.end_s == span.end_s;
	}
	note_range_print(percent, " %", out);
	fputs(" of the run", out);
	if (is_shared) {
		fprintf(out, " (from %.3g s to %.3g s of %.3g s)", span.from_s, span.until_s, span.end_s);
	}
	const bool has_series = scenario_records(scenario_point(summary->file, point), &result_tables[TABLE_SERIES]);
	fprintf(out,
		", but the table's errors and corruption are over all items. `synod plot FILE.h5 --kind series --kpi "
		"corruption_rate` shows the share during the attack%s\n",
		has_series ? "" : " (needs `record: [series]`)");
}

static bool is_above_0(const struct summary *summary, size_t point, const struct run_values *run, const void *kpi)
{
	return run->values[*(const int *)kpi] > 0;
}

static bool has_no_decision(
	const struct summary *summary, size_t point, const struct run_values *run, const void *context)
{
	const struct stop_settings *stop = &scenario_point(summary->file, point)->stop;
	return run->verdict == VERDICT_COMPLETED && stop->items == INT64_MAX && stop->time_ns != SIM_NEVER &&
		run->decided == 0 && !isnan(run->simulated_s);
}

static bool is_unsettled(const struct summary *summary, size_t point, const struct run_values *run, const void *context)
{
	return !isnan(run->simulated_s) && isnan(run->warmup_s);
}

static bool is_left_out(const struct summary *summary, size_t point, const struct run_values *run, const void *context)
{
	return run->left_out && run->unanswered == 0;
}

static bool is_behind(const struct summary *summary, size_t point, const struct run_values *run, const void *context)
{
	return run->left_out && run->unanswered > 0;
}

static bool is_unreached(const struct summary *summary, size_t point, const struct run_values *run, const void *context)
{
	return run->rare_reached < 1;
}

static void write_no_decision(
	const struct summary *summary, size_t point, const struct note_group *group, const void *context, FILE *out)
{
	struct note_range bound_s = NOTE_RANGE_EMPTY;
	for (size_t i = 0; i < group->n_points; i++) {
		note_range_add(&bound_s, sim_time_to_s(scenario_point(summary->file, group->points[i])->liveness_bound_ns));
	}
	fprintf(out,
		"in %zu of %zu runs, nothing was decided before `stop.time`. The verdict is not `stalled`, "
		"because that needs `liveness_bound` (",
		group->n_runs, summary->cells->n_named);
	note_range_print(bound_s, " s", out);
	fputs(") without progress\n", out);
}

/* Notes KPIs that are undefined, or mean something else than they seem to. */
static void print_counts(const struct summary *summary, FILE *out)
{
	const int at_reach = kpi_find(summary->kpis, "at_reach");
	if (at_reach >= 0 && summary_begin_note(summary, is_above_0, &at_reach, out) > 0) {
		fprintf(out,
			"for up to %.3g %% of a run's items, the false values of the attack `adaptive` are at its limit `reach`\n",
			100 * summary_note_highest(summary, "at_reach"));
	}
	summary_point_notes(summary, has_no_decision, write_no_decision, NULL, out);
	size_t n = summary_begin_note(summary, is_unsettled, NULL, out);
	if (n > 0) {
		fprintf(out,
			"%zu of %zu runs have no latencies: `warmup: auto` found no steady state. Either the load "
			"exceeds the capacity, or the runs are too short\n",
			n, summary->cells->n_named);
	}
	n = summary_begin_note(summary, is_left_out, NULL, out);
	if (n > 0) {
		fprintf(out, "%zu run%s no latencies: all items arrived before the end of `warmup`\n", n,
			n == 1 ? " has" : "s have");
	}
	n = summary_begin_note(summary, is_behind, NULL, out);
	if (n > 0) {
		fprintf(out, "%zu run%s no latencies: only items that had arrived during `warmup` were answered by the end\n",
			n, n == 1 ? " has" : "s have");
	}
	n = summary_begin_note(summary, is_unreached, NULL, out);
	if (n > 0) {
		fprintf(out,
			"in %zu of %zu replications, no run reached `rare.event` (the closest run came %.3g %% of the "
			"way). These replications count as probability 0. If they are many, the mean is unreliable: raise "
			"`rare.runs`\n",
			n, summary->cells->n_named, 100 * summary_note_highest(summary, "rare_reached"));
	}
}

/* Do the notes differ only in details, such as the number of a validator? */
static bool notes_are_alike(const struct note_record *a, const struct note_record *b)
{
	const struct note_declaration *declared = note_declared(a->words);
	if (declared == NULL || declared == note_declared("remark")) {
		return strcmp(a->text, b->text) == 0;
	}
	const char *one = strstr(a->words, " variant="), *other = strstr(b->words, " variant=");
	return declared == note_declared(b->words) && (one == NULL || other == NULL || strcmp(one, other) == 0);
}

static bool has_note(const struct summary *summary, size_t point, const struct run_values *run, const void *note)
{
	struct note_record own;
	for (const char *texts = run->notes, *records = run->note_records; note_record_next(&texts, &records, &own);) {
		if (notes_are_alike(note, &own)) {
			return true;
		}
	}
	return false;
}

/* Prints the notes that the runs have stored, equal ones once. */
static void print_run_notes(const struct summary *summary, FILE *out)
{
	enum { TOLD_MAX = 12 };
	struct note_record told[TOLD_MAX], note;
	for (size_t r = 0, n_told = 0; r < summary->n_points * summary->n_replications; r++) {
		const struct run_values *run = &summary->runs[r];
		for (const char *texts = run->notes, *records = run->note_records;
			 run->present && note_record_next(&texts, &records, &note);) {
			size_t i = 0;
			while (i < n_told && !notes_are_alike(&told[i], &note)) {
				i++;
			}
			if (i < n_told || summary_omits(summary, r / summary->n_replications)) {
				continue;
			}
			if (n_told++ == TOLD_MAX) {
				fputs("\nnote: the column `notes` of the table `runs` has further notes\n", out);
				return;
			}
			told[i] = note;
			const size_t n = summary_begin_note(summary, has_note, &note, out);
			fputs(note.text, out);
			if (summary->cells->pivot.counts.n_runs > 1) {
				fprintf(out, " (%zu of %zu runs)", n, summary->cells->n_named);
			}
			fputc('\n', out);
		}
	}
}

bool summary_hides_latencies(const struct summary *summary)
{
	return summary->n_points > 1 && summary->chosen.n == 0 && !summary->is_sampled;
}

static bool has_unanswered(
	const struct summary *summary, size_t point, const struct run_values *run, const void *context)
{
	return summary_cell(summary, point)->unanswered > 0;
}

static bool shows_latency(const struct summary *summary)
{
	bool shows = summary->shown == NULL;
	for (size_t i = 0; !shows && i < summary->shown->n; i++) {
		shows = (summary->kpis->kpis[summary->shown->kpis[i]]->traits & KPI_OF_ANSWERS) != 0;
	}
	return shows;
}

/* Notes mean latencies that leave out many items. */
static void print_unanswered(const struct summary *summary, FILE *out)
{
	if (shows_latency(summary) && summary_begin_note(summary, has_unanswered, NULL, out) > 0) {
		fprintf(out,
			"mean latencies exclude unanswered items%s. The KPI `latency_p50_all_s` is a median that includes them\n",
			summary_hides_latencies(summary) ? ", so the summary shows none where many are unanswered" : "");
	}
}

static bool has_undecided(
	const struct summary *summary, size_t point, const struct run_values *run, const void *context)
{
	return summary_cell(summary, point)->undecided > 0;
}

/* Notes rates and latencies that include items without a value. */
static void print_undecided(const struct summary *summary, FILE *out)
{
	if (summary_begin_note(summary, has_undecided, NULL, out) > 0) {
		fputs(
			"items/s and latencies include items that were closed without a value. The column `decided` does not count "
			"them\n",
			out);
	}
}

/* The number of validators that attack the protocol itself, and not only lie about predictions. Each run draws its own. */
static uint32_t n_attackers(const struct summary *summary, size_t point, const struct run_values *run)
{
	const struct scenario *scenario = scenario_point(summary->file, point);
	const size_t replication = (size_t)(run - summary->runs) % summary->n_replications;
	const uint64_t seed = run_seed(
		&(struct run_request){.file = summary->file, .point = point, .replication = replication});
	uint32_t n = 0, n_validators = (uint32_t)scenario->n_validators;
	bool *attackers = memory_zeroed(2 * (size_t)n_validators, sizeof(*attackers)), *of_one = attackers + n_validators;
	for (size_t i = 0; i < scenario->attacks.n; i++) {
		const struct attack *attack = (const void *)scenario->attacks.values[i].plugin;
		if (attack_on_nodes(attack) && attack->pauses == NULL) { /* validators that only crash are no attackers */
			attack_nodes(scenario->attacks.values[i].settings, seed, n_validators, of_one);
			for (uint32_t k = 0; k < n_validators; k++) {
				n += of_one[k] && !attackers[k];
				attackers[k] |= of_one[k];
			}
		}
	}
	free(attackers);
	return n;
}

static uint32_t n_tolerated(const struct scenario *scenario)
{
	return ((const struct protocol *)(const void *)scenario->protocol.plugin)->byzantine ? (uint32_t)scenario->n_faulty
																						 : 0;
}

static bool has_too_many_attackers(
	const struct summary *summary, size_t point, const struct run_values *run, const void *context)
{
	const struct scenario *scenario = scenario_point(summary->file, point);
	const struct protocol *protocol = (const void *)scenario->protocol.plugin;
	return run->verdict == VERDICT_COMPLETED && scenario->attacks.n > 0 &&
		!protocol->solo && /* solo: f has no meaning */
		n_attackers(summary, point, run) > n_tolerated(scenario);
}

static void write_attackers(
	const struct summary *summary, size_t point, const struct note_group *group, const void *context, FILE *out)
{
	const struct scenario *scenario = scenario_point(summary->file, point);
	const struct protocol *protocol = (const void *)scenario->protocol.plugin;
	struct note_range n = NOTE_RANGE_EMPTY;
	for (size_t i = 0; i < group->n_runs; i++) {
		const size_t r = summary->cells->noted[i];
		note_range_add(&n, n_attackers(summary, r / summary->n_replications, &summary->runs[r]));
	}
	if (group->n_runs > 0 && group->n_runs < summary->cells->n_named) {
		fprintf(out, "in %zu completed run%s, ", group->n_runs, group->n_runs == 1 ? "" : "s");
	}
	char tolerated[20] = "crashes only";
	if (protocol->byzantine) {
		snprintf(tolerated, sizeof(tolerated), "%u", n_tolerated(scenario));
	}
	note_range_print(n, "", out);
	fprintf(out, " validator%s %s, which tolerates %s: `completed` only says that this attack found no violation\n",
		n.most == 1 ? " attacks" : "s attack", excerpt(trace_protocol_name(scenario)).text, tolerated);
}

/* Notes runs in which the topology did not apply to all messages. */
static void print_unlinked(const struct summary *summary, FILE *out)
{
	int kpi = kpi_find(summary->kpis, "messages_unlinked");
	assert(kpi >= 0);
	if (summary_begin_note(summary, is_above_0, &kpi, out) > 0) {
		fputs("messages for a single validator went directly to it, although `network.topology` has no such link. "
			  "`network.unicast: routed` sends them along shortest paths\n",
			out);
	}
}

/* A transport repairs only `network.loss`, and not the losses of a fault. */
static bool loses_at_random(const struct scenario *scenario)
{
	bool loses = scenario->network.loss > 0 && scenario->network.transport.plugin == NULL;
	for (size_t i = 0; i < scenario->faults.n; i++) {
		loses |= plugin_declares(&scenario->faults.values[i], "loses messages at random");
	}
	return loses;
}

static bool retransmits_in_own_way(
	const struct summary *summary, size_t point, const struct run_values *run, const void *context)
{
	const struct scenario *scenario = scenario_point(summary->file, point);
	const int lost = kpi_find(summary->kpis, "messages_lost"),
			  corrupted = kpi_find(summary->kpis, "messages_corrupted");
	assert(lost >= 0);
	assert(corrupted >= 0);
	return (run->values[lost] > 0 || run->values[corrupted] > 0) && loses_at_random(scenario) &&
		plugin_declares(&scenario->protocol, "adds retransmission");
}

static void print_own_retransmission(const struct summary *summary, FILE *out)
{
	if (summary_begin_note(summary, retransmits_in_own_way, NULL, out) > 0) {
		fputs("messages were lost, although the protocol assumes reliable links, so the latency includes synod's own "
			  "retransmission. To compare protocols under loss, use `network.loss` with `network.transport: tcp`\n",
			out);
	}
}

static bool lacks_payload(const struct summary *summary, size_t point, const struct run_values *run, const void *kpi)
{
	const struct scenario *scenario = scenario_point(summary->file, point);
	const struct param *size = param_find(scenario->workload.plugin->params, "size");
	if (scenario->protocol.plugin->from_file == NULL || scenario->mempool.plugin != NULL || size == NULL ||
		size->kind != PARAM_BYTES) {
		return false;
	}
	double bytes = run->values[*(const int *)kpi];
	return bytes > 0 &&
		bytes < (double)*(const int64_t *)(const void *)((const char *)scenario->workload.settings + size->offset);
}

/* Notes scripts whose validators exchange fewer bytes for an item than its request has. */
static void print_lost_payload(const struct summary *summary, FILE *out)
{
	int kpi = kpi_find(summary->kpis, "bytes_per_item");
	assert(kpi >= 0);
	if (summary_begin_note(summary, lacks_payload, &kpi, out) > 0) {
		fputs("no message carries the payload of `workload.size`: call the script's field `transaction` or "
			  "`transactions`, or state the message's `size`\n",
			out);
	}
}

static bool scales_file(const struct summary *summary, size_t point, const struct run_values *run, const void *context)
{
	const struct plugin_value *workload = &scenario_point(summary->file, point)->workload;
	for (const struct param *param = workload->plugin->params; param != NULL && param->name != NULL; param++) {
		const char *at = (const char *)workload->settings + param->offset;
		const struct csv_table *table = param->kind == PARAM_TABLE ? *(const struct csv_table *const *)(const void *)at
																   : NULL;
		if (table != NULL && table->cells != NULL) {
			return plugin_declares(workload, "standardises features");
		}
	}
	return false;
}

static void print_scaling(const struct summary *summary, FILE *out)
{
	if (summary_begin_note(summary, scales_file, NULL, out) > 0) {
		fputs("the file's features are scaled to mean 0 and deviation 1, unless `standardise` is off\n", out);
	}
}

/* Explains the KPIs that the user has chosen, and that no run has a value of. Their help names what they need. */
static void print_undefined_kpis(const struct summary *summary, FILE *out)
{
	for (size_t i = 0; i < summary->chosen.n; i++) {
		const struct kpi *kpi = summary->kpis->kpis[summary->chosen.kpis[i]];
		struct pivot *pivot = &summary->cells->pivot;
		if (!pivot_has_values(pivot, kpi->name, false) &&
			pivot->counts.n_runs > pivot->counts.n_ended[VERDICT_FAILED]) {
			fprintf(out, "\nnote: no run has a value of `%s`, which means: %s\n", kpi->name, kpi->help);
		}
	}
}

static bool leaves_behind(const struct summary *summary, size_t point, const struct run_values *run, const void *kpi)
{
	return run->verdict == VERDICT_COMPLETED && run->values[*(const int *)kpi] > 0;
}

const struct run_values *summary_first_behind(const struct summary *summary)
{
	int kpi = kpi_find(summary->kpis, "validators_behind");
	assert(kpi >= 0);
	return summary_select(summary, leaves_behind, &kpi) > 0 ? &summary->runs[summary->cells->noted[0]] : NULL;
}

/* Notes validators that stay behind where this is no violation. The verdict's reason ends with their description. */
static void print_behind(const struct summary *summary, FILE *out)
{
	const struct run_values *first = summary_first_behind(summary);
	if (first == NULL) {
		return;
	}
	int kpi = kpi_find(summary->kpis, "validators_behind");
	size_t n = summary_begin_note(summary, leaves_behind, &kpi, out);
	if (summary->cells->pivot.counts.n_runs > 1) {
		fprintf(out, "%zu of %zu runs leave%s validators behind. In run %zu, ", n, summary->cells->n_named,
			n == 1 ? "s" : "", (size_t)(first - summary->runs));
	}
	fprintf(out, "%s. Further requests do not help, although it is honest and connected (KPI `validators_behind`)\n",
		first->reason);
}

void summary_print_note_lines(const char *lines, FILE *out)
{
	for (; *lines != '\0'; lines += strspn(lines, "\n")) {
		const size_t length = strcspn(lines, "\n");
		fprintf(out, "\nnote: %.*s\n", (int)length, lines);
		lines += length;
	}
}

void summary_notes(const struct summary *summary, FILE *out)
{
	if (summary->stored_notes != NULL) {
		summary_print_note_lines(summary->stored_notes, out);
		return;
	}
	print_behind(summary, out);
	print_run_notes(summary, out);
	summary_idle_notes(summary, out);
	size_t *attacks = memory_zeroed(summary->n_points, sizeof(*attacks));
	for (size_t p = 0; p < summary->n_points; p++) {
		attacks[p] = first_short(summary, p);
	}
	summary_point_notes(summary, has_short_attack, write_short_attack, attacks, out);
	free(attacks);
	print_undefined_kpis(summary, out);
	print_counts(summary, out);
	if (!summary->is_search) { /* a search overloads the system on purpose */
		print_unanswered(summary, out);
		print_undecided(summary, out);
	}
	vote_notes(summary, out);
	print_unlinked(summary, out);
	print_own_retransmission(summary, out);
	print_lost_payload(summary, out);
	print_scaling(summary, out);
	bottleneck_notes(summary, out);
	summary_point_notes(summary, has_too_many_attackers, write_attackers, NULL, out);
	comparison_notes(summary, out);
}

void summary_usual_notes(const struct summary *summary, FILE *out)
{
	summary_open_cells(summary, 0);
	struct summary usual = *summary;
	usual.chosen.n = 0;
	if (scenario_search(usual.file) == NULL && !scenario_is_sampled(usual.file)) {
		struct summary_columns columns;
		summary_find_columns(&usual, &columns);
		summary_note_unseen(&usual, &columns, out);
	}
	limit_notes_print(usual.cells->frame, out);
	summary_notes(&usual, out);
}
