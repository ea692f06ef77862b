/* Prints a table for LaTeX, and the text around it as comments. */
#include "grid.h"

#include "base/memory.h"
#include "base/system.h"
#include "latex_text.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

/* The widths are those of letters of 9 pt, which SCALE turns into those of \footnotesize. */
#define SCALE .92
#define COLUMN_PT (229.5 / SCALE)
#define WORDS_PT 70.0 /* a wider text has several lines */
#define GAP_PT (6 / SCALE)
#define MINUS_PT 3.5  /* beyond a hyphen */
#define POWER_PT 14.0 /* beyond "e-05" */

/* "-1.5e-05" is $-1.5 \times 10^{-5}$. */
static void print_number(const char *text, FILE *out)
{
	char *end;
	strtod(text, &end);
	size_t n_digits = strspn(text, "-0123456789.");
	if (strcmp(text, "-") == 0) {
		fputs("--", out);
	} else if (strcmp(text, "inf") == 0 || strcmp(text, "-inf") == 0) {
		fprintf(out, "$%.*s\\infty$", (int)n_digits, text);
	} else if (end == text || *end != '\0' || n_digits == 0) {
		latex_print_string(text, out);
	} else if (text[n_digits] == 'e') {
		fprintf(out, "$%.*s \\times 10^{%ld}$", (int)n_digits, text, strtol(text + n_digits + 1, NULL, 10));
	} else {
		fprintf(out, text[0] == '-' ? "$%s$" : "%s", text);
	}
}

/* Columns that stand beside the keys in one `tabular`. */
struct column_block {
	const struct text_table *table;
	size_t n_keys, from, until;
};

static double text_pt(const char *text)
{
	return latex_width_pt(text, strlen(text));
}

/* With `breaks`, a wide text is broken at its blanks. */
static double column_pt(const struct text_table *table, size_t column, bool breaks)
{
	double width_pt = text_pt(table->headings[column].text);
	for (size_t i = column; i < table->n_cells; i += table->n_columns) {
		const char *text = table->cells[i];
		double own_pt = text_pt(text);
		if (table->headings[column].kind == TEXT_NUMBER) {
			own_pt += (text[0] == '-' ? MINUS_PT : 0) + (strchr(text, 'e') != NULL ? POWER_PT : 0);
		} else if (breaks) {
			own_pt = fmin(own_pt, WORDS_PT);
			for (size_t n = 0; *text != '\0'; text += n + strspn(text + n, " ")) {
				n = strcspn(text, " ");
				own_pt = fmax(own_pt, latex_width_pt(text, n));
			}
		}
		width_pt = fmax(width_pt, own_pt);
	}
	return width_pt;
}

static bool is_shown(const struct column_block *block, size_t column)
{
	return column < block->n_keys || (column >= block->from && column < block->until);
}

static bool fits(const struct column_block *block)
{
	double width_pt = 0;
	for (size_t c = 0; c < block->until; c++) {
		width_pt += is_shown(block, c) ? GAP_PT + column_pt(block->table, c, true) : 0;
	}
	return width_pt <= COLUMN_PT;
}

/* Prints the headings if `cells` is NULL. A later block omits the rows that are empty in it. */
static void print_row(const struct column_block *block, char *const *cells, FILE *out)
{
	bool is_empty = cells != NULL && block->from > block->n_keys;
	for (size_t c = block->from; is_empty && c < block->until; c++) {
		is_empty = cells[c][0] == '\0';
	}
	for (size_t c = 0; !is_empty && c < block->until; c++) {
		const struct text_heading *heading = &block->table->headings[c];
		if (is_shown(block, c)) {
			(cells != NULL && heading->kind == TEXT_NUMBER ? print_number : latex_print_string)(
				cells != NULL ? cells[c] : heading->text, out);
			fputs(c + 1 < block->until ? " & " : " \\\\\n", out);
		}
	}
}

static void print_block(const struct column_block *block, const char *title, FILE *out)
{
	const struct text_table *table = block->table;
	fputs("\\noindent{\\footnotesize\\setlength{\\tabcolsep}{3pt}%\n\\begin{tabular}{", out);
	for (size_t c = 0; c < block->until; c++) {
		if (is_shown(block, c) && column_pt(table, c, true) < column_pt(table, c, false)) {
			fprintf(out, "p{%.0fpt}", ceil(SCALE * column_pt(table, c, true)));
		} else if (is_shown(block, c)) {
			fputc(table->headings[c].kind == TEXT_NUMBER ? 'r' : 'l', out);
		}
	}
	fputs("} % needs \\usepackage{booktabs}\n\\toprule\n", out);
	if (title != NULL && title[0] != '\0' && block->from == block->n_keys) {
		fprintf(out, "\\multicolumn{%zu}{%s}{", block->until, text_pt(title) + GAP_PT > COLUMN_PT ? "p{220pt}" : "l");
		latex_print_string(title, out);
		fputs("} \\\\\n", out);
	}
	print_row(block, NULL, out);
	fputs("\\midrule\n", out);
	for (size_t i = 0; i < table->n_cells; i += table->n_columns) {
		print_row(block, table->cells + i, out);
	}
	fputs("\\bottomrule\n\\end{tabular}}\\smallskip\n\n", out);
}

/* The author supplies the float, so the table must fit the narrowest usual column without shrinking. */
static void print_latex(struct grid *grid, const char *title, FILE *out)
{
	struct text_table table = grid_as_text(grid);
	struct column_block block = {.table = &table};
	while (block.n_keys + 1 < table.n_columns && table.headings[block.n_keys].kind != TEXT_NUMBER) {
		block.n_keys++;
	}
	for (block.from = block.n_keys; block.from < table.n_columns; block.from = block.until) {
		for (block.until = table.n_columns; block.until > block.from + 1; block.until--) {
			const char *next = block.until < table.n_columns ? table.headings[block.until].text : "end";
			if (fits(&block) && next[0] != '\0' && strcmp(next, "high") != 0) { /* these belong to the column before */
				break;
			}
		}
		print_block(&block, title, out);
	}
	text_table_finish(&table);
}

void grid_print(struct grid *grid, const char *title, FILE *latex, FILE *out)
{
	if (latex == NULL || grid->n_cells == 0) {
		grid_print_text(grid, out);
		return;
	}
	fflush(out);
	print_latex(grid, title, latex);
}

void grid_print_note(const char *text, FILE *latex, FILE *out)
{
	if (latex != NULL) {
		fflush(out);
		latex_print_note(text, latex);
	} else if (text[0] != '\0') {
		fprintf(out, "%s\n", text);
	}
}

struct comments {
	FILE *latex;
	bool in_line;
};

static bool write_comments(void *context, const char *bytes, size_t n)
{
	struct comments *comments = context;
	for (size_t i = 0; i < n; i++) {
		bool ends = bytes[i] == '\n';
		fputs(comments->in_line || ends ? "" : "% ", comments->latex);
		if (comments->in_line || !ends) { /* TeX also ends a line at a carriage return */
			fputc((unsigned char)bytes[i] < ' ' && !ends ? ' ' : bytes[i], comments->latex);
		}
		comments->in_line = !ends;
	}
	return true;
}

FILE *latex_comments_open(FILE *latex)
{
	struct comments *comments = memory_zeroed(1, sizeof(*comments));
	comments->latex = latex;
	return system_stream(write_comments, comments);
}
