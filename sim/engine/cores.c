/* Processors with several cores. The protocol runs on one of them at a time. All of them sign and check messages.
 *
 * This work begins in the order in which it arises, and takes a known time. Its core and its end are therefore known at
 * once, and need no event. The time that the protocol itself has used since the last such work is taken from the core that
 * is free first. A message is signed by the protocol's own core if this is free earlier than the others, so that votes do
 * not wait behind messages that have still to be checked. */
#include "engine/model_work.h"
#include "latency_models.h"
#include "world_inner.h"

struct cores *cores_make(struct arena *arena, uint32_t n)
{
	struct cores *cores = arena_alloc(arena, sizeof(*cores) + n * sizeof(cores->free_at[0]));
	cores->n = n;
	return cores;
}

/* The time at which the core that is free first can begin. O(cores), or O(1) if most are idle. */
static sim_time *first_free_at(struct cores *cores, sim_time now_ns)
{
	sim_time *first = cores->free_at, first_at = *first;
	if (first_at <= now_ns) {
		return first;
	}
	for (sim_time *core = first + 1, *end = first + cores->n; core < end; core++) {
		if (*core < first_at) {
			first = core;
			first_at = *core;
			if (first_at <= now_ns) {
				break;
			}
		}
	}
	return first;
}

sim_time cores_free_at(struct cores *cores, const struct node *node)
{
	sim_time now = node->world->now, own_ns = node->traffic->busy_ns - cores->own_busy_ns;
	if (own_ns > 0) {
		sim_time *core = first_free_at(cores, now);
		*core = sim_time_add(*core, own_ns);
		cores->own_busy_ns = node->traffic->busy_ns;
	}
	sim_time free_at = *first_free_at(cores, now);
	return free_at > now ? free_at : now;
}

sim_time cores_work(struct cores *cores, const struct node *node, sim_time cost_ns)
{
	if (cost_ns == 0) {
		return node->world->now;
	}
	sim_time start = cores_free_at(cores, node), *core = first_free_at(cores, node->world->now);
	const sim_time takes_ns = work_ns(node, start, cost_ns, 0);
	*core = sim_time_add(start, takes_ns);
	cores->busy_ns = sim_time_add(cores->busy_ns, takes_ns);
	return *core;
}

sim_time cores_share(struct cores *cores, const struct node *node, sim_time each_ns, uint64_t n)
{
	sim_time now = node->world->now, end = now;
	if (each_ns == 0 || n == 0) {
		return now;
	}
	cores_free_at(cores, node); /* takes the protocol's own work from the cores first */
	uint64_t n_shares = n < cores->n ? n : cores->n, n_least = n / n_shares, n_larger = n % n_shares;
	uint32_t n_seen = 0; /* the first so many cores are busy */
	for (uint64_t i = 0; i < n_shares; i++) {
		while (n_seen < cores->n && cores->free_at[n_seen] > now) {
			n_seen++;
		}
		sim_time *core = n_seen < cores->n ? &cores->free_at[n_seen] : first_free_at(cores, now);
		const sim_time start = later_of(*core, now);
		const sim_time cost_ns = work_ns(node, start, times_or_never(each_ns, n_least + (i < n_larger)), 0);
		*core = sim_time_add(start, cost_ns);
		cores->busy_ns = sim_time_add(cores->busy_ns, cost_ns);
		end = *core > end ? *core : end;
	}
	return end;
}

void cores_stop(struct cores *cores, const struct node *node)
{
	sim_time now = node->world->now;
	for (uint32_t i = 0; i < cores->n; i++) {
		sim_time left_ns = cores->free_at[i] - now;
		cores->busy_ns -= left_ns > 0 && cores->free_at[i] != SIM_NEVER ? left_ns : 0;
		cores->free_at[i] = now;
	}
	cores->busy_ns = later_of(cores->busy_ns, 0); /* the time that was left may include the protocol's own work */
	cores->own_busy_ns = node->traffic->busy_ns;
}

static sim_time executor_busy_ns(const struct world *world, uint32_t node)
{
	return world->executors != NULL && node < world->n_validators ? world->executors[node].busy_ns : 0;
}

static double models_busy_ns(const struct world *world, uint32_t node)
{
	return model_work_spent_ns(world, node, WORK_DECISION) + model_work_spent_ns(world, node, WORK_PREDICTION);
}

static sim_time protocol_busy_ns(const struct world *world, uint32_t validator)
{
	const struct cores *cores = world->ports[validator].cores;
	return sim_time_add(world->nodes[validator].traffic->busy_ns, cores == NULL ? 0 : cores->busy_ns);
}

static sim_time busy_ns(const struct world *world, uint32_t node)
{
	sim_time beside_ns = sim_time_add(executor_busy_ns(world, node), workers_use(world, node).busy_ns);
	beside_ns = sim_time_add(beside_ns, delay_of(models_busy_ns(world, node)));
	return sim_time_add(protocol_busy_ns(world, node), beside_ns);
}

/* Work that is still outstanding at the end can make the busy time longer than the run. */
double busier_share(const struct world *world, double a_ns, double b_ns)
{
	double busy_ns = a_ns < b_ns ? b_ns : a_ns, past_ns = (double)world->now;
	return busy_ns < past_ns ? busy_ns / past_ns : past_ns > 0;
}

static double busy_share(const struct world *world, uint32_t node)
{
	const struct cores *cores = world->ports[node].cores;
	sim_time own_ns = world->nodes[node].traffic->busy_ns;
	sim_time thread_ns = later_of(own_ns, later_of(executor_busy_ns(world, node), workers_use(world, node).thread_ns));
	const double shared_ns = models_busy_ns(world, node) + (double)own_ns;
	return busier_share(
		world, (double)thread_ns, cores == NULL ? shared_ns : ((double)cores->busy_ns + shared_ns) / cores->n);
}

static double card_busy_share(const struct world *world, uint32_t node)
{
	const struct workers_use workers = workers_use(world, node);
	double sent_ns = world->ports[node].costs->ns_per_byte *
		(double)(world->nodes[node].traffic->bytes_sent - workers.bytes_sent);
	sim_time received_ns = world->cards != NULL ? world->cards[node].received_ns : 0;
	return busier_share(world, sent_ns, (double)later_of(received_ns, workers.card_ns));
}

#define FOR_HOST(type, name) \
	type world_##name(const struct world *world, uint32_t node) \
	{ \
		type result; \
		FROM_TRAFFIC(world, node, result, name(world, node)); \
		return result; \
	}

FOR_HOST(sim_time, protocol_busy_ns)
FOR_HOST(sim_time, busy_ns)
FOR_HOST(double, busy_share)
FOR_HOST(double, card_busy_share)
