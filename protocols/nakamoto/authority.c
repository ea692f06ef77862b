/* Proof of authority: validators make blocks in turn, as in Parity's Aura and Ethereum's Clique (EIP-225, 2017).
 *
 * Time is divided into slots of `interval`. Slot s belongs to validator s mod n, which extends its chain by one
 * block, full or empty. If the validator is down, its slot stays empty. The longest chain wins, as with `nakamoto`,
 * which shares the code for blocks and branches. Of two equally long chains, the one whose last block has the
 * smaller id wins, so that no random choice decides.
 *
 * Departures from both: validators make no blocks out of turn, and do not vote on membership. A block is settled
 * when more than half of the validators have made it or built on it, however many blocks each of them made: one of
 * these validators is honest. */
#include "nakamoto.h"
#include "base/param_refuse.h"

static const struct param params[] = {
	PLANTED_PARAM(struct nakamoto_settings){PARAM(DURATION, "interval", struct nakamoto_settings, interval_ns),
		RANGE(SIM_TIMER_MIN, 1e15), .fallback = "5 s", .unit = "s", .below = "liveness_bound",
		.help = "time between blocks; validators take turns to produce them"},
	{PARAM(INT, "confirmations", struct nakamoto_settings, confirmations), .flags = PARAM_AUTO, RANGE(1, 1e6),
		.fallback = "auto", .unit = "validators",
		.help = "number of distinct validators that must have produced a block or built on it before the block is "
				"executed and its clients are answered. `auto` means more than half of the validators"},
	NAKAMOTO_PARAM_BATCH,
	NAKAMOTO_PARAM_BLOCK_SIZE,
	PARAM_END,
};

static bool finish(void *of, const struct shape *shape, const char **param, char error[256])
{
	struct nakamoto_settings *settings = of;
	if (settings->confirmations == PARAM_AUTO_VALUE) {
		settings->confirmations = shape->n_validators / 2 + 1;
	}
	if (settings->confirmations > shape->n_validators) {
		return param_refuse("confirmations", param, error, "must be at most the number of validators, %u, got %lld",
			shape->n_validators, (long long)settings->confirmations);
	}
	settings->by_miners = true;
	settings->rule = NAKAMOTO_LONGEST_BY_ID;
	return true;
}

/* Sets the timer for the validator's next slot, by its own clock. */
static void wait_for_turn(struct node *node)
{
	sim_time slot_ns = nakamoto_settings_of(node)->interval_ns;
	uint64_t n = node->n_validators, slot = (uint64_t)(node_now(node) / slot_ns) + 1;
	slot += (node->id + n - slot % n) % n;
	if (slot < (uint64_t)(SIM_NEVER / slot_ns)) {
		node_timer_set(node, NAKAMOTO_TIMER_BLOCK, (sim_time)slot * slot_ns);
	}
}

static void start(struct node *node)
{
	nakamoto_store_start(node);
	wait_for_turn(node);
}

static void timer(struct node *node, unsigned which)
{
	nakamoto_find(node);
	wait_for_turn(node);
}

/* The next slot, and one for each further confirmation. */
static sim_time planned_wait_ns(const void *of)
{
	const struct nakamoto_settings *settings = of;
	double ns = (double)settings->interval_ns * (double)settings->confirmations;
	return ns < 9e18 ? (sim_time)ns : SIM_NEVER;
}

static const struct timer_kind timers[] = {{"its turn", "protocol.interval"}, {NULL, NULL}};
static const struct protocol_words words = {.instance = "height", .timers = timers};

static struct protocol_traits traits(const void *settings)
{
	const struct nakamoto_settings *chain = settings;
	return (struct protocol_traits){.batch = chain->batch, .takes_turns = true};
}

const struct protocol protocol_authority = {
	.plugin = {PLUGIN("authority", params, struct nakamoto_settings),
		.summary = "proof of authority: validators produce blocks in turn, and the longest chain wins (Aura, Clique)",
		.finish = finish, .facts = "adds retransmission"},
	NAKAMOTO_PROTOCOL,
	.words = &words,
	.planned_wait_ns = planned_wait_ns,
	.slotted = true,
	.start = start,
	.timer = timer,
	.restart = wait_for_turn,
	.traits = traits,
};
