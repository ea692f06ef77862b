/* See saved_predictions.h. */
#include "saved_predictions.h"

#include "base/text.h"
#include "tables/cells.h"
#include "tables/take_columns.h"

#include <string.h>

#define COPIES_MIN 2 /* a single column that repeats the label is a leaking feature, and no set of models */

static bool mostly_equals(const struct csv_table *table, size_t column, size_t label)
{
	size_t n_equal = 0;
	for (size_t row = 0; row < table->n_rows; row++) {
		char one[32], other[32];
		n_equal += strcmp(cell_name(table, row, column, one), cell_name(table, row, label, other)) == 0;
	}
	return 2 * n_equal > table->n_rows;
}

bool study_ask_about_label(struct study *study)
{
	const struct csv_table *table = study->table;
	if (!study_has(study, DATA_TARGET) || study_has(study, DATA_FEATURES) ||
		draft_setting(&study->draft, study_roles[DATA_TARGET].key)->by_user) {
		return true;
	}
	const char *name = study_names(study, study_roles[DATA_TARGET].key).names[0];
	const size_t label = column_called(table, name);
	size_t n_others = 0, n_copies = 0;
	for (size_t i = 0; i < table->n_columns; i++) {
		const struct column_profile profile = column_profile(table, i, &study->missing);
		if (!study->used[i] && !column_is_label(table, i, &profile)) {
			n_others++;
			n_copies += mostly_equals(table, i, label);
		}
	}
	/* Half of all binary features agree with a binary label in most rows by chance, so this takes over two thirds. */
	if (n_copies < COPIES_MIN || 3 * n_copies <= 2 * n_others) {
		return true;
	}
	study_refuse(study,
		"%s: most columns agree with `%s`, as saved predictions do. If they are predictions, name this column with "
		"--truth. If they are features from which to predict it, name it with --target",
		study->data, excerpt(name).text);
	return false;
}
