/* Prints a table for a paper. Only LaTeX knows the widths of the page and of the letters, so it shrinks the table itself.
 * The heights and widths are estimated here, for the smallest usual page: that of the class `article`. Columns that would
 * shrink the letters below 7 pt continue in a further block, which repeats the keys. */
#include "analysis/paper_table.h"

#include "base/memory.h"
#include "base/text_wrap.h"
#include "latex_text.h"
#include "runs/frame.h"
#include "runs/level_names.h"

#include <assert.h>
#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#define PAGE_LINES 42      /* of rows, caption and notes, beside the headings and the rules */
#define LINE_CHARACTERS 70 /* of the caption and the notes */
#define PART_LINES_MIN 10
#define WORDS_WIDTH 26   /* a longer cell of words has several lines */
#define HEADING_WIDTH 11 /* a longer heading has several lines, unless its cells are as wide */
#define HEADING_LINES 3
#define VALUE_CHARACTERS 60
#define BLOCK_LINES 2 /* of the rules of a further block, and of the gap above it */

/* Widths are those of \small, whose letters of 9 pt may shrink to 7 pt. */
#define COLUMN_PT (229.5 * 9 / 7) /* a wider table spans both columns of a page */
#define BLOCK_PT (345.0 * 9 / 7)  /* a page with one column is narrower than two columns together */
#define GAP_PT 8.0                /* twice \tabcolsep */
#define WORDS_PT 121.0            /* the 13 em of a cell with several lines */
#define POWER_PT 14.0             /* the width that a power of ten adds to "e-05" */

struct paper_column {
	bool is_number, has_intervals;
	double width_pt; /* with its gap */
	size_t n_lines;
	const char *lines[HEADING_LINES + 1]; /* of the heading: where each begins, and where the last one ends */
};

struct paper {
	const struct text_table *table;
	struct paper_column *columns;
	size_t n_rows;
	bool has_groups;    /* a gap precedes each new value of the first column */
	size_t n_keys;      /* the first columns, which name the rows */
	size_t from, until; /* the current block has the keys and these columns, without `until` */
	const char *subject, *caption, *notes;
	const char *kind;  /* "table" or "table*" */
	double free_lines; /* in the current float */
	size_t n_floats;
	FILE *out;
};

static size_t first_shown(const struct paper *paper)
{
	return paper->n_keys > 0 ? 0 : paper->from;
}

static size_t next_shown(const struct paper *paper, size_t column)
{
	return column + 1 == paper->n_keys ? paper->from : column + 1;
}

/* Has the next column the same text above its heading? */
static bool continues_span(const struct paper *paper, size_t column)
{
	const struct text_heading *own = &paper->table->headings[column];
	return column + 1 < paper->table->n_columns && own->above != NULL && strcmp(own->above, own[1].above) == 0;
}

static const char *cell_at(const struct paper *paper, size_t row, size_t column)
{
	assert(row < paper->n_rows);
	return paper->table->cells[row * paper->table->n_columns + column];
}

/* The bytes of the words that stand in place of a mean, such as "unbounded"; 0: there are none. */
static size_t words_length(const char *text)
{
	char *end;
	strtod(text, &end);
	size_t n = 0;
	while (end == text &&
		(isalpha((unsigned char)text[n]) || (n > 0 && text[n] == ' ' && isalpha((unsigned char)text[n + 1])))) {
		n++;
	}
	return n;
}

/* The bytes of the mean in "1.2 ±0.3", "80 [31, 97]" or "4 (n=2)". */
static size_t mean_length(const char *text)
{
	const size_t n = words_length(text);
	return strchr("<>", text[0]) != NULL ? strlen(text) : n + strcspn(text + n, " ");
}

static void print_formula(const char *text, size_t n, FILE *out)
{
	if (n == 1 && text[0] == '-') {
		fputs("--", out);
		return;
	}
	if (n > 0 && words_length(text) == n) {
		latex_print_text(text, n, out);
		return;
	}
	const bool is_bold = n > 0 && text[0] == PAPER_BOLD[0];
	fputs(is_bold ? "$\\mathbf{" : n > 0 ? "$" : "", out);
	for (const char *c = text + is_bold; c < text + n; c++) {
		if (strncmp(c, " " PAPER_DAGGER, strlen(" " PAPER_DAGGER)) == 0) {
			fprintf(out, "{}^{\\dagger %s}", c + strlen(" " PAPER_DAGGER));
			break;
		}
		if (*c == 'e') {
			char *end;
			fprintf(out, " \\times 10^{%ld}", strtol(c + 1, &end, 10));
			c = end - 1;
		} else if (strncmp(c, " ±", strlen(" ±")) == 0) {
			fputs("{}\\pm ", out);
			c += strlen("±");
		} else if (strncmp(c, AT_LEAST_MARK, strlen(AT_LEAST_MARK)) == 0) {
			fputs("{\\geq}", out);
			c += strlen(AT_LEAST_MARK) - 1;
		} else if (strncmp(c, "inf", strlen("inf")) == 0) {
			fputs("\\infty", out);
			c += strlen("nf");
		} else if (strchr("<>", *c) != NULL && c[1] == '=') {
			fputs(*c++ == '<' ? "\\leq" : "\\geq", out);
		} else {
			fprintf(out, *c == ' ' && strchr("[(", c[1]) != NULL ? "\\;" : "%c", *c);
		}
	}
	fputs(is_bold ? "}$" : n > 0 ? "$" : "", out);
}

static size_t lines_of(const struct paper *paper, size_t row, size_t column)
{
	const char *text = cell_at(paper, row, column);
	const size_t n = text_columns(text);
	if (paper->columns[column].is_number || n <= WORDS_WIDTH || strchr(text, ' ') == NULL) {
		return 1;
	}
	return 1 + n / WORDS_WIDTH;
}

static bool begins_group(const struct paper *paper, size_t row)
{
	return row > 0 && strcmp(cell_at(paper, row, 0), cell_at(paper, row - 1, 0)) != 0;
}

/* In lines. */
static double height_of(const struct paper *paper, size_t row)
{
	size_t most = 1;
	for (size_t c = 0; c < paper->table->n_columns; c++) {
		most = lines_of(paper, row, c) > most ? lines_of(paper, row, c) : most;
	}
	return (double)most + (paper->has_groups && begins_group(paper, row) ? .5 : 0);
}

static void print_row(const struct paper *paper, size_t row)
{
	for (size_t c = first_shown(paper); c < paper->until; c = next_shown(paper, c)) {
		const char *text = cell_at(paper, row, c);
		fputs(c > first_shown(paper) ? " & " : "", paper->out);
		if (paper->columns[c].is_number) {
			const size_t n = mean_length(text);
			print_formula(text, n, paper->out);
			fputs(paper->columns[c].has_intervals ? " & " : "", paper->out);
			print_formula(text + n, strlen(text + n), paper->out);
		} else if (lines_of(paper, row, c) > 1) {
			fputs("\\parbox[t]{13em}{\\raggedright\\hangindent1em ", paper->out);
			latex_print_string(text, paper->out);
			fputs("\\strut}", paper->out);
		} else {
			latex_print_string(text, paper->out);
		}
	}
	fputs(" \\\\\n", paper->out);
}

/* Prints each text that stands above the last headings once for all its columns, or else the rule below it. */
static void print_spans(const struct paper *paper, bool as_rules)
{
	const struct text_heading *headings = paper->table->headings;
	for (size_t c = first_shown(paper), first = 1, end = 1; c < paper->until; c = next_shown(paper, c)) {
		const bool is_last = c + 1 == paper->until;
		end += 1 + paper->columns[c].has_intervals;
		if (!is_last && continues_span(paper, c)) {
			continue;
		}
		if (headings[c].above != NULL && as_rules) {
			fprintf(paper->out, "\\cmidrule(lr){%zu-%zu}\n", first, end - 1);
		} else if (headings[c].above != NULL) {
			fprintf(paper->out, "\\multicolumn{%zu}{c}{", end - first);
			latex_print_string(headings[c].above, paper->out);
			fputs("}", paper->out);
		}
		fputs(as_rules ? "" : is_last ? " \\\\\n" : " & ", paper->out);
		first = end;
	}
}

static size_t n_heading_lines(const struct paper *paper)
{
	size_t most = 1;
	for (size_t c = first_shown(paper); c < paper->until; c = next_shown(paper, c)) {
		most = paper->columns[c].n_lines > most ? paper->columns[c].n_lines : most;
	}
	return most;
}

/* The headings end in the same line. */
static void print_headings(const struct paper *paper)
{
	if (paper->table->headings[paper->until - 1].above != NULL) {
		print_spans(paper, false);
		print_spans(paper, true);
	}
	for (size_t n_left = n_heading_lines(paper); n_left > 0; n_left--) {
		for (size_t c = first_shown(paper); c < paper->until; c = next_shown(paper, c)) {
			const struct paper_column *column = &paper->columns[c];
			fprintf(paper->out, "%s%s", c > first_shown(paper) ? " & " : "",
				column->has_intervals ? "\\multicolumn{2}{c}{" : "");
			if (n_left <= column->n_lines) {
				const char *const *line = &column->lines[column->n_lines - n_left];
				latex_print_text(line[0], (size_t)(line[1] - line[0]) - (n_left > 1), paper->out);
			}
			fputs(column->has_intervals ? "}" : "", paper->out);
		}
		fputs(" \\\\\n", paper->out);
	}
}

static struct paper_column plan_column(const struct paper *paper, size_t c)
{
	const char *heading = paper->table->headings[c].text;
	struct paper_column column = {paper->table->headings[c].kind == TEXT_NUMBER, .n_lines = 1, .lines = {heading}};
	size_t width = strlen(heading) / HEADING_LINES + 3;
	width = width > HEADING_WIDTH ? width : HEADING_WIDTH;
	for (size_t row = 0; row < paper->n_rows; row++) {
		const char *text = cell_at(paper, row, c);
		column.has_intervals |= column.is_number && text[mean_length(text)] != '\0';
		width = lines_of(paper, row, c) == 1 && text_columns(text) > width ? text_columns(text) : width;
	}
	for (const char *blank = strchr(heading, ' '); blank != NULL; blank = strchr(blank + 1, ' ')) {
		const size_t with_word = (size_t)(blank - column.lines[column.n_lines - 1]) + 1 + strcspn(blank + 1, " ");
		if (with_word > width && blank[1] != '%' && column.n_lines < HEADING_LINES) {
			column.lines[column.n_lines++] = blank + 1;
		}
	}
	column.lines[column.n_lines] = heading + strlen(heading);
	return column;
}

/* The means of a column and their intervals are aligned separately. */
static double column_pt(const struct paper *paper, size_t c)
{
	const struct paper_column *column = &paper->columns[c];
	double widest_pt[2] = {0, 0}, heading_pt = 0;
	for (size_t row = 0; row < paper->n_rows; row++) {
		const char *text = cell_at(paper, row, c);
		const char *ends[] = {text, text + (column->is_number ? mean_length(text) : 0), text + strlen(text)};
		for (size_t i = 0; i < 2; i++) {
			double width_pt = latex_width_pt(ends[i], (size_t)(ends[i + 1] - ends[i]));
			for (const char *at = ends[i]; column->is_number && at < ends[i + 1]; at++) {
				width_pt += *at == 'e' ? POWER_PT : 0;
			}
			widest_pt[i] = fmax(widest_pt[i], i == 1 && lines_of(paper, row, c) > 1 ? WORDS_PT : width_pt);
		}
	}
	for (size_t i = 0; i < column->n_lines; i++) {
		heading_pt = fmax(
			heading_pt, latex_width_pt(column->lines[i], (size_t)(column->lines[i + 1] - column->lines[i])));
	}
	return fmax(widest_pt[0] + widest_pt[1], heading_pt) + GAP_PT;
}

/* The width of the keys and of the columns from `from` on, without `until`. */
static double block_pt(const struct paper *whole, size_t from, size_t until)
{
	struct paper paper = *whole;
	paper.from = from;
	double width_pt = 0, span_pt = 0;
	for (size_t c = first_shown(&paper); c < until; c = next_shown(&paper, c)) {
		const char *above = paper.table->headings[c].above;
		span_pt += paper.columns[c].width_pt;
		if (c + 1 == until || !continues_span(&paper, c)) {
			width_pt += fmax(span_pt, above == NULL ? 0 : latex_width_pt(above, strlen(above)) + GAP_PT);
			span_pt = 0;
		}
	}
	return width_pt;
}

/* The end of the block that begins at `from`. It divides the columns below one text only if they exceed a whole block. */
static size_t end_of_block(const struct paper *paper, size_t from)
{
	size_t until = from + 1, after_span = from;
	for (; until <= paper->table->n_columns && block_pt(paper, from, until) <= BLOCK_PT; until++) {
		after_span = continues_span(paper, until - 1) ? after_span : until;
	}
	if (after_span > from) {
		return after_span;
	}
	return until > from + 1 ? until - 1 : until;
}

static void print_tabular(const struct paper *paper, size_t first, size_t end)
{
	fputs("\\resizebox{\\ifdim\\width>\\linewidth\\linewidth\\else\\width\\fi}{!}{%\n\\begin{tabular}{", paper->out);
	for (size_t c = first_shown(paper); c < paper->until; c = next_shown(paper, c)) {
		const struct paper_column *column = &paper->columns[c];
		fputs(column->has_intervals ? "r@{}l" : column->is_number ? "r" : "l", paper->out);
	}
	fputs("}\n\\toprule\n", paper->out);
	print_headings(paper);
	fputs("\\midrule\n", paper->out);
	for (size_t row = first; row < end; row++) {
		fputs(row > first && paper->has_groups && begins_group(paper, row) ? "\\addlinespace\n" : "", paper->out);
		print_row(paper, row);
	}
	fputs("\\bottomrule\n\\end{tabular}}\n", paper->out);
}

/* The label consists of the caption's first words, and of a checksum of the table's subject (FNV-1a). */
static void print_caption(const char *caption, const char *subject, FILE *out)
{
	if (text_n_characters(caption) < strlen(caption)) { /* the list of tables is outside the group of this table */
		fputs("\\addtocontents{lot}{\\string\\@namedef{UTFviii@undefined@err}{\\string\\fbox{?}\\string\\@gobble}}\n",
			out);
	}
	fputs("\\caption{", out);
	latex_print_string(caption, out);
	fputs("}\n\\label{tab:", out);
	size_t n_words = 0;
	for (const char *c = caption; *c != '\0' && *c != '.'; c++) {
		const bool begins_word = isalnum((unsigned char)*c) && (c == caption || !isalnum((unsigned char)c[-1]));
		n_words += begins_word;
		if (isalnum((unsigned char)*c) && n_words <= 5) {
			fprintf(out, "%c%s", tolower((unsigned char)*c), isalnum((unsigned char)c[1]) ? "" : "-");
		}
	}
	uint64_t sum = 2166136261;
	for (const char *c = subject; *c != '\0'; c++) {
		sum = (sum ^ (unsigned char)*c) * 16777619 & UINT32_MAX;
	}
	fprintf(out, "%06x}\n", (unsigned)((sum >> 24 ^ sum) & 0xffffff));
}

/* In lines, beside the caption and the notes. */
static double room_of_float(const struct paper *paper)
{
	return fmax(PART_LINES_MIN, PAGE_LINES - (double)(strlen(paper->caption) + strlen(paper->notes)) / LINE_CHARACTERS);
}

static void end_float(const struct paper *paper)
{
	latex_print_note(paper->notes, paper->out);
	fprintf(paper->out, "\\end{%s}\n", paper->kind);
}

/* Ends the float before it, if there is one. */
static void begin_float(struct paper *paper)
{
	if (paper->n_floats > 0) {
		end_float(paper);
	}
	fprintf(paper->out, "\\begin{%s}[tbp]\n\\centering\n", paper->kind);
	if (paper->n_floats++ == 0) {
		print_caption(paper->caption, paper->subject, paper->out);
	} else {
		fputs("\\addtocounter{table}{-1}\\def\\theHtable{\\thetable.\\the\\inputlineno}\n"
			  "\\caption[Continued.]{Continued.}\n",
			paper->out);
	}
	/* Each block shrinks by itself, and smaller letters keep their sizes similar. */
	const bool has_blocks = paper->from > paper->n_keys || paper->until < paper->table->n_columns;
	fprintf(paper->out, "\\smallskip\\%s\\setlength{\\tabcolsep}{4pt}\n", has_blocks ? "footnotesize" : "small");
	paper->free_lines = room_of_float(paper);
}

/* Divides the block's rows into the fewest parts that fit a page, of about equal heights. A part prefers to end with a
 * group. It stands below the previous block if that float has room. */
static void print_parts(struct paper *paper)
{
	const double room = room_of_float(paper);
	double rest = 0;
	for (size_t row = 0; row < paper->n_rows; row++) {
		rest += height_of(paper, row);
	}
	size_t first = 0;
	do {
		const double n_later = ceil(rest / room) - 1, even = rest / (n_later + 1);
		size_t end = first;
		double height = 0;
		for (; end < paper->n_rows && height < even; end++) {
			if (height > even - 3 && rest <= n_later * room && begins_group(paper, end)) {
				break;
			}
			height += height_of(paper, end);
			rest -= height_of(paper, end);
		}
		paper->free_lines -= BLOCK_LINES + 1 + (double)n_heading_lines(paper);
		if (first > 0 || height > paper->free_lines) {
			begin_float(paper);
		} else {
			fputs("\\par\\medskip\n", paper->out);
		}
		print_tabular(paper, first, end);
		paper->free_lines -= height;
		first = end;
	} while (first < paper->n_rows);
}

static void plan_columns(struct paper *paper)
{
	const struct text_table *table = paper->table;
	free(paper->columns);
	paper->columns = memory_zeroed(table->n_columns, sizeof(*paper->columns));
	paper->n_keys = 0;
	for (size_t c = 0; c < table->n_columns; c++) {
		paper->columns[c] = plan_column(paper, c);
		paper->columns[c].width_pt = column_pt(paper, c);
		paper->n_keys += c == paper->n_keys && c + 1 < table->n_columns && table->headings[c].kind <= TEXT_NAME;
	}
}

/* Would the keys leave too little room in a block, so that numbers must stand for them? */
static bool needs_row_numbers(const struct paper *paper)
{
	const size_t n = paper->table->n_columns;
	bool needs = block_pt(paper, n, n) > BLOCK_PT * 2 / 3 && block_pt(paper, paper->n_keys, n) > BLOCK_PT;
	for (size_t c = paper->n_keys; c < n; c++) {
		needs |= block_pt(paper, c, c + 1) > BLOCK_PT;
	}
	return needs;
}

/* Makes the number of a row its only key. */
static void number_rows(struct text_table *table)
{
	struct text_table numbered = {0};
	text_table_column(&numbered, TEXT_SETTING, "row");
	for (const struct text_heading *old = table->headings; old < table->headings + table->n_columns; old++) {
		if (old->above != NULL) {
			text_table_column_under(&numbered, old->above, old->text);
		} else {
			text_table_column(&numbered, old->kind == TEXT_NUMBER ? TEXT_NUMBER : TEXT_WORDS, old->text);
		}
	}
	double row = 0;
	for (size_t i = 0; i < table->n_cells; i++) {
		if (i % table->n_columns == 0) {
			text_table_number(&numbered, ++row);
		}
		text_table_cell(&numbered, table->cells[i]);
	}
	text_table_finish(table);
	*table = numbered;
}

void paper_table_print(struct text_table *table, const char *caption, const char *subject, const char *notes, FILE *out)
{
	assert(table->n_columns > 0);
	char *text;
	size_t n_bytes, n_groups = 1;
	struct paper paper = {table, .n_rows = table->n_cells / table->n_columns, .subject = subject, .caption = caption,
		.notes = notes, .out = must(open_memstream(&text, &n_bytes))};
	plan_columns(&paper);
	if (needs_row_numbers(&paper)) {
		number_rows(table);
		plan_columns(&paper);
	}
	for (size_t row = 0; row < paper.n_rows; row++) {
		n_groups += begins_group(&paper, row);
	}
	paper.has_groups = 2 * n_groups <= paper.n_rows;
	paper.kind = block_pt(&paper, paper.n_keys, table->n_columns) > COLUMN_PT ? "table*" : "table";
	for (paper.from = paper.n_keys; paper.from < table->n_columns; paper.from = paper.until) {
		paper.until = end_of_block(&paper, paper.from);
		print_parts(&paper);
	}
	end_float(&paper);
	fclose(paper.out);
	fputs("% needs \\usepackage{booktabs,graphicx}\n", out);
	if (text_n_characters(text) < n_bytes) {
		fprintf(out,
			"%% Some letters need \\usepackage[T1]{fontenc} (T2A last for Cyrillic), or LuaLaTeX with a font that has them.\n"
			"%% pdfLaTeX prints a framed question mark for a letter that it does not know.\n"
			"\\begingroup\\expandafter\\def\\csname UTFviii@undefined@err\\endcsname#1{\\fbox{?}}\n%s\\endgroup\n",
			text);
	} else {
		fputs(text, out);
	}
	free(text);
	free(paper.columns);
	text_table_finish(table);
}

const char *paper_key_heading(const struct frame *frame, const char *key)
{
	const int at = frame_factor(frame, key);
	for (int other = 0; at >= 0 && other < (int)frame->n_factors; other++) {
		if (other != at && strcmp(frame->factors[other].bare, frame->factors[at].bare) == 0) {
			return NULL;
		}
	}
	return at < 0 ? NULL : factor_heading(&frame->factors[at]);
}

const char *paper_key_noun(const struct frame *frame, const char *key)
{
	return paper_key_heading(frame, key) == NULL ? NULL
												 : factor_heading_noun(&frame->factors[frame_factor(frame, key)]);
}

void paper_key_value(const struct frame *frame, const char *key, size_t row, char out[PAPER_WORDS_BYTES])
{
	const int at = frame_factor(frame, key);
	assert(at >= 0);
	factor_level(out, PAPER_WORDS_BYTES, &frame->factors[at], frame->factors[at].of_row[row], VALUE_CHARACTERS);
}

void paper_explain_values(const struct frame *frame, FILE *out)
{
	char *numbers = frame_explain_numbers(frame);
	if (numbers[0] != '\0') {
		fprintf(out, "%s\n", numbers + 1);
	}
	free(numbers);
}

struct given_names *paper_names_open(const char *path, char error[256])
{
	struct given_names *names = memory_zeroed(1, sizeof(*names));
	struct results_error why = {{0}};
	if (given_names_read(names, path, &why)) {
		return names;
	}
	snprintf(error, 256, "%.255s", why.text);
	paper_names_close(names, NULL);
	return NULL;
}

bool paper_names_apply(struct frame *frame, struct given_names *names, char error[256])
{
	struct results_error why = {{0}};
	const bool good = frame_rename(frame, names, &why);
	snprintf(error, 256, "%.255s", why.text);
	return good;
}

void paper_names_close(struct given_names *names, FILE *log)
{
	if (names == NULL) {
		return;
	}
	if (log != NULL) {
		given_names_print_unused(names, "The output does", log);
	}
	given_names_finish(names);
	free(names);
}

double paper_kpi_scale(const struct frame *frame, const char *kpi)
{
	const struct quantity own = quantity_describe(frame_column(frame, kpi), 1);
	const struct stated_unit stated = stated_unit(paper_kpi_name(frame, kpi), own.unit);
	return stated.fit == UNIT_FITS ? own.scale * stated.scale : (double)NAN;
}

const char *paper_kpi_name(const struct frame *frame, const char *kpi)
{
	return given_name(frame->given, kpi);
}

const char *paper_kpi_label(const struct frame *frame, const char *kpi)
{
	return frame_label(frame, frame_column(frame, kpi));
}
