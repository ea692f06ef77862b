/* craft.h for attacks that are compiled for both precisions (base/precision.h). Floats are read where their nodes have
 * computed them. */
#ifndef ATTACKS_PRECISE_CRAFT_H
#define ATTACKS_PRECISE_CRAFT_H

#include "base/precision.h"
#include "craft.h"

/* The members are those of struct craft_view. */
struct craft_view_single {
	const float *const *honest;
	uint32_t n_honest, n_faulty, n, dims;
};

typedef void craft_fn(const void *settings, const struct craft_view *view, double *out);
typedef void craft_single_fn(const void *settings, const struct craft_view_single *view, float *out);

craft_fn alie_craft, inner_product_craft, mimic_craft, min_max_craft, min_sum_craft;
craft_single_fn alie_craft_single, inner_product_craft_single, mimic_craft_single, min_max_craft_single,
	min_sum_craft_single;

/* Writes the squared distances between a row and the honest rows first .. end - 1, with the bits of craft_distance2. */
void craft_distances2(
	const struct craft_view *view, const double *row, uint32_t first, uint32_t end, double *distances2);
void craft_distances2_single(
	const struct craft_view_single *view, const float *row, uint32_t first, uint32_t end, double *distances2);

#ifdef SINGLE_PRECISION
#define craft_view craft_view_single
#define craft_row(rows, i, dims) ((rows)[i])
#define craft_mean craft_mean_single
#define craft_sd craft_sd_single
#define craft_range craft_range_single
#define craft_distance2 craft_distance2_single
#define craft_length2 craft_length2_single
#define craft_farthest craft_farthest_single
#define craft_same craft_same_single

void craft_mean(const struct craft_view *view, float *mean);
void craft_sd(const struct craft_view *view, const float *mean, float *sd);
void craft_range(const struct craft_view *view, float *min, float *max);
double craft_distance2(const float *a, const float *b, uint32_t dims);
double craft_length2(const float *row, uint32_t dims);
uint32_t craft_farthest(const struct craft_view *view, const float *row);
void craft_same(const struct craft_view *view, const float *row, float *out);
#endif

#endif
