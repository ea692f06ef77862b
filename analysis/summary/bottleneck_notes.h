/* Notes on what limits the throughput of runs (lab/bottleneck.h). */
#ifndef CLI_BOTTLENECK_NOTES_H
#define CLI_BOTTLENECK_NOTES_H

#include "lab/bottleneck.h"

struct note_list;
struct summary;

/* The bottleneck of a run, with its busiest validator. */
struct run_limit {
	enum bottleneck bottleneck;
	enum congestion congestion;
	double batch; /* the most transactions in a block */
	double validator, busy;
	double busy_on_server; /* if messages take no processor time: the mean share that they would take on a server */
	bool has_coarse_bundles;
	bool serves_backlog; /* requests of the warm-up raise the steady throughput above the load */
};

struct run_limit run_limit(const struct scenario *scenario, const struct run_summary *run);
/* Adds a note for each bottleneck that some run has, one if messages should take processor time, and one if
 * clients prolong an outage. */
void bottleneck_notes(const struct summary *summary, struct note_list *notes);

#endif
