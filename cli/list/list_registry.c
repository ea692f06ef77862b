#include "list_registry.h"

#include "list_brief.h"
#include "list_facts.h"
#include "references.h"

#include "attacks/own_params.h"
#include "attacks/choose.h"
#include "protocols/protocol.h"
#include "scenarios/scenario.h"
#include "base/param_kind.h"
#include "base/text.h"

#include <math.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#define BRIEF_FROM 8 /* longer lists are brief on a terminal */

const char *list_kind_name(const struct param *param)
{
	return param->kind == PARAM_CHOICE                                 ? param->choices
		: param->kind == PARAM_PLUGIN                                  ? param->registry->sort
		: param->kind == PARAM_NAMES && param->words != NULL           ? "list of"
		: param->kind == PARAM_NODES && (param->flags & PARAM_CLIENTS) ? "list of validators and clients"
		: (param->flags & PARAM_HALVES)                                ? "list of validators|all|half|other-half"
																	   : param_kinds[param->kind].listed;
}

/* Does the kind consist of durations? */
static bool has_durations(enum param_kind kind)
{
	return kind == PARAM_DURATION ||
		(param_kinds[kind].storage >= STORED_PAIR && param_kinds[kind].element == PARAM_DURATION);
}

/* Formats a bound: durations in ms or s, other values unchanged. */
static void format_bound(const struct param *param, double value, char text[48])
{
	if (has_durations(param->kind)) {
		double size = fabs(value);
		if (size >= 1e9 || size == 0) {
			snprintf(text, 48, "%.15g s", value / 1e9);
		} else if (size >= 1e6) {
			snprintf(text, 48, "%g ms", value / 1e6);
		} else if (size >= 1e3) {
			snprintf(text, 48, "%g us", value / 1e3);
		} else {
			snprintf(text, 48, "%g ns", value);
		}
	} else {
		snprintf(text, 48, param->kind == PARAM_INT ? "%.15g" : "%g", value);
	}
}

/* Prints the range, unless it only excludes negative numbers. */
static void print_range(const struct param *param)
{
	bool open = (param->flags & PARAM_EXCLUDE_MIN) != 0;
	bool has_top = param->max > param->min && param->max < 9e18;
	char min[48], max[48];
	format_bound(param, param->min, min);
	format_bound(param, param->max, max);
	if (has_top) {
		printf(", %s%s to %s", open ? "above " : "", min, max);
	} else if (open) {
		printf(", above %s", min);
	} else if (param->min != 0 && param->min > -1e299) {
		printf(", at least %s", min);
	}
}

enum keys { KEYS_ALL, KEYS_COMMON, KEYS_OWN };

struct built_in {
	const struct param *param;
	const char *entry, *indent;
};

/* Prints the reference of a built-in table, such as `matrix: aws`. */
static bool print_built_in(const void *of, const char *what)
{
	const struct built_in *table = of;
	size_t n = strlen(table->param->name);
	if (strncmp(what, table->param->name, n) == 0 && strncmp(what + n, ": ", 2) == 0) {
		printf("%s%-20s   source of %s: ", table->indent, "", what + n + 2);
		reference_print_line(table->entry, stdout);
		printf("\n");
	}
	return false;
}

/* Keys such as `sweep` and `caption` have readers of their own. Their kind is only a placeholder, so their help has to
 * describe their form. */
static bool has_own_form(const struct param *param)
{
	const struct param *key = param_find(scenario_params, param->name);
	return key != NULL && key->help == param->help && key->kind == PARAM_NAMES && key->words == NULL;
}

/* Explains a timer whose `auto` depends on the network. */
static void print_auto_delays(const struct param *param)
{
	char least[2][48];
	format_bound(param, (double)param->auto_min_ns[0], least[0]);
	format_bound(param, (double)param->auto_min_ns[1], least[1]);
	if (param->kind == PARAM_DURATION_RANGE) {
		printf(". With `auto`, the range is %g to %g message delays plus transmission time, but at least %s to %s",
			param->auto_delays[0], param->auto_delays[1], least[0], least[1]);
	} else {
		printf(
			". `auto` is %g message delays plus transmission time, but at least %s", param->auto_delays[0], least[0]);
	}
	printf(". A message delay is the 99.9th percentile of the one-way latency, plus processing time");
}

/* `known`: parameters that are left out, since they were printed before; NULL: none. */
static void print_params(const struct param *params, enum keys which, const struct param *known, const char *indent)
{
	for (; params != NULL && params->name != NULL; params++) {
		if ((known != NULL && param_find(known, params->name) != NULL) ||
			(which != KEYS_ALL && attack_param_is_own(params) != (which == KEYS_OWN))) {
			continue;
		}
		printf("%s%-20s %s%s\n", indent, params->name, strlen(params->name) < 20 ? "" : " ", params->help);
		if (has_own_form(params)) {
			continue;
		}
		printf("%s%-20s   %s", indent, "", list_kind_name(params));
		if (params->each != 0) {
			printf(", or a list or distribution with a value for each validator");
		} else if (params->kind == PARAM_NUMBERS && params->registry != NULL) {
			printf(", or a distribution");
		}
		for (size_t i = 0; params->words != NULL && params->words(i) != NULL; i++) {
			printf("%s %s", i == 0 ? "" : ",", params->words(i));
		}
		print_range(params);
		if (params->unit != NULL && params->unit[0] != '\0' && !has_durations(params->kind) &&
			params->kind != PARAM_BYTES) {
			printf(", %s", params->unit);
		}
		struct param_word word;
		for (size_t i = 0; (word = param_word(params, i)).words != NULL; i++) {
			if (strcmp(word.words, "auto") != 0 && strcmp(word.words, "none") != 0) { /* the help text explains these
																					   * words */
				printf(", or %.*s", (int)strcspn(word.words, "|"), word.words);
			}
		}
		if ((params->flags & PARAM_REQUIRED) != 0) {
			printf("; required");
		} else if (params->fallback != NULL && params->fallback[0] != '\0') {
			printf("; default %s", params->fallback);
		}
		if (params->when != NULL) {
			/* A single fault may also have a length, but no default. */
			const bool is_length = strcmp(params->name, "lasts") == 0;
			fputs(is_length ? " if " : "; used only if ", stdout);
			list_condition(params->when);
			fputs(is_length ? ", otherwise none" : "", stdout);
		}
		if ((params->flags & PARAM_AUTO) != 0 && params->auto_delays[0] > 0) {
			print_auto_delays(params);
		}
		printf("\n");
		if (params->own_default != NULL) {
			printf("%s%-20s   This is not the common default: %s.\n", indent, "", params->own_default);
		}
		struct built_in table = {.param = params, .indent = indent};
		for (size_t i = 0; params->builtin != NULL && (table.entry = reference_entry(i)) != NULL; i++) {
			reference_any(table.entry, print_built_in, &table);
		}
	}
}

/* Prints a protocol's messages with their fields, which traces show and rules match. */
static void print_messages(const struct protocol *protocol)
{
	bool is_script = protocol->plugin.from_file != NULL;
	printf("\n    messages and their fields\n");
	for (size_t i = 0; protocol->message_names[i] != NULL; i++) {
		const struct message_format *format = message_format_of(protocol->messages, MESSAGE_PROTOCOL + (unsigned)i);
		printf("    %-20s ", protocol->message_names[i]);
		if (is_script && format != NULL && format->fields == message_no_fields) {
			printf("added by synod: the disk reports that a write of `stored` is complete\n");
			continue;
		}
		for (size_t k = 0; format != NULL && format->fields[k].name != NULL; k++) {
			printf("%s%s", k == 0 ? "" : ", ", format->fields[k].name);
			if (!is_script || format->fields[k].type != FIELD_NUMBER) { /* a script's other fields hold any value */
				printf(" (%s)", field_type_name(&format->fields[k]));
			}
		}
		printf("%s\n", format == NULL ? "not described" : format->fields[0].name == NULL ? "none" : "");
	}
}

static bool is_same(const void *name, const char *what)
{
	return strcmp(name, what) == 0;
}

static void print_sources(const struct registry *registry, const struct plugin *plugin)
{
	char name[200];
	snprintf(name, sizeof(name), "%s %s", registry->sort, plugin->name);
	const char *entry;
	for (size_t i = 0; (entry = reference_entry(i)) != NULL; i++) {
		if (reference_any(entry, is_same, name)) {
			printf("    source: ");
			reference_print_line(entry, stdout);
			printf("\n");
		}
	}
}

/* Offers and traits concern the authors of other plugins, so they are left out at a terminal. */
static void print_properties(const struct registry *registry, const struct plugin *plugin)
{
	if (!isatty(STDOUT_FILENO)) {
		list_facts_of(registry, plugin, FACT_LINES_PROPERTIES);
	}
}

static void print_plugin(
	const struct registry *registry, const struct plugin *plugin, enum keys which, const struct param *known)
{
	printf("\n  %s: %s\n", plugin->name, plugin->summary);
	if (registry == &attack_registry) {
		printf("    the attacker knows: %s\n", ((const struct attack *)plugin)->knows);
		const char *sealed = attack_knows_sealed((const struct attack *)plugin);
		if (sealed != NULL) {
			printf("    with sealed reports (commit-reveal): %s\n", sealed);
		}
	}
	if (plugin->when != NULL) {
		printf("    has an effect only if ");
		list_condition(plugin->when);
		printf("\n");
	}
	struct arena arena = {0};
	char why[PLUGIN_WHY];
	bool is_shipped = plugin->from_file != NULL && param_find(plugin->params, "file") == NULL;
	const struct plugin *whole = is_shipped ? plugin->from_file(&arena, plugin, NULL, why) : plugin;
	if (whole == NULL) { /* a build without Lua */
		printf("    %s\n", why);
		print_sources(registry, plugin);
		arena_finish(&arena);
		return;
	}
	print_params(whole->params, which, known, "    ");
	list_facts_of(registry, whole, FACT_LINES_CONDITIONS);
	print_sources(registry, plugin);
	if (registry == &protocol_registry && (plugin->from_file == NULL || is_shipped)) {
		print_messages((const struct protocol *)whole);
	}
	print_properties(registry, whole);
	arena_finish(&arena);
}

/* Do the first plugins of the registry share one table, and have the others its parameters as well, besides their own? */
static bool shares_params(const struct registry *registry)
{
	const struct param *first = registry->plugins[0]->params;
	size_t n = 1;
	for (; first != NULL && registry->plugins[n] != NULL; n++) {
		const struct param *other = registry->plugins[n]->params, *param = first;
		while (param->name != NULL && other != NULL && param_find(other, param->name) != NULL &&
			strcmp(param_find(other, param->name)->help, param->help) == 0) {
			param++;
		}
		if (param->name != NULL) {
			return false;
		}
	}
	return n > 1 && first != NULL && registry->plugins[1]->params == first;
}

/* Prints the requirement of networks that are not fully connected. */
static void print_relaying(void)
{
	printf("\n  every topology except `full` needs either `network.gossip`, which forwards messages, or the protocol "
		   "`exchange`\n");
}

/* The part of a long list that the plugin belongs to: attacks are grouped by target. "": the list has no parts. */
static const char *part_of(const struct registry *registry, size_t i)
{
	const struct attack *attack = (const void *)registry->plugins[i];
	return registry != &attack_registry                                               ? ""
		: attack->poison != NULL                                                      ? "on training"
		: attack_on_predictions(attack)                                               ? "on predictions"
		: attack->tamper != NULL || attack->ignores != NULL || attack->defers != NULL ? "on nodes' messages"
		: attack->omits_votes                                                         ? "on nodes' messages"
		: attack_on_nodes(attack)                                                     ? "on nodes as a whole"
		: attack->misconduct                                                          ? "on a workload's rules"
																					  : "on commands";
}

static bool in_one_part(const struct registry *registry, size_t a, size_t b)
{
	return strcmp(part_of(registry, a), part_of(registry, b)) == 0;
}

static bool begins_part(const struct registry *registry, size_t i)
{
	size_t first = 0;
	while (!in_one_part(registry, first, i)) {
		first++;
	}
	return first == i;
}

/* Prints a long list in the form for terminals. False: the list is short. */
static bool list_briefly(const struct registry *registry)
{
	size_t n = 0;
	while (registry->plugins[n] != NULL) {
		n++;
	}
	if (n <= BRIEF_FROM) {
		return false;
	}
	struct brief_list list = {.name = registry->plural};
	for (size_t i = 0; i < n; i++) {
		brief_add(&list, registry->plugins[i]->name, registry->plugins[i]->summary, part_of(registry, i));
	}
	brief_print(&list);
	return true;
}

static void list_summaries(const struct registry *registry)
{
	for (size_t p = 0; registry->plugins[p] != NULL; p++) {
		const char *part = part_of(registry, p);
		if (begins_part(registry, p)) {
			printf("%s%s%s%s\n\n", p == 0 ? "" : "\n", registry->plural, part[0] == '\0' ? "" : " ", part);
		}
		for (size_t k = p; begins_part(registry, p) && registry->plugins[k] != NULL; k++) {
			if (in_one_part(registry, p, k)) {
				printf("  %-18s  %s\n", registry->plugins[k]->name, registry->plugins[k]->summary);
			}
		}
	}
	printf(
		"\n`synod list NAME` also describes the parameters of an entry, and `synod list %s --long` those of all.\n\n",
		registry->plural);
}

void list_registry(const struct registry *registry, bool is_long)
{
	if (!is_long && isatty(STDOUT_FILENO) && list_briefly(registry)) {
		return;
	}
	if (!is_long && strcmp(registry->plural, "aggregators") == 0) { /* most of their parameters are the same */
		list_summaries(registry);
		return;
	}
	bool attacks = registry == &attack_registry, alike = shares_params(registry);
	printf("%s\n", registry->plural);
	if (strcmp(registry->sort, "topology") == 0) {
		print_relaying();
	}
	if (attacks || alike) {
		printf("\n"
			   "  parameters that all of them have%s\n",
			attacks
				? "; only attacks on predictions and training data have `confidence`, `lowest`, `highest` and `ramp`"
				: "");
		print_params(registry->plugins[0]->params, attacks ? KEYS_COMMON : KEYS_ALL, NULL, "    ");
	}
	for (size_t i = 0; registry->plugins[i] != NULL; i++) {
		if (begins_part(registry, i) && attacks) {
			printf("\n%s %s\n", registry->plural, part_of(registry, i));
		}
		for (size_t k = i; begins_part(registry, i) && registry->plugins[k] != NULL; k++) {
			if (in_one_part(registry, i, k)) {
				print_plugin(registry, registry->plugins[k], attacks ? KEYS_OWN : KEYS_ALL,
					alike && !attacks ? registry->plugins[0]->params : NULL);
			}
		}
	}
	printf("\n");
}

/* Prints " (not consensus)", or nothing. */
static void print_caveat(const struct registry *registry, const struct plugin *plugin)
{
	const struct protocol *protocol = (const void *)plugin;
	if (registry == &protocol_registry && protocol->caveat != NULL) {
		printf(" (%s)", protocol->caveat);
	}
}

void list_names(const struct registry *registry)
{
	for (size_t p = 0; registry->plugins[p] != NULL; p++) {
		if (!begins_part(registry, p)) {
			continue;
		}
		const char *part = part_of(registry, p);
		printf("%-12s %s%s", p == 0 ? registry->plural : "", part, part[0] == '\0' ? "" : ": ");
		for (size_t k = p; registry->plugins[k] != NULL; k++) {
			if (in_one_part(registry, p, k)) {
				printf("%s%s", k == p ? "" : ", ", registry->plugins[k]->name);
				print_caveat(registry, registry->plugins[k]);
			}
		}
		printf("\n");
	}
}

void list_plugin(const struct registry *registry, const struct plugin *plugin)
{
	print_plugin(registry, plugin, KEYS_ALL, NULL);
}

bool list_script(const struct registry *const *registries, size_t n, const char *path, char why[PLUGIN_WHY])
{
	const struct plugin *made = NULL;
	struct arena arena = {0};
	for (size_t r = 0; r < n && made == NULL; r++) {
		bool is_protocol = registries[r] == &protocol_registry;
		char other[PLUGIN_WHY];
		for (const struct plugin *const *base = registries[r]->plugins; *base != NULL; base++) {
			if ((*base)->from_file != NULL && param_find((*base)->params, "file") != NULL) {
				made = (*base)->from_file(&arena, *base, path, is_protocol ? why : other);
			}
		}
		if (made != NULL) {
			printf("%s\n\n  %s: %s\n", registries[r]->plural, excerpt(path).text, made->summary);
			print_params(made->params, KEYS_ALL, NULL, "    ");
			list_facts_of(registries[r], made, FACT_LINES_CONDITIONS);
			if (is_protocol) {
				print_messages((const struct protocol *)made);
			}
			print_properties(registries[r], made);
		}
	}
	arena_finish(&arena);
	return made != NULL;
}

void list_params(const struct param *params)
{
	print_params(params, KEYS_ALL, NULL, "  ");
}
