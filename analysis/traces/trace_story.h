/* The story of a run that breaks a protocol: the few lines of its trace that tell most.
 *
 * These are the steps that have caused the violation (story_relevance.h), and rare ones. Equal steps of several nodes, copies for
 * several receivers, and repetitions share a line, which has the times of the first and the last of them. The story of a stall
 * ends with the state of each validator. */
#ifndef ANALYSIS_TRACE_STORY_H
#define ANALYSIS_TRACE_STORY_H

#include "lab/trace.h"

#define STORY_LINES 36

/* Events from `until_ns` on are ignored, except for the violation. */
struct trace_story *trace_story_create(sim_time until_ns);
void trace_story_destroy(struct trace_story *story);
struct trace_sink trace_story_sink(struct trace_story *story);
/* Once, after the run: prints at most STORY_LINES lines, each after `prefix`. */
void trace_story_print(struct trace_story *story, const char *prefix, FILE *out);

#endif
