/* The targets for texts that people write. */
#include "fixture.h"
#include "fuzz.h"
#include "reading.h"
#include "sweep/sweep.h"

#include "base/claim_form.h"
#include "results/where.h"
#include "scenarios/as_data.h"
#include "scenarios/scenario.h"
#include "tables/csv.h"

#include <stdlib.h>
#include <string.h>

#define POINTS_MAX 64

/* A short text may rightly ask for a million points, whose check would count as a hang. */
WRAP(bool, sweep_read, struct arena *arena, const struct tree *root, struct sweep *out, struct diagnostics *diagnostics)
{
	const bool is_read = __real_sweep_read(arena, root, out, diagnostics);
	if (is_read && out->n_points > POINTS_MAX) {
		diagnostics_add(diagnostics, "input", "sweep", "the sweep is too large for fuzzing");
		return false;
	}
	return is_read;
}

/* Does what `synod check` does. The value of a --set may follow a form feed. */
bool fuzz_scenarios(char *input, size_t n_bytes)
{
	const char *end = strchr(input, '\f'), *set = end == NULL ? NULL : end + 1;
	struct diagnostics *diagnostics = diagnostics_create();
	struct scenario_file *file = scenario_parse(
		input, end == NULL ? n_bytes : (size_t)(end - input), "input", ".", &set, set != NULL, diagnostics);
	const bool is_accepted = file != NULL;
	diagnostics_print(diagnostics, stdout);
	diagnostics_json(diagnostics, &(struct json){.out = stdout});
	if (is_accepted) {
		scenario_print(file, 0, stdout);
		scenario_json(file, scenario_n_points(file) - 1, &(struct json){.out = stdout});
	}
	scenario_close(file);
	diagnostics_destroy(diagnostics);
	return is_accepted;
}

/* The input is like a line of stored_tables.txt without escapes, or else it is a whole file of any bytes. */
bool fuzz_tables(char *input, size_t n_bytes)
{
	if (strstr(input, " | ") == NULL) {
		struct arena arena = {0};
		struct csv_notes notes;
		write_bytes("whole.csv", input, n_bytes);
		const bool is_read = csv_read(&arena, "whole.csv", &(struct csv_request){CSV_TABLE, "*", true}, &notes) != NULL;
		arena_finish(&arena);
		remove("whole.csv");
		return is_read;
	}
	static struct sample sample;
	struct reading reading;
	snprintf(sample.text, sizeof(sample.text), "%s", sample_read_request(input, &sample));
	reading_init(&reading, &sample);
	reading_finish(&reading);
	return !reading.is_refused;
}

/* The lines are a claim's `that`, `margin` and `in`, and two conditions of its `where`. */
bool fuzz_conditions(char *input, size_t n_bytes)
{
	char *lines[5]; /* each has its own memory, whose ends the sanitizers watch */
	for (size_t i = 0; i < 5; i++) {
		lines[i] = strdup(input == NULL ? "" : strsep(&input, "\n"));
	}
	struct condition condition;
	struct claim_form form;
	if (condition_parse(lines[0], &condition) && condition.sign[0] != '\0') {
		condition_holds(&condition, 1);
	}
	const bool is_claim = claim_form_read(&form, lines[0], lines[1], lines[2], "", false) == NULL ||
		claim_form_read(&form, lines[0], lines[1], lines[2], "", true) == NULL;

	static const struct column columns[] = {{"size", COLUMN_INT, "bytes"}, {"delay", COLUMN_REAL, "s"},
		{"rate", COLUMN_REAL, "1/s"}, {"bandwidth", COLUMN_REAL, "bit/s"}, {"attacks.0.fraction", COLUMN_REAL, ""},
		{"protocol", COLUMN_STRING, ""}};
	const struct table_schema schema = {sizeof(columns) / sizeof(*columns), columns};
	const char *const texts[] = {"raft", "[0, 1]", "{kind: pbft, view_timeout: 5 ms}", lines[1]};
	struct block runs = {0};
	struct results_error error;
	size_t *rows = NULL;
	for (int64_t i = 0; i < 16; i++) {
		const union cell real = {.real = (double)i / 50};
		block_append(
			&runs, &schema, (union cell[]){{.integer = i * 1024}, real, real, real, real, {.string = texts[i % 4]}});
	}
	runs_where(&runs, &schema, (const char *[]){lines[3], lines[4]}, *lines[4] == '\0' ? 1 : 2, &rows, &error);
	free(rows);
	block_finish(&runs);
	for (size_t i = 0; i < 5; i++) {
		free(lines[i]);
	}
	return is_claim;
}
