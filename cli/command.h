/* The commands of the program, with a small file for each. */
#ifndef CLI_COMMAND_H
#define CLI_COMMAND_H

#include <stdbool.h>
#include <stddef.h>
#include <stdio.h>

enum exit_status {
	EXIT_DONE = 0,
	/* the answer is no: a difference, an error in a scenario for `check`, a bad run under --strict */
	EXIT_NO = 1,
	EXIT_USAGE = 2,       /* a usage or scenario error */
	EXIT_ENVIRONMENT = 3, /* an error of the disk, a file or gnuplot */
};

struct option_spec {
	const char *name;  /* "--set" */
	const char *alias; /* "-s", or NULL */
	const char *value; /* "KEY=VALUE": the name of its value; NULL: a switch */
	const char *help;
};

/* For commands whose output may have the name of an existing file (results/output.h). */
#define FORCE_OPTION \
	{ \
		"--force", NULL, NULL, "overwrite an existing output file even if synod did not write it" \
	}

#define OPTION_VALUES_MAX 256

/* The user's values for one option, in order. */
struct option_values {
	size_t n; /* for a switch: its number of occurrences */
	const char *values[OPTION_VALUES_MAX];
};

struct command {
	const char *name;
	const char *summary;
	const char *usage;                 /* after "synod NAME " */
	const char *example;               /* lines with a command and its purpose */
	const struct option_spec *options; /* ends with a NULL name; "--help" exists for every command */
	int arguments_min, arguments_max;  /* -1: any number */
	int (*run)(const struct option_values *options, const char *const *arguments, int n_arguments);
	const char *rare; /* the options at the end of its help: "--shard|--resume"; NULL: none */
};

/* The beginning of a command's entry. Its file names the function `run` and the table `options`. */
#define COMMAND(command, least, most) \
	.name = (command), .options = options, .arguments_min = (least), .arguments_max = (most), .run = run

extern const struct command command_run, command_check, command_new, command_list, command_show, command_diff,
	command_verify, command_merge, command_stats, command_plot, command_report, command_trace, command_why,
	command_effect, command_calibrate, command_eval, command_bench, command_pack, command_cite, command_explore;

/* The last value of an option, which is the valid one for options with a single value; NULL: none. */
static inline const char *option_last(const struct option_values *values)
{
	return values->n == 0 ? NULL : values->values[values->n - 1];
}

/* Parses an integer in [min, max] for an option. NULL: the option is absent, and the number stays as it is. Prints an
 * error to stderr on failure. */
[[nodiscard]] bool option_number(const char *option, const char *text, long long min, long long max, long long *number);

/* The file that `synod new` writes by default. */
#define NEW_SCENARIO "scenario.yaml"

/* The folder of the gnuplot style or of the shipped scenarios, installed or in the source tree. The search
 * starts at the program's location. Returns a buffer that the caller frees, or NULL. */
char *data_folder(const char *name);

/* Reads a scenario file, standard input (-) or the scenario of a result file (FILE.h5), with the given --set values.
 * `skip_unfit` acts like one more of them. Prints messages to stderr. Returns NULL on error. */
struct scenario_file;
struct scenario_file *scenario_given(const char *name, const struct option_values *sets, bool skip_unfit);
/* The same, which also leaves the errors and notes in `diagnostics`. */
struct diagnostics;
struct scenario_file *scenario_given_with(
	const char *name, const struct option_values *sets, bool skip_unfit, struct diagnostics *diagnostics);
/* `run` sets it, so that the scenario of a result file is checked like a new one. */
extern bool scenario_starts_runs;
/* Prints an error if the sweep must not be started, and adds it to `diagnostics` unless that is NULL. */
bool scenario_may_run(const struct scenario_file *file, const char *name, struct diagnostics *diagnostics);

/* Reads the scenario of a result file, and starts no program. Returns NULL on error. */
struct scenario_file *scenario_of_result(
	const char *path, const char *const *sets, size_t n_sets, struct diagnostics *diagnostics);

/* Set while a command runs scenarios of its own, about which users need no notes. */
extern bool scenario_notes_hidden;

/* An option of all commands that take a scenario. It acts like --set plain_numbers=on in scenario_given. */
#define PLAIN_OPTION "--plain-numbers"
extern bool scenario_has_plain_numbers;

/* Is it a result file, which stands for its scenario? */
bool is_result(const char *name);

/* Prints a note if an unreadable result was made with other modules than those that are loaded. */
struct results_header;
void tell_of_modules(const char *path, const struct results_header *header);

/* Prints the error of an output. Returns the exit status. */
struct results_error;
int output_failed(const struct results_error *error);

/* Prints "synod: error: ..." */
void complain(const char *format, ...) __attribute__((format(printf, 1, 2)));

#endif
