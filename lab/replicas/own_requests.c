/* `proposals: own`: a leader proposes only the requests that it has received from its own clients, or the digests of its own
 * batches.
 *
 * The leaders of real programs take their turns without a pause. Those of synod rest while they know of no request. All
 * validators therefore get a notice of each request, which takes no time and does not pass the network. If the
 * protocol tolerates liars, they also pay for verifying the request at this time, in place of that of its proposal.
 *
 * With `proposals: own`, the other leaders propose empty blocks while a request waits. They know that a request is
 * waiting because the simulator tells them, without any message. In Jolteon, a leader's requests cannot commit while
 * the next leader is down. */
#include "clients/clients.h"
#include "protocols/questions.h"

static void notify_others(struct lab *lab, const struct node *node, transaction_id transaction)
{
	for (uint32_t i = 0; i < node->n_validators; i++) {
		struct node *other = &lab->world.nodes[i];
		if (other != node && other->alive) {
			struct message *notice = node_message(other, MESSAGE_REQUEST, CLASS_CLIENT, 0);
			notice->instance = transaction;
			notice->flags = REQUEST_NOTICE;
			node_send(other, i, notice);
			if (lab->protocol->byzantine) {
				world_verify_transaction(&lab->world, other);
			}
		}
	}
}

static void receive(struct node *node, const struct message *message)
{
	struct lab *lab = lab_of(node);
	if (message->kind != MESSAGE_REQUEST || (message->flags & REQUEST_NOTICE) != 0) {
		lab->clients->receive_own(node, message);
		return;
	}
	struct message own = *message;
	own.flags |= REQUEST_OWN;
	lab->clients->receive_own(node, &own);
	transaction_id transaction = (transaction_id)own.instance;
	if (node_submitted(node, transaction) && !node_executed(node, transaction)) {
		notify_others(lab, node, transaction);
	}
}

void own_requests_start(struct lab *lab, struct host_ops *ops)
{
	if (lab->scenario->proposals == PROPOSALS_OWN && protocol_traits_of(&lab->scenario->protocol).takes_turns) {
		lab->clients->receive_own = ops->receive;
		ops->receive = receive;
	}
}
