/* The graph of a round of an exchange: see sim/exchange.h. */
#include "sim/exchange.h"
#include "world_inner.h"

#include <string.h>

/* Links that a fault may change are copied. */
static void take_links(struct round_graph *graph, struct world *world)
{
	graph->changes = world->links != NULL && world->links->may_change;
	if (graph->changes && graph->senders == NULL) {
		graph->senders = arena_array(&world->arena, uint32_t, (size_t)world->links->first[world->n_validators] + 1);
	}
	graph->n_links = 0;
	for (uint32_t i = 0, n; i < world->n_validators; i++) {
		const uint32_t *peers = node_peers(&world->nodes[i], &n);
		if (graph->changes && n > 0) {
			peers = memcpy(graph->senders + graph->n_links, peers, n * sizeof(*peers));
		}
		graph->of[i] = (struct neighbourhood){peers, peers, n, n, graph->n_links};
		graph->n_links += n;
	}
}

/* Two passes of a counting sort order the arcs by sender, and then by receiver. */
static void take_arcs(struct round_graph *graph, const struct arcs *arcs, uint32_t n, struct arena *scratch)
{
	size_t *next_in = arena_array(scratch, size_t, (size_t)n + 1),
		   *next_out = arena_array(scratch, size_t, (size_t)n + 1);
	const struct arc **by_sender = arena_array(scratch, const struct arc *, arcs->n + 1);
	memset(graph->of, 0, n * sizeof(*graph->of));
	for (const struct arc *arc = arcs->all; arc < arcs->all + arcs->n; arc++) {
		assert(arc->from != arc->to);
		graph->of[arc->to].n_senders++;
		graph->of[arc->from].n_receivers++;
	}
	for (uint32_t i = 0; i < n; i++) {
		struct neighbourhood *around = &graph->of[i];
		around->first_link = next_in[i];
		around->senders = graph->senders + next_in[i];
		around->receivers = graph->receivers + next_out[i];
		around->own_weight = arcs->own_weights != NULL ? arcs->own_weights[i] : 0;
		next_in[i + 1] = next_in[i] + around->n_senders;
		next_out[i + 1] = next_out[i] + around->n_receivers;
	}
	for (const struct arc *arc = arcs->all; arc < arcs->all + arcs->n; arc++) {
		by_sender[next_out[arc->from]++] = arc;
	}
	for (size_t i = 0; i < arcs->n; i++) {
		const size_t link = next_in[by_sender[i]->to]++;
		graph->receivers[i] = by_sender[i]->to;
		graph->senders[link] = by_sender[i]->from;
		if (graph->weights != NULL) {
			graph->weights[link] = by_sender[i]->weight;
		}
	}
}

void round_graph_make(struct round_graph *graph, const struct node *node, uint32_t item, uint32_t round)
{
	struct world *world = node->world;
	const struct topology *topology = world->settings.topology;
	const uint32_t n = world->n_validators;
	struct arena scratch = {0};
	struct arcs arcs = {0};
	if (graph->of == NULL) {
		graph->of = arena_array(&world->arena, struct neighbourhood, n);
	}
	if (topology != NULL && topology->arcs != NULL) {
		arcs = topology->arcs(
			world->settings.topology_settings, &scratch, world->settings.seed, (uint64_t)item << 32 | round, n);
		graph->changes = topology->varies;
	}
	if (arcs.all == NULL) {
		take_links(graph, world);
	} else {
		if (graph->senders == NULL) {
			graph->n_links = arcs.n;
			graph->senders = arena_array(&world->arena, uint32_t, arcs.n + 1);
			graph->receivers = arena_array(&world->arena, uint32_t, arcs.n + 1);
			graph->weights = arcs.own_weights != NULL ? arena_array(&world->arena, double, arcs.n + 1) : NULL;
		}
		assert(graph->n_links == arcs.n);
		graph->is_directed = arcs.is_directed;
		take_arcs(graph, &arcs, n, &scratch);
	}
	arena_finish(&scratch);
}

size_t round_graph_link(const struct round_graph *graph, uint32_t sender, uint32_t receiver)
{
	const struct neighbourhood *around = &graph->of[receiver];
	const uint32_t n = around->n_senders;
	uint32_t low = sender > receiver ? sender - receiver - 1 : sender + n - receiver; /* its place in a full topology */
	if (low >= n || around->senders[low] != sender) {
		low = 0;
		for (uint32_t high = n; low < high;) {
			const uint32_t middle = low + (high - low) / 2;
			if (around->senders[middle] < sender) {
				low = middle + 1;
			} else {
				high = middle;
			}
		}
	}
	return low < n && around->senders[low] == sender ? around->first_link + low : SIZE_MAX;
}
