/* See running_mean.h. */
#include "running_mean.h"

#include "local_training.h"
#include "row_kernels.h"

#include "base/kernels.h"

#include <string.h>

#define PART_NUMBERS 2048 /* stay in the first cache between the sum and the test */

struct running_mean {
	const struct version *version; /* NULL: `sum` is no mean of a whole cohort */
	uint32_t n_added;              /* the first seats */
	double total_weight;
	float *sum, *row;
};

struct running_mean *running_mean_create(const struct fltrain_shared *shared)
{
	const struct aggregator_common *common = shared->aggregator.settings;
	const bool only_averages = shared->is_mean && round_takes_singles(shared) && common->before == MIXING_NONE &&
		shared->scorer.plugin == NULL && !shared->monitored;
	if (!only_averages || shared->settings->work.saved_bytes == 0) {
		return NULL;
	}
	assert(trains_singles(shared));
	struct running_mean *mean = arena_new(shared->arena, struct running_mean);
	mean->sum = arena_array(shared->arena, float, shared->n_numbers);
	mean->row = arena_array(shared->arena, float, shared->n_numbers);
	return mean;
}

static double weight_at(const struct fltrain_shared *shared, const struct version *version, uint32_t seat)
{
	return shared->settings->weights == WEIGHTS_ROWS ? shared->data.shards[trainer_at(version, seat)].n : 1;
}

/* Begins the mean of the seats in `taken`, or of all if this is NULL. */
static void begin(
	const struct fltrain_shared *shared, const struct version *version, const struct gradient *const *taken)
{
	struct running_mean *mean = shared->running_mean;
	*mean = (struct running_mean){.version = taken == NULL ? version : NULL, .sum = mean->sum, .row = mean->row};
	memset(mean->sum, 0, shared->n_numbers * sizeof(*mean->sum));
	for (uint32_t seat = 0; seat < shared->n_seats; seat++) {
		if (taken == NULL || taken[seat] != NULL) {
			mean->total_weight += weight_at(shared, version, seat);
		}
	}
}

static void compute_and_add(const struct fltrain_shared *shared, uint32_t seat, struct summed_gradient *out)
{
	const struct running_mean *mean = shared->running_mean;
	const uint32_t client = trainer_at(out->version, seat), n = shared->n_numbers;
	const float share = (float)(weight_at(shared, out->version, seat) / mean->total_weight);
	worker_compute_single(&(struct worker){0}, shared, client, shared->seed, out->version, &shared->data.shards[client],
		NULL, mean->row, mean->row);
	out->gradient.digest = gradient_digest(mean->row, n);
	out->is_finite = true;
	for (uint32_t k = 0; k < n; k += PART_NUMBERS) {
		const uint32_t width = n - k < PART_NUMBERS ? n - k : PART_NUMBERS;
		kernels_single()->add_multiple(mean->sum + k, mean->sum + k, share, mean->row + k, width);
		out->is_finite &= kernels_single()->are_finite(mean->row + k, width);
	}
}

void running_mean_add(
	const struct fltrain_shared *shared, const struct version *version, uint32_t seat, struct summed_gradient *out)
{
	struct running_mean *mean = shared->running_mean;
	if (seat == 0) {
		begin(shared, version, NULL);
	}
	if (version != mean->version || seat != mean->n_added++) {
		mean->version = NULL; /* a client submits again, through another relay */
	}
	out->version = version;
	compute_and_add(shared, seat, out);
}

const float *running_mean_of(
	const struct fltrain_shared *shared, const struct version *before, const struct gradient *const *taken)
{
	const struct running_mean *mean = shared->running_mean;
	bool is_ready = mean->n_added == shared->n_seats;
	for (uint32_t seat = 0; seat < shared->n_seats && is_ready; seat++) {
		is_ready = taken[seat] != NULL && ((const struct summed_gradient *)taken[seat])->version == mean->version;
	}
	if (is_ready) {
		return mean->sum;
	}
	begin(shared, before, taken);
	for (uint32_t seat = 0; seat < shared->n_seats; seat++) {
		if (taken[seat] != NULL) {
			struct summed_gradient again = *(const struct summed_gradient *)taken[seat];
			compute_and_add(shared, seat, &again);
			assert(again.gradient.digest == taken[seat]->digest);
		}
	}
	return mean->sum;
}
