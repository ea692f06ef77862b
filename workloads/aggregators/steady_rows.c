/* See workloads/steady_rows.h and steady_choice.h. */
#include "workloads/steady_rows.h"
#include "steady_choice.h"

#include <float.h>
#include <math.h>
#include <string.h>

struct steady_choice {
	struct steady_rows *steady;
	uint32_t n, n_copies, n_missing;
	uint32_t *places;  /* of each row among the honest ones; their number for a copy of the lie */
	uint32_t *missing; /* the honest rows that are left out */
	double *window;    /* a strip of as many rows as are honest */
};

/* The lie is row n_honest. */
static const double *steady_row(const struct steady_rows *steady, uint32_t i)
{
	return steady->values + (size_t)i * steady->dims;
}

static struct rows honest_rows(const struct steady_rows *steady)
{
	return (struct rows){.n = steady->n_honest, .dims = steady->dims, .values = steady->values};
}

bool steady_rows_allow(const double *honest, size_t n_numbers)
{
	for (size_t i = 0; i < n_numbers; i++) {
		if (!(fabs(honest[i]) <= (double)FLT_MAX) || (double)(float)honest[i] != honest[i]) {
			return false;
		}
	}
	return true;
}

void steady_rows_fill(const struct steady_rows *steady)
{
	double *lie = steady->values + (size_t)steady->n_honest * steady->dims;
	for (size_t i = 1; i < steady->n_copies; i++) {
		memcpy(lie + i * steady->dims, lie, steady->dims * sizeof(*lie));
	}
}

struct rows steady_rows_all(struct steady_rows *steady, struct arena *arena)
{
	const uint32_t n = steady->n_honest + steady->n_copies;
	const double **starts = arena_array(arena, const double *, n);
	for (uint32_t i = 0; i < n; i++) {
		starts[i] = steady_row(steady, i < steady->n_honest ? i : steady->n_honest);
	}
	return (struct rows){.n = n, .dims = steady->dims, .values = steady->values, .starts = starts, .steady = steady};
}

const double *rows_order_statistics(const struct rows *rows, struct arena *arena)
{
	const double *const *starts = rows_starts(rows, arena);
	double *sorted = rows_room(rows, arena), *strip = arena_array(arena, double, ((size_t)rows->n * STRIP_WIDTH));
	for (uint32_t first = 0, width; first < rows->dims; first += width) {
		width = strip_sorted(starts, rows->n, rows->dims, first, strip);
		for (size_t r = 0; r < rows->n; r++) {
			memcpy(sorted + r * rows->dims + first, strip + r * STRIP_WIDTH, width * sizeof(*sorted));
		}
	}
	return sorted;
}

const struct steady_choice *steady_choice_of(const struct rows *rows, struct arena *scratch)
{
	struct steady_rows *steady = rows->steady;
	if (steady == nullptr || rows->dims != steady->dims) {
		return nullptr;
	}
	struct steady_choice *choice = arena_new(scratch, struct steady_choice);
	*choice = (struct steady_choice){.steady = steady, .n = rows->n, .places = arena_array(scratch, uint32_t, rows->n)};
	bool *is_chosen = arena_array(scratch, bool, steady->n_honest + 1);
	for (uint32_t i = 0; i < rows->n; i++) {
		const size_t place = ((uintptr_t)row_at(rows, i) - (uintptr_t)steady->values) / (rows->dims * sizeof(double));
		if (place > steady->n_honest || row_at(rows, i) != steady_row(steady, (uint32_t)place) || is_chosen[place]) {
			return nullptr;
		}
		choice->places[i] = (uint32_t)place;
		choice->n_copies += place == steady->n_honest;
		is_chosen[place] = place < steady->n_honest;
	}
	choice->missing = arena_array(scratch, uint32_t, steady->n_honest);
	for (uint32_t i = 0; i < steady->n_honest; i++) {
		if (!is_chosen[i]) {
			choice->missing[choice->n_missing++] = i;
		}
	}
	choice->window = arena_array(scratch, double, ((size_t)steady->n_honest * STRIP_WIDTH));
	return choice;
}

/* Copies a row of a strip. A constant length needs no call. */
static inline void copy_columns(double *to, const double *from, uint32_t width)
{
	if (width == STRIP_WIDTH) {
		memcpy(to, from, STRIP_WIDTH * sizeof(*to));
	} else {
		memcpy(to, from, width * sizeof(*to));
	}
}

/* Puts `count` places of the chosen honest rows' sorted columns into the window, beginning with place `from`. Removing a
 * number moves each later one up by a place, so only the next n_missing places of all honest rows can get there. */
static void fill_window(
	const struct steady_choice *choice, uint32_t first, uint32_t width, uint32_t from, uint32_t count)
{
	struct steady_rows *steady = choice->steady;
	if (steady->sorted == nullptr) {
		const struct rows honest = honest_rows(steady);
		steady->sorted = rows_order_statistics(&honest, steady->arena);
	}
	size_t n = count + choice->n_missing;
	assert(from + n <= steady->n_honest);
	for (size_t r = 0; r < n; r++) {
		copy_columns(choice->window + r * STRIP_WIDTH, steady->sorted + (from + r) * steady->dims + first, width);
	}
	double numbers[STRIP_WIDTH] = {};
	for (uint32_t i = 0; i < choice->n_missing; i++) {
		copy_columns(numbers, steady_row(steady, choice->missing[i]) + first, width);
		kernels()->remove_from_strip(choice->window, n--, numbers);
	}
}

static void raise_to(double *restrict strip, const double *restrict limits, size_t n_rows)
{
	for (size_t k = 0; k < n_rows * STRIP_WIDTH; k++) {
		strip[k] = limits[k] > strip[k] ? limits[k] : strip[k];
	}
}

static void lower_to(double *restrict strip, const double *restrict limits, size_t n_rows)
{
	for (size_t k = 0; k < n_rows * STRIP_WIDTH; k++) {
		strip[k] = limits[k] < strip[k] ? limits[k] : strip[k];
	}
}

/* With f copies of a lie among sorted honest numbers, place m has the lie, limited by the honest places m - f and m as far as
 * these exist. */
uint32_t steady_strip(const struct steady_choice *choice, uint32_t first, uint32_t from, uint32_t end, double *strip)
{
	const struct steady_rows *steady = choice->steady;
	const uint32_t f = choice->n_copies, n_honest = choice->n - f;
	const uint32_t width = steady->dims - first < STRIP_WIDTH ? steady->dims - first : STRIP_WIDTH;
	assert(end <= choice->n);
	for (size_t m = from; m < end; m++) {
		copy_columns(strip + m * STRIP_WIDTH, steady_row(steady, steady->n_honest) + first, width);
	}
	const uint32_t first_raised = from > f ? from : f, end_lowered = end < n_honest ? end : n_honest;
	if (first_raised < end) {
		fill_window(choice, first, width, first_raised - f, end - first_raised);
		raise_to(strip + (size_t)first_raised * STRIP_WIDTH, choice->window, end - first_raised);
	}
	if (from < end_lowered) {
		fill_window(choice, first, width, from, end_lowered - from);
		lower_to(strip + (size_t)from * STRIP_WIDTH, choice->window, end_lowered - from);
	}
	return width;
}

static const float *honest_strips(struct steady_rows *steady, size_t n_padded)
{
	if (steady->strips == nullptr) {
		float *strips = large_room(n_padded * steady->dims * sizeof(*strips), steady->arena);
		for (uint32_t first = 0; first < steady->n_honest; first += STRIP_WIDTH) {
			float *strip = strips + (size_t)first * steady->dims;
			for (size_t k = 0; k < steady->dims; k++) {
				for (uint32_t r = 0; r < STRIP_WIDTH && first + r < steady->n_honest; r++) {
					strip[k * STRIP_WIDTH + r] = (float)steady_row(steady, first + r)[k];
				}
			}
		}
		steady->strips = strips;
	}
	return steady->strips;
}

void steady_distances_from(const struct steady_choice *choice, const double *point, double *out, struct arena *scratch)
{
	struct steady_rows *steady = choice->steady;
	const size_t n_padded = ((size_t)steady->n_honest + STRIP_WIDTH - 1) / STRIP_WIDTH * STRIP_WIDTH;
	const float *strips = honest_strips(steady, n_padded);
	double *by_place = arena_array(scratch, double, n_padded + 1);
	for (size_t first = 0; first < n_padded; first += STRIP_WIDTH) {
		kernels()->distances_from_strip(point, strips + first * steady->dims, steady->dims, by_place + first);
	}
	const double *lie = steady_row(steady, steady->n_honest);
	by_place[steady->n_honest] = point == lie ? 0 : row_distance2(lie, point, steady->dims);
	for (uint32_t i = 0; i < choice->n; i++) {
		out[i] = by_place[choice->places[i]];
	}
}

/* The honest row of which the lie is a copy, or else the lie's own place. */
static uint32_t original_of_lie(const struct steady_rows *steady)
{
	const double *lie = steady_row(steady, steady->n_honest);
	uint32_t i = 0;
	while (i < steady->n_honest && memcmp(steady_row(steady, i), lie, steady->dims * sizeof(*lie)) != 0) {
		i++;
	}
	return i;
}

void steady_distances(const struct steady_choice *choice, double *at, size_t stride, struct arena *scratch)
{
	struct steady_rows *steady = choice->steady;
	const uint32_t lie = steady->n_honest;
	if (steady->distances == nullptr) {
		const struct rows honest = honest_rows(steady);
		const struct distances among = rows_distances(&honest, steady->arena);
		steady->distances = among.at;
		steady->stride = among.stride;
	}
	double *from_lie = arena_array(scratch, double, choice->n);
	const uint32_t original = original_of_lie(steady);
	if (choice->n_copies > 0 && original == lie) {
		steady_distances_from(choice, steady_row(steady, lie), from_lie, scratch);
	}
	for (size_t i = 0; i < choice->n; i++) {
		for (size_t k = 0; k < choice->n; k++) {
			const uint32_t a = choice->places[i] == lie ? original : choice->places[i];
			const uint32_t b = choice->places[k] == lie ? original : choice->places[k];
			if (a == lie || b == lie) {
				at[i * stride + k] = from_lie[a == lie ? k : i];
			} else {
				at[i * stride + k] = steady->distances[a * steady->stride + b];
			}
		}
	}
}
