/* Numeric kernels: the inner loops of aggregators and models.
 *
 * kernels.c is compiled once for any processor, and on x86-64 once more for AVX2. Both paths give the same bits as the
 * plain loops that the comments describe: a vector's lanes hold different sums, each sum keeps its order, and each product
 * is rounded before it is added. Kernels allocate nothing, and need no alignment.
 *
 * Each path is also compiled for floats (base/precision.h). There, a product and its sum are one fused multiply-add, which is
 * rounded once, and equally on all processors. */
#ifndef BASE_KERNELS_H
#define BASE_KERNELS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* A strip has any number of rows of this many numbers, one row after the other. */
#define STRIP_WIDTH 16
#define STRIP_WIDTH_SINGLE 32

/* The sum c += a b of matrices with the sizes n_rows x n_terms (a), and n_terms x n_columns (b). */
struct product {
	size_t n_rows, n_terms, n_columns;
	const double *a; /* element (i, k) is a[i * a_row_step + k * a_term_step] */
	size_t a_row_step, a_term_step;
	const double *b;             /* row k begins at b[k * n_columns] */
	const double *const *b_rows; /* or here, if b is NULL */
	double *c;                   /* row i begins at c[i * n_columns]; overlaps neither a nor b */
	/* Both save a pass over a large c. */
	bool replaces;  /* the sums begin at 0 instead of c; needs n_terms > 0 */
	double divisor; /* of the finished sums; 0: none */
};

struct kernels {
	const char *name;
	/* Sorts each column of a strip without NaN in ascending order. The two zeros keep their signs, in any order.
	 * O(n log^2 n). */
	void (*sort_strip)(double *strip, size_t n);
	/* The same with the exchanges of GSL's heap sort, which give the two zeros its order. O(n^2). */
	void (*heap_sort_strip)(double *strip, size_t n);
	/* Adds each column of a strip, from 0 and from its first row to its last. */
	void (*sum_strip)(const double *strip, size_t n, double sums[STRIP_WIDTH]);
	/* Removes one number from each sorted column, which must contain it. The first n - 1 rows remain. */
	void (*remove_from_strip)(double *strip, size_t n, const double numbers[STRIP_WIDTH]);
	/* Adds the terms to each element of c, from the first to the last. */
	void (*add_product)(const struct product *product);
	/* The same without the terms in which a is 0, also where b is not finite. Needs `b`. Floats are not fused here. */
	void (*add_product_without_zeros)(const struct product *product);
	/* out[i * stride + j] becomes the squared distance between rows i and j, added from the first column to the last.
	 * `out` has `stride` zeroed rows, and `stride` is at least n and a multiple of 4. Other elements get any value. */
	void (*distances_between)(const double *const *rows, size_t n, size_t dims, double *out, size_t stride);
	/* The same for the pairs with one of the first n_first rows. A further call adds further columns to these sums. */
	void (*distances_of_first)(
		const double *const *rows, size_t n, size_t n_first, size_t dims, double *out, size_t stride);
	/* The same for the distance of each row from one point. */
	void (*distances_from)(const double *point, const double *const *rows, size_t n, size_t dims, double *out);
	/* The same for STRIP_WIDTH rows of floats, whose column k is row k of the strip. */
	void (*distances_from_strip)(const double *point, const float *strip, size_t dims, double out[STRIP_WIDTH]);
	/* The scalar product, as (s0 + s1) + (s2 + s3). Sum k has the terms k, k + 4, ..., and s0 also the last n mod 4. */
	double (*dot)(const double *a, const double *b, size_t n);
	/* The sum of factor (x - centre)^2 over the columns in which |x - centre| > rounding |x|, in the order of `dot`. Columns in
	 * which x is NaN therefore add nothing. */
	double (*scaled_distance2)(const double *x, const double *centre, const double *factors, double rounding, size_t n);
	/* to += factor * from. Then returns dot(next, to), or 0 if `next` is NULL. */
	double (*add_then_dot)(double *to, double factor, const double *from, const double *next, size_t n);
	void (*divide)(double *x, size_t n, double divisor);
	bool (*are_finite)(const double *x, size_t n);
	/* to = a + factor * b. `to` may be a or b. */
	void (*add_multiple)(double *to, const double *a, double factor, const double *b, size_t n);
	/* to += (a - b)^2 */
	void (*add_squares)(double *to, const double *a, const double *b, size_t n);
	/* Sets x to 0 wherever `gate` is not above 0. They may be the same. */
	void (*rectify)(double *x, const double *gate, size_t n);
	/* The median of each column of three rows without NaN, where n is a multiple of 4. False: a median is 0, which may
	 * have either sign. */
	bool (*median_of_three)(double *to, const double *a, const double *b, const double *c, size_t n);
	/* Is each x finite, and between the least and the largest of its column? The rows count from column `first` on, and n is a
	 * multiple of 4. */
	bool (*are_surrounded)(const double *x, const double *const *rows, size_t n_rows, size_t first, size_t n);
	/* Gradients travel in single precision. */
	void (*to_floats)(float *to, const double *from, size_t n);
	void (*from_floats)(double *to, const float *from, size_t n);
	void (*round_to_floats)(float *to, const double *from, size_t n); /* (float)(x + 0), so that -0 becomes 0 */
	uint64_t (*digest)(const void *bytes, size_t n);                  /* XXH3 */
};

/* The members of both structs are as above. */
struct product_single {
	size_t n_rows, n_terms, n_columns;
	const float *a;
	size_t a_row_step, a_term_step;
	const float *b;
	const float *const *b_rows;
	float *c;
	bool replaces;
	float divisor;
};

struct kernels_single {
	const char *name;
	void (*sort_strip)(float *strip, size_t n);
	void (*sum_strip)(const float *strip, size_t n, float sums[STRIP_WIDTH_SINGLE]);
	void (*add_product)(const struct product_single *product);
	void (*add_product_without_zeros)(const struct product_single *product);
	/* `stride` is a multiple of 8. Each 128 columns are added by themselves first, which keeps the error small. */
	void (*distances_between)(const float *const *rows, size_t n, size_t dims, float *out, size_t stride);
	void (*divide)(float *x, size_t n, float divisor);
	bool (*are_finite)(const float *x, size_t n);
	void (*add_multiple)(float *to, const float *a, float factor, const float *b, size_t n);
	void (*add_squares)(float *to, const float *a, const float *b, size_t n);
	void (*rectify)(float *x, const float *gate, size_t n);
};

extern const struct kernels kernels_portable, kernels_avx2;
extern const struct kernels_single kernels_portable_single, kernels_avx2_single;

/* The fastest path of this processor. The compiler's library examines the processor when the program starts. */
static inline const struct kernels *kernels(void)
{
#ifdef __x86_64__
	if (__builtin_cpu_supports("avx2")) {
		return &kernels_avx2;
	}
#endif
	return &kernels_portable;
}

static inline const struct kernels_single *kernels_single(void)
{
#ifdef __x86_64__
	if (__builtin_cpu_supports("avx2") && __builtin_cpu_supports("fma")) {
		return &kernels_avx2_single;
	}
#endif
	return &kernels_portable_single;
}

#endif
