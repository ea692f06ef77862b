/* `workload.endorsers`: validators that answer reads from their own state, without the protocol, as Fabric's peers endorse a
 * transaction. A client asks all of them, and needs `workload.endorsements` equal answers.
 *
 * A replica changes its state when a block is committed, although `node.execute` lets the execution last longer. An endorser
 * must not show the block before that time. It therefore keeps the earlier results for the objects of such blocks in a hash
 * table, whose chains are in the order of the blocks. Memory comes from the run's arena. */
#include "attackers/attackers.h"
#include "clients/clients.h"
#include "environment.h"
#include "replicas.h"

#define BUCKET_BITS 10

/* The result of a read until a block is executed. */
struct earlier_result {
	struct earlier_result *next;
	uint64_t key, result;
	sim_time until_ns;
};

struct earlier_results {
	struct earlier_result *first, *last;
};

struct endorsers {
	struct earlier_results **buckets; /* by validator; NULL: it does not endorse */
	struct earlier_result *free;
	void (*receive)(struct node *node, const struct message *message);
};

static uint64_t present_result(struct lab *lab, const struct node *node, transaction_id id)
{
	struct effect effect = {0};
	lab->app->read(replica_of(lab, node->id)->state, &transaction_of(lab, id)->command, &effect);
	return effect.result;
}

/* The chain with this key, without the results that have ended. */
static struct earlier_results *chain_of(struct lab *lab, const struct node *node, uint64_t key)
{
	struct endorsers *endorsers = lab->clients->endorsers;
	struct earlier_results *chain =
		&endorsers->buckets[node->id][key * UINT64_C(0x9e3779b97f4a7c15) >> (64 - BUCKET_BITS)];
	while (chain->first != NULL && chain->first->until_ns <= lab->world.now) {
		struct earlier_result *ended = chain->first;
		chain->first = ended->next;
		ended->next = endorsers->free;
		endorsers->free = ended;
	}
	return chain;
}

void endorser_begins_block(struct lab *lab, const struct node *node, const struct batch *batch)
{
	struct endorsers *endorsers = lab->clients->endorsers;
	for (uint32_t i = 0; i < batch->n && endorsers->buckets[node->id] != NULL; i++) {
		transaction_id id = batch->transactions[i];
		if (replica_has_executed(replica_of(lab, node->id), id) || environment_of(lab, id) != lab->environment) {
			continue;
		}
		uint64_t key = replica_transaction_key(node, id);
		struct earlier_results *chain = chain_of(lab, node, key);
		struct earlier_result *earlier = endorsers->free;
		if (earlier != NULL) {
			endorsers->free = earlier->next;
		} else {
			earlier = arena_new(&lab->world.arena, struct earlier_result);
		}
		*earlier = (struct earlier_result){
			.key = key, .result = present_result(lab, node, id), .until_ns = lab->world.executors[node->id].until_ns};
		*(chain->first == NULL ? &chain->first : &chain->last->next) = earlier;
		chain->last = earlier;
	}
}

static uint64_t shown_result(struct lab *lab, const struct node *node, transaction_id id)
{
	uint64_t key = replica_transaction_key(node, id);
	for (const struct earlier_result *earlier = chain_of(lab, node, key)->first; earlier != NULL;
		 earlier = earlier->next) {
		if (earlier->key == key && earlier->until_ns > lab->world.now) {
			return earlier->result;
		}
	}
	return present_result(lab, node, id);
}

/* Unlike other replies, it does not wait for the execution of earlier blocks. */
static void endorse(struct lab *lab, struct node *node, transaction_id id)
{
	const struct command *command = &transaction_of(lab, id)->command;
	struct message *reply = node_message(node, MESSAGE_REPLY, CLASS_CLIENT,
		REPLY_BYTES + transaction_signature_bytes(lab) + lab->app->reply_bytes(lab->common, command));
	reply->instance = id;
	reply->digest = shown_result(lab, node, id);
	reply->extra = NODE_NONE;
	reply->flags = REPLY_READ | (lab->macs ? MESSAGE_MACS : 0);
	node_send(node, command->sender, reply);
}

static void receive(struct node *node, const struct message *message)
{
	struct lab *lab = lab_of(node);
	if (message->kind != MESSAGE_READ) {
		lab->clients->endorsers->receive(node, message);
		return;
	}
	transaction_id id = (transaction_id)message->instance;
	bool is_asked = lab->clients->endorsers->buckets[node->id] != NULL && message->instance < lab->transactions->n &&
		!transaction_is_answered(lab, id) && transaction_of(lab, id)->unordered;
	if (is_asked && (lab->node_attacks == NULL || !attackers_censor(node, message))) {
		node_log(node, "a request for an endorsement -> answer from the executed state");
		endorse(lab, node, id);
	}
}

void endorsers_start(struct lab *lab, struct host_ops *ops)
{
	const struct node_list *list = &lab->common->endorsers;
	if (list->n == 0) {
		return;
	}
	assert(lab->app->read != NULL);
	assert(lab->app->reply_bytes != NULL);
	struct arena *arena = &lab->world.arena;
	struct endorsers *endorsers = arena_new(arena, struct endorsers);
	endorsers->buckets = arena_array(arena, struct earlier_results *, lab->world.n_validators);
	for (size_t i = 0; i < list->n; i++) {
		endorsers->buckets[list->nodes[i]] = arena_array(arena, struct earlier_results, 1 << BUCKET_BITS);
	}
	endorsers->receive = ops->receive;
	ops->receive = receive;
	lab->clients->endorsers = endorsers;
}
