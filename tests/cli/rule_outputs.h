/* Applies rules to small tables, and compares the numbers that the program prints. */
#ifndef TEST_RULE_OUTPUTS_H
#define TEST_RULE_OUTPUTS_H

#include "program.h"

#include <math.h>

/* The numbers in the output, after commas or line ends, are these to 6 decimals. */
static inline void prints(const char *command, const char *wanted)
{
	struct output output = finish(start(command));
	char rounded[2000] = "";
	size_t n = 0;
	for (char *word = strtok(output.out, ",\n"); word != NULL && n < 1900; word = strtok(NULL, ",\n")) {
		char *end;
		const double number = strtod(word, &end);
		n += (size_t)(*end != '\0' ? sprintf(rounded + n, "%.40s ", word)
								   : sprintf(rounded + n, "%.12g ", round(number * 1e6) / 1e6 + 0.0));
	}
	rounded[n - (n > 0)] = '\0';
	if (output.status != 0 || strcmp(rounded, wanted) != 0) {
		fail_msg("`%s` gave %d and\n%s, not\n%s\n%s", command, output.status, rounded, wanted, output.err);
	}
	output_free(&output);
}

#define EVAL(rows, rule) "printf -- '" rows "' | $SYNOD eval " rule " - "
/* Runs a table with an item each second, and prints columns of a result table. */
#define RUN(rows, workload, keys, table, columns) \
	"printf '" rows "' >t.csv; printf 'protocol: pbft\\nrecord: [readings, reports]\\n" keys \
	"\\nworkload: {kind: readings, " \
	"data: t.csv, quorum: n, arrivals: {kind: regular, rate: 1 /s}, " workload "}' >t.yaml; " \
	"$SYNOD run t.yaml -q -o t.h5 --force >&2 && $SYNOD show t.h5 --csv --table " table " | tail -n +2 | " columns
#define DECISIONS "cut -d, -f10"
#define BY_SENDER(column) "sort -t, -k2,3n -k3,3n | cut -d, -f" column

/* Runs t.yaml with further options, and prints a KPI of each run. */
#define KPI_OF(name, options) \
	"rm -f t.h5; $SYNOD run t.yaml -q -o t.h5 " options " >&2; " \
	"$SYNOD show t.h5 --json | sed -n 's/.*\"" name "\": *\\([^,}]*\\).*/\\1/p'"

#endif
