/* `majority`: validator 0 orders requests. An instance is committed when enough validators have received it. Nobody
 * replaces validator 0, and no message is repeated: after a crash or a lost message, the run stalls. */
#include "synod/protocol.h"

enum {
	MAJORITY_PROPOSAL = MESSAGE_PROTOCOL, /* has an instance, and its batch as the body */
	MAJORITY_HOLDS,                       /* the sender has received all instances up to this one */
	MAJORITY_COMMITTED,                   /* all instances up to this one are committed */
};

#define LEADER 0
#define HEADER_BYTES 32

struct majority_settings {
	int wait; /* index of the choice */
};

static const struct param params[] = {
	{PARAM(CHOICE, "wait", struct majority_settings, wait), .choices = "majority|all", .fallback = "majority",
		.help = "validators that must receive an instance"},
	PARAM_END,
};

static uint32_t quorum(const void *settings, uint32_t n_validators, uint32_t n_faulty)
{
	const struct majority_settings *majority = settings;
	return majority->wait == 0 ? n_validators / 2 + 1 : n_validators;
}

struct majority {
	const struct batch **log; /* batch of instance i at index i - 1; NULL: not received yet */
	size_t capacity;
	uint64_t last;                     /* latest instance in the log; earlier ones may be missing */
	uint64_t held, committed, applied; /* all instances up to these are received, committed, executed */
	uint64_t *others_hold;             /* at the leader: `held` of each validator */
};

static void keep(struct node *node, uint64_t instance, const struct batch *batch)
{
	struct majority *majority = node->state;
	if (instance > majority->last) { /* arena_grow does not set new elements to NULL */
		majority->log = arena_grow(
			node_arena(node), majority->log, sizeof(*majority->log), majority->last, instance, &majority->capacity);
		while (majority->last < instance) {
			majority->log[majority->last++] = NULL;
		}
	}
	majority->log[instance - 1] = batch;
	while (majority->held < majority->last && majority->log[majority->held] != NULL) {
		majority->held++;
	}
}

static void apply(struct node *node)
{
	struct majority *majority = node->state;
	while (majority->applied < majority->committed && majority->applied < majority->held) {
		const struct batch *batch = majority->log[majority->applied++];
		node_committed(node, majority->applied, 0, batch);
		node_apply(node, majority->applied, 0, batch, node->id == LEADER);
	}
}

static void on_request(struct node *node, transaction_id transaction)
{
	struct majority *majority = node->state;
	if (node_executed(node, transaction)) {
		node_log(node, "request already executed -> reply again");
		node_reply(node, transaction, 0);
		return;
	}
	node_log(node, "request -> propose");
	const struct batch *batch = node_batch(node, &transaction, 1);
	keep(node, majority->last + 1, batch);
	struct message *proposal = node_message(node, MAJORITY_PROPOSAL, CLASS_AGREEMENT, HEADER_BYTES + batch->size_bytes);
	proposal->instance = majority->last;
	proposal->digest = batch->digest;
	proposal->body = batch;
	node_proposed(node, majority->last, 0, batch);
	node_multicast(node, proposal);
}

static void on_proposal(struct node *node, const struct message *message)
{
	struct majority *majority = node->state;
	keep(node, message->instance, message->body);
	struct message *holds = node_message(node, MAJORITY_HOLDS, CLASS_AGREEMENT, HEADER_BYTES);
	holds->instance = majority->held;
	node_send(node, LEADER, holds);
	apply(node);
}

static void on_holds(struct node *node, const struct message *message)
{
	struct majority *majority = node->state;
	uint64_t *others = majority->others_hold, before = majority->committed;
	others[message->from] = message->instance > others[message->from] ? message->instance : others[message->from];
	uint32_t needed = quorum(node->settings, node->n_validators, 0);
	for (uint32_t n = needed; n >= needed && majority->committed < majority->held;) {
		n = 1; /* itself */
		for (uint32_t i = 0; i < node->n_validators; i++) {
			n += others[i] > majority->committed;
		}
		majority->committed += n >= needed;
	}
	if (majority->committed > before) {
		node_log(node, "enough validators have received it -> committed");
		struct message *committed = node_message(node, MAJORITY_COMMITTED, CLASS_AGREEMENT, HEADER_BYTES);
		committed->instance = majority->committed;
		node_multicast(node, committed);
		apply(node);
	}
}

static void receive(struct node *node, const struct message *message)
{
	struct majority *majority = node->state;
	if (message->kind == MESSAGE_REQUEST && node->id == LEADER) {
		on_request(node, (transaction_id)message->instance);
	} else if (message->kind == MAJORITY_PROPOSAL && message->from == LEADER) {
		on_proposal(node, message);
	} else if (message->kind == MAJORITY_HOLDS && node->id == LEADER) {
		on_holds(node, message);
	} else if (message->kind == MAJORITY_COMMITTED && message->from == LEADER) {
		majority->committed = message->instance > majority->committed ? message->instance : majority->committed;
		apply(node);
	}
}

static void start(struct node *node)
{
	struct majority *majority = node->state;
	if (node->id == LEADER) {
		majority->others_hold = arena_array(node_arena(node), uint64_t, node->n_validators);
		node_leads(node, 0, LEAD_FIRST);
	}
}

/* The protocol has no timers, and its state survives a crash. */
static void timer(struct node *node, unsigned which)
{
	(void)node, (void)which;
}

static void restart(struct node *node)
{
}

static uint64_t view(const struct node *node)
{
	return 0;
}

static uint32_t leader(const struct node *node)
{
	return LEADER;
}

static uint32_t faulty_most(const void *settings, uint32_t n_validators)
{
	return (n_validators - 1) / 2;
}

static uint32_t reply_quorum(const void *settings, uint32_t n_faulty)
{
	return 1;
}

static struct protocol_theory theory(const void *settings, uint32_t n_validators, uint32_t n_faulty)
{
	return (struct protocol_theory){.source = "this guide",
		.messages = 3.0 * (n_validators - 1),
		.steps = {THEORY_PROPOSAL, THEORY_TO_LEADER, THEORY_PROPOSAL}};
}

static const char *const message_names[] = {"proposal", "holds", "committed", NULL};

static const struct protocol protocol_majority = {
	.plugin = {PLUGIN("majority", params, struct majority_settings), .summary = "validator 0 orders all requests"},
	.ordered = true,
	.leader_based = true,
	.client = CLIENT_COORDINATOR,
	.state_size = sizeof(struct majority),
	.message_names = message_names,
	.quorum = quorum,
	.faulty_most = faulty_most,
	.faulty_rule = "n > 2f",
	.reply_quorum = reply_quorum,
	.start = start,
	.receive = receive,
	.timer = timer,
	.restart = restart,
	.view = view,
	.leader = leader,
	.theory = theory,
};

SYNOD_MODULE(.name = "majority", .protocols = {&protocol_majority});
