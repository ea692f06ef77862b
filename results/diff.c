/* Finds the first difference between the numbers of two result files. It reads the tables in portions and compares
 * columns of the same name. Other differences, such as versions and help texts, are only reported. */
#include "reader.h"

#include "base/memory.h"
#include "cell_text.h"
#include "diff_cells.h"
#include "results/where.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

struct sides {
	struct results_file *a, *b;
	const char *path_a, *path_b;
	FILE *out;
	FILE *remarks; /* for sentences and notes that differ, which a repetition prints only if its numbers are equal */
	bool again;    /* B repeats A: only what A has is compared */
	bool versions_differ;
	bool told_of_notes;
	bool told;               /* a difference that is not one of numbers */
	const char *reworded_in; /* the last table with another sentence */
};

static void diff_text(struct sides *sides, const char *name, const char *a, const char *b)
{
	a = a ? a : "";
	b = b ? b : "";
	if (strcmp(a, b) != 0) {
		fprintf(sides->out, "%s: \"%s\" in %s, \"%s\" in %s\n", name, a, sides->path_a, b, sides->path_b);
		sides->told = true;
	}
}

/* Prints the first line in which two scenarios differ, or only its number if one of them ends before. Of lines with
 * many defaults it prints the entry that differs. */
static void diff_scenario(struct sides *sides, const char *a, const char *b)
{
	unsigned line = 1;
	size_t n = 0, start = 0;
	for (; a[n] == b[n] && a[n] != '\0'; n++) {
		line += a[n] == '\n';
		start = a[n] == '\n' || (a[n] == ' ' && n > 0 && a[n - 1] == ',') ? n + 1 : start;
	}
	if (a[n] == b[n]) {
		return;
	}
	int bytes_a = (int)strcspn(a + start, ",\n"), bytes_b = (int)strcspn(b + start, ",\n");
	fprintf(sides->out, "scenario, line %u: \"%.*s\"%s in %s, \"%.*s\"%s in %s\n", line, bytes_a, a + start,
		a[start + (size_t)bytes_a] ? "" : " (its end)", sides->path_a, bytes_b, b + start,
		b[start + (size_t)bytes_b] ? "" : " (its end)", sides->path_b);
	sides->told = true;
}

static void diff_header(struct sides *sides)
{
	const struct results_header *a = results_header(sides->a), *b = results_header(sides->b);
	sides->versions_differ = strcmp(a->synod_version, b->synod_version) != 0;
	diff_text(sides, "synod_version", a->synod_version, b->synod_version);
	diff_text(sides, "source", a->source, b->source);
	diff_text(sides, "modules", a->modules, b->modules);
	if (a->seed != b->seed) {
		fprintf(
			sides->out, "seed: %" PRIu64 " in %s, %" PRIu64 " in %s\n", a->seed, sides->path_a, b->seed, sides->path_b);
		sides->told = true;
	}
	diff_text(sides, "shard", a->shard, b->shard);
	int n;
	const char *changed = inputs_changed(a->inputs, b->inputs, &n);
	if (changed) {
		fprintf(sides->out,
			sides->again ? "%.*s has changed since the runs of %s\n" : "%.*s changed between the runs of %s and %s\n",
			n, changed, sides->path_a, sides->path_b);
		sides->told = true;
	}
	if (!sides->again) {
		diff_scenario(sides, a->scenario, b->scenario);
	}
}

/* A table that both files have. */
struct pair {
	const char *name;
	enum table_id in_a, in_b;
	const struct table_schema *a, *b;
};

/* Reports the columns that only `mine` has. */
static void tell_of_columns(struct sides *sides, const char *table, const struct table_schema *mine,
	const struct table_schema *other, const char *path)
{
	size_t n = 0;
	for (size_t i = 0; i < mine->n_columns; i++) {
		if (schema_find(other, mine->columns[i].name) < 0) {
			if (n++ == 0) {
				fprintf(sides->out, "%s: only %s has the column", table, path);
			}
			fprintf(sides->out, "%s %s", n == 1 ? "" : ",", mine->columns[i].name);
		}
	}
	if (n > 0) {
		fprintf(sides->out, "\n");
		sides->told = true;
	}
}

/* Reports the first description of a column that differs. */
static void tell_of_texts(struct sides *sides, const struct pair *pair)
{
	for (size_t i = 0; i < pair->a->n_columns; i++) {
		const struct column *a = &pair->a->columns[i];
		int other = schema_find(pair->b, a->name);
		const struct column *b = other < 0 ? a : &pair->b->columns[other];
		const struct {
			const char *what, *in_a, *in_b;
		} texts[] = {
			{"unit", a->unit, b->unit},
			{"help", a->help, b->help},
			{"label", a->label, b->label},
			{"sort", column_sorts[a->sort], column_sorts[b->sort]},
			{"share_of", a->share_of, b->share_of},
			{"better", a->more_is_better ? "more" : "", b->more_is_better ? "more" : ""},
		};
		for (size_t k = 0; k < sizeof(texts) / sizeof(texts[0]); k++) {
			if (strcmp(texts[k].in_a, texts[k].in_b) != 0) {
				fprintf(sides->out, "%s, column %s: the attribute `%s` is \"%s\" in %s and \"%s\" in %s\n", pair->name,
					a->name, texts[k].what, texts[k].in_a, sides->path_a, texts[k].in_b, sides->path_b);
				sides->told = true;
				return;
			}
		}
	}
}

bool diff_cells_equal(const struct column *in_a, union cell a, const struct column *in_b, union cell b)
{
	if (in_a->type == COLUMN_STRING && in_b->type == COLUMN_REAL) {
		return value_reads(a.string, in_b->unit, b.real);
	}
	if (in_a->type != in_b->type) {
		return in_a->type == COLUMN_REAL && in_b->type == COLUMN_STRING && value_reads(b.string, in_a->unit, a.real);
	}
	return in_a->type == COLUMN_STRING ? strcmp(a.string, b.string) == 0 : a.integer == b.integer;
}

static bool is_text(const struct column *column, const char *name)
{
	return column->type == COLUMN_STRING && schema_find_text(&(struct table_schema){1, column}, name) == 0;
}

/* Whether a column has sentences, which another version may word differently. */
static bool has_sentences(const struct column *column)
{
	return is_text(column, "verdict_reason") || is_text(column, "detail") || is_text(column, "notes");
}

/* Whether a column only feeds notes, which another version may have corrected. */
static bool feeds_notes(const struct column *column)
{
	return is_text(column, "idle_parts") || is_text(column, "idle_causes") || is_text(column, "note_records") ||
		is_text(column, "acted_keys");
}

bool diff_column_counts(const struct column *column, bool versions_differ)
{
	return !has_sentences(column) && !(versions_differ && feeds_notes(column));
}

static void print_key(
	FILE *out, const struct table_schema *schema, const struct block *block, size_t row, const char *name)
{
	int column = schema_find(schema, name);
	if (column >= 0) {
		fprintf(out, ", %s ", name);
		cell_print(out, &schema->columns[column], block_get(block, schema, row, (size_t)column), 17);
	}
}

static void print_quoted(FILE *out, const struct column *column, union cell cell)
{
	const char *quote = column->type == COLUMN_STRING ? "\"" : "";
	fputs(quote, out);
	cell_print(out, column, cell, 17);
	fputs(quote, out);
}

/* Prints the first cell that differs, and before it the first sentence. `columns`: by column of A, the one of that name
 * in B, or -1. */
static bool diff_blocks(struct sides *sides, const struct pair *pair, const int *columns, const struct block *a,
	const struct block *b, uint64_t first)
{
	for (size_t row = 0; row < a->n_rows; row++) {
		for (size_t i = 0; i < pair->a->n_columns; i++) {
			if (columns[i] < 0) {
				continue;
			}
			const struct column *of_a = &pair->a->columns[i], *of_b = &pair->b->columns[columns[i]];
			union cell in_a = block_get(a, pair->a, row, i), in_b = block_get(b, pair->b, row, (size_t)columns[i]);
			bool reworded = has_sentences(of_a);
			if (diff_cells_equal(of_a, in_a, of_b, in_b) || (reworded && sides->reworded_in == pair->name)) {
				continue;
			}
			if (sides->versions_differ && feeds_notes(of_a)) {
				if (!sides->told_of_notes) {
					fprintf(
						sides->remarks, "%s: the column %s differs, but it only feeds notes\n", pair->name, of_a->name);
				}
				sides->told_of_notes = true;
				continue;
			}
			FILE *out = reworded ? sides->remarks : sides->out;
			fprintf(out, "%s", pair->name);
			print_key(out, pair->a, a, row, "run");
			print_key(out, pair->a, a, row, "item");
			fprintf(out, ", row %" PRIu64 ", %s: ", first + row, of_a->name);
			print_quoted(out, of_a, in_a);
			fprintf(out, " in %s, ", sides->path_a);
			print_quoted(out, of_b, in_b);
			fprintf(out, " in %s\n", sides->path_b);
			if (!reworded) {
				return true;
			}
			sides->reworded_in = pair->name;
			sides->told = true;
		}
	}
	return false;
}

/* Returns 0 if the rows are equal, 1 if they differ, -1 on error. */
static int diff_rows(struct sides *sides, const struct pair *pair, struct results_error *error)
{
	uint64_t n_a = results_n_rows(sides->a, pair->in_a), n_b = results_n_rows(sides->b, pair->in_b);
	uint64_t n = n_a < n_b ? n_a : n_b;
	if (n_a != n_b) {
		fprintf(sides->out, "%s: %" PRIu64 " rows in %s, %" PRIu64 " in %s\n", pair->name, n_a, sides->path_a, n_b,
			sides->path_b);
	}
	int *columns = memory_zeroed(pair->a->n_columns, sizeof(*columns));
	for (size_t i = 0; i < pair->a->n_columns; i++) {
		columns[i] = schema_find(pair->b, pair->a->columns[i].name);
	}
	struct block a = {0}, b = {0};
	int result = n_a != n_b;
	bool found = false;
	for (uint64_t first = 0; first < n && !found && result >= 0; first += READER_ROWS) {
		size_t n_rows = n - first < READER_ROWS ? n - first : READER_ROWS;
		if (!results_read(sides->a, pair->in_a, first, n_rows, &a, error) ||
			!results_read(sides->b, pair->in_b, first, n_rows, &b, error)) {
			result = -1;
		} else if (diff_blocks(sides, pair, columns, &a, &b, first)) {
			found = true;
			result = 1;
		}
	}
	free(columns);
	block_finish(&a);
	block_finish(&b);
	return result;
}

/* Tables of applications may have another number in each file. */
enum table_id diff_other_table(const struct results_file *other, enum table_id table, const struct table_schema *schema)
{
	enum table_id id = table < TABLE_N ? table : results_find_table(other, schema->name);
	return id < TABLES_MAX && results_schema(other, id) ? id : TABLE_NONE;
}

static void tell_of_table(struct sides *sides, const char *name, const char *path)
{
	fprintf(sides->out, "%s: only %s has this table\n", name, path);
	sides->told = true;
}

static int diff_tables(struct sides *sides, struct results_error *error)
{
	int result = 0;
	for (enum table_id i = 0; i < TABLES_MAX && result == 0; i++) {
		const struct table_schema *a = results_schema(sides->a, i), *b = results_schema(sides->b, i);
		if (b && !sides->again && diff_other_table(sides->a, i, b) == TABLE_NONE) {
			tell_of_table(sides, schema_name(b, i), sides->path_b);
		}
		if (!a) {
			continue;
		}
		struct pair pair = {schema_name(a, i), i, diff_other_table(sides->b, i, a), a, NULL};
		if (pair.in_b == TABLE_NONE) {
			tell_of_table(sides, pair.name, sides->path_a);
			continue;
		}
		pair.b = results_schema(sides->b, pair.in_b);
		tell_of_columns(sides, pair.name, a, pair.b, sides->path_a);
		if (!sides->again) {
			tell_of_columns(sides, pair.name, pair.b, a, sides->path_b);
			tell_of_texts(sides, &pair);
		}
		result = diff_rows(sides, &pair, error);
	}
	return result;
}

int results_diff(const char *path_a, const char *path_b, const char *again, FILE *out, struct results_error *error)
{
	error->text[0] = '\0';
	int result = -1;
	struct sides sides = {.path_a = path_a, .path_b = path_b, .out = out, .again = again != NULL};
	sides.a = results_open(path_a, error);
	if (sides.a) {
		sides.b = results_open(path_b, error);
	}
	sides.path_b = again ? again : path_b;
	if (sides.a && sides.b) {
		diff_header(&sides);
		char *remarks = NULL;
		size_t n_bytes = 0;
		sides.remarks = again ? must(open_memstream(&remarks, &n_bytes)) : out;
		result = diff_tables(&sides, error);
		if (again) {
			fclose(sides.remarks);
			fputs(result == 0 ? remarks : "", out);
			free(remarks);
		}
		if (result == 0 && sides.told) {
			fprintf(out, "All numbers that both files have are equal.\n");
		}
	}
	results_close(sides.a);
	results_close(sides.b);
	return result;
}
