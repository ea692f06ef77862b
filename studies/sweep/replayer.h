/* Decides for each run of a thread whether to record it, replay it or simulate it in full (lab/replay.h).
 *
 * An attempt fails if its recording is never used, or if a replay departs. That wastes up to the time of one run and a quarter. A
 * group of points (run_order.h) may therefore fail only once for every RUNS_PER_FAILURE of its runs, which keeps the waste below
 * 5 %. A smaller group is never replayed. */
#ifndef STUDIES_SWEEP_REPLAYER_H
#define STUDIES_SWEEP_REPLAYER_H

#include "lab/replay.h"

#define RUNS_PER_FAILURE 25

/* The most memory that a thread spends on its tape. It is chosen to hold a run of about four million events. */
#define REPLAYER_BYTES_MAX (UINT64_C(128) << 20)

/* A zeroed one with `bytes_max` is ready for use. */
struct replayer {
	uint64_t bytes_max; /* of its tape */
	struct tape *tape;
	bool has_recording;
	bool has_replayed; /* this recording */
	uint64_t recorded_run;
	double recorded_s; /* the time of that run */
	double speedup;    /* of the latest run, if it was replayed; otherwise 0 */
};

struct sharing {
	bool with_recording;  /* the run can share the traffic of `recorded_run` */
	uint32_t n_following; /* the thread's next runs that can share its traffic */
	/* The runs of its group, minus RUNS_PER_FAILURE for each attempt that has failed or may still fail. */
	_Atomic int64_t *credit;
};

/* run_one, with the same results. */
bool replayer_run(struct replayer *replayer, struct sharing sharing, const struct run_request *request,
	struct run_blocks *blocks, struct run_summary *summary, char error[256]);
void replayer_finish(struct replayer *replayer);

#endif
