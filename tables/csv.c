/* Finds the rows and the columns of a table file that are its data.
 *
 * A column of row numbers is ignored if it has no name. It is also ignored if it has an automatically generated name
 * such as `...1` or `level_0`, unless you select it explicitly. Other unnamed columns, and empty rows and columns,
 * are ignored too.
 *
 * Comments begin with `#`. However, a line such as `#1042,5` is read as data if its cells fit the table's columns. */
#include "tables/csv.h"

#include "column_search.h"
#include "csv_header.h"
#include "csv_number.h"
#include "csv_reader.h"
#include "dates.h"
#include "sim/columns.h"
#include "unpack.h"

#include "base/foreign.h"
#include "base/sort_order.h"
#include "base/text.h"
#include "base/unicode.h"
#include "tables/network_tables.h"
#include "tables/row_labels.h"

#include <math.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

bool csv_fail(struct csv *csv, const struct csv_row *row, const char *format, ...)
{
	va_list arguments;
	va_start(arguments, format);
	int n = snprintf(csv->notes->error, 256, "line %u: ", row->line);
	vsnprintf(csv->notes->error + n, 256 - (size_t)n, format, arguments);
	va_end(arguments);
	csv->notes->is_in_line = true;
	return false;
}

/* --- The header --- */

static bool is_in_row(const struct csv_row *row, const char *text)
{
	uint32_t i = 0;
	while (i < row->n && !unicode_same_folded(csv_cell(row, i), text)) {
		i++;
	}
	return i < row->n && *text != '\0';
}

/* Tells of a column without a name that has a value in the first rows. A first column usually numbers the rows. */
static void leave_out_unnamed(struct csv *csv, uint32_t cell)
{
	const struct csv_row *row = csv->first, *end = csv->rows.rows + csv->rows.n;
	while (row < end && row < csv->first + CSV_HEAD_ROWS && (cell >= row->n || *csv_cell(row, cell) == '\0')) {
		row++;
	}
	double number;
	if (row < end && row < csv->first + CSV_HEAD_ROWS) {
		csv->types->n_unnamed++;
		if (csv->any_columns && csv_number(csv_cell(row, cell), csv->rows.mark, &number) &&
			(cell > 0 || number != floor(number))) {
			text_add_note(csv->notes->note, "column %u is ignored, because it has no name", cell + 1);
		}
	}
}

/* pandas and R write the labels of the rows into a first column without a name. */
static void hash_row_labels(struct csv *csv)
{
	const struct csv_row *end = csv->rows.rows + csv->rows.n;
	struct row_labels labels = {0};
	for (const struct csv_row *row = csv->first; row < end; row++) {
		row_labels_add(&labels, csv_cell(row, 0));
	}
	csv->types->row_labels = row_labels_digest(&labels);
}

/* The name of a column; NULL: it has none. */
static const char *name_of(const struct csv *csv, const struct csv_row *header, uint32_t i)
{
	const char *cell = csv_cell(header, i);
	if (csv->rows.statement->exact) {
		return cell;
	}
	/* pandas names columns without a name so when it reads and writes them again. */
	if (*cell != '\0' && strncmp(cell, "Unnamed: ", 9) != 0) {
		return text_of_cell(cell);
	}
	const bool has_dates = i == 0 && csv->any_columns && date_is_usual(csv_cell(csv->first, 0), false);
	return has_dates && !is_in_row(header, "index") ? "index" : NULL;
}

/* Chooses the columns from `first` on that have a name. `shift`: cells of each row before the first one of the header. */
static bool take_names(struct csv *csv, const struct csv_row *header, uint32_t first, uint32_t shift)
{
	size_t n = 0;
	csv->names = arena_array(csv->arena, const char *, header->n + 1);
	csv->columns = arena_array(&csv->scratch, struct csv_column, header->n + 1);
	csv->types->n_unnamed = shift;
	for (uint32_t i = first; i < header->n; i++) {
		const char *name = name_of(csv, header, i);
		if (name == NULL) {
			leave_out_unnamed(csv, i + shift);
			continue;
		}
		csv->columns[n].cell = i + shift;
		csv->n_cells = i + shift + 1;
		csv->names[n++] = arena_strdup(csv->arena, name);
	}
	if (n == 0) {
		return csv_fail(csv, header, "the header row names no columns");
	}
	if (csv->columns[0].cell > 0) {
		hash_row_labels(csv);
	}
	if (csv->columns[0].cell > 0 && csv->request->columns != NULL && strchr(csv->request->columns, '@') != NULL) {
		csv->columns[n].cell = csv->columns[0].cell - 1; /* the rows may be sorted by it */
		csv->names[n++] = "row number";
	}
	csv->table->n_columns = n;
	const char **sorted = memcpy(arena_array(&csv->scratch, const char *, n), csv->names, n * sizeof(*sorted));
	sort_stable(sorted, n, sizeof(*sorted), order_texts);
	for (size_t i = 1; i < n; i++) {
		if (strcmp(sorted[i - 1], sorted[i]) == 0) {
			return csv_fail(csv, header, "two %s are named `%s`: give each a different name",
				csv->request->form == CSV_MATRIX ? "regions" : "columns", excerpt(sorted[i]).text);
		}
	}
	return true;
}

/* --- Matrices --- */

#define INCOMPLETE_REGIONS_MAX 1000 /* limits the memory, which grows with the square of the regions */

/* Refuses a matrix if the text above its header states the unit or direction of the delays, and the corner does not. */
static bool title_check(struct csv *csv, const struct csv_row *header)
{
	const struct heading corner = heading_read(csv->table->corner);
	for (const struct csv_row *row = csv->rows.rows;
		 row < csv->rows.rows + csv->header && corner.unit == NULL && corner.way == WAY_UNKNOWN; row++) {
		const struct heading title = heading_read(csv_cell(row, 0));
		bool is_time = title.unit != NULL && title.unit->dimension == UNIT_TIME;
		if (!row->comment && (title.way == WAY_ONE || (is_time && strcmp(title.unit->name, "ms") != 0))) {
			return csv_fail(csv, header,
				"the text above may state the unit or direction of the delays: write these into the first cell of the "
				"header, such as `one way (ms)`");
		}
	}
	return true;
}

/* Finds the row with the name of a column, in any letter case if no other one has it. Returns `end` if there is none. */
static const struct csv_row *find_row(const struct csv *csv, const struct csv_row *end, uint32_t cell, const char *name)
{
	const struct csv_row *alike = end;
	for (const struct csv_row *row = csv->first; row < end; row++) {
		const char *text = cell < row->n ? text_of_cell(csv_cell(row, cell)) : "";
		if (strcmp(text, name) == 0) {
			return row;
		}
		alike = alike == end && unicode_same_folded(text, name) ? row : alike;
	}
	return alike;
}

/* Rows that no column has claimed are comments, or regions that lack a column. */
static bool take_other_rows(struct csv *csv, const struct csv_row *header, uint32_t name_cell, const bool *used)
{
	for (const struct csv_row *row = csv->first; row < csv->rows.rows + csv->rows.n; row++) {
		if (used[row - csv->first]) {
			continue;
		}
		const char *name = text_of_cell(csv_cell(row, name_cell < row->n ? name_cell : 0));
		if (row->hash) {
			text_add_note(csv->notes->note, "the comment in line %u is ignored", (unsigned)row->line);
			csv->types->n_rows[ROWS_COMMENT]++;
		} else if (*name == '\0' || is_in_row(header, name)) {
			return csv_fail(csv, row, "row `%s` has no column of its own", excerpt(name).text);
		} else {
			name_index_add(&csv->incomplete, name, csv->arena);
		}
	}
	return true;
}

/* Brings the rows into the order of the columns, and leaves out columns of text that belong to no row. */
static bool order_rows(struct csv *csv, const struct csv_row *header, uint32_t name_cell)
{
	const struct csv_row *end = csv->rows.rows + csv->rows.n;
	const size_t n = (size_t)(end - csv->first);
	struct csv_row *ordered = arena_array(&csv->scratch, struct csv_row, n + 1);
	bool *used = arena_array(&csv->scratch, bool, n + 1);
	size_t n_columns = 0;
	for (size_t i = 0; i < csv->table->n_columns; i++) {
		const struct csv_column column = csv->columns[i];
		const struct csv_row *row = find_row(csv, end, name_cell, csv->names[i]);
		if (column.cell == name_cell) {
			continue;
		}
		if (row < end && !used[row - csv->first]) {
			used[row - csv->first] = true;
			ordered[n_columns] = *row;
			csv->names[n_columns] = csv->names[i];
			csv->columns[n_columns++] = column;
		} else if (n > 0 && column.cell < csv->first->n && !csv_is_value(csv_cell(csv->first, column.cell), true)) {
			text_add_note(csv->notes->note, "column `%s` is ignored", excerpt(csv->names[i]).text);
		} else if (row < end) {
			return csv_fail(csv, header, "there is no row below for the column `%s`", excerpt(csv->names[i]).text);
		} else {
			name_index_add(&csv->incomplete, csv->names[i], csv->arena);
		}
	}
	if (n_columns > 0 && !take_other_rows(csv, header, name_cell, used)) {
		return false;
	}
	if (n_columns == 0 || csv->incomplete.n > INCOMPLETE_REGIONS_MAX) {
		return csv_fail(csv, header,
			"the delays must form a square table, and not a list such as `from,to,latency`: give each region a column, "
			"and a row that begins with the same name");
	}
	memcpy(csv->first, ordered, n_columns * sizeof(*ordered));
	csv->rows.n -= n - n_columns;
	csv->table->n_columns = n_columns;
	csv->table->row_names = csv->names;
	return true;
}

/* Missing delays within regions are 0. Other gaps stay NaN, and matter only if a scenario uses both regions. */
static bool fill_diagonal(struct csv *csv, double *cells)
{
	size_t n = csv->table->n_columns;
	bool missing = false;
	for (size_t i = 0; i < n * n; i++) {
		if (csv->table->unreadable[i % n] != NULL) {
			snprintf(csv->notes->error, 256, "%s", csv->table->unreadable[i % n]);
			csv->notes->is_in_line = true;
			return false;
		}
		if (isnan(cells[i]) && i / n == i % n) {
			missing = true;
			cells[i] = 0;
		}
	}
	for (size_t i = 0; i < n; i++) {
		if (csv->typed[i].doubt != NULL) {
			text_add_note(csv->notes->note, "%s", csv->typed[i].doubt);
			break;
		}
	}
	if (missing) {
		text_add_note(csv->notes->note, "the missing delays within regions are set to 0");
	}
	csv->table->unreadable = NULL;
	csv->table->texts = NULL;
	return true;
}

/* Appends the regions that lack a row or a column. All their delays are NaN, also the one within the region. */
static void add_incomplete_regions(struct csv *csv)
{
	struct csv_table *table = csv->table;
	const size_t n_complete = table->n_rows, n = n_complete + csv->incomplete.n;
	assert(table->n_columns == n_complete);
	double *cells = arena_array(csv->arena, double, n *n);
	const char **names = arena_array(csv->arena, const char *, n);
	uint32_t *lines = arena_array(csv->arena, uint32_t, n);
	struct table_column *typed = arena_array(csv->arena, struct table_column, n);
	for (size_t i = 0; i < n * n; i++) {
		cells[i] = NAN;
	}
	for (size_t i = 0; i < n_complete; i++) {
		memcpy(cells + i * n, table->cells + i * n_complete, n_complete * sizeof(*cells));
		names[i] = table->column_names[i];
		lines[i] = table->lines[i];
		typed[i] = csv->typed[i];
	}
	for (size_t i = n_complete; i < n; i++) {
		names[i] = csv->incomplete.names[i - n_complete];
		typed[i] = (struct table_column){.written = names[i], .name = names[i], .stem = names[i], .unit_text = ""};
	}
	csv->types->columns = typed;
	*table = (struct csv_table){n, n, names, names, cells, table->corner, .lines = lines, .types = csv->types};
}

/* --- The rows --- */

/* Could the commas between the cells separate thousands, as in 1,234,567? */
static bool is_one_number(const struct csv_row *row)
{
	size_t length = strlen(csv_cell(row, 0));
	uint32_t i = 1;
	while (i < row->n && strspn(csv_cell(row, i), "0123456789") == 3 && csv_cell(row, i)[3] == '\0' && !row->spaced) {
		i++;
	}
	length -= csv_cell(row, 0)[0] == '-';
	return row->n > 1 && i == row->n && length > 0 && length <= 3 && csv_is_value(csv_cell(row, 0), true);
}

static bool has_decimals(const struct csv_row *row)
{
	uint32_t i = 0;
	while (i < row->n && strpbrk(csv_cell(row, i), ".,") == NULL) {
		i++;
	}
	return i < row->n;
}

/* Numbers the columns of a file without a header. `above` is the comment above its first row, or NULL. */
static bool count_columns(struct csv *csv, const struct csv_row *above)
{
	const struct csv_row *row = csv->first, *end = csv->rows.rows + csv->rows.n;
	const bool is_matrix = csv->request->columns != NULL && strcmp(csv->request->columns, LINK_MATRIX_COLUMNS) == 0;
	const bool has_trailing_commas = is_matrix && csv_width(row) == (size_t)(end - row);
	csv->table->n_columns = csv->n_cells = has_trailing_commas ? csv_width(row) : row->n;
	csv->columns = arena_array(&csv->scratch, struct csv_column, row->n);
	for (uint32_t i = 0; i < row->n; i++) {
		csv->columns[i].cell = i;
	}
	const bool stated = csv->rows.statement->has_header_rows;
	if (!stated && csv_counts_columns(row, 0)) { /* pandas writes such a header */
		if (row->n > 2 && row + 1 < end && has_decimals(row + 1)) {
			return csv_fail(csv, row,
				"the numbers 0 to %u may be values or the columns' names: write a header such as `x,y`", row->n - 1);
		}
		static const char *const shown[] = {"0", "0,1", "0,1,..."};
		text_add_note(csv->notes->note, "the first row, %s, is read as data, and not as a header",
			shown[row->n > 2 ? 2 : row->n - 1]);
	}
	while (row < end && csv->rows.separator == ',' && is_one_number(row)) {
		row++;
	}
	if (row == end && csv->rows.statement->separator == '\0') {
		text_add_note(
			csv->notes->note, "commas are read as column separators: if they separate thousands, remove them");
	}
	if (csv->request->form == CSV_TABLE) {
		csv->names = arena_array(csv->arena, const char *, csv->n_cells);
		for (uint32_t i = 0; i < csv->n_cells; i++) {
			char name[16];
			snprintf(name, sizeof(name), "%u", i + 1);
			csv->names[i] = arena_strdup(csv->arena, name);
		}
	}
	if (!stated && above != NULL && above->n == csv->n_cells && above->n > 1) {
		text_add_note(csv->notes->note,
			"line %u is a comment, so the columns are numbered from 1: remove its # if it is the header", above->line);
	} else if (csv->request->form == CSV_TABLE && !stated && !is_matrix) {
		text_add_note(csv->notes->note, "there is no header, so the columns are numbered from 1%s",
			csv->any_columns ? "; to read the first row as names, set `form: {header: 1}`" : "");
	}
	return true;
}

/* Does the row consist of dashes, where other tables have units? */
static bool has_only_dashes(const struct csv_row *row)
{
	uint32_t n_dashes = 0, n_empty = 0;
	for (uint32_t i = 0; i < row->n; i++) {
		n_dashes += strcmp(csv_cell(row, i), "-") == 0;
		n_empty += csv_cell(row, i)[0] == '\0';
	}
	return row->n > 1 && n_dashes > 0 && n_dashes + n_empty == row->n;
}

/* Reads the header, and decides which cells belong to the table. */
static bool read_header(struct csv *csv, const struct csv_row *header)
{
	const bool dashes = !csv->rows.statement->exact && !csv->rows.statement->has_header_rows &&
		has_only_dashes(csv->first);
	csv->first += dashes;
	csv->types->n_rows[ROWS_HEADER] += dashes;
	const struct csv_row *below = csv->first;
	if (below == csv->rows.rows + csv->rows.n) {
		return true; /* the caller says so */
	}
	uint32_t shift = below->n == header->n + 1 && csv->rows.separator != ',' &&
		csv_may_name_row(&csv->rows, header, below);
	if (csv->request->form != CSV_MATRIX) {
		return take_names(csv, header, 0, shift);
	}
	/* A number may stand before the names of the rows. */
	uint32_t name_cell = below->n > 1 && (*csv_cell(below, 0) == '\0' || csv_is_value(csv_cell(below, 0), true)) &&
		*csv_cell(below, 1) != '\0' && !csv_is_value(csv_cell(below, 1), true);
	uint32_t first = name_cell + 1 - shift;
	const char *corner = first > 0 && first <= header->n ? csv_cell(header, first - 1) : "";
	const uint32_t last = below->n - 1;
	if (below->n == header->n && !is_in_row(header, csv_cell(below, name_cell)) &&
		is_in_row(header, csv_cell(below, last)) &&
		!csv_is_value(csv_cell(below, last), true)) { /* the names stand behind the delays */
		name_cell = last;
		first = 0;
		corner = csv_cell(header, last);
	}
	csv->table->corner = arena_strdup(csv->arena, corner);
	if (!title_check(csv, header) || !take_names(csv, header, first, shift)) {
		return false;
	}
	csv->n_cells = name_cell < csv->n_cells ? csv->n_cells : name_cell + 1;
	return order_rows(csv, header, name_cell);
}

/* A row such as `#1042,30,20` is data if the first column only identifies the rows. */
static bool has_numbered_name(const struct csv *csv, const struct csv_row *header, const struct csv_row *row)
{
	const char *cell = csv_cell(row, 0), *columns = csv->request->columns;
	if (!row->hash || row->n != header->n || cell[1] == '\0' || cell[1 + strspn(cell + 1, "0123456789")] != '\0') {
		return false;
	}
	const struct heading heading = heading_read(csv_cell(header, 0));
	return heading_identifies(&heading) && columns != NULL && strchr(columns, '@') == NULL &&
		(csv->any_columns || !column_is_wanted(csv_cell(header, 0), columns));
}

/* Removes the comments from the row `first` on. `header` may be NULL. */
static void remove_comments(struct csv *csv, const struct csv_row *header, size_t first)
{
	struct csv_rows *rows = &csv->rows;
	const size_t n_all = rows->n;
	uint32_t kept_line = 0;
	rows->n = first;
	for (size_t i = first; i < n_all; i++) {
		const struct csv_row row = rows->rows[i];
		const bool kept = row.comment && header != NULL && has_numbered_name(csv, header, &row);
		kept_line = kept && kept_line == 0 ? row.line : kept_line;
		rows->rows[rows->n] = row;
		rows->n += !row.comment || kept;
	}
	csv->types->n_rows[ROWS_COMMENT] = n_all - rows->n;
	if (kept_line > 0) {
		text_add_note(csv->notes->note,
			"line %u begins with #, and is read as data: a comment needs a blank after the #", kept_line);
	}
}

/* A file that was appended to another may begin with a byte order mark. */
static bool repeats(const struct csv_row *row, const struct csv_row *header)
{
	const char *cell = csv_cell(row, 0);
	cell += *cell == '\xef' && strncmp(cell, "\xef\xbb\xbf", 3) == 0 ? 3 : 0;
	bool same = row->n == header->n && *cell == *csv_cell(header, 0) && strcmp(cell, csv_cell(header, 0)) == 0;
	for (uint32_t i = 1; same && i < row->n; i++) {
		same = strcmp(csv_cell(row, i), csv_cell(header, i)) == 0;
	}
	return same;
}

/* Does a row from `first` on have only some of the header's cells? They are values then, as with `A,B` above the answers A and B. */
static bool has_header_as_values(const struct csv_rows *rows, const struct csv_row *header, size_t first)
{
	for (const struct csv_row *row = rows->rows + first; row < rows->rows + rows->n; row++) {
		const char *cell = csv_cell(row, 0);
		uint32_t n_same = 0;
		for (uint32_t i = 0; i < row->n && i < header->n; i++, cell = csv_next_cell(cell)) {
			n_same += *cell != '\0' && strcmp(cell, csv_cell(header, i)) == 0;
		}
		if (n_same > 0 && !repeats(row, header)) {
			return true;
		}
	}
	return false;
}

/* Removes the copies of the header below it, which come from joining files. Returns the number of their rows. */
static size_t remove_repeated_headers(struct csv *csv, const struct csv_header *header)
{
	struct csv_rows *rows = &csv->rows;
	const struct csv_row *top = &rows->rows[header->first];
	const size_t first = header->first + header->n, n_all = rows->n;
	size_t at = first;
	if (top->n < 2 || csv_count_values(top, true) == top->n) {
		return 0;
	}
	while (at < n_all && !repeats(&rows->rows[at], top)) {
		at++;
	}
	if (at == n_all || has_header_as_values(rows, top, first)) {
		return 0;
	}
	text_add_note(csv->notes->note, "repetitions of the header are ignored, the first in line %u", rows->rows[at].line);
	rows->n = at;
	for (size_t n_matched = 0; at < n_all; at++) {
		n_matched = n_matched < header->n && repeats(&rows->rows[at], top + n_matched)
			? n_matched + 1
			: (size_t)repeats(&rows->rows[at], top);
		if (n_matched == 0) {
			rows->rows[rows->n++] = rows->rows[at];
		}
	}
	return n_all - rows->n;
}

static void note_header(struct csv *csv, const struct csv_header *header, const struct csv_row *names, bool below_rows)
{
	if (header->stated) {
		return;
	}
	if (header->may_go_on) {
		text_add_note(csv->notes->note,
			"line %u is read as data, but looks like more column names: if it is part of the header, set `form: "
			"{header: 2}`",
			csv->rows.rows[header->first + 1].line);
	}
	if (header->n > 1 + (size_t)header->has_units) {
		text_add_note(csv->notes->note, "lines %u to %u are joined to form the header", names->line,
			csv->rows.rows[header->first + header->n - 1].line);
	} else if (below_rows) {
		text_add_note(csv->notes->note, "the header is line %u", names->line);
	} else if (csv->request->form != CSV_MATRIX && csv_looks_like_values(names)) {
		text_add_note(
			csv->notes->note, "line %u is read as the header, although it looks like a row of numbers", names->line);
	}
}

static void note_rows(struct csv *csv, size_t n_comments, const struct csv_row *unclear)
{
	const size_t n_totals = csv->types->n_rows[ROWS_TOTAL];
	if (csv->rows.minus_line > 0) {
		text_add_note(
			csv->notes->note, "typographic dashes are read as minus signs, the first in line %u", csv->rows.minus_line);
	}
	if (n_comments > 0) {
		text_add_note(csv->notes->note, "ignoring %zu line%s with a comment", n_comments, n_comments == 1 ? "" : "s");
	}
	if (n_totals > 0) {
		text_add_note(csv->notes->note, "ignoring %zu row%s with totals: to keep such rows, set `form: {totals: off}`",
			n_totals, n_totals == 1 ? "" : "s");
	}
	if (unclear != NULL) {
		text_add_note(csv->notes->note, "line %u is read as data; if it is a statistic of the rows above, delete it",
			unclear->line);
	}
}

/* Finds the header, removes all rows that are no data, and reads the names of the columns. */
static bool find_rows(struct csv *csv)
{
	struct csv_rows *rows = &csv->rows;
	size_t *fates = csv->types->n_rows, begin = 0, n_hashes = 0;
	csv->types->n_file_rows = rows->n_skipped + rows->n_empty + rows->n;
	while (begin < rows->n && rows->rows[begin].comment) {
		begin++;
	}
	if (begin == rows->n) {
		snprintf(csv->notes->error, 256,
			rows->statement->n_skipped_lines > 0 ? "is empty below the lines that are skipped" : "is empty");
		return false;
	}
	struct csv_header header = csv_header_find(rows, csv->request);
	const bool named = header.n > 0;
	const struct csv_row names = named ? csv_header_join(rows, &header, &csv->scratch) : rows->rows[begin];
	const size_t first = header.first + header.n;
	for (size_t i = 0; i < begin; i++) {
		n_hashes += rows->rows[i].hash && i != header.first;
	}
	if (named) {
		note_header(csv, &header, &names, header.first > begin);
		csv->types->header_line = names.line;
		csv->top = header.has_units && header.n == 2 ? &rows->rows[header.first] : NULL;
	}
	remove_comments(csv, named ? &names : NULL, first);
	const size_t n_repeated = named && !rows->statement->exact ? remove_repeated_headers(csv, &header) : 0;
	const size_t n_rows = rows->n;
	const bool totals = !rows->statement->no_totals && !rows->statement->exact;
	const struct csv_row *unclear = totals ? csv_totals_remove(rows, first) : NULL;
	fates[ROWS_ABOVE] = rows->n_skipped + header.first;
	fates[ROWS_HEADER] = header.n + n_repeated;
	fates[ROWS_EMPTY] = rows->n_empty;
	fates[ROWS_TOTAL] = n_rows - rows->n;
	note_rows(csv, fates[ROWS_COMMENT] + n_hashes, unclear);
	if (!named && !header.stated && csv->request->form != CSV_ROWS && !csv->any_columns &&
		columns_need_names(csv->request->columns)) {
		return csv_fail(csv, &names, "`%s` is not a name for a column: the first row must be the header",
			excerpt(csv_cell(&names, 0)).text);
	}
	if (!named && csv->request->form == CSV_MATRIX) {
		return csv_fail(csv, &names, "a matrix needs a header with the names of the regions");
	}
	csv->first = rows->rows + first;
	csv->header = header.first;
	return (first == rows->n ||
			   (named ? read_header(csv, &names) : count_columns(csv, begin > 0 ? &rows->rows[begin - 1] : NULL))) &&
		(csv->first < rows->rows + rows->n ||
			csv_fail(csv, &names,
				fates[ROWS_TOTAL] > 0 ? "there are only totals and other statistics under the header, no values"
									  : "there are no rows under the header"));
}

static bool read_table(struct csv *csv, char *text)
{
	static const struct table_statement nothing;
	const struct table_statement *statement = csv->request->statement != NULL ? csv->request->statement : &nothing;
	if (!csv_rows_cut(&csv->rows, text, statement, &csv->scratch, csv->notes->error)) {
		csv->notes->is_in_line = true;
		return false;
	}
	if (!find_rows(csv) || !csv_find_stated(csv) || !csv_read_cells(csv)) {
		return false;
	}
	csv->types->separator = csv->rows.separator;
	csv->types->matched = statement->matched;
	if (!csv_decide_types(csv) || (csv->request->form == CSV_MATRIX && !fill_diagonal(csv, csv->cells))) {
		return false;
	}
	if (csv->incomplete.n > 0) {
		add_incomplete_regions(csv);
	}
	return true;
}

const struct csv_table *csv_read(
	struct arena *arena, const char *path, const struct csv_request *request, struct csv_notes *notes)
{
	notes->error[0] = notes->note[0] = '\0';
	notes->is_in_line = false;
	char *text = unpack_text(path, CSV_BYTES_MAX, &notes->is_unreadable, notes->error);
	if (text == NULL) {
		return NULL;
	}
	if ((request->statement == NULL || !request->statement->exact) && foreign_is_json(text)) {
		snprintf(notes->error, sizeof(notes->error), "is JSON: save its table as CSV");
		free(text);
		return NULL;
	}
	struct csv csv = {.request = request,
		.notes = notes,
		.arena = arena,
		.table = arena_new(arena, struct csv_table),
		.types = arena_new(arena, struct table_types),
		.any_columns = request->columns != NULL && strcmp(request->columns, "*") == 0};
	csv.table->types = csv.types;
	bool good = read_table(&csv, text);
	arena_finish(&csv.scratch);
	free(text);
	return good ? csv.table : NULL;
}
