#include "rivals.h"

#include "fitted.h"

#include "engine/fault.h"

#include <assert.h>
#include <string.h>

#define STORED 1 /* in place of a kind of message: the validator has appended the value to its log */

static unsigned strength(const struct bid *bid)
{
	return bid->committers != 0 ? STRENGTHS - 1 : bid->strength;
}

static bool is_closed(const struct rivals *rivals, uint64_t instance)
{
	const struct closed *closed = &rivals->closed[instance % CLOSED];
	return closed->is_set && closed->instance == instance;
}

/* Liars can join any quorum later. True: the bid has become stronger. */
static bool add_taker(const struct rivals *rivals, struct bid *bid, unsigned step, uint32_t node)
{
	bid->takers[step] |= UINT64_C(1) << node;
	bool has_quorum = (uint32_t)__builtin_popcountll(bid->takers[step] | rivals->liars) >= rivals->quorum;
	unsigned old = bid->strength, new = 2 * step + 1 + (has_quorum && step < BID_STEPS - 1);
	bid->strength = new > old ? new : old;
	return new > old;
}

static void remove_bid(struct rivals *rivals, uint32_t i)
{
	memmove(&rivals->bids[i], &rivals->bids[i + 1], (--rivals->n_bids - i) * sizeof(*rivals->bids));
}

/* Has the value been proposed before, and then been overtaken by another one? */
static bool comes_back(const struct rivals *rivals, const struct trace_event *event)
{
	unsigned own = 0;
	bool overtaken = false;
	for (const struct bid *bid = rivals->bids; bid < rivals->bids + rivals->n_bids; bid++) {
		if (bid->instance == event->instance && bid->digest == event->digest) {
			own = strength(bid) > own ? strength(bid) : own;
		} else if (bid->instance == event->instance) {
			overtaken |= own > 0 && strength(bid) >= own;
		}
	}
	return overtaken;
}

/* Earlier bids that nobody has answered do not matter. If there is no room, the oldest bid of the highest instance goes. */
static void add_bid(struct rivals *rivals, const struct trace_event *event)
{
	uint32_t highest = 0;
	const struct bid *last = &rivals->bids[rivals->n_bids - (rivals->n_bids > 0)];
	bool is_known = rivals->n_bids > 0 && last->kinds[0] == 0 && last->instance == event->instance &&
		last->digest == event->digest;
	if (is_known || is_closed(rivals, event->instance)) {
		return;
	}
	for (uint32_t i = rivals->n_bids; i-- > 0;) {
		if (rivals->bids[i].instance == event->instance && strength(&rivals->bids[i]) == 0 &&
			rivals->bids[i].view != event->view) {
			remove_bid(rivals, i);
		}
	}
	for (uint32_t i = 1; i < rivals->n_bids; i++) {
		highest = rivals->bids[i].instance > rivals->bids[highest].instance ? i : highest;
	}
	if (rivals->n_bids == BIDS && rivals->bids[highest].instance < event->instance) {
		return;
	}
	if (rivals->n_bids == BIDS) {
		remove_bid(rivals, highest);
	}
	bool is_special = event->n_transactions == 0 && event->digest != 0; /* such as a change of members */
	bool is_back = comes_back(rivals, event);
	rivals->bids[rivals->n_bids++] = (struct bid){.backwards = (uint64_t)is_special << event->node,
		.instance = event->instance,
		.digest = event->digest,
		.proposer = event->node,
		.comes_back = is_back,
		.view = UINT64_MAX};
}

static struct bid *bid_with_value(struct rivals *rivals, const struct trace_event *event)
{
	for (uint32_t i = rivals->n_bids; i-- > 0;) {
		if (rivals->bids[i].instance == event->instance && rivals->bids[i].digest == event->digest) {
			return &rivals->bids[i];
		}
	}
	return NULL;
}

/* A new step follows from a timer, or from the proposal or its steps. */
static bool may_begin_step(const struct bid *bid, unsigned handling)
{
	bool follows = handling < MESSAGE_PROTOCOL;
	for (unsigned step = 0; step <= BID_STEPS; step++) {
		follows |= bid->kinds[step] == handling;
	}
	return follows;
}

/* True: the bid is stronger, nobody has taken this step before, it is taken backwards, or a further log holds a contested value. */
static bool take_step(struct rivals *rivals, struct bid *bid, uint32_t node, unsigned kind)
{
	struct voter *voter = &rivals->voters[node];
	uint64_t own = UINT64_C(1) << node;
	unsigned step = 0;
	while (step < BID_STEPS && bid->kinds[step + 1] != 0 && bid->kinds[step + 1] != kind) {
		step++;
	}
	if (step == BID_STEPS || kind == bid->kinds[0] || (bid->takers[step] & own) != 0) {
		return false;
	}
	bool is_first = bid->takers[step] == 0;
	if (is_first && kind != STORED && !may_begin_step(bid, voter->handling)) {
		return false;
	}
	bool has_rival = false, was_for_rival = false;
	for (const struct bid *other = rivals->bids; other < rivals->bids + rivals->n_bids; other++) {
		bool is_rival = other->instance == bid->instance && other->digest != bid->digest;
		has_rival |= is_rival;
		was_for_rival |= is_rival && kind != STORED && other->view >= bid->view && (other->takers[step] & own) != 0;
	}
	bool backwards = was_for_rival && !rivals->run->nodes[node].byzantine;
	rivals->step_kinds |= kind == STORED ? 0 : UINT64_C(1) << (kind - MESSAGE_PROTOCOL);
	bid->kinds[step + 1] = kind;
	bid->backwards |= backwards ? own : 0;
	return add_taker(rivals, bid, step, node) || is_first || backwards || (has_rival && kind == STORED);
}

/* The message's first field of this type, or NULL. */
static const struct message_field *field_of(
	const struct rivals *rivals, const struct message *message, enum field_type type)
{
	const struct message_format *format = message_format_of(rivals->run->protocol->messages, message->kind);
	for (size_t i = 0; format != NULL && format->fields != NULL && format->fields[i].name != NULL; i++) {
		if (format->fields[i].type == type) {
			return &format->fields[i];
		}
	}
	return NULL;
}

/* A message is not for the bid if it votes for nothing, or names another digest where votes repeat that of the proposal. */
static bool may_be_for(struct rivals *rivals, const struct bid *bid, const struct message *message)
{
	const struct message_field *vote = field_of(rivals, message, FIELD_VOTE);
	const struct message_field *field = vote != NULL ? vote : field_of(rivals, message, FIELD_DIGEST);
	uint64_t digest = field != NULL ? message_get(message, field) : 0;
	if (digest == 0) {
		return vote == NULL;
	}
	rivals->votes_repeat |= digest == bid->said && message->kind != bid->kinds[0];
	return digest == bid->said || !rivals->votes_repeat;
}

/* Does an honest validator send a kind for the first time in a view that it has left? */
static bool goes_back(struct rivals *rivals, uint32_t node, unsigned kind, uint64_t view, uint64_t instance)
{
	struct spoken *general = rivals->voters[node].spoken;
	instance = instance == UINT64_MAX ? 0 : instance;
	struct spoken *spoken = instance == 0 ? general : general + 1 + instance % SEEN_INSTANCES;
	if (view == UINT64_MAX || instance < spoken->instance) {
		return false;
	}
	if (instance > spoken->instance) {
		*spoken = (struct spoken){.instance = instance};
	}
	uint64_t *unused_from = &spoken->unused_from[kind % SEEN_KINDS];
	bool is_first = view >= *unused_from,
		 is_old = view < spoken->view || (rivals->counts_views && view < general->view);
	*unused_from = is_first ? view + 1 : *unused_from;
	spoken->view = view > spoken->view ? view : spoken->view;
	return is_first && is_old && !rivals->run->nodes[node].byzantine;
}

/* A proposal's second digest is that of the block's parent. */
static void note_link(struct rivals *rivals, const struct message *message)
{
	const struct message_format *format = message_format_of(rivals->run->protocol->messages, message->kind);
	for (size_t i = 0; format != NULL && format->fields != NULL && format->fields[i].name != NULL; i++) {
		uint64_t digest = format->fields[i].type == FIELD_DIGEST ? message_get(message, &format->fields[i]) : 0;
		if (digest != 0 && digest != message->digest) {
			rivals->links[message->digest % LINKS] = (struct link){message->digest, digest};
		}
	}
}

/* In a chain of blocks, the votes for the descendants of a block are its further steps. True: one of them is new. */
static bool vote_for_ancestors(struct rivals *rivals, uint32_t node, const struct message *message, uint64_t view)
{
	bool is_new = false;
	uint64_t block = message->digest;
	for (unsigned depth = 1; depth < 8 && block != 0 && rivals->links[block % LINKS].block == block; depth++) {
		block = rivals->links[block % LINKS].parent;
		for (struct bid *bid = rivals->bids; bid < rivals->bids + rivals->n_bids; bid++) {
			if (bid->said != block || bid->kinds[1] != message->kind || bid->kinds[2] != 0) {
				continue;
			}
			bid->latest = view > bid->latest ? view : bid->latest;
			if (depth < BID_STEPS) {
				is_new |= bid->takers[depth] == 0;
				is_new |= add_taker(rivals, bid, depth, node);
			}
		}
	}
	return is_new;
}

/* A bid has the view of its proposer's next message. Other messages belong to the latest bid of their view, unless they name
 * the instance or the digest of another one. */
static bool note_sent(struct rivals *rivals, uint32_t node, const struct message *message)
{
	unsigned kind = message->kind - MESSAGE_PROTOCOL;
	if (kind >= 64) {
		return false;
	}
	const struct message_format *formats = rivals->run->protocol->messages;
	uint64_t view = fault_view_of(formats, message), instance = fault_instance_of(formats, message);
	bool is_usual = (rivals->usual_kinds >> kind & 1) != 0;
	bool backwards = goes_back(rivals, node, kind, view, instance) && (rivals->step_kinds >> kind & 1) != 0;
	struct bid *meant = NULL;
	unsigned best_fit = 0;
	bool proposes = false;
	for (struct bid *bid = rivals->bids; bid < rivals->bids + rivals->n_bids; bid++) {
		if (bid->kinds[0] == 0 && bid->proposer == node) {
			bid->kinds[0] = rivals->proposal_kind = message->kind;
			bid->view = view;
			bid->said = message->digest;
			proposes = true;
		}
		bid->backwards |= (uint64_t)backwards << node;
		unsigned fit = 1U + (bid->instance == instance) + 2 * (bid->said == message->digest && bid->said != 0);
		if (bid->view == view && fit >= best_fit) {
			best_fit = fit;
			meant = bid;
		}
	}
	if (message->kind == rivals->proposal_kind) {
		note_link(rivals, message);
	} else if ((rivals->step_kinds >> kind & 1) != 0) {
		proposes |= vote_for_ancestors(rivals, node, message, view);
	}
	bool counts = meant != NULL && !is_closed(rivals, instance) && is_usual && may_be_for(rivals, meant, message);
	return (counts && take_step(rivals, meant, node, message->kind)) || proposes || backwards;
}

/* True: the first commit of the instance. Those of liars break nothing. */
static bool note_commit(struct rivals *rivals, const struct trace_event *event)
{
	struct bid *own = bid_with_value(rivals, event);
	uint64_t committers = 0;
	if (rivals->run->nodes[event->node].byzantine) {
		return false;
	}
	if (own != NULL) {
		own->committers |= UINT64_C(1) << event->node;
	}
	for (uint32_t i = 0; i < rivals->n_bids; i++) {
		committers |= rivals->bids[i].instance == event->instance ? rivals->bids[i].committers : 0;
	}
	if (own != NULL && 2 * (uint32_t)__builtin_popcountll(committers) <= rivals->n_validators) {
		return committers == UINT64_C(1) << event->node;
	}
	rivals->closed[event->instance % CLOSED] = (struct closed){.instance = event->instance, .is_set = true};
	for (uint32_t i = rivals->n_bids; i-- > 0;) {
		if (rivals->bids[i].instance == event->instance) {
			remove_bid(rivals, i);
		}
	}
	return false;
}

/* Another version of a proposal is a further bid. */
static void note_lie(struct rivals *rivals, const struct trace_event *event)
{
	const struct message *lie = event->message;
	if (lie->kind != rivals->proposal_kind || event->instead == NULL || event->instead->digest == lie->digest) {
		return;
	}
	note_link(rivals, lie);
	struct bid *honest = NULL;
	for (struct bid *bid = rivals->bids; bid < rivals->bids + rivals->n_bids; bid++) {
		if (bid->view == fault_view_of(rivals->run->protocol->messages, lie) && bid->said == lie->digest) {
			return;
		}
		honest = bid->said == event->instead->digest && bid->proposer == event->node ? bid : honest;
	}
	if (honest != NULL) {
		honest->backwards |= UINT64_C(1) << event->node;
	}
	if (honest != NULL && rivals->n_bids < BIDS) {
		const struct message_field *field = field_of(rivals, lie, FIELD_BATCH);
		const struct batch *batch = field == NULL ? NULL : (const void *)(uintptr_t)message_get(lie, field);
		rivals->bids[rivals->n_bids++] = (struct bid){.instance = honest->instance,
			.digest = batch != NULL ? batch->digest : lie->digest,
			.view = honest->view,
			.said = lie->digest,
			.kinds = {lie->kind},
			.proposer = event->node};
	}
}

bool rivals_note(struct rivals *rivals, const struct trace_event *event)
{
	switch (event->what) {
	case TRACE_SEND:
	case TRACE_SELF:
		return note_sent(rivals, event->node, event->message);
	case TRACE_RECEIVE:
	case TRACE_TIMER:
		rivals->voters[event->node].handling = event->message != NULL ? event->message->kind : 0;
		return false;
	case TRACE_PROPOSED:
		add_bid(rivals, event);
		return false;
	case TRACE_APPENDED: {
		if (bid_with_value(rivals, event) == NULL) {
			add_bid(rivals, event); /* such as the first entry of a leader */
		}
		struct bid *bid = bid_with_value(rivals, event);
		return bid != NULL && take_step(rivals, bid, event->node, STORED);
	}
	case TRACE_LIE:
		note_lie(rivals, event);
		return false;
	case TRACE_COMMITTED:
		return note_commit(rivals, event);
	default:
		return false;
	}
}

/* `rival` may be NULL. */
static struct danger danger_of(const struct bid *first, const struct bid *rival)
{
	struct danger danger = {.strength = strength(first), .has_rival = rival != NULL};
	if (first->backwards != 0 || (rival != NULL && rival->backwards != 0)) {
		danger.course = COURSE_BACKWARDS;
	}
	if (rival != NULL) {
		danger.rival_strength = strength(rival);
		if (rival->comes_back || (rival->view < first->view && danger.strength >= 2)) {
			danger.course = COURSE_TAKING_TURNS;
		}
	}
	return danger;
}

/* A rival without any strength is more than no rival. */
static unsigned rivalry(struct danger danger)
{
	return danger.has_rival ? 1 + danger.rival_strength : 0;
}

unsigned danger_rank(struct danger danger)
{
	static const unsigned weights[COURSES] = {[COURSE_ORDINARY] = FITTED_WEIGHT_ORDINARY,
		[COURSE_BACKWARDS] = FITTED_WEIGHT_BACKWARDS,
		[COURSE_TAKING_TURNS] = FITTED_WEIGHT_TAKING_TURNS};
	return (danger.strength + 1) * (rivalry(danger) + 1) * weights[danger.course];
}

unsigned danger_index(struct danger danger)
{
	assert(danger.strength < STRENGTHS);
	assert(danger.rival_strength < STRENGTHS);
	return (danger.course * (STRENGTHS + 1) + rivalry(danger)) * STRENGTHS + danger.strength;
}

struct danger danger_at(unsigned index)
{
	assert(index < DANGERS);
	unsigned rival = index / STRENGTHS % (STRENGTHS + 1);
	return (struct danger){.strength = index % STRENGTHS,
		.has_rival = rival > 0,
		.rival_strength = rival > 0 ? rival - 1 : 0,
		.course = (enum course)(index / STRENGTHS / (STRENGTHS + 1))};
}

static bool is_later(const struct bid *bid, const struct bid *first)
{
	uint64_t view = bid->latest > 0 ? bid->latest : bid->view,
			 first_view = first->latest > 0 ? first->latest : first->view;
	return bid->instance == first->instance && (view > first_view || (view == first_view && bid > first));
}

/* The hash of what the validator has done for the bid, which may be NULL. */
static uint64_t hash_deeds(const struct bid *bid, uint32_t node)
{
	if (bid == NULL) {
		return 0;
	}
	uint64_t hash = 2 * (bid->committers >> node & 1) + (bid->backwards >> node & 1);
	for (unsigned step = 0; step < BID_STEPS; step++) {
		hash = 2 * hash + (bid->takers[step] >> node & 1);
	}
	return hash;
}

/* The number of things that these validators have done for the bid. */
static unsigned count_deeds(const struct bid *bid, uint64_t nodes)
{
	int n = __builtin_popcountll(bid->committers & nodes) + __builtin_popcountll(bid->backwards & nodes);
	for (unsigned step = 0; step < BID_STEPS; step++) {
		n += __builtin_popcountll(bid->takers[step] & nodes);
	}
	return (unsigned)n;
}

bool rivals_standing(const struct rivals *rivals, struct standing *standing)
{
	const struct bid *end = rivals->bids + rivals->n_bids, *worst = rivals->bids, *worst_rival = NULL;
	if (rivals->n_bids == 0) {
		return false;
	}
	*standing = (struct standing){0};
	for (const struct bid *first = rivals->bids; first < end; first++) {
		for (const struct bid *later = rivals->bids; later < end; later++) {
			const struct bid *rival = is_later(later, first) && later->digest != first->digest ? later : NULL;
			if ((rival != NULL || later == first) &&
				danger_rank(danger_of(first, rival)) > danger_rank(standing->danger)) {
				standing->danger = danger_of(first, rival);
				worst = first;
				worst_rival = rival;
			}
		}
	}
	/* The hash is a sum, since the numbers of validators do not matter. */
	uint64_t honest = 0;
	for (uint32_t node = 0; node < rivals->n_validators; node++) {
		bool lies = rivals->run->nodes[node].byzantine;
		honest |= (uint64_t)!lies << node;
		standing->hash += state_mix(state_mix(lies, hash_deeds(worst, node)), hash_deeds(worst_rival, node));
	}
	for (const struct bid *bid = rivals->bids; bid < end; bid++) {
		standing->witnesses += count_deeds(bid, honest);
	}
	return true;
}
