/* The vector type of kernels.c for one path and precision, and the operations on it that all kernels use. */
#ifndef BASE_KERNEL_VECTORS_H
#define BASE_KERNEL_VECTORS_H

#include "base/kernels.h"
#include "base/precision.h"

#include <math.h>

#ifdef KERNELS_AVX2
#include <immintrin.h>
#define PATH PRECISE(kernels_avx2)
#define PATH_NAME "avx2"
#define VECTOR_BYTES 32
#else
#define PATH PRECISE(kernels_portable)
#define PATH_NAME "portable"
#define VECTOR_BYTES 16
#endif

#ifdef SINGLE_PRECISION
#define WIDTH STRIP_WIDTH_SINGLE
#define AVX(operation) _mm256_##operation##_ps
typedef int32_t mask __attribute__((vector_size(VECTOR_BYTES)));
#else
#define WIDTH STRIP_WIDTH
#define AVX(operation) _mm256_##operation##_pd
typedef int64_t mask __attribute__((vector_size(VECTOR_BYTES)));
#endif

#define PRODUCT PRECISE(product)
#define LANES (VECTOR_BYTES / sizeof(scalar))

typedef scalar vector __attribute__((vector_size(VECTOR_BYTES)));
typedef scalar unaligned __attribute__((vector_size(VECTOR_BYTES), aligned(sizeof(scalar))));

/* Loops of a constant length must be unrolled, so that their arrays of vectors stay in registers. */
#define UNROLLED _Pragma("GCC unroll 12")
#define INLINED static inline __attribute__((always_inline))

INLINED vector load(const scalar *from)
{
	return *(const unaligned *)from;
}

INLINED void store(scalar *to, vector x)
{
	*(unaligned *)to = x;
}

INLINED size_t least(size_t a, size_t b)
{
	return a < b ? a : b;
}

/* Subtracting 0 changes no number, not even -0. */
INLINED vector spread(scalar x)
{
	return x - (vector){0};
}

INLINED scalar plus_product(scalar sum, scalar a, scalar b)
{
#ifdef SINGLE_PRECISION
	return fmaf(a, b, sum);
#else
	return sum + a * b;
#endif
}

INLINED vector plus_products(vector sum, vector a, vector b)
{
#ifndef SINGLE_PRECISION
	return sum + a * b;
#elif defined(KERNELS_AVX2)
	return _mm256_fmadd_ps(a, b, sum);
#else
	return (vector){
		fmaf(a[0], b[0], sum[0]), fmaf(a[1], b[1], sum[1]), fmaf(a[2], b[2], sum[2]), fmaf(a[3], b[3], sum[3])};
#endif
}

/* Exchanges the lanes in which *high is less than *low. */
INLINED void order(vector *low, vector *high)
{
	vector a = *low, b = *high;
#ifdef KERNELS_AVX2
	*low = AVX(min)(b, a);
	*high = AVX(max)(a, b);
#else
	mask exchanged = (mask)(b < a) & ((mask)a ^ (mask)b);
	*low = (vector)((mask)a ^ exchanged);
	*high = (vector)((mask)b ^ exchanged);
#endif
}

#endif
