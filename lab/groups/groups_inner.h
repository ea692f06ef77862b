/* The state that the files of lab/groups/ share. All of it is in the world's arena. */
#ifndef LAB_GROUPS_GROUPS_INNER_H
#define LAB_GROUPS_GROUPS_INNER_H

#include "groups.h"

#include "scenarios/groups.h"

/* A flag of a client's request: it has timed out, and the request is meant for the group instead of the upper protocol. */
#define REQUEST_OVERDUE (1 << 8)

/* The transactions of a group's protocol have the numbers ENTRY_SORTS * k + sort. */
enum entry_sort {
	ENTRY_DECISION, /* instance k of the upper protocol */
	ENTRY_FORGED,   /* the same with other content, which only members without certificates accept */
	ENTRY_PROBE,    /* the group's k-th probe, counted from 0 */
	ENTRY_SORTS
};

static inline transaction_id entry_of(uint64_t k, enum entry_sort sort)
{
	assert(k < TRANSACTION_NONE / ENTRY_SORTS);
	return (transaction_id)(ENTRY_SORTS * k + sort);
}

/* A bit for each number, since the numbers are dense. */
struct number_set {
	uint64_t *words;
	size_t capacity;
};

static inline bool number_set_has(const struct number_set *set, uint64_t i)
{
	return i / 64 < set->capacity && (set->words[i / 64] >> i % 64 & 1) != 0;
}

struct decision {
	const struct batch *batch;
	uint64_t view;
};

/* What moves with the upper seat, besides the state of its protocol. */
struct mandate {
	struct decision *decisions; /* by instance, from 1 */
	size_t capacity;
	uint64_t n_decisions, n_submitted;
	struct number_set decided; /* transactions */
	sim_time quiet_until_ns;   /* the representative does not repeat its entries before this time */
};

struct group {
	struct seating seating;
	struct mandate mandate;
	uint32_t quorum, reply_quorum;
	uint32_t probes_per_test;
	uint64_t leader_height, leader_view; /* of the latest election */
	uint32_t elected;                    /* its winner, until it has executed an instance; then NODE_NONE */
	uint32_t successor;                  /* takes the upper seat after its present handler; NODE_NONE: nobody */
	uint64_t settled;                    /* its last instance that nobody needs once the noted `flights` have landed */
};

struct group_member {
	alignas(64) struct group *group;
	struct node *seat; /* in its group */
	/* The entries that it has seen ordered are the first n_in_order decisions, and those in `others`. Most members need no
	 * set, since their group keeps the order of the decisions. */
	uint32_t n_in_order;
	struct number_set others;
	uint64_t seat_applied; /* the last instance of the group's protocol that it has executed */
	uint32_t n_probes;     /* that it has seen ordered */
	uint32_t known_leader; /* of the upper protocol, as its gateway was last told */
	bool owes_probe;       /* it submits the next probe after its present handler */
	bool has_represented;
};

static inline bool has_ordered(const struct group_member *member, uint64_t k, enum entry_sort sort)
{
	return (sort == ENTRY_DECISION && k > 0 && k <= member->n_in_order) ||
		number_set_has(&member->others, ENTRY_SORTS * k + sort);
}

/* Each message needs the places of two validators, so these are in a small array of their own. */
struct group_place {
	uint32_t group_i, seat_i;
};

/* Counts the members of each group in a set of validators. Successive questions concern nearly the same set, so it keeps the
 * last one, and counts only the differences. */
struct tally {
	uint64_t *validators;
	int32_t *weights;    /* by validator */
	int32_t *n_missing;  /* by group: the weight that it lacks for its threshold; negative: it has more */
	uint32_t n_complete; /* groups that lack none */
};

enum layer { LAYER_UPPER, LAYER_INNER, LAYERS };

struct groups {
	struct protocol of_validators; /* first, so that lab->protocol leads here */
	const struct layers *layers;
	struct host_ops below;
	struct seating representatives;
	struct group *list;
	struct group_member *members; /* by validator */
	struct group_place *places;   /* the same */
	struct protocol_forgery forgeries[LAYERS];
	unverified_in unverified[LAYERS]; /* NULL: receivers verify all that a message shows */
	uint64_t inspected_kinds;         /* of these two functions, as the world knows the kinds */
	struct tally ordering, replying;  /* against the groups' quorums and reply quorums */
	struct tally voting;              /* see groups_weigh */
	struct flights flights;           /* the messages that were under way at the last groups_settle */
	uint64_t noted_decisions;         /* of the first group at that time */
	uint32_t quorum;                  /* of representatives */
	uint32_t n_replying;              /* groups */
	uint32_t n_signatures;            /* in a certificate; 0: members take their representative's word */
	bool aggregates;                  /* these signatures are aggregated into one */
};

static inline struct groups *groups_in(const struct lab *lab)
{
	return (struct groups *)(uintptr_t)lab->protocol;
}

static inline struct groups *groups_of(const struct node *node)
{
	return groups_in(lab_of(node));
}

/* It takes a validator or one of its seats. */
static inline struct group_member *member_of(const struct node *node)
{
	return &groups_of(node)->members[node_real(node)->id];
}

static inline uint32_t group_index(const struct groups *groups, uint32_t validator)
{
	return groups->places[validator].group_i;
}

/* The upper seat of the validator's group. */
static inline struct node *upper_seat(const struct node *node)
{
	return &groups_of(node)->representatives.seats[group_index(groups_of(node), node->id)];
}

static inline uint32_t upper_leader(const struct node *node)
{
	const struct groups *groups = groups_of(node);
	return seating_member(&groups->representatives, groups->layers->upper->leader(upper_seat(node)));
}

static inline bool represents(const struct node *node)
{
	return groups_of(node)->representatives.seat_of[node->id] != NODE_NONE;
}

static inline bool is_inner_seat(const struct node *node)
{
	return node->seating != NULL && node->seating->kind_offset != 0;
}

/* Updates the seat before its protocol runs. A seat that an attacker has held stays faulty, since it keeps its state. */
static inline struct node *ready_seat(struct node *seat)
{
	seat->byzantine |= node_real(seat)->byzantine;
	return seat;
}

/* groups.c: call it whenever the group has a new representative. */
void groups_weigh(struct lab *lab, const struct group *group);

/* entries.c: puts the functions that take the reports and questions of seats in front of `ops`. */
void entries_route(struct host_ops *ops);
uint32_t entry_bytes(const struct node *seat, transaction_id entry);

/* handlers.c: fills in `of_validators`. */
void handlers_wrap(struct groups *groups);
void handlers_upper_timer(struct node *seat, unsigned timer);

/* group_forgeries.c: fills in `forgeries`. */
void group_forgeries_wrap(struct groups *groups);

#endif
