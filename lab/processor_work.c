/* See processor_work.h. */
#include "processor_work.h"
#include "environment.h"

/* Work for a validator's processor. */
struct work {
	struct work *next;
	sim_time cost_ns;
	uint64_t what;
};

/* Outstanding work, which is done in order. Waiting messages come first, unless the processor has several cores: these
 * begin all work at once. A crash discards all of it. */
struct works {
	struct work *first, *last;
	uint32_t n_downs; /* the node's number of crashes when the work was added */
};

/* Identifies a validator's work together with its number of crashes, so that events from before a crash are
 * ignored. */
static uint64_t works_name(const struct lab *lab, uint32_t node)
{
	return (uint64_t)lab->world.ports[node].n_downs << 32 | node;
}

static struct works *works_named(struct outside *outside, uint64_t name)
{
	uint32_t node = (uint32_t)name;
	const struct lab *lab = outside->host;
	bool lost = !lab->world.nodes[node].alive || works_name(lab, node) != name;
	return lost ? NULL : &environment_around(outside)->works[node];
}

static void work(struct world *world, void *context, uint64_t name);

/* The gateway has submitted its result. The next work follows the message to its validator, in an event of its own. */
static void work_next(struct world *world, void *context, uint64_t name)
{
	world_call_at(world, world->now, work, context, name);
}

static void worked(struct world *world, void *context, uint64_t name)
{
	struct outside *outside = context;
	struct works *waiting = works_named(outside, name);
	if (waiting == NULL || world_defer(world, (uint32_t)name, worked, outside, name)) {
		return;
	}
	const struct work *done = waiting->first;
	outside->app->worked(outside, outside->state, (uint32_t)name, done->what);
	waiting->first = done->next;
	if (waiting->first != NULL && world->ports[(uint32_t)name].cores == NULL) {
		world_call_at(world, world->now, work_next, outside, name);
	}
}

static void work(struct world *world, void *context, uint64_t name)
{
	struct outside *outside = context;
	uint32_t node = (uint32_t)name;
	const struct works *waiting = works_named(outside, name);
	if (waiting == NULL || world_defer(world, node, work, outside, name)) {
		return;
	}
	const struct port *port = &world->ports[node];
	if (port->in_service && port->cores == NULL) {
		world_call_at(world, port->service_at, work, outside, name);
		return;
	}
	const struct work *next = port->cores == NULL ? waiting->first : waiting->last;
	sim_time done = world_work(world, &world->nodes[node], next->cost_ns);
	world_call_at(world, done, worked, outside, name);
}

void processor_work_add(struct outside *outside, uint32_t validator, sim_time cost_ns, uint64_t what)
{
	struct lab *lab = outside->host;
	struct environment *environment = environment_around(outside);
	if (environment->works == NULL) {
		environment->works = arena_array(&lab->world.arena, struct works, lab->world.n_validators);
	}
	struct works *waiting = &environment->works[validator];
	if (waiting->n_downs != lab->world.ports[validator].n_downs) {
		*waiting = (struct works){.n_downs = lab->world.ports[validator].n_downs};
	}
	struct work *next = arena_new(&lab->world.arena, struct work);
	*next = (struct work){.cost_ns = cost_ns, .what = what};
	bool idle = waiting->first == NULL;
	if (idle) {
		waiting->first = next;
	} else {
		waiting->last->next = next;
	}
	waiting->last = next;
	if (idle || lab->world.ports[validator].cores != NULL) {
		work(&lab->world, outside, works_name(lab, validator));
	}
}
