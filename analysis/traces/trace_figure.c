#include "trace_figure.h"

#include "base/for_python.h"
#include "base/list_search.h"
#include "base/memory.h"
#include "base/notice.h"

#include "engine/world.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#define READABLE_ARROWS 300
#define DONE 0
#define WRONG_REQUEST 2
#define WRONG_ENVIRONMENT 3

/* A message sent within the window. It is kept until its last copy has arrived or the run ends. */
struct sent {
	uint32_t number; /* ascending */
	sim_time at_ns;
};

/* A copy that differs from the original message. */
struct lied {
	uint32_t number, to;
};

struct commit {
	sim_time at_ns;
	uint32_t node;
	uint64_t instance, digest;
};

struct sent_list {
	struct sent *sent;
	size_t n, capacity;
};

/* The state of a node during the trace. */
struct lifeline {
	struct sent_list sent;
	struct lied *lied;
	size_t n_lied, lied_capacity;
	bool lies;
	uint64_t view;
	uint32_t leader;
	bool told;
	sim_time leads_ns, down_ns; /* start times; SIM_NEVER: it does not lead, or is not down */
	size_t line;                /* in the figure; SIZE_MAX: none */
	sim_time expired_ns;        /* the last expiry of its client's timer */
	sim_time word_ns;           /* time and weight of its latest label */
	int word_weight;
	bool handles; /* a message whose arrow is kept only if something follows from it */
	struct space_time_arrow arrow;
	struct message message;
};

struct trace_figure {
	const struct trace_filter *filter;
	struct trace_filter anything; /* the filter's window and nodes, with all kinds */
	struct trace_run run;
	struct lifeline *lives;
	sim_time first_ns, last_ns; /* of the shown events */
	bool any;
	bool focuses;
	struct message *drawn; /* with a focus: the message of each arrow */
	size_t n_under_way, n_arrows_wanted;
	const char *phases[SPACE_TIME_PHASES_MAX];
	size_t n_phases;
	struct space_time_arrow *arrows;
	struct space_time_mark *marks;
	struct space_time_span *downs, *leads;
	struct space_time_word *words;
	struct space_time_fault *faults;
	size_t faults_capacity;
	struct commit *commits; /* those with a mark */
	size_t n_commits, commits_capacity;
	size_t arrows_capacity, marks_capacity, downs_capacity, leads_capacity, words_capacity;
	struct space_time figure;
};

/* Appends a zeroed element to one of the figure's arrays and returns it. */
#define ADD(trace, array) \
	((trace)->array = memory_grow( \
		 (trace)->array, sizeof(*(trace)->array), (trace)->figure.n_##array + 1, &(trace)->array##_capacity), \
		&(trace)->array[(trace)->figure.n_##array++])

struct trace_figure *trace_figure_create(const struct trace_filter *filter)
{
	size_t capacity = 0;
	struct trace_figure *trace = memory_grow(NULL, sizeof(*trace), 1, &capacity);
	*trace = (struct trace_figure){.filter = filter, .anything = *filter};
	trace->anything.with = (struct trace_kinds){0};
	return trace;
}

void trace_figure_focus(struct trace_figure *trace)
{
	trace->focuses = true;
	trace->drawn = memory_zeroed(TRACE_ARROWS_MAX, sizeof(*trace->drawn));
}

void trace_figure_shorten_pauses(struct trace_figure *trace)
{
	trace->figure.shortens_pauses = true;
}

size_t trace_figure_n_arrows(const struct trace_figure *trace)
{
	return trace->n_arrows_wanted;
}

void trace_figure_destroy(struct trace_figure *trace)
{
	uint32_t n = trace->lives == NULL ? 0 : trace->run.n_validators + trace->run.n_clients;
	for (uint32_t i = 0; i < n; i++) {
		free(trace->lives[i].sent.sent);
		free(trace->lives[i].lied);
	}
	free(trace->lives);
	free(trace->drawn);
	free(trace->arrows);
	free(trace->marks);
	free(trace->downs);
	free(trace->leads);
	free(trace->words);
	free(trace->faults);
	free(trace->commits);
	free(trace);
}

static void begin(void *context, const struct trace_run *run)
{
	struct trace_figure *trace = context;
	trace->run = *run;
	uint32_t n = run->n_validators + run->n_clients;
	size_t capacity = 0;
	while (capacity < n) {
		trace->lives = memory_grow(trace->lives, sizeof(*trace->lives), capacity + 1, &capacity);
	}
	for (uint32_t i = 0; i < n; i++) {
		trace->lives[i] = (struct lifeline){.leader = NODE_NONE,
			.leads_ns = SIM_NEVER,
			.down_ns = SIM_NEVER,
			.word_ns = -1,
			.expired_ns = -1,
			.lies = i < run->n_validators && run->nodes[i].byzantine};
	}
	const char *name;
	while (
		trace->n_phases < SPACE_TIME_PHASES_MAX && (name = trace_kind_name(run, (unsigned)trace->n_phases)) != NULL) {
		trace->phases[trace->n_phases++] = name;
	}
}

static size_t phase_of(const struct trace_figure *trace, const struct message *message)
{
	size_t phase = trace_kind(trace->run.protocol, message);
	return phase < trace->n_phases ? phase : trace->n_phases - 1;
}

static double seconds(sim_time at_ns)
{
	return sim_time_to_s(at_ns);
}

static void shown(struct trace_figure *trace, sim_time at_ns)
{
	trace->first_ns = trace->any && trace->first_ns < at_ns ? trace->first_ns : at_ns;
	trace->last_ns = trace->any && trace->last_ns > at_ns ? trace->last_ns : at_ns;
	trace->any = true;
}

static bool has_line(const struct trace_figure *trace, uint32_t node)
{
	return trace->filter->n_nodes == 0 || numbers_have(trace->filter->nodes, trace->filter->n_nodes, node);
}

/* Messages. */

static void sent(struct trace_figure *trace, const struct trace_event *event)
{
	struct sent_list *list = &trace->lives[event->node].sent;
	list->sent = memory_grow(list->sent, sizeof(*list->sent), list->n + 1, &list->capacity);
	list->sent[list->n++] = (struct sent){event->message->number, event->at_ns};
	if (event->peer == NODE_NONE) {
		trace->n_under_way += trace->run.n_validators - (event->node < trace->run.n_validators);
	} else {
		trace->n_under_way++;
	}
}

/* The time at which the message was sent; -1: before the window. */
static sim_time sent_at(const struct trace_figure *trace, const struct message *message)
{
	const struct sent_list *list = &trace->lives[message->from].sent;
	size_t low = 0;
	size_t high = list->n;
	while (low < high) {
		size_t middle = (low + high) / 2;
		if (list->sent[middle].number < message->number) {
			low = middle + 1;
		} else {
			high = middle;
		}
	}
	return low < list->n && list->sent[low].number == message->number ? list->sent[low].at_ns : -1;
}

static void lies(struct trace_figure *trace, const struct trace_event *event)
{
	struct lifeline *life = &trace->lives[event->node];
	life->lies = true;
	if (event->shaping != NULL && event->shaping->unsent) {
		trace->n_under_way -= trace->n_under_way > 0;
		return;
	}
	life->lied = memory_grow(life->lied, sizeof(*life->lied), life->n_lied + 1, &life->lied_capacity);
	life->lied[life->n_lied++] = (struct lied){event->message->number, event->peer};
}

static bool is_lie(const struct trace_figure *trace, const struct trace_event *event)
{
	const struct lifeline *life = &trace->lives[event->peer];
	bool is = false;
	for (size_t i = life->n_lied; i > 0 && !is; i--) {
		is = life->lied[i - 1].number == event->message->number && life->lied[i - 1].to == event->node;
	}
	return is;
}

static bool is_repeated(
	const struct trace_figure *trace, const struct space_time_arrow *arrow, const struct message *message)
{
	for (size_t i = 0; i < trace->figure.n_arrows; i++) {
		const struct space_time_arrow *old = &trace->arrows[i];
		const struct message *drawn = &trace->drawn[i];
		if (old->from == arrow->from && old->to == arrow->to && old->lost == arrow->lost && old->lie == arrow->lie &&
			drawn->kind == message->kind && drawn->view == message->view && drawn->instance == message->instance &&
			drawn->digest == message->digest) {
			return true;
		}
	}
	return false;
}

static void add_arrow(struct trace_figure *trace, const struct space_time_arrow *arrow, const struct message *message)
{
	bool full = trace->figure.n_arrows == TRACE_ARROWS_MAX;
	if (trace->focuses && !full && is_repeated(trace, arrow, message)) {
		return;
	}
	trace->n_arrows_wanted++;
	if (full) {
		return;
	}
	if (trace->focuses) {
		trace->drawn[trace->figure.n_arrows] = *message;
	}
	*ADD(trace, arrows) = *arrow;
}

/* With a focus: keeps the arrow of the message that the node handles, if this event makes it matter. */
static void follow_handler(struct trace_figure *trace, const struct trace_event *event)
{
	struct lifeline *life = &trace->lives[event->node];
	bool matters = event->what == TRACE_PROPOSED || event->what == TRACE_COMMITTED || event->what == TRACE_STATE ||
		event->what == TRACE_LEADS || event->what == TRACE_APPENDED || event->what == TRACE_ACCEPTED;
	if (life->handles && matters) {
		add_arrow(trace, &life->arrow, &life->message);
	}
	if (matters || event->what == TRACE_TIMER || (event->what == TRACE_RECEIVE && event->peer != event->node)) {
		life->handles = false;
	}
}

static void came(struct trace_figure *trace, const struct trace_event *event)
{
	sim_time from = event->peer == event->node ? -1 : sent_at(trace, event->message);
	if (from < 0) {
		return; /* a message to itself, or one excluded by the filter */
	}
	trace->n_under_way -= trace->n_under_way > 0;
	const struct space_time_arrow arrow = {
		.from_s = seconds(from),
		.until_s = seconds(event->at_ns),
		.from = event->peer, /* node numbers are replaced by lifelines later */
		.to = event->node,
		.phase = phase_of(trace, event->message),
		.lost = event->what == TRACE_DROP,
		.lie = is_lie(trace, event),
	};
	if (!trace->focuses || arrow.lost || arrow.lie) {
		add_arrow(trace, &arrow, event->message);
	} else {
		struct lifeline *life = &trace->lives[event->node];
		life->handles = true;
		life->arrow = arrow;
		life->message = *event->message;
	}
	shown(trace, from);
	shown(trace, event->at_ns);
}

/* Marks at nodes. */

static void add_mark(struct trace_figure *trace, const struct trace_event *event, enum space_time_mark_kind kind)
{
	*ADD(trace, marks) = (struct space_time_mark){seconds(event->at_ns), event->node, kind};
	shown(trace, event->at_ns);
}

static void add_commit(struct trace_figure *trace, const struct trace_event *event)
{
	trace->commits = memory_grow(
		trace->commits, sizeof(*trace->commits), trace->n_commits + 1, &trace->commits_capacity);
	trace->commits[trace->n_commits++] = (struct commit){event->at_ns, event->node, event->instance, event->digest};
	add_mark(trace, event, SPACE_TIME_COMMIT);
}

/* Marks one of the two commits that break agreement, if the figure has it. */
static void mark_conflict(struct trace_figure *trace, uint32_t node, uint64_t instance, uint64_t digest)
{
	for (size_t i = 0; i < trace->n_commits; i++) {
		const struct commit *commit = &trace->commits[i];
		if (commit->node == node && commit->instance == instance && commit->digest == digest) {
			*ADD(trace, marks) = (struct space_time_mark){seconds(commit->at_ns), node, SPACE_TIME_CONFLICT};
			return;
		}
	}
}

/* Adds a label above a lifeline. Of several labels at one instant, the one with the highest weight stays. */
static void add_word(
	struct trace_figure *trace, const struct trace_event *event, const char *before, uint64_t view, int weight)
{
	struct lifeline *life = &trace->lives[event->node];
	bool again = life->word_ns == event->at_ns;
	if (again && weight < life->word_weight) {
		return;
	}
	struct space_time_word *word = NULL;
	for (size_t i = trace->figure.n_words; again && i > 0 && word == NULL; i--) {
		word = trace->words[i - 1].line == event->node ? &trace->words[i - 1] : NULL;
	}
	word = word == NULL ? ADD(trace, words) : word;
	*word = (struct space_time_word){.at_s = seconds(event->at_ns), .line = event->node};
	snprintf(word->text, sizeof(word->text), "%s%s %" PRIu64, before, trace_view_word(trace->run.protocol), view);
	life->word_ns = event->at_ns;
	life->word_weight = weight;
}

static sim_time within(const struct trace_figure *trace, sim_time at_ns)
{
	return at_ns < trace->filter->from_ns ? trace->filter->from_ns
		: at_ns > trace->filter->until_ns ? trace->filter->until_ns
										  : at_ns;
}

/* Ends an interval that began at *since, and clips it to the window. */
static bool end_span(
	const struct trace_figure *trace, uint32_t node, sim_time *since, sim_time at_ns, struct space_time_span *span)
{
	sim_time from = *since;
	*since = SIM_NEVER;
	if (from == SIM_NEVER || within(trace, from) >= within(trace, at_ns)) {
		return false;
	}
	*span = (struct space_time_span){seconds(within(trace, from)), seconds(within(trace, at_ns)), node};
	return true;
}

static void end_lead(struct trace_figure *trace, uint32_t node, sim_time at_ns)
{
	struct space_time_span span;
	if (end_span(trace, node, &trace->lives[node].leads_ns, at_ns, &span)) {
		*ADD(trace, leads) = span;
	}
}

static void end_crash(struct trace_figure *trace, uint32_t node, sim_time at_ns)
{
	struct space_time_span span;
	if (end_span(trace, node, &trace->lives[node].down_ns, at_ns, &span)) {
		*ADD(trace, downs) = span;
	}
}

static void believes(struct trace_figure *trace, const struct trace_event *event, bool in_window)
{
	struct lifeline *life = &trace->lives[event->node];
	bool leads = event->peer == event->node;
	if (leads && life->leads_ns == SIM_NEVER) {
		life->leads_ns = event->at_ns;
	} else if (!leads) {
		end_lead(trace, event->node, event->at_ns);
	}
	if (life->told && life->view != event->node_view && in_window) {
		add_word(trace, event, "", event->node_view, 0);
	}
	life->told = true;
	life->view = event->node_view;
	life->leader = event->peer;
}

static void crashes_or_restarts(struct trace_figure *trace, const struct trace_event *event, bool in_window)
{
	struct lifeline *life = &trace->lives[event->node];
	if (fault_opens(event->fault)) {
		end_lead(trace, event->node, event->at_ns);
		life->down_ns = event->at_ns;
		if (in_window) {
			add_mark(trace, event, SPACE_TIME_CRASH);
		}
	} else {
		end_crash(trace, event->node, event->at_ns);
		if (in_window) {
			add_mark(trace, event, SPACE_TIME_RESTART);
		}
		life->leads_ns = life->leader == event->node ? event->at_ns : SIM_NEVER;
	}
}

/* Adds all faults without marks of their own. Their lifelines are set at the end. */
static void befalls(struct trace_figure *trace, const struct trace_event *event)
{
	if (trace->focuses && trace_is_fault(event, FAULT_OF_RULE)) {
		return; /* a rule shows in its messages */
	}
	struct space_time_fault *fault = ADD(trace, faults);
	fault->at_s = seconds(event->at_ns);
	fault->line = event->node == NODE_NONE ? SIZE_MAX : event->node;
	fault->phase = event->fault->phase;
	snprintf(fault->name, sizeof(fault->name), "%s", event->fault->name);
}

static void on_event(void *context, const struct trace_event *event)
{
	struct trace_figure *trace = context;
	bool in_window = trace_wanted(&trace->anything, event);
	bool at_node = event->node != NODE_NONE;
	if (at_node && event->what == TRACE_STATE) {
		believes(trace, event, in_window);
	} else if (trace_is_fault(event, FAULT_OF_CRASH)) {
		crashes_or_restarts(trace, event, in_window);
	} else if (event->what == TRACE_FAULT && event->fault->phase != FAULT_REMARK) {
		befalls(trace, event);
	}
	if (event->what == TRACE_VIOLATED && strcmp(event->text, "agreement") == 0) {
		mark_conflict(trace, event->node, event->instance, event->view); /* `view` is the first digest */
		mark_conflict(trace, event->peer, event->instance, event->digest);
	}
	if (!in_window) {
		return;
	}
	if (trace->focuses && at_node) {
		follow_handler(trace, event);
	}
	/* An expired client timer only counts as a timeout if a request is overdue. */
	if (event->what == TRACE_SEND && trace->lives[event->node].expired_ns == event->at_ns) {
		trace->lives[event->node].expired_ns = -1;
		add_mark(trace, event, SPACE_TIME_TIMEOUT);
	}
	switch (event->what) {
	case TRACE_SEND:
	case TRACE_RECEIVE:
	case TRACE_DROP:
		/* The filter for kinds only applies to messages. */
		if (trace_message_wanted(trace->filter, event->message)) {
			if (event->what == TRACE_SEND) {
				sent(trace, event);
			} else {
				came(trace, event);
			}
		}
		break;
	case TRACE_LIE:
		if (trace_message_wanted(trace->filter, event->message)) {
			lies(trace, event);
		}
		break;
	case TRACE_TIMER:
		if (trace_is_client_timeout(event)) {
			trace->lives[event->node].expired_ns = event->at_ns;
		} else if (trace_is_timeout(trace->run.protocol, event)) {
			add_mark(trace, event, SPACE_TIME_TIMEOUT);
		}
		break;
	case TRACE_COMMITTED:
		add_commit(trace, event);
		break;
	case TRACE_ACCEPTED:
		add_mark(trace, event, SPACE_TIME_ACCEPTED);
		break;
	case TRACE_CANDIDATE:
		add_word(trace, event, "candidate, ", event->view, 1);
		break;
	case TRACE_LEADS:
		if (trace->lives[event->node].told) { /* the initial leader needs no label */
			add_word(trace, event, "leads ", event->view, 2);
		}
		break;
	default:
		break;
	}
}

struct trace_sink trace_figure_sink(struct trace_figure *trace)
{
	return (struct trace_sink){trace, begin, on_event};
}

/* The figure. */

static bool has_arrow(const struct trace_figure *trace, uint32_t node)
{
	bool has = false;
	for (size_t i = 0; i < trace->figure.n_arrows && !has; i++) {
		has = trace->arrows[i].from == node || trace->arrows[i].to == node;
	}
	return has;
}

/* Replaces the nodes of an array's elements by lifelines, and removes elements at nodes without one. SIZE_MAX is the whole
 * network, and stays. */
#define PLACE(trace, array) \
	do { \
		size_t n_kept = 0; \
		for (size_t i = 0; i < (trace)->figure.n_##array; i++) { \
			size_t node = (trace)->array[i].line; \
			(trace)->array[i].line = node == SIZE_MAX ? SIZE_MAX : (trace)->lives[node].line; \
			if (node == SIZE_MAX || (trace)->array[i].line != SIZE_MAX) { \
				(trace)->array[n_kept++] = (trace)->array[i]; \
			} \
		} \
		(trace)->figure.n_##array = n_kept; \
	} while (0)

/* Assigns lifelines, with clients above validators. Nodes excluded by the filter get none, and neither do
 * clients without arrows that the user has not selected. */
static size_t set_lines(struct trace_figure *trace, char (*names)[32])
{
	uint32_t n_validators = trace->run.n_validators;
	uint32_t n = n_validators + trace->run.n_clients;
	size_t n_lines = 0;
	for (uint32_t i = 0; i < n; i++) {
		uint32_t node = i < trace->run.n_clients ? n_validators + i : i - trace->run.n_clients;
		trace->lives[node].line = SIZE_MAX;
		if (!has_line(trace, node) ||
			(node >= n_validators && trace->filter->n_nodes == 0 && !has_arrow(trace, node))) {
			continue;
		}
		trace->lives[node].line = n_lines;
		if (node < n_validators) {
			snprintf(
				names[n_lines], sizeof(names[0]), "validator %u%s", node, trace->lives[node].lies ? " (attacks)" : "");
		} else if (trace->run.n_clients == 1) {
			snprintf(names[n_lines], sizeof(names[0]), "client");
		} else {
			snprintf(names[n_lines], sizeof(names[0]), "client %u", node - n_validators);
		}
		n_lines++;
	}
	for (size_t i = 0; i < trace->figure.n_arrows; i++) {
		trace->arrows[i].from = trace->lives[trace->arrows[i].from].line;
		trace->arrows[i].to = trace->lives[trace->arrows[i].to].line;
	}
	PLACE(trace, marks);
	PLACE(trace, words);
	PLACE(trace, faults);
	PLACE(trace, leads);
	PLACE(trace, downs);
	return n_lines;
}

#define LINES_MAX 40

static bool fits(const struct trace_figure *trace, size_t n_lines, struct results_error *error)
{
	if (n_lines > LINES_MAX) {
		snprintf(error->text, sizeof(error->text),
			FOR_CALLER("%zu nodes are too many for one figure: select up to %d with [[--node]]"), n_lines, LINES_MAX);
		return false;
	}
	if (trace->n_arrows_wanted > TRACE_ARROWS_MAX) {
		snprintf(error->text, sizeof(error->text),
			FOR_CALLER(
				"%zu messages do not fit into a figure (at most %d): select fewer with [[--from]], [[--until]], [[--node]] "
				"and [[--kind]]"),
			trace->n_arrows_wanted, TRACE_ARROWS_MAX);
		return false;
	}
	if (!trace->any) {
		snprintf(
			error->text, sizeof(error->text), "nothing to draw: the selection contains no message, timeout or commit");
		return false;
	}
	return true;
}

/* Sets the time axis: the window that the user has selected, or otherwise the range of events with a small margin. */
static void set_window(struct trace_figure *trace)
{
	double first = seconds(trace->first_ns);
	double last = seconds(trace->last_ns);
	double room = last > first ? (last - first) * 0.02 : 1e-6;
	first = trace->filter->from_ns > 0 ? seconds(trace->filter->from_ns) : first - room;
	trace->figure.from_s = trace->first_ns == 0 || first < 0 ? -room : first;
	trace->figure.until_s = trace->filter->until_ns != SIM_NEVER ? seconds(trace->filter->until_ns) : last + room;
}

static void set_text(struct trace_figure *trace, char title[400], char caption[400])
{
	const struct trace_run *run = &trace->run;
	const char *text = run->scenario->title;
	bool titled = text != NULL && text[0] != '\0';
	const char *name = trace_protocol_name(run->scenario);
	snprintf(title, 400, "%.300s (seed %" PRIu64 ")", titled ? text : name, run->scenario->seed);
	const char *caveat = run->protocol->caveat;
	int n = snprintf(caption, 400, "%.60s%s%s%s, %u validators", name, caveat ? " (" : "", caveat ? caveat : "",
		caveat ? ")" : "", run->n_validators);
	if (scenario_n_voters(run->scenario) < run->n_validators) {
		n += snprintf(caption + n, 400 - (size_t)n, " (%u with a vote)", scenario_n_voters(run->scenario));
	}
	if (run->run > 0) {
		n += snprintf(caption + n, 400 - (size_t)n, ", run %" PRIu64 " (point %" PRIu64 ", replication %" PRIu64 ")",
			run->run, run->point, run->replication);
	}
	n += snprintf(caption + n, 400 - (size_t)n, ". Each arrow is a message, from its sending until its handling.");
	if (trace->focuses) {
		snprintf(caption + n, 400 - (size_t)n,
			" Shown are lost and false messages, and those that lead to a proposal, a commit or another view.");
		return;
	}
	if (trace_chooses_messages(trace->filter)) {
		n += snprintf(caption + n, 400 - (size_t)n, " Messages of other kinds are left out.");
	}
	if (trace->n_under_way > 0 && trace->filter->n_nodes == 0) {
		snprintf(caption + n, 400 - (size_t)n, " %zu message%s still in flight at the end %s left out.",
			trace->n_under_way, trace->n_under_way == 1 ? "" : "s", trace->n_under_way == 1 ? "is" : "are");
	}
}

int trace_figure_draw(struct trace_figure *trace, const struct figures_request *request, const char *name, bool wide,
	struct results_error *error)
{
	uint32_t n = trace->run.n_validators + trace->run.n_clients;
	set_window(trace);
	struct space_time *figure = &trace->figure;
	for (uint32_t i = 0; i < n; i++) {
		sim_time end = (sim_time)(figure->until_s * 1e9);
		end_lead(trace, i, end);
		end_crash(trace, i, end);
	}
	char(*names)[32] = memory_zeroed(n, sizeof(*names));
	const char **lines = memory_zeroed(n, sizeof(*lines));
	figure->n_lines = set_lines(trace, names);
	int status = WRONG_REQUEST;
	if (fits(trace, figure->n_lines, error)) {
		char title[400];
		char caption[400];
		set_text(trace, title, caption);
		for (size_t i = 0; i < figure->n_lines; i++) {
			lines[i] = names[i];
		}
		figure->title = title;
		figure->caption = caption;
		figure->wide = wide;
		figure->lines = lines;
		figure->phases = trace->phases;
		figure->n_phases = trace->n_phases;
		figure->n_client_phases = TRACE_CLIENT_KINDS;
		figure->arrows = trace->arrows;
		figure->marks = trace->marks;
		figure->downs = trace->downs;
		figure->leads = trace->leads;
		figure->words = trace->words;
		figure->faults = trace->faults;
		status = space_time_draw(request, name, figure, error) ? DONE
			: error->other                                     ? WRONG_REQUEST
															   : WRONG_ENVIRONMENT;
	}
	if (status == DONE && figure->n_arrows > READABLE_ARROWS) {
		notice_note(
			FOR_CALLER(
				"the figure has %zu arrows, which cover each other: select fewer with [[--kind]], [[--node]] or a shorter "
				"time"),
			figure->n_arrows);
	}
	free(names);
	free(lines);
	return status;
}
