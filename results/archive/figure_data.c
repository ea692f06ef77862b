/* A figure's data file consists of blocks of rows. The comment above a block ends with the names of its columns:
 *
 *     # latency (ms): raft: validators, latency (ms), low, high
 *
 * Such names are ambiguous if a label has a comma or a colon, so the new file has a tab before each field instead.
 * Both files are read line by line, and the words point into the lines. */
#include "figure_data.h"

#include "base/memory.h"
#include "base/text.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define COLUMNS_MAX 32 /* the last word of a longer line is its whole rest */
#define NO_COLUMN COLUMNS_MAX

struct words {
	size_t n;
	const char *list[COLUMNS_MAX];
};

struct data_file {
	FILE *file;
	char *line, *comment;
	size_t capacity;
	ssize_t n_bytes; /* of the line */
	struct words names, cells;
};

/* Cuts a line into words, in place. */
static struct words split(char *text, const char *separator)
{
	struct words words = {0};
	text[strcspn(text, "\n")] = '\0';
	while (*text != '\0') {
		words.list[words.n++] = text;
		char *end = words.n < COLUMNS_MAX ? strstr(text, separator) : NULL;
		if (end == NULL) {
			break;
		}
		*end = '\0';
		text = end + strlen(separator);
	}
	return words;
}

static void read_names(struct data_file *data)
{
	free(data->comment);
	data->comment = memory_copy_text(data->line);
	if (data->comment[1] == '\t') {
		char *tab = strchr(data->comment + 2, '\t'); /* before the group */
		tab = tab == NULL ? NULL : strchr(tab + 1, '\t');
		data->names = tab == NULL ? (struct words){0} : split(tab + 1, "\t");
		return;
	}
	char *names = data->comment + strspn(data->comment, "# ");
	for (char *colon; (colon = strstr(names, ": ")) != NULL;) {
		names = colon + 2;
	}
	data->names = split(names, ", ");
}

/* Reads the next line that is no comment. False: there is none. */
static bool next_row(struct data_file *data)
{
	while ((data->n_bytes = getline(&data->line, &data->capacity, data->file)) > 0 && data->line[0] == '#') {
		read_names(data);
	}
	return data->n_bytes > 0;
}

/* A comment may be cut short, or have a label with a comma. */
static bool has_names(const struct data_file *data)
{
	return data->names.n == data->cells.n;
}

/* Finds for each cell of the old row that of the new row. Two columns without a namesake are a pair if they have the same
 * position, since a version may reword the label of an axis. */
static void pair_columns(const struct data_file *old, const struct data_file *new, size_t partners[COLUMNS_MAX])
{
	bool is_taken[COLUMNS_MAX] = {false};
	const size_t n_named = has_names(old) && has_names(new) ? new->names.n : 0;
	for (size_t i = 0; i < old->cells.n; i++) {
		partners[i] = NO_COLUMN;
		for (size_t k = 0; k < n_named && partners[i] == NO_COLUMN; k++) {
			if (!is_taken[k] && strcmp(old->names.list[i], new->names.list[k]) == 0) {
				partners[i] = k;
				is_taken[k] = true;
			}
		}
	}
	for (size_t i = 0; i < old->cells.n && i < new->cells.n; i++) {
		if (partners[i] == NO_COLUMN && !is_taken[i]) {
			partners[i] = i;
		}
	}
}

/* Adds a column's name to a list, unless it is there. A column without a name has its number. */
static void add_name(char list[FIGURE_NAMES_BYTES], const struct data_file *data, size_t column)
{
	assert(column < data->cells.n);
	char name[sizeof(struct excerpt) + 2];
	static_assert(sizeof(name) + 2 < FIGURE_NAMES_BYTES, "an empty list has room for any name");
	if (has_names(data)) {
		snprintf(name, sizeof(name), "`%s`", excerpt(data->names.list[column]).text);
	} else {
		snprintf(name, sizeof(name), "`%zu`", column + 1);
	}
	const size_t n = strlen(list);
	if (strstr(list, name) == NULL && n + strlen(name) + 2 < FIGURE_NAMES_BYTES) {
		snprintf(list + n, FIGURE_NAMES_BYTES - n, "%s%s", n > 0 ? ", " : "", name);
	}
}

/* The sizes of markers and their shifts along x depend on the size of the panel, and hence on the length of the caption. The
 * first two columns are x and y, which can have the same names. */
static bool is_layout(const struct data_file *data, size_t column)
{
	return has_names(data) && column >= 2 &&
		(strcmp(data->names.list[column], "size") == 0 || strcmp(data->names.list[column], "drawn x") == 0);
}

static void compare_rows(struct data_file *old, struct data_file *new, struct figure_comparison *comparison)
{
	if (old->n_bytes == new->n_bytes && memcmp(old->line, new->line, (size_t)old->n_bytes) == 0) {
		return;
	}
	comparison->is_identical = false;
	old->cells = split(old->line, " ");
	new->cells = split(new->line, " ");
	if (old->cells.n == 0 || new->cells.n == 0) { /* empty lines separate blocks, and interrupt curves */
		comparison->has_other_rows = true;
		return;
	}
	size_t partners[COLUMNS_MAX];
	pair_columns(old, new, partners);
	for (size_t i = 0; i < old->cells.n; i++) {
		if (partners[i] == NO_COLUMN) {
			add_name(comparison->lacking, old, i);
		} else if (strcmp(old->cells.list[i], new->cells.list[partners[i]]) != 0 && !is_layout(old, i) &&
			!is_layout(new, partners[i])) {
			add_name(comparison->differing, old, i);
		}
	}
}

static void finish(struct data_file *data)
{
	if (data->file != NULL) {
		fclose(data->file);
	}
	free(data->line);
	free(data->comment);
}

/* Returns true if the current row is the first of the two empty lines that separate blocks. Reads the next row. */
static bool is_between_blocks(struct data_file *data)
{
	return data->line[0] == '\n' && next_row(data) && data->line[0] == '\n';
}

struct figure_comparison figure_data_compare(const char *old_path, const char *new_path)
{
	struct data_file old = {.file = fopen(old_path, "r")}, new = {.file = fopen(new_path, "r")};
	struct figure_comparison comparison = {.is_identical = true, .has_other_rows = !old.file || !new.file};
	while (!comparison.has_other_rows) {
		const bool has_old = next_row(&old), has_new = next_row(&new);
		if (!has_old || !has_new) {
			comparison.is_identical &= !has_new;
			comparison.has_other_rows = has_old || (has_new && !is_between_blocks(&new));
			break;
		}
		compare_rows(&old, &new, &comparison);
	}
	comparison.is_identical = comparison.is_identical && !comparison.has_other_rows;
	finish(&old);
	finish(&new);
	return comparison;
}
