#include "reading.h"

#include "apps/readings/readings.h"
#include "csv_number.h"
#include "dates.h"
#include "scenarios/scenario.h"
#include "scenarios/plugin_settings.h"
#include "scenarios/table_statement.h"
#include "sim/columns.h"
#include "tables/groups.h"
#include "tables/meanings.h"
#include "tables/network_tables.h"
#include "tables/participants.h"
#include "tables/source_names.h"
#include "tables/take_columns.h"
#include "workloads/readings_outline.h"

#include <fcntl.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define DIGITS "0123456789"

struct reader {
	const struct sample *sample;
	struct reading *reading;
	FILE *columns, *cells, *counts, *messages;
	struct table_input input;
	struct arena arena;
};

static bool has(const struct reader *reader, const char *argument)
{
	return strstr(reader->sample->arguments, argument) != NULL;
}

static const char *or_none(const char *text)
{
	return text == NULL ? "-" : text;
}

static const char *name_of(const struct heading_unit *unit)
{
	return unit == NULL ? "-" : unit->name;
}

static void put_numbers(FILE *out, const char *name, const double *numbers, size_t n)
{
	for (size_t i = 0; i < n && numbers != NULL; i++) {
		fprintf(out, "%s %.17g%s", i == 0 ? name : "", isnan(numbers[i]) ? NAN : numbers[i], i + 1 == n ? "\n" : "");
	}
}

#define PUT(out, name, ...) \
	put_numbers(out, name, (double[]){__VA_ARGS__}, sizeof((double[]){__VA_ARGS__}) / sizeof(double))

static void put_wholes(FILE *out, const char *name, const uint32_t *numbers, size_t n)
{
	for (size_t i = 0; i < n && numbers != NULL; i++) {
		fprintf(out, "%s %u%s", i == 0 ? name : "", numbers[i], i + 1 == n ? "\n" : "");
	}
}

static void put_texts(FILE *out, const char *name, const char *const *texts, size_t n)
{
	for (size_t i = 0; i < n && texts != NULL; i++) {
		fprintf(out, "%s `%s`%s", i == 0 ? name : "", texts[i], i + 1 == n ? "\n" : "");
	}
}

/* Counts the notes, which stand between semicolons. The text may be NULL. */
static void put_notes(struct reader *reader, const char *text)
{
	for (const char *at = text; at != NULL && *at != '\0'; at = strstr(at + 1, "; ")) {
		reader->reading->n_notes++;
		fprintf(reader->messages, "%s%s", at == text ? text : "", at == text ? "\n" : "");
	}
}

static bool refuse(struct reader *reader, const char *error)
{
	fprintf(reader->messages, "%s\n", error);
	return false;
}

/* Keeps the numbers of an account. */
static void put_account(struct reader *reader, const char *account)
{
	for (const char *at = account; at != NULL && (at = strpbrk(at, DIGITS)) != NULL; at += strspn(at, DIGITS)) {
		fprintf(reader->counts, " %.*s", (int)strspn(at, DIGITS), at);
	}
	fputs(account == NULL ? "" : account, reader->messages);
}

static void put_table(struct reader *reader, const struct csv_table *table)
{
	put_texts(reader->columns, "names", table->column_names, table->n_columns);
	put_texts(reader->columns, "corner", table->corner == NULL ? NULL : &table->corner, 1);
	put_wholes(reader->counts, "lines", table->lines, table->n_rows);
	for (size_t row = 0; row < table->n_rows; row++) {
		put_numbers(reader->cells, "row", table->cells + row * table->n_columns, table->n_columns);
	}
	for (size_t i = 0; i < table->n_columns && table->texts != NULL; i++) {
		put_texts(reader->cells, "texts", table->texts[i], table->n_rows);
	}
}

/* --- Whole tables --- */

static void put_times(struct reader *reader, const struct csv_table *table, const size_t *columns, size_t n)
{
	double *times_s = arena_array(&reader->arena, double, table->n_rows);
	struct column_times times;
	if (times_read(table, &(struct times_request){columns, n, .gaps = has(reader, "gaps")}, times_s, &times)) {
		put_numbers(reader->cells, "times", times_s, table->n_rows);
		PUT(reader->cells, or_none(times.format), times.first_s, times.low_s, times.high_s, times.from_numbers,
			times.has_dates, *times.doubt != '\0');
		put_notes(reader, times.doubt);
	} else if (has(reader, "times")) {
		refuse(reader, times.error);
	}
}

static void put_classes(struct reader *reader, const struct csv_table *table, size_t column)
{
	struct classes classes = {0};
	uint32_t *numbers = arena_array(&reader->arena, uint32_t, table->n_rows);
	classes_compare(&classes, table, column, &reader->arena);
	for (size_t row = 0; row < table->n_rows; row++) {
		numbers[row] = classes_add(&classes, table, row, column, &reader->arena);
	}
	classes_join(&classes, true, &reader->arena);
	for (size_t row = 0; row < table->n_rows; row++) {
		numbers[row] = classes.same[numbers[row]];
	}
	put_wholes(reader->cells, "classes", numbers, table->n_rows);
}

static void put_column(struct reader *reader, const struct csv_table *table, size_t i)
{
	const struct table_column column = table_column(table, i);
	const struct column_profile profile = column_profile(table, i, &(struct name_list){0});
	const char *unreadable = table->unreadable[i];
	char error[256];
	fprintf(reader->columns, "`%s` `%s` `%s`: %s in %s (%s), marks %c %s, ", column.written, column.name, column.stem,
		table_type_names[column.type], name_of(column_sure_unit(table, i)), column.unit_text,
		column.marks.decimal == '\0' ? '-' : column.marks.decimal, or_none(column.marks.thousands));
	PUT(reader->columns, "flags", column.unit_origin, column.gives_units, column.row_units, column.literal,
		column.doubt != NULL, unreadable != NULL, column_blurs_names(table, i, error),
		column_is_label(table, i, &profile));
	PUT(reader->cells, "profile", profile.content, (double)profile.n_values, profile.whole, profile.counts, profile.low,
		profile.high, profile.centre, profile.spread, column_sentinel(table, i, &profile));
	put_notes(reader, column.doubt);
	fprintf(reader->messages, "%s%s", unreadable == NULL ? "" : unreadable, unreadable == NULL ? "" : "\n");
	for (size_t row = 0; row < table->n_rows && has(reader, "wholes"); row++) {
		int64_t whole = -1;
		cell_whole(table, row, i, 1e6, &whole);
		fprintf(reader->cells, "%lld\n", (long long)whole);
	}
	put_classes(reader, table, i);
	if (column.type == TYPE_TIME || has(reader, "times")) {
		put_times(reader, table, &i, 1);
	}
}

static const struct csv_table *read_file(struct reader *reader, struct csv_request request)
{
	struct csv_notes notes;
	request.statement = reader->input.statement;
	const struct csv_table *table = csv_read(&reader->arena, reader->input.path, &request, &notes);
	if (table == NULL) {
		refuse(reader, notes.error);
		return NULL;
	}
	const struct table_types *types = table->types;
	put_notes(reader, notes.note);
	PUT(reader->columns, "form", types->separator, types->header_line, (double)types->n_unnamed,
		types->row_labels != 0);
	for (enum row_fate fate = ROWS_ABOVE; fate < ROW_FATES; fate++) {
		fprintf(reader->counts, "%zu ", types->n_rows[fate]);
	}
	return table;
}

static bool as_table(struct reader *reader)
{
	struct csv_request request = {has(reader, "rows") ? CSV_ROWS : CSV_TABLE, has(reader, "any") ? "*" : NULL,
		has(reader, "gaps"), has(reader, "texts") ? TEXTS_OF_ALL : TEXTS_OF_NAMES};
	const struct csv_table *table = read_file(reader, request);
	if (table == NULL) {
		return false;
	}
	put_table(reader, table);
	for (size_t i = 0; i < table->n_columns && table->column_names != NULL; i++) {
		put_column(reader, table, i);
	}
	if (has(reader, "times") && table->n_columns > 1) {
		put_times(reader, table, (size_t[]){0, 1}, 2);
	}
	return true;
}

/* --- The columns of a plugin --- */

static const char *const plugins[][2] = {{"delays", "delay/any (ms, one way)"}, {"matrix", "delay (ms, round trip)"},
	{"links", "source/from/any (validator)|target/to/any (validator)|[delay/any (ms, one way)]"},
	{"power", "power/stake/weight/hashrate/share/any|@validator/node/id/index"},
	{"signing", "sign/any (us)|@validator/node/id/index"},
	{"arrivals", "time/timestamp/arrival/date/at/any (s, date, ascending)"},
	{"parcels", "length (cm, positive)|width (cm, positive)|weight (kg, positive)"},
	{"labels", "...|label/class/target/y/any (label)"}, {"uptimes", "accepted|uptime (share)"},
	{"ticks",
		"website/site (website)|validator/node (validator)|time (s, date)|status/state (up)|latency (ms, unknown)"}};

static bool check_network(struct reader *reader, const struct csv_table *table, char error[256])
{
	static const char *const regions[] = {"a", "B", "eu-west-1", "use1", "Ap North East 1", "north", "Zürich", "n"};
	const char *way = reader->sample->way;
	for (size_t i = 0; i < sizeof(regions) / sizeof(regions[0]) && table->row_names != NULL; i++) {
		fprintf(reader->columns, "%zu ", region_row(table, regions[i]));
	}
	return (strcmp(way, "matrix") != 0 || regions_matrix_check(table, error)) &&
		(strcmp(way, "delays") != 0 || delay_samples_check(table, error)) &&
		(strcmp(way, "links") != 0 || link_rows_check(table, 4, error));
}

static bool as_plugin(struct reader *reader, const char *columns)
{
	static const char *const names[] = {"ann", "Bob (kg)", "Zürich", "ANN"}, *const numbers[] = {"2", "0", "1", "7"};
	const bool is_matrix = strcmp(reader->sample->way, "matrix") == 0;
	const struct csv_table *table = read_file(
		reader, is_matrix ? (struct csv_request){CSV_MATRIX} : (struct csv_request){CSV_TABLE, columns, true});
	if (table == NULL) {
		return false;
	}
	const char *account = NULL;
	char note[TEXT_NOTES_BYTES], error[256];
	struct columns_request request = {columns, has(reader, "chosen") ? "x" : NULL, "column", NULL, 3, &account};
	if (has(reader, "named") || has(reader, "numbered")) {
		request.sources = source_names_create(has(reader, "named") ? names : numbers, 4, &reader->arena);
	}
	if ((table = columns_take(&reader->arena, table, &request, note, error)) == NULL) {
		return refuse(reader, error);
	}
	put_notes(reader, note);
	put_table(reader, table);
	put_account(reader, account);
	return check_network(reader, table, error) || refuse(reader, error);
}

/* --- Commands --- */

static bool as_participants(struct reader *reader)
{
	const struct participants_request request = {(const char *[]){"x"}, has(reader, "chosen"), has(reader, "scores"),
		has(reader, "confidence"), has(reader, "latencies"), has(reader, "senders"), has(reader, "items")};
	struct participants read;
	if (!participants_read(&reader->input, &request, &read, &reader->arena)) {
		return refuse(reader, reader->input.error);
	}
	const char *const names[] = {"scores", "confidence", "stakes", "ages", "times", "truths"};
	const double *const columns[] = {read.scores, read.confidence, read.stakes, read.ages_s, read.times_s, read.truths};
	for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++) {
		put_numbers(reader->cells, names[i], columns[i], read.n);
	}
	PUT(reader->columns, "dimensions", read.dims);
	put_numbers(reader->cells, "values", read.values, (size_t)read.n * read.dims);
	put_wholes(reader->cells, "items", read.items, read.n);
	put_wholes(reader->cells, "senders", read.senders, read.n);
	put_wholes(reader->counts, "lines", read.lines, read.n);
	return true;
}

static bool as_groups(struct reader *reader)
{
	const char *value = "v", *pair = has(reader, "pair") ? "p" : NULL,
			   *by[] = {"g", has(reader, "unit") ? "unit" : "h"};
	const struct groups_request request = {&value, &pair, by, has(reader, "by") ? 2 : 1};
	struct groups groups;
	if (!groups_read(&reader->input, &request, &groups, &reader->arena)) {
		return refuse(reader, reader->input.error);
	}
	put_texts(reader->columns, "names", groups.names, groups.n_columns);
	put_texts(reader->columns, "chosen", (const char *[]){value, or_none(pair), by[0], by[1]}, 4);
	put_texts(reader->cells, "groups", groups.cells, groups.n_rows * groups.n_columns);
	put_numbers(reader->cells, "values", groups.values, groups.n_rows);
	return true;
}

/* --- The workload `readings` --- */

static void put_items(struct reader *reader, const struct readings_data *data)
{
	for (const struct reading_row *row = data->rows; row < data->rows + data->n_rows; row++) {
		const size_t n = row->n_reports, n_values = n * data->dims, first = row->first * data->dims;
		PUT(reader->cells, "time and truth", row->time_s, row->truth);
		fprintf(reader->counts, "%u ", row->line);
		put_numbers(reader->cells, " values", data->values + first, n_values + data->app.n_features);
		put_wholes(reader->cells, " senders", data->senders == NULL ? NULL : data->senders + row->first, n);
		put_numbers(reader->cells, " claims", data->claims == NULL ? NULL : data->claims + row->first, n);
		put_numbers(reader->cells, " parts", data->part_claims == NULL ? NULL : data->part_claims + first, n_values);
		put_numbers(reader->cells, " ages", data->ages_s == NULL ? NULL : data->ages_s + row->first, n);
		for (size_t i = 0; i < n_values && data->gaps != NULL; i++) {
			fputc('0' + data->gaps[first + i], reader->cells);
		}
	}
}

static void put_workload(struct reader *reader, const void *settings)
{
	const struct readings_data *data = data_of(settings);
	const struct readings_outline outline = readings_outline(settings);
	for (size_t i = 0; i < data->table->n_columns; i++) {
		const struct column_use *use = &data->uses[i];
		fprintf(reader->columns, "`%s`: %s in %s, %d%d%d\n", data->table->column_names[i], or_none(use->role),
			or_none(use->converted_to), use->as_names, use->as_numbers, use->times != NULL);
	}
	put_texts(reader->columns, "quantity", (const char *[]){data->quantity, outline.unit}, 2);
	put_texts(reader->columns, "sources", outline.sources, outline.n_sources);
	put_texts(reader->columns, "features", data->app.feature_names, outline.n_features);
	put_texts(reader->columns, "classes", outline.classes, outline.n_classes);
	PUT(reader->columns, "flags", data->timed, data->is_series, outline.may_be_classes, outline.has_truth,
		data->facts.has_gaps);
	PUT(reader->cells, "range, span and errors", outline.low, outline.high, outline.span_s, outline.max_error,
		((const struct readings *)settings)->common.absolute_row);
	PUT(reader->counts, "counts", (double)outline.n_training, (double)outline.n_items, (double)data->facts.n_items,
		(double)outline.n_reports, (double)outline.n_fewest_reports, (double)data->facts.n_partial_vectors);
	put_numbers(reader->cells, "scales", data->facts.feature_scales, outline.n_features);
	put_numbers(reader->cells, "noise", data->facts.feature_scales, outline.n_features); /* as for attacks */
	put_items(reader, data);
}

static bool as_workload(struct reader *reader)
{
	char text[1024], *said = NULL;
	size_t size = 0;
	snprintf(text, sizeof(text), "protocol: none\nworkload: {kind: readings, data: data.csv, %s}\n%s%s",
		reader->sample->arguments, has(reader, "target") ? "validators: 1\n" : "",
		has(reader, "raw") ? "predictor: {kind: external, command: cat, raw: on}\n" : "");
	struct diagnostics *diagnostics = diagnostics_create();
	struct scenario_file *file = scenario_parse(text, strlen(text), "case", ".", NULL, 0, diagnostics);
	FILE *out = open_memstream(&said, &size);
	diagnostics_print(diagnostics, out);
	fclose(out);
	for (char *rest = said; rest != NULL;) {
		const char *line = strsep(&rest, "\n");
		if (strncmp(line, "case:", 5) == 0 && (file == NULL || strstr(line, ": note: workload") != NULL)) {
			fprintf(reader->input.notes, "%s\n", line);
		}
	}
	free(said);
	diagnostics_destroy(diagnostics);
	if (file == NULL) {
		return false;
	}
	put_workload(reader, scenario_point(file, 0)->workload.settings);
	put_account(reader, scenario_table_accounts(file));
	scenario_close(file);
	return true;
}

/* --- Single texts --- */

static bool as_heading(struct reader *reader, const char *text)
{
	const struct heading heading = heading_read(text);
	char word[32];
	fprintf(reader->columns, "%s in %s (%s): %s ", heading.letters, name_of(heading.unit), heading.multiple,
		heading_meaning(text));
	for (unsigned i = 0; i < heading.n_words; i++) {
		fprintf(reader->columns, "%d/%d ", heading.starts[i + 1], heading.aside[i]);
	}
	PUT(reader->columns, "flags", heading.way, heading.bracketed, heading.may_be_minutes,
		heading_matches(&heading, "delay"), heading_identifies(&heading));
	for (enum dimension dimension = UNIT_TIME; dimension <= UNIT_BANDWIDTH; dimension++) {
		fputs(heading_has_unknown_unit(&heading, dimension, word) ? word : "-", reader->columns);
	}
	return true;
}

static void put_moment(struct reader *reader, const char *text, const struct date_form *form)
{
	struct moment moment;
	const enum date_fit fit = date_read(text, form, &moment);
	if (fit != DATE_OTHER_FORM) {
		fprintf(reader->cells, "%s `%s` ", form->format, moment.unknown_zone);
		PUT(reader->cells, "date", fit, (double)moment.seconds, moment.fraction, moment.has_date, moment.has_zone);
	}
}

static bool as_cell(struct reader *reader, const char *text)
{
	const char *format = reader->sample->arguments;
	struct written_number number;
	double value;
	fprintf(reader->columns, "%s `%s` `%s` ", cell_meaning(text), cell_as_setting(text, "", &reader->arena),
		cell_as_setting(text, "ms", &reader->arena));
	PUT(reader->columns, "flags", csv_is_value(text, true), csv_is_value(text, false), csv_is_nearly_value(text),
		csv_may_be_thousands(text), date_is_usual(text, true), date_is_usual(text, false),
		date_unknown_field(text) != NULL, csv_minus_replace(arena_strdup(&reader->arena, text)));
	PUT(reader->cells, "duration", duration_read(text, &value) ? value : NAN);
	for (size_t i = 0; i < 4; i++) {
		const struct number_marks marks = {".,.," [i], (const char *[]) { ",", ".", "’", "\xc2\xa0" }[i]};
		PUT(reader->cells, "plain", csv_number(text, ".,\0,"[i], &value) ? value : NAN);
		if (number_split(text, i < 2 ? NULL : "kr", &number)) {
			PUT(reader->cells, number.unit, number_value(&number, marks, &value) ? value : NAN, number.attached);
		}
	}
	put_moment(reader, text, &(struct date_form){format, .stated = true});
	for (const struct date_form *form = date_forms; form->format != NULL; form++) {
		put_moment(reader, text, form);
	}
	return true;
}

/* --- The whole --- */

const char *sample_read_request(char *line, struct sample *sample)
{
	char *table = strstr(line, " | ");
	assert(table != NULL);
	*table = '\0';
	sample->form = sample->columns = "";
	char *form = strstr(line, " --form "), *columns = strstr(line, " --columns ");
	if (form != NULL) {
		*form = '\0';
		sample->form = form + strlen(" --form ");
	}
	if (columns != NULL) {
		*columns = '\0';
		sample->columns = columns + strlen(" --columns ");
	}
	sample->way = strsep(&line, " ");
	sample->arguments = line == NULL ? "" : line;
	return table + strlen(" | ");
}

static void write_file(const char *path, const char *text, size_t n_bytes)
{
	const int file = open(path, O_WRONLY | O_CREAT, 0600); /* emptying the file first is much slower */
	if (file < 0 || write(file, text, n_bytes) != (ssize_t)n_bytes || ftruncate(file, (off_t)n_bytes) != 0) {
		abort();
	}
	close(file);
}

static bool read_sample(struct reader *reader)
{
	const char *way = reader->sample->way, *text = reader->sample->text, *truths = strchr(text, '\f');
	if (strcmp(way, "cell") == 0 || strcmp(way, "heading") == 0) {
		return *way == 'c' ? as_cell(reader, text) : as_heading(reader, text);
	}
	write_file(reader->input.path, text, strcspn(text, "\f"));
	if (strcmp(way, "readings") == 0) {
		write_file("truth.csv", truths == NULL ? "" : truths + 1, truths == NULL ? 0 : strlen(truths + 1));
		return as_workload(reader);
	}
	for (size_t i = 0; i < sizeof(plugins) / sizeof(plugins[0]); i++) {
		if (strcmp(way, plugins[i][0]) == 0) {
			return as_plugin(reader, plugins[i][1]);
		}
	}
	if (strcmp(way, "table") == 0) {
		return as_table(reader);
	}
	if (strcmp(way, "eval") != 0 && strcmp(way, "stats") != 0) {
		return refuse(reader, "this way of reading is unknown");
	}
	return *way == 'e' ? as_participants(reader) : as_groups(reader);
}

void reading_init(struct reading *reading, const struct sample *sample)
{
	size_t sizes[READING_PARTS], n_bytes = 0;
	char *notes = NULL;
	FILE *parts[READING_PARTS];
	*reading = (struct reading){0};
	for (size_t i = 0; i < READING_PARTS; i++) {
		parts[i] = open_memstream(&reading->parts[i], &sizes[i]);
	}
	struct reader reader = {sample, reading, parts[PART_COLUMNS], parts[PART_CELLS], parts[PART_COUNTS],
		parts[PART_MESSAGES], {"data.csv", open_memstream(&notes, &n_bytes)}};
	if (*sample->columns != '\0' || *sample->form != '\0') {
		reader.input.statement = table_statement_parse(*sample->columns == '\0' ? NULL : sample->columns,
			*sample->form == '\0' ? NULL : sample->form, &reader.arena, reader.messages);
		reading->is_refused = reader.input.statement == NULL;
	}
	reading->is_refused = reading->is_refused || !read_sample(&reader);
	fclose(reader.input.notes);
	for (const char *at = notes; (at = strchr(at, '\n')) != NULL; at++) {
		reading->n_notes++;
	}
	fputs(notes, reader.messages);
	fclose(reader.messages);
	static const char *const before_numbers[] = {"line ", "ignoring "};
	for (size_t i = 0; i < 2; i++) {
		for (const char *at = reading->parts[PART_MESSAGES]; (at = strstr(at, before_numbers[i])) != NULL;) {
			at += strlen(before_numbers[i]);
			fprintf(reader.counts, "%.*s", (int)strspn(at, DIGITS), at);
		}
	}
	for (size_t i = 0; i < PART_MESSAGES; i++) {
		fclose(parts[i]);
	}
	free(notes);
	arena_finish(&reader.arena);
}

void reading_finish(struct reading *reading)
{
	for (size_t i = 0; i < READING_PARTS; i++) {
		free(reading->parts[i]);
	}
}
