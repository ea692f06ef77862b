/* The model's side of `./dev tcp` (compare_tcp.py): sends messages over one simulated connection, and prints the
 * delay of each in ns, in the order of arrival.
 *
 * Standard input has a line "ONE_WAY_NS NAGLE SLOW_START WINDOW_BYTES LOSS N_TURNS", and a line "TIME_NS BYTES" for each message. If N_TURNS
 * is above 0, both nodes send these messages. Each answers the other's messages until it has sent so many. */
#include "host.h"

#include "engine/transport.h"

#include <inttypes.h>
#include <stdio.h>

static void answer(struct host *host, struct node *node, const struct message *message)
{
	if (node->traffic->messages_sent < *(const uint64_t *)host->user) {
		host_send(host, node->id, message->from, KIND, message->size_bytes, (uint64_t)host->world.now);
	}
}

int main(void)
{
	uint64_t n_turns;
	sim_time one_way_ns, at_ns;
	int nagle, slow_start;
	int64_t window_bytes;
	double loss;
	if (scanf("%" SCNd64 "%d%d%" SCNd64 "%lf%" SCNu64, &one_way_ns, &nagle, &slow_start, &window_bytes, &loss,
			&n_turns) != 6) {
		return 2;
	}
	struct host_latency latency = host_constant(one_way_ns);
	struct world_settings settings = host_settings(2, &latency);
	settings.transport = &(struct transport_settings){nagle != 0, window_bytes, slow_start};
	settings.loss = loss;
	struct host *host = host_create(&settings);
	host->user = &n_turns;
	host->on_message = answer;
	for (uint32_t size_bytes; scanf("%" SCNd64 "%" SCNu32, &at_ns, &size_bytes) == 2;) {
		host_send_at(host, at_ns, 0, 1, KIND, size_bytes, (uint64_t)at_ns);
		if (n_turns > 0) {
			host_send_at(host, at_ns, 1, 0, KIND, size_bytes, (uint64_t)at_ns);
		}
	}
	world_run(&host->world);
	for (size_t i = 0; i < host->n; i++) {
		printf("%" PRId64 "\n", host->trace[i].at - (sim_time)host->trace[i].instance);
	}
	host_destroy(host);
	return 0;
}
