/* Lists the keys of a scenario that belong to no point, for its result file. */
#include "scenario_file.h"

#include "base/text_file.h"
#include "scenarios/as_data.h"

#include <stdlib.h>
#include <string.h>

#define PATH_BYTES 256

static void visit_tree(const struct tree *tree, const char *path, const struct setting_visitor *visitor)
{
	if (tree->kind == TREE_SCALAR) {
		visitor->visit(visitor->context, path, tree->text);
		return;
	}
	for (size_t i = 0; i < tree->n; i++) {
		char inner[PATH_BYTES];
		if (tree->kind == TREE_MAP) {
			snprintf(inner, sizeof(inner), "%.150s.%.100s", path, tree->keys[i]->text);
		} else {
			snprintf(inner, sizeof(inner), "%.150s.%zu", path, i);
		}
		visit_tree(tree->values[i], inner, visitor);
	}
}

/* Visits the top-level keys that a point lacks, except for the lists of swept values. */
static void visit_sections(const struct scenario_file *file, const struct setting_visitor *visitor)
{
	struct arena arena = {0};
	struct diagnostics *diagnostics = diagnostics_create();
	const struct tree *point = sweep_point(&file->sweep, &arena, file->root, file->origins[0], diagnostics);
	for (size_t i = 0; i < file->root->n; i++) {
		const char *key = file->root->keys[i]->text;
		if (tree_get(point, key) == NULL && strcmp(key, "sweep") != 0 && strcmp(key, "zip") != 0) {
			visit_tree(file->root->values[i], key, visitor);
		}
	}
	diagnostics_destroy(diagnostics);
	arena_finish(&arena);
}

static bool is_zipped(const struct scenario_file *file, const struct sweep_key *key)
{
	const struct tree *crossed = tree_get(file->root, "sweep");
	return crossed == NULL || crossed->kind != TREE_MAP || tree_get(crossed, key->path) == NULL ||
		(file->sweep.is_sampled && key->dimension + 1 == file->sweep.n_dimensions);
}

static void visit_skipped(const struct scenario_file *file, const struct setting_visitor *visitor)
{
	struct text lines = {0};
	for (size_t origin = 0, point = 0; origin < file->sweep.n_points; origin++) {
		if (point < file->n_points && file->origins[point] == origin) {
			point++;
		} else {
			sweep_name_point(&file->sweep, origin, &lines);
			text_add(&lines, "\n");
		}
	}
	visitor->visit(visitor->context, "skipped_points", lines.n > 0 ? lines.bytes : "");
	text_free(&lines);
}

static void visit_changes(const struct scenario_file *file, const struct setting_visitor *visitor)
{
	struct text changes = {0};
	for (const char *line = file->text; *line == '#' && strchr(line, '\n') != NULL; line = strchr(line, '\n') + 1) {
		if (strncmp(line, "# " CHANGES_BEGIN, strlen("# " CHANGES_BEGIN)) == 0) {
			text_add_n(&changes, line + 1, strcspn(line + 1, "\r\n"));
		}
	}
	if (changes.n > 0) {
		visitor->visit(visitor->context, "changes", changes.bytes + 1);
	}
	text_free(&changes);
}

/* Keeps a table of points as lists, so that `merge` does not depend on its file. */
static void visit_table_of_points(const struct scenario_file *file, const struct setting_visitor *visitor)
{
	if (!names_table(tree_get(file->root, "zip"))) {
		return;
	}
	struct text lists = {0};
	tree_emit_flow(file->zipped, &lists);
	visitor->visit(visitor->context, ZIPPED_KEY, lists.bytes);
	text_free(&lists);
}

void scenario_visit_study(const struct scenario_file *file, const struct setting_visitor *visitor)
{
	visit_sections(file, visitor);
	visitor->visit(visitor->context, "is_sampled", file->sweep.is_sampled ? "on" : "");
	for (size_t i = 0; i < file->sweep.n_keys; i++) {
		char path[PATH_BYTES];
		snprintf(path, sizeof(path), "is_zipped.%s", file->sweep.keys[i].path);
		visitor->visit(visitor->context, path, is_zipped(file, &file->sweep.keys[i]) ? "on" : "");
	}
	visit_table_of_points(file, visitor);
	visit_skipped(file, visitor);
	visit_changes(file, visitor);
	visitor->visit(visitor->context, "scenario_notes", file->notes == NULL ? "" : file->notes);
}

bool scenario_visit_claims(const char *path, const struct setting_visitor *visitor, struct diagnostics *diagnostics)
{
	char error[256];
	char *text = text_read(path, SCENARIO_BYTES_MAX, error);
	if (text == NULL) {
		diagnostics_add(diagnostics, path, "unreadable", error);
		return false;
	}
	struct arena arena = {0};
	const struct source source = {.name = path, .text = text, .n_bytes = strlen(text), .has_lines = true};
	const struct tree *root = tree_parse(&arena, &source, diagnostics);
	const struct tree *claims = root != NULL && root->kind == TREE_MAP ? tree_get(root, "claims") : NULL;
	if (section_is_empty(claims)) {
		diagnostics_add(diagnostics, path, "unreadable", "the file has no list under the key `claims`");
	}
	claims_check_form(claims, diagnostics);
	const bool good = claims != NULL && diagnostics_count(diagnostics) == 0;
	if (good) {
		visit_tree(claims, "claims", visitor);
	}
	arena_finish(&arena);
	free(text);
	return good;
}
