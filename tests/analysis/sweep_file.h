/* A made-up sweep of protocol x scorer x attack, with decisions and series, to draw figures of. */
#ifndef TESTS_ANALYSIS_SWEEP_FILE_H
#define TESTS_ANALYSIS_SWEEP_FILE_H

#include "test.h"

#include "analysis/compare.h"
#include "analysis/figures.h"

#include "statistics/estimates.h"

#include <stdbool.h>

/* cmocka compares floats; these are doubles. A NaN is near to nothing. */
#define assert_near(a, b, distance) assert_true((a) - (b) <= (distance) && (b) - (a) <= (distance))

#define assert_interval(distance, found, low_, high_) \
	do { \
		struct interval checked = (found); \
		assert_near(checked.low, low_, distance); \
		assert_near(checked.high, high_, distance); \
	} while (0)

struct sweep {
	const char *protocols[3]; /* names of the levels; NULL: none, raft, pbft */
	const char *scorer_key;   /* NULL: scorer */
	unsigned n_replications;  /* 0: 4 */
	bool no_tables;           /* runs alone: no decisions, no series */
	bool undefined;           /* every KPI is NaN */
	bool
		counts_open_item; /* the table of runs has the unanswered item of the first protocol, which hides its latency */
	const char *verdict;  /* NULL: completed */
};

/* KPIs of one run. Latency depends on protocol and replication alone. */
double sweep_latency_s(unsigned protocol, unsigned replication);
double sweep_corruption(unsigned scorer, unsigned attack, unsigned replication);

/* cmocka's setup and teardown: *state is the path of a fresh folder, removed with what is in it. */
int folder_setup(void **state);
int folder_teardown(void **state);
/* FOLDER/NAME, in memory that lives until the test's end; at most 32 a test. */
const char *in_folder(void **state, const char *name);

/* Writes a result file with a table of runs alone: n_rows times n_columns cells. */
void write_table(const char *path, const char *scenario, const struct column *columns, size_t n_columns,
	const union cell *cells, size_t n_rows);
/* Writes the sweep as a result file. */
void sweep_write(const char *path, const struct sweep *sweep);

/* Draws figures as the request says; checks the exit status, and that each part stands in the error. */
#define expect_figures(request, status, ...) \
	expect_parts(figures_error(request, status), (const char *const[]){"" __VA_OPT__(, ) __VA_ARGS__, NULL})
char *figures_error(const struct figures_request *request, int status);
#define FIGURES(path_, directory_, ...) \
	(&(struct figures_request){.path = path_, \
		.directory = directory_, \
		.formats = FIGURE_SVG, \
		.gnuplot_data = STYLE_FOLDER __VA_OPT__(, ) __VA_ARGS__})

/* What `synod stats` prints, or the error if it refuses; the caller frees it. `path` NULL: the request has a sheet, or
 * several paths. */
char *compared(const char *path, struct compare_request request, int status);

/* A file's text; the caller frees it. NULL where there is none. */
char *file_text(const char *directory, const char *name);

/* The texts that stand in a figure's script, on one line: captions are broken into several. */
char *caption_of(const char *directory, const char *name);

/* Only the sentences below the figure, on one line. */
char *note_of(const char *directory, const char *name);

/* Checks that each part stands in the text, or, after NOT, that it does not; frees the text. */
#define NOT "\a"
#define expect_text(text, ...) expect_parts(text, (const char *const[]){__VA_ARGS__, NULL})
void expect_parts(char *text, const char *const *parts);

#endif
