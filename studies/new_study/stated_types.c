#include "stated_types.h"

#include "base/memory.h"
#include "tables/account.h"
#include "tables/column_types.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#define PLAIN_COLUMNS_MAX 40 /* a wider table does not list its columns of plain numbers */

/* The guesses about a column that is used. */
static struct stated_column guesses(const struct csv_table *table, size_t i, const struct column_use *use)
{
	const struct table_column column = table_column(table, i);
	struct stated_column guessed = {.name = column.written, .type = column.type};
	if (use->times != NULL) {
		guessed.type = TYPE_TIME;
		guessed.format = use->times->from_numbers ? NULL : use->times->format;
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
		const struct stated_column guessed = guesses(table, i, use);
		const bool plain = guessed.type == TYPE_NUMBER && guessed.unit == NULL && guessed.marks.decimal == '\0' &&
			guessed.marks.thousands == NULL;
		if (use->role != NULL && guessed.type != TYPE_UNKNOWN && (with_times || use->times == NULL) &&
			(!plain || table->n_columns <= PLAIN_COLUMNS_MAX)) {
			print_column(draft, &guessed, out);
			const bool doubted = use->times != NULL ? *use->times->doubt != '\0' : column.doubt != NULL;
			fputs(doubted ? "  # check this: the cells have another reading" : "", out);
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
