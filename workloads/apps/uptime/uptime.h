/* `uptime`: validators monitor websites, vote on which are up, and are paid for it. An item is a check of a website;
 * its predictions are ordered, scored and aggregated as usual (workloads/application.h). The other parts:
 * registration and payment (uptime_contract.c), simulated websites and the validators' gateways (websites_and_gateways.c),
 * recorded observations (csv_observations.c), the plugin with its KPIs (uptime.c). */
#ifndef WORKLOADS_UPTIME_UPTIME_H
#define WORKLOADS_UPTIME_UPTIME_H

#include "items/agents.h"

#include "workloads/holdings.h"
#include "workloads/workload.h"

#define BATCH_MAX 64

struct uptime {
	struct workload_common common;
	int64_t websites, batch;
	sim_time interval_ns, up_ns, down_ns, lifetime_ns, claim_ns;
	struct name_list profiles; /* by validator, repeated cyclically */
	double wrong_status;
	money fund, price;
	bool weighted, top_up;
	const struct csv_table *data; /* NULL: simulated websites */
	struct name_list regions;     /* of the websites, in turn; none: latencies follow from `profiles` */
};

/* The first three are those of all items (enum items_command). */
enum uptime_command {
	UPTIME_TICK = ITEMS_PREDICTION,    /* a status (1: up) and the claimed latency, ms */
	UPTIME_TICKS = ITEMS_PROPOSAL + 1, /* a batch; body: n_body ticks of the sender */
	UPTIME_CREATE,                     /* subject: the website; amount: its first funds */
	UPTIME_FUND,
	UPTIME_DELETE,   /* refunds the balance to the owner */
	UPTIME_REGISTER, /* the sender's validator */
	UPTIME_CLAIM,    /* pays out the validator's earnings */
};

/* The first five are those of all items. A tick may count for the quorum and still have a reject code. */
enum uptime_reject {
	UPTIME_LOW_SCORE = ITEMS_NOT_FINITE + 1, /* counted, but neither weighed nor paid */
	UPTIME_OUT_OF_FUNDS,                     /* counted, but the website cannot pay for it */
	UPTIME_NO_WEBSITE,
	UPTIME_UNREGISTERED,
	UPTIME_EXISTS,
	UPTIME_NOT_OWNER,
	UPTIME_AMOUNT, /* the amount is not positive */
	UPTIME_OVERFLOW,
	UPTIME_NOTHING, /* to claim */
};

enum uptime_event {
	UPTIME_CREATED,
	UPTIME_FUNDED,
	UPTIME_DELETED,
	UPTIME_REGISTERED,
	UPTIME_PAID,
	UPTIME_UNPAID,
	UPTIME_CLAIMED,
};

extern const struct command_kind uptime_commands[];
extern const char *const uptime_rejects[];
extern const char *const uptime_events[];
extern const struct app_check uptime_checks[];

/* An amount in a command's argument: its lower and upper half. */
static inline void uptime_set_amount(struct command *command, money amount)
{
	command->argument.integer[0] = (int64_t)(uint64_t)amount;
	command->argument.integer[1] = (int64_t)(amount >> 64);
}

static inline money uptime_amount(const struct command *command)
{
	return (money)command->argument.integer[1] * ((money)1 << 64) + (uint64_t)command->argument.integer[0];
}

/* A check from recorded data: `n` entries of `rows` from `first` on. */
struct recorded_check {
	uint64_t round;
	uint32_t website;
	uint32_t first, n;
};

/* Recorded observations, by check. */
struct recorded {
	uint32_t n_checks;
	const struct recorded_check *checks; /* by round, then website */
	const uint32_t *rows;                /* row numbers of the table, by check, then validator */
};

enum recorded_column { DATA_WEBSITE, DATA_VALIDATOR, DATA_TIME, DATA_STATUS, DATA_LATENCY, DATA_COLUMNS };

/* Finds the columns and checks their values. */
bool recorded_check_columns(struct uptime *uptime, uint32_t n_validators, char error[256]);
/* NULL: there is no data. */
const struct recorded *recorded_read(const struct uptime *uptime, struct arena *arena);
/* The validator's recorded status and latency (ms) in a check; false: none. */
bool recorded_tick(const struct uptime *uptime, const struct recorded *recorded, const struct recorded_check *check,
	uint32_t validator, double *status, double *latency_ms);

/* What the replicas of a run share. */
struct uptime_shared {
	struct application items; /* first */
	const struct uptime *settings;
	const struct recorded *recorded;
	uint32_t n_validators;
	struct changes changes;
	/* Effects of the ticks in the batch executed last. */
	struct effect effects[BATCH_MAX];
	struct app_event events[BATCH_MAX];
	struct closing_view *closings[BATCH_MAX]; /* closings in that batch; allocated on first use */
	/* Cache of the latest ticks' results, shared by all replicas. */
	struct tick_result *tick_result;
	struct settlement *settlement; /* cache of the latest payment, for replicas in the same state */
	size_t first_validator;        /* its first cell */
};

/* The website that an item is a check of. */
uint32_t uptime_website(const struct uptime_shared *shared, uint64_t item);

struct uptime_replica {
	struct application_replica items; /* first */
	struct uptime_shared *shared;
	struct holdings holdings;
	struct cells cells;       /* all state besides the items: uptime_contract.c */
	bool undoable;            /* the current command may be undone */
	struct items_undo *ticks; /* undo records of ticks */
	size_t n_ticks, ticks_capacity;
};

struct uptime_undo_record {
	struct holdings_undo holdings;
	size_t n_ticks; /* their number before the command */
};

/* The replica's state, for reading from outside. */
bool uptime_registered(const struct uptime_replica *replica, uint32_t validator);
bool uptime_exists(const struct uptime_replica *replica, uint32_t website);
money uptime_balance(const struct uptime_replica *replica, uint32_t website);
/* The validator's payments, claimed or not. */
money uptime_earned(const struct uptime_replica *replica, uint32_t validator);
/* The validator's unclaimed earnings, and what all validators have claimed. */
money uptime_due(const struct uptime_replica *replica, uint32_t validator);
money uptime_claimed(const struct uptime_replica *replica);
/* The remainders of rounded shares, which nobody gets. */
money uptime_left_over(const struct uptime_replica *replica);

/* uptime_contract.c: replicated state. */
void uptime_start(const void *settings, void *shared, const struct app_start *start);
void uptime_begin(void *shared, void *replica, struct arena *arena);
void uptime_execute(
	void *replica, const struct command *command, struct log_place place, struct effect *effect, void *undo);
uint32_t uptime_contributions(const struct command *command, const struct effect *effect, struct app_contribution *out);
void uptime_undo(void *replica, const struct command *command, const void *undo);
uint64_t uptime_digest(const void *replica);

/* websites_and_gateways.c: outside the replicas. */
struct site;

/* Results of a website's checks. */
struct site_counts {
	int64_t checks, decided, up, wrong, unpaid;
};

/* Tables of its own, behind those of all items. */
enum { UPTIME_SITES = ITEMS_N_TABLES, UPTIME_SENT, UPTIME_FOREST };

struct uptime_outside {
	struct items_outside items; /* first */
	const struct uptime *settings;
	struct site *sites;
	struct command *deferred;      /* ticks to retry after a reorganisation, or after the set-up */
	transaction_id *registrations; /* by validator: the latest one */
	size_t n_deferred, deferred_capacity;
	struct command *pending;    /* by validator, BATCH_MAX each: ticks of the current batch */
	uint32_t *n_pending;        /* how many */
	struct site_counts *counts; /* by website */
	double *truths;             /* by item */
	double *latencies_ms;       /* by validator: to the website that is being checked */
	size_t truths_capacity;
	/* For KPIs, once the run is over. */
	uint64_t n_known, n_wrong; /* decided checks whose truth is known */
	uint64_t n_accepted, n_rejected;
	double paid; /* ether */
};

bool uptime_open(struct outside *outside, void *state, char error[256]);
extern const struct app_timer uptime_timers[];
void uptime_executed(struct outside *outside, void *state, uint32_t node, const struct command *command,
	struct log_place place, const struct effect *effect);
void uptime_changed(struct outside *outside, void *state, uint32_t node);
void uptime_happen(struct outside *outside, void *state, uint64_t index, struct item *item);
double uptime_say(
	const void *settings, struct random_stream *stream, uint32_t validator, const struct item *item, double *row);

/* A validator's network latency, ms. */
struct profile {
	const char *name;
	double mean_ms, sd_ms;
};

extern const struct profile uptime_profiles[]; /* end with a NULL name */
/* NULL: no profile has this name. */
const struct profile *uptime_profile_named(const char *name);

#endif
