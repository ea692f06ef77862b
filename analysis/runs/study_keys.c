#include "study_keys.h"

#include "analysis/caveats.h"
#include "base/memory.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>
#include <yaml.h>

#define SCATTERED_LEVELS_MIN 12
#define TOGETHER_CORRELATION .9
#define ROUNDED_ATTACKS_MAX 8 /* later attacks of a scenario are not looked at */
#define ROUNDED_LISTED_MAX 6
#define SHARE_EXACT 5e-4 /* 0.333 stands for a third */

/* A text that is no YAML gives a document without nodes. The caller deletes the document. */
static void load(const char *scenario, yaml_document_t *document)
{
	yaml_parser_t parser;
	memset(document, 0, sizeof(*document));
	if (yaml_parser_initialize(&parser)) {
		yaml_parser_set_input_string(&parser, (const unsigned char *)scenario, strlen(scenario));
		yaml_parser_load(&parser, document);
		yaml_parser_delete(&parser);
	}
}

/* "" unless the node is a scalar. */
static const char *text_of(const yaml_node_t *node)
{
	return node != NULL && node->type == YAML_SCALAR_NODE ? (const char *)node->data.scalar.value : "";
}

static bool is_map(const yaml_node_t *node)
{
	return node != NULL && node->type == YAML_MAPPING_NODE;
}

static yaml_node_t *member(yaml_document_t *document, const yaml_node_t *map, const char *key)
{
	if (!is_map(map)) {
		return NULL;
	}
	for (const yaml_node_pair_t *pair = map->data.mapping.pairs.start; pair < map->data.mapping.pairs.top; pair++) {
		if (strcmp(text_of(yaml_document_get_node(document, pair->key)), key) == 0) {
			return yaml_document_get_node(document, pair->value);
		}
	}
	return NULL;
}

static yaml_node_t *section(yaml_document_t *document, const char *name)
{
	return member(document, yaml_document_get_root_node(document), name);
}

static bool samples(yaml_document_t *document)
{
	const yaml_node_t *sample = section(document, "sample");
	return member(document, sample, "points") != NULL || strpbrk(text_of(sample), "123456789") != NULL;
}

static const char *searched(yaml_document_t *document)
{
	const yaml_node_t *search = section(document, "search"), *largest = member(document, search, "largest");
	return text_of(largest != NULL ? largest : member(document, search, "smallest"));
}

bool scenario_zips(const char *scenario, const char *key)
{
	yaml_document_t document;
	load(scenario, &document);
	const yaml_node_t *zip = section(&document, "zip"), *swept = member(&document, section(&document, "sweep"), key);
	bool in_table = swept == NULL && strchr(text_of(zip), '.') != NULL;
	bool sampled = samples(&document) && is_map(swept) && strcmp(key, searched(&document)) != 0;
	bool zips = member(&document, zip, key) != NULL || in_table || sampled;
	yaml_document_delete(&document);
	return zips;
}

bool scenario_samples(const char *scenario)
{
	yaml_document_t document;
	load(scenario, &document);
	bool found = samples(&document);
	yaml_document_delete(&document);
	return found;
}

bool scenario_searches(const char *scenario, struct search_keys *out)
{
	yaml_document_t document;
	load(scenario, &document);
	const yaml_node_t *search = section(&document, "search"), *condition = member(&document, search, "while");
	snprintf(out->key, sizeof(out->key), "%s", searched(&document));
	snprintf(out->written, sizeof(out->written), "%s", condition == NULL ? "completed" : text_of(condition));
	out->largest = member(&document, search, "largest") != NULL;
	yaml_document_delete(&document);
	return out->key[0] != '\0' && condition_parse(out->written, &out->condition);
}

/* The i-th entry of a list, or NULL. Anything else is a list with one entry. */
static const yaml_node_t *entry_at(yaml_document_t *document, const yaml_node_t *list, size_t i)
{
	if (list == NULL || list->type != YAML_SEQUENCE_NODE) {
		return i == 0 ? list : NULL;
	}
	const yaml_node_item_t *items = list->data.sequence.items.start;
	return i < (size_t)(list->data.sequence.items.top - items) ? yaml_document_get_node(document, items[i]) : NULL;
}

static void read_texts(yaml_document_t *document, const yaml_node_t *list, size_t most, struct panel_texts *out)
{
	for (out->n = 0; out->n < most && entry_at(document, list, out->n) != NULL; out->n++) {
		snprintf(out->texts[out->n], PANEL_TEXT, "%s", text_of(entry_at(document, list, out->n)));
	}
}

size_t scenario_panels(const char *scenario, struct study_panel out[STUDY_PANELS_MAX])
{
	yaml_document_t document;
	load(scenario, &document);
	size_t n = 0;
	for (; n < STUDY_PANELS_MAX; n++) {
		const yaml_node_t *map = entry_at(&document, section(&document, "panels"), n);
		struct study_panel *panel = &out[n];
		read_texts(&document, member(&document, map, "kpi"), 2, &panel->kpis);
		if (panel->kpis.n == 0) {
			break;
		}
		read_texts(&document, member(&document, map, "by"), PANEL_ENTRIES, &panel->by);
		read_texts(&document, member(&document, map, "where"), PANEL_ENTRIES, &panel->where);
		snprintf(panel->title, PANEL_TEXT, "%s", text_of(member(&document, map, "title")));
		snprintf(panel->x, PANEL_TEXT, "%s", text_of(member(&document, map, "x")));
		snprintf(panel->along, PANEL_TEXT, "%s", text_of(member(&document, map, "along")));
		snprintf(panel->marks, PANEL_TEXT, "%s", panel->kpis.n > 1 ? "" : text_of(member(&document, map, "marks")));
		snprintf(panel->log, PANEL_TEXT, "%s", text_of(member(&document, map, "log")));
	}
	yaml_document_delete(&document);
	return n;
}

void scenario_title(const char *scenario, char out[PANEL_TEXT])
{
	yaml_document_t document;
	load(scenario, &document);
	snprintf(out, PANEL_TEXT, "%s", text_of(section(&document, "title")));
	yaml_document_delete(&document);
}

const char *frame_scenario(const struct frame *frame)
{
	const char *scenario = frame->file == NULL ? NULL : results_header(frame->file)->scenario;
	return scenario == NULL ? "" : scenario;
}

/* Copies the value at a dotted path of a YAML text. */
static void read_path(const char *text, const char *path, char out[LABEL_MAX])
{
	yaml_document_t document;
	load(text, &document);
	const yaml_node_t *node = yaml_document_get_root_node(&document);
	for (size_t n; node != NULL && *path != '\0'; path += n + (path[n] == '.')) {
		char word[LABEL_MAX];
		n = strcspn(path, ".");
		snprintf(word, sizeof(word), "%.*s", (int)n, path);
		if (node->type == YAML_SEQUENCE_NODE) {
			const yaml_node_item_t *items = node->data.sequence.items.start;
			size_t i = strtoul(word, NULL, 10), n_items = (size_t)(node->data.sequence.items.top - items);
			node = i < n_items ? yaml_document_get_node(&document, items[i]) : NULL;
		} else if (is_map(node) || strcmp(word, "kind") != 0) { /* a name alone is a kind */
			node = member(&document, node, word);
		}
	}
	snprintf(out, LABEL_MAX, "%s", text_of(node));
	yaml_document_delete(&document);
}

void key_values_init(struct key_values *values, const struct frame *frame, const char *path)
{
	const struct factor *swept = NULL; /* the longest swept key that contains the path */
	size_t length = 0;
	for (const struct factor *factor = frame->factors; factor < frame->factors + frame->n_factors; factor++) {
		size_t n = strlen(factor->key);
		if (n > length && strncmp(factor->key, path, n) == 0 && (path[n] == '\0' || path[n] == '.')) {
			swept = factor;
			length = n;
		}
	}
	*values = (struct key_values){
		swept == NULL ? NULL : swept->of_row, memory_zeroed(swept == NULL ? 1 : swept->n_levels, LABEL_MAX)};
	if (swept == NULL) {
		read_path(frame_scenario(frame), path, values->texts[0]);
	}
	for (size_t level = 0; swept != NULL && level < swept->n_levels; level++) {
		read_path(swept->levels[level], path + length + (path[length] == '.'), values->texts[level]);
	}
}

void key_values_finish(struct key_values *values)
{
	free(values->texts);
}

const char *key_value(const struct key_values *values, size_t row)
{
	return values->texts[values->of_row == NULL ? 0 : values->of_row[row]];
}

/* 0: the value is no number, such as `none`. */
static double key_count(const struct key_values *values, size_t row)
{
	return strtod(key_value(values, row), NULL);
}

bool frame_samples_clients(const struct frame *frame, const bool *used)
{
	struct key_values populations;
	bool any = false;
	key_values_init(&populations, frame, "workload.population");
	for (size_t row = 0; row < frame->n_rows && !any; row++) {
		any = (used == NULL || used[row]) && key_count(&populations, row) > 0;
	}
	key_values_finish(&populations);
	return any;
}

struct rounded {
	double share, n_attackers, n_candidates; /* n_candidates is 0 if a table sets their number */
};

/* The distinct shares that are rounded. */
struct roundings {
	struct rounded list[ROUNDED_LISTED_MAX + 1], furthest;
	size_t n;
	bool of_validators, of_clients;
};

static double rounding_error(const struct rounded *it)
{
	return it->n_candidates > 0 ? fabs(it->n_attackers / it->n_candidates - it->share) : 0;
}

/* `n_seen` is the number of attackers that the run records for this attack, or NaN. */
static void add_rounding(
	struct roundings *all, const char *fraction, double n_candidates, double n_seen, bool of_clients)
{
	struct rounded it = {strtod(fraction, NULL) / (strchr(fraction, '%') != NULL ? 100 : 1), n_seen, n_candidates};
	if (n_candidates > 0) {
		it.n_attackers = floor(it.share * it.n_candidates + .5 + 1e-9); /* as in attack_count */
	}
	if (n_candidates > 0 ? !(rounding_error(&it) > SHARE_EXACT) : !(it.share > 0 && it.share < 1)) {
		return;
	}
	all->of_clients |= of_clients;
	all->of_validators |= !of_clients;
	all->furthest = rounding_error(&it) > rounding_error(&all->furthest) ? it : all->furthest;
	for (size_t i = 0; i < all->n; i++) {
		if (all->list[i].share == it.share && all->list[i].n_candidates == it.n_candidates &&
			all->list[i].n_attackers == it.n_attackers) {
			return;
		}
	}
	if (all->n <= ROUNDED_LISTED_MAX && it.n_attackers >= 0) {
		all->list[all->n++] = it;
	}
}

static void add_roundings_of_attack(struct roundings *all, const struct frame *frame, const bool *used, int attack,
	const struct key_values *validators, const struct key_values *populations)
{
	struct key_values fractions, kinds, others, tables;
	char path[40];
	snprintf(path, sizeof(path), "attacks.%d.fraction", attack);
	key_values_init(&fractions, frame, path);
	snprintf(path, sizeof(path), "attacks.%d.kind", attack);
	key_values_init(&kinds, frame, path);
	key_values_init(&others, frame, "attacks.1.kind");
	key_values_init(&tables, frame, "workload.data");
	double *attackers = memory_zeroed(frame->n_rows, sizeof(*attackers));
	frame_values(frame, "attackers", attackers);
	for (size_t row = 0; row < frame->n_rows; row++) {
		enum attack_makers makers = MAKERS_VALIDATORS;
		if (key_count(populations, row) > 0) {
			makers = caveat_makers_of == NULL ? MAKERS_UNKNOWN : caveat_makers_of(key_value(&kinds, row));
		}
		const struct key_values *candidates = makers == MAKERS_CLIENTS ? populations : validators;
		const bool swept = fractions.of_row != NULL || candidates->of_row != NULL ||
			(tables.of_row != NULL && key_count(candidates, row) == 0);
		if (swept && makers != MAKERS_UNKNOWN && (used == NULL || used[row])) {
			const double n_seen = key_value(&others, row)[0] == '\0' ? attackers[row] : NAN;
			add_rounding(all, key_value(&fractions, row), key_count(candidates, row), n_seen, makers == MAKERS_CLIENTS);
		}
	}
	free(attackers);
	key_values_finish(&tables);
	key_values_finish(&others);
	key_values_finish(&kinds);
	key_values_finish(&fractions);
}

void frame_rounded_shares(const struct frame *frame, const bool *used, char *out, size_t size)
{
	struct roundings all = {.n = 0};
	struct key_values validators, populations;
	key_values_init(&validators, frame, "validators");
	key_values_init(&populations, frame, "workload.population");
	for (int i = 0; i < ROUNDED_ATTACKS_MAX && schema_find(frame->schema, "attackers") >= 0; i++) {
		add_roundings_of_attack(&all, frame, used, i, &validators, &populations);
	}
	key_values_finish(&populations);
	key_values_finish(&validators);
	const bool many = all.n > ROUNDED_LISTED_MAX;
	const size_t n = many ? all.furthest.n_candidates > 0 : all.n;
	const bool any = all.of_validators || all.of_clients;
	snprintf(out, size, "%s%s%s%s", !any ? "" : "Shares of attackers are rounded to whole ",
		all.of_validators ? "validators" : "", all.of_validators && all.of_clients ? " and " : "",
		all.of_clients ? "clients" : "");
	for (size_t i = 0; i < n; i++) {
		const struct rounded *it = many ? &all.furthest : &all.list[i];
		const char *first = many ? ". In the furthest case, " : ": ";
		text_append(out, size, "%s%.4g %% is %.0f", i == 0 ? first : ", ", 100 * it->share, it->n_attackers);
		if (it->n_candidates > 0) {
			text_append(out, size, " of %.0f", it->n_candidates);
		} else {
			text_append(out, size, " attacker%s", it->n_attackers == 1 ? "" : "s");
		}
	}
	text_append(out, size, "%s", any ? "." : "");
}

uint32_t frame_zipped_keys(const struct frame *frame)
{
	uint32_t keys = 0;
	for (size_t f = 0; f < frame->n_factors; f++) {
		keys |= (uint32_t)(frame->factors[f].zipped && frame->factors[f].n_levels > 1) << f;
	}
	return keys;
}

double frame_correlation(const struct frame *frame, size_t a, size_t b)
{
	double x = 0, y = 0, xx = 0, yy = 0, xy = 0, n = (double)frame->n_rows;
	for (size_t row = 0; row < frame->n_rows; row++) {
		double i = (double)frame->factors[a].of_row[row], k = (double)frame->factors[b].of_row[row];
		x += i;
		y += k;
		xx += i * i;
		yy += k * k;
		xy += i * k;
	}
	return (xy - x * y / n) / sqrt((xx - x * x / n) * (yy - y * y / n));
}

static bool has_many_numbers(const struct factor *factor)
{
	return factor->zipped && factor->ascends && factor->n_levels >= SCATTERED_LEVELS_MIN;
}

bool frame_is_scattered(const struct frame *frame)
{
	bool scattered = frame_zipped_keys(frame) != 0 && scenario_samples(frame_scenario(frame));
	for (size_t a = 0; a < frame->n_factors; a++) {
		for (size_t b = 0; b < a && !scattered; b++) {
			scattered = has_many_numbers(&frame->factors[a]) && has_many_numbers(&frame->factors[b]) &&
				fabs(frame_correlation(frame, a, b)) < TOGETHER_CORRELATION;
		}
	}
	return scattered;
}
