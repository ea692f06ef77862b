/* synod calibrate: estimates delays and costs from a cluster's log of messages. */
#include "command.h"
#include "csv_argument.h"

#include "analysis/calibrate.h"
#include "base/memory.h"

#include <stdlib.h>

static const struct option_spec options[] = {
	{"--matrix", "-m", "FILE.csv",
		"write the delays between pairs of nodes to this file, if they are needed (default: print them in a comment)"},
	{"--clients", "-c", "TEXT", "names of clients begin with this text (default: c0, c1 ... and client0, client1 ...)"},
	FORCE_OPTION,
	TABLE_OPTIONS,
	{0},
};

enum { OPTION_MATRIX, OPTION_CLIENTS, OPTION_FORCE, OPTION_COLUMNS };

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

static int run(const struct option_values *values, const char *const *arguments, int n_arguments)
{
	struct arena arena = {0};
	struct table_input input = {.path = arguments[0], .notes = stderr};
	struct message_log log;
	int status = table_options_read(values + OPTION_COLUMNS, &input, &arena) &&
			message_log_read(&input, option_last(&values[OPTION_CLIENTS]), &log, &arena)
		? calibrate(&log, option_last(&values[OPTION_MATRIX]), values[OPTION_FORCE].n > 0)
		: table_failed(&input);
	arena_finish(&arena);
	return status;
}

const struct command command_calibrate = {
	COMMAND("calibrate", 1, 1),
	.summary = "estimate delays and processing costs from a real cluster's message log, as keys of a scenario",
	.usage = "LOG.csv [--matrix FILE.csv] [--clients TEXT] [--force]",
	.example = "  synod calibrate cluster.csv > costs.yaml\n"
			   "      one line per message: from,to,kind,size_bytes,sent_s,received_s (docs/calibrate.md)\n"
			   "  synod trace crash.yaml -o run.csv && synod calibrate run.csv\n"
			   "      the same for a simulated run, whose costs are known\n",
};
