/* The range of a prediction, from the errors of the rows that were left out of the fit.
 *
 * The logarithms of these errors are taken as a normal sample around 0, so that a further one lies within Student's t times
 * their root mean square. A bias of the model therefore widens the range too. A growing queue multiplies the errors, so a
 * prediction without one uses only the rows without one, if they are enough.
 *
 * Three rows without a growing queue are enough.
 *
 * If a single row determines a fitted key, the error on that row can be arbitrarily large when it is held out. With
 * four or more rows, the largest error is therefore capped at twice the second largest, but only if it comes from an
 * extrapolation that the new prediction does not need. */
#include "fitting.h"

#include "sim/real.h"

#include <assert.h>
#include <gsl/gsl_cdf.h>
#include <math.h>

#define COVERAGE .9

const struct fit_outcome *row_left_out(const struct fit_row *row)
{
	return row->is_fitted ? row->left_out : row->after;
}

static bool is_overloaded(const struct fit_outcome *outcome)
{
	return outcome->served < 1 - UNSTEADY;
}

struct error_sample {
	size_t n_values, n_settings; /* repetitions of a measurement have the same settings */
	double squares;
};

static bool shows_error(const struct fit_row *row, size_t kpi, bool only_steady)
{
	if (isnan(row->measured[kpi]) || row_left_out(row) == NULL) {
		return false;
	}
	return !only_steady || (!is_overloaded(row_left_out(row)) && !is_overloaded(row->after));
}

/* Was the row extrapolated while it was left out, in a column in which the predicted row is not? */
static bool was_further_out(const struct fit *fit, const struct fit_row *row, const struct fit_row *predicted)
{
	for (size_t column = 0; column < fit->n_columns; column++) {
		if (lies_outside(fit, row, column) && !lies_outside(fit, predicted, column)) {
			return true;
		}
	}
	return false;
}

/* If a row alone determines a key, the fit without it can miss it by any amount. The largest error therefore counts only up to
 * twice the next one if it comes from an extrapolation that `predicted` does not need. NULL: all errors count in full. */
static struct error_sample errors_left_out(
	const struct fit *fit, size_t kpi, bool only_steady, const struct fit_row *predicted)
{
	struct error_sample sample = {0};
	bool is_counted[FIT_ROWS_MAX] = {false};
	const struct fit_row *worst = NULL;
	double largest = 0, next = 0;
	for (const struct fit_row *row = fit->rows; row < fit->rows + fit->n_table_rows; row++) {
		if (!shows_error(row, kpi, only_steady)) {
			continue;
		}
		const double error = fabs(log_ratio(&fit->kpis[kpi], row_left_out(row)->kpis[kpi], row->measured[kpi]));
		assert(row->first_alike < FIT_ROWS_MAX);
		sample.squares += error * error;
		sample.n_values++;
		sample.n_settings += !is_counted[row->first_alike];
		is_counted[row->first_alike] = true;
		next = fmax(next, fmin(error, largest));
		if (error > largest) {
			largest = error;
			worst = row;
		}
	}
	const bool stands_out = sample.n_settings > LEFT_OUT_LEAST && largest > 2 * next;
	if (stands_out && predicted != NULL && worst->is_fitted && was_further_out(fit, worst, predicted)) {
		sample.squares -= largest * largest - 4 * next * next;
	}
	return sample;
}

size_t n_rows_left_out(const struct fit *fit, size_t kpi)
{
	return errors_left_out(fit, kpi, false, NULL).n_settings;
}

bool has_spare_values(const struct fit *fit)
{
	size_t n_values = 0;
	for (size_t kpi = 0; kpi < fit->n_kpis; kpi++) {
		bool is_counted[FIT_ROWS_MAX] = {false};
		for (const struct fit_row *row = fit->rows; row < fit->rows + fit->n_table_rows; row++) {
			if (!isnan(row->measured[kpi]) && !is_counted[row->first_alike]) {
				is_counted[row->first_alike] = true;
				n_values++;
			}
		}
	}
	return n_values > fit->n_keys;
}

struct prediction_range prediction_range(const struct fit *fit, const struct fit_row *row, size_t kpi)
{
	const double value = row->after->kpis[kpi], offset = fit->kpis[kpi].offset;
	struct error_sample sample = errors_left_out(fit, kpi, !is_overloaded(row->after), row);
	if (sample.n_settings < LEFT_OUT_LEAST) {
		sample = errors_left_out(fit, kpi, false, row);
	}
	if (row->is_measured || sample.n_settings < LEFT_OUT_LEAST || !has_spare_values(fit) || isnan(value) || value < 0) {
		return (struct prediction_range){NAN, NAN};
	}
	const double typical = fmax(sqrt(fmax(sample.squares, 0) / (double)sample.n_values), LEAST_ERROR);
	const double factor = real_exp(gsl_cdf_tdist_Pinv((1 + COVERAGE) / 2, (double)sample.n_settings) * typical);
	const double most = fit->kpis[kpi].kpi->sort == SORT_SHARE ? 1 : INFINITY;
	return (struct prediction_range){fmin(fmax((value + offset) / factor - offset, 0), row->low[kpi]),
		fmax(fmin((value + offset) * factor - offset, most), row->high[kpi])};
}

bool lies_outside(const struct fit *fit, const struct fit_row *row, size_t column)
{
	bool has_alike = false, has_lower = false, has_higher = false;
	for (const struct fit_row *other = fit->rows; other < fit->rows + fit->n_table_rows; other++) {
		if (other->is_measured && other != row) {
			has_alike |= rows_alike(fit, row, other, column);
			has_lower |= other->numbers[column] < row->numbers[column];
			has_higher |= other->numbers[column] > row->numbers[column];
		}
	}
	return column_is_of_cluster(fit, column) && !has_alike && !(has_lower && has_higher);
}
