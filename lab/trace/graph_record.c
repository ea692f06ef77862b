/* Records the events of graphs, and finds the first leader about which two validators differ. Blocks are in one list, the latest
 * first, since events concern recent ones. */
#include "recorded_graph.h"

#include "base/memory.h"
#include "base/text.h"

#include <assert.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#define BLOCKS_MAX 50000 /* the record ends after so many */

struct graph_record *graph_record_create(const struct trace_filter *filter)
{
	struct graph_record *record = memory_zeroed(1, sizeof(*record));
	record->filter = *filter;
	return record;
}

void graph_record_destroy(struct graph_record *record)
{
	arena_finish(&record->arena);
	free(record->picture.marks);
	free(record);
}

struct recorded_block *graph_record_find(const struct graph_record *record, const struct graph_place *place)
{
	for (struct recorded_block *block = record->latest; block != NULL && block->highest >= place->round;
		 block = block->earlier) {
		if (block->place.id == place->id) {
			return block;
		}
	}
	return NULL;
}

static struct recorded_block *add_block(struct graph_record *record, const struct graph_event *event, sim_time at_ns)
{
	uint32_t n = record->run.n_validators, n_parents = 0;
	const struct graph_place place = event->place;
	struct recorded_block *block = arena_alloc(&record->arena, sizeof(*block) + n * sizeof(*block->at));
	*block = (struct recorded_block){place, record->latest, .at_ns = at_ns, .highest = place.round,
		.is_forged = event->added.is_forged || event->added.lie != NULL};
	block->parents = arena_alloc(&record->arena, (n + event->added.n_older + 1) * sizeof(void *));
	for (uint32_t i = 0; i < n + event->added.n_older; i++) {
		struct graph_place parent = i < n ? (struct graph_place){place.round - 1, event->added.parents[i]}
										  : event->added.older[i - n];
		block->parents[n_parents] = graph_record_find(record, &parent);
		n_parents += block->parents[n_parents] != NULL;
	}
	for (const struct recorded_block *other = record->latest; other != NULL && other->highest >= place.round;
		 other = other->earlier) {
		block->version += other->place.round == place.round && other->place.author == place.author;
		block->highest = record->latest->highest;
	}
	record->is_open = ++record->n_blocks < BLOCKS_MAX;
	return record->latest = block;
}

/* The place for a decision or an answer. NULL: it concerns no known block. */
static struct graph_step *step_for(struct graph_record *record, const struct trace_event *event)
{
	const struct graph_event *told = event->graph;
	if (event->what == TRACE_SLOT) {
		struct recorded_validator *validator = &record->validators[event->node];
		struct graph_step *step = arena_new(&record->arena, struct graph_step);
		*(validator->first == NULL ? &validator->first : &validator->last->next) = step;
		validator->n_commits += told->what == GRAPH_COMMITTED;
		return validator->last = step;
	}
	struct recorded_block *block = graph_record_find(record, &told->place);
	if (block == NULL) {
		return NULL;
	}
	struct block_at_validator *at = &block->at[event->node];
	if (at->asked == NULL) {
		at->asked = arena_array(&record->arena, struct graph_step, ASKED_SORTS);
	}
	if (told->answer.anchor.round > 0) {
		return &at->asked[ASKED_ANCHOR];
	}
	return &at->asked[told->what == GRAPH_VOTES ? ASKED_VOTES : ASKED_CERTIFICATES];
}

static void show(struct graph_record *record, uint32_t node)
{
	if (node < record->run.n_validators && record->n_shown < 2 && (record->n_shown == 0 || record->shown[0] != node)) {
		record->shown[record->n_shown++] = node;
	}
}

static void note(void *context, const struct trace_event *event)
{
	struct graph_record *record = context;
	if (!record->is_open || event->at_ns >= record->filter.until_ns) {
		return;
	}
	if (event->what == TRACE_VIOLATED && event->at_ns >= record->filter.from_ns) {
		record->filter.until_ns = event->at_ns + 1; /* the validator may commit further leaders in the same step */
		if (record->n_shown == 0) {
			show(record, event->node);
			show(record, event->peer);
		}
	}
	if (event->graph == NULL) {
		return;
	}
	record->n_events++;
	if (event->graph->what == GRAPH_ADDED) {
		struct recorded_block *block = graph_record_find(record, &event->graph->place);
		block = block != NULL ? block : add_block(record, event->graph, event->at_ns);
		block->at[event->node].order = record->n_events;
		return;
	}
	struct graph_step *step = step_for(record, event);
	if (step != NULL) {
		*step = (struct graph_step){*event->graph, event->at_ns, record->n_events};
		protocol_tell_line(record->run.protocol, &record->run.nodes[event->node], step->line, sizeof(step->line));
	}
}

static void begin(void *context, const struct trace_run *run)
{
	struct graph_record *record = context;
	record->run = *run;
	record->is_open = protocol_has_graph(run->protocol) && run->n_validators <= GRAPH_AUTHORS_MAX;
	for (uint32_t i = 0; record->is_open && i < run->n_validators; i++) {
		record->validators[i].lies = run->nodes[i].byzantine;
	}
	for (size_t i = 0; i < record->filter.n_nodes; i++) {
		show(record, record->filter.nodes[i]);
	}
}

struct trace_sink graph_record_sink(struct graph_record *record)
{
	return (struct trace_sink){record, begin, note};
}

/* --- The dispute --- */

/* The honest validators with the most commits and with the fewest. */
static void show_extremes(struct graph_record *record)
{
	const struct recorded_validator *all = record->validators;
	uint32_t most = 0, fewest = 0;
	for (uint32_t i = 0; i < record->run.n_validators; i++) {
		if (!all[i].lies) {
			most = all[most].lies || all[i].n_commits > all[most].n_commits ? i : most;
			fewest = all[fewest].lies || all[i].n_commits < all[fewest].n_commits ? i : fewest;
		}
	}
	show(record, most);
	show(record, fewest);
}

static const struct graph_step *commit_from(const struct graph_step *step)
{
	while (step != NULL && step->event.what != GRAPH_COMMITTED) {
		step = step->next;
	}
	return step;
}

/* NULL: the validator has not named this slot as skipped. */
static const struct graph_step *skip_of(
	const struct graph_record *record, uint32_t node, const struct graph_place *slot)
{
	const struct graph_step *step = record->validators[node].first;
	while (step != NULL &&
		(step->event.what != GRAPH_SKIPPED || step->event.place.round != slot->round ||
			step->event.place.author != slot->author)) {
		step = step->next;
	}
	return step;
}

uint64_t graph_record_disputed_round(struct graph_record *record)
{
	if (record->latest != NULL && record->n_shown == 0) {
		show_extremes(record);
	}
	if (record->latest == NULL || record->n_shown < 2) {
		return 0;
	}
	const struct graph_step *a = commit_from(record->validators[record->shown[0]].first);
	const struct graph_step *b = commit_from(record->validators[record->shown[1]].first);
	while (a != NULL && b != NULL && a->event.place.id == b->event.place.id) {
		a = commit_from(a->next);
		b = commit_from(b->next);
	}
	if (a == NULL || b == NULL) {
		return 0;
	}
	const struct graph_place *of_a = &a->event.place, *of_b = &b->event.place;
	bool is_b = of_b->round < of_a->round ||
		(of_b->round == of_a->round && skip_of(record, record->shown[0], of_b) != NULL);
	record->differing[0] = a;
	record->differing[1] = b;
	record->disputed = graph_record_find(record, is_b ? of_b : of_a);
	assert(record->disputed != NULL);
	return record->disputed->place.round;
}

static void print_block(const struct graph_place *place, FILE *out)
{
	fprintf(
		out, "<round %" PRIu64 ", author %u, block %04x>", place->round, place->author, (unsigned)(place->id >> 48));
}

static void print_when(const struct graph_step *step, FILE *out)
{
	fprintf(out, " at %.3f ms", (double)step->at_ns / SIM_MS);
	text_print_line(out, step->line, strlen(step->line));
}

static void print_answer(const struct graph_step *step, const char *prefix, FILE *out)
{
	const struct graph_answer *answer = &step->event.answer;
	const char *counted = step->event.what == GRAPH_VOTES ? "count of votes" : "count of certificates";
	fprintf(out, "%s     Its last %s was", prefix, answer->anchor.round > 0 ? "question about an anchor" : counted);
	print_when(step, out);
	if (step->event.what == GRAPH_PATH) {
		fprintf(out, ": the block is %samong", answer->yes != 0 ? "" : "not ");
	} else if (step->event.what == GRAPH_CERTIFIED) {
		fprintf(out, ": %s certificate for the block is among", answer->yes != 0 ? "a" : "no");
	} else {
		fprintf(out, ": in round %" PRIu64 ", a stake of %" PRIu64 " %s the block, and %" PRIu64 " does not%s",
			answer->round, answer->yes, step->event.what == GRAPH_VOTES ? "votes for" : "certifies", answer->no,
			answer->anchor.round > 0 ? ", among" : "");
	}
	if (answer->anchor.round > 0) {
		fputs(" the anchor ", out);
		print_block(&answer->anchor, out);
		fputs(" and its ancestors", out);
	}
	fputs(".\n", out);
}

static void print_side(const struct graph_record *record, unsigned side, const char *prefix, FILE *out)
{
	const struct block_at_validator *at = &record->disputed->at[record->shown[side]];
	const struct graph_step *commit = record->differing[side];
	const struct graph_step *skip = skip_of(record, record->shown[side], &record->disputed->place);
	fprintf(out, "%s   v%u ", prefix, record->shown[side]);
	if (commit->event.place.id == record->disputed->place.id) {
		fputs("commits it", out);
	} else {
		bool has_it = at->order != 0 && at->order < (skip != NULL ? skip : commit)->order;
		fputs(has_it ? "has the block" : "lacks the block", out);
		if (skip != NULL) {
			fputs(", skips it", out);
			print_when(skip, out);
		}
		fputs(", and instead commits ", out);
		print_block(&commit->event.place, out);
	}
	print_when(commit, out);
	const char *words = ", and at once the leaders of these rounds: ";
	for (const struct graph_step *next = commit_from(commit->next); next != NULL && next->at_ns == commit->at_ns;
		 next = commit_from(next->next)) {
		fprintf(out, "%s%" PRIu64, words, next->event.place.round);
		words = ", ";
	}
	fputs(".\n", out);
	for (int sort = 0; at->asked != NULL && sort < ASKED_SORTS; sort++) {
		if (at->asked[sort].order != 0) {
			print_answer(&at->asked[sort], prefix, out);
		}
	}
}

void graph_record_print_dispute(struct graph_record *record, const char *prefix, FILE *out)
{
	if (graph_record_disputed_round(record) == 0) {
		return;
	}
	fprintf(out, "%s v%u and v%u first differ about the leader ", prefix, record->shown[0], record->shown[1]);
	print_block(&record->disputed->place, out);
	fputs(":\n", out);
	print_side(record, 0, prefix, out);
	print_side(record, 1, prefix, out);
}
