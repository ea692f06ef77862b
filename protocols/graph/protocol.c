/* The members of struct protocol that Mysticeti, Bullshark and Tusk share. */
#include "graph.h"

struct protocol_patience graph_patience(const void *of)
{
	sim_time timeout_ns = ((const struct graph_settings *)of)->leader_timeout_ns;
	return (struct protocol_patience){timeout_ns, timeout_ns, false};
}

uint64_t graph_view(const struct node *node)
{
	return graph_of(node)->view;
}

uint32_t graph_leader(const struct node *node)
{
	return graph_of(node)->rules->leader(node, graph_of(node)->round, 0);
}

uint64_t graph_settled(const struct node *node)
{
	return graph_of(node)->instance;
}

bool graph_has_parents(const struct node *node, const struct graph_block *block)
{
	return !block->is_further ||
		(block->round == block->near_round + 1 &&
			(block->round == 1 || graph_power_of(graph_of(node), block->near) >= graph_of(node)->quorum));
}

bool graph_is_sound(const struct node *node, const struct graph_block *block, uint32_t from)
{
	return block->author == from && graph_has_parents(node, block);
}

void graph_broadcast(struct node *node, struct graph_block *block)
{
	node_multicast(node, graph_block_message(node, GRAPH_BLOCK, block));
	graph_add_block(node, block, node->id);
}

bool graph_is_signed(const struct node *node, const struct graph_block *block)
{
	return node_has_signed(node, block->author, block->id, block->signature);
}

void graph_receive(struct node *node, const struct message *message)
{
	switch (message->kind) {
	case GRAPH_BLOCK:
		if (graph_is_sound(node, message->body, message->from)) {
			graph_add_block(node, message->body, message->from);
		} else {
			node_refuse(node, "a block in another validator's name, or with too few parents in the previous round");
		}
		break;
	case GRAPH_FETCH:
		graph_answer(node, message);
		break;
	case GRAPH_BLOCKS:
		graph_on_blocks(node, message);
		break;
	case MESSAGE_REQUEST:
		graph_request(node, message);
		break;
	default:
		assert(!"a kind of message that graphs of blocks do not have");
	}
	graph_make_block(node);
	graph_watch(node);
}

static inline void expect_bytes(const void *first, size_t n_bytes)
{
	for (size_t at = 0; at < n_bytes; at += 64) {
		__builtin_prefetch((const char *)first + at);
	}
}

/* A message with a block needs the block's parents, its round, and the blocks of the two rounds before it. */
void graph_expect(const struct node *node, const struct message *message)
{
	const struct graph *graph = graph_of(node);
	size_t set_bytes = graph->words * sizeof(uint64_t);
	expect_bytes((const char *)graph + 64, 128);
	expect_bytes(message->body, sizeof(struct graph_block) + set_bytes);
	const struct graph_level *level = graph_level(graph, message->view);
	if (level != NULL) {
		expect_bytes(level, sizeof(*level));
		__builtin_prefetch(level->have + message->from / 64);
		__builtin_prefetch(level->have + graph->words + message->from / 64); /* `filled` */
	}
	if ((level = graph_level(graph, message->view - 1)) != NULL) {
		expect_bytes(level, sizeof(*level) + set_bytes);
	}
	if ((level = graph_level(graph, message->view - 2)) != NULL) {
		__builtin_prefetch(level);
	}
}

/* After a restart, the node requests the blocks that it lacks. */
void graph_restart(struct node *node)
{
	graph_report(node, node->n_faulty + 1, true);
	graph_of(node)->n_news++; /* the timer must run even if no block arrives */
	graph_make_block(node);
	graph_watch(node);
}

static double timeouts(const struct measured *run)
{
	uint64_t most = 0;
	for (uint32_t i = 0; i < run->n_validators; i++) {
		most = graph_of(&run->nodes[i])->n_timeouts > most ? graph_of(&run->nodes[i])->n_timeouts : most;
	}
	return (double)most;
}

static double skipped(const struct measured *run)
{
	uint64_t most = 0;
	for (uint32_t i = 0; i < run->n_validators; i++) {
		most = graph_of(&run->nodes[i])->n_skipped > most ? graph_of(&run->nodes[i])->n_skipped : most;
	}
	return (double)most;
}

const struct kpi_table graph_kpis[] = {
	{
		.kpis =
			(const struct kpi[]){
				{KPI(COUNT, "leaders_skipped", "leaders skipped", skipped), .covers = COVERS_ALL,
					.shown = {.heading = "skipped", .decimals = 1, .not_zero = true},
					.help =
						"number of leader blocks that a DAG protocol skipped instead of committing, at the validator that "
						"skipped the most"},
				{KPI(COUNT, "leader_timeouts", "leader timeouts", timeouts), .covers = COVERS_ALL,
					.help =
						"number of timeouts while waiting for a round's leader, at the validator that had the most"},
				{0}},
		.view = VIEW_RUN,
	},
	{0}};
