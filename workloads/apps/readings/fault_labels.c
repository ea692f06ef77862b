/* The keys `fault_labels` and `faulty_sources`, which say which reports of a table were faulty.
 *
 * The result is one flag for each report. Only the measurements of detection read these flags, so no label can change a
 * score or a decision. A label that is misread would silently change all these measurements, so doubts are errors.
 *
 * A label belongs to its reading. It is ignored if the reading is missing, which a note tells, or is replaced by a later one
 * of the same item or window. A reading that `max_age` reuses counts once for each item, and a vector is faulty if any of its
 * readings is.
 *
 * Letter case and full-width letters do not matter in a label, and the key `missing` does not apply to these
 * columns. */
#include "source_reader.h"

#include "base/text_wrap.h"
#include "base/unicode.h"
#include "tables/csv.h"
#include "tables/take_columns.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define KEY "fault_labels"
#define NAMES_LISTED_BYTES 1000 /* in the account */

/* --- Cells --- */

enum label { LABEL_EMPTY, LABEL_SOUND, LABEL_FLAG, LABEL_NAME, LABEL_UNKNOWN };

/* The key `missing` concerns the values, so it does not apply here. Its 0 or -1 would otherwise erase labels. */
static enum label label_of_folded(const struct csv_table *table, size_t row, size_t column, const char *text)
{
	double number = cell_number(table, row, column);
	if (isnan(number) && text != NULL && *text != '\0' && text[strspn(text, "0123456789")] == '\0') {
		number = strtod(text, NULL); /* the digits are full-width, or the column is stated to have classes */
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
	return label_is_doubtful(text) ? LABEL_UNKNOWN : LABEL_NAME;
}

static enum label label_of(const struct csv_table *table, size_t row, size_t column)
{
	const char *text = csv_text(table, row, column);
	char *folded = text == NULL ? NULL : unicode_folded(text);
	const enum label label = label_of_folded(table, row, column, folded);
	free(folded);
	return label;
}

/* Are two cells of a column the same number or the same word? */
static bool are_equal(const struct csv_table *table, size_t column, size_t row, size_t other)
{
	const char *text = csv_text(table, row, column);
	if (cell_number(table, row, column) == cell_number(table, other, column)) {
		return true;
	}
	return text != NULL && unicode_same_folded(text, csv_text(table, other, column));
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

static void count_name(struct source_reader *own, size_t row, size_t column)
{
	struct fault_names *faults = &own->faults;
	struct arena *scratch = &own->reader->scratch;
	const uint32_t n_known = faults->names.n;
	const uint32_t name = name_index_add(&faults->names, csv_text(own->reader->table, row, column), scratch);
	if (name == n_known) {
		faults->uses = arena_grow(
			scratch, faults->uses, sizeof(*faults->uses), n_known, n_known + 1, &faults->capacity);
		faults->uses[name] = (struct fault_name){row, column};
	}
	faults->uses[name].n_cells++;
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
	if (label == LABEL_NAME) {
		count_name(own, row, labels->column);
	}
	*is_faulty = label == LABEL_FLAG || label == LABEL_NAME;
	return *is_faulty ? add_fault(reader, labels, row, label) : add_sound(reader, labels, row, label);
}

void labels_count_unread(struct source_reader *own, size_t row, size_t i)
{
	const enum label label = label_of(own->reader->table, row, own->labels[i].column);
	own->n_unread_faults += label == LABEL_FLAG || label == LABEL_NAME;
}

/* --- All reports --- */

/* Writes "`spike` (12), `stuck` (3)", and as many further names as fit. */
static void list_names(const struct fault_names *faults, char *out, size_t size)
{
	*out = '\0';
	for (uint32_t i = 0; i < faults->names.n; i++) {
		if (strlen(out) > size / 2) {
			text_append(out, size, " and %u more", faults->names.n - i);
			return;
		}
		text_append(out, size, "%s`%.40s` (%zu)", i == 0 ? "" : ", ", excerpt(faults->names.names[i]).text,
			faults->uses[i].n_cells);
	}
}

/* The label of sound reports may first occur below a name, so the two are compared at the end. */
static bool check_names(const struct source_reader *own)
{
	struct table_reader *reader = own->reader;
	const struct csv_table *table = reader->table;
	for (const struct label_column *labels = own->labels; labels < own->labels + own->n_columns; labels++) {
		if (labels->sound_row == 0 || labels->name_row == 0) {
			continue;
		}
		char room[32];
		const char *sound = cell_name(table, labels->sound_row - 1, labels->column, room);
		if (*sound == '0') {
			return refuse_pair(reader, labels->column, labels->name_row - 1, labels->sound_row - 1,
				"Write either numbers in this column, or `normal` and the names of faults");
		}
		for (uint32_t i = 0; i < own->faults.names.n; i++) {
			const struct fault_name *use = &own->faults.uses[i];
			if (label_misspells(own->faults.names.names[i], sound)) {
				return reader_refuse(reader, KEY,
					"%s, column `%s`: %s may be a misspelling of `%s`. Correct it, or give this fault another name",
					row_place(table, use->row).text, excerpt(table->column_names[use->column]).text,
					quoted(table, use->row, use->column).text, excerpt(sound).text);
			}
		}
	}
	return true;
}

/* Quality flags, in which 1 means good, would be read backwards. So would an unknown word for sound reports. */
static bool check_majority(const struct source_reader *own)
{
	size_t n_faulty = 0;
	for (size_t at = 0; at < own->n_values; at++) {
		n_faulty += own->reader->data->is_faulty[at];
	}
	if (2 * n_faulty <= own->n_values) {
		return true;
	}
	if (own->faults.names.n > 0) {
		char names[200];
		list_names(&own->faults, names, sizeof(names));
		return reader_refuse(own->reader, KEY,
			"marks %zu of %zu reports as faulty, because these unknown words count as names of faults: %s. Write "
			"`normal` or `false` for a sound report",
			n_faulty, own->n_values, names);
	}
	return reader_refuse(own->reader, KEY,
		"marks %zu of %zu reports as faulty, so it probably has another meaning, such as 1 for good. Invert the "
		"labels in the table, so that sound reports have 0 and faulty ones have 1. In pandas, write "
		"`frame[\"%s\"] != GOOD`, where GOOD is your label of sound reports",
		n_faulty, own->n_values, excerpt(own->reader->table->column_names[own->labels[0].column]).text);
}

/* One column of a wide table may be inverted too. However, a sensor that fails early and for good also has mostly faults,
 * and no other key can describe it. A column is therefore refused only if `faulty_sources` could replace it. */
static bool check_each_column(const struct source_reader *own, const bool *is_listed)
{
	struct table_reader *reader = own->reader;
	size_t *n_reports = arena_array(&reader->scratch, size_t, own->n_columns);
	size_t *n_faulty = arena_array(&reader->scratch, size_t, own->n_columns), n_doubtful = 0;
	const char **doubtful = arena_array(&reader->scratch, const char *, own->n_columns);
	for (size_t at = 0; at < own->n_values; at++) {
		n_reports[reader->data->senders[at]]++;
		n_faulty[reader->data->senders[at]] += reader->data->is_faulty[at];
	}
	for (size_t i = 0; i < own->n_columns; i++) {
		const char *name = reader->table->column_names[own->labels[i].column];
		if (is_listed[i] || 2 * n_faulty[i] <= n_reports[i]) {
			continue;
		}
		if (n_faulty[i] == n_reports[i]) {
			return reader_refuse(reader, KEY,
				"`%s` marks all reports of `%s` as faulty, so it may have another meaning, such as 1 for good. Invert "
				"this column, or list the source in `faulty_sources` if it really is broken",
				excerpt(name).text, excerpt(own->sources.names[i]).text);
		}
		doubtful[n_doubtful++] = name;
	}
	if (n_doubtful > 0) {
		reader_note(reader,
			"most labels in %s mark a fault. If they mean the opposite, such as 1 for good, the metrics of detection "
			"are wrong, so invert them",
			reader_some_names(doubtful, n_doubtful).text);
	}
	return true;
}

static bool check_labels(const struct source_reader *own, const bool *is_listed)
{
	struct table_reader *reader = own->reader;
	if (own->faults.names.n > 0) {
		char line[NAMES_LISTED_BYTES] = "these words count as faults: ";
		list_names(&own->faults, line + strlen(line), sizeof(line) - strlen(line));
		reader->use.remark = arena_strdup(&reader->scratch, line);
	}
	return check_names(own) && check_majority(own) && (own->source != NO_COLUMN || check_each_column(own, is_listed));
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
	if (!mark_listed(own, is_listed) || (own->labels != NULL && !check_labels(own, is_listed))) {
		return false;
	}
	for (size_t at = 0; at < own->n_values; at++) {
		data->is_faulty[at] |= is_listed[data->senders[at]];
	}
	if (own->n_unread_faults > 0) {
		reader_note(reader,
			"%zu labelled fault%s no reading. A scorer judges only the readings that exist, so the recall and the other "
			"metrics of detection leave such faults out",
			own->n_unread_faults, own->n_unread_faults == 1 ? " has" : "s have");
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
