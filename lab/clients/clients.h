/* Clients submit transactions, wait for the answer and ask again. */
#ifndef LAB_CLIENTS_H
#define LAB_CLIENTS_H

#include "transaction_store.h"

enum reply_sort { REPLY_SORT_NONE, REPLY_SORT_READ, REPLY_SORT_TENTATIVE, REPLY_SORT_FIRM, REPLY_SORTS };

/* Validators whose latest replies to a request have the same result. */
struct reply_group {
	uint64_t result, view;   /* view: of tentative ones; else 0 */
	uint32_t n[REPLY_SORTS]; /* by sort */
};

/* The replies to one request where there are several sorts. The latest reply of each validator counts. */
struct reply_set {
	struct reply_group *groups;
	size_t groups_capacity;
	uint32_t n_groups, n_answered;
	uint32_t *group_of; /* by validator; undefined where its sort is none */
	uint8_t *sorts;     /* by validator */
	uint32_t next_free;
};

struct reply_other {
	uint64_t result;
	uint32_t from;
};

/* The replies to one request: the validators that match the first reply, and the others. */
struct reply_count {
	uint64_t result;
	uint32_t n;
	uint32_t next_free;
	uint32_t n_others, others_capacity;
	struct reply_other *others;
	uint64_t *bits;
};

struct outstanding {
	transaction_id transaction;
	sim_time sent_at;
};

/* Requests with the same number of retries, in the order in which they were sent. */
struct outstanding_ring {
	struct outstanding *ring;
	uint32_t first, n, capacity;
};

#define CLIENT_BACKOFFS 8           /* client_timeout, twice it, ... 128 times it, and so on */
#define CLIENT_HELD CLIENT_BACKOFFS /* the ring of requests that wait until a validator answers again */
#define CLIENT_RINGS (CLIENT_BACKOFFS + 1)
#define CLIENT_AT_ONCE 16 /* requests that a client repeats before the first answer of a busy or new leader */

struct client {
	uint32_t believed_leader;   /* the validator that it takes for the leader */
	uint64_t view;              /* the view in which that validator leads */
	uint32_t last_tried;        /* the last server tried in the search for a leader */
	sim_time answered_at;       /* the latest answer; 0: none */
	sim_time latest_ns;         /* the latency of the latest answer */
	sim_time latency_ns;        /* a moving average */
	sim_time served_until;      /* the latest first sending of an answered request; open earlier ones are overtaken */
	bool sees_queue;            /* the latest answer took over a quarter of `client_timeout` */
	sim_time slow_since;        /* this average has exceeded `client_timeout` since then, without a search */
	sim_time turned_at;         /* when it last left a validator, if `notes_turns`; 0: never */
	sim_time turned_latency_ns; /* the average at that time */
	sim_time search_pause_ns;   /* between two attempts to reach a server; 0: no search */
	sim_time search_at;         /* the next attempt */
	sim_time check_at;          /* when it next looks for a silence of its leader; 0: no request is open */
	transaction_id confirm;     /* the latest request that a validator should confirm */
	sim_time confirm_at;        /* until then; 0: no confirmation is due */
	uint32_t n_unconfirmed;     /* validators in a row that have confirmed nothing */
	uint64_t *silent;           /* failover.c: bits by validator; NULL: it has never spread its requests */
	struct outstanding_ring waiting[CLIENT_RINGS]; /* by the number of retries, and CLIENT_HELD */
};

struct clients {
	struct client *list;       /* by node: validators' gateways, then clients */
	enum client_policy policy; /* the protocol's, unless there is a mempool, forwarding or `proposals: own` */
	bool notes_turns;          /* in these cases, only the validator that a client has asked knows its request */
	bool sources_ask_all;      /* sources without a vote send their reports with REQUEST_TO_ALL */
	int backoff_max;           /* the highest number of retries with a timeout of its own */
	uint32_t reply_quorum;
	uint64_t *matching; /* scratch: validators with one result, for enough_replies. NULL: their number decides */
	enum protocol_reads reads;
	uint32_t read_quorum, tentative_quorum; /* 0: no such replies */
	struct reply_count *counts;
	uint32_t n_counts, counts_capacity, count_free;
	struct reply_set *sets; /* where there are such replies */
	uint32_t n_sets, sets_capacity, set_free;
	void (*receive_own)(struct node *node, const struct message *message); /* the function behind own_requests.c */
	uint64_t *n_received;        /* failover.c: requests by validator; NULL: not counted */
	bool any_turned;             /* some client has left a validator that was down */
	struct endorsers *endorsers; /* NULL: the protocol answers reads */
	void (*receive_noted)(struct node *node, const struct message *message); /* the function behind acted_keys.c */
};

/* clients.c */
void clients_start(struct lab *lab);
void clients_free(struct lab *lab);
/* Bytes that grow with the run. */
uint64_t clients_bytes(const struct lab *lab);
transaction_id client_submit(const struct outside *from, uint32_t item, const struct command *command);
/* The same in two steps: the first makes the transaction, and the second sends it and waits for its answer. */
transaction_id client_prepare(const struct outside *from, uint32_t item, const struct command *command);
void client_send(struct lab *lab, transaction_id transaction);
void client_receive(struct node *node, const struct message *message);
void client_timer(struct node *node);
/* The timers that share the node's timer for its client. The table ends with a NULL name. */
enum { CLIENT_TIMEOUT, CLIENT_RECEIPT, CLIENT_PROBE, CLIENT_SEARCH, CLIENT_SILENCE };
extern const struct timer_kind client_timers[];
/* One of them has expired, and has work to do. */
void client_timer_acts(struct lab *lab, unsigned timer, sim_time waited_ns);
void clients_restart(struct lab *lab, struct node *node);

/* proposer_replies.c: call it before other functions are put in front of `ops`. */
void proposer_replies_start(struct lab *lab, struct host_ops *ops);

/* own_requests.c: with `proposals: own`, puts itself in front of ops->receive. */
void own_requests_start(struct lab *lab, struct host_ops *ops);

/* endorsers.c: with `workload.endorsers`, puts itself in front of ops->receive. */
void endorsers_start(struct lab *lab, struct host_ops *ops);
/* The validator's thread has been charged for the batch, and its replica is about to execute it. O(transactions). */
void endorser_begins_block(struct lab *lab, const struct node *node, const struct batch *batch);

/* Does a client of the protocol believe a single reply, however many validators may be faulty? */
static inline bool protocol_has_one_reply(const struct protocol *protocol, const void *settings)
{
	return protocol->reply_quorum(settings, 1) == 1;
}

/* Does each client begin with a validator of its own? */
static inline bool clients_ask_own(const struct clients *clients)
{
	const enum client_policy policy = clients->policy;
	return policy == CLIENT_OWN_VALIDATOR || policy == CLIENT_OWN_FIRST || policy == CLIENT_OWN_THEN_NEXT;
}

/* Are there replies of several sorts? */
static inline bool clients_sort_replies(const struct clients *clients)
{
	return clients->tentative_quorum > 0 || clients->read_quorum > 0;
}

/* Sends a request for the first time, or again after a timeout. *next: see client_try_another. */
void client_ask_first(struct lab *lab, uint32_t id, transaction_id transaction);
void client_repeat(struct lab *lab, uint32_t id, transaction_id transaction, uint32_t *next);

/* requests.c */

/* Sends the request to `to`, to the validator that the client takes for the leader, or to all. */
void client_ask(struct lab *lab, uint32_t id, transaction_id transaction, uint32_t to);
void client_ask_leader(struct lab *lab, uint32_t id, transaction_id transaction);
void client_ask_all(struct lab *lab, uint32_t id, transaction_id transaction);
/* The client waits for the answer; `level`: how often it has sent the request again. */
void client_wait(struct lab *lab, uint32_t id, transaction_id transaction, int level);
/* Holds back a request that is in no ring, and sends the n requests that have been held back for the longest time. */
void client_hold(struct lab *lab, uint32_t id, transaction_id transaction);
void client_release(struct lab *lab, uint32_t id, int n);
/* Sends all outstanding requests as if they were new, since other members serve them. */
void client_ask_anew(struct lab *lab, uint32_t id);
/* A request has been answered after that time. Timeouts depend on the average. */
void client_add_latency(struct lab *lab, uint32_t id, sim_time latency_ns);
/* The next outstanding request that any validator may propose. *level and *i are the cursor and begin at 0.
 * TRANSACTION_NONE: none is left. */
transaction_id client_next_outstanding(const struct lab *lab, uint32_t id, int *level, uint32_t *i);
/* When the client repeats that request if it still has no answer. */
sim_time client_timeout_at(
	const struct lab *lab, const struct client *client, const struct outstanding *request, int level);
/* Sets the client's timer to the earliest of its timeouts. */
void client_set_timer(struct lab *lab, uint32_t id);
/* Sets the client's timer if it is not due earlier. */
void client_wake_at(struct lab *lab, uint32_t id, sim_time at);

static inline struct outstanding *outstanding_head(struct outstanding_ring *waiting)
{
	return &waiting->ring[waiting->first & (waiting->capacity - 1)];
}

static inline void outstanding_pop(struct outstanding_ring *waiting)
{
	waiting->first = (waiting->first + 1) & (waiting->capacity - 1);
	waiting->n--;
}

/* failover.c */

void failover_start(struct lab *lab);
/* Is the validator down, suspended, or cut off from most others? O(validators) during a cut. */
bool failover_is_out(const struct world *world, uint32_t validator);
/* The validator has not answered or confirmed a request in time. False: the client has left it already. */
bool failover_leave(struct lab *lab, uint32_t id, uint32_t validator);
/* For a client with `silent`: the receiver of its next request, and the news that a validator has served one. */
uint32_t failover_choose(struct lab *lab, uint32_t id);
void failover_served(struct lab *lab, uint32_t id, uint32_t validator);
/* Adds the notes about validators with much more load than the others. */
void failover_remark(const struct lab *lab);

/* leader_discovery.c */

/* The view that a validator's reply states beside the leader that it names. A new leader also answers entries of earlier
 * views, and a client would ignore its name beside such a view. The validator's gateway knows the present one. */
static inline uint64_t client_view_of_leader(const struct lab *lab, uint32_t validator, uint32_t leader, uint64_t view)
{
	const struct client *gateway = &lab->clients->list[validator];
	return gateway->believed_leader == leader && gateway->view > view ? gateway->view : view;
}

/* The client learns the leader of a view. `has_forgotten`: the leader is new and does not know of earlier requests. */
void client_learn_leader(struct lab *lab, uint32_t id, uint64_t view, uint32_t leader, bool has_forgotten);
void client_receive_hint(struct lab *lab, struct node *node, const struct message *hint);
/* Sends a request without an answer to another server. *next is that server, the same for all requests that time out
 * together, or NODE_NONE for the first of them. */
void client_try_another(struct lab *lab, uint32_t id, transaction_id transaction, uint32_t *next);
/* A repeated request has no answer. Begins a search if the client has had no answer to other requests either. */
void client_heard_nothing(struct lab *lab, uint32_t id);
/* The client repeats only one request at a constant interval, until a validator answers. */
void client_start_probing(struct lab *lab, uint32_t id);
/* Continues the search for a leader or for any answer when its pause is over. */
void client_continue_search(struct lab *lab, uint32_t id);
/* With the scenario's `client_silence_ns`: the client has sent a request, or its timer has expired. */
void client_watch_silence(struct lab *lab, uint32_t id);
void client_check_silence(struct lab *lab, uint32_t id);
/* A request has its answer: ends a search, and sends some of the requests that have been held back. */
void client_has_answer(struct lab *lab, uint32_t id, const struct transaction *transaction);

/* request_receipts.c */

/* The client has sent the request to the validator of its choice. */
void client_expect_receipt(struct lab *lab, uint32_t id, transaction_id transaction);
/* A validator confirms that it has received a request. */
void client_receive_receipt(struct lab *lab, uint32_t id, const struct message *receipt);
/* Turns to the next validator if a confirmation is overdue. */
void client_check_receipt(struct lab *lab, uint32_t id);

/* reply_quorums.c */

/* Counts a reply where there is one sort. Do enough replies match it? */
bool reply_count_add(struct lab *lab, struct transaction *transaction, const struct message *message);

struct reply_tally {
	/* Replies with the same result as the one just counted. Tentative replies must also match in the view. */
	uint32_t n_firm, n_tentative, n_read;
	uint32_t n_answered; /* validators that have replied at all */
};
/* Counts a reply where there are several sorts. O(different answers, and views that they are of). */
struct reply_tally reply_set_add(struct lab *lab, struct transaction *transaction, const struct message *message);

/* The client has its answer. */
void replies_release(struct lab *lab, struct transaction *transaction);

#endif
