#include "attempt.h"

#include "lab.h"
#include "lab/run.h"

#include <stdio.h>
#include <string.h>

/* A run that is repeated has so many times more events, and further ones unless its cluster is small. */
#define MORE_EVENTS 6
#define SMALL_CLUSTER 7

bool attempt_undecided(const struct attempt *attempt)
{
	return attempt->broken[0] == '\0' && !attempt->at_known_limit && attempt->verdict != VERDICT_COMPLETED &&
		attempt->verdict != VERDICT_STALLED;
}

bool attempt_stalls(const struct attempt *attempt)
{
	return strcmp(attempt->broken, "progress") == 0 || strcmp(attempt->broken, "totality") == 0;
}

static bool fits_alone(const struct frame *frame, const struct schedule *schedule, size_t part)
{
	struct schedule alone = *schedule;
	alone.parts = (struct parts){&schedule->parts.all[part], 1, 1};
	struct scenario_file *file = schedule_scenario(&alone, frame->file);
	scenario_close(file);
	return file != NULL;
}

struct scenario_file *attempt_fit(const struct frame *frame, struct schedule *schedule)
{
	struct scenario_file *file = schedule_scenario(schedule, frame->file);
	for (size_t i = schedule->parts.n; i-- > 0 && file == NULL;) {
		if (!fits_alone(frame, schedule, i)) {
			parts_remove(&schedule->parts, i);
			file = schedule_scenario(schedule, frame->file);
		}
	}
	while (file == NULL && schedule->parts.n > 0) {
		schedule->parts.n--;
		file = schedule_scenario(schedule, frame->file);
	}
	return file;
}

struct stopper {
	const struct frame *frame;
	struct lab *lab;
};

static void note_lab(void *context, const struct trace_run *run)
{
	((struct stopper *)context)->lab = (struct lab *)(uintptr_t)run->lab;
}

static void stop_if_interrupted(void *context, const struct trace_event *event)
{
	const struct stopper *stopper = context;
	if (frame_is_interrupted(stopper->frame)) {
		end_run(stopper->lab, VERDICT_LIMIT, "interrupted");
	}
}

/* A hash of the words of an error. Words with digits are times, validators and addresses, which differ between runs with the
 * same cause. */
static uint32_t failure_of(const char *error)
{
	char words[256];
	size_t n = 0;
	for (const char *word = error; *word != '\0'; word += strspn(word, " ")) {
		size_t length = strcspn(word, " ");
		if (strcspn(word, "0123456789") >= length) {
			memcpy(words + n, word, length);
			n += length;
		}
		word += length;
	}
	assert(n < sizeof(words));
	return (uint32_t)node_digest(words, n) | 1;
}

void attempt_run(
	struct attempt *attempt, const struct frame *frame, struct schedule *schedule, const struct trace_sink *sink)
{
	*attempt = (struct attempt){.verdict = VERDICTS};
	struct scenario_file *file = attempt_fit(frame, schedule);
	if (file == NULL) {
		return;
	}
	struct stopper stopper = {frame};
	const struct trace_sink stopping = {&stopper, note_lab, stop_if_interrupted};
	if (sink == NULL && frame->interrupted != NULL && schedule->n_events > frame->n_events) {
		sink = &stopping;
	}
	struct run_schemas schemas;
	run_schemas_init(&schemas, file);
	const struct run_request request = {
		.file = file, .schemas = &schemas, .trace = sink, .skips_totality = !schedule->judges_totality};
	struct run_blocks blocks = {0};
	struct run_summary summary;
	char error[256] = "";
	bool leaves_behind = false;
	if (run_one(&request, &blocks, &summary, error)) {
		attempt->verdict = summary.verdict;
		memcpy(attempt->reason, summary.verdict_reason, sizeof(attempt->reason));
		attempt->events = summary.events;
		attempt->simulated_s = kpi_of(&summary, "simulated_s");
		attempt->has_changed_members = scenario_point(file, 0)->membership.plugin != NULL &&
			kpi_of(&summary, "membership_changes") > 0;
		leaves_behind = kpi_of(&summary, "validators_behind") > 0;
	} else {
		attempt->verdict = VERDICT_FAILED;
		snprintf(attempt->reason, sizeof(attempt->reason), "%s", error);
		snprintf(attempt->broken, sizeof(attempt->broken), "execution");
		bool is_script = frame->protocol->plugin.from_file != NULL;
		attempt->failure = is_script ? 0 : failure_of(error); /* the errors of scripts quote what liars have sent */
	}
	if (attempt->verdict == VERDICT_UNSAFE) {
		snprintf(attempt->broken, sizeof(attempt->broken), "%s", summary.broken);
	} else if (leaves_behind) {
		snprintf(attempt->broken, sizeof(attempt->broken), "totality");
		snprintf(attempt->reason, sizeof(attempt->reason), "%s", summary.behind);
	} else if (attempt->verdict == VERDICT_LIMIT && !scenario_point(file, 0)->promises.progress) {
		attempt->verdict = VERDICT_STALLED; /* it was safe so far, and need not end */
	} else if (frame->heals && (attempt->verdict == VERDICT_STALLED || attempt->verdict == VERDICT_LIMIT)) {
		attempt->at_known_limit = frame_may_stall(frame, schedule);
		if (attempt->verdict == VERDICT_STALLED && !attempt->at_known_limit) {
			snprintf(attempt->broken, sizeof(attempt->broken), "progress");
		}
	}
	run_blocks_finish(&blocks);
	run_schemas_finish(&schemas);
	scenario_close(file);
}

void attempt_confirm(struct attempt *attempt, const struct frame *frame, struct schedule *schedule)
{
	uint64_t small = frame->sizes[0] > SMALL_CLUSTER ? frame->sizes[0] : SMALL_CLUSTER;
	uint64_t n = schedule->n_validators > small ? schedule->n_validators : small;
	uint64_t n_events = MORE_EVENTS * schedule->n_events * n * n / (small * small);
	if (attempt->verdict == VERDICT_LIMIT && !attempt->at_known_limit) {
		schedule->n_events = n_events;
		attempt_run(attempt, frame, schedule, NULL);
	}
	if (!attempt_stalls(attempt) || attempt->verdict != VERDICT_STALLED) {
		return;
	}
	struct attempt longer;
	schedule->waits_long = true;
	schedule->n_events = n_events + attempt->events / 2;
	attempt_run(&longer, frame, schedule, NULL);
	if (longer.verdict == VERDICT_LIMIT) { /* it has stayed busy without progress for much longer than its own bound */
		schedule->waits_long = false;
	} else if (strcmp(longer.broken, "totality") == 0 && strcmp(attempt->broken, "totality") == 0) {
		schedule->waits_long = false; /* the others stay busy, so that long waits would make shrinking slow */
	} else {
		*attempt = longer;
	}
}
