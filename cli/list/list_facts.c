#include "list_facts.h"

#include "base/json.h"
#include "base/list_search.h"
#include "base/note_list.h"
#include "protocols/protocol.h"
#include "scenarios/parts.h"
#include "scenarios/scenario.h"
#include "workloads/workload.h"

#include <string.h>

void list_facts(void)
{
	printf("facts\n\n  a plugin declares `needs THING` or `offers THING`, and works only in a scenario that offers "
		   "all that it needs; these are the things, each with the key that decides whether it is offered\n\n");
	for (const struct fact_thing *thing = fact_things; thing->name != NULL; thing++) {
		printf("  %-32s  depends on `%s`\n", thing->name, thing->holder);
	}
	printf("\n  a plugin may also declare these traits, which tell synod how it behaves; `synod list NAME --json` "
		   "prints those of one plugin\n\n");
	for (const struct fact_trait *trait = fact_traits; trait->name != NULL; trait++) {
		printf("  %-32s  %s\n", trait->name, trait->meaning);
	}
	printf("\n");
}

#define ENTRIES_MAX 64

/* A line of the output. */
struct entries {
	const char *label, *json_name;
	const char *all[ENTRIES_MAX];
	size_t n;
};

enum { LINE_WORKS = FACT_TRAIT + 1, LINE_MAY_WORK, LINES };

struct description {
	struct entries lines[LINES]; /* first by the verbs of facts */
	struct arena arena;
};

static void add_entry(struct entries *entries, const char *text)
{
	if (entries->n < ENTRIES_MAX && !texts_have(entries->all, entries->n, text)) {
		entries->all[entries->n++] = text;
	}
}

/* A fact that always holds makes the same one with a condition redundant. */
static void add_fact(void *context, const struct plugin *owner, const struct fact *fact)
{
	struct description *description = context;
	struct entries *entries = &description->lines[fact->verb];
	const char *name = fact->thing == NULL ? fact->phrase : fact->thing->name;
	if (texts_have(entries->all, entries->n, name)) {
		return;
	}
	char text[2 * FACT_PHRASE_MAX + 8];
	snprintf(text, sizeof(text), "%s%s%s", name, fact->condition[0] == '\0' ? "" : " if ", fact->condition);
	add_entry(entries, arena_strdup(&description->arena, text));
}

/* The workload as a scenario that only names it completes it. It has no settings if it needs some. The scenarios are kept
 * until the program ends, since each entry of a list asks for all workloads. */
static struct plugin_value default_workload(size_t i)
{
	static struct scenario_file *files[PLUGINS_MAX];
	const struct plugin *plugin = workload_registry.plugins[i];
	if (files[i] == NULL) {
		char text[200];
		int n = snprintf(text, sizeof(text), "validators: 7\nprotocol: none\nworkload: %s\n", plugin->name);
		struct diagnostics *diagnostics = diagnostics_create();
		files[i] = scenario_parse(text, (size_t)n, "list", ".", NULL, 0, diagnostics);
		diagnostics_destroy(diagnostics);
	}
	return files[i] == NULL ? (struct plugin_value){plugin, NULL} : scenario_point(files[i], 0)->workload;
}

static void add_workloads(struct description *description, const struct registry *registry, const struct plugin *plugin)
{
	struct plugin_value value = {plugin, NULL};
	if (registry != &protocol_registry) { /* the defaults of a protocol are complete only with a network */
		value = part_by_default(plugin, &description->arena);
	}
	for (size_t i = 0; workload_registry.plugins[i] != NULL; i++) {
		const struct plugin_value usual = default_workload(i), any = {workload_registry.plugins[i], NULL};
		if (part_fits_workload(registry, &value, &usual)) {
			add_entry(&description->lines[LINE_WORKS], any.plugin->name);
		} else if (part_fits_workload(registry, &value, &any)) {
			add_entry(&description->lines[LINE_MAY_WORK], any.plugin->name);
		}
	}
}

static struct description describe(const struct registry *registry, const struct plugin *plugin)
{
	struct description description = {
		.lines = {
			[FACT_NEED] = {"needs", "needs"},
			[FACT_OFFER] = {"offers", "offers"},
			[FACT_TRAIT] = {"traits", "traits"},
			[LINE_WORKS] = {"works with", "works_with"},
			[LINE_MAY_WORK] = {"works with other settings of", "works_with_other_settings_of"},
		}};
	part_visit(registry, &(struct plugin_value){plugin, NULL}, &(struct fact_visitor){add_fact, &description});
	if (part_kind_of(registry) != NULL && registry != &workload_registry) {
		add_workloads(&description, registry, plugin);
	}
	return description;
}

/* Prints one alternative of a condition, which is a comparison of a key or a sentence on facts. */
static void print_alternative(const char *text)
{
	char key[100], sign[3], values[100];
	if (sscanf(text, "%99s %2[!=>] %99[^\n]", key, sign, values) != 3) {
		char words[300];
		part_condition_words(text, words, sizeof(words));
		fputs(words, stdout);
	} else if (strcmp(values, sign[0] == '=' ? "some" : "none") == 0) {
		printf("`%s` is set", key);
	} else if (sign[0] == '>') {
		printf("`%s` is above %s", key, values);
	} else {
		printf("`%s` is %s`", key, sign[0] == '!' ? "not " : "");
		for (const char *at = values; *at != '\0'; at++) {
			fputs(*at == '|' ? "` or `" : (char[]){*at, '\0'}, stdout);
		}
		putchar('`');
	}
}

void list_condition(const char *condition)
{
	for (const char *end; (end = strstr(condition, " or ")) != NULL; condition = end + strlen(" or ")) {
		print_alternative(PHRASE("%.*s", (int)(end - condition), condition));
		fputs(", or if ", stdout);
	}
	print_alternative(condition);
}

/* Prints the first `n` characters of an entry. Some needs have names that only the authors of plugins know. */
static void print_name(const char *entry, size_t n, bool is_need)
{
	static const char *const needs[][2] = {{"numbers", "numeric values"}, {"vectors", "values that are vectors"},
		{"single values", "values that are not vectors"},
		{"point predictions", "predictions that are not probabilities"},
		{"shared reports", "a protocol that collects the reports"},
		{"an exchange", "a peer-to-peer protocol such as `exchange`"}, {"direct messages", "a network without gossip"},
		{"a model", "a trained model"}};
	for (size_t i = 0; is_need && i < sizeof(needs) / sizeof(*needs); i++) {
		if (strlen(needs[i][0]) == n && strncmp(entry, needs[i][0], n) == 0) {
			fputs(needs[i][1], stdout);
			return;
		}
	}
	printf("%.*s", (int)n, entry);
}

static const char *condition_of(const char *entry)
{
	const char *condition = strstr(entry, " if ");
	return condition == NULL ? "" : condition + strlen(" if ");
}

/* Prints the entries that have this condition in a line of their own. */
static void print_entries(const struct entries *line, const char *condition, bool is_need)
{
	const bool begins_with_condition = is_need && condition[0] != '\0';
	if (begins_with_condition) {
		fputs("    if ", stdout);
		list_condition(condition);
	}
	size_t n_printed = 0;
	for (size_t i = 0; i < line->n; i++) {
		const char *entry = line->all[i];
		if (strcmp(condition_of(entry), condition) != 0) {
			continue;
		}
		fputs(
			n_printed++ == 0 ? PHRASE("%s%s: ", begins_with_condition ? ", it " : "    ", line->label) : ", ", stdout);
		print_name(entry, condition[0] == '\0' ? strlen(entry) : (size_t)(strstr(entry, " if ") - entry), is_need);
	}
	if (condition[0] != '\0' && !begins_with_condition) {
		fputs(", but only if ", stdout);
		list_condition(condition);
	}
	fputs(n_printed > 0 ? "\n" : "", stdout);
}

static void print_line(const struct entries *line, bool is_need)
{
	print_entries(line, "", is_need);
	for (size_t i = 0; i < line->n; i++) {
		const char *condition = condition_of(line->all[i]);
		bool is_new = condition[0] != '\0';
		for (size_t k = 0; k < i; k++) {
			is_new &= strcmp(condition_of(line->all[k]), condition) != 0;
		}
		if (is_new) {
			print_entries(line, condition, is_need);
		}
	}
}

void list_facts_of(const struct registry *registry, const struct plugin *plugin, enum fact_lines which)
{
	struct description description = describe(registry, plugin);
	for (const struct entries *line = description.lines; line < description.lines + LINES; line++) {
		const bool is_property = line == &description.lines[FACT_OFFER] || line == &description.lines[FACT_TRAIT];
		if (is_property != (which == FACT_LINES_PROPERTIES)) {
			continue;
		}
		if (line == &description.lines[LINE_WORKS] && line->n > 0 && workload_registry.plugins[line->n] == NULL) {
			printf("    %s: all workloads\n", line->label);
			continue;
		}
		print_line(line, line == &description.lines[FACT_NEED]);
	}
	arena_finish(&description.arena);
}

void list_facts_json(struct json *json, const struct registry *registry, const struct plugin *plugin)
{
	struct description description = describe(registry, plugin);
	for (const struct entries *line = description.lines; line < description.lines + LINES; line++) {
		if (line->n > 0) {
			json_texts(json, line->json_name, line->all, line->n);
		}
	}
	arena_finish(&description.arena);
}
