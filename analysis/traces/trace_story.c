#include "trace_story.h"

#include "base/memory.h"
#include "base/text.h"
#include "engine/world.h"

#include <assert.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#define EVENT_LINES (STORY_LINES - 3) /* beside two headings, and a remark on omitted lines */
#define KEPT_MAX 1000                 /* later events only repeat lines, or are commits and violations */
#define TEXT_SIZE 400
#define LIST_SIZE 120
#define HASH_DIGITS 16 /* a number with so many digits is taken for a hash */

/* What tells most comes first. Messages to a crashed node are minor, and so are delays unless a rule has chosen the message. */
enum topic { VIOLATION, CONFLICT, FAULT, LIE, LOSS, REASON, COMMIT, PROPOSAL, LEADER, MINOR };
static const double weights[] = {1e9, 1e3, 12, 12, 12, 8, 3, 0, 3, 3};
#define DECISIVE 1.5  /* the weight of reasons and losses that lead to a disputed commit */
#define BACKGROUND .1 /* the weight of normal progress before a disputed instance */

struct line {
	enum topic topic;
	const char *word, *name; /* "drop"; the kind of message, or "" */
	sim_time at_ns, last_ns; /* of the first and the last event that share the line */
	uint32_t node;           /* the first one */
	uint64_t view, instance, digest;
	char nodes[LIST_SIZE], receivers[LIST_SIZE], text[TEXT_SIZE];
	unsigned n_repeats;
	double worth;
	bool withheld;
	bool disputed; /* see mark_disputed */
	bool decisive; /* see is_decisive */
	bool shown;
};

struct trace_story {
	sim_time until_ns;
	struct trace_run run;
	struct line *lines;
	size_t n, capacity;
	uint64_t *views; /* of the validators */
	char liars[LIST_SIZE];
	bool violated; /* the story has ended */
};

struct trace_story *trace_story_create(sim_time until_ns)
{
	struct trace_story *story = memory_zeroed(1, sizeof(*story));
	story->until_ns = until_ns;
	return story;
}

void trace_story_destroy(struct trace_story *story)
{
	free(story->lines);
	free(story->views);
	free(story);
}

/* False: the list has the node already. */
static bool add_node(const struct trace_story *story, char list[LIST_SIZE], uint32_t node)
{
	char name[TRACE_NODE_NAME];
	trace_node_name(&story->run, node, name);
	size_t n = strlen(list), length = strlen(name);
	for (const char *at = list; (at = strstr(at, name)) != NULL; at += length) {
		if (at[length] == ',' || at[length] == '\0') {
			return false;
		}
	}
	if (n + 2 * TRACE_NODE_NAME < LIST_SIZE) {
		snprintf(list + n, LIST_SIZE - n, "%s%s", n == 0 ? "" : ",", name);
	} else if (list[n - 1] != '.') {
		snprintf(list + n, LIST_SIZE - n, ",...");
	}
	return true;
}

static void begin(void *context, const struct trace_run *run)
{
	struct trace_story *story = context;
	story->run = *run;
	story->views = memory_zeroed(run->n_validators + run->n_clients, sizeof(*story->views));
	for (uint32_t i = 0; i < run->n_validators; i++) {
		if (run->nodes[i].byzantine) {
			add_node(story, story->liars, i);
		}
	}
}

/* Messages share a line if they have the same sender, and other events if they have the same view. */
static bool is_alike(const struct line *old, const struct line *new)
{
	bool of_message = new->name[0] != '\0';
	bool same_place = of_message ? old->node == new->node : old->view == new->view || new->topic == COMMIT;
	return old->topic == new->topic && old->word == new->word &&same_place &&strcmp(old->name, new->name) == 0 &&
		strcmp(old->text, new->text) == 0 && (new->topic != FAULT || old->at_ns == new->at_ns);
}

static void add_line(struct trace_story *story, const struct line *new, uint32_t receiver)
{
	size_t i = 0;
	while (i < story->n && !is_alike(&story->lines[i], new)) {
		i++;
	}
	if (i == story->n) {
		if (story->n >= KEPT_MAX && new->topic != VIOLATION &&new->topic != COMMIT) {
			return;
		}
		story->lines = memory_grow(story->lines, sizeof(*story->lines), ++story->n, &story->capacity);
		story->lines[i] = *new;
	}
	struct line *line = &story->lines[i];
	bool adds = add_node(story, line->nodes, new->node);
	if (receiver != NODE_NONE) {
		adds = add_node(story, line->receivers, receiver);
	}
	line->n_repeats += !adds;
	line->last_ns = new->at_ns;
}

static void add_message(struct trace_story *story, const struct trace_event *event, struct line *line)
{
	line->name = trace_message_name(story->run.protocol, event->message->kind);
	if (event->what == TRACE_DROP) {
		char content[256];
		trace_describe(&story->run, event->message, content, sizeof(content));
		snprintf(line->text, sizeof(line->text), ", %.100s: %s", event->text, content);
		line->topic = strcmp(event->text, "down") == 0 ? MINOR : LOSS;
		line->word = "lost";
		line->node = event->peer;
		line->view = story->views[event->peer];
		add_line(story, line, event->node);
	} else if (event->what == TRACE_LIE || event->shaping->dropped == NULL) {
		trace_describe_shaping(&story->run, event, line->text, sizeof(line->text));
		bool only_late = event->what == TRACE_SHAPED ||
			(event->shaping != NULL && line->text[0] == ',' && !event->shaping->unsent);
		line->topic = only_late ? MINOR : LIE;
		if (only_late && event->shaping->delay_ns > 0 && strstr(line->text, "by rule ") != NULL) {
			line->topic = LOSS;
		}
		line->withheld = event->shaping != NULL && event->shaping->unsent;
		add_line(story, line, event->peer);
	}
}

static void add_other(struct trace_story *story, const struct trace_event *event, struct line *line, enum topic topic)
{
	struct trace_text text = {.out = must(fmemopen(line->text, sizeof(line->text) - 1, "w")), .run = story->run};
	trace_print_details(&text, event);
	fclose(text.out);
	line->topic = topic;
	add_line(story, line, NODE_NONE);
}

static void on_event(void *context, const struct trace_event *event)
{
	struct trace_story *story = context;
	if (story->violated || (event->at_ns >= story->until_ns && event->what != TRACE_VIOLATED)) {
		return;
	}
	if (event->node < story->run.n_validators && event->what != TRACE_DROP) {
		story->views[event->node] = event->node_view;
	}
	struct line line = {.word = trace_words[event->what],
		.name = "",
		.at_ns = event->at_ns,
		.node = event->node,
		.view = event->node_view,
		.instance = event->instance,
		.digest = event->digest};
	switch (event->what) {
	case TRACE_DROP:
	case TRACE_LIE:
	case TRACE_SHAPED:
		add_message(story, event, &line);
		break;
	case TRACE_FAULT:
		if (strncmp(event->text, "rule ", 5) != 0) { /* a rule shows in its messages */
			add_other(story, event, &line, FAULT);
		}
		break;
	case TRACE_ROLLBACK:
	case TRACE_REVOKED:
		add_other(story, event, &line, FAULT);
		break;
	case TRACE_REASON:
		add_other(story, event, &line, REASON);
		break;
	case TRACE_COMMITTED:
		add_other(story, event, &line, COMMIT);
		break;
	case TRACE_PROPOSED:
		add_other(story, event, &line, PROPOSAL);
		break;
	case TRACE_LEADS:
		add_other(story, event, &line, LEADER);
		break;
	case TRACE_VIOLATED:
		add_other(story, event, &line, VIOLATION);
		story->violated = true;
		break;
	default:
		break;
	}
}

struct trace_sink trace_story_sink(struct trace_story *story)
{
	return (struct trace_sink){story, begin, on_event};
}

/* Is the line a commit, or its proposal, of an instance in which another batch is committed too? */
static bool is_disputed(const struct trace_story *story, const struct line *line)
{
	bool committed = false, contradicted = false;
	for (size_t i = 0; i < story->n && (line->topic == COMMIT || line->topic == PROPOSAL); i++) {
		const struct line *other = &story->lines[i];
		if (other->topic == COMMIT && other->instance == line->instance) {
			committed |= other->digest == line->digest;
			contradicted |= other->digest != line->digest;
		}
	}
	return committed && contradicted;
}

/* Does the story have a line with this topic, instance and batch, from `from` on and before `until`? */
static bool has_same_batch(const struct line *from, const struct line *until, const struct line *line, enum topic topic)
{
	while (from < until && (from->topic != topic || from->instance != line->instance || from->digest != line->digest)) {
		from++;
	}
	return from < until;
}

/* Marks different commits of one instance, and the first and the last proposal of each. A batch may be proposed in many views. */
static void mark_disputed(struct trace_story *story)
{
	struct line *end = story->lines + story->n;
	for (struct line *line = story->lines; line < end; line++) {
		bool is_between = line->topic == PROPOSAL && has_same_batch(story->lines, line, line, PROPOSAL) &&
			has_same_batch(line + 1, end, line, PROPOSAL);
		line->disputed = !is_between && is_disputed(story, line);
	}
}

/* Was the line's node the first to commit a disputed batch, before this line? */
static bool follows_own_commit(const struct trace_story *story, const struct line *line)
{
	const struct line *other = story->lines;
	while (other < line && !(other->topic == COMMIT && other->disputed && other->node == line->node)) {
		other++;
	}
	return other < line;
}

/* Is the line a reason in a view in which a disputed batch is committed, or proposed for the last time? A lost message in
 * such a view counts too if its sender has committed a disputed batch: it might have prevented the other commit. */
static bool is_decisive(const struct trace_story *story, const struct line *line)
{
	const struct line *end = story->lines + story->n;
	bool may_decide = line->topic == REASON || (line->topic == LOSS && follows_own_commit(story, line));
	for (const struct line *other = story->lines; other < end && may_decide; other++) {
		if (other->disputed && other->view == line->view && !has_same_batch(other + 1, end, other, other->topic)) {
			return true;
		}
	}
	return false;
}

/* Is the line a crash, or its cause, whose validators restart at the same instant? The restart then tells all. */
static bool restarts_at_once(const struct trace_story *story, const struct line *line)
{
	if (line->topic != FAULT || (strcmp(line->text, "crash") != 0 && strstr(line->text, ": restart") == NULL)) {
		return false;
	}
	for (const struct line *other = line + 1; other < story->lines + story->n && other->at_ns == line->at_ns; other++) {
		if (other->topic == FAULT && strcmp(other->text, "restart") == 0 && strcmp(other->nodes, line->nodes) == 0) {
			return true;
		}
	}
	return false;
}

/* The first proposal that is disputed, or the first commit of the last instance before a stall; else the story's first line. */
static const struct line *turning_point(const struct trace_story *story)
{
	const struct line *turn = story->lines;
	for (const struct line *line = story->lines; line < story->lines + story->n; line++) {
		if (line->topic == PROPOSAL && line->disputed) {
			return line;
		}
		if (!story->violated && line->topic == COMMIT && (turn->topic != COMMIT || line->instance > turn->instance)) {
			turn = line;
		}
	}
	return turn;
}

/* Twins withhold every kind of message from some validators. */
static bool is_similar(const struct line *a, const struct line *b)
{
	if (a->name[0] != '\0') {
		return (strcmp(a->name, b->name) == 0 || (a->withheld && b->withheld)) && a->view == b->view;
	}
	return strcmp(a->text, b->text) == 0 && (a->topic != FAULT || strcmp(a->nodes, b->nodes) == 0);
}

/* A line is worth less for each earlier one on its topic, and much less if that one says nearly the same. Different commits of
 * one instance are always told, and the count begins anew at the turning point, `turn`. Decisive lines are
 * counted apart from the others. */
static double worth_of(const struct trace_story *story, const struct line *line, const struct line *turn)
{
	if (line->disputed) {
		return line->topic == COMMIT ? weights[CONFLICT] : weights[LIE];
	}
	if (restarts_at_once(story, line)) {
		return 0;
	}
	double weight = weights[line->topic], n_on_topic = 0, n_similar = 0;
	if (line < turn && line->topic >= REASON) {
		weight *= BACKGROUND;
	}
	for (const struct line *other = line < turn ? story->lines : turn; other < line; other++) {
		if (other->topic == line->topic && (other->decisive || !line->decisive) && other->worth > 0) {
			n_on_topic++;
			n_similar += is_similar(other, line);
		}
	}
	if (line->decisive) {
		return DECISIVE * weight / (1 + n_on_topic / 4);
	}
	return weight / (1 + n_similar) / (1 + n_on_topic / 4);
}

/* Returns whether lines are left out. */
static bool choose_lines(struct trace_story *story)
{
	mark_disputed(story);
	const struct line *turn = turning_point(story);
	size_t n_worthy = 0;
	for (size_t i = 0; i < story->n; i++) {
		story->lines[i].decisive = is_decisive(story, &story->lines[i]);
		story->lines[i].worth = worth_of(story, &story->lines[i], turn);
		n_worthy += story->lines[i].worth > 0;
	}
	for (size_t n = 0; n < EVENT_LINES && n < n_worthy; n++) {
		struct line *best = NULL;
		for (struct line *line = story->lines; line < story->lines + story->n; line++) {
			best = !line->shown && (best == NULL || line->worth > best->worth) ? line : best;
		}
		assert(best != NULL);
		best->shown = true;
	}
	return n_worthy > EVENT_LINES;
}

static void print_line(const struct trace_story *story, const struct line *line, int width, FILE *out)
{
	char view[24] = "-", last[24] = "";
	if (line->last_ns > line->at_ns) {
		snprintf(last, sizeof(last), "%.3f", (double)line->last_ns / SIM_MS);
	}
	if (line->node < story->run.n_validators) {
		snprintf(view, sizeof(view), "%" PRIu64, line->view);
	}
	fprintf(
		out, "%11.3f %9s  %-*s %5s  %-9s ", (double)line->at_ns / SIM_MS, last, width, line->nodes, view, line->word);
	if (line->name[0] != '\0') {
		fprintf(out, "%s to %s", line->name, line->receivers);
	}
	for (const char *at = line->text; *at != '\0'; at++) {
		size_t n_digits = strspn(at, "0123456789");
		if (line->name[0] != '\0' && n_digits >= HASH_DIGITS) {
			fprintf(out, "%.6s...", at); /* enough to find it in the trace */
			at += n_digits - 1;
			continue;
		}
		fputc((unsigned char)*at < ' ' ? ' ' : *at, out); /* the story may be a comment in a scenario */
	}
	if (line->n_repeats > 0) {
		fprintf(out, " (and %u more)", line->n_repeats);
	}
	fputc('\n', out);
}

void trace_story_print(struct trace_story *story, const char *prefix, FILE *out)
{
	bool has_more = choose_lines(story);
	int width = 5;
	for (const struct line *line = story->lines; line < story->lines + story->n; line++) {
		width = line->shown && (int)strlen(line->nodes) > width ? (int)strlen(line->nodes) : width;
	}
	const struct trace_run *run = &story->run;
	fprintf(out, "%s %s, %u validators (v0 ...), %u client%s%s%s\n", prefix,
		excerpt(trace_protocol_name(run->scenario)).text, run->n_validators, run->n_clients,
		run->n_clients == 1 ? "" : "s", story->liars[0] == '\0' ? "" : "; byzantine: ", story->liars);
	fprintf(out, "%s%11s %9s  %-*s %5s  what\n", prefix, "time (ms)", "last", width, "nodes",
		trace_view_word(run->protocol));
	for (const struct line *line = story->lines; line < story->lines + story->n; line++) {
		if (line->shown) {
			fputs(prefix, out);
			print_line(story, line, width, out);
		}
	}
	if (has_more) {
		fprintf(out, "%s The trace has further events.\n", prefix);
	}
}
