/* Totality: every honest validator that is up and connected executes what another one has executed. */
#ifndef LAB_WATCH_TOTALITY_H
#define LAB_WATCH_TOTALITY_H

#include "lab.h"

/* What a probe needs of the laboratory. */
struct probe_ops {
	/* Makes the run again with `probe` in its struct ending, and calls totality_conclude_probe at its end. `sink` may be NULL. */
	void (*repeat)(const struct run_request *request, struct probe *probe, const struct trace_sink *sink);
	/* The same, and adds the further events to the trace of the run. */
	void (*show)(struct lab *lab, const struct run_request *request, struct probe *probe);
	void (*add_item)(struct lab *lab);
};

/* Judges a run that has ended: sets the KPI, and perhaps the verdict. */
void totality_judge(struct lab *lab, const struct run_request *request, const struct probe_ops *ops);

/* The next functions need lab->ending.probe. The run would now end as `completed`. True: it goes on with a further request. */
bool totality_probes(struct lab *lab);
/* Has the probe begun? */
bool totality_is_probing(const struct lab *lab);
/* In a probe whose requests are accepted: shall the run wait for the validators that lag? */
bool totality_waits(const struct lab *lab);
void totality_conclude_probe(struct lab *lab);

/* In far_behind.c: adds a note if an honest validator is up, but lacks much of the others' log. It follows measure_sort. */
void totality_note_far_behind(struct lab *lab);

#endif
