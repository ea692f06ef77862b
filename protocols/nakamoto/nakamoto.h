/* Block chains by proof of work: the state of one node, and the functions that the files of this folder share.
 * nakamoto.c has the rules and their sources. authority.c has another rule for making blocks.
 *
 * A block never changes, and all nodes that know it share one object. A node that knows a block knows all its
 * ancestors. If it lacks the parent, the block waits. The known blocks are those of the node's chain, linked by
 * their parents from the tip on, and those beside it, in a list. Searches begin at the latest blocks, where forks
 * are. */
#ifndef PROTOCOLS_NAKAMOTO_H
#define PROTOCOLS_NAKAMOTO_H

#include "bits.h"
#include "planted.h"
#include "protocols/protocol.h"
#include "requests.h"
#include "solo.h"
#include "results/kpi.h"
#include "shared_params.h"

/* Messages with blocks: instance: the height of the last block; digest: its id; extra: the number of consecutive
 * blocks; body: the last block (struct nakamoto_block). */
enum {
	NAKAMOTO_BLOCK = MESSAGE_PROTOCOL, /* new or forwarded */
	NAKAMOTO_TRANSACTION,              /* instance: the transaction, for the miner of the next block */
	NAKAMOTO_FETCH,                    /* body: struct nakamoto_wanted */
	NAKAMOTO_BLOCKS,                   /* the answer to a fetch */
};

/* The field `view` of a message with blocks controls ties. 0: the receiver treats the block normally. Otherwise
 * (view - 1) / NAKAMOTO_CERTAIN is the probability that the receiver treats it as the first one seen of its height,
 * and else as the last one. */
#define NAKAMOTO_CERTAIN (UINT64_C(1) << 32)

/* The block's position among those of its height. */
enum nakamoto_seen { NAKAMOTO_SEEN, NAKAMOTO_SEEN_FIRST, NAKAMOTO_SEEN_LAST };

#define NAKAMOTO_TIMER_BLOCK 0
#define NAKAMOTO_HEADER_BYTES 80
#define NAKAMOTO_ID_BYTES 32

enum nakamoto_rule : int {
	NAKAMOTO_LONGEST, /* of equally long chains, the first one seen */
	NAKAMOTO_GHOST,
	NAKAMOTO_LONGEST_BY_ID, /* of equally long chains, the one whose last block has the smallest id */
};

struct nakamoto_block {
	const struct nakamoto_block *parent; /* NULL: the first block, or the parent is forgotten (block_bookkeeping.c) */
	const struct nakamoto_block *jump;   /* an earlier ancestor: see nakamoto_after */
	const struct batch *batch;
	uint64_t height; /* 0 for the first block */
	uint64_t id;
	uint64_t size_bytes; /* message size */
	uint32_t miner;
	/* `by_miners`: the last block of the chain up to here that has its confirmations. NULL: none. */
	const struct nakamoto_block *confirmed;
};

/* A request for a block and all its ancestors that the sender lacks. `tip` is the last block of the sender's chain,
 * from which the receiver finds the common ancestor. In the real protocol the message has the ids of blocks at
 * growing distances. */
struct nakamoto_wanted {
	const struct nakamoto_block *block, *tip;
};

struct nakamoto_beside {
	struct nakamoto_beside *next;
	const struct nakamoto_block *block;
	uint64_t weight; /* GHOST: the number of known blocks in its subtree, during a computation */
};

/* The fork choice of another protocol that does not depend on the blocks alone (gasper/). */
struct nakamoto_rules {
	/* Returns the last block of the chain that the node now follows. `block` has just become known beside the
	 * present chain. NULL: no block is new, but time has passed. */
	const struct nakamoto_block *(*choose)(struct node *node, const struct nakamoto_block *block);
	/* The last settled block of that chain. NULL: the last one with enough confirmations. */
	const struct nakamoto_block *(*settled)(struct node *node);
};

struct nakamoto_settings {
	PLANTED_MEMBER
	enum nakamoto_rule rule;
	const struct nakamoto_rules *rules; /* NULL: `rule` decides */
	int64_t batch, confirmations;
	bool by_miners; /* `confirmations` counts different miners, not blocks */
	sim_time interval_ns;
	struct number_list power;
	double total;        /* of all validators' power */
	int64_t block_bytes; /* the smallest size of a block */
};

struct nakamoto_pool;
struct nakamoto_store;

struct nakamoto {
	const struct nakamoto_block *tip;      /* the last block of the node's chain, which it extends */
	const struct nakamoto_block *executed; /* the last executed block of the chain */
	/* Counts as the last one seen of its height; if it is the tip, an equally high block replaces it. */
	const struct nakamoto_block *last;
	/* Known blocks beside the chain: the highest first, and within a height the first one seen. */
	struct nakamoto_beside *beside;
	struct nakamoto_beside *free;
	uint64_t *miners;                     /* scratch: bits by validator */
	const struct nakamoto_block **strays; /* all blocks that were ever beside the chain: a hash table by id */
	size_t n_strays, strays_capacity;     /* the capacity is at least twice the number */
	/* Blocks without a known parent: the lowest first, and within a height the first one seen. */
	const struct nakamoto_block **orphans;
	size_t n_orphans, orphans_capacity;
	uint64_t n_found;                      /* blocks found by this node */
	double power;                          /* mining power */
	struct nakamoto_pool *pool;            /* withholds the blocks that this node finds; NULL: no pool */
	const struct nakamoto_pool *works_for; /* uses this node's power; NULL: no pool */
	const struct nakamoto_pool *eclipse;   /* the only peer of an eclipsed node; NULL: not eclipsed */
	uint64_t n_tried, n_won;               /* attempted double spends of its pool, and branches published for them */
	/* The last blocks of these branches; a double spend succeeds if one of them stays. */
	const struct nakamoto_block **won;
	size_t won_capacity;
	sim_time ask_at;                     /* the earliest time for the next request for a parent */
	uint32_t pause;                      /* the last wait in intervals; 0: no block is missing */
	struct request_queue waiting;        /* transactions to include in blocks; some are included already */
	struct growing_bits heard, included; /* heard: known transactions; included: those in the node's chain */
	struct growing_bits broadcast;       /* transactions broadcast since the tip last changed */
	const struct nakamoto_block *broadcast_tip;
	const struct nakamoto_block **path; /* scratch */
	size_t path_capacity;
	struct nakamoto_store *store; /* NULL: another protocol makes the blocks */
	uint64_t n_forgotten;         /* this node's blocks in the chain that are no longer in memory */
};

static inline struct nakamoto *nakamoto_of(const struct node *node)
{
	return node->state;
}

static inline const struct nakamoto_settings *nakamoto_settings_of(const struct node *node)
{
	return node->settings;
}

/* branches.c */
/* `first`: the block that all nodes have from the start. NULL: an empty one. */
void nakamoto_tree_start(struct node *node, const struct nakamoto_block *first);
/* Appends a new block to `parent`: sets its `parent`, `jump` and `height`. */
void nakamoto_after(struct nakamoto_block *block, const struct nakamoto_block *parent);
/* With `by_miners`: the last block on the chain up to `tip` that enough different validators have made or built on.
 * NULL: none. O(blocks after the one that the parent of `tip` confirms). */
const struct nakamoto_block *nakamoto_confirmed(struct node *node, const struct nakamoto_block *tip);
/* Whether the node knows the block. O(log height). */
bool nakamoto_knows(const struct node *node, const struct nakamoto_block *block);
/* The blocks beside the chain above this height, the lowest first. The array is valid until the next block is added. */
const struct nakamoto_block *const *nakamoto_beside_after(struct node *node, uint64_t height, uint32_t *n);
/* The last common ancestor of two blocks, which may be one of them. O(log height). */
const struct nakamoto_block *nakamoto_fork(const struct nakamoto_block *a, const struct nakamoto_block *b);
/* Adds a block that is new to the node and whose parent it knows. O(1) if the parent is the tip. Switches to the
 * block's branch if the rule prefers it, executes the blocks with enough confirmations, and then adds the blocks
 * that waited for this one. `seen`: whether the block counts as seen before or after all equally good ones. */
void nakamoto_add_block(struct node *node, const struct nakamoto_block *block, enum nakamoto_seen seen);
/* With `rules`: switches to the winning chain, and executes its settled blocks. */
void nakamoto_choose(struct node *node);
/* Returns the transactions of a block outside the chain to the waiting ones. */
void nakamoto_release(struct node *node, const struct batch *batch);
/* Keeps a block until its parent arrives. Returns false if the block is waiting already. */
bool nakamoto_add_orphan(struct node *node, const struct nakamoto_block *block);
/* Forgets the blocks below this height, and waiting transactions that are in settled blocks. */
void nakamoto_forget(struct nakamoto *nakamoto, uint64_t height, const struct growing_bits *settled);

/* block_bookkeeping.c */
enum nakamoto_spread { NAKAMOTO_SPREAD_HALF, NAKAMOTO_SPREAD_90, NAKAMOTO_SPREADS };
/* Starts the node's tree with the store's first block. */
void nakamoto_store_start(struct node *node);
/* Returns a zeroed block. May forget old blocks at all nodes before. */
struct nakamoto_block *nakamoto_store_block(struct node *node);
/* Keeps the blocks that a fetch or a message with blocks needs, for n_copies receivers. Each receiver passes -1. */
void nakamoto_hold(const struct node *node, const struct message *message, int32_t n_copies);
/* The node broadcasts the block, or has added it. The second needs a store. */
void nakamoto_note_sent(const struct node *node, const struct nakamoto_block *block);
void nakamoto_note_known(const struct node *node, const struct nakamoto_block *block);
/* The mean time from the broadcast of a block until so many nodes knew it. NaN: no block has reached that many. */
double nakamoto_spread_s(const struct node *node, enum nakamoto_spread which);
uint64_t nakamoto_settled(const struct node *node);

/* nakamoto.c: functions for all kinds of chains. */
/* Makes a block at the end of the node's chain, and sends it to all. */
void nakamoto_find(struct node *node);
/* The batch of the next block: the oldest waiting transactions. They then count as included. */
const struct batch *nakamoto_fill(struct node *node);
/* Returns a message with the `n` consecutive blocks that end with `last`. */
struct message *nakamoto_blocks_message(
	struct node *node, unsigned kind, enum message_class class, const struct nakamoto_block *last, uint64_t n);
/* Adds the blocks in such a message. If their parent is unknown, keeps them and asks the sender for the ancestors.
 * `seen`: as for nakamoto_add_block. */
void nakamoto_on_blocks(struct node *node, const struct message *message, enum nakamoto_seen seen);
/* Handles a client's request: repeats the answer if the transaction is executed, and queues it otherwise. Returns
 * whether it was queued. */
bool nakamoto_on_request(struct node *node, const struct message *message);
void nakamoto_receive(struct node *node, const struct message *message);
void nakamoto_expect(const struct node *node, const struct message *message);
uint32_t nakamoto_faulty_most(const void *settings, uint32_t n_validators);
struct protocol_patience nakamoto_patience(const void *settings);
/* Starts mining, or starts again with the node's current power. */
void nakamoto_search(struct node *node);
/* Sends a block to all. `first` is the probability that a receiver treats it as the first one seen of its height,
 * and else as the last. Below 0: normally. */
void nakamoto_broadcast_block(struct node *node, const struct nakamoto_block *block, double first);

/* withheld.c: functions for nodes with a pool. */
const struct nakamoto_block *nakamoto_pool_tip(const struct nakamoto_pool *pool);
/* Whether a block found with the power of all members was found by a member that is up. */
bool nakamoto_pool_searches(struct node *node);
/* The batch of the next block in the pool's branch. */
const struct batch *nakamoto_pool_fill(struct node *node);
void nakamoto_withhold(struct node *node, const struct nakamoto_block *block);
/* Handles a change of the node's chain. */
void nakamoto_pool_on_new_tip(struct node *node);
/* Filters messages from and to eclipsed nodes. Returns whether the message needs no further handling. */
bool nakamoto_eclipsed(struct node *node, const struct message *message);
/* Sends to the pool what an eclipsed node would send to all. */
void nakamoto_send_to_pool(struct node *node, struct message *message);

extern const struct protocol_mining nakamoto_mining;
extern const struct kpi_table nakamoto_kpis[];
double nakamoto_stale_rate(const struct measured *run);
double nakamoto_growth(const struct measured *run);
void nakamoto_count_blocks(const struct measured *run, uint64_t *n_found, uint64_t *n_kept);
uint64_t nakamoto_chain_length(const struct measured *run);

/* message_fields.c. Blocks are shared by all nodes and never change. */
#define NAKAMOTO_ID MESSAGE_FIELD("block", FIELD_DIGEST, digest)
#define NAKAMOTO_HEIGHT MESSAGE_FIELD("height", FIELD_INDEX, instance)
#define NAKAMOTO_BLOCK_FIELDS \
	NAKAMOTO_ID, NAKAMOTO_HEIGHT, \
		BODY_FIELD_BEHIND("parent", FIELD_DIGEST, struct nakamoto_block, parent, struct nakamoto_block, id), \
		BODY_FIELD("batch", FIELD_BATCH, struct nakamoto_block, batch)
#define NAKAMOTO_OTHER_FORMATS \
	{nakamoto_transaction_fields}, {nakamoto_fetch_fields}, \
	{ \
		nakamoto_blocks_fields \
	}
extern const struct message_field nakamoto_transaction_fields[], nakamoto_fetch_fields[], nakamoto_blocks_fields[];
extern const char *const nakamoto_message_names[];
extern const struct message_format nakamoto_messages[];
extern const struct protocol_words nakamoto_words;

#define NAKAMOTO_PARAM_BATCH BATCH_PARAM(struct nakamoto_settings, BATCH_MAX, "a block")
#define NAKAMOTO_PARAM_BLOCK_SIZE \
	{ \
		PARAM(BYTES, "block_size", struct nakamoto_settings, block_bytes), RANGE(0, 1e9), \
			.fallback = "0 B", \
			.help = "minimum size of a block. Smaller blocks are padded to this size, to stand for " \
					"transactions that are not simulated" \
	}

#define NAKAMOTO_KPI_STALE_RATE \
	{ \
		KPI(SHARE, "stale_rate", "stale blocks", nakamoto_stale_rate), \
			.traits = KPI_OF_SYSTEM, .importance = KPI_SERVICE, .shown = {.heading = "stale", .decimals = 4}, \
			.help = "fraction of all blocks that are not in the final chain" \
	}

/* The members of struct protocol that proof of work and proof of authority share. */
#define NAKAMOTO_PROTOCOL \
	.signing = SIGNING_ADDED, .solo = true, .ordered = true, .finality = FINALITY_PROBABLE, \
	.client = CLIENT_OWN_THEN_NEXT, .state_size = sizeof(struct nakamoto), .message_names = nakamoto_message_names, \
	.messages = nakamoto_messages, .kpis = nakamoto_kpis, .quorum = solo_quorum, .faulty_most = nakamoto_faulty_most, \
	.faulty_rule = "n > 2f", .patience = nakamoto_patience, .reply_quorum = solo_reply_quorum, \
	.receive = nakamoto_receive, .view = solo_view, .leader = solo_leader, .expect = nakamoto_expect, \
	.settled = nakamoto_settled, .settles_for_good = true, .forgets_batches = true, \
	.count_blocks = nakamoto_count_blocks, .chain_length = nakamoto_chain_length

#endif
