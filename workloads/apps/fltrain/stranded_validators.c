/* See stranded_validators.h. */
#include "stranded_validators.h"

#include "workloads/outside.h"

#define REACH (AHEAD_MAX + 1 + FRUITLESS_MAX) /* a stranded validator closes at most so many further rounds */

/* The validators that may still send an attestation for an earlier round. */
static uint32_t n_attesters_before(const struct outside *outside, const struct fl_nodes *training, uint32_t round)
{
	uint32_t n = 0;
	for (uint32_t i = 0; i < training->shared->n_validators; i++) {
		const bool may_attest = training->nodes[i].n_closed < round || training->nodes[i].n_attesting > 0;
		n += may_attest && !outside->retention->stays_down(outside, i);
	}
	return n;
}

void stranded_find(struct outside *outside, struct fl_nodes *training)
{
	const struct fltrain_shared *shared = training->shared;
	if (!outside->replicas_differ || shared->settings->server == SERVER_PLAIN || shared->settings->answers.may_fail) {
		return;
	}
	for (uint32_t i = 0; i < shared->n_validators; i++) {
		struct fl_lag *lag = &training->nodes[i].lag;
		const uint32_t round = training->nodes[i].n_closed;
		if (lag->is_stranded) {
			assert(round <= lag->round + REACH);
			continue;
		}
		if (round + REACH >= training->n_rounds || outside->retention->stays_down(outside, i)) {
			continue;
		}
		if (lag->is_left_behind && lag->round == round) {
			lag->is_stranded = lag->since < outside->retention->delivered_before(outside);
		} else if (n_attesters_before(outside, training, round + REACH) <= n_liars(shared)) {
			*lag = (struct fl_lag){.is_left_behind = true, .round = round, .since = outside_now(outside)};
		}
	}
}

bool stranded_may_reach(const struct fl_nodes *training, uint64_t first, uint64_t last)
{
	for (uint32_t i = 0; i < training->shared->n_validators; i++) {
		const struct fl_lag *lag = &training->nodes[i].lag;
		if (lag->is_stranded && first <= lag->round + REACH && last >= lag->round) {
			return true;
		}
	}
	return false;
}
