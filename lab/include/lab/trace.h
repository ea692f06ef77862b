/* The trace of one run: all its events, which a sink receives during the run.
 *
 * Events come in the order in which they happen. They are valid until the sink returns, so a sink must copy
 * events that it keeps. Runs without a sink have no costs. This header contains sinks for text, for Chrome's
 * trace events, for CSV and for a page that plays the run. The program has another one for the space-time figure. */
#ifndef LAB_TRACE_H
#define LAB_TRACE_H

#include "base/fault_event.h"
#include "base/json.h"
#include "lab/critical_path.h"
#include "protocols/protocol.h"
#include "scenarios/scenario.h"

#include <stdio.h>

enum trace_what {
	TRACE_SEND,      /* `node` sends a message to `peer`, or (NODE_NONE) to all other validators */
	TRACE_RECEIVE,   /* `node` receives a message from `peer`, before its handler runs */
	TRACE_DROP,      /* a message from `peer` never arrives at `node`; text: why */
	TRACE_TIMER,     /* a timer of `node` expires; text: its name */
	TRACE_REASON,    /* text: the protocol's reason for its action */
	TRACE_LIE,       /* a liar's copy for `peer` is changed, delayed, withheld or an extra one; `shaping` says which */
	TRACE_SHAPED,    /* a rule or fault delays, drops or duplicates a copy for `peer` without changing its content */
	TRACE_ATTACK,    /* text: an attack begins or ends at `node` */
	TRACE_FAULT,     /* `fault` and its text: at `node`, or (NODE_NONE) in the network */
	TRACE_SUBMITTED, /* a client submits `transaction` for `item` */
	TRACE_PROPOSED,  /* the reports of sim/node.h */
	TRACE_COMMITTED,
	TRACE_EXECUTED,
	TRACE_TENTATIVE, /* executed before it was committed */
	TRACE_ROLLBACK,
	TRACE_REVOKED, /* committed instances are revoked from this one on */
	TRACE_LEADS,
	TRACE_FOLLOWS, /* peer: whom, or NODE_NONE */
	TRACE_CANDIDATE,
	TRACE_APPENDED,
	TRACE_ACCEPTED, /* the client accepts `item` */
	TRACE_VIOLATED, /* text: the invariant; peer: the second validator or client */
	TRACE_HANDLED,  /* `node` has finished the handler that began at at_ns: busy_until_ns */
	TRACE_STATE,    /* the view or leader of `node` has changed: node_view, peer */
	TRACE_VERDICT,  /* the run's end; text: verdict and reason */
	TRACE_SELF,     /* `node` sends a message to itself, which TRACE_RECEIVE reports later */
	TRACE_SLOT,     /* `node` commits or skips a leader of its graph */
	TRACE_GRAPH,    /* any other event of its graph */
	TRACE_VALUE,    /* a step on the way to the value of `item`, if the run has the listener `trace_values` */
	TRACE_N
};

/* Names for `--kind`; NULL: an event for sinks only. */
extern const char *const trace_words[TRACE_N];

struct shaping;
struct graph_event;
struct value_step;

/* Each flag belongs to one kind of event, and is false for the others. */
struct trace_flags {
	bool planned;      /* of leads: the first leader, or a planned rotation */
	bool shows_values; /* of violated: the detail contains the values of the violation */
	bool by_chaos;     /* of drop: the fault `chaos` has dropped the message */
	bool is_upkeep;    /* of reason: it comes from node_log_upkeep */
	bool has_failed;   /* of verdict: it is VERDICT_FAILED */
	bool continues;    /* of verdict: the run goes on, and gets a second verdict */
};

struct trace_event {
	sim_time at_ns;
	enum trace_what what;
	uint32_t node; /* validators, then clients; NODE_NONE: nowhere in particular */
	uint32_t peer;
	const struct message *message; /* of send, receive, drop; of lie and shaped: the copy; else NULL */
	const struct message *instead; /* for lie and shaped: the original message */
	const struct shaping *shaping; /* changes to the copy */
	const char *text;
	uint64_t view, instance, digest; /* of the reports */
	const char *detail;              /* of a violation: what happened, in words */
	sim_time broken_ns;              /* when it happened, which may be earlier than it was found */
	bool of_clients;                 /* it is between clients: `instance` is a transaction */
	uint32_t n_transactions;         /* in the instance */
	const struct batch *batch;       /* of the reports: the batch; or NULL */
	transaction_id transaction;
	uint32_t item;
	unsigned timer;     /* its number */
	uint64_t node_view; /* the view or term that the node is in; 0 at clients */
	struct trace_flags flags;
	const struct fault_event *fault; /* of fault; else NULL */
	sim_time busy_until_ns;          /* until then the node's processor sends what the handler gave it; may be past */
	const struct graph_event *graph; /* of slot and graph (protocols/graph_events.h) */
	const struct value_step *step;   /* of value (workloads/decision_listener.h) */
};

/* As the `decisions` of a run with a sink, it gives this sink the events TRACE_VALUE. */
extern const struct decision_listener trace_values;

/* Identifies the run. */
struct lab;

struct trace_run {
	const struct scenario *scenario;
	const struct protocol *protocol;
	uint32_t n_validators, n_clients;
	const struct node *nodes; /* valid until the run ends */
	const struct lab *lab;    /* the same */
	uint64_t run, point, replication, seed;
	bool has_mempool, has_membership;
};

/* The true value of an item that has arrived, or NaN. Only a running run can be asked. */
double trace_truth(const struct trace_run *run, uint32_t item);
/* Would the KPI `corruption_rate` count this value of the item? */
bool trace_is_corrupted(const struct trace_run *run, uint32_t item, double value);

struct trace_sink {
	void *context;
	void (*begin)(void *context, const struct trace_run *run);
	void (*event)(void *context, const struct trace_event *event);
	bool skips_handlers; /* it needs neither TRACE_HANDLED nor TRACE_STATE, which take half of a trace's time */
};

#define TRACE_OWN_NAMES 16

/* Names of events, messages and phases: bits of enum trace_what, of kinds, and of what words->phase says. */
struct trace_kinds {
	uint32_t whats;
	uint64_t kinds[4];
	uint64_t phases;
	char names[TRACE_OWN_NAMES][48]; /* of messages that describe themselves */
	unsigned n_names;
};

/* The wanted events: half-open in time; an empty list of nodes or kinds means all. */
struct trace_filter {
	sim_time from_ns, until_ns;
	const uint32_t *nodes;
	size_t n_nodes;
	struct trace_kinds with;         /* none: all; a message is wanted for its kind or phase */
	struct trace_kinds without;      /* never wanted */
	const struct protocol *protocol; /* for phases; may be NULL where there are none */
};

/* Is this kind of message wanted? And does the filter choose among messages at all? */
bool trace_message_wanted(const struct trace_filter *filter, const struct message *message);
bool trace_chooses_messages(const struct trace_filter *filter);
/* Does the event pass the filter? It passes if its own kind or its message's kind is wanted. */
bool trace_wanted(const struct trace_filter *filter, const struct trace_event *event);

/* The heading for a conflict between two validators, which the caller frees. It omits the digests, since they mean nothing to
 * a reader. NULL: the event is no such conflict. */
char *trace_conflict_headline(const struct trace_run *run, const struct trace_event *event);
/* The name of every client's timer. */
extern const char trace_client_timeout[];
const char *trace_timer_name(const struct protocol *protocol, unsigned timer);
/* Is the event the expiry of a protocol's timeout? Diagrams mark these, and no other timers of the protocol. */
bool trace_is_timeout(const struct protocol *protocol, const struct trace_event *event);
bool trace_is_client_timeout(const struct trace_event *event);
/* Is it an event of a fault of this kind? */
static inline bool trace_is_fault(const struct trace_event *event, enum fault_kind kind)
{
	return event->fault != NULL && event->fault->kind == kind;
}
/* The transaction that an event is about, or the first of a mempool's batch. TRANSACTION_NONE: there is none, as in the
 * messages of a protocol. Only a running run can be asked. */
transaction_id trace_transaction_of(const struct trace_run *run, const struct trace_event *event);
/* "request", "prepare": the kind of a message under this protocol. */
const char *trace_message_name(const struct protocol *protocol, unsigned kind);
/* The same, or the message's own name if it describes itself. */
const char *trace_name_of(const struct protocol *protocol, const struct message *message);
/* The kind of a message in figures: its phase, if the protocol has phases. A message that is passed on by gossip has its own
 * kind. Clients' kinds come first, and one for a mempool comes last. The name is NULL after the last kind; kinds without a name count as the last one. */
#define TRACE_CLIENT_KINDS (MESSAGE_PROTOCOL - 1)
unsigned trace_kind(const struct protocol *protocol, const struct message *message);
const char *trace_kind_name(const struct trace_run *run, unsigned kind);
/* Describes the change to the copy of a lie or shaped event, as a continuation after the receiver's name: ",
 * withheld: instance 1, digest 48b2", ": instance 1, digest db02 instead of digest 48b2", ", delayed by
 * 5.000000 ms: ...". */
void trace_describe_shaping(const struct trace_run *run, const struct trace_event *event, char *out, size_t size);
/* Describes the content of a message, in the protocol's words where it has some. */
void trace_describe(const struct trace_run *run, const struct message *message, char *out, size_t size);
/* Is the message about this transaction: alone, as one of several answers, or in a mempool's batch or its digest? Only
 * during the run. */
bool trace_concerns(const struct trace_run *run, const struct message *message, transaction_id transaction);
/* "v3", "c0", "-". */
#define TRACE_NODE_NAME 16
void trace_node_name(const struct trace_run *run, uint32_t node, char out[TRACE_NODE_NAME]);
/* "v3", "client 70", or "" if the step has no sender. */
#define TRACE_SENDER_NAME 24
void trace_name_sender(const struct value_step *step, char out[TRACE_SENDER_NAME]);
/* The name of a script's file, or else that of the protocol. */
const char *trace_protocol_name(const struct scenario *scenario);
/* Is the validator one of the latest members? Call it during the run. Always true without `membership`. */
bool trace_is_member(const struct trace_run *run, uint32_t validator);
/* "view", "term". */
const char *trace_view_word(const struct protocol *protocol);

/* Prints a line for each event: time in ms (exact to the ns), node, its view or term, the event and its
 * details. The first lines, which begin with #, identify the run. Each line is printed at once, so memory
 * does not grow. */
struct trace_text {
	FILE *out;
	const struct trace_filter *filter;
	struct trace_run run; /* the sink's own */
	bool omits_views;     /* in the details of proposals, commits and similar reports */
};
struct trace_sink trace_text_sink(struct trace_text *text);
/* The first headings of the columns, by which an existing file is recognised as such a trace. */
#define TRACE_TEXT_HEADINGS "#    time (ms)  node "
/* Prints the last column of an event's line. */
void trace_print_details(const struct trace_text *text, const struct trace_event *event);

/* Trace events as JSON (Google: Trace Event Format, 2016), for Perfetto and chrome://tracing. Each node is a
 * process. It has a slice for each handled event, with the protocol's reasons as arguments. Arrows lead from
 * the sending of a message to its handling. Timers, commits and similar events are instants, and the view is
 * a counter.
 *
 * Events without a duration get a length of TRACE_SLICE_NS. Events that a node handles at the same time are
 * placed side by side in their order, and `at_ms` in a slice's arguments is the actual time. Memory does not
 * grow with the trace. The output is only valid after trace_chrome_finish. */
#define TRACE_SLICE_NS 1000
struct trace_chrome {
	FILE *out;
	const struct trace_filter *filter;
	struct trace_run run; /* set by the sink */
	sim_time *ends_ns;    /* the end of each node's last slice */
	struct json json;
	struct {
		bool open;
		uint32_t node;
		sim_time at_ns, start_ns;
		char name[64], tells[256], fields[1024]; /* `fields`: the message as a JSON object */
		char *reasons;                           /* each ends with a NUL */
		size_t reasons_bytes, reasons_capacity;
	} slice;
};
struct trace_sink trace_chrome_sink(struct trace_chrome *chrome);
void trace_chrome_finish(struct trace_chrome *chrome);

/* A CSV line for each copy of a message, when it is handled or lost (without received_s); the input of `synod
 * calibrate`. Copies of one message have the same sender and `message` number. Takes 8 bytes for each sent
 * message. */
struct trace_csv {
	FILE *out;
	const struct trace_filter *filter;
	struct trace_run run; /* set by the sink */
	struct trace_sent {
		sim_time *at_ns; /* by the sender's message number; SIM_NEVER: not sent */
		uint32_t n;
	} * sent;
};
struct trace_sink trace_csv_sink(struct trace_csv *csv);
void trace_csv_finish(struct trace_csv *csv);

/* An HTML page that plays the run in a browser. It needs no other file and no network.
 *
 * The page has room for TRACE_PAGE_EVENTS events. If the filter selects more, the page contains the events closest to the
 * start, to the end, and to the first faults and unplanned leader changes. It also contains the critical paths of the
 * slowest items that are accepted in the selected time. Memory does not grow with the trace. */
#define TRACE_PAGE_EVENTS 20000
struct trace_page *trace_page_create(const struct trace_filter *filter);
struct trace_sink trace_page_sink(struct trace_page *page);
struct path_listener trace_page_paths(struct trace_page *page);
void trace_page_write(struct trace_page *page, FILE *out); /* after the run */
void trace_page_destroy(struct trace_page *page);

#endif
