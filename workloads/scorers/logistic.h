/* The logistic regression of the scorers `classifier` and `learned`. The caller owns all memory. */
#ifndef WORKLOADS_LOGISTIC_H
#define WORKLOADS_LOGISTIC_H

#include <stdbool.h>
#include <stddef.h>

#define WEIGHTS 6 /* the numbers of a row: five features, and the constant 1 */

/* Writes the probability that each of n rows is false. */
void logistic_predict(const double *weights, const double *rows, size_t n, double *out);
/* Maximises the mean log-likelihood minus ridge / 2 times the squared weights, by Newton's method. O(n). */
void logistic_fit(const double *rows, const bool *lies, size_t n, double ridge, double *weights);

#endif
