/* The keys `mempool`, `proposals` and `replies`, which apply to many protocols. lab/mempool/mempool.h describes the mempool. */
#include "point.h"

#include "engine/transport.h"
#include "engine/workers.h"
#include "protocols/questions.h"
#include "workloads/app.h"
#include "workloads/workload.h"

#include <math.h>
#include <string.h>

#define RETRY_MAX_NS 1e17 /* it can double three times */
#define SETTING(kind, name, member) PARAM(kind, name, struct mempool_settings, member)

static const struct param batches_params[] = {
	{SETTING(BYTES, "size", size_bytes), RANGE(1, 1e9), .fallback = "500 kB", .unit = "bytes",
		.help = "size at which a batch is full. A mempool worker sends its batch as soon as the requests in it reach "
				"this total size"},
	{SETTING(DURATION, "delay", delay_ns), .max = 1e15, .fallback = "200 ms", .unit = "s",
		.help = "maximum time that a mempool worker waits to fill a batch, counted from the batch's first request. "
				"It then sends the batch even if it is not full"},
	{SETTING(INT, "workers", n_workers), RANGE(1, 256), .fallback = "1",
		.help = "number of mempool workers per validator. Each worker is a separate machine, with the same CPU costs "
				"and bandwidth as its validator"},
	{SETTING(DURATION, "retry", retry_ns), .flags = PARAM_AUTO, RANGE(SIM_TIMER_MIN, RETRY_MAX_NS), .auto_delays = {10},
		.auto_min_ns = {SIM_SECOND / 2}, .fallback = "auto", .unit = "s",
		.help = "time after which a validator resends a batch, a batch's hash or a fetch request that has had no "
				"effect. The time doubles with each of the first three retries. `auto` includes the time needed to "
				"exchange full batches with all validators"},
	{SETTING(DURATION, "headers", headers_ns), .no_limit = {"off", SIM_NEVER}, RANGE(1e6, 1e15), .fallback = "off",
		.unit = "s",
		.help = "minimum time between two Narwhal headers of a validator. If it is set, the hashes of batches pass "
				"through Narwhal's rounds of certified headers before they reach the consensus protocol, as in "
				"Narwhal-HotStuff"},
	{SETTING(CHOICE, "propose", propose), .choices = "certified|received|at-once", .fallback = "certified",
		.help = "when a leader may propose a batch. With `certified`, it waits until a quorum has acknowledged the "
				"batch, so validators can vote without having the batch. With `received`, it may propose another "
				"validator's batch as soon as it has stored it, and its own batch once a quorum has acknowledged it. "
				"Validators must then store the batches of a proposal before they handle it. `at-once` is like "
				"`received`, except that a leader may propose its own batch as soon as it has sent it"},
	{SETTING(BOOL, "nagle", nagle), .fallback = "off",
		.help = "whether batches are sent with Nagle's algorithm, which holds back the end of a batch until the "
				"previous batch is acknowledged. New batches and fetched batches then each use separate connections. "
				"Needs `network.transport`"},
	{SETTING(INT, "queue", queue), .no_limit = {"unlimited", INT64_MAX}, RANGE(1, 1e9), .fallback = "unlimited",
		.unit = "batches",
		.help = "maximum number of a worker's batches that may be waiting for a quorum of acknowledgements. At this "
				"limit, the worker applies backpressure: further requests wait, and the wait is included in their "
				"latency"},
	PARAM_END,
};

static const struct plugin batches = {PLUGIN("batches", batches_params, struct mempool_settings),
	.summary = "Narwhal-style mempool: each validator's workers broadcast batches of requests, and the "
			   "consensus protocol orders only the hashes of these batches"};

const struct registry mempool_registry = {
	.sort = "mempool",
	.plural = "mempools",
	.plugins = (const struct plugin *const[]){&batches, NULL},
};

static bool has_own_replies(struct reader *reader, const struct tree *protocol)
{
	const struct tree *kind = tree_get(protocol, "kind");
	const struct key_path path = {NULL, "protocol", 0};
	for (size_t i = 0; kind != NULL && kind->kind == TREE_SCALAR && protocol_registry.plugins[i] != NULL; i++) {
		if (strcmp(protocol_registry.plugins[i]->name, kind->text) == 0) {
			const struct plugin *plugin = plugin_of_file(reader, protocol, protocol_registry.plugins[i], &path);
			return plugin != NULL && param_find(plugin->params, PROTOCOL_REPLIES) != NULL;
		}
	}
	return false;
}

const struct tree *with_common_replies(struct reader *reader, const struct tree *root)
{
	const struct tree *protocol = tree_get(root, "protocol");
	struct tree *value = tree_get(protocol, PROTOCOL_REPLIES);
	struct arena *arena = reader->scratch;
	if (value == NULL || has_own_replies(reader, protocol)) {
		return root;
	}
	root = tree_map_put(arena, root, tree_key(protocol, PROTOCOL_REPLIES), value);
	return tree_map_put(arena, root, tree_key(root, "protocol"), tree_map_remove(arena, protocol, PROTOCOL_REPLIES));
}

/* The time in which a worker sends a full batch to all others and receives one from each. */
static double exchange_ns(const struct scenario *scenario, double bytes)
{
	const struct transport_settings *transport = scenario->network.transport.settings;
	double ns_per_byte = (double)scenario->node.receive_mb_ns / 1e6;
	if (scenario->network.bandwidth_bps > 0) {
		ns_per_byte += 2 * 8e9 / scenario->network.bandwidth_bps;
	}
	double ns = (double)scenario->n_validators * bytes * ns_per_byte;
	if (transport != NULL && transport->window_bytes > 0) {
		const struct mempool_settings *settings = scenario->mempool.settings;
		ns += (transport_n_waits(transport, bytes) + settings->nagle) * 2 * (double)scenario->shape.delay_p999_ns;
	}
	return ns;
}

bool finish_mempool(struct reader *reader, const struct tree *root, struct scenario *scenario)
{
	struct mempool_settings *settings = scenario->mempool.settings;
	const struct key_path path = {NULL, "mempool", 0};
	if (scenario->mempool.plugin == NULL || settings == NULL) {
		return true;
	}
	bool is_auto = settings->retry_ns == PARAM_AUTO_VALUE;
	if (!finish_plugin(reader, &scenario->mempool, tree_get(root, "mempool"), root->place, &scenario->shape, &path)) {
		return false;
	}
	if (is_auto) {
		double retry_ns = (double)settings->retry_ns + exchange_ns(scenario, (double)settings->size_bytes);
		settings->retry_ns = (sim_time)fmin(retry_ns, RETRY_MAX_NS);
	}
	return true;
}

sim_time mempool_headers_wait_ns(const struct scenario *scenario)
{
	const struct mempool_settings *settings = scenario->mempool.settings;
	if (settings->headers_ns == SIM_NEVER) {
		return 0;
	}
	double round_ns = fmax((double)settings->headers_ns, 3 * (double)scenario->shape.delay_p999_ns);
	return (sim_time)fmin(3 * round_ns, RETRY_MAX_NS);
}

bool check_proposals(struct reader *reader, const struct tree *root, const struct scenario *scenario)
{
	const struct protocol *protocol = (const void *)scenario->protocol.plugin;
	bool is_own_anyway = protocol->client == CLIENT_OWN_FIRST &&
		(protocol->plugin.from_file == NULL || protocol_is_script_on_graph(protocol));
	if (scenario->proposals != PROPOSALS_OWN || is_own_anyway || protocol_traits_of(&scenario->protocol).takes_turns) {
		return true;
	}
	return refuse_at(reader, root, "proposals",
		"proposals: `own` needs leaders that take turns and can leave requests to each other, which `%s` does not have "
		"with these settings: remove `proposals`",
		protocol->plugin.name);
}

/* Only a quorum of votes shows that a batch without a certificate is available. */
static bool check_received(struct reader *reader, const struct tree *root, const struct scenario *scenario)
{
	const struct protocol *protocol = (const void *)scenario->protocol.plugin;
	const struct mempool_settings *settings = scenario->mempool.settings;
	if (settings->headers_ns != SIM_NEVER) {
		return refuse_at(reader, root, "mempool.propose",
			"mempool: with `headers`, leaders propose only certified digests: remove `headers` or `propose`");
	}
	if (settings->propose == PROPOSE_AT_ONCE && protocol->client == CLIENT_OWN_FIRST) {
		return refuse_at(reader, root, "mempool.propose",
			"mempool: validators of `%s` adopt fetched blocks without their batches, so a quorum must have these first: "
			"use `propose: received`",
			protocol->plugin.name);
	}
	bool has_proposals = protocol->forgery != NULL && protocol->forgery->propose != NULL;
	if (!has_proposals || protocol->solo || protocol->plots != NULL) {
		return refuse_at(reader, root, "mempool.propose",
			"mempool: a batch without a certificate needs a quorum that votes for it, which `%s` does not have: remove "
			"`propose`",
			protocol->plugin.name);
	}
	return true;
}

bool check_mempool(struct reader *reader, const struct tree *root, const struct scenario *scenario)
{
	const struct protocol *protocol = (const void *)scenario->protocol.plugin;
	const struct app *app = (const void *)scenario->workload.plugin;
	const struct workload_common *common = scenario->workload.settings;
	const struct mempool_settings *settings = scenario->mempool.settings;
	if (scenario->mempool.plugin == NULL || settings == NULL) { /* invalid settings have their own errors */
		return true;
	}
	if (settings->headers_ns != SIM_NEVER && settings->n_workers == WORKERS_MAX) {
		return refuse_at(
			reader, root, "mempool", "mempool: with `headers`, `workers` can be at most %d", WORKERS_MAX - 1);
	}
	if (protocol->external) {
		return refuse_at(reader, root, "mempool",
			"mempool: the programs of `%s` execute requests themselves, so they cannot order digests: remove `mempool`",
			protocol->plugin.name);
	}
	if (protocol_traits_of(&scenario->protocol).forwards) {
		return refuse_at(reader, root, "mempool",
			"mempool: its workers take the clients' requests, so `%s` has none to forward: remove one of the two",
			protocol->plugin.name);
	}
	if (!app->has_clients && common->validation != VALIDATION_OFF) {
		return refuse_at(reader, root, "mempool",
			"mempool: with `workload.validation: tolerance`, validators vote on single values, which a digest does not "
			"show: remove one of the two");
	}
	if (settings->nagle && scenario->network.transport.plugin == NULL) {
		return refuse_at(
			reader, root, "mempool.nagle", "mempool: `nagle` needs connections: add `network.transport: tcp`");
	}
	return settings->propose == PROPOSE_CERTIFIED || check_received(reader, root, scenario);
}
