/* The forms of a graph in a file: a list of links, or a square matrix. */
#include "column_search.h"

#include "tables/cells.h"
#include "tables/row_labels.h"
#include "tables/source_names.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

bool taking_wants_links(const struct taking *taking)
{
	return taking->n_wants > 1 && strcmp(taking->wants[0].kind, "validator") == 0 &&
		strcmp(taking->wants[1].kind, "validator") == 0;
}

/* A first column may name the rows. */
static bool is_square(const struct csv_table *table)
{
	return table->n_columns == table->n_rows || table->n_columns == table->n_rows + 1;
}

static double entry_of(const struct csv_table *table, size_t row, size_t column)
{
	return table->cells[(row + 1) * table->n_columns - table->n_rows + column];
}

bool taking_is_link_list(struct taking *taking)
{
	const struct csv_table *table = taking->table;
	const size_t n = table->n_rows;
	bool is_matrix = n > 2 && is_square(table) && column_called(table, "source") == SIZE_MAX;
	for (size_t i = 0; is_matrix && i < n * n; i++) {
		is_matrix = entry_of(table, i / n, i % n) >= 0 && entry_of(table, i / n, i % n) <= 1;
	}
	if (is_matrix) {
		return taking_refuse(taking, "looks like a matrix, and not like a list of links: write `kind: matrix`");
	}
	return table->n_columns > 1 ||
		taking_refuse(taking,
			"has only one column, but a link has two ends. If its first line is the number of nodes, add `form: {skip: 1}`");
}

/* NO_NAME: no validator's source has this name. */
static uint32_t validator_called(const struct taking *taking, const char *name)
{
	const struct columns_request *request = taking->request;
	const uint32_t source = request->sources == NULL ? NO_NAME : source_names_find(request->sources, name);
	return source < request->n_validators ? source : NO_NAME;
}

double *taking_numbered_ends(struct taking *taking, const size_t columns[2])
{
	const struct csv_table *table = taking->table;
	bool are_names = true, differ = false;
	for (size_t i = 0; i < 2 * table->n_rows; i++) {
		char room[32];
		const uint32_t validator = validator_called(taking, cell_name(table, i / 2, columns[i % 2], room));
		are_names = are_names && validator != NO_NAME;
		differ = differ || (validator != NO_NAME && validator != cell_number(table, i / 2, columns[i % 2]));
	}
	if (differ) {
		text_add_note(taking->note,
			are_names ? "the numbers in this file are read as names of sources, and not as indices"
					  : "the numbers in this file are read as indices from 0, since some of them are not names of "
						"sources");
	}
	return are_names ? taking_numbers_of_sources(taking, columns, 2) : NULL;
}

/* --- Matrices --- */

static bool has_header(const struct csv_table *table)
{
	return table->types != NULL && table->types->header_line > 0;
}

/* Rows may have no names, or only count themselves if the columns have no numbers as names. */
static bool rows_follow_columns(const struct csv_table *table, const char *const *names)
{
	struct row_labels rows = {0}, columns = {0};
	for (size_t i = 0; i < table->n_rows; i++) {
		char room[32];
		row_labels_add(&rows, cell_name(table, i, 0, room));
		row_labels_add(&columns, names[i]);
	}
	const uint64_t digest = table->n_columns > table->n_rows ? row_labels_digest(&rows) : table->types->row_labels;
	const bool only_count = digest == 1 && names[0][strspn(names[0], "0123456789")] != '\0';
	return digest == 0 || only_count || digest == row_labels_digest(&columns);
}

/* Finds a different validator for each heading, as the name of its source or as its number. */
static bool find_validators(struct taking *taking, const char *const *names, bool by_name, uint32_t *validators)
{
	const size_t n = taking->table->n_rows;
	bool *is_taken = arena_array(&taking->scratch, bool, n);
	for (size_t i = 0; i < n; i++) {
		char *end;
		const unsigned long number = strtoul(names[i], &end, 10);
		const size_t validator = by_name ? validator_called(taking, names[i]) : *end == '\0' ? number : n;
		if (validator >= n || is_taken[validator]) {
			return false;
		}
		is_taken[validator] = true;
		validators[i] = (uint32_t)validator;
	}
	return true;
}

/* Without a header, the columns are called 0, 1, 2 and so on, which may be the names of the sources too.
 * NULL: the header is refused. */
static const uint32_t *validators_of(struct taking *taking, const char *const *names)
{
	const bool is_named = has_header(taking->table);
	uint32_t *validators = arena_array(&taking->scratch, uint32_t, taking->table->n_rows);
	const char **numbers = arena_array(&taking->scratch, const char *, taking->table->n_rows);
	for (size_t i = 0; i < taking->table->n_rows; i++) {
		char number[24];
		snprintf(number, sizeof(number), "%zu", i);
		numbers[i] = arena_strdup(&taking->scratch, number);
	}
	if (find_validators(taking, is_named ? names : numbers, true, validators) ||
		(is_named && find_validators(taking, names, false, validators))) {
		return validators;
	}
	for (uint32_t i = 0; is_named && i < taking->table->n_rows; i++) {
		const uint32_t validator = validator_called(taking, names[i]);
		if (validator != NO_NAME && validator != i) {
			taking_refuse(taking,
				"has a column for the source `%s`, but not one for each source: check the names in its header",
				excerpt(names[i]).text);
			return NULL;
		}
	}
	if (taking->request->sources != NULL) {
		text_add_note(taking->note,
			"the matrix is not labelled with the names of the sources, so its rows are assigned to them in order, "
			"starting with `%s`",
			excerpt(taking->request->sources->names[0]).text);
	}
	for (uint32_t i = 0; i < taking->table->n_rows; i++) {
		validators[i] = i;
	}
	return validators;
}

static bool check_matrix(struct taking *taking)
{
	const struct csv_table *table = taking->table;
	const size_t n = table->n_rows;
	if (!is_square(table) || (table->n_columns > n && !has_header(table))) {
		return taking_refuse(taking, "must be a square matrix, but has %zu rows and %zu columns: %s", n,
			table->n_columns,
			n == table->n_columns + 1 && !has_header(table)
				? "if its first row names the columns, add `form: {header: 1}`"
				: "for a list of links, write `kind: edges` or `kind: weighted-edges`");
	}
	for (size_t i = 0; i < n * n; i++) {
		if (isnan(entry_of(table, i / n, i % n))) {
			return taking_refuse(taking,
				"has no number in column %zu of %s: write decimal numbers, and 0 where there is no link",
				table->n_columns - n + i % n + 1, row_place(table, i / n).text);
		}
	}
	return !has_header(table) || rows_follow_columns(table, table->column_names + table->n_columns - n) ||
		taking_refuse(
			taking, "must name its rows and its columns in the same order, and with the same spelling and letter case");
}

const struct csv_table *taking_link_matrix(struct taking *taking, struct arena *arena)
{
	static const char *const headings[] = {"source", "target", "weight"};
	const struct csv_table *table = taking->table;
	const size_t n = table->n_rows;
	if (!check_matrix(taking)) {
		return NULL;
	}
	const uint32_t *validators = validators_of(taking, table->column_names + table->n_columns - n);
	if (validators == NULL) {
		return NULL;
	}
	size_t n_most = n;
	bool has_weights = false;
	for (size_t i = 0; i < n * n; i++) {
		const double entry = entry_of(table, i / n, i % n);
		n_most += entry != 0;
		has_weights = has_weights || (entry != 0 && entry != 1);
	}
	double *cells = arena_array(arena, double, 3 * n_most);
	uint32_t *lines = arena_array(arena, uint32_t, n_most);
	struct csv_table *links = arena_new(arena, struct csv_table);
	*links = (struct csv_table){
		.n_columns = has_weights ? 3 : 2, .column_names = headings, .cells = cells, .lines = lines};
	for (size_t i = 0; i < n * n; i++) {
		const double link[] = {validators[i % n], validators[i / n], entry_of(table, i / n, i % n)};
		if (i / n == i % n ? has_weights : link[2] != 0) {
			memcpy(cells + links->n_rows * links->n_columns, link, links->n_columns * sizeof(*link));
			lines[links->n_rows++] = table->lines[i / n];
		}
	}
	if (links->n_rows == 0 && n > 1) {
		taking_refuse(taking, "has no links: with `protocol: {kind: exchange, wait: 0}`, validators stay alone");
		return NULL;
	}
	assert(links->n_rows <= n_most);
	return links;
}
