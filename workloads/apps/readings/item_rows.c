/* Finds the rows of a table of sources that belong to one item. The lists are in the reader's scratch memory. */
#include "readings.h"

#include "base/text.h"
#include "tables/take_columns.h"

#include <stdio.h>

bool item_rows_group(struct table_reader *reader, size_t item_column, bool row_is_report, struct item_rows *rows)
{
	const struct csv_table *table = reader->table;
	struct name_index items = {0};
	reader->data->n_rows = table->n_rows;
	if (item_column == NO_COLUMN && !row_is_report) {
		return true;
	}
	if (item_column != NO_COLUMN && reader->keys->window_ns != SIM_NEVER) {
		return reader_refuse(reader, "window", "makes items of times, but the column `%s` names the items: remove one",
			excerpt(table->column_names[item_column]).text);
	}
	char sentence[256];
	if (item_column != NO_COLUMN && column_blurs_names(table, item_column, sentence)) {
		return reader_refuse(reader, "item", "%s", sentence);
	}
	if (item_column != NO_COLUMN && reader->n_time == 0 && row_is_report && column_is_time(table, item_column)) {
		reader_note(reader,
			"`item` treats the times in `%s` as names, so the items arrive in the order of the file, and only equal "
			"times form an item. To replay the times, name this column in `time` instead",
			excerpt(table->column_names[item_column]).text);
	}
	uint32_t *last_row = arena_array(&reader->scratch, uint32_t, table->n_rows);
	rows->first = arena_array(&reader->scratch, uint32_t, table->n_rows);
	rows->next = arena_array(&reader->scratch, uint32_t, table->n_rows);
	for (uint32_t row = 0; row < table->n_rows; row++) {
		char room[32];
		const char *name = room;
		if (item_column != NO_COLUMN) {
			name = cell_name(table, row, item_column, room);
		} else {
			snprintf(room, sizeof(room), "%a", reader->times_s[row]);
		}
		if (*name == '\0') {
			return reader_refuse(reader, "item", "%s, column `%s`: the cell is empty, but each row must name its item",
				row_place(table, row).text, excerpt(table->column_names[item_column]).text);
		}
		uint32_t n_known = items.n, item = name_index_add(&items, name, &reader->scratch);
		*(item == n_known ? &rows->first[item] : &rows->next[last_row[item]]) = row;
		last_row[item] = row;
		rows->next[row] = LIST_END;
	}
	reader->data->n_rows = items.n;
	return true;
}
