/* The threads that execute runs, for sweeps and searches. Each thread tells the crash handler its run. */
#ifndef LAB_SWEEP_POOL_H
#define LAB_SWEEP_POOL_H

#include "studies/run_all.h"

struct pool_work {
	void *context;
	/* The thread's next run. After RUN_NONE the thread ends. Threads are numbered from 0, and call these at once. */
	uint64_t (*take)(void *context, unsigned thread);
	/* A crash in this function is attributed to the run, until it calls crash_leave. */
	void (*execute)(void *context, unsigned thread, uint64_t run);
	/* Called in the caller's thread five times a second, and when threads have ended. False: stop waiting. May be
	 * NULL. */
	bool (*waiting)(void *context);
	bool waits_itself; /* `waiting` is called without pauses */
};

/* Executes all runs with at most `n_threads` threads, or in the calling thread if none can be started. Returns false if
 * `waiting` has: threads then still use the context, and the caller must end the program. */
bool pool_run(const struct pool_work *work, unsigned n_threads);

#endif
