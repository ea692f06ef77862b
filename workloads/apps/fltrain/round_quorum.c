/* The gradients that a round waits for: its quorum, and during a grace period those of all nodes that keep up. */
#include "session_state.h"

/* Rounds without a node's gradient, after which the next ones do not wait for it. If the grace period is lengthened for slow
 * nodes, they are awaited for as long as their gradients count. */
#define MISSES_EXCUSED 2

/* The number of gradients in a quorum. A share refers to the registered nodes that train. */
static uint32_t n_wanted(const struct fltrain_shared *shared, const struct session *session)
{
	double share = shared->settings->share.used;
	uint32_t n = session->n_registered;
	for (uint32_t i = 0; share > 0 && shared->committee != NULL && i < shared->n_validators; i++) {
		n -= session->stakes[i] != 0 && is_in_committee(session->version, i);
	}
	return share > 0 ? quorum_of_share(share, n) : shared->quorum;
}

/* Does the collecting round have a gradient of this node that counts towards its quorum? */
static bool fills_quorum(const struct fltrain_shared *shared, const struct session *session, uint32_t node)
{
	if (fltrain_awaits_fresh(shared->settings)) {
		return session->latest[node] == session->version->number + 1;
	}
	return session->rows[node] != NULL;
}

/* Do these n gradients of the round have what the rules wait for beside their number? */
static bool satisfies_rules(const struct fltrain_shared *shared, const struct session *session, uint32_t n)
{
	double total = 0, stake = 0;
	uint32_t n_members = 0;
	for (uint32_t i = 0; i < shared->n_validators && shared->awaits != 0; i++) {
		if (fltrain_expects(shared, session->version, i)) {
			n_members++;
			total += stake_of(&shared->stakes, i);
			stake += fills_quorum(shared, session, i) ? stake_of(&shared->stakes, i) : 0;
		}
	}
	return (shared->awaits & AWAITS_ALL) != 0 ? n == n_members : stake >= quorum_stake(shared->awaits, total);
}

bool round_has_quorum(const struct fltrain_shared *shared, const struct session *session)
{
	const uint32_t n = fltrain_awaits_fresh(shared->settings) ? session->n_fresh : session->n_rows;
	return n > 0 && n >= n_wanted(shared, session) && satisfies_rules(shared, session, n);
}

static bool awaits_node(const struct fltrain_shared *shared, const struct session *session, uint32_t node)
{
	const struct fltrain *settings = shared->settings;
	const int64_t n_misses = settings->stragglers_ns > 0 ? settings->age_max : MISSES_EXCUSED;
	const bool keeps_up = session->latest[node] + n_misses > session->version->number;
	return keeps_up && session->stakes[node] != 0 && fltrain_expects(shared, session->version, node) &&
		!fills_quorum(shared, session, node);
}

bool round_is_complete(const struct fltrain_shared *shared, const struct session *session)
{
	if (!round_has_quorum(shared, session)) {
		return false;
	}
	for (uint32_t i = 0; shared->settings->common.has_grace && i < shared->n_validators; i++) {
		if (awaits_node(shared, session, i)) {
			return false;
		}
	}
	return true;
}

bool round_has_majority(const struct fltrain_shared *shared, const struct session *session)
{
	const struct workload_common *common = &shared->settings->common;
	if (!common->has_grace || shared->committee != NULL || session->phase != PHASE_TRAINING) {
		return false;
	}
	if (session->settling) {
		return 2 * session->n_attested > shared->n_validators;
	}
	const uint32_t n = fltrain_awaits_fresh(shared->settings) ? session->n_fresh : session->n_rows;
	return 2 * n > shared->n_members && n >= aggregator_n_least(&shared->aggregator, common->auto_faulty) &&
		satisfies_rules(shared, session, n);
}

bool round_lacks(const struct fltrain_shared *shared, const struct session *session, uint32_t node)
{
	if (session->settling) {
		return (session->attested[node / 64] >> (node % 64) & 1) == 0;
	}
	return fltrain_expects(shared, session->version, node) && !fills_quorum(shared, session, node);
}
