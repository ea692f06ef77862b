/* See machines.h and scenarios/machines.h. Tiers and lists are plugins whose parameters are machines, so sweeps, `check` and
 * result files treat them like any other setting. Their costs become the lists by validator that a scenario can also state. */
#include "machines.h"

#include "machine_presets.h"
#include "point.h"

#include "base/param_kind.h"
#include "protocols/questions.h"
#include "scenarios/groups.h"
#include "scenarios/machines.h"

#include <math.h>
#include <string.h>

struct mix {
	struct plugin_value first, others;
	int64_t count;
	struct plugin_list each;
};

static const struct registry single_registry = {
	.sort = "machine",
	.plural = "machines",
	.plugins = (const struct plugin *const[]){&machine_server, &machine_laptop, &machine_board, NULL},
};

static const struct param tiers_params[] = {
	{PARAM(PLUGIN, "first", struct mix, first), .registry = &single_registry, .flags = PARAM_REQUIRED,
		.help = "type of machine for the first `count` validators"},
	{PARAM(INT, "count", struct mix, count), RANGE(0, SIM_NODES_MAX), .flags = PARAM_AUTO, .fallback = "auto",
		.help = "number of validators that run on the `first` type of machine. `auto` is the number of `voters`"},
	{PARAM(PLUGIN, "others", struct mix, others), .registry = &single_registry, .flags = PARAM_REQUIRED,
		.help = "type of machine for the remaining validators"},
	PARAM_END,
};
static const struct param listed_params[] = {
	{PARAM(PLUGINS, "each", struct mix, each), .registry = &single_registry, .flags = PARAM_REQUIRED,
		.help = "list with the type of machine of each validator"},
	PARAM_END,
};
static const struct plugin tiers = {PLUGIN("tiers", tiers_params, struct mix),
	.summary = "two types of machine, one for the first validators and one for the rest, such as {first: "
			   "server, others: board}"};
static const struct plugin listed = {PLUGIN("listed", listed_params, struct mix),
	.summary = "a separate type of machine for each validator, such as [server, server, board]"};

const struct registry machine_registry = {
	.sort = "machine",
	.plural = "machines",
	.plugins = (const struct plugin *const[]){&machine_server, &machine_laptop, &machine_board, &tiers, &listed, NULL},
};

/* --- The text of a scenario --- */

const struct tree *machines_with_kind(struct arena *arena, const struct tree *value)
{
	struct tree *key = tree_scalar(arena, "kind", value->place);
	if (value->kind == TREE_LIST) {
		struct tree *list = arena_new(arena, struct tree);
		*list = *value;
		value = tree_map_of(arena, tree_scalar(arena, "each", value->place), list);
		return tree_map_put(arena, value, key, tree_scalar(arena, listed.name, value->place));
	}
	if (tree_get(value, "kind") == NULL && (tree_get(value, "first") != NULL || tree_get(value, "others") != NULL)) {
		return tree_map_put(arena, value, key, tree_scalar(arena, tiers.name, value->place));
	}
	return value;
}

/* `count` is empty if the scenario leaves the number open. */
static void add_group(struct text *label, const char *count, const struct tree *machine)
{
	text_add(label, label->n > 0 ? " + " : "");
	text_add(label, count);
	text_add(label, *count != '\0' ? " " : "");
	text_add(label, tree_kind_text(machine));
	text_add(label, strcmp(count, "1") != 0 ? "s" : "");
}

const char *machines_label(struct arena *arena, const struct tree *value)
{
	struct text label = {0};
	for (size_t i = 0, begin = 0; value->kind == TREE_LIST && i < value->n; i++) {
		if (i + 1 == value->n || strcmp(tree_kind_text(value->values[i]), tree_kind_text(value->values[i + 1])) != 0) {
			add_group(&label, PHRASE("%zu", i + 1 - begin), value->values[i]);
			begin = i + 1;
		}
	}
	if (tree_get(value, "first") != NULL) {
		const char *count = tree_kind_text(tree_get(value, "count"));
		add_group(&label, strcmp(count, "auto") != 0 ? count : "", tree_get(value, "first"));
		add_group(&label, "", tree_get(value, "others"));
	}
	const char *kept = label.n > 0 ? arena_strdup(arena, label.bytes) : NULL;
	text_free(&label);
	return kept;
}

/* --- Single validators --- */

static bool has_mix(const struct scenario *scenario)
{
	return scenario->like.settings != NULL && (scenario->like.plugin == &tiers || scenario->like.plugin == &listed);
}

static const struct plugin_value *like_of(const struct scenario *scenario, uint32_t validator)
{
	const struct mix *mix = scenario->like.settings;
	if (!has_mix(scenario)) {
		return &scenario->like;
	}
	if (scenario->like.plugin == &listed) {
		assert(validator < mix->each.n);
		return &mix->each.values[validator];
	}
	return validator < mix->count ? &mix->first : &mix->others;
}

/* NULL: the scenario names no valid machine. */
static const struct machine *machine_of(const struct scenario *scenario, uint32_t validator)
{
	return like_of(scenario, validator)->settings;
}

const struct node_costs *machines_ed25519(const struct scenario *scenario, uint32_t validator)
{
	assert(scenario->like.settings != NULL);
	return &machine_of(scenario, validator)->schemes[CRYPTO_ED25519];
}

/* So many first validators show all machines of the scenario. */
static uint32_t n_to_compare(const struct scenario *scenario)
{
	return has_mix(scenario) ? scenario->shape.n_validators : 1;
}

uint32_t scenario_cores_of(const struct scenario *scenario, uint32_t validator)
{
	return (uint32_t)(scenario->cores == PARAM_AUTO_VALUE ? machine_of(scenario, validator)->cores : scenario->cores);
}

uint32_t scenario_fewest_cores(const struct scenario *scenario)
{
	uint32_t fewest = scenario_cores_of(scenario, 0);
	for (uint32_t i = 1; i < n_to_compare(scenario); i++) {
		fewest = scenario_cores_of(scenario, i) < fewest ? scenario_cores_of(scenario, i) : fewest;
	}
	return fewest;
}

double scenario_slowdown_of(const struct scenario *scenario, uint32_t validator)
{
	return scenario->like.settings == NULL ? 1 : machine_of(scenario, validator)->slowdown;
}

double scenario_largest_slowdown(const struct scenario *scenario)
{
	double largest = 0;
	for (uint32_t i = 0; i < n_to_compare(scenario); i++) {
		largest = fmax(largest, scenario_slowdown_of(scenario, i));
	}
	return largest;
}

bool scenario_mixes_machines(const struct scenario *scenario, uint32_t n)
{
	for (uint32_t i = 1; i < n && has_mix(scenario); i++) {
		if (like_of(scenario, i)->plugin != like_of(scenario, 0)->plugin) {
			return true;
		}
	}
	return false;
}

struct note_phrase scenario_role_of(const struct scenario *scenario, uint32_t validator)
{
	const struct plugin *machine = like_of(scenario, validator)->plugin;
	const bool votes = validator < scenario_n_fixed_voters(scenario);
	if (!scenario_has_fixed_voters(scenario) && !scenario_mixes_machines(scenario, n_to_compare(scenario))) {
		return (struct note_phrase){""};
	}
	if (machine == NULL) {
		return note_phrase("%s", votes ? "a voter" : "a source that does not vote");
	}
	if (scenario->membership.plugin != NULL) { /* its vote may change during a run */
		return note_phrase("a %s", machine->name);
	}
	return note_phrase("a %s that %s", machine->name, votes ? "votes" : "does not vote");
}

/* --- Defaults for other keys --- */

void machines_set_key(struct reader *reader, struct scenario *scenario, const char *key, size_t offset)
{
	const struct param *param = param_find(scenario_params, key);
	const size_t size = param_size(param->kind), n = n_to_compare(scenario);
	char *at = (char *)scenario + param->offset;
	memcpy(at, (const char *)machine_of(scenario, 0) + offset, size);
	if (n > 1) {
		char *values = arena_alloc(reader->scratch, n * size);
		for (uint32_t i = 0; i < n; i++) {
			memcpy(values + i * size, (const char *)machine_of(scenario, i) + offset, size);
		}
		*param_by_validator(param, at) = (struct value_list){n, intern(&reader->interned, values, n * size)};
	}
}

/* Does each validator have a machine? */
static bool finish_mix(struct reader *reader, const struct tree *root, const struct scenario *scenario)
{
	struct mix *mix = scenario->like.settings;
	const uint32_t n = reader->n_validators;
	if (scenario->like.plugin == &listed) {
		return mix->each.n == n ||
			refuse_at(reader, root, "node.like",
				"node.like has %zu machines for %u validators: list one for each, or write two tiers, as in "
				"{first: server, count: 3, others: board}",
				mix->each.n, n);
	}
	if (mix->count != PARAM_AUTO_VALUE) {
		return mix->count <= n ||
			refuse_value_at(reader, root, "node.like.count",
				"node.like.count must be at most the %u validators, got %lld", n, (long long)mix->count);
	}
	mix->count = scenario_n_voters(scenario);
	return (scenario->n_voters > 0 && scenario->membership.plugin == NULL) ||
		refuse_at(reader, root, "node.like",
			"node.like does not say how many validators have the machine `first`: add a `count` to it, or state "
			"`voters` without `membership`");
}

/* PARAM_AUTO_VALUE if the machines differ in their cores. */
static int64_t common_cores(const struct scenario *scenario)
{
	for (uint32_t i = 1; i < n_to_compare(scenario); i++) {
		if (machine_of(scenario, i)->cores != machine_of(scenario, 0)->cores) {
			return PARAM_AUTO_VALUE;
		}
	}
	return machine_of(scenario, 0)->cores;
}

static void set_unless_stated(
	struct reader *reader, const struct tree *root, struct scenario *scenario, const char *key, size_t offset)
{
	if (tree_at(root, key) == NULL) {
		machines_set_key(reader, scenario, key, offset);
	}
}

bool finish_machine(struct reader *reader, const struct tree *root, struct scenario *scenario)
{
	const struct protocol *protocol = (const void *)scenario->protocol.plugin;
	const void *settings = scenario->protocol.settings;
	/* Without a number of validators, the reader has reported another error. */
	const bool good = !has_mix(scenario) || (reader->n_validators > 0 && finish_mix(reader, root, scenario));
	const bool states_cores = tree_at(root, "node.cores") != NULL && scenario->cores != PARAM_AUTO_VALUE;
	scenario->like.settings = good ? scenario->like.settings : NULL;
	scenario->cores = states_cores ? scenario->cores : 1;
	if (scenario->like.settings == NULL || protocol == NULL || settings == NULL) {
		return good;
	}
	const bool macs = protocol->macs != NULL && protocol->macs(settings);
	if (tree_at(root, "node.crypto") == NULL && (protocol->byzantine || scenario_groups_sign(scenario))) {
		scenario->crypto = protocol_traits_of(&scenario->protocol).aggregates ? CRYPTO_BLS12_381 : CRYPTO_ED25519;
	}
	if (!states_cores &&
		(macs || scenario->crypto != CRYPTO_NONE || tree_at(root, "node.sign") || tree_at(root, "node.verify") ||
			tree_at(root, "predictor.cost") || scenario_rules_ns(scenario, 1) > 0)) {
		scenario->cores = common_cores(scenario);
	}
	set_unless_stated(reader, root, scenario, "node.send", offsetof(struct machine, message.send_ns));
	set_unless_stated(reader, root, scenario, "node.receive", offsetof(struct machine, message.receive_ns));
	if (macs) {
		set_unless_stated(reader, root, scenario, "node.mac", offsetof(struct machine, message.mac_ns));
	}
	set_unless_stated(reader, root, scenario, "network.bandwidth", offsetof(struct machine, bandwidth_bps));
	return true;
}
