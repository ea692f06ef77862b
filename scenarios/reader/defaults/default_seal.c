/* The default time for which predictions stay sealed.
 *
 * Without a common log, no validator knows when all commitments have arrived. A prediction that it revealed earlier could
 * overtake them, and the item would then wait for its deadline. */
#include "point.h"

#include "protocols/protocol.h"
#include "workloads/workload.h"

void finish_seal(const struct scenario *scenario)
{
	struct workload_common *common = scenario->workload.settings;
	if (common->seal_ns != PARAM_AUTO_VALUE) {
		return;
	}
	const struct protocol *protocol = (const void *)scenario->protocol.plugin;
	common->seal_ns = 0;
	if (common->reports == REPORTS_SEALED && !protocol->ordered) {
		common->seal_ns = sim_time_add(scenario->shape.delay_p999_ns, scenario->shape.round_ns);
	}
}
