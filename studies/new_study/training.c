/* `synod new --data --label`: proposes a comparison of mixing rules in decentralized training. */
#include "study.h"

#include "base/facts.h"
#include "scenarios/scenario.h"
#include "tables/cells.h"
#include "tables/csv.h"
#include "tables/take_columns.h"

#include <string.h>

#define NODES 10
#define DEGREE 4
#define CLASSES_FEW 20
#define ROWS_PER_CLASS 10

/* Whole numbers such as prices would pass for classes, each with only a few rows. */
static bool has_many_labels(struct study *study, const char *label)
{
	const struct csv_table *table = study->table;
	const size_t column = column_called(table, label);
	struct name_index labels = {0};
	if (column == SIZE_MAX || csv_text(table, 0, column) != NULL) {
		return false;
	}
	for (size_t row = 0; row < table->n_rows; row++) {
		char room[32];
		name_index_add(
			&labels, arena_strdup(&study->draft.arena, cell_name(table, row, column, room)), &study->draft.arena);
	}
	return labels.n > CLASSES_FEW && labels.n > table->n_rows / ROWS_PER_CLASS;
}

/* The default model learns classes. The reader refuses it if the labels are other numbers. */
static bool propose_model(struct study *study, const char *label)
{
	if (!has_many_labels(study, label) && study_accepted(study, TELL_NOTHING)) {
		return true;
	}
	draft_propose(
		&study->draft, "workload.model", "linear", "the labels are taken for numbers; logistic learns classes");
	draft_propose(&study->draft, "workload.rate", "0.01", NULL);
	if (study_accepted(study, TELL_NOTHING)) {
		return true;
	}
	draft_propose(&study->draft, "workload.model", NULL, NULL);
	return study_accepted(study, TELL_ERRORS);
}

bool study_propose_training(struct study *study, const char *file, const char *label)
{
	struct scenario_draft *draft = &study->draft;
	for (enum data_option role = DATA_SOURCES; role < DATA_COLUMNS; role++) {
		if (role != DATA_LABEL && study_has(study, role)) {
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
	if (!propose_model(study, label)) {
		return false;
	}
	const struct scenario *scenario = scenario_point(study->file, 0);
	const bool exchanges = plugin_declares(&scenario->protocol, "offers an exchange");
	if (exchanges && scenario->n_validators > DEGREE + 1 && !draft_is_set(draft, "network.topology")) {
		draft_propose(draft, "network.topology", draft_format(draft, "{kind: time-varying, degree: %d}", DEGREE),
			"a new graph in each round");
	}
	draft_propose(draft, "attacks",
		exchanges ? "[{kind: sign-flip, factor: 10, about: model}]" : "[{kind: sign-flip, factor: 10}]", NULL);
	draft_propose(draft, "replications", "5", NULL);
	draft_propose(draft, "record", "[rounds]", NULL);
	draft_propose(draft, "sweep",
		draft_format(draft, "\n  attacks.0.count: [0, 1]\n  aggregator: [mean, median, %s]",
			exchanges ? "clipped-gossip" : "centered-clipping"),
		NULL);
	return study_accepted(study, TELL_ALL);
}
