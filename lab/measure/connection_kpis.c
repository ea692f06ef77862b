/* The load of connections. Only files of scenarios with `network.transport` have this KPI. */
#include "engine/transport.h"
#include "kpis.h"

KPI_IS(connection_busy, transport_busy_share(&run->lab->world))

const struct kpi_table connection_kpis = {
	.kpis =
		(const struct kpi[]){
			{KPI(SHARE, "connection_busy", "use of a connection's window", connection_busy),
				.traits = KPI_OF_SYSTEM | KPI_UTILISATION, .since = RELEASE(0, 3),
				.help = "mean share of `network.transport.window` that was under way on the busiest connection"},
			{0}},
	.view = VIEW_RUN,
};
