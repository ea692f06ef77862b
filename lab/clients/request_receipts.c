/* How clients notice that a validator does not receive their requests, where an answer takes several blocks.
 *
 * The validator confirms each request at once, as the nodes of Bitcoin and Ethereum do (`sendrawtransaction`). A client
 * without a confirmation sends its request to the next validator. When that one confirms it, the client also sends its
 * other requests that no validator has confirmed. Where no message can be lost, there are no confirmations. */
#include "clients.h"

#define DOUBLINGS_MAX 10 /* of the wait, one after each round through all validators */

static sim_time wait_ns(const struct lab *lab, const struct client *client)
{
	uint32_t rounds = client->n_unconfirmed / lab->n_fixed_voters;
	return lab->scenario->confirm_request_ns << (rounds < DOUBLINGS_MAX ? rounds : DOUBLINGS_MAX);
}

static void wait_until(struct lab *lab, uint32_t id, sim_time at)
{
	lab->clients->list[id].confirm_at = at;
	client_wake_at(lab, id, at);
}

void client_expect_receipt(struct lab *lab, uint32_t id, transaction_id transaction)
{
	struct client *client = &lab->clients->list[id];
	if (lab->scenario->confirm_request_ns == SIM_NEVER || id < lab->n_fixed_voters ||
		!node_may_miss(&lab->world.nodes[id])) {
		return;
	}
	client->confirm = transaction;
	if (client->confirm_at == 0) {
		wait_until(lab, id, sim_time_add(lab->world.now, wait_ns(lab, client)));
	}
}

void client_receive_receipt(struct lab *lab, uint32_t id, const struct message *receipt)
{
	struct client *client = &lab->clients->list[id];
	transaction_id transaction = (transaction_id)receipt->instance;
	transaction_of(lab, transaction)->confirmed = true;
	if (receipt->from != client->believed_leader && client->silent == NULL) {
		return;
	}
	bool found = client->n_unconfirmed > 0;
	client->n_unconfirmed = 0;
	client->confirm_at = 0;
	if (transaction != client->confirm) {
		wait_until(lab, id, sim_time_add(lab->world.now, wait_ns(lab, client)));
	}
	int level = 0;
	uint32_t i = 0;
	while (found && (transaction = client_next_outstanding(lab, id, &level, &i)) != TRANSACTION_NONE) {
		if (!transaction_of(lab, transaction)->confirmed) {
			client_ask_leader(lab, id, transaction);
		}
	}
}

void client_check_receipt(struct lab *lab, uint32_t id)
{
	struct client *client = &lab->clients->list[id];
	if (client->confirm_at == 0 || client->confirm_at > lab->world.now) {
		return;
	}
	client->confirm_at = 0;
	if (!transaction_is_answered(lab, client->confirm) && !transaction_of(lab, client->confirm)->confirmed) {
		client_timer_acts(lab, CLIENT_RECEIPT, wait_ns(lab, client));
		client->n_unconfirmed++;
		failover_leave(lab, id, client->believed_leader);
		client_ask_leader(lab, id, client->confirm);
	}
}
