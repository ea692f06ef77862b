/* The calls of workloads/app.h: values that the host has set, and functions that it provides. */
#include "workloads/outside.h"

#include <stdio.h>
#include <string.h>

#define VALUE(type, name) \
	type outside_##name(const struct outside *outside) \
	{ \
		return outside->name; \
	}

#define CALL(type, name, parameters, ...) \
	type outside_##name parameters \
	{ \
		return outside->ops->name(__VA_ARGS__); \
	}

#define DO(name, parameters, ...) \
	void outside_##name parameters \
	{ \
		outside->ops->name(__VA_ARGS__); \
	}

#define ASK(type, name) CALL(type, name, (const struct outside *outside), outside)
#define ASK_OF(type, name) CALL(type, name, (const struct outside *outside, uint32_t of), outside, of)

VALUE(uint64_t, seed)
VALUE(const struct app *, app)
VALUE(const void *, settings)
VALUE(const struct plugin_value *, predictor)
VALUE(const struct monitoring *, monitoring)
VALUE(struct adversary *, adversary)
VALUE(bool, attacked)
VALUE(struct model_cache *, models)
VALUE(struct program *, program)
VALUE(bool, verbose)
VALUE(bool, asks_one)
VALUE(uint64_t, run)
VALUE(void *, shared)
VALUE(uint32_t, n_validators)
VALUE(const struct submit_settings *, submitting)

ASK(bool, may_revoke)
ASK(bool, clients_move)
ASK(bool, is_over)
ASK(bool, more)
ASK(bool, wants_items)
ASK(transaction_id, n_commands)
ASK(bool, keeps_history)

ASK_OF(const char *, region)
CALL(sim_time, round_trip, (const struct outside *outside, uint32_t validator, const char *region, uint64_t number),
	outside, validator, region, number)
ASK_OF(const void *, replica)
ASK_OF(bool, alive)
ASK_OF(bool, serves)
ASK_OF(bool, honest)
ASK_OF(bool, lies)
ASK_OF(bool, attacks)
ASK_OF(uint32_t, gateway)
ASK_OF(uint32_t, answerer)
ASK(uint32_t, witness)
ASK_OF(uint32_t, informant)
ASK_OF(uint32_t, client)
ASK_OF(bool, is_settled)

CALL(bool, misbehaves, (const struct outside *outside, uint32_t validator, const char *attack), outside, validator,
	attack)
DO(awaits, (struct outside * outside, sim_time at_ns), outside, at_ns)
DO(hold, (struct outside * outside), outside)
DO(let_go, (struct outside * outside), outside)
DO(fail, (struct outside * outside, const char *why, const char error[256]), outside, why, error)
DO(at, (struct outside * outside, sim_time at_ns, uint64_t what), outside, at_ns, what)
DO(timer, (struct outside * outside, const struct app_timer *timer, sim_time at_ns, uint64_t subject), outside, timer,
	at_ns, subject)
DO(work, (struct outside * outside, uint32_t validator, sim_time cost_ns, uint64_t what), outside, validator, cost_ns,
	what)
CALL(uint32_t, item, (struct outside * outside, uint32_t client), outside, client)
DO(no_more_items, (struct outside * outside), outside)
CALL(uint32_t, item_of, (const struct outside *outside, transaction_id command), outside, command)
DO(move, (struct outside * outside, uint32_t item, uint32_t client), outside, item, client)
DO(truth, (struct outside * outside, uint32_t item, double truth), outside, item, truth)
DO(too_far, (struct outside * outside, uint32_t item), outside, item)
DO(settled, (struct outside * outside, uint32_t item, double value, struct log_place place), outside, item, value,
	place)
DO(came_to, (struct outside * outside, uint32_t validator, uint32_t item, double value), outside, validator, item,
	value)
CALL(transaction_id, submit, (struct outside * outside, uint32_t item, const struct command *command), outside, item,
	command)
CALL(const struct command *, command, (const struct outside *outside, transaction_id transaction), outside, transaction)
CALL(bool, records, (const struct outside *outside, unsigned table), outside, table)
DO(row, (struct outside * outside, unsigned table, const union cell *cells), outside, table, cells)
DO(history, (struct outside * outside, enum operation_type type, const struct client_operation *operation), outside,
	type, operation)
DO(violated, (struct outside * outside, const struct app_violation *violation), outside, violation)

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
