#include "sweep.h"

#include "base/spelling.h"
#include "base/text_split.h"

#include "chosen_attackers.h"
#include "identity.h"
#include "defaults/machines.h"
#include "ranges.h"

#include "tables/headings.h"

#include <stdckdint.h>
#include <stdlib.h>
#include <string.h>

#define LABELS_COMPARED_MAX 1000 /* values of one key, since all pairs are compared */

static const char *const sections[] = {
	"sweep", "zip", "sample", "search", "panels", "caption", "claims"}; /* the first three have keys */

/* Keys with the same value at all points. */
static const char *const unswept[] = {"title", "seed", "replications", "record", "compress", "skip_unfit",
	"plain_numbers", "defaults", "sweep", "zip", "sample", "search", "panels", "caption", "claims"};

static const char *unswept_above(const char *path)
{
	for (size_t i = 0; i < sizeof(unswept) / sizeof(unswept[0]); i++) {
		size_t n = strlen(unswept[i]);
		if (!strncmp(path, unswept[i], n) && (!path[n] || path[n] == '.')) {
			return unswept[i];
		}
	}
	return NULL;
}

bool sweep_allows(const char *path)
{
	return !unswept_above(path);
}

bool section_is_empty(const struct tree *value)
{
	return !value || (value->kind == TREE_MAP && value->n == 0) || tree_is_null(value) ||
		(value->kind == TREE_SCALAR && !strcmp(value->text, "none"));
}

bool names_table(const struct tree *value)
{
	const char *ending = value && value->kind == TREE_SCALAR ? strrchr(value->text, '.') : NULL;
	return ending && cell_is_one_of(ending, WORDS_TABLE_ENDING);
}

static bool power_of_ten(int exponent, int64_t *out)
{
	*out = 1;
	for (; exponent > 0; exponent--) {
		if (*out > INT64_MAX / 10) {
			return false;
		}
		*out *= 10;
	}
	return true;
}

/* Converts a decimal to a smaller exponent. */
static bool rescale(struct decimal *number, int exponent)
{
	int64_t power;
	if (number->mantissa == 0) {
		number->exponent = exponent;
		return true;
	}
	if (number->exponent - exponent > 18 || !power_of_ten(number->exponent - exponent, &power) ||
		ckd_mul(&number->mantissa, number->mantissa, power)) {
		return false;
	}
	number->exponent = exponent;
	return true;
}

struct range {
	struct decimal from, to, step;
	const char *unit;
};

static bool read_range(const struct tree *map, struct range *range, struct diagnostics *diagnostics)
{
	static const char *const names[] = {"from", "to", "step"};
	struct decimal *numbers[] = {&range->from, &range->to, &range->step};
	range->unit = "";
	for (size_t i = 0; i < map->n; i++) {
		const char *key = map->keys[i]->text;
		if (strcmp(key, "from") != 0 && strcmp(key, "to") != 0 && strcmp(key, "step") != 0) {
			diagnostics_error(diagnostics, map->keys[i]->place,
				"unknown key `%s` in a range: write {from: 0, to: 1, step: 0.1}", excerpt(key).text);
			diagnostics_note(diagnostics,
				strcmp(key, "scale") ? "write single values as a list: [a, b, c]"
									 : "`scale` is for the ranges of `sample`; a geometric range has `factor: 2`");
			return false;
		}
	}
	int exponent = 0;
	for (size_t i = 0; i < 3; i++) {
		const struct tree *value = tree_get(map, names[i]);
		struct quantity quantity;
		if (!value) {
			diagnostics_error(
				diagnostics, map->place, "the range has no `%s`: write {from: 0, to: 1, step: 0.1}", names[i]);
			if (i == 2) {
				diagnostics_note(diagnostics, "or give it a `factor`, or draw points from it with `sample: 100`");
			}
			return false;
		}
		if (value->kind != TREE_SCALAR || !quantity_split(value->text, &quantity)) {
			diagnostics_error(diagnostics, value->place, "`%s` of a range must be a number%s", names[i],
				value->kind == TREE_SCALAR && has_too_many_digits(value->text) ? " with at most 18 digits" : "");
			return false;
		}
		*numbers[i] = quantity.number;
		exponent = quantity.number.exponent < exponent ? quantity.number.exponent : exponent;
		if (*quantity.unit && *range->unit && strcmp(quantity.unit, range->unit) != 0) {
			diagnostics_error(diagnostics, value->place,
				"a range's `from`, `to` and `step` must have units of one kind, got `%s` and `%s`",
				excerpt(range->unit).text, excerpt(quantity.unit).text);
			return false;
		}
		if (*quantity.unit) {
			range->unit = quantity.unit;
		} else if (i > 0 && *range->unit && quantity.number.mantissa != 0) {
			diagnostics_error(diagnostics, value->place, "the range's `%s` needs a unit: write %s %s", names[i],
				excerpt(value->text).text, excerpt(range->unit).text);
			return false;
		}
	}
	for (size_t i = 0; i < 3; i++) {
		if (exponent < -18 || !rescale(numbers[i], exponent)) {
			diagnostics_error(diagnostics, map->place, "the range's numbers have too many digits");
			return false;
		}
	}
	return true;
}

struct tree *sweep_linear_range(struct arena *arena, const struct tree *map, struct diagnostics *diagnostics)
{
	struct range range;
	if (!read_range(range_in_one_unit(arena, map), &range, diagnostics)) {
		return NULL;
	}
	int64_t step = range.step.mantissa, span;
	if (ckd_sub(&span, range.to.mantissa, range.from.mantissa) || span == INT64_MAX || span <= -INT64_MAX) {
		diagnostics_error(diagnostics, map->place, "the range is too long");
		return NULL;
	}
	if (step == 0 || (span > 0 && step < 0) || (span < 0 && step > 0)) {
		diagnostics_error(diagnostics, tree_get(map, "step")->place,
			"this `step` does not lead from the start of the range to its end");
		return NULL;
	}
	int64_t n = span / step + 1;
	if (n > SWEEP_POINTS_MAX) {
		diagnostics_error(diagnostics, map->place, "the range has %lld values, but at most %d are allowed",
			(long long)n, SWEEP_POINTS_MAX);
		return NULL;
	}
	struct tree *list = arena_new(arena, struct tree);
	list->kind = TREE_LIST;
	list->place = map->place;
	list->n = (size_t)n;
	list->values = arena_array(arena, struct tree *, n);
	for (int64_t i = 0; i < n; i++) {
		struct decimal number = {range.from.mantissa + i * step, range.from.exponent};
		char digits[64];
		decimal_print(number, digits, sizeof(digits));
		size_t size = strlen(digits) + strlen(range.unit) + 2;
		char *text = arena_alloc(arena, size);
		snprintf(text, size, "%s%s%s", digits, *range.unit ? " " : "", range.unit);
		list->values[i] = tree_scalar(arena, text, map->place);
	}
	return list;
}

/* The kind of a plugin, or `a+b` for a list of plugins (`none` for an empty one). NULL for values without a kind. */
static const char *kind_label(struct arena *arena, const struct tree *tree)
{
	if (tree->kind == TREE_SCALAR) {
		return tree->text;
	}
	if (tree->kind == TREE_MAP) {
		const struct tree *kind = tree_get(tree, "kind");
		if (tree_get(tree, "command") && tree_get(tree, "name")) { /* a program has the name that the user gives it */
			kind = tree_get(tree, "name");
		} else if (tree_get(tree, "form") &&
			tree_get(tree, "file")) { /* and a table with stated types that of its file */
			kind = tree_get(tree, "file");
		}
		return kind && kind->kind == TREE_SCALAR ? kind->text : NULL;
	}
	if (tree->kind != TREE_LIST) {
		return NULL;
	}
	struct text text = {0};
	for (size_t i = 0; i < tree->n; i++) {
		const char *kind = tree->values[i]->kind == TREE_MAP ? kind_label(arena, tree->values[i]) : NULL;
		if (!kind) {
			text_free(&text);
			return NULL;
		}
		text_add(&text, i ? "+" : "");
		text_add(&text, kind);
	}
	const char *label = arena_strdup(arena, text.bytes ? text.bytes : "none");
	text_free(&text);
	return label;
}

/* Labels maps and lists by their kinds if these distinguish all values. */
static void label_cells(struct arena *arena, struct sweep_key *key)
{
	bool apart = key->n <= LABELS_COMPARED_MAX;
	for (size_t i = 0; i < key->n; i++) {
		const char *machines = strcmp(key->path, "node.like") == 0 ? machines_label(arena, key->cells[i].tree) : NULL;
		key->cells[i].text = machines != NULL ? machines : kind_label(arena, key->cells[i].tree);
		apart = apart && key->cells[i].text;
		for (size_t k = 0; apart && k < i; k++) {
			apart = strcmp(key->cells[i].text, key->cells[k].text) != 0;
		}
	}
	for (size_t i = 0; i < key->n; i++) {
		const struct tree *tree = key->cells[i].tree;
		if (!apart || !key->cells[i].text) {
			key->cells[i].text = tree->kind == TREE_SCALAR ? tree->text : tree_flow_text(arena, tree);
			key->cells[i].plain = tree->kind != TREE_SCALAR && strchr(key->cells[i].text, '{') ? tree : NULL;
		}
	}
}

/* Is this a function or a model from Python, or a list with one? */
static bool has_packed_code(const struct tree *tree)
{
	for (size_t i = 0; tree->kind == TREE_LIST && i < tree->n; i++) {
		if (has_packed_code(tree->values[i])) {
			return true;
		}
	}
	const struct tree *command = tree->kind == TREE_MAP ? tree_get(tree, "command") : NULL;
	return command && command->kind == TREE_SCALAR && strncmp(command->text, SERVE, strlen(SERVE)) == 0;
}

void sweep_name_packed_code(struct arena *arena, struct sweep_key *key)
{
	if (key->n > LABELS_COMPARED_MAX) {
		return;
	}
	const char **names = arena_array(arena, const char *, key->n), **labels = arena_array(arena, const char *, key->n);
	for (size_t i = 0; i < key->n; i++) {
		names[i] = has_packed_code(key->cells[i].tree) ? kind_label(arena, key->cells[i].tree) : NULL;
		labels[i] = key->cells[i].text;
	}
	for (size_t i = 0; i < key->n; i++) {
		bool apart = names[i] != NULL;
		for (size_t k = 0; apart && k < key->n; k++) {
			apart = strcmp(names[i], names[k] ? names[k] : labels[k]) != 0 || strcmp(labels[i], labels[k]) == 0;
		}
		if (apart) {
			key->cells[i].text = names[i];
			key->cells[i].plain = NULL;
		}
	}
}

static bool read_key(struct arena *arena, const struct tree *name, const struct tree *values, const char *section,
	struct sweep_key *key, struct diagnostics *diagnostics)
{
	const char *fixed = unswept_above(name->text);
	if (fixed) {
		bool inside = is_one_of(fixed, "sweep|zip|sample|search");
		diagnostics_error(diagnostics, name->place, "`%s` can't be swept: %s", fixed,
			inside ? "it belongs at the top level, next to `sweep`" : "it applies to the whole sweep");
		if (!strcmp(fixed, "seed")) {
			diagnostics_note(diagnostics, "use `replications` for independent runs");
		}
		return false;
	}
	if (values->kind == TREE_BAD) {
		return false;
	}
	struct tree *expanded = NULL;
	if (values->kind == TREE_MAP && !tree_get(values, "kind")) {
		expanded = sweep_linear_range(arena, values, diagnostics);
		if (!expanded) {
			return false;
		}
		values = expanded;
	}
	if (values->kind != TREE_LIST) {
		struct excerpt found = excerpt(values->kind == TREE_SCALAR ? values->text : "{...}");
		diagnostics_error(diagnostics, values->place, "%s.%s must be a list of values, got %s", section,
			excerpt(name->text).text, tree_is_null(values) ? "nothing" : found.text);
		diagnostics_note(
			diagnostics, "write [%s] or {from: 0, to: 1, step: 0.1}", tree_is_null(values) ? "a, b" : found.text);
		return false;
	}
	if (values->n == 0) {
		diagnostics_error(diagnostics, values->place, "%s.%s is an empty list: it needs at least one value", section,
			excerpt(name->text).text);
		return false;
	}
	*key = (struct sweep_key){.path = name->text, .place = name->place, .n = values->n};
	key->cells = arena_array(arena, struct swept_cell, values->n);
	for (size_t i = 0; i < values->n; i++) {
		if (tree_is_null(values->values[i])) {
			diagnostics_error(diagnostics, values->values[i]->place, "%s.%s: value %zu is missing", section,
				excerpt(name->text).text, i + 1);
			return false;
		}
		/* A copy, which identifies this value when its parameter is read. */
		struct tree *own = arena_new(arena, struct tree);
		*own = *values->values[i];
		key->cells[i].tree = own;
		key->cells[i].siblings = values;
		key->cells[i].key = name->text;
		key->cells[i].unit = "";
	}
	label_cells(arena, key);
	return true;
}

/* Refuses a range in the notation of another language: `4..10` or `range(4,10)`. YAML may split the second one at its
 * commas, into further keys of the map or entries of a list. Returns the number of the map's entries that it fills. */
static size_t refuse_foreign_range(
	const struct tree *map, size_t at, const char *section, struct diagnostics *diagnostics)
{
	const struct tree *values = map->values[at];
	bool list = values->kind == TREE_LIST;
	const struct tree *first = list && values->n > 0 ? values->values[0] : values;
	if (first->kind != TREE_SCALAR) {
		return 0;
	}
	char text[120], from[24], to[24], step[24] = "1";
	size_t n = 1, length = (size_t)snprintf(text, sizeof(text), "%.40s", first->text);
	bool call = !strncmp(text, "range(", 6);
	for (; call && !strchr(text, ')') && n < 3 && (list ? n < values->n : at + n < map->n); n++) {
		const struct tree *part = list ? values->values[n] : map->keys[at + n];
		length += (size_t)snprintf(text + length, sizeof(text) - length, ",%.30s", part->text ? part->text : "");
	}
	bool found = call ? sscanf(text, "range( %23[0-9.] , %23[0-9.] , %23[0-9.]", from, to, step) >= 2
					  : sscanf(text, "%23[0-9]%*1[.]%*[.]%23[0-9]", from, to) == 2;
	if (!found || (list && !call) || strchr(text, '/')) {
		return 0;
	}
	diagnostics_error(diagnostics, values->place, "%s.%s must be a list of values or a range, got %s", section,
		excerpt(map->keys[at]->text).text, excerpt(text).text);
	diagnostics_note(diagnostics, "write {from: %s, to: %s, step: %s}, which includes both ends", from, to, step);
	return list ? 1 : n;
}

/* Adds the keys of `sweep`, `zip` or `sample`. */
static bool read_section(struct arena *arena, const struct tree *root, const char *section, struct sweep *out,
	struct diagnostics *diagnostics)
{
	const struct tree *map = tree_get(root, section);
	bool zip = strcmp(section, "sweep") != 0, good = true;
	if (section_is_empty(map)) {
		return true;
	}
	if (map->kind == TREE_BAD) {
		return false;
	}
	if (map->kind != TREE_MAP) {
		diagnostics_error(diagnostics, map->place, "`%s` must be a map of dotted paths to lists", section);
		diagnostics_note(diagnostics,
			"write %s: {validators: [4, 7, 10]}, or %s: none; `zip: FILE.csv` takes the points from a table", section,
			section);
		return false;
	}
	for (size_t i = 0; i < map->n && !diagnostics_full(diagnostics); i++) {
		struct sweep_key *key = &out->keys[out->n_keys];
		size_t n_refused = refuse_foreign_range(map, i, section, diagnostics);
		if (n_refused > 0) {
			i += n_refused - 1;
			good = false;
			continue;
		}
		if (!read_key(arena, map->keys[i], map->values[i], section, key, diagnostics)) {
			good = false;
			continue;
		}
		bool again = false;
		for (size_t k = 0; k < out->n_keys; k++) {
			again |= !strcmp(out->keys[k].path, key->path);
		}
		if (again) {
			diagnostics_error(
				diagnostics, key->place, "`%s` is swept twice, here and in `sweep`", excerpt(key->path).text);
			good = false;
			continue;
		}
		if (zip && i > 0 && good && out->sizes[out->n_dimensions - 1] != key->n) {
			diagnostics_error(diagnostics, map->values[i]->place,
				"the lists of `zip` must be equally long: `%s` has %zu, `%s` has %zu",
				excerpt(out->keys[out->n_keys - 1].path).text, out->keys[out->n_keys - 1].n, excerpt(key->path).text,
				key->n);
			good = false;
			continue;
		}
		if (!zip || out->n_dimensions == 0 || i == 0 || !good) {
			out->sizes[out->n_dimensions++] = key->n;
		}
		key->dimension = out->n_dimensions - 1;
		out->n_keys++;
	}
	return good;
}

bool sweep_read(struct arena *arena, const struct tree *root, struct sweep *out, struct diagnostics *diagnostics)
{
	size_t n = 1;
	for (size_t i = 0; i < 3; i++) {
		const struct tree *map = tree_get(root, sections[i]);
		n += map && map->kind == TREE_MAP ? map->n : 0;
	}
	*out = (struct sweep){0};
	out->keys = arena_array(arena, struct sweep_key, n);
	out->sizes = arena_array(arena, size_t, n);
	out->by_depth = arena_array(arena, size_t, n);
	bool good = read_section(arena, root, "sweep", out, diagnostics);
	good &= read_section(arena, root, "zip", out, diagnostics);
	good &= read_section(arena, root, "sample", out, diagnostics);
	out->is_sampled = !section_is_empty(tree_get(root, "sample"));
	for (size_t i = 0; i < out->n_keys; i++) {
		size_t at = i;
		for (; at > 0 && text_count(out->keys[out->by_depth[at - 1]].path, '.') > text_count(out->keys[i].path, '.');
			 at--) {
			out->by_depth[at] = out->by_depth[at - 1];
		}
		out->by_depth[at] = i;
	}
	out->n_points = 1;
	for (size_t i = 0; good && i < out->n_dimensions; i++) {
		if (out->sizes[i] > SWEEP_POINTS_MAX / out->n_points) {
			diagnostics_error(diagnostics, out->keys[0].place, "the sweep has more than %d points", SWEEP_POINTS_MAX);
			return false;
		}
		out->n_points *= out->sizes[i];
	}
	return good;
}

size_t sweep_index(const struct sweep *sweep, size_t point, size_t key)
{
	assert(point < sweep->n_points && key < sweep->n_keys);
	for (size_t i = sweep->n_dimensions; i-- > sweep->keys[key].dimension + 1;) {
		point /= sweep->sizes[i];
	}
	return point % sweep->sizes[sweep->keys[key].dimension];
}

void sweep_name_point(const struct sweep *sweep, size_t point, struct text *out)
{
	for (size_t i = 0; i < sweep->n_keys; i++) {
		const struct sweep_key *key = &sweep->keys[i];
		text_add(out, i > 0 ? ", " : "");
		text_add(out, excerpt(key_spelled(key->path).text).text);
		text_add(out, " ");
		char *label = swept_cell_label(&key->cells[sweep_index(sweep, point, i)]);
		text_add(out, excerpt(label).text);
		free(label);
	}
}

void sweep_describe(const struct sweep *sweep, size_t point, const bool *which, const char *equals, struct text *out)
{
	for (size_t i = 0, n = 0; i < sweep->n_keys; i++) {
		if (!which || which[i]) {
			text_add(out, n++ ? ", " : "");
			text_add(out, excerpt(sweep->keys[i].path).text);
			text_add(out, equals);
			text_add(out, excerpt(sweep->keys[i].cells[sweep_index(sweep, point, i)].text).text);
		}
	}
}

static bool is_swept(const struct sweep *sweep, const char *path)
{
	size_t i = 0;
	while (i < sweep->n_keys && strcmp(sweep->keys[i].path, path) != 0) {
		i++;
	}
	return i < sweep->n_keys;
}

/* Removes the faults whose swept `nodes` are an empty list at this point. */
static const struct tree *remove_faults(struct arena *arena, const struct sweep *sweep, const struct tree *tree)
{
	const struct tree *faults = tree_get(tree, "faults");
	if (!faults || faults->kind != TREE_LIST) {
		return tree;
	}
	struct tree *list = arena_new(arena, struct tree);
	*list = *faults;
	list->values = arena_array(arena, struct tree *, faults->n + 1);
	list->n = 0;
	for (size_t i = 0; i < faults->n; i++) {
		const struct tree *nodes = tree_get(faults->values[i], "nodes");
		char path[40];
		snprintf(path, sizeof(path), "faults.%zu.nodes", i);
		if (!nodes || nodes->kind != TREE_LIST || nodes->n > 0 || !is_swept(sweep, path)) {
			list->values[list->n++] = faults->values[i];
		}
	}
	return list->n == faults->n ? tree : tree_map_put(arena, tree, tree_key(tree, "faults"), list);
}

/* Does the value come from the command line? */
static bool is_override(const struct tree *tree)
{
	return tree->place.source && !tree->place.source->has_lines;
}

/* Sets the swept keys of a point. With `near`, it sets only those that begin with the same top-level key as this path. */
static const struct tree *with_swept(const struct sweep *sweep, struct arena *arena, const struct tree *tree,
	size_t point, const char *near, struct diagnostics *diagnostics)
{
	const size_t n_near = near == NULL ? 0 : strcspn(near, ".");
	for (size_t i = 0; i < sweep->n_keys; i++) {
		const struct sweep_key *key = &sweep->keys[sweep->by_depth[i]];
		if (near != NULL && strncmp(key->path, near, n_near) != 0) {
			continue;
		}
		const struct swept_cell *cell = &key->cells[sweep_index(sweep, point, sweep->by_depth[i])];
		struct tree *changed = tree_with(
			arena, tree, key->path, (struct tree *)(uintptr_t)cell->tree, key->place, diagnostics);
		tree = changed ? changed : tree;
	}
	tree = tree_get(tree, "case") ? tree_map_remove(arena, tree, "case") : tree;
	return attackers_of_point(arena, remove_faults(arena, sweep, tree), sweep, diagnostics);
}

const struct tree *sweep_point(const struct sweep *sweep, struct arena *arena, const struct tree *root, size_t point,
	struct diagnostics *diagnostics)
{
	const struct tree *tree = root;
	for (size_t i = 0; i < sizeof(sections) / sizeof(sections[0]); i++) {
		if (tree_get(tree, sections[i])) {
			tree = tree_map_remove(arena, tree, sections[i]);
		}
	}
	return with_swept(sweep, arena, tree, point, NULL, diagnostics);
}

const struct tree *sweep_value_at(const struct sweep *sweep, struct arena *arena, const struct tree *root, size_t point,
	const char *path, struct diagnostics *diagnostics)
{
	return tree_at(with_swept(sweep, arena, root, point, path, diagnostics), path);
}

/* Does `path` begin with `upper`, followed by a dot? */
static bool lies_below(const char *path, const char *upper)
{
	size_t n = strlen(upper);
	return !strncmp(path, upper, n) && path[n] == '.';
}

/* Returns the root with `key: value` in `section`, or without the key if the value is NULL. */
static struct tree *put_swept(struct arena *arena, const struct tree *root, const char *section, const char *key,
	struct tree *value, struct place place)
{
	const struct tree *map = tree_get(root, section);
	struct tree *changed;
	if (!value) {
		changed = tree_map_remove(arena, map, key);
		if (changed->n == 0) {
			return tree_map_remove(arena, root, section);
		}
	} else {
		struct tree *name = tree_scalar(arena, arena_strdup(arena, key), place);
		changed = map && map->kind == TREE_MAP ? tree_map_put(arena, map, name, value)
											   : tree_map_of(arena, name, value);
	}
	return tree_map_put(arena, root, tree_scalar(arena, section, place), changed);
}

/* The swept key is the first `n_above` bytes of the path. An empty list, such as a baseline without attacks, stays empty. */
static struct tree *override_values(struct arena *arena, const struct tree *values, const char *path, size_t n_above,
	struct tree *value, struct diagnostics *diagnostics)
{
	if (values->kind != TREE_LIST) {
		return NULL;
	}
	struct tree *list = arena_new(arena, struct tree);
	*list = *values;
	list->values = arena_array(arena, struct tree *, values->n + 1);
	size_t n_empty = 0;
	for (size_t i = 0; i < values->n; i++) {
		struct tree *old = values->values[i];
		const bool stays = old->kind == TREE_LIST && old->n == 0 && ++n_empty < values->n;
		list->values[i] = stays ? old : tree_with_below(arena, old, path, n_above, value, diagnostics);
		if (!list->values[i]) {
			return NULL;
		}
	}
	return list;
}

static void add_name(struct text *names, const char *key)
{
	text_add(names, names->n ? ", `" : "`");
	text_add(names, excerpt(key).text);
	text_add(names, "`");
}

/* Replaces a whole sweep. A remark names the keys whose sweep is dropped. */
static struct tree *replace_section(struct arena *arena, const struct tree *root, const char *section,
	struct tree *value, struct diagnostics *diagnostics)
{
	const struct tree *old = tree_get(root, section);
	struct text removed = {0};
	for (size_t i = 0; old && old->kind == TREE_MAP && value->kind == TREE_MAP && i < old->n; i++) {
		if (!tree_get(value, old->keys[i]->text)) {
			add_name(&removed, old->keys[i]->text);
		}
	}
	if (removed.n) {
		diagnostics_warning(diagnostics, (struct place){value->place.source, PLACE_WHOLE, 0},
			"this removes %s from the %s", removed.bytes, section);
	}
	text_free(&removed);
	return tree_map_put(arena, root, tree_scalar(arena, section, value->place), value);
}

struct tree *sweep_override(
	struct arena *arena, const struct tree *root, const char *path, struct tree *value, struct diagnostics *diagnostics)
{
	struct place place = value->place;
	const struct tree *tree = root;
	struct text removed = {0};
	bool done = false;
	for (size_t s = 0; s < 2; s++) {
		if (!strcmp(path, sections[s])) {
			return replace_section(arena, root, path, value, diagnostics);
		}
		if (lies_below(path, sections[s])) {
			/* The rest is a single key of the section, including its dots. */
			return put_swept(arena, root, sections[s], path + strlen(sections[s]) + 1, value, place);
		}
		const struct tree *map = tree_get(root, sections[s]);
		for (size_t i = 0; map && map->kind == TREE_MAP && i < map->n; i++) {
			const char *key = map->keys[i]->text;
			bool same = !strcmp(key, path);
			if (same && is_override(map->values[i])) {
				diagnostics_error(diagnostics, (struct place){place.source, PLACE_WHOLE, 0},
					"`%s` is set here and swept by %s: remove one of the two", excerpt(path).text,
					map->values[i]->place.source->name);
				text_free(&removed);
				return NULL;
			}
			if (same || (lies_below(key, path) && !is_override(map->values[i]))) {
				tree = put_swept(arena, tree, sections[s], key, NULL, place);
				add_name(&removed, key);
			} else if (lies_below(path, key)) {
				struct tree *values = override_values(arena, map->values[i], path, strlen(key) + 1, value, diagnostics);
				if (!values) {
					diagnostics_error(diagnostics, place, "`%s` can't be set: it is a part of `%s`, which is swept",
						excerpt(path).text, excerpt(key).text);
					text_free(&removed);
					return NULL;
				}
				tree = put_swept(arena, tree, sections[s], key, values, map->keys[i]->place);
				/* Also sets the key outside the sweep. Otherwise the value would be lost if a later override
				 * replaces the sweep. */
				const struct tree *besides = tree_at(root, key);
				if (besides && (besides->kind == TREE_MAP || besides->kind == TREE_SCALAR)) {
					tree = tree_with(arena, tree, path, value, place, diagnostics);
					if (!tree) {
						text_free(&removed);
						return NULL;
					}
				}
				done = true;
			}
		}
	}
	if (removed.n) {
		diagnostics_warning(
			diagnostics, (struct place){place.source, PLACE_WHOLE, 0}, "this removes %s from the sweep", removed.bytes);
	}
	text_free(&removed);
	if (done) {
		return (struct tree *)(uintptr_t)tree;
	}
	return tree_with(arena, tree, path, value, place, diagnostics);
}

const struct tree *sweep_lift_zip(struct arena *arena, const struct tree *root)
{
	struct tree *sweep = tree_get(root, "sweep"), *zip = tree_get(sweep, "zip");
	if (names_table(sweep) && !tree_get(root, "zip")) {
		return tree_map_put(
			arena, tree_map_remove(arena, root, "sweep"), tree_scalar(arena, "zip", sweep->place), sweep);
	}
	if (!zip || tree_get(root, "zip")) {
		return root;
	}
	sweep = tree_map_remove(arena, sweep, "zip");
	root = sweep->n ? tree_map_put(arena, root, tree_key(root, "sweep"), sweep) : tree_map_remove(arena, root, "sweep");
	return tree_map_put(arena, root, tree_scalar(arena, "zip", zip->place), zip);
}

const struct tree *scenario_override(struct speller *speller, const struct tree *root, const char *set, unsigned rank)
{
	struct arena *arena = speller->arena;
	struct diagnostics *diagnostics = speller->diagnostics;
	struct source *source = arena_new(arena, struct source);
	size_t n = strlen(set) + 8;
	char *name = arena_alloc(arena, n);
	snprintf(name, n, "--set %s", excerpt(set).text);
	source->name = name;
	source->is_passed = true;
	source->rank = rank;
	const char *equals = strchr(set, '=') ? strchr(set, '=') : strchr(set, ':');
	if (!equals || equals == set || !equals[1]) {
		diagnostics_error(diagnostics, (struct place){source, PLACE_WHOLE, 0},
			"write an override as KEY=VALUE, such as protocol.batch=8");
		return root;
	}
	const char *path = text_part(arena, set, (size_t)(equals - set));
	source->text = arena_strdup(arena, equals + 1);
	source->n_bytes = strlen(source->text);
	struct tree *value = tree_parse(arena, source, diagnostics);
	if (!value) {
		return root;
	}
	path = spell_setting(speller, path, value);
	struct tree *changed = sweep_override(arena, root, path, value, diagnostics);
	return changed ? changed : root;
}
