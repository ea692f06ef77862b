/* Decides for each run of a thread whether to record it, replay it or simulate it in full (lab/replay.h). These decisions use
 * the clock, which is safe because they change no result. */
#ifndef STUDIES_SWEEP_REPLAYER_H
#define STUDIES_SWEEP_REPLAYER_H

#include "lab/replay.h"

/* A zeroed one with `bytes_max` is ready for use. */
struct replayer {
	uint64_t bytes_max; /* of its tape */
	struct tape *tape;
	bool has_recording;
	uint64_t recorded_run;
	double recorded_s; /* the time of that run */
	double spare_s;    /* the time that further attempts may waste; below 0: there are none for a while */
	double owed_s;     /* the cost of the recording, until a replay has repaid it */
	double speedup;    /* of the latest run, if it was replayed; otherwise 0 */
};

/* The most memory that a thread spends on its tape. It is chosen to hold a run of about four million events. */
#define REPLAYER_BYTES_MAX (UINT64_C(128) << 20)

struct sharing {
	bool with_recording; /* the run can share the traffic of `recorded_run` */
	bool with_next;      /* it can share its traffic with the thread's next run */
};

/* run_one, with the same results. */
bool replayer_run(struct replayer *replayer, struct sharing sharing, const struct run_request *request,
	struct run_blocks *blocks, struct run_summary *summary, char error[256]);
void replayer_finish(struct replayer *replayer);

#endif
