/* See stranded_validators.h. */
#include "stranded_validators.h"

#include "workloads/outside.h"

void stranded_see_command(
	struct fl_nodes *training, uint32_t node, const struct command *command, const struct effect *effect)
{
	struct fl_node *own = &training->nodes[node];
	if (command->kind == FL_ATTEST && command->sender == node) {
		own->n_attesting--;
	}
	if (effect->reject == FL_EARLY && command->subject > own->n_closed &&
		(own->first_discarded == 0 || command->subject < own->first_discarded)) {
		own->first_discarded = (uint32_t)command->subject;
	}
}

bool stranded_lacked_lookahead(const struct fl_nodes *training)
{
	for (uint32_t i = 0; i < training->shared->n_validators; i++) {
		const struct fl_node *own = &training->nodes[i];
		if (own->first_discarded > 0 && own->first_discarded <= own->n_closed) {
			return true;
		}
	}
	return false;
}

/* The last round that a validator can reach if it is stranded in this one. */
static uint32_t last_reachable(const struct fl_nodes *training, uint32_t round)
{
	return round + (uint32_t)training->shared->settings->lookahead + 1 + FRUITLESS_MAX;
}

/* The validators that may still send an attestation for an earlier round. */
static uint32_t n_attesters_before(const struct outside *outside, const struct fl_nodes *training, uint32_t round)
{
	uint32_t n = 0;
	for (uint32_t i = 0; i < training->shared->n_validators; i++) {
		const struct fl_node *own = &training->nodes[i];
		const bool still_downloads = own->held_blobs != NULL && own->settling < round;
		const bool may_attest = own->n_closed < round || still_downloads || own->n_attesting > 0;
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
			assert(round <= last_reachable(training, lag->round));
			continue;
		}
		if (last_reachable(training, round) >= training->n_rounds || outside->retention->stays_down(outside, i)) {
			continue;
		}
		if (lag->is_left_behind && lag->round == round) {
			lag->is_stranded = lag->since < outside->retention->delivered_before(outside);
		} else if (n_attesters_before(outside, training, last_reachable(training, round)) <= n_liars(shared)) {
			*lag = (struct fl_lag){.is_left_behind = true, .round = round, .since = outside_now(outside)};
		}
	}
}

bool stranded_may_reach(const struct fl_nodes *training, uint64_t first, uint64_t last)
{
	for (uint32_t i = 0; i < training->shared->n_validators; i++) {
		const struct fl_lag *lag = &training->nodes[i].lag;
		if (lag->is_stranded && first <= last_reachable(training, lag->round) && last >= lag->round) {
			return true;
		}
	}
	return false;
}
