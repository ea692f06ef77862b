/* See convergence.h. Gains are shares of the labels' variance, and follow from the matrix of correlations. */
#include "convergence.h"

#include "sim/real.h"

#include <assert.h>
#include <math.h>

#define MOMENTUM 0.9    /* as in fltrain */
#define PIVOT_MIN 1e-10 /* a feature with less variance of its own repeats the earlier ones */
#define CHANCE_FACTOR 3 /* a useless feature explains 1 / rows of the remaining variance on average */

struct column_moments convergence_moments(const struct csv_table *table, size_t column)
{
	double mean = 0, squares = 0;
	for (size_t row = 0; row < table->n_rows; row++) {
		const double value = cell_number(table, row, column), step = value - mean;
		mean += step / (double)(row + 1);
		squares += step * (value - mean);
	}
	return (struct column_moments){mean, sqrt(squares / (double)table->n_rows)};
}

static double *correlations(const struct csv_table *table, struct arena *arena)
{
	const size_t n = table->n_columns, n_cells = n * n;
	struct column_moments *moments = arena_array(arena, struct column_moments, n);
	double *matrix = arena_array(arena, double, n_cells), *scaled = arena_array(arena, double, n);
	for (size_t i = 0; i < n; i++) {
		moments[i] = convergence_moments(table, i);
	}
	for (size_t row = 0; row < table->n_rows; row++) {
		for (size_t i = 0; i < n; i++) {
			scaled[i] = moments[i].sd > 0 ? (cell_number(table, row, i) - moments[i].mean) / moments[i].sd : 0;
			for (size_t k = 0; k <= i; k++) {
				matrix[i * n + k] += scaled[i] * scaled[k];
			}
		}
	}
	for (size_t i = 0; i < n; i++) {
		for (size_t k = 0; k <= i; k++) {
			matrix[i * n + k] /= (double)table->n_rows;
			matrix[k * n + i] = matrix[i * n + k];
		}
	}
	return matrix;
}

/* The derivative of the loss by the weight of the feature that has this row of the matrix. */
static double slope(const double *row, const double *weights, size_t n_features)
{
	double sum = -row[n_features];
	for (size_t k = 0; k < n_features; k++) {
		sum += row[k] * weights[k];
	}
	return sum;
}

static double gain_of_descent(const double *matrix, size_t n, double rate, int n_rounds, struct arena *arena)
{
	double *weights = arena_array(arena, double, n), *velocity = arena_array(arena, double, n), gain = 0;
	for (int t = 0; t < n_rounds; t++) {
		const double step = rate * (1 + real_cos(M_PI * t / n_rounds)) / 2;
		for (size_t i = 0; i + 1 < n; i++) {
			velocity[i] = MOMENTUM * velocity[i] + slope(matrix + i * n, weights, n - 1);
		}
		for (size_t i = 0; i + 1 < n; i++) {
			weights[i] -= step * velocity[i];
		}
	}
	for (size_t i = 0; i + 1 < n; i++) {
		gain += weights[i] * (matrix[i * n + n - 1] - slope(matrix + i * n, weights, n - 1));
	}
	return gain;
}

/* Gaussian elimination of the features, which overwrites the matrix, leaves the labels' unexplained variance. */
static double gain_of_least_squares(double *matrix, size_t n)
{
	const double variance = matrix[n * n - 1];
	for (size_t pivot = 0; pivot + 1 < n; pivot++) {
		const double *row = matrix + pivot * n;
		for (size_t i = pivot + 1; i < n && row[pivot] > PIVOT_MIN; i++) {
			for (size_t k = pivot + 1; k < n; k++) {
				matrix[i * n + k] -= row[i] / row[pivot] * row[k];
			}
		}
	}
	return variance - matrix[n * n - 1];
}

double convergence_share(const struct csv_table *table, double rate, int n_rounds, struct arena *arena)
{
	const size_t n = table->n_columns;
	assert(n >= 2 && n - 1 <= CONVERGENCE_FEATURES_MAX && table->n_rows > 0);
	double *matrix = correlations(table, arena);
	const double reached = gain_of_descent(matrix, n, rate, n_rounds, arena), best = gain_of_least_squares(matrix, n);
	const double chance = CHANCE_FACTOR * (1 - best) * (double)n / (double)table->n_rows;
	return best - reached > chance ? reached / best : 1;
}
