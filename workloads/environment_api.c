/* The calls of workloads/app.h: values that the host has set, and functions that it provides. In a run, the host is
 * lab/environment.c, whose table `ops` names the function behind each call. */
#include "workloads/outside.h"

uint64_t outside_seed(const struct outside *outside)
{
	return outside->seed;
}

const struct app *outside_app(const struct outside *outside)
{
	return outside->app;
}

const void *outside_settings(const struct outside *outside)
{
	return outside->settings;
}

const struct plugin_value *outside_predictor(const struct outside *outside)
{
	return outside->predictor;
}

const struct monitoring *outside_monitoring(const struct outside *outside)
{
	return outside->monitoring;
}

struct adversary *outside_adversary(const struct outside *outside)
{
	return outside->adversary;
}

bool outside_attacked(const struct outside *outside)
{
	return outside->attacked;
}

struct model_cache *outside_models(const struct outside *outside)
{
	return outside->models;
}

struct program *outside_program(const struct outside *outside)
{
	return outside->program;
}

bool outside_verbose(const struct outside *outside)
{
	return outside->verbose;
}

bool outside_asks_one(const struct outside *outside)
{
	return outside->asks_one;
}

uint64_t outside_run(const struct outside *outside)
{
	return outside->run;
}

void *outside_shared(const struct outside *outside)
{
	return outside->shared;
}

uint32_t outside_n_validators(const struct outside *outside)
{
	return outside->n_validators;
}

const struct submit_settings *outside_submitting(const struct outside *outside)
{
	return outside->submitting;
}

bool outside_may_revoke(const struct outside *outside)
{
	return outside->ops->may_revoke(outside);
}

bool outside_clients_move(const struct outside *outside)
{
	return outside->ops->clients_move(outside);
}

bool outside_is_over(const struct outside *outside)
{
	return outside->ops->is_over(outside);
}

bool outside_more(const struct outside *outside)
{
	return outside->ops->more(outside);
}

bool outside_wants_items(const struct outside *outside)
{
	return outside->ops->wants_items(outside);
}

transaction_id outside_n_commands(const struct outside *outside)
{
	return outside->ops->n_commands(outside);
}

bool outside_keeps_history(const struct outside *outside)
{
	return outside->ops->keeps_history(outside);
}

const char *outside_region(const struct outside *outside, uint32_t validator)
{
	return outside->ops->region(outside, validator);
}

sim_time outside_round_trip(const struct outside *outside, uint32_t validator, const char *region, uint64_t number)
{
	return outside->ops->round_trip(outside, validator, region, number);
}

const void *outside_replica(const struct outside *outside, uint32_t validator)
{
	return outside->ops->replica(outside, validator);
}

bool outside_alive(const struct outside *outside, uint32_t validator)
{
	return outside->ops->alive(outside, validator);
}

bool outside_serves(const struct outside *outside, uint32_t validator)
{
	return outside->ops->serves(outside, validator);
}

bool outside_honest(const struct outside *outside, uint32_t validator)
{
	return outside->ops->honest(outside, validator);
}

bool outside_lies(const struct outside *outside, uint32_t validator)
{
	return outside->ops->lies(outside, validator);
}

bool outside_attacks(const struct outside *outside, uint32_t validator)
{
	return outside->ops->attacks(outside, validator);
}

uint32_t outside_gateway(const struct outside *outside, uint32_t from)
{
	return outside->ops->gateway(outside, from);
}

uint32_t outside_answerer(const struct outside *outside, uint32_t item)
{
	return outside->ops->answerer(outside, item);
}

uint32_t outside_witness(const struct outside *outside)
{
	return outside->ops->witness(outside);
}

uint32_t outside_informant(const struct outside *outside, uint32_t validator)
{
	return outside->ops->informant(outside, validator);
}

uint32_t outside_client(const struct outside *outside, uint32_t item)
{
	return outside->ops->client(outside, item);
}

bool outside_is_settled(const struct outside *outside, uint32_t item)
{
	return outside->ops->is_settled(outside, item);
}

bool outside_misbehaves(const struct outside *outside, uint32_t validator, const char *attack)
{
	return outside->ops->misbehaves(outside, validator, attack);
}

void outside_awaits(struct outside *outside, sim_time at_ns)
{
	outside->ops->awaits(outside, at_ns);
}

void outside_hold(struct outside *outside)
{
	outside->ops->hold(outside);
}

void outside_let_go(struct outside *outside)
{
	outside->ops->let_go(outside);
}

void outside_fail(struct outside *outside, const char *why, const char error[256])
{
	outside->ops->fail(outside, why, error);
}

void outside_at(struct outside *outside, sim_time at_ns, uint64_t what)
{
	outside->ops->at(outside, at_ns, what);
}

void outside_timer(struct outside *outside, const struct app_timer *timer, sim_time at_ns, uint64_t subject)
{
	outside->ops->timer(outside, timer, at_ns, subject);
}

void outside_work(struct outside *outside, uint32_t validator, sim_time cost_ns, uint64_t what)
{
	outside->ops->work(outside, validator, cost_ns, what);
}

uint32_t outside_item(struct outside *outside, uint32_t client)
{
	return outside->ops->item(outside, client);
}

void outside_no_more_items(struct outside *outside)
{
	outside->ops->no_more_items(outside);
}

uint32_t outside_item_of(const struct outside *outside, transaction_id command)
{
	return outside->ops->item_of(outside, command);
}

void outside_move(struct outside *outside, uint32_t item, uint32_t client)
{
	outside->ops->move(outside, item, client);
}

void outside_truth(struct outside *outside, uint32_t item, double truth)
{
	outside->ops->truth(outside, item, truth);
}

void outside_too_far(struct outside *outside, uint32_t item)
{
	outside->ops->too_far(outside, item);
}

void outside_settled(struct outside *outside, uint32_t item, double value, struct log_place place)
{
	outside->ops->settled(outside, item, value, place);
}

void outside_came_to(struct outside *outside, uint32_t validator, uint32_t item, double value)
{
	outside->ops->came_to(outside, validator, item, value);
}

transaction_id outside_submit(struct outside *outside, uint32_t item, const struct command *command)
{
	return outside->ops->submit(outside, item, command);
}

const struct command *outside_command(const struct outside *outside, transaction_id transaction)
{
	return outside->ops->command(outside, transaction);
}

bool outside_records(const struct outside *outside, unsigned table)
{
	return outside->ops->records(outside, table);
}

void outside_row(struct outside *outside, unsigned table, const union cell *cells)
{
	outside->ops->row(outside, table, cells);
}

void outside_history(struct outside *outside, enum operation_type type, const struct client_operation *operation)
{
	outside->ops->history(outside, type, operation);
}

void outside_violated(struct outside *outside, const struct app_violation *violation)
{
	outside->ops->violated(outside, violation);
}

sim_time outside_now(const struct outside *outside)
{
	return *outside->now;
}

struct arena *outside_arena(struct outside *outside)
{
	return outside->arena;
}

void outside_note(struct outside *outside, const char *record, const char *text)
{
	outside->has_notes |= text[0] != '\0';
	if (outside->findings != NULL) {
		note_list_add(&outside->findings->notes, record, text);
	}
}

void outside_remark(struct outside *outside, const char *text)
{
	outside_note(outside, NULL, text);
}

void outside_add_note(struct outside *outside, struct note_record note)
{
	outside_note(outside, note.words, note.text);
}

void outside_bound(struct outside *outside, const char *keys, const char *deed, double share)
{
	if (outside->findings != NULL) {
		struct bound_key *bound = arena_new(outside->arena, struct bound_key);
		*bound = (struct bound_key){keys, deed, share, outside->findings->bound};
		outside->findings->bound = bound;
	}
}

void outside_after(struct outside *outside, const struct app_timer *timer, sim_time delay_ns, uint64_t subject)
{
	outside_timer(outside, timer, sim_time_add(outside_now(outside), delay_ns), subject);
}
