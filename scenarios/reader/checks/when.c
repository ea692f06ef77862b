#include "when.h"

#include "lint.h"
#include "needs.h"

#include "base/note_list.h"
#include "base/param_kind.h"
#include "base/text_wrap.h"
#include "protocols/questions.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

struct judge {
	const struct scenario *scenario;
	enum { KEYS_AS_SET, KEYS_ALL_HOLD, KEYS_NONE_HOLDS } keys; /* how conditions on keys are judged */
};

/* The parameter at a dotted path below a table. */
static struct found_param find_param(const struct param *table, const void *settings, const char *path)
{
	for (const struct param *param = table; param && param->name; param++) {
		size_t n = strlen(param->name);
		const void *at = (const char *)settings + param->offset;
		if (strncmp(param->name, path, n) != 0 || param->kind == PARAM_NAMES) {
			continue;
		}
		if (!path[n]) {
			return (struct found_param){.param = param, .at = at};
		}
		const struct plugin_value *value = at;
		if (path[n] == '.' && param->kind == PARAM_PLUGIN && value->plugin && value->settings) {
			return find_param(value->plugin->params, value->settings, path + n + 1);
		}
	}
	return (struct found_param){.param = NULL};
}

struct found_param when_find(const struct scenario *scenario, const struct param *table, const void *settings,
	const struct key_path *path, const char *name)
{
	struct found_param found = find_param(table, settings, name);
	if (found.param && path) {
		const struct key_path at = {path, name, 0};
		snprintf(found.path, sizeof(found.path), "%s", path_text(&at).text);
		return found;
	}
	found = find_param(scenario_params, scenario, name);
	snprintf(found.path, sizeof(found.path), "%s", name);
	return found;
}

/* A value as conditions (`when`) spell it. */
static void print_compared(const struct found_param *found, struct text *out)
{
	enum param_storage storage = param_kinds[found->param->kind].storage;
	if (storage == STORED_PLUGIN) {
		const struct plugin_value *value = found->at;
		text_add(out, value->plugin ? value->plugin->name : "none");
	} else if (found->param->kind == PARAM_PLUGINS) {
		text_add(out, ((const struct plugin_list *)found->at)->n ? "some" : "none");
	} else if (storage == STORED_TABLE) {
		text_add(out, *(const void *const *)found->at ? "some" : "none");
	} else {
		print_value(out, found->param, NULL, found->at);
		text_add(out, out->n ? "" : "none");
	}
}

/* Is the text one of "a|b|c"? Of a list, is any entry? */
static bool names_one_of(const char *text, const char *words)
{
	char link[100];
	if (*text != '[') {
		return is_one_of(text, words);
	}
	for (const char *at = text + 1; *at; at += strspn(at, ", ]")) {
		size_t n = strcspn(at, ",]");
		snprintf(link, sizeof(link), "%.*s", (int)n, at);
		if (is_one_of(link, words)) {
			return true;
		}
		at += n;
	}
	return false;
}

/* A condition on facts: "a part reads stakes", "no part knows the truth" or "the workload offers clients". */
struct fact_condition {
	char article[4], subject[20];
	const char *phrase; /* NULL: the condition has another form */
};

static struct fact_condition fact_condition_of(const char *when)
{
	struct fact_condition condition = {.phrase = NULL};
	int n = 0;
	if (sscanf(when, "%3[a-z]%*[ ]%19[a-z] %n", condition.article, condition.subject, &n) == 2 && n > 0) {
		condition.phrase = when + n;
	}
	return condition;
}

void part_condition_words(const char *condition, char *out, size_t size)
{
	static const struct {
		const char *start, *words;
	} forms[] = {
		{"the workload offers ", "the workload has "},
		{"no part offers a ", "the scenario has no "},
		{"no part offers ", "the scenario has no "},
		{"a part offers ", "some plugin in the scenario provides "},
		{"a part reads ", "some plugin in the scenario uses "},
		{"no part ", "no plugin in the scenario "},
	};
	for (size_t i = 0; i < sizeof(forms) / sizeof(forms[0]); i++) {
		const size_t length = strlen(forms[i].start);
		if (strncmp(condition, forms[i].start, length) == 0) {
			snprintf(out, size, "%s%s", forms[i].words, condition + length);
			return;
		}
	}
	snprintf(out, size, "%s", condition);
}

static bool is_subject(const struct fact_condition *condition, const struct part_kind *kind)
{
	return !strcmp(condition->subject, "part") || !strcmp(condition->subject, kind->key);
}

static bool fact_condition_holds(const struct scenario *scenario, const struct fact_condition *condition)
{
	bool any = false;
	for (struct scenario_part part = {0}; !any && part_next(scenario, &part);) {
		any = is_subject(condition, part.kind) && part_has(part.kind->registry, &part.value, condition->phrase);
	}
	return any != !strcmp(condition->article, "no");
}

static void keep_condition(void *condition, const struct plugin *owner, const struct fact *fact)
{
	memcpy(condition, fact->condition, FACT_PHRASE_MAX);
}

/* Adds the plugin's name, and the condition under which it declares the fact. */
static void add_meant_plugin(struct text *out, const struct plugin *plugin, const char *phrase)
{
	char condition[FACT_PHRASE_MAX] = "";
	facts_visit(&(struct plugin_value){plugin, NULL}, &(struct fact_visitor){keep_condition, condition, phrase});
	text_add(out, PHRASE("`%s`", plugin->name));
	text_add(out, *condition ? PHRASE(" (with %s)", condition) : "");
}

void when_add_plugins(struct text *out, const char *when)
{
	const struct fact_condition condition = fact_condition_of(when ? when : "");
	const char *lead = !strcmp(condition.article, "no") ? ". This condition can fail if " : ". This is the case if ";
	for (const struct part_kind *kind = part_kinds; condition.phrase && !strstr(when, " or ") && kind->key; kind++) {
		size_t n = 0;
		for (const struct plugin *const *plugin = kind->registry->plugins; *plugin && is_subject(&condition, kind);
			 plugin++) {
			if (!part_has(kind->registry, &(struct plugin_value){*plugin, NULL}, condition.phrase)) {
				continue;
			}
			if (n++ == 0) {
				text_add(out, PHRASE("%s`%s` is ", lead, kind->key));
				lead = ", or if ";
			} else {
				text_add(out, " or ");
			}
			add_meant_plugin(out, *plugin, condition.phrase);
		}
	}
}

/* Does `KEY OP VALUES` or a condition on facts hold? `out` says it in words, "`protocol.reads` is `lease`". */
static bool condition_holds(const struct judge *judge, const struct param *table, const void *settings,
	const struct key_path *path, const char *when, char *out, size_t size)
{
	const struct fact_condition on_facts = fact_condition_of(when);
	if (on_facts.phrase) {
		part_condition_words(when, out, size);
		return fact_condition_holds(judge->scenario, &on_facts);
	}
	if (judge->keys != KEYS_AS_SET) {
		return judge->keys == KEYS_ALL_HOLD;
	}
	char key[100], op[3], values[100];
	int n = sscanf(when, "%99s %2s %99[^\n]", key, op, values);
	assert(n == 3);
	struct found_param found = when_find(judge->scenario, table, settings, path, key);
	const char *words = !strcmp(op, "=") ? "is" : !strcmp(op, "!=") ? "is not" : "is above";
	const char *quote = isdigit((unsigned char)*values) ? "" : "`";
	snprintf(out, size, "`%s` %s", found.path, words);
	for (const char *value = values; *value != '\0'; value += *value == '|') {
		const size_t length = strcspn(value, "|");
		text_append(out, size, "%s %s%.*s%s", value == values ? "" : " or", quote, (int)length, value, quote);
		value += length;
	}
	if (protocol_meets(&judge->scenario->protocol, when)) {
		return true;
	}
	if (!found.param) { /* a missing parameter has no value */
		return !strcmp(op, "!=");
	}
	if (*op == '>') {
		double number = 0;
		return param_number(found.param->kind, found.at, &number) && number > strtod(values, NULL);
	}
	struct text text = {0};
	print_compared(&found, &text);
	bool same = names_one_of(text.bytes, values);
	text_free(&text);
	return same == !strcmp(op, "=");
}

#define OR " or "

/* Does one of the conditions hold that " or " separates? */
static bool any_holds(const struct judge *judge, const struct param *table, const void *settings,
	const struct key_path *path, const char *when, char *out, size_t size)
{
	char one[200];
	bool any = false;
	for (size_t n = 0; when != NULL; n = strlen(out)) {
		const char *end = strstr(when, OR);
		snprintf(one, sizeof(one), "%.*s", end ? (int)(end - when) : (int)strlen(when), when);
		n += (size_t)snprintf(out + n, size - n, "%s", n > 0 ? ", or if " : "");
		any |= condition_holds(judge, table, settings, path, one, out + n, size - n);
		when = end ? end + strlen(OR) : NULL;
	}
	return any;
}

bool when_holds(const struct scenario *scenario, const struct param *table, const void *settings,
	const struct key_path *path, const char *when, char *out, size_t size)
{
	return any_holds(&(struct judge){scenario, KEYS_AS_SET}, table, settings, path, when, out, size);
}

bool lint_has_effect(const struct scenario *scenario, const struct plugin_value *part, const struct param *param)
{
	char words[400];
	const struct key_path path = {NULL, part->plugin->name, 0};
	return param->when == NULL ||
		when_holds(scenario, part->plugin->params, part->settings, &path, param->when, words, sizeof(words));
}

bool workload_lets_act(const struct plugin_value *workload, const struct param *param)
{
	char words[400] = "";
	const struct judge judge = {.scenario = &(struct scenario){.workload = *workload},
		.keys = (param->flags & PARAM_LAST_BY_HAND) != 0 ? KEYS_NONE_HOLDS : KEYS_ALL_HOLD};
	return param->when == NULL || any_holds(&judge, NULL, NULL, NULL, param->when, words, sizeof(words));
}
