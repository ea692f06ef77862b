/* See late_gradients.h. */
#include "late_gradients.h"

/* The fraction of the backlog that a round takes. This gives the backlog the same memory as the momentum of 0.9. */
#define BACKLOG_TAKEN .1

/* A user's rule may have a state, so it must not see a round twice. */
static bool spreads(const struct fltrain_shared *shared)
{
	const struct fltrain *settings = shared->settings;
	return settings->common.has_grace && fltrain_awaits_fresh(settings) && settings->stale_power == 0 &&
		settings->optimiser != OPTIMISER_SGD && !aggregator_uses_context(&shared->aggregator);
}

const struct gradient *const *late_gradients_omit(const struct fltrain_shared *shared, const struct version *version,
	const struct gradient *const *taken, struct arena *scratch)
{
	if (!spreads(shared)) {
		return NULL;
	}
	const struct gradient **fresh = arena_array(scratch, const struct gradient *, shared->n_seats);
	bool has_late = false;
	for (uint32_t i = 0; i < shared->n_seats; i++) {
		const bool is_late = taken[i] != NULL && version->origins[i] != version->number;
		fresh[i] = is_late ? NULL : taken[i];
		has_late |= is_late;
	}
	return has_late ? fresh : NULL;
}

const double *late_gradients_spread(
	struct fltrain_shared *shared, struct version *version, const double *fresh, struct arena *scratch)
{
	const double *old = version->before->backlog;
	if (fresh == NULL && old == NULL) {
		return version->aggregate;
	}
	if (fresh == NULL) {
		fresh = version->aggregate;
	}
	double *backlog = recycling_take(shared->backlogs), *gradient = arena_array(scratch, double, shared->n_numbers);
	for (uint32_t k = 0; k < shared->n_numbers; k++) {
		const double owed = (old == NULL ? 0 : old[k]) + (version->aggregate[k] - fresh[k]);
		gradient[k] = fresh[k] + BACKLOG_TAKEN * owed;
		backlog[k] = (1 - BACKLOG_TAKEN) * owed;
	}
	version->backlog = backlog;
	return gradient;
}
