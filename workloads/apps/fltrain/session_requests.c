/* The nodes' requests about a session as a whole: they register, start it, and pause, resume or stop it. */
#include "node_jobs.h"

#include "workloads/outside.h"

void requests_register(struct outside *outside, struct fl_nodes *training, uint32_t node)
{
	if (!fltrain_has(training->shared, node)) {
		return;
	}
	nodes_submit(outside, training, node,
		(struct command){
			.kind = FL_REGISTER, .argument = {.integer = {training->shared->settings->stake, 0}}, .bytes = 8});
}

/* The member that starts the session: the first gateway among the members. If all members have been down or lie, the first
 * one that is up, and an honest one before a liar. NODE_NONE: all members are down. */
static uint32_t starter(const struct outside *outside, const struct fl_nodes *training)
{
	uint32_t other = NODE_NONE;
	for (uint32_t i = 0; i < training->shared->n_validators; i++) {
		uint32_t gateway = outside_gateway(outside, i);
		if (fltrain_has(training->shared, gateway)) {
			return gateway;
		}
		bool better = other == NODE_NONE || (outside_lies(outside, other) && !outside_lies(outside, i));
		other = better && fltrain_has(training->shared, i) && outside_alive(outside, i) ? i : other;
	}
	return other;
}

/* Asks for another phase of the session. Such a request is repeated until the node sees the result, which it never does if the
 * server's messages are lost. Late repetitions are therefore no progress, so that such a run ends as stalled. */
static void request_phase(struct outside *outside, struct fl_nodes *training, uint32_t by, uint16_t kind)
{
	training->requests.n_repeated += training->requests.is_executed;
	training->requests.is_executed = false;
	if (training->requests.n_repeated <= 2 * session_start_epochs(training->shared->settings)) {
		nodes_submit(outside, training, by, (struct command){.kind = kind});
	} else {
		nodes_submit(outside, training, by, (struct command){.kind = FL_INSIST, .argument = {.integer = {kind, 0}}});
	}
}

void requests_see(struct outside *outside, struct fl_nodes *training, uint32_t node, const struct command *command)
{
	training->requests.is_executed |= command->kind >= FL_START && command->kind <= FL_STOP;
	if (command->kind == FL_REGISTER && node == starter(outside, training) &&
		session_of(outside, node)->n_registered == training->shared->n_members) {
		request_phase(outside, training, node, FL_START);
	}
}

void requests_begin(struct outside *outside, struct fl_nodes *training)
{
	const struct fltrain *settings = training->shared->settings;
	const sim_time at[] = {settings->pause_ns, settings->resume_ns, settings->stop_ns};
	for (uint32_t i = 0; i < training->shared->n_validators; i++) {
		if (outside_alive(outside, i)) {
			requests_register(outside, training, i);
		}
	}
	for (int i = 0; i < 3; i++) {
		if (at[i] != SIM_NEVER) {
			outside_timer(outside, &nodes_timers[NODES_TIMER_GOVERN], at[i], 0);
		}
	}
	outside_after(outside, &nodes_timers[NODES_TIMER_START], settings->epoch_ns, 0);
}

/* Is the node's latest registration no longer under way, although no replica has it? */
static bool is_registration_censored(const struct outside *outside, uint32_t node)
{
	for (uint32_t i = 0; i < outside->n_validators; i++) {
		if (session_of(outside, i)->stakes[node] != 0) {
			return false;
		}
	}
	for (transaction_id id = outside->ops->n_commands(outside); id-- > outside->ops->first_command(outside);) {
		const struct command *command = outside->ops->command(outside, id);
		if (command != NULL && command->kind == FL_REGISTER && command->sender == node) {
			return !outside->ops->is_under_way(outside, id);
		}
	}
	return false;
}

/* Only a registered node can start. If a censor keeps the usual one out, the next honest one takes its place. */
static uint32_t registered_starter(const struct outside *outside, const struct fl_nodes *training, uint32_t usual)
{
	const struct session *session = session_of(outside, usual);
	const bool is_left_out = is_registration_censored(outside, usual);
	for (uint32_t i = 0; is_left_out && i < training->shared->n_validators; i++) {
		if (session->stakes[i] != 0 && outside_alive(outside, i) && !outside_lies(outside, i)) {
			return i;
		}
	}
	return usual;
}

bool requests_await_start(const struct outside *outside, const void *state, uint64_t unused)
{
	const struct fl_nodes *training = state;
	bool waits = false;
	for (uint32_t i = 0; i < training->shared->n_validators; i++) {
		waits |= outside_alive(outside, i) && session_of(outside, i)->phase == PHASE_PREPARING;
	}
	return waits && (training->n_settled != training->n_rounds || outside_wants_items(outside));
}

/* With `quorum: auto`, the start waits for every running node as a round does, since the first rounds would lack its data. */
static bool awaits_registration(const struct outside *outside, const struct fltrain_shared *shared, uint32_t by)
{
	const struct fltrain *settings = shared->settings;
	const uint64_t epoch = (uint64_t)(outside_now(outside) / settings->epoch_ns);
	if (!settings->common.has_grace || epoch >= shared->begins + (uint64_t)settings->patience) {
		return false;
	}
	for (uint32_t i = 0; i < shared->n_validators; i++) {
		if (fltrain_has(shared, i) && outside_alive(outside, i) && session_of(outside, by)->stakes[i] == 0) {
			return true;
		}
	}
	return false;
}

void requests_start(struct outside *outside, void *state, uint64_t unused)
{
	struct fl_nodes *training = state;
	if (!requests_await_start(outside, training, 0)) {
		return;
	}
	uint32_t by = starter(outside, training);
	if (by != NODE_NONE && !awaits_registration(outside, training->shared, by)) {
		request_phase(outside, training, registered_starter(outside, training, by), FL_START);
	}
	outside_after(outside, &nodes_timers[NODES_TIMER_START], training->shared->settings->epoch_ns, 0);
}

void requests_control(struct outside *outside, struct fl_nodes *training)
{
	const struct fltrain *settings = training->shared->settings;
	uint32_t owner = session_of(outside, outside_gateway(outside, 0))->owner;
	if (owner == NODE_NONE || !outside_alive(outside, owner)) {
		return;
	}
	enum phase phase = session_of(outside, owner)->phase;
	sim_time now = outside_now(outside);
	bool rests = now >= settings->pause_ns && now < settings->resume_ns;
	if (rests && phase == PHASE_PAUSED) {
		outside_awaits(outside, settings->resume_ns < settings->stop_ns ? settings->resume_ns : settings->stop_ns);
	}
	uint16_t kind = now >= settings->stop_ns && phase < PHASE_COMPLETED ? FL_STOP
		: phase == (rests ? PHASE_TRAINING : PHASE_PAUSED)              ? (rests ? FL_PAUSE : FL_RESUME)
																		: FL_TICK;
	bool again = kind == training->requests.last_kind &&
		now < sim_time_add(training->requests.last_at, settings->epoch_ns);
	if (kind != FL_TICK && !again) {
		training->requests.last_at = now;
		training->requests.last_kind = kind;
		request_phase(outside, training, owner, kind);
	}
}
