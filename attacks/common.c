/* The choice of attackers, and the times of attacks. */
#include "on_nodes.h"
#include "attacks/client_ranks.h"
#include "call_craft.h"
#include "base/for_python.h"
#include "base/kernels.h"
#include "base/param_refuse.h"

#include <inttypes.h>
#include <math.h>
#include <stdio.h>
#include <string.h>

#define FRACTION_UNSET (-1.0)
#define COUNT_UNSET (-1)

const struct param attack_who_params[] = {ATTACK_WHO_PARAMS(struct attack_who), PARAM_END};

static bool nodes_check(
	const struct node_list *nodes, bool may_lead, const struct shape *shape, const char **param, char error[256])
{
	if (nodes->leader && !may_lead) {
		return param_refuse(
			"nodes", param, error, "must be validator numbers: attacks on predictions do not accept `leader`");
	}
	for (size_t i = 0; i < nodes->n; i++) {
		if (nodes->nodes[i] >= shape->n_validators) {
			return param_refuse("nodes", param, error,
				"names validator %" PRIu32 ", but validators are numbered 0 to %" PRIu32, nodes->nodes[i],
				shape->n_validators - 1);
		}
	}
	return true;
}

static bool finish(void *settings, bool may_lead, const struct shape *shape, const char **param, char error[256])
{
	const struct attack_common *common = settings;
	if (common->is_strategy) {
		return true;
	}
	bool has_fraction = common->fraction != FRACTION_UNSET, has_count = common->count != COUNT_UNSET;
	const char *said = has_fraction ? "fraction" : has_count ? "count" : "nodes";
	if (has_fraction && !(common->fraction >= 0 && common->fraction <= 1)) {
		return param_refuse(
			"fraction", param, error, "must be a share of the validators in [0, 1], got %g", common->fraction);
	}
	if (has_count && (common->count < 0 || common->count > shape->n_validators)) {
		return param_refuse("count", param, error, "must be a number of validators from 0 to %" PRIu32 ", got %" PRId64,
			shape->n_validators, common->count);
	}
	if (has_fraction + has_count + common->nodes.given > 1) {
		return param_refuse(said, param, error,
			"cannot be combined with `%s`: use one of `fraction`, `count` and `nodes` to select the attackers",
			has_count && has_fraction ? "count" : "nodes");
	}
	if (!has_fraction && !has_count && !common->nodes.given) {
		return param_refuse(
			"fraction", param, error, "is missing: select the attackers with `fraction`, `count` or `nodes`");
	}
	if (common->nodes.given && !nodes_check(&common->nodes, may_lead, shape, param, error)) {
		return false;
	}
	if (common->until_ns <= common->from_ns) {
		return param_refuse("until", param, error, "must be after `from`");
	}
	return true;
}

bool attack_finish(void *settings, const struct shape *shape, const char **param, char error[256])
{
	return finish(settings, false, shape, param, error);
}

bool attack_nodes_finish(void *settings, const struct shape *shape, const char **param, char error[256])
{
	return finish(settings, true, shape, param, error);
}

bool attack_groups_finish(const struct node_groups *groups, const char **param, char error[256])
{
	if (groups->n == 1) {
		return param_refuse("groups", param, error,
			"must have at least two groups, such as [[1], [2, 3]]: one for each of the conflicting proposals");
	}
	for (size_t i = 0; i < groups->n; i++) {
		if (groups->groups[i].n == 0 || groups->groups[i].leader) {
			return param_refuse(
				"groups", param, error, "must have at least one validator in each group, such as [[1], [2, 3]]");
		}
	}
	return true;
}

/* Tolerance for rounding: 0.145 of 100 is 14.5 in decimal and slightly less in binary. */
#define ROUNDING_SLACK 1e-9

uint32_t attack_count(double fraction, uint32_t n_validators)
{
	assert(fraction >= 0 && fraction <= 1);
	double count = floor(fraction * n_validators + 0.5 + ROUNDING_SLACK);
	return count < n_validators ? (uint32_t)count : n_validators;
}

/* A fraction below a third or a half promises fewer attackers than that, which is what protocols and defences tolerate. */
static uint32_t count_within_bounds(double fraction, uint32_t n_validators)
{
	uint32_t count = attack_count(fraction, n_validators);
	for (uint32_t parts = 2; parts <= 3 && count > 0; parts++) {
		if (fraction * parts < 1 - ROUNDING_SLACK && count * parts >= n_validators) {
			count = (n_validators - 1) / parts;
		}
	}
	return count;
}

uint32_t attack_number(const struct attack_common *common, uint32_t n_validators)
{
	if (common->nodes.given) {
		return (uint32_t)common->nodes.n;
	}
	assert(common->fraction >= 0 || (common->count >= 0 && common->count <= n_validators));
	return common->fraction >= 0 ? count_within_bounds(common->fraction, n_validators) : (uint32_t)common->count;
}

/* The order in which attackers are drawn. The other validators keep their order if some move to the end, so runs with and
 * without a crash share as many attackers as possible. */
static const uint32_t *drawn_order(const struct attack_common *common, uint64_t seed, uint32_t n, struct arena *arena)
{
	uint32_t *shuffled = arena_array(arena, uint32_t, n);
	struct random_stream stream = random_stream_make(seed, RANDOM_ADVERSARY, 0);
	random_permutation(&stream, shuffled, n);
	if (common->drawn_last.n == 0) {
		return shuffled;
	}
	bool *is_last = arena_array(arena, bool, n);
	uint32_t n_first = n;
	for (size_t i = 0; i < common->drawn_last.n && common->drawn_last.nodes[i] < n; i++) {
		is_last[common->drawn_last.nodes[i]] = true;
		n_first--;
	}
	uint32_t *order = arena_array(arena, uint32_t, n), next_first = 0, next_last = n_first;
	for (uint32_t i = 0; i < n; i++) {
		order[is_last[shuffled[i]] ? next_last++ : next_first++] = shuffled[i];
	}
	assert(next_first == n_first);
	return order;
}

/* Marks the first nodes of the attack: `share`, in [0, 1], of the number at full strength. */
static void mark(
	const struct attack_common *common, double share, uint64_t seed, uint32_t n_validators, bool *attackers)
{
	for (uint32_t i = 0; i < n_validators; i++) {
		attackers[i] = false;
	}
	if (common->nodes.given) {
		assert(common->nodes.n <= n_validators);
		uint32_t n = attack_count(share, (uint32_t)common->nodes.n);
		for (uint32_t i = 0; i < n; i++) {
			assert(common->nodes.nodes[i] < n_validators);
			attackers[common->nodes.nodes[i]] = true;
		}
		return;
	}
	struct arena scratch = {0};
	const uint32_t *order = drawn_order(common, seed, n_validators, &scratch);
	uint32_t n = attack_count(share, attack_number(common, n_validators));
	for (uint32_t i = 0; i < n; i++) {
		attackers[order[i]] = true;
	}
	arena_finish(&scratch);
}

void attack_nodes(const struct attack_common *common, uint64_t seed, uint32_t n_validators, bool *attackers)
{
	mark(common, 1, seed, n_validators, attackers);
}

static double share_at(const struct attack_common *common, sim_time now)
{
	if (now < common->from_ns || now >= common->until_ns) {
		return 0;
	}
	return now - common->from_ns < common->ramp_ns ? (double)(now - common->from_ns) / (double)common->ramp_ns : 1;
}

void attack_nodes_at(
	const struct attack_common *common, uint64_t seed, uint32_t n_validators, sim_time now, bool *attackers)
{
	mark(common, share_at(common, now), seed, n_validators, attackers);
}

uint32_t attack_number_at(const struct attack_common *common, uint32_t n, sim_time now)
{
	return attack_count(share_at(common, now), attack_number(common, n));
}

const uint32_t *attack_ranks(const struct attack_common *common, uint64_t seed, uint32_t n, struct arena *arena)
{
	struct arena scratch = {0};
	uint32_t *ranks = memset(arena_array(arena, uint32_t, n), 0xff, n * sizeof(*ranks));
	const uint32_t *order = common->nodes.given ? common->nodes.nodes : drawn_order(common, seed, n, &scratch);
	for (uint32_t i = 0; i < attack_number(common, n); i++) {
		assert(order[i] < n);
		ranks[order[i]] = i;
	}
	arena_finish(&scratch);
	return ranks;
}

double attack_limited(const struct attack_common *common, double honest, double value)
{
	if (common->within > 0 && isfinite(value)) {
		value = fmin(fmax(value, honest - common->within), honest + common->within);
	}
	if (common->highest == 0 || !isfinite(value)) {
		return value;
	}
	double low = common->lowest < 0 ? -INFINITY : common->lowest * honest;
	double high = common->highest < 0 ? INFINITY : common->highest * honest;
	if (honest < 0) { /* the multiples are in the opposite order */
		double swapped = low;
		low = common->highest < 0 ? -INFINITY : high;
		high = common->lowest < 0 ? INFINITY : swapped;
	}
	return value < low ? low : value > high ? high : value;
}

static void rewrite_rows(const struct attack *attack, const void *settings, const struct craft_view *view, double *out)
{
	craft_own(view, out);
	const struct random_stream first = *view->stream;
	struct random_stream common = first;
	for (size_t i = 0; i < (size_t)view->n_faulty * view->dims; i++) {
		if (i % view->dims == 0) {
			common = first;
		}
		const struct attack_view own = {
			.honest = out[i],
			.value = out[i],
			.stream = view->stream,
			.common = &common,
		};
		out[i] = attack->rewrite(settings, &own);
	}
}

/* Applies the attack's limits. Without the attackers' own rows, the mean of the honest ones stands for them. */
static void limit_rows(const struct attack_common *common, const struct craft_view *view, double *out)
{
	for (uint32_t j = 0; j < view->dims; j++) {
		double mean = 0;
		for (uint32_t k = 0; k < view->n_honest && view->own == NULL; k++) {
			mean += view->honest[(size_t)k * view->dims + j] / view->n_honest;
		}
		for (size_t i = j; i < (size_t)view->n_faulty * view->dims; i += view->dims) {
			out[i] = attack_limited(common, view->own == NULL ? mean : view->own[i], out[i]);
		}
	}
}

bool attack_rows(const struct plugin_value *value, const struct craft_view *view, double *out, char error[256])
{
	/* the plugin is the first member of its attack */
	const struct attack *attack = (const void *)value->plugin;
	assert(view->n_honest > 0 && view->n_faulty > 0 && view->dims > 0);
	assert(view->n >= view->n_honest + view->n_faulty);
	if (!attack_on_predictions(attack)) {
		snprintf(error, 256, "attack %s does not change predictions", attack->plugin.name);
		return false;
	}
	if (attack->poison != NULL) {
		snprintf(error, 256, "attack %s changes training data, but the file contains predictions", attack->plugin.name);
		return false;
	}
	if (attack->withholds != NULL || attack->chooses) {
		snprintf(error, 256, "attack %s needs a run, and cannot be applied to a file", attack->plugin.name);
		return false;
	}
	if (attack_has_audience(value->settings)) {
		snprintf(error, 256, "`heard_by` needs a run with several validators that decide: remove it");
		return false;
	}
	if (attack->uses_model) {
		snprintf(error, 256,
			"attack %s needs the attacker's own trained predictor, which a file of predictions does not provide",
			attack->plugin.name);
		return false;
	}
	if (attack->uses_defence && view->defence == NULL) {
		snprintf(error, 256, FOR_CALLER("attack %s needs an aggregator to attack: name it with [[--against]]"),
			attack->plugin.name);
		return false;
	}
	if (attack->identities != NULL) {
		craft_own(view, out); /* under their own names; further identities repeat it */
	} else if (attack->craft != NULL) {
		call_craft(value, view, out);
	} else {
		rewrite_rows(attack, value->settings, view, out);
	}
	if (has_limits(value->settings)) {
		limit_rows(value->settings, view, out);
	}
	if (!kernels()->are_finite(out, (size_t)view->n_faulty * view->dims)) {
		snprintf(error, 256, "attack %s gives a value that is not finite: its parameters or the rows are too large",
			attack->plugin.name);
		return false;
	}
	return true;
}
