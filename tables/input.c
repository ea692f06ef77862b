#include "tables/input.h"

#include "tables/column_types.h"
#include "base/for_python.h"
#include "base/format_into.h"
#include "base/notice.h"

#include <stdarg.h>
#include <string.h>

const char *table_input_name(const struct table_input *input)
{
	if (strcmp(input->path, "-") != 0) {
		return input->path;
	}
	return is_for_python() ? "DataFrame" : "standard input";
}

void table_input_note(const struct table_input *input, const char *format, ...)
{
	va_list arguments;
	va_start(arguments, format);
	fprintf(input->notes, "%s%s: ", notice_label(NOTICE_NOTE), table_input_name(input));
	vfprintf(input->notes, format, arguments);
	fputc('\n', input->notes);
	va_end(arguments);
}

void table_input_doubt(const struct table_input *input, const struct csv_table *table, size_t column)
{
	if (table_column(table, column).doubt != NULL) {
		table_input_note(input, "%s", table_column(table, column).doubt);
	}
}

bool table_input_numbers(struct table_input *input, const struct csv_table *table, size_t column)
{
	if (table->unreadable[column] != NULL) {
		return table_input_refuse(input, "%s", table->unreadable[column]);
	}
	table_input_doubt(input, table, column);
	return true;
}

bool table_input_refuse(struct table_input *input, const char *format, ...)
{
	va_list arguments;
	va_start(arguments, format);
	int n = snprintf(input->error, sizeof(input->error), "%.500s: ", table_input_name(input));
	vsnprintf(input->error + n, sizeof(input->error) - (size_t)n, format, arguments);
	va_end(arguments);
	return false;
}

bool table_input_fail(struct table_input *input, const char *format, ...)
{
	FORMAT_INTO(input->error, sizeof(input->error), format);
	return false;
}

const struct csv_table *table_input_read(
	struct table_input *input, const struct csv_request *request, struct arena *arena)
{
	struct csv_notes notes;
	const char *path = strcmp(input->path, "-") == 0 ? TEXT_INPUT : input->path;
	struct csv_request stated = *request;
	stated.statement = input->statement;
	const struct csv_table *table = csv_read(arena, path, &stated, &notes);
	if (table == NULL) {
		input->unreadable = notes.is_unreadable;
		table_input_fail(input, "%s%s %s", table_input_name(input), notes.is_in_line ? ":" : "", notes.error);
	} else if (notes.note[0] != '\0') {
		table_input_note(input, "%s", notes.note);
	}
	return table;
}
