/* A trace as text, with a line for each event. */
#include "lab/trace.h"
#include "protocols/graph_events.h"
#include "results/violation_place.h"
#include "workloads/app.h"
#include "workloads/decision_listener.h"

#include "base/memory.h"
#include "base/note_list.h"
#include "base/text.h"

#include <inttypes.h>
#include <string.h>

#define NUMBERS_SHOWN 4 /* of a vector */

static const char *instance_word(const struct trace_run *run)
{
	const struct protocol_words *words = run->protocol->words;
	return words == NULL || words->instance == NULL ? "instance" : words->instance;
}

static const char *plural(uint64_t n)
{
	return n == 1 ? "" : "s";
}

static void begin(void *context, const struct trace_run *run)
{
	struct trace_text *text = context;
	text->run = *run;
	if (run->scenario->title != NULL && run->scenario->title[0] != '\0') {
		fputs("# ", text->out);
		text_print_line(text->out, run->scenario->title, strlen(run->scenario->title));
		fputc('\n', text->out);
	}
	const char *caveat = run->protocol->caveat;
	const struct excerpt name = excerpt(trace_protocol_name(run->scenario));
	fprintf(text->out, "# %s%s%s%s, %u validator%s (v0 ...)", name.text, caveat ? " (" : "", caveat ? caveat : "",
		caveat ? ")" : "", run->n_validators, plural(run->n_validators));
	if (run->n_clients > 0) {
		fprintf(text->out, ", %u client%s (c0 ...)", run->n_clients, plural(run->n_clients));
	}
	fprintf(text->out, "; run %" PRIu64 ": point %" PRIu64 ", replication %" PRIu64 ", seed %" PRIu64 "\n", run->run,
		run->point, run->replication, run->seed);
	bool any = false;
	for (uint32_t i = 0; i < run->n_validators; i++) {
		if (run->nodes != NULL && run->nodes[i].byzantine) {
			fprintf(text->out, "%s v%u", any ? "," : "# byzantine:", i);
			any = true;
		}
	}
	fputs(any ? "\n" : "", text->out);
	fprintf(text->out, TRACE_TEXT_HEADINGS " %5s  what\n", trace_view_word(run->protocol));
}

static void print_instance(const struct trace_text *text, const struct trace_event *event)
{
	/* A script does not report the view of a committed block, but only the view that its validator is in. */
	bool of_validator = text->run.protocol->plugin.from_file != NULL && event->what != TRACE_PROPOSED;
	const char *whose = of_validator ? "while in " : "";
	fprintf(text->out, "%s %" PRIu64, instance_word(&text->run), event->instance);
	if (!text->omits_views) {
		fprintf(text->out, ", %s%s %" PRIu64, protocol_has_graph(text->run.protocol) ? "a block of " : whose,
			trace_view_word(text->run.protocol), event->view);
	}
	if (text->run.protocol->external) { /* a program reports a value, which synod only compares */
		fprintf(text->out, ": digest %04x", (unsigned)(event->digest >> 48));
	} else if (event->n_transactions == 0) {
		fprintf(text->out, ": no transactions");
	} else {
		fprintf(text->out, ": %u transaction%s, digest %04x", event->n_transactions, plural(event->n_transactions),
			(unsigned)(event->digest >> 48));
	}
}

static void print_message(const struct trace_text *text, const struct trace_event *event)
{
	char peer[TRACE_NODE_NAME];
	char tells[256];
	const struct message *message = event->message;
	trace_node_name(&text->run, event->peer, peer);
	trace_describe(&text->run, message, tells, sizeof(tells));
	const char *name = trace_name_of(text->run.protocol, message);
	if (event->what == TRACE_LIE || event->what == TRACE_SHAPED) {
		char becomes[600];
		trace_describe_shaping(&text->run, event, becomes, sizeof(becomes));
		fprintf(text->out, "%s to %s%s", name, peer, becomes);
	} else if (event->what == TRACE_SEND) {
		fprintf(text->out, "%s to %s: %s", name, event->peer == NODE_NONE ? "all" : peer, tells);
	} else if (event->what == TRACE_DROP) {
		fprintf(text->out, "%s from %s, %s: %s", name, peer, event->text, tells);
	} else {
		fprintf(text->out, "%s from %s: %s", name, event->peer == event->node ? "itself" : peer, tells);
	}
}

static void print_violation(const struct trace_text *text, const struct trace_event *event, const char *peer)
{
	const char *place = event->of_clients ? "transaction" : violation_place(event->text, instance_word(&text->run));
	fprintf(text->out, "%s, with %s", event->text, peer);
	if (place != nullptr) {
		fprintf(text->out, ", at %s %" PRIu64, place, event->instance);
	}
	fprintf(text->out, ": %s", event->detail);
	if (strcmp(event->text, "agreement") == 0 && !event->flags.shows_values) {
		fprintf(text->out, " (digests %04x and %04x)", (unsigned)(event->view >> 48), (unsigned)(event->digest >> 48));
	}
	if (event->broken_ns != event->at_ns) {
		fprintf(text->out, " (at %" PRId64 ".%06" PRId64 " ms; found later)", event->broken_ns / SIM_MS,
			event->broken_ns % SIM_MS);
	}
}

char *trace_conflict_headline(const struct trace_run *run, const struct trace_event *event)
{
	static const char *const conflicts[][2] = {
		{"log-matching", "hold different entries"}, {"agreement", "have decided on different batches"}};
	if (event->what != TRACE_VIOLATED || event->of_clients || event->peer == event->node) {
		return NULL;
	}
	for (size_t i = 0; i < sizeof(conflicts) / sizeof(conflicts[0]); i++) {
		if (strcmp(event->text, conflicts[i][0]) == 0) {
			return memory_copy_text(PHRASE("Validators %u and %u %s at %s %" PRIu64 ", which violates %s", event->node,
				event->peer, conflicts[i][1], instance_word(run), event->instance, event->text));
		}
	}
	return NULL;
}

static void print_slot(const struct graph_event *slot, FILE *out)
{
	const struct graph_place *place = &slot->place;
	if (place->round == 0) {
		fputs("skips a leader; `graph.skip(round, leader)` would name it", out);
		return;
	}
	fprintf(out, "%s the leader of round %" PRIu64, slot->what == GRAPH_SKIPPED ? "skips" : "commits", place->round);
	if (place->author != NODE_NONE) {
		fprintf(out, ", author %u", place->author);
	}
	if (slot->what == GRAPH_COMMITTED) {
		fprintf(out, ", block %04x", (unsigned)(place->id >> 48));
	}
}

void trace_name_sender(const struct value_step *step, char out[TRACE_SENDER_NAME])
{
	out[0] = '\0';
	if (step->sender != NODE_NONE) {
		snprintf(out, TRACE_SENDER_NAME, "%s%u", step->of_client ? "client " : "v", step->sender);
	}
}

static void print_step(const struct trace_text *text, const struct value_step *step)
{
	char sender[TRACE_SENDER_NAME];
	trace_name_sender(step, sender);
	fprintf(text->out, "item %u, %s%s%s:", step->item, step->name, sender[0] == '\0' ? "" : " of ", sender);
	for (uint32_t k = 0; k < step->n && k < NUMBERS_SHOWN; k++) {
		fprintf(text->out, " %.9g", value_step_number(step, k));
	}
	if (step->n > NUMBERS_SHOWN) {
		fprintf(text->out, " and %u more", step->n - NUMBERS_SHOWN);
	}
	fputs(step->n == 0 ? " none" : "", text->out);
}

void trace_print_details(const struct trace_text *text, const struct trace_event *event)
{
	const char *view = trace_view_word(text->run.protocol);
	char peer[TRACE_NODE_NAME];
	trace_node_name(&text->run, event->peer, peer);
	switch (event->what) {
	case TRACE_SEND:
	case TRACE_RECEIVE:
	case TRACE_DROP:
	case TRACE_LIE:
	case TRACE_SHAPED:
		print_message(text, event);
		break;
	case TRACE_SUBMITTED:
		fprintf(text->out, "transaction %u", event->transaction);
		if (event->item != OUTSIDE_NO_ITEM) {
			fprintf(text->out, " for item %u", event->item);
		}
		break;
	case TRACE_PROPOSED:
	case TRACE_COMMITTED:
	case TRACE_EXECUTED:
	case TRACE_TENTATIVE:
	case TRACE_APPENDED:
		print_instance(text, event);
		break;
	case TRACE_ROLLBACK:
	case TRACE_REVOKED:
		fprintf(text->out, "%s %" PRIu64, instance_word(&text->run), event->instance);
		break;
	case TRACE_LEADS:
	case TRACE_CANDIDATE:
		fprintf(text->out, "%s %" PRIu64, view, event->view);
		break;
	case TRACE_FOLLOWS:
		fprintf(
			text->out, "%s %" PRIu64 ", led by %s", view, event->view, event->peer == NODE_NONE ? "nobody yet" : peer);
		break;
	case TRACE_SLOT:
		print_slot(event->graph, text->out);
		break;
	case TRACE_VALUE:
		print_step(text, event->step);
		break;
	case TRACE_ACCEPTED:
		fprintf(text->out, "item %u", event->item);
		break;
	case TRACE_VIOLATED:
		print_violation(text, event, peer);
		break;
	default:
		if (event->text != NULL) {
			text_print_line(text->out, event->text, strlen(event->text));
		}
		break;
	}
}

static void print_event(void *context, const struct trace_event *event)
{
	const struct trace_text *text = context;
	const bool is_routine = event->what == TRACE_VALUE && event->step->is_routine;
	if (trace_words[event->what] == NULL || is_routine || !trace_wanted(text->filter, event)) {
		return;
	}
	char node[TRACE_NODE_NAME];
	char view[24] = "-";
	trace_node_name(&text->run, event->node, node);
	if (event->node < text->run.n_validators) {
		snprintf(view, sizeof(view), "%" PRIu64, event->node_view);
	}
	fprintf(text->out, "%7" PRId64 ".%06" PRId64 "  %-5s %5s  %-10s ", event->at_ns / SIM_MS, event->at_ns % SIM_MS,
		node, view, trace_words[event->what]);
	trace_print_details(text, event);
	putc('\n', text->out);
}

struct trace_sink trace_text_sink(struct trace_text *text)
{
	return (struct trace_sink){text, begin, print_event};
}
