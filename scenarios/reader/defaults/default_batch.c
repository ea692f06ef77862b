/* Fits the default of `protocol.batch` to the load, and with it the automatic timeouts, which allow for a full batch.
 *
 * The two must agree, because the requests that have waited during an outage fill whole batches. If a leader cannot send such
 * a batch in time, each view fails, and the backlog never shrinks. A batch that is larger than the load needs therefore makes
 * each crash of a leader expensive, and a smaller one limits the throughput. We chose all numbers in this file.
 *
 * Sending and processing one batch must not take longer than 40 message delays, because the automatic timeouts grow
 * with this time. Nor may a batch take longer than half of any timeout that the user has set explicitly, since a
 * healthy leader could otherwise time out while it sends the batch. */
#include "point.h"

#include "protocols/questions.h"
#include "scenarios/plugin_settings.h"
#include "scenarios/population.h"
#include "workloads/app.h"
#include "workloads/workload.h"

#include <math.h>
#include <string.h>

#define CYCLE_DELAYS 20     /* between two proposals: 2.5 times as many as HotStuff, the slowest protocol, needs */
#define PLANNED_MARGIN 1.25 /* times the planned wait, if that is longer */
#define SLOWEST_DELAYS 40 /* for the work on a batch, so that even HotStuff reaches over 80 % of the links' capacity */
#define QUICK_BATCH_NS 2.5e8 /* a batch that takes a quarter of the shortest automatic timeout is never too large */
#define PACED_IN_FLIGHT 16   /* proposals that a leader with `window: auto` has in flight at least, if it needs them */
#define STALLED_TIMEOUTS 3   /* between two proposals, if leaders rotate and one has crashed */
#define FREE_BATCH_NS 1e8    /* the work on a batch that hardly lengthens an automatic timeout */
#define LOOP_BLOCKS 2 /* in a cycle of a closed loop without a pipeline: new requests are too late for the next block */
#define BATCH_BYTES_MAX 1e9 /* a message must stay below 4 GiB */

/* What the protocol's settings say about the time for a batch. */
struct timing {
	double planned_ns;
	double proposal_ns; /* the time that a leader has for a proposal */
	double n_in_flight;
	double n_pipelined; /* later blocks that a block needs to become final */
};

/* Completes a copy of the protocol's settings, since a script knows its times only then. The errors are dropped, because the
 * real settings report them. */
static struct timing timing_of(
	struct reader *reader, const struct tree *root, const struct scenario *scenario, sim_time bulk_ns)
{
	const struct protocol *protocol = (const void *)scenario->protocol.plugin;
	const size_t n_bytes = protocol->plugin.settings_size;
	const struct plugin_value copy = {.plugin = &protocol->plugin,
		.settings = memcpy(arena_alloc(reader->scratch, n_bytes), scenario->protocol.settings, n_bytes)};
	struct shape shape = scenario->shape;
	shape.bulk_ns = bulk_ns;
	shape.n_clients = ((const struct app *)(const void *)scenario->workload.plugin)->has_clients;
	struct diagnostics *diagnostics = reader->diagnostics;
	reader->diagnostics = diagnostics_create();
	const bool good = finish_key(reader, &copy, root, "protocol", &shape);
	diagnostics_destroy(reader->diagnostics);
	reader->diagnostics = diagnostics;
	struct timing timing = {.proposal_ns = INFINITY, .n_in_flight = 1};
	if (!good) {
		return timing;
	}
	if (protocol->planned_wait_ns != NULL) {
		timing.planned_ns = (double)protocol->planned_wait_ns(copy.settings);
	}
	timing.proposal_ns = (double)protocol_patience_of(protocol, copy.settings).least_ns;
	if (protocol->finality != FINALITY_PROBABLE) { /* a chain's planned wait spans several blocks */
		timing.proposal_ns += timing.planned_ns;
	}
	const int64_t window = protocol_traits_of(&copy).window;
	timing.n_in_flight = window == PARAM_AUTO_VALUE ? PACED_IN_FLIGHT : fmax((double)window, 1);
	if (requests_under_way(scenario) > 0) {
		const struct protocol_theory theory = protocol_theory_of(&copy, shape.n_validators, shape.n_faulty);
		for (size_t i = 0; i < THEORY_STEPS_MAX; i++) {
			timing.n_pipelined += theory.steps[i] == THEORY_TO_NEXT_LEADER;
		}
	}
	return timing;
}

/* The transactions per ns that one proposer gets from an open loop, during its busiest `span_ns`. */
static double peak_per_ns(const struct scenario *scenario, double span_ns)
{
	const struct protocol *protocol = (const void *)scenario->protocol.plugin;
	const struct app *app = (const void *)scenario->workload.plugin;
	const struct workload_common *workload = scenario->workload.settings;
	const struct arrival_process *process = (const void *)workload->arrivals.plugin;
	const double items_per_ns = process->peak_rate(workload->arrivals.settings, span_ns / 1e9) / 1e9;
	const double per_ns = items_per_ns * (app->has_clients ? 1 : scenario_n_reporters(scenario));
	const struct mempool_settings *mempool = scenario->mempool.settings;
	if (scenario->mempool.plugin != NULL &&
		mempool != NULL) { /* the protocol orders one digest for each of its batches */
		const double full_per_ns = per_ns * estimated_request_bytes(scenario) / fmax((double)mempool->size_bytes, 1);
		const double late_per_ns = scenario_n_voters(scenario) / fmax((double)mempool->delay_ns, 1);
		return fmin(full_per_ns + late_per_ns, per_ns);
	}
	if (protocol->client != CLIENT_OWN_FIRST) {
		return per_ns;
	}
	/* All validators propose at once. After a crash, one of them also serves the clients of its neighbour. */
	const double n_sources = app->has_clients ? (double)workload->clients : scenario_n_reporters(scenario);
	return per_ns / fmax(fmin(n_sources, scenario_n_voters(scenario)) / 2, 1);
}

static double delay_ns(const struct scenario *scenario)
{
	return fmax((double)scenario->shape.delay_p999_ns + (double)scenario->shape.round_ns, 1);
}

/* The number of blocks over which a closed loop should spread its requests. With all requests in one block, the links would be
 * idle while that block becomes final. This matters only as far as the work on the requests takes time. A planned wait gives
 * the clients time to fill every block. */
static double loop_blocks(const struct scenario *scenario, const struct timing *timing, double each_ns)
{
	const struct protocol *protocol = (const void *)scenario->protocol.plugin;
	if (protocol->client != CLIENT_BROADCAST || timing->planned_ns > 0 || timing->n_in_flight > 1) {
		return 1;
	}
	return fmin(1 + requests_under_way(scenario) * each_ns / delay_ns(scenario), LOOP_BLOCKS + timing->n_pipelined);
}

/* The batch with which a protocol keeps up with the load, if it proposes one batch after the other. A batch of b transactions
 * takes cycle_ns + b each_ns, and must hold all that arrive in this time. A closed loop fills n_blocks. */
static double needed_batch(const struct scenario *scenario, double cycle_ns, double each_ns, double n_blocks)
{
	const struct workload_common *workload = scenario->workload.settings;
	if (workload->arrivals.plugin == NULL) {
		return fmax(ceil(requests_under_way(scenario) / n_blocks), BATCH_USUAL);
	}
	const struct arrival_process *process = (const void *)workload->arrivals.plugin;
	if (process->peak_rate == NULL || workload->arrivals.settings == NULL) {
		return BATCH_USUAL;
	}
	const double per_ns = peak_per_ns(scenario, cycle_ns), utilisation = per_ns * each_ns;
	return utilisation < 1 ? ceil(per_ns * cycle_ns / (1 - utilisation)) : (double)INFINITY;
}

/* Are the size and the rate of the transactions known well enough to lower the batch, and would that help? A mempool has batches
 * of its own, and a chain has no timeout that a block must meet. */
static bool may_lower(const struct scenario *scenario)
{
	const struct protocol *protocol = (const void *)scenario->protocol.plugin;
	const struct app *app = (const void *)scenario->workload.plugin;
	const struct workload_common *workload = scenario->workload.settings;
	return app->has_clients && workload->arrivals.plugin != NULL && scenario->network.bandwidth_bps > 0 &&
		scenario->mempool.plugin == NULL && protocol->finality != FINALITY_PROBABLE;
}

/* Only such a protocol recovers with small batches and short timeouts. A follower that is down or catches up
 * delays nobody, whereas a rotating leader would miss its turns. */
static bool has_stable_leader(const struct scenario *scenario)
{
	const struct protocol *protocol = (const void *)scenario->protocol.plugin;
	const struct protocol_traits traits = protocol_traits_of(&scenario->protocol);
	return traits.window != 0 && !traits.forwards &&
		(protocol->client == CLIENT_HINTED || protocol->client == CLIENT_TO_ALL);
}

/* The batch of a load that needs no larger one, unless the links are slow. */
static double usual_batch(const struct scenario *scenario)
{
	const double bytes = (double)((const struct workload_common *)scenario->workload.settings)->size_bytes;
	return may_lower(scenario) && bytes > 0 ? fmin(ceil(OPEN_BATCH_BYTES / bytes), BATCH_USUAL) : BATCH_USUAL;
}

static double batch_for_load(const struct scenario *scenario, const struct timing *timing, double each_ns)
{
	const double cycle_ns = fmax(CYCLE_DELAYS * delay_ns(scenario), PLANNED_MARGIN * timing->planned_ns);
	const double needed = needed_batch(scenario, cycle_ns, each_ns, loop_blocks(scenario, timing, each_ns));
	const double usual = usual_batch(scenario);
	if (needed <= usual) {
		const double card_ns = transaction_card_ns(scenario);
		const bool is_slow = may_lower(scenario) && has_stable_leader(scenario) && card_ns * usual > QUICK_BATCH_NS;
		const double bundle = (double)((const struct workload_common *)scenario->workload.settings)->bundle;
		const double least = fmax(needed, fmin(bundle, usual)); /* a bundle must fit into a batch */
		return is_slow ? fmax(least, ceil(QUICK_BATCH_NS / card_ns)) : usual;
	}
	double most = fmin(DEFAULT_BATCH_MAX, BATCH_BYTES_MAX / estimated_entry_bytes(scenario));
	if (each_ns > 0) {
		most = fmin(
			most, fmax(SLOWEST_DELAYS * delay_ns(scenario), timing->planned_ns) / each_ns / timing->n_in_flight);
	}
	/* Large requests on fast links with short delays: a batch may take half of the shortest automatic timeout. */
	const double least = each_ns > 0 ? fmin(fmin(needed, BATCH_USUAL), 2 * QUICK_BATCH_NS / each_ns) : 0;
	return floor(fmax(fmin(needed / timing->n_in_flight, most), fmax(least, usual)));
}

/* A crashed validator stalls a protocol with rotating leaders in each of its turns. The next blocks must hold what has arrived
 * in the meantime. */
static double batch_for_stalls(const struct scenario *scenario, const struct timing *timing, double each_ns)
{
	const struct protocol *protocol = (const void *)scenario->protocol.plugin;
	const bool rotates = protocol_traits_of(&scenario->protocol).window == 0; /* only a stable leader has a window */
	if (!rotates || protocol->finality == FINALITY_PROBABLE || timing->proposal_ns >= (double)SIM_NEVER) {
		return 0;
	}
	const double most = fmin(DEFAULT_BATCH_MAX, BATCH_BYTES_MAX / estimated_entry_bytes(scenario));
	const double needed = needed_batch(
		scenario, STALLED_TIMEOUTS * timing->proposal_ns, 0, loop_blocks(scenario, timing, each_ns));
	return needed <= BATCH_USUAL ? 0 : floor(fmin(fmin(needed, most), FREE_BATCH_NS / each_ns));
}

/* Limits a raised batch by the protocol's times, which are `bare` without any batch and `full` with this one. An explicit
 * timeout does not grow with the batch, so the batch must fit into half of it. A planned wait that does grow, such as
 * Streamlet's epochs, delays every request. */
static double batch_in_time(
	const struct scenario *scenario, const struct timing *bare, const struct timing *full, double batch, double each_ns)
{
	double longest_ns = fmax(SLOWEST_DELAYS * delay_ns(scenario), bare->planned_ns);
	if (requests_under_way(scenario) > 0) {
		longest_ns = PLANNED_MARGIN * bare->planned_ns; /* a closed loop would lose throughput with each delay */
	}
	if (full->planned_ns > longest_ns) {
		batch *= (longest_ns - bare->planned_ns) / (full->planned_ns - bare->planned_ns);
	}
	return floor(fmin(batch, full->proposal_ns / 2 / each_ns));
}

static void set_batch(struct scenario *scenario, const struct param *param, double batch)
{
	void *at = (char *)scenario->protocol.settings + param->offset;
	batch = fmin(fmax(batch, param->min), param->max);
	if (param->kind == PARAM_INT) {
		*(int64_t *)at = (int64_t)batch;
	} else {
		*(double *)at = batch;
	}
}

void fit_default_batch(struct reader *reader, const struct tree *root, struct scenario *scenario, uint32_t n_links)
{
	if (scenario->protocol.plugin == NULL || scenario->protocol.settings == NULL ||
		scenario->workload.settings == NULL) {
		return;
	}
	const struct param *param = protocol_batch_param(&scenario->protocol);
	if (param == NULL) {
		return;
	}
	/* An explicit batch gets the same timeouts as a default one of its size. */
	const double each_ns = transaction_ns(scenario, n_links);
	const struct timing bare = timing_of(reader, root, scenario, 0);
	scenario->load_batch = fmax(batch_for_load(scenario, &bare, each_ns), batch_for_stalls(scenario, &bare, each_ns));
	const double written = protocol_batch_of(&scenario->protocol), usual = usual_batch(scenario);
	const bool is_default = tree_at(root, PROTOCOL_KEY_BATCH) == NULL;
	/* The author of a plugin with another default has chosen a limit. */
	const double batch = written == BATCH_USUAL ? scenario->load_batch
												: fmin(written, may_lower(scenario) ? scenario->load_batch : written);
	if (is_default) {
		set_batch(scenario, param, batch);
	}
	finish_costs(reader, scenario, n_links);
	if (is_default && batch > usual && each_ns > 0) {
		const struct timing full = timing_of(reader, root, scenario, scenario->shape.bulk_ns);
		set_batch(scenario, param, fmax(batch_in_time(scenario, &bare, &full, batch, each_ns), usual));
		finish_costs(reader, scenario, n_links);
	}
}

sim_time lowered_batch_backlog_ns(const struct scenario *scenario)
{
	const double usual = usual_batch(scenario);
	if (scenario->load_batch == 0 || scenario->load_batch >= usual || !has_stable_leader(scenario)) {
		return 0;
	}
	const double n_requests = fmax(usual - protocol_batch_of(&scenario->protocol), 0);
	return (sim_time)fmin(2 * n_requests * transaction_card_ns(scenario), 9.2e18);
}
