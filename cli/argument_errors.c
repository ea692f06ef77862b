#include "argument_errors.h"

#include "analysis/figures.h"
#include "base/notice.h"
#include "base/text_ends.h"
#include "scenarios/scenario.h"

#include <limits.h>
#include <string.h>
#include <unistd.h>

bool has_ending(const char *name, const char *endings)
{
	const char *ending = path_ending(name);
	for (const char *dot = strchr(endings, '.'); dot != NULL; dot = strchr(dot + 1, '.')) {
		const char *rest = text_after(dot + 1, ending);
		if (rest != NULL && (*rest == ' ' || *rest == '\0')) {
			return true;
		}
	}
	return false;
}

static bool reads_scenarios(const struct command *command)
{
	return strncmp(command->usage, "SCENARIO", 8) == 0;
}

static bool reads_results(const struct command *command)
{
	size_t n = strcspn(command->usage, ". ");
	return strncmp(command->usage + n, ".h5", 3) == 0;
}

/* The value that an option takes, such as FILE.html; NULL: the command has no such option. */
static const char *option_value(const struct command *command, const char *name)
{
	const struct option_spec *option = command->options;
	while (option->name != NULL && strcmp(option->name, name) != 0) {
		option++;
	}
	return option->name == NULL ? NULL : option->value;
}

bool sets_key(const struct command *command, const char *text)
{
	bool key = false;
	for (const struct param *param = scenario_params; param->name != NULL; param++) {
		size_t n = strcspn(param->name, ".");
		key = key || (strncmp(text, param->name, n) == 0 && (text[n] == '\0' || text[n] == '.' || text[n] == '='));
	}
	return key && option_value(command, "--set") != NULL;
}

/* An argument that seems to be the name of a new file; NULL: none. A name without an extension can be that of a shipped
 * scenario. */
static const char *new_file(const struct command *command, const char *const *arguments, int n)
{
	for (int i = 0; i < n && option_value(command, "--output") != NULL; i++) {
		bool input = reads_scenarios(command)
			? has_ending(arguments[i], ".yaml .yml") || strchr(arguments[i], '.') == NULL
			: has_ending(arguments[i], ".h5 .hdf5");
		if (!input && access(arguments[i], F_OK) != 0) {
			return arguments[i];
		}
	}
	return NULL;
}

/* Explains `synod run -o study.yaml study.h5`. */
static bool are_exchanged(const struct command *command, const char *output, const char *const *arguments, int n)
{
	bool scenario = reads_scenarios(command);
	if (output == NULL || !has_ending(output, scenario ? ".yaml .yml" : ".h5 .hdf5") || access(output, F_OK) != 0) {
		return false;
	}
	const char *to = new_file(command, arguments, n);
	if (to != NULL) {
		complain("-o names the file to write, but %s is %s: write `synod %s %s -o %s`", output,
			scenario ? "a scenario" : "a result file", command->name, output, to);
	}
	return to != NULL;
}

void usage_print(FILE *out, const struct command *command)
{
	fprintf(out, "usage: synod %s ", command->name);
	for (const char *at = command->usage; *at != '\0'; at++) {
		if (*at == '\n') {
			at += strspn(at, "\n ") - 1;
			fputs(strncmp(at + 1, "synod ", 6) == 0 ? "\n       " : " ", out);
		} else {
			fputc(*at, out);
		}
	}
	fputc('\n', out);
}

/* The option for which `synod plot FILE.h5 box` or `synod show FILE.h5 decisions` lacks the name; NULL: none. */
static const char *missing_option(const struct command *command, const char *value)
{
	for (size_t i = 0; command == &command_plot && figure_kinds[i] != NULL; i++) {
		if (strcmp(figure_kinds[i]->name, value) == 0) {
			return "--kind";
		}
	}
	const struct table *tables[SCENARIO_TABLES_MAX];
	size_t n = command == &command_show ? scenario_tables(tables, SCENARIO_TABLES_MAX) : 0;
	for (size_t i = 0; i < n; i++) {
		if (strcmp(tables[i]->name, value) == 0) {
			return "--table";
		}
	}
	return NULL;
}

static void complain_of_surplus(const struct command *command, const char *const *arguments, int n)
{
	const char *surplus = arguments[command->arguments_max], *to = new_file(command, arguments, n);
	const char *option = sets_key(command, surplus) ? "--set" : missing_option(command, surplus);
	if (option != NULL) {
		complain("'%s' is one argument too many: put %s before it", surplus, option);
	} else if (to != NULL) {
		complain("'%s' is one argument too many: if it is the file to write, put -o before it", to);
	} else {
		complain("'%s' is one argument too many", surplus);
	}
}

static void complain_of_number(const struct command *command, const char *const *arguments, int n)
{
	if (n >= command->arguments_min) {
		complain_of_surplus(command, arguments, n);
	} else if (n > 0) {
		complain("an argument is missing after '%s'", arguments[n - 1]);
	} else if (reads_scenarios(command)) {
		complain("the scenario is missing; `synod list scenarios` shows the scenarios that come with synod");
	} else if (reads_results(command)) {
		complain("the result file is missing; `synod run SCENARIO -o FILE.h5` writes one");
	} else {
		complain("the arguments are missing");
	}
	usage_print(stderr, command);
}

bool arguments_fit(const struct command *command, const char *output, const char *const *arguments, int n)
{
	if (are_exchanged(command, output, arguments, n)) {
		return false;
	}
	if (n < command->arguments_min || (command->arguments_max >= 0 && n > command->arguments_max)) {
		complain_of_number(command, arguments, n);
		return false;
	}
	if (command == &command_eval && has_ending(arguments[0], ".csv .tsv .txt")) {
		complain("the aggregator, scorer, attack or reward rule comes first: write `synod eval %s %s`", arguments[1],
			arguments[0]);
		return false;
	}
	for (int i = 0; i < n && reads_results(command); i++) {
		char result[PATH_MAX];
		snprintf(result, sizeof(result), "%s.h5", arguments[i]);
		if (access(arguments[i], F_OK) != 0 && access(result, F_OK) == 0) {
			fprintf(stderr, "%sdid you mean `%s`?\n", NOTICE_LABEL("note: ", NOTICE_NOTE, NULL), result);
		}
	}
	/* `synod report results.h5 report.html` */
	const char *to = reads_results(command) ? new_file(command, arguments, n) : NULL;
	const char *ending = to == NULL ? NULL : strchr(option_value(command, "--output"), '.');
	if (ending != NULL && has_ending(to, ending)) {
		complain("there is no file %s: if it is the file to write, put -o before it", to);
		return false;
	}
	return true;
}
