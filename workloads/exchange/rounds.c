/* The rounds of the exchange: when a validator sends, which values it accepts, and how long it waits. See exchange.h.
 *
 * The random graphs of the topology `time-varying` may be disconnected, and receivers know their senders without any
 * extra messages.
 *
 * At the deadline, a neighbour's missing value is replaced by its value from the previous round, provided that this
 * value arrived during the current round. A slightly slow neighbour thus keeps its influence. Older values, and
 * values that are not finite, are dropped. Deadlines are not affected by clock skew.
 *
 * A crashed validator keeps its values, but loses the messages that arrive while it is down. In training, it rejoins
 * at the latest round that its neighbours have reached. If it restarts after all others have finished an item, it
 * has no output for that item. */
#include "exchange.h"
#include "row_kernels.h"

#include <string.h>

#define HEADER_BYTES 32

/* --- Memory --- */

static double *take_numbers(double **list, size_t n, struct arena *arena)
{
	double *taken = *list;
	if (taken == NULL) {
		return arena_array(arena, double, n);
	}
	memcpy(list, taken, sizeof(*list));
	return taken;
}

static void give_numbers(double **list, double *given)
{
	if (given != NULL) {
		memcpy(given, list, sizeof(*list));
		*list = given;
	}
}

static size_t n_plans(const struct exchange *exchange)
{
	return (size_t)exchange->n_validators * exchange->n_audiences;
}

static void free_rounds_below(struct exchange *exchange, struct exchange_series *series, size_t end)
{
	for (; series->first_round < end; series->first_round++) {
		struct exchange_round *round = series->rounds[series->first_round];
		for (uint32_t i = 0; i < exchange->n_validators; i++) {
			give_numbers(&exchange->free_rows, round->values[i].row);
			give_numbers(&exchange->free_rows, round->values[i].shown);
			give_numbers(&exchange->free_lies, round->values[i].lies);
		}
		memset(round->values, 0, exchange->n_validators * sizeof(*round->values));
		memset(round->heard, 0, exchange->graph.n_links * sizeof(*round->heard));
		memset(round->is_planned, 0, n_plans(exchange) * sizeof(*round->is_planned));
		round->graph = NULL;
		round->next_free = exchange->free_rounds;
		exchange->free_rounds = round;
		series->rounds[series->first_round] = NULL;
	}
}

/* A validator uses the values of its round and of the one before. One that is down needs them after its restart, unless it
 * then rejoins a validator that is further. */
static void free_passed_rounds(struct exchange *exchange, struct exchange_series *series)
{
	size_t slowest = series->n_made;
	for (uint32_t i = 0; i < exchange->n_validators; i++) {
		if ((exchange->port->nodes[i].alive || !exchange->user.rejoins) && series->members[i].round < slowest) {
			slowest = series->members[i].round;
		}
	}
	free_rounds_below(exchange, series, slowest > 0 ? slowest - 1 : 0);
}

static struct exchange_round *round_at(struct exchange *exchange, struct exchange_series *series, uint32_t number)
{
	struct arena *arena = outside_arena(exchange->outside);
	assert(number >= series->first_round);
	while (series->n_made <= number) {
		free_passed_rounds(exchange, series);
		struct exchange_round *round = exchange->free_rounds;
		if (round != NULL) {
			exchange->free_rounds = round->next_free;
		} else {
			round = arena_new(arena, struct exchange_round);
			round->values = arena_array(arena, struct sent_value, exchange->n_validators);
			round->heard = arena_array(arena, uint8_t, exchange->graph.n_links + 1);
			round->is_planned = arena_array(arena, bool, n_plans(exchange));
		}
		series->rounds = arena_grow(arena, series->rounds, sizeof(struct exchange_round *), series->n_made,
			series->n_made + 1, &series->capacity);
		series->rounds[series->n_made++] = round;
	}
	return series->rounds[number];
}

struct exchange_series *exchange_open(struct exchange *exchange, uint32_t subject, uint32_t n_rounds)
{
	struct arena *arena = outside_arena(exchange->outside);
	const size_t n = exchange->n_validators;
	struct exchange_series *series = exchange->free_series;
	assert(subject == exchange->n_series);
	if (series != NULL) {
		exchange->free_series = series->next_free;
		memset(series->members, 0, n * sizeof(*series->members));
		series->first_round = series->n_made = series->n_passed = 0;
	} else {
		series = arena_new(arena, struct exchange_series);
		series->rows = large_room(n * exchange->user.dims * sizeof(double), arena);
		series->claims = exchange->user.has_claims ? arena_array(arena, double, n * exchange->n_audiences) : NULL;
		series->members = arena_array(arena, struct exchange_member, n);
	}
	series->subject = subject;
	series->n_rounds = n_rounds;
	exchange->series = arena_grow(
		arena, exchange->series, sizeof(struct exchange_series *), subject, (size_t)subject + 1, &exchange->capacity);
	exchange->port->n_open++;
	return exchange->series[exchange->n_series++] = series;
}

void exchange_close(struct exchange *exchange, struct exchange_series *series)
{
	if (series->n_passed < exchange->n_validators) {
		return;
	}
	free_rounds_below(exchange, series, series->n_made);
	exchange->series[series->subject] = NULL;
	series->next_free = exchange->free_series;
	exchange->free_series = series;
	while (exchange->oldest < exchange->n_series && exchange->series[exchange->oldest] == NULL) {
		exchange->oldest++;
	}
}

double *exchange_lies(struct exchange *exchange, struct exchange_series *series, uint32_t round, uint32_t node)
{
	struct sent_value *value = &round_at(exchange, series, round)->values[node];
	assert(exchange->attacks[node]);
	if (value->lies == NULL) {
		value->lies = take_numbers(&exchange->free_lies, (size_t)exchange->n_audiences * exchange->user.dims,
			outside_arena(exchange->outside));
	}
	return value->lies;
}

/* --- Rounds --- */

static struct message *message_about(
	struct node *node, enum exchange_message kind, const struct exchange_series *series, uint32_t bytes)
{
	struct message *message = node_message(node, kind, CLASS_AGREEMENT, bytes);
	message->instance = series->subject;
	message->view = series->members[node->id].round;
	return message;
}

/* The run waits for the slower validators of an item that its client has accepted. */
static void finish_series(struct exchange *exchange, struct exchange_series *series, const struct node *node)
{
	const uint32_t n = exchange->n_validators;
	const bool was_open = series->n_passed < n;
	series->members[node->id].stage = MEMBER_DONE;
	while (series->n_passed < n &&
		(series->members[series->n_passed].stage == MEMBER_DONE || !exchange->port->nodes[series->n_passed].alive)) {
		series->n_passed++;
	}
	const bool is_last = was_open && series->n_passed == n;
	if (exchange->user.finished != NULL) {
		exchange->user.finished(exchange->user.context, series, node->id);
	}
	if (is_last) {
		exchange->port->n_open--;
		outside_hold(exchange->outside);
		outside_let_go(exchange->outside); /* ends the run if all items are accepted */
	}
}

static void enter_round(struct exchange *exchange, struct exchange_series *series, struct node *node)
{
	struct exchange_member *member = &series->members[node->id];
	if (member->round >= series->n_rounds) {
		node_log(node, "last round is over -> output");
		finish_series(exchange, series, node);
		return;
	}
	member->stage = MEMBER_COMPUTING;
	const sim_time step_ns = exchange->user.steps_ns == NULL ? exchange->user.step_ns
															 : exchange->user.steps_ns[node->id];
	if (step_ns > exchange->user.step_ns) { /* a step that is longer than the planned wait is no stall */
		outside_awaits(exchange->outside, sim_time_add(outside_now(exchange->outside), step_ns));
	}
	node_later(node, step_ns, message_about(node, EXCHANGE_READY, series, 0));
}

void exchange_begin(struct exchange *exchange, struct exchange_series *series, uint32_t node)
{
	if (exchange->port->nodes[node].alive && series->members[node].stage == MEMBER_IDLE) {
		enter_round(exchange, series, &exchange->port->nodes[node]);
	}
}

static uint32_t n_awaited(const struct exchange *exchange, const struct round_graph *graph, uint32_t node)
{
	const uint32_t n_peers = graph->of[node].n_senders;
	return exchange->settings->wait < n_peers ? (uint32_t)exchange->settings->wait : n_peers;
}

static void end_round(struct exchange *exchange, struct exchange_series *series, struct node *node, bool is_overdue)
{
	node_log(node, is_overdue ? "deadline -> mix the values at hand" : "enough values -> mix");
	mixing_apply(exchange, series, node->id, is_overdue);
	series->members[node->id].round++;
	series->members[node->id].stage = MEMBER_COMPUTING;
	if (exchange->user.mixed != NULL) {
		exchange->user.mixed(exchange->user.context, series, node->id);
	}
	enter_round(exchange, series, node);
}

static void end_round_if_complete(struct exchange *exchange, struct exchange_series *series, struct node *node)
{
	const struct exchange_member *member = &series->members[node->id];
	const struct exchange_round *round = member->stage == MEMBER_WAITING ? series->rounds[member->round] : NULL;
	if (round != NULL && round->values[node->id].n_heard == n_awaited(exchange, round->graph, node->id)) {
		end_round(exchange, series, node, false);
	}
}

/* The synchronous rule's deadlines count from the item's beginning. If they counted from the round's, a liar could let one
 * validator end a round early, which would then miss the next value of a validator that has waited. */
static sim_time time_to_deadline(const struct exchange *exchange, const struct exchange_member *member)
{
	const struct exchange_settings *settings = exchange->settings;
	if (!settings->is_dolev) {
		return settings->deadline_ns;
	}
	if (settings->rule == DOLEV_ASYNCHRONOUS) {
		return SIM_NEVER;
	}
	const sim_time passed_ns = outside_now(exchange->outside) - member->begun_ns;
	const sim_time allowed_ns = settings->deadline_ns * (member->round + 1);
	return allowed_ns > passed_ns ? allowed_ns - passed_ns : 0;
}

/* A value is lost if a fault has removed its link since the round's first value was sent. */
static void send_to_peers(
	const struct exchange *exchange, const struct round_graph *graph, struct node *node, struct message *message)
{
	if (graph->senders == NULL) {
		node_multicast(node, message);
		return;
	}
	const struct neighbourhood *around = &graph->of[node->id];
	uint32_t n = 0;
	for (uint32_t i = 0; i < around->n_receivers; i++) {
		if (node_reaches(node, around->receivers[i])) {
			exchange->receivers[n++] = around->receivers[i];
		}
	}
	node_send_many(node, exchange->receivers, n, message);
}

/* After a restart, a validator may send the same value again. */
static void send_value(struct exchange *exchange, struct exchange_series *series, struct node *node)
{
	const struct exchange_user *user = &exchange->user;
	struct exchange_member *member = &series->members[node->id];
	struct exchange_round *round = round_at(exchange, series, member->round);
	struct sent_value *value = &round->values[node->id];
	if (!exchange->graph.changes) {
		round->graph = &exchange->graph;
	} else if (round->graph == NULL) {
		round_graph_make(&round->own_graph, node, series->subject, member->round);
		round->graph = &round->own_graph;
	}
	if (value->row == NULL) {
		value->row = take_numbers(&exchange->free_rows, user->dims, outside_arena(exchange->outside));
		if (user->step != NULL) {
			user->step(user->context, series, node->id, value->row);
			mixing_trace(exchange, series, "trained model", node->id, node->id, value->row, false);
		} else {
			memcpy(value->row, series->rows + (size_t)node->id * user->dims, user->dims * sizeof(*value->row));
		}
		if (user->shown != NULL) {
			value->shown = take_numbers(&exchange->free_rows, user->dims, outside_arena(exchange->outside));
			memcpy(value->shown, user->shown + (size_t)node->id * user->dims, user->dims * sizeof(*value->shown));
		}
	}
	if (member->round == 0) {
		member->begun_ns = outside_now(exchange->outside);
	}
	member->stage = MEMBER_WAITING;
	if (exchange->settings->wait > 0 && round->graph->of[node->id].n_receivers > 0) {
		node_log(node, "new round -> send the value to the peers");
		send_to_peers(exchange, round->graph, node,
			message_about(node, EXCHANGE_VALUE, series, HEADER_BYTES + user->value_bytes));
	}
	if (node_ahead_ns(node) > 0) { /* a long transfer is no stall */
		outside_awaits(exchange->outside, sim_time_add(outside_now(exchange->outside), node_ahead_ns(node)));
	}
	const sim_time left_ns = time_to_deadline(exchange, member);
	if (left_ns != SIM_NEVER && value->n_heard < n_awaited(exchange, round->graph, node->id)) {
		series->members[node->id].waits_ns = left_ns;
		node_later(node, left_ns, message_about(node, EXCHANGE_DEADLINE, series, 0));
	}
	end_round_if_complete(exchange, series, node);
}

static void receive_value(
	struct exchange *exchange, struct exchange_series *series, struct node *node, const struct message *message)
{
	struct exchange_round *round = message->view < series->n_made ? series->rounds[message->view] : NULL;
	const bool was_sent = round != NULL && round->values[message->from].row != NULL;
	const size_t link = was_sent ? round_graph_link(round->graph, message->from, node->id) : SIZE_MAX;
	const bool is_old = message->view + 1 < series->members[node->id].round;
	if (is_old || link == SIZE_MAX || round->heard[link] != NOT_HEARD) {
		node_log(node, "value is old or repeated -> ignore");
	} else if (message->view < series->members[node->id].round) {
		node_log(node, "value is late");
		round->heard[link] = HEARD_LATE;
	} else if (round->values[node->id].n_heard < n_awaited(exchange, round->graph, node->id)) {
		round->heard[link] = HEARD_IN_TIME;
		round->values[node->id].n_heard++;
		end_round_if_complete(exchange, series, node);
	}
}

const struct timer_kind exchange_deadline = {"deadline", "protocol.deadline"};

/* A deadline returns once more at the same instant, so that the values which arrive with it are in time. */
static void handle_deadline(
	struct exchange *exchange, struct exchange_series *series, struct node *node, const struct message *message)
{
	if (message->extra != 0) {
		world_timer_expires(node->world, &exchange_deadline, series->members[node->id].waits_ns);
		end_round(exchange, series, node, true);
		world_timer_expires(node->world, &exchange_deadline, 0); /* later messages do not come from this deadline */
		return;
	}
	struct message *again = message_about(node, EXCHANGE_DEADLINE, series, 0);
	again->extra = 1;
	node_later(node, 0, again);
}

static void receive(struct exchange *exchange, struct node *node, const struct message *message)
{
	struct exchange_series *series = message->instance < exchange->n_series ? exchange->series[message->instance]
																			: NULL;
	if (series == NULL) {
		return;
	}
	const struct exchange_member *member = &series->members[node->id];
	const bool is_current = message->from == node->id && message->view == member->round;
	if (message->kind == EXCHANGE_VALUE) {
		receive_value(exchange, series, node, message);
	} else if (message->kind == EXCHANGE_READY && is_current && member->stage == MEMBER_COMPUTING) {
		send_value(exchange, series, node);
	} else if (message->kind == EXCHANGE_DEADLINE && is_current && member->stage == MEMBER_WAITING) {
		handle_deadline(exchange, series, node, message);
	}
}

/* The newest round of the validator and its peers, or of all validators if no peer is up. */
static uint32_t round_to_rejoin(
	const struct exchange *exchange, const struct exchange_series *series, const struct node *node)
{
	uint32_t round = series->members[node->id].round, n_peers;
	const uint32_t *peers = node_peers(node, &n_peers);
	bool has_live_peer = false;
	for (uint32_t i = 0; i < n_peers; i++) {
		round = series->members[peers[i]].round > round ? series->members[peers[i]].round : round;
		has_live_peer = has_live_peer || exchange->port->nodes[peers[i]].alive;
	}
	for (uint32_t i = 0; i < exchange->n_validators && !has_live_peer; i++) {
		round = series->members[i].round > round ? series->members[i].round : round;
	}
	return round;
}

/* A validator keeps its values through a crash, and loses the messages that arrive meanwhile. */
static void restart(struct exchange *exchange, struct node *node)
{
	for (size_t i = exchange->oldest; i < exchange->n_series; i++) {
		struct exchange_series *series = exchange->series[i];
		if (series == NULL || series->members[node->id].stage == MEMBER_DONE) {
			continue;
		}
		struct exchange_member *member = &series->members[node->id];
		if (series->n_passed > node->id) { /* the series waits for this validator again */
			exchange->port->n_open += series->n_passed == exchange->n_validators;
			series->n_passed = node->id;
		}
		if (member->round >= series->first_round && member->round < series->n_made) {
			mixing_choose_lies(exchange, series, member->round, node->id);
		}
		if (exchange->user.rejoins) {
			member->round = round_to_rejoin(exchange, series, node);
		}
		assert(series->first_round == 0 || member->round > series->first_round);
		enter_round(exchange, series, node);
	}
}

struct exchange *exchange_create(struct outside *outside, const struct exchange_user *user)
{
	struct arena *arena = outside_arena(outside);
	const uint32_t n = outside_n_validators(outside);
	struct exchange_port *port = outside->exchange;
	struct exchange *exchange = arena_new(arena, struct exchange);
	*exchange = (struct exchange){.outside = outside,
		.port = port,
		.settings = port->nodes[0].settings,
		.user = *user,
		.n_validators = n,
		.n_audiences = outside_adversary(outside)->n_audiences,
		.receivers = arena_array(arena, uint32_t, n),
		.attacks = arena_array(arena, bool, n)};
	round_graph_make(&exchange->graph, &port->nodes[0], 0, 0);
	for (uint32_t i = 0; i < n; i++) {
		exchange->attacks[i] = outside_attacks(outside, i);
	}
	port->exchange = exchange;
	port->receive = receive;
	port->restart = restart;
	mixing_start(exchange);
	guarantee_start(exchange);
	return exchange;
}

void exchange_remark(const struct exchange *exchange)
{
	const struct exchange_port *port = exchange->port;
	const struct exchange_settings *settings = exchange->settings;
	const bool may_wait_in_vain = port->n_open > 0 && node_may_miss(&port->nodes[0]);
	const bool has_remark = exchange->outside->has_notes;
	if (may_wait_in_vain && !settings->is_dolev && settings->deadline_ns == SIM_NEVER) {
		outside_add_note(exchange->outside, NOTE("no-deadline"));
	} else if (may_wait_in_vain && settings->is_dolev && settings->rule == DOLEV_ASYNCHRONOUS) {
		outside_add_note(exchange->outside, NOTE("too-few-values"));
	} else if (!has_remark && port->n_unmixed > exchange->n_without_senders && settings->wait > 0) {
		outside_add_note(exchange->outside, NOTE("unmixed"));
	}
	guarantee_remark(exchange);
}
