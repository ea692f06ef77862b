/* `jobs`: workers do computing jobs for requesters. Validators rate the results, and pay and reputation follow from
 * the ratings. An item is a job, and its value the rating: validators' ratings are ordered, scored and aggregated
 * like all predictions (workloads/application.h). The other parts:
 *
 *   contract_state.c         replicated state: accounts, jobs, escrow and reputation
 *   contract_rules.c         its rules, with their reasons for rejection
 *   contract_verification.c  its rules for results that are verified instead of rated
 *   machines.c               workers' machines, and what jobs need
 *   market_participants.c    outside the replicas: requesters, workers and the operator
 *   ratings.c                validators' ratings of results
 *   offchain_verification.c  right and wrong results, and their verification
 *   worker_profit.c          effort and profit, and workers that choose whether to work
 *   market_reorgs.c          retries after a reorganisation of the chain
 *   event_indexer.c          clients that follow the contract's events
 *   jobs.c                   the plugin, its KPIs and tables */
#ifndef WORKLOADS_JOBS_JOBS_H
#define WORKLOADS_JOBS_JOBS_H

#include "items/agents.h"

#include "workloads/holdings.h"
#include "workloads/replicated_time.h"

#define REPUTATION_MAX 1000
#define REPUTATION_FIRST 500
#define CAPABILITIES_MAX 16
#define RATING_PASSES 40 /* the lowest rating of a job that is paid */

enum jobs_market : int { MARKET_ASSIGN, MARKET_CLAIM };

/* Processors, memory and graphics memory, the last two in GiB. */
#define MACHINE_PARTS 3

/* How a requester learns whether a result is right. */
enum jobs_verify : int { VERIFY_RATING, VERIFY_COPIES, VERIFY_SPOT_CHECK, VERIFY_CHALLENGE };

enum jobs_lazy : int { LAZY_GUESS, LAZY_COPY, LAZY_AGREE };

struct jobs {
	struct workload_common common;
	int64_t workers, requesters, capabilities, capable;
	enum jobs_market market;
	money price, stake, registration_fee;
	int64_t minimum, due, patience, grace; /* minimum is a reputation, the others are epochs */
	double quality, concentration, variation, rating_sd, speed_sigma;
	sim_time work_ns, epoch_ns, pause_ns[2];
	double slash;
	int64_t unverify; /* reputation below which the operator withdraws the verification; 0: never */
	/* Rules that some deployed contracts lack. */
	bool rate_once, pay_by_quality, hold_deadlines, refunds, rate_others;
	int64_t observers, chunk;
	sim_time poll_ns, request_ns, outage_ns[2];
	enum jobs_verify verify;
	int64_t copies, spares, window; /* window: in epochs */
	double checks;                  /* share of the results that are recomputed */
	money check_price;              /* for a recomputation */
	double lazy, errors;            /* shares of workers, and of computed results */
	enum jobs_lazy lazy_by;
	int64_t answers;                /* possible results of a job */
	double plausible;               /* the quality that a wrong result seems to have */
	bool sealed;                    /* workers cannot read the others' results */
	/* By part: one number for each kind of machine or job, which are equally frequent. Without `needs`, capabilities are
	 * numbered. */
	struct number_list machines[MACHINE_PARTS], needs[MACHINE_PARTS];
	bool restake;    /* a slashed worker fills up its stake at once */
	bool reputation; /* a worker's past decides which jobs it gets */
};

/* The most workers that do the same job. Job number j of the contract is a copy of the item j / jobs_copies. The last
 * `spares` copies are created only if the others have no majority. */
static inline uint32_t jobs_copies(const struct jobs *settings)
{
	return settings->verify == VERIFY_COPIES ? (uint32_t)(settings->copies + settings->spares) : 1;
}

/* Digests of an item's data, and of a possible result. Number 0 is the right one. */
uint64_t jobs_asset(uint64_t seed, uint64_t item);
uint64_t jobs_answer(uint64_t asset, uint32_t number);

/* The first three are those of all items (enum items_command). `identity` is the sender's account (for a rating: the
 * validator). `subject` is a job, or an account from JOBS_REGISTER to JOBS_UNVERIFY. */
enum jobs_command {
	JOBS_RATE = ITEMS_PREDICTION,
	JOBS_TICK = ITEMS_PROPOSAL + 1, /* workloads/replicated_time.h */
	JOBS_REGISTER, /* the sender's own account; argument: its capabilities, a bit each; its validator is the gateway */
	JOBS_VERIFY,
	JOBS_UNVERIFY,
	JOBS_CREATE, /* body: a struct job_terms */
	JOBS_ASSIGN, /* argument: the worker's account */
	JOBS_CLAIM,
	JOBS_SUBMIT,
	JOBS_FINALISE, /* the worker takes its pay */
	JOBS_CANCEL,
	JOBS_EXPIRE,
	JOBS_REFUND, /* the requester takes its escrow back */
	JOBS_SLASH,
	JOBS_PAUSE,
	JOBS_RESUME,
	/* If results are verified instead of rated: */
	JOBS_JUDGE,     /* the requester ends the verification of a result */
	JOBS_CHALLENGE, /* the requester wants a result checked, or a validator disputes it; `identity`: its number */
	JOBS_CHECK,     /* by a validator; argument: the result that it has computed */
	JOBS_COMMANDS,
};

struct job_terms {
	money escrow;
	uint64_t deadline;   /* the last epoch in which its result is taken */
	uint32_t minimum;    /* reputation */
	uint32_t capability; /* its number */
	uint64_t asset;      /* digest of its data */
	int64_t needs;       /* if machines are given, instead of `capability` */
};

/* The first five are those of all items (enum items_reject). */
enum jobs_reject {
	JOBS_FINE = ITEMS_COUNTED,
	JOBS_STALE = ITEMS_NOT_FINITE + 1, /* a tick that says nothing new */
	JOBS_PAUSED,
	JOBS_NOT_OPERATOR,
	JOBS_NOT_YOURS, /* the job is another account's */
	JOBS_TWICE,     /* registered, verified, created, slashed, paused before */
	JOBS_STRANGER,  /* not registered */
	JOBS_NO_JOB,
	JOBS_WRONG_STATE, /* the command does not fit the job's state */
	JOBS_AMOUNT,      /* the amount is not positive */
	JOBS_OVERFLOW,
	JOBS_UNVERIFIED,
	JOBS_INCAPABLE,
	JOBS_LOW_REPUTATION,
	JOBS_UNRELIABLE, /* more than 5 jobs finished, and more than 30 % of them failed */
	JOBS_TOO_LATE,   /* its deadline has passed */
	JOBS_TOO_EARLY,  /* its deadline has not passed */
	JOBS_OWN,        /* the validator's own worker's result, or the requester's own job */
	JOBS_NOTHING,    /* no money is due to the sender */
	JOBS_INNOCENT,   /* no job expired with it, and no result was found wrong */
	JOBS_COPY,       /* the worker does another copy of the job */
	JOBS_REJECTS,
};

enum jobs_event {
	EVENT_REGISTERED, /* account; validator, capabilities */
	EVENT_VERIFIED,   /* account */
	EVENT_UNVERIFIED,
	EVENT_CREATED,   /* job; requester, deadline */
	EVENT_ASSIGNED,  /* job; worker, 1: it has claimed it */
	EVENT_SUBMITTED, /* job; worker */
	EVENT_COMPLETED, /* job; worker, rating */
	EVENT_FAILED,    /* the same; a rating of -1: there was none */
	EVENT_PAID,      /* job; account, gwei */
	EVENT_REFUNDED,  /* the same */
	EVENT_CANCELLED, /* job */
	EVENT_EXPIRED,   /* job; worker, or -1 */
	EVENT_SLASHED,   /* account; job, gwei */
	EVENT_PAUSED,
	EVENT_RESUMED,
	EVENT_RATED_AGAIN, /* job; worker, rating */
	EVENT_REPUTATION,  /* account; reputation before and after; the preceding event is the reason */
	EVENT_CHALLENGED,  /* job; requester or validator, gwei deposited */
	EVENT_CHECKED,     /* job; validator, gwei that it receives */
	EVENT_RETURNED,    /* job; validator that challenged it, gwei */
	JOBS_EVENTS,
};

/* The largest number of events of one command. */
#define EVENTS_MOST 3

enum job_state {
	JOB_NONE,
	JOB_CREATED,
	JOB_ASSIGNED,
	JOB_SUBMITTED,
	JOB_COMPLETED,
	JOB_FAILED,
	JOB_CANCELLED,
	JOB_EXPIRED,
	JOB_CHALLENGED, /* submitted, and validators recompute its result */
	JOB_STATES,
};

/* Cells of an account and of a job. References to accounts are stored as number + 1; 0: none. */
enum account_cell {
	WORKER_HOME, /* the validator through which it registered */
	WORKER_VERIFIED,
	WORKER_CAPABILITIES,
	WORKER_REPUTATION,
	WORKER_FINISHED, /* jobs, failed ones included */
	WORKER_FAILED,
	WORKER_STAKE,
	WORKER_EARNED,
	WORKER_SPENT, /* on fees and for what was slashed */
	WORKER_CELLS,
};

enum job_cell {
	JOB_STATE,
	JOB_REQUESTER,
	JOB_WORKER,
	JOB_ESCROW, /* what is still held */
	JOB_DEADLINE,
	JOB_MINIMUM,
	JOB_CAPABILITY,
	JOB_SLASHED, /* the stake that its worker has lost, plus 1; 0: none yet */
	JOB_CELLS,
};

/* Of a job whose result is verified instead of rated. */
enum result_cell {
	RESULT_ASSET,
	RESULT_DIGEST,
	RESULT_SINCE,      /* the epoch of its submission */
	RESULT_DEPOSIT,    /* part of the job's escrow that the challenger has paid */
	RESULT_CHALLENGER, /* its number + 1 */
	RESULT_WRONG,      /* 1: it was found wrong */
	RESULT_CELLS,
};

/* TOTAL_HELD is the sum of all stakes and escrows. It follows each change of their cells, and no rule sets it. */
enum jobs_total { TOTAL_IN, TOTAL_OUT, TOTAL_FEES, TOTAL_HALTED, TOTAL_HELD, JOBS_TOTALS };

/* What the replicas of a run share. */
struct jobs_shared {
	struct application items; /* first */
	const struct jobs *settings;
	uint32_t n_validators;
	struct changes changes;
	struct app_event events[EVENTS_MOST]; /* of the command executed last */
};

/* Accounts, jobs or results, in blocks that are allocated on first use. */
struct records {
	struct cells **blocks;
	size_t n, capacity; /* blocks */
	size_t n_cells;     /* of one record */
	uint64_t name;      /* of these records' cells in the digest */
};

struct jobs_replica {
	struct application_replica items; /* first */
	struct jobs_shared *shared;
	struct epochs epochs;
	struct holdings holdings;
	struct cells totals;
	struct records accounts, jobs, results;
};

struct jobs_undo {
	struct items_undo items;
	struct epochs_undo epochs;
	struct holdings_undo holdings;
	bool rated;
};

/* The operator's account. Lower numbers are the workers' first accounts and the requesters', higher ones the
 * workers' later accounts. */
static inline uint32_t jobs_operator(const struct jobs *settings)
{
	return (uint32_t)(settings->workers + settings->requesters);
}

/* The account's or job's cells; NULL: it does not exist. */
const money *jobs_account(const struct jobs_replica *replica, uint64_t account);
const money *jobs_job(const struct jobs_replica *replica, uint64_t job);
/* The cells of a result that is verified; NULL: there is none. */
const money *jobs_result(const struct jobs_replica *replica, uint64_t job);
/* Has a validator disputed the result, so that all validators' ratings decide? */
bool jobs_is_disputed(const struct jobs_replica *replica, uint64_t job);
/* Compares the results of a job's copies. COPIES_OPEN: a copy may still get a result. COPIES_DIFFER: there is no majority,
 * and another copy can be created. COPIES_COMPARED: each copy can be judged. */
enum copies { COPIES_OPEN, COPIES_DIFFER, COPIES_COMPARED };
enum copies jobs_compare(const struct jobs_replica *replica, uint64_t job);
/* Does its worker deserve to lose a part of its stake? */
bool jobs_is_guilty(const struct jobs_replica *replica, uint64_t job);
/* Do its reputation or its failures keep the account from all jobs? */
static inline bool jobs_is_barred(const struct jobs *settings, const money *account)
{
	return settings->reputation &&
		(account[WORKER_REPUTATION] < settings->minimum ||
			(account[WORKER_FINISHED] > 5 && 10 * account[WORKER_FAILED] > 3 * account[WORKER_FINISHED]));
}

/* May the account take the job? */
enum jobs_reject jobs_eligible(const struct jobs_replica *replica, uint64_t account, uint64_t job);
/* The account that a finished job's escrow goes to, as a cell stores it; 0: undecided. */
money jobs_beneficiary(const struct jobs *settings, const money *job);
/* The change of a reputation by a rating. */
int jobs_reputation_change(int rating);

/* machines.c: draws the machine of a worker, or the needs of a job, as one number. */
int64_t machines_draw(const struct number_list lists[MACHINE_PARTS], struct random_stream *stream);
int64_t machines_draw_needs(const struct number_list lists[MACHINE_PARTS], struct random_stream *stream);
bool machines_suit(int64_t machine, int64_t needs);
bool machines_are_given(const struct jobs *settings);
bool machines_finish(const struct jobs *settings, const char **param, char error[256]);

/* contract_state.c */
void jobs_start(const void *settings, void *shared, const struct app_start *start);
void jobs_begin(void *shared, void *replica, struct arena *arena);
void jobs_execute(
	void *replica, const struct command *command, struct log_place place, struct effect *effect, void *undo);
void jobs_undo(void *replica, const struct command *command, const void *undo);
uint64_t jobs_digest(const void *replica);
uint32_t jobs_contributions(const struct command *command, const struct effect *effect, struct app_contribution *out);
extern const struct command_kind jobs_commands[];
extern const char *const jobs_rejects[];
extern const char *const jobs_events[];
extern const struct app_check jobs_checks[];

#endif
