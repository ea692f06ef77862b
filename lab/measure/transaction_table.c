/* The times of each transaction, for the table /transactions. These functions are only called in runs that
 * record them. */
#include "base/memory.h"
#include "environment.h"
#include "measure.h"
#include "clients/transaction_store.h"
#include "membership/membership.h"

#include <string.h>

static bool recorded(const struct lab *lab)
{
	return measure_records(lab, TABLE_TRANSACTIONS);
}

void transaction_submitted(struct lab *lab, transaction_id transaction)
{
	if (recorded(lab)) {
		struct transactions *all = lab->transactions;
		all->records = memory_grow(
			all->records, sizeof(*all->records), (size_t)transaction + 1, &all->records_capacity);
		all->records[transaction] = (struct transaction_record){
			.submitted = lab->world.now,
			.ordered = SIM_NEVER,
			.answered = SIM_NEVER,
			.answered_by = NODE_NONE,
			.reject = "",
		};
	}
}

void transaction_executed(
	struct lab *lab, const struct node *node, transaction_id transaction, struct log_place place, const char *reject)
{
	if (!recorded(lab) || node->byzantine || lab->transactions->records[transaction].ordered != SIM_NEVER) {
		return;
	}
	struct transaction_record *record = &lab->transactions->records[transaction];
	record->ordered = lab->world.now;
	record->instance = place.instance;
	record->view = own_view(lab, place.view);
	record->reject = reject;
}

void transaction_answered(struct lab *lab, transaction_id transaction, uint32_t by)
{
	if (recorded(lab)) {
		lab->transactions->records[transaction].answered = lab->world.now;
		lab->transactions->records[transaction].answered_by = by;
	}
}

void transaction_record_events(
	struct lab *lab, const struct node *node, transaction_id id, struct log_place place, const struct effect *effect)
{
	struct transaction *transaction = transaction_of(lab, id);
	if (node->byzantine || transaction->events_recorded || !measure_records(lab, TABLE_EVENTS)) {
		return;
	}
	transaction->events_recorded = true;
	for (uint32_t i = 0; i < effect->n_events; i++) {
		const struct app_event *event = &effect->events[i];
		measure_row(lab, TABLE_EVENTS,
			(union cell[]){{.integer = (int64_t)lab->number.run}, {.integer = id}, {.integer = i},
				{.real = sim_time_to_s(lab->world.now)}, {.integer = (int64_t)place.instance},
				{.string = environment_of(lab, id)->app->events[event->kind]}, {.integer = (int64_t)event->subject},
				{.integer = event->values[0]}, {.integer = event->values[1]}});
	}
}

static double seconds(sim_time at)
{
	return at == SIM_NEVER ? real_nan() : sim_time_to_s(at);
}

/* The value of a column that belongs to another application. */
static union cell empty_cell(enum column_type type)
{
	return type == COLUMN_INT ? (union cell){.integer = -1}
		: type == COLUMN_REAL ? (union cell){.real = real_nan()}
							  : (union cell){.string = ""};
}

/* Finds the columns of the run's application. Returns their number. */
static size_t own_columns(const struct lab *lab, const struct table_schema *schema, size_t places[APP_COLUMNS_MAX])
{
	const struct column *columns = lab->app->command_columns;
	size_t n = 0;
	for (; columns != NULL && columns[n].name != NULL; n++) {
		assert(n < APP_COLUMNS_MAX);
		places[n] = (size_t)schema_find(schema, columns[n].name);
	}
	return n;
}

/* The client's number; -1 for a gateway where clients are nodes of their own. */
static int64_t client_column(const struct lab *lab, uint32_t sender)
{
	int64_t n = lab->app->has_clients ? lab->world.n_validators : 0;
	return sender >= n ? sender - n : -1;
}

void transactions_table(struct lab *lab)
{
	const struct app *app = lab->app;
	const struct table_schema *schema = &lab->measure->schemas->tables[TABLE_TRANSACTIONS];
	union cell cells[12 + 8 * APP_COLUMNS_MAX];
	assert(schema->n_columns <= sizeof(cells) / sizeof(cells[0]));
	union cell own[APP_COLUMNS_MAX];
	size_t places[APP_COLUMNS_MAX], n_own = own_columns(lab, schema, places);
	for (size_t i = 12; i < schema->n_columns; i++) {
		cells[i] = empty_cell(schema->columns[i].type);
	}
	for (size_t i = 0; i < lab->transactions->n; i++) {
		const struct transaction *transaction = transaction_of(lab, (transaction_id)i);
		const struct transaction_record *record = &lab->transactions->records[i];
		bool ordered = record->ordered != SIM_NEVER;
		const struct command *command = &transaction->command;
		const union cell first[12] = {{.integer = (int64_t)lab->number.run}, {.integer = (int64_t)i},
			{.integer = client_column(lab, command->sender)},
			{.integer = transaction->item == OUTSIDE_NO_ITEM ? -1 : (int64_t)transaction->item},
			{.string = environment_of(lab, (transaction_id)i)->app->commands[command->kind].name},
			{.real = seconds(record->submitted)}, {.real = seconds(record->ordered)},
			{.real = seconds(record->answered)}, {.integer = ordered ? (int64_t)record->instance : -1},
			{.integer = ordered ? (int64_t)record->view : -1}, {.string = record->reject},
			{.integer = record->answered_by == NODE_NONE ? -1 : (int64_t)record->answered_by}};
		memcpy(cells, first, sizeof(first));
		bool ours = (transaction->flags & (TRANSACTION_TREASURY | TRANSACTION_STEP)) == 0;
		if (n_own > 0 && ours) {
			app->command_cells(lab->environment, lab->environment->state, command, own);
		}
		for (size_t k = 0; k < n_own; k++) {
			cells[places[k]] = ours ? own[k] : empty_cell(schema->columns[places[k]].type);
		}
		measure_row(lab, TABLE_TRANSACTIONS, cells);
	}
}
