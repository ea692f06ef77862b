/* synod diff: compares two result files. */
#include "command.h"
#include "first_difference.h"
#include "verify_changes.h"
#include "base/for_python.h"

static const struct option_spec options[] = {
	{"--common", NULL, NULL,
		"exit with status 0 if the common runs are equal, even if a file has additional runs or a different order"},
	TOLERANCE_OPTION,
	CHANGES_JSON_OPTION,
	{"--first", NULL, NULL,
		"simulate a differing run from each file again, and print the first event or value that differs"},
	{0},
};

enum { OPTION_COMMON, OPTION_TOLERANCE, OPTION_JSON, OPTION_FIRST };

static bool has_equal_numbers(const struct diff *diff)
{
	if (!diff_passes(diff) || diff->n_pairs == 0 || diff->n_tolerated + diff_n_failed(diff) > 0) {
		return false;
	}
	return diff->sides[0].runs->n_rows == diff->n_pairs && diff->sides[1].runs->n_rows == diff->n_pairs;
}

static int report(const struct changes *changes, const char *const *paths, bool as_json)
{
	const struct diff *diff = &changes->diff;
	struct collected_output output;
	if (as_json) {
		changes_json_begin(&output);
	}
	changes_print(changes, !has_equal_numbers(diff));
	if (has_equal_numbers(diff)) {
		/* Users' scripts may match these words. */
		printf("%s and %s have equal numbers\n", paths[0], paths[1]);
	} else if (!diff_passes(diff) && diff->n_differing == 0 && diff->n_pairs > diff_n_failed(diff)) {
		puts(FOR_CALLER(
			"The common runs agree, but a file has additional runs or a different order. Add [[--common|common=True]] to accept this."));
	}
	if (changes->first != NULL) {
		first_difference_print(changes->first, diff, paths);
	}
	if (as_json) {
		changes_json_end(&output, changes, diff_passes(diff));
	}
	return diff_passes(diff) ? EXIT_DONE : EXIT_NO;
}

static int run(const struct option_values *values, const char *const *arguments, int n_arguments)
{
	struct diff_rules rules = {.only_common = values[OPTION_COMMON].n > 0};
	if (!tolerance_read(option_last(&values[OPTION_TOLERANCE]), &rules)) {
		return EXIT_USAGE;
	}
	struct results_error error = {0};
	struct results_file *a = results_open(arguments[0], &error);
	struct results_file *b = a == NULL ? NULL : results_open(arguments[1], &error);
	struct changes changes = {0};
	struct first_difference first;
	int status = EXIT_ENVIRONMENT;
	if (b == NULL) {
		complain("%s", error.text);
	} else if (changes_init(&changes, a, b, rules)) {
		changes.paths = arguments;
		if (values[OPTION_FIRST].n > 0 && changes.diff.n_differing > 0) {
			first_difference_find(&first, &changes.diff, arguments);
			changes.first = &first;
		}
		status = report(&changes, arguments, values[OPTION_JSON].n > 0);
	}
	changes_finish(&changes);
	results_close(a);
	results_close(b);
	return status;
}

const struct command command_diff = {
	COMMAND("diff", 2, 2),
	.summary = "compare two result files: which runs differ, why, and by how much",
	.usage = "A.h5 B.h5 [--common] [--tolerance REL[,ABS]] [--json] [--first]",
	.example =
		"  synod diff old.h5 new.h5\n"
		"      The output calls old.h5 A, and new.h5 B. It first lists the versions, input files and keys that differ, as "
		"`A -> B`. The line `also changed` lists further settings, such as automatic values that depend on these keys. "
		"A table then shows each KPI at the point of the sweep where it changes most.\n"
		"  synod diff old/a.h5 b.h5 --first\n"
		"      Finds the first event at which the runs differ. Keep the original scripts and data of a.h5 next to it, here in old/.\n"
		"  synod diff sweep.h5 part.h5 --common && echo reproduced\n"
		"      Succeeds if the runs that both files contain are equal. Runs are matched by their point and replication.\n",
};
