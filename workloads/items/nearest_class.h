/* An attack that computes a number sends the nearest class if the reports are classes. */
#ifndef WORKLOADS_ITEMS_NEAREST_CLASS_H
#define WORKLOADS_ITEMS_NEAREST_CLASS_H

#include <math.h>
#include <stdint.h>

/* A value that is not finite stands for no report, and stays as it is. */
static inline double nearest_class(double value, uint32_t n_classes)
{
	return isfinite(value) ? fmin(fmax(floor(value + .5), 0), n_classes - 1) : value;
}

#endif
