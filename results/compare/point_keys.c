/* Which keys of a point are settings, and when two of their values count as equal. */
#include "steps.h"

#include "base/sort_order.h"

/* These characters end a file's name in a command, a list or a map. */
#define AROUND_NAMES " ,[]{}'\"="

/* `plain_numbers` only allows another spelling of values, and the Python package sets it unasked. */
static bool is_description(const char *key)
{
	static const char *const groups[] = {"facts", "traits", "kpis", "label", "summary", "is_sampled", "is_zipped",
		"changes", "comment", "scenario_notes", "skipped_points", "claims", "panels", "title", "protocol.caveat",
		"plain_numbers", "defaults", NULL};
	return key_is_in_any(key, groups);
}

/* The stored settings lack these keys. */
static bool is_only_in_scenario(const char *key)
{
	for (const char *dot = strchr(key, '.'); dot != NULL; dot = strchr(dot + 1, '.')) {
		if (key_is_in(dot + 1, "columns") || key_is_in(dot + 1, "form")) {
			return true;
		}
	}
	return strcmp(key, "case") == 0;
}

const char *diff_setting(const struct diff_side *side, size_t point, const char *key)
{
	const char *value = settings_get(side->stored, point, key);
	if (value[0] == '\0' && (side->stored == NULL || is_only_in_scenario(key))) {
		return settings_get(side->stated, point, key);
	}
	return value;
}

/* --- Renamed inputs --- */

static struct diff_texts lines_of(struct diff *diff, const char *inputs)
{
	struct diff_texts lines = {0};
	char *copy = arena_strdup(&diff->arena, inputs == NULL ? "" : inputs), *rest;
	for (const char *line = strtok_r(copy, "\n", &rest); line != NULL; line = strtok_r(NULL, "\n", &rest)) {
		const char *gap = strstr(line, "  ");
		if (gap != NULL && gap[2] != '\0' && strncmp(line, "unknown", strlen("unknown")) != 0) {
			diff_add_text(diff, &lines, line);
		}
	}
	return lines;
}

static const char *name_in(const char *line)
{
	return strstr(line, "  ") + 2;
}

static bool is_renamed(const char *line, const struct diff_texts *others)
{
	const char *name = name_in(line);
	bool has_content = false;
	for (size_t i = 0; i < others->n; i++) {
		if (strcmp(name, name_in(others->all[i])) == 0) {
			return false;
		}
		has_content |= strncmp(line, others->all[i], (size_t)(name - line)) == 0;
	}
	return has_content;
}

/* The line of the renamed input whose name begins the text, or NULL. */
static const char *renamed_at(const struct diff_side *side, const char *text)
{
	for (size_t i = 0; i < side->renamed.n; i++) {
		const char *name = name_in(side->renamed.all[i]);
		if (strncmp(text, name, strlen(name)) == 0 && strchr(AROUND_NAMES, text[strlen(name)]) != NULL) {
			return side->renamed.all[i];
		}
	}
	return NULL;
}

uint64_t diff_hash_value(const struct diff_side *side, uint64_t hash, const char *value)
{
	for (const char *at = value; side->renamed.n > 0 && *at != '\0'; at += strspn(at, AROUND_NAMES)) {
		const char *line = renamed_at(side, at);
		if (line == NULL) {
			at += strcspn(at, AROUND_NAMES);
			continue;
		}
		hash = XXH3_64bits_withSeed(value, (size_t)(at - value), hash);
		hash = XXH3_64bits_withSeed(line, strcspn(line, " "), hash);
		at += strlen(name_in(line));
		value = at;
	}
	return hash_more(hash, value);
}

/* --- Keys --- */

uint64_t diff_hash_written(const struct diff_side *side, size_t point, const char *key)
{
	uint64_t hash = 0;
	const char *inner;
	for (size_t i = settings_place(side->stated, key); (inner = settings_key(side->stated, i, key)) != NULL; i++) {
		const char *value = settings_get(side->stated, point, inner);
		if (key_is_in(inner, key) && value[0] != '\0') {
			hash = hash_more(hash_more(hash, inner), value);
		}
	}
	const char *dot = strrchr(key, '.');
	if (dot == NULL) {
		return hash;
	}
	/* A short form, such as `latency: 10 ms`, writes the keys below it. A plugin's name alone writes only its kind. */
	char parent[SETTING_KEY_BYTES];
	snprintf(parent, sizeof(parent), "%.*s", (int)(dot - key), key);
	const char *brief = settings_get(side->stated, point, parent);
	const bool is_name = strcmp(brief, settings_below(side->stored, point, parent, "kind")) == 0;
	if (brief[0] == '\0' || (is_name && strcmp(dot, ".kind") != 0)) {
		return hash;
	}
	return hash_more(hash, brief);
}

/* Most keys have one value at all points of both files. Leaving them out makes a point cheap. */
static bool is_equal_everywhere(const struct diff *diff, const char *key)
{
	const char *values[2];
	for (size_t s = 0; s < 2; s++) {
		const struct diff_side *side = &diff->sides[s];
		assert(side->n_points > 0);
		values[s] = settings_common(side->stored, side->points[0].number, side->points[side->n_points - 1].number, key);
	}
	return values[0][0] != '\0' && strcmp(values[0], values[1]) == 0;
}

void diff_list_keys(struct diff *diff)
{
	if (diff->sides[0].n_points == 0 || diff->sides[1].n_points == 0) {
		return;
	}
	const struct diff_texts inputs[2] = {
		lines_of(diff, diff->sides[0].header->inputs), lines_of(diff, diff->sides[1].header->inputs)};
	struct diff_texts keys = {0};
	for (size_t s = 0; s < 2; s++) {
		struct diff_side *side = &diff->sides[s];
		const char *key;
		for (size_t i = 0; (key = settings_key(side->stored, i, "")) != NULL; i++) {
			diff_add_text(diff, &keys, key);
		}
		for (size_t i = 0; (key = settings_key(side->stated, i, "")) != NULL; i++) {
			if (side->stored == NULL || is_only_in_scenario(key)) {
				diff_add_text(diff, &keys, key);
			}
		}
		for (size_t i = 0; i < inputs[s].n; i++) {
			if (is_renamed(inputs[s].all[i], &inputs[1 - s])) {
				diff_add_text(diff, &side->renamed, inputs[s].all[i]);
			}
		}
	}
	sort_stable(keys.all, keys.n, sizeof(*keys.all), order_texts);
	for (size_t i = 0; i < keys.n; i++) {
		const bool is_new = i == 0 || strcmp(keys.all[i - 1], keys.all[i]) != 0;
		if (is_new && !is_description(keys.all[i]) && !is_equal_everywhere(diff, keys.all[i])) {
			diff_add_text(diff, &diff->keys, keys.all[i]);
		}
	}
}
