#include "builtin_plugins.h"

#include "attacks/attack.h"
#include "attacks/builtin.h"
#include "engine/builtin.h"
#include "engine/fault.h"
#include "engine/gossip.h"
#include "engine/latency.h"
#include "engine/topology.h"
#include "protocols/builtin.h"
#include "protocols/protocol.h"
#include "sim/registry.h"
#include "workloads/builtin.h"
#include "workloads/membership_rule.h"
#include "workloads/monitor.h"
#include "workloads/prediction.h"
#include "workloads/rewards.h"
#include "workloads/rules.h"
#include "workloads/workload.h"

void builtin_add(void)
{
	registry_fill(&latency_registry, builtin_latencies);
	registry_fill(&topology_registry, builtin_topologies);
	registry_fill(&gossip_registry, builtin_gossip);
	registry_fill(&fault_registry, builtin_faults);
	registry_fill(&protocol_registry, builtin_protocols);
	registry_fill(&workload_registry, builtin_apps);
	registry_fill(&predictor_registry, builtin_predictors);
	registry_fill(&scorer_registry, builtin_scorers);
	registry_fill(&aggregator_registry, builtin_aggregators);
	registry_fill(&monitor_registry, builtin_monitors);
	registry_fill(&reward_registry, builtin_rewards);
	registry_fill(&membership_registry, builtin_memberships);
	registry_fill(&attack_registry, builtin_attacks);
}
