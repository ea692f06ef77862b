#include "tables/participants.h"

#include "base/notice.h"
#include "tables/cells.h"
#include "tables/column_types.h"
#include "tables/take_columns.h"
#include "tables/times.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

/* Whole numbers under a plural, such as `questions`, are counts. */
static bool has_counts(const struct csv_table *table, size_t column)
{
	const struct table_column typed = table_column(table, column);
	const size_t n = strlen(typed.stem);
	return typed.type == TYPE_NUMBER && n > 0 && strchr("sS", typed.stem[n - 1]) != NULL;
}

/* Does the heading suggest items or sources, and has the column whole numbers? */
static bool numbers_items_or_sources(const struct csv_table *table, size_t column)
{
	return table->column_names != NULL && table_column(table, column).unit == NULL &&
		column_suggests(table, column, WORDS_ROLE_ITEM "|" WORDS_ROLE_SOURCE) && !has_counts(table, column) &&
		column_profile(table, column, &(struct name_list){0}).whole;
}

/* Does the column identify rows, or hold text? A cell that begins like a number, such as `5 kg`, may be a value. */
static bool has_no_values(const struct csv_table *table, size_t column)
{
	const struct heading heading = heading_read(table->column_names == NULL ? "" : table->column_names[column]);
	const enum table_type type = table_column(table, column).type;
	if (column_is_stated(table, column, type) && type != TYPE_NUMBER) {
		return true;
	}
	bool has_text = false, has_values = csv_text(table, 0, column) == NULL;
	for (size_t row = 0; row < table->n_rows && !has_values; row++) {
		const char *text = csv_text(table, row, column);
		has_text |= *text != '\0';
		has_values = *text != '\0' && strchr("0123456789+-.$", *text) != NULL;
	}
	return (has_text && !has_values) ||
		(table->n_columns > 1 && (heading_identifies(&heading) || heading_has_only(&heading, WORDS_NO_VALUE)));
}

/* Numbers of items or sources are identifiers too, unless the table has no other values. */
static bool identifies(const struct csv_table *table, size_t column)
{
	if (has_no_values(table, column)) {
		return true;
	}
	if (!numbers_items_or_sources(table, column)) {
		return false;
	}
	size_t i = 0;
	while (i < table->n_columns && (has_no_values(table, i) || numbers_items_or_sources(table, i))) {
		i++;
	}
	return i < table->n_columns;
}

/* The column with the first of the names "a|b|c" or, with `any`, with the first that the file has. SIZE_MAX: none. */
static size_t find_role(const struct csv_table *table, const char *names, bool any)
{
	char name[32];
	const size_t n = strcspn(names, "|");
	snprintf(name, sizeof(name), "%.*s", (int)n, names);
	const size_t column = column_called(table, name);
	return column == SIZE_MAX && any && names[n] != '\0' ? find_role(table, names + n + 1, any) : column;
}

/* Copies the scores or standard deviations, if there is such a column. */
static bool copy_role(struct table_input *input, const struct csv_table *table, size_t column, bool positive,
	const double **out, struct arena *arena)
{
	if (column == SIZE_MAX) {
		return true;
	}
	const char *name = table->column_names[column];
	const struct heading heading = heading_read(name);
	bool squares = heading_has_only(&heading, WORDS_VARIANCE), inverse = heading_has_only(&heading, WORDS_PRECISION);
	double *values = arena_array(arena, double, table->n_rows);
	*out = values;
	table_input_doubt(input, table, column);
	for (size_t row = 0; row < table->n_rows; row++) {
		double value = table->cells[row * table->n_columns + column];
		if (!(positive ? value > 0 : value >= 0)) {
			return table_input_refuse(input, "line %u: column `%s`: %s must be a number %s 0", table->lines[row], name,
				positive ? "a confidence, which is a standard deviation," : "a score",
				positive ? "above" : "of at least");
		}
		values[row] = inverse ? 1 / sqrt(value) : squares ? sqrt(value) : value;
	}
	return true;
}

/* Names the columns and the number of rows that were read. */
static void tell_taken(struct table_input *input, const struct csv_table *table, const size_t *taken, size_t n)
{
	fprintf(input->notes, "%s%s: using ", notice_label(NOTICE_NOTE), table_input_name(input));
	if (table->column_names == NULL) {
		fprintf(input->notes, "%zu column%s without a header", n, n == 1 ? "" : "s");
	}
	for (size_t i = 0; table->column_names != NULL && i < n && i < 8; i++) {
		fprintf(
			input->notes, "%s%.40s", i == 0 ? n == 1 ? "column " : "columns " : ", ", table->column_names[taken[i]]);
	}
	bool commas = table->column_names == NULL && n == 2; /* may the rows be single numbers, such as 1,5? */
	for (size_t i = 0; i < 2 * table->n_rows && commas; i++) {
		commas = floor(table->cells[i]) == table->cells[i];
	}
	fprintf(input->notes, "%s (%zu row%s)%s\n", table->column_names != NULL && n > 8 ? ", ..." : "", table->n_rows,
		table->n_rows == 1 ? "" : "s", commas ? "; if the commas are decimal commas, replace them with points" : "");
}

/* --- Rules that know senders --- */

enum role { ROLE_STAKE, ROLE_AGE, ROLE_TIME, ROLE_TRUTH, ROLE_SD, ROLE_ITEM, ROLE_SENDER, ROLES };

static const char *const role_names[ROLES] = {"stake", "age", "time", "truth", WORDS_CONFIDENCE, "item", WORDS_SENDER};

static bool has_role(const size_t roles[ROLES], size_t column)
{
	bool has = false;
	for (size_t i = 0; i < ROLES; i++) {
		has = has || roles[i] == column;
	}
	return has;
}

/* Dates count from the first row. */
static bool copy_times(
	struct table_input *input, const struct csv_table *table, size_t column, const double **out, struct arena *arena)
{
	double *times_s = arena_array(arena, double, table->n_rows);
	struct column_times times;
	*out = times_s;
	if (!times_read(table, &(struct times_request){&column, 1, .gaps = true}, times_s, &times)) {
		return table_input_refuse(input, "the table %s", times.error);
	}
	if (*times.doubt != '\0') {
		table_input_note(input, "%s", times.doubt);
	}
	return true;
}

static bool copy_numbers(struct table_input *input, const struct csv_table *table, size_t column, enum role role,
	const double **out, struct arena *arena)
{
	if (column == SIZE_MAX) {
		return true;
	}
	const struct heading heading = table_heading(table, column);
	const bool since_1970 = heading.unit == NULL && times_epoch_units(cell_number(table, 0, column)) > 1;
	if (role == ROLE_TIME && (table_column(table, column).type == TYPE_TIME || since_1970)) {
		return copy_times(input, table, column, out, arena);
	}
	if (!table_input_numbers(input, table, column)) {
		return false;
	}
	bool converts = (role == ROLE_AGE || role == ROLE_TIME) && heading.unit != NULL &&
		heading.unit->dimension == UNIT_TIME;
	double *values = arena_array(arena, double, table->n_rows);
	*out = values;
	for (size_t row = 0; row < table->n_rows; row++) {
		const double value = table->cells[row * table->n_columns + column];
		if (value < 0 && role != ROLE_TRUTH && role != ROLE_TIME) {
			return table_input_refuse(input, "line %u: column `%s`: the number must be at least 0", table->lines[row],
				table->column_names[column]);
		}
		values[row] = converts ? heading_convert(value, heading.unit, heading_unit("s")) : value;
		if (heading_has_only(&heading, WORDS_VARIANCE)) {
			values[row] = sqrt(value);
		} else if (heading_has_only(&heading, WORDS_PRECISION)) {
			values[row] = 1 / sqrt(value);
		}
	}
	return true;
}

static const uint32_t *number_names(
	const struct csv_table *table, size_t column, struct name_index *names, struct arena *arena)
{
	if (column == SIZE_MAX) {
		return NULL;
	}
	uint32_t *numbers = arena_array(arena, uint32_t, table->n_rows);
	for (size_t row = 0; row < table->n_rows; row++) {
		char room[32];
		numbers[row] = name_index_add(names, cell_name(table, row, column, room), arena);
	}
	return numbers;
}

static bool copy_sender_roles(struct table_input *input, const struct csv_table *table, const size_t roles[ROLES],
	struct participants *out, struct arena *arena)
{
	const double **numbers[] = {&out->stakes, &out->ages_s, &out->times_s, &out->truths, &out->confidence};
	for (enum role role = ROLE_STAKE; role <= ROLE_SD; role++) {
		if (!copy_numbers(input, table, roles[role], role, numbers[role], arena)) {
			return false;
		}
	}
	struct name_index items = {0}, senders = {0};
	out->items = number_names(table, roles[ROLE_ITEM], &items, arena);
	out->senders = number_names(table, roles[ROLE_SENDER], &senders, arena);
	out->item_names = items.names;
	out->lines = table->lines;
	return true;
}

/* Has an item several rows? Otherwise the column only names the rows. */
static bool has_series(const struct csv_table *table, size_t item)
{
	const struct name_list none = {0};
	return item != SIZE_MAX && column_n_different(table, item, &none, table->n_rows) < table->n_rows;
}

/* Finds the columns that are no values. A rule that knows no senders takes them for values if it has no others, or if the user
 * has chosen them; it also takes ages and times, unless there are several items. */
static void find_roles(
	const struct csv_table *table, const struct participants_request *wanted, const bool *chosen, size_t roles[ROLES])
{
	for (size_t i = 0; i < ROLES; i++) {
		roles[i] = find_role(table, role_names[i], true);
	}
	for (size_t i = 0; i < table->n_columns && table->column_names != NULL && roles[ROLE_TIME] == SIZE_MAX; i++) {
		roles[ROLE_TIME] = column_is_time(table, i) && !chosen[i] && table->n_columns > 1 ? i : SIZE_MAX;
	}
	if (wanted->by_sender) {
		return;
	}
	roles[ROLE_SD] = SIZE_MAX;
	if (!has_series(table, roles[ROLE_ITEM])) {
		roles[ROLE_ITEM] = roles[ROLE_AGE] = roles[ROLE_SENDER] = SIZE_MAX;
		const bool has_dates = roles[ROLE_TIME] != SIZE_MAX && table_column(table, roles[ROLE_TIME]).type == TYPE_TIME;
		roles[ROLE_TIME] = has_dates ? roles[ROLE_TIME] : SIZE_MAX;
	}
	const size_t score = find_role(table, WORDS_SCORE, wanted->needs_scores);
	const size_t confidence = find_role(table, WORDS_CONFIDENCE, wanted->needs_confidence);
	bool has_values = wanted->n_columns > 0;
	for (size_t i = 0; i < table->n_columns; i++) {
		has_values = has_values || (i != score && i != confidence && !has_role(roles, i) && !identifies(table, i));
	}
	for (size_t i = 0; i < ROLES; i++) {
		roles[i] = roles[i] != SIZE_MAX && (chosen[roles[i]] || (!has_values && i != ROLE_ITEM)) ? SIZE_MAX : roles[i];
	}
}

/* Tells of columns whose headings suggest a role that no column has. */
static void note_unused_roles(const struct table_input *input, const struct csv_table *table,
	const struct participants_request *wanted, const bool *chosen, const size_t roles[ROLES])
{
	const bool lacks_item = (wanted->by_sender || wanted->by_item) && roles[ROLE_ITEM] == SIZE_MAX;
	const bool lacks_sender = wanted->by_sender && roles[ROLE_ITEM] != SIZE_MAX && roles[ROLE_SENDER] == SIZE_MAX;
	const bool lacks_truth = wanted->n_columns == 0 && roles[ROLE_TRUTH] == SIZE_MAX;
	for (size_t i = 0; i < table->n_columns && table->column_names != NULL && table->n_columns > 1; i++) {
		const char *name = table->column_names[i];
		if (chosen[i] || (has_role(roles, i) && i != roles[ROLE_TIME]) || table_column(table, i).gives_units) {
			continue;
		}
		const bool has_groups = has_no_values(table, i) && csv_text(table, 0, i) != NULL &&
			2 * column_n_different(table, i, &(struct name_list){0}, table->n_rows) <= table->n_rows &&
			!column_suggests(table, i, WORDS_SENDER "|" WORDS_ROLE_SOURCE "|" WORDS_EXPORT_SOURCE);
		const bool suggests_items = has_groups || column_is_time(table, i) ||
			(column_suggests(table, i, WORDS_ROLE_ITEM "|" WORDS_EXPORT_ITEM) && !has_counts(table, i));
		if (lacks_item && suggests_items && has_series(table, i) &&
			column_n_different(table, i, &(struct name_list){0}, 1) > 1) {
			table_input_note(input,
				"all rows are combined into one decision, although they differ in `%s`. To decide each item "
				"separately, rename this column to `item`",
				name);
		} else if (lacks_sender && column_suggests(table, i, WORDS_ROLE_SOURCE "|" WORDS_EXPORT_SOURCE)) {
			table_input_note(input,
				"senders are identified by the order of an item's rows. To identify them by the column `%s`, rename "
				"it to `sender`",
				name);
		} else if (lacks_truth && column_suggests(table, i, WORDS_ROLE_TRUTH) && !identifies(table, i) &&
			!cell_is_one_of(name, "truth")) {
			table_input_note(
				input, "the column `%s` is read as reports. If it holds the true values, rename it to `truth`", name);
		}
	}
}

/* Returns n rows of `size` bytes with the row i at places[i]; NULL for NULL. */
static const void *moved(const void *rows, size_t size, const uint32_t *places, uint32_t n, struct arena *arena)
{
	char *out = rows == NULL ? NULL : arena_alloc(arena, size * n);
	for (uint32_t i = 0; i < n && out != NULL; i++) {
		memcpy(out + size * places[i], (const char *)rows + size * i, size);
	}
	return out;
}

/* Brings the rows of each item together. */
static void order_by_item(const struct csv_table *table, size_t column, struct participants *out, struct arena *arena)
{
	struct name_index names = {0};
	const uint32_t *items = number_names(table, column, &names, arena), n = out->n;
	uint32_t *next = arena_array(arena, uint32_t, names.n + 1), *places = arena_array(arena, uint32_t, n);
	for (uint32_t row = 0; row < n; row++) {
		next[items[row] + 1]++;
	}
	for (uint32_t item = 1; item < names.n; item++) {
		next[item] += next[item - 1];
	}
	for (uint32_t row = 0; row < n; row++) {
		places[row] = next[items[row]]++;
	}
	out->item_names = names.names;
	out->items = moved(items, sizeof(*items), places, n, arena);
	out->lines = moved(table->lines, sizeof(*table->lines), places, n, arena);
	out->values = moved(out->values, out->dims * sizeof(double), places, n, arena);
	out->scores = moved(out->scores, sizeof(double), places, n, arena);
	out->confidence = moved(out->confidence, sizeof(double), places, n, arena);
}

static bool copy_values(struct table_input *input, const struct csv_table *table,
	const struct participants_request *wanted, const size_t *taken, size_t dims, double *values)
{
	const struct heading_unit *ms = wanted->latencies ? heading_unit("ms") : NULL;
	for (size_t i = 0; i < dims; i++) {
		/* Only the scorer of latencies expects a unit. A letter may mean anything. */
		const struct heading heading = table_heading(table, taken[i]);
		const struct heading_unit *unit = heading.unit;
		char word[32];
		if (ms != NULL && heading_has_unknown_unit(&heading, UNIT_TIME, word)) {
			return table_input_refuse(input, "column `%s` has an unknown unit, `%s`: write one such as latency_ms",
				table->column_names[taken[i]], word);
		}
		char note[TEXT_NOTES_BYTES] = "";
		heading_note_factor(&heading, note);
		if (ms != NULL && note[0] != '\0') {
			table_input_note(input, "%s", note);
		}
		bool converts = ms != NULL && unit != NULL &&
			(unit->dimension == UNIT_TIME || unit->dimension >= UNIT_OTHER || unit->name[1] != '\0');
		if (converts && unit->dimension != UNIT_TIME) {
			return table_input_refuse(input, "column `%s` is in %s; a latency must be a time, such as latency_ms",
				table->column_names != NULL ? table->column_names[taken[i]] : number_name((double)taken[i] + 1, word),
				unit->name);
		}
		for (size_t row = 0; row < table->n_rows; row++) {
			double cell = table->cells[row * table->n_columns + taken[i]];
			values[row * dims + i] = converts ? heading_convert(cell, unit, ms) : cell;
		}
	}
	return true;
}

/* The columns of a table without a header are called 1, 2 and so on. SIZE_MAX: there is no such column. */
static size_t wanted_column(const struct csv_table *table, const char *name)
{
	for (size_t i = 0; i < table->n_columns && table->column_names == NULL; i++) {
		char room[32];
		if (strcmp(number_name((double)(i + 1), room), name) == 0) {
			return i;
		}
	}
	return column_called(table, name);
}

bool participants_read(
	struct table_input *input, const struct participants_request *wanted, struct participants *out, struct arena *arena)
{
	const struct csv_request request = {.form = CSV_ROWS,
		.columns = wanted->by_sender ? "score|confidence|sd|stake|item|sender" : "score|confidence",
		.missing = wanted->by_sender};
	const struct csv_table *table = table_input_read(input, &request, arena);
	if (table == NULL) {
		return false;
	}
	const size_t score = find_role(table, WORDS_SCORE, wanted->needs_scores);
	const size_t confidence = find_role(table, WORDS_CONFIDENCE, wanted->needs_confidence);
	size_t dims = 0, roles[ROLES];
	size_t *taken = arena_array(arena, size_t, table->n_columns);
	bool *chosen = arena_array(arena, bool, table->n_columns);
	for (size_t i = 0; i < wanted->n_columns; i++) {
		size_t column = wanted_column(table, wanted->columns[i]);
		if (column == SIZE_MAX) {
			return table_input_refuse(input, "there is no column `%s`%s", wanted->columns[i],
				table->column_names == NULL ? ": without a header, the columns are called 1, 2 and so on" : "");
		}
		chosen[column] = true;
	}
	find_roles(table, wanted, chosen, roles);
	note_unused_roles(input, table, wanted, chosen, roles);
	for (enum role role = ROLE_ITEM; role <= ROLE_SENDER; role++) {
		char sentence[256];
		if (roles[role] != SIZE_MAX && column_blurs_names(table, roles[role], sentence)) {
			table_input_note(input, "%s", sentence);
		}
	}
	if (!wanted->by_sender && !wanted->by_item && roles[ROLE_ITEM] != SIZE_MAX) {
		table_input_note(input, "this rule ignores the items, and combines all rows at once");
	}
	for (size_t i = 0; i < table->n_columns; i++) {
		if (i == score || i == confidence || has_role(roles, i) ||
			(wanted->n_columns > 0 ? !chosen[i] : identifies(table, i))) {
			continue;
		}
		if (table->unreadable[i] != NULL) {
			bool no_numbers = isnan(table->cells[i]) && isnan(table->cells[(table->n_rows - 1) * table->n_columns + i]);
			return table_input_refuse(input, "%s%s", table->unreadable[i],
				no_numbers && table->n_columns > 1 ? "; --column selects other columns" : "");
		}
		table_input_doubt(input, table, i);
		taken[dims++] = i;
	}
	if (dims == 0) {
		return table_input_refuse(input,
			"found no column of values (identifiers, `score` and `confidence` do not count): name one with --column");
	}
	if (table->n_rows > SIM_NODES_MAX && (roles[ROLE_ITEM] == SIZE_MAX || !(wanted->by_sender || wanted->by_item))) {
		return table_input_refuse(input, "there are more than %u rows", SIM_NODES_MAX);
	}
	double *values = arena_array(arena, double, table->n_rows *dims);
	if (!copy_values(input, table, wanted, taken, dims, values)) {
		return false;
	}
	*out = (struct participants){.n = (uint32_t)table->n_rows, .dims = (uint32_t)dims, .values = values};
	if (table->n_columns > 1) {
		tell_taken(input, table, taken, dims);
	}
	const bool good = copy_role(input, table, score, false, &out->scores, arena) &&
		(wanted->by_sender ? copy_sender_roles(input, table, roles, out, arena)
						   : copy_role(input, table, confidence, true, &out->confidence, arena));
	if (good && wanted->by_item && roles[ROLE_ITEM] != SIZE_MAX) {
		order_by_item(table, roles[ROLE_ITEM], out, arena);
	}
	return good;
}
