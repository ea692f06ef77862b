/* Attackers that act together: they mine as one pool (sim/mining.h) or plot against votes (sim/plots.h), from the
 * beginning of the attack to its end. */
#include "lab.h"
#include "attackers.h"
#include "report_versions.h"
#include "membership/membership.h"

struct pool {
	const struct attack *attack;
	const void *settings;
	void *memory;
	struct node **members, **victims; /* victims: of an eclipse */
	uint32_t n_members, n_victims;
};

static void apply_mining_rule(void *context, struct mining *mining)
{
	const struct pool *pool = context;
	pool->attack->mine(pool->settings, pool->memory, mining);
}

static void begin(struct world *world, void *context, uint64_t argument)
{
	const struct lab *lab = world->host;
	const struct pool *pool = context;
	if (pool->attack->plot != NULL) {
		const struct plot plot = pool->attack->plot(pool->settings);
		lab->protocol->plots->begin(pool->members, pool->n_members, &plot);
	} else {
		lab->protocol->mining->begin(pool->members, pool->n_members, apply_mining_rule, context);
	}
	if (pool->n_victims > 0) {
		bool together;
		pool->attack->eclipses(pool->settings, &together);
		lab->protocol->mining->eclipse(pool->members[0], pool->victims, pool->n_victims, together);
	}
}

static void end(struct world *world, void *context, uint64_t argument)
{
	const struct lab *lab = world->host;
	const struct pool *pool = context;
	if (pool->attack->plot != NULL) {
		lab->protocol->plots->end(pool->members, pool->n_members);
	} else {
		lab->protocol->mining->end(pool->members[0], context);
	}
}

void pools_start(struct lab *lab, const struct plugin_value *value, const bool *attackers)
{
	const struct attack *attack = (const struct attack *)value->plugin;
	const struct attack_common *common = value->settings;
	struct arena *arena = &lab->world.arena;
	struct pool *pool = arena_new(arena, struct pool);
	*pool = (struct pool){.attack = attack,
		.settings = value->settings,
		.memory = arena_alloc(arena, attack->memory_size + 1),
		.members = arena_array(arena, struct node *, lab->world.n_validators)};
	for (uint32_t i = 0; i < lab->world.n_validators; i++) {
		if (attackers[i]) {
			pool->members[pool->n_members++] = &lab->world.nodes[i];
		}
	}
	bool together;
	const struct node_list *victims = attack->eclipses == NULL ? NULL : attack->eclipses(value->settings, &together);
	pool->victims = victims == NULL ? NULL : arena_array(arena, struct node *, victims->n);
	for (size_t i = 0; victims != NULL && i < victims->n; i++) {
		if (!attackers[victims->nodes[i]]) {
			pool->victims[pool->n_victims++] = &lab->world.nodes[victims->nodes[i]];
		}
	}
	if (pool->n_members > 0) {
		world_call_at(&lab->world, common->from_ns, begin, pool, 0);
		world_call_at(&lab->world, common->until_ns, end, pool, 0);
	}
}

static bool attacks_protocol(const struct lab *lab, uint32_t node)
{
	for (size_t a = 0; a < lab->scenario->attacks.n; a++) {
		const struct attack *attack = (const struct attack *)lab->scenario->attacks.values[a].plugin;
		if (attack_on_nodes(attack) && lab->attacks.attackers[a][node]) {
			return true;
		}
	}
	return false;
}

/* With a mempool, the protocol's batches hold digests and no reports. */
bool attackers_follow_lies(const struct lab *lab, const struct attack *attack, const void *settings)
{
	return lab->attacks.versions != NULL && lab->scenario->mempool.plugin == NULL &&
		attack_equivocates(attack, settings);
}

void attackers_groups(const struct lab *lab, const struct attack *attack, const void *settings, uint32_t *group)
{
	uint32_t n = lab->world.n_validators;
	const struct node_groups *named = attack->groups == NULL ? NULL : attack->groups(settings);
	uint32_t n_honest = 0;
	for (uint32_t i = 0; i < n; i++) {
		group[i] = VERSION_GIVEN;
		n_honest += !attacks_protocol(lab, i) && has_seat(lab, i);
	}
	if (named != NULL && named->n > 0) {
		for (size_t g = named->n; g-- > 0;) { /* in several: the first */
			for (size_t k = 0; k < named->groups[g].n; k++) {
				group[named->groups[g].nodes[k]] = (uint32_t)g;
			}
		}
		return;
	}
	uint32_t at = 0;
	const bool follows_lies = attackers_follow_lies(lab, attack, settings);
	for (uint32_t i = 0; i < n; i++) {
		if (follows_lies && !attacks_protocol(lab, i)) {
			group[i] = report_audience(lab, i);
		} else if (attack->groups_default == GROUPS_EACH && !attacks_protocol(lab, i) && has_seat(lab, i)) {
			group[i] = at++;
		} else if (attack->groups_default == GROUPS_HALVES && !attacks_protocol(lab, i) && has_seat(lab, i)) {
			group[i] = at++ < (n_honest + 1) / 2 ? 0 : 1;
		}
	}
}
