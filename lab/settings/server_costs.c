/* See lab/server_costs.h. */
#include "lab/server_costs.h"

#include "base/param_kind.h"
#include "base/quantity.h"
#include "protocols/questions.h"
#include "scenarios/as_data.h"
#include "scenarios/machines.h"
#include "workloads/app.h"

#include <assert.h>

/* The CPU time that a server needs to send or to receive a message, on average. */
static double server_message_s(void)
{
	const struct plugin *server = param_find(scenario_params, "node.like")->registry->plugins[0];
	sim_time send_ns = 0, receive_ns = 0;
	quantity_duration(param_find(server->params, "send")->fallback, &send_ns);
	quantity_duration(param_find(server->params, "receive")->fallback, &receive_ns);
	return sim_time_to_s(send_ns + receive_ns) / 2;
}

/* A leader that alone answers the clients, as in Raft, is one end of every message. PBFT's primary receives all reports. The
 * voters share all other messages evenly. */
struct server_costs server_costs_of(const struct scenario *scenario)
{
	const struct protocol *protocol = (const void *)scenario->protocol.plugin;
	const struct app *app = (const void *)scenario->workload.plugin;
	const double each_s = server_message_s(), n_voters = scenario_n_voters(scenario);
	assert(n_voters > 0);
	if ((protocol->client == CLIENT_HINTED || protocol->client == CLIENT_COORDINATOR) && !scenario->mempool.plugin) {
		return (struct server_costs){each_s, each_s};
	}
	const bool gets_all_reports = protocol->client == CLIENT_TO_ALL && !app->has_clients;
	return (struct server_costs){2 * each_s / n_voters, gets_all_reports ? each_s : each_s / n_voters};
}
