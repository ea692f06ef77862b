/* `ledger`: clients pay into accounts and transfer money between them. Amounts are integers, and money is conserved:
 * the sum of all accounts is the sum paid in. This file is the example of docs/extending/add-a-workload.md. */
#include "kpi_value.h"
#include "client_params.h"

#include "results/kpi.h"
#include "results/tables.h"
#include "workloads/app.h"

#include <math.h>
#include <stdio.h>

struct ledger {
	struct workload_common common;
	int64_t accounts, amount;
	double transfers;
};

/* Commands. The subject is the account that pays, or that receives a deposit. */
enum { DEPOSIT, TRANSFER }; /* arguments: the receiver of a transfer, and the amount */
enum { FINE, NO_FUNDS, TOTAL_TOO_LARGE };
enum { DEPOSITED, TRANSFERRED };

/* A result contains the reason for a refusal in its highest bits, and the account's balance. */
#define REJECT_SHIFT 62

static const struct command_kind commands[] = {{"deposit", 0}, {"transfer", 0}, {NULL, 0}};
static const char *const rejects[] = {"", "no-funds", "overflow", NULL};
static const char *const events[] = {"deposited", "transferred", NULL};

/* The replicated half. */

struct shared {
	const struct ledger *settings;
	struct app_event event; /* of the latest command */
};

struct books {
	struct shared *shared;
	int64_t *balances; /* by account */
	int64_t paid_in;
	uint64_t digest; /* the sum of the digests of all numbers */
};

struct undo {
	bool counted;
};

static void start(const void *settings, void *shared, const struct app_start *given)
{
	((struct shared *)shared)->settings = settings;
}

static void begin(void *shared, void *replica, struct arena *arena)
{
	struct books *books = replica;
	books->shared = shared;
	books->balances = arena_array(arena, int64_t, (size_t)books->shared->settings->accounts);
}

/* Every number of the state changes here, so that the digest follows. */
static void add(struct books *books, int64_t *number, int64_t amount)
{
	uint64_t name = number == &books->paid_in ? UINT64_MAX : (uint64_t)(number - books->balances);
	books->digest -= *number == 0 ? 0 : app_digest(name, (uint64_t)*number);
	*number += amount;
	books->digest += *number == 0 ? 0 : app_digest(name, (uint64_t)*number);
}

/* Moves the command's amount, forwards or (-1) back. */
static void move(struct books *books, const struct command *command, int64_t sign)
{
	int64_t amount = sign * command->argument.integer[1];
	if (command->kind == DEPOSIT) {
		add(books, &books->balances[command->subject], amount);
		add(books, &books->paid_in, amount);
	} else {
		add(books, &books->balances[command->subject], -amount);
		add(books, &books->balances[command->argument.integer[0]], amount);
	}
}

static void execute(
	void *replica, const struct command *command, struct log_place place, struct effect *effect, void *undo)
{
	struct books *books = replica;
	int64_t amount = command->argument.integer[1];
	if (command->kind == DEPOSIT && books->paid_in > INT64_MAX - amount) {
		effect->reject = TOTAL_TOO_LARGE; /* this also protects accounts, since none holds more than the total */
	} else if (command->kind == TRANSFER && books->balances[command->subject] < amount) {
		effect->reject = NO_FUNDS;
	} else {
		move(books, command, 1);
		books->shared->event = (struct app_event){
			.kind = command->kind == DEPOSIT ? DEPOSITED : TRANSFERRED,
			.subject = command->subject,
			.values = {command->argument.integer[0], amount},
		};
		effect->events = &books->shared->event;
		effect->n_events = 1;
	}
	if (undo != NULL) {
		((struct undo *)undo)->counted = effect->reject == FINE;
	}
	effect->result = (uint64_t)effect->reject << REJECT_SHIFT |
		((uint64_t)books->balances[command->subject] & ((UINT64_C(1) << REJECT_SHIFT) - 1));
}

static void undo_one(void *replica, const struct command *command, const void *undo)
{
	if (((const struct undo *)undo)->counted) {
		move(replica, command, -1);
	}
}

static uint64_t digest(const void *replica)
{
	return ((const struct books *)replica)->digest;
}

/* A transfer touches two accounts. */
static uint64_t key(const void *shared, const struct command *command)
{
	return command->kind == DEPOSIT ? command->subject : NODE_KEY_ALL;
}

static bool conserved(const void *settings, const void *replica, char what[160])
{
	const struct books *books = replica;
	int64_t sum = 0;
	for (int64_t i = 0; i < ((const struct ledger *)settings)->accounts; i++) {
		sum += books->balances[i];
	}
	if (sum != books->paid_in) {
		snprintf(what, 160, "the accounts contain %lld units, but %lld were paid in", (long long)sum,
			(long long)books->paid_in);
	}
	return sum == books->paid_in;
}

static const struct app_check checks[] = {{"conservation", conserved}, {NULL, NULL}};

/* The outside half: clients. */

struct clients {
	uint64_t n_transfers, n_refused; /* transfers with an answer */
	double paid_in;
};

static void arrives(struct outside *outside, void *state, uint32_t item)
{
	const struct ledger *ledger = outside_settings(outside);
	struct random_stream stream = random_stream_make(outside_seed(outside), RANDOM_ITEM, item);
	uint32_t client = outside_client(outside, item);
	/* Draws all numbers for every item, so that a higher share of transfers does not change the choice of accounts. */
	bool transfer = random_unit(&stream) < ledger->transfers, shared = random_unit(&stream) < ledger->common.conflict;
	uint64_t from = random_below(&stream, (uint64_t)ledger->accounts);
	uint64_t to = random_below(&stream, (uint64_t)ledger->accounts);
	int64_t amount = 1 + (int64_t)random_below(&stream, (uint64_t)ledger->amount);
	const struct command command = {
		COMMAND_BY(client, transfer ? TRANSFER : DEPOSIT, shared ? 0 : from, 24 + (uint32_t)ledger->common.size_bytes),
		.argument = {.integer = {(int64_t)to, amount}}};
	outside_submit(outside, item, &command);
}

static bool answered(struct outside *outside, void *state, const struct command *command, uint64_t result)
{
	struct clients *clients = state;
	bool refused = result >> REJECT_SHIFT != FINE;
	if (command->kind == TRANSFER) {
		clients->n_transfers++;
		clients->n_refused += refused;
	} else if (!refused) {
		clients->paid_in += (double)command->argument.integer[1];
	}
	return true;
}

static void tell(const void *settings, const struct command *command, char *out, size_t size)
{
	long long to = command->argument.integer[0], amount = command->argument.integer[1];
	if (command->kind == DEPOSIT) {
		snprintf(out, size, "deposit %lld to %llu", amount, (unsigned long long)command->subject);
	} else {
		snprintf(out, size, "transfer %lld from %llu to %lld", amount, (unsigned long long)command->subject, to);
	}
}

/* KPIs and tables. */

static double transfers_refused(const struct measured *run)
{
	const struct clients *clients = run->application;
	return clients->n_transfers == 0 ? (double)NAN : (double)clients->n_refused / (double)clients->n_transfers;
}

KPI_VALUE(paid_in, ((const struct clients *)run->application)->paid_in);

static const struct kpi_table kpis[] = {
	{.kpis =
			(const struct kpi[]){
				{KPI(SHARE, "transfers_refused", "refused transfers", transfers_refused),
					.help =
						"fraction of transfers refused for lack of funds, out of all answered transfers in the `ledger` workload"},
				{KPI(VALUE, "paid_in", "money paid in", paid_in), .covers = COVERS_ALL, .neither_is_better = true,
					.help = "total amount of all deposits that the `ledger` workload confirmed to its clients"},
				{0}},
		.view = VIEW_CLIENTS},
	{0},
};

/* The final balances at the first honest validator that is up. */
static const struct column account_columns[] = {
	COLUMN(INT, "run", "", "index of the run"),
	COLUMN(INT, "account", "", "index of the account"),
	COLUMN(INT, "balance", "", "final balance"),
	{.name = NULL},
};

static const struct table tables[] = {
	{"accounts", "one row per account of the ledger, at the end", account_columns},
	{.name = NULL},
};

static void report(struct outside *outside, void *state)
{
	const struct ledger *ledger = outside_settings(outside);
	const struct books *books = outside_replica(outside, outside_witness(outside));
	for (int64_t i = 0; outside_records(outside, 0) && i < ledger->accounts; i++) {
		outside_row(outside, 0, (union cell[]){{.integer = i}, {.integer = books->balances[i]}});
	}
}

static const struct param params[] = {
	{PARAM(INT, "accounts", struct ledger, accounts), RANGE(1, 1e6), .fallback = "100",
		.help = "number of accounts, which all clients share"},
	{PARAM(INT, "amount", struct ledger, amount), RANGE(1, 1e12), .fallback = "100",
		.help = "largest amount of a deposit or transfer. Amounts are whole numbers, drawn uniformly from 1 to this "
				"value"},
	{PARAM(REAL, "transfers", struct ledger, transfers), .max = 1, .fallback = "0.5",
		.help = "fraction of commands that are transfers; the others are deposits"},
	CLIENT_PARAMS(NULL, "fraction of commands that involve one common (hot) account"),
	PARAM_END,
};

const struct app app_ledger = {
	.plugin = {PLUGIN("ledger", params, struct ledger),
		.summary =
			"clients deposit money into accounts and transfer it between them; transfers must conserve the total",
		.facts = "takes further requests"},
	.value_unit = "",
	.commands = commands,
	.rejects = rejects,
	.events = events,
	.has_clients = true,
	.shared_size = sizeof(struct shared),
	.replica_size = sizeof(struct books),
	.undo_size = sizeof(struct undo),
	.start = start,
	.begin = begin,
	.execute = execute,
	.undo = undo_one,
	.digest = digest,
	.key = key,
	.outside_size = sizeof(struct clients),
	.arrives = arrives,
	.answered = answered,
	.kpis = kpis,
	.tables = tables,
	.report = report,
	.checks = checks,
	.tell = tell,
};
