/* Each path of the rows' products that this processor has gives the bits of a plain loop. */
#include "base/row_products.h"
#include "sim/random.h"

#include <stdlib.h>

#include "test.h"

static double plain_product(const double *a, const double *b, const double *origin, size_t dims)
{
	double total = 0;
	for (size_t first = 0; first < dims; first += PRODUCTS_BLOCK) {
		double s[8] = {};
		for (size_t k = first; k < dims && k < first + PRODUCTS_BLOCK; k++) {
			s[k % 8] += origin != nullptr ? (a[k] - origin[k]) * (b[k] - origin[k]) : a[k] * b[k];
		}
		total += ((s[0] + s[4]) + (s[2] + s[6])) + ((s[1] + s[5]) + (s[3] + s[7]));
	}
	return total;
}

/* Each array has its exact size, so that AddressSanitizer sees an access behind it. */
static void compare_paths(size_t n, size_t dims, bool has_origin)
{
	struct random_stream stream = random_stream_make(n, RANDOM_ITEM, dims);
	double *values = malloc((n + 1) * dims * sizeof(*values)), *out = malloc(n * n * sizeof(*out));
	double *room = malloc(row_products_room(n, dims) * sizeof(*room));
	const double **rows = malloc(n * sizeof(*rows)), *origin = has_origin ? values : nullptr;
	for (size_t k = 0; k < (n + 1) * dims; k++) {
		values[k] = random_normal(&stream);
	}
	for (size_t i = 0; i < n; i++) {
		rows[i] = values + (i + 1) * dims;
	}
	for (enum products_path path = PRODUCTS_PORTABLE; path <= row_products_fastest_path(); path++) {
		row_products_compute(&(struct row_products){rows, origin, n, dims, out, room}, path);
		for (size_t at = 0; at < n * n; at++) {
			const double expected = plain_product(rows[at / n], rows[at % n], origin, dims);
			assert_memory_equal(&out[at], &expected, sizeof(expected));
		}
	}
	free(values);
	free(out);
	free(room);
	free((void *)rows);
}

TEST(all_paths_follow_the_plain_loop)
{
	static const size_t lengths[] = {1, 3, 8, 13, PRODUCTS_BLOCK, PRODUCTS_BLOCK + 1, 3 * PRODUCTS_BLOCK - 5};
	for (size_t n = 1; n <= 11; n++) {
		for (size_t i = 0; i < sizeof(lengths) / sizeof(lengths[0]); i++) {
			compare_paths(n, lengths[i], (n + i) % 2 == 0);
		}
	}
}
