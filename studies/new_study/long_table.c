/* Examines a table in which a column names the source of each row, but no heading says where the reports are.
 *
 * The reports are then in the only column that has no other role and is not constant for each source. If several
 * columns may hold them, the user is asked for `--value` or `--sources`. */
#include "study.h"

#include "tables/cells.h"
#include "tables/column_types.h"
#include "tables/known_words.h"
#include "tables/take_columns.h"

#include <string.h>

/* Do two rows have the same cell in the column `group`, but different ones in `column`? O(rows). */
static bool varies_within(const struct csv_table *table, size_t column, size_t group)
{
	struct arena scratch = {0};
	struct name_index groups = {0};
	size_t *first_rows = arena_array(&scratch, size_t, table->n_rows); /* by group */
	bool varies = false;
	for (size_t row = 0; row < table->n_rows && !varies; row++) {
		char one[32], other[32];
		const uint32_t n_known = groups.n;
		const uint32_t at = name_index_add(&groups, cell_name(table, row, group, one), &scratch);
		if (at == n_known) {
			first_rows[at] = row;
		}
		varies = strcmp(cell_name(table, row, column, one), cell_name(table, first_rows[at], column, other)) != 0;
	}
	arena_finish(&scratch);
	return varies;
}

static bool names_items(struct study *study, size_t column)
{
	static const enum data_option roles[] = {DATA_ITEM, DATA_TIME};
	for (size_t i = 0; i < sizeof(roles) / sizeof(roles[0]); i++) {
		const struct name_list names = study_names(study, study_roles[roles[i]].key);
		if (names.n > 0 && column_called(study->table, names.names[0]) == column) {
			return true;
		}
	}
	return column_is_time(study->table, column) || column_suggests(study->table, column, WORDS_ROLE_ITEM) ||
		column_suggests(study->table, column, WORDS_EXPORT_ITEM);
}

bool study_has_joint_rows(struct study *study, size_t source)
{
	for (size_t i = 0; i < study->table->n_columns; i++) {
		if (i != source && names_items(study, i) && varies_within(study->table, source, i)) {
			return true;
		}
	}
	return false;
}

static bool has_other_role(struct study *study, size_t column)
{
	const struct csv_table *table = study->table;
	const struct column_profile profile = column_profile(table, column, &study->missing);
	return study->used[column] || names_items(study, column) || column_is_label(table, column, &profile) ||
		table_column(table, column).gives_units || column_suggests(table, column, WORDS_ROLE_TRUTH) ||
		readings_may_label_faults(table, column, &profile) || study_is_companion(study, column);
}

/* A column that is constant for each source, such as its location, describes that source and holds no reports. */
struct name_list study_report_columns(struct study *study, size_t source)
{
	const struct csv_table *table = study->table;
	const char **names = arena_array(&study->draft.arena, const char *, table->n_columns);
	size_t n = 0;
	for (size_t i = 0; i < table->n_columns; i++) {
		if (!has_other_role(study, i) && varies_within(table, i, source)) {
			names[n++] = table->column_names[i];
		}
	}
	return (struct name_list){.n = n, .names = names};
}
