#include "made_table.h"

#include "tables/headings.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

static uint64_t generator;

void draws_begin(uint64_t seed)
{
	generator = seed * UINT64_C(0x9e3779b97f4a7c15);
}

size_t below(size_t n)
{
	generator = generator * UINT64_C(6364136223846793005) + UINT64_C(1442695040888963407);
	return (size_t)(generator >> 33) % n;
}

static void print_number(char *to, long digits, int n_decimals, struct number_marks marks)
{
	char plain[32];
	const int n = snprintf(plain, sizeof(plain), "%0*ld", n_decimals + 1, digits), n_whole = n - n_decimals;
	for (int i = 0; i < n; i++) {
		if (i == n_whole) {
			*to++ = marks.decimal;
		} else if (i > 0 && i < n_whole && (n_whole - i) % 3 == 0 && marks.thousands != NULL) {
			to = stpcpy(to, marks.thousands);
		}
		*to++ = plain[i];
	}
	*to = '\0';
}

static void make_numbers(
	struct made_table *table, struct made_column *column, struct stated_column *stated, char decimal)
{
	static const char *const units[] = {"", "", "", "kg", "ms", "°C", "%", "$", "€", "USD", "NTU", "µg/m³"};
	static const char *const marks[] = {" ", "'", "\xc2\xa0"};
	static const long sizes[] = {10, 1000, 5000, 100000, 100000000};
	const int n_decimals = (int)below(5);
	const long size = ANY(sizes);
	const bool signed_ = below(4) == 0;
	column->unit = ANY(units);
	column->unit_place = table->has_unit_row ? IN_ROW : IN_HEADING;
	stated->marks.decimal = decimal;
	if (!table->clean && !table->has_unit_row && below(2) == 0) {
		column->unit_place = cell_is_one_of(column->unit, "$|€") && below(4) > 0 ? BEFORE : BEHIND;
	}
	/* Outside files with semicolons, nothing tells 1.200 from a number with three decimals. */
	if (!table->clean && below(3) == 0 && (decimal == '.' || table->separator == ';' || n_decimals > 0)) {
		stated->marks.thousands = decimal == '.' ? "," : ".";
		stated->marks.thousands = below(3) == 0 ? ANY(marks) : stated->marks.thousands;
	}
	stated->unit = *column->unit == '\0' ? NULL : column->unit;
	const bool behind = column->unit_place == BEHIND && stated->unit != NULL;
	for (size_t row = 0; row < table->n_rows; row++) {
		const long digits = 1 + (long)below((size_t)size);
		const bool negative = signed_ && below(2) == 0;
		char plain[48], *cell = column->cells[row];
		print_number(plain, digits, n_decimals, (struct number_marks){'.'});
		column->values[row] = strtod(plain, NULL) * (negative ? -1 : 1);
		cell = stpcpy(stpcpy(cell, negative ? "-" : ""), column->unit_place == BEFORE ? column->unit : "");
		print_number(cell, digits, n_decimals, stated->marks);
		stpcpy(stpcpy(cell + strlen(cell), behind ? " " : ""), behind ? column->unit : "");
	}
}

static void make_times(const struct made_table *table, struct made_column *column, struct stated_column *stated)
{
	static const char *const formats[] = {"%Y-%m-%d", "%Y-%m-%d %H:%M:%S", "%Y-%m-%dT%H:%M:%S%z", "%d.%m.%Y %H:%M",
		"%d/%m/%Y", "%m/%d/%Y", "%m/%d/%Y %I:%M %p", "%d-%m-%Y", "%m-%d-%y", "%d-%m-%y", "%y-%m-%d", "%d/%m/%y",
		"%m/%d/%y %H:%M", "%y/%m/%d", "%d-%b-%y", "%b %d %Y", "%B %d, %Y", "%a, %d %b %Y %H:%M:%S GMT", "%Y%m%d",
		"%Y/%m/%d %H:%M", "%G-W%V-%u", "%d %b %Y"};
	static const time_t steps[] = {86400, 604800, 2592000};
	stated->format = formats[below(table->clean ? 3 : N_OF(formats))];
	const bool has_clock = strstr(stated->format, "%M") != NULL;
	const time_t step = has_clock ? 60 * (1 + (time_t)below(3000)) : ANY(steps);
	time_t now = 86400 * (10000 + (time_t)below(12000));
	for (size_t row = 0; row < table->n_rows; row++, now += step) {
		struct tm time;
#pragma GCC diagnostic ignored "-Wformat-nonliteral"
		strftime(column->cells[row], sizeof(column->cells[row]), stated->format, gmtime_r(&now, &time));
		column->values[row] = (double)now;
	}
}

static void make_classes(const struct made_table *table, struct made_column *column)
{
	static const char *const sets[][3][2] = {{{"cat", "Cat"}, {"dog", "DOG"}, {"red fox", "Red Fox"}},
		{{"yes", "TRUE"}, {"no", "No"}, {"yes", "Yes"}},
		{{"été", "e\xcc\x81te\xcc\x81"}, {"a, b", "a, b"}, {"5\" nail", "5\" Nail"}}};
	const size_t set = below(N_OF(sets));
	const bool respelled = !table->clean && below(3) == 0;
	for (size_t row = 0; row < table->n_rows; row++) {
		const size_t class = row < 2 ? row : below(3);
		column->values[row] = (double)(set == 1 ? class % 2 : class);
		stpcpy(column->cells[row], sets[set][class][respelled ? below(2) : 0]);
	}
}

void make_table(struct made_table *table, uint64_t seed)
{
	static const char *const names[] = {"north", "south", "Close", "rain fall", "Größe", "judge_b"};
	static const char *const gaps[] = {"", "", "NA", "n/a", "NaN"};
	static const enum table_type types[] = {TYPE_NUMBER, TYPE_NUMBER, TYPE_NUMBER, TYPE_CLASS, TYPE_TIME};
	draws_begin(seed);
	*table = (struct made_table){.clean = below(4) == 0};
	table->n_rows = 4 + below(ROWS_MAX - 3);
	table->n_columns = 2 + below(COLUMNS_MAX - 1);
	table->separator = table->clean ? ',' : ",,;;\t|"[below(6)];
	table->has_short_rows = !table->clean && below(6) == 0;
	const char decimal = !table->clean && below(table->separator == ';' ? 2 : 6) == 0 ? ',' : '.';
	const bool may_have_units = !table->clean && below(5) == 0;
	for (size_t i = 0; i < table->n_columns; i++) {
		struct made_column *column = &table->columns[i];
		struct stated_column *stated = &table->stated[i];
		*stated = (struct stated_column){.name = column->name, .type = ANY(types)};
		column->unit = "";
		table->has_unit_row = may_have_units;
		stpcpy(column->name, names[i]);
		if (stated->type == TYPE_NUMBER) {
			make_numbers(table, column, stated, decimal);
		} else if (stated->type == TYPE_TIME) {
			make_times(table, column, stated);
		} else {
			make_classes(table, column);
		}
		const char *gap = below(3) == 0 && stated->type != TYPE_TIME && i > 0 ? ANY(gaps) : NULL;
		for (size_t row = 2; row < table->n_rows && gap != NULL; row += 1 + below(8)) {
			column->values[row] = NAN;
			stpcpy(column->cells[row], gap);
		}
	}
	table->has_unit_row = false;
	for (size_t i = 0; i < table->n_columns; i++) {
		table->has_unit_row |= may_have_units && *table->columns[i].unit != '\0';
	}
	table->has_groups = !table->clean && below(8) == 0;
	table->statement = (struct table_statement){table->stated, table->n_columns, table->separator,
		.n_skipped_lines = table->clean || below(4) > 0 ? 0 : 1 + (uint32_t)below(3), .has_header_rows = true,
		.n_header_rows = 1u + table->has_groups + table->has_unit_row};
}

static void write_row(FILE *out, const struct made_table *table, const char *const *cells, size_t n, const char *end)
{
	for (size_t i = 0; i < n; i++) {
		const bool quoted = strchr(cells[i], table->separator) != NULL || strchr(cells[i], '"') != NULL;
		fprintf(out, "%.*s%s", i > 0, &table->separator, quoted ? "\"" : "");
		for (const char *at = cells[i]; *at != '\0'; at++) {
			fprintf(out, *at == '"' ? "\"%c" : "%c", *at);
		}
		fputs(quoted ? "\"" : "", out);
	}
	fputs(end, out);
}

/* With a row of groups, the columns are called `site a`, `site b` and so on. */
void write_table(FILE *out, struct made_table *table)
{
	const char *end = !table->clean && below(3) == 0 ? "\r\n" : "\n", *cells[COLUMNS_MAX];
	char headings[COLUMNS_MAX][48];
	const size_t n = table->n_columns;
	for (uint32_t line = 0; line < table->statement.n_skipped_lines; line++) {
		const char *title[COLUMNS_MAX] = {line == 1 ? "" : "Readings of the survey", "", "", "", "", ""};
		write_row(out, table, title, below(2) == 0 ? n : 1, end);
	}
	for (size_t i = 0; i < n && table->has_groups; i++) {
		cells[i] = table->columns[i].name;
	}
	write_row(out, table, cells, table->has_groups ? n : 0, table->has_groups ? end : "");
	for (size_t i = 0; i < n; i++) {
		struct made_column *column = &table->columns[i];
		const bool bracket = column->unit_place == IN_HEADING && *column->unit != '\0';
		snprintf(headings[i], sizeof(headings[i]), bracket ? "%.15s (%s)" : "%.15s",
			table->has_groups ? "level" : column->name, column->unit);
		stpcpy(column->name + strlen(column->name), table->has_groups ? " level" : "");
		cells[i] = headings[i];
	}
	write_row(out, table, cells, n, end);
	for (size_t i = 0; i < n; i++) {
		cells[i] = table->columns[i].unit;
	}
	write_row(out, table, cells, table->has_unit_row ? n : 0, table->has_unit_row ? end : "");
	for (size_t row = 0; row < table->n_rows; row++) {
		size_t n_cells = 0;
		for (size_t i = 0; i < n; i++) {
			cells[i] = table->columns[i].cells[row];
			n_cells = *cells[i] != '\0' || !table->has_short_rows ? i + 1 : n_cells;
		}
		write_row(out, table, cells, n_cells, end);
	}
}
