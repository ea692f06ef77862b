/* Lets runs share their traffic if they differ only in values, such as those of the attack, the scorer or the aggregator. One
 * run records a tape, and the others replay it (engine/tape.h). A complete replay has the results of a full run. */
#ifndef LAB_REPLAY_H
#define LAB_REPLAY_H

#include "lab/run.h"

struct tape;

/* For struct run_request. Both runs must have the same seed and the same traffic_key. */
struct taping {
	struct tape *tape;
	bool replays;       /* otherwise the run records */
	uint32_t n_replays; /* that will follow a recording: see tape_record */
	/* The result. If a recording is not complete, the run's results hold but the tape does not. If a replay is not complete,
	 * the caller must discard its rows and its summary. */
	bool is_complete;
};

/* The key covers all settings that reach the traffic in other ways than through the tape. Returns false if the scenario cannot be
 * replayed. The key holds addresses, so it is only valid within the process. */
bool traffic_key(const struct scenario *scenario, uint64_t key[2]);

#endif
