/* What `diff` and `verify` say about two results: verify_changes.c prints it for people, and changes_json.c for programs. */
#ifndef CLI_VERIFY_CHANGES_H
#define CLI_VERIFY_CHANGES_H

#include "analysis/claims.h"
#include "analysis/diff_chance.h"

#define TOLERANCE_OPTION \
	{ \
		"--tolerance", NULL, "REL[,ABS]", \
			"accept real numbers that differ by at most the fraction REL or the amount ABS; 1e-9,1e-12 allows for rounding errors" \
	}
#define CHANGES_JSON_OPTION \
	{ \
		"--json", NULL, NULL, "print one JSON object, with all changed settings, KPIs and tables" \
	}

enum determinism { DETERMINISM_UNTESTED, DETERMINISM_HOLDS, DETERMINISM_FAILS };

struct changes {
	struct diff diff;
	struct diff_chance chance;
	struct claims claims[2]; /* those of A, tested on each file; none if the runs are equal or only a part */
	enum determinism determinism;
	const char *const *paths;             /* of A and B; NULL: B is a repetition */
	const struct first_difference *first; /* NULL: it is not wanted */
};

/* Reads the value of --tolerance, which may be NULL. Prints an error if it is wrong. */
[[nodiscard]] bool tolerance_read(const char *text, struct diff_rules *rules);

/* Compares two open files. False, after printing an error: a table cannot be read. Call changes_finish in either case. */
bool changes_init(struct changes *changes, struct results_file *a, struct results_file *b, struct diff_rules rules);
void changes_finish(struct changes *changes);

/* The means with the smallest p, and among these with the largest relative difference. */
const struct diff_mean *changes_main_mean(const struct diff_kpi *kpi);

/* Prints all but the command's conclusion. Without `with_counts`, this conclusion must speak of the runs. */
void changes_print(const struct changes *changes, bool with_counts);
/* Prints "run 3, row 7, item 2, node 6, sent: 1.5 -> 2", or only its end, and ends the line. */
void changes_print_cell(const struct diff_table *table);
void changes_print_values(const enum column_type types[2], const union cell cells[2]);
/* Prints "a, b, c and 4 more". */
void print_some(const char *const *names, size_t n);

/* Between these calls, standard output is collected. The second call prints it as the member `text` of the JSON object. */
struct collected_output {
	FILE *before;
	char *text;
	size_t n_bytes;
};
void changes_json_begin(struct collected_output *output);
void changes_json_end(struct collected_output *output, const struct changes *changes, bool passed);
/* Prints the object that another process has written into `output`, with the lines after it added to its `text`. Prints
 * nothing if there is no object. */
void changes_json_extend(char *output, bool passed);

#endif
