/* The keys `assumes` and `promises`, whose defaults the protocol declares. */
#include "point.h"

#include "base/facts.h"
#include "engine/topology.h"
#include "protocols/questions.h"

static void resolve(int *stated, bool is_declared)
{
	if (*stated == STATED_AUTO) {
		*stated = is_declared ? STATED_ON : STATED_OFF;
	}
}

static void resolve_all(struct scenario *scenario, const struct protocol_traits *traits)
{
	const struct plugin_value *protocol = &scenario->protocol;
	struct assumptions *assumes = &scenario->assumes;
	if (assumes->max_delay_ns == PARAM_AUTO_VALUE) {
		assumes->max_delay_ns = traits->max_delay_ns > 0 ? traits->max_delay_ns : SIM_NEVER;
	}
	/* Neither a lost message nor a validator that is down meets a bound on delays. */
	bool is_synchronous = assumes->max_delay_ns != SIM_NEVER;
	if (assumes->max_amnesia == PARAM_AUTO_VALUE && traits->limits_amnesia) {
		assumes->max_amnesia = traits->max_amnesia;
	} else if (assumes->max_amnesia == PARAM_AUTO_VALUE) {
		assumes->max_amnesia = is_synchronous ? 0 : INT64_MAX;
	}
	resolve(&assumes->reliable_links, is_synchronous || plugin_declares(protocol, "assumes reliable links"));
	resolve(&assumes->ordered_links, plugin_declares(protocol, "assumes ordered links"));
	resolve(&scenario->promises.totality, plugin_declares(protocol, "promises totality") && scenario->layers == NULL);
}

/* The key of an assumption that the fault cannot obey; NULL: there is none. */
static const char *broken_by(const struct assumptions *assumes, const struct plugin_value *fault)
{
	bool repeats = plugin_declares(fault, "repeats messages");
	if (assumes->reliable_links == STATED_ON && (repeats || plugin_declares(fault, "loses messages at random"))) {
		return "reliable_links";
	}
	if (assumes->ordered_links == STATED_ON && repeats) {
		return "ordered_links";
	}
	return assumes->max_delay_ns != SIM_NEVER && plugin_declares(fault, "makes validators late") ? "max_delay" : NULL;
}

const char *scenario_indirect_way(const struct scenario *scenario)
{
	const struct topology *topology = (const void *)scenario->network.topology.plugin;
	if (scenario->network.gossip.plugin != NULL) {
		return "network.gossip";
	}
	const struct protocol *protocol = (const void *)scenario->protocol.plugin;
	if (topology->link != NULL && scenario->network.unicast == UNICAST_ROUTED && !protocol->relays) {
		return "network.unicast";
	}
	return protocol_traits_of(&scenario->protocol).mesh_param;
}

static bool check_enforced(struct reader *reader, const struct tree *root, const struct scenario *scenario)
{
	const char *other_way = scenario_indirect_way(scenario);
	const struct assumptions *assumes = &scenario->assumes;
	bool good = true;
	if (assumes->reliable_links == STATED_ON && scenario->network.loss > 0) {
		good = refuse_at(reader, root, "network.loss",
			"network.loss cannot obey assumes.reliable_links: remove it, or remove assumes.enforced");
	}
	if (assumes_of_links(assumes) && other_way != NULL) {
		good = refuse_at(reader, root, "assumes.enforced",
			"assumptions about links hold only for direct messages: remove `%s`, or assumes.enforced", other_way);
	}
	for (size_t i = 0; i < scenario->faults.n; i++) {
		const struct plugin_value *fault = &scenario->faults.values[i];
		const char *key = broken_by(assumes, fault);
		if (key != NULL) {
			good = refuse_entry(reader, root, "faults", i, NULL,
				"fault `%s` cannot obey assumes.%s: remove it, or remove assumes.enforced", fault->plugin->name, key);
		}
	}
	return good;
}

bool finish_assumptions(struct reader *reader, const struct tree *root, struct scenario *scenario)
{
	const struct protocol_traits traits = protocol_traits_of(&scenario->protocol);
	resolve_all(scenario, &traits);
	return !scenario->assumes.enforced || check_enforced(reader, root, scenario);
}
