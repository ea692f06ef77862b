/* QBFT's entry in the registry: settings, start and dispatch. */
#include "qbft.h"
#include "base/param_refuse.h"

static const struct param params[] = {
	ROUNDS_PARAMS{PARAM(DURATION, "round_timeout", struct qbft_settings, round_timeout_ns), .flags = PARAM_AUTO,
		.no_limit = {"off|unlimited", SIM_NEVER}, .min = SIM_TIMER_MIN, BASE_TIMEOUT, .below = "liveness_bound",
		.help = "timeout of the first round of an instance, after which a validator requests a round change"},
	{PARAM(DURATION, "block_period", struct qbft_settings, block_period_ns), .fallback = "0 s", .unit = "s",
		.help = "shortest time between the starts of two blocks (Besu's blockperiodseconds)"},
	{PARAM(DURATION, "empty_period", struct qbft_settings, empty_period_ns), .no_limit = {"off", SIM_NEVER},
		.min = SIM_TIMER_MIN, .fallback = "off", .unit = "s",
		.help = "time after the start of a block at which an empty block is produced if no request is waiting "
				"(Besu's emptyblockperiodseconds). With `off`, there are no empty blocks"},
	TIMEOUT_GROWTH_PARAM(struct qbft_settings),
	PARAM_END,
};

static struct protocol_patience patience(const void *settings)
{
	sim_time timeout_ns = ((const struct qbft_settings *)settings)->round_timeout_ns;
	return (struct protocol_patience){timeout_ns, timeout_ns, true};
}

static sim_time planned_wait_ns(const void *settings)
{
	return ((const struct qbft_settings *)settings)->block_period_ns;
}

static bool finish(void *settings, const struct shape *shape, const char **param, char error[256])
{
	struct qbft_settings *qbft = settings;
	qbft->rounds.timeout_ns = qbft->round_timeout_ns;
	if (qbft->empty_period_ns < qbft->block_period_ns) {
		return param_refuse("empty_period", param, error, "must be at least `block_period`");
	}
	return rounds_finish(settings, shape, param, error);
}

static void start(struct node *node)
{
	rounds_start(node);
	qbft_of(node)->changes = arena_array(node_arena(node), const struct qbft_change *, node->n_validators);
	qbft_enter_height(node);
}

static void receive(struct node *node, const struct message *message)
{
	static const struct rounds_rules rules = {
		qbft_apply_rules, qbft_enter_height, qbft_resend, qbft_read_justification};
	if (message->kind == QBFT_ROUND_CHANGE) {
		qbft_on_change(node, message);
	} else if (!rounds_receive(node, message, &rules)) {
		assert(!"a kind of message that QBFT does not have");
	}
}

static void timer(struct node *node, unsigned which)
{
	if (which == ROUNDS_TIMER_STATUS) {
		rounds_status_timer(node);
		return;
	}
	if (which == QBFT_TIMER_BLOCK) {
		qbft_on_period(node);
		return;
	}
	node_log(node, "timer expired -> change the round");
	qbft_change_round(node, rounds_of(node)->round + 1);
	qbft_apply_rules(node);
}

/* Everything except timers is on stable storage. */
static void restart(struct node *node)
{
	if (PLANTED(rounds_settings_of(node), VOTE_FORGOTTEN)) {
		rounds_forget(node);
		qbft_enter_height(node);
	}
	rounds_start_status(node, true);
	rounds_send_status(node, NODE_NONE);
	if (rounds_of(node)->begun) {
		qbft_restart_timer(node);
	} else {
		qbft_await_period(node);
	}
	qbft_apply_rules(node);
}

static bool step(struct node *node, enum protocol_step step, const struct protocol_step_argument *argument)
{
	if (step == STEP_CAMPAIGN && rounds_of(node)->begun) {
		timer(node, QBFT_TIMER_ROUND);
		return true;
	}
	return step == STEP_PROPOSE && qbft_propose_now(node);
}

static struct protocol_theory theory(const void *settings, uint32_t n_validators, uint32_t n_faulty)
{
	const struct qbft_settings *qbft = settings;
	return (struct protocol_theory){.source = "Moniz, arXiv:2002.03613",
		.departs = qbft->rounds.power.n > 0,
		.messages = (n_validators - 1) * (1 + 2.0 * n_validators),
		.steps = {THEORY_PROPOSAL, THEORY_TO_ALL, THEORY_TO_ALL_SKIPS},
		.all_reply = true,
		.paced = qbft->block_period_ns > 0};
}

const struct protocol protocol_qbft = {
	.plugin = {PLUGIN("qbft", params, struct qbft_settings),
		.summary = "QBFT, the Istanbul BFT consensus algorithm (Moniz, arXiv 2002.03613)", .finish = finish,
		.facts = "promises totality, adds retransmission, allows replays"},
	ROUNDS_PROTOCOL,
	.state_size = sizeof(struct qbft),
	.message_names = qbft_message_names,
	.messages = qbft_messages,
	.words = &qbft_words,
	.patience = patience,
	.planned_wait_ns = planned_wait_ns,
	.slotted = true,
	.start = start,
	.receive = receive,
	.timer = timer,
	.restart = restart,
	.step = step,
	.forgery = &qbft_forgery,
	.theory = theory,
};
