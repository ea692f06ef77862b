#include "stated_types.h"

#include "base/memory.h"
#include "tables/account.h"
#include "tables/column_types.h"

#include <assert.h>
#include <stdlib.h>

#define PLAIN_COLUMNS_MAX 40 /* a wider table does not list its columns of plain numbers */

/* Adds the time of day to the format of a date, if all cells write it in one way. The format works without it too. */
static const char *whole_format(
	struct scenario_draft *draft, const struct csv_table *table, size_t column, const struct column_times *times)
{
	static const char *const clocks[] = {" %H:%M:%S", "T%H:%M:%S", " %H:%M", "T%H:%M", " %I:%M:%S %p", " %I:%M %p",
		" %H:%M:%S%z", "T%H:%M:%S%z", " %H:%M%z", "T%H:%M%z"};
	struct arena scratch = {0};
	double *times_s = arena_array(&scratch, double, table->n_rows);
	const char *whole = NULL;
	for (size_t i = 0; i < sizeof(clocks) / sizeof(clocks[0]) && whole == NULL; i++) {
		const struct times_request request = {&column, 1, draft_format(draft, "%s%s", times->format, clocks[i])};
		struct column_times read;
		if (times_read(table, &request, times_s, &read) && read.first_s == times->first_s &&
			read.low_s == times->low_s && read.high_s == times->high_s) {
			whole = request.format;
		}
	}
	arena_finish(&scratch);
	return whole != NULL ? whole : times->format;
}

/* The guesses about a column that is used. */
static struct stated_column guesses(
	struct scenario_draft *draft, const struct csv_table *table, size_t i, const struct column_use *use)
{
	const struct table_column column = table_column(table, i);
	struct stated_column guessed = {.name = column.written, .type = column.type};
	if (use->times != NULL) {
		guessed.type = TYPE_TIME;
		if (!use->times->from_numbers && use->times->format != NULL) {
			guessed.format = whole_format(draft, table, i, use->times);
		}
	} else if (column.type == TYPE_TIME ||
		(use->as_names && table->unreadable[i] != NULL && column.type == TYPE_NUMBER)) {
		guessed.type = TYPE_CLASS;
	} else if (column.type == TYPE_NUMBER) {
		const bool known = column.unit_origin == UNIT_FROM_BRACKETS && column.unit->dimension != UNIT_OTHER;
		if (known || column.unit_origin == UNIT_FROM_CELLS || use->converted_to != NULL) {
			guessed.unit = column.unit_text;
		}
		guessed.marks.decimal = column.marks.decimal == ',' || column.doubt != NULL ? column.marks.decimal : '\0';
		guessed.marks.thousands = column.marks.thousands;
	}
	return guessed;
}

static void print_column(struct scenario_draft *draft, const struct stated_column *column, FILE *out)
{
	const char decimal[] = {column->marks.decimal, '\0'};
	const struct {
		const char *key, *value;
	} properties[] = {
		{"type", column->type == TYPE_UNKNOWN ? NULL : table_type_names[column->type]},
		{"format", column->format == NULL ? NULL : draft_name(draft, column->format)},
		{"decimal", *decimal == '\0' ? NULL : draft_format(draft, "\"%s\"", decimal)},
		{"thousands", column->marks.thousands == NULL ? NULL : draft_format(draft, "\"%s\"", column->marks.thousands)},
		{"unit", column->unit == NULL ? NULL : draft_name(draft, column->unit)},
		{"classes", column->classes.n == 0 ? NULL : draft_names(draft, column->classes.names, column->classes.n)},
		{"missing",
			column->missing.names == NULL ? NULL : draft_names(draft, column->missing.names, column->missing.n)},
	};
	const char *between = "";
	fprintf(out, "\n    %s: {", draft_name(draft, column->name));
	for (size_t i = 0; i < sizeof(properties) / sizeof(properties[0]); i++) {
		if (properties[i].value != NULL) {
			fprintf(out, "%s%s: %s", between, properties[i].key, properties[i].value);
			between = ", ";
		}
	}
	fputc('}', out);
}

const char *stated_columns(struct scenario_draft *draft, const struct readings_outline *outline, bool with_times)
{
	const struct csv_table *table = outline->table;
	assert(table != NULL);
	char *text;
	size_t size;
	FILE *out = must(open_memstream(&text, &size));
	for (size_t i = 0; i < table->n_columns; i++) {
		const struct table_column column = table_column(table, i);
		const struct column_use *use = &outline->uses[i];
		if (column.stated != NULL) {
			print_column(draft, column.stated, out);
			continue;
		}
		const struct stated_column guessed = guesses(draft, table, i, use);
		const bool plain = guessed.type == TYPE_NUMBER && guessed.unit == NULL && guessed.marks.decimal == '\0' &&
			guessed.marks.thousands == NULL;
		if (use->role != NULL && guessed.type != TYPE_UNKNOWN && (with_times || use->times == NULL) &&
			(!plain || table->n_columns <= PLAIN_COLUMNS_MAX)) {
			print_column(draft, &guessed, out);
			const bool doubted = use->times != NULL ? *use->times->doubt != '\0' : column.doubt != NULL;
			fputs(doubted ? "  # check this: `synod new` printed a note on this column" : "", out);
		}
	}
	fclose(out);
	const char *columns = size == 0 ? NULL : arena_strdup(&draft->arena, text);
	free(text);
	return columns;
}

const char *stated_form(struct scenario_draft *draft, const struct readings_outline *outline)
{
	const struct table_types *types = outline->table->types;
	const char *form = "";
	if (types->separator == '\t' || types->separator == ' ') {
		form = types->separator == ' ' ? ", separator: blanks" : ", separator: tab";
	} else if (types->separator != ',') {
		form = draft_format(draft, ", separator: %s", draft_name(draft, (const char[]){types->separator, '\0'}));
	}
	if (types->n_rows[ROWS_ABOVE] > 0 && types->header_line > 1) {
		form = draft_format(draft, "%s, skip: %u", form, types->header_line - 1);
	}
	if (types->n_rows[ROWS_HEADER] != 1) {
		form = draft_format(draft, "%s, header: %zu", form, types->n_rows[ROWS_HEADER]);
	}
	return *form == '\0' ? NULL : draft_format(draft, "{%s}", form + 2);
}
