/* Submitted transactions by number. */
#include "measure/backlog.h"
#include "watch/reachable_quorum.h"
#include "environment.h"
#include "engine/ring.h"
#include "transaction_store.h"
#include "protocols/questions.h"

#include <stdlib.h>

void transactions_start(struct lab *lab)
{
	lab->transactions = arena_new(&lab->world.arena, struct transactions);
	lab->transactions->marks_proposed = protocol_traits_of(&lab->scenario->protocol).keeping_setting != NULL;
}

void transactions_free(struct lab *lab)
{
	ring_free(lab->transactions->list, sizeof(*lab->transactions->list), lab->transactions->capacity);
	free(lab->transactions->supporters);
	free(lab->transactions->records);
	backlog_free(lab);
}

uint64_t transactions_bytes(const struct lab *lab)
{
	const struct transactions *transactions = lab->transactions;
	return (transactions->n - transactions->first) * sizeof(*transactions->list) +
		transactions->records_capacity * sizeof(*transactions->records) +
		transactions->in_favour_capacity * set_words(lab) * sizeof(uint64_t);
}

transaction_id transaction_new(const struct outside *from, uint32_t item, const struct command *command)
{
	struct lab *lab = from->host;
	struct transactions *transactions = lab->transactions;
	transactions->list = ring_grow(transactions->list, sizeof(*transactions->list), transactions->first,
		transactions->n + 1, &transactions->capacity);
	assert(transactions->n < TRANSACTION_NONE);
	transaction_id id = (transaction_id)transactions->n++;
	unsigned flags = from->app->commands[command->kind].flags;
	bool own = (flags & COMMAND_OWN) != 0;
	ring_make(transactions->list, sizeof(*transactions->list), id, transactions->capacity);
	struct transaction *transaction = transaction_of(lab, id);
	*transaction = (struct transaction){
		.command = *command,
		.item = item,
		.replies = own ? 0 : NODE_NONE,
		.flags = (uint8_t)(flags | (from == lab->treasury ? TRANSACTION_TREASURY : 0)),
	};
	transaction->command.number = id;
	tape_note(&lab->world, item); /* attackers look for other transactions and their items */
	transactions->any_own |= own;
	lab->world.all_valid &= !own;
	transactions->any_recurs |= (flags & COMMAND_RECURS) != 0;
	return id;
}
