#include "base/memory.h"
#include "kpi_value.h"
#include "kv.h"
#include "linearizable.h"
#include "apps/common/program_errors.h"
#include "workloads/outside.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>

#define CHUNK 4096

uint32_t kv_n_keys(const struct kv_settings *settings)
{
	return (uint32_t)(1 + settings->common.clients * settings->keys);
}

bool kv_result(uint64_t result, struct kv_entry *entry)
{
	*entry = (struct kv_entry){(uint32_t)(result >> 32) & VERSION_MASK, (uint32_t)result};
	return (result & RESULT_ABORTED) != 0;
}

struct kv_choice kv_choose(const struct kv_settings *settings, struct random_stream *stream, uint32_t client)
{
	/* Always draws three numbers, so that `conflict` does not change which operations are gets. */
	bool get = random_unit(stream) < settings->reads;
	bool shared = random_unit(stream) < settings->common.conflict;
	uint64_t own = random_below(stream, (uint64_t)settings->keys);
	uint32_t first = (uint32_t)(1 + client * (uint64_t)settings->keys);
	return (struct kv_choice){shared ? KV_KEY_SHARED : first + (uint32_t)own, !get};
}

bool kv_open(struct outside *outside, void *state, char error[256])
{
	struct kv_clients *clients = state;
	const struct kv_settings *settings = outside_settings(outside);
	clients->known = arena_array(
		outside_arena(outside), uint32_t, kv_n_keys(settings) + (uint64_t)settings->common.clients);
	return true;
}

static struct kv_operation *operation_of(const struct kv_clients *clients, transaction_id command)
{
	return &clients->operations[command / CHUNK][command % CHUNK];
}

static struct kv_operation *operation_new(struct outside *outside, struct kv_clients *clients, transaction_id command)
{
	while (command / CHUNK >= clients->n_chunks) { /* numbers between may belong to other applications */
		struct arena *arena = outside_arena(outside);
		clients->operations = arena_grow(arena, clients->operations, sizeof(*clients->operations), clients->n_chunks,
			clients->n_chunks + 1, &clients->capacity);
		clients->operations[clients->n_chunks++] = arena_array(arena, struct kv_operation, CHUNK);
	}
	return operation_of(clients, command);
}

/* The version of a key that the client knows. */
static uint32_t *known_version(struct outside *outside, const struct kv_clients *clients, uint32_t client, uint64_t key)
{
	const struct kv_settings *settings = outside_settings(outside);
	uint64_t n_own = (uint64_t)settings->keys;
	uint64_t number = client - outside_n_validators(outside);
	uint64_t own = key == KV_KEY_SHARED ? 0 : key - number * n_own;
	assert(own <= n_own);
	return &clients->known[number * (n_own + 1) + own];
}

static uint32_t next_moment(struct kv_clients *clients)
{
	assert(clients->moment < UINT32_MAX);
	return ++clients->moment;
}

/* Records the operation for checkers of histories. A value is the number of the put that wrote it. */
static void keep(
	struct outside *outside, const struct kv_operation *operation, transaction_id id, enum operation_type type)
{
	if (!outside_keeps_history(outside)) {
		return;
	}
	struct kv_entry told;
	char value[24] = "null";
	kv_result(operation->result, &told);
	uint32_t number = operation->put ? id : type == OPERATION_OK ? told.value : TRANSACTION_NONE;
	if (number != TRANSACTION_NONE) {
		snprintf(value, sizeof(value), "%u", number);
	}
	outside_history(outside, type,
		&(struct client_operation){.client = operation->client,
			.number = id,
			.what = operation->put ? "write" : "read",
			.key = operation->key,
			.value = value});
}

static transaction_id submit(
	struct outside *outside, struct kv_clients *clients, uint32_t item, uint32_t client, struct kv_choice choice)
{
	const struct kv_settings *settings = outside_settings(outside);
	const struct command command = {COMMAND_BY(client, choice.put ? KV_PUT : KV_GET, choice.key,
										choice.put ? (uint32_t)settings->common.size_bytes : 0),
		.argument = {.integer = {*known_version(outside, clients, client, choice.key)}}};
	struct kv_operation *operation = operation_new(outside, clients, outside_n_commands(outside));
	*operation = (struct kv_operation){.invoked = next_moment(clients), .client = client};
	transaction_id id = outside_submit(outside, item, &command);
	const struct command *sent = outside_command(outside, id); /* an attack may have altered it */
	operation->key = (uint32_t)sent->subject;
	operation->put = sent->kind == KV_PUT;
	keep(outside, operation, id, OPERATION_INVOKE);
	return id;
}

static bool has_endorsers(struct outside *outside)
{
	return ((const struct kv_settings *)outside_settings(outside))->common.endorsers.n > 0;
}

void kv_arrives(struct outside *outside, void *state, uint32_t item)
{
	uint32_t client = outside_client(outside, item);
	struct random_stream stream = random_stream_make(outside_seed(outside), RANDOM_ITEM, item);
	struct kv_choice choice = kv_choose(outside_settings(outside), &stream, client - outside_n_validators(outside));
	if (choice.put && has_endorsers(outside)) {
		transaction_id get = submit(outside, state, item, client, (struct kv_choice){choice.key, false});
		operation_of(state, get)->then_put = true;
	} else {
		submit(outside, state, item, client, choice);
	}
}

void kv_executed(struct outside *outside, void *state, uint32_t node, const struct command *command,
	struct log_place place, const struct effect *effect)
{
	struct kv_clients *clients = state;
	struct kv_operation *operation = operation_of(clients, command->number);
	if (effect->reject == KV_ABORTED && !operation->aborted) {
		operation->aborted = true;
		clients->n_aborts++;
	}
}

bool kv_answered(struct outside *outside, void *state, const struct command *command, uint64_t result)
{
	struct kv_clients *clients = state;
	struct kv_operation *operation = operation_of(clients, command->number);
	struct kv_entry entry;
	bool aborted = kv_result(result, &entry), open = result == RESULT_ERROR;
	if (!open) { /* otherwise the operation stays open, and may take effect at any time */
		operation->answered = next_moment(clients);
		operation->answered_at = outside_now(outside);
		operation->result = result;
		keep(outside, operation, command->number, aborted ? OPERATION_FAIL : OPERATION_OK);
		*known_version(outside, clients, command->sender, command->subject) = entry.version;
		operation->untold = aborted && entry.version == (uint64_t)command->argument.integer[0];
	}
	bool then_put = operation->then_put;
	const struct kv_settings *settings = outside_settings(outside);
	bool goes_on = then_put || (aborted && (open || settings->aborted == KV_ABORTED_RETRY));
	if (goes_on) {
		bool looks = open || operation->untold || (aborted && has_endorsers(outside));
		transaction_id next = outside_n_commands(outside);
		clients->n_retries += aborted;
		operation->retry = next;
		submit(outside, clients, outside_item_of(outside, command->number), command->sender,
			(struct kv_choice){(uint32_t)command->subject, !looks});
		operation_of(clients, next)->then_put = looks && (command->kind == KV_PUT || then_put);
	}
	return !goes_on;
}

void kv_cells(struct outside *outside, const void *state, const struct command *command, union cell *cells)
{
	const struct kv_operation *operation = operation_of(state, command->number);
	struct kv_entry told;
	bool answered = operation->answered != 0;
	kv_result(operation->result, &told);
	cells[0].integer = (int64_t)command->subject;
	cells[1].integer = command->kind == KV_PUT ? command->argument.integer[0] : -1;
	cells[2].integer = answered ? (int64_t)told.version : -1;
	cells[3].integer = answered && told.value != TRANSACTION_NONE ? (int64_t)told.value : -1;
	cells[4].integer = operation->retry == 0 ? -1 : (int64_t)operation->retry;
}

const struct column kv_columns[] = {
	COLUMN(INT, "key", "", "index of the key"),
	COLUMN(INT, "expected", "", "for a put, the version of the key that its client had seen; for a get, -1"),
	COLUMN(INT, "version", "", "version of the key in the answer; -1: no answer"),
	COLUMN(INT, "value", "", "the put transaction that wrote the value in the answer; -1: none"),
	COLUMN(INT, "retry", "", "the transaction that retries this put, if it was aborted; -1: none"),
	{0},
};

/* Linearizability. */

struct judging {
	struct outside *outside;
	const struct kv_clients *clients;
};

static void tell(void *context, const struct linear_violation *violation)
{
	const struct judging *judging = context;
	const struct linear_operation *read = &violation->read, *other = &violation->other;
	char text[200];
	char value[60];
	snprintf(value, sizeof(value), read->value == LINEAR_INITIAL ? "nothing" : "the value that transaction %llu wrote",
		(unsigned long long)read->value - 1);
	const char *what = violation->fault == LINEAR_UNWRITTEN ? "which no transaction has written"
		: violation->fault == LINEAR_EARLY                  ? "before any client had asked to write it"
															: "which had been overwritten";
	int n = snprintf(text, sizeof(text), "key %llu: transaction %u read %s, %s", (unsigned long long)read->key,
		read->id, value, what);
	if (violation->fault == LINEAR_STALE) {
		snprintf(text + n, sizeof(text) - (size_t)n,
			other->write ? ": transaction %u had written a new one"
						 : ": transaction %u had read what transaction %llu wrote",
			other->id, (unsigned long long)other->value - 1);
	}
	outside_violated(judging->outside,
		&(struct app_violation){
			.invariant = "linearizability",
			.at_ns = operation_of(judging->clients, read->id)->answered_at,
			.first = read->id,
			.second = other->id,
			.clients = {operation_of(judging->clients, read->id)->client,
				operation_of(judging->clients, other->id)->client},
			.values = {read->value - 1, other->value - 1},
			.what = arena_strdup(outside_arena(judging->outside), text),
		});
}

/* Converts a command for the check. Commands with an answer take part, and also puts without one, which may have taken
 * effect. An aborted put counts as a read of the value in its result. False: the command has no information. */
static bool take_part(const struct kv_operation *operation, transaction_id id, struct linear_operation *out)
{
	struct kv_entry told;
	bool answered = operation->answered != 0;
	bool aborted = kv_result(operation->result, &told) && answered;
	if (operation->invoked == 0 || (!operation->put && !answered) || operation->untold) {
		return false; /* another application's number, a get without an answer, or an aborted put without a value */
	}
	bool write = operation->put && !aborted;
	/* Values are numbered from 1, so that TRANSACTION_NONE, the initial one, becomes 0. */
	uint32_t value = write ? id : told.value;
	*out = (struct linear_operation){
		.key = operation->key,
		.value = (uint32_t)(value + 1),
		.start = operation->invoked,
		.end = answered ? operation->answered : LINEAR_PENDING,
		.id = id,
		.write = write,
	};
	return true;
}

/* Keys are independent and are checked in groups, since the whole history would need more memory than the run. */
#define PART 50000
#define PARTS_MAX 16

void kv_judge(struct outside *outside, void *state)
{
	const struct kv_clients *clients = state;
	uint64_t n_keys = kv_n_keys(outside_settings(outside));
	transaction_id n_commands = outside_n_commands(outside);
	uint64_t n_parts = 1 + n_commands / PART;
	n_parts = n_parts < PARTS_MAX ? n_parts : PARTS_MAX;
	bool checks_gets = !has_endorsers(outside);
	struct linear_operation *history = NULL;
	size_t capacity = 0;
	for (uint64_t part = 0; part < n_parts; part++) {
		uint64_t from = part * n_keys / n_parts, to = (part + 1) * n_keys / n_parts;
		size_t n = 0;
		for (transaction_id i = 0; i < n_commands && i / CHUNK < clients->n_chunks; i++) {
			const struct kv_operation *operation = operation_of(clients, i);
			if (operation->key >= from && operation->key < to && (operation->put || checks_gets)) {
				history = memory_grow(history, sizeof(*history), n + 1, &capacity);
				n += take_part(operation, i, &history[n]);
			}
		}
		linear_check(history, n, tell, &(struct judging){outside, clients});
	}
	free(history);
	const struct workload_common *common = outside_settings(outside);
	if (!checks_gets && ((const struct kv_settings *)outside_settings(outside))->reads > 0) {
		outside_add_note(outside, NOTE("unchecked-gets"));
	}
	if (outside_asks_one(outside) && common->clients < outside_n_validators(outside)) {
		outside_add_note(outside, NOTE("unchecked-validators"));
	} else if (outside_asks_one(outside) && common->conflict == 0 && outside_n_validators(outside) > 1) {
		outside_add_note(outside, NOTE("no-shared-keys"));
	}
}

KPI_VALUE(aborts, (double)((const struct kv_clients *)run->application)->n_aborts);
KPI_VALUE(retries, (double)((const struct kv_clients *)run->application)->n_retries);

const struct kpi_table kv_kpis[] = {
	{
		.everywhere = true,
		.kpis =
			(const struct kpi[]){
				{KPI(COUNT, "aborts", "aborts", aborts), .covers = COVERS_ALL,
					.shown = {.heading = "aborts", .decimals = 1, .not_zero = true}, .shown_with = "aborts",
					.help = "number of transactions aborted by a version conflict, in the kv workload with optimistic concurrency"},
				{KPI(COUNT, "retries", "retries", retries), .covers = COVERS_ALL,
					.help = "number of aborted transactions that were retried, in the kv workload with optimistic concurrency"},
				{0}},
		.view = VIEW_CLIENTS,
	},
	{0}};
