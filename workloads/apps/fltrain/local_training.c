/* See local_training.h. This file is compiled for both precisions (base/precision.h). */
#include "local_training.h"

#include "external_model.h"

#include "base/kernels.h"
#include "base/precision.h"

#include <gsl/gsl_sort.h>
#include <math.h>
#include <string.h>

static uint32_t n_top(const struct fltrain_shared *shared)
{
	return (uint32_t)ceil(shared->settings->top * shared->n_numbers);
}

/* From what a node learns in a round. */
struct lesson {
	const struct samples *shard;
	int64_t minibatch; /* 0: all rows */
	uint32_t node;
	uint64_t seed;
	const struct local_attack *attack; /* NULL: none */
	float *rounded;                    /* gets the gradient, if nothing changes it afterwards; otherwise NULL */
	bool is_again;                     /* it replaces the node's previous lesson */
};

/* The entity of the random streams of one local step. */
static uint64_t entity_of(const struct lesson *lesson, const struct version *version, int64_t step)
{
	return (uint64_t)lesson->node << 40 | ((uint64_t)version->number << 12) | (uint64_t)step;
}

/* What an attacker does to n rows in one step. */
static struct alteration alteration_of(const struct fltrain_shared *shared, const struct lesson *lesson,
	uint64_t entity, uint32_t n, struct arena *scratch)
{
	const struct local_attack *attack = lesson->attack;
	struct alteration alteration = {.epsilon = attack->epsilon, .euclidean = attack->euclidean};
	for (uint32_t i = 0; i < shared->n_triggers; i++) {
		if (shared->triggers[i].backdoor == attack->backdoor) {
			struct trigger *part = arena_new(scratch, struct trigger);
			*part = trigger_part(&shared->triggers[i], attack->part, attack->n_parts, scratch);
			alteration.trigger = part;
		}
	}
	bool *marked = arena_array(scratch, bool, n);
	struct random_stream stream = random_stream_make(lesson->seed, RANDOM_POISON, UINT64_C(1) << 63 | entity);
	for (uint32_t i = 0; i < n; i++) {
		marked[i] = random_unit(&stream) < attack->share;
	}
	alteration.marked = marked;
	return alteration;
}

/* The gradient of a minibatch that an attacker alters. */
static void attacked_gradient(const struct fltrain_shared *shared, const struct lesson *lesson, uint64_t entity,
	const scalar *weights, const struct samples *batch, scalar *gradient)
{
	struct arena scratch = {0};
	const struct alteration alteration = alteration_of(shared, lesson, entity, batch->n, &scratch);
#ifdef SINGLE_PRECISION
	const size_t n = shared->n_numbers;
	double *wide = arena_array(&scratch, double, 2 * n);
	kernels()->from_floats(wide, weights, n);
	altered_gradient(&shared->shape, wide, batch, &alteration, wide + n);
	kernels()->to_floats(gradient, wide + n, n);
#else
	altered_gradient(&shared->shape, weights, batch, &alteration, gradient);
#endif
	arena_finish(&scratch);
}

/* Weights that are kept as doubles may have diverged beyond the range of floats. */
static void repeat_with_doubles(const struct fltrain_shared *shared, const struct version *version,
	const struct samples *batch, void *gradient, struct arena *scratch)
{
	if (IS_SINGLE && version->weights != NULL) {
		double *wide = arena_array(scratch, double, shared->n_numbers + MODEL_ROOM(&shared->shape));
		model_rounded_gradient(&shared->shape, version->weights, batch, gradient, wide, wide + shared->n_numbers);
	}
}

#ifndef SINGLE_PRECISION
/* The program trains on all rows of the node, in its own way. */
static void let_program_fit(const struct fltrain_shared *shared, const struct lesson *lesson,
	const struct version *version, double *out, struct arena *scratch)
{
	struct alteration alteration = {0};
	if (lesson->attack != NULL) {
		alteration = alteration_of(shared, lesson, entity_of(lesson, version, 0), lesson->shard->n, scratch);
	}
	const bool alters = alteration.trigger != NULL || alteration.epsilon > 0;
	const struct external_client client = {lesson->node, version->number, lesson->is_again};
	external_fit(shared->shape.external, version->weights, client, lesson->shard, alters ? &alteration : NULL, out);
	if (lesson->rounded != NULL) {
		kernels()->round_to_floats(lesson->rounded, out, shared->n_numbers);
	}
}
#endif

/* The sum of the gradients of `local_steps` local steps, each on `minibatch` rows drawn with replacement. */
static void learn(const struct fltrain_shared *shared, const struct lesson *lesson, const struct version *version,
	scalar *out, struct arena *scratch)
{
#ifndef SINGLE_PRECISION
	if (shared->shape.kind == MODEL_EXTERNAL && shared->shape.external->fits) {
		let_program_fit(shared, lesson, version, out, scratch);
		return;
	}
#endif
	const struct fltrain *settings = shared->settings;
	const struct samples *shard = lesson->shard;
	uint32_t n = shared->n_numbers;
	uint32_t *drawn = arena_array(scratch, uint32_t, lesson->minibatch > 0 ? lesson->minibatch : 1);
	scalar *room = arena_array(
		scratch, scalar, model_room(&shared->shape, lesson->minibatch > 0 ? (size_t)lesson->minibatch : shard->n));
#ifdef SINGLE_PRECISION
	const scalar *weights = version_singles(shared, version, scratch);
#else
	const scalar *weights = version->weights;
#endif
	const bool exceeds_floats = IS_SINGLE && version_exceeds_floats(shared, version);
	double rate = fltrain_rate(settings, version->number);
	scalar *own = NULL,
		   *gradient = out; /* the first step needs no weights of its own, and its gradient is the first sum */
	for (int64_t step = 0; step < settings->local_steps; step++) {
		struct samples batch = *shard;
		const uint64_t entity = entity_of(lesson, version, step);
		if (lesson->minibatch > 0 && lesson->minibatch < shard->n) {
			struct random_stream stream = random_stream_make(lesson->seed, RANDOM_TRAINING, entity);
			for (int64_t i = 0; i < lesson->minibatch; i++) {
				drawn[i] = shard->rows[random_below(&stream, shard->n)];
			}
			batch.rows = drawn;
			batch.n = (uint32_t)lesson->minibatch;
		}
		if (lesson->attack != NULL) {
			attacked_gradient(shared, lesson, entity, weights, &batch, gradient);
#ifndef SINGLE_PRECISION
		} else if (lesson->rounded != NULL) {
			model_rounded_gradient(&shared->shape, weights, &batch, lesson->rounded, gradient, room);
#endif
		} else if ((step == 0 && exceeds_floats) ||
			(!isfinite(PRECISE(model_loss)(&shared->shape, weights, &batch, gradient, room)) && step == 0)) {
			repeat_with_doubles(shared, version, &batch, gradient, scratch);
		}
		if (step + 1 < settings->local_steps) {
			own = own == NULL ? arena_array(scratch, scalar, n) : own;
			PRECISE(kernels)()->add_multiple(own, weights, (scalar)-rate, gradient, n);
			weights = own;
		}
		if (gradient != out) {
			PRECISE(kernels)()->add_multiple(out, out, 1, gradient, n);
		}
		gradient = gradient == out && own != NULL ? arena_array(scratch, scalar, n) : gradient;
	}
}

#define DIGIT_BITS 11
#define SORTED_MAX 32 /* fewer numbers are sorted faster than they are counted */

/* The bits of an absolute value have the order of its size. */
static uint32_t digit_of(double number, int shift)
{
	uint64_t bits;
	memcpy(&bits, &number, sizeof(bits));
	return (uint32_t)(bits >> shift) % (1 << DIGIT_BITS);
}

/* Returns the rank-th largest absolute value, and lowers the rank by the number of larger ones. Each pass keeps the numbers
 * that have its next digit, beginning with the exponent. O(n). `sizes` is scratch memory for n numbers. */
static scalar select_size(const scalar *numbers, uint32_t n, uint32_t *rank, scalar *sizes)
{
	const bool is_ordered = PRECISE(kernels)()->are_finite(numbers, n);
	for (int shift = 63 - DIGIT_BITS; is_ordered && n > SORTED_MAX && shift >= 0; shift -= DIGIT_BITS) {
		uint32_t counts[1 << DIGIT_BITS] = {0}, digit = (1 << DIGIT_BITS) - 1, n_left = 0;
		for (uint32_t k = 0; k < n; k++) {
			counts[digit_of(numbers[k], shift)]++;
		}
		for (; counts[digit] < *rank; digit--) {
			*rank -= counts[digit];
		}
		for (uint32_t k = 0; k < n; k++) {
			sizes[n_left] = numbers[k];
			n_left += digit_of(numbers[k], shift) == digit;
		}
		numbers = sizes;
		n = n_left;
	}
	bool differ = false;
	for (uint32_t k = 0; k < n; k++) {
		sizes[k] = (scalar)fabs((double)numbers[k]);
		differ = differ || sizes[k] != sizes[0];
	}
	if (differ) {
		_Generic(*sizes, float : gsl_sort_float, double : gsl_sort)(sizes, 1, n);
	}
	assert(*rank >= 1 && *rank <= n);
	const uint32_t at = n - *rank;
	*rank = 0;
	while (at + *rank < n && sizes[at + *rank] == sizes[at]) {
		++*rank;
	}
	return sizes[at];
}

/* Keeps the numbers with the largest absolute values. The others are stored and added in the next round: [stich2018],
 * Algorithm 1. Of equal numbers the first are kept. */
static void keep_top(const struct fltrain_shared *shared, scalar *row, const scalar *before, scalar *after)
{
	uint32_t n = shared->n_numbers, n_equal = n_top(shared);
	PRECISE(kernels)()->add_multiple(row, row, 1, before, n);
	const double least = select_size(row, n, &n_equal, after);
	memset(after, 0, n * sizeof(*after));
	scalar *const places[] = {after, row}; /* a branch would be mispredicted */
	for (uint32_t k = 0; k < n; k++) {
		const scalar value = row[k];
		bool goes = fabs((double)value) > least;
		if (fabs((double)value) == least && n_equal > 0) {
			goes = true;
			n_equal--;
		}
		row[k] = 0;
		places[goes][k] = value;
	}
}

/* Rounds each number to the nearest of 255 equidistant values between -m and m, where m is the largest absolute
 * value. */
static void quantise(scalar *row, uint32_t n)
{
	double largest = 0;
	for (uint32_t k = 0; k < n; k++) {
		const double size = fabs((double)row[k]);
		largest = size > largest ? size : largest;
	}
	for (uint32_t k = 0; k < n && largest > 0; k++) {
		row[k] = (scalar)(floor(row[k] / largest * 127 + .5) * (largest / 127));
	}
}

void PRECISE(worker_compute)(struct worker *worker, const struct fltrain_shared *shared, uint32_t node, uint64_t seed,
	const struct version *version, const struct samples *shard, const struct local_attack *attack, scalar *row,
	float *out)
{
	const struct fltrain *settings = shared->settings;
	struct arena scratch = {0};
	if (!IS_SINGLE && trains_singles(shared)) {
		worker_compute_single(worker, shared, node, seed, version, shard, attack, out, out);
		return;
	}
	const bool is_again = worker->round == version->number + 1;
	if (!is_again) { /* a new round begins where the last one ended */
		scalar *momentum = worker->momentum[0], *left_out = worker->left_out[0];
		worker->momentum[0] = worker->momentum[1];
		worker->left_out[0] = worker->left_out[1];
		worker->momentum[1] = momentum;
		worker->left_out[1] = left_out;
		worker->round = version->number + 1;
	}
	const bool is_plain = attack == NULL && settings->local_steps == 1 && worker->momentum[0] == NULL &&
		settings->compression == COMPRESSION_NONE;
	learn(shared, &(struct lesson){shard, settings->minibatch, node, seed, attack, is_plain ? out : NULL, is_again},
		version, row, &scratch);
	for (uint32_t k = 0; attack != NULL && k < shared->n_numbers; k++) {
		row[k] *= (scalar)attack->scale;
	}
	const scalar share = (scalar)settings->worker_momentum, *before = worker->momentum[0];
	scalar *after = worker->momentum[1];
	for (uint32_t k = 0; k < shared->n_numbers && before != NULL; k++) {
		row[k] = after[k] = share * before[k] + (1 - share) * row[k];
	}
	if (settings->compression == COMPRESSION_TOP) {
		keep_top(shared, row, worker->left_out[0], worker->left_out[1]);
	} else if (settings->compression == COMPRESSION_EIGHT) {
		quantise(row, shared->n_numbers);
	}
#ifndef SINGLE_PRECISION
	if (!is_plain) {
		kernels()->round_to_floats(out, row, shared->n_numbers);
	}
#endif
	arena_finish(&scratch);
}

#ifndef SINGLE_PRECISION
void worker_begin(struct worker *worker, const struct fltrain_shared *shared, struct arena *arena)
{
	const struct fltrain *settings = shared->settings;
	const size_t bytes = shared->n_numbers * (trains_singles(shared) ? sizeof(float) : sizeof(double));
	for (int i = 0; i < 2; i++) {
		worker->momentum[i] = settings->worker_momentum > 0 ? arena_alloc(arena, bytes) : NULL;
		worker->left_out[i] = settings->compression == COMPRESSION_TOP ? arena_alloc(arena, bytes) : NULL;
	}
}

uint32_t worker_bytes(const struct fltrain_shared *shared)
{
	switch ((enum compression)shared->settings->compression) {
	case COMPRESSION_TOP:
		return 8 * n_top(shared); /* index and value */
	case COMPRESSION_EIGHT:
		return shared->n_numbers + 4; /* and 4 bytes for the scale */
	case COMPRESSION_NONE:
		break;
	}
	return 4 * shared->n_numbers;
}

void update_on_all_rows(
	const struct fltrain_shared *shared, const struct version *version, const struct samples *rows, double *out)
{
	struct arena scratch = {0};
	learn(shared, &(struct lesson){.shard = rows, .node = NODE_NONE}, version, out, &scratch);
	arena_finish(&scratch);
}
#endif
