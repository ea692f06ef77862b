#include "csv_rows.h"

#include "csv_number.h"

#include <assert.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

/* The first rows and bytes, which decide on the separator. */
#define SAMPLE_ROWS 50
#define SAMPLE_BYTES 100000
#define ROW_CELLS_MAX 1000000
#define TAIL_ROWS 16 /* which may be totals */

static bool is_blank(char c)
{
	return c == ' ' || c == '\t';
}

static bool is_end(char c)
{
	return c == '\0' || c == '\n' || c == '\r';
}

static bool is_plain(char c)
{
	return (signed char)c > '"';
}

/* The place of the cutting within a row. */
struct cutting {
	char *at, *to; /* the next byte to read, and the place of the next cell */
	uint32_t line;
	bool filled;    /* some cell is. Empty cells in quotes count, since pandas writes missing values so. */
	bool has_signs; /* the text may have typographic minus signs */
	bool ends[256]; /* by byte: it ends a cell */
};

/* Removes blanks, also those that cannot break a line (U+00A0), from both ends. */
static void trim(char **text, char **end)
{
	while (*end > *text && (is_blank((*end)[-1]) || (*end > *text + 1 && memcmp(*end - 2, "\xc2\xa0", 2) == 0))) {
		*end -= is_blank((*end)[-1]) ? 1 : 2;
	}
	while (*text < *end && (is_blank(**text) || ((*text)[0] == '\xc2' && (*text)[1] == '\xa0'))) {
		*text += is_blank(**text) ? 1 : 2;
	}
}

/* Removes the quotes within the cell that begins at `begin`, and sets *text_end. Returns the byte that ends the cell, or NULL after
 * an error. */
static char *unquote(const struct csv_rows *rows, struct cutting *cutting, char *begin, char **text_end)
{
	const uint32_t first_line = cutting->line;
	char *end = begin, *to = begin;
	for (; *end != '"' || end[1] == '"'; *to++ = *end++) {
		if (*end == '\0') {
			snprintf(rows->error, 256, "line %u: a cell begins with a quote and has none at its end", first_line);
			return NULL;
		}
		cutting->line += *end == '\n' || (*end == '\r' && end[1] != '\n');
		end += *end == '"';
	}
	for (end++; is_blank(*end) && !cutting->ends[(unsigned char)*end];) {
		end++;
	}
	if (!cutting->ends[(unsigned char)*end]) {
		snprintf(rows->error, 256,
			"line %u: text follows the closing quote of `%.*s`: put the quotes around the whole cell", cutting->line,
			(int)(to - begin < 40 ? to - begin : 40), begin);
		return NULL;
	}
	*text_end = to;
	return end;
}

/* Cuts the next cell out, and puts it behind the row's earlier ones. Returns the separator that follows, '\n' at the end of the
 * row, or '\0' after an error. */
static char cut(struct csv_rows *rows, struct cutting *cutting, struct csv_row *row)
{
	const char separator = rows->separator;
	const bool exact = rows->statement->exact;
	char *begin = cutting->at, *end, *text_end;
	while (!exact && (*begin == ' ' || (*begin == '\t' && separator != '\t'))) {
		begin++;
	}
	if (*begin == '"' && !row->comment) {
		cutting->filled = true;
		row->quoted |= row->n == 0;
		if ((end = unquote(rows, cutting, ++begin, &text_end)) == NULL) {
			return '\0';
		}
	} else {
		for (end = begin; !cutting->ends[(unsigned char)*end];) {
			end++;
		}
		text_end = end;
	}
	end += separator == ' ' ? strspn(end, " \t") : 0;
	const bool last = is_end(*end);
	cutting->at = end + (end[0] == '\r' && end[1] == '\n' ? 2 : *end != '\0' && (last || separator != ' '));
	if (!exact) {
		trim(&begin, &text_end);
	}
	size_t n = (size_t)(text_end - begin);
	if (begin != cutting->to) {
		memmove(cutting->to, begin, n);
		row->spaced = true;
	}
	cutting->to[n] = '\0';
	if (cutting->has_signs && csv_minus_replace(cutting->to)) {
		n = strlen(cutting->to);
		rows->minus_line = rows->minus_line == 0 ? row->line : rows->minus_line;
	}
	cutting->to += n + 1;
	cutting->filled |= n > 0 || (exact && !last);
	return last ? '\n' : separator;
}

/* Cuts the first cells of a row quickly, as long as they have no quotes or blanks around them. Returns what `cut` does. */
static char cut_plain_cells(const struct csv_rows *rows, struct cutting *cutting, struct csv_row *row)
{
	char *begin = cutting->at, next = rows->separator;
	uint32_t n = 0;
	assert(begin == cutting->to);
	for (char *end = begin; next != '\n' && n < ROW_CELLS_MAX && is_plain(*begin); begin = ++end, n++) {
		while (!cutting->ends[(unsigned char)*end]) {
			end++;
		}
		if (*end == '\0' || *end == '\r' || end == begin || !is_plain(end[-1])) {
			break;
		}
		next = *end;
		*end = '\0';
	}
	cutting->at = cutting->to = begin;
	cutting->filled |= n > 0;
	row->n = n & CSV_CELLS_MASK;
	return next;
}

void csv_row_open(struct csv_row *row, struct arena *arena)
{
	if (row->open) {
		return;
	}
	const char **cells = arena_array(arena, const char *, row->n);
	for (uint32_t i = 0; i < row->n; i++) {
		cells[i] = i == 0 ? row->text : csv_next_cell(cells[i - 1]);
	}
	row->cells = cells;
	row->open = true;
}

uint32_t csv_width(const struct csv_row *row)
{
	uint32_t n = 0;
	const char *cell = csv_cell(row, 0);
	for (uint32_t i = 0; i < row->n; i++, cell = csv_next_cell(cell)) {
		n = *cell != '\0' ? i + 1 : n;
	}
	return n;
}

uint32_t csv_count_values(const struct csv_row *row, bool strict)
{
	uint32_t n = 0;
	const char *cell = csv_cell(row, 0);
	for (uint32_t i = 0; i < row->n; i++, cell = csv_next_cell(cell)) {
		n += csv_is_value(cell, strict);
	}
	return n;
}

bool csv_looks_like_values(const struct csv_row *row)
{
	uint32_t i = 0;
	while (i < row->n && (csv_cell(row, i)[0] == '\0' || csv_is_value(csv_cell(row, i), false))) {
		i++;
	}
	return i == row->n;
}

/* Is a row that begins with # and no blank a comment? It may also be data, such as `#A-17,5` or `#N/A`, or the header if it is
 * `leading` all other rows. It is a comment if it does not fit beside the row `model`. */
static bool is_comment(const struct csv_row *row, const struct csv_row *model, bool leading)
{
	const char *cell = csv_cell(row, 0);
	const size_t n_capitals = strspn(cell + 1, "ABCDEFGHIJKLMNOPQRSTUVWXYZ/0");
	const bool spreadsheet_error = n_capitals > 2 && (cell[1 + n_capitals] == '!' || cell[1 + n_capitals] == '?');
	if (spreadsheet_error || csv_is_missing(cell)) {
		return false;
	}
	if (row->n != model->n && csv_width(row) != csv_width(model)) {
		return true;
	}
	const bool needs_number = csv_is_value(csv_cell(model, 0), false) && !csv_is_missing(csv_cell(model, 0));
	if (leading) {
		return needs_number && cell[1] != '\0' && csv_looks_like_values(row);
	}
	return needs_number || (csv_count_values(row, false) == 0 && csv_count_values(model, false) > 0);
}

/* Compares each row that begins with # with the next other row, or with the last one. O(rows). */
static void mark_comments(struct csv_rows *rows)
{
	size_t first = rows->n, last = rows->n;
	for (size_t i = 0; i < rows->n; i++) {
		if (!rows->rows[i].hash && !rows->rows[i].comment) {
			first = i < first ? i : first;
			last = i;
		}
	}
	for (size_t i = rows->n, model = last; last < rows->n && i-- > 0;) {
		struct csv_row *row = &rows->rows[i];
		if (row->hash) {
			row->comment = is_comment(row, &rows->rows[model], i < first);
		} else if (!row->comment) {
			model = i;
		}
	}
}

static size_t count_bytes(const char *text, const char *end, char byte)
{
	size_t n = 0;
	for (const char *at = text; (at = memchr(at, byte, (size_t)(end - at))) != NULL; at++) {
		n++;
	}
	return n;
}

/* Cuts up to n_most rows. */
static bool cut_rows(struct csv_rows *rows, char *text, uint32_t line, size_t n_most, struct arena *arena)
{
	const struct table_statement *statement = rows->statement;
	const bool comments = !statement->no_comments && !statement->exact;
	const char *end = text + strlen(text);
	const size_t n_lines = 1 + count_bytes(text, end, '\n') + count_bytes(text, end, '\r');
	struct cutting cutting = {.at = text, .line = line, .ends = {['\0'] = true, ['\n'] = true, ['\r'] = true}};
	cutting.ends[(unsigned char)rows->separator] = true;
	cutting.ends['\t'] |= rows->separator == ' ';
	cutting.has_signs = !statement->exact && (strchr(text, '\xe2') != NULL || strchr(text, '\xef') != NULL);
	rows->rows = arena_array(arena, struct csv_row, n_lines < n_most ? n_lines : n_most);
	for (rows->n = rows->n_empty = 0; *cutting.at != '\0' && rows->n < n_most; cutting.line++) {
		const bool marked = comments && *cutting.at == '#';
		struct csv_row row = {
			.line = cutting.line, .comment = marked && (is_blank(cutting.at[1]) || is_end(cutting.at[1]))};
		row.hash = marked && !row.comment;
		row.text = cutting.to = cutting.at += row.comment;
		cutting.filled = row.comment;
		char next = rows->separator;
		if (next != ' ' && !cutting.has_signs) {
			next = cut_plain_cells(rows, &cutting, &row);
		}
		for (; next != '\n'; row.n++) {
			if (row.n == ROW_CELLS_MAX) {
				snprintf(rows->error, 256, "line %u: the row has more than %d cells", cutting.line, ROW_CELLS_MAX);
				return false;
			}
			if ((next = cut(rows, &cutting, &row)) == '\0') {
				return false;
			}
		}
		if (cutting.filled) {
			rows->rows[rows->n++] = row;
		}
		rows->n_empty += !cutting.filled;
	}
	for (size_t i = 0; i < rows->n; i++) {
		if (i <= CSV_HEAD_ROWS || i + TAIL_ROWS >= rows->n || rows->rows[i].hash) {
			csv_row_open(&rows->rows[i], arena);
		}
	}
	mark_comments(rows);
	return true;
}

/* Does a unit follow a number, as in `20 ms`? Then the blank is no separator. */
static bool has_units(const struct csv_row *row)
{
	double number;
	for (uint32_t i = 1; i < row->n; i++) {
		if (heading_unit_spelled(csv_cell(row, i)) != NULL && csv_number(csv_cell(row, i - 1), '.', &number)) {
			return true;
		}
	}
	return false;
}

/* The length of the number at the start of a cell that holds nothing else but a unit; 0: another cell. */
static size_t number_length(const char *cell)
{
	size_t n = strspn(cell, "0123456789+-.,");
	if (n > 0 && (cell[n] == 'e' || cell[n] == 'E') && strspn(cell + n + 1, "0123456789+-") > 0) {
		n += 1 + strspn(cell + n + 1, "0123456789+-");
	}
	return n > 0 && (cell[n] == '\0' || heading_unit_spelled(cell + n + strspn(cell + n, " ")) != NULL) ? n : 0;
}

/* Do commas stand only within the numbers of a single column? If the numbers before them count from 0 or 1, they may be the
 * numbers of the rows. */
static bool has_one_column(const struct csv_rows *rows)
{
	const struct csv_row *row = rows->rows, *end = row + rows->n;
	while (row < end &&
		(row->comment || (row->n == 1 && number_length(csv_cell(row, 0)) == 0))) { /* titles and the header */
		row++;
	}
	const long first = row < end ? atol(csv_cell(row, 0)) : 0;
	bool counts = first == 0 || first == 1;
	bool named = false;
	for (const struct csv_row *above = rows->rows; above < row; above++) {
		named |= above->n == 1 && !(above->comment && above->hash);
	}
	long next = first;
	for (; row < end && named; row++) {
		if (row->comment) {
			continue;
		}
		if (row->n > 2 || row->quoted || !number_length(csv_cell(row, 0)) ||
			!number_length(csv_cell(row, row->n - 1))) {
			return false;
		}
		counts = counts && atol(csv_cell(row, 0)) == next++;
	}
	return named && !counts;
}

/* Rows that lack their last cells agree with a header. Counts the rows from the first with several cells on, if none is longer and
 * most have several; otherwise 0. */
static size_t count_below_widest(const struct csv_rows *rows)
{
	size_t n = 0, n_several = 0;
	uint32_t widest = 0;
	for (const struct csv_row *row = rows->rows; row < rows->rows + rows->n; row++) {
		if (row->comment || (widest == 0 && row->n == 1)) {
			continue;
		}
		widest = widest == 0 ? row->n : widest;
		if (row->n > widest) {
			return 0;
		}
		n++;
		n_several += row->n > 1;
	}
	return 2 * n_several > n ? n : 0;
}

/* The number of rows that agree on the number of cells, if the separator is this one; 0: it cannot be. */
static size_t agreement(struct csv_rows *rows, char *sample, struct arena *arena)
{
	size_t most = 0, wanted = 0;
	bool units = false;
	cut_rows(rows, sample, 1, SAMPLE_ROWS, arena);
	for (size_t i = 0; i < rows->n; i++) {
		size_t n_equal = 0;
		for (size_t k = 0; k < rows->n; k++) {
			n_equal += rows->rows[k].n == rows->rows[i].n && !rows->rows[k].comment;
		}
		units = units || has_units(&rows->rows[i]);
		wanted = rows->rows[i].n > 1 && n_equal > most ? rows->rows[i].n : wanted;
		most = rows->rows[i].n > 1 && n_equal > most ? n_equal : most;
	}
	if (rows->separator != ' ' || most == 0) {
		return most == 0 || count_below_widest(rows) < most ? most : count_below_widest(rows);
	}
	/* R writes quoted names before the rows, and none into the header. */
	const struct csv_row *last = &rows->rows[rows->n - 1];
	while (last > rows->rows && last->comment) {
		last--;
	}
	return (rows->rows[0].n > 1 || last->quoted) && last->n == wanted && !units ? most : 0;
}

/* Finds the mark before decimals. Spreadsheets separate cells by semicolons where decimals follow a comma, and 1.234 is a
 * thousand there. */
static void find_mark(struct csv_rows *rows, bool has_commas)
{
	const bool semicolons = rows->separator == ';';
	bool points = false, commas = false;
	double number;
	for (size_t i = 0; i < rows->n && (has_commas || !points); i++) {
		const char *cell = csv_cell(&rows->rows[i], 0);
		for (uint32_t k = 0; k < rows->rows[i].n; k++, cell = csv_next_cell(cell)) {
			char text[32] = "";
			const size_t n = strpbrk(cell, ".,") == NULL ? 0 : number_length(cell);
			memcpy(text, cell, n < sizeof(text) ? n : sizeof(text) - 1);
			const char *mark = text + strcspn(text, ".,");
			const char *rest = *mark == '.' && strchr(mark, ',') != NULL ? mark + 1 : text; /* 234,5 of 1.234,5 */
			bool clear = rest > text || !csv_may_be_thousands(text);
			points |= *mark == ',' && strpbrk(mark + 1, ".,") != NULL; /* 1,234.5 and 1,234,567 */
			if (*mark != '\0' && csv_number(rest, strchr(mark, ',') != NULL ? ',' : '.', &number)) {
				if (clear && strchr(mark, ',') != NULL) {
					rows->mark = ',';
					return;
				}
				points |= clear;
				commas |= *mark == ',';
			}
		}
	}
	rows->mark = semicolons && commas ? ',' : '\0';
	if (points || !(semicolons || commas)) {
		rows->mark = '.';
	}
	rows->mark_is_guess = !points;
}

static char *next_line(char *text)
{
	text += strcspn(text, "\r\n");
	return text + (text[0] == '\r' && text[1] == '\n' ? 2 : *text != '\0');
}

/* Has the first row with several cells only names? */
static bool has_header(const struct csv_rows *rows)
{
	size_t i = 0;
	while (i < rows->n && (rows->rows[i].comment || csv_width(&rows->rows[i]) < 2)) {
		i++;
	}
	return i < rows->n && csv_count_values(&rows->rows[i], false) == 0;
}

static char find_separator(struct csv_rows *rows, const char *text)
{
	struct arena scratch = {0};
	char separator = ',';
	size_t most = 0;
	bool named_between_tabs = false; /* tabs are blanks too, so that titles could decide for blanks */
	for (const char *other = "\t;,| "; *other != '\0'; other++) {
		rows->separator = *other;
		char *sample = arena_array(&scratch, char, SAMPLE_BYTES + 1);
		size_t n = agreement(rows, memcpy(sample, text, strnlen(text, SAMPLE_BYTES)), &scratch);
		if (*other == ',' && (n == 0 ? rows->n > 0 : has_one_column(rows))) {
			separator = most == 0 ? '\t' : separator;
		} else if (n > most && !(*other == ' ' && named_between_tabs)) {
			named_between_tabs = *other == '\t' && 2 * n > rows->n && has_header(rows);
			separator = *other;
			most = n;
		}
	}
	arena_finish(&scratch);
	return separator;
}

bool csv_rows_cut(
	struct csv_rows *rows, char *text, const struct table_statement *statement, struct arena *arena, char error[256])
{
	assert(statement != NULL);
	char separator = statement->exact && statement->separator == '\0' ? ',' : statement->separator;
	*rows = (struct csv_rows){.statement = statement, .error = error};
	for (; rows->n_skipped < statement->n_skipped_lines && *text != '\0'; rows->n_skipped++) {
		text = next_line(text);
	}
	const char *said = text + (*text == '"');
	if (!statement->exact && strncasecmp(said, "sep=", 4) == 0 && !is_end(said[4])) { /* as spreadsheets say it */
		separator = separator == '\0' ? said[4] : separator;
		text = next_line(text);
		rows->n_skipped++;
	}
	rows->separator = separator == '\0' ? find_separator(rows, text) : separator;
	rows->minus_line = 0;
	error[0] = '\0';
	const bool has_commas = strchr(text, ',') != NULL;
	rows->has_blanks = strchr(next_line(text), ' ') != NULL;
	const bool unclear = rows->separator == ';' || (rows->separator != ',' && has_commas);
	const bool good = cut_rows(rows, text, rows->n_skipped + 1, SIZE_MAX, arena);
	rows->mark = statement->marks.decimal != '\0' ? statement->marks.decimal : '.';
	if (unclear && statement->marks.decimal == '\0' && !statement->exact) {
		find_mark(rows, has_commas);
	}
	return good;
}

/* --- Totals --- */

static bool is_called(const char *cell, const char *words)
{
	const struct heading heading = heading_read(cell);
	bool length = heading.unit != NULL && heading.unit->dimension != UNIT_SHARE && number_length(cell) > 0; /* 25 ms */
	return !csv_is_value(cell, true) && !length && heading_has_only(&heading, words);
}

/* Does the row have a cell with one of these words, which no row above has in its column? */
static bool is_statistic(const struct csv_row *first, const struct csv_row *row, const char *words)
{
	for (uint32_t i = 0; i < row->n; i++) {
		const struct csv_row *above = is_called(csv_cell(row, i), words) ? first : row + 1;
		while (above < row && (i >= above->n || strcasecmp(csv_cell(above, i), csv_cell(row, i)) != 0)) {
			above++;
		}
		if (above == row) {
			return true;
		}
	}
	return false;
}

/* Does the row have the name of a statistic in a column that begins with a number, such as that of the rows? */
static bool is_named_below_numbers(const struct csv_row *first, const struct csv_row *row)
{
	for (uint32_t i = 0; i < row->n && i < first->n; i++) {
		const char *above = csv_cell(first, i);
		if (csv_is_value(above, true) && !csv_is_missing(above) && is_called(csv_cell(row, i), WORDS_STATISTIC)) {
			return true;
		}
	}
	return false;
}

/* Does the row hold the sums of the rows above in each column of numbers, and no name where all of them have one? Few additions
 * may come out so by chance. */
static bool has_sums(const struct csv_row *first, const struct csv_row *row, char mark)
{
	bool unnamed = false;
	size_t n_additions = 0;
	if (csv_count_values(row, true) == row->n) {
		return false;
	}
	for (uint32_t i = 0; i < row->n; i++) {
		double sum = 0, number, total;
		bool filled = true, numeric = false;
		for (const struct csv_row *above = first; above < row; above++) {
			const char *cell = i < above->n ? csv_cell(above, i) : "";
			filled = filled && *cell != '\0';
			if (csv_number(cell, mark, &number)) {
				numeric = true;
				n_additions += csv_cell(row, i)[0] != '\0' && sum != 0 && number != 0;
				sum += number;
			}
		}
		if (csv_cell(row, i)[0] == '\0') {
			if (numeric && i > 0) { /* the first column may number the rows */
				return false;
			}
			unnamed |= filled;
		} else if (!csv_number(csv_cell(row, i), mark, &total) || fabs(sum - total) > 1e-3 * fabs(total)) {
			return false;
		}
	}
	return unnamed && n_additions >= 2;
}

/* Does the row have a cell `a Total`, below `a`? There may be empty cells between them. */
static bool is_subtotal(const struct csv_row *first, const struct csv_row *row)
{
	const char *cell = csv_cell(row, 0);
	for (uint32_t i = 0; i < row->n; i++, cell = csv_next_cell(cell)) {
		const char *blank = strrchr(cell, ' ');
		const struct csv_row *above = row;
		while (blank != NULL && above > first && (above == row || i >= above->n || csv_cell(above, i)[0] == '\0')) {
			above--;
		}
		const size_t n = blank == NULL || i >= above->n ? 0 : (size_t)(blank - cell);
		if (n > 0 && strncmp(csv_cell(above, i), cell, n) == 0 && csv_cell(above, i)[n] == '\0' &&
			is_called(blank + 1, WORDS_TOTAL)) {
			return true;
		}
	}
	return false;
}

const struct csv_row *csv_totals_remove(struct csv_rows *rows, size_t first)
{
	struct csv_row *begin = rows->rows + first, *end = begin;
	for (struct csv_row *row = begin; row < rows->rows + rows->n; row++) {
		*end = *row;
		end += !rows->has_blanks || !is_subtotal(begin, end);
	}
	rows->n = (size_t)(end - rows->rows);
	while (end > begin && is_statistic(begin, end - 1, WORDS_STATISTIC)) {
		end--;
		bool apart = end > begin && end->line > end[-1].line + 1; /* an empty row is above it */
		bool clear = apart || is_statistic(begin, end, WORDS_TOTAL) || is_named_below_numbers(begin, end);
		rows->n = clear ? (size_t)(end - rows->rows) : rows->n;
	}
	const struct csv_row *unclear = end > begin && end < rows->rows + rows->n ? end : NULL;
	end = rows->rows + rows->n;
	rows->n -= end > begin && has_sums(begin, end - 1, rows->mark);
	return unclear;
}
