/* The record that each proposal carries, its costs, and the facts that follow from it: see evidence.h.
 *
 * A protocol in Lua rebuilds its batches, so an executed block finds its record by the digest, in the set's list of pending
 * records. A received proposal finds it by its serial number, in an array of its sender.
 *
 * A record adds 8 bytes for each ballot to every copy of the proposal, plus 4 bytes and a signature for each vote.
 * Each receiver verifies all these signatures, at the cost `node.verify`. New members pay the bytes when they fetch
 * the block, but a protocol's own retransmissions do not carry the record. */
#include "evidence.h"

#include "clients/transaction_store.h"
#include "watch/watch.h"

#include <string.h>

#define BALLOT_BYTES 8 /* its view and instance */
#define VOTE_BYTES 4   /* the signer and the time, besides the signature */

struct record {
	struct record *next; /* the pending one that was proposed next */
	uint64_t digest;
	struct turn turn;
	uint64_t instance; /* in the whole log, or INSTANCE_NONE */
	struct recorded_ballots ballots;
	sim_time proposed_ns, sent_ns; /* SIM_NEVER: it has not been sent */
	sim_time since_ns, spread_ns;  /* the beginning and the end of the wait; SIM_NEVER: too few members have it */
	size_t sent_i;                 /* its place among the proposer's */
	uint32_t proposer, n_holders;
};

/* A slow member may verify a proposal after its record has been executed and used again. */
struct sent_record {
	uint32_t first_number, last_number; /* of the messages that carry it */
	uint32_t n_signatures;
	struct ballot_name ballot; /* in which the members vote on this proposal */
	struct record *record;     /* NULL: it is not pending */
};

struct set_records {
	struct record *pending, **end;
	struct proposer {
		struct record *latest;    /* NULL: it is not pending */
		struct sent_record *sent; /* in the order of their messages */
		size_t n_sent, capacity;
	} proposers[]; /* by seat */
};

static bool knows_turns(const struct membership *membership)
{
	return membership->inner->awaited_leader != NULL;
}

void evidence_start(struct lab *lab)
{
	struct arena *arena = &lab->world.arena;
	const uint32_t n = lab->world.n_validators;
	struct member_evidence *evidence = lab->membership->evidence = arena_new(arena, struct member_evidence);
	evidence->facts = arena_array(arena, struct member_facts, n);
	evidence->n_waits = arena_array(arena, uint64_t, n);
	evidence->leads_since_ns = arena_array(arena, sim_time, n);
	if (lab->membership->common->votes) {
		evidence->ballots = ballots_create(lab);
		late_votes_start(lab);
	}
}

static enum message_role role_of(const struct membership *membership, const struct message *message)
{
	const struct protocol_forgery *forgery = membership->inner->forgery;
	return message->kind < MESSAGE_PROTOCOL || forgery == NULL ? ROLE_OTHER : forgery->role(message);
}

static uint32_t bytes_of(const struct node *node, const struct record *record)
{
	const uint64_t bytes = (uint64_t)record->ballots.n * BALLOT_BYTES +
		(uint64_t)record->ballots.n_votes * (VOTE_BYTES + node_signature_bytes(node));
	return bytes < UINT32_MAX ? (uint32_t)bytes : UINT32_MAX;
}

/* --- Proposing --- */

void evidence_leads(struct node *seat, uint64_t view, enum lead_cause cause)
{
	const struct membership *membership = membership_of(seat);
	if (knows_turns(membership)) {
		membership->evidence->leads_since_ns[node_real(seat)->id] = seat->world->now;
		turns_see_leader(seat, view, cause);
	}
}

/* A leader is not to blame for the time that a request has waited before its turn. */
static sim_time wait_begins_ns(const struct node *node, const struct batch *batch)
{
	const struct lab *lab = lab_of(node);
	const sim_time leads_since_ns = lab->membership->evidence->leads_since_ns[node->id];
	if (batch->transactions[0] >= lab->transactions->n) {
		return lab->world.now; /* a faulty script has invented the request */
	}
	const sim_time sent_ns = transaction_of(lab, batch->transactions[0])->sent_at;
	return sent_ns > leads_since_ns && sent_ns <= lab->world.now ? sent_ns : leads_since_ns;
}

void evidence_proposed(struct node *seat, uint64_t own_instance, uint64_t view, const struct batch *batch)
{
	struct member_evidence *evidence = membership_of(seat)->evidence;
	struct member_set *set = set_of(seat);
	if (set->next != NULL) {
		return;
	}
	if (evidence->ballots != NULL) {
		ballots_see_proposal(seat, own_instance, view);
	}
	if (batch->n == 0) {
		return;
	}
	if (set->evidence.records == NULL) {
		set->evidence.records = arena_alloc(
			node_arena(seat), sizeof(*set->evidence.records) + set->seating.m * sizeof(struct proposer));
		set->evidence.records->end = &set->evidence.records->pending;
	}
	struct record *record = evidence->free_records;
	if (record == NULL) {
		record = arena_new(&seat->world->arena, struct record);
	}
	evidence->free_records = record->next;
	*record = (struct record){.digest = batch->digest,
		.turn = turn_of(seat, view),
		.instance = own_instance == INSTANCE_NONE ? INSTANCE_NONE : set->base + own_instance,
		.ballots = {.list = record->ballots.list, .capacity = record->ballots.capacity},
		.proposed_ns = seat->world->now,
		.sent_ns = SIM_NEVER,
		.since_ns = wait_begins_ns(node_real(seat), batch),
		.spread_ns = set->n_faulty == 0 ? seat->world->now : SIM_NEVER,
		.proposer = node_real(seat)->id,
		.n_holders = 1};
	if (evidence->ballots != NULL) {
		ballots_record(seat, &record->ballots);
	}
	*set->evidence.records->end = record;
	set->evidence.records->end = &record->next;
	set->evidence.records->proposers[seat->id].latest = record;
}

/* The seat's next proposal carries the record, and so do those that it sends to other members at the same instant. */
static void attach_record(const struct node *seat, struct message *message)
{
	struct set_records *records = set_of(seat)->evidence.records;
	struct proposer *proposer = records != NULL ? &records->proposers[seat->id] : NULL;
	struct record *record = proposer != NULL ? proposer->latest : NULL;
	if (record == NULL || record->sent_ns < seat->world->now ||
		role_of(membership_of(seat), message) != ROLE_PROPOSAL) {
		return;
	}
	const uint32_t number = node_real(seat)->traffic->n_multicasts;
	if (record->sent_ns == SIM_NEVER) {
		record->sent_ns = seat->world->now;
		record->sent_i = proposer->n_sent;
		proposer->sent = arena_grow(node_arena(seat), proposer->sent, sizeof(*proposer->sent), proposer->n_sent,
			proposer->n_sent + 1, &proposer->capacity);
		const uint64_t own_instance = record->instance != INSTANCE_NONE ? record->instance - set_of(seat)->base
																		: message->instance;
		proposer->sent[proposer->n_sent++] = (struct sent_record){
			number, number, record->ballots.n_votes, {message->view, own_instance}, record};
	}
	proposer->sent[record->sent_i].last_number = number;
	const uint64_t size = (uint64_t)message->size_bytes + bytes_of(seat, record);
	message->size_bytes = size < UINT32_MAX ? (uint32_t)size : UINT32_MAX;
}

void evidence_sends(const struct node *seat, struct message *message)
{
	const struct membership *membership = membership_of(seat);
	if (membership->evidence->ballots != NULL && role_of(membership, message) == ROLE_VOTE) {
		late_votes_see_vote(seat, message);
	} else {
		attach_record(seat, message);
	}
}

/* --- Receiving --- */

/* The message must be a proposal of a member. NULL: it carries no record. */
static const struct sent_record *record_in(const struct member_set *set, const struct message *message)
{
	if (set->evidence.records == NULL) {
		return NULL;
	}
	const struct proposer *proposer = &set->evidence.records->proposers[set->seating.seat_of[message->from]];
	size_t low = 0, high = proposer->n_sent;
	if (high > 0 && proposer->sent[high - 1].first_number <= message->number) {
		low = high - 1; /* the usual case */
	}
	while (low < high) {
		const size_t middle = low + (high - low) / 2;
		if (proposer->sent[middle].last_number < message->number) {
			low = middle + 1;
		} else {
			high = middle;
		}
	}
	return low < proposer->n_sent && proposer->sent[low].first_number <= message->number ? &proposer->sent[low] : NULL;
}

static bool is_from_member(const struct world *world, const struct member_set *set, const struct message *message)
{
	return message->from < world->n_validators && set_has(set, message->from);
}

uint32_t evidence_n_signatures(const struct member_set *set, const struct message *message)
{
	const struct node *seat = set->seating.seats;
	if (!is_from_member(seat->world, set, message) || role_of(membership_of(seat), message) != ROLE_PROPOSAL) {
		return 0;
	}
	const struct sent_record *sent = record_in(set, message);
	return sent != NULL ? sent->n_signatures : 0;
}

/* More than f members include an honest one, whose signed vote tells when it got the proposal. */
static void hear_proposal(struct node *node, struct member_set *set, const struct message *message)
{
	const struct sent_record *sent = record_in(set, message);
	struct record *record = sent != NULL ? sent->record : NULL;
	if (record != NULL && ++record->n_holders == set->n_faulty + 1) {
		record->spread_ns = node->world->now;
	}
	if (sent != NULL && membership_of(node)->evidence->ballots != NULL) {
		late_votes_owe(node, set, sent->ballot);
	}
}

void evidence_hears(struct node *node, struct member_set *set, const struct message *message)
{
	const struct membership *membership = membership_of(node);
	if (message->from == node->id || !is_from_member(node->world, set, message)) {
		return;
	}
	const enum message_role role = role_of(membership, message);
	if (role == ROLE_VOTE && membership->evidence->ballots != NULL) {
		ballots_hear_vote(node, set, message);
	} else if (role == ROLE_VOTE) {
		membership->evidence->is_unrecorded_vote[message->kind] = true;
	} else if (role == ROLE_PROPOSAL) {
		hear_proposal(node, set, message);
	}
}

/* --- Executing --- */

static void free_record(struct member_evidence *evidence, struct set_records *records, struct record **at)
{
	struct record *record = *at;
	struct proposer *proposer = &records->proposers[record->turn.set->seating.seat_of[record->proposer]];
	if (proposer->latest == record) {
		proposer->latest = NULL;
	}
	if (record->sent_ns != SIM_NEVER) {
		proposer->sent[record->sent_i].record = NULL;
	}
	*at = record->next;
	if (*at == NULL) {
		records->end = at;
	}
	record->next = evidence->free_records;
	evidence->free_records = record;
}

/* Several leaders may have proposed the same batch. The block is that of the latest view up to the view of its commit. */
static struct record *find_record(const struct set_records *records, uint64_t view, const struct batch *batch)
{
	struct record *found = NULL;
	for (struct record *record = records->pending; record != NULL; record = record->next) {
		if (record->digest == batch->digest && record->turn.view <= view &&
			(found == NULL || record->turn.view > found->turn.view)) {
			found = record;
		}
		if (found != NULL && found->turn.view == view) {
			break;
		}
	}
	return found;
}

/* Removes the executed record from the list, and the earlier ones that have lost their instances to other blocks. */
static void remove_up_to(
	struct member_evidence *evidence, struct set_records *records, const struct record *executed, uint64_t instance)
{
	struct record **at = &records->pending;
	while (*at != executed) {
		if ((*at)->instance <= instance || (*at)->instance == INSTANCE_NONE) {
			ballots_withdraw((*at)->ballots);
			free_record(evidence, records, at);
		} else {
			at = &(*at)->next;
		}
	}
	free_record(evidence, records, at);
}

static void count_record(struct node *node, const struct record *record, uint64_t instance)
{
	struct lab *lab = lab_of(node);
	struct member_evidence *evidence = lab->membership->evidence;
	struct member_facts *facts = &evidence->facts[record->proposer];
	facts->led++;
	if (knows_turns(lab->membership)) {
		const sim_time until_ns = record->spread_ns != SIM_NEVER ? record->spread_ns : lab->world.now;
		facts->wait_s += sim_time_to_s(until_ns - record->since_ns);
		evidence->n_waits[record->proposer]++;
		turns_count(evidence, record->turn, record->proposed_ns);
	}
	if (evidence->ballots != NULL) {
		ballots_count(lab, record->ballots);
		evidence->record_bytes = arena_grow(&lab->world.arena, evidence->record_bytes, sizeof(*evidence->record_bytes),
			evidence->bytes_capacity, instance + 1, &evidence->bytes_capacity);
		evidence->record_bytes[instance] = bytes_of(node, record);
	}
}

void evidence_executes(struct node *node, uint64_t instance, uint64_t view, const struct batch *batch)
{
	struct lab *lab = lab_of(node);
	struct member_evidence *evidence = lab->membership->evidence;
	if (instance <= evidence->n_counted || batch->n == 0) {
		return;
	}
	evidence->n_counted = instance;
	struct set_records *records = validator_of(node)->ruling->set->evidence.records;
	const struct record *record = records != NULL ? find_record(records, own_view(lab, view), batch) : NULL;
	if (record != NULL) {
		count_record(node, record, instance);
		remove_up_to(evidence, records, record, instance);
	} else if (watch_instance(lab, instance)->proposer != NODE_NONE) {
		evidence->facts[watch_instance(lab, instance)->proposer].led++; /* as for an equivocator's second batch */
	}
}

void evidence_set_ends(struct member_evidence *evidence, struct member_set *set)
{
	while (set->evidence.records != NULL && set->evidence.records->pending != NULL) {
		ballots_withdraw(set->evidence.records->pending->ballots);
		free_record(evidence, set->evidence.records, &set->evidence.records->pending);
	}
}

uint32_t evidence_bytes_of(const struct membership *membership, uint64_t instance)
{
	const struct member_evidence *evidence = membership->evidence;
	return evidence != NULL && instance < evidence->bytes_capacity ? evidence->record_bytes[instance] : 0;
}

static double mean_of(double sum, uint64_t n)
{
	return n > 0 ? sum / (double)n : real_nan();
}

void evidence_take(struct lab *lab, struct member_facts *facts)
{
	struct member_evidence *evidence = lab->membership->evidence;
	for (uint32_t i = 0; i < lab->world.n_validators; i++) {
		const struct member_facts *sums = &evidence->facts[i];
		facts[i].led = sums->led;
		facts[i].failed = sums->failed;
		facts[i].wait_s = mean_of(sums->wait_s, evidence->n_waits[i]);
		facts[i].voted = sums->voted;
		facts[i].missed = sums->missed;
		facts[i].equivocated = sums->equivocated;
		facts[i].lag_s = mean_of(sums->lag_s, sums->voted);
		evidence->facts[i] = (struct member_facts){0};
		evidence->n_waits[i] = 0;
	}
}
