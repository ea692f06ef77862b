/* Only attacks with two of the keys are changed, which the reader would otherwise refuse (chosen_attackers.h). */
#include "chosen_attackers.h"

#include <stdio.h>
#include <string.h>

static const char *const selectors[] = {"fraction", "count", "nodes"};
#define N_SELECTORS (sizeof(selectors) / sizeof(selectors[0]))

static bool is_text(const struct tree *tree, const char *text)
{
	return tree->kind == TREE_SCALAR && strcmp(tree->text, text) == 0;
}

/* Such an attack may be a baseline, which must not get attackers in silence. */
static bool selects_nobody(const struct tree *value)
{
	return is_text(value, "0") || (value->kind == TREE_LIST && value->n == 0);
}

static bool is_swept(const struct sweep *sweep, size_t attack_i, const char *key)
{
	char path[64];
	snprintf(path, sizeof(path), "attacks.%zu.%s", attack_i, key);
	for (size_t i = 0; sweep != NULL && i < sweep->n_keys; i++) {
		if (strcmp(sweep->keys[i].path, path) == 0) {
			return true;
		}
	}
	return false;
}

/* One of several attacks keeps its `nodes`. Others may name the same nodes, so that drawn ones would add attackers. */
static struct tree *without_replaced(
	struct arena *arena, struct tree *attack, size_t attack_i, bool is_alone, const struct sweep *sweep)
{
	const char *own = NULL;
	bool is_replaced = false;
	for (size_t k = 0; k < N_SELECTORS; k++) {
		const struct tree *value = tree_get(attack, selectors[k]);
		if (value == NULL || is_text(value, "none")) {
			continue;
		}
		if (value->place.source != attack->place.source || is_swept(sweep, attack_i, selectors[k])) {
			is_replaced = true;
		} else if (!selects_nobody(value) && (is_alone || strcmp(selectors[k], "nodes") != 0)) {
			own = selectors[k];
		}
	}
	return is_replaced && own != NULL ? tree_map_remove(arena, attack, own) : attack;
}

/* Returns `tree` itself if its entry has this value already. */
static struct tree *with_entry(struct arena *arena, const struct tree *tree, size_t i, struct tree *value)
{
	if (tree->values[i] == value) {
		return (struct tree *)(uintptr_t)tree;
	}
	struct tree *copy = arena_new(arena, struct tree);
	*copy = *tree;
	copy->values = arena_array(arena, struct tree *, tree->n + 1);
	memcpy(copy->values, tree->values, tree->n * sizeof(struct tree *));
	copy->values[i] = value;
	return copy;
}

static struct tree *in_attacks(struct arena *arena, struct tree *attacks, const struct sweep *sweep)
{
	if (attacks->kind != TREE_LIST) {
		return without_replaced(arena, attacks, 0, true, sweep);
	}
	for (size_t i = 0; i < attacks->n; i++) {
		attacks = with_entry(arena, attacks, i, without_replaced(arena, attacks->values[i], i, attacks->n == 1, sweep));
	}
	return attacks;
}

static const struct tree *in_root(struct arena *arena, const struct tree *root, const struct sweep *sweep)
{
	struct tree *attacks = tree_get(root, "attacks");
	struct tree *changed = attacks == NULL ? NULL : in_attacks(arena, attacks, sweep);
	return changed == attacks ? root : tree_map_put(arena, root, tree_key(root, "attacks"), changed);
}

/* The values of the swept key `attacks` are lists of attacks, and those of `attacks.0` are single ones. */
static struct tree *in_section(struct arena *arena, struct tree *section, bool is_alone)
{
	for (size_t k = 0; section->kind == TREE_MAP && k < section->n; k++) {
		const char *key = section->keys[k]->text;
		const bool has_lists = strcmp(key, "attacks") == 0;
		const bool has_single = strncmp(key, "attacks.", strlen("attacks.")) == 0;
		struct tree *values = section->values[k];
		for (size_t i = 0; (has_lists || has_single) && values->kind == TREE_LIST && i < values->n; i++) {
			struct tree *value = values->values[i];
			value = has_lists ? in_attacks(arena, value, NULL) : without_replaced(arena, value, 0, is_alone, NULL);
			values = with_entry(arena, values, i, value);
		}
		section = with_entry(arena, section, k, values);
	}
	return section;
}

const struct tree *attackers_after_overrides(struct arena *arena, const struct tree *root)
{
	const struct tree *attacks = tree_get(root, "attacks");
	const bool is_alone = attacks != NULL && (attacks->kind != TREE_LIST || attacks->n == 1);
	for (size_t k = 0; root->kind == TREE_MAP && k < root->n; k++) {
		if (strcmp(root->keys[k]->text, "sweep") == 0 || strcmp(root->keys[k]->text, "zip") == 0) {
			root = with_entry(arena, root, k, in_section(arena, root->values[k], is_alone));
		}
	}
	return in_root(arena, root, NULL);
}

/* Replaces `nodes: same` in each attack by the keys that select the attackers of the attack before it. */
static const struct tree *with_same_attackers(
	struct arena *arena, const struct tree *root, struct diagnostics *diagnostics)
{
	const struct tree *attacks = tree_get(root, "attacks");
	for (size_t i = 1; attacks && attacks->kind == TREE_LIST && i < attacks->n; i++) {
		const struct tree *before = attacks->values[i - 1], *own = attacks->values[i], *nodes = tree_get(own, "nodes");
		if (!nodes || nodes->kind != TREE_SCALAR || strcmp(nodes->text, "same") != 0) {
			continue;
		}
		const char *beside = tree_get(own, "count") ? "count" : tree_get(own, "fraction") ? "fraction" : NULL;
		if (beside != NULL) {
			diagnostics_error(diagnostics, nodes->place,
				"attacks.%zu: `nodes: same` and `%s` both select the attackers: remove one of them", i, beside);
		}
		struct tree *attack = tree_map_remove(arena, own, "nodes");
		for (size_t k = 0; beside == NULL && k < N_SELECTORS; k++) {
			if (tree_get(before, selectors[k])) {
				attack = tree_map_put(arena, attack, tree_key(before, selectors[k]), tree_get(before, selectors[k]));
			}
		}
		char path[32];
		snprintf(path, sizeof(path), "attacks.%zu", i);
		root = tree_with(arena, root, path, attack, nodes->place, diagnostics);
		attacks = tree_get(root, "attacks");
	}
	return root;
}

const struct tree *attackers_of_point(
	struct arena *arena, const struct tree *root, const struct sweep *sweep, struct diagnostics *diagnostics)
{
	return with_same_attackers(arena, in_root(arena, root, sweep), diagnostics);
}
