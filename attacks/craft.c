/* See craft.h. This file is compiled for both precisions. */
#include "precise_craft.h"

#include "base/kernels.h"

#include <float.h>
#include <math.h>
#include <string.h>

#define KERNELS PRECISE(kernels)()
#define PRODUCT PRECISE(product)
#define KERNEL_DIMS_MIN 16 /* shorter rows are faster without kernels, whose sums are the same */

void craft_mean(const struct craft_view *view, scalar *mean)
{
	if (view->dims >= KERNEL_DIMS_MIN) {
		KERNELS->add_product(&(struct PRODUCT){.n_rows = 1,
			.n_terms = view->n_honest,
			.n_columns = view->dims,
			.a = &(scalar){1},
#ifdef SINGLE_PRECISION
			.b_rows = view->honest,
#else
			.b = view->honest,
#endif
			.c = mean,
			.replaces = true,
			.divisor = (scalar)view->n_honest});
		return;
	}
	for (uint32_t k = 0; k < view->dims; k++) {
		double sum = 0;
		for (uint32_t i = 0; i < view->n_honest; i++) {
			sum += craft_row(view->honest, i, view->dims)[k];
		}
		mean[k] = (scalar)(sum / view->n_honest);
	}
}

void craft_sd(const struct craft_view *view, const scalar *mean, scalar *sd)
{
	if (view->dims >= KERNEL_DIMS_MIN && view->n_honest > 1 && sd != mean) {
		memset(sd, 0, view->dims * sizeof(*sd));
		for (uint32_t i = 0; i < view->n_honest; i++) {
			KERNELS->add_squares(sd, craft_row(view->honest, i, view->dims), mean, view->dims);
		}
		KERNELS->divide(sd, view->dims, (scalar)(view->n_honest - 1));
		for (uint32_t k = 0; k < view->dims; k++) {
			sd[k] = (scalar)sqrt((double)sd[k]);
		}
		return;
	}
	for (uint32_t k = 0; k < view->dims; k++) {
		double sum = 0;
		for (uint32_t i = 0; i < view->n_honest; i++) {
			double off = craft_row(view->honest, i, view->dims)[k] - mean[k];
			sum += off * off;
		}
		sd[k] = view->n_honest > 1 ? (scalar)sqrt(sum / (view->n_honest - 1)) : 0;
	}
}

void craft_range(const struct craft_view *view, scalar *min, scalar *max)
{
	memcpy(min, craft_row(view->honest, 0, view->dims), view->dims * sizeof(*min));
	memcpy(max, craft_row(view->honest, 0, view->dims), view->dims * sizeof(*max));
	for (uint32_t i = 1; i < view->n_honest; i++) {
		const scalar *row = craft_row(view->honest, i, view->dims);
		for (uint32_t k = 0; k < view->dims; k++) {
			min[k] = (scalar)fmin((double)min[k], (double)row[k]);
			max[k] = (scalar)fmax((double)max[k], (double)row[k]);
		}
	}
}

double craft_distance2(const scalar *a, const scalar *b, uint32_t dims)
{
	double sum = 0;
#ifdef SINGLE_PRECISION
	/* Many short sums are fast, and keep the error small. Squares beyond the range of floats need the loop below. */
	enum { N_SUMS = 512 };
	float sums[N_SUMS] = {0};
	for (uint32_t k = 0; k < dims; k += N_SUMS) {
		KERNELS->add_squares(sums, a + k, b + k, dims - k < N_SUMS ? dims - k : N_SUMS);
	}
	for (uint32_t k = 0; k < N_SUMS && k < dims; k++) {
		sum += sums[k];
	}
	if (isfinite(sum) && sum > (double)FLT_MIN * dims) {
		return sum;
	}
	sum = 0;
#endif
	for (uint32_t k = 0; k < dims; k++) {
		sum += ((double)a[k] - b[k]) * ((double)a[k] - b[k]);
	}
	return sum;
}

double craft_length2(const scalar *row, uint32_t dims)
{
	double sum = 0;
	for (uint32_t k = 0; k < dims; k++) {
		sum += (double)row[k] * row[k];
	}
	return sum;
}

enum { AT_ONCE = 16 };

void PRECISE(craft_distances2)(
	const struct craft_view *view, const scalar *row, uint32_t first, uint32_t end, double *distances2)
{
	const scalar *starts[AT_ONCE];
	for (uint32_t n; first < end; first += n, distances2 += n) {
		for (n = 0; n < AT_ONCE && first + n < end; n++) {
			starts[n] = craft_row(view->honest, first + n, view->dims);
		}
#ifdef SINGLE_PRECISION
		for (uint32_t i = 0; i < n; i++) {
			distances2[i] = craft_distance2(row, starts[i], view->dims);
		}
#else
		kernels()->distances_from(row, starts, n, view->dims, distances2);
#endif
	}
}

uint32_t craft_farthest(const struct craft_view *view, const scalar *row)
{
	uint32_t at = 0;
	double most = -1, distances2[AT_ONCE];
	for (uint32_t first = 0, n; first < view->n_honest; first += n) {
		n = view->n_honest - first < AT_ONCE ? view->n_honest - first : AT_ONCE;
		PRECISE(craft_distances2)(view, row, first, first + n, distances2);
		for (uint32_t i = 0; i < n; i++) {
			if (distances2[i] > most) {
				most = distances2[i];
				at = first + i;
			}
		}
	}
	return at;
}

void craft_same(const struct craft_view *view, const scalar *row, scalar *out)
{
	for (uint32_t i = 0; i < view->n_faulty; i++) {
		memmove(out + (size_t)i * view->dims, row, view->dims * sizeof(*row));
	}
}

#ifndef SINGLE_PRECISION
void craft_own(const struct craft_view *view, double *out)
{
	if (view->works != NULL) {
		*view->works = true;
	}
	if (view->own != NULL) {
		memcpy(out, view->own, (size_t)view->n_faulty * view->dims * sizeof(*out));
		return;
	}
	craft_mean(view, out); /* into the first row */
	craft_same(view, out, out);
}
#endif
