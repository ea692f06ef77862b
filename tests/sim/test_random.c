#include "engine/listed_draws.h"
#include "philox.h"
#include "sim/random.h"

#include "ziggurat.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include <gsl/gsl_cdf.h>

#include "test.h"

#define N_DRAWS 1000000

/* All seeds are fixed: a bound once met is met always; 4 sigma leave room for a new seed. */
#define SIGMAS 4.0

static double draws[N_DRAWS];

static void assert_near(double got, double expected, double tolerance)
{
	if (!(fabs(got - expected) <= tolerance)) {
		fail_msg("got %.17g, expected %.17g +- %g", got, expected, tolerance);
	}
}

static int compare_doubles(const void *a, const void *b)
{
	double x = *(const double *)a, y = *(const double *)b;
	return (x > y) - (x < y);
}

/* Kolmogorov and Smirnov: sqrt(n) D exceeds 2.23 with probability 1e-4. Sorts the numbers. */
static void assert_distributed(double *x, size_t n, double (*cdf)(double))
{
	qsort(x, n, sizeof(x[0]), compare_doubles);
	double largest = 0;
	for (size_t i = 0; i < n; i++) {
		double p = cdf(x[i]);
		largest = fmax(largest, fmax(p - (double)i / (double)n, (double)(i + 1) / (double)n - p));
	}
	double statistic = sqrt((double)n) * largest;
	assert_true(statistic < 2.23);
	assert_true(statistic > 0.3); /* nor too good to be random: probability 1e-5 */
}

/* Pearson's chi-squared of counts that are expected to be alike. */
static void assert_even(const uint32_t *counts, size_t n_counts, double n)
{
	double expected = n / (double)n_counts, sum = 0;
	for (size_t i = 0; i < n_counts; i++) {
		sum += (counts[i] - expected) * (counts[i] - expected) / expected;
	}
	assert_true(gsl_cdf_chisq_Q(sum, (double)(n_counts - 1)) > 1e-4);
	assert_true(gsl_cdf_chisq_P(sum, (double)(n_counts - 1)) > 1e-4);
}

static double unit_cdf(double x)
{
	return x;
}

static double exponential_cdf(double x)
{
	return 1 - exp(-x);
}

/* Random123's own vectors for Philox4x32-10: counters and keys of zeros, ones and digits of pi. */
TEST(test_known_answers)
{
	static const struct {
		uint32_t counter[4], key[2], out[4];
	} vectors[3] = {
		{{0, 0, 0, 0}, {0, 0}, {0x6627e8d5, 0xe169c58d, 0xbc57ac4c, 0x9b00dbd8}},
		{{0xffffffff, 0xffffffff, 0xffffffff, 0xffffffff}, {0xffffffff, 0xffffffff},
			{0x408f276d, 0x41c83b0e, 0xa20bc7c6, 0x6d5451fd}},
		{{0x243f6a88, 0x85a308d3, 0x13198a2e, 0x03707344}, {0xa4093822, 0x299f31d0},
			{0xd16cfe09, 0x94fdcceb, 0x5001e420, 0x24126ea1}},
	};
	for (int i = 0; i < 3; i++) {
		const uint32_t *c = vectors[i].counter;
		struct random_key key = {{vectors[i].key[0], vectors[i].key[1]}};
		uint64_t words[2];
		random_block(key, c[2] | (uint64_t)c[3] << 32, c[0], c[1], words);
		assert_int_equal(words[0], vectors[i].out[0] | (uint64_t)vectors[i].out[1] << 32);
		assert_int_equal(words[1], vectors[i].out[2] | (uint64_t)vectors[i].out[3] << 32);
		uint64_t portable[2];
		philox_portable(key, c[2] | (uint64_t)c[3] << 32, c[0], c[1], portable);
		assert_memory_equal(portable, words, sizeof(words));
	}
}

/* The same bits from every compiler and on every processor. */
TEST(test_bits_are_pinned)
{
	struct random_stream stream = random_stream_make(42, RANDOM_ITEM, 7);
	struct random_key key = random_key_make(42, RANDOM_LATENCY, 7);
	uint64_t digest = random_replication_seed(42, 3);
	for (uint32_t i = 0; i < 100000; i++) {
		double values[5] = {random_normal_at(key, 5, i), random_unit_at(key, 6, i), random_normal(&stream),
			random_exponential(&stream), (double)random_below(&stream, 1000003)};
		for (int k = 0; k < 5; k++) {
			uint64_t bits;
			memcpy(&bits, &values[k], sizeof(bits));
			digest = (digest ^ bits) * UINT64_C(0x100000001b3);
		}
	}
	assert_int_equal(digest, UINT64_C(0x6031b318fd3e0803));
}

/* The table solves the ziggurat's equations. */
TEST(test_ziggurat_table)
{
	const double r = ZIGGURAT_R, v = ZIGGURAT_V;
	double tail = sqrt(M_PI / 2) * erfc(r / M_SQRT2);
	assert_near(r * exp(-0.5 * r * r) + tail, v, 1e-15 * v);
	double x[ZIGGURAT_LAYERS + 1];
	for (int i = 0; i < ZIGGURAT_LAYERS; i++) {
		x[i] = ldexp(ziggurat_layers[i].scale, 53);
	}
	x[ZIGGURAT_LAYERS] = 0;
	assert_true(x[1] == r);
	assert_near(x[0] * exp(-0.5 * r * r), v, 1e-15 * v);
	assert_true(ziggurat_layers[0].bottom == 0);
	for (int i = 1; i <= ZIGGURAT_LAYERS; i++) {
		assert_true(x[i] < x[i - 1]);
		double density = exp(-0.5 * x[i] * x[i]);
		assert_near(ziggurat_layers[i].bottom, density, (4 + x[i] * x[i]) * 1e-16 * density);
	}
	for (int i = 1; i < ZIGGURAT_LAYERS; i++) {
		double height = ziggurat_layers[i + 1].bottom - ziggurat_layers[i].bottom;
		assert_near(x[i] * height, v, 1e-16 * x[i] + 1e-15 * v);
	}
	for (int i = 0; i < ZIGGURAT_LAYERS; i++) {
		double inside = x[i + 1] / x[i] * 0x1p53;
		assert_near((double)ziggurat_layers[i].inside, inside, 3);
	}
}

TEST(test_lists_hold_the_single_draws)
{
	const struct random_key key = random_key_make(5, RANDOM_LATENCY, 3);
	uint32_t indices[RANDOM_LISTED_MAX];
	double normals[RANDOM_LISTED_MAX], units[RANDOM_LISTED_MAX];
	for (uint32_t n = RANDOM_LISTED_MIN; n <= RANDOM_LISTED_MAX; n++) {
		const uint64_t counter = (uint64_t)n << 28;
		for (uint32_t i = 0; i < n; i++) {
			indices[i] = (n + 7919 * i) % 10007;
		}
		random_normals_listed(key, counter, indices, normals, n);
		random_units_listed(key, counter, indices, units, n);
		for (uint32_t i = 0; i < n; i++) {
			assert_true(normals[i] == random_normal_at(key, counter, indices[i]));
			assert_true(units[i] == random_unit_at(key, counter, indices[i]));
		}
	}
}

TEST(test_vectors_hold_the_single_draws)
{
	struct random_key key = random_key_make(1, RANDOM_LATENCY, 2);
	static double out[3000];
	uint32_t n_beyond = 0;
	for (uint32_t first = 0; first < 7; first++) {
		for (uint32_t n = 0; n < 700; n += n < 5 || (n > 250 && n < 262) ? 1 : 61) {
			random_normals_from(key, n, first, out, n);
			for (uint32_t i = 0; i < n; i++) {
				assert_true(out[i] == random_normal_at(key, n, first + i));
			}
			random_units_from(key, n, first, out, n);
			for (uint32_t i = 0; i < n; i++) {
				assert_true(out[i] == random_unit_at(key, n, first + i));
			}
		}
	}
	random_normals_from(key, 99, 0, out, 3000);
	for (uint32_t i = 0; i < 3000; i++) {
		assert_true(out[i] == random_normal_at(key, 99, i));
		uint64_t words[2];
		random_block(key, 99, i / 2, 0, words);
		uint64_t word = words[i % 2];
		int64_t j = (int64_t)word >> 10 | 1;
		n_beyond += llabs(j) >= ziggurat_layers[word % 256].inside;
	}
	assert_in_range(n_beyond, 10, 100); /* those that went on in other domains were among them */
	random_units_at(key, 99, out, 3000);
	for (uint32_t i = 0; i < 3000; i++) {
		assert_true(out[i] == random_unit_at(key, 99, i));
	}
}

static double tail_cdf(double x)
{
	return 1 - gsl_cdf_ugaussian_Q(x) / gsl_cdf_ugaussian_Q(ZIGGURAT_R);
}

static void check_normals(void)
{
	enum { N_BINS = 1000 };
	static uint32_t bins[N_BINS];
	memset(bins, 0, sizeof(bins));
	double n = N_DRAWS, sums[5] = {0};
	size_t n_tail = 0;
	uint32_t n_negative = 0;
	for (size_t i = 0; i < N_DRAWS; i++) {
		double x = draws[i];
		sums[1] += x;
		sums[2] += x * x;
		sums[3] += x * x * x;
		sums[4] += x * x * x * x;
		bins[(int)(gsl_cdf_ugaussian_P(x) * N_BINS)]++;
		if (fabs(x) > ZIGGURAT_R) {
			n_tail++;
			n_negative += x < 0;
		}
	}
	assert_near(sums[1] / n, 0, SIGMAS / sqrt(n));
	assert_near(sums[2] / n, 1, SIGMAS * sqrt(2 / n));
	assert_near(sums[3] / n, 0, SIGMAS * sqrt(15 / n));
	assert_near(sums[4] / n, 3, SIGMAS * sqrt(96 / n));
	assert_even(bins, N_BINS, n);
	double p = 2 * gsl_cdf_ugaussian_Q(ZIGGURAT_R);
	assert_near((double)n_tail, n * p, SIGMAS * sqrt(n * p));
	assert_near(n_negative, 0.5 * (double)n_tail, SIGMAS * 0.5 * sqrt((double)n_tail));
	assert_distributed(draws, N_DRAWS, gsl_cdf_ugaussian_P);
}

/* Only one draw in 3870 is from the tail, so that it takes many to see how they are distributed. */
TEST(test_tail)
{
	struct random_key key = random_key_make(10, RANDOM_LATENCY, 1);
	static double normals[10000], tail[12000];
	size_t n_tail = 0;
	for (uint64_t counter = 0; counter < 4000; counter++) {
		random_normals_from(key, counter, 0, normals, 10000);
		for (size_t i = 0; i < 10000; i++) {
			if (fabs(normals[i]) > ZIGGURAT_R) {
				assert_true(n_tail < 12000);
				tail[n_tail++] = fabs(normals[i]);
			}
		}
	}
	double expected = 4e7 * 2 * gsl_cdf_ugaussian_Q(ZIGGURAT_R);
	assert_near((double)n_tail, expected, SIGMAS * sqrt(expected));
	assert_distributed(tail, n_tail, tail_cdf);
}

TEST(test_normals_at_counters)
{
	struct random_key key = random_key_make(3, RANDOM_LATENCY, 1);
	for (uint32_t i = 0; i < 1000; i++) {
		random_normals_from(key, i, 0, draws + (size_t)1000 * i, 1000);
	}
	check_normals();
}

TEST(test_normals_of_a_stream)
{
	struct random_stream stream = random_stream_make(3, RANDOM_OBSERVATION, 1);
	for (uint32_t i = 0; i < N_DRAWS; i++) {
		draws[i] = random_normal(&stream);
	}
	check_normals();
}

/* Where a normal is beyond its rectangle, the stream is no further on than where it is within. */
TEST(test_a_normal_takes_one_word)
{
	struct random_stream normals = random_stream_make(4, RANDOM_ITEM, 0);
	struct random_stream words = normals;
	for (int i = 0; i < 10001; i++) {
		random_normal(&normals);
		random_u64(&words);
	}
	assert_int_equal(random_u64(&normals), random_u64(&words));
}

TEST(test_units)
{
	struct random_stream stream = random_stream_make(5, RANDOM_ITEM, 0);
	double (*const units[2])(struct random_stream *) = {random_unit, random_unit_open};
	for (int k = 0; k < 2; k++) {
		double sum = 0;
		for (uint32_t i = 0; i < N_DRAWS; i++) {
			draws[i] = units[k](&stream);
			sum += draws[i];
			assert_true(draws[i] >= 0);
			assert_true(draws[i] < 1);
		}
		assert_near(sum / N_DRAWS, 0.5, SIGMAS / sqrt(12.0 * N_DRAWS));
		assert_distributed(draws, N_DRAWS, unit_cdf);
	}
	for (uint32_t i = 0; i < 1000; i++) {
		double x = random_uniform(&stream, -3, 5);
		assert_true(x >= -3 && x < 5);
	}
}

/* All 64 bits of the words, and both words of a block, are even. */
TEST(test_bits_are_even)
{
	struct random_stream stream = random_stream_make(6, RANDOM_ITEM, 0);
	uint32_t ones[2][64] = {{0}};
	for (uint32_t i = 0; i < 200000; i++) {
		uint64_t word = random_u64(&stream);
		for (int bit = 0; bit < 64; bit++) {
			ones[i % 2][bit] += word >> bit & 1;
		}
	}
	for (int bit = 0; bit < 64; bit++) {
		assert_near(ones[0][bit], 50000, 4.5 * sqrt(25000));
		assert_near(ones[1][bit], 50000, 4.5 * sqrt(25000));
	}
}

TEST(test_exponentials)
{
	struct random_stream stream = random_stream_make(7, RANDOM_ARRIVALS, 0);
	double sum = 0, squares = 0, n = N_DRAWS;
	for (uint32_t i = 0; i < N_DRAWS; i++) {
		draws[i] = random_exponential(&stream);
		assert_true(draws[i] > 0);
		sum += draws[i];
		squares += draws[i] * draws[i];
	}
	assert_near(sum / n, 1, SIGMAS / sqrt(n));
	assert_near(squares / n, 2, SIGMAS * sqrt(20 / n));
	assert_distributed(draws, N_DRAWS, exponential_cdf);
}

/* Neighbours in seed, purpose, entity, counter and index have nothing in common. */
TEST(test_names_are_independent)
{
	enum { N_STREAMS = 9, N = 100000 };
	struct random_stream streams[N_STREAMS] = {
		random_stream_make(0, RANDOM_LATENCY, 0),
		random_stream_make(1, RANDOM_LATENCY, 0),
		random_stream_make(0, RANDOM_LOSS, 0),
		random_stream_make(0, RANDOM_LATENCY, 1),
		random_stream_make(0, RANDOM_LATENCY, UINT64_C(1) << 32),
		random_stream_make(UINT64_C(1) << 32, RANDOM_LATENCY, 0),
		random_stream_make(0, RANDOM_LATENCY, UINT64_C(1) << 63),
		random_stream_make(0, RANDOM_ITEM, 0),
		random_stream_make(random_replication_seed(0, 0), RANDOM_LATENCY, 0),
	};
	double products[N_STREAMS][N_STREAMS] = {{0}};
	for (int i = 0; i < N; i++) {
		double x[N_STREAMS];
		for (int a = 0; a < N_STREAMS; a++) {
			x[a] = (random_unit(&streams[a]) - 0.5) * sqrt(12);
		}
		for (int a = 0; a < N_STREAMS; a++) {
			for (int b = 0; b < a; b++) {
				products[a][b] += x[a] * x[b];
			}
		}
	}
	for (int a = 0; a < N_STREAMS; a++) {
		for (int b = 0; b < a; b++) {
			assert_near(products[a][b] / N, 0, SIGMAS / sqrt(N));
		}
	}

	struct random_key key = random_key_make(0, RANDOM_LATENCY, 0);
	double across = 0, along = 0;
	for (uint32_t i = 0; i < N; i++) {
		double x = random_normal_at(key, i, 3);
		across += x * random_normal_at(key, i + 1, 3);
		along += random_normal_at(key, 1, i) * random_normal_at(key, 1, i + 1);
	}
	assert_near(across / N, 0, SIGMAS / sqrt(N));
	assert_near(along / N, 0, SIGMAS / sqrt(N));
}

static int compare_words(const void *a, const void *b)
{
	uint64_t x = *(const uint64_t *)a, y = *(const uint64_t *)b;
	return (x > y) - (x < y);
}

TEST(test_replications_have_seeds_of_their_own)
{
	static uint64_t seeds[20000];
	for (uint64_t i = 0; i < 20000; i++) {
		seeds[i] = random_replication_seed(i / 10000, i % 10000);
	}
	qsort(seeds, 20000, sizeof(seeds[0]), compare_words);
	for (int i = 1; i < 20000; i++) {
		assert_true(seeds[i] != seeds[i - 1]);
	}
	assert_true(random_replication_seed(7, 2) == random_replication_seed(7, 2));
}

TEST(test_below_is_unbiased)
{
	struct random_stream stream = random_stream_make(8, RANDOM_FAULT, 0);
	enum { N = 300000 };
	uint32_t counts[7] = {0};
	for (int i = 0; i < N; i++) {
		uint64_t k = random_below(&stream, 7);
		assert_true(k < 7);
		counts[k]++;
	}
	assert_even(counts, 7, N);
	/* Of 3/4 of all words, a plain multiplication would give every third value twice as often, a
	 * remainder the first third. */
	uint32_t remainders[3] = {0}, thirds[3] = {0};
	uint64_t n = UINT64_C(3) << 62;
	for (int i = 0; i < N; i++) {
		uint64_t k = random_below(&stream, n);
		assert_true(k < n);
		remainders[k % 3]++;
		thirds[k >> 62]++;
	}
	assert_even(remainders, 3, N);
	assert_even(thirds, 3, N);
	assert_int_equal(random_below(&stream, 1), 0);
}

TEST(test_permutations_are_even)
{
	struct random_stream stream = random_stream_make(9, RANDOM_ADVERSARY, 0);
	enum { N = 120000 };
	uint32_t counts[6] = {0};
	for (int i = 0; i < N; i++) {
		uint32_t p[3];
		random_permutation(&stream, p, 3);
		assert_int_equal(1 << p[0] | 1 << p[1] | 1 << p[2], 7);
		counts[2 * p[0] + (p[1] > p[2])]++;
	}
	assert_even(counts, 6, N);
	uint32_t one[1] = {9};
	random_permutation(&stream, one, 0);
	assert_int_equal(one[0], 9);
	random_permutation(&stream, one, 1);
	assert_int_equal(one[0], 0);
}
