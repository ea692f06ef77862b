/* The notes on all runs of a sweep together. `run` and `merge` store them in the result file, as a line for each note. */
#ifndef CLI_SWEEP_NOTES_H
#define CLI_SWEEP_NOTES_H

#include "studies/stopping_rule.h"
#include "summary/summary.h"

/* The runs of a sweep. `until` has read them too, or is NULL. */
struct sweep_runs {
	const struct scenario_file *file;
	const struct summary *summary;
	const struct stopping_rule *until;
};

/* All notes, beginning with those on the scenario in `header`. They depend on no option. The caller finishes the list. */
struct note_list sweep_notes(const struct sweep_runs *runs, const struct results_header *header);
bool store_notes(struct journal *journal, const struct note_list *notes, struct results_error *error);
/* Prints the notes that the summary lacks: on points that have not satisfied their stopping rule, and on modules' plugins. */
void print_unmet_note(const struct sweep_runs *runs, FILE *out);
/* Prints the notes for a terminal, and empties the list. */
void print_wrapped_notes(struct note_list *notes, FILE *out);

/* Returns true if each row is a run of the scenario. A table of points may have changed since the file was written. */
bool are_runs_of(const struct scenario_file *file, const struct table_schema *schema, const struct block *runs);

/* Prints the summary of `run` with all its notes, or sets the request's error. False: the runs do not fit the scenario,
 * or cannot be read. */
bool print_summary_of_result(
	const struct scenario_file *file, struct results_file *results, struct summary_request *request, FILE *out);

/* Adds the stored notes of a result. An older or unfinished result has none, so they are derived from its scenario. False:
 * this has failed. */
bool notes_of_result(const char *path, struct note_list *notes);

struct compare_request;
/* Prints the notes on the modules of the request's first file. If it has several protocols, its setup comes first, because
 * their own batches and timeouts can decide a comparison. */
void print_comparison_notes(const struct compare_request *request, FILE *out);

#endif
