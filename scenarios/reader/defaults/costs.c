/* Estimates the time that processors and network cards add to the delays of messages. Automatic timeouts and the default batch
 * depend on these estimates. */
#include "point.h"

#include "engine/gossip.h"
#include "engine/transport.h"
#include "protocols/questions.h"
#include "scenarios/machines.h"
#include "workloads/app.h"
#include "workloads/workload.h"

#include <math.h>

enum { HEADER_BYTES = 64, PAYLOAD_BYTES = 64, LOOP_BYTES = 1 << 16 };

static int64_t integer_setting(const struct plugin_value *value, const char *name, int64_t otherwise)
{
	const struct param *param = value->plugin ? param_find(value->plugin->params, name) : NULL;
	return param && value->settings && (param->kind == PARAM_INT || param->kind == PARAM_BYTES)
		? *(const int64_t *)(const void *)((const char *)value->settings + param->offset)
		: otherwise;
}

sim_time scenario_mac_ns(const struct scenario *scenario)
{
	const struct protocol *protocol = (const void *)scenario->protocol.plugin;
	const void *settings = scenario->protocol.settings;
	return protocol && settings && protocol->macs && protocol->macs(settings) ? scenario->node.mac_ns : 0;
}

double requests_under_way(const struct scenario *scenario)
{
	const struct app *workload = (const void *)scenario->workload.plugin;
	const struct workload_common *common = scenario->workload.settings;
	bool closed = workload && common && workload->has_clients && !common->arrivals.plugin;
	return closed ? fmax((double)common->clients, 1) * fmax((double)common->outstanding, 1) : 0;
}

double estimated_request_bytes(const struct scenario *scenario)
{
	const struct app *app = (const void *)scenario->workload.plugin;
	const double signature = app != NULL && !app->has_clients ? fmax((double)scenario->signature_bytes, 0) : 0;
	return HEADER_BYTES + (double)integer_setting(&scenario->workload, "size", PAYLOAD_BYTES) + signature;
}

double estimated_entry_bytes(const struct scenario *scenario)
{
	return scenario->mempool.plugin != NULL ? MEMPOOL_DIGEST_BYTES : estimated_request_bytes(scenario);
}

/* The time in which a validator's processor receives, checks, executes and answers a request, without the cost of its bytes. */
static double request_work_ns(const struct scenario *scenario)
{
	const struct node_costs *costs = &scenario->node;
	return (double)costs->receive_ns + (double)costs->send_ns + (double)costs->execute_ns +
		((double)costs->verify_client_ns + (double)costs->sign_client_ns) / fmax(scenario_fewest_cores(scenario), 1);
}

sim_time closed_loop_queue_ns(const struct scenario *scenario)
{
	double bytes = HEADER_BYTES + (double)integer_setting(&scenario->workload, "size", 0);
	double each_ns = request_work_ns(scenario) + bytes * (double)scenario->node.receive_mb_ns / 1e6;
	if (scenario->network.bandwidth_bps > 0) {
		each_ns += bytes * (double)scenario->n_validators * 8e9 / scenario->network.bandwidth_bps;
	}
	return scale_time(requests_under_way(scenario), (sim_time)fmin(each_ns, 9.2e18));
}

/* The time for which processors work on the bytes of a batch, in a message of `message` bytes. */
static double bytes_work_ns(const struct scenario *scenario, uint32_t n_links, double batch, double message)
{
	const struct gossip_settings *gossip = scenario->network.gossip.settings;
	double work_ns = gossip != NULL ? n_links * (double)gossip->validation_ns * batch / 1e6 : 0;
	work_ns += (n_links + 1) * (double)scenario->node.receive_mb_ns * message / 1e6;
	return work_ns + 3 * (double)scenario->node.code_mb_ns * batch / 1e6; /* to encode, to decode and to check */
}

/* The time for which a message waits for the window of its connection. */
static double window_wait_ns(const struct scenario *scenario, double message)
{
	const struct transport_settings *transport = scenario->network.transport.settings;
	if (transport == NULL || transport->window_bytes <= 0) {
		return 0;
	}
	double round_trip_ns = 2 * (double)scenario->shape.delay_p999_ns / transport_n_delays(transport);
	return transport_n_waits(transport, 2 * message) * round_trip_ns;
}

double transaction_card_ns(const struct scenario *scenario)
{
	const double bytes = ((double)scenario_n_voters(scenario) - 1) * estimated_entry_bytes(scenario);
	return scenario->network.bandwidth_bps > 0 ? fmax(bytes, 0) * 8e9 / scenario->network.bandwidth_bps : 0;
}

double transaction_ns(const struct scenario *scenario, uint32_t n_links)
{
	const double bytes = estimated_entry_bytes(scenario);
	return transaction_card_ns(scenario) + request_work_ns(scenario) + bytes_work_ns(scenario, n_links, bytes, bytes) +
		window_wait_ns(scenario, DEFAULT_BATCH_MAX * bytes) / DEFAULT_BATCH_MAX / 2;
}

/* Estimates upper bounds of the costs that processors and network cards add to delays, since timers without
 * them would expire in normal operation.
 *
 * - A round: each node sends one message to all others and receives one from each.
 * - In bulk: a batch to all validators, or a chunk of a snapshot. It may wait at the cards of sender and receiver,
 *   behind earlier messages of the same size. The clients of a closed loop can fill a batch with the requests that they
 *   have under way, or 64 KiB. Other batches may be full after an outage; up to 4 MiB are expected, or the batch that the
 *   load needs. Gossip validates a batch after each of n_links links. Its receiver pays for its bytes, and each full window
 *   of a connection takes a round trip. The margins of the timeouts cover the work on BATCH_USUAL requests, but not on more. */
void finish_costs(const struct reader *reader, struct scenario *scenario, uint32_t n_links)
{
	const struct node_costs *costs = &scenario->node;
	struct shape *shape = &scenario->shape;
	double others = reader->n_validators > 0 ? reader->n_validators - 1 : 0;
	double bytes_per_ns = scenario->network.bandwidth_bps / 8e9;
	const double signature = fmax((double)scenario->signature_bytes, 0);
	const double transaction = estimated_entry_bytes(scenario);
	double check_ns = (double)sim_time_add(costs->verify_ns, scenario_mac_ns(scenario));
	double n_cores = fmax(scenario_fewest_cores(scenario), 1); /* 0 after a wrong value */
	double round_ns = (double)costs->sign_ns + others * ((double)costs->send_ns + (double)costs->receive_ns) +
		fmax(fmin(others, 1), others / n_cores) * check_ns;
	const struct protocol_traits traits = protocol_traits_of(&scenario->protocol);
	if (traits.aggregates) {
		round_ns += (double)costs->aggregate_ns + (double)costs->verify_aggregate_ns;
	}
	const double limit = fmax(protocol_batch_of(&scenario->protocol), 1), under_way = requests_under_way(scenario);
	const double expected = under_way > 0 ? fmax(transaction * under_way, LOOP_BYTES)
										  : fmax(transaction * fmax(scenario->load_batch, 1), OPEN_BATCH_BYTES);
	const double batch = fmin(transaction * limit, expected), message = fmax(batch, (double)traits.chunk_bytes);
	double bulk_ns = bytes_work_ns(scenario, n_links, batch, message) + window_wait_ns(scenario, message);
	bulk_ns += 2 * fmax(fmin(limit, scenario->load_batch) - BATCH_USUAL, 0) * request_work_ns(scenario);
	if (bytes_per_ns > 0) {
		const double certificate = traits.aggregates ? 0 : (others + 1) * signature;
		double largest = fmax((others + 1) * (HEADER_BYTES + certificate + batch), 2 * (double)traits.chunk_bytes);
		round_ns += 2 * others * (HEADER_BYTES + signature) / bytes_per_ns;
		bulk_ns += 2 * largest / bytes_per_ns;
	}
	shape->round_ns = round_ns >= 9.2e18 ? SIM_NEVER : (sim_time)round_ns;
	shape->bulk_ns = bulk_ns >= 9.2e18 ? SIM_NEVER : (sim_time)bulk_ns;
}
