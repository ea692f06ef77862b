/* Refuses the settings that have no effect on messages in meshes (sim/mesh.h). */
#include "point.h"

#include "attacks/attack.h"
#include "engine/fault.h"
#include "engine/topology.h"
#include "scenarios/parts.h"
#include "protocols/questions.h"

#include <string.h>

bool scenario_has_meshes(const struct scenario *scenario)
{
	return protocol_traits_of(&scenario->protocol).mesh_param != NULL;
}

#define IN_MESHES "works in meshes"

static void name_fitting_faults(char *out, size_t size)
{
	const char *names[PLUGINS_MAX];
	size_t n = 0;
	for (const struct plugin *const *fault = fault_registry.plugins; *fault != NULL; fault++) {
		if (plugin_declares(&(struct plugin_value){*fault, NULL}, IN_MESHES)) {
			names[n++] = (*fault)->name;
		}
	}
	names_join(out, size, names, n, " or ");
}

/* Meshes have links of their own, and no single copies that a fault, an attack or a critical path could follow. */
bool check_meshes(struct reader *reader, const struct tree *root, const struct scenario *scenario)
{
	const struct protocol_traits traits = protocol_traits_of(&scenario->protocol);
	if (traits.mesh_param == NULL) {
		return true;
	}
	bool good = true;
	const struct topology *topology = (const void *)scenario->network.topology.plugin;
	if ((topology && topology->link) || scenario->network.gossip.plugin) {
		const char *key = topology && topology->link ? "network.topology" : "network.gossip";
		good = refuse_at(reader, root, key,
			"remove %s and set protocol.%s instead: with protocol.%s, the protocol has its own gossip", key,
			traits.peers_param, traits.mesh_param);
	}
	if (scenario->network.transport.plugin || scenario->node.receive_mb_ns > 0) {
		const char *key = scenario->network.transport.plugin ? "network.transport" : "node.receive_per_mb";
		good = refuse_at(reader, root, key,
			"%s does not work with protocol.%s, whose gossip ignores it: remove one of them", key, traits.mesh_param);
	}
	for (size_t i = 0; i < scenario->record.n; i++) {
		if (strcmp(scenario->record.names[i], "path") == 0) {
			good = refuse_at(reader, root, "record",
				"record: the table `path` does not work with protocol.%s, whose gossip is not traced: remove `path`",
				traits.mesh_param);
		}
	}
	for (size_t i = 0; i < scenario->faults.n; i++) {
		const struct plugin *fault = scenario->faults.values[i].plugin;
		if (fault && !plugin_declares(&scenario->faults.values[i], IN_MESHES)) {
			char fitting[200];
			name_fitting_faults(fitting, sizeof(fitting));
			good = refuse_entry(reader, root, "faults", i, NULL, "fault `%s` does not work with protocol.%s: use %s",
				fault->name, traits.mesh_param, fitting);
		}
	}
	for (size_t i = 0; i < scenario->attacks.n; i++) {
		const struct attack *attack = (const void *)scenario->attacks.values[i].plugin;
		if (attack && attack_on_nodes(attack)) {
			good = refuse_entry(reader, root, "attacks", i, NULL,
				"attack `%s` does not work with protocol.%s: remove `%s`, or use the fault `crash` for absent nodes",
				attack->plugin.name, traits.mesh_param, traits.mesh_param);
		}
	}
	return good;
}
