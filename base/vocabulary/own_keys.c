#include "base/own_keys.h"

#include "base/param_kind.h"
#include "base/text_split.h"
#include "sim/arena.h"

#include <assert.h>
#include <string.h>

#define PREFIX "synod_"

#define OF_PROGRAMS "kind|command|name|patience|log|keep|"
/* The reader of scenarios takes `type` for `kind`, and `data`, `columns` and `form` for those of a table. */
#define OF_RULES OF_PROGRAMS "type|data|columns|form|begin|binary|parameters|context|"

const char *own_keys_reserved(const char *role)
{
	static const struct {
		const char *role, *keys;
	} lists[] = {
		{"scorer", OF_RULES "threshold|cost|cost_per_report|kpis|trials|order"},
		{"aggregator", OF_RULES "faulty|before|s|norm|cost|kpis|trials|by_stake|order"},
		{"attacks",
			OF_RULES "fraction|count|nodes|from|until|lasts|confidence|lowest|highest|within|heard_by|about|"
					 "from_round|until_round|ramp"},
		{"rewards",
			OF_RULES "pool|sessions|epochs|epoch|work|consistency|outliers|limit|exclude|funds|stake|slash|"
					 "claim_epochs|pause|claims|plan|answers"},
		{"membership", OF_RULES "members|every|minimum|votes|order|seats|floor"},
		{"predictor", OF_PROGRAMS "train|shards|label_noise|drift|retrain|retrain_at|cost|batch|raw|classifier|file"},
	};
	for (size_t i = 0; i < sizeof(lists) / sizeof(lists[0]); i++) {
		if (strcmp(lists[i].role, role) == 0) {
			return lists[i].keys;
		}
	}
	return "";
}

bool param_yields(const struct param *param, const char *reserved)
{
	return (param->flags & PARAM_YIELDS) != 0 || !text_has_part(reserved, "|", param->name);
}

static const char *with_prefix_at(struct arena *arena, const char *text, size_t at)
{
	assert(at <= strlen(text));
	const size_t n_prefix = strlen(PREFIX), n_rest = strlen(text + at) + 1;
	char *longer = arena_alloc(arena, at + n_prefix + n_rest);
	memcpy(longer, text, at);
	memcpy(longer + at, PREFIX, n_prefix + 1);
	memcpy(longer + at + n_prefix, text + at, n_rest);
	return longer;
}

/* Does a condition on this key begin at `text`, as in "about = model"? */
static bool is_condition_on(const char *text, const char *name)
{
	const size_t n = strlen(name);
	return strncmp(text, name, n) == 0 && text[n] == ' ' && strspn(text + n + 1, "=!>") > 0;
}

/* Facts have conditions on their parameter, which must not read the user's value. */
static const char *facts_with_prefix(struct arena *arena, const char *facts, const char *name)
{
	for (size_t at = 0; facts != NULL && facts[at] != '\0'; at++) {
		if (facts[at] == ' ' && is_condition_on(facts + at + 1, name)) {
			facts = with_prefix_at(arena, facts, at + 1);
		}
	}
	return facts;
}

struct param param_renamed(struct arena *arena, const struct param *param, const struct param *taken)
{
	struct param renamed = *param;
	while (param_find(taken, renamed.name) != NULL) {
		renamed.facts = facts_with_prefix(arena, renamed.facts, renamed.name);
		renamed.name = with_prefix_at(arena, renamed.name, 0);
	}
	return renamed;
}

/* A parameter that has the name of a type, and its kind and range. NULL: there is no such type. */
static const struct param *param_of_type(const char *type)
{
	static const struct param types[] = {{"real", PARAM_REAL, RANGE(-1e300, 1e300)},
		{"integer", PARAM_INT, RANGE(-0x1p53, 0x1p53)}, {"boolean", PARAM_BOOL}, {"text", PARAM_STRING}, PARAM_END};
	return type == NULL ? NULL : param_find(types, type);
}

bool own_key_has_type(const char *type)
{
	return param_of_type(type) != NULL;
}

bool own_key_add(
	struct arena *arena, struct param *table, const char *name, const char *type, size_t offset, const char *reserved)
{
	assert(own_key_has_type(type));
	const struct param *namesake = param_find(table, name);
	if (namesake != NULL && !param_yields(namesake, reserved)) {
		return false;
	}
	if (namesake != NULL) {
		table[namesake - table] = param_renamed(arena, namesake, table);
	}
	while (table->name != NULL) {
		table++;
	}
	*table = *param_of_type(type);
	table->name = arena_strdup(arena, name);
	table->flags = PARAM_REQUIRED;
	table->offset = offset;
	table->help = "a parameter of the program";
	return true;
}

void own_keys_write(struct json *json, const struct param *table, const void *settings, size_t first)
{
	json_begin(json, "parameters", '{');
	for (const struct param *param = table; param->name != NULL; param++) {
		if (param->offset < first) {
			continue;
		}
		const union own_value *value = (const void *)((const char *)settings + param->offset);
		if (param->kind == PARAM_REAL) {
			json_number(json, param->name, value->real);
		} else if (param->kind == PARAM_INT) {
			json_whole(json, param->name, value->integer);
		} else if (param->kind == PARAM_BOOL) {
			json_formatted(json, param->name, value->flag ? "true" : "false");
		} else {
			json_text(json, param->name, value->text);
		}
	}
	json_end(json, '}');
}
