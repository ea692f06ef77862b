/* See needed_validators.h. The validators are left out from the busiest down, until a quorum, a reply or the leader is missing. */
#include "needed_validators.h"

#include "clients/clients.h"
#include "clients/item_arrivals.h"
#include "measure/measure.h"
#include "membership/membership.h"
#include "replicas/replicas.h"
#include "clients/stragglers.h"
#include "watch/members.h"
#include "watch/reachable_quorum.h"
#include "watch/watch.h"

#include "base/facts.h"
#include "engine/model_work.h"
#include "lab/bottleneck.h"

#include <math.h>
#include <string.h>

#define BUSY_NAMED .01 /* a validator that is less busy says nothing about the capacity */

static double busy_share(const struct lab *lab, uint32_t validator)
{
	const struct spent_by spent = spent_by(lab, validator);
	return fmax(spent.processor_share, spent.card_share);
}

static bool is_voter(const struct lab *lab, uint32_t validator)
{
	return validator < lab->n_fixed_voters && (!lab->members || is_member(lab, validator));
}

/* A leader that took over after the last answer has carried none of the load. Without heartbeats, this happens as soon as
 * the load ends. */
static uint32_t serving_leader(const struct lab *lab)
{
	const struct watch *watch = lab->watch;
	const bool came_late = lab->items->n_accepted > 0 && watch->terms.led_since > lab->items->last_acceptance;
	return came_late ? watch->terms.earlier_leader : watch->leader;
}

/* If the voters take turns, the others wait for each one that keeps up with the log. They do not wait for its models. */
static bool leads(const struct lab *lab, uint32_t voter)
{
	const enum client_policy policy = lab->protocol->client;
	if (policy == CLIENT_TO_ALL || policy == CLIENT_HINTED || policy == CLIENT_COORDINATOR) {
		return voter == serving_leader(lab) || serving_leader(lab) == NODE_NONE;
	}
	const struct spent_by spent = spent_by(lab, voter);
	const bool runs_models = 2 * world_protocol_busy_ns(&lab->world, voter) < world_busy_ns(&lab->world, voter);
	return !stragglers_lags(lab, voter) && (spent.card_share > spent.processor_share || !runs_models);
}

static bool has_common_log(const struct lab *lab)
{
	return lab->protocol->ordered && !lab->replicas->revocable;
}

/* Only the gateway of a straggler takes the replies of others. Without a final common log, each gateway waits for all work of
 * its voter but the predictions. */
static bool is_awaited(const struct lab *lab, uint32_t voter)
{
	if (has_common_log(lab)) {
		return leads(lab, voter) || (!lab->app->has_clients && !stragglers_may_include(lab->environment, voter));
	}
	const struct spent_by spent = spent_by(lab, voter);
	const double predicting_ns = model_work_spent_ns(&lab->world, voter, WORK_PREDICTION);
	return spent.card_share > spent.processor_share || 2 * predicting_ns <= (double)world_busy_ns(&lab->world, voter);
}

/* The protocol interrupts the scorer and the aggregator, so a voter that they keep busy still votes in time. */
static bool still_votes(const struct lab *lab, uint32_t validator)
{
	const double deciding_ns = model_work_spent_ns(&lab->world, validator, WORK_DECISION);
	return has_common_log(lab) && lab->world.nodes[validator].alive && !stragglers_lags(lab, validator) &&
		spent_by(lab, validator).card_share < BUSY_QUEUE &&
		2 * deciding_ns > (double)world_busy_ns(&lab->world, validator);
}

/* A validator's own reports do not wait behind the messages that it receives. If its CPU is the busy part, and the run keeps
 * up with its arrivals, they have come in time. */
static bool still_reports(const struct lab *lab, uint32_t validator)
{
	return lab->world.nodes[validator].alive && spent_by(lab, validator).card_share < BUSY_QUEUE && is_open_loop(lab) &&
		lab->measure->left.cause == CAUSE_NONE;
}

/* The validators that are up, and not left out yet. */
struct rest {
	bool *is_out;
	uint64_t *voting;
	uint32_t n_reporting, n_replying, n_missing_voters;
};

static void leave_out(const struct lab *lab, struct rest *rest, uint32_t validator)
{
	if (rest->is_out[validator]) {
		return;
	}
	const bool votes = is_voter(lab, validator) && still_votes(lab, validator);
	rest->is_out[validator] = true;
	rest->n_replying -= is_voter(lab, validator);
	/* Decisions interrupt predictions, unless these cost nothing. */
	rest->n_reporting -= !(votes || still_reports(lab, validator)) ||
		model_work_spent_ns(&lab->world, validator, WORK_PREDICTION) > 0;
	if (!votes) {
		rest->voting[validator / 64] &= ~(UINT64_C(1) << validator % 64);
		rest->n_missing_voters += is_voter(lab, validator);
	}
}

static bool forms_quorums(const struct lab *lab, const struct rest *rest)
{
	if (rest->n_reporting == 0 || (lab->app->predicted && rest->n_reporting < lab->common->quorum)) {
		return false;
	}
	if (!has_common_log(lab)) {
		return true;
	}
	if (rest->n_replying <= (lab->protocol->byzantine ? current_faulty(lab) : 0)) {
		return false;
	}
	if (quorums_are_weighted(lab)) {
		return is_quorum(lab, &lab->world.nodes[0], rest->voting);
	}
	return lab->protocol->client == CLIENT_COORDINATOR || rest->n_missing_voters <= current_faulty(lab);
}

static uint32_t busiest_needed(struct lab *lab, uint32_t busiest)
{
	const uint32_t n = lab->world.n_validators;
	struct arena *arena = &lab->world.arena;
	struct rest rest = {arena_array(arena, bool, n), arena_array(arena, uint64_t, set_words(lab)), .n_reporting = n};
	for (uint32_t i = 0; i < n; i++) {
		rest.voting[i / 64] |= UINT64_C(1) << i % 64;
		rest.n_replying += is_voter(lab, i);
		if (!lab->world.nodes[i].alive) {
			leave_out(lab, &rest, i);
		}
	}
	for (uint32_t next = busiest;;) {
		leave_out(lab, &rest, next);
		if (!forms_quorums(lab, &rest) || (is_voter(lab, next) && is_awaited(lab, next))) {
			return next;
		}
		for (uint32_t i = 0; i < n; i++) {
			if (!rest.is_out[i] && (rest.is_out[next] || busy_share(lab, i) > busy_share(lab, next))) {
				next = i;
			}
		}
	}
}

uint32_t needed_validators_report(struct lab *lab, uint32_t busiest)
{
	const bool awaits_all = scenario_trains(lab->scenario) && lab->common->has_grace; /* `quorum: auto` */
	if (awaits_all || plugin_declares(&lab->scenario->protocol, "offers an exchange") ||
		busy_share(lab, busiest) < BUSY_QUEUE || !stragglers_may_be_among(lab->scenario, lab->world.n_validators)) {
		return busiest;
	}
	const uint32_t needed = busiest_needed(lab, busiest);
	if (needed != busiest) {
		const struct spent_by spent = spent_by(lab, needed);
		struct note_record note = NOTE_ON("busiest_validator processor_busy card_busy", "bottleneck",
			PHRASE("validator %u is the busiest, but it does not limit", busiest), "",
			", because the others can form a quorum without it",
			PHRASE("It may fall ever further behind, and it adds latency if it leads%s",
				busy_share(lab, needed) < BUSY_NAMED
					? ""
					: PHRASE(". To judge the spare capacity, look at validator %u instead. "
							 "It is needed for a quorum, and is busy %.0f %% of the time",
						  needed, 100 * busy_share(lab, needed))));
		const size_t at = strlen(note.words);
		snprintf(note.words + at, sizeof(note.words) - at, NEEDED_LOAD_WORD "%u,%.4f,%.4f", needed,
			spent.processor_share, spent.card_share);
		note_list_put(&lab->measure->findings.notes, note);
	}
	return needed;
}
