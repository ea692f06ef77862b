#include "comparison_rows.h"

#include "json_writer.h"
#include "table_parts.h"
#include "tables.h"

#define AT(member) offsetof(struct comparison, member)

/* The tables in which a column is shown. */
enum {
	BRIEF = 1 << 0,
	FULL = 1 << 1,
	BRIEF_BINARY = 1 << 2, /* of a KPI that is 0 or 1 */
	FULL_BINARY = 1 << 3,
	EVERY_TABLE = BRIEF | FULL | BRIEF_BINARY | FULL_BINARY,
};

struct comparison_column {
	enum {
		COLUMN_END,
		COLUMN_NUMBER,
		COLUMN_P,
		COLUMN_T_TEST,
		COLUMN_EFFECT,
		COLUMN_TEST
	} sort;                                   /* COLUMN_TEST: a struct test */
	size_t offset;                            /* in struct comparison */
	const char *heading, *csv, *json;         /* NULL: it has no such column */
	const char *binary_heading, *binary_json; /* NULL: the same */
	unsigned tables;
};

static const struct comparison_column of_pairs[] = {
	{COLUMN_NUMBER, AT(difference.mean), "difference", "difference", "mean", NULL, NULL, EVERY_TABLE},
	{COLUMN_NUMBER, AT(difference.low), "95 % low", "low", "low", NULL, NULL, EVERY_TABLE},
	{COLUMN_NUMBER, AT(difference.high), "high", "high", "high", NULL, NULL, EVERY_TABLE},
	{COLUMN_T_TEST, AT(t_test.p), "t-test", "t_p", "paired_t_p", NULL, NULL, BRIEF | FULL | FULL_BINARY},
	{COLUMN_P, AT(normal_p), NULL, NULL, "shapiro_wilk_p", NULL, NULL, 0},
	{COLUMN_P, AT(rank_test.p), "rank p", "signed_rank_p", "signed_rank_p", "McNemar", "mcnemar_p", EVERY_TABLE},
	{COLUMN_P, AT(holm_p), "Holm", "holm_p", "holm_p", NULL, NULL, EVERY_TABLE},
	{COLUMN_EFFECT, AT(effect), "d_z", "dz", "cohen_dz", NULL, NULL, BRIEF | FULL | FULL_BINARY},
	{COLUMN_EFFECT, AT(rank_effect), "r", "rank_biserial", "rank_biserial", NULL, NULL, FULL | FULL_BINARY},
	{COLUMN_NUMBER, AT(shift.mean), "median diff", "shift", "shift", NULL, NULL, FULL},
	{COLUMN_NUMBER, AT(shift.low), "95 % low", "shift_low", "shift_low", NULL, NULL, FULL},
	{COLUMN_NUMBER, AT(shift.high), "high", "shift_high", "shift_high", NULL, NULL, FULL},
	{0},
};

static const struct comparison_column of_independent[] = {
	{COLUMN_NUMBER, AT(difference.mean), "difference", "difference", "mean", NULL, NULL, EVERY_TABLE},
	{COLUMN_NUMBER, AT(difference.low), "95 % low", "low", "low", NULL, NULL, EVERY_TABLE},
	{COLUMN_NUMBER, AT(difference.high), "high", "high", "high", NULL, NULL, EVERY_TABLE},
	{COLUMN_TEST, AT(t_test), NULL, NULL, "welch", NULL, NULL, 0},
	{COLUMN_NUMBER, AT(t_test.statistic), NULL, "welch_t", NULL, NULL, NULL, 0},
	{COLUMN_NUMBER, AT(t_test.df), NULL, "welch_df", NULL, NULL, NULL, 0},
	{COLUMN_T_TEST, AT(t_test.p), "Welch", "welch_p", NULL, NULL, NULL, BRIEF | FULL},
	{COLUMN_TEST, AT(rank_test), NULL, NULL, "mann_whitney", NULL, "fisher", 0},
	{COLUMN_NUMBER, AT(rank_test.statistic), NULL, "mann_whitney_u", NULL, NULL, NULL, 0},
	{COLUMN_P, AT(rank_test.p), "rank p", "mann_whitney_p", NULL, "Fisher", NULL, EVERY_TABLE},
	{COLUMN_P, AT(holm_p), "Holm", "holm_p", "holm_p", NULL, NULL, EVERY_TABLE},
	{COLUMN_P, AT(rank_holm_p), "rank Holm", NULL, NULL, NULL, NULL, BRIEF | FULL},
	{COLUMN_P, AT(tukey.p), "Tukey", "tukey_p", "tukey_p", NULL, NULL, FULL},
	{COLUMN_NUMBER, AT(tukey.difference.low), NULL, "tukey_low", "tukey_low", NULL, NULL, 0},
	{COLUMN_NUMBER, AT(tukey.difference.high), NULL, "tukey_high", "tukey_high", NULL, NULL, 0},
	{COLUMN_NUMBER, AT(cohen_d), NULL, "cohen_d", "cohen_d", NULL, NULL, 0},
	{COLUMN_EFFECT, AT(effect), "g", "hedges_g", "hedges_g", NULL, NULL, BRIEF | FULL},
	{COLUMN_EFFECT, AT(rank_effect), "delta", "cliff_delta", "cliff_delta", NULL, NULL, FULL},
	{COLUMN_P, AT(rank_holm_p), NULL, "mann_whitney_holm_p", "mann_whitney_holm_p", NULL, NULL, 0},
	{COLUMN_NUMBER, AT(shift.mean), "median diff", "shift", "shift", NULL, NULL, FULL},
	{COLUMN_NUMBER, AT(shift.low), "95 % low", "shift_low", "shift_low", NULL, NULL, FULL},
	{COLUMN_NUMBER, AT(shift.high), "high", "shift_high", "shift_high", NULL, NULL, FULL},
	{0},
};

/* Columns for both kinds of comparisons, whose tests have the same purposes. */
static const struct comparison_column of_mixed[] = {
	{COLUMN_NUMBER, AT(difference.mean), "difference", "difference", "mean", NULL, NULL, EVERY_TABLE},
	{COLUMN_NUMBER, AT(difference.low), "95 % low", "low", "low", NULL, NULL, EVERY_TABLE},
	{COLUMN_NUMBER, AT(difference.high), "high", "high", "high", NULL, NULL, EVERY_TABLE},
	{COLUMN_NUMBER, AT(paired), NULL, "paired", "paired", NULL, NULL, 0},
	{COLUMN_T_TEST, AT(t_test.p), "t-test", "t_p", "t_p", NULL, NULL, BRIEF | FULL},
	{COLUMN_P, AT(rank_test.p), "rank p", "rank_p", "rank_p", "exact", "exact_p", EVERY_TABLE},
	{COLUMN_P, AT(holm_p), "Holm", "holm_p", "holm_p", NULL, NULL, EVERY_TABLE},
	{COLUMN_NUMBER, AT(shift.mean), "median diff", "shift", "shift", NULL, NULL, FULL},
	{COLUMN_NUMBER, AT(shift.low), "95 % low", "shift_low", "shift_low", NULL, NULL, FULL},
	{COLUMN_NUMBER, AT(shift.high), "high", "shift_high", "shift_high", NULL, NULL, FULL},
	{0},
};

static const struct comparison_column *columns_of(const struct comparisons *all)
{
	if (all->mixed) {
		return of_mixed;
	}
	return all->paired ? of_pairs : of_independent;
}

const char *comparison_counts(const struct comparisons *all)
{
	if (all->mixed) {
		return "n";
	}
	return all->paired ? "pairs" : "runs";
}

static struct cell_names names_of(const struct comparison_column *column, const struct kpi_data *data)
{
	static const unsigned tables[2][2] = {{BRIEF, BRIEF_BINARY}, {FULL, FULL_BINARY}};
	struct cell_names names = {column->heading, column->json, column->csv};
	names.heading = data->binary && column->binary_heading != NULL ? column->binary_heading : names.heading;
	names.json = data->binary && column->binary_json != NULL ? column->binary_json : names.json;
	names.heading = (column->tables & tables[data->request->full][data->binary]) != 0 ? names.heading : NULL;
	return names;
}

bool comparison_cells(
	struct grid *rows, const struct comparisons *all, const struct comparison *comparison, size_t first)
{
	static const enum cell_kind kinds[] = {
		[COLUMN_NUMBER] = CELL_NUMBER, [COLUMN_P] = CELL_P, [COLUMN_T_TEST] = CELL_P, [COLUMN_EFFECT] = CELL_EFFECT};
	bool doubtful = (!all->data->request->full || all->paired) && comparison->can_rank && comparison->normal_p < .05;
	bool marked = false;
	rows->blank = comparison->n == 0;
	for (const struct comparison_column *column = columns_of(all) + first; column->sort != COLUMN_END; column++) {
		const void *value = (const char *)comparison + column->offset;
		struct cell_names names = names_of(column, all->data);
		if (column->sort == COLUMN_TEST) {
			grid_test(rows, names.json, value);
			continue;
		}
		struct grid_cell *cell = grid_number(rows, kinds[column->sort], names, *(const double *)value);
		cell->doubtful = doubtful && column->sort == COLUMN_T_TEST && names.heading != NULL;
		marked = marked || cell->doubtful;
	}
	rows->blank = false;
	return marked;
}

/* Only full tables have this heading. */
static struct cell_names in_full(const struct kpi_data *data, const char *heading, const char *json)
{
	return NAMED(data->request->full ? heading : NULL, json);
}

/* Quartiles with their intervals by order statistics. */
static void quartile_cells(struct grid *rows, const struct kpi_data *data, const struct interval *quartiles)
{
	static const char *const names[][3] = {{"quarter", "quarter_low", "quarter_high"},
		{"median", "median_low", "median_high"}, {"three_quarters", "three_quarters_low", "three_quarters_high"}};
	static const char *const headings[3][3] = {[1] = {"median", "95 % low", "high"}};
	for (size_t i = 0; i < 3; i++) {
		const double numbers[] = {quartiles[i].mean, quartiles[i].low, quartiles[i].high};
		for (size_t k = 0; k < 3; k++) {
			grid_number(rows, CELL_NUMBER, in_full(data, headings[i][k], names[i][k]), numbers[k]);
		}
	}
}

void group_cells(struct grid *rows, const struct kpi_data *data, const struct group *group)
{
	const struct interval mean = kpi_interval(data, group, .95);
	const struct spread spread = kpi_spread(data, group->cell);
	size_t n = mean.n;
	bool json = data->request->format == COMPARE_JSON;
	grid_number(rows, CELL_COUNT, NAMED(data->request->full ? "runs" : "n", "n"), (double)n);
	if (json && data->grouping.pivot.counts.n_over_bound > 0) {
		grid_number(rows, CELL_COUNT, NAMED(.json = "runs_over_bound"), (double)group->cell->counts.n_over_bound);
	}
	rows->blank = n == 0 && !json;
	grid_mean(rows, data->binary ? "share" : "mean", &mean, group->cell->worst);
	rows->blank = n == 0;
	if (data->binary) {
		grid_number(rows, CELL_COUNT, in_full(data, "of them", "count"), (double)spread.n_ones);
		grid_number(rows, CELL_NUMBER, in_full(data, "exact low", "clopper_pearson_low"), spread.exact.low);
		grid_number(rows, CELL_NUMBER, in_full(data, "high", "clopper_pearson_high"), spread.exact.high);
		return;
	}
	if (spread.bca.n > 0) {
		grid_number(rows, CELL_NUMBER, NAMED(.json = "bca_low"), spread.bca.low);
		grid_number(rows, CELL_NUMBER, NAMED(.json = "bca_high"), spread.bca.high);
	}
	grid_number(rows, CELL_NUMBER, in_full(data, "sd", "sd"), spread.sd);
	quartile_cells(rows, data, spread.quartiles);
	if (json && n > 0) {
		grid_test(rows, "shapiro_wilk", &spread.normal);
	}
}

/* The first cells of a comparison in CSV and JSON. */
static void add_comparison(struct grid *rows, const struct comparisons *all, const struct comparison *comparison)
{
	const struct grouping *grouping = &all->data->grouping;
	grid_text(rows, CELL_WORDS, NAMED(.csv = "part"), grouping_part_name(grouping, comparison->a->part).text);
	grid_text(rows, CELL_WORDS, NAMED(NULL, "first", "first"), grouping->names[comparison->a->level]);
	grid_text(rows, CELL_WORDS, NAMED(NULL, "second", "second"), grouping->names[comparison->b->level]);
	rows->blank = comparison->n == 0;
	grid_number(rows, CELL_COUNT, NAMED(NULL, "n", comparison_counts(all)), (double)comparison->n);
	comparison_cells(rows, all, comparison, 0);
	if (kpi_is_worst_case(all->data->kpi)) {
		grid_text(rows, CELL_WORDS, NAMED(.csv = "first_worst_case"), worst_case_name(comparison->a->cell->worst));
		grid_text(rows, CELL_WORDS, NAMED(.csv = "second_worst_case"), worst_case_name(comparison->b->cell->worst));
	}
	if (grouping->pivot.counts.n_over_bound > 0) {
		rows->blank = false;
		grid_number(rows, CELL_COUNT, NAMED(NULL, "first_runs_over_bound", "first_runs_over_bound"),
			(double)comparison->a->cell->counts.n_over_bound);
		grid_number(rows, CELL_COUNT, NAMED(NULL, "second_runs_over_bound", "second_runs_over_bound"),
			(double)comparison->b->cell->counts.n_over_bound);
	}
	grid_troubles(rows, "first_troubles", comparison->a->cell);
	grid_troubles(rows, "second_troubles", comparison->b->cell);
}

void comparisons_print_csv(const struct comparisons *comparisons, FILE *out)
{
	const struct group *any = comparisons->data->grouping.groups;
	struct grid rows = {.headings_only = true};
	grid_row(&rows);
	add_comparison(&rows, comparisons, &(struct comparison){.a = any, .b = any});
	for (size_t i = 0; i < comparisons->n; i++) {
		grid_row(&rows);
		add_comparison(&rows, comparisons, &comparisons->list[i]);
	}
	grid_print_csv(&rows, out);
}

static void print_overall(struct json *json, const struct overall *overall, bool paired)
{
	json_begin(json, "together", '{');
	if (paired) {
		json_number(json, "pairs", (double)overall->n);
		json_test(json, "repeated_measures_anova", &overall->paired.anova);
		json_numbers(json, {"residuals_shapiro_wilk_p", overall->paired.normal_p},
			{"greenhouse_geisser_epsilon", overall->paired.epsilon},
			{"greenhouse_geisser_p", overall->paired.corrected_p},
			{"partial_eta_squared", overall->paired.partial_eta_squared});
		json_test(json, "friedman", &overall->paired.friedman);
	} else {
		json_test(json, "welch_anova", &overall->welch_anova);
		json_test(json, "anova", &overall->anova);
		json_test(json, "kruskal_wallis", &overall->kruskal_wallis);
		json_test(json, "brown_forsythe", &overall->brown_forsythe);
		json_numbers(
			json, {"eta_squared", overall->explained.eta_squared}, {"omega_squared", overall->explained.omega_squared});
	}
	json_end(json, '}');
}

void comparisons_print_json(const struct comparisons *comparisons, FILE *out)
{
	const struct grouping *grouping = &comparisons->data->grouping;
	struct json json = {out, false};
	json_kpi_begin(&json, comparisons->data);
	json_begin(&json, "parts", '[');
	size_t next = 0;
	for (size_t first = 0, n; first < grouping->n; first += n) {
		size_t part = grouping->groups[first].part;
		struct grid rows = {0};
		n = grouping_part_size(grouping, first);
		json_begin(&json, NULL, '{');
		json_text(&json, "part", grouping_part_name(grouping, part).text);
		for (const struct group *group = &grouping->groups[first]; group < &grouping->groups[first + n]; group++) {
			grid_row(&rows);
			grid_text(&rows, CELL_NAME, NAMED(.json = "value"), grouping->names[group->level]);
			group_cells(&rows, comparisons->data, group);
			grid_troubles(&rows, "troubles", group->cell);
		}
		grid_print_json(&rows, &json, "groups");
		print_overall(&json, &comparisons->overall[part], comparisons->paired);
		for (; next < comparisons->n && comparisons->list[next].a->part == part; next++) {
			grid_row(&rows);
			add_comparison(&rows, comparisons, &comparisons->list[next]);
		}
		grid_print_json(&rows, &json, "comparisons");
		json_end(&json, '}');
	}
	json_end(&json, ']');
	if (comparisons->second_key != NULL) {
		json_begin(&json, "two_way", '{');
		json_text(&json, "rows", grouping->key);
		json_text(&json, "columns", comparisons->second_key);
		json_test(&json, "of_rows", &comparisons->two_way.rows);
		json_test(&json, "of_columns", &comparisons->two_way.columns);
		json_test(&json, "interaction", &comparisons->two_way.interaction);
		json_end(&json, '}');
	}
	json_output_end(&json);
}
