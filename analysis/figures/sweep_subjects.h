/* The KPIs that a sweep is about. A figure that chooses its own KPIs adds these after its usual ones. */
#ifndef ANALYSIS_SWEEP_SUBJECTS_H
#define ANALYSIS_SWEEP_SUBJECTS_H

#include "analysis/figures.h"

#define SUBJECTS_MAX 5

/* Writes the names of the KPIs and returns their number. They are:
 *
 * - the success of a targeted attack;
 * - both error rates, if the threshold of a scorer is swept;
 * - the throughput, if some runs are overloaded;
 * - the uploads, if gradients are compressed, or else the traffic, if a size is swept. */
size_t sweep_subjects(const struct frame *frame, const char *names[SUBJECTS_MAX]);

/* Returns false if the user has chosen the KPI, the height or something about the y axis. Such options were written for the
 * usual panels, and a further panel might not fit them. */
bool request_allows_more_panels(const struct figures_request *request);

#endif
