/* A script on the built-in graph of blocks (docs/topics/graphs-in-lua.md).
 *
 * The node's state, the settings and the run's common memory begin with those of the graph, which therefore runs as it does
 * for Bullshark or Mysticeti. Its rules call the script's functions (graph_rules.c), and these ask the graph questions
 * (graph_calls.c).
 *
 * A script sees a block as an integer that holds its round, its author and its version. Such an integer needs no memory, is
 * the same at all validators, and stays valid when the block's memory is reused. The version tells the blocks of a liar
 * apart. */
#ifndef PROTOCOLS_LUA_GRAPH_SCRIPT_H
#define PROTOCOLS_LUA_GRAPH_SCRIPT_H

#include "values.h"

#define SCRIPTED_GRAPH "synod.graph" /* in Lua's registry: the library's table */

/* The bits of a block's number, from the lowest on. The lowest bit is 0 and the highest is 1, unlike those of `digest` and
 * `hash`. */
#define BLOCK_VERSION_BITS 16
#define BLOCK_AUTHOR_BITS 16
#define BLOCK_ROUND_BITS 28
#define BLOCK_TAG UINT64_C(5)

/* The script's functions in the library's table. */
enum graph_hook { HOOK_LEADER, HOOK_READY, HOOK_MAY_ADVANCE, HOOK_FIELDS, HOOK_VALID, HOOK_HEADER, HOOK_ADDED, HOOKS };
extern const char *const graph_hook_names[HOOKS];

struct scripted_graph {
	struct graph_rules rules;
	int hooks[HOOKS]; /* references in Lua's registry; LUA_REFNIL: the script has no such function */
	uint64_t unit;    /* the script's stake for one unit of the graph's power */
	uint64_t floor;   /* the round of the latest committed block; the script cannot see earlier ones */
	/* The argument of the running function, which need not be in the DAG, and its number; 0: there is none. */
	const struct graph_block *current;
	lua_Integer current_number;
	bool only_asks; /* the running function answers a question of the graph, and must not commit */
	struct graph_tallies tallies;
	/* The leaders of recent rounds, by round modulo GRAPH_TURNS; round 0: the entry is empty. */
	uint64_t led_rounds[GRAPH_TURNS];
	uint32_t *leaders;
	const struct graph_block *forged; /* a liar's latest header without a parent */
	/* For early blocks: the latest round in which `may_advance` has refused, since when, and whether the liar overrides it. */
	uint64_t refused_round;
	sim_time refused_at;
	bool is_early;
};

static inline struct scripted_graph *scripted_graph_of(const struct node *node)
{
	return ((const struct scripted_node *)node->state)->graph;
}

/* graph_calls.c: the number by which scripts know this block. O(versions in its round). */
lua_Integer scripted_block_number(struct node *node, const struct graph_block *block);
/* Whether a name in the library's table is one of its calls. */
bool scripted_is_graph_call(const char *name);

/* false_fields.c: a block_lie_teller, whose context is the new block. */
bool scripted_falsify_block(struct node *node, const struct script_lie *lie, void *memory, void *block);
/* Gives the block empty fields if it has none. */
struct graph_fields *scripted_fields_of(const struct node *node, struct graph_block *block);

/* graph_rules.c: `start` of struct protocol. */
void scripted_graph_start(struct node *node);

#endif
