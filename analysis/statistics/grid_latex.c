/* Prints a table for LaTeX, and the text around it as comments. */
#include "grid.h"

#include "base/memory.h"
#include "base/system.h"
#include "latex_text.h"

#include <stdlib.h>
#include <string.h>

static void print_text(const char *text, FILE *out)
{
	latex_print_text(text, strlen(text), out);
}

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
		print_text(text, out);
	} else if (text[n_digits] == 'e') {
		fprintf(out, "$%.*s \\times 10^{%ld}$", (int)n_digits, text, strtol(text + n_digits + 1, NULL, 10));
	} else {
		fprintf(out, text[0] == '-' ? "$%s$" : "%s", text);
	}
}

static void print_row(const struct grid *grid, size_t first, bool headings, FILE *out)
{
	const char *joint = "";
	char buffer[32];
	for (size_t i = first, end = grid_row_end(grid, first); i < end; i++) {
		const struct grid_cell *cell = &grid->cells[i];
		if (cell->names.heading == NULL) {
			continue;
		}
		fputs(joint, out);
		joint = " & ";
		if (headings) {
			print_text(cell->names.heading, out);
		} else {
			(cell->kind <= CELL_WORDS ? print_text : print_number)(cell_words(cell, buffer), out);
		}
	}
	fputs(" \\\\\n", out);
}

static void print_latex(struct grid *grid, const char *title, FILE *out)
{
	size_t n_columns = 0;
	fputs("\\begin{tabular}{", out);
	for (size_t i = 0, end = grid_row_end(grid, 0); i < end; i++) {
		if (grid->cells[i].names.heading != NULL) {
			fputc(grid->cells[i].kind <= CELL_WORDS ? 'l' : 'r', out);
			n_columns++;
		}
	}
	fputs("} % needs \\usepackage{booktabs}\n\\toprule\n", out);
	if (title != NULL && title[0] != '\0') {
		fprintf(out, "\\multicolumn{%zu}{l}{", n_columns);
		print_text(title, out);
		fputs("} \\\\\n", out);
	}
	print_row(grid, 0, true, out);
	fputs("\\midrule\n", out);
	for (size_t i = 0; i < grid->n_cells; i = grid_row_end(grid, i)) {
		print_row(grid, i, false, out);
	}
	fputs("\\bottomrule\n\\end{tabular}\n\n", out);
	grid_finish(grid);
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
