/* The load of connections. Only files of scenarios with `network.transport` have this KPI. */
#include "engine/transport.h"
#include "kpis.h"

static double connection_busy(const struct measured *run)
{
	double share;
	FROM_TRAFFIC(&run->lab->world, 0, share, transport_busy_share(&run->lab->world));
	return share;
}

const struct kpi_table connection_kpis = {
	.kpis =
		(const struct kpi[]){
			{KPI(SHARE, "connection_busy", "use of a connection's window", connection_busy),
				.traits = KPI_OF_SYSTEM | KPI_UTILISATION,
				.help =
					"utilisation of the busiest connection: the mean fraction of its `network.transport.window` that was "
					"filled by data in flight"},
			{0}},
	.view = VIEW_RUN,
};
