/* Replaces the attacks on reports by a placebo or by `adaptive`. The attackers, their times and their limits stay, since
 * they are the study's threat model. Pauses are a tactic of the replaced attack, so `adaptive` drops them.
 *
 * No override removes a key, so the attacks and their sweep are stated again. `adaptive` drops the swept strengths, and
 * the values of a sweep that become equal are merged, since no two points may have the same settings. */
#include "varied_attacks.h"

#include "attacks/choose.h"
#include "attacks/own_params.h"
#include "base/facts.h"
#include "base/text_wrap.h"
#include "tables/cells.h"

#include <stdlib.h>
#include <string.h>

#define NO_SIZE "1e-9" /* `within` must be positive */

struct rewriter {
	const struct scenario_file *file;
	struct variation *variation;
	struct arena arena;
	struct diagnostics *ignored;
	const struct tree *attacks; /* those of the root, as a list; NULL: none */
	struct name_index limits;   /* the keys that the variation lists */
};

/* What a swept key names: `attacks`, `attacks.0`, or `attacks.0.PARAM`. */
struct attack_key {
	enum { NAMES_OTHER, NAMES_LIST, NAMES_ENTRY, NAMES_PARAM } names;
	size_t entry;
	char param[64];
};

static struct attack_key attack_key_of(const char *path)
{
	struct attack_key key = {NAMES_OTHER};
	if (strcmp(path, "attacks") == 0) {
		key.names = NAMES_LIST;
	} else if (strncmp(path, "attacks.", strlen("attacks.")) == 0) {
		char *rest;
		key.entry = strtoul(path + strlen("attacks."), &rest, 10); /* a single attack needs no number */
		key.names = sscanf(rest + (*rest == '.'), "%63[^.]", key.param) == 1 ? NAMES_PARAM : NAMES_ENTRY;
	}
	return key;
}

bool scenario_attacks_alike(const struct scenario_file *file, size_t a, size_t b)
{
	bool are = true;
	for (size_t k = 0; k < file->sweep.n_keys; k++) {
		are &= attack_key_of(file->sweep.keys[k].path).names == NAMES_OTHER ||
			strcmp(scenario_swept_value(file, a, k).text, scenario_swept_value(file, b, k).text) == 0;
	}
	return are;
}

static bool falsifies(const struct scenario *point, size_t i)
{
	const struct attack *attack = i < point->attacks.n ? (const struct attack *)point->attacks.values[i].plugin : NULL;
	return attack != NULL && (attack->rewrite != NULL || attack->craft != NULL) && !attack_is_honest(&attack->plugin);
}

bool scenario_falsifies(const struct scenario *point)
{
	bool does = false;
	for (size_t i = 0; i < point->attacks.n; i++) {
		const struct attack_common *common = point->attacks.values[i].settings;
		const bool names_nobody = common->nodes.given && common->nodes.n == 0 && !common->nodes.leader &&
			common->nodes.word == NODES_LISTED;
		does |= falsifies(point, i) && common->count != 0 && common->fraction != 0 && !names_nobody;
	}
	return does;
}

/* An attack that already searches keeps the settings that its author chose. */
static bool is_replaced(const struct rewriter *rewriter, size_t point, size_t i)
{
	const struct scenario *scenario = scenario_point(rewriter->file, point);
	return falsifies(scenario, i) &&
		(rewriter->variation->kind == VARIES_PLACEBO ||
			!(plugin_declares(&scenario->attacks.values[i], "tries some decisions") ||
				plugin_declares(&scenario->attacks.values[i], "tries hundreds of decisions")));
}

/* The number of points at which attack `i` is replaced. */
static size_t count_replaced(const struct rewriter *rewriter, size_t i)
{
	size_t n = 0;
	for (size_t point = 0; point < rewriter->file->n_points; point++) {
		n += is_replaced(rewriter, point, i);
	}
	return n;
}

/* Does `adaptive` keep this key of attack `i`, which must be an attack on reports? */
static bool is_kept(const struct rewriter *rewriter, size_t point, size_t i, const char *name)
{
	const struct param *param = scenario_point(rewriter->file, point)->attacks.values[i].plugin->params;
	while (param->name != NULL && strcmp(param->name, name) != 0) {
		param++;
	}
	return param->name != NULL && !attack_param_is_own(param) && !words_have("off_for on_for probability", name);
}

/* Records a key that `adaptive` keeps, unless it cannot restrict the chosen attackers. */
static void add_limit(struct rewriter *rewriter, const char *name)
{
	struct note_phrase *limits = &rewriter->variation->limits;
	if (!words_have("kind fraction count nodes confidence", name) &&
		name_index_find(&rewriter->limits, name) == NO_NAME) {
		name_index_add(&rewriter->limits, name, &rewriter->arena);
		text_append(limits->text, sizeof(limits->text), "%s`%s`", limits->text[0] != '\0' ? " and " : "", name);
	}
}

static struct tree *with(struct rewriter *rewriter, const struct tree *tree, const char *path, const char *value)
{
	const struct place place = rewriter->file->root->place;
	return tree_with(
		&rewriter->arena, tree, path, tree_scalar(&rewriter->arena, value, place), place, rewriter->ignored);
}

/* The new form of a tree that is attack `i` of the point. */
static const struct tree *new_entry(struct rewriter *rewriter, const struct tree *old, size_t point, size_t i)
{
	if (!is_replaced(rewriter, point, i)) {
		return old;
	}
	if (rewriter->variation->kind == VARIES_PLACEBO) {
		return with(rewriter, old, "within", NO_SIZE);
	}
	const struct tree *entry = with(rewriter, with(rewriter, NULL, "kind", "adaptive"), "search", "quick");
	for (size_t k = 0; old->kind == TREE_MAP && k < old->n; k++) {
		if (is_kept(rewriter, point, i, old->keys[k]->text)) {
			add_limit(rewriter, old->keys[k]->text);
			entry = tree_map_put(&rewriter->arena, entry, old->keys[k], old->values[k]);
		}
	}
	return entry;
}

static void add_entry(struct text *list, const char *opening, const char *entry)
{
	text_add(list, list->n == 0 ? opening : ", ");
	text_add(list, entry);
}

/* The new form of the point's list of attacks. That of the root changes only in the entries that all points replace. */
static const struct tree *new_list(struct rewriter *rewriter, const struct tree *old, size_t point)
{
	const struct tree *list = old->kind == TREE_LIST ? old : tree_list_of(&rewriter->arena, old);
	for (size_t i = 0; i < list->n; i++) {
		if (old != rewriter->attacks || count_replaced(rewriter, i) == rewriter->file->n_points) {
			struct tree *entry = (struct tree *)(uintptr_t)new_entry(rewriter, list->values[i], point, i);
			list = tree_with(&rewriter->arena, list, PHRASE("%zu", i), entry, list->place, rewriter->ignored);
		}
	}
	return list;
}

/* The new value of swept key `k` at a point, or NULL if the key is dropped. If only some of the swept kinds are replaced,
 * their keys differ, so whole attacks are swept: `path` gets this key. */
static const char *new_value(struct rewriter *rewriter, size_t k, size_t point, struct note_phrase *path)
{
	const struct scenario_file *file = rewriter->file;
	const struct tree *old = file->sweep.keys[k].cells[sweep_index(&file->sweep, file->origins[point], k)].tree;
	const struct attack_key key = attack_key_of(file->sweep.keys[k].path);
	*path = note_phrase("%s", file->sweep.keys[k].path);
	if (key.names == NAMES_LIST) {
		return tree_flow_text(&rewriter->arena, new_list(rewriter, old, point));
	}
	if (key.names == NAMES_ENTRY) {
		return tree_flow_text(&rewriter->arena, new_entry(rewriter, old, point, key.entry));
	}
	const size_t n_replaced = key.names == NAMES_PARAM ? count_replaced(rewriter, key.entry) : 0;
	if (n_replaced > 0 && rewriter->variation->kind == VARIES_ADAPTIVE) {
		if (n_replaced == file->n_points && !is_kept(rewriter, point, key.entry, key.param)) {
			return NULL;
		}
		add_limit(rewriter, key.param);
	}
	if (n_replaced > 0 && n_replaced < file->n_points && strcmp(key.param, "kind") == 0) {
		*path = note_phrase("attacks.%zu", key.entry);
		const struct tree *stated = tree_at(rewriter->attacks, PHRASE("%zu", key.entry));
		return tree_flow_text(
			&rewriter->arena, new_entry(rewriter, with(rewriter, stated, "kind", old->text), point, key.entry));
	}
	return tree_flow_text(&rewriter->arena, old);
}

/* Adds the lists of the keys `first` to `end`, which advance together, to their section, and extends the images by this
 * dimension. Values that only skipped points have are left out. */
static void restate_dimension(struct rewriter *rewriter, size_t first, size_t end, struct text *section)
{
	const struct scenario_file *file = rewriter->file;
	const size_t n_old = file->sweep.keys[first].n;
	const char **settings = arena_array(&rewriter->arena, const char *, n_old); /* by new value, as `points` */
	size_t *points = arena_array(&rewriter->arena, size_t, n_old), n_new = 0;
	size_t *places = arena_array(&rewriter->arena, size_t, n_old); /* by old value: 1 + its new index */
	struct note_phrase path;
	for (size_t point = 0; point < file->n_points; point++) {
		size_t *place = &places[sweep_index(&file->sweep, file->origins[point], first)];
		if (*place != 0) {
			continue;
		}
		struct text values = {0};
		add_entry(&values, "[", "");
		for (size_t k = first; k < end; k++) {
			const char *value = new_value(rewriter, k, point, &path);
			add_entry(&values, "", value == NULL || strcmp(path.text, "case") == 0 ? "" : value);
		}
		while (*place < n_new && strcmp(settings[*place], values.bytes) != 0) {
			++*place;
		}
		if ((*place)++ == n_new) {
			points[n_new] = point;
			settings[n_new++] = arena_strdup(&rewriter->arena, values.bytes);
		}
		text_free(&values);
	}
	for (size_t k = first; k < end; k++) {
		if (new_value(rewriter, k, 0, &path) != NULL) {
			add_entry(section, "{", path.text);
			for (size_t i = 0; i < n_new; i++) {
				text_add(section, i == 0 ? ": [" : ", ");
				text_add(section, new_value(rewriter, k, points[i], &path));
			}
			text_add(section, "]");
		}
	}
	for (size_t point = 0; point < file->n_points; point++) {
		size_t *image = &rewriter->variation->images[point];
		*image = *image * n_new + places[sweep_index(&file->sweep, file->origins[point], first)] - 1;
	}
}

/* States the section again if it sweeps an attack. It has the keys `first` to `end`, and the ranges of the keys from
 * `first_drawn` on. */
static void restate_section(struct rewriter *rewriter, const char *name, size_t first, size_t end, size_t first_drawn)
{
	const struct scenario_file *file = rewriter->file;
	bool has_attack = false;
	for (size_t k = first; k < end; k++) {
		has_attack |= attack_key_of(file->sweep.keys[k].path).names != NAMES_OTHER;
	}
	struct text section = {0};
	for (size_t k = first, next; k < end; k = next) {
		next = strcmp(name, "sweep") == 0 ? k + 1 : end;
		if (has_attack) {
			restate_dimension(rewriter, k, next, &section);
		}
		for (size_t point = 0; point < file->n_points && !has_attack; point++) {
			size_t *image = &rewriter->variation->images[point];
			*image = *image * file->sweep.keys[k].n + sweep_index(&file->sweep, file->origins[point], k);
		}
	}
	for (size_t k = first_drawn; k < file->sweep.n_keys && has_attack; k++) {
		const struct tree *range = tree_get(tree_get(file->root, name), file->sweep.keys[k].path);
		if (range != NULL) {
			add_entry(&section, "{", PHRASE("%s: ", file->sweep.keys[k].path));
			text_add(&section, tree_flow_text(&rewriter->arena, range));
		}
	}
	if (has_attack) {
		text_add(&section, section.n == 0 ? "{}" : "}");
		variation_set(rewriter->variation, name, section.bytes);
	}
	text_free(&section);
}

static const char *restate(struct rewriter *rewriter)
{
	const struct scenario_file *file = rewriter->file;
	const struct sweep *sweep = &file->sweep;
	size_t n_crossed = 0, n_listed = 0, n_whole = 0;
	for (size_t k = 0; k < sweep->n_keys; k++) {
		const bool is_drawn = sweep->is_sampled && sweep->keys[k].dimension + 1 == sweep->n_dimensions;
		const struct attack_key key = attack_key_of(sweep->keys[k].path);
		if (is_drawn && key.names != NAMES_OTHER) {
			return "the sample draws the attack's settings";
		}
		n_listed += !is_drawn;
		n_crossed += !is_drawn && tree_get(file->zipped, sweep->keys[k].path) == NULL;
		n_whole += key.names == NAMES_ENTRY;
		rewriter->attacks = key.names == NAMES_LIST ? NULL : rewriter->attacks;
	}
	if (rewriter->attacks != NULL && n_whole < rewriter->attacks->n) {
		variation_set(
			rewriter->variation, "attacks", tree_flow_text(&rewriter->arena, new_list(rewriter, rewriter->attacks, 0)));
	}
	memset(rewriter->variation->images, 0, file->n_points * sizeof(size_t));
	restate_section(rewriter, "sweep", 0, n_crossed, n_listed);
	restate_section(rewriter, "zip", n_crossed, n_listed, sweep->n_keys);
	restate_section(rewriter, "sample", n_listed, sweep->n_keys, sweep->n_keys);
	return NULL;
}

const char *vary_attacks(const struct scenario_file *file, struct variation *variation)
{
	struct rewriter rewriter = {file, variation, .attacks = tree_get(file->root, "attacks")};
	size_t n_attacks = 0;
	bool has_attackers = false, is_any = false, is_even = true;
	for (size_t point = 0; point < file->n_points; point++) {
		has_attackers |= scenario_falsifies(&file->points[point]);
		n_attacks = file->points[point].attacks.n > n_attacks ? file->points[point].attacks.n : n_attacks;
	}
	for (size_t i = 0; i < n_attacks; i++) {
		const size_t n = count_replaced(&rewriter, i);
		is_any |= n > 0;
		is_even &= n == 0 || n == file->n_points;
	}
	if (!has_attackers || !is_any) {
		return has_attackers ? "the scenario already uses it"
							 : "these replace an attack on reports, and the scenario has none";
	}
	for (size_t k = 0; k < file->sweep.n_keys && variation->kind == VARIES_PLACEBO; k++) {
		if (strcmp(attack_key_of(file->sweep.keys[k].path).param, "within") == 0) {
			return "the sweep varies `within`, which sets its size";
		}
	}
	if (variation->kind == VARIES_PLACEBO && is_even && n_attacks <= VARIATION_SETS_MAX) {
		for (size_t i = 0; i < n_attacks; i++) {
			if (is_replaced(&rewriter, 0, i)) {
				variation_set(variation, PHRASE("attacks.%zu.within", i), NO_SIZE);
			}
		}
		return NULL;
	}
	if (rewriter.attacks != NULL && rewriter.attacks->kind != TREE_LIST) {
		rewriter.attacks = tree_list_of(&rewriter.arena, rewriter.attacks);
	}
	rewriter.ignored = diagnostics_create();
	const char *skipped = restate(&rewriter);
	diagnostics_destroy(rewriter.ignored);
	arena_finish(&rewriter.arena);
	return skipped;
}
