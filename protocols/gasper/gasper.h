/* Ethereum's Gasper: the state of one validator, and the functions that the files of this folder share. gasper.c has
 * the rules and their sources.
 *
 * Blocks, branches, transactions and the retrieval of missing blocks are shared with protocols/nakamoto/, whose
 * state and settings come first in the structs here. Justification and finality in a chain depend on its blocks
 * only. The maker of a block therefore computes them once, and stores them with the block (finality.c). The blocks
 * and votes that a node has received differ between nodes (fork_choice.c). */
#ifndef PROTOCOLS_GASPER_H
#define PROTOCOLS_GASPER_H

#include "nakamoto/nakamoto.h"
#include "power.h"
#include "signatures.h"

/* In addition to the kinds in nakamoto.h. Blocks: view: the slot of the last one. Votes: view: the slot; instance,
 * digest: height and id of the block; extra: the sender's time; body: struct gasper_vote. */
enum {
	GASPER_VOTE = NAKAMOTO_BLOCKS + 1,
	GASPER_AGGREGATE, /* view: the slot; extra: the number of votes; body: an array of pointers to them */
	/* To the node itself: blocks that arrived before their slot; view: their sender; otherwise like NAKAMOTO_BLOCKS. */
	GASPER_EARLY,
	GASPER_GOSSIPED, /* the same for a block that a mesh has delivered (keys.h) */
};

enum { GASPER_TIMER_EPOCH, GASPER_TIMER_PROPOSE, GASPER_TIMER_VOTE, GASPER_TIMER_AGGREGATE, GASPER_TIMER_PLOT };

/* Sizes in SSZ, each with a BLS signature (96 bytes). A block's transactions and votes are added. */
#define GASPER_BLOCK_BYTES 1100
#define GASPER_VOTE_BYTES 228 /* plus a bit for each member of the committee */

struct gasper_block;

/* A checkpoint is the last block before an epoch's second slot. */
struct checkpoint {
	uint64_t epoch;
	const struct gasper_block *block;
};

/* A validator's stake after an inactivity leak, as if it were a validator with GASPER_ETH. A validator with k times
 * the power counts as k of these. */
struct stake {
	uint64_t balance_gwei, score; /* score: the inactivity score */
	uint64_t effective_eth;       /* the effective balance */
};
#define GASPER_ETH 32 /* MAX_EFFECTIVE_BALANCE */

/* The stakes of all validators after an inactivity leak has changed them. */
struct stakes {
	double total;
	struct stake *of; /* by validator */
};

/* The state of a chain at the end of a block, or of an epoch without one: the specification's BeaconState. */
struct beacon_state {
	uint64_t epoch;
	struct checkpoint before, justified, finalized; /* before: the justified checkpoint of the previous epoch */
	/* A bit for each of the last four epochs that is justified; the lowest one is the latest. */
	unsigned bits;
	/* For this epoch [0] and the previous one [1]: the checkpoint, the validators whose votes for it are in the
	 * chain (bits; NULL: none), and their power. */
	const struct gasper_block *checkpoint[2];
	const uint64_t *voted[2];
	double weight[2];
	const struct stakes *stakes; /* NULL: as in the scenario */
	const uint64_t *convicted;   /* validators with two conflicting votes in the chain (bits); NULL: none */
};

/* An attestation: a vote for a block, and for the link between two checkpoints. */
struct gasper_vote {
	uint64_t slot, height, id;  /* height and id are the block's */
	uint64_t source, source_id; /* epoch and block id */
	uint64_t target, target_id;
	uint64_t data_digest; /* a digest of these fields */
	uint32_t who;
	bool is_regular;                   /* see votes.c */
	const struct gasper_vote *earlier; /* the validator's previous regular vote; NULL: none */
};

struct gasper_block {
	struct nakamoto_block block; /* must be the first member */
	uint64_t slot;
	struct beacon_state at;
	struct checkpoint justified, finalized; /* the checkpoints after the end of its epoch, if this is the last block */
	const struct gasper_vote *const *votes;
	uint32_t n_votes;
	bool has_irregular;                      /* a vote that is not regular; see votes.c */
	const struct gasper_vote *const *proofs; /* two votes for each validator that the block convicts */
	uint32_t n_proofs;                       /* the number of these pairs */
	uint64_t n_keys_counted;                 /* with `keys`: the votes in the chain up to here */
	/* For retention.c. */
	struct gasper_block *next_made;
	uint32_t n_known; /* nodes that have added it */
};

enum gasper_equal_aggregates : int { GASPER_EQUAL_FORWARD, GASPER_EQUAL_IGNORE };

struct gasper_settings {
	struct nakamoto_settings chain; /* must be the first member; interval_ns is a slot */
	int64_t slots;                  /* in an epoch */
	double boost;
	struct weights weights;
	int64_t subnets, aggregators;
	bool leak;
	int64_t keys; /* 0: each node is one validator. The other members belong to keys.h */
	int64_t peers, subscriptions;
	enum gasper_equal_aggregates equal_aggregates;
	sim_time proposal_delay_ns;
};

/* A node's knowledge of one validator: its votes of the last two epochs. */
struct gasper_latest_messages {
	const struct gasper_vote *last, *before; /* NULL: none */
	/* Two conflicting votes. The validator's votes then have no effect on the fork choice. NULL: none. */
	const struct gasper_vote *proof[2];
};

struct gasper_fork; /* fork_choice.c */

/* retention.c */
struct gasper_retention {
	struct gasper_generation *oldest, *youngest; /* NULL: the world's arena is used */
	uint64_t bytes, bytes_max;         /* of all generations; freed ones stay with the thread for later arenas */
	struct gasper_block *first, *last; /* the blocks in memory, in the order in which they were made */
	const struct gasper_block *anchor; /* NULL: none at present */
	/* Of the latest anchor: its height, the slot in which it was chosen, and the highest final block of a node then. */
	uint64_t anchor_height, anchored_in, final_height;
};

/* What all nodes of a run share. */
struct gasper_common {
	const struct gasper_vote **newest; /* by validator: its newest regular vote; see votes.c */
	uint64_t epoch;                    /* the latest target of a regular vote that a node has received */
	uint32_t *orders[2];               /* gasper_order of the epochs order_of */
	uint64_t order_of[2];
	const struct gasper_vote **ballots; /* scratch, with room for two votes of each validator */
	struct keys *keys;                  /* keys.h; NULL: each node is one validator */
	struct gasper_retention retention;
};

struct gasper {
	struct nakamoto chain; /* must be the first member */
	/* The members that each vote needs, in one cache line. */
	alignas(64) sim_time ahead_ns; /* offset added to the node's clock */
	uint64_t epoch;                /* the epoch of the following duties */
	/* The received votes: see votes.c. */
	uint64_t voted_epoch, *voted[2];
	uint32_t n_irregular;
	uint64_t *irregular;
	struct gasper_latest_messages **latest_messages;
	/* Fork choice (fork_choice.c): the specification's Store. */
	struct checkpoint justified, finalized;           /* the latest ones that the node knows */
	struct checkpoint next_justified, next_finalized; /* take effect in the next epoch */
	const struct gasper_block *settled;               /* the block of `finalized`, once it is in the node's chain */
	const struct gasper_block *boosted;               /* the first block that arrived in time for its slot */
	struct gasper_common *common;
	struct gasper_fork *forks; /* scratch */
	size_t forks_capacity;
	uint32_t *levels;
	size_t levels_capacity;
	/* Time and duties: see slot_actions.c. */
	/* By validator: the latest difference between its clock and this node's. NULL: no clock has differed. */
	sim_time *leads_ns;
	uint64_t votes_in;    /* the slot in which the node votes */
	uint64_t proposes_in; /* the next slot in which it proposes; UINT64_MAX: none in this epoch */
	uint64_t proposed_in; /* the last slot in which it proposed */
	uint64_t arrived;     /* the latest slot whose block has arrived */
	bool has_voted;
	/* The node's latest signed epochs, on stable storage. */
	uint64_t signed_source, signed_target;
	struct gasper_plot *plot; /* see slot_collusion.c; NULL: the node takes part in no plot */
	/* Blocks that a lying node has made instead of others. */
	struct gasper_lie *lies;
	/* For KPIs. */
	double finality_s, justification_s; /* sums */
	uint64_t n_finalized, n_justified, n_changes;
};

static inline struct gasper *gasper_of(const struct node *node)
{
	return node->state;
}

static inline const struct gasper_settings *gasper_settings_of(const struct node *node)
{
	return node->settings;
}

static inline const struct gasper_block *gasper_block_of(const struct nakamoto_block *block)
{
	return (const struct gasper_block *)(const void *)block;
}

/* finality.c */
extern const struct gasper_block gasper_genesis;
/* The power of a validator and of all together. `stakes` NULL: as in the scenario. The results are whole units or
 * 32nds, so that sums are exact. With `keys`, the total is their number. */
double gasper_power(const struct gasper_settings *settings, const struct stakes *stakes, uint32_t who);
double gasper_total(const struct gasper_settings *settings, const struct stakes *stakes);
/* Whether `power` is more than a third of `total`, or, in the second function, at least two thirds. */
static inline bool gasper_third(double power, double total)
{
	return 3 * power > total;
}
static inline bool gasper_two_thirds(double power, double total)
{
	return power > 0 && 3 * power >= 2 * total;
}
/* The weight of the boost for a block that arrived in time for its slot (get_proposer_score). */
double gasper_boost(const struct gasper_settings *settings, const struct stakes *stakes);
/* The state of a chain that ends with this block, in the block's epoch or a later one. O(epochs between). */
struct beacon_state gasper_state(struct node *node, const struct gasper_block *last, uint64_t epoch);
/* Whether a chain in this state would count the vote and does not have it yet. Returns 0 for the checkpoint of this
 * epoch, 1 for the previous one, and -1 for no. */
int gasper_counts(const struct beacon_state *at, const struct gasper_vote *vote);
/* Makes a block in a later slot than its parent's, with those of the votes that its chain counts. O(n_votes and
 * validators). */
const struct gasper_block *gasper_make(struct node *node, const struct gasper_block *parent, uint64_t slot,
	const struct batch *batch, const struct gasper_vote *const *votes, uint32_t n_votes, uint32_t salt);
/* The id that the block would have with another batch. */
uint64_t gasper_id_with(const struct gasper_block *block, uint64_t batch_digest);

/* fork_choice.c */
extern const struct nakamoto_rules gasper_rules, gasper_rules_final;
/* An epoch has begun: the next justified and final checkpoints take effect. */
void gasper_on_epoch(struct node *node);

/* votes.c */
void gasper_votes_start(struct node *node);
/* Stores the node's own vote for all, if it is regular. */
void gasper_publish(struct node *node, struct gasper_vote *vote);
/* The latest votes of a validator that the node has received. O(1) if the node does not lag. */
struct gasper_latest_messages gasper_latest(const struct gasper *gasper, uint32_t who);
/* The same, if the node stores them itself. NULL: they are regular, and prove nothing. */
const struct gasper_latest_messages *gasper_irregular(const struct gasper *gasper, uint32_t who);
/* The same, for changes: the node stores them itself from now on. */
struct gasper_latest_messages *gasper_own_latest(struct node *node, uint32_t who);
/* Whether the node has all votes in the block. May be false although it has them. O(n / 64). */
bool gasper_has_votes(const struct node *node, const struct gasper_block *block);
/* Stores two conflicting votes of a validator. */
void gasper_convict(struct node *node, const struct gasper_vote *a, const struct gasper_vote *b);
/* The latest vote of a validator that counts in a slot. NULL: none. */
const struct gasper_vote *gasper_counted_vote(const struct gasper_latest_messages *latest_messages, uint64_t slot);
/* Handles a vote, received from its validator or in a block. O(1), or O(n) for the first vote of an epoch. */
void gasper_on_attestation(struct node *node, const struct gasper_vote *vote, bool in_block);

/* slot_actions.c */
sim_time gasper_time(const struct node *node);
static inline uint64_t gasper_slot(const struct node *node)
{
	return (uint64_t)(gasper_time(node) / gasper_settings_of(node)->chain.interval_ns);
}
static inline sim_time gasper_begins(const struct gasper_settings *settings, uint64_t slot)
{
	return (sim_time)slot * settings->chain.interval_ns;
}
uint32_t gasper_proposer(const struct node *node, uint64_t slot);
/* Writes the order in which n validators vote in an epoch. */
void gasper_shuffle(const struct node *node, uint64_t epoch, uint32_t *order, uint32_t n);
/* The order in which all validators vote in an epoch. Valid until another epoch is asked for. O(1) if another node has
 * just asked for the same epoch, and otherwise O(n). */
const uint32_t *gasper_order(const struct node *node, uint64_t epoch);
/* The range of that order that votes in a slot, in one of the subnets. */
void gasper_committee(const struct node *node, uint64_t slot, uint32_t subnet, uint32_t *from, uint32_t *to);
/* Updates the duties, since an epoch may have begun. */
void gasper_update_duties(struct node *node);
/* Handles the time in another validator's message. */
void gasper_on_time(struct node *node, uint32_t from, sim_time said);
void gasper_plan(struct node *node);
void gasper_timer(struct node *node, unsigned which);
/* Sets a timer to a time on the common clock. */
void gasper_set_timer(struct node *node, unsigned timer, sim_time at_ns);
/* Builds the node's block for a slot, without sending it. NULL: the node's chain has a later slot. */
const struct gasper_block *gasper_build(struct node *node, uint64_t slot);
/* Adds a block of the node's own to its chain. */
void gasper_add_own(struct node *node, const struct gasper_block *block);
struct message *gasper_vote_message(struct node *node, const struct gasper_vote *vote);
/* Votes if it is the node's slot and a condition for voting is met. */
void gasper_may_vote(struct node *node);
/* The vote that the node would give in a slot. The second function allocates it. */
struct gasper_vote gasper_vote_for(struct node *node, const struct gasper_block *head, uint64_t slot);
struct gasper_vote *gasper_make_vote(struct node *node, const struct gasper_block *head, uint64_t slot);
void gasper_seal(struct gasper_vote *vote);

/* retention.c: zeroed memory that lasts as long as a node or a message may need the block or the vote. */
struct gasper_block *gasper_new_block(const struct node *node, const struct gasper_block *parent);
void *gasper_block_part(const struct node *node, const struct gasper_block *block, size_t size);
struct gasper_vote *gasper_new_vote(const struct node *node, uint64_t target);
/* May forget old blocks and votes at all nodes. Called before a node builds a block. */
void gasper_retention_continue(struct node *node);
void gasper_retention_finish(struct gasper_retention *retention);

/* forge.c: the block named by a vote. NULL: the node does not know it. */
const struct gasper_block *gasper_block_voted(const struct node *node, const struct gasper_vote *vote);

/* slot_collusion.c: functions for a node that takes part in a plot. */
void gasper_plot_continue(struct node *node);
/* The node's slot as a proposer has begun. Returns whether the plot handles it. */
bool gasper_plot_proposes(struct node *node, uint64_t slot);
/* Whether the plot controls the node's votes. */
bool gasper_plot_votes(const struct node *node);

/* The node has crashed: the plot that it led ends. */
void gasper_plot_lost(struct node *node);

extern const struct protocol_plots gasper_plots;
extern const struct protocol_forgery gasper_forgery;
/* message_fields.c */
extern const char *const gasper_message_names[];
extern const struct message_format gasper_messages[];
extern const struct protocol_words gasper_words;
extern const struct kpi_table gasper_kpis[];

#endif
