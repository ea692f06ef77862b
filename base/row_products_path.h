/* One path of row_products.c, which includes this file for each of them. It defines ADD_BLOCK as the name of the function,
 * LANES as the length of a vector, and TARGET as the attribute that selects the instructions. */
#ifdef ADD_BLOCK

/* Adds the products of the block's columns to the elements on and below the diagonal. */
TARGET static void ADD_BLOCK(const struct block *block)
{
	typedef double vector __attribute__((vector_size(LANES * sizeof(double)), aligned(sizeof(double))));
	/* The sums of a tile must fit into the registers, of which only AVX-512 has 32. */
	constexpr size_t n_others = LANES == N_SUMS ? TILE_ROWS : TILE_ROWS / 2;
	const struct row_products *products = block->products;
	const size_t n = products->n, width = block->width, padded = whole_sums(width);
	for (size_t i = 0; i < n; i++) {
		const double *row = products->rows[i] + block->first;
		double *to = block->rows + i * block->step;
		size_t k = 0;
		for (; k + LANES <= width; k += LANES) {
			*(vector *)(to + k) = *(const vector *)(row + k) - *(const vector *)(block->origin + k);
		}
		for (; k < padded; k++) {
			to[k] = k < width ? row[k] - block->origin[k] : 0;
		}
	}
	size_t n_tiles = 0;
	for (size_t i = 0; i < n; i += TILE_ROWS) {
		for (size_t j = 0; j < i + TILE_ROWS && j < n; j += n_others) {
			const double *a[TILE_ROWS], *b[TILE_ROWS], *ahead = row_ahead(block, n_tiles++);
			double tile[TILE_ROWS * TILE_ROWS][N_SUMS];
			take_rows(block, i, a);
			take_rows(block, j, b);
			for (size_t lane = 0; lane < N_SUMS; lane += LANES) {
				vector sums[TILE_ROWS * n_others] = {};
				for (size_t k = lane; k < padded; k += N_SUMS) {
					__builtin_prefetch(ahead + k, 0, SECOND_CACHE);
					UNROLLED
					for (size_t s = 0; s < TILE_ROWS * n_others; s++) {
						sums[s] += *(const vector *)(a[s / n_others] + k) * *(const vector *)(b[s % n_others] + k);
					}
				}
				UNROLLED
				for (size_t s = 0; s < TILE_ROWS * n_others; s++) {
					*(vector *)(tile[s] + lane) = sums[s];
				}
			}
			for (size_t r = 0; r < TILE_ROWS && i + r < n; r++) {
				for (size_t c = 0; c < n_others && j + c < n; c++) {
					products->out[(i + r) * n + j + c] += total_of(tile[r * n_others + c]);
				}
			}
		}
	}
}

#undef ADD_BLOCK
#undef LANES
#undef TARGET
#endif
