/* Finds runs that are too short for `throughput_per_s`.
 *
 * Under an open load, no item is accepted during the first latency of a run. The throughput of a system that keeps up is
 * therefore below the load, by the latency's share of the run, and a slower protocol seems to have less capacity. */
#ifndef ANALYSIS_SHORT_RUNS_H
#define ANALYSIS_SHORT_RUNS_H

#include "analysis/pivot.h"

/* Is the KPI the throughput, and does the latency lower it by more than 5 % in one of the pivot's completed runs? Tables and
 * figures then show it only on request, and with a caveat. O(rows). */
bool pivot_is_too_short_for(const struct pivot *pivot, const char *kpi);

#endif
