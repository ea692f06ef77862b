/* Checks `workload.bundle` against the other keys, and suggests a value. */
#include "scenarios/bundles.h"

#include "machine_times.h"
#include "point.h"

#include "base/facts.h"
#include "base/param_kind.h"
#include "protocols/questions.h"
#include "scenarios/number_keys.h"
#include "scenarios/run_length.h"
#include "workloads/fees.h"
#include "workloads/workload.h"

#include <assert.h>
#include <math.h>
#include <string.h>

#define KEY "workload.bundle"
#define HEADER_BYTES 40      /* of a request */
#define BUNDLE_BYTES_MAX 1e6 /* as for a single request, so that a block stays below 4 GiB */
#define ROUNDING_MOST .05    /* the share by which a limit may change without a note */
#define BUNDLES_PER_BATCH 5  /* a suggestion leaves so many bundles in a usual batch */

static const struct workload_common *workload_of(const struct scenario *scenario)
{
	return scenario->workload.settings;
}

/* The protocol's limit on the requests in a block; NULL: it has none, or it counts the digests of a mempool. */
static const struct param *batch_param(const struct scenario *scenario)
{
	return scenario->mempool.plugin == NULL ? protocol_batch_param(&scenario->protocol) : NULL;
}

/* 0: there is no limit. */
static int64_t requests_per_block(const struct scenario *scenario)
{
	const struct param *param = batch_param(scenario);
	if (param == NULL) {
		return 0;
	}
	const void *at = (const char *)scenario->protocol.settings + param->offset;
	return param->kind == PARAM_INT ? *(const int64_t *)at : (int64_t) * (const double *)at;
}

static int64_t nearest_bundles(int64_t n_requests, int64_t bundle)
{
	assert(bundle > 0);
	return n_requests / bundle + (2 * (n_requests % bundle) >= bundle);
}

uint64_t bundle_size(const struct scenario *scenario)
{
	return (uint64_t)workload_of(scenario)->bundle;
}

const void *bundled_protocol_settings(const struct scenario *scenario, struct arena *arena)
{
	const int64_t bundle = workload_of(scenario)->bundle;
	if (bundle == 1 || requests_per_block(scenario) <= 0) {
		return scenario->protocol.settings;
	}
	char *settings = arena_alloc(arena, scenario->protocol.plugin->settings_size);
	const int64_t n_bundles = nearest_bundles(requests_per_block(scenario), bundle);
	assert(n_bundles > 0);
	memcpy(settings, scenario->protocol.settings, scenario->protocol.plugin->settings_size);
	void *at = settings + batch_param(scenario)->offset;
	if (batch_param(scenario)->kind == PARAM_INT) {
		*(int64_t *)at = n_bundles;
	} else {
		*(double *)at = (double)n_bundles;
	}
	return settings;
}

static double request_bytes(const struct scenario *scenario)
{
	return HEADER_BYTES + (double)workload_of(scenario)->size_bytes;
}

/* The reason why the scenario cannot have such bundles; NULL: it can. */
static const char *obstacle(const struct scenario *scenario, int64_t bundle)
{
	const struct protocol *protocol = (const void *)scenario->protocol.plugin;
	const struct workload_common *workload = workload_of(scenario);
	const int64_t per_block = requests_per_block(scenario), declared = protocol_traits_of(&scenario->protocol).batch;
	if (workload->conflict > 0) {
		return "with `workload.conflict`, each request has its own key: remove one of the two";
	}
	if (protocol->external) {
		return "an external program must receive each request itself: remove `bundle`";
	}
	if (scenario->rare.measure != RARE_NONE) {
		return "bundles change the chance of rare events: remove `rare` or `bundle`";
	}
	if (scenario->mempool.plugin == NULL && declared > 0 && declared != per_block) {
		return "the protocol limits its blocks, but not by a parameter `batch`, which synod could divide: "
			   "remove `bundle`";
	}
	if (per_block > 0 && per_block < bundle) {
		return "a bundle must fit into a block: let it be at most `protocol.batch`";
	}
	if (workload->queue < bundle) {
		return "a bundle must fit into the queue: let it be at most `workload.queue`";
	}
	if (workload->arrivals.plugin == NULL && workload->outstanding % bundle != 0) {
		return "a client in a closed loop sends whole bundles: let `workload.outstanding` be a multiple of `bundle`";
	}
	if ((double)bundle * request_bytes(scenario) > BUNDLE_BYTES_MAX) {
		return "a bundle can have at most 1 MB, including 40 B for each request: lower `bundle`";
	}
	return NULL;
}

bool check_bundle(struct reader *reader, const struct tree *root, const struct scenario *scenario)
{
	const int64_t bundle = workload_of(scenario)->bundle;
	const char *why = bundle > 1 ? obstacle(scenario, bundle) : NULL;
	return why == NULL || refuse_at(reader, root, KEY, KEY ": %s", why);
}

/* A limit on the requests in a block or in a batch of the mempool, without and with bundles. */
struct limit {
	const char *key; /* NULL: there is none */
	double n_real, n_bundled;
};

/* The first limit that whole bundles change much. */
static struct limit changed_limit(const struct scenario *scenario, int64_t bundle)
{
	const struct mempool_settings *mempool = scenario->mempool.settings;
	const int64_t per_block = requests_per_block(scenario), block_gas = scenario->costs.block_gas;
	const double n = (double)bundle, gas = GAS_TRANSACTION + GAS_BYTE * (double)workload_of(scenario)->size_bytes;
	const double by_size = mempool == NULL ? 0 : (double)mempool->size_bytes / request_bytes(scenario);
	const double by_gas = block_gas == INT64_MAX ? 0 : fmax(floor((double)block_gas / gas), 1);
	const struct limit limits[] = {
		{"`protocol.batch`", (double)per_block, (double)nearest_bundles(per_block, bundle) * n},
		{"`mempool.size`", ceil(by_size), ceil(by_size / n) * n},
		{"`costs.block_gas`", by_gas, fmax(floor(by_gas / n), 1) * n},
	};
	for (const struct limit *limit = limits; limit < limits + sizeof(limits) / sizeof(*limits); limit++) {
		if (limit->n_real > 0 && fabs(limit->n_bundled / limit->n_real - 1) > ROUNDING_MOST) {
			return *limit;
		}
	}
	return (struct limit){0};
}

/* Requests a second; 0: unknown. */
static double rate_of(const struct scenario *scenario)
{
	struct number_key key;
	if (!scenario_number_key(scenario, "workload.arrivals.rate", &key) || !isfinite(key.value)) {
		return 0;
	}
	return key.value / param_kinds[key.param->kind].per_unit;
}

double requests_processor_s(const struct scenario *scenario)
{
	const struct stop_settings *stop = &scenario->stop;
	const sim_time arrivals_ns = stop->arrivals_ns < stop->time_ns ? stop->arrivals_ns : stop->time_ns;
	double n_requests = run_n_items_max(scenario);
	if (rate_of(scenario) > 0 && arrivals_ns != SIM_NEVER) {
		n_requests = fmin(n_requests, rate_of(scenario) * sim_time_to_s(arrivals_ns));
	}
	const bool all_answer = scenario->mempool.plugin == NULL && scenario->replies != REPLIERS_PROPOSER;
	const double each_s = REQUEST_S + (all_answer ? ANSWER_S : EXECUTION_S) * (double)scenario->n_validators;
	return isfinite(n_requests) ? n_requests * each_s * (double)scenario->replications : 0;
}

/* The number of requests that a validator collects at a time: for a batch of its mempool, or else during a message delay and the
 * protocol's planned wait. */
static double usual_batch(const struct scenario *scenario)
{
	const struct protocol *protocol = (const void *)scenario->protocol.plugin;
	const struct mempool_settings *mempool = scenario->mempool.settings;
	if (workload_of(scenario)->arrivals.plugin == NULL) {
		return (double)workload_of(scenario)->outstanding;
	}
	const double rate = rate_of(scenario) / (double)scenario->n_validators;
	if (mempool != NULL) {
		return fmin(rate * sim_time_to_s(mempool->delay_ns) / (double)mempool->n_workers,
			(double)mempool->size_bytes / request_bytes(scenario));
	}
	const sim_time wait_ns = protocol->planned_wait_ns ? protocol->planned_wait_ns(scenario->protocol.settings) : 0;
	return rate * (sim_time_to_s(scenario->shape.delay_p999_ns) + sim_time_to_s(wait_ns));
}

int64_t bundle_suggested(const struct scenario *scenario)
{
	static const int64_t sizes[] = {1000, 400, 200, 100, 40, 20, 10, 4, 2};
	const int64_t per_block = requests_per_block(scenario);
	const double room = fmin(usual_batch(scenario), per_block > 0 ? (double)per_block : INFINITY);
	if (workload_of(scenario)->bundle > 1 || !plugin_declares(&scenario->workload, "has plain requests")) {
		return 1;
	}
	for (size_t i = 0; i < sizeof(sizes) / sizeof(*sizes); i++) {
		if (BUNDLES_PER_BATCH * (double)sizes[i] <= room && changed_limit(scenario, sizes[i]).key == NULL &&
			obstacle(scenario, sizes[i]) == NULL) {
			return sizes[i];
		}
	}
	return 1;
}

bool bundle_note(const struct scenario *scenario, char *out, size_t size)
{
	const struct limit limit = changed_limit(scenario, workload_of(scenario)->bundle);
	if (limit.key != NULL) {
		snprintf(out, size,
			"with whole bundles, %s allows %.0f requests instead of %.0f, which changes the batching: lower "
			"`bundle`",
			limit.key, limit.n_bundled, limit.n_real);
		return true;
	}
	if (bundle_suggested(scenario) > 1 && requests_processor_s(scenario) > BUNDLES_SUGGESTED_FROM_S) {
		snprintf(out, size, BUNDLES_SUGGESTION, (long long)bundle_suggested(scenario));
		return true;
	}
	return false;
}
