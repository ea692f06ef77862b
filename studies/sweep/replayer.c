/* See replayer.h. A recording that no replay uses wastes time, and so does a replay that departs. The thread therefore keeps an
 * account of this time, and records only while the account is not overdrawn. All three numbers are chosen. */
#include "replayer.h"

#include "base/clock.h"
#include "engine/tape.h"

#define WASTE_MAX 0.02          /* the fraction of the time of full runs that failed attempts may add */
#define RECORDING_COST 0.25     /* the fraction of a recorded run's time that its tape takes at most */
#define SAVED_PER_EVENT_S 20e-9 /* less than any event takes to simulate */

static bool replay(struct replayer *replayer, struct run_request request, struct run_blocks *blocks,
	struct run_summary *summary, char error[256])
{
	const double began_s = clock_s(CLOCK_THREAD_CPUTIME_ID);
	struct taping taping = {replayer->tape, .replays = true};
	request.taping = &taping;
	run_one(&request, blocks, summary, error);
	const double took_s = clock_s(CLOCK_THREAD_CPUTIME_ID) - began_s;
	if (!taping.is_complete) {
		run_blocks_finish(blocks);
		*blocks = (struct run_blocks){0};
		replayer->spare_s -= took_s;
		replayer->has_recording = false;
		return false;
	}
	replayer->spare_s += replayer->owed_s + SAVED_PER_EVENT_S * (double)summary->events;
	replayer->owed_s = 0;
	replayer->speedup = replayer->recorded_s / took_s;
	return true;
}

bool replayer_run(struct replayer *replayer, struct sharing sharing, const struct run_request *request,
	struct run_blocks *blocks, struct run_summary *summary, char error[256])
{
	if (replayer->has_recording && sharing.with_recording && replay(replayer, *request, blocks, summary, error)) {
		return true;
	}
	struct run_request full = *request;
	struct taping taping = {0};
	if (sharing.with_next && replayer->spare_s >= 0) {
		if (replayer->tape == NULL) {
			replayer->tape = tape_create(replayer->bytes_max);
		}
		taping.tape = replayer->tape;
		full.taping = &taping;
	}
	const double began_s = clock_s(CLOCK_THREAD_CPUTIME_ID);
	const bool ran = run_one(&full, blocks, summary, error);
	const double took_s = clock_s(CLOCK_THREAD_CPUTIME_ID) - began_s;
	replayer->speedup = 0;
	replayer->has_recording = taping.is_complete;
	replayer->recorded_run = run_index(request);
	replayer->recorded_s = took_s;
	replayer->owed_s = full.taping != NULL ? RECORDING_COST * took_s : 0;
	replayer->spare_s += WASTE_MAX * took_s - replayer->owed_s;
	return ran;
}

void replayer_finish(struct replayer *replayer)
{
	tape_destroy(replayer->tape);
	replayer->tape = NULL;
	replayer->has_recording = false;
}
