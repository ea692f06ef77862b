#include "sweep_notes.h"

#include "analysis/compare.h"
#include "base/memory.h"
#include "base/text_wrap.h"
#include "lab/point_settings.h"
#include "scenarios/as_data.h"
#include "summary/comparison_notes.h"

#include <stdlib.h>
#include <string.h>

#define BEGINNING "note: "

void print_unmet_note(const struct sweep_runs *runs, FILE *out)
{
	const uint64_t n = runs->until == NULL ? 0 : stopping_rule_n_unmet(runs->until);
	if (n > 0) {
		fprintf(out,
			"\n" BEGINNING
			"%llu point%s reached the maximum of %lld replications before `replications.until` was satisfied\n",
			(unsigned long long)n, n == 1 ? "" : "s", (long long)scenario_point(runs->file, 0)->replications);
	}
}

void print_note_lines(const char *lines, FILE *out)
{
	struct text_wrapping wrapping;
	summary_print_note_lines(lines, text_wrap_begin(&wrapping, out));
	text_wrap_end(&wrapping, 0);
}

/* Leaves only the text of each note, on a line of its own. */
static void remove_note_marks(char *text)
{
	char *to = text, *rest;
	for (const char *line = strtok_r(text, "\n", &rest); line != NULL; line = strtok_r(NULL, "\n", &rest)) {
		line += strncmp(line, BEGINNING, strlen(BEGINNING)) == 0 ? strlen(BEGINNING) : 0;
		const size_t length = strlen(line);
		memmove(to, line, length);
		to[length] = '\n';
		to += length + 1;
	}
	*to = '\0';
}

/* `with_summary`: also the notes that summary_print prints. */
static char *note_lines(const struct sweep_runs *runs, const struct results_header *header, bool with_summary)
{
	char *text = NULL;
	size_t n_bytes;
	FILE *out = must(open_memstream(&text, &n_bytes));
	struct point_settings *settings = header->settings != NULL ? settings_read(header->settings)
															   : settings_of_scenario(runs->file, SETTINGS_FOR_SUMMARY);
	fputs(settings_get(settings, 0, "scenario_notes"), out);
	settings_destroy(settings);
	if (with_summary) {
		summary_usual_notes(runs->summary, out);
	}
	print_unmet_note(runs, out);
	struct diagnostics *idle_keys = diagnostics_create();
	summary_remarks(runs->summary, idle_keys);
	for (size_t i = 0; diagnostics_text(idle_keys, i) != NULL; i++) {
		fprintf(out, "%s\n", diagnostics_text(idle_keys, i));
	}
	diagnostics_destroy(idle_keys);
	fputc('\n', out);
	fclose(out);
	remove_note_marks(must(text));
	return text;
}

char *sweep_notes(const struct sweep_runs *runs, const struct results_header *header)
{
	return note_lines(runs, header, true);
}

/* Is each row a run of the scenario? A table of points may have changed since the file was written. */
static bool are_runs_of(const struct scenario_file *file, const struct table_schema *schema, const struct block *runs)
{
	int point = schema_find(schema, "point"), replication = schema_find(schema, "replication");
	bool good = point >= 0 && replication >= 0 && schema_find(schema, "verdict") >= 0 &&
		schema_find(schema, "verdict_reason") >= 0 && schema_find(schema, "digest") >= 0;
	for (size_t row = 0; good && row < runs->n_rows; row++) {
		good = (uint64_t)block_get(runs, schema, row, (size_t)point).integer < scenario_n_points(file) &&
			(uint64_t)block_get(runs, schema, row, (size_t)replication).integer <
				(uint64_t)scenario_point(file, 0)->replications;
	}
	return good;
}

/* Prints the summary unless `out` is NULL, and returns the notes that are not printed. NULL: the runs do not fit. */
static char *summarise(
	const struct scenario_file *file, struct results_file *results, struct summary_request *request, FILE *out)
{
	struct results_error error;
	const struct table_schema *schema;
	const struct block *rows = results_table(results, TABLE_RUNS, &schema, &error);
	int n_changed;
	if (rows == NULL || !are_runs_of(file, schema, rows) ||
		inputs_changed(results_header(results)->inputs, scenario_inputs(file), &n_changed) != NULL) {
		return NULL;
	}
	char why[256];
	struct run_schemas schemas;
	run_schemas_init(&schemas, file);
	struct summary *summary = summary_create(file, &schemas);
	struct stopping_rule *until = scenario_point(file, 0)->until.n == 0 ? NULL
																		: stopping_rule_create(file, &schemas, why);
	summary_read(summary, schema, rows);
	if (until != NULL) {
		stopping_rule_read(until, schema, rows);
	}
	struct summary_columns columns = {0};
	if (out != NULL && summary_columns_read(&columns, &schemas.kpis, request)) {
		summary_choose(summary, &columns);
		summary_print(summary, request->form, out);
	}
	char *notes = note_lines(&(struct sweep_runs){file, summary, until}, results_header(results), out == NULL);
	stopping_rule_destroy(until);
	summary_destroy(summary);
	run_schemas_finish(&schemas);
	return notes;
}

bool print_summary_of_result(
	const struct scenario_file *file, struct results_file *results, struct summary_request *request, FILE *out)
{
	char *notes = summarise(file, results, request, out);
	if (notes == NULL) {
		return false;
	}
	print_note_lines(request->error[0] == '\0' ? notes : "", request->form == SUMMARY_LATEX ? stderr : out);
	free(notes);
	return true;
}

/* NULL: the scenario cannot be read, as when its data files are elsewhere. */
static struct scenario_file *read_scenario_again(const char *path, const struct results_header *header)
{
	const char *const defaults = "defaults=0.1";
	const bool lacks_defaults = strncmp(header->synod_version, "0.1.", strlen("0.1.")) == 0;
	struct diagnostics *ignored = diagnostics_create();
	struct scenario_file *file = scenario_parse(
		header->scenario, strlen(header->scenario), path, ".", &defaults, lacks_defaults ? 1 : 0, ignored);
	diagnostics_destroy(ignored);
	return file;
}

char *notes_of_result(const char *path)
{
	struct results_error error;
	struct results_file *results = results_open(path, &error);
	char *notes = NULL;
	if (results != NULL && results_header(results)->notes != NULL) {
		notes = memory_copy_text(results_header(results)->notes);
	} else if (results != NULL) {
		struct scenario_file *file = read_scenario_again(path, results_header(results));
		notes = file == NULL ? NULL : summarise(file, results, NULL, NULL);
		scenario_close(file);
	}
	results_close(results);
	return notes;
}

void print_comparison_notes(const struct compare_request *request, FILE *out)
{
	struct results_error error;
	struct results_file *results = results_open(request->paths[0], &error);
	if (results != NULL && results_header(results)->settings != NULL) {
		comparison_notes_of_result(request, results, results_settings(results), out);
	} else if (results != NULL) {
		struct scenario_file *file = read_scenario_again(request->paths[0], results_header(results));
		struct point_settings *traits = file == NULL ? NULL : settings_of_scenario(file, SETTINGS_FOR_SUMMARY);
		comparison_notes_of_result(request, results, traits, out);
		settings_destroy(traits);
		scenario_close(file);
	}
	results_close(results);
}
