/* The field's names for methods and data sets that have no plugin of their own here. */
#include "params.h"

#include "base/other_names.h"
#include "scenarios/plugin_settings.h"

#define OF_TRAINING "protocol|workload|topology"

static const struct {
	const char *sorts; /* of the things for which a user may write these names */
	const char *names; /* only their letters, in lower case */
	const char *keys;
} methods[] = {
	{OF_TRAINING,
		"dsgd|dpsgd|dfl|gossip|gossiplearning|gossipsgd|decentralized|decentralised|decentralizedsgd|decentralizedlearning|decentralizedtraining",
		"decentralized training (D-PSGD, gossip learning) is `protocol: exchange` with `workload: fltrain`, `aggregator: mean` and a `network.topology`"},
	{OF_TRAINING, "epidemic|epidemiclearning|eloracle|ellocal|dynamic",
		"Epidemic Learning, with a new graph in each round, is `protocol: exchange` with `network: {topology: time-varying}`"},
	{OF_TRAINING, "fedavg|fedsgd|fl|federated|federatedaveraging|federatedlearning|localsgd",
		"federated averaging (FedAvg) is `protocol: central` with `aggregator: mean` and `workload: {kind: fltrain, server: plain, quorum: n, weights: rows, optimiser: sgd, local_steps: 5}`"},
	{"workload|table", "mnist|fashionmnist|emnist|femnist|cifar|cifar10|cifar100|imagenet",
		"this data set is not built in. `workload: {kind: fltrain, data: digits}` has small handwritten digits. For other data, give `data` a CSV file, or a PyTorch `Dataset` in Python (see docs/topics/pytorch.md)"},
	{"attack", "gaussian|gauss|normal|gaussiannoise|normalnoise|whitenoise|randomnoise",
		"the attack `noise` adds Gaussian noise to a prediction or a gradient. The attack `random` replaces a gradient by Gaussian noise"},
};

const char *keys_of_method(const char *name, const char *sort)
{
	for (size_t i = 0; i < sizeof(methods) / sizeof(methods[0]); i++) {
		if (is_term(name, methods[i].names) && (sort == NULL || is_one_of(sort, methods[i].sorts))) {
			return methods[i].keys;
		}
	}
	return NULL;
}
