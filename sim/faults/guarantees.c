/* Guarantees: reliable links, and a bound on delays.
 *
 * Faults lose a message at two moments. If a fault drops it when it is sent, it is held until the last fault ends, or until
 * the bound. If its link is cut or its receiver is down when it arrives, it waits in one list for all links. The list keeps
 * the order of arrivals, so that ordered links stay ordered. A message to oneself waits only while its validator is down.
 * All memory comes from the world's arena.
 *
 * Liars get no guarantees. Without a bound on delays, neither do validators that will crash for ever: nobody can tell their
 * lost messages from late ones. */
#include "engine/guarantees.h"

#include "fault_common.h"
#include "base/list_search.h"

#define LINK_SLOTS 1024

extern const struct fault fault_crash, fault_rule;

struct waiting {
	uint32_t to, packet;
};

struct guarantees {
	bool reliable;
	sim_time max_delay_ns;
	bool *stays_down; /* by validator */
	sim_time
		*opens_ns; /* by validator: earlier messages wait, since copies from before its crash may still come back */
	struct waiting *waiting;
	size_t n_waiting, capacity;
	uint32_t n_by_link[LINK_SLOTS]; /* links may share a slot */
	bool retry_is_due, retries;
};

static bool lists(const struct node_list *list, uint32_t validator)
{
	return !list->given || numbers_have(list->nodes, list->n, validator);
}

static bool keep_down(const struct plugin_list *faults, uint32_t validator, bool with_rules)
{
	for (size_t i = 0; i < faults->n; i++) {
		const struct plugin_value *fault = &faults->values[i];
		const struct fault_crash *crash = fault->settings;
		const struct fault_rule *rule = fault->settings;
		if (((const struct fault_common *)fault->settings)->until_ns != SIM_NEVER) {
			continue;
		}
		if (fault->plugin == &fault_crash.plugin && crash->every_ns == SIM_NEVER && lists(&crash->nodes, validator)) {
			return true;
		}
		if (with_rules && fault->plugin == &fault_rule.plugin && rule->action == RULE_CRASH &&
			lists(&rule->from, validator)) {
			return true;
		}
	}
	return false;
}

bool faults_keep_down(const struct plugin_list *faults, uint32_t validator)
{
	return keep_down(faults, validator, true);
}

void guarantees_give_up(struct world *world, uint32_t validator)
{
	world->guarantees->stays_down[validator] = true;
}

void world_guarantee(struct world *world, const struct plugin_list *faults, bool reliable, sim_time max_delay_ns)
{
	assert(world->gossip == NULL);
	assert(world->routes == NULL);
	struct guarantees *all = arena_new(&world->arena, struct guarantees);
	all->reliable = reliable;
	all->max_delay_ns = max_delay_ns;
	all->stays_down = arena_array(&world->arena, bool, world->n_validators);
	all->opens_ns = arena_array(&world->arena, sim_time, world->n_validators);
	for (uint32_t i = 0; i < world->n_validators; i++) {
		all->stays_down[i] = keep_down(faults, i, false); /* a rule may never match */
		world_shape(world, i);
	}
	world->guarantees = all;
	net_filter(world);
}

static bool is_covered(const struct world *world, uint32_t from, uint32_t to)
{
	const struct guarantees *all = world->guarantees;
	if (from >= world->n_validators || to >= world->n_validators) {
		return false;
	}
	return !world->nodes[from].byzantine && !world->nodes[to].byzantine &&
		(all->max_delay_ns != SIM_NEVER || !all->stays_down[from]);
}

bool guarantees_bridge(const struct world *world, uint32_t from, uint32_t to)
{
	return world->guarantees->reliable && world->guarantees->max_delay_ns != SIM_NEVER && is_covered(world, from, to);
}

void guarantees_shape(struct world *world, uint32_t from, uint32_t to, struct shaping *shaping)
{
	const struct guarantees *all = world->guarantees;
	if (shaping->unsent || from == to || !is_covered(world, from, to)) {
		return;
	}
	if (all->reliable && shaping->dropped != NULL) {
		shaping->by = shaping->dropped;
		shaping->dropped = NULL;
		shaping->not_before_ns = later_of(shaping->not_before_ns, world->change_ns);
	}
	if (all->max_delay_ns == SIM_NEVER || shaping->dropped != NULL) {
		return;
	}
	/* The latest message comes just before a timer that is set to the bound. */
	sim_time late_ns = all->max_delay_ns - all->max_delay_ns / 1000;
	if (shaping->holder != NULL || sim_time_add(shaping->way_ns, shaping->delay_ns) > late_ns ||
		shaping->not_before_ns > sim_time_add(world->now, late_ns) ||
		(all->reliable && !world_reaches(world, from, to))) {
		shaping->by = shaping->by != NULL ? shaping->by : "by assumes.max_delay";
		shaping->way_ns = shaping->way_ns < late_ns ? shaping->way_ns : late_ns;
		shaping->delay_ns = late_ns - shaping->way_ns;
		shaping->not_before_ns = shaping->slow_ns = 0;
		shaping->holder = NULL;
	}
}

static uint32_t *count_of(struct guarantees *all, uint32_t from, uint32_t to)
{
	return &all->n_by_link[((uint64_t)from * 32 + to) % LINK_SLOTS];
}

static uint32_t sender_of(const struct world *world, uint32_t packet)
{
	return packet_at(world, packet)->message.from;
}

static bool is_blocked(const struct world *world, uint32_t from, uint32_t to)
{
	if (from == to) {
		return !world->nodes[to].alive;
	}
	return !world->nodes[to].alive || world->now < world->guarantees->opens_ns[to] ||
		(!guarantees_bridge(world, from, to) && !world_reaches(world, from, to));
}

/* Delivers the waiting messages whose links work again. */
static void retry(struct world *world)
{
	struct guarantees *all = world->guarantees;
	size_t n_left = 0;
	all->retries = true;
	for (size_t i = 0; i < all->n_waiting; i++) {
		const struct waiting copy = all->waiting[i];
		uint32_t from = sender_of(world, copy.packet);
		if (world->stopped || is_blocked(world, from, copy.to)) {
			all->waiting[n_left++] = copy;
			continue;
		}
		--*count_of(all, from, copy.to);
		if (from == copy.to) {
			net_local(world, copy.to, copy.packet);
		} else {
			net_arrive_from(world, from, copy.to, copy.packet);
		}
	}
	all->n_waiting = n_left;
	all->retries = false;
}

static void retry_now(struct world *world, void *context, uint64_t argument)
{
	world->guarantees->retry_is_due = false;
	retry(world);
}

void guarantees_retry_soon(struct world *world)
{
	struct guarantees *all = world->guarantees;
	if (all->n_waiting > 0 && !all->retry_is_due) {
		all->retry_is_due = true;
		world_call_at(world, world->now, retry_now, NULL, 0);
	}
}

void guarantees_await(struct world *world, uint32_t validator, sim_time at_ns)
{
	struct guarantees *all = world->guarantees;
	if (all->reliable && validator < world->n_validators && at_ns != SIM_NEVER) {
		all->opens_ns[validator] = later_of(all->opens_ns[validator], later_of(at_ns, world->now) + 1);
		world_call_at(world, all->opens_ns[validator], retry_now, NULL, 0);
	}
}

static bool must_arrive(const struct world *world, uint32_t to, uint32_t packet)
{
	const struct message *message = &packet_at(world, packet)->message;
	if (message->from == to && message->kind < MESSAGE_PROTOCOL) {
		return false; /* a gateway repeats its requests itself */
	}
	return world->guarantees->reliable && is_covered(world, message->from, to) && !is_for_worker(world, message);
}

static void add_waiting(struct world *world, uint32_t to, uint32_t packet)
{
	struct guarantees *all = world->guarantees;
	all->waiting = arena_grow(
		&world->arena, all->waiting, sizeof(*all->waiting), all->n_waiting, all->n_waiting + 1, &all->capacity);
	all->waiting[all->n_waiting++] = (struct waiting){to, packet};
	++*count_of(all, sender_of(world, packet), to);
}

bool guarantees_keep(struct world *world, uint32_t to, uint32_t packet)
{
	struct guarantees *all = world->guarantees;
	uint32_t from = sender_of(world, packet);
	if (all->retries || !must_arrive(world, to, packet)) {
		return false;
	}
	if (!is_blocked(world, from, to) && *count_of(all, from, to) > 0) {
		retry(world); /* the link has healed at this instant, and earlier messages come first */
	}
	if (!is_blocked(world, from, to)) {
		return false;
	}
	add_waiting(world, to, packet);
	return true;
}

/* Moves the last waiting copy before those that were sent later on its link. */
static void restore_order(struct world *world)
{
	struct guarantees *all = world->guarantees;
	struct waiting *last = &all->waiting[all->n_waiting - 1];
	for (struct waiting *other = all->waiting; other < last; other++) {
		const struct message *a = &packet_at(world, other->packet)->message,
							 *b = &packet_at(world, last->packet)->message;
		if (other->to == last->to && a->from == b->from && a->number > b->number) {
			const struct waiting later = *other;
			*other = *last;
			*last = later;
		}
	}
}

bool guarantees_keep_unhandled(struct world *world, uint32_t to, uint32_t packet)
{
	if (!must_arrive(world, to, packet)) {
		return false;
	}
	add_waiting(world, to, packet);
	restore_order(world);
	guarantees_retry_soon(world);
	return true;
}
