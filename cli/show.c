#include "claims_of_result.h"
#include "command.h"
#include "show_plugin_terms.h"
#include "modules/needed_modules.h"

#include "analysis/pivot.h"
#include "analysis/setup.h"
#include "base/for_python.h"
#include "base/notice.h"
#include "base/text_wrap.h"
#include "lab/kpi_list.h"
#include "results/show.h"
#include "scenarios/scenario.h"
#include "list/list_notes.h"
#include "run/sweep_notes.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static const struct option_spec options[] = {
	{"--csv", NULL, NULL, "print a table as CSV; numbers have 17 significant digits"},
	{"--json", NULL, NULL, "print a table as JSON; undefined numbers are null, and `seed_text` has the seed as text"},
	{"--table", NULL, "NAME", "the table to print (default: runs; `synod list tables` describes all)"},
	{"--where", "-w", "KEY=VALUE",
		"use only runs, or rows of --table, with this value, or with a comparison such as 'KEY<=2'; if you give "
		"several values for one key, any of them matches (repeatable)"},
	{"--scenario", NULL, NULL, "print the scenario of the result file"},
	{"--transaction", NULL, "N", "print what happened to one transaction (needs record: [transactions])"},
	{"--history", NULL, "FORMAT",
		"print the history of client operations and replies, for a consistency checker, as edn, json or porcupine (needs record: [history])"},
	{"--key", NULL, "K",
		"with --history and the workload `kv`: print only the operations on this key of the store, as the history of a single register whose initial value is -1"},
	{"--run", NULL, "R", "index of the run for --transaction and --history (default: 0)"},
	{"--binary", NULL, NULL, "write a whole table in the binary form that the Python package reads"},
	{"--summary", NULL, NULL,
		"print the summary of `synod run` again; with --csv or --json, print one row for each point and KPI. A file that stores no notes, such as an unfinished one, also needs its scenario's input files"},
	{"--long", NULL, NULL, "with --summary: print the tables of `synod run --long`"},
	{"--kpi", NULL, "KPI,...", "print the summary with only these KPIs"},
	{"--across", NULL, "KEY", "give each value of this swept key its own column, for example --across attacks.0.kind"},
	{"--latex", NULL, NULL, "print the summary as a LaTeX table with a caption; notes go to standard error"},
	{"--names", NULL, "FILE",
		"with --latex: a file of display names for swept keys, their values and KPIs, as for `synod plot`"},
	{"--claims", NULL, NULL, "print only the scenario's claims with their results and evidence; also with --json"},
	{"--claims-from", NULL, "FILE.yaml",
		"test the `claims` in this file instead of those in the scenario; the output says that they were stated after the runs"},
	{"--require-claims", NULL, NULL, REQUIRE_CLAIMS_HELP},
	{"--notes", NULL, NULL,
		"print the notes of `synod run`, each on one line; with --json, also their codes, KPIs and priorities"},
	{"--settings", NULL, NULL,
		"print the value of every key, including defaults, and the properties of the plugins. Each line has a key, its value and the points that have this value, separated by tabs"},
	{"--setup", NULL, NULL,
		"print only the statement of what was simulated, as below the table of `synod run`; also with --json"},
	{0},
};

enum {
	OPTION_CSV,
	OPTION_JSON,
	OPTION_TABLE,
	OPTION_WHERE,
	OPTION_SCENARIO,
	OPTION_TRANSACTION,
	OPTION_HISTORY,
	OPTION_KEY,
	OPTION_RUN,
	OPTION_BINARY,
	OPTION_SUMMARY,
	OPTION_LONG,
	OPTION_KPI,
	OPTION_ACROSS,
	OPTION_LATEX,
	OPTION_NAMES,
	OPTION_CLAIMS,
	OPTION_CLAIMS_FROM,
	OPTION_REQUIRE_CLAIMS,
	OPTION_NOTES,
	OPTION_SETTINGS,
	OPTION_SETUP,
};

/* Parses the last value of a numeric option, if there is one. */
static bool last_number(const char *option, const struct option_values *values, long long *number)
{
	return values->n == 0 || option_number(option, option_last(values), 0, INT64_MAX, number);
}

static const char *last_text(const struct option_values *values, const char *otherwise)
{
	return values->n == 0 ? otherwise : values->values[values->n - 1];
}

static bool has_table(const char *path, const char *name)
{
	struct results_error error = {0};
	struct results_file *file = results_open(path, &error);
	const bool has = file != NULL && results_find_table(file, name) != TABLE_NONE;
	results_close(file);
	return has;
}

/* Can a result file have this table? A module's table needs no module once it is stored. If not, prints an error that lists
 * all registered tables. */
static bool is_table(const char *path, const char *name)
{
	const struct table *tables[SCENARIO_TABLES_MAX];
	size_t n = scenario_tables(tables, SCENARIO_TABLES_MAX);
	const char *names[SCENARIO_TABLES_MAX];
	for (size_t i = 0; i < n; i++) {
		names[i] = tables[i]->name;
		if (strcmp(names[i], name) == 0) {
			return true;
		}
	}
	if (has_table(path, name)) {
		return true;
	}
	char all[1000];
	names_join(all, sizeof(all), names, n, " and ");
	complain("there is no table '%s'; there are %s", name, all);
	return false;
}

static int show(struct results_file *file, const struct option_values *where, struct results_error *error)
{
	struct kpi_list kpis;
	kpi_list_init(&kpis, NULL);
	struct text_wrapping wrapping;
	FILE *out = text_wrap_begin(&wrapping, stdout);
	int status = results_show(file, where->values, where->n, kpis.kpis, kpis.n, out, error);
	text_wrap_end(&wrapping, 0);
	if (status == 0 && where->n == 0) {
		print_claims_of_result(file, &(struct claims_request){0});
	}
	return status;
}

static int show_summary_from_scenario(
	const char *path, struct results_file *results, struct summary_request *request, struct results_error *error)
{
	if (request->names != NULL) {
		snprintf(error->text, sizeof(error->text),
			FOR_CALLER("[[--names]] needs a file that stores its summary, but this one is older or unfinished"));
		return 1;
	}
	const char *const no_sets[1] = {0};
	struct diagnostics *diagnostics = diagnostics_create();
	struct scenario_file *file = scenario_of_result(path, no_sets, 0, diagnostics);
	if (file == NULL) {
		diagnostics_print(diagnostics, stderr);
	}
	diagnostics_destroy(diagnostics);
	if (file == NULL) {
		snprintf(error->text, sizeof(error->text),
			"--summary of an older or unfinished file needs its scenario; leave it out to see the runs, or use --notes");
		return 1;
	}
	const bool is_printed = print_summary_of_result(file, results, request, stdout);
	scenario_close(file);
	if (!is_printed) {
		snprintf(error->text, sizeof(error->text), "the runs no longer fit their scenario; leave out --summary");
	}
	return is_printed ? 0 : -1;
}

static int show_summary(
	const char *path, struct results_file *results, const struct option_values *values, struct results_error *error)
{
	struct summary_request request = {values[OPTION_LONG].n > 0 ? SUMMARY_LONG : SUMMARY_TABLE,
		values[OPTION_KPI].values, .n_kpis = values[OPTION_KPI].n, .names = option_last(&values[OPTION_NAMES]),
		.across = option_last(&values[OPTION_ACROSS]), .where = values[OPTION_WHERE].values,
		.n_where = values[OPTION_WHERE].n};
	if (values[OPTION_LATEX].n > 0) {
		request.form = SUMMARY_LATEX;
	} else if (values[OPTION_JSON].n > 0) {
		request.form = SUMMARY_MEANS_JSON;
	} else if (values[OPTION_CSV].n > 0) {
		request.form = SUMMARY_MEANS_CSV;
	}
	const int status = summary_print_stored(results, &request, stdout)
		? 0
		: show_summary_from_scenario(path, results, &request, error);
	if (request.error[0] == '\0') {
		return status;
	}
	snprintf(error->text, sizeof(error->text), "%s", request.error);
	return 1;
}

static int show_notes(const char *path, bool as_json, struct results_error *error)
{
	struct note_list notes = {0};
	if (!notes_of_result(path, &notes)) {
		snprintf(error->text, sizeof(error->text),
			"the file is older or unfinished, and stores no notes: repeat this command in the folder with its scenario's files");
		return 1;
	}
	if (as_json) {
		notes_print_json(&notes);
	}
	for (size_t i = 0; i < notes.n && !as_json; i++) {
		puts(notes.all[i].text);
	}
	note_list_finish(&notes);
	return 0;
}

static void show_settings(struct results_file *file, const char *path)
{
	if (results_header(file)->settings != NULL) {
		fputs(results_header(file)->settings, stdout);
		return;
	}
	struct point_settings *stated = settings_stated_in(file);
	char *text = settings_write(stated);
	fputs(text, stdout);
	free(text);
	settings_destroy(stated);
	notice_note(
		"these are only the keys that the scenario of %s sets; `synod check` on the file adds the defaults", path);
}

static int show_setup(struct results_file *file, bool as_json, struct results_error *error)
{
	const struct table_schema *schema;
	snprintf(error->text, sizeof(error->text), "the table of runs is missing or has other columns");
	const struct block *runs = results_table(file, TABLE_RUNS, &schema, error);
	if (runs == NULL || !frame_fits(schema)) {
		return -1;
	}
	struct frame *frame = frame_create(schema, runs, results_settings(file));
	struct setup setup = setup_of(frame, NULL);
	if (as_json) {
		struct json json = {stdout, false};
		json_begin(&json, NULL, '{');
		setup_json(&setup, &json);
		json_end(&json, '}');
		putchar('\n');
	} else {
		struct text_wrapping wrapping;
		setup_print(&setup, text_wrap_begin(&wrapping, stdout));
		text_wrap_end(&wrapping, 0);
	}
	setup_finish(&setup);
	frame_destroy(frame);
	return 0;
}

/* A carriage return ends a line in YAML, but would be escaped like every control character. */
static void print_scenario(const struct results_header *header)
{
	for (const char *text = header->scenario; *text != '\0'; text++) {
		if (text[0] != '\r' || text[1] != '\n') {
			putchar(*text == '\r' ? '\n' : *text);
		}
	}
	if (header->modules != NULL && strstr(header->scenario, MODULES_COMMENT) == NULL) {
		printf("\n" MODULES_COMMENT "%.*s\n", (int)strcspn(header->modules, "\r\n"), header->modules);
	}
}

/* Has a stream of its own, since `stdout` escapes control characters. */
static int write_binary(
	struct results_file *file, const char *table, const struct option_values *where, struct results_error *error)
{
	if (isatty(STDOUT_FILENO) || where->n > 0) {
		snprintf(error->text, sizeof(error->text), "--binary writes all rows, and only to a file or a pipe; try --csv");
		return 1;
	}
	FILE *out = fdopen(dup(STDOUT_FILENO), "wb");
	int status = out == NULL ? 0 : results_show_binary(file, table, out, error);
	bool failed = out == NULL || ferror(out);
	if ((out != NULL && fclose(out) != 0) || failed) {
		snprintf(error->text, sizeof(error->text), "standard output: %s", strerror(errno));
		return -1;
	}
	return status;
}

/* Reads the options for histories. Prints an error and returns false for an unknown format, or for a key
 * without a history. */
static bool read_history(const struct option_values *values, enum show_history *how, long long *key)
{
	static const char *const formats[] = {
		[HISTORY_EDN] = "edn", [HISTORY_JSON] = "json", [HISTORY_PORCUPINE] = "porcupine"};
	const char *format = last_text(&values[OPTION_HISTORY], "edn");
	*how = HISTORY_EDN;
	while (*how < HISTORY_PORCUPINE && strcmp(formats[*how], format) != 0) {
		++*how;
	}
	if (strcmp(formats[*how], format) != 0) {
		complain("--history takes edn, json or porcupine, got '%s'", format);
		return false;
	}
	if (values[OPTION_KEY].n > 0 && values[OPTION_HISTORY].n == 0) {
		complain("--key needs --history");
		return false;
	}
	return last_number("--key", &values[OPTION_KEY], key);
}

static int show_claims(const struct option_values *values, const char *path)
{
	for (size_t i = 0; options[i].name != NULL; i++) {
		if (values[i].n > 0 && i != OPTION_JSON && strstr(options[i].name, "claims") == NULL) {
			complain(
				FOR_CALLER(
					"claims are tested against the whole file, and printed as text or [[--json|json=True]]: leave out %s"),
				options[i].name);
			return EXIT_USAGE;
		}
	}
	struct results_error error = {0};
	struct results_file *file = results_open(path, &error);
	if (file == NULL) {
		complain("%s", error.text);
		return EXIT_ENVIRONMENT;
	}
	const int status = print_claims_of_result(file,
		&(struct claims_request){.other_path = option_last(&values[OPTION_CLAIMS_FROM]),
			.json = values[OPTION_JSON].n > 0,
			.is_asked = true,
			.required = values[OPTION_REQUIRE_CLAIMS].n > 0});
	results_close(file);
	return status;
}

/* --kpi, --across and --latex imply --summary. Prints an error and returns false if another option asks for another output. */
static bool summary_options_fit(const struct option_values *values)
{
	const bool is_latex = values[OPTION_LATEX].n > 0;
	if (values[OPTION_NAMES].n > 0 && !is_latex) {
		complain(FOR_CALLER("[[--names]] needs [[--latex|latex=True]]"));
		return false;
	}
	for (size_t i = 0; options[i].name != NULL && (is_latex || values[OPTION_KPI].n + values[OPTION_ACROSS].n > 0);
		 i++) {
		const bool is_format = i == OPTION_CSV || i == OPTION_JSON;
		if (is_format && values[i].n > 0 && !is_latex && values[OPTION_ACROSS].n == 0) {
			if (values[OPTION_SUMMARY].n > 0) {
				continue;
			}
			complain("--kpi selects means: add --summary to export them, or leave out %s", options[i].name);
			return false;
		}
		const bool fits = i == OPTION_SUMMARY || i == OPTION_KPI || i == OPTION_LATEX || i == OPTION_NAMES ||
			i == OPTION_ACROSS || i == OPTION_WHERE || (i == OPTION_LONG && !is_latex);
		if (values[i].n > 0 && !fits) {
			complain("%s prints the table of `synod run`: leave out %s, or use `synod stats FILE.h5 --kpi KPI`",
				is_latex                       ? "--latex"
					: values[OPTION_KPI].n > 0 ? "--kpi"
											   : "--across",
				options[i].name);
			return false;
		}
	}
	return true;
}

static int run(const struct option_values *values, const char *const *arguments, int n_arguments)
{
	if (values[OPTION_CLAIMS].n + values[OPTION_CLAIMS_FROM].n + values[OPTION_REQUIRE_CLAIMS].n > 0) {
		return show_claims(values, arguments[0]);
	}
	const char *table = last_text(&values[OPTION_TABLE], "runs");
	if (!summary_options_fit(values) || !is_table(arguments[0], table)) {
		return EXIT_USAGE;
	}
	long long transaction = 0;
	long long run_number = 0;
	if (!last_number("--transaction", &values[OPTION_TRANSACTION], &transaction) ||
		!last_number("--run", &values[OPTION_RUN], &run_number)) {
		return EXIT_USAGE;
	}
	if (values[OPTION_RUN].n > 0 && values[OPTION_TRANSACTION].n + values[OPTION_HISTORY].n == 0) {
		complain("--run needs --transaction or --history");
		return EXIT_USAGE;
	}
	if (values[OPTION_LONG].n > 0 && values[OPTION_SUMMARY].n == 0) {
		complain("--long needs --summary");
		return EXIT_USAGE;
	}
	enum show_history how;
	long long key = -1;
	if (!read_history(values, &how, &key)) {
		return EXIT_USAGE;
	}
	if (values[OPTION_WHERE].n > 0 &&
		values[OPTION_TRANSACTION].n + values[OPTION_SCENARIO].n + values[OPTION_HISTORY].n > 0) {
		complain("--where can't be used with --scenario, --transaction or --history; --run N selects the "
				 "run of a transaction or history");
		return EXIT_USAGE;
	}
	if (values[OPTION_WHERE].n > 0 && values[OPTION_NOTES].n + values[OPTION_SETTINGS].n + values[OPTION_SETUP].n > 0) {
		complain(FOR_CALLER("--notes, --settings and --setup describe the whole file: leave out [[--where]]"));
		return EXIT_USAGE;
	}
	struct results_error error = {0};
	struct results_file *file = results_open(arguments[0], &error);
	int status = -1;
	if (file != NULL) {
		if (values[OPTION_SCENARIO].n > 0) {
			print_scenario(results_header(file));
			status = 0;
		} else if (values[OPTION_SUMMARY].n + values[OPTION_KPI].n + values[OPTION_ACROSS].n + values[OPTION_LATEX].n >
			0) {
			status = show_summary(arguments[0], file, values, &error);
		} else if (values[OPTION_NOTES].n > 0) {
			status = show_notes(arguments[0], values[OPTION_JSON].n > 0, &error);
		} else if (values[OPTION_SETUP].n > 0) {
			status = show_setup(file, values[OPTION_JSON].n > 0, &error);
		} else if (values[OPTION_SETTINGS].n > 0) {
			show_settings(file, arguments[0]);
			status = 0;
		} else if (values[OPTION_TRANSACTION].n > 0) {
			status = results_show_transaction(file, run_number, transaction, &show_words, stdout, &error);
		} else if (values[OPTION_HISTORY].n > 0) {
			status = results_show_history(file, run_number, how, key, stdout, &error);
		} else if (values[OPTION_BINARY].n > 0) {
			status = write_binary(file, table, &values[OPTION_WHERE], &error);
		} else if (values[OPTION_CSV].n + values[OPTION_JSON].n + values[OPTION_TABLE].n > 0) {
			status = results_show_table(file, table, values[OPTION_WHERE].values, values[OPTION_WHERE].n,
				values[OPTION_JSON].n > 0, stdout, &error);
		} else {
			status = show(file, &values[OPTION_WHERE], &error);
		}
		results_close(file);
	}
	if (status != 0) {
		complain("%s", error.text);
		return status > 0 ? EXIT_USAGE : EXIT_ENVIRONMENT;
	}
	return EXIT_DONE;
}

const struct command command_show = {
	COMMAND("show", 1, 1),
	.summary = "print the contents of a result file: overview, violations, tables, or one transaction",
	.usage =
		"FILE.h5 [--csv | --json | --binary] [--table NAME] [--where KEY=VALUE]...\n"
		"          [--scenario | --summary [--long] | --notes | --settings] [--kpi KPI,...] [--latex [--names FILE]]\n"
		"          [--across KEY] [--claims | --claims-from FILE.yaml] [--require-claims]\n"
		"          [--transaction N [--run R]] [--history edn|json|porcupine [--key K] [--run R]]",
	.example = "  synod show results/demo.h5\n"
			   "  synod show results/demo.h5 --csv > runs.csv\n"
			   "  synod show results/demo.h5 --latex --kpi latency_mean_s,latency_p99_s > table.tex\n"
			   "  synod show results/demo.h5 --kpi mae --across attacks.0.kind --where protocol=pbft\n"
			   "  synod show mine.h5 --transaction 12 --run 3\n"
			   "      needs `record: [transactions]` in the scenario\n",
	.rare = "--transaction|--history|--key|--binary",
};
