/* Finds the plugins and settings that the text of a scenario mentions, without its data files and modules. */
#include "scenarios/scenario.h"
#include "yaml/tree.h"

#include "base/memory.h"

#include <stdlib.h>
#include <string.h>

struct scenario_uses {
	struct arena arena;
	const struct tree *own, *defaults; /* NULL: there is none */
};

struct scenario_uses *scenario_uses_read(const char *text)
{
	struct scenario_uses *uses = memory_zeroed(1, sizeof(*uses));
	struct diagnostics *silent = diagnostics_create();
	struct source source = {.name = "scenario", .text = text, .n_bytes = strlen(text)};
	const struct tree *root = tree_parse(&uses->arena, &source, silent);
	uses->defaults = root ? tree_get(root, "defaults") : NULL;
	uses->own = uses->defaults ? tree_map_remove(&uses->arena, root, "defaults") : root;
	diagnostics_destroy(silent);
	return uses;
}

void scenario_uses_free(struct scenario_uses *uses)
{
	arena_finish(&uses->arena);
	free(uses);
}

/* Is `name` the last part of the path that is neither a number nor `kind`, or its singular? "attacks.0.kind" is `attack`. */
static bool is_about(const char *path, const char *name, size_t n)
{
	const char *end = path + strlen(path);
	for (;;) {
		const char *start = end;
		while (start > path && start[-1] != '.') {
			start--;
		}
		size_t length = (size_t)(end - start);
		bool skipped = strspn(start, "0123456789") == length || (length == 4 && !strncmp(start, "kind", 4));
		if (!skipped || start == path) {
			return !strncmp(start, name, n) && (length == n || (length == n + 1 && start[n] == 's'));
		}
		end = start - 1;
	}
}

/* Has a value below this key the text `value`? NULL: any. `below`: the tree is itself below the key. */
static bool has(const struct tree *tree, const char *key, size_t n_key, const char *value, bool below)
{
	if (tree->kind == TREE_SCALAR) {
		return below && (!value || !strcmp(tree->text, value));
	}
	bool found = false;
	for (size_t i = 0; i < tree->n && !found; i++) {
		const char *path = tree->kind == TREE_MAP ? tree->keys[i]->text : NULL;
		bool inner = path && strcmp(path, "kind") != 0 ? is_about(path, key, n_key) : below;
		found = has(tree->values[i], key, n_key, value, inner);
	}
	return found;
}

bool scenario_uses(const struct scenario_uses *uses, const char *what)
{
	const char *colon = strstr(what, ": "), *space = strrchr(what, ' ');
	if (!uses->own || !space) {
		return false;
	}
	if (!colon) {
		/* The defaults are those of all plugins that are used. Without them, only the scenario's own keys count. */
		return uses->defaults && uses->defaults->kind == TREE_MAP
			? tree_get(uses->defaults, what) != NULL
			: has(uses->own, what, (size_t)(space - what), space + 1, false);
	}
	size_t n = (size_t)(colon - what);
	return has(uses->own, what, n, colon + 2, false) ||
		(uses->defaults && !has(uses->own, what, n, NULL, false) && has(uses->defaults, what, n, colon + 2, false));
}
