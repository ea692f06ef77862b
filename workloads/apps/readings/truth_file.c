/* Joins the true values of a separate file with the items of a table of sources. */
#include "source_reader.h"

#include "base/text.h"
#include "tables/take_columns.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

bool truth_file_find_column(struct table_reader *reader, const struct truth_keys *keys, size_t *column)
{
	const struct csv_table *file = reader->keys->truth_file;
	const char *name = reader_truth_name(reader->keys, file);
	if (name != NULL) {
		return reader_find(reader, file, "truth", name, column);
	}
	*column = 0;
	while ((keys->n > 0 && keys->columns[0] == *column) || (keys->n > 1 && keys->columns[1] == *column)) {
		++*column;
	}
	return file->n_columns == 1 + keys->n ||
		reader_refuse(reader, "truth_file", "has the columns %s: name the one with the true values in `truth`",
			reader_some_names(file->column_names, file->n_columns).text);
}

/* Rows are taken in order only if no column of both files could say otherwise. */
static bool may_go_by_order(struct table_reader *reader)
{
	const struct csv_table *file = reader->keys->truth_file;
	for (size_t i = 0; i < file->n_columns && file->n_columns > 1; i++) {
		if (reader_if_present(reader->table, file->column_names[i]) != NULL) {
			return reader_refuse(reader, "truth_file", "needs %s in both files, such as `%s`",
				column_is_time(file, i) ? "`time` (--time in `synod new`), a column with the times"
										: "`item`, a column that names the items",
				excerpt(file->column_names[i]).text);
		}
	}
	return file->n_rows == reader->data->n_rows ||
		reader_refuse(reader, "truth_file",
			"has %zu rows for %zu items, and needs `item`, a column that names the items in both files", file->n_rows,
			reader->data->n_rows);
}

bool truth_file_find_keys(struct source_reader *own, struct truth_keys *keys)
{
	struct table_reader *reader = own->reader;
	const struct csv_table *file = reader->keys->truth_file;
	const bool by_time = own->item == NO_COLUMN;
	const size_t *shared = by_time ? reader->time : &own->item;
	const size_t n_shared = by_time ? reader->n_time : 1;
	if (n_shared == 0 || file->n_columns == 1) {
		return may_go_by_order(reader);
	}
	for (; keys->n < n_shared; keys->n++) {
		if (!reader_find(
				reader, file, "truth_file", reader->table->column_names[shared[keys->n]], &keys->columns[keys->n])) {
			return false;
		}
	}
	if (!by_time) {
		return true;
	}
	const struct times_request request = {keys->columns, keys->n, reader->keys->time_format, "time_format"};
	struct column_times times;
	keys->times_s = arena_array(&reader->scratch, double, file->n_rows);
	if (!times_read(file, &request, keys->times_s, &times)) {
		return reader_refuse(reader, "truth_file", "%s", times.error);
	}
	if (*times.doubt != '\0') {
		reader_note(reader, "`truth_file`: %s", times.doubt);
	}
	for (size_t row = 0; row < file->n_rows; row++) {
		keys->times_s[row] += times.first_s - reader->first_s;
	}
	return true;
}

/* The name by which a row is found in the other file: its time if there are `times_s`, or else its cell. */
static const char *key_of(
	const struct csv_table *table, size_t row, size_t column, const double *times_s, char room[32])
{
	if (times_s == NULL) {
		return cell_name(table, row, column, room);
	}
	snprintf(room, 32, "%.0f", round(times_s[row] * 1e5) + 0.0); /* a time since 1970 is not more exact */
	return room;
}

void truth_file_tell(struct source_reader *own, const struct truth_keys *keys, size_t column)
{
	struct table_reader *reader = own->reader;
	const struct csv_table *file = reader->keys->truth_file;
	struct table_use use = {
		arena_array(&reader->scratch, struct column_use, file->n_columns), .missing = reader->keys->missing};
	bool *matters = arena_array(&reader->scratch, bool, file->n_columns);
	use.columns[column] = (struct column_use){
		"truth", .as_names = reader->has_classes, .converted_to = own->truth_unit == NULL ? NULL : reader->unit.text};
	use.columns[column].as_numbers = !reader->has_classes;
	use.columns[column].classes = reader->has_classes ? &reader->classes : NULL;
	for (size_t i = 0; i < keys->n; i++) {
		use.columns[keys->columns[i]] = (struct column_use){"item", .as_names = true};
	}
	use.joined = keys->times_s != NULL ? "the data by their times" : "the data by their items";
	char matched[200];
	if (keys->n == 0 && file->types->matched != NULL) {
		snprintf(matched, sizeof(matched),
			"the data by the labels of `%s`, which were matched before the file was written",
			excerpt(file->types->matched).text);
		use.joined = matched;
	} else if (keys->n == 0) {
		use.joined = "the data by position";
		reader_note_other_labels(reader, column, own->rows.first);
	}
	table_use_leave_out(&use, file->n_rows - own->n_matched, "of items that the data lack");
	matters[column] = true;
	reader_note_doubts(reader, file, matters);
	reader->truth_account = table_account(file, &use, &reader->scratch);
}

/* The times at which a truth can count for some item, if `window` or `max_age` joins rows of different times. */
struct reach {
	bool joins;
	double from_s, until_s;
};

static struct reach reach_of(const struct table_reader *reader, const struct truth_keys *keys)
{
	const sim_time window_ns = reader->keys->window_ns, max_age_ns = reader->keys->max_age_ns;
	const double margin_s = (window_ns == SIM_NEVER ? 0 : sim_time_to_s(window_ns)) +
		(max_age_ns == SIM_NEVER ? 0 : sim_time_to_s(max_age_ns));
	struct reach reach = {
		keys->times_s != NULL && (window_ns != SIM_NEVER || max_age_ns != SIM_NEVER), INFINITY, -INFINITY};
	for (size_t i = 0; i < reader->data->n_rows && reach.joins; i++) {
		reach.from_s = fmin(reach.from_s, reader->data->rows[i].time_s - margin_s);
		reach.until_s = fmax(reach.until_s, reader->data->rows[i].time_s + margin_s);
	}
	return reach;
}

/* Makes room for a row without reports for each truth. Items that are in order may then be sorted, to place these rows. */
static void make_room(struct source_reader *own)
{
	struct readings_data *data = own->reader->data;
	struct reading_row *rows = arena_array(
		own->reader->arena, struct reading_row, data->n_rows + own->reader->keys->truth_file->n_rows);
	data->rows = memcpy(rows, data->rows, data->n_rows * sizeof(*rows));
	own->may_sort = true;
	for (size_t i = 1; i < data->n_rows; i++) {
		own->may_sort &= rows[i - 1].time_s <= rows[i].time_s;
	}
}

bool truth_file_read(struct source_reader *own, const struct truth_keys *keys, size_t column)
{
	struct table_reader *reader = own->reader;
	struct readings_data *data = reader->data;
	const struct csv_table *file = reader->keys->truth_file;
	const struct reach reach = reach_of(reader, keys);
	struct name_index names = {0};
	uint32_t *item_by_name = arena_array(&reader->scratch, uint32_t, data->n_rows);
	char room[32];
	for (uint32_t i = 0; i < data->n_rows && keys->n > 0; i++) {
		const uint32_t row = own->rows.first == NULL ? i : own->rows.first[i];
		const char *name = key_of(reader->table, row, own->item, keys->times_s == NULL ? NULL : reader->times_s, room);
		item_by_name[name_index_add(&names, name, &reader->scratch)] = i;
		if (names.n <= i && !reach.joins) {
			return reader_refuse(reader, "truth_file", "needs `item`, since some items have the same time");
		}
	}
	if (reach.joins) {
		make_room(own);
	}
	for (uint32_t row = 0; row < file->n_rows; row++) {
		const uint32_t name = keys->n == 0
			? NO_NAME
			: name_index_find(&names, key_of(file, row, keys->columns[0], keys->times_s, room));
		size_t item = row;
		if (name != NO_NAME) {
			item = item_by_name[name];
		} else if (reach.joins && keys->times_s[row] >= reach.from_s && keys->times_s[row] <= reach.until_s) {
			item = data->n_rows++; /* as if the data had a row with only this truth */
			data->rows[item] = (struct reading_row){
				.time_s = keys->times_s[row], .truth = real_nan(), .first = own->n_values};
		} else if (keys->n > 0) {
			continue;
		}
		double truth;
		if (!reader_value(reader, file, row, column, reader->has_classes, &truth)) {
			return false;
		}
		source_replace(&data->rows[item].truth, source_converted(own, truth, own->truth_unit), file->lines[row],
			&own->truths_replaced);
		own->n_matched++;
	}
	if (own->n_matched > 0 && own->n_matched < file->n_rows) {
		reader_note(reader, "ignoring %zu rows of `truth_file`, because their items do not occur in the data",
			file->n_rows - own->n_matched);
	}
	return own->n_matched > 0 ||
		reader_refuse(reader, "truth_file", "has none of the data's items under `%s`%s",
			excerpt(file->column_names[keys->columns[0]]).text,
			keys->times_s != NULL && !reach.joins ? ": set `window` or `max_age` to join times that differ" : "");
}
