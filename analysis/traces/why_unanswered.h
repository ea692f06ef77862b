/* Follows the requests of one item through a run, to explain what an item without an answer waited for. */
#ifndef ANALYSIS_WHY_UNANSWERED_H
#define ANALYSIS_WHY_UNANSWERED_H

#include "why_events.h"

struct item_request;

/* Zeroed but for `item`. item_requests_finish frees the memory. */
struct item_requests {
	long long item; /* -1: none, only notes the answers and the events */
	struct trace_run run;
	struct item_request *requests; /* in the order of their submission */
	size_t n, capacity;
	struct run_events events;
	bool *answered; /* by item, up to the last one with an answer */
	size_t n_items, items_capacity;
	bool proposals;  /* the protocol has reported some: others know the instance of a proposal only at its commit */
	sim_time end_ns; /* of the run */
};

struct trace_sink item_requests_sink(struct item_requests *item);
/* Prints the progress of each request after the run, and what it waited for. */
void item_requests_print(struct item_requests *item);
/* The first item without an answer, if the run has one. */
size_t first_unanswered(const struct item_requests *item);
void item_requests_finish(struct item_requests *item);

#endif
