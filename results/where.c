#include "results/where.h"

#include "base/memory.h"
#include "base/spelling.h"
#include "results/outcome.h"
#include "results/verdict.h"

#include <ctype.h>
#include <math.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#define VALUES_LISTED 16

__attribute__((format(printf, 2, 3))) static int64_t refuse(struct results_error *error, const char *format, ...)
{
	va_list arguments;
	va_start(arguments, format);
	vsnprintf(error->text, sizeof(error->text), format, arguments);
	va_end(arguments);
	error->other = true;
	return -1;
}

/* The swept keys are the columns between `seed` and `verdict`. */
static void list_swept(const struct table_schema *schema, char *out, size_t size)
{
	int seed = schema_find(schema, "seed"), verdict = schema_find(schema, "verdict");
	size_t length = 0;
	out[0] = '\0';
	for (int i = seed + 1; i < verdict && length < size; i++) {
		length += (size_t)snprintf(
			out + length, size - length, "%s%s", i > seed + 1 ? ", " : "", schema->columns[i].name);
	}
}

/* The column of a condition, or -1. */
static int column_of(const struct table_schema *schema, const char *condition, struct results_error *error)
{
	size_t length = strcspn(condition, "=");
	if (condition[length] != '=' || length == 0) {
		return (int)refuse(error, "a condition is KEY=VALUE, not `%.100s`", condition);
	}
	for (size_t i = 0; i < schema->n_columns; i++) {
		if (strlen(schema->columns[i].name) == length && strncmp(schema->columns[i].name, condition, length) == 0) {
			return (int)i;
		}
	}
	for (size_t i = 0; i < schema->n_columns; i++) {
		if (names_key(condition, length, schema->columns[i].name)) {
			return (int)i;
		}
	}
	char swept[300];
	list_swept(schema, swept, sizeof(swept));
	return (int)refuse(error, "the runs have no `%.*s`; swept: %s; `synod show` lists all columns",
		(int)(length < 100 ? length : 100), condition, swept[0] != '\0' ? swept : "nothing");
}

static const struct {
	const char *unit, *written;
	double factor;
} units[] = {
	{"s", "ns", 1e-9},
	{"s", "us", 1e-6},
	{"s", "\xc2\xb5s", 1e-6},
	{"s", "ms", 1e-3},
	{"s", "s", 1},
	{"s", "min", 60},
	{"s", "h", 3600},
	{"s", "d", 86400},
	{"bytes", "B", 1},
	{"bytes", "kB", 1e3},
	{"bytes", "KB", 1e3},
	{"bytes", "MB", 1e6},
	{"bytes", "GB", 1e9},
	{"bytes", "KiB", 1 << 10},
	{"bytes", "MiB", 1 << 20},
	{"bytes", "GiB", 1 << 30},
	{"bit/s", "bit/s", 1},
	{"bit/s", "kbit/s", 1e3},
	{"bit/s", "Mbit/s", 1e6},
	{"bit/s", "Gbit/s", 1e9},
	{"1/s", "/s", 1},
	{"1/s", "/ms", 1e3},
	{"1/s", "/min", 1. / 60},
	{"1/s", "/h", 1. / 3600},
};

bool value_reads(const char *text, const char *unit, double number)
{
	char *end = NULL;
	double value = strtod(text, &end);
	if (end == text || *end == '\0') {
		return end != text && value == number;
	}
	end += strspn(end, " ");
	for (size_t i = 0; i < sizeof(units) / sizeof(units[0]) && unit != NULL; i++) {
		if (strcmp(units[i].unit, unit) == 0 && strcmp(units[i].written, end) == 0) {
			/* The product has one more rounding error than a number read from a scenario. */
			return fabs(value * units[i].factor - number) <= 1e-15 * fabs(number);
		}
	}
	return false;
}

double unit_ratio(const char *from, const char *to)
{
	const char *const names[] = {from, to}, *measures[] = {from, to};
	double sizes[] = {1, 1};
	for (size_t k = 0; k < 2; k++) {
		for (size_t i = 0; i < sizeof(units) / sizeof(units[0]); i++) {
			if (strcmp(units[i].written, names[k]) == 0) {
				measures[k] = units[i].unit;
				sizes[k] = units[i].factor;
			}
		}
	}
	return strcmp(measures[0], measures[1]) == 0 ? sizes[0] / sizes[1] : (double)NAN;
}

static bool equal_without_blanks(const char *text, const char *value)
{
	text = strcmp(text, "[]") == 0 ? "none" : text;
	value = strcmp(value, "[]") == 0 ? "none" : value;
	for (;; text++, value++) {
		text += strspn(text, " ");
		value += strspn(value, " ");
		if (*text != *value || *text == '\0') {
			return *text == *value;
		}
	}
}

bool text_reads(const char *text, const char *value)
{
	const bool has_spellings = isdigit((unsigned char)text[0]) || strchr(text, '{') != NULL;
	return equal_without_blanks(text, value) ||
		(has_spellings && equal_without_blanks(value_spelled("", text).text, value_spelled("", value).text));
}

bool value_written(char out[VALUE_MAX], double number, const char *unit)
{
	static const char *const bytes[] = {"B", "KiB", "MiB", "GiB"},
							 *const bits[] = {"bit/s", "kbit/s", "Mbit/s", "Gbit/s"};
	if (unit == NULL || !isfinite(number)) {
		return false;
	}
	double size = fabs(number);
	if (strcmp(unit, "s") == 0) {
		bool micro = size < 1e-3, milli = size < 1;
		snprintf(out, VALUE_MAX, "%.9g %s",
			number *
				(size == 0      ? 1
						: micro ? 1e6
						: milli ? 1e3
								: 1),
			size == 0   ? "s"
				: micro ? "us"
				: milli ? "ms"
						: "s");
	} else if (strcmp(unit, "bytes") == 0 || strcmp(unit, "bit/s") == 0) {
		double step = unit[1] == 'y' ? 1024 : 1000;
		size_t i = 0;
		for (; i < 3 && number != 0 && fmod(number, step) == 0; i++) {
			number /= step;
		}
		snprintf(out, VALUE_MAX, "%.9g %s", number, step == 1024 ? bytes[i] : bits[i]);
	} else if (strcmp(unit, "1/s") == 0) {
		snprintf(out, VALUE_MAX, "%.9g /s", number);
	} else {
		return false;
	}
	return true;
}

static bool is_value(const struct column *column, union cell cell, const char *value)
{
	if (column->type == COLUMN_STRING) {
		return text_reads(value, cell.string);
	}
	if (column->type == COLUMN_REAL && cell.real != cell.real) {
		return strcmp(value, "NaN") == 0;
	}
	return value_reads(value, column->unit, column->type == COLUMN_INT ? (double)cell.integer : cell.real);
}

/* Does the row have one of the values that the conditions allow for `column`? */
static bool allowed(const struct column *column, union cell cell, const char *const *where, size_t n_where)
{
	size_t length = strlen(column->name);
	for (size_t i = 0; i < n_where; i++) {
		if (strncmp(where[i], column->name, length) == 0 && where[i][length] == '=' &&
			is_value(column, cell, where[i] + length + 1)) {
			return true;
		}
	}
	return false;
}

/* "; the values are pbft, raft", from n rows of a column of texts. */
static void list_values(const struct block *runs, const struct table_schema *schema, size_t column, const size_t *rows,
	size_t n, char out[240])
{
	const char *seen[VALUES_LISTED];
	size_t n_seen = 0, length = 0;
	out[0] = '\0';
	for (size_t i = 0; i < n && schema->columns[column].type == COLUMN_STRING; i++) {
		const char *value = block_get(runs, schema, rows[i], column).string;
		size_t k = 0;
		while (k < n_seen && strcmp(seen[k], value) != 0) {
			k++;
		}
		if (k < n_seen) {
			continue;
		}
		if (n_seen == VALUES_LISTED || length + strlen(value) > 200) {
			snprintf(out + length, 240 - length, "%s", n_seen > 0 ? ", ..." : "");
			return;
		}
		length += (size_t)snprintf(out + length, 240 - length, "%s%s", n_seen == 0 ? "; the values are " : ", ", value);
		seen[n_seen++] = value;
	}
}

static bool any_run_has(const struct block *runs, const struct table_schema *schema, size_t column, const char *value)
{
	bool found = false;
	for (size_t row = 0; row < runs->n_rows && !found; row++) {
		found = is_value(&schema->columns[column], block_get(runs, schema, row, column), value);
	}
	return found;
}

/* A copy of the condition, with its column's name. `PBFT` and `trimmed_mean` get their usual spelling if only that occurs in
 * the runs. */
static char *respell(const struct block *runs, const struct table_schema *schema, size_t column, const char *condition)
{
	const char *name = schema->columns[column].name, *value = strchr(condition, '=') + 1;
	const size_t at = strlen(name) + 1, size = at + strlen(value) + 1;
	char *copy = memory_resize(NULL, size);
	snprintf(copy, size, "%s=%s", name, value);
	for (char *letter = copy + at; *letter != '\0'; letter++) {
		*letter = *letter == '_' ? '-' : (char)tolower((unsigned char)*letter);
	}
	if (schema->columns[column].type != COLUMN_STRING || any_run_has(runs, schema, column, value) ||
		!any_run_has(runs, schema, column, copy + at)) {
		memcpy(copy + at, value, size - at);
	}
	return copy;
}

static int64_t select_rows(const struct block *runs, const struct table_schema *schema, const char *const *where,
	size_t n_where, size_t **rows, struct results_error *error)
{
	*rows = memory_zeroed(runs->n_rows + 1, sizeof(**rows));
	size_t n = 0;
	for (size_t row = 0; row < runs->n_rows; row++) {
		(*rows)[n++] = row;
	}
	for (size_t k = 0; k < n_where; k++) {
		size_t column = (size_t)column_of(schema, where[k], error), n_left = 0;
		for (size_t i = 0; i < n; i++) {
			if (allowed(&schema->columns[column], block_get(runs, schema, (*rows)[i], column), where, n_where)) {
				(*rows)[n_left++] = (*rows)[i];
			}
		}
		if (n > 0 && n_left == 0) {
			char values[240];
			list_values(runs, schema, column, *rows, n, values);
			free(*rows);
			*rows = NULL;
			const char *unit = schema->columns[column].unit;
			bool bare = false;
			for (size_t i = 0; i < sizeof(units) / sizeof(units[0]) && unit != NULL; i++) {
				bare = bare || strcmp(units[i].unit, unit) == 0;
			}
			bare = bare && isdigit((unsigned char)where[k][strlen(where[k]) - 1]);
			return refuse(error, "no run has %.200s%s%s%.20s%s%s", where[k],
				k > 0 ? " and also satisfies the earlier conditions" : "",
				bare ? " (a number without a unit is in " : "", bare ? unit : "", bare ? ")" : "", values);
		}
		n = n_left;
	}
	return (int64_t)n;
}

int64_t results_where(
	struct results_file *file, const char *const *where, size_t n_where, size_t **rows, struct results_error *error)
{
	const struct table_schema *schema;
	error->text[0] = '\0';
	*rows = NULL;
	const struct block *runs = results_table(file, TABLE_RUNS, &schema, error);
	return runs == NULL ? -1 : runs_where(runs, schema, where, n_where, rows, error);
}

static int64_t select_by_columns(const struct block *runs, const struct table_schema *schema, const char *const *where,
	size_t n_where, size_t **rows, struct results_error *error)
{
	for (size_t k = 0; k < n_where; k++) {
		if (column_of(schema, where[k], error) < 0) {
			return -1;
		}
	}
	char **spelled = memory_zeroed(n_where + 1, sizeof(*spelled));
	for (size_t k = 0; k < n_where; k++) {
		spelled[k] = respell(runs, schema, (size_t)column_of(schema, where[k], error), where[k]);
	}
	int64_t n = select_rows(runs, schema, (const char *const *)spelled, n_where, rows, error);
	for (size_t k = 0; k < n_where; k++) {
		free(spelled[k]);
	}
	free(spelled);
	return n;
}

/* Files from before 0.6 lack the column `overloaded`, so a condition on it selects from a copy that has it. */
int64_t runs_where(const struct block *runs, const struct table_schema *schema, const char *const *where,
	size_t n_where, size_t **rows, struct results_error *error)
{
	bool is_asked = false;
	for (size_t k = 0; k < n_where; k++) {
		is_asked |= strncmp(where[k], "overloaded=", strlen("overloaded=")) == 0;
	}
	const int verdict = schema_find(schema, "verdict");
	if (!is_asked || schema_find(schema, "overloaded") >= 0 || schema_find(schema, "unanswered") < 0 || verdict < 0 ||
		schema->columns[verdict].type != COLUMN_STRING) {
		return select_by_columns(runs, schema, where, n_where, rows, error);
	}
	const size_t last = schema->n_columns;
	struct column *columns = memory_zeroed(last + 1, sizeof(*columns));
	union cell *cells = memory_zeroed(last + 1, sizeof(*cells));
	memcpy(columns, schema->columns, last * sizeof(*columns));
	columns[last] = (struct column){.name = "overloaded", .type = COLUMN_INT};
	const struct table_schema wider = {.n_columns = last + 1, .columns = columns};
	const struct outcome_columns places = outcome_columns_of(schema);
	struct block copy = {0};
	for (size_t row = 0; row < runs->n_rows; row++) {
		for (size_t i = 0; i < last; i++) {
			cells[i] = block_get(runs, schema, row, i);
		}
		const struct run_outcome run = outcome_of_row(&places, runs, row);
		cells[last].integer = run.verdict == VERDICT_FAILED ? -1 : run.overloaded;
		block_append(&copy, &wider, cells);
	}
	const int64_t n = select_by_columns(&copy, &wider, where, n_where, rows, error);
	block_finish(&copy);
	free(cells);
	free(columns);
	return n;
}
