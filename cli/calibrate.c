/* synod calibrate: its options, and the estimate from a cluster's log of messages. */
#include "calibrate_rows.h"
#include "command.h"
#include "csv_argument.h"

#include "analysis/calibrate.h"
#include "base/for_python.h"
#include "base/memory.h"
#include "scenarios/scenario.h"

#include <stdlib.h>
#include <string.h>

static const struct option_spec options[] = {
	{"--to", NULL, "ROWS.csv",
		"compare the scenario with this table, which has columns for keys and for measured KPIs; rows without a "
		"measurement are predicted"},
	{"--fit", NULL, "KEY,...",
		"find the values of these keys that fit best; KEY=LOW:HIGH limits the search (default: up to a factor of 1000 from "
		"the scenario's value)"},
	{"--rows", NULL, "1,3,5-7",
		"fit only these rows, and predict the others; `all` fits all rows without cross-validation (default: all rows, with cross-validation in up to five folds)"},
	{"--kpi", NULL, "KPI,...", "use only these KPIs of the table"},
	{"--as", NULL, "COLUMN=NAME", "treat this column as the key or KPI NAME; `none` ignores the column (repeatable)"},
	{"--set", NULL, "KEY=VALUE",
		"set a key of the scenario; a column of the table for the same key takes precedence (repeatable)"},
	{"--output", "-o", "FILE.yaml", "the fitted scenario (default: NAME-fitted.yaml beside the scenario)"},
	{"--figure", NULL, "FILE.svg",
		"where to save the figure, as .svg, .png or .pdf; a folder gets all three formats, and `none` skips the figure (default: in figures/)"},
	{"--json", NULL, NULL, "print the keys, rows and errors as JSON, in the units of result files"},
	{"--jobs", "-j", "N", "number of threads (default: one per available core); results do not depend on it"},
	{"--quiet", "-q", NULL, "show no progress"},
	{"--matrix", "-m", "FILE.csv",
		"for a log: write the delays between pairs of nodes to this file, if they are needed (default: print them in a "
		"comment)"},
	{"--clients", "-c", "TEXT",
		"for a log: the prefix that identifies the names of clients (default: c0, c1 ... and client0, client1 ...)"},
	FORCE_OPTION,
	TABLE_OPTIONS,
	{0},
};

/* Prints nothing that names a matrix which was not written. */
static int calibrate(const struct message_log *log, const char *matrix, bool force)
{
	char error[512], *scenario = NULL;
	size_t size;
	FILE *out = must(open_memstream(&scenario, &size));
	int status = calibrate_print(log, matrix, force, out, error);
	fclose(out);
	if (status == EXIT_DONE) {
		fwrite(scenario, 1, size, stdout);
	} else {
		complain("%s", error);
	}
	free(scenario);
	return status;
}

/* A log may have any name. */
static bool is_scenario(const char *path)
{
	const char *dot = strrchr(path, '.');
	if (dot == NULL || (strcmp(dot, ".yaml") != 0 && strcmp(dot, ".yml") != 0)) {
		return false;
	}
	struct diagnostics *silent = diagnostics_create();
	struct scenario_file *file = scenario_read(path, NULL, 0, silent);
	const bool is_read = file != NULL;
	scenario_close(file);
	diagnostics_destroy(silent);
	return is_read;
}

/* Refuses the options of the command's other form. */
static bool check_options(const struct option_values *values, const char *argument)
{
	const bool has_rows = values[CALIBRATE_TO].n > 0;
	for (enum calibrate_option option = 0; option <= CALIBRATE_CLIENTS; option++) {
		if (values[option].n > 0 && has_rows != (option < CALIBRATE_MATRIX)) {
			complain(has_rows ? "%s is for a log of messages, and cannot be combined with --to"
							  : "%s needs a scenario and measured rows: synod calibrate SCENARIO --to ROWS.csv",
				OPTION_FOR_CALLER(options[option].name));
			return false;
		}
	}
	if (!has_rows && is_scenario(argument)) {
		complain("a scenario needs measured rows: add --to ROWS.csv");
		return false;
	}
	return true;
}

static int run(const struct option_values *values, const char *const *arguments, int n_arguments)
{
	if (!check_options(values, arguments[0])) {
		return EXIT_USAGE;
	}
	if (values[CALIBRATE_TO].n > 0) {
		return calibrate_rows(values, arguments[0]);
	}
	struct arena arena = {0};
	struct table_input input = {.path = arguments[0], .notes = stderr};
	struct message_log log;
	int status = table_options_read(values + CALIBRATE_COLUMNS, &input, &arena) &&
			message_log_read(&input, option_last(&values[CALIBRATE_CLIENTS]), &log, &arena)
		? calibrate(&log, option_last(&values[CALIBRATE_MATRIX]), values[CALIBRATE_FORCE].n > 0)
		: table_failed(&input);
	arena_finish(&arena);
	return status;
}

const struct command command_calibrate = {
	COMMAND("calibrate", 1, 1),
	.summary = "fit a scenario to your measurements, or estimate delays and costs from a cluster's message log",
	.usage =
		"SCENARIO --to ROWS.csv [--fit KEY,...] [--rows 1,3] [--kpi KPI,...] [--as COLUMN=NAME]...\n"
		"             [--set KEY=VALUE]... [-o FILE.yaml] [--figure FILE.svg] [--json] [-j N] [--quiet] [--force]\n"
		"       synod calibrate LOG.csv [--matrix FILE.csv] [--clients TEXT] [--force]",
	.example = "  synod calibrate mine.yaml --to measured.csv --fit node.receive_per_mb,network.transport.window\n"
			   "      one line per measurement: validators,load (1/s),latency (ms),throughput (1/s)\n"
			   "  synod calibrate cluster.csv > costs.yaml\n"
			   "      one line per message: from,to,kind,size_bytes,sent_s,received_s (docs/topics/calibrate.md)\n"
			   "  synod trace crash.yaml -o run.csv && synod calibrate run.csv\n"
			   "      the same for a simulated run, whose costs are known\n",
};
