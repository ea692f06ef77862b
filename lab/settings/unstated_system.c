/* The defaults that decide latencies and costs: those of the protocol, the clients, the network and the machines. */
#include "unstated_parts.h"

#include "attacks/attack.h"
#include "base/facts.h"
#include "base/param_kind.h"
#include "base/quantity.h"
#include "base/text_wrap.h"
#include "lab/run.h"
#include "lab/server_costs.h"
#include "engine/fault.h"
#include "protocols/graph_events.h"
#include "protocols/questions.h"
#include "scenarios/as_data.h"
#include "scenarios/number_keys.h"
#include "scenarios/repetitions.h"
#include "workloads/app.h"
#include "workloads/workload.h"

#include <stdlib.h>
#include <string.h>

/* Without a delay, each prediction of an item may get an instance of its own, and an explicit `batch` may never fill. */
static void add_batch_delay(const struct scenario_file *file, size_t point, struct point_settings *settings)
{
	const struct scenario *scenario = scenario_point(file, point);
	const struct app *app = (const void *)scenario->workload.plugin;
	struct number_key batch, delay;
	const bool has_batch = !scenario_leaves_auto(file, point, "protocol.batch");
	if ((app->predicted || has_batch) && scenario_number_key(scenario, "protocol.batch_delay", &delay) &&
		delay.value == 0 && scenario_number_key(scenario, "protocol.batch", &batch) && batch.value != 1 &&
		scenario_leaves_auto(file, point, "protocol.batch_delay")) {
		unstated_add(settings, point, "protocol.batch_delay",
			has_batch ? "0 s, so a leader does not wait for a batch to fill" : "0 s");
	}
}

/* The automatic window chooses the batches, and so the messages per item. */
static void add_window(const struct scenario_file *file, size_t point, struct point_settings *settings)
{
	struct number_key batch;
	struct default_key key;
	if (scenario_default_key(file, point, PROTOCOL_KEY_WINDOW, &key) == DEFAULT_RULE &&
		scenario_number_key(scenario_point(file, point), "protocol.batch", &batch) && batch.value != 1) {
		unstated_add(settings, point, PROTOCOL_KEY_WINDOW, "auto, so the load decides the batch");
	}
}

static bool may_fail(const struct scenario *scenario)
{
	bool may = scenario->faults.n > 0;
	for (size_t i = 0; i < scenario->attacks.n; i++) {
		may |= attack_on_nodes((const void *)scenario->attacks.values[i].plugin);
	}
	return may;
}

/* A timer whose default is a rule, such as `retransmit: auto`, also expires if nothing is lost, but then costs nothing. */
static void add_timer(const struct scenario_file *file, size_t point, const char *path, struct note_phrase *timers,
	struct point_settings *settings)
{
	struct default_key key;
	const enum default_kind kind = scenario_default_key(file, point, path, &key);
	if (kind == DEFAULT_NUMBER || (kind == DEFAULT_RULE && scenario_loses_at_random(scenario_point(file, point)))) {
		const sim_time silence_ns = scenario_point(file, point)->client_silence_ns;
		char silence[32] = "";
		if (silence_ns > 0 && strcmp(path, "workload.client_timeout") == 0) {
			duration_print((sim_time)strtod(PHRASE("%.3g", (double)silence_ns), NULL), silence, sizeof(silence));
		}
		unstated_add(settings, point, path,
			silence[0] == '\0' ? key.value : PHRASE("%s (%s without any reply)", key.value, silence));
		text_append(timers->text, sizeof(timers->text), "%s%s", timers->text[0] == '\0' ? "" : " ", path);
	}
}

/* Any time of the protocol may set a timer. The runs record those that expire. */
static void add_timers(const struct scenario_file *file, size_t point, struct point_settings *settings)
{
	static const char *const others[] = {"mempool.delay", "mempool.headers", "mempool.retry", "workload.client_timeout",
		"workload.deadline", DEFAULT_OF_STORE};
	const struct scenario *scenario = scenario_point(file, point);
	const struct protocol *protocol = (const void *)scenario->protocol.plugin;
	struct note_phrase timers = {""};
	for (const struct param *param = protocol->plugin.params; param != NULL && param->name != NULL; param++) {
		if (param->kind == PARAM_DURATION || param->kind == PARAM_DURATION_RANGE) {
			add_timer(file, point, PHRASE("protocol.%s", param->name), &timers, settings);
		}
	}
	for (size_t i = 0; i < sizeof(others) / sizeof(*others); i++) {
		add_timer(file, point, others[i], &timers, settings);
	}
	settings_put(settings, point, DEFAULT_TIMERS, timers.text);
	const struct timer_kind *timer = scenario_leader_timer(scenario);
	if (timer != NULL) {
		const sim_time timeout_ns = protocol_patience_of(protocol, scenario->protocol.settings).least_ns;
		settings_put(settings, point, LEADER_TIMER, PHRASE("%.*s", (int)strcspn(timer->key, " "), timer->key));
		settings_put(settings, point, LEADER_TIMEOUT, PHRASE("%.9g", sim_time_to_s(timeout_ns)));
	}
}

/* Without it, a short election timeout or a server that returns from a partition causes elections. */
static void add_pre_vote(const struct scenario_file *file, size_t point, struct point_settings *settings)
{
	const struct plugin_value *protocol = &scenario_point(file, point)->protocol;
	const struct param *param = param_find(protocol->plugin->params, "pre_vote");
	if (param != NULL && param->kind == PARAM_BOOL &&
		*(const bool *)((const char *)protocol->settings + param->offset) &&
		scenario_leaves_auto(file, point, "protocol.pre_vote")) {
		unstated_add(settings, point, "protocol.pre_vote", "on, which prevents needless elections");
	}
}

/* Protocols have different defaults for it, which can rank them if several leaders fail. */
static void add_timeout_growth(const struct scenario_file *file, size_t point, struct point_settings *settings)
{
	const struct scenario *scenario = scenario_point(file, point);
	struct default_key key;
	if (may_fail(scenario) && scenario_leader_timer(scenario) != NULL &&
		scenario_default_key(file, point, PROTOCOL_KEY_GROWTH, &key) == DEFAULT_NUMBER) {
		unstated_add(settings, point, PROTOCOL_KEY_GROWTH,
			PHRASE("%s, which multiplies the timeout after each failed leader", key.value));
	}
}

/* The first validator usually leads, so a few clients are nearer to the leader than clients everywhere. */
static void add_client_places(const struct scenario *scenario, size_t point, struct point_settings *settings)
{
	const struct app *app = (const void *)scenario->workload.plugin;
	const struct workload_common *common = scenario->workload.settings;
	if (!app->has_clients || scenario->network.clients.plugin != NULL || !point_has_regions(scenario)) {
		return;
	}
	unstated_add(settings, point, "network.clients",
		common->clients == 1 ? "in the region of validator 0, which usually leads, so other clients would wait longer"
							 : "spread over the validators' regions");
}

/* Protocols repair a client's lost messages in other ways than their own, so sparing the clients can rank them. */
static void add_spared_clients(const struct scenario_file *file, size_t point, struct point_settings *settings)
{
	const struct scenario *scenario = scenario_point(file, point);
	const struct app *app = (const void *)scenario->workload.plugin;
	for (size_t i = 0; i < scenario->faults.n && app->has_clients; i++) {
		const struct note_phrase path = note_phrase("faults.%zu.among", i);
		if (plugin_declares(&scenario->faults.values[i], "may spare clients") &&
			scenario_leaves_auto(file, point, path.text)) {
			unstated_add(settings, point, path.text, "validators, so the fault spares the clients");
		}
	}
}

/* Protocols that rely on connections in practice are slow at repairing losses themselves, which can rank them. */
static void add_transport(const struct scenario *scenario, size_t point, struct point_settings *settings)
{
	if (scenario->network.loss == 0 || scenario->network.transport.plugin != NULL) {
		return;
	}
	unstated_add(settings, point, "network.transport",
		((const struct app *)(const void *)scenario->workload.plugin)->has_clients
			? "unset, so no TCP repairs the losses, which hit the clients too, and TCP can change a ranking"
			: "unset, so no TCP repairs the losses, and TCP can change a ranking");
	if (plugin_declares(&scenario->protocol, "adds retransmission")) {
		stored_remark_put(settings, point, "network.transport", "synod adds retransmissions to the published protocol");
	}
}

static void add_empty_requests(const struct scenario_file *file, size_t point, struct point_settings *settings)
{
	const struct scenario *scenario = scenario_point(file, point);
	const struct app *app = (const void *)scenario->workload.plugin;
	const struct workload_common *common = scenario->workload.settings;
	const bool studies_links = scenario->network.bandwidth_bps > 0 &&
		!scenario_leaves_auto(file, point, "network.bandwidth");
	if (app->has_clients && common->size_bytes == 0 && studies_links &&
		param_find(app->plugin.params, "size") != NULL && scenario_leaves_auto(file, point, "workload.size")) {
		unstated_add(settings, point, "workload.size", "0 B");
		stored_remark_put(
			settings, point, "workload.size", "requests have no payload, so the bandwidth limits only headers");
	}
}

/* A client that waits for each reply leaves the system idle most of the time, and a single client never conflicts with itself. */
static void add_single_client(const struct scenario_file *file, size_t point, struct point_settings *settings)
{
	const struct scenario *scenario = scenario_point(file, point);
	const struct app *app = (const void *)scenario->workload.plugin;
	const struct workload_common *common = scenario->workload.settings;
	struct number_key clients;
	if (!app->has_clients || common->arrivals.plugin != NULL ||
		!scenario_number_key(scenario, DEFAULT_OF_CLIENTS, &clients) || clients.value != 1 ||
		!scenario_leaves_auto(file, point, DEFAULT_OF_CLIENTS) ||
		!scenario_leaves_auto(file, point, "workload.outstanding")) {
		return;
	}
	unstated_add(settings, point, DEFAULT_OF_CLIENTS, "1, so the throughput may be far below the capacity");
	if (protocol_converges(&scenario->protocol)) {
		stored_remark_put(settings, point, DEFAULT_OF_CLIENTS,
			"answers change only if the requests of several clients conflict, so try one client for each validator");
	} else if (protocol_has_graph((const void *)scenario->protocol.plugin)) {
		stored_remark_put(settings, point, DEFAULT_OF_CLIENTS,
			"most rounds are then empty, so a higher load needs far fewer messages and bytes per item");
	}
}

/* During an outage, each waiting client delays a single request, so the latencies hardly show it. */
static void add_closed_loop(const struct scenario_file *file, size_t point, struct point_settings *settings)
{
	const struct scenario *scenario = scenario_point(file, point);
	const struct app *app = (const void *)scenario->workload.plugin;
	const struct workload_common *common = scenario->workload.settings;
	if (app->has_clients && common->arrivals.plugin == NULL && may_fail(scenario) &&
		scenario_leaves_auto(file, point, "workload.arrivals")) {
		unstated_add(settings, point, "workload.arrivals",
			"unset, so clients wait for each reply, and the latencies hardly show an outage");
	}
}

/* Clients that get their replies at the same moment also send their next requests together, which then share a batch. */
static void add_lockstep(const struct scenario_file *file, size_t point, struct point_settings *settings)
{
	const struct scenario *scenario = scenario_point(file, point);
	const struct app *app = (const void *)scenario->workload.plugin;
	const struct workload_common *common = scenario->workload.settings;
	if (app->has_clients && common->arrivals.plugin == NULL && common->clients > 1 &&
		protocol_traits_of(&scenario->protocol).batch != 1 && scenario_leaves_auto(file, point, "network.latency")) {
		unstated_add(settings, point, "network.latency",
			"constant, so clients can stay in step and share batches, which jitter prevents");
	}
}

static void add_free_cpus(const struct scenario_file *file, size_t point, struct point_settings *settings)
{
	const struct scenario *scenario = scenario_point(file, point);
	if (scenario->like.plugin == NULL && scenario_leaves_auto(file, point, "node.send") &&
		scenario_leaves_auto(file, point, "node.receive")) {
		const struct server_costs costs = server_costs_of(scenario);
		unstated_add(settings, point, DEFAULT_OF_CPUS, "unset, so messages take no CPU time");
		settings_put(settings, point, SERVER_MESSAGE, PHRASE("%.9g", costs.message_s));
		settings_put(settings, point, SERVER_CLIENT_MESSAGE, PHRASE("%.9g", costs.client_message_s));
	}
}

/* A longer run has more items that no fault has touched, or more after a crash. */
static void add_length_with_faults(const struct scenario *scenario, size_t point, struct point_settings *settings)
{
	bool is_timed = false;
	for (size_t i = 0; i < scenario->faults.n; i++) {
		const struct fault_common *fault = scenario->faults.values[i].settings;
		is_timed |= fault->from_ns > 0 || fault->until_ns != SIM_NEVER;
	}
	if (scenario->stop.is_default && is_timed && scenario->stop.arrivals_ns != SIM_NEVER) {
		char length[32];
		duration_print(scenario->stop.arrivals_ns, length, sizeof(length));
		unstated_add(
			settings, point, "stop.arrivals", PHRASE("%s, so the means include the time without faults", length));
	}
}

/* The outage of a stalled run lasts until its end, which therefore decides its throughput and availability. */
static void add_end_of_stall(const struct scenario_file *file, size_t point, struct point_settings *settings)
{
	const struct stop_settings *stop = &scenario_point(file, point)->stop;
	if (scenario_leaves_auto(file, point, "stop.time") && (stop->is_default || stop->arrivals_ns == SIM_NEVER)) {
		unstated_add(settings, point, "stop.time", "unset");
		stored_remark_put(settings, point, "stop.time", "synod chooses the time over which a stalled run is measured");
	}
}

/* Many papers assume aggregate signatures, without which a linear protocol sends a quadratic number of bytes. */
static void add_signatures(const struct scenario_file *file, size_t point, struct point_settings *settings)
{
	const struct plugin_value *protocol = &scenario_point(file, point)->protocol;
	const char *name = strchr(PROTOCOL_KEY_SIGNATURES, '.') + 1;
	if (param_find(protocol->plugin->params, name) != NULL && !protocol_traits_of(protocol).aggregates &&
		scenario_leaves_auto(file, point, PROTOCOL_KEY_SIGNATURES)) {
		unstated_add(settings, point, PROTOCOL_KEY_SIGNATURES, "list, so certificates grow with the validators");
	}
}

void unstated_system_store(const struct scenario_file *file, size_t point, struct point_settings *settings)
{
	const struct scenario *scenario = scenario_point(file, point);
	unstated_add_flagged(file, point, "protocol", &scenario->protocol, settings);
	unstated_add_flagged(file, point, "network.topology", &scenario->network.topology, settings);
	add_batch_delay(file, point, settings);
	add_window(file, point, settings);
	add_timers(file, point, settings);
	add_pre_vote(file, point, settings);
	add_timeout_growth(file, point, settings);
	add_client_places(scenario, point, settings);
	add_spared_clients(file, point, settings);
	add_transport(scenario, point, settings);
	add_empty_requests(file, point, settings);
	add_single_client(file, point, settings);
	add_closed_loop(file, point, settings);
	add_lockstep(file, point, settings);
	add_free_cpus(file, point, settings);
	add_length_with_faults(scenario, point, settings);
	add_end_of_stall(file, point, settings);
	add_signatures(file, point, settings);
	settings_put(settings, point, "summary.within", scenario_leaves_auto(file, point, "kpi.within") ? "" : "on");
}
