/* `synod new --data --label`: proposes a comparison of mixing rules in decentralized training. */
#include "convergence.h"
#include "study.h"

#include "base/facts.h"
#include "base/for_python.h"
#include "base/list_search.h"
#include "base/param_kind.h"
#include "scenarios/scenario.h"
#include "tables/cells.h"
#include "tables/column_types.h"
#include "tables/csv.h"
#include "tables/take_columns.h"
#include "workloads/app.h"
#include "workloads/prediction.h"
#include "workloads/training_tables.h"

#include <assert.h>
#include <math.h>
#include <string.h>

#define NODES 10
#define DEGREE 4
#define CLASSES_FEW 20
#define CLASSES_HANDFUL 5
#define CLASS_MAX 999
#define ROWS_PER_CLASS 10
#define REGRESSION_ROUNDS 1000
#define GAIN_WANTED 0.99 /* with exact gradients; minibatches and robust aggregators lose some more */
#define RATE_MAX 0.05
#define TRAINING_SHARE 0.8 /* of the rows, by default */
#define CLASSIFIER_ROUNDS 600
#define CLASSIFIER_RATE 0.5

/* The number of names under `shards_by` in the rows that a training uses; 0: there is no such column. */
static uint32_t count_owners(struct study *study)
{
	const struct csv_table *table = study->table;
	const struct name_list owner = study_names(study, "workload.shards_by"),
						   inputs = study_names(study, "workload.inputs");
	const size_t owners = owner.n == 0 ? NO_COLUMN : column_called(table, owner.names[0]);
	if (owners == NO_COLUMN) {
		return 0;
	}
	struct arena *arena = &study->draft.arena;
	bool *has_gap = arena_array(arena, bool, table->n_rows);
	for (size_t i = 0; i < table->n_columns; i++) {
		const bool is_needed = study->used[i] || texts_have(inputs.names, inputs.n, table->column_names[i]);
		const bool has_names = is_needed && column_profile(study->table, i, &study->missing).content == CONTENT_NAMES;
		for (size_t row = 0; row < table->n_rows && is_needed; row++) {
			has_gap[row] |= cell_is_missing(table, row, i, &study->missing, has_names);
		}
	}
	struct name_index names = {0};
	for (size_t row = 0; row < table->n_rows; row++) {
		if (!has_gap[row]) {
			row_owner(table, row, owners, &names, arena);
		}
	}
	return names.n;
}

/* Has a training more features or classes than `inputs` allows? `label` is a column, or NO_COLUMN. */
static bool inputs_exceed_limits(struct study *study, size_t label)
{
	const struct name_list inputs = study_names(study, "workload.inputs");
	size_t n_features = 0;
	for (size_t i = 0; i < inputs.n && n_features < FEATURES_MAX; i++) {
		const size_t column = column_called(study->table, inputs.names[i]);
		const bool has_names = column != NO_COLUMN &&
			column_profile(study->table, column, &study->missing).content == CONTENT_NAMES;
		n_features += has_names ? column_n_different(study->table, column, &study->missing, FEATURES_MAX) : 1;
	}
	const char *model = draft_setting(&study->draft, "workload.model")->value;
	const bool has_classes = label != NO_COLUMN && (model == NULL || strcmp(model, "linear") != 0);
	return n_features >= FEATURES_MAX ||
		(has_classes && column_n_different(study->table, label, &study->missing, CLASSES_MAX) > CLASSES_MAX);
}

static bool suggests_classes(const struct csv_table *table, size_t column)
{
	const struct heading heading = heading_read(table->column_names[column]);
	return heading_has_word(&heading, WORDS_CLASS) || column_is_stated(table, column, TYPE_CLASS);
}

/* Whole numbers such as prices would pass for classes, each with only a few rows. Negative or large ones are therefore classes
 * only if there are two, or a handful that recur in many rows, such as -1, 0 and 1. */
static bool labels_are_numbers(const struct study *study, const char *label)
{
	const struct csv_table *table = study->table;
	const size_t column = column_called(table, label);
	if (column == SIZE_MAX) {
		return false;
	}
	const struct column_profile profile = column_profile(table, column, &study->missing);
	size_t n_classes_max = CLASSES_FEW;
	if (profile.low < 0 || profile.high > CLASS_MAX) {
		n_classes_max = (size_t)fmax(2, fmin(CLASSES_HANDFUL, (double)profile.n_values / ROWS_PER_CLASS));
	}
	return profile.content == CONTENT_NUMBERS &&
		(!profile.whole || column_n_different(table, column, &study->missing, n_classes_max) > n_classes_max) &&
		!(profile.whole && suggests_classes(table, column));
}

/* `inputs` has limits on the features and the classes. A larger table is read without it, which takes its columns of numbers. */
static bool propose_reading(struct study *study, const char *label)
{
	struct scenario_draft *draft = &study->draft;
	const bool may_omit = !study_has(study, DATA_FEATURES) && !study_has(study, DATA_MISSING);
	const char *inputs = study_choose_inputs(study);
	if (labels_are_numbers(study, label) && !draft_is_set(draft, "workload.model")) {
		draft_propose(draft, "workload.model", "linear", "treats the labels as numbers; use logistic for classes");
	}
	if (strcmp(inputs, "[]") != 0) {
		draft_propose(draft, "workload.inputs", inputs, "the columns that the models learn from");
	}
	const uint32_t n_owners = count_owners(study);
	if (n_owners > 0 && !draft_is_set(draft, "workload.population")) {
		draft_propose(draft, "validators", draft_format(draft, "%u", n_owners), "one for each name under `shards_by`");
	}
	if (may_omit && inputs_exceed_limits(study, column_called(study->table, label))) {
		draft_propose(draft, "workload.inputs", NULL, NULL);
		if (study_accepted(study, TELL_NOTHING)) {
			fputs(
				"The table has too many features or classes for `inputs`, so only its columns of numbers are features.\n",
				study->account);
			return true;
		}
		draft_propose(draft, "workload.inputs", inputs, NULL);
	}
	return study_accepted(study, TELL_ERRORS);
}

/* The rows as the accepted training has them: the features as numbers, then the label. */
static const struct csv_table *training_rows(const struct study *study)
{
	const struct plugin_value *workload = &scenario_point(study->file, 0)->workload;
	const struct param *data = param_find(workload->plugin->params, "data");
	assert(data != NULL && data->kind == PARAM_TABLE);
	return *(const struct csv_table *const *)(const void *)((const char *)workload->settings + data->offset);
}

/* Whitening mixes the features, so it is proposed only if their correlations may keep the training from converging. */
static void propose_whitening(struct study *study, double rate, int n_rounds)
{
	const struct csv_table *rows = training_rows(study);
	if (rows->cells == NULL || draft_is_set(&study->draft, "workload.standardise")) {
		fputs("It is not checked whether `workload.rounds` is enough for these data.\n", study->account);
	} else if (rows->n_columns - 1 > CONVERGENCE_FEATURES_MAX ||
		convergence_share(rows, rate, n_rounds, &study->draft.arena) < GAIN_WANTED) {
		draft_propose(&study->draft, "workload.whiten", "on", "correlated features would slow the training down");
	}
}

/* The curvature of least squares is at most the number of standardised features, so its inverse is a stable rate for any table.
 * With the mean label as the first intercept, the steps depend neither on the labels' level nor on their unit. */
static void propose_regression(struct study *study)
{
	struct scenario_draft *draft = &study->draft;
	const struct plugin_value *workload = &scenario_point(study->file, 0)->workload;
	const double n_weights = ((const struct app *)(const void *)workload->plugin)->numbers(workload->settings);
	const double rate = fmin(RATE_MAX, 1 / n_weights);
	draft_propose(draft, "workload.rounds", draft_format(draft, "%d", REGRESSION_ROUNDS), NULL);
	draft_propose(draft, "workload.evaluate_every", "20", NULL);
	draft_propose(draft, "workload.schedule", "cosine", "the rate falls to 0, so that the models settle");
	draft_propose(draft, "workload.minibatch", "64", NULL);
	draft_propose(draft, "workload.intercept", "mean", "the model begins as the best constant");
	draft_propose(draft, "workload.rate", draft_format(draft, "%.2g", rate), NULL);
	propose_whitening(study, rate, REGRESSION_ROUNDS);
}

/* The labels of a training's rows, and how often each occurs. */
struct class_sizes {
	struct name_index names;
	size_t *n_rows;
	uint32_t commonest, rarest;
};

static struct class_sizes count_classes(const struct csv_table *rows, struct arena *arena)
{
	struct class_sizes sizes = {.n_rows = arena_array(arena, size_t, rows->n_rows)};
	for (size_t row = 0; row < rows->n_rows; row++) {
		char room[32];
		sizes.n_rows[name_index_add(&sizes.names, cell_name(rows, row, rows->n_columns - 1, room), arena)]++;
	}
	for (uint32_t k = 0; k < sizes.names.n; k++) {
		sizes.commonest = sizes.n_rows[k] > sizes.n_rows[sizes.commonest] ? k : sizes.commonest;
		sizes.rarest = sizes.n_rows[k] < sizes.n_rows[sizes.rarest] ? k : sizes.rarest;
	}
	return sizes;
}

/* The table of `synod run` begins with the KPIs of the panels. */
static void propose_macro_f1(struct study *study, const struct class_sizes *sizes)
{
	const size_t most = sizes->n_rows[sizes->commonest], fewest = sizes->n_rows[sizes->rarest];
	if (most < UNBALANCED_RATIO * fewest) {
		return;
	}
	fprintf(study->account,
		"The classes are unbalanced: `%s` has %zu rows, and `%s` has %zu. Accuracy hides errors in a rare class, so the study shows macro-F1.\n",
		excerpt(sizes->names.names[sizes->commonest]).text, most, excerpt(sizes->names.names[sizes->rarest]).text,
		fewest);
	draft_propose(&study->draft, "panels",
		"\n  - {kpi: macro_f1, x: attacks.0.count, by: aggregator}  # each class counts equally, however rare it is"
		"\n  - {kpi: accuracy, x: attacks.0.count, by: aggregator}",
		NULL);
}

/* Softmax regression gets the penalty of scikit-learn's LogisticRegression with C = 1, and so approaches the same model. For two
 * classes, that model has one vector of weights, which is the difference of the two here.
 *
 * Least squares on the numbers of the classes, at a tenth of the rate, stands in for the flatter cross-entropy in the test for
 * whitening. Too wide a table for this test stays as it is, since whitening would make a model of few rows overfit. */
static void propose_classifier(struct study *study, const struct class_sizes *sizes, bool is_logistic)
{
	struct scenario_draft *draft = &study->draft;
	const struct csv_table *rows = training_rows(study);
	const size_t n_features = rows->n_columns - 1;
	draft_propose(draft, "workload.rounds", draft_format(draft, "%d", CLASSIFIER_ROUNDS), NULL);
	draft_propose(draft, "workload.evaluate_every", "20", NULL);
	draft_propose(draft, "workload.schedule", "cosine", "the rate falls to 0, so that the models settle");
	draft_propose(draft, "workload.minibatch", "32", NULL);
	if (is_logistic && !draft_is_set(draft, "workload.optimiser")) {
		const double n_training = TRAINING_SHARE * (double)rows->n_rows;
		draft_propose(draft, "workload.rate", draft_format(draft, "%g", CLASSIFIER_RATE), NULL);
		draft_propose(draft, "workload.weight_decay",
			draft_format(draft, "%.2g", (sizes->names.n == 2 ? 2 : 1) / n_training),
			"the L2 penalty of scikit-learn's logistic regression");
	}
	if (n_features <= CONVERGENCE_FEATURES_MAX) {
		propose_whitening(study, fmin(CLASSIFIER_RATE / 10, 1 / (double)n_features), CLASSIFIER_ROUNDS);
	}
}

bool study_propose_training(struct study *study, const char *file, const char *label)
{
	struct scenario_draft *draft = &study->draft;
	for (enum data_option role = DATA_SOURCES; role < DATA_COLUMNS; role++) {
		if (role != DATA_LABEL && role != DATA_FEATURES && role != DATA_MISSING && study_has(study, role)) {
			study_refuse(study,
				FOR_CALLER(
					"--label writes a training, which has no `%s`: describe the table with [[--columns]] and [[--form]]"),
				study_roles[role].key);
			return false;
		}
	}
	draft_propose(draft, "validators", draft_format(draft, "%d", NODES), "each node has a shard of the rows");
	draft_propose(draft, "protocol", draft_is_set(draft, "protocol.") ? NULL : "exchange",
		"each node mixes its model with those of its peers");
	draft_propose(draft, "protocol.kind", draft_is_set(draft, "protocol.") ? "exchange" : NULL, NULL);
	draft_propose(draft, "workload.kind", "fltrain", NULL);
	draft_propose(draft, "workload.data", file, NULL);
	draft_propose(draft, "workload.rounds", "50", NULL);
	draft_propose(draft, "workload.evaluate_every", "5", NULL);
	if (!propose_reading(study, label)) {
		return false;
	}
	const char *model = draft_setting(draft, "workload.model")->value;
	const struct scenario *scenario = scenario_point(study->file, 0);
	const bool exchanges = plugin_declares(&scenario->protocol, "offers an exchange");
	const char *clipping = exchanges ? "clipped-gossip" : "centered-clipping";
	if (model != NULL && strcmp(model, "linear") == 0) {
		propose_regression(study);
	}
	struct class_sizes sizes = {0};
	if (training_has_classes(scenario->workload.settings) && training_rows(study)->cells != NULL) {
		sizes = count_classes(training_rows(study), &draft->arena);
	}
	if (sizes.names.n > 0 && !training_keeps_labels(scenario->workload.settings)) {
		propose_classifier(study, &sizes, model == NULL || strcmp(model, "logistic") == 0);
	}
	if (exchanges && scenario->n_validators > DEGREE + 1 && !draft_is_set(draft, "network.topology")) {
		draft_propose(draft, "network.topology", draft_format(draft, "{kind: time-varying, degree: %d}", DEGREE),
			"a new graph in each round");
	}
	draft_propose(draft, "attacks",
		exchanges ? "[{kind: sign-flip, factor: 10, about: model}]" : "[{kind: sign-flip, factor: 10}]", NULL);
	draft_propose(draft, "replications", "5", NULL);
	draft_propose(draft, "record", "[rounds]", NULL);
	draft_propose(draft, "sweep",
		draft_format(draft, "\n  attacks.0.count: [0, 1]\n  aggregator: [mean, median, %s]", clipping), NULL);
	if (sizes.names.n > 0) {
		propose_macro_f1(study, &sizes);
	}
	return study_accepted(study, TELL_ALL);
}
