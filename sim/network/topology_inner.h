/* What the files of the topologies share. */
#ifndef SIM_TOPOLOGY_INNER_H
#define SIM_TOPOLOGY_INNER_H

#include "engine/topology.h"

struct edge {
	uint32_t u, v;
};

/* Makes links from a list of edges, with each validator's peers in ascending order. */
struct links *links_make(struct arena *arena, uint32_t n, const struct edge *edges, size_t n_edges);
int link_delays_compare(const void *left, const void *right);

/* Can each of n validators have so many peers? */
bool degree_check(int64_t degree, uint32_t n, bool is_directed, char error[256]);
/* The n * degree / 2 edges of a circulant graph. */
struct edge *regular_edges(struct arena *arena, uint32_t n, uint32_t degree);

extern const struct topology topology_edges, topology_weighted_edges, topology_matrix, topology_time_varying;

#endif
