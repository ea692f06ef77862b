/* A trace as Chrome's trace events: one JSON object with the events in their original order.
 *
 * The bars show CPU time, or 1 us for a step that takes none. */
#include "lab/trace.h"
#include "protocols/graph_events.h"
#include "workloads/app.h"

#include "base/memory.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

/* Nanoseconds as the format's microseconds, exactly. */
static void print_time(struct json *json, const char *key, sim_time ns)
{
	json_formatted(json, key, "%" PRId64 ".%03" PRId64, ns / 1000, ns % 1000);
}

#define json_unsigned(json, key, value) json_formatted(json, key, "%" PRIu64, (uint64_t)(value))
#define json_digest(json, key, value) json_formatted(json, key, "\"%016" PRIx64 "\"", value)

/* Process and thread of a node; NODE_NONE: the run itself. Numbers begin at 1: 0 is the idle process. */
static uint32_t process_of(const struct trace_chrome *chrome, uint32_t node)
{
	return node == NODE_NONE ? chrome->run.n_validators + chrome->run.n_clients + 1 : node + 1;
}

/* Begins an event on a line of its own. */
static struct json *open_event(struct trace_chrome *chrome, const char *phase, uint32_t node, const char *name)
{
	struct json *json = &chrome->json;
	json->gap = "\n";
	json_begin(json, NULL, '{');
	json_text(json, "ph", phase);
	json_whole(json, "pid", process_of(chrome, node));
	json_whole(json, "tid", process_of(chrome, node));
	json_text(json, "name", name);
	return json;
}

/* Ends the object `args`, and the event. */
static void close_event(struct json *json)
{
	json_end(json, '}');
	json_end(json, '}');
}

static void name_process(struct trace_chrome *chrome, uint32_t node, const char *sort, uint32_t number)
{
	char name[40];
	if (number == NODE_NONE) {
		snprintf(name, sizeof(name), "%s", sort);
	} else {
		snprintf(name, sizeof(name), "%s %u", sort, number);
	}
	const char *const keys[] = {"process_name", "thread_name"};
	for (int i = 0; i < 2; i++) {
		json_begin(open_event(chrome, "M", node, keys[i]), "args", '{');
		json_text(&chrome->json, "name", name);
		close_event(&chrome->json);
	}
	json_begin(open_event(chrome, "M", node, "process_sort_index"), "args", '{');
	/* Clients on top, as in the papers' figures. */
	json_whole(&chrome->json, "sort_index",
		node == NODE_NONE                     ? 0
			: node < chrome->run.n_validators ? chrome->run.n_clients + 1 + node
											  : 1 + node - chrome->run.n_validators);
	close_event(&chrome->json);
}

static void begin(void *context, const struct trace_run *run)
{
	struct trace_chrome *chrome = context;
	uint32_t n = run->n_validators + run->n_clients;
	chrome->run = *run;
	chrome->ends_ns = memory_zeroed(n, sizeof(*chrome->ends_ns));
	struct json *json = &chrome->json;
	*json = (struct json){.out = chrome->out, .compact = true};
	json_begin(json, NULL, '{');
	json_text(json, "displayTimeUnit", "ms");
	json_begin(json, "otherData", '{');
	json_text(json, "title", run->scenario->title == NULL ? "" : run->scenario->title);
	json_text(json, "protocol", run->protocol->plugin.name);
	json_unsigned(json, "run", run->run);
	json_unsigned(json, "point", run->point);
	json_unsigned(json, "replication", run->replication);
	json_formatted(json, "seed", "\"%" PRIu64 "\"", run->seed);
	json_end(json, '}');
	json->gap = "\n";
	json_begin(json, "traceEvents", '[');
	name_process(chrome, NODE_NONE, "run", NODE_NONE);
	for (uint32_t i = 0; i < n; i++) {
		bool validator = i < run->n_validators;
		name_process(chrome, i, validator ? "validator" : "client", validator ? i : i - run->n_validators);
	}
}

/* The fields of a message as a JSON object, or "" where the protocol does not describe them. */
static void put_fields(const struct trace_run *run, const struct message *message, char *out, size_t size)
{
	const struct message_format *format = message_format_for(run->protocol->messages, message);
	out[0] = '\0';
	if (format == NULL || format->fields[0].name == NULL) {
		return;
	}
	struct json json = {.out = must(fmemopen(out, size, "w")), .compact = true};
	json_begin(&json, NULL, '{');
	for (const struct message_field *field = format->fields; field->name != NULL; field++) {
		char value[32];
		message_print_value(field, message_get(message, field), value);
		if (value[strspn(value, "0123456789")] == '\0' && field->type < FIELD_TIME) {
			json_formatted(&json, field->name, "%s", value);
		} else {
			json_text(&json, field->name, value);
		}
	}
	json_end(&json, '}');
	bool fits = fflush(json.out) == 0 && ftell(json.out) < (long)size;
	fclose(json.out);
	if (!fits) {
		out[0] = '\0';
	}
}

/* Slices: events that a node handles. */

static void begin_slice(struct trace_chrome *chrome, const struct trace_event *event, const char *name)
{
	sim_time end = chrome->ends_ns[event->node];
	chrome->slice.open = true;
	chrome->slice.node = event->node;
	chrome->slice.at_ns = event->at_ns;
	chrome->slice.start_ns = event->at_ns > end ? event->at_ns : end;
	chrome->slice.reasons_bytes = 0;
	chrome->slice.tells[0] = chrome->slice.fields[0] = '\0';
	snprintf(chrome->slice.name, sizeof(chrome->slice.name), "%s", name);
}

static void end_slice(struct trace_chrome *chrome, const struct trace_event *event)
{
	if (!chrome->slice.open || chrome->slice.node != event->node) {
		return;
	}
	sim_time start = chrome->slice.start_ns;
	sim_time end = start + TRACE_SLICE_NS;
	end = event->busy_until_ns > end ? event->busy_until_ns : end;
	chrome->ends_ns[event->node] = end;
	chrome->slice.open = false;
	struct json *json = open_event(chrome, "X", event->node, chrome->slice.name);
	print_time(json, "ts", start);
	print_time(json, "dur", end - start);
	json_begin(json, "args", '{');
	if (chrome->slice.tells[0] != '\0') {
		json_text(json, "says", chrome->slice.tells);
	}
	if (chrome->slice.fields[0] != '\0') {
		json_formatted(json, "fields", "%s", chrome->slice.fields);
	}
	if (start != chrome->slice.at_ns) {
		json_formatted(
			json, "at_ms", "%" PRId64 ".%06" PRId64, chrome->slice.at_ns / SIM_MS, chrome->slice.at_ns % SIM_MS);
	}
	if (chrome->slice.reasons_bytes > 0) {
		json_begin(json, "reasons", '[');
		for (size_t at = 0; at < chrome->slice.reasons_bytes; at += strlen(chrome->slice.reasons + at) + 1) {
			json_text(json, NULL, chrome->slice.reasons + at);
		}
		json_end(json, ']');
	}
	close_event(json);
}

static bool in_slice(const struct trace_chrome *chrome, const struct trace_event *event)
{
	return chrome->slice.open && chrome->slice.node == event->node;
}

static void add_reason(struct trace_chrome *chrome, const char *phrase)
{
	size_t n = strlen(phrase) + 1;
	chrome->slice.reasons = memory_grow(
		chrome->slice.reasons, 1, chrome->slice.reasons_bytes + n, &chrome->slice.reasons_capacity);
	memcpy(chrome->slice.reasons + chrome->slice.reasons_bytes, phrase, n);
	chrome->slice.reasons_bytes += n;
}

/* Arrows. A copy of a message is identified by its sender, the sender's message number and its receiver. */
static void print_flow(
	struct trace_chrome *chrome, const char *phase, uint32_t node, const struct message *message, uint32_t to)
{
	uint64_t n = (uint64_t)chrome->run.n_validators + chrome->run.n_clients;
	uint64_t id = (message->number * n + message->from) * n + to;
	struct json *json = open_event(chrome, phase, node, trace_name_of(chrome->run.protocol, message));
	json_text(json, "cat", "message");
	json_formatted(json, "id", "\"0x%" PRIx64 "\"", id);
	/* The arrow is bound to the slice that is open at its time, so it must lie inside the slice and not at
	 * its beginning. */
	print_time(json, "ts", chrome->slice.start_ns + TRACE_SLICE_NS / 2);
	if (strcmp(phase, "f") == 0) {
		json_text(json, "bp", "e");
	}
	json_end(json, '}');
}

static void sent(struct trace_chrome *chrome, const struct trace_event *event)
{
	for (uint32_t to = 0; to < chrome->run.n_validators && event->peer == NODE_NONE; to++) {
		if (to != event->node) {
			print_flow(chrome, "s", event->node, event->message, to);
		}
	}
	if (event->peer != NODE_NONE) {
		print_flow(chrome, "s", event->node, event->message, event->peer);
	}
}

static void print_instant(struct trace_chrome *chrome, const struct trace_event *event, const char *name)
{
	struct json *json = open_event(chrome, "i", event->node, name);
	json_text(json, "s", event->node == NODE_NONE ? "g" : "t");
	print_time(json, "ts", in_slice(chrome, event) ? chrome->slice.start_ns : event->at_ns);
	json_begin(json, "args", '{');
	const char *view = trace_view_word(chrome->run.protocol);
	char peer[TRACE_NODE_NAME];
	trace_node_name(&chrome->run, event->peer, peer);
	switch (event->what) {
	case TRACE_PROPOSED:
	case TRACE_COMMITTED:
	case TRACE_EXECUTED:
	case TRACE_TENTATIVE:
	case TRACE_APPENDED:
		json_unsigned(json, "instance", event->instance);
		json_unsigned(json, view, event->view);
		json_unsigned(json, "transactions", event->n_transactions);
		json_digest(json, "digest", event->digest);
		break;
	case TRACE_ROLLBACK:
		json_unsigned(json, "instance", event->instance);
		break;
	case TRACE_VIOLATED:
		json_text(json, "with", peer);
		json_unsigned(json, "instance", event->instance);
		json_begin(json, "values", '[');
		json_digest(json, NULL, event->view);
		json_digest(json, NULL, event->digest);
		json_end(json, ']');
		break;
	case TRACE_LEADS:
	case TRACE_CANDIDATE:
	case TRACE_FOLLOWS:
		json_unsigned(json, view, event->view);
		if (event->peer != NODE_NONE) {
			json_text(json, "leader", peer);
		}
		break;
	case TRACE_SUBMITTED:
		json_unsigned(json, "transaction", event->transaction);
		if (event->item != OUTSIDE_NO_ITEM) {
			json_unsigned(json, "item", event->item);
		}
		break;
	case TRACE_SLOT:
		json_text(json, "leader", event->graph->what == GRAPH_SKIPPED ? "skipped" : "committed");
		if (event->graph->place.author != NODE_NONE) {
			json_unsigned(json, view, event->graph->place.round);
			json_unsigned(json, "author", event->graph->place.author);
		}
		break;
	case TRACE_ACCEPTED:
		json_unsigned(json, "item", event->item);
		break;
	case TRACE_DROP: {
		char tells[256];
		trace_describe(&chrome->run, event->message, tells, sizeof(tells));
		json_text(json, "from", peer);
		json_text(json, "says", tells);
		json_text(json, "why", event->text);
		break;
	}
	case TRACE_LIE:
	case TRACE_SHAPED: {
		char becomes[600];
		trace_describe_shaping(&chrome->run, event, becomes, sizeof(becomes));
		json_text(json, "to", peer);
		json_text(json, "what", becomes + 2); /* without the separator */
		break;
	}
	default:
		break;
	}
	close_event(json);
}

/* Prints the counter track of a node's view or term. */
static void print_view(struct trace_chrome *chrome, const struct trace_event *event)
{
	const char *view = trace_view_word(chrome->run.protocol);
	struct json *json = open_event(chrome, "C", event->node, view);
	print_time(json, "ts", event->at_ns);
	json_begin(json, "args", '{');
	json_unsigned(json, view, event->node_view);
	close_event(json);
}

static void handle(struct trace_chrome *chrome, const struct trace_event *event)
{
	char name[120];
	switch (event->what) {
	case TRACE_RECEIVE:
		begin_slice(chrome, event, trace_name_of(chrome->run.protocol, event->message));
		trace_describe(&chrome->run, event->message, chrome->slice.tells, sizeof(chrome->slice.tells));
		put_fields(&chrome->run, event->message, chrome->slice.fields, sizeof(chrome->slice.fields));
		if (event->peer != event->node) {
			print_flow(chrome, "f", event->node, event->message, event->node);
		}
		return;
	case TRACE_TIMER:
		begin_slice(chrome, event, event->text);
		print_instant(chrome, event, event->text);
		return;
	case TRACE_DROP:
		snprintf(
			name, sizeof(name), "%s dropped: %s", trace_name_of(chrome->run.protocol, event->message), event->text);
		print_instant(chrome, event, name);
		return;
	case TRACE_LIE:
	case TRACE_SHAPED:
		snprintf(name, sizeof(name), "%s %s", trace_name_of(chrome->run.protocol, event->message),
			event->what == TRACE_LIE ? "is a lie" : "is shaped");
		print_instant(chrome, event, name);
		return;
	case TRACE_ATTACK:
	case TRACE_FAULT:
	case TRACE_VERDICT:
	case TRACE_VIOLATED:
		print_instant(chrome, event, event->text);
		return;
	default:
		break;
	}
	/* The other events belong to a handler. One without a message or timer begins here. */
	if (!in_slice(chrome, event)) {
		begin_slice(chrome, event, trace_words[event->what]);
	}
	if (event->what == TRACE_SEND) {
		sent(chrome, event);
	} else if (event->what == TRACE_REASON) {
		add_reason(chrome, event->text);
	} else {
		print_instant(chrome, event, trace_words[event->what]);
	}
}

static void on_event(void *context, const struct trace_event *event)
{
	struct trace_chrome *chrome = context;
	if (event->what == TRACE_HANDLED) {
		end_slice(chrome, event);
	} else if (event->what == TRACE_STATE) {
		struct trace_filter filter = *chrome->filter; /* a track of its own, independent of the wanted kinds */
		filter.with = (struct trace_kinds){0};
		if (trace_wanted(&filter, event)) {
			print_view(chrome, event);
		}
	} else if (trace_words[event->what] != NULL && trace_wanted(chrome->filter, event)) {
		handle(chrome, event);
	}
}

struct trace_sink trace_chrome_sink(struct trace_chrome *chrome)
{
	return (struct trace_sink){chrome, begin, on_event};
}

void trace_chrome_finish(struct trace_chrome *chrome)
{
	if (chrome->ends_ns == NULL) {
		return; /* the run never began */
	}
	chrome->json.gap = "\n";
	json_end(&chrome->json, ']');
	json_end(&chrome->json, '}');
	fputc('\n', chrome->out);
	free(chrome->ends_ns);
	free(chrome->slice.reasons);
	chrome->ends_ns = NULL;
	chrome->slice.reasons = NULL;
}
