/* Refuses the settings that need messages between validators, if these share one replica (protocols/traits.h). */
#include "point.h"

#include "attacks/attack.h"
#include "base/facts.h"
#include "protocols/questions.h"
#include "workloads/app.h"

bool check_one_replica(struct reader *reader, const struct tree *root, const struct scenario *scenario)
{
	const char *key = protocol_traits_of(&scenario->protocol).one_replica_param;
	const struct app *app = (const void *)scenario->workload.plugin;
	bool good = true;
	if (key == NULL) {
		return true;
	}
	if (app != NULL && !app->predicted) {
		good = refuse_at(reader, root, "protocol",
			"protocol.%s: one replica serves to compare aggregators on validators' reports, but the workload `%s` has none: remove `%s`",
			key, app->plugin.name, key);
	}
	if (scenario->mempool.plugin != NULL) {
		good = refuse_at(reader, root, "mempool",
			"a mempool needs messages between validators, but these share one replica: remove protocol.%s", key);
	}
	for (size_t i = 0; i < scenario->faults.n; i++) {
		const struct plugin *fault = scenario->faults.values[i].plugin;
		if (fault != NULL && !plugin_declares(&scenario->faults.values[i], "works with one replica")) {
			good = refuse_entry(reader, root, "faults", i, NULL,
				"fault `%s` needs messages between validators or a disk for each, but they share one replica: remove protocol.%s",
				fault->name, key);
		}
	}
	for (size_t i = 0; i < scenario->attacks.n; i++) {
		const struct attack *attack = (const void *)scenario->attacks.values[i].plugin;
		if (attack != NULL && attack_on_nodes(attack)) {
			good = refuse_entry(reader, root, "attacks", i, NULL,
				"attack `%s` needs messages between validators, but these share one replica: remove protocol.%s",
				attack->plugin.name, key);
		}
	}
	return good;
}
