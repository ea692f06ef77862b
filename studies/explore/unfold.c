#include "unfold.h"

#include "attempt.h"

#include "base/memory.h"
#include "base/sort_order.h"
#include "engine/fault.h"
#include "engine/world.h"

#include <stdlib.h>

#define COPIES_MAX 400000
#define RULES_MAX 400
#define ANY UINT64_MAX

struct fate {
	enum { ARRIVES, DELAYED, DROPPED, RESTARTS } what;
	sim_time delay_ns; /* 0 unless it is delayed */
};

/* One copy of a message, and later all copies that one rule concerns. Validators are bits; `from` 0: any sender.
 * With the kind ANY, `from` restarts without a message. */
struct copies {
	uint64_t kind, view, instance, from, to;
	sim_time from_ns, until_ns;
	struct fate fate;
	bool follows; /* earlier copies on its link had another fate */
	size_t order;
};

struct record {
	struct copies *all;
	size_t n, capacity;
	const struct message_format *formats;
	uint32_t n_validators;
	struct copies last_sent[EXPLORE_VALIDATORS_MAX];
	bool by_instance, restarts, ended;
};

static void begin(void *context, const struct trace_run *run)
{
}

static struct copies copies_of(const struct record *record, uint32_t from, const struct trace_event *event)
{
	const struct message *message = event->message;
	bool request = message->kind == MESSAGE_REQUEST;
	return (struct copies){.kind = message->kind,
		.view = request ? ANY : fault_view_of(record->formats, message),
		.instance = request || record->by_instance ? fault_instance_of(record->formats, message) : ANY,
		.from = request ? 0 : UINT64_C(1) << from,
		.from_ns = event->at_ns};
}

static void add(struct record *record, struct copies copies)
{
	record->all = memory_grow(record->all, sizeof(*record->all), record->n + 1, &record->capacity);
	copies.order = record->n;
	record->all[record->n++] = copies;
	record->ended |= record->n >= COPIES_MAX;
}

static void note_sent(struct record *record, const struct trace_event *event)
{
	bool own = event->message->kind >= MESSAGE_PROTOCOL && event->node < record->n_validators;
	if (!own && event->message->kind != MESSAGE_REQUEST) {
		return;
	}
	struct copies copies = copies_of(record, event->node, event);
	for (uint32_t to = 0; to < record->n_validators; to++) {
		if (to == event->peer || (event->peer == NODE_NONE && to != event->node)) {
			copies.to = UINT64_C(1) << to;
			add(record, copies);
		}
	}
	if (own) {
		record->last_sent[event->node] = copies;
	}
}

/* The copy is among the latest ones. A liar may have changed it. */
static void note_fate(
	struct record *record, uint32_t from, uint32_t to, const struct trace_event *event, struct fate fate)
{
	struct copies copy = copies_of(record, from, event);
	for (size_t i = record->n; i-- > 0 && record->all[i].from_ns == event->at_ns;) {
		struct copies *sent = &record->all[i];
		if (sent->kind == copy.kind && sent->from == copy.from && sent->to == UINT64_C(1) << to) {
			sent->view = copy.view;
			sent->instance = copy.instance;
			sent->fate = fate;
			return;
		}
	}
}

static void note(void *context, const struct trace_event *event)
{
	struct record *record = context;
	record->ended |= event->what == TRACE_VIOLATED;
	if (record->ended) {
		return;
	}
	if (event->what == TRACE_SEND) {
		note_sent(record, event);
	} else if (event->what == TRACE_DROP && event->flags.by_chaos) {
		note_fate(record, event->peer, event->node, event, (struct fate){.what = DROPPED});
	} else if (event->shaping != NULL && event->shaping->by_chaos && event->shaping->dropped == NULL) {
		sim_time delay_ns = event->shaping->delay_ns;
		note_fate(record, event->node, event->peer, event, (struct fate){delay_ns > 0 ? DELAYED : ARRIVES, delay_ns});
	} else if (trace_is_fault(event, FAULT_CHAOS_RESTART)) {
		add(record,
			(struct copies){
				.kind = ANY, .from = UINT64_C(1) << event->node, .from_ns = event->at_ns, .fate.what = RESTARTS});
	} else if (trace_is_fault(event, FAULT_OF_CRASH) && record->restarts && event->node < record->n_validators) {
		struct copies sent = record->last_sent[event->node];
		if (sent.from != 0 && sent.from_ns == event->at_ns && fault_opens(event->fault)) {
			sent.to = 0;
			sent.fate = (struct fate){.what = RESTARTS};
			add(record, sent);
		}
	}
}

static bool is_same_fate(struct fate a, struct fate b)
{
	return a.what == b.what && a.delay_ns == b.delay_ns;
}

/* Orders by kind, view, instance, sender and receiver. */
static int compare_links(const struct copies *a, const struct copies *b)
{
	const uint64_t keys[][2] = {
		{a->kind, b->kind}, {a->view, b->view}, {a->instance, b->instance}, {a->from, b->from}, {a->to, b->to}};
	size_t i = 0;
	while (i < 4 && keys[i][0] == keys[i][1]) {
		i++;
	}
	return ORDER(keys[i][0], keys[i][1]);
}

/* Restarts come first, since later rules do not see a dropped message. */
static int by_order(const void *a, const void *b)
{
	const struct copies *x = a, *y = b;
	int restarts = ORDER(x->fate.what != RESTARTS, y->fate.what != RESTARTS);
	return restarts != 0 ? restarts : ORDER(x->order, y->order);
}

static int by_link(const void *a, const void *b)
{
	int links = compare_links(a, b);
	return links != 0 ? links : by_order(a, b);
}

/* Keeps one entry for successive copies on a link with the same fate, unless they arrive. */
static void keep_disturbed(struct record *record, sim_time end_ns)
{
	size_t n = 0;
	sort_stable(record->all, record->n, sizeof(*record->all), by_link);
	for (size_t i = 0, next; i < record->n; i = next) {
		struct copies run = record->all[i];
		bool first = !run.follows && run.fate.what != RESTARTS;
		for (next = i + 1; next < record->n && compare_links(&run, &record->all[next]) == 0; next++) {
			if (!is_same_fate(record->all[next].fate, run.fate) || run.fate.what == RESTARTS) {
				record->all[next].follows = true;
				break;
			}
		}
		bool last = next == record->n || !record->all[next].follows;
		run.until_ns = last ? end_ns : record->all[next].from_ns;
		run.until_ns = run.until_ns > run.from_ns ? run.until_ns : run.from_ns + 1;
		run.from_ns = first ? 0 : run.from_ns;
		if (run.fate.what != ARRIVES) {
			record->all[n++] = run;
		}
	}
	record->n = n;
	sort_stable(record->all, record->n, sizeof(*record->all), by_order);
}

/* Joins entries that differ only in their receivers, or only in their senders. Restarts without a message stay apart, since
 * a validator may restart twice at one instant. */
static void join(struct record *record, bool senders)
{
	size_t n = 0;
	for (size_t i = 0; i < record->n; i++) {
		const struct copies *next = &record->all[i];
		struct copies *same = record->all;
		while (same < record->all + n &&
			!(next->kind != ANY && same->kind == next->kind && same->view == next->view &&
				same->instance == next->instance && is_same_fate(same->fate, next->fate) &&
				same->from_ns == next->from_ns && same->until_ns == next->until_ns &&
				(senders ? same->to == next->to : same->from == next->from))) {
			same++;
		}
		if (same == record->all + n) {
			record->all[n++] = *next;
		}
		same->from |= next->from;
		same->to |= next->to;
	}
	record->n = n;
}

static void put_rule(struct drawing *drawing, const char *message, const struct copies *copies)
{
	draw_fault_named(drawing, "rule");
	put_word(drawing, "message", message);
	if (copies->view <= INT64_MAX / 2) {
		put_whole(drawing, "view", (int64_t)copies->view);
	}
	if (copies->instance <= INT64_MAX / 2) {
		put_whole(drawing, "instance", (int64_t)copies->instance);
	}
	if (copies->from != 0) {
		put_nodes(drawing, "from_nodes", copies->from);
	}
	if (copies->to != 0) {
		put_nodes(drawing, "to_nodes", copies->to);
	}
	if (copies->fate.what == DELAYED) {
		put_word(drawing, "action", "delay");
		put_length(drawing, "delay", copies->fate.delay_ns);
	} else {
		put_word(drawing, "action", copies->fate.what == DROPPED ? "drop" : "restart");
	}
	if (copies->from_ns > 0) {
		put_moment(drawing, "from", copies->from_ns);
	}
	put_moment(drawing, "until", copies->until_ns);
}

static void put_restart(struct drawing *drawing, const struct copies *copies)
{
	draw_fault_named(drawing, "step");
	put_moment(drawing, "at", copies->from_ns);
	put_word(drawing, "action", "restart");
	put_nodes(drawing, "node", copies->from);
}

static void put_rules(const struct frame *frame, const struct record *record, struct schedule *schedule)
{
	struct drawing drawing = {.parts = &schedule->parts};
	const char *const *names = frame->protocol->message_names;
	uint64_t n_names = 0;
	while (names != NULL && names[n_names] != NULL) {
		n_names++;
	}
	for (size_t i = 0; i < record->n; i++) {
		const struct copies *copies = &record->all[i];
		if (copies->kind == ANY) {
			put_restart(&drawing, copies);
		} else if (copies->kind == MESSAGE_REQUEST) {
			put_rule(&drawing, "request", copies);
		} else if (copies->kind - MESSAGE_PROTOCOL < n_names) {
			put_rule(&drawing, names[copies->kind - MESSAGE_PROTOCOL], copies);
		}
	}
}

bool unfold_chaos(
	const struct frame *frame, const struct schedule *schedule, bool by_instance, struct schedule *unfolded)
{
	struct record record = {
		.formats = frame->protocol->messages, .n_validators = schedule->n_validators, .by_instance = by_instance};
	struct attempt attempt;
	sim_time end_ns = 0;
	*unfolded = schedule_copy(schedule);
	for (size_t i = 0; i < schedule->parts.n; i++) {
		struct part *part = &schedule->parts.all[i];
		if (part_declares(part, "disturbs whole views")) {
			const struct setting *until = part_find(part, "until");
			sim_time until_ns = until == NULL ? schedule->span_ns : until->whole;
			end_ns = until_ns > end_ns ? until_ns : end_ns;
			record.restarts |= part_find(part, "restarts") != NULL;
		}
	}
	if (end_ns > 0) {
		attempt_run(&attempt, frame, unfolded, &(struct trace_sink){&record, begin, note});
	}
	if (record.n > 0) {
		keep_disturbed(&record, end_ns);
	}
	bool good = record.n > 0 && record.n < 20 * RULES_MAX;
	if (good) {
		join(&record, false);
		join(&record, true);
		good = record.n <= RULES_MAX;
	}
	if (good) {
		for (size_t i = unfolded->parts.n; i-- > 0;) {
			if (part_declares(&unfolded->parts.all[i], "disturbs whole views")) {
				parts_remove(&unfolded->parts, i);
			}
		}
		put_rules(frame, &record, unfolded);
	} else {
		schedule_free(unfolded);
	}
	free(record.all);
	return good;
}
