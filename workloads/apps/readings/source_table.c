/* Reads a table of sources, with a column for each source or with a row for each report. Both become a list of reports for
 * each item, so that memory grows with the reports that exist. */
#include "source_reader.h"

#include "base/text.h"
#include "tables/take_columns.h"

#include <math.h>
#include <string.h>

/* --- Roles --- */

const char *reader_if_present(const struct csv_table *table, const char *name)
{
	return column_called(table, name) == NO_COLUMN ? NULL : name;
}

const char *reader_truth_name(const struct table_keys *keys, const struct csv_table *table)
{
	if (keys->truth == NULL || strcmp(keys->truth, "auto") != 0) {
		return keys->truth;
	}
	const char *plain = reader_if_present(table, "truth");
	for (size_t i = 0; i < table->n_columns && plain == NULL; i++) {
		if (cell_is_one_of(table_column(table, i).stem, "truth")) { /* the first of several units */
			return table->column_names[i];
		}
	}
	return plain;
}

static void note_other_scales(struct source_reader *own)
{
	struct table_reader *reader = own->reader;
	struct column_profile *profiles = arena_array(&reader->scratch, struct column_profile, reader->table->n_columns);
	for (size_t i = 0; i < own->n_columns; i++) {
		const size_t column = own->reports[i];
		const struct heading_unit *from = reader->from_units[column];
		profiles[column] = from == NULL ? reader->profiles[column]
										: profile_converted(reader->profiles[column], from, reader->unit.unit);
	}
	size_t typical = profiles_middle(profiles, own->reports, own->n_columns), n = 0;
	const char **names = arena_array(&reader->scratch, const char *, own->n_columns);
	bool *belongs = arena_array(&reader->scratch, bool, own->n_columns);
	if (reader->keys->guessed) { /* `synod new` keeps faulty sensors on purpose */
		columns_of_one_quantity(reader->table, &reader->keys->missing, profiles, own->reports, own->n_columns, belongs);
	}
	for (size_t i = 0; i < own->n_columns; i++) {
		names[n] = reader->table->column_names[own->reports[i]];
		n += !belongs[i] && !columns_alike(reader->table, &reader->keys->missing, profiles, own->reports[i], typical);
	}
	if (n > 0) {
		reader_note(reader,
			"%s %s on a different scale from `%s`. List the real sources in `sources`, or set `target` if the "
			"columns are features",
			reader_some_names(names, n).text, n == 1 ? "is" : "are",
			excerpt(reader->table->column_names[typical]).text);
	}
}

/* Gives each column that is left out its reason, and names those that may be sources after all. */
static void note_left_out(struct source_reader *own)
{
	struct table_reader *reader = own->reader;
	const struct csv_table *table = reader->table;
	const enum column_content content = reader->profiles[own->reports[0]].content;
	const char **names = arena_array(&reader->scratch, const char *, table->n_columns);
	size_t n = 0;
	for (size_t i = 0; i < table->n_columns; i++) {
		const struct column_profile *profile = &reader->profiles[i];
		struct column_use *use = &reader->use.columns[i];
		if (use->role != NULL || reader->used[i]) {
			continue;
		}
		if (profile->content == CONTENT_EMPTY || column_is_time(table, i)) {
			use->reason = profile->content == CONTENT_EMPTY ? "it has no value" : "`time` does not name it";
			continue;
		}
		const struct heading heading = table_heading(table, i);
		const bool other_type = profile->content != content;
		if (use->reason == NULL) {
			use->reason = other_type ? "the sources have another type" : "it seems to identify the rows";
		}
		names[n] = table->column_names[i];
		if (!column_is_stated(table, i, TYPE_TEXT) && !(other_type && table_column(table, i).stated != NULL)) {
			n += content == CONTENT_NUMBERS ? profile->low <= profile->high : !heading_identifies(&heading);
		}
	}
	if (n > 0) {
		reader_note(reader, "ignoring columns that look like identifiers or %s, unless you list them in `sources`: %s",
			content == CONTENT_NUMBERS ? "text" : "numbers", reader_some_names(names, n).text);
	}
}

/* A sensor that never reported would otherwise vanish from the study. */
static void note_empty_columns(struct table_reader *reader)
{
	const struct csv_table *table = reader->table;
	const char **names = arena_array(&reader->scratch, const char *, table->n_columns);
	size_t n = 0;
	for (size_t i = 0; i < table->n_columns; i++) {
		names[n] = table->column_names[i];
		n += !reader->used[i] && reader->use.columns[i].role == NULL && reader->profiles[i].content == CONTENT_EMPTY;
	}
	if (n > 0) {
		reader_note(reader, "ignoring columns without any values, so they are not among the sources: %s",
			reader_some_names(names, n).text);
	}
}

/* Names that all differ are identifiers, unless other columns have them too. */
static bool may_be_source(const struct table_reader *reader, size_t column, const bool *shares_names)
{
	if (!reader_is_label(reader, column)) {
		return true;
	}
	const struct heading heading = table_heading(reader->table, column);
	return shares_names[column] && table_column(reader->table, column).type == TYPE_CLASS &&
		!column_is_time(reader->table, column) && !heading_ends_with(&heading, WORDS_ROW_NUMBER);
}

/* Do the cells have more than digits, such as a currency, although nothing is stated? */
static bool is_decorated(const struct table_column *column)
{
	const bool has_unit = column->unit_origin == UNIT_FROM_CELLS && column->unit->dimension >= UNIT_OTHER;
	return column->stated == NULL && (has_unit || column->marks.thousands != NULL);
}

/* Beside sources with plain numbers, a column with `12,400` or `20 °C` is a source only if its numbers or its unit fit. */
static void leave_out_other_quantities(struct source_reader *own)
{
	struct table_reader *reader = own->reader;
	const size_t middle = profiles_middle(reader->profiles, own->reports, own->n_columns);
	const struct table_column typical = table_column(reader->table, middle);
	size_t n = 0;
	for (size_t i = 0; i < own->n_columns; i++) {
		const size_t at = own->reports[i];
		const struct table_column column = table_column(reader->table, at);
		const bool converts = column.unit != NULL && typical.unit != NULL && units_agree(column.unit, typical.unit);
		if (is_decorated(&typical) || !is_decorated(&column) || converts ||
			columns_alike(reader->table, &reader->keys->missing, reader->profiles, at, middle)) {
			own->reports[n++] = at;
		} else {
			reader->use.columns[at] = (struct column_use){.reason = "it has another form and scale than the sources"};
		}
	}
	assert(n > 0);
	own->n_columns = n;
}

/* May the names of the truth stand for numbers, as `True` does for 1? */
static bool truth_is_like_numbers(const struct source_reader *own)
{
	const struct csv_table *table = own->reader->table;
	bool fits = true;
	for (size_t row = 0; row < table->n_rows && fits; row++) {
		char room[32];
		fits = cell_is_missing(table, row, own->truth, &own->reader->keys->missing, true) ||
			cell_is_one_of(cell_name(table, row, own->truth, room), WORDS_TRUE "|" WORDS_FALSE);
	}
	return fits;
}

static void note_truth_among_sources(const struct source_reader *own)
{
	struct table_reader *reader = own->reader;
	const bool lacks_truth = own->truth == NO_COLUMN && reader->keys->truth != NULL && reader->keys->truth_file == NULL;
	for (size_t i = 0; i < own->n_columns && own->n_columns > 1 && lacks_truth; i++) {
		if (column_suggests(reader->table, own->reports[i], WORDS_ROLE_TRUTH)) {
			reader_note(reader,
				"`%s` is read as a source. If it holds the true values, name it in `truth`, or else set `truth: none`",
				excerpt(reader->table->column_names[own->reports[i]]).text);
			return;
		}
	}
}

/* All columns of numbers without a role, or else all columns of names. Names in the truth ask for the latter. */
static bool take_default_sources(struct source_reader *own)
{
	struct table_reader *reader = own->reader;
	const struct csv_table *table = reader->table;
	bool named_truth = own->truth != NO_COLUMN && reader->keys->probability_of.n == 0 &&
		reader->profiles[own->truth].content == CONTENT_NAMES;
	bool *shares_names = arena_array(&reader->scratch, bool, table->n_columns);
	const size_t n_tries = !named_truth || truth_is_like_numbers(own) ? 2 : 1;
	for (size_t try = 0; try < n_tries && own->n_columns == 0; try++) {
		const enum column_content content = named_truth == (try == 0) ? CONTENT_NAMES : CONTENT_NUMBERS;
		if (content == CONTENT_NAMES) {
			columns_share_names(table, reader->profiles, shares_names);
		}
		for (size_t i = 0; i < table->n_columns; i++) {
			if (!reader->used[i] && reader->profiles[i].content == content && may_be_source(reader, i, shares_names)) {
				own->reports[own->n_columns++] = i;
				reader_use(reader, i, "sources");
			}
		}
	}
	if (own->n_columns == 0) {
		return reader_refuse(reader, "data", "has no column that may be a source: name the sources in `sources`");
	}
	if (own->n_columns > SIM_NODES_MAX) {
		return reader_refuse(reader, "data",
			"has %zu columns of sources, but the limit is %u validators: name some in `sources`", own->n_columns,
			SIM_NODES_MAX);
	}
	labels_leave_out_unnamed(own);
	if (reader->profiles[own->reports[0]].content == CONTENT_NUMBERS) {
		leave_out_other_quantities(own);
	}
	reader->chooses_columns = true;
	note_left_out(own);
	note_empty_columns(reader);
	note_truth_among_sources(own);
	return true;
}

static bool take_reports(struct source_reader *own)
{
	struct table_reader *reader = own->reader;
	const struct table_keys *keys = reader->keys;
	const struct csv_table *table = reader->table;
	const char *source = keys->source, *value = keys->value, *item = keys->item;
	const bool has_groups = keys->probability_of.n > 1;
	if (source != NULL || value != NULL ||
		(reader_if_present(table, "source") && (has_groups || reader_if_present(table, "value")))) {
		source = source != NULL ? source : "source";
		value = value != NULL ? value : "value";
		item = item != NULL ? item : reader_if_present(table, "item");
	}
	own->reports = arena_array(&reader->scratch, size_t, table->n_columns + keys->sources.n);
	if (!reader_take(reader, "item", item, &own->item) || !reader_take(reader, "source", source, &own->source)) {
		return false;
	}
	reader->row_is_report = source != NULL;
	if (source != NULL) {
		own->n_columns = 1;
		return (has_groups ? probabilities_take_columns(reader, own->reports, &(struct name_index){0})
						   : reader_take(reader, "value", value, own->reports)) &&
			(item != NULL || reader->n_time > 0 ||
				reader_refuse(
					reader, "source", "needs `item` or `time`, the column that tells which rows belong together"));
	}
	if (has_groups) {
		const bool taken = probabilities_take_columns(reader, own->reports, &own->sources);
		own->n_columns = own->sources.n;
		return taken;
	}
	for (; own->n_columns < keys->sources.n; own->n_columns++) {
		if (!reader_take(reader, "sources", keys->sources.names[own->n_columns], &own->reports[own->n_columns])) {
			return false;
		}
	}
	for (size_t i = 0; i < table->n_columns && own->n_columns > 0; i++) {
		const bool has_times = table_column(table, i).type == TYPE_TIME;
		reader->use.columns[i].reason = has_times ? "`time` does not name it" : "it is not among the chosen sources";
	}
	if (own->n_columns > 0 && keys->guessed) {
		reader->chooses_columns = true;
		note_truth_among_sources(own);
	}
	return own->n_columns > 0 || take_default_sources(own);
}

/* Takes the columns that accompany those of the reports. */
static bool take_each(struct table_reader *reader, const char *key, const struct name_list *names, size_t **columns)
{
	*columns = names->n == 0 ? NULL : arena_array(&reader->scratch, size_t, names->n);
	for (size_t i = 0; i < names->n; i++) {
		if (!reader_take(reader, key, names->names[i], &(*columns)[i])) {
			return false;
		}
	}
	return true;
}

static bool has_each(const struct source_reader *own, const char *key, const struct name_list *names)
{
	return names->n == 0 || names->n == own->n_columns ||
		reader_refuse(own->reader, key, "names %zu columns, but needs one for each of the %zu columns of reports",
			names->n, own->n_columns);
}

static bool take_columns(struct source_reader *own)
{
	struct table_reader *reader = own->reader;
	const struct table_keys *keys = reader->keys;
	if (keys->features.n > 0) {
		return reader_refuse(reader, "features", "needs `target`, the column that validators predict");
	}
	const char *truth = keys->truth_file == NULL ? reader_truth_name(keys, reader->table) : NULL;
	const size_t source = truth == NULL || reader_if_present(reader->table, truth) != NULL || keys->probability_of.n > 1
		? NO_COLUMN
		: column_called(reader->table, keys->source != NULL ? keys->source : "source");
	for (size_t row = 0; row < reader->table->n_rows && source != NO_COLUMN && truth != NULL; row++) {
		char room[32];
		if (strcmp(cell_name(reader->table, row, source, room), truth) == 0) {
			own->true_source = truth;
			truth = NULL;
		}
	}
	return take_each(reader, "sd", &keys->sd, &own->claims) && take_each(reader, "age", &keys->age, &own->ages) &&
		labels_take_columns(own) && reader_take(reader, "truth", truth, &own->truth) && take_reports(own) &&
		has_each(own, "sd", &keys->sd) && has_each(own, "age", &keys->age) && labels_check_columns(own);
}

/* --- Units --- */

static void convert_column(struct table_reader *reader, size_t column, const struct common_unit *to)
{
	const struct table_column typed = table_column(reader->table, column);
	reader->from_units[column] = common_unit_from(to, &typed);
	reader->use.columns[column].converted_to = reader->from_units[column] == NULL ? NULL : to->text;
}

static const char *unit_for_people(const struct table_column *column)
{
	return column->unit_origin > UNIT_FROM_WORD ? column->unit_text : "no unit";
}

/* Converts the reports, their standard deviations and the truth to one unit, which is the truth's. Ages are in seconds. */
static void choose_unit(struct source_reader *own, const struct table_column *truth)
{
	struct table_reader *reader = own->reader;
	struct table_column *all = arena_array(&reader->scratch, struct table_column, own->n_columns + 1);
	size_t n = 0;
	if (truth != NULL) {
		all[n++] = *truth;
	}
	columns_of_sources(reader->table, own->reports, own->n_columns, truth, all + n);
	n += own->n_columns;
	struct common_unit *unit = &reader->unit;
	*unit = common_unit_find(all, n, reader->keys->unit);
	const struct common_unit seconds = {own->second, "s", .words_count = true};
	for (size_t i = 0; i < own->n_columns; i++) {
		convert_column(reader, own->reports[i], unit);
		if (own->ages != NULL) {
			convert_column(reader, own->ages[i], &seconds);
		}
		if (own->claims != NULL) { /* without a unit of their own, they have that of their reports */
			const bool has_own = table_column(reader->table, own->claims[i]).unit_origin > UNIT_FROM_WORD;
			convert_column(reader, own->claims[i], unit);
			reader->from_units[own->claims[i]] = reader->from_units[has_own ? own->claims[i] : own->reports[i]];
		}
	}
	if (own->truth != NO_COLUMN) {
		convert_column(reader, own->truth, unit);
	}
	own->truth_unit = truth == NULL ? NULL : common_unit_from(unit, truth);
	if (unit->odd != SIZE_MAX) {
		reader_note(reader,
			"`%s` has %s and `%s` has %s, but are compared without conversion. Set each `unit` in `columns`",
			excerpt(all[unit->first].written).text, excerpt(all[unit->first].unit_text).text,
			excerpt(all[unit->odd].written).text, excerpt(unit_for_people(&all[unit->odd])).text);
	}
	const struct heading_unit *label = reader->keys->unit == NULL ? NULL : unit_spelled(reader->keys->unit);
	if (label != NULL && unit->unit != NULL && unit->unit->dimension != UNIT_OTHER && unit->odd == SIZE_MAX &&
		(!units_agree(label, unit->unit) || unit_convert(1, label, unit->unit) != 1)) {
		reader_note(reader, "the numbers are in %s, and `unit: %s` does not convert them. Correct or remove this key",
			excerpt(unit->text).text, excerpt(reader->keys->unit).text);
	}
	/* Words that differ are labels, and an ending is only a guess. */
	const bool labels = unit->odd != SIZE_MAX && (truth == NULL || unit->first > 0);
	if (labels || (unit->unit != NULL && !unit->converts && all[unit->first].unit_origin == UNIT_FROM_WORD)) {
		unit->text = "";
	}
}

double source_converted(const struct source_reader *own, double value, const struct heading_unit *from)
{
	return from == NULL ? value : unit_convert(value, from, own->reader->unit.unit);
}

/* --- Items --- */

static void count_replaced(struct replaced *replaced, uint32_t line)
{
	replaced->first_line = replaced->n == 0 || line < replaced->first_line ? line : replaced->first_line;
	replaced->n++;
}

/* Numbers the sources in the order of `sources`, or else of the file. */
static bool name_sources(struct source_reader *own)
{
	struct table_reader *reader = own->reader;
	const struct csv_table *table = reader->table;
	const struct name_list *wanted = &reader->keys->sources;
	if (own->source == NO_COLUMN) {
		for (size_t i = own->sources.n; i < own->n_columns; i++) {
			name_index_add(&own->sources, table->column_names[own->reports[i]], reader->arena);
		}
		return true;
	}
	for (size_t row = 0; row < table->n_rows; row++) {
		char room[32];
		const char *name = cell_name(table, row, own->source, room);
		if (*name == '\0') {
			return reader_refuse(reader, "source",
				"%s, column `%s`: the cell is empty, but each row must name its source", row_place(table, row).text,
				excerpt(table->column_names[own->source]).text);
		}
		if (own->true_source == NULL || strcmp(name, own->true_source) != 0) {
			name_index_add(&own->sources, name, reader->arena);
		}
	}
	char sentence[256];
	if (column_blurs_names(table, own->source, sentence)) {
		reader_note(reader, "%s", sentence);
	}
	reader_note_spellings(reader, own->source, &own->sources, "sources");
	struct name_index chosen = {0};
	for (size_t i = 0; i < wanted->n; i++) {
		if (name_index_find(&own->sources, wanted->names[i]) == NO_NAME) {
			return reader_refuse(reader, "sources", "no row has the source `%s`; the sources are %s",
				excerpt(wanted->names[i]).text, reader_some_names(own->sources.names, own->sources.n).text);
		}
		name_index_add(&chosen, wanted->names[i], reader->arena);
	}
	own->sources = wanted->n > 0 ? chosen : own->sources;
	return true;
}

/* Adds the report in the i-th column of reports, if the row has one. */
static bool add_report(struct source_reader *own, struct reading_row *item, size_t row, size_t i)
{
	struct table_reader *reader = own->reader;
	const struct csv_table *table = reader->table;
	struct readings_data *data = reader->data;
	char room[32];
	uint32_t source = own->source == NO_COLUMN
		? (uint32_t)i
		: name_index_find(&own->sources, cell_name(table, row, own->source, room));
	double value = source == NO_NAME ? real_nan() : cell_number(table, row, own->reports[i]);
	double claim = real_nan(), age_s = 0;
	const bool is_plain = !isnan(value) && !reader->has_classes && reader->keys->missing.n == 0;
	if (source != NO_NAME && !is_plain &&
		!(reader->probability_columns != NULL
				? probabilities_locate(reader, row, i, &value)
				: reader_value(reader, table, row, own->reports[i], reader->has_classes, &value))) {
		return false;
	}
	if (isnan(value)) {
		if (own->source != NO_COLUMN) {
			table_use_leave_out(&reader->use, 1, source == NO_NAME ? "of other sources" : "without a value");
		}
		if (own->labels != NULL && source != NO_NAME) {
			labels_count_unread(own, row, i);
		}
		return true;
	}
	if (own->claims != NULL && !reader_value(reader, table, row, own->claims[i], false, &claim)) {
		return false;
	}
	if (claim < 0) {
		return reader_refuse(reader, "sd", "%s, column `%s`: a standard deviation cannot be %g",
			row_place(table, row).text, excerpt(table->column_names[own->claims[i]]).text, claim);
	}
	if (own->ages != NULL && !reader_value(reader, table, row, own->ages[i], false, &age_s)) {
		return false;
	}
	if (age_s < 0) {
		return reader_refuse(reader, "age", "%s, column `%s`: an age cannot be %g", row_place(table, row).text,
			excerpt(table->column_names[own->ages[i]]).text, age_s);
	}
	if (own->latest[source] > item->first) {
		count_replaced(&own->reports_replaced, item->line);
		table_use_leave_out(&reader->use, own->n_columns == 1, "replaced by a later row");
	} else {
		own->latest[source] = ++own->n_values;
		item->n_reports++;
	}
	size_t at = own->latest[source] - 1;
	data->values[at] = source_converted(own, value, reader->from_units[own->reports[i]]);
	data->senders[at] = source;
	if (data->claims != NULL) {
		data->claims[at] = heading_convert(claim, reader->from_units[own->claims[i]], reader->unit.unit);
	}
	if (data->ages_s != NULL) {
		data->ages_s[at] = isnan(age_s) ? 0 : heading_convert(age_s, reader->from_units[own->ages[i]], own->second);
	}
	return own->labels == NULL || labels_read(own, row, i, &data->is_faulty[at]);
}

void source_replace(double *value, double later, uint32_t line, struct replaced *replaced)
{
	if (!isnan(*value) && !isnan(later) && later != *value) {
		count_replaced(replaced, line);
	}
	*value = isnan(later) ? *value : later;
}

static bool add_row(struct source_reader *own, struct reading_row *item, size_t row)
{
	struct table_reader *reader = own->reader;
	double truth = real_nan();
	item->line = reader->table->lines[row];
	char room[32];
	const bool is_truth = own->true_source != NULL && own->source != NO_COLUMN &&
		strcmp(cell_name(reader->table, row, own->source, room), own->true_source) == 0;
	const size_t column = is_truth ? own->reports[0] : own->truth;
	if (column != NO_COLUMN && !reader_value(reader, reader->table, row, column, reader->has_classes, &truth)) {
		return false;
	}
	source_replace(&item->truth, source_converted(own, truth, own->truth_unit), item->line, &own->truths_replaced);
	if (reader->times_s != NULL) {
		source_replace(&item->time_s, reader->times_s[row], item->line, &own->times_replaced);
	}
	for (size_t i = 0; i < own->n_columns && !is_truth; i++) {
		if (!add_report(own, item, row, i)) {
			return false;
		}
	}
	return true;
}

static bool read_items(struct source_reader *own)
{
	struct table_reader *reader = own->reader;
	struct readings_data *data = reader->data;
	size_t n_most = reader->table->n_rows * own->n_columns;
	data->rows = arena_array(reader->arena, struct reading_row, data->n_rows);
	data->values = arena_array(reader->arena, double, n_most);
	data->senders = arena_array(reader->arena, uint32_t, n_most);
	data->claims = own->claims == NULL ? NULL : arena_array(reader->arena, double, n_most);
	data->ages_s = own->ages == NULL ? NULL : arena_array(reader->arena, double, n_most);
	const bool has_labels = own->labels != NULL || reader->keys->faulty_sources.n > 0;
	data->is_faulty = has_labels ? arena_array(reader->arena, bool, n_most) : NULL;
	own->latest = arena_array(&reader->scratch, size_t, own->sources.n);
	for (uint32_t i = 0; i < data->n_rows; i++) {
		struct reading_row *item = &data->rows[i];
		*item = (struct reading_row){.time_s = real_nan(), .truth = real_nan(), .first = own->n_values};
		for (uint32_t row = own->rows.first == NULL ? i : own->rows.first[i]; row != LIST_END;) {
			if (!add_row(own, item, row)) {
				return false;
			}
			row = own->rows.next == NULL ? LIST_END : own->rows.next[row];
		}
		data->facts.has_gaps |= item->n_reports < own->sources.n;
	}
	return own->n_values > 0 || reader_refuse(reader, "data", "has no report: all cells of the sources are empty");
}

/* --- The result --- */

static void describe(struct source_reader *own)
{
	struct table_reader *reader = own->reader;
	struct readings_data *data = reader->data;
	struct items_data *facts = &data->facts;
	facts->n_validators = data->n_sources = own->sources.n;
	facts->source_names = data->source_names = own->sources.names;
	data->quantity = own->source == NO_COLUMN ? "value" : reader->table->column_names[own->reports[0]];
	if (own->truth != NO_COLUMN && strcmp(reader->table->column_names[own->truth], "truth") != 0) {
		data->quantity = reader->table->column_names[own->truth];
	}
	facts->low = facts->high = data->values[0];
	for (size_t i = 0; i < own->n_values; i++) {
		facts->low = data->values[i] < facts->low ? data->values[i] : facts->low;
		facts->high = data->values[i] > facts->high ? data->values[i] : facts->high;
	}
	tolerated_error_choose(data, own->n_values, &reader->scratch);
}

static void note_replaced(struct table_reader *reader, const struct replaced *replaced, const char *what)
{
	if (replaced->n > 0) {
		reader_note(reader, "%zu row%s %s, the first in line %u. Where rows conflict, the last one is used",
			replaced->n, replaced->n == 1 ? " has" : "s have", what, replaced->first_line);
	}
}

static bool rows_ascend(const struct table_reader *reader)
{
	bool ascend = reader->times_s != NULL;
	for (size_t row = 1; row < reader->table->n_rows && ascend; row++) {
		ascend = reader->times_s[row - 1] <= reader->times_s[row];
	}
	return ascend;
}

bool sources_read(struct table_reader *reader)
{
	struct source_reader own = {.reader = reader, .second = heading_unit("s")};
	if (!take_columns(&own)) {
		return false;
	}
	reader->truth_has_rows = own.true_source != NULL && reader->keys->truth_file == NULL;
	const bool has_probabilities = reader->keys->probability_of.n > 0;
	if (has_probabilities) {
		probabilities_choose_classes(reader, own.reports, own.n_columns, own.truth);
	} else {
		reader_choose_classes(reader, own.reports, own.n_columns, own.truth);
	}
	const struct csv_table *file = reader->keys->truth_file;
	struct truth_keys keys = {0};
	size_t truth = own.truth;
	if (!name_sources(&own) || !item_rows_group(reader, own.item, own.source != NO_COLUMN, &own.rows) ||
		(file != NULL && (!truth_file_find_keys(&own, &keys) || !truth_file_find_column(reader, &keys, &truth)))) {
		return false;
	}
	if (reader->has_classes && file != NULL) {
		classes_compare(&reader->classes, file, truth, reader->arena);
	}
	if (!reader->has_classes && truth != NO_COLUMN) {
		const struct table_column column = table_column(file != NULL ? file : reader->table, truth);
		choose_unit(&own, &column);
	} else if (!reader->has_classes) {
		choose_unit(&own, NULL);
	}
	if (!reader->has_classes && own.truth != NO_COLUMN) {
		reader_note_truth_scale(reader, own.truth, own.reports[0]);
	}
	if (reader->chooses_columns && !reader->has_classes &&
		reader->profiles[own.reports[0]].content == CONTENT_NUMBERS) {
		note_other_scales(&own);
	}
	if (!read_items(&own) || !labels_finish(&own) || (file != NULL && !truth_file_read(&own, &keys, truth)) ||
		(!has_probabilities && !reader_finish_classes(reader, own.n_values)) ||
		!reader_order_times(reader, own.may_sort || rows_ascend(reader)) ||
		!clocks_join(reader, own.sources.n, &own.n_values) ||
		(has_probabilities && !probabilities_fill(reader, own.n_values))) {
		return false;
	}
	if (file != NULL) {
		truth_file_tell(&own, &keys, truth);
	}
	note_replaced(reader, &own.reports_replaced, "a second report of a source for the same item");
	note_replaced(reader, &own.truths_replaced, "a different true value from an earlier row of the same item");
	note_replaced(reader, &own.times_replaced, "a different time from an earlier row of the same item");
	describe(&own);
	if (has_probabilities && own.sources.n == 1 && !reader->row_is_report && reader->keys->sources.n == 0) {
		reader_note(reader,
			"the table has only the source `%s`, and each row is read as one item. If the rows come from different "
			"sources, set `source` and `item`. Otherwise, list this source in `sources`",
			excerpt(own.sources.names[0]).text);
	}
	if (reader->has_classes && !has_probabilities) {
		reader_note_foreign_classes(reader, reader->chooses_columns);
	}
	reader_note_sentinel(reader, own.truth);
	return true;
}
