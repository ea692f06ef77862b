/* The exchange of values: a validator sends a vector to its peers, waits, applies a rule to what it has, and repeats.
 *
 * A protocol that "offers an exchange" (protocols/exchange.c) holds the settings, and passes its events to the application,
 * which alone knows values, rules and lies (workloads/exchange/). This header is all that the two have in common. */
#ifndef SIM_EXCHANGE_H
#define SIM_EXCHANGE_H

#include "sim/node.h"
#include "sim/timer_kind.h"

/* In each message, `instance` is the item, and `view` the round. Only values leave their validator. */
enum exchange_message { EXCHANGE_VALUE = MESSAGE_PROTOCOL, EXCHANGE_READY, EXCHANGE_DEADLINE };
extern const struct timer_kind exchange_deadline; /* for which the last of them stands */

enum dolev_rule : int { DOLEV_SYNCHRONOUS, DOLEV_ASYNCHRONOUS };
enum link_weights : int { LINKS_METROPOLIS, LINKS_EQUAL };

struct exchange_settings {
	int64_t rounds;       /* for each item */
	int64_t wait;         /* the number of peers; INT64_MAX: all */
	sim_time deadline_ns; /* SIM_NEVER: none */
	enum link_weights weights;
	double distance;      /* the most between honest outputs; below 0: none is stated */
	double range;         /* the most between honest inputs; below 0: none is stated */
	enum dolev_rule rule;
	bool is_dolev;        /* `rule` takes the place of the scenario's aggregator */
	sim_time planned_ns;  /* the longest time that an item's rounds should take */
};

/* The fewest validators with which the rule makes progress against f liars. */
static inline uint64_t dolev_n_min(const struct exchange_settings *settings, uint64_t n_faulty)
{
	return (settings->rule == DOLEV_SYNCHRONOUS ? 3 : 5) * n_faulty + 1;
}

/* The links of a validator in one round. A link has one direction. */
struct neighbourhood {
	const uint32_t *senders; /* ascending, or else all others from the next validator on */
	const uint32_t *receivers;
	uint32_t n_senders, n_receivers;
	size_t first_link; /* the number of the link from its first sender */
	double own_weight; /* if the graph has weights */
};

/* All validators use the same graph in a round. The number of links is the same in all rounds. */
struct round_graph {
	struct neighbourhood *of; /* by validator */
	size_t n_links;
	uint32_t *senders, *receivers; /* by link; NULL: the neighbourhoods point to the world's links */
	double *weights;               /* by link; NULL: the protocol chooses them */
	bool is_directed;
	bool changes; /* other rounds may have other links */
};

/* Makes the graph of an item's round, from the present links of the node's world. `graph` is zeroed or that of another round.
 * Its memory is the run's arena's. O(links). */
void round_graph_make(struct round_graph *graph, const struct node *node, uint32_t item, uint32_t round);
/* The number of the link; SIZE_MAX: there is none. O(log senders). */
size_t round_graph_link(const struct round_graph *graph, uint32_t sender, uint32_t receiver);

/* The nodes' common memory (node_common). The laboratory sets `nodes`, and the application all other members. */
struct exchange_port {
	struct node *nodes;
	struct exchange *exchange;
	void (*receive)(struct exchange *exchange, struct node *node, const struct message *message);
	void (*restart)(struct exchange *exchange, struct node *node);
	uint64_t n_open; /* items that some live validator has not finished */
	/* Over all rounds that validators have finished: their peers' values, and those of them that were not in time. */
	uint64_t n_values, n_missed;
	uint64_t n_rounds, n_unmixed; /* the second: the rule had too few values, or declined */
};

static inline struct exchange_port *exchange_port_of(const struct node *node)
{
	return node_common(node, sizeof(struct exchange_port));
}

#endif
