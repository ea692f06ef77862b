/* Packed samples against plain ones: equal in value, order and statistics, in fewer bytes. */
#include "measure/packed_samples.h"

#include <math.h>
#include <stdlib.h>

#include "test.h"

static int compare(const void *a, const void *b)
{
	int64_t x = *(const int64_t *)a, y = *(const int64_t *)b;
	return (x > y) - (x < y);
}

static uint64_t next(uint64_t *state)
{
	*state = *state * UINT64_C(6364136223846793005) + 1442695040888963407;
	return *state >> 11;
}

/* `bits`: how far the samples spread. */
static void check(size_t n, unsigned bits, int64_t least, size_t bytes_most)
{
	struct packed packed = {0};
	int64_t *plain = calloc(n, sizeof(*plain));
	uint64_t state = n + bits;
	double mean = 0, sum = 0;
	for (size_t i = 0; i < n; i++) {
		plain[i] = least + (int64_t)(next(&state) & ((UINT64_C(1) << bits) - 1));
		packed_add(&packed, plain[i]);
		mean += (double)plain[i] / 1e9 / (double)n;
	}
	for (size_t i = 0; i < n; i++) {
		assert_true(packed_at(&packed, i) == plain[i]);
		double d = (double)plain[i] / 1e9 - packed_mean_s(&packed);
		sum += d * d;
	}
	packed_sort(&packed);
	assert_true(fabs(packed_mean_s(&packed) - mean) <= 1e-9 * fabs(mean) + 1e-15);
	assert_true(packed_sd_s(&packed) == sqrt(sum / (double)(n - 1))); /* the same bits: in the same order */
	qsort(plain, n, sizeof(*plain), compare);
	static const double quantiles[] = {0, .01, .5, .95, .99, 1};
	for (size_t q = 0; q < sizeof(quantiles) / sizeof(quantiles[0]); q++) {
		double at = quantiles[q] * (double)(n - 1);
		size_t i = (size_t)at;
		double low = (double)plain[i], high = (double)plain[i + 1 < n ? i + 1 : i];
		assert_true(packed_quantile_s(&packed, quantiles[q]) == (low + (at - (double)i) * (high - low)) / 1e9);
	}
	assert_true(packed_size(&packed) <= bytes_most);
	packed_finish(&packed);
	free(plain);
}

TEST(as_plain_ones)
{
	static const unsigned spreads[] = {0, 3, 8, 16, 17, 31, 32, 33, 50};
	for (size_t i = 0; i < sizeof(spreads) / sizeof(spreads[0]); i++) {
		check(2, spreads[i], 5000000, SIZE_MAX);
		check(PACKED_BLOCK, spreads[i], -17, SIZE_MAX);
		check(PACKED_BLOCK + 1, spreads[i], 0, SIZE_MAX);
		check(30000, spreads[i], INT64_C(1) << 60, SIZE_MAX);
	}
}

/* Equal ones cost nothing but the latest; latencies about 4 bytes each and what arrays grow ahead. */
TEST(in_few_bytes)
{
	check(400000, 0, 50000000, 40000);
	check(400000, 27, 50000000, 400000 * 6);
}

TEST(nothing_is_nan)
{
	struct packed none = {0};
	packed_sort(&none);
	assert_true(isnan(packed_mean_s(&none)) && isnan(packed_sd_s(&none)) && isnan(packed_quantile_s(&none, .5)));
}
