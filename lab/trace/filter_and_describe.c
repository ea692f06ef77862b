/* Filters events, and describes them in words. */
#include "lab.h"
#include "continued_run.h"
#include "environment.h"
#include "base/list_search.h"
#include "mempool/mempool.h"
#include "clients/transaction_store.h"
#include "groups/groups.h"
#include "membership/membership.h"
#include "sim/handover.h"

#include "protocols/graph_events.h"
#include "protocols/questions.h"
#include "scenarios/groups.h"
#include "scenarios/parts.h"

#include <stdarg.h>
#include <string.h>

const char *const trace_words[TRACE_N] = {
	[TRACE_SEND] = "send",
	[TRACE_RECEIVE] = "receive",
	[TRACE_DROP] = "drop",
	[TRACE_TIMER] = "timer",
	[TRACE_REASON] = "reason",
	[TRACE_LIE] = "lie",
	[TRACE_SHAPED] = "shaped",
	[TRACE_ATTACK] = "attack",
	[TRACE_FAULT] = "fault",
	[TRACE_SUBMITTED] = "submitted",
	[TRACE_PROPOSED] = "proposed",
	[TRACE_COMMITTED] = "committed",
	[TRACE_EXECUTED] = "executed",
	[TRACE_TENTATIVE] = "tentative",
	[TRACE_ROLLBACK] = "rollback",
	[TRACE_REVOKED] = "revoked",
	[TRACE_LEADS] = "leads",
	[TRACE_FOLLOWS] = "follows",
	[TRACE_CANDIDATE] = "candidate",
	[TRACE_APPENDED] = "appended",
	[TRACE_ACCEPTED] = "accepted",
	[TRACE_VIOLATED] = "violated",
	[TRACE_VERDICT] = "verdict",
	[TRACE_SLOT] = "slot",
	[TRACE_VALUE] = "computed",
};

static bool has(const struct trace_kinds *kinds, const struct protocol *protocol, const struct message *message)
{
	for (unsigned i = 0; i < kinds->n_names; i++) {
		const struct message_format *own = message_format_for(protocol->messages, message);
		if (own != NULL && own->name != NULL &&
			(strcmp(kinds->names[i], own->name) == 0 || strcmp(kinds->names[i], protocol->messages->name) == 0)) {
			return true;
		}
	}
	const struct protocol_words *words = protocol == NULL ? NULL : protocol->words;
	bool phased = kinds->phases != 0 && words != NULL && words->phase != NULL && message->kind >= MESSAGE_PROTOCOL &&
		!mempool_has_kind(message->kind) && !handover_has_kind(message->kind);
	return (kinds->kinds[message->kind / 64] >> message->kind % 64 & 1) != 0 ||
		(phased && (kinds->phases >> words->phase(message) & 1) != 0);
}

static bool any_message(const struct trace_kinds *kinds)
{
	return (kinds->kinds[0] | kinds->kinds[1] | kinds->kinds[2] | kinds->kinds[3] | kinds->phases | kinds->n_names) !=
		0;
}

bool trace_message_wanted(const struct trace_filter *filter, const struct message *message)
{
	return !has(&filter->without, filter->protocol, message) &&
		(!any_message(&filter->with) || has(&filter->with, filter->protocol, message));
}

bool trace_chooses_messages(const struct trace_filter *filter)
{
	return any_message(&filter->with) || any_message(&filter->without);
}

bool trace_wanted(const struct trace_filter *filter, const struct trace_event *event)
{
	if (event->at_ns < filter->from_ns || event->at_ns >= filter->until_ns) {
		return false;
	}
	const bool at_node = filter->n_nodes == 0 || event->node == NODE_NONE ||
		numbers_have(filter->nodes, filter->n_nodes, event->node);
	const struct message *message = event->message;
	if (!at_node || (filter->without.whats >> event->what & 1) != 0 ||
		(message != NULL && has(&filter->without, filter->protocol, message))) {
		return false;
	}
	return (filter->with.whats == 0 && !any_message(&filter->with)) || (filter->with.whats >> event->what & 1) != 0 ||
		(message != NULL && has(&filter->with, filter->protocol, message));
}

const char *trace_message_name(const struct protocol *protocol, unsigned kind)
{
	static const char *const clients[MESSAGE_PROTOCOL] = {
		"", "request", "reply", "hint", "read", "gossip", "announcement", "asking"};
	if (kind < MESSAGE_PROTOCOL) {
		return clients[kind] == NULL ? "" : clients[kind];
	}
	for (unsigned i = 0; protocol->message_names != NULL && protocol->message_names[i] != NULL; i++) {
		if (i == kind - MESSAGE_PROTOCOL) {
			return protocol->message_names[i];
		}
	}
	if (handover_has_kind(kind)) {
		return handover_kind_name(kind);
	}
	return mempool_has_kind(kind) ? mempool_kind_name(kind) : "message";
}

const char *trace_name_of(const struct protocol *protocol, const struct message *message)
{
	const struct message_format *own = message_format_for(protocol->messages, message);
	return own != NULL && own->name != NULL ? own->name : trace_message_name(protocol, message->kind);
}

/* The names of the protocol's own kinds, which end with NULL. Modules may have none. */
static const char *const *kind_names(const struct protocol *protocol)
{
	static const char *const none[] = {"message", NULL};
	const struct protocol_words *words = protocol->words;
	const char *const *names = words != NULL && words->phase_names != NULL ? words->phase_names
																		   : protocol->message_names;
	return names == NULL || names[0] == NULL ? none : names;
}

static unsigned count_names(const char *const *names)
{
	unsigned n = 0;
	while (names[n] != NULL) {
		n++;
	}
	return n;
}

unsigned trace_kind(const struct protocol *protocol, const struct message *message)
{
	message = message->kind == MESSAGE_GOSSIP ? gossip_said(message) : message;
	if (message->kind < MESSAGE_PROTOCOL) {
		return message->kind - 1u;
	}
	if (message->kind == MEMPOOL_SUBMISSION) {
		return MESSAGE_REQUEST - 1u;
	}
	const struct protocol_words *words = protocol->words;
	const char *const *names = kind_names(protocol);
	if (mempool_has_kind(message->kind) || handover_has_kind(message->kind)) {
		return TRACE_CLIENT_KINDS + count_names(names);
	}
	unsigned wanted = words != NULL && words->phase != NULL ? words->phase(message)
															: message->kind - (unsigned)MESSAGE_PROTOCOL;
	unsigned kind = 0;
	while (kind < wanted && names[kind + 1] != NULL) {
		kind++;
	}
	return TRACE_CLIENT_KINDS + kind;
}

const char *trace_kind_name(const struct trace_run *run, unsigned kind)
{
	const struct protocol *protocol = run->protocol;
	if (kind < TRACE_CLIENT_KINDS) {
		return trace_message_name(protocol, kind + 1);
	}
	const char *const *names = kind_names(protocol);
	if (run->has_mempool && kind == TRACE_CLIENT_KINDS + count_names(names)) {
		return "mempool";
	}
	if (run->has_membership && kind == TRACE_CLIENT_KINDS + count_names(names)) {
		return "handover";
	}
	while (*names != NULL && kind-- > TRACE_CLIENT_KINDS) {
		names++;
	}
	return *names;
}

const char trace_client_timeout[] = "client timeout";
const char mempool_close_timer[] = "mempool delay", mempool_retry_timer[] = "mempool retry";

static bool is_of_mempool(unsigned timer)
{
	return timer == MEMPOOL_TIMER_CLOSE || timer == MEMPOOL_TIMER_RETRY;
}

const char *trace_timer_name(const struct protocol *protocol, unsigned timer)
{
	if (timer == NODE_TIMER_CLIENT) {
		return trace_client_timeout;
	}
	if (is_of_mempool(timer)) {
		return timer == MEMPOOL_TIMER_CLOSE ? mempool_close_timer : mempool_retry_timer;
	}
	const char *name = protocol_timer_name(protocol, timer);
	return name == NULL || *name == '\0' ? "timer" : name;
}

bool trace_is_timeout(const struct protocol *protocol, const struct trace_event *event)
{
	if (event->what != TRACE_TIMER || event->timer == NODE_TIMER_CLIENT || is_of_mempool(event->timer)) {
		return false;
	}
	const struct timer_kind *kind = protocol_timer(protocol, event->timer);
	if (kind != NULL) {
		return kind->is_timeout;
	}
	const char *name = protocol_timer_name(protocol, event->timer); /* a module may give only names */
	return name != NULL && timer_is_named_timeout(name);
}

bool trace_is_client_timeout(const struct trace_event *event)
{
	return event->what == TRACE_TIMER && event->timer == NODE_TIMER_CLIENT;
}

const char *trace_protocol_name(const struct scenario *scenario)
{
	return scenario->layers != NULL ? scenario->layers->both.plugin.name : part_shown_name(&scenario->protocol);
}

const char *trace_view_word(const struct protocol *protocol)
{
	return protocol->words == NULL || protocol->words->view == NULL ? "view" : protocol->words->view;
}

void trace_node_name(const struct trace_run *run, uint32_t node, char out[TRACE_NODE_NAME])
{
	if (node == NODE_NONE) {
		snprintf(out, TRACE_NODE_NAME, "-");
	} else if (node < run->n_validators) {
		snprintf(out, TRACE_NODE_NAME, "v%u", node);
	} else {
		snprintf(out, TRACE_NODE_NAME, "c%u", node - run->n_validators);
	}
}

/* ", get key 7": the operation in the application's words, if it has some. */
static void describe_operation(const struct trace_run *run, transaction_id transaction, char out[64])
{
	const struct lab *lab = run->lab;
	const struct outside *of = lab != NULL && transaction < lab->transactions->n ? environment_of(lab, transaction)
																				 : NULL;
	if (of != NULL && of->app->tell != NULL) {
		memcpy(out, ", ", 2);
		of->app->tell(of->settings, &transaction_of(lab, transaction)->command, out + 2, 62);
	}
}

static void describe_result(const struct trace_run *run, transaction_id transaction, uint64_t result, char out[100])
{
	const struct lab *lab = run->lab;
	if (lab != NULL && lab->app->tell_result != NULL && transaction < lab->transactions->n) {
		lab->app->tell_result(lab->common, &transaction_of(lab, transaction)->command, result, out, 100);
	} else {
		snprintf(out, 100, "result %llu", (unsigned long long)result);
	}
}

static void describe_client_message(const struct trace_run *run, const struct message *message, char *out, size_t size)
{
	char leader[TRACE_NODE_NAME];
	unsigned long long transaction = message->instance;
	const unsigned long long view = run->has_membership ? message->view & SEATING_VIEW_MAX : message->view;
	char operation[64] = "";
	char result[100];
	describe_operation(run, (transaction_id)message->instance, operation);
	if (message->kind == MESSAGE_REPLY && message->body != NULL && run->has_mempool) {
		uint32_t n_more = ((const struct batch_part *)message->body)->requests.n - 1;
		if (n_more > 0) {
			snprintf(operation, sizeof(operation), " and %u more", n_more);
		}
	}
	switch (message->kind) {
	case MESSAGE_REPLY:
		describe_result(run, (transaction_id)message->instance, message->digest, result);
		snprintf(out, size, "transaction %llu%s, %s %llu, %s", transaction, operation, trace_view_word(run->protocol),
			view, result);
		break;
	case MESSAGE_HINT:
		trace_node_name(run, (uint32_t)message->extra, leader);
		if (message->instance == TRANSACTION_NONE) {
			snprintf(out, size, "%s %llu: %s", trace_view_word(run->protocol), view,
				message->extra == NODE_NONE ? "no longer leads" : "leads");
		} else if (run->protocol->client == CLIENT_OWN_THEN_NEXT) {
			snprintf(out, size, "transaction %llu received", transaction);
		} else {
			snprintf(out, size, "transaction %llu: the leader is %s", transaction,
				message->extra == NODE_NONE ? "not known" : leader);
		}
		break;
	default:
		snprintf(out, size, "transaction %llu%s", transaction, operation);
		break;
	}
}

/* A gossiped message, in its protocol's words. */
static void describe_gossip(const struct trace_run *run, const struct message *message, char *out, size_t size)
{
	const struct message *said = gossip_said(message);
	char who[TRACE_NODE_NAME];
	trace_node_name(run, said->from, who);
	if (said == message) {
		snprintf(out, size, "messages that all validators have received");
		return;
	}
	static const char *const parts[] = {[GOSSIP_WHOLE] = "",
		[GOSSIP_COMPACT] = "compact ",
		[GOSSIP_MISSING] = "missing transactions of the ",
		[GOSSIP_VALIDATED] = "validated "};
	size_t n = (size_t)snprintf(
		out, size, "%s%s of %s, ", parts[gossip_part_of(message)], trace_name_of(run->protocol, said), who);
	trace_describe(run, said, out + n, n < size ? size - n : 0);
}

/* Prints the fields with their names in the protocol's paper, then the protocol's own description. */
static void describe_fields(const struct protocol *protocol, const struct message *message, char *out, size_t size)
{
	if (protocol_tell_block(protocol, message, out, size)) {
		return;
	}
	const struct protocol_words *words = protocol->words;
	const struct message_format *format = message_format_for(protocol->messages, message);
	char more[TRACE_NAMED_BYTES] = "";
	bool tells = words != NULL && words->tell != NULL && words->tell(message, more, sizeof(more));
	if (tells && protocol->plugin.from_file != NULL) {
		out[0] = '\0'; /* a script's messages tell all their fields */
	} else if (format != NULL) {
		message_print(message, format, out, size);
	} else if (!tells) {
		snprintf(out, size, "%s %llu, instance %llu, digest %04x", trace_view_word(protocol),
			(unsigned long long)message->view, (unsigned long long)message->instance,
			(unsigned)(message->digest >> 48));
	}
	size_t n = strlen(out);
	if (tells && n < size) {
		snprintf(out + n, size - n, "%s%s", n == 0 ? "" : ", ", more);
	}
}

/* Returns false if the message is about no batch of a mempool. */
static bool describe_batch(const struct trace_run *run, const struct message *message, char *out, size_t size)
{
	if (!run->has_mempool || run->lab == NULL) {
		return false;
	}
	const struct pooled_batch *batch = message->body;
	bool is_offer = message->kind == MESSAGE_REQUEST;
	if (is_offer) {
		batch = mempool_batch_of(run->lab->mempool, message->instance);
	} else if (!mempool_has_kind(message->kind)) {
		return false;
	} else if (message->kind >= MEMPOOL_HEADER) {
		snprintf(out, size, "round %llu", (unsigned long long)message->instance);
		return true;
	}
	if (batch == NULL) {
		return false;
	}
	snprintf(out, size, "%sbatch %u of v%u, worker %u, %u %s from transaction %u on", is_offer ? "digest of " : "",
		batch->number, batch->origin, batch->worker, batch->requests.n, batch->requests.n == 1 ? "request" : "requests",
		batch->requests.ids[0]);
	return true;
}

bool trace_concerns(const struct trace_run *run, const struct message *message, transaction_id transaction)
{
	transaction_id one;
	struct request_list requests = requests_in(run->lab, message, &one);
	return numbers_have(requests.ids, requests.n, transaction);
}

transaction_id trace_transaction_of(const struct trace_run *run, const struct trace_event *event)
{
	if (event->what == TRACE_SUBMITTED) {
		return event->transaction;
	}
	if (event->what == TRACE_VIOLATED && event->of_clients) {
		return (transaction_id)event->instance;
	}
	const struct message *message = event->message;
	if (message == NULL) {
		return TRANSACTION_NONE;
	}
	const bool is_of_mempool = run->has_mempool && mempool_has_kind(message->kind);
	const bool has_requests = is_of_mempool ? message->kind == MEMPOOL_SUBMISSION || message->body != NULL
											: message->kind < MESSAGE_GOSSIP;
	if (!has_requests) {
		return TRANSACTION_NONE;
	}
	transaction_id one;
	const struct request_list requests = requests_in(run->lab, message, &one);
	return requests.n > 0 ? requests.ids[0] : TRANSACTION_NONE;
}

/* With `groups`, the message's own protocol describes it. */
static void describe_in_layer(const struct layers *layers, const struct message *message, char *out, size_t size)
{
	const struct message own = layers_unwrap(layers, message);
	if (own.kind == MESSAGE_REQUEST) {
		groups_describe_entry((transaction_id)own.instance, out, size);
	} else {
		describe_fields(layers_protocol_of(layers, message), &own, out, size);
	}
}

void trace_describe(const struct trace_run *run, const struct message *message, char *out, size_t size)
{
	out[0] = '\0';
	if (describe_batch(run, message, out, size)) {
		return;
	}
	if (run->has_membership && handover_has_kind(message->kind)) {
		membership_describe(message, out, size);
	} else if (message->kind >= MESSAGE_GOSSIP && message->kind < MESSAGE_PROTOCOL) {
		describe_gossip(run, message, out, size);
	} else if (message->kind < MESSAGE_PROTOCOL || (run->has_mempool && message->kind == MEMPOOL_SUBMISSION)) {
		describe_client_message(run, message, out, size);
	} else if (run->scenario != NULL && run->scenario->layers != NULL) {
		describe_in_layer(run->scenario->layers, message, out, size);
	} else if (run->lab != NULL && protocol_is_script(run->protocol)) {
		char plain[TRACE_NAMED_BYTES];
		describe_fields(run->protocol, message, plain, sizeof(plain));
		trace_name_digests(run->lab, plain, out, size);
	} else {
		describe_fields(run->protocol, message, out, size);
	}
	size_t n = strlen(out);
	if ((message->flags & MESSAGE_FORGED) != 0 && n < size) {
		snprintf(out + n, size - n, " (forged)");
	}
}

static void describe_ms(sim_time ns, char out[40])
{
	snprintf(out, 40, "%lld.%06lld ms", (long long)(ns / SIM_MS), (long long)(ns % SIM_MS));
}

__attribute__((format(printf, 4, 5))) static size_t add(char *out, size_t n, size_t size, const char *format, ...)
{
	va_list arguments;
	va_start(arguments, format);
	int added = n < size ? vsnprintf(out + n, size - n, format, arguments) : 0;
	va_end(arguments);
	return n + (size_t)(added > 0 ? added : 0);
}

/* The length of `instead` without the last fields that `says` has too. */
static int without_equal_end(const char *instead, const char *says)
{
	size_t length = strlen(instead);
	int depth = 0; /* of tables */
	for (size_t i = length, k = strlen(says); i > 0 && k > 0 && instead[i - 1] == says[k - 1]; i--, k--) {
		depth += (instead[i - 1] == '}') - (instead[i - 1] == '{');
		length = instead[i - 1] == ',' && depth == 0 ? i - 1 : length;
	}
	return (int)length;
}

void trace_describe_shaping(const struct trace_run *run, const struct trace_event *event, char *out, size_t size)
{
	static const struct shaping besides = {0};
	const struct shaping *shaping = event->shaping == NULL ? &besides : event->shaping;
	const struct message *given = event->instead == NULL ? event->message : event->instead;
	char says[256], instead[256], time[40];
	size_t n = 0;
	out[0] = '\0';
	trace_describe(run, event->message, says, sizeof(says));
	trace_describe(run, given, instead, sizeof(instead));
	if (event->shaping == NULL) {
		n = add(out, n, size, ", sent in addition");
	} else if (shaping->unsent) {
		n = add(out, n, size, ", withheld");
	}
	if (!shaping->unsent && shaping->not_before_ns > event->at_ns) {
		describe_ms(shaping->not_before_ns, time);
		n = add(out, n, size, ", held until %s", time);
	}
	if (!shaping->unsent && shaping->delay_ns > 0) {
		describe_ms(shaping->delay_ns, time);
		n = add(out, n, size, ", delayed by %s", time);
	}
	if (!shaping->unsent && shaping->n_duplicates > 0) {
		n = add(out, n, size, ", duplicated, %u more", shaping->n_duplicates);
	}
	if (shaping->by != NULL) {
		n = add(out, n, size, "%s%s", n > 0 ? " " : ", ", shaping->by);
	}
	n = add(out, n, size, ": %s", says);
	if (!shaping->unsent && strcmp(says, instead) != 0) {
		/* Omits equal parts at the beginning, up to a comma. */
		size_t same = 0;
		for (size_t i = 0; says[i] != '\0' && says[i] == instead[i]; i++) {
			same = says[i] == ' ' && i > 0 && says[i - 1] == ',' ? i + 1 : same;
		}
		add(out, n, size, " instead of %.*s", without_equal_end(instead + same, says + same), instead + same);
	}
}
