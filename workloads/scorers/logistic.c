/* See logistic.h. */
#include "logistic.h"

#include "sim/real.h"

#include <math.h>
#include <string.h>

#define LOGIT_MAX 700
#define NEWTON_STEPS 30
#define BLOCK 64 /* rows whose exponentials are taken in one call */

void logistic_predict(const double *weights, const double *rows, size_t n, double *out)
{
	for (size_t i = 0; i < n; i++) {
		double sum = 0;
		for (int k = 0; k < WEIGHTS; k++) {
			sum += weights[k] * rows[i * WEIGHTS + k];
		}
		sum = sum > -LOGIT_MAX ? sum : -LOGIT_MAX;
		out[i] = sum < LOGIT_MAX ? -sum : -LOGIT_MAX;
	}
	real_exp_all(out, n);
	for (size_t i = 0; i < n; i++) {
		out[i] = 1 / (1 + out[i]);
	}
}

/* Solves a x = b by Cholesky's method, for a symmetric positive definite a. Writes x to b. */
static void solve(double a[WEIGHTS][WEIGHTS], double b[WEIGHTS])
{
	for (int i = 0; i < WEIGHTS; i++) {
		for (int j = 0; j <= i; j++) {
			double sum = a[i][j];
			for (int k = 0; k < j; k++) {
				sum -= a[i][k] * a[j][k];
			}
			a[i][j] = i == j ? sqrt(sum) : sum / a[j][j];
		}
	}
	for (int i = 0; i < WEIGHTS; i++) {
		for (int k = 0; k < i; k++) {
			b[i] -= a[i][k] * b[k];
		}
		b[i] /= a[i][i];
	}
	for (int i = WEIGHTS - 1; i >= 0; i--) {
		for (int k = i + 1; k < WEIGHTS; k++) {
			b[i] -= a[k][i] * b[k];
		}
		b[i] /= a[i][i];
	}
}

void logistic_fit(const double *rows, const bool *lies, size_t n, double ridge, double *weights)
{
	memset(weights, 0, WEIGHTS * sizeof(*weights));
	for (int step = 0; step < NEWTON_STEPS; step++) {
		double hessian[WEIGHTS][WEIGHTS] = {{0}}, slope[WEIGHTS], largest = 0, probabilities[BLOCK];
		for (int k = 0; k < WEIGHTS; k++) {
			hessian[k][k] = ridge * (double)n;
			slope[k] = -ridge * (double)n * weights[k];
		}
		for (size_t i = 0; i < n; i++) {
			const double *row = rows + i * WEIGHTS;
			if (i % BLOCK == 0) {
				logistic_predict(weights, row, n - i < BLOCK ? n - i : BLOCK, probabilities);
			}
			double p = probabilities[i % BLOCK], off = (lies[i] ? 1 : 0) - p;
#pragma GCC unroll 6
			for (int j = 0; j < WEIGHTS; j++) {
				slope[j] += off * row[j];
#pragma GCC unroll 6
				for (int k = 0; k <= j; k++) {
					hessian[j][k] += p * (1 - p) * row[j] * row[k];
				}
			}
		}
		solve(hessian, slope);
		for (int k = 0; k < WEIGHTS; k++) {
			weights[k] += slope[k];
			largest = fmax(largest, fabs(slope[k]));
		}
		if (largest < 1e-9) {
			return;
		}
	}
}
