#include "transactions_app.h"
#include "kpi_value.h"

#include "base/memory.h"
#include "workloads/outside.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

bool txn_open(struct outside *outside, void *state, char error[256])
{
	struct txn_clients *clients = state;
	const struct txn_settings *settings = outside_settings(outside);
	clients->appended = arena_array(outside_arena(outside), uint32_t, settings->keys);
	if (outside->has_programs) {
		outside_hold(outside); /* until the last reads have begun */
	}
	return true;
}

/* --- Histories --- */

struct text {
	char *bytes;
	size_t n, capacity;
};

__attribute__((format(printf, 2, 3))) static void add(struct text *text, const char *format, ...)
{
	va_list arguments;
	text->bytes = memory_grow(text->bytes, 1, text->n + 64, &text->capacity);
	va_start(arguments, format);
	text->n += (size_t)vsnprintf(text->bytes + text->n, 64, format, arguments);
	va_end(arguments);
}

static void add_list(struct text *text, const struct list *list)
{
	uint32_t n = list_length(list);
	uint32_t *elements = memory_zeroed(n + (size_t)1, sizeof(*elements));
	for (uint32_t i = n; i > 0; i--, list = list->before) {
		elements[i - 1] = list->element;
	}
	add(text, "[");
	for (uint32_t i = 0; i < n; i++) {
		add(text, "%s%u", i == 0 ? "" : ",", elements[i]);
	}
	add(text, "]");
	free(elements);
}

/* Records an operation as [["append",3,1],["r",3,null]]; after the answer with the lists that were read. */
static void record_history(struct outside *outside, const struct txn *txn, enum operation_type type)
{
	if (!outside_keeps_history(outside)) {
		return;
	}
	struct text text = {0};
	for (uint32_t i = 0; i < txn->n_ops; i++) {
		const struct txn_op *op = &txn->ops[i];
		add(&text, "%s[\"%s\",%u,", i == 0 ? "[" : ",", op->element != 0 ? "append" : "r", op->key);
		if (op->element != 0) {
			add(&text, "%u", op->element);
		} else if (type == OPERATION_OK) {
			add_list(&text, txn->results[i]);
		} else {
			add(&text, "null");
		}
		add(&text, "]");
	}
	add(&text, "]");
	outside_history(outside, type,
		&(struct client_operation){
			.client = txn->client, .number = txn->id, .what = "txn", .key = -1, .value = text.bytes});
	free(text.bytes);
}

/* --- What clients do --- */

/* Draws an operation. A full list is replaced by a new one. */
static struct txn_op draw_operation(
	const struct txn_settings *settings, struct txn_clients *clients, struct random_stream *stream)
{
	/* Always three draws, so that `conflict` does not change which operations read. */
	bool reads = random_unit(stream) < settings->reads;
	bool first = random_unit(stream) < settings->common.conflict;
	uint64_t any = random_below(stream, (uint64_t)settings->keys);
	uint32_t place = first ? 0 : (uint32_t)any, most = (uint32_t)settings->appends;
	uint32_t *appended = &clients->appended[place];
	struct txn_op op = {.key = place + (uint32_t)settings->keys * (*appended / most)};
	if (!reads) {
		op.element = *appended % most + 1;
		++*appended;
	}
	return op;
}

/* Transactions of two commands read first, then append. */
static void put_reads_first(struct txn_op *ops, uint32_t n)
{
	struct txn_op appends[TXN_OPS_MAX];
	uint32_t n_reads = 0, n_appends = 0;
	for (uint32_t i = 0; i < n; i++) {
		if (ops[i].element == 0) {
			ops[n_reads++] = ops[i];
		} else {
			appends[n_appends++] = ops[i];
		}
	}
	memcpy(ops + n_reads, appends, n_appends * sizeof(*appends));
}

static void submit(struct outside *outside, uint32_t item, const struct txn *txn, enum txn_command kind)
{
	const struct txn_settings *settings = outside_settings(outside);
	const struct command command = {
		COMMAND_BY(txn->client, kind, txn->ops[0].key, (uint32_t)settings->common.size_bytes + 8 * txn->n_ops),
		.argument = {.integer = {txn->id - item}}, .body = txn->ops, .n_body = txn->n_ops};
	outside_submit(outside, item, &command);
}

/* Adds a transaction to the history, and submits it. Items arrive in the order of their numbers. */
static void invoke(
	struct outside *outside, struct txn_clients *clients, uint32_t item, struct txn txn, enum txn_command kind)
{
	txn.id = item > clients->n_txns ? item : (uint32_t)clients->n_txns;
	txn.invoked = ++clients->clock;
	clients->txns = arena_grow(outside_arena(outside), clients->txns, sizeof(*clients->txns), clients->n_txns,
		txn.id + (size_t)1, &clients->capacity);
	clients->n_txns = txn.id + (size_t)1;
	clients->txns[txn.id] = txn;
	record_history(outside, &txn, OPERATION_INVOKE);
	submit(outside, item, &txn, kind);
}

/* A program receives each transaction as one command, and must itself isolate it. */
static void draw_transaction(struct outside *outside, struct txn_clients *clients, uint32_t item, uint32_t client)
{
	const struct txn_settings *settings = outside_settings(outside);
	struct random_stream stream = random_stream_make(outside_seed(outside), RANDOM_ITEM, item);
	uint32_t n = 1 + (uint32_t)random_below(&stream, (uint64_t)settings->length);
	struct txn_op *ops = arena_array(outside_arena(outside), struct txn_op, n);
	bool writes = false;
	for (uint32_t i = 0; i < n; i++) {
		ops[i] = draw_operation(settings, clients, &stream);
		writes = writes || ops[i].element != 0;
	}
	bool at_once = settings->isolation == TXN_SERIALIZABLE || outside->has_programs;
	if (!at_once) {
		put_reads_first(ops, n);
	}
	invoke(outside, clients, item, (struct txn){.ops = ops, .n_ops = n, .client = client},
		at_once && writes ? TXN_WHOLE : TXN_READ);
}

void txn_arrives(struct outside *outside, void *state, uint32_t item)
{
	((struct txn_clients *)state)->n_open++;
	draw_transaction(outside, state, item, outside_client(outside, item));
}

/* Reads the keys, as an item of its own. */
static void read_keys(
	struct outside *outside, struct txn_clients *clients, uint32_t client, const struct txn_op *ops, uint32_t n)
{
	struct txn_op *kept = arena_array(outside_arena(outside), struct txn_op, n);
	memcpy(kept, ops, n * sizeof(*ops));
	invoke(outside, clients, outside_item(outside, client), (struct txn){.ops = kept, .n_ops = n, .client = client},
		TXN_READ);
}

/* No checker sees the state of a program. At the end, a client therefore reads all lists, so that each lost append shows. */
static void read_all_lists(struct outside *outside, struct txn_clients *clients, uint32_t client)
{
	const struct txn_settings *settings = outside_settings(outside);
	struct txn_op ops[TXN_OPS_MAX];
	uint32_t n = 0;
	for (uint32_t place = 0; place < settings->keys; place++) {
		for (uint32_t list = 0; list * (uint64_t)settings->appends < clients->appended[place]; list++) {
			ops[n++] = (struct txn_op){.key = place + (uint32_t)settings->keys * list};
			if (n == TXN_OPS_MAX) {
				read_keys(outside, clients, client, ops, n);
				n = 0;
			}
		}
	}
	if (n > 0) {
		read_keys(outside, clients, client, ops, n);
	}
}

/* After an error, the client tries again with new elements. Returns whether the item is done. */
static bool after_program_answer(
	struct outside *outside, struct txn_clients *clients, uint32_t item, const struct txn *txn)
{
	const struct workload_common *common = outside_settings(outside);
	uint32_t n_validators = outside_n_validators(outside);
	if (txn->status != TXN_OK && clients->reads_last) {
		invoke(outside, clients, item, (struct txn){.ops = txn->ops, .n_ops = txn->n_ops, .client = txn->client},
			TXN_READ);
		return false;
	}
	if (txn->status != TXN_OK) {
		draw_transaction(outside, clients, item, txn->client);
		return false;
	}
	if (!clients->reads_last && --clients->n_open == 0 && !outside_wants_items(outside)) {
		clients->reads_last = true;
		for (uint32_t i = 0; i < common->clients && i < n_validators; i++) {
			read_all_lists(outside, clients, n_validators + i);
		}
		outside_let_go(outside);
	}
	return true;
}

/* The lists have been read: submits the appends. False: there are none. */
static bool submit_appends(struct outside *outside, uint32_t item, struct txn *txn, const struct txn_outcome *read)
{
	struct txn_op *ops = arena_array(outside_arena(outside), struct txn_op, txn->n_ops);
	bool writes = false;
	for (uint32_t i = 0; i < txn->n_ops; i++) {
		ops[i] = txn->ops[i];
		ops[i].seen = read->lists[i];
		writes = writes || ops[i].element != 0;
	}
	txn->results = read->lists;
	if (writes) {
		txn->ops = ops;
		submit(outside, item, txn, TXN_COMMIT);
	}
	return writes;
}

bool txn_answered(struct outside *outside, void *state, const struct command *command, uint64_t result)
{
	struct txn_clients *clients = state;
	uint32_t item = outside_item_of(outside, command->number);
	struct txn *txn = &clients->txns[item + (uint32_t)command->argument.integer[0]];
	const struct txn_outcome *outcome = txn_outcome_of(outside_shared(outside), command->number, result);
	if (command->kind == TXN_READ && outcome != NULL && submit_appends(outside, item, txn, outcome)) {
		return false;
	}
	txn->answered = ++clients->clock;
	if (outcome != NULL) { /* after a forged result or a program's vague error, the operation stays open */
		bool failed = (result & TXN_RESULT_ABORTED) != 0;
		txn->status = failed ? TXN_FAILED : TXN_OK;
		txn->results = command->kind == TXN_WHOLE ? outcome->lists : txn->results;
		clients->n_aborts += failed;
		record_history(outside, txn, failed ? OPERATION_FAIL : OPERATION_OK);
	}
	return !outside->has_programs || after_program_answer(outside, clients, item, txn);
}

/* --- Anomalies --- */

static const struct column anomaly_columns[] = {
	COLUMN(INT, "run", "", "index of the run"),
	COLUMN(STRING, "anomaly", "", "name of the anomaly, as in docs/topics/workloads/transactions.md"),
	COLUMN(INT, "transactions", "", "number of transactions involved"),
	COLUMN(INT, "item", "", "the first of the transactions involved"),
	COLUMN(STRING, "detail", "", "description of the dependencies between the transactions involved"),
	{.name = NULL},
};

const struct table txn_tables[] = {
	{"anomalies",
		"one row per isolation anomaly: a group of dependencies that no serial order of the transactions explains",
		anomaly_columns},
	{.name = NULL},
};

struct reporting {
	struct outside *outside;
	struct txn_clients *clients;
	bool checks_invariant;
};

/* Does the scenario's isolation level exclude this anomaly? */
static bool violates_isolation(const struct txn_settings *settings, enum anomaly_kind kind)
{
	bool skews = kind == ANOMALY_WRITE_SKEW || kind == ANOMALY_G2;
	return settings->isolation == TXN_SERIALIZABLE || (settings->isolation == TXN_SNAPSHOT && !skews) ||
		kind < ANOMALY_LOST_UPDATE;
}

static void report_anomaly(void *context, const struct anomaly *anomaly)
{
	const struct reporting *reporting = context;
	struct outside *outside = reporting->outside;
	const struct txn *first = &reporting->clients->txns[anomaly->txns[0]];
	const struct txn *second = anomaly->n > 1 ? &reporting->clients->txns[anomaly->txns[1]] : first;
	char name[40], text[700];
	reporting->clients->n_anomalies[anomaly->kind]++;
	snprintf(name, sizeof(name), "%s%s", anomaly_names[anomaly->kind], anomaly->realtime ? "-realtime" : "");
	if (outside_records(outside, 0)) {
		outside_row(outside, 0,
			(union cell[]){
				{.string = name}, {.integer = anomaly->n}, {.integer = first->id}, {.string = anomaly->what}});
	}
	if (reporting->checks_invariant && violates_isolation(outside_settings(outside), anomaly->kind)) {
		snprintf(text, sizeof(text), "%s: %s", name, anomaly->what);
		outside_violated(outside,
			&(struct app_violation){
				.invariant = "isolation",
				.at_ns = outside_now(outside),
				.first = first->id,
				.second = second->id,
				.clients = {first->client, second->client},
				.values = {first->id, second->id},
				.what = arena_strdup(outside_arena(outside), text),
			});
	}
}

static void analyse(struct outside *outside, struct txn_clients *clients, bool checks_invariant)
{
	if (!clients->analysed) {
		clients->analysed = true;
		anomalies_find(
			clients->txns, clients->n_txns, report_anomaly, &(struct reporting){outside, clients, checks_invariant});
	}
}

void txn_judge(struct outside *outside, void *state)
{
	analyse(outside, state, true);
}

/* Anomalies are counted even where no invariant forbids them. */
void txn_report(struct outside *outside, void *state)
{
	const struct workload_common *common = outside_settings(outside);
	analyse(outside, state, false);
	if (outside->has_programs && !((const struct txn_clients *)state)->reads_last) {
		outside_add_note(outside, NOTE("no-last-reads"));
		return;
	}
	if (common->arrivals.plugin == NULL && common->clients * common->outstanding == 1) {
		outside_add_note(outside, NOTE("no-concurrency"));
	}
}

static double count_anomalies(const struct measured *run, enum anomaly_kind from, enum anomaly_kind to)
{
	const struct txn_clients *clients = run->application;
	uint64_t n = 0;
	for (enum anomaly_kind kind = from; kind <= to; kind++) {
		n += clients->n_anomalies[kind];
	}
	return (double)n;
}

KPI_VALUE(anomalies, count_anomalies(run, 0, ANOMALY_N - 1));
KPI_VALUE(lost_updates, count_anomalies(run, ANOMALY_LOST_UPDATE, ANOMALY_LOST_UPDATE));
KPI_VALUE(write_skews, count_anomalies(run, ANOMALY_WRITE_SKEW, ANOMALY_WRITE_SKEW));
KPI_VALUE(aborted, (double)((const struct txn_clients *)run->application)->n_aborts);

const struct kpi_table txn_kpis[] = {
	{.kpis = (const struct
		 kpi[]){{KPI(COUNT, "transactions_aborted", "aborted transactions", aborted), .covers = COVERS_ALL,
					.help =
						"number of transactions that were aborted, as reported to their clients, in the `transactions` "
						"workload with snapshot isolation"},
		 {KPI(COUNT, "anomalies", "anomalies", anomalies), .covers = COVERS_ALL, .importance = KPI_OUTCOME,
			 .shown = {.heading = "anomalies", .not_zero = true},
			 .help = "number of isolation anomalies that clients observed in the `transactions` workload. Connected "
					 "dependency cycles are counted as one anomaly. `record: [anomalies]` lists them"},
		 {KPI(COUNT, "lost_updates", "lost updates", lost_updates), .covers = COVERS_ALL,
			 .help = "number of lost updates in the `transactions` workload: two transactions read the same list, and "
					 "both appended to it"},
		 {KPI(COUNT, "write_skews", "write skews", write_skews), .covers = COVERS_ALL,
			 .help =
				 "number of write skews in the `transactions` workload: two transactions appended to different lists, "
				 "and neither saw the other's append"},
		 {0}},
		.view = VIEW_CLIENTS},
	{0},
};
