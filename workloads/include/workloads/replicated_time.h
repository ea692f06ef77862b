/* Replicated time, for deadlines, timeouts and locks in an application's rules.
 *
 * Replicas execute a command at different moments but must reach the same state. They can therefore neither read a
 * clock nor trust a leader's. Instead they agree on the number of the current *epoch*. Each validator's gateway submits
 * a tick for the next epoch every `epoch`. The next epoch begins with the tick of the (floor((n-1)/3)+1)-th distinct
 * validator, in the order of the log. At least one of these validators is honest.
 *
 * Up to floor((n-1)/3) liars can neither put the epoch ahead of real time nor stop it: it advances once in every
 * `epoch` in which ticks are ordered, even if liars send none. While nothing can be ordered the epoch stands still, so
 * that no deadline passes in that time.
 *
 * A tick for a later epoch also counts for all epochs before it. A replica that lacks some ticks, under a protocol
 * without an order, can therefore catch up. The current epoch is the (floor((n-1)/3)+1)-th largest number in `ticked`,
 * so that only `ticked` is part of digests and undo records. It takes 8 bytes for each validator and replica. */
#ifndef WORKLOADS_REPLICATED_TIME_H
#define WORKLOADS_REPLICATED_TIME_H

#include "workloads/app.h"

#pragma GCC visibility push(default)

/* The replicated half: a member of an application's replica. */
struct epochs {
	uint64_t now;                   /* the current epoch; 0 at first */
	uint64_t digest;                /* to add to the replica's digest */
	uint64_t *ticked;               /* by validator: the latest epoch that it has sent a tick for */
	uint32_t n_validators, n_ahead; /* n_ahead: validators with a tick for a later epoch than `now` */
};

/* The undo record of a tick: a member of the application's undo record. */
struct epochs_undo {
	uint64_t ticked;
};

void epochs_begin(struct epochs *epochs, uint32_t n_validators, struct arena *arena);
/* Executes its sender's tick for the epoch argument.integer[0]. False: the tick is not newer than the validator's
 * latest one, and is to be rejected. `now` may have advanced. `undo` may be NULL. O(1), and O(n) if the epoch
 * advances. */
bool epochs_tick(struct epochs *epochs, const struct command *tick, struct epochs_undo *undo);
/* The exact inverse of epochs_tick, also for a rejected tick. O(n). */
void epochs_take_back(struct epochs *epochs, const struct command *tick, const struct epochs_undo *undo);

/* A gateway's latest tick. */
struct epoch_asked {
	uint64_t epoch;
	uint32_t waited;  /* epochs since */
	uint32_t crashes; /* since the first tick for it */
	bool down;
	bool rests; /* the application needs no tick of this gateway at present */
};

/* The state of the gateways, which send the ticks: a member of the application's outside half. */
struct epoch_gateways {
	sim_time epoch_ns;
	uint64_t what; /* the value of `what` for which the application's `happens` calls epochs_happen */
	uint16_t kind; /* the kind of the tick among the application's commands; needs COMMAND_RECURS */
	const struct epochs *(*of)(const void *replica);
	struct epoch_asked *asked;     /* by validator; allocated by epochs_open */
	const struct app_timer *timer; /* calls epochs_happen, in place of `happens`; NULL: `what` is used */
};

/* Call this from `open`: the first ticks follow one epoch later. */
void epochs_open(struct outside *outside, struct epoch_gateways *gateways);
/* Call this when the timer expires: each gateway that is up submits a tick for the epoch after that of its own
 * validator. The next ticks follow one epoch later.
 *
 * If the epoch has not come by then, the gateway's tick is still on its way. It is repeated only after 2, 4, 8, ...
 * epochs, and after the first, second, fourth, ... crash of its validator, so that ticks alone cannot overload the
 * validators. */
void epochs_happen(struct outside *outside, const struct epoch_gateways *gateways);

#define EPOCH_PARAM(settings_, member_) \
	{ \
		PARAM(DURATION, "epoch", settings_, member_), RANGE((double)SIM_MS, (double)SIM_NEVER / 2), \
			.fallback = "1 s", .unit = "s", \
			.help = "length of an epoch, which is one tick of the clock that validators advance through the " \
					"replicated log" \
	}

#pragma GCC visibility pop

#endif
