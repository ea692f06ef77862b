/* `sampled`: latencies drawn at random instead of consensus, as some simulators do. It serves as a contrast to the
 * simulated protocols.
 *
 * Items are accepted one by one, 1 / throughput apart. Each request for one is answered after a latency drawn from a normal
 * distribution, provided that at most `tolerance` of the validators are down. Validators exchange no messages. The
 * results therefore do not depend on the network, n, attacks or proposals, and say nothing about them. */
#include "bits.h"
#include "solo.h"

enum { SAMPLED_DONE = MESSAGE_PROTOCOL }; /* sent to the node itself; instance: the transaction */

#include <math.h>

#define LONGEST_NS 9.2e18 /* that fits a sim_time */

struct sampled_settings {
	sim_time base_latency_ns;
	double variability, throughput, tolerance;
};

struct sampled {
	sim_time free_at; /* the earliest time for the next item */
	struct growing_bits taken;
	sim_time *begins; /* by item: the time at which it is accepted, plus 1 ns; 0: no request for it has arrived */
	size_t begins_capacity, n_begins;
};

static const struct param params[] = {
	{PARAM(DURATION, "base_latency", struct sampled_settings, base_latency_ns), .fallback = "0.8 s", .unit = "s",
		.help = "mean time that it takes to answer an item"},
	{PARAM(REAL, "variability", struct sampled_settings, variability), RANGE(0, 1), .fallback = "0.15",
		.help = "standard deviation of the latency, as a fraction of its mean"},
	{PARAM(RATE, "throughput", struct sampled_settings, throughput), .flags = PARAM_EXCLUDE_MIN, RANGE(0, 1e9),
		.fallback = "85 /s", .unit = "/s", .help = "maximum number of items answered per second"},
	{PARAM(REAL, "tolerance", struct sampled_settings, tolerance), RANGE(0, 1), .fallback = "0.33",
		.help = "largest fraction of the validators that may fail. If more fail, no items are answered"},
	PARAM_END,
};

static const struct sampled_settings *settings_of(const struct node *node)
{
	return node->settings;
}

static uint32_t faulty_most(const void *settings, uint32_t n_validators)
{
	uint32_t n = (uint32_t)(((const struct sampled_settings *)settings)->tolerance * n_validators);
	return n < n_validators ? n : n_validators - 1;
}

static uint32_t quorum(const void *settings, uint32_t n_validators, uint32_t n_faulty)
{
	return n_validators - faulty_most(settings, n_validators);
}

/* The latency of a transaction, equal at all validators so that they agree. The sum of twelve uniform numbers has a
 * variance of 1 and approximates the normal distribution. The result is at least 0. */
static sim_time draw_ns(const struct node *node, transaction_id transaction)
{
	const struct sampled_settings *settings = settings_of(node);
	struct random_stream stream = node_beacon(node, transaction);
	double sum = -6;
	for (int i = 0; i < 12; i++) {
		sum += random_unit(&stream);
	}
	double factor = 1 + settings->variability * sum;
	return factor < 0 ? 0 : (sim_time)fmin((double)settings->base_latency_ns * factor, LONGEST_NS);
}

/* The time at which the transaction is accepted: together with the others of its item. A transaction of no item does not
 * wait. */
static sim_time accepted_at(struct node *node, transaction_id transaction)
{
	struct sampled *sampled = node->state;
	sim_time now = node_now(node);
	uint32_t item = node_transaction_item(node, transaction);
	if (item == NODE_NO_ITEM) {
		return now;
	}
	if (item >= sampled->n_begins) {
		sampled->begins = arena_grow(node_arena(node), sampled->begins, sizeof(*sampled->begins), sampled->n_begins,
			item + 1, &sampled->begins_capacity);
		memset(sampled->begins + sampled->n_begins, 0, (item + 1 - sampled->n_begins) * sizeof(*sampled->begins));
		sampled->n_begins = item + 1;
	}
	if (sampled->begins[item] == 0) {
		sim_time at = now > sampled->free_at ? now : sampled->free_at;
		sampled->free_at = sim_time_add(at, (sim_time)fmin(1e9 / settings_of(node)->throughput, LONGEST_NS));
		sampled->begins[item] = sim_time_add(at, 1);
	}
	return now >= sampled->begins[item] ? now : sampled->begins[item] - 1;
}

static void receive(struct node *node, const struct message *message)
{
	struct sampled *sampled = node->state;
	transaction_id transaction = (transaction_id)message->instance;
	if (node_executed(node, transaction)) {
		if (message->kind == MESSAGE_REQUEST) {
			node_log(node, "request already executed -> resend reply");
			node_reply(node, transaction, 0);
		}
		return;
	}
	const struct batch *batch = node_batch(node, &transaction, 1);
	if (message->kind == SAMPLED_DONE) {
		node_log(node, "its time is over -> it counts as decided");
		node_committed(node, transaction, 0, batch);
		node_apply(node, transaction, 0, batch, true);
		return;
	}
	if (!growing_bits_add(&sampled->taken, node_arena(node), transaction)) {
		return; /* a repeated request */
	}
	sim_time now = node_now(node), at = sim_time_add(accepted_at(node, transaction), draw_ns(node, transaction));
	struct message *done = node_message(node, SAMPLED_DONE, CLASS_CONTROL, 0);
	done->instance = transaction;
	if (node->id == 0) {
		node_proposed(node, transaction, 0, batch);
	}
	node_later(node, at - now, done);
}

/* The largest latency: the sum of the numbers is at most 6. */
static sim_time planned_wait_ns(const void *of)
{
	const struct sampled_settings *settings = of;
	return (sim_time)fmin((double)settings->base_latency_ns * (1 + 6 * settings->variability), LONGEST_NS);
}

static void start(struct node *node)
{
}

static void timer(struct node *node, unsigned which)
{
	assert(!"a timer that nothing has set");
}

/* A crash loses all pending requests; clients send them again. */
static void restart(struct node *node)
{
	growing_bits_clear(&((struct sampled *)node->state)->taken);
}

static const char *const message_names[] = {"done", NULL};
static const struct message_field done_fields[] = {
	MESSAGE_FIELD("transaction", FIELD_TRANSACTION, instance), MESSAGE_FIELDS_END};
static const struct message_format messages[] = {{done_fields}, {NULL}};

const struct protocol protocol_sampled = {
	.plugin = {PLUGIN("sampled", params, struct sampled_settings),
		.summary = "baseline that runs no consensus: it answers each item after a random latency, for comparison "
				   "with tools that only sample latencies from a distribution"},
	.caveat = "not consensus",
	.client = CLIENT_BROADCAST,
	.state_size = sizeof(struct sampled),
	.message_names = message_names,
	.messages = messages,
	.faulty_most = faulty_most,
	.faulty_rule = "f within `tolerance`",
	.quorum = quorum,
	.reply_quorum = solo_reply_quorum,
	.planned_wait_ns = planned_wait_ns,
	.start = start,
	.receive = receive,
	.timer = timer,
	.restart = restart,
	.view = solo_view,
	.leader = solo_leader,
	.signing = SIGNING_ADDED,
};
