/* Items of all applications: lab/clients/item_arrivals.c. */
#ifndef LAB_ITEM_ARRIVALS_H
#define LAB_ITEM_ARRIVALS_H

#include "lab.h"
#include "workloads/workload.h"

/* One item, from its arrival at its client. */
struct lab_item {
	sim_time arrived, decided; /* decided: accepted by its client; SIM_NEVER until then */
	double truth;
	uint64_t instance, view;
	uint32_t client; /* a validator, for its gateway, or the node of a client of its own */
	uint32_t proposer;
	double value;
	double first_value; /* of the first honest replica that closed it */
	bool accepted, closed_somewhere, decided_value, diverged;
	bool is_too_far;   /* see outside_too_far */
	bool has_versions; /* a liar has submitted a command for it in several versions */
	bool resent;       /* a client has repeated a request for it */
	uint16_t reached;  /* the validators, modulo 16, that received a request for it before that */
};

/* The validators that answer items if replicas may differ (viewpoints.h). */
struct turns {
	uint32_t *honest, *correct; /* the honest ones that are up, and those of them without a crash */
	uint32_t n_honest, n_correct;
	double first; /* the place of the first turn in a list, as a share of its length */
	bool has_attackers, is_beyond_bound;
	bool is_current; /* no validator has changed since they were listed */
};

/* The end of the load, which the workload's final reads may follow. */
struct load_end {
	sim_time accepted;          /* the last acceptance before the reads */
	uint64_t n_in_time;         /* the items accepted until `stop.time`, if the reads begin later; otherwise 0 */
	uint64_t n_within_arrivals; /* the items accepted until `stop.arrivals`, without the reads */
};

struct load_state {
	uint64_t n_accepted;
	bool is_saturated; /* a validator's CPU or network interface; only known once the arrivals have ended */
};

struct items {
	struct lab_item *all; /* by number; a ring (ring.h) */
	size_t n, capacity;
	uint64_t first; /* those before are discarded (retention.h) */
	struct retention *retention;
	uint64_t n_accepted, n_decided;
	uint64_t max;
	double n_never_arrived; /* at the end: items_never_arrived */
	bool arrivals_over;
	bool has_contract;      /* an application with predictions has submitted a command of its own, such as a payment */
	bool clients_move;      /* validators crash or leave, and with them gateways */
	sim_time waiting_since; /* the last acceptance, or the first arrival after none was outstanding */
	sim_time first_arrival, last_arrival, next_arrival, last_acceptance;
	struct load_state at_last_arrival;
	/* The reads with which a workload checks its result after a planned wait are no part of the load. */
	uint64_t n_checks;
	struct load_end load_end;
	struct random_stream arrivals;
	uint64_t n_redrawn; /* how often the next arrival has been redrawn */
	struct arrivals_so_far so_far;
	struct turns turns;
	uint64_t *ready_at; /* by validator: the instance that it must have executed to take items again (conduct.h) */
};

static inline struct lab_item *item_of(const struct lab *lab, uint64_t item)
{
	assert(item >= lab->items->first); /* older ones have been discarded */
	return &lab->items->all[item & (lab->items->capacity - 1)];
}

/* Does each item begin when the validators have finished the last one, as the rounds of a training do? */
static inline bool items_are_self_paced(const struct lab *lab)
{
	return !lab->app->has_clients && !lab->app->predicted && lab->common->arrivals.plugin == NULL;
}

/* Have the items run out, by their number or by the workload's data? Otherwise a stated time has ended them. */
static inline bool items_ran_out(const struct lab *lab)
{
	const struct items *items = lab->items;
	return items->n >= items->max && (items->so_far.over || items->next_arrival < lab->scenario->stop.arrivals_ns);
}

/* Has `stop.arrivals` ended the load, or would it have done so if the run had not stalled? */
static inline bool items_end_at_stop_arrivals(const struct lab *lab)
{
	const struct stop_settings *stop = &lab->scenario->stop;
	const bool has_ended = lab->items->next_arrival >= stop->arrivals_ns || lab->ending.stalled;
	return stop->arrivals_ns < stop->time_ns && has_ended && !items_ran_out(lab);
}

/* Call it before all code that uses items. */
void items_create(struct lab *lab);
void items_destroy(struct lab *lab);

/* Schedules the first arrival, or the first requests of a closed loop. */
void items_start(struct lab *lab);
/* Redraws the next arrival when a run branches (lab/rare_events.c), if the arrival process is memoryless. */
void items_redraw_arrival(struct lab *lab);
/* The number of items that an open loop would still have offered after the run's end. */
double items_never_arrived(const struct lab *lab);
/* Adds an item that arrives now at this client. Existing items may move. */
uint32_t item_new(struct lab *lab, uint32_t client);
/* Lets one more item arrive now, although the arrivals are over. Only for applications with clients. */
void items_add_one(struct lab *lab);
/* Gives the item the proposer of this instance. If the instance is discarded, the item keeps the proposer that it has. */
void item_note_proposer(struct lab *lab, struct lab_item *item, uint64_t instance);
/* The item's client has accepted the answer. */
void items_accepted(struct lab *lab, uint32_t item);
/* The gateway of that validator, or of the next one that is ready (conduct.h). */
uint32_t items_gateway(const struct lab *lab, uint32_t from);

/* The number of real requests for which so many items or transactions stand (`workload.bundle`). */
static inline uint64_t real_count(const struct lab *lab, uint64_t n)
{
	return n * (uint64_t)lab->common->bundle;
}

#endif
