#include "results/settings.h"

#include "base/memory.h"
#include "base/sort_order.h"
#include "base/spelling.h"
#include "base/text_split.h"
#include "sim/arena.h"

#include <assert.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define SHARED_VALUES 16 /* a value shares its text with an equal one among so many earlier ranges */

struct point_range {
	size_t first, last;
	const char *value;
};

struct setting {
	const char *key;
	struct point_range *ranges; /* in ascending order */
	size_t n_ranges, capacity;
};

struct point_settings {
	struct setting *all; /* in the order of their keys */
	size_t n, capacity;
	struct arena texts;
};

struct point_settings *settings_create(void)
{
	return memory_zeroed(1, sizeof(struct point_settings));
}

void settings_destroy(struct point_settings *settings)
{
	if (settings == NULL) {
		return;
	}
	for (size_t i = 0; i < settings->n; i++) {
		free(settings->all[i].ranges);
	}
	arena_finish(&settings->texts);
	free(settings->all);
	free(settings);
}

size_t settings_place(const struct point_settings *settings, const char *key)
{
	size_t low = 0, high = settings == NULL ? 0 : settings->n;
	while (low < high) {
		const size_t middle = low + (high - low) / 2;
		if (strcmp(settings->all[middle].key, key) < 0) {
			low = middle + 1;
		} else {
			high = middle;
		}
	}
	return low;
}

const char *settings_key(const struct point_settings *settings, size_t place, const char *prefix)
{
	if (settings == NULL || place >= settings->n || strncmp(settings->all[place].key, prefix, strlen(prefix)) != 0) {
		return NULL;
	}
	return settings->all[place].key;
}

static struct setting *find(const struct point_settings *settings, const char *key)
{
	const size_t place = settings_place(settings, key);
	if (settings == NULL || place >= settings->n || strcmp(settings->all[place].key, key) != 0) {
		return NULL;
	}
	return &settings->all[place];
}

static struct setting *find_or_add(struct point_settings *settings, const char *key)
{
	assert(settings != NULL);
	const size_t place = settings_place(settings, key);
	if (place < settings->n && strcmp(settings->all[place].key, key) == 0) {
		return &settings->all[place];
	}
	settings->all = memory_grow(settings->all, sizeof(*settings->all), settings->n + 1, &settings->capacity);
	struct setting *setting = &settings->all[place];
	memmove(setting + 1, setting, (settings->n++ - place) * sizeof(*setting));
	*setting = (struct setting){.key = arena_strdup(&settings->texts, key)};
	return setting;
}

static void add_range(struct setting *setting, struct point_range range)
{
	setting->ranges = memory_grow(setting->ranges, sizeof(range), setting->n_ranges + 1, &setting->capacity);
	setting->ranges[setting->n_ranges++] = range;
}

static const char *shared_text(struct point_settings *settings, const struct setting *setting, const char *value)
{
	for (size_t back = 1; back <= setting->n_ranges && back <= SHARED_VALUES; back++) {
		if (strcmp(setting->ranges[setting->n_ranges - back].value, value) == 0) {
			return setting->ranges[setting->n_ranges - back].value;
		}
	}
	return arena_strdup(&settings->texts, value);
}

void settings_put(struct point_settings *settings, size_t point, const char *key, const char *value)
{
	if (value[0] == '\0') {
		return;
	}
	struct setting *setting = find_or_add(settings, key);
	const struct point_range range = {point == ALL_POINTS ? 0 : point, point, shared_text(settings, setting, value)};
	struct point_range *latest = setting->n_ranges == 0 ? NULL : &setting->ranges[setting->n_ranges - 1];
	if (latest != NULL && latest->last >= range.first) {
		return;
	}
	if (latest != NULL && latest->last + 1 == range.first && latest->value == range.value) {
		latest->last = range.last;
	} else {
		add_range(setting, range);
	}
}

void settings_put_comment(struct point_settings *settings, const char *scenario)
{
	char *comment = memory_zeroed(strlen(scenario) + 1, 1), *end = comment;
	while (*scenario == '#') {
		scenario += scenario[1] == ' ' ? 2 : 1;
		const size_t n = strcspn(scenario, "\r\n");
		memcpy(end, scenario, n);
		end[n] = '\n';
		end += n + 1;
		scenario += n + strspn(scenario + n, "\r");
		scenario += *scenario == '\n';
	}
	settings_put(settings, ALL_POINTS, "comment", comment);
	free(comment);
}

static int compare_point(const void *point, const void *range)
{
	const size_t wanted = *(const size_t *)point;
	const struct point_range *points = range;
	return wanted < points->first ? -1 : wanted > points->last;
}

const char *settings_common(const struct point_settings *settings, size_t first, size_t last, const char *key)
{
	const struct setting *setting = find(settings, key);
	if (setting == NULL) {
		return "";
	}
	const struct point_range *range = bsearch(
		&first, setting->ranges, setting->n_ranges, sizeof(*range), compare_point);
	return range == NULL || range->last < last ? "" : range->value;
}

const char *settings_get(const struct point_settings *settings, size_t point, const char *key)
{
	return settings_common(settings, point, point, key);
}

const char *settings_below(const struct point_settings *settings, size_t point, const char *group, const char *name)
{
	char key[SETTING_KEY_BYTES];
	if (strlen(group) + strlen(name) + 2 <= sizeof(key)) {
		stpcpy(stpcpy(stpcpy(key, group), "."), name); /* snprintf would take longer than the search */
	} else {
		snprintf(key, sizeof(key), "%s.%s", group, name);
	}
	return settings_get(settings, point, key);
}

const char *settings_as_swept(const struct point_settings *settings, size_t point, const char *key)
{
	const char *value = settings_get(settings, point, key);
	if (value[0] == '\0') {
		value = settings_get(settings, point, key_spelled(key).text);
	}
	if (value[0] == '\0') {
		value = settings_below(settings, point, key, "kind");
	}
	const char *delay = settings_below(settings, point, key, "value");
	return strcmp(value, "constant") == 0 && delay[0] != '\0' ? delay : value;
}

bool settings_vary(const struct point_settings *settings, const char *key)
{
	const struct setting *setting = find(settings, key);
	for (size_t i = 1; setting != NULL && i < setting->n_ranges; i++) {
		if (strcmp(setting->ranges[i].value, setting->ranges[0].value) != 0) {
			return true;
		}
	}
	return false;
}

bool settings_have_fact(const struct point_settings *settings, size_t point, const char *part, const char *fact)
{
	char key[SETTING_KEY_BYTES];
	snprintf(key, sizeof(key), "facts.%s", part);
	return text_has_part(settings_get(settings, point, key), ",", fact);
}

bool key_is_in(const char *key, const char *group)
{
	const size_t n = strlen(group);
	return strncmp(key, group, n) == 0 && (key[n] == '\0' || key[n] == '.');
}

bool key_is_in_any(const char *key, const char *const *groups)
{
	while (*groups != NULL && !key_is_in(key, *groups)) {
		groups++;
	}
	return *groups != NULL;
}

/* --- The text in a file --- */

static const char escaped[] = "\\\t\n", escape_letters[] = "\\tn";

static void write_field(FILE *out, const char *text)
{
	for (; *text != '\0'; text++) {
		const char *special = strchr(escaped, *text);
		if (special != NULL) {
			fprintf(out, "\\%c", escape_letters[special - escaped]);
		} else {
			fputc(*text, out);
		}
	}
	fputc('\t', out);
}

static int compare_values(const void *a, const void *b)
{
	return strcmp(((const struct point_range *)a)->value, ((const struct point_range *)b)->value);
}

static void write_setting(FILE *out, const struct setting *setting)
{
	const size_t n = setting->n_ranges;
	struct point_range *ranges = memory_zeroed(n, sizeof(*ranges));
	memcpy(ranges, setting->ranges, n * sizeof(*ranges));
	sort_stable(ranges, n, sizeof(*ranges), compare_values);
	bool begins_line = true;
	for (size_t i = 0; i < n; i++) {
		if (begins_line) {
			write_field(out, setting->key);
			write_field(out, ranges[i].value);
		}
		if (ranges[i].last == ALL_POINTS) {
			fputs("all", out);
		} else {
			fprintf(out, ranges[i].first == ranges[i].last ? "%zu" : "%zu-%zu", ranges[i].first, ranges[i].last);
		}
		begins_line = i + 1 == n || compare_values(&ranges[i], &ranges[i + 1]) != 0;
		fputc(begins_line ? '\n' : ',', out);
	}
	free(ranges);
}

char *settings_write(const struct point_settings *settings)
{
	char *text = NULL;
	size_t n_bytes;
	FILE *out = must(open_memstream(&text, &n_bytes));
	for (size_t i = 0; i < settings->n; i++) {
		write_setting(out, &settings->all[i]);
	}
	fclose(out);
	return must(text);
}

/* Removes the escapes of the field at `*line` in place, and advances `*line` to the next field. */
static const char *read_field(char **line)
{
	char *field = *line, *from = field, *to = field;
	for (; *from != '\0' && *from != '\t'; from++) {
		const char *letter = from[0] == '\\' && from[1] != '\0' ? strchr(escape_letters, from[1]) : NULL;
		if (letter != NULL) {
			*to++ = escaped[letter - escape_letters];
			from++;
		} else {
			*to++ = *from;
		}
	}
	*line = *from == '\0' ? from : from + 1;
	*to = '\0';
	return field;
}

static void read_line(struct point_settings *settings, char *line)
{
	struct setting *setting = find_or_add(settings, read_field(&line));
	struct point_range range = {0, ALL_POINTS, read_field(&line)};
	do {
		if (strcmp(line, "all") != 0) {
			range.first = strtoull(line, &line, 10);
			range.last = *line == '-' ? strtoull(line + 1, &line, 10) : range.first;
		}
		add_range(setting, range);
	} while (*line++ == ',');
}

static int compare_firsts(const void *a, const void *b)
{
	return ORDER(((const struct point_range *)a)->first, ((const struct point_range *)b)->first);
}

struct point_settings *settings_read(const char *text)
{
	struct point_settings *settings = settings_create();
	char *lines = arena_strdup(&settings->texts, text), *rest;
	for (char *line = strtok_r(lines, "\n", &rest); line != NULL; line = strtok_r(NULL, "\n", &rest)) {
		read_line(settings, line);
	}
	for (size_t i = 0; i < settings->n; i++) {
		sort_stable(settings->all[i].ranges, settings->all[i].n_ranges, sizeof(struct point_range), compare_firsts);
	}
	return settings;
}

#define EQUAL_TOLERANCES_RATIO 1.1 /* estimates from the same data differ a little between points */

bool settings_tolerances_differ(const struct point_settings *settings)
{
	const size_t n_points = strtoull(settings_get(settings, 0, "summary.points"), NULL, 10);
	double least = INFINITY, most = 0;
	for (size_t point = 0; point < n_points; point++) {
		const double tolerance = strtod(settings_get(settings, point, "summary.tolerance"), NULL);
		least = tolerance > 0 ? fmin(least, tolerance) : least;
		most = fmax(most, tolerance);
	}
	return most > EQUAL_TOLERANCES_RATIO * least;
}

bool settings_price_work(const struct point_settings *settings)
{
	static const char key[] = "summary.prices_work";
	return settings != NULL && settings_key(settings, settings_place(settings, key), key) != NULL;
}
