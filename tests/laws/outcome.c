#include "outcome.h"

#include "base/facts.h"

#include <math.h>
#include <stdlib.h>

bool outcome_check_text(struct outcome *outcome)
{
	assert(outcome->file == NULL);
	char *said = NULL;
	outcome->file = check_text(outcome->side->text, &said);
	free(said);
	if (outcome->file != NULL) {
		outcome->scenario = scenario_point(outcome->file, scenario_n_points(outcome->file) - 1);
		run_schemas_init(&outcome->schemas, outcome->file);
	}
	return outcome->file != NULL;
}

bool outcome_check(struct outcome *outcome, const struct example *example)
{
	example_write(example, outcome->side->table_path, outcome->side->text);
	return outcome_check_text(outcome);
}

bool outcome_run(struct outcome *outcome)
{
	char error[256];
	const struct run_request request = {.file = outcome->file,
		.schemas = &outcome->schemas,
		.point = scenario_n_points(outcome->file) - 1,
		.trace = outcome->trace,
		.taping = outcome->taping,
		.skips_totality = outcome->trace != NULL};
	return run_one(&request, &outcome->blocks, &outcome->summary, error) && outcome->summary.verdict != VERDICT_LIMIT &&
		outcome->summary.verdict != VERDICT_FAILED;
}

void outcome_close(struct outcome *outcome)
{
	if (outcome->file != NULL) {
		run_blocks_finish(&outcome->blocks);
		run_schemas_finish(&outcome->schemas);
		scenario_close(outcome->file);
	}
	*outcome = (struct outcome){.side = outcome->side};
}

bool outcome_declares(const struct outcome *outcome, const char *phrase)
{
	bool declares = false;
	for (const struct param *param = scenario_params; param->name != NULL; param++) {
		const void *at = (const char *)outcome->scenario + param->offset;
		const struct plugin_list *list = at;
		declares |= param->kind == PARAM_PLUGIN && plugin_declares(at, phrase);
		for (size_t i = 0; param->kind == PARAM_PLUGINS && i < list->n; i++) {
			declares |= plugin_declares(&list->values[i], phrase);
		}
	}
	return declares;
}

size_t outcome_n_rows(const struct outcome *outcome, const char *table)
{
	const enum table_id id = run_schemas_find(&outcome->schemas, table);
	return id == TABLE_NONE ? 0 : outcome->blocks.tables[id].n_rows;
}

double outcome_cell(const struct outcome *outcome, const char *table, size_t row, const char *column)
{
	assert(row < outcome_n_rows(outcome, table));
	const enum table_id id = run_schemas_find(&outcome->schemas, table);
	const struct table_schema *schema = &outcome->schemas.tables[id];
	const int i = schema_find(schema, column);
	if (i < 0 || schema->columns[i].type == COLUMN_STRING) {
		return NAN;
	}
	const union cell cell = block_get(&outcome->blocks.tables[id], schema, row, (size_t)i);
	return schema->columns[i].type == COLUMN_INT ? (double)cell.integer : cell.real;
}

bool outcome_says(const struct outcome *outcome, const char *table, size_t row, const char *column, const char *text)
{
	assert(row < outcome_n_rows(outcome, table));
	const enum table_id id = run_schemas_find(&outcome->schemas, table);
	const struct table_schema *schema = &outcome->schemas.tables[id];
	const int i = schema_find(schema, column);
	assert(i >= 0);
	return strcmp(block_get(&outcome->blocks.tables[id], schema, row, (size_t)i).string, text) == 0;
}

/* The examples' values are between 1 and 100, so a difference counts relative to at least 1. */
static bool is_near(double a, double b, struct likeness like)
{
	const double rounding = like.rounding > 0 ? like.rounding : 1e-9;
	return a == b || (isnan(a) && isnan(b)) || fabs(a - b) <= rounding * fmax(1, fmin(fabs(a), fabs(b)));
}

static bool same_column(const struct outcome *a, const struct outcome *b, const char *table, const char *column,
	struct likeness like, char why[DIFFERENCE_BYTES])
{
	const size_t n = outcome_n_rows(a, table);
	if (outcome_n_rows(b, table) != n) {
		snprintf(why, DIFFERENCE_BYTES, "`%s` has %zu rows, then %zu", table, n, outcome_n_rows(b, table));
		return false;
	}
	for (size_t row = 0; row < n; row++) {
		double first = outcome_cell(a, table, row, column);
		const double second = outcome_cell(b, table, row, column) / (like.unit > 0 ? like.unit : 1);
		if (like.classes != NULL && first >= 0 && first < CLASSES && first == floor(first)) {
			first = (double)like.classes[(size_t)first];
		}
		if (!is_near(first, second, like)) {
			snprintf(why, DIFFERENCE_BYTES, "`%s` in row %zu of `%s` is %.12g, then %.12g", column, row, table, first,
				second);
			return false;
		}
	}
	return true;
}

bool same_decisions(const struct outcome *a, const struct outcome *b, struct likeness like, char why[DIFFERENCE_BYTES])
{
	return same_column(a, b, "decisions", "value", like, why);
}

static bool same_kpis(const struct outcome *a, const struct outcome *b, struct likeness like, bool only_errors,
	char why[DIFFERENCE_BYTES])
{
	const struct table_schema *runs = &a->schemas.tables[TABLE_RUNS];
	for (const struct column *column = runs->columns; column < runs->columns + runs->n_columns; column++) {
		const bool has_unit = column->unit != NULL && strcmp(column->unit, "kg") == 0;
		const bool is_error = has_unit || strcmp(column->name, "accuracy") == 0 ||
			strcmp(column->name, "corruption_rate") == 0;
		/* `divergence` compares the bits of decisions, which another unit may round otherwise. */
		const bool compares_bits = like.unit > 0 && strcmp(column->name, "divergence") == 0;
		if (column->sort == SORT_NONE || compares_bits ||
			schema_find(&b->schemas.tables[TABLE_RUNS], column->name) < 0 || (only_errors && !is_error)) {
			continue;
		}
		const struct likeness own = {.unit = has_unit ? like.unit : 1, .rounding = like.rounding};
		if (!same_column(a, b, "runs", column->name, own, why)) {
			return false;
		}
	}
	return true;
}

bool same_errors(const struct outcome *a, const struct outcome *b, struct likeness like, char why[DIFFERENCE_BYTES])
{
	return same_kpis(a, b, like, true, why);
}

bool same_results(const struct outcome *a, const struct outcome *b, struct likeness like, char why[DIFFERENCE_BYTES])
{
	if (a->summary.verdict != b->summary.verdict) {
		snprintf(why, DIFFERENCE_BYTES, "the verdict is `%s`, then `%s`", verdict_name(a->summary.verdict),
			verdict_name(b->summary.verdict));
		return false;
	}
	const bool both_record = outcome_n_rows(a, "decisions") > 0 && b->scenario->record.n > 0;
	return (!both_record || same_decisions(a, b, like, why)) && same_kpis(a, b, like, false, why) &&
		(!both_record || same_column(a, b, "rewards", "reward", (struct likeness){.rounding = like.rounding}, why));
}
