/* The scalar products of all pairs of rows, which is the Gram matrix.
 *
 * All paths give the same bits. The columns are taken in blocks of PRODUCTS_BLOCK. Within a block, sum k has the terms k,
 * k + 8, ..., and ((s0 + s4) + (s2 + s6)) + ((s1 + s5) + (s3 + s7)) is added to the result. Each product is rounded before
 * it is added. The caller owns all memory, which needs no alignment. */
#ifndef BASE_ROW_PRODUCTS_H
#define BASE_ROW_PRODUCTS_H

#include <stddef.h>

/* A block of a hundred rows fits into the second cache, and four of its rows fit into the first. */
constexpr size_t PRODUCTS_BLOCK = 512;

/* A processor that has one of these paths also has those before it. */
enum products_path { PRODUCTS_PORTABLE, PRODUCTS_AVX2, PRODUCTS_AVX512 };

struct row_products {
	const double *const *rows;
	const double *origin; /* is subtracted from each row; nullptr: nothing is */
	size_t n, dims;
	double *out;  /* n * n numbers */
	double *room; /* row_products_room(n, dims) numbers */
};

[[nodiscard]] size_t row_products_room(size_t n, size_t dims);
[[nodiscard]] enum products_path row_products_fastest_path();
/* Reads each row once, and takes O(n^2 dims). */
void row_products_compute(const struct row_products *products, enum products_path path);

#endif
