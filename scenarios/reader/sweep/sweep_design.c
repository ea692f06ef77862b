/* Replaces geometric ranges, sampled ranges and tables of points by lists, which sweep.c reads.
 *
 * Sampled keys move from `sweep` to the section `sample`, whose lists advance together like those of `zip`. */
#include "point.h"
#include "ranges.h"
#include "scenario_file.h"
#include "defaults/replaced_defaults.h"

#include "base/for_python.h"
#include "base/memory.h"
#include "sim/random.h"
#include "tables/column_types.h"
#include "tables/csv.h"
#include "tables/meanings.h"

#include <gsl/gsl_qrng.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#define SAMPLED_KEYS_MAX 32
#define SAMPLE_POINTS_MAX 100000
#define SAMPLE_EXAMPLE "write sample: {kind: sobol, points: 256}, or kind: latin-hypercube"

struct design {
	struct scenario_file *file;
	struct arena *arena;
	struct diagnostics *diagnostics;
	const struct tree *root;
	size_t n_points; /* of the sample; 0: there is none */
	bool latin;
	struct sweep first_point; /* says which keys are integers; without keys: not read yet */
};

/* A key whose values are sampled: from a list, if its range has a step or a factor. */
struct sampled {
	struct tree *name;
	struct open_range range;
	const struct tree *list;
};

static struct tree *new_list(struct arena *arena, size_t capacity, struct place place)
{
	struct tree *list = arena_new(arena, struct tree);
	*list = (struct tree){.kind = TREE_LIST, .place = place, .values = arena_array(arena, struct tree *, capacity + 1)};
	return list;
}

static void put_section(struct design *design, const char *section, const struct tree *map)
{
	design->root = tree_map_put(
		design->arena, design->root, tree_scalar(design->arena, section, map->place), (struct tree *)(uintptr_t)map);
}

/* --- Tables --- */

/* Splits the heading `network.latency (ms)` into the key and the unit. */
static const char *split_heading(struct arena *arena, const char *heading, const char **unit)
{
	size_t n = strcspn(heading, " ([");
	const char *rest = heading + n + strspn(heading + n, " ([");
	*unit = text_part(arena, rest, strcspn(rest, ")]"));
	return text_part(arena, heading, n);
}

static struct tree *read_cell(struct design *design, const char *text, const char *unit, struct place place)
{
	if (*text == '[' || *text == '{') {
		struct source *source = arena_new(design->arena, struct source);
		*source = (struct source){.name = place.source->name, .text = text, .n_bytes = strlen(text)};
		struct tree *value = tree_parse(design->arena, source, design->diagnostics);
		return value ? value : tree_scalar(design->arena, text, place);
	}
	return tree_scalar(design->arena, cell_as_setting(text, unit, design->arena), place);
}

static struct tree *read_column(
	struct design *design, const struct csv_table *table, size_t column, const char *unit, const struct source *source)
{
	struct tree *list = new_list(design->arena, table->n_rows, (struct place){source, PLACE_WHOLE, 0});
	for (size_t row = 0; row < table->n_rows; row++) {
		const char *text = csv_text(table, row, column);
		struct place place = {source, table->lines ? table->lines[row] - 1 : PLACE_WHOLE, (uint32_t)column};
		list->values[list->n++] = read_cell(design, text ? text : "", unit, place);
	}
	return list;
}

/* Could the marks in a column of decimals also separate thousands? */
static bool has_unclear_marks(const struct csv_table *table, size_t column)
{
	const struct table_column typed = table_column(table, column);
	const bool in_doubt = typed.doubt != NULL && typed.marks.decimal == ',' && table->types->separator != ',';
	for (size_t row = 0; row < table->n_rows && in_doubt; row++) {
		if (strpbrk(csv_text(table, row, column), ".,") != NULL) {
			return true;
		}
	}
	return false;
}

/* Replaces the file name in `zip` by a list for each column. */
static bool read_table(struct design *design, const struct tree *name)
{
	struct scenario_file *file = design->file;
	struct reader reader = {.diagnostics = design->diagnostics,
		.arena = design->arena,
		.directory = file->directory,
		.inputs = &file->inputs};
	struct csv_notes notes = {"", ""};
	const struct csv_table *table = csv_read(design->arena, file_path(&reader, name),
		&(struct csv_request){.form = CSV_TABLE, .texts = TEXTS_OF_ALL}, &notes);
	if (!table) {
		diagnostics_error(
			design->diagnostics, name->place, "the table of points %s %s", excerpt(name->text).text, notes.error);
		note_folders(&reader, name);
		diagnostics_note(design->diagnostics, "the table needs a column for each swept key; `zip` also takes lists");
		return false;
	}
	if (notes.note[0]) {
		diagnostics_warning(design->diagnostics, name->place, "%s: %s", excerpt(name->text).text, notes.note);
	}
	struct source *source = arena_new(design->arena, struct source);
	*source = (struct source){.name = name->text, .rank = UINT16_MAX, .has_lines = true};
	const struct place whole = {source, PLACE_WHOLE, 0};
	struct tree *map = arena_new(design->arena, struct tree);
	*map = (struct tree){.kind = TREE_MAP, .place = whole};
	for (size_t column = 0; column < table->n_columns; column++) {
		const char *unit, *key = split_heading(design->arena, table_column(table, column).name, &unit);
		if (has_unclear_marks(table, column)) {
			diagnostics_warning(design->diagnostics, name->place,
				"%s: the points or commas under `%s` are read as decimal separators. To avoid doubt, write 1200 "
				"without a separator, or 1,2000 with a fourth decimal",
				excerpt(name->text).text, excerpt(key).text);
		}
		const struct tree *set = tree_at(design->root, key);
		if (tree_get(map, key) || (set && set->kind == TREE_SCALAR && !set->place.source->has_lines)) {
			diagnostics_error(design->diagnostics, whole,
				"`%s` is a column of this table, and also %s: remove one of the two", excerpt(key).text,
				tree_get(map, key) ? "another column" : FOR_CALLER("given by [[--set]]"));
			return false;
		}
		map = tree_map_put(design->arena, map, tree_scalar(design->arena, key, whole),
			read_column(design, table, column, unit, source));
	}
	struct speller speller = {.table = scenario_params, .arena = design->arena, .diagnostics = design->diagnostics};
	speller.declared = (struct declarations){design->arena, file->directory};
	declarations_collect(&speller.declared, NULL, design->root);
	spell_setting(&speller, "zip", map);
	put_section(design, "zip", map);
	return true;
}

/* --- Ranges --- */

static bool is_range(const struct tree *values)
{
	return values->kind == TREE_MAP && !tree_get(values, "kind");
}

/* Reads the point that has the start of each range. Only the parameter itself, perhaps of a script, knows its type. */
static void read_first_point(struct design *design)
{
	struct diagnostics *silent = diagnostics_create();
	struct arena *arena = design->arena, scratch = {0};
	const struct tree *root = tree_get(design->root, "sample") ? tree_map_remove(arena, design->root, "sample")
															   : design->root;
	for (size_t s = 0; s < 2; s++) {
		const char *section = s == 0 ? "sweep" : "zip";
		struct tree *map = tree_get(root, section);
		for (size_t i = 0; map && map->kind == TREE_MAP && i < map->n; i++) {
			const struct tree *values = map->values[i], *first = tree_get(values, "from");
			first = tree_get(values, "mean") && is_range(values) ? tree_get(values, "mean") : first;
			first = tree_get(values, "median") && is_range(values) ? tree_get(values, "median") : first;
			first = values->kind == TREE_LIST && values->n > 0 ? values->values[0] : first;
			if (first) {
				map = tree_map_put(arena, map, map->keys[i], tree_list_of(arena, first));
				root = tree_map_put(arena, root, tree_key(root, section), map);
			}
		}
	}
	struct sweep *sweep = &design->first_point;
	struct reader reader = {.diagnostics = silent,
		.arena = &scratch,
		.scratch = &scratch,
		.interned = {.arena = &scratch},
		.directory = design->file->directory};
	if (sweep_read(arena, root, sweep, silent)) {
		defaults_use(&reader, design->file->defaults);
		reader.swept = arena_array(&scratch, struct swept_cell *, sweep->n_keys + 1);
		for (; reader.n_swept < sweep->n_keys; reader.n_swept++) {
			reader.swept[reader.n_swept] = sweep->keys[reader.n_swept].cells;
		}
		check_point(&reader, sweep_point(sweep, &scratch, root, 0, silent), &(struct scenario){0});
	}
	reader_finish(&reader);
	arena_finish(&scratch);
	diagnostics_destroy(silent);
}

static bool read_open_range(struct design *design, const char *key, const struct tree *map, struct open_range *range)
{
	if (!open_range_read(map, range, design->diagnostics)) {
		return false;
	}
	const double first = range->is_normal ? range->centre : range->from;
	if (range->kind != RANGE_PLAIN || *range->unit || floor(first) != first) {
		return true;
	}
	if (design->first_point.n_keys == 0) {
		read_first_point(design);
	}
	for (size_t i = 0; i < design->first_point.n_keys; i++) {
		const struct sweep_key *swept = &design->first_point.keys[i];
		range->whole |= !strcmp(swept->path, key) && swept->cells[0].is_int;
	}
	return true;
}

/* Makes lists of the section's ranges, or moves them to `sampled`, unless this is NULL. */
static bool read_ranges(struct design *design, const char *section, struct sampled *sampled, size_t *n_sampled)
{
	const struct tree *map = tree_get(design->root, section), *changed = map, *searched = searched_key(design->root);
	bool good = true;
	for (size_t i = 0; map && map->kind == TREE_MAP && i < map->n; i++) {
		const struct tree *values = map->values[i];
		struct sampled key = {.name = map->keys[i]};
		bool is_searched = searched && !strcmp(searched->text, key.name->text), is_sampled = sampled && !is_searched;
		bool geometric = tree_get(values, "factor") != NULL, linear = !geometric && tree_get(values, "step");
		if (is_range(values) && tree_get(values, "distribution")) {
			linear = geometric = false; /* its reader refuses `step` and `factor` */
			if (!is_sampled) {
				diagnostics_error(design->diagnostics, values->place,
					"a `distribution` is for sampled keys: put the key under `sweep`, and add `sample: 100`");
				good = false;
				continue;
			}
		}
		if (!is_range(values) || !(is_sampled || geometric || (is_searched && !linear))) {
			continue;
		}
		if (linear) {
			key.list = sweep_linear_range(design->arena, values, design->diagnostics);
		} else if (!read_open_range(design, key.name->text, values, &key.range)) {
			good = false;
			continue;
		} else if (geometric || is_searched) {
			key.list = open_range_values(design->arena, &key.range, design->diagnostics);
		}
		if (!key.list && (linear || geometric || is_searched)) {
			good = false;
		} else if (!is_sampled) {
			changed = tree_map_put(design->arena, changed, key.name, (struct tree *)(uintptr_t)key.list);
		} else if (*n_sampled == SAMPLED_KEYS_MAX) {
			diagnostics_error(design->diagnostics, key.name->place, "at most %d keys can be sampled", SAMPLED_KEYS_MAX);
			return false;
		} else {
			sampled[(*n_sampled)++] = key;
			changed = tree_map_remove(design->arena, changed, key.name->text);
		}
	}
	if (changed != map) {
		put_section(design, section, changed);
	}
	return good;
}

/* --- Samples --- */

static bool read_sample(struct design *design, const struct tree *sample)
{
	const struct tree *kind = tree_get(sample, "kind");
	const struct tree *points = sample->kind == TREE_MAP ? tree_get(sample, "points") : sample;
	for (size_t i = 0; sample->kind == TREE_MAP && i < sample->n; i++) {
		if (!is_one_of(sample->keys[i]->text, "kind|points")) {
			diagnostics_error(design->diagnostics, sample->keys[i]->place, "unknown key `sample.%s`",
				excerpt(sample->keys[i]->text).text);
			return false;
		}
	}
	if (kind && kind->kind == TREE_SCALAR && strspn(kind->text, "0123456789") > 0) {
		kind = NULL; /* --set sample.points has made a map of `sample: 100` */
	}
	if (kind && (kind->kind != TREE_SCALAR || !is_one_of(kind->text, "sobol|latin-hypercube|latin|lhs"))) {
		diagnostics_error(design->diagnostics, kind->place, "sample.kind must be sobol or latin-hypercube");
		return false;
	}
	int64_t n = 0;
	if (!points || points->kind != TREE_SCALAR || quantity_integer(points->text, &n) != QUANTITY_FINE || n < 2 ||
		n > SAMPLE_POINTS_MAX) {
		diagnostics_error(design->diagnostics, (points ? points : sample)->place,
			"`sample` needs a number of points from 2 to %d", SAMPLE_POINTS_MAX);
		return false;
	}
	design->latin = kind && strcmp(kind->text, "sobol") != 0;
	design->n_points = (size_t)n;
	return true;
}

/* Fills shares in [0, 1), by point and key. A Latin hypercube has one point in each of n equal parts of every range. A
 * Sobol sequence begins with the points of any shorter one, so that a sample can be extended. */
static void draw_shares(const struct design *design, size_t n_keys, double *shares)
{
	size_t n = design->n_points;
	if (!design->latin) {
		gsl_qrng *sequence = must(gsl_qrng_alloc(gsl_qrng_sobol, (unsigned)n_keys));
		for (size_t point = 0; point < n; point++) {
			gsl_qrng_get(sequence, shares + point * n_keys);
		}
		gsl_qrng_free(sequence);
		return;
	}
	const struct tree *given = tree_get(design->root, "seed");
	int64_t seed = 1;
	if (given && given->kind == TREE_SCALAR) {
		(void)quantity_integer(given->text, &seed); /* the check of the points reports a wrong one */
	}
	uint32_t *parts = memory_zeroed(n, sizeof(*parts));
	for (size_t key = 0; key < n_keys; key++) {
		struct random_stream stream = random_stream_make((uint64_t)seed, RANDOM_ANALYSIS, key);
		random_permutation(&stream, parts, (uint32_t)n);
		for (size_t point = 0; point < n; point++) {
			shares[point * n_keys + key] = fmin((parts[point] + random_unit(&stream)) / (double)n, nextafter(1, 0));
		}
	}
	free(parts);
}

/* Writes the values of one point. Returns false if an earlier point has the same, which happens with integers. */
static bool draw_point(struct arena *arena, const struct sampled *keys, size_t n_keys, const double *shares,
	struct interned *seen, struct tree **values)
{
	struct text all = {0};
	for (size_t key = 0; key < n_keys; key++) {
		const struct tree *list = keys[key].list;
		values[key] = list ? list->values[(size_t)(shares[key] * (double)list->n)]
						   : open_range_at(arena, &keys[key].range, shares[key]);
		text_add(&all, values[key]->text);
		text_add(&all, ",");
	}
	size_t n_before = seen->n;
	intern_text(seen, all.bytes);
	text_free(&all);
	return seen->n > n_before;
}

static bool draw_sample(struct design *design, const struct sampled *keys, size_t n_keys, struct place place)
{
	if (n_keys == 0) {
		diagnostics_error(design->diagnostics, place, "`sample` needs at least one range under `sweep`");
		diagnostics_note(design->diagnostics, "write sweep: {network.loss: {from: 0, to: 0.1}}; lists are not sampled");
		return false;
	}
	double *shares = memory_zeroed(design->n_points * n_keys, sizeof(*shares));
	draw_shares(design, n_keys, shares);
	struct tree *map = arena_new(design->arena, struct tree), *values[SAMPLED_KEYS_MAX];
	*map = (struct tree){.kind = TREE_MAP, .place = place};
	for (size_t key = 0; key < n_keys; key++) {
		map = tree_map_put(design->arena, map, keys[key].name, new_list(design->arena, design->n_points, place));
	}
	struct arena scratch = {0};
	struct interned seen = {.arena = &scratch};
	for (size_t point = 0; point < design->n_points; point++) {
		bool is_new = draw_point(design->arena, keys, n_keys, shares + point * n_keys, &seen, values);
		for (size_t key = 0; key < n_keys && is_new; key++) {
			map->values[key]->values[map->values[key]->n++] = values[key];
		}
	}
	if (map->values[0]->n < design->n_points) {
		diagnostics_warning(design->diagnostics, place, "only %zu of the %zu sampled points differ, and each runs once",
			map->values[0]->n, design->n_points);
	}
	interned_finish(&seen);
	arena_finish(&scratch);
	free(shares);
	put_section(design, "sample", map);
	return true;
}

const struct tree *sweep_design(struct scenario_file *file, struct diagnostics *diagnostics)
{
	struct design design = {.file = file, .arena = &file->arena, .diagnostics = diagnostics, .root = file->root};
	const struct tree *zip = tree_get(file->root, "zip"), *sample = tree_get(file->root, "sample");
	if (names_table(zip) && !read_table(&design, zip)) {
		return NULL;
	}
	if (!section_is_empty(sample) && !read_sample(&design, sample)) {
		diagnostics_note(diagnostics, SAMPLE_EXAMPLE);
		return NULL;
	}
	struct sampled keys[SAMPLED_KEYS_MAX];
	size_t n_keys = 0;
	bool good = read_ranges(&design, "zip", NULL, NULL);
	good &= read_ranges(&design, "sweep", design.n_points > 0 ? keys : NULL, &n_keys);
	good = good && (design.n_points == 0 || draw_sample(&design, keys, n_keys, sample->place));
	return good ? design.root : NULL;
}
