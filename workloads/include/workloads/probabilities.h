/* Reports that are vectors with a probability for each of n classes, from 2 to CLASSES_MAX. */
#ifndef WORKLOADS_PROBABILITIES_H
#define WORKLOADS_PROBABILITIES_H

#include "workloads/prediction.h"

#pragma GCC visibility push(default)

#define PROBABILITIES_EXACT 1e-9 /* a sum so near to 1 stays as it is */

/* The class with the largest entry, or the first of several. NaN: an entry is not finite. */
double probabilities_class(const double *row, uint32_t n);
/* Do both rows choose the same class? */
bool probabilities_agree(const double *one, const double *other, uint32_t n);
/* Puts all probability on one class. */
void probabilities_certain(double *row, uint32_t n, uint32_t class);
/* Is the row a distribution, if its entries may be rounded to two decimals? Then scales it to the sum 1. */
bool probabilities_accept(double *row, uint32_t n);
/* Replaces a finite row by the distribution at the least Euclidean distance, which keeps the order of its entries. O(n^2). */
void probabilities_project(double *row, uint32_t n);
/* Writes a classifier's probabilities for an observation. */
void probabilities_predict(const struct prediction_model *model, const double *seen, double *row);

#pragma GCC visibility pop

#endif
