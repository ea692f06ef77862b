/* A sweep over several processes: a dispatcher assigns runs to workers and keeps their results.
 *
 * Which worker executes a run changes no byte of it. The caller transports the messages: over a socket to a worker on
 * the same machine, between machines by their launcher (cli/run/mpi_sweep.c). */
#ifndef LAB_DISPATCH_H
#define LAB_DISPATCH_H

#include "studies/run_all.h"

enum dispatch_kind {
	DISPATCH_HELLO,        /* from a worker: its version, as text */
	DISPATCH_SCENARIO,     /* to a worker: struct sweep_header, then the folder and the text of the scenario */
	DISPATCH_REQUEST_RUNS, /* from a worker: it has begun all its runs */
	DISPATCH_RUNS,         /* to a worker: struct run_range */
	DISPATCH_RESULT,       /* from a worker: struct run_summary, then run_pack's bytes */
	DISPATCH_CRASHED, /* about a worker that crashed and is restarted: the run as uint64_t, then the reason as text */
	DISPATCH_FAILED,  /* about a worker that can't continue: the reason as text */
	DISPATCH_END,     /* to a rank: its worker has no runs left and can be ended; and back: it has ended */
	DISPATCH_MODULES, /* from a worker, before a result: the new value of its `changed_modules`, as uint64_t */
};

struct dispatch_header {
	uint64_t kind;    /* enum dispatch_kind */
	uint64_t n_bytes; /* of the content that follows */
};

/* How the dispatcher communicates with its workers. */
struct transport {
	unsigned n_workers;
	/* Does not wait for an answer. */
	void (*send)(void *context, unsigned worker, enum dispatch_kind kind, const void *bytes, size_t n_bytes);
	/* Waits at most this long; false: nothing came. The caller frees `bytes`, which end with a 0 that n_bytes leaves
	 * out. */
	bool (*receive)(void *context, int wait_ms, unsigned *worker, struct dispatch_header *head, unsigned char **bytes);
	void *context;
};

/* Like run_all, on the workers instead of threads. `version`: the version that workers must have. `changed_modules`
 * gets the bits that any worker has reported. */
enum run_all_outcome run_dispatched(const struct run_all_request *request, const struct transport *post,
	const char *version, uint64_t *changed_modules, char error[512]);

struct worker_settings {
	int messages;   /* the socket to the dispatcher */
	int last_words; /* a pipe for the run that crashes the worker: the run as uint64_t, then the reason as text */
	unsigned n_threads;
	unsigned n_processes; /* processes that share the machine's memory, itself included */
	const char *version;
	/* Returns a bit for each module whose variables have changed in this process. Any thread calls it after a run. */
	uint64_t (*changed_modules)(void);
};

/* Executes the runs that it is assigned until it is killed. Returns only after reporting a failure. */
void worker_run(const struct worker_settings *worker);

#endif
