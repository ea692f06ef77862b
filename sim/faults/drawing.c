#include "engine/drawing.h"

#include "base/memory.h"
#include "base/text_split.h"
#include "engine/fault.h"
#include "sim/registry.h"

#include <assert.h>
#include <string.h>

#define MICROSECOND 1000
#define MILLISECOND 1000000

struct part *parts_add(struct parts *parts, const struct part *part)
{
	struct part copy = *part; /* it may be one of the parts, which move */
	parts->all = memory_grow(parts->all, sizeof(*parts->all), parts->n + 1, &parts->capacity);
	parts->all[parts->n] = copy;
	return &parts->all[parts->n++];
}

void parts_remove(struct parts *parts, size_t i)
{
	assert(i < parts->n);
	parts->n--;
	memmove(&parts->all[i], &parts->all[i + 1], (parts->n - i) * sizeof(*parts->all));
}

struct setting *part_find(struct part *part, const char *name)
{
	for (uint32_t i = 0; i < part->n; i++) {
		if (part->settings[i].name != NULL && strcmp(part->settings[i].name, name) == 0) {
			return &part->settings[i];
		}
	}
	return NULL;
}

void part_remove(struct part *part, size_t i)
{
	assert(i < part->n);
	part->n--;
	memmove(&part->settings[i], &part->settings[i + 1], (part->n - i) * sizeof(*part->settings));
}

struct part *draw_part(struct drawing *drawing, const char *key, const struct plugin *kind)
{
	return parts_add(drawing->parts, &(struct part){.key = key, .kind = kind});
}

struct part *draw_fault_named(struct drawing *drawing, const char *name)
{
	const struct plugin *kind = registry_find(&fault_registry, name);
	assert(kind != NULL);
	return draw_part(drawing, "faults", kind);
}

void draw_fault_of(struct drawing *drawing, const struct plugin *kind)
{
	const struct fault *fault = (const void *)kind;
	draw_part(drawing, "faults", kind);
	if (fault->draw != NULL) {
		fault->draw(drawing);
	} else {
		put_from_table(drawing, kind->params, sizeof(struct fault_common));
		put_window(drawing);
	}
	drawing->parts->n -= drawing->parts->all[drawing->parts->n - 1].n == 0;
}

void put_setting(struct drawing *drawing, struct setting setting)
{
	assert(drawing->parts->n > 0);
	struct part *part = &drawing->parts->all[drawing->parts->n - 1];
	if (part->n < PART_SETTINGS_MAX) {
		part->settings[part->n++] = setting;
	}
}

void put_word(struct drawing *drawing, const char *name, const char *word)
{
	put_setting(drawing, (struct setting){.name = name, .type = SETTING_WORD, .word = word});
}

void put_whole(struct drawing *drawing, const char *name, int64_t whole)
{
	put_setting(drawing, (struct setting){.name = name, .type = SETTING_WHOLE, .whole = whole});
}

void put_real(struct drawing *drawing, const char *name, double real)
{
	put_setting(drawing, (struct setting){.name = name, .type = SETTING_REAL, .real = real});
}

void put_moment(struct drawing *drawing, const char *name, sim_time at_ns)
{
	put_setting(drawing, (struct setting){.name = name, .type = SETTING_MOMENT, .whole = at_ns});
}

void put_length(struct drawing *drawing, const char *name, sim_time ns)
{
	put_setting(drawing, (struct setting){.name = name, .type = SETTING_LENGTH, .whole = ns});
}

void put_nodes(struct drawing *drawing, const char *name, uint64_t nodes)
{
	assert(nodes != 0);
	put_setting(drawing, (struct setting){.name = name, .type = SETTING_NODES, .nodes = nodes});
}

void put_group(struct drawing *drawing, const char *name, uint64_t nodes)
{
	assert(nodes != 0);
	put_setting(drawing, (struct setting){.name = name, .type = SETTING_GROUP, .nodes = nodes});
}

void put_whom(struct drawing *drawing, const char *name)
{
	if (drawing->has_leader && draw_chance(drawing, .4)) {
		put_word(drawing, name, "leader");
	} else {
		put_nodes(drawing, name, draw_chance(drawing, .5) ? draw_nodes(drawing, 1) : draw_some_nodes(drawing));
	}
}

void put_window(struct drawing *drawing)
{
	sim_time from_ns = draw_time(drawing, .9 * (double)drawing->span_ns);
	put_moment(drawing, "from", from_ns);
	put_moment(drawing, "until", from_ns + draw_time(drawing, (double)(drawing->span_ns - from_ns)));
}

static const char *draw_choice(struct drawing *drawing, const char *choices)
{
	const uint32_t n = 1 + (uint32_t)text_count(choices, '|');
	for (uint32_t i = draw_below(drawing, n); i > 0; i--) {
		choices = strchr(choices, '|') + 1;
	}
	return choices;
}

/* A whole number of any order of magnitude. If the range has an upper end of practical size, high numbers only cost time. */
static int64_t draw_whole(struct drawing *drawing, const struct param *param)
{
	unsigned n_magnitudes = param->max <= 1e6 ? 7 : 20;
	double share = random_unit(&drawing->stream);
	double value = param->min + share * (double)(UINT64_C(1) << draw_below(drawing, n_magnitudes));
	return (int64_t)(value < param->max ? value : param->max);
}

static void put_param(struct drawing *drawing, const struct param *param)
{
	const char *name = param->name;
	bool required = (param->flags & PARAM_REQUIRED) != 0;
	if ((param->flags & PARAM_CLIENTS) != 0) {
		put_setting(drawing,
			(struct setting){.name = name, .type = SETTING_ENTRY, .word = drawing->has_clients ? "client 0" : "0"});
	} else if (param->kind == PARAM_NODES) {
		put_nodes(drawing, name, draw_some_nodes(drawing));
	} else if (param->kind == PARAM_GROUPS) { /* they may overlap */
		put_group(drawing, name, draw_some_nodes(drawing));
		put_group(drawing, name, draw_some_nodes(drawing));
	} else if (param->kind == PARAM_BOOL) {
		put_word(drawing, name, draw_choice(drawing, "on|on|off"));
	} else if (param->kind == PARAM_CHOICE) {
		put_word(drawing, name, draw_choice(drawing, param->choices));
	} else if (param->kind == PARAM_INT && strcmp(name, "view") == 0) {
		put_whole(drawing, name, draw_below(drawing, 4));
	} else if (param->kind == PARAM_INT && (required || param->min < param->max)) {
		put_whole(drawing, name, param->min < param->max ? draw_whole(drawing, param) : 1 + draw_below(drawing, 8));
	} else if (param->kind == PARAM_REAL && (required || (param->min == 0 && param->max == 1))) {
		put_real(drawing, name, param->min + (1 + draw_below(drawing, 6)) / 10.);
	} else if (param->kind == PARAM_DURATION) {
		put_length(drawing, name, draw_paces(drawing, 1));
	}
}

void put_from_table(struct drawing *drawing, const struct param *params, size_t common_size)
{
	for (const struct param *param = params; param != NULL && param->name != NULL; param++) {
		if (param->offset >= common_size && ((param->flags & PARAM_REQUIRED) != 0 || draw_chance(drawing, .5))) {
			put_param(drawing, param);
		}
	}
}

sim_time draw_time(struct drawing *drawing, double most_ns)
{
	sim_time unit = most_ns < 10. * MILLISECOND ? MICROSECOND : MILLISECOND;
	double n = most_ns / (double)unit;
	if (n < 1) {
		return unit;
	}
	return unit * (1 + (sim_time)random_below(&drawing->stream, n < 1e10 ? (uint64_t)n : UINT64_C(10000000000)));
}

sim_time draw_paces(struct drawing *drawing, double most)
{
	return draw_time(drawing, most * (double)drawing->pace_ns);
}

sim_time round_time(double ns)
{
	sim_time unit = MICROSECOND;
	ns = ns < 1e17 ? ns : 1e17;
	while (ns >= 1000. * (double)unit) {
		unit *= 10;
	}
	return ns < MICROSECOND ? MICROSECOND : unit * (sim_time)(ns / (double)unit + .5);
}

uint64_t draw_everyone(const struct drawing *drawing)
{
	assert(drawing->n_validators >= 1 && drawing->n_validators <= DRAWN_VALIDATORS_MAX);
	return UINT64_MAX >> (64 - drawing->n_validators);
}

uint32_t draw_bit(struct drawing *drawing, uint64_t bits)
{
	assert(bits != 0);
	for (uint32_t i = draw_below(drawing, (uint32_t)__builtin_popcountll(bits)); i > 0; i--) {
		bits &= bits - 1;
	}
	return (uint32_t)__builtin_ctzll(bits);
}

uint64_t draw_nodes(struct drawing *drawing, uint32_t n)
{
	uint64_t nodes = 0;
	while (n-- > 0) {
		nodes |= UINT64_C(1) << draw_bit(drawing, draw_everyone(drawing) & ~nodes);
	}
	return nodes;
}

uint64_t draw_some_nodes(struct drawing *drawing)
{
	uint32_t n = drawing->n_validators;
	return draw_nodes(drawing, n < 2 ? n : 1 + draw_below(drawing, n - 1));
}
