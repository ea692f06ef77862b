/* Predicts how far gradient descent gets in a linear regression. Tables hold only numbers: the features, then the label. */
#ifndef LAB_NEW_STUDY_CONVERGENCE_H
#define LAB_NEW_STUDY_CONVERGENCE_H

#include "tables/cells.h"

#define CONVERGENCE_FEATURES_MAX 300

struct column_moments {
	double mean, sd;
};

struct column_moments convergence_moments(const struct csv_table *table, size_t column);
/* The share of the gain of least squares over a constant that exact gradients reach, with standardised features, momentum
 * and a cosine schedule. 1: the rest of the gain could be chance. O(features^2 * (rows + rounds + features)). */
double convergence_share(const struct csv_table *table, double rate, int n_rounds, struct arena *arena);

#endif
