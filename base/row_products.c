/* See base/row_products.h. Unlike the other kernels, this one is limited by arithmetic and not by memory, so it also has a
 * path for AVX-512. */
#include "base/row_products.h"

#include <assert.h>
#include <stdint.h>
#include <string.h>

#define UNROLLED _Pragma("GCC unroll 16")
#define INLINED static inline __attribute__((always_inline))

constexpr size_t N_SUMS = 8; /* as many numbers fill a cache line */
constexpr size_t TILE_ROWS = 4;
constexpr int SECOND_CACHE = 2; /* for __builtin_prefetch */

/* Some columns of all rows. */
struct block {
	const struct row_products *products;
	size_t first, width;
	const double *origin; /* from column `first` on */
	double *rows;         /* room for the columns minus the origin, aligned to a cache line */
	size_t step;          /* between these rows */
};

INLINED size_t least(size_t a, size_t b)
{
	return a < b ? a : b;
}

INLINED size_t whole_sums(size_t n_columns)
{
	return (n_columns + N_SUMS - 1) / N_SUMS * N_SUMS;
}

INLINED double total_of(const double s[N_SUMS])
{
	return ((s[0] + s[4]) + (s[2] + s[6])) + ((s[1] + s[5]) + (s[3] + s[7]));
}

/* The last row stands in for missing ones. */
INLINED void take_rows(const struct block *block, size_t first, const double *taken[TILE_ROWS])
{
	UNROLLED
	for (size_t r = 0; r < TILE_ROWS; r++) {
		taken[r] = block->rows + least(first + r, block->products->n - 1) * block->step;
	}
}

/* Each tile fetches one row of the next block. If there is none, it gets memory that is in the cache already. */
INLINED const double *row_ahead(const struct block *block, size_t tile)
{
	const struct row_products *products = block->products;
	if (tile >= products->n || block->first + 2 * PRODUCTS_BLOCK > products->dims) {
		return block->rows;
	}
	return products->rows[tile] + block->first + PRODUCTS_BLOCK;
}

#define ADD_BLOCK add_block_portable
#define LANES 2
#define TARGET
#include "row_products_path.h"

#ifdef __x86_64__
#define ADD_BLOCK add_block_avx2
#define LANES 4
#define TARGET [[gnu::target("avx2")]]
#include "row_products_path.h"

#define ADD_BLOCK add_block_avx512
#define LANES 8
#define TARGET [[gnu::target("avx512f")]]
#include "row_products_path.h"
#endif

enum products_path row_products_fastest_path()
{
#ifdef __x86_64__
	if (__builtin_cpu_supports("avx2")) {
		return __builtin_cpu_supports("avx512f") ? PRODUCTS_AVX512 : PRODUCTS_AVX2;
	}
#endif
	return PRODUCTS_PORTABLE;
}

/* A power of 2 would put all rows into the same sets of the cache. */
static size_t step_of(size_t dims)
{
	return whole_sums(least(dims, PRODUCTS_BLOCK)) + N_SUMS;
}

size_t row_products_room(size_t n, size_t dims)
{
	return n * step_of(dims) + N_SUMS;
}

void row_products_compute(const struct row_products *products, enum products_path path)
{
	static const double zeros[PRODUCTS_BLOCK];
	static void (*const add_block[])(const struct block *) = {
		[PRODUCTS_PORTABLE] = add_block_portable,
#ifdef __x86_64__
		[PRODUCTS_AVX2] = add_block_avx2,
		[PRODUCTS_AVX512] = add_block_avx512,
#endif
	};
	assert(path <= row_products_fastest_path());
	const size_t n = products->n, n_skipped = -(uintptr_t)products->room / sizeof(double) % N_SUMS;
	struct block block = {.products = products, .rows = products->room + n_skipped, .step = step_of(products->dims)};
	memset(products->out, 0, n * n * sizeof(*products->out));
	for (; block.first < products->dims; block.first += PRODUCTS_BLOCK) {
		block.width = least(PRODUCTS_BLOCK, products->dims - block.first);
		block.origin = products->origin != nullptr ? products->origin + block.first : zeros;
		add_block[path](&block);
	}
	for (size_t i = 0; i < n; i++) {
		for (size_t j = 0; j < i; j++) {
			products->out[j * n + i] = products->out[i * n + j];
		}
	}
}
