/* Variants of a scenario: one of its points, with other values for some keys. Only the point is read, without the remarks
 * and the text of a file, since a search makes thousands of variants a second. */
#include "base/memory.h"
#include "defaults/replaced_defaults.h"
#include "duplicate_points.h"
#include "point.h"
#include "scenario_file.h"

#include "scenarios/variant.h"

#include <string.h>

static const struct source built_source = {.name = "search", .text = ""};
static const struct place built_place = {&built_source, PLACE_WHOLE, 0};

struct scenario_file *variant_begin(const struct scenario_file *frame, size_t point, struct diagnostics *diagnostics)
{
	assert(point < frame->n_points);
	struct scenario_file *file = memory_zeroed(1, sizeof(*file));
	file->source = frame->source;
	file->directory = frame->directory;
	file->defaults = frame->defaults;
	file->made_plugins = frame->made_plugins;
	file->root = sweep_point(&frame->sweep, &file->arena, frame->root, frame->origins[point], diagnostics);
	const struct tree *preset = frame->presets == NULL ? NULL : frame->presets[point];
	for (size_t i = 0; preset != NULL && i < preset->n; i++) {
		variant_set(file, preset->keys[i]->text, preset->values[i], diagnostics);
	}
	return file;
}

struct tree *variant_scalar(struct scenario_file *variant, const char *text, size_t n)
{
	return tree_scalar(&variant->arena, text_part(&variant->arena, text, n), built_place);
}

struct tree *variant_list(struct scenario_file *variant, size_t capacity)
{
	struct tree *list = arena_new(&variant->arena, struct tree);
	*list = (struct tree){.kind = TREE_LIST, .place = built_place};
	list->values = arena_array(&variant->arena, struct tree *, capacity + 1);
	return list;
}

struct tree *variant_map(struct scenario_file *variant, size_t capacity)
{
	struct tree *map = variant_list(variant, capacity);
	map->kind = TREE_MAP;
	map->keys = arena_array(&variant->arena, struct tree *, capacity + 1);
	return map;
}

void variant_add(struct tree *container, struct tree *key, struct tree *value)
{
	assert(container->kind == (key == NULL ? TREE_LIST : TREE_MAP));
	if (key != NULL) {
		container->keys[container->n] = key;
	}
	container->values[container->n++] = value;
}

void variant_set(struct scenario_file *variant, const char *path, struct tree *value, struct diagnostics *diagnostics)
{
	const struct tree *root = variant->root;
	if (root != NULL && value != NULL) {
		variant->root = tree_with(&variant->arena, root, path, value, value->place, diagnostics);
	} else if (tree_get(root, path) != NULL) {
		variant->root = tree_map_remove(&variant->arena, root, path);
	}
}

struct scenario_file *variant_finish(struct scenario_file *file, struct diagnostics *diagnostics)
{
	size_t n_errors = diagnostics_count(diagnostics);
	file->points = arena_array(&file->arena, struct scenario, 1);
	file->origins = arena_array(&file->arena, size_t, 1);
	file->inputs = (struct inputs){.arena = &file->arena};
	struct arena scratch = {0};
	struct reader reader = {.diagnostics = diagnostics,
		.arena = &file->arena,
		.scratch = &scratch,
		.interned = {.arena = &file->arena},
		.directory = file->directory,
		.inputs = &file->inputs,
		.made_plugins = file->made_plugins,
		.all_keys = scenario_params};
	bool good = file->root && sweep_read(&file->arena, file->root, &file->sweep, diagnostics);
	if (good) {
		defaults_use(&reader, file->defaults);
		good = check_point(&reader, file->root, file->points) == POINT_GOOD;
		file->n_points = 1;
	}
	if (good) {
		gather_rule_kpis(file, diagnostics);
	}
	reader_finish(&reader);
	arena_finish(&scratch);
	if (!good || diagnostics_count(diagnostics) != n_errors) {
		scenario_close(file);
		return NULL;
	}
	return file;
}

bool scenario_settings_equal(const struct scenario *a, const struct scenario *b)
{
	struct text contents[2] = {{0}, {0}};
	point_content(a, &contents[0]);
	point_content(b, &contents[1]);
	const bool are_equal = contents[0].n == contents[1].n &&
		memcmp(contents[0].bytes, contents[1].bytes, contents[0].n) == 0;
	text_free(&contents[0]);
	text_free(&contents[1]);
	return are_equal;
}

enum variant_outcome variant_try(
	const struct scenario_file *file, struct reader *reader, size_t point, const char *path, const struct tree *value)
{
	struct diagnostics *own = reader->diagnostics, *silent = diagnostics_create();
	struct arena *scratch = reader->scratch, own_scratch = {0};
	reader->diagnostics = silent;
	reader->scratch = &own_scratch;
	reader->inputs = NULL; /* no run reads the files of a trial */
	reader->n_swept = 0;
	const struct tree *tree = sweep_point(&file->sweep, reader->scratch, file->root, file->origins[point], silent);
	tree = tree_with(reader->scratch, tree, path, (struct tree *)(uintptr_t)value, value->place, silent);
	struct scenario other = {0};
	const enum point_state state = tree == NULL ? POINT_WRONG : check_point(reader, tree, &other);
	reader->diagnostics = own;
	reader->scratch = scratch;
	arena_finish(&own_scratch);
	diagnostics_destroy(silent);
	if (state != POINT_GOOD) {
		return state == POINT_WRONG ? VARIANT_WRONG : VARIANT_UNFIT;
	}
	return scenario_settings_equal(&file->points[point], &other) ? VARIANT_EQUALS : VARIANT_DIFFERS;
}

/* NULL after an error. */
static struct tree *parse_change(
	struct scenario_file *file, const struct scenario_change *change, struct diagnostics *diagnostics)
{
	struct source *source = arena_new(&file->arena, struct source);
	*source = (struct source){
		.name = change->path, .text = arena_strdup(&file->arena, change->value), .n_bytes = strlen(change->value)};
	return tree_parse(&file->arena, source, diagnostics);
}

void variant_preset(const struct scenario_file *frame, size_t point, const struct scenario_change *changes, size_t n)
{
	assert(point < frame->n_points);
	struct scenario_file *file = (struct scenario_file *)(uintptr_t)frame; /* its readers see no change */
	struct diagnostics *silent = diagnostics_create();
	struct tree *map = variant_map(file, n);
	for (size_t i = 0; i < n; i++) {
		struct tree *value = parse_change(file, &changes[i], silent);
		assert(value != NULL);
		variant_add(map, variant_scalar(file, changes[i].path, strlen(changes[i].path)), value);
	}
	if (file->presets == NULL) {
		file->presets = arena_array(&file->arena, const struct tree *, file->n_points);
	}
	file->presets[point] = map;
	diagnostics_destroy(silent);
}

struct scenario_file *scenario_variant(const struct scenario_file *frame, size_t point,
	const struct scenario_change *changes, size_t n_changes, struct diagnostics *diagnostics)
{
	size_t n_errors = diagnostics_count(diagnostics);
	struct scenario_file *file = variant_begin(frame, point, diagnostics);
	for (size_t i = 0; i < n_changes; i++) {
		struct tree *value = NULL;
		if (changes[i].value != NULL) {
			value = parse_change(file, &changes[i], diagnostics);
			file->root = value == NULL ? NULL : file->root;
		}
		variant_set(file, changes[i].path, value, diagnostics);
	}
	file->root = diagnostics_count(diagnostics) == n_errors ? file->root : NULL;
	return variant_finish(file, diagnostics);
}

/* A line for each key, and for each entry of a list of maps. */
char *scenario_variant_text(const struct scenario_file *variant)
{
	const struct tree *root = variant->root;
	struct text text = {0};
	for (size_t i = 0; i < root->n; i++) {
		const struct tree *value = root->values[i];
		bool entries = value->kind == TREE_LIST && value->n > 0 && value->values[0]->kind == TREE_MAP;
		tree_emit_scalar(root->keys[i]->text, &text);
		text_add(&text, entries ? ":" : ": ");
		for (size_t k = 0; entries && k < value->n; k++) {
			text_add(&text, "\n  - ");
			tree_emit_flow(value->values[k], &text);
		}
		if (!entries) {
			tree_emit_flow(value, &text);
		}
		text_add(&text, "\n");
	}
	return text.bytes;
}
