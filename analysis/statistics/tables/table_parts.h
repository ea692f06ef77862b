/* Titles and notes of the tables of `synod stats`. */
#ifndef ANALYSIS_TABLE_TEXT_H
#define ANALYSIS_TABLE_TEXT_H

#include "grid.h"
#include "statistics/kpi_interval.h"

/* "p < 0.0001", "p = 0.0123", "no test". */
const char *p_words(double p, char out[24]);
/* "F(2, 22) = 7346, p < 0.0001", "chi^2(2) = 24, p < 0.0001", with so many digits of the statistic. */
#define TEST_WORDS_MAX 120
const char *test_words(const struct test *test, double p, int digits, char out[TEST_WORDS_MAX]);

/* A difference between values of a quantity: "10 ms", "-5.6/s", "3 percentage points". */
void print_difference(FILE *out, double size, const struct quantity *quantity);
/* "latency_mean_s (s)". */
void print_kpi(FILE *out, const char *kpi, const char *unit);
/* "latency_mean_s (s) by protocol; " and `what`. */
void print_title(const struct kpi_data *data, const char *what, FILE *out);
/* Calls grid_print with the KPI and its unit as the title, and then `rest` unless this is empty. */
void grid_print_kpi(struct grid *grid, const struct kpi_data *data, const char *rest, FILE *out);
/* Adds a column for programs with the words that explain a figure's marks: "were unsafe; halted", or "". */
void grid_troubles(struct grid *rows, const char *name, const struct pivot_cell *cell);
/* The same for the cells of n groups together. */
void grid_group_troubles(struct grid *rows, const char *name, const struct group *groups, size_t n);
/* Prints these parts of the pivot's caveats. Readers of a paper see them below the table. */
void print_caveats(const struct kpi_data *data, const struct pivot *pivot, unsigned parts, FILE *out);
/* The settings that a part has in common, as a heading; nothing if there is one part. */
void print_part_name(const struct kpi_data *data, size_t part, FILE *out);
/* A note about the kinds of intervals. */
void print_interval_note(const struct kpi_data *data, bool compared, FILE *out);
/* The caveats of the cells, and notes on the way in which the request has read the runs. */
void print_run_notes(const struct kpi_data *data, FILE *out);

#endif
