/* `synod new --data --label`: proposes a comparison of mixing rules in decentralized training. */
#include "study.h"

#include "base/facts.h"
#include "scenarios/scenario.h"
#include "tables/cells.h"
#include "tables/column_types.h"
#include "tables/csv.h"
#include "tables/take_columns.h"
#include "workloads/app.h"

#include <math.h>
#include <string.h>

#define NODES 10
#define DEGREE 4
#define CLASSES_FEW 20
#define RATE_MAX 0.05
#define MODEL_RADIUS 0.002 /* as a share of the labels' spread */
#define GRADIENT_RADIUS 0.2

static bool suggests_classes(const struct csv_table *table, size_t column)
{
	const struct heading heading = heading_read(table->column_names[column]);
	return heading_has_word(&heading, WORDS_CLASS) || column_is_stated(table, column, TYPE_CLASS);
}

/* Whole numbers such as prices would pass for classes, each with only a few rows. */
static bool labels_are_numbers(const struct study *study, const char *label)
{
	const struct csv_table *table = study->table;
	const size_t column = column_called(table, label);
	if (column == SIZE_MAX) {
		return false;
	}
	const struct column_profile profile = column_profile(table, column, &study->missing);
	return profile.content == CONTENT_NUMBERS &&
		(!profile.whole || column_n_different(table, column, &study->missing, CLASSES_FEW) > CLASSES_FEW) &&
		!(profile.whole && suggests_classes(table, column));
}

/* `inputs` has a limit on the number of features. A wider table is read without it, which takes its columns of numbers. */
static bool propose_reading(struct study *study, const char *label)
{
	struct scenario_draft *draft = &study->draft;
	const bool may_omit = !study_has(study, DATA_FEATURES) && !study_has(study, DATA_MISSING);
	const char *inputs = study_choose_inputs(study);
	if (labels_are_numbers(study, label) && !draft_is_set(draft, "workload.model")) {
		draft_propose(draft, "workload.model", "linear", "the labels are taken for numbers; logistic learns classes");
	}
	if (strcmp(inputs, "[]") != 0) {
		draft_propose(draft, "workload.inputs", inputs, "they learn from these");
	}
	if (may_omit && !study_accepted(study, TELL_NOTHING)) {
		draft_propose(draft, "workload.inputs", NULL, NULL);
		if (study_accepted(study, TELL_NOTHING)) {
			return true;
		}
		draft_propose(draft, "workload.inputs", inputs, NULL);
	}
	return study_accepted(study, TELL_ERRORS);
}

/* The curvature of least squares is at most the number of standardised features, so its inverse is a stable rate for any table.
 * With the mean label as the first intercept, the steps depend neither on the labels' level nor on their unit. */
static void propose_regression(struct study *study)
{
	struct scenario_draft *draft = &study->draft;
	const struct plugin_value *workload = &scenario_point(study->file, 0)->workload;
	const double n_weights = ((const struct app *)(const void *)workload->plugin)->numbers(workload->settings);
	draft_propose(draft, "workload.rounds", "1000", NULL);
	draft_propose(draft, "workload.evaluate_every", "20", NULL);
	draft_propose(draft, "workload.schedule", "cosine", "the rate falls to 0, so that the models settle");
	draft_propose(draft, "workload.minibatch", "64", NULL);
	draft_propose(draft, "workload.intercept", "mean", "the model begins as the best constant");
	draft_propose(draft, "workload.rate", draft_format(draft, "%.2g", fmin(RATE_MAX, 1 / n_weights)), NULL);
}

/* The weights and gradients of a regression have the labels' unit, so the radius of a clipping rule follows their spread. */
static const char *with_radius(struct study *study, const char *rule, const char *label, double share)
{
	const size_t column = column_called(study->table, label);
	if (column == SIZE_MAX) {
		return rule;
	}
	const struct column_profile profile = column_profile(study->table, column, &study->missing);
	const double spread = profile.spread > 0 ? profile.spread : profile.high - profile.low;
	return spread > 0 ? draft_format(&study->draft, "{kind: %s, tau: %.2g}", rule, share * spread) : rule;
}

bool study_propose_training(struct study *study, const char *file, const char *label)
{
	struct scenario_draft *draft = &study->draft;
	for (enum data_option role = DATA_SOURCES; role < DATA_COLUMNS; role++) {
		if (role != DATA_LABEL && role != DATA_FEATURES && role != DATA_MISSING && study_has(study, role)) {
			study_refuse(study,
				"--label writes a training, which has no `%s`: describe the table with --columns and --form",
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
		clipping = with_radius(study, clipping, label, exchanges ? MODEL_RADIUS : GRADIENT_RADIUS);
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
	return study_accepted(study, TELL_ALL);
}
