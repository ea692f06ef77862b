#include "results/show.h"

#include "base/json.h"
#include "base/memory.h"
#include "base/sort_order.h"
#include "base/text.h"
#include "base/text_table.h"
#include "base/text_wrap.h"
#include "results/verdict.h"
#include "results/settings.h"
#include "results/where.h"

#include "cell_text.h"
#include "reader.h"
#include "show_row.h"
#include "results/outcome.h"

#include <math.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define ROWS_SHOWN 40
#define NAMES_ON_TERMINAL 30 /* of the columns of a table */

/* --- The file's description --- */

static void print_columns(FILE *out, const struct table_schema *schema)
{
	struct text_wrapping wrapping;
	FILE *names = text_wrap_begin(&wrapping, out);
	const bool is_cut = schema->n_columns > NAMES_ON_TERMINAL && isatty(STDOUT_FILENO);
	for (size_t i = 0; i < (is_cut ? NAMES_ON_TERMINAL : schema->n_columns); i++) {
		fprintf(names, "%s%s", i == 0 ? "         " : " ", schema->columns[i].name);
	}
	fputs(is_cut ? " ... (add `| less` for all names)" : "", names);
	fputc('\n', names);
	text_wrap_end(&wrapping, text_screen_width(TEXT_WIDTH));
}

static void print_header(struct results_file *file, FILE *out)
{
	const struct results_header *header = results_header(file);
	const char *title = settings_get(results_settings(file), 0, "title");
	if (title[0] != '\0') {
		fprintf(out, "title    %.*s\n", (int)strcspn(title, "\n"), title);
	}
	fprintf(out, "format   %s %d%s\n", RESULTS_FORMAT, results_version(file),
		results_version(file) == 1 ? " (the file has no digest, so that damaged numbers cannot be detected)" : "");
	fprintf(out, "version  %s (source %s)\n", excerpt(header->synod_version).text, excerpt(header->source).text);
	if (header->modules != NULL) {
		fprintf(out, "modules  %s\n", header->modules);
	}
	if (header->xgboost != NULL) {
		fprintf(out, "xgboost  %s\n", excerpt(header->xgboost).text);
	}
	for (const char *line = header->inputs ? header->inputs : ""; *line != '\0';) {
		int bytes = (int)strcspn(line, "\n");
		fprintf(out, "%s%.*s\n", line == header->inputs ? "inputs   " : "         ", bytes, line);
		line += bytes + (line[bytes] == '\n');
	}
	for (const char *line = header->tables ? header->tables : ""; *line != '\0';) {
		int bytes = (int)strcspn(line, "\n");
		fprintf(out, "%s%.*s\n", line == header->tables ? "data     " : "         ", bytes, line);
		line += bytes + (line[bytes] == '\n');
	}
	if (header->shard != NULL) {
		fprintf(out, "shard    %s: the file has only these runs of the sweep\n", header->shard);
	}
	fprintf(out, "seed     %" PRIu64 "\n", header->seed);
	fprintf(out, "tables\n");
	for (int i = 0; i < TABLES_MAX; i++) {
		const struct table_schema *schema = results_schema(file, i);
		if (schema) {
			fprintf(out, "  %s: %" PRIu64 " rows, %zu columns\n", schema_name(schema, i), results_n_rows(file, i),
				schema->n_columns);
			print_columns(out, schema);
		}
	}
}

/* --- The table of runs --- */

struct runs {
	const struct table_schema *schema;
	const struct block *block;
	size_t n_shown;
	const struct kpi *const *kpis;
	size_t n_kpis;
};

/* Is the column undefined in all runs or, with `not_zero`, 0 in all runs that define it? */
static bool says_nothing(const struct runs *runs, size_t column, bool not_zero)
{
	enum column_type type = runs->schema->columns[column].type;
	if (type == COLUMN_STRING || (type == COLUMN_INT && !not_zero)) {
		return false;
	}
	for (size_t row = 0; row < runs->block->n_rows; row++) {
		union cell cell = block_get(runs->block, runs->schema, row, column);
		double value = type == COLUMN_INT ? (double)cell.integer : cell.real;
		if (value == value && (value != 0 || !not_zero)) {
			return false;
		}
	}
	return true;
}

/* Is the column that of a swept key? These are between the run's seed and its verdict. */
static bool is_swept(const struct runs *runs, int column)
{
	int seed = schema_find(runs->schema, "seed");
	return seed >= 0 && column > seed && column < schema_find(runs->schema, "verdict");
}

/* The text of a cell in the table of runs. Swept values look as in the scenario. */
static void print_cell(const struct runs *runs, size_t row, size_t column, FILE *out)
{
	const struct column *it = &runs->schema->columns[column];
	union cell cell = block_get(runs->block, runs->schema, row, column);
	double number = it->type == COLUMN_REAL ? cell.real : it->type == COLUMN_INT ? (double)cell.integer : 0;
	char written[VALUE_MAX];
	if (is_swept(runs, (int)column) && it->type != COLUMN_STRING && value_written(written, number, it->unit)) {
		fputs(written, out);
	} else {
		cell_print(out, it, cell, 6);
	}
}

static bool is_shown(const struct runs *runs, const struct kpi *kpi)
{
	if (kpi->shown.heading == NULL || kpi->shown_with == NULL) {
		return kpi->shown.heading != NULL;
	}
	int column = schema_find(runs->schema, kpi->shown_with);
	const struct kpi *other = kpi_shown_with(kpi, runs->kpis, runs->n_kpis);
	return column >= 0 && other != NULL && !says_nothing(runs, (size_t)column, other->shown.not_zero);
}

/* Chooses the columns that exist and contain information. Returns their number. */
static size_t choose_columns(const struct runs *runs, size_t *columns)
{
	static const char *const others[] = {"replication", "verdict"};
	const struct table_schema *schema = runs->schema;
	size_t n = 0;
	int run = schema_find(schema, "run");
	if (run >= 0) {
		columns[n++] = (size_t)run;
	}
	for (int i = 0; i < (int)schema->n_columns; i++) {
		if (is_swept(runs, i)) {
			columns[n++] = (size_t)i;
		}
	}
	for (size_t i = 0; i < 2 + runs->n_kpis; i++) {
		const struct kpi *kpi = i < 2 ? NULL : runs->kpis[i - 2];
		int column = kpi != NULL && !is_shown(runs, kpi) ? -1
														 : schema_find(schema, kpi == NULL ? others[i] : kpi->name);
		if (column >= 0 && (kpi == NULL || !says_nothing(runs, (size_t)column, kpi->shown.not_zero))) {
			columns[n++] = (size_t)column;
		}
	}
	return n;
}

static void print_runs(const struct runs *runs, FILE *out)
{
	size_t *columns = memory_zeroed(runs->schema->n_columns + 1, sizeof(*columns));
	size_t n = choose_columns(runs, columns);
	struct text_table table = {.brief = true, .rows = "runs", .plain = runs->n_shown < runs->block->n_rows};
	for (size_t i = 0; i < n; i++) {
		const struct column *column = &runs->schema->columns[columns[i]];
		bool setting = is_swept(runs, (int)columns[i]) || strcmp(column->name, "run") == 0;
		text_table_column(&table,
			setting                             ? TEXT_SETTING
				: column->type == COLUMN_STRING ? TEXT_WORDS
												: TEXT_NUMBER,
			column->name);
	}
	for (size_t i = 0; i < n * runs->n_shown; i++) {
		char *text;
		size_t n_bytes;
		FILE *cell = must(open_memstream(&text, &n_bytes));
		print_cell(runs, i / n, columns[i % n], cell);
		fclose(cell);
		text_table_cell(&table, text);
		free(text);
	}
	free(columns);
	fprintf(out, "\n");
	text_table_print(&table, text_screen_width(TEXT_WIDTH), out);
	if (runs->n_shown < runs->block->n_rows) {
		fprintf(out, "... and %zu more\n", runs->block->n_rows - runs->n_shown);
	}
}

/* --- Verdicts --- */

#define ENDINGS_MAX 12

/* Runs with the same verdict, or with the same verdict and reason. */
struct ending {
	const char *verdict, *reason;
	size_t n_runs, row_first;
};

static size_t gather_endings(
	const struct runs *runs, int verdict, int reason, struct ending endings[ENDINGS_MAX], size_t *n_other)
{
	size_t n = 0;
	*n_other = 0;
	for (size_t row = 0; row < runs->block->n_rows; row++) {
		const char *ended = block_get(runs->block, runs->schema, row, (size_t)verdict).string;
		const char *why = "";
		if (reason >= 0) {
			why = block_get(runs->block, runs->schema, row, (size_t)reason).string;
			if (verdict_named(ended) == VERDICT_COMPLETED) {
				continue; /* needs no reason */
			}
		}
		size_t i = 0;
		while (i < n && (strcmp(endings[i].verdict, ended) != 0 || strcmp(endings[i].reason, why) != 0)) {
			i++;
		}
		if (i == ENDINGS_MAX) {
			++*n_other;
			continue;
		}
		if (i == n) {
			endings[n++] = (struct ending){ended, why, 0, row};
		}
		endings[i].n_runs++;
	}
	return n;
}

static void print_unfinished(const struct runs *runs, FILE *out)
{
	const struct outcome_columns columns = outcome_columns_of(runs->schema);
	size_t n[CAUSES] = {0}, n_waiting = 0, n_over_bound = 0;
	double first_s[CAUSES] = {0};
	for (size_t row = 0; row < runs->block->n_rows; row++) {
		const struct run_outcome run = outcome_of_row(&columns, runs->block, row);
		n_over_bound += outcome_is_over_bound(&run);
		if (run.verdict == VERDICT_COMPLETED && run.left.evidence == EVIDENCE_NONE) {
			n_waiting++;
		} else if (run.verdict == VERDICT_COMPLETED && n[run.left.cause]++ == 0) {
			first_s[run.left.cause] = run.left.from_s;
		}
	}
	for (enum cause cause = CAUSE_HALTED; cause < CAUSES; cause++) {
		if (n[cause] > 0) {
			fprintf(out, "Of the completed runs, %zu left work unfinished: %s", n[cause], cause_name(cause));
			fprintf(out, isnan(first_s[cause]) ? ".\n" : " at %.3g s in the first of them.\n", first_s[cause]);
		}
	}
	if (n_over_bound > 0) {
		fprintf(
			out, "Of all runs, %zu had too many attackers among the members: see `time_over_bound_s`.\n", n_over_bound);
	}
	if (n_waiting > 0) {
		fprintf(out, "Of the completed runs, %zu ended in a long wait. Longer runs show whether it ends.\n", n_waiting);
	}
}

static void print_verdicts(const struct runs *runs, FILE *out)
{
	int verdict = schema_find_text(runs->schema, "verdict");
	int reason = schema_find_text(runs->schema, "verdict_reason");
	if (verdict < 0 || runs->block->n_rows == 0) {
		return;
	}
	struct ending endings[ENDINGS_MAX];
	size_t n_other, n = gather_endings(runs, verdict, -1, endings, &n_other);
	fprintf(out, "\nOf %zu run%s:", runs->block->n_rows, runs->block->n_rows == 1 ? "" : "s");
	for (size_t i = 0; i < n; i++) {
		fprintf(out, "%s %zu %s", i ? "," : "", endings[i].n_runs, excerpt(endings[i].verdict).text);
	}
	if (n_other) {
		fprintf(out, ", %zu otherwise", n_other);
	}
	fprintf(out, ".\n");
	print_unfinished(runs, out);
	if (reason < 0) {
		return;
	}
	n = gather_endings(runs, verdict, reason, endings, &n_other);
	int run = schema_find(runs->schema, "run");
	for (size_t i = 0; i < n; i++) {
		const struct ending *it = &endings[i];
		int64_t number = (int64_t)it->row_first;
		if (run >= 0 && runs->schema->columns[run].type == COLUMN_INT) {
			number = block_get(runs->block, runs->schema, it->row_first, (size_t)run).integer;
		}
		fprintf(out, "Run %" PRId64, number);
		if (it->n_runs > 1) {
			fprintf(out, " and %zu more", it->n_runs - 1);
		}
		fprintf(out, ": %s%s", excerpt(it->verdict).text, it->reason[0] ? ": " : "");
		text_print_line(out, it->reason, strlen(it->reason));
		fputs(".\n", out);
	}
	if (n_other) {
		fprintf(out, "%zu more runs ended for other reasons.\n", n_other);
	}
	if (n > 0) {
		fprintf(out, "`synod trace` with this file and --run N shows the events of run N.\n");
	}
}

/* Selects rows of a block. The result shares the block's text. */
static struct block block_rows(
	const struct block *block, const struct table_schema *schema, const size_t *rows, size_t n)
{
	struct block some = *block;
	size_t n_columns = schema->n_columns;
	some.n_rows = n;
	some.cells = memory_zeroed(n * n_columns, sizeof(*some.cells));
	for (size_t i = 0; i < n; i++) {
		memcpy(some.cells + i * n_columns, block->cells + rows[i] * n_columns, n_columns * sizeof(*some.cells));
	}
	return some;
}

int results_show(struct results_file *file, const char *const *where, size_t n_where, const struct kpi *const *kpis,
	size_t n_kpis, FILE *out, struct results_error *error)
{
	error->text[0] = '\0';
	struct runs runs = {.kpis = kpis, .n_kpis = n_kpis};
	const struct block *all = results_table(file, TABLE_RUNS, &runs.schema, error);
	if (!all) {
		print_header(file, out);
		return error->text[0] ? -1 : 0;
	}
	size_t *rows;
	int64_t n = results_where(file, where, n_where, &rows, error);
	if (n < 0) {
		return error->other ? 1 : -1;
	}
	struct block some = block_rows(all, runs.schema, rows, (size_t)n);
	runs.block = &some;
	runs.n_shown = some.n_rows < ROWS_SHOWN ? some.n_rows : ROWS_SHOWN;
	print_header(file, out);
	print_runs(&runs, out);
	print_verdicts(&runs, out);
	free(some.cells);
	free(rows);
	/* Violations are counted over the whole file. */
	return n_where > 0 ? 0 : show_violations(file, out, error);
}

int results_show_endings(struct results_file *file, FILE *out, struct results_error *error)
{
	error->text[0] = '\0';
	struct runs runs = {0};
	runs.block = results_table(file, TABLE_RUNS, &runs.schema, error);
	if (!runs.block) {
		return error->text[0] ? -1 : 0;
	}
	bool is_told[VERDICTS + 1] = {[VERDICT_COMPLETED] = true, [VERDICTS] = true};
	const int run = schema_find(runs.schema, "run"), reason = schema_find_text(runs.schema, "verdict_reason");
	for (size_t row = 0; row < runs.block->n_rows && run >= 0 && reason >= 0; row++) {
		const enum verdict verdict = verdict_of_row(runs.block, runs.schema, row);
		if (!is_told[verdict]) {
			fprintf(out, "The first run with the verdict `%s` is run %" PRId64 ": %s.\n", verdict_name(verdict),
				block_get(runs.block, runs.schema, row, (size_t)run).integer,
				block_get(runs.block, runs.schema, row, (size_t)reason).string);
		}
		is_told[verdict] = true;
	}
	return show_violations(file, out, error);
}

/* --- CSV and JSON --- */

/* The numbers of the runs that satisfy the conditions, in ascending order. The caller frees them. Returns -1
 * with `error` set on failure. */
static int64_t runs_left(
	struct results_file *file, const char *const *where, size_t n_where, int64_t **runs, struct results_error *error)
{
	size_t *rows;
	*runs = NULL;
	int64_t n = results_where(file, where, n_where, &rows, error);
	if (n < 0) {
		return n;
	}
	const struct table_schema *schema;
	const struct block *block = results_table(file, TABLE_RUNS, &schema, error);
	int column = schema_find(schema, "run");
	*runs = memory_zeroed((size_t)n, sizeof(**runs));
	for (int64_t i = 0; i < n && column >= 0; i++) {
		(*runs)[i] = block_get(block, schema, rows[i], (size_t)column).integer;
	}
	free(rows);
	return n;
}

static void print_csv_row(const struct table_schema *schema, const struct block *block, size_t row, FILE *out)
{
	for (size_t i = 0; i < schema->n_columns; i++) {
		fputs(i ? "," : "", out);
		cell_print_csv(out, &schema->columns[i], block_get(block, schema, row, i));
	}
	putc('\n', out);
}

static void print_json_row(const struct table_schema *schema, const struct block *block, size_t row, struct json *json)
{
	/* JavaScript rounds numbers of 19 digits. The text follows the column `digest`. */
	int seed = schema_find(schema, "seed"), digest = schema_find(schema, "digest");
	int before_text = digest > seed ? digest : seed;
	json_begin(json, NULL, '{');
	for (size_t i = 0; i < schema->n_columns; i++) {
		const struct column *column = &schema->columns[i];
		union cell cell = block_get(block, schema, row, i);
		if (column->type == COLUMN_STRING) {
			json_text(json, column->name, cell.string);
		} else if (column->type == COLUMN_REAL) {
			json_number(json, column->name, cell.real);
		} else {
			json_whole(json, column->name, cell.integer); /* a seed has more digits than a real number */
		}
		if (seed >= 0 && (int)i == before_text) {
			char text[24];
			snprintf(text, sizeof(text), "%" PRId64, block_get(block, schema, row, (size_t)seed).integer);
			json_text(json, "seed_text", text);
		}
	}
	json_end(json, '}');
}

struct table_printer table_printer_begin(const char *name, const struct table_schema *schema, bool as_json, FILE *out)
{
	for (size_t i = 0; i < schema->n_columns && !as_json; i++) {
		fputs(i ? "," : "", out);
		text_print_csv(out, schema->columns[i].name, false);
	}
	struct json json = {.out = out};
	if (as_json) {
		json_begin(&json, NULL, '{');
		json_text(&json, "table", name);
		json_begin(&json, "rows", '[');
	} else {
		putc('\n', out);
	}
	return (struct table_printer){schema, as_json, json};
}

void table_printer_row(struct table_printer *printer, const struct block *block, size_t row)
{
	if (printer->as_json) {
		printer->json.gap = "\n";
		print_json_row(printer->schema, block, row, &printer->json);
	} else {
		print_csv_row(printer->schema, block, row, printer->json.out);
	}
}

void table_printer_end(struct table_printer *printer)
{
	struct json *json = &printer->json;
	if (printer->as_json) {
		json->gap = json->begun ? "\n" : "\n\n";
		json_end(json, ']');
		json_end(json, '}');
		putc('\n', json->out);
	}
}

int results_show_table(struct results_file *file, const char *name, const char *const *where, size_t n_where,
	bool as_json, FILE *out, struct results_error *error)
{
	error->text[0] = '\0';
	int64_t *runs = NULL, n_runs = 0, n_left = 0;
	enum table_id table = results_find_table(file, name), known = table_find(name);
	const struct table_schema *schema = table < TABLES_MAX ? results_schema(file, table) : NULL;
	if (!schema) {
		snprintf(error->text, sizeof(error->text),
			"%.300s has no table %.60s: add `record: [%.60s]` to the scenario and run it again", results_path(file),
			name, known == TABLE_N ? name : table_word(&result_tables[known]));
		return -1;
	}
	const char **of_runs = memory_zeroed(2 * n_where + 1, sizeof(*of_runs)), **of_rows = of_runs + n_where;
	size_t n_of_runs = 0, n_of_rows = 0;
	for (size_t i = 0; i < n_where; i++) {
		if (selects_rows_of(schema, results_schema(file, TABLE_RUNS), where[i])) {
			of_rows[n_of_rows++] = where[i];
		} else {
			of_runs[n_of_runs++] = where[i];
		}
	}
	if (n_of_runs > 0 && (n_runs = runs_left(file, of_runs, n_of_runs, &runs, error)) < 0) {
		free(of_runs);
		return error->other ? 1 : -1;
	}
	int run = schema_find(schema, "run");
	struct table_printer printer = table_printer_begin(name, schema, as_json, out);
	struct block block = {0};
	uint64_t n = results_n_rows(file, table);
	bool read = true;
	for (uint64_t first = 0; first < n && read && n_left >= 0; first += READER_ROWS) {
		size_t n_rows = n - first < READER_ROWS ? n - first : READER_ROWS;
		size_t *rows = NULL;
		read = results_read(file, table, first, n_rows, &block, error);
		n_left = read ? rows_where(&block, schema, of_rows, n_of_rows, &rows, error) : 0;
		for (int64_t i = 0; i < n_left; i++) {
			const size_t row = rows[i];
			if (runs != NULL && run >= 0 &&
				bsearch(&(int64_t){block_get(&block, schema, row, (size_t)run).integer}, runs, (size_t)n_runs,
					sizeof(*runs), order_integers) == NULL) {
				continue;
			}
			table_printer_row(&printer, &block, row);
		}
		free(rows);
	}
	table_printer_end(&printer);
	free(runs);
	free(of_runs);
	block_finish(&block);
	return read ? n_left < 0 : -1;
}

const char *verdict_predicate(enum verdict verdict)
{
	static const char *const words[VERDICTS] = {[VERDICT_COMPLETED] = "completed",
		[VERDICT_STALLED] = "is stalled",
		[VERDICT_UNSAFE] = "is unsafe",
		[VERDICT_LIMIT] = "hit a limit",
		[VERDICT_FAILED] = "failed"};
	assert(verdict < VERDICTS);
	return words[verdict];
}
