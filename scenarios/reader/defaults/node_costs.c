/* Costs of the validators' processors and network cards: the costs of signature schemes, and costs by
 * validator.
 *
 * The costs of the schemes are published measurements, with one core and short messages:
 *
 * - Ed25519: cardano-base, pull request 219 ("Extend the benchmarks to DSIGN"): libsodium on an AMD Ryzen 7
 *   3700X, means.
 * - secp256k1: bitcoin-core/secp256k1, pull request 760, sipa's figures of March 2021 (gcc 7.5, without GMP):
 *   Schnorr.
 * - BLS12-381: a run of Chia's `runbench` (bls-signatures 2.0.2, which is blst) on an Intel i9-13900K, gist
 *   wallentx/148b06e187b946d56c6a19e1db412301. A signature takes 0.2492 ms, a verification 0.7605 ms, and
 *   adding a signature to an aggregate 1.22 us. Verifying an aggregate of 5000 signers of one message takes 3
 *   ms, which is a verification and 0.45 us for each signer. In synod, the cost of an aggregate does not
 *   depend on its number of signers: it is the cost for 100. */
#include "machine_presets.h"
#include "machines.h"
#include "point.h"

#include "scenarios/groups.h"
#include "protocols/questions.h"
#include "base/param_kind.h"
#include "base/time_order.h"

#include <string.h>

static const struct {
	struct node_costs costs;
	bool aggregates;
} schemes[CRYPTO_N] = {
	{{0}, true}, /* none: the scenario's costs, or 0 */
	{{.sign_ns = 18800, .verify_ns = 49600}, false},
	{{.sign_ns = 249200, .verify_ns = 760500, .aggregate_ns = 122000, .verify_aggregate_ns = 805500}, true},
	{{.sign_ns = 29200, .verify_ns = 52500}, false},
};

/* `member` is the key's offset in struct node_costs. */
static void set_auto(struct reader *reader, struct scenario *scenario, const char *key, size_t member)
{
	sim_time *cost_ns = (void *)((char *)&scenario->node + member);
	if (*cost_ns == PARAM_AUTO_VALUE && scenario->like.settings != NULL) {
		const size_t scheme = offsetof(struct machine, schemes) + (size_t)scenario->crypto * sizeof(struct node_costs);
		machines_set_key(reader, scenario, key, scheme + member);
	} else if (*cost_ns == PARAM_AUTO_VALUE) {
		memcpy(cost_ns, (const char *)&schemes[scenario->crypto].costs + member, sizeof(*cost_ns));
	}
}

/* Returns true if the scenario has BLS without asking for it, because its protocol aggregates votes on a type of machine.
 * Real systems such as Monad then keep a cheaper scheme for requests and replies, which nobody aggregates. */
static bool has_bls_for_votes(const struct tree *root, const struct scenario *scenario)
{
	return scenario->crypto == CRYPTO_BLS12_381 && scenario->like.settings != NULL &&
		tree_at(root, "node.crypto") == NULL;
}

bool finish_crypto(struct reader *reader, const struct tree *root, struct scenario *scenario)
{
	bool has_none = !schemes[scenario->crypto].aggregates && scenario->node.verify_aggregate_ns == PARAM_AUTO_VALUE;
	if (has_bls_for_votes(root, scenario)) {
		scenario->bls_signs_only_votes = scenario->node.sign_ns == PARAM_AUTO_VALUE;
		scenario->bls_verifies_only_votes = scenario->node.verify_ns == PARAM_AUTO_VALUE;
	}
	set_auto(reader, scenario, "node.sign", offsetof(struct node_costs, sign_ns));
	set_auto(reader, scenario, "node.verify", offsetof(struct node_costs, verify_ns));
	set_auto(reader, scenario, "node.aggregate", offsetof(struct node_costs, aggregate_ns));
	set_auto(reader, scenario, "node.verify_aggregate", offsetof(struct node_costs, verify_aggregate_ns));
	if (!has_none || !protocol_traits_of(&scenario->protocol).aggregates) {
		return true;
	}
	return refuse_at(reader, root, PROTOCOL_KEY_SIGNATURES,
		"`" PROTOCOL_KEY_SIGNATURES
		": aggregate` needs the costs of aggregate signatures: choose a scheme such as node.crypto: bls12-381, or set node.aggregate and node.verify_aggregate");
}

/* Validators sign if their protocol tolerates liars, or if signatures take time. */
static int64_t auto_signature_bytes(const struct scenario *scenario, const struct protocol *protocol)
{
	const bool asks = protocol->signing == SIGNING_ADDED || protocol->signing == SIGNING_INCLUDED;
	const bool signs = protocol->byzantine || scenario_groups_sign(scenario) || scenario->node.sign_ns > 0 ||
		scenario->node.verify_ns > 0;
	if (!asks || !signs) {
		return 0;
	}
	return scenario->crypto == CRYPTO_BLS12_381 ? 96 : 64;
}

bool finish_signature_size(struct reader *reader, const struct tree *root, struct scenario *scenario)
{
	const struct protocol *protocol = (const void *)scenario->protocol.plugin;
	const struct tree *given = tree_at(root, "node.signature_size");
	if (scenario->signature_bytes == PARAM_AUTO_VALUE) {
		scenario->signature_bytes = protocol == NULL ? 0 : auto_signature_bytes(scenario, protocol);
		return true;
	}
	const bool is_stated = protocol != NULL &&
		(protocol->signing == SIGNING_STATED || protocol->signing == SIGNING_INCLUDED);
	if (given != NULL && is_stated && scenario->signature_bytes > 0) {
		const bool could_ask = protocol->signing == SIGNING_STATED && !protocol->external;
		diagnostics_warning(reader->diagnostics, given->place,
			"node.signature_size applies only to reports and replies, since protocol %s sets the sizes of its messages itself%s",
			protocol->plugin.name, could_ask ? ": add `.signing = SIGNING_ADDED` to its source" : "");
	}
	if (given != NULL && scenario->signature_bytes > 96 && protocol != NULL && scenario->protocol.settings != NULL &&
		protocol_traits_of(&scenario->protocol).aggregates) {
		diagnostics_warning(reader->diagnostics, given->place,
			"node.signature_size does not apply to aggregates, which keep the 96 B of BLS. No standard post-quantum "
			"scheme has such aggregates, so use `" PROTOCOL_KEY_SIGNATURES ": list` for one");
	}
	/* A message can hold several certificates, and has less than 4 GiB. */
	return (double)scenario->signature_bytes * reader->n_validators <= 2e8 ||
		refuse_at(reader, root, "node.signature_size",
			"the signatures of all validators have more than 200 MB: lower node.signature_size or validators");
}

/* Settings with a single value, such as timeouts, use the value of the slowest validator. If all values are
 * equal, only one is stored. */
static bool finish_slowest(
	struct reader *reader, const struct tree *root, const struct param *param, struct value_list *list, void *slowest)
{
	size_t size = param_size(param->kind);
	const char *values = list->values;
	if (list->n != reader->n_validators) {
		const struct key_path path = {NULL, param->name, 0};
		const struct tree *tree = param_tree(root, param);
		diagnostics_error(reader->diagnostics, tree->place, "%s has %zu values for %u validators", param->name, list->n,
			reader->n_validators);
		note_sweep(reader, tree, &path);
		return false;
	}
	bool alike = true;
	double first, most, number;
	(void)param_number(param->kind, values, &first);
	most = first;
	memcpy(slowest, values, size);
	for (size_t i = 1; i < list->n; i++) {
		(void)param_number(param->kind, values + i * size, &number);
		alike &= number == first;
		if (param->kind == PARAM_DURATION ? number > most : number < most) {
			most = number;
			memcpy(slowest, values + i * size, size);
		}
	}
	list->n = alike ? 0 : list->n;
	return true;
}

/* Returns a copy of the common costs for each validator, with the bandwidth. */
static struct node_costs *common_costs_for_each(struct reader *reader, const struct scenario *scenario)
{
	struct node_costs *nodes = arena_array(reader->scratch, struct node_costs, reader->n_validators);
	const double bps = scenario->network.bandwidth_bps;
	for (uint32_t i = 0; i < reader->n_validators; i++) {
		nodes[i] = scenario->node;
		nodes[i].ns_per_byte = bps > 0 ? 8e9 / bps : 0;
	}
	return nodes;
}

bool finish_by_validator(struct reader *reader, const struct tree *root, struct scenario *scenario)
{
	uint32_t n = reader->n_validators;
	bool good = true, any = false;
	for (const struct param *param = scenario_params; param->name && n > 0; param++) {
		void *at = (char *)scenario + param->offset;
		struct value_list *list = param_by_validator(param, at);
		if (list && list->n > 0) {
			good &= finish_slowest(reader, root, param, list, at);
			any |= list->n > 0;
		}
	}
	if (!good || !any) {
		return good;
	}
	struct node_costs *nodes = common_costs_for_each(reader, scenario);
	for (const struct param *param = scenario_params; param->name; param++) {
		const struct value_list *list = param_by_validator(param, (char *)scenario + param->offset);
		const char *values = list && list->n > 0 ? list->values : NULL;
		for (uint32_t i = 0; values && i < n; i++) {
			if (param->kind == PARAM_BANDWIDTH) {
				nodes[i].ns_per_byte = 8e9 / ((const double *)list->values)[i];
			} else {
				size_t member = param->offset - offsetof(struct scenario, node), size = param_size(param->kind);
				memcpy((char *)&nodes[i] + member, values + i * size, size);
			}
		}
	}
	scenario->nodes = intern(&reader->interned, nodes, n * sizeof(*nodes));
	return true;
}

static void set_client_costs(const struct scenario *scenario, uint32_t validator, struct node_costs *costs)
{
	costs->sign_client_ns = costs->sign_ns;
	costs->verify_client_ns = costs->verify_ns;
	if (scenario->bls_signs_only_votes) {
		costs->sign_client_ns = machines_ed25519(scenario, validator)->sign_ns;
	}
	if (scenario->bls_verifies_only_votes) {
		costs->verify_client_ns = machines_ed25519(scenario, validator)->verify_ns;
	}
}

void finish_client_costs(struct reader *reader, struct scenario *scenario)
{
	struct node_costs *slowest = &scenario->node;
	const uint32_t n = reader->n_validators;
	set_client_costs(scenario, 0, slowest);
	bool differ = scenario->nodes != NULL;
	const bool follows_machines = scenario->bls_signs_only_votes || scenario->bls_verifies_only_votes;
	for (uint32_t i = 1; i < n && follows_machines && !differ; i++) {
		struct node_costs own = *slowest;
		set_client_costs(scenario, i, &own);
		differ = own.sign_client_ns != slowest->sign_client_ns || own.verify_client_ns != slowest->verify_client_ns;
	}
	if (!differ) {
		return;
	}
	struct node_costs *nodes = common_costs_for_each(reader, scenario);
	for (uint32_t i = 0; i < n; i++) {
		if (scenario->nodes != NULL) {
			nodes[i] = scenario->nodes[i];
		}
		set_client_costs(scenario, i, &nodes[i]);
		slowest->sign_client_ns = later(slowest->sign_client_ns, nodes[i].sign_client_ns);
		slowest->verify_client_ns = later(slowest->verify_client_ns, nodes[i].verify_client_ns);
	}
	scenario->nodes = intern(&reader->interned, nodes, n * sizeof(*nodes));
}
