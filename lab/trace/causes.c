/* Records, during a run, which event caused each action of a node. */
#include "groups/groups.h"
#include "measure/backlog.h"
#include "base/memory.h"
#include "clients/item_arrivals.h"
#include "measure/measure.h"
#include "mempool/mempool.h"
#include "critical_path.h"
#include "sim/handover.h"
#include "workloads/outside.h"

#include <stdlib.h>
#include <string.h>

#define NUMBER_MASK UINT32_C(0x7fffffff) /* of a message; the top bit marks the second twin */
#define SECOND_TWIN (UINT32_C(1) << 30)  /* the second twin's messages are numbered from here */

const char *const path_words[PATH_PARTS] = {
	[PATH_CLIENT] = "client",
	[PATH_PROPAGATION] = "propagation",
	[PATH_QUORUM] = "quorum",
	[PATH_QUEUE] = "queue",
	[PATH_BATCHING] = "batching",
	[PATH_LEADER] = "leader",
	[PATH_TIMEOUT] = "timeout",
	[PATH_ORDER] = "order",
	[PATH_STORAGE] = "storage",
	[PATH_SCORING] = "scoring",
};

const char *const path_help[PATH_PARTS] = {
	[PATH_CLIENT] =
		"waiting for the workload or its client to send or retransmit the request, and for `predictor.cost`",
	[PATH_PROPAGATION] = "network delays of requests, proposals and replies",
	[PATH_QUORUM] = "network delays of the last vote or certificate of each quorum",
	[PATH_QUEUE] = "waiting for CPUs, network interfaces and connections, or delayed by a fault or attacker",
	[PATH_BATCHING] = "waiting at the leader to be proposed, or in a mempool for a batch to close",
	[PATH_LEADER] = "waiting at a validator until that validator became the leader",
	[PATH_TIMEOUT] = "waiting for a validator's timer",
	[PATH_ORDER] = "waiting for earlier instances to finish, for execution, or for the workload to answer",
	[PATH_STORAGE] = "a validator's own writes and computations",
	[PATH_SCORING] = "scoring and aggregating the item's reports, including the wait for a CPU core",
};

struct paths *paths_create(struct lab *lab, const struct path_listener *listener)
{
	struct paths *paths = memory_zeroed(1, sizeof(*paths));
	paths->lab = lab;
	paths->listener = listener;
	paths->parties = memory_zeroed(lab->world.n_nodes, sizeof(*paths->parties));
	return paths;
}

void paths_destroy(struct paths *paths)
{
	for (uint32_t i = 0; paths != NULL && i < paths->lab->world.n_nodes; i++) {
		struct node_history *party = &paths->parties[i];
		free(party->sent[0].moments);
		free(party->sent[1].moments);
		free(party->requests);
		free(party->executions);
		free(party->led);
		free(party->closed_in);
		free(party->forgot_at);
	}
	if (paths != NULL) {
		free(paths->parties);
		free(paths->moments);
		free(paths->self_messages);
		free(paths->transactions);
		free(paths->items);
		free(paths->steps);
		free(paths->workload.waits);
		free(paths->workload.commands);
		free(paths);
	}
}

/* Appends a zeroed element and returns its address. */
#define ADD(array, n, capacity) \
	((array) = memory_grow((array), sizeof(*(array)), (n) + 1, &(capacity)), memset(&(array)[n], 0, sizeof(*(array))), \
		&(array)[(n)++])

static struct moment *begin(struct paths *paths, const struct trace_event *event, enum trigger why)
{
	struct moment *moment = ADD(paths->moments, paths->n, paths->capacity);
	moment->at_ns = event->at_ns;
	moment->node = event->node;
	moment->trigger = (uint8_t)why;
	paths->now = (uint32_t)paths->n;
	struct node_history *party = &paths->parties[event->node];
	if (party->latest == 0 || paths->moments[party->latest - 1].at_ns < event->at_ns) {
		party->timers_due = 0;
		for (unsigned t = 0; t < NODE_TIMERS; t++) {
			party->timers_due |= (unsigned)(paths->lab->world.ports[event->node].timer_at[t] <= event->at_ns) << t;
		}
	} else if (why == TRIGGER_TIMER && event->timer < NODE_TIMER_CLIENT &&
		(party->timers_due >> event->timer & 1) == 0) {
		moment->cause = party->latest;
	}
	party->latest = paths->now;
	return moment;
}

static uint32_t take_self_message(struct paths *paths, const struct message *message)
{
	for (size_t i = paths->n_self_messages; i-- > 0;) {
		if (paths->self_messages[i].message == message) {
			uint32_t moment = paths->self_messages[i].moment;
			paths->self_messages[i] = paths->self_messages[--paths->n_self_messages];
			return moment;
		}
	}
	return 0;
}

static enum message_role role_of(const struct paths *paths, const struct message *message)
{
	const struct protocol_forgery *forgery = paths->lab->protocol->forgery;
	if (is_of_worker(paths->lab, message)) {
		return message->kind == MEMPOOL_ACK || message->kind == MEMPOOL_VOTE ? ROLE_VOTE : ROLE_OTHER;
	}
	if (has_groups(paths->lab) && message->kind >= MESSAGE_PROTOCOL) {
		return groups_role(paths->lab, message);
	}
	return message->kind < MESSAGE_PROTOCOL                   ? ROLE_CLIENT
		: forgery == NULL || handover_has_kind(message->kind) ? ROLE_OTHER
															  : forgery->role(message);
}

static void receive(struct paths *paths, const struct trace_event *event)
{
	const struct message *message = event->message;
	bool own = event->peer == event->node;
	struct moment *moment = begin(paths, event, own ? TRIGGER_SELF : TRIGGER_MESSAGE);
	moment->kind = message->kind;
	moment->role = (uint8_t)role_of(paths, message);
	moment->number = message->number & NUMBER_MASK;
	if (own) {
		moment->cause = take_self_message(paths, message);
	} else {
		const struct sent *sent = &paths->parties[event->peer].sent[moment->number / SECOND_TWIN];
		uint32_t at = moment->number % SECOND_TWIN;
		moment->cause = at < sent->n ? sent->moments[at] : 0;
	}
	bool pooled = is_of_worker(paths->lab, message) && message->kind == MEMPOOL_SUBMISSION;
	if (message->kind == MESSAGE_REQUEST || message->kind == MESSAGE_READ || pooled) {
		struct node_history *party = &paths->parties[event->node];
		bool kept = backlog_may_hold(paths->lab, &paths->lab->world.nodes[event->node]);
		transaction_id one;
		struct request_list requests = requests_in(paths->lab, message, &one);
		for (uint32_t i = 0; i < requests.n; i++) {
			*ADD(party->requests, party->n_requests, party->requests_capacity) = (struct known_request){
				requests.ids[i], paths->now - 1, kept, pooled};
		}
	}
}

/* The node has lost the requests that it had received: clients must send them again. */
static void forget_requests(const struct paths *paths, struct node_history *party)
{
	*ADD(party->forgot_at, party->n_forgot_at, party->forgot_at_capacity) = (uint32_t)paths->n;
}

static void sent(struct paths *paths, const struct trace_event *event)
{
	uint32_t number = event->message->number & NUMBER_MASK;
	struct sent *sent = &paths->parties[event->node].sent[number / SECOND_TWIN];
	while (sent->n <= number % SECOND_TWIN) {
		*ADD(sent->moments, sent->n, sent->capacity) = 0;
	}
	sent->moments[number % SECOND_TWIN] = paths->now;
}

static struct known_transaction *transaction_entry(struct paths *paths, transaction_id transaction)
{
	while (paths->n_transactions <= transaction) {
		ADD(paths->transactions, paths->n_transactions, paths->transactions_capacity)->item = UINT32_MAX;
	}
	return &paths->transactions[transaction];
}

static void submitted(struct paths *paths, const struct trace_event *event)
{
	struct known_transaction *transaction = transaction_entry(paths, event->transaction);
	transaction->item = event->item;
	transaction->submitted = paths->now;
	if (event->item == UINT32_MAX) {
		return; /* it belongs to no item */
	}
	while (paths->n_items <= event->item) {
		*ADD(paths->items, paths->n_items, paths->items_capacity) = 0;
	}
	transaction->next = paths->items[event->item];
	paths->items[event->item] = event->transaction + 1;
}

static void executed(struct paths *paths, const struct trace_event *event)
{
	struct node_history *party = &paths->parties[event->node];
	for (size_t i = party->n_executions; i-- > 0;) {
		if (party->executions[i].instance == event->instance) {
			party->executions[i].executed = paths->now;
			break;
		}
	}
	for (uint32_t i = 0; event->batch != NULL && i < event->batch->n; i++) {
		transaction_entry(paths, event->batch->transactions[i])->instance = event->instance;
	}
}

/* The mempool gives a reason for each batch that reaches its quorum. */
static void note_certified(struct paths *paths, const struct mempool *mempool)
{
	for (; paths->n_certified < mempool->n_certified; paths->n_certified++) {
		const struct request_list *requests = &mempool->certified[paths->n_certified]->requests;
		for (uint32_t i = 0; i < requests->n; i++) {
			struct known_transaction *transaction = transaction_entry(paths, requests->ids[i]);
			if (transaction->proposed == 0) {
				transaction->certified = paths->now;
			}
		}
	}
}

static void accepted(struct paths *paths, uint32_t item)
{
	path_find(paths, item);
	for (size_t i = 0; i < paths->n_steps; i++) {
		paths->sums[paths->steps[i].part] += paths->steps[i].until_ns - paths->steps[i].from_ns;
	}
	paths->n_found++;
	if (paths->listener != NULL) {
		const struct lab_item *it = item_of(paths->lab, item);
		paths->listener->found(
			paths->listener->context, &(struct path){item, it->arrived, it->decided, paths->steps, paths->n_steps});
	}
}

void paths_name_timer(struct paths *paths, const struct timer_kind *timer)
{
	if (paths != NULL && paths->now > 0 && paths->moments[paths->now - 1].declared == NULL) {
		paths->moments[paths->now - 1].declared = timer;
	}
}

/* NULL: the protocol does not declare it. The table of `groups` has gaps with empty names. */
static const struct timer_kind *declared_timer(const struct paths *paths, unsigned timer)
{
	const struct timer_kind *kind = protocol_timer(paths->lab->protocol, timer);
	return kind != NULL && *kind->name != '\0' ? kind : NULL;
}

struct workload_cause paths_present_cause(const struct paths *paths)
{
	const bool is_handling = paths->now > 0 && paths->moments[paths->now - 1].at_ns == paths->lab->world.now;
	if (paths->workload.handled == 0 && is_handling) {
		return (struct workload_cause){.moment = paths->now};
	}
	return (struct workload_cause){.wait = paths->workload.handled};
}

void paths_add_wait(struct paths *paths, struct workload_wait wait)
{
	assert(wait.cause.wait <= paths->workload.n_waits);
	*ADD(paths->workload.waits, paths->workload.n_waits, paths->workload.waits_capacity) = wait;
	paths->workload.handled = (uint32_t)paths->workload.n_waits;
}

void paths_add_command(struct paths *paths, uint32_t sender, uint32_t item)
{
	const struct caused_command command = {paths->lab->world.now, sender, item, paths_present_cause(paths)};
	*ADD(paths->workload.commands, paths->workload.n_commands, paths->workload.commands_capacity) = command;
}

void paths_add_closing(struct paths *paths, uint32_t validator, uint32_t item)
{
	struct node_history *party = &paths->parties[validator];
	while (party->n_closed_in <= item) {
		*ADD(party->closed_in, party->n_closed_in, party->closed_in_capacity) = 0;
	}
	if (party->closed_in[item] == 0) {
		party->closed_in[item] = paths_present_cause(paths).moment;
	}
}

void paths_set_reply(struct paths *paths, struct path_reply reply)
{
	if (paths != NULL) {
		paths->reply = reply;
	}
}

void paths_add_event(struct paths *paths, const struct trace_event *event)
{
	struct node_history *party = event->node == NODE_NONE ? NULL : &paths->parties[event->node];
	bool acts = event->what == TRACE_SEND || event->what == TRACE_SELF || event->what == TRACE_PROPOSED ||
		event->what == TRACE_COMMITTED || event->what == TRACE_EXECUTED || event->what == TRACE_LEADS ||
		event->what == TRACE_SUBMITTED || event->what == TRACE_ACCEPTED;
	if (acts &&
		(paths->now == 0 || paths->moments[paths->now - 1].node != event->node ||
			paths->moments[paths->now - 1].at_ns != event->at_ns)) {
		begin(paths, event, TRIGGER_OUTSIDE);
	}
	switch (event->what) {
	case TRACE_RECEIVE:
		receive(paths, event);
		break;
	case TRACE_TIMER:
		begin(paths, event, TRIGGER_TIMER)->timer = event->text;
		paths_name_timer(paths, declared_timer(paths, event->timer));
		break;
	case TRACE_SEND:
		sent(paths, event);
		break;
	case TRACE_SELF:
		*ADD(paths->self_messages, paths->n_self_messages, paths->self_messages_capacity) = (struct self_message){
			event->message, paths->now};
		break;
	case TRACE_SUBMITTED:
		submitted(paths, event);
		break;
	case TRACE_PROPOSED:
		for (uint32_t i = 0; event->batch != NULL && i < event->batch->n; i++) {
			transaction_entry(paths, event->batch->transactions[i])->proposed = paths->now;
		}
		break;
	case TRACE_COMMITTED:
		*ADD(party->executions, party->n_executions, party->executions_capacity) = (struct execution){
			.instance = event->instance, .committed = paths->now - 1};
		break;
	case TRACE_EXECUTED:
		executed(paths, event);
		break;
	case TRACE_LEADS:
		*ADD(party->led, party->n_led, party->led_capacity) = paths->now - 1;
		break;
	case TRACE_FOLLOWS:
		if (!backlog_may_hold(paths->lab, &paths->lab->world.nodes[event->node])) {
			forget_requests(paths, party);
		}
		break;
	case TRACE_FAULT:
		if (party != NULL && !paths->lab->world.nodes[event->node].alive) {
			forget_requests(paths, party);
		}
		break;
	case TRACE_REASON:
		if (event->text == backlog_refusal) {
			party->requests[party->n_requests - 1].kept = false;
		}
		if (paths->lab->mempool != NULL && paths->lab->mempool->primaries != NULL) {
			note_certified(paths, paths->lab->mempool);
		}
		break;
	case TRACE_ACCEPTED:
		accepted(paths, event->item);
		break;
	case TRACE_HANDLED:
		paths->now = 0;
		break;
	default:
		break;
	}
}

void paths_table(const struct paths *paths)
{
	const struct lab *lab = paths->lab;
	enum table_id table = measure_table(lab, "path");
	sim_time sum = 0;
	for (int part = 0; part < PATH_PARTS; part++) {
		sum += paths->sums[part];
	}
	const int n_parts = lab->environment->rules_take_time ? PATH_PARTS : PATH_SCORING;
	for (int part = 0; part < n_parts && paths->n_found > 0 && measure_records(lab, table); part++) {
		double seconds = sim_time_to_s(paths->sums[part]);
		measure_row(lab, table,
			(union cell[]){{.integer = (int64_t)lab->number.run}, {.string = path_words[part]},
				{.real = seconds / (double)paths->n_found}, {.real = sum > 0 ? seconds / sim_time_to_s(sum) : 0}});
	}
}
