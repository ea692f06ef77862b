/* See rule_work.h.
 *
 * A validator spends no CPU time on items that were decided while it was down, paused, cut off or not a member. It
 * receives their decisions as if from a snapshot.
 *
 * If a decision is rolled back, as can happen under `eventual` or `nakamoto`, the validator pays again when it
 * repeats the decision.
 *
 * Scoring and aggregation are free when the attack `adaptive` tries out candidate values, when synod measures
 * `shift` or `kpi.worst`, and when a validator disputes a decision. */
#include "rule_work.h"

#include "clients/clients.h"
#include "environment.h"
#include "clients/item_arrivals.h"
#include "measure/measure.h"
#include "trace/critical_path.h"
#include "watch/members.h"

#include "base/facts.h"
#include "scenarios/machines.h"
#include "workloads/prediction.h"
#include "workloads/rules.h"

#define SERVER 0

/* A validator has closed an item, and waits for the decision. */
struct waiter {
	struct decision_order order;
	struct outside *outside;
	uint32_t validator;
	sim_time closed_at;
	struct waiter *next;
};

/* The server's work on one item. */
struct server_job {
	bool has_begun, has_ended;
	sim_time begun_at, took_ns;
	struct waiter *waiters;
};

struct rule_work {
	bool has_server;
	struct server_job *jobs; /* by item */
	size_t jobs_capacity;
	struct waiter *free;
	uint32_t n_closed;  /* 1 + the latest item that a validator has closed */
	uint32_t *n_missed; /* by voter: the same for the latest one that closed without it; NULL: there is no common log */
	double n_calls, n_reports;
};

static struct rule_work *rule_work_of(const struct lab *lab)
{
	return environment_around(lab->environment)->rule_work;
}

void rule_work_start(struct lab *lab)
{
	if (scenario_rules_ns(lab->scenario, 1) == 0) {
		return;
	}
	struct rule_work *work = arena_new(&lab->world.arena, struct rule_work);
	work->has_server = plugin_declares(&lab->scenario->protocol, "offers a single server");
	if (lab->protocol->ordered) {
		work->n_missed = arena_array(&lab->world.arena, uint32_t, lab->n_fixed_voters);
	}
	environment_around(lab->environment)->rule_work = work;
	lab->environment->rules_take_time = true;
}

/* A slow validator makes progress with each decision, also if it answers only some items. A run that has all its answers
 * still waits for the other validators' decisions, since their time counts. */
static void on_decided(void *context, uint32_t validator, uint64_t unused)
{
	struct waiter *ended = context;
	const struct waiter waiter = *ended;
	struct lab *lab = waiter.outside->host;
	ended->next = rule_work_of(lab)->free;
	rule_work_of(lab)->free = ended;
	waiter.order.done(waiter.outside, waiter.outside->state, validator, waiter.order.what);
	if (lab->world.stopped) {
		return;
	}
	note_progress(lab);
	if (lab->ending.phase == PHASE_DRAINING) {
		check_completion(lab);
	}
}

void rule_work_add(struct lab *lab, uint32_t validator, enum work_rank rank, struct work_order order)
{
	order.cost_ns *= scenario_slowdown_of(lab->scenario, validator);
	model_work_add(&lab->world, validator, rank, order);
}

static void add_work(struct lab *lab, struct waiter *waiter, double cost_ns)
{
	rule_work_add(lab, waiter->validator, WORK_DECISION, (struct work_order){cost_ns, on_decided, waiter});
}

/* --- A single server computes for all --- */

/* A follower's own queue knows whether it is down or suspended. The server's queue already holds later items. */
static void on_told(struct world *world, void *context, uint64_t unused)
{
	struct waiter *waiter = context;
	if (waiter->validator == SERVER) {
		on_decided(waiter, SERVER, 0);
	} else {
		add_work(waiter->outside->host, waiter, 0);
	}
}

/* The server's update has left at once, but a real one would have waited for the decision. So it counts that much later. */
static void tell_waiters(struct lab *lab, struct server_job *job)
{
	for (; job->has_ended && job->waiters != NULL; job->waiters = job->waiters->next) {
		world_call_at(&lab->world, sim_time_add(job->waiters->closed_at, job->took_ns), on_told, job->waiters, 0);
	}
}

static void on_served(void *context, uint32_t server, uint64_t item)
{
	struct lab *lab = context;
	struct server_job *job = &rule_work_of(lab)->jobs[item];
	job->has_ended = true;
	job->took_ns = lab->world.now - job->begun_at;
	tell_waiters(lab, job);
}

static void ask_server(struct lab *lab, struct waiter *waiter, double cost_ns)
{
	struct rule_work *work = rule_work_of(lab);
	const size_t item = waiter->order.item, n_jobs = work->jobs_capacity;
	work->jobs = arena_grow(&lab->world.arena, work->jobs, sizeof(*work->jobs), n_jobs, item + 1, &work->jobs_capacity);
	for (size_t i = n_jobs; i < work->jobs_capacity; i++) {
		work->jobs[i] = (struct server_job){0};
	}
	struct server_job *job = &work->jobs[item];
	if (!job->has_begun) {
		*job = (struct server_job){.has_begun = true, .begun_at = lab->world.now};
		rule_work_add(lab, SERVER, WORK_DECISION, (struct work_order){cost_ns, on_served, lab, item});
	}
	waiter->next = job->waiters;
	job->waiters = waiter;
	tell_waiters(lab, job);
}

/* --- Each voter computes for itself --- */

/* Has the item closed while the validator was down, suspended, cut off or no member, and is it answered? The validator then
 * takes the decision as from a snapshot. O(voters) for the first closing of an item. */
static bool catches_up(struct lab *lab, uint32_t validator, uint32_t item)
{
	struct rule_work *work = rule_work_of(lab);
	if (work->n_missed == NULL) {
		return false;
	}
	for (uint32_t i = 0; item >= work->n_closed && i < lab->n_fixed_voters; i++) {
		if (failover_is_out(&lab->world, i) || (lab->members && !is_member(lab, i))) {
			work->n_missed[i] = item + 1;
		}
	}
	work->n_closed = item < work->n_closed ? work->n_closed : item + 1;
	return item < work->n_missed[validator] && item_of(lab, item)->accepted;
}

void rule_work_decide(struct outside *outside, uint32_t validator, const struct decision_order *order)
{
	struct lab *lab = outside->host;
	struct rule_work *work = rule_work_of(lab);
	assert(validator < lab->n_fixed_voters);
	struct waiter *waiter = work->free != NULL ? work->free : arena_new(&lab->world.arena, struct waiter);
	work->free = waiter->next;
	*waiter = (struct waiter){*order, outside, validator, lab->world.now};
	if (!item_of(lab, order->item)->accepted) { /* the instance may be discarded before the decision is known */
		item_note_proposer(lab, item_of(lab, order->item), order->instance);
	}
	work->n_calls++;
	work->n_reports += order->n_reports;
	if (trace_paths(lab) != NULL) {
		paths_add_closing(trace_paths(lab), validator, order->item);
	}
	const double cost_ns = order->n_reports == 0 ? 0 : scenario_rules_ns(lab->scenario, order->n_reports);
	if (work->has_server) {
		ask_server(lab, waiter, cost_ns);
	} else {
		add_work(lab, waiter, catches_up(lab, validator, order->item) ? 0 : cost_ns);
	}
}

/* --- Results --- */

static void enter_share(struct lab *lab, const char *key, double share)
{
	if (share > 0) {
		outside_bound(lab->environment, key, DEED_BUSY, share);
	}
}

static void enter_shares(struct lab *lab, uint32_t validator)
{
	const struct scenario *scenario = lab->scenario;
	const struct predictor_common *predictor = scenario->predictor.settings;
	const double predicting_ns = model_work_spent_ns(&lab->world, validator, WORK_PREDICTION);
	const double deciding_ns = model_work_spent_ns(&lab->world, validator, WORK_DECISION);
	const double busy_ns = predicting_ns + deciding_ns + (double)world_protocol_busy_ns(&lab->world, validator);
	if (predicting_ns > 0 && predictor != NULL && predictor->cost_ns > 0) {
		enter_share(lab, "predictor.cost", predicting_ns / busy_ns);
	}
	if (deciding_ns == 0) {
		return;
	}
	const struct scorer_common *scorer = scenario->scorer.settings;
	const struct aggregator_common *aggregator = scenario->aggregator.settings;
	const double n_reports = rule_work_of(lab)->n_reports / rule_work_of(lab)->n_calls;
	const double share_of_ns = deciding_ns / busy_ns / scenario_rules_ns(scenario, n_reports);
	enter_share(lab, "scorer.cost", share_of_ns * (double)scorer->cost_ns);
	enter_share(lab, "scorer.cost_per_report", share_of_ns * (double)scorer->report_cost_ns * n_reports);
	enter_share(lab, "aggregator.cost", share_of_ns * (double)aggregator->cost_ns);
}

void rule_work_report(struct lab *lab, uint32_t busiest)
{
	enter_shares(lab, busiest);
	if (rule_work_of(lab) == NULL || lab->items->n_accepted == 0) {
		return;
	}
	if (rule_work_of(lab)->n_calls == 0) {
		note_list_put(&lab->measure->findings.notes, NOTE("unpaid-rules"));
	}
}
