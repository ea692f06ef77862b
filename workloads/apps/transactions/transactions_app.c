#include "transactions_app.h"

#include "client_params.h"

#include <stdio.h>
#include <string.h>

static const struct param params[] = {
	{PARAM(INT, "keys", struct txn_settings, keys), RANGE(1, 1e6), .fallback = "8",
		.help = "number of lists (keys) that are in use at any time. All clients read them and append to them"},
	{PARAM(INT, "length", struct txn_settings, length), RANGE(1, TXN_OPS_MAX), .fallback = "4",
		.help = "maximum number of operations in a transaction. Each transaction's length is drawn uniformly from 1 "
				"to this value"},
	{PARAM(REAL, "reads", struct txn_settings, reads), .max = 1, .fallback = "0.5",
		.help = "fraction of operations that read a list; the others append to one"},
	{PARAM(INT, "appends", struct txn_settings, appends), RANGE(1, 1e4), .fallback = "32",
		.help = "maximum length of a list. A full list is retired, and a new one takes its place"},
	{PARAM(CHOICE, "isolation", struct txn_settings, isolation), .choices = "serializable|snapshot|read-committed",
		.fallback = "serializable",
		.help = "isolation level. serializable: each transaction executes as a single command; snapshot: a first "
				"command reads and a second one appends, but aborts if one of the transaction's lists has changed in "
				"between; read-committed: like snapshot, but the second command never aborts"},
	CLIENT_PARAMS(NULL, "fraction of operations that access one common (hot) list; the others access any list"),
	PARAM_END,
};

/* The lists at a replica. */
struct txn_replica {
	struct txn_shared *shared;
	struct arena *arena;
	const struct list **lists; /* by key */
	size_t n_keys, capacity;
	uint64_t digest;
};

struct undo {
	bool aborted;
};

static void start(const void *settings, void *shared, const struct app_start *given)
{
	*(struct txn_shared *)shared = (struct txn_shared){.settings = settings, .lists = {.arena = given->arena}};
}

static void begin(void *shared, void *replica, struct arena *arena)
{
	*(struct txn_replica *)replica = (struct txn_replica){.shared = shared, .arena = arena};
}

static const struct list *list_at(const struct txn_replica *replica, uint32_t key)
{
	return key < replica->n_keys ? replica->lists[key] : NULL;
}

/* The replica's digest is the sum of its lists' digests, so that a change of one list updates it. */
static uint64_t list_digest(uint32_t key, const struct list *list)
{
	return list == NULL ? 0 : app_digest(key, list->hash);
}

static void set_list(struct txn_replica *replica, uint32_t key, const struct list *list)
{
	if (key >= replica->n_keys) {
		replica->lists = arena_grow(replica->arena, replica->lists, sizeof(*replica->lists), replica->n_keys,
			key + (size_t)1, &replica->capacity);
		while (replica->n_keys <= key) {
			replica->lists[replica->n_keys++] = NULL;
		}
	}
	replica->digest += list_digest(key, list) - list_digest(key, replica->lists[key]);
	replica->lists[key] = list;
}

uint64_t txn_result_of(
	struct txn_shared *shared, const struct command *command, const struct list *const *lists, bool aborted)
{
	uint64_t result = command->kind;
	for (uint32_t i = 0; i < command->n_body; i++) {
		result = app_digest(result, list_hash(lists[i]));
	}
	result = (result & ~TXN_RESULT_ABORTED) | (aborted ? TXN_RESULT_ABORTED : 0);
	if (txn_outcome_of(shared, command->number, result) != NULL) {
		return result;
	}
	struct arena *arena = shared->lists.arena;
	if (command->number >= shared->n_outcomes) {
		size_t n = command->number + (size_t)1;
		shared->outcomes = arena_grow(
			arena, shared->outcomes, sizeof(*shared->outcomes), shared->n_outcomes, n, &shared->capacity);
		memset(shared->outcomes + shared->n_outcomes, 0, (n - shared->n_outcomes) * sizeof(*shared->outcomes));
		shared->n_outcomes = n;
	}
	struct txn_outcome *outcome = arena_alloc(arena, sizeof(*outcome) + command->n_body * sizeof(outcome->lists[0]));
	outcome->next = shared->outcomes[command->number];
	outcome->result = result;
	memcpy(outcome->lists, lists, command->n_body * sizeof(outcome->lists[0]));
	shared->outcomes[command->number] = outcome;
	return result;
}

static void read(const void *replica, const struct command *command, struct effect *effect)
{
	const struct txn_replica *own = replica;
	const struct txn_op *ops = command->body;
	const struct list *lists[TXN_OPS_MAX];
	for (uint32_t i = 0; i < command->n_body; i++) {
		lists[i] = list_at(own, ops[i].key);
	}
	effect->result = txn_result_of(own->shared, command, lists, false);
}

/* Has one of the lists that it appends to changed since its client read it? */
static bool aborts(const struct txn_replica *replica, const struct command *command)
{
	const struct txn_op *ops = command->body;
	bool checks = command->kind == TXN_COMMIT && replica->shared->settings->isolation == TXN_SNAPSHOT;
	for (uint32_t i = 0; i < command->n_body && checks; i++) {
		if (ops[i].element != 0 && list_at(replica, ops[i].key) != ops[i].seen) {
			return true;
		}
	}
	return false;
}

static void execute(
	void *replica, const struct command *command, struct log_place place, struct effect *effect, void *undo)
{
	struct txn_replica *own = replica;
	const struct txn_op *ops = command->body;
	const struct list *lists[TXN_OPS_MAX];
	bool aborted = aborts(own, command);
	if (undo != NULL) {
		((struct undo *)undo)->aborted = aborted;
	}
	if (command->kind == TXN_READ) {
		read(replica, command, effect);
		return;
	}
	for (uint32_t i = 0; i < command->n_body; i++) {
		lists[i] = list_at(own, ops[i].key);
		if (ops[i].element != 0 && !aborted) {
			lists[i] = lists_append(&own->shared->lists, ops[i].key, lists[i], ops[i].element);
			set_list(own, ops[i].key, lists[i]);
		}
	}
	effect->result = txn_result_of(own->shared, command, lists, aborted);
	effect->reject = aborted ? TXN_ABORTED : TXN_COUNTED;
}

static void undo_command(void *replica, const struct command *command, const void *undo)
{
	const struct txn_op *ops = command->body;
	bool changed = command->kind != TXN_READ && !((const struct undo *)undo)->aborted;
	for (uint32_t i = command->n_body; i-- > 0 && changed;) {
		if (ops[i].element != 0) {
			set_list(replica, ops[i].key, list_at(replica, ops[i].key)->before);
		}
	}
}

static uint64_t digest(const void *replica)
{
	return ((const struct txn_replica *)replica)->digest;
}

static void print_command(const void *settings, const struct command *command, char *out, size_t size)
{
	const struct txn_op *ops = command->body;
	int n = 0;
	out[0] = '\0';
	for (uint32_t i = 0; i < command->n_body && n >= 0 && (size_t)n < size; i++) {
		const char *comma = i == 0 ? "" : ", ";
		if (ops[i].element == 0) {
			n += snprintf(out + n, size - (size_t)n, "%sread key %u", comma, ops[i].key);
		} else {
			n += snprintf(out + n, size - (size_t)n, "%sappend %u to key %u", comma, ops[i].element, ops[i].key);
		}
	}
}

static void print_result(const void *settings, const struct command *command, uint64_t result, char *out, size_t size)
{
	snprintf(out, size, "%s", (result & TXN_RESULT_ABORTED) != 0 ? "aborted" : "done");
}

static const struct command_kind commands[] = {
	[TXN_READ] = {"read", COMMAND_READS},
	[TXN_WHOLE] = {"transaction", 0},
	[TXN_COMMIT] = {"commit", 0},
	{NULL, 0},
};
static const char *const rejects[] = {[TXN_COUNTED] = "", [TXN_ABORTED] = "aborted", NULL};

const struct app app_transactions = {
	.plugin = {PLUGIN("transactions", params, struct txn_settings),
		.summary =
			"database transactions that read and append to several lists, and are checked for isolation anomalies",
		.facts = "takes further requests"},
	.value_unit = "",
	.commands = commands,
	.rejects = rejects,
	.has_clients = true,
	.reads_at_end = true,
	.shared_size = sizeof(struct txn_shared),
	.replica_size = sizeof(struct txn_replica),
	.undo_size = sizeof(struct undo),
	.start = start,
	.begin = begin,
	.execute = execute,
	.undo = undo_command,
	.read = read,
	.digest = digest,
	.words = &txn_words,
	.outside_size = sizeof(struct txn_clients),
	.open = txn_open,
	.arrives = txn_arrives,
	.answered = txn_answered,
	.kpis = txn_kpis,
	.tables = txn_tables,
	.judge = txn_judge,
	.report = txn_report,
	.tell = print_command,
	.tell_result = print_result,
};
