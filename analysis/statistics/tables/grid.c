#include "grid.h"

#include "base/memory.h"

#include <assert.h>
#include <math.h>
#include <stdlib.h>

void grid_row(struct grid *grid)
{
	grid->row_begins = true;
	grid->blank = false;
}

struct grid_cell *grid_number(struct grid *grid, enum cell_kind kind, struct cell_names names, double number)
{
	assert(grid->n_cells > 0 || grid->row_begins);
	grid->cells = memory_grow(grid->cells, sizeof(*grid->cells), grid->n_cells + 1, &grid->capacity);
	grid->cells[grid->n_cells] = (struct grid_cell){
		.kind = kind, .names = names, .first = grid->row_begins, .blank = grid->blank, .number = number};
	grid->row_begins = false;
	return &grid->cells[grid->n_cells++];
}

struct grid_cell *grid_text(struct grid *grid, enum cell_kind kind, struct cell_names names, const char *text)
{
	assert(kind <= CELL_WORDS);
	struct grid_cell *cell = grid_number(grid, kind, names, NAN);
	cell->text = memory_copy_text(text);
	return cell;
}

void grid_test(struct grid *grid, const char *json_name, const struct test *test)
{
	grid_number(grid, CELL_TEST, NAMED(.json = json_name), NAN)->test = *test;
}

struct grid *grid_inner(struct grid *grid, const char *json_name)
{
	struct grid_cell *cell = grid_number(grid, CELL_GRID, NAMED(.json = json_name), NAN);
	cell->inner = memory_zeroed(1, sizeof(*cell->inner));
	return cell->inner;
}

void grid_interval(struct grid *grid, const char *heading, const struct interval *interval)
{
	grid_number(grid, CELL_NUMBER, NAMED(heading, "mean"), interval->mean);
	grid_number(grid, CELL_NUMBER, NAMED("95 % low", "low"), interval->low);
	grid_number(grid, CELL_NUMBER, NAMED("high", "high"), interval->high);
}

void grid_mean(struct grid *grid, const char *heading, const struct interval *interval, enum worst_case_kind worst)
{
	const size_t at = grid->n_cells;
	grid_interval(grid, heading, interval);
	if (worst >= WORST_AT_LEAST) {
		char words[32];
		cell_show(&grid->cells[at], worst_marked(worst, cell_words(&grid->cells[at], words), words, sizeof(words)));
	}
	if (worst != WORST_NONE) {
		grid_text(grid, CELL_WORDS, NAMED(.json = "worst_case"), worst_case_name(worst));
	}
}

void cell_show(struct grid_cell *cell, const char *words)
{
	assert(cell->shown == NULL);
	cell->shown = memory_copy_text(words);
}

const char *cell_words(const struct grid_cell *cell, char buffer[32])
{
	const char *mark = cell->doubtful ? "*" : "";
	if (cell->blank) {
		return "";
	}
	if (cell->shown != NULL || cell->text != NULL) {
		return cell->shown != NULL ? cell->shown : cell->text;
	}
	if (isnan(cell->number)) {
		return "-";
	}
	if (cell->kind == CELL_NUMBER) {
		snprintf(buffer, 32, "%.5g", cell->number);
	} else if (cell->kind != CELL_P) {
		snprintf(buffer, 32, "%.*f", cell->kind == CELL_COUNT ? 0 : 2, cell->number);
	} else if (cell->number < 1e-4) {
		snprintf(buffer, 32, "< 0.0001%s", mark);
	} else {
		snprintf(buffer, 32, "%.4f%s", cell->number, mark);
	}
	return buffer;
}

size_t grid_row_end(const struct grid *grid, size_t first)
{
	size_t end = first + (first < grid->n_cells);
	while (end < grid->n_cells && !grid->cells[end].first) {
		end++;
	}
	return end;
}

void grid_finish(struct grid *grid)
{
	for (size_t i = 0; i < grid->n_cells; i++) {
		if (grid->cells[i].inner != NULL) {
			grid_finish(grid->cells[i].inner);
		}
		free(grid->cells[i].inner);
		free(grid->cells[i].text);
		free(grid->cells[i].shown);
	}
	free(grid->cells);
	*grid = (struct grid){0};
}
