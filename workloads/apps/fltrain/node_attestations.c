/* A validator downloads the gradients of a round, and attests which ones it holds. A committee's member adds its scores. */
#include "committee.h"
#include "node_jobs.h"
#include "stale_weights.h"

static void download(struct outside *outside, struct fl_nodes *training, uint32_t node)
{
	const struct session *session = session_of(outside, node);
	struct fl_node *own = &training->nodes[node];
	uint32_t n = training->shared->n_seats;
	sim_time now = outside_now(outside), last = now;
	if (session->version->number >= training->n_rounds) {
		return; /* waiting gradients have filled a round beyond the run's items */
	}
	if (own->n_aggregating > 0) {
		return; /* otherwise late gradients would close rounds faster than the validators aggregate them */
	}
	if (session->phase != PHASE_TRAINING || !outside_alive(outside, node) ||
		(session->attested[node / 64] >> (node % 64) & 1) != 0) {
		return;
	}
	own->n_scored = is_in_committee(session->version, node) ? session->n_rows : 0;
	const size_t n_words = n / 64 + 1, for_ballot = own->n_scored > 0 ? n * sizeof(struct member_score) : 0;
	own->held_blobs = arena_alloc(outside_arena(outside), n_words * sizeof(uint64_t) + for_ballot);
	own->settling = session->version->number;
	own->n_lacking = 0;
	for (uint32_t i = 0; i < n; i++) {
		const struct gradient *gradient = session->rows[i];
		if (gradient == NULL) {
			continue;
		}
		if (!can_fetch(training->shared, gradient, i, node)) {
			own->n_lacking++;
			continue;
		}
		const bool is_own = i == node && training->clients == NULL;
		sim_time done = is_own ? now : store_get(&training->store, now, gradient->digest, gradient->bytes);
		last = done > last ? done : last;
		own->held_blobs[i / 64] |= UINT64_C(1) << (i % 64);
	}
	if (own->n_scored > 0) {
		struct arena scratch = {0};
		const struct gradient *const *updates = stale_weights_apply(
			training->shared, session->version, session->rows, session->origins, &scratch);
		committee_score(training->shared, session->version, node, updates, (void *)(own->held_blobs + n_words));
		arena_finish(&scratch);
		const sim_time testing_ns = (own->n_scored - own->n_lacking) * training->shared->committee->compute_ns;
		outside->findings->training_s += sim_time_to_s(testing_ns);
		last = sim_time_add(last, testing_ns);
	}
	outside_timer(outside, &nodes_timers[NODES_TIMER_FETCHED], last, nodes_subject(++own->n_fetched, node));
}

void attester_download(struct outside *outside, struct fl_nodes *training, uint32_t node)
{
	if (session_of(outside, node)->settling) {
		download(outside, training, node);
	}
}

void attester_fetch(struct outside *outside, struct fl_nodes *training, uint32_t node)
{
	training->nodes[node].downloads = true;
	nodes_transfer_soon(outside, training);
}

static void submit(struct outside *outside, struct fl_nodes *training, uint32_t node, uint32_t round,
	const uint64_t *held_blobs, uint32_t n_scored)
{
	const struct command command = {
		.kind = FL_ATTEST,
		.subject = round,
		.argument = {.integer = {n_scored > 0, 0}},
		.body = held_blobs,
		.n_body = training->shared->n_seats / 64 + 1,
		.bytes = training->shared->n_seats / 8 + 1 + n_scored * SCORE_BYTES,
	};
	training->nodes[node].n_attesting++;
	nodes_submit(outside, training, node, command);
}

void attester_submit(struct outside *outside, struct fl_nodes *training, uint32_t node)
{
	struct fl_node *own = &training->nodes[node];
	const uint64_t *held_blobs = own->held_blobs;
	own->held_blobs = NULL;
	submit(outside, training, node, own->settling, held_blobs, own->n_scored);
}

/* Without a common log, the others may attest while this validator still waits for gradients, so that its round closes before it
 * has attested. It attests all the same, because another validator may have lost an attestation, and would then wait for
 * its `patience`. */
void attester_see_closing(
	struct outside *outside, struct fl_nodes *training, uint32_t node, const struct session *session)
{
	const struct fltrain_shared *shared = training->shared;
	const struct fl_node *own = &training->nodes[node];
	if (!outside->replicas_differ || !shared->settings->common.has_grace || shared->settings->server == SERVER_PLAIN) {
		return;
	}
	const struct version *made = session->version;
	for (uint32_t e = 0; e < session->n_events; e++) {
		if (session->events[e].kind != EVENT_CLOSED) {
			continue;
		}
		if (own->n_fetched == 0 || own->settling < made->before->number) {
			uint64_t *held_blobs = arena_array(outside_arena(outside), uint64_t, shared->n_seats / 64 + 1);
			for (uint32_t i = 0; i < shared->n_seats; i++) {
				const bool holds = made->rows[i] != NULL && can_fetch(shared, made->rows[i], i, node);
				held_blobs[i / 64] |= (uint64_t)holds << (i % 64);
			}
			submit(outside, training, node, made->before->number, held_blobs, 0);
		}
		made = made->before;
	}
}
