/* Takes the reports and questions of the seats. The upper protocol's decisions become entries, and a validator executes the
 * entries that its group has ordered. No function here enters a protocol, since one of them is in the middle of a step. */
#include "groups_inner.h"

#include "replicas/replicas.h"

#include <string.h>

#define ENTRY_HEADER_BYTES 16 /* the instance and the view of the decision */

static void number_set_add(struct number_set *set, struct arena *arena, uint64_t i)
{
	if (i / 64 >= set->capacity) {
		const size_t n_words = set->capacity;
		set->words = arena_grow(arena, set->words, sizeof(*set->words), n_words, i / 64 + 1, &set->capacity);
		memset(set->words + n_words, 0, (set->capacity - n_words) * sizeof(*set->words));
	}
	set->words[i / 64] |= UINT64_C(1) << i % 64;
}

void groups_describe_entry(transaction_id entry, char *out, size_t size)
{
	static const char *const words[ENTRY_SORTS] = {"decision", "forged decision", "probe"};
	snprintf(out, size, "%s %u", words[entry % ENTRY_SORTS], entry / ENTRY_SORTS);
}

/* --- Questions about transactions. Validators and upper seats ask about requests, and inner seats about entries. --- */

uint32_t entry_bytes(const struct node *seat, transaction_id entry)
{
	if (entry % ENTRY_SORTS == ENTRY_PROBE) {
		return ENTRY_HEADER_BYTES;
	}
	const struct groups *groups = groups_of(seat);
	const struct mandate *mandate = &member_of(seat)->group->mandate;
	const uint32_t n_shown = groups->aggregates ? groups->n_signatures > 0 : groups->n_signatures;
	assert(entry / ENTRY_SORTS <= mandate->n_decisions);
	return ENTRY_HEADER_BYTES + n_shown * node_signature_bytes(seat) +
		mandate->decisions[entry / ENTRY_SORTS].batch->size_bytes;
}

static uint32_t transaction_bytes(const struct node *node, transaction_id id)
{
	return is_inner_seat(node) ? entry_bytes(node, id) : groups_of(node)->below.transaction_bytes(node_real(node), id);
}

static bool executed(const struct node *node, transaction_id id)
{
	if (node->seating == nullptr) {
		return groups_of(node)->below.executed(node, id);
	}
	const struct group_member *member = member_of(node);
	return is_inner_seat(node) ? has_ordered(member, id / ENTRY_SORTS, id % ENTRY_SORTS)
							   : number_set_has(&member->group->mandate.decided, id);
}

static bool submitted(const struct node *node, transaction_id id)
{
	if (!is_inner_seat(node)) {
		return groups_of(node)->below.submitted(node_real(node), id);
	}
	const uint64_t k = id / ENTRY_SORTS;
	return id % ENTRY_SORTS == ENTRY_PROBE || (k > 0 && k <= member_of(node)->group->mandate.n_decisions);
}

static uint64_t transaction_key(const struct node *node, transaction_id id)
{
	return is_inner_seat(node) ? NODE_KEY_ALL : groups_of(node)->below.transaction_key(node_real(node), id);
}

static uint32_t transaction_item(const struct node *node, transaction_id id)
{
	return is_inner_seat(node) ? NODE_NO_ITEM : groups_of(node)->below.transaction_item(node_real(node), id);
}

static bool valid(const struct node *node, const struct batch *batch)
{
	return is_inner_seat(node) || groups_of(node)->below.valid(node_real(node), batch);
}

/* --- Execution --- */

/* The representative has already verified the votes in the upper protocol. */
static void verify_certificate(struct node *node)
{
	const struct groups *groups = groups_of(node);
	if (node->world->queued && groups->n_signatures > 0 && !represents(node)) {
		const struct node_costs *costs = node->world->ports[node->id].costs;
		world_work(node->world, node,
			groups->aggregates ? costs->verify_aggregate_ns : groups->n_signatures * costs->verify_ns);
	}
}

/* A member's gateway learns of the upper leader with the decisions. */
static void follow_upper_leader(struct node *node, struct group_member *member)
{
	const struct groups *groups = groups_of(node);
	const uint32_t leader = upper_leader(node);
	if (leader != NODE_NONE && leader != member->known_leader) {
		member->known_leader = leader;
		groups->below.follows(node, groups->of_validators.view(node), leader);
	}
}

/* Executes decisions by their own numbers, since a group may order them differently. */
static void execute_decisions(struct node *node, struct group_member *member, bool reply)
{
	const struct groups *groups = groups_of(node);
	const struct replica *replica = replica_of(lab_of(node), node->id);
	while (!node->world->stopped) {
		const uint64_t k = replica->applied + 1;
		const bool is_forged = has_ordered(member, k, ENTRY_FORGED);
		if (!is_forged && !has_ordered(member, k, ENTRY_DECISION)) {
			return;
		}
		const struct decision decision = member->group->mandate.decisions[k];
		const struct batch *batch = is_forged ? node_batch(node, NULL, 0) : decision.batch;
		verify_certificate(node);
		follow_upper_leader(node, member);
		groups->below.committed(node, k, decision.view, batch);
		groups->below.apply(node, k, decision.view, batch, reply);
	}
}

static void apply_entries(struct node *seat, uint64_t instance, const struct batch *batch, bool reply)
{
	struct node *node = seat->holder;
	struct group_member *member = &groups_of(node)->members[node->id];
	struct group *group = member->group;
	member->seat_applied = instance;
	for (uint32_t i = 0; i < batch->n; i++) {
		if (batch->transactions[i] == entry_of(member->n_in_order + 1, ENTRY_DECISION)) {
			member->n_in_order++;
		} else {
			number_set_add(&member->others, &node->world->arena, batch->transactions[i]);
		}
	}
	while (has_ordered(member, member->n_probes, ENTRY_PROBE)) {
		member->owes_probe = ++member->n_probes % group->probes_per_test != 0;
	}
	if (group->elected == node->id) { /* not at the election, which a silent attacker can win unheard */
		group->successor = node->id;
		group->elected = NODE_NONE;
	}
	node->world->is_unsettled |= member->owes_probe || group->successor == node->id;
	execute_decisions(node, member, reply);
}

static void apply(struct node *seat, uint64_t instance, uint64_t view, const struct batch *batch, bool reply)
{
	if (is_inner_seat(seat)) {
		apply_entries(seat, instance, batch, reply);
		return;
	}
	struct mandate *mandate = &member_of(seat)->group->mandate;
	struct arena *arena = &seat->world->arena;
	for (uint32_t i = 0; i < batch->n; i++) {
		number_set_add(&mandate->decided, arena, batch->transactions[i]);
	}
	if (instance > mandate->n_decisions) { /* a protocol may execute its log again after a restart */
		assert(instance == mandate->n_decisions + 1);
		mandate->decisions = arena_grow(arena, mandate->decisions, sizeof(*mandate->decisions), mandate->capacity,
			instance + 1, &mandate->capacity);
		mandate->decisions[++mandate->n_decisions] = (struct decision){batch, view};
		seat->world->is_unsettled = true;
	}
}

/* The protocol executes its log again. The validator keeps its replica, and so skips the decisions that it knows. */
static void forget(struct node *seat)
{
	struct group_member *member = member_of(seat);
	if (is_inner_seat(seat)) {
		member->n_in_order = 0;
		member->others = (struct number_set){};
	} else {
		member->group->mandate.decided = (struct number_set){};
	}
}

/* --- Other reports --- */

static void note_election(const struct node *seat, uint64_t view)
{
	const struct protocol *inner = groups_of(seat)->layers->inner;
	struct group *group = member_of(seat)->group;
	const uint64_t height = inner->height != NULL ? inner->height(seat) : 0;
	if (height > group->leader_height || (height == group->leader_height && view >= group->leader_view)) {
		group->leader_height = height;
		group->leader_view = view;
		group->elected = node_real(seat)->id;
	}
}

static void leads(struct node *seat, uint64_t view, enum lead_cause cause)
{
	if (!is_inner_seat(seat)) {
		groups_of(seat)->below.leads(node_real(seat), view, cause);
	} else if (cause == LEAD_CHANGE) {
		note_election(seat, view);
	}
}

static void follows(struct node *seat, uint64_t view, uint32_t leader)
{
	if (!is_inner_seat(seat)) {
		groups_of(seat)->below.follows(node_real(seat), view, seating_member(seat->seating, leader));
	}
}

static void candidate(struct node *seat, uint64_t term)
{
	if (!is_inner_seat(seat)) {
		groups_of(seat)->below.candidate(node_real(seat), term);
	}
}

static void proposed(struct node *seat, uint64_t instance, uint64_t view, const struct batch *batch)
{
	if (!is_inner_seat(seat)) {
		groups_of(seat)->below.proposed(node_real(seat), instance, view, batch);
	}
}

static void placed(struct node *seat, uint64_t instance, uint64_t view, uint32_t proposer, sim_time sent_ns)
{
	if (!is_inner_seat(seat)) {
		groups_of(seat)->below.placed(
			node_real(seat), instance, view, seating_member(seat->seating, proposer), sent_ns);
	}
}

static void reply(struct node *seat, transaction_id transaction, uint64_t view)
{
	if (!is_inner_seat(seat) && replica_executed(node_real(seat), transaction)) {
		groups_of(seat)->below.reply(node_real(seat), transaction, view);
	}
}

/* A validator reports a commit when it executes the decision. */
static void committed(struct node *seat, uint64_t instance, uint64_t view, const struct batch *batch)
{
}

/* The checkers of Raft's logs need one log for each validator. */
static void appended(struct node *seat, uint64_t index, uint64_t term, uint64_t prev_term, const struct batch *batch)
{
}

void entries_route(struct host_ops *ops)
{
	ops->proposed = proposed;
	ops->placed = placed;
	ops->committed = committed;
	ops->apply = apply;
	ops->reply = reply;
	ops->leads = leads;
	ops->follows = follows;
	ops->candidate = candidate;
	ops->appended = appended;
	ops->executed = executed;
	ops->submitted = submitted;
	ops->transaction_bytes = transaction_bytes;
	ops->transaction_key = transaction_key;
	ops->transaction_item = transaction_item;
	ops->valid = valid;
	ops->forget = forget;
	ops->has_signed = NULL;
}
