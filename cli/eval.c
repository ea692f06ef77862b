/* `synod eval`: applies one registered rule to the rows of a file. */
#include "command.h"
#include "csv_argument.h"

#include "studies/eval.h"
#include "sim/script.h"

#include <stdlib.h>
#include <unistd.h>

static const struct option_spec options[] = {
	{"--faulty", "-f", "F", "number of Byzantine rows to tolerate; for an attack: number of attackers to add"},
	{"--set", NULL, "KEY=VALUE", "set a parameter of RULE, such as before=nnm"},
	{"--against", NULL, "RULE", "the aggregator that an adaptive attack optimises against"},
	{"--column", "-c", "NAME",
		"a column to use as input (repeatable; default: all numeric columns except identifiers)"},
	TABLE_OPTIONS,
	{0},
};

enum { OPTION_FAULTY, OPTION_SET, OPTION_AGAINST, OPTION_COLUMN, OPTION_COLUMNS };

/* Ends the program, since a rule without a result prints nothing. */
static void script_failed(void *context, const char *why)
{
	complain("%s", why);
	exit(EXIT_USAGE);
}

static int evaluate(const struct option_values *values, const char *const *arguments, struct arena *arena)
{
	struct eval_request request = {
		.rule = arguments[0],
		.against = option_last(&values[OPTION_AGAINST]),
		.sets = values[OPTION_SET].values,
		.n_sets = values[OPTION_SET].n,
		.columns = values[OPTION_COLUMN].values,
		.n_columns = values[OPTION_COLUMN].n,
		.n_faulty = -1,
	};
	struct table_input input = {.path = arguments[1], .notes = stderr};
	if (!option_number("--faulty", option_last(&values[OPTION_FAULTY]), 0, SIM_NODES_MAX, &request.n_faulty) ||
		!table_options_read(values + OPTION_COLUMNS, &input, arena)) {
		return EXIT_USAGE;
	}
	script_report_to((struct script_listener){script_failed, NULL});
	if (!eval_is_array(input.path)) {
		return eval_rule(&request, &input, stdout) ? EXIT_DONE : table_failed(&input);
	}
	FILE *out = isatty(STDOUT_FILENO) ? NULL
									  : fdopen(dup(STDOUT_FILENO), "wb"); /* `stdout` escapes control characters */
	if (out == NULL) {
		complain("the result for an array is binary: send it to a file or a pipe");
		return EXIT_USAGE;
	}
	int status = eval_rule(&request, &input, out) ? EXIT_DONE : table_failed(&input);
	bool failed = ferror(out);
	if (fclose(out) != 0 || failed) {
		complain("the result cannot be written to standard output");
		return EXIT_ENVIRONMENT;
	}
	return status;
}

static int run(const struct option_values *values, const char *const *arguments, int n_arguments)
{
	struct arena arena = {0};
	const int status = evaluate(values, arguments, &arena);
	arena_finish(&arena);
	return status;
}

const struct command command_eval = {
	COMMAND("eval", 2, 2),
	.summary = "apply one aggregator, scorer, attack or reward strategy to the rows of a CSV file",
	.usage = "RULE FILE.csv [--faulty F] [--set KEY=VALUE]... [--against RULE] [--column NAME]...",
	.example = "  synod eval krum rows.csv --faulty 2 --set before=nnm\n"
			   "      print the aggregate: one line with the value of each column, to 17 significant digits\n"
			   "  synod eval mad predictions.csv\n"
			   "      print the score of each row\n"
			   "  synod eval alie honest.csv --faulty 3\n"
			   "      print the rows that 3 attackers would add to the honest rows (one line if all are\n"
			   "      equal)\n"
			   "  synod eval tiered merits.csv --set 'pool=0.1 ether'\n"
			   "      print each row's share of the pool, in units of 10^-18 ether; the columns are\n"
			   "      score, quality and reliability, or those of `rewards.data` (seconds, accepted, rejected, ...)\n"
			   "  synod eval tariff.lua parcels.csv\n"
			   "      print the billed weight and volume of each row; the columns are weight (kg) and volume (m3)\n"
			   "  synod eval allora series.csv\n"
			   "      print a decision for each item, keeping state between items; the columns item, time,\n"
			   "      sender, stake, sd, age and truth are optional (docs/topics/rules-in-lua.md)\n"
			   "  synod eval contributions done.csv\n"
			   "      print the quality, reliability and score of each row\n"
			   "  synod eval gas sessions.csv\n"
			   "      print the gas that reward sessions use; the columns are participants, epochs and batch\n"
			   "\n"
			   "The file has one row per participant, and may have a header (docs/topics/tables.md). A note on\n"
			   "standard error lists the columns that were used.\n"
			   "The column `score` holds the weights for weighted-mean, the column `confidence` the\n"
			   "standard deviations for inverse-variance. FILE may be - for standard input.\n"
			   "If the input is a NumPy array of doubles (FILE.npy), the output is binary: each row is a line #N,\n"
			   "followed by N doubles.\n"
			   "A scorer that keeps state (reputation) or trains a model (classifier) treats the rows as the\n"
			   "first item of a run with seed 1. The default of --faulty is floor((n-1)/3) for n participants.\n"
			   "The scorer `latency` takes latencies in ms. Other scorers take a row of several numbers as a\n"
			   "vector. The aggregator `fltrust` needs --set trusted=ROW (numbered from 0).\n",
};
