/* Scenes for graphs of blocks.
 *
 * A commit rule reads the shape of the graph, and the shape depends on which blocks of a round each validator gets first. Lost
 * messages mostly halt the graph. This scene therefore only delays blocks, in every round, so that the graph keeps growing and
 * has many missing edges.
 *
 * Validators can commit different leaders and still execute the same requests if most blocks are empty. The scene therefore
 * gives each validator a client, and about one request for each block, even if the scenario has fewer. */
#include "draw.h"

#include "sim/real.h"

#include <assert.h>

void draw_full_blocks(struct writer *writer, uint32_t n_rounds)
{
	struct drawing *drawing = &writer->drawing;
	if (!draws_arrivals(writer->frame)) {
		return;
	}
	writer->schedule->n_clients = drawing->n_validators;
	writer->schedule->n_items = drawing->n_validators * n_rounds;
	draw_steady_arrivals(drawing, "poisson", drawing->n_validators / sim_time_to_s(drawing->round_ns));
}

/* Delays the author's messages of one round, to all others or to some. Each doubling of the delay is equally likely. */
static void delay_round(struct drawing *drawing, uint32_t round, uint64_t author, double least_ns, double most_ns)
{
	uint64_t others = draw_everyone(drawing) & ~author;
	uint64_t to = draw_coin(drawing) ? others : others & draw_some_nodes(drawing);
	if (to == 0) {
		return;
	}
	draw_fault_named(drawing, "rule");
	put_whole(drawing, "view", round);
	put_nodes(drawing, "from_nodes", author);
	put_nodes(drawing, "to_nodes", to);
	put_word(drawing, "action", "delay");
	put_length(drawing, "delay", round_time(least_ns * real_pow(most_ns / least_ns, random_unit(&drawing->stream))));
	put_moment(drawing, "until", drawing->span_ns);
}

void draw_graph_scene(struct writer *writer)
{
	struct drawing *drawing = &writer->drawing;
	assert(drawing->round_ns > 0);
	const uint32_t n_rounds = FITTED_GRAPH_ROUNDS << draw_below(drawing, 2), n_per_round = 1 + draw_below(drawing, 2);
	const double round_ns = (double)drawing->round_ns;
	const double longest_ns = FITTED_GRAPH_ROUNDS * round_ns + 2 * (double)drawing->timeout_ns;
	drawing->span_ns = writer->schedule->span_ns = round_time(n_rounds * round_ns + 4 * longest_ns);
	draw_full_blocks(writer, n_rounds);
	if (draw_coin(drawing)) {
		hinder_catching_up(writer, 0);
	}
	/* An author often stays slow for several rounds. */
	uint64_t slow = draw_nodes(drawing, 1);
	for (uint32_t i = 0; i < n_rounds * n_per_round; i++) {
		slow = draw_coin(drawing) ? slow : draw_nodes(drawing, 1);
		delay_round(drawing, 1 + i / n_per_round, slow, round_ns / 2, longest_ns);
	}
	if (writer->liars != 0 && draw_coin(drawing)) {
		draw_lie(writer);
	}
}
