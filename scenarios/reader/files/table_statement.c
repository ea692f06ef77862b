/* Reads the keys `columns` and `form`, with which the user states what a table holds. */
#include "scenarios/table_statement.h"

#include "table_files.h"
#include "tables/headings.h"

#include <assert.h>
#include <ctype.h>
#include <string.h>

#define HEADER_ROWS_MAX 100
#define N_OF(table) (sizeof(table) / sizeof((table)[0]))

static bool refuse(struct reader *reader, const struct tree *value, const struct key_path *path, const char *must)
{
	if (value->kind != TREE_BAD) {
		diagnostics_error(reader->diagnostics, value->place, "%s must %s", path_text(path).text, must);
	}
	return false;
}

static bool refuse_unknown(
	struct reader *reader, const struct tree *key, const char *const *keys, size_t n, const struct key_path *path)
{
	return refuse_word(
		reader, key->place, key->text, keys, n, "known here", "unknown key `%s`", excerpt(path_text(path).text).text);
}

bool read_words(struct reader *reader, const struct tree *value, struct name_list *out)
{
	const size_t n = value->kind == TREE_LIST ? value->n : 1;
	const char **names = arena_array(reader->arena, const char *, n);
	*out = (struct name_list){0, names};
	for (; out->n < n; out->n++) {
		const struct tree *entry = value->kind == TREE_LIST ? value->values[out->n] : value;
		if (entry->kind != TREE_SCALAR) {
			return false;
		}
		names[out->n] = arena_strdup(reader->arena, entry->text);
	}
	return true;
}

static bool read_text(struct reader *reader, const struct tree *value, const char **out, const struct key_path *path)
{
	if (value->kind != TREE_SCALAR || *value->text == '\0') {
		return refuse(reader, value, path, "be a text; signs such as `,` and `%` need quotes");
	}
	*out = arena_strdup(reader->arena, value->text);
	return true;
}

/* Reads `decimal`, `thousands` or `missing`, which the table and each column have. */
static bool read_shared(struct reader *reader, const struct tree *value, struct number_marks *marks,
	struct name_list *missing, const struct key_path *path)
{
	const char *text = NULL;
	if (strcmp(path->word, "missing") == 0) {
		return read_words(reader, value, missing) || refuse(reader, value, path, "be a list of words");
	}
	if (!read_text(reader, value, &text, path)) {
		return false;
	}
	if (strcmp(path->word, "decimal") == 0) {
		marks->decimal = *text;
		if (!is_one_of(text, ".|,")) {
			return refuse(reader, value, path, "be \".\" or \",\"");
		}
	} else if (is_one_of(text, ",|.|'| |’|\xc2\xa0|\xe2\x80\xaf")) {
		marks->thousands = text;
	} else {
		return refuse(reader, value, path, "be \",\", \".\", \"'\" or \" \"");
	}
	return marks->thousands == NULL || *marks->thousands != marks->decimal ||
		refuse(reader, value, path, "be another mark, since decimals and thousands cannot have the same");
}

/* --- Columns --- */

static bool read_type(
	struct reader *reader, const struct tree *value, enum table_type *type, const struct key_path *path)
{
	if (value->kind != TREE_SCALAR) {
		return refuse(reader, value, path, "be a type such as `number`, or a map such as {type: number, unit: kg}");
	}
	for (*type = TYPE_NUMBER; *type < N_TYPES; ++*type) {
		if (strcmp(value->text, table_type_names[*type]) == 0) {
			return true;
		}
	}
	*type = TYPE_UNKNOWN;
	return refuse_word(reader, value->place, value->text, table_type_names + TYPE_NUMBER, N_TYPES - TYPE_NUMBER,
		"types", "%s: there is no type `%s`", path_text(path).text, excerpt(value->text).text);
}

static bool read_property(struct reader *reader, const struct tree *key, const struct tree *value,
	struct stated_column *column, const struct key_path *path)
{
	static const char *const keys[] = {"type", "unit", "decimal", "thousands", "format", "classes", "missing"};
	if (strcmp(key->text, "type") == 0) {
		return read_type(reader, value, &column->type, path);
	}
	if (is_one_of(key->text, "unit|format")) {
		return read_text(reader, value, *key->text == 'u' ? &column->unit : &column->format, path);
	}
	if (strcmp(key->text, "classes") == 0) {
		return (read_words(reader, value, &column->classes) && value->kind == TREE_LIST) ||
			refuse(reader, value, path, "be a list of names");
	}
	if (is_one_of(key->text, "decimal|thousands|missing")) {
		return read_shared(reader, value, &column->marks, &column->missing, path);
	}
	return refuse_unknown(reader, key, keys, N_OF(keys), path);
}

/* A property implies the type if that is not stated, and must otherwise suit it. */
static bool settle_type(
	struct reader *reader, const struct tree *map, struct stated_column *column, const struct key_path *path)
{
	static const struct {
		const char *key;
		enum table_type type, other;
	} properties[] = {{"format", TYPE_TIME}, {"classes", TYPE_CLASS}, {"unit", TYPE_NUMBER, TYPE_TIME},
		{"decimal", TYPE_NUMBER, TYPE_DURATION}, {"thousands", TYPE_NUMBER}};
	for (size_t i = 0; i < N_OF(properties); i++) {
		const struct tree *key = tree_key(map, properties[i].key);
		if (key != NULL && column->type == TYPE_UNKNOWN) {
			column->type = properties[i].type;
		}
		if (key != NULL && column->type != properties[i].type && column->type != properties[i].other) {
			diagnostics_error(reader->diagnostics, key->place, "%s: a column of the type `%s` has no `%s`",
				path_text(path).text, table_type_names[column->type], key->text);
			return false;
		}
	}
	const struct heading_unit *unit = column->unit == NULL ? NULL : unit_spelled(column->unit);
	if (column->type == TYPE_TIME && column->unit != NULL &&
		(column->format != NULL || unit == NULL || unit->dimension != UNIT_TIME)) {
		return refuse(reader, map, path, "have either a `format`, or a unit of time such as ms or days");
	}
	return true;
}

static bool read_column(
	struct reader *reader, const struct tree *value, struct stated_column *column, const struct key_path *path)
{
	if (value->kind != TREE_MAP) {
		return read_type(reader, value, &column->type, path);
	}
	bool good = true;
	for (size_t i = 0; i < value->n; i++) {
		good &= read_property(
			reader, value->keys[i], value->values[i], column, &(struct key_path){path, value->keys[i]->text, 0});
	}
	return good && settle_type(reader, value, column, path);
}

static bool read_stated_columns(
	struct reader *reader, const struct tree *map, struct table_statement *statement, const struct key_path *path)
{
	if (map->kind != TREE_MAP) {
		return refuse(reader, map, path, "be a map from names to types, such as {price: number, day: time}");
	}
	struct stated_column *columns = arena_array(reader->arena, struct stated_column, map->n);
	bool good = true;
	for (size_t i = 0; i < map->n && !diagnostics_full(reader->diagnostics); i++) {
		columns[i].name = arena_strdup(reader->arena, map->keys[i]->text);
		good &= read_column(reader, map->values[i], &columns[i], &(struct key_path){path, columns[i].name, 0});
	}
	statement->columns = columns;
	statement->n_columns = map->n;
	return good;
}

/* --- The form --- */

static bool read_count(
	struct reader *reader, const struct tree *value, double most, uint32_t *out, const struct key_path *path)
{
	const struct param param = {.name = path->word, .kind = PARAM_INT, .max = most, .no_limit = {"none", 0}};
	int64_t count = 0;
	const bool good = read_value(reader, value, &param, &count, path);
	*out = (uint32_t)count;
	return good;
}

static bool read_separator(struct reader *reader, const struct tree *value, char *out, const struct key_path *path)
{
	const char *text = value->kind == TREE_SCALAR ? value->text : "";
	text = strcmp(text, "tab") == 0 ? "\t" : text;
	text = strcmp(text, "blanks") == 0 ? " " : text;
	*out = *text;
	return (strlen(text) == 1 && !isalnum((unsigned char)*text) && strchr("\"\r\n", *text) == NULL) ||
		refuse(reader, value, path, "be `tab`, `blanks`, or one sign in quotes, such as \";\"");
}

static bool read_form_key(struct reader *reader, const struct tree *key, const struct tree *value,
	struct table_statement *statement, const struct key_path *path)
{
	static const char *const keys[] = {
		"separator", "skip", "header", "comments", "totals", "decimal", "thousands", "missing", "exact", "matched"};
	if (strcmp(key->text, "separator") == 0) {
		return read_separator(reader, value, &statement->separator, path);
	}
	if (strcmp(key->text, "matched") == 0) {
		return read_text(reader, value, &statement->matched, path);
	}
	if (strcmp(key->text, "skip") == 0) {
		return read_count(reader, value, 1e9, &statement->n_skipped_lines, path);
	}
	if (strcmp(key->text, "header") == 0) {
		statement->has_header_rows = true;
		return read_count(reader, value, HEADER_ROWS_MAX, &statement->n_header_rows, path);
	}
	if (is_one_of(key->text, "decimal|thousands|missing")) {
		return read_shared(reader, value, &statement->marks, &statement->missing, path);
	}
	if (!is_one_of(key->text, "comments|totals|exact")) {
		return refuse_unknown(reader, key, keys, N_OF(keys), path);
	}
	const int on = value->kind == TREE_SCALAR ? bool_of(value->text) : -1;
	if (strcmp(key->text, "exact") == 0) {
		statement->exact = on == 1;
	} else {
		*(strcmp(key->text, "totals") == 0 ? &statement->no_totals : &statement->no_comments) = on == 0;
	}
	return on >= 0 || refuse(reader, value, path, "be on or off");
}

struct table_statement *read_statement(struct reader *reader, const struct tree *map, const struct key_path *path)
{
	struct table_statement *statement = arena_new(reader->arena, struct table_statement);
	const struct tree *columns = tree_get(map, "columns"), *form = tree_get(map, "form");
	const struct key_path form_path = {path, "form", 0};
	bool good = true;
	if (columns != NULL && !tree_is_null(columns)) {
		good = read_stated_columns(reader, columns, statement, &(struct key_path){path, "columns", 0});
	}
	if (form != NULL && form->kind != TREE_MAP && !tree_is_null(form)) {
		good = refuse(reader, form, &form_path, "be a map, such as {separator: \";\", header: 2}");
	}
	for (size_t i = 0; form != NULL && form->kind == TREE_MAP && i < form->n; i++) {
		good &= read_form_key(
			reader, form->keys[i], form->values[i], statement, &(struct key_path){&form_path, form->keys[i]->text, 0});
	}
	return good ? statement : NULL;
}

const struct table_statement *table_statement_parse(
	const char *columns, const char *form, struct arena *arena, FILE *errors)
{
	static const char *const options[] = {"--columns", "--form"};
	const char *const texts[] = {columns, form};
	struct diagnostics *diagnostics = diagnostics_create();
	struct reader reader = {.diagnostics = diagnostics, .arena = arena, .scratch = arena, .interned = {.arena = arena}};
	const struct tree *map = &(struct tree){.kind = TREE_MAP};
	for (size_t i = 0; i < N_OF(options); i++) {
		struct source *source = arena_new(arena, struct source);
		*source = (struct source){options[i], texts[i], texts[i] == NULL ? 0 : strlen(texts[i])};
		struct tree *value = texts[i] == NULL ? NULL : tree_parse(arena, source, diagnostics);
		if (value != NULL) {
			map = tree_map_put(arena, map, tree_scalar(arena, options[i] + 2, value->place), value);
		}
	}
	const struct table_statement *statement = read_statement(&reader, map, NULL);
	const bool good = diagnostics_count(diagnostics) == 0;
	assert(!good || statement != NULL);
	diagnostics_print(diagnostics, errors);
	diagnostics_destroy(diagnostics);
	reader_finish(&reader);
	return good ? statement : NULL;
}
