#include "craft.h"

#include "base/kernels.h"

#include <math.h>
#include <string.h>

#define KERNEL_DIMS_MIN 16 /* shorter rows are faster without kernels, whose sums are the same */

void craft_mean(const struct craft_view *view, double *mean)
{
	if (view->dims >= KERNEL_DIMS_MIN) {
		kernels()->add_product(&(struct product){.n_rows = 1,
			.n_terms = view->n_honest,
			.n_columns = view->dims,
			.a = &(double){1},
			.b = view->honest,
			.c = mean,
			.replaces = true,
			.divisor = view->n_honest});
		return;
	}
	for (uint32_t k = 0; k < view->dims; k++) {
		double sum = 0;
		for (uint32_t i = 0; i < view->n_honest; i++) {
			sum += craft_row(view->honest, i, view->dims)[k];
		}
		mean[k] = sum / view->n_honest;
	}
}

void craft_sd(const struct craft_view *view, const double *mean, double *sd)
{
	if (view->dims >= KERNEL_DIMS_MIN && view->n_honest > 1 && sd != mean) {
		memset(sd, 0, view->dims * sizeof(*sd));
		for (uint32_t i = 0; i < view->n_honest; i++) {
			kernels()->add_squares(sd, craft_row(view->honest, i, view->dims), mean, view->dims);
		}
		kernels()->divide(sd, view->dims, view->n_honest - 1);
		for (uint32_t k = 0; k < view->dims; k++) {
			sd[k] = sqrt(sd[k]);
		}
		return;
	}
	for (uint32_t k = 0; k < view->dims; k++) {
		double sum = 0;
		for (uint32_t i = 0; i < view->n_honest; i++) {
			double off = craft_row(view->honest, i, view->dims)[k] - mean[k];
			sum += off * off;
		}
		sd[k] = view->n_honest > 1 ? sqrt(sum / (view->n_honest - 1)) : 0;
	}
}

void craft_range(const struct craft_view *view, double *min, double *max)
{
	memcpy(min, view->honest, view->dims * sizeof(*min));
	memcpy(max, view->honest, view->dims * sizeof(*max));
	for (uint32_t i = 1; i < view->n_honest; i++) {
		const double *row = craft_row(view->honest, i, view->dims);
		for (uint32_t k = 0; k < view->dims; k++) {
			min[k] = fmin(min[k], row[k]);
			max[k] = fmax(max[k], row[k]);
		}
	}
}

double craft_distance2(const double *a, const double *b, uint32_t dims)
{
	double sum = 0;
	for (uint32_t k = 0; k < dims; k++) {
		sum += (a[k] - b[k]) * (a[k] - b[k]);
	}
	return sum;
}

double craft_length2(const double *row, uint32_t dims)
{
	double sum = 0;
	for (uint32_t k = 0; k < dims; k++) {
		sum += row[k] * row[k];
	}
	return sum;
}

uint32_t craft_farthest(const struct craft_view *view, const double *row)
{
	enum { AT_ONCE = 16 };
	uint32_t at = 0;
	double most = -1, distances2[AT_ONCE];
	const double *starts[AT_ONCE];
	for (uint32_t first = 0, n; first < view->n_honest; first += n) {
		for (n = 0; n < AT_ONCE && first + n < view->n_honest; n++) {
			starts[n] = craft_row(view->honest, first + n, view->dims);
		}
		kernels()->distances_from(row, starts, n, view->dims, distances2);
		for (uint32_t i = 0; i < n; i++) {
			if (distances2[i] > most) {
				most = distances2[i];
				at = first + i;
			}
		}
	}
	return at;
}

void craft_same(const struct craft_view *view, const double *row, double *out)
{
	for (uint32_t i = 0; i < view->n_faulty; i++) {
		memmove(out + (size_t)i * view->dims, row, view->dims * sizeof(*row));
	}
}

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
