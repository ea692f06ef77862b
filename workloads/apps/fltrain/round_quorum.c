/* The gradients that a round waits for: its quorum, and with `quorum: auto` those of all nodes that have not fallen silent. */
#include "session_state.h"

#include "workloads/outside.h"

#define MISSES_EXCUSED \
	2 /* rounds in which no gradient of a node arrives, after which the next ones do not wait for it */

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

static bool has_quorum(const struct fltrain_shared *shared, const struct session *session)
{
	const uint32_t n = fltrain_awaits_fresh(shared->settings) ? session->n_fresh : session->n_rows;
	return n > 0 && n >= n_wanted(shared, session) && satisfies_rules(shared, session, n);
}

static bool awaits_node(const struct fltrain_shared *shared, const struct session *session, uint32_t node)
{
	const bool keeps_up = session->heard[node] + MISSES_EXCUSED > session->version->number;
	return keeps_up && session->stakes[node] != 0 && fltrain_expects(shared, session->version, node) &&
		!fills_quorum(shared, session, node);
}

bool round_is_complete(const struct fltrain_shared *shared, const struct session *session)
{
	if (!has_quorum(shared, session)) {
		return false;
	}
	for (uint32_t i = 0; shared->settings->common.has_grace && i < shared->n_validators; i++) {
		if (awaits_node(shared, session, i)) {
			return false;
		}
	}
	return true;
}

bool round_can_go_on(const struct fltrain_shared *shared, const struct session *session)
{
	const struct workload_common *common = &shared->settings->common;
	if (!common->has_grace || session->phase != PHASE_TRAINING) {
		return false;
	}
	if (!session->settling && has_quorum(shared, session)) {
		return true;
	}
	if (shared->committee != NULL) {
		return false;
	}
	if (session->settling) {
		return 2 * session->n_attested > shared->n_validators;
	}
	const uint32_t n = fltrain_awaits_fresh(shared->settings) ? session->n_fresh : session->n_rows;
	return 2 * n > shared->n_members && n >= aggregator_n_least(&shared->aggregator, common->auto_faulty) &&
		satisfies_rules(shared, session, n);
}

/* Does the round lack this node's gradient or, while it is settling, this validator's attestation? */
static bool lacks(const struct fltrain_shared *shared, const struct session *session, uint32_t node)
{
	if (session->settling) {
		return (session->attested[node / 64] >> (node % 64) & 1) == 0;
	}
	return fltrain_expects(shared, session->version, node) && !fills_quorum(shared, session, node);
}

bool round_lacks_only_the_down(
	const struct fltrain_shared *shared, const struct session *session, const struct outside *outside)
{
	if (!round_can_go_on(shared, session)) {
		return false;
	}
	const bool needs_any = session->settling || !has_quorum(shared, session);
	for (uint32_t i = 0; i < shared->n_validators; i++) {
		const bool is_awaited = needs_any ? lacks(shared, session, i) : awaits_node(shared, session, i);
		if (is_awaited && outside_alive(outside, i)) {
			return false;
		}
	}
	return true;
}
