/* The order in which a process executes the runs of a sweep, and their distribution among its threads.
 *
 * Points that can share their traffic (lab/replay.h) form a *group*. A thread takes all runs of a group in one replication at
 * once, so that it records one tape and replays it for the others. No tape is shared between threads, and none waits for one.
 * All groups of a replication come before those of the next, since they share trained models. Neighbouring groups are far apart
 * in this order, so that the first runs show how long the others take. Most functions are not thread-safe. */
#ifndef STUDIES_SWEEP_RUN_ORDER_H
#define STUDIES_SWEEP_RUN_ORDER_H

#include "studies/run_all.h"

struct run_group {
	_Atomic int64_t credit; /* struct sharing */
};

struct run_order {
	uint64_t n_points, n_replications;
	uint32_t *points;         /* by position; a group's points follow each other */
	uint32_t *position;       /* by point */
	uint32_t *group;          /* by point: the first point of its group */
	struct run_group *groups; /* by first point */
	bool has_groups;          /* with several points */
	uint64_t next;            /* replication * n_points + position */
};

/* The runs that a thread has taken: those from `next` to before `end` have not begun. The thread frees `runs`. */
struct taken_runs {
	uint64_t *runs;
	size_t next, end, capacity;
};

/* O(n log n) for n points. */
void run_order_init(struct run_order *order, const struct run_all_request *request);
void run_order_finish(struct run_order *order);

/* These three replace the content of `taken`, which must be used up. The first takes the next group that has wanted runs, and
 * leaves `taken` empty if there is none. */
void run_order_take_group(
	struct run_order *order, bool (*is_wanted)(void *context, uint64_t run), void *context, struct taken_runs *taken);
/* Takes runs that a dispatcher has assigned, and sorts them by group. */
void run_order_take_range(const struct run_order *order, struct run_range range, struct taken_runs *taken);
/* Takes the later half of another thread's runs. */
void run_order_take_half(struct taken_runs *other, struct taken_runs *taken);

/* Adds a run that this process will execute to the credit of its group. This function is thread-safe. */
void run_order_count(const struct run_order *order, uint64_t run);

/* The number of runs that have not begun and can share the traffic of `run`, up to a number beyond which it does not matter. */
uint32_t run_order_n_following(const struct run_order *order, const struct taken_runs *taken, uint64_t run);

/* Can the two runs share their traffic? */
bool run_order_shares(const struct run_order *order, uint64_t run, uint64_t other);

#endif
