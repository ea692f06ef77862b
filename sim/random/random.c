#include "sim/random.h"

#include "engine/draws.h"
#include "engine/listed_draws.h"
#include "philox.h"
#include "sim/real.h"
#include "ziggurat.h"

#include <math.h>

/* Streams use an index that no caller's counter can have. A stream and a key with the same name can therefore
 * be used side by side. */
#define STREAM_INDEX UINT32_MAX

/* Words are generated in pieces of this size, so that they stay in the first-level cache. */
#define WORDS_CHUNK 256
#define WORDS_BUFFER (WORDS_CHUNK + 8) /* eight words are generated together */

__extension__ typedef unsigned __int128 u128;

static thread_local uint64_t n_draws;

uint64_t random_n_draws(void)
{
	return n_draws;
}

void random_block(struct random_key key, uint64_t counter, uint32_t index, uint32_t domain, uint64_t out[2])
{
	n_draws++;
	philox(key, counter, index, domain, out);
}

/* A key is the generator's output at (purpose, entity) with the seed as its key. For each seed this is a
 * permutation of the pairs, of which half the bits are used. */
struct random_key random_key_make(uint64_t seed, enum random_purpose purpose, uint64_t entity)
{
	struct random_key seed_key = {{(uint32_t)seed, (uint32_t)(seed >> 32)}};
	uint64_t words[2];
	philox(seed_key, entity, (uint32_t)purpose, 0, words);
	return (struct random_key){{(uint32_t)words[0], (uint32_t)(words[0] >> 32)}};
}

struct random_stream random_stream_make(uint64_t seed, enum random_purpose purpose, uint64_t entity)
{
	return (struct random_stream){.key = random_key_make(seed, purpose, entity)};
}

uint64_t random_replication_seed(uint64_t scenario_seed, uint64_t replication)
{
	struct random_key key = random_key_make(scenario_seed, RANDOM_REPLICATION, replication);
	return key.k[0] | (uint64_t)key.k[1] << 32;
}

uint64_t random_u64(struct random_stream *stream)
{
	if (stream->n_spare == 0) {
		philox(stream->key, stream->counter, STREAM_INDEX, 0, stream->spare);
		stream->counter++;
		n_draws++;
		stream->n_spare = 2;
	}
	stream->n_spare--;
	return stream->spare[1 - stream->n_spare];
}

static inline double unit_of(uint64_t word)
{
	return (double)(word >> 11) * 0x1p-53;
}

/* The midpoints of 2^52 equal parts of (0, 1). */
static inline double unit_open_of(uint64_t word)
{
	return ((double)(word >> 12) + 0.5) * 0x1p-52;
}

double random_unit(struct random_stream *stream)
{
	return unit_of(random_u64(stream));
}

double random_unit_open(struct random_stream *stream)
{
	return unit_open_of(random_u64(stream));
}

double random_uniform(struct random_stream *stream, double min, double max)
{
	return min + random_unit(stream) * (max - min);
}

/* Lemire, Fast random integer generation in an interval, ACM TOMACS 29(1), 2019: the result is the high half
 * of word * n. The few low halves that would favour some values are rejected. */
uint64_t random_below(struct random_stream *stream, uint64_t n)
{
	assert(n > 0);
	u128 product = (u128)random_u64(stream) * n;
	if ((uint64_t)product < n) {
		uint64_t biased = -n % n;
		while ((uint64_t)product < biased) {
			product = (u128)random_u64(stream) * n;
		}
	}
	return (uint64_t)(product >> 64);
}

/* The abscissa in units of 2^-53. It is odd, so that the distribution is symmetric and excludes 0. It uses
 * bits 10 to 63, and the layer uses bits 0 to 7. */
static inline int64_t abscissa_of(uint64_t word)
{
	return (int64_t)word >> 10 | 1;
}

/* Handles about one word in 80, which lies outside its layer's rectangle. The result is a point of the wedge
 * under the curve, a point of the tail, or another attempt. Further random numbers come from the blocks of
 * (counter, index) in the domains 1, 2, ..., so that no other draw shifts. */
static double normal_beyond(uint64_t word, struct random_key key, uint64_t counter, uint32_t index)
{
	for (uint32_t domain = 1;; domain++) {
		unsigned i = word % ZIGGURAT_LAYERS;
		int64_t j = abscissa_of(word);
		double x = (double)j * ziggurat_layers[i].scale;
		if (fabs((double)j) < ziggurat_layers[i].inside) {
			return x;
		}
		uint64_t more[2];
		philox(key, counter, index, domain, more);
		if (i == 0) {
			/* Marsaglia, Generating a variable from the tail of the normal distribution,
			 * Technometrics 6(1), 1964. */
			double beyond = -real_log(unit_open_of(more[0])) / ZIGGURAT_R;
			while (-2 * real_log(unit_open_of(more[1])) < beyond * beyond) {
				domain++;
				philox(key, counter, index, domain, more);
				beyond = -real_log(unit_open_of(more[0])) / ZIGGURAT_R;
			}
			return j < 0 ? -(ZIGGURAT_R + beyond) : ZIGGURAT_R + beyond;
		}
		double low = ziggurat_layers[i].bottom, high = ziggurat_layers[i + 1].bottom;
		if (low + unit_of(more[0]) * (high - low) < real_exp(-0.5 * x * x)) {
			return x;
		}
		word = more[1];
	}
}

static inline double normal_of(uint64_t word, struct random_key key, uint64_t counter, uint32_t index)
{
	const struct ziggurat_layer *layer = &ziggurat_layers[word % ZIGGURAT_LAYERS];
	double j = (double)abscissa_of(word); /* exact */
	if (__builtin_expect(fabs(j) < layer->inside, 1)) {
		return j * layer->scale;
	}
	return normal_beyond(word, key, counter, index);
}

/* A normal number takes exactly one word of its stream. Further random numbers are named by that word's position. */
double random_normal(struct random_stream *stream)
{
	uint64_t word = random_u64(stream);
	return normal_of(word, stream->key, stream->counter, STREAM_INDEX - (uint32_t)stream->n_spare);
}

double random_exponential(struct random_stream *stream)
{
	return -real_log(random_unit_open(stream));
}

/* Indices 2b and 2b + 1 are the two words of block b. */
static inline uint64_t word_at(struct random_key key, uint64_t counter, uint32_t index)
{
	uint64_t words[2];
	n_draws++;
	philox(key, counter, index / 2, 0, words);
	return words[index % 2];
}

double random_unit_at(struct random_key key, uint64_t counter, uint32_t index)
{
	return unit_of(word_at(key, counter, index));
}

double random_normal_at(struct random_key key, uint64_t counter, uint32_t index)
{
	return normal_of(word_at(key, counter, index), key, counter, index);
}

/* The numbers of the indices first .. first + n - 1, n <= WORDS_CHUNK, in a scalar and a vector version. */

static void units_plain(struct random_key key, uint64_t counter, uint32_t first, double *out, uint32_t n)
{
	uint64_t words[2];
	for (uint32_t i = 0; i < n; i++) {
		if (i == 0 || (first + i) % 2 == 0) {
			philox(key, counter, (first + i) / 2, 0, words);
		}
		out[i] = unit_of(words[(first + i) % 2]);
	}
}

static void normals_plain(struct random_key key, uint64_t counter, uint32_t first, double *out, uint32_t n)
{
	uint64_t words[2];
	for (uint32_t i = 0; i < n; i++) {
		if (i == 0 || (first + i) % 2 == 0) {
			philox(key, counter, (first + i) / 2, 0, words);
		}
		out[i] = normal_of(words[(first + i) % 2], key, counter, first + i);
	}
}

/* The words of listed indices, which need not be neighbours. */
static void listed_words_plain(
	struct random_key key, uint64_t counter, const uint32_t *indices, uint64_t *out, uint32_t n)
{
	for (uint32_t i = 0; i < n; i++) {
		uint64_t words[2];
		philox(key, counter, indices[i] / 2, 0, words);
		out[i] = words[indices[i] % 2];
	}
}

static void listed_normals_plain(
	const uint64_t *words, struct random_key key, uint64_t counter, const uint32_t *indices, double *out, uint32_t n)
{
	for (uint32_t i = 0; i < n; i++) {
		out[i] = normal_of(words[i], key, counter, indices[i]);
	}
}

#ifdef __x86_64__
/* Returns the position of the first word in the buffer. */
static inline PHILOX_AVX2 const uint64_t *words_avx2(
	struct random_key key, uint64_t counter, uint32_t first, uint64_t buffer[WORDS_BUFFER], uint32_t n)
{
	uint32_t n_words = first % 2 + n;
	for (uint32_t i = 0; i < n_words; i += 8) {
		philox_four(key, counter, (first + i) / 2, buffer + i);
	}
	return buffer + first % 2;
}

static PHILOX_AVX2 void units_avx2(struct random_key key, uint64_t counter, uint32_t first, double *out, uint32_t n)
{
	uint64_t buffer[WORDS_BUFFER];
	const uint64_t *words = words_avx2(key, counter, first, buffer, n);
	for (uint32_t i = 0; i < n; i++) {
		out[i] = unit_of(words[i]);
	}
}

/* Converts four abscissas exactly to doubles. j + 2^53 is the sum of two doubles, for its lower 32 bits and
 * for the bits above. Each is made by inserting the bits into a number with a known exponent. */
static inline PHILOX_AVX2 __m256d abscissas_avx2(__m256i words)
{
	const __m256i sign_and_odd = _mm256_set1_epi64x(INT64_C(1) << 53);
	const __m256i low = _mm256_set1_epi64x(0x4330000000000000), high = _mm256_set1_epi64x(0x4530000000000000);
	__m256i j = _mm256_xor_si256(_mm256_srli_epi64(words, 10), sign_and_odd);
	j = _mm256_or_si256(j, _mm256_set1_epi64x(1));
	__m256d below = _mm256_castsi256_pd(_mm256_blend_epi32(j, low, 0xaa));
	__m256d above = _mm256_castsi256_pd(_mm256_or_si256(_mm256_srli_epi64(j, 32), high));
	return _mm256_add_pd(_mm256_sub_pd(above, _mm256_set1_pd(0x1p84 + 0x1p53 + 0x1p52)), below);
}

/* The normals of four words. Returns a bit for each word that needs normal_beyond instead. */
static inline PHILOX_AVX2 unsigned normals_inside(const uint64_t w[4], double out[4])
{
	const struct ziggurat_layer *layers = ziggurat_layers;
	__m256d a = _mm256_loadu2_m128d(&layers[w[2] % ZIGGURAT_LAYERS].inside, &layers[w[0] % ZIGGURAT_LAYERS].inside);
	__m256d b = _mm256_loadu2_m128d(&layers[w[3] % ZIGGURAT_LAYERS].inside, &layers[w[1] % ZIGGURAT_LAYERS].inside);
	__m256d j = abscissas_avx2(_mm256_loadu_si256((const __m256i *)(const void *)w));
	__m256d size = _mm256_andnot_pd(_mm256_set1_pd(-0.0), j);
	int inside = _mm256_movemask_pd(_mm256_cmp_pd(size, _mm256_unpacklo_pd(a, b), _CMP_LT_OQ));
	_mm256_storeu_pd(out, _mm256_mul_pd(j, _mm256_unpackhi_pd(a, b)));
	return ~(unsigned)inside & 15;
}

/* The normals of four words, whose indices start at `first`. */
static inline PHILOX_AVX2 void normals_four(
	const uint64_t w[4], struct random_key key, uint64_t counter, uint32_t first, double out[4])
{
	for (unsigned beyond = normals_inside(w, out); beyond != 0; beyond &= beyond - 1) {
		uint32_t k = (uint32_t)__builtin_ctz(beyond);
		out[k] = normal_beyond(w[k], key, counter, first + k);
	}
}

static PHILOX_AVX2 void normals_avx2(struct random_key key, uint64_t counter, uint32_t first, double *out, uint32_t n)
{
	uint64_t buffer[WORDS_BUFFER];
	const uint64_t *words = words_avx2(key, counter, first, buffer, n);
	uint32_t i = 0;
	for (; i + 4 <= n; i += 4) {
		normals_four(words + i, key, counter, first + i, out + i);
	}
	for (; i < n; i++) {
		out[i] = normal_of(words[i], key, counter, first + i);
	}
}

static PHILOX_AVX2 void listed_words_avx2(
	struct random_key key, uint64_t counter, const uint32_t *indices, uint64_t *out, uint32_t n)
{
	const __m256i counters = _mm256_set1_epi64x((long long)counter);
	for (uint32_t done = 0; done < n; done += 4) {
		const uint32_t i = done + 4 <= n ? done : n - 4; /* the last pass overlaps the one before */
		const __m256i four = _mm256_cvtepu32_epi64(_mm_loadu_si128((const __m128i *)(const void *)(indices + i)));
		const struct philox_blocks blocks = philox_blocks_of(key, counters, _mm256_srli_epi64(four, 1));
		const __m256i is_odd = _mm256_cmpgt_epi64(_mm256_setzero_si256(), _mm256_slli_epi64(four, 63));
		_mm256_storeu_si256((__m256i *)(void *)(out + i), _mm256_blendv_epi8(blocks.first, blocks.second, is_odd));
	}
}

static PHILOX_AVX2 void listed_normals_avx2(
	const uint64_t *words, struct random_key key, uint64_t counter, const uint32_t *indices, double *out, uint32_t n)
{
	for (uint32_t done = 0; done < n; done += 4) {
		const uint32_t first = done + 4 <= n ? done : n - 4;
		for (unsigned beyond = normals_inside(words + first, out + first); beyond != 0; beyond &= beyond - 1) {
			const uint32_t i = first + (uint32_t)__builtin_ctz(beyond);
			out[i] = normal_beyond(words[i], key, counter, indices[i]);
		}
	}
}

/* Two blocks of each counter, which is the size of one vector pass. */
static PHILOX_AVX2 void normals_two_avx2(struct random_key key, uint64_t counter, double out[8])
{
	uint64_t words[8];
	long long k = (long long)counter;
	philox_lanes(key, _mm256_setr_epi64x(k, k, k + 1, k + 1), _mm256_setr_epi64x(0, 1, 0, 1), words);
	normals_four(words, key, counter, 0, out);
	normals_four(words + 4, key, counter + 1, 0, out + 4);
}

#define HAS_VECTORS __builtin_cpu_supports("avx2")
#else
#define HAS_VECTORS false
#define units_avx2 units_plain
#define normals_avx2 normals_plain
#define normals_two_avx2 normals_two_plain
#define listed_words_avx2 listed_words_plain
#define listed_normals_avx2 listed_normals_plain
#endif

static void normals_two_plain(struct random_key key, uint64_t counter, double out[8])
{
	normals_plain(key, counter, 0, out, 4);
	normals_plain(key, counter + 1, 0, out + 4, 4);
}

void random_normals_two(struct random_key key, uint64_t counter, double out[8])
{
	n_draws++;
	(HAS_VECTORS ? normals_two_avx2 : normals_two_plain)(key, counter, out);
}

void random_units_from(struct random_key key, uint64_t counter, uint32_t first, double *out, uint32_t n)
{
	for (; n > WORDS_CHUNK; n -= WORDS_CHUNK, first += WORDS_CHUNK, out += WORDS_CHUNK) {
		random_units_from(key, counter, first, out, WORDS_CHUNK);
	}
	n_draws++;
	(HAS_VECTORS ? units_avx2 : units_plain)(key, counter, first, out, n);
}

void random_normals_from(struct random_key key, uint64_t counter, uint32_t first, double *out, uint32_t n)
{
	for (; n > WORDS_CHUNK; n -= WORDS_CHUNK, first += WORDS_CHUNK, out += WORDS_CHUNK) {
		random_normals_from(key, counter, first, out, WORDS_CHUNK);
	}
	n_draws++;
	(HAS_VECTORS ? normals_avx2 : normals_plain)(key, counter, first, out, n);
}

static void listed_words(struct random_key key, uint64_t counter, const uint32_t *indices, uint64_t *out, uint32_t n)
{
	static_assert(RANDOM_LISTED_MIN >= 4, "a vector pass reads four indices");
	assert(n >= RANDOM_LISTED_MIN && n <= RANDOM_LISTED_MAX);
	n_draws++;
	(HAS_VECTORS ? listed_words_avx2 : listed_words_plain)(key, counter, indices, out, n);
}

void random_units_listed(struct random_key key, uint64_t counter, const uint32_t *indices, double *out, uint32_t n)
{
	uint64_t words[RANDOM_LISTED_MAX];
	listed_words(key, counter, indices, words, n);
	for (uint32_t i = 0; i < n; i++) {
		out[i] = unit_of(words[i]);
	}
}

void random_normals_listed(struct random_key key, uint64_t counter, const uint32_t *indices, double *out, uint32_t n)
{
	uint64_t words[RANDOM_LISTED_MAX];
	listed_words(key, counter, indices, words, n);
	(HAS_VECTORS ? listed_normals_avx2 : listed_normals_plain)(words, key, counter, indices, out, n);
}

void random_units_at(struct random_key key, uint64_t counter, double *out, uint32_t n)
{
	random_units_from(key, counter, 0, out, n);
}

double random_ln_gamma(struct random_stream *stream, double alpha)
{
	double d = (alpha < 1 ? alpha + 1 : alpha) - 1 / 3.0;
	double c = 1 / sqrt(9 * d);
	double ln;
	for (;;) {
		double x = random_normal(stream);
		double v = 1 + c * x;
		double u = random_unit_open(stream);
		if (v <= 0) {
			continue;
		}
		v = v * v * v;
		ln = real_log(v);
		if (real_log(u) < x * x / 2 + d - d * v + d * ln) {
			break;
		}
	}
	ln += real_log(d);
	return alpha < 1 ? ln + real_log(random_unit_open(stream)) / alpha : ln;
}

void random_permutation(struct random_stream *stream, uint32_t *out, uint32_t n)
{
	for (uint32_t i = 0; i < n; i++) {
		out[i] = i;
	}
	for (uint32_t i = n; i > 1; i--) {
		uint32_t j = (uint32_t)random_below(stream, i);
		uint32_t kept = out[i - 1];
		out[i - 1] = out[j];
		out[j] = kept;
	}
}
