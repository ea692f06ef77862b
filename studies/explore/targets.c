#include "targets.h"

#include "attempt.h"
#include "lie_cases.h"

#include "base/memory.h"
#include "protocols/questions.h"
#include "sim/script_lines.h"

#include <string.h>

struct finder {
	struct targets *targets;
	const struct frame *frame;
	struct script_outline outline;
	size_t first;       /* of this protocol's targets */
	uint64_t proposals; /* a bit for each of a script's first 64 kinds of messages that proposes a batch */
	/* The message that is being sent. */
	uint32_t backdrop, sender, kind;
	sim_time now_ns;
};

/* NULL: there are too many. */
static struct target *add(struct finder *finder, enum explore_gap_sort sort, uint32_t number, const char *owner)
{
	struct targets *targets = finder->targets;
	if (targets->n == TARGETS_MAX) {
		targets->is_partial = true;
		return NULL;
	}
	targets->all = memory_grow(targets->all, sizeof(*targets->all), targets->n + 1, &targets->capacity);
	targets->all[targets->n] = (struct target){sort, finder->frame->point, number, owner};
	return &targets->all[targets->n++];
}

/* Adds the target unless it is known. */
static struct target *field_target(struct finder *finder, uint32_t kind, const char *path)
{
	for (size_t i = finder->first; i < finder->targets->n; i++) {
		struct target *known = &finder->targets->all[i];
		if (known->number == kind && strcmp(known->path, path) == 0) {
			return known;
		}
	}
	struct target *target = add(
		finder, GAP_FIELD, kind, kind == IN_BLOCK ? SCRIPT_LIE_BLOCK : finder->frame->protocol->message_names[kind]);
	if (target != NULL) {
		snprintf(target->path, sizeof(target->path), "%s", path);
		target->may_be_early = kind == IN_BLOCK && finder->outline.holds_blocks_back;
	}
	return target;
}

static void note_field(void *context, const struct script_field *field)
{
	struct finder *finder = context;
	struct target *target = field_target(finder, finder->kind, field->path);
	if (target != NULL) {
		target->changes |= field->is_in_table ? field->changes : field->changes & 1U << CHANGE_FILL;
		if (field->statement[0] != '\0') {
			memcpy(target->statement, field->statement, sizeof(target->statement));
		}
		target->senders[finder->backdrop] |= UINT64_C(1) << finder->sender;
		if (!field->is_empty && target->filling[finder->backdrop] == 0) {
			target->filled_ns[finder->backdrop] = finder->now_ns;
		}
		target->filling[finder->backdrop] |= (uint64_t)!field->is_empty << finder->sender;
	}
}

static void begin(void *context, const struct trace_run *run)
{
}

static void note_sent(void *context, const struct trace_event *event)
{
	struct finder *finder = context;
	const struct protocol *protocol = finder->frame->protocol;
	if (event->what != TRACE_SEND || event->message->kind < MESSAGE_PROTOCOL ||
		event->node >= finder->frame->sizes[0]) {
		return;
	}
	finder->sender = event->node;
	finder->now_ns = event->at_ns;
	finder->kind = event->message->kind - (uint32_t)MESSAGE_PROTOCOL;
	if (finder->outline.file != NULL) {
		finder->kind = finder->kind < finder->outline.first_kind ? IN_BLOCK : finder->kind;
		protocol_visit_fields(protocol, event->message, note_field, finder);
		if (finder->kind < 64 && protocol->forgery != NULL &&
			protocol->forgery->role(event->message) == ROLE_PROPOSAL) {
			finder->proposals |= UINT64_C(1) << finder->kind;
		}
		return;
	}
	for (size_t i = finder->first; i < finder->targets->n; i++) {
		const struct target *target = &finder->targets->all[i];
		if (target->number == finder->kind) {
			uint64_t value = message_get(event->message, target->field);
			note_field(finder, &(struct script_field){target->path, .is_empty = value == 0 || value == FIELD_NONE});
		}
	}
}

static void find_fields(struct finder *finder, uint64_t seed)
{
	const struct protocol *protocol = finder->frame->protocol;
	for (uint32_t kind = finder->outline.first_kind;
		 protocol->message_names[kind] != NULL && protocol->messages[kind].fields != NULL; kind++) {
		const struct message_format *format = &protocol->messages[kind];
		for (const struct message_field *field = format->fields; field->name != NULL; field++) {
			struct target *target = liar_may_change(format, field) ? field_target(finder, kind, field->name) : NULL;
			if (target != NULL) {
				target->field = field;
			}
		}
	}
	for (finder->backdrop = 0; finder->backdrop < BACKDROPS; finder->backdrop++) {
		struct schedule schedule;
		struct attempt attempt;
		backdrop_schedule(finder->frame, seed, finder->backdrop, &schedule);
		attempt_run(&attempt, finder->frame, &schedule, &(struct trace_sink){finder, begin, note_sent});
		schedule_free(&schedule);
	}
	bool lacks_block_fields = finder->outline.has_block_fields;
	for (size_t i = finder->first; i < finder->targets->n; i++) {
		lacks_block_fields &= finder->targets->all[i].number != IN_BLOCK;
	}
	if (lacks_block_fields) {
		field_target(finder, IN_BLOCK, "*"); /* their names are unknown, so this target stays a gap */
	}
	if (finder->outline.holds_blocks_back) {
		field_target(finder, IN_BLOCK, SCRIPT_LIE_EARLY);
	}
}

static void add_line(void *finder, const char *name, int line)
{
	add(finder, GAP_LINE, (uint32_t)line, name);
}

static void find_for(struct targets *targets, const struct frame *frame, uint64_t seed)
{
	const struct protocol *protocol = frame->protocol;
	struct finder finder = {targets, frame, protocol_outline(protocol), targets->n};
	if (protocol->external || protocol->message_names == NULL || messages_are_open(protocol->messages)) {
		targets->is_partial = true;
		return;
	}
	const bool has_lies = frame->small_changes && (frame->beyond || frame_n_liars(frame, frame->sizes[0]) > 0);
	if (has_lies) {
		find_fields(&finder, seed);
	}
	uint32_t n_kinds = finder.outline.file != NULL ? finder.outline.n_kinds : UINT32_MAX;
	for (uint32_t kind = finder.outline.first_kind; kind < n_kinds && protocol->message_names[kind] != NULL; kind++) {
		struct target *target = add(&finder, GAP_MESSAGE, kind, protocol->message_names[kind]);
		if (target != NULL) {
			target->may_be_imitated = has_lies && finder.outline.file != NULL;
			target->is_proposal = kind < 64 && (finder.proposals >> kind & 1) != 0;
		}
	}
	for (uint32_t timer = finder.outline.first_timer; protocol_timer_name(protocol, timer) != NULL; timer++) {
		add(&finder, GAP_TIMER, timer, protocol_timer_name(protocol, timer));
	}
	if (finder.outline.file != NULL) {
		script_visit_lines(finder.outline.file, add_line, &finder);
	}
}

static bool have_same_protocol(const struct frame *a, const struct frame *b)
{
	const struct script_file *of_a = protocol_outline(a->protocol).file, *of_b = protocol_outline(b->protocol).file;
	if (a->small_changes != b->small_changes || a->sizes[0] != b->sizes[0]) {
		return false;
	}
	if (of_a == NULL || of_b == NULL) {
		return a->protocol == b->protocol;
	}
	return strcmp(of_a->name, of_b->name) == 0 && strcmp(of_a->text, of_b->text) == 0;
}

size_t targets_point(const struct frame *frames, size_t point)
{
	size_t first = 0;
	while (first < point && !have_same_protocol(&frames[first], &frames[point])) {
		first++;
	}
	return first;
}

struct targets targets_find(const struct frame *frames, uint64_t seed)
{
	struct targets targets = {0};
	for (size_t point = 0; point < scenario_n_points(frames->file); point++) {
		if (targets_point(frames, point) == point) {
			find_for(&targets, &frames[point], seed);
		}
	}
	return targets;
}

void targets_report(
	const struct targets *targets, const struct hits *hits, const struct frame *frames, struct explore_result *result)
{
	result->gaps.all = memory_zeroed(targets->n + 1, sizeof(*result->gaps.all));
	result->gaps.are_partial = targets->is_partial;
	for (size_t i = 0; i < targets->n; i++) {
		const struct target *target = &targets->all[i];
		result->gaps.n_targets[target->sort]++;
		if (hits_have(hits, i)) {
			continue;
		}
		struct explore_gap *gap = &result->gaps.all[result->gaps.n++];
		*gap = (struct explore_gap){target->sort, trace_protocol_name(scenario_point(frames->file, target->point))};
		gap->line = target->sort == GAP_LINE ? target->number : 0;
		if (strcmp(target->path, SCRIPT_LIE_EARLY) == 0) {
			snprintf(gap->name, sizeof(gap->name), SCRIPT_LIE_EARLY);
		} else {
			snprintf(gap->name, sizeof(gap->name), "%s%s%s", target->owner, target->sort == GAP_FIELD ? "." : "",
				target->path);
		}
	}
}
