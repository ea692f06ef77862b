/* See sampled_clients.h. */
#include "sampled_clients.h"
#include "kpi_value.h"
#include "parallel_sessions.h"

#include "base/param_refuse.h"
#include "base/sort_order.h"
#include "sim/delay.h"
#include "sim/real.h"
#include "workloads/rule_calls.h"

#include <inttypes.h>
#include <stdlib.h>

#define COHORT_STREAM (UINT64_C(1) << 48)  /* plus the round; data.c has the low numbers of RANDOM_SHARDS */
#define DROPOUT_STREAM (UINT64_C(2) << 48) /* plus the client */
#define DELAY_STREAM (UINT64_C(3) << 48)   /* plus the client */

bool sampling_finish(struct fltrain *settings, const char **param, char error[256])
{
	settings->answers.may_fail = settings->answers.dropout > 0 || delay_p999_ns(&settings->answers.time) > 0;
	if (settings->cohort > settings->population) {
		return param_refuse("cohort", param, error,
			"must be at most the `population` of %" PRId64 " clients, got %" PRId64, settings->population,
			settings->cohort);
	}
	if (settings->common.quorum != PARAM_AUTO_VALUE) { /* `n` would mean the validators */
		return param_refuse("quorum", param, error,
			"cannot be used with `population`: remove it, so that a round waits for its whole cohort, or write `quorum_share`");
	}
	if (settings->sessions > 1 || settings->plan.members.n > 0) {
		return param_refuse(settings->sessions > 1 ? "sessions" : "plan.members", param, error,
			"cannot be used with `population`, whose clients all train one model: remove one of the two keys");
	}
	return true;
}

void sampling_start(struct fltrain_shared *shared)
{
	shared->n_trainers = (uint32_t)shared->settings->population;
	shared->n_seats = (uint32_t)shared->settings->cohort;
	assert(shared->n_seats <= shared->n_trainers);
	shared->is_drawn = arena_array(shared->arena, bool, shared->n_trainers);
	shared->stakes = (struct stakes){.n_validators = shared->n_trainers}; /* each client has the stake 1 */
}

/* Floyd's algorithm: each step admits one more client, which is taken if the drawn one is in the cohort already. */
const uint32_t *cohort_draw(struct fltrain_shared *shared, uint32_t round)
{
	if (!fltrain_samples(shared)) {
		return NULL;
	}
	uint32_t *cohort = arena_array(shared->arena, uint32_t, shared->n_seats);
	struct random_stream stream = random_stream_make(shared->seed, RANDOM_SHARDS, COHORT_STREAM + round);
	for (uint32_t i = 0; i < shared->n_seats; i++) {
		const uint32_t newest = shared->n_trainers - shared->n_seats + i;
		const uint32_t drawn = (uint32_t)random_below(&stream, newest + 1);
		cohort[i] = shared->is_drawn[drawn] ? newest : drawn;
		shared->is_drawn[cohort[i]] = true;
	}
	for (uint32_t i = 0; i < shared->n_seats; i++) {
		shared->is_drawn[cohort[i]] = false;
	}
	sort_stable(cohort, shared->n_seats, sizeof(*cohort), order_indices);
	return cohort;
}

uint32_t seat_of(const struct fltrain_shared *shared, const struct version *version, uint32_t trainer)
{
	if (version->cohort == NULL) {
		return trainer;
	}
	const uint32_t *at = bsearch(&trainer, version->cohort, shared->n_seats, sizeof(*at), order_indices);
	return at == NULL ? NODE_NONE : (uint32_t)(at - version->cohort);
}

struct sampled_clients *sampled_clients_create(const struct fltrain_shared *shared)
{
	if (!fltrain_samples(shared)) {
		return NULL;
	}
	struct sampled_clients *clients = arena_new(shared->arena, struct sampled_clients);
	clients->relay = NODE_NONE;
	if (shared->settings->worker_momentum > 0 || shared->settings->compression == COMPRESSION_TOP) {
		clients->workers = arena_array(shared->arena, struct worker *, shared->n_trainers);
	}
	return clients;
}

struct worker *worker_at(struct fl_nodes *training, const struct version *version, uint32_t seat)
{
	if (training->clients == NULL || training->clients->workers == NULL) {
		return &training->nodes[seat].worker;
	}
	struct worker **worker = &training->clients->workers[trainer_at(version, seat)];
	if (*worker == NULL) {
		*worker = arena_new(training->shared->arena, struct worker);
		worker_begin(*worker, training->shared, training->shared->arena);
	}
	return *worker;
}

bool trainer_attacks(const struct outside *outside, const struct fl_nodes *training, uint32_t trainer)
{
	if (!fltrain_samples(training->shared)) {
		return outside_attacks(outside, trainer);
	}
	return training->adversary != NULL && training->adversary->has_client(training->adversary, trainer);
}

bool cohort_takes_relay(const struct outside *outside, struct fl_nodes *training, uint32_t validator)
{
	struct sampled_clients *clients = training->clients;
	const struct session *session = session_of(outside, validator);
	const uint32_t round = session->version->number;
	const bool is_vacant = round > clients->round || (round == clients->round && clients->relay == NODE_NONE);
	const bool is_trusted = !outside_lies(outside, validator) || outside_gateway(outside, validator) == validator;
	if (!is_vacant || !is_trusted || session->settling || !outside_serves(outside, validator)) {
		return false;
	}
	clients->cohort = session->version->cohort;
	clients->round = round;
	clients->relay = validator;
	return true;
}

void cohort_loses_relay(struct fl_nodes *training, uint32_t validator)
{
	if (training->clients->relay == validator) {
		training->clients->relay = NODE_NONE;
	}
}

sim_time client_delay_ns(
	const struct outside *outside, const struct fl_nodes *training, const struct version *version, uint32_t seat)
{
	const struct fltrain *settings = training->shared->settings;
	const uint32_t client = trainer_at(version, seat);
	if (!settings->answers.may_fail ||
		(settings->answers.liars == LIARS_IN_TIME && trainer_attacks(outside, training, client))) {
		return 0;
	}
	const struct random_key of_dropout = random_key_make(
		training->shared->seed, RANDOM_SHARDS, DROPOUT_STREAM + client);
	const struct random_key of_delay = random_key_make(training->shared->seed, RANDOM_SHARDS, DELAY_STREAM + client);
	if (random_unit_at(of_dropout, version->number, 0) < settings->answers.dropout) {
		return SIM_NEVER;
	}
	return delay_draw(&settings->answers.time, of_delay, settings->answers.slow == SLOW_ALWAYS ? 0 : version->number);
}

void cohort_refused(struct fl_nodes *training, const struct command *command)
{
	const struct sampled_clients *clients = training->clients;
	for (uint32_t seat = 0; clients != NULL && seat < training->shared->n_seats; seat++) {
		if (command->subject == clients->round && clients->cohort[seat] == trainer_of_command(command)) {
			training->nodes[seat].refused_in = clients->round + 1;
		}
	}
}

const struct column cohort_columns[] = {
	COLUMN(INT, "run", "", "index of the run"),
	COLUMN(INT, "round", "", "index of the round, starting at 0"),
	COLUMN(INT, "client", "", "index of the client"),
	COLUMN(INT, "attacker", "", "1 if the client is an attacker"),
	COLUMN(INT, "gathered", "", "1 if the client's gradient arrived in time and could be downloaded"),
	COLUMN(REAL, "reputation", "", "the client's reputation after the round; NaN if no reputations are kept"),
	COLUMN(INT, "lost", "", "1 if the client dropped out"),
	COLUMN(INT, "late", "", "1 if the client did not drop out, but the round ended before its gradient arrived"),
	{.name = NULL},
};

/* Each version has its own copy of what is known about all clients. Only the latest copies are needed. */
static void recycle_standings(
	struct outside *outside, const struct fltrain_shared *shared, const struct version *version)
{
	const struct version *before = version->before;
	recycling_give(shared->reputations, outside, before->reputations);
	if (before->scorer_state != version->scorer_state && before->scorer_state != shared->first->version->scorer_state) {
		recycling_give(shared->scorer_states, outside, before->scorer_state);
	}
}

void cohort_closed(struct outside *outside, const struct fl_nodes *training, const struct version *version)
{
	const struct fltrain_shared *shared = training->shared;
	if (training->clients == NULL) {
		return;
	}
	note_other_use(outside); /* the notes on idle attacks must not look for these gradients among the validators' */
	recycle_standings(outside, shared, version);
	for (uint32_t seat = 0; seat < shared->n_seats; seat++) {
		const uint32_t client = trainer_at(version->before, seat);
		const bool has_arrived = version->rows[seat] != NULL || version->withheld[seat] ||
			training->nodes[seat].refused_in == version->number;
		const bool is_lost = !has_arrived && client_delay_ns(outside, training, version->before, seat) == SIM_NEVER;
		const bool is_late = !has_arrived && !is_lost;
		training->clients->n_lost += is_lost;
		training->clients->n_late += is_late;
		if (outside_records(outside, TABLE_OF_COHORTS)) {
			outside_row(outside, TABLE_OF_COHORTS,
				(union cell[]){{.integer = version->number - 1}, {.integer = client},
					{.integer = trainer_attacks(outside, training, client)}, {.integer = version->rows[seat] != NULL},
					{.real = reputation_at(shared, version, client)}, {.integer = is_lost}, {.integer = is_late}});
		}
	}
}

#define CLIENTS (((const struct fl_nodes *)run->application)->clients)

KPI_VALUE(clients_lost, CLIENTS == NULL ? real_nan() : (double)CLIENTS->n_lost);
KPI_VALUE(clients_late, CLIENTS == NULL ? real_nan() : (double)CLIENTS->n_late);

const struct kpi cohort_kpis[] = {
	{KPI(VALUE, "clients_lost", "clients that dropped out", clients_lost), .covers = COVERS_ALL,
		.help = "number of sampled clients that dropped out, summed over the completed rounds of `fltrain` with a "
				"`population`"},
	{KPI(VALUE, "clients_late", "late clients", clients_late), .covers = COVERS_ALL,
		.help = "number of sampled clients that were too slow: they did not drop out, but their gradient arrived "
				"after the round had ended. Only for `fltrain` with a `population`"},
	{0},
};
