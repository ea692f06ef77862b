#include "variation.h"

#include "extremes.h"

#include "base/param_kind.h"

#include <assert.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#define LINES_MAX 400
#define KEYS_MAX 1000

/* The lines of starts.txt that begin with one sign. */
struct lines {
	size_t n;
	char *texts[LINES_MAX];
};

static struct lines starts, groups;

/* Returns a copy of the line, with `workload` before each key that begins with a dot. */
static char *with_whole_keys(const char *line)
{
	char *text = NULL;
	size_t size = 0;
	FILE *out = open_memstream(&text, &size);
	assert(out != NULL);
	for (const char *at = line + 2; *at != '\n'; at++) {
		fprintf(out, "%s%c", *at == '.' && at[-1] == ' ' ? "workload" : "", *at);
	}
	fclose(out);
	return text;
}

void variation_init(void)
{
	FILE *in = fopen(SOURCE_FOLDER "/tests/kept/starts.txt", "r");
	assert(in != NULL);
	char line[DRAFT_TEXT];
	while (fgets(line, sizeof(line), in) != NULL) {
		struct lines *lines = *line == '+' ? &groups : &starts;
		if (*line == '+' || *line == '>') {
			assert(lines->n < LINES_MAX);
			lines->texts[lines->n++] = with_whole_keys(line);
		}
	}
	fclose(in);
}

void variation_start(struct draft *draft, struct dice *dice)
{
	static const char *const protocols[] = {"central", "central", "central", "raft", "raft", "pbft", "hotstuff"};
	draft->n = 0;
	draft_put_all(draft,
		"seed=%zu; validators=%zu; protocol.kind=%s; stop.items=%zu; stop.time=90 s; stop.events=30000",
		dice_below(dice, 1000), 4 + dice_below(dice, 5), protocols[dice_below(dice, 7)], 8 + dice_below(dice, 25));
	draft_put_all(draft, "%s", starts.texts[dice_below(dice, starts.n)]);
}

/* --- Values --- */

/* A number with two digits, whose logarithm is uniform. */
static double draw_number(struct dice *dice, double low, double high)
{
	const double number = low * pow(high / low, dice_between(dice, 0, 1)), step = pow(10, floor(log10(number)) - 1);
	return step * round(number / step);
}

static double draw_real(struct dice *dice, const struct param *param)
{
	const double usual = param->fallback != NULL ? fabs(strtod(param->fallback, NULL)) : 0;
	if (param->max > 0 && param->max <= 1) {
		return dice_chance(dice, 0.1) ? (double)dice_below(dice, 2) : (double)(1 + dice_below(dice, 19)) / 20;
	}
	const double size = usual > 0 && usual < 1e6 ? draw_number(dice, usual / 5, usual * 3) : draw_number(dice, 0.05, 5);
	return param->min < 0 && dice_chance(dice, 0.3) ? -size : size;
}

/* Large counts would make runs long, so most are small. */
static double draw_count(struct dice *dice, const struct param *param)
{
	const double usual = param->fallback != NULL ? strtod(param->fallback, NULL) : 0;
	if (usual > 8 && dice_chance(dice, 0.5)) {
		return fmax(param->min, round(draw_number(dice, 4, usual * 1.3)));
	}
	return fmax(param->min, 0) + (double)dice_below(dice, 6);
}

/* Multiples of the usual delay make events coincide. */
static double draw_ms(struct dice *dice, const char *key)
{
	if (strncmp(key, "node.", 5) == 0) {
		return draw_number(dice, 0.01, 4);
	}
	return dice_chance(dice, 0.4) ? 10 * round(draw_number(dice, 1, 60)) : draw_number(dice, 3, 1500);
}

static void put_value(struct draft *draft, struct dice *dice, const char *key, const struct param *param)
{
	const double ms = draw_ms(dice, key), later_ms = ms + draw_ms(dice, key);
	const size_t node = dice_below(dice, 4), other = (node + 1 + dice_below(dice, 3)) % 4;
	struct extremes extremes;
	switch (dice_chance(dice, 0.04) && param->kind <= PARAM_DURATION ? PARAM_CHOICE : param->kind) {
	case PARAM_INT:
		draft_put(draft, key, "%.0f", draw_count(dice, param));
		break;
	case PARAM_REAL:
		draft_put(draft, key, "%g", draw_real(dice, param));
		break;
	case PARAM_DURATION:
		draft_put(draft, key, "%g ms", ms);
		break;
	case PARAM_DURATION_RANGE:
	case PARAM_DURATIONS:
		draft_put(draft, key, "[%g ms, %g ms]", ms, later_ms);
		break;
	case PARAM_NUMBERS:
		draft_put(draft, key, "[%zu, %zu]", node + 1, node + 2 + other);
		break;
	case PARAM_RATE:
		draft_put(draft, key, "%g /s", draw_number(dice, 3, 900));
		break;
	case PARAM_BYTES:
		draft_put(draft, key, "%.0f B", draw_number(dice, 100, 60000));
		break;
	case PARAM_BANDWIDTH:
		draft_put(draft, key, "%g Mbit/s", draw_number(dice, 0.3, 50));
		break;
	case PARAM_AMOUNT:
		draft_put(draft, key, "%g ether", draw_number(dice, 0.0003, 0.5));
		break;
	case PARAM_NODES:
		draft_put(draft, key, dice_chance(dice, 0.5) ? "[%zu]" : "[%zu, %zu]", node, other);
		break;
	case PARAM_GROUPS:
		draft_put(draft, key, "[[%zu, %zu]]", node, other);
		break;
	case PARAM_CHOICE:
	case PARAM_BOOL:
		extremes_of(param, &extremes);
		if (extremes.n > 0) {
			draft_put(draft, key, "%s", extremes.values[dice_below(dice, extremes.n)].text);
		}
		break;
	default: /* names and files come from starts.txt */
		break;
	}
}

/* --- Keys and plugins --- */

struct keys {
	size_t n;
	struct key {
		char path[DRAFT_PATH];
		const struct param *param;
	} all[KEYS_MAX];
};

static bool is_fixed(const char *key)
{
	static const char *const fixed[] = {"stop.", "replications", "rare.", "skip_unfit", "plain_numbers", "compress"};
	for (size_t i = 0; i < sizeof(fixed) / sizeof(fixed[0]); i++) {
		if (strncmp(key, fixed[i], strlen(fixed[i])) == 0) {
			return true;
		}
	}
	return false;
}

/* Lists the keys of a table and of its plugins. */
static void list_keys(struct keys *keys, const char *path, const struct param *table, const void *settings)
{
	for (const struct param *param = table; param != NULL && param->name != NULL; param++) {
		char key[DRAFT_PATH], entry[DRAFT_PATH];
		path_join(key, path, param->name);
		const void *at = (const char *)settings + param->offset;
		const struct plugin_value *value = at;
		const struct plugin_list *list = at;
		if (param->kind == PARAM_PLUGIN && value->plugin != NULL) {
			list_keys(keys, key, value->plugin->params, value->settings);
		}
		for (size_t i = 0; param->kind == PARAM_PLUGINS && i < list->n && i < 10; i++) {
			path_join(entry, key, (char[]){(char)('0' + i), '\0'});
			list_keys(keys, entry, list->values[i].plugin->params, list->values[i].settings);
		}
		if (param->registry == NULL && !is_fixed(key) && keys->n < KEYS_MAX) {
			memcpy(keys->all[keys->n].path, key, sizeof(key));
			keys->all[keys->n++].param = param;
		}
	}
}

/* The scenario's own keys are many, and therefore get fewer lots than those of its plugins. */
static void change_key(struct draft *draft, struct dice *dice, const struct scenario *scenario)
{
	static struct keys keys;
	keys.n = 0;
	list_keys(&keys, "", scenario_params, scenario);
	const struct key *key = NULL;
	do {
		key = &keys.all[dice_below(dice, keys.n)];
	} while (param_find(scenario_params, key->path) != NULL && dice_chance(dice, 0.85));
	put_value(draft, dice, key->path, key->param);
}

/* A plugin that has no owner, or whose owner the draft has. */
static void add_part(struct draft *draft, struct dice *dice)
{
	size_t n = 0;
	const struct part *parts = parts_all(&n), *part = NULL;
	do {
		part = &parts[dice_below(dice, n)];
	} while (part_needs_program(part) || strcmp(part->kind, "workloads") == 0 ||
		(strcmp(part->kind, "protocols") == 0 && dice_chance(dice, 0.6)));
	for (size_t i = 0; i < draft->n; i++) {
		draft->entries[i].is_subject = strcmp(draft->entries[i].path, "workload.kind") == 0;
	}
	char path[DRAFT_PATH];
	part_put(draft, part, dice_below(dice, part->n_slots), path);
}

void variation_change(struct draft *draft, struct dice *dice, const struct scenario *scenario)
{
	const size_t lot = dice_below(dice, 10);
	if (lot < 2) {
		draft_put_all(draft, "%s", groups.texts[dice_below(dice, groups.n)]);
	} else if (lot < 4) {
		add_part(draft, dice);
	} else {
		change_key(draft, dice, scenario);
	}
}
