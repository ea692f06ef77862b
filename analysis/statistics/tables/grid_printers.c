/* Prints a table as text, CSV or JSON. report/html.c prints it as HTML. */
#include "json_writer.h"
#include "grid.h"

#include "base/text.h"
#include "base/text_table.h"
#include "base/text_wrap.h"

#include <math.h>

struct text_table grid_as_text(struct grid *grid)
{
	static const enum text_column kinds[] = {TEXT_SETTING, TEXT_NAME, TEXT_WORDS};
	struct text_table text = {.plain = true};
	char buffer[32];
	for (size_t i = 0, end = grid_row_end(grid, 0); i < end; i++) {
		const struct grid_cell *cell = &grid->cells[i];
		if (cell->names.heading != NULL) {
			text_table_column(&text, cell->kind <= CELL_WORDS ? kinds[cell->kind] : TEXT_NUMBER, cell->names.heading);
		}
	}
	for (size_t i = 0; i < grid->n_cells; text_table_end_row(&text)) {
		for (size_t end = grid_row_end(grid, i); i < end; i++) {
			if (grid->cells[i].names.heading != NULL) {
				text_table_cell(&text, cell_words(&grid->cells[i], buffer));
			}
		}
	}
	grid_finish(grid);
	return text;
}

void grid_print_text(struct grid *grid, FILE *out)
{
	struct text_table text = grid_as_text(grid);
	if (text.n_columns > 0) {
		text_table_print(&text, text_screen_width(TEXT_WIDTH), out);
	}
}

static void print_csv_line(const struct grid *grid, size_t first, bool headings, FILE *out)
{
	const char *comma = "";
	for (size_t i = first, end = grid_row_end(grid, first); i < end; i++) {
		const struct grid_cell *cell = &grid->cells[i];
		if (cell->names.csv == NULL) {
			continue;
		}
		fputs(comma, out);
		comma = ",";
		if (headings || cell->text != NULL) {
			text_print_csv(out, headings ? cell->names.csv : cell->text, !headings);
		} else {
			fprintf(out, isnan(cell->number) ? "NaN" : "%.17g", cell->number);
		}
	}
	fputc('\n', out);
}

void grid_print_csv(struct grid *grid, FILE *out)
{
	print_csv_line(grid, 0, true, out);
	for (size_t i = grid->headings_only ? grid_row_end(grid, 0) : 0; i < grid->n_cells; i = grid_row_end(grid, i)) {
		print_csv_line(grid, i, false, out);
	}
	grid_finish(grid);
}

static void print_member(const struct grid_cell *cell, struct json *json)
{
	if (cell->kind == CELL_TEST) {
		json_test(json, cell->names.json, &cell->test);
	} else if (cell->kind == CELL_GRID) {
		grid_print_json(cell->inner, json, cell->names.json);
	} else if (cell->text != NULL) {
		json_text(json, cell->names.json, cell->text);
	} else {
		json_number(json, cell->names.json, cell->number);
	}
}

void grid_print_json(struct grid *grid, struct json *json, const char *name)
{
	json_begin(json, name, '[');
	for (size_t i = 0; i < grid->n_cells; json_end(json, '}')) {
		json_begin(json, NULL, '{');
		for (size_t end = grid_row_end(grid, i); i < end; i++) {
			if (grid->cells[i].names.json != NULL && !grid->cells[i].blank) {
				print_member(&grid->cells[i], json);
			}
		}
	}
	json_end(json, ']');
	grid_finish(grid);
}
