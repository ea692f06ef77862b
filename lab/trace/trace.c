/* Passes the events of a world and the reports of its nodes to a sink. */
#include "clients/clients.h"
#include "environment.h"
#include "clients/transaction_store.h"
#include "clients/item_arrivals.h"
#include "lab.h"
#include "continued_run.h"
#include "critical_path.h"
#include "measure/kpis.h"
#include "watch/totality.h"
#include "watch/watch.h"
#include "membership/membership.h"

#include "protocols/graph_events.h"
#include "protocols/questions.h"
#include "scenarios/groups.h"
#include "workloads/decision_listener.h"
#include "workloads/outside.h"

#include <stdlib.h>
#include <string.h>

#define DIGEST_DIGITS 10 /* a smaller number has no name */

struct node_belief {
	uint64_t view;
	uint32_t leader;
};

struct trace {
	const struct trace_sink *sink; /* NULL: only critical paths are wanted */
	struct paths *paths;           /* NULL: not wanted */
	struct lab *lab;
	struct trace_run run;
	struct tracer tracer;
	struct host_ops inner;       /* the functions that handle reports after the sink */
	struct node_belief *beliefs; /* of each validator, as last reported */
	bool started;                /* the protocol has started, so that its state may be read */
	bool handling;
	uint32_t handler; /* the node whose handler is running */
	sim_time handler_at_ns;
	uint64_t n_violations; /* already reported */
	struct attack_progress {
		char begins[80], ends[80];
		uint8_t *emitted;     /* by validator: 0: nothing reported yet, 1: the beginning, 2: the end */
	} * attacks;              /* by attack */
	size_t n_attacks_open;    /* attacks with something left to report */
	sim_time attacks_due_ns;  /* no attack begins or ends earlier */
	const struct lab *second; /* the run that continues this one; NULL: none is running */
	sim_time continued_ns;    /* the time of its last event */
};

/* An event at `at`, with further members. */
#define EVENT(sort, at, with, ...) ((struct trace_event){.what = (sort), .node = (at), .peer = (with), __VA_ARGS__})

static void emit(struct trace *trace, struct trace_event event)
{
	const struct world *world = &trace->lab->world;
	if (event.node < world->n_validators) {
		event.node_view = own_view(trace->lab, trace->lab->protocol->view(&world->nodes[event.node]));
	}
	event.view = own_view(trace->lab, event.view);
	if (trace->sink != NULL) {
		trace->sink->event(trace->sink->context, &event);
	}
	if (trace->paths != NULL) {
		paths_add_event(trace->paths, &event);
	}
}

/* Reports the node's view or leader if it has changed. Only the node's own handlers change it. */
static void emit_state_change(struct trace *trace, uint32_t id, sim_time at_ns)
{
	const struct world *world = &trace->lab->world;
	if (!trace->started || id >= world->n_validators) {
		return;
	}
	struct node_belief *told = &trace->beliefs[id];
	const struct node *node = &world->nodes[id];
	struct node_belief now = {trace->lab->protocol->view(node), trace->lab->protocol->leader(node)};
	if (now.view != told->view || now.leader != told->leader) {
		*told = now;
		emit(trace, EVENT(TRACE_STATE, id, now.leader, .at_ns = at_ns));
	}
}

/* The running handler has ended. */
static void end_handler(struct trace *trace)
{
	if (!trace->handling) {
		return;
	}
	trace->handling = false;
	emit_state_change(trace, trace->handler, trace->handler_at_ns);
	emit(trace,
		EVENT(TRACE_HANDLED, trace->handler, NODE_NONE, .at_ns = trace->handler_at_ns,
			.busy_until_ns = trace->lab->world.ports[trace->handler].depart));
}

/* Reports attacks that have begun or ended by now. Nothing is scheduled for this, so that the run is the same as
 * without a trace: they are reported before the next event, with their own times. */
static void emit_attack_changes(struct trace *trace, sim_time now)
{
	const struct lab *lab = trace->lab;
	if (!trace->started || now < trace->attacks_due_ns) {
		return;
	}
	trace->attacks_due_ns = SIM_NEVER;
	for (size_t a = 0; trace->n_attacks_open > 0 && a < lab->scenario->attacks.n; a++) {
		const struct attack_common *common = lab->scenario->attacks.values[a].settings;
		struct attack_progress *attack = &trace->attacks[a];
		if (attack->emitted == NULL) {
			continue;
		}
		bool over = common->until_ns <= now;
		sim_time due_ns = common->from_ns > now || common->nodes.leader ? common->from_ns : common->until_ns;
		trace->attacks_due_ns = due_ns < trace->attacks_due_ns ? due_ns : trace->attacks_due_ns;
		if (common->from_ns > now) {
			continue;
		}
		for (uint32_t i = 0; i < lab->world.n_validators; i++) {
			if (!lab->attacks.attackers[a][i] || attack->emitted[i] == 2 || (attack->emitted[i] == 1 && !over)) {
				continue;
			}
			end_handler(trace);
			for (; attack->emitted[i] < 1 + over; attack->emitted[i]++) {
				bool begins = attack->emitted[i] == 0;
				/* an attack on the leader begins when it leads */
				sim_time from_ns = common->nodes.leader ? now : common->from_ns;
				emit(trace,
					EVENT(TRACE_ATTACK, i, NODE_NONE, .at_ns = begins ? from_ns : common->until_ns,
						.text = begins ? attack->begins : attack->ends));
			}
		}
		if (over) {
			attack->emitted = NULL;
			trace->n_attacks_open--;
		}
	}
}

static void attacks_start(struct trace *trace)
{
	struct lab *lab = trace->lab;
	const struct plugin_list *list = &lab->scenario->attacks;
	trace->attacks = arena_array(&lab->world.arena, struct attack_progress, list->n + 1);
	for (size_t a = 0; a < list->n; a++) {
		struct attack_progress *attack = &trace->attacks[a];
		attack->emitted = arena_array(&lab->world.arena, uint8_t, lab->world.n_validators);
		snprintf(attack->begins, sizeof(attack->begins), "%.36s begins (attacks.%zu)", list->values[a].plugin->name, a);
		snprintf(attack->ends, sizeof(attack->ends), "%.36s ends (attacks.%zu)", list->values[a].plugin->name, a);
	}
	trace->n_attacks_open = list->n;
}

/* Reports an event at a node, within its running handler or as the beginning of a new one. */
static void emit_at_node(struct trace *trace, bool begins, struct trace_event event)
{
	event.at_ns = trace->lab->world.now;
	emit_attack_changes(trace, event.at_ns);
	if (trace->paths == NULL && trace->sink->skips_handlers) {
		emit(trace, event);
		return;
	}
	if (begins || event.node != trace->handler || event.at_ns != trace->handler_at_ns) {
		end_handler(trace);
	}
	trace->handling = true;
	trace->handler = event.node;
	trace->handler_at_ns = event.at_ns;
	emit_state_change(trace, event.node, event.at_ns);
	emit(trace, event);
}

/* Reports an event that no handler caused. */
static void emit_outside_handler(struct trace *trace, struct trace_event event)
{
	emit_attack_changes(trace, trace->lab->world.now);
	event.at_ns = trace->continued_ns > trace->lab->world.now ? trace->continued_ns : trace->lab->world.now;
	emit(trace, event);
}

/* Events of the world. */

static void on_sent(void *context, const struct node *from, uint32_t to, const struct message *message)
{
	struct trace *trace = context;
	struct trace_event event = EVENT(TRACE_SEND, from->id, to, .message = message);
	emit_at_node(trace, false, event);
	if (trace->lab->attacks.sending) {
		event.what = TRACE_LIE;
		emit_at_node(trace, false, event);
	}
}

static void on_arrived(void *context, const struct node *to, const struct message *message)
{
	emit_at_node(context, true, EVENT(TRACE_RECEIVE, to->id, message->from, .message = message));
}

static void on_dropped(void *context, uint32_t to, const struct message *message, const char *why, bool by_chaos)
{
	emit_outside_handler(
		context, EVENT(TRACE_DROP, to, message->from, .message = message, .text = why, .flags.by_chaos = by_chaos));
}

static bool differ(const struct message *a, const struct message *b)
{
	return a->kind != b->kind || a->flags != b->flags || a->view != b->view || a->instance != b->instance ||
		a->digest != b->digest || a->extra != b->extra || a->body != b->body;
}

/* A message is a lie if its content is changed, or if a liar withholds or delays it. Changes by rules are no lies. */
static void on_shaped(void *context, const struct node *from, uint32_t to, const struct message *message,
	const struct message *copy, const struct shaping *shaping)
{
	bool lies = differ(copy, message) || shaping->unsent || (from->byzantine && shaping->by == NULL);
	emit_at_node(context, false,
		EVENT(lies ? TRACE_LIE : TRACE_SHAPED, from->id, to, .message = copy, .instead = message, .shaping = shaping));
}

static void on_own(void *context, const struct node *node, const struct message *message)
{
	emit_at_node(context, false, EVENT(TRACE_SELF, node->id, node->id, .message = message));
}

static void on_timer(void *context, const struct node *node, unsigned timer)
{
	struct trace *trace = context;
	emit_at_node(trace, true,
		EVENT(TRACE_TIMER, node->id, NODE_NONE, .text = trace_timer_name(trace->lab->protocol, timer), .timer = timer));
}

static void on_log(void *context, const struct node *node, const char *phrase, bool is_upkeep)
{
	const struct trace *trace = context;
	char named[TRACE_NAMED_BYTES];
	if (protocol_is_script(trace->run.protocol) && strlen(phrase) < sizeof(named) / 4) {
		trace_name_digests(trace->lab, phrase, named, sizeof(named));
		phrase = named;
	}
	emit_at_node(
		context, false, EVENT(TRACE_REASON, node->id, NODE_NONE, .text = phrase, .flags.is_upkeep = is_upkeep));
}

static void on_fault(void *context, uint32_t node, const struct fault_event *fault)
{
	struct trace *trace = context;
	struct trace_event event = EVENT(TRACE_FAULT, node, NODE_NONE, .text = fault->text, .fault = fault);
	if (node != NODE_NONE && trace->lab->world.nodes[node].alive) {
		emit_at_node(trace, true, event); /* the node restarts */
	} else {
		end_handler(trace);
		emit_outside_handler(trace, event);
	}
}

/* Reports of nodes: the sink gets them first, then the usual functions. */

static struct trace *trace_of(const struct node *node)
{
	return lab_of(node)->trace;
}

static void check_violations(struct trace *trace)
{
	const struct lab *lab = trace->lab;
	for (; trace->n_violations < lab->watch->n_violations; trace->n_violations++) {
		if (trace->n_violations < VIOLATIONS_MAX) {
			const struct violation *violation = &lab->watch->violations[trace->n_violations];
			bool is_continued = trace->continued_ns > violation->at && strcmp(violation->invariant, "totality") == 0;
			char detail[DETAIL_BYTES];
			const bool shows_values = violation_in_words(violation, detail, sizeof(detail));
			emit_outside_handler(trace,
				EVENT(TRACE_VIOLATED, violation->node_a, violation->node_b, .text = violation->invariant,
					.instance = violation->instance, .view = violation->value_a, .digest = violation->value_b,
					.broken_ns = is_continued ? trace->continued_ns : violation->at, .detail = detail,
					.flags.shows_values = shows_values, .of_clients = violation->transaction));
		}
	}
}

void trace_violations(struct lab *lab)
{
	end_handler(lab->trace);
	check_violations(lab->trace);
}

static void report(struct node *node, enum trace_what what, uint64_t instance, uint64_t view, const struct batch *batch)
{
	emit_at_node(trace_of(node), false,
		EVENT(what, node->id, NODE_NONE, .instance = instance, .view = view,
			.digest = batch == NULL ? 0 : batch->digest, .n_transactions = batch == NULL ? 0 : batch->n,
			.batch = batch));
}

static void on_proposed(struct node *node, uint64_t instance, uint64_t view, const struct batch *batch)
{
	if (instance != INSTANCE_NONE) {
		report(node, TRACE_PROPOSED, instance, view, batch);
	}
	trace_of(node)->inner.proposed(node, instance, view, batch);
	check_violations(trace_of(node));
}

static void on_committed(struct node *node, uint64_t instance, uint64_t view, const struct batch *batch)
{
	report(node, TRACE_COMMITTED, instance, view, batch);
	trace_of(node)->inner.committed(node, instance, view, batch);
	check_violations(trace_of(node));
}

static void on_apply(struct node *node, uint64_t instance, uint64_t view, const struct batch *batch, bool reply)
{
	report(node, TRACE_EXECUTED, instance, view, batch);
	trace_of(node)->inner.apply(node, instance, view, batch, reply);
	check_violations(trace_of(node));
}

static void on_apply_tentative(struct node *node, uint64_t instance, uint64_t view, const struct batch *batch)
{
	report(node, TRACE_TENTATIVE, instance, view, batch);
	trace_of(node)->inner.apply_tentative(node, instance, view, batch);
	check_violations(trace_of(node));
}

static void on_rollback(struct node *node, uint64_t instance)
{
	report(node, TRACE_ROLLBACK, instance, 0, NULL);
	trace_of(node)->inner.rollback(node, instance);
}

static void on_revoked(struct node *node, uint64_t instance)
{
	report(node, TRACE_REVOKED, instance, 0, NULL);
	trace_of(node)->inner.revoked(node, instance);
	check_violations(trace_of(node));
}

static void on_leads(struct node *node, uint64_t view, enum lead_cause cause)
{
	emit_at_node(trace_of(node), false,
		EVENT(TRACE_LEADS, node->id, NODE_NONE, .view = view, .flags.planned = cause != LEAD_CHANGE));
	trace_of(node)->inner.leads(node, view, cause);
	check_violations(trace_of(node));
}

static void on_follows(struct node *node, uint64_t view, uint32_t leader)
{
	emit_at_node(trace_of(node), false, EVENT(TRACE_FOLLOWS, node->id, leader, .view = view));
	trace_of(node)->inner.follows(node, view, leader);
}

static void on_candidate(struct node *node, uint64_t term)
{
	report(node, TRACE_CANDIDATE, 0, term, NULL);
	trace_of(node)->inner.candidate(node, term);
}

static void on_appended(struct node *node, uint64_t index, uint64_t term, uint64_t prev_term, const struct batch *batch)
{
	report(node, TRACE_APPENDED, index, term, batch);
	trace_of(node)->inner.appended(node, index, term, prev_term, batch);
	check_violations(trace_of(node));
}

static void on_graph(const struct node *node, const struct graph_event *event)
{
	bool is_slot = event->what == GRAPH_COMMITTED || event->what == GRAPH_SKIPPED;
	emit(trace_of(node),
		EVENT(
			is_slot ? TRACE_SLOT : TRACE_GRAPH, node->id, NODE_NONE, .at_ns = lab_of(node)->world.now, .graph = event));
}

void trace_submitted(struct lab *lab, transaction_id transaction)
{
	const struct transaction *it = transaction_of(lab, transaction);
	emit_at_node(lab->trace, false,
		EVENT(TRACE_SUBMITTED, it->command.sender, NODE_NONE, .transaction = transaction, .item = it->item));
}

void trace_accepted(struct lab *lab, uint32_t item)
{
	emit_at_node(lab->trace, false, EVENT(TRACE_ACCEPTED, item_of(lab, item)->client, NODE_NONE, .item = item));
}

static void on_step(const struct outside *outside, const struct value_step *step)
{
	struct lab *lab = outside->host;
	const uint32_t node = step->node < lab->world.n_validators ? step->node : NODE_NONE;
	/* The trajectories of `rare` have no trace, and the numbers of a rule that has failed mean nothing. */
	if (lab->trace != NULL && (lab->environment == NULL || environment_around(lab->environment)->error[0] == '\0')) {
		emit(
			lab->trace, EVENT(TRACE_VALUE, node, NODE_NONE, .at_ns = lab->world.now, .item = step->item, .step = step));
	}
}

const struct decision_listener trace_values = {.step = on_step};

void trace_watch_protocol(struct lab *lab, const struct node *node)
{
	const struct protocol *protocol = scenario_shown_protocol(lab->scenario);
	if (lab->trace->sink != NULL && protocol_is_script(protocol)) {
		protocol_keep_names(node);
	}
	/* The pictures and stories of a DAG number its authors and rounds once for the whole run. */
	if (lab->trace->sink != NULL && protocol_has_graph(protocol) && node->seating == NULL) {
		protocol_watch_graph(protocol, node, on_graph);
	}
}

void trace_start(struct lab *lab, const struct trace_sink *sink, struct paths *paths, struct host_ops *ops)
{
	struct trace *trace = arena_new(&lab->world.arena, struct trace);
	*trace = (struct trace){
		.sink = sink,
		.paths = paths,
		.lab = lab,
		.run =
			{
				.scenario = lab->scenario,
				.protocol = scenario_shown_protocol(lab->scenario),
				.n_validators = lab->world.n_validators,
				.n_clients = lab->world.n_nodes - lab->world.n_validators,
				.nodes = lab->world.nodes,
				.lab = lab,
				.run = lab->number.run,
				.point = lab->number.point,
				.replication = lab->number.replication,
				.seed = lab->seed,
				.has_mempool = lab->scenario->mempool.plugin != NULL,
				.has_membership = lab->membership != NULL,
			},
		.tracer = {trace, on_sent, on_arrived, on_dropped, on_shaped, on_timer, on_log, on_fault, on_own},
		.inner = *ops,
		.beliefs = arena_array(&lab->world.arena, struct node_belief, lab->world.n_validators),
	};
	lab->trace = trace;
	attacks_start(trace);
	ops->proposed = on_proposed;
	ops->committed = on_committed;
	ops->apply = on_apply;
	ops->apply_tentative = ops->apply_tentative == NULL ? NULL : on_apply_tentative;
	ops->rollback = ops->rollback == NULL ? NULL : on_rollback;
	ops->revoked = on_revoked;
	ops->leads = on_leads;
	ops->follows = on_follows;
	ops->candidate = on_candidate;
	ops->appended = on_appended;
	world_listen(&lab->world, &trace->tracer);
	trace_watch_protocol(lab, &lab->world.nodes[0]);
	if (sink != NULL) {
		sink->begin(sink->context, &trace->run);
	}
}

void trace_started(struct lab *lab)
{
	struct trace *trace = lab->trace;
	end_handler(trace);
	trace->started = true;
	for (uint32_t i = 0; i < lab->world.n_validators; i++) {
		trace->beliefs[i] = (struct node_belief){UINT64_MAX, NODE_NONE};
		emit_state_change(trace, i, 0);
	}
	emit_attack_changes(trace, 0);
}

static void begin_second(void *context, const struct trace_run *run)
{
	((struct trace *)context)->second = run->lab;
}

static void pass_on(void *context, const struct trace_event *event)
{
	struct trace *trace = context;
	if (totality_is_probing(trace->second)) {
		trace->continued_ns = event->at_ns > trace->continued_ns ? event->at_ns : trace->continued_ns;
		trace->sink->event(trace->sink->context, event);
	}
}

struct trace_sink trace_continue(struct lab *lab)
{
	assert(lab->trace->sink != NULL);
	end_handler(lab->trace);
	emit_outside_handler(lab->trace,
		EVENT(TRACE_VERDICT, NODE_NONE, NODE_NONE, .flags.continues = true,
			.text = "open: a validator lags at the end, so the run continues with further requests"));
	return (struct trace_sink){lab->trace, begin_second, pass_on};
}

void trace_resume(struct lab *lab)
{
	lab->trace->second = NULL;
}

void trace_name_digests(const struct lab *lab, const char *text, char *out, size_t size)
{
	lab = lab->trace->second != NULL ? lab->trace->second : lab;
	const struct node *node = lab->membership != NULL ? membership_latest(lab)->seats : lab->world.nodes;
	size_t n = 0;
	out[0] = '\0';
	while (*text != '\0' && n + 1 < size) {
		size_t n_digits = strspn(text + (*text == '-'), "0123456789");
		size_t length = n_digits == 0 ? 1 : n_digits + (*text == '-');
		char name[TRACE_NAMED_BYTES / 4];
		if (n_digits >= DIGEST_DIGITS && protocol_name_number(node, strtoll(text, NULL, 10), name, sizeof(name))) {
			n += (size_t)snprintf(out + n, size - n, "%s", name);
		} else {
			n += (size_t)snprintf(out + n, size - n, "%.*s", (int)length, text);
		}
		text += length;
	}
}

void trace_end(struct lab *lab)
{
	char text[300];
	end_handler(lab->trace);
	snprintf(text, sizeof(text), "%s: %s", verdict_name(lab->ending.verdict), lab->ending.verdict_reason);
	emit_outside_handler(lab->trace,
		EVENT(TRACE_VERDICT, NODE_NONE, NODE_NONE, .text = text,
			.flags.has_failed = lab->ending.verdict == VERDICT_FAILED));
}

void trace_finish(struct lab *lab)
{
	if (lab->trace != NULL) {
		paths_destroy(lab->trace->paths);
	}
}

struct paths *trace_paths(const struct lab *lab)
{
	return lab->trace == NULL ? NULL : lab->trace->paths;
}

double trace_truth(const struct trace_run *run, uint32_t item)
{
	return item_of(run->lab, item)->truth;
}

bool trace_is_corrupted(const struct trace_run *run, uint32_t item, double value)
{
	const struct lab_item *decided = item_of(run->lab, item);
	return (decided->is_too_far && value == decided->value) ||
		exceeds_tolerance(run->lab->common, value, trace_truth(run, item));
}

bool trace_is_member(const struct trace_run *run, uint32_t validator)
{
	return !run->has_membership || has_seat(run->lab, validator);
}
