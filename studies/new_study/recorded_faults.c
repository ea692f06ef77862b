/* The study of a table whose faults are labelled: it compares scorers, and has no attacks. */
#include "study.h"

#include "base/for_python.h"
#include "base/text.h"
#include "tables/account.h"
#include "tables/cells.h"
#include "tables/column_types.h"
#include "tables/take_columns.h"

#include <string.h>

#define WORDS_READING "value|reading|measurement" /* unlike `price` or `rating`, these hardly name a feature */
#define Z_SCORE_REPORTS_MIN 12 /* among fewer reports, no z-score reaches the scorer's default threshold */

bool study_has_labels(struct study *study)
{
	return study_has(study, DATA_FAULT_LABELS) || study_has(study, DATA_FAULTY_SOURCES);
}

bool study_labels_column(struct study *study, size_t column)
{
	const struct name_list listed = study_names(study, study_roles[DATA_FAULTY_SOURCES].key);
	bool does = study_has(study, DATA_FAULT_LABELS);
	for (size_t i = 0; i < listed.n && !does; i++) {
		does = column_called(study->table, listed.names[i]) == column;
	}
	return does;
}

static bool may_label_faults(struct study *study, size_t column)
{
	const struct column_profile profile = column_profile(study->table, column, &study->missing);
	return readings_may_label_faults(study->table, column, &profile);
}

/* Has the table a row for each report, or a column to which the heading of the labels refers? */
static bool has_readings_for(const struct csv_table *table, size_t labels)
{
	bool has_items = false, has_sources = false, has_values = false;
	for (size_t i = 0; i < table->n_columns; i++) {
		if (i != labels && !column_suggests(table, i, WORDS_ROLE_TARGET) &&
			readings_labels_refer_to(table, labels, i)) {
			return true;
		}
		has_items |= column_suggests(table, i, WORDS_ROLE_ITEM) || column_is_time(table, i);
		has_sources |= column_suggests(table, i, WORDS_ROLE_SOURCE);
		has_values |= column_suggests(table, i, WORDS_READING);
	}
	return has_items && has_sources && has_values;
}

void study_set_labels_aside(struct study *study)
{
	const struct csv_table *table = study->table;
	if (study_has(study, DATA_TARGET) || study_has(study, DATA_FEATURES)) {
		return;
	}
	for (size_t i = 0; i < table->n_columns; i++) {
		study->used[i] |= column_suggests(table, i, WORDS_ROLE_TARGET) && may_label_faults(study, i) &&
			has_readings_for(table, i);
	}
}

/* F1 comes first, so that the table begins with it and the report ranks the scorers by it. The delay of a detection is a time
 * if the simulated time is that of the data, and otherwise a number of readings. */
static void propose_panels(struct study *study, const char *key)
{
	struct scenario_draft *draft = &study->draft;
	const bool is_in_own_time = study->outline.span_s > 0 && draft_setting(draft, "workload.speed")->value == NULL;
	const char *const kpis[] = {"detection_f1", "detection_precision", "detection_recall", "auc",
		is_in_own_time ? "detection_s" : "detection_items"};
	const char *panels = "";
	for (size_t i = 0; i < sizeof(kpis) / sizeof(*kpis); i++) {
		panels = draft_format(draft, "%s\n  - {kpi: %s, x: %s}", panels, kpis[i], key);
	}
	draft_propose(draft, "panels", panels, NULL);
}

/* The scorers that learn from simulated attackers are left out, since their results depend on the seed. */
unsigned study_propose_scorers(struct study *study, uint32_t n_validators)
{
	struct scenario_draft *draft = &study->draft;
	const char *slash = strrchr(study->data, '/');
	const char *title = draft_format(draft, "Scorers on the faults of %s", slash == NULL ? study->data : slash + 1);
	draft_propose(draft, "title", draft_name(draft, title), NULL);
	draft_propose(draft, "protocol", draft_setting(draft, "protocol")->value,
		"the scorers alone; for their latency, write pbft here and give `scorer` a `cost`");
	draft_propose(draft, "workload.quorum", "n", "wait for all reports, since a late one is not scored");
	draft_propose(draft, "record", "[roc]", "for `synod plot --kind roc`");
	if (study->outline.has_votes) { /* classes have no distance */
		draft_propose(draft, "scorer.kind", "reputation", NULL);
		draft_propose(draft, "scorer.evidence", "decision", "a source loses reputation if it is outvoted");
		draft_propose(draft, "sweep.scorer.threshold", "[0.1, 0.3, 0.5]", NULL);
		propose_panels(study, "scorer.threshold");
		return 3;
	}
	const bool has_z_score = n_validators >= Z_SCORE_REPORTS_MIN;
	draft_propose(draft, "sweep.scorer",
		draft_format(draft, "[mad, %siqr, isolation, reputation]", has_z_score ? "z-score, " : ""),
		"`synod list scorers` shows others");
	propose_panels(study, "scorer");
	return 4U + has_z_score;
}

static size_t guessed_target(struct study *study)
{
	const char *key = study_roles[DATA_TARGET].key;
	if (!study_has(study, DATA_TARGET) || draft_setting(&study->draft, key)->by_user) {
		return NO_COLUMN;
	}
	return column_called(study->table, study_names(study, key).names[0]);
}

/* Has a column such as `sensor` or `mote_id` values that recur? */
static bool may_name_sources(struct study *study, size_t target)
{
	const struct csv_table *table = study->table;
	const size_t n_most = table->n_rows / 2;
	for (size_t i = 0; i < table->n_columns; i++) {
		const struct heading heading = table_heading(table, i);
		const bool names = heading_identifies(&heading) ||
			column_suggests(table, i, WORDS_ROLE_SOURCE "|station|site|mote|probe");
		if (i != target && names && column_n_different(table, i, &study->missing, n_most) <= n_most) {
			return true;
		}
	}
	return false;
}

void study_tell_labels(struct study *study, FILE *out)
{
	const struct readings_outline *outline = &study->outline;
	if (study_has_labels(study)) {
		fprintf(out, "The labels mark %zu of the %zu reports as faulty.\n", outline->n_faulty, outline->n_reports);
		return;
	}
	const size_t target = guessed_target(study);
	if (target != NO_COLUMN && may_label_faults(study, target) && may_name_sources(study, target)) {
		fprintf(out,
			FOR_CALLER(
				"If each row is a sensor's report, and `%s` says whether it was faulty, use [[--fault-labels]] with [[--source]] "
				"and [[--value]].\n"),
			excerpt(study->table->column_names[target]).text);
	}
	for (size_t i = 0; outline->n_sources > 0 && i < outline->table->n_columns; i++) {
		if (outline->uses[i].role != NULL) {
			continue;
		}
		const struct column_profile profile = column_profile(outline->table, i, &study->missing);
		if (readings_may_label_faults(outline->table, i, &profile)) {
			fprintf(out,
				FOR_CALLER("If `%s` says which reports were faulty, name such columns with [[--fault-labels]].\n"),
				excerpt(outline->table->column_names[i]).text);
			return;
		}
	}
}
