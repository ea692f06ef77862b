#include "novelty.h"

#include "base/memory.h"
#include "engine/fault.h"

#include <string.h>
#include <xxhash.h>

#define INSTANCES 64 /* the latest ones */
#define VALUES 4     /* of an instance */
#define ROOM (STATES / 2 / DANGERS)
#define RESTART 2 /* in place of the kind of the last message */

/* How the view of a message compares with the highest one in which its receiver has sent. */
enum age { AGE_CURRENT, AGE_OLDER, AGE_NEWER, AGES = 4 };

/* What a validator is handling. */
struct input {
	bool is_timer;
	uint32_t kind; /* of a message */
	enum age age;
};

struct validator {
	uint64_t view, n_commits;
	uint64_t reason;    /* a hash of the latest one */
	uint64_t sent_view; /* the highest of its messages */
	uint32_t sent;      /* the kind of its last message */
	struct input handling;
};

struct instance {
	uint64_t number, first_view; /* of its first commit */
	uint64_t values[VALUES], committers;
	uint32_t n_values, committed; /* the index of the committed value */
};

/* How far a view has got: its latest new kind of message. */
struct view {
	uint64_t kinds, senders, committers;
	uint64_t digest; /* of its first proposal */
	unsigned kind;
};

struct novelty {
	struct reached *reached;
	uint64_t known[STATES / 64];
	sim_time now_ns;
	uint32_t n_validators;
	struct validator validators[EXPLORE_VALIDATORS_MAX];
	struct instance instances[INSTANCES];
	uint64_t view, height; /* the highest of all messages; the height only if views begin anew */
	bool views_begin_anew;
	struct view current;
	struct trace_run run;
	struct rivals rivals;
	uint64_t summaries[2], digests[2]; /* of the two views before, the latest first */
};

static void begin(void *context, const struct trace_run *run)
{
	struct novelty *novelty = context;
	novelty->n_validators = run->n_validators < EXPLORE_VALIDATORS_MAX ? run->n_validators : EXPLORE_VALIDATORS_MAX;
	novelty->run = *run;
	novelty->rivals.run = &novelty->run;
	novelty->rivals.n_validators = novelty->n_validators;
	novelty->rivals.quorum = run->n_validators - (uint32_t)run->scenario->n_faulty;
	for (uint32_t i = 0; i < novelty->n_validators; i++) {
		novelty->rivals.liars |= (uint64_t)run->nodes[i].byzantine << i;
	}
}

static uint8_t as_byte(uint64_t number)
{
	return (uint8_t)(number < UINT8_MAX ? number : UINT8_MAX);
}

static void reach_with(struct novelty *novelty, unsigned family, uint64_t hash, unsigned witnesses)
{
	uint32_t state = (uint32_t)(state_mix(hash, family) >> 40);
	/* Each danger has its own room, so that the many harmless states leave some for the others. */
	bool is_harmless = family < OF_RIVALS || family >= OF_LIES;
	state = is_harmless ? state % (STATES / 2) : STATES / 2 + (family - OF_RIVALS) * ROOM + state % ROOM;
	struct reached *reached = novelty->reached;
	if ((novelty->known[state / 64] >> state % 64 & 1) == 0 && reached->n < STATES_OF_RUN) {
		novelty->known[state / 64] |= UINT64_C(1) << state % 64;
		reached->all[reached->n++] = (struct reached_state){.state = (uint16_t)state,
			.family = (uint8_t)family,
			.view = as_byte(novelty->view),
			.witnesses = as_byte(witnesses),
			.at_ns = novelty->now_ns};
	}
}

static void reach(struct novelty *novelty, enum state_family family, uint64_t hash)
{
	reach_with(novelty, family, hash, 0);
}

/* 0, 1 or 2: none, one or more ahead. */
static unsigned lead(uint64_t value, uint64_t last)
{
	return value - last > 2 ? 2 : (unsigned)(value - last);
}

/* 0, 1 or 2: none of the validators, fewer than half, or more. */
static unsigned how_many(const struct novelty *novelty, uint64_t validators)
{
	uint32_t n = (uint32_t)__builtin_popcountll(validators);
	return (n > 0) + (2 * n >= novelty->n_validators);
}

/* Which leads in views and commits occur. */
static uint64_t spread(const struct novelty *novelty)
{
	uint64_t view = UINT64_MAX, n_commits = UINT64_MAX, leads = 0;
	const struct validator *end = novelty->validators + novelty->n_validators;
	for (const struct validator *validator = novelty->validators; validator < end; validator++) {
		view = validator->view < view ? validator->view : view;
		n_commits = validator->n_commits < n_commits ? validator->n_commits : n_commits;
	}
	for (const struct validator *validator = novelty->validators; validator < end; validator++) {
		leads |= 1U << (3 * lead(validator->view, view) + lead(validator->n_commits, n_commits));
	}
	return leads;
}

/* A standing that outlasts a view is another state: no message on its way has ended it. */
static void reach_standing(struct novelty *novelty, bool has_lasted)
{
	struct standing standing;
	if (rivals_standing(&novelty->rivals, &standing)) {
		reach_with(novelty, OF_RIVALS + danger_index(standing.danger), standing.hash + has_lasted, standing.witnesses);
	}
}

static void end_view(struct novelty *novelty)
{
	reach_standing(novelty, true);
	const struct view *view = &novelty->current;
	unsigned same = (view->digest == novelty->digests[0]) + 2U * (view->digest == novelty->digests[1]);
	uint64_t summary = state_mix(
		state_mix(view->kind, how_many(novelty, view->senders)), how_many(novelty, view->committers));
	reach(novelty, OF_VIEWS,
		state_mix(state_mix(state_mix(novelty->summaries[1], novelty->summaries[0]), summary), same));
	novelty->summaries[1] = novelty->summaries[0];
	novelty->summaries[0] = summary;
	novelty->digests[1] = novelty->digests[0];
	novelty->digests[0] = view->digest;
	novelty->current = (struct view){0};
}

static void note_in_view(struct novelty *novelty, uint32_t sender, const struct message *message, uint64_t number)
{
	uint64_t height = novelty->views_begin_anew ? message->instance : 0, kind = UINT64_C(1) << message->kind % 64;
	if (height > novelty->height || (height == novelty->height && number > novelty->view)) {
		end_view(novelty);
		novelty->height = height;
		novelty->view = number;
	}
	struct view *view = &novelty->current;
	if (height != novelty->height || number != novelty->view) {
		return;
	}
	if ((view->kinds & kind) == 0) {
		view->kinds |= kind;
		view->kind = message->kind;
		view->senders = 0;
	}
	view->senders |= (uint64_t)(view->kind == message->kind) << sender;
}

static struct input message_input(const struct validator *receiver, const struct message *message)
{
	struct input input = {.kind = message->kind, .age = AGE_CURRENT};
	if (message->view != receiver->sent_view) {
		input.age = message->view < receiver->sent_view ? AGE_OLDER : AGE_NEWER;
	}
	return input;
}

static uint64_t hash_input(struct input input)
{
	return input.is_timer ? 1 : (uint64_t)input.kind * AGES + input.age;
}

static void note_sent(struct novelty *novelty, uint32_t sender, const struct message *message)
{
	struct validator *validator = &novelty->validators[sender];
	reach(novelty, OF_MESSAGES, state_mix(state_mix(validator->sent, hash_input(validator->handling)), message->kind));
	validator->sent = message->kind;
	if (novelty->views_begin_anew || message->view > validator->sent_view) {
		validator->sent_view = message->view;
	}
	uint64_t view = fault_view_of(novelty->run.protocol->messages, message);
	if (view != UINT64_MAX) {
		note_in_view(novelty, sender, message, view);
	}
}

static void note_value(struct novelty *novelty, const struct trace_event *event)
{
	struct instance *instance = &novelty->instances[event->instance % INSTANCES];
	if (instance->number != event->instance) {
		*instance = (struct instance){.number = event->instance};
	}
	uint32_t i = 0;
	while (i < instance->n_values && i < VALUES - 1 && instance->values[i] != event->digest) {
		i++;
	}
	instance->values[i] = event->digest;
	instance->n_values += i == instance->n_values;
	uint64_t hash = state_mix(state_mix(state_mix(event->what, instance->n_values), i), event->n_transactions == 0);
	if (instance->committers != 0) {
		hash = state_mix(state_mix(hash, how_many(novelty, instance->committers)), i == instance->committed);
		hash = state_mix(hash, event->view > instance->first_view ? lead(event->view, instance->first_view) : 0);
	} else if (event->what == TRACE_COMMITTED) {
		instance->committed = i;
		instance->first_view = event->view;
	}
	instance->committers |= (uint64_t)(event->what == TRACE_COMMITTED) << event->node;
	reach(novelty, OF_VALUES, hash);
}

static void note(void *context, const struct trace_event *event)
{
	struct novelty *novelty = context;
	if (event->node >= novelty->n_validators || event->what == TRACE_HANDLED) {
		return;
	}
	struct validator *validator = &novelty->validators[event->node];
	novelty->now_ns = event->at_ns;
	if (rivals_note(&novelty->rivals, event)) {
		reach_standing(novelty, false);
	}
	switch (event->what) {
	case TRACE_RECEIVE:
		validator->handling = message_input(validator, event->message);
		return;
	case TRACE_TIMER:
		validator->handling = (struct input){.is_timer = true};
		return;
	case TRACE_FAULT:
		validator->sent = RESTART;
		return;
	case TRACE_SEND:
		if (event->message->kind >= MESSAGE_PROTOCOL) {
			note_sent(novelty, event->node, event->message);
		}
		return;
	case TRACE_REASON: {
		uint64_t reason = XXH3_64bits(event->text, strlen(event->text));
		reach(novelty, OF_REASONS, state_mix(validator->reason, reason));
		validator->reason = reason;
		return;
	}
	case TRACE_PROPOSED:
	case TRACE_APPENDED:
		novelty->current.digest = novelty->current.digest == 0 ? event->digest : novelty->current.digest;
		note_value(novelty, event);
		return;
	case TRACE_STATE:
		validator->view = event->node_view;
		break;
	case TRACE_COMMITTED:
		validator->n_commits++;
		novelty->current.committers |= UINT64_C(1) << event->node;
		note_value(novelty, event);
		break;
	case TRACE_CANDIDATE:
	case TRACE_REVOKED:
	case TRACE_ROLLBACK:
	case TRACE_LEADS:
		break;
	default:
		return;
	}
	reach(novelty, OF_SPREAD, state_mix(event->what, spread(novelty)));
}

struct trace_sink novelty_sink(struct reached *reached, const struct frame *frame)
{
	struct novelty *novelty = memory_zeroed(1, sizeof(*novelty));
	novelty->reached = reached;
	novelty->views_begin_anew = !frame->drawing.counts_views;
	novelty->rivals.counts_views = frame->drawing.counts_views;
	novelty->rivals.usual_kinds = frame->usual_kinds;
	reached->n = 0;
	return (struct trace_sink){.context = novelty, .begin = begin, .event = note};
}

void novelty_begin_anew(const struct trace_sink *sink)
{
	struct novelty *novelty = sink->context;
	memset(novelty->known, 0, sizeof(novelty->known));
	novelty->reached->n = 0;
}

void novelty_reach_lie(const struct trace_sink *sink, enum state_family family, uint64_t hash, uint64_t view)
{
	struct novelty *novelty = sink->context;
	uint32_t n = novelty->reached->n;
	reach(novelty, family, hash);
	if (novelty->reached->n > n && view < novelty->view) {
		novelty->reached->all[n].view = as_byte(view);
	}
}
