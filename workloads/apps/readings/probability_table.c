/* The keys `probabilities` and `probability_of`: reports with a probability for each class.
 *
 * While a table of sources is read, a report is one number that names its place in the table. The code that groups, replaces
 * and repeats reports therefore needs to know nothing of vectors. */
#include "readings.h"

#include "base/unicode.h"
#include "tables/take_columns.h"
#include "workloads/probabilities.h"

#include <ctype.h>
#include <math.h>
#include <string.h>

#define KEY "probability_of"

static bool are_wanted(const struct table_keys *keys)
{
	return keys->probabilities == CLASSES_AUTO ? keys->probability_of.n > 0 : keys->probabilities == CLASSES_ON;
}

bool probabilities_check_keys(struct table_reader *reader)
{
	const struct table_keys *keys = reader->keys;
	const size_t n = keys->probability_of.n;
	if (n == 0 && !are_wanted(keys)) {
		return true;
	}
	if (keys->classes == CLASSES_OFF || keys->vector != 1) {
		return reader_refuse(reader, keys->vector != 1 ? "vector" : "classes",
			"does not fit reports with class probabilities: remove the key");
	}
	if (keys->target != NULL) {
		return n == 0 ||
			reader_refuse(reader, KEY, "describes a table of sources: for models, set `probabilities: on` instead");
	}
	if (n == 0) {
		return reader_refuse(reader, "probabilities",
			"needs `" KEY "`, the classes whose probabilities the table has, or a `target` for models");
	}
	struct name_index seen = {0};
	for (size_t c = 0; c < n; c++) {
		name_index_add(&seen, keys->probability_of.names[c], &reader->scratch);
	}
	return (seen.n == n && n <= CLASSES_MAX) ||
		reader_refuse(reader, KEY, "must name each class once, and at most %d", CLASSES_MAX);
}

/* --- Columns --- */

struct probability_heading {
	const char *source; /* NULL: the heading ends with no class */
	size_t class;
};

static bool is_separator(char c)
{
	return strchr("_ .:-/", c) != NULL;
}

/* Splits `a_cat`, `cat` or `p0`. The longest class counts, so that `a_not_safe` is not about `safe`. */
static struct probability_heading split_heading(struct table_reader *reader, const char *heading, bool in_any_case)
{
	const struct name_list *classes = &reader->keys->probability_of;
	for (size_t at = 0; heading[at] != '\0'; at++) {
		const bool begins_word = at == 0 || is_separator(heading[at - 1]) ||
			(isalpha((unsigned char)heading[at - 1]) && isdigit((unsigned char)heading[at]));
		for (size_t c = 0; c < classes->n && begins_word; c++) {
			if (strcmp(heading + at, classes->names[c]) == 0 ||
				(in_any_case && at > 0 && unicode_same_folded(heading + at, classes->names[c]))) {
				char *source = arena_strdup(&reader->scratch, heading);
				source[at > 0 && is_separator(heading[at - 1]) ? at - 1 : at] = '\0';
				return (struct probability_heading){source, c};
			}
		}
	}
	return (struct probability_heading){0};
}

/* A whole heading such as `Cat` names a class in any letter case, unless longer headings name classes. */
static void match_whole_headings(const struct table_reader *reader, struct probability_heading *headings)
{
	const struct name_list *classes = &reader->keys->probability_of;
	for (size_t i = 0; i < reader->table->n_columns; i++) {
		if (headings[i].source != NULL && *headings[i].source != '\0') {
			return;
		}
	}
	for (size_t c = 0; c < classes->n; c++) {
		bool is_found = false;
		for (size_t i = 0; i < reader->table->n_columns; i++) {
			is_found = is_found || (headings[i].source != NULL && headings[i].class == c);
		}
		for (size_t i = 0; i < reader->table->n_columns && !is_found; i++) {
			if (!reader->used[i] && headings[i].source == NULL &&
				unicode_same_folded(reader->table->column_names[i], classes->names[c])) {
				headings[i] = (struct probability_heading){"", c};
			}
		}
	}
}

/* Finds the one column of a source and a class. */
static bool take_column(struct table_reader *reader, const struct probability_heading *headings,
	struct probability_heading wanted, size_t *column)
{
	const struct excerpt source = excerpt(wanted.source),
						 class = excerpt(reader->keys->probability_of.names[wanted.class]);
	size_t n = 0;
	for (size_t i = 0; i < reader->table->n_columns; i++) {
		if (headings[i].source != NULL && headings[i].class == wanted.class &&
			strcmp(headings[i].source, wanted.source) == 0) {
			*column = i;
			reader_use(reader, i, "probability");
			n++;
		}
	}
	return n == 1 ||
		reader_refuse(reader, KEY,
			"needs one column such as `%s%s%s`, but the table has %zu: correct the headings, or name their beginnings in `%s`",
			source.text, *source.text == '\0' ? "" : "_", class.text, n, reader->row_is_report ? "value" : "sources");
}

bool probabilities_take_columns(struct table_reader *reader, size_t *reports, struct name_index *sources)
{
	const struct table_keys *keys = reader->keys;
	const struct csv_table *table = reader->table;
	const size_t n = keys->probability_of.n, n_named = reader->row_is_report ? keys->value != NULL : keys->sources.n;
	struct probability_heading *headings = arena_array(&reader->scratch, struct probability_heading, table->n_columns);
	for (size_t i = 0; i < n_named; i++) {
		name_index_add(sources, reader->row_is_report ? keys->value : keys->sources.names[i], reader->arena);
	}
	for (size_t i = 0; i < table->n_columns; i++) {
		const char *heading = reader->used[i] ? "" : table->column_names[i];
		headings[i] = split_heading(reader, heading, false);
		if (headings[i].source == NULL) {
			headings[i] = split_heading(reader, heading, true);
		}
	}
	match_whole_headings(reader, headings);
	for (size_t i = 0; i < table->n_columns; i++) {
		reader->use.columns[i].reason = "its heading names no source and class";
		if (headings[i].source != NULL && n_named == 0) {
			name_index_add(sources, headings[i].source, reader->arena);
		}
	}
	if (sources->n == 0) {
		return reader_refuse(reader, KEY,
			"no heading ends with a class, as `a_%s` would. If each source has one column, name only the class of this column",
			excerpt(keys->probability_of.names[0]).text);
	}
	if (sources->n > 1 && reader->row_is_report) {
		return reader_refuse(reader, KEY, "the headings with classes begin with %s: choose one in `value`",
			reader_some_names(sources->names, sources->n).text);
	}
	if (name_index_find(sources, "") != NO_NAME && !reader->row_is_report) {
		return reader_refuse(
			reader, KEY, "a heading names a class but no source: set `source` and `item` if each row has one report");
	}
	size_t *columns = reader->probability_columns = arena_array(&reader->scratch, size_t, sources->n * n);
	for (size_t i = 0; i < sources->n; i++) {
		for (size_t c = 0; c < n; c++) {
			if (!take_column(
					reader, headings, (struct probability_heading){sources->names[i], c}, &columns[i * n + c])) {
				return false;
			}
		}
		reports[i] = columns[i * n];
	}
	return true;
}

void probabilities_choose_classes(struct table_reader *reader, size_t *reports, size_t n, size_t truth)
{
	reader_choose_classes(reader, NULL, 0, truth);
	assert(reader->has_classes);
	if (reader->probability_columns == NULL) {
		reader->probability_columns = reports;
	}
	for (size_t i = 0; i < n * reader->keys->probability_of.n; i++) {
		reader->use.columns[reader->probability_columns[i]].as_numbers = true;
	}
}

/* --- Reports --- */

/* Writes the i-th report of a row in the order of `probability_of`, and after a single entry the rest. NaN: it is missing. */
static bool read_report(struct table_reader *reader, size_t row, size_t i, double *report)
{
	const struct csv_table *table = reader->table;
	const uint32_t n = (uint32_t)reader->keys->probability_of.n;
	const size_t *columns = reader->probability_columns + i * n;
	uint32_t n_missing = 0;
	double sum = 0;
	for (uint32_t c = 0; c < n; c++) {
		n_missing += cell_is_missing(table, row, columns[c], &reader->keys->missing, false);
	}
	if (n_missing == n) {
		report[0] = real_nan();
		return true;
	}
	for (uint32_t c = 0; c < n; c++) {
		char room[32];
		report[c] = cell_number(table, row, columns[c]);
		sum += report[c];
		if (!(report[c] >= 0 && report[c] <= 1 + PROBABILITIES_EXACT)) {
			const char *text = cell_name(table, row, columns[c], room);
			return reader_refuse(reader, "data",
				"%s, column `%s`: a probability must be a number from 0 to 1, but is %s. Correct it, or leave the whole report empty",
				row_place(table, row).text, excerpt(table->column_names[columns[c]]).text,
				*text == '\0' ? "missing" : excerpt(text).text);
		}
	}
	if (n == 1) {
		report[1] = fmax(1 - sum, 0);
		return true;
	}
	return probabilities_accept(report, n) ||
		reader_refuse(reader, "data",
			"%s, columns `%s` to `%s`: the probabilities have the sum %g, and not 1. Correct them, or name all classes in `" KEY
			"`",
			row_place(table, row).text, excerpt(table->column_names[columns[0]]).text,
			excerpt(table->column_names[columns[n - 1]]).text, sum);
}

bool probabilities_locate(struct table_reader *reader, size_t row, size_t i, double *value)
{
	double report[CLASSES_MAX];
	const bool good = read_report(reader, row, i, report);
	*value = good && !isnan(report[0]) ? (double)(row * reader->table->n_columns + i) : real_nan();
	return good;
}

/* The truth's spelling of a boolean, such as 1 for `true`. */
static const char *as_in_truth(const struct name_index *truths, const char *name)
{
	const char *words = cell_is_one_of(name, WORDS_TRUE) ? WORDS_TRUE : WORDS_FALSE;
	for (uint32_t c = 0; c < truths->n && cell_is_one_of(name, words) && name_index_find(truths, name) == NO_NAME;
		 c++) {
		if (cell_is_one_of(truths->names[c], words)) {
			return truths->names[c];
		}
	}
	return name;
}

/* Adds the classes of `probability_of` to those of the truth, and writes the number of each. */
static bool number_classes(struct table_reader *reader, uint32_t *numbers)
{
	const struct name_list *listed = &reader->keys->probability_of;
	const struct items_data *facts = &reader->data->facts;
	struct name_index *all = &reader->classes.names, ordered = {0}, found = {0};
	for (size_t c = 0; c < listed->n; c++) {
		numbers[c] = name_index_add(
			all, listed->n <= 2 ? as_in_truth(all, listed->names[c]) : listed->names[c], reader->arena);
	}
	if (all->n == 1) {
		name_index_add(all, "other", reader->arena);
	}
	if (all->n <= CLASSES_MAX && !reader_finish_classes(reader, 0)) {
		return false;
	}
	for (uint32_t c = 0; c < facts->n_classes; c++) {
		name_index_add(&ordered, facts->class_names[c], &reader->scratch);
	}
	for (size_t c = 0; c < listed->n && facts->n_classes > 0; c++) {
		const char *name = all->names[reader->classes.same[numbers[c]]];
		numbers[c] = name_index_find(&ordered, name);
		name_index_add(&found, name, &reader->scratch);
	}
	if (listed->n == 1) {
		numbers[1] = numbers[0] == 0;
	}
	return (found.n == listed->n && facts->n_classes == (listed->n == 1 ? 2 : listed->n)) ||
		reader_refuse(reader, KEY, "must name each class, or one of two, but together with the truth there are %s",
			reader_some_names(all->names, all->n).text);
}

bool probabilities_fill(struct table_reader *reader, size_t n_values)
{
	struct readings_data *data = reader->data;
	uint32_t numbers[CLASSES_MAX] = {0};
	double listed[CLASSES_MAX] = {0}, ordered[CLASSES_MAX];
	if (!number_classes(reader, numbers)) {
		return false;
	}
	const uint32_t n = data->facts.n_classes, dims = are_wanted(reader->keys) ? n : 1;
	double *values = arena_array(reader->arena, double, n_values *dims);
	for (size_t at = 0; at < n_values; at++) {
		const size_t place = (size_t)data->values[at];
		read_report(reader, place / reader->table->n_columns, place % reader->table->n_columns, listed);
		for (uint32_t c = 0; c < n; c++) {
			ordered[numbers[c]] = listed[c];
		}
		if (dims == 1) {
			ordered[0] = probabilities_class(ordered, n);
		}
		memcpy(values + at * dims, ordered, dims * sizeof(*values));
	}
	data->values = values;
	return true;
}

static uint32_t n_classes(const void *settings)
{
	return data_of(settings)->facts.n_classes;
}

void probabilities_describe(struct table_reader *reader)
{
	struct readings_data *data = reader->data;
	if (are_wanted(reader->keys)) {
		assert(data->facts.n_classes >= 2);
		data->facts.has_probabilities = true;
		data->facts.low = 0;
		data->facts.high = 1;
		data->dims = data->facts.n_classes;
		data->app.dims = n_classes;
		data->app.summary = probabilities_class;
		data->app.aggregator = "mean";
	}
	if (reader->keys->probabilities != CLASSES_AUTO ||
		reader->keys->probability_of.n > 0) { /* also for a sweep of both */
		data->app.app.shown_kpis = "decided,accuracy,macro_f1,shift,live_error,latency_mean_s,messages_per_item";
	}
}
