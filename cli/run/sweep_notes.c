#include "sweep_notes.h"

#include "advice/advice.h"
#include "analysis/compare.h"
#include "analysis/pivot.h"
#include "analysis/setup.h"
#include "base/memory.h"
#include "base/text_wrap.h"
#include "lab/point_settings.h"
#include "modules/module_notes.h"
#include "results/repairs.h"
#include "scenarios/as_data.h"

#include <stdlib.h>
#include <string.h>

static void add_unmet_note(const struct sweep_runs *runs, struct note_list *notes)
{
	const uint64_t n = runs->until == NULL ? 0 : stopping_rule_n_unmet(runs->until);
	if (n > 0) {
		note_list_put(notes,
			NOTE("unmet-rule", PHRASE("%llu point%s", (unsigned long long)n, n == 1 ? "" : "s"),
				PHRASE("%lld", (long long)scenario_point(runs->file, 0)->replications)));
	}
}

void print_unmet_note(const struct sweep_runs *runs, FILE *out)
{
	struct note_list notes = {0};
	add_unmet_note(runs, &notes);
	module_notes_add_for(runs->file, &notes);
	note_list_print(&notes, out);
}

void print_wrapped_notes(struct note_list *notes, FILE *out)
{
	struct text_wrapping wrapping;
	note_list_print(notes, text_wrap_begin(&wrapping, out));
	text_wrap_end(&wrapping, 0);
}

/* `with_summary`: also the notes that summary_print prints. */
static void add_notes(
	const struct sweep_runs *runs, const struct results_header *header, bool with_summary, struct note_list *notes)
{
	struct point_settings *settings = header->settings != NULL ? settings_read(header->settings)
															   : settings_of_scenario(runs->file, SETTINGS_FOR_SUMMARY);
	char *lines = memory_copy_text(settings_get(settings, 0, "scenario_notes")), *rest;
	for (const char *line = strtok_r(lines, "\n", &rest); line != NULL; line = strtok_r(NULL, "\n", &rest)) {
		note_list_put(notes, NOTE("scenario", line));
	}
	free(lines);
	settings_destroy(settings);
	module_notes_keep(header);
	module_notes_add(notes);
	module_notes_add_for(runs->file, notes);
	if (with_summary) {
		summary_usual_notes(runs->summary, notes);
	}
	add_unmet_note(runs, notes);
	advice_on_idle_keys(runs->summary, NULL, notes);
}

struct note_list sweep_notes(const struct sweep_runs *runs, const struct results_header *header)
{
	struct note_list notes = {0};
	add_notes(runs, header, true, &notes);
	return notes;
}

bool store_notes(struct journal *journal, const struct note_list *notes, struct results_error *error)
{
	char *texts = note_list_lines(notes, false), *records = note_list_lines(notes, true);
	const bool is_stored = journal_add_notes(journal, texts, records, error);
	free(texts);
	free(records);
	return is_stored;
}

/* Has the table all columns of text that a run of this scenario fills? */
static bool has_texts_of(const struct scenario_file *file, const struct table_schema *schema)
{
	struct run_schemas schemas;
	run_schemas_init(&schemas, file);
	const struct table_schema *wanted = &schemas.tables[TABLE_RUNS];
	bool has_all = true;
	for (size_t i = (size_t)schema_find(wanted, "verdict"); i < wanted->n_columns; i++) {
		has_all &= wanted->columns[i].type != COLUMN_STRING || schema_find_text(schema, wanted->columns[i].name) >= 0;
	}
	run_schemas_finish(&schemas);
	return has_all;
}

bool are_runs_of(const struct scenario_file *file, const struct table_schema *schema, const struct block *runs)
{
	int point = schema_find(schema, "point"), replication = schema_find(schema, "replication");
	bool good = point >= 0 && replication >= 0 && has_texts_of(file, schema);
	for (size_t row = 0; good && row < runs->n_rows; row++) {
		good = (uint64_t)block_get(runs, schema, row, (size_t)point).integer < scenario_n_points(file) &&
			(uint64_t)block_get(runs, schema, row, (size_t)replication).integer <
				(uint64_t)scenario_point(file, 0)->replications;
	}
	return good;
}

/* Prints the summary unless `out` is NULL, and adds the notes that are not printed. False: the runs do not fit. */
static bool summarise(const struct scenario_file *file, struct results_file *results, struct summary_request *request,
	FILE *out, struct note_list *notes)
{
	struct results_error error;
	const struct table_schema *schema;
	const struct block *rows = results_table(results, TABLE_RUNS, &schema, &error);
	int n_changed;
	if (rows == NULL || !are_runs_of(file, schema, rows) ||
		inputs_changed(results_header(results)->inputs, scenario_inputs(file), &n_changed) != NULL) {
		return false;
	}
	char why[256];
	struct run_schemas schemas;
	run_schemas_init(&schemas, file);
	struct summary *summary = summary_create(file, &schemas);
	struct stopping_rule *until = scenario_point(file, 0)->until.n == 0 ? NULL
																		: stopping_rule_create(file, &schemas, why);
	summary_read(summary, schema, rows);
	summary_keep_setup(summary, results_settings(results));
	if (until != NULL) {
		rows = results_stored_runs(results, &schema, &error); /* the sweep has stopped without any estimates */
		stopping_rule_read(until, schema, rows);
	}
	struct summary_columns columns = {0};
	if (out != NULL && summary_columns_read(&columns, &schemas.kpis, request) && summary_arrange(summary, request)) {
		summary_choose(summary, &columns);
		summary_print(summary, request->form, out);
	}
	add_notes(&(struct sweep_runs){file, summary, until}, results_header(results), out == NULL, notes);
	stopping_rule_destroy(until);
	summary_destroy(summary);
	run_schemas_finish(&schemas);
	return true;
}

bool print_summary_of_result(
	const struct scenario_file *file, struct results_file *results, struct summary_request *request, FILE *out)
{
	struct note_list notes = {0};
	const bool fits = summarise(file, results, request, out, &notes);
	if (request->error[0] == '\0') {
		print_wrapped_notes(&notes, request->form >= SUMMARY_JSON ? stderr : out);
	}
	note_list_finish(&notes);
	return fits;
}

/* NULL: the scenario cannot be read, as when its data files are elsewhere. */
static struct scenario_file *read_scenario_again(const char *path, const struct results_file *results)
{
	const struct results_header *header = results_header(results);
	const char *const defaults = results_repairs(results)->defaults;
	struct diagnostics *ignored = diagnostics_create();
	struct scenario_file *file = scenario_parse(
		header->scenario, strlen(header->scenario), path, ".", &defaults, defaults != NULL ? 1 : 0, ignored);
	diagnostics_destroy(ignored);
	return file;
}

bool notes_of_result(const char *path, struct note_list *notes)
{
	struct results_error error;
	struct results_file *results = results_open(path, &error);
	bool is_known = results != NULL && results_header(results)->notes != NULL;
	if (is_known) {
		note_list_read_lines(notes, results_header(results)->notes, results_header(results)->note_records);
	} else if (results != NULL) {
		struct scenario_file *file = read_scenario_again(path, results);
		is_known = file != NULL && summarise(file, results, NULL, NULL, notes);
		scenario_close(file);
	}
	results_close(results);
	return is_known;
}

static void print_setup(const struct compare_request *request, struct results_file *results, FILE *out)
{
	struct results_error error;
	const struct table_schema *schema;
	const struct block *runs = results_table(results, TABLE_RUNS, &schema, &error);
	if (runs == NULL || !frame_fits(schema)) {
		return;
	}
	struct frame *frame = frame_create(schema, runs, results_settings(results));
	bool *selected = memory_zeroed(runs->n_rows, sizeof(*selected));
	const bool has_selection = frame_select(frame, request->where, request->n_where, selected, &error);
	struct setup setup = setup_of(frame, has_selection ? selected : NULL);
	fputs(setup.n > 0 ? "\n" : "", out);
	setup_print(&setup, out);
	setup_finish(&setup);
	free(selected);
	frame_destroy(frame);
}

void print_comparison_notes(const struct compare_request *request, FILE *out)
{
	struct results_error error;
	struct results_file *results = results_open(request->paths[0], &error);
	struct note_list notes = {0};
	if (results != NULL && settings_vary(results_settings(results), "traits.name")) {
		print_setup(request, results, out);
	}
	if (results != NULL) {
		module_notes_keep(results_header(results));
		module_notes_add(&notes);
	}
	note_list_print(&notes, out);
	results_close(results);
}
