/* Finds out whether a model was still improving when its training ended, by comparing the last rounds with those halfway. */
#ifndef FLTRAIN_LATE_PROGRESS_H
#define FLTRAIN_LATE_PROGRESS_H

#include "model.h"

struct outside;

/* Set `n_rounds`, and zero the rest. */
struct late_progress {
	uint32_t n_rounds;
	struct progress_window {
		double loss, accuracy, n; /* sums over the evaluated rounds */
	} halfway, last;
};

/* Rounds are counted from 1. A round that was not evaluated has the loss NaN. */
void late_progress_add(struct late_progress *progress, uint32_t round, struct evaluation evaluation);
/* Records `workload.rounds` as a limit of the run if the model was still improving. */
void late_progress_report(const struct late_progress *progress, struct outside *outside);

#endif
