/* Benchmarks of the engine alone: the hold model and timers. */
#include "measure.h"

#include "engine/queue.h"
#include "engine/queue_reference.h"
#include "engine/world.h"
#include "sim/real.h"

#include <stdlib.h>
#include <string.h>

#define ENTITIES 1024
#define DELAYS 4096
#define EVENTS 4000000

/* Delays are drawn in blocks, like those of a multicast. */
struct delays {
	struct random_key key;
	uint64_t block;
	size_t next;
	double units[DELAYS];
	double logs[DELAYS];
};

static inline sim_time next_delay(struct delays *delays)
{
	if (delays->next == DELAYS) {
		random_units_at(delays->key, delays->block++, delays->units, DELAYS);
		for (size_t i = 0; i < DELAYS; i++) {
			delays->logs[i] = 1 - delays->units[i];
		}
		real_log_all(delays->logs, DELAYS);
		delays->next = 0;
	}
	return (sim_time)(1e8 - 9e8 * delays->logs[delays->next++]);
}

struct hold {
	struct queue queue;
	struct queue_heap heap;
	struct delays delays;
	char *payloads;
	size_t payload;
	uint64_t entities[ENTITIES];
};

/* Handles one event: the entity updates its counter from the message and sends the message on. */
static inline void hold_event(struct hold *hold, struct queue_entry entry, bool heap)
{
	uint64_t slot = entry.handle >> 16;
	uint32_t entity = (uint32_t)(entry.handle & 0xffff);
	char *payload = hold->payloads + slot * hold->payload;
	for (size_t i = 0; i < hold->payload; i += sizeof(uint64_t)) {
		uint64_t word;
		memcpy(&word, payload + i, sizeof(word));
		hold->entities[entity] += word;
		word += entity;
		memcpy(payload + i, &word, sizeof(word));
	}
	sim_time delay = next_delay(&hold->delays);
	if ((delay & 3) == 0) {
		entity = (uint32_t)(delay >> 2) % ENTITIES;
	}
	if (heap) {
		queue_heap_push(&hold->heap, entry.time + delay, slot << 16 | entity);
	} else {
		queue_push(&hold->queue, entry.time + delay, slot << 16 | entity);
	}
}

double bench_hold(uint64_t pending, uint64_t payload, bool heap)
{
	struct hold *hold = calloc(1, sizeof(*hold));
	uint64_t n_events = EVENTS > 4 * pending ? EVENTS : 4 * pending;
	hold->payload = (payload + 7) / 8 * 8;
	hold->payloads = calloc(pending, hold->payload + 1);
	hold->delays.key = random_key_make(1, RANDOM_ANALYSIS, 0);
	hold->delays.next = DELAYS;
	double elapsed = 0;
	for (uint64_t i = 0; i < pending; i++) {
		sim_time at = next_delay(&hold->delays);
		if (heap) {
			queue_heap_push(&hold->heap, at, i << 16 | i % ENTITIES);
		} else {
			queue_push(&hold->queue, at, i << 16 | i % ENTITIES);
		}
	}
	for (int timed = 0; timed < 2; timed++) {
		/* An untimed first pass lets the pending times reach their stationary distribution. */
		uint64_t n = timed ? n_events : pending;
		double started = clock_s(CLOCK_MONOTONIC);
		if (heap) {
			for (uint64_t i = 0; i < n; i++) {
				hold_event(hold, queue_heap_pop(&hold->heap), true);
			}
		} else {
			for (uint64_t i = 0; i < n; i++) {
				hold_event(hold, queue_pop(&hold->queue), false);
			}
		}
		elapsed = (clock_s(CLOCK_MONOTONIC) - started) * 1e9 / (double)n;
	}
	queue_finish(&hold->queue);
	queue_heap_finish(&hold->heap);
	free(hold->payloads);
	free(hold);
	return elapsed;
}

/* Timers: each microsecond sets one timer of 1 ms at one of many nodes, and most timers are cancelled. */

#define TIMER_NODES 1000
#define TIMER_SETS 2000000

struct timers {
	uint64_t queue_max;
	double cancelled;
};

static void no_message(struct node *node, const struct message *message)
{
}

static void no_timer(struct node *node, unsigned timer)
{
}

static void tick(struct world *world, void *context, uint64_t n)
{
	struct timers *timers = context;
	struct node *node = &world->nodes[n % TIMER_NODES];
	node_timer_set(node, 0, world->now + SIM_MS / 2);
	if ((double)(n % 1000) < timers->cancelled * 1000) {
		node_timer_cancel(node, 0);
	}
	timers->queue_max = world->traffic->queue.n > timers->queue_max ? world->traffic->queue.n : timers->queue_max;
	if (n + 1 < TIMER_SETS) {
		world_call_at(world, world->now + SIM_US, tick, context, n + 1);
	}
}

static void end(struct world *world, sim_time next)
{
	world->stopped = true;
}

double bench_timers(double cancelled, uint64_t *queue_max)
{
	static const struct host_ops ops = {.receive = no_message, .timer = no_timer, .overdue = end};
	const struct latency_model *constant = (const struct latency_model *)latency_registry.plugins[0];
	sim_time *delay = calloc(1, constant->plugin.settings_size);
	*delay = SIM_MS;
	struct world_settings settings = {.seed = 1,
		.n_validators = TIMER_NODES,
		.latency = constant,
		.latency_settings = delay,
		.events_max = UINT64_MAX};
	struct timers timers = {.cancelled = cancelled};
	struct world *world = calloc(1, sizeof(*world));
	world_init(world, &settings, &ops, &timers);
	world_call_at(world, 0, tick, &timers, 0);
	double started = clock_s(CLOCK_MONOTONIC);
	world_run(world);
	double elapsed = clock_s(CLOCK_MONOTONIC) - started;
	*queue_max = timers.queue_max;
	world_finish(world);
	free(world);
	free(delay);
	return elapsed * 1e9 / TIMER_SETS;
}
