/* The field's names for methods of training that are combinations of keys here. */
#include "params.h"

#include "base/other_names.h"
#include "scenarios/plugin_settings.h"

static const struct {
	const char *names; /* only their letters, in lower case */
	const char *keys;
} methods[] = {
	{"dsgd|dpsgd|dfl|gossip|gossiplearning|gossipsgd|decentralized|decentralised|decentralizedsgd|decentralizedlearning|decentralizedtraining",
		"decentralized training (D-PSGD, gossip learning) is `protocol: exchange` with `workload: fltrain`, `aggregator: mean` and a `network.topology`"},
	{"epidemic|epidemiclearning|eloracle|ellocal|dynamic",
		"Epidemic Learning, with a new graph in each round, is `protocol: exchange` with `network: {topology: time-varying}`"},
	{"fedavg|fedsgd|fl|federated|federatedaveraging|federatedlearning|localsgd",
		"federated averaging (FedAvg) is `protocol: central` with `aggregator: mean` and `workload: {kind: fltrain, server: plain, quorum: n, weights: rows, optimiser: sgd, local_steps: 5}`"},
};

const char *keys_of_method(const char *name)
{
	for (size_t i = 0; i < sizeof(methods) / sizeof(methods[0]); i++) {
		if (is_term(name, methods[i].names)) {
			return methods[i].keys;
		}
	}
	return NULL;
}
