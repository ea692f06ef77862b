/* The checkers' records of a run: instances, views, leaders, logs and violations. */
#ifndef LAB_WATCH_WATCH_H
#define LAB_WATCH_WATCH_H

#include "lab.h"
#include "terms.h"

/* Replicas have executed different batches in one instance. */
struct divergence {
	bool *places; /* by position in the batch */
	size_t capacity;
	uint32_t n_places;
};

/* The record of one instance. */
struct instance_record {
	const struct batch *batch; /* the one that the first honest replica committed */
	uint64_t view;
	uint64_t committed_view; /* the view or term of that replica */
	sim_time proposed_at;    /* SIM_NEVER: not yet */
	sim_time committed_at;   /* when the first honest validator committed it */
	uint32_t proposer;
	uint32_t n_committed;
	uint32_t first_node;
	bool committed;
	bool commit_counted;
	bool reproposed;               /* contains a transaction that its proposer had already executed */
	bool is_news;                  /* has a request that no earlier commit had; set only by measure/first_commit.c */
	const struct batch *executed;  /* the batch that the first honest replica executed; NULL: none */
	struct divergence *divergence; /* NULL: none */
	uint64_t accepted_digest;      /* digest of the batch when a client accepted an answer from it; 0: none did */
};

/* The items that a validator has decided while it was honest (measure/divergence.h). */
struct decided_items {
	uint64_t *bits; /* by item */
	size_t n_words;
};

/* Where the protocol promises no order: the transaction at each position. */
struct positions {
	transaction_id *transactions;
	bool *diverged;
	size_t n, capacity;
	uint64_t n_diverged;           /* items with different values count here, too */
	struct decided_items *decided; /* by validator; NULL: no item is decided yet */
};

struct violation {
	const char *invariant;
	sim_time at;
	uint32_t node_a, node_b;
	uint64_t instance, value_a, value_b;
	const char *detail; /* what happened, in words */
	uint32_t order;
	bool liveness;             /* a liveness violation */
	bool transaction;          /* between clients: `instance` is a transaction */
	uint64_t highest_instance; /* of this one and those found before it */
	const char *check;         /* the code in the column `check`, or "" */
};

#define VIOLATIONS_MAX 1000
#define DETAIL_BYTES 1024
/* The limit of a drain if liveness_bound is off. */
#define DRAIN_NS (30 * SIM_SECOND)

struct reported_proposals {
	uint64_t n_numbered; /* those with an instance */
	bool are_reported;   /* with or without an instance */
	/* proposals.h; NULL: the protocol reports the proposer of each instance. */
	struct script_proposals *of_script;
};

struct watch {
	struct instance_record *instances; /* by number, a ring (ring.h) */
	size_t n_instances, instances_capacity;
	uint64_t first_instance;          /* those before are discarded (retention.h) */
	struct instance_record discarded; /* stands for every discarded instance */
	uint64_t n_committed;             /* instances */
	uint64_t last_proposed;           /* the last instance proposed by a leader that is still in office */
	struct reported_proposals proposals;
	struct positions positions;

	struct reported {
		uint64_t height, view; /* the highest that it has reported; height: 0 where views span all instances */
		uint64_t committed;    /* the last instance that it has committed */
		uint64_t
			recovers_with;     /* the first instance that nobody had executed at its restart; 0: it has not restarted */
		sim_time restarted_at; /* its latest restart; 0: none */
		struct signer *signer; /* its votes: slashing.c. NULL: none reported */
		bool slashable;        /* it has signed contradictory votes */
	} * reported;              /* by validator */

	struct terms terms;
	uint32_t leader; /* of the latest view with a leader */
	uint64_t leader_height, leader_view;
	sim_time leader_failed_at; /* SIM_NEVER: no leader has failed */

	/* Raft: the entry at each (index, term), to check log matching. */
	struct log_node {
		struct log_node *next;
		uint64_t term, prev_term, digest;
		uint32_t node;
	} * *log_nodes, *log_nodes_free; /* by index, a ring (ring.h) */
	size_t log_nodes_capacity;

	uint64_t n_reorganisations, depth_max; /* reorganisations at honest validators, and the deepest one */
	uint64_t n_reversed;                   /* accepted answers that the answering validator has revoked */

	uint64_t *committed_by; /* by instance: the validators that have committed it. NULL: quorums are not weighted */
	size_t committed_by_capacity;

	struct violation *violations; /* room for VIOLATIONS_MAX from the first one on */
	uint64_t n_violations;
};

void watch_start(struct lab *lab);
/* Once the protocol has started at every node. */
void watch_started(struct lab *lab);
/* Bytes that grow with the run. */
uint64_t watch_bytes(const struct lab *lab);
void watch_finish(struct lab *lab);
/* Discards all instances with lower numbers. */
void watch_discard(struct lab *lab, uint64_t instance);
/* Makes the record of an instance. */
struct instance_record *watch_instance_new(struct lab *lab, uint64_t instance);

static inline struct instance_record *watch_instance(struct lab *lab, uint64_t instance)
{
	struct watch *watch = lab->watch;
	if (instance < watch->first_instance) {
		return &watch->discarded;
	}
	return instance < watch->n_instances ? &watch->instances[instance & (watch->instances_capacity - 1)]
										 : watch_instance_new(lab, instance);
}

/* The last instance that the validator has executed or, if it is a program, has reported as committed. */
uint64_t watch_reached(const struct lab *lab, uint32_t validator);

void watch_proposed(struct node *, uint64_t instance, uint64_t view, const struct batch *);
void watch_placed(struct node *, uint64_t instance, uint64_t view, uint32_t proposer, sim_time sent_ns);
void watch_committed(struct node *, uint64_t instance, uint64_t view, const struct batch *);
/* The same for a commit that has happened at an earlier time. */
void watch_committed_at(struct node *node, uint64_t instance, const struct batch *batch, sim_time at_ns);
void watch_applied(struct node *, uint64_t instance, const struct batch *);
void watch_tentative(struct node *, uint64_t instance, const struct batch *);
void watch_undone(struct node *, uint64_t instance, uint64_t view);
/* The validator is about to revoke its instances from this one on. False: finality is certain, so that it must not. */
bool watch_revoked(struct node *, uint64_t instance);
/* At the run's end, where finality is probabilistic: validators that are up have had enough time to revoke instances
 * that were committed until then; -1: none. */
sim_time watch_stable_until(const struct lab *lab);
/* At the run's end, where finality is probabilistic: checks agreement. */
void watch_check_final(struct lab *lab);
void watch_view(struct node *); /* its view or term may have changed */
void watch_leads(struct node *, uint64_t view, enum lead_cause cause);
void watch_candidate(struct node *, uint64_t term);

/* leases.c: at the election of a leader, and at the end of the run. */
void watch_check_leases(struct lab *lab, const struct node *leader);
void watch_conclude_leases(struct lab *lab);
void watch_appended(struct node *, uint64_t index, uint64_t term, uint64_t prev_term, const struct batch *);
/* Gossip has delivered a message twice to one validator and never to another. */
void watch_gossip_repeated(struct node *);
/* The validator has lost its state and will commit again what it had executed. */
void watch_state_lost(struct node *);
void watch_crashed(struct lab *lab, struct node *node);
void watch_restarted(struct lab *lab, struct node *node);
/* For a validator that is up: has it run without a crash since this time? */
static inline bool watch_is_up_since(const struct lab *lab, uint32_t validator, sim_time since_ns)
{
	return lab->watch->reported[validator].restarted_at <= since_ns;
}
/* slashing.c: a validator has reported a signed vote. */
void slashing_signed(struct node *node, uint32_t signer_id, uint64_t source, uint64_t target, uint64_t says);
/* `detail` must live as long as the run. */
void watch_violated(struct lab *lab, const char *invariant, uint32_t a, uint32_t b, uint64_t instance, uint64_t value_a,
	uint64_t value_b, const char *detail);
/* The same for a check whose values have another meaning than those of the invariant's other checks. */
void watch_check_violated(struct lab *lab, const char *invariant, const char *check, uint32_t a, uint32_t b,
	uint64_t instance, uint64_t value_a, uint64_t value_b, const char *detail);
/* A `detail` may have the placeholders value_a and value_b, which are the names of the columns with its values. If it
 * has one in brackets after a blank, as in "a batch (value_b)", `synod show` omits this part and explains the value below.
 * Writes the detail with the values in their places. Returns false if it has no placeholder. */
bool violation_in_words(const struct violation *violation, char *out, size_t size);
/* At the run's end: sorts violations by time, since checks at the end may find earlier ones. The verdict names the
 * first safety violation. */
void watch_conclude(struct lab *lab);
/* The rows of /violations. */
void violations_table(struct lab *lab);

/* verdict.c: lets the run go on after `stop.time`, for the application's final reads. */
void verdict_await_reads(struct lab *lab);

#endif
