/* An outage is a period in which requests or transactions wait and none is answered, less an allowance for the usual waits.
 *
 * It times transactions and not items, since an item such as a job may take long by design. Only the part of a wait beyond the
 * allowance counts, so that the KPI has no cliff.
 *
 * The KPI has no value where this definition could be far off:
 *
 * - An outage of 5 % of the run could hide in the allowance, and in the time after a fault in which no request
 *   waits. Use a longer run or a higher load.
 * - The run is disturbed from its start, and a full batch takes longer to send and execute than the allowance.
 * - The run's items have halted although other transactions are still answered, or the workload has no transactions,
 *   as under `exchange`. */
#include "base/time_order.h"
#include "clients/item_arrivals.h"
#include "kpis.h"
#include "measure.h"
#include "outages.h"
#include "protocols/questions.h"
#include "scenarios/run_length.h"
#include "watch/watch.h"

#include <math.h>

/* We chose these numbers. */
#define ALLOWED_DELAYS 10               /* as in the default `client_timeout` */
#define ALLOWANCE_MIN_NS (100 * SIM_MS) /* below the election timeouts of real systems */
#define HIDDEN_MAX .05                  /* the fraction of a run for which an outage may go unnoticed */

struct availability {
	sim_time *unanswered_since; /* by sender: its first request since its last answer; SIM_NEVER: none */
	sim_time first_request;     /* SIM_NEVER: none */
	sim_time waiting_since;     /* the first request since the last answer; SIM_NEVER: none */
	sim_time last_answer;       /* SIM_NEVER: none */
	sim_time newest_answered;   /* the latest time at which an answered request was sent */
	sim_time longest_healthy;   /* the longest wait before the first disturbance */
	sim_time longest_unwatched; /* the longest time after the start of a fault in which no request tested the service */
	sim_time down;              /* the sum of the outages that have ended */
};

void availability_start(struct lab *lab)
{
	struct availability *state = lab->measure->availability = arena_new(&lab->world.arena, struct availability);
	state->first_request = state->waiting_since = state->last_answer = SIM_NEVER;
	state->unanswered_since = arena_array(&lab->world.arena, sim_time, lab->world.n_nodes);
	for (uint32_t i = 0; i < lab->world.n_nodes; i++) {
		state->unanswered_since[i] = SIM_NEVER;
	}
}

static bool is_disturbed(const struct lab *lab)
{
	const struct terms *terms = &lab->watch->terms;
	const struct network_settings *network = &lab->scenario->network;
	/* A transport repairs its losses without counting them. */
	const bool has_lost = network->loss > 0 && (network->transport.plugin != NULL || traffic_counts(lab).lost > 0);
	return terms->n_changes + terms->n_elections > 0 || has_lost || has_been_disturbed(lab);
}

static sim_time allowance_ns(const struct lab *lab)
{
	const struct shape *shape = &lab->scenario->shape;
	const double delays_ns = ALLOWED_DELAYS * ((double)shape->delay_p999_ns + (double)shape->round_ns);
	const double usual_ns = fmax(delays_ns, 2 * (double)lab->measure->availability->longest_healthy);
	return (sim_time)fmin(fmax(usual_ns + 1e9 * run_planned_wait_s(lab->scenario), ALLOWANCE_MIN_NS), 9e18);
}

/* Answers may follow the end of the load, but runs of equal length are to be measured over the same time. */
static sim_time within_load(const struct lab *lab, sim_time at)
{
	return earlier(at, earlier(lab->scenario->stop.time_ns, lab->scenario->stop.arrivals_ns));
}

/* The outage in the present wait, if that lasts until this time. */
static sim_time outage_until(const struct lab *lab, sim_time until)
{
	const sim_time wait_ns = within_load(lab, until) - within_load(lab, lab->measure->availability->waiting_since);
	return wait_ns > ALLOWANCE_MIN_NS ? later(wait_ns - allowance_ns(lab), 0) : 0;
}

/* The time until `until` for which the latest fault may have stopped the service unnoticed, because no request was waiting. */
static sim_time unwatched_until(const struct lab *lab, sim_time until)
{
	const struct availability *state = lab->measure->availability;
	const sim_time fault_ns = outages_last_start(lab->outages);
	if (state->waiting_since != SIM_NEVER || state->last_answer == SIM_NEVER || fault_ns <= state->newest_answered) {
		return 0;
	}
	return within_load(lab, until) - later(fault_ns, state->last_answer);
}

void availability_see_request(struct lab *lab, uint32_t sender)
{
	struct availability *state = lab->measure->availability;
	assert(sender < lab->world.n_nodes);
	sim_time *since = &state->unanswered_since[sender];
	*since = earlier(*since, lab->world.now);
	/* A sender that others have overtaken is cut off, so its waits say nothing about the service. */
	if (*since >= state->newest_answered && state->waiting_since == SIM_NEVER) {
		state->longest_unwatched = later(state->longest_unwatched, unwatched_until(lab, lab->world.now));
		state->waiting_since = lab->world.now;
		state->first_request = earlier(state->first_request, lab->world.now);
	}
}

void availability_see_answer(struct lab *lab, uint32_t sender, sim_time sent_at)
{
	struct availability *state = lab->measure->availability;
	const sim_time now = lab->world.now;
	if (sent_at >= state->newest_answered) {
		/* The request may have been waiting already at the last answer. */
		const sim_time since = state->last_answer == SIM_NEVER ? sent_at : later(sent_at, state->last_answer);
		state->waiting_since = earlier(state->waiting_since, since);
		state->newest_answered = sent_at;
	}
	if (now - state->waiting_since > state->longest_healthy && !is_disturbed(lab)) {
		state->longest_healthy = now - state->waiting_since;
	}
	state->down += outage_until(lab, now);
	state->last_answer = now;
	state->waiting_since = state->unanswered_since[sender] = SIM_NEVER;
}

/* The allowance must cover the sending and the execution of a batch, unless healthy waits were seen. An outage can hide in the allowance and in the
 * time without requests, so these must be short. */
static bool can_tell_outages(const struct lab *lab, sim_time end)
{
	const struct availability *state = lab->measure->availability;
	const sim_time allowed_ns = allowance_ns(lab);
	const struct node_costs *costs = &lab->scenario->node;
	const double each_ns = (double)costs->receive_ns + (double)costs->verify_client_ns + (double)costs->execute_ns;
	const double batch_ns = (double)lab->scenario->shape.bulk_ns + scenario_work_ns(lab->scenario) +
		(double)protocol_traits_of(&lab->scenario->protocol).batch * each_ns;
	if (state->longest_healthy == 0 && batch_ns > (double)allowed_ns) {
		return false;
	}
	const double hidden_ns = (double)allowed_ns + (double)later(state->longest_unwatched, unwatched_until(lab, end));
	return !is_disturbed(lab) || hidden_ns <= HIDDEN_MAX * (double)(within_load(lab, end) - state->first_request);
}

static double availability(const struct measured *run)
{
	const struct lab *lab = run->lab;
	const struct availability *state = lab->measure->availability;
	if (state->last_answer == SIM_NEVER) {
		return lab->ending.stalled && state->first_request != SIM_NEVER ? 0 : real_nan();
	}
	const bool is_open = lab->items->n_accepted < lab->items->n || lab->ending.stalled;
	const sim_time end = is_open ? outage_end(lab) : state->last_answer;
	const sim_time length_ns = within_load(lab, end) - state->first_request, last_outage_ns = outage_until(lab, end);
	/* If items halt although transactions are answered, the definition misses what is wrong. */
	if (length_ns <= 0 || !can_tell_outages(lab, end) || (has_left_items(lab) && last_outage_ns == 0)) {
		return real_nan();
	}
	return 1 - (double)(state->down + last_outage_ns) / (double)length_ns;
}

const struct kpi_table availability_kpis = {
	.kpis =
		(const struct kpi[]){
			{KPI(SHARE, "availability", "availability", availability), .covers = COVERS_ALL,
				.traits = KPI_OF_CONSENSUS | KPI_OF_OUTAGES, .more_is_better = true,
				.help =
					"fraction of the time outside outages. An outage is a period in which requests or transactions wait and "
					"none is answered, less an allowance. The allowance is ten message delays, or twice the longest wait "
					"before the first fault, loss or change of leader if that is longer. The protocol's planned pauses are "
					"added to it, and it is at least 100 ms. A client that others have overtaken is ignored. If the run "
					"stalls, the outage is assumed to last until `stop.arrivals` or `stop.time`. Without these keys, "
					"`liveness_bound` gives its length, or 30 s if that is off. Undefined if an outage of 5 % of the run "
					"could hide in the allowance and in the time without requests, or if items halt while other "
					"transactions are answered"},
			{0}},
	.view = VIEW_CLIENTS,
};
