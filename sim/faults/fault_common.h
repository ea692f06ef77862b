/* Shared code of the faults: windows, lists of nodes and common parameters. */
#ifndef SIM_FAULT_COMMON_H
#define SIM_FAULT_COMMON_H

#include "engine/drawing.h"
#include "base/param_refuse.h"
#include "engine/fault.h"
#include "engine/latency.h"
#include "world_inner.h"

#include <stddef.h>
#include <stdio.h>

#define FAULT_TIMES(type) \
	{PARAM(DURATION, "from", type, common.from_ns), .flags = PARAM_IN_LEGEND | PARAM_BEGINS, .fallback = "0 s", \
		.unit = "s", .means = "[0 s] from the start|from {}", .help = "time at which the fault begins"}, \
	{ \
		PARAM(DURATION, "until", type, common.until_ns), \
			.no_limit = {"off", SIM_NEVER}, .fallback = "off", .unit = "s", .flags = PARAM_IN_LEGEND, \
			.help = "time at which the fault ends (exclusive). With `off`, it never ends" \
	}

#define FAULT_WINDOW(type) \
	FAULT_TIMES(type), \
	{ \
		PARAM(DURATION, "lasts", type, common.lasts_ns), \
			.no_limit = {"off", SIM_NEVER}, .flags = PARAM_EXCLUDE_MIN, RANGE(0, 9e18), .fallback = "off", \
			.unit = "s", .means = "for {}", \
			.help = "duration of the fault, as an alternative to giving its end in `until`" \
	}

#define FAULT_PROBABILITY(type, what) \
	{ \
		PARAM(REAL, "probability", type, probability), .flags = PARAM_REQUIRED, RANGE(0, 1), \
													   .means = "probability {%}", .help = what \
	}

#define FAULT_AMONG(type) \
	{ \
		PARAM(CHOICE, "among", type, among), \
			.choices = "validators|all", .fallback = "validators", \
			.help = "which messages are affected: only those between validators, or also those to and from " \
					"clients" \
	}

#define FAULT_NODES(type, field, key, required, what) \
	{ \
		PARAM(NODES, key, type, field), .flags = required, .help = what \
	}

/* The key `nodes` of a fault that stops these validators or cuts them off. */
#define FAULT_VICTIMS(type, required, what) \
	{ \
		PARAM(NODES, "nodes", type, nodes), .flags = required, .facts = "lists victims", \
											.means = "[leader] the leader|validator{s} {}", .help = what \
	}

/* Is the latency `none`, or not given? */
static inline bool adds_nothing(const struct plugin_value *delay)
{
	return delay->plugin == NULL || delay->plugin == latency_extra_registry.plugins[0];
}

/* For `finish`: refuses a window that ends before it begins. */
bool fault_finish_window(void *settings, const struct shape *shape, const char **param, char error[256]);
/* Refuses a list that is given but empty. */
bool fault_finish_nodes(const struct node_list *nodes, const char *name, const char **param, char error[256]);

/* An entry of world->followers. `leads` is called within the handler of a validator that has begun to lead. */
struct follower {
	struct follower *next;
	void (*leads)(struct world *world, void *context);
	void *context;
};
void fault_add_follower(struct world *world, struct follower *follower);
void fault_remove_follower(struct world *world, const struct follower *follower);
/* Calls `begin` now. If the protocol has not had its first leader yet, the call waits for one until the fault ends. */
void fault_await_leader(struct world *world, const struct fault_common *common, world_call begin, void *context);

/* A fault with a beginning and an end. */
struct fault_window {
	const struct fault_common *common;
	const char *name; /* as in struct fault_event */
	enum fault_kind kind;
	const char *begins, *ends;     /* the texts of its events; NULL: "NAME begins" and "NAME ends" */
	const struct node_list *nodes; /* the nodes that the tracer names; NULL: no single node */
	void (*change)(struct world *world, void *state, bool begins);
	void *state;
	bool links;     /* the fault cuts links, and its end may heal them */
	bool early;     /* from time 0 on, the fault must hold before the first event, unless it is on the leader */
	bool on_leader; /* its nodes include `leader` */
	bool begun;
};

/* Schedules a copy of the window. Ends come before all other events of their instant. */
void fault_window_schedule(struct world *world, const struct fault_window *window);

/* Sets `bit` in the marks of all nodes that the list means at present. A list that is not given means all nodes. */
void fault_mark(struct world *world, const struct node_list *list, uint8_t *marks, uint8_t bit);

/* Calls world_shape for the node when a fault begins, and world_unshape when it ends. */
static inline void fault_shape(struct world *world, uint32_t node, bool begins)
{
	(begins ? world_shape : world_unshape)(world, node);
}

/* Makes the key of the random numbers that a fault draws for copies. They do not depend on other events. */
void fault_key(struct world *world, struct random_key *key, uint32_t index, uint32_t which);

static inline uint64_t fault_counter(const struct node *from, const struct message *message)
{
	return (uint64_t)from->id << 32 | message->number;
}

/* A validator crashes when its running handler has ended, unless it is down by then. The first function restarts it at once,
 * the second at `until_ns`, which may be SIM_NEVER. Both need world->may_crash, and set `acted`, which may be NULL, if the
 * validator does crash. */
void fault_restart_soon(struct world *world, uint32_t node, bool *acted);
void fault_crash_soon(struct world *world, uint32_t node, sim_time until_ns, bool *acted);

/* In guarantees.c: the validator is about to crash for ever. It needs world->guarantees. */
void guarantees_give_up(struct world *world, uint32_t validator);

/* Learns each common coin when the first honest validator draws it, within that validator's handler. */
struct coin_watcher {
	struct coin_watcher *next;
	void (*drawn)(void *context, double coin);
	void *context;
};
/* The watcher must live as long as the world. */
void fault_watch_coins(struct world *world, struct coin_watcher *watcher);

/* Adds a window of loss or corruption with a probability. */
void fault_add_loss(struct world *world, const struct loss_window *window);
/* Updates the probabilities after such a window has opened or closed. */
void fault_losses_change(struct world *world);

#endif
