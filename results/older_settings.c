/* Reads the settings that a scenario's text and the swept columns write out. A comparison uses them to tell the user's
 * changes from their consequences. They also stand for the settings of a file from before 0.6, which stores none. Such a file
 * gets only the facts that outputs need of the plugins of these releases. */
#include "reader.h"

#include "base/memory.h"
#include "base/spelling.h"
#include "results/settings.h"
#include "results/where.h"

#include <stdlib.h>
#include <string.h>
#include <yaml.h>

#define DEPTH_MAX 16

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
	if (key_is_in_any(path, unstated) && !key_names_rules(path)) {
		return;
	}
	char kind[SETTING_KEY_BYTES + 16];
	snprintf(kind, sizeof(kind), "%s.kind", path);
	if (!is_replaced(reading, kind)) {
		settings_put(reading->settings, reading->point, key_spelled(path).text, value);
	}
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
	if (type == YAML_SCALAR_EVENT) {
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
	char inner[SETTING_KEY_BYTES];
	const size_t length = (size_t)snprintf(inner, sizeof(inner), "%.200s%s", path, path[0] == '\0' ? "" : ".");
	for (size_t i = 0;; i++) {
		snprintf(inner + length, sizeof(inner) - length, "%zu", i);
		const bool has_key = type == YAML_SEQUENCE_START_EVENT ||
			read_key(reading, inner + length, sizeof(inner) - length);
		if (!has_key || !read_value(reading, inner, depth + 1)) {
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
		read_text(reading, column->name, cell.string);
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
	struct reading reading = {.settings = settings_create(), .only_stated = true};
	const char *key;
	for (size_t i = settings_place(stored, "label."); (key = settings_key(stored, i, "label.")) != NULL; i++) {
		for (reading.point = 0; reading.point < n_points; reading.point++) {
			put_scalar(&reading, key + strlen("label."), settings_get(stored, reading.point, key));
		}
	}
	reading.point = ALL_POINTS;
	read_text(&reading, "", scenario); /* a key keeps its first value, which is the swept one */
	return reading.settings;
}
