/* The table of the limits of a search, and notes on those that a reader must not take at face value. */
#include "analysis/limit_table.h"

#include "analysis/paper_table.h"
#include "analysis/setup.h"
#include "base/memory.h"
#include "base/note_list.h"
#include "base/text_wrap.h"
#include "json_writer.h"
#include "results/where.h"
#include "statistics/search_limits.h"
#include "study_sentences.h"
#include "table_parts.h"
#include "tables.h"

#include <math.h>
#include <stdlib.h>

#define NOTES_MAX 8

static const char *status_of(const struct limit *limit)
{
	if (limit->n_contradicting > 0) {
		return "contradictory";
	}
	if (limit->n_never == limit->n || limit->n_always == limit->n) {
		return limit->n_never > 0 ? "never holds" : "always holds";
	}
	return limit->n_never + limit->n_always > 0 ? "partly outside" : "found";
}

/* Adds a value of the key. People see infinite ones as "> 32000". */
static void add_value(
	struct grid *rows, const struct limits *limits, const struct limit *limit, struct cell_names names, double value)
{
	struct grid_cell *cell = grid_number(rows, CELL_NUMBER, names, isinf(value) ? (double)NAN : value);
	const char *sign = "";
	if (isinf(value)) {
		bool holds_at_end = (value > 0) == limits->search.largest;
		static const char *const signs[2][2] = {{"< ", "<= "}, {"> ", ">= "}};
		sign = signs[value > 0][holds_at_end];
		value = value > 0 ? limit->most : limit->least;
	}
	if (!isnan(value)) {
		char text[2 * LABEL_MAX], nodes[LABEL_MAX];
		snprintf(text, sizeof(text), fabs(value) >= 1e3 && fabs(value) < 1e12 ? "%s%.0f" : "%s%.4g", sign, value);
		if (strcmp(names.json, "limit") == 0 || strcmp(names.json, "fails_at") == 0) {
			text_append(text, sizeof(text), "%s", limit_nodes_words(limit, value, nodes));
		}
		cell_show(cell, text);
	}
}

/* Adds the most frequent reason why the next value failed. People see `unclear` if the runs contradict each other. */
static void add_cause(struct grid *rows, const struct limit *limit)
{
	static const char *const causes[SEARCH_OUTCOMES] = {"", "condition", "queue", "verdict", "unfinished"};
	size_t most = SEARCH_HOLDS;
	for (size_t i = SEARCH_MISSES; i < SEARCH_OUTCOMES; i++) {
		most = limit->ended_by[i] > limit->ended_by[most] ? i : most;
	}
	struct grid_cell *cell = grid_text(rows, CELL_WORDS, NAMED("cause", "cause", "cause"), causes[most]);
	if (limit->n_contradicting > 0) {
		cell_show(cell, "unclear");
	}
}

static void add_settings(struct grid *rows, const struct limits *limits, size_t part, bool for_people)
{
	for (size_t f = 0; f < limits->frame->n_factors; f++) {
		const struct factor *factor = &limits->frame->factors[f];
		const char *level = factor->levels[factor->of_row[limits->grouping.part_row[part]]];
		char buffer[LABEL_MAX];
		const char *shown = grouping_part_value(&limits->grouping, part, f, buffer);
		struct cell_names names = {shown == NULL ? NULL : factor->name, factor->key, factor->key};
		if ((limits->grouping.key_bits >> f & 1) != 0) {
			continue;
		}
		if (factor->ascends && !for_people) {
			grid_number(rows, CELL_NUMBER, names, strtod(level, NULL));
		} else {
			grid_text(rows, CELL_SETTING, names, for_people && shown != NULL ? shown : level);
		}
	}
}

static void add_limits(struct grid *rows, const struct limits *limits, bool for_people)
{
	bool has_troubles = false;
	for (size_t part = 0; part < limits->grouping.n_parts; part++) {
		has_troubles |= limits->of_part[part].troubles != 0;
	}
	for (size_t part = 0; part < limits->grouping.n_parts; part++) {
		const struct limit *limit = &limits->of_part[part];
		grid_row(rows);
		add_settings(rows, limits, part, for_people);
		grid_number(rows, CELL_COUNT, NAMED("n", "n", "n"), (double)limit->n);
		bool outside = isinf(limit->lowest) && limit->lowest == limit->highest;
		add_value(rows, limits, limit, NAMED("limit", "limit", "limit"), outside ? limit->lowest : limit->value.mean);
		const struct interval ends = for_people && limit->lowest == limit->highest ? NO_ESTIMATE : limit->value;
		add_value(rows, limits, limit, NAMED("95 % low", "low", "low"), ends.low);
		add_value(rows, limits, limit, NAMED("high", "high", "high"), ends.high);
		add_value(rows, limits, limit, NAMED("lowest", "lowest", "lowest"), outside ? (double)NAN : limit->lowest);
		add_value(rows, limits, limit, NAMED("highest", "highest", "highest"), outside ? (double)NAN : limit->highest);
		add_value(rows, limits, limit, NAMED("fails at", "fails_at", "fails_at"), limit->fails_at);
		add_cause(rows, limit);
		grid_text(rows, CELL_WORDS, NAMED(NULL, "status", "status"), status_of(limit));
		struct grid *each = grid_inner(rows, "replications");
		for (size_t i = 0; i < limit->n; i++) {
			grid_row(each);
			grid_number(each, CELL_NUMBER, NAMED(.json = "limit"), limit->of_replications[i]);
		}
		char troubles[256] = "";
		gaps_list(limit->troubles, troubles, sizeof(troubles));
		grid_text(
			rows, CELL_WORDS, NAMED(has_troubles ? "runs within the limit" : NULL, "troubles", "troubles"), troubles);
	}
}

static const char *written(const struct limits *limits, double value, char out[VALUE_MAX])
{
	if (!value_written(out, value, limits->factor->unit)) {
		snprintf(out, VALUE_MAX, "%.10g", value);
	}
	return out;
}

/* Adds a note on n replications of a part. */
static void say(const struct limits *limits, size_t part, size_t n, struct note_record note, struct note_list *notes)
{
	const struct part_name name = grouping_part_name(&limits->grouping, part);
	const size_t n_all = limits->of_part[part].n;
	note_list_add(notes, note.words,
		PHRASE("%s%s%s%s", name.text, name.text[0] == '\0' ? "" : ": ",
			n < n_all ? PHRASE("in %zu of %zu replications, ", n, n_all) : "", note.text));
}

static void add_doubts(const struct limits *limits, size_t part, struct note_list *notes)
{
	const struct limit *limit = &limits->of_part[part];
	const bool largest = limits->search.largest;
	char a[VALUE_MAX], b[VALUE_MAX];
	if (limit->n_contradicting > 0) {
		const int64_t *run = limits->frame->run;
		say(limits, part, limit->n_contradicting,
			NOTE("contradictory-search",
				PHRASE("%s (run %lld)", written(limits, limits->values[limit->failed_row], a),
					(long long)run[limit->failed_row]),
				PHRASE("%s (run %lld)", written(limits, limits->values[limit->held_row], b),
					(long long)run[limit->held_row]),
				largest ? "below" : "above"),
			notes);
		return;
	}
	if (limit->n_never > 0) {
		const char *advice = limit->n_empty > 0
			? "over 10 % of the items were closed without a value, and are treated as unserved. If gaps in the data cause "
			  "this, lower `workload.min_reports`, since a wider range cannot help"
			: "extend the range, or relax the condition";
		say(limits, part, limit->n_never,
			NOTE("never-holds", written(limits, largest ? limit->least : limit->most, a), advice), notes);
	}
	if (limit->n_always > 0) {
		say(limits, part, limit->n_always,
			NOTE("always-holds", written(limits, largest ? limit->most : limit->least, a)), notes);
	}
}

static void add_notes(const struct limits *limits, struct note_list *notes)
{
	size_t n_doubtful = 0;
	for (size_t part = 0; part < limits->grouping.n_parts; part++) {
		if (strcmp(status_of(&limits->of_part[part]), "found") != 0 && n_doubtful++ < NOTES_MAX) {
			add_doubts(limits, part, notes);
		}
	}
	if (n_doubtful > NOTES_MAX) {
		note_list_put(notes,
			NOTE("dropped-notes",
				PHRASE("%zu more cases have no clear limit, so do not rely on their values. The column `status` of "
					   "`synod stats --csv` gives the reason for each",
					n_doubtful - NOTES_MAX)));
	}
	if (limits->hidden_overload > 0) {
		note_list_put(notes, NOTE("hidden-overload", limits_excess_words(limits).text));
	}
}

static void print_for_people(const struct limits *limits, FILE *latex, FILE *out)
{
	const struct search_keys *search = &limits->search;
	struct grid rows = {0};
	add_limits(&rows, limits, true);
	char title[1024];
	snprintf(title, sizeof(title), limits->factor->unit[0] != '\0' ? "%s %s (%s)" : "%s %s",
		search->largest ? "largest" : "smallest", search->key, limits->factor->unit);
	text_append(title, sizeof(title), " while %s%s%s", search->condition.sign[0] == '\0' ? "the run's verdict is " : "",
		search->written, limits->watches_queue ? " and the queue does not grow" : "");
	fprintf(out, "%s\n\n", title);
	grid_print(&rows, title, latex, out);
	fprintf(out,
		"\nlimit: mean over n replications, with Student's t interval. fails at: mean of the next values that were run. cause: why "
		"they failed most often.%s\n",
		limits_quorum_caveat(limits));
}

static void print_json(const struct limits *limits, struct json *json)
{
	struct grid rows = {0};
	add_limits(&rows, limits, false);
	json_begin(json, "search", '{');
	json_text(json, limits->search.largest ? "largest" : "smallest", limits->search.key);
	json_text(json, "unit", limits->factor->unit);
	json_text(json, "while", limits->search.written);
	json_end(json, '}');
	grid_print_json(&rows, json, "limits");
}

int limits_print(
	const struct frame *frame, const struct compare_request *request, FILE *out, struct results_error *error)
{
	struct limits limits;
	if (!frame_searches(frame, &limits.search)) {
		return REFUSAL(error, COMPARE_NEEDS_KPI);
	}
	if (!limits_init(&limits, frame, request->where, request->n_where, error)) {
		return WRONG_REQUEST;
	}
	const bool is_sampled = frame_samples(frame);
	struct results_error unranked = {0};
	if (request->format == COMPARE_JSON) {
		struct json json = {out, false};
		json_begin(&json, NULL, '{');
		print_json(&limits, &json);
		if (is_sampled) {
			limit_influence_print(frame, request, &json, out, &unranked);
		}
		json_output_end(&json);
	} else if (request->format == COMPARE_CSV) {
		struct grid rows = {0};
		add_limits(&rows, &limits, false);
		grid_print_csv(&rows, out);
	} else if (request->format == COMPARE_WORDS) {
		limit_sentences(&limits, out);
	} else {
		char verdicts[CAVEATS_BYTES] = "";
		print_for_people(&limits, request->latex, out);
		struct note_list notes = {0};
		add_notes(&limits, &notes);
		note_list_print(&notes, out);
		pivot_caveats(&limits.grouping.pivot, CAVEATS_OF_RUNS | CAVEATS_BRIEF, verdicts, sizeof(verdicts));
		fputs(verdicts[0] == '\0' ? "" : "\n", out);
		grid_print_note(verdicts, request->latex, out);
		if (is_sampled && request->latex == NULL) {
			fputc('\n', out);
			if (limit_influence_print(frame, request, NULL, out, &unranked) != 0) {
				fprintf(out, "note: %s\n", unranked.text);
			}
		}
	}
	limits_finish(&limits);
	return 0;
}

void limit_table_print(const struct frame *frame, struct json *json, FILE *out)
{
	struct limits limits;
	struct results_error ignored; /* a shard may have no runs */
	if (limits_init(&limits, frame, NULL, 0, &ignored)) {
		if (json != NULL) {
			print_json(&limits, json);
		} else {
			struct text_wrapping wrapping;
			print_for_people(&limits, NULL, text_wrap_begin(&wrapping, out));
			text_wrap_end(&wrapping, 0);
		}
		limits_finish(&limits);
	}
}

/* The columns from `limit` to `fails at` have the key's unit. Finishes the grid. */
static struct text_table table_with_units(struct grid *rows, const char *unit)
{
	size_t column_of_counts = 0;
	for (size_t i = 0; i < rows->n_cells && rows->cells[i].kind != CELL_COUNT; i++) {
		column_of_counts += rows->cells[i].names.heading != NULL;
	}
	struct text_table table = grid_as_text(rows);
	for (size_t c = column_of_counts + 1; c < table.n_columns && unit[0] != '\0'; c++) {
		char *heading = table.headings[c].text, text[LABEL_MAX];
		if (table.headings[c].kind == TEXT_NUMBER) {
			snprintf(text, sizeof(text), "%s (%s)", heading, unit);
			table.headings[c].text = memory_copy_text(text);
			free(heading);
		}
	}
	return table;
}

void limit_table_print_paper(const struct frame *frame, const char *title, FILE *out)
{
	struct limits limits;
	struct results_error ignored;
	if (!limits_init(&limits, frame, NULL, 0, &ignored)) {
		return;
	}
	const struct search_keys *search = &limits.search;
	char caption[1024];
	snprintf(caption, sizeof(caption), "%.500sThe %s value of %s at which %s%s%s.", title,
		search->largest ? "largest" : "smallest", search->key,
		search->condition.sign[0] == '\0' ? "the run's verdict is " : "", search->written,
		limits.watches_queue ? " and the queue does not grow" : "");
	char notes[CAVEATS_BYTES] =
		"The limit is the mean over n replications, with its 95 % confidence interval (Student's "
		"t), and the lowest and highest limit among them. The condition fails at the next value that "
		"was run, most often for the given cause. A limit with a sign of inequality lies at or beyond an "
		"end of the searched range, and a dash stands for no value.";
	text_append(notes, sizeof(notes), "%s", limits_quorum_caveat(&limits));
	pivot_caveats(&limits.grouping.pivot, CAVEATS_OF_RUNS | CAVEATS_BRIEF, notes, sizeof(notes));
	struct grid rows = {0};
	add_limits(&rows, &limits, true);
	struct text_table table = table_with_units(&rows, strcmp(limits.factor->unit, "1") == 0 ? "" : limits.factor->unit);
	char whole[sizeof(caption) + SETUP_BYTES] = "";
	text_append(whole, sizeof(whole), "%s", caption);
	setup_describe(frame, whole, sizeof(whole));
	paper_table_print(&table, whole, caption, notes, out);
	limits_finish(&limits);
}

void limit_notes(const struct frame *frame, struct note_list *notes)
{
	struct limits limits;
	struct results_error ignored;
	if (limits_init(&limits, frame, NULL, 0, &ignored)) {
		add_notes(&limits, notes);
		limits_finish(&limits);
	}
}
