/* The kernels of base/kernels.h, in the vector types of gcc and clang. The build compiles this file once for each path and
 * precision. Only the number of lanes and a few instructions differ between the paths. */
#include "kernel_vectors.h"

#include <assert.h>
#include <math.h>
#include <string.h>

#define STRIP_VECTORS (WIDTH / LANES)
/* A tile has enough independent sums to hide the latency of an addition. */
#define TILE_ROWS 4
/* The parts of large matrices that stay in the cache while all tiles use them. */
#define PART_TERMS 32
#define PART_COLUMNS ((size_t)(IS_SINGLE ? 384 : 96))
/* The parts of long rows that are read only once. The processor fetches only a few rows ahead by itself. */
#define STREAMED_COLUMNS 8192
#define STREAMED_TERMS 4
#define PACKED_STEP (PART_COLUMNS + 2 * LANES)
#define PACKED_COLUMNS_MIN 48 /* narrower rows are not worth a copy */
#define PART_DIMS 128
#define STRIP_ROWS_AHEAD 64 /* of a long strip; the processor's own fetches end at each page */

/* --- Strips --- */

INLINED void order_rows(scalar *first, scalar *second)
{
	UNROLLED
	for (size_t k = 0; k < WIDTH; k += LANES) {
		vector low = load(first + k), high = load(second + k);
		order(&low, &high);
		store(first + k, low);
		store(second + k, high);
	}
}

/* Batcher's merge exchange: a sorting network, whose comparisons do not depend on the numbers. */
static void sort_strip(scalar *strip, size_t n)
{
	size_t top = 1;
	while (2 * top < n) {
		top *= 2;
	}
	for (size_t bit = top; bit > 0; bit /= 2) {
		size_t gap = bit, wanted = 0;
		for (size_t span = top; span >= bit; span /= 2) {
			/* Each row i with (i & bit) == wanted meets row i + gap. */
			for (size_t i = wanted; i + gap < n; i++, i += (i & bit) ^ wanted) {
				order_rows(strip + i * WIDTH, strip + (i + gap) * WIDTH);
			}
			gap = span - bit;
			wanted = bit;
		}
	}
}

static void sum_strip(const scalar *strip, size_t n, scalar sums[WIDTH])
{
	vector sum[STRIP_VECTORS] = {{0}};
	for (size_t i = 0; i < n; i++) {
		UNROLLED
		for (size_t v = 0; v < STRIP_VECTORS; v++) {
			sum[v] += load(strip + i * WIDTH + v * LANES);
		}
	}
	UNROLLED
	for (size_t v = 0; v < STRIP_VECTORS; v++) {
		store(sums + v * LANES, sum[v]);
	}
}

/* --- Products of matrices --- */

/* Some terms and columns of a product. */
struct part {
	const scalar *a, *b[PART_TERMS];
	const scalar *packed; /* for tiles of several rows: the same numbers of b, in rows that are `step` apart */
	size_t step;
	const scalar *ahead; /* n_ahead rows as long as those of c, whose columns are needed soon */
	size_t n_ahead;
	size_t n_terms, first_column, end_column;
	bool replaces;
	scalar divisor;
};

/* Adds to n_rows rows from row i, in the vectors that begin at the n_vectors `columns`. The last two may overlap: their
 * common lanes get equal sums. */
INLINED void add_tile(const struct PRODUCT *product, const struct part *part, size_t i, size_t n_rows,
	const size_t *columns, size_t n_vectors)
{
	vector sums[TILE_ROWS][3];
	const size_t row_step = product->a_row_step, term_step = product->a_term_step, n_columns = product->n_columns;
	const scalar *a = part->a + i * row_step;
	scalar *c = product->c + i * n_columns;
	UNROLLED
	for (size_t s = 0; s < n_rows * n_vectors; s++) {
		sums[s / n_vectors][s % n_vectors] = (vector){0};
	}
	if (!part->replaces) {
		UNROLLED
		for (size_t s = 0; s < n_rows * n_vectors; s++) {
			sums[s / n_vectors][s % n_vectors] = load(c + s / n_vectors * n_columns + columns[s % n_vectors]);
		}
	}
	if (n_rows > 1 && i + n_rows <= part->n_ahead) {
		UNROLLED
		for (size_t row = i; row < i + n_rows; row++) {
			__builtin_prefetch(part->ahead + row * n_columns + columns[0]);
			__builtin_prefetch(part->ahead + row * n_columns + columns[n_vectors - 1]);
		}
	}
	size_t k = 0;
	do {
		const scalar *b = n_rows == 1 ? part->b[k] + columns[0]
									  : part->packed + k * part->step + (columns[0] - part->first_column);
		UNROLLED
		for (size_t s = 0; s < n_rows * n_vectors; s++) {
			size_t row = s / n_vectors, v = s % n_vectors;
			sums[row][v] = plus_products(
				sums[row][v], spread(a[row * row_step + k * term_step]), load(b + (columns[v] - columns[0])));
		}
	} while (++k < part->n_terms);
	UNROLLED
	for (size_t s = 0; s < n_rows * n_vectors; s++) {
		store(c + s / n_vectors * n_columns + columns[s % n_vectors], sums[s / n_vectors][s % n_vectors]);
	}
}

/* Tiles are three vectors wide, and the last ones may have two. The last vector ends at the last column. */
INLINED void add_tiles(const struct PRODUCT *product, const struct part *part, size_t i, size_t n_rows)
{
	size_t j = part->first_column, end = part->end_column;
	if (end - j == LANES) {
		add_tile(product, part, i, n_rows, &j, 1);
		return;
	}
	for (; end - j > 4 * LANES; j += 3 * LANES) {
		const size_t columns[3] = {j, j + LANES, j + 2 * LANES};
		add_tile(product, part, i, n_rows, columns, 3);
	}
	if ((end - j + LANES - 1) / LANES % 2 == 1) {
		const size_t columns[3] = {j, j + LANES, least(j + 2 * LANES, end - LANES)};
		add_tile(product, part, i, n_rows, columns, 3);
		j += 3 * LANES;
	}
	for (; j < end; j += 2 * LANES) {
		const size_t columns[2] = {j, least(j + LANES, end - LANES)};
		add_tile(product, part, i, n_rows, columns, 2);
	}
}

static void divide(scalar *x, size_t n, scalar divisor);

/* Divides rows while they are in the cache. */
INLINED void finish_rows(const struct PRODUCT *product, const struct part *part, size_t first, size_t n_rows)
{
	for (size_t i = first; part->divisor != 0 && i < first + n_rows; i++) {
		divide(product->c + i * product->n_columns + part->first_column, part->end_column - part->first_column,
			part->divisor);
	}
}

static __attribute__((noinline)) void add_part(const struct PRODUCT *product, const struct part *part)
{
	size_t i = 0;
	assert(part->n_terms > 0);
	assert(part->end_column - part->first_column >= LANES);
	for (; i + TILE_ROWS <= product->n_rows; i += TILE_ROWS) {
		add_tiles(product, part, i, TILE_ROWS);
		finish_rows(product, part, i, TILE_ROWS);
	}
	for (; i < product->n_rows; i++) {
		add_tiles(product, part, i, 1);
		finish_rows(product, part, i, 1);
	}
}

INLINED const scalar *row_of_b(const struct PRODUCT *product, size_t k)
{
	return product->b != NULL ? product->b + k * product->n_columns : product->b_rows[k];
}

/* For columns that fill no vector. Four rows have independent sums, and the last row stands in for missing ones. */
static void add_narrow_product(const struct PRODUCT *product)
{
	for (size_t j = 0; j < product->n_columns; j++) {
		for (size_t i = 0; i < product->n_rows; i += TILE_ROWS) {
			scalar sums[TILE_ROWS];
			size_t rows[TILE_ROWS];
			UNROLLED
			for (size_t r = 0; r < TILE_ROWS; r++) {
				rows[r] = least(i + r, product->n_rows - 1);
				sums[r] = product->replaces ? 0 : product->c[rows[r] * product->n_columns + j];
			}
			for (size_t k = 0; k < product->n_terms; k++) {
				scalar b = row_of_b(product, k)[j];
				UNROLLED
				for (size_t r = 0; r < TILE_ROWS; r++) {
					sums[r] = plus_product(
						sums[r], product->a[rows[r] * product->a_row_step + k * product->a_term_step], b);
				}
			}
			UNROLLED
			for (size_t r = 0; r < TILE_ROWS; r++) {
				product->c[rows[r] * product->n_columns + j] = sums[r];
			}
		}
	}
}

/* Copies the part's numbers of b to where no vector crosses a cache line. */
INLINED void pack(const struct PRODUCT *product, struct part *part, scalar *room)
{
	if (product->b != NULL && product->n_columns < PACKED_COLUMNS_MIN) {
		part->packed = part->b[0];
		part->step = product->n_columns;
		return;
	}
	assert(part->end_column - part->first_column <= PACKED_STEP);
	part->packed = room;
	part->step = PACKED_STEP;
	for (size_t k = 0; k < part->n_terms; k++) {
		for (size_t j = part->first_column; j < part->end_column; j += LANES) {
			const size_t at = least(j, part->end_column - LANES);
			store(room + k * PACKED_STEP + (at - part->first_column), load(part->b[k] + at));
		}
	}
}

/* A large model and its gradient lie outside the cache. Tiles therefore fetch the next terms of b, or else the next rows of c. */
INLINED void look_ahead(const struct PRODUCT *product, struct part *part, size_t next_term)
{
	part->n_ahead = 0;
	if (product->n_columns < PACKED_COLUMNS_MIN) {
		return;
	}
	if (product->b != NULL && next_term < product->n_terms) {
		part->ahead = row_of_b(product, next_term);
		part->n_ahead = product->n_terms - next_term;
	} else {
		part->ahead = product->c + TILE_ROWS * product->n_columns;
		part->n_ahead = product->n_rows - TILE_ROWS;
	}
}

static void add_product(const struct PRODUCT *product)
{
	struct part part;
	alignas(VECTOR_BYTES) scalar room[PART_TERMS * PACKED_STEP];
	const bool has_tiles = product->n_rows >= TILE_ROWS;
	assert(product->n_terms > 0 || (!product->replaces && product->divisor == 0));
	if (product->n_columns < LANES) {
		add_narrow_product(product);
		if (product->divisor != 0) {
			divide(product->c, product->n_rows * product->n_columns, product->divisor);
		}
		return;
	}
	for (part.first_column = 0; part.first_column < product->n_columns; part.first_column = part.end_column) {
		part.end_column = part.first_column + (has_tiles ? PART_COLUMNS : STREAMED_COLUMNS);
		if (part.end_column + 2 * LANES > product->n_columns) {
			part.end_column = product->n_columns;
		}
		for (size_t first = 0; first < product->n_terms; first += part.n_terms) {
			part.a = product->a + first * product->a_term_step;
			part.n_terms = least(has_tiles || product->n_columns < STREAMED_COLUMNS ? PART_TERMS : STREAMED_TERMS,
				product->n_terms - first);
			part.replaces = product->replaces && first == 0;
			part.divisor = first + part.n_terms == product->n_terms ? product->divisor : 0;
			for (size_t k = 0; k < part.n_terms; k++) {
				part.b[k] = row_of_b(product, first + k);
			}
			if (has_tiles) {
				pack(product, &part, room);
				look_ahead(product, &part, first + part.n_terms);
			}
			add_part(product, &part);
		}
	}
}

/* --- Distances, with one pair of rows in each lane --- */

/* Takes n_taken rows from row i on. The last of the n rows stands in for missing ones. */
INLINED void take_rows(const scalar *const *rows, size_t n, size_t i, const scalar **taken, size_t n_taken)
{
	UNROLLED
	for (size_t r = 0; r < n_taken; r++) {
		taken[r] = rows[least(i + r, n - 1)];
	}
}

INLINED vector column_of(const scalar *const rows[LANES], size_t k)
{
	vector column = {0};
	UNROLLED
	for (size_t lane = 0; lane < LANES; lane++) {
		column[lane] = rows[lane][k];
	}
	return column;
}

enum { SQUARE = LANES > TILE_ROWS ? LANES : TILE_ROWS };

/* Adds the squared differences between the lanes of `columns` and each of the rows, from their column `first` on. */
INLINED void add_distance_tile(
	const vector *columns, size_t n_columns, const scalar *const rows[SQUARE], size_t first, scalar *out, size_t stride)
{
	vector sums[SQUARE];
	UNROLLED
	for (size_t r = 0; r < SQUARE; r++) {
		sums[r] = IS_SINGLE ? (vector){0} : load(out + r * stride);
	}
	for (size_t k = 0; k < n_columns; k++) {
		UNROLLED
		for (size_t r = 0; r < SQUARE; r++) {
			vector difference = columns[k] - rows[r][first + k];
			sums[r] = plus_products(sums[r], difference, difference);
		}
	}
	UNROLLED
	for (size_t r = 0; r < SQUARE; r++) {
		store(out + r * stride, IS_SINGLE ? load(out + r * stride) + sums[r] : sums[r]);
	}
}

/* Computes the tiles on and below the diagonal, and mirrors them. */
static void distances_of_first(
	const scalar *const *rows, size_t n, size_t n_first, size_t dims, scalar *out, size_t stride)
{
	vector columns[PART_DIMS];
	const scalar *taken[SQUARE];
	assert(stride >= n);
	assert(stride % SQUARE == 0);
	for (size_t first = 0; first < dims; first += PART_DIMS) {
		size_t n_columns = least(PART_DIMS, dims - first);
		for (size_t j = 0; j < n_first; j += LANES) {
			take_rows(rows, n, j, taken, LANES);
			for (size_t k = 0; k < n_columns; k++) {
				columns[k] = column_of(taken, first + k);
			}
			for (size_t i = j - j % SQUARE; i < n; i += SQUARE) {
				take_rows(rows, n, i, taken, SQUARE);
				add_distance_tile(columns, n_columns, taken, first, out + i * stride + j, stride);
			}
		}
	}
	for (size_t i = SQUARE; i < n; i += LANES) {
		const scalar *mirrored[LANES];
		UNROLLED
		for (size_t lane = 0; lane < LANES; lane++) {
			mirrored[lane] = out + (i + lane) * stride;
		}
		for (size_t j = 0; j < i - i % SQUARE; j++) {
			store(out + j * stride + i, column_of(mirrored, j));
		}
	}
}

static void distances_between(const scalar *const *rows, size_t n, size_t dims, scalar *out, size_t stride)
{
	distances_of_first(rows, n, n, dims, out, stride);
}

/* --- Single rows --- */

/* Minibatches often have a power of 2 of rows. Its inverse is exact, so the faster product has the same bits. */
static void divide(scalar *x, size_t n, scalar divisor)
{
	size_t i = 0;
	uint64_t bits;
	memcpy(&bits, &(double){divisor}, sizeof(bits));
	if (bits << 12 == 0 && divisor >= 1 && (double)divisor <= UINT32_MAX) {
		for (const scalar inverse = 1 / divisor; i + LANES <= n; i += LANES) {
			store(x + i, load(x + i) * inverse);
		}
	}
	for (; i + LANES <= n; i += LANES) {
		store(x + i, load(x + i) / divisor);
	}
	for (; i < n; i++) {
		x[i] /= divisor;
	}
}

INLINED bool is_empty(mask lanes)
{
	int64_t any = 0;
	UNROLLED
	for (size_t lane = 0; lane < LANES; lane++) {
		any |= lanes[lane];
	}
	return any == 0;
}

/* Tests the exponent's bits, since products of the tiny numbers in gradients are slow. */
static bool are_finite(const scalar *x, size_t n)
{
	const mask exponent = (mask)((vector){0} + (scalar)INFINITY);
	mask others = {0};
	bool finite = true;
	size_t i = 0;
	for (; i + LANES <= n; i += LANES) {
		others |= (mask)(((mask)load(x + i) & exponent) == exponent);
	}
	for (; i < n; i++) {
		finite &= x[i] * 0 == 0;
	}
	return finite && is_empty(others);
}

static void add_multiple(scalar *to, const scalar *a, scalar factor, const scalar *b, size_t n)
{
	size_t i = 0;
	for (; i + LANES <= n; i += LANES) {
		store(to + i, plus_products(load(a + i), spread(factor), load(b + i)));
	}
	for (; i < n; i++) {
		to[i] = plus_product(a[i], factor, b[i]);
	}
}

static void add_squares(scalar *to, const scalar *a, const scalar *b, size_t n)
{
	size_t i = 0;
	for (; i + LANES <= n; i += LANES) {
		const vector difference = load(a + i) - load(b + i);
		store(to + i, plus_products(load(to + i), difference, difference));
	}
	for (; i < n; i++) {
		to[i] = plus_product(to[i], a[i] - b[i], a[i] - b[i]);
	}
}

static void rectify(scalar *x, const scalar *gate, size_t n)
{
	size_t i = 0;
	for (; i + LANES <= n; i += LANES) {
		store(x + i, (vector)((mask)(load(gate + i) > (vector){0}) & (mask)load(x + i)));
	}
	for (; i < n; i++) {
		x[i] = gate[i] > 0 ? x[i] : 0;
	}
}

/* NaN stays NaN, so a row leaves out its first columns once they are NaN, which in a diverged model may be all. */
static void add_product_without_zeros(const struct PRODUCT *product)
{
	const size_t n = product->n_columns;
	if (product->replaces) {
		memset(product->c, 0, product->n_rows * n * sizeof(scalar));
	}
	for (size_t i = 0; i < product->n_rows; i++) {
		scalar *c = product->c + i * n;
		for (size_t k = 0, first = 0; k < product->n_terms && first < n; k++) {
			const scalar x = product->a[i * product->a_row_step + k * product->a_term_step], *b = product->b + k * n;
			size_t j = x == 0 ? n : first - first % LANES;
			for (; j + LANES <= n; j += LANES) {
				store(c + j, load(c + j) + x * load(b + j));
			}
			for (; j < n; j++) {
				c[j] += x * b[j];
			}
			while (first < n && isnan(c[first])) {
				first++;
			}
		}
	}
	if (product->divisor != 0) {
		divide(product->c, product->n_rows * n, product->divisor);
	}
}

/* --- Kernels that only doubles have --- */

#ifndef SINGLE_PRECISION
#define XXH_INLINE_ALL /* the library's own code has no AVX2 */
#include <xxhash.h>

typedef float floats __attribute__((vector_size(4 * LANES), aligned(4)));

INLINED vector choose(mask first, vector a, vector b)
{
	return (vector)((first & (mask)a) | (~first & (mask)b));
}

/* In a heap of rows 0 to `last`, row i > 0 has the children 2 i and 2 i + 1, and row 0 has only row 1. A number sinks from row
 * `first` as long as it is less than its larger child; of equal children the first. Rows that are not on its way are in
 * order already, so that all lanes can visit all rows. */
static void sink(double *strip, size_t first, size_t last)
{
	for (size_t i = first; 2 * i <= last; i++) {
		double *parent = strip + i * STRIP_WIDTH, *left = parent + i * STRIP_WIDTH, *right = left + STRIP_WIDTH;
		if (i == 0 || 2 * i == last) {
			order_rows(i == 0 ? right : left, parent);
			continue;
		}
		UNROLLED
		for (size_t k = 0; k < STRIP_WIDTH; k += LANES) {
			vector own = load(parent + k), a = load(left + k), b = load(right + k);
			mask is_right = (mask)(a < b);
			vector child = choose(is_right, b, a);
			order(&child, &own);
			store(parent + k, own);
			store(left + k, choose(is_right, a, child));
			store(right + k, choose(is_right, child, b));
		}
	}
}

static void heap_sort_strip(double *strip, size_t n)
{
	for (size_t i = (n + 1) / 2; i-- > 0 && n > 1;) {
		sink(strip, i, n - 1);
	}
	for (size_t last = n; last-- > 1;) {
		double top[STRIP_WIDTH];
		memcpy(top, strip, sizeof(top));
		memcpy(strip, strip + last * STRIP_WIDTH, sizeof(top));
		memcpy(strip + last * STRIP_WIDTH, top, sizeof(top));
		if (last > 1) {
			sink(strip, 0, last - 1);
		}
	}
}

static void remove_from_strip(double *strip, size_t n, const double numbers[STRIP_WIDTH])
{
	for (double *row = strip; n > 1; n--, row += STRIP_WIDTH) {
		UNROLLED
		for (size_t k = 0; k < STRIP_WIDTH; k += LANES) {
			vector own = load(row + k);
			store(row + k, choose((mask)(own < load(numbers + k)), own, load(row + STRIP_WIDTH + k)));
		}
	}
}

static void distances_from(const double *point, const double *const *rows, size_t n, size_t dims, double *out)
{
	for (size_t i = 0; i < n; i += 2 * LANES) {
		const double *taken[2 * LANES];
		vector sums[2] = {{0}};
		take_rows(rows, n, i, taken, 2 * LANES);
		for (size_t k = 0; k < dims; k++) {
			vector first = column_of(taken, k) - point[k], second = column_of(taken + LANES, k) - point[k];
			sums[0] += first * first;
			sums[1] += second * second;
		}
		double all[2 * LANES];
		store(all, sums[0]);
		store(all + LANES, sums[1]);
		memcpy(out + i, all, least(2 * LANES, n - i) * sizeof(*out));
	}
}

INLINED vector load_floats(const float *from)
{
#ifdef KERNELS_AVX2
	return _mm256_cvtps_pd(_mm_loadu_ps(from)); /* gcc would convert two halves */
#else
	return __builtin_convertvector(*(const floats *)from, vector);
#endif
}

static void distances_from_strip(const double *point, const float *strip, size_t dims, double out[STRIP_WIDTH])
{
	vector sums[STRIP_VECTORS] = {};
	for (size_t k = 0; k < dims; k++) {
		__builtin_prefetch(strip + least(k + STRIP_ROWS_AHEAD, dims - 1) * STRIP_WIDTH);
		UNROLLED
		for (size_t v = 0; v < STRIP_VECTORS; v++) {
			const vector difference = load_floats(strip + k * STRIP_WIDTH + v * LANES) - point[k];
			sums[v] += difference * difference;
		}
	}
	memcpy(out, sums, sizeof(sums));
}

#define DOT_SUMS 4

/* Adds the last terms, from i on, and the four sums. */
INLINED double finish_dot(const vector sums[DOT_SUMS / LANES], const double *a, const double *b, size_t i, size_t n)
{
	double first = sums[0][0];
	for (; i < n; i++) {
		first += a[i] * b[i];
	}
	return first + sums[0][1] + (sums[2 / LANES][2 % LANES] + sums[3 / LANES][3 % LANES]);
}

static double dot(const double *a, const double *b, size_t n)
{
	vector sums[DOT_SUMS / LANES] = {{0}};
	size_t i = 0;
	for (; i + DOT_SUMS <= n; i += DOT_SUMS) {
		UNROLLED
		for (size_t k = 0; k < DOT_SUMS; k += LANES) {
			sums[k / LANES] += load(a + i + k) * load(b + i + k);
		}
	}
	return finish_dot(sums, a, b, i, n);
}

INLINED vector magnitude(vector x)
{
	return (vector)((mask)x & INT64_MAX);
}

static double scaled_distance2(const double *x, const double *centre, const double *factors, double rounding, size_t n)
{
	vector sums[DOT_SUMS / LANES] = {};
	size_t i = 0;
	for (; i + DOT_SUMS <= n; i += DOT_SUMS) {
		UNROLLED
		for (size_t k = 0; k < DOT_SUMS; k += LANES) {
			const vector own = load(x + i + k), offset = own - load(centre + i + k);
			const mask counts = (mask)(magnitude(offset) > rounding * magnitude(own));
			sums[k / LANES] += (vector)(counts & (mask)(offset * offset * load(factors + i + k)));
		}
	}
	for (; i < n; i++) {
		const double offset = x[i] - centre[i];
		sums[0][0] += fabs(offset) > rounding * fabs(x[i]) ? offset * offset * factors[i] : 0;
	}
	return finish_dot(sums, x, x, n, n);
}

static double add_then_dot(double *to, double factor, const double *from, const double *next, size_t n)
{
	vector sums[DOT_SUMS / LANES] = {{0}};
	size_t i = 0;
	for (; i + DOT_SUMS <= n; i += DOT_SUMS) {
		UNROLLED
		for (size_t k = 0; k < DOT_SUMS; k += LANES) {
			vector sum = load(to + i + k) + factor * load(from + i + k);
			store(to + i + k, sum);
			if (next != NULL) {
				sums[k / LANES] += load(next + i + k) * sum;
			}
		}
	}
	for (size_t k = i; k < n; k++) {
		to[k] += factor * from[k];
	}
	return next == NULL ? 0 : finish_dot(sums, next, to, i, n);
}

static bool median_of_three(double *to, const double *a, const double *b, const double *c, size_t n)
{
	mask zeros = {0};
	assert(n % LANES == 0);
	for (size_t i = 0; i < n; i += LANES) {
		vector low = load(a + i), middle = load(b + i), high = load(c + i);
		order(&low, &middle);
		order(&middle, &high);
		order(&low, &middle);
		store(to + i, middle);
		zeros |= (mask)(middle == (vector){0});
	}
	return is_empty(zeros);
}

static bool are_surrounded(const double *x, const double *const *rows, size_t n_rows, size_t first, size_t n)
{
	mask outside = {0};
	assert(n % LANES == 0);
	for (size_t k = 0; k < n; k += LANES) {
		mask below = {0}, above = {0};
		for (size_t i = 0; i < n_rows; i++) {
			below |= (mask)(load(rows[i] + first + k) <= load(x + k));
			above |= (mask)(load(rows[i] + first + k) >= load(x + k));
		}
		outside |= ~(below & above);
	}
	return is_empty(outside) && are_finite(x, n);
}

static void to_floats(float *to, const double *from, size_t n)
{
	size_t i = 0;
	for (; i + LANES <= n; i += LANES) {
		*(floats *)(to + i) = __builtin_convertvector(load(from + i), floats);
	}
	for (; i < n; i++) {
		to[i] = (float)from[i];
	}
}

static void from_floats(double *to, const float *from, size_t n)
{
	size_t i = 0;
	for (; i + LANES <= n; i += LANES) {
		store(to + i, load_floats(from + i));
	}
	for (; i < n; i++) {
		to[i] = from[i];
	}
}

static void round_to_floats(float *to, const double *from, size_t n)
{
	size_t i = 0;
	for (; i + LANES <= n; i += LANES) {
		*(floats *)(to + i) = __builtin_convertvector(load(from + i) + 0.0, floats);
	}
	for (; i < n; i++) {
		to[i] = (float)(from[i] + 0.0);
	}
}

static uint64_t digest(const void *bytes, size_t n)
{
	return XXH3_64bits(bytes, n);
}
#endif

const struct PRECISE(kernels) PATH = {
	.name = PATH_NAME,
	.sort_strip = sort_strip,
	.sum_strip = sum_strip,
	.add_product = add_product,
	.add_product_without_zeros = add_product_without_zeros,
	.distances_between = distances_between,
	.divide = divide,
	.are_finite = are_finite,
	.add_multiple = add_multiple,
	.add_squares = add_squares,
	.rectify = rectify,
#ifndef SINGLE_PRECISION
	.heap_sort_strip = heap_sort_strip,
	.remove_from_strip = remove_from_strip,
	.distances_of_first = distances_of_first,
	.distances_from = distances_from,
	.distances_from_strip = distances_from_strip,
	.median_of_three = median_of_three,
	.are_surrounded = are_surrounded,
	.dot = dot,
	.scaled_distance2 = scaled_distance2,
	.add_then_dot = add_then_dot,
	.to_floats = to_floats,
	.from_floats = from_floats,
	.round_to_floats = round_to_floats,
	.digest = digest,
#endif
};
