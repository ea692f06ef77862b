/* Philox4x32-10, one block at a time, or four on processors with AVX2. It uses integers only, so that all
 * versions give the same bits. */
#ifndef SIM_PHILOX_H
#define SIM_PHILOX_H

#include "sim/random.h"

/* The paper's two multipliers, and the increments of the two words of the key. */
#define PHILOX_M4x32_0 UINT32_C(0xd2511f53)
#define PHILOX_M4x32_1 UINT32_C(0xcd9e8d57)
#define PHILOX_W32_0 UINT32_C(0x9e3779b9)
#define PHILOX_W32_1 UINT32_C(0xbb67ae85)

static inline void philox_portable(
	struct random_key key, uint64_t counter, uint32_t index, uint32_t domain, uint64_t out[2])
{
	uint32_t a = index, b = domain, c = (uint32_t)counter, d = (uint32_t)(counter >> 32);
#pragma GCC unroll 10
	for (uint32_t round = 0; round < 10; round++) {
		const uint64_t p = (uint64_t)a * PHILOX_M4x32_0, q = (uint64_t)c * PHILOX_M4x32_1;
		a = (uint32_t)(q >> 32) ^ b ^ (key.k[0] + round * PHILOX_W32_0);
		c = (uint32_t)(p >> 32) ^ d ^ (key.k[1] + round * PHILOX_W32_1);
		b = (uint32_t)q;
		d = (uint32_t)p;
	}
	out[0] = a | (uint64_t)b << 32;
	out[1] = c | (uint64_t)d << 32;
}

#ifdef __x86_64__
#include <immintrin.h>

/* Computes both products of a round together. Each half of a vector holds one 32-bit word. Its upper bits may
 * hold anything, since the multiplication ignores them. */
static inline void philox(struct random_key key, uint64_t counter, uint32_t index, uint32_t domain, uint64_t out[2])
{
	const __m128i m = _mm_set_epi64x(PHILOX_M4x32_1, PHILOX_M4x32_0);
	__m128i w = _mm_set_epi64x(PHILOX_W32_1, PHILOX_W32_0);
	/* Keeps the compiler from recomputing the multiples of w in every round. */
	__asm__("" : "+x"(w));
	__m128i ac = _mm_set_epi64x((long long)counter, index);
	__m128i bd = _mm_set_epi64x((long long)(counter >> 32), domain);
	__m128i k = _mm_set_epi64x(key.k[1], key.k[0]);
#pragma GCC unroll 10
	for (int round = 0; round < 10; round++) {
		__m128i p = _mm_mul_epu32(ac, m);
		ac = _mm_xor_si128(_mm_xor_si128(_mm_shuffle_epi32(p, 0x13), bd), k);
		bd = _mm_shuffle_epi32(p, 0x02);
		k = _mm_add_epi32(k, w);
	}
	/* a and b form the first word of the result, c and d the second. */
	__m128i low = _mm_unpacklo_epi32(ac, bd), high = _mm_unpackhi_epi32(ac, bd);
	_mm_storeu_si128((__m128i *)(void *)out, _mm_unpacklo_epi64(low, high));
}
#else
#define philox philox_portable
#endif

#ifdef __x86_64__
#define PHILOX_AVX2 __attribute__((target("avx2")))

/* The first and the second words of four blocks. */
struct philox_blocks {
	__m256i first, second;
};

/* Computes four blocks, given by index and counter. A 64-bit lane holds one 32-bit word of
 * a block. Its upper bits may hold anything, since the multiplication ignores them. */
static inline __attribute__((always_inline)) PHILOX_AVX2 struct philox_blocks philox_blocks_of(
	struct random_key key, __m256i counters, __m256i indices)
{
	const __m256i m0 = _mm256_set1_epi64x(PHILOX_M4x32_0), m1 = _mm256_set1_epi64x(PHILOX_M4x32_1);
	__m256i w0 = _mm256_set1_epi64x(PHILOX_W32_0), w1 = _mm256_set1_epi64x(PHILOX_W32_1);
	/* Keeps the compiler from recomputing their multiples in every round. */
	__asm__("" : "+x"(w0), "+x"(w1));
	__m256i a = indices;
	__m256i b = _mm256_setzero_si256(); /* the domain of ordinary draws */
	__m256i c = counters;
	__m256i d = _mm256_srli_epi64(c, 32);
	__m256i k0 = _mm256_set1_epi64x(key.k[0]), k1 = _mm256_set1_epi64x(key.k[1]);
#pragma GCC unroll 10
	for (int round = 0; round < 10; round++) {
		__m256i p = _mm256_mul_epu32(a, m0), q = _mm256_mul_epu32(c, m1);
		a = _mm256_xor_si256(_mm256_xor_si256(_mm256_srli_epi64(q, 32), b), k0);
		c = _mm256_xor_si256(_mm256_xor_si256(_mm256_srli_epi64(p, 32), d), k1);
		b = q;
		d = p;
		k0 = _mm256_add_epi64(k0, w0);
		k1 = _mm256_add_epi64(k1, w1);
	}
	return (struct philox_blocks){
		_mm256_blend_epi32(a, _mm256_slli_epi64(b, 32), 0xaa), _mm256_blend_epi32(c, _mm256_slli_epi64(d, 32), 0xaa)};
}

/* The same, with the two words of each block side by side. */
static inline __attribute__((always_inline)) PHILOX_AVX2 void philox_lanes(
	struct random_key key, __m256i counters, __m256i indices, uint64_t words[8])
{
	const struct philox_blocks blocks = philox_blocks_of(key, counters, indices);
	__m256i even = _mm256_unpacklo_epi64(blocks.first, blocks.second),
			odd = _mm256_unpackhi_epi64(blocks.first, blocks.second);
	_mm256_storeu_si256((__m256i *)(void *)words, _mm256_permute2x128_si256(even, odd, 0x20));
	_mm256_storeu_si256((__m256i *)(void *)(words + 4), _mm256_permute2x128_si256(even, odd, 0x31));
}

/* Computes the blocks first .. first + 3 of one counter. */
static inline __attribute__((always_inline)) PHILOX_AVX2 void philox_four(
	struct random_key key, uint64_t counter, uint32_t first, uint64_t words[8])
{
	philox_lanes(key, _mm256_set1_epi64x((long long)counter),
		_mm256_add_epi64(_mm256_set1_epi64x(first), _mm256_setr_epi64x(0, 1, 2, 3)), words);
}
#endif

#endif
