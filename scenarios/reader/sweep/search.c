/* Reads `search`, and sorts the points of the sweep into the lines that are bisected. */
#include "scenario_file.h"

#include "base/memory.h"
#include "base/sort_order.h"
#include "workloads/worst_case.h"

#include <stdlib.h>
#include <string.h>

#define EXAMPLE "write search: {largest: workload.arrivals.rate, while: latency_p99_s < 500 ms}"

const struct search_settings *scenario_search(const struct scenario_file *file)
{
	return file->search;
}

const struct tree *searched_key(const struct tree *root)
{
	const struct tree *search = tree_get(root, "search"), *key = tree_get(search, "largest");
	key = key ? key : tree_get(search, "smallest");
	return key && key->kind == TREE_SCALAR ? key : NULL;
}

static bool check_form(const struct tree *root, const struct tree *map, struct diagnostics *diagnostics)
{
	for (size_t i = 0; map->kind == TREE_MAP && i < map->n; i++) {
		if (!is_one_of(map->keys[i]->text, "largest|smallest|while")) {
			diagnostics_error(
				diagnostics, map->keys[i]->place, "unknown key `search.%s`", excerpt(map->keys[i]->text).text);
			return false;
		}
	}
	if (!searched_key(root) || (tree_get(map, "largest") && tree_get(map, "smallest"))) {
		diagnostics_error(diagnostics, map->place, "`search` needs one swept key, after `largest` or `smallest`");
		return false;
	}
	return true;
}

static bool read_condition(const struct tree *text, struct condition *condition, struct diagnostics *diagnostics)
{
	if (!text) {
		return condition_parse("completed", condition);
	}
	bool good = text->kind == TREE_SCALAR && condition_parse(text->text, condition) &&
		is_one_of(condition->name, "completed|stalled|unsafe") == (condition->sign[0] == '\0');
	if (!good) {
		diagnostics_error(diagnostics, text->place,
			"search.while must compare one KPI with a number by <, <=, > or >=, or be a verdict alone: completed, "
			"stalled or unsafe");
	}
	return good;
}

/* The index of the searched key among the swept ones; SIZE_MAX after an error. */
static size_t find_key(const struct scenario_file *file, const struct tree *name, struct diagnostics *diagnostics)
{
	const struct sweep *sweep = &file->sweep;
	size_t key = 0;
	while (key < sweep->n_keys && strcmp(sweep->keys[key].path, name->text) != 0) {
		key++;
	}
	if (key == sweep->n_keys) {
		diagnostics_error(
			diagnostics, name->place, "the search needs values of `%s` under `sweep`", excerpt(name->text).text);
		diagnostics_note(
			diagnostics, "write sweep: {%s: {from: LOW, to: HIGH}}, or search: none", excerpt(name->text).text);
		return SIZE_MAX;
	}
	for (size_t point = 0; point < file->n_points; point++) {
		struct swept_value value = scenario_swept_value(file, point, key);
		if (!value.is_real) {
			diagnostics_error(diagnostics, sweep->keys[key].place,
				"a search needs numbers as the values of `%s`, got %s", excerpt(name->text).text,
				excerpt(value.text).text);
			return SIZE_MAX;
		}
	}
	if (sweep->keys[key].n < 2) {
		diagnostics_error(diagnostics, sweep->keys[key].place, "a search needs at least two values of `%s`",
			excerpt(name->text).text);
		return SIZE_MAX;
	}
	if (sweep->is_sampled && !tree_get(tree_get(file->root, "sweep"), name->text)) {
		diagnostics_error(diagnostics, name->place, "with `sample`, the searched key must be under `sweep`");
		return SIZE_MAX;
	}
	return key;
}

struct placed {
	size_t line; /* the number in the product of the line's point with the key's first value */
	double hardness;
	size_t point;
};

static int compare_placed(const void *a, const void *b)
{
	const struct placed *x = a, *y = b;
	if (x->line != y->line) {
		return ORDER(x->line, y->line);
	}
	return x->hardness != y->hardness ? ORDER(x->hardness, y->hardness) : ORDER(x->point, y->point);
}

static void find_lines(struct scenario_file *file, size_t key, bool largest, struct search_settings *search)
{
	const struct sweep *sweep = &file->sweep;
	size_t stride = 1, n = file->n_points;
	for (size_t d = sweep->keys[key].dimension + 1; d < sweep->n_dimensions; d++) {
		stride *= sweep->sizes[d];
	}
	struct placed *placed = memory_zeroed(n, sizeof(*placed));
	for (size_t point = 0; point < n; point++) {
		size_t origin = file->origins[point];
		double value = scenario_swept_value(file, point, key).real;
		placed[point] = (struct placed){
			origin - sweep_index(sweep, origin, key) * stride, largest ? value : -value, point};
	}
	sort_stable(placed, n, sizeof(*placed), compare_placed);
	search->first = arena_array(&file->arena, size_t, n + 1);
	search->points = arena_array(&file->arena, size_t, n);
	search->line_of = arena_array(&file->arena, size_t, n);
	for (size_t i = 0; i < n; i++) {
		if (i == 0 || placed[i].line != placed[i - 1].line) {
			search->first[search->n_lines++] = i;
		}
		search->points[i] = placed[i].point;
		search->line_of[placed[i].point] = search->n_lines - 1;
	}
	search->first[search->n_lines] = n;
	free(placed);
}

/* An error that attackers reach at least cannot show that they stay below a number. */
static bool rests_on_found_errors(const struct scenario_file *file, const struct condition *condition)
{
	bool rests = false;
	for (size_t i = 0;
		 i < file->n_points && is_one_of(condition->name, "mae_worst|corruption_rate_worst|worst_unbounded"); i++) {
		const struct scenario *point = &file->points[i];
		rests |= point->worst &&
			!worst_case_is_monotone(items_of((const void *)point->workload.plugin), &point->scorer, &point->aggregator);
	}
	return rests;
}

void search_read(struct scenario_file *file, struct diagnostics *diagnostics)
{
	const struct tree *map = tree_get(file->root, "search");
	if (section_is_empty(map)) {
		return;
	}
	struct search_settings *search = arena_new(&file->arena, struct search_settings);
	if (!check_form(file->root, map, diagnostics) ||
		!read_condition(tree_get(map, "while"), &search->condition, diagnostics)) {
		diagnostics_note(diagnostics, EXAMPLE);
		return;
	}
	if (file->points[0].until.n > 0) {
		diagnostics_error(diagnostics, map->place,
			"a search needs a fixed number of replications: write `replications: 5` instead of `replications.until`");
		return;
	}
	if (rests_on_found_errors(file, &search->condition)) {
		diagnostics_error(diagnostics, tree_get(map, "while")->place,
			"search.while: with this defence, attackers cause at least `%s` and perhaps more, so no run can show a limit: "
			"sweep the key instead",
			search->condition.name);
		return;
	}
	size_t key = find_key(file, searched_key(file->root), diagnostics);
	if (key != SIZE_MAX) {
		search->key = file->sweep.keys[key].path;
		find_lines(file, key, tree_get(map, "largest") != NULL, search);
		file->search = search;
	}
}
