/* Finds the critical path of an item: from its acceptance back to its arrival, along the event that came last. */
#include "base/memory.h"
#include "clients/item_arrivals.h"
#include "mempool/mempool.h"
#include "sim/exchange.h"
#include "watch/watch.h"
#include "workloads/outside.h"
#include "workloads/prediction.h"
#include "critical_path.h"

struct walk {
	struct paths *paths;
	uint32_t item;
	sim_time arrived;
	uint32_t at;       /* the current moment */
	uint64_t instance; /* that contains the answer; 0: none */
	bool over;
	/* Once the walk has reached a command that the workload has submitted, all earlier time belongs to one part. The walk
	 * continues only to find the timers in it. */
	bool is_in_workload;
	enum path_part workload_part;
};

/* The item's latest transaction, from 1 on; 0: it has none. */
static uint32_t first_asked(const struct walk *walk)
{
	return walk->item < walk->paths->n_items ? walk->paths->items[walk->item] : 0;
}

static const struct moment *current(const struct walk *walk)
{
	return &walk->paths->moments[walk->at];
}

/* Is the current moment an action of the mempool, and not of the protocol? */
static bool is_at_worker(const struct walk *walk)
{
	const struct moment *moment = current(walk);
	return walk->paths->lab->mempool != NULL &&
		(mempool_has_kind(moment->kind) || moment->timer == mempool_close_timer ||
			moment->timer == mempool_retry_timer);
}

/* The timer that has led to this moment, directly or through messages, and has expired after `since_ns`. NULL: none. */
static const struct timer_kind *timer_behind(const struct paths *paths, uint32_t moment_i, sim_time since_ns)
{
	const struct moment *moment = &paths->moments[moment_i];
	while (moment->at_ns > since_ns && moment->cause > 0) {
		moment = &paths->moments[moment->cause - 1];
	}
	return moment->at_ns > since_ns && moment->trigger == TRIGGER_TIMER ? moment->declared : NULL;
}

static const char earlier_steps[] = "earlier steps of the workload";

static void add_timed_step(struct walk *walk, struct path_step step)
{
	struct paths *paths = walk->paths;
	step.from_ns = step.from_ns < walk->arrived ? walk->arrived : step.from_ns;
	step.node = current(walk)->node;
	if (step.from_ns >= step.until_ns) {
		return;
	}
	if (walk->is_in_workload) {
		step.part = walk->workload_part;
		step.peer = NODE_NONE;
		step.what = step.timer != NULL ? step.timer->name : earlier_steps;
	}
	struct path_step *next = paths->n_steps == 0 ? NULL : &paths->steps[paths->n_steps - 1];
	if (walk->is_in_workload && next != NULL && next->part == step.part && next->what == step.what &&
		next->timer == step.timer) {
		next->from_ns = step.from_ns;
		return;
	}
	paths->steps = memory_grow(paths->steps, sizeof(*paths->steps), paths->n_steps + 1, &paths->steps_capacity);
	paths->steps[paths->n_steps++] = step;
}

/* Adds the step that ends at the current moment. Steps are found last first, and none begins before the item's
 * arrival. */
static void add_step(
	struct walk *walk, sim_time from_ns, sim_time until_ns, enum path_part part, uint32_t peer, const char *what)
{
	const bool is_wait = peer == NODE_NONE && part != PATH_STORAGE;
	const struct timer_kind *timer = is_wait ? timer_behind(walk->paths, walk->at, from_ns) : NULL;
	add_timed_step(walk,
		(struct path_step){
			.from_ns = from_ns, .until_ns = until_ns, .part = part, .peer = peer, .what = what, .timer = timer});
}

/* A step that is named after its timer. */
static void add_timer_step(
	struct walk *walk, sim_time from_ns, sim_time until_ns, enum path_part part, const struct timer_kind *timer)
{
	add_timed_step(walk,
		(struct path_step){.from_ns = from_ns,
			.until_ns = until_ns,
			.part = part,
			.peer = NODE_NONE,
			.what = timer->name,
			.timer = timer});
}

static void go_back(struct walk *walk, uint32_t moment)
{
	walk->at = moment;
	walk->over = walk->over || current(walk)->at_ns <= walk->arrived;
}

static void end(struct walk *walk, enum path_part part, const char *what)
{
	add_step(walk, walk->arrived, current(walk)->at_ns, part, NODE_NONE, what);
	walk->over = true;
}

/* The instance with the answer: the last instance with a transaction of the item that the accepting validator
 * has executed or, at other nodes, the last of all. */
static uint64_t instance_of(const struct walk *walk)
{
	const struct paths *paths = walk->paths;
	const struct node_history *party = &paths->parties[current(walk)->node];
	uint64_t last = 0, last_now = 0;
	size_t n_executions = party->n_executions;
	while (n_executions > 0 && party->executions[n_executions - 1].committed > walk->at) {
		n_executions--; /* the validator has gone on while it scored the item */
	}
	for (uint32_t t = first_asked(walk); t > 0; t = paths->transactions[t - 1].next) {
		uint64_t instance = paths->transactions[t - 1].instance;
		last = instance > last ? instance : last;
		for (size_t i = n_executions; i-- > 0 && party->executions[i].executed == walk->at + 1;) {
			last_now = instance == party->executions[i].instance && instance > last_now ? instance : last_now;
		}
	}
	return last_now > 0 ? last_now : last;
}

/* Goes back to the commit of the instance at this node, if there is one. The time after the commit was spent
 * waiting for earlier instances. */
static bool back_to_commit(struct walk *walk)
{
	const struct paths *paths = walk->paths;
	const struct node_history *party = &paths->parties[current(walk)->node];
	for (size_t i = party->n_executions; i-- > 0 && !walk->is_in_workload;) {
		const struct execution *done = &party->executions[i];
		if (paths->moments[done->committed].at_ns < walk->arrived) {
			break;
		}
		if (done->instance == walk->instance && done->committed < walk->at) {
			const char *what = is_at_worker(walk) ? "missing batch" : "";
			add_step(walk, paths->moments[done->committed].at_ns, current(walk)->at_ns, PATH_ORDER, NODE_NONE, what);
			go_back(walk, done->committed);
			return true;
		}
	}
	return false;
}

/* The moment from which on the node has kept its requests. */
static uint32_t remembers_since(const struct walk *walk)
{
	const struct node_history *party = &walk->paths->parties[current(walk)->node];
	for (size_t i = party->n_forgot_at; i-- > 0;) {
		if (party->forgot_at[i] <= walk->at) {
			return party->forgot_at[i];
		}
	}
	return 0;
}

/* Finds the moment at which the node received the last of the item's requests that it knows. `proposed`: only
 * considers requests that it proposes now. `pooled`: arrivals at its mempool count, and not those at its protocol. If a request arrived repeatedly, its first arrival counts. */
static bool last_request(const struct walk *walk, bool proposed, bool pooled, uint32_t *moment)
{
	const struct paths *paths = walk->paths;
	const struct node_history *party = &paths->parties[current(walk)->node];
	uint32_t since = remembers_since(walk), last = 0;
	for (size_t i = party->n_requests; i-- > 0;) {
		const struct known_request *heard = &party->requests[i];
		if (heard->moment < since || paths->moments[heard->moment].at_ns < walk->arrived) {
			break;
		}
		struct known_transaction *it = &paths->transactions[heard->transaction];
		if (heard->kept && heard->pooled == pooled && heard->moment <= walk->at && it->item == walk->item &&
			(!proposed || it->proposed == walk->at + 1)) {
			it->heard = heard->moment + 1;
		}
	}
	for (uint32_t t = first_asked(walk); t > 0; t = paths->transactions[t - 1].next) {
		struct known_transaction *it = &paths->transactions[t - 1];
		last = it->heard > last ? it->heard : last;
		it->heard = 0;
	}
	*moment = last - 1;
	return last > 0;
}

/* Goes back to the node's previous action for the item: it proposed or received it. */
static bool back_to_last_known(struct walk *walk, enum path_part part, const char *what)
{
	const struct paths *paths = walk->paths;
	uint32_t moment = 0;
	bool known = last_request(walk, false, is_at_worker(walk), &moment) && moment < walk->at;
	for (uint32_t t = first_asked(walk); t > 0; t = paths->transactions[t - 1].next) {
		uint32_t proposed = paths->transactions[t - 1].proposed;
		if (proposed > 0 && proposed - 1 < walk->at && paths->moments[proposed - 1].node == current(walk)->node &&
			(!known || proposed - 1 > moment)) {
			moment = proposed - 1;
			known = true;
		}
	}
	if (known) {
		add_step(walk, paths->moments[moment].at_ns, current(walk)->at_ns, part, NODE_NONE, what);
		go_back(walk, moment);
	}
	return known;
}

/* Goes back from a proposal to the request's arrival at this node: the time between was spent on batching, or before
 * the node led. */
static bool back_to_request(struct walk *walk)
{
	uint32_t moment;
	if (!last_request(walk, true, false, &moment) || moment == walk->at) {
		return false;
	}
	const struct node_history *party = &walk->paths->parties[current(walk)->node];
	sim_time known = walk->paths->moments[moment].at_ns, led = known;
	uint32_t led_i = moment;
	for (size_t i = 0; i < party->n_led; i++) {
		sim_time at = walk->paths->moments[party->led[i]].at_ns;
		if (party->led[i] <= walk->at && at > led) {
			led = at;
			led_i = party->led[i];
		}
	}
	add_step(walk, led, current(walk)->at_ns, PATH_BATCHING, NODE_NONE, "");
	walk->at = led_i;
	add_step(walk, known, led, PATH_LEADER, NODE_NONE, "");
	go_back(walk, moment);
	return true;
}

/* Goes back from a message between primaries to the quorum of the item's batch. Their rounds go on without the item, so their
 * messages do not lead to it. */
static bool back_to_batch(struct walk *walk)
{
	const struct paths *paths = walk->paths;
	if (!is_at_worker(walk) || current(walk)->kind < MEMPOOL_HEADER) {
		return false;
	}
	uint32_t last = 0;
	for (uint32_t t = first_asked(walk); t > 0; t = paths->transactions[t - 1].next) {
		uint32_t certified = paths->transactions[t - 1].certified;
		last = certified <= walk->at && certified > last ? certified : last;
	}
	if (last > 0) {
		add_timer_step(walk, paths->moments[last - 1].at_ns, current(walk)->at_ns, PATH_BATCHING,
			&mempool_timers[MEMPOOL_HEADER_DELAY]);
		go_back(walk, last - 1);
	}
	return last > 0;
}

static void back_to_sender(struct walk *walk)
{
	const struct moment *moment = current(walk);
	const struct paths *paths = walk->paths;
	const struct moment *sender = &paths->moments[moment->cause - 1];
	const char *what = trace_message_name(paths->lab->protocol, moment->kind);
	sim_time from = sender->at_ns < walk->arrived ? walk->arrived : sender->at_ns;
	sim_time way = world_way_ns(&paths->lab->world, sender->node, moment->node, moment->number);
	way = way > moment->at_ns - from ? moment->at_ns - from : way;
	bool vote = moment->role == ROLE_VOTE || moment->role == ROLE_CERTIFICATE;
	add_step(walk, from + way, moment->at_ns, PATH_QUEUE, sender->node, what);
	add_step(walk, from, from + way, vote ? PATH_QUORUM : PATH_PROPAGATION, sender->node, what);
	go_back(walk, moment->cause - 1);
}

static bool submits_item(const struct walk *walk)
{
	const struct paths *paths = walk->paths;
	for (uint32_t t = first_asked(walk); t > 0; t = paths->transactions[t - 1].next) {
		if (paths->transactions[t - 1].submitted == walk->at + 1) {
			return true;
		}
	}
	return false;
}

/* The cause of a command that the node has submitted at this moment, and that is for the item if `is_own`. O(log commands). */
static struct workload_cause cause_of_command(const struct walk *walk, bool is_own)
{
	const struct caused_command *commands = walk->paths->workload.commands;
	const size_t n_commands = walk->paths->workload.n_commands;
	size_t first = 0;
	for (size_t end_i = n_commands; first < end_i;) {
		const size_t middle = first + (end_i - first) / 2;
		if (commands[middle].at_ns < current(walk)->at_ns) {
			first = middle + 1;
		} else {
			end_i = middle;
		}
	}
	for (size_t i = first; i < n_commands && commands[i].at_ns == current(walk)->at_ns; i++) {
		if (commands[i].sender == current(walk)->node && (!is_own || commands[i].item == walk->item)) {
			return commands[i].cause;
		}
	}
	return (struct workload_cause){0};
}

/* The latest earlier moment in which a command was submitted for the item, from 1 on; 0: none. */
static uint32_t last_submission(const struct walk *walk)
{
	const struct known_transaction *transactions = walk->paths->transactions;
	uint32_t t = first_asked(walk);
	while (t > 0 && transactions[t - 1].submitted > walk->at) {
		t = transactions[t - 1].next;
	}
	return t == 0 ? 0 : transactions[t - 1].submitted;
}

/* The workload has caused the current moment. Goes back through the timers that have set each other, such as a
 * computation and an upload, to the event before them. A timer that repeats itself makes one step. If it serves all items,
 * as an epoch does, the item has waited for it only since its own last command. */
static void back_through_workload(struct walk *walk)
{
	const struct paths *paths = walk->paths;
	const bool is_own = submits_item(walk);
	const enum path_part part = is_own ? PATH_CLIENT : PATH_ORDER;
	struct workload_cause cause = cause_of_command(walk, is_own);
	const uint32_t last = is_own || cause.wait == 0 ? 0 : last_submission(walk);
	const sim_time since_ns = last == 0 ? walk->arrived : paths->moments[last - 1].at_ns;
	sim_time until_ns = current(walk)->at_ns;
	while (cause.wait > 0 && until_ns > since_ns) {
		const struct workload_wait *wait = &paths->workload.waits[cause.wait - 1];
		while (wait->cause.wait > 0 && wait->set_ns > since_ns &&
			paths->workload.waits[wait->cause.wait - 1].timer == wait->timer) {
			wait = &paths->workload.waits[wait->cause.wait - 1];
		}
		const sim_time from_ns = wait->set_ns > since_ns ? wait->set_ns : since_ns;
		add_timer_step(walk, from_ns, until_ns, part, wait->timer);
		until_ns = from_ns;
		cause = wait->cause;
	}
	const uint32_t earlier = until_ns == since_ns ? last : cause.moment;
	if (earlier == 0 || earlier > walk->at || until_ns <= walk->arrived) {
		const struct predictor_common *predictor = paths->lab->scenario->predictor.settings;
		const bool predicts = is_own && predictor != NULL && predictor->cost_ns > 0;
		add_step(walk, walk->arrived, until_ns, part, NODE_NONE, predicts ? "predicts, or waits for a core" : "");
		walk->over = true;
		return;
	}
	assert(paths->moments[earlier - 1].at_ns == until_ns);
	if (!walk->is_in_workload) {
		walk->is_in_workload = true;
		walk->workload_part = part;
	}
	go_back(walk, earlier - 1);
}

/* Was the node triggered by a request for another item? */
static bool is_for_other_item(const struct walk *walk)
{
	const struct moment *moment = current(walk);
	const struct node_history *party = &walk->paths->parties[moment->node];
	bool any = false;
	for (size_t i = party->n_requests; i-- > 0 && party->requests[i].moment >= walk->at;) {
		if (party->requests[i].moment != walk->at) {
			continue;
		}
		if (walk->paths->transactions[party->requests[i].transaction].item == walk->item) {
			return false;
		}
		any = true;
	}
	return any;
}

/* A gateway's timer belongs to its validator. */
static enum path_part timeout_of(const struct moment *moment)
{
	if (moment->timer == mempool_close_timer) {
		return PATH_BATCHING;
	}
	return moment->timer == trace_client_timeout ? PATH_CLIENT : PATH_TIMEOUT;
}

static void step_back(struct walk *walk)
{
	const struct moment *moment = current(walk);
	bool validator = moment->node < walk->paths->lab->world.n_validators;
	bool has_waited = moment->trigger == TRIGGER_TIMER && moment->cause == 0;
	if (validator &&
		(back_to_commit(walk) || back_to_request(walk) || back_to_batch(walk) ||
			(!walk->is_in_workload && is_for_other_item(walk) &&
				back_to_last_known(walk, PATH_BATCHING, is_at_worker(walk) ? "mempool size" : "")) ||
			(has_waited && back_to_last_known(walk, timeout_of(moment), moment->timer)))) {
		return;
	}
	if (has_waited) {
		end(walk, timeout_of(moment), moment->timer);
	} else if (moment->trigger == TRIGGER_TIMER) {
		go_back(walk, moment->cause - 1);
	} else if (moment->cause == 0) {
		back_through_workload(walk);
	} else if (walk->paths->lab->environment->exchange != NULL && moment->kind == EXCHANGE_DEADLINE) {
		add_timer_step(
			walk, walk->paths->moments[moment->cause - 1].at_ns, moment->at_ns, PATH_STORAGE, &exchange_deadline);
		go_back(walk, moment->cause - 1);
	} else if (moment->trigger == TRIGGER_SELF) {
		add_step(walk, walk->paths->moments[moment->cause - 1].at_ns, moment->at_ns, PATH_STORAGE, NODE_NONE,
			trace_message_name(walk->paths->lab->protocol, moment->kind));
		go_back(walk, moment->cause - 1);
	} else {
		back_to_sender(walk);
	}
}

static void walk_back_to(struct walk *walk, sim_time until_ns)
{
	walk->arrived = until_ns;
	walk->is_in_workload = false;
	walk->over = current(walk)->at_ns <= until_ns;
	while (!walk->over) {
		step_back(walk);
	}
}

/* Finds the moment in which the item's block was made, if the block got its instance only later, as in a DAG. */
static bool find_placed_block(const struct walk *walk, uint32_t *moment)
{
	const struct paths *paths = walk->paths;
	for (uint32_t t = first_asked(walk); t > 0; t = paths->transactions[t - 1].next) {
		if (paths->transactions[t - 1].proposed > 0) {
			return false;
		}
	}
	const struct instance_record *record = walk->instance > 0 ? watch_instance(paths->lab, walk->instance) : NULL;
	if (record == NULL || record->proposed_at < walk->arrived) {
		return false;
	}
	for (uint32_t i = walk->at + 1; i-- > 0 && paths->moments[i].at_ns >= record->proposed_at;) {
		if (paths->moments[i].at_ns == record->proposed_at && paths->moments[i].node == record->proposer) {
			*moment = i;
			return true;
		}
	}
	return false;
}

/* The last messages of later rounds need not lead to the item's block, so the walk follows them only to the block's time. */
static void walk_back_through_block(struct walk *walk, uint32_t block)
{
	sim_time arrived = walk->arrived;
	walk_back_to(walk, walk->paths->moments[block].at_ns);
	walk->arrived = arrived;
	walk->is_in_workload = false;
	walk->at = block;
	uint32_t request;
	if (last_request(walk, false, false, &request)) {
		add_step(walk, walk->paths->moments[request].at_ns, current(walk)->at_ns, PATH_BATCHING, NODE_NONE, "");
		walk->at = request;
	}
	walk_back_to(walk, arrived);
}

/* Goes back from the acceptance to the moment in which the validator closed the item, if its rules or its reply to
 * another gateway take time. */
static void back_to_closing(struct walk *walk)
{
	const struct node_history *party = &walk->paths->parties[current(walk)->node];
	const struct path_reply *reply = &walk->paths->reply;
	uint32_t closed = walk->item < party->n_closed_in ? party->closed_in[walk->item] : 0;
	const sim_time known_ns = reply->has_arrived ? reply->sent_ns : current(walk)->at_ns;
	if (reply->has_arrived) {
		add_step(walk, known_ns, current(walk)->at_ns, PATH_PROPAGATION, NODE_NONE,
			"replies to the client, whose own validator lags");
		closed = closed > 0 ? closed : reply->moment;
	}
	if (closed > 0) {
		add_timed_step(walk,
			(struct path_step){.from_ns = walk->paths->moments[closed - 1].at_ns,
				.until_ns = known_ns,
				.part = PATH_SCORING,
				.peer = NODE_NONE,
				.what = "scores and aggregates"});
		walk->at = closed - 1;
	}
}

void path_find(struct paths *paths, uint32_t item)
{
	struct walk walk = {
		.paths = paths, .item = item, .arrived = item_of(paths->lab, item)->arrived, .at = paths->now - 1};
	paths->n_steps = 0;
	back_to_closing(&walk);
	walk.instance = instance_of(&walk);
	uint32_t block;
	if (find_placed_block(&walk, &block)) {
		walk_back_through_block(&walk, block);
	} else {
		walk_back_to(&walk, walk.arrived);
	}
	for (size_t i = 0; i < paths->n_steps / 2; i++) {
		struct path_step kept = paths->steps[i];
		paths->steps[i] = paths->steps[paths->n_steps - 1 - i];
		paths->steps[paths->n_steps - 1 - i] = kept;
	}
}
