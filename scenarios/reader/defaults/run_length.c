#include "scenarios/run_length.h"

#include "protocols/protocol.h"
#include "scenarios/scenario.h"
#include "workloads/app.h"
#include "workloads/training_outline.h"
#include "workloads/workload.h"

#include <math.h>

#define GAPS_DRAWN 1000
#define DELAYS_PER_REQUEST 4 /* to the leader, to the followers, and back */

/* The time of the last of n arrivals. All seeds share one draw, whose mean gap also stands for the later items. */
static double arrivals_length_s(const struct plugin_value *arrivals, double n_items)
{
	const struct arrival_process *process = (const void *)arrivals->plugin;
	struct random_stream stream = random_stream_make(0, RANDOM_ARRIVALS, 0);
	struct arrivals_so_far so_far = {0};
	for (; (double)so_far.n < fmin(n_items, GAPS_DRAWN); so_far.n++) {
		const sim_time next = sim_time_add(so_far.now, process->gap(arrivals->settings, &so_far, &stream));
		if (next == SIM_NEVER) {
			return sim_time_to_s(so_far.now);
		}
		so_far.now = next;
	}
	return so_far.now > 0 ? sim_time_to_s(so_far.now) * n_items / (double)so_far.n : 0;
}

double run_planned_wait_s(const struct scenario *scenario)
{
	const struct protocol *protocol = (const void *)scenario->protocol.plugin;
	const sim_time wait_ns = protocol->planned_wait_ns == NULL ? 0
															   : protocol->planned_wait_ns(scenario->protocol.settings);
	return wait_ns == SIM_NEVER ? 0 : sim_time_to_s(wait_ns);
}

static double closed_loop_length_s(const struct scenario *scenario, double n_items)
{
	const struct workload_common *common = scenario->workload.settings;
	const double n_under_way = (double)common->clients * (double)common->outstanding;
	const double latency_s = DELAYS_PER_REQUEST * sim_time_to_s(scenario->shape.delay_p999_ns) +
		sim_time_to_s(scenario->shape.round_ns) + n_under_way * sim_time_to_s(scenario->node.execute_ns) +
		run_planned_wait_s(scenario);
	return isinf(n_items) ? n_items : latency_s * n_items / n_under_way;
}

double run_length_s(const struct scenario *scenario, double n_items)
{
	const struct workload_common *common = scenario->workload.settings;
	const struct app *app = (const void *)scenario->workload.plugin;
	if (common->arrivals.plugin != NULL) {
		return arrivals_length_s(&common->arrivals, n_items);
	}
	if (common->own_gap_s > 0) {
		return fmin(common->own_gap_s * n_items, common->own_span_s);
	}
	return app->has_clients ? closed_loop_length_s(scenario, n_items) : NAN;
}

double run_n_items_max(const struct scenario *scenario)
{
	const struct workload_common *common = scenario->workload.settings;
	const struct app *app = (const void *)scenario->workload.plugin;
	const struct stop_settings *stop = &scenario->stop;
	if (stop->items == INT64_MAX) {
		return INFINITY;
	}
	const sim_time end_ns = stop->arrivals_ns < stop->time_ns ? stop->arrivals_ns : stop->time_ns;
	if (common->arrivals.plugin != NULL || !app->has_clients || end_ns == SIM_NEVER) {
		return (double)stop->items;
	}
	const double gap_s = closed_loop_length_s(scenario, 1);
	return gap_s > 0 ? fmin((double)stop->items, sim_time_to_s(end_ns) / gap_s) : (double)stop->items;
}

double run_n_rounds(const struct scenario *scenario)
{
	const struct training_outline training = training_outline(&scenario->workload);
	const struct training_work *work = &training.work;
	const struct stop_settings *stop = &scenario->stop;
	const double n_rounds = stop->items > 0 ? fmin(work->n_rounds, (double)stop->items) : work->n_rounds;
	if (stop->time_ns == SIM_NEVER || stop->time_ns <= 0) {
		return n_rounds;
	}
	const double round_ns = DELAYS_PER_REQUEST * (double)scenario->shape.delay_p999_ns + (double)training.compute_ns;
	return fmin(n_rounds, ceil((double)stop->time_ns / round_ns));
}
