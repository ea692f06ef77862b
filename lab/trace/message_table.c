/* A trace as a table of messages, in the format of a cluster's own log. */
#include "lab/trace.h"

#include "base/memory.h"

#include <inttypes.h>
#include <stdlib.h>

static void begin(void *context, const struct trace_run *run)
{
	struct trace_csv *csv = context;
	csv->run = *run;
	csv->sent = memory_zeroed(run->n_validators + run->n_clients, sizeof(*csv->sent));
	fputs("from,to,kind,message,size_bytes,sent_s,received_s,fields,content\n", csv->out);
}

/* The message's number without the bit that marks the second twin. */
static uint32_t number_of(const struct message *message)
{
	return message->number & INT32_MAX;
}

static void note(struct trace_csv *csv, const struct trace_event *event)
{
	struct trace_sent *sent = &csv->sent[event->node];
	uint32_t number = number_of(event->message);
	if (number >= sent->n) {
		uint32_t n = 2 * number + 64;
		sent->at_ns = memory_resize(sent->at_ns, n * sizeof(*sent->at_ns));
		for (; sent->n < n; sent->n++) {
			sent->at_ns[sent->n] = SIM_NEVER;
		}
	}
	sent->at_ns[number] = event->at_ns;
}

static void print_seconds(FILE *out, sim_time ns)
{
	fprintf(out, ",%" PRId64 ".%09" PRId64, ns / SIM_SECOND, ns % SIM_SECOND);
}

/* Prints fields without commas, so that readers of the table need not support quotes. */
static void print_fields(const struct trace_csv *csv, const struct message *message)
{
	const struct message_format *format = message_format_for(csv->run.protocol->messages, message);
	for (size_t i = 0; format != NULL && format->fields[i].name != NULL; i++) {
		char value[32];
		message_print_value(&format->fields[i], message_get(message, &format->fields[i]), value);
		fprintf(csv->out, "%s%s %s", i == 0 ? "" : "; ", format->fields[i].name, value);
	}
}

/* Prints the message as the text of a trace does, but without commas, quotes and line breaks. */
static void print_content(const struct trace_csv *csv, const struct message *message)
{
	char text[256];
	trace_describe(&csv->run, message, text, sizeof(text));
	for (const char *at = text; *at != '\0'; at++) {
		if (at[0] == ',' && at[1] == ' ') {
			putc(';', csv->out);
		} else {
			putc(*at == ',' || *at == '"' || (unsigned char)*at < ' ' ? ' ' : *at, csv->out);
		}
	}
}

static void on_event(void *context, const struct trace_event *event)
{
	struct trace_csv *csv = context;
	if (event->what == TRACE_SEND) {
		note(csv, event);
	}
	if ((event->what != TRACE_RECEIVE && event->what != TRACE_DROP) || event->peer == event->node ||
		!trace_wanted(csv->filter, event)) {
		return;
	}
	const struct trace_sent *sent = &csv->sent[event->peer];
	uint32_t number = number_of(event->message);
	if (number >= sent->n || sent->at_ns[number] == SIM_NEVER) {
		return; /* a message of the network itself */
	}
	char from[TRACE_NODE_NAME], to[TRACE_NODE_NAME];
	trace_node_name(&csv->run, event->peer, from);
	trace_node_name(&csv->run, event->node, to);
	fprintf(csv->out, "%s,%s,%s,%u,%u", from, to, trace_name_of(csv->run.protocol, event->message), number,
		event->message->size_bytes);
	print_seconds(csv->out, sent->at_ns[number]);
	if (event->what == TRACE_RECEIVE) {
		print_seconds(csv->out, event->at_ns);
	} else {
		putc(',', csv->out);
	}
	putc(',', csv->out);
	print_fields(csv, event->message);
	putc(',', csv->out);
	print_content(csv, event->message);
	putc('\n', csv->out);
}

struct trace_sink trace_csv_sink(struct trace_csv *csv)
{
	return (struct trace_sink){csv, begin, on_event};
}

void trace_csv_finish(struct trace_csv *csv)
{
	for (uint32_t i = 0; csv->sent != NULL && i < csv->run.n_validators + csv->run.n_clients; i++) {
		free(csv->sent[i].at_ns);
	}
	free(csv->sent);
	csv->sent = NULL;
}
