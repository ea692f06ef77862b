#include "table_files.h"

#include "base/file_digest.h"
#include "input_digests.h"
#include "scenarios/plugin_settings.h"
#include "tables/csv.h"
#include "tables/take_columns.h"

#include <assert.h>
#include <string.h>

/* The keys beside `data` that name its columns. If a column names the sources, the last two may name its cells. */
#define KEYS_OF_COLUMNS "item|source|value|target|time|features|label|inputs"
#define KEYS_OF_SOURCES "sources|truth"

struct csv_file {
	struct csv_file *next;
	const char *path;
	const char *reading;           /* interned: all that the table depends on besides the file */
	const struct csv_table *table; /* NULL: unreadable, see notes.error */
	struct csv_notes notes;
	char digest[33]; /* empty for a pipe */
};

static bool names_table(const struct param *param)
{
	return param->kind == PARAM_TABLE || param->kind == PARAM_MATRIX ||
		(param->kind == PARAM_PLUGIN && strcmp(param->name, "data") == 0);
}

const struct param *stated_param(const struct param *table)
{
	for (const struct param *param = table; param != NULL && param->name != NULL; param++) {
		if (names_table(param)) {
			return param;
		}
	}
	return NULL;
}

bool is_statement_key(const struct param *table, const char *key)
{
	return (strcmp(key, "columns") == 0 || strcmp(key, "form") == 0) && stated_param(table) != NULL &&
		param_find(table, key) == NULL;
}

static const struct tree *statement_key(const struct tree *map)
{
	return tree_key(map, "columns") != NULL ? tree_key(map, "columns") : tree_key(map, "form");
}

/* Refuses a statement for which no file was read. */
static bool refuse_unused(struct reader *reader, const struct tree *map, const struct key_path *path)
{
	const struct tree *key = statement_key(map);
	diagnostics_error(reader->diagnostics, key->place,
		"`%s` describes a table file, but %s names none, or has its own `%s`", key->text, path_text(path).text,
		key->text);
	return false;
}

bool read_with_statement(struct reader *reader, const struct tree *map, const struct param *table,
	const struct param *param, const struct tree *value, void *at, const struct key_path *path)
{
	if (!names_table(param) || param != stated_param(table) || param_find(table, "columns") != NULL ||
		param_find(table, "form") != NULL) {
		return value == NULL || read_value(reader, value, param, at, path);
	}
	/* The map around `data` stays in force for the file within it, unless that has a statement of its own. */
	struct statement_place *outer = reader->statement, own = {map, path->up};
	reader->statement = outer == NULL || statement_key(map) != NULL ? &own : outer;
	const bool good = value == NULL || read_value(reader, value, param, at, path);
	reader->statement = outer;
	return good && (own.used || statement_key(map) == NULL || refuse_unused(reader, map, path));
}

const struct tree *table_name(const struct tree *value)
{
	return value->kind == TREE_MAP && tree_get(value, "file") != NULL ? tree_get(value, "file") : value;
}

/* The columns that the keys of the map name. */
static struct name_list named_columns(struct reader *reader, const struct tree *map, const struct csv_table *table)
{
	const bool has_source = tree_get(map, "source") != NULL ||
		(table != NULL && column_called(table, "source") != SIZE_MAX);
	const char **names = NULL;
	size_t n = 0, capacity = 0;
	for (size_t i = 0; map->kind == TREE_MAP && i < map->n; i++) {
		const char *key = map->keys[i]->text;
		const struct tree *value = map->values[i];
		if (!is_one_of(key, KEYS_OF_COLUMNS) && (has_source || !is_one_of(key, KEYS_OF_SOURCES))) {
			continue;
		}
		for (size_t k = 0; k < (value->kind == TREE_LIST ? value->n : 1); k++) {
			const struct tree *name = value->kind == TREE_LIST ? value->values[k] : value;
			if (name->kind == TREE_SCALAR && !is_one_of(name->text, "none|auto")) {
				names = arena_grow(reader->scratch, names, sizeof(*names), n, n + 1, &capacity);
				names[n++] = name->text;
			}
		}
	}
	return (struct name_list){n, names};
}

static const char *reading_of(
	struct reader *reader, const struct csv_request *request, const struct tree *map, const struct name_list *headings)
{
	static const char *const keys[] = {"columns", "form", "missing"};
	struct text text = {0};
	text_add(&text, request->form == CSV_MATRIX ? "matrix\n" : "table\n");
	text_add(&text, request->columns != NULL ? request->columns : "");
	for (size_t i = 0; i < sizeof(keys) / sizeof(keys[0]); i++) {
		text_add(&text, "\n");
		if (tree_get(map, keys[i]) != NULL) {
			tree_emit_flow(tree_get(map, keys[i]), &text);
		}
	}
	for (size_t i = 0; i < headings->n; i++) {
		text_add(&text, "\n");
		text_add(&text, headings->names[i]);
	}
	const char *reading = intern_text(&reader->interned, text.bytes);
	text_free(&text);
	return reading;
}

/* Reads each file only once in the same way, even if many points use it. Files of equal content have one table, since equal
 * settings must have the same pointer. NULL: the statement has an error. */
static struct csv_file *csv_file(struct reader *reader, const char *path, struct csv_request request,
	const struct statement_place *place, struct name_list headings)
{
	struct csv_file wanted = {.path = path, .reading = reading_of(reader, &request, place->map, &headings)};
	for (int known = 1; known >= 0; known--) {
		const bool digested = !known && file_digest(path, wanted.digest);
		for (struct csv_file *file = reader->csv_files; file != NULL; file = file->next) {
			if (file->reading == wanted.reading &&
				(known ? strcmp(file->path, path) == 0 : digested && strcmp(file->digest, wanted.digest) == 0)) {
				return file;
			}
		}
	}
	struct table_statement *statement = read_statement(reader, place->map, place->path);
	if (statement == NULL) {
		return NULL;
	}
	if (tree_get(place->map, "missing") != NULL) { /* the application refuses what is no list */
		(void)read_words(reader, tree_get(place->map, "missing"), &statement->more_missing);
	}
	statement->headings = headings;
	request.statement = statement;
	struct csv_file *file = arena_new(reader->arena, struct csv_file);
	*file = wanted;
	file->path = arena_strdup(reader->arena, path);
	file->table = csv_read(reader->arena, path, &request, &file->notes);
	file->next = reader->csv_files;
	reader->csv_files = file;
	return file;
}

/* Has the table most of the first columns? The application names those that it lacks. */
static bool has_columns(const struct csv_table *table, const struct name_list *names)
{
	size_t n = 0, n_found = 0;
	for (; table != NULL && n < names->n && n < 8; n++) {
		n_found += column_called(table, names->names[n]) != SIZE_MAX;
	}
	return 2 * n_found > n;
}

/* Reads the file again with the help of the columns that the scenario names, if it lacks them. */
static struct csv_file *file_with_columns(
	struct reader *reader, const char *path, struct csv_request request, const struct statement_place *place)
{
	struct csv_file *file = csv_file(reader, path, request, place, (struct name_list){0});
	if (file == NULL || request.columns == NULL || strcmp(request.columns, "*") != 0 || *file->digest == '\0') {
		return file;
	}
	const struct name_list names = named_columns(reader, place->map, file->table);
	if (names.n == 0 || has_columns(file->table, &names)) {
		return file;
	}
	struct csv_file *again = csv_file(reader, path, request, place, names);
	return again != NULL && has_columns(again->table, &names) ? again : file;
}

static bool check_map(struct reader *reader, const struct tree *map, const struct key_path *path)
{
	static const char *const keys[] = {"file", "columns", "form"};
	for (size_t i = 0; i < map->n; i++) {
		const struct tree *key = map->keys[i];
		if (!is_one_of(key->text, "file|columns|form")) {
			return refuse_word(reader, key->place, key->text, keys, sizeof(keys) / sizeof(keys[0]), "known here",
				"unknown key `%s.%s`", path_text(path).text, excerpt(key->text).text);
		}
	}
	return true;
}

static bool refuse_file(struct reader *reader, const struct tree *name, const struct param *param,
	const struct csv_notes *notes, const struct key_path *path)
{
	const bool may_be_builtin = param->builtin != NULL && strpbrk(name->text, "./") == NULL && !notes->is_in_line;
	const char *between = notes->is_in_line ? "has an error in " : "";
	diagnostics_error(reader->diagnostics, name->place, "%s: `%s`%s %s%s", path_text(path).text,
		excerpt(name->text).text, may_be_builtin ? " is not a built-in name, and the file of this name" : "", between,
		notes->error);
	note_folders(reader, name);
	if (may_be_builtin && param->help != NULL) {
		const char *known = keys_of_method(name->text, "table");
		diagnostics_note(reader->diagnostics, "%s", known != NULL ? known : param->help);
	}
	return false;
}

bool read_table(struct reader *reader, const struct tree *value, const struct param *param, const struct csv_table **at,
	const struct key_path *path)
{
	const struct tree *name = table_name(value);
	if (name->kind != TREE_SCALAR || *name->text == '\0') {
		return name->kind != TREE_BAD && refuse_value(reader, name, param, path);
	}
	*at = param->builtin != NULL && name == value ? param->builtin(name->text) : NULL;
	if (*at != NULL || (name != value && !check_map(reader, value, path))) {
		return *at != NULL;
	}
	struct statement_place own = {value, path};
	struct statement_place *place = reader->statement == NULL || statement_key(value) != NULL ? &own
																							  : reader->statement;
	place->used = true;
	const char *columns = reader->columns != NULL ? reader->columns : param->columns;
	const struct tree *inputs = tree_get(place->map, "inputs");
	if (inputs != NULL && (inputs->kind == TREE_SCALAR ? strcmp(inputs->text, "none") != 0 : inputs->n > 0)) {
		columns = "*"; /* the scenario names them */
	}
	/* Missing values are checked with the columns. */
	struct csv_request request = param->kind == PARAM_MATRIX
		? (struct csv_request){CSV_MATRIX}
		: (struct csv_request){CSV_TABLE, columns, .missing = columns != NULL};
	if (columns != NULL && *columns == '*') {
		const struct tree *source = tree_get(place->map, "source");
		request.source = source != NULL && source->kind == TREE_SCALAR ? source->text : "source";
	}
	struct csv_file *file = file_with_columns(reader, file_path(reader, name), request, place);
	if (file == NULL || file->table == NULL) {
		return file != NULL && refuse_file(reader, name, param, &file->notes, path);
	}
	if (*file->notes.note != '\0') {
		diagnostics_warning(reader->diagnostics, name->place, "%s: `%s`: %s", path_text(path).text,
			excerpt(name->text).text, file->notes.note);
		*file->notes.note = '\0'; /* it is said once */
	}
	*at = file->table;
	return true;
}

void keep_account(struct reader *reader, const struct tree *value, const struct key_path *path, const char *account)
{
	assert(value != NULL);
	while (table_name(value) != value) {
		value = table_name(value);
	}
	if (reader->inputs != NULL && account != NULL && value->kind == TREE_SCALAR) {
		inputs_add_account(reader->inputs, path_text(path).text, value->text, account);
	}
}
