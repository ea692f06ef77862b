/* `time-varying`: all validators can reach each other, and each round of an exchange uses a new random graph. The graph depends
 * only on the seed, the item and the round, and takes O(links) to draw.
 *
 * Source: [devos2023], whose variants EL-Oracle and EL-Local are the undirected and the directed graph. */
#include "topology_inner.h"

#include "sim/random.h"

#define SWITCHES_PER_EDGE 2
#define SLOTS_PER_EDGE 16

struct time_varying {
	int64_t degree;
	bool is_directed;
};

/* Each validator takes the beginning of a partly shuffled list of the distances to the others. */
static void draw_receivers(
	struct arcs *arcs, struct random_stream *stream, uint32_t n, uint32_t degree, struct arena *arena)
{
	uint32_t *distances = arena_array(arena, uint32_t, n);
	for (uint32_t i = 0; i + 1 < n; i++) {
		distances[i] = i + 1;
	}
	for (uint32_t from = 0; from < n; from++) {
		for (uint32_t i = 0; i < degree; i++) {
			const uint32_t at = i + (uint32_t)random_below(stream, n - 1 - i), distance = distances[at];
			distances[at] = distances[i];
			distances[i] = distance;
			arcs->all[arcs->n++] = (struct arc){from, (from + distance) % n};
		}
	}
}

/* Counts the edges by a hash. An edge whose count is 0 does not exist. */
struct edge_counts {
	uint32_t *counts;
	size_t n_slots, n_validators;
};

static uint32_t *count_of(const struct edge_counts *edges, struct edge edge)
{
	const size_t n = edges->n_validators;
	return &edges->counts[(edge.u < edge.v ? edge.u * n + edge.v : edge.v * n + edge.u) % edges->n_slots];
}

/* Switches the ends of pairs of edges as in [cooper2007], unless a new edge may exist already. The validators then get random
 * places, so that each one's peers are exactly uniform, although the whole graph is only nearly so. */
static void draw_regular(
	struct arcs *arcs, struct random_stream *stream, uint32_t n, uint32_t degree, struct arena *arena)
{
	const size_t n_edges = (size_t)n * degree / 2, n_slots = SLOTS_PER_EDGE * n_edges + 1;
	const struct edge_counts present = {arena_array(arena, uint32_t, n_slots), n_slots, n};
	struct edge *edges = regular_edges(arena, n, degree);
	for (size_t i = 0; i < n_edges; i++) {
		++*count_of(&present, edges[i]);
	}
	for (size_t step = 0; step < SWITCHES_PER_EDGE * n_edges; step++) {
		const size_t end = random_below(stream, 2 * n_edges);
		struct edge *a = &edges[step % n_edges], *b = &edges[end / 2];
		const struct edge one = {a->u, end % 2 == 0 ? b->u : b->v}, other = {a->v, end % 2 == 0 ? b->v : b->u};
		if (one.u != one.v && other.u != other.v && *count_of(&present, one) == 0 && *count_of(&present, other) == 0) {
			--*count_of(&present, *a);
			--*count_of(&present, *b);
			++*count_of(&present, one);
			++*count_of(&present, other);
			*a = one;
			*b = other;
		}
	}
	uint32_t *validators = arena_array(arena, uint32_t, n);
	random_permutation(stream, validators, n);
	for (size_t i = 0; i < n_edges; i++) {
		arcs->all[arcs->n++] = (struct arc){validators[edges[i].u], validators[edges[i].v]};
		arcs->all[arcs->n++] = (struct arc){validators[edges[i].v], validators[edges[i].u]};
	}
}

static struct arcs draw(const void *settings, struct arena *arena, uint64_t seed, uint64_t round, uint32_t n)
{
	const struct time_varying *graph = settings;
	const uint32_t degree = (uint32_t)graph->degree;
	struct random_stream stream = random_stream_make(seed, RANDOM_TOPOLOGY, round);
	struct arcs arcs = {.all = arena_array(arena, struct arc, (size_t)n * degree), .is_directed = graph->is_directed};
	assert(degree < n);
	if (graph->is_directed) {
		draw_receivers(&arcs, &stream, n, degree, arena);
	} else {
		draw_regular(&arcs, &stream, n, degree, arena);
	}
	assert(arcs.n == (size_t)n * degree);
	return arcs;
}

static bool finish(void *settings, const struct shape *shape, const char **param, char error[256])
{
	const struct time_varying *graph = settings;
	*param = "degree";
	return degree_check(graph->degree, shape->n_validators, graph->is_directed, error);
}

static const struct param params[] = {
	{PARAM(INT, "degree", struct time_varying, degree), .flags = PARAM_IN_LEGEND, RANGE(1, 1e6), .fallback = "2",
		.unit = "validators", .help = "number of peers to which each validator sends in a round"},
	{PARAM(BOOL, "directed", struct time_varying, is_directed), .fallback = "off",
		.help = "whether the random graph is directed. With `off`, it is a regular graph with two-way links "
				"(EL-Oracle in the Epidemic Learning paper). With `on`, each validator draws its own receivers "
				"(EL-Local)"},
	PARAM_END,
};

const struct topology topology_time_varying = {
	.plugin = {PLUGIN("time-varying", params, struct time_varying),
		.summary = "a new random graph in each round, as in Epidemic Learning (de Vos et al. 2023); for the "
				   "protocol `exchange`",
		.facts = "needs an exchange, has one-way links if directed = on", .finish = finish},
	.arcs = draw,
	.varies = true,
};
