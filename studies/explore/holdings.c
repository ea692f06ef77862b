/* The states of planned schedules (plans.h): what each validator holds for an open instance when a turn ends.
 *
 * A validator holds the value of its latest vote in a step, or the value in its log. Only the digests in messages count, so the
 * values that a new leader repeats or fills in are seen too. The numbers of validators, views and instances do not matter, which
 * leaves a few hundred states. Twins count as two validators. */
#include "plans.h"

#include "fitted.h"

#include "base/memory.h"
#include "engine/fault.h"

#include <assert.h>

#define ROWS 24    /* further steps are ignored */
#define VALUES 3   /* of a row; the last one stands for all further values */
#define IN_LOG 0   /* in place of the kind of a vote */
#define HOLDERS 32 /* two for each validator; further validators are ignored */

struct holding {
	uint64_t view;
	uint32_t value; /* one more than its index; 0: the validator holds nothing */
};

/* One step of one instance. */
struct row {
	uint64_t instance, committers;
	unsigned kind, step;
	uint64_t values[VALUES];
	uint32_t n_values, newest_turn; /* the turn in which the last value appeared */
	bool returns;                   /* an older value got a vote in a later turn */
	struct holding holdings[HOLDERS];
};

struct holdings {
	struct reached *reached;
	const struct frame *frame;
	const struct schedule *schedule;
	struct trace_run run;
	uint32_t turn, n_holders;
	uint64_t first_open; /* the history has committed all earlier instances */
	uint64_t log_terms[HOLDERS], log_lengths[HOLDERS];
	struct row rows[ROWS];
	uint32_t n_rows;
};

static void begin(void *context, const struct trace_run *run)
{
	struct holdings *holdings = context;
	holdings->run = *run;
	holdings->n_holders = 2 * run->n_validators < HOLDERS ? 2 * run->n_validators : HOLDERS;
}

/* NULL: there is no room for another row. */
static struct row *row_of(struct holdings *holdings, uint64_t instance, unsigned kind)
{
	unsigned step = 0;
	for (struct row *row = holdings->rows; row < holdings->rows + holdings->n_rows; row++) {
		if (row->instance == instance && row->kind == kind) {
			return row;
		}
		step += row->instance == instance;
	}
	if (holdings->n_rows == ROWS) {
		return NULL;
	}
	if (kind == IN_LOG || step >= BID_STEPS) {
		step = BID_STEPS - 1;
	}
	holdings->rows[holdings->n_rows] = (struct row){.instance = instance, .kind = kind, .step = step};
	return &holdings->rows[holdings->n_rows++];
}

static void hold(
	struct holdings *holdings, uint32_t holder, uint64_t instance, unsigned kind, uint64_t view, uint64_t value)
{
	assert(holder < holdings->n_holders);
	struct row *row = instance < holdings->first_open ? NULL : row_of(holdings, instance, kind);
	if (row == NULL) {
		return;
	}
	uint32_t i = 0;
	while (i < row->n_values && i < VALUES - 1 && row->values[i] != value) {
		i++;
	}
	if (i == row->n_values) {
		row->values[row->n_values++] = value;
		row->newest_turn = holdings->turn;
	}
	row->returns |= i + 1 < row->n_values && holdings->turn > row->newest_turn;
	row->holdings[holder] = (struct holding){view, i + 1};
}

/* An entry replaces all later ones. Entries of different terms differ, even if both are empty. */
static void note_appended(struct holdings *holdings, const struct trace_event *event)
{
	const uint32_t holder = 2 * event->node;
	for (struct row *row = holdings->rows; row < holdings->rows + holdings->n_rows; row++) {
		if (row->kind == IN_LOG && row->instance > event->instance) {
			row->holdings[holder].value = 0;
		}
	}
	holdings->log_terms[holder] = event->view;
	holdings->log_lengths[holder] = event->instance;
	hold(holdings, holder, event->instance, IN_LOG, event->view, state_mix(event->digest, event->view));
}

/* A vote is a message of the normal case that names a digest. */
static void note_sent(struct holdings *holdings, const struct trace_event *event)
{
	const struct message *message = event->message;
	const struct message_format *formats = holdings->run.protocol->messages;
	const struct message_format *format = message_format_for(formats, message);
	const unsigned kind = message->kind - MESSAGE_PROTOCOL;
	if (kind >= 64 || (holdings->frame->usual_kinds >> kind & 1) == 0 || format == NULL || format->fields == NULL) {
		return;
	}
	const struct message_field *field = format->fields;
	while (field->name != NULL && field->type != FIELD_DIGEST && field->type != FIELD_VOTE) {
		field++;
	}
	const uint64_t value = field->name == NULL ? 0 : message_get(message, field);
	if (value != 0 || (field->name != NULL && field->type == FIELD_DIGEST)) {
		const uint32_t holder = 2 * event->node + holdings->run.nodes[event->node].twin;
		hold(holdings, holder, fault_instance_of(formats, message), message->kind, fault_view_of(formats, message),
			value);
	}
}

static void note_committed(struct holdings *holdings, const struct trace_event *event)
{
	if (event->at_ns < holdings->schedule->plans.begin_ns && event->instance >= holdings->first_open) {
		holdings->first_open = event->instance + 1;
		holdings->n_rows = 0;
	}
	for (struct row *row = holdings->rows; row < holdings->rows + holdings->n_rows; row++) {
		row->committers |= (uint64_t)(row->instance == event->instance) << event->node;
	}
}

/* What the validator holds, and how this compares with the others: protocols decide by the latest view or the best log. */
static uint64_t hash_holder(const struct holdings *holdings, const struct row *row, uint32_t holder)
{
	const struct holding *own = &row->holdings[holder];
	bool has_older_view = false, has_older_log = false, has_shorter_log = false;
	for (uint32_t other = 0; other < holdings->n_holders; other++) {
		has_older_view |= own->value != 0 && row->holdings[other].value != 0 && row->holdings[other].view > own->view;
		has_older_log |= holdings->log_terms[other] > holdings->log_terms[holder];
		has_shorter_log |= holdings->log_lengths[other] > holdings->log_lengths[holder];
	}
	const uint32_t node = holder / 2;
	const bool facts[] = {has_older_view, has_older_log, has_shorter_log, holdings->run.nodes[node].byzantine,
		(row->committers >> node & 1) != 0, (holdings->schedule->plans.faulty >> node & 1) != 0};
	uint64_t hash = own->value;
	for (size_t i = 0; i < sizeof(facts) / sizeof(facts[0]); i++) {
		hash = 2 * hash + facts[i];
	}
	return state_mix(row->kind, hash);
}

/* A log has the view of its last entry. */
static uint64_t view_of(const struct holdings *holdings, const struct row *row, uint32_t holder)
{
	return row->kind == IN_LOG ? holdings->log_terms[holder] : row->holdings[holder].view;
}

static enum decision decision_of(const struct holdings *holdings, const struct row *row)
{
	if (row->committers == 0) {
		return DECISION_OPEN;
	}
	const uint32_t committer = 2 * (uint32_t)__builtin_ctzll(row->committers);
	const uint32_t value = row->holdings[committer].value;
	for (uint32_t other = 0; other < holdings->n_holders && value != 0; other++) {
		const bool has_rival = row->holdings[other].value != 0 && row->holdings[other].value != value;
		if (has_rival && view_of(holdings, row, other) > view_of(holdings, row, committer)) {
			return DECISION_ENDANGERED;
		}
	}
	return DECISION_TAKEN;
}

static void reach(struct holdings *holdings, const struct row *row, sim_time at_ns)
{
	const struct plans *plans = &holdings->schedule->plans;
	/* A state does not tell all that matters, so it is split among several schedules. */
	uint64_t hash = holdings->schedule->seed % FITTED_SCHEDULES_OF_STATE;
	bool is_open = false;
	for (uint32_t holder = 0; holder < holdings->n_holders; holder++) {
		const bool lies = holdings->run.nodes[holder / 2].byzantine;
		is_open |= !lies && (row->committers >> holder / 2 & 1) == 0;
		if (holder % 2 == 0 || lies) {
			hash += hash_holder(holdings, row, holder); /* a sum, since the order of validators does not matter */
		}
	}
	const enum contest contest = row->returns ? CONTEST_RETURNS : (enum contest)(row->n_values - 1);
	const unsigned family = stage_index(
		(struct stage){plans->is_large, plans->has_history, row->step, decision_of(holdings, row), contest});
	const uint16_t state = (uint16_t)(state_mix(hash, family) >> 40);
	struct reached *reached = holdings->reached;
	for (uint32_t i = 0; i < reached->n; i++) {
		is_open &= reached->all[i].state != state;
	}
	if (is_open) {
		static_assert(ROWS * PLANNED_TURNS <= STATES_OF_RUN, "all states fit");
		reached->all[reached->n++] = (struct reached_state){.state = state,
			.family = (uint8_t)family,
			.view = (uint8_t)holdings->turn,
			.at_ns = at_ns - plans->begin_ns};
	}
}

/* The turn in which this event happens, or an earlier one. */
static uint64_t turn_of(const struct holdings *holdings, const struct trace_event *event)
{
	const struct plans *plans = &holdings->schedule->plans;
	if (event->at_ns < plans->begin_ns) {
		return 0;
	}
	if (plans->period_ns > 0) {
		return (uint64_t)((event->at_ns - plans->begin_ns) / plans->period_ns);
	}
	if (event->what != TRACE_SEND || event->message->kind < MESSAGE_PROTOCOL ||
		event->at_ns >= holdings->schedule->span_ns) {
		return 0;
	}
	const uint64_t view = fault_view_of(holdings->run.protocol->messages, event->message);
	const uint64_t turn = view - holdings->frame->first.view;
	return turn <= plans->n ? turn : 0; /* other messages have no view, or a false one */
}

static void note(void *context, const struct trace_event *event)
{
	struct holdings *holdings = context;
	if (event->node >= holdings->n_holders / 2 || holdings->turn >= holdings->schedule->plans.n) {
		return;
	}
	const uint64_t turn = turn_of(holdings, event);
	if (turn > holdings->turn) {
		for (uint32_t i = 0; i < holdings->n_rows; i++) {
			reach(holdings, &holdings->rows[i], event->at_ns);
		}
		holdings->turn = (uint32_t)turn;
	}
	if (event->what == TRACE_SEND && event->message->kind >= MESSAGE_PROTOCOL) {
		note_sent(holdings, event);
	} else if (event->what == TRACE_APPENDED) {
		note_appended(holdings, event);
	} else if (event->what == TRACE_COMMITTED && !holdings->run.nodes[event->node].byzantine) {
		note_committed(holdings, event);
	}
}

struct trace_sink holdings_sink(struct reached *reached, const struct frame *frame, const struct schedule *schedule)
{
	struct holdings *holdings = memory_zeroed(1, sizeof(*holdings));
	holdings->reached = reached;
	holdings->frame = frame;
	holdings->schedule = schedule;
	reached->n = 0;
	return (struct trace_sink){.context = holdings, .begin = begin, .event = note};
}
