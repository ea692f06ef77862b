/* Finds what may explain a difference: the programs, the input files and the settings. */
#include "steps.h"

#include "base/memory.h"
#include "base/sort_order.h"

#include <stdlib.h>

static void add_origin(struct diff *diff, const char *key, const char *a, const char *b)
{
	if (strcmp(a == NULL ? "" : a, b == NULL ? "" : b) != 0) {
		assert(diff->n_origins < DIFF_ORIGINS_MAX);
		diff->origins[diff->n_origins++] = (struct diff_origin){key, {a, b}};
	}
}

void diff_find_origins(struct diff *diff)
{
	const struct results_header *a = diff->sides[0].header, *b = diff->sides[1].header;
	add_origin(diff, "synod_version", a->synod_version, b->synod_version);
	add_origin(diff, "source", a->source, b->source);
	add_origin(diff, "modules", a->modules, b->modules);
	if (!diff->rules.is_repetition) {
		add_origin(diff, "shard", a->shard, b->shard);
	}
	add_origin(diff, "xgboost", a->xgboost, b->xgboost);
	int n;
	for (const char *rest = a->inputs, *name; (name = inputs_changed(rest, b->inputs, &n)) != NULL;
		 rest = name + n + 1) {
		diff_add_text(diff, &diff->inputs, memcpy(arena_alloc(&diff->arena, (size_t)n + 1), name, (size_t)n));
	}
}

/* --- Settings --- */

/* The points whose settings are compared: two partners, or all points of both files. */
struct group {
	const struct diff_point *points[2];
	size_t n[2];
	uint64_t *hashes; /* room for the points of either file */
};

typedef uint64_t key_hash(const struct diff_side *side, size_t point, const char *key);

static uint64_t hash_setting(const struct diff_side *side, size_t point, const char *key)
{
	const char *value = diff_setting(side, point, key);
	return value[0] == '\0' ? 0 : diff_hash_value(side, 0, value);
}

/* The sum of the distinct hashes of a key, which identifies their set. 0: no point has the key. */
static uint64_t set_of(const struct diff *diff, const struct group *group, size_t side, const char *key, key_hash *hash)
{
	for (size_t i = 0; i < group->n[side]; i++) {
		group->hashes[i] = hash(&diff->sides[side], group->points[side][i].number, key);
	}
	sort_stable(group->hashes, group->n[side], sizeof(*group->hashes), order_integers);
	uint64_t sum = 0;
	for (size_t i = 0; i < group->n[side]; i++) {
		if (i == 0 || group->hashes[i] != group->hashes[i - 1]) {
			sum += group->hashes[i];
		}
	}
	return sum;
}

static bool sets_differ(const struct diff *diff, const struct group *group, const char *key, key_hash *hash)
{
	return set_of(diff, group, 0, key, hash) != set_of(diff, group, 1, key, hash);
}

static bool is_in_changed_kind(const struct diff *diff, const struct group *group, const char *key)
{
	for (const char *dot = strchr(key, '.'); dot != NULL; dot = strchr(dot + 1, '.')) {
		char kind[SETTING_KEY_BYTES];
		snprintf(kind, sizeof(kind), "%.*s.kind", (int)(dot - key), key);
		if (strcmp(kind, key) != 0 && sets_differ(diff, group, kind, hash_setting)) {
			return true;
		}
	}
	return false;
}

static void compare_setting(struct diff *diff, const struct group *group, struct diff_setting *setting)
{
	const char *key = setting->key;
	const uint64_t in_a = set_of(diff, group, 0, key, hash_setting), in_b = set_of(diff, group, 1, key, hash_setting);
	if (in_a == in_b) {
		return;
	}
	const bool is_written = sets_differ(diff, group, key, diff_hash_written), is_in_both = in_a != 0 && in_b != 0;
	/* Another plugin has other keys and other defaults, which are no further changes. */
	const bool is_shown = is_in_changed_kind(diff, group, key) ? is_written && is_in_both : is_written || is_in_both;
	if (!is_shown) {
		return;
	}
	setting->is_stated |= is_written;
	for (size_t s = 0; s < 2; s++) {
		for (size_t i = 0; i < group->n[s]; i++) {
			const char *value = diff_setting(&diff->sides[s], group->points[s][i].number, key);
			if (value[0] != '\0') {
				diff_add_text(diff, &setting->values[s], value);
			}
		}
	}
}

static int compare_places(const void *a, const void *b)
{
	return strcmp(**(const char **const *)a, **(const char **const *)b);
}

/* Keeps the first of equal texts, and their order. */
static void keep_distinct(struct diff_texts *texts)
{
	const size_t n = texts->n;
	const char ***places = memory_zeroed(n, sizeof(*places));
	for (size_t i = 0; i < n; i++) {
		places[i] = &texts->all[i];
	}
	sort_stable(places, n, sizeof(*places), compare_places);
	for (size_t i = n; i > 1; i--) {
		if (strcmp(*places[i - 1], *places[i - 2]) == 0) {
			*places[i - 1] = "";
		}
	}
	free(places);
	texts->n = 0;
	for (size_t i = 0; i < n; i++) {
		if (texts->all[i][0] != '\0') {
			texts->all[texts->n++] = texts->all[i];
		}
	}
}

static int stated_first(const void *a, const void *b)
{
	return ORDER(((const struct diff_setting *)b)->is_stated, ((const struct diff_setting *)a)->is_stated);
}

void diff_find_settings(struct diff *diff)
{
	const struct diff_side *a = &diff->sides[0], *b = &diff->sides[1];
	uint64_t *hashes = memory_zeroed(a->n_points + b->n_points, sizeof(*hashes));
	diff->settings = arena_array(&diff->arena, struct diff_setting, diff->keys.n + 1);
	for (size_t i = 0; i < diff->keys.n; i++) {
		struct diff_setting setting = {.key = diff->keys.all[i]};
		if (diff->n_partners == 0) {
			compare_setting(
				diff, &(struct group){{a->points, b->points}, {a->n_points, b->n_points}, hashes}, &setting);
		}
		for (const struct diff_point *point = a->points; point < a->points + a->n_points; point++) {
			if (point->partner != NULL) {
				compare_setting(diff, &(struct group){{point, point->partner}, {1, 1}, hashes}, &setting);
			}
		}
		if (setting.values[0].n + setting.values[1].n > 0) {
			keep_distinct(&setting.values[0]);
			keep_distinct(&setting.values[1]);
			diff->settings[diff->n_settings++] = setting;
		}
	}
	free(hashes);
	sort_stable(diff->settings, diff->n_settings, sizeof(*diff->settings), stated_first);
}
