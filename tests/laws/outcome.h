/* Runs an example, and compares the results of two runs. */
#ifndef TESTS_LAWS_OUTCOME_H
#define TESTS_LAWS_OUTCOME_H

#include "example.h"

#include "lab/run.h"

#define DIFFERENCE_BYTES 300

/* The files of one side of a law. They are shared with the parent process, which prints them if the run crashes. */
struct side {
	char table_path[200], script_path[200], links_path[200];
	char text[4 * DRAFT_TEXT];
};

struct outcome {
	struct side *side;
	struct scenario_file *file; /* NULL: nothing is open */
	const struct scenario *scenario;
	struct run_schemas schemas;
	struct run_blocks blocks;
	struct run_summary summary;
	const struct trace_sink *trace; /* gets the events of the run; NULL: none */
	struct taping *taping;          /* struct run_request */
};

/* Checks the text of the outcome's side. False: it is refused. */
bool outcome_check_text(struct outcome *outcome);
/* Writes the example to the outcome's side, and checks it. */
bool outcome_check(struct outcome *outcome, const struct example *example);
/* Runs the last point. False: the run has no result, or has reached its limit of events. */
bool outcome_run(struct outcome *outcome);
void outcome_close(struct outcome *outcome);

/* Does any plugin of the checked scenario declare this fact (base/facts.h)? */
bool outcome_declares(const struct outcome *outcome, const char *phrase);

size_t outcome_n_rows(const struct outcome *outcome, const char *table);
/* NaN: there is no such column. The table `runs` has the KPIs. */
double outcome_cell(const struct outcome *outcome, const char *table, size_t row, const char *column);

/* Is the cell this text? */
bool outcome_says(const struct outcome *outcome, const char *table, size_t row, const char *column, const char *text);

/* How the second of two runs should follow from the first. */
struct likeness {
	double unit;           /* the factor on numbers in the unit of the values; 0: 1 */
	const size_t *classes; /* the new number of each class; NULL: the same */
	double rounding;       /* the allowed relative difference; 0: 1e-9 */
};

/* These functions return false with the first difference. */
bool same_decisions(const struct outcome *a, const struct outcome *b, struct likeness like, char why[DIFFERENCE_BYTES]);
/* The KPIs in the unit of the values, and the shares of right and wrong decisions. */
bool same_errors(const struct outcome *a, const struct outcome *b, struct likeness like, char why[DIFFERENCE_BYTES]);
/* The verdict, the decisions, the rewards, and all KPIs that both runs have. */
bool same_results(const struct outcome *a, const struct outcome *b, struct likeness like, char why[DIFFERENCE_BYTES]);

#endif
