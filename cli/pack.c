/* synod pack: writes one archive from which others can repeat a result. */
#include "archive_program.h"
#include "command.h"

#include <stdlib.h>

static const struct option_spec options[] = {
	{"--output", "-o", "ARCHIVE.zip", "the archive to write (default: FILE.zip next to FILE.h5)"},
	{"--source", NULL, "PATH",
		"the source code of a module that the result used: a C file, or a folder with C files (default for NAME.so: "
		"NAME.c, or else the folder NAME). With several modules, give this option once for each, in the same order"},
	{"--figures", NULL, "FOLDER",
		"include the figures in this folder that `synod plot` has drawn from this result (repeatable)"},
	{"--add", NULL, "FILE", "include another file, such as one that an external program needs (repeatable)"},
	FORCE_OPTION,
	{0},
};

enum { OPTION_OUTPUT, OPTION_SOURCE, OPTION_FIGURES, OPTION_ADD, OPTION_FORCE };

static int run(const struct option_values *values, const char *const *arguments, int n_arguments)
{
	char *beside = archive_beside(arguments[0]);
	const struct pack_request request = {
		.result = arguments[0],
		.output = values[OPTION_OUTPUT].n > 0 ? option_last(&values[OPTION_OUTPUT]) : beside,
		.sources = {values[OPTION_SOURCE].values, values[OPTION_SOURCE].n},
		.figures = {values[OPTION_FIGURES].values, values[OPTION_FIGURES].n},
		.others = {values[OPTION_ADD].values, values[OPTION_ADD].n},
		.force = values[OPTION_FORCE].n > 0,
	};
	int status = (int)archive_pack(&this_program, &request);
	if (status == EXIT_DONE) {
		printf("%s\n", request.output);
	}
	free(beside);
	return status;
}

const struct command command_pack = {
	COMMAND("pack", 1, 1),
	.summary = "write an archive from which others can repeat a result: scenario, data, modules and results",
	.usage = "FILE.h5 [-o ARCHIVE.zip] [--figures FOLDER]... [--source PATH]... [--add FILE]... [--force]",
	.example = "  synod pack results/demo.h5 -o demo.zip\n"
			   "  synod verify demo.zip\n"
			   "      A reviewer runs the second command to repeat the runs and compare their numbers.\n",
};
