/* See progress.h. */
#include "progress.h"
#include "clients/item_arrivals.h"
#include "lab.h"

#include "workloads/training_outline.h"

#include <math.h>
#include <stdatomic.h>

#define ITEMS_PER_TELLING 16

void progress_begin(struct lab *lab, struct run_progress *progress)
{
	const struct scenario *scenario = lab->scenario;
	const struct training_outline training = training_outline(&scenario->workload);
	lab->ending.progress = progress;
	if (progress != NULL) {
		progress->n_rounds = (uint64_t)fmin(training.work.n_rounds, (double)scenario->stop.items);
	}
}

/* A run ends with its time, its items or its events. The items of a training are its rounds. */
void progress_tell(const struct lab *lab)
{
	struct run_progress *progress = lab->ending.progress;
	if (progress == NULL || lab->items == NULL) {
		return;
	}
	const struct stop_settings *stop = &lab->scenario->stop;
	const double n_items = progress->n_rounds > 0 ? (double)progress->n_rounds : (double)stop->items;
	const double now = (double)lab->world.now;
	const double of_limits = fmax(now / (double)stop->time_ns, (double)lab->world.events / (double)stop->events);
	const double arrived = fmin(
		fmax((double)real_count(lab, lab->items->n) / n_items, now / (double)stop->arrivals_ns), 1);
	const double accepted = arrived * (double)lab->items->n_accepted / fmax((double)lab->items->n, 1);
	atomic_store_explicit(&progress->begun, fmin(fmax(of_limits, arrived), 1), memory_order_relaxed);
	atomic_store_explicit(&progress->done, fmin(fmax(of_limits, accepted), 1), memory_order_relaxed);
	atomic_store_explicit(
		&progress->n_ended, progress->n_rounds > 0 ? lab->items->n_accepted : 0, memory_order_relaxed);
}

/* A user's rule may take so long that few checks happen in a whole run. */
void progress_accepted(const struct lab *lab)
{
	const struct run_progress *progress = lab->ending.progress;
	if (progress != NULL && (progress->n_rounds > 0 || lab->items->n_accepted % ITEMS_PER_TELLING == 0)) {
		progress_tell(lab);
	}
}
