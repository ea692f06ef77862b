#include "program_probes.h"

#include "attempt.h"

#include "base/memory.h"
#include "engine/fault.h"
#include "protocols/external.h"
#include "scenarios/variant.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define ITEMS_TIMED 64
#define PROBE_EVENTS 3000
#define CRASHED_MAX 3 /* validators that each miss the beginning of one run */

/* What all runs have shown. */
struct probes {
	const struct message_format *formats;
	const struct message_format *types[PROGRAM_TYPES_MAX]; /* for each name, the format with the most fields */
	size_t n_types;
	sim_time submitted_ns[ITEMS_TIMED], longest_latency_ns;
	/* Of the latest run: when the highest view first rose, and rose again; when a timer first led to a message. */
	uint64_t view;
	sim_time rose_ns[2], woken_send_ns;
	bool is_woken;
};

static size_t count_fields(const struct message_format *format)
{
	size_t n = 0;
	while (format->fields[n].name != NULL) {
		n++;
	}
	return n;
}

static void note_type(struct probes *probes, const struct message_format *own)
{
	size_t i = 0;
	while (i < probes->n_types && strcmp(probes->types[i]->name, own->name) != 0) {
		i++;
	}
	if (i == PROGRAM_TYPES_MAX || strcmp(own->name, probes->formats->name) == 0) {
		return;
	}
	if (i == probes->n_types || count_fields(own) > count_fields(probes->types[i])) {
		probes->types[i] = own;
	}
	probes->n_types += i == probes->n_types;
}

static void note_sent(struct probes *probes, const struct trace_event *event)
{
	const struct message_format *own = message_format_for(probes->formats, event->message);
	if (own == NULL || own->name == NULL) {
		return;
	}
	note_type(probes, own);
	uint64_t view = fault_view_of(probes->formats, event->message);
	if (view > probes->view && probes->rose_ns[1] == 0) {
		probes->rose_ns[probes->rose_ns[0] > 0] = event->at_ns;
		probes->view = view;
	}
	if (probes->is_woken && probes->woken_send_ns == 0) {
		probes->woken_send_ns = event->at_ns;
	}
}

static void begin(void *context, const struct trace_run *run)
{
	struct probes *probes = context;
	probes->formats = run->protocol->messages;
	probes->view = 0;
	probes->rose_ns[0] = probes->rose_ns[1] = probes->woken_send_ns = 0;
}

static void note(void *context, const struct trace_event *event)
{
	struct probes *probes = context;
	if (event->what == TRACE_SEND) {
		note_sent(probes, event);
	} else if (event->what == TRACE_RECEIVE) {
		probes->is_woken = event->peer == event->node;
	} else if (event->what == TRACE_SUBMITTED && event->item < ITEMS_TIMED) {
		probes->submitted_ns[event->item] = event->at_ns;
	} else if (event->what == TRACE_ACCEPTED && event->item < ITEMS_TIMED) {
		sim_time latency_ns = event->at_ns - probes->submitted_ns[event->item];
		probes->longest_latency_ns = latency_ns > probes->longest_latency_ns ? latency_ns : probes->longest_latency_ns;
	}
}

/* Returns the run's simulated time, and removes the schedule's faults. */
static sim_time run_probe(struct probes *probes, const struct frame *frame, struct schedule *schedule)
{
	struct attempt attempt;
	attempt_run(&attempt, frame, schedule, &(struct trace_sink){probes, begin, note});
	schedule_free(schedule);
	return (sim_time)(attempt.simulated_s * 1e9);
}

/* Other types appear when a validator catches up, when a leader is replaced, and when messages are lost. */
static void probe_recoveries(
	struct probes *probes, const struct frame *frame, struct schedule *schedule, sim_time span_ns)
{
	struct drawing drawing = {.parts = &schedule->parts};
	for (uint32_t i = 0; i < schedule->n_validators && i < CRASHED_MAX; i++) {
		draw_fault_named(&drawing, "crash");
		put_nodes(&drawing, "nodes", UINT64_C(1) << i);
		put_moment(&drawing, "from", i == 0 ? 0 : span_ns / 2);
		put_moment(&drawing, "until", 2 * span_ns);
		run_probe(probes, frame, schedule);
	}
	draw_fault_named(&drawing, "loss");
	put_real(&drawing, "probability", .3);
	put_moment(&drawing, "until", 4 * span_ns);
	run_probe(probes, frame, schedule);
}

/* If all messages are lost, validators call one view after another, or repeat their messages. */
static sim_time probe_timeout(struct probes *probes, const struct frame *frame, struct schedule *schedule)
{
	struct drawing drawing = {.parts = &schedule->parts};
	draw_fault_named(&drawing, "loss");
	put_real(&drawing, "probability", 1);
	run_probe(probes, frame, schedule);
	if (probes->rose_ns[1] > 0) {
		return probes->rose_ns[1] / 2;
	}
	return probes->rose_ns[0] > 0 ? probes->rose_ns[0] : probes->woken_send_ns;
}

/* Only liars need all fields. The caller frees the list. */
static char *list_types(const struct probes *probes, bool all_fields)
{
	char *text = NULL;
	size_t n_bytes;
	FILE *out = must(open_memstream(&text, &n_bytes));
	fputc('[', out);
	for (size_t i = 0; i < probes->n_types; i++) {
		fprintf(out, "%s\"%s", i == 0 ? "" : ", ", probes->types[i]->name);
		for (const struct message_field *field = probes->types[i]->fields; field->name != NULL; field++) {
			if (all_fields || field->type == FIELD_VIEW || field->type == FIELD_INDEX) {
				fprintf(out, " %s", field->name);
			}
		}
		fputc('"', out);
	}
	fputc(']', out);
	fclose(out);
	return text;
}

bool programs_lack_shared_key(const struct frame *frame)
{
	const struct workload_common *common = scenario_point(frame->file, frame->point)->workload.settings;
	const char *workload = frame->app->words->workload;
	return workload != NULL && strcmp(workload, "lin-kv") == 0 && common->conflict == 0;
}

/* A value of NULL leaves its key open. */
static void set_keys(const struct frame *frame, const char *give_up, const char *messages)
{
	struct program_open_keys open = programs_open_keys(scenario_point(frame->file, frame->point)->protocol.settings);
	struct scenario_change changes[4];
	size_t n = 0;
	if (programs_lack_shared_key(frame)) {
		changes[n++] = (struct scenario_change){"workload.conflict", "0.5"};
	}
	if (open.folder) {
		changes[n++] = (struct scenario_change){PROGRAM_KEY_FOLDER, "private"};
	}
	if (open.give_up && give_up != NULL) {
		changes[n++] = (struct scenario_change){PROGRAM_KEY_GIVE_UP, give_up};
	}
	if (open.messages && messages != NULL) {
		changes[n++] = (struct scenario_change){PROGRAM_KEY_MESSAGES, messages};
	}
	variant_preset(frame->file, frame->point, changes, n);
}

void programs_separate(const struct frame *frame)
{
	set_keys(frame, NULL, NULL);
}

sim_time programs_probe(struct frame *frame, struct schedule plain)
{
	struct probes probes = {0};
	char give_up[40];
	sim_time span_ns = round_time((double)run_probe(&probes, frame, &plain));
	if (span_ns <= 0) {
		return 0; /* the search reports why its first run fails */
	}
	snprintf(give_up, sizeof(give_up), "%" PRId64 " s", 1 + 2 * probes.longest_latency_ns / SIM_SECOND);
	set_keys(frame, give_up, NULL);
	plain.n_events = PROBE_EVENTS;
	probe_recoveries(&probes, frame, &plain, span_ns);
	sim_time timeout_ns = probe_timeout(&probes, frame, &plain);
	char *types = probes.n_types == 0 ? NULL : list_types(&probes, frame->beyond || frame->protocol->byzantine);
	set_keys(frame, give_up, types);
	free(types);
	struct scenario_file *file = schedule_scenario(&plain, frame->file);
	if (file != NULL) {
		frame->protocol = (const void *)scenario_point(file, 0)->protocol.plugin; /* it outlives the file */
		frame->shape = *frame->drawing.shape;
		frame->shape.message_names = frame->protocol->message_names;
		frame->shape.messages = frame->protocol->messages;
		frame->drawing.shape = &frame->shape;
	}
	scenario_close(file);
	return timeout_ns;
}
