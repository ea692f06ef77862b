/* The main program: finds the command, parses its options and runs it. */
#include "argument_errors.h"
#include "modules/builtin_plugins.h"
#include "command.h"
#include "complete.h"
#include "list/list.h"
#include "modules/modules.h"
#include "shipped_scenarios.h"
#include "run/mpi_sweep.h"
#include "run/crash_restart.h"

#include "attacks/attack.h"
#include "base/for_python.h"
#include "base/memory.h"
#include "base/library.h"
#include "base/note_list.h"
#include "base/process.h"
#include "base/system.h"
#include "base/text.h"
#include "base/text_wrap.h"
#include "protocols/protocol.h"
#include "results/results.h"
#include "scenarios/scenario.h"
#include "tables/headings.h"
#include "version.h"

#include <gsl/gsl_errno.h>
#include <errno.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static const struct command *const commands[] = {&command_new, &command_run, &command_plot, &command_stats,
	&command_report, &command_list, &command_check, &command_show, &command_trace, &command_why, &command_effect,
	&command_explore, &command_calibrate, &command_eval, &command_bench, &command_pack, &command_verify, &command_diff,
	&command_merge, &command_cite, NULL};

static const struct {
	const struct command *first;
	const char *heading;
} groups[] = {{&command_new, "The usual commands"}, {&command_check, "Inspect a scenario or a run"},
	{&command_explore, "Search, fit and measure"}, {&command_pack, "Share and repeat results"}, {NULL}};

static void print_usage(void)
{
	struct text_wrapping wrapping;
	stdout = text_wrap_begin(&wrapping, stdout);
	printf("synod " SYNOD_VERSION
		   ": a simulator of consensus protocols\n\nusage: synod COMMAND [OPTION...] [ARGUMENT...]\n");
	for (size_t i = 0, group = 0; commands[i] != NULL; i++) {
		if (commands[i] == groups[group].first) {
			printf("\n%s:\n", groups[group++].heading);
		}
		printf("  %-9s  %s\n", commands[i]->name, commands[i]->summary);
	}
	printf(
		"\n`synod help COMMAND` describes a command's options, with an example. `synod --version` prints the version.\n");
	stdout = text_wrap_end(&wrapping, 0);
}

/* What a new user sees first: commands that work in any folder, for the program as it was called. */
static void print_welcome(const char *program)
{
	bool begun = access(NEW_SCENARIO, F_OK) == 0;
	const char *const steps[][2] = {
		{"run textbook-pbft", "simulate PBFT with 4, 7, 10 and 13 validators"},
		{begun ? "run " NEW_SCENARIO : "new",
			begun ? "run your scenario" : "write a scenario of your own, " NEW_SCENARIO},
		{"list scenarios", "show the questions that the shipped scenarios answer"},
	};
	struct text_wrapping wrapping;
	FILE *out = text_wrap_begin(&wrapping, stderr);
	fputs("synod " SYNOD_VERSION
		  " simulates consensus protocols such as PBFT, Raft and HotStuff: message by message, on a "
		  "network with delays, crashes and attackers.\n\nusage: synod COMMAND [OPTION...] [ARGUMENT...]\n\n"
		  "Begin with these commands:\n\n",
		out);
	for (size_t i = 0; i < sizeof(steps) / sizeof(steps[0]); i++) {
		fputs("  ", out);
		text_print_shell(out, program);
		fprintf(out, " %-18s  %s\n", steps[i][0], steps[i][1]);
	}
	fputs("\n`synod help` lists all commands.\n", out);
	text_wrap_end(&wrapping, 0);
}

static bool takes_scenario(const struct command *command)
{
	return command == &command_why || strncmp(command->usage, "SCENARIO", 8) == 0;
}

static void print_options(const struct command *command, bool rare)
{
	for (const struct option_spec *option = command->options; option->name != NULL; option++) {
		if ((command->rare != NULL && cell_is_one_of(option->name, command->rare)) != rare) {
			continue;
		}
		char left[64];
		snprintf(left, sizeof(left), "%s%s%s%s%s", option->alias == NULL ? "" : option->alias,
			option->alias == NULL ? "" : ", ", option->name, option->value == NULL ? "" : " ",
			option->value == NULL ? "" : option->value);
		printf("  %-26s %s\n", left, option->help);
	}
}

static void print_help(const struct command *command)
{
	struct text_wrapping wrapping;
	stdout = text_wrap_begin(&wrapping, stdout);
	printf("synod %s: %s\n\n", command->name, command->summary);
	usage_print(stdout, command);
	fputs(command->options->name != NULL ? "\noptions:\n" : "", stdout);
	print_options(command, false);
	printf("\nexample:\n%s\nfurther options:\n", command->example);
	print_options(command, true);
	printf("  %-26s %s\n", MODULE_OPTION " FILE.so",
		"load your own protocols, attacks, aggregators or workloads (repeatable)");
	printf("  %-26s %s\n", ALLOW_OPTION, "allow a scenario to start external programs (protocol external)");
	printf("  %-26s %s\n", ALLOW_COMMAND_OPTION " COMMAND",
		"allow a scenario to start only this external command, exactly as written (repeatable)");
	if (takes_scenario(command)) {
		printf("  %-26s %s\n", PLAIN_OPTION,
			"accept numbers without a unit in a scenario, and read them as s, 1/s, bytes, bit/s or ether");
	}
	printf("  %-26s %s\n", "-h, --help", "print this text");
	stdout = text_wrap_end(&wrapping, 0);
}

static int unknown_option(const struct command *command, const char *text)
{
	const char *names[64];
	size_t n = 0;
	for (const struct option_spec *option = command->options; option->name != NULL && n < 60; option++) {
		names[n++] = option->name;
	}
	names[n++] = MODULE_OPTION;
	names[n++] = ALLOW_OPTION;
	names[n++] = ALLOW_COMMAND_OPTION;
	names[n++] = "--help";
	const struct note_phrase name = note_phrase("%.*s", (int)strcspn(text, "="), text);
	const char *nearest = nearest_name(name.text, names, n), *key = text + strspn(text, "-");
	if (is_for_python()) {
		complain("unknown keyword `%s`%s", OPTION_FOR_CALLER(excerpt(name.text).text),
			nearest == NULL ? "" : PHRASE(": did you mean `%s`?", OPTION_FOR_CALLER(nearest)));
	} else if (sets_key(command, key)) {
		complain("synod %s has no option '%s'; to set this key, write --set %s%s", command->name, text, key,
			strchr(key, '=') == NULL ? "=VALUE" : "");
	} else if (nearest != NULL) {
		complain("synod %s has no option '%s'; did you mean '%s'?", command->name, text, nearest);
	} else {
		complain("synod %s has no option '%s'; see `synod %s --help`", command->name, text, command->name);
	}
	return EXIT_USAGE;
}

/* Finds the option in `text`. For "--name=value", *value is the value. */
static int find_option(const struct command *command, const char *text, const char **value)
{
	*value = NULL;
	for (int i = 0; command->options[i].name != NULL; i++) {
		const struct option_spec *option = &command->options[i];
		size_t n = strlen(option->name);
		if (strncmp(text, option->name, n) == 0 && (text[n] == '\0' || text[n] == '=')) {
			*value = text[n] == '=' ? text + n + 1 : NULL;
			return i;
		}
		/* "-j4" as well as "-j 4" */
		if (option->alias != NULL && strncmp(text, option->alias, 2) == 0 && text[1] != '-' &&
			(text[2] == '\0' || option->value != NULL)) {
			*value = text[2] == '\0' ? NULL : text + 2;
			return i;
		}
	}
	return -1;
}

static bool take(const char *module)
{
	char why[MODULE_WHY];
	bool good = module_load(module, why);
	if (!good) {
		complain("%s", why);
	}
	return good;
}

/* Reads `OPTION VALUE` or `OPTION=VALUE`. Returns the number of arguments used: 0 for another option, and -1 if the
 * value is missing. */
static int take_value(int argc, char **argv, const char *option, const char *example, const char **value)
{
	size_t n = strlen(option);
	if (strncmp(argv[0], option, n) != 0 || (argv[0][n] != '\0' && argv[0][n] != '=')) {
		return 0;
	}
	if (argv[0][n] == '=') {
		*value = argv[0] + n + 1;
		return 1;
	}
	if (argc < 2) {
		complain("%s needs a value: %s %s", option, option, example);
		return -1;
	}
	*value = argv[1];
	return 2;
}

/* Handles the options of all commands: the permissions, and `--module FILE.so`, which loads the module at once. Returns
 * the number of arguments used, or -1 after an error. */
static int take_common(int argc, char **argv)
{
	if (strcmp(argv[0], ALLOW_OPTION) == 0) {
		protocols_allow_programs();
		return 1;
	}
	const char *value = NULL;
	int n = take_value(argc, argv, ALLOW_COMMAND_OPTION, "COMMAND", &value);
	if (n > 0) {
		programs_allow_command(value);
	}
	if (n != 0) {
		return n;
	}
	n = take_value(argc, argv, MODULE_OPTION, "FILE.so", &value);
	return n > 0 && !take(value) ? -1 : n;
}

static bool take_plain(const struct command *command, const char *argument)
{
	bool is_plain = strcmp(argument, PLAIN_OPTION) == 0 && takes_scenario(command);
	scenario_has_plain_numbers |= is_plain;
	return is_plain;
}

static int run_command(const struct command *command, int argc, char **argv)
{
	size_t n_options = 0;
	while (command->options[n_options].name != NULL) {
		n_options++;
	}
	struct option_values *options = memory_zeroed(n_options + 1, sizeof(*options));
	const char **arguments = calloc((size_t)argc + 1, sizeof(*arguments));
	int n_arguments = 0;
	int status = -1;
	int set_at = -2;         /* the latest value of --set */
	const char *rest = NULL; /* an argument after it, which may belong to it */
	const char *output = NULL;
	bool only_arguments = false;
	for (int i = 0; i < argc && status < 0; i++) {
		if (only_arguments || argv[i][0] != '-' || argv[i][1] == '\0') {
			rest = i == set_at + 1 && rest == NULL && access(argv[i], F_OK) != 0 ? argv[i] : rest;
			arguments[n_arguments++] = argv[i];
			continue;
		}
		if (strcmp(argv[i], "--") == 0) {
			only_arguments = true;
			continue;
		}
		if (strcmp(argv[i], "--help") == 0 || strcmp(argv[i], "-h") == 0) {
			struct text_wrapping wrapping;
			stdout = text_wrap_begin(&wrapping, stdout);
			print_help(command);
			stdout = text_wrap_end(&wrapping, 0);
			status = EXIT_DONE;
			continue;
		}
		int n_taken = take_plain(command, argv[i]) ? 1 : take_common(argc - i, argv + i);
		if (n_taken != 0) {
			i += n_taken - 1;
			status = n_taken < 0 ? EXIT_USAGE : status;
			continue;
		}
		const char *value;
		int at = find_option(command, argv[i], &value);
		if (at < 0) {
			status = unknown_option(command, argv[i]);
			continue;
		}
		const struct option_spec *option = &command->options[at];
		if (option->value == NULL && value != NULL) {
			complain("%s takes no value", OPTION_FOR_CALLER(option->name));
			status = EXIT_USAGE;
		} else if (option->value != NULL && value == NULL && i + 1 == argc) {
			complain(FOR_CALLER("%s needs a value: %s[[ |]]%s"), OPTION_FOR_CALLER(option->name),
				OPTION_FOR_CALLER(option->name), option->value);
			status = EXIT_USAGE;
		} else if (options[at].n == OPTION_VALUES_MAX) {
			complain("%s is given more than %d times", option->name, OPTION_VALUES_MAX);
			status = EXIT_USAGE;
		} else {
			options[at].values[options[at].n++] = option->value == NULL ? "" : value != NULL ? value : argv[++i];
			set_at = strcmp(option->name, "--set") == 0 ? i : set_at;
			output = strcmp(option->name, "--output") == 0 ? option_last(&options[at]) : output;
		}
	}
	if (status < 0 && rest != NULL && command->arguments_max >= 0 && n_arguments > command->arguments_max) {
		complain(strchr(argv[set_at], '=') == NULL
				? "'%s' is one argument too many: write --set KEY=VALUE, without a blank"
				: "'%s' is one argument too many: put quotes around a setting with blanks, such as --set 'stop.time=10 s'",
			rest);
		status = EXIT_USAGE;
	}
	if (status < 0 && !arguments_fit(command, output, arguments, n_arguments)) {
		status = EXIT_USAGE;
	}
	if (status < 0) {
		status = command->run(options, arguments, n_arguments);
	}
	free(arguments);
	free(options);
	return status;
}

/* The command with this name. NULL, with a message: there is none. */
static const struct command *find_command(const char *name)
{
	const char *names[sizeof(commands) / sizeof(commands[0])]; /* the last one is no command of its own */
	size_t n = 0;
	for (; commands[n] != NULL; n++) {
		names[n] = commands[n]->name;
		if (strcmp(name, names[n]) == 0) {
			return commands[n];
		}
	}
	names[n++] = "show --csv";
	const char *nearest = nearest_name(name, names, n);
	if (has_ending(name, ".yaml .yml .h5")) {
		complain(
			"'%s' is a file, not a command: write `synod %s %s`", name, has_ending(name, ".h5") ? "show" : "run", name);
	} else if (nearest != NULL) {
		complain("there is no command '%s'; did you mean '%s'?", name, nearest);
	} else if (name[0] == '-') {
		complain("'%s' is an option, but the command must come first; see `synod --help`", name);
	} else if (list_has(name)) {
		complain("there is no command '%s'; see `synod --help`, or `synod list %s`", name, name);
	} else {
		complain("there is no command '%s'; see `synod --help`", name);
	}
	return NULL;
}

/* `synod help [COMMAND...]` */
static int help(int n_names, char **names)
{
	if (n_names == 0) {
		print_usage();
	}
	for (int i = 0; i < n_names; i++) {
		const struct command *command = find_command(names[i]);
		if (command == NULL) {
			return EXIT_USAGE;
		}
		print_help(command);
	}
	return EXIT_DONE;
}

int main(int argc, char **argv)
{
	text_guard_output();
	library_keep_stdout();
	restart_keep(argv);
	system_begin();
	builtin_add();
	scenario_find_scripts_with(shipped_script);
	gsl_set_error_handler_off(); /* its default handler ends the program; results without a value are printed as
								  * undefined */
	/* Ignores the signal for exceeding `ulimit -f`, so that writing returns an error, as for a full disk. */
	signal(SIGXFSZ, SIG_IGN);
	/* A caller that ignores SIGCHLD passes this on, and the system would then discard the exit status of each child. */
	signal(SIGCHLD, SIG_DFL);
	if (argc < 2) {
		print_welcome(argv[0]);
		return EXIT_USAGE;
	}
	const char *name = argv[1];
	if (strcmp(name, "--help") == 0 || strcmp(name, "-h") == 0 || strcmp(name, "help") == 0) {
		return help(argc - 2, argv + 2);
	}
	if (strcmp(name, "--version") == 0 || strcmp(name, "version") == 0) {
		puts("synod " SYNOD_VERSION " (" SYNOD_SOURCE ")");
		return EXIT_DONE;
	}
	if (strcmp(name, COMPLETE_ARGUMENT) == 0 && argc == 3) {
		complete(commands, argv[2]);
		return EXIT_DONE;
	}
	if (strcmp(name, WORKER_ARGUMENT) == 0) {
		for (int i = 3, n; i < argc; i += n) {
			n = take_common(argc - i, argv + i);
			if (n <= 0) {
				return EXIT_USAGE;
			}
		}
		return worker_main(argv[2]);
	}
	const struct command *command = find_command(name);
	if (command == NULL) {
		return EXIT_USAGE;
	}
	int status = run_command(command, argc - 2, argv + 2);
	if (fflush(stdout) != 0 && status == EXIT_DONE) {
		complain("standard output: %s", strerror(errno));
		status = EXIT_ENVIRONMENT;
	}
	return status;
}
