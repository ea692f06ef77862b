/* Merges the setups of a frame's points into phrases. A phrase that holds only at some points names their swept values, which
 * we call its owner. */
#ifndef ANALYSIS_SETUP_PHRASES_H
#define ANALYSIS_SETUP_PHRASES_H

#include "frame.h"

/* The texts belong to the arena. */
struct setup_phrase {
	const char *key;    /* for a plugin, its path without `kind` */
	const char *owner;  /* such as "raft" or "4 validators and 7 validators"; "": all points that have the plugin */
	const char *text;   /* such as "3 attackers" */
	bool needs_details; /* a phrase such as "each scorer" only introduces the phrases of its plugin's keys */
	bool is_none;       /* a phrase such as "no scorer" has no details */
};

struct setup_phrases {
	struct setup_phrase *list; /* in the order of the keys */
	size_t n, capacity;
	struct arena arena;
};

void setup_phrases_init(struct setup_phrases *phrases, const struct frame *frame, const bool *selected);
void setup_phrases_finish(struct setup_phrases *phrases);

#endif
