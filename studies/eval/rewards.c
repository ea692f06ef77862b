/* `synod eval` for reward strategies: each row's share of the pool, in whole units. It also has two rules of
 * its own: the value of contributions, and the gas of a session. */
#include "evaluation.h"

#include "tables/take_columns.h"
#include "workloads/rewards.h"
#include "workloads/rule_context.h"
#include "base/notice.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#define NUMBER_MAX 9007199254740992. /* the limit up to which doubles represent all integers exactly */

/* Returns columns of whole numbers, row by row, or NULL after an error. */
static const double *read_whole(const struct evaluation *it, const struct csv_table *table, const char *columns)
{
	const struct columns_request request = {.columns = columns};
	char note[TEXT_NOTES_BYTES], error[256];
	const struct csv_table *taken = columns_take(it->arena, table, &request, note, error);
	if (taken == NULL) {
		table_input_fail(it->input, "the file %s", error);
		return NULL;
	}
	for (size_t i = 0; i < taken->n_rows * taken->n_columns; i++) {
		double value = taken->cells[i];
		if (!(value >= 0 && value <= NUMBER_MAX && floor(value) == value)) {
			table_input_fail(it->input, "line %u: %s must be a whole number from 0 to 2^53, got %.17g",
				taken->lines[i / taken->n_columns], taken->column_names[i % taken->n_columns], value);
			return NULL;
		}
	}
	return taken->cells;
}

/* Reads merits from their columns, or computes them from contributions. */
static bool read_merits(const struct evaluation *it, bool uses_quality, struct treasury_settings *settings,
	const struct csv_table *table, struct merit *merits)
{
	if (column_called(table, "score") != SIZE_MAX) {
		const double *cells = read_whole(it, table, uses_quality ? "score|quality|reliability" : "score");
		for (size_t i = 0; i < table->n_rows && cells != NULL; i++) {
			const double *row = &cells[uses_quality ? 3 * i : i];
			merits[i].score = (int64_t)row[0];
			merits[i].quality = uses_quality ? (int64_t)row[1] : 0;
			merits[i].reliability = uses_quality ? (int64_t)row[2] : 0;
		}
		return cells != NULL;
	}
	const struct shape shape = {.n_validators = (uint32_t)table->n_rows};
	bool no_column = false;
	const struct columns_request request = {.columns = TREASURY_COLUMNS, .is_missing = &no_column};
	const char *param = "data";
	char note[TEXT_NOTES_BYTES], error[256];
	settings->data = columns_take(it->arena, table, &request, note, error);
	if (settings->data == NULL || !treasury_finish(settings, &shape, &param, error)) {
		const bool of_file = strcmp(param, "data") == 0;
		return table_input_fail(it->input, "%s%s %s%s", of_file ? "the file" : param, of_file ? "" : ":", error,
			no_column ? "; or give the scores directly, in a column `score`" : "");
	}
	if (note[0] != '\0') {
		fprintf(it->input->notes, "%s%s\n", notice_label(NOTICE_NOTE), note);
	}
	for (uint32_t i = 0; i < table->n_rows; i++) {
		struct contribution contribution = contribution_of_row(settings, i);
		merits[i] = contribution_merit(&contribution, (enum consistency)settings->consistency);
	}
	return true;
}

static const struct plugin contributions = {PLUGIN("contributions", treasury_params, struct treasury_settings),
	.summary = "quality, reliability and score of each row of contributions", .finish = treasury_finish};

static const struct plugin gas = {
	.name = "gas",
	.summary = "gas that sessions use, from rows of participants, epochs and batch",
	.settings_size = 1,
};

static const struct plugin *const rules[] = {&contributions, &gas, NULL};

const struct registry eval_reward_registry = {.sort = "reward rule", .plural = "reward rules", .plugins = rules};

static void print_money(const struct evaluation *it, money amount)
{
	char digits[MONEY_DIGITS];
	money_print(amount, digits);
	fprintf(it->out, "%s\n", digits);
}

/* Divides a pool for each session: each run of rows with one number in the column `item`, or else all rows. A row's sender
 * is its place in the session, or its number in the column `sender`. */
static bool divide_sessions(const struct evaluation *it, const struct plugin_value *rule, const struct csv_table *table,
	struct merit *merits, money *amounts)
{
	const struct reward_strategy *strategy = (const void *)rule->plugin;
	const struct treasury_settings *settings = rule->settings;
	const uint32_t n = (uint32_t)table->n_rows;
	const double *items = NULL, *senders = NULL;
	const size_t stake = strategy->uses_context ? column_called(table, "stake") : SIZE_MAX;
	if (strategy->uses_context &&
		((column_called(table, "item") != SIZE_MAX && (items = read_whole(it, table, "item")) == NULL) ||
			(column_called(table, "sender") != SIZE_MAX && (senders = read_whole(it, table, "sender")) == NULL))) {
		return false;
	}
	double *stakes = arena_array(it->arena, double, n + SIM_NODES_MAX);
	struct rule_context context = {
		.seed = 1, .stakes = {stakes, n + SIM_NODES_MAX}, .room = &(struct script_memory_room){.arena = it->arena}};
	for (uint32_t first = 0, end = 0; first < n; first = end, context.item++) {
		for (; end < n && (items == NULL || items[end] == items[first]); end++) {
			merits[end].who = senders == NULL ? end - first : (uint32_t)fmin(senders[end], SIM_NODES_MAX);
			stakes[merits[end].who] = stake == SIZE_MAX ? 1 : table->cells[end * table->n_columns + stake];
			if (merits[end].who == SIM_NODES_MAX || !(stakes[merits[end].who] >= 0)) {
				return table_input_fail(it->input, "line %u: a sender must be below %u, and a stake at least 0",
					table->lines[end], SIM_NODES_MAX);
			}
		}
		context.time_s = (double)context.item;
		if (!rewards_divide(strategy, settings, settings->pool, merits + first, end - first,
				arena_array(it->arena, bool, end - first), amounts + first, &context)) {
			return table_input_fail(it->input, "pool and scores are too large: a product exceeds 128 bits");
		}
		context.memory = context.memory_after = script_memory_copy(&context.memory_after, it->arena);
	}
	return true;
}

bool eval_rewards(const struct evaluation *it, const struct plugin_value *rule)
{
	static const struct csv_request request = {.columns = "score|seconds|participants", .missing = true};
	const struct csv_table *table = table_input_read(it->input, &request, it->arena);
	if (table == NULL) {
		return false;
	}
	const uint32_t n = (uint32_t)table->n_rows;
	if (rule->plugin == &gas) {
		const double *cells = read_whole(it, table, "participants|epochs|batch");
		for (uint32_t i = 0; i < n && cells != NULL; i++) {
			const double *row = &cells[3 * i];
			print_money(it, treasury_session_gas((int64_t)row[0], (int64_t)row[1], (int64_t)row[2]));
		}
		return cells != NULL;
	}
	const struct reward_strategy *strategy = rule->plugin == &contributions ? NULL : (const void *)rule->plugin;
	struct treasury_settings *settings = rule->settings;
	struct merit *merits = arena_array(it->arena, struct merit, n);
	money *amounts = arena_array(it->arena, money, n);
	if (!read_merits(it, strategy == NULL || strategy->uses_quality, settings, table, merits)) {
		return false;
	}
	if (strategy != NULL && !divide_sessions(it, rule, table, merits, amounts)) {
		return false;
	}
	for (uint32_t i = 0; i < n; i++) {
		if (strategy != NULL) {
			print_money(it, amounts[i]);
		} else {
			fprintf(it->out, "%lld,%lld,%lld\n", (long long)merits[i].quality, (long long)merits[i].reliability,
				(long long)merits[i].score);
		}
	}
	return true;
}
