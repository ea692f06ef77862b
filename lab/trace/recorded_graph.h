/* The content of a record of graphs, for graph_record.c and graph_picture.c. */
#ifndef LAB_TRACE_RECORDED_GRAPH_H
#define LAB_TRACE_RECORDED_GRAPH_H

#include "lab/graph_record.h"
#include "protocols/graph_events.h"

/* A decision of one validator, or an answer that its commit rule has got. */
struct graph_step {
	struct graph_event event;
	sim_time at_ns;
	uint64_t order; /* among all recorded events, from 1 on; 0: there is no such step */
	char line[80];  /* of the script */
	struct graph_step *next;
};

enum { ASKED_VOTES, ASKED_CERTIFICATES, ASKED_ANCHOR, ASKED_SORTS };

struct recorded_block {
	struct graph_place place;
	struct recorded_block *earlier, **parents; /* the parents end with NULL */
	sim_time at_ns;                            /* when the first validator has added it */
	unsigned version;                          /* among the blocks of its author and round */
	uint64_t highest;                          /* the highest round of this block and the earlier ones */
	bool is_forged, leads_to_disputed;
	struct block_at_validator {
		uint64_t order;           /* of its arrival; 0: the validator lacks it */
		struct graph_step *asked; /* the latest answer of each sort; NULL: there is none */
	} at[];
};

struct graph_record {
	struct arena arena;
	struct trace_filter filter;
	struct trace_run run;
	bool is_open;
	uint64_t n_events, n_blocks;
	struct recorded_block *latest;
	struct recorded_validator {
		struct graph_step *first, *last; /* its decisions */
		uint64_t n_commits;
		bool lies;
	} validators[GRAPH_AUTHORS_MAX];
	/* The validators that are compared, and their first commits that differ. */
	uint32_t shown[2], n_shown;
	const struct graph_step *differing[2];
	const struct recorded_block *disputed; /* NULL: they agree */
	struct graph_picture picture;
};

/* NULL: no validator has this block. */
struct recorded_block *graph_record_find(const struct graph_record *record, const struct graph_place *place);

#endif
