/* Tells the user where a table may mean something else than what was read, and writes its account. */
#include "readings.h"

#include "base/text.h"
#include "tables/classes.h"
#include "tables/row_labels.h"

#include <math.h>
#include <string.h>

#define TRUTH_FILE "workload.truth_file has "

void reader_note_doubts(struct table_reader *reader, const struct csv_table *table, const bool *columns)
{
	const char **others = arena_array(&reader->scratch, const char *, table->n_columns);
	const char *first = NULL;
	size_t n = 0;
	for (size_t i = 0; i < table->n_columns; i++) {
		const struct table_column column = table_column(table, i);
		if (column.doubt != NULL && (columns == NULL || columns[i])) {
			others[n] = column.written;
			n += first != NULL;
			first = first == NULL ? column.doubt : first;
		}
	}
	if (first != NULL) {
		reader_note(reader, "%s%s%s%s", table == reader->table ? "" : "`truth_file`: ", first,
			n > 0 ? "; also check " : "", reader_some_names(others, n).text);
	}
}

void reader_note_spellings(
	struct table_reader *reader, size_t column, const struct name_index *names, const char *plural)
{
	uint32_t *same = arena_array(&reader->scratch, uint32_t, names->n);
	const char **bare = arena_array(&reader->scratch, const char *, names->n); /* without leading zeros */
	for (uint32_t i = 0; i < names->n; i++) {
		bare[i] = names->names[i];
		while (bare[i][0] == '0' && bare[i][1] != '\0') {
			bare[i]++;
		}
	}
	const uint32_t second = classes_find_same(bare, names->n, true, same);
	if (second < names->n && !table_column(reader->table, column).literal) {
		reader_note(reader,
			"column `%s`: `%s` and `%s` are treated as different %s. If they mean the same, spell "
			"them the same way",
			excerpt(reader->table->column_names[column]).text, excerpt(names->names[same[second]]).text,
			excerpt(names->names[second]).text, plural);
	}
}

/* Does the column tell n items apart, with names, times or whole numbers? */
static bool has_labels(const struct csv_table *table, size_t column, size_t n)
{
	const struct name_list none = {0};
	return column_n_different(table, column, &none, n) == n && column_profile(table, column, &none).whole;
}

/* The first item that has another cell in the two columns; the number of items: none. */
static size_t first_other_label(
	const struct table_reader *reader, size_t of_data, size_t of_file, const uint32_t *first_rows)
{
	const struct csv_table *file = reader->keys->truth_file;
	char one[32], other[32];
	size_t i = 0;
	while (i < file->n_rows &&
		strcmp(cell_name(reader->table, first_rows == NULL ? i : first_rows[i], of_data, one),
			cell_name(file, i, of_file, other)) == 0) {
		i++;
	}
	return i;
}

/* Do the labels that one table has in a first column without a name differ from all labels of the other table? */
static bool unnamed_labels_differ(const struct table_reader *reader, size_t truth, const uint32_t *first_rows)
{
	const struct csv_table *table = reader->table, *file = reader->keys->truth_file;
	const uint64_t of_data = table->types == NULL ? 0 : table->types->row_labels,
				   of_file = file->types == NULL ? 0 : file->types->row_labels;
	const uint64_t unnamed = of_file != 0 ? of_file : of_data;
	if (unnamed == 0 || of_data == of_file) {
		return false;
	}
	const struct csv_table *other = of_file != 0 ? table : file;
	bool any = of_data != 0 && of_file != 0;
	for (size_t i = 0; i < other->n_columns; i++) {
		const char *role = other == table ? reader->use.columns[i].role : i == truth ? "truth" : NULL;
		if ((role != NULL && strcmp(role, "item") != 0) || !has_labels(other, i, file->n_rows)) {
			continue;
		}
		struct row_labels labels = {0};
		char room[32];
		for (size_t k = 0; k < file->n_rows; k++) {
			row_labels_add(
				&labels, cell_name(other, other == table && first_rows != NULL ? first_rows[k] : k, i, room));
		}
		if (row_labels_digest(&labels) == unnamed) {
			return false;
		}
		any = true;
	}
	return any;
}

void reader_note_other_labels(struct table_reader *reader, size_t truth, const uint32_t *first_rows)
{
	const struct csv_table *table = reader->table, *file = reader->keys->truth_file;
	size_t of_data = NO_COLUMN, of_file = NO_COLUMN, row = 0;
	for (size_t k = 0; k < file->n_columns; k++) {
		const bool file_has_labels = k != truth && has_labels(file, k, file->n_rows);
		for (size_t i = 0; i < table->n_columns && file_has_labels; i++) {
			if (reader->use.columns[i].role != NULL || !has_labels(table, i, file->n_rows)) {
				continue;
			}
			const size_t first = first_other_label(reader, i, k, first_rows);
			if (first == file->n_rows) {
				return;
			}
			if (of_data == NO_COLUMN) {
				of_data = i;
				of_file = k;
				row = first;
			}
		}
	}
	if (of_data != NO_COLUMN) {
		reader_note(reader,
			"the rows of `truth_file` are matched with the data by position, although its column `%s` differs from "
			"the data's `%s` in line %u. To match the rows by these columns, give both the same name, and set `item` "
			"to that name",
			excerpt(file->column_names[of_file]).text, excerpt(table->column_names[of_data]).text, file->lines[row]);
	} else if (unnamed_labels_differ(reader, truth, first_rows)) {
		reader_note(reader,
			"the rows of `truth_file` are matched with the data by position, although their row labels differ. To "
			"match the rows by label, give both label columns the same name, and set `item` to that name");
	}
}

void reader_note_truth_scale(struct table_reader *reader, size_t truth, size_t report)
{
	const struct table_column of_truth = table_column(reader->table, truth),
							  of_report = table_column(reader->table, report);
	const struct column_profile *one = &reader->profiles[truth], *other = &reader->profiles[report];
	const bool truth_has_unit = of_truth.unit_origin > UNIT_FROM_WORD;
	if (truth_has_unit != (of_report.unit_origin > UNIT_FROM_WORD) && reader->unit.odd == SIZE_MAX &&
		one->n_values > 0 && other->n_values > 0 && (one->high < other->low || other->high < one->low) &&
		!columns_alike(reader->table, &reader->keys->missing, reader->profiles, truth, report)) {
		const struct table_column *with = truth_has_unit ? &of_truth : &of_report;
		const struct table_column *without = truth_has_unit ? &of_report : &of_truth;
		reader_note(reader,
			"`%s` is in %s, but `%s` has no unit and is on a different scale. Set the `unit` of each in `columns`",
			excerpt(with->written).text, excerpt(with->unit_text).text, excerpt(without->written).text);
	}
}

uint32_t sources_find_foreign(const struct readings_data *data, bool *is_foreign)
{
	struct arena scratch = {0};
	bool *is_true = arena_array(&scratch, bool, data->facts.n_classes);
	bool *agrees = arena_array(&scratch, bool, data->n_sources);
	const struct reading_row *end = data->rows + data->n_rows;
	for (const struct reading_row *row = data->rows; row < end; row++) {
		if (!isnan(row->truth)) {
			is_true[(uint32_t)row->truth] = true;
		}
	}
	uint32_t n_agreeing = 0;
	for (const struct reading_row *row = data->rows; row < end; row++) {
		for (size_t at = row->first; at < row->first + row->n_reports; at++) {
			const uint32_t source = data->senders[at];
			if (!agrees[source] && is_true[(uint32_t)data->values[at]]) {
				agrees[source] = true;
				n_agreeing++;
			}
			is_foreign[source] = !agrees[source];
		}
	}
	arena_finish(&scratch);
	return n_agreeing;
}

void reader_note_foreign_classes(struct table_reader *reader, bool each_source)
{
	const struct readings_data *data = reader->data;
	bool *is_foreign = arena_array(&reader->scratch, bool, data->n_sources), has_truth = false;
	const bool any = sources_find_foreign(data, is_foreign) > 0;
	const char **names = arena_array(&reader->scratch, const char *, data->n_sources);
	uint32_t a_truth = 0, n = 0;
	for (size_t i = 0; i < data->n_rows; i++) {
		if (!isnan(data->rows[i].truth)) {
			a_truth = (uint32_t)data->rows[i].truth;
			has_truth = true;
		}
	}
	for (uint32_t i = 0; i < data->n_sources; i++) {
		names[n] = data->source_names[i];
		n += is_foreign[i];
	}
	if (has_truth && !any) {
		reader_note(reader,
			"the reports and the true values have no class in common, so every decision is wrong. For example, one "
			"true value is `%s`, and one report is `%s`",
			excerpt(data->class_names[a_truth]).text, excerpt(data->class_names[(uint32_t)data->values[0]]).text);
	} else if (has_truth && n > 0 && each_source) {
		reader_note(reader,
			"%s never report%s any class that occurs among the true values. If not all columns are sources, list the "
			"real ones in `sources`",
			reader_some_names(names, n).text, n == 1 ? "s" : "");
	}
}

void reader_note_untrained_classes(struct table_reader *reader)
{
	const struct readings_data *data = reader->data;
	bool *trained = arena_array(&reader->scratch, bool, data->facts.n_classes);
	const char **names = arena_array(&reader->scratch, const char *, data->facts.n_classes);
	size_t n = 0;
	for (size_t i = 0; i < data->n_rows; i++) {
		const uint32_t class = (uint32_t)data->rows[i].truth;
		if (i >= data->n_training && !trained[class]) {
			names[n++] = data->class_names[class];
		}
		trained[class] = true;
	}
	if (n > 0) {
		reader_note(reader,
			"the %zu training rows have no example of the class%s %s. A model cannot learn such a class, so %s",
			data->n_training, n == 1 ? "" : "es", reader_some_names(names, n).text,
			data->timed ? "raise `training`" : "set `shuffle: on` if the table is sorted");
	}
}

/* -1 often stands for no vote among classes that are numbered from 0. */
static bool has_minus_one(const struct table_reader *reader, size_t column, size_t truth)
{
	const struct column_profile *profile = &reader->profiles[column];
	return truth != NO_COLUMN && column != truth && profile->whole && profile->low == -1 &&
		reader->profiles[truth].whole && reader->profiles[truth].low >= 0 &&
		reader->profiles[truth].high <= FEW_VALUES_MAX;
}

void reader_note_sentinel(struct table_reader *reader, size_t truth)
{
	for (size_t i = 0; i < reader->table->n_columns; i++) {
		const struct column_use *use = &reader->use.columns[i];
		if (use->role == NULL || use->times != NULL || strcmp(use->role, "item") == 0 ||
			strcmp(use->role, ROLE_FAULT_LABEL) == 0 || table_column(reader->table, i).only_empty_is_missing) {
			continue;
		}
		const struct excerpt name = excerpt(reader->table->column_names[i]);
		if (has_minus_one(reader, i, truth)) {
			reader_note(reader,
				"`%s` contains -1, but the true values never do. If -1 marks a missing value, set `missing: "
				"-1`",
				name.text);
			return;
		}
		const double value = use->as_names ? NAN : column_sentinel(reader->table, i, &reader->profiles[i]);
		if (!isnan(value)) {
			reader_note(reader,
				"`%s` contains %.15g, which is far from its other values. If this marks a missing "
				"value, set `missing: %.15g`",
				name.text, value, value);
			return;
		}
	}
}

/* A column `unit` converts only the numbers beside it. */
static void note_unused_units(struct table_reader *reader)
{
	const struct csv_table *table = reader->table;
	const struct name_list none = {0};
	for (size_t i = 0; i < table->n_columns && !reader->has_classes; i++) {
		char room[32];
		const struct table_column column = table_column(table, i);
		const bool told = i > 0 && table_column(table, i - 1).doubt != NULL;
		const bool has_stated_names = column.literal && column.stated != NULL;
		if (reader->use.columns[i].role == NULL && !column.gives_units && !has_stated_names &&
			cell_is_one_of(column.written, "unit|units") && !told &&
			unit_spelled(cell_name(table, 0, i, room)) != NULL && column_n_different(table, i, &none, 1) > 1) {
			reader_note(reader,
				"the column `%s` has different units, but no numbers are converted. To convert them, put this column "
				"directly after the numbers, and remove any unit from their heading",
				column.written);
		}
	}
}

void reader_tell(struct table_reader *reader)
{
	const struct csv_table *table = reader->table;
	if (table->types == NULL) {
		return;
	}
	bool *matters = arena_array(&reader->scratch, bool, table->n_columns);
	for (size_t i = 0; i < table->n_columns; i++) {
		struct column_use *use = &reader->use.columns[i];
		if (use->role == NULL && table_column(table, i).gives_units) {
			use->role = "unit";
		}
		const bool meant_as_names = use->as_names && (!reader->has_classes || reader->keys->classes == CLASSES_ON);
		matters[i] = use->role != NULL ? !meant_as_names && use->times == NULL : reader->chooses_columns;
	}
	reader_note_doubts(reader, table, matters);
	note_unused_units(reader);
	if (reader->keys->guessed) {
		reader_note(reader, "the roles of the columns are guessed: check them, and then delete `guessed: on`");
	}
	reader->use.profiles = reader->profiles;
	reader->use.missing = reader->keys->missing;
	const char *account = table_account(table, &reader->use, reader->arena);
	if (reader->truth_account != NULL) {
		char *both = arena_alloc(reader->arena, strlen(account) + strlen(reader->truth_account) + sizeof(TRUTH_FILE));
		stpcpy(stpcpy(stpcpy(both, account), TRUTH_FILE), reader->truth_account);
		account = both;
	}
	reader->findings->account = account;
}
