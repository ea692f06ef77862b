/* Runs are compared by the text of their traces, which is also what the user needs to see. Reasons are left out: a library's
 * log may contain addresses or real times that change nothing. */
#include "repeat.h"

#include "base/notice.h"
#include "protocols/external.h"

#include <stdlib.h>
#include <string.h>

#define TRACED_EVENTS 100000   /* of a run; later events are compared only through the run's end */
#define SEEKING_EVENTS 1000000 /* for further runs that may show a rare difference */
#define SEEKING_RUNS 1000
#define SHOWN_BYTES 200 /* of a line */

#define CAUSES \
	"The usual causes are random numbers without the run's seed, the real clock, the order of a hash table, " \
	"addresses or uninitialised bytes, threads, and global variables or files that outlast a run.\n"

struct recording {
	struct attempt attempt;
	char *text; /* a line for each event */
};

struct recorder {
	struct trace_sink text;
	FILE *out;
	uint64_t n_events;
};

static void begin(void *context, const struct trace_run *run)
{
	const struct recorder *recorder = context;
	recorder->text.begin(recorder->text.context, run);
}

static void note(void *context, const struct trace_event *event)
{
	struct recorder *recorder = context;
	if (event->what == TRACE_REASON || trace_words[event->what] == NULL || recorder->n_events++ >= TRACED_EVENTS) {
		return;
	}
	recorder->text.event(recorder->text.context, event);
	if (event->what == TRACE_SEND && event->message->digest != 0) { /* a trace has only its first digits */
		fseek(recorder->out, -1, SEEK_CUR);
		fprintf(recorder->out, " (digest %016llx)\n", (unsigned long long)event->message->digest);
	}
}

static struct recording record(const struct frame *frame, struct schedule *schedule)
{
	struct recording recording = {0};
	size_t size;
	const struct trace_filter all = {.until_ns = SIM_NEVER, .protocol = frame->protocol};
	struct trace_text text = {.out = open_memstream(&recording.text, &size), .filter = &all};
	if (text.out == NULL) {
		notice_abort("no memory is left for the trace of a run");
	}
	struct recorder recorder = {trace_text_sink(&text), text.out};
	attempt_run(&recording.attempt, frame, schedule, &(struct trace_sink){&recorder, begin, note});
	fclose(text.out);
	return recording;
}

/* With new processes, as in `synod run`. A later run then shows what a program remembers after `reset`. */
static struct recording record_anew(const struct frame *frame, struct schedule *schedule)
{
	programs_end_idle();
	return record(frame, schedule);
}

/* The reasons of failures are not compared, since a program's last words may contain an address. */
static bool end_alike(const struct attempt *a, const struct attempt *b)
{
	return a->verdict == b->verdict && a->events == b->events && strcmp(a->broken, b->broken) == 0;
}

static void describe_ends(const struct attempt *a, const struct attempt *b, char difference[EXPLORE_DIFFERENCE])
{
	snprintf(difference, EXPLORE_DIFFERENCE,
		"Two runs of the same schedule end differently:\n  %s after %llu events: %.200s\n  %s after %llu events: "
		"%.200s\n" CAUSES,
		verdict_name(a->verdict), (unsigned long long)a->events, a->reason, verdict_name(b->verdict),
		(unsigned long long)b->events, b->reason);
}

/* Writes the line that contains the byte `at`. A long line loses its middle, so that this byte is shown. */
static void quote_line(const char *text, size_t at, char out[SHOWN_BYTES])
{
	const int head = SHOWN_BYTES / 3, before = SHOWN_BYTES / 4;
	size_t begin_at = at;
	while (begin_at > 0 && text[begin_at - 1] != '\n') {
		begin_at--;
	}
	const char *line = text + begin_at, *near = text + at - (at - begin_at > SHOWN_BYTES * 3 / 4 ? before : 0);
	if (*line == '\0') {
		snprintf(out, SHOWN_BYTES, "(the run has ended)");
	} else if (near == text + at) {
		snprintf(out, SHOWN_BYTES, "%.*s", (int)strcspn(line, "\n"), line);
	} else {
		snprintf(out, SHOWN_BYTES, "%.*s ... %.*s", head, line, (int)strcspn(near, "\n"), near);
	}
}

/* False: the runs differ. */
static bool compare(const struct recording *a, const struct recording *b, char difference[EXPLORE_DIFFERENCE])
{
	size_t at = 0;
	while (a->text[at] == b->text[at] && a->text[at] != '\0') {
		at++;
	}
	if (a->text[at] != b->text[at] && a->attempt.verdict != VERDICTS) {
		char first[SHOWN_BYTES], second[SHOWN_BYTES];
		quote_line(a->text, at, first);
		quote_line(b->text, at, second);
		snprintf(difference, EXPLORE_DIFFERENCE,
			"Two runs of the same schedule first differ in this event (time in ms, node, view):\n%s\n%s\n" CAUSES,
			first, second);
		return false;
	}
	if (!end_alike(&a->attempt, &b->attempt)) {
		describe_ends(&a->attempt, &b->attempt, difference);
		return false;
	}
	return true;
}

static bool run_again(const struct frame *frame, struct schedule *schedule, const struct recording *first,
	char difference[EXPLORE_DIFFERENCE])
{
	struct recording second = record(frame, schedule);
	bool same = frame_is_interrupted(frame) || compare(first, &second, difference);
	free(second.text);
	return same;
}

bool repeat_schedule(const struct frame *frame, struct schedule *schedule, char difference[EXPLORE_DIFFERENCE])
{
	struct recording first = record_anew(frame, schedule);
	bool same = run_again(frame, schedule, &first, difference);
	free(first.text);
	return same;
}

/* The run that found the violation has left no trace. If it differs from the next ones, further runs seek two traces that
 * differ. */
bool repeat_finding(const struct frame *frame, struct schedule *schedule, const struct attempt *found,
	char difference[EXPLORE_DIFFERENCE])
{
	assert(found->broken[0] != '\0');
	struct recording first = record_anew(frame, schedule);
	bool same = run_again(frame, schedule, &first, difference);
	if (same && strcmp(first.attempt.broken, found->broken) != 0 && !attempt_undecided(&first.attempt) &&
		!frame_is_interrupted(frame)) {
		describe_ends(found, &first.attempt, difference);
		uint64_t n_runs = SEEKING_EVENTS / (first.attempt.events + SEEKING_EVENTS / SEEKING_RUNS);
		for (uint64_t i = 0; i < n_runs && same && !frame_is_interrupted(frame); i++) {
			same = run_again(frame, schedule, &first, difference);
		}
		same = false;
	}
	free(first.text);
	return same;
}
