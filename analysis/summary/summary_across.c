/* Turns the values of a swept key into columns. Each cell is copied from the long table, and its verdict becomes a mark.
 *
 * In LaTeX, the best unrounded mean of each column is bold. Nothing is bold if the best mean could mislead. This is
 * the case if that mean includes unsafe runs, is only a lower bound on an error, or may benefit from unfinished work
 * or removed validators. Nor is anything bold for a KPI in which neither direction is better. */
#include "summary/summary_runs.h"

#include "analysis/paper_table.h"
#include "base/memory.h"
#include "base/text_wrap.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

/* A row of the long table. Its new row and column are known by their first entries. */
struct entry {
	size_t row, column;
	size_t mark; /* the number of its verdict; 0: all its runs completed */
};

struct crossing {
	const struct summary *summary;
	const struct long_table *from;
	size_t n, first_kpi;
	struct entry *entries;
	FILE *remarks;
	unsigned *forms;
};

static const char *text_of(const struct crossing *crossing, size_t entry, size_t column)
{
	return crossing->from->text.cells[entry * crossing->from->text.n_columns + column];
}

static const struct number_cell *number_of(const struct crossing *crossing, size_t entry, size_t column)
{
	return &crossing->from->numbers[(column - crossing->first_kpi) * crossing->n + entry];
}

/* The first entry with the same values of these keys. It compares whole values, since a paper shortens long ones. */
static size_t first_like(const struct crossing *crossing, size_t entry, size_t first_key, size_t end_key)
{
	const size_t n_keys = crossing->from->n_keys;
	const char *const *values = crossing->from->values;
	for (size_t other = 0;; other++) {
		size_t k = first_key;
		while (k < end_key && strcmp(values[other * n_keys + k], values[entry * n_keys + k]) == 0) {
			k++;
		}
		if (k == end_key) {
			return other;
		}
	}
}

static void number_verdicts(const struct crossing *crossing)
{
	const size_t at = crossing->from->n_keys;
	for (size_t i = 0, n_marks = 0; i < crossing->n && at < crossing->first_kpi; i++) {
		const char *verdict = text_of(crossing, i, at);
		size_t first = 0;
		while (strcmp(text_of(crossing, first, at), verdict) != 0) {
			first++;
		}
		if (first == i && verdict[0] != '\0' && strcmp(verdict, verdict_name(VERDICT_COMPLETED)) != 0) {
			crossing->entries[i].mark = ++n_marks;
			fprintf(crossing->remarks, PAPER_DAGGER "%zu: %s.\n", n_marks, verdict);
		}
		crossing->entries[i].mark = crossing->entries[first].mark;
	}
}

/* The value of --across, and those of the zipped keys that tell the column from others with this value. The caller
 * frees the text. */
static char *name_column(const struct crossing *crossing, size_t column)
{
	char *name;
	size_t n_bytes;
	FILE *out = must(open_memstream(&name, &n_bytes));
	const size_t key = crossing->from->n_row_keys;
	fputs(text_of(crossing, column, key), out);
	for (size_t k = key + 1; k < crossing->from->n_keys; k++) {
		bool differs = false;
		for (size_t i = 0; i < crossing->n; i++) {
			differs |= strcmp(text_of(crossing, i, key), text_of(crossing, column, key)) == 0 &&
				strcmp(text_of(crossing, i, k), text_of(crossing, column, k)) != 0;
		}
		if (differs) {
			fprintf(out, ", %s %s", crossing->from->text.headings[k].text, text_of(crossing, column, k));
		}
	}
	fclose(out);
	return name;
}

/* Keys below `kpi` only switch measurements on, and change no run. */
static void describe_columns(const struct crossing *crossing)
{
	const struct long_table *from = crossing->from;
	fprintf(crossing->remarks, "The columns differ in %s.\n", from->text.headings[from->n_row_keys].text);
	for (size_t k = from->n_row_keys + 1; k < from->n_keys; k++) {
		if (strncmp(crossing->summary->keys[from->keys[k]].name, "kpi.", strlen("kpi.")) == 0) {
			continue;
		}
		fprintf(crossing->remarks, "Their values of %s are", from->text.headings[k].text);
		for (size_t i = 0; i < crossing->n; i++) {
			if (crossing->entries[i].column == i) {
				fprintf(crossing->remarks, "%s %s for %s", i > 0 ? "," : "", text_of(crossing, i, k),
					text_of(crossing, i, from->n_row_keys));
			}
		}
		fputs(".\n", crossing->remarks);
	}
}

/* Lower is better. NaN: the entry has no mean that could be the best one. */
static double harm_of(const struct crossing *crossing, size_t entry)
{
	const struct pivot *pivot = &crossing->summary->cells->pivot;
	const struct pivot_cell *cell = summary_cell(crossing->summary, crossing->from->points[entry]);
	if (cell->estimate.n == 0 || cell->worst == WORST_UNBOUNDED || pivot->meaning.neither_is_better) {
		return NAN;
	}
	return pivot->column->more_is_better ? -cell->estimate.mean : cell->estimate.mean;
}

/* The cells must have the column's KPI. */
static bool is_best(const struct crossing *crossing, size_t entry)
{
	const struct pivot *pivot = &crossing->summary->cells->pivot;
	const struct pivot_cell *cell = summary_cell(crossing->summary, crossing->from->points[entry]);
	const double own = harm_of(crossing, entry), rounding = 1e-12 * fabs(own);
	size_t n_rows = 0, n_better = 0;
	for (size_t i = 0; i < crossing->n; i++) {
		if (crossing->entries[i].column == crossing->entries[entry].column) {
			n_rows++;
			n_better += harm_of(crossing, i) < own - rounding ||
				removal_may_explain(pivot, cell, summary_cell(crossing->summary, crossing->from->points[i]));
		}
	}
	return isfinite(own) && n_rows > 1 && n_better == 0 && cell->worst != WORST_AT_LEAST &&
		cell->counts.n_ended[VERDICT_UNSAFE] == 0 &&
		!gaps_flatter(pivot, cell->gaps | cell->doubts, !pivot->column->more_is_better);
}

struct wide_column {
	size_t kpi, first; /* a column and a row of the long table */
};

/* Writes the label of the column that begins with the entry `first`. If it needs the number, a remark explains it. */
static void label_column(const struct crossing *crossing, size_t number, size_t first, char label[TEXT_LABEL_MAX])
{
	char **names = memory_zeroed(crossing->n, sizeof(*names));
	for (size_t i = 0; i < crossing->n; i++) {
		names[i] = name_column(crossing, crossing->entries[i].column);
	}
	if (text_table_label(label, (const char *const *)names, crossing->n, first, number)) {
		fprintf(crossing->remarks, "Column (%zu) is ", number);
		text_table_explain(crossing->remarks, (const char *const *)names, crossing->n, first);
		fputs(".\n", crossing->remarks);
	}
	for (size_t i = 0; i < crossing->n; i++) {
		free(names[i]);
	}
	free(names);
}

/* A long heading stands below a table in the terminal. A paper says above bare numbers what they are. */
static void add_column(
	const struct crossing *crossing, struct text_table *table, size_t kpi, size_t first, const char *name)
{
	const struct text_heading *headings = crossing->from->text.headings;
	const size_t key = crossing->from->n_row_keys, number = table->n_columns - key + 1;
	char label[TEXT_LABEL_MAX];
	if (crossing->summary->is_for_paper) {
		const bool is_number = isdigit((unsigned char)text_of(crossing, 0, key)[0]);
		text_table_column_under(
			table, is_number ? PHRASE("%s by %s", headings[kpi].text, headings[key].text) : headings[kpi].text, name);
		return;
	}
	label_column(crossing, number, first, label);
	text_table_column_under(table, headings[kpi].text, label);
}

/* Adds the columns that have a value, and names the troubled ones that have none. */
static void add_columns(const struct crossing *crossing, struct text_table *table, struct wide_column *columns)
{
	const struct text_table *from = &crossing->from->text;
	for (size_t kpi = crossing->first_kpi; kpi < from->n_columns; kpi++) {
		for (size_t first = 0; first < crossing->n; first++) {
			if (crossing->entries[first].column != first) {
				continue;
			}
			bool has_value = false;
			size_t mark = 0;
			for (size_t i = first; i < crossing->n; i++) {
				if (crossing->entries[i].column == first) {
					has_value |= number_of(crossing, i, kpi)->forms != NUMBER_MISSING;
					mark = mark == 0 ? crossing->entries[i].mark : mark;
				}
			}
			char *name = name_column(crossing, first);
			if (has_value) {
				columns[table->n_columns] = (struct wide_column){kpi, first};
				add_column(crossing, table, kpi, first, name);
			} else if (mark > 0) {
				fprintf(crossing->remarks,
					"The column for %s has no value of %s, and is left out (" PAPER_DAGGER "%zu).\n", name,
					from->headings[kpi].text, mark);
			}
			free(name);
		}
	}
}

/* `is_bold` has an element for each cell of the long table. */
static void add_cell(const struct crossing *crossing, struct text_table *table, size_t row, struct wide_column column,
	const bool *is_bold)
{
	char text[100] = "-";
	unsigned forms = NUMBER_MISSING;
	for (size_t i = row; i < crossing->n; i++) {
		const struct entry *entry = &crossing->entries[i];
		if (entry->row == row && entry->column == column.first) {
			forms = number_of(crossing, i, column.kpi)->forms |
				(is_bold[column.kpi * crossing->n + i] ? NUMBER_BOLD : 0);
			snprintf(text, sizeof(text), "%s%s%.30s", (forms & NUMBER_BOLD) != 0 ? PAPER_BOLD : "",
				text_of(crossing, i, column.kpi), entry->mark > 0 ? PHRASE(" " PAPER_DAGGER "%zu", entry->mark) : "");
		}
	}
	*crossing->forms |= forms;
	text_table_cell(table, text);
}

struct text_table summary_across(
	const struct summary *summary, const struct long_table *from, unsigned *forms, FILE *remarks)
{
	const size_t n = from->text.n_cells / from->text.n_columns, first_kpi = from->text.n_columns - from->columns->n;
	const struct crossing crossing = {
		summary, from, n, first_kpi, memory_zeroed(n, sizeof(struct entry)), remarks, forms};
	*forms = 0;
	struct wide_column *columns = memory_zeroed(from->text.n_cells, sizeof(*columns));
	bool *is_bold = memory_zeroed(from->text.n_cells, sizeof(*is_bold));
	for (size_t i = 0; i < n; i++) {
		crossing.entries[i].row = first_like(&crossing, i, 0, from->n_row_keys);
		crossing.entries[i].column = first_like(&crossing, i, from->n_row_keys, from->n_keys);
	}
	for (size_t k = 0; k < from->columns->n && summary->is_for_paper; k++) {
		summary_measure(summary, from->columns->kpis[k]);
		for (size_t i = 0; i < n; i++) {
			is_bold[(first_kpi + k) * n + i] = is_best(&crossing, i);
		}
	}
	describe_columns(&crossing);
	number_verdicts(&crossing);
	struct text_table table = {.plain = true};
	for (size_t k = 0; k < from->n_row_keys; k++) {
		text_table_column(&table, TEXT_SETTING, from->text.headings[k].text);
	}
	add_columns(&crossing, &table, columns);
	for (size_t row = 0; row < n; row++) {
		for (size_t c = 0; c < table.n_columns && crossing.entries[row].row == row; c++) {
			if (c < from->n_row_keys) {
				text_table_cell(&table, text_of(&crossing, row, c));
			} else {
				add_cell(&crossing, &table, row, columns[c], is_bold);
			}
		}
	}
	free(is_bold);
	free(columns);
	free(crossing.entries);
	return table;
}
