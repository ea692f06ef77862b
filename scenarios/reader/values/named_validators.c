#include "named_validators.h"

#include "point.h"

#include "tables/source_names.h"
#include "workloads/training_outline.h"
#include "workloads/training_tables.h"

#include <stdio.h>
#include <string.h>

#define PREFIX "source "
#define OTHERS "others"

/* The index of each table's names is made once. */
struct known_sources {
	struct known_sources *next;
	const struct source_names *sources;
};

void names_use(struct reader *reader, const struct items_data *data)
{
	reader->sources = NULL;
	if (data == NULL || data->source_names == NULL || reader->n_validators == 0 ||
		reader->n_validators > data->n_validators) {
		return;
	}
	struct known_sources *known = reader->known_sources;
	while (known != NULL && known->sources->names != data->source_names) {
		known = known->next;
	}
	if (known == NULL) {
		known = arena_new(reader->arena, struct known_sources);
		*known = (struct known_sources){
			reader->known_sources, source_names_create(data->source_names, data->n_validators, reader->arena)};
		reader->known_sources = known;
	}
	reader->sources = known->sources;
}

/* The workload without the keys that may use the clients' names, which are known only after its table is read. */
static const struct tree *without_members(struct reader *reader, const struct tree *workload)
{
	return tree_map_remove(reader->scratch, tree_map_remove(reader->scratch, workload, "committee"), "plan");
}

void names_use_clients(struct reader *reader, const struct tree *root)
{
	struct plugin_value workload = {0};
	if (tree_at(root, "workload.shards_by") == NULL || reader->population > 0 ||
		!read_plugin(reader, without_members(reader, tree_get(root, "workload")),
			param_find(scenario_params, "workload"), &workload, &(struct key_path){NULL, "workload", 0}) ||
		!training_outline(&workload).is_training) {
		return;
	}
	const struct name_list clients = training_client_names(workload.settings, reader->scratch);
	if (clients.n > 0) {
		names_use(reader,
			&(struct items_data){.n_validators = (uint32_t)clients.n,
				.source_names = intern(&reader->interned, clients.names, clients.n * sizeof(*clients.names))});
	}
}

static uint32_t find(const struct reader *reader, const char *text)
{
	const uint32_t source = source_names_find(reader->sources, text);
	const bool has_prefix = strncmp(text, PREFIX, strlen(PREFIX)) == 0;
	return source == NO_NAME && has_prefix ? source_names_find(reader->sources, text + strlen(PREFIX)) : source;
}

bool names_source(struct reader *reader, const struct tree *value, const struct key_path *path)
{
	int64_t number;
	if (reader->sources == NULL || value->kind != TREE_SCALAR) {
		return false;
	}
	if (quantity_integer(value->text, &number) != QUANTITY_FINE) {
		return true;
	}
	const uint32_t source = find(reader, value->text);
	if (source != NO_NAME && source != number) {
		diagnostics_warning(reader->diagnostics, value->place,
			"%s: %s is read as a validator's index, counted from 0. Write `" PREFIX
			"%s` if you mean the source with this name",
			path_text(path).text, excerpt(value->text).text, excerpt(value->text).text);
	}
	return false;
}

bool read_source(struct reader *reader, const struct tree *value, uint32_t *out, const struct key_path *path)
{
	*out = find(reader, value->text);
	if (*out == NO_NAME) {
		return refuse_word(reader, value->place, value->text, reader->sources->names, reader->sources->n, "sources",
			"%s: there is no source `%s`", path_text(path).text, excerpt(value->text).text);
	}
	if (*out >= reader->n_validators) {
		diagnostics_error(reader->diagnostics, value->place,
			"%s: no validator reports `%s`, since only the first %u sources do: raise `validators`",
			path_text(path).text, excerpt(value->text).text, reader->n_validators);
		return false;
	}
	return true;
}

bool reports_slip_in_nodes(
	struct reader *reader, const struct tree *value, const char *const *words, size_t n, const struct key_path *path)
{
	if (value->kind != TREE_SCALAR || (reader->sources != NULL && find(reader, value->text) != NO_NAME)) {
		return false;
	}
	if (strcmp(value->text, "same") == 0) {
		diagnostics_error(reader->diagnostics, value->place,
			"`same` repeats the attackers of the attack before, so it fits only in `nodes`, from the second attack on: "
			"name the validators here");
		return true;
	}
	const char *nearest[2] = {NULL, nearest_name(value->text, words, n)};
	if (nearest[1] == NULL) {
		return false;
	}
	if (reader->sources != NULL) {
		nearest[0] = nearest_name(value->text, reader->sources->names, reader->sources->n);
	}
	if (nearest[0] != NULL && nearest_name(value->text, nearest, 2) != nearest[1]) {
		return false;
	}
	diagnostics_error(reader->diagnostics, value->place, "%s: `%s` names no validators: did you mean `%s`?",
		path_text(path).text, excerpt(value->text).text, nearest[1]);
	return true;
}

static bool is_others(const struct reader *reader, const struct tree *key)
{
	return strcmp(key->text, OTHERS) == 0 && find(reader, OTHERS) == NO_NAME;
}

/* Other maps describe a distribution. */
static bool is_map_of_sources(const struct reader *reader, const struct tree *value)
{
	const char *key = tree_get(value, "kind") != NULL ? "kind" : "file";
	return value->kind == TREE_MAP && (tree_get(value, key) == NULL || find(reader, key) != NO_NAME);
}

/* The validator of a key, which may be a source that no validator reports. */
static bool read_key(struct reader *reader, const struct tree *key, uint32_t *out, const struct key_path *path)
{
	int64_t number = -1;
	if (names_source(reader, key, path)) {
		*out = find(reader, key->text);
		return *out != NO_NAME || read_source(reader, key, out, path);
	}
	(void)quantity_integer(key->text, &number); /* otherwise it stays negative */
	*out = (uint32_t)number;
	if (number < 0 || number >= reader->n_validators) {
		diagnostics_error(reader->diagnostics, key->place, "%s: there is no validator %s", path_text(path).text,
			excerpt(key->text).text);
		return false;
	}
	return true;
}

/* Further names are then no slips, as in a file of stakes. */
static bool names_all_validators(const struct reader *reader, const struct tree *map)
{
	uint32_t n = 0;
	for (size_t i = 0; i < map->n; i++) {
		n += find(reader, map->keys[i]->text) < reader->n_validators;
	}
	return n >= reader->n_validators;
}

static const struct tree *as_list(struct reader *reader, const struct tree *map, const struct key_path *path)
{
	const struct source_names *sources = reader->sources;
	struct tree *list = arena_new(reader->scratch, struct tree), *others = NULL;
	*list = (struct tree){.kind = TREE_LIST,
		.n = reader->n_validators,
		.values = arena_array(reader->scratch, struct tree *, sources->n),
		.place = map->place};
	const bool is_complete = names_all_validators(reader, map);
	for (size_t i = 0; i < map->n; i++) {
		uint32_t validator;
		if (is_others(reader, map->keys[i])) {
			others = map->values[i];
		} else if (is_complete && find(reader, map->keys[i]->text) == NO_NAME &&
			names_source(reader, map->keys[i], path)) {
			diagnostics_warning(reader->diagnostics, map->keys[i]->place,
				"%s: `%s` is ignored, because the data have no source of this name", path_text(path).text,
				excerpt(map->keys[i]->text).text);
		} else if (!read_key(reader, map->keys[i], &validator, path)) {
			return NULL;
		} else if (list->values[validator] == NULL) {
			list->values[validator] = map->values[i];
		} else {
			diagnostics_error(reader->diagnostics, map->keys[i]->place, "%s: the source `%s` is named twice",
				path_text(path).text, excerpt(sources->names[validator]).text);
			return NULL;
		}
	}
	for (size_t i = 0; i < list->n; i++) {
		list->values[i] = list->values[i] == NULL ? others : list->values[i];
		if (list->values[i] == NULL) {
			diagnostics_error(reader->diagnostics, map->place,
				"%s has no value for the source `%s`: add one, or give the value of all others as `" OTHERS "`",
				path_text(path).text, excerpt(sources->names[i]).text);
			return NULL;
		}
	}
	return list;
}

static bool names_any_source(const struct reader *reader, const struct tree *map)
{
	size_t i = 0;
	while (i < map->n && find(reader, map->keys[i]->text) == NO_NAME) {
		i++;
	}
	return i < map->n;
}

bool param_is_validator(const struct param *param)
{
	return param->kind == PARAM_INT && param->unit != NULL && strcmp(param->unit, "validator") == 0;
}

const struct tree *without_names(
	struct reader *reader, const struct tree *value, const struct param *param, const struct key_path *path)
{
	if (reader->sources == NULL) {
		return value;
	}
	if ((param->each != 0 || param->kind == PARAM_NUMBERS) && is_map_of_sources(reader, value)) {
		const struct tree *list = as_list(reader, value, path);
		if (list == NULL && names_any_source(reader, value)) {
			diagnostics_code(reader->diagnostics, "unmatched_sources", path_text(path).text);
		}
		return list;
	}
	if (!param_is_validator(param) || !names_source(reader, value, path)) {
		return value;
	}
	uint32_t validator;
	char number[16];
	if (!read_source(reader, value, &validator, path)) {
		return NULL;
	}
	snprintf(number, sizeof(number), "%u", validator);
	return tree_scalar(reader->scratch, arena_strdup(reader->scratch, number), value->place);
}
