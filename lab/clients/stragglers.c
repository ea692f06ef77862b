/* See stragglers.h.
 *
 * The replies to a straggler's client are not simulated as messages. Instead, synod gives them a delay that a
 * healthy validator would rarely exceed, so that a weaker machine does not make the system faster.
 *
 * A straggler can still lower the latency if it is a Raft follower with a slow outbound link, or with a
 * `write_delay` that varies widely. Its client then accepts the leader's replies instead of waiting for it. */
#include "stragglers.h"

#include "attackers/conduct.h"
#include "environment.h"
#include "membership/membership.h"
#include "replicas/replicas.h"
#include "trace/critical_path.h"
#include "watch/members.h"
#include "watch/watch.h"

#include "base/facts.h"
#include "base/list_search.h"
#include "base/param_kind.h"
#include "base/sort_order.h"
#include "scenarios/machines.h"

/* The reply that completes those which a gateway needs, on its way. */
struct last_reply {
	struct reply_order order;
	struct outside *outside;
	struct path_reply path;
	uint64_t instance; /* the last one that the sender had finished; the reply may be about the next one */
	struct last_reply *next_free;
};

struct stragglers {
	bool *is_weaker;                 /* by voter: another voter's machine is better in some respect */
	const struct node_list **slowed; /* by fault; NULL: it makes no voter late */
	sim_time *ways_ns;               /* scratch, by voter */
	struct last_reply *free;
};

static struct stragglers *stragglers_of(const struct lab *lab)
{
	return environment_around(lab->environment)->stragglers;
}

/* Is the machine of validator a worse than that of b in any respect? */
static bool is_weaker(const struct scenario *scenario, uint32_t a, uint32_t b)
{
	if (scenario_cores_of(scenario, a) < scenario_cores_of(scenario, b) ||
		scenario_slowdown_of(scenario, a) > scenario_slowdown_of(scenario, b)) {
		return true;
	}
	if (scenario->nodes == NULL) {
		return false;
	}
	const struct node_costs *x = &scenario->nodes[a], *y = &scenario->nodes[b];
	return x->send_ns > y->send_ns || x->receive_ns > y->receive_ns || x->sign_ns > y->sign_ns ||
		x->verify_ns > y->verify_ns || x->mac_ns > y->mac_ns || x->aggregate_ns > y->aggregate_ns ||
		x->verify_aggregate_ns > y->verify_aggregate_ns || x->ns_per_byte > y->ns_per_byte ||
		x->receive_mb_ns > y->receive_mb_ns || x->execute_ns > y->execute_ns || x->code_mb_ns > y->code_mb_ns ||
		x->sign_client_ns > y->sign_client_ns || x->verify_client_ns > y->verify_client_ns;
}

/* Marks each of the first n validators whose machine is not the best in all respects. */
static bool *find_weaker(struct lab *lab, uint32_t n)
{
	uint32_t best = 0;
	for (uint32_t i = 1; i < n; i++) {
		best = is_weaker(lab->scenario, best, i) ? i : best;
	}
	bool has_rival = false;
	for (uint32_t i = 0; i < n; i++) {
		has_rival |= is_weaker(lab->scenario, best, i);
	}
	bool *weaker = arena_array(&lab->world.arena, bool, lab->world.n_validators);
	for (uint32_t i = 0; i < n; i++) {
		weaker[i] = has_rival || is_weaker(lab->scenario, i, best);
	}
	return weaker;
}

/* The validators that the fault slows down, if they may include one of the first n. A wrong clock delays no message. */
static const struct node_list *slowed_by(const struct plugin_value *fault, uint32_t n)
{
	const struct param *key = param_find(fault->plugin->params, "nodes");
	if (key == NULL || !plugin_declares(fault, "makes validators late") || plugin_declares(fault, "changes clocks")) {
		return NULL;
	}
	const struct node_list *nodes = (const void *)((const char *)fault->settings + key->offset);
	return nodes->n == 0 || nodes->nodes[0] < n ? nodes : NULL;
}

bool stragglers_may_be_among(const struct scenario *scenario, uint32_t n)
{
	bool may = false;
	for (uint32_t i = 1; i < n && !may; i++) {
		may = is_weaker(scenario, i, 0) || is_weaker(scenario, 0, i);
	}
	for (size_t i = 0; i < scenario->faults.n; i++) {
		may |= slowed_by(&scenario->faults.values[i], n) != NULL;
	}
	return may;
}

void stragglers_start(struct lab *lab)
{
	const struct scenario *scenario = lab->scenario;
	/* Without a final common log, the results of other validators may differ from those of the gateway's own. */
	if (!lab->protocol->ordered || lab->replicas->revocable ||
		!stragglers_may_be_among(scenario, lab->n_fixed_voters)) {
		return;
	}
	struct stragglers *stragglers = arena_new(&lab->world.arena, struct stragglers);
	stragglers->is_weaker = find_weaker(lab, lab->n_fixed_voters);
	stragglers->slowed = arena_array(&lab->world.arena, const struct node_list *, scenario->faults.n);
	for (size_t i = 0; i < scenario->faults.n; i++) {
		stragglers->slowed[i] = slowed_by(&scenario->faults.values[i], lab->n_fixed_voters);
	}
	stragglers->ways_ns = arena_array(&lab->world.arena, sim_time, lab->n_fixed_voters);
	environment_around(lab->environment)->stragglers = stragglers;
	lab->environment->may_have_stragglers = true;
	if (lab->treasury != NULL) {
		lab->treasury->may_have_stragglers = true;
	}
}

/* A list without numbers names the leader, which may be any validator. */
static bool may_include(const struct node_list *nodes, uint32_t validator)
{
	return nodes->n == 0 || numbers_have(nodes->nodes, nodes->n, validator);
}

/* `or_later`: a fault that has not acted yet counts too. */
static bool may_straggle(const struct lab *lab, uint32_t validator, bool or_later)
{
	const struct stragglers *stragglers = stragglers_of(lab);
	if (stragglers == NULL) {
		return false;
	}
	assert(validator < lab->world.n_validators);
	bool may = stragglers->is_weaker[validator];
	for (size_t i = 0; i < lab->scenario->faults.n && !may; i++) {
		may = stragglers->slowed[i] != NULL && (or_later || lab->world.faults_acted[i]) &&
			may_include(stragglers->slowed[i], validator);
	}
	return may;
}

bool stragglers_may_include(const struct outside *outside, uint32_t validator)
{
	return may_straggle(outside->host, validator, false);
}

bool stragglers_get_replies(const struct outside *outside, uint32_t validator)
{
	return may_straggle(outside->host, validator, true);
}

/* Returns the longest delay that the replies for a gateway need under the faults in force. A gateway shares the links of its
 * validator, and waits for the leader or for the f + 1 voters with the fastest links. O(n log n) under faults of links. */
static sim_time way_to_ns(const struct lab *lab, uint32_t to)
{
	const struct stragglers *stragglers = stragglers_of(lab);
	const sim_time plain_ns = lab->environment->longest_delay_ns;
	const uint32_t leader = lab->watch->leader;
	if (!lab->protocol->byzantine && leader != NODE_NONE && leader != to) {
		return world_slowed_way_ns(&lab->world, leader, to, plain_ns);
	}
	uint32_t n = 0;
	for (uint32_t from = 0; from < lab->n_fixed_voters; from++) {
		if (from != to && lab->world.nodes[from].alive) {
			stragglers->ways_ns[n++] = world_slowed_way_ns(&lab->world, from, to, plain_ns);
		}
	}
	if (n == 0) {
		return plain_ns;
	}
	sort_stable(stragglers->ways_ns, n, sizeof(sim_time), order_integers);
	const uint32_t n_needed = lab->protocol->byzantine ? current_faulty(lab) + 1 : 1;
	return stragglers->ways_ns[(n_needed < n ? n_needed : n) - 1];
}

/* Returns true if the messages of `from` reach a third voter in less than `way_ns`. */
static bool has_faster_link(const struct lab *lab, uint32_t from, sim_time way_ns)
{
	bool has = false;
	for (uint32_t to = 0; to < lab->n_fixed_voters && !has; to++) {
		has = to != from && world_slowed_way_ns(&lab->world, from, to, lab->environment->longest_delay_ns) < way_ns;
	}
	return has;
}

/* Returns how much later than the others a validator may learn a result although its machine keeps up. This is at least
 * `least_ns`, and more if a voter's messages are slower to this validator than to others. A voter whose messages are slow to
 * everybody does not count, since the others have either waited for it too, or have not needed it. */
static sim_time usual_lag_ns(const struct lab *lab, uint32_t to, sim_time least_ns)
{
	sim_time lag_ns = least_ns;
	for (uint32_t from = 0; from < lab->n_fixed_voters; from++) {
		const sim_time way_ns = world_slowed_way_ns(&lab->world, from, to, lab->environment->longest_delay_ns);
		if (from != to && way_ns > lag_ns && way_ns != SIM_NEVER && has_faster_link(lab, from, way_ns)) {
			lag_ns = way_ns;
		}
	}
	return lag_ns;
}

/* A validator that keeps up learns a result within one delay of the others, and the reply takes another one. */
static sim_time margin_ns(const struct lab *lab, uint32_t validator)
{
	const struct stragglers *stragglers = stragglers_of(lab);
	if (stragglers == NULL || lab->world.shapers == NULL) {
		return sim_time_add(lab->environment->longest_delay_ns, lab->environment->longest_delay_ns);
	}
	const sim_time way_ns = way_to_ns(lab, validator);
	return sim_time_add(usual_lag_ns(lab, validator, way_ns), way_ns);
}

/* Returns true if the gateway's own validator is reachable, but may not yet have executed what the reply is about. */
static bool is_awaited(const struct lab *lab, const struct last_reply *reply)
{
	const uint32_t to = reply->order.to;
	return lab->world.nodes[to].alive && !world_is_cut(&lab->world, reply->order.from, to) &&
		replica_of(lab, to)->applied <= reply->instance;
}

/* A gateway takes replies only once a fault has made its validator late. If the fault has not begun, it may still begin before
 * this validator has the result. The reply is then offered again, after a wait that doubles each time. */
static void on_reply(struct world *world, void *context, uint64_t wait_ns)
{
	struct last_reply *arrived = context;
	const struct last_reply reply = *arrived;
	struct lab *lab = world->host;
	world->events--; /* it is no message, and must not count against `stop.events` */
	const bool is_taken = may_straggle(lab, reply.order.to, false);
	if (!is_taken && is_awaited(lab, &reply)) {
		const sim_time next_ns = sim_time_add((sim_time)wait_ns, (sim_time)wait_ns);
		world_call_at(world, sim_time_add(world->now, (sim_time)wait_ns), on_reply, arrived, (uint64_t)next_ns);
		return;
	}
	arrived->next_free = stragglers_of(lab)->free;
	stragglers_of(lab)->free = arrived;
	if (is_taken) {
		paths_set_reply(trace_paths(lab), reply.path);
		reply.order.done(reply.outside, reply.outside->state, reply.order.from, reply.order.what);
		paths_set_reply(trace_paths(lab), (struct path_reply){0});
	}
}

static sim_time after_queue_of(const struct world *world, uint32_t validator)
{
	sim_time queued_until;
	FROM_TRAFFIC(world, validator, queued_until, world->nodes[validator].traffic->egress_until);
	return queued_until > world->now ? queued_until : world->now;
}

/* A leader that is busy sending may announce a result only with its next proposal, and even a validator that keeps up must
 * wait for that. If the gateway's validator does not have the result yet, the reply therefore also waits for the messages
 * that the leader has queued by now. */
static void follow_leader(struct world *world, void *context, uint64_t margin)
{
	const struct last_reply *reply = context;
	const struct lab *lab = world->host;
	const uint32_t leader = lab->watch->leader;
	if (leader == NODE_NONE || leader == reply->order.to || after_queue_of(world, leader) == world->now ||
		!is_awaited(lab, reply)) {
		on_reply(world, context, margin);
		return;
	}
	world->events--;
	world_call_at(world, sim_time_add(after_queue_of(world, leader), (sim_time)margin), on_reply, context, margin);
}

/* A reply leaves after the messages that its sender has queued. This function runs just after the sender's step, so that these
 * include the messages that announce the result to the other validators. */
static void send_reply(struct world *world, void *context, uint64_t unused)
{
	const struct last_reply *reply = context;
	world->events--;
	const sim_time leaves_at = after_queue_of(world, reply->order.from);
	const sim_time wait_ns = margin_ns(world->host, reply->order.to);
	world_call_at(world, sim_time_add(leaves_at, wait_ns), follow_leader, context, (uint64_t)sim_time_add(wait_ns, 1));
}

/* A client believes f + 1 validators. If validators can only crash, the leader answers it. */
static bool is_convincing(const struct lab *lab, uint32_t from, uint32_t n_replies)
{
	if (lab->protocol->byzantine) {
		return n_replies == current_faulty(lab) + 1;
	}
	return lab->watch->leader == NODE_NONE ? n_replies == 1 : from == lab->watch->leader;
}

bool stragglers_count_reply(struct outside *outside, uint32_t *n_replies, struct reply_order order)
{
	struct lab *lab = outside->host;
	assert(order.from != order.to);
	if (!stragglers_get_replies(outside, order.to) || conduct_lies(lab, order.from) ||
		world_is_cut(&lab->world, order.from, order.to) || !is_convincing(lab, order.from, ++*n_replies)) {
		return false;
	}
	struct stragglers *stragglers = stragglers_of(lab);
	struct last_reply *reply = stragglers->free;
	if (reply == NULL) {
		reply = arena_new(&lab->world.arena, struct last_reply);
	}
	stragglers->free = reply->next_free;
	*reply = (struct last_reply){.order = order, .outside = outside, .instance = replica_of(lab, order.from)->applied};
	if (trace_paths(lab) != NULL) {
		reply->path = (struct path_reply){true, lab->world.now, paths_present_cause(trace_paths(lab)).moment};
	}
	world_call_at(&lab->world, lab->world.now + 1, send_reply, reply, 0);
	return true;
}

bool stragglers_lags(const struct lab *lab, uint32_t validator)
{
	const uint64_t next = replica_of(lab, validator)->applied + 1;
	if (next < lab->watch->first_instance || next >= lab->watch->n_instances) {
		return next < lab->watch->first_instance;
	}
	const struct instance_record *record = watch_instance(lab->world.host, next);
	return record->committed && lab->world.now - record->committed_at > margin_ns(lab, validator);
}

uint32_t stragglers_avoid(const struct outside *outside, uint32_t validator)
{
	const struct lab *lab = outside->host;
	if (!stragglers_may_include(outside, validator) || !is_live_member(lab, validator) ||
		!stragglers_lags(lab, validator)) {
		return validator;
	}
	for (uint32_t i = 1; i < lab->n_fixed_voters; i++) {
		const uint32_t other = (validator + i) % lab->n_fixed_voters;
		if (conduct_is_ready(lab, other) && !stragglers_lags(lab, other) &&
			!world_is_cut(&lab->world, other, validator)) {
			return other;
		}
	}
	return validator;
}
