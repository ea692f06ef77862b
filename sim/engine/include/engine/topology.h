/* Topologies: the links between validators. Links are bidirectional. Clients are not part of a topology and
 * reach every node. Each topology is connected, by construction or by a check. */
#ifndef ENGINE_TOPOLOGY_H
#define ENGINE_TOPOLOGY_H

#include "sim/arena.h"
#include "sim/param.h"

/* The links of a world. The peers of validator i are peers[first[i] .. first[i + 1]), ascending. */
struct links {
	uint32_t *first;
	uint32_t *peers;
	struct link_delay *delays; /* links with a delay of their own, ordered by u, then v; n_delays 0: none */
	size_t n_delays;
	bool may_change; /* a fault replaces links during the run */
};

struct link_delay {
	uint32_t u, v;        /* u < v */
	sim_time ns, back_ns; /* one-way delays from u to v and from v to u */
};

/* A link of an exchange of values, in one direction. */
struct arc {
	uint32_t from, to;
	double weight; /* which `to` applies to the value of `from` */
};

/* No arc occurs twice, or leads back to its own validator. */
struct arcs {
	struct arc *all; /* NULL: the exchange uses all links in both directions */
	size_t n;
	double *own_weights; /* by validator; NULL: there are no weights */
	bool is_directed;    /* an arc may lack its reverse */
};

struct topology {
	struct plugin plugin;
	/* Makes the links of one run, in its arena. NULL: all validators are linked to each other. O(links). */
	struct links *(*link)(const void *settings, struct arena *arena, uint64_t seed, uint32_t n_validators);
	/* The longest delay that belongs to a link. NULL: the network's latency applies to all links. */
	sim_time (*longest_ns)(const void *settings);
	/* The arcs of a round of an exchange, in `arena`. They lie on the links. May be NULL. */
	struct arcs (*arcs)(
		const void *settings, struct arena *arena, uint64_t seed, uint64_t round, uint32_t n_validators);
	bool varies; /* each round has other arcs */
};

/* The links that a thread has made last. All points of a replication have the same seed, and therefore the same links
 * unless the topology changes. Zeroed at first. */
struct kept_links {
	struct arena arena;
	const struct links *links;
	const struct topology *topology;
	const void *settings;
	uint64_t seed;
	uint32_t n_validators;
	bool is_drawn; /* the links depend on the seed */
};

void kept_links_finish(struct kept_links *kept);

extern const struct registry topology_registry;

/* The delay of the link from a to b, or `otherwise` if the link has none or does not exist. O(log links). */
sim_time links_delay_ns(const struct links *links, uint32_t a, uint32_t b, sim_time otherwise);

/* Moves the delays of the link from a to b, if it has them, to the link from x to y. O(links log links). */
void links_move_delay(const struct links *links, uint32_t a, uint32_t b, uint32_t x, uint32_t y);

/* Writes the distance in links from validator `from` to each validator, or UINT32_MAX if there is no path.
 * O(links). */
void links_distances(const struct links *links, uint32_t n, uint32_t from, uint32_t *distances);

/* The number of links from a validator far from validator 0 to the farthest one from there, in a graph of this topology.
 * It is the diameter of rings and stars, and nearly that of random graphs. Costs as much as making the links. */
uint32_t topology_width(const struct plugin_value *topology, uint32_t n_validators);

/* The first validator that cannot be reached from validator 0, or n. */
uint32_t links_first_apart(const struct links *links, uint32_t n);

#endif
