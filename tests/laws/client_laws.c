/* Laws about the validators that clients ask, and their replies. They read the run's trace, and none of the clients' state. */
#include "steps.h"

#include "lab/trace.h"
#include "protocols/protocol.h"

#include <stdlib.h>

#define CLIENTS_MAX (2 * SOURCES_MAX)

/* Begins an example with plain requests, and a protocol whose clients have one of these policies, a bit for each. */
static void draw_service(struct attempt *attempt, unsigned policies)
{
	struct example *example = &attempt->example;
	const struct part *part = NULL;
	char path[DRAFT_PATH];
	*example = (struct example){.form = FORM_BUILT_IN, .n_sources = 4 + dice_below(&attempt->dice, 4)};
	do {
		part = example_draw_part(example, &attempt->dice, "protocols", NULL);
	} while ((policies >> ((const struct protocol *)(const void *)part->plugin)->client & 1) == 0);
	example_put(example, &attempt->dice, part, path);
	draft_put_all(&example->draft, "seed=%zu; validators=%zu; workload.kind=requests; stop.events=100000",
		dice_below(&attempt->dice, 1000000), example->n_sources);
}

static void keep_run(void *kept, const struct trace_run *run)
{
	*(struct trace_run *)kept = *run;
}

static bool is_at_client(const struct trace_run *run, const struct trace_event *event)
{
	return event->node >= run->n_validators && event->node - run->n_validators < run->n_clients;
}

/* --- The successor of a leader --- */

struct succession {
	struct trace_run run;       /* first, for keep_run */
	bool succeeds[SOURCES_MAX]; /* it has begun to lead after the crash */
	struct follower {
		uint32_t named; /* the leader in the latest reply */
		bool knows, has_new_request;
	} clients[CLIENTS_MAX];
	size_t n_requests, n_astray; /* new ones, of clients that know a successor */
};

static void follow_succession(void *context, const struct trace_event *event)
{
	struct succession *seen = context;
	const struct trace_run *run = &seen->run;
	for (uint32_t i = 0; event->what == TRACE_LEADS && i < run->n_validators; i++) {
		seen->succeeds[event->node] |= !run->nodes[i].alive;
	}
	if (!is_at_client(run, event)) {
		return;
	}
	struct follower *client = &seen->clients[event->node - run->n_validators];
	if (event->what == TRACE_RECEIVE && event->message->kind == MESSAGE_REPLY) {
		client->named = (uint32_t)event->message->extra;
	} else if (event->what == TRACE_ACCEPTED) {
		client->knows |= client->named < run->n_validators && seen->succeeds[client->named];
	} else if (event->what == TRACE_SUBMITTED) {
		client->has_new_request = true;
	} else if (event->what == TRACE_SEND && client->has_new_request) {
		client->has_new_request = false;
		seen->n_requests += client->knows;
		seen->n_astray += client->knows && event->peer != NODE_NONE && !run->nodes[event->peer].alive;
	}
}

/* If the leader crashes, and a client has had an answer from its successor, this client sends no new request first to the
 * crashed one. If several validators answer, the reply that completes the answer names the successor. */
enum ruling law_of_successors(struct attempt *attempt)
{
	static const char *const latencies[] = {
		"10 ms", "{kind: uniform, min: 2 ms, max: 20 ms}", "{kind: exponential, mean: 4 ms}"};
	struct dice *dice = &attempt->dice;
	struct draft *draft = &attempt->example.draft;
	draw_service(attempt, 1U << CLIENT_TO_ALL | 1U << CLIENT_HINTED);
	draft_put_all(draft, "network.latency=%s; stop.time=2.5 s", latencies[dice_below(dice, 3)]);
	draft_put(draft, "workload.clients", "%zu", 1 + dice_below(dice, 3));
	draft_put(draft, "workload.arrivals", "%zu /s", 5 + dice_below(dice, 30));
	draft_put(draft, "faults", "[{kind: crash, nodes: leader, from: %zu ms}]", 100 + dice_below(dice, 400));
	if (dice_chance(dice, 0.5)) {
		draft_put(draft, "workload.client_timeout", "%zu ms", 100 + dice_below(dice, 900));
	}
	if (dice_chance(dice, 0.2)) {
		draft_put(draft, "replies", "proposer");
	}
	struct succession seen = {0};
	attempt->before.trace = &(const struct trace_sink){&seen, keep_run, follow_succession};
	if (!checks_before(attempt) || !runs_before(attempt)) {
		return LAW_IRRELEVANT;
	}
	if (seen.n_requests == 0) {
		return discard(attempt, "no request follows an answer of a successor");
	}
	snprintf(attempt->why, DIFFERENCE_BYTES, "%zu of %zu new requests went to the crashed leader", seen.n_astray,
		seen.n_requests);
	return holds_if(seen.n_astray == 0);
}

/* --- The clients of a crashed validator --- */

struct load {
	struct trace_run run; /* first, for keep_run */
	uint32_t crashed;
	size_t n_received[SOURCES_MAX], n_all; /* of the remaining validators */
	size_t n_moved, n_others_moved; /* requests to another validator than the own, of its clients and of others */
};

static void count_load(void *context, const struct trace_event *event)
{
	struct load *load = context;
	const uint32_t n = load->run.n_validators;
	if (event->what == TRACE_SEND && is_at_client(&load->run, event) && event->peer != load->crashed) {
		assert(event->peer < n);
		const uint32_t own = event->node % n;
		load->n_received[event->peer]++;
		load->n_all++;
		load->n_moved += own == load->crashed;
		load->n_others_moved += own != load->crashed && own != event->peer;
	}
}

static bool names_validator_and_key(const char *notes, size_t validator, const char *key)
{
	const char *list = strstr(notes, "switched to others, so validator");
	const char *digit = list == NULL ? NULL : strchr(list, (int)('0' + validator));
	return digit != NULL && digit < strstr(list, " got more") && strstr(list, key) != NULL;
}

/* If a validator crashes or is cut off, and its clients turn to others, no remaining validator gets more than 1.5 times its share of the
 * requests, or a note names it and the key that spreads them. No note excuses `failover: spread` if all validators have
 * equally many clients, and the other clients stay with theirs. */
enum ruling law_of_shares(struct attempt *attempt)
{
	struct dice *dice = &attempt->dice;
	struct draft *draft = &attempt->example.draft;
	const bool has_mempool = dice_chance(dice, 0.2), spreads = dice_chance(dice, 0.5);
	draw_service(
		attempt, has_mempool ? ~(1U << CLIENT_OWN_VALIDATOR) : 1U << CLIENT_OWN_FIRST | 1U << CLIENT_OWN_THEN_NEXT);
	const size_t n = attempt->example.n_sources, n_clients = dice_chance(dice, 0.6) ? n : 1 + dice_below(dice, 2 * n);
	const char *fault = dice_chance(dice, 0.7) ? "crash" : "isolate";
	struct load load = {.crashed = (uint32_t)dice_below(dice, n_clients < n ? n_clients : n)};
	draft_put_all(draft,
		"network.latency=30 ms; stop.time=2 s; workload.client_timeout=800 ms; workload.clients=%zu; "
		"workload.arrivals={kind: regular, rate: 30 /s}; workload.failover=%s",
		n_clients, spreads ? "spread" : "next");
	draft_put(draft, "faults", "[{kind: %s, nodes: [%u], from: %zu ms}]", fault, load.crashed, dice_below(dice, 300));
	if (has_mempool) {
		draft_put(draft, "mempool", "batches");
	}
	attempt->before.trace = &(const struct trace_sink){&load, keep_run, count_load};
	if (!checks_before(attempt) || !runs_before(attempt)) {
		return LAW_IRRELEVANT;
	}
	if (load.n_moved == 0) {
		return discard(attempt, "no client leaves the failed validator");
	}
	const bool must_be_even = spreads && n_clients % n == 0 && load.n_others_moved == 0;
	const char *notes = attempt->before.summary.notes, *key = spreads ? "workload.clients" : "workload.failover";
	for (size_t i = 0; i < n; i++) {
		const bool is_busy = 2 * load.n_received[i] * (n - 1) > 3 * load.n_all;
		if ((is_busy && must_be_even) || is_busy != names_validator_and_key(notes, i, key)) {
			snprintf(attempt->why, DIFFERENCE_BYTES,
				"validator %zu gets %zu of %zu requests, and the notes are \"%.150s\"", i, load.n_received[i],
				load.n_all, notes);
			return LAW_BROKEN;
		}
	}
	return LAW_HOLDS;
}

/* --- Liars that never lie --- */

#define REQUESTS 12

struct answers {
	struct trace_run run; /* first, for keep_run */
	bool has_result[REQUESTS];
	uint64_t results[REQUESTS];
	size_t n_different;
};

static void compare_replies(void *context, const struct trace_event *event)
{
	struct answers *seen = context;
	if (event->what != TRACE_SEND || event->message->kind != MESSAGE_REPLY || event->message->instance >= REQUESTS ||
		(event->message->flags & REPLY_TENTATIVE) != 0) {
		return;
	}
	const uint64_t request = event->message->instance;
	seen->n_different += seen->has_result[request] && seen->results[request] != event->message->digest;
	seen->has_result[request] = true;
	seen->results[request] = event->message->digest;
}

/* Attackers whose attack never begins give the same replies as honest validators, and no number of them makes a run unsafe.
 * Long and unequal delays let them execute a request first, and let its client ask again. There is no mempool, which answers
 * a repeated request with its new position, and needs an honest holder for each batch. */
enum ruling law_of_idle_liars(struct attempt *attempt)
{
	struct dice *dice = &attempt->dice;
	struct draft *draft = &attempt->example.draft;
	draw_service(attempt, ~0U);
	draft_put_all(
		draft, "network.latency={kind: lognormal, median: 30 ms, sigma: 1.5}; stop.time=20 s; stop.items=%d", REQUESTS);
	draft_put_all(draft,
		"network.loss=0.%zu; workload.clients=2; workload.outstanding=2; workload.client_timeout=%zu ms",
		dice_below(dice, 2), 20 + dice_below(dice, 200));
	draft_put(draft, "attacks", "[{kind: silent, count: %zu, from: 1000 h}]",
		1 + dice_below(dice, attempt->example.n_sources - 1));
	if (dice_chance(dice, 0.2)) {
		draft_put(draft, "replies", "proposer");
	}
	struct answers seen = {0};
	attempt->before.trace = &(const struct trace_sink){&seen, keep_run, compare_replies};
	if (!checks_before(attempt)) {
		return LAW_IRRELEVANT;
	}
	const struct plugin_value *value = &attempt->before.scenario->protocol;
	const struct protocol *protocol = (const void *)value->plugin;
	if (!protocol->ordered || protocol_finality_of(protocol, value->settings) == FINALITY_PROBABLE) {
		return discard(attempt, "the protocol promises no final order");
	}
	if (!runs_before(attempt)) {
		return LAW_IRRELEVANT;
	}
	const double n_violations = kpi(&attempt->before, "safety_violations");
	snprintf(attempt->why, DIFFERENCE_BYTES, "%zu replies differ from earlier ones, and safety is violated %g times",
		seen.n_different, n_violations);
	return holds_if(seen.n_different == 0 && n_violations == 0);
}
