/* The graphs of blocks that the validators of one run have, and what each has decided about their leaders.
 *
 * The record ends with the first violation. It explains where two validators differ, in words and as a picture, and owns all its
 * memory. It stays empty if the protocol has no graph, or more than GRAPH_AUTHORS_MAX validators. */
#ifndef LAB_GRAPH_RECORD_H
#define LAB_GRAPH_RECORD_H

#include "lab/trace.h"
#include "results/graph_picture.h"

#define GRAPH_AUTHORS_MAX 24
#define GRAPH_DISPUTE_LINES 9

/* The filter's times and its first two validators select the picture. It is copied. */
struct graph_record *graph_record_create(const struct trace_filter *filter);
void graph_record_destroy(struct graph_record *record);
struct trace_sink graph_record_sink(struct graph_record *record);

/* The round of the first leader that one validator commits and another does not; 0: there is none. */
uint64_t graph_record_disputed_round(struct graph_record *record);
/* Prints what both have decided about that leader and why, in at most GRAPH_DISPUTE_LINES lines that begin with `prefix`. */
void graph_record_print_dispute(struct graph_record *record, const char *prefix, FILE *out);

/* Once, after the run. NULL: the selection has no block. */
const struct graph_picture *graph_record_picture(struct graph_record *record);
void graph_picture_print_html(const struct graph_picture *picture, FILE *out);

#endif
