/* Reads the settings that a scenario's text and the swept columns write out. A comparison uses them to tell the user's
 * changes from their consequences. They also stand for the settings of a file from before 0.6, which stores none. Such a file
 * gets only the facts that outputs need of the plugins of these releases. */
#include "reader.h"

#include "base/spelling.h"
#include "base/text_wrap.h"
#include "results/settings.h"
#include "results/where.h"

#include <stdlib.h>
#include <string.h>
#include <yaml.h>

#define DEPTH_MAX 16
#define ENTRY_DEPTH 3     /* of a value in a list of `sweep` or `zip` */
#define LABELLED_MAX 1000 /* the column of a longer list spells its values out */

static const char *const protocol_facts[][2] = {{"raft", FACT_ONLY_CRASHES}, {"none", FACT_NO_AGREEMENT},
	{"exchange", FACT_NO_AGREEMENT}, {"approximate", FACT_NO_AGREEMENT},
	{"sampled", FACT_ONLY_CRASHES ", " FACT_NO_AGREEMENT}};

static const char attacks_on_nodes[] =
	" hold-back silent crash-prone slow-primary equivocate lying-leader collude double-vote withhold forge-certificate"
	" bend-certificate campaign false-ack inflate-term false-reply censor selective bad-macs replay twins selfish-mining"
	" double-spend balancing ex-ante-reorg eclipse re-rate pay-regardless late-submit no-refund self-rate whitewash"
	" withhold-batches own-lie miscode lazy skip-check ";

struct reading {
	struct point_settings *settings;
	const struct column *swept;
	size_t n_swept;
	size_t point;
	const char *key;  /* whose value is read; "": the whole scenario is */
	bool only_stated; /* for settings_stated_in */
	/* A swept column may label a map or a list by its kinds alone. This has their scalars, and under "KEY=LABEL" their
	 * paths. "KEY has LABEL" marks a swept scalar, which keeps its label even beside a map of this kind. */
	struct point_settings *entries;
	bool is_in_entry;
	yaml_parser_t parser;
};

/* Does a longer swept key replace the value at this path? */
static bool is_replaced(const struct reading *reading, const char *path)
{
	for (size_t i = 0; i < reading->n_swept; i++) {
		const char *swept = reading->swept[i].name;
		if (strlen(swept) > strlen(reading->key) && key_is_in(path, swept)) {
			return true;
		}
	}
	return false;
}

static void put(const struct reading *reading, const char *path, const char *ending, const char *value)
{
	char key[SETTING_KEY_BYTES + 16];
	snprintf(key, sizeof(key), "%s%s", path, ending);
	if (!is_replaced(reading, key)) {
		settings_put(reading->settings, reading->point, key, value);
	}
}

static void put_scalar(const struct reading *reading, const char *path, const char *value)
{
	static const char *const unstated[] = {"sweep", "zip", "defaults", NULL};
	if (!reading->only_stated) {
		put(reading, path, "", value);
		put(reading, path, ".kind", value); /* a name alone is a kind */
		return;
	}
	if (reading->is_in_entry) {
		settings_put(reading->entries, ALL_POINTS, path, value);
	}
	if (key_is_in_any(path, unstated)) {
		return;
	}
	char kind[SETTING_KEY_BYTES + 16];
	snprintf(kind, sizeof(kind), "%s.kind", path);
	if (!is_replaced(reading, kind)) {
		settings_put(reading->settings, reading->point, key_spelled(path).text, value);
	}
}

/* The label of a map, as kind_label in scenarios/reader/sweep/sweep.c chooses it. */
static const char *label_at(const struct point_settings *entries, const char *path)
{
	const char *name = settings_below(entries, 0, path, "name"), *kind = settings_below(entries, 0, path, "kind");
	if (name[0] != '\0' && settings_below(entries, 0, path, "command")[0] != '\0') {
		return name;
	}
	return kind[0] != '\0' ? kind : settings_below(entries, 0, path, "file");
}

/* `path` is such as "sweep.attacks.2". */
static void put_label(struct point_settings *entries, const char *path, const char *joint, const char *label)
{
	char name[SETTING_KEY_BYTES] = "", prefix[SETTING_KEY_BYTES] = "";
	const char *key = strchr(path, '.') + 1;
	text_append(name, sizeof(name), "%.*s%s%s", (int)(strrchr(path, '.') - key), key, joint, label);
	text_append(prefix, sizeof(prefix), "%s.", path);
	settings_put(entries, ALL_POINTS, name, prefix);
}

/* A list joins the labels of its maps. */
static void label_entry(struct point_settings *entries, const char *path, size_t n_listed)
{
	char joined[SETTING_KEY_BYTES] = "", inner[SETTING_KEY_BYTES];
	for (size_t i = 0; i < n_listed; i++) {
		snprintf(inner, sizeof(inner), "%.200s.%zu", path, i);
		text_append(joined, sizeof(joined), "%s%s", i == 0 ? "" : "+", label_at(entries, inner));
	}
	put_label(entries, path, "=", n_listed > 0 ? joined : label_at(entries, path));
}

/* Stores the keys of the swept value with this label. False: there is none. */
static bool put_entry(struct reading *reading, const char *key, const char *label)
{
	char path[SETTING_KEY_BYTES];
	snprintf(path, sizeof(path), "%s=%s", key, label);
	const char *entry = settings_get(reading->entries, 0, path), *inner;
	snprintf(path, sizeof(path), "%s has %s", key, label);
	if (entry[0] == '\0' || settings_get(reading->entries, 0, path)[0] != '\0') {
		return false;
	}
	reading->key = key;
	for (size_t i = settings_place(reading->entries, entry); (inner = settings_key(reading->entries, i, entry)) != NULL;
		 i++) {
		snprintf(path, sizeof(path), "%s.%s", key, inner + strlen(entry));
		put_scalar(reading, path, settings_get(reading->entries, 0, inner));
	}
	return true;
}

/* Reads the key of a map's next entry. False: the map has ended. */
static bool read_key(struct reading *reading, char *key, size_t size)
{
	yaml_event_t event;
	const bool is_key = yaml_parser_parse(&reading->parser, &event) && event.type == YAML_SCALAR_EVENT;
	snprintf(key, size, "%s", is_key ? (const char *)event.data.scalar.value : "");
	yaml_event_delete(&event);
	return is_key;
}

/* Stores the scalars of the next value, and the form of each map and list. False: there is no further value. */
static bool read_value(struct reading *reading, const char *path, unsigned depth)
{
	yaml_event_t event;
	if (depth > DEPTH_MAX || !yaml_parser_parse(&reading->parser, &event)) {
		return false;
	}
	const yaml_event_type_t type = event.type;
	const bool is_swept = reading->only_stated && (key_is_in(path, "sweep") || key_is_in(path, "zip"));
	const char *dot = strrchr(path, '.');
	const bool is_entry = is_swept && depth == ENTRY_DEPTH && dot != NULL && strtoul(dot + 1, NULL, 10) < LABELLED_MAX;
	if (type == YAML_SCALAR_EVENT && is_entry) {
		put_label(reading->entries, path, " has ", (const char *)event.data.scalar.value);
	} else if (type == YAML_SCALAR_EVENT) {
		put_scalar(reading, path, (const char *)event.data.scalar.value);
	}
	yaml_event_delete(&event);
	if (type == YAML_STREAM_START_EVENT || type == YAML_DOCUMENT_START_EVENT) {
		return read_value(reading, path, depth);
	}
	if (type != YAML_MAPPING_START_EVENT && type != YAML_SEQUENCE_START_EVENT) {
		return type == YAML_SCALAR_EVENT;
	}
	if (!reading->only_stated) {
		put(reading, path, " form", type == YAML_MAPPING_START_EVENT ? "map" : "list");
	}
	reading->is_in_entry |= is_entry;
	char inner[SETTING_KEY_BYTES];
	const size_t length = (size_t)snprintf(inner, sizeof(inner), "%.200s%s", path, path[0] == '\0' ? "" : ".");
	for (size_t i = 0;; i++) {
		snprintf(inner + length, sizeof(inner) - length, "%zu", i);
		const bool has_key = type == YAML_SEQUENCE_START_EVENT ||
			read_key(reading, inner + length, sizeof(inner) - length);
		if (!has_key || !read_value(reading, inner, depth + 1)) {
			if (is_entry) {
				label_entry(reading->entries, path, type == YAML_SEQUENCE_START_EVENT ? i : 0);
				reading->is_in_entry = false;
			}
			return true;
		}
	}
}

static void read_text(struct reading *reading, const char *key, const char *text)
{
	if (yaml_parser_initialize(&reading->parser)) {
		reading->key = key;
		yaml_parser_set_input_string(&reading->parser, (const unsigned char *)text, strlen(text));
		read_value(reading, key, 0);
		yaml_parser_delete(&reading->parser);
	}
}

static void read_swept(struct reading *reading, const struct column *column, union cell cell)
{
	if (column->type == COLUMN_STRING && strcmp(column->name, "case") == 0) { /* a name is no YAML */
		settings_put(reading->settings, reading->point, column->name, cell.string);
		return;
	}
	if (column->type == COLUMN_STRING) {
		if (!put_entry(reading, column->name, cell.string)) {
			read_text(reading, column->name, cell.string);
		}
		return;
	}
	char text[VALUE_MAX];
	const double number = column->type == COLUMN_INT ? (double)cell.integer : cell.real;
	if (!value_written(text, number, column->unit)) {
		snprintf(text, sizeof(text), "%.15g", number);
	}
	settings_put(reading->settings, reading->point, column->name, text);
}

/* "map", "list", or "" if the section lacks the key. */
static const char *form_in(const struct point_settings *settings, const char *section, const char *key)
{
	char path[SETTING_KEY_BYTES];
	snprintf(path, sizeof(path), "%s.%s form", section, key);
	return settings_get(settings, 0, path);
}

static void add_design(const struct reading *reading)
{
	struct point_settings *settings = reading->settings;
	const bool samples = settings_get(settings, 0, "sample.points")[0] != '\0' ||
		strpbrk(settings_get(settings, 0, "sample"), "123456789") != NULL;
	const bool has_table = strchr(settings_get(settings, 0, "zip"), '.') != NULL;
	settings_put(settings, ALL_POINTS, "is_sampled", samples ? "on" : "");
	for (size_t i = 0; i < reading->n_swept; i++) {
		const char *key = reading->swept[i].name, *swept = form_in(settings, "sweep", key);
		const bool is_searched = strcmp(key, settings_get(settings, 0, "search.largest")) == 0 ||
			strcmp(key, settings_get(settings, 0, "search.smallest")) == 0;
		if (form_in(settings, "zip", key)[0] != '\0' || (has_table && swept[0] == '\0') ||
			(samples && strcmp(swept, "map") == 0 && !is_searched)) {
			char path[SETTING_KEY_BYTES];
			snprintf(path, sizeof(path), "is_zipped.%s", key);
			settings_put(settings, ALL_POINTS, path, "on");
		}
	}
}

static void add_facts(struct point_settings *settings, size_t point)
{
	const char *protocol = settings_get(settings, point, "protocol.kind");
	settings_put(settings, point, "traits.name", protocol);
	for (size_t i = 0; i < sizeof(protocol_facts) / sizeof(*protocol_facts); i++) {
		settings_put(
			settings, point, "facts.protocol", strcmp(protocol, protocol_facts[i][0]) == 0 ? protocol_facts[i][1] : "");
	}
	settings_put(settings, point, "protocol.caveat", strcmp(protocol, "sampled") == 0 ? "not consensus" : "");
	for (size_t i = 0; strtod(settings_get(settings, point, "workload.population"), NULL) > 0; i++) {
		char key[SETTING_KEY_BYTES], word[SETTING_KEY_BYTES];
		snprintf(key, sizeof(key), "attacks.%zu.kind", i);
		if (settings_get(settings, point, key)[0] == '\0') {
			return;
		}
		snprintf(word, sizeof(word), " %s ", settings_get(settings, point, key));
		snprintf(key, sizeof(key), "facts.attacks.%zu", i);
		settings_put(settings, point, key, strstr(attacks_on_nodes, word) == NULL ? FACT_BY_CLIENTS : "");
	}
}

static struct point_settings *read_file(struct results_file *file, bool only_stated)
{
	struct reading reading = {.settings = settings_create(), .point = ALL_POINTS, .only_stated = only_stated};
	struct results_error ignored; /* the caller reads the runs too, and reports the error */
	const struct table_schema *schema;
	const struct block *runs = results_table(file, TABLE_RUNS, &schema, &ignored);
	if (runs == NULL) {
		return reading.settings;
	}
	const int point = schema_find(schema, "point"), first = schema_find(schema, "seed") + 1;
	reading.entries = settings_create();
	reading.swept = &schema->columns[first];
	reading.n_swept = schema_find(schema, "verdict") > first ? (size_t)(schema_find(schema, "verdict") - first) : 0;
	read_text(&reading, "", results_header(file)->scenario);
	if (!only_stated) {
		settings_put_comment(reading.settings, results_header(file)->scenario);
		add_design(&reading);
	}
	for (size_t row = 0; row < runs->n_rows; row++) {
		const size_t next = point < 0 ? row : (size_t)block_get(runs, schema, row, (size_t)point).integer;
		if (next == reading.point) {
			continue;
		}
		reading.point = next;
		for (size_t i = 0; i < reading.n_swept; i++) {
			read_swept(&reading, &reading.swept[i], block_get(runs, schema, row, (size_t)first + i));
		}
		if (!only_stated) {
			add_facts(reading.settings, reading.point);
		}
	}
	settings_destroy(reading.entries);
	return reading.settings;
}

struct point_settings *settings_of_older_file(struct results_file *file)
{
	return read_file(file, false);
}

struct point_settings *settings_stated_in(struct results_file *file)
{
	return read_file(file, true);
}

struct point_settings *settings_stated_without_runs(
	const char *scenario, const struct point_settings *stored, size_t n_points)
{
	struct reading reading = {.settings = settings_create(), .only_stated = true, .entries = settings_create()};
	read_text(&reading, "", scenario); /* only for its entries */
	settings_destroy(reading.settings);
	reading.settings = settings_create();
	const char *key;
	for (size_t i = settings_place(stored, "label."); (key = settings_key(stored, i, "label.")) != NULL; i++) {
		for (reading.point = 0; reading.point < n_points; reading.point++) {
			const char *swept = key + strlen("label."), *label = settings_get(stored, reading.point, key);
			if (!put_entry(&reading, swept, label)) {
				read_text(&reading, swept, label);
			}
		}
	}
	reading.point = ALL_POINTS;
	read_text(&reading, "", scenario); /* a key keeps its first value, which is the swept one */
	settings_destroy(reading.entries);
	return reading.settings;
}
