/* The latencies of items that arrived after the warm-up (`warmup`), which count for KPIs. Outages use all
 * latencies, which are stored separately. */
#ifndef LAB_MEASURE_WARMUP_H
#define LAB_MEASURE_WARMUP_H

#include "packed_samples.h"
#include "sim/types.h"

struct warmup {
	sim_time until_ns;       /* from the scenario; PARAM_AUTO_VALUE until the end of the run; SIM_NEVER: the run
							  * never reached a steady state */
	struct packed arrivals;  /* arrival times of all accepted items, in order of acceptance; for `auto` */
	struct packed latencies; /* latencies that count; empty without a warm-up, since all count then */
	uint64_t n_accepted;     /* items that were accepted by the end of the warm-up */
};

/* Adds an accepted item. */
void warmup_add(struct warmup *warmup, sim_time arrived_ns, sim_time latency_ns);
/* Determines the end of the warm-up when the run has ended. `all`: all latencies in the order of warmup_add.
 * `auto` applies MSER-5 (base/mser.h) to the latencies in order of arrival, which is O(n log n) with 24
 * temporary bytes for each sample. It ends before `change_ns`, at which a fault or an attack begins. */
void warmup_end(struct warmup *warmup, const struct packed *all, sim_time change_ns);
const struct packed *warmup_counted(const struct warmup *warmup, const struct packed *all);
size_t warmup_size(const struct warmup *warmup);
void warmup_finish(struct warmup *warmup);

#endif
