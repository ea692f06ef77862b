/* How closely each act of a run is tied to its violation or its stall. */
#ifndef ANALYSIS_STORY_RELEVANCE_H
#define ANALYSIS_STORY_RELEVANCE_H

#include "story_record.h"

struct relevance {
	double *of_act;   /* from 0 to 1; the caller frees it */
	sim_time turn_ns; /* the normal progress before this time hardly matters */
};

/* The acts with the relevance 1 are the different commits of one instance, and the first and the last proposal of their values.
 * For another violation they are the last acts, and for a stall the open proposals and the messages that repeat in the end.
 * Relevance fades along the messages that have caused these acts, and along the answers to a proposal. */
struct relevance story_relevance(const struct story_record *record);

#endif
