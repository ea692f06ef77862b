/* The story of a run that breaks a protocol: the few lines of its trace that tell most.
 *
 * Equal events at several nodes, copies for several receivers, and repetitions share a line, which has the times of the
 * first and the last of them. */
#ifndef ANALYSIS_TRACE_STORY_H
#define ANALYSIS_TRACE_STORY_H

#include "lab/trace.h"

#define STORY_LINES 20

/* Events from `until_ns` on are ignored, except for the violation. */
struct trace_story *trace_story_create(sim_time until_ns);
void trace_story_destroy(struct trace_story *story);
struct trace_sink trace_story_sink(struct trace_story *story);
/* After the run: prints at most STORY_LINES lines, each after `prefix`. */
void trace_story_print(struct trace_story *story, const char *prefix, FILE *out);

#endif
