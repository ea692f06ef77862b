/* See first_difference.h.
 *
 * The option `--first` looks for the event at which two runs diverge, but skips differences that have no effect of
 * their own. For example, an added attack usually appears only when it first changes a value or a message, and not
 * when it is announced or sets a timer. */
#include "first_difference.h"

#include "stored_run.h"
#include "verify_changes.h"

#include "argument_errors.h"
#include "base/for_python.h"
#include "base/memory.h"
#include "base/text.h"

#include <inttypes.h>
#include <stdlib.h>

/* --- The search --- */

/* The latest mark that a repetition has sent. */
struct reading {
	struct repetition repetition;
	struct event_mark mark; /* with ALL_MARKS: the run has ended */
	union cell *numbers;
	size_t capacity;
};

static bool read_mark(struct reading *side, bool only_data)
{
	do {
		if (fread(&side->mark, sizeof(side->mark), 1, side->repetition.pipe) != 1) {
			side->mark = (struct event_mark){.first_event = ALL_MARKS};
			return false;
		}
		if (side->mark.n_numbers > 0) {
			side->numbers = memory_grow(side->numbers, sizeof(*side->numbers), side->mark.n_numbers, &side->capacity);
			side->mark.n_numbers = (uint32_t)fread(
				side->numbers, sizeof(*side->numbers), side->mark.n_numbers, side->repetition.pipe);
		}
	} while (only_data && !side->mark.is_data);
	return true;
}

/* Reads both sides up to their next difference. The place is ALL_MARKS if there is none. */
static struct parting next_parting(struct reading sides[2], const struct diff_rules *rules, bool only_data)
{
	const struct reading *a = &sides[0], *b = &sides[1];
	while (read_mark(&sides[0], only_data) + read_mark(&sides[1], only_data) > 0) {
		const uint64_t n = a->mark.n_numbers;
		if (a->mark.hash != b->mark.hash || n != b->mark.n_numbers) {
			const uint64_t first = a->mark.first_event == ALL_MARKS ? b->mark.first_event : a->mark.first_event;
			return (struct parting){{first, first}};
		}
		if (a->mark.is_unused || b->mark.is_unused) {
			continue; /* if the other run reads these numbers, their effect shows in a later step */
		}
		for (uint64_t k = 0; k < n; k++) {
			const union cell x = a->numbers[k], y = b->numbers[k];
			if (x.integer != y.integer && !diff_tolerates(rules, x.real, y.real)) {
				return (struct parting){{a->mark.first_event, b->mark.first_event}, k, n, {x, y}};
			}
		}
	}
	return (struct parting){{ALL_MARKS, ALL_MARKS}};
}

/* Attacks and defaults may use all rows of a table, so a changed cell can act before its own item arrives. */
static void compare_repetitions(struct first_difference *first, const struct diff *diff, struct reading sides[2])
{
	first->parting = next_parting(sides, &diff->rules, false);
	if (first->has_other_data && !sides[0].mark.is_data) {
		const struct parting in_data = next_parting(sides, &diff->rules, true);
		first->has_earlier = in_data.n_numbers > 0;
		first->parting = first->has_earlier ? in_data : first->parting;
	}
	for (size_t s = 0; s < 2; s++) {
		first->repeats[s] = repetition_end(&sides[s].repetition);
		first->lacks_versions[s] = sides[s].repetition.lacks_versions;
		free(sides[s].numbers);
	}
}

/* Repeats both runs up to the marks that differ, and takes the first of their events that differ. Without such marks, the
 * words for the first event tell what the scenarios have. */
static void describe_parting(struct first_difference *first, struct repetition sides[2])
{
	struct event_words *events = first->events;
	for (size_t s = 0; s < 2; s++) {
		repetition_begin(&sides[s], first->is_in_trace ? first->parting.events_i[s] : 0);
	}
	do {
		for (size_t s = 0; s < 2; s++) {
			first->is_in_trace &= fread(&events[s], sizeof(events[s]), 1, sides[s].pipe) == 1;
		}
	} while (first->is_in_trace && first->parting.n_numbers == 0 && events[0].hash == events[1].hash);
	repetition_end(&sides[0]);
	repetition_end(&sides[1]);
}

static bool is_earlier(const struct diff_table *a, const struct diff_table *b)
{
	if (a->runs[0] != b->runs[0]) {
		return a->runs[0] < b->runs[0];
	}
	return a->item != b->item ? (uint64_t)a->item < (uint64_t)b->item : a->step < b->step; /* no item comes last */
}

static void examine_inputs(
	struct first_difference *first, struct repetition *repetition, const char *inputs, const char *other_inputs)
{
	for (struct stored_input input = {inputs}; stored_input_next(&input, repetition->path);) {
		const bool is_code = has_ending(input.name, ".lua .py .pickle") || strstr(input.name, ".source.txt") != NULL;
		first->has_other_data |= !is_code && other_inputs != NULL && strstr(other_inputs, input.digest) == NULL;
		first->lacks_input |= !input.is_found;
		repetition->has_inputs_beside |= input.is_beside;
	}
}

static bool has_other_attacks_or_faults(const struct diff *diff)
{
	for (const struct diff_setting *setting = diff->settings; setting < diff->settings + diff->n_settings; setting++) {
		if (strncmp(setting->key, "attacks.", strlen("attacks.")) == 0 ||
			strncmp(setting->key, "faults.", strlen("faults.")) == 0) {
			return true;
		}
	}
	return false;
}

/* Repeats the run of both files, and compares the traces. Returns false if a run cannot be repeated. */
static bool search_traces(
	struct first_difference *first, const struct diff *diff, const char *const paths[2], bool skips_side_effects)
{
	struct reading sides[2];
	for (size_t s = 0; s < 2; s++) {
		sides[s] = (struct reading){{paths[s], first->runs[s], first->has_tolerance, skips_side_effects}};
		examine_inputs(first, &sides[s].repetition, diff->sides[s].header->inputs, diff->sides[1 - s].header->inputs);
		repetition_begin(&sides[s].repetition, ALL_MARKS);
	}
	compare_repetitions(first, diff, sides);
	const bool both_repeat = first->repeats[0] && first->repeats[1];
	first->is_in_trace = both_repeat && first->parting.events_i[0] != ALL_MARKS;
	if (both_repeat) {
		describe_parting(first, (struct repetition[]){sides[0].repetition, sides[1].repetition});
	}
	return both_repeat;
}

void first_difference_find(struct first_difference *first, const struct diff *diff, const char *const paths[2])
{
	assert(diff->n_tables > 0);
	*first = (struct first_difference){
		{diff->tables[0].runs[0], diff->tables[0].runs[1]}, .has_tolerance = diff->rules.has_tolerance};
	if (diff->has_other_seeds) {
		return;
	}
	const bool skips_side_effects = has_other_attacks_or_faults(diff);
	if (search_traces(first, diff, paths, skips_side_effects) && skips_side_effects && !first->is_in_trace) {
		search_traces(first, diff, paths, false); /* the events that were left out may be the only difference */
	}
	for (const struct diff_table *table = diff->tables; table < diff->tables + diff->n_tables; table++) {
		if (!first->is_in_trace && strcmp(table->name, "runs") != 0 &&
			(first->table == NULL || is_earlier(table, first->table))) {
			first->table = table;
		}
	}
}

/* --- Output --- */

/* Why the cause may lie elsewhere than the traces show. Empty: no reason is known. */
static const char *caveat_of(const struct first_difference *first)
{
	const struct event_words *a = &first->events[0], *b = &first->events[1];
	const bool is_number = first->parting.n_numbers > 0;
	if (!first->repeats[0] || !first->repeats[1]) {
		return "";
	}
	if (first->lacks_input) {
		return "A script or data file has changed or disappeared since the result was made, so the repeated runs may not show the original difference.";
	}
	if (first->has_earlier) {
		return "This is the first difference in the input data. The runs already differ at an earlier step, possibly because that step uses all rows of the data file.";
	}
	if (a->is_data && is_number && first->is_in_trace) {
		return "";
	}
	if (first->has_other_data && first->is_in_trace) {
		return "A data file has changed. Models, attacks and defaults may use all of its rows, so the cause may be in the row of another item.";
	}
	if (a->follows_attacks && (a->has_probing_attack || b->has_probing_attack)) {
		return "An attack chooses its values by testing them against the scorer and the aggregator, so a change in either of these can appear first in the attacker's report.";
	}
	if (a->has_validation || b->has_validation) {
		return "The cause may also be in the values within the rounds of `validation`, which traces do not record.";
	}
	if (a->has_rewards || b->has_rewards) {
		return "The cause may also be in the rewards, which traces do not record.";
	}
	if (first->has_tolerance && !is_number) {
		return "The cause may also be in the contents of messages, which are not compared if a tolerance is given.";
	}
	return first->is_in_trace
		? ""
		: "The cause may be in a value that is computed only for a KPI, such as the extra call of the aggregator for `shift`. Traces do not record these values.";
}

static void print_event(const struct event_words *event, char side)
{
	if (isnan(event->time_s)) {
		printf("  %c: the run has ended. ", side);
	} else {
		printf("  %c: %.12g ms, %s%s%s: ", side, event->time_s * 1000, event->node, event->node[0] == '\0' ? "" : ", ",
			event->step);
	}
	text_print_line(stdout, event->details, strlen(event->details));
	putchar('\n');
}

static void print_place(const struct first_difference *first)
{
	const struct event_words *event = &first->events[0];
	printf("Run %" PRId64, first->runs[0]);
	if (first->runs[0] != first->runs[1]) {
		printf(" (%" PRId64 " in B)", first->runs[1]);
	}
	if (first->parting.n_numbers == 0) {
		puts(
			" first differs at the following events. If their times differ, the earlier event is missing or comes later in the other run.");
		print_event(&first->events[0], 'A');
		print_event(&first->events[1], 'B');
		return;
	}
	printf(" first differs at %.12g ms: item %.0f, ", event->time_s * 1000, event->item);
	if (first->parting.n_numbers > 1) {
		printf("component %" PRIu64 " of ", first->parting.number_i);
	}
	const char *relation = event->is_of_sender ? " of " : " at ";
	printf("the %s%s%s: ", event->step, event->node[0] == '\0' ? "" : relation, event->node);
	changes_print_values((enum column_type[]){COLUMN_REAL, COLUMN_REAL}, first->parting.numbers);
}

/* Names the tables that show the steps of this workload, if a file lacks one of them. */
static void print_helpful_tables(const struct diff *diff)
{
	const struct point_settings *settings = results_settings(diff->sides[0].file);
	const char *tables[3] = {"transactions", "leaders"};
	if (schema_find(diff->sides[0].schema, "rounds_over_bound") >= 0) { /* only a training has this KPI */
		tables[0] = "rounds";
		tables[1] = "gradients";
	} else if (settings_get(settings, 0, "aggregator.kind")[0] != '\0') {
		tables[0] = "decisions";
		tables[1] = "predictions";
	}
	const char *rewards = settings_get(settings, 0, "rewards.kind");
	tables[2] = rewards[0] != '\0' && strcmp(rewards, "none") != 0 ? "rewards" : NULL;
	const size_t n = tables[2] == NULL ? 2 : 3;
	bool lacks_one = false;
	for (size_t i = 0; i < 2 * n; i++) {
		const struct results_file *file = diff->sides[i % 2].file;
		const enum table_id id = results_find_table(file, tables[i / 2]);
		lacks_one |= id == TABLE_NONE || results_schema(file, id) == NULL;
	}
	if (lacks_one) {
		fputs("To locate the difference more exactly, run both scenarios with `record: [", stdout);
		print_some(tables, n);
		puts("]`.");
	}
}

void first_difference_print(const struct first_difference *first, const struct diff *diff, const char *const paths[2])
{
	putchar('\n');
	if (diff->has_other_seeds) {
		puts("The seeds differ, so the runs diverge at their first random number.");
		return;
	}
	for (size_t s = 0; s < 2; s++) {
		if (first->lacks_versions[s]) {
			printf("Run %" PRId64
				   " of %s cannot be repeated, because its code needs other versions of the installed software.\n",
				first->runs[s], paths[s]);
		} else if (!first->repeats[s]) {
			printf(
				FOR_CALLER(
					"Run %" PRId64
					" of %s cannot be repeated. This needs the original versions of synod and of any modules, the original "
					"scripts and data in the current folder or next to the result, and `[[--allow-external|allow_external=True]]` for external programs.\n"),
				first->runs[s], paths[s]);
		}
	}
	if (first->is_in_trace) {
		print_place(first);
	} else if (first->repeats[0] && first->repeats[1]) {
		printf("The traces of run %" PRId64
			   " show no difference: its events, reports, scores and aggregates are equal.\n",
			first->runs[0]);
	}
	if (caveat_of(first)[0] != '\0') {
		puts(caveat_of(first));
	}
	if (first->table != NULL) {
		printf("The recorded tables first differ in `%s`: ", first->table->name);
		changes_print_cell(first->table);
		puts("Tables do not record the order of events, so this may follow from a difference in another item or step.");
	} else if (!first->is_in_trace) {
		puts("No recorded table shows where the runs diverge.");
	}
	if (!first->is_in_trace) {
		print_helpful_tables(diff);
	}
}

void first_difference_write(const struct first_difference *first, struct json *json)
{
	json_begin(json, "first", '{');
	json_text(json, "found_in", first->is_in_trace ? "trace" : first->table != NULL ? first->table->name : "");
	json_text(json, "caveat", caveat_of(first));
	for (size_t s = 0; s < 2; s++) {
		const struct event_words *event = &first->events[s];
		json_begin(json, s == 0 ? "a" : "b", '{');
		json_whole(json, "run", first->runs[s]);
		json_formatted(json, "repeats", "%s", first->repeats[s] ? "true" : "false");
		if (first->is_in_trace) {
			json_numbers(json, {"time_s", event->time_s}, {"item", event->item});
			json_text(json, "node", event->node);
			json_text(json, "step", event->step);
			json_text(json, "details", event->details);
		}
		if (first->is_in_trace && first->parting.n_numbers > 0) {
			json_numbers(json, {"index", first->parting.number_i}, {"value", first->parting.numbers[s].real});
		}
		json_end(json, '}');
	}
	json_end(json, '}');
}
