/* The treasury: keeps the money from which rewards are paid, beside the scenario's workload.
 *
 * It is an application of its own (struct app), and its commands are ordered together with those of the workload. Each
 * replica's workload reports the contributions of validators to it (struct app_contribution). Its rules:
 *
 * - There is one account for each validator and one for the operator. Each begins with `funds`, and there is no other
 *   money. Accounts pay fees for gas.
 * - A session lasts `epochs` epochs of replicated time (workloads/replicated_time.h). The operator creates a session,
 *   registers participants, has each epoch recorded after its end, pays in the pool, and starts the calculation of
 *   shares.
 * - Records contain the replicas' own counts. Neither a participant nor the operator can report work.
 * - Each participant claims its own share of a session, once. `claim_epochs` after the calculation the operator
 *   withdraws unclaimed shares and the remainder of the division.
 *
 * With a population, its clients have the accounts instead of the validators. A client is present in the epochs in which it
 * contributes. Only these are recorded, and the first record registers it, so that the transactions follow the cohorts.
 * A client gets its cells with its first contribution, so that time and memory follow them too.
 *
 * All money is in cells that change only in treasury_set (workloads/holdings.h). */
#ifndef WORKLOADS_TREASURY_H
#define WORKLOADS_TREASURY_H

#include "workloads/app.h"
#include "workloads/holdings.h"
#include "workloads/replicated_time.h"
#include "workloads/rewards.h"

extern const struct app app_treasury;

/* The commands of the treasury.
 * identity: the account. The validators' accounts come first, and the operator's is the last.
 * argument.integer: the most gas that the account pays for, and its nonce.
 * subject: the session.
 * body: a struct treasury_part for each participant or epoch concerned. */
enum treasury_command {
	TREASURY_TICK, /* workloads/replicated_time.h */
	TREASURY_CREATE,
	TREASURY_REGISTER,
	TREASURY_RECORD,
	TREASURY_POOL,
	TREASURY_CALCULATE,
	TREASURY_CLAIM,
	TREASURY_STAKE,
	TREASURY_SLASH,
	TREASURY_PAUSE,
	TREASURY_RESUME,
	TREASURY_WITHDRAW,
	TREASURY_COMMANDS,
};

struct treasury_part {
	uint32_t who;   /* participant; a claim's: the session */
	uint32_t epoch; /* a record's, from 0 */
	money amount;   /* a pool's or a stake's */
};

enum treasury_reject {
	TREASURY_FINE,
	TREASURY_STALE, /* a tick that is not newer than the validator's latest one */
	/* The state is unchanged, and no gas is paid. */
	TREASURY_NONCE,              /* the account has used it */
	TREASURY_INSUFFICIENT_FUNDS, /* the account cannot pay for the gas that it offers */
	/* The gas is paid, and the rest of the state is unchanged. */
	TREASURY_OUT_OF_GAS, /* the command takes more gas than was offered */
	TREASURY_REVERTED,   /* a part of a batch is refused, and with it the whole batch */
	TREASURY_NOT_OPERATOR,
	TREASURY_PAUSED,
	TREASURY_NO_SESSION, /* the session does not exist, or is in another phase */
	TREASURY_TOO_EARLY,  /* the epoch is not over, or shares may still be claimed */
	TREASURY_STRANGER,   /* not registered */
	TREASURY_TWICE,      /* already registered, recorded, claimed or slashed */
	TREASURY_INNOCENT,   /* a participant to be slashed is no outlier */
	TREASURY_NO_FUNDS,   /* the account doesn't hold the amount */
	TREASURY_OVERFLOW,
};

/* The cells of one replica. */
enum treasury_account { ACCOUNT_BALANCE, ACCOUNT_STAKE, ACCOUNT_NONCE, ACCOUNT_REGISTERED, ACCOUNT_CELLS };
enum treasury_total { TOTAL_PAID_IN, TOTAL_FEES, TOTAL_GAS, TOTAL_REGISTERED, TOTAL_PAUSED, TOTAL_CELLS };
/* The counts of a participant, in an epoch and in a session. Norms are in millionths. */
enum treasury_count {
	COUNT_ACCEPTED,
	COUNT_REJECTED,
	COUNT_NORM,
	COUNT_NORM_SQUARES,
	COUNT_LATENCY_US,
	COUNT_LATENCIES,
	COUNT_UP, /* epochs */
	COUNT_LATE,
	COUNT_STALE,
	COUNTS,
};
/* A session has SESSION_CELLS cells, and then SHARE_CELLS for each participant. */
enum treasury_session { SESSION_CREATED, SESSION_POOL, SESSION_CALCULATED, SESSION_WITHDRAWN, SESSION_CELLS };
enum treasury_share { SHARE_OWED = COUNTS, SHARE_AMOUNT, SHARE_CLAIMED, SHARE_FLAGGED, SHARE_SLASHED, SHARE_CELLS };
/* An epoch has EPOCH_CELLS cells for each training and participant. COUNT_UP and EPOCH_RECORDED are those of training 0. */
enum treasury_epoch { EPOCH_RECORDED = COUNTS, EPOCH_CELLS };

struct treasury_shared; /* treasury.c */

/* A transaction that waits until its account's nonce reaches its own. The list never changes in place, so that an
 * undo record needs only its old head. */
struct treasury_waiting {
	const struct treasury_waiting *next;
	struct command command;
};

/* The participants that have cells, which all replicas of a run share. Unless clients take part without a stake, these are all, and each one's place
 * is its number. Otherwise, place 0 stands for all clients without cells, and never changes. */
struct treasury_roll {
	uint32_t *places; /* by account; NULL: all have cells */
	uint32_t *known;  /* without the operator */
	uint32_t n_places, n_known;
	bool is_sorted;
};

struct treasury {
	struct treasury_shared *shared;
	struct treasury_roll *roll;
	struct epochs epochs;
	struct holdings holdings;
	struct cells totals, accounts;
	struct cells *sessions;  /* by number */
	struct cells *per_epoch; /* by epoch from the beginning; allocated with the first count */
	uint32_t n;              /* participants; the operator's account is number n */
	const struct treasury_settings *settings;
	const struct reward_strategy *strategy;
	money gas_price;
	struct arena *arena;
	const struct treasury_waiting *waiting; /* the latest first */
	uint64_t n_epochs;                      /* of all sessions */
	uint32_t n_trainings;                   /* whose contributions are counted apart; at least 1 */
	/* For strategies in Lua. */
	const struct app_start *given;
	struct cells credits;           /* by epoch and validator, in units of 1 / CREDIT_UNITS */
	struct cells recall;            /* enum treasury_recall */
	struct script_memory *memories; /* by the number of divisions so far */
};

#define CREDIT_UNITS 1e12
enum treasury_recall { RECALL_DIVISIONS, RECALL_DIGEST, RECALL_CELLS };

static inline size_t treasury_place(const struct treasury *treasury, uint32_t who)
{
	return treasury->roll->places == NULL ? who : treasury->roll->places[who];
}

static inline bool treasury_has_account(const struct treasury *treasury, uint32_t who)
{
	return who <= treasury->n && (treasury->roll->places == NULL || treasury->roll->places[who] != 0);
}

/* The k-th of the roll's n_known participants, in ascending order. */
uint32_t treasury_known(const struct treasury *treasury, uint32_t k);

static inline money *treasury_account(const struct treasury *treasury, uint32_t who)
{
	return &treasury->accounts.all[treasury_place(treasury, who) * ACCOUNT_CELLS];
}

static inline money *treasury_share(const struct treasury *treasury, uint64_t session, uint32_t who)
{
	return &treasury->sessions[session].all[SESSION_CELLS + treasury_place(treasury, who) * SHARE_CELLS];
}

/* The first of a participant's cells in an epoch. */
static inline size_t treasury_counts_at(const struct treasury *treasury, uint32_t training, uint32_t who)
{
	return (treasury_place(treasury, who) * treasury->n_trainings + training) * EPOCH_CELLS;
}

/* The gas that the command takes at this replica now. */
money treasury_gas(const struct treasury *treasury, const struct command *command);
/* A participant's contribution to a session: the recorded counts, or the scenario's data. */
struct contribution treasury_contribution(const struct treasury *treasury, uint64_t session, uint32_t who);
/* Does the participant receive shares? It must be registered and have enough stake. */
bool treasury_counts(const struct treasury *treasury, uint32_t who);
/* Is it a member of the session, or a client with a record in it? */
bool treasury_takes_part(const struct treasury *treasury, uint64_t session, uint32_t who);
/* Is the participant's epoch to be recorded in the session? */
bool treasury_has_record(const struct treasury *treasury, uint64_t session, uint64_t epoch, uint32_t who);
/* A participant's share of a session, less the fee for its claim and the stake that it loses, in ether. NaN: the shares are
 * not calculated yet. */
double treasury_session_income(const struct treasury *treasury, uint64_t session, uint32_t who);

/* Functions shared by the files of the treasury. */

/* Creates a block of n cells. Kind and number name it in the digest. */
enum { BLOCK_TOTALS, BLOCK_ACCOUNTS, BLOCK_SESSION, BLOCK_EPOCH, BLOCK_CREDITS, BLOCK_RECALL };
struct cells treasury_cells(struct treasury *treasury, uint64_t kind, uint64_t number, size_t n);
/* Sets cell number i to `value`. */
void treasury_set(struct treasury *treasury, const struct cells *cells, size_t i, money value);
/* The cells of an epoch, counted from the beginning of the run. NULL: the epoch is after the last session. */
const struct cells *treasury_epoch(struct treasury *treasury, uint64_t epoch);
/* Is this kind of command allowed now? While the treasury is paused, most kinds are refused. */
bool treasury_allows(const struct treasury *treasury, enum treasury_command kind);
/* Executes the command after its gas is paid. If it is refused, the caller reverts its changes. */
enum treasury_reject treasury_apply(struct treasury *treasury, const struct command *command);

#endif
