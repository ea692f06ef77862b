/* `broadcast`: clients submit numbers that must reach all validators, and read at the end which have arrived. This is
 * Maelstrom's workload of that name. Under a protocol with a log, the numbers are a set that every replica holds. */
#include "kpi_value.h"
#include "client_params.h"
#include "apps/common/program_errors.h"

#include "results/kpi.h"
#include "workloads/outside.h"

#include <stdio.h>
#include <string.h>

struct broadcast_settings {
	struct workload_common common;
	sim_time settle_ns;
};

enum { TELL, READ, READ_AT }; /* the number to broadcast is the item's number */

static const struct command_kind commands[] = {{"broadcast", COMMAND_ACKNOWLEDGED}, {"read", COMMAND_READS},
	{"read", COMMAND_READS | COMMAND_ADDRESSED}, {NULL, 0}};

/* A set of numbers, represented by its size and the sum of the digests, so that the order does not matter. */
struct numbers {
	uint64_t n, sum;
};

static void add(struct numbers *numbers, uint64_t number)
{
	numbers->n++;
	numbers->sum += app_digest(1, number);
}

#define SUM_BITS 40

static uint64_t result_of(const struct numbers *numbers)
{
	return numbers->n << SUM_BITS | (numbers->sum & ((UINT64_C(1) << SUM_BITS) - 1));
}

static void read_set(const void *replica, const struct command *command, struct effect *effect)
{
	effect->result = result_of(replica);
}

static void execute(
	void *replica, const struct command *command, struct log_place place, struct effect *effect, void *undo)
{
	if (command->kind == TELL) {
		add(replica, command->subject);
	}
	read_set(replica, command, effect);
}

static void undo_one(void *replica, const struct command *command, const void *undo)
{
	struct numbers *numbers = replica;
	if (command->kind == TELL) {
		numbers->n--;
		numbers->sum -= app_digest(1, command->subject);
	}
}

static uint64_t digest(const void *replica)
{
	const struct numbers *numbers = replica;
	return numbers->sum + numbers->n;
}

/* --- Messages of external programs --- */

static void ask(const void *settings, const struct command *command, char *out, size_t size)
{
	if (command->kind == TELL) {
		snprintf(out, size, "\"type\":\"broadcast\",\"message\":%llu", (unsigned long long)command->subject);
	} else {
		snprintf(out, size, "\"type\":\"read\"");
	}
}

static bool understand(const void *settings, const struct command *command, const struct program_answer *answer,
	uint64_t *result, char why[200])
{
	struct numbers numbers = {0, 0};
	snprintf(why, 200, "no answer to a %s", commands[command->kind].name);
	for (size_t i = 0; i < answer->n_values; i++) {
		add(&numbers, (uint64_t)answer->values[i]);
	}
	if (program_error_of(answer) != PROGRAM_NO_ERROR) {
		*result = RESULT_ERROR;
		return true;
	}
	*result = result_of(&numbers);
	return command->kind == TELL ? strcmp(answer->type, "broadcast_ok") == 0
								 : strcmp(answer->type, "read_ok") == 0 && answer->has_values;
}

static const struct app_words words = {
	.workload = "broadcast", .tells_links = true, .ask = ask, .understand = understand};

/* --- Clients --- */

struct clients {
	struct numbers told; /* the numbers whose broadcast was acknowledged */
	uint64_t n_asked, n_reads;
	uint64_t n_missing;                   /* in all reads at the end */
	uint32_t first_client, first_missing; /* the first client with missing numbers, and their count */
	uint32_t first_validator;             /* that this client asked, if outside_asks_one */
	bool all_read;
};

/* Keeps the run going until the final reads are done. */
static bool open(struct outside *outside, void *state, char error[256])
{
	outside_hold(outside);
	return true;
}

/* `validator`: the one whose set a read shows, if outside_asks_one. */
static void submit(struct outside *outside, uint32_t item, uint32_t client, uint16_t kind, uint32_t validator)
{
	const struct workload_common *common = outside_settings(outside);
	const struct command command = {COMMAND_BY(client, kind, item, kind == TELL ? 8 + (uint32_t)common->size_bytes : 0),
		.argument = {.integer = {validator}}};
	outside_submit(outside, item, &command);
}

static void arrives(struct outside *outside, void *state, uint32_t item)
{
	((struct clients *)state)->n_asked++;
	submit(outside, item, outside_client(outside, item), TELL, 0);
}

/* Called `settle` after the last acknowledgement: each client reads the set once, as an item of its own. If a read shows
 * only one validator's set, the clients also read at all live validators that have no client, as in Maelstrom. */
static void read_sets(struct outside *outside, void *state, uint64_t unused)
{
	const struct workload_common *common = outside_settings(outside);
	struct clients *clients = state;
	uint32_t n = outside_n_validators(outside), n_clients = (uint32_t)common->clients;
	clients->n_reads = n_clients;
	for (uint32_t i = 0; i < n_clients; i++) {
		submit(outside, outside_item(outside, n + i), n + i, READ, i % n);
	}
	for (uint32_t i = n_clients; i < n && outside_asks_one(outside); i++) {
		if (outside_serves(outside, i) && !outside->ops->ever_lies(outside, i)) {
			uint32_t client = n + i % n_clients;
			clients->n_reads++;
			submit(outside, outside_item(outside, client), client, READ_AT, i);
		}
	}
}

static const struct app_timer timers[] = {
	{{"final reads", "workload.settle"}, read_sets},
	{.kind = {NULL, NULL}},
};

static bool answered(struct outside *outside, void *state, const struct command *command, uint64_t result)
{
	struct clients *clients = state;
	const struct broadcast_settings *settings = outside_settings(outside);
	if (result == RESULT_ERROR) {
		submit(outside, outside_item_of(outside, command->number), command->sender, command->kind,
			(uint32_t)command->argument.integer[0]);
		return false;
	}
	if (command->kind == TELL) {
		add(&clients->told, command->subject);
		if (clients->told.n == clients->n_asked && !outside_wants_items(outside)) {
			outside_after(outside, &timers[0], settings->settle_ns, 0);
			outside_bound(outside, "workload.settle", DEED_LIMITED,
				(double)settings->settle_ns / ((double)settings->settle_ns + (double)outside_now(outside)));
		}
		return true;
	}
	if (result != result_of(&clients->told)) {
		uint64_t n = result >> SUM_BITS;
		uint32_t missing = n < clients->told.n ? (uint32_t)(clients->told.n - n) : 1;
		if (clients->n_missing == 0) {
			clients->first_client = command->sender;
			clients->first_missing = missing;
			clients->first_validator = (uint32_t)command->argument.integer[0];
		}
		clients->n_missing += missing;
	}
	if (--clients->n_reads == 0) {
		clients->all_read = true;
		outside_let_go(outside);
	}
	return true;
}

static void judge(struct outside *outside, void *state)
{
	const struct clients *clients = state;
	char text[160];
	if (clients->n_missing == 0) {
		return;
	}
	uint32_t client = clients->first_client - outside_n_validators(outside);
	int n = snprintf(text, sizeof(text), "client %u did not find %u of %llu broadcast numbers", client,
		clients->first_missing, (unsigned long long)clients->told.n);
	if (outside_asks_one(outside)) {
		snprintf(text + n, sizeof(text) - (size_t)n, " at validator %u", clients->first_validator);
	}
	outside_violated(outside,
		&(struct app_violation){.invariant = "delivery",
			.at_ns = outside_now(outside),
			.clients = {clients->first_client, clients->first_client},
			.values = {clients->told.n, clients->told.n - clients->first_missing},
			.what = arena_strdup(outside_arena(outside), text)});
}

static void report(struct outside *outside, void *state)
{
	if (!((const struct clients *)state)->all_read) {
		outside_add_note(outside, NOTE("unchecked-delivery"));
	}
}

static sim_time planned_wait(const void *settings)
{
	return ((const struct broadcast_settings *)settings)->settle_ns;
}

KPI_VALUE(undelivered, (double)((const struct clients *)run->application)->n_missing);

static const struct kpi_table kpis[] = {
	{.kpis =
			(const struct kpi[]){
				{KPI(COUNT, "undelivered", "missing numbers", undelivered), .importance = KPI_OUTCOME,
					.shown = {.heading = "undelivered", .not_zero = true},
					.help =
						"number of broadcast values that were not delivered: those missing from a client's final read, "
						"summed over all such reads in the `broadcast` workload"},
				{0}},
		.view = VIEW_CLIENTS},
	{0},
};

static const struct param params[] = {
	{PARAM(DURATION, "settle", struct broadcast_settings, settle_ns), .flags = PARAM_AUTO, .max = (double)SIM_NEVER,
		.fallback = "auto", .auto_delays = {20}, .auto_min_ns = {SIM_SECOND},
		.help = "time that clients wait after the last broadcast is acknowledged, before they read which numbers "
				"have reached their validators"},
	CLIENT_PARAMS(NULL, "has no effect in this workload, because every number is sent to all validators"),
	PARAM_END,
};

const struct app app_broadcast = {
	.plugin = {PLUGIN("broadcast", params, struct broadcast_settings),
		.summary = "clients broadcast numbers, and check at the end which of these have reached the validators"},
	.value_unit = "",
	.commands = commands,
	.has_clients = true,
	.replica_size = sizeof(struct numbers),
	.execute = execute,
	.undo = undo_one,
	.read = read_set,
	.digest = digest,
	.words = &words,
	.outside_size = sizeof(struct clients),
	.open = open,
	.arrives = arrives,
	.timers = timers,
	.answered = answered,
	.judge = judge,
	.kpis = kpis,
	.report = report,
	.planned_wait_ns = planned_wait,
	.reads_at_end = true,
};
