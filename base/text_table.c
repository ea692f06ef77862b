#include "base/text_table.h"

#include "base/memory.h"
#include "base/text_wrap.h"
#include "base/unicode.h"

#include <ctype.h>
#include <math.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#define SETTINGS_MAX 64
#define EXPLAINED 600  /* characters; a longer setting is shortened even below the table */
#define FEW_ROWS 12    /* that many rows are never divided into several tables */
#define MUCH_SHORTER 3 /* a table of its own has this many times fewer rows */

void text_table_column(struct text_table *table, enum text_column kind, const char *heading)
{
	table->headings = memory_grow(
		table->headings, sizeof(*table->headings), table->n_columns + 1, &table->room_for_columns);
	table->headings[table->n_columns++] = (struct text_heading){kind, memory_copy_text(heading)};
}

void text_table_column_under(struct text_table *table, const char *above, const char *heading)
{
	text_table_column(table, TEXT_NUMBER, heading);
	table->headings[table->n_columns - 1].above = memory_copy_text(above);
}

void text_table_cell(struct text_table *table, const char *text)
{
	table->cells = memory_grow(table->cells, sizeof(*table->cells), table->n_cells + 1, &table->room_for_cells);
	table->cells[table->n_cells++] = memory_copy_text(text);
}

void text_table_end_row(struct text_table *table)
{
	while (table->n_cells % table->n_columns != 0) {
		text_table_cell(table, "");
	}
}

void text_table_finish(struct text_table *table)
{
	for (size_t i = 0; i < table->n_cells; i++) {
		free(table->cells[i]);
	}
	for (size_t c = 0; c < table->n_columns; c++) {
		free(table->headings[c].text);
		free(table->headings[c].above);
	}
	free(table->cells);
	free(table->headings);
	*table = (struct text_table){0};
}

void text_table_number(struct text_table *table, double value)
{
	char text[32] = "-";
	if (isfinite(value)) {
		snprintf(text, sizeof(text), "%.5g", value);
	}
	text_table_cell(table, text);
}

void text_table_explain(FILE *out, const char *const *texts, size_t n, size_t i)
{
	char *text = text_among(texts, n, i, EXPLAINED);
	fputs(text, out);
	free(text);
}

/* A table while it is printed. Sets of settings are bits. */
struct layout {
	const struct text_table *table;
	size_t n_rows, n_settings, width;
	size_t *same;       /* for each cell, the first row with the same text in this column */
	uint64_t *settings; /* the settings of the table in which a column stands */
	bool *printed;      /* rows of the present table */
	uint64_t left_out;  /* settings that stand below the table, since others tell them */
	FILE *out;
	bool overflows;
	bool begun, two_lines; /* headings of settings may take two lines */
};

static const char *cell(const struct layout *layout, size_t row, size_t column)
{
	return layout->table->cells[row * layout->table->n_columns + column];
}

static size_t same(const struct layout *layout, size_t row, size_t column)
{
	return layout->same[row * layout->table->n_columns + column];
}

/* Do both rows have the same values of these settings? */
static bool are_like(const struct layout *layout, uint64_t settings, size_t a, size_t b)
{
	size_t k = 0;
	while (k < layout->n_settings && ((settings >> k & 1) == 0 || same(layout, a, k) == same(layout, b, k))) {
		k++;
	}
	return k == layout->n_settings;
}

/* The first such row. */
static size_t first_like(const struct layout *layout, uint64_t settings, size_t row)
{
	size_t first = 0;
	while (first < row && !are_like(layout, settings, first, row)) {
		first++;
	}
	return first;
}

static size_t count_rows(const struct layout *layout, uint64_t settings)
{
	size_t n = 0;
	for (size_t row = 0; row < layout->n_rows; row++) {
		n += first_like(layout, settings, row) == row;
	}
	return n;
}

/* Do these settings determine the column? */
static bool determine(const struct layout *layout, uint64_t settings, size_t column)
{
	size_t row = 0;
	while (
		row < layout->n_rows && same(layout, row, column) == same(layout, first_like(layout, settings, row), column)) {
		row++;
	}
	return row == layout->n_rows;
}

static uint64_t every_setting(const struct layout *layout)
{
	return ((UINT64_C(1) << layout->n_settings) - 1) & ~layout->left_out;
}

/* The settings that change the column. A setting can only be left out if each of its values occurs with all others. */
static uint64_t settings_of(const struct layout *layout, size_t column)
{
	uint64_t settings = every_setting(layout);
	if (layout->table->plain) {
		return settings;
	}
	if (determine(layout, 0, column)) {
		return 0;
	}
	for (size_t k = 0; k < layout->n_settings; k++) {
		uint64_t one = UINT64_C(1) << k, others = settings & ~one;
		if (count_rows(layout, one) > 1 && determine(layout, others, column) &&
			count_rows(layout, others) * count_rows(layout, one) == count_rows(layout, settings)) {
			settings = others;
		}
	}
	return settings;
}

/* Chooses the table of each column, which has all settings that change the column. Returns the settings of all tables. */
static uint64_t divide(struct layout *layout)
{
	size_t n_columns = layout->table->n_columns, first = layout->n_settings;
	size_t *n_rows = memory_zeroed(n_columns, sizeof(*n_rows));
	bool *placed = memory_zeroed(n_columns, sizeof(*placed));
	uint64_t all = 0;
	for (size_t c = first; c < n_columns; c++) {
		layout->settings[c] = settings_of(layout, c);
		n_rows[c] = count_rows(layout, layout->settings[c]);
		all |= layout->settings[c];
	}
	if (all == 0 && layout->table->rows != NULL) {
		all = every_setting(layout); /* the table has to name its rows */
		for (size_t c = first; c < n_columns; c++) {
			layout->settings[c] = all;
		}
	}
	bool together = count_rows(layout, all) <= FEW_ROWS;
	/* The column with most rows chooses first. Others join its table unless they would become much longer. */
	for (size_t n = first; n < n_columns; n++) {
		size_t next = SIZE_MAX;
		for (size_t c = first; c < n_columns; c++) {
			next = !placed[c] && (next == SIZE_MAX || n_rows[c] > n_rows[next]) ? c : next;
		}
		for (size_t c = first; c < n_columns && !together; c++) {
			if (placed[c] && n_rows[next] > 1 && (layout->settings[next] & ~layout->settings[c]) == 0 &&
				n_rows[c] < MUCH_SHORTER * n_rows[next]) {
				layout->settings[next] = layout->settings[c];
				n_rows[next] = n_rows[c];
				break;
			}
		}
		layout->settings[next] = together && n_rows[next] > 1 ? all : layout->settings[next];
		placed[next] = true;
	}
	free(placed);
	free(n_rows);
	return all;
}

static void begin_block(struct layout *layout)
{
	fputs(layout->begun ? "\n" : "", layout->out);
	layout->begun = true;
}

/* Prints a list of words in one paragraph. */
struct sentence {
	FILE *stream;
	char *text;
	size_t n_bytes, n_words;
};

static void sentence_open(struct sentence *sentence)
{
	if (sentence->stream == NULL) {
		sentence->stream = must(open_memstream(&sentence->text, &sentence->n_bytes));
	}
}

static void sentence_add(struct sentence *sentence, const char *before, const char *word)
{
	sentence_open(sentence);
	fprintf(sentence->stream, "%s%s", sentence->n_words++ == 0 ? before : ", ", word);
}

static void sentence_print(struct layout *layout, struct sentence *sentence, const char *after)
{
	if (sentence->stream != NULL) {
		fputs(after, sentence->stream);
		fclose(sentence->stream);
		begin_block(layout);
		text_print_wrapped(layout->out, sentence->text, layout->width);
		free(sentence->text);
	}
}

/* The bytes of a heading that stand in a line above it: "attacks.0." of `attacks.0.fraction`. */
static size_t upper_part(const struct layout *layout, size_t column)
{
	const char *heading = layout->table->headings[column].text, *dot = strrchr(heading, '.');
	const bool has_name = dot != NULL && !isdigit((unsigned char)dot[1]); /* `attacks.0` stays whole */
	return layout->two_lines && column < layout->n_settings && has_name ? (size_t)(dot + 1 - heading) : 0;
}

static size_t column_width(const struct layout *layout, size_t column)
{
	const struct text_heading *heading = &layout->table->headings[column];
	const size_t n_upper = upper_part(layout, column);
	const size_t upper = heading->above != NULL ? text_columns(heading->above)
												: unicode_columns(heading->text, n_upper);
	size_t widest = text_columns(heading->text + n_upper);
	widest = upper > widest ? upper : widest;
	for (size_t row = 0; row < layout->n_rows; row++) {
		size_t width = text_columns(cell(layout, row, column));
		widest = width > widest ? width : widest;
	}
	return widest;
}

/* The columns of one part of a table. */
struct part {
	size_t *columns, *widths, n, width;
};

static void part_add(struct part *part, size_t column, size_t width)
{
	part->width += width + (part->n > 0 ? 2 : 0);
	part->columns[part->n] = column;
	part->widths[part->n++] = width;
}

#define HEADING SIZE_MAX
#define UPPER_HEADING (SIZE_MAX - 1)

static void print_row(const struct layout *layout, const struct part *part, size_t row)
{
	int blanks = 0;
	const bool marks = getenv(TEXT_MARKS_VARIABLE) != NULL;
	for (size_t i = 0; i < part->n; i++) {
		fputs(marks ? TEXT_CELL_MARK : "", layout->out);
		size_t column = part->columns[i], upper = upper_part(layout, column);
		const struct text_heading *heading = &layout->table->headings[column];
		const char *text = row == UPPER_HEADING || row == HEADING ? heading->text : cell(layout, row, column);
		text += row == HEADING ? upper : 0;
		const bool is_cut = row == UPPER_HEADING && heading->above == NULL;
		text = row == UPPER_HEADING && !is_cut ? heading->above : text;
		int n_bytes = (int)(is_cut ? upper : strlen(text));
		int pad = (int)(part->widths[i] - unicode_columns(text, (size_t)n_bytes));
		bool right = heading->kind == TEXT_NUMBER;
		if (n_bytes > 0) {
			fprintf(layout->out, "%*s%.*s", blanks + (right ? pad : 0), "", n_bytes, text);
			blanks = 0;
		}
		blanks += 2 + (n_bytes == 0 ? (int)part->widths[i] : right ? 0 : pad);
	}
	fputc('\n', layout->out);
}

static void print_part(const struct layout *layout, const struct part *part)
{
	bool any_upper = false;
	for (size_t i = 0; i < part->n; i++) {
		any_upper = any_upper || upper_part(layout, part->columns[i]) > 0 ||
			layout->table->headings[part->columns[i]].above != NULL;
	}
	if (any_upper) {
		print_row(layout, part, UPPER_HEADING);
	}
	print_row(layout, part, HEADING);
	for (size_t row = 0; row < layout->n_rows; row++) {
		bool any = false;
		for (size_t i = 0; i < part->n && !any; i++) {
			any = part->columns[i] >= layout->n_settings && cell(layout, row, part->columns[i])[0] != '\0';
		}
		if (any && layout->printed[row]) {
			print_row(layout, part, row);
		}
	}
}

static bool stands_in(const struct layout *layout, uint64_t settings, size_t column)
{
	return column < layout->n_settings ? (settings >> column & 1) != 0 : layout->settings[column] == settings;
}

/* Does the table have the same rows for two values of setting k? `a` and `b` are rows with these values. */
static bool are_alike(const struct layout *layout, uint64_t settings, size_t k, size_t a, size_t b)
{
	uint64_t others = settings & ~(UINT64_C(1) << k);
	size_t n_matched = 0, n_a = 0;
	for (size_t row = 0; row < layout->n_rows; row++) {
		n_a += layout->printed[row] && same(layout, row, k) == a;
		if (!layout->printed[row] || same(layout, row, k) != b) {
			continue;
		}
		size_t other = 0;
		while (other < layout->n_rows &&
			(!layout->printed[other] || same(layout, other, k) != a || !are_like(layout, others, other, row))) {
			other++;
		}
		for (size_t c = layout->n_settings; c < layout->table->n_columns && other < layout->n_rows; c++) {
			other = stands_in(layout, settings, c) && same(layout, other, c) != same(layout, row, c) ? SIZE_MAX : other;
		}
		if (other >= layout->n_rows) {
			return false;
		}
		n_matched++;
	}
	return n_matched > 0 && n_matched == n_a;
}

/* Joins values of a setting that give the same rows, as in "tendermint, qbft", if they are short. */
static void join_values(struct layout *layout, uint64_t settings)
{
	size_t n_columns = layout->table->n_columns;
	for (size_t i = 0; i < layout->n_rows * layout->n_settings; i++) {
		size_t k = i / layout->n_rows, b = i % layout->n_rows;
		for (size_t a = 0; a < b && (settings >> k & 1) != 0 && same(layout, b, k) == b; a++) {
			char joined[TEXT_LABEL_MAX], **cells = layout->table->cells;
			if (same(layout, a, k) != a) {
				continue;
			}
			snprintf(joined, sizeof(joined), "%s, %s", cells[a * n_columns + k], cells[b * n_columns + k]);
			if (text_table_is_long(joined) || !are_alike(layout, settings, k, a, b)) {
				continue;
			}
			for (size_t row = 0; row < layout->n_rows; row++) {
				layout->printed[row] = layout->printed[row] && same(layout, row, k) != b;
				if (same(layout, row, k) == a) {
					free(cells[row * n_columns + k]);
					cells[row * n_columns + k] = memory_copy_text(joined);
				}
			}
			break;
		}
	}
}

/* Prints the columns with these settings, in parts that fit the width. */
static void print_columns(struct layout *layout, uint64_t settings)
{
	const struct text_table *table = layout->table;
	struct part part = {.columns = memory_zeroed(table->n_columns, sizeof(*part.columns)),
		.widths = memory_zeroed(table->n_columns, sizeof(*part.widths))};
	struct sentence idle = {0};
	size_t width = 0;
	layout->two_lines = false;
	for (size_t c = 0; c < table->n_columns; c++) {
		if (stands_in(layout, settings, c)) {
			width += column_width(layout, c) + 2;
		} else if (c < layout->n_settings && (every_setting(layout) >> c & 1) != 0 &&
			count_rows(layout, UINT64_C(1) << c) > 1 && (settings != 0 || table->rows == NULL)) {
			sentence_add(&idle, "these columns are the same for all values of ", table->headings[c].text);
		}
	}
	if (settings == 0 && table->rows != NULL && layout->n_rows > 1) {
		sentence_add(&idle, "the same for all ", table->rows);
	}
	layout->two_lines = width > layout->width + 2 && !table->flat;
	sentence_print(layout, &idle, ":\n");
	layout->begun = layout->begun && idle.stream == NULL; /* the table follows its sentence */
	for (size_t c = 0; c < layout->n_settings; c++) {
		if (stands_in(layout, settings, c)) {
			part_add(&part, c, column_width(layout, c));
		}
	}
	const struct part beginning = part;
	for (size_t c = layout->n_settings; c <= table->n_columns; c++) {
		bool end = c == table->n_columns, here = !end && stands_in(layout, settings, c);
		size_t more = here ? column_width(layout, c) : 0;
		here = more > 0; /* empty columns need no place */
		const bool is_full = here && !table->unbroken && part.width + 2 + more > layout->width;
		if (part.n > beginning.n && (end || is_full)) {
			layout->overflows |= part.width > layout->width;
			begin_block(layout);
			print_part(layout, &part);
			part = beginning;
			if (table->brief) {
				break;
			}
		}
		if (here) {
			part_add(&part, c, more);
		}
	}
	free(part.widths);
	free(part.columns);
}

/* The first setting that always varies together with this one; k: there is none before it. */
static size_t leader_of(const struct layout *layout, size_t k)
{
	size_t first = 0;
	while (first < k && !(determine(layout, UINT64_C(1) << first, k) && determine(layout, UINT64_C(1) << k, first))) {
		first++;
	}
	return first;
}

/* If the settings take more than half of the width, leaves out those that vary together with another one, and lists
 * their values. */
static void leave_out_settings(struct layout *layout, struct sentence *list)
{
	size_t width = 0, n = layout->n_settings;
	layout->two_lines = true;
	for (size_t k = 0; k < n; k++) {
		size_t own = column_width(layout, k);
		width += (own > TEXT_SETTING_WIDTH ? TEXT_SETTING_WIDTH : own) + 2;
	}
	for (size_t k = 1; k < n && width > layout->width / 2 && layout->table->rows == NULL; k++) {
		layout->left_out |= leader_of(layout, k) < k ? UINT64_C(1) << k : 0;
	}
	for (size_t i = 0; i < layout->n_rows * n && layout->left_out != 0; i++) {
		size_t first = i / layout->n_rows, row = i % layout->n_rows, n_told = 0;
		for (size_t k = first + 1; k < n && same(layout, row, first) == row; k++) {
			if ((layout->left_out >> k & 1) != 0 && leader_of(layout, k) == first) {
				sentence_open(list);
				if (n_told == 0) {
					fprintf(list->stream, "%s %s:", layout->table->headings[first].text, cell(layout, row, first));
				}
				fprintf(list->stream, "%s %s %s", n_told++ == 0 ? "" : ",", layout->table->headings[k].text,
					cell(layout, row, k));
			}
		}
		fputs(n_told > 0 ? "\n" : "", n_told > 0 ? list->stream : layout->out);
	}
}

/* Replaces long values of these settings by numbers, and adds them to the list. */
static void number_settings(const struct layout *layout, uint64_t settings, struct sentence *list)
{
	const size_t n = layout->n_rows * layout->n_settings;
	char **whole = memory_zeroed(n + 1, sizeof(*whole)); /* column after column */
	for (size_t i = 0; i < n; i++) {
		whole[i] = memory_copy_text(cell(layout, i % layout->n_rows, i / layout->n_rows));
	}
	for (size_t i = 0; i < n; i++) {
		size_t row = i / layout->n_settings, c = i % layout->n_settings, first = same(layout, row, c);
		char **here = &layout->table->cells[row * layout->table->n_columns + c], label[TEXT_LABEL_MAX];
		if ((settings >> c & 1) == 0 || layout->table->headings[c].kind == TEXT_NAME) {
			continue;
		}
		const char *const *column = (const char *const *)whole + c * layout->n_rows;
		if (first == row && text_table_label(label, column, layout->n_rows, row, list->n_words + 1)) {
			sentence_open(list);
			fprintf(list->stream, "(%zu)  ", ++list->n_words);
			text_table_explain(list->stream, column, layout->n_rows, row);
			fputc('\n', list->stream);
		}
		free(*here);
		*here = memory_copy_text(first == row ? label : cell(layout, first, c));
	}
	for (size_t i = 0; i < n; i++) {
		free(whole[i]);
	}
	free(whole);
}

/* Prints the table with these settings, in which values with the same rows are joined. */
static void print_joined(struct layout *layout, uint64_t settings)
{
	const struct text_table *table = layout->table;
	size_t n = layout->n_rows * layout->n_settings;
	char **before = memory_zeroed(n, sizeof(*before));
	for (size_t i = 0; i < n; i++) {
		before[i] = memory_copy_text(cell(layout, i / layout->n_settings, i % layout->n_settings));
	}
	for (size_t row = 0; row < layout->n_rows; row++) {
		layout->printed[row] = first_like(layout, settings, row) == row;
	}
	if (!table->plain && table->rows == NULL) {
		join_values(layout, settings);
	}
	print_columns(layout, settings);
	for (size_t i = 0; i < n; i++) {
		char **here = &table->cells[i / layout->n_settings * table->n_columns + i % layout->n_settings];
		free(*here);
		*here = before[i];
	}
	free(before);
}

bool text_table_print(struct text_table *table, size_t width, FILE *out)
{
	struct layout layout = {.table = table, .width = width, .out = out, .n_rows = table->n_cells / table->n_columns};
	while (layout.n_settings < table->n_columns && layout.n_settings < SETTINGS_MAX - 1 &&
		table->headings[layout.n_settings].kind <= TEXT_NAME) {
		layout.n_settings++;
	}
	layout.same = memory_zeroed(table->n_cells, sizeof(*layout.same));
	layout.settings = memory_zeroed(table->n_columns, sizeof(*layout.settings));
	layout.printed = memory_zeroed(layout.n_rows, sizeof(*layout.printed));
	for (size_t c = 0; c < table->n_columns; c++) {
		for (size_t row = 0; row < layout.n_rows; row++) {
			size_t other = 0;
			while (strcmp(cell(&layout, other, c), cell(&layout, row, c)) != 0) {
				other++;
			}
			layout.same[row * table->n_columns + c] = other;
		}
	}
	/* Further settings are printed like values, so the last of the others must tell the rows apart. */
	const bool has_more = layout.n_settings < table->n_columns && table->headings[layout.n_settings].kind <= TEXT_NAME;
	for (size_t row = 0; row < layout.n_rows && has_more; row++) {
		layout.same[row * table->n_columns + layout.n_settings - 1] = row;
	}
	struct sentence list = {0};
	leave_out_settings(&layout, &list);
	number_settings(&layout, divide(&layout), &list);
	for (size_t c = layout.n_settings; c < table->n_columns && layout.n_rows > 0; c++) {
		const bool is_implied = table->implied != NULL && strcmp(cell(&layout, 0, c), table->implied) == 0;
		if (layout.settings[c] == 0 && !is_implied) {
			print_joined(&layout, 0);
			break;
		}
	}
	for (size_t c = layout.n_settings; c < table->n_columns && layout.n_rows > 0; c++) {
		size_t first = layout.n_settings;
		while (layout.settings[first] != layout.settings[c]) {
			first++;
		}
		if (first == c && layout.settings[c] != 0) {
			print_joined(&layout, layout.settings[c]);
		}
	}
	sentence_print(&layout, &list, "");
	free(layout.printed);
	free(layout.settings);
	free(layout.same);
	text_table_finish(table);
	return !layout.overflows;
}
