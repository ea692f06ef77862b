/* See replayer.h. */
#include "replayer.h"

#include "base/clock.h"
#include "engine/tape.h"

#include <stdatomic.h>

static bool may_attempt(struct sharing sharing)
{
	if (sharing.n_following == 0) {
		return false;
	}
	if (atomic_fetch_sub(sharing.credit, RUNS_PER_FAILURE) >= RUNS_PER_FAILURE) {
		return true;
	}
	*sharing.credit += RUNS_PER_FAILURE;
	return false;
}

static bool replay(struct replayer *replayer, struct sharing sharing, struct run_request request,
	struct run_blocks *blocks, struct run_summary *summary, char error[256])
{
	const double began_s = clock_s(CLOCK_MONOTONIC);
	struct taping taping = {replayer->tape, .replays = true};
	request.taping = &taping;
	run_one(&request, blocks, summary, error);
	if (!taping.is_complete) {
		run_blocks_finish(blocks);
		*blocks = (struct run_blocks){0};
		*sharing.credit -= replayer->has_replayed ? RUNS_PER_FAILURE : 0;
		return false;
	}
	*sharing.credit += replayer->has_replayed ? 0 : RUNS_PER_FAILURE;
	replayer->has_replayed = true;
	replayer->speedup = replayer->recorded_s / (clock_s(CLOCK_MONOTONIC) - began_s);
	return true;
}

bool replayer_run(struct replayer *replayer, struct sharing sharing, const struct run_request *request,
	struct run_blocks *blocks, struct run_summary *summary, char error[256])
{
	if (replayer->has_recording && sharing.with_recording &&
		replay(replayer, sharing, *request, blocks, summary, error)) {
		return true;
	}
	replayer->speedup = 0;
	replayer->has_recording = replayer->has_replayed = false;
	if (!may_attempt(sharing)) {
		return run_one(request, blocks, summary, error);
	}
	if (replayer->tape == NULL) {
		replayer->tape = tape_create(replayer->bytes_max);
	}
	struct taping taping = {replayer->tape, .n_replays = sharing.n_following};
	struct run_request recorded = *request;
	recorded.taping = &taping;
	const double began_s = clock_s(CLOCK_MONOTONIC);
	const bool ran = run_one(&recorded, blocks, summary, error);
	replayer->has_recording = taping.is_complete;
	replayer->recorded_run = run_index(request);
	replayer->recorded_s = clock_s(CLOCK_MONOTONIC) - began_s;
	return ran;
}

void replayer_finish(struct replayer *replayer)
{
	tape_destroy(replayer->tape);
	replayer->tape = NULL;
	replayer->has_recording = false;
}
