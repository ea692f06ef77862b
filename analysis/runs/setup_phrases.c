/* See setup_phrases.h. */
#include "setup_phrases.h"

#include "base/memory.h"
#include "base/text_wrap.h"
#include "results/stored_setup.h"
#include "setup_words.h"
#include "study_keys.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

/* Our choices. With more, a reader finds a range such as "1 to 5 attackers, depending on validators" easier. */
#define OWNING_NAMES_MAX 12  /* values of a swept key such as `protocol`, which own a key's phrases */
#define OWNING_NUMBERS_MAX 3 /* the same for a swept number */

struct merger {
	const struct frame *frame;
	const bool *selected;
	struct setup_phrases *phrases;
	const char **keys; /* of all points */
	size_t n_keys, capacity;
	bool is_search;
	struct search_keys search;
	/* By row, for the key that is being merged: */
	bool *counts;       /* the row is the first of its point, and the point has the key's plugin */
	const char **texts; /* "": the point does not state the key */
	size_t *of_row, *first_row;
	const char *none_text; /* the key's text for the value `none`; "": no point has this value */
};

static size_t find_key(const struct merger *merger, const char *key, size_t length)
{
	size_t i = 0;
	while (i < merger->n_keys && (strncmp(merger->keys[i], key, length) != 0 || merger->keys[i][length] != '\0')) {
		i++;
	}
	return i;
}

/* The place of the list's first key that is known already, or the end. */
static size_t find_next_known(const struct merger *merger, const char *list)
{
	size_t place = merger->n_keys;
	for (size_t length; place == merger->n_keys && list[length = strcspn(list, "\t")] != '\0'; list += length + 1) {
		place = find_key(merger, list, length);
	}
	return place;
}

/* A key that only later points have goes before the key that follows it there. */
static void add_keys(struct merger *merger, const char *list)
{
	for (size_t length; list[length = strcspn(list, "\t")] != '\0'; list += length + 1) {
		if (find_key(merger, list, length) < merger->n_keys) {
			continue;
		}
		const size_t place = find_next_known(merger, list);
		merger->keys = memory_grow(merger->keys, sizeof(*merger->keys), merger->n_keys + 1, &merger->capacity);
		memmove(&merger->keys[place + 1], &merger->keys[place], (merger->n_keys++ - place) * sizeof(*merger->keys));
		merger->keys[place] = arena_strdup(&merger->phrases->arena, PHRASE("%.*s", (int)length, list));
	}
}

/* The path of the innermost plugin that has this key, or "". */
static const char *plugin_of(const struct merger *merger, const char *key)
{
	struct spelled path = key_spelled(key);
	for (char *dot; (dot = strrchr(path.text, '.')) != NULL;) {
		*dot = '\0';
		const struct note_phrase kind = note_phrase("%s.kind", path.text);
		if (find_key(merger, kind.text, strlen(kind.text)) < merger->n_keys) {
			return arena_strdup(&merger->phrases->arena, path.text);
		}
	}
	return "";
}

/* A point has words only for the keys of its setup. */
static const char *words_at(const struct point_settings *settings, size_t point, const char *key)
{
	return settings_below(settings, point, SETUP_WORDS, key);
}

static const char *value_at(const struct frame *frame, size_t row, const char *key)
{
	return settings_below(frame->settings, frame_point_number(frame, row), SETUP_VALUES, key);
}

static bool has_plugin(const struct frame *frame, size_t row, const char *plugin)
{
	const char *kind = value_at(frame, row, PHRASE("%s.kind", plugin));
	return plugin[0] == '\0' || (kind[0] != '\0' && strcmp(kind, "none") != 0);
}

/* Sets `counts` and `texts`. Returns the text that all counted rows share, or NULL. */
static const char *read_texts(struct merger *merger, const char *key, const char *plugin)
{
	const struct frame *frame = merger->frame;
	const char *text = NULL, *last_words = NULL, *last_value = NULL;
	bool varies = false;
	merger->none_text = "";
	for (size_t row = 0; row < frame->n_rows; row++) {
		merger->counts[row] = frame->point[row] == row && (merger->selected == NULL || merger->selected[row]) &&
			has_plugin(frame, row, plugin);
		merger->texts[row] = "";
		if (!merger->counts[row]) {
			continue;
		}
		const char *words = words_at(frame->settings, frame_point_number(frame, row), key);
		const char *value = value_at(frame, row, key), *previous = text;
		if (words != last_words || value != last_value) { /* the settings share equal texts */
			text = words[0] == '\0' ? "" : arena_strdup(&merger->phrases->arena, setup_words(words, value).text);
			varies |= previous != NULL && strcmp(previous, text) != 0;
			merger->none_text = strcmp(value, "none") == 0 ? text : merger->none_text;
		}
		last_words = words;
		last_value = value;
		merger->texts[row] = text;
	}
	if (varies) {
		return NULL;
	}
	return text != NULL ? text : "";
}

/* Outputs name the points of a `zip` only by their `case`, if they have one. */
static bool is_shown(const struct frame *frame, const struct factor *factor)
{
	const int cases = frame_factor(frame, "case");
	const bool is_behind_case = cases >= 0 && frame->factors[cases].zipped && factor->zipped;
	return factor->n_levels > 1 && !is_behind_case;
}

/* A swept map or list is named by its kinds, and by those of its inner values that tell it from the others. */
static bool is_in_names(const struct merger *merger, const struct factor *factor, const char *key)
{
	const struct frame *frame = merger->frame;
	bool is = true;
	for (size_t row = 0; row < frame->n_rows && is; row++) {
		const char *value = value_at(frame, row, key);
		is = merger->texts[row][0] == '\0' || factor_reads(factor, factor->of_row[row], value) ||
			strstr(factor->shown[factor->of_row[row]], value) != NULL;
	}
	return is;
}

/* The swept key whose values, as the outputs name them, already give this key's values; or NULL. */
static const struct factor *swept_with(const struct merger *merger, const char *key)
{
	const struct frame *frame = merger->frame;
	for (const struct factor *factor = frame->factors; factor < frame->factors + frame->n_factors; factor++) {
		const struct spelled swept = key_spelled(factor->key);
		const bool is_searched = merger->is_search && strcmp(factor->key, merger->search.key) == 0;
		if (!is_searched && !is_shown(frame, factor)) {
			continue;
		}
		if (strcmp(swept.text, key_spelled(key).text) == 0 ||
			(key_is_in(key, factor->key) && is_in_names(merger, factor, key))) {
			return factor;
		}
	}
	return NULL;
}

static bool is_determined_by(const struct merger *merger, uint64_t factors)
{
	frame_number(merger->frame, merger->counts, factors, merger->of_row, merger->first_row);
	bool is = true;
	for (size_t row = 0; row < merger->frame->n_rows && is; row++) {
		is = !merger->counts[row] ||
			strcmp(merger->texts[row], merger->texts[merger->first_row[merger->of_row[row]]]) == 0;
	}
	return is;
}

/* The swept keys on which the texts depend, as bits. Of keys that vary together, it prefers `case`, and then the first. */
static uint64_t find_causes(const struct merger *merger)
{
	const struct frame *frame = merger->frame;
	const int cases = frame_factor(frame, "case");
	uint64_t causes = 0;
	for (size_t f = 0; f < frame->n_factors; f++) {
		causes |= (uint64_t)(frame->factors[f].n_levels > 1) << f;
	}
	for (size_t f = frame->n_factors; f-- > 0;) {
		if ((int)f != cases && is_determined_by(merger, causes & ~((uint64_t)1 << f))) {
			causes &= ~((uint64_t)1 << f);
		}
	}
	if (cases >= 0 && is_determined_by(merger, causes & ~((uint64_t)1 << cases))) {
		causes &= ~((uint64_t)1 << cases);
	}
	return causes;
}

static void add(struct merger *merger, struct setup_phrase phrase, const char *owner, const char *text)
{
	struct setup_phrases *phrases = merger->phrases;
	if (text[0] != '\0') {
		phrase.owner = arena_strdup(&phrases->arena, owner);
		phrase.text = arena_strdup(&phrases->arena, text);
		phrase.is_none = strcmp(text, merger->none_text) == 0;
		phrases->list = memory_grow(phrases->list, sizeof(phrase), phrases->n + 1, &phrases->capacity);
		phrases->list[phrases->n++] = phrase;
	}
}

/* Adds a text that all points with the key's plugin share. It has the same owners as the phrases of this plugin. */
static void add_shared(struct merger *merger, struct setup_phrase phrase, const char *text)
{
	const struct setup_phrases *earlier = merger->phrases;
	const size_t n = earlier->n;
	const char *plugin = NULL;
	for (size_t i = 0; i < n; i++) { /* an inner plugin follows the outer one */
		plugin = key_is_in(phrase.key, earlier->list[i].key) ? earlier->list[i].key : plugin;
	}
	if (plugin == NULL) {
		add(merger, phrase, "", text);
	}
	for (size_t i = 0; i < n && plugin != NULL; i++) {
		if (strcmp(earlier->list[i].key, plugin) == 0 && !earlier->list[i].is_none) {
			add(merger, phrase, earlier->list[i].owner, text);
		}
	}
}

/* Adds each text with the values of the swept key that have it. Returns false, and adds nothing, if these are too many. */
static bool add_with_owners(struct merger *merger, struct setup_phrase phrase, const struct factor *factor)
{
	const char **of_level = memory_zeroed(factor->n_levels, sizeof(*of_level));
	size_t levels[OWNING_NAMES_MAX], n = 0;
	for (size_t row = 0; row < merger->frame->n_rows; row++) {
		if (merger->texts[row][0] != '\0' && of_level[factor->of_row[row]] == NULL) {
			of_level[factor->of_row[row]] = merger->texts[row];
			levels[n++ % OWNING_NAMES_MAX] = factor->of_row[row];
		}
	}
	const bool are_few = n <= (factor->ascends ? OWNING_NUMBERS_MAX : OWNING_NAMES_MAX);
	for (size_t i = 0; i < n && are_few; i++) {
		size_t alike[OWNING_NAMES_MAX], n_alike = 0;
		for (size_t k = 0; k < n; k++) {
			alike[n_alike] = levels[k];
			n_alike += strcmp(of_level[levels[k]], of_level[levels[i]]) == 0;
		}
		char owner[NOTE_BYTES] = "", name[LABEL_MAX];
		for (size_t k = 0; k < n_alike && alike[0] == levels[i]; k++) {
			factor_level_label(name, factor, alike[k]);
			list_append(owner, sizeof(owner), name, k, n_alike);
		}
		add(merger, phrase, owner, owner[0] != '\0' ? of_level[levels[i]] : "");
	}
	free(of_level);
	return are_few;
}

/* The smallest and the largest of a key's values. */
struct range {
	const char *words, *least, *most;
	double low, high;
	bool has_other_values; /* which have no order */
};

static void widen(struct range *range, const struct point_settings *settings, size_t point, const char *key)
{
	const char *words = words_at(settings, point, key), *value = settings_below(settings, point, SETUP_VALUES, key);
	if (words[0] == '\0') {
		return;
	}
	const double number = setup_magnitude(value);
	if (range->words == NULL) {
		*range = (struct range){words, value, value, number, number};
	} else if (number < range->low) {
		range->low = number;
		range->least = value;
	} else if (number > range->high) {
		range->high = number;
		range->most = value;
	} else if (isnan(number) || isnan(range->low)) {
		range->has_other_values |= strcmp(value, range->least) != 0;
	}
}

static struct note_phrase range_words(const struct range *range)
{
	if (range->words == NULL) {
		return note_phrase("%s", "");
	}
	if (range->least != range->most && !range->has_other_values) {
		return setup_words_of_range(range->words, range->least, range->most);
	}
	const struct note_phrase first = setup_words(range->words, range->least);
	if (first.text[0] == '\0') {
		return first;
	}
	return note_phrase("%s %s", first.text, range->has_other_values ? "or other values" : "in some runs");
}

static void add_as_range(struct merger *merger, struct setup_phrase phrase, const char *key, uint64_t causes)
{
	const struct frame *frame = merger->frame;
	struct range range = {0};
	for (size_t row = 0; row < frame->n_rows; row++) {
		if (merger->texts[row][0] != '\0') {
			widen(&range, frame->settings, frame_point_number(frame, row), key);
		}
	}
	char names[NOTE_BYTES] = "";
	for (size_t f = 0, i = 0; f < frame->n_factors; f++) {
		if ((causes >> f & 1) != 0) {
			list_append(names, sizeof(names), frame->factors[f].words.prose, i++, (size_t)__builtin_popcountll(causes));
		}
	}
	add(merger, phrase, "", PHRASE("%s depending on %s", range_words(&range).text, names));
}

/* The results decide which points a search runs, so a value that varies is stated for all points that it could run. */
static void add_for_search(struct merger *merger, struct setup_phrase phrase, const char *key)
{
	const size_t n_points = strtoul(study_setting(merger->frame, "summary.points"), NULL, 10);
	struct range range = {0};
	for (size_t point = 0; point < n_points; point++) {
		widen(&range, merger->frame->settings, point, key);
	}
	add(merger, phrase, "", range_words(&range).text);
}

static void merge_key(struct merger *merger, const char *key)
{
	struct setup_phrase phrase = {arena_strdup(&merger->phrases->arena, key_spelled(key).text)};
	const char *shared = read_texts(merger, key, plugin_of(merger, key));
	const struct factor *swept = swept_with(merger, key);
	if (swept != NULL) {
		phrase.needs_details = true;
		add_shared(merger, phrase, PHRASE("each %s", key_words_of(key, "").prose));
	} else if (merger->is_search && settings_vary(merger->frame->settings, PHRASE(SETUP_VALUES ".%s", key))) {
		add_for_search(merger, phrase, key);
	} else if (shared != NULL) {
		add_shared(merger, phrase, shared);
	} else {
		const uint64_t causes = find_causes(merger);
		if (__builtin_popcountll(causes) != 1 ||
			!add_with_owners(merger, phrase, &merger->frame->factors[__builtin_ctzll(causes)])) {
			add_as_range(merger, phrase, key, causes);
		}
	}
}

void setup_phrases_init(struct setup_phrases *phrases, const struct frame *frame, const bool *selected)
{
	*phrases = (struct setup_phrases){0};
	const size_t n = frame->n_rows;
	struct merger merger = {frame, selected, phrases, .counts = memory_zeroed(n, sizeof(bool)),
		.texts = memory_zeroed(n, sizeof(char *)), .of_row = memory_zeroed(n, sizeof(size_t)),
		.first_row = memory_zeroed(n, sizeof(size_t))};
	merger.is_search = frame_searches(frame, &merger.search) || frame->searched != NULL;
	const char *previous = NULL;
	for (size_t row = 0; row < n; row++) {
		const char *list = frame_setting(frame, row, SETUP_KEYS);
		if (list != previous) {
			add_keys(&merger, list);
		}
		previous = list;
	}
	for (size_t i = 0; i < merger.n_keys; i++) {
		merge_key(&merger, merger.keys[i]);
	}
	free(merger.keys);
	free(merger.counts);
	free(merger.texts);
	free(merger.of_row);
	free(merger.first_row);
}

void setup_phrases_finish(struct setup_phrases *phrases)
{
	free(phrases->list);
	arena_finish(&phrases->arena);
}
