/* `synod eval` for rules that know senders and have a memory. The rows of the file form one item, or a series of items. Each
 * rule keeps its memory from item to item, and an item's truth is known from the next item on. */
#include "evaluation.h"

#include "base/facts.h"
#include "sim/real.h"
#include "workloads/rewards.h"
#include "workloads/rule_context.h"

#include <math.h>
#include <string.h>

enum { SCORER, AGGREGATOR, CREDIT, RULES };

struct series {
	const struct evaluation *it;
	const struct series_rules *rules;
	const struct participants *file;
	struct rule_context contexts[RULES];
	struct script_memory_room rooms[RULES][2]; /* a call reads one, and writes the other */
	const struct known_truth *truths;
	uint64_t n_items;
	double time_s;
	/* By sender. */
	uint32_t n_senders, n_network; /* so far, and in the whole file */
	double *stakes, *ages_s, *weights, *credit_sums;
	uint64_t *n_reports, *last_item; /* last_item: from 1 */
	/* The current item. */
	const char *name; /* NULL: the file has one item */
	struct rows reports;
	double *values, *scores, *confidence, *results, *decision, truth;
	uint32_t *senders;
};

static double cell_or(const double *column, uint32_t row, double otherwise)
{
	return column == NULL || isnan(column[row]) ? otherwise : column[row];
}

/* May a vector have gaps, which are NaN? Only an aggregator that declares it takes them, and no step before it does. */
static bool takes_gaps(const struct series_rules *rules)
{
	const struct aggregator_common *common = rules->aggregator.settings;
	return rules->aggregator.plugin != NULL && rules->scorer.plugin == NULL && rules->rewards.plugin == NULL &&
		common->before == MIXING_NONE && plugin_declares(&rules->aggregator, "takes gaps in vectors");
}

/* Adds a row to the current item, whose first row is `first`. A row without any value is no report. */
static bool add_row(struct series *series, uint32_t first, uint32_t row)
{
	const struct participants *file = series->file;
	const double *values = file->values + (size_t)row * file->dims;
	const uint32_t sender = file->senders == NULL ? row - first : file->senders[row], i = series->reports.n;
	uint32_t n_missing = 0;
	for (uint32_t k = 0; k < file->dims; k++) {
		n_missing += isnan(values[k]);
	}
	if (n_missing > 0 && n_missing < file->dims && !takes_gaps(series->rules)) {
		return table_input_refuse(series->it->input, "line %u: some values are missing", file->lines[row]);
	}
	if (series->last_item[sender] == series->n_items + 1) {
		return table_input_refuse(series->it->input,
			"line %u: the sender has reported this item already; a column `item` tells items apart", file->lines[row]);
	}
	series->last_item[sender] = series->n_items + 1;
	series->n_senders = sender < series->n_senders ? series->n_senders : sender + 1;
	series->stakes[sender] = cell_or(file->stakes, row, series->stakes[sender]);
	series->ages_s[sender] = cell_or(file->ages_s, row, 0);
	series->truth = cell_or(file->truths, row, series->truth);
	series->time_s = cell_or(file->times_s, row, series->time_s);
	memcpy(series->values + (size_t)i * file->dims, values, file->dims * sizeof(*values));
	series->senders[i] = sender;
	series->scores[i] = cell_or(file->scores, row, 1);
	series->confidence[i] = cell_or(file->confidence, row, 0) > 0 ? file->confidence[row] : real_nan();
	series->reports.n += n_missing < file->dims;
	return true;
}

static struct rule_context *context_for(struct series *series, size_t rule)
{
	struct rule_context *context = &series->contexts[rule];
	struct script_memory_room *rooms = series->rooms[rule];
	const struct script_memory memory = context->memory_after;
	*context = (struct rule_context){.item = series->n_items,
		.seed = 1,
		.time_s = series->time_s,
		.earlier_s = series->ages_s,
		.stakes = series->reports.stakes,
		.truths = series->truths,
		.n_told = context->called ? truths_count(context->truths) : context->n_told,
		.memory = memory,
		.room = memory.bytes == rooms[0].bytes ? &rooms[1] : &rooms[0],
		.memory_after = memory,
		.weights = series->weights};
	return series->reports.context = context;
}

/* In a series, each line begins with its item and with what it holds. */
static void print_line(const struct series *series, const char *what, bool is_result, const double *numbers, uint32_t n)
{
	FILE *out = series->it->out;
	if (series->name != NULL && strpbrk(series->name, ",\"\n") != NULL) {
		fputc('"', out);
		for (const char *at = series->name; *at != '\0'; at++) {
			fprintf(out, *at == '"' ? "\"%c" : "%c", *at);
		}
		fputs("\",", out);
	} else if (series->name != NULL) {
		fprintf(out, "%s,", series->name);
	}
	if (n == 0) {
		fprintf(out, "%s\n", what);
		return;
	}
	if (series->name != NULL || !is_result) {
		fprintf(out, "%s,", what);
	}
	eval_print_row(series->it, numbers, n);
}

/* Ends the collection, and prints a line for each KPI that the rule has recorded. */
static void print_kpis(const struct series *series, const struct eval_kpis *kpis)
{
	own_kpis_collect(NULL, NULL);
	for (unsigned i = 0; i < kpis->declared.n; i++) {
		if (kpis->samples.n[i] > 0) {
			const double value = own_kpis_value(&kpis->declared, &kpis->samples, i);
			print_line(series, kpis->declared.all[i].column, false, &value, 1);
		}
	}
}

static void score(struct series *series, struct eval_kpis *kpis)
{
	const struct plugin_value *rule = &series->rules->scorer;
	const struct rows *reports = &series->reports;
	const struct scoring given = {.n = reports->n,
		.dims = reports->dims,
		.predictions = reports->values,
		.confidence = reports->confidence,
		.nodes = reports->senders,
		.n_participants = series->file->n,
		.item = series->n_items,
		.context = context_for(series, SCORER)};
	struct arena scratch = {0};
	eval_collect(kpis, rule, NULL);
	((const struct scorer *)(const void *)rule->plugin)
		->score(rule->settings, &given, series->results, arena_array(&scratch, double, SCORER_SCRATCH(reports->n)));
	arena_finish(&scratch);
	for (uint32_t i = 0; i < reports->n && series->name == NULL; i++) {
		eval_print_row(series->it, &series->results[i], 1);
	}
	if (series->name != NULL) {
		print_line(series, "scores", true, series->results, reports->n);
	}
}

/* As aggregator_check, which must not take a gap for a number that is not finite. */
static bool check_reports(
	const struct plugin_value *rule, const struct rows *reports, uint32_t n_faulty, char error[256])
{
	struct arena scratch = {0};
	const size_t n = (size_t)reports->n * reports->dims;
	double *values = arena_array(&scratch, double, n + 1);
	for (size_t i = 0; i < n; i++) {
		values[i] = isnan(reports->values[i]) ? 0 : reports->values[i];
	}
	struct rows filled = *reports;
	filled.values = values;
	const bool good = aggregator_check(rule, &filled, n_faulty, error);
	arena_finish(&scratch);
	return good;
}

static bool aggregate(struct series *series, struct eval_kpis *kpis)
{
	const struct plugin_value *rule = &series->rules->aggregator;
	const struct rows *reports = &series->reports;
	struct aggregator_common *common = rule->settings;
	const int64_t n_given = common->n_faulty; /* `auto` follows each item */
	struct rule_context *context = context_for(series, AGGREGATOR);
	context->n_faulty = n_given == PARAM_AUTO_VALUE ? (series->n_network - 1) / 3 : (uint32_t)n_given;
	if (n_given == PARAM_AUTO_VALUE && reports->n > 0) {
		common->n_faulty = aggregator_auto_faulty(rule, reports->n);
	}
	char error[256];
	if (!eval_complete(series->it, rule, reports->n, 0)) {
		return false;
	}
	if (!check_reports(rule, reports, (uint32_t)common->n_faulty, error)) {
		return table_input_fail(series->it->input, "%s", error);
	}
	struct arena scratch = {0};
	eval_collect(kpis, NULL, rule);
	aggregator_apply(rule, reports, (uint32_t)common->n_faulty, series->decision, &scratch);
	arena_finish(&scratch);
	common->n_faulty = n_given;
	if (isnan(*series->decision)) {
		print_line(series, "undecided", true, NULL, 0);
		return true;
	}
	print_line(series, "decision", true, series->decision, reports->dims);
	if (context->has_interval) {
		print_line(series, "interval", false, context->interval, 2);
	}
	if (context->has_weights) {
		for (uint32_t i = 0; i < reports->n; i++) {
			series->results[i] = series->weights[reports->senders[i]];
		}
		print_line(series, "weights", false, series->results, reports->n);
	}
	return true;
}

/* Without an aggregator of its own, a reward rule sees the decision of the default, which is the median. */
static void credit(struct series *series)
{
	const struct plugin_value *rule = &series->rules->rewards;
	const struct rows *reports = &series->reports;
	for (uint32_t k = 0; k < reports->dims && series->rules->aggregator.plugin == NULL; k++) {
		for (uint32_t i = 0; i < reports->n; i++) {
			series->results[i] = reports->values[(size_t)i * reports->dims + k];
		}
		series->decision[k] = median_in_place(series->results, reports->n);
	}
	context_for(series, CREDIT)->decision = isnan(*series->decision) ? NULL : series->decision;
	((const struct reward_strategy *)(const void *)rule->plugin)->credit(rule->settings, reports, series->results);
	print_line(series, "credits", false, series->results, reports->n);
	for (uint32_t i = 0; i < reports->n; i++) {
		series->credit_sums[reports->senders[i]] += series->results[i];
		series->n_reports[reports->senders[i]]++;
	}
}

static bool close_item(struct series *series)
{
	const struct series_rules *rules = series->rules;
	if (series->reports.n == 0) {
		print_line(series, "undecided", true, NULL, 0);
		return true;
	}
	struct eval_kpis kpis = {0};
	if (rules->scorer.plugin != NULL) {
		score(series, &kpis);
	}
	if (rules->aggregator.plugin != NULL && !aggregate(series, &kpis)) {
		return false;
	}
	print_kpis(series, &kpis);
	if (rules->rewards.plugin != NULL) {
		credit(series);
	}
	return true;
}

static void learn_truth(struct series *series)
{
	if (!isnan(series->truth)) {
		struct known_truth *known = arena_new(series->it->arena, struct known_truth);
		*known = (struct known_truth){series->truths, truths_count(series->truths) + 1, series->n_items, series->truth};
		series->truths = known;
	}
}

/* The number of senders in the whole file. Without their names, it is the most rows of an item. */
static uint32_t count_network(const struct participants *file)
{
	uint32_t n = 1;
	for (uint32_t row = 0, first = 0; row < file->n; row++) {
		first = file->items != NULL && file->items[row] != file->items[first] ? row : first;
		const uint32_t sender = file->senders == NULL ? row - first : file->senders[row];
		n = sender < n ? n : sender + 1;
	}
	return n;
}

static void allocate(struct series *series)
{
	struct arena *arena = series->it->arena;
	const uint32_t n = series->file->n, dims = series->file->dims;
	double **arrays[] = {&series->stakes, &series->ages_s, &series->weights, &series->credit_sums, &series->scores,
		&series->confidence, &series->results};
	for (size_t i = 0; i < sizeof(arrays) / sizeof(arrays[0]); i++) {
		*arrays[i] = arena_array(arena, double, n);
	}
	for (uint32_t i = 0; i < n; i++) {
		series->stakes[i] = 1;
	}
	for (size_t i = 0; i < RULES; i++) {
		series->rooms[i][0].arena = series->rooms[i][1].arena = arena;
	}
	series->n_reports = arena_array(arena, uint64_t, n);
	series->last_item = arena_array(arena, uint64_t, n);
	series->senders = arena_array(arena, uint32_t, n);
	series->values = arena_array(arena, double, (size_t)n *dims);
	series->decision = arena_array(arena, double, dims);
	series->reports = (struct rows){.dims = dims,
		.values = series->values,
		.scores = series->scores,
		.confidence = series->confidence,
		.senders = series->senders,
		.stakes = {series->stakes, n, n}};
}

static void print_mean_credits(struct series *series)
{
	for (uint32_t i = 0; i < series->n_senders; i++) {
		series->results[i] = series->n_reports[i] == 0 ? 0 : series->credit_sums[i] / (double)series->n_reports[i];
	}
	series->name = "mean";
	print_line(series, "credits", false, series->results, series->n_senders);
}

bool eval_series(const struct evaluation *it, const struct series_rules *rules, const struct participants *file)
{
	struct series series = {.it = it, .rules = rules, .file = file, .n_network = count_network(file)};
	if (rules->aggregator.plugin != NULL && rules->n_faulty >= 0) {
		((struct aggregator_common *)rules->aggregator.settings)->n_faulty = rules->n_faulty;
	}
	allocate(&series);
	for (uint32_t first = 0, end = 0; first < file->n; first = end, series.n_items++) {
		if (file->items != NULL && file->items[first] != series.n_items) {
			return table_input_refuse(it->input,
				"line %u: the rows of an item must follow each other: sort them by item", file->lines[first]);
		}
		series.name = file->items == NULL ? NULL : file->item_names[series.n_items];
		series.time_s = file->times_s == NULL ? (double)series.n_items : series.time_s;
		series.truth = real_nan();
		series.reports.n = 0;
		for (; end < file->n && (file->items == NULL || file->items[end] == series.n_items); end++) {
			if (!add_row(&series, first, end)) {
				return false;
			}
		}
		if (!close_item(&series)) {
			return false;
		}
		learn_truth(&series);
	}
	if (rules->rewards.plugin != NULL && file->items != NULL) {
		print_mean_credits(&series);
	}
	return true;
}
