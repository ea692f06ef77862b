/* Replies behind a mempool. A validator answers the requests of each batch that it executes, also those that an earlier
 * batch had: their clients have asked again.
 *
 * Where the result is the position in the log, one message answers all requests of a client in a batch.
 *
 * A retransmitted request may enter two batches, but is executed only once. */
#include "clients/clients.h"
#include "clients/item_arrivals.h"
#include "mempool_inner.h"
#include "replicas/replicas.h"

#define NUMBER_BYTES 8 /* of each further request in a reply */

static void answer_part(
	struct lab *lab, struct node *node, const struct batch_part *part, struct log_place place, unsigned flags)
{
	const struct request_list *requests = &part->requests;
	if (lab->app->execute != NULL || lab->app->reply_bytes != NULL) {
		for (uint32_t i = 0; i < requests->n; i++) {
			replica_answer(lab, node, requests->ids[i], place, flags);
		}
		return;
	}
	uint32_t n_further = (uint32_t)real_count(lab, requests->n) - 1;
	struct message *message = node_message(
		node, MESSAGE_REPLY, CLASS_CLIENT, REPLY_BYTES + transaction_signature_bytes(lab) + n_further * NUMBER_BYTES);
	message->instance = requests->ids[0];
	message->digest = place.instance;
	message->view = place.view;
	message->extra = NODE_NONE;
	message->flags = (uint16_t)(flags | (lab->macs ? MESSAGE_MACS : 0));
	message->body = part;
	lab->replicas->send_reply(node, part->client, message);
}

void answers_send(
	struct lab *lab, struct node *node, const struct batch *digests, struct log_place place, unsigned flags)
{
	const struct mempool *mempool = lab->mempool;
	bool is_wanted = flags != REPLY_TENTATIVE || (lab->clients->tentative_quorum > 0 && !mempool->one_answers);
	if (!lab->app->has_clients || !is_wanted) {
		return;
	}
	for (uint32_t i = 0; i < digests->n; i++) {
		const struct pooled_batch *batch = mempool->certified[digests->transactions[i]];
		if (mempool->one_answers && batch->origin != node->id) {
			continue;
		}
		for (uint32_t p = 0; p < batch->n_parts; p++) {
			if (batch->parts[p].client >= node->n_validators) { /* a gateway needs no reply */
				answer_part(lab, node, &batch->parts[p], place, flags);
			}
		}
	}
}

#define AHEAD 8 /* requests are prefetched, since those of one client lie far apart */

static void receive_answers(struct lab *lab, struct node *client, const struct message *message)
{
	struct batch_part *part = (struct batch_part *)(uintptr_t)message->body; /* made by the mempool */
	const transaction_id *ids = part->requests.ids;
	struct message one = *message;
	one.body = NULL;
	for (uint32_t i = part->n_answered; i < part->requests.n && !lab->world.stopped; i++) {
		if (i + AHEAD < part->requests.n && ids[i + AHEAD] >= lab->transactions->first) {
			__builtin_prefetch(&transaction_of(lab, ids[i + AHEAD])->answered);
		}
		one.instance = ids[i];
		client_receive(client, &one);
		part->n_answered += i == part->n_answered && transaction_is_answered(lab, ids[i]);
	}
}

/* Reads that are not ordered do not pass the mempool. A client follows the hint to the leader for one read at a time. */
static void redirect_read(struct lab *lab, const struct node *client, const struct message *hint)
{
	transaction_id id = (transaction_id)hint->instance;
	if (id < lab->transactions->n && !transaction_is_answered(lab, id) && hint->extra < client->n_validators) {
		const struct transaction *read = transaction_of(lab, id);
		if (read->unordered && read->command.sender == client->id && read->sent_to == hint->from) {
			client_ask(lab, client->id, id, (uint32_t)hint->extra);
		}
	}
}

/* A hint for a validator is about a digest. The validator learns of leaders from its protocol instead. */
static void receive_at_client(struct node *node, const struct message *message)
{
	struct lab *lab = lab_of(node);
	if (node->id < node->n_validators) {
		return;
	}
	if (message->kind == MESSAGE_HINT) {
		redirect_read(lab, node, message);
	} else if (message->body != NULL) {
		receive_answers(lab, node, message);
	} else {
		client_receive(node, message);
	}
}

/* The validator that has offered a digest sees its execution itself. */
static void reply_to_digest(struct node *node, transaction_id digest, uint64_t view)
{
}

void answers_start(struct lab *lab, struct host_ops *ops)
{
	bool has_one = protocol_has_one_reply(lab->protocol, lab->scenario->protocol.settings);
	lab->mempool->one_answers = lab->scenario->replies == REPLIERS_PROPOSER ||
		(has_one && lab->clients->reply_quorum == 1);
	lab->replicas->answers_elsewhere = true;
	ops->client_receive = receive_at_client;
	ops->reply = reply_to_digest;
}
