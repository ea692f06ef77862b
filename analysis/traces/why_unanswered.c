#include "why_unanswered.h"

#include "base/memory.h"
#include "sim/mempool.h"

#include <inttypes.h>
#include <stdlib.h>

/* What a validator has done with a request. */
enum { RECEIVED = 1, COMMITTED = 2, EXECUTED = 4, REPLIED = 8 };

struct item_request {
	transaction_id transaction;
	uint32_t sender, proposer; /* proposer: the first; NODE_NONE: not proposed */
	sim_time submitted_ns;
	bool reads;            /* it is a read, which some protocols answer without a proposal */
	bool batched, offered; /* a mempool has sent its batch, and has offered the digest to the protocol */
	uint8_t *done;         /* by validator: the bits above */
	char lost[200];        /* its last lost message, in words; "": none */
};

static void begin(void *context, const struct trace_run *run)
{
	struct item_requests *item = context;
	item->run = *run;
}

static struct item_request *find(const struct item_requests *item, uint64_t transaction)
{
	for (size_t i = 0; i < item->n; i++) {
		if (item->requests[i].transaction == transaction) {
			return &item->requests[i];
		}
	}
	return NULL;
}

static void submitted(struct item_requests *item, const struct trace_event *event)
{
	if (event->item == item->item) {
		item->requests = memory_grow(item->requests, sizeof(*item->requests), item->n + 1, &item->capacity);
		item->requests[item->n++] = (struct item_request){.transaction = event->transaction,
			.sender = event->node,
			.proposer = NODE_NONE,
			.submitted_ns = event->at_ns,
			.done = memory_zeroed(item->run.n_validators, 1)};
	}
}

/* A message about the request arrives or is lost. */
static void arrived_for(const struct item_requests *item, struct item_request *request, const struct trace_event *event)
{
	const struct message *message = event->message;
	bool reply = message->kind == MESSAGE_REPLY;
	uint32_t validator = reply ? event->peer : event->node;
	if (validator >= item->run.n_validators) {
		return;
	}
	if (event->what == TRACE_DROP) {
		char from[TRACE_NODE_NAME], to[TRACE_NODE_NAME];
		const char *name = message->kind == MESSAGE_READ ? "request" : trace_name_of(item->run.protocol, message);
		trace_node_name(&item->run, event->peer, from);
		trace_node_name(&item->run, event->node, to);
		snprintf(request->lost, sizeof(request->lost), "%.20s from %s to %s at %.6f ms: %.100s", name, from, to,
			(double)event->at_ns / 1e6, event->text);
		return;
	}
	request->reads |= message->kind == MESSAGE_READ;
	request->done[validator] |= reply ? REPLIED : RECEIVED;
}

static void on_message(const struct item_requests *item, const struct trace_event *event)
{
	unsigned kind = event->message->kind;
	bool of_mempool = item->run.has_mempool && mempool_has_kind(kind);
	if (kind != MESSAGE_REPLY && kind != MESSAGE_REQUEST && kind != MESSAGE_READ && !of_mempool) {
		return;
	}
	for (size_t i = 0; i < item->n; i++) {
		struct item_request *request = &item->requests[i];
		if (!trace_concerns(&item->run, event->message, request->transaction)) {
			continue;
		}
		request->batched |= kind == MEMPOOL_BATCH;
		request->offered |= kind == MESSAGE_REQUEST;
		if (event->what != TRACE_SEND) {
			arrived_for(item, request, event);
		}
	}
}

static void reported(struct item_requests *item, const struct trace_event *event)
{
	item->proposals |= event->what == TRACE_PROPOSED;
	for (uint32_t i = 0; event->batch != NULL && item->n > 0 && i < event->batch->n; i++) {
		struct item_request *request = find(item, event->batch->transactions[i]);
		if (request == NULL) {
			continue;
		}
		if (event->what != TRACE_PROPOSED) {
			request->done[event->node] |= event->what == TRACE_COMMITTED ? COMMITTED : EXECUTED;
		} else if (request->proposer == NODE_NONE) {
			request->proposer = event->node;
		}
	}
}

static void on_event(void *context, const struct trace_event *event)
{
	struct item_requests *item = context;
	switch (event->what) {
	case TRACE_SUBMITTED:
		submitted(item, event);
		break;
	case TRACE_SEND:
	case TRACE_RECEIVE:
	case TRACE_DROP:
		on_message(item, event);
		break;
	case TRACE_PROPOSED:
	case TRACE_COMMITTED:
	case TRACE_EXECUTED:
		reported(item, event);
		break;
	case TRACE_ACCEPTED:
		while (item->n_items <= event->item) {
			item->answered = memory_grow(item->answered, sizeof(bool), item->n_items + 1, &item->items_capacity);
			item->answered[item->n_items++] = false;
		}
		item->answered[event->item] = true;
		break;
	case TRACE_VERDICT:
		item->end_ns = event->at_ns;
		break;
	default:
		run_events_add(&item->events, event);
		break;
	}
}

struct trace_sink item_requests_sink(struct item_requests *item)
{
	return (struct trace_sink){item, begin, on_event};
}

static uint32_t count(const struct item_requests *item, const struct item_request *request, unsigned bit)
{
	uint32_t n = 0;
	for (uint32_t i = 0; i < item->run.n_validators; i++) {
		n += (request->done[i] & bit) != 0;
	}
	return n;
}

static const char *waits_for(const struct item_requests *item, const struct item_request *request)
{
	bool own = request->sender < item->run.n_validators;
	if (count(item, request, EXECUTED) > 0) {
		return own ? "other requests of the item" : "replies";
	}
	if (count(item, request, COMMITTED) > 0) {
		return item->run.has_mempool ? "a missing batch, or earlier instances" : "the execution of earlier instances";
	}
	if (!own && count(item, request, RECEIVED) == 0) {
		return "its arrival at a validator";
	}
	if (item->run.has_mempool && !request->reads && !request->offered) {
		return request->batched ? "a quorum for its batch" : "its batch to close";
	}
	return request->reads ? "a reply" : request->proposer == NODE_NONE && item->proposals ? "a proposal" : "its commit";
}

void item_requests_print(struct item_requests *item)
{
	printf("item %lld has no answer at the end of the run, %.6f ms\n\n", item->item, (double)item->end_ns / 1e6);
	printf("  %11s %-5s %14s %8s %8s %9s %8s %7s  %s\n", "transaction", "from", "submitted ms", "received", "proposer",
		"committed", "executed", "replies", "waits for");
	for (size_t i = 0; i < item->n; i++) {
		const struct item_request *request = &item->requests[i];
		char sender[TRACE_NODE_NAME], proposer[TRACE_NODE_NAME];
		trace_node_name(&item->run, request->sender, sender);
		trace_node_name(&item->run, request->proposer, proposer);
		printf("  %11" PRIu32 " %-5s %14.6f %8u %8s %9u %8u %7u  %s\n", request->transaction, sender,
			(double)request->submitted_ns / 1e6, count(item, request, RECEIVED), proposer,
			count(item, request, COMMITTED), count(item, request, EXECUTED), count(item, request, REPLIED),
			waits_for(item, request));
	}
	printf("\nreceived, committed, executed: number of validators; replies: number that the client has received\n");
	for (size_t i = 0; i < item->n; i++) {
		if (item->requests[i].lost[0] != '\0') {
			printf("last lost message of transaction %" PRIu32 ": %s\n", item->requests[i].transaction,
				item->requests[i].lost);
		}
	}
	bool has_events = false;
	for (size_t i = 0; i < item->events.n; i++) {
		has_events |= item->events.list[i].until_ns >= item->requests[0].submitted_ns;
	}
	if (has_events) {
		printf("\nfaults and view changes while the item waited, with their times in ms:\n");
		run_events_print(&item->events, &item->run, item->requests[0].submitted_ns, item->end_ns);
	}
}

size_t first_unanswered(const struct item_requests *item)
{
	size_t first = 0;
	while (first < item->n_items && item->answered[first]) {
		first++;
	}
	return first;
}

void item_requests_finish(struct item_requests *item)
{
	for (size_t i = 0; i < item->n; i++) {
		free(item->requests[i].done);
	}
	free(item->requests);
	free(item->answered);
	free(item->events.list);
}
