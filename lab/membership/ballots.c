/* The ballots of `membership.votes`. A ballot consists of the votes for one view and instance of a set.
 *
 * 1. Each member keeps a sight of the ballot, with the votes that it has received. It always credits itself.
 *    A late vote (late_votes.c) counts like one of the protocol.
 * 2. When the sight has a quorum, a grace period begins. It must not begin with the first vote, which an attacker could send
 *    early.
 * 3. Afterwards, the member puts the sight into its next proposal, even if that belongs to a later set.
 * 4. The first executed block with the ballot counts it, and closes it.
 *
 * Most members never propose, so a vote is only stored when it arrives. A sight reads its arrivals when it is needed.
 *
 * Open ballots form a list in the order of their first votes, and closed ones are used again. A hash table of each set finds
 * them. It keeps the keys of closed ballots, so that late votes do not open a ballot a second time.
 *
 * A member has voted if any of its votes has arrived, such as PBFT's prepare or commit. In Raft, an acknowledgement
 * also covers all earlier entries of its term.
 *
 * The instances after a set's last batch have no ballots. In Raft and the HotStuff family, only one leader receives
 * the votes, so a ballot waits until that validator leads again. It is dropped if this takes more than 64 n
 * proposals. */
#include "evidence.h"

#include "attacks/attack.h"

#include <string.h>

/* A ballot is given up if it is still not recorded after so many proposals for each validator. This happens if no member has
 * a quorum of it, or if those who have do not lead again. The number only bounds memory and time. */
#define PATIENCE_TURNS 64
#define TABLE_MIN 64

struct vote {
	float lag_s;
	uint32_t digests[VOTE_KINDS];
	uint8_t kinds[VOTE_KINDS]; /* MESSAGE_NONE: unused */
	bool is_cast, is_doubled;
};

struct sight {
	struct sight *next_free;
	sim_time first_ns; /* of another member's vote */
	sim_time due_ns;   /* the end of the grace period; SIM_NEVER: it has no quorum */
	uint32_t n_votes;
	bool is_recorded;   /* by a proposal that may still be executed; the votes then stay as they are */
	struct vote *votes; /* by seat; valid if n_votes > 0 */
	struct arrival arrivals[];
};

struct ballot {
	struct ballot *next;
	const struct member_set *set; /* NULL: the ballot is closed */
	uint64_t key, view, instance;
	sim_time opened_ns;
	uint64_t given_up_at;       /* by `n_proposals`; 0: it is younger than a grace period */
	struct vote_inbox *inboxes; /* by seat */
	struct sight *sights[];     /* by seat; NULL: that member has received no vote */
};

struct recorded_ballot {
	struct ballot *ballot;
	const struct member_set *set; /* with the key, it tells whether the ballot is still the same */
	uint64_t key;
	uint32_t seat, n_omitted;
};

struct ballot_table {
	struct ballot_entry {
		uint64_t key;
		struct ballot *ballot; /* NULL: the entry is empty */
	} * entries;
	size_t n, capacity; /* a power of two */
};

struct ballots {
	struct ballot *first, **end, *free;
	struct sight *free_sights;
	uint64_t n_proposals;
	bool are_cumulative; /* a vote also acknowledges all earlier instances of its view, as in Raft */
};

struct ballots *ballots_create(struct lab *lab)
{
	struct ballots *ballots = arena_new(&lab->world.arena, struct ballots);
	ballots->end = &ballots->first;
	ballots->are_cumulative = lab->membership->inner->forgery->acknowledge != NULL;
	return ballots;
}

static struct ballots *ballots_of(const struct lab *lab)
{
	return lab->membership->evidence->ballots;
}

/* --- Finding a ballot --- */

static uint64_t key_of(uint64_t view, uint64_t instance)
{
	return (view * UINT64_C(0xbf58476d1ce4e5b9) + instance) * UINT64_C(0x9e3779b97f4a7c15);
}

static inline struct ballot_entry *entry_for(const struct ballot_table *table, uint64_t key)
{
	size_t i = (size_t)(key >> 32) & (table->capacity - 1);
	while (table->entries[i].ballot != NULL && table->entries[i].key != key) {
		i = (i + 1) & (table->capacity - 1);
	}
	return &table->entries[i];
}

static void grow_table(struct ballot_table *table, struct arena *arena)
{
	const struct ballot_table old = *table;
	table->capacity = old.capacity == 0 ? TABLE_MIN : 2 * old.capacity;
	table->entries = arena_array(arena, struct ballot_entry, table->capacity);
	for (size_t i = 0; i < old.capacity; i++) {
		if (old.entries[i].ballot != NULL) {
			*entry_for(table, old.entries[i].key) = old.entries[i];
		}
	}
}

static bool is_open(const struct ballot *ballot, const struct member_set *set, uint64_t key)
{
	return ballot->set == set && ballot->key == key;
}

/* Members leave their seats before they have voted in the instances after their set's last batch. Some protocols
 * vote only by views, and leave the instance at 0. */
static bool is_void(const struct member_set *set, uint64_t view, uint64_t own_instance)
{
	if (set->next == NULL) {
		return false;
	}
	return own_instance > 0 ? own_instance > set->next->base - set->base : view > set->evidence.last_view;
}

static struct ballot *open_ballot(struct lab *lab, struct member_set *set, uint64_t view, uint64_t instance)
{
	struct ballots *ballots = ballots_of(lab);
	const uint64_t key = key_of(view, instance);
	if (set->evidence.ballots == NULL) {
		set->evidence.ballots = arena_new(set->seating.arena, struct ballot_table);
	}
	if (2 * set->evidence.ballots->n >= set->evidence.ballots->capacity) {
		grow_table(set->evidence.ballots, set->seating.arena);
	}
	struct ballot *ballot = ballots->free;
	if (ballot == NULL) {
		ballot = arena_alloc(&lab->world.arena, sizeof(*ballot) + lab->world.n_validators * sizeof(struct sight *));
		ballot->inboxes = arena_array(&lab->world.arena, struct vote_inbox, lab->world.n_validators);
	}
	ballots->free = ballot->next;
	*ballot = (struct ballot){.set = set,
		.key = key,
		.view = view,
		.instance = instance,
		.opened_ns = lab->world.now,
		.inboxes = ballot->inboxes};
	*ballots->end = ballot;
	ballots->end = &ballot->next;
	*entry_for(set->evidence.ballots, key) = (struct ballot_entry){key, ballot};
	set->evidence.ballots->n++;
	return ballot;
}

/* NULL: the ballot is closed, or there is none. */
static inline struct ballot *find_ballot(
	struct lab *lab, struct member_set *set, uint64_t view, uint64_t instance, bool may_open)
{
	const uint64_t key = key_of(view, instance);
	struct ballot *known = set->evidence.ballots != NULL ? entry_for(set->evidence.ballots, key)->ballot : NULL;
	if (known != NULL) {
		return is_open(known, set, key) ? known : NULL;
	}
	return may_open && !is_void(set, view, instance) ? open_ballot(lab, set, view, instance) : NULL;
}

static void close_ballot(const struct lab *lab, struct ballot *ballot)
{
	struct ballots *ballots = ballots_of(lab);
	struct recent_ballot *recent = lab->membership->evidence->recent;
	for (unsigned i = 0; i < VOTE_KINDS; i++) {
		if (recent[i].inboxes == ballot->inboxes) {
			recent[i].set = NULL;
		}
	}
	for (uint32_t i = 0; i < ballot->set->seating.m; i++) {
		if (ballot->sights[i] != NULL) {
			ballot->sights[i]->next_free = ballots->free_sights;
			ballots->free_sights = ballot->sights[i];
			ballot->sights[i] = NULL;
			ballot->inboxes[i] = (struct vote_inbox){0};
		}
	}
	ballot->set = NULL;
}

/* --- Votes --- */

static size_t n_arrivals_max(uint32_t m)
{
	return VOTE_KINDS * (size_t)m;
}

static void open_sight(struct lab *lab, struct ballot *ballot, uint32_t seat)
{
	struct ballots *ballots = ballots_of(lab);
	struct sight *sight = ballots->free_sights;
	if (sight == NULL) {
		const uint32_t n = lab->world.n_validators;
		sight = arena_alloc(&lab->world.arena, sizeof(*sight) + n_arrivals_max(n) * sizeof(*sight->arrivals));
		sight->votes = arena_array(&lab->world.arena, struct vote, n);
	}
	ballots->free_sights = sight->next_free;
	*sight = (struct sight){.due_ns = SIM_NEVER, .votes = sight->votes};
	ballot->sights[seat] = sight;
	ballot->inboxes[seat] = (struct vote_inbox){
		sight->arrivals, sight->arrivals + n_arrivals_max(ballot->set->seating.m)};
}

/* Only two votes of the same kind conflict. A validator may commit what a quorum has prepared without it. */
static void compare_digests(struct vote *vote, const struct arrival *arrival)
{
	for (unsigned i = 0; i < VOTE_KINDS; i++) {
		if (vote->kinds[i] == MESSAGE_NONE) {
			vote->kinds[i] = (uint8_t)arrival->kind;
			vote->digests[i] = arrival->digest;
		}
		if (vote->kinds[i] == arrival->kind) {
			vote->is_doubled |= vote->digests[i] != arrival->digest;
			return;
		}
	}
}

/* The vote must be that of another member. False: the sight has had a vote of this sender before. */
static bool add_vote(const struct lab *lab, const struct ballot *ballot, uint32_t seat, const struct arrival *arrival)
{
	struct sight *sight = ballot->sights[seat];
	if (sight->n_votes == 0) {
		memset(sight->votes, 0, ballot->set->seating.m * sizeof(*sight->votes));
		sight->votes[seat].is_cast = true;
		sight->n_votes = 1;
		sight->first_ns = arrival->at_ns;
	}
	struct vote *vote = &sight->votes[arrival->from];
	compare_digests(vote, arrival);
	if (vote->is_cast) {
		return false;
	}
	vote->is_cast = true;
	vote->lag_s = (float)sim_time_to_s(arrival->at_ns - sight->first_ns);
	sight->n_votes++;
	if (sight->n_votes >= ballot->set->quorum && sight->due_ns == SIM_NEVER) {
		sight->due_ns = sim_time_add(arrival->at_ns, lab->membership->retry_ns);
	}
	return true;
}

/* Empties the member's inbox. Votes that have come too late for its record are lost. */
static void read_arrivals(const struct lab *lab, struct ballot *ballot, uint32_t seat)
{
	struct sight *sight = ballot->sights[seat];
	for (const struct arrival *one = sight->arrivals; one < ballot->inboxes[seat].next && !sight->is_recorded; one++) {
		if (one->from != seat) {
			add_vote(lab, ballot, seat, one);
		}
	}
	ballot->inboxes[seat].next = sight->arrivals;
}

/* An acknowledgement names no batch, so it cannot conflict with another one. */
static void hear_cumulative(struct lab *lab, struct member_set *set, uint32_t seat, const struct message *vote)
{
	const struct arrival arrival = {lab->world.now, 0, (uint16_t)set->seating.seat_of[vote->from], vote->kind};
	for (uint64_t instance = vote->instance; instance > 0; instance--) {
		struct ballot *ballot = find_ballot(lab, set, vote->view, instance, false);
		if (ballot == NULL) {
			return;
		}
		if (ballot->sights[seat] == NULL) {
			open_sight(lab, ballot, seat);
		}
		if (ballot->sights[seat]->is_recorded || !add_vote(lab, ballot, seat, &arrival)) {
			return;
		}
	}
}

/* Only the normal case has ballots, but a repeated vote counts in them too. */
void ballots_hear_vote(struct node *node, struct member_set *set, const struct message *vote)
{
	struct lab *lab = lab_of(node);
	const uint32_t seat = set->seating.seat_of[node->id];
	if (ballots_of(lab)->are_cumulative) {
		hear_cumulative(lab, set, seat, vote);
		return;
	}
	struct ballot *ballot = find_ballot(lab, set, vote->view, vote->instance, vote->class == CLASS_AGREEMENT);
	if (ballot == NULL) {
		return;
	}
	struct vote_inbox *inbox = &ballot->inboxes[seat];
	if (ballot->sights[seat] == NULL) {
		open_sight(lab, ballot, seat);
	} else if (inbox->next == inbox->end) {
		read_arrivals(lab, ballot, seat);
	}
	*inbox->next++ = (struct arrival){
		lab->world.now, (uint32_t)vote->digest, (uint16_t)set->seating.seat_of[vote->from], vote->kind};
	lab->membership->evidence->recent[vote->kind % VOTE_KINDS] = (struct recent_ballot){
		set, vote->view, vote->instance, vote->kind, ballot->inboxes};
}

/* A cumulative vote does not tell how far back its view reaches, so the proposals open these ballots. */
void ballots_see_proposal(struct node *seat, uint64_t own_instance, uint64_t view)
{
	if (ballots_of(lab_of(seat))->are_cumulative) {
		find_ballot(lab_of(seat), set_of(seat), view, own_instance, true);
	}
}

/* --- Late votes --- */

bool ballots_is_vote_in(const struct lab *lab, const struct message *vote, struct ballot_name name)
{
	if (vote->view != name.view) {
		return false;
	}
	if (ballots_of(lab)->are_cumulative) {
		return vote->instance >= name.instance;
	}
	return vote->instance == name.instance || vote->instance == 0;
}

/* A protocol that votes only by views may still number its blocks. */
static struct ballot *find_named(struct lab *lab, struct member_set *set, struct ballot_name name)
{
	struct ballot *ballot = find_ballot(lab, set, name.view, name.instance, false);
	return ballot != NULL ? ballot : find_ballot(lab, set, name.view, 0, false);
}

/* A real member knows them from its protocol. Here, they are those that have received votes of the ballot. */
uint32_t ballots_collectors(
	const struct node *node, struct member_set *set, struct ballot_name name, uint32_t *collectors)
{
	const struct ballot *ballot = find_named(lab_of(node), set, name);
	uint32_t n = 0;
	for (uint32_t i = 0; ballot != NULL && i < node->n_validators; i++) {
		if (i != node->id && set_has(set, i) && ballot->sights[set->seating.seat_of[i]] != NULL) {
			collectors[n++] = i;
		}
	}
	return n;
}

/* It has no kind in the sight, since it cannot conflict with a vote of the protocol. */
void ballots_hear_late_vote(struct node *node, const struct message *vote)
{
	struct lab *lab = lab_of(node);
	struct member_set *set = (struct member_set *)(uintptr_t)vote->body;
	struct ballot *ballot = find_named(lab, set, (struct ballot_name){vote->view, vote->instance});
	if (ballot == NULL || !set_has(set, node->id) || !set_has(set, vote->from) || vote->from == node->id) {
		return;
	}
	const uint32_t seat = set->seating.seat_of[node->id];
	if (ballot->sights[seat] == NULL || ballot->sights[seat]->is_recorded) {
		return;
	}
	read_arrivals(lab, ballot, seat);
	add_vote(lab, ballot, seat,
		&(struct arrival){lab->world.now, 0, (uint16_t)set->seating.seat_of[vote->from], MESSAGE_NONE});
}

/* --- Records --- */

static bool is_honest_voter(
	const struct lab *lab, const struct member_set *set, const struct sight *sight, uint32_t validator)
{
	return set_has(set, validator) && !lab->world.nodes[validator].byzantine &&
		sight->votes[set->seating.seat_of[validator]].is_cast;
}

/* The attack `omit-votes` leaves out as many honest votes as it can, since a record must show a quorum. */
static uint32_t n_omitted_by(
	struct lab *lab, uint32_t proposer, const struct member_set *set, const struct sight *sight)
{
	for (size_t a = 0; a < lab->scenario->attacks.n; a++) {
		const struct attack *attack = (const void *)lab->scenario->attacks.values[a].plugin;
		const struct attack_common *common = lab->scenario->attacks.values[a].settings;
		const bool is_active = lab->world.now >= common->from_ns && lab->world.now < common->until_ns;
		if (!attack->omits_votes || !lab->attacks.attackers[a][proposer] || !is_active) {
			continue;
		}
		uint32_t n = 0;
		for (uint32_t i = 0; i < lab->world.n_validators && sight->n_votes - n > set->quorum; i++) {
			n += is_honest_voter(lab, set, sight, i);
		}
		lab->attacks.acted[a] |= n > 0;
		return n;
	}
	return 0;
}

static bool is_recorded_anywhere(const struct ballot *ballot)
{
	for (uint32_t i = 0; i < ballot->set->seating.m; i++) {
		if (ballot->sights[i] != NULL && ballot->sights[i]->is_recorded) {
			return true;
		}
	}
	return false;
}

/* The ballot must be older than a grace period. */
static void close_if_useless(const struct lab *lab, struct ballot *ballot)
{
	struct ballots *ballots = ballots_of(lab);
	if (ballot->given_up_at == 0) {
		ballot->given_up_at = ballots->n_proposals + PATIENCE_TURNS * (uint64_t)lab->world.n_validators;
	}
	const bool is_overdue = ballots->n_proposals > ballot->given_up_at && !is_recorded_anywhere(ballot);
	if (is_overdue || is_void(ballot->set, ballot->view, ballot->instance)) {
		close_ballot(lab, ballot);
	}
}

static void record_if_due(struct node *node, struct ballot *ballot, struct recorded_ballots *recorded)
{
	struct lab *lab = lab_of(node);
	const uint32_t seat = ballot->set->seating.seat_of[node->id];
	struct sight *sight = seat != NODE_NONE ? ballot->sights[seat] : NULL;
	if (sight == NULL || sight->is_recorded) {
		return;
	}
	read_arrivals(lab, ballot, seat);
	if (sight->due_ns > lab->world.now) {
		return;
	}
	const uint32_t n_omitted = n_omitted_by(lab, node->id, ballot->set, sight);
	recorded->list = arena_grow(
		&lab->world.arena, recorded->list, sizeof(*recorded->list), recorded->n, recorded->n + 1, &recorded->capacity);
	recorded->list[recorded->n++] = (struct recorded_ballot){ballot, ballot->set, ballot->key, seat, n_omitted};
	recorded->n_votes += sight->n_votes - n_omitted;
	sight->is_recorded = true;
}

void ballots_record(struct node *seat, struct recorded_ballots *recorded)
{
	struct lab *lab = lab_of(seat);
	struct ballots *ballots = ballots_of(lab);
	assert(recorded->n == 0);
	ballots->n_proposals++;
	struct ballot **at = &ballots->first;
	while (*at != NULL && sim_time_add((*at)->opened_ns, lab->membership->retry_ns) <= lab->world.now) {
		struct ballot *ballot = *at;
		if (ballot->set != NULL) {
			close_if_useless(lab, ballot);
		}
		if (ballot->set != NULL) {
			record_if_due(node_real(seat), ballot, recorded);
			at = &ballot->next;
		} else {
			*at = ballot->next;
			ballot->next = ballots->free;
			ballots->free = ballot;
		}
	}
	if (*at == NULL) {
		ballots->end = at;
	}
}

void ballots_withdraw(struct recorded_ballots recorded)
{
	for (uint32_t i = 0; i < recorded.n; i++) {
		const struct recorded_ballot *one = &recorded.list[i];
		if (is_open(one->ballot, one->set, one->key)) {
			one->ballot->sights[one->seat]->is_recorded = false;
		}
	}
}

/* All attackers omit the honest validators with the highest indices, so that the same ones lose their stake. */
static void count_ballot(const struct lab *lab, const struct recorded_ballot *recorded)
{
	const struct member_set *set = recorded->set;
	const struct sight *sight = recorded->ballot->sights[recorded->seat];
	uint32_t n_to_omit = recorded->n_omitted;
	for (uint32_t i = lab->world.n_validators; i-- > 0;) {
		if (!set_has(set, i)) {
			continue;
		}
		struct member_facts *facts = &lab->membership->evidence->facts[i];
		const struct vote *vote = &sight->votes[set->seating.seat_of[i]];
		const bool is_omitted = n_to_omit > 0 && is_honest_voter(lab, set, sight, i);
		n_to_omit -= is_omitted;
		if (vote->is_cast && !is_omitted) {
			facts->voted++;
			facts->equivocated += vote->is_doubled;
			facts->lag_s += vote->lag_s;
		} else {
			facts->missed++;
		}
	}
}

void ballots_count(struct lab *lab, struct recorded_ballots recorded)
{
	for (uint32_t i = 0; i < recorded.n; i++) {
		const struct recorded_ballot *one = &recorded.list[i];
		if (is_open(one->ballot, one->set, one->key)) {
			count_ballot(lab, one);
			close_ballot(lab, one->ballot);
		}
	}
}
