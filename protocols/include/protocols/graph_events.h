/* What a validator does with its graph of blocks, for traces. Built-in graphs and scripts report the same events. */
#ifndef PROTOCOLS_GRAPH_EVENTS_H
#define PROTOCOLS_GRAPH_EVENTS_H

#include "protocols/protocol.h"

/* The place and the id of a block. */
struct graph_place {
	uint64_t round, id;
	uint32_t author;
};

enum graph_happening {
	GRAPH_ADDED,
	GRAPH_COMMITTED, /* as a leader's block */
	GRAPH_SKIPPED,   /* the place has no id. Round 0 or the author NODE_NONE: a script has not named it */
	/* The commit rule has asked about the block: */
	GRAPH_VOTES,
	GRAPH_CERTIFICATES,
	GRAPH_CERTIFIED, /* whether the anchor has a certificate for it among its ancestors */
	GRAPH_PATH,      /* whether a path leads from the anchor to it */
};

/* The pointers are valid during the call of the watcher. */
struct graph_event {
	enum graph_happening what;
	struct graph_place place;
	union {
		struct {
			const uint64_t *parents; /* by author: the id of the parent in the previous round, or 0 */
			const struct graph_place *older;
			uint32_t n_older;
			bool is_forged;
			const char *lie; /* as of protocol_block_lie */
		} added;
		struct graph_answer {
			struct graph_place anchor; /* only its ancestors count; round 0: all blocks count */
			uint64_t round, yes, no;   /* the stakes of this round's blocks; `yes` is 0 or 1 for "whether" */
		} answer;
	};
};

typedef void (*graph_watcher)(const struct node *node, const struct graph_event *event);

bool protocol_has_graph(const struct protocol *protocol);
/* Whether all protocols on a graph have this KPI, and thus scripts too. */
bool protocol_graphs_have_kpi(const char *name);
/* Sets the watcher of all validators, before the run begins. The protocol must have a graph. */
void protocol_watch_graph(const struct protocol *protocol, const struct node *node, graph_watcher watcher);

/* Writes "round 4, author 0, block 7fe5, parents 0,1,3, ...". Returns false if the message carries no single block. */
bool protocol_tell_block(const struct protocol *protocol, const struct message *message, char *out, size_t size);
/* Whether a message only fetches, repeats or acknowledges the blocks of a graph. */
bool protocol_is_upkeep(const struct protocol *protocol, const struct message *message);
/* The field about which the author of the message's block lies, or SCRIPT_LIE_EARLY. NULL: there is no such block. */
const char *protocol_block_lie(const struct protocol *protocol, const struct message *message);
/* Writes " (mine.lua:12)" if a function of the node's script is running, and otherwise "". */
void protocol_tell_line(const struct protocol *protocol, const struct node *node, char *out, size_t size);

#endif
