#include "complete.h"

#include "argument_errors.h"
#include "modules/modules.h"
#include "shipped_scenarios.h"

#include "analysis/figures.h"
#include "base/memory.h"
#include "base/text.h"
#include "base/text_split.h"
#include "lab/run.h"
#include "scenarios/scenario.h"

#include <glob.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>

/* Prints `before` and `word` if they continue `begun`. */
static void offer(const char *begun, const char *before, const char *word, const char *after)
{
	char text[PATH_MAX];
	snprintf(text, sizeof(text), "%s%s%s", before, word, after);
	if (strncmp(text, begun, strlen(begun)) == 0) {
		printf("%s\n", text);
	}
}

/* Offers the words of a text such as "on|off". */
static void offer_choices(const char *begun, const char *before, const char *choices)
{
	for (size_t n; *choices != '\0'; choices += n + (choices[n] == '|')) {
		char word[100];
		n = strcspn(choices, "|");
		snprintf(word, sizeof(word), "%.*s", (int)n, choices);
		offer(begun, before, word, "");
	}
}

/* Offers folders, and files with one of these extensions. */
static void offer_files(const char *begun, const char *endings)
{
	char pattern[PATH_MAX];
	glob_t found = {0};
	snprintf(pattern, sizeof(pattern), "%s*", begun);
	glob(pattern, GLOB_MARK, NULL, &found);
	for (size_t i = 0; i < found.gl_pathc; i++) {
		const char *path = found.gl_pathv[i];
		if (path[strlen(path) - 1] == '/' || has_ending(path, endings)) {
			text_print_shell(stdout, path);
			printf("\n");
		}
	}
	globfree(&found);
}

static void offer_scenarios(const char *begun)
{
	struct arena arena = {0};
	const char *names[SHIPPED_MAX];
	size_t n = shipped_scenarios(names, &arena);
	for (size_t i = 0; i < n; i++) {
		offer(begun, "", names[i], "");
	}
	arena_finish(&arena);
}

static void offer_plugins(const char *begun, const char *before, const struct registry *registry)
{
	for (size_t i = 0; registry->plugins[i] != NULL; i++) {
		offer(begun, before, registry->plugins[i]->name, "");
	}
}

static void offer_kpis(const char *begun)
{
	struct kpi_list kpis;
	kpi_list_init(&kpis, NULL);
	for (size_t i = 0; i < kpis.n; i++) {
		offer(begun, "", kpis.kpis[i]->name, "");
	}
}

static void offer_tables(const char *begun)
{
	const struct table *tables[SCENARIO_TABLES_MAX];
	size_t n = scenario_tables(tables, SCENARIO_TABLES_MAX);
	for (size_t i = 0; i < n; i++) {
		offer(begun, "", tables[i]->name, "");
	}
}

static void offer_values(const char *begun, const char *key, const struct param *param)
{
	if (param->kind == PARAM_PLUGIN) {
		offer_plugins(begun, key, param->registry);
	} else if (param->kind == PARAM_CHOICE || param->kind == PARAM_BOOL) {
		offer_choices(begun, key, param->kind == PARAM_BOOL ? "on|off" : param->choices);
	}
}

/* Offers a key with `after`, or after "KEY=" its values. */
static void offer_param(const char *begun, const char *section, const struct param *param, const char *after)
{
	char key[200];
	int n = snprintf(key, sizeof(key), "%s%s%s=", section, section[0] == '\0' ? "" : ".", param->name);
	if (strncmp(begun, key, (size_t)n) == 0) {
		offer_values(begun, key, param);
	} else {
		key[n - 1] = '\0';
		offer(begun, "", key, after);
	}
}

/* Offers the keys of scenarios, and those of a section's plugins once the section is written: `protocol.batch`. */
static void offer_keys(const char *begun, const char *after)
{
	for (const struct param *param = scenario_params; param->name != NULL; param++) {
		size_t n = strlen(param->name);
		offer_param(begun, "", param, after);
		if (param->kind != PARAM_PLUGIN || strncmp(begun, param->name, n) != 0 || begun[n] != '.') {
			continue;
		}
		for (size_t i = 0; param->registry->plugins[i] != NULL; i++) {
			const struct param *inner = param->registry->plugins[i]->params;
			for (; inner != NULL && inner->name != NULL; inner++) {
				offer_param(begun, param->name, inner, after);
			}
		}
	}
}

/* Offers the swept keys of a result file with `after`, or after "KEY=" their values. */
static void offer_swept(const char *begun, const char *results, const char *after)
{
	static const struct option_values no_sets;
	struct scenario_file *file = scenario_given(results, &no_sets, false);
	for (size_t k = 0; file != NULL && k < scenario_n_swept(file); k++) {
		char key[200];
		int n = snprintf(key, sizeof(key), "%s=", scenario_swept_key(file, k));
		if (strncmp(begun, key, (size_t)n) != 0) {
			offer(begun, "", scenario_swept_key(file, k), after);
			continue;
		}
		const char *last = "";
		for (size_t point = 0; point < scenario_n_points(file); point++) {
			const char *value = scenario_swept_value(file, point, k).text;
			if (strcmp(value, last) != 0 && strchr(value, ' ') == NULL) { /* others need quotes */
				offer(begun, key, value, "");
			}
			last = value;
		}
	}
	scenario_close(file);
}

/* Offers values by their name in the help text, such as KPI or FILE.h5. */
static void offer_named(
	const struct command *command, const struct option_spec *option, const char *name, const char *begun)
{
	if (strncmp(name, "SCENARIO", 8) == 0) {
		offer_scenarios(begun);
		if (option == NULL) { /* `new --like` takes only shipped ones */
			offer_files(begun, ".yaml .yml");
		}
	} else if (strcmp(name, "KEY=VALUE") == 0) {
		offer_keys(begun, "=");
	} else if (strcmp(name, "KEY") == 0) {
		offer_keys(begun, "");
	} else if (strcmp(name, "KPI") == 0) {
		offer_kpis(begun);
	} else if (strchr(name, '|') != NULL) {
		offer_choices(begun, "", name);
	} else if (option != NULL && strcmp(option->name, "--table") == 0) {
		offer_tables(begun);
	} else if (command == &command_plot && strcmp(name, "KIND") == 0) {
		for (size_t i = 0; figure_kinds[i] != NULL; i++) {
			offer(begun, "", figure_kinds[i]->name, "");
		}
	} else if (strchr(name, '.') != NULL) {
		char ending[20];
		snprintf(ending, sizeof(ending), ".%.*s", (int)strcspn(strchr(name, '.') + 1, ". |"), strchr(name, '.') + 1);
		offer_files(begun, ending);
	}
}

static void offer_options(const struct command *command, const char *begun)
{
	for (const struct option_spec *option = command->options; option->name != NULL; option++) {
		offer(begun, "", option->name, "");
	}
	offer_choices(begun, "", MODULE_OPTION "|" ALLOW_OPTION "|" ALLOW_COMMAND_OPTION "|--help");
}

/* Offers the lists and their entries. */
static void offer_lists(const char *begun)
{
	const struct registry *registries[REGISTRIES_MAX];
	size_t n = scenario_registries(registries, REGISTRIES_MAX);
	for (size_t i = 0; i < n; i++) {
		offer(begun, "", registries[i]->plural, "");
		offer_plugins(begun, "", registries[i]);
	}
	offer_choices(begun, "", "keys|kpis|tables|scenarios|glossary");
	offer_kpis(begun);
	offer_tables(begun);
}

static const struct option_spec *option_called(const struct command *command, const char *name)
{
	for (const struct option_spec *option = command->options; option->name != NULL; option++) {
		if (strcmp(option->name, name) == 0 || (option->alias != NULL && strcmp(option->alias, name) == 0)) {
			return option;
		}
	}
	return NULL;
}

static void offer_commands(const struct command *const *commands, const char *begun)
{
	for (size_t i = 0; commands[i] != NULL; i++) {
		offer(begun, "", commands[i]->name, "");
	}
	offer_choices(begun, "", "help|--version");
}

void complete(const struct command *const *commands, const char *line)
{
	char *text = memory_copy_text(line), *rest = text, *last = text, *before = NULL, *first = NULL, *results = NULL;
	size_t n = 0;
	for (char *word; (word = text_split(&rest, " ")) != NULL;) {
		if (*word != '\0' || rest == NULL) {
			before = last;
			last = word;
			results = rest != NULL && is_result(word) ? word : results;
			first = n++ == 1 ? word : first;
		}
	}
	const struct command *command = NULL;
	for (size_t i = 0; n > 2 && commands[i] != NULL; i++) {
		command = strcmp(commands[i]->name, first) == 0 ? commands[i] : command;
	}
	const struct option_spec *option = command == NULL ? NULL : option_called(command, before);
	if (n <= 2 || strcmp(first, "help") == 0) {
		offer_commands(commands, last);
	} else if (option != NULL && results != NULL && strcmp(option->value == NULL ? "" : option->value, "KEY") == 0) {
		offer_swept(last, results, "");
	} else if (option != NULL && results != NULL && strcmp(option->name, "--where") == 0) {
		offer_swept(last, results, "=");
	} else if (option != NULL && option->value != NULL) {
		offer_named(command, option, option->value, last);
	} else if (command != NULL && last[0] == '-') {
		offer_options(command, last);
	} else if (command == &command_list) {
		offer_lists(last);
	} else if (command != NULL) {
		char *input = must(strndup(command->usage, strcspn(command->usage, " ")));
		offer_named(command, NULL, input, last);
		free(input);
	}
	free(text);
}
