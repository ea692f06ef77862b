#include "story_relevance.h"

#include "base/memory.h"

#include <math.h>
#include <stdlib.h>

/* These numbers were fitted to the stories of the published flaws. */
#define FADING .85   /* for each message between an act and its effect */
#define FAINTEST .2  /* causes are not followed further */
#define ELECTION .6  /* of a leader that proposes or commits a disputed value */
#define SILENCED .6  /* a lost message of a validator that knows a disputed commit */
#define BESIDE .3    /* another proposal, or something that a validator does together with a disputed commit */
#define REPEATED .95 /* for each later pattern at the end of a stall */

#define QUORUM_HANDLERS 20000 /* the messages of a quorum are looked for among so many */
#define OPEN_VALUES 3         /* whose proposals the story of a stall tells */

struct judge {
	const struct story_record *record;
	double *acts, *handlers;
	sim_time turn_ns;
	bool proposes[STORY_KINDS]; /* by kind of message: it carries a marked proposal */
};

static void raise_to(double *relevance, double least)
{
	*relevance = fmax(*relevance, least);
}

/* The act matters, and so do its causes. */
static void mark(struct judge *judge, uint32_t act, double relevance)
{
	if (act != STORY_NONE) {
		raise_to(&judge->acts[act], relevance);
		raise_to(&judge->handlers[judge->record->acts[act].handler], relevance);
	}
}

static uint32_t last_act_of(const struct story_record *record, uint32_t node, enum topic topic, uint32_t before)
{
	for (uint32_t act = before; act-- > 0;) {
		if (story_deed_of(record, act)->topic == topic && story_deed_of(record, act)->node == node) {
			return act;
		}
	}
	return STORY_NONE;
}

static bool has_value(const struct deed *deed, enum topic topic, const struct deed *of)
{
	return deed->topic == topic && deed->instance == of->instance && deed->digest == of->digest;
}

/* The messages that carry a proposal, and the answers to them in the same view. */
static void mark_answers(struct judge *judge, uint32_t proposal)
{
	const struct story_record *record = judge->record;
	double *follows = memory_zeroed(record->n_acts, sizeof(*follows));
	uint32_t first = proposal;
	while (first > 0 && record->acts[first - 1].handler == record->acts[proposal].handler) {
		first--;
	}
	for (uint32_t act = first; act < record->n_acts; act++) {
		uint32_t handler = record->acts[act].handler, cause = record->handlers[handler].cause;
		const struct deed *deed = story_deed_of(record, act);
		if (deed->name == NULL) {
			continue;
		}
		if (handler == record->acts[proposal].handler) {
			follows[act] = act > proposal ? 1 : FADING * FADING;
			judge->proposes[deed->kind] |= act > proposal && deed->topic == TOPIC_MESSAGE;
		} else if (cause != STORY_NONE && story_deed_of(record, cause)->view == deed->view) {
			follows[act] = FADING * follows[cause];
		}
		raise_to(&judge->acts[act], follows[act]);
	}
	free(follows);
}

static void mark_proposal(struct judge *judge, uint32_t act)
{
	const struct story_record *record = judge->record;
	if (act == STORY_NONE || judge->acts[act] == 1) {
		return;
	}
	mark(judge, act, 1);
	mark_answers(judge, act);
	mark(judge, last_act_of(record, story_deed_of(record, act)->node, TOPIC_LEADER, act), ELECTION);
	judge->turn_ns = story_time_of(record, act) < judge->turn_ns ? story_time_of(record, act) : judge->turn_ns;
}

/* Marks the first commit of a value, and the first and the last proposal before it. */
static void mark_value(struct judge *judge, const struct deed *value)
{
	const struct story_record *record = judge->record;
	uint32_t first = STORY_NONE, last = STORY_NONE, commit = 0;
	for (; !has_value(story_deed_of(record, commit), TOPIC_COMMIT, value); commit++) {
		if (has_value(story_deed_of(record, commit), TOPIC_PROPOSAL, value)) {
			first = first == STORY_NONE ? commit : first;
			last = commit;
		}
	}
	mark_proposal(judge, first);
	mark_proposal(judge, last);
	mark(judge, commit, 1);
	for (uint32_t act = commit; act-- > 0 && record->acts[act].handler == record->acts[commit].handler;) {
		mark(judge, act, story_deed_of(record, act)->topic == TOPIC_COMMIT ? 0 : BESIDE);
	}
	uint32_t node = story_deed_of(record, commit)->node;
	mark(judge, last_act_of(record, node, TOPIC_LEADER, commit), ELECTION);
	for (const struct deed *deed = record->deeds; deed < record->deeds + record->n_deeds; deed++) {
		if (deed->node == node && deed->first_act > commit && deed->copies.lost_by != NULL) {
			raise_to(&judge->acts[deed->first_act], SILENCED);
			break;
		}
	}
}

/* False: the broken instance has no two different commits. */
static bool mark_conflict(struct judge *judge)
{
	const struct story_record *record = judge->record;
	const struct deed *first = NULL;
	for (const struct deed *deed = record->deeds; deed < record->deeds + record->n_deeds; deed++) {
		if (deed->topic != TOPIC_COMMIT || deed->instance != record->broken.instance ||
			record->validators[deed->node].lies) {
			continue;
		}
		if (first != NULL && deed->digest != first->digest) {
			mark_value(judge, first);
			mark_value(judge, deed);
			return true;
		}
		first = first == NULL ? deed : first;
	}
	return false;
}

/* Marks the decisions about a graph's disputed leader, and less so the decisions and the messages of the next rounds. */
static void mark_dispute(struct judge *judge, uint64_t round)
{
	const struct story_record *record = judge->record;
	for (const struct deed *deed = record->deeds; deed < record->deeds + record->n_deeds; deed++) {
		double relevance = deed->view < round ? 0 : 2 / (2 + (double)(deed->view - round));
		if (deed->topic == TOPIC_SLOT && (deed->node == record->broken.node || deed->node == record->broken.peer)) {
			mark(judge, deed->first_act, relevance);
		} else if (deed->topic == TOPIC_MESSAGE) {
			raise_to(&judge->acts[deed->first_act], relevance);
		}
	}
}

/* Marks the last handler, and what the violation names: its transactions, or the latest such act of the other validator. A
 * reply to a client comes with the last commit of its sender, which shows whether the reply is stale. */
static void mark_ending(struct judge *judge)
{
	const struct story_record *record = judge->record;
	const struct broken *broken = &record->broken;
	if (record->n_handlers > 0) {
		judge->handlers[record->n_handlers - 1] = 1;
	}
	if (!broken->is_set || record->n_acts < 2) {
		return;
	}
	uint32_t last = record->n_acts - 2;
	mark(judge, last, 1);
	mark(judge, last_act_of(record, broken->node, story_deed_of(record, last)->topic, last + 1), 1);
	mark(judge, last_act_of(record, broken->peer, story_deed_of(record, last)->topic, last + 1), 1);
	for (const struct deed *deed = record->deeds; deed < record->deeds + record->n_deeds; deed++) {
		bool is_report = deed->topic == TOPIC_COMMIT || deed->topic == TOPIC_PROPOSAL;
		bool is_named = deed->instance == broken->instance || (broken->of_clients && deed->instance == broken->other);
		if (is_named && (broken->of_clients ? deed->topic == TOPIC_CLIENT : is_report)) {
			mark(judge, deed->first_act, FADING);
		}
		if (is_named && broken->of_clients && deed->topic == TOPIC_CLIENT) {
			mark(judge, last_act_of(record, deed->node, TOPIC_COMMIT, deed->first_act), FADING);
		}
	}
}

/* Marks the first proposals of the first instance that some live validator has not executed. */
static void mark_open_proposals(struct judge *judge)
{
	const struct story_record *record = judge->record;
	const struct deed *values[OPEN_VALUES];
	uint64_t executed = UINT64_MAX;
	size_t n = 0;
	for (const struct last_state *state = record->validators; state < record->validators + record->run.n_validators;
		 state++) {
		executed = !state->is_down && !state->lies && state->executed < executed ? state->executed : executed;
	}
	for (const struct deed *deed = record->deeds; deed < record->deeds + record->n_deeds; deed++) {
		bool is_new = deed->topic == TOPIC_PROPOSAL && deed->instance == executed + 1 && n < OPEN_VALUES;
		for (size_t i = 0; i < n && is_new; i++) {
			is_new = values[i]->digest != deed->digest;
		}
		if (is_new) {
			values[n++] = deed;
			mark_proposal(judge, deed->first_act);
		} else if (deed->topic == TOPIC_COMMIT && deed->instance == executed + 1) {
			mark(judge, deed->first_act, FADING);
		}
	}
}

/* A stall repeats the same steps in view after view. The last one of each pattern shows what the validators still try. */
static void mark_repetitions(struct judge *judge)
{
	const struct story_record *record = judge->record;
	bool *is_seen = memory_zeroed(record->n_groups + 1, sizeof(*is_seen));
	double relevance = 1;
	for (uint32_t act = record->n_acts; act-- > 0 && story_time_of(record, act) >= record->calm_ns;) {
		const struct deed *deed = story_deed_of(record, act);
		bool counts = deed->topic == TOPIC_MESSAGE || deed->topic == TOPIC_LIE || deed->topic == TOPIC_REASON;
		if (counts && !is_seen[deed->pattern]) {
			is_seen[deed->pattern] = true;
			raise_to(&judge->acts[act], relevance);
			relevance *= REPEATED;
		}
	}
	free(is_seen);
}

/* The handler's message may have completed a quorum. The latest such message of each other sender is then a cause too. */
static void mark_causes(struct judge *judge, uint32_t handler)
{
	const struct story_record *record = judge->record;
	const struct handler *own = &record->handlers[handler];
	const struct deed *last = story_deed_of(record, own->cause);
	struct node_set senders = {0};
	for (uint32_t i = handler + 1; i-- > 0 && handler - i < QUORUM_HANDLERS;) {
		const struct handler *other = &record->handlers[i];
		if (other->node != own->node || other->cause == STORY_NONE) {
			continue;
		}
		const struct deed *deed = story_deed_of(record, other->cause);
		if (deed->kind == last->kind && deed->view == last->view && deed->instance == last->instance &&
			!node_set_has(&senders, deed->node)) {
			node_set_add(&senders, deed->node);
			mark(judge, other->cause, FADING * judge->handlers[handler]);
		}
	}
}

/* A reason matters as much as its handler. A validator's fault matters if the validator matters before and after it. */
static void mark_reasons_and_faults(struct judge *judge)
{
	const struct story_record *record = judge->record;
	double *before = memory_zeroed(record->n_acts + 1, sizeof(*before));
	double so_far[STORY_NODES] = {0}, later[STORY_NODES] = {0};
	for (uint32_t act = 0; act < record->n_acts; act++) {
		uint32_t node = story_deed_of(record, act)->node;
		if (node < STORY_NODES) {
			before[act] = so_far[node];
			so_far[node] = fmax(so_far[node], judge->acts[act]);
		}
	}
	for (uint32_t act = record->n_acts; act-- > 0;) {
		const struct deed *deed = story_deed_of(record, act);
		if (deed->node >= STORY_NODES) {
			continue;
		}
		if (deed->topic == TOPIC_REASON) {
			raise_to(&judge->acts[act], judge->handlers[record->acts[act].handler]);
		} else if (deed->topic == TOPIC_FAULT) {
			raise_to(&judge->acts[act], fmin(before[act], later[deed->node]));
		} else {
			later[deed->node] = fmax(later[deed->node], judge->acts[act]);
		}
	}
	free(before);
}

struct relevance story_relevance(const struct story_record *record)
{
	struct judge judge = {.record = record,
		.acts = memory_zeroed(record->n_acts + 1, sizeof(*judge.acts)),
		.handlers = memory_zeroed(record->n_handlers + 1, sizeof(*judge.handlers)),
		.turn_ns = SIM_NEVER};
	if (record->stalled) {
		mark_open_proposals(&judge);
		mark_repetitions(&judge);
	} else if (!record->broken.is_set || record->broken.of_clients || !mark_conflict(&judge)) {
		mark_ending(&judge);
	}
	uint64_t disputed = graph_record_disputed_round(record->graphs.context);
	if (disputed > 0) {
		mark_dispute(&judge, disputed);
	}
	for (uint32_t handler = record->n_handlers; handler-- > 0;) {
		if (judge.handlers[handler] >= FAINTEST && record->handlers[handler].cause != STORY_NONE) {
			mark_causes(&judge, handler);
		}
	}
	mark_reasons_and_faults(&judge);
	for (const struct deed *deed = record->deeds; deed < record->deeds + record->n_deeds && !record->stalled; deed++) {
		if (deed->topic == TOPIC_MESSAGE && judge.proposes[deed->kind]) {
			raise_to(&judge.acts[deed->first_act], BESIDE);
		}
	}
	free(judge.handlers);
	return (struct relevance){judge.acts, judge.turn_ns == SIM_NEVER ? 0 : judge.turn_ns};
}
