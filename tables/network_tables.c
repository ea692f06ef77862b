#include "tables/network_tables.h"

#include "base/list_search.h"
#include "base/unicode.h"
#include "tables/take_columns.h"

#include <assert.h>
#include <ctype.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

bool delay_samples_check(const struct csv_table *samples, char error[256])
{
	size_t n = samples->n_rows;
	if (n == 0) {
		snprintf(error, 256, "has no delays below its header");
		return false;
	}
	for (size_t i = 0; i < n; i++) {
		if (!isfinite(samples->cells[i]) || samples->cells[i] < 0) {
			snprintf(error, 256, "must hold delays in ms of at least 0, got %g in %s", samples->cells[i],
				row_place(samples, i).text);
			return false;
		}
	}
	return true;
}

bool regions_matrix_check(const struct csv_table *matrix, char error[256])
{
	if (matrix->n_rows == 0 || matrix->n_rows != matrix->n_columns || !matrix->row_names) {
		snprintf(error, 256,
			"the matrix must have a row and a column for every region, got %zu rows and %zu "
			"columns",
			matrix->n_rows, matrix->n_columns);
		return false;
	}
	if (matrix->n_rows > UINT16_MAX) {
		snprintf(error, 256, "the matrix must have at most %d regions, got %zu", UINT16_MAX, matrix->n_rows);
		return false;
	}
	for (size_t i = 0; i < matrix->n_rows; i++) {
		if (strcmp(matrix->row_names[i], matrix->column_names[i]) != 0) {
			snprintf(error, 256,
				"rows and columns must name the same regions in the same order: row %zu is "
				"\"%.30s\", column %zu \"%.30s\"",
				i + 1, matrix->row_names[i], i + 1, matrix->column_names[i]);
			return false;
		}
		for (size_t j = 0; j < matrix->n_columns; j++) {
			double cell_ms = matrix->cells[i * matrix->n_columns + j];
			if (isinf(cell_ms) || cell_ms < 0) {
				snprintf(error, 256,
					"a round-trip time must be 0 ms or more, got %g from \"%.30s\" "
					"to \"%.30s\"",
					cell_ms, matrix->row_names[i], matrix->column_names[j]);
				return false;
			}
		}
	}
	return true;
}

bool regions_pair_check(const struct csv_table *matrix, size_t one, size_t other, char error[256])
{
	const size_t n = matrix->n_rows, rows[2] = {one, other};
	assert(one < n);
	assert(other < n);
	for (size_t i = 0; i < 2; i++) {
		if (isnan(matrix->cells[rows[i] * n + rows[i]])) {
			snprintf(error, 256,
				"includes \"%.60s\", which needs both a row and a column in the matrix: add the missing "
				"one, or name only other regions",
				matrix->row_names[rows[i]]);
			return false;
		}
	}
	for (size_t i = 0; i < 2; i++) {
		const size_t from = rows[i], to = rows[1 - i];
		if (isnan(matrix->cells[from * n + to])) {
			snprintf(error, 256,
				"needs the round-trip time from \"%.60s\" to \"%.60s\", which the matrix lacks: add it, "
				"or name only other regions",
				matrix->row_names[from], matrix->row_names[to]);
			return false;
		}
	}
	return true;
}

/* Shortens a region's name as the built-in matrices do: `eu-west-1` to `euw1`, `Tokyo` to `tokyo`. */
static void region_shorten(const char *written, char out[64])
{
	char *folded = unicode_folded(written);
	size_t n = 0;
	for (const char *name = folded; *name != '\0' && n < 63;) {
		size_t n_letters = 1;
		out[n] = *name;
		for (const char *part = PARTS_OF_REGION; n > 0 && *part != '\0';) {
			size_t n_part = strcspn(part, "|");
			n_letters = strncmp(name, part, n_part) == 0 ? n_part : n_letters;
			part += n_part + (part[n_part] == '|');
		}
		n += isalnum((unsigned char)*name) || (unsigned char)*name >= 0x80;
		name += n_letters;
	}
	out[n] = '\0';
	free(folded);
}

size_t region_row(const struct csv_table *matrix, const char *name)
{
	char wanted[64], shortened[64];
	for (size_t row = 0; row < matrix->n_rows; row++) {
		if (strcmp(name, matrix->row_names[row]) == 0) {
			return row;
		}
	}
	region_shorten(name, wanted);
	for (size_t row = 0; row < matrix->n_rows; row++) {
		region_shorten(matrix->row_names[row], shortened);
		if (strcmp(wanted, shortened) == 0) {
			return row;
		}
	}
	return matrix->n_rows;
}

/* The place of a region of Amazon's cloud, " (Ireland)"; empty for other names. */
static const char *place_of(const char *region)
{
	static const char *const places[][2] = {{"use1", " (Virginia)"}, {"usw2", " (Oregon)"}, {"euw1", " (Ireland)"},
		{"euc1", " (Frankfurt)"}, {"apne1", " (Tokyo)"}, {"apse1", " (Singapore)"}, {"apse2", " (Sydney)"},
		{"sae1", " (Sao Paulo)"}};
	return texts_look_up(places, sizeof(places) / sizeof(places[0]), region, "");
}

void region_refuse(const struct csv_table *matrix, const char *name, char error[256])
{
	size_t n = (size_t)snprintf(error, 256, "\"%.60s\" is not a region of the matrix, which has", name), k = 0;
	for (; k < matrix->n_rows && n + strlen(matrix->row_names[k]) + strlen(place_of(matrix->row_names[k])) < 236; k++) {
		n += (size_t)snprintf(
			error + n, 256 - n, "%s %s%s", k == 0 ? "" : ",", matrix->row_names[k], place_of(matrix->row_names[k]));
	}
	if (k < matrix->n_rows) {
		snprintf(error + n, 256 - n, " and %zu more", matrix->n_rows - k);
	}
}

bool link_rows_have_weights(const struct csv_table *file)
{
	return file->n_columns > 2 && file->column_names != NULL && strcmp(file->column_names[2], "weight") == 0;
}

bool link_rows_have_delays(const struct csv_table *file)
{
	return file->n_columns > (link_rows_have_weights(file) ? 3 : 2);
}

bool link_rows_check(const struct csv_table *file, uint32_t n, char error[256])
{
	if (!names_fit(file, 0, n, "validators", error) || !names_fit(file, 1, n, "validators", error)) {
		return false;
	}
	for (size_t i = 0; i < file->n_rows; i++) {
		const double *row = &file->cells[i * file->n_columns];
		double u = row[0], v = row[1], delay_ms = row[file->n_columns - 1];
		if (link_rows_have_weights(file) && !(row[2] >= 0 && row[2] <= 1)) {
			snprintf(error, 256, "must hold weights from 0 to 1, got %g in %s", row[2], row_place(file, i).text);
			return false;
		}
		if (link_rows_have_delays(file) && !(delay_ms >= 0 && delay_ms < 1e12)) {
			snprintf(error, 256, "must hold delays of at least 0 ms, got %g in %s", delay_ms, row_place(file, i).text);
			return false;
		}
		for (int k = 0; k < 2; k++) {
			double end = row[k];
			if (!(end >= 0 && end < n && floor(end) == end)) {
				snprintf(error, 256, "must hold validators' numbers, 0 to %u, got %g in %s", n - 1, end,
					row_place(file, i).text);
				return false;
			}
		}
		if (u == v && !link_rows_have_weights(file)) {
			snprintf(error, 256, "links validator %g to itself in %s", u, row_place(file, i).text);
			return false;
		}
	}
	return true;
}

void link_row_refuse(const struct csv_table *file, size_t row_i, char error[256])
{
	const double *row = &file->cells[row_i * file->n_columns];
	snprintf(error, 256, "has two delays for the link %g-%g: %g ms in %s, and another one in a later row", row[0],
		row[1], row[file->n_columns - 1], row_place(file, row_i).text);
}
