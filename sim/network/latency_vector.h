/* Shared code of the latency models. It draws random numbers as vectors if the receivers' numbers lie close
 * together. */
#ifndef SIM_LATENCY_DRAW_H
#define SIM_LATENCY_DRAW_H

#include "engine/listed_draws.h"
#include "latency_models.h"
#include "sim/param.h"
#include "sim/real.h"

/* The built-in matrix of round-trip times between cloud regions, in ms, or NULL if the name is unknown. It
 * lives as long as the program. */
const struct csv_table *regions_builtin(const char *name);

/* Receivers are handled in pieces of this size, so that their numbers stay in the first-level cache. */
#define CHUNK 256
static_assert(CHUNK <= RANDOM_LISTED_MAX);

#define P999 0.999

/* One distribution of random numbers: for a single receiver, for n consecutive ones, and for n listed ones. */
struct drawing {
	double (*at)(struct random_key key, uint64_t counter, uint32_t index);
	void (*from)(struct random_key key, uint64_t counter, uint32_t first, double *out, uint32_t n);
	void (*listed)(struct random_key key, uint64_t counter, const uint32_t *indices, double *out, uint32_t n);
};

static const struct drawing drawing_units = {random_unit_at, random_units_from, random_units_listed};
[[maybe_unused]] static const struct drawing drawing_normals = {
	random_normal_at, random_normals_from, random_normals_listed};

/* Draws the numbers of one piece of the receivers i, i + 1, ... of n, and returns its size. `to` lists the
 * receivers; NULL: 0 .. n - 1. Receivers with close numbers are drawn as a vector over their range, since the
 * gaps cost less than single draws. The numbers do not depend on this choice. */
static inline uint32_t draw_piece(const struct drawing *drawing, struct random_key key, uint64_t number,
	const uint32_t *to, uint32_t i, uint32_t n, double out[CHUNK])
{
	uint32_t n_left = n - i;
	if (to == NULL) {
		uint32_t n_piece = n_left < CHUNK ? n_left : CHUNK;
		drawing->from(key, number, i, out, n_piece);
		return n_piece;
	}
	to += i;
	uint32_t first = to[0];
	uint32_t n_piece = 1;
	const bool begins_sparse = n_left >= RANDOM_LISTED_MIN &&
		to[RANDOM_LISTED_MIN - 1] - first >= 2 * RANDOM_LISTED_MIN;
	while (!begins_sparse && n_piece < n_left && to[n_piece] > to[n_piece - 1] && to[n_piece] - first < CHUNK) {
		n_piece++;
	}
	uint32_t span = to[n_piece - 1] - first + 1;
	if (span > 2 * n_piece || span == 1) {
		if (n_left >= RANDOM_LISTED_MIN) {
			n_piece = n_left < CHUNK ? n_left : CHUNK;
			drawing->listed(key, number, to, out, n_piece);
			return n_piece;
		}
		for (uint32_t k = 0; k < n_piece; k++) {
			out[k] = drawing->at(key, number, to[k]);
		}
		return n_piece;
	}
	drawing->from(key, number, first, out, span);
	for (uint32_t k = 0; k < n_piece; k++) {
		out[k] = out[to[k] - first]; /* to[k] - first is never below k */
	}
	return n_piece;
}

/* Draws logarithms of uniform numbers in (0, 1], for inversion of distributions with an exponential tail. */
static inline uint32_t draw_logarithms(
	struct random_key key, uint64_t number, const uint32_t *to, uint32_t i, uint32_t n, double out[CHUNK])
{
	uint32_t n_piece = draw_piece(&drawing_units, key, number, to, i, n, out);
	for (uint32_t k = 0; k < n_piece; k++) {
		out[k] = 1 - out[k]; /* never 0 */
	}
	real_log_all(out, n_piece);
	return n_piece;
}

/* delays_ns[i] = delay_of(offset + scale * x[i]) for all i < n. */
void delays_make(double offset, double scale, const double *x, uint32_t n, sim_time *delays_ns);

#endif
