/* See saved_predictions.h. */
#include "saved_predictions.h"

#include "base/for_python.h"
#include "base/text.h"
#include "tables/cells.h"
#include "tables/column_types.h"
#include "tables/headings.h"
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
		FOR_CALLER(
			"%s: most columns agree with `%s`, as saved predictions do. If they are predictions, name this column with "
			"[[--truth]]. If they are features from which to predict it, name it with [[--target]]"),
		study->data, excerpt(name).text);
	return false;
}

/* Are the words of `part` consecutive words of `whole`, which has further ones? */
static bool is_part_of(const struct heading *part, const struct heading *whole)
{
	const size_t n = strlen(part->letters);
	bool is = false;
	for (unsigned i = 0; part->n_words > 0 && part->n_words < whole->n_words && i + part->n_words <= whole->n_words;
		 i++) {
		const size_t length = (size_t)whole->starts[i + part->n_words] - whole->starts[i];
		is |= length == n && strncmp(whole->letters + whole->starts[i], part->letters, n) == 0;
	}
	return is;
}

size_t study_predicted_column(const struct study *study, const char *const *predictions, size_t n)
{
	const struct csv_table *table = study->table;
	const size_t first = column_called(table, predictions[0]);
	const bool has_names = column_profile(table, first, &study->missing).content == CONTENT_NAMES;
	size_t found = NO_COLUMN, n_found = 0;
	for (size_t i = 0; i < table->n_columns; i++) {
		const struct heading own = table_heading(table, i);
		bool is_named = !study->used[i];
		for (size_t k = 0; k < n && is_named; k++) {
			const struct heading other = table_heading(table, column_called(table, predictions[k]));
			is_named = is_part_of(&own, &other);
		}
		if (is_named && column_follows(table, i, first, has_names)) {
			found = i;
			n_found++;
		}
	}
	return n_found == 1 ? found : NO_COLUMN;
}
