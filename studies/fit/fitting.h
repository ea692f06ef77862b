/* The steps of a fit. Keys are positive, and move by factors, which are measured in octaves: one octave doubles a value. */
#ifndef STUDIES_FIT_FITTING_H
#define STUDIES_FIT_FITTING_H

#include "studies/fit.h"

#define LEAST_ERROR .03  /* no measurement is taken to be more exact */
#define UNSTEADY .1      /* a run is in no steady state if its throughput differs from its load by this share */
#define LEFT_OUT_LEAST 3 /* rows with different settings, for the range of a prediction */

/* Some rows, by their places in fit->rows. */
struct row_set {
	size_t *rows, n;
};

/* Does a real cluster have this column's key? It has no seed, for example. */
bool column_is_of_cluster(const struct fit *fit, size_t column);

/* --- measured_rows.c and fitted_keys.c. Functions that return false have written the table's error. --- */

[[nodiscard]] bool measured_rows_read(struct fit *fit);
/* Reads the request's `rows` and `keys`. */
bool fitted_rows_choose(struct fit *fit);
[[nodiscard]] bool fitted_keys_read(struct fit *fit);
/* Copies the next item of a list with commas, without the blanks around it, and advances the list. NULL: there is none. */
char *list_take(struct arena *arena, const char **list);

/* --- trials.c --- */

/* The values of all the runs of one point that have been made. */
struct fit_trial {
	struct fit_trial *next;
	struct fit_point point;
	struct fit_outcome **outcomes; /* by row; NULL: not run */
};

/* The scenario's own values. */
struct fit_point point_given(void);
bool points_equal(const struct fit *fit, const struct fit_point *one, const struct fit_point *other);
/* The value times 2^octaves, with three digits, and whole if the parameter needs that. */
double value_moved(const struct param *param, double value, double octaves);
/* The same for one key of a point, within the key's search. */
struct fit_point point_moved(const struct fit *fit, struct fit_point point, size_t key, double octaves);
double octaves_between(double from, double to);

/* The scenario of a row, which the caller closes. NULL: see `diagnostics`. */
struct scenario_file *row_scenario(
	const struct fit *fit, const struct fit_row *row, const struct fit_point *point, struct diagnostics *diagnostics);
/* Adds a copy of a row, without measurements and with another number in one column. Returns its place, or that of an equal row.
 * SIZE_MAX: the scenario refuses the number, or there is no room. */
size_t row_add_changed(struct fit *fit, size_t row, size_t column, double number);
bool rows_alike(const struct fit *fit, const struct fit_row *one, const struct fit_row *other, size_t column);

/* Makes the missing runs of these points and rows, as one batch. */
void trials_run(struct fit *fit, const struct fit_point *points, size_t n_points, struct row_set set);
/* NULL: the row has not been run at this point. */
const struct fit_outcome *trial_outcome(const struct fit *fit, const struct fit_point *point, size_t row);
/* Have all these rows been run? */
bool trial_is_known(const struct fit *fit, const struct fit_point *point, struct row_set set);

/* The number of measured values. */
size_t errors_count(const struct fit *fit, struct row_set set);
/* The logarithm of the ratio of two values of a KPI, within limits; a missing value is as far off as possible. */
double log_ratio(const struct fit_kpi *kpi, double value, double reference);
/* Returns the sum of the squared errors, and writes each error unless `errors` is NULL. Makes the runs that are missing. */
double errors_at(struct fit *fit, const struct fit_point *point, struct row_set set, double *errors);

/* --- minimise.c --- */

/* The best point that a search has found so far. */
struct search {
	struct fit *fit;
	struct row_set set;
	size_t fixed;  /* this key does not move; FIT_NO_KEY: all do */
	double enough; /* the search ends at this cost */
	struct fit_point best;
	double cost;
};

struct search search_begin(struct fit *fit, struct row_set set, struct fit_point point, double enough);
/* Tries values of one key across its whole range. This finds a limit that does not bind at the best point. */
void search_scan(struct search *search, size_t key);
/* Follows the slopes, which are measured over `step` octaves. */
void search_descend(struct search *search, double step);
/* The best values for these rows, from the scenario's own. The search ends early if it reaches the cost `enough`. */
struct fit_point best_point(struct fit *fit, struct row_set set, double enough);

/* --- ranges.c and advice.c --- */

/* Sets what the rows say about each key. May find a better fit->best. */
void ranges_find(struct fit *fit, struct row_set set);
/* Says what the rows leave open, and which measurement would help. */
void advice_give(struct fit *fit, struct row_set set);

/* --- predictions.c. These functions need all runs of the table's rows. --- */

/* NaN: there is none. */
struct prediction_range {
	double low, high;
};

/* The outcome of the row with values that were found without it; NULL: there is none. */
const struct fit_outcome *row_left_out(const struct fit_row *row);
/* The number of different settings among these rows, as far as they have measured the KPI. */
size_t n_rows_left_out(const struct fit *fit, size_t kpi);
/* Do the measured values outnumber the keys? Otherwise a fit without one row is undetermined, and its error measures nothing.
 * Repetitions of a measurement count once. */
bool has_spare_values(const struct fit *fit);
/* The values that a measurement of the row should give. They include the doubt about the fitted keys. O(rows). */
struct prediction_range prediction_range(const struct fit *fit, const struct fit_row *row, size_t kpi);
/* Is the row's setting below or above those of all other measured rows, or a text that none of them has? */
bool lies_outside(const struct fit *fit, const struct fit_row *row, size_t column);

/* --- report.c --- */

/* Four digits, without an exponent for large numbers; "-" for NaN. */
struct fit_text fit_number_text(double value);

#endif
