/* The keys `fault_labels` and `faulty_sources`, which say which reports of a table were faulty.
 *
 * The result is one flag for each report. Only the measurements of detection read these flags, so no label can change a
 * score or a decision. A label that is misread would silently change all these measurements, so doubts are errors. */
#include "source_reader.h"

#include "tables/csv.h"
#include "tables/take_columns.h"
#include "workloads/readings_outline.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#define KEY "fault_labels"
#define FAULT_CODE_MAX 255 /* codes may be the bits of a byte */

/* What one column of labels has shown so far. Rows count from 1, and 0 stands for none. */
struct label_column {
	size_t column;
	size_t sound_row; /* its first label of a sound report */
	size_t flag_row;  /* its first label such as 1 or `true` */
	size_t name_row;  /* its first name of a kind of fault */
};

/* --- Columns --- */

/* Is `name` the first or the last word of `heading`, as `a` is in `label_a` and `a_fault`? */
static bool mentions(const char *heading, const char *name)
{
	static const char separators[] = "_-. :";
	const size_t n = strlen(name), length = strlen(heading);
	if (n == 0 || n >= length) {
		return false;
	}
	const bool begins = strncmp(heading, name, n) == 0 && strchr(separators, heading[n]) != NULL;
	return begins || (strcmp(heading + length - n, name) == 0 && strchr(separators, heading[length - n - 1]) != NULL);
}

static bool is_about(const struct csv_table *table, size_t labels, size_t reports)
{
	return mentions(table_column(table, labels).stem, table_column(table, reports).stem);
}

static bool has_label_word(const struct csv_table *table, size_t column)
{
	const struct heading heading = table_heading(table, column);
	return heading_has_word(&heading, WORDS_FAULT_LABEL);
}

bool readings_may_label_faults(const struct csv_table *table, size_t column, const struct column_profile *profile)
{
	const bool has_codes = profile->whole && profile->low >= -1 && profile->high <= FAULT_CODE_MAX;
	return (profile->content == CONTENT_NAMES || (profile->content == CONTENT_NUMBERS && has_codes)) &&
		has_label_word(table, column);
}

/* Among votes, a heading such as `svm_label` is a source like `knn`. Among measurements, it cannot be one. */
static bool accompanies(const struct source_reader *own, size_t column, const size_t *others, size_t n_others)
{
	const struct csv_table *table = own->reader->table;
	const struct heading heading = table_heading(table, column);
	bool does = heading_has_only(&heading, WORDS_FAULT_LABEL "|" WORDS_BESIDE_FAULT_LABEL);
	for (size_t i = 0; i < n_others && !does; i++) {
		const struct column_profile *other = &own->reader->profiles[others[i]];
		const bool may_be_vote = other->whole && other->low >= -1 && other->high <= FEW_VALUES_MAX;
		does = (other->content == CONTENT_NUMBERS && !may_be_vote) || is_about(table, column, others[i]);
	}
	return does;
}

void labels_leave_out_unnamed(struct source_reader *own)
{
	struct table_reader *reader = own->reader;
	const struct csv_table *table = reader->table;
	size_t *plain = arena_array(&reader->scratch, size_t, own->n_columns), n_plain = 0;
	for (size_t i = 0; i < own->n_columns; i++) {
		plain[n_plain] = own->reports[i];
		n_plain += !has_label_word(table, own->reports[i]);
	}
	if (n_plain == 0) {
		return; /* the sources may be annotators, such as `label_1` and `label_2` */
	}
	const char **names = arena_array(&reader->scratch, const char *, own->n_columns);
	size_t n_kept = 0, n_names = 0;
	for (size_t i = 0; i < own->n_columns; i++) {
		const size_t column = own->reports[i];
		if (readings_may_label_faults(table, column, &reader->profiles[column]) &&
			accompanies(own, column, plain, n_plain)) {
			reader->use.columns[column] = (struct column_use){.reason = "it seems to hold labels"};
			reader->used[column] = true;
			names[n_names++] = table->column_names[column];
		} else {
			own->reports[n_kept++] = column;
		}
	}
	own->n_columns = n_kept;
	if (n_names > 0 && reader->keys->fault_labels.n == 0) {
		reader_note(reader,
			"ignoring columns that look like labels, unless you list them in `sources`: %s. If they say which reports "
			"were faulty, list them in `" KEY "`",
			reader_some_names(names, n_names).text);
	}
}

bool labels_take_columns(struct source_reader *own)
{
	struct table_reader *reader = own->reader;
	const struct name_list *names = &reader->keys->fault_labels;
	own->labels = names->n == 0 ? NULL : arena_array(&reader->scratch, struct label_column, names->n);
	for (size_t i = 0; i < names->n; i++) {
		if (!reader_take(reader, KEY, names->names[i], &own->labels[i].column)) {
			return false;
		}
		reader_use(reader, own->labels[i].column, ROLE_FAULT_LABEL);
	}
	return true;
}

bool labels_check_columns(const struct source_reader *own)
{
	struct table_reader *reader = own->reader;
	const struct csv_table *table = reader->table;
	const size_t n = reader->keys->fault_labels.n;
	if (n > 0 && n != own->n_columns) {
		const char **names = arena_array(&reader->scratch, const char *, own->n_columns);
		for (size_t i = 0; i < own->n_columns; i++) {
			names[i] = table->column_names[own->reports[i]];
		}
		return reader_refuse(reader, KEY, "names %zu column%s, but needs one for each column of reports: %s", n,
			n == 1 ? "" : "s", reader_some_names(names, own->n_columns).text);
	}
	for (size_t i = 0; i < n; i++) {
		const size_t labels = own->labels[i].column;
		for (size_t k = 0; k < n && !is_about(table, labels, own->reports[i]); k++) {
			if (is_about(table, labels, own->reports[k])) {
				return reader_refuse(reader, KEY,
					"`%s` seems to belong to `%s`, but has the place of `%s`: list the labels in the order of the sources",
					excerpt(table->column_names[labels]).text, excerpt(table->column_names[own->reports[k]]).text,
					excerpt(table->column_names[own->reports[i]]).text);
			}
		}
	}
	return true;
}

/* --- Cells --- */

enum label { LABEL_EMPTY, LABEL_SOUND, LABEL_FLAG, LABEL_NAME, LABEL_UNKNOWN };

/* The key `missing` concerns the values, so it does not apply here. Its 0 or -1 would otherwise erase labels. */
static enum label label_of(const struct csv_table *table, size_t row, size_t column)
{
	const char *text = csv_text(table, row, column);
	double number = cell_number(table, row, column);
	if (isnan(number) && text != NULL && *text != '\0' && text[strspn(text, "0123456789")] == '\0') {
		number = strtod(text, NULL); /* the column is stated to have classes */
	}
	if (!isnan(number)) {
		if (number == 0) {
			return LABEL_SOUND;
		}
		return number > 0 && number <= FAULT_CODE_MAX && number == floor(number) ? LABEL_FLAG : LABEL_UNKNOWN;
	}
	if (text == NULL) {
		return cell_is_missing(table, row, column, &(struct name_list){0}, true) ? LABEL_EMPTY : LABEL_UNKNOWN;
	}
	if (cell_is_one_of(text, WORDS_FALSE "|" WORDS_SOUND)) {
		return LABEL_SOUND;
	}
	if (*text == '\0' || cell_is_one_of(text, WORDS_MISSING_USUAL)) {
		return LABEL_EMPTY;
	}
	if (cell_is_one_of(text, WORDS_TRUE)) {
		return LABEL_FLAG;
	}
	return strchr("0123456789+-.?#", *text) != NULL || cell_is_one_of(text, WORDS_UNDECIDED) ? LABEL_UNKNOWN
																							 : LABEL_NAME;
}

/* Are two cells of a column the same number or the same word? */
static bool are_equal(const struct csv_table *table, size_t column, size_t row, size_t other)
{
	const char *text = csv_text(table, row, column);
	if (cell_number(table, row, column) == cell_number(table, other, column)) {
		return true;
	}
	return text != NULL && strcasecmp(text, csv_text(table, other, column)) == 0;
}

static struct excerpt quoted(const struct csv_table *table, size_t row, size_t column)
{
	char room[32];
	const char *name = cell_name(table, row, column, room);
	struct excerpt words;
	snprintf(words.text, sizeof(words.text), *name == '\0' ? "an empty cell" : "`%.40s`", excerpt(name).text);
	return words;
}

static bool refuse_pair(struct table_reader *reader, size_t column, size_t row, size_t earlier, const char *advice)
{
	const struct csv_table *table = reader->table;
	return reader_refuse(reader, KEY, "%s, column `%s`: the meaning of %s is unknown, since %s has %s. %s",
		row_place(table, row).text, excerpt(table->column_names[column]).text, quoted(table, row, column).text,
		row_place(table, earlier).text, quoted(table, earlier, column).text, advice);
}

/* A second label for sound reports probably means something else. Next to `0`, an empty cell is a report that nobody has
 * checked. Next to `N` for normal, `F` is a fault. */
static bool add_sound(struct table_reader *reader, struct label_column *labels, size_t row, enum label label)
{
	const struct csv_table *table = reader->table;
	if (labels->sound_row == 0) {
		labels->sound_row = row + 1;
		return true;
	}
	const size_t first = labels->sound_row - 1;
	return (label == LABEL_EMPTY && label_of(table, first, labels->column) == LABEL_EMPTY) ||
		refuse_pair(reader, labels->column, row, first,
			"Give all sound reports the same label, and remove the reports that have no label");
}

static bool add_fault(struct table_reader *reader, struct label_column *labels, size_t row, enum label label)
{
	const size_t other_row = label == LABEL_FLAG ? labels->name_row : labels->flag_row;
	size_t *own_row = label == LABEL_FLAG ? &labels->flag_row : &labels->name_row;
	*own_row = *own_row == 0 ? row + 1 : *own_row;
	return other_row == 0 ||
		refuse_pair(reader, labels->column, row, other_row - 1,
			"Label the faulty reports either with numbers or `true`, or with the names of their faults");
}

bool labels_read(struct source_reader *own, size_t row, size_t i, bool *is_faulty)
{
	struct table_reader *reader = own->reader;
	const struct csv_table *table = reader->table;
	struct label_column *labels = &own->labels[i];
	*is_faulty = false;
	if (labels->sound_row > 0 && are_equal(table, labels->column, row, labels->sound_row - 1)) {
		return true;
	}
	const enum label label = label_of(table, row, labels->column);
	if (label == LABEL_UNKNOWN) {
		return reader_refuse(reader, KEY,
			"%s, column `%s`: %s is no known label. Write 0, `false` or `normal` for a sound report, and 1, `true` or "
			"the name of the fault for a faulty one",
			row_place(table, row).text, excerpt(table->column_names[labels->column]).text,
			quoted(table, row, labels->column).text);
	}
	*is_faulty = label == LABEL_FLAG || label == LABEL_NAME;
	return *is_faulty ? add_fault(reader, labels, row, label) : add_sound(reader, labels, row, label);
}

/* --- All reports --- */

/* Quality flags, in which 1 means good, would be read backwards. A single broken source may have only faults, so the
 * columns are counted together. */
static bool check_majority(const struct source_reader *own)
{
	size_t n_faulty = 0;
	for (size_t at = 0; at < own->n_values; at++) {
		n_faulty += own->reader->data->is_faulty[at];
	}
	return 2 * n_faulty <= own->n_values ||
		reader_refuse(own->reader, KEY,
			"marks %zu of %zu reports as faulty, so it probably has another meaning, such as 1 for good. Invert the "
			"labels in the table, so that sound reports have 0 and faulty ones have 1. In pandas, write "
			"`frame[\"%s\"] != GOOD`, where GOOD is your label of sound reports",
			n_faulty, own->n_values, excerpt(own->reader->table->column_names[own->labels[0].column]).text);
}

/* In a wide table, a source is named like any other column. NO_NAME: there is no such source. */
static uint32_t find_source(const struct source_reader *own, const char *name)
{
	const struct csv_table *table = own->reader->table;
	const uint32_t source = name_index_find(&own->sources, name);
	const size_t column = source == NO_NAME && own->source == NO_COLUMN ? column_called(table, name) : NO_COLUMN;
	return column == NO_COLUMN ? source : name_index_find(&own->sources, table->column_names[column]);
}

static bool mark_listed(const struct source_reader *own, bool *is_listed)
{
	struct table_reader *reader = own->reader;
	const struct name_list *listed = &reader->keys->faulty_sources;
	uint32_t n_listed = 0;
	for (size_t i = 0; i < listed->n; i++) {
		const uint32_t source = find_source(own, listed->names[i]);
		if (source == NO_NAME) {
			return reader_refuse(reader, "faulty_sources", "`%s` is no source; the sources are %s",
				excerpt(listed->names[i]).text, reader_some_names(own->sources.names, own->sources.n).text);
		}
		n_listed += !is_listed[source];
		is_listed[source] = true;
	}
	return n_listed < own->sources.n ||
		reader_refuse(reader, "faulty_sources", "lists all sources, so a scorer has no sound reports to compare with");
}

bool labels_finish(struct source_reader *own)
{
	struct table_reader *reader = own->reader;
	struct readings_data *data = reader->data;
	if (data->is_faulty == NULL) {
		return true;
	}
	bool *is_listed = arena_array(&reader->scratch, bool, own->sources.n);
	if (!check_majority(own) || !mark_listed(own, is_listed)) {
		return false;
	}
	for (size_t at = 0; at < own->n_values; at++) {
		data->is_faulty[at] |= is_listed[data->senders[at]];
	}
	return true;
}

void labels_describe(struct table_reader *reader)
{
	struct readings_data *data = reader->data;
	if (data->is_faulty == NULL) {
		return;
	}
	bool *has_faults = arena_array(reader->arena, bool, data->n_sources);
	for (const struct reading_row *row = data->rows; row < data->rows + data->n_rows; row++) {
		for (size_t at = row->first; at < row->first + row->n_reports; at++) {
			has_faults[data->senders[at]] |= data->is_faulty[at];
		}
	}
	data->facts.has_faults = has_faults;
	data->app.app.shown_kpis = "detection_precision,detection_recall,detection_f1,auc,mae,accuracy,shift,"
							   "latency_mean_s,messages_per_item";
}
