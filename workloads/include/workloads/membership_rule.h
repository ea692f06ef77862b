/* The interface of a membership rule: one const struct membership_rule, in the registry or in a module.
 *
 * At each review, a rule gets what the log says about every validator. It may change the stakes, from which the keys
 * `order`, `seats` and `floor` then derive the members, or it may name the members itself.
 * docs/topics/membership.md has the definitions. */
#ifndef WORKLOADS_MEMBERSHIP_RULE_H
#define WORKLOADS_MEMBERSHIP_RULE_H

#include "sim/param.h"
#include "sim/random.h"

#pragma GCC visibility push(default)

#define STAKE_MAX 1e30 /* of a stake or a power; the key `stakes` has the same limit */

enum member_order : int { ORDER_KEEP, ORDER_RANK, ORDER_LOT };

/* The beginning of each rule's settings. */
struct membership_common {
	struct node_list members; /* the first ones, in the order of their seats; empty: all validators */
	int64_t every, minimum;
	/* These are 0 if the rule's table lacks STAKE_PARAMS. */
	bool votes;
	enum member_order order;
	int64_t seats; /* INT64_MAX: all validators */
	double floor;
};

/* The parameters of every rule. */
#define MEMBERSHIP_PARAMS \
	{PARAM(NODES, "members", struct membership_common, members), .flags = PARAM_SEATS, \
		.help = "the initial members, in the order of their seats. By default, all validators are members"}, \
		{PARAM(INT, "every", struct membership_common, every), .flags = PARAM_IN_LEGEND, RANGE(1, 1e9), \
			.fallback = "50", .unit = "items", .means = "a review every {} item{s}", \
			.help = "number of items between reviews. A plain request is an item, and the batch that completes the " \
					"count ends the period"}, \
	{ \
		PARAM(INT, "minimum", struct membership_common, minimum), RANGE(1, SIM_NODES_MAX), \
			.fallback = "4", .unit = "nodes", \
			.help = "minimum number of members. A change that would leave fewer members is not applied" \
	}

/* The further parameters of a rule that changes stakes, with its defaults of `votes` and `order`, such as "on" and "rank". */
#define STAKE_PARAMS(votes_, order_) \
	{PARAM(BOOL, "votes", struct membership_common, votes), .flags = PARAM_YIELDS | PARAM_IN_LEGEND, \
		.fallback = votes_, .means = "[on] blocks record the votes|[off]", \
		.help = "whether each block records the votes that its proposer has received for earlier blocks. The " \
				"records cost bytes and signature checks, and tell the rule who has voted"}, \
		{PARAM(CHOICE, "order", struct membership_common, order), .flags = PARAM_YIELDS | PARAM_IN_LEGEND, \
			.choices = "keep|rank|lot", .fallback = order_, \
			.means = "[rank] the highest stake leads|[lot] seats drawn by stake|[keep] seats keep their order", \
			.help = "how the seats are ordered, at the start and at each review. The first seat leads. keep: as " \
					"before; rank: by descending stake, and ties keep their order; lot: drawn at random in " \
					"proportion to the stake"}, \
		{PARAM(INT, "seats", struct membership_common, seats), .flags = PARAM_YIELDS | PARAM_IN_LEGEND, \
			.no_limit = {"all", INT64_MAX}, RANGE(1, SIM_NODES_MAX), .fallback = "all", .unit = "nodes", \
			.means = "[all]|at most {} seats", \
			.help = "largest number of members. The first validators in the `order` get the seats"}, \
	{ \
		PARAM(REAL, "floor", struct membership_common, floor), \
			.flags = PARAM_YIELDS | PARAM_IN_LEGEND, .max = STAKE_MAX, .fallback = "0", \
			.means = "a seat needs a stake of {}", \
			.help = "stake that a validator needs for a seat. If fewer than `minimum` validators have it, others " \
					"keep their seats too" \
	}

/* The `facts` of every rule, and those of a rule with STAKE_PARAMS. */
#define MEMBERSHIP_FACTS "needs support for changing members"
#define STAKE_FACTS MEMBERSHIP_FACTS ", reads stakes"

/* What the log says about a validator since the last review. */
struct member_facts {
	/* Its reports. All of these are 0 in a workload without predictions. */
	uint64_t reports, absent, counted, rejected, far;
	uint64_t stray;   /* far reports that are over twice as far as every accepted one */
	double score_sum; /* of the counted reports */

	/* Its turns as leader. */
	uint64_t led;    /* committed blocks that it has proposed */
	uint64_t failed; /* turns that ended in a timeout; 0 unless the review `knows_turns` */
	double wait_s;   /* the mean wait for its proposals; NaN: it has made none, or the review does not know */

	/* The recorded ballots: with its vote, without it, and with two conflicting votes. All are 0 without `votes`. */
	uint64_t voted, missed, equivocated;
	double lag_s; /* the mean delay of its votes behind the first; NaN: it has not voted */
};

struct member_list {
	uint32_t m;
	const uint32_t *members; /* by seat */
	const uint32_t *seat_of; /* by validator; at least m: it is no member */
};

static inline bool member_list_has(const struct member_list *list, uint32_t validator)
{
	return list->seat_of[validator] < list->m;
}

/* One application of a rule. */
struct review {
	uint64_t number; /* from 1 */
	uint64_t n_items;
	uint32_t n_validators;
	bool knows_turns;                 /* the protocol tells whose turns as leader have failed */
	const struct member_facts *facts; /* by validator */
	const struct member_list *list;   /* the present members */
	const uint64_t *left_at;          /* by non-member: the review that removed it, or 0 */
	struct random_stream *stream;     /* (seed, RANDOM_REVIEW, number) */

	/* The results. Stakes and powers are by validator, and must lie between 0 and STAKE_MAX. */
	double *stakes; /* begin as those of the last review */
	double *powers; /* replace the stakes in `order`; they begin as NaN, which stands for the stake */
	bool
		has_list; /* set it to name the next members in `next`, instead of leaving them to `order`, `seats` and `floor` */
	uint32_t *next, n_next; /* distinct validators in the order of their seats; they begin as the present members */
	void *memory;           /* `memory_size` bytes for each validator, as the last review left them; zeroed at first */
	struct review_script *script; /* for rules in Lua and programs */
};

struct membership_rule {
	struct plugin plugin;
	void (*review)(const void *settings, struct review *review); /* NULL: the scenario's steps change the members */
	int64_t (*size)(const void *settings);                       /* of each list that a review gives; NULL: it varies */
	/* The power of a validator for which `review` sets none, as at the start of the run. NULL: its stake. */
	double (*power)(const void *settings, double stake);
	size_t memory_size;
};

extern const struct registry membership_registry;

/* The `finish` of a rule, or the last step of it: checks the common settings. */
bool membership_finish_common(void *settings, const struct shape *shape, const char **param, char error[256]);

#pragma GCC visibility pop

#endif
