#include "results/where.h"

#include "base/format_into.h"
#include "base/list_search.h"
#include "base/memory.h"
#include "base/spelling.h"
#include "results/verdict.h"
#include "unquoted.h"

#include <ctype.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#define VALUES_LISTED 16
#define TWO_SIGNS_HINT "needs exactly one of =, !=, <, <=, > and >=; a range is two conditions, such as KEY>0 and KEY<4"

__attribute__((format(printf, 2, 3))) static int64_t refuse(struct results_error *error, const char *format, ...)
{
	FORMAT_INTO(error->text, sizeof(error->text), format);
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

struct clause {
	int column; /* -1: there is none */
	struct selector selector;
};

/* The heading of a user's table may itself contain a sign. */
static struct clause clause_of(const struct table_schema *schema, const char *condition)
{
	const size_t length = strcspn(condition, "=");
	struct clause clause = {-1, selector_of(condition)};
	for (size_t i = 0; i < schema->n_columns; i++) {
		const char *name = schema->columns[i].name;
		if (condition[length] == '=' && strlen(name) == length && strncmp(name, condition, length) == 0) {
			return (struct clause){(int)i, {(int)length, "=", condition + length + 1}};
		}
		if (clause.column < 0 && clause.selector.sign[0] != '\0' &&
			names_key(condition, (size_t)clause.selector.n_key, name)) {
			clause.column = (int)i;
		}
	}
	return clause;
}

bool selects_rows_of(const struct table_schema *table, const struct table_schema *runs, const char *condition)
{
	const struct clause clause = clause_of(table, condition);
	return table != runs && clause.column >= 0 &&
		(clause.selector.sign[0] != '=' || runs == NULL || clause_of(runs, condition).column < 0);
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

/* Programs that load and save YAML write the first word of a row in place of the others. */
static const char *const synonyms[][3] = {{"true", "on", "yes"}, {"false", "off", "no"}};

/* The length of the whole word at the start of the text, if it is one of these. Otherwise 0. */
static size_t synonym_length(const char *text, const char *const words[3])
{
	const size_t n = strcspn(text, ",]}");
	for (size_t i = 0; i < 3; i++) {
		if (strlen(words[i]) == n && strncmp(text, words[i], n) == 0) {
			return n;
		}
	}
	return 0;
}

static bool equal_without_blanks(const char *text, const char *value)
{
	text = strcmp(text, "[]") == 0 ? "none" : text;
	value = strcmp(value, "[]") == 0 ? "none" : value;
	for (char before = ':';; before = *text++, value++) {
		text += strspn(text, " ");
		value += strspn(value, " ");
		for (size_t i = 0; i < 2 && strchr(":[,", before) != NULL; i++) {
			const size_t n_text = synonym_length(text, synonyms[i]), n_value = synonym_length(value, synonyms[i]);
			if (n_text > 0 && n_value > 0 && (*text == synonyms[i][0][0] || *value == synonyms[i][0][0])) {
				text += n_text;
				value += n_value;
			}
		}
		if (*text != *value || *text == '\0') {
			return *text == *value;
		}
	}
}

static bool are_spelled_alike(const char *text, const char *value)
{
	char *a = value_spelled("", text), *b = value_spelled("", value);
	const bool are_alike = equal_without_blanks(a, b);
	free(a);
	free(b);
	return are_alike;
}

static bool are_alike_unquoted(const char *text, const char *value)
{
	if (strpbrk(text, "\"'") == NULL && strpbrk(value, "\"'") == NULL) {
		return false;
	}
	char *a = value_unquoted(text), *b = value_unquoted(value);
	const bool are_alike = a != NULL && b != NULL && are_spelled_alike(a, b);
	free(a);
	free(b);
	return are_alike;
}

bool text_reads(const char *text, const char *value)
{
	if (are_alike_unquoted(text, value)) {
		return true;
	}
	const bool has_spellings = isdigit((unsigned char)text[0]) || strchr(text, '{') != NULL;
	return equal_without_blanks(text, value) || (has_spellings && are_spelled_alike(text, value));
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
	if (column->type == COLUMN_REAL && isnan(cell.real)) {
		return strcmp(value, "NaN") == 0;
	}
	return value_reads(value, column->unit, column->type == COLUMN_INT ? (double)cell.integer : cell.real);
}

/* A number in the unit of result files. `unit` must be "" or fit, and is set if the text has one. NaN: the text is no such number. */
static double number_of(const char *text, const char **unit)
{
	char *end = NULL;
	const double number = strtod(text, &end);
	const char *written = end + strspn(end, " ");
	if (end == text) {
		return NAN;
	}
	if (*written == '\0' || strcmp(written, *unit) == 0) {
		return number;
	}
	bool is_measured = false;
	for (size_t i = 0; i < sizeof(units) / sizeof(units[0]); i++) {
		is_measured |= strcmp(units[i].unit, *unit) == 0;
		if (strcmp(units[i].written, written) == 0 && (**unit == '\0' || strcmp(units[i].unit, *unit) == 0)) {
			*unit = units[i].unit;
			return number * units[i].factor;
		}
	}
	return strcmp(written, "%") == 0 && !is_measured ? number / 100 : (double)NAN;
}

enum answer { ANSWER_NO, ANSWER_YES, ANSWER_NO_NUMBER, ANSWER_NO_BOUND, ANSWER_NO_SHARE };

/* Only KPIs state their sort. Another column can hold shares if it has fractions from 0 to 1. */
static bool may_be_share(const struct column *column, double number)
{
	const bool is_fraction = column->type != COLUMN_INT && !(number < 0 || number > 1);
	return column->sort == SORT_SHARE || (column->sort != SORT_VALUE && column->sort != SORT_COUNT && is_fraction) ||
		(column->unit != NULL && strcmp(column->unit, "probability") == 0);
}

static enum answer answer_of(const struct column *column, union cell cell, const struct selector *selector)
{
	const char sign = selector->sign[0];
	if (sign == '=' || sign == '!') {
		return is_value(column, cell, selector->value) == (sign == '=') ? ANSWER_YES : ANSWER_NO;
	}
	const char *unit = column->unit != NULL ? column->unit : "";
	double number = column->type == COLUMN_INT ? (double)cell.integer : cell.real;
	if (column->type == COLUMN_STRING) {
		number = number_of(cell.string, &unit);
		if (isnan(number)) {
			return ANSWER_NO_NUMBER;
		}
	}
	const char *bound_unit = unit;
	const double bound = number_of(selector->value, &bound_unit);
	if (!isfinite(bound) || strcmp(unit, bound_unit) != 0) {
		return ANSWER_NO_BOUND;
	}
	if (strchr(selector->value, '%') != NULL && strcmp(unit, "%") != 0 && !may_be_share(column, number)) {
		return ANSWER_NO_SHARE;
	}
	bool holds = sign == '<' ? number < bound : number > bound;
	if (fabs(number - bound) <= 1e-15 * fabs(bound)) { /* as in value_reads */
		holds = selector->sign[1] == '=';
	}
	return holds ? ANSWER_YES : ANSWER_NO;
}

bool text_satisfies(const char *text, const struct selector *selector)
{
	return text[0] != '\0' && selector->sign[0] != '\0' &&
		answer_of(&(struct column){.type = COLUMN_STRING}, (union cell){.string = text}, selector) == ANSWER_YES;
}

/* Does the cell satisfy clause k, or an alternative to it? */
static bool allowed(const struct column *column, union cell cell, const struct clause *clauses, size_t n, size_t k)
{
	for (size_t i = 0; i < n; i++) {
		const bool is_alternative = clauses[i].column == clauses[k].column && clauses[i].selector.sign[0] == '=' &&
			clauses[k].selector.sign[0] == '=';
		if ((i == k || is_alternative) && answer_of(column, cell, &clauses[i].selector) == ANSWER_YES) {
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
		if (texts_have(seen, n_seen, value)) {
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

/* A copy of the value. `PBFT` and `trimmed_mean` get their usual spelling if only that occurs in the runs. */
static char *respell(const struct block *runs, const struct table_schema *schema, size_t column, const char *value)
{
	char *copy = memory_copy_text(value);
	for (char *letter = copy; *letter != '\0'; letter++) {
		*letter = *letter == '_' ? '-' : (char)tolower((unsigned char)*letter);
	}
	if (schema->columns[column].type != COLUMN_STRING || any_run_has(runs, schema, column, value) ||
		!any_run_has(runs, schema, column, copy)) {
		memcpy(copy, value, strlen(value) + 1);
	}
	return copy;
}

/* The table of `run` shows further words beside the verdicts. Returns the column and the value that select such runs, or NULL. */
static const char *const *stored_remark(const struct table_schema *schema, const struct clause *clause)
{
	static const char *const remarks[][3] = {{"overloaded", "unfinished_cause", "overload"},
		{"overloaded", "overloaded", "1"}, {"halted", "unfinished_cause", "halted"},
		{"starved", "unfinished_cause", "starved"}, {"starved some clients", "unfinished_cause", "starved"},
		{"diverged", "training_diverged", "1"}, {"ended in a long wait", "unfinished_evidence", "none"}};
	for (size_t i = 0; i < sizeof(remarks) / sizeof(remarks[0]) && clause->column == schema_find(schema, "verdict");
		 i++) {
		if (strcmp(clause->selector.value, remarks[i][0]) == 0 && schema_find(schema, remarks[i][1]) >= 0) {
			return remarks[i] + 1;
		}
	}
	return NULL;
}

/* Returns -1 if the condition cannot be tested on each row. */
static int64_t check_condition(
	const struct block *block, const struct table_schema *schema, const char *condition, struct results_error *error)
{
	const struct clause clause = clause_of(schema, condition);
	if (clause.selector.sign[0] == '\0') {
		return refuse(error, "a condition is KEY=VALUE, or a comparison such as 'KEY<=2', not `%.100s`", condition);
	}
	const bool is_text = clause.column >= 0 && schema->columns[clause.column].type == COLUMN_STRING;
	if (strpbrk(clause.selector.value, "<>=") != NULL && !is_text) {
		return refuse(error, "`%.100s` " TWO_SIGNS_HINT, condition);
	}
	if (clause.column < 0) {
		char swept[300];
		list_swept(schema, swept, sizeof(swept));
		return refuse(error, "the runs have no `%.*s`; swept: %s; `synod show` lists all columns",
			clause.selector.n_key < 100 ? clause.selector.n_key : 100, condition, swept[0] != '\0' ? swept : "nothing");
	}
	const char *const *remark = stored_remark(schema, &clause);
	if (remark != NULL) {
		return refuse(error,
			"the table shows `%s` beside the verdict, but the runs store it in another column: use %s%s%s",
			clause.selector.value, remark[0], clause.selector.sign, remark[1]);
	}
	const struct column *column = &schema->columns[clause.column];
	for (size_t row = 0; row < block->n_rows && clause.selector.sign[0] != '='; row++) {
		const union cell cell = block_get(block, schema, row, (size_t)clause.column);
		const enum answer answer = answer_of(column, cell, &clause.selector);
		if (answer == ANSWER_NO_NUMBER) {
			return refuse(error, "`%.100s` compares numbers, but one value is `%.100s`: select with = or !=", condition,
				cell.string);
		}
		if (answer == ANSWER_NO_SHARE) {
			return refuse(
				error, "`%.100s` is no share, so `%.100s` needs a number without %%", column->name, condition);
		}
		if (answer == ANSWER_NO_BOUND) {
			return refuse(error, "`%.100s` needs a number in a unit that fits `%.100s`", condition, column->name);
		}
	}
	return 0;
}

/* Refuses a condition that leaves none of these n rows. */
static int64_t refuse_empty(const struct block *runs, const struct table_schema *schema, const char *condition,
	const size_t *rows, size_t n, struct results_error *error)
{
	const size_t column = (size_t)clause_of(schema, condition).column;
	if (strspn(selector_of(condition).value, "<>=") > 0) {
		return refuse(error, "`%.100s` " TWO_SIGNS_HINT, condition);
	}
	char values[240];
	list_values(runs, schema, column, rows, n, values);
	if (strcmp(condition, "voters=n") == 0 && schema->columns[column].type == COLUMN_INT) {
		snprintf(
			values, sizeof(values), "; the runs store a swept `n` as the number of validators, so write that number");
	}
	const char *unit = schema->columns[column].unit;
	bool bare = false;
	for (size_t i = 0; i < sizeof(units) / sizeof(units[0]) && unit != NULL; i++) {
		bare = bare || strcmp(units[i].unit, unit) == 0;
	}
	bare = bare && isdigit((unsigned char)condition[strlen(condition) - 1]);
	return refuse(error, "no run has %.200s%s%s%.20s%s%s", condition,
		n < runs->n_rows ? " and also satisfies the earlier conditions" : "",
		bare ? " (a number without a unit is in " : "", bare ? unit : "", bare ? ")" : "", values);
}

/* `of_runs`: some row must be left, and `!=` on a swept key must name one of its values, since a misspelt one would exclude nothing. */
static int64_t select_rows(const struct block *block, const struct table_schema *schema, const char *const *where,
	size_t n_where, bool of_runs, size_t **rows, struct results_error *error)
{
	for (size_t k = 0; k < n_where; k++) {
		if (check_condition(block, schema, where[k], error) < 0) {
			return -1;
		}
	}
	struct clause *clauses = memory_zeroed(n_where + 1, sizeof(*clauses));
	char **values = memory_zeroed(n_where + 1, sizeof(*values));
	int64_t n = (int64_t)block->n_rows;
	for (size_t k = 0; k < n_where; k++) {
		clauses[k] = clause_of(schema, where[k]);
		const size_t column = (size_t)clauses[k].column;
		clauses[k].selector.value = values[k] = respell(block, schema, column, clauses[k].selector.value);
		const bool is_swept = of_runs && clauses[k].column < schema_find(schema, "verdict");
		if (is_swept && clauses[k].selector.sign[0] == '!' && !any_run_has(block, schema, column, values[k])) {
			n = refuse(error, "`%.200s` excludes nothing, since no run has this value", where[k]);
		}
	}
	*rows = memory_zeroed(block->n_rows + 1, sizeof(**rows));
	for (size_t row = 0; row < block->n_rows; row++) {
		(*rows)[row] = row;
	}
	for (size_t k = 0; k < n_where && n > 0; k++) {
		const size_t column = (size_t)clauses[k].column;
		int64_t n_left = 0;
		for (int64_t i = 0; i < n; i++) {
			if (allowed(&schema->columns[column], block_get(block, schema, (*rows)[i], column), clauses, n_where, k)) {
				(*rows)[n_left++] = (*rows)[i];
			}
		}
		n = n_left == 0 && of_runs ? refuse_empty(block, schema, where[k], *rows, (size_t)n, error) : n_left;
	}
	for (size_t k = 0; k < n_where; k++) {
		free(values[k]);
	}
	free(values);
	free(clauses);
	if (n < 0) {
		free(*rows);
		*rows = NULL;
	}
	return n;
}

int64_t rows_where(const struct block *block, const struct table_schema *schema, const char *const *where,
	size_t n_where, size_t **rows, struct results_error *error)
{
	return select_rows(block, schema, where, n_where, false, rows, error);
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

int64_t runs_where(const struct block *runs, const struct table_schema *schema, const char *const *where,
	size_t n_where, size_t **rows, struct results_error *error)
{
	return select_rows(runs, schema, where, n_where, true, rows, error);
}
