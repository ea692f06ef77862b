/* Attacks on clients: `false-reply`, `censor`. */
#include "on_nodes.h"
#include "base/list_search.h"

#include <inttypes.h>
#include <stdio.h>

static void false_reply_tamper(const void *settings, struct attack_copy *copy)
{
	if (copy->role == ROLE_CLIENT) {
		copy->hands->misinform(copy);
	}
}

const struct attack attack_false_reply = {
	.plugin = {PLUGIN("false-reply", attack_who_params, struct attack_who),
		.summary = "replies to clients with a wrong result, which is the same for all attackers (`requests` and "
				   "`kv` workloads)",
		.facts = "needs clients", .finish = attack_nodes_finish},
	.knows = "the true result, from which all colluders derive the same false one. The attacker answers after it has "
			 "executed the request. Otherwise it is an honest replica",
	.tamper = false_reply_tamper,
};

struct attack_censor {
	struct attack_common common;
	struct node_list of;
	int64_t item; /* -1: any */
};

static bool censor_ignores(const void *settings, const struct attack_request *request)
{
	const struct attack_censor *attack = settings;
	return (attack->item >= 0 && request->item == (uint64_t)attack->item) ||
		numbers_have(attack->of.nodes, attack->of.n, request->from);
}

static bool censor_finish(void *settings, const struct shape *shape, const char **param, char error[256])
{
	const struct attack_censor *attack = settings;
	*param = "of";
	if (attack->of.leader) {
		snprintf(error, 256, "must be clients, such as [client 0], or validators in workloads without clients");
		return false;
	}
	if (attack->of.n == 0 && attack->item < 0) {
		snprintf(error, 256, "is missing: name the clients to censor, or set `item` to the number of an item");
		return false;
	}
	for (size_t i = 0; i < attack->of.n; i++) {
		uint32_t node = attack->of.nodes[i];
		if (node < NODE_CLIENT && shape->n_clients > 0) {
			snprintf(error, 256,
				"names validator %" PRIu32 ", which submits nothing here: name clients, such as [client 0]", node);
			return false;
		}
		if (node >= NODE_CLIENT && shape->n_clients == 0) {
			snprintf(error, 256, "names client %" PRIu32 ", but this workload has no clients: name validators",
				node - NODE_CLIENT);
			return false;
		}
		if (node >= NODE_CLIENT && node - NODE_CLIENT >= shape->n_clients) {
			snprintf(error, 256, "names client %" PRIu32 ", but the last is client %" PRIu32, node - NODE_CLIENT,
				shape->n_clients - 1);
			return false;
		}
	}
	return attack_nodes_finish(settings, shape, param, error);
}

static const struct param censor_params[] = {
	ATTACK_WHO_PARAMS(struct attack_censor),
	{PARAM(NODES, "of", struct attack_censor, of), .flags = PARAM_CLIENTS,
		.help = "clients whose transactions the attacker ignores, such as [client 0]. If the workload has no "
				"separate clients, list validators instead, such as [0]"},
	{PARAM(INT, "item", struct attack_censor, item), .flags = PARAM_NONE, .max = 1e15, .fallback = "none",
		.help = "index of an item whose transactions the attacker ignores. You must set `item`, `of` or both"},
	PARAM_END,
};

const struct attack attack_censor = {
	.plugin = {PLUGIN("censor", censor_params, struct attack_censor),
		.summary = "ignores all transactions from certain clients or about one item, so that they must wait for "
				   "another proposer",
		.finish = censor_finish, .facts = "allows replays"},
	.knows = "the client and the item of each transaction. The attacker does not propose or forward censored "
			 "transactions, but votes for others' proposals that contain them",
	.ignores = censor_ignores,
};
